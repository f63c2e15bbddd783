// Translation lookup in gettext catalogs, and placeholder substitution.
#include "raft/base/i18n.h"

#include <algorithm>
#include <cstring>
#include <functional>
#include <map>

#include "raft/base/embedded_catalogs.h"
#include "raft/base/text.h"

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
unsigned char LastLeadByte(std::string_view text) {
    while (text.size() > 1 && !IsUtf8LeadByte(text.back())) text.remove_suffix(1);
    return text.empty() ? 0 : static_cast<unsigned char>(text.back());
}

// Elides the middle of a long string without splitting a UTF-8 character.
std::string Excerpt(std::string_view text) {
    constexpr std::size_t kEachMost = 80;  // Bytes kept at each end; a typical path fits.
    if (text.size() <= 2 * kEachMost) return std::string(text);
    std::size_t end = text.size() - kEachMost;
    while (end < text.size() && !IsUtf8LeadByte(text[end])) ++end;
    return std::string(TruncateUtf8(text, kEachMost)) + "…" + std::string(text.substr(end));
}

}  // namespace

std::span<const std::string_view> Languages() {
    static const std::vector<std::string_view> kCodes = [] {
        std::vector<std::string_view> codes{"en"};
        for (const EmbeddedCatalog& file : EmbeddedCatalogs()) codes.push_back(file.code);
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

static std::map<std::string, std::string, std::less<>>& LoadedCatalogs() {
    static std::map<std::string, std::string, std::less<>> files;
    return files;
}

void LoadTranslationCatalog(std::string_view code, std::string file) {
    LoadedCatalogs()[std::string(code)] = std::move(file);
}

const char* MsgId::In(Language language) const {
    if (language == Language::kEnglish || empty()) return english_;
    const EmbeddedCatalog& file = EmbeddedCatalogs()[static_cast<std::size_t>(language) - 1];
    const std::string_view bytes = file.bytes.empty()
                                       ? std::string_view(LoadedCatalogs()[std::string(file.code)])
                                       : file.bytes;
    const char* const found = bytes.empty() ? nullptr : Find(bytes, context_, english_);
    return found == nullptr ? english_ : found;
}

// ---- LocalizedText ----

// Defined out of line because `FormatArg` and `LocalizedText` contain each other.
LocalizedText::LocalizedText() = default;

LocalizedText::LocalizedText(const MsgId& words) : id_(words) {}

LocalizedText::LocalizedText(const MsgId& words, FormatArgs args) : id_(words), args_(args) {}

LocalizedText::LocalizedText(std::string written) : literals_{std::move(written)} {}

void LocalizedText::Write(Language language, std::string text) {
    const auto position = static_cast<std::size_t>(language);
    if (text.empty() && literals_.size() <= position) return;
    if (literals_.size() <= position) literals_.resize(position + 1);
    literals_[position] = std::move(text);
}

const std::string* LocalizedText::LiteralIn(Language language) const {
    const auto position = static_cast<std::size_t>(language);
    const bool there = position < literals_.size() && !literals_[position].empty();
    return there ? &literals_[position] : nullptr;
}

std::string LocalizedText::In(Language language) const {
    if (const std::string* const own = LiteralIn(language)) return *own;
    if (!literals_.empty()) return literals_.front();
    return FormatPattern(id_.In(language), language,
                         [&](std::string_view name) -> std::optional<std::string> {
                             for (const FormatArg& arg : args_) {
                                 if (arg.name == name) return arg.text.In(language);
                             }
                             return std::nullopt;
                         });
}

bool LocalizedText::operator==(const LocalizedText& other) const {
    return id_ == other.id_ && args_ == other.args_ && literals_ == other.literals_;
}

FormatArg::FormatArg(std::string_view arg, std::string_view same)
    : name(arg), text(Excerpt(same)) {}

LocalizedText InEveryLanguage(const LocalizedText& text) {
    LocalizedText literals(text.english());
    for (std::size_t i = 1; i < Languages().size(); ++i)
        literals.Write(static_cast<Language>(i), text.In(static_cast<Language>(i)));
    return literals;
}

// ---- Helpers for rendered strings ----

void AppendWithCjkSpacing(std::string& text, std::string_view more) {
    if (more.empty()) return;
    const bool space_before = text.ends_with(' ');
    const bool space_after = more.front() == ' ';
    if (space_before != space_after) {
        // Drop a space that was next to a placeholder and now separates two Chinese characters.
        const std::string_view left =
            std::string_view(text).substr(0, text.size() - (space_before ? 1 : 0));
        const std::string_view right = more.substr(space_after ? 1 : 0);
        if (IsWide(LastLeadByte(left)) && IsWide(First(right))) {
            if (space_before) text.pop_back();
            text += right;
            return;
        }
    } else if (!space_before && !text.empty()) {
        const bool touch = (IsLatin(text.back()) && IsIdeograph(First(more))) ||
                           (IsIdeograph(LastLeadByte(text)) && IsLatin(more.front()));
        if (touch) text += ' ';
    }
    text += more;
}

std::string FormatPattern(
    std::string_view pattern, Language language,
    const std::function<std::optional<std::string>(std::string_view name)>& lookup,
    const std::function<std::string(std::string_view text)>& map_literal) {
    std::string filled;
    const auto add = [&](std::string_view more) {
        language == Language::kEnglish ? void(filled += more) : AppendWithCjkSpacing(filled, more);
    };
    const auto add_own = [&](std::string_view own) {
        map_literal ? add(map_literal(own)) : add(own);
    };
    while (true) {
        const std::size_t open = pattern.find('{');
        const std::size_t close = pattern.find('}', std::min(open, pattern.size()));
        if (close == std::string_view::npos) break;
        add_own(pattern.substr(0, open));
        const auto text = lookup(pattern.substr(open + 1, close - open - 1));
        add(text ? std::string_view(*text) : pattern.substr(open, close + 1 - open));
        pattern.remove_prefix(close + 1);
    }
    add_own(pattern);
    return filled;
}

// Defined out of line to save compile time in other translation units.
LocalizedText::LocalizedText(const LocalizedText& other) = default;
LocalizedText& LocalizedText::operator=(const LocalizedText& other) = default;
LocalizedText::LocalizedText(LocalizedText&& other) noexcept = default;
LocalizedText& LocalizedText::operator=(LocalizedText&& other) noexcept = default;
LocalizedText::~LocalizedText() = default;

}  // namespace raft
