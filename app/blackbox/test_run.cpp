// Turns steps into inputs and responses into states, which the simulator's safety monitor checks.
#include "app/blackbox/test_run.h"

#include <algorithm>
#include <utility>

#include "raft/base/random.h"
#include "raft/sim/cluster/print.h"
#include "raft/sim/cluster/rng.h"

namespace app::blackbox {

using raft::PrintServer;

namespace {

constexpr int kWaitMsMax = 1000;
constexpr int kRecoveryMsMax = 5000;
constexpr int kSteadyMs = 400;  // Longer than any election timeout.
constexpr std::size_t kPostedMax = 20'000;
constexpr std::size_t kRunBytesMax = 30'000'000;

constexpr MsgId kAppliedWrongly = _("Invalid apply");
constexpr MsgId kSnapshotWrong = _("Wrong snapshot");

}  // namespace

raft::Node MakeReferenceNode(NodeId id, std::uint32_t servers, const InferredState& state,
                             Index commit) {
    auto all = std::make_shared<raft::Configuration>();
    for (std::uint32_t number = 1; number <= servers; ++number)
        all->voters.push_back(NodeId{number});
    raft::Node node(id, all, {}, 0);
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
    : pool_(&pool), crashes_(crashes), plan_{plan.stage, plan.seed, plan.servers} {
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
    if (step.kind == kDeliver && message == posted_.size()) return;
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
            if (crashes_ == CrashMode::kKill) pool_->end(id);
            return Start(id);
        case kSnapshot:
            return Snapshot(id);
        case kRecovery:
            return RunRecovery(id);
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

const ServerTurn* TestRun::FirstDeviation() const {
    const bool stuck = failure_ && failure_->kind == TestFailure::Kind::kLiveness;
    const ServerTurn* hindering = nullptr;
    for (const ServerTurn& turn : turns_) {
        if (turn.deviation && turn.deviation->unsafe) return &turn;
        if (turn.deviation && stuck && hindering == nullptr) hindering = &turn;
    }
    return hindering;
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
// leader emerges within five seconds and, above the elections level, its command is applied.
void TestRun::RunRecovery(NodeId absent) {
    const std::size_t first_turn = turns_.size();
    std::size_t next = posted_.size();
    std::optional<Term> led;  // The term in which all follow one leader.
    int since = 0;            // When that began, in milliseconds.
    std::string command;
    const auto lags = [&](NodeId id) {
        return id != absent && MachineAt(state(id).applied) != command;
    };
    for (int ms = kTickMs; ms <= kRecoveryMsMax; ms += kTickMs) {
        recovery_ms_ = ms;
        for (const NodeId id : ids_) {
            if (id != absent) Tick(id);
        }
        // Bound the deliveries per tick, in case servers reply to each other forever.
        for (const std::size_t end = next + 12 * ids_.size(); next < std::min(end, posted_.size());
             ++next) {
            if (posted_[next].message.to != absent) Deliver(next);
        }
        if (failure_) return;
        const auto leader = AgreedLeader(absent);
        if (!leader) {
            led.reset();
        } else if (led != state(*leader).term) {
            led = state(*leader).term;
            since = ms;
            if (plan_.stage == TestLevel::kElections) continue;
            Command(*leader);
            command = turns_.back().command;
        } else if (ms - since >= kSteadyMs && std::ranges::none_of(ids_, lags)) {
            return;
        }
    }
    if (!led || kRecoveryMsMax - since < kSteadyMs) return FailWithoutLeader(first_turn);
    const NodeId leader = *AgreedLeader(absent);
    const NodeId last = lags(leader) ? leader : *std::ranges::find_if(ids_, lags);
    Fail(TestFailure::Kind::kLiveness, _("No progress"),
         FormatText(_("the leader {leader} was sent {command}, and after 5 seconds without faults "
                      "{server} has not applied it (§5.3)"),
                    {{"leader", PrintServer(leader)},
                     {"command", command},
                     {"server", PrintServer(last)}}));
}

std::optional<NodeId> TestRun::AgreedLeader(NodeId absent) const {
    const auto leader = std::ranges::find_if(
        ids_, [&](NodeId id) { return id != absent && state(id).role == Role::kLeader; });
    if (leader == ids_.end()) return std::nullopt;
    for (const NodeId id : ids_) {
        if (id == absent || id == *leader) continue;
        if (state(id).role != Role::kFollower || state(id).term != state(*leader).term)
            return std::nullopt;
    }
    return *leader;
}

void TestRun::FailWithoutLeader(std::size_t first_turn) {
    Role highest = Role::kFollower;
    for (std::size_t i = first_turn; i < turns_.size(); ++i)
        highest = std::max(highest, turns_[i].after.role);
    constexpr auto kKind = TestFailure::Kind::kLiveness;
    if (highest == Role::kFollower) {
        Fail(kKind, _("No candidate"),
             _("no server started an election in 5 seconds without faults; a follower must start "
               "one when its election timeout expires (§5.2)"));
    } else if (highest == Role::kCandidate) {
        Fail(kKind, _("No winner"),
             _("no candidate won in 5 seconds without faults; a candidate needs the votes of a "
               "majority, including its own, and otherwise retries after a new random timeout "
               "(§5.2)"));
    } else {
        Fail(kKind, _("No stable leader"),
             _("in 5 seconds without faults, no leader was followed by all servers for 400 ms; its "
               "heartbeats must make them followers and reset their election timers (§5.2)"));
    }
}

// ---- Responses ----

void TestRun::Ask(ServerTurn begun) {
    if (failure_) return;
    ServerTurn& turn = turns_.emplace_back(std::move(begun));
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
    for (const SentMessage& sent : output.send)
        posted_.push_back({sent, turn.step, turns_.size() - 1});
    TakeState(turn);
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
    }
    state.role = output.role;
    state.term = output.term;
    state.persisted_term = output.persisted_term.value_or(state.persisted_term);
    state.persisted_vote = output.persisted_vote.value_or(state.persisted_vote);
    if (output.persisted_log) {
        state.log.ResetTo(output.persisted_snapshot.value_or(state.log.base()));
        for (const raft::Entry& entry : *output.persisted_log) state.log.Append(entry);
    }
    const auto grants = [&](const SentMessage& sent) {
        const auto* const reply =
            sent.known ? std::get_if<raft::RequestVoteReply>(&sent.known->body) : nullptr;
        return reply != nullptr && reply->vote_granted && sent.known->term == state.term;
    };
    if (state.role != Role::kFollower && state.term > turn.before.term) state.vote = turn.server;
    for (const SentMessage& sent : output.send) {
        if (grants(sent)) state.vote = sent.to;
    }
    if (turn.message && grants(posted_[*turn.message].message))
        state.votes |= 1U << Number(posted_[*turn.message].message.from);
    if (turn.kind == TestStep::Kind::kCrash) state.applied = state.log.base().index;
}

void TestRun::TakeApplied(ServerTurn& turn) {
    InferredState& state = turn.after;
    for (const AppliedItem& item : turn.output->apply) {
        // The same response may both apply an entry and compact it into a snapshot.
        const raft::Log& log = item.index < state.log.first_index() ? committed() : state.log;
        MsgId wrong;
        if (item.restores) {
            CheckSnapshot(turn.server, item.index, item.text);
            if (item.index < state.applied)
                wrong =
                    _("{server} had applied index {last}, but went back to a snapshot up to index "
                      "{index} (§7)");
        } else if (item.index != state.applied + 1) {
            wrong =
                _("{server} applies index {index} after index {last}; entries, including no-ops, "
                  "must be applied one by one in order (§5.3)");
        } else if (item.index < log.first_index() || item.index > log.last_index() ||
                   CommandIn(log.At(item.index)) != item.text) {
            wrong =
                _("the entry that {server} applies at index {index} is not in its persisted log; "
                  "include \"log\" in \"keep\" whenever it changes");
        }
        if (!wrong.empty()) {
            Fail(TestFailure::Kind::kSafety, kAppliedWrongly,
                 FormatText(wrong, {{"server", PrintServer(turn.server)},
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
    const bool same_office = before.role == after.role && before.term == after.term;
    const bool same_log = !turn.output->persisted_log || after.log.SameAs(before.log);
    if (same_office && same_log && after.applied == before.applied) return;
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
    if (same_office && first <= before.log.last_index())
        check(raft::LogChanged{raft::LogReason::kConflict, first});
    if (!same_office) check(raft::RoleChanged{before.role, after.role, after.term});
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
