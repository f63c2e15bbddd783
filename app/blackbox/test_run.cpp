// Turns steps into inputs and responses into states, which the simulator's safety monitor checks.
#include "app/blackbox/test_run.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <utility>

#include "raft/base/random.h"
#include "raft/sim/cluster/print.h"
#include "raft/sim/cluster/rng.h"

namespace app::blackbox {

using raft::PrintServer;

namespace {

constexpr int kWaitMsMax = 1000;
constexpr int kStableLeaderMs = 400;  // Longer than any election timeout.
// Per server and tick of the recovery phase, in case servers reply to each other forever.
constexpr std::size_t kDeliveriesPerTickMax = 12;
constexpr std::size_t kPostedMax = 20'000;
constexpr std::size_t kRunBytesMax = 30'000'000;

constexpr MsgId kInvalidApply = _("Invalid apply");
constexpr MsgId kSnapshotWrong = _("Wrong snapshot");

// How long the recovery phase may take. If an election needs every connected server, it may be that
// only one of them can win, and that it must time out before all the others. The limit grows with
// their number, so that correct servers practically never exceed it.
int RecoverySeconds(std::size_t server_count, std::size_t connected_count) {
    const bool needs_all = connected_count > 2 && connected_count == raft::MajorityOf(server_count);
    return 5 * (needs_all ? static_cast<int>(connected_count) - 1 : 1);
}

// Whether `sent` grants a real vote in `term`.
bool GrantsVote(const SentMessage& sent, Term term) {
    const auto* const reply = sent.decoded_message
                                  ? std::get_if<raft::RequestVoteReply>(&sent.decoded_message->body)
                                  : nullptr;
    return reply != nullptr && reply->vote_granted && !reply->is_pre_vote &&
           sent.decoded_message->term == term;
}

}  // namespace

raft::Node MakeReferenceNode(NodeId id, std::uint32_t server_count, const InferredState& state,
                             Index commit_index) {
    auto configuration = std::make_shared<raft::Configuration>();
    for (std::uint32_t number = 1; number <= server_count; ++number)
        configuration->voters.push_back(NodeId{number});
    raft::Node node(id, configuration, {}, 0);
    node.ForceState({{{state.term, state.voted_for}, state.log},
                     std::min(commit_index, state.log.last_index()),
                     state.role});
    return node;
}

bool ServerTurn::idle() const {
    return output != nullptr && output->sent_messages.empty() && output->applied_items.empty() &&
           state_before.role == state_after.role && state_before.term == state_after.term;
}

TestRun::TestRun(const ServerPool& pool, const TestPlan& plan, CrashMode crash_mode)
    : pool_(&pool),
      crash_mode_(crash_mode),
      plan_{plan.level, plan.seed, plan.server_count, {}, plan.network} {
    for (std::uint32_t number = 1; number <= plan.server_count; ++number) {
        ids_.push_back(NodeId{number});
        servers_.push_back(
            {.node = MakeReferenceNode(ids_.back(), plan.server_count, {}, 0),
             .rng = raft::Rng(SeedOf(plan.seed, raft::sim::RngStream::kServers, number))});
    }
    for (const NodeId id : ids_) Start(id);
    for (const TestStep& step : plan.steps) Do(step);
}

void TestRun::Do(TestStep step) {
    using enum TestStep::Kind;
    if (failure_ || recovery_elapsed_ms_) return;
    const NodeId id = step.server;
    const std::size_t message_index = step.kind == kDeliver ? MessageFor(step) : 0;
    if (step.kind == kDeliver &&
        (message_index == posted_messages_.size() || !CanDeliver(message_index)))
        return;
    if (step.kind == kSnapshot && state(id).last_applied <= state(id).log.base().index) return;
    const auto number = static_cast<std::uint32_t>(plan_.steps.size() + 1);
    new_step_numbers_[step.number == 0 ? number : step.number] = number;
    if (step.kind == kDeliver) step = DeliveryOf(message_index);
    step.number = number;
    plan_.steps.push_back(step);
    switch (step.kind) {
        case kWait:
            Tick(id);
            for (int ms = kTickMs; ms < kWaitMsMax && turns_.back().idle(); ms += kTickMs) Tick(id);
            return;
        case kDeliver:
            return Deliver(message_index);
        case kCommand:
            return Command(id);
        case kCrash:
            return Crash(id);
        case kSnapshot:
            return Snapshot(id);
        case kRecovery:
            return RunRecovery(step.isolated_servers);
    }
}

TestStep TestRun::DeliveryOf(std::size_t message_index) const {
    const SentMessage& sent = posted_messages_[message_index].message;
    TestStep step{TestStep::Kind::kDeliver, sent.to, sent.from, sent.type,
                  posted_messages_[message_index].step_number};
    while (message_index > 0 &&
           posted_messages_[--message_index].step_number == step.sent_in_step) {
        const SentMessage& other = posted_messages_[message_index].message;
        if (other.from == sent.from && other.to == sent.to && other.type == sent.type)
            step.message_ordinal += 1;
    }
    return step;
}

bool TestRun::CanDeliver(std::size_t message_index) const {
    return plan_.network == TestNetwork::kUdp || TcpAllows(message_index);
}

bool TestRun::IsCommitted(const raft::Log& log, Index index) const {
    if (index <= log.base().index) return true;
    const auto term = log.TermAt(index);
    return term && (committed_log().TermAt(index) == term || replicated_log_.TermAt(index) == term);
}

const ServerTurn* TestRun::FirstDeviation() const {
    for (const ServerTurn& turn : turns_) {
        if (turn.deviation && turn.deviation->affects_safety) return &turn;
    }
    if (!failure_ || failure_->kind != TestFailure::Kind::kLiveness) return nullptr;
    // A server that batches its replies until the next tick has not ignored a request.
    const bool batches_replies =
        std::ranges::any_of(posted_messages_, [&](const PostedMessage& posted) {
            return posted.message.type.ends_with("Reply") &&
                   !turns_[posted.turn_index].message_index;
        });
    for (const ServerTurn& turn : turns_) {
        if (!turn.deviation) continue;
        const bool is_request =
            turn.message_index &&
            !posted_messages_[*turn.message_index].message.type.ends_with("Reply");
        if (!batches_replies || !is_request || !turn.output->sent_messages.empty()) return &turn;
    }
    return nullptr;
}

// ---- Steps ----

std::size_t TestRun::MessageFor(const TestStep& step) const {
    const auto sent_in = new_step_numbers_.find(step.sent_in_step);
    std::size_t latest = posted_messages_.size();
    std::uint32_t nth = 0;
    for (std::size_t i = 0; i < posted_messages_.size(); ++i) {
        const SentMessage& sent = posted_messages_[i].message;
        if (sent.from != step.from || sent.to != step.server || sent.type != step.message_type)
            continue;
        latest = i;
        if (sent_in != new_step_numbers_.end() &&
            posted_messages_[i].step_number == sent_in->second && nth++ == step.message_ordinal)
            break;
    }
    return latest;
}

bool TestRun::TcpAllows(std::size_t message_index) const {
    const SentMessage& sent = posted_messages_[message_index].message;
    return message_index >=
           servers_[Number(sent.to) - 1].first_deliverable_by_sender[Number(sent.from)];
}

void TestRun::Crash(NodeId id) {
    if (crash_mode_ == CrashMode::kKill ||
        (crash_mode_ == CrashMode::kKillFirst && kill_count_++ < kKillsMax))
        pool_->kill_server(id);
    servers_[Number(id) - 1].first_deliverable_by_sender.fill(posted_messages_.size());
    for (ServerUnderTest& peer : servers_)
        peer.first_deliverable_by_sender[Number(id)] = posted_messages_.size();
    Start(id);
}

void TestRun::Start(NodeId id) {
    ServerUnderTest& server = servers_[Number(id) - 1];
    // The seed fits a signed 32-bit integer, which every language can parse.
    const auto seed = static_cast<std::uint32_t>(server.rng.In(1, 2'000'000'000));
    RunTurn({.server = id, .input = StartInput(id, plan_.server_count, seed, server.disk)});
}

void TestRun::Tick(NodeId id) {
    RunTurn({.kind = TestStep::Kind::kWait, .server = id, .input = TickInput()});
}

void TestRun::Deliver(std::size_t message_index) {
    const SentMessage& sent = posted_messages_[message_index].message;
    if (failure_) return;
    possible_over_tcp_ = possible_over_tcp_ && TcpAllows(message_index);
    servers_[Number(sent.to) - 1].first_deliverable_by_sender[Number(sent.from)] =
        message_index + 1;
    posted_messages_[message_index].delivered = true;
    RunTurn({.kind = TestStep::Kind::kDeliver,
             .server = sent.to,
             .input = sent.input_line,
             .message_index = message_index});
}

void TestRun::Command(NodeId id) {
    const std::string command = "x=" + std::to_string(++command_count_);
    RunTurn({.kind = TestStep::Kind::kCommand,
             .server = id,
             .input = CommandInput(command),
             .command = command});
}

void TestRun::Snapshot(NodeId id) {
    const Index index = state(id).last_applied;
    RunTurn({.kind = TestStep::Kind::kSnapshot,
             .server = id,
             .input = SnapshotInput(index, StateMachineValueAt(index))});
    if (state(id).log.base().index >= index) return;
    Fail(TestFailure::Kind::kSafety, kSnapshotWrong,
         FormatText(_("{server} did not persist the snapshot up to index {index} (§7)"),
                    {{"server", PrintServer(id)}, {"index", index}}));
}

// The recovery phase: all clocks tick together and messages arrive in order. Fails unless a stable
// leader emerges in time and, above the elections level, its command is applied.
void TestRun::RunRecovery(const std::vector<NodeId>& isolated) {
    const auto is_connected = [&](NodeId id) { return std::ranges::count(isolated, id) == 0; };
    std::vector<NodeId> connected;
    std::ranges::copy_if(ids_, std::back_inserter(connected), is_connected);
    const int seconds = RecoverySeconds(ids_.size(), connected.size());
    const int limit_ms = 1000 * seconds;
    const std::size_t first_turn = turns_.size();
    std::size_t next_message = posted_messages_.size();
    std::optional<Term> leader_term;  // The term in which all follow one leader.
    int leader_since_ms = 0;          // When that began, in milliseconds.
    std::string command;
    const auto is_lagging = [&](NodeId id) {
        return StateMachineValueAt(state(id).last_applied) != command;
    };
    for (int ms = kTickMs; ms <= limit_ms; ms += kTickMs) {
        recovery_elapsed_ms_ = ms;
        for (const NodeId id : connected) Tick(id);
        for (const std::size_t end = next_message + kDeliveriesPerTickMax * ids_.size();
             next_message < std::min(end, posted_messages_.size()); ++next_message) {
            if (is_connected(posted_messages_[next_message].message.to)) Deliver(next_message);
        }
        if (failure_) return;
        const auto leader = AgreedLeader(connected);
        if (!leader) {
            leader_term.reset();
        } else if (leader_term != state(*leader).term) {
            leader_term = state(*leader).term;
            leader_since_ms = ms;
            if (plan_.level == TestLevel::kElections) continue;
            Command(*leader);
            command = turns_.back().command;
        } else if (ms - leader_since_ms >= kStableLeaderMs &&
                   std::ranges::none_of(connected, is_lagging)) {
            return;
        }
    }
    if (!leader_term || limit_ms - leader_since_ms < kStableLeaderMs) {
        FailWithoutLeader(first_turn, seconds);
    } else {
        const NodeId leader = *AgreedLeader(connected);
        const NodeId lagging_server =
            is_lagging(leader) ? leader : *std::ranges::find_if(connected, is_lagging);
        Fail(TestFailure::Kind::kLiveness, _("No progress"),
             FormatText(
                 _("the leader {leader} was sent {command}, and after {seconds} seconds without "
                   "faults {server} has not applied it (§5.3)"),
                 {{"leader", PrintServer(leader)},
                  {"seconds", seconds},
                  {"command", command},
                  {"server", PrintServer(lagging_server)}}));
    }
    if (next_message == posted_messages_.size()) return;
    failure_->detail = FormatText(
        _("{detail}; the test delivers at most {limit} messages per tick, and {count} were still "
          "waiting"),
        {{"detail", failure_->detail},
         {"limit", kDeliveriesPerTickMax * ids_.size()},
         {"count", posted_messages_.size() - next_message}});
}

std::optional<NodeId> TestRun::AgreedLeader(const std::vector<NodeId>& connected) const {
    const auto leader =
        std::ranges::find_if(connected, [&](NodeId id) { return state(id).role == Role::kLeader; });
    if (leader == connected.end()) return std::nullopt;
    for (const NodeId id : connected) {
        if (id == *leader) continue;
        if (state(id).role != Role::kFollower || state(id).term != state(*leader).term)
            return std::nullopt;
    }
    return *leader;
}

void TestRun::FailWithoutLeader(std::size_t first_turn, int seconds) {
    Role highest_role = Role::kFollower;
    for (std::size_t i = first_turn; i < turns_.size(); ++i)
        highest_role = std::max(highest_role, turns_[i].state_after.role);
    const auto fail = [&](const MsgId& name, const MsgId& detail) {
        Fail(TestFailure::Kind::kLiveness, name, FormatText(detail, {{"seconds", seconds}}));
    };
    if (highest_role == Role::kFollower) {
        fail(_("No candidate"),
             _("no server started an election in {seconds} seconds without faults; a follower must "
               "start one when its election timeout expires (§5.2)"));
    } else if (highest_role == Role::kCandidate) {
        fail(_("No winner"),
             _("no candidate won in {seconds} seconds without faults; a candidate needs the votes "
               "of a majority, including its own, and otherwise retries after a new random timeout "
               "(§5.2)"));
    } else {
        fail(_("No stable leader"),
             _("in {seconds} seconds without faults, no leader was followed by all servers for 400 "
               "ms; its heartbeats must make them followers and reset their election timers "
               "(§5.2)"));
    }
}

// ---- Responses ----

void TestRun::RunTurn(ServerTurn input) {
    if (failure_) return;
    ServerTurn& turn = turns_.emplace_back(std::move(input));
    ServerUnderTest& server = servers_[Number(turn.server) - 1];
    turn.step_number = static_cast<std::uint32_t>(plan_.steps.size());
    turn.recovery_elapsed_ms = recovery_elapsed_ms_;
    turn.state_before = turn.state_after = server.state;
    if (const LocalizedText problem = ExchangeWithServer(turn); !problem.empty()) {
        pool_->kill_server(turn.server);  // The rest of the response may still be in the pipe.
        return Fail(TestFailure::Kind::kProgram, _("No valid reply"),
                    FormatText(_("at {server}, {problem}"),
                               {{"server", PrintServer(turn.server)}, {"problem", problem}}));
    }
    const ServerOutput& output = *turn.output;
    for (const auto& [key, value] : output.persisted_values) server.disk[key] = value;
    InferState(turn);
    if (turn.state_after.term != turn.state_before.term) server.campaign_flags.reset();
    for (const SentMessage& sent : output.sent_messages) Post(sent, turn);
    if (output.persisted_log) TrackReplication(turn);
    CheckAppliedItems(turn);
    server.state = turn.state_after;
    turn.deviation = JudgeTurn(*this);
    ReportToMonitor(turn);
    if (output.persisted_snapshot)
        CheckSnapshot(turn.server, output.persisted_snapshot->index, output.snapshot_data);
    if (posted_messages_.size() > kPostedMax || response_bytes_ > kRunBytesMax) {
        Fail(TestFailure::Kind::kLiveness, _("Message flood"),
             _("the servers sent 20,000 messages or wrote 30 MB in one run; perhaps every reply "
               "causes new requests"));
    }
}

LocalizedText TestRun::ExchangeWithServer(ServerTurn& turn) {
    ServerUnderTest& server = servers_[Number(turn.server) - 1];
    turn.response = pool_->send_input(turn.server, turn.input);
    if (!turn.response.error.empty()) return turn.response.error;
    response_bytes_ += turn.response.line.size();
    if (server.last_output == nullptr || turn.response.line != server.last_line) {
        auto output = ReadOutput(turn.response.line, turn.server, plan_.server_count);
        if (!output.ok()) return output.error();
        server.last_line = turn.response.line;
        server.last_output = std::make_shared<ServerOutput>(std::move(output.value()));
    }
    const ServerOutput& output = *server.last_output;
    if (output.persisted_snapshot && *output.persisted_snapshot != server.state.log.base() &&
        !output.persisted_log) {
        return _("a new \"snapshot\" must be persisted together with the \"log\" that follows it");
    }
    turn.output = server.last_output;
    return {};
}

void TestRun::InferState(ServerTurn& turn) const {
    const ServerOutput& output = *turn.output;
    InferredState& state = turn.state_after;
    if (output.term != state.term) {
        state.voted_for.reset();
        state.votes_received_mask = 0;
        state.last_sent_index = 0;
    }
    state.role = output.role;
    state.term = output.term;
    state.persisted_term = output.persisted_term.value_or(state.persisted_term);
    state.persisted_vote = output.persisted_vote.value_or(state.persisted_vote);
    if (output.persisted_log) {
        state.log.ResetTo(output.persisted_snapshot.value_or(state.log.base()));
        for (const raft::Entry& entry : *output.persisted_log) state.log.Append(entry);
    }
    if (state.role != Role::kFollower && state.term > turn.state_before.term)
        state.voted_for = turn.server;
    if (turn.kind == TestStep::Kind::kWait) state.ms_since_leader_contact += kTickMs;
    if (turn.kind == TestStep::Kind::kCrash) {
        state.last_applied = state.log.base().index;
        state.last_sent_index = 0;
        state.ms_since_leader_contact = 0;
    }
    if (!turn.message_index) return;
    const SentMessage& received = posted_messages_[*turn.message_index].message;
    if (GrantsVote(received, state.term)) state.votes_received_mask |= 1U << Number(received.from);
    const InferredState& sender =
        turns_[posted_messages_[*turn.message_index].turn_index].state_after;
    if (sender.role != Role::kLeader || sender.term != state.term) return;
    state.ms_since_leader_contact = 0;
    // Recording the winner of the term as one's vote is safe, whomever one has voted for.
    if (state.persisted_term == state.term && state.persisted_vote == received.from)
        state.voted_for = received.from;
}

void TestRun::Post(SentMessage sent, ServerTurn& turn) {
    InferredState& state = turn.state_after;
    if (sent.decoded_message) MarkPreVote(sent, turn);
    if (GrantsVote(sent, state.term)) state.voted_for = sent.to;
    const auto* const append = sent.decoded_message
                                   ? std::get_if<raft::AppendEntries>(&sent.decoded_message->body)
                                   : nullptr;
    if (append != nullptr && sent.decoded_message->term == state.term) {
        state.last_sent_index =
            std::max<Index>(state.last_sent_index, append->prev_log.index + append->entries.size());
    }
    posted_messages_.push_back({std::move(sent), turn.step_number, turns_.size() - 1});
}

// Implementations name the flag differently, so this goes by behavior instead: a real request comes
// from a server that has voted for itself in the request's term.
void TestRun::MarkPreVote(SentMessage& sent, const ServerTurn& turn) {
    if (auto* const request = std::get_if<raft::RequestVote>(&sent.decoded_message->body)) {
        const InferredState& state = turn.state_after;
        const bool is_campaigning = state.role != Role::kFollower &&
                                    state.voted_for == turn.server &&
                                    sent.decoded_message->term == state.term;
        auto& campaign_flags = servers_[Number(turn.server) - 1].campaign_flags;
        if (is_campaigning && !campaign_flags) campaign_flags = sent.extra_true_fields;
        request->is_pre_vote =
            sent.has_extra_fields && (!is_campaigning || sent.extra_true_fields != campaign_flags);
    } else if (auto* const reply =
                   std::get_if<raft::RequestVoteReply>(&sent.decoded_message->body)) {
        const SentMessage* const input =
            turn.message_index ? &posted_messages_[*turn.message_index].message : nullptr;
        const auto* const original_request =
            input != nullptr && input->decoded_message
                ? std::get_if<raft::RequestVote>(&input->decoded_message->body)
                : nullptr;
        reply->is_pre_vote = original_request != nullptr ? original_request->is_pre_vote
                                                         : !sent.extra_true_fields.empty();
    }
}

void TestRun::TrackReplication(const ServerTurn& turn) {
    const raft::Log& log = turn.state_after.log;
    if (log.last().term != turn.state_after.term) return;
    auto& persisted = persisted_in_term_[turn.state_after.term];
    persisted[Number(turn.server)] = std::max(persisted[Number(turn.server)], log.last_index());
    auto sorted = persisted;
    std::ranges::sort(sorted, std::greater{});
    const Index index = sorted[raft::MajorityOf(ids_.size()) - 1];
    if (index <= std::max(replicated_log_.last_index(), log.base().index) ||
        index > log.last_index())
        return;
    replicated_log_ = log;
    replicated_log_.TruncateAfter(index);
}

void TestRun::CheckAppliedItems(ServerTurn& turn) {
    InferredState& state = turn.state_after;
    for (const AppliedItem& item : turn.output->applied_items) {
        // The same response may both apply an entry and compact it into a snapshot.
        const raft::Log& log = item.index < state.log.first_index() ? committed_log() : state.log;
        MsgId error;
        if (item.is_snapshot) {
            CheckSnapshot(turn.server, item.index, item.command_or_snapshot);
            if (item.index < state.last_applied)
                error =
                    _("{server} had applied index {last}, but went back to a snapshot up to index "
                      "{index} (§7)");
        } else if (item.index != state.last_applied + 1) {
            error =
                _("{server} applies index {index} after index {last}; entries, including no-ops, "
                  "must be applied one by one in order (§5.3)");
        } else if (item.index < log.first_index() || item.index > log.last_index() ||
                   CommandIn(log.At(item.index)) != item.command_or_snapshot) {
            error =
                _("the entry that {server} applies at index {index} is not in its persisted log; "
                  "include \"log\" in \"keep\" whenever it changes");
        }
        if (!error.empty()) {
            Fail(TestFailure::Kind::kSafety, kInvalidApply,
                 FormatText(error, {{"server", PrintServer(turn.server)},
                                    {"index", item.index},
                                    {"last", state.last_applied}}));
        }
        if (failure_) return;
        state.last_applied = item.index;
    }
}

void TestRun::CheckSnapshot(NodeId id, Index index, const std::string& data) {
    if (index <= committed_log().last_index() && data == StateMachineValueAt(index)) return;
    Fail(TestFailure::Kind::kSafety, kSnapshotWrong,
         FormatText(_("{server} has a snapshot up to index {index} with the data \"{data}\", which "
                      "no state machine had at that index (§7)"),
                    {{"server", PrintServer(id)}, {"index", index}, {"data", data}}));
}

void TestRun::ReportToMonitor(const ServerTurn& turn) {
    const InferredState& before = turn.state_before;
    const InferredState& after = turn.state_after;
    const bool same_role_and_term = before.role == after.role && before.term == after.term;
    const bool same_log = !turn.output->persisted_log || after.log.SameAs(before.log);
    if (same_role_and_term && same_log && after.last_applied == before.last_applied) return;
    servers_[Number(turn.server) - 1].node =
        MakeReferenceNode(turn.server, plan_.server_count, after, after.last_applied);
    std::vector<const raft::Node*> nodes;
    for (const ServerUnderTest& server : servers_) nodes.push_back(&server.node);
    const auto check = [&](const raft::NodeEvent& event) {
        monitor_.Check(turn.server, event, turns_.size(), nodes);
    };

    Index first_changed_index = std::max(before.log.first_index(), after.log.first_index());
    while (first_changed_index <= std::min(before.log.last_index(), after.log.last_index()) &&
           before.log.At(first_changed_index) == after.log.At(first_changed_index))
        ++first_changed_index;
    if (same_role_and_term && first_changed_index <= before.log.last_index())
        check(raft::LogChanged{raft::LogReason::kConflict, first_changed_index});
    if (!same_role_and_term) check(raft::RoleChanged{before.role, after.role, after.term});
    // A snapshot of another history also changes what precedes the entries that remain.
    if (!before.log.Matches(after.log.base())) first_changed_index = after.log.first_index();
    check(raft::LogChanged{raft::LogReason::kReplicated, first_changed_index,
                           after.log.last_index()});
    if (after.log.base() != before.log.base())
        check(raft::CommitAdvanced{raft::CommitReason::kSnapshot, 0, after.log.base().index});
    if (!turn.output->applied_items.empty()) {
        const Index from = turn.kind == TestStep::Kind::kCrash ? 0 : before.last_applied;
        check(raft::CommitAdvanced{raft::CommitReason::kGiven, from, after.last_applied});
    }
    for (const raft::Violation& violation : monitor_.violations())
        Fail(TestFailure::Kind::kSafety, raft::NamesOf(violation.property), violation.detail);
}

std::string TestRun::StateMachineValueAt(Index index) const {
    for (index = std::min(index, committed_log().last_index());
         index >= committed_log().first_index(); --index) {
        if (!committed_log().At(index).is_noop()) return CommandIn(committed_log().At(index));
    }
    return {};
}

void TestRun::Fail(TestFailure::Kind kind, const MsgId& name, LocalizedText detail) {
    if (!failure_) failure_ = {kind, name, std::move(detail)};
}

}  // namespace app::blackbox
