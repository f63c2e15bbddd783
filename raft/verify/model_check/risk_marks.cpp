// Computes the risk marks. A search that is inconclusive (memory, omissions) moves no mark.
#include "raft/verify/model_check/risk_marks.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "raft/verify/model_check/omissions.h"
#include "raft/verify/model_check/witness.h"

namespace raft::verify {

// Heartbeats are omitted: a new leader also sends whatever they would resend.
Bounds RiskMarks::SavingBounds(const sim::Cluster& cluster) {
    return {.commands = 1, .waits = DependsOnClocks(cluster.options().node) ? 2U : 0U};
}

std::optional<bool> RiskMarks::MarkHolds(const RiskSample& moment) {
    constexpr std::uint64_t kMemory = 24U << 20U;
    const sim::Cluster& cluster = moment.cluster;
    const bool saving = walk_ == Walk::kSaved;
    if (!cluster.violations().empty()) return true;
    if (explorer_ == nullptr) {
        Bounds bounds = saving ? SavingBounds(cluster) : DefaultBoundsFor(cluster.options().node);
        if (!saving) bounds.steps = kSteps;
        const auto prepared = PrepareForSearch(cluster, bounds);
        if (!std::holds_alternative<PreparedCluster>(prepared)) return false;
        const EntryId next{0, cluster.simulation().safety.committed().last_index() + 1};
        const SearchTarget sought{
            .kind = saving ? SearchTarget::Kind::kProgress : SearchTarget::Kind::kViolation,
            .entry = next};
        explorer_ = std::make_shared<Explorer>(std::get<PreparedCluster>(prepared).cluster, bounds,
                                               sought, kMemory);
    }
    const Explorer::Status status = explorer_->Work(2);
    if (status == Explorer::Status::kSearching) return std::nullopt;
    const std::shared_ptr<Explorer> done = std::exchange(explorer_, nullptr);
    const auto prepared = PrepareForSearch(cluster, done->space().bounds());
    const sim::Cluster& start = std::get<PreparedCluster>(prepared).cluster;
    if (saving)
        return status == Explorer::Status::kNone &&
               OmissionsOf(cluster, start, done->space()).empty();
    return status == Explorer::Status::kFound && WitnessOf(start, *done, done->space().target());
}

bool RiskMarks::Work(const std::map<Micros, RiskSample>& moments) {
    std::vector<Micros> made_of;
    for (const auto& [at, moment] : moments) made_of.insert(made_of.end(), {at, moment.failures});
    if (made_of != made_of_) {
        *this = {};
        made_of_ = made_of;
        const auto first =
            std::ranges::find_if(moments, [](const auto& one) { return one.second.failures > 0; });
        if (first != moments.end()) can_be_lost_ = first->first;
    }
    if (walk_ == Walk::kOver || !can_be_lost_) return true;
    std::optional<Micros>& mark = walk_ == Walk::kLost ? can_be_lost_ : cannot_be_saved_;
    const auto at = mark ? moments.find(*mark) : moments.end();
    const bool furthest = at == moments.begin() || cannot_be_saved_ == can_be_lost_;
    const std::optional<bool> bears = furthest ? false : MarkHolds(std::prev(at)->second);
    if (bears == true) mark = std::prev(at)->first;
    if (bears == false) walk_ = walk_ == Walk::kLost ? Walk::kSaved : Walk::kOver;
    return walk_ == Walk::kOver;
}

void RiskAnalysis::Follow(sim::History& history, FailureKind failure_kind, sim::Range range) {
    const std::vector<std::uint64_t> branch{history.beginnings(), history.branch(),
                                            history.branches()[history.branch()].cuts};
    if (std::exchange(branch_, branch) != branch) search_.reset();
    history_ = &history;
    failure_kind_ = failure_kind;
    range_ = range;
    stage_ = Stage::kCurve;
}

void RiskAnalysis::FindTurningPoint(std::optional<sim::Range> between) {
    search_.reset();
    const auto& samples = curve_.moments();
    if (!between || !samples.contains(between->low) || !samples.contains(between->high)) return;
    search_.emplace(samples.at(between->low), samples.at(between->high), failure_kind_);
    stage_ = Stage::kTurningPoint;
}

void RiskAnalysis::RunSlice(std::int64_t events) {
    stage_ = Stage::kTurningPoint;
    if (search_ && !search_->Work(*history_, events)) return;
    stage_ = Stage::kCurve;
    if (!curve_.Work(*history_, failure_kind_, range_, events)) return;
    if (failure_kind_ == FailureKind::kViolation && !marks_.Work(curve_.moments())) return;
    stage_ = Stage::kDone;
}

}  // namespace raft::verify
