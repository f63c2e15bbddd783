// The black-box tester's fault generator, which injects faults right after state changes, and its
// shrinker, which applies delta debugging to the steps.
#include "app/blackbox/test_search.h"

#include <algorithm>
#include <array>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "app/blackbox/directed_faults.h"
#include "raft/base/minimize.h"
#include "raft/base/random.h"
#include "raft/sim/cluster/print.h"

namespace app::blackbox {

namespace {

// Chooses a run's next steps from what its servers do. Probabilities are percentages and vary
// between runs (swarm testing): some bugs need a fault to be frequent, others need it absent.
class TestFaultGenerator {
  public:
    TestFaultGenerator(TestRun& test_run, std::uint64_t seed) : test_run_(test_run), rng_(seed) {
        const auto last = static_cast<std::uint32_t>(test_run.plan().steps.size());
        for (const PostedMessage& posted : test_run.posted())
            posted_seen_ += posted.step + 3 < last ? 1 : 0;
        Partition(std::nullopt);
        if (rng_.Percent(50)) minority_.clear();
    }

    void GenerateSteps(int steps) {
        for (; steps > 0 && !test_run_.failure(); --steps) {
            InjectFaults();
            Advance();
        }
    }

    // Isolates nobody, one server or the largest minority, starting with the leader.
    void RunRecovery() {
        std::vector<NodeId> isolated = test_run_.ids();
        rng_.Shuffle(isolated);
        std::stable_partition(isolated.begin(), isolated.end(),
                              [&](NodeId id) { return test_run_.state(id).role == Role::kLeader; });
        const std::size_t most = (isolated.size() - 1) / 2;
        isolated.resize(std::min(most, rng_.Pick(std::array<std::size_t, 5>{0, 0, 1, most, most})));
        std::ranges::sort(isolated);
        test_run_.Do({.kind = kRecovery, .isolated = std::move(isolated)});
    }

  private:
    using enum TestStep::Kind;

    NodeId AnyServer() { return rng_.Pick(test_run_.ids()); }
    [[nodiscard]] bool InMinority(NodeId id) const { return std::ranges::count(minority_, id) > 0; }
    [[nodiscard]] bool IncludesLevel(TestLevel stage) const {
        return test_run_.plan().stage >= stage;
    }

    // Returns a leader on the majority side of the partition, if there is one.
    [[nodiscard]] std::optional<NodeId> Leader() const {
        for (const NodeId id : test_run_.ids()) {
            if (!InMinority(id) && test_run_.state(id).role == Role::kLeader) return id;
        }
        return std::nullopt;
    }

    void Partition(std::optional<NodeId> victim) {
        // An even number of servers is sometimes split in half.
        minority_.assign((test_run_.ids().size() - rng_.Below(2)) / 2, NodeId{});
        for (NodeId& id : minority_) id = AnyServer();
        if (victim && !minority_.empty()) minority_[0] = *victim;
    }

    void Command(NodeId id) {
        if (IncludesLevel(TestLevel::kLog) && commands_left_-- > 0) test_run_.Do({kCommand, id});
    }

    // Delivers an old message to `id`. Chooses the type first, so that rare types are equally
    // likely.
    void RedeliverOld(NodeId id) {
        std::map<std::string, std::vector<std::size_t>> by_type;
        for (std::size_t i = 0; i < posted_seen_; ++i) {
            const SentMessage& sent = test_run_.posted()[i].message;
            if (sent.to == id && test_run_.CanDeliver(i)) by_type[sent.type].push_back(i);
        }
        if (by_type.empty()) return;
        const auto& of_one_type =
            std::next(by_type.begin(), static_cast<std::ptrdiff_t>(rng_.Below(by_type.size())))
                ->second;
        test_run_.Do(test_run_.DeliveryOf(rng_.Pick(of_one_type)));
    }

    // Targets the server of the last turn, before the others learn what it has done.
    void InjectFaults() {
        const ServerTurn& turn = test_run_.turns().back();
        const NodeId id = turn.server;
        const bool leads = turn.after.role == Role::kLeader;
        const bool won = leads && turn.before.role != Role::kLeader;
        const bool applied = turn.after.applied > turn.before.applied;
        const bool wrote = turn.after.log.last() != turn.before.log.last();
        const bool voted = turn.after.vote != turn.before.vote;
        if (won && rng_.Percent(50)) Command(id);
        if (leads && (won || applied || wrote) && rng_.Percent(partition_percent_)) Partition(id);
        if (IncludesLevel(TestLevel::kSnapshots) && applied && rng_.Percent(snapshot_percent_))
            test_run_.Do({kSnapshot, id});
        if (IncludesLevel(TestLevel::kPersistence) &&
            rng_.Percent(voted || wrote || applied ? crash_percent_ : 1) && crashes_left_-- > 0)
            test_run_.Do({kCrash, id});
        if ((won || applied || wrote || voted) && rng_.Percent(3 * late_percent_)) RedeliverOld(id);
        if (rng_.Percent(3)) Partition(std::nullopt);
        if (rng_.Percent(2)) minority_.clear();
    }

    // Removes the next message to arrive from `in_flight_`, and returns it.
    std::size_t TakeInFlight() {
        auto next = in_flight_.begin();
        if (rng_.Percent(reorder_percent_))
            next += static_cast<std::ptrdiff_t>(rng_.Below(in_flight_.size()));
        if (test_run_.plan().network == TestNetwork::kTcp) {  // The first on that connection.
            const SentMessage& chosen = test_run_.posted()[*next].message;
            next = std::ranges::find_if(in_flight_, [&](std::size_t message) {
                const SentMessage& sent = test_run_.posted()[message].message;
                return sent.from == chosen.from && sent.to == chosen.to;
            });
        }
        const std::size_t message = *next;
        in_flight_.erase(next);
        return message;
    }

    void Advance() {
        const auto& posted = test_run_.posted();
        for (; posted_seen_ < posted.size(); ++posted_seen_) in_flight_.push_back(posted_seen_);
        if (!posted.empty() && rng_.Percent(late_percent_)) {  // A late or duplicated message.
            const std::size_t ago = rng_.Below(
                std::min(posted.size(), rng_.Pick(std::array<std::size_t, 3>{6, 15, 60})));
            const std::size_t message = posted.size() - 1 - ago;
            if (test_run_.CanDeliver(message)) return test_run_.Do(test_run_.DeliveryOf(message));
        }
        if (rng_.Percent(early_timeout_percent_)) return test_run_.Do({kWait, AnyServer()});
        if (rng_.Percent(5)) Command(AnyServer());
        while (!in_flight_.empty()) {
            const std::size_t message = TakeInFlight();
            const SentMessage& sent = posted[message].message;
            if (InMinority(sent.from) == InMinority(sent.to) && test_run_.CanDeliver(message) &&
                !rng_.Percent(loss_percent_))
                return test_run_.Do(test_run_.DeliveryOf(message));
        }
        const auto leader = Leader();
        if (leader && IncludesLevel(TestLevel::kLog) && rng_.Percent(40)) return Command(*leader);
        NodeId id = leader && rng_.Percent(85) ? *leader : AnyServer();
        while (InMinority(id)) id = AnyServer();
        test_run_.Do({kWait, id});
    }

    TestRun& test_run_;
    raft::Rng rng_;
    int loss_percent_ = rng_.Pick(std::array{0, 0, 5, 20});
    int late_percent_ = rng_.Pick(std::array{0, 3, 10, 25});
    int reorder_percent_ = rng_.Pick(std::array{0, 20, 100});
    int early_timeout_percent_ =
        rng_.Pick(std::array{0, 2, 5, 15});  // A timer fires ahead of pending messages.
    int partition_percent_ = rng_.Pick(std::array{0, 15, 35, 60});
    int crash_percent_ = rng_.Pick(std::array{2, 6, 20});
    int snapshot_percent_ = rng_.Pick(std::array{25, 60, 100});
    int crashes_left_ = 3;
    int commands_left_ = 20;
    std::vector<NodeId> minority_{};        // The minority of a partition.
    std::vector<std::size_t> in_flight_{};  // Messages in flight: indices into `TestRun::posted()`.
    std::size_t posted_seen_ = 0;           // How many of `posted()` have been processed.
};

// Removes server `removed` and its steps, and renumbers the servers above it.
TestPlan WithoutServer(TestPlan plan, NodeId removed) {
    const auto renumber = [&](NodeId& id) {
        if (id > removed) id = NodeId{Number(id) - 1};
    };
    plan.servers -= 1;
    std::erase_if(plan.steps, [&](const TestStep& step) {
        return step.server == removed || step.from == removed;
    });
    for (TestStep& step : plan.steps) {
        std::erase(step.isolated, removed);
        // The recovery phase needs a majority.
        step.isolated.resize(std::min<std::size_t>(step.isolated.size(), (plan.servers - 1) / 2));
        renumber(step.server);
        renumber(step.from);
        std::ranges::for_each(step.isolated, renumber);
    }
    return plan;
}

class TestShrinker {
  public:
    TestShrinker(const ServerPool& pool, const TestRun& failed, CrashMode crashes)
        : pool_(pool), crashes_(crashes), name_(failed.failure()->name), best_(failed.plan()) {}

    TestPlan Shrink() {
        if (!Try(best_)) return best_;
        Try({best_.stage,
             best_.seed,
             std::min(best_.servers, 3U),
             {{TestStep::Kind::kRecovery}},
             best_.network});
        raft::Minimizer<TestStep> steps(best_.steps, [this](std::vector<TestStep> fewer) {
            return Try({best_.stage, best_.seed, best_.servers, std::move(fewer), best_.network});
        });
        steps.RemoveChunks(best_.steps.size() / 2);
        // Three steps are a timeout, a request and its reply. A pair can be two timeouts that only
        // keep two terms equal.
        while (steps.RemoveWindows(3, 1) || steps.RemoveWindows(1, 1) || DropServers() ||
               steps.RemovePairs()) {
        }
        return best_;
    }

  private:
    bool Try(const TestPlan& plan) {
        // A count rather than a time, to be deterministic.
        constexpr std::size_t kInputsMax = 200'000;
        constexpr std::size_t kInputsOfAStart = 500;
        if (inputs_ > kInputsMax) return false;
        const TestRun test_run(pool_, plan, crashes_);
        inputs_ += test_run.turns().size();
        if (crashes_ == CrashMode::kKill || test_run.turns().back().output == nullptr)
            inputs_ += kInputsOfAStart;
        if (test_run.turns().back().answer.hung) inputs_ += kInputsMax;
        if (!test_run.failure() || test_run.failure()->name != name_) return false;
        // Prefer explicit steps: accept a failure in the recovery phase only if it was there
        // before.
        const bool had_recovery =
            !best_.steps.empty() && best_.steps.back().kind == TestStep::Kind::kRecovery;
        if (test_run.turns().back().recovery_ms && !had_recovery) return false;
        best_ = test_run.plan();
        return true;
    }

    // Removes one server, down to three, or else two, which keeps the size odd or even.
    bool DropServers() {
        for (std::uint32_t high = best_.servers; high > 0 && best_.servers >= 4; --high) {
            if (Try(WithoutServer(best_, NodeId{high}))) return true;
        }
        for (std::uint32_t high = best_.servers; high > 1 && best_.servers >= 4; --high) {
            for (std::uint32_t low = high - 1; low > 0; --low) {
                if (Try(WithoutServer(WithoutServer(best_, NodeId{high}), NodeId{low})))
                    return true;
            }
        }
        return false;
    }

    const ServerPool& pool_;
    CrashMode crashes_;
    MsgId name_;
    TestPlan best_;
    std::size_t inputs_ = 0;
};

TestRun InNewProcesses(const ServerPool& pool, const TestPlan& plan) {
    for (std::uint32_t number = 1; number <= plan.servers; ++number) pool.end(NodeId{number});
    return {pool, plan, CrashMode::kKill};
}

// Returns the same run with its recovery phase turned into explicit steps, which can be shrunk.
TestPlan WithRecoveryAsSteps(const ServerPool& pool, const TestRun& failed) {
    TestPlan faults = failed.plan();
    faults.steps.pop_back();
    TestRun test_run(pool, faults, CrashMode::kOnlyStartLine);
    for (const ServerTurn& turn : failed.turns()) {
        if (!turn.recovery_ms || (turn.kind == TestStep::Kind::kWait && turn.idle())) continue;
        if (turn.message >= test_run.posted().size()) break;
        test_run.Do(turn.message ? test_run.DeliveryOf(*turn.message)
                                 : TestStep{turn.kind, turn.server});
    }
    return test_run.plan();
}

// Tries other continuations from the deviations of `passed`. Returns the first that fails.
std::optional<TestRun> ContinueFromDeviations(const ServerPool& pool, const TestRun& passed,
                                              raft::Rng& rng) {
    constexpr int kContinuations = 10;
    std::vector<std::uint32_t> steps;
    for (const ServerTurn& turn : passed.turns()) {
        if (turn.deviation && turn.deviation->unsafe && !turn.recovery_ms)
            steps.push_back(turn.step);
    }
    for (int i = 0; i < kContinuations && !steps.empty(); ++i) {
        TestPlan prefix = passed.plan();
        // The second starts after all faults, since the recovery may have restored a lost entry.
        prefix.steps.resize(i == 0   ? steps.front()
                            : i == 1 ? prefix.steps.size() - 1
                                     : rng.Pick(steps));
        TestRun other(pool, prefix, CrashMode::kOnlyStartLine);
        if (i % 3 == 2) {
            TestFaultGenerator(other, rng.Next()).GenerateSteps(40);
        } else {
            ExploitDeviation(other, rng.Next());
        }
        if (other.failure()) return other;
    }
    return std::nullopt;
}

// Generates and runs the steps for `empty`, a plan that has none yet.
TestRun RunFaultsOfSeed(const ServerPool& pool, const TestPlan& empty) {
    const TestLevel stage = empty.stage;
    raft::Rng rng(empty.seed * kTestLevelNames.size() + static_cast<std::uint64_t>(stage));
    TestRun test_run(pool, empty, CrashMode::kKillFirst);
    const bool directed = rng.Percent(55);
    if (directed) RunHardCase(test_run, rng.Next());
    TestFaultGenerator generator(test_run, rng.Next());
    // Some runs have no steps: only servers that start together expose non-random timeouts.
    if (!directed) {
        generator.GenerateSteps(
            static_cast<int>(rng.In(-10, stage == TestLevel::kElections ? 80 : 200)));
    }
    generator.RunRecovery();
    if (test_run.failure()) return test_run;
    if (auto failed = ContinueFromDeviations(pool, test_run, rng)) return std::move(*failed);
    return test_run;
}

}  // namespace

TestRun RandomTestRun(const ServerPool& pool, TestLevel stage, std::uint64_t seed,
                      std::optional<std::uint32_t> servers, TestNetwork network) {
    // Even sizes expose majorities that are rounded the wrong way. The first seeds cover all sizes
    // but the costly largest.
    constexpr std::array<std::uint32_t, 19> kSizes = {3, 3, 4, 5, 3, 2, 5, 3, 4, 3,
                                                      5, 3, 4, 5, 3, 5, 4, 3, 7};
    const std::uint32_t size = servers.value_or(kSizes[seed % kSizes.size()]);
    TestRun test_run = RunFaultsOfSeed(pool, {stage, seed, size, {}, network});
    const auto& failure = test_run.failure();
    if (servers || size <= 3 || !failure || failure->kind != TestFailure::Kind::kSafety)
        return test_run;
    // A hard case often fails with three servers too, and the shrinker can rarely remove servers
    // from one.
    TestRun smaller = RunFaultsOfSeed(pool, {stage, seed, 3, {}, network});
    if (smaller.failure() && smaller.failure()->name == failure->name) return smaller;
    return test_run;
}

TestFinding CheckRepeatable(const ServerPool& pool, TestRun failed) {
    const std::size_t steps = failed.plan().steps.size();
    const TestRun again = InNewProcesses(pool, failed.plan());
    const auto [one, other] = std::ranges::mismatch(
        failed.turns(), again.turns(), [](const ServerTurn& a, const ServerTurn& b) {
            return SameOutput(a.answer.line, b.answer.line);
        });
    if (one == failed.turns().end() || other == again.turns().end())
        return {std::move(failed), steps};
    LocalizedText differs = FormatText(_("After the same inputs, {server} replied to {input}\n  "
                                         "once with {one}\n  then with {other}"),
                                       {{"server", raft::PrintServer(one->server)},
                                        {"input", LocalizedText(one->input)},
                                        {"one", LocalizedText(one->answer.line)},
                                        {"other", LocalizedText(other->answer.line)}});
    return {std::move(failed), steps, std::move(differs)};
}

TestFinding ShrinkFailure(const ServerPool& pool, TestRun failed) {
    TestFinding original = CheckRepeatable(pool, std::move(failed));
    const ServerTurn& last = original.test_run.turns().back();
    if (!original.unrepeatable.empty() || last.answer.hung) return original;
    if (last.recovery_ms && original.test_run.failure()->kind != TestFailure::Kind::kLiveness) {
        TestRun stepwise(pool, WithRecoveryAsSteps(pool, original.test_run), CrashMode::kKill);
        if (stepwise.failure()) original.test_run = std::move(stepwise);
        original.original_steps = original.test_run.plan().steps.size();
    }
    for (const CrashMode crashes : {CrashMode::kOnlyStartLine, CrashMode::kKill}) {
        TestRun shrunk =
            InNewProcesses(pool, TestShrinker(pool, original.test_run, crashes).Shrink());
        const bool improved =
            shrunk.plan().steps.size() < original.original_steps || crashes == CrashMode::kKill;
        if (!shrunk.failure() || !improved) continue;
        TestFinding finding = CheckRepeatable(pool, std::move(shrunk));
        finding.original_steps = original.original_steps;
        return finding;
    }
    return original;
}

}  // namespace app::blackbox
