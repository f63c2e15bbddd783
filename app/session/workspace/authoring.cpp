// Turns a run into the lines of a script, edits them, and opens the result.

#include "app/session/workspace/authoring.h"

#include <algorithm>
#include <cctype>
#include <functional>
#include <iterator>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <utility>
#include <variant>

#include "app/session/runs/export_script.h"
#include "app/session/runs/run_text.h"
#include "app/session/runs/time_spec.h"
#include "app/session/scripts/link.h"
#include "app/session/workspace/open_script.h"
#include "raft/base/text.h"
#include "raft/course/choices.h"
#include "raft/course/exam.h"
#include "raft/course/script_pages.h"
#include "raft/sim/events/describe.h"
#include "raft/sim/events/situation_sentence.h"
#include "raft/sim/history/history_script.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/script/figure_commands.h"
#include "raft/sim/script/history_commands.h"
#include "raft/sim/script/lesson_commands.h"
#include "raft/sim/script/setup_commands.h"
#include "raft/sim/script/time_commands.h"

namespace app::session {

namespace {

namespace sim = raft::sim;
using ScriptLines = std::vector<std::string>;

template <class... Structs>
std::ptrdiff_t CountLines(const sim::Script& script) {
    return std::ranges::count_if(
        script.lines, [](const sim::Script::Line& line) { return line.command.Is<Structs...>(); });
}

// Returns the command of `line`; a no-op for a comment or an invalid line.
sim::Command CommandIn(std::string_view line) {
    const auto parsed = sim::ParseLine(line);
    const auto* const command = parsed ? std::get_if<sim::Command>(&*parsed) : nullptr;
    return command != nullptr ? *command : sim::Command();
}

std::string JoinLines(std::span<const std::string> lines) {
    std::string text;
    for (const std::string& line : lines) text += line + "\n";
    return text;
}

ScriptLines SplitLines(std::string_view text) {
    ScriptLines lines;
    while (!text.empty()) lines.emplace_back(raft::Trim(raft::TakeUpTo(text, '\n'), "\r"));
    return lines;
}

// Returns whether `command` belongs to the next page, and is not its text or one of its choices.
bool DecoratesPage(const sim::Command& command) {
    return EffectOf(command) == sim::CommandEffect::kPageDetail || command.Is<sim::SlideTitle>();
}

// Returns whether the screen shows a page as the script's text defines it. It replays the script,
// so it must not be called in every frame.
bool ShowsUnchangedPage(const Run& run) {
    const raft::course::Narrator& narrator = run.lesson().narrator();
    if (!narrator.active() || narrator.page_end_line() == 0 || narrator.ended() ||
        narrator.playing() || run.document().modified() || run.script().source_text.empty())
        return false;
    LoadedScript script = run.script();
    script.homework = {};
    Run replayed_run(std::move(script));
    replayed_run.GoToPage(run.narration().page);
    return replayed_run.history().position() == run.history().position();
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

// Returns the comments of `text` and its commands in their standard spelling, apart from the title,
// the panels and what `IsRestated`.
std::multiset<std::string> ItemsOf(std::string_view text) {
    std::multiset<std::string> items;
    for (const std::string& line : SplitLines(text)) {
        if (IsTitleField(line) || line.starts_with(kPanelPrefix)) continue;
        const std::string_view comment = raft::Trim(TrailingComment(line));
        if (!comment.empty()) items.emplace(comment);
        const sim::Command command = CommandIn(line);
        if (raft::Trim(line) != comment && !IsRestated(command)) items.insert(sim::Print(command));
    }
    return items;
}

// Returns whether `saved` lacks one of the `ItemsOf(source)`, or a branch, bookmark or seek among
// `pending`, the lines that have not run yet.
bool OmitsAnything(std::string_view source, std::string_view saved, const ScriptLines& pending) {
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
    const ScriptLines pending = run.document().runner().RemainingLines(history, history.branch());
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

// Returns whether `saved` lacks a comment that `source` has below its header.
bool OmitsComment(std::string_view source, std::string_view saved) {
    while (source.starts_with('#')) (void)raft::TakeUpTo(source, '\n');
    std::multiset<std::string> comments = ItemsOf(source);
    std::erase_if(comments, [](const std::string& item) { return !item.starts_with('#'); });
    return !std::ranges::includes(ItemsOf(saved), comments);
}

// ---- The run as lines ----

// The lines of a script, and the current position among them.
struct ScriptInLines {
    ScriptLines lines{};
    std::size_t insert_index = 0;  // The index at which a new page goes.
    // The page on screen has the lines from this index up to `insert_index`; nullopt if there is
    // none.
    std::optional<std::size_t> page_start_index{};
    KeptBranches kept_branches = KeptBranches::kAll;
};

// A history records a page only as a `say`. This restores the lines that belonged to it.
class PageRestorer {
  public:
    PageRestorer(const sim::Script& original, const sim::History& history)
        : original_script_(original), history_(history) {
        ScriptLines pending_lines;
        for (const sim::Script::Line& line : original.lines) {
            const sim::Command& command = line.command;
            if (const auto text = TextOf(command)) {
                pending_lines.push_back(line.text);
                remaining_pages_.push_back({*text, std::exchange(pending_lines, {})});
            } else if (command.Is<sim::Choice>()) {
                remaining_pages_.back().lines.push_back(line.text);
            } else if (KindOf(command) == sim::CommandKind::kLesson &&
                       !command.Is<sim::RenderCommand>()) {
                (remaining_pages_.empty() && !DecoratesPage(command) ? setting_lines_
                                                                     : pending_lines)
                    .push_back(line.text);
            }
        }
        std::erase_if(pending_lines, [](const std::string& line) {
            return CommandIn(line).Is<sim::Annotation>();
        });
        std::ranges::move(pending_lines, std::back_inserter(setting_lines_));
        all_pages_ = remaining_pages_;
    }

    // Continues with the pages that are not on the path to `cursor`. Several branches can have the
    // same page, and several pages the same text.
    void ContinueFrom(const sim::HistoryCursor& cursor) {
        remaining_pages_ = all_pages_;
        for (const sim::HistoryAction* const action : ActionsTo(history_, cursor)) {
            const auto text = TextOf(action->command);
            if (!text) continue;
            const auto page = std::ranges::find(remaining_pages_, *text, &Page::text);
            if (page != remaining_pages_.end()) remaining_pages_.erase(page);
        }
    }

    // Appends `replay_lines` to `lines`. Without `keep_checks`, omits `expect` and other queries.
    void Append(const ScriptLines& replay_lines, bool keep_checks, ScriptLines& lines) {
        for (const std::string& line : replay_lines) {
            const sim::Command command = CommandIn(line);
            if (const auto text = TextOf(command)) {
                AppendSettings(lines);
                const auto page = std::ranges::find(remaining_pages_, *text, &Page::text);
                if (page == remaining_pages_.end()) {
                    lines.push_back(sim::Print(sim::Say{*text}));
                    continue;
                }
                std::ranges::move(page->lines, std::back_inserter(lines));
                remaining_pages_.erase(page);
                continue;
            }
            const auto* const fork = command.As<sim::MakeBranch>();
            if (const auto id = fork != nullptr ? history_.Find(fork->name) : std::nullopt)
                ContinueFrom({*id, history_.branches()[*id].fork_position});
            const bool is_restored = KindOf(command) == sim::CommandKind::kLesson &&
                                     std::ranges::count(original_script_.lines, command,
                                                        &sim::Script::Line::command) > 0;
            const bool is_duplicate =
                command.Is<sim::SetBookmark>() && std::ranges::count(lines, line) > 0;
            const bool is_omitted = !keep_checks && KindOf(command) == sim::CommandKind::kQuestion;
            if (!is_restored && !is_duplicate && !is_omitted) lines.push_back(line);
        }
    }

    // Appends the lines that apply to all pages, such as `name`, unless that has been done.
    void AppendSettings(ScriptLines& lines) {
        std::ranges::move(setting_lines_, std::back_inserter(lines));
        setting_lines_.clear();
    }

  private:
    struct Page {
        raft::LocalizedText text{};
        ScriptLines lines{};
    };

    [[nodiscard]] static std::optional<raft::LocalizedText> TextOf(const sim::Command& command) {
        if (const auto* const say = command.As<sim::Say>()) return say->text;
        if (const auto* const question = command.As<sim::Question>()) return question->text;
        return std::nullopt;
    }

    const sim::Script& original_script_;
    const sim::History& history_;
    std::vector<Page> all_pages_{};
    std::vector<Page> remaining_pages_{};  // Those that have not been appended yet.
    ScriptLines setting_lines_{};
};

constexpr std::string_view kFailingLinePrefix = "# Fails in the changed run: ";

// Turns the lines that fail, from the index `first` on, into comments. The window skips such lines
// of a script once the user has acted, but a saved script would stop there.
void CommentOutFailingLines(ScriptLines& lines, std::size_t first) {
    // Enough for a `run until` to give up.
    constexpr sim::EventId kEventsMax = 1'000'000;
    while (first < lines.size()) {
        const auto parsed = sim::ParseScript(JoinLines(lines));
        const auto* const script = std::get_if<sim::Script>(&parsed);
        const auto problem = script != nullptr ? CheckScript(*script, kEventsMax) : std::nullopt;
        if (!problem || static_cast<std::size_t>(problem->line_number) <= first) return;
        first = static_cast<std::size_t>(problem->line_number);
        lines[first - 1].insert(0, kFailingLinePrefix);
    }
}

// Returns whether `script` has one cluster, never goes back, and leaves nothing to its reader.
bool IsLinear(const sim::Script& script) {
    return CountLines<sim::MakeCluster>(script) < 2 && script.scenes.empty() &&
           CountLines<sim::Task, sim::ActionPrompt, sim::PlayAsServer, sim::GoTo, sim::GoBack,
                      sim::SwitchBranch>(script) == 0;
}

// Writes the run as a script, including what lies ahead of the current position. `insert_index` is
// valid only for `KeptBranches::kCurrent`.
Result<ScriptInLines> RunInLines(const Run& shown, KeptBranches kept) {
    const std::unique_ptr<Run> copy = shown.CopyForSaving();
    const Run& run = *copy;
    const LoadedScript original = OriginalOf(run.script());
    const sim::Script& script = original.script;
    if (run.document().starts_from_cluster_copy() ||
        (!IsLinear(script) && CountLines<sim::Say, sim::Question>(script) > 0)) {
        return Error{
            _("this script has several clusters, branches or tasks, so it can be edited "
              "only at one of its steps; choose Start over, and go to a step")};
    }
    ScriptInLines result;
    for (const std::string& line : SplitLines(original.source_text)) {
        if (!line.starts_with('#')) break;
        result.lines.push_back(line);
    }
    const sim::History& history = run.history();
    ScriptLines remaining_lines = run.document().runner().RemainingLines(history, history.branch());
    // A side run has no script, but the later pages of a lesson or lecture must stay.
    if (run.lesson().has_left_page() && !run.lesson().IsDemonstration()) {
        for (const sim::Script::Line& line :
             std::span(script.lines).subspan(run.lesson().narrator().page_end_line()))
            remaining_lines.push_back(line.text);
    }
    const sim::HistoryCursor end = EndOfRun(history);
    const bool has_other_branches =
        std::ranges::count(history.branches(), false, &sim::Branch::is_pruned) > 1;
    if (has_other_branches) result.kept_branches = kept;
    const bool writes_tree = has_other_branches && kept == KeptBranches::kAll;
    PageRestorer restorer(script, history);
    ScriptLines past =
        WithSetupAsWritten(*copy, writes_tree ? ScriptToPlayTree(history, end.position, {})
                                              : ScriptTo(history, history.cursor()));
    // Only a script of the whole tree states the names of its branches.
    if (const std::string& name = history.branches().front().name;
        !has_other_branches && name != "main") {
        const auto is_setup = &sim::Command::Is<sim::SetSeed, sim::MakeCluster>;
        past.insert(std::ranges::find_if_not(past, is_setup, CommandIn),
                    sim::Print(sim::RenameBranch{name}));
    }
    restorer.Append(past, true, result.lines);
    restorer.AppendSettings(result.lines);
    result.insert_index = result.lines.size();
    const ScriptLines ahead = ScriptTo(history, end, {}, history.position());
    if (!writes_tree) restorer.Append(ahead, true, result.lines);
    restorer.ContinueFrom(end);
    const std::size_t recorded_count = result.lines.size();
    restorer.Append(remaining_lines, !run.document().modified(), result.lines);
    if (run.document().modified()) CommentOutFailingLines(result.lines, recorded_count);
    return result;
}

// Returns the lines that let the time pass between two positions of the current branch.
ScriptLines TimeBetween(const sim::History& history, sim::Position from, sim::Position to) {
    ScriptLines lines = ScriptTo(history, {history.branch(), to}, {}, from);
    std::erase_if(lines, [](const std::string& line) {
        return KindOf(CommandIn(line)) != sim::CommandKind::kTime;
    });
    return lines;
}

// Returns the text of a script that the user has only watched. A line during which the run has
// stopped is split in two. Returns nullopt if the text does not lead to the current position.
std::optional<ScriptInLines> WatchedLines(const Run& run) {
    constexpr sim::EventId kEventsMax = 200'000;
    const auto parsed = sim::ParseScript(run.script().source_text);
    const auto* const script = std::get_if<sim::Script>(&parsed);
    if (script == nullptr || script->lines.empty() || !IsLinear(*script) || run.has_actions() ||
        run.script().saved_session || run.lesson().has_origin() ||
        run.history().branches().size() > 1)
        return std::nullopt;
    const sim::Position here = run.history().position();
    sim::History replay;
    sim::ScriptRunner runner(*script);
    std::size_t done_count = 0;  // Of the commands that end by `here`.
    sim::Position done_at{};
    while (!runner.finished(replay)) {
        runner.StepOne(replay);
        replay.ClearEvents();
        if (runner.problem() || replay.total_work() > kEventsMax) return std::nullopt;
        if (!runner.finished(replay) && runner.NextCommand(replay) == nullptr) continue;
        if (replay.position() > here) break;
        done_count =
            runner.finished(replay) ? script->lines.size() : runner.next_line_index(replay);
        done_at = replay.position();
    }
    if (done_count == 0 || done_at.action_count != here.action_count ||
        replay.cluster().seed() != run.cluster().seed())
        return std::nullopt;
    ScriptLines lines = SplitLines(run.script().source_text);
    auto at = lines.begin() + script->lines[done_count - 1].line_number;
    if (done_at != here && done_count < script->lines.size()) {
        const sim::Script::Line& split = script->lines[done_count];
        if (KindOf(split.command) != sim::CommandKind::kTime) return std::nullopt;
        const ScriptLines rest = TimeBetween(replay, here, replay.position());
        at = lines.insert(lines.erase(lines.begin() + split.line_number - 1), rest.begin(),
                          rest.end());
    }
    const ScriptLines way = TimeBetween(run.history(), done_at, here);
    const std::size_t insert_index = static_cast<std::size_t>(at - lines.begin()) + way.size();
    lines.insert(at, way.begin(), way.end());
    // The user may have watched beyond the script's end, and then gone back.
    const sim::Position end = EndOfRun(run.history()).position;
    while (!runner.finished(replay) && !runner.problem() && replay.position() < end) {
        runner.StepOne(replay);
        replay.ClearEvents();
        if (replay.total_work() > kEventsMax) return std::nullopt;
    }
    if (const sim::Position last = std::max(here, replay.position()); last < end)
        std::ranges::move(TimeBetween(run.history(), last, end), std::back_inserter(lines));
    return ScriptInLines{std::move(lines), insert_index};
}

// Uses the script's own text where that describes the run, which keeps its comments and checks.
Result<ScriptInLines> EditableLines(const Run& run) {
    const LoadedScript& script = run.script();
    const raft::course::Narrator& narrator = run.lesson().narrator();
    // The number of text lines up to the end of the first `count` commands.
    const auto text_lines_through = [&](std::size_t count) {
        return count == 0 ? 0
                          : static_cast<std::size_t>(script.script.lines[count - 1].line_number);
    };
    if (ShowsUnchangedPage(run)) {
        return ScriptInLines{SplitLines(script.source_text),
                             text_lines_through(narrator.page_end_line()),
                             text_lines_through(narrator.page_start_line())};
    }
    if (auto watched = WatchedLines(run)) return std::move(*watched);
    const bool at_setup = !script.source_text.empty() && !run.has_actions() && !narrator.active() &&
                          run.history().at_end() && run.history().now() == 0 &&
                          run.document().runner().finished(run.history());
    // A script with several branches could be edited only at its steps.
    if (!at_setup) return RunInLines(run, KeptBranches::kCurrent);
    return ScriptInLines{SplitLines(script.source_text),
                         text_lines_through(script.script.lines.size())};
}

// ---- Editing ----

// Returns the file in which the side run of a built-in scenario has been saved, or null. An edit
// continues that file, since the scenario has none.
const UserFile* FileOfSideRun(const Workspace& workspace) {
    const Work& work = workspace.saved_work();
    const LessonPlayer& lesson = work.run().lesson();
    const bool has_file =
        lesson.IsDemonstration() && lesson.has_left_page() && !work.file().path.empty();
    return has_file ? &work.file() : nullptr;
}

bool DeletesPage(const views::EditStep& edit) {
    return edit.kind == views::EditStep::Kind::kDelete && edit.commands.empty();
}

// Returns whether `insert_index` lies between a `cluster` line and that cluster's first page.
bool IsBeforeFirstPageOfExample(const ScriptInLines& script) {
    bool follows_cluster = false;
    for (std::size_t i = 0; i < script.lines.size(); ++i) {
        const sim::Command command = CommandIn(script.lines[i]);
        if (!command.Is<sim::MakeCluster, sim::Say, sim::Question>()) continue;
        if (i >= script.insert_index) return follows_cluster && !command.Is<sim::MakeCluster>();
        follows_cluster = command.Is<sim::MakeCluster>();
    }
    return false;
}

// Returns the commands of `edited` with the comments and blank lines of `old_lines`. Each stays
// above or behind its command, or the reworded one. Those of a removed command precede the last.
// REQUIRES: both end with a command, as a page does.
ScriptLines WithComments(std::span<const std::string> old_lines, ScriptLines edited) {
    struct Block {
        std::string line{};
        ScriptLines above{};
    };
    const auto is_comment = [](const std::string& line) {
        return raft::Trim(line).empty() || raft::Trim(line).starts_with('#');
    };
    std::vector<Block> unmatched;
    ScriptLines above;
    for (const std::string& line : old_lines) {
        if (is_comment(line)) {
            above.push_back(line);
        } else {
            unmatched.push_back({line, std::exchange(above, {})});
        }
    }
    std::erase_if(edited, is_comment);
    // What precedes the first command may be the script's header, which must stay first.
    ScriptLines lines = std::exchange(unmatched.front().above, {});
    for (const std::string& line : edited) {
        const sim::Command command = CommandIn(line);
        const auto command_of = [](const Block& block) { return CommandIn(block.line); };
        const auto is_alike = [&](const sim::Command& other) {
            return &CommandSpecOf(other) == &CommandSpecOf(command);
        };
        // If a choice or a point was added or removed, the order does not tell which is which.
        const auto is_reworded = [&](const sim::Command& old) {
            return is_alike(old) &&
                   std::ranges::count_if(old_lines, is_alike, CommandIn) ==
                       std::ranges::count_if(edited, is_alike, CommandIn) &&
                   std::ranges::count(edited, old, CommandIn) == 0;
        };
        auto old = std::ranges::find(unmatched, command, command_of);
        const bool is_unchanged = old != unmatched.end();
        if (!is_unchanged) old = std::ranges::find_if(unmatched, is_reworded, command_of);
        if (old == unmatched.end()) {
            lines.push_back(line);
            continue;
        }
        std::ranges::move(old->above, std::back_inserter(lines));
        const std::string comment(TrailingComment(old->line));
        lines.push_back(is_unchanged ? old->line : line);
        if (!is_unchanged && !comment.empty()) lines.back() += "  " + comment;
        unmatched.erase(old);
    }
    for (const Block& removed : unmatched) {
        lines.insert(lines.end() - 1, removed.above.begin(), removed.above.end());
        const std::string_view comment = TrailingComment(removed.line);
        if (!comment.empty()) lines.emplace(lines.end() - 1, comment);
    }
    return lines;
}

// Returns whether `command` makes a page.
bool IsPageText(const sim::Command& command) {
    return command.Is<sim::Say, sim::Question, sim::Task, sim::ActionPrompt>();
}

bool IsPageOrCluster(const sim::Command& command) {
    return IsPageText(command) || command.Is<sim::MakeCluster>();
}

bool IsTitleOrPoint(const sim::Command& command) {
    return command.Is<sim::SlideTitle, sim::SlidePoint>();
}

// If the first page from `index` on has no title of its own, and so shows the title and the points
// before it, returns the index of its first point or else of its text.
std::optional<std::size_t> FindInheritingPage(const ScriptLines& lines, std::size_t index) {
    for (; index < lines.size(); ++index) {
        const sim::Command command = CommandIn(lines[index]);
        if (command.Is<sim::SlideTitle>()) break;
        if (command.Is<sim::SlidePoint>() || IsPageText(command)) return index;
    }
    return std::nullopt;
}

// Keeps the comment at the end of `line`.
void ReplaceCommand(std::string& line, const sim::Command& command) {
    const std::string comment(TrailingComment(line));
    line = sim::Print(command) + (comment.empty() ? "" : "  " + comment);
}

// If the last page before the index `end` is a question, sets its `is_unexplained`.
void SetUnexplained(ScriptLines& lines, std::size_t end, bool is_unexplained) {
    for (std::size_t i = end; i > 0; --i) {
        std::string& line = lines[i - 1];
        const sim::Command command = CommandIn(line);
        if (!IsPageOrCluster(command)) continue;
        const auto* const old = command.As<sim::Question>();
        if (old == nullptr || old->is_unexplained == is_unexplained) return;
        sim::Question question = *old;
        question.is_unexplained = is_unexplained;
        ReplaceCommand(line, question);
        return;
    }
}

// Keeps the text after `script.insert_index` from becoming the answer to a question before it.
void DetachQuestionFromNextText(ScriptInLines& script) {
    const auto rest = std::span(script.lines).subspan(script.insert_index);
    const auto next = std::ranges::find_if(rest, IsPageOrCluster, CommandIn);
    if (next != rest.end() && CommandIn(*next).Is<sim::Say>())
        SetUnexplained(script.lines, script.insert_index, true);
}

// Adds, replaces or removes one annotation among the lines of a page.
void EditAnnotation(ScriptLines& lines, const views::EditStep& edit) {
    using Kind = views::EditStep::Kind;
    auto place = std::ranges::find_if(lines, IsPageText, CommandIn);
    std::size_t index = 0;
    for (auto line = lines.begin(); edit.kind != Kind::kAdd && line != lines.end(); ++line) {
        if (!CommandIn(*line).Is<sim::Annotation>() || index++ < edit.annotation_index) continue;
        place = lines.erase(line);
        break;
    }
    if (edit.kind != Kind::kDelete) lines.insert(place, sim::Print(edit.commands.front()));
}

// Applies `edit` to the page on screen. Afterwards, `insert_index` is the end of that page.
void EditPage(ScriptInLines& script, const views::EditStep& edit) {
    using Kind = views::EditStep::Kind;
    const bool has_question = std::ranges::any_of(edit.commands, &sim::Command::Is<sim::Question>);
    const bool has_annotation =
        std::ranges::any_of(edit.commands, &sim::Command::Is<sim::Annotation>);
    const auto begin = script.lines.begin() + static_cast<std::ptrdiff_t>(*script.page_start_index);
    const auto end = script.lines.begin() + static_cast<std::ptrdiff_t>(script.insert_index);
    ScriptLines page_lines(begin, end);
    const auto find = [&](auto matches) {
        return std::ranges::find_if(
            page_lines, [&](const std::string& line) { return matches(CommandIn(line)); });
    };
    const auto erase = [&](auto matches) {
        std::erase_if(page_lines,
                      [&](const std::string& line) { return matches(CommandIn(line)); });
    };
    const auto is_edited_text = std::mem_fn(
        has_question ? &sim::Command::Is<sim::Question, sim::Choice> : &sim::Command::Is<sim::Say>);
    const bool is_slide_shared = FindInheritingPage(script.lines, script.insert_index).has_value();
    // If this page is an answer, a text under the same title continues it.
    const bool is_continued =
        is_slide_shared &&
        std::ranges::none_of(page_lines, &sim::Command::Is<sim::Question, sim::ActionPrompt>,
                             CommandIn);
    if (DeletesPage(edit)) {
        erase([&](const sim::Command& line_command) {
            if (IsTitleOrPoint(line_command)) return !is_slide_shared;
            return line_command.Is<sim::Say, sim::Question, sim::Choice, sim::ActionPrompt>() ||
                   DecoratesPage(line_command);
        });
    } else if (has_annotation) {
        EditAnnotation(page_lines, edit);
    } else if (edit.kind == Kind::kDelete) {
        erase(is_edited_text);
    } else {
        const auto old_title = find(std::mem_fn(&sim::Command::Is<sim::SlideTitle>));
        const bool has_slide_title = edit.commands.front().Is<sim::SlideTitle>();
        if (has_slide_title && old_title != page_lines.end()) {
            *old_title = sim::Print(edit.commands.front());
        } else if (has_slide_title) {
            page_lines.insert(find(IsPageText), sim::Print(edit.commands.front()));
        } else if (old_title != page_lines.end()) {
            page_lines.erase(old_title);
        }
        erase(std::mem_fn(&sim::Command::Is<sim::SlidePoint, sim::SpeakerNote>));
        erase(is_edited_text);
        for (const sim::Command& command :
             std::span(edit.commands).subspan(has_slide_title ? 1 : 0)) {
            const bool is_last = command.Is<sim::Question, sim::Choice>();
            page_lines.insert(is_last ? page_lines.end() : find(IsPageText), sim::Print(command));
        }
    }
    if (!DeletesPage(edit)) page_lines = WithComments({begin, end}, page_lines);
    script.lines.insert(script.lines.erase(begin, end), page_lines.begin(), page_lines.end());
    script.insert_index = *script.page_start_index + page_lines.size();
    if (DeletesPage(edit) && !is_continued) DetachQuestionFromNextText(script);
}

// A new caption explains the question before it. An existing one does not explain a new question.
void AddPage(ScriptInLines& script, std::vector<sim::Command> commands) {
    if (commands.back().Is<sim::Say>()) SetUnexplained(script.lines, script.insert_index, false);
    // Only a page can show a note.
    if (const auto* const note = commands.back().As<sim::Annotation>()) {
        const sim::Say caption{note->text};
        commands.emplace_back(caption);
    }
    for (const sim::Command& command : commands) {
        script.lines.insert(
            script.lines.begin() + static_cast<std::ptrdiff_t>(script.insert_index++),
            sim::Print(command));
    }
    DetachQuestionFromNextText(script);
}

// Returns the last `slide` command before `index`, followed by its points up to there.
std::vector<sim::Command> TitleAndPointsAt(const ScriptLines& lines, std::size_t index) {
    std::vector<sim::Command> slide;
    for (const std::string& line : std::span(lines).first(index)) {
        const sim::Command command = CommandIn(line);
        if (command.Is<sim::SlideTitle>()) slide.clear();
        if (IsTitleOrPoint(command)) slide.push_back(command);
    }
    return slide;
}

// Gives `slide`, a title and its points, to the first page from `index` on, unless it has a title.
void TitleNextPage(ScriptLines& lines, std::size_t index, std::span<const sim::Command> slide) {
    const auto page = FindInheritingPage(lines, index);
    if (!page) return;
    auto at = lines.begin() + static_cast<std::ptrdiff_t>(*page);
    for (const sim::Command& command : slide) at = lines.insert(at, sim::Print(command)) + 1;
}

// Points last until the next title. This keeps the pages after an edited one from gaining or losing
// any. `inherited` is the title and the points that they inherited before the edit.
void KeepPointsOfLaterPages(ScriptInLines& script, std::vector<sim::Command> inherited) {
    const std::vector<sim::Command> edited = TitleAndPointsAt(script.lines, script.insert_index);
    const bool has_points = inherited.size() > 1 || edited.size() > 1;
    if (!has_points || edited == inherited) return;
    if (inherited.empty()) inherited = {edited.front()};
    TitleNextPage(script.lines, script.insert_index, inherited);
}

bool PageHasOwnPoints(const ScriptInLines& script) {
    const std::size_t start = script.page_start_index.value_or(script.insert_index);
    const auto page = std::span(script.lines).first(script.insert_index).subspan(start);
    return std::ranges::any_of(page, &sim::Command::Is<sim::SlidePoint>, CommandIn);
}

// Adds a title if the script has none. `insert_index` and `page_start_index` move with their lines.
void EnsureTitle(ScriptInLines& script, const Run& run) {
    const auto is_title = [](const std::string& line) { return line.starts_with("# title:"); };
    if (std::ranges::any_of(script.lines, is_title)) return;
    const ScriptLines header = SplitLines(raft::course::HeaderComments(
        "title", run.script().path_or_id.empty() ? _("My scenario") : run.script().title));
    script.lines.insert(script.lines.begin(), header.begin(), header.end());
    script.insert_index += header.size();
    if (script.page_start_index) *script.page_start_index += header.size();
}

// States the default seed if the script has none, so that it gives the same run after another one.
void EnsureSeed(ScriptLines& lines) {
    const auto cluster =
        std::ranges::find_if(lines, &sim::Command::Is<sim::MakeCluster>, CommandIn);
    if (cluster != lines.end() &&
        std::ranges::none_of(lines, &sim::Command::Is<sim::SetSeed>, CommandIn))
        lines.insert(cluster, sim::Print(sim::SetSeed{sim::Cluster().seed()}));
}

Result<LoadedScript> EditedScript(const ScriptLines& lines) {
    auto script = ScriptOf({.embedded_script = JoinLines(lines)});
    if (script.ok()) script.value().is_edited_in_app = true;
    return script;
}

// Keeps a run whose first step has just got a slide title out of the list of the user's lectures.
void MarkAsExample(ScriptInLines& script, const Run& run) {
    const LoadedScript original = OriginalOf(run.script());
    if (original.kind == RunKind::kLecture || !IsLinear(original.script)) return;
    const auto edited = EditedScript(script.lines);
    if (!edited.ok() || !IsOwnLecture(edited.value())) return;
    script.lines.emplace(std::ranges::find_if_not(script.lines, IsTitleField),
                         raft::course::kExampleLine);
    script.insert_index += 1;
    if (script.page_start_index) *script.page_start_index += 1;
}

// Bookmarks leave a page unchanged, but the script's text lacks them. Returns a run at the same
// page whose text has them; null if that is unnecessary or impossible.
std::unique_ptr<Run> WithBookmarksInText(const Run& run) {
    if (!run.has_actions() || !ShowsUnchangedPage(run)) return nullptr;
    const auto written = RunInLines(run, KeptBranches::kCurrent);
    if (!written.ok() || written.value().kept_branches != KeptBranches::kAll) return nullptr;
    auto script = EditedScript(written.value().lines);
    if (!script.ok()) return nullptr;
    auto rewritten = std::make_unique<Run>(std::move(script.value()));
    rewritten->GoToPage(run.narration().page);
    return rewritten;
}

// Shows `lecture`, a result of `EditedScript`, at `slide`. It is an edit of the script on screen,
// which `step` describes, or new work if `step` is empty.
Result<Done> ShowLecture(Workspace& workspace, Result<LoadedScript> lecture, std::size_t slide,
                         const raft::MsgId& step) {
    if (!lecture.ok()) return Error{lecture.error()};
    workspace.NarrateLaterScripts();
    if (step.empty()) {
        workspace.Open(std::move(lecture.value()), Placement::kAlone, slide);
    } else {
        workspace.KeepActions();
        workspace.Edit(std::move(lecture.value()), slide, step);
    }
    workspace.FinishWork();
    return Done{};
}

// Returns the index after the last command of the page on screen or, if that is a question with an
// answer, of the answer.
std::size_t EndWithAnswer(const Run& run) {
    const sim::Script& script = run.script().script;
    const std::size_t end = run.lesson().narrator().page_end_line();
    if (run.narration().prompt.empty() || !raft::course::ExplainedNext(script, end)) return end;
    std::size_t answer = end;
    while (!script.lines[answer].command.Is<sim::Say>()) answer += 1;
    // A text that shares its page with the next question belongs to that one.
    return raft::course::AskedNext(script, answer + 1) ? end : answer + 1;
}

// Deletes the page after the question that ends at `script.insert_index`, if that is its answer.
// Returns whether it is.
bool DeleteAnswer(ScriptInLines& script, const Run& run) {
    const std::size_t end = EndWithAnswer(run);
    if (end == run.lesson().narrator().page_end_line()) return false;
    const sim::Script::Line& answer = run.script().script.lines[end - 1];
    ScriptInLines answer_page{std::move(script.lines), static_cast<std::size_t>(answer.line_number),
                              script.insert_index};
    EditPage(answer_page, {views::EditStep::Kind::kDelete});
    script.lines = std::move(answer_page.lines);
    return true;
}

std::vector<sim::Choice> ChoicesAmong(std::span<const sim::Command> commands) {
    std::vector<sim::Choice> choices;
    for (const sim::Command& command : commands) {
        if (const auto* const choice = command.As<sim::Choice>()) choices.push_back(*choice);
    }
    return choices;
}

// Returns whether the texts are equal in some language. A retyped text has lost its translations.
bool ShareWording(const raft::LocalizedText& one, const raft::LocalizedText& other) {
    return std::ranges::any_of(raft::Languages(), [&](std::string_view code) {
        const raft::Language language = raft::LanguageOf(code).value();
        return one.In(language) == other.In(language);
    });
}

// The choices of a question before and after an edit.
struct EditedChoices {
    std::vector<sim::Choice> before{};
    std::vector<sim::Choice> after{};

    // Returns the new index of `before[index]`, which was either moved or reworded. Returns nullopt
    // if it is gone or has another verdict.
    [[nodiscard]] std::optional<std::size_t> Follow(std::size_t index) const {
        const auto find = [](const std::vector<sim::Choice>& choices, const sim::Choice& wanted) {
            return std::ranges::find_if(choices, [&](const sim::Choice& choice) {
                return ShareWording(choice.text, wanted.text);
            });
        };
        auto place = static_cast<std::size_t>(find(after, before[index]) - after.begin());
        if (place == after.size() && index < after.size() &&
            find(before, after[index]) == before.end())
            place = index;
        if (place == after.size() || after[place].verdict != before[index].verdict)
            return std::nullopt;
        return place;
    }

    // Updates each "(A)" or "(A) One" in `text`. Returns nullopt if one cannot be followed.
    [[nodiscard]] std::optional<std::string> UpdateCitations(std::string text,
                                                             raft::Language language) const {
        for (std::size_t at = 0; at + 2 < text.size(); ++at) {
            const auto index = static_cast<std::size_t>(text[at + 1] - 'A');
            if (text[at] != '(' || text[at + 2] != ')' || index >= before.size()) continue;
            const auto place = Follow(index);
            if (!place) return std::nullopt;
            text.replace(at + 1, 1, raft::course::LetterAt(*place));
            const std::string old_words = ") " + before[index].text.In(language);
            if (text.compare(at + 2, old_words.size(), old_words) != 0) continue;
            // The choice "No" is not cited by "(A) Nobody".
            const auto next = static_cast<unsigned char>(text[at + 2 + old_words.size()]);
            if (std::isalnum(next) != 0) continue;
            const std::string new_words = ") " + after[*place].text.In(language);
            text.replace(at + 2, old_words.size(), new_words);
            at += new_words.size();
        }
        return text;
    }

    // Returns "(A) S2  (B) S3": the right choices, in a form that a later edit can follow.
    [[nodiscard]] std::string CiteRightChoices(raft::Language language) const {
        std::string text;
        for (std::size_t i = 0; i < after.size(); ++i) {
            if (after[i].verdict != sim::Choice::Verdict::kRight) continue;
            text += (text.empty() ? "(" : "  (") + raft::course::LetterAt(i) + ") " +
                    raft::course::DescribeChoice(after[i]).In(language);
        }
        return text;
    }
};

// If `edit` changes the choices of the question on screen, adapts the caption of its answer.
// REQUIRES: `lines` are still those of the run's script.
AnswerEffect UpdateAnswer(ScriptLines& lines, const Run& run, const views::EditStep& edit) {
    const EditedChoices choices{ChoicesAmong(StepCommands(run)), ChoicesAmong(edit.commands)};
    if (edit.kind != views::EditStep::Kind::kReplace || choices.before.empty() ||
        choices.after.empty() || choices.before == choices.after)
        return AnswerEffect::kNone;
    const std::size_t end = EndWithAnswer(run);
    if (end == run.lesson().narrator().page_end_line()) return AnswerEffect::kNone;
    const sim::Script::Line& answer = run.script().script.lines[end - 1];
    sim::Say caption = *answer.command.As<sim::Say>();
    AnswerEffect effect = AnswerEffect::kNeedsReview;
    for (const std::string_view code : raft::Languages()) {
        const raft::Language language = raft::LanguageOf(code).value();
        const std::string* const text = caption.text.LiteralIn(language);
        if (text == nullptr) continue;
        const auto updated = choices.UpdateCitations(*text, language);
        if (!updated) effect = AnswerEffect::kReplaced;
        caption.text.Write(language, updated.value_or(choices.CiteRightChoices(language)));
    }
    ReplaceCommand(lines[static_cast<std::size_t>(answer.line_number) - 1], caption);
    return effect;
}

// ---- The examples of a lecture ----

// The text of a lecture, cut into examples that each state their seed and so can be in any order.
struct LectureInLines {
    ScriptLines preamble{};
    std::vector<ScriptLines> examples{};
    std::vector<std::size_t> first_slides{};  // Of each example, as the lecture was read.

    // Returns the index of the example that has `slide`; nullopt if that is in the preamble.
    [[nodiscard]] std::optional<std::size_t> ExampleOf(std::size_t slide) const {
        const auto next = std::ranges::upper_bound(first_slides, slide);
        if (next == first_slides.begin()) return std::nullopt;
        return static_cast<std::size_t>(next - first_slides.begin()) - 1;
    }
};

// Erases the last title and its points, as far as they come after the last page of `lines`.
void EraseTrailingSlide(ScriptLines& lines) {
    for (auto line = lines.end(); line != lines.begin();) {
        const sim::Command command = CommandIn(*--line);
        if (IsTitleOrPoint(command)) line = lines.erase(line);
        if (IsPageText(command) || command.Is<sim::SlideTitle>()) return;
    }
}

// States the title and the points that an example inherits, because another one may be put before
// it.
void StateInheritedTitles(LectureInLines& lecture) {
    ScriptLines* previous = &lecture.preamble;
    for (ScriptLines& example : lecture.examples) {
        if (FindInheritingPage(example, 0)) {
            TitleNextPage(example, 0, TitleAndPointsAt(*previous, previous->size()));
            EraseTrailingSlide(*previous);  // It would become a slide of its own.
        }
        previous = &example;
    }
}

LectureInLines SplitLecture(const LoadedScript& lecture) {
    const ScriptLines lines = SplitLines(lecture.source_text);
    // A scene can have `cluster` lines of its own.
    if (!lecture.script.scenes.empty()) return {lines};
    const auto is_comment = [](const std::string& line) { return line.starts_with('#'); };
    const auto header_end = std::ranges::find_if_not(lines, is_comment);
    const auto seed_in = [&](ScriptLines::const_iterator line) {
        return line != lines.end() && CommandIn(*line).Is<sim::SetSeed>();
    };
    LectureInLines result{{lines.begin(), header_end}};
    // A title that is only the file's name would not survive an edit.
    if (std::ranges::none_of(result.preamble, IsTitleField)) {
        const ScriptLines title = SplitLines(raft::course::HeaderComments("title", lecture.title));
        result.preamble.insert(result.preamble.begin(), title.begin(), title.end());
    }
    ScriptLines* part = &result.preamble;
    std::string seed_line = sim::Print(sim::SetSeed{sim::Cluster().seed()});
    const auto slides_before = [&](ScriptLines::const_iterator line) {
        return LastPageWithin(lecture.script, static_cast<std::size_t>(line - lines.begin()));
    };
    const auto is_cluster = &sim::Command::Is<sim::MakeCluster>;
    for (auto line = header_end; line != lines.end(); ++line) {
        if (seed_in(line)) seed_line = *line;
        // A cluster without slides only checks what the example before it says.
        if (CommandIn(*line).Is<sim::MakeCluster>() &&
            slides_before(std::ranges::find_if(line + 1, lines.end(), is_cluster, CommandIn)) >
                slides_before(line)) {
            // The seed and the comments just above the `cluster` line go with it.
            auto first = line;
            if (first != header_end && seed_in(first - 1)) --first;
            const bool has_seed = first != line || seed_in(line + 1);
            while (first != header_end && (is_comment(first[-1]) || first[-1].empty())) --first;
            part->erase(part->end() - (line - first), part->end());
            part = &result.examples.emplace_back(first, line);
            if (!has_seed) part->push_back(seed_line);
            result.first_slides.push_back(slides_before(line) + 1);
        }
        part->push_back(*line);
    }
    StateInheritedTitles(result);
    return result;
}

// Like `ShowLecture`, at the first slide of the example at `shown_index`.
Result<Done> ShowExample(Workspace& workspace, const LectureInLines& lecture,
                         std::size_t shown_index, const raft::MsgId& step) {
    ScriptLines lines = lecture.preamble;
    std::size_t earlier_line_count = 0;
    for (std::size_t i = 0; i < lecture.examples.size(); ++i) {
        // Without a blank line, the comments of the first example would join the header.
        if (i == 0 && lecture.examples[i].front().starts_with('#')) lines.emplace_back();
        if (i <= shown_index) earlier_line_count = lines.size();
        lines.insert(lines.end(), lecture.examples[i].begin(), lecture.examples[i].end());
    }
    auto edited = EditedScript(lines);
    if (!edited.ok()) return Error{edited.error()};
    const std::size_t slide = LastPageWithin(edited.value().script, earlier_line_count) + 1;
    return ShowLecture(workspace, std::move(edited), slide, step);
}

ScriptLines WithTitle(const LoadedScript& lecture, const raft::LocalizedText& title) {
    ScriptLines lines = SplitLines(lecture.source_text);
    std::erase_if(lines, IsTitleField);
    return SplitLines(raft::course::HeaderComments("title", title) + JoinLines(lines));
}

// Returns a copy of a built-in lecture or an example. It keeps the title, which the class sees.
LoadedScript CopyOfLecture(const LoadedScript& lecture) {
    ScriptLines lines = WithTitle(lecture, lecture.title);
    std::erase(lines, raft::course::kExampleLine);
    return LoadScriptText("copy", JoinLines(lines)).value();
}

// A script without a slide is no lecture, so this has one that the first example replaces.
LoadedScript EmptyLecture() {
    const sim::SlideTitle title{_("No examples yet")};
    const sim::Say advice{
        _("To leave Present mode, press Esc twice. Then choose Sandbox, stage a run there, and "
          "choose Menu > Add to a lecture.")};
    return LoadScriptText("new", raft::course::HeaderComments("title", _("My lecture")) +
                                     JoinLines(ScriptLines{"seed 1", "cluster 5", sim::Print(title),
                                                           sim::Print(advice)}))
        .value();
}

// Inserts `example` at `index`, or in place of the slide of an `EmptyLecture` that the user has not
// reworded. Returns its index.
std::size_t InsertExample(LectureInLines& lecture, std::size_t index, const ScriptLines& example) {
    std::vector<ScriptLines>& examples = lecture.examples;
    if (examples == SplitLecture(EmptyLecture()).examples) {
        examples = {example};
        return 0;
    }
    examples.insert(examples.begin() + static_cast<std::ptrdiff_t>(index), example);
    return index;
}

ScriptLines NewTextSlide() {
    return {"",
            "cluster 5",
            "seed 1",
            sim::Print(sim::SlideTitle{_("New slide")}),
            sim::Print(sim::SlidePoint{_("A point")}),
            sim::Print(sim::Say{_("Choose Reword slide to write this slide.")})};
}

// A slide for a run that has no captions.
struct ReplayPage {
    sim::Position position{};
    raft::LocalizedText caption{};
    std::optional<sim::Annotation> mark{};
    ScriptLines first_lines{};  // Its own title and the author's annotations, if any.
};

// Returns the page with which the replay of a what-if on a slide begins: the start of the side run
// or, if the user has branched before it, the last caption of the branch. Other replays have no
// such page.
std::vector<ReplayPage> OpeningPages(Run& run) {
    if (!run.lesson().has_left_page() || run.lesson().IsDemonstration()) return {};
    sim::History& history = run.history();
    std::optional<sim::Position> start;
    for (const sim::HistoryAction* const action : ActionsTo(history, EndOfRun(history))) {
        if (action->command.Is<sim::Say>()) start = action->position_after;
    }
    for (const sim::BranchId id : history.PathTo(history.branch())) {
        const sim::Position fork = history.branches()[id].fork_position;
        if (fork == run.lesson().narrator().side_run_start() && fork <= EndOfRun(history).position)
            start = fork;
    }
    if (!start) return {};
    return {{*start, DescribeSituation(history.At({history.branch(), *start}))}};
}

// Adds to `pages` one for each later stop of the current branch, and one for its end.
std::vector<ReplayPage> WithPagesOfStops(sim::History& history, std::vector<ReplayPage> pages) {
    const sim::HistoryCursor end = EndOfRun(history);
    const sim::Cluster last_state = history.At(end);
    const sim::EventId last_told_event =
        pages.empty() ? 0 : history.At({end.branch, pages.back().position}).last_event();
    for (const SummaryStop& stop :
         SummaryStopsOf(history, last_told_event, last_state.last_event()))
        pages.push_back({stop.position, stop.step.text, stop.step.mark});
    if (pages.empty() || pages.back().position < end.position)
        pages.push_back({.caption = DescribeSituation(last_state)});
    pages.back().position = end.position;
    return pages;
}

std::vector<ReplayPage> PagesOfPanels(const std::vector<views::FigureMoment>& panels,
                                      const raft::LocalizedText& default_title) {
    std::vector<ReplayPage> pages;
    for (const views::FigureMoment& panel : panels) {
        const auto title = panel.title.empty() ? default_title : raft::LocalizedText(panel.title);
        const auto caption = panel.caption.empty() ? title : raft::LocalizedText(panel.caption);
        ScriptLines lines{sim::Print(sim::SlideTitle{title})};
        for (const sim::Annotation& note : panel.annotations) lines.push_back(sim::Print(note));
        pages.push_back({panel.position, caption, panel.mark, lines});
    }
    return pages;
}

// Returns a script of the current branch up to the last of `pages`. REQUIRES: there is one.
ScriptLines CaptionedReplay(Run& run, const std::vector<ReplayPage>& pages) {
    // The history does not record how the cluster is drawn.
    ScriptLines style_lines = SplitLines(StyleLinesHere(run));
    // The captions of a what-if can refer to parts of the picture that its slide hides.
    if (run.script().kind == RunKind::kLecture) {
        std::erase_if(style_lines,
                      [](const std::string& line) { return CommandIn(line).Is<sim::Show>(); });
    }
    const auto hidden_servers = FigureSettingsHere(run, raft::Language::kEnglish).hidden_servers;
    const sim::HistoryCursor end{run.history().branch(), pages.back().position};
    std::vector<sim::Position> positions(pages.size());
    std::ranges::transform(pages, positions.begin(), &ReplayPage::position);
    ScriptLines lines;
    auto next_page = pages.begin();
    for (std::string& line : WithSetupAsWritten(run, ScriptTo(run.history(), end, positions))) {
        if (CommandIn(line).Is<sim::Say>()) continue;  // The pages tell the same events.
        if (CommandIn(line).Is<sim::PauseHere>()) {
            const ReplayPage& page = *next_page++;
            for (std::string& style_line : std::exchange(style_lines, {})) {
                if (!CommandIn(style_line).Is<sim::NameServer>() ||
                    std::ranges::count(lines, style_line) == 0)
                    lines.push_back(std::move(style_line));
            }
            lines.insert(lines.end(), page.first_lines.begin(), page.first_lines.end());
            if (const auto mark =
                    page.mark ? WithoutServers(*page.mark, hidden_servers) : page.mark)
                lines.push_back(sim::Print(*mark));
            line = sim::Print(sim::Say{page.caption});
        }
        lines.push_back(std::move(line));
    }
    return lines;
}

// Returns the lines of all examples of `slides`, to be appended to another lecture.
Result<ScriptLines> AllExamplesOf(const LoadedScript& slides) {
    const LectureInLines parts = SplitLecture(slides);
    const auto is_needed = [](const std::string& line) {
        return sim::ParseLine(line) && !CommandIn(line).Is<sim::SetSeed>();
    };
    if (parts.examples.empty() || std::ranges::any_of(parts.preamble, is_needed)) {
        return Error{
            _("These slides cannot be added, because their script has scenes, or commands "
              "before its first example.")};
    }
    ScriptLines lines{""};
    for (const ScriptLines& example : parts.examples)
        lines.insert(lines.end(), example.begin(), example.end());
    return lines;
}

// Adds pages for the actions that follow the last page of `lines`, such as those of a saved
// what-if. If they go back beyond that page, one page describes their result. Does nothing if the
// script fails, or has more than a million events.
void CaptionLastActions(ScriptLines& lines) {
    constexpr sim::EventId kEventsMax = 1'000'000;
    const auto ends_page = [](const std::string& line) {
        return CommandIn(line).Is<sim::Say, sim::Question, sim::Choice>();
    };
    const auto untold = std::find_if(lines.rbegin(), lines.rend(), ends_page).base();
    const auto is_action = [](const std::string& line) { return IsAction(CommandIn(line)); };
    if (std::none_of(untold, lines.end(), is_action)) return;
    const auto parsed = sim::ParseScript(JoinLines(lines));
    const auto* const script = std::get_if<sim::Script>(&parsed);
    if (script == nullptr) return;
    sim::History history;
    sim::HistoryCursor last_page;
    auto restart_count = history.restart_count();
    for (sim::ScriptRunner runner(*script); !runner.finished(history);) {
        const bool is_told =
            runner.NextCommand(history) != nullptr &&
            script->lines[runner.next_line_index(history)].line_number <= untold - lines.begin();
        runner.StepOne(history);
        history.ClearEvents();
        if (runner.problem() || history.total_work() > kEventsMax) return;
        if (!is_told) continue;
        last_page = {history.OwnerOf(history.cursor()), history.position()};
        restart_count = history.restart_count();
    }
    if (restart_count != history.restart_count() ||
        std::ranges::count(history.PathTo(history.branch()), last_page.branch) == 0 ||
        history.EndPositionOn(last_page.branch, history.branch()) < last_page.position)
        return lines.push_back(sim::Print(sim::Say{DescribeSituation(history.cluster())}));
    const std::vector<ReplayPage> pages = WithPagesOfStops(history, {{last_page.position}});
    lines.erase(untold, lines.end());
    for (std::size_t i = 1; i < pages.size(); ++i) {
        const ReplayPage& page = pages[i];
        for (std::string& line :
             ScriptTo(history, {history.branch(), page.position}, {}, pages[i - 1].position)) {
            if (!CommandIn(line).Is<sim::SetBookmark>()) lines.push_back(std::move(line));
        }
        if (page.mark) lines.push_back(sim::Print(*page.mark));
        lines.push_back(sim::Print(sim::Say{page.caption}));
    }
}

// Returns the lines of a `script` that is not linear: the current branch of its `run` would lack
// some pages. Fails if it has tasks or scenes, or if the user has acted.
Result<ScriptLines> LinesAsWritten(const Run& run, const sim::Script& script) {
    if (!script.scenes.empty() ||
        CountLines<sim::Task, sim::ActionPrompt, sim::PlayAsServer>(script) > 0)
        return Error{
            _("A script with tasks or scenes cannot become slides. Repeat its actions in a new "
              "sandbox, and add that run.")};
    if (run.has_actions()) {
        return Error{
            _("This script has several clusters or branches, so it can be added only without your "
              "actions. Choose Start over first.")};
    }
    ScriptLines lines;
    for (const sim::Script::Line& line : script.lines) lines.push_back(line.text);
    return lines;
}

// Returns the lines of `run` with a page for each of its script's texts, or else of its main
// events. The texts do not tell of a side run.
Result<ScriptLines> LinesWithPages(const Run& run, const std::vector<ReplayPage>& edited_pages) {
    const sim::Script script = OriginalOf(run.script()).script;
    const bool has_texts =
        !run.lesson().has_left_page() && CountLines<sim::Say, sim::Question>(script) > 0;
    if ((has_texts && IsLinear(script)) || run.document().starts_from_cluster_copy()) {
        auto written = RunInLines(run, KeptBranches::kCurrent);
        if (!written.ok()) return Error{written.error()};
        std::erase_if(written.value().lines,
                      [](const std::string& line) { return line.starts_with('#'); });
        return written.value().lines;
    }
    if (has_texts) return LinesAsWritten(run, script);
    const auto copy = run.CopyForSaving();
    return CaptionedReplay(*copy, edited_pages.empty()
                                      ? WithPagesOfStops(copy->history(), OpeningPages(*copy))
                                      : edited_pages);
}

// A scenario's `show disks` adds the disks, but a slide would draw nothing else.
void ShowWholeCluster(ScriptLines& lines) {
    using enum sim::ScreenPart;
    for (std::string& line : lines) {
        const sim::Command command = CommandIn(line);
        const auto* const show = command.As<sim::Show>();
        if (show == nullptr || std::ranges::count(show->parts, kRing) > 0 ||
            std::ranges::count(show->parts, kLogs) > 0)
            continue;
        sim::Show whole = *show;
        for (const sim::ScreenPart part :
             {kRing, kLogs, kLinks, kVotes, kTerms, kCommit, kClients}) {
            if (std::ranges::count(whole.parts, part) == 0) whole.parts.push_back(part);
        }
        line = sim::Print(whole);
    }
}

// Returns the current branch as an example. Its slides have the title `title`, unless they have
// their own.
Result<ScriptLines> RunAsExample(const Run& run, const raft::LocalizedText& title,
                                 const std::vector<views::FigureMoment>& edited_summary) {
    const LoadedScript original = OriginalOf(run.script());
    const bool has_slides = run.script().kind == RunKind::kLecture && !run.lesson().has_left_page();
    if (has_slides && !IsLinear(original.script)) return AllExamplesOf(original);
    auto paged = LinesWithPages(run, PagesOfPanels(edited_summary, title));
    if (!paged.ok()) return paged;
    ScriptLines lines = std::move(paged.value());
    // An unchanged built-in scenario keeps exactly the pages that it has.
    if (!has_slides && (run.has_actions() || !run.lesson().IsDemonstration()))
        CaptionLastActions(lines);
    if (run.script().kind == RunKind::kScenario) ShowWholeCluster(lines);
    const auto first_page = std::ranges::find_if(lines, [](const std::string& line) {
        const sim::Command command = CommandIn(line);
        return command.Is<sim::Say, sim::Question>() || DecoratesPage(command);
    });
    if (!has_slides && first_page != lines.end() && !CommandIn(*first_page).Is<sim::SlideTitle>())
        lines.insert(first_page, sim::Print(sim::SlideTitle{title}));
    lines.emplace(lines.begin());
    return lines;
}

// ---- Translations ----

// Returns the length of the string in double quotes with which `text` begins, or 0.
std::size_t QuotedLength(std::string_view text) {
    for (std::size_t i = 1; text.starts_with('"') && i < text.size(); ++i) {
        if (text[i] == '"') return i + 1;
        if (text[i] == '\\') ++i;
    }
    return 0;
}

// Replaces each "TEXT" CODE "TRANSLATION" ... in a command's `line` with one string.
std::string CommandInLanguage(std::string_view line, raft::Language language) {
    std::string result;
    for (std::size_t start = 0; (start = line.find('"')) != line.npos;) {
        result += line.substr(0, start);
        line.remove_prefix(start);
        std::string_view chosen = line.substr(0, std::max<std::size_t>(QuotedLength(line), 1));
        line.remove_prefix(chosen.size());
        while ((start = line.find('"')) != line.npos) {
            const auto written_in =
                raft::LanguageOf(raft::ToLower(raft::Trim(line.substr(0, start))));
            const std::string_view translation =
                line.substr(start, QuotedLength(line.substr(start)));
            if (!written_in || translation.empty()) break;
            if (written_in == language && translation != R"("")") chosen = translation;
            line.remove_prefix(start + translation.size());
        }
        result += chosen;
    }
    return result.append(line);
}

// Keeps the fields of `header` in `language`, under their English names. A field such as
// "# about-zh:" includes the lines that continue it.
ScriptLines HeaderInLanguage(std::span<const std::string> header, raft::Language language) {
    const std::string suffix = "-" + std::string(raft::CodeOf(language));
    ScriptLines kept;
    bool keeps_field = true;
    for (std::string line : header) {
        const std::string name = line.substr(0, line.find(':'));
        const bool is_field = name != line && name.find(' ', 2) == name.npos;
        if (is_field && name.ends_with(suffix)) {
            line.erase(name.size() - suffix.size(), suffix.size());
            keeps_field = true;
        } else if (is_field) {
            keeps_field = !raft::LanguageOf(name.substr(name.rfind('-') + 1)) &&
                          std::ranges::none_of(header, [&](const std::string& other) {
                              return other.starts_with(name + suffix + ":");
                          });
        } else if (!raft::Trim(line).starts_with("# ")) {
            keeps_field = true;
        }
        if (keeps_field) kept.push_back(std::move(line));
    }
    return kept;
}

}  // namespace

std::string InOneLanguage(std::string_view text, raft::Language language) {
    const ScriptLines lines = SplitLines(text);
    const auto is_comment = [](const std::string& line) { return line.starts_with('#'); };
    const auto header_end = std::ranges::find_if_not(lines, is_comment);
    ScriptLines result = HeaderInLanguage({lines.begin(), header_end}, language);
    for (const std::string& line : std::span(header_end, lines.end()))
        result.push_back(is_comment(line) ? line : CommandInLanguage(line, language));
    return JoinLines(result);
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
    const Run& run = work.run();
    const UserFile& file = work.file();
    const auto old_text = ReadScriptFile(path);
    if (file.path != path) return _("{path} already exists. Replacing it discards its contents.");
    if (!old_text.ok() || raft::Fnv1a(old_text.value()) != file.text_hash) {
        return _(
            "{path} has been changed elsewhere since it was opened or saved here. Replacing it "
            "discards those changes.");
    }
    const auto failing_count = [](std::string_view script) {
        return std::ranges::count_if(SplitLines(script), [](const std::string& line) {
            return line.starts_with(kFailingLinePrefix);
        });
    };
    if (failing_count(text) > failing_count(old_text.value()))
        return _(
            "Some later lines of {path} fail after your actions. Replacing it turns them into "
            "comments, and later captions may no longer be true.");
    if (file.may_have_more || work.LacksPanelsOf(old_text.value()))
        return _(
            "{path} may have steps, branches, panels or comments that this version lacks. "
            "Replacing it discards them.");
    // What the user has deleted from the script, or given up at an earlier save, is not lost now.
    if (LosesLines(run, OriginalOf(run.script()).source_text, text) &&
        LosesLines(run, old_text.value(), text))
        return _(
            "{path} has comments, checks or steps that this run lacks. Replacing it discards "
            "them.");
    // The window shows no comments, so the user cannot know that a deleted part had some.
    if (work.has_unsaved_edit() && OmitsComment(old_text.value(), text))
        return _("{path} has comments that your edits have removed. Replacing it discards them.");
    return {};
}

bool KeepScriptIfLinesAreLost(Workspace& workspace, const Work& work, std::string_view text) {
    const Run& run = work.run();
    if (!run.has_actions() || run.lesson().has_origin()) return false;
    LoadedScript script = OriginalOf(run.script());
    // A built-in script can be opened again. A file may be gone by the time that it is missed.
    const bool is_own = run.script().is_edited_in_app ||
                        (!script.path_or_id.empty() && !FindScenario(script.path_or_id));
    if (!is_own) return false;
    if (!LosesLines(run, script.source_text, text)) return false;
    if (!script.is_edited_in_app) {
        // The copy must not follow the file.
        Result<LoadedScript> copy = EditedScript(SplitLines(script.source_text));
        if (!copy.ok()) return false;
        script = std::move(copy.value());
    }
    script.homework = {};
    auto earlier = std::make_unique<Run>(std::move(script));
    earlier->GoToPage(1);
    const auto is_same = [&](const WorkRecord& record) {
        return record.id != work.id() && record.file.path.empty() &&
               record.summary.last_actions.empty() &&
               record.text_hash == earlier->content().text_hash;
    };
    if (std::ranges::none_of(workspace.recent().List(), is_same))
        workspace.KeepAsPrevious(std::move(earlier));
    return true;
}

bool HasSlideTitles(const sim::Script& script) {
    return CountLines<sim::SlideTitle>(script) > 0;
}

bool HasQuestions(const Run& run) {
    return CountLines<sim::Question>(OriginalOf(run.script()).script) > 0;
}

bool HasAuthoredSteps(const Run& run) {
    const LoadedScript& script = run.script();
    if (script.saved_session)
        return script.saved_session->has_authored_steps ||
               script.saved_session->scenario_source.starts_with(kStoryPrefix);
    // The slides of other examples cannot be combined with a side run.
    if (run.lesson().has_left_page() && run.has_actions() &&
        CountLines<sim::MakeCluster>(script.script) > 1)
        return false;
    if (RecordsAnswers(script.kind))
        return !run.lesson().has_origin() &&
               (script.is_edited_in_app || !script.user_file.path.empty());
    return !script.source_text.empty() && (script.is_edited_in_app || HasAuthoredLines(script));
}

std::vector<sim::Command> StepCommands(const Run& run) {
    std::vector<sim::Command> commands;
    if (!ShowsUnchangedPage(run)) return commands;
    const raft::course::Narrator& narrator = run.lesson().narrator();
    for (std::size_t i = narrator.page_start_line(); i < narrator.page_end_line(); ++i)
        commands.push_back(run.script().script.lines[i].command);
    return commands;
}

bool CanAddStep(const Run& run) {
    return EditableLines(run).ok();
}

Result<EditEffects> EditStep(Workspace& workspace, const views::EditStep& edit) {
    using Kind = views::EditStep::Kind;
    Run& run = workspace.saved_run();
    const std::unique_ptr<Run> rewritten = WithBookmarksInText(run);
    const Run& source = rewritten ? *rewritten : run;
    auto script_in_lines = EditableLines(source);
    if (!script_in_lines.ok()) return Error{script_in_lines.error()};
    ScriptInLines& script = script_in_lines.value();
    if (edit.kind == Kind::kAdd && edit.commands.front().Is<sim::Annotation>() &&
        script.page_start_index && !ShowsCurrentCluster(source.narration().slide))
        return Error{
            _("This slide does not show the current servers or logs, so it cannot have a note. Use "
              "its caption instead.")};
    const bool deletes_answer =
        DeletesPage(edit) && script.page_start_index && DeleteAnswer(script, source);
    const AnswerEffect answer =
        deletes_answer ? AnswerEffect::kDeleted : UpdateAnswer(script.lines, source, edit);
    EnsureTitle(script, run);
    const std::vector<sim::Command> inherited = TitleAndPointsAt(script.lines, script.insert_index);
    // Reworded points change on all pages that share them.
    const bool rewords_points = edit.kind == Kind::kReplace && PageHasOwnPoints(script);
    if (script.page_start_index &&
        (edit.kind != Kind::kAdd || edit.commands.front().Is<sim::Annotation>())) {
        EditPage(script, edit);
    } else if (edit.kind == Kind::kAdd) {
        AddPage(script, edit.commands);
    } else {
        return Error{_("there is no step at this moment; go to the step that you want to change")};
    }
    if (edit.kind != Kind::kDelete && !rewords_points) KeepPointsOfLaterPages(script, inherited);
    const auto first_of_slide = std::ranges::find_if(script.lines, IsTitleOrPoint, CommandIn);
    if (first_of_slide != script.lines.end() && CommandIn(*first_of_slide).Is<sim::SlidePoint>())
        return Error{_("Points need a slide title.")};
    MarkAsExample(script, run);
    auto edited = EditedScript(script.lines);
    if (!edited.ok()) return Error{edited.error()};
    // After a deletion, that is the page before the deleted one, unless it is in another example.
    std::size_t page = LastPageWithin(edited.value().script, script.insert_index);
    if (DeletesPage(edit) && IsBeforeFirstPageOfExample(script)) page += 1;
    Work& work = workspace.script_work();
    // Lines that were regenerated from the run may lack something that the file has.
    const bool drops_branches = script.kept_branches != KeptBranches::kAll;
    const bool may_lack_lines =
        drops_branches ||
        (rewritten && OmitsAnything(run.script().source_text, source.script().source_text, {})) ||
        (!script.page_start_index &&
         LosesLines(run, OriginalOf(run.script()).source_text, JoinLines(script.lines)));
    const UserFile* const side_file = FileOfSideRun(workspace);
    // Undo ends with the window, so it must not be the only way to branches or answers.
    if (drops_branches || work.run().has_given_answers() || side_file != nullptr) {
        UserFile& file = edited.value().user_file = side_file != nullptr ? *side_file : work.file();
        file.may_have_more = file.may_have_more || may_lack_lines;
        workspace.NarrateLaterScripts();
        workspace.Open(std::move(edited.value()), Placement::kInPlace, page);
    } else {
        if (script.page_start_index && !rewritten) workspace.KeepActions();
        if (!script.page_start_index)
            KeepScriptIfLinesAreLost(workspace, work, JoinLines(script.lines));
        if (may_lack_lines) work.NoteThatFileMayHaveMore();
        workspace.Edit(std::move(edited.value()), page,
                       edit.kind == Kind::kAdd ? _("A step was added.")
                       : DeletesPage(edit)     ? _("A step was deleted.")
                                               : _("A step was edited."));
    }
    return EditEffects{drops_branches, answer};
}

std::vector<std::size_t> ExampleStarts(const LoadedScript& lecture) {
    return SplitLecture(lecture).first_slides;
}

std::vector<LoadedScript> NewLectures() {
    std::vector<LoadedScript> lectures;
    const auto built_in = std::ranges::find(Course(), 'L', &Topic::code_letter);
    for (const std::size_t index : built_in->scenario_indexes)
        lectures.push_back(CopyOfLecture(LoadBuiltin(Scenarios()[index].id).value()));
    lectures.push_back(EmptyLecture());
    return lectures;
}

Result<Done> EditLecture(Workspace& workspace, const views::EditLecture& edit) {
    using Kind = views::EditLecture::Kind;
    if (edit.kind == Kind::kNew)
        return ShowLecture(workspace, EditedScript(SplitLines(EmptyLecture().source_text)), 1, {});
    LoadedScript original = OriginalOf(workspace.script_work().run().script());
    const bool is_copy = original.is_example || FindScenario(original.path_or_id).has_value();
    if (is_copy) original = CopyOfLecture(original);
    const raft::MsgId step = is_copy || edit.kind == Kind::kCopy ? raft::MsgId()
                             : edit.kind == Kind::kRename        ? _("The lecture was renamed.")
                             : edit.kind == Kind::kMove          ? _("An example was moved.")
                             : edit.kind == Kind::kAddSlide      ? _("A slide was added.")
                                                                 : _("An example was deleted.");
    if (edit.kind == Kind::kCopy || edit.kind == Kind::kRename) {
        const raft::LocalizedText title =
            edit.kind == Kind::kCopy ? original.title : raft::LocalizedText(edit.title);
        return ShowLecture(workspace, EditedScript(WithTitle(original, title)), edit.slide, step);
    }
    LectureInLines lecture = SplitLecture(original);
    std::vector<ScriptLines>& examples = lecture.examples;
    const auto at = [&](std::size_t i) {
        return examples.begin() + static_cast<std::ptrdiff_t>(i);
    };
    const auto index = lecture.ExampleOf(edit.slide);
    if (edit.kind == Kind::kAddSlide) {
        const std::size_t new_index =
            InsertExample(lecture, index ? *index + 1 : 0, NewTextSlide());
        return ShowExample(workspace, lecture, new_index, step);
    }
    if (!index) return Error{_("This slide is not in an example that can be moved or deleted.")};
    if (examples.size() == 1) return Error{_("This is the only example of the lecture.")};
    const ScriptLines example = examples[*index];
    examples.erase(at(*index));
    if (edit.kind == Kind::kDelete) return ShowExample(workspace, lecture, *index, step);
    const std::size_t new_index = lecture.ExampleOf(edit.to_slide).value_or(0);
    examples.insert(at(new_index), example);
    return ShowExample(workspace, lecture, new_index, step);
}

Result<Done> AddToLecture(Workspace& workspace, const views::AddToLecture& request) {
    const Run& run = workspace.run();
    raft::LocalizedText title(request.slide_title);
    if (request.slide_title.empty())
        title = run.lesson().IsDemonstration() ? run.script().title : _("Demonstration");
    const auto example = RunAsExample(run, title, request.summary_panels);
    if (!example.ok()) return Error{example.error()};
    const bool is_new = request.work_id == 0;
    if (!is_new) {
        workspace.NarrateLaterScripts();
        workspace.Reopen(request.work_id, Placement::kAlone);
        workspace.FinishWork();
        // The new example ends Redo anyway, so that is no reason for a reload to wait.
        if (workspace.work().id() == request.work_id) workspace.work().ForgetUndoneEdits();
        // Its file may have changed while it was closed. If the reload has to wait, the example
        // joins the user's version; the window then offers the reload, and Save asks.
        if (auto file = LoadScript(workspace.work().file().path); file.ok())
            workspace.ReloadScript(std::move(file.value()));
        workspace.FinishWork();
        if (workspace.work().id() != request.work_id || !IsOwnLecture(workspace.run().script()))
            return Error{_("This lecture can no longer be opened.")};
    }
    LectureInLines lecture = SplitLecture(is_new ? NewLectures().at(request.new_lecture_index)
                                                 : workspace.run().script());
    const std::size_t index = InsertExample(lecture, lecture.examples.size(), example.value());
    return ShowExample(workspace, lecture, index,
                       is_new ? raft::MsgId() : _("An example was added."));
}

bool IsSavedAsLesson(const Work& work) {
    const auto file = LoadScript(work.file().path);
    return RecordsAnswers(file.ok() ? file.value().kind : work.run().script().kind);
}

void AdoptSavedTitle(Workspace& workspace, const std::string& text) {
    Work& work = workspace.saved_work();
    const LoadedScript& script = work.run().script();
    // As a lesson, the work would have the student's layout, in which it cannot be edited.
    ScriptLines lines = SplitLines(text);
    std::erase(lines, "# lesson: own");
    auto saved = EditedScript(lines);
    if (!saved.ok() || saved.value().title.english() == script.title.english()) return;
    if (&work != &workspace.script_work() || work.run().has_given_answers() ||
        OmitsSteps(OriginalOf(script).source_text, text))
        return work.NoteThatFileMayHaveMore();
    workspace.Edit(std::move(saved.value()), work.run().narration().page,
                   _("The title was changed."));
    workspace.FinishWork();
    work.MarkSaved(work.file());
}

Result<std::string> AuthoredScriptText(const Run& run, const std::string& title, bool as_lesson,
                                       KeptBranches kept) {
    const LoadedScript& open_script = run.script();
    const bool is_unchanged = !open_script.source_text.empty() && !run.has_actions();
    // Even an added seed or title would make it another lesson, which earlier hand-ins do not fit.
    if (is_unchanged && as_lesson && RecordsAnswers(open_script.kind) &&
        kept == KeptBranches::kAll && (title.empty() || title == open_script.title.english()))
        return open_script.source_text;
    auto script_in_lines =
        is_unchanged ? Result<ScriptInLines>(ScriptInLines{SplitLines(open_script.source_text)})
                     : RunInLines(run, kept);
    if (!script_in_lines.ok() && kept == KeptBranches::kAll &&
        !run.document().starts_from_cluster_copy())
        script_in_lines = ScriptInLines{SplitLines(run.CopyForSaving()->document().TextToSave())};
    if (!script_in_lines.ok()) return Error{script_in_lines.error()};
    EnsureTitle(script_in_lines.value(), run);
    ScriptLines& lines = script_in_lines.value().lines;
    EnsureSeed(lines);
    const auto erase_header = [&](std::string_view prefix) {
        std::erase_if(lines, [&](const std::string& line) { return line.starts_with(prefix); });
    };
    if (!as_lesson) {
        erase_header("# lesson:");
        erase_header("# exercise:");
    }
    if (as_lesson && !RecordsAnswers(open_script.kind))
        lines.insert(lines.begin(), "# lesson: own");
    if (!title.empty()) {
        std::erase_if(lines, IsTitleField);
        lines.insert(lines.begin(), "# title: " + title);
    }
    return JoinLines(lines);
}

}  // namespace app::session
