// Parses input from the palette or the command line: a command, or a query that opens a view.
#include <string>
#include <string_view>
#include <utility>

#include "raft/base/text.h"
#include "raft/sim/commands/why_not_command.h"
#include "raft/sim/history/history_queries.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/script/lookalikes.h"
#include "raft/sim/script/server_names.h"
#include "raft/sim/script/token_reader.h"
#include "raft/verify/experiment/experiment_plan.h"
#include "raft/verify/model_check/model_check_job.h"
#include "render/actions/actions.h"

namespace render::views {

namespace verify = raft::verify;
namespace sim = raft::sim;

NamesInScope::NamesInScope(const View& view) {
    for (const auto& branch : view.app_state.history.branches()) {
        if (branch.is_pruned) continue;
        branches.push_back(branch.name);
        for (const auto& bookmark : branch.bookmarks) bookmarks.push_back(bookmark.name);
    }
    server_count = static_cast<std::uint32_t>(view.cluster.servers().size());
    server_names = sim::ParseContextOf(view.cluster).server_names;
}

namespace {

// Parses the arguments of the query `word`. The result is valid only if `reader` has not failed.
Intent ReadQuestion(const View& view, sim::TokenReader& reader, std::string_view word) {
    sim::History& history = view.app_state.history;
    if (word == "explore") {
        const std::string query(reader.TakeRest());
        if (const std::optional<raft::Bug> bug = verify::BugOfQuery(query))
            return ShowRules::With(*bug);
        return OpenModelChecker{query};
    }
    if (word == "why" && reader.TakeWord("not")) {
        reader.SetLeader(RunningLeader(view.cluster).value_or(raft::NodeId{}));
        return ShowWhyNot{sim::ReadGoal(reader)};
    }
    if (word == "why") return AskWhy{sim::ReadEvent(reader, history)};
    if (word == "experiment") return ShowExperiment{verify::ReadPlan(reader).Text()};
    if (word == "reconstruct") {
        reader.TakeEnd();
        return ReconstructCluster{};
    }
    if (word == "branches") {
        reader.TakeEnd();
        return ShowBranches{};
    }
    const std::size_t topic_offset = reader.Offset();
    const std::string topic(sim::ReadHelpTopic(reader));
    reader.TakeEnd();
    if (!topic.empty() && !sim::Help(topic)) {
        reader.Fail(
            topic_offset,
            raft::FormatText(_("unknown command \"{word}\"; type help to list all commands"),
                             {{"word", topic}}));
    }
    return Explain{"help " + topic};
}

// Returns why the screen has no view that answers `query`; empty if it has one.
MsgId WhyQueryIsUnavailable(const View& view, const Intent& query) {
    if (!view.InLessonOrSlide() || !(query.Is<ShowWhyNot>() || query.Is<ReconstructCluster>()))
        return {};
    return view.OnSlide() ? _("this is unavailable in Present mode; choose Exit, and ask again")
                          : _("this is unavailable during a lesson; use it in the sandbox");
}

// A query such as "why not leader?" may be typed as a question.
std::string_view WithoutQuestionMark(std::string_view line) {
    if (!raft::ToLower(line).starts_with("why ")) return line;
    for (const std::string_view mark : {"?", "？"}) {
        if (line.ends_with(mark)) line.remove_suffix(mark.size());
    }
    return line;
}

// Returns the command for a write as the screen spells it, such as "x = 3" or "Write x = 3 to S1".
// Returns any other line as it is.
std::string WithWriteAsCommand(const View& view, std::string_view line) {
    const std::size_t sign = line.find('=');
    if (sign == line.npos) return std::string(line);
    const auto left = raft::SplitWords(line.substr(0, sign));
    const auto right = raft::SplitWords(line.substr(sign + 1));
    const bool has_verb =
        left.size() == 2 &&
        (left.front() == "put" || raft::EqualsIgnoreCase(left.front(), "write") ||
         raft::EqualsIgnoreCase(left.front(), view.Say(_("Write", "action bar"))));
    const bool has_server = right.size() == 3 && right[1] == "to";
    if ((left.size() != 1 && !has_verb) || (right.size() != 1 && !has_server) ||
        left.front().starts_with('#'))
        return std::string(line);
    return "put " + std::string(left.back()) + " " + std::string(raft::Trim(line.substr(sign + 1)));
}

}  // namespace

TypedInput ParseTypedInput(const View& view, std::string_view typed_text) {
    const NamesInScope scope(view);
    // A command that is well-formed as it was typed means the same as in a script.
    raft::LocalizedText warning = sim::WarningAbout(typed_text, scope.parse_context());
    const std::string text =
        warning.empty()
            ? WithWriteAsCommand(view, sim::WithPlainSpaces(WithoutQuestionMark(typed_text)))
            : std::string(typed_text);
    sim::TokenReader reader(text, scope.parse_context());
    const std::size_t command_offset = reader.Offset();
    const sim::CommandSpec* const spec = sim::FindCommand(reader.TakeAnyWord());
    const MsgId rejection_reason = spec == nullptr ? MsgId() : sim::WhyNotInteractive(*spec);
    if (!rejection_reason.empty()) {
        reader.Fail(command_offset, raft::FormatText(rejection_reason, {{"word", spec->keyword}}));
        return {.error = sim::ToSyntaxError(reader)};
    }
    if (spec != nullptr && spec->is_query()) {
        Intent intent = ReadQuestion(view, reader, spec->keyword);
        if (reader.failed()) return {.error = sim::ToSyntaxError(reader)};
        if (const MsgId reason = WhyQueryIsUnavailable(view, intent); !reason.empty()) {
            reader.Fail(command_offset, reason);
            return {.error = sim::ToSyntaxError(reader), .is_unavailable = true};
        }
        return {
            .intent = std::move(intent), .canonical_text = text, .description = spec->description};
    }
    const auto parsed = sim::ParseLine(text, scope.parse_context());
    if (!parsed) return {};
    TypedInput typed{.intent = RunCommandText{text}};
    if (const auto* error = std::get_if<sim::SyntaxError>(&*parsed)) {
        typed.error = *error;
    } else {
        // The canonical form has ids, which the window does not show for named servers.
        typed.canonical_text =
            scope.server_names.empty() ? sim::Print(std::get<sim::Command>(*parsed)) : text;
        typed.has_warning = !warning.empty();
        typed.description = warning.empty() ? spec->description : std::move(warning);
    }
    return typed;
}

void RunTypedLine(const View& view, std::string_view line) {
    const TypedInput typed = ParseTypedInput(view, line);
    if (typed.error) view.ui.toast_text = view.translator.Say(typed.error->error);
    if (typed.intent && !typed.error) view.PostIntent(*typed.intent);
}

}  // namespace render::views
