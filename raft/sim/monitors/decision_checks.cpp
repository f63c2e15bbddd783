// The rules of Raft, restated as checks of one server's inputs and outputs.

#include "raft/sim/monitors/decision_checks.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <string>
#include <variant>

namespace raft::sim {

namespace {

DecisionRecord::Slot RecordedSlot(const Entry& entry) {
    return {entry.term, entry.payload.get()};
}

// Whether `log` has the recorded entries from `first` on. REQUIRES: both end at the same index.
bool HasRecordedEntries(const DecisionRecord& record, const Log& log, Index first) {
    for (Index index = std::max(first, log.first_index()); index <= log.last_index(); ++index) {
        if (RecordedSlot(log.At(index)) != record.log[index]) return false;
    }
    return true;
}

bool IsListedVoter(const Configuration& configuration, NodeId id) {
    return std::ranges::count(configuration.voters, id) > 0 ||
           std::ranges::count(configuration.outgoing_voters, id) > 0;
}

// Whether `agrees` holds for more than half of the voters, and of the outgoing ones (§6).
template <class Test>
bool MostVotersAgree(const Configuration& configuration, const Test& agrees) {
    const auto most_of = [&](const std::vector<NodeId>& voters) {
        return 2 * std::ranges::count_if(voters, agrees) > std::ssize(voters);
    };
    return most_of(configuration.voters) &&
           (configuration.outgoing_voters.empty() || most_of(configuration.outgoing_voters));
}

// Whether the disk has the log of `node` up to `index`, as entries or in a snapshot.
bool IsDurableThrough(const Node& node, const DiskState& durable, Index index) {
    if (index > durable.log.last_index()) return false;
    return index < std::max(durable.log.base().index, node.log().base().index) ||
           durable.log.TermAt(index) == node.log().TermAt(index);
}

// Whether every majority of `next` overlaps every majority of `previous` (dissertation §4.1, §4.3).
bool MayFollow(const Configuration& previous, const Configuration& next) {
    if (next.voters.empty() ||
        std::ranges::adjacent_find(next.voters, std::greater_equal{}) != next.voters.end())
        return false;
    if (!previous.outgoing_voters.empty())
        return next.outgoing_voters.empty() && next.voters == previous.voters;
    if (!next.outgoing_voters.empty()) return next.outgoing_voters == previous.voters;
    std::vector<NodeId> changed;
    std::ranges::set_symmetric_difference(previous.voters, next.voters,
                                          std::back_inserter(changed));
    return changed.size() <= 1;
}

// Judges the configuration that `leader` has appended at `index`.
const char* JudgeNewConfiguration(const Node& leader, Index index) {
    const Log& log = leader.log();
    Index previous_index = index - 1;
    while (previous_index > log.base().index && !log.At(previous_index).configuration())
        previous_index -= 1;
    const Configuration* previous = &leader.initial_configuration();
    if (leader.snapshot()) previous = leader.snapshot()->configuration.get();
    if (previous_index > log.base().index) previous = log.At(previous_index).configuration();

    if (previous_index > leader.commit_index())
        return "appended a configuration before the previous one was committed";
    if (previous->outgoing_voters.empty() &&
        log.TermAt(leader.commit_index()) != log.At(index).term)
        return "began a membership change before it had committed an entry of its term";
    if (!MayFollow(*previous, *log.At(index).configuration()))
        return "appended a configuration that may not follow the previous one";
    return nullptr;
}

// Judges what the disk of `server` will hold once its writes are durable.
const char* JudgePendingWrites(const Server& server) {
    const Node& node = server.node();
    const Disk& disk = server.disk();
    const HardState state = disk.HardStateAfterWrites();
    const EntryId last = node.log().last();
    const bool is_complete =
        state.term == node.current_term() && state.voted_for == node.voted_for() &&
        disk.LastIndexAfter() == last.index && disk.TermAfterWrites(last.index) == last.term;
    return is_complete ? nullptr : "is writing another state than it has in memory";
}

// Judges a disk that has no pending writes.
const char* JudgeIdleDisk(DecisionRecord& record, const Server& server) {
    const Node& node = server.node();
    const Log& log = node.log();
    const DiskState& durable = server.disk().durable();
    if (durable.hard_state.term != node.current_term() ||
        durable.hard_state.voted_for != node.voted_for() || durable.snapshot != node.snapshot())
        return "has another term, vote or snapshot on its disk than in memory";
    if (durable.log.base() != log.base() || durable.log.last() != log.last() ||
        !HasRecordedEntries(record, durable.log, record.compared_index + 1))
        return "has other entries on its disk than in its log";
    record.compared_index = log.last_index();
    if (node.saved_index() != log.last_index() && server.queued() == 0)
        return "does not count its written entries as durable";
    return nullptr;
}

// Judges where the log of `node` begins, and how far it is committed.
const char* JudgeLogBounds(const Node& node, const Log& committed_log) {
    if (node.log().base() != (node.snapshot() ? node.snapshot()->last_included : EntryId{}))
        return "has a log that does not begin after its snapshot";
    const std::optional<Term> term = node.log().TermAt(node.commit_index());
    if (!term || !committed_log.Matches({*term, node.commit_index()}))
        return "has a commitIndex that is not at a committed entry of its log";
    return nullptr;
}

// Compares the whole log and state machine, and makes `JudgeIdleDisk` compare the whole disk.
const char* AuditContents(DecisionRecord& record, const Simulation& sim, const Server& server) {
    record.inputs_since_audit = 0;
    record.compared_index = 0;
    if (!HasRecordedEntries(record, server.node().log(), 1)) return "changed an entry of its log";
    const StateMachine& machine = server.state_machine();
    for (const Server& other : sim.servers) {
        if (other.state_machine().last_applied() != machine.last_applied()) continue;
        // Equality is transitive, so compare only with the first server at this index.
        if (&other == &server || other.state_machine() == machine) break;
        return "has another state than a server that has applied as many entries";
    }
    return nullptr;
}

// Judges one input. Until `Remember`, the record has the term, vote, role and commitIndex from
// before the input, and the node has those after it.
class StepJudge {
  public:
    StepJudge(DecisionRecord& record, const Server& server, const InputHead& input,
              const Message* message, const Ready& ready)
        : record_(record),
          server_(server),
          node_(server.node()),
          options_(node_.options()),
          input_(input),
          message_(message),
          ready_(ready),
          term_(node_.current_term()),
          role_(node_.role()),
          old_last_index_(last_index()),
          is_current_(message != nullptr && message->term == term_),
          leads_(role_ == Role::kLeader ||
                 (record_.role == Role::kLeader && record_.term == term_)),
          learned_commit_index_(record.commit_index) {}

    const char* Run() {
        CheckTermAndVote();
        RecordInput();
        if (role_ != record_.role || term_ != record_.term) CheckNewRole();
        CheckLog();
        if (problem_ != nullptr) return problem_;  // The rest relies on the recorded log.
        CheckWrite();
        for (const auto* messages : {&ready_.messages_after_persist, &ready_.messages}) {
            for (const Message& sent : *messages) CheckMessage(sent);
        }
        CheckCommit();
        for (const ReadState& read : ready_.reads) {
            if (!read.failed) CheckRead(read.read_id, read.read_index);
        }
        if (role_ == Role::kLeader) CheckProgress();
        if (role_ == Role::kCandidate) CheckCountedVotes();
        if (role_ == Role::kFollower) CheckTimer();
        CheckLease();
        Remember();
        return problem_;
    }

  private:
    void Require(bool holds, const char* problem) {
        if (holds) [[likely]]
            return;
        if (problem_ == nullptr) problem_ = problem;
    }

    // The body of the received message if it has this type, and otherwise null.
    template <class Body>
    [[nodiscard]] const Body* Received() const {
        return message_ == nullptr ? nullptr : std::get_if<Body>(&message_->body);
    }
    // The same, but null unless the message is of the server's term.
    template <class Body>
    [[nodiscard]] const Body* Current() const {
        return is_current_ ? std::get_if<Body>(&message_->body) : nullptr;
    }
    // Kept out of line, so that `PeerOf` is inlined.
    [[gnu::noinline]] void AddPeersThrough(NodeId id) {
        EnsureCapacity(record_.peers).resize(Number(id) + 1);
    }
    DecisionRecord::Peer& PeerOf(NodeId id) {
        if (Number(id) >= record_.peers.size()) [[unlikely]]
            AddPeersThrough(id);
        return record_.peers[Number(id)];
    }

    [[nodiscard]] Index last_index() const { return record_.log.size() - 1; }
    [[nodiscard]] EntryId last_entry() const { return {record_.log.back().term, last_index()}; }
    [[nodiscard]] bool Holds(EntryId id) const {
        return id.index <= last_index() && record_.log[id.index].term == id.term;
    }
    [[nodiscard]] bool HoldsFrom(Index index, const Entries& entries) const {
        return std::ranges::all_of(entries, [&](const Entry& entry) {
            return index <= last_index() && record_.log[index++] == RecordedSlot(entry);
        });
    }
    [[nodiscard]] bool HasJustHeardLeader() const {
        return node_.clock() - record_.leader_heard_at < options_.election_timeout_min;
    }
    [[nodiscard]] bool WasToldToCampaign() const {
        return Received<TimeoutNow>() != nullptr && message_->term + 1 == term_;
    }

    // Whether a majority agrees in the configuration with which the leader began this input.
    template <class Test>
    [[nodiscard]] bool HasQuorum(const Test& agrees) const {
        return MostVotersAgree(record_.configuration, agrees);
    }
    // Whether `suffices` holds for the latest rounds that a majority has replied to. Unlike a
    // commit, a read may use a configuration that was appended during this input.
    template <class Test>
    bool IsConfirmed(const Test& suffices) {
        const auto has_replied = [&](NodeId id) {
            return id == node_.id() || suffices(PeerOf(id).acked_round);
        };
        return HasQuorum(has_replied) || MostVotersAgree(node_.configuration(), has_replied);
    }
    // Whether no other leader can be elected for `duration` (dissertation §6.4.1).
    bool MayHoldLeaderLease(Micros duration) {
        const std::vector<Micros>& ends = record_.round_lease_ends;
        const auto lasts = [&](std::uint64_t round) {
            return round < ends.size() && ends[round] >= node_.clock() + duration;
        };
        return options_.check_quorum && !record_.has_sent_timeout_now && IsConfirmed(lasts);
    }
    // When a follower lease of `duration` that begins now has ended on the slowest clock.
    [[nodiscard]] Micros EndOfFollowerLease(Micros duration) const {
        return node_.clock() + duration * options_.clock_drift_bound / kRatioOne;
    }

    // ---- The record ----

    void RecordInput() {
        // Any input may restart the timer, and the option may have been shortened meanwhile.
        const Micros timeout_at = node_.clock() + options_.election_timeout_min;
        record_.earliest_timeout_at = std::min(record_.earliest_timeout_at, timeout_at);
        if (leads_ && input_.kind == Input::Kind::kRequest) RecordRead(input_.argument);
        if (const auto* const vote = Received<RequestVoteReply>(); vote && vote->vote_granted) {
            DecisionRecord::Peer& peer = PeerOf(message_->from);
            peer.has_voted |= !vote->is_pre_vote && is_current_;
            peer.has_pre_voted |= vote->is_pre_vote && message_->term == record_.term + 1;
        } else if (const auto* const append = Current<AppendEntriesReply>()) {
            RecordReply(append->success ? append->match_index : 0, append->round,
                        append->follower_clock);
        } else if (const auto* const install = Current<InstallSnapshotReply>()) {
            RecordReply(install->done ? install->last_included_index : 0, install->round, 0);
        } else if (const auto* const read = Current<ReadIndex>()) {
            RecordRead(read->read_id);
        } else if (Current<AppendEntries>() || Current<InstallSnapshot>()) {
            record_.leader_heard_at = node_.clock();
            record_.earliest_timeout_at = timeout_at;
            must_reset_timer_ = true;
            Require(role_ == Role::kFollower, "did not follow the leader of its term");
        }
    }

    void RecordReply(Index index, std::uint64_t round, Micros clock) {
        DecisionRecord::Peer& peer = PeerOf(message_->from);
        peer.acked_index = std::max(peer.acked_index, index);
        peer.acked_round = std::max(peer.acked_round, round);
        peer.reported_clock = std::max(peer.reported_clock, clock);
    }

    void RecordRead(std::uint64_t id) {
        EnsureCapacity(record_.reads, 32)
            .push_back({id, record_.commit_index, record_.round_lease_ends.size()});
    }

    void Remember() {
        record_.term = term_;
        record_.vote = node_.voted_for();
        record_.role = role_;
        record_.election_elapsed = node_.election_elapsed();
        record_.commit_index = node_.commit_index();
        record_.saved_index = node_.saved_index();
        record_.snapshot_index = node_.log().base().index;
        record_.unwritten_index.reset();
        if (leads_ && ready_.must_save()) record_.configuration = node_.configuration();
    }

    // ---- Terms and elections (§5.1, §5.2) ----

    void CheckTermAndVote() {
        Require(term_ >= record_.term, "lowered its currentTerm");
        Require(term_ != record_.term || !record_.vote || node_.voted_for() == record_.vote,
                "changed its vote within a term");
        if (message_ == nullptr || message_->term <= term_) return;
        const auto* const request = Received<RequestVote>();
        const auto* const reply = Received<RequestVoteReply>();
        Require((request && (request->is_pre_vote || options_.check_quorum)) ||
                    (reply && reply->is_pre_vote && reply->vote_granted),
                "did not adopt a higher term");
    }

    void CheckNewRole() {
        if (role_ == Role::kCandidate || role_ == Role::kPreCandidate) CheckCampaign();
        if (role_ == Role::kCandidate) CheckCandidacy();
        if (term_ != record_.term) {
            std::ranges::fill(record_.peers, DecisionRecord::Peer{});
            record_.lease_until = 0;
        }
        if (role_ == Role::kLeader) CheckVictory();
    }

    void CheckCampaign() {
        Require(IsListedVoter(node_.configuration(), node_.id()) ||
                    node_.configuration_index() > node_.commit_index(),
                "campaigned although it is not a voter");
        // A running timer keeps its length when the option changes.
        const bool is_early = HasJustHeardLeader() && node_.clock() < record_.earliest_timeout_at;
        Require(!is_early || record_.role != Role::kFollower ||
                    input_.kind == Input::Kind::kCampaign || WasToldToCampaign(),
                "campaigned within the minimum election timeout of hearing from a leader");
        const Log& log = node_.log();
        for (Index index = std::max(node_.configuration_index(), log.base().index) + 1;
             index <= log.last_index(); ++index) {
            Require(log.At(index).configuration() == nullptr,
                    "campaigned with an outdated configuration");
        }
    }

    void CheckCandidacy() {
        Require(term_ > record_.term && node_.voted_for() == node_.id(),
                "is a candidate without having voted for itself in a new term");
        const auto agrees = [&](NodeId id) { return id == node_.id() || PeerOf(id).has_pre_voted; };
        Require(options_.prevote == PreVote::kOff || WasToldToCampaign() ||
                    MostVotersAgree(node_.configuration(), agrees),
                "began an election without the pre-votes of a majority");
    }

    void CheckTimer() {
        if (must_reset_timer_)
            return Require(node_.election_elapsed() == 0, "did not reset its election timer");
        Require(node_.election_elapsed() >= record_.election_elapsed || message_ == nullptr ||
                    record_.role != Role::kFollower || Current<TimeoutNow>(),
                "reset its election timer without a reason");
    }

    // Its own vote counts once it is durable.
    bool HasVoteOf(NodeId id) {
        const HardState& durable = server_.disk().durable().hard_state;
        return id == node_.id() ? durable.term == term_ && durable.voted_for == id
                                : PeerOf(id).has_voted;
    }

    void CheckCountedVotes() {
        for (const NodeId id : node_.candidate_votes()->granted_by)
            Require(HasVoteOf(id), "counts a vote that it has not received in this term");
    }

    void CheckVictory() {
        const auto has_voted = [&](NodeId id) { return HasVoteOf(id); };
        Require(
            record_.role == Role::kCandidate && MostVotersAgree(node_.configuration(), has_voted),
            "leads a term without having won the votes of a majority");
        Require(std::ranges::all_of(node_.leading()->elected_by, has_voted),
                "counts a vote that it has not received in this term");
        record_.configuration = node_.configuration();
        EnsureCapacity(record_.round_lease_ends, 64).assign(1, kDistantPast);
        record_.reads.clear();
        record_.older_leases_until = EndOfFollowerLease(options_.follower_lease_duration);
        record_.has_sent_timeout_now = false;
    }

    // ---- The log (§5.3, §7) ----

    // Changes the recorded log as the input requires, and compares the server's log with it.
    void CheckLog() {
        const Log& log = node_.log();
        if (leads_ && log.last_index() > last_index()) {
            const char* const problem = JudgeOwnEntries(record_, node_);
            Require(problem == nullptr, problem);
        }
        if (const auto* const request = Current<AppendEntries>()) FollowAppend(*request);
        if (log.base().index != record_.snapshot_index) FollowSnapshot(log.base());
        Require(log.last_index() >= last_index(), "lacks entries that it had to keep or append");
        Require(log.last() == last_entry(), "has entries that it had to delete or reject");
        if (problem_ != nullptr || !record_.unwritten_index) return;
        Require(HasRecordedEntries(record_, log, *record_.unwritten_index),
                "appended other entries than it received");
    }

    // Steps 2 to 5 of the AppendEntries receiver in Figure 2.
    void FollowAppend(const AppendEntries& request) {
        Index index = request.prev_log.index;
        if (index >= record_.snapshot_index && !Holds(request.prev_log)) return;
        if (request.lease_duration > 0 && request.lease_start >= record_.started_at) {
            record_.lease_until =
                std::max(record_.lease_until, request.lease_start + request.lease_duration);
        }
        matched_index_ = record_.commit_index;
        if (index < record_.snapshot_index) return;
        for (const Entry& entry : request.entries) {
            if (Holds({entry.term, ++index})) continue;
            record_.log.resize(index);
            record_.log.push_back(RecordedSlot(entry));
            record_.unwritten_index = std::min(record_.unwritten_index.value_or(index), index);
        }
        matched_index_ = std::max(index, record_.commit_index);
        learned_commit_index_ =
            std::max(record_.commit_index, std::min(request.leader_commit, index));
    }

    // The server's log now begins after `base` (Figure 13).
    void FollowSnapshot(EntryId base) {
        const auto* const request = Current<InstallSnapshot>();
        if (request == nullptr) {
            return Require(base.index <= record_.commit_index && Holds(base),
                           "took a snapshot that does not end at a committed entry");
        }
        has_installed_ =
            request->done && request->last_included == base && base.index > record_.commit_index;
        Require(has_installed_, "installed a snapshot that is incomplete or outdated");
        learned_commit_index_ = base.index;
        if (!has_installed_ || Holds(base)) return;
        record_.log.resize(base.index);
        record_.log.push_back({base.term});
        record_.unwritten_index.reset();
    }

    // ---- Persistence (Figure 2; dissertation §3.8) ----

    void CheckWrite() {
        const std::optional<HardState>& state = ready_.hard_state;
        Require((state ? state->term : record_.term) == term_, "did not write its currentTerm");
        Require((state ? state->voted_for : record_.vote) == node_.voted_for(),
                "did not write its votedFor");
        if (ready_.first_changed_index || record_.unwritten_index) {
            const Index first = ready_.first_changed_index.value_or(last_index() + 1);
            Require(first <= record_.unwritten_index.value_or(first) &&
                        first + ready_.entries.size() == last_index() + 1 &&
                        HoldsFrom(first, ready_.entries),
                    "did not write its entries");
        }
        const EntryId base = node_.log().base();
        Require(base.index == record_.snapshot_index ||
                    (ready_.snapshot && ready_.snapshot->last_included == base),
                "did not write its snapshot");
        const Index saved_index = node_.saved_index();
        const bool has_written = input_.kind == Input::Kind::kWritten;
        if (!ready_.must_save() && !has_written && saved_index == record_.saved_index &&
            role_ == record_.role)
            return;
        const Disk& disk = server_.disk();
        const bool is_synced =
            has_written && !ready_.must_save() && input_.argument == disk.last_write_number();
        // A follower does not use `saved_index`, so it may be wrong until pending writes finish.
        Require(
            saved_index <= last_index() && (!is_synced || saved_index == last_index()) &&
                (!(leads_ || is_synced) || IsDurableThrough(node_, disk.durable(), saved_index)) &&
                saved_index < record_.unwritten_index.value_or(saved_index + 1),
            "is wrong about which of its entries are on its disk");
    }

    // ---- Messages ----

    void CheckMessage(const Message& sent) {
        // A leader may append and send a no-op just before the message that deposes it.
        const bool is_replication = std::holds_alternative<AppendEntries>(sent.body) ||
                                    std::holds_alternative<InstallSnapshot>(sent.body);
        if (!leads_ && is_replication && record_.role == Role::kLeader && sent.term == record_.term)
            return;
        const bool is_of_election = std::holds_alternative<RequestVote>(sent.body) ||
                                    std::holds_alternative<RequestVoteReply>(sent.body);
        Require(is_of_election || sent.term == term_, "sent a term other than its currentTerm");
        std::visit([&](const auto& body) { Check(sent, body); }, sent.body);
    }

    void Check(const Message& sent, const RequestVote& request) {
        Require(request.last_log == last_entry() &&
                    (request.is_pre_vote ? sent.term == record_.term + 1
                                         : sent.term == term_ && role_ == Role::kCandidate),
                "misstated its term or last entry in a vote request");
        Require(!request.is_transfer || WasToldToCampaign(),
                "claimed a leadership transfer without a TimeoutNow of the previous term");
    }

    void Check(const Message& sent, const RequestVoteReply& reply) {
        const auto* const request = Received<RequestVote>();
        const bool is_answer = request && sent.to == message_->from &&
                               reply.is_pre_vote == request->is_pre_vote &&
                               sent.term == (reply.vote_granted ? message_->term : term_);
        if (!is_answer) return Require(false, "sent a vote reply that does not fit the request");
        const EntryId theirs = request->last_log;
        const EntryId own = last_entry();
        const bool is_up_to_date =
            theirs.term != own.term ? theirs.term > own.term : theirs.index >= own.index;
        if (!reply.vote_granted) {
            return Require(reply.is_pre_vote || !is_current_ || !is_up_to_date ||
                               node_.voted_for().value_or(sent.to) != sent.to,
                           "rejected a candidate without a reason");
        }
        must_reset_timer_ = !reply.is_pre_vote;
        Require(sent.term >= term_, "granted a vote or pre-vote for an earlier term");
        Require(is_up_to_date, "granted a vote or pre-vote to a log less up-to-date than its own");
        Require(reply.is_pre_vote || (is_current_ && node_.voted_for() == sent.to),
                "granted a vote without setting votedFor");
        const bool is_exempt =
            reply.is_pre_vote ? options_.prevote == PreVote::kLogOnly : request->is_transfer;
        Require(!options_.check_quorum || is_exempt ||
                    (record_.role != Role::kLeader && !HasJustHeardLeader()),
                "granted a vote or pre-vote while it had to assume an active leader");
    }

    void CheckLeaderRequest(std::uint64_t round) {
        Require(leads_, "sent a leader's request without being the leader");
        if (round < record_.round_lease_ends.size()) return;
        const Micros promised = options_.check_quorum ? options_.election_timeout_min : 0;
        record_.round_lease_ends.resize(
            round + 1, node_.clock() + promised * kRatioOne / options_.clock_drift_bound);
    }

    void Check(const Message& sent, const AppendEntries& request) {
        CheckLeaderRequest(request.round);
        Require(Holds(request.prev_log) && HoldsFrom(request.prev_log.index + 1, request.entries),
                "sent an AppendEntries that differs from its log");
        Require(request.leader_commit <= node_.commit_index(),
                "sent a leaderCommit beyond its commitIndex");
        if (request.lease_duration == 0) return;
        Require(MayHoldLeaderLease(1), "granted a follower lease without a lease of its own");
        DecisionRecord::Peer& peer = PeerOf(sent.to);
        Require(Holds({term_, request.leader_commit}) && peer.acked_index >= request.leader_commit,
                "granted a lease to a follower that may lack committed entries");
        Require(request.lease_start <= peer.reported_clock,
                "granted a lease that begins after the follower's last reply");
        peer.lease_until = EndOfFollowerLease(request.lease_duration);
    }

    void Check(const Message& /*sent*/, const InstallSnapshot& request) {
        CheckLeaderRequest(request.round);
        Require(
            request.last_included.index <= node_.log().base().index && Holds(request.last_included),
            "sent a snapshot that it does not have");
    }

    // Reads and leases rely on a reply echoing the heartbeat round of its request.
    template <class Request>
    void CheckEcho(const Message& sent, std::uint64_t round) {
        const Request* const request = Current<Request>();
        Require(request ? round == request->round && sent.to == message_->from : round == 0,
                "replied with the wrong heartbeat round");
    }

    void Check(const Message& sent, const AppendEntriesReply& reply) {
        if (reply.success) {
            Require(matched_index_ && reply.match_index <= *matched_index_,
                    "acknowledged entries that are not known to match the leader's");
        } else {
            Require(!matched_index_, "rejected an AppendEntries that matches its log");
        }
        CheckEcho<AppendEntries>(sent, reply.round);
        Require(reply.follower_clock <= node_.clock(), "reported a time ahead of its clock");
    }

    void Check(const Message& sent, const InstallSnapshotReply& reply) {
        Require(!reply.done || (is_current_ && reply.last_included_index <= learned_commit_index_),
                "acknowledged a snapshot that it has not installed");
        CheckEcho<InstallSnapshot>(sent, reply.round);
    }

    // A leader that steps down cannot bring its successor up to date first.
    void Check(const Message& sent, const TimeoutNow& /*request*/) {
        CheckLeaderRequest(0);
        Require(role_ != Role::kLeader || PeerOf(sent.to).acked_index >= old_last_index_,
                "sent TimeoutNow to a server that has not acknowledged its whole log");
        record_.has_sent_timeout_now = true;
    }

    void Check(const Message& /*sent*/, const ReadIndex& request) {
        Require(request.read_id == input_.argument, "forwarded a read under another identifier");
    }

    void Check(const Message& /*sent*/, const ReadIndexReply& reply) {
        CheckRead(reply.read_id, reply.read_index);
    }

    // ---- Commitment (§5.3, §5.4.2) ----

    void CheckCommit() {
        const Index index = node_.commit_index();
        const bool has_advanced = index > record_.commit_index;
        if (leads_ && has_advanced) {
            CheckLeaderCommit(index);
        } else {
            Require(index == learned_commit_index_, "has a commitIndex other than it has learned");
        }
        Require(ready_.must_restore_snapshot == has_installed_ &&
                    ready_.last_apply_index == (has_advanced && !has_installed_ ? index : 0),
                "does not apply exactly what it has newly committed");
    }

    void CheckLeaderCommit(Index index) {
        Require(Holds({term_, index}),
                "committed an entry of an earlier term by counting replicas");
        const auto stores = [&](NodeId id) {
            return id == node_.id() ? IsDurableThrough(node_, server_.disk().durable(), index)
                                    : PeerOf(id).acked_index >= index;
        };
        Require(HasQuorum(stores), "committed an entry that no majority is known to have on disk");
        const auto blocks = [&](const DecisionRecord::Peer& peer) {
            return peer.lease_until > node_.clock() && peer.acked_index < index;
        };
        Require(node_.clock() >= record_.older_leases_until &&
                    std::ranges::none_of(record_.peers, blocks),
                "committed an entry that the holder of a lease may lack");
        Require(role_ != Role::kLeader || node_.configuration_index() > index ||
                    IsListedVoter(node_.configuration(), node_.id()),
                "still leads after committing its own removal");
    }

    void CheckProgress() {
        const Leader& leader = *node_.leading();
        for (const Progress& follower : leader.progress) {
            const DecisionRecord::Peer& peer = PeerOf(follower.id);
            Require(follower.match_index <= peer.acked_index,
                    "has a matchIndex that the follower has not acknowledged in this term");
            Require(follower.match_index < follower.next_index &&
                        follower.next_index <= last_index() + 1,
                    "has a nextIndex that is not between matchIndex and the end of its log");
            Require(follower.acked_round <= std::min(peer.acked_round, leader.heartbeat_round),
                    "counts a reply to a heartbeat round that it has not received");
        }
    }

    // ---- Reads (dissertation §6.4) ----

    void CheckRead(std::uint64_t id, Index index) {
        const std::vector<WaitingRead>& waiting = server_.waiting_reads();
        const bool may_use_lease = input_.kind == Input::Kind::kRequest && input_.argument == id &&
                                   !waiting.empty() && waiting.back().mode != ReadMode::kReadIndex;
        if (!leads_) {
            const auto* const reply = Current<ReadIndexReply>();
            return Require(reply ? reply->read_id == id && index >= reply->read_index
                                 : may_use_lease && node_.clock() < record_.lease_until &&
                                       index >= last_index(),
                           "allowed a read that neither the leader nor a lease covers");
        }
        // A retry has the same identifier, and the confirmation of any attempt will do.
        const auto read = std::ranges::find(record_.reads, id, &DecisionRecord::Read::id);
        const bool is_known = read != record_.reads.end();
        Require(is_known && index >= read->commit_index && Holds({term_, index}),
                "chose a readIndex that may omit committed entries");
        const auto is_later = [&](std::uint64_t round) {
            return round >= read->first_unsent_round;
        };
        Require((is_known && IsConfirmed(is_later)) || (may_use_lease && MayHoldLeaderLease(1)),
                "allowed a read without having confirmed its leadership");
    }

    // A lease that is too long is an error even if no read uses it.
    void CheckLease() {
        if (!options_.check_quorum) return;
        // A leader's lease takes long to compute, so it is checked at each heartbeat and each use.
        if (role_ == Role::kLeader && input_.kind != Input::Kind::kTimer) return;
        const std::optional<Micros> left = node_.LeaseLeft();
        if (!left) return;
        if (role_ == Role::kLeader) {
            Require(MayHoldLeaderLease(*left), "holds a longer lease than a majority has promised");
        } else {
            Require(node_.clock() + *left <= record_.lease_until &&
                        *left <= options_.follower_lease_duration,
                    "holds a longer lease than its leader has granted");
        }
    }

    DecisionRecord& record_;
    const Server& server_;
    const Node& node_;
    const NodeOptions& options_;
    const InputHead& input_;
    const Message* const message_;
    const Ready& ready_;
    const Term term_;
    const Role role_;
    const Index old_last_index_;
    const bool is_current_;       // The input is a message of `term_`.
    const bool leads_;            // The server leads `term_`, or did so before this input.
    Index learned_commit_index_;  // What commitIndex must be, unless it commits as the leader.
    // If the input is an AppendEntries that must succeed: how far the logs are known to match.
    std::optional<Index> matched_index_{};
    bool has_installed_ = false;     // The input has completed a snapshot.
    bool must_reset_timer_ = false;  // It has heard from its leader, or granted a vote.
    const char* problem_ = nullptr;  // The first found.
};

}  // namespace

void StartDecisionChecks(Simulation& sim) {
    sim.decision_records.resize(sim.servers.size());
}

void EndDecisionChecks(Simulation& sim, const MsgId& reason) {
    if (sim.decision_records.empty()) return;
    sim.safety_monitor.ReportUnchecked(Property::kRuleConformance, reason);
    sim.decision_records.clear();
}

DecisionRecord& DecisionRecordOf(Simulation& sim, NodeId server) {
    if (Number(server) > sim.decision_records.size()) sim.decision_records.resize(Number(server));
    return sim.decision_records[Number(server) - 1];
}

const char* JudgeStep(DecisionRecord& record, const Server& server, const InputHead& input,
                      const Message* message, const Ready& ready) {
    return StepJudge(record, server, input, message, ready).Run();
}

const char* JudgeOwnEntries(DecisionRecord& record, const Node& leader) {
    const Log& log = leader.log();
    for (Index index = std::max<Index>(record.log.size(), log.first_index());
         index <= log.last_index(); ++index) {
        const Entry& entry = log.At(index);
        if (entry.term != leader.current_term()) return "created an entry of another term";
        record.log.push_back(RecordedSlot(entry));
        if (!record.unwritten_index) record.unwritten_index = index;
        if (entry.configuration() == nullptr) continue;
        if (const char* const problem = JudgeNewConfiguration(leader, index)) return problem;
    }
    return nullptr;
}

const char* JudgeDeparture(const Node& sender, const DiskState& durable, const Message& message) {
    // A server that can never return to the message's term cannot break a promise of that term.
    if (durable.hard_state.term > message.term) return nullptr;
    const bool has_term = durable.hard_state.term == message.term;
    std::optional<NodeId> vote;
    Index index = 0;
    if (const auto* const request = std::get_if<RequestVote>(&message.body)) {
        if (!request->is_pre_vote) vote = message.from;
    } else if (const auto* const reply = std::get_if<RequestVoteReply>(&message.body)) {
        if (reply->vote_granted && !reply->is_pre_vote) vote = message.to;
    } else if (const auto* const append = std::get_if<AppendEntriesReply>(&message.body)) {
        if (append->success) index = append->match_index;
    } else if (const auto* const install = std::get_if<InstallSnapshotReply>(&message.body)) {
        if (install->done) index = install->last_included_index;
    }
    if (vote && !(has_term && durable.hard_state.voted_for == vote))
        return "announced a vote that is not on its disk";
    if (index == 0) return nullptr;
    // A later leader may have replaced the entries in memory while the reply waited for the disk.
    const bool has_entries = sender.current_term() == message.term
                                 ? IsDurableThrough(sender, durable, index)
                                 : index <= durable.log.last_index();
    return has_term && has_entries ? nullptr : "acknowledged entries that are not on its disk";
}

const char* JudgeState(DecisionRecord& record, const Simulation& sim, const Server& server,
                       const Ready& ready) {
    const Node& node = server.node();
    const Index applied_index = server.state_machine().last_applied();
    if (node.last_applied() != applied_index ||
        (applied_index != node.commit_index() && sim.options.apply_mode == DriveMode::kAuto))
        return "has not applied exactly the entries up to its commitIndex";
    if (ready.first_changed_index)
        record.compared_index = std::min(record.compared_index, *ready.first_changed_index - 1);

    // A longer log is audited less often, which bounds the cost per input.
    constexpr std::uint64_t kAuditIntervalMin = 32;
    const bool audits = ++record.inputs_since_audit >= kAuditIntervalMin + record.log.size();
    const char* problem = audits ? AuditContents(record, sim, server) : nullptr;
    if (!problem && (audits || ready.must_save() || ready.last_apply_index != 0))
        problem = JudgeLogBounds(node, sim.safety_monitor.committed_log());
    if (problem != nullptr) return problem;
    if (!server.disk().has_pending_writes()) return JudgeIdleDisk(record, server);
    return audits ? JudgePendingWrites(server) : nullptr;
}

const char* JudgeWholeState(const Simulation& sim, const Server& server) {
    if (!ChecksDecisions(sim) || Number(server.id()) > sim.decision_records.size() ||
        sim.stepping_by_stages)
        return nullptr;
    DecisionRecord record = sim.decision_records[Number(server.id()) - 1];
    if (const char* const problem = AuditContents(record, sim, server)) return problem;
    return server.disk().has_pending_writes() ? JudgePendingWrites(server)
                                              : JudgeIdleDisk(record, server);
}

const char* JudgeRestart(DecisionRecord& record, const Node& node, const DiskState& durable) {
    const Log& log = durable.log;
    record = {.term = durable.hard_state.term,
              .vote = durable.hard_state.voted_for,
              .commit_index = log.base().index,
              .snapshot_index = log.base().index,
              .log = std::vector<DecisionRecord::Slot>(log.last_index() + 1),
              .started_at = node.clock(),
              .leader_heard_at = record.leader_heard_at};
    // A server with no term on its disk has never replied, so no lease relies on it.
    if (record.term == 0) record.leader_heard_at = kDistantPast;
    record.log[log.base().index].term = log.base().term;
    for (Index index = log.first_index(); index <= log.last_index(); ++index)
        record.log[index] = RecordedSlot(log.At(index));

    if (node.current_term() != record.term || node.voted_for() != record.vote ||
        node.log().base() != log.base() || node.log().last() != log.last() ||
        !HasRecordedEntries(record, node.log(), 1) || node.snapshot() != durable.snapshot)
        return "restarted with another state than is on its disk";
    const bool remembers = node.role() != Role::kFollower || node.leader() || node.LeaseLeft() ||
                           node.snapshot_bytes_stored() ||
                           node.commit_index() != record.commit_index ||
                           node.last_applied() != record.commit_index;
    return remembers ? "did not reset its volatile state at a restart" : nullptr;
}

const char* JudgeLoadedState(const Simulation& sim, const StateMachine& machine) {
    const Log& log = sim.safety_monitor.committed_log();
    if (log.base().index != 0) return nullptr;  // Only after another violation.
    StateMachine expected;
    for (Index index = 1; index <= std::min(machine.last_applied(), log.last_index()); ++index)
        expected.Apply(index, log.At(index), sim.options.max_sessions);
    return machine == expected ? nullptr
                               : "loaded a snapshot that differs from the committed state";
}

void ReportDecision(Simulation& sim, NodeId server, const char* problem) {
    if (problem == nullptr) return;
    sim.decision_records.clear();
    const std::size_t old_violation_count = sim.safety_monitor.violations().size();
    sim.safety_monitor.Report(Property::kRuleConformance, server,
                              LocalizedText(PrintServer(server) + " " + problem), 0);
    sim.EmitViolations(old_violation_count, sim.last_event);
}

}  // namespace raft::sim
