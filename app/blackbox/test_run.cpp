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
constexpr int kSteadyMs = 400;  // Longer than any election timeout.
constexpr std::size_t kPostedMax = 20'000;
constexpr std::size_t kRunBytesMax = 30'000'000;

constexpr MsgId kAppliedWrongly = _("Invalid apply");
constexpr MsgId kSnapshotWrong = _("Wrong snapshot");

// How long the recovery phase may take. If an election needs every connected server, it may be that
// only one of them can win, and that it must time out before all the others. The limit grows with
// their number, so that correct servers practically never exceed it.
int RecoverySeconds(std::size_t servers, std::size_t connected) {
    const bool needs_all = connected > 2 && connected == raft::MajorityOf(servers);
    return 5 * (needs_all ? static_cast<int>(connected) - 1 : 1);
}

// Whether `sent` grants a real vote in `term`.
bool GrantsVote(const SentMessage& sent, Term term) {
    const auto* const reply =
        sent.known ? std::get_if<raft::RequestVoteReply>(&sent.known->body) : nullptr;
    return reply != nullptr && reply->vote_granted && !reply->pre && sent.known->term == term;
}

}  // namespace

raft::Node MakeReferenceNode(NodeId id, std::uint32_t servers, const InferredState& state,
                             Index commit) {
    auto configuration = std::make_shared<raft::Configuration>();
    for (std::uint32_t number = 1; number <= servers; ++number)
        configuration->voters.push_back(NodeId{number});
    raft::Node node(id, configuration, {}, 0);
    node.Become({{{state.term, state.vote}, state.log},
                 std::min(commit, state.log.last_index()),
                 state.role});
    return node;
}

bool ServerTurn::idle() const {
    return output != nullptr && output->send.empty() && output->apply.empty() &&
           before.role == after.role && before.term == after.term;
}

TestRun::TestRun(const ServerPool& pool, const TestPlan& plan, CrashMode crashes)
    : pool_(&pool),
      crashes_(crashes),
      plan_{plan.stage, plan.seed, plan.servers, {}, plan.network} {
    for (std::uint32_t number = 1; number <= plan.servers; ++number) {
        ids_.push_back(NodeId{number});
        servers_.push_back(
            {.node = MakeReferenceNode(ids_.back(), plan.servers, {}, 0),
             .random = raft::Rng(SeedOf(plan.seed, raft::sim::RngStream::kServers, number))});
    }
    for (const NodeId id : ids_) Start(id);
    for (const TestStep& step : plan.steps) Do(step);
}

void TestRun::Do(TestStep step) {
    using enum TestStep::Kind;
    if (failure_ || recovery_ms_) return;
    const NodeId id = step.server;
    const std::size_t message = step.kind == kDeliver ? MessageFor(step) : 0;
    if (step.kind == kDeliver && (message == posted_.size() || !CanDeliver(message))) return;
    if (step.kind == kSnapshot && state(id).applied <= state(id).log.base().index) return;
    const auto number = static_cast<std::uint32_t>(plan_.steps.size() + 1);
    renumbered_[step.number == 0 ? number : step.number] = number;
    if (step.kind == kDeliver) step = DeliveryOf(message);
    step.number = number;
    plan_.steps.push_back(step);
    switch (step.kind) {
        case kWait:
            Tick(id);
            for (int ms = kTickMs; ms < kWaitMsMax && turns_.back().idle(); ms += kTickMs) Tick(id);
            return;
        case kDeliver:
            return Deliver(message);
        case kCommand:
            return Command(id);
        case kCrash:
            return Crash(id);
        case kSnapshot:
            return Snapshot(id);
        case kRecovery:
            return RunRecovery(step.isolated);
    }
}

TestStep TestRun::DeliveryOf(std::size_t message) const {
    const SentMessage& sent = posted_[message].message;
    TestStep step{TestStep::Kind::kDeliver, sent.to, sent.from, sent.type, posted_[message].step};
    while (message > 0 && posted_[--message].step == step.sent_in) {
        const SentMessage& other = posted_[message].message;
        if (other.from == sent.from && other.to == sent.to && other.type == sent.type)
            step.nth += 1;
    }
    return step;
}

bool TestRun::CanDeliver(std::size_t message) const {
    return plan_.network == TestNetwork::kUdp || TcpAllows(message);
}

bool TestRun::IsCommitted(const raft::Log& log, Index index) const {
    if (index <= log.base().index) return true;
    const auto term = log.TermAt(index);
    return term && (committed().TermAt(index) == term || replicated_.TermAt(index) == term);
}

const ServerTurn* TestRun::FirstDeviation() const {
    for (const ServerTurn& turn : turns_) {
        if (turn.deviation && turn.deviation->unsafe) return &turn;
    }
    if (!failure_ || failure_->kind != TestFailure::Kind::kLiveness) return nullptr;
    // A server that batches its replies until the next tick has not ignored a request.
    const bool batches = std::ranges::any_of(posted_, [&](const PostedMessage& posted) {
        return posted.message.type.ends_with("Reply") && !turns_[posted.turn].message;
    });
    for (const ServerTurn& turn : turns_) {
        if (!turn.deviation) continue;
        const bool request =
            turn.message && !posted_[*turn.message].message.type.ends_with("Reply");
        if (!batches || !request || !turn.output->send.empty()) return &turn;
    }
    return nullptr;
}

// ---- Steps ----

std::size_t TestRun::MessageFor(const TestStep& step) const {
    const auto sent_in = renumbered_.find(step.sent_in);
    std::size_t latest = posted_.size();
    std::uint32_t nth = 0;
    for (std::size_t i = 0; i < posted_.size(); ++i) {
        const SentMessage& sent = posted_[i].message;
        if (sent.from != step.from || sent.to != step.server || sent.type != step.type) continue;
        latest = i;
        if (sent_in != renumbered_.end() && posted_[i].step == sent_in->second && nth++ == step.nth)
            break;
    }
    return latest;
}

bool TestRun::TcpAllows(std::size_t message) const {
    const SentMessage& sent = posted_[message].message;
    return message >= servers_[Number(sent.to) - 1].tcp_next[Number(sent.from)];
}

void TestRun::Crash(NodeId id) {
    if (crashes_ == CrashMode::kKill ||
        (crashes_ == CrashMode::kKillFirst && kill_count_++ < kKillsMax))
        pool_->end(id);
    servers_[Number(id) - 1].tcp_next.fill(posted_.size());
    for (ServerUnderTest& peer : servers_) peer.tcp_next[Number(id)] = posted_.size();
    Start(id);
}

void TestRun::Start(NodeId id) {
    ServerUnderTest& server = servers_[Number(id) - 1];
    // The seed fits a signed 32-bit integer, which every language can parse.
    const auto seed = static_cast<std::uint32_t>(server.random.In(1, 2'000'000'000));
    Ask({.server = id, .input = StartInput(id, plan_.servers, seed, server.disk)});
}

void TestRun::Tick(NodeId id) {
    Ask({.kind = TestStep::Kind::kWait, .server = id, .input = TickInput()});
}

void TestRun::Deliver(std::size_t message) {
    const SentMessage& sent = posted_[message].message;
    if (failure_) return;
    possible_over_tcp_ = possible_over_tcp_ && TcpAllows(message);
    servers_[Number(sent.to) - 1].tcp_next[Number(sent.from)] = message + 1;
    posted_[message].delivered = true;
    Ask({.kind = TestStep::Kind::kDeliver,
         .server = sent.to,
         .input = sent.line,
         .message = message});
}

void TestRun::Command(NodeId id) {
    const std::string command = "x=" + std::to_string(++commands_);
    Ask({.kind = TestStep::Kind::kCommand,
         .server = id,
         .input = CommandInput(command),
         .command = command});
}

void TestRun::Snapshot(NodeId id) {
    const Index index = state(id).applied;
    Ask({.kind = TestStep::Kind::kSnapshot,
         .server = id,
         .input = SnapshotInput(index, MachineAt(index))});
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
    std::size_t next = posted_.size();
    std::optional<Term> leader_term;  // The term in which all follow one leader.
    int since = 0;                    // When that began, in milliseconds.
    std::string command;
    const auto lags = [&](NodeId id) { return MachineAt(state(id).applied) != command; };
    for (int ms = kTickMs; ms <= limit_ms; ms += kTickMs) {
        recovery_ms_ = ms;
        for (const NodeId id : connected) Tick(id);
        // Bound the deliveries per tick, in case servers reply to each other forever.
        for (const std::size_t end = next + 12 * ids_.size(); next < std::min(end, posted_.size());
             ++next) {
            if (is_connected(posted_[next].message.to)) Deliver(next);
        }
        if (failure_) return;
        const auto leader = AgreedLeader(connected);
        if (!leader) {
            leader_term.reset();
        } else if (leader_term != state(*leader).term) {
            leader_term = state(*leader).term;
            since = ms;
            if (plan_.stage == TestLevel::kElections) continue;
            Command(*leader);
            command = turns_.back().command;
        } else if (ms - since >= kSteadyMs && std::ranges::none_of(connected, lags)) {
            return;
        }
    }
    if (!leader_term || limit_ms - since < kSteadyMs) return FailWithoutLeader(first_turn, seconds);
    const NodeId leader = *AgreedLeader(connected);
    const NodeId last = lags(leader) ? leader : *std::ranges::find_if(connected, lags);
    Fail(TestFailure::Kind::kLiveness, _("No progress"),
         FormatText(_("the leader {leader} was sent {command}, and after {seconds} seconds without "
                      "faults {server} has not applied it (§5.3)"),
                    {{"leader", PrintServer(leader)},
                     {"seconds", seconds},
                     {"command", command},
                     {"server", PrintServer(last)}}));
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
    Role highest = Role::kFollower;
    for (std::size_t i = first_turn; i < turns_.size(); ++i)
        highest = std::max(highest, turns_[i].after.role);
    const auto fail = [&](const MsgId& name, const MsgId& detail) {
        Fail(TestFailure::Kind::kLiveness, name, FormatText(detail, {{"seconds", seconds}}));
    };
    if (highest == Role::kFollower) {
        fail(_("No candidate"),
             _("no server started an election in {seconds} seconds without faults; a follower must "
               "start one when its election timeout expires (§5.2)"));
    } else if (highest == Role::kCandidate) {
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

void TestRun::Ask(ServerTurn input) {
    if (failure_) return;
    ServerTurn& turn = turns_.emplace_back(std::move(input));
    ServerUnderTest& server = servers_[Number(turn.server) - 1];
    turn.step = static_cast<std::uint32_t>(plan_.steps.size());
    turn.recovery_ms = recovery_ms_;
    turn.before = turn.after = server.state;
    if (const LocalizedText problem = Read(turn); !problem.empty()) {
        pool_->end(turn.server);  // The rest of the response may still be in the pipe.
        return Fail(TestFailure::Kind::kProgram, _("No valid reply"),
                    FormatText(_("at {server}, {problem}"),
                               {{"server", PrintServer(turn.server)}, {"problem", problem}}));
    }
    const ServerOutput& output = *turn.output;
    for (const auto& [key, value] : output.keep) server.disk[key] = value;
    TakeState(turn);
    if (turn.after.term != turn.before.term) server.campaign_flags.reset();
    for (const SentMessage& sent : output.send) Post(sent, turn);
    if (output.persisted_log) TrackReplication(turn);
    TakeApplied(turn);
    server.state = turn.after;
    turn.deviation = JudgeTurn(*this);
    Monitor(turn);
    if (output.persisted_snapshot)
        CheckSnapshot(turn.server, output.persisted_snapshot->index, output.snapshot_data);
    if (posted_.size() > kPostedMax || answer_bytes_ > kRunBytesMax) {
        Fail(TestFailure::Kind::kLiveness, _("Message flood"),
             _("the servers sent 20,000 messages or wrote 30 MB in one run; perhaps every reply "
               "causes new requests"));
    }
}

LocalizedText TestRun::Read(ServerTurn& turn) {
    ServerUnderTest& server = servers_[Number(turn.server) - 1];
    turn.answer = pool_->ask(turn.server, turn.input);
    if (!turn.answer.problem.empty()) return turn.answer.problem;
    answer_bytes_ += turn.answer.line.size();
    if (server.last_output == nullptr || turn.answer.line != server.last_line) {
        auto output = ReadOutput(turn.answer.line, turn.server, plan_.servers);
        if (!output.ok()) return output.error();
        server.last_line = turn.answer.line;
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

void TestRun::TakeState(ServerTurn& turn) const {
    const ServerOutput& output = *turn.output;
    InferredState& state = turn.after;
    if (output.term != state.term) {
        state.vote.reset();
        state.votes = 0;
        state.last_sent = 0;
    }
    state.role = output.role;
    state.term = output.term;
    state.persisted_term = output.persisted_term.value_or(state.persisted_term);
    state.persisted_vote = output.persisted_vote.value_or(state.persisted_vote);
    if (output.persisted_log) {
        state.log.ResetTo(output.persisted_snapshot.value_or(state.log.base()));
        for (const raft::Entry& entry : *output.persisted_log) state.log.Append(entry);
    }
    if (state.role != Role::kFollower && state.term > turn.before.term) state.vote = turn.server;
    if (turn.kind == TestStep::Kind::kWait) state.ms_since_leader += kTickMs;
    if (turn.kind == TestStep::Kind::kCrash) {
        state.applied = state.log.base().index;
        state.last_sent = 0;
        state.ms_since_leader = 0;
    }
    if (!turn.message) return;
    const SentMessage& received = posted_[*turn.message].message;
    if (GrantsVote(received, state.term)) state.votes |= 1U << Number(received.from);
    const InferredState& sender = turns_[posted_[*turn.message].turn].after;
    if (sender.role != Role::kLeader || sender.term != state.term) return;
    state.ms_since_leader = 0;
    // Recording the winner of the term as one's vote is safe, whomever one has voted for.
    if (state.persisted_term == state.term && state.persisted_vote == received.from)
        state.vote = received.from;
}

void TestRun::Post(SentMessage sent, ServerTurn& turn) {
    InferredState& state = turn.after;
    if (sent.known) MarkPreVote(sent, turn);
    if (GrantsVote(sent, state.term)) state.vote = sent.to;
    const auto* const append =
        sent.known ? std::get_if<raft::AppendEntries>(&sent.known->body) : nullptr;
    if (append != nullptr && sent.known->term == state.term) {
        state.last_sent =
            std::max<Index>(state.last_sent, append->prev_log.index + append->entries.size());
    }
    posted_.push_back({std::move(sent), turn.step, turns_.size() - 1});
}

// Implementations name the flag differently, so this goes by behavior instead: a real request comes
// from a server that has voted for itself in the request's term.
void TestRun::MarkPreVote(SentMessage& sent, const ServerTurn& turn) {
    if (auto* const request = std::get_if<raft::RequestVote>(&sent.known->body)) {
        const InferredState& state = turn.after;
        const bool campaigns = state.role != Role::kFollower && state.vote == turn.server &&
                               sent.known->term == state.term;
        auto& campaign_flags = servers_[Number(turn.server) - 1].campaign_flags;
        if (campaigns && !campaign_flags) campaign_flags = sent.flags;
        request->pre = sent.has_extra_fields && (!campaigns || sent.flags != campaign_flags);
    } else if (auto* const reply = std::get_if<raft::RequestVoteReply>(&sent.known->body)) {
        const SentMessage* const input = turn.message ? &posted_[*turn.message].message : nullptr;
        const auto* const answered = input != nullptr && input->known
                                         ? std::get_if<raft::RequestVote>(&input->known->body)
                                         : nullptr;
        reply->pre = answered != nullptr ? answered->pre : !sent.flags.empty();
    }
}

void TestRun::TrackReplication(const ServerTurn& turn) {
    const raft::Log& log = turn.after.log;
    if (log.last().term != turn.after.term) return;
    auto& persisted = persisted_in_term_[turn.after.term];
    persisted[Number(turn.server)] = std::max(persisted[Number(turn.server)], log.last_index());
    auto sorted = persisted;
    std::ranges::sort(sorted, std::greater{});
    const Index index = sorted[raft::MajorityOf(ids_.size()) - 1];
    if (index <= std::max(replicated_.last_index(), log.base().index) || index > log.last_index())
        return;
    replicated_ = log;
    replicated_.TruncateAfter(index);
}

void TestRun::TakeApplied(ServerTurn& turn) {
    InferredState& state = turn.after;
    for (const AppliedItem& item : turn.output->apply) {
        // The same response may both apply an entry and compact it into a snapshot.
        const raft::Log& log = item.index < state.log.first_index() ? committed() : state.log;
        MsgId error;
        if (item.restores) {
            CheckSnapshot(turn.server, item.index, item.text);
            if (item.index < state.applied)
                error =
                    _("{server} had applied index {last}, but went back to a snapshot up to index "
                      "{index} (§7)");
        } else if (item.index != state.applied + 1) {
            error =
                _("{server} applies index {index} after index {last}; entries, including no-ops, "
                  "must be applied one by one in order (§5.3)");
        } else if (item.index < log.first_index() || item.index > log.last_index() ||
                   CommandIn(log.At(item.index)) != item.text) {
            error =
                _("the entry that {server} applies at index {index} is not in its persisted log; "
                  "include \"log\" in \"keep\" whenever it changes");
        }
        if (!error.empty()) {
            Fail(TestFailure::Kind::kSafety, kAppliedWrongly,
                 FormatText(error, {{"server", PrintServer(turn.server)},
                                    {"index", item.index},
                                    {"last", state.applied}}));
        }
        if (failure_) return;
        state.applied = item.index;
    }
}

void TestRun::CheckSnapshot(NodeId id, Index index, const std::string& data) {
    if (index <= committed().last_index() && data == MachineAt(index)) return;
    Fail(TestFailure::Kind::kSafety, kSnapshotWrong,
         FormatText(_("{server} has a snapshot up to index {index} with the data \"{data}\", which "
                      "no state machine had at that index (§7)"),
                    {{"server", PrintServer(id)}, {"index", index}, {"data", data}}));
}

void TestRun::Monitor(const ServerTurn& turn) {
    const InferredState& before = turn.before;
    const InferredState& after = turn.after;
    const bool same_role_and_term = before.role == after.role && before.term == after.term;
    const bool same_log = !turn.output->persisted_log || after.log.SameAs(before.log);
    if (same_role_and_term && same_log && after.applied == before.applied) return;
    servers_[Number(turn.server) - 1].node =
        MakeReferenceNode(turn.server, plan_.servers, after, after.applied);
    std::vector<const raft::Node*> nodes;
    for (const ServerUnderTest& server : servers_) nodes.push_back(&server.node);
    const auto check = [&](const raft::NodeEvent& event) {
        monitor_.Check(turn.server, event, turns_.size(), nodes);
    };

    Index first = std::max(before.log.first_index(), after.log.first_index());
    while (first <= std::min(before.log.last_index(), after.log.last_index()) &&
           before.log.At(first) == after.log.At(first))
        ++first;
    if (same_role_and_term && first <= before.log.last_index())
        check(raft::LogChanged{raft::LogReason::kConflict, first});
    if (!same_role_and_term) check(raft::RoleChanged{before.role, after.role, after.term});
    // A snapshot of another history also changes what precedes the entries that remain.
    if (!before.log.Matches(after.log.base())) first = after.log.first_index();
    check(raft::LogChanged{raft::LogReason::kReplicated, first, after.log.last_index()});
    if (after.log.base() != before.log.base())
        check(raft::CommitAdvanced{raft::CommitReason::kSnapshot, 0, after.log.base().index});
    if (!turn.output->apply.empty()) {
        const Index from = turn.kind == TestStep::Kind::kCrash ? 0 : before.applied;
        check(raft::CommitAdvanced{raft::CommitReason::kGiven, from, after.applied});
    }
    for (const raft::Violation& violation : monitor_.violations())
        Fail(TestFailure::Kind::kSafety, raft::NamesOf(violation.property), violation.detail);
}

std::string TestRun::MachineAt(Index index) const {
    for (index = std::min(index, committed().last_index()); index >= committed().first_index();
         --index) {
        if (!committed().At(index).noop()) return CommandIn(committed().At(index));
    }
    return {};
}

void TestRun::Fail(TestFailure::Kind kind, const MsgId& name, LocalizedText detail) {
    if (!failure_) failure_ = {kind, name, std::move(detail)};
}

}  // namespace app::blackbox
