// Parses timestamps in the formats of ISO 8601, Go's log package and syslog.
#include "raft/logs/timestamps.h"

#include <algorithm>
#include <utility>

namespace raft::logs {

namespace {

constexpr Micros kOneMinute = 60 * kSecond;
constexpr Micros kOneDay = 24 * 60 * kOneMinute;

// Returns the Unix time at the start of a day. Months and days count from 1.
Micros MidnightOf(std::int64_t year, std::int64_t month, std::int64_t day) {
    constexpr int kDaysBefore[] = {0, 31, 59, 90, 120, 151, 181, 212, 243, 273, 304, 334};
    const auto leap_days = [](std::int64_t until) { return until / 4 - until / 100 + until / 400; };
    const std::int64_t leaps = leap_days(month > 2 ? year : year - 1) - leap_days(1969);
    return ((year - 1970) * 365 + leaps + kDaysBefore[month - 1] + day - 1) * kOneDay;
}

std::int64_t YearOf(Micros at) {
    std::int64_t year = 1971 + at / (365 * kOneDay);
    while (MidnightOf(year, 1, 1) > at) --year;
    return year;
}

bool TakeChar(std::string_view& text, char one, char other = '\0') {
    if (text.empty() || (text[0] != one && text[0] != other)) return false;
    text.remove_prefix(1);
    return true;
}

std::string_view TakeUpToSpace(std::string_view& text) {
    while (TakeChar(text, ' ')) continue;
    const std::string_view word = text.substr(0, text.find(' '));
    text.remove_prefix(word.size());
    return word;
}

// Consumes "05:49:51.210+01:00". The result is relative to midnight UTC.
std::optional<LogTimestamp> TakeTimeOfDay(std::string_view& text) {
    const auto hour = TakeDigits(text, 2);
    const auto minute = TakeChar(text, ':') ? TakeDigits(text, 2) : std::nullopt;
    if (!hour || !minute || !TakeChar(text, ':')) return std::nullopt;
    LogTimestamp timestamp{.whole_seconds = text.size() < 3 || text[2] != '.'};
    const auto seconds = TakeDecimal(text);
    if (!seconds || *hour > 23 || *minute > 59 || *seconds > 61 * kSecond) return std::nullopt;
    const bool west = text.starts_with('-');
    if (!TakeChar(text, 'Z') && TakeChar(text, '+', '-')) {
        timestamp.zone = TakeDigits(text, 2).value_or(0) * 60;
        TakeChar(text, ':');
        timestamp.zone =
            (timestamp.zone + TakeDigits(text, 2).value_or(0)) * (west ? -1 : 1) * kOneMinute;
    }
    timestamp.at = (*hour * 60 + *minute) * kOneMinute + *seconds - timestamp.zone;
    return timestamp;
}

std::optional<LogTimestamp> TakeDateAndTime(std::string_view& text) {
    const auto year = TakeDigits(text, 4).value_or(0);
    const auto month = TakeChar(text, '-', '/') ? TakeDigits(text, 2).value_or(0) : 0;
    const auto day = TakeChar(text, '-', '/') ? TakeDigits(text, 2).value_or(0) : 0;
    if (year < 2000 || month < 1 || month > 12 || day < 1 || day > 31) return std::nullopt;
    auto timestamp = TakeChar(text, 'T', ' ') ? TakeTimeOfDay(text) : std::nullopt;
    if (timestamp) timestamp->at += MidnightOf(year, month, day);
    return timestamp;
}

// Returns the first timestamp near the start of `text`, and advances `text` past it.
std::optional<LogTimestamp> SkipToTimestamp(std::string_view& text) {
    constexpr std::size_t kHeadSize = 240;
    const std::string_view head = text.substr(0, kHeadSize);
    for (auto at = head.find("20"); at != std::string_view::npos; at = head.find("20", at + 1)) {
        std::string_view rest = text.substr(at);
        if (const auto timestamp = TakeDateAndTime(rest)) {
            text = rest;
            return timestamp;
        }
    }
    return std::nullopt;
}

// "Dec 23 05:49:51"
std::optional<LogTimestamp> TakeSyslogTimestamp(std::string_view& line, Micros now) {
    constexpr std::string_view kMonths = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec ";
    if (line.size() < 15 || line[3] != ' ') return std::nullopt;
    const std::size_t position = kMonths.find(line.substr(0, 4));
    if (position == std::string_view::npos) return std::nullopt;
    std::string_view text = line.substr(4);
    TakeChar(text, ' ');
    const auto day = TakeDigits(text, 2);
    auto timestamp = day && TakeChar(text, ' ') ? TakeTimeOfDay(text) : std::nullopt;
    if (!timestamp) return std::nullopt;
    const auto month = static_cast<std::int64_t>(position / 4 + 1);
    const Micros latest = now + 2 * kOneDay;  // Allows for any time zone.
    const bool to_come = MidnightOf(YearOf(latest), month, *day) > latest;
    timestamp->at += MidnightOf(YearOf(latest) - (to_come ? 1 : 0), month, *day);
    line = text;
    return timestamp;
}

std::string_view ContainerOf(std::string_view line) {
    if (line.starts_with("[pod/")) return line.substr(5, line.find('/', 5) - 5);
    const std::string_view first = TakeUpToSpace(line);
    return TakeUpToSpace(line) == "|" ? first : std::string_view();
}

}  // namespace

std::optional<std::int64_t> TakeDigits(std::string_view& text, std::size_t most) {
    std::int64_t number = 0;
    std::size_t size = 0;
    for (; size < std::min(most, text.size()) && text[size] >= '0' && text[size] <= '9'; ++size) {
        number = number * 10 + (text[size] - '0');
    }
    text.remove_prefix(size);
    return size == 0 ? std::nullopt : std::optional(number);
}

std::optional<PartsPerMillion> TakeDecimal(std::string_view& text) {
    const auto whole = TakeDigits(text, 11);
    if (!whole) return std::nullopt;
    PartsPerMillion number = *whole * kRatioOne;
    if (!TakeChar(text, '.')) return number;
    for (PartsPerMillion worth = kRatioOne / 10; const auto digit = TakeDigits(text, 1);
         worth /= 10) {
        number += *digit * worth;
    }
    return number;
}

LinePrefix ParseLinePrefix(std::string_view line, Micros now) {
    LinePrefix head;
    if (line.starts_with('{')) return {SkipToTimestamp(line)};
    head.host = ContainerOf(line.substr(0, 100));
    head.timestamp = TakeSyslogTimestamp(line, now);
    if (!head.timestamp) head.timestamp = SkipToTimestamp(line);
    if (!head.timestamp) return head;
    const std::string_view host = TakeUpToSpace(line);
    const std::string_view program = TakeUpToSpace(line);
    if (!program.ends_with("]:")) return head;
    head.host = host.substr(0, 100);
    head.program = program.substr(0, program.find('['));
    // The program's own timestamp is more precise, but may be in another zone or absent on other
    // lines, so only its seconds are used.
    const auto own = SkipToTimestamp(line);
    if (own && !own->whole_seconds && head.timestamp->whole_seconds) {
        const Micros end = head.timestamp->at + kSecond;
        const Micros earlier = ((end - own->at) % kOneMinute + kOneMinute) % kOneMinute;
        if (earlier < 3 * kSecond)
            head.timestamp = LogTimestamp{end - earlier, head.timestamp->zone};
    }
    return head;
}

std::string FormatTimestamp(Micros at) {
    const std::int64_t year = YearOf(at);
    std::int64_t month = 12;
    while (MidnightOf(year, month, 1) > at) --month;
    const Micros rest = at - MidnightOf(year, month, 1);
    const auto two = [](std::int64_t number) { return std::to_string(100 + number).substr(1); };
    return std::to_string(year) + "-" + two(month) + "-" + two(rest / kOneDay + 1) + "T" +
           two(rest % kOneDay / (60 * kOneMinute)) + ":" + two(rest / kOneMinute % 60) + ":" +
           two(rest / kSecond % 60) + "." + std::to_string(kSecond + rest % kSecond).substr(1, 3);
}

}  // namespace raft::logs
