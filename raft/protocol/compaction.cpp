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
    const EntryId last = request.last_included;

    // 1. Reject a request from an earlier term. As in ReplyFalse, the reply echoes nothing.
    if (message.term < current_term_) {
        Emit(trace::Chunk(*this, message, request, kStaleTerm));
        return SendAfterPersist(message.from, InstallSnapshotReply{});
    }

    // Not in Figure 13: drop an invalid request, and skip a chunk that is not the next one needed.
    const SnapshotVerdict verdict = JudgeChunk(message, request);
    if (verdict == kFromOwnTerm || verdict == kInvalidRequest) {
        Emit(trace::Chunk(*this, message, request, verdict));
        return;
    }
    RecognizeLeader(message.from);
    if (verdict != kStored) return ReplyToChunk(message, request, verdict);

    // 2. Start a new snapshot if this is the first chunk. It replaces any older partial one.
    // 3. Write the data at its offset, which JudgeChunk has checked to be the end.
    snapshot_receiver_.Store(message.from, request);

    // 4. Unless this is the last chunk, acknowledge it and stop here.
    if (!request.done) return ReplyToChunk(message, request, kStored);

    // 5. Complete the snapshot, and check it before discarding anything. SetSnapshot saves it.
    const std::shared_ptr<const Snapshot> snapshot = snapshot_receiver_.Complete(request);
    const std::uint64_t size = snapshot->data->size();
    const bool readable = can_restore_ == nullptr || can_restore_(*snapshot);
    Emit(trace::Chunk(*this, message, request, readable ? kInstalled : kUnreadable, size));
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
    return snapshot_receiver_.JudgeOrder(message.from, request);
}

// Replies to a chunk that did not complete a snapshot.
void Node::ReplyToChunk(const Message& message, const InstallSnapshot& request,
                        SnapshotVerdict verdict) {
    using enum SnapshotVerdict;
    InstallSnapshotReply reply;
    reply.success = verdict != kWrongOffset && verdict != kOlder;
    reply.last_included_index = request.last_included.index;
    reply.stored = snapshot_receiver_.StoredOf(message.from, request);
    reply.done = verdict == kNotNeeded;
    reply.round = request.round;
    Emit(trace::Chunk(*this, message, request, verdict, reply.stored));
    Acknowledge(message.from, reply);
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

// ---- Replacing the log with a snapshot (Figure 12) ----

bool Node::CanCompact(Index index) const {
    if (index <= log_.base().index || index > std::min(commit_index_, last_applied_)) return false;
    // A snapshot includes the configuration as of its last entry (§7). The initial configuration is
    // in no log entry, so a server that joined later does not know it.
    return !configurations_.AsOf(index).configuration->voters.empty();
}

void Node::Compact(Index index, std::shared_ptr<const std::string> data) {
    RAFT_CHECK(CanCompact(index) && data != nullptr);
    // The snapshot must not overtake a configuration that is due.
    if (HasVariant(config_when_applied())) ApplyConfiguration();
    const EntryId last{*log_.TermAt(index), index};
    const IndexedConfiguration& config = configurations_.AsOf(index);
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
    Emit(trace::LogChange(log_, LogReason::kCompacted, first, last));
}

void Node::DiscardEntireLog(EntryId base) {
    const Index first = log_.first_index();
    const Index last = log_.last_index();
    log_.ResetTo(base);
    first_unsaved_.reset();
    saved_index_ = 0;
    Emit(trace::LogChange(log_, LogReason::kInstalled, first, last));
}

// Saves `snapshot` and loads its configuration. Call after discarding the log that it replaces.
void Node::SetSnapshot(std::shared_ptr<const Snapshot> snapshot) {
    slice_ = {};
    snapshot_ = std::move(snapshot);
    snapshot_unsaved_ = true;

    const IndexedConfiguration before = configurations_.InEffect();
    configurations_.Compact(*snapshot_, log_);
    // A discarded entry can have held a different configuration at the same index.
    if (configuration_index() != before.index || configuration() != *before.configuration)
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
    SnapshotSender& sender = *progress.sending;
    Emit(trace::SnapshotProgress(progress, reason, sender.last_included_index(), sender.size()));
    Send(progress.id, sender.NextChunk(options_.chunk, leader_state().round));
}

void Node::HeartbeatDuringSnapshot(Progress& progress) {
    const bool resend = progress.sending->OnHeartbeat();
    if (resend) return SendChunk(progress, ProgressReason::kChunkResent);
    // prevLogIndex is 0, where the consistency check cannot fail.
    Send(progress.id, AppendEntries{.round = leader_state().round});
}

void Node::HandleInstallSnapshotReply(const Message& message, const InstallSnapshotReply& reply) {
    if (leading() == nullptr) return Ignore(message, IgnoreReason::kNotLeader);
    Progress* const progress = leader_state().Of(message.from);
    if (progress == nullptr) return Ignore(message, IgnoreReason::kUnknownPeer);
    leader_state().RecordReply(*progress, reply.round, clock_);

    std::optional<SnapshotSender>& sender = progress->sending;
    const bool current = sender.has_value() && reply.round >= progress->reset_round;
    const auto reason = current ? sender->JudgeReply(reply) : ProgressReason::kChunkOutOfDate;
    const std::uint64_t total = current ? sender->size() : 0;
    if (reason == ProgressReason::kChunkStored) {
        sender->OnStored(reply);
        SendChunk(*progress, reason);
    } else if (reason == ProgressReason::kInstalled) {
        progress->OnAccepted(reply.last_included_index);
        Emit(trace::SnapshotProgress(*progress, reason, reply.last_included_index, total));
        AfterMatch(*progress);
    } else {
        Emit(trace::SnapshotProgress(*progress, reason, reply.last_included_index, total));
    }
    ConfirmReads();
}

}  // namespace raft
