// Parses, prints and describes a command according to its argument list.

#include "raft/sim/script/arguments.h"

#include <algorithm>
#include <string_view>

namespace raft::sim {

namespace {

using ArgumentSpan = std::span<const Argument>;

bool HasKeyword(const Argument& argument) {
    return *argument.keyword != '\0';
}

// Whether the argument appears in the text of a command.
bool IsWritten(const Argument& argument) {
    return argument.kind == Argument::Kind::kRequired || argument.kind == Argument::Kind::kOptional;
}

bool IsKeywordOption(const Argument& argument) {
    return argument.kind == Argument::Kind::kOptional && HasKeyword(argument);
}

void AppendAfterSpace(std::string& line, std::string_view text) {
    if (!text.empty()) line.append(" ").append(text);
}

// Returns, for example, "at STAGE".
std::string ArgumentUsage(const Argument& argument) {
    if (!HasKeyword(argument)) return argument.usage;
    std::string usage = argument.keyword;
    AppendAfterSpace(usage, argument.usage);
    return usage;
}

// Reads an argument that must be there, with its keyword.
void ReadArgument(TokenReader& reader, const Argument& argument) {
    reader.Expect(argument.expected_text);
    if (HasKeyword(argument) && !reader.TakeWord(argument.keyword))
        reader.FailExpected(LocalizedText(ArgumentUsage(argument)));
    if (argument.read != nullptr) argument.read(reader, argument);
}

// Reads optional arguments with keywords, in any order. If `ends_list` is set, any
// other word is an error, which names those that may still follow.
void ReadKeywordOptions(TokenReader& reader, ArgumentSpan options, bool ends_list) {
    struct State {
        bool given = false;
    };
    std::vector<State> states(options.size());
    const auto read_one = [&] {
        for (std::size_t i = 0; i < options.size(); ++i) {
            if (!reader.TakeOnce(options[i].keyword, states[i].given)) continue;
            reader.Expect(options[i].expected_text);
            options[i].read(reader, options[i]);
            return true;
        }
        return false;
    };
    while (read_one()) {
    }
    if (!ends_list || reader.AtEnd()) return;

    LocalizedText remaining;
    for (std::size_t i = 0; i < options.size(); ++i) {
        if (states[i].given) continue;
        const LocalizedText usage(ArgumentUsage(options[i]));
        remaining = remaining.empty()
                        ? usage
                        : FormatText(_("{first}, {last}"), {{"first", remaining}, {"last", usage}});
    }
    if (remaining.empty()) return;
    reader.FailExpected(FormatText(_("{first} or {last}"),
                                   {{"first", remaining}, {"last", _("the end of the line")}}));
}

void ReadArguments(TokenReader& reader, ArgumentSpan arguments) {
    const std::size_t start = reader.Offset();
    for (auto next = arguments.begin(); next != arguments.end() && !reader.failed();) {
        if (IsKeywordOption(*next)) {
            const auto end = std::find_if_not(next, arguments.end(), IsKeywordOption);
            ReadKeywordOptions(reader, {next, end}, std::none_of(end, arguments.end(), IsWritten));
            next = end;
            continue;
        }
        const Argument& argument = *next++;
        if (argument.kind == Argument::Kind::kCheck) {
            if (const LocalizedText error = argument.check(argument); !error.empty())
                reader.Fail(argument.reports_error_at_end ? reader.Offset() : start, error);
        } else if (argument.kind != Argument::Kind::kOptional || !reader.AtEnd()) {
            ReadArgument(reader, argument);
        }
    }
}

// Returns the form that starts with the next word, or else the one that starts with no keyword.
const CommandForm& SelectForm(TokenReader& reader, std::span<const CommandForm> forms) {
    if (forms.size() == 1) return forms.front();
    const CommandForm* fallback = nullptr;
    std::vector<const char*> keywords;
    for (const CommandForm& form : forms) {
        const char* const keyword = LeadingKeyword(form);
        if (*keyword == '\0') {
            fallback = &form;
        } else if (TokenReader ahead = reader; ahead.TakeWord(keyword) && !ahead.NextIs('-')) {
            return form;  // But a word before "->" is a server, as in "hold leader -> S2".
        }
        keywords.push_back(keyword);
    }
    if (fallback != nullptr) return *fallback;
    reader.TakeOneOf(keywords);  // Fails, and lists them.
    return forms.front();
}

}  // namespace

Argument Argument::Named(const char* name) const {
    Argument changed = *this;
    changed.usage = name;
    return changed;
}

Argument Argument::Expecting(const MsgId& what) const {
    Argument changed = *this;
    changed.expected_text = what;
    return changed;
}

Argument Argument::AlwaysPrinted() const {
    Argument changed = *this;
    changed.always_printed = true;
    return changed;
}

Argument Argument::ReportedAtEnd() const {
    Argument changed = *this;
    changed.reports_error_at_end = true;
    return changed;
}

Argument OptionalFlag(const char* keyword, bool& field) {
    // A set flag has no value after its keyword. The text "unset" is the default, so it is never
    // printed.
    static constexpr ArgumentType<bool> kFlagArg{
        "", [](TokenReader&, bool& set) { set = true; },
        [](const bool& set) { return std::string(set ? "" : "unset"); }};
    return Optional(keyword, field, kFlagArg);
}

Argument Keyword(const char* keyword) {
    return {.keyword = keyword};
}

const char* LeadingKeyword(const CommandForm& form) {
    const Arguments arguments = form.bind(form.create());
    const auto first = std::ranges::find_if(arguments, IsWritten);
    const bool is_required = first != arguments.end() && first->kind == Argument::Kind::kRequired;
    return is_required ? first->keyword : "";
}

Command ParseForm(TokenReader& reader, std::span<const CommandForm> forms) {
    const CommandForm& form = SelectForm(reader, forms);
    Command command = form.create();
    ReadArguments(reader, form.bind(command));
    return command;
}

FormMatch MatchForm(const CommandForm& form, const Command& command) {
    if (form.type != &command.type()) return FormMatch::kNone;
    FormMatch match = FormMatch::kStruct;
    for (const Argument& argument : form.bind(command)) {
        if (argument.kind != Argument::Kind::kFixed) continue;
        if (!argument.matches(argument)) return FormMatch::kNone;
        match = FormMatch::kFixed;
    }
    return match;
}

void AppendArguments(std::string& line, const CommandForm& form, const Command& command) {
    const Arguments arguments = form.bind(command);
    const Command default_command = form.create();
    const Arguments defaults = form.bind(default_command);
    for (std::size_t i = 0; i < arguments.size(); ++i) {
        const Argument& argument = arguments[i];
        const std::string value = argument.print != nullptr ? argument.print(argument) : "";
        const bool omittable =
            argument.kind == Argument::Kind::kOptional && !argument.always_printed;
        if (omittable && value == argument.print(defaults[i])) continue;
        AppendAfterSpace(line, argument.keyword);
        AppendAfterSpace(line, value);
    }
}

void AppendUsage(std::string& line, const CommandForm& form) {
    const Command command = form.create();
    for (const Argument& argument : form.bind(command)) {
        const std::string usage = ArgumentUsage(argument);
        const bool optional = argument.kind == Argument::Kind::kOptional;
        AppendAfterSpace(line, optional ? "[" + usage + "]" : usage);
    }
}

}  // namespace raft::sim
