// Log compaction: taking a snapshot, and both sides of InstallSnapshot (§7, Figure 13; dissertation
// §5.1, Figure 5.3). snapshot_transfer.h splits and reassembles the chunks.
#include <algorithm>
#include <utility>

#include "raft/base/check.h"
#include "raft/protocol/node.h"
#include "raft/protocol/trace.h"

namespace raft {

// ---- The receiver ----

// Figure 13, InstallSnapshot RPC, receiver implementation.
void Node::HandleInstallSnapshot(const Message& message, const InstallSnapshot& request) {
    using enum SnapshotVerdict;
    const EntryId last_included = request.last_included;

    // 1. Reject a request from an earlier term. As in ReplyFalse, the reply echoes nothing.
    if (message.term < current_term_) {
        Emit(trace::Chunk(*this, message, request, kStaleTerm));
        return SendAfterPersist(message.from, InstallSnapshotReply{});
    }

    // Not in Figure 13: drop an invalid request, and skip a chunk that is not the next one needed.
    const SnapshotVerdict verdict = JudgeChunk(message, request);
    if (verdict == kFromOwnTerm || verdict == kNoLastEntry || verdict == kLaterTerm ||
        verdict == kCommitted || verdict == kNoVoters) {
        Emit(trace::Chunk(*this, message, request, verdict));
        return;
    }
    RecognizeLeader(message.from);
    if (verdict != kStored) return ReplyToChunk(message, request, verdict);

    // 2. Start a new snapshot if this is the first chunk. It replaces any older partial one.
    // 3. Write the data at its offset, which JudgeChunk has checked to be the end.
    snapshot_receiver_.Store(message.from, request);

    // 4. Unless this is the last chunk, acknowledge it and stop here.
    if (HasBug(Bug::kSnapshotCommitsLog) && !request.done) CommitBeyond(0, request.leader_commit);
    if (!request.done) return ReplyToChunk(message, request, kStored);

    // 5. Complete the snapshot, and check it before discarding anything. SetSnapshot saves it.
    const std::shared_ptr<const Snapshot> snapshot = snapshot_receiver_.Complete(request);
    const std::uint64_t size = snapshot->size();
    const bool is_readable = can_restore_ == nullptr || can_restore_(*snapshot);
    Emit(trace::Chunk(*this, message, request, is_readable ? kInstalled : kUnreadable, size));
    if (!is_readable) return;

    if (log_.Matches(last_included) && !HasBug(Bug::kSnapshotDiscardsLog)) {
        // 6. If the log has the snapshot's last included entry, retain the entries that follow it.
        DiscardLogThrough(last_included.index);
    } else {
        // 7. Otherwise no entry of the log can be kept.
        DiscardEntireLog(last_included);
    }

    // 8. Load the snapshot's configuration and reset the state machine. Unlike Figure 13 this also
    //    follows step 6, because the entries discarded there have not all been applied.
    SetSnapshot(HasBug(Bug::kSnapshotWithoutConfig) ? WithOwnConfiguration(*snapshot) : snapshot);
    ResetStateMachine();
    Acknowledge(message.from, InstallSnapshotReply{.success = true,
                                                   .last_included_index = last_included.index,
                                                   .bytes_stored = size,
                                                   .done = true,
                                                   .round = request.round});
}

// Returns kStored if the chunk should be stored, and otherwise the reason not to.
SnapshotVerdict Node::JudgeChunk(const Message& message, const InstallSnapshot& request) const {
    const EntryId last_included = request.last_included;
    if (leading() != nullptr) return SnapshotVerdict::kFromOwnTerm;
    if (last_included.term == 0 || last_included.index == 0) return SnapshotVerdict::kNoLastEntry;
    if (last_included.term > message.term) return SnapshotVerdict::kLaterTerm;
    const bool is_old = last_included.index <= commit_index_;
    const bool skips_step_6 = HasBug(Bug::kSnapshotDiscardsLog) && log_.Matches(last_included);
    if (is_old && !HasBug(Bug::kInstallOldSnapshot) && !skips_step_6)
        return SnapshotVerdict::kNotNeeded;
    // Terms never decrease along a log.
    if (!is_old && last_included.term < *log_.TermAt(commit_index_))
        return SnapshotVerdict::kCommitted;
    // The receiver cannot supply a missing configuration: those in its log may be uncommitted.
    if (request.config == nullptr || request.config->voters.empty()) {
        return SnapshotVerdict::kNoVoters;
    }
    return snapshot_receiver_.JudgeOrder(message.from, request);
}

// Replies to a chunk that did not complete a snapshot.
void Node::ReplyToChunk(const Message& message, const InstallSnapshot& request,
                        SnapshotVerdict verdict) {
    using enum SnapshotVerdict;
    InstallSnapshotReply reply;
    reply.success = verdict != kWrongOffset && verdict != kOlder;
    reply.last_included_index = request.last_included.index;
    reply.bytes_stored = snapshot_receiver_.BytesStoredOf(message.from, request);
    reply.done = verdict == kNotNeeded;
    reply.round = request.round;
    Emit(trace::Chunk(*this, message, request, verdict, reply.bytes_stored));
    Acknowledge(message.from, reply);
}

// Asks the caller to load snapshot_, all of whose entries are committed.
void Node::ResetStateMachine() {
    const EntryId last_included = snapshot_->last_included;
    // commitIndex never decreases (Figure 2).
    RAFT_CHECK(last_included.index > commit_index_ ||
               HasBug(Bug::kInstallOldSnapshot, Bug::kSnapshotDiscardsLog));
    if (last_included.index > commit_index_) {
        Emit(CommitAdvanced{CommitReason::kSnapshot, commit_index_, last_included.index,
                            last_included.term});
    }
    commit_index_ = last_included.index;
    last_applied_ = last_included.index;
    last_applying_ = last_included.index;
    ready_.must_restore_snapshot = true;
}

// ---- Replacing the log with a snapshot (Figure 12) ----

bool Node::CanCompact(Index index) const {
    if (index <= log_.base().index || index > std::min(commit_index_, last_applied_)) return false;
    // A snapshot includes the configuration as of its last entry (§7). The initial configuration is
    // in no log entry, so a server that joined later does not know it.
    return !configurations_.AsOf(index).configuration->voters.empty();
}

void Node::Compact(Index index, std::shared_ptr<const std::string> data, std::uint64_t padding) {
    RAFT_CHECK(CanCompact(index) && data != nullptr);
    const EntryId last_included{*log_.TermAt(index), index};
    const IndexedConfiguration& config = configurations_.AsOf(index);
    Emit(SnapshotTaken{last_included, data->size() + padding});
    DiscardLogThrough(index);
    SetSnapshot(std::make_shared<const Snapshot>(
        Snapshot{last_included, config.configuration, config.index, std::move(data), padding}));
}

void Node::DiscardLogThrough(Index last) {
    const Index first = log_.first_index();
    log_.CompactTo(last);
    // Unsaved entries up to `last` reach the disk as part of the snapshot.
    if (first_unsaved_index_.has_value() && *first_unsaved_index_ <= last) {
        first_unsaved_index_.reset();
        if (!log_.empty()) first_unsaved_index_ = log_.first_index();
    }
    Emit(trace::LogChange(log_, LogReason::kCompacted, first, last));
}

void Node::DiscardEntireLog(EntryId base) {
    const Index first = log_.first_index();
    const Index last = log_.last_index();
    log_.ResetTo(base);
    first_unsaved_index_.reset();
    saved_index_ = 0;
    Emit(trace::LogChange(log_, LogReason::kInstalled, first, last));
}

// Saves `snapshot` and loads its configuration. Call after discarding the log that it replaces.
void Node::SetSnapshot(std::shared_ptr<const Snapshot> snapshot) {
    cached_slice_ = {};
    snapshot_ = std::move(snapshot);
    snapshot_unsaved_ = true;

    const IndexedConfiguration previous_config = configurations_.latest();
    configurations_.Compact(*snapshot_, log_);
    // A discarded entry can have held a different configuration at the same index.
    if (configuration_index() != previous_config.index ||
        configuration() != *previous_config.configuration)
        AfterConfigurationChange(ConfigurationReason::kSnapshot);
}

// ---- The sender ----

void Node::SendSnapshot(Progress& progress) {
    if (progress.state == ProgressState::kSnapshot) return;
    RAFT_CHECK(snapshot_ != nullptr);
    progress.BeginSnapshot(snapshot_);
    SendChunk(progress, ProgressReason::kNeedsSnapshot);
}

void Node::SendChunk(Progress& progress, ProgressReason reason) {
    SnapshotSender& sender = *progress.snapshot_sender;
    Emit(trace::SnapshotProgress(progress, reason, sender.last_included_index(),
                                 sender.total_bytes()));
    InstallSnapshot chunk =
        sender.NextChunk(options_.snapshot_chunk_size, leader_state().heartbeat_round);
    chunk.leader_commit = commit_index_;
    progress.request_sent_at = clock_;
    Send(progress.id, std::move(chunk));
}

void Node::HeartbeatDuringSnapshot(Progress& progress) {
    // Without pipelining, each heartbeat is a retry, as it is for entries.
    const bool should_resend =
        progress.snapshot_sender->OnHeartbeat() || !options_.UsesPipelining();
    if (should_resend) return SendChunk(progress, ProgressReason::kChunkResent);
    // prevLogIndex is 0, where the consistency check cannot fail.
    Send(progress.id, AppendEntries{.round = leader_state().heartbeat_round});
}

void Node::HandleInstallSnapshotReply(const Message& message, const InstallSnapshotReply& reply) {
    if (leading() == nullptr) return Ignore(message, IgnoreReason::kNotLeader);
    Progress* const progress = leader_state().ProgressOf(message.from);
    if (progress == nullptr) return Ignore(message, IgnoreReason::kUnknownPeer);
    leader_state().RecordReply(*progress, reply.round, clock_);

    std::optional<SnapshotSender>& sender = progress->snapshot_sender;
    const bool is_current = sender.has_value() && reply.round >= progress->data_loss_round;
    const auto reason = is_current ? sender->JudgeReply(reply) : ProgressReason::kChunkOutOfDate;
    const std::uint64_t total_bytes = is_current ? sender->total_bytes() : 0;
    if (reason == ProgressReason::kChunkStored) {
        sender->OnStored(reply);
        SendChunk(*progress, reason);
    } else if (reason == ProgressReason::kInstalled) {
        progress->OnAccepted(reply.last_included_index);
        Emit(trace::SnapshotProgress(*progress, reason, reply.last_included_index, total_bytes));
        AfterMatch(*progress);
    } else {
        Emit(trace::SnapshotProgress(*progress, reason, reply.last_included_index, total_bytes));
    }
    ConfirmReads();
}

}  // namespace raft
