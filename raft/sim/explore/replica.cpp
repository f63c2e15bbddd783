// Step, persist, send and apply, as in raft/sim/cluster/stages.cpp, but without time or events.
#include "raft/sim/explore/replica.h"

#include <algorithm>
#include <iterator>
#include <memory>

namespace raft::sim {

// Above the numbers of the reads that were there before the search.
constexpr std::uint64_t kFirstExploredRead = std::uint64_t{1} << 40U;

bool TimerCanFire(const Node& node) {
    const NodeOptions& options = node.options();
    if (!options.HasLeases() || options.rules.Broken(Rule::kHeartbeatResetsTimer)) return true;
    return node.KeepsToLeader().value_or(VoteVerdict::kLeaderNamed) == VoteVerdict::kLeaderNamed;
}

Micros LeapOf(const NodeOptions& options, std::uint32_t bits) {
    const bool fast = (bits & 1U) != 0;
    const Millionths drift = options.clock_drift_bound;
    if ((bits & 2U) != 0) return fast ? options.lease * drift / kWhole : options.lease;
    const Micros timeout = options.election_timeout_min;
    return fast ? timeout : (timeout * kWhole + drift - 1) / drift;
}

std::optional<MembershipChange> ChangeTo(const Node& leader, std::uint32_t voters) {
    std::vector<NodeId> wanted;
    for (std::uint32_t i = 0; i < kExploredServersMax; ++i) {
        if ((voters >> i & 1U) != 0) wanted.push_back(NodeId{i + 1});
    }
    std::vector<NodeId> differ;
    std::ranges::set_symmetric_difference(wanted, leader.configuration().voters,
                                          std::back_inserter(differ));
    if (differ.size() == 1) {
        return MembershipChange{
            Contains(wanted, differ[0]) ? ChangeKind::kAddNow : ChangeKind::kRemove, differ[0]};
    }
    if (leader.options().membership != Membership::kJoint) return std::nullopt;
    return MembershipChange{ChangeKind::kReplace, {}, wanted};
}

ReadMode ReadModeUnder(const NodeOptions& options) {
    if (!options.HasLeases()) return ReadMode::kReadIndex;
    return options.lease == 0 ? ReadMode::kLease : ReadMode::kFollowerLease;
}

Workload::Workload(const Cluster& start, const Bounds& bounds)
    : bounds_(bounds), sessions_(!start.options().node.rules.Broken(Rule::kRetryInSession)) {
    if (!start.clients().empty()) clients_ = Number(start.clients().back().id);
    if (start.highest_term() > 0) key_ = "key" + std::to_string(clients_ + 1);
}

raft::Command Workload::CommandAt(std::uint32_t number) const {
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

Replica::Replica(const Server& server, const Cluster& cluster)
    : node_(server.node()),
      disk_(server.disk()),
      machine_(server.machine()),
      up_(server.up()),
      restarts_fresh_(cluster.options().restart_fresh),
      apply_until_(server.apply_until()) {
    if (up_ && server.Untold(cluster.now()) > 0) node_.Tick(server.Untold(cluster.now()));
}

void Replica::Restart() {
    if (restarts_fresh_) disk_.Wipe();
    node_.Restart(disk_.durable());
    machine_ = MachineIn(disk_.durable().snapshot.get());
    up_ = true;
    apply_until_ = machine_.last_applied();
    last_put_ = 0;
    pending_.clear();
    reads_.clear();
}

void Replica::Propose(raft::Command command) {
    if (command.serial != 0)
        node_.Propose(std::make_shared<const Payload>(OpenSession{command.client}));
    const ProposeResult result = node_.Propose(std::make_shared<const Payload>(std::move(command)));
    if (result.accepted) pending_.push_back(result.entry);
}

void Replica::Feed(const Move& move, const Message* message, const Workload& workload) {
    const NodeOptions& options = node_.options();
    switch (move.kind) {
        case Move::Kind::kDeliver:
            return node_.Step(*message);
        case Move::Kind::kTimeout:
            if (TimerCanFire(node_)) node_.Campaign(RoleReason::kToldToCampaign);
            return;
        case Move::Kind::kHeartbeat:
            return node_.Heartbeat();
        case Move::Kind::kCommand:
        case Move::Kind::kRetry:
            Propose(workload.CommandAt(move.number));
            if (!workload.watched()) pending_.clear();
            return;
        case Move::Kind::kRead:
            reads_.push_back({move.number});
            return node_.Read(ReadModeUnder(options), kFirstExploredRead + move.number);
        case Move::Kind::kChange:
            if (const auto change = ChangeTo(node_, move.number)) node_.ChangeMembership(*change);
            return;
        case Move::Kind::kWait:
            return node_.Tick(LeapOf(options, move.number));
        case Move::Kind::kCrash:
        case Move::Kind::kRestart:
            return Restart();
    }
}

Deeds Replica::Take(const Move& move, const Message* message, const Workload& workload) {
    Deeds deeds;
    if (!up_ && move.kind != Move::Kind::kRestart) return deeds;
    if (move.kind == Move::Kind::kRead) deeds.asked = move.number;
    Feed(move, message, workload);
    Ready ready;
    for (bool first = true;; first = false) {
        node_.TakeReady(ready);
        std::ranges::copy_if(ready.events, std::back_inserter(deeds.events), &SafetyMonitor::Cares);
        std::ranges::move(ready.messages, std::back_inserter(deeds.sent));
        Apply(ready, workload, deeds);
        if (first) deeds.ahead = ready.must_save() && (!deeds.sent.empty() || !deeds.early.empty());
        if (move.torn) return deeds;
        std::ranges::move(ready.messages_after_persist, std::back_inserter(deeds.sent));
        if (!ready.must_save()) return deeds;
        disk_.Add({ready.write_number, ready.hard_state, ready.snapshot, ready.first_changed,
                   ready.entries});
        node_.Saved(disk_.FinishAll().number);
    }
}

void Replica::Apply(const Ready& ready, const Workload& workload, Deeds& deeds) {
    const Log& log = node_.log();
    std::erase_if(pending_, [&](EntryId entry) { return !log.Matches(entry); });
    if (ready.restore) {
        machine_ = MachineIn(ready.snapshot.get());
        apply_until_ = machine_.last_applied();
    }
    if (ready.apply_last != 0) apply_until_ = ready.apply_last;
    for (const ReadState& state : ready.reads) {
        const auto open = std::ranges::find_if(reads_, [&](const OpenRead& read) {
            return kFirstExploredRead + read.number == state.read;
        });
        if (open == reads_.end()) continue;
        open->index = state.index;
        if (state.failed) reads_.erase(open);
    }
    while (machine_.last_applied() < std::min(apply_until_, log.last_index())) {
        const Index index = machine_.last_applied() + 1;
        const Entry& entry = log.At(index);
        const ApplyResult result = machine_.Apply(index, entry, 0);
        node_.Applied(index);
        if (index > node_.commit_index()) deeds.early.push_back(index);
        const bool put =
            entry.command() != nullptr && entry.command()->operation.key == workload.key();
        const bool answered = std::erase(pending_, EntryId{entry.term, index}) > 0;
        if (put) last_put_ = index;
        if (answered && put) deeds.written = index;
        if (answered && !put && !deeds.counted) deeds.counted = result.value;
        AnswerReads(deeds);
    }
    AnswerReads(deeds);
}

void Replica::AnswerReads(Deeds& deeds) {
    std::erase_if(reads_, [&](const OpenRead& read) {
        const bool ripe = read.index && *read.index <= machine_.last_applied();
        if (ripe) deeds.read.emplace_back(read.number, last_put_);
        return ripe;
    });
}

// Between moves the disk has the node's log, and the machine what follows from that.
void Replica::AddTo(Fingerprint& print) const {
    print.Add(node_, up_, disk_.durable().hard.vote, last_put_, pending_.size());
    for (const EntryId entry : pending_) print.Add(entry);
    for (const OpenRead& read : reads_) print.Add(read.number, read.index.value_or(kNumberMax));
}

}  // namespace raft::sim
