// The names that a script or a trace gives its servers, for output and for commands.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/script/script.h"

namespace raft::sim {

// Returns "P2" for "P1" and "(b)" for "(a)", or "" if `name` is not part of a series.
[[nodiscard]] std::string NextInSeries(std::string name);

// Translates `names`, which begins with S1 and has an empty text for a server without a name. If it
// covers `server_count` servers and ends in a series such as P4 P5, continues that for the servers
// that may be added.
[[nodiscard]] std::vector<std::string> ServerNamesIn(Language language,
                                                     std::span<const LocalizedText> names,
                                                     std::size_t server_count);
// Lists the results of `ServerNamesIn` for all languages, for `ParseContext::server_names`.
[[nodiscard]] std::vector<ServerName> ServerNamesToParse(std::span<const LocalizedText> names,
                                                         std::size_t server_count);

// The names that replace S1, S2 and so on in `cluster`, in the form that `Translator` takes.
[[nodiscard]] std::vector<std::string> OwnNamesOf(const Cluster& cluster, Language language);
// The context for a command to `cluster`: its servers and their names.
[[nodiscard]] ParseContext ParseContextOf(const Cluster& cluster);

}  // namespace raft::sim
