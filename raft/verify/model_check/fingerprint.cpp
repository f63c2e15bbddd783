// Hashes state field by field. Sets are summed, so that permuting ids cannot change their order.
#include "raft/verify/model_check/fingerprint.h"

#include <algorithm>

namespace raft {

// Ages beyond all timeouts are equivalent, so they are capped.
static Micros AgeOn(const Node& node, Micros time) {
    return std::min(node.clock() - time, node.options().election_timeout_min);
}

static Micros LeftOn(const Node& node, Micros time) {
    return std::max<Micros>(time - node.clock(), 0);
}

bool DependsOnClocks(const NodeOptions& options) {
    return options.check_quorum || options.prevote == PreVote::kOn ||
           options.follower_lease_duration != 0;
}

void Fingerprint::Put(std::string_view text) {
    Put(text.size());
    for (const char c : text) Put(static_cast<unsigned char>(c));
}

void Fingerprint::Put(std::optional<NodeId> id) {
    const std::uint32_t number = Number(id.value_or(NodeId{}));
    Put(number < permutation_.size() ? permutation_[number] : number);
}

void Fingerprint::Put(const std::vector<NodeId>& set) {
    std::uint64_t sum = 0;
    for (const NodeId id : set) sum += Fingerprint(permutation_).Add(id).value();
    Put(sum);
}

void Fingerprint::Put(EntryId id) {
    Add(id.term, id.index);
}

void Fingerprint::Put(const Configuration& configuration) {
    Add(configuration.voters, configuration.outgoing_voters, configuration.learners);
}

void Fingerprint::Put(const Entry& entry) {
    Add(entry.term, entry.is_noop() ? 0 : entry.payload->index());
    if (const auto* configuration = entry.configuration()) Put(*configuration);
    if (const auto* session = entry.open_session()) Add(Number(session->client));
    if (const auto* label = entry.label()) Add(label->text);
    if (const auto* command = entry.command()) {
        const Operation& operation = command->operation;
        // The model does not predict the session index of a queued command; see Replica::Receive.
        Add(Number(command->client), command->serial, command->session_index != 0,
            static_cast<int>(operation.kind), operation.key, operation.value, operation.amount);
        if (operation.size != 0) Add(operation.size);
    }
}

void Fingerprint::Put(const Log& log) {
    Add(log.base(), log.last());
    for (Index index = log.first_index(); index <= log.last_index(); ++index) Put(log.At(index));
}

void Fingerprint::Put(const std::shared_ptr<const Snapshot>& snapshot) {
    Put(snapshot != nullptr);
    if (snapshot == nullptr) return;
    Add(snapshot->last_included, *snapshot->configuration, snapshot->configuration_index,
        *snapshot->data);
}

void Fingerprint::Put(const Message& message) {
    Add(message.from, message.to, static_cast<int>(TypeOf(message)));
    Message copy = message;
    for (const MessageField& field : FieldsOf(copy)) {
        std::visit(
            [this]<class Value>(const Value* value) {
                if constexpr (std::is_integral_v<Value>) {
                    this->Put(*value);
                } else if constexpr (std::is_same_v<Value, Entries>) {
                    for (const Entry& entry : *value) this->Put(entry);
                } else if (*value != nullptr) {
                    this->Put(**value);
                }
            },
            field.value);
    }
}

// Omitted because the election timer may fire at any time: election_timeout_, election_elapsed_,
// fixed_timeout_, rng_. Empty between inputs: ready_, hard_state_unsaved_, first_unsaved_index_,
// snapshot_unsaved_. Without effect on behavior: last_write_number_, cached_slice_,
// cached_slice_index_. The same on every server: can_restore_. Only for bugs that are not
// modeled: written_term_, written_index_.
void Fingerprint::Put(const Node& node) {
    const ConfigurationHistory& history = node.configurations_;
    const std::vector<std::uint64_t>& forwarded_reads = node.forwarded_reads_.read_ids_;
    Add(node.id_, node.current_term_, node.voted_for_, node.log_, node.commit_index_,
        node.last_applied_, node.last_applying_, node.saved_index_, node.pending_writes_.size(),
        node.state_.index(), node.leader_, node.snapshot_, history.configurations_.size(),
        forwarded_reads.size());
    // It never changes, but it keeps a server that joined later from being symmetric to the others.
    Put(*history.initial_);
    for (const auto& config : history.configurations_) Add(config.index, *config.configuration);
    for (const std::uint64_t read : forwarded_reads) Put(read);
    if (const auto& chunks = node.snapshot_receiver_.partial_)
        Add(chunks->leader, chunks->last_included, chunks->data);
    for (const VoteReplies* votes : {node.candidate_votes(), node.pre_candidate_votes()}) {
        if (votes != nullptr) Add(votes->granted_by, votes->rejected_by);
    }
    if (DependsOnClocks(node.options_))
        Add(AgeOn(node, node.leader_heard_at_), AgeOn(node, node.restarted_at_));
    // A follower lease starts at a timestamp that is carried in messages.
    if (node.options_.follower_lease_duration != 0)
        Add(node.clock_, node.follower_lease_.started_at_);
    Add(LeftOn(node, node.follower_lease_.expires_at_));
    if (const Leader* leader = node.leading()) PutLeader(node, *leader);
}

// Omitted because only events and views use them: elected_by, last_held_back_index,
// removed_holder_, noop_reason.
void Fingerprint::PutLeader(const Node& node, const Leader& leader) {
    std::uint64_t followers_hash = 0;
    for (const Progress& progress : leader.progress) {
        Fingerprint one(permutation_);
        one.PutProgress(node, progress);
        followers_hash += one.value();
    }
    if (const auto& change = leader.pending_change) {
        Add(change->target_configuration_, change->uses_joint_consensus_);
        for (const CatchUp& newcomer : change->newcomers_) {
            followers_hash += Fingerprint(permutation_)
                                  .Add(newcomer.server, newcomer.round, newcomer.target_index,
                                       newcomer.caught_up, node.clock() - newcomer.round_started_at)
                                  .value();
        }
    }
    Add(followers_hash, leader.heartbeat_round, leader.heartbeat_elapsed, leader.lease.forfeited_,
        LeftOn(node, leader.lease_barrier.untracked_leases_until_),
        LeftOn(node, leader.lease_barrier.retry_at_));
    if (const auto& transfer = leader.transfer)
        Add(transfer->target, transfer->timeout_now_sent, LeftOn(node, transfer->deadline));
    for (const PendingRead& read : leader.pending_reads.reads_)
        Add(read.read_id, read.from, read.read_index, read.round);
    if (!node.options().check_quorum) return;
    Add(LeftOn(node, leader.next_quorum_check_at), leader.lease.first_valid_round_);
    for (std::uint64_t rounds_ago = 0;
         rounds_ago < leader.heartbeat_round && rounds_ago < LeaderLease::kRoundHistorySize;
         ++rounds_ago) {
        Put(AgeOn(node, leader.lease.round_start_times_.at((leader.heartbeat_round - rounds_ago) %
                                                           LeaderLease::kRoundHistorySize)));
    }
}

// Omitted: request_sent_at. It only suppresses a periodic heartbeat, which could also be lost.
void Fingerprint::PutProgress(const Node& node, const Progress& progress) {
    Add(progress.id, static_cast<int>(progress.state), progress.next_index, progress.match_index,
        progress.probe_sent, progress.match_acked_round, progress.data_loss_round,
        progress.needs_resend, progress.unacked_last_index,
        LeftOn(node, progress.lease_grant.expires_at_));
    if (const auto& sender = progress.snapshot_sender)
        Add(sender->snapshot_, sender->bytes_stored_, sender->chunk_sent_);
    const NodeOptions& options = node.options();
    if (options.max_inflight != 0) {
        for (const Index last : progress.inflight) Put(last);
    }
    // A read that is still to come waits for a round that is still to come.
    if (options.check_quorum || !node.leading()->pending_reads.empty()) Put(progress.acked_round);
    if (options.check_quorum)
        Add(AgeOn(node, progress.last_reply_at), AgeOn(node, progress.acked_round_started_at));
    if (options.follower_lease_duration != 0) Put(progress.lease_grant.follower_clock_);
}

void Fingerprint::Put(const SafetyMonitor& monitor) {
    Add(monitor.committed_log_, monitor.commit_marks_.size());
    for (const auto& mark : monitor.commit_marks_) Add(mark.last_index, mark.term);
    std::uint64_t sum = 0;
    for (const auto& election : monitor.elections_)
        sum += Fingerprint(permutation_).Add(election.term, election.leader).value();
    for (const auto& early_apply : monitor.early_applies_)
        sum += Fingerprint(permutation_)
                   .Add(early_apply.server, early_apply.index, early_apply.entry)
                   .value();
    Put(sum);
}

}  // namespace raft
