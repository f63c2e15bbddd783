// The fuzzer's checks of safety and liveness, and the replay of a recorded run.

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/sim/commands/client_commands.h"
#include "raft/sim/commands/expect_commands.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/commands/time_commands.h"
#include "raft/sim/monitors/decision_checks.h"
#include "raft/sim/script/script.h"
#include "raft/verify/fuzz/fuzzer.h"

namespace raft::verify {

namespace {

// Raft is live only with high probability, so these limits are far above what correct servers need.
// One step of a recovery may make no progress for this many of the longest election timeouts.
constexpr Micros kTimeoutsPerStepMax = 60;
constexpr int kLeadersMax = 20;

// The keys that a client writes in turn during recovery, and that client. It reads the first. Each
// key has its own value, so that a reader can tell the writes apart.
constexpr const char* kProbeKeys[] = {"a", "b", "c", "d", "e", "f", "g", "h"};
constexpr ClientId kProbeClient{9};
constexpr ClientId kRefusedClient{8};  // See `Recovery::ReadStall`.

sim::Command ProbeRead(NodeId server, ClientId client) {
    return sim::GetValue{kProbeKeys[0], server, client, ReadMode::kReadIndex, true};
}

sim::Predicate PredicateOf(sim::Predicate::Kind kind, NodeId server = {},
                           std::uint64_t number = 0) {
    sim::Predicate predicate;
    predicate.kind = kind;
    predicate.server = server;
    predicate.operand = number;
    return predicate;
}

sim::Predicate Not(sim::Predicate predicate) {
    predicate.negated = true;
    return predicate;
}

// Returns true if `test` holds for the committed configuration, and for every later one that may
// still be committed.
template <class Test>
bool HoldsForLiveConfigurations(const sim::Cluster& cluster, const Test& test) {
    const Log& committed_log = cluster.simulation().safety_monitor.committed_log();
    const Configuration* configuration = &cluster.servers().front().node().initial_configuration();
    for (Index index = committed_log.first_index(); index <= committed_log.last_index(); ++index) {
        if (const Configuration* later_configuration = committed_log.At(index).configuration())
            configuration = later_configuration;
    }
    if (!test(*configuration)) return false;
    for (const sim::Server& server : cluster.servers()) {
        const Log& log = server.node().log();
        if (log.last() < committed_log.last()) continue;
        for (Index index = log.last_index();
             index > std::max(committed_log.last_index(), log.base().index); --index) {
            const Configuration* const later_configuration = log.At(index).configuration();
            if (later_configuration != nullptr && !test(*later_configuration)) return false;
        }
    }
    return true;
}

bool IsOutsider(const sim::Cluster& cluster, NodeId id) {
    return HoldsForLiveConfigurations(
        cluster, [&](const Configuration& configuration) { return !configuration.IsMember(id); });
}

bool ReadsByLease(const TimedCommand& timed_command) {
    const auto* const get = timed_command.command.As<sim::GetValue>();
    return get != nullptr &&
           (get->mode == ReadMode::kLease || get->mode == ReadMode::kFollowerLease);
}

// Returns true if no fault is active, apart from servers that are down. Raft then promises progress
// to a majority (§2, §5.6).
bool IsFaultFree(const sim::Cluster& cluster) {
    const sim::ClusterOptions& options = cluster.options();
    if (options.loss_rate != 0 || options.duplicate_rate != 0 || options.bandwidth != 0)
        return false;
    if (options.latency.high > kRecoveryLatencyMax ||
        options.fsync_duration.high > kRecoveryFsyncMax)
        return false;
    if (HasFaultyTimeouts(cluster) || cluster.has_held_timers()) return false;
    const sim::Network& network = cluster.network();
    if (network.has_cuts() || !network.hold_filters().empty()) return false;
    for (const sim::LinkSettings& link : network.link_settings()) {
        if (link.loss_rate.value_or(0) != 0 || link.bandwidth.value_or(0) != 0) return false;
        if (link.latency.has_value() && link.latency->high > kRecoveryLatencyMax) return false;
    }
    return std::ranges::all_of(cluster.servers(), [&](const sim::Server& server) {
        return !server.paused() && !server.armed_crash_stage().has_value() &&
               HasTolerableClock(cluster, server) &&
               server.disk().condition() == sim::DiskFault::kOk &&
               server.fsync_duration_override().value_or(sim::Range{}).high <= kRecoveryFsyncMax;
    });
}

// Without reordering, a delayed message blocks its link, so that fault lasts until it arrives.
void AwaitDelayedMessages(sim::Cluster& cluster) {
    Micros until = cluster.now();
    for (const sim::InFlightMessage* const in_flight : cluster.network().InFlight()) {
        if (in_flight->BlocksLink(cluster.options())) until = std::max(until, in_flight->due_at);
    }
    if (until > cluster.now()) cluster.RunUntil(until);
}

// Watches a cluster without faults until one leader has taken every `Step`. Each step has a goal
// that is fixed when the step begins, and its own time limit, so that work in progress is never
// mistaken for a stall. A new leader starts from the first step.
class Recovery {
  public:
    Recovery(sim::Cluster& cluster, FuzzScript& script, bool checks_reads)
        : cluster_(cluster),
          script_(script),
          checks_reads_(checks_reads),
          initial_term_(cluster.highest_term()) {
        for (const sim::Server& server : cluster.servers()) {
            if (!server.up()) down_.push_back(server.id());
        }
        Begin(Step::kElect);
    }

    std::optional<FuzzFailure> Run() {
        const NodeOptions& options = cluster_.options().node;
        script_.has_checked_liveness = true;
        while (step_ != Step::kDone) {
            cluster_.RunUntil(cluster_.now() + options.heartbeat_interval / 2);
            if (!cluster_.violations().empty()) return SafetyFailureOf(cluster_);
            FollowLeader();
            ShutDownDisruptiveServers();
            RestartReaddedServers();
            while (step_ != Step::kDone && GoalReached())
                Begin(static_cast<Step>(static_cast<int>(step_) + 1));
            if (!down_.empty() && (step_ == Step::kDone || !HasMajorityWithout(cluster_, down_)))
                RestartServers();
            NoteProgress();
            const bool timed_out = cluster_.now() - progressed_at_ >
                                   kTimeoutsPerStepMax * options.election_timeout_max;
            if (timed_out && !MayBeBlockedByLearner()) return Stall();
            if (timed_out) RestartServers();
            if (leader_count_ > kLeadersMax && !IsDisrupted()) return Instability();
            if (leader_count_ > kLeadersMax) GiveUp();
        }
        return std::nullopt;
    }

  private:
    enum class Step : std::uint8_t {
        kElect,      // There is a leader.
        kStay,       // It stays the leader for longer than an election timeout.
        kCommit,     // It commits the log that it has, without help from a client.
        kWrite,      // It commits and applies a client's write.
        kChange,     // It finishes or aborts any membership change.
        kReplicate,  // Every running member applies what it has committed.
        kRead,       // Every running member serves a read.
        kDone,
    };

    [[nodiscard]] const Node& leader() const { return cluster_.server(leader_).node(); }

    void Do(const sim::Command& command) { DoAndRecord(cluster_, command, script_); }

    // An uncommitted promotion can make candidates need the vote of a learner whose log is more
    // up-to-date than theirs, and which cannot campaign. Only the servers that are down can help.
    [[nodiscard]] bool MayBeBlockedByLearner() const {
        if (down_.empty() || leader_ != NodeId{}) return false;
        return std::ranges::any_of(cluster_.servers(), [&](const sim::Server& learner) {
            return learner.up() && learner.node().configuration().IsLearner(learner.id()) &&
                   std::ranges::any_of(cluster_.servers(), [&](const sim::Server& other) {
                       return other.up() && other.node().configuration().IsVoter(learner.id()) &&
                              other.node().log().last() < learner.node().log().last();
                   });
        });
    }

    void GiveUp() {
        script_.has_checked_liveness = false;
        Begin(Step::kDone);
    }

    void RestartServers() {
        const std::vector<NodeId> were_down = std::exchange(down_, {});
        for (const NodeId id : were_down) {
            // A removed server stays down; see ShutDownDisruptiveServers.
            if (IsOutsider(cluster_, id)) continue;
            Do(sim::Restart{id});
            if (!cluster_.server(id).up()) down_.push_back(id);
        }
        // Servers that refuse to start need an operator, so nothing more is promised.
        if (down_ == were_down) return GiveUp();
        Begin(step_ == Step::kDone ? Step::kReplicate : Step::kElect);
    }

    void Write() {
        if (!cluster_.options().clients_retry)
            Do(sim::SetOption{.name = sim::OptionName::kClientRetry, .is_on = true});
        const std::size_t i = write_count_++ % std::size(kProbeKeys);
        Do(sim::ClientCommand{
            .operation = {Operation::Kind::kPut, kProbeKeys[i], std::to_string(i + 1)},
            .client = kProbeClient,
            .no_session = true});  // The write is idempotent.
    }

    void FollowLeader() {
        const NodeId id = cluster_.leader().value_or(NodeId{});
        const Term term = id == NodeId{} ? 0 : cluster_.server(id).node().current_term();
        if (id == leader_ && term == term_) return;
        leader_ = id;
        term_ = term;
        if (id != NodeId{}) leader_count_ += 1;
        Begin(Step::kElect);
    }

    // A removed server that keeps campaigning deposes leaders, and with CheckQuorum can still keep
    // one from being elected. Without pre-vote, the operator must stop it (dissertation §4.2.3).
    void ShutDownDisruptiveServers() {
        const NodeOptions& options = cluster_.options().node;
        if (options.prevote != PreVote::kOff || (options.check_quorum && leader_ != NodeId{}))
            return;
        for (const sim::Server& server : cluster_.servers()) {
            if (server.node().candidate_votes() == nullptr || !IsOutsider(cluster_, server.id()))
                continue;
            if (server.up()) shut_down_.push_back(server.id());
            Do(sim::Crash{server.id(), std::nullopt});
        }
    }

    // A message that was still in flight can make a server a member again after it was shut down.
    void RestartReaddedServers() {
        for (const NodeId id : std::exchange(shut_down_, {}))
            IsOutsider(cluster_, id) ? shut_down_.push_back(id) : Do(sim::Restart{id});
    }

    // Restarts the time limit whenever the logs get closer to the goal. With reordering and one
    // entry per message, a long log may advance by only one entry per heartbeat.
    void NoteProgress() {
        if (step_ < Step::kCommit || step_ == Step::kChange || step_ == Step::kDone) return;
        Index sum = 0;
        for (const sim::Server& server : cluster_.servers()) {
            sum += std::min(server.node().log().last_index(), goal_index_) +
                   std::min(server.node().commit_index(), goal_index_);
        }
        // Naive backoff can take a thousand rejections before a log changes at all.
        for (const Progress& follower : leader().leading()->progress) {
            const bool is_probing = follower.state == ProgressState::kProbe;
            const Index unprobed_count =
                is_probing ? follower.next_index - 1 - follower.match_index : 0;
            sum += goal_index_ - std::min(unprobed_count, goal_index_);
        }
        if (sum <= progress_) return;
        progress_ = sum;
        progressed_at_ = cluster_.now();
    }

    // Whether the leader may have been elected while the option noop was off.
    [[nodiscard]] bool MayLackNoop() const {
        return !cluster_.options().node.append_noop ||
               (term_ <= initial_term_ && leader().log().last().term != term_);
    }

    void Begin(Step step) {
        step_ = step;
        step_started_at_ = progressed_at_ = cluster_.now();
        progress_ = 0;
        if (step == Step::kStay && MayLackNoop()) {
            Write();  // Without a no-op, entries of earlier terms wait for one (§5.4.2).
        } else if (step == Step::kCommit) {
            goal_index_ = leader().log().last_index();
        } else if (step == Step::kWrite) {
            goal_index_ = leader().log().last_index() + 1;
            Write();
        } else if (step == Step::kReplicate) {
            goal_index_ = leader().commit_index();
        } else if (step == Step::kRead && checks_reads_) {
            // A follower serves its read only when it has caught up with this index.
            goal_index_ = leader().commit_index();
            for (const NodeId id : leader().configuration().Members()) {
                if (!Contains(down_, id)) Do(ProbeRead(id, kProbeClient));
            }
        }
    }

    [[nodiscard]] bool GoalReached() const {
        if (leader_ == NodeId{}) return false;
        switch (step_) {
            case Step::kCommit:
                return leader().commit_index() >= goal_index_;
            case Step::kWrite:
                return leader().last_applied() >= goal_index_;
            case Step::kChange:
                return !leader().configuration_pending() && !leader().configuration().joint() &&
                       !leader().leading()->pending_change.has_value();
            case Step::kReplicate:
                return LaggingMember() == NodeId{};
            case Step::kRead:
                return UnservedRead() == nullptr;
            case Step::kStay:
                return cluster_.now() - step_started_at_ >
                       cluster_.options().node.election_timeout_max;
            case Step::kElect:
            case Step::kDone:
                break;
        }
        return true;
    }

    [[nodiscard]] NodeId LaggingMember() const {
        for (const NodeId id : leader().configuration().Members()) {
            if (cluster_.Has(id) && !Contains(down_, id) &&
                cluster_.server(id).state_machine().last_applied() < goal_index_)
                return id;
        }
        return {};
    }

    [[nodiscard]] const sim::Request* UnservedRead() const {
        const auto found =
            std::ranges::find_if(cluster_.requests(), [&](const sim::Request& request) {
                return request.status != sim::RequestStatus::kDone &&
                       request.read_mode.has_value() && request.client == kProbeClient &&
                       request.created_at >= step_started_at_;
            });
        return found == cluster_.requests().end() ? nullptr : &*found;
    }

    [[nodiscard]] FuzzFailure Failure(const char* name, const MsgId& stall_text,
                                      const std::string& detail,
                                      std::vector<sim::Predicate> evidence,
                                      const sim::Goal& goal) const {
        const std::optional<sim::Goal> overdue = OverdueGoal(cluster_);
        const bool is_noticed = overdue && overdue->kind == goal.kind &&
                                overdue->server == goal.server && overdue->client == goal.client;
        const char* const situation =
            down_.empty() ? "all faults are healed, but " : "only a minority is down, but ";
        return {.kind = FuzzFailure::Kind::kLiveness,
                .name = name,
                .detail = situation + detail,
                .demonstrating_condition = {std::move(evidence)},
                .stall_text = stall_text,
                .unnoticed_goal = is_noticed ? std::nullopt : std::optional(goal)};
    }

    // Whether a server whose removal is not committed yet can depose the leader. Without pre-vote
    // or CheckQuorum it may do so faster than any leader can commit that removal.
    [[nodiscard]] bool IsDisrupted() const {
        const NodeOptions& options = cluster_.options().node;
        return options.prevote == PreVote::kOff && !options.check_quorum &&
               std::ranges::any_of(cluster_.servers(), [&](const sim::Server& server) {
                   return server.up() && server.node().election_timer_runs() &&
                          !leader().configuration().IsMember(server.id());
               });
    }

    [[nodiscard]] std::optional<FuzzFailure> Instability() const {
        return Failure("Leaders Change", _("no leader lasts"),
                       "the leader has changed " + std::to_string(kLeadersMax) + " times",
                       {PredicateOf(sim::Predicate::Kind::kTerm, {}, term_)},
                       {sim::Goal::Kind::kStable});
    }

    // Describes a membership change that waits for a new server, or else for its next entry.
    [[nodiscard]] FuzzFailure ChangeStall(const std::string& detail) const {
        const Index next_index = leader().commit_index() + 1;
        sim::Goal goal{sim::Goal::Kind::kCommit, leader_, next_index};
        if (const auto& change = leader().leading()->pending_change)
            goal = {sim::Goal::Kind::kMember, change->newcomers().front().server};
        return Failure("Unfinished Change", _("a membership change never ends"), detail,
                       {PredicateOf(sim::Predicate::Kind::kLeaderIs, leader_),
                        Not(PredicateOf(sim::Predicate::Kind::kServerCommit, leader_, next_index))},
                       goal);
    }

    // Describes a read that still waits after `elapsed`, or was refused.
    [[nodiscard]] FuzzFailure ReadStall(Micros elapsed) {
        using enum sim::Predicate::Kind;
        const sim::Request& read = *UnservedRead();
        const NodeId server = read.last_contacted_server;
        std::vector evidence{PredicateOf(kLeaderIs, leader_)};
        sim::Goal goal{.kind = sim::Goal::Kind::kAnswered, .client = kProbeClient};
        if (read.waiting()) {
            evidence.push_back(PredicateOf(kWaiting, {}, static_cast<std::uint64_t>(elapsed)));
        } else {
            // `why not` asks about a client's last request, so this one needs a client of its own.
            goal.client = kRefusedClient;
            for (auto& [at, command] : script_.commands) {
                if (at == read.created_at && command == ProbeRead(server, kProbeClient))
                    command = ProbeRead(server, kRefusedClient);
            }
        }
        return Failure(
            "No Read", _("a read is never served"),
            PrintServer(server) + " does not serve a read within " + sim::PrintDuration(elapsed),
            evidence, goal);
    }

    // Describes the current step, which has run out of time.
    [[nodiscard]] FuzzFailure Stall() {
        using enum sim::Predicate::Kind;
        const Micros elapsed = cluster_.now() - step_started_at_;
        const std::string within_text = " within " + sim::PrintDuration(elapsed);
        if (leader_ == NodeId{}) {
            FuzzFailure failure =
                Failure("No Leader", _("no leader is elected"), "no leader lasts" + within_text,
                        {Not(PredicateOf(kLeader))}, {sim::Goal::Kind::kLeader});
            failure.lacks_leader = true;
            return failure;
        }
        const sim::Predicate is_leader_predicate = PredicateOf(kLeaderIs, leader_);
        const std::string leader_text =
            PrintServer(leader_) + ", the leader of term " + std::to_string(term_) + ",";
        if (step_ == Step::kChange)
            return ChangeStall(leader_text + " does not finish its membership change" +
                               within_text);
        if (step_ == Step::kRead) return ReadStall(elapsed);
        const std::string index_text = " index " + std::to_string(goal_index_) + within_text;
        if (step_ != Step::kReplicate && leader().commit_index() < goal_index_) {
            return Failure("No Commit", _("the leader cannot commit"),
                           leader_text + " does not commit" + index_text,
                           {is_leader_predicate,
                            Not(PredicateOf(kServerCommit, leader_, leader().commit_index() + 1))},
                           {sim::Goal::Kind::kCommit, leader_, goal_index_});
        }
        const NodeId lagging_server = step_ == Step::kReplicate ? LaggingMember() : leader_;
        const auto goal_kind = cluster_.server(lagging_server).node().commit_index() < goal_index_
                                   ? sim::Goal::Kind::kCommit
                                   : sim::Goal::Kind::kApplied;
        return Failure(
            "Not Caught Up", _("a follower never applies the committed entries"),
            PrintServer(lagging_server) + " does not apply" + index_text,
            {is_leader_predicate, Not(PredicateOf(kServerApplied, lagging_server, goal_index_))},
            {goal_kind, lagging_server, goal_index_});
    }

    sim::Cluster& cluster_;
    FuzzScript& script_;
    const bool checks_reads_;
    Term initial_term_;                // The highest term when the recovery began.
    std::vector<NodeId> down_{};       // The servers that have been down since then, sorted.
    std::vector<NodeId> shut_down_{};  // The removed servers that were stopped.
    Step step_ = Step::kElect;
    Micros step_started_at_ = 0;  // When the step began.
    Index progress_ = 0;          // The step's highest sum in `NoteProgress`.
    Micros progressed_at_ = 0;    // When that last grew, or else when the step began.
    Index goal_index_ = 0;        // The index that the step must commit or apply.
    NodeId leader_{};             // NodeId{} if there is none.
    Term term_ = 0;
    std::size_t write_count_ = 0;
    int leader_count_ = 0;  // How many leaders there have been.
};

}  // namespace

void DoAndRecord(sim::Cluster& cluster, const sim::Command& command, FuzzScript& script) {
    script.commands.push_back({cluster.now(), command.Owned()});
    if (!cluster.Do(command).ok()) script.commands.pop_back();
}

bool HasFaultyTimeouts(const sim::Cluster& cluster) {
    const NodeOptions& options = cluster.options().node;
    const sim::Range timeouts{options.election_timeout_min, options.election_timeout_max};
    return timeouts == kNarrowTimeouts || timeouts == kShortTimeouts;
}

bool HasMajorityWithout(const sim::Cluster& cluster, const std::vector<NodeId>& down) {
    const auto is_up = [&](NodeId id) { return std::ranges::count(down, id) == 0; };
    return HoldsForLiveConfigurations(cluster, [&](const Configuration& configuration) {
        // A spare server has an empty configuration.
        return configuration.voters.empty() || MajorityAgrees(configuration, is_up);
    });
}

bool BreaksLeaseAssumptions(const sim::Cluster& cluster, const sim::Command& command) {
    const NodeOptions& options = cluster.options().node;
    if (const auto* const timeout = command.As<sim::FireTimeout>()) {
        if (!cluster.Has(timeout->server)) return false;
        // No lease depends on a server that is already campaigning.
        const sim::Server& server = cluster.server(timeout->server);
        return server.node().role() == Role::kFollower &&
               server.ElectionElapsed(cluster.now()) < options.election_timeout_min;
    }
    // The fuzzer makes clocks only faster, so a rate is also the drift.
    if (const auto* const clock = command.As<sim::SetClockRate>())
        return clock->clock_rate > options.clock_drift_bound;
    const auto* const option = command.As<sim::SetOption>();
    return option != nullptr && option->name == sim::OptionName::kClockDriftBound &&
           std::ranges::any_of(cluster.servers(), [&](const sim::Server& server) {
               return server.clock().rate() > option->fraction;
           });
}

bool HasTolerableClock(const sim::Cluster& cluster, const sim::Server& server) {
    const NodeOptions& options = cluster.options().node;
    const PartsPerMillion rate = server.clock().rate();
    if (rate == kRatioOne) return true;
    if (rate < kRatioOne) return false;
    // Without pre-vote, a server with a fast clock and an outdated configuration can prevent all
    // elections: it raises its term unheard, and then rejects every candidate as stale.
    const auto has_changed_membership = [](const sim::Server& any_server) {
        return any_server.node().configuration_index() != 0;
    };
    if (options.prevote == PreVote::kOff &&
        std::ranges::any_of(cluster.servers(), has_changed_membership))
        return false;
    const Micros heartbeat_gap = options.heartbeat_interval + 2 * kRecoveryLatencyMax;
    return heartbeat_gap * rate < options.election_timeout_min * kRatioOne;
}

std::optional<FuzzFailure> SafetyFailureOf(const sim::Cluster& cluster) {
    if (cluster.violations().empty()) return std::nullopt;
    const Violation& violation = cluster.violations().front();
    sim::Predicate evidence = PredicateOf(sim::Predicate::Kind::kViolation);
    evidence.property_name = NameOf(violation.property);
    return FuzzFailure{FuzzFailure::Kind::kSafety, evidence.property_name,
                       violation.detail.english(), sim::Condition{{evidence}}, violation.property};
}

std::optional<FuzzFailure> CheckRecovery(sim::Cluster& cluster, FuzzScript& script,
                                         bool checks_reads) {
    std::optional<FuzzFailure> failure;
    script.has_checked_liveness = false;
    script.recovery_start = cluster.now();
    if (IsFaultFree(cluster)) {
        AwaitDelayedMessages(cluster);
        failure = Recovery(cluster, script, checks_reads).Run();
    }
    script.ends_at = cluster.now();
    // The periodic audits have not seen the last inputs. `pause` and `resume` audit a server
    // before they change it, and so show the problem in a replay too.
    for (const sim::Server& server : cluster.servers()) {
        if (!server.up() || JudgeWholeState(cluster.simulation(), server) == nullptr) continue;
        if (server.paused()) {
            DoAndRecord(cluster, sim::Resume{server.id()}, script);
        } else {
            DoAndRecord(cluster, sim::Pause{server.id()}, script);
        }
        if (auto finding = SafetyFailureOf(cluster)) return finding;
    }
    return failure;
}

std::optional<FuzzFailure> ReplayFuzzScript(FuzzScript& script) {
    sim::Cluster cluster;
    cluster.SetRecording(false);
    // As in a script, no events are processed between two commands with the same time.
    const auto run_until = [&](Micros time) {
        if (!cluster.violations().empty()) return false;
        if (time <= cluster.now()) return true;
        cluster.RunUntil(time);
        return cluster.simulation().scheduled_error.ok() && cluster.violations().empty();
    };
    const bool uses_leases = std::ranges::any_of(script.commands, ReadsByLease);
    std::vector<TimedCommand> accepted_commands;
    for (TimedCommand& timed_command : script.commands) {
        if (timed_command.at > script.recovery_start.value_or(timed_command.at) ||
            !run_until(timed_command.at))
            break;
        if (uses_leases && BreaksLeaseAssumptions(cluster, timed_command.command)) continue;
        if (cluster.Do(timed_command.command).ok())
            accepted_commands.push_back(std::move(timed_command));
    }
    script.commands = std::move(accepted_commands);
    if (!run_until(script.recovery_start.value_or(script.ends_at))) {
        script.recovery_start.reset();
        script.ends_at = cluster.now();
    }
    // Shrinking can make a membership change wait. Its refusal would stop the printed script.
    if (!cluster.simulation().scheduled_error.ok() ||
        (script.recovery_start && !cluster.waiting_changes().empty()))
        return std::nullopt;
    std::optional<FuzzFailure> failure;
    if (script.recovery_start) failure = CheckRecovery(cluster, script);
    return failure ? failure : SafetyFailureOf(cluster);
}

std::vector<sim::Command> ToScriptCommands(const FuzzScript& script,
                                           const std::optional<FuzzFailure>& failure) {
    std::vector<sim::Command> commands;
    Micros now = 0;
    const auto wait_until = [&](Micros until) {
        if (until > now) commands.emplace_back(sim::RunFor{until - now});
        now = std::max(now, until);
    };
    for (const TimedCommand& timed_command : script.commands) {
        wait_until(timed_command.at);
        commands.push_back(timed_command.command);
    }
    if (!failure || failure->kind == FuzzFailure::Kind::kLiveness) {
        wait_until(script.ends_at);
    } else if (script.ends_at > now) {
        // Stop at the event that causes the violation.
        commands.emplace_back(
            sim::RunUntilHolds{failure->demonstrating_condition, script.ends_at - now});
    }
    if (failure) commands.emplace_back(sim::ExpectCondition{failure->demonstrating_condition});
    return commands;
}

}  // namespace raft::verify
