// Formats servers, durations, entries and conditions in script syntax.

#include "raft/sim/types/print.h"

#include <algorithm>

#include "raft/base/text.h"
#include "raft/sim/given/given_state.h"

namespace raft::sim {

// ---- Values ----

namespace {

// Formats value / scale as an exact decimal without trailing zeros. REQUIRES: value >= 0.
std::string PrintDecimal(std::int64_t value, std::int64_t scale) {
    std::string text = std::to_string(value / scale);
    std::int64_t rest = value % scale;
    if (rest != 0) text += '.';
    while (rest != 0) {
        rest *= 10;
        text += static_cast<char>('0' + rest / scale);
        rest %= scale;
    }
    return text;
}

// Whether `text` contains something like "S1".
bool MentionsServer(std::string_view text) {
    return std::ranges::adjacent_find(text, [](char first, char second) {
               return first == 'S' && second >= '1' && second <= '9';
           }) != text.end();
}

// Formats a key within an entry. "-x" is quoted because it would parse as the deletion of x.
std::string PrintKey(const std::string& key) {
    return key.starts_with('-') ? Quote(key) : QuoteKeyOrValue(key);
}

// Quotes a label that would otherwise parse as a no-op, a deletion or the next entry's term.
std::string PrintLabel(const std::string& label) {
    const bool is_ambiguous =
        EqualsIgnoreCase(label, "noop") || label.find_first_of("0123456789") == 0;
    return is_ambiguous ? Quote(label) : PrintKey(label);
}

std::string PrintSerial(std::uint64_t serial) {
    return serial == 0 ? "" : "/" + std::to_string(serial);
}

}  // namespace

std::string PrintDuration(Micros duration) {
    if (duration < 0) return "-" + PrintDuration(-duration);
    if (duration == 0) return "0ms";
    if (duration >= kSecond && duration % kMillisecond == 0)
        return PrintDecimal(duration, kSecond) + "s";
    if (duration >= kMillisecond) return PrintDecimal(duration, kMillisecond) + "ms";
    return std::to_string(duration) + "us";
}

std::string PrintRange(const Range& range) {
    if (range.low == range.high) return PrintDuration(range.low);
    return PrintDuration(range.low) + ".." + PrintDuration(range.high);
}

std::string PrintTimeSpec(const TimeSpec& spec) {
    if (spec.is_absolute()) return PrintDuration(spec.offset);
    const bool is_bookmark = spec.kind == TimeSpec::Kind::kBookmark;
    std::string event = std::string(NameOf(spec.kind)) + ":" +
                        (is_bookmark ? spec.bookmark_name : std::to_string(spec.number));
    if (spec.offset == 0) return event;
    return event + (spec.offset > 0 ? "+" : "") + PrintDuration(spec.offset);
}

std::string PrintPercent(PartsPerMillion fraction) {
    return PrintDecimal(fraction, kRatioOne / 100) + "%";
}

std::string PrintRate(PartsPerMillion rate) {
    return PrintDecimal(rate, kRatioOne);
}

std::string PrintSize(std::uint64_t bytes) {
    const auto value = static_cast<std::int64_t>(bytes);
    if (value >= 1'000'000'000) return PrintDecimal(value, 1'000'000'000) + "GB";
    if (value >= 1'000'000) return PrintDecimal(value, 1'000'000) + "MB";
    return value >= 1000 ? PrintDecimal(value, 1000) + "kB" : std::to_string(value) + "B";
}

std::string PrintBandwidth(Bandwidth bandwidth) {
    return bandwidth == 0 ? "unlimited" : PrintSize(bandwidth) + "/s";
}

std::string PrintEnd(NodeId server, ClientId client) {
    return server == NodeId{} ? PrintClient(client) : PrintServer(server);
}

std::string Quote(std::string_view text) {
    std::string quoted = "\"";
    for (const char c : text) {
        const std::size_t escape_index = std::string_view("\"\\\n\t\r").find(c);
        if (escape_index == std::string_view::npos) {
            quoted += c;
        } else {
            quoted += {'\\', "\"\\ntr"[escape_index]};
        }
    }
    return quoted + "\"";
}

std::string QuoteIfNeeded(std::string_view text) {
    return IsBareWord(text) ? std::string(text) : Quote(text);
}

std::string PrintStoredValue(const std::optional<std::string>& value) {
    if (!value) return "none";
    return *value == "none" ? Quote(*value) : QuoteKeyOrValue(*value);
}

std::string QuoteKeyOrValue(const std::string& value) {
    return MentionsServer(value) ? Quote(value) : QuoteIfNeeded(value);
}

std::string QuoteIfLikeServer(const std::string& text) {
    return MentionsServer(text) ? Quote(text) : text;
}

std::string PrintOperation(const Operation& operation) {
    switch (operation.kind) {
        case Operation::Kind::kPut:
            return "put " + QuoteIfNeeded(operation.key) + " " + QuoteIfNeeded(operation.value) +
                   (operation.size == 0 ? "" : " size " + PrintSize(operation.size));
        case Operation::Kind::kIncrement:
            return "increment " + QuoteIfNeeded(operation.key) + " " +
                   std::to_string(operation.amount);
        case Operation::Kind::kDelete:
            return "delete " + QuoteIfNeeded(operation.key);
    }
    return {};
}

std::string PrintEntryContent(const Entry& entry) {
    if (entry.is_bare()) return "?";
    if (const Configuration* configuration = entry.configuration()) {
        return "config" + PrintConfiguration(*configuration);
    }
    if (const OpenSession* session = entry.open_session()) {
        return "session@" + PrintClient(session->client);
    }
    if (const EntryLabel* label = entry.label()) return PrintLabel(label->text);
    const raft::LogCommand* command = entry.command();
    return command != nullptr ? PrintEntryContent(command->operation) : "noop";
}

std::string PrintEntryContent(const Operation& operation) {
    switch (operation.kind) {
        case Operation::Kind::kPut:
            return PrintKey(operation.key) + "=" + QuoteKeyOrValue(operation.value);
        case Operation::Kind::kIncrement:
            return PrintKey(operation.key) + "+=" + std::to_string(operation.amount);
        case Operation::Kind::kDelete:
            // A key that starts with ">" would form "->" with the preceding sign.
            return "-" + (operation.key.starts_with('>') ? Quote(operation.key)
                                                         : QuoteKeyOrValue(operation.key));
    }
    return {};
}

std::string PrintEntry(const Entry& entry) {
    if (IsHole(entry)) return "_";
    if (entry.is_bare()) return std::to_string(entry.term);
    return std::to_string(entry.term) + ":" + PrintEntryContent(entry);
}

std::string PrintEntryWithClient(const Entry& entry) {
    std::string text = PrintEntry(entry);
    const raft::LogCommand* command = entry.command();
    if (command == nullptr) return text;
    if (command->operation.size != 0) text += "+" + PrintSize(command->operation.size);
    if (command->client == ClientId{}) return text;
    text += "@" + PrintClient(command->client) + PrintSerial(command->serial);
    return command->session_index == 0 ? text : text + "@" + std::to_string(command->session_index);
}

std::string PrintEntries(const std::vector<Entry>& entries) {
    return "[" + Join(entries, " ", PrintEntryWithClient) + "]";
}

// "[1:x=1 3]"
std::string PrintLogItems(const std::vector<LogItem>& items) {
    const auto print = [](const LogItem& item) {
        return item.entry ? PrintEntryWithClient(*item.entry) : std::to_string(item.term);
    };
    return "[" + Join(items, " ", print) + "]";
}

std::string PrintScreenTargets(const ScreenTargets& targets) {
    std::string text;
    const auto add = [&](const std::string& word) { text += (text.empty() ? "" : " ") + word; };
    for (const NodeId server : targets.servers) add(PrintServer(server));
    for (const ClientId client : targets.clients) add(PrintClient(client));
    const auto& entries = targets.entries;
    for (std::size_t i = 0; i < entries.size();) {
        const auto [server, first_index] = entries[i];
        Index count = 1;
        while (++i < entries.size() && count < kEntriesPerRangeMax &&
               entries[i] == ScreenTargets::EntryOf{server, first_index + count})
            count += 1;
        add("log " + PrintServer(server) + " " + std::to_string(first_index) +
            (count > 1 ? ".." + std::to_string(first_index + count - 1) : ""));
    }
    if (targets.message_filter) add(PrintFilter(*targets.message_filter));
    return text;
}

std::string PrintPhrase(const LocalizedText& localized) {
    std::string text = Quote(localized.english());
    for (std::size_t i = 1; i < Languages().size(); ++i) {
        const std::string* const translation = localized.LiteralIn(static_cast<Language>(i));
        if (translation != nullptr)
            text.append(" ").append(Languages()[i]).append(" " + Quote(*translation));
    }
    return text;
}

namespace {

// Returns "2:x=2", or "*:x=2" for an entry of any term.
std::string PrintWantedEntry(const LogItem& item) {
    if (item.term != 0) return PrintEntryWithClient(*item.entry);
    Entry entry = *item.entry;
    entry.term = 1;  // An entry of term 0 would be printed as a hole.
    return "*" + PrintEntryWithClient(entry).substr(1);
}

std::string PrintPredicate(const Predicate& predicate) {
    const std::string number = (predicate.count_bound == Predicate::Bound::kAtMost    ? "at-most "
                                : predicate.count_bound == Predicate::Bound::kAtLeast ? "at-least "
                                                                                      : "") +
                               std::to_string(predicate.operand);
    switch (predicate.kind) {
        case Predicate::Kind::kLeader:
            return "leader";
        case Predicate::Kind::kLeaderIs:
            return "leader " + PrintServer(predicate.server);
        case Predicate::Kind::kRole:
            return PrintServer(predicate.server) + " " + NameOf(predicate.role);
        case Predicate::Kind::kTerm:
            return "term " + number;
        case Predicate::Kind::kServerTerm:
            return PrintServer(predicate.server) + " term " + number;
        case Predicate::Kind::kServerCommit:
            return PrintServer(predicate.server) + " commit " + number;
        case Predicate::Kind::kServerApplied:
            return PrintServer(predicate.server) + " applied " + number;
        case Predicate::Kind::kVoted:
            return PrintServer(predicate.server) + " voted " + PrintServer(*predicate.to);
        case Predicate::Kind::kNext:
            return PrintServer(predicate.server) + " next " + PrintServer(*predicate.to) + " " +
                   number;
        case Predicate::Kind::kMatch:
            return PrintServer(predicate.server) + " match " + PrintServer(*predicate.to) + " " +
                   number;
        case Predicate::Kind::kTimer:
            return PrintServer(predicate.server) + " timer " +
                   PrintDuration(static_cast<Micros>(predicate.operand));
        case Predicate::Kind::kCommit:
            return predicate.operand == Predicate::kWholeLog ? "commit all" : "commit " + number;
        case Predicate::Kind::kIdle:
            return "idle";
        case Predicate::Kind::kSplitVote:
            return "split vote";
        case Predicate::Kind::kSent:
        case Predicate::Kind::kDelivered:
            break;
        case Predicate::Kind::kViolation:
            return predicate.property_name.empty() ? "violation"
                                                   : "violation " + Quote(predicate.property_name);
        case Predicate::Kind::kAnswered:
            return "answered" +
                   (predicate.property_name.empty() ? "" : " " + Quote(predicate.property_name)) +
                   (predicate.replying_servers.empty()
                        ? ""
                        : " by " + PrintSet(predicate.replying_servers));
        case Predicate::Kind::kLog:
            return "log " + PrintServer(predicate.server) + " " + PrintLogItems(predicate.log);
        case Predicate::Kind::kHolds:
            return (predicate.server == NodeId{} ? "leader" : PrintServer(predicate.server)) +
                   " holds " + PrintWantedEntry(predicate.log.front());
        case Predicate::Kind::kCommitted:
            return "committed " + PrintWantedEntry(predicate.log.front());
        case Predicate::Kind::kLeaderFor:
            return "leader for " + PrintDuration(static_cast<Micros>(predicate.operand));
        case Predicate::Kind::kLeaders:
            return "leaders " + number;
        case Predicate::Kind::kRunning:
            return "running " + number;
        case Predicate::Kind::kWaiting:
            return "waiting " + PrintDuration(static_cast<Micros>(predicate.operand));
    }
    std::string text = predicate.kind == Predicate::Kind::kSent ? "sent " : "delivered ";
    text += NameOf(predicate.message_type);
    if (predicate.from) text += " " + PrintServer(*predicate.from);
    if (predicate.to) text += (predicate.from ? " " : " -> ") + PrintServer(*predicate.to);
    return text;
}

}  // namespace

std::string PrintCondition(const Condition& condition) {
    std::string text;
    for (const Predicate& predicate : condition.predicates) {
        if (!text.empty()) text += " and ";
        const bool no_leader = predicate.negated && predicate.kind == Predicate::Kind::kLeader;
        if (predicate.negated) text += no_leader ? "no " : "not ";
        text += PrintPredicate(predicate);
    }
    return text;
}

std::string PrintFilter(const MessageFilter& filter) {
    std::string text = filter.type ? NameOf(*filter.type) : "";
    const auto add = [&](const std::string& word) { text += (text.empty() ? "" : " ") + word; };
    const bool is_reply = filter.client_type == ClientMessageType::kReply;
    if (filter.client_type) add(kClientMessageNames[is_reply ? 1 : 0]);
    if (filter.from) add(PrintServer(*filter.from));
    if (filter.client && !is_reply) add(PrintClient(*filter.client));
    if (filter.from || filter.to || filter.client) add("->");
    if (filter.to) add(PrintServer(*filter.to));
    if (filter.client && is_reply) add(PrintClient(*filter.client));
    return text;
}

std::string PrintSelector(const MessageSelector& selector) {
    if (selector.id >= kClientMessageBase)
        return "ClientMessage #" + std::to_string(*selector.id - kClientMessageBase);
    if (selector.id) return "#" + std::to_string(*selector.id);
    std::string filter = PrintFilter(selector.filter);
    if (selector.match_choice == MessageSelector::Which::kFirst) return filter;
    const char* which = NameOf(selector.match_choice);
    return filter.empty() ? which : filter + " " + which;
}

// ---- Tokens ----

bool IsBlank(char c) {
    return c == ' ' || c == '\t' || c == '\r' || c == '\v' || c == '\f';
}

std::size_t WordLength(std::string_view text, std::size_t at) {
    constexpr std::string_view kDelimiters = "{}[]=:\"#+,@";
    std::size_t end = at;
    while (end < text.size() && !IsBlank(text[end]) &&
           kDelimiters.find(text[end]) == kDelimiters.npos) {
        if (text.substr(end, 2) == "->") break;
        ++end;
    }
    return end - at;
}

bool ResemblesDelimiter(char32_t code) {
    const auto ascii = AsciiLookalike(code);
    return ascii && WordLength(*ascii, 0) == 0;
}

bool IsBareWord(std::string_view text) {
    if (text.empty() || WordLength(text, 0) != text.size()) return false;
    while (!text.empty()) {
        const auto [code, bytes] = FirstUtf8Char(text);
        if (code <= 0x20 || code == 0x7f || ResemblesDelimiter(code)) return false;
        text.remove_prefix(bytes.size());
    }
    return true;
}

LocalizedText JoinSentences(const LocalizedText& first, const LocalizedText& second) {
    if (first.empty() || second.empty()) return first.empty() ? second : first;
    return FormatText(_("{first} {second}", "two sentences"),
                      {{"first", first}, {"second", second}});
}

}  // namespace raft::sim
