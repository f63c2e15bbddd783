// Parses docs/real-systems.md, which reports how real systems behave, and simulates its rows.
//
// The guide is the only source of the "Real systems" pages and of the scenarios that they link to.
// These lines are recognized:
//
//     ## A heading                    starts a section
//     `crash S1; run 5s`              on its own line: the commands to run once S1 is leader
//     | Vault 2.0.1 | What was seen. | [Simulate](...#like:vault-2.0:crash) |
//     any other line                  a paragraph
//
// A translation must have the same sections, rows and paragraphs.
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
    std::string system{};  // `Profile::Release`, or the name of a bug.
    LocalizedText seen{};
    std::string plays{};  // The id of the scenario that simulates it; empty if there is none.
};

// One experiment of the guide, with a row per system.
struct SystemsGuideSection {
    LocalizedText title{};
    std::vector<LocalizedText> paragraphs{};
    std::string actions{};  // Commands separated by "; ". The first may be `cluster`.
    std::vector<SystemsGuideRow> rows{};
};

// Parses the guide's Markdown `text` in one language and merges it into `guide`.
void ReadSystemsGuide(std::string_view text, Language language,
                      std::vector<SystemsGuideSection>& guide);

struct SystemsGuideScenario {
    std::string id{};  // With the version: "like:vault-2.0:crash".
    std::string script{};
};

// Returns the script for a scenario id, or nullopt if the profile or row is unknown.
// REQUIRES: `id` starts with `kProfileScenarioPrefix`.
[[nodiscard]] std::optional<SystemsGuideScenario> SystemsGuideScript(
    std::span<const SystemsGuideSection> guide, std::string_view id);

}  // namespace raft::course
