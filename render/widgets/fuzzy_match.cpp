// Fuzzy matching, word by word. Non-ASCII text is compared bytewise, which is correct for UTF-8.
#include "render/widgets/fuzzy_match.h"

#include <algorithm>
#include <cctype>
#include <string>

#include "raft/base/text.h"

namespace render {

namespace {

constexpr int kAtFirst = 15;
constexpr int kAtWord = 10;
constexpr int kInside = 6;
constexpr int kScattered = 2;
constexpr int kInAbout = 3;

bool IsWordChar(char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0;
}

// Scores the best occurrence of `word`: at the start of the title, of a word, or inside one. 0 if
// none.
int FitPlace(const std::string& word, const std::string& title) {
    int best = 0;
    for (auto at = title.find(word); at != std::string::npos; at = title.find(word, at + 1)) {
        const int fit = at == 0 ? kAtFirst : IsWordChar(title[at - 1]) ? kInside : kAtWord;
        best = std::max(best, fit);
    }
    return best;
}

// Returns whether `word` is a subsequence of one word of `title` that has the same first letter.
bool Scattered(const std::string& word, const std::string& title) {
    constexpr std::size_t kLeast = 3;
    if (word.size() < kLeast) return false;
    for (std::size_t begin = 0; begin < title.size(); ++begin) {
        if (title[begin] != word[0] || (begin > 0 && IsWordChar(title[begin - 1]))) continue;
        std::size_t found = 0;
        for (std::size_t i = begin; i < title.size() && IsWordChar(title[i]); ++i) {
            if (found < word.size() && title[i] == word[found]) ++found;
        }
        if (found == word.size()) return true;
    }
    return false;
}

int FitWord(const std::string& word, const std::string& title, const std::string& about) {
    if (const int fit = FitPlace(word, title)) return fit;
    if (about.find(word) != std::string::npos) return kInAbout;
    return Scattered(word, title) ? kScattered : 0;
}

}  // namespace

bool IsBlank(std::string_view text) {
    return raft::Trim(text).empty();
}

int MatchScore(std::string_view query, std::string_view title, std::string_view about) {
    const std::string lower_title = raft::ToLower(title);
    const std::string lower_about = raft::ToLower(about);
    int sum = 0;
    for (const std::string_view word : raft::SplitWords(query)) {
        const int fit = FitWord(raft::ToLower(word), lower_title, lower_about);
        if (fit == 0) return 0;
        sum += fit;
    }
    return sum;
}

}  // namespace render
