// The frequently asked questions, read from assets/data/faq.json.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "raft/base/i18n.h"

namespace raft::course {

// A question that learners ask, with a short answer.
struct FaqEntry {
    std::string id{};  // Unique among all entries: "split-brain".
    LocalizedText question{};
    LocalizedText answer{};
    std::string keywords{};  // Other wordings, separated by commas. Only the search uses them.
    // The id of the built-in lesson or scenario that shows the answer; empty if none does.
    std::string scenario_id{};
    // The start of the English caption of the page with the answer; empty for the whole run.
    std::string caption_start{};
    std::string source_url{};  // A public post that asks a similar question, or empty.
};

struct FaqSection {
    LocalizedText title{};
    std::vector<FaqEntry> entries{};
};

// Returns all sections, which have static lifetime.
[[nodiscard]] std::span<const FaqSection> Faq();

}  // namespace raft::course
