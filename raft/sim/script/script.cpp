// Parses lines and scripts, locates errors, and validates the structure of lessons.

#include "raft/sim/script/script.h"

#include <algorithm>
#include <map>
#include <utility>

#include "raft/base/text.h"
#include "raft/sim/commands/figure_commands.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/commands/time_commands.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/script/display_settings.h"
#include "raft/sim/script/lookalikes.h"
#include "raft/sim/script/server_names.h"

namespace raft::sim {

namespace {

constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";

constexpr MsgId kInScript = _("line {line}, column {column}: {error}");

constexpr MsgId kInLine = _("column {column}: {error}");

// Prefixes the error message with its line and column.
SyntaxError ErrorAt(std::string_view line, int line_number, const TokenReader::Error& error) {
    const int column = ColumnAt(line, error.offset);
    return {.line_number = line_number,
            .column = column,
            .error = FormatText(line_number > 0 ? kInScript : kInLine,
                                {{"line", line_number}, {"column", column}, {"error", error.text}}),
            .code = error.code};
}

// Returns nullopt for a blank line or a comment. The result is meaningless if `reader` fails.
std::optional<Command> ReadWholeLine(TokenReader& reader) {
    if (reader.AtEnd()) return std::nullopt;
    Command command = ParseCommand(reader);
    reader.TakeEnd();
    return command;
}

// Returns the error of `failed`, or else its cause, if that is a character which is hard to see.
TokenReader::Error CauseOfError(const TokenReader& failed, const ParseContext& context) {
    const std::string_view line = failed.line();
    const TokenReader::Error& error = *failed.error();
    for (const Suspect& suspect : SuspectsIn(line)) {
        TokenReader corrected(suspect.corrected_line, context);
        ReadWholeLine(corrected);
        if (!corrected.failed() ||
            ColumnAt(corrected.line(), corrected.error()->offset) > ColumnAt(line, error.offset))
            return suspect.error;
    }
    return WithStrayCharacter(line, error);
}

struct ParsedLine {
    std::optional<ParseResult> result{};  // Nullopt for a blank line or a comment.
    std::string text{};                   // As in `Script::Line`.
    LocalizedText warning{};
};

ParsedLine ParseLineAt(std::string_view line, const ParseContext& context, int line_number) {
    if (const std::optional<std::size_t> invalid_at = FindInvalidUtf8(line))
        return {ErrorAt(line, line_number, {*invalid_at, _("the text is not valid UTF-8")})};
    TokenReader reader(line, context);
    const std::optional<Command> command = ReadWholeLine(reader);
    if (reader.failed()) {
        // Only now, because a saved run may have such a space within a word.
        if (const std::string plain = WithPlainSpaces(line); plain != line)
            return ParseLineAt(plain, context, line_number);
        return {ErrorAt(line, line_number, CauseOfError(reader, context))};
    }
    if (!command) return {};
    const auto ambiguity = AmbiguityIn(line);
    return {*command, reader.TextWithIds(0, line.size()),
            ambiguity ? ErrorAt(line, line_number, *ambiguity).error : LocalizedText()};
}

}  // namespace

SyntaxError ToSyntaxError(const TokenReader& reader) {
    return ErrorAt(reader.line(), 0, *reader.error());
}

std::optional<ParseResult> ParseLine(std::string_view line, const ParseContext& context) {
    return ParseLineAt(line, context, 0).result;
}

LocalizedText WarningAbout(std::string_view line, const ParseContext& context) {
    return AmbiguityIn(line) ? ParseLineAt(line, context, 0).warning : LocalizedText();
}

namespace {

SyntaxError ErrorInLine(const Script::Line& line, const LocalizedText& error) {
    return ErrorAt(line.text, line.line_number, {0, error});
}

// Checks that a choice follows a question, and that a question has the right choices that it needs.
std::optional<LocalizedText> ValidateQuestion(const std::vector<Script::Line>& lines,
                                              std::size_t line_index) {
    if (lines[line_index].command.Is<Choice>()) {
        const bool follows_question =
            line_index > 0 && (lines[line_index - 1].command.Is<Choice>() ||
                               lines[line_index - 1].command.Is<Question>());
        if (!follows_question) return _("choice must directly follow a question or another choice");
    }
    const auto* const question = lines[line_index].command.As<Question>();
    if (question == nullptr) return std::nullopt;
    if (question->is_step && question->is_multi_select)
        return _("a step has one right choice; remove all or step");
    int right_choices = 0;
    while (++line_index < lines.size()) {
        const auto* const choice = lines[line_index].command.As<Choice>();
        if (choice == nullptr) break;
        right_choices += choice->verdict == Choice::Verdict::kRight ? 1 : 0;
        if (question->is_multi_select && (choice->text.empty() || choice->injected_bug ||
                                          choice->verdict == Choice::Verdict::kHalf))
            return _("after ask ... all, each choice must be a text that is right or wrong");
    }
    if (right_choices == 1 || (right_choices > 1 && question->is_multi_select)) return std::nullopt;
    return right_choices == 0 ? _("this question has no right choice")
                              : _("this question has several right choices; keep one, or add all "
                                  "after the question");
}

// Checks that an `act` is followed by the action that it asks for.
std::optional<LocalizedText> ValidateActionPrompt(const std::vector<Script::Line>& lines,
                                                  std::size_t line_index, bool is_in_task) {
    if (!lines[line_index].command.Is<ActionPrompt>()) return std::nullopt;
    if (is_in_task) return _("act cannot be inside a task or be block; move it after done");
    if (++line_index < lines.size() && KindOf(lines[line_index].command) == CommandKind::kAction &&
        !lines[line_index].command.Is<At>())
        return std::nullopt;
    return _("act must be followed directly by the action that it asks for, such as crash S1");
}

// Returns true for an `ask`, `act`, `task`, `goal` or `slide` with an empty text, and for a `say`
// that has only translations.
bool HasEmptyText(const Script::Line& line) {
    const auto* const say = line.command.As<Say>();
    const auto* const ask = line.command.As<Question>();
    const auto* const task = line.command.As<Task>();
    const auto* const goal = line.command.As<ChallengeGoal>();
    const auto* const act = line.command.As<ActionPrompt>();
    const auto* const slide = line.command.As<SlideTitle>();
    return (act != nullptr && act->text.english().empty()) ||
           (say != nullptr && say->text.english().empty() && say->text != LocalizedText("")) ||
           (slide != nullptr && slide->text.english().empty()) ||
           (ask != nullptr && ask->text.english().empty()) ||
           (goal != nullptr && goal->text.english().empty()) ||
           (task != nullptr && task->text.english().empty());
}

// Checks the words after `allows`. `earlier` has those of an earlier goal, if any has some.
std::optional<LocalizedText> ValidateAllowedCommands(const ChallengeGoal& goal,
                                                     std::vector<std::string>& earlier) {
    for (const std::string& word : goal.allowed_keywords) {
        if (FindCommand(word) == nullptr)
            return FormatText(_("\"{word}\" after allows is not a command"), {{"word", word}});
    }
    if (earlier.empty()) earlier = goal.allowed_keywords;
    if (goal.allowed_keywords.empty() || goal.allowed_keywords == earlier) return std::nullopt;
    return _("allows applies to the whole challenge; write it on one goal only");
}

// Returns the first structural error in the `lines` of a challenge.
std::optional<SyntaxError> ValidateChallenge(const std::vector<Script::Line>& lines) {
    bool is_start = true;
    std::vector<std::string> allowed_keywords;
    for (const Script::Line& line : lines) {
        const Command& command = line.command;
        if (HasEmptyText(line)) return ErrorInLine(line, _("this text is empty"));
        if (const auto* const goal = command.As<ChallengeGoal>()) {
            if (const auto error = ValidateAllowedCommands(*goal, allowed_keywords))
                return ErrorInLine(line, *error);
            is_start = false;
        } else if (command.Is<Hint, TaskFailure, EndOfTask>()) {
            if (is_start) return ErrorInLine(line, _("this command must follow a goal"));
        } else if (!is_start) {
            return ErrorInLine(line, _("only goal, hint, fail and done may follow the first goal; "
                                       "a challenge has no solution in it"));
        } else if (command
                       .Is<At, Question, Choice, Task, ActionPrompt, PlayAsServer, SlideTitle>()) {
            return ErrorInLine(line, _("this command cannot be a part of a challenge"));
        }
    }
    return std::nullopt;
}

// Returns the first structural error in `lines`, each of which is valid by itself.
std::optional<SyntaxError> ValidateLesson(const Script& script,
                                          const std::vector<Script::Line>& lines) {
    if (std::ranges::any_of(lines, &Command::Is<ChallengeGoal>, &Script::Line::command))
        return ValidateChallenge(lines);
    const Script::Line* open_task = nullptr;  // The task that has not reached its `done`.
    bool has_title = false;
    for (std::size_t i = 0; i < lines.size(); ++i) {
        const Script::Line& line = lines[i];
        if (HasEmptyText(line)) return ErrorInLine(line, _("this text is empty"));
        has_title = has_title || line.command.Is<SlideTitle>();
        if (!has_title && line.command.Is<SlidePoint>())
            return ErrorInLine(line, _("a point needs a title; add a slide line before it"));
        const bool begins_task = line.command.Is<Task, PlayAsServer>();
        const bool ends_task = line.command.Is<EndOfTask>();
        const bool needs_task = line.command.Is<Hint, TaskFailure, OptionButton>();
        if (ends_task && open_task == nullptr) {
            return ErrorInLine(line, _("done has no matching task or be"));
        }
        if (needs_task && open_task == nullptr)
            return ErrorInLine(line, _("this command must be inside a task"));
        if (begins_task && open_task != nullptr) {
            return ErrorInLine(line, _("the previous task has no done"));
        }
        if (begins_task || ends_task) open_task = begins_task ? &line : nullptr;
        if (const auto error_found = ValidateActionPrompt(lines, i, open_task != nullptr))
            return ErrorInLine(line, *error_found);
        if (const auto error_found = ValidateQuestion(lines, i))
            return ErrorInLine(line, *error_found);
        const auto* const choice = line.command.As<Choice>();
        if (choice == nullptr || choice->scene_name.empty()) continue;
        const bool scene_exists =
            std::any_of(script.scenes.begin(), script.scenes.end(),
                        [&](const auto& scene) { return scene.name == choice->scene_name; });
        if (scene_exists) continue;
        return ErrorInLine(line, FormatText(_("there is no scene named \"{name}\""),
                                            {{"name", choice->scene_name}}));
    }
    if (open_task != nullptr) return ErrorInLine(*open_task, _("this task has no done"));
    return std::nullopt;
}

// Adds `say ""` to each slide that has no step, and after points that no step would show. It goes
// after the slide's last point, mark or note, because the lines after that prepare the next slide.
void CompleteSlides(std::vector<Script::Line>& lines) {
    std::vector<Script::Line> completed;
    std::size_t open_end = 0;  // In `completed`, the end of the slide that lacks a step; or 0.
    bool has_left_cluster = false;
    const auto complete = [&] {
        if (open_end == 0) return;
        const Say say{LocalizedText(std::string())};
        const Script::Line step{completed[open_end - 1].line_number, Print(say), say};
        completed.insert(completed.begin() + static_cast<std::ptrdiff_t>(open_end), step);
    };
    for (Script::Line& line : lines) {
        if (line.command.Is<SlideTitle>()) complete();
        const Command& command = completed.emplace_back(std::move(line)).command;
        const bool opens = command.Is<SlideTitle, SlidePoint>();
        has_left_cluster = !opens && (has_left_cluster || command.Is<MakeCluster>());
        const bool extends = EffectOf(command) == CommandEffect::kPageDetail || command.Is<Show>();
        if (opens || (extends && open_end > 0 && !has_left_cluster)) open_end = completed.size();
        if (EffectOf(command) == CommandEffect::kNarration) open_end = 0;
    }
    complete();
    lines = std::move(completed);
}

// Returns the number of servers after `command`, which may create some.
std::uint32_t ServersAfter(const Command& command, std::uint32_t server_count) {
    if (const auto* cluster = command.As<MakeCluster>())
        return cluster->initial_membership.server_count();
    if (const auto* at = command.As<At>()) {
        return ServersAfter(at->command, server_count);
    }
    const auto* const members = command.As<ChangeMembers>();
    if (members == nullptr) return server_count;
    const MembershipChange& change = members->change;
    for (const NodeId id : change.voters.empty() ? std::vector{change.server} : change.voters) {
        if (id != kLeaderPlaceholder) server_count = std::max(server_count, Number(id));
    }
    return server_count;
}

}  // namespace

LocalizedText WhyFormatIsUnsupported(std::string_view line) {
    constexpr std::string_view kPrefix = kFormatLine.substr(0, kFormatLine.rfind(' ') + 1);
    line = Trim(line);
    if (!line.starts_with(kPrefix) || line == kFormatLine) return {};
    const auto version = ParseExactNumber<std::uint32_t>(line.substr(kPrefix.size()));
    if (!version) return {};  // An ordinary comment.
    return FormatText(_("this file has format {version}, which this version of Raftarium cannot "
                        "read; install a newer one"),
                      {{"version", *version}});
}

std::variant<Script, SyntaxError> ParseScript(std::string_view text) {
    if (text.starts_with(kByteOrderMark)) text.remove_prefix(kByteOrderMark.size());

    Script script;
    ParseContext context{.server_count = ClusterShape{}.server_count()};
    std::vector<LocalizedText> server_names;
    std::optional<std::vector<LocalizedText>> shared_names;  // Set by the first `cluster`.
    std::uint32_t main_server_count = 0;  // Server count at the end of the main script.
    // Server count at the choice that leads to a scene.
    std::map<std::string, std::uint32_t> servers_at_choice;
    for (int line_number = 1; !text.empty(); ++line_number) {
        const std::string_view line = TakeUpTo(text, '\n');
        if (const LocalizedText format_error = WhyFormatIsUnsupported(line); !format_error.empty())
            return ErrorAt(line, line_number, {0, format_error});
        auto [parsed, line_text, warning] = ParseLineAt(line, context, line_number);
        if (!parsed) continue;
        if (!warning.empty()) script.warnings.push_back(std::move(warning));
        if (const auto* error = std::get_if<SyntaxError>(&*parsed)) return *error;
        auto& command = std::get<Command>(*parsed);
        context.server_count = ServersAfter(command, context.server_count);
        if (const auto* name = command.As<NameServer>()) name->StoreIn(server_names);
        // A scene keeps the names of the step that leads to it.
        if (command.Is<MakeCluster>() && script.scenes.empty()) {
            if (!shared_names) {
                std::vector<Script::Line> top = script.lines;
                top.push_back({.command = command});
                if (SharedSettings(top).empty()) server_names.clear();
                shared_names = server_names;
            }
            server_names = *shared_names;
        }
        if (command.Is<NameServer, MakeCluster>())
            context.server_names = ServerNamesToParse(server_names, context.server_count);
        if (const auto* scene = command.As<Scene>()) {
            if (script.scenes.empty()) main_server_count = context.server_count;
            const auto question = servers_at_choice.find(scene->name);
            context.server_count =
                question != servers_at_choice.end() ? question->second : main_server_count;
            script.scenes.push_back({scene->name, {}});
            continue;
        }
        const auto* const choice = command.As<Choice>();
        if (choice != nullptr) servers_at_choice.emplace(choice->scene_name, context.server_count);
        auto& lines = script.scenes.empty() ? script.lines : script.scenes.back().lines;
        lines.push_back({line_number, std::move(line_text), command});
    }
    if (auto error_found = ValidateLesson(script, script.lines)) return *error_found;
    for (Script::NamedScene& scene : script.scenes) {
        if (auto error_found = ValidateLesson(script, scene.lines)) return *error_found;
        CompleteSlides(scene.lines);
    }
    CompleteSlides(script.lines);
    return script;
}

}  // namespace raft::sim
