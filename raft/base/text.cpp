// String helpers, and UTF-8 on top of utfcpp.
#include "raft/base/text.h"

// The checked API reports errors by exceptions, so input is validated before it is decoded.
#include <utf8/unchecked.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <iterator>
#include <utility>

namespace raft {

std::string_view Trim(std::string_view text, std::string_view bytes) {
    text.remove_prefix(std::min(text.find_first_not_of(bytes), text.size()));
    return text.substr(0, text.find_last_not_of(bytes) + 1);
}

std::string_view TakeUpTo(std::string_view& text, char separator) {
    const std::string_view taken = text.substr(0, text.find(separator));
    text.remove_prefix(std::min(taken.size() + 1, text.size()));
    return taken;
}

std::vector<std::string_view> SplitAt(std::string_view text, char separator) {
    std::vector<std::string_view> parts(
        1 + static_cast<std::size_t>(std::ranges::count(text, separator)));
    for (std::string_view& part : parts) part = TakeUpTo(text, separator);
    return parts;
}

std::vector<std::string> SplitLines(std::string_view text) {
    std::vector<std::string> lines;
    while (!text.empty()) lines.emplace_back(Trim(TakeUpTo(text, '\n'), "\r"));
    return lines;
}

std::vector<std::string_view> SplitWords(std::string_view text) {
    std::vector<std::string_view> words;
    for (text = Trim(text); !text.empty(); text = Trim(text.substr(words.back().size())))
        words.push_back(text.substr(0, text.find_first_of(kWhitespace)));
    return words;
}

std::string ReplaceAll(std::string text, std::string_view from, std::string_view to) {
    for (auto at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size()))
        text.replace(at, from.size(), to);
    return text;
}

std::string ToLower(std::string_view text) {
    std::string lower(text);
    for (char& c : lower) c = ToLower(c);
    return lower;
}

bool EqualsIgnoreCase(std::string_view a, std::string_view b) {
    return std::ranges::equal(a, b, [](char x, char y) { return ToLower(x) == ToLower(y); });
}

std::uint64_t Fnv1a(std::string_view bytes, std::uint64_t hash) {
    for (const char c : bytes) hash = (hash ^ static_cast<unsigned char>(c)) * 0x100000001B3U;
    return hash;
}

Utf8Char FirstUtf8Char(std::string_view text) {
    constexpr std::size_t kLongestChar = 4;
    if (text.empty()) return {};
    // Every frame wraps its text character by character, and ASCII needs no validation.
    if (const auto byte = static_cast<unsigned char>(text[0]); byte < 0x80)
        return {byte, {text.data(), 1}};
    if (FindInvalidUtf8(text.substr(0, kLongestChar)) == 0U) return {0xFFFD, text.substr(0, 1)};
    const char* end = text.data();
    const char32_t code = utf8::unchecked::next(end);
    return {code, {text.data(), end}};
}

std::vector<Utf8Char> Utf8Chars(std::string_view text) {
    std::vector<Utf8Char> chars;
    for (; !text.empty(); text.remove_prefix(chars.back().bytes.size()))
        chars.push_back(FirstUtf8Char(text));
    return chars;
}

std::string_view TruncateUtf8(std::string_view text, std::size_t size) {
    while (size > 0 && size < text.size() && !IsUtf8LeadByte(text[size])) --size;
    return text.substr(0, size);
}

std::optional<std::string_view> AsciiLookalike(char32_t code) {
    // The full-width forms are in the order of ASCII.
    constexpr std::string_view kPrintable =
        "!\"#$%&'()*+,-./0123456789:;<=>?@ABCDEFGHIJKLMNOPQRSTUVWXYZ[\\]^_`"
        "abcdefghijklmnopqrstuvwxyz{|}~";
    // As \x, these do not count among the characters of our texts, which the fonts must have.
    constexpr std::pair<std::u32string_view, std::string_view> kLookalikes[] = {
        {U"\x00A0\x2028\x2029\x202F\x205F\x3000", " "},
        {U"\x00AD\x200B\x200E\x200F\x202A\x202C\x2060\xFEFF", ""},
        {U"\x00AB\x00BB\x201C\x201D\x201E\x300C\x300D", "\""},
        {U"\x2018\x2019", "'"},
        {U"\x2010\x2011\x2012\x2013\x2014\x2212", "-"},
        {U"\x2192\xF0E0", "->"},  // Word makes the second from "-->".
        {U"\x300B", ">"},
        {U"\x2026", ".."},
        {U"\x3001", ","},
        {U"\x3002", "."},
        {U"\x3010", "["},
        {U"\x3011", "]"},
        {U"\x00B5", "u"}};
    if (code < 0xA0) return std::nullopt;
    if (code >= 0xFF01 && code <= 0xFF5E) return kPrintable.substr(code - 0xFF01, 1);
    if (code >= 0x2000 && code <= 0x200A) return " ";
    for (const auto& [codes, ascii] : kLookalikes) {
        if (codes.find(code) != std::u32string_view::npos) return ascii;
    }
    return std::nullopt;
}

std::string CodePointName(char32_t code) {
    std::array<char, 16> name{};
    std::snprintf(name.data(), name.size(), "U+%04X", static_cast<unsigned>(code));
    return name.data();
}

std::vector<std::size_t> SentenceEnds(std::string_view text) {
    std::vector<std::size_t> ends;
    for (std::size_t end = 1; end < text.size(); ++end) {
        const std::string_view head = text.substr(0, end);
        // An upper-case letter must follow, so that "e.g. this" is not split.
        const bool is_latin_sentence_end =
            std::string_view(".?!").find(head.back()) != std::string_view::npos &&
            end + 1 < text.size() && text[end] == ' ' && text[end + 1] >= 'A' &&
            text[end + 1] <= 'Z';
        if (is_latin_sentence_end || head.ends_with("。") || head.ends_with("？") ||
            head.ends_with("！"))
            ends.push_back(end);
    }
    ends.push_back(text.size());
    return ends;
}

std::optional<std::size_t> FindInvalidUtf8(std::string_view text) {
    const auto invalid = utf8::find_invalid(text.begin(), text.end());
    if (invalid == text.end()) return std::nullopt;
    return static_cast<std::size_t>(invalid - text.begin());
}

std::string Utf16ToUtf8(std::u16string text) {
    // After a final high surrogate utfcpp would read past the end. A low one is just as invalid.
    if (!text.empty() && text.back() >= 0xD800 && text.back() < 0xDC00) text.back() = 0xDC00;
    std::string bytes;
    utf8::unchecked::utf16to8(text.begin(), text.end(), std::back_inserter(bytes));
    return bytes;
}

}  // namespace raft
