// The glossary (assets/data/glossary.json), and how its terms are recognized in a text.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "raft/base/i18n.h"

namespace raft::course {

struct GlossaryEntry {
    LocalizedText word{};
    LocalizedText definition{};
    // The number of the lesson that explains it, as in `Scenario::lesson_number`.
    std::string lesson_number{};
    std::string paper_section{};  // As in `Scenario::paper_section`.
    // Other spellings and inflections in any language. An English "s" ending need not be listed.
    std::vector<std::string> other_spellings{};
    // Phrases in which the word has another meaning, such as "Select all that apply".
    std::vector<std::string> excluded_phrases{};
    bool is_common_word = false;  // So frequent that it is not underlined, such as "server".
};

// Returns all entries, in the order of the course.
[[nodiscard]] std::span<const GlossaryEntry> Glossary();

// An occurrence of a glossary term in a text.
struct GlossaryMatch {
    std::size_t begin = 0;  // Offset and length in bytes.
    std::size_t length = 0;
    const GlossaryEntry* entry = nullptr;
};

// Returns the terms of any language in `text`, from left to right and without overlaps. Case is
// ignored, the longest term wins, and an English term must be a whole word.
[[nodiscard]] std::vector<GlossaryMatch> FindGlossaryTerms(std::string_view text);

}  // namespace raft::course
