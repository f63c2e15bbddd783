// String and UTF-8 helpers.
//
// Every function accepts invalid UTF-8. A returned `string_view` points into the argument.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace raft {

// ---- Bytes ----

inline constexpr std::string_view kWhitespace = " \t\n\r\v\f";

// Returns `text` without leading and trailing bytes that occur in `bytes`.
[[nodiscard]] std::string_view Trim(std::string_view text, std::string_view bytes = kWhitespace);
// Returns the text before the first `separator`, or all of it if there is none. Removes that text
// and the separator from `text`.
std::string_view TakeUpTo(std::string_view& text, char separator);
// Splits `text` at every `separator`. Empty parts are kept, so there is always at least one.
[[nodiscard]] std::vector<std::string_view> SplitAt(std::string_view text, char separator);
// Returns the lines of `text`, without their endings, which may be LF or CRLF.
[[nodiscard]] std::vector<std::string> SplitLines(std::string_view text);
// Splits `text` at runs of whitespace. No word is empty.
[[nodiscard]] std::vector<std::string_view> SplitWords(std::string_view text);
// Returns the offset after each sentence of `text`, in order. The last is the end of the text.
[[nodiscard]] std::vector<std::size_t> SentenceEnds(std::string_view text);
// Concatenates `text_of(item)` for all `items`, with `separator` between them. Empty texts at the
// start are skipped, so the result never starts with an added separator.
template <class Items, class TextOf = std::identity>
[[nodiscard]] std::string Join(const Items& items, std::string_view separator,
                               TextOf text_of = {}) {
    std::string text;
    for (const auto& item : items)
        text.append(text.empty() ? "" : separator).append(std::invoke(text_of, item));
    return text;
}
// Returns `text` with every `from` replaced by `to`. A replacement is not searched again.
// REQUIRES: `from` is not empty.
[[nodiscard]] std::string ReplaceAll(std::string text, std::string_view from, std::string_view to);
[[nodiscard]] constexpr bool HasSubstring(std::string_view text, std::string_view part) {
    return text.find(part) != std::string_view::npos;
}

// Returns whether `c` is an ASCII digit, whatever the locale.
[[nodiscard]] constexpr bool IsDigit(char c) {
    return c >= '0' && c <= '9';
}
// Converts ASCII letters to lower case, whatever the locale.
[[nodiscard]] constexpr char ToLower(char c) {
    return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
}
[[nodiscard]] std::string ToLower(std::string_view text);
// Compares two strings, ignoring ASCII case.
[[nodiscard]] bool EqualsIgnoreCase(std::string_view a, std::string_view b);

// Returns the 64-bit FNV-1a hash of `bytes`. To hash several pieces, pass on the previous result.
inline constexpr std::uint64_t kFnvOffsetBasis = 0xCBF29CE484222325U;
[[nodiscard]] std::uint64_t Fnv1a(std::string_view bytes, std::uint64_t hash = kFnvOffsetBasis);

// ---- UTF-8 ----

// Returns whether `byte` starts a character, that is, is not a continuation byte.
[[nodiscard]] constexpr bool IsUtf8LeadByte(char byte) {
    return (static_cast<unsigned char>(byte) & 0xC0U) != 0x80U;
}

// A code point and its encoding. An invalid byte counts as one character, U+FFFD.
struct Utf8Char {
    char32_t code_point = 0;
    std::string_view bytes{};
};

// Returns the first character of `text`. Its `bytes` are empty only if `text` is.
[[nodiscard]] Utf8Char FirstUtf8Char(std::string_view text);
// Returns all characters of `text`.
[[nodiscard]] std::vector<Utf8Char> Utf8Chars(std::string_view text);
// Returns the longest prefix of at most `size` bytes that does not split a character.
[[nodiscard]] std::string_view TruncateUtf8(std::string_view text, std::size_t size);
// Returns the byte offset of the first invalid sequence, or nullopt if there is none.
[[nodiscard]] std::optional<std::size_t> FindInvalidUtf8(std::string_view text);
// Converts UTF-16 to UTF-8. The result is unspecified at an unpaired surrogate, and may be invalid.
[[nodiscard]] std::string Utf16ToUtf8(std::u16string text);

// Returns the ASCII text that `code` is easily taken for: " " for an unusual space, "" for an
// invisible character, "," for a full-width comma. Returns nullopt for ASCII and for all others.
[[nodiscard]] std::optional<std::string_view> AsciiLookalike(char32_t code);

// Returns "U+00A0" for 0xA0.
[[nodiscard]] std::string CodePointName(char32_t code);

// Returns whether `code` is a C0 or C1 control character or DEL. Tab and newline are among them.
[[nodiscard]] constexpr bool IsControlChar(char32_t code) {
    return code < 0x20 || (code >= 0x7F && code < 0xA0);
}
// Approximates the characters of double width: CJK text and punctuation, and everything above them.
[[nodiscard]] constexpr bool IsWideChar(char32_t code) {
    return code >= 0x3000;
}

}  // namespace raft
