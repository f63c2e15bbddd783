// The black-box tester's fault generator, which injects faults right after state changes, and its
// shrinker, which applies delta debugging to the steps.
#include "app/desktop/storm/search.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "raft/random.h"
#include "raft/sim/cluster/print.h"

namespace app::storm {

namespace {

// Chooses a run's next steps from what its servers do. Probabilities are percentages and vary
// between runs (swarm testing): some bugs need a fault to be frequent, others need it absent.
class StormWeather {
  public:
    StormWeather(Trial& trial, std::uint64_t seed) : trial_(trial), random_(seed) {
        const auto last = static_cast<std::uint32_t>(trial.plan().steps.size());
        for (const PostedMessage& posted : trial.posted()) seen_ += posted.step + 3 < last ? 1 : 0;
        Partition(std::nullopt);
        if (Chance(50)) apart_.clear();
    }

    void Blow(int steps) {
        for (; steps > 0 && !trial_.failure(); --steps) {
            Strike();
            Advance();
        }
    }

    void Calm() {
        const bool one_absent = trial_.ids().size() >= 3 && Chance(40);
        trial_.Do({kCalm, one_absent ? Leader().value_or(Anybody()) : NodeId{}});
    }

  private:
    using enum StormStep::Kind;

    std::size_t Below(std::size_t count) { return raft::NextRandom(random_) % count; }
    bool Chance(std::size_t percent) { return Below(100) < percent; }
    std::size_t OneOf(std::initializer_list<std::size_t> all) {
        return all.begin()[Below(all.size())];
    }
    NodeId Anybody() { return trial_.ids()[Below(trial_.ids().size())]; }
    [[nodiscard]] bool Apart(NodeId id) const { return std::ranges::count(apart_, id) > 0; }
    [[nodiscard]] bool Has(LabStage stage) const { return trial_.plan().stage >= stage; }

    // Returns a leader on the majority side of the partition, if there is one.
    [[nodiscard]] std::optional<NodeId> Leader() const {
        for (const NodeId id : trial_.ids()) {
            if (!Apart(id) && trial_.state(id).role == Role::kLeader) return id;
        }
        return std::nullopt;
    }

    void Partition(std::optional<NodeId> victim) {
        apart_.assign((trial_.ids().size() - 1) / 2, NodeId{});
        for (NodeId& id : apart_) id = Anybody();
        if (victim && !apart_.empty()) apart_[0] = *victim;
    }

    void Command(NodeId id) {
        if (Has(LabStage::kLog) && commands_left_-- > 0) trial_.Do({kCommand, id});
    }

    // Delivers an old message to `id`. Chooses the type first, so that rare types are equally
    // likely.
    void Echo(NodeId id) {
        std::map<std::string, std::vector<std::size_t>> by_type;
        for (std::size_t i = 0; i < seen_; ++i) {
            const SentMessage& sent = trial_.posted()[i].message;
            if (sent.to == id) by_type[sent.type].push_back(i);
        }
        if (by_type.empty()) return;
        const auto& some =
            std::next(by_type.begin(), static_cast<std::ptrdiff_t>(Below(by_type.size())))->second;
        trial_.Do(trial_.DeliveryOf(some[Below(some.size())]));
    }

    // Targets the server of the last turn, before the others learn what it has done.
    void Strike() {
        const ServerTurn& turn = trial_.turns().back();
        const NodeId id = turn.server;
        const bool leads = turn.after.role == Role::kLeader;
        const bool won = leads && turn.before.role != Role::kLeader;
        const bool applied = turn.after.applied > turn.before.applied;
        const bool wrote = turn.after.log.last() != turn.before.log.last();
        const bool voted = turn.after.vote != turn.before.vote;
        if (won && Chance(50)) Command(id);
        if (leads && (won || applied || wrote) && Chance(cuts_)) Partition(id);
        if (Has(LabStage::kSnapshots) && applied && Chance(snapshots_)) trial_.Do({kSnapshot, id});
        if (Has(LabStage::kDisk) && Chance(voted || wrote || applied ? crashes_ : 1) &&
            crashes_left_-- > 0)
            trial_.Do({kCrash, id});
        if ((won || applied || wrote || voted) && Chance(3 * late_)) Echo(id);
        if (Chance(3)) Partition(std::nullopt);
        if (Chance(2)) apart_.clear();
    }

    void Advance() {
        const auto& posted = trial_.posted();
        for (; seen_ < posted.size(); ++seen_) flying_.push_back(seen_);
        if (!posted.empty() && Chance(late_)) {  // A late or duplicated message.
            const std::size_t ago = Below(std::min(posted.size(), OneOf({6, 15, 60})));
            return trial_.Do(trial_.DeliveryOf(posted.size() - 1 - ago));
        }
        if (Chance(hasty_)) return trial_.Do({kWait, Anybody()});
        if (Chance(5)) Command(Anybody());
        while (!flying_.empty()) {
            const auto next =
                flying_.begin() +
                static_cast<std::ptrdiff_t>(Chance(overtaking_) ? Below(flying_.size()) : 0);
            const std::size_t message = *next;
            flying_.erase(next);
            const SentMessage& sent = posted[message].message;
            if (Apart(sent.from) == Apart(sent.to) && !Chance(loss_))
                return trial_.Do(trial_.DeliveryOf(message));
        }
        const auto leader = Leader();
        if (leader && Has(LabStage::kLog) && Chance(40)) return Command(*leader);
        NodeId id = leader && Chance(85) ? *leader : Anybody();
        while (Apart(id)) id = Anybody();
        trial_.Do({kWait, id});
    }

    Trial& trial_;
    std::uint64_t random_;
    std::size_t loss_ = OneOf({0, 0, 5, 20});
    std::size_t late_ = OneOf({0, 3, 10, 25});
    std::size_t overtaking_ = OneOf({0, 20, 100});
    std::size_t hasty_ = OneOf({0, 2, 5, 15});  // A timer fires ahead of pending messages.
    std::size_t cuts_ = OneOf({0, 15, 35, 60});
    std::size_t crashes_ = OneOf({2, 6, 20});
    std::size_t snapshots_ = OneOf({25, 60, 100});
    int crashes_left_ = 3;
    int commands_left_ = 20;
    std::vector<NodeId> apart_{};        // The minority of a partition.
    std::vector<std::size_t> flying_{};  // Messages in flight: indices into `TestRun::posted()`.
    std::size_t seen_ = 0;               // How many of `posted()` have been processed.
};

// Removes server `gone` and its steps, and renumbers the servers above it.
StormPlan WithoutServer(StormPlan plan, NodeId gone) {
    plan.servers -= 1;
    for (StormStep& step : plan.steps) {
        if (step.kind == StormStep::Kind::kCalm && step.server == gone) step.server = {};
    }
    std::erase_if(plan.steps,
                  [&](const StormStep& step) { return step.server == gone || step.from == gone; });
    for (StormStep& step : plan.steps) {
        for (NodeId* const id : {&step.server, &step.from}) {
            if (*id > gone) *id = NodeId{Number(*id) - 1};
        }
    }
    return plan;
}

class StormShrinker {
  public:
    StormShrinker(const ServerPool& pool, const Trial& failed, Crashes crashes)
        : pool_(pool), crashes_(crashes), name_(failed.failure()->name), best_(failed.plan()) {}

    StormPlan Shrink() {
        if (!Try(best_)) return best_;
        Try({best_.stage, best_.seed, std::min(best_.servers, 3U), {{StormStep::Kind::kCalm}}});
        for (std::size_t length = best_.steps.size() / 2; length > 4; length /= 2)
            DropRuns(length, length);
        while (DropRuns(3, 1) || DropRuns(1, 1) || DropTwoServers() || DropPairs()) {
        }
        return best_;
    }

  private:
    bool Try(const StormPlan& plan) {
        // A count rather than a time, to be deterministic.
        constexpr std::size_t kInputsMax = 200'000;
        constexpr std::size_t kInputsOfAStart = 500;
        if (inputs_ > kInputsMax) return false;
        const Trial trial(pool_, plan, crashes_);
        inputs_ += trial.turns().size();
        if (crashes_ == Crashes::kKill || trial.turns().back().output == nullptr)
            inputs_ += kInputsOfAStart;
        if (trial.turns().back().answer.hung) inputs_ += kInputsMax;
        if (!trial.failure() || trial.failure()->name != name_) return false;
        // Prefer explicit steps: accept a failure in the recovery phase only if it was there
        // before.
        const bool was_calm =
            !best_.steps.empty() && best_.steps.back().kind == StormStep::Kind::kCalm;
        if (trial.turns().back().calm_ms && !was_calm) return false;
        best_ = trial.plan();
        return true;
    }

    static void Erase(StormPlan& plan, std::size_t first, std::size_t count) {
        const auto from = plan.steps.begin() + static_cast<std::ptrdiff_t>(first);
        plan.steps.erase(from, from + static_cast<std::ptrdiff_t>(count));
    }

    bool DropRuns(std::size_t length, std::size_t stride) {
        const std::size_t before = best_.steps.size();
        for (std::size_t first = 0; first + length <= best_.steps.size();) {
            StormPlan plan = best_;
            Erase(plan, first, length);
            if (!Try(plan)) first += stride;
        }
        return best_.steps.size() < before;
    }

    // Removes two steps at once, such as two timeouts that only keep two terms equal.
    bool DropPairs() {
        for (std::size_t second = 1; second < best_.steps.size(); ++second) {
            for (std::size_t first = 0; first < second; ++first) {
                StormPlan plan = best_;
                Erase(plan, second, 1);
                Erase(plan, first, 1);
                if (Try(plan)) return true;
            }
        }
        return false;
    }

    bool DropTwoServers() {
        for (std::uint32_t high = best_.servers; high > 1 && best_.servers >= 5; --high) {
            for (std::uint32_t low = high - 1; low > 0; --low) {
                if (Try(WithoutServer(WithoutServer(best_, NodeId{high}), NodeId{low})))
                    return true;
            }
        }
        return false;
    }

    const ServerPool& pool_;
    Crashes crashes_;
    Words name_;
    StormPlan best_;
    std::size_t inputs_ = 0;
};

Trial InNewProcesses(const ServerPool& pool, const StormPlan& plan) {
    for (std::uint32_t number = 1; number <= plan.servers; ++number) pool.end(NodeId{number});
    return {pool, plan, Crashes::kKill};
}

// Returns the same run with its recovery phase turned into explicit steps, which can be shrunk.
StormPlan WithCalmAsSteps(const ServerPool& pool, const Trial& failed) {
    StormPlan storm = failed.plan();
    storm.steps.pop_back();
    Trial trial(pool, storm, Crashes::kOnlyStartLine);
    for (const ServerTurn& turn : failed.turns()) {
        if (!turn.calm_ms || (turn.kind == StormStep::Kind::kWait && turn.idle())) continue;
        if (turn.message >= trial.posted().size()) break;
        trial.Do(turn.message ? trial.DeliveryOf(*turn.message)
                              : StormStep{turn.kind, turn.server});
    }
    return trial.plan();
}

}  // namespace

Trial RandomTrial(const ServerPool& pool, LabStage stage, std::uint64_t seed,
                  std::optional<std::uint32_t> servers) {
    std::uint64_t random = seed * kLabStageNames.size() + static_cast<std::uint64_t>(stage);
    const std::uint32_t drawn = raft::RandomIn(random, 0, 3) == 0 ? 5 : 3;
    Trial trial(pool, {stage, seed, servers.value_or(drawn)}, Crashes::kKill);
    StormWeather weather(trial, raft::NextRandom(random));
    // Some runs have no steps: only servers that start together expose non-random timeouts.
    weather.Blow(
        static_cast<int>(raft::RandomIn(random, -10, stage == LabStage::kElections ? 80 : 200)));
    weather.Calm();
    if (trial.failure() || trial.FirstDeparture() == nullptr) return trial;

    // A deviation caused no failure. Try other random continuations from that point.
    constexpr int kOtherFutures = 12;
    StormPlan so_far = trial.plan();
    so_far.steps.resize(trial.FirstDeparture()->step);
    for (int future = 0; future < kOtherFutures && !trial.FirstDeparture()->calm_ms; ++future) {
        Trial other(pool, so_far, Crashes::kOnlyStartLine);
        StormWeather(other, raft::NextRandom(random)).Blow(40);
        if (other.failure()) return other;
    }
    return trial;
}

StormFinding Repeated(const ServerPool& pool, Trial failed) {
    const std::size_t steps = failed.plan().steps.size();
    const Trial again = InNewProcesses(pool, failed.plan());
    const auto [one, other] = std::ranges::mismatch(
        failed.turns(), again.turns(), [](const ServerTurn& a, const ServerTurn& b) {
            return SameOutput(a.answer.line, b.answer.line);
        });
    if (one == failed.turns().end() || other == again.turns().end())
        return {std::move(failed), steps};
    Phrase differs = Fill(_("After the same inputs, {server} answered {input}\n  once with {one}\n "
                            " then with {other}"),
                          {{"server", raft::sim::PrintServer(one->server)},
                           {"input", Phrase(one->input)},
                           {"one", Phrase(one->answer.line)},
                           {"other", Phrase(other->answer.line)}});
    return {std::move(failed), steps, std::move(differs)};
}

StormFinding Shortened(const ServerPool& pool, Trial failed) {
    StormFinding whole = Repeated(pool, std::move(failed));
    const ServerTurn& last = whole.trial.turns().back();
    if (!whole.unrepeatable.empty() || last.answer.hung) return whole;
    if (last.calm_ms && whole.trial.failure()->kind != StormFailure::Kind::kLiveness) {
        Trial stepwise(pool, WithCalmAsSteps(pool, whole.trial), Crashes::kKill);
        if (stepwise.failure()) whole.trial = std::move(stepwise);
        whole.steps_at_first = whole.trial.plan().steps.size();
    }
    for (const Crashes crashes : {Crashes::kOnlyStartLine, Crashes::kKill}) {
        Trial shrunk = InNewProcesses(pool, StormShrinker(pool, whole.trial, crashes).Shrink());
        const bool gained =
            shrunk.plan().steps.size() < whole.steps_at_first || crashes == Crashes::kKill;
        if (!shrunk.failure() || !gained) continue;
        StormFinding finding = Repeated(pool, std::move(shrunk));
        finding.steps_at_first = whole.steps_at_first;
        return finding;
    }
    return whole;
}

}  // namespace app::storm
