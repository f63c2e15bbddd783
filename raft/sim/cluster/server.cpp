// A server's disk, clock and input queue.

#include "raft/sim/cluster/server.h"

#include <algorithm>
#include <utility>

#include "raft/base/check.h"

namespace raft::sim {

// ---- Disk ----

HardState Disk::HardStateAfterWrites() const {
    for (auto write = waiting_.rbegin(); write != waiting_.rend(); ++write) {
        if (write->hard.has_value()) return *write->hard;
    }
    return durable_.hard;
}

Index Disk::LastIndexAfter() const {
    return LastIndexAfter(waiting_.size());
}

Index Disk::LastIndexAfter(std::size_t writes) const {
    for (; writes > 0; --writes) {
        const Write& write = waiting_[writes - 1];
        if (write.first_changed.has_value()) return *write.first_changed - 1 + write.entries.size();
        if (write.snapshot == nullptr) continue;
        const EntryId last = write.snapshot->last_included;
        if (TermAfter(writes - 1, last.index) != last.term) return last.index;
    }
    return durable_.log.last_index();
}

std::optional<Term> Disk::TermAfter(std::size_t writes, Index index) const {
    // Checking one snapshot recursively checks all older ones. Repeating that for each would double
    // the work with every waiting snapshot.
    bool log_kept = false;
    for (; writes > 0; --writes) {
        const Write& write = waiting_[writes - 1];
        if (write.first_changed.has_value() && index >= *write.first_changed) {
            const std::size_t offset = index - *write.first_changed;
            if (offset >= write.entries.size()) return std::nullopt;
            return write.entries[offset].term;
        }
        if (write.snapshot == nullptr) continue;
        const EntryId last = write.snapshot->last_included;
        if (index == last.index) return last.term;
        if (index < last.index) return std::nullopt;
        if (!log_kept && TermAfter(writes - 1, last.index) != last.term) return std::nullopt;
        log_kept = true;
    }
    return durable_.log.TermAt(index);
}

void Disk::Add(Write&& write) {
    RAFT_CHECK(write.number > last_number_);
    last_number_ = write.number;
    EnsureCapacity(waiting_, 4).push_back(std::move(write));
}

void Disk::Begin(Micros now, Micros length) {
    RAFT_CHECK(outstanding() && !under_way());
    covered_ = waiting_.size();
    began_at_ = now;
    done_at_ = now + length;
    generation_ += 1;
}

Write Disk::Finish() {
    RAFT_CHECK(under_way());
    return Finish(covered_);
}

Write Disk::FinishAll() {
    RAFT_CHECK(outstanding());
    return Finish(waiting_.size());
}

Write Disk::Finish(std::size_t count) {
    std::shared_ptr<const Snapshot> snapshot;
    for (std::size_t i = 0; i < count; ++i) {
        Store(waiting_[i]);
        if (waiting_[i].snapshot != nullptr) snapshot = std::move(waiting_[i].snapshot);
    }
    Write last = std::move(waiting_[count - 1]);
    last.snapshot = std::move(snapshot);
    waiting_.erase(waiting_.begin(), waiting_.begin() + static_cast<std::ptrdiff_t>(count));
    covered_ = 0;
    return last;
}

void Disk::Store(const Write& write) {
    if (write.hard.has_value()) durable_.hard = *write.hard;
    if (write.snapshot != nullptr) {
        // Entries after the snapshot are kept only if the log contains its last entry (§5.1).
        const EntryId last = write.snapshot->last_included;
        if (durable_.log.Matches(last)) {
            durable_.log.CompactTo(last.index);
        } else {
            durable_.log.ResetTo(last);
        }
        durable_.snapshot = write.snapshot;
    }
    if (!write.first_changed.has_value()) return;
    RAFT_CHECK(*write.first_changed <= durable_.log.last_index() + 1);
    durable_.log.TruncateAfter(*write.first_changed - 1);
    for (const Entry& entry : write.entries) durable_.log.Append(entry);
}

void Disk::LoseWaiting() {
    waiting_.clear();
    covered_ = 0;
}

void Disk::Wipe() {
    Replace({});
}

void Disk::Replace(DiskState durable) {
    LoseWaiting();
    durable_ = std::move(durable);
}

// ---- Initial state ----

// S1 to S<voters> are voters and the learners follow. Spares have an empty configuration.
std::shared_ptr<const Configuration> InitialConfiguration(const ClusterShape& shape, NodeId id) {
    Configuration configuration;
    if (Number(id) > shape.voters + shape.learners) {
        return std::make_shared<const Configuration>();
    }
    configuration.voters.reserve(shape.voters);
    for (std::uint32_t i = 1; i <= shape.voters; ++i) configuration.voters.push_back(NodeId{i});
    for (std::uint32_t i = 1; i <= shape.learners; ++i) {
        configuration.learners.push_back(NodeId{shape.voters + i});
    }
    return std::make_shared<const Configuration>(std::move(configuration));
}

StateMachine MachineFromSnapshot(const Snapshot* snapshot) {
    if (snapshot == nullptr) return {};
    // The snapshot was validated when it was accepted.
    auto machine = StateMachine::Restored(*snapshot->data, snapshot->last_included.index);
    RAFT_CHECK(machine.has_value());
    return *std::move(machine);
}

// ---- LocalClock ----

Micros LocalClock::At(Micros now) const {
    if (manual_ || now == since_) return local_time_;
    if (rate_ == kRatioOne) return local_time_ + (now - since_);
    return local_time_ + ((now - since_) * rate_ + fraction_) / kRatioOne;
}

std::optional<Micros> LocalClock::When(Micros local) const {
    if (local <= local_time_) return since_;
    if (manual_ || rate_ == 0) return std::nullopt;
    if (rate_ == kRatioOne) return since_ + (local - local_time_);
    const Micros missing = (local - local_time_) * kRatioOne - fraction_;
    return since_ + (missing + rate_ - 1) / rate_;
}

void LocalClock::Rebase(Micros now) {
    RAFT_CHECK(now >= since_);
    if (!manual_) {
        const PartsPerMillion elapsed = (now - since_) * rate_ + fraction_;
        local_time_ += elapsed / kRatioOne;
        fraction_ = elapsed % kRatioOne;
    }
    since_ = now;
}

void LocalClock::SetRate(Micros now, PartsPerMillion rate) {
    Rebase(now);
    rate_ = rate;
    if (rate == kRatioOne) fraction_ = 0;
}

void LocalClock::SetManual(Micros now, bool manual) {
    Rebase(now);
    manual_ = manual;
}

// ---- Server ----

Server::Server(NodeId id, std::shared_ptr<const Configuration> initial, const NodeOptions& options,
               std::uint64_t seed)
    : node_(id, std::move(initial), options, seed, StateMachine::CanRestore) {}

std::optional<Stage> Server::stage() const {
    if (busy_) return next_stage_;
    if (up_ && !queue_.empty()) return Stage::kTake;
    return std::nullopt;
}

std::optional<Micros> Server::UntilTimer(Micros now) const {
    if (!up_) return std::nullopt;
    const auto until = node_.UntilTimer();
    if (!until.has_value()) return std::nullopt;
    return std::max<Micros>(0, node_clock_ + *until - clock_.At(now));
}

std::optional<Micros> Server::TimerDue(Micros now) const {
    if (!up_) return std::nullopt;
    const auto until = node_.UntilTimer();
    if (!until.has_value() || clock_.manual()) return std::nullopt;
    const auto when = clock_.When(node_clock_ + *until);
    if (!when.has_value()) return std::nullopt;
    return std::max(now, *when);
}

Micros Server::ElectionElapsed(Micros now) const {
    const Micros since = up_ ? clock_.At(now) - node_clock_ : 0;
    const Micros elapsed = node_.election_elapsed() + (node_.election_timer_runs() ? since : 0);
    return std::clamp<Micros>(elapsed, 0, node_.election_timeout());
}

Micros Server::ElectionTimeoutMax() const {
    const Micros own = fixed_timer_.value_or(node_.options().LongestWait());
    return clock_.rate() == 0 ? kMaxDuration : own * kRatioOne / clock_.rate();
}

Micros Server::HeardMajorityAt(Micros now) const {
    const Micros heard = node_.HeardMajorityAt();
    // The node's clock advances only with inputs, so add the time since the last one.
    if (heard == node_.clock() || clock_.rate() == 0) return now;
    const Micros silent = node_.clock() - heard + clock_.At(now) - node_clock_;
    return now - silent * kRatioOne / clock_.rate();
}

Input& Server::Take(bool timer_first) {
    RAFT_CHECK(!busy_ && queued() > 0);
    busy_ = true;
    timer_first_ = timer_first;
    if (!timer_first) return queue_[queue_head_];
    timer_input_ = {{Input::Kind::kTimer, queue_[queue_head_].arrived}};
    return timer_input_;
}

void Server::Finish() {
    RAFT_CHECK(busy_);
    if (!timer_first_) queue_head_ += 1;
    if (queue_head_ == queue_.size()) {
        queue_.clear();
        queue_head_ = 0;
    }
    busy_ = false;
    timer_first_ = false;
    next_stage_ = Stage::kTake;
}

std::vector<UnansweredRequest> Server::TakeUnanswered() {
    std::vector<UnansweredRequest> unanswered = std::move(pending_);
    pending_.clear();
    for (std::size_t i = 0; i < queued(); ++i) {
        const Input& input = queued(i);
        if (input.kind == Input::Kind::kRequest) unanswered.push_back({input.number, {}});
    }
    if (current() != nullptr && current()->kind == Input::Kind::kRequest) {
        unanswered.push_back({current()->number, {}});
    }
    for (const WaitingRead& read : reads_) unanswered.push_back({read.request, {}});
    return unanswered;
}

void Server::LoseVolatile() {
    queue_.clear();
    queue_head_ = 0;
    busy_ = false;
    next_stage_ = Stage::kTake;
    timer_first_ = false;
    ready_.Clear();
    deferred_messages_.clear();
    pending_.clear();
    reads_.clear();
    compacts_ = false;
    causes.silence = 0;
    disk_.LoseWaiting();
    LoadMachine();
}

void Server::LoadMachine() {
    machine_ = MachineFromSnapshot(disk_.durable().snapshot.get());
    apply_until_ = machine_.last_applied();
}

ApplyResult Server::Apply(Index index, const Entry& entry, std::size_t sessions_max) {
    ApplyResult result = machine_.Apply(index, entry, sessions_max);
    // After a restart, entries are applied again.
    while (!skipped_.empty() && skipped_.back().first.index >= index) skipped_.pop_back();
    if (!AppliedEvent{.verdict = result.verdict}.skipped()) return result;
    const auto compacted = [&](const auto& one) {
        return one.first.index <= node_.log().base().index;
    };
    skipped_.erase(skipped_.begin(), std::ranges::partition_point(skipped_, compacted));
    skipped_.emplace_back(EntryId{entry.term, index}, result.verdict);
    return result;
}

std::optional<ApplyVerdict> Server::WhySkipped(Index index) const {
    const auto found = std::ranges::lower_bound(skipped_, index, {},
                                                [](const auto& one) { return one.first.index; });
    if (found == skipped_.end() || found->first.index != index || index > machine_.last_applied() ||
        !node_.log().Matches(found->first))
        return std::nullopt;
    return found->second;
}

StateMachine Server::MachineAsOf(Index index, std::size_t sessions_max) const {
    StateMachine machine = MachineFromSnapshot(node_.snapshot().get());
    RAFT_CHECK(machine.last_applied() == node_.log().base().index);
    while (machine.last_applied() < index) {
        const Index next = machine.last_applied() + 1;
        machine.Apply(next, node_.log().At(next), sessions_max);
    }
    return machine;
}

void Server::SetObservedState(std::optional<ObservedServerState> as, const GivenState& state) {
    if (as && *as < ObservedServerState::kCut) {
        up_ = as != ObservedServerState::kDown;
        paused_ = as == ObservedServerState::kPaused;
        if (as != ObservedServerState::kPaused && as != ObservedServerState::kUp)
            known_ = as != ObservedServerState::kUnknown;
    }
    disk_ = Disk(state.disk);
    node_.Become(state);
    node_.DiscardReady();
}

}  // namespace raft::sim
