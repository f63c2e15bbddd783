// Makes every check of a decision fire, by falsifying the steps of a correct run.
#include "raft/sim/monitors/decision_checks.h"

#include "raft/sim/monitors/property_verdict.h"
#include "raft/verify/fuzz/fuzzer.h"
#include "tests/raft/sim/helpers.h"

namespace raft::sim::decision_checks_test {

namespace {

// Lets a test corrupt what only the protocol can change. REQUIRES: the object is not const.
template <class Value>
Value& Writable(const Value& value) {
    return const_cast<Value&>(value);  // NOLINT(cppcoreguidelines-pro-type-const-cast)
}

// Gives the entry at `index` another payload, in this log only.
void ForgeEntry(const Log& log, Index index) {
    Log forged;
    forged.ResetTo(log.base());
    for (Index i = log.first_index(); i <= log.last_index(); ++i) {
        Entry entry = log.At(i);
        if (i == index) entry.payload = std::make_shared<const Payload>(EntryLabel{"forged"});
        forged.Append(entry);
    }
    Writable(log) = forged;
}

// One input: the record before it, and the server and its output after it.
struct Step {
    DecisionRecord record;
    Server server;
    Input input = *server.current_input();
    Ready ready = server.ready();
    Message spare{};  // Takes the changes to a message that this step does not have.

    [[nodiscard]] const Node& node() const { return server.node(); }
    template <class Body>
    Body& Received() {
        Body* const body = std::get_if<Body>(&input.message.body);
        return body != nullptr ? *body : spare.body.emplace<Body>();
    }
    template <class Body>
    Message& SentMessage() {
        for (auto* messages : {&ready.messages, &ready.messages_after_persist}) {
            for (Message& message : *messages) {
                if (std::holds_alternative<Body>(message.body)) return message;
            }
        }
        return spare = {.body = Body{}};
    }
    template <class Body>
    Body& Sent() {
        return std::get<Body>(SentMessage<Body>().body);
    }
    void Send(const MessageBody& body) {
        ready.messages.push_back({server.id(), kS4, node().current_term(), body});
    }
    void AppendVoters(const std::vector<NodeId>& voters) const {
        Writable(node().log())
            .Append(
                {node().current_term(), std::make_shared<const Payload>(Configuration{voters})});
    }
    template <class Value>
    void RaiseProgress(Value Progress::*field) const {
        if (node().leading() != nullptr) Writable(node().leading()->progress[0]).*field += 1;
    }
    std::string Judge() {
        const Message* const message =
            input.kind == Input::Kind::kMessage ? &input.message : nullptr;
        const char* const problem = JudgeStep(record, server, input, message, ready);
        return problem == nullptr ? "" : problem;
    }
};

// The steps of an election, writes, leases, reads and a snapshot transfer.
std::vector<Step> CorrectSteps() {
    Cluster cluster;
    DoAll(cluster,
          "cluster 3 extended checked; set prevote on; set checkquorum on; set lease 100ms; "
          "set snapshot-every 2; crash S3");
    std::vector<Step> steps;
    for (const char* const commands :
         {"", "put x 1; put x 2", "restart S3", "get x from S1; get x from S2; put x 3"}) {
        DoAll(cluster, commands);
        for (const Micros end = cluster.now() + 400 * kMillisecond; cluster.now() < end;) {
            const auto server = std::ranges::find_if(cluster.servers(), [](const Server& any) {
                return any.next_stage() == Stage::kStep;
            });
            const auto records = cluster.simulation().decision_records;
            cluster.StepStage();
            if (server != cluster.servers().end())
                steps.push_back({records.at(Number(server->id()) - 1), *server});
        }
    }
    REQUIRE(cluster.violations().empty());
    return steps;
}

struct Falsification {
    const char* problem;  // A part of the expected text.
    void (*apply)(Step&);
};

constexpr Micros kLate = 100 * kSecond;

constexpr Falsification kFalsifications[] = {
    {"lowered its currentTerm", [](Step& s) { s.record.term += 1; }},
    {"changed its vote", [](Step& s) { s.record.vote = kS4; }},
    {"did not adopt", [](Step& s) { s.input.message.term += 1; }},
    {"did not follow", [](Step& s) { s.input.message.body = AppendEntries{}; }},
    {"is not a voter",
     [](Step& s) {
         Writable(s.node()) = Node(kS4, std::make_shared<const Configuration>(), {}, 1);
         Writable(s.node()).ForceState({.role = Role::kPreCandidate});
     }},
    {"campaigned within",
     [](Step& s) { s.record.leader_heard_at = s.record.earliest_timeout_at = kLate; }},
    {"outdated configuration", [](Step& s) { s.AppendVoters({kS1}); }},
    {"in a new term", [](Step& s) { s.record.term = s.node().current_term(); }},
    {"without the pre-votes", [](Step& s) { s.Received<RequestVoteReply>().vote_granted = false; }},
    {"without having won", [](Step& s) { s.Received<RequestVoteReply>().is_pre_vote = true; }},
    {"counts a vote",
     [](Step& s) {
         if (const auto* const votes = s.node().candidate_votes()) Writable(*votes).Add(kS3, true);
     }},
    {"counts a vote",
     [](Step& s) {
         if (const Leader* const leader = s.node().leading()) Writable(leader->elected_by) = {kS3};
     }},
    {"did not reset its election timer", [](Step& s) { Writable(s.node()).Tick(1); }},
    {"timer without a reason", [](Step& s) { s.record.election_elapsed = kLate; }},
    {"misstated", [](Step& s) { s.Sent<RequestVote>().last_log.index += 1; }},
    {"claimed a leadership transfer", [](Step& s) { s.Sent<RequestVote>().is_transfer = true; }},
    {"does not fit the request", [](Step& s) { s.Sent<RequestVoteReply>().is_pre_vote = false; }},
    {"rejected a candidate", [](Step& s) { s.Sent<RequestVoteReply>().vote_granted = false; }},
    {"for an earlier term",
     [](Step& s) { s.input.message.term = s.SentMessage<RequestVoteReply>().term = 0; }},
    {"less up-to-date",
     [](Step& s) {
         Writable(s.node().log()).Append({1});
         s.record.log.push_back({1});
     }},
    {"without setting votedFor",
     [](Step& s) { s.input.message.from = s.SentMessage<RequestVoteReply>().to = kS4; }},
    {"assume an active leader", [](Step& s) { s.record.leader_heard_at = kLate; }},

    {"lacks entries", [](Step& s) { s.record.log.push_back({1}); }},
    {"had to delete or reject", [](Step& s) { s.Received<AppendEntries>().prev_log.term += 1; }},
    {"appended other entries", [](Step& s) { ForgeEntry(s.node().log(), s.record.log.size()); }},
    {"entry of another term", [](Step& s) { Writable(s.node().log()).Append({9}); }},
    {"before the previous one was committed",
     [](Step& s) {
         s.AppendVoters({kS1, kS2});
         s.AppendVoters({kS1});
     }},
    {"began a membership change",
     [](Step& s) {
         s.AppendVoters({kS1, kS2});
     }},
    {"may not follow", [](Step& s) { s.AppendVoters({kS1}); }},
    {"took a snapshot", [](Step& s) { s.record.commit_index = 0; }},
    {"installed a snapshot", [](Step& s) { s.Received<InstallSnapshot>().done = false; }},
    {"write its currentTerm", [](Step& s) { s.ready.hard_state.reset(); }},
    {"write its votedFor", [](Step& s) { s.ready.hard_state = {s.node().current_term()}; }},
    {"write its entries", [](Step& s) { s.ready.entries = {}; }},
    {"write its snapshot", [](Step& s) { s.ready.snapshot = nullptr; }},
    {"which of its entries", [](Step& s) { Writable(s.server.disk()).Wipe(); }},

    {"sent a term other", [](Step& s) { s.SentMessage<AppendEntriesReply>().term += 1; }},
    {"without being the leader", [](Step& s) { s.Send(AppendEntries{}); }},
    {"differs from its log", [](Step& s) { s.Sent<AppendEntries>().prev_log.term += 1; }},
    {"sent a leaderCommit", [](Step& s) { s.Sent<AppendEntries>().leader_commit += 1; }},
    {"sent a snapshot", [](Step& s) { s.Sent<InstallSnapshot>().last_included.term += 1; }},
    {"wrong heartbeat round", [](Step& s) { s.Sent<AppendEntriesReply>().round += 1; }},
    {"not known to match", [](Step& s) { s.Sent<AppendEntriesReply>().match_index += 1; }},
    {"rejected an AppendEntries", [](Step& s) { s.Sent<AppendEntriesReply>().success = false; }},
    {"acknowledged a snapshot",
     [](Step& s) { s.Sent<InstallSnapshotReply>().last_included_index += 1; }},
    {"sent TimeoutNow", [](Step& s) { s.Send(TimeoutNow{}); }},

    {"other than it has learned", [](Step& s) { s.Received<AppendEntries>().leader_commit = 0; }},
    {"does not apply", [](Step& s) { s.ready.last_apply_index += 1; }},
    {"by counting replicas",
     [](Step& s) {
         s.ready.messages.clear();
         s.input.message.term = s.record.term = 9;
         Writable(s.node()).ForceTermAndVote(9, s.record.vote);
     }},
    {"no majority is known", [](Step& s) { s.Received<AppendEntriesReply>().success = false; }},
    {"holder of a lease", [](Step& s) { s.record.older_leases_until = kLate; }},
    {"holder of a lease", [](Step& s) { s.record.peers.push_back({.lease_until = kLate}); }},
    {"its own removal",
     [](Step& s) {
         if (s.node().leading() == nullptr) return;
         const GivenState state{{{s.record.term, s.record.vote}, s.node().log()},
                                s.node().commit_index(),
                                Role::kLeader};
         Writable(s.node()) = Node(s.server.id(), std::make_shared<const Configuration>(), {}, 1);
         Writable(s.node()).ForceState(state);
         Writable(s.node()).AdvanceClock(kLate);
     }},
    {"has a matchIndex", [](Step& s) { s.RaiseProgress(&Progress::match_index); }},
    {"has a nextIndex", [](Step& s) { s.RaiseProgress(&Progress::next_index); }},
    {"counts a reply", [](Step& s) { s.RaiseProgress(&Progress::acked_round); }},
    {"counts a reply",
     [](Step& s) {
         if (const Leader* const leader = s.node().leading()) Writable(leader->heartbeat_round) = 0;
     }},

    {"forwarded a read", [](Step& s) { s.Sent<ReadIndex>().read_id += 1; }},
    {"neither the leader nor", [](Step& s) { s.Received<ReadIndexReply>().read_index += 1; }},
    {"chose a readIndex", [](Step& s) { s.Sent<ReadIndexReply>().read_index -= 1; }},
    {"confirmed its leadership", [](Step& s) { s.Received<AppendEntriesReply>().round = 0; }},
    {"without a lease of its own", [](Step& s) { s.record.has_sent_timeout_now = true; }},
    {"follower that may lack", [](Step& s) { s.SentMessage<AppendEntries>().to = kS4; }},
    {"ahead of its clock", [](Step& s) { s.Sent<AppendEntriesReply>().follower_clock += 1; }},
    {"lease that begins after", [](Step& s) { s.Sent<AppendEntries>().lease_start += 1; }},
    {"than a majority has promised",
     [](Step& s) { s.RaiseProgress(&Progress::acked_round_started_at); }},
    {"than its leader has granted", [](Step& s) { s.Received<AppendEntries>().lease_start -= 1; }},
};

}  // namespace

TEST_CASE("decisions: each check of a step accepts a correct run, and rejects a falsified step") {
    const std::vector<Step> steps = CorrectSteps();
    for (Step step : steps) CHECK(step.Judge() == "");
    for (const Falsification& falsification : kFalsifications) {
        const bool fires = std::ranges::any_of(steps, [&](Step step) {
            falsification.apply(step);
            return step.Judge().find(falsification.problem) != std::string::npos;
        });
        CHECK_MESSAGE(fires, std::string(falsification.problem));
    }
}

TEST_CASE("decisions: a restart must load the disk, and a snapshot the committed state") {
    Cluster cluster;
    DoAll(cluster, "cluster 3 checked; run until leader; put x 1; run 200ms");
    const Server& server = cluster.server(kS1);
    CHECK(JudgeLoadedState(cluster.simulation(), server.state_machine()) == nullptr);
    CHECK(JudgeLoadedState(cluster.simulation(), *StateMachine::Restored("", 1)) != nullptr);
    DoAll(cluster, "crash S1");
    DecisionRecord record;
    DiskState disk = server.disk().durable();
    CHECK(JudgeRestart(record, server.node(), disk) == nullptr);
    disk.hard_state.voted_for = kS4;
    CHECK(JudgeRestart(record, server.node(), disk) != nullptr);
    disk = server.disk().durable();
    ForgeEntry(disk.log, 1);
    CHECK(JudgeRestart(record, server.node(), disk) != nullptr);
}

TEST_CASE("decisions: a server's memory, disk and state machine must agree") {
    const std::pair<std::string, void (*)(const Server&)> corruptions[] = {
        {"changed an entry", [](const Server& s) { ForgeEntry(s.node().log(), 1); }},
        {"other entries on its disk",
         [](const Server& s) { ForgeEntry(s.disk().durable().log, 1); }},
        {"vote or snapshot on its disk",
         [](const Server& s) { Writable(s.disk()).ForceTermAndVote(1, kS3); }},
        {"is writing another state",
         [](const Server& s) {
             Writable(s.disk()).Add({99, HardState{}});
         }},
        {"does not begin after",
         [](const Server& s) {
             Writable(s.node().snapshot()) = Writable(s.disk().durable().snapshot) =
                 std::make_shared<const Snapshot>(Snapshot{.last_included = {1, 1}});
         }},
        {"has not applied exactly",
         [](const Server& s) { Writable(s.state_machine()).Apply(3, {}, 0); }},
        {"another state than a server",
         [](const Server& s) { Writable(s.state_machine().values()).clear(); }}};
    for (const auto& [problem, corrupt] : corruptions) {
        Cluster cluster;
        DoAll(cluster, "cluster 3 checked; timeout S1; run 100ms; put x 1; put y 2; run 500ms");
        corrupt(cluster.server(kS2));
        DoAll(cluster, "run 3s");
        const std::string expected = problem;
        const std::string found = VerdictOf(cluster, Property::kRuleConformance).detail.english();
        CHECK_MESSAGE(found.find(expected) != std::string::npos, expected, ": ", found);
    }
}

TEST_CASE("decisions: the fuzzer's run ends with an audit, which its script repeats") {
    using Corruption = void (*)(const Server&);
    for (const Corruption corrupt : std::initializer_list<Corruption>{
             [](const Server& s) { ForgeEntry(s.node().log(), 1); },
             [](const Server& s) { ForgeEntry(s.disk().durable().log, 1); },
             [](const Server& s) { Writable(s.state_machine().values()).clear(); }}) {
        Cluster cluster;
        // With a fault, there is no recovery phase in which a periodic audit could happen.
        DoAll(cluster,
              "cluster 3 checked; timeout S1; run 100ms; put x 1; put y 2; run 500ms; isolate S2");
        corrupt(cluster.server(kS2));
        Cluster replay = cluster;
        verify::FuzzScript script;
        const auto failure = verify::CheckRecovery(cluster, script);
        REQUIRE(failure.has_value());
        CHECK(failure->violated_property == Property::kRuleConformance);
        for (const verify::TimedCommand& one : script.commands) CHECK(replay.Do(one.command).ok());
        CHECK(replay.violations().size() == 1);
    }
}

TEST_CASE("decisions: the last audit keeps a finding that resuming the server would hide") {
    Cluster cluster;
    DoAll(cluster,
          "cluster 3 checked; set fsync 5ms; timeout S1; run 100ms; put x 1; put y 2; run 500ms; "
          "pause S2; put z 3; run 50ms");
    ForgeEntry(cluster.server(kS2).disk().durable().log, 1);
    verify::FuzzScript script;
    CHECK(verify::CheckRecovery(cluster, script).has_value());
    CHECK(cluster.violations().size() == 1);
}

TEST_CASE("decisions: writing and applying by hand is no violation") {
    Cluster cluster;
    DoAll(cluster,
          "cluster 3 checked; set apply manual; run until leader; put x 1; run 3s; "
          "set persist manual; put y 2; run 3s; set persist auto; set apply auto; run 3s");
    CHECK(VerdictOf(cluster, Property::kRuleConformance).kind == PropertyVerdict::Kind::kHolds);
}

TEST_CASE("decisions: a harmless wrong decision is a violation only in a checked cluster") {
    const std::pair<std::string, std::string> cases[] = {
        {"forget-vote", "did not write its votedFor"},
        {"vote-before-disk", "announced a vote that is not on its disk"},
        {"answer-before-disk", "acknowledged entries that are not on its disk"},
        {"persist-commit-index", "did not reset its volatile state at a restart"}};
    for (const auto& [bug, problem] : cases) {
        const std::string commands = "; break " + bug + "; run 500ms; crash S1; restart S1";
        Cluster cluster;
        DoAll(cluster, "cluster 3 extended" + commands);
        CHECK(cluster.violations().empty());
        DoAll(cluster, "cluster 3 extended checked" + commands);
        DoAll(cluster, "expect violation \"Rule Conformance\"");
        REQUIRE(cluster.violations().size() == 1);
        CHECK(cluster.violations()[0].detail.english().substr(3) == problem);
        ScriptVerdicts verdicts;
        verdicts.Add(cluster);
        CHECK(verdicts.Sentences(Language{}, false).back().english() ==
              "Violated: Rule Conformance.");
    }
}

TEST_CASE("decisions: the check is incomplete once a script forges a state or a message") {
    for (const std::string forgery : {"given S1 term 2 log [1 2]", "run 1s; wipe S1; restart S1",
                                      "crash S1; edit S1 term 5", "inject TimeoutNow S1 -> S2"}) {
        Cluster cluster;
        DoAll(cluster, "cluster 3 checked; " + forgery + "; run 1s");
        CHECK(IncompleteChecks(cluster).size() == 1);
        ScriptVerdicts verdicts;
        verdicts.Add(cluster);
        const std::string verdict = verdicts.Sentences(Language{}, false).back().english();
        CHECK(verdict.starts_with("Not checked, because"));
        CHECK(verdict.ends_with(": Rule Conformance."));
        DoAll(cluster, "cluster 3; " + forgery);
        CHECK(PropertyCountOf(cluster) == kPropertyCount);
    }
}

}  // namespace raft::sim::decision_checks_test
