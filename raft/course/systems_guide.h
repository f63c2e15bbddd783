// The guide to real systems, which reports how they behave, and the scripts that simulate its rows.
//
// The guide is assets/data/real_systems.json, a list of sections that are read into the
// structs below. docs/real-systems.md is generated from it.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "raft/base/i18n.h"

namespace raft::course {

// Scenario ids: "like:vault" is a new cluster configured like Vault; "like:vault:crash" is a row.
// Without a version, that is the row of the newest release on which the experiment was run.
constexpr std::string_view kProfileScenarioPrefix = "like:";

// One table row: what one system was observed to do.
struct SystemsGuideRow {
    std::string system{};  // A release, spelled as by `Profile::Release` if it has a profile.
    LocalizedText behavior{};
    std::string scenario_id{};  // The id of the scenario that simulates it; empty if there is none.
};

// One experiment of the guide, with a row per system.
struct SystemsGuideSection {
    LocalizedText title{};
    std::vector<LocalizedText> paragraphs{};
    // The script lines to run once S1 is leader. The first may be `cluster`; the default has three
    // servers.
    std::vector<std::string> commands{};
    std::vector<SystemsGuideRow> rows{};
};

// Returns the guide, which has static lifetime.
[[nodiscard]] std::span<const SystemsGuideSection> SystemsGuide();

struct SystemsGuideScenario {
    std::string id{};  // With the version: "like:vault-2.0:crash".
    std::string script{};
};

// Returns the script for a scenario id, or nullopt if the profile or row is unknown.
// REQUIRES: `id` starts with `kProfileScenarioPrefix`.
[[nodiscard]] std::optional<SystemsGuideScenario> SystemsGuideScript(std::string_view id);

}  // namespace raft::course
