// Compares the script that Save would write with the one from which the run began.

#include "app/session/workspace/saving.h"

#include <algorithm>
#include <filesystem>
#include <optional>
#include <set>
#include <utility>
#include <variant>
#include <vector>

#include "app/session/storage/export_paths.h"
#include "app/session/workspace/open_script.h"
#include "raft/base/text.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/script/figure_commands.h"
#include "raft/sim/script/history_commands.h"
#include "raft/sim/script/lesson_commands.h"
#include "raft/sim/script/setup_commands.h"
#include "raft/sim/script/time_commands.h"

namespace app::session {

namespace {

namespace sim = raft::sim;
using raft::SplitLines;

// Returns the command of `line`; a no-op for a comment or an invalid line.
sim::Command CommandIn(std::string_view line) {
    const auto parsed = sim::ParseLine(line);
    const auto* const command = parsed ? std::get_if<sim::Command>(&*parsed) : nullptr;
    return command != nullptr ? *command : sim::Command();
}

// Returns whether `saved` has fewer lines than `source` whose commands `counts` accepts.
bool HasFewer(std::string_view source, std::string_view saved,
              bool (*counts)(const sim::Command&)) {
    return std::ranges::count_if(SplitLines(saved), counts, CommandIn) <
           std::ranges::count_if(SplitLines(source), counts, CommandIn);
}

// Returns the comment at the end of a command's `line`, from its "#" on; empty if it has none.
std::string_view TrailingComment(std::string_view line) {
    const sim::Command command = CommandIn(line);
    for (std::size_t at = line.find('#'); at != line.npos; at = line.find('#', at + 1)) {
        if (CommandIn(line.substr(0, at)) == command) return line.substr(at);
    }
    return {};
}

// Returns whether `line` is the header field of the title, in any language.
bool IsTitleField(std::string_view line) {
    return line.starts_with("# title:") ||
           std::ranges::any_of(raft::Languages(), [&](std::string_view code) {
               return line.starts_with("# title-" + std::string(code) + ":");
           });
}

// Returns whether a script that is written from a history says the same as `command` in its own
// way: it splits and joins durations, and has its own moves between branches.
bool IsRestated(const sim::Command& command) {
    if (const auto* const bookmark = command.As<sim::SetBookmark>())
        return bookmark->title.empty() && bookmark->caption.empty();
    return command.Is<sim::RunFor, sim::StepOnce>() ||
           KindOf(command) == sim::CommandKind::kHistory;
}

// Returns the comments of `text` and its commands in their standard spelling, apart from the title
// and what `IsRestated`.
std::multiset<std::string> ItemsOf(std::string_view text) {
    std::multiset<std::string> items;
    for (const std::string& line : SplitLines(text)) {
        if (IsTitleField(line)) continue;
        const std::string_view comment = raft::Trim(TrailingComment(line));
        if (!comment.empty()) items.emplace(comment);
        const sim::Command command = CommandIn(line);
        if (raft::Trim(line) != comment && !IsRestated(command)) items.insert(sim::Print(command));
    }
    return items;
}

// Returns whether `saved` lacks one of the `ItemsOf(source)`, or a branch, bookmark or seek among
// `pending`, the lines that have not run yet.
bool OmitsAnything(std::string_view source, std::string_view saved,
                   const std::vector<std::string>& pending) {
    const auto is_lost = [&](const std::string& line) {
        const sim::Command command = CommandIn(line);
        return KindOf(command) == sim::CommandKind::kHistory &&
               std::ranges::count(SplitLines(saved), command, CommandIn) <
                   std::ranges::count(SplitLines(source), command, CommandIn);
    };
    return !std::ranges::includes(ItemsOf(saved), ItemsOf(source)) ||
           std::ranges::any_of(pending, is_lost);
}

// Actions in their standard spelling, each with its time.
using TimedActions = std::multiset<std::pair<std::string, sim::Micros>>;

// Returns the actions on all branches of the script `text`; nullopt if it is invalid or too long.
std::optional<TimedActions> TimedActionsOf(std::string_view text) {
    constexpr std::uint64_t kWorkMax = 500'000;
    const auto parsed = sim::ParseScript(text);
    const auto* const script = std::get_if<sim::Script>(&parsed);
    if (script == nullptr) return std::nullopt;
    sim::History history;
    sim::ScriptRunner runner(*script);
    while (!runner.finished(history) && !runner.problem()) {
        runner.RunSlice(history);
        history.ClearEvents();
        if (history.total_work() > kWorkMax || history.is_budget_exhausted()) return std::nullopt;
    }
    TimedActions actions;
    for (const sim::Branch& branch : history.branches()) {
        for (const sim::HistoryAction& action : branch.actions) {
            if (!branch.is_pruned && KindOf(action.command) == sim::CommandKind::kAction)
                actions.emplace(sim::Print(action.command), action.position.at);
        }
    }
    return actions;
}

// Returns whether `saved`, which was written from `run`, lacks something that `source` has.
// Comparing the lines is not enough: the user's `crash S1` makes a later one of the script fail,
// and would pass for it. An action may come later than it did, since the user can add time.
bool LosesLines(const Run& run, std::string_view source, std::string_view saved) {
    const sim::History& history = run.history();
    const std::vector<std::string> pending =
        run.document().runner().RemainingLines(history, history.branch());
    if (OmitsAnything(source, saved, pending)) return true;
    const auto wanted = run.document().modified() ? TimedActionsOf(source) : std::nullopt;
    auto unmatched = wanted && !wanted->empty() ? TimedActionsOf(saved) : std::nullopt;
    if (!wanted || !unmatched) return false;
    for (const auto& action : *wanted) {
        const auto match = unmatched->lower_bound(action);
        if (match == unmatched->end() || match->first != action.first) return true;
        unmatched->erase(match);
    }
    return false;
}

// Returns whether `text`, a script of `run`, lacks something that both the run's original script
// and `old_text` have. What the user has given up at an earlier save is not lost now.
bool DiscardsLines(const Run& run, std::string_view old_text, std::string_view text) {
    return LosesLines(run, OriginalOf(run.script()).source_text, text) &&
           LosesLines(run, old_text, text);
}

}  // namespace

std::string ScriptToSave(const Run& run) {
    const LoadedScript& script = run.script();
    if (!run.has_actions() && !script.source_text.empty() && HasAuthoredLines(script))
        return script.source_text;
    return run.CopyForSaving()->document().TextToSave();
}

std::string ProposedSavePath(const Work& work) {
    const Run& run = work.run();
    const std::string& path = work.file().path;
    if (path.empty()) return run.document().SuggestedPath(".raft");
    const auto old_text = ReadScriptFile(path);
    if (old_text.ok() && DiscardsLines(run, old_text.value(), ScriptToSave(run)))
        return run.document().SuggestedPath(".raft");
#ifdef __EMSCRIPTEN__  // A browser has only a copy of the file, and saves by downloading another.
    return FullPath(std::filesystem::path(path).filename().string(), "");
#else
    return path;
#endif
}

bool OmitsSteps(std::string_view source, std::string_view saved) {
    return HasFewer(source, saved,
                    [](const sim::Command& command) { return command.Is<sim::MakeCluster>(); }) ||
           HasFewer(source, saved,
                    [](const sim::Command& command) {
                        return command.Is<sim::Choice, sim::Annotation, sim::SpeakerNote,
                                          sim::SlideTitle, sim::SlidePoint>();
                    }) ||
           HasFewer(source, saved, [](const sim::Command& command) {
               return EffectOf(command) == sim::CommandEffect::kNarration;
           });
}

raft::MsgId WhyAskBeforeSaving(const Work& work, const std::string& path, std::string_view text) {
    const UserFile& file = work.file();
    const auto old_text = ReadScriptFile(path);
    if (file.path != path) return _("{path} already exists. Replacing it discards its contents.");
    if (!old_text.ok() || raft::Fnv1a(old_text.value()) != file.text_hash) {
        return _(
            "{path} has been changed elsewhere since it was opened or saved here. Replacing it "
            "discards those changes.");
    }
    if (file.may_have_more)
        return _(
            "{path} may have steps, branches or comments that this version lacks. Replacing it "
            "discards them.");
    if (DiscardsLines(work.run(), old_text.value(), text))
        return _(
            "{path} has comments, checks or steps that this run lacks. Replacing it discards "
            "them.");
    return {};
}

}  // namespace app::session
