// The `Cluster` methods that do more than forward to `Simulation`.

#include "raft/sim/cluster/cluster.h"

#include <algorithm>

namespace raft::sim {

Cluster::Cluster(ClusterShape shape, std::uint64_t seed, ClusterOptions options)
    : sim_(shape, seed, options, 0, true) {}

MsgId Cluster::WhyReadOnly() const {
    if (sim_.is_draw_only) return _("This state is only a drawing. It cannot be run.");
    return sim_.imported_trace ? _("An imported trace cannot be changed.") : MsgId();
}

bool Cluster::Knows(Knowledge what) const {
    if (sim_.is_draw_only) return what != Knowledge::kTimersAndProgress;
    const auto& trace = sim_.imported_trace;
    return !trace || (what == Knowledge::kLogs && trace->has_logs) ||
           (what == Knowledge::kAllMessages && trace->has_all_messages);
}

LocalizedText Cluster::test_failure() const {
    return sim_.imported_trace ? sim_.imported_trace->test_failure : LocalizedText();
}

std::span<const std::string> Cluster::real_names() const {
    if (!sim_.imported_trace) return {};
    return sim_.imported_trace->server_names;
}

const std::vector<std::string>* Cluster::short_names() const {
    return sim_.imported_trace ? sim_.imported_trace->ShortNames() : nullptr;
}

std::optional<Index> Cluster::ReportedLastApplied(NodeId id) const {
    if (!sim_.imported_trace) return std::nullopt;
    return sim_.imported_trace->servers[Number(id) - 1].last_applied;
}

const std::string* Cluster::RawFieldsOf(MessageId id) const {
    return sim_.imported_trace ? sim_.imported_trace->RawFieldsOf(id).get() : nullptr;
}

Position Cluster::position() const {
    Position position = sim_.position;
    position.at = sim_.now;
    position.is_quiescent = !sim_.stepping_by_stages;
    return position;
}

std::optional<std::uint64_t> Cluster::next_scheduled_command_id() const {
    const bool command_is_next = !sim_.stepping_by_stages && !sim_.event_queue.empty() &&
                                 sim_.event_queue.next().kind == QueueItem::Kind::kCommand;
    return command_is_next ? std::optional(sim_.event_queue.next().argument) : std::nullopt;
}

std::span<const ScheduledCommand> Cluster::waiting_changes() const {
    const auto is_timed = [](const ScheduledCommand& scheduled_command) {
        return !scheduled_command.waiting_change;
    };
    return {sim_.scheduled_commands.begin(),
            std::ranges::find_if(sim_.scheduled_commands, is_timed)};
}

void Cluster::ClearEvents() {
    // Release the memory that one long command may have needed.
    constexpr std::size_t kMaxRetainedCapacity = 100'000;
    if (sim_.events.capacity() > kMaxRetainedCapacity) sim_.events = std::vector<Event>();
    sim_.events.clear();
}

bool Cluster::IsCommitted(const Log& log, Index index) const {
    const Log& committed_log = sim_.safety_monitor.committed_log();
    const std::optional<Term> term = log.TermAt(index);
    // Only committed entries are compacted, and entries before the monitor's base are committed.
    if (index <= log.base().index) return true;
    if (index < committed_log.base().index && log.Matches(committed_log.base())) return true;
    if (!term.has_value() || term == committed_log.TermAt(index)) return term.has_value();
    return std::any_of(sim_.servers.begin(), sim_.servers.end(), [&](const Server& server) {
        const Node& node = server.node();
        return index <= node.commit_index() && node.log().TermAt(index) == term;
    });
}

}  // namespace raft::sim
