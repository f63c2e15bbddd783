// A server's disk, clock and input queue.

#include "raft/sim/cluster/server.h"

#include <algorithm>

#include "raft/base/check.h"

namespace raft::sim {

// ---- Disk ----

HardState Disk::HardStateAfterWrites() const {
    return has_pending_writes() ? pending_hard_state_ : durable_.hard_state;
}

Index Disk::LastIndexAfter() const {
    return LastIndexAfter(pending_writes_.size());
}

Index Disk::LastIndexAfter(std::size_t write_count) const {
    for (; write_count > 0; --write_count) {
        const Write& write = pending_writes_[write_count - 1];
        if (write.first_changed_index.has_value())
            return *write.first_changed_index - 1 + write.entries.size();
        if (write.snapshot == nullptr) continue;
        const EntryId last_included = write.snapshot->last_included;
        if (TermAfter(write_count - 1, last_included.index) != last_included.term)
            return last_included.index;
    }
    return durable_.log.last_index();
}

std::optional<Term> Disk::TermAfter(std::size_t write_count, Index index) const {
    // The recursive check of one pending snapshot covers all older ones, so do it only once.
    // Otherwise the work would be exponential in the number of pending snapshots.
    bool log_kept = false;
    for (; write_count > 0; --write_count) {
        const Write& write = pending_writes_[write_count - 1];
        if (write.first_changed_index.has_value() && index >= *write.first_changed_index) {
            const std::size_t offset = index - *write.first_changed_index;
            if (offset >= write.entries.size()) return std::nullopt;
            return write.entries[offset].term;
        }
        if (write.snapshot == nullptr) continue;
        const EntryId last_included = write.snapshot->last_included;
        if (index == last_included.index) return last_included.term;
        if (index < last_included.index) return std::nullopt;
        if (!log_kept && TermAfter(write_count - 1, last_included.index) != last_included.term)
            return std::nullopt;
        log_kept = true;
    }
    return durable_.log.TermAt(index);
}

void Disk::Add(Write&& write) {
    RAFT_CHECK(write.write_number > last_write_number_);
    last_write_number_ = write.write_number;
    pending_hard_state_ = write.hard_state.value_or(HardStateAfterWrites());
    EnsureCapacity(pending_writes_, 4).push_back(std::move(write));
}

void Disk::BeginFsync(Micros now, Micros duration) {
    RAFT_CHECK(has_pending_writes() && !fsync_in_progress());
    syncing_count_ = pending_writes_.size();
    fsync_started_at_ = now;
    fsync_done_at_ = now + duration;
    fsync_generation_ += 1;
}

void Disk::RescheduleFsync(Micros done_at) {
    RAFT_CHECK(fsync_in_progress());
    fsync_done_at_ = done_at;
    fsync_generation_ += 1;
}

Write Disk::Finish() {
    RAFT_CHECK(fsync_in_progress());
    return Finish(syncing_count_);
}

Write Disk::FinishAll() {
    RAFT_CHECK(has_pending_writes());
    return Finish(pending_writes_.size());
}

Write Disk::Finish(std::size_t count) {
    std::shared_ptr<const Snapshot> snapshot;
    for (std::size_t i = 0; i < count; ++i) {
        Store(pending_writes_[i]);
        if (pending_writes_[i].snapshot != nullptr)
            snapshot = std::move(pending_writes_[i].snapshot);
    }
    Write last_write = std::move(pending_writes_[count - 1]);
    last_write.snapshot = std::move(snapshot);
    pending_writes_.erase(pending_writes_.begin(),
                          pending_writes_.begin() + static_cast<std::ptrdiff_t>(count));
    syncing_count_ = 0;
    return last_write;
}

void Disk::Store(const Write& write) {
    if (write.hard_state.has_value()) durable_.hard_state = *write.hard_state;
    if (write.snapshot != nullptr) {
        // Entries after the snapshot are kept only if the log contains its last entry (§5.1).
        const EntryId last_included = write.snapshot->last_included;
        if (durable_.log.Matches(last_included)) {
            durable_.log.CompactTo(last_included.index);
        } else {
            durable_.log.ResetTo(last_included);
        }
        durable_.snapshot = write.snapshot;
        lacks_snapshot_ = false;
        std::erase_if(damaged_indexes_, [&](Index index) {
            return index <= last_included.index || index > durable_.log.last_index();
        });
    }
    if (!write.first_changed_index.has_value()) return;
    RAFT_CHECK(*write.first_changed_index <= durable_.log.last_index() + 1);
    durable_.log.TruncateAfter(*write.first_changed_index - 1);
    for (const Entry& entry : write.entries) durable_.log.Append(entry);
    while (!damaged_indexes_.empty() && damaged_indexes_.back() >= *write.first_changed_index)
        damaged_indexes_.pop_back();
}

void Disk::SetCondition(DiskFault condition) {
    RAFT_CHECK(condition <= DiskFault::kHung);
    condition_ = condition;
    if (condition == DiskFault::kHung) syncing_count_ = 0;
}

void Disk::FailWrites() {
    has_failed_writes_ = true;
    syncing_count_ = 0;
    if (condition_ == DiskFault::kWriteError) condition_ = DiskFault::kOk;
}

void Disk::Damage(Index index) {
    const auto position = std::ranges::lower_bound(damaged_indexes_, index);
    if (position == damaged_indexes_.end() || *position != index)
        damaged_indexes_.insert(position, index);
}

void Disk::DiscardDamagedEntries() {
    const Index last_index = damaged_indexes_.front() - 1;
    durable_.log.TruncateAfter(last_index);
    damaged_indexes_.clear();
}

void Disk::DiscardPendingWrites() {
    pending_writes_.clear();
    syncing_count_ = 0;
    has_failed_writes_ = false;
}

void Disk::Wipe() {
    Replace({}, /*rewrites_log=*/true);
    lacks_snapshot_ = false;
    if (condition_ == DiskFault::kFull) condition_ = DiskFault::kOk;
}

void Disk::Replace(DiskState durable, bool rewrites_log) {
    DiscardPendingWrites();
    durable_ = std::move(durable);
    if (!rewrites_log) return;
    damaged_indexes_.clear();
    has_torn_write_ = false;
}

// ---- Initial state ----

std::shared_ptr<const Configuration> InitialConfiguration(const ClusterShape& shape, NodeId id) {
    Configuration configuration;
    if (Number(id) > shape.voter_count + shape.learner_count) {
        return std::make_shared<const Configuration>();
    }
    configuration.voters.reserve(shape.voter_count);
    for (std::uint32_t i = 1; i <= shape.voter_count; ++i)
        configuration.voters.push_back(NodeId{i});
    for (std::uint32_t i = 1; i <= shape.learner_count; ++i) {
        configuration.learners.push_back(NodeId{shape.voter_count + i});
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
    if (manual_ || now == rebased_at_) return local_time_;
    if (rate_ == kRatioOne) return local_time_ + (now - rebased_at_);
    return local_time_ + ((now - rebased_at_) * rate_ + local_time_fraction_) / kRatioOne;
}

std::optional<Micros> LocalClock::VirtualTimeOf(Micros local_time) const {
    if (local_time <= local_time_) return rebased_at_;
    if (manual_ || rate_ == 0) return std::nullopt;
    if (rate_ == kRatioOne) return rebased_at_ + (local_time - local_time_);
    const Micros scaled_remaining = (local_time - local_time_) * kRatioOne - local_time_fraction_;
    return rebased_at_ + (scaled_remaining + rate_ - 1) / rate_;
}

void LocalClock::Rebase(Micros now) {
    RAFT_CHECK(now >= rebased_at_);
    if (!manual_) {
        const PartsPerMillion elapsed = (now - rebased_at_) * rate_ + local_time_fraction_;
        local_time_ += elapsed / kRatioOne;
        local_time_fraction_ = elapsed % kRatioOne;
    }
    rebased_at_ = now;
}

void LocalClock::SetRate(Micros now, PartsPerMillion rate) {
    Rebase(now);
    rate_ = rate;
    if (rate == kRatioOne) local_time_fraction_ = 0;
}

void LocalClock::SetManual(Micros now, bool manual) {
    Rebase(now);
    manual_ = manual;
}

// ---- Server ----

Server::Server(NodeId id, std::shared_ptr<const Configuration> initial, const NodeOptions& options,
               std::uint64_t seed)
    : node_(id, std::move(initial), options, seed, StateMachine::CanRestore) {}

bool Server::cannot_start() const {
    return disk_.lacks_snapshot() || (!disk_.damaged_indexes().empty() &&
                                      !node_.options().bugs.Has(Bug::kDiscardDamagedEntries));
}

std::optional<Stage> Server::next_stage() const {
    if (busy_) return next_stage_;
    if (up_ && !queue_.empty()) return Stage::kTake;
    return std::nullopt;
}

std::optional<Micros> Server::TimeUntilTimer(Micros now) const {
    if (!up_) return std::nullopt;
    const auto time_until_timer = node_.TimeUntilNextTimer();
    if (!time_until_timer.has_value()) return std::nullopt;
    return std::max<Micros>(0, *time_until_timer - TimerRunSinceLastTick(now));
}

std::optional<Micros> Server::TimerDue(Micros now) const {
    if (!up_ || timer_held()) return std::nullopt;
    const auto time_until_timer = node_.TimeUntilNextTimer();
    if (!time_until_timer.has_value() || clock_.manual()) return std::nullopt;
    const auto due_at = clock_.VirtualTimeOf(node_ticked_until_ + *time_until_timer);
    if (!due_at.has_value()) return std::nullopt;
    return std::max(now, *due_at);
}

Micros Server::ElectionElapsed(Micros now) const {
    const Micros time_since_tick = up_ ? TimerRunSinceLastTick(now) : 0;
    const Micros elapsed =
        node_.election_elapsed() + (node_.election_timer_runs() ? time_since_tick : 0);
    return std::clamp<Micros>(elapsed, 0, node_.election_timeout());
}

Node Server::NodeAt(Micros now) const {
    Node node = node_;
    const Micros elapsed = up_ ? TimeSinceLastTick(now) : 0;
    if (elapsed > 0) timer_held() ? node.AdvanceClock(elapsed) : node.Tick(elapsed);
    return node;
}

Micros Server::ElectionTimeoutMax() const {
    if (held_timers_.election) return kMaxDuration;
    const Micros local_timeout =
        fixed_election_timeout_.value_or(node_.options().election_timeout_max);
    return clock_.rate() == 0 ? kMaxDuration : local_timeout * kRatioOne / clock_.rate();
}

Micros Server::HeardMajorityAt(Micros now) const {
    const Micros heard_at = node_.HeardMajorityAt();
    // The node's clock advances only with inputs, so add the time since the last one.
    if (heard_at == node_.clock() || clock_.rate() == 0) return now;
    const Micros silence = node_.clock() - heard_at + clock_.At(now) - node_ticked_until_;
    return now - silence * kRatioOne / clock_.rate();
}

Input& Server::Take(bool run_timer_first) {
    RAFT_CHECK(!busy_ && queued() > 0);
    busy_ = true;
    timer_runs_first_ = run_timer_first;
    if (!run_timer_first) return queue_[queue_head_];
    timer_input_ = {{Input::Kind::kTimer, queue_[queue_head_].arrived_at}};
    return timer_input_;
}

void Server::Finish() {
    RAFT_CHECK(busy_);
    if (!timer_runs_first_) queue_head_ += 1;
    if (queue_head_ == queue_.size()) {
        queue_.clear();
        queue_head_ = 0;
    }
    busy_ = false;
    timer_runs_first_ = false;
    next_stage_ = Stage::kTake;
}

std::vector<UnansweredRequest> Server::TakeUnanswered() {
    std::vector<UnansweredRequest> unanswered = std::move(pending_requests_);
    pending_requests_.clear();
    for (std::size_t i = 0; i < queued(); ++i) {
        const Input& input = queued(i);
        if (input.kind == Input::Kind::kRequest)
            unanswered.push_back({input.argument, {}, input.origin});
    }
    if (current_input() != nullptr && current_input()->kind == Input::Kind::kRequest) {
        unanswered.push_back({current_input()->argument, {}, current_input()->origin});
    }
    for (const WaitingRead& read : waiting_reads_)
        unanswered.push_back({read.request_id, {}, read.origin});
    return unanswered;
}

void Server::LoseVolatile() {
    queue_.clear();
    queue_head_ = 0;
    busy_ = false;
    next_stage_ = Stage::kTake;
    timer_runs_first_ = false;
    ready_.Clear();
    deferred_messages_.clear();
    postponed_messages_.reset();
    pending_requests_.clear();
    waiting_reads_.clear();
    snapshot_queued_ = false;
    cause_events.lost_leader_message = 0;
    disk_.DiscardPendingWrites();
    LoadMachine();
}

void Server::LoadMachine() {
    state_machine_ = MachineFromSnapshot(disk_.durable().snapshot.get());
    apply_limit_index_ = state_machine_.last_applied();
}

ApplyResult Server::Apply(Index index, const Entry& entry, std::size_t sessions_max) {
    ApplyResult result = state_machine_.Apply(index, entry, sessions_max, node_.options().bugs);
    // After a restart, entries are applied again.
    while (!skipped_entries_.empty() && skipped_entries_.back().first.index >= index)
        skipped_entries_.pop_back();
    if (!AppliedEvent{.verdict = result.verdict}.skipped()) return result;
    const auto is_compacted = [&](const auto& skipped_entry) {
        return skipped_entry.first.index <= node_.log().base().index;
    };
    skipped_entries_.erase(skipped_entries_.begin(),
                           std::ranges::partition_point(skipped_entries_, is_compacted));
    skipped_entries_.emplace_back(EntryId{entry.term, index}, result.verdict);
    return result;
}

std::optional<ApplyVerdict> Server::WhySkipped(Index index) const {
    const auto found = std::ranges::lower_bound(
        skipped_entries_, index, {},
        [](const auto& skipped_entry) { return skipped_entry.first.index; });
    if (found == skipped_entries_.end() || found->first.index != index ||
        index > state_machine_.last_applied() || !node_.log().Matches(found->first))
        return std::nullopt;
    return found->second;
}

StateMachine Server::MachineAsOf(Index index, std::size_t sessions_max) const {
    StateMachine machine = MachineFromSnapshot(node_.snapshot().get());
    RAFT_CHECK(machine.last_applied() == node_.log().base().index);
    while (machine.last_applied() < index) {
        const Index next_index = machine.last_applied() + 1;
        machine.Apply(next_index, node_.log().At(next_index), sessions_max, node_.options().bugs);
    }
    return machine;
}

void Server::ForgetState() {
    SetObservedState(ObservedServerState::kFollower, {});
    state_known_ = false;
}

void Server::SetObservedState(std::optional<ObservedServerState> observed_state,
                              const GivenState& state) {
    if (observed_state && *observed_state < ObservedServerState::kCut) {
        up_ = observed_state != ObservedServerState::kDown;
        state_known_ = true;
    }
    disk_ = Disk(state.disk);
    node_.ForceState(state);
    node_.DiscardReady();
}

void Server::SetObservedMembers(std::shared_ptr<const Configuration> members) {
    const GivenState state{disk_.durable(), node_.commit_index(), node_.role()};
    node_ = Node(id(), std::move(members), node_.options(), /*seed=*/0);
    SetObservedState(std::nullopt, state);
}

}  // namespace raft::sim
