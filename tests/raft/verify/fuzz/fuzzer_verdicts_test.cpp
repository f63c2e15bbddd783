// Counts the default fuzzer runs that reach each verdict of the protocol. A bug behind a verdict
// that is seldom reached is seldom found.
//
// The test prints all counts. RAFTARIUM_SEEDS sets the number of runs (default 3000).
#include <doctest/doctest.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <variant>

#include "raft/explain/verdicts/verdicts.h"
#include "raft/verify/fuzz/fuzzer.h"
#include "tests/seeds.h"

namespace raft::verify::fuzzer_verdicts_test {

namespace {

class VerdictCounts {
  public:
    // Counts the verdicts of a run that has recorded its events.
    void Add(const sim::Cluster& cluster) {
        Add(cluster, "role", &RoleChanged::reason);
        Add(cluster, "timer", &TimerRestarted::reason);
        Add(cluster, "vote", &VoteJudged::verdict);
        Add(cluster, "count", &VoteCounted::verdict);
        Add(cluster, "append", &AppendJudged::verdict);
        Add(cluster, "log", &LogChanged::reason);
        Add(cluster, "progress", &ProgressJudged::reason);
        Add(cluster, "commit", &CommitAdvanced::reason);
        Add(cluster, "hold-back", &CommitHeldBack::reason);
        Add(cluster, "ignore", &MessageIgnored::reason);
        Add(cluster, "snapshot", &SnapshotJudged::verdict);
        Add(cluster, "configuration", &ConfigurationChanged::reason);
        Add(cluster, "change", &ChangeJudged::verdict);
        Add(cluster, "catch-up", &CatchUpEvent::reason);
        Add(cluster, "transfer", &TransferEvent::reason);
        Add(cluster, "read", &ReadJudged::reason);
        Add(cluster, "lease", &LeaseTaken::reason);
    }
    // By names such as "snapshot/installed". Includes the verdicts that no run has reached.
    [[nodiscard]] const std::map<std::string, std::uint64_t>& runs() const { return runs_; }

  private:
    template <class Body, class Verdict>
    void Add(const sim::Cluster& cluster, const std::string& group, Verdict Body::*field) {
        std::set<Verdict> reached;
        for (const sim::Event& event : cluster.events()) {
            const Body* const body = std::get_if<Body>(std::get_if<NodeEvent>(&event.body));
            if (body != nullptr) reached.insert(body->*field);
        }
        for (const auto& row : sim::TableOf(sim::EnumTag<Verdict>{}))
            runs_[group + "/" + row.name] += reached.count(row.value);
    }

    std::map<std::string, std::uint64_t> runs_{};
};

// Whether a server saved a term without a vote, then voted in that term, restarted, and was asked
// by another candidate of the term. Only such a run needs a write that saves nothing but a vote.
bool AsksAgainAfterRestart(const sim::Cluster& cluster) {
    std::set<std::pair<NodeId, Term>> saved_without_vote;
    std::set<std::pair<NodeId, Term>> restarted_with_vote;
    for (const sim::Event& event : cluster.events()) {
        const auto* const write = std::get_if<sim::PersistEvent>(&event.body);
        if (write != nullptr && !write->hard_state.voted_for)
            saved_without_vote.emplace(*event.server, write->hard_state.term);
        const auto* const start = std::get_if<sim::LifecycleEvent>(&event.body);
        if (start != nullptr && start->change == sim::LifecycleChange::kRestarted &&
            start->hard_state.voted_for)
            restarted_with_vote.emplace(*event.server, start->hard_state.term);
        const auto* const vote = std::get_if<VoteJudged>(std::get_if<NodeEvent>(&event.body));
        if (vote == nullptr || vote->is_pre_vote || vote->verdict != VoteVerdict::kAlreadyVoted)
            continue;
        const std::pair key{*event.server, vote->candidacy.term};
        if (saved_without_vote.contains(key) && restarted_with_vote.contains(key)) return true;
    }
    return false;
}

}  // namespace

TEST_CASE("fuzzer: the rarest verdicts of the protocol are reached regularly") {
    constexpr std::uint64_t kRunsMin = 3000;  // Fewer are too few to compare rates.
    const std::uint64_t run_count = SeedsFromEnvironment().value_or(kRunsMin);
    VerdictCounts counts;
    std::uint64_t asked_again_count = 0;
    for (std::uint64_t seed = 1; seed <= run_count; ++seed) {
        sim::Cluster cluster;
        for (const sim::Command& command : ToScriptCommands(RunFuzzer(seed).script, std::nullopt))
            REQUIRE(cluster.Do(command).ok());
        counts.Add(cluster);
        if (AsksAgainAfterRestart(cluster)) asked_again_count += 1;
    }
    std::string table;
    for (const auto& [name, runs] : counts.runs())
        table += "\n" + std::to_string(runs) + " runs reach " + name;
    MESSAGE(table, "\n", asked_again_count, " runs ask a restarted voter again");
    // May not run: these counts need more seeds than the quick tests have.
    if (run_count < kRunsMin) return;
    CHECK(asked_again_count > 0);

    // Rarer verdicts mostly need an injected bug, a forged message, a wiped disk, or a
    // command that the fuzzer does not send because it would be rejected.
    const std::map<std::string, std::uint64_t> minimum_per_10000_runs{
        {"catch-up/silent", 10},       {"catch-up/too-slow", 25},
        {"ignore/unknown-peer", 45},   {"progress/chunk-known", 70},
        {"snapshot/not-needed", 900},  {"progress/old-term-rejection", 110},
        {"snapshot/wrong-offset", 90}, {"log/noop-for-change", 100},
        {"log/noop-for-read", 500},
    };
    for (const auto& minimum : minimum_per_10000_runs) {
        CHECK_MESSAGE(counts.runs().at(minimum.first) * 10'000 / run_count >= minimum.second,
                      minimum.first);
    }
}

}  // namespace raft::verify::fuzzer_verdicts_test
