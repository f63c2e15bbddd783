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
    return !node.LeaderStickiness().has_value();
}

Micros ClockJumpOf(const NodeOptions& options, std::uint32_t bits) {
    const bool is_fast = (bits & 1U) != 0;
    const PartsPerMillion drift_bound = options.clock_drift_bound;
    if ((bits & 2U) != 0)
        return is_fast ? options.follower_lease_duration * drift_bound / kRatioOne
                       : options.follower_lease_duration;
    const Micros timeout = options.election_timeout_min;
    return is_fast ? timeout : (timeout * kRatioOne + drift_bound - 1) / drift_bound;
}

std::optional<Micros> UntilTransferTimeout(const Node& node) {
    const Leader* const leader = node.leading();
    if (leader == nullptr || !leader->transfer) return std::nullopt;
    return std::max<Micros>(leader->transfer->deadline - node.clock(), 0);
}

static void KeepRelevantEvents(const std::vector<raft::NodeEvent>& events, MoveOutput& output) {
    std::ranges::copy_if(events, std::back_inserter(output.events),
                         &SafetyMonitor::IsRelevantEvent);
}

std::optional<MembershipChange> ChangeTo(const Node& leader, std::uint32_t voter_mask) {
    std::vector<NodeId> new_voters;
    for (std::uint32_t i = 0; i < kExploredServersMax; ++i) {
        if ((voter_mask >> i & 1U) != 0) new_voters.push_back(NodeId{i + 1});
    }
    std::vector<NodeId> difference;
    std::ranges::set_symmetric_difference(new_voters, leader.configuration().voters,
                                          std::back_inserter(difference));
    if (difference.size() == 1) {
        return MembershipChange{
            Contains(new_voters, difference[0]) ? ChangeKind::kAddNow : ChangeKind::kRemove,
            difference[0]};
    }
    if (leader.options().membership_method != Membership::kJoint) return std::nullopt;
    return MembershipChange{ChangeKind::kReplace, {}, new_voters};
}

ReadMode ReadModeUnder(const NodeOptions& options) {
    if (!options.HasLeases()) return ReadMode::kReadIndex;
    return options.follower_lease_duration == 0 ? ReadMode::kLease : ReadMode::kFollowerLease;
}

// The index of the last write to `key` that any client can know to be done. It is an upper bound
// for a read that waits, since the client may have learned of the write after the read began.
static Index LastKnownWrite(const sim::Cluster& cluster, const std::string& key) {
    const Log& log = cluster.simulation().safety_monitor.committed_log();
    Index index = 0;
    for (const sim::Client& client : cluster.clients())
        index = std::max(index, client.newest_seen_entry.index);
    for (index = std::min(index, log.last_index()); index > log.base().index; --index) {
        const raft::LogCommand* const command = log.At(index).command();
        if (command != nullptr && command->operation.key == key) break;
    }
    return index;
}

Workload::Workload(const sim::Cluster& start, const Bounds& bounds)
    : bounds_(bounds), uses_sessions_(!start.options().node.bugs.Has(Bug::kRetryWithoutSession)) {
    if (!start.clients().empty()) initial_client_count_ = Number(start.clients().back().id);
    if (start.highest_term() > 0 || initial_client_count_ > 0)
        key_ = "key" + std::to_string(initial_client_count_ + 1);
    for (const sim::Request& request : start.requests()) {
        last_request_id_ = request.id;
        const bool is_from_load =
            request.is_generated_load && start.load().commands_per_second != 0;
        const bool is_local_read = request.read_mode && !sim::NeedsConfirmation(*request.read_mode);
        if (request.was_sent && !is_from_load && !is_local_read) AddSent(start, request);
    }
    for (const sim::Client& client : start.clients()) AddQueued(start, client);
}

void Workload::Add(WaitingRequest request) {
    truncated_ = waiting_requests_.size() == kWaitingRequestsMax;
    if (!truncated_) waiting_requests_.push_back(std::move(request));
}

void Workload::AddSent(const sim::Cluster& start, const sim::Request& request) {
    WaitingRequest waiting{request};
    if (request.read_mode && request.waiting())
        waiting.min_fresh_index = LastKnownWrite(start, request.key);
    std::vector<NodeId> recipients;
    for (const sim::RequestInTransit& held : start.simulation().clients.held_requests()) {
        if (held.request_id == request.id) recipients.push_back(held.server);
    }
    if (request.waiting() && !request.is_single_attempt) {
        waiting.max_arrivals =
            static_cast<std::uint8_t>(std::clamp<std::size_t>(recipients.size(), 1, 255));
        return Add(waiting);
    }
    for (const NodeId server : recipients) {
        waiting.only_recipient = server;
        Add(waiting);
    }
    // A read that its server already has does not arrive again, but its answer is checked.
    if (recipients.empty() && waiting.min_fresh_index > 0) {
        waiting.only_recipient = request.last_contacted_server;
        waiting.max_arrivals = 0;
        Add(waiting);
    }
}

// A session has one command under way at a time, and the first waits for the session to open.
void Workload::AddQueued(const sim::Cluster& start, const sim::Client& client) {
    const auto bit_of = [&](sim::RequestId id) {
        const auto position = PositionOf(id);
        return static_cast<std::uint8_t>(position ? 1U << *position : 0U);
    };
    std::uint8_t prerequisite_mask = 0;
    for (const WaitingRequest& waiting : waiting_requests_) {
        const bool opens_session =
            !waiting.only_recipient && waiting.request.client == client.id &&
            std::get_if<OpenSession>(waiting.request.payload.get()) != nullptr;
        if (opens_session) prerequisite_mask |= bit_of(waiting.request.id);
    }
    for (const sim::RequestId id : client.queued_requests) {
        const sim::Request* const request = start.simulation().clients.RequestOf(id);
        if (request != nullptr && !request->was_sent && prerequisite_mask != 0)
            Add({.request = *request, .prerequisite_mask = prerequisite_mask});
        prerequisite_mask = bit_of(id);
    }
}

std::optional<std::uint8_t> Workload::PositionOf(sim::RequestId id) const {
    for (std::size_t i = 0; i < waiting_requests_.size(); ++i) {
        if (waiting_requests_[i].request.id == id) return static_cast<std::uint8_t>(i);
    }
    return std::nullopt;
}

std::optional<std::uint8_t> Workload::BlockingPositionOf(sim::RequestId id) const {
    const auto position = PositionOf(id);
    const auto waits_for_request = [&](const WaitingRequest& request) {
        return (request.prerequisite_mask >> *position & 1) != 0;
    };
    return position && std::ranges::any_of(waiting_requests_, waits_for_request) ? position
                                                                                 : std::nullopt;
}

raft::LogCommand Workload::CommandAt(std::uint32_t number) const {
    const ClientId client{initial_client_count_ + 1 + number};
    if (number == 0 && bounds_.max_retries > 0) {
        return {{Operation::Kind::kIncrement, "n" + key_.substr(1), "", 1},
                client,
                uses_sessions_ ? 1U : 0U};
    }
    return {{Operation::Kind::kPut, key_, std::to_string(number + 1)}, client};
}

ClientId Workload::ReaderAt(std::uint32_t number) const {
    return ClientId{initial_client_count_ + 1 + bounds_.max_commands + number};
}

Replica::Replica(const sim::Server& server, const sim::Cluster& cluster, const Workload& workload)
    : node_(server.NodeAt(cluster.now())),
      disk_(server.disk()),
      state_machine_(server.state_machine()),
      up_(server.up()),
      fails_at_step_down_(cluster.options().fail_requests_on_step_down),
      sessions_max_(cluster.options().max_sessions),
      apply_until_index_(server.apply_limit_index()) {
    for (const sim::UnansweredRequest& pending : server.pending_requests()) {
        if (const auto position = workload.BlockingPositionOf(pending.request_id))
            blocking_entries_.push_back({pending.entry_id, *position});
    }
    for (const sim::WaitingRead& read : server.waiting_reads()) {
        if (const auto position = workload.PositionOf(read.request_id))
            reads_.push_back({read.request_id, read.read_index,
                              workload.waiting_requests()[*position].min_fresh_index, read.mode});
    }
}

void Replica::ForgetPending() {
    pending_entries_.clear();
    blocking_entries_.clear();
}

void Replica::RestoreMachine(const Snapshot* snapshot) {
    state_machine_ = sim::MachineFromSnapshot(snapshot);
    apply_until_index_ = state_machine_.last_applied();
    last_put_index_ = 0;
}

// As Servers::CompactLog.
void Replica::TakeSnapshot(Index index) {
    if (!node_.CanCompact(index)) return;
    StateMachine machine = index == state_machine_.last_applied()
                               ? state_machine_
                               : sim::MachineFromSnapshot(node_.snapshot().get());
    for (Index next = machine.last_applied() + 1; next <= index; ++next)
        machine.Apply(next, node_.log().At(next), sessions_max_, node_.options().bugs);
    node_.Compact(index, std::make_shared<const std::string>(machine.Save()), machine.Padding());
}

void Replica::Restart(MoveOutput& output) {
    node_.Restart(disk_.durable());
    KeepRelevantEvents(node_.TakeEvents(), output);
    RestoreMachine(disk_.durable().snapshot.get());
    up_ = true;
    ForgetPending();
    reads_.clear();
}

// As in Clients::ResendLastCommand, a retry opens no session if sessions can expire.
void Replica::Propose(raft::LogCommand command, bool is_retry) {
    const bool opens_session = command.serial != 0 && (!is_retry || sessions_max_ == 0);
    const auto payload = std::make_shared<const Payload>(std::move(command));
    const ProposeResult result = opens_session
                                     ? sim::ProposeWithOpening(node_, payload, sessions_max_)
                                     : node_.Propose(payload);
    if (result.accepted) pending_entries_.push_back(result.entry_id);
}

// As Clients::Propose and Clients::StartRead.
void Replica::Receive(const WaitingRequest& waiting, const Workload& workload) {
    const sim::Request& request = waiting.request;
    if (request.read_mode) {
        std::erase_if(reads_, [&](const OpenRead& read) { return read.id == request.id; });
        reads_.push_back({request.id, std::nullopt, waiting.min_fresh_index, *request.read_mode});
        return node_.Read(*request.read_mode, request.id);
    }
    // A queued command learns its session during the search. This assumes that it is the client's
    // current one, which `OmissionsOf` reports.
    const auto payload = request.was_sent || sessions_max_ == 0
                             ? request.payload
                             : sim::InSession(request.payload, node_.log().last_index());
    const ProposeResult result = request.opens_session
                                     ? sim::ProposeWithOpening(node_, payload, sessions_max_)
                                     : node_.Propose(payload);
    const auto position = workload.BlockingPositionOf(request.id);
    if (result.accepted && position) blocking_entries_.push_back({result.entry_id, *position});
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
            Propose(workload.CommandAt(move.argument), move.kind == Move::Kind::kRetry);
            if (!workload.tracks_replies()) pending_entries_.clear();
            return;
        case Move::Kind::kRead:
            reads_.push_back(
                {.id = kFirstExploredRead + move.argument, .mode = ReadModeUnder(options)});
            return node_.Read(ReadModeUnder(options), kFirstExploredRead + move.argument);
        case Move::Kind::kRequest:
            return Receive(workload.waiting_requests()[move.argument], workload);
        case Move::Kind::kChange:
            if (const auto change = ChangeTo(node_, move.argument)) node_.ChangeMembership(*change);
            return;
        case Move::Kind::kWait:
            return node_.Tick(ClockJumpOf(options, move.argument));
        case Move::Kind::kSnapshot:
            return TakeSnapshot(move.argument);
        case Move::Kind::kTransfer:
            node_.TransferLeadership(NodeId{move.argument + 1});
            return;
        case Move::Kind::kAbort:
            if (const auto time_left = UntilTransferTimeout(node_)) node_.Tick(*time_left);
            return;
        case Move::Kind::kCrash:
        case Move::Kind::kRestart:
            return Restart(output);
    }
}

MoveOutput Replica::ExecuteMove(const Move& move, const Message* message,
                                const Workload& workload) {
    MoveOutput output;
    if (!up_ && move.kind != Move::Kind::kRestart) return output;
    if (move.kind == Move::Kind::kRead) output.started_read_number = move.argument;
    if (move.kind == Move::Kind::kRequest) output.arrived_request_position = move.argument;
    Feed(move, message, workload, output);
    // As in Servers::RestartNow, apply-when-appended applies nothing until the next input.
    if (move.kind == Move::Kind::kCrash || move.kind == Move::Kind::kRestart) return output;
    Ready ready;
    for (bool is_first_ready = true;; is_first_ready = false) {
        node_.TakeReady(ready);
        KeepRelevantEvents(ready.events, output);
        std::ranges::move(ready.messages, std::back_inserter(output.sent_messages));
        for (const raft::NodeEvent& event : ready.events) {
            const auto* const role_change = std::get_if<RoleChanged>(&event);
            if (role_change != nullptr && role_change->from == Role::kLeader && fails_at_step_down_)
                ForgetPending();
            if (!is_first_ready &&
                (role_change != nullptr || std::holds_alternative<CommitAdvanced>(event)))
                output.changed_by_write = true;
        }
        Apply(ready, workload, output);
        if (is_first_ready)
            output.visible_before_write =
                ready.must_save() &&
                (!output.sent_messages.empty() || !output.uncommitted_applied_indexes.empty());
        if (move.crashes_before_write) return output;
        std::ranges::move(ready.messages_after_persist, std::back_inserter(output.sent_messages));
        if (!ready.must_save()) return output;
        disk_.Add({ready.write_number, ready.hard_state, ready.snapshot, ready.first_changed_index,
                   ready.entries});
        node_.Saved(disk_.FinishAll().write_number);
    }
}

void Replica::Apply(const Ready& ready, const Workload& workload, MoveOutput& output) {
    const Log& log = node_.log();
    const bool answers_by_index = node_.options().bugs.Has(Bug::kAnswerByIndex);
    // An entry that was overwritten, or replaced by an installed snapshot, gets no answer.
    const auto is_replaced = [&](EntryId entry) {
        return entry.index <= log.base().index || (!log.Matches(entry) && !answers_by_index);
    };
    std::erase_if(pending_entries_, is_replaced);
    std::erase_if(blocking_entries_,
                  [&](const BlockingEntry& blocking) { return is_replaced(blocking.entry); });
    if (ready.must_restore_snapshot) RestoreMachine(ready.snapshot.get());
    if (ready.last_apply_index != 0) apply_until_index_ = ready.last_apply_index;
    for (const ReadState& state : ready.reads) {
        const auto open_read = std::ranges::find(reads_, state.read_id, &OpenRead::id);
        if (open_read == reads_.end()) continue;
        open_read->read_index = state.read_index;
        if (state.failed) reads_.erase(open_read);
    }
    for (OpenRead& read : reads_) {
        if (read.read_index)
            read.read_index = IndexToAwait(read.mode, *read.read_index, log.last_index());
    }
    while (state_machine_.last_applied() < std::min(apply_until_index_, log.last_index())) {
        const Index index = state_machine_.last_applied() + 1;
        const Entry& entry = log.At(index);
        const ApplyResult result =
            state_machine_.Apply(index, entry, sessions_max_, node_.options().bugs);
        node_.Applied(index);
        if (index > node_.commit_index()) output.uncommitted_applied_indexes.push_back(index);
        const bool is_put =
            entry.command() != nullptr && entry.command()->operation.key == workload.key();
        const bool was_answered = std::erase(pending_entries_, EntryId{entry.term, index}) > 0;
        const bool was_misanswered =
            answers_by_index &&
            std::erase_if(pending_entries_, [&](EntryId id) { return id.index == index; }) > 0;
        if (is_put) last_put_index_ = index;
        if (was_misanswered) output.has_stale_answer = true;
        if (was_answered && is_put) output.acknowledged_put_index = index;
        if (was_answered && !is_put && !output.increment_result)
            output.increment_result = result.value;
        std::erase_if(blocking_entries_, [&](const BlockingEntry& blocking) {
            if (blocking.entry.index != index) return false;
            if (result.verdict == ApplyVerdict::kExpired) {
                output.session_expired = true;
            } else {
                output.answered_request_mask |=
                    static_cast<std::uint8_t>(1U << blocking.request_position);
            }
            return true;
        });
        AnswerReads(workload, output);
    }
    AnswerReads(workload, output);
}

void Replica::AnswerReads(const Workload& workload, MoveOutput& output) {
    std::erase_if(reads_, [&](const OpenRead& read) {
        if (!read.read_index || *read.read_index > state_machine_.last_applied()) return false;
        if (read.id >= kFirstExploredRead) {
            ReadAnswer answer{static_cast<std::uint32_t>(read.id - kFirstExploredRead),
                              last_put_index_};
            const auto& values = state_machine_.values();
            if (const auto found = values.find(workload.key()); found != values.end())
                answer.value = found->second;
            output.read_answers.push_back(std::move(answer));
        }
        if (state_machine_.last_applied() < read.min_fresh_index) output.has_stale_answer = true;
        return true;
    });
}

void Replica::AddTo(Fingerprint& fingerprint) const {
    fingerprint.Add(node_, up_, disk_.durable().hard_state.voted_for, last_put_index_,
                    pending_entries_.size());
    if (const Term term = disk_.durable().hard_state.term; term != node_.current_term())
        fingerprint.Add(term);  // The bug forget-term.
    // Between moves, the disk and the state machine follow from a complete log. That they also
    // agree with a snapshot is something to check, not to assume.
    if (node_.snapshot() != nullptr) {
        fingerprint.Add(disk_.durable().log, disk_.durable().snapshot,
                        state_machine_.last_applied(), state_machine_.Save());
    }
    for (const EntryId entry : pending_entries_) fingerprint.Add(entry);
    for (const BlockingEntry& blocking : blocking_entries_)
        fingerprint.Add(blocking.entry, blocking.request_position);
    for (const OpenRead& read : reads_)
        fingerprint.Add(read.id, read.read_index.value_or(kNumberMax));
}

}  // namespace raft::verify
