// The only source file that includes CLI11, which must be compiled with exceptions.
//
// CLI11 only splits the arguments and lays out the help. Its error messages cannot be translated,
// so this file writes its own.

#include "app/cli/command_line.h"

#include <CLI/App.hpp>
#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <algorithm>

#include "app/os/locale.h"
#include "raft/base/text.h"
#include "raft/explain/events/translator.h"
#include "raft/sim/script/token_reader.h"

namespace app::cli {

namespace {

constexpr std::size_t kHelpColumn = 26;  // Where the description of a flag starts.
constexpr std::size_t kHelpWidth = 100;

// Returns the names of `flag` as CLI11 takes them and as the help shows them, such as "-h,--help".
std::string FlagNames(const Flag& flag) {
    return flag.short_name.empty() ? flag.name : flag.short_name + "," + flag.name;
}

void AddToParser(CLI::App& parser, const Flag& flag) {
    const std::string names = FlagNames(flag);
    CLI::Option* option =
        flag.placeholder.empty() ? parser.add_flag(names) : parser.add_option(names);
    option->take_all();
}

// Returns the lines that describe `flag`, without a final line break. CLI11's formatter is not
// used, because its layout differs between releases, and the shell completions read this one.
std::string FlagHelp(const Flag& flag, Language language) {
    constexpr std::size_t kDescriptionWidth = kHelpWidth - kHelpColumn;
    const std::string next_line = "\n" + std::string(kHelpColumn, ' ');
    std::string text = "  " + FlagNames(flag);
    if (!flag.placeholder.empty()) text += " " + flag.placeholder;
    text += text.size() < kHelpColumn ? std::string(kHelpColumn - text.size(), ' ') : next_line;

    std::string description = flag.help.In(language);
    while (description.size() > kDescriptionWidth) {
        const std::size_t space = description.rfind(' ', kDescriptionWidth);
        if (space == std::string::npos) break;
        text += description.substr(0, space) + next_line;
        description.erase(0, space + 1);
    }
    return text + description;
}

}  // namespace

Flag& CommandLine::Add(Flag flag) {
    flag.help_group = group_;
    return flags_.emplace_back(std::move(flag));
}

Flag& CommandLine::Add(const char* name, bool& destination, const MsgId& help) {
    const auto store = [&destination](const std::string&) {
        destination = true;
        return raft::LocalizedText();
    };
    return Add({.name = name, .help = help, .store_value = store});
}

Flag& CommandLine::Add(const char* name, const char* placeholder, std::string& destination,
                       const MsgId& help) {
    const auto accept_any = [](const std::string& text) { return text; };
    return Add(name, ValueSyntax<std::string>{placeholder, accept_any, {}, ""}, destination, help);
}

EarlyExit CommandLine::Parse(const Usage& usage) {
    usage_ = usage;
    const std::string codes = raft::Join(raft::Languages(), "|");
    const ValueSyntax<Language> language{codes, raft::LanguageOf, raft::LocalizedText(codes), "zh"};
    BeginGroup({});
    Add("--lang", language, language_,
        subcommand_ == "render" ? _("Language of the text (default: en)")
                                : _("Language of the text (default: system locale)"));
    const std::size_t language_flag = flags_.size() - 1;
    Add({.name = "--help", .short_name = "-h", .help = _("Print this help")});

    const raft::LocalizedText tokenize_error = Tokenize();
    // Read --lang first, so that it applies to the help and to every error.
    for (const std::string& code : flags_[language_flag].values) language_ = raft::LanguageOf(code);
    if (HasFlag("--help")) return 0;
    if (!tokenize_error.empty()) return UsageError(tokenize_error);
    if (operands_.size() > usage.operands_max) {
        return UsageError(raft::FormatText(_("unexpected argument \"{word}\""),
                                           {{"word", operands_[usage.operands_max]}}));
    }
    for (const Flag& flag : flags_) {
        for (const std::string& value : flag.values) {
            if (!flag.repeatable && value != flag.values.front())
                return UsageError(
                    raft::FormatText(_("{flag} is given twice"), {{"flag", flag.name}}));
            if (const raft::LocalizedText error = flag.store_value(value); !error.empty())
                return Error{error};
        }
    }
    if (operands_.empty() && !usage.missing_operand_error.empty())
        return Error{usage.missing_operand_error};
    return std::nullopt;
}

raft::LocalizedText CommandLine::Tokenize() {
    CLI::App parser;
    parser.set_help_flag();
    // Operands are left over as extras, because a positional option would split "[a,b]".
    parser.allow_extras();
    for (const Flag& flag : flags_) AddToParser(parser, flag);

    // CLI11 ignores the empty value of "--name=" and would take the next word instead.
    std::vector<std::string> words;
    for (const std::string& word : words_) {
        const auto is_named = [&](const Flag& flag) {
            return !flag.placeholder.empty() && word == flag.name + "=";
        };
        const bool has_empty_value =
            std::ranges::any_of(flags_, is_named) && std::ranges::count(words, "--") == 0;
        words.push_back(has_empty_value ? word.substr(0, word.size() - 1) : word);
        if (has_empty_value) words.emplace_back();
    }
    std::vector<raft::LocalizedText> errors;
    try {
        parser.parse(std::vector<std::string>(words.rbegin(), words.rend()));
    } catch (const CLI::ParseError&) {
        // Without validators and limits, parsing fails only if the last flag lacks its value.
        errors.push_back(raft::FormatText(_("{flag} needs a value"), {{"flag", words_.back()}}));
    }
    for (Flag& flag : flags_) {
        flag.values = parser.get_option(flag.name)->results();
        const auto is_value = [](const std::string& value) { return value != "true"; };
        if (flag.placeholder.empty() && std::ranges::any_of(flag.values, is_value))
            errors.push_back(raft::FormatText(_("{flag} takes no value"), {{"flag", flag.name}}));
    }
    bool flags_ended = false;
    for (const std::string& word : parser.remaining()) {
        if (flags_ended || word == "-" || !word.starts_with('-')) {
            operands_.push_back(word);
        } else if (word == "--") {
            flags_ended = true;
        } else {
            errors.push_back(UnknownFlag(word));
        }
    }
    return errors.empty() ? raft::LocalizedText() : errors.front();
}

raft::LocalizedText CommandLine::UnknownFlag(const std::string& word) const {
    const std::string name = word.substr(0, word.find('='));
    std::vector<const char*> names;
    for (const Flag& flag : flags_) names.push_back(flag.name.c_str());
    const auto completion = std::ranges::find_if(
        names, [&](std::string_view known) { return known.starts_with(name); });
    const auto nearest =
        completion != names.end() ? *completion : raft::sim::ClosestMatch(names, name);
    return raft::FormatText(_("unknown option {flag}{hint}"),
                            {{"flag", name}, {"hint", raft::sim::DidYouMean(nearest)}});
}

raft::LocalizedText CommandLine::InvalidValue(const std::string& name, const std::string& text,
                                              const raft::LocalizedText& expected,
                                              const std::string& example) {
    return raft::FormatText(
        _("invalid value \"{text}\" for {flag}; expected {expected}, as in {flag} {example}"),
        {{"flag", name}, {"text", text}, {"expected", expected}, {"example", example}});
}

Error CommandLine::UsageError(const raft::LocalizedText& message) const {
    const std::string command = subcommand_.empty() ? "raftarium" : "raftarium " + subcommand_;
    return Error{raft::FormatText(_("{text} (see {command} --help)"),
                                  {{"text", message}, {"command", command}})};
}

bool CommandLine::HasFlag(std::string_view name) const {
    const auto flag = std::ranges::find(flags_, name, &Flag::name);
    return flag != flags_.end() && !flag->values.empty();
}

std::optional<Error> CommandLine::Conflict(const char* one, const char* other) const {
    if (!HasFlag(one) || !HasFlag(other)) return std::nullopt;
    return Error{raft::FormatText(_("{one} and {other} cannot be used together"),
                                  {{"one", one}, {"other", other}})};
}

Language CommandLine::language() const {
    return language_.value_or(HasFlag("--json") ? Language::kEnglish : LanguageOfLocale());
}

std::string CommandLine::Help() const {
    // Each starts with the heading of a group, in the order of the groups' first flags.
    std::vector<std::string> sections;
    for (const Flag& flag : flags_) {
        const MsgId group = flag.help_group.empty() ? _("Options") : flag.help_group;
        const std::string heading = std::string(group.In(language())) + ":";
        auto section = std::ranges::find_if(
            sections, [&](const std::string& text) { return text.starts_with(heading); });
        if (section == sections.end()) section = sections.insert(section, heading);
        *section += "\n" + FlagHelp(flag, language());
    }
    const std::string options = raft::Join(sections, "\n\n");
    const raft::LocalizedText text(usage_.help, {{"options", raft::LocalizedText(options)}});
    return text.In(language()) +
           (usage_.help_appendix != nullptr ? usage_.help_appendix(language()) : "");
}

}  // namespace app::cli
