// What the program knows about each injectable bug (raft/protocol/bugs.h), apart from its effect.
//
// assets/data/bugs.json has one member per bug, in the order of the enumerators. Its key is the
// bug's name, and `ReadBugSpec` in bug_table.cpp maps its own keys to the fields of `BugSpec`.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "raft/base/data_file.h"
#include "raft/base/i18n.h"
#include "raft/protocol/bugs.h"
#include "raft/sim/types/options.h"

namespace raft::sim {

// The safety properties that a bug can violate in a run that has had no other violation.
struct BugViolations {
    bool election_safety = false;
    bool log_properties = false;  // Any of the other properties that `SafetyMonitor` checks.
    bool linearizability = false;
};

// How a bug alters one line of the Rules panel.
struct BugEdit {
    std::string rule_id{};             // The rule's id, such as "consistency-check".
    LocalizedText replacement_text{};  // Empty if the bug removes the rule.
};

struct BugSpec {
    Bug bug{};
    std::string name{};                 // In scripts, flags and the UI: "forget-vote".
    LocalizedText description{};        // One sentence on the mistake.
    LocalizedText correct_rule_text{};  // One sentence on what a correct server does.
    // What the bug can violate, if need be with extensions of Raft.
    bool violates_liveness = false;
    BugViolations
        violated_properties{};  // In the file, a list such as ["election-safety", "logs"].
    // Its reason argues that it violates nothing unless Raft has further extensions.
    bool is_harmless = false;
    // At least one. The page of rules offers the bug as an alternative to the first.
    std::vector<BugEdit> rule_edits{};
    // The events in which the bug can make a server deviate from Raft, as "KIND" or "KIND/VERDICT"
    // with the names of the JSON output, such as "commit/majority". The Rules panel blames a
    // violation only on bugs that have acted. Empty if `BugWitness` has code for the bug.
    std::vector<std::string> affected_event_kinds{};
    // Optional: replaces the usual sentence of those events, and may use its placeholders.
    LocalizedText caption{};
    // Arguments of `set` that injecting the bug brings along; see `EnableNeedsOf`.
    std::vector<std::string> needed_settings{};
    // The model in which the model checker looks for the bug: "bounds", and optionally "servers"
    // and "settings" (see `verify::SearchCase`). For a safety bug, "shortest" is the number of
    // steps in the shortest counterexample; it is absent if the bug needs what the model omits.
    // Only the common bugs have a model.
    std::optional<DataValue> model_check_case{};
    // The releases of real systems in which the bug was observed, such as "PySyncObj 0.3.15", and
    // those in which it was only read in the source. docs/real-systems.md has the details.
    std::vector<std::string> measured_releases{};
    std::vector<std::string> source_inspected_releases{};
};

// Returns all bugs, in the order of the enumerators.
[[nodiscard]] std::span<const BugSpec> BugSpecs();

// What a teacher would add to the verdict on a bug. assets/data/rule_changes.json has one member
// for each.
struct BugNotes {
    LocalizedText reason{};       // One or two sentences on what goes wrong, or why nothing does.
    std::string lesson_number{};  // The lesson that teaches its rule.
    // Runs that the random search misses, or that teach more; see `verify::ReadKnownWalk`.
    std::span<const DataValue> known_runs{};
};
[[nodiscard]] BugNotes NotesOf(Bug bug);

// Returns sentences on the real systems in which `bug` was observed, or read in the source; empty
// if there are none.
[[nodiscard]] LocalizedText DescribeSightings(Bug bug);
// Returns the description of `bug`, followed by that of its sightings.
[[nodiscard]] LocalizedText DescribeBug(Bug bug);

[[nodiscard]] const BugSpec& SpecOf(Bug bug);
[[nodiscard]] inline const char* BugName(Bug bug) {
    return SpecOf(bug).name.c_str();
}
[[nodiscard]] std::vector<const char*> AllBugNames();
// Returns the names of `bugs`, with `separator` between them.
[[nodiscard]] std::string BugNames(std::span<const Bug> bugs, std::string_view separator);
// Like the above for the first `max_count` injected bugs. One that a single server has is written
// as "forget-vote (S2)".
[[nodiscard]] std::string BugNames(const ClusterOptions& options, std::string_view separator,
                                   std::size_t max_count = kBugCount);

// Two bugs that alter the same rule are alternatives, and cannot be combined.
//
// Adds `bug` to `bugs`. If they have an alternative to it, only returns an error message.
[[nodiscard]] LocalizedText AddBug(BugSet& bugs, Bug bug);
// Adds `bug` to `bugs`, in place of any alternatives to it.
void ChooseBug(BugSet& bugs, Bug bug);

// Looks up a bug by name, ignoring case. Returns nullopt if there is none.
[[nodiscard]] std::optional<Bug> BugNamed(std::string_view word);

}  // namespace raft::sim
