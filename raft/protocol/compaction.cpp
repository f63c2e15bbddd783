// Log compaction: taking a snapshot, and both sides of InstallSnapshot (§7, Figure 13; dissertation
// §5.1, Figure 5.3).
#include <algorithm>
#include <utility>

#include "raft/base/check.h"
#include "raft/protocol/node.h"
#include "raft/protocol/state_machine.h"

namespace raft {

namespace {

ProgressReason JudgeChunkReply(const Progress& progress, const InstallSnapshotReply& reply) {
    const bool current = progress.state == ProgressState::kSnapshot &&
                         reply.round >= progress.reset_round &&
                         progress.sending->last_included.index == reply.last_included_index &&
                         reply.stored <= progress.sending->data->size();
    if (!current) return ProgressReason::kChunkOutOfDate;
    if (reply.done) return ProgressReason::kInstalled;
    if (reply.stored > progress.stored) return ProgressReason::kChunkStored;
    // A follower that restarted has lost its partial snapshot, so the offset can also move back.
    if (!reply.success && reply.stored < progress.stored) return ProgressReason::kChunkStored;
    return ProgressReason::kChunkKnown;
}

}  // namespace

// ---- The receiver ----

// Figure 13, InstallSnapshot RPC, receiver implementation.
void Node::HandleInstallSnapshot(const Message& message, const InstallSnapshot& request) {
    using enum SnapshotVerdict;
    const EntryId last = request.last_included;

    // 1. Reject a request from an earlier term. As in ReplyFalse, the reply echoes nothing.
    if (message.term < current_term_) {
        EmitChunk(message, request, kStaleTerm, 0);
        return SendAfterPersist(message.from, InstallSnapshotReply{});
    }

    // Not in Figure 13: drop an invalid request, and skip a chunk that is not the next one needed.
    const SnapshotVerdict verdict = JudgeChunk(message, request);
    if (verdict == kFromOwnTerm || verdict == kInvalidRequest) {
        return EmitChunk(message, request, verdict, 0);
    }
    RecognizeLeader(message.from);
    if (verdict != kStored) return ReplyToChunk(message, request, verdict);

    // 2. Start a new snapshot if this is the first chunk. It replaces any older partial one.
    if (!ContinuesSnapshot(message, last)) incoming_ = PartialSnapshot{message.from, last, {}};

    // 3. Write the data at its offset, which JudgeChunk has checked to be the end.
    if (request.data != nullptr) incoming_->data += *request.data;

    // 4. Unless this is the last chunk, acknowledge it and stop here.
    if (!request.done) return ReplyToChunk(message, request, kStored);

    // 5. Complete the snapshot, and check it before discarding anything. SetSnapshot saves it.
    const std::shared_ptr<const Snapshot> snapshot = CompleteSnapshot(request);
    const std::uint64_t size = snapshot->data->size();
    const bool readable = StateMachine::Restored(*snapshot->data, last.index).has_value();
    EmitChunk(message, request, readable ? kInstalled : kUnreadable, size);
    if (!readable) return;

    if (log_.Matches(last)) {
        // 6. If the log has the snapshot's last included entry, retain the entries that follow it.
        DiscardLogThrough(last.index);
    } else {
        // 7. Otherwise no entry of the log can be kept.
        DiscardEntireLog(last);
    }

    // 8. Load the snapshot's configuration and reset the state machine. Unlike Figure 13 this also
    //    follows step 6, because the entries discarded there have not all been applied.
    SetSnapshot(snapshot);
    ResetStateMachine();
    Acknowledge(message.from, InstallSnapshotReply{.success = true,
                                                   .last_included_index = last.index,
                                                   .stored = size,
                                                   .done = true,
                                                   .round = request.round});
}

// Returns kStored if the chunk should be stored, and otherwise the reason not to.
SnapshotVerdict Node::JudgeChunk(const Message& message, const InstallSnapshot& request) const {
    const EntryId last = request.last_included;
    if (leading() != nullptr) return SnapshotVerdict::kFromOwnTerm;
    if (last.term == 0 || last.index == 0 || last.term > message.term) {
        return SnapshotVerdict::kInvalidRequest;
    }
    if (last.index <= commit_index_) return SnapshotVerdict::kNotNeeded;
    // Terms never decrease along a log.
    if (last.term < *log_.TermAt(commit_index_)) return SnapshotVerdict::kInvalidRequest;
    // The receiver cannot supply a missing configuration: those in its log may be uncommitted.
    if (request.config == nullptr || request.config->voters.empty()) {
        return SnapshotVerdict::kInvalidRequest;
    }
    const bool superseded = incoming_.has_value() && incoming_->leader == message.from &&
                            last.index < incoming_->last_included.index;
    if (superseded) return SnapshotVerdict::kOlder;
    const std::uint64_t stored = ContinuesSnapshot(message, last) ? incoming_->data.size() : 0;
    return request.offset == stored ? SnapshotVerdict::kStored : SnapshotVerdict::kWrongOffset;
}

// Whether a chunk belongs to the partial snapshot in incoming_.
bool Node::ContinuesSnapshot(const Message& message, EntryId last_included) const {
    return incoming_.has_value() && incoming_->leader == message.from &&
           incoming_->last_included == last_included;
}

// Replies to a chunk that did not complete a snapshot.
void Node::ReplyToChunk(const Message& message, const InstallSnapshot& request,
                        SnapshotVerdict verdict) {
    using enum SnapshotVerdict;
    InstallSnapshotReply reply;
    reply.success = verdict != kWrongOffset && verdict != kOlder;
    reply.last_included_index = request.last_included.index;
    reply.stored = ContinuesSnapshot(message, request.last_included) ? incoming_->data.size() : 0;
    reply.done = verdict == kNotNeeded;
    reply.round = request.round;
    EmitChunk(message, request, verdict, reply.stored);
    Acknowledge(message.from, reply);
}

// Turns incoming_ into a Snapshot. `request` is its last chunk.
std::shared_ptr<const Snapshot> Node::CompleteSnapshot(const InstallSnapshot& request) {
    auto data = std::make_shared<const std::string>(std::move(incoming_->data));
    incoming_.reset();
    return std::make_shared<const Snapshot>(Snapshot{request.last_included, request.config,
                                                     request.last_included.index, std::move(data)});
}

// Asks the caller to load snapshot_, all of whose entries are committed.
void Node::ResetStateMachine() {
    const EntryId last = snapshot_->last_included;
    Emit(CommitAdvanced{CommitReason::kSnapshot, commit_index_, last.index, last.term});
    commit_index_ = last.index;
    last_applied_ = last.index;
    last_applying_ = last.index;
    ready_.restore = true;
}

std::optional<std::uint64_t> Node::stored_chunks() const {
    if (!incoming_.has_value()) return std::nullopt;
    return incoming_->data.size();
}

// ---- Replacing the log with a snapshot (Figure 12) ----

bool Node::CanCompact(Index index) const {
    if (index <= log_.base().index || index > std::min(commit_index_, last_applied_)) return false;
    // A snapshot includes the configuration as of its last entry (§7). The initial configuration is
    // in no log entry, so a server that joined later does not know it.
    return !ConfigurationAsOf(index).configuration->voters.empty();
}

void Node::Compact(Index index, std::shared_ptr<const std::string> data) {
    RAFT_CHECK(CanCompact(index) && data != nullptr);
    ApplyConfiguration();  // A variant: the snapshot must not overtake a configuration that is due.
    const EntryId last{*log_.TermAt(index), index};
    const IndexedConfiguration& config = ConfigurationAsOf(index);
    Emit(SnapshotTaken{last, data->size()});
    DiscardLogThrough(index);
    SetSnapshot(std::make_shared<const Snapshot>(
        Snapshot{last, config.configuration, config.index, std::move(data)}));
}

void Node::DiscardLogThrough(Index last) {
    const Index first = log_.first_index();
    log_.CompactTo(last);
    // Unsaved entries up to `last` reach the disk as part of the snapshot.
    if (first_unsaved_.has_value() && *first_unsaved_ <= last) {
        first_unsaved_.reset();
        if (!log_.empty()) first_unsaved_ = log_.first_index();
    }
    EmitLogChange(LogReason::kCompacted, first, last);
}

void Node::DiscardEntireLog(EntryId base) {
    const Index first = log_.first_index();
    const Index last = log_.last_index();
    log_.ResetTo(base);
    first_unsaved_.reset();
    saved_index_ = 0;
    EmitLogChange(LogReason::kInstalled, first, last);
}

// Saves `snapshot` and loads its configuration. Call after discarding the log that it replaces.
void Node::SetSnapshot(std::shared_ptr<const Snapshot> snapshot) {
    slice_ = {};
    snapshot_ = std::move(snapshot);
    snapshot_unsaved_ = true;

    const IndexedConfiguration before = InEffect();
    std::erase_if(configurations_, [&](const IndexedConfiguration& config) {
        return config.index < log_.first_index() || config.index > log_.last_index();
    });
    configurations_.insert(configurations_.begin(),
                           {snapshot_->configuration_index, snapshot_->configuration});
    // A discarded entry can have held a different configuration at the same index.
    if (configuration_index() != before.index || configuration() != *before.configuration)
        AfterConfigurationChange(ConfigurationReason::kSnapshot);
}

// ---- The sender ----

void Node::SendSnapshot(Progress& progress) {
    if (progress.state == ProgressState::kSnapshot) return;
    RAFT_CHECK(snapshot_ != nullptr);
    progress.BeginSnapshot(snapshot_);
    EmitSnapshotProgress(progress, ProgressReason::kNeedsSnapshot, snapshot_->last_included.index,
                         snapshot_->data->size());
    SendChunk(progress);
}

// Sends the chunk that starts at progress.stored.
void Node::SendChunk(Progress& progress) {
    const Snapshot& snapshot = *progress.sending;
    const std::uint64_t left = snapshot.data->size() - progress.stored;
    const std::uint64_t size =
        options_.chunk == 0 ? left : std::min<std::uint64_t>(left, options_.chunk);
    InstallSnapshot request;
    request.last_included = snapshot.last_included;
    request.offset = progress.stored;
    request.data =
        size == snapshot.data->size()
            ? snapshot.data
            : std::make_shared<const std::string>(snapshot.data->substr(progress.stored, size));
    request.done = size == left;
    request.config = snapshot.configuration;
    request.round = leader_state().round;
    progress.chunk_sent = true;
    Send(progress.id, std::move(request));
}

// Sends a heartbeat, or resends the current chunk if it has gone a whole round without a reply.
void Node::HeartbeatDuringSnapshot(Progress& progress) {
    if (!progress.chunk_sent) {
        EmitSnapshotProgress(progress, ProgressReason::kChunkResent,
                             progress.sending->last_included.index, progress.sending->data->size());
        return SendChunk(progress);
    }
    progress.chunk_sent = false;
    // prevLogIndex is 0, where the consistency check cannot fail.
    Send(progress.id, AppendEntries{.round = leader_state().round});
}

void Node::HandleInstallSnapshotReply(const Message& message, const InstallSnapshotReply& reply) {
    if (leading() == nullptr) return Ignore(message, IgnoreReason::kNotLeader);
    Progress* const progress = ProgressOf(message.from);
    if (progress == nullptr) return Ignore(message, IgnoreReason::kUnknownPeer);
    RecordReply(*progress, reply.round);

    const ProgressReason reason = JudgeChunkReply(*progress, reply);
    const std::uint64_t total = progress->sending == nullptr ? 0 : progress->sending->data->size();
    if (reason == ProgressReason::kChunkStored) progress->stored = reply.stored;
    if (reason == ProgressReason::kInstalled) progress->OnAccepted(reply.last_included_index);
    EmitSnapshotProgress(*progress, reason, reply.last_included_index, total);
    if (reason == ProgressReason::kChunkStored) SendChunk(*progress);
    if (reason == ProgressReason::kInstalled) AfterMatch(*progress);
    ConfirmReads();
}

}  // namespace raft
