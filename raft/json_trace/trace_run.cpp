// Queries on the runs of a JSON trace.
#include "raft/json_trace/trace_run.h"

#include <algorithm>
#include <utility>

#include "raft/base/text.h"
#include "raft/explain/events/translator.h"

namespace raft::json_trace {

std::vector<NodeId> Topology::PeersOf(NodeId server) const {
    std::vector<NodeId> peers;
    for (std::uint32_t number = 1; number <= partition_by_server.size(); ++number) {
        if (number != Number(server) &&
            partition_by_server[number - 1] == partition_by_server[Number(server) - 1])
            peers.push_back(NodeId{number});
    }
    return peers;
}

bool Topology::IsInMinority(NodeId server) const {
    std::vector<NodeId> side = PeersOf(server);
    side.push_back(server);
    std::erase_if(side, [&](NodeId id) { return absent_servers.contains(id); });
    return !absent_servers.contains(server) &&
           2 * side.size() <= partition_by_server.size() - absent_servers.size();
}

LocalizedText TraceRun::WithNames(const LocalizedText& text) const {
    LocalizedText named;
    for (std::size_t i = 0; i < Languages().size(); ++i) {
        const auto language = static_cast<Language>(i);
        named.Write(language,
                    explain::Translator(language, false, &server_names).Relabel(text.In(language)));
    }
    return named;
}

LocalizedText TraceRun::Cite(LocalizedText clause, const TraceEvent& event) const {
    const std::string& file = file_names[event.file_index];
    if (file.empty()) return FormatText(_("{what}."), {{"what", std::move(clause)}});
    const LocalizedText line(file + ":" + std::to_string(event.line_number));
    return FormatText(_("{what} ({lines})."), {{"what", std::move(clause)}, {"lines", line}});
}

bool Trace::HasFailure() const {
    return !test_failures.empty() || (!runs.empty() && !runs[0].failures.empty());
}

const TraceRun* Trace::FindRun(const std::string& name) const {
    auto found = std::ranges::find(runs, name, &TraceRun::name);
    if (found == runs.end()) {
        found = std::ranges::find_if(
            runs, [&](const TraceRun& run) { return HasSubstring(run.name, name); });
    }
    return found == runs.end() ? nullptr : &*found;
}

}  // namespace raft::json_trace
