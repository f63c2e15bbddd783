// Reads the glossary from its data file, and finds its terms in texts.
#include "raft/course/help/glossary.h"

#include <algorithm>
#include <array>

#include "raft/base/data_file.h"
#include "raft/base/text.h"

namespace raft::course {

namespace {

std::vector<GlossaryEntry> ReadGlossary() {
    const DataValue file = ReadDataFile("glossary.json");
    std::vector<GlossaryEntry> entries;
    for (const DataValue& item : file.Items()) {
        item.CheckKeys({"word", "meaning", "lesson", "section", "forms", "except", "everyday"});
        const DataValue* const everyday_value = item.Find("everyday");
        entries.push_back({.word = item.At("word").Text(),
                           .definition = item.At("meaning").Text(),
                           .lesson_number = std::to_string(item.At("lesson").Integer()),
                           .paper_section = item.At("section").String(),
                           .other_spellings = item.StringsAt("forms"),
                           .excluded_phrases = item.StringsAt("except"),
                           .is_common_word = everyday_value != nullptr && everyday_value->Bool()});
    }
    return entries;
}

struct GlossarySpelling {
    std::string lowercase{};
    const GlossaryEntry* entry = nullptr;  // Null for an excluded phrase.
};

// The spellings by their first byte, longest first. Texts are searched in every frame.
using GlossaryIndex = std::array<std::vector<GlossarySpelling>, 256>;

GlossaryIndex IndexGlossary() {
    GlossaryIndex index;
    const auto add = [&](std::string_view spelling, const GlossaryEntry* entry) {
        const std::string lowercase = ToLower(spelling);
        auto& bucket = index[static_cast<unsigned char>(lowercase.front())];
        const auto first_shorter = std::ranges::find_if(bucket, [&](const GlossarySpelling& other) {
            return other.lowercase.size() < lowercase.size();
        });
        bucket.insert(first_shorter, {lowercase, entry});
    };
    for (const GlossaryEntry& entry : Glossary()) {
        for (std::size_t i = 0; i < Languages().size(); ++i)
            add(entry.word.In(static_cast<Language>(i)), &entry);
        for (const std::string& form : entry.other_spellings) add(form, &entry);
        for (const std::string& phrase : entry.excluded_phrases) add(phrase, nullptr);
    }
    return index;
}

}  // namespace

std::span<const GlossaryEntry> Glossary() {
    static const std::vector<GlossaryEntry> kEntries = ReadGlossary();
    return kEntries;
}

std::vector<GlossaryMatch> FindGlossaryTerms(std::string_view text) {
    static const GlossaryIndex kIndex = IndexGlossary();
    const std::string lowercase = ToLower(text);
    // A hyphen joins words, as in the name of the bug "forget-vote".
    const auto is_word_char_at = [&](std::size_t at) {
        const char c = at < lowercase.size() ? lowercase[at] : ' ';
        return (c >= 'a' && c <= 'z') || IsDigit(c) || c == '-';
    };
    std::vector<GlossaryMatch> matches;
    for (std::size_t at = 0; at < lowercase.size(); ++at) {
        if (at > 0 && is_word_char_at(at - 1) && is_word_char_at(at)) continue;
        for (const GlossarySpelling& spelling : kIndex[static_cast<unsigned char>(lowercase[at])]) {
            std::size_t end = at + spelling.lowercase.size();
            // The last byte rules out most spellings quickly.
            if (end > lowercase.size() || lowercase[end - 1] != spelling.lowercase.back()) continue;
            if (lowercase.compare(at, spelling.lowercase.size(), spelling.lowercase) != 0) continue;
            if (is_word_char_at(end - 1) && is_word_char_at(end) && lowercase[end] == 's') ++end;
            if (is_word_char_at(end - 1) && is_word_char_at(end)) continue;
            if (spelling.entry != nullptr) matches.push_back({at, end - at, spelling.entry});
            at = end - 1;
            break;
        }
    }
    return matches;
}

}  // namespace raft::course
