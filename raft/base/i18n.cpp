// Translation lookup in gettext catalogs, and placeholder substitution.
#include "raft/base/i18n.h"

#include <algorithm>
#include <cstring>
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
    std::size_t table_offset;  // File offset of the (length, offset) pairs, one per string.

    [[nodiscard]] std::string_view At(std::size_t i) const {
        return file.substr(NumberAt(file, table_offset + 8 * i + 4),
                           NumberAt(file, table_offset + 8 * i));
    }
};

// Compares `text` with "context\4english", or with the English alone where there is no context.
int Compare(std::string_view text, std::string_view context, std::string_view english) {
    if (!context.empty()) {
        const int context_order = text.substr(0, context.size()).compare(context);
        if (context_order != 0) return context_order;
        text.remove_prefix(context.size());
        if (text.empty() || text.front() != '\4') return text.empty() || text[0] < '\4' ? -1 : 1;
        text.remove_prefix(1);
    }
    return text.compare(english);
}

// Returns the translation, or null if the catalog has none.
const char* Find(std::string_view file, std::string_view context, std::string_view english) {
    constexpr std::size_t kCountOffset = 8;
    constexpr std::size_t kIdTableOffset = 12;
    constexpr std::size_t kTranslationTableOffset = 16;
    const Texts texts{file, NumberAt(file, kIdTableOffset)};
    std::size_t low = 0;
    std::size_t high = NumberAt(file, kCountOffset);
    while (low < high) {
        const std::size_t middle = (low + high) / 2;
        const int order = Compare(texts.At(middle), context, english);
        if (order == 0)
            return Texts{file, NumberAt(file, kTranslationTableOffset)}.At(middle).data();
        (order < 0 ? low : high) = order < 0 ? middle + 1 : middle;
    }
    return nullptr;
}

// ---- Spacing between Chinese and Latin characters ----

bool IsLatin(char c) {
    const bool letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    return letter || IsDigit(c) || std::string_view("#%{}[]").find(c) < 6;
}

// Classifies by UTF-8 lead byte. CJK punctuation (see `IsWide`) starts with 0xE3 or 0xEF.
bool IsIdeograph(unsigned char lead_byte) {
    return lead_byte >= 0xE4 && lead_byte <= 0xE9;
}

bool IsWide(unsigned char lead_byte) {
    return IsIdeograph(lead_byte) || lead_byte == 0xE3 || lead_byte == 0xEF;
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
    constexpr std::size_t kBytesPerEnd = 80;  // Bytes kept at each end; a typical path fits.
    if (text.size() <= 2 * kBytesPerEnd) return std::string(text);
    std::size_t tail_start = text.size() - kBytesPerEnd;
    while (tail_start < text.size() && !IsUtf8LeadByte(text[tail_start])) ++tail_start;
    return std::string(TruncateUtf8(text, kBytesPerEnd)) + "…" +
           std::string(text.substr(tail_start));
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
    const auto codes = Languages();
    const auto found = std::find(codes.begin(), codes.end(), code);
    if (found == codes.end()) return std::nullopt;
    return static_cast<Language>(found - codes.begin());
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

LocalizedText::LocalizedText(const MsgId& msg_id) : id_(msg_id) {}

LocalizedText::LocalizedText(const MsgId& msg_id, std::vector<FormatArg> args)
    : id_(msg_id), args_(std::move(args)) {}

LocalizedText::LocalizedText(std::string literal) : literals_{std::move(literal)} {}

void LocalizedText::Write(Language language, std::string text) {
    const auto position = static_cast<std::size_t>(language);
    if (text.empty() && literals_.size() <= position) return;
    if (literals_.size() <= position) literals_.resize(position + 1);
    literals_[position] = std::move(text);
}

const std::string* LocalizedText::LiteralIn(Language language) const {
    const auto position = static_cast<std::size_t>(language);
    const bool has_literal = position < literals_.size() && !literals_[position].empty();
    return has_literal ? &literals_[position] : nullptr;
}

std::string LocalizedText::In(Language language) const {
    if (const std::string* const literal = LiteralIn(language)) return *literal;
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

FormatArg::FormatArg(std::string_view arg_name, std::string_view literal)
    : name(arg_name), text(Excerpt(literal)) {}

LocalizedText InEveryLanguage(const LocalizedText& text) {
    LocalizedText literals(text.english());
    for (std::size_t i = 1; i < Languages().size(); ++i)
        literals.Write(static_cast<Language>(i), text.In(static_cast<Language>(i)));
    return literals;
}

// ---- Helpers for rendered strings ----

void AppendWithCjkSpacing(std::string& text, std::string_view suffix) {
    if (suffix.empty()) return;
    const bool space_before = text.ends_with(' ');
    const bool space_after = suffix.front() == ' ';
    if (space_before != space_after) {
        // Drop a space that was next to a placeholder and now separates two Chinese characters.
        const std::string_view left =
            std::string_view(text).substr(0, text.size() - (space_before ? 1 : 0));
        const std::string_view right = suffix.substr(space_after ? 1 : 0);
        if (IsWide(LastLeadByte(left)) && IsWide(First(right))) {
            if (space_before) text.pop_back();
            text += right;
            return;
        }
    } else if (!space_before && !text.empty()) {
        const bool needs_space = (IsLatin(text.back()) && IsIdeograph(First(suffix))) ||
                                 (IsIdeograph(LastLeadByte(text)) && IsLatin(suffix.front()));
        if (needs_space) text += ' ';
    }
    text += suffix;
}

std::string FormatPattern(
    std::string_view pattern, Language language,
    const std::function<std::optional<std::string>(std::string_view name)>& lookup,
    const std::function<std::string(std::string_view text)>& map_literal) {
    std::string result;
    const auto add = [&](std::string_view piece) {
        if (language == Language::kEnglish) {
            result += piece;
        } else {
            AppendWithCjkSpacing(result, piece);
        }
    };
    const auto add_literal = [&](std::string_view literal) {
        if (map_literal) {
            add(map_literal(literal));
        } else {
            add(literal);
        }
    };
    while (true) {
        const std::size_t open = pattern.find('{');
        const std::size_t close = pattern.find('}', std::min(open, pattern.size()));
        if (close == std::string_view::npos) break;
        add_literal(pattern.substr(0, open));
        const auto text = lookup(pattern.substr(open + 1, close - open - 1));
        add(text ? std::string_view(*text) : pattern.substr(open, close + 1 - open));
        pattern.remove_prefix(close + 1);
    }
    add_literal(pattern);
    return result;
}

// Defined out of line to save compile time in other translation units.
LocalizedText::LocalizedText(const LocalizedText& other) = default;
LocalizedText& LocalizedText::operator=(const LocalizedText& other) = default;
LocalizedText::LocalizedText(LocalizedText&& other) noexcept = default;
LocalizedText& LocalizedText::operator=(LocalizedText&& other) noexcept = default;
LocalizedText::~LocalizedText() = default;

}  // namespace raft
