// Parses JSONL state reports and derives events from the difference to the previous state.
#include "raft/logs/jsonl_reader.h"

#include <algorithm>
#include <cstdlib>
#include <memory>
#include <nlohmann/json.hpp>
#include <utility>

#include "raft/base/text.h"
#include "raft/logs/log_format.h"
#include "raft/logs/timestamps.h"
#include "raft/sim/cluster/options.h"

namespace raft::logs {

constexpr Product kJsonlProducts[] = {{"Raft", 150 * kMillisecond}};
constexpr LogFormat kJsonlFormat{.products = kJsonlProducts, .sticky_leader = false};

namespace {

constexpr std::size_t kJsonlEntriesMax = 500'000;
constexpr std::size_t kJsonlLogMax = 10'000;
constexpr std::uint64_t kJsonlNumberLimit = 1'000'000'000'000;
constexpr int kJsonlDepthMax = 64;

// Unlike `ordered_json`, this type is parsed and destroyed without recursion.
using JsonValue = nlohmann::json;

// Returns whether values are nested more than `levels` deep. Serializing is recursive, so a deeper
// value could overflow the stack.
bool NestsDeeperThan(const JsonValue& value, int levels) {
    if (!value.is_structured()) return false;
    const auto deeper = [&](const JsonValue& part) { return NestsDeeperThan(part, levels - 1); };
    return levels == 0 || std::any_of(value.begin(), value.end(), deeper);
}

// Returns the JSON object that starts at the first brace, or null. A test framework or logger may
// add text before and after it. The text after it may contain a few closing braces.
JsonValue FirstObjectIn(std::string_view text) {
    text.remove_prefix(std::min(text.find('{'), text.size()));
    for (int attempts = 16; attempts > 0 && !text.empty(); --attempts) {
        text = text.substr(0, text.rfind('}') + 1);
        JsonValue object = JsonValue::parse(text, nullptr, /*allow_exceptions=*/false);
        if (object.is_object()) return object;
        if (!text.empty()) text.remove_suffix(1);
    }
    return nullptr;
}

// Sanitizes a value for display and for scripts. An altered value gets a hash of the original as a
// suffix, so that different values stay different.
std::string PlainValue(const JsonValue& value) {
    const std::string text = value.is_string() ? value.get<std::string>() : value.dump();
    std::string plain;
    for (const char c : text) {
        if (c >= ' ' && c <= '~' && c != '"' && c != '\\' && plain.size() < 40) plain += c;
    }
    if (plain == text) return plain;
    return plain + "~" + std::to_string(static_cast<std::uint32_t>(Fnv1a(text)));
}

bool ReadWholeNumber(const JsonValue& value, std::uint64_t& number) {
    if (!value.is_number_unsigned()) return false;
    number = value.get<std::uint64_t>();
    return number < kJsonlNumberLimit;
}

// Parses seconds. The decimal text, such as 1.2 or 1.2e-05, avoids the rounding errors of a double.
std::optional<Micros> SecondsOf(std::string_view value) {
    auto seconds = TakeDecimal(value);
    if (seconds && value.starts_with("e-")) {
        value.remove_prefix(2);
        for (auto left = TakeDigits(value, 2).value_or(0); left > 0; --left) *seconds /= 10;
    }
    return value.empty() ? seconds : std::nullopt;
}

// [1, 1, 2] or [[1, "x=1"], [2, "y=2"]]
bool ReadJsonlLog(const JsonValue& value, std::vector<Entry>& entries) {
    if (!value.is_array()) return value.is_null();
    for (const JsonValue& item : value) {
        Entry& entry = entries.emplace_back();
        const JsonValue& term = item.is_array() && !item.empty() ? item[0] : item;
        if (!ReadWholeNumber(term, entry.term) || entry.term == 0) return false;
        if (item.size() < 2 || item[1].is_null()) continue;
        Operation operation{.key = "c", .value = PlainValue(item[1])};
        if (const std::size_t sign = operation.value.find('='); sign > 0 && sign < 20) {
            operation.key = operation.value.substr(0, sign);
            operation.value.erase(0, sign + 1);
        }
        entry.payload = std::make_shared<const Payload>(LogCommand{operation});
    }
    return true;
}

// The fields of one line. An absent field is unchanged.
struct JsonlFields {
    std::optional<Term> term{};
    std::optional<LogEventKind> role{};
    std::optional<std::vector<Entry>> log{};
    Index snapshot = 0;  // The log starts after this index.
    std::optional<Index> commit{};
};

// Parses one field. Returns a description of the expected value on error, and empty on success.
MsgId ReadJsonlField(std::string_view key, const JsonValue& value, JsonlLine& line,
                     JsonlFields& fields) {
    constexpr std::pair<std::string_view, LogEventKind> kRoles[] = {
        {"follower", LogEventKind::kFollows},
        {"precandidate", LogEventKind::kAsksPreVote},
        {"candidate", LogEventKind::kCampaigns},
        {"leader", LogEventKind::kWins},
        {"down", LogEventKind::kStops}};
    if (key == "server") line.server = PlainValue(value);
    if (key == "vote" && !value.is_null() && value != -1) line.vote = PlainValue(value);
    if (key == "at" && !(line.at = SecondsOf(value.dump()))) return _("seconds, like 1.203");
    if (key == "role") {
        for (const auto& [word, role] : kRoles) {
            if (EqualsIgnoreCase(PlainValue(value), word)) fields.role = role;
        }
        if (!fields.role) return _("follower, precandidate, candidate, leader or down");
    }
    if (key == "log" && !ReadJsonlLog(value, fields.log.emplace())) {
        return _("like [1, 2] or [[1, \"x=1\"], [2, \"y=2\"]], without an entry of term 0");
    }
    std::uint64_t* const number = key == "term"       ? &fields.term.emplace()
                                  : key == "commit"   ? &fields.commit.emplace()
                                  : key == "snapshot" ? &fields.snapshot
                                                      : nullptr;
    if (number != nullptr && !ReadWholeNumber(value, *number)) return _("a non-negative integer");
    return {};
}

void EmitLogChange(const JsonlFields& fields, JsonlReader::State& state, JsonlLine& line) {
    const auto [gone, fresh] =
        std::mismatch(state.log.begin(), state.log.end(), fields.log->begin(), fields.log->end());
    if (gone == state.log.end() && fresh == fields.log->end()) return;
    state.log.erase(gone, state.log.end());
    line.log_events.push_back({.index = state.log.size() + 1,
                               .entries = Entries({fresh, fields.log->end()}),
                               .event_kind = LogEventKind::kChangesLog});
    state.log.insert(state.log.end(), fresh, fields.log->end());
}

// Orders the events so that a server steps down before its log changes, and wins after.
void EmitStateChanges(const JsonlFields& fields, JsonlReader::State& state, JsonlLine& line) {
    using enum LogEventKind;
    const Term term = fields.term.value_or(state.term);
    const bool begins = state.role == kBootstraps || state.role == kStops;
    const LogEventKind role =
        fields.role.value_or(begins || term != state.term ? kFollows : state.role);
    const bool changes = role != state.role || term != state.term;
    const auto note = [&](LogEventKind event_kind) {
        line.log_events.push_back({.term = term, .event_kind = event_kind});
    };
    if (state.role == kBootstraps && term <= 1) note(kBootstraps);
    if (state.role == kStops && role != kStops) note(kStarts);
    if (changes && role != kWins) note(role);
    if (fields.log) EmitLogChange(fields, state, line);
    if (changes && role == kWins) note(role);
    if (term != state.term) state.vote.clear();
    if (!line.vote.empty() && std::exchange(state.vote, line.vote) != line.vote) note(kVotes);
    if (begins) state.commit = 0;
    if (fields.commit && std::exchange(state.commit, *fields.commit) != *fields.commit) {
        line.log_events.push_back({.index = state.commit, .event_kind = kCommits});
    }
    state.term = term;
    state.role = role;
}

}  // namespace

bool JsonlReader::LooksLikeJsonl(std::string_view line) {
    const auto has = [&](std::string_view key) { return line.find(key) != std::string_view::npos; };
    return has("\"server\"") && has("{") &&
           (has("\"at\"") || has("\"role\"") || has("\"commit\"") || has("\"vote\""));
}

JsonlLine JsonlReader::Read(std::string_view text) {
    const JsonValue object = FirstObjectIn(text);
    if (!object.is_object())
        return {.problem =
                    _("this is not a complete, valid JSON object; print each with one call")};
    if (NestsDeeperThan(object, kJsonlDepthMax))
        return {.problem = _("this JSON object is nested too deeply")};
    JsonlLine line;
    JsonlFields fields;
    for (const auto& [key, value] : object.get_ref<const JsonValue::object_t&>()) {
        const MsgId wanted = ReadJsonlField(key, value, line, fields);
        if (wanted.empty()) continue;
        return {.problem = FormatText(_("\"{key}\" must be {wanted}"),
                                      {{"key", key}, {"wanted", wanted}})};
    }
    if (line.server.empty() ||
        (servers_.size() == sim::kServersMax && !servers_.contains(line.server))) {
        return {.problem = _("\"server\" must name one of at most 99 servers")};
    }
    State& state = servers_[line.server];
    if (fields.role == LogEventKind::kWins && fields.term.value_or(state.term) == 0)
        return {.problem = _("a leader needs a \"term\" of at least 1")};
    if (fields.log && fields.snapshot > committed_.size()) {
        return {.problem = FormatText(_("the snapshot ends at index {index}, which no line has "
                                        "shown to be in a log and committed"),
                                      {{"index", fields.snapshot}})};
    }
    if (fields.log)
        fields.log->insert(fields.log->begin(), committed_.begin(),
                           committed_.begin() + static_cast<std::ptrdiff_t>(fields.snapshot));
    if (entries_ > kJsonlEntriesMax || (fields.log && fields.log->size() > kJsonlLogMax))
        return {.problem = _("the logs are too long; use a shorter run")};
    EmitStateChanges(fields, state, line);
    while (committed_.size() < std::min<Index>(state.commit, state.log.size()))
        committed_.push_back(state.log[committed_.size()]);
    for (const LogEvent& log_event : line.log_events) entries_ += log_event.entries.size();
    return line;
}

}  // namespace raft::logs
