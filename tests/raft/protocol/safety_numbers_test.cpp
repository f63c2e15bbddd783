// Tests which earlier event the safety monitor reports as conflicting, and what it cannot detect.
//
// Covers Fig. 3.2 for logs that start with a snapshot and for entries that are applied too early.
#include <doctest/doctest.h>

#include "raft/protocol/safety.h"
#include "tests/raft/protocol/helpers.h"
#include "tests/translation_checks.h"

namespace raft::safety_numbers_test {

namespace {

// Servers S1, S2, ... in the given states, and a monitor to which the test feeds their events.
class MonitorFixture {
  public:
    explicit MonitorFixture(std::vector<ServerSetup> settings) {
        for (std::size_t i = 0; i < settings.size(); ++i) {
            settings[i].id = NodeId{static_cast<std::uint32_t>(i + 1)};
            servers_.emplace_back(settings[i]);
        }
    }

    void Show(NodeId id, const NodeEvent& event, std::uint64_t number) {
        std::vector<const Node*> nodes;
        for (const Server& server : servers_) nodes.push_back(&server.node);
        monitor.Check(id, event, number, nodes);
    }
    void Elected(NodeId id, std::uint64_t number) {
        const Term term = (*this)[id].node.current_term();
        Show(id, RoleChanged{Role::kCandidate, Role::kLeader, term, RoleReason::kWonElection},
             number);
    }
    void Commits(NodeId id, Index from, Index to, std::uint64_t number) {
        Show(id, CommitAdvanced{CommitReason::kMajority, from, to, 0}, number);
    }
    void Installs(NodeId id, Index to, std::uint64_t number) {
        Show(id, CommitAdvanced{CommitReason::kSnapshot, 0, to, 0}, number);
    }
    Server& operator[](NodeId id) { return servers_[Number(id) - 1]; }
    [[nodiscard]] const std::vector<Violation>& violations() const {
        for (const Violation& violation : monitor.violations()) {
            CheckChinese(violation.detail);
        }
        return monitor.violations();
    }

    SafetyMonitor monitor{};

  private:
    std::vector<Server> servers_{};
};

// A server whose log begins after a snapshot.
void StartAfter(Server& server, EntryId base, const Terms& terms, Term term) {
    GivenState given;
    given.disk.hard_state.term = term;
    given.disk.log.ResetTo(base);
    auto snapshot = std::make_shared<Snapshot>();
    snapshot->last_included = base;
    snapshot->configuration = VotersUpTo(5);
    snapshot->data = std::make_shared<const std::string>();
    given.disk.snapshot = snapshot;
    for (const Term of : terms) {
        given.disk.log.Append(EntryAt({of, given.disk.log.last_index() + 1}));
    }
    server.disk = given.disk;
    server.node.ForceState(given);
}

}  // namespace

TEST_CASE("conflict: a second leader refers to the first leader's election") {
    MonitorFixture servers(
        {{.term = 2, .role = Role::kLeader}, {.term = 2, .role = Role::kLeader}});
    servers.Elected(S1, 17);

    servers.Elected(S2, 23);

    REQUIRE(servers.violations().size() == 1);
    CHECK(servers.violations()[0].conflicting_event == 17);
}

TEST_CASE("conflict: reporting the same leader twice is not a violation") {
    MonitorFixture servers({{.term = 2, .role = Role::kLeader}});
    servers.Elected(S1, 17);
    servers.Elected(S1, 23);

    CHECK(servers.violations().empty());
}

TEST_CASE("conflict: a different committed entry refers to the earlier commit") {
    MonitorFixture servers({{.log = {1, 1, 2}, .term = 3}, {.log = {1, 3, 3}, .term = 3}});
    servers.Commits(S1, 0, 1, 11);
    servers.Commits(S1, 1, 3, 12);

    servers.Commits(S2, 0, 1, 13);
    CHECK(servers.violations().empty());
    servers.Commits(S2, 1, 2, 14);

    REQUIRE(servers.violations().size() == 1);
    CHECK(servers.violations()[0].conflicting_event == 12);
}

TEST_CASE("conflict: a leader that lacks a committed entry refers to that commit") {
    MonitorFixture servers(
        {{.log = {1, 1}, .term = 1}, {.log = {1}, .term = 2, .role = Role::kLeader}});
    servers.Commits(S1, 0, 1, 11);
    servers.Commits(S1, 1, 2, 12);

    servers.Elected(S2, 13);

    REQUIRE(servers.violations().size() == 1);
    CHECK(servers.violations()[0].property == Property::kLeaderCompleteness);
    CHECK(servers.violations()[0].conflicting_event == 12);
}

TEST_CASE("conflict: event numbers are remembered only for recent commits") {
    Terms log(200, 1);
    Terms other(200, 2);
    MonitorFixture servers(
        {{.log = log, .term = 3}, {.log = other, .term = 3}, {.log = other, .term = 3}});
    for (Index i = 1; i <= 200; ++i) servers.Commits(S1, i - 1, i, 1000 + i);

    servers.Commits(S2, 0, 1, 1);
    REQUIRE(servers.violations().size() == 1);
    CHECK(servers.violations()[0].conflicting_event == 0);
    CHECK(servers.violations()[0].detail.english() ==
          "S2 committed k1=2 (entry 1, term 2) where S1 committed k1=1 (entry 1, term 1)");
    servers.Commits(S3, 198, 199, 1);
    REQUIRE(servers.violations().size() == 2);
    CHECK(servers.violations()[1].conflicting_event == 1199);
}

TEST_CASE("early apply: an entry that differs from the committed one is a violation") {
    MonitorFixture servers({{.log = {1, 1}, .term = 1}, {.log = {1, 2}, .term = 2}});
    servers.Commits(S1, 0, 2, 11);

    servers.monitor.CheckUncommittedApply(S2, 1, EntryAt({1, 1}), 12);
    CHECK(servers.violations().empty());
    servers.monitor.CheckUncommittedApply(S2, 2, EntryAt({2, 2}), 13);

    REQUIRE(servers.violations().size() == 1);
    CHECK(servers.violations()[0].property == Property::kStateMachineSafety);
    CHECK(servers.violations()[0].server == S2);
    CHECK(servers.violations()[0].conflicting_event == 11);
    CHECK(servers.violations()[0].detail.english() ==
          "S2 applied k2=2 (entry 2, term 2) where S1 committed k2=1 (entry 2, term 1)");
}

TEST_CASE("early apply: an entry that is applied out of order keeps its own index") {
    MonitorFixture servers({{.log = {1, 1}, .term = 1}, {.log = {1, 1}, .term = 1}});
    servers.Commits(S1, 0, 2, 11);

    servers.monitor.CheckUncommittedApply(S2, 1, EntryAt({1, 2}), 12, 2);

    CHECK(servers.violations().at(0).detail.english() ==
          "S2 applied entry 2 (term 1, k2=1) where S1 committed entry 1 (term 1, k1=1)");
}

TEST_CASE("early apply: a later commit of a different entry is a violation") {
    MonitorFixture servers({{.log = {1}, .term = 1}});
    servers.monitor.CheckUncommittedApply(S2, 1, EntryAt({2, 1}), 13);
    servers.monitor.CheckUncommittedApply(S3, 2, EntryAt({9, 2}), 14);

    servers.Commits(S1, 0, 1, 15);

    REQUIRE(servers.violations().size() == 1);
    CHECK(servers.violations()[0].server == S2);
    CHECK(servers.violations()[0].conflicting_event == 13);
}

TEST_CASE("early apply: an entry that is later committed is not a violation") {
    MonitorFixture servers({{.log = {1}, .term = 1}});
    servers.monitor.CheckUncommittedApply(S2, 1, EntryAt({1, 1}), 13);
    servers.monitor.CheckUncommittedApply(S3, 1, EntryAt({1, 1}), 14);

    servers.Commits(S1, 0, 1, 15);

    CHECK(servers.violations().empty());
}

TEST_CASE("early apply: two machines that apply different entries at one index are a violation") {
    MonitorFixture servers({ServerSetup{.term = 1}});
    servers.monitor.CheckUncommittedApply(S2, 1, EntryAt({1, 1}), 13);
    // The same server may apply another entry there, since its first was never committed.
    servers.monitor.CheckUncommittedApply(S2, 1, EntryAt({2, 1}), 14);
    CHECK(servers.violations().empty());

    servers.monitor.CheckUncommittedApply(S3, 1, EntryAt({2, 1}), 15);

    REQUIRE(servers.violations().size() == 1);
    CHECK(servers.violations()[0].conflicting_event == 13);
}

TEST_CASE("snapshot: a last included entry that differs from the committed one is a violation") {
    MonitorFixture servers({{.log = {1, 1}, .term = 1}, {}, {}});
    servers.Commits(S1, 0, 2, 11);
    StartAfter(servers[S2], {1, 2}, {}, 1);
    servers.Installs(S2, 2, 12);
    CHECK(servers.violations().empty());

    StartAfter(servers[S3], {3, 2}, {}, 3);
    servers.Installs(S3, 2, 13);

    REQUIRE(servers.violations().size() == 1);
    CHECK(servers.violations()[0].property == Property::kStateMachineSafety);
    CHECK(servers.violations()[0].server == S3);
    CHECK(servers.violations()[0].conflicting_event == 11);
}

TEST_CASE("snapshot: entries compacted before monitoring began are not checked") {
    MonitorFixture servers({{}, {.log = {1, 1, 1, 1}, .term = 2, .role = Role::kLeader}});
    StartAfter(servers[S1], {1, 3}, {1, 1}, 1);
    servers.Commits(S1, 3, 5, 11);
    CHECK(servers.monitor.committed_log().base() == EntryId{1, 3});
    CHECK(servers.monitor.committed_log().last_index() == 5);

    // S2 lacks the last of them.
    servers.Elected(S2, 12);
    REQUIRE(servers.violations().size() == 1);
    CHECK(servers.violations()[0].conflicting_event == 11);
}

TEST_CASE("snapshot: compacted entries satisfy Leader Completeness") {
    MonitorFixture servers({{.log = {1, 1}, .term = 1}, {}});
    servers.Commits(S1, 0, 2, 11);
    StartAfter(servers[S2], {2, 7}, {}, 2);

    servers.Elected(S2, 12);

    CHECK(servers.violations().empty());
}

TEST_CASE("snapshot: compaction does not violate Leader Append-Only") {
    MonitorFixture servers({{.log = {1, 1}, .term = 1, .role = Role::kLeader}});
    for (const LogReason reason : {LogReason::kCompacted, LogReason::kInstalled}) {
        servers.Show(S1, LogChanged{reason, 1, 1, 2, 2, 1}, 11);
    }
    CHECK(servers.violations().empty());
    servers.Show(S1, LogChanged{LogReason::kDropped, 1, 1, 2, 2, 1}, 12);
    CHECK(servers.violations().at(0).property == Property::kLeaderAppendOnly);
}

TEST_CASE("snapshot: a commit beyond a gap in the known committed log is not recorded") {
    MonitorFixture servers({{.log = {1}, .term = 1}, {}, {.log = {1, 1, 1, 1, 1}, .term = 1}});
    servers.Commits(S1, 0, 1, 11);
    StartAfter(servers[S2], {1, 3}, {1}, 1);

    servers.Commits(S3, 3, 4, 12);
    CHECK(servers.monitor.committed_log().last_index() == 1);
    CHECK(servers.violations().empty());
    for (const Property property : {Property::kLeaderCompleteness, Property::kStateMachineSafety}) {
        CHECK(servers.monitor.WhyUnchecked(property).english() ==
              "S3 committed index 4, and earlier entries are unknown");
    }
}

TEST_CASE("monitor: violations beyond the limit of the list are counted") {
    SafetyMonitor monitor;
    for (int i = 0; i < 150; ++i)
        monitor.ReportNotLinearizable(S1, LocalizedText(std::to_string(i)), 0);
    CHECK(monitor.violations().size() == SafetyMonitor::kViolationsMax);
    CHECK(monitor.violation_count() == 150);
}

TEST_CASE("monitor: a linearizability violation is reported once, with the conflicting event") {
    SafetyMonitor monitor;

    const LocalizedText conflicting_event =
        Bilingual("C1 read x=1 after x=2", "C1 在 x=2 之后读到 x=1");
    monitor.ReportNotLinearizable(S2, conflicting_event, 9);
    monitor.ReportNotLinearizable(S2, conflicting_event, 10);

    REQUIRE(monitor.violations().size() == 1);
    CHECK(monitor.violations()[0] ==
          Violation{Property::kLinearizability, S2, conflicting_event, 9});
    CHECK(std::string(NameOf(Property::kLinearizability)) == "Linearizability");
}

TEST_CASE("monitor: keeps at most 100 violations") {
    SafetyMonitor monitor;
    for (int i = 0; i < 300; ++i) {
        monitor.ReportNotLinearizable(S1, LocalizedText(std::to_string(i)), 0);
    }

    CHECK(monitor.violations().size() == 100);
    // The limit hides no property.
    monitor.Report(Property::kLogMatching, S1, LocalizedText(std::string("another")), 0);
    CHECK(monitor.violations().back().property == Property::kLogMatching);
}

}  // namespace raft::safety_numbers_test
