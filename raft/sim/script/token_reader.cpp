// The tokenizer of the command language, and parsers for the values that commands take.

#include "raft/sim/script/token_reader.h"

#include <algorithm>
#include <limits>
#include <memory>
#include <numeric>

#include "raft/base/text.h"
#include "raft/protocol/safety.h"
#include "raft/sim/monitors/stalls.h"
#include "raft/sim/types/print.h"
#include "raft/sim/types/status.h"

namespace raft::sim {

// ---- Tokenizer ----

namespace {

constexpr MsgId kExpected = _("expected {what}, found {found}{hint}");
constexpr MsgId kEndOfLine = _("the end of the line");
constexpr MsgId kTextInQuotes = _("a string in quotes");
constexpr MsgId kQuoted = _("\"{what}\"");

// Returns the case-insensitive edit distance, counting insertions, deletions, substitutions and
// adjacent transpositions.
std::size_t EditDistance(std::string_view a, std::string_view b) {
    std::vector<std::vector<std::size_t>> cost(a.size() + 1,
                                               std::vector<std::size_t>(b.size() + 1));
    std::iota(cost[0].begin(), cost[0].end(), std::size_t{0});
    for (std::size_t i = 1; i <= a.size(); ++i) {
        cost[i][0] = i;
        for (std::size_t j = 1; j <= b.size(); ++j) {
            const bool same = ToLower(a[i - 1]) == ToLower(b[j - 1]);
            cost[i][j] = std::min(
                {cost[i - 1][j] + 1, cost[i][j - 1] + 1, cost[i - 1][j - 1] + (same ? 0U : 1U)});
            if (i > 1 && j > 1 && ToLower(a[i - 1]) == ToLower(b[j - 2]) &&
                ToLower(a[i - 2]) == ToLower(b[j - 1])) {
                cost[i][j] = std::min(cost[i][j], cost[i - 2][j - 2] + 1);
            }
        }
    }
    return cost[a.size()][b.size()];
}

}  // namespace

void TokenReader::Fail(std::size_t at, LocalizedText text, SyntaxError::Code code) {
    if (!failed()) error_ = Error{at, std::move(text), code};
}

void TokenReader::FailExpected(const LocalizedText& what, const LocalizedText& hint) {
    if (failed()) return;
    const std::size_t at = Offset();
    LocalizedText found = kEndOfLine;
    if (!AtEnd()) {
        const std::string_view word = PeekWord();
        const std::size_t symbol_length = line_.substr(at, 2) == "->" ? 2 : 1;
        const std::string_view next = word.empty() ? line_.substr(at, symbol_length) : word;
        found = FormatText(kQuoted, {{"what", next}});
        if (line_[at] == '"') found = kTextInQuotes;
        if (line_[at] == '#') {
            found = FormatText(kQuoted, {{"what", "#" + std::string(TakeMessageId())}});
        }
    }
    const LocalizedText expected =
        !expected_description_.empty() && at == expected_offset_ ? expected_description_ : what;
    Fail(at, FormatText(kExpected, {{"what", expected}, {"found", found}, {"hint", hint}}));
}

void TokenReader::Expect(const MsgId& what) {
    expected_description_ = what;
    expected_offset_ = Offset();
}

void TokenReader::FailDuplicate(std::size_t at, std::string_view word) {
    Fail(at, FormatText(_("\"{word}\" is given twice"), {{"word", word}}));
}

void TokenReader::SkipBlanks() {
    while (offset_ < line_.size() && IsBlank(line_[offset_])) ++offset_;
}

bool TokenReader::AtEnd() {
    SkipBlanks();
    if (failed() || offset_ == line_.size()) return true;
    if (line_[offset_] != '#') return false;
    // "#" starts a comment unless a digit follows, which makes it a message id.
    return offset_ + 1 == line_.size() || !IsDigit(line_[offset_ + 1]);
}

std::size_t TokenReader::Offset() {
    SkipBlanks();
    return offset_;
}

std::string_view TokenReader::PeekWord() {
    if (AtEnd()) return {};
    return line_.substr(offset_, WordLength(line_, offset_));
}

bool TokenReader::NextIs(char symbol) {
    return !AtEnd() && line_[offset_] == symbol;
}

void TokenReader::AddCompletion(std::string word) {
    if (completions_ == nullptr || !NextIs(kCursor)) return;
    const bool is_listed =
        std::find(completions_->begin(), completions_->end(), word) != completions_->end();
    if (!is_listed) completions_->push_back(std::move(word));
}

bool TokenReader::NextIsWord(std::string_view word) {
    if (word.find(' ') == std::string_view::npos) AddCompletion(std::string(word));
    const std::string_view next = PeekWord();
    return !next.empty() && EqualsIgnoreCase(next, word);
}

bool TokenReader::TakeWord(std::string_view word) {
    if (!NextIsWord(word)) return false;
    offset_ += word.size();
    return true;
}

bool TokenReader::TakeOnce(std::string_view word, bool& is_given) {
    const std::size_t at = Offset();
    if (is_given && NextIs(kCursor)) return false;
    if (!TakeWord(word)) return false;
    if (is_given) FailDuplicate(at, word);
    is_given = true;
    return true;
}

std::string_view TokenReader::TakeAnyWord() {
    const std::string_view next = PeekWord();
    offset_ += next.size();
    return next;
}

bool TokenReader::TakeSymbol(std::string_view symbol) {
    if (symbol == "->" || symbol == "{" || symbol == "[") AddCompletion(std::string(symbol));
    if (AtEnd() || line_.substr(offset_, symbol.size()) != symbol) return false;
    offset_ += symbol.size();
    return true;
}

bool TokenReader::AdjacentIs(char symbol) const {
    return !failed() && offset_ < line_.size() && line_[offset_] == symbol;
}

bool TokenReader::TakeAdjacent(char symbol) {
    if (!AdjacentIs(symbol)) return false;
    ++offset_;
    return true;
}

std::string_view TokenReader::TakeMessageId() {
    if (!NextIs('#')) return {};
    std::size_t end = offset_ + 1;
    while (end < line_.size() && IsDigit(line_[end])) ++end;
    const std::string_view digits = line_.substr(offset_ + 1, end - offset_ - 1);
    offset_ = end;
    return digits;
}

std::string TokenReader::ReadQuoted() {
    const std::size_t begin = offset_;
    std::string text;
    for (++offset_; offset_ < line_.size(); ++offset_) {
        const char c = line_[offset_];
        if (c == '"') {
            ++offset_;
            return text;
        }
        if (c != '\\') {
            text += c;
            continue;
        }
        const char next = offset_ + 1 < line_.size() ? line_[offset_ + 1] : '\0';
        const std::size_t escape_index = std::string_view("\"\\ntr").find(next);
        if (next == '\0' || escape_index == std::string_view::npos) {
            Fail(offset_, _("in a string, \\ must be followed by one of \" \\ n t r; write \\\\ "
                            "for a backslash"));
            return {};
        }
        text += "\"\\\n\t\r"[escape_index];
        ++offset_;
    }
    Fail(begin, _("this string has no closing quote"));
    return {};
}

std::string TokenReader::TakeText(const MsgId& what) {
    if (NextIs('"')) return ReadQuoted();
    FailExpected(what);
    return {};
}

std::string TokenReader::TakeName(const MsgId& what) {
    if (NextIs('"')) return ReadQuoted();
    if (PeekWord().empty()) FailExpected(what);
    return std::string(TakeAnyWord());
}

std::size_t TokenReader::TakeOneOf(std::span<const char* const> words, const MsgId& what) {
    for (std::size_t i = 0; i < words.size(); ++i) {
        if (TakeWord(words[i])) return i;
    }
    LocalizedText expected = JoinWithOr(words);
    if (!what.empty()) {
        expected =
            FormatText(_("{what} ({list})"), {{"what", what}, {"list", std::move(expected)}});
    }
    FailExpected(expected, DidYouMean(ClosestMatch(words, PeekWord())));
    return 0;
}

void TokenReader::TakeEnd() {
    if (!AtEnd()) FailExpected(kEndOfLine);
}

std::string_view TokenReader::TakeRest() {
    const std::size_t from = Offset();
    std::size_t to = from;
    while (!AtEnd()) {
        if (line_[offset_] == '"') {
            ReadQuoted();
        } else {
            offset_ += std::max(PeekWord().size(), std::size_t{1});
        }
        to = offset_;
    }
    return line_.substr(from, to - from);
}

std::optional<std::string> ClosestMatch(std::span<const char* const> words, std::string_view word) {
    constexpr std::size_t kLongestWord = 32;  // Longer words are not typos and are slow to compare.
    if (word.empty() || word.size() > kLongestWord) return std::nullopt;

    const std::size_t max_distance = word.size() <= 3 ? 1 : 2;
    std::optional<std::string> nearest;
    std::size_t best_distance = max_distance + 1;
    for (const char* candidate : words) {
        const std::size_t distance = EditDistance(word, candidate);
        if (distance >= best_distance) continue;
        best_distance = distance;
        nearest = candidate;
    }
    return nearest;
}

LocalizedText DidYouMean(const std::optional<std::string>& nearest) {
    if (!nearest.has_value()) return {};
    return FormatText(_("; did you mean \"{word}\"?"), {{"word", *nearest}});
}

LocalizedText JoinWithOr(std::span<const char* const> words) {
    LocalizedText list;
    for (const char* const word : words) {
        if (list.empty()) {
            list = LocalizedText(std::string(word));
        } else {
            const bool is_last = word == words.back();
            list = FormatText(is_last ? _("{first} or {last}") : _("{first}, {last}"),
                              {{"first", std::move(list)}, {"last", word}});
        }
    }
    return list;
}

int ColumnAt(std::string_view line, std::size_t at) {
    return 1 + static_cast<int>(Utf8Chars(line.substr(0, at)).size());
}

// ---- Numbers, durations, percentages and user-chosen names ----

namespace {

constexpr MsgId kDurationForm = _("a duration like 250us, 12.5ms or 2s");
constexpr MsgId kTooLargeMessage = _("{word} is too large; the maximum is {most}");

bool AllDigits(std::string_view text) {
    return !text.empty() && std::all_of(text.begin(), text.end(), IsDigit);
}

// Returns the value of `digits`, saturating at max + 1. REQUIRES: max < 2^60.
std::uint64_t DigitsValue(std::string_view digits, std::uint64_t max) {
    std::uint64_t value = 0;
    for (const char c : digits) {
        value = value * 10 + static_cast<std::uint64_t>(c - '0');
        if (value > max) return max + 1;
    }
    return value;
}

// A decimal such as "12.5" as an exact fixed-point number, in units of 1/scale.
struct Scaled {
    enum class Fault : std::uint8_t { kNone, kNoNumber, kTooFine, kTooLarge };
    Fault error = Fault::kNone;
    std::int64_t value = 0;
};

Scaled Scale(std::string_view text, std::int64_t scale, std::int64_t max) {
    const std::size_t dot = std::min(text.find('.'), text.size());
    const std::string_view integer_digits = text.substr(0, dot);
    const std::string_view fraction_digits =
        dot < text.size() ? text.substr(dot + 1) : std::string_view("0");
    if (!AllDigits(integer_digits) || !AllDigits(fraction_digits))
        return {Scaled::Fault::kNoNumber, 0};

    const std::uint64_t integer_part = DigitsValue(integer_digits, static_cast<std::uint64_t>(max));
    if (integer_part > static_cast<std::uint64_t>(max / scale))
        return {Scaled::Fault::kTooLarge, 0};
    std::int64_t value = static_cast<std::int64_t>(integer_part) * scale;
    std::int64_t unit = scale;
    for (const char c : fraction_digits) {
        if (unit == 1 && c != '0') return {Scaled::Fault::kTooFine, 0};
        if (unit == 1) continue;
        unit /= 10;
        value += unit * (c - '0');
    }
    if (value > max) return {Scaled::Fault::kTooLarge, 0};
    return {Scaled::Fault::kNone, value};
}

struct TimeUnit {
    std::string_view name;
    Micros duration;
};
constexpr std::array<TimeUnit, 3> kUnits = {{{"us", 1}, {"ms", kMillisecond}, {"s", kSecond}}};

// Parses `word` as a duration. `at` is its byte offset, for errors.
Micros DurationFrom(TokenReader& reader, std::string_view word, std::size_t at, Micros max) {
    if (word == "0") return 0;
    for (const TimeUnit& unit : kUnits) {
        if (word.size() <= unit.name.size()) continue;
        const std::size_t split = word.size() - unit.name.size();
        if (!EqualsIgnoreCase(word.substr(split), unit.name)) continue;
        const Scaled scaled = Scale(word.substr(0, split), unit.duration, max);
        if (scaled.error == Scaled::Fault::kNone) return scaled.value;
        if (scaled.error == Scaled::Fault::kTooFine) {
            reader.Fail(at,
                        FormatText(_("{word} is too precise; the resolution is one microsecond"),
                                   {{"word", word}}));
        }
        if (scaled.error == Scaled::Fault::kTooLarge) {
            reader.Fail(at, FormatText(_("{word} is too long; the maximum is {most}"),
                                       {{"word", word}, {"most", PrintDuration(max)}}));
        }
    }
    reader.Fail(at, FormatText(_("expected {form}, found \"{word}\""),
                               {{"form", kDurationForm}, {"word", word}}));
    return 0;
}

// The description and the minimum of a decimal factor.
struct FactorForm {
    MsgId description;
    MsgId description_with_examples;
    PartsPerMillion minimum;
};

PartsPerMillion ReadFactor(TokenReader& reader, const FactorForm& form) {
    const std::size_t at = reader.Offset();
    const std::string_view word = reader.PeekWord();
    const Scaled scaled = Scale(word, kRatioOne, kClockRateMax);
    if (scaled.error == Scaled::Fault::kNoNumber) {
        reader.FailExpected(form.description_with_examples);
    } else if (scaled.error == Scaled::Fault::kTooFine) {
        reader.Fail(at, FormatText(_("{word} is too precise; use at most six decimal places"),
                                   {{"word", word}}));
    } else if (scaled.error == Scaled::Fault::kTooLarge || scaled.value < form.minimum) {
        reader.Fail(at,
                    FormatText(_("{word} is out of range; {what} must be from {least} to {most}"),
                               {{"word", word},
                                {"what", form.description},
                                {"least", PrintRate(form.minimum)},
                                {"most", PrintRate(kClockRateMax)}}));
    }
    reader.TakeAnyWord();
    return reader.failed() ? kRatioOne : scaled.value;
}

// Reads a size that is directly followed by `suffix`. `form` describes both for an error.
std::uint32_t ReadBytes(TokenReader& reader, std::string_view suffix, const MsgId& form) {
    constexpr std::pair<std::string_view, std::int64_t> kSizeUnits[] = {
        {"", 1}, {"B", 1}, {"kB", 1000}, {"MB", 1'000'000}, {"GB", 1'000'000'000}};
    const std::size_t at = reader.Offset();
    const std::string_view word = reader.PeekWord();
    const std::size_t split = std::min(word.find_first_not_of("0123456789."), word.size());
    Scaled scaled{Scaled::Fault::kNoNumber, 0};
    for (const auto& [unit, bytes] : kSizeUnits) {
        // "Mb" is megabits.
        if (EqualsIgnoreCase(word.substr(split), std::string(unit).append(suffix)) &&
            word.find('b') == std::string_view::npos)
            scaled = Scale(word.substr(0, split), bytes, kSizeMax);
    }
    if (scaled.error == Scaled::Fault::kTooLarge) {
        reader.Fail(at, FormatText(kTooLargeMessage,
                                   {{"word", word}, {"most", PrintSize(kSizeMax).append(suffix)}}));
    } else if (scaled.error != Scaled::Fault::kNone) {
        reader.FailExpected(form);
    }
    reader.TakeAnyWord();
    return static_cast<std::uint32_t>(scaled.value);
}

void RequireAtLeast(TokenReader& reader, Micros value, Micros min, std::size_t at) {
    if (value < min) {
        reader.Fail(at,
                    FormatText(_("{value} is too short; the minimum is {least}"),
                               {{"value", PrintDuration(value)}, {"least", PrintDuration(min)}}));
    }
}

// Returns `name`. Fails at offset `at` if it has no visible character or is too long.
std::string ValidateName(TokenReader& reader, std::string name, std::size_t at) {
    const auto is_visible = [](char c) {
        return static_cast<unsigned char>(c) > 0x20 && c != 0x7f;
    };
    if (std::none_of(name.begin(), name.end(), is_visible)) {
        reader.Fail(at, _("a name needs at least one visible character"));
    }
    const auto length = static_cast<std::size_t>(ColumnAt(name, name.size()) - 1);
    if (length > kNameLengthMax) {
        reader.Fail(at, FormatText(_("this name has {length} characters; the maximum is {most}"),
                                   {{"length", length}, {"most", kNameLengthMax}}));
    }
    return name;
}

}  // namespace

bool BeginsWithDigit(std::string_view word) {
    return !word.empty() && IsDigit(word.front());
}

std::uint64_t ReadNumber(TokenReader& reader, const MsgId& what, std::uint64_t max) {
    const std::size_t at = reader.Offset();
    const std::string_view word = reader.PeekWord();
    if (!AllDigits(word)) {
        reader.FailExpected(what);
        return 0;
    }
    reader.TakeAnyWord();
    const std::uint64_t value = DigitsValue(word, max);
    if (value <= max) return value;
    reader.Fail(at, FormatText(kTooLargeMessage, {{"word", word}, {"most", max}}));
    return 0;
}

std::uint32_t ReadCount(TokenReader& reader, const MsgId& what, std::uint32_t min) {
    const std::size_t at = reader.Offset();
    const auto count = static_cast<std::uint32_t>(ReadNumber(reader, what, kCountMax));
    if (count < min) {
        reader.Fail(at, FormatText(_("{count} is too small; the minimum is {least}"),
                                   {{"count", count}, {"least", min}}));
    }
    return count;
}

std::int64_t ReadSignedInteger(TokenReader& reader) {
    const std::size_t at = reader.Offset();
    const std::string_view word = reader.PeekWord();
    const bool is_negative = word.starts_with('-');
    const std::string_view digits = is_negative ? word.substr(1) : word;
    if (!AllDigits(digits)) {
        reader.FailExpected(_("a whole number"));
        return 0;
    }
    reader.TakeAnyWord();
    const std::uint64_t value = DigitsValue(digits, kNumberMax);
    if (value > kNumberMax) {
        reader.Fail(at, FormatText(kTooLargeMessage, {{"word", word}, {"most", kNumberMax}}));
        return 0;
    }
    const auto amount = static_cast<std::int64_t>(value);
    return is_negative ? -amount : amount;
}

Micros ReadDuration(TokenReader& reader, Micros min, Micros max) {
    const std::size_t at = reader.Offset();
    std::string word(reader.PeekWord());
    if (word.empty()) {
        reader.FailExpected(kDurationForm);
        return 0;
    }
    reader.TakeAnyWord();
    // Also accept "412.6 ms", which is how the GUI displays times.
    if (word.find_first_not_of("0123456789.") == std::string::npos) {
        for (const TimeUnit& unit : kUnits) {
            if (EqualsIgnoreCase(reader.PeekWord(), unit.name)) word += reader.TakeAnyWord();
        }
    }
    const Micros value = DurationFrom(reader, word, at, max);
    RequireAtLeast(reader, value, min, at);
    return value;
}

Range ReadRange(TokenReader& reader, Micros min) {
    const std::size_t at = reader.Offset();
    const std::string_view word = reader.PeekWord();
    const std::size_t dots = word.find("..");
    if (word.empty() || dots == std::string_view::npos) {
        const Micros value = ReadDuration(reader, min);
        return {value, value};
    }
    const std::size_t second_offset = at + dots + 2;
    const Range range = {DurationFrom(reader, word.substr(0, dots), at, kDurationMax),
                         DurationFrom(reader, word.substr(dots + 2), second_offset, kDurationMax)};
    reader.TakeAnyWord();
    RequireAtLeast(reader, range.low, min, at);
    if (range.low > range.high) {
        reader.Fail(at,
                    FormatText(_("the range {word} is reversed; put the shorter duration first"),
                               {{"word", word}}));
        return {};
    }
    return range;
}

std::optional<Micros> ParseDuration(const std::string& text) {
    TokenReader reader(text, {});
    const Micros duration = ReadDuration(reader);
    reader.TakeEnd();
    return reader.failed() ? std::nullopt : std::optional(duration);
}

std::optional<TimeSpec> ParseTimeSpec(const std::string& text) {
    using Kind = TimeSpec::Kind;
    if (const auto time = ParseDuration(text)) return TimeSpec{*time};
    if (text == "bookmarks") return TimeSpec{.kind = Kind::kBookmark};
    const std::size_t colon = text.find(':');
    if (colon == std::string::npos) return std::nullopt;
    const std::string word = text.substr(0, colon);
    std::string argument = text.substr(colon + 1);
    Micros offset = 0;
    if (const std::size_t sign = argument.find_last_of("+-"); sign != std::string::npos) {
        if (const auto length = ParseDuration(argument.substr(sign + 1))) {
            offset = argument[sign] == '-' ? -*length : *length;
            argument.resize(sign);
        }
    }
    if (word == NameOf(Kind::kBookmark) && !argument.empty())
        return TimeSpec{offset, Kind::kBookmark, 0, argument};
    const std::uint64_t number = ParseExactNumber<std::uint64_t>(argument).value_or(0);
    for (const Kind kind : {Kind::kElection, Kind::kTerm, Kind::kCrash}) {
        if (word == NameOf(kind) && number > 0) return TimeSpec{offset, kind, number};
    }
    return std::nullopt;
}

PartsPerMillion ReadPercentage(TokenReader& reader) {
    constexpr PartsPerMillion kPercent = kRatioOne / 100;
    const std::size_t at = reader.Offset();
    const std::string_view word = reader.PeekWord();
    Scaled scaled{Scaled::Fault::kNoNumber, 0};
    if (word.ends_with('%')) scaled = Scale(word.substr(0, word.size() - 1), kPercent, kRatioOne);
    if (word == "0") scaled = {};
    switch (scaled.error) {
        case Scaled::Fault::kNone:
            break;
        case Scaled::Fault::kNoNumber:
            reader.FailExpected(_("a percentage like 5% or 0.1%"));
            break;
        case Scaled::Fault::kTooFine:
            reader.Fail(at, FormatText(_("{word} is too precise; use at most four decimal places"),
                                       {{"word", word}}));
            break;
        case Scaled::Fault::kTooLarge:
            reader.Fail(at, FormatText(_("{word} is more than 100%"), {{"word", word}}));
            break;
    }
    reader.TakeAnyWord();
    return scaled.value;
}

PartsPerMillion ReadRate(TokenReader& reader) {
    return ReadFactor(reader, {_("a rate"), _("a rate like 1.5 or 0.9"), kClockRateMin});
}

PartsPerMillion ReadRatio(TokenReader& reader) {
    return ReadFactor(reader, {_("a bound"), _("a bound like 4 or 1.25"), kRatioOne});
}

std::uint32_t ReadSize(TokenReader& reader) {
    return ReadBytes(reader, "", _("a size like 100B, 64kB or 1.5MB"));
}

Bandwidth ReadBandwidth(TokenReader& reader) {
    if (reader.TakeWord("unlimited")) return 0;
    return ReadBytes(reader, reader.PeekWord() == "0" ? "" : "/s",
                     _("a bandwidth like 500kB/s, 2MB/s or unlimited"));
}

std::string ReadBranchName(TokenReader& reader, const MsgId& what) {
    const std::size_t at = reader.Offset();
    return ValidateName(reader, reader.TakeName(what), at);
}

std::string ReadBookmark(TokenReader& reader, const MsgId& what) {
    const std::size_t at = reader.Offset();
    return ValidateName(reader, reader.TakeText(what), at);
}

// ---- Servers, clients, sets and configurations ----

namespace {

// Returns the digits of "S12" or "C3"; empty if `word` is not `letter` followed by digits.
std::string_view DigitsIn(std::string_view word, char letter) {
    if (word.empty() || ToLower(word[0]) != ToLower(letter) || !AllDigits(word.substr(1)))
        return {};
    return word.substr(1);
}

// Returns 0 if the digits are not a valid id.
std::uint32_t IdFrom(std::string_view digits) {
    constexpr std::uint64_t kIdMax = std::numeric_limits<std::uint32_t>::max();
    const std::uint64_t value = DigitsValue(digits, kIdMax);
    return value > kIdMax ? 0 : static_cast<std::uint32_t>(value);
}

void OfferServers(TokenReader& reader) {
    for (std::uint32_t i = 1; i <= reader.context().server_count; ++i) {
        reader.AddCompletion(PrintServer(NodeId{i}));
    }
    for (const auto& [name, server] : reader.context().server_names) {
        if (Number(server) <= reader.context().server_count && IsBareWord(name))
            reader.AddCompletion(name);
    }
    if (reader.context().leader) reader.AddCompletion("leader");
}

LocalizedText DescribeServerRange(const ParseContext& context) {
    if (context.server_count == 1) return _("S1");
    return FormatText(_("S1 to S{last}"), {{"last", context.server_count}});
}

bool IsIn(const std::vector<NodeId>& set, NodeId id) {
    return std::find(set.begin(), set.end(), id) != set.end();
}

}  // namespace

std::optional<TokenReader::NameUse> TokenReader::PeekServerName() {
    const std::vector<ServerName>& names = context_.server_names;
    if (names.empty() || AtEnd() || NextIsClient(*this)) return std::nullopt;
    if (!context_.names_hide_ids && IdFrom(DigitsIn(PeekWord(), 'S')) != 0) return std::nullopt;
    TokenReader rest(line_.substr(offset_), {});
    const std::string text = rest.TakeName(kAValue);
    auto found = std::ranges::find(names, text, &ServerName::text);
    if (found == names.end()) {
        found = std::ranges::find_if(
            names, [&](const ServerName& name) { return EqualsIgnoreCase(name.text, text); });
    }
    if (rest.failed() || found == names.end()) return std::nullopt;
    return NameUse{found->server, rest.offset_};
}

bool TokenReader::NextIsServerName() {
    return !(expects_texts_ && NextIs('"')) && PeekServerName().has_value();
}

std::optional<NodeId> TokenReader::TakeServerName() {
    const std::optional<NameUse> use = PeekServerName();
    if (!use) return std::nullopt;
    name_uses_[offset_] = *use;
    offset_ += use->length;
    return use->server;
}

std::string TokenReader::TextWithIds(std::size_t begin, std::size_t end) const {
    std::string text;
    for (const auto& [at, use] : name_uses_) {
        if (at < begin || at >= end) continue;
        text.append(line_.substr(begin, at - begin)).append(PrintServer(use.server));
        begin = at + use.length;
        // A closing quote also ends a word.
        if (WordLength(line_, begin) > 0) text += ' ';
    }
    return std::string(Trim(text.append(line_.substr(begin, end - begin))));
}

bool NextIsServer(TokenReader& reader) {
    OfferServers(reader);
    return reader.NextIsServerName() || !DigitsIn(reader.PeekWord(), 'S').empty() ||
           EqualsIgnoreCase(reader.PeekWord(), "leader");
}

bool NextIsLeaderBefore(TokenReader reader, std::span<const char* const> words) {
    if (!EqualsIgnoreCase(reader.TakeAnyWord(), "leader")) return false;
    return std::ranges::any_of(
        words, [&](const char* word) { return EqualsIgnoreCase(reader.PeekWord(), word); });
}

std::optional<NodeId> TokenReader::TakeLeader() {
    if (!EqualsIgnoreCase(PeekWord(), "leader")) return std::nullopt;
    if (!context_.leader) {
        Fail(Offset(), _("\"leader\" cannot stand for a server here; use a name such as S1"));
    } else if (context_.leader == NodeId{}) {
        Fail(Offset(), _("there is no running leader; wait for one, or use a name such as S1"),
             SyntaxError::Code::kUnknown);
    }
    TakeAnyWord();
    used_placeholder_ = context_.leader == kLeaderPlaceholder;
    return context_.leader.value_or(NodeId{});
}

NodeId ReadServer(TokenReader& reader, ServerScope scope) {
    if (const auto leader = reader.TakeLeader()) return *leader;
    OfferServers(reader);
    const std::uint32_t next_number = reader.context().server_count + 1;
    const bool may_be_new = scope == ServerScope::kExistingOrNext && next_number <= kServersMax;
    if (may_be_new) reader.AddCompletion(PrintServer(NodeId{next_number}));
    const std::size_t at = reader.Offset();
    const std::optional<NodeId> named = reader.TakeServerName();
    const std::string digits =
        named ? std::to_string(Number(*named)) : std::string(DigitsIn(reader.PeekWord(), 'S'));
    if (digits.empty()) {
        reader.FailExpected(FormatText(_("a server ({servers})"),
                                       {{"servers", DescribeServerRange(reader.context())}}));
        return {};
    }
    const std::string name = "S" + digits;
    const std::uint32_t number = IdFrom(digits);
    if (!named) reader.TakeAnyWord();
    if (may_be_new && number == next_number) {
        reader.AddServer();
        return NodeId{number};
    }
    if (number == 0 || number >= next_number) {
        reader.Fail(
            at,
            FormatText(may_be_new ? _("there is no server {name}; this cluster has {servers}, "
                                      "and a new server gets the next number")
                                  : _("there is no server {name}; this cluster has {servers}"),
                       {{"name", name}, {"servers", DescribeServerRange(reader.context())}}),
            SyntaxError::Code::kUnknown);
        return {};
    }
    return NodeId{number};
}

NodeId ReadAnyServer(TokenReader& reader) {
    if (const auto leader = reader.TakeLeader()) return *leader;
    OfferServers(reader);
    if (const auto named = reader.TakeServerName()) return *named;
    const std::uint32_t number = IdFrom(DigitsIn(reader.PeekWord(), 'S'));
    if (number == 0) {
        reader.FailExpected(_("a server like S3"));
        return {};
    }
    reader.TakeAnyWord();
    return NodeId{number};
}

ServerPair ReadPair(TokenReader& reader) {
    ServerPair pair;
    pair.from = ReadServer(reader);
    const std::size_t at = reader.Offset();
    pair.to = ReadServer(reader);
    if (pair.from == pair.to) {
        reader.Fail(at, About(pair.to, _("{server} has no link to itself; name another server")));
    }
    return pair;
}

bool NextIsClient(TokenReader& reader) {
    return !DigitsIn(reader.PeekWord(), 'C').empty();
}

ClientId ReadClient(TokenReader& reader) {
    for (const char* const client_name : {"C1", "C2", "C3"}) reader.AddCompletion(client_name);
    const std::size_t at = reader.Offset();
    const std::string_view digits = DigitsIn(reader.PeekWord(), 'C');
    if (digits.empty()) {
        reader.FailExpected(_("a client like C1"));
        return {};
    }
    const std::uint32_t number = IdFrom(digits);
    const std::string name = "C" + std::string(digits);
    reader.TakeAnyWord();
    if (number == 0 || number > kClientsMax) {
        reader.Fail(at, FormatText(_("there is no client {name}; clients are C1 to C{last}"),
                                   {{"name", name}, {"last", kClientsMax}}));
    }
    return ClientId{number};
}

std::vector<NodeId> ReadSet(TokenReader& reader, bool may_be_empty, ServerScope scope) {
    if (!reader.TakeSymbol("{")) {
        reader.FailExpected(_("a set of servers like {S1 S2}"));
        return {};
    }
    std::vector<NodeId> set;
    while (!reader.failed() && !reader.NextIs('}')) {
        if (!reader.AtEnd() && !NextIsServer(reader)) {
            reader.FailExpected(_("a server or }"));
        }
        const std::size_t at = reader.Offset();
        if (reader.AtEnd()) reader.FailExpected(_("}"));
        const NodeId id = ReadServer(reader, scope);
        if (IsIn(set, id)) {
            reader.Fail(at, About(id, _("{server} is already in this set")));
        }
        set.push_back(id);
        reader.TakeSymbol(",");
    }
    if (set.empty() && !may_be_empty) {
        reader.FailExpected(_("a server"));
    }
    reader.TakeSymbol("}");
    std::sort(set.begin(), set.end());
    return set;
}

Configuration ReadConfiguration(TokenReader& reader, bool may_be_empty) {
    Configuration configuration;
    configuration.voters = ReadSet(reader, may_be_empty);
    if (reader.TakeSymbol("->")) {  // Old to new.
        configuration.outgoing_voters = std::move(configuration.voters);
        configuration.voters = ReadSet(reader);
    }
    if (reader.TakeSymbol("+")) {
        const std::size_t at = reader.Offset();
        configuration.learners = ReadSet(reader);
        for (const NodeId id : configuration.learners) {
            // A learner may still be among the outgoing voters, while it is being demoted.
            if (IsIn(configuration.voters, id)) {
                reader.Fail(at, About(id, _("{server} cannot be both a voter and a learner")));
            }
        }
    }
    return configuration;
}

// ---- Log entries: "1:x=1", "2:n+=5", "2:-x", "3:noop", "4:config{S1 S2}" ----

namespace {

constexpr MsgId kContentForm =
    _("the entry's content, like x=1, n+=5, -x, mov, noop or config{S1 S2}");

// A client and a serial number in its session; 0 if omitted.
struct Owner {
    ClientId client{};
    std::uint64_t serial = 0;
};

// Reads "C1" or "C1/7" after an "@".
Owner ReadOwner(TokenReader& reader) {
    const std::size_t at = reader.Offset();
    const std::string_view word = reader.TakeAnyWord();
    const std::size_t slash = std::min(word.find('/'), word.size());
    TokenReader client_reader(word.substr(0, slash), reader.context());
    Owner owner{.client = ReadClient(client_reader)};
    bool invalid = client_reader.failed();
    if (slash < word.size()) {
        TokenReader serial_reader(word.substr(slash + 1), reader.context());
        owner.serial = ReadNumber(serial_reader, _("a serial number"));
        invalid = invalid || owner.serial == 0;
    }
    if (invalid) {
        reader.Fail(at, _("expected a client like C1 or C1/7 after @"));
    }
    return owner;
}

// Reads an optional "@C1/7" or "@C1/7@2" into `command`.
void TakeOwner(TokenReader& reader, raft::LogCommand& command) {
    if (!reader.TakeAdjacent('@')) return;
    const Owner owner = ReadOwner(reader);
    command.client = owner.client;
    command.serial = owner.serial;
    if (reader.TakeAdjacent('@'))
        command.session_index = ReadNumber(reader, _("a session's log index"));
}

Payload ReadDelete(TokenReader& reader) {
    raft::LogCommand command;
    command.operation.kind = Operation::Kind::kDelete;
    const std::string_view word = reader.TakeAnyWord().substr(1);
    command.operation.key = word.empty() ? reader.TakeName(kAKey) : std::string(word);
    TakeOwner(reader, command);
    return command;
}

Payload ReadContent(TokenReader& reader) {
    if (reader.PeekWord().starts_with('-')) return ReadDelete(reader);

    const bool quoted = reader.NextIs('"');
    std::string key = reader.TakeName(kContentForm);
    const bool has_assignment = reader.AdjacentIs('=') || reader.AdjacentIs('+');
    if (!quoted && !has_assignment) {
        if (EqualsIgnoreCase(key, "noop")) return Noop{};
        if (EqualsIgnoreCase(key, "config") && reader.AdjacentIs('{'))
            return ReadConfiguration(reader);
        if (EqualsIgnoreCase(key, "session") && reader.TakeAdjacent('@'))
            return OpenSession{ReadClient(reader)};
    }
    // In "1: 2", the 2 is more likely the next entry's term than a label.
    if (!has_assignment && (quoted || !BeginsWithDigit(key))) return EntryLabel{std::move(key)};

    raft::LogCommand command;
    command.operation.key = std::move(key);
    if (reader.TakeAdjacent('+')) command.operation.kind = Operation::Kind::kIncrement;
    if (!reader.TakeAdjacent('=')) {
        reader.FailExpected(_("= and a value directly after the key"));
    }
    if (command.operation.kind == Operation::Kind::kIncrement) {
        command.operation.amount = ReadSignedInteger(reader);
    } else {
        command.operation.value = reader.TakeName(kAValue);
        if (reader.TakeAdjacent('+')) command.operation.size = ReadSize(reader);
    }
    TakeOwner(reader, command);
    return command;
}

}  // namespace

static Term ReadEntryTerm(TokenReader& reader) {
    const std::size_t at = reader.Offset();
    const Term term = ReadNumber(reader, _("an entry like 1:x=1"));
    if (term == 0) {
        reader.Fail(at, _("the term of an entry must be at least 1"));
    }
    return term;
}

Entry ReadEntryAfterTerm(TokenReader& reader, Term term) {
    return {term, std::make_shared<const Payload>(ReadContent(reader))};
}

std::vector<Entry> ReadEntries(TokenReader& reader, bool allows_holes) {
    if (!reader.TakeSymbol("[")) {
        reader.FailExpected(_("entries like [1:x=1 2:noop]"));
    }
    std::vector<Entry> entries;
    while (!reader.failed() && !reader.TakeSymbol("]")) {
        if (reader.AtEnd()) reader.FailExpected(_("]"));
        if (allows_holes && reader.PeekWord() == "_") {
            reader.TakeAnyWord();
            entries.emplace_back();
        } else {
            const Term term = ReadEntryTerm(reader);
            entries.push_back(reader.TakeAdjacent(':') ? ReadEntryAfterTerm(reader, term)
                                                       : Entry{term});
        }
        reader.TakeSymbol(",");
    }
    return entries;
}

// Reads a log pattern such as "[1 3]" or "[1:x=1 3]", in which a bare term matches any content.
static std::vector<LogItem> ReadLogItems(TokenReader& reader) {
    std::vector<LogItem> items;
    if (!reader.TakeSymbol("[")) {
        reader.FailExpected(_("a log like [1 1 2] or [1:x=1 2:noop]"));
    }
    while (!reader.failed() && !reader.TakeSymbol("]")) {
        if (reader.AtEnd()) reader.FailExpected(_("]"));
        LogItem item{.term = ReadEntryTerm(reader)};
        if (reader.TakeAdjacent(':')) item.entry = ReadEntryAfterTerm(reader, item.term);
        items.push_back(std::move(item));
        reader.TakeSymbol(",");
    }
    return items;
}

// ---- Message types, filters and conditions ----

namespace {

// Reads the rest of "sent AppendEntries S1 S3". An arrow may precede the receiver, with or without
// a sender.
void ReadMessagePredicate(TokenReader& reader, Predicate& predicate) {
    predicate.message_type = ReadMessageType(reader);
    if (NextIsServer(reader)) predicate.from = ReadAnyServer(reader);
    if (reader.TakeSymbol("->") || NextIsServer(reader)) predicate.to = ReadServer(reader);
}

// Reads an optional property name in any language and returns its English name. "Liveness" means a
// stall.
std::string ReadProperty(TokenReader& reader) {
    std::array<const char*, kAllPropertyCount + 1> names{};
    names.back() = kLivenessName;
    for (std::size_t i = 0; i < kAllPropertyCount; ++i)
        names.at(i) = NameOf(static_cast<Property>(i));
    for (const char* const name : names) reader.AddCompletion(Quote(name));

    if (!reader.NextIs('"')) return {};
    const std::size_t at = reader.Offset();
    const std::string text = reader.TakeText(_("the name of a property"));
    for (std::size_t language = 0; language < Languages().size(); ++language) {
        for (std::size_t i = 0; i < kAllPropertyCount; ++i) {
            const MsgId name = NamesOf(static_cast<Property>(i));
            if (EqualsIgnoreCase(name.In(static_cast<Language>(language)), text))
                return names.at(i);
        }
    }
    if (text.empty() || EqualsIgnoreCase(text, kLivenessName))
        return text.empty() ? text : kLivenessName;
    reader.Fail(at, FormatText(_("unknown property {name}; the properties are {names}"),
                               {{"name", Quote(text)}, {"names", JoinWithOr(names)}}));
    return {};
}

void ReadHeldEntry(TokenReader& reader, Predicate& predicate) {
    predicate.kind = Predicate::Kind::kHolds;
    const Term term = reader.TakeWord("*") ? 0 : ReadEntryTerm(reader);
    if (!reader.TakeAdjacent(':')) reader.FailExpected(_("an entry like 2:x=2"));
    predicate.log = {{term, ReadEntryAfterTerm(reader, term)}};
}

Predicate::Bound ReadBound(TokenReader& reader) {
    if (reader.TakeWord("at-most")) return Predicate::Bound::kAtMost;
    return reader.TakeWord("at-least") ? Predicate::Bound::kAtLeast : Predicate::Bound::kExactly;
}

void ReadServerPredicate(TokenReader& reader, Predicate& predicate) {
    predicate.server = ReadServer(reader);
    if (reader.TakeWord("holds")) {
        ReadHeldEntry(reader, predicate);
    } else if (reader.TakeWord("term")) {
        predicate.kind = Predicate::Kind::kServerTerm;
        predicate.operand = ReadNumber(reader, kATerm);
    } else if (reader.TakeWord("commit")) {
        predicate.kind = Predicate::Kind::kServerCommit;
        predicate.operand = ReadNumber(reader, kAnIndex);
    } else if (reader.TakeWord("applied")) {
        predicate.kind = Predicate::Kind::kServerApplied;
        predicate.operand = ReadNumber(reader, kAnIndex);
    } else if (reader.TakeWord("voted")) {
        predicate.kind = Predicate::Kind::kVoted;
        predicate.to = ReadServer(reader);
    } else if (reader.TakeWord("next")) {
        predicate.kind = Predicate::Kind::kNext;
        predicate.to = ReadServer(reader);
        predicate.operand = ReadNumber(reader, kAnIndex);
    } else if (reader.TakeWord("match")) {
        predicate.kind = Predicate::Kind::kMatch;
        predicate.to = ReadServer(reader);
        predicate.operand = ReadNumber(reader, kAnIndex);
    } else if (reader.TakeWord("timer")) {
        predicate.kind = Predicate::Kind::kTimer;
        predicate.operand = static_cast<std::uint64_t>(ReadDuration(reader));
    } else {
        std::vector<const char*> words = AllEnumNames<Predicate::RoleWord>();
        // These never match; they are only listed in the error message.
        words.insert(words.end(), {"term N", "commit N", "applied N", "holds ENTRY", "voted S",
                                   "next S N", "match S N", "timer TIME"});
        predicate.kind = Predicate::Kind::kRole;
        predicate.role = static_cast<Predicate::RoleWord>(reader.TakeOneOf(words));
    }
}

// Reads what may follow the word "leader".
void ReadLeaderPredicate(TokenReader& reader, Predicate& predicate) {
    if (NextIsServer(reader)) {
        predicate.kind = Predicate::Kind::kLeaderIs;
        predicate.server = ReadServer(reader);
    } else if (reader.TakeWord("holds")) {
        ReadHeldEntry(reader, predicate);
    } else if (reader.TakeWord("for")) {
        predicate.kind = Predicate::Kind::kLeaderFor;
        predicate.operand = static_cast<std::uint64_t>(ReadDuration(reader));
    }
}

Predicate ReadPredicate(TokenReader& reader) {
    Predicate predicate;
    while (reader.TakeWord("not")) predicate.negated = !predicate.negated;

    constexpr std::array kWords{"term", "commit", "applied", "voted", "next", "match", "timer"};
    if (NextIsLeaderBefore(reader, kWords)) {  // NOLINT(bugprone-branch-clone): precedes "leader".
        ReadServerPredicate(reader, predicate);
    } else if (reader.TakeWord("no")) {
        if (!reader.TakeWord("leader")) reader.FailExpected(_("leader", "a word to be typed"));
        predicate.kind = Predicate::Kind::kLeader;
        predicate.negated = !predicate.negated;
    } else if (reader.TakeWord("leader")) {
        ReadLeaderPredicate(reader, predicate);
    } else if (reader.TakeWord("committed")) {
        ReadHeldEntry(reader, predicate);
        predicate.kind = Predicate::Kind::kCommitted;
    } else if (reader.TakeWord("leaders")) {
        predicate.kind = Predicate::Kind::kLeaders;
        predicate.count_bound = ReadBound(reader);
        predicate.operand = ReadCount(reader, _("the number of leaders"), 0);
    } else if (reader.TakeWord("running")) {
        predicate.kind = Predicate::Kind::kRunning;
        predicate.count_bound = ReadBound(reader);
        predicate.operand = ReadCount(reader, _("the number of running servers"), 0);
    } else if (reader.TakeWord("waiting")) {
        predicate.kind = Predicate::Kind::kWaiting;
        predicate.operand = static_cast<std::uint64_t>(ReadDuration(reader));
    } else if (reader.TakeWord("answered")) {
        predicate.kind = Predicate::Kind::kAnswered;
        if (reader.NextIs('"')) predicate.property_name = reader.TakeText(_("a command in quotes"));
        if (reader.TakeWord("by")) predicate.replying_servers = ReadSet(reader);
    } else if (reader.TakeWord("log")) {
        predicate.kind = Predicate::Kind::kLog;
        predicate.server = ReadServer(reader);
        predicate.log = ReadLogItems(reader);
    } else if (reader.TakeWord("term")) {
        predicate.kind = Predicate::Kind::kTerm;
        predicate.operand = ReadNumber(reader, kATerm);
    } else if (reader.TakeWord("commit")) {
        predicate.kind = Predicate::Kind::kCommit;
        predicate.operand =
            reader.TakeWord("all") ? Predicate::kWholeLog : ReadNumber(reader, kAnIndex);
    } else if (reader.TakeWord("idle")) {
        predicate.kind = Predicate::Kind::kIdle;
    } else if (reader.TakeWord("split")) {
        if (!reader.TakeWord("vote")) reader.FailExpected(_("vote", "a word to be typed"));
        predicate.kind = Predicate::Kind::kSplitVote;
    } else if (reader.TakeWord("sent")) {
        predicate.kind = Predicate::Kind::kSent;
        ReadMessagePredicate(reader, predicate);
    } else if (reader.TakeWord("delivered")) {
        predicate.kind = Predicate::Kind::kDelivered;
        ReadMessagePredicate(reader, predicate);
    } else if (reader.TakeWord("violation")) {
        predicate.kind = Predicate::Kind::kViolation;
        predicate.property_name = ReadProperty(reader);
    } else if (NextIsServer(reader)) {
        ReadServerPredicate(reader, predicate);
    } else {
        reader.FailExpected(
            _("a condition (leader, no leader, S1 leader, term 4, commit 3, idle, sent TYPE, "
              "delivered TYPE, violation or not ...)"));
    }
    return predicate;
}

}  // namespace

// Returns nullopt, without failing, if the next word is not a message type.
static std::optional<MessageType> TakeMessageType(TokenReader& reader) {
    for (std::size_t i = 0; i < kMessageTypeCount; ++i) {
        const auto type = static_cast<MessageType>(i);
        if (reader.TakeWord(NameOf(type))) return type;
    }
    return std::nullopt;
}

MessageType ReadMessageType(TokenReader& reader) {
    const std::optional<MessageType> type = TakeMessageType(reader);
    if (type) return *type;

    std::array<const char*, kMessageTypeCount> names{};
    for (std::size_t i = 0; i < kMessageTypeCount; ++i)
        names.at(i) = NameOf(static_cast<MessageType>(i));
    reader.TakeOneOf(names, _("a message type"));
    return {};
}

// Reads the "S1 -> S3" of a filter whose type has been read. The sender need not exist, because
// messages can be injected.
static MessageFilter ReadEnds(TokenReader& reader, MessageFilter filter) {
    using enum ClientMessageType;
    const auto take_client = [&](ClientMessageType type) {
        if (filter.type || filter.client_type.value_or(type) != type || !NextIsClient(reader))
            return false;
        filter.client_type = type;
        filter.client = ReadClient(reader);
        return true;
    };
    if (NextIsServer(reader)) filter.from = ReadAnyServer(reader);
    const bool has_sender = filter.from || take_client(kRequest);
    if (!reader.TakeSymbol("->")) {
        if (has_sender) reader.FailExpected(kAnArrow);
    } else if (!take_client(kReply) && (!has_sender || NextIsServer(reader))) {
        filter.to = ReadServer(reader);
    }
    return filter;
}

MessageFilter ReadFilter(TokenReader& reader) {
    MessageFilter filter{.type = TakeMessageType(reader)};
    for (const auto type : {ClientMessageType::kRequest, ClientMessageType::kReply}) {
        if (!filter.type && !filter.client_type &&
            reader.TakeWord(kClientMessageNames[static_cast<std::size_t>(type)]))
            filter.client_type = type;
    }
    return ReadEnds(reader, filter);
}

MessageSelector ReadSelector(TokenReader& reader) {
    MessageSelector selector;
    const bool is_client_message = reader.TakeWord("ClientMessage");
    if (is_client_message && !reader.NextIs('#')) reader.FailExpected(_("a message like #17"));
    if (reader.NextIs('#')) {
        const std::size_t at = reader.Offset();
        TokenReader digits(reader.TakeMessageId(), reader.context());
        selector.id = ReadNumber(digits, _("a message like #17"), kClientMessageBase - 1) +
                      (is_client_message ? kClientMessageBase : 0);
        if (digits.failed()) reader.Fail(at, digits.error()->text);
        return selector;
    }
    selector.filter = ReadFilter(reader);
    selector.match_choice =
        reader.TakeOptionalEnum<MessageSelector::Which>().value_or(selector.match_choice);
    return selector;
}

// Reads "4" or "2..5", and returns the first and the last index.
static std::pair<Index, Index> ReadIndexRange(TokenReader& reader) {
    const std::size_t at = reader.Offset();
    const std::string_view word = reader.PeekWord();
    const std::size_t dots = word.find("..");
    if (dots == std::string_view::npos) {
        const Index index = ReadNumber(reader, kAnIndex);
        return {index, index};
    }
    TokenReader first_reader(word.substr(0, dots), reader.context());
    TokenReader last_reader(word.substr(dots + 2), reader.context());
    const std::pair range{ReadNumber(first_reader, kAnIndex), ReadNumber(last_reader, kAnIndex)};
    if (first_reader.failed() || last_reader.failed()) {
        reader.FailExpected(_("an index, or a range like 2..5"));
    } else if (range.first > range.second) {
        reader.Fail(at, FormatText(_("the range {word} is reversed; put the lower index first"),
                                   {{"word", word}}));
    } else if (range.second - range.first >= kEntriesPerRangeMax) {
        reader.Fail(at, FormatText(_("the range {word} is too long; the limit is {most} entries"),
                                   {{"word", word}, {"most", kEntriesPerRangeMax}}));
    }
    reader.TakeAnyWord();
    return reader.failed() ? std::pair<Index, Index>() : range;
}

ScreenTargets ReadScreenTargets(TokenReader& reader) {
    ScreenTargets targets;
    while (NextIsServer(reader)) targets.servers.push_back(ReadServer(reader));
    if (!targets.servers.empty()) return targets;
    while (reader.TakeWord("log")) {
        const NodeId server = ReadServer(reader);
        const auto [first, last] = ReadIndexRange(reader);
        for (Index i = 0; i <= last - first; ++i) targets.entries.push_back({server, first + i});
    }
    if (!targets.entries.empty()) return targets;
    if (const auto type = TakeMessageType(reader)) {
        targets.message_filter = ReadEnds(reader, {.type = type});
    }
    return targets;
}

LocalizedText ReadLocalizedText(TokenReader& reader) {
    constexpr MsgId kText = _("a string in double quotes");
    LocalizedText text(reader.TakeText(kText));
    for (std::size_t i = 1; i < Languages().size(); ++i) {
        if (!reader.TakeWord(Languages()[i])) continue;
        text.Write(static_cast<Language>(i), reader.TakeText(kText));
    }
    return text;
}

Condition ReadCondition(TokenReader& reader) {
    Condition condition;
    do {
        condition.predicates.push_back(ReadPredicate(reader));
    } while (!reader.failed() && reader.TakeWord("and"));
    return condition;
}

}  // namespace raft::sim
