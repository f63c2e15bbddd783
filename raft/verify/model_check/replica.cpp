// Step, persist, send and apply, as in raft/sim/cluster/server_stages.cpp, but without simulated
// time or cluster events.
#include "raft/verify/model_check/replica.h"

#include <algorithm>
#include <iterator>
#include <memory>
#include <utility>

namespace raft::verify {

// Above the numbers of the reads that were there before the search.
constexpr std::uint64_t kFirstExploredRead = std::uint64_t{1} << 40U;

bool TimerCanFire(const Node& node) {
    const NodeOptions& options = node.options();
    if (!options.HasLeases() || options.bugs.Has(Bug::kIgnoreHeartbeats)) return true;
    return node.LeaderStickiness().value_or(VoteVerdict::kLeaderNamed) == VoteVerdict::kLeaderNamed;
}

Micros ClockJumpOf(const NodeOptions& options, std::uint32_t bits) {
    const bool fast = (bits & 1U) != 0;
    const PartsPerMillion drift = options.clock_drift_bound;
    if ((bits & 2U) != 0) return fast ? options.lease * drift / kRatioOne : options.lease;
    const Micros timeout = options.election_timeout_min;
    return fast ? timeout : (timeout * kRatioOne + drift - 1) / drift;
}

std::optional<Micros> UntilTransferTimeout(const Node& node) {
    const Leader* const leader = node.leading();
    if (leader == nullptr || !leader->transfer) return std::nullopt;
    return std::max<Micros>(leader->transfer->until - node.clock(), 0);
}

static void KeepRelevantEvents(const std::vector<raft::NodeEvent>& events, MoveOutput& output) {
    std::ranges::copy_if(events, std::back_inserter(output.events),
                         &SafetyMonitor::IsRelevantEvent);
}

std::optional<MembershipChange> ChangeTo(const Node& leader, std::uint32_t voters) {
    std::vector<NodeId> wanted;
    for (std::uint32_t i = 0; i < kExploredServersMax; ++i) {
        if ((voters >> i & 1U) != 0) wanted.push_back(NodeId{i + 1});
    }
    std::vector<NodeId> difference;
    std::ranges::set_symmetric_difference(wanted, leader.configuration().voters,
                                          std::back_inserter(difference));
    if (difference.size() == 1) {
        return MembershipChange{
            Contains(wanted, difference[0]) ? ChangeKind::kAddNow : ChangeKind::kRemove,
            difference[0]};
    }
    if (leader.options().membership != Membership::kJoint) return std::nullopt;
    return MembershipChange{ChangeKind::kReplace, {}, wanted};
}

ReadMode ReadModeUnder(const NodeOptions& options) {
    if (!options.HasLeases()) return ReadMode::kReadIndex;
    return options.lease == 0 ? ReadMode::kLease : ReadMode::kFollowerLease;
}

// The index of the last write to `key` that any client can know to be done. It is an upper bound
// for a read that waits, since the client may have learned of the write after the read began.
static Index LastKnownWrite(const sim::Cluster& cluster, const std::string& key) {
    const Log& log = cluster.simulation().safety.committed();
    Index index = 0;
    for (const sim::Client& client : cluster.clients()) index = std::max(index, client.seen.index);
    for (index = std::min(index, log.last_index()); index > log.base().index; --index) {
        const raft::LogCommand* const command = log.At(index).command();
        if (command != nullptr && command->operation.key == key) break;
    }
    return index;
}

Workload::Workload(const sim::Cluster& start, const Bounds& bounds)
    : bounds_(bounds), sessions_(!start.options().node.bugs.Has(Bug::kRetryWithoutSession)) {
    if (!start.clients().empty()) clients_ = Number(start.clients().back().id);
    if (start.highest_term() > 0 || clients_ > 0) key_ = "key" + std::to_string(clients_ + 1);
    for (const sim::Request& request : start.requests()) {
        last_request_ = request.id;
        const bool of_load = request.load && start.load().per_second != 0;
        const bool local = request.read && !sim::NeedsConfirmation(*request.read);
        if (request.asked && !of_load && !local) AddSent(start, request);
    }
    for (const sim::Client& client : start.clients()) AddQueued(start, client);
}

void Workload::Add(WaitingRequest request) {
    truncated_ = waiting_.size() == kWaitingRequestsMax;
    if (!truncated_) waiting_.push_back(std::move(request));
}

void Workload::AddSent(const sim::Cluster& start, const sim::Request& request) {
    WaitingRequest waiting{request};
    if (request.read && request.waiting())
        waiting.oldest_state = LastKnownWrite(start, request.key);
    std::vector<NodeId> copies;
    for (const sim::HeldRequest& held : start.simulation().clients.held()) {
        if (held.request == request.id) copies.push_back(held.server);
    }
    if (request.waiting() && !request.once) {
        waiting.arrivals =
            static_cast<std::uint8_t>(std::clamp<std::size_t>(copies.size(), 1, 255));
        return Add(waiting);
    }
    for (const NodeId server : copies) {
        waiting.only_to = server;
        Add(waiting);
    }
    // A read that its server already has does not arrive again, but its answer is checked.
    if (copies.empty() && waiting.oldest_state > 0) {
        waiting.only_to = request.server;
        waiting.arrivals = 0;
        Add(waiting);
    }
}

// A session has one command under way at a time, and the first waits for the session to open.
void Workload::AddQueued(const sim::Cluster& start, const sim::Client& client) {
    const auto bit_of = [&](sim::RequestId id) {
        const auto position = PositionOf(id);
        return static_cast<std::uint8_t>(position ? 1U << *position : 0U);
    };
    std::uint8_t after = 0;
    for (const WaitingRequest& waiting : waiting_) {
        const bool opens = !waiting.only_to && waiting.request.client == client.id &&
                           std::get_if<OpenSession>(waiting.request.payload.get()) != nullptr;
        if (opens) after |= bit_of(waiting.request.id);
    }
    for (const sim::RequestId id : client.queue) {
        const sim::Request* const request = start.simulation().clients.RequestOf(id);
        if (request != nullptr && !request->asked && after != 0)
            Add({.request = *request, .after = after});
        after = bit_of(id);
    }
}

std::optional<std::uint8_t> Workload::PositionOf(sim::RequestId id) const {
    for (std::size_t i = 0; i < waiting_.size(); ++i) {
        if (waiting_[i].request.id == id) return static_cast<std::uint8_t>(i);
    }
    return std::nullopt;
}

std::optional<std::uint8_t> Workload::BlockingPositionOf(sim::RequestId id) const {
    const auto position = PositionOf(id);
    const auto follows = [&](const WaitingRequest& request) {
        return (request.after >> *position & 1) != 0;
    };
    return position && std::ranges::any_of(waiting_, follows) ? position : std::nullopt;
}

raft::LogCommand Workload::CommandAt(std::uint32_t number) const {
    const ClientId client{clients_ + 1 + number};
    if (number == 0 && bounds_.retries > 0) {
        return {{Operation::Kind::kIncrement, "n" + key_.substr(1), "", 1},
                client,
                sessions_ ? 1U : 0U};
    }
    return {{Operation::Kind::kPut, key_, std::to_string(number + 1)}, client};
}

ClientId Workload::ReaderAt(std::uint32_t number) const {
    return ClientId{clients_ + 1 + bounds_.commands + number};
}

Replica::Replica(const sim::Server& server, const sim::Cluster& cluster, const Workload& workload)
    : node_(server.node()),
      disk_(server.disk()),
      machine_(server.machine()),
      up_(server.up()),
      restarts_fresh_(cluster.options().restart_fresh),
      fails_at_step_down_(cluster.options().error_at_step_down),
      sessions_max_(cluster.options().sessions),
      apply_until_(server.apply_until()) {
    if (up_ && server.TimeSinceLastTick(cluster.now()) > 0)
        node_.Tick(server.TimeSinceLastTick(cluster.now()));
    for (const sim::UnansweredRequest& pending : server.pending()) {
        if (const auto position = workload.BlockingPositionOf(pending.request))
            blocking_.push_back({pending.entry, *position});
    }
    for (const sim::WaitingRead& read : server.reads()) {
        if (const auto position = workload.PositionOf(read.request))
            reads_.push_back(
                {read.request, read.index, workload.waiting()[*position].oldest_state, read.mode});
    }
}

void Replica::ForgetPending() {
    pending_.clear();
    blocking_.clear();
}

void Replica::RestoreMachine(const Snapshot* snapshot) {
    machine_ = sim::MachineFromSnapshot(snapshot);
    apply_until_ = machine_.last_applied();
    last_put_ = 0;
}

// As Servers::CompactLog.
void Replica::TakeSnapshot(Index index) {
    if (!node_.CanCompact(index)) return;
    StateMachine machine = index == machine_.last_applied()
                               ? machine_
                               : sim::MachineFromSnapshot(node_.snapshot().get());
    for (Index next = machine.last_applied() + 1; next <= index; ++next)
        machine.Apply(next, node_.log().At(next), sessions_max_);
    node_.Compact(index, std::make_shared<const std::string>(machine.Save()));
}

void Replica::Restart(MoveOutput& output) {
    if (restarts_fresh_) disk_.Wipe();
    node_.Restart(disk_.durable());
    KeepRelevantEvents(node_.TakeEvents(), output);
    RestoreMachine(disk_.durable().snapshot.get());
    up_ = true;
    ForgetPending();
    reads_.clear();
}

// As in Clients::Repeat, a retry opens no session if sessions can expire.
void Replica::Propose(raft::LogCommand command, bool retry) {
    const bool opens = command.serial != 0 && (!retry || sessions_max_ == 0);
    const auto payload = std::make_shared<const Payload>(std::move(command));
    const ProposeResult result =
        opens ? sim::ProposeWithOpening(node_, payload, sessions_max_) : node_.Propose(payload);
    if (result.accepted) pending_.push_back(result.entry);
}

// As Clients::Propose and Clients::StartRead.
void Replica::Receive(const WaitingRequest& waiting, const Workload& workload) {
    const sim::Request& request = waiting.request;
    if (request.read) {
        std::erase_if(reads_, [&](const OpenRead& read) { return read.id == request.id; });
        reads_.push_back({request.id, std::nullopt, waiting.oldest_state, *request.read});
        return node_.Read(*request.read, request.id);
    }
    // A queued command learns its session during the search. This assumes that it is the client's
    // current one, which `OmissionsOf` reports.
    const auto payload = request.asked || sessions_max_ == 0
                             ? request.payload
                             : sim::InSession(request.payload, node_.log().last_index());
    const ProposeResult result = request.opens_session
                                     ? sim::ProposeWithOpening(node_, payload, sessions_max_)
                                     : node_.Propose(payload);
    const auto position = workload.BlockingPositionOf(request.id);
    if (result.accepted && position) blocking_.push_back({result.entry, *position});
}

void Replica::Feed(const Move& move, const Message* message, const Workload& workload,
                   MoveOutput& output) {
    const NodeOptions& options = node_.options();
    switch (move.kind) {
        case Move::Kind::kDeliver:
            return node_.Step(*message);
        case Move::Kind::kTimeout:
            if (TimerCanFire(node_)) node_.Campaign(RoleReason::kManualCampaign);
            return;
        case Move::Kind::kHeartbeat:
            return node_.Heartbeat();
        case Move::Kind::kCommand:
        case Move::Kind::kRetry:
            Propose(workload.CommandAt(move.number), move.kind == Move::Kind::kRetry);
            if (!workload.tracks_replies()) pending_.clear();
            return;
        case Move::Kind::kRead:
            reads_.push_back(
                {.id = kFirstExploredRead + move.number, .mode = ReadModeUnder(options)});
            return node_.Read(ReadModeUnder(options), kFirstExploredRead + move.number);
        case Move::Kind::kRequest:
            return Receive(workload.waiting()[move.number], workload);
        case Move::Kind::kChange:
            if (const auto change = ChangeTo(node_, move.number)) node_.ChangeMembership(*change);
            return;
        case Move::Kind::kWait:
            return node_.Tick(ClockJumpOf(options, move.number));
        case Move::Kind::kSnapshot:
            return TakeSnapshot(move.number);
        case Move::Kind::kTransfer:
            node_.TransferLeadership(NodeId{move.number + 1});
            return;
        case Move::Kind::kAbort:
            if (const auto left = UntilTransferTimeout(node_)) node_.Tick(*left);
            return;
        case Move::Kind::kCrash:
        case Move::Kind::kRestart:
            return Restart(output);
    }
}

MoveOutput Replica::Take(const Move& move, const Message* message, const Workload& workload) {
    MoveOutput output;
    if (!up_ && move.kind != Move::Kind::kRestart) return output;
    if (move.kind == Move::Kind::kRead) output.asked = move.number;
    if (move.kind == Move::Kind::kRequest) output.arrived = move.number;
    Feed(move, message, workload, output);
    // As in Servers::RestartNow, apply-when-appended applies nothing until the next input.
    if (move.kind == Move::Kind::kCrash || move.kind == Move::Kind::kRestart) return output;
    Ready ready;
    for (bool first = true;; first = false) {
        node_.TakeReady(ready);
        KeepRelevantEvents(ready.events, output);
        std::ranges::move(ready.messages, std::back_inserter(output.sent));
        for (const raft::NodeEvent& event : ready.events) {
            const auto* const role = std::get_if<RoleChanged>(&event);
            if (role != nullptr && role->from == Role::kLeader && fails_at_step_down_)
                ForgetPending();
            if (!first && (role != nullptr || std::holds_alternative<CommitAdvanced>(event)))
                output.changed_by_write = true;
        }
        Apply(ready, workload, output);
        if (first)
            output.visible_before_write =
                ready.must_save() && (!output.sent.empty() || !output.applied_uncommitted.empty());
        if (move.torn) return output;
        std::ranges::move(ready.messages_after_persist, std::back_inserter(output.sent));
        if (!ready.must_save() && !node_.configuration_due()) return output;
        node_.ApplyConfiguration();
        if (!ready.must_save()) continue;
        disk_.Add({ready.write_number, ready.hard_state, ready.snapshot, ready.first_changed,
                   ready.entries});
        node_.Saved(disk_.FinishAll().number);
    }
}

void Replica::Apply(const Ready& ready, const Workload& workload, MoveOutput& output) {
    const Log& log = node_.log();
    const bool by_index = node_.options().bugs.Has(Bug::kAnswerByIndex);
    // An entry that was overwritten, or replaced by an installed snapshot, gets no answer.
    const auto is_replaced = [&](EntryId entry) {
        return entry.index <= log.base().index || (!log.Matches(entry) && !by_index);
    };
    std::erase_if(pending_, is_replaced);
    std::erase_if(blocking_,
                  [&](const BlockingEntry& blocking) { return is_replaced(blocking.entry); });
    if (ready.restore) RestoreMachine(ready.snapshot.get());
    if (ready.apply_last != 0) apply_until_ = ready.apply_last;
    for (const ReadState& state : ready.reads) {
        const auto open = std::ranges::find(reads_, state.read, &OpenRead::id);
        if (open == reads_.end()) continue;
        open->index = state.index;
        if (state.failed) reads_.erase(open);
    }
    for (OpenRead& read : reads_) {
        if (read.index) read.index = IndexToAwait(read.mode, *read.index, log.last_index());
    }
    while (machine_.last_applied() < std::min(apply_until_, log.last_index())) {
        const Index index = machine_.last_applied() + 1;
        const Entry& entry = log.At(index);
        const ApplyResult result = machine_.Apply(index, entry, sessions_max_);
        node_.Applied(index);
        if (index > node_.commit_index()) output.applied_uncommitted.push_back(index);
        const bool is_put =
            entry.command() != nullptr && entry.command()->operation.key == workload.key();
        const bool answered = std::erase(pending_, EntryId{entry.term, index}) > 0;
        const bool misanswered =
            by_index && std::erase_if(pending_, [&](EntryId id) { return id.index == index; }) > 0;
        if (is_put) last_put_ = index;
        if (misanswered) output.stale = true;
        if (answered && is_put) output.written = index;
        if (answered && !is_put && !output.counted) output.counted = result.value;
        std::erase_if(blocking_, [&](const BlockingEntry& blocking) {
            if (blocking.entry.index != index) return false;
            if (result.verdict == ApplyVerdict::kExpired) {
                output.expired = true;
            } else {
                output.answered |= static_cast<std::uint8_t>(1U << blocking.position);
            }
            return true;
        });
        AnswerReads(workload, output);
    }
    AnswerReads(workload, output);
}

void Replica::AnswerReads(const Workload& workload, MoveOutput& output) {
    std::erase_if(reads_, [&](const OpenRead& read) {
        if (!read.index || *read.index > machine_.last_applied()) return false;
        if (read.id >= kFirstExploredRead) {
            ReadAnswer answer{static_cast<std::uint32_t>(read.id - kFirstExploredRead), last_put_};
            const auto& values = machine_.values();
            if (const auto found = values.find(workload.key()); found != values.end())
                answer.value = found->second;
            output.read.push_back(std::move(answer));
        }
        if (machine_.last_applied() < read.oldest_state) output.stale = true;
        return true;
    });
}

void Replica::AddTo(Fingerprint& fingerprint) const {
    fingerprint.Add(node_, up_, disk_.durable().hard.vote, last_put_, pending_.size());
    if (const Term term = disk_.durable().hard.term; term != node_.current_term())
        fingerprint.Add(term);  // The bug forget-term.
    // Between moves, the disk and the state machine follow from a complete log. That they also
    // agree with a snapshot is something to check, not to assume.
    if (node_.snapshot() != nullptr) {
        fingerprint.Add(disk_.durable().log, disk_.durable().snapshot, machine_.last_applied(),
                        machine_.Save());
    }
    for (const EntryId entry : pending_) fingerprint.Add(entry);
    for (const BlockingEntry& blocking : blocking_)
        fingerprint.Add(blocking.entry, blocking.position);
    for (const OpenRead& read : reads_) fingerprint.Add(read.id, read.index.value_or(kNumberMax));
}

}  // namespace raft::verify
