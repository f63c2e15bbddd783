// Helpers for `History` tests: running commands given as text, and comparing branch trees.
#pragma once

#include <doctest/doctest.h>

#include <string>
#include <string_view>
#include <vector>

#include "raft/sim/history/history.h"
#include "raft/sim/script/script.h"
#include "tests/raft/sim/state_text.h"
#include "tests/translation_checks.h"

namespace raft::sim {

// Runs one command and returns its status. Fails the test if `line` does not parse.
Status Try(History& history, std::string_view line);
// Runs commands that must all succeed.
void Do(History& history, const std::vector<std::string>& lines);
// Returns a new history in which `lines` have been run.
[[nodiscard]] History HistoryFrom(const std::vector<std::string>& lines);

// Serializes the cluster's current state and its behavior over the next three seconds.
[[nodiscard]] std::string StateAndFutureText(Cluster cluster);

// Returns the first line that differs, from both texts, or "" if the texts are equal.
[[nodiscard]] std::string Difference(const std::string& one, const std::string& other);

// Checks that two histories are equal apart from pruned branches: names, forks, bookmarks, the
// cluster at the end of each branch, and the cursor. With `briefly`, future behavior is not
// compared.
void CheckSameTree(History& one, History& other, bool briefly = false);

}  // namespace raft::sim
