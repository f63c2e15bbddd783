// Help text and autocompletion, generated from the command table.

#include <algorithm>
#include <string>
#include <vector>

#include "raft/base/text.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/script/token_reader.h"

namespace raft::sim {

// ---- Help ----

namespace {

MsgId TitleOf(CommandCategory category) {
    switch (category) {
        case CommandCategory::kSetUp:
            return _("Setup");
        case CommandCategory::kTraces:
            return _("Imported traces");
        case CommandCategory::kTime:
            return _("Time");
        case CommandCategory::kHistory:
            return _("History");
        case CommandCategory::kFaults:
            return _("Faults");
        case CommandCategory::kManualControl:
            return _("Manual control");
        case CommandCategory::kMessages:
            return _("Messages");
        case CommandCategory::kClients:
            return _("Clients");
        case CommandCategory::kProtocol:
            return _("Protocol");
        case CommandCategory::kBugs:
            return _("Bugs");
        case CommandCategory::kChecks:
            return _("Assertions");
        case CommandCategory::kTeaching:
            return _("Lessons and figures (in scripts)");
        case CommandCategory::kQuery:
            return _("Queries (in drive and in the window)");
        case CommandCategory::kDriveQuery:
            return _("Queries (in drive)");
    }
    RAFT_CHECK(false);
}

constexpr MsgId kOptionsHead = _("Options and their defaults:\n");
constexpr MsgId kExample = _("Example: ");
constexpr MsgId kWrittenAs = _("Syntax: ");
constexpr MsgId kOrSingleDuration = _(" (or a single duration)");
constexpr MsgId kAPercentage = _(" (a percentage)");
constexpr MsgId kAtLeastOne = _(" (a number, at least 1)");
constexpr MsgId kDefault = _("Default: ");
constexpr MsgId kClosing =
    _("\nServers are S1, S2, ... and clients are C1, C2, ... Durations are written as 250us, "
      "12.5ms or 2s,\nand strings in double quotes. # starts a comment, except in a message id "
      "such as #17.\n\"help WORD\" describes one command or option.\n");

std::string Padded(std::string text, std::size_t width) {
    text.resize(std::max(text.size() + 2, width), ' ');
    return text;
}

std::string DefaultOf(const OptionSpec& spec) {
    return PrintOptionValue(ValueOf(ClusterOptions{}, spec.id));
}

std::string OptionsList(Language language) {
    constexpr std::size_t kWidth = 40;
    std::string text = kOptionsHead.In(language);
    for (const OptionSpec& spec : kOptions) {
        text += Padded("  " + std::string(spec.name) + " " + DefaultOf(spec), kWidth) +
                spec.description.In(language) + "\n";
    }
    return text;
}

// Lists the event kinds, wrapped to fit a terminal.
std::string KindsList() {
    constexpr std::size_t kWidth = 95;
    std::string text;
    std::string line;
    for (const char* kind : kEventKinds) {
        if (line.size() + std::string_view(kind).size() > kWidth) {
            text += line + "\n";
            line.clear();
        }
        line += (line.empty() ? "" : " ") + std::string(kind);
    }
    return text + line + "\n";
}

// Lists the fields of each message type, one type per line: "  ReadIndexReply: read index".
std::string FieldsList() {
    std::string text;
    for (std::size_t type = 0; type < kMessageTypeCount; ++type) {
        Message message{.body = EmptyBody(static_cast<MessageType>(type))};
        const std::vector<MessageField> fields = FieldsOf(message);
        if (fields.size() < 2) continue;
        text += std::string("  ") + NameOf(static_cast<MessageType>(type)) + ":";
        for (std::size_t i = 1; i < fields.size(); ++i) text += std::string(" ") + fields[i].name;
        text += "\n";
    }
    return text;
}

std::string BugsList(Language language) {
    constexpr std::size_t kWidth = 29;
    std::string text;
    for (const BugSpec& spec : BugSpecs())
        text += Padded("  " + spec.name, kWidth) + spec.description.In(language) + "\n";
    return text;
}

std::string HelpOn(const CommandSpec& spec, Language language) {
    const std::string details = spec.details.In(language);
    std::string text = UsageOf(spec, "\n") + "\n" + spec.description.In(language) + "\n";
    if (!details.empty()) text += details + "\n";
    if (EqualsIgnoreCase(spec.keyword, "set")) text += OptionsList(language);
    if (spec.category == CommandCategory::kBugs) text += BugsList(language);
    if (EqualsIgnoreCase(spec.keyword, "events")) text += KindsList();
    if (EqualsIgnoreCase(spec.keyword, "inject")) text += FieldsList();
    text += std::string(kExample.In(language)) + spec.example + "\n";
    return text;
}

std::string HelpOn(const OptionSpec& spec, Language language) {
    std::string text = std::string("set ") + spec.name + " VALUE\n";
    text += std::string(spec.description.In(language)) + "\n" + kWrittenAs.In(language) +
            spec.ValueHint();
    if (spec.syntax.kind == OptionKind::kRange) text += kOrSingleDuration.In(language);
    if (spec.syntax.kind == OptionKind::kFraction) text += kAPercentage.In(language);
    if (spec.syntax.kind == OptionKind::kRatio) text += kAtLeastOne.In(language);
    if (*spec.citation != '\0')
        text += "\n" + FormatText(_("Source: {source}"), {{"source", LocalizedText(spec.citation)}})
                           .In(language);
    return text + "\n" + kDefault.In(language) + DefaultOf(spec) + "\n";
}

}  // namespace

std::string Help(Language language) {
    constexpr std::size_t kWidth = 14;
    std::string text;
    std::optional<CommandCategory> category;
    for (const CommandSpec& spec : CommandSpecs()) {
        if (category != spec.category) {
            category = spec.category;
            text +=
                std::string(text.empty() ? "" : "\n") + TitleOf(spec.category).In(language) + "\n";
        }
        text +=
            Padded("  " + std::string(spec.keyword), kWidth) + spec.description.In(language) + "\n";
    }
    return text + kClosing.In(language);
}

std::string_view ReadHelpTopic(TokenReader& reader) {
    const std::string_view word = reader.TakeAnyWord();
    if (EqualsIgnoreCase(word, "break") && !reader.AtEnd()) return BugName(ReadBug(reader));
    return word;
}

std::optional<std::string> Help(std::string_view word, Language language) {
    if (const auto bug = BugNamed(word)) {
        return std::string("break ") + BugName(*bug) + "\n" + DescribeBug(*bug).In(language) +
               "\n" + SpecOf(*bug).correct_rule_text.In(language) + "\n";
    }
    const CommandSpec* spec = FindCommand(word);
    const OptionSpec* option = FindOption(word);
    if (spec == nullptr && option == nullptr) return std::nullopt;

    // Some words name both a command and an option: latency, loss, clock, ...
    std::string text = spec == nullptr ? "" : HelpOn(*spec, language);
    if (option != nullptr) text += (text.empty() ? "" : "\n") + HelpOn(*option, language);
    return text;
}

// ---- Autocompletion ----

namespace {

using Words = std::vector<std::string>;

// Returns the words that can follow a query, which has no parser to supply them.
Words WordsAfterQuery(const Words& earlier_words) {
    Words words;
    if (EqualsIgnoreCase(earlier_words.front(), "help") && earlier_words.size() == 1) {
        for (const CommandSpec& spec : CommandSpecs()) words.emplace_back(spec.keyword);
        for (const OptionSpec& spec : kOptions) {
            if (FindCommand(spec.name) == nullptr) words.emplace_back(spec.name);
        }
    }
    return words;
}

// Returns the words that can follow `head`. `earlier_words` is `head` split into words.
Words NextWords(const std::string& head, const Words& earlier_words, const ParseContext& context) {
    const CommandSpec* const spec =
        earlier_words.empty() ? nullptr : FindCommand(earlier_words.front());
    if (spec != nullptr && !WhyNotInteractive(*spec).empty()) return {};
    if (spec != nullptr && spec->is_query() && !EqualsIgnoreCase(spec->keyword, "why"))
        return WordsAfterQuery(earlier_words);
    Words words;
    const std::string line = head + TokenReader::kCursor;
    TokenReader reader(line, context, &words);
    ParseCommand(reader);
    return words;
}

bool StartsWith(std::string_view word, std::string_view start) {
    return word.size() >= start.size() && EqualsIgnoreCase(word.substr(0, start.size()), start);
}

// Returns the offset of the token being typed. A quoted string can contain spaces.
std::size_t LastTokenOffset(std::string_view prefix) {
    std::size_t begin = 0;
    bool in_quotes = false;
    for (std::size_t at = 0; at < prefix.size(); ++at) {
        const char c = prefix[at];
        if (in_quotes && c == '\\') {
            ++at;
        } else if (c == '"') {
            in_quotes = !in_quotes;
        } else if (!in_quotes && (c == ' ' || c == '\t')) {
            begin = at + 1;
        }
    }
    return begin;
}

// A partly typed line: the complete words, and the start of the next one.
struct PartialLine {
    std::string head{};
    std::string_view word{};
    Words earlier_words{};    // `head` split into words.
    bool completable = true;  // False after a set, an entry or a string: no completion is offered.
};

PartialLine Split(std::string_view prefix, const ParseContext& context) {
    const std::size_t start = LastTokenOffset(prefix);
    PartialLine partial{.head = std::string(prefix.substr(0, start)), .word = prefix.substr(start)};
    for (TokenReader reader(partial.head, context); !reader.AtEnd();) {
        const std::string_view word = reader.TakeAnyWord();
        if (!word.empty()) {
            partial.earlier_words.emplace_back(word);
        } else if (reader.TakeSymbol("->")) {
            partial.earlier_words.emplace_back("->");
        } else {
            partial.completable = false;
            break;
        }
    }
    return partial;
}

// Returns the words that complete the partial word, best first.
Words MatchingWords(const PartialLine& partial, const ParseContext& context) {
    if (!partial.completable) return {};
    Words words;
    for (std::string& word : NextWords(partial.head, partial.earlier_words, context)) {
        const bool is_longer = word.size() > partial.word.size();
        if (is_longer && StartsWith(word, partial.word)) words.push_back(std::move(word));
    }
    if (words.empty() && partial.earlier_words.empty() && FindCommand(partial.word) == nullptr) {
        const std::optional<std::string> nearest = NearestCommand(partial.word);
        if (nearest && WhyNotInteractive(*FindCommand(*nearest)).empty()) words.push_back(*nearest);
    }
    return words;
}

// ---- Descriptions for the command palette ----

// Drops a leading "at TIME".
Words WithoutAt(const Words& earlier_words) {
    if (earlier_words.size() < 2 || !EqualsIgnoreCase(earlier_words.front(), "at"))
        return earlier_words;
    return {earlier_words.begin() + 2, earlier_words.end()};
}

Completion DescribeCompletion(const PartialLine& partial, const std::string& word,
                              const ParseContext& context) {
    Completion completion{.line = partial.head + word, .display_text = partial.head + word};
    const Words earlier_words = WithoutAt(partial.earlier_words);
    const std::string_view first_word =
        earlier_words.empty() ? std::string_view(word) : earlier_words.front();
    if (const CommandSpec* const spec = FindCommand(first_word)) {
        completion.description = spec->description;
        if (earlier_words.empty()) completion.display_text = partial.head + UsageOf(*spec);
    }
    const bool is_second_word = earlier_words.size() == 1;
    if (const OptionSpec* const spec = FindOption(word);
        spec && is_second_word && EqualsIgnoreCase(first_word, "set")) {
        completion.description = spec->description;
        completion.display_text += " " + spec->ValueHint();
    }
    if (is_second_word && EqualsIgnoreCase(first_word, "help")) {
        const CommandSpec* const topic_spec = FindCommand(word);
        completion.description =
            topic_spec != nullptr ? topic_spec->description : FindOption(word)->description;
    }
    const bool takes_bug = is_second_word && (EqualsIgnoreCase(first_word, "break") ||
                                              EqualsIgnoreCase(first_word, "fix"));
    if (const auto bug = takes_bug ? BugNamed(word) : std::nullopt)
        completion.description = SpecOf(*bug).description;

    const auto parsed = ParseLine(completion.line, context);
    const bool is_complete = parsed.has_value() && std::holds_alternative<Command>(*parsed);
    Words words_so_far = partial.earlier_words;
    words_so_far.push_back(word);
    if (!is_complete || !NextWords(completion.line + " ", words_so_far, context).empty())
        completion.line += ' ';
    return completion;
}

}  // namespace

std::vector<std::string> Complete(std::string_view prefix, const ParseContext& context) {
    const PartialLine partial = Split(prefix, context);
    std::vector<std::string> lines;
    for (const std::string& word : MatchingWords(partial, context))
        lines.push_back(partial.head + word);
    return lines;
}

std::vector<Completion> Suggest(std::string_view prefix, const ParseContext& context) {
    const PartialLine partial = Split(prefix, context);
    std::vector<Completion> suggestions;
    for (const std::string& word : MatchingWords(partial, context))
        suggestions.push_back(DescribeCompletion(partial, word, context));
    return suggestions;
}

}  // namespace raft::sim
