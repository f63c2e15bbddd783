// Translation lookup in gettext catalogs, and placeholder substitution.
#include "raft/words/words.h"

#include <algorithm>
#include <cstring>
#include <functional>
#include <map>

#include "raft/words/word_files.h"

namespace raft {

namespace {

// ---- The .mo format: a sorted table of message ids and a parallel table of translations ----

std::uint32_t NumberAt(std::string_view file, std::size_t at) {
    std::uint32_t number = 0;
    std::memcpy(&number, file.data() + at, sizeof number);
    return number;
}

struct Texts {
    std::string_view file;
    std::size_t table;  // File offset of the (length, offset) pairs, one per string.

    [[nodiscard]] std::string_view At(std::size_t i) const {
        return file.substr(NumberAt(file, table + 8 * i + 4), NumberAt(file, table + 8 * i));
    }
};

// Compares `text` with "context\4english", or with the English alone where there is no context.
int Compare(std::string_view text, std::string_view context, std::string_view english) {
    if (!context.empty()) {
        const int front = text.substr(0, context.size()).compare(context);
        if (front != 0) return front;
        text.remove_prefix(context.size());
        if (text.empty() || text.front() != '\4') return text.empty() || text[0] < '\4' ? -1 : 1;
        text.remove_prefix(1);
    }
    return text.compare(english);
}

// Returns the translation, or null if the catalog has none.
const char* Find(std::string_view file, std::string_view context, std::string_view english) {
    constexpr std::size_t kCount = 8;
    constexpr std::size_t kTexts = 12;
    constexpr std::size_t kTranslations = 16;
    const Texts texts{file, NumberAt(file, kTexts)};
    std::size_t low = 0;
    std::size_t high = NumberAt(file, kCount);
    while (low < high) {
        const std::size_t middle = (low + high) / 2;
        const int order = Compare(texts.At(middle), context, english);
        if (order == 0) return Texts{file, NumberAt(file, kTranslations)}.At(middle).data();
        (order < 0 ? low : high) = order < 0 ? middle + 1 : middle;
    }
    return nullptr;
}

// ---- Spacing between Chinese and Latin characters ----

bool IsLatin(char c) {
    const bool letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    return letter || (c >= '0' && c <= '9') || std::string_view("#%{}[]").find(c) < 6;
}

// Classifies by UTF-8 lead byte. CJK punctuation (see `IsWide`) starts with 0xE3 or 0xEF.
bool IsIdeograph(unsigned char first) {
    return first >= 0xE4 && first <= 0xE9;
}

bool IsWide(unsigned char first) {
    return IsIdeograph(first) || first == 0xE3 || first == 0xEF;
}

unsigned char First(std::string_view text) {
    return text.empty() ? 0 : static_cast<unsigned char>(text.front());
}

// The first byte of the last character.
unsigned char LastFirst(std::string_view text) {
    while (text.size() > 1 && !BeginsCharacter(text.back())) text.remove_suffix(1);
    return text.empty() ? 0 : static_cast<unsigned char>(text.back());
}

// Elides the middle of a long string without splitting a UTF-8 character.
std::string Excerpt(std::string_view text) {
    constexpr std::size_t kEachMost = 80;  // Bytes kept at each end; a typical path fits.
    if (text.size() <= 2 * kEachMost) return std::string(text);
    std::size_t begin = kEachMost;
    std::size_t end = text.size() - kEachMost;
    while (begin > 0 && !BeginsCharacter(text[begin])) --begin;
    while (end < text.size() && !BeginsCharacter(text[end])) ++end;
    return std::string(text.substr(0, begin)) + "…" + std::string(text.substr(end));
}

}  // namespace

std::span<const std::string_view> Languages() {
    static const std::vector<std::string_view> kCodes = [] {
        std::vector<std::string_view> codes{"en"};
        for (const WordFile& file : WordFiles()) codes.push_back(file.code);
        return codes;
    }();
    return kCodes;
}

std::optional<Language> LanguageOf(std::string_view code) {
    const auto all = Languages();
    const auto found = std::find(all.begin(), all.end(), code);
    if (found == all.end()) return std::nullopt;
    return static_cast<Language>(found - all.begin());
}

static std::map<std::string, std::string, std::less<>>& LateWords() {
    static std::map<std::string, std::string, std::less<>> files;
    return files;
}

void BringWords(std::string_view code, std::string file) {
    LateWords()[std::string(code)] = std::move(file);
}

const char* Words::In(Language language) const {
    if (language == Language::kEnglish || empty()) return english_;
    const WordFile& file = WordFiles()[static_cast<std::size_t>(language) - 1];
    const std::string_view bytes =
        file.bytes.empty() ? std::string_view(LateWords()[std::string(file.code)]) : file.bytes;
    const char* const found = bytes.empty() ? nullptr : Find(bytes, context_, english_);
    return found == nullptr ? english_ : found;
}

// ---- LocalizedText ----

// Defined out of line because `FormatArg` and `LocalizedText` contain each other.
Phrase::Phrase() = default;

Phrase::Phrase(const Words& words) : words_(words) {}

Phrase::Phrase(const Words& words, Gaps gaps) : words_(words), gaps_(gaps) {}

Phrase::Phrase(std::string written) : written_{std::move(written)} {}

void Phrase::Write(Language language, std::string text) {
    const auto place = static_cast<std::size_t>(language);
    if (text.empty() && written_.size() <= place) return;
    if (written_.size() <= place) written_.resize(place + 1);
    written_[place] = std::move(text);
}

const std::string* Phrase::WrittenIn(Language language) const {
    const auto place = static_cast<std::size_t>(language);
    const bool there = place < written_.size() && !written_[place].empty();
    return there ? &written_[place] : nullptr;
}

std::string Phrase::In(Language language) const {
    if (const std::string* const own = WrittenIn(language)) return *own;
    if (!written_.empty()) return written_.front();
    return FillPattern(words_.In(language), language,
                       [&](std::string_view name) -> std::optional<std::string> {
                           for (const Gap& gap : gaps_) {
                               if (gap.name == name) return gap.text.In(language);
                           }
                           return std::nullopt;
                       });
}

bool Phrase::operator==(const Phrase& other) const {
    return words_ == other.words_ && gaps_ == other.gaps_ && written_ == other.written_;
}

Gap::Gap(std::string_view gap, std::string_view same) : name(gap), text(Excerpt(same)) {}

// ---- Helpers for rendered strings ----

void AddSpaced(std::string& text, std::string_view more) {
    if (more.empty()) return;
    const bool blank_before = text.ends_with(' ');
    const bool blank_behind = more.front() == ' ';
    if (blank_before != blank_behind) {
        // Drop a space that was next to a placeholder and now separates two Chinese characters.
        const std::string_view left =
            std::string_view(text).substr(0, text.size() - (blank_before ? 1 : 0));
        const std::string_view right = more.substr(blank_behind ? 1 : 0);
        if (IsWide(LastFirst(left)) && IsWide(First(right))) {
            if (blank_before) text.pop_back();
            text += right;
            return;
        }
    } else if (!blank_before && !text.empty()) {
        const bool touch = (IsLatin(text.back()) && IsIdeograph(First(more))) ||
                           (IsIdeograph(LastFirst(text)) && IsLatin(more.front()));
        if (touch) text += ' ';
    }
    text += more;
}

std::string FillPattern(
    std::string_view pattern, Language language,
    const std::function<std::optional<std::string>(std::string_view name)>& filling,
    const std::function<std::string(std::string_view text)>& between) {
    std::string filled;
    const auto add = [&](std::string_view more) {
        language == Language::kEnglish ? void(filled += more) : AddSpaced(filled, more);
    };
    const auto add_own = [&](std::string_view own) { between ? add(between(own)) : add(own); };
    while (true) {
        const std::size_t open = pattern.find('{');
        const std::size_t close = pattern.find('}', std::min(open, pattern.size()));
        if (close == std::string_view::npos) break;
        add_own(pattern.substr(0, open));
        const auto text = filling(pattern.substr(open + 1, close - open - 1));
        add(text ? std::string_view(*text) : pattern.substr(open, close + 1 - open));
        pattern.remove_prefix(close + 1);
    }
    add_own(pattern);
    return filled;
}

// Defined out of line to save compile time in other translation units.
Phrase::Phrase(const Phrase& other) = default;
Phrase& Phrase::operator=(const Phrase& other) = default;
Phrase::Phrase(Phrase&& other) noexcept = default;
Phrase& Phrase::operator=(Phrase&& other) noexcept = default;
Phrase::~Phrase() = default;

}  // namespace raft
