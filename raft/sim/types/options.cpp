// Option lookup, and the options of a single server.

#include "raft/sim/types/options.h"

#include <algorithm>
#include <array>

namespace raft::sim {

std::span<const char* const> OptionSpec::Choices() const {
    return {syntax.choices.begin(), std::ranges::find(syntax.choices, nullptr)};
}

std::string OptionSpec::ValueHint() const {
    std::string hint = syntax.example;
    for (const char* choice : Choices()) hint.append(hint.empty() ? "" : "|").append(choice);
    return hint;
}

const OptionSpec& RowOf(OptionName name) {
    static constexpr auto kRowsByName = [] {
        std::array<const OptionSpec*, std::size(kOptions)> rows{};
        for (const OptionSpec& spec : kOptions) rows.at(static_cast<std::size_t>(spec.id)) = &spec;
        return rows;
    }();
    return *kRowsByName.at(static_cast<std::size_t>(name));
}

ClusterOptions ExtendedOptions() {
    return {.node = Extended(),
            .latency = {5 * kMillisecond, 15 * kMillisecond},
            .fsync_duration = {kMillisecond, kMillisecond},
            .clients_use_sessions = true,
            .clients_retry = true};
}

std::optional<NodeId> ClusterOptions::OnlyServerWith(Bug bug) const {
    const std::uint8_t number = server_by_bug.at(static_cast<std::size_t>(bug));
    return number == 0 ? std::nullopt : std::optional(NodeId{number});
}

BugSet ClusterOptions::BugsOn(NodeId server) const {
    BugSet bugs = node.bugs;
    for (std::size_t i = 0; i < kBugCount && !bugs.empty(); ++i) {
        if (server_by_bug[i] != 0 && server_by_bug[i] != Number(server))
            bugs.Set(static_cast<Bug>(i), false);
    }
    return bugs;
}

NodeOptions EffectiveNodeOptions(const ClusterOptions& options, NodeId server) {
    NodeOptions node_options = options.node;
    node_options.bugs = options.BugsOn(server);
    // These two bugs are implemented by overriding an option.
    if (node_options.bugs.Has(Bug::kSendOneEntry)) node_options.max_entries_per_append = 1;
    if (node_options.bugs.Has(Bug::kNoHeartbeats))
        node_options.heartbeat_interval = 24 * 3600 * kSecond;
    return node_options;
}

}  // namespace raft::sim
