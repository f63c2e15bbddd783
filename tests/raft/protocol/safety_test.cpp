// Tests that the safety monitor reports each violation of Fig. 3.2 and has no false positives.
//
// Servers are forced into states that only a bug could produce.
#include "raft/protocol/safety.h"

#include <doctest/doctest.h>

#include "tests/raft/protocol/helpers.h"
#include "tests/translation_checks.h"

namespace raft::safety_test {

namespace {

// Servers S1, S2, ... in the given states, and a monitor to which the test feeds their events.
class MonitoredServers {
  public:
    explicit MonitoredServers(std::vector<ServerSetup> settings) {
        for (std::size_t i = 0; i < settings.size(); ++i) {
            settings[i].id = NodeId{static_cast<std::uint32_t>(i + 1)};
            servers_.emplace_back(settings[i]);
        }
    }

    void Show(NodeId id, const NodeEvent& event) {
        std::vector<const Node*> nodes;
        for (const Server& server : servers_) nodes.push_back(&server.node);
        monitor.Check(id, event, 1, nodes);
    }
    void ShowElected(NodeId id) {
        const Term term = (*this)[id].node.current_term();
        Show(id, RoleChanged{Role::kCandidate, Role::kLeader, term, RoleReason::kWonElection});
    }
    void ShowCommit(NodeId id, Index from, Index to) {
        Show(id, CommitAdvanced{CommitReason::kMajority, from, to, 0});
    }
    void ShowAppended(NodeId id, Index first, Index last) {
        Show(id, LogChanged{LogReason::kReplicated, first, last, 1, last, 0});
    }
    Server& operator[](NodeId id) { return servers_[Number(id) - 1]; }

    // The properties that were violated, in order.
    [[nodiscard]] std::vector<Property> Violated() const {
        std::vector<Property> properties;
        for (const Violation& violation : monitor.violations()) {
            properties.push_back(violation.property);
            CheckChinese(violation.detail);
        }
        return properties;
    }

    SafetyMonitor monitor{};

  private:
    std::vector<Server> servers_{};
};

using Violated = std::vector<Property>;

ServerSetup Leading(Terms log, Term term) {
    return {.log = std::move(log), .term = term, .role = Role::kLeader};
}

}  // namespace

TEST_CASE("election safety: two leaders of one term are a violation, of two terms are not") {
    MonitoredServers fine({Leading({}, 1), Leading({}, 2)});
    fine.ShowElected(S1);
    fine.ShowElected(S2);
    CHECK(fine.monitor.violations().empty());

    MonitoredServers broken({Leading({}, 2), Leading({}, 2)});
    broken.ShowElected(S1);
    broken.ShowElected(S2);
    REQUIRE(broken.Violated() == Violated{Property::kElectionSafety});
    CHECK(broken.monitor.violations()[0].server == S2);
    CHECK(broken.monitor.violations()[0].detail.english() ==
          "S2 and S1 were both elected in term 2");
}

TEST_CASE("leader append-only: a leader that removes entries is a violation, a follower is not") {
    const LogChanged removed{LogReason::kConflict, 2, 3, 1, 1, 1};
    MonitoredServers servers({Leading({1}, 1), {.log = {1}, .term = 1}});

    servers.Show(S2, removed);
    CHECK(servers.monitor.violations().empty());

    servers.Show(S1, removed);
    CHECK(servers.Violated() == Violated{Property::kLeaderAppendOnly});
}

TEST_CASE("log matching: the same index and term with another content is a violation") {
    MonitoredServers servers({{.log = {1, 2}, .term = 2}, {.log = {1, 2}, .term = 2}});
    servers.ShowAppended(S1, 2, 2);
    CHECK(servers.monitor.violations().empty());

    GivenState other;
    other.disk.hard_state.term = 2;
    other.disk.log = LogOf({1});
    other.disk.log.Append({2, Put("k2", "something else")});
    servers[S2].Become(other);
    servers.ShowAppended(S2, 2, 2);
    CHECK(servers.Violated() == Violated{Property::kLogMatching});
}

TEST_CASE("log matching: the same entry after different ones is a violation") {
    MonitoredServers servers({{.log = {1, 3}, .term = 3}, {.log = {2, 3}, .term = 3}});

    servers.ShowAppended(S2, 2, 2);

    REQUIRE(servers.Violated() == Violated{Property::kLogMatching});
    CHECK(servers.monitor.violations()[0].detail.english() ==
          "S2 and S1 both hold k2=3 (entry 2, term 3), but the entry before it has term 2 on S2 "
          "and term "
          "1 on S1");
}

TEST_CASE("log matching: different terms at one index are no violation") {
    MonitoredServers servers({{.log = {1, 2}, .term = 3}, {.log = {1, 3}, .term = 3}});

    servers.ShowAppended(S2, 1, 2);

    CHECK(servers.monitor.violations().empty());
}

TEST_CASE("leader completeness: a leader that lacks a committed entry is a violation") {
    MonitoredServers servers(
        {{.log = {1, 1}, .term = 1}, Leading({1, 1}, 2), {.log = {1}, .term = 3}});
    servers.ShowCommit(S1, 0, 2);

    servers.ShowElected(S2);
    CHECK(servers.monitor.violations().empty());

    servers.ShowElected(S3);
    REQUIRE(servers.Violated() == Violated{Property::kLeaderCompleteness});
    CHECK(servers.monitor.violations()[0].detail.english() ==
          "S3 is leader of term 3 but lacks k2=1 (entry 2, term 1), which was committed in term 1");
}

TEST_CASE("leader completeness: applies only to leaders of later terms") {
    // S2 led term 1 before S1 committed in term 2.
    MonitoredServers servers({{.log = {2}, .term = 2}, Leading({}, 1)});

    servers.ShowElected(S2);
    servers.ShowCommit(S1, 0, 1);

    CHECK(servers.monitor.violations().empty());
}

TEST_CASE("leader completeness: late votes may elect a leader of an earlier term") {
    MonitoredServers servers({{.log = {2}, .term = 2}, Leading({}, 1)});

    servers.ShowCommit(S1, 0, 1);
    servers.ShowElected(S2);

    CHECK(servers.monitor.violations().empty());
}

TEST_CASE("leader completeness: also applies to a commit after a later leader's election") {
    MonitoredServers servers({{.log = {2}, .term = 2}, Leading({}, 3)});
    servers.ShowElected(S2);

    servers.ShowCommit(S1, 0, 1);

    CHECK(servers.Violated() == Violated{Property::kLeaderCompleteness});
}

TEST_CASE("state machine safety: another entry committed at the same index is a violation") {
    MonitoredServers servers({{.log = {1, 2}, .term = 3}, {.log = {1, 3}, .term = 3}});

    servers.ShowCommit(S1, 0, 2);
    servers.ShowCommit(S2, 0, 1);
    CHECK(servers.monitor.violations().empty());

    servers.ShowCommit(S2, 1, 2);
    REQUIRE(servers.Violated() == Violated{Property::kStateMachineSafety});
    CHECK(servers.monitor.violations()[0].detail.english() ==
          "S2 committed k2=3 (entry 2, term 3) where S1 committed k2=2 (entry 2, term 2)");
}

TEST_CASE("violation: names the server that first committed the entry") {
    MonitoredServers servers({{.log = {1, 1, 1}, .term = 3},
                              {.log = {1, 1, 1}, .term = 3},
                              {.log = {1, 2}, .term = 3},
                              {.log = {1, 1, 3}, .term = 3}});
    servers.ShowCommit(S1, 0, 1);
    servers.ShowCommit(S2, 0, 2);
    servers.ShowCommit(S1, 1, 3);

    servers.ShowCommit(S3, 0, 2);
    servers.ShowCommit(S4, 0, 3);

    const auto& violations = servers.monitor.violations();
    REQUIRE(violations.size() == 2);
    CHECK(violations[0].detail.english() ==
          "S3 committed k2=2 (entry 2, term 2) where S2 committed k2=1 (entry 2, term 1)");
    CHECK(violations[1].detail.english() ==
          "S4 committed k3=3 (entry 3, term 3) where S1 committed k3=1 (entry 3, term 1)");
}

TEST_CASE("violation: shows how two entries with the same index and term differ") {
    const auto entry = [](Payload payload) {
        return Entry{2, std::make_shared<const Payload>(std::move(payload))};
    };
    const Operation put{.key = "x", .value = "1"};
    const Operation increment{.kind = Operation::Kind::kIncrement, .key = "x", .amount = 1};
    const struct {
        Entry first, second;
        std::string first_text, second_text;
    } cases[] = {
        {entry(LogCommand{put}), entry(LogCommand{{.key = "x", .value = "2"}}), "x=1", "x=2"},
        {entry(LogCommand{increment}), entry(Noop{}), "x+=1", "noop"},
        {entry(LogCommand{put, ClientId{1}, 7}), entry(LogCommand{put, ClientId{2}, 7}), "x=1@C1/7",
         "x=1@C2/7"},
        {entry(LogCommand{put, ClientId{1}, 7}), entry(LogCommand{put, ClientId{1}, 7, 3}),
         "x=1@C1/7", "x=1@C1/7@3"},
        {entry(OpenSession{ClientId{1}}), entry(OpenSession{ClientId{2}}), "session@C1",
         "session@C2"},
        {entry(Configuration{{S1, S2}, {}, {S3}}), entry(Configuration{{S1, S2}, {S1}, {}}),
         "config{S1 S2}+{S3}", "config{S1}->{S1 S2}"}};
    for (const auto& one : cases) {
        MonitoredServers servers({{.term = 2}, {.term = 2}});
        for (const NodeId id : {S1, S2}) {
            GivenState state;
            state.disk.hard_state.term = 2;
            state.disk.log.Append(id == S1 ? one.first : one.second);
            servers[id].Become(state);
        }
        servers.monitor.CheckUncommittedApply(S3, 1, one.second, 1);
        servers.ShowAppended(S2, 1, 1);
        servers.ShowCommit(S1, 0, 1);
        servers.ShowCommit(S2, 0, 1);
        servers.monitor.CheckUncommittedApply(S4, 1, one.second, 1);
        servers.monitor.CheckUncommittedApply(S5, 1, one.first, 1);

        const std::string first = "entry 1 (term 2, " + one.first_text + ")";
        const std::string second = "entry 1 (term 2, " + one.second_text + ")";
        std::vector<std::string> details;
        for (const Violation& violation : servers.monitor.violations()) {
            details.push_back(violation.detail.english());
        }
        REQUIRE(details.size() == 6);
        CHECK(details[0] == "S2 holds " + second + " where S1 holds " + first);
        CHECK(details[1] == "S3 applied " + second + " before it was committed, and S1 committed " +
                                first + " at that index");
        CHECK(details[2] == "S2 committed " + second + " where S1 committed " + first);
        CHECK(details[3] == "S4 applied " + second + " where S1 committed " + first);
        CHECK(details[4] == "S5 applied " + first + " where S3 applied " + second);
    }
}

TEST_CASE("monitor: keeps the first committed entry, and reports a conflict once") {
    MonitoredServers servers({{.log = {1, 2}, .term = 3}, {.log = {1, 3}, .term = 3}});

    servers.ShowCommit(S1, 0, 2);
    servers.ShowCommit(S2, 0, 2);
    servers.ShowCommit(S2, 0, 2);

    CHECK(TermsOf(servers.monitor.committed_log()) == Terms{1, 2});
    CHECK(servers.monitor.violations().size() == 1);
}

TEST_CASE("configuration invariant: a snapshot must have the committed configuration") {
    // The configuration is S1 to S5 up to index 2, and S1 to S4 from index 3 on.
    const auto violated = [](Index last, std::uint32_t voters) {
        MonitoredServers servers({{.log = {1, 1}}, {}});
        const auto four = std::make_shared<const Payload>(*VotersUpTo(4));
        servers[S1].Step(AppendOne({S3, S1, 1}, {1, 2}, {1, four}));
        servers.ShowCommit(S1, 0, 3);
        servers[S2].Step(Chunk({S3, S2, 1}, {.last = {1, last}, .config = VotersUpTo(voters)}));
        for (const NodeEvent& event : servers[S2].events) servers.Show(S2, event);
        return servers.Violated();
    };

    CHECK(violated(2, 5).empty());
    CHECK(violated(3, 4).empty());
    CHECK(violated(2, 4) == Violated{Property::kConfigurationInvariant});
    CHECK(violated(3, 5) == Violated{Property::kConfigurationInvariant});
    CHECK(violated(4, 3).empty());  // The monitor does not know what is committed there.
}

TEST_CASE("configuration invariant: a server must use the latest configuration in its log") {
    // A correct node cannot be forced into another configuration, so change its log behind its
    // back.
    const auto violated = [](const NodeEvent& event) {
        MonitoredServers servers({{.log = {1}}, {}});
        const_cast<Log&>(servers[S1].node.log())
            .Append({1, std::make_shared<const Payload>(*VotersUpTo(4))});
        servers.Show(S1, event);
        return servers.Violated();
    };

    const Violated expected{Property::kConfigurationInvariant};
    CHECK(violated(RoleChanged{.reason = RoleReason::kStarted}) == expected);
    CHECK(violated(LogChanged{LogReason::kReplicated, 2, 2}) == expected);
    CHECK(violated(LogChanged{LogReason::kConflict, 3, 3}) == expected);
    CHECK(violated(LogChanged{LogReason::kCompacted, 1, 0}) == expected);
}

TEST_CASE("monitor: only new leaders, restarts, log changes and commits are relevant") {
    CHECK(SafetyMonitor::IsRelevantEvent(RoleChanged{Role::kCandidate, Role::kLeader, 1}));
    CHECK(SafetyMonitor::IsRelevantEvent(LogChanged{}));
    CHECK(SafetyMonitor::IsRelevantEvent(CommitAdvanced{}));
    CHECK(SafetyMonitor::IsRelevantEvent(RoleChanged{.reason = RoleReason::kStarted}));
    CHECK_FALSE(SafetyMonitor::IsRelevantEvent(
        RoleChanged{Role::kFollower, Role::kCandidate, 1, RoleReason::kElectionTimeout}));
    CHECK_FALSE(SafetyMonitor::IsRelevantEvent(VoteJudged{}));
    CHECK_FALSE(SafetyMonitor::IsRelevantEvent(TimerRestarted{}));
}

TEST_CASE("property: has the name used in the paper") {
    CHECK(std::string(NameOf(Property::kElectionSafety)) == "Election Safety");
    CHECK(std::string(NameOf(Property::kLeaderAppendOnly)) == "Leader Append-Only");
    CHECK(std::string(NameOf(Property::kLogMatching)) == "Log Matching");
    CHECK(std::string(NameOf(Property::kLeaderCompleteness)) == "Leader Completeness");
    CHECK(std::string(NameOf(Property::kStateMachineSafety)) == "State Machine Safety");
}

}  // namespace raft::safety_test
