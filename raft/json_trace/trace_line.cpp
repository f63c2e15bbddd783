// Reads and validates the keys of one line of a JSON trace.
#include "raft/json_trace/trace_line.h"

#include <algorithm>
#include <cmath>
#include <initializer_list>
#include <nlohmann/json.hpp>
#include <sstream>
#include <utility>

#include "raft/base/text.h"

namespace raft::json_trace {

namespace {

constexpr std::uint64_t kTraceNumberLimit = 1'000'000'000'000;
constexpr int kTraceDepthMax = 64;
constexpr std::size_t kTraceFieldsMax = 300;
constexpr MsgId kWholeNumber = _("a non-negative integer below 10^12");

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
JsonValue TakeFirstObject(std::string_view& text) {
    const std::string_view rest = text.substr(std::min(text.find('{'), text.size()));
    std::string_view candidate = rest;
    for (int attempts = 16; attempts > 0 && !candidate.empty(); --attempts) {
        candidate = candidate.substr(0, candidate.rfind('}') + 1);
        JsonValue object = JsonValue::parse(candidate, nullptr, /*allow_exceptions=*/false);
        text = rest.substr(object.is_object() ? candidate.size() : rest.size());
        if (object.is_object()) return object;
        if (!candidate.empty()) candidate.remove_suffix(1);
    }
    return nullptr;
}

// Sanitizes a value for display and for scripts. An altered value gets a hash of the original as a
// suffix, so that different values stay different.
std::string PlainValue(const JsonValue& value) {
    const std::string text = value.is_string() ? value.get<std::string>() : value.dump();
    constexpr std::size_t kLengthMax = 40;  // In characters.
    std::string plain;
    std::size_t length = 0;
    for (std::string_view rest = text; !rest.empty() && length < kLengthMax;) {
        const auto [code, bytes] = FirstUtf8Char(rest);
        rest.remove_prefix(bytes.size());
        if (IsControlChar(code) || code == '"' || code == '\\') continue;
        plain += bytes;
        length += 1;
    }
    if (plain == text) return plain;
    return plain + "~" + std::to_string(static_cast<std::uint32_t>(Fnv1a(text)));
}

bool ReadWholeNumber(const JsonValue& value, std::uint64_t& number) {
    if (!value.is_number_unsigned()) return false;
    number = value.get<std::uint64_t>();
    return number < kTraceNumberLimit;
}

bool IsName(const JsonValue& value) {
    return value.is_string() || value.is_number();
}

std::string ServerNameOf(const JsonValue& value) {
    std::string name = PlainValue(value);
    if (value.is_number() && name.ends_with(".0")) name.resize(name.size() - 2);
    const bool is_numeric = name.find_first_not_of("0123456789") == std::string::npos;
    return is_numeric && !name.empty() && name.size() <= 2 ? "S" + name : name;
}

std::string TextOfValue(const JsonValue& value, std::size_t size) {
    return PrintableLine(value.is_string() ? value.get<std::string>() : value.dump(), size);
}

std::shared_ptr<const Payload> CommandOfValue(const JsonValue& value) {
    if (value.is_null()) return nullptr;
    const std::string text = PlainValue(value);
    const std::size_t sign = text.find('=');
    if (sign == 0 || sign >= 20) return std::make_shared<const Payload>(EntryLabel{text});
    return std::make_shared<const Payload>(
        LogCommand{{.key = text.substr(0, sign), .value = text.substr(sign + 1)}});
}

// [1, 1, 2] or [[1, "x=1"], [2, "y=2"]]
bool ReadTraceLog(const JsonValue& value, std::vector<Entry>& entries) {
    if (!value.is_array()) return value.is_null();
    for (const JsonValue& item : value) {
        Entry& entry = entries.emplace_back();
        const JsonValue& term = item.is_array() && !item.empty() ? item[0] : item;
        if (!ReadWholeNumber(term, entry.term) || item.size() > 2) return false;
        if (item.size() >= 2 && entry.term > 0) entry.payload = CommandOfValue(item[1]);
    }
    return true;
}

// Returns the position of the value among `keywords`, ignoring case.
std::optional<std::size_t> PositionAmong(const JsonValue& value,
                                         std::initializer_list<std::string_view> keywords) {
    const std::string text = PlainValue(value);
    const auto* const found = std::ranges::find_if(
        keywords, [&](std::string_view word) { return EqualsIgnoreCase(text, word); });
    if (found == keywords.end()) return std::nullopt;
    return static_cast<std::size_t>(found - keywords.begin());
}

// Returns whether the value of "vote" says that there is none, in the words of any language.
bool MeansNoVote(const JsonValue& value) {
    return value.is_null() || (value.is_number() && value < 0) ||
           PositionAmong(value, {"", "-1", "none", "null", "nil"});
}

// Returns `value` with keys such as "Term", as Go prints them, in lower case.
JsonValue WithLowerCaseKeys(JsonValue value) {
    auto* const members = value.get_ptr<JsonValue::object_t*>();
    if (members == nullptr) return value;
    // Capitals sort first, so a key that is put back comes after the loop's end.
    for (auto it = members->begin(); it != members->end() && it->first < "a";) {
        const std::string lower = ToLower(it->first);
        const auto member = it++;
        if (lower < "a" || members->contains(lower)) continue;
        (*members)[lower] = std::move(member->second);
        members->erase(member);
    }
    return value;
}

// Returns the first value of the enumeration, among `count`, whose name is `value`.
template <class Enum>
std::optional<Enum> EnumNamedBy(const JsonValue& value, std::size_t count) {
    for (std::size_t i = 0; i < count; ++i) {
        if (PositionAmong(value, {NameOf(static_cast<Enum>(i))})) return static_cast<Enum>(i);
    }
    return std::nullopt;
}

// Reads a list of entries or their number. Entries that are only counted get the command "?".
bool ReadSentEntries(const JsonValue& value, Term term, Entries& sent) {
    std::vector<Entry> entries;
    if (std::uint64_t count = 0; ReadWholeNumber(value, count) && count <= kTraceLogMax) {
        entries.assign(count, {std::max<Term>(term, 1), CommandOfValue("?")});
    } else if (!ReadTraceLog(value, entries)) {
        return false;
    }
    std::erase_if(entries, [](const Entry& entry) { return entry.term == 0; });
    sent = Entries(entries);
    return true;
}

bool ReadTraceSend(const JsonValue& value, TraceSend& send) {
    if (!value.contains("id") || !value.contains("to") || !value.contains("type")) return false;
    TraceMessage& message = send.message;
    const auto type = EnumNamedBy<MessageType>(value["type"], kMessageTypeCount);
    send.to = ServerNameOf(value["to"]);
    if (send.to.empty() || !IsName(value["to"])) return false;
    send.type_name = PlainValue(value["type"]);
    message.has_unknown_type = !type;
    if (type) message.type = *type;
    message.id = Fnv1a(PlainValue(value["id"]));
    if (value.contains("fields"))
        message.fields_text = TextOfValue(value["fields"], kTraceFieldsMax);
    message.has_term = value.contains("term");
    if (message.has_term && !ReadWholeNumber(value["term"], send.term.emplace())) return false;
    if (value.contains("ok")) {
        if (!value["ok"].is_boolean()) return false;
        message.success = value["ok"].get<bool>();
    }
    return !value.contains("entries") ||
           ReadSentEntries(value["entries"], send.term.value_or(1), message.send_event.entries);
}

bool ReadTraceGroups(const JsonValue& value, std::vector<std::vector<std::string>>& groups) {
    constexpr std::size_t kNamesMax = 200;
    std::size_t name_count = 0;
    for (const JsonValue& group : value) {
        name_count += std::max<std::size_t>(group.size(), 1);
        if (!group.is_array() || name_count > kNamesMax ||
            !std::all_of(group.begin(), group.end(), IsName))
            return false;
        groups.emplace_back();
        for (const JsonValue& server : group) groups.back().push_back(ServerNameOf(server));
    }
    return value.is_array();
}

// The following two functions each parse the keys that they know. They return a description of the
// expected value on error, and empty on success.

MsgId ReadStateKey(std::string_view key, const JsonValue& value, TraceLine& line) {
    using enum TraceEventKind;
    if (key == "server" && !value.is_null()) {
        if (!IsName(value)) return _("a name or a number");
        line.server = ServerNameOf(value);
    }
    if (key == "instance") line.instance_id = PlainValue(value);
    if (key == "command") line.command = CommandOfValue(value);
    if (key == "vote") {
        if (!IsName(value) && !value.is_null()) return _("a name, a number or null");
        line.voted_for = MeansNoVote(value) ? "" : ServerNameOf(value);
    }
    if (key == "role" && value.is_number_unsigned()) {
        line.role_number = value.get<std::uint64_t>();
    } else if (key == "role") {
        constexpr TraceEventKind kRoles[] = {kFollows, kAsksPreVote, kCampaigns, kWins, kStops};
        const auto role =
            PositionAmong(value, {"follower", "precandidate", "candidate", "leader", "down"});
        if (!role) return _("follower, precandidate, candidate, leader or down");
        line.role = kRoles[*role];
    }
    if (key == "log" && !ReadTraceLog(value, line.log.emplace())) {
        return _(
            "a list of terms, like [1, 2], or of pairs [term, command], like [[1, \"x=1\"], [2, "
            "\"y=2\"]]");
    }
    const std::pair<std::string_view, std::optional<std::uint64_t>*> numbers[] = {
        {"term", &line.term},           {"commit", &line.commit_index},
        {"from", &line.first_index},    {"snapshot", &line.snapshot_index},
        {"apply", &line.applied_index}, {"restore", &line.restored_index}};
    for (const auto& [name, number] : numbers) {
        if (key == name && !ReadWholeNumber(value, number->emplace())) return kWholeNumber;
    }
    return {};
}

MsgId ReadRunKey(std::string_view key, const JsonValue& value, TraceLine& line) {
    if (key == "at") {
        constexpr double kSecondsLimit = 5e9;  // Unix time in 2128.
        const double seconds = value.is_number() ? value.get<double>() : -1;
        if (seconds < 0 || seconds > kSecondsLimit)
            return _("seconds, like 1.203, and at most 5000000000");
        line.at = std::llround(seconds * kSecond);
    }
    if (key == "test") line.test_name = TextOfValue(value, 100);
    if (key == "note") line.note = TextOfValue(value, kTraceTextMax);
    if (key == "text") line.text = TextOfValue(value, kTraceTextMax);
    if (key == "receive") line.received_message_id = Fnv1a(PlainValue(value));
    if (key == "lost") line.lost_message_id = Fnv1a(PlainValue(value));
    if (key == "send" && !ReadTraceSend(WithLowerCaseKeys(value), line.send.emplace())) {
        return _(
            "like {\"id\": 7, \"to\": 1, \"type\": \"AppendEntriesReply\", \"term\": 2, "
            "\"ok\": true}");
    }
    if (key == "fault") {
        const auto fault = PositionAmong(
            value, {"crash", "restart", "disconnect", "connect", "partition", "heal"});
        if (!fault) return _("crash, restart, disconnect, connect, partition or heal");
        line.fault = static_cast<TraceFault>(*fault);
    }
    if (key == "groups" && !ReadTraceGroups(value, line.partition_groups.emplace()))
        return _("lists of servers, like [[0], [1, 2]]");
    if (key == "members") {
        std::vector<std::vector<std::string>> groups;
        if (!ReadTraceGroups(JsonValue::array({value}), groups) || groups[0].empty() ||
            std::ranges::count(groups[0], "") > 0)
            return _("a list of servers, like [0, 1, 2]");
        line.members = groups[0];
    }
    if (key == "verdict") {
        if (!PositionAmong(value, {"pass", "fail"})) return _("pass or fail");
        line.test_passed = PositionAmong(value, {"pass"}).has_value();
    }
    if (key == "property") line.violated_property = EnumNamedBy<Property>(value, kPropertyCount);
    return {};
}

}  // namespace

bool TraceLine::Uses(std::string_view key) const {
    if (key == "from") return log.has_value();
    if (key == "command") return applied_index.has_value();
    if (key == "groups") return fault == TraceFault::kPartition;
    if (key == "text") return test_passed.has_value();
    if (key == "property") return violated_property.has_value();
    constexpr std::string_view kOtherKeys[] = {"at",       "server", "instance", "test",   "fault",
                                               "members",  "term",   "role",     "vote",   "log",
                                               "snapshot", "commit", "restore",  "apply",  "send",
                                               "receive",  "lost",   "note",     "verdict"};
    return std::ranges::count(kOtherKeys, key) > 0;
}

bool LooksLikeTraceLine(std::string_view line, bool in_trace) {
    // An object that is spread over several lines must be reported too.
    if (!HasSubstring(line, "{")) return Trim(line).starts_with("\"server\":");
    // Go prints its fields with capitals, but a program's other output may have such keys too.
    const std::string text = HasSubstring(line, "\"At\"") ? ToLower(line) : std::string(line);
    const auto has = [&](auto... parts) { return ((text.find(parts) != text.npos) || ...); };
    if (has("\"server\"") && has("\"at\"", "\"role\"", "\"commit\"", "\"vote\"")) return true;
    // Within a trace, a line with a misspelled key must be reported rather than taken for output.
    if (in_trace && has("\"server\"", "\"at\"", "\"role\"")) return true;
    return (in_trace || has("\"at\"") || text.starts_with("{\"test\"") ||
            text.starts_with("{\"members\"")) &&
           has("\"test\"", "\"members\"", "\"fault\"", "\"receive\"", "\"lost\"", "\"note\"",
               "\"verdict\"");
}

LocalizedText ParseTraceLine(std::string_view& text, TraceLine& line) {
    const std::string_view whole_text = text;
    const JsonValue object = WithLowerCaseKeys(TakeFirstObject(text));
    if (!object.is_object()) {
        if (FindInvalidUtf8(whole_text))
            return _("this line is not UTF-8; save the trace as UTF-8");
        return _(
            "this is not a complete, valid JSON object; print one object per line, with one call");
    }
    if (NestsDeeperThan(object, kTraceDepthMax)) {
        return FormatText(_("this JSON object is nested more than {most} levels deep"),
                          {{"most", kTraceDepthMax}});
    }
    for (const auto& [key, value] : object.get_ref<const JsonValue::object_t&>()) {
        line.keys.push_back(PrintableLine(key, 40));
        MsgId expected = ReadStateKey(key, value, line);
        if (expected.empty()) expected = ReadRunKey(key, value, line);
        if (!expected.empty())
            return FormatText(_("\"{key}\" must be {wanted}"),
                              {{"key", key}, {"wanted", expected}});
    }
    if (line.fault == TraceFault::kPartition && !line.partition_groups)
        return _("a partition needs \"groups\", like [[0], [1, 2]]");
    const bool is_server_fault = line.fault && *line.fault < TraceFault::kPartition;
    if (line.server.empty() && (is_server_fault || line.IsFromServer()))
        return _("this line needs \"server\", with the name or number of its server");
    const bool has_effect = line.IsFromServer() || line.fault || line.received_message_id ||
                            line.lost_message_id || line.test_name || line.test_passed ||
                            line.members || object.contains("note") || object.contains("instance");
    if (!has_effect && object.size() > object.count("at") + object.count("server"))
        return _(
            "no key of this line describes a state, a fault or a message; check the spelling, and "
            "print one object per line");
    return {};
}

bool ReadJsonArray(std::string_view text, const ArrayElementSink& sink) {
    if (!Trim(text).starts_with('[') || !JsonValue::accept(text)) return false;
    std::istringstream stream{std::string(text)};
    std::size_t offset = 0;
    std::uint64_t line_number = 1;
    const auto on_event = [&](int depth, JsonValue::parse_event_t event, JsonValue& element) {
        using Event = JsonValue::parse_event_t;
        if (depth != 1) return true;
        if (event != Event::object_end && event != Event::array_end) {
            const auto end = static_cast<std::size_t>(
                stream.rdbuf()->pubseekoff(0, std::ios::cur, std::ios::in));
            line_number += static_cast<std::uint64_t>(
                std::ranges::count(text.substr(offset, end - offset), '\n'));
            offset = end;
        }
        if (event == Event::object_start || event == Event::array_start) return true;
        sink(NestsDeeperThan(element, kTraceDepthMax) ? "" : element.dump(), line_number);
        return false;
    };
    return JsonValue::parse(stream, on_event, /*allow_exceptions=*/false).is_array();
}

std::string PrintableLine(std::string_view text, std::size_t size) {
    std::string line;
    while (!text.empty() && line.size() < size) {
        const Utf8Char character = FirstUtf8Char(text);
        line += character.code_point == 0xFFFD        ? "?"
                : IsControlChar(character.code_point) ? " "
                                                      : character.bytes;
        text.remove_prefix(character.bytes.size());
    }
    return std::string(Trim(line)) + (text.empty() ? "" : "...");
}

}  // namespace raft::json_trace
