// Differential test: the model checker never rules out a state that the simulator reaches.
// Random clusters are simulated a few more steps. Each state on the way becomes a goal, with bounds
// that the simulated run just meets. The search must find it with a run that replays, or report an
// omission that the cluster really has.
#include <doctest/doctest.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "raft/sim/history/script_runner.h"
#include "raft/sim/types/print.h"
#include "raft/verify/model_check/model_check_job.h"
#include "tests/raft/sim/extended_cluster.h"
#include "tests/seeds.h"

namespace raft::sim::explore_differential_test {

namespace {

using Answer = verify::ModelCheckJob::Answer;
using ParseContext = std::set<std::string>;

// Lines of a script; "S?" is a random server, and " / " separates lines that belong together.
const verify::ScriptLines kShapes{"cluster 3", "cluster 3", "cluster 3", "cluster 3",
                                  "cluster 3", "cluster 1", "cluster 2", "cluster 2 spare 1"};
const verify::ScriptLines kSettings{"set prevote log-only",
                                    "set prevote on",
                                    "set checkquorum on",
                                    "set checkquorum on / set lease 100ms",
                                    "set noop off",
                                    "set max-entries 1",
                                    "set inflight 1",
                                    "set duplicate 20%",
                                    "set loss 20%",
                                    "set reorder on",
                                    "set fsync 5ms..30ms",
                                    "set leader-disk first",
                                    "set leader-disk blocks",
                                    "set forward on",
                                    "set forward on",
                                    "set snapshot-every 2",
                                    "set chunk 8",
                                    "set sessions 1",
                                    "set error-at-step-down on",
                                    "set membership single",
                                    "set default-read leader",
                                    "set latency 5ms..60ms",
                                    "break read-own-state",
                                    "break apply-when-appended",
                                    "break retry-without-session"};
const verify::ScriptLines kActions{"put x 1",
                                   "put x 2 no-session",
                                   "put y 1 as C2",
                                   "put x 3 / put y 2",
                                   "increment n 1",
                                   "put x 4 to S?",
                                   "put y 3 to S? no-session",
                                   "put x 5 / run 30ms",
                                   "register C2",
                                   "retry C1",
                                   "retry C1 to S?",
                                   "get x",
                                   "get x from S?",
                                   "get x mode lease as C2",
                                   "get x mode local",
                                   "crash S1 / put x 6 no-session / run 290ms",
                                   "isolate S1 / put x 7 / run 290ms",
                                   "load 50/s",
                                   "load 100/s for 15ms",
                                   "at 150ms crash S?",
                                   "at 140ms put z 1",
                                   "crash S? at send",
                                   "crash S?",
                                   "pause S?",
                                   "pause S? / put x 8 / run 60ms",
                                   "isolate S?",
                                   "timeout S?",
                                   "hold AppendEntries",
                                   "delay 20ms",
                                   "heartbeat S1 / duplicate",
                                   "snapshot S?",
                                   "crash S3 / put x 9 / run 80ms / snapshot S1 / restart S3",
                                   "transfer S2",
                                   "isolate S2 / transfer S2 / run 140ms / put x 1 no-session",
                                   "remove S?",
                                   "add S3",
                                   "stop S1",
                                   "set persist manual / put y 4 no-session",
                                   "set apply manual",
                                   "set delivery manual",
                                   "set clock manual",
                                   "set requests manual",
                                   "step stage 3",
                                   "clock S? 2",
                                   "timer S? 20ms",
                                   "wipe S?"};
// User actions during the continuation, all of which the search claims to cover.
const verify::ScriptLines kInterventions{
    "heal",        "resume S?",     "restart S?",  "release",     "drop",
    "deliver",     "timeout S?",    "persist S?",  "apply S?",    "crash S1 / restart S1",
    "snapshot S?", "snapshot S1 1", "snapshot S1", "transfer S?", "transfer S2"};

// A cluster, and the script that rebuilds it.
struct Run {
    Cluster cluster = ExtendedCluster();
    Rng random{0};
    std::string script{};

    Micros Below(Micros end) { return random.In(0, end - 1); }

    // Lines that the cluster rejects are skipped.
    void Do(std::string lines) {
        for (std::size_t at = 0; (at = lines.find("S?")) != std::string::npos;)
            lines[at + 1] = static_cast<char>('1' + Below(std::ssize(cluster.servers())));
        for (lines += " / "; !lines.empty(); lines.erase(0, lines.find(" / ") + 3)) {
            const std::string line = lines.substr(0, lines.find(" / "));
            const std::vector<ScheduledCommand> scheduled = cluster.simulation().scheduled_commands;
            if (verify::ExecuteLines(cluster, {line}).ok()) {
                script += line + "\n";
                continue;
            }
            // A `run` or `step` that fails in a scheduled command still discards that command.
            for (const ScheduledCommand& one : scheduled) {
                if (std::ranges::count(cluster.simulation().scheduled_commands, one.id,
                                       &ScheduledCommand::id) == 0)
                    script += "cancel " + std::to_string(one.id) + "\n";
            }
        }
    }
    void DoOneOf(const verify::ScriptLines& choices) {
        Do(choices[static_cast<std::size_t>(Below(std::ssize(choices)))]);
    }
};

Run RandomStart(std::uint64_t seed, bool is_extended) {
    Run run{.random = Rng(seed)};
    run.Do(kShapes[static_cast<std::size_t>(run.Below(std::ssize(kShapes)))] +
           (is_extended ? " extended" : ""));
    run.Do("seed " + std::to_string(seed));
    for (Micros left = run.Below(3); left > 0; --left) run.DoOneOf(kSettings);
    if (run.Below(10) > 0) run.Do("timeout S1 / run 100ms");
    for (Micros left = 1 + run.Below(4); left > 0; --left) {
        run.DoOneOf(kActions);
        if (run.Below(3) > 0) run.Do("run " + std::to_string(run.Below(25)) + "ms");
    }
    run.cluster.ClearEvents();
    return run;
}

// Returns the features of the cluster's state, determined without the code under test. They include
// the name of every omission that the model checker may report for it.
ParseContext KindsOf(const Cluster& cluster) {
    const ClusterOptions& options = cluster.options();
    ParseContext kinds;
    const auto add = [&](const char* kind, bool present) {
        if (present) kinds.insert(kind);
    };
    for (const Request& request : cluster.requests()) {
        if (!request.waiting()) continue;
        add("answers", true);
        add("unsent", request.awaits_leader);
        add("read", request.read_mode.has_value());
        add("write", !request.read_mode);
        add("queued in a client", !request.was_sent);
        add("sent to one server", request.is_single_attempt);
        add("waiting to retry", request.was_sent && cluster.now() - request.created_at > 250'000);
        add("forwarding", request.is_single_attempt && options.forward_to_leader);
        add("sessions",
            request.serial != 0 && (request.is_single_attempt || options.max_sessions != 0));
    }
    for (const Server& server : cluster.servers()) {
        const Node& node = server.node();
        add("paused", server.paused());
        add("crashed", !server.up());
        add("armed crash", server.armed_crash_stage().has_value());
        add("unfinished", server.disk().has_pending_writes() || server.next_stage().has_value() ||
                              server.state_machine().last_applied() < server.apply_limit_index() ||
                              server.TimeUntilTimer(cluster.now()) == 0);
        add("disk", node.configuration().voters.size() == 1 || node.configuration().joint());
        add("snapshot", node.snapshot() != nullptr);
        add("membership change", node.configuration_index() > node.commit_index());
        add("timers", node.leading() != nullptr && node.leading()->pending_change);
    }
    std::set<std::uint64_t> messages;
    for (const InFlightMessage* flight : cluster.network().InFlight()) {
        add("held message", flight->held);
        add("duplicates", !messages.insert(Fingerprint().Add(flight->message).value()).second);
    }
    add("cut link", !cluster.network().cut_links().empty());
    add("requests", std::ranges::count_if(cluster.requests(), &Request::waiting) > 8);
    add("scheduled", !cluster.simulation().scheduled_commands.empty());
    add("load", cluster.load().commands_per_second != 0);
    add("apply", options.apply_mode == DriveMode::kManual);
    add("timers", options.node.check_quorum || options.node.prevote == PreVote::kOn);
    return kinds;
}

// Everything that a goal can say about the servers.
std::vector<Predicate> PredicatesOf(const Cluster& cluster) {
    using enum Predicate::Kind;
    std::vector<Predicate> predicates;
    for (const Server& server : cluster.servers()) {
        const Node& node = server.node();
        const NodeId id = server.id();
        if (server.up())
            predicates.push_back({.kind = kRole, .server = id, .role = RoleWordOf(node)});
        predicates.push_back({.kind = kServerTerm, .server = id, .operand = node.current_term()});
        if (node.voted_for())
            predicates.push_back({.kind = kVoted, .server = id, .to = node.voted_for()});
        for (const auto& [kind, index] : {std::pair(kServerCommit, node.commit_index()),
                                          std::pair(kServerApplied, node.last_applied())}) {
            predicates.push_back({.kind = kind, .server = id, .operand = index});
            predicates.push_back(
                {.kind = kind, .negated = true, .server = id, .operand = index + 1});
        }
        Predicate& log = predicates.emplace_back(Predicate{.kind = kLog, .server = id});
        for (Index i = node.log().first_index(); i <= node.log().last_index(); ++i)
            log.log.push_back({node.log().At(i).term, node.log().At(i)});
    }
    return predicates;
}

// Returns how often each step of snapshots and leadership transfers occurs in `later`'s events.
std::map<std::string, std::uint32_t> ExtensionStepsOf(const Cluster& later) {
    std::map<std::string, std::uint32_t> steps;
    for (const Event& event : later.events()) {
        const auto* const inside = std::get_if<raft::NodeEvent>(&event.body);
        if (inside == nullptr) continue;
        const auto add = [&](const char* name, bool happened) {
            if (happened) steps[name] += 1;
        };
        const auto* const chunk = std::get_if<SnapshotJudged>(inside);
        const auto* const progress = std::get_if<ProgressJudged>(inside);
        const auto* const transfer = std::get_if<TransferEvent>(inside);
        const auto* const role = std::get_if<RoleChanged>(inside);
        add("snapshot taken", std::holds_alternative<SnapshotTaken>(*inside));
        add("snapshot installed", chunk && chunk->verdict == SnapshotVerdict::kInstalled);
        add("snapshot acknowledged", progress && progress->reason == ProgressReason::kInstalled);
        add("transfer started", transfer && transfer->reason == TransferReason::kStarted);
        add("transfer aborted", transfer && transfer->reason == TransferReason::kAborted);
        add("TimeoutNow obeyed", role && role->reason == RoleReason::kTransfer);
    }
    return steps;
}

// Bounds that the run from `start` to `later` meets, counted from the events of `later`.
verify::Bounds BoundsOf(const Cluster& start, const Cluster& later) {
    verify::Bounds used{.max_new_terms = 0, .max_timeouts = 0, .max_steps = 0};
    auto extension_steps = ExtensionStepsOf(later);
    used.max_snapshots = extension_steps["snapshot taken"];
    used.max_transfers = extension_steps["transfer started"];
    used.max_steps = used.max_snapshots + used.max_transfers;
    std::set<RequestId> accepted;
    for (const Event& event : later.events()) {
        bool step = false;
        if (const auto* message = std::get_if<MessageEvent>(&event.body)) {
            step = message->fate == MessageFate::kDelivered;
            used.max_duplicates += message->fate == MessageFate::kDuplicated ? 1 : 0;
        } else if (const auto* timer = std::get_if<TimerFired>(&event.body)) {
            step = true;
            if (timer->timer != Timer::kTransfer)
                (timer->timer == Timer::kElection ? used.max_timeouts : used.max_heartbeats) += 1;
        } else if (const auto* command = std::get_if<CommandEvent>(&event.body)) {
            const std::string line = Print(command->command);
            step = line.starts_with("timeout") || line.starts_with("restart") ||
                   line.starts_with("heartbeat");
            used.max_heartbeats += line.starts_with("heartbeat") ? 1 : 0;
            used.max_timeouts += line.starts_with("timeout") ? 1 : 0;
            used.max_crashes += line.starts_with("crash") ? 1 : 0;
        } else if (const auto* request = std::get_if<RequestEvent>(&event.body)) {
            step = request->step == RequestStep::kAppended;
            used.max_retries += step && !accepted.insert(request->request_id).second ? 1 : 0;
        } else if (const auto* inside = std::get_if<raft::NodeEvent>(&event.body)) {
            const auto* const read = std::get_if<ReadJudged>(inside);
            step = read != nullptr &&
                   (read->reason == ReadReason::kForwarded || read->peer == NodeId{});
            step = step && read->reason != ReadReason::kConfirmed;
            used.max_retries += step && !accepted.insert(read->read_id).second ? 1 : 0;
            if (const auto* term = std::get_if<TermChanged>(inside);
                term && term->to > start.highest_term())
                used.max_new_terms =
                    std::max(used.max_new_terms,
                             static_cast<std::uint32_t>(term->to - start.highest_term()));
        }
        used.max_steps += step ? 1 : 0;
    }
    used.max_clock_jumps = DependsOnClocks(start.options().node) ? 1 : 0;
    return used;
}

// Like `KindsOf(start)`, without the features that provably played no part in reaching `later`.
ParseContext ExcusesOf(const Cluster& start, const Cluster& later) {
    const auto changed = [&](const auto& part) {
        return !std::ranges::equal(start.servers(), later.servers(), {}, part, part);
    };
    ParseContext kinds = KindsOf(start);
    // A change that is still waiting may have made a leader append a no-op.
    const bool has_prepared_change =
        !start.waiting_changes().empty() && changed([](const Server& one) {
            const Leader* const leader = one.node().leading();
            return leader != nullptr && leader->noop_reason == LogReason::kNoopForChange;
        });
    if (!has_prepared_change && later.simulation().scheduled_commands.size() ==
                                    start.simulation().scheduled_commands.size())
        kinds.erase("scheduled");
    if (!changed([](const Server& one) { return one.node().log().last(); })) kinds.erase("load");
    return kinds;
}

struct Tally {
    std::uint64_t found = 0;
    std::uint64_t omitted = 0;
    std::uint64_t refused = 0;
    std::map<std::string, std::uint64_t> found_with{};   // By kind of state or of step.
    std::map<std::string, std::uint64_t> omitted_for{};  // By name of omission.
};

// Runs the script of `found` after that of `start`, as `raftarium run` does.
void CheckScriptOf(verify::Counterexample found, const Run& start, const std::string& goal) {
    found.expect_commands.push_back(verify::CommandsOf({"expect " + goal}).front());
    const auto script = ParseScript(found.ScriptText(start.script, verify::Captions::kForPlayback));
    REQUIRE(std::holds_alternative<Script>(script));
    const auto problem = CheckScript(std::get<Script>(script));
    CHECK((problem ? problem->message.english() : "") == "");
}

// False if the search did not find the goal, which holds in `later`.
bool Compare(const Run& first, const Cluster& later, const std::string& goal, Tally& tally) {
    const Cluster& start = first.cluster;
    const verify::Bounds bounds = BoundsOf(start, later);
    const verify::SearchTarget target =
        std::get<verify::SearchTarget>(verify::ParseSearchTarget(goal, start));
    if (target.HoldsIn(start)) return true;
    verify::ModelCheckJob check_job({.cluster = start, .target_text = goal, .bounds = bounds}, 8);
    check_job.Finish();
    INFO(goal, "\n", verify::BoundsText(bounds, Language::kEnglish), "\n",
         check_job.Headline().english());
    const ParseContext kinds = KindsOf(start);
    if (check_job.answer() == Answer::kRefused) {
        CHECK((kinds.contains("armed crash") || start.network().size() > 40));
        tally.refused += 1;
        return false;
    }
    if (check_job.answer() == Answer::kYes) {
        Cluster replay = start;
        CHECK(verify::Execute(replay, check_job.counterexample().value().setup_commands).ok());
        for (const auto& step : check_job.counterexample()->steps)
            CHECK(verify::Execute(replay, step.commands).ok());
        CHECK(target.HoldsIn(replay));
        CHECK(verify::Execute(replay, check_job.counterexample()->restore_commands).ok());
        CheckScriptOf(*check_job.counterexample(), first, goal);
        tally.found += 1;
        for (const auto& step : ExtensionStepsOf(later)) tally.found_with[step.first] += 1;
        for (const std::string& kind : kinds) tally.found_with[kind] += 1;
        return true;
    }
    CHECK(check_job.answer() == Answer::kUndecided);
    bool excused = false;
    for (const verify::Omission& omission : check_job.omissions()) {
        if (!ExcusesOf(start, later).contains(omission.name)) continue;
        excused = true;
        tally.omitted_for[omission.name] += 1;
    }
    CHECK(excused);
    tally.omitted += 1;
    return false;
}

void CompareContinuation(std::uint64_t seed, Tally& tally, bool is_extended = true) {
    constexpr std::uint32_t kStepsMax = 8;
    constexpr int kEventsMax = 40;
    Run run = RandomStart(seed, is_extended);
    const Run first = run;
    const Cluster& start = first.cluster;
    run.script += "# The search begins here.\n";
    ParseContext reached;
    for (int i = 0; i < kEventsMax; ++i) {
        const std::size_t writes = run.cluster.servers().front().disk().pending_writes().size();
        run.Below(8) == 0 ? run.DoOneOf(kInterventions) : run.Do("step");
        // Outside of all bounds: a crash that loses the writes of several steps.
        if (writes > 1 && run.script.ends_with("crash S1\nrestart S1\n")) return;
        const verify::Bounds bounds = BoundsOf(start, run.cluster);
        if (bounds.max_steps > kStepsMax ||
            bounds.max_timeouts + bounds.max_heartbeats + bounds.max_crashes > 3 ||
            bounds.max_snapshots + bounds.max_transfers > 3)
            return;
        INFO(run.script);
        // A goal of few predicates leaves servers unnamed, and so lets the search use their
        // symmetry.
        const std::vector<Predicate> all = PredicatesOf(run.cluster);
        std::vector<Predicate> few;
        std::ranges::copy_if(all, std::back_inserter(few), [&](const Predicate& predicate) {
            return run.Below(start.Holds(predicate) ? 12 : 2) == 0;
        });
        verify::ScriptLines goals{PrintCondition({all})};
        if (!few.empty() && !reached.contains(goals.front()))
            goals.insert(goals.begin(), PrintCondition({few}));
        if (!run.cluster.violations().empty()) goals.emplace_back("violation");
        for (const std::string& goal : goals) {
            // All later states follow from one that was not found, and would only repeat it.
            if (reached.insert(goal).second && !Compare(first, run.cluster, goal, tally)) return;
        }
    }
}

}  // namespace

TEST_CASE("explore: it finds every state that the simulator reaches, or names what it left out") {
    const std::uint64_t cases = Scaled(1000);
    Tally tally;
    for (std::uint64_t seed = 1; seed <= cases; ++seed) CompareContinuation(seed, tally);
    for (std::uint64_t seed = 1; seed <= cases / 2; ++seed)
        CompareContinuation(seed, tally, /*is_extended=*/false);
    CompareContinuation(8157, tally);  // Rare: a write is under way under `set persist manual`.
    MESSAGE("found ", tally.found, ", omission named ", tally.omitted, ", refused ", tally.refused);
    CHECK(tally.found > cases);
    CHECK(tally.found > 4 * (tally.omitted + tally.refused));
    // May not run: these counts need more seeds than the quick tests have.
    if (cases < 1000) return;
    for (const std::string kind :
         {"read", "write", "queued in a client", "sent to one server", "waiting to retry", "paused",
          "crashed", "unfinished", "snapshot", "membership change", "held message", "duplicates",
          "cut link", "timers", "snapshot taken", "transfer started", "TimeoutNow obeyed"})
        CHECK_MESSAGE(tally.found_with[kind] >= 10, kind);
    for (const std::string name : {"scheduled", "load", "unfinished", "disk", "timers"})
        CHECK_MESSAGE(tally.omitted_for[name] > 0, name);
}

// Random continuations are too short to contain the whole of a snapshot's or a transfer's course.
TEST_CASE("explore: it finds every state of simulated snapshots and leadership transfers") {
    const std::string led = "set fsync 0ms / timeout S1 / run 90ms / ";
    const std::string lagging =
        "isolate S3 / " + led + "put x 1 to S1 no-session / run 40ms / drop all / heal";
    const std::string install = "deliver InstallSnapshot S1 -> S3";
    const std::string acknowledge = "deliver InstallSnapshotReply S3 -> S1";
    const std::pair<std::string, verify::ScriptLines> cases[] = {
        {"cluster 3 extended / " + lagging,
         {"snapshot S1 1", "heartbeat S1", install, acknowledge, "deliver AppendEntries S1 -> S3",
          "crash S3 / restart S3"}},
        {"cluster 3 / " + lagging,
         {"snapshot S1", "heartbeat S1", "heartbeat S1", install, acknowledge}},
        {"cluster 3 extended / set chunk 2 / " + lagging,
         {"snapshot S1", "transfer S3", "heartbeat S1", install, acknowledge, install, acknowledge,
          "deliver TimeoutNow S1 -> S3"}},
        {"cluster 2 spare 1 extended / set membership single / " + led + "add S3 now / drop all",
         {"snapshot S1", "heartbeat S1", "deliver AppendEntries S1 -> S3",
          "deliver AppendEntriesReply S3 -> S1", install, acknowledge}},
        {"cluster 3 extended / " + led +
             "transfer S2 / drop all / set delivery manual / run 140ms / drop all / "
             "set requests manual / put x 1 to S1 no-session",
         {"run 11ms", "deliver request 1 to S1", "transfer S3", "deliver AppendEntries S1 -> S3"}}};
    Tally tally;
    for (const auto& [set_up, continuation] : cases) {
        Run first;
        first.Do(set_up);
        first.cluster.ClearEvents();
        Run run = first;
        for (const std::string& lines : continuation) {
            const std::size_t before = run.script.size();
            run.Do(lines);
            INFO(run.script);
            REQUIRE_MESSAGE(run.script.size() > before, lines);
            CHECK(Compare(first, run.cluster, PrintCondition({PredicatesOf(run.cluster)}), tally));
        }
    }
    for (const std::string step : {"snapshot taken", "snapshot installed", "snapshot acknowledged",
                                   "transfer started", "transfer aborted", "TimeoutNow obeyed"})
        CHECK_MESSAGE(tally.found_with[step] > 0, step);
}

}  // namespace raft::sim::explore_differential_test
