// Internationalization (i18n): message ids, localized text and placeholder formatting.
//
// `_("a sentence")` marks an English string for extraction by xgettext. Each other language has one
// gettext catalog in assets/translations. A message without a translation falls back to English.
#pragma once

#include <concepts>
#include <cstdint>
#include <functional>
#include <initializer_list>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace raft {

// An index into `Languages()`. Only English is named, so no code depends on the set of languages.
enum class Language : std::uint8_t { kEnglish };

// Returns all language codes: "en" first, then those in assets/translations, such as "zh".
[[nodiscard]] std::span<const std::string_view> Languages();
// Returns the language with this code, or nullopt if there is none.
[[nodiscard]] std::optional<Language> LanguageOf(std::string_view code);
[[nodiscard]] inline std::string_view CodeOf(Language language) {
    return Languages()[static_cast<std::size_t>(language)];
}

// A translatable string literal (a gettext msgid with optional context). It may contain named
// placeholders such as {term}. Only `_` creates a non-empty one.
class MsgId {
  public:
    constexpr MsgId() = default;

    // Returns the translation, or the English text if there is none. The caller does not own it.
    [[nodiscard]] const char* In(Language language) const;
    [[nodiscard]] constexpr const char* english() const { return english_; }
    [[nodiscard]] constexpr bool empty() const { return *english_ == '\0'; }

    bool operator==(const MsgId& other) const {
        return std::string_view(english_) == other.english_ &&
               std::string_view(context_) == other.context_;
    }

  private:
    constexpr MsgId(const char* english, const char* context)
        : english_(english), context_(context) {}
    // NOLINTNEXTLINE(bugprone-reserved-identifier): the name that gettext's tools look for.
    friend consteval MsgId _(const char* english, const char* context);

    const char* english_ = "";
    const char* context_ = "";
};

// Marks a literal for translation. `context` (gettext's msgctxt) distinguishes messages that are
// identical in English but not in other languages.
// NOLINTNEXTLINE(bugprone-reserved-identifier)
consteval MsgId _(const char* english, const char* context = "") {
    return {english, context};
}

struct FormatArg;
using FormatArgs = std::initializer_list<FormatArg>;

// Text that can be rendered in any language. It holds either a `MsgId` with arguments for its
// placeholders, or literal strings, one per language. Literals take precedence.
class LocalizedText {
  public:
    LocalizedText();
    LocalizedText(const MsgId& msg_id);  // NOLINT(google-explicit-constructor)
    // Of several arguments with one name, the first applies.
    LocalizedText(const MsgId& msg_id, std::vector<FormatArg> args);
    // Creates a literal, such as a name, a number or a lesson author's text. It is the same in
    // every language unless overridden by `Write`.
    explicit LocalizedText(std::string literal);
    LocalizedText(const LocalizedText& other);
    LocalizedText& operator=(const LocalizedText& other);
    LocalizedText(LocalizedText&& other) noexcept;
    LocalizedText& operator=(LocalizedText&& other) noexcept;
    ~LocalizedText();

    // Sets the literal for `language`. An empty `text` falls back to the English literal.
    void Write(Language language, std::string text);
    // Returns the literal set for exactly this language, or null if there is none.
    [[nodiscard]] const std::string* LiteralIn(Language language) const;

    // Renders the text in `language`, with its placeholders substituted.
    [[nodiscard]] std::string In(Language language) const;
    [[nodiscard]] std::string english() const { return In(Language::kEnglish); }
    [[nodiscard]] bool empty() const { return literals_.empty() && id_.empty(); }

    bool operator==(const LocalizedText& other) const;

  private:
    MsgId id_{};
    std::vector<FormatArg> args_;          // No initializer: the type is incomplete here.
    std::vector<std::string> literals_{};  // Indexed by language; empty means as in English.
};

// The value of one named placeholder. `name` is not copied and must outlive this object.
struct FormatArg {
    std::string_view name;
    LocalizedText text;

    // An untranslated string. It may be user input, so the middle is elided beyond 160 bytes.
    FormatArg(std::string_view arg_name, std::string_view literal);
    FormatArg(std::string_view arg_name, std::integral auto number)
        : FormatArg(arg_name, std::to_string(number)) {}
    FormatArg(std::string_view arg_name, LocalizedText value)
        : name(arg_name), text(std::move(value)) {}
    FormatArg(std::string_view arg_name, const MsgId& value) : name(arg_name), text(value) {}

    bool operator==(const FormatArg&) const = default;
};

// Binds arguments to the placeholders of a message. Translation happens when it is rendered.
[[nodiscard]] inline LocalizedText FormatText(const MsgId& msg_id, FormatArgs args) {
    return {msg_id, args};
}

// Renders `text` to one literal per language, which is the only form that a script can hold.
[[nodiscard]] LocalizedText InEveryLanguage(const LocalizedText& text);

// ---- Helpers for rendered strings ----

// Appends `suffix` to non-English text. At the join, inserts a space between a Chinese and a Latin
// character, and removes a space between two Chinese characters.
void AppendWithCjkSpacing(std::string& text, std::string_view suffix);

// Returns `pattern` with each {name} replaced by the result of `lookup`. Braces for which it
// returns nullopt, such as {S1 S2}, are kept. If given, `map_literal` transforms the text between
// placeholders.
[[nodiscard]] std::string FormatPattern(
    std::string_view pattern, Language language,
    const std::function<std::optional<std::string>(std::string_view name)>& lookup,
    const std::function<std::string(std::string_view text)>& map_literal = nullptr);

}  // namespace raft
