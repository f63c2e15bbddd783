// Formatting of times and numbers, classroom names, and the translator.
#include "raft/explain/events/translator.h"

#include <array>
#include <optional>
#include <variant>

#include "raft/base/text.h"
#include "raft/protocol/safety.h"
#include "raft/sim/script/script.h"
#include "raft/sim/script/server_names.h"

namespace raft::explain {

// ---- Times, durations and numbers ----

namespace {

// Formats `value` / `unit` with exactly `decimals` decimals. Truncates rather than rounds, so that
// a future time is never shown.
std::string Decimal(Micros value, Micros unit, int decimals) {
    std::string text = std::to_string(value / unit);
    if (decimals == 0) return text;
    Micros rest = value % unit;
    text += '.';
    for (int i = 0; i < decimals; ++i) {
        rest *= 10;
        text += static_cast<char>('0' + rest / unit);
        rest %= unit;
    }
    return text;
}

}  // namespace

std::string TimeText(Micros at) {
    if (at < 10 * kSecond) return Decimal(at, kMillisecond, 1) + " ms";
    return Decimal(at, kSecond, 3) + " s";
}

std::string DurationText(Micros duration) {
    if (duration >= kSecond) return Decimal(duration, kSecond, 1) + " s";
    return Decimal(duration, kMillisecond, duration < 10 * kMillisecond ? 1 : 0) + " ms";
}

std::string GroupDigits(std::uint64_t number) {
    std::string text = std::to_string(number);
    for (std::size_t i = text.size(); i > 3; i -= 3) text.insert(i - 3, ",");
    return text;
}

// ---- Lists ----

LocalizedText JoinWithAnd(const std::vector<LocalizedText>& items) {
    LocalizedText list = items.empty() ? LocalizedText() : items.front();
    for (std::size_t i = 1; i < items.size(); ++i) {
        list = FormatText(i + 1 < items.size() ? _("{first}, {last}") : _("{first} and {last}"),
                          {{"first", list}, {"last", items[i]}});
    }
    return list;
}

LocalizedText ListOfServers(const std::vector<NodeId>& servers) {
    if (servers.size() > 3 &&
        Number(servers.back()) - Number(servers.front()) + 1 == servers.size()) {
        return FormatText(
            _("{first} to {last}", "a range of servers"),
            {{"first", PrintServer(servers.front())}, {"last", PrintServer(servers.back())}});
    }
    return NamesOfServers(servers);
}

LocalizedText NamesOfServers(const std::vector<NodeId>& servers) {
    std::vector<LocalizedText> names;
    names.reserve(servers.size());
    for (const NodeId id : servers) names.emplace_back(PrintServer(id));
    return JoinWithAnd(names);
}

LocalizedText ConfigurationText(const Configuration& configuration) {
    const std::string outgoing =
        configuration.joint() ? PrintSet(configuration.outgoing_voters) + " → " : "";
    LocalizedText voters(outgoing + PrintSet(configuration.voters));
    if (configuration.learners.empty()) return voters;
    return FormatText(configuration.learners.size() == 1 ? _("{voters} + learner {learners}")
                                                         : _("{voters} + learners {learners}"),
                      {{"voters", voters}, {"learners", ListOfServers(configuration.learners)}});
}

std::vector<NodeId> ServersIn(ServerMask mask) {
    std::vector<NodeId> servers;
    for (std::uint32_t number = 1; mask != 0; ++number, mask >>= 1U) {
        if ((mask & 1U) != 0) servers.push_back(NodeId{number});
    }
    return servers;
}

// ---- Classroom names ----

namespace {

constexpr std::array<MsgId, 9> kPupils{
    _("Alice", "a pupil"), _("Bob", "a pupil"),   _("Charlie", "a pupil"),
    _("David", "a pupil"), _("Eva", "a pupil"),   _("Frank", "a pupil"),
    _("Grace", "a pupil"), _("Henry", "a pupil"), _("Iris", "a pupil")};

// If one word is a prefix of another, translations must list the longer one first.
constexpr MsgId kClassroomWords =
    _("leader=class monitor;leaders=class monitors;leadership=class monitorship;"
      "leaderless=without a class monitor;term=school term;terms=school terms;log=notebook;"
      "logs=notebooks;follower=pupil;followers=pupils;cluster=class;clusters=classes",
      "words of Raft, and what a class calls them");

struct WordPair {
    std::string_view word;
    std::string_view classroom_word;
};

std::vector<WordPair> PairsIn(Language language) {
    std::vector<WordPair> pairs;
    std::string_view rest = kClassroomWords.In(language);
    while (!rest.empty()) {
        const std::string_view pair = rest.substr(0, rest.find(';'));
        const std::size_t equals_sign = pair.find('=');
        if (equals_sign != std::string_view::npos) {
            pairs.push_back({pair.substr(0, equals_sign), pair.substr(equals_sign + 1)});
        }
        rest.remove_prefix(std::min(pair.size() + 1, rest.size()));
    }
    return pairs;
}

bool IsWordPart(char c) {
    return IsDigit(c) || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
}

// Returns the length of a server name such as "S3" at the start of `text`, or 0.
std::size_t ServerAtFront(std::string_view text) {
    if (text.size() < 2 || text[0] != 'S' || text[1] < '1' || text[1] > '9') return 0;
    // Only S1 to S9 have pupil names.
    return text.size() > 2 && IsWordPart(text[2]) ? 0 : 2;
}

// Maps "S3" to "Charlie". Anything other than S1 to S9 is returned unchanged.
std::string PupilOf(std::string_view server, Language language) {
    if (ServerAtFront(server) != server.size()) return std::string(server);
    const auto number = static_cast<std::size_t>(server[1] - '1');
    return kPupils.at(number).In(language);
}

// Returns the length of a hyphenated lowercase word at the start of `text`, or 0. Bugs and options
// have such names, as in "commit-own-log".
std::size_t HyphenatedAtFront(std::string_view text) {
    const std::string_view word =
        text.substr(0, text.find_first_not_of("abcdefghijklmnopqrstuvwxyz-"));
    const std::size_t hyphen = word.find('-');
    return hyphen != std::string_view::npos && hyphen > 0 && hyphen + 1 < word.size() ? word.size()
                                                                                      : 0;
}

// Returns the length of a property name, hyphenated name or quoted text at the start of `text`, or
// 0.
std::size_t KeptAtFront(std::string_view text) {
    if (text.front() == '"') {
        const std::size_t end = text.find('"', 1);
        return end == std::string_view::npos ? 0 : end + 1;
    }
    for (std::size_t i = 0; i < kAllPropertyCount; ++i) {
        const MsgId name = NamesOf(static_cast<Property>(i));
        for (std::size_t language = 0; language < Languages().size(); ++language) {
            const std::string_view translated = name.In(static_cast<Language>(language));
            if (text.starts_with(translated)) return translated.size();
        }
    }
    return HyphenatedAtFront(text);
}

std::string Capitalised(std::string_view word, bool capitalize) {
    std::string text(word);
    if (capitalize) text[0] = static_cast<char>(text[0] - 'a' + 'A');
    return text;
}

// Returns the classroom word for the start of `text` and sets `length`, or nullopt if there is
// none. Latin words must match whole, capitalized or not; other scripts match as a prefix.
std::optional<std::string> ClassroomWordAtFront(std::string_view text,
                                                const std::vector<WordPair>& pairs,
                                                std::size_t& length) {
    std::size_t word_length = 0;
    while (word_length < text.size() && IsWordPart(text[word_length])) word_length += 1;
    std::string word(text.substr(0, word_length));
    const bool capitalize = word_length > 0 && word[0] >= 'A' && word[0] <= 'Z';
    if (capitalize) word[0] = static_cast<char>(word[0] - 'A' + 'a');
    for (const WordPair& pair : pairs) {
        if (word_length > 0 ? pair.word != word : !text.starts_with(pair.word)) continue;
        length = pair.word.size();
        return Capitalised(pair.classroom_word, capitalize);
    }
    return std::nullopt;
}

// Returns the replacement for the first token of `text`, and sets `length` to the bytes consumed.
std::string Front(std::string_view text, Language language, const std::vector<WordPair>& pairs,
                  std::size_t& length) {
    length = KeptAtFront(text);
    if (length > 0) return std::string(text.substr(0, length));
    length = ServerAtFront(text);
    if (length > 0) return PupilOf(text.substr(0, length), language);
    if (auto replacement = ClassroomWordAtFront(text, pairs, length))
        return *std::move(replacement);
    length = raft::FirstUtf8Char(text).bytes.size();
    while (IsWordPart(text.front()) && length < text.size() && IsWordPart(text[length]))
        length += 1;
    return std::string(text.substr(0, length));
}

// Returns the element of `names` for a word such as "S3", or null if there is none.
const std::string* CustomName(std::string_view word, const std::vector<std::string>* names) {
    if (names == nullptr || !word.starts_with('S') || word.starts_with("S0")) return nullptr;
    const auto number = ParseExactNumber<std::size_t>(word.substr(1));
    if (!number || *number > names->size() || (*names)[*number - 1].empty()) return nullptr;
    return &(*names)[*number - 1];
}

// Returns the length of the quoted text at the start of `text`, or 0. A quotation mark directly
// before a word opens a nested quotation.
std::size_t QuotedAtFront(std::string_view text) {
    constexpr std::string_view kOpening = "“";
    constexpr std::string_view kClosing = "”";
    if (text.starts_with(kOpening)) {
        const std::size_t end = text.find(kClosing);
        return end == std::string_view::npos ? 0 : end + kClosing.size();
    }
    if (!text.starts_with('"')) return 0;
    int depth = 1;
    for (std::size_t i = 1; i < text.size() && text[i] != '\n'; ++i) {
        if (text[i] != '"') continue;
        depth += i + 1 < text.size() && IsWordPart(text[i + 1]) ? 1 : -1;
        if (depth == 0) return i + 1;
    }
    return 0;
}

// A name such as "S1 (old)" only adds a suffix to the id, which sentences leave out.
bool IsIdWithSuffix(const std::string& name, std::string_view id) {
    return name.starts_with(id) && !IsWordPart(name[id.size()]);
}

// Parses a command, or the condition of an `expect`, whose servers have `names`.
std::optional<Command> ParseWithNames(const std::string& line,
                                      const std::vector<std::string>& names) {
    ParseContext context{.server_count = kServersMax};
    for (std::uint32_t i = 0; i < names.size(); ++i) {
        if (!names[i].empty()) context.server_names.push_back({names[i], NodeId{i + 1}});
    }
    for (const std::string& text : {line, "expect " + line}) {
        const auto result = ParseLine(text, context);
        if (result && std::holds_alternative<Command>(*result)) return std::get<Command>(*result);
    }
    return std::nullopt;
}

// Replaces the ids that are server arguments of the command `line`, but not keys or values.
std::string WithNamedArguments(std::string line, const std::vector<std::string>& names) {
    for (std::size_t at = line.find('S'); at != std::string::npos; at = line.find('S', at + 1)) {
        std::size_t length = 1;
        while (IsWordPart(line[at + length])) length += 1;
        const std::string id = line.substr(at, length);
        const std::string* const name = CustomName(id, &names);
        if (name == nullptr || IsIdWithSuffix(*name, id)) continue;
        const std::optional<Command> command = ParseWithNames(line, names);
        if (!command) break;
        // The id is a server argument if the line parses to the same command with the name instead.
        for (const std::string& word : {*name, Quote(*name)}) {
            std::string renamed = std::string(line).replace(at, length, word);
            if (ParseWithNames(renamed, names) != command) continue;
            line = std::move(renamed);
            at += word.size() - 1;
            break;
        }
    }
    return line;
}

// Quoted text is a command or a client's data, so only server arguments are replaced in it.
std::string WithCustomNames(std::string_view text, const std::vector<std::string>& names) {
    std::string renamed;
    while (!text.empty()) {
        if (const std::size_t quoted_length = QuotedAtFront(text); quoted_length > 0) {
            const std::size_t mark = FirstUtf8Char(text).bytes.size();
            renamed += text.substr(0, mark);
            renamed +=
                WithNamedArguments(std::string(text.substr(mark, quoted_length - 2 * mark)), names);
            renamed += text.substr(quoted_length - mark, mark);
            text.remove_prefix(quoted_length);
            continue;
        }
        std::size_t length = 1;
        while (IsWordPart(text[0]) && length < text.size() && IsWordPart(text[length])) length += 1;
        const std::string_view word = text.substr(0, length);
        const std::string* const name = CustomName(word, &names);
        const bool keeps_word = name == nullptr || IsIdWithSuffix(*name, word);
        renamed += keeps_word ? word : std::string_view(*name);
        text.remove_prefix(length);
    }
    return renamed;
}

}  // namespace

std::string RelabelForClass(std::string_view text, Language language) {
    const std::vector<WordPair> pairs = PairsIn(language);
    std::string relabelled;
    relabelled.reserve(text.size() + text.size() / 4);
    while (!text.empty()) {
        std::size_t length = 0;
        const std::string first_token = Front(text, language, pairs, length);
        const bool changed = first_token != text.substr(0, length);
        text.remove_prefix(length);
        if (!changed || language == Language::kEnglish) {
            relabelled += first_token;
            continue;
        }
        // A Latin server name has spaces around it; a Chinese name has none.
        AppendWithCjkSpacing(relabelled, first_token);
        if (text.starts_with(' ')) {
            std::string_view after_space = text.substr(1);
            const std::size_t server_name_length = ServerAtFront(after_space);
            const bool is_cjk = server_name_length > 0 ||
                                (!after_space.empty() && (after_space.front() & 0x80) != 0);
            if (is_cjk) text = after_space;
        }
    }
    return relabelled;
}

// ---- The translator ----

std::string Translator::Say(const LocalizedText& text) const {
    return Relabel(text.In(language_));
}

std::string Translator::Say(const MsgId& text) const {
    return Relabel(text.In(language_));
}

std::string Translator::Say(const MsgId& text, const Placeholders& placeholders) const {
    return FormatPattern(
        text.In(language_), language_,
        [&](std::string_view name) -> std::optional<std::string> {
            for (const auto& [placeholder, replacement] : placeholders) {
                if (placeholder == name) return replacement;
            }
            return std::nullopt;
        },
        // Relabel only the text between the placeholders.
        [&](std::string_view literal) { return Relabel(std::string(literal)); });
}

EventDescription Translator::Describe(const Event& event) const {
    EventDescription description = explain::Describe(event, language_);
    if (!use_classroom_names_ && server_names_ == nullptr) return description;
    description.rule_text = Relabel(std::move(description.rule_text));
    description.text = Relabel(std::move(description.text));
    return description;
}

std::string Translator::Relabel(std::string text) const {
    // Most clusters have no names, and `run` passes every event through here.
    if (server_names_ != nullptr && !server_names_->empty())
        text = WithCustomNames(text, *server_names_);
    if (use_classroom_names_) text = RelabelForClass(text, language_);
    return text;
}

std::string Translator::Server(NodeId id) const {
    const std::string name = PrintServer(id);
    if (const std::string* const custom = CustomName(name, server_names_)) return *custom;
    return use_classroom_names_ ? PupilOf(name, language_) : name;
}

std::string Translator::Servers(const std::vector<NodeId>& ids) const {
    const char* const separator = _(" ", "between the names of servers").In(language_);
    return Join(ids, separator, [&](NodeId id) { return Server(id); });
}

std::string Translator::Count(std::size_t number, const MsgId& singular,
                              const MsgId& plural) const {
    return Say(number == 1 ? singular : plural, {{"n", std::to_string(number)}});
}

std::string WithOwnNames(std::string text, const Cluster& cluster, Language language) {
    const std::vector<std::string> names = OwnNamesOf(cluster, language);
    return Translator(language, false, &names).Relabel(std::move(text));
}

}  // namespace raft::explain
