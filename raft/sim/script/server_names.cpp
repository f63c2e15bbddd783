// Collects the servers' names, and continues a series of them.

#include "raft/sim/script/server_names.h"

#include <algorithm>
#include <utility>

#include "raft/base/text.h"

namespace raft::sim {

std::string NextInSeries(std::string name) {
    const std::size_t end = name.find_last_not_of(").") + 1;
    const std::size_t begin = end == 0 ? 0 : name.find_last_not_of("0123456789", end - 1) + 1;
    if (const auto number = ParseExactNumber<std::uint32_t>(name.substr(begin, end - begin)))
        return name.replace(begin, end - begin, std::to_string(std::uint64_t{*number} + 1));
    const bool ends_in_single_letter =
        end == 1 || (end > 1 && (name[end - 2] == '(' || name[end - 2] == ' '));
    if (!ends_in_single_letter || ToLower(name[end - 1]) < 'a' || ToLower(name[end - 1]) >= 'z')
        return "";
    ++name[end - 1];
    return name;
}

std::vector<std::string> ServerNamesIn(Language language, std::span<const LocalizedText> names,
                                       std::size_t server_count) {
    std::vector<std::string> texts;
    for (const LocalizedText& name : names) texts.push_back(name.In(language));
    if (texts.size() < std::max<std::size_t>(server_count, 2) ||
        NextInSeries(texts[texts.size() - 2]) != texts.back())
        return texts;
    while (texts.size() < kServersMax) {
        std::string next = NextInSeries(texts.back());
        if (next.empty() || std::ranges::count(texts, next) > 0) break;
        texts.push_back(std::move(next));
    }
    return texts;
}

std::vector<ServerName> ServerNamesToParse(std::span<const LocalizedText> names,
                                           std::size_t server_count) {
    std::vector<ServerName> list;
    for (std::size_t language = 0; language < Languages().size(); ++language) {
        std::uint32_t number = 0;
        for (std::string& text :
             ServerNamesIn(static_cast<Language>(language), names, server_count)) {
            number += 1;
            if (!text.empty()) list.push_back({std::move(text), NodeId{number}});
        }
    }
    return list;
}

std::vector<std::string> OwnNamesOf(const Cluster& cluster, Language language) {
    if (const auto* const names = cluster.short_names()) return *names;
    return ServerNamesIn(language, cluster.simulation().server_names,
                         cluster.initial_membership().server_count());
}

ParseContext ParseContextOf(const Cluster& cluster) {
    std::vector<LocalizedText> names = cluster.simulation().server_names;
    if (const auto* const short_names = cluster.short_names())
        names = std::vector<LocalizedText>(short_names->begin(), short_names->end());
    return {.server_count = static_cast<std::uint32_t>(cluster.servers().size()),
            .server_names = ServerNamesToParse(names, cluster.initial_membership().server_count())};
}

}  // namespace raft::sim
