// Compares acknowledged writes with the log of the latest leader.

#include "raft/sim/monitors/durability.h"

#include <algorithm>
#include <span>
#include <utility>

#include "raft/sim/cluster/servers.h"

namespace raft::sim {

// REQUIRES: the entry of `write` would come after the snapshot of `log`.
static bool HasWrite(const Log& log, const DurabilityMonitor::Write& write) {
    if (!log.Matches(write.entry_id)) return false;
    // Two leaders of one term can give different commands the same index and term.
    const LogCommand* const command = log.At(write.entry_id.index).command();
    return command != nullptr &&
           command->operation == std::get<LogCommand>(*write.payload).operation;
}

void DurabilityMonitor::OnAcknowledged(const Servers& servers, Write write, Micros now) {
    if (recent_writes_.size() == kRecentWritesMax)
        recent_writes_.erase(recent_writes_.begin(), recent_writes_.begin() + kRecentWritesMax / 2);
    acknowledged_count_ += 1;
    recent_writes_.push_back(std::move(write));
    Compare(servers, recent_writes_.size() - 1);
    EndWait(now);
}

void DurabilityMonitor::OnElected(const Servers& servers, NodeId leader) {
    // Delayed votes can elect a leader of an earlier term, which need not have the later entries.
    const Term term = servers[leader].node().current_term();
    if (term < latest_term_) return;
    latest_leader_ = leader;
    latest_term_ = term;
    last_inherited_index_ = servers[leader].node().log().last_index();
    Compare(servers, 0);
    if (acknowledged_count_ > recent_writes_.size() && recent_writes_.front().is_missing)
        may_miss_more_ = true;
}

void DurabilityMonitor::Compare(const Servers& servers, std::size_t first) {
    if (!servers.Has(latest_leader_)) return;
    const Node& leader = servers[latest_leader_].node();
    if (leader.role() != Role::kLeader || leader.current_term() != latest_term_) return;
    for (Write& write : std::span(recent_writes_).subspan(first)) {
        const auto [term, index] = write.entry_id;
        // A snapshot does not tell which entries it has replaced, except for the leader's own.
        write.is_missing = index > leader.log().base().index
                               ? !HasWrite(leader.log(), write)
                               : index > last_inherited_index_ && term != latest_term_;
        if (write.is_missing && !std::exchange(write.was_ever_missing, true)) missing_count_ += 1;
    }
}

void DurabilityMonitor::BeginWait(Micros now) {
    if (!waiting_since_) waiting_since_ = now;
}

void DurabilityMonitor::EndWait(Micros now) {
    longest_wait_ = LongestWait(now);
    waiting_since_.reset();
}

Micros DurabilityMonitor::LongestWait(Micros now) const {
    return std::max(longest_wait_, now - waiting_since_.value_or(now));
}

}  // namespace raft::sim
