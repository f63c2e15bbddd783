// Follows links, and builds the link for a run's current state.

#include "app/core/workspace/run_links.h"

#include <algorithm>
#include <filesystem>
#include <utility>
#include <variant>

#include "app/core/runs/run_text.h"
#include "app/core/scripts/json.h"
#include "app/core/scripts/packed_text.h"
#include "app/core/scripts/parse_values.h"
#include "app/core/workspace/learning.h"
#include "app/core/workspace/open_script.h"
#include "raft/base/text.h"
#include "raft/sim/commands/history_commands.h"
#include "raft/sim/commands/message_commands.h"
#include "raft/sim/history/history_script.h"
#include "raft/sim/script/server_names.h"
#include "render/state/view_kinds.h"

namespace app::core {

using raft::sim::Position;

// ---- Following a link ----

Result<LoadedScript> ScriptFromLink(std::string_view text, const LoadedScript* script_at_url) {
    const auto parsed_link = ParseLink(text);
    if (!parsed_link.ok()) return Error{parsed_link.error()};
    const Link& link = parsed_link.value();
    auto script = !link.script_url.empty() && script_at_url != nullptr
                      ? Result<LoadedScript>(*script_at_url)
                      : ScriptOf(link);
    if (!script.ok() || !link.HasTargetPosition()) return script;
    auto reopened = WorkspaceAt(link, script.value());
    if (!reopened.ok()) return Error{reopened.error()};
    const Document& run = reopened.value().run().document();
    auto replay = LoadScriptText("link", ReplayScriptText(run, "link"));
    if (!replay.ok()) return replay;
    replay.value().title = script.value().title;
    replay.value().challenge = script.value().challenge;
    return replay;
}

Result<std::string> EmbeddedScriptLink(const std::string& source, const std::string& base) {
    if (!base.empty() && (!IsAddress(base) || base.find_first_of("# ") != std::string::npos)) {
        return Error{_("--base must be the URL of the web app, such as https://example.org/raft/")};
    }
    std::error_code error;
    const bool is_file =
        std::filesystem::exists(source, error) && !std::filesystem::is_directory(source, error);
    if (!is_file) {
        if (const auto script = LoadScript(source); !script.ok()) return Error{script.error()};
    }
    // Read a file only once, because it may be a pipe.
    const auto builtin = is_file ? std::nullopt : FindScenario(ScenarioIdOf(source));
    auto text = builtin ? Result<std::string>(std::string(*builtin)) : ReadScriptFile(source);
    if (!text.ok()) return text;
    if (const auto script = LoadScriptText(source, text.value()); !script.ok())
        return Error{script.error()};
    if (text.value().size() <= kPackedTextMax) {
        const std::string link = FormatLink(
            {.base_url = base, .embedded_script = text.value().empty() ? "\n" : text.value()});
        if (link.size() < kLinkLengthMax) return link;
    }
    return Error{raft::FormatText(_("{source} does not fit in a link of {most} characters; shorten "
                                    "it, or publish it and use #src=URL"),
                                  {{"source", source}, {"most", kLinkLengthMax}})};
}

void ApplyLinkLook(const Link& link, views::UiState& ui) {
    views::Settings& settings = ui.settings;
    const views::Settings own = WithoutLinkLook(settings);
    if (link.language) {
        settings.linked_language = {{*link.language, own.language}};
        settings.language = *link.language;
    }
    if (link.theme) {
        settings.linked_theme = {{*link.theme, own.theme}};
        settings.theme = *link.theme;
    }
    if (link.main_view) {
        settings.linked_stage_view = {{*link.main_view, own.stage_view}};
        views::PutOnStage(ui, *link.main_view);
    }
    if (link.hide_controls) ui.bare_layout = views::BareLayout{.is_interactive = true};
}

std::string LinkLookOf(const views::UiState& ui) {
    const views::Settings& settings = ui.settings;
    Link look{.hide_controls = IsEmbedded(ui)};
    if (settings.linked_language) look.language = settings.language;
    if (settings.linked_theme) look.theme = settings.theme;
    if (settings.linked_stage_view) look.main_view = settings.stage_view;
    return FormatLink(look);
}

void ApplyLinkAppearance(const Link& link, Workspace& workspace, views::UiState& ui) {
    workspace.FollowLook(ui.settings);
    ApplyLinkLook(link, ui);
    // Someone else's link does not replace the user's own site.
    if (ui.settings.link_base_url.empty()) ui.settings.link_base_url = link.base_url;
    const views::Screen screen = link.experiment_arguments.empty()
                                     ? link.opened_screen.value_or(views::Screen::kRun)
                                     : views::Screen::kExperiments;
    ui.dialogs.clear();
    workspace.FollowLook(ui.settings);
    workspace.OpenScreen(screen);
    if (screen == views::Screen::kRules) ui.changed_rules = link.changed_rules;
    if (screen == views::Screen::kExperiments) ui.experiment_arguments = link.experiment_arguments;
}

// Seeks to just after action `action_count` and branches, unless at the end. Fails if there is
// none.
static void SeekAfterAction(Run& run, std::size_t action_count) {
    const auto actions = ActionsTo(run.history(), run.history().cursor());
    if (action_count > actions.size()) {
        return run.jobs().Fail(raft::FormatText(
            _("the link starts after command {n} of its scenario, which has only {all}"),
            {{"n", action_count}, {"all", actions.size()}}));
    }
    const Position position =
        action_count == 0 ? Position{} : actions[action_count - 1]->position_after;
    run.history().Go({run.history().branch(), position});
    // Branch, so that the scenario's later actions are not replayed.
    if (!run.history().at_end()) run.history().Do(raft::sim::MakeBranch{"link"});
}

// Queues one item of "do=": a duration, a command, or a range of the scenario's `lines`.
// `repeated_bytes` sums the bytes of the lines in all ranges.
static void ReplayLinkAction(Run& run, const std::string& action,
                             const std::vector<raft::sim::Script::Line>& lines,
                             std::size_t& repeated_bytes) {
    // A few characters name a whole range of lines, and a link can name it many times.
    constexpr std::size_t kRepeatedBytesMax = 4 * kPackedTextMax;
    JobQueue& jobs = run.jobs();
    const JobQueue::OnError fail = [&jobs, action](const raft::LocalizedText& why) {
        jobs.Fail(raft::FormatText(_("the command \"{act}\" in the link failed: {why}"),
                                   {{"act", action}, {"why", why}}));
    };
    if (const auto length = ParseDuration(action))
        return jobs.PassTime(run.history().now() + *length, fail);
    std::vector<raft::sim::Command> commands;
    const std::size_t dash_pos = std::min(action.find('-'), action.size());
    const auto first = CountIn(std::string_view(action).substr(0, dash_pos));
    const auto last =
        dash_pos == action.size() ? first : CountIn(std::string_view(action).substr(dash_pos + 1));
    if (first && last) {
        for (const auto& line : lines) {
            const auto number = static_cast<std::size_t>(line.line_number);
            if (number < *first || number > *last) continue;
            commands.push_back(line.command);
            repeated_bytes += line.text.size();
        }
        if (repeated_bytes > kRepeatedBytesMax) {
            return fail(
                raft::FormatText(_("the link repeats too many lines, more than {most} bytes"),
                                 {{"most", kRepeatedBytesMax}}));
        }
        if (commands.empty()) return fail(_("the scenario has no such line"));
    } else {
        auto parsed = raft::sim::ParseLine(action, ParseContextOf(run.cluster()));
        if (!parsed) return;
        const auto* const syntax_error = std::get_if<raft::sim::SyntaxError>(&*parsed);
        if (syntax_error != nullptr) return fail(syntax_error->error);
        commands.push_back(std::get<raft::sim::Command>(std::move(*parsed)));
    }
    for (auto command = commands.rbegin(); command != commands.rend(); ++command) {
        // History commands may fail: the scenario may already have set the same bookmark.
        const bool may_fail = KindOf(*command) == raft::sim::CommandKind::kHistory;
        jobs.PrependAction([&jobs, command = *command, on_error = may_fail ? nullptr : fail] {
            jobs.Do(command, on_error);
        });
    }
}

// Pauses and clears the undo stack. `after_actions` ("after=") also re-anchors the lesson runner
// or, without narration, abandons the rest of the script.
static void PauseAtTarget(Run& run, bool after_actions) {
    if (after_actions && run.lesson().lesson_runner().active()) {
        run.lesson().lesson_runner().AnchorToCurrentState(run.lesson().lesson_context());
    } else if (after_actions) {
        run.document().runner().Abandon(run.history().branch());
    }
    run.lesson().lesson_runner().SetRunning(false);
    run.document().Pause();
    run.document().undo_stack().Clear();
    run.document().Sync();
    // Any web site can open links, and must not fill the list of recent work in that way.
    run.document().ForgetActions();
}

// Queues the jobs that follow once the link's page has been reached or left.
static void FollowFromPage(Run& run, const Link& link) {
    JobQueue& jobs = run.jobs();
    if ((link.after_action_count && link.page == 0) || run.script().kind == RunKind::kChallenge)
        jobs.Append([&run] { return run.document().FinishScriptSlice(); });
    if (link.after_action_count) {
        jobs.AppendAction(
            [&run, after = *link.after_action_count] { SeekAfterAction(run, after); });
    } else if (link.time) {
        // Unless the link stops at a page, the script keeps running meanwhile.
        jobs.Append([&run, &jobs, at = *link.time, with_script = link.page == 0] {
            if (at < run.history().now()) {
                run.history().SeekToTime(at);
                return true;
            }
            if (with_script) return jobs.SkipSlice(at);
            jobs.PassTime(at, [&jobs](const raft::LocalizedText& why) { jobs.Fail(why); });
            return true;
        });
    }
    const auto lines =
        std::make_shared<const std::vector<raft::sim::Script::Line>>(run.script().script.lines);
    const auto repeated_bytes = std::make_shared<std::size_t>(0);
    for (const std::string& action : link.actions) {
        jobs.AppendAction([&run, action, lines, repeated_bytes] {
            ReplayLinkAction(run, action, *lines, *repeated_bytes);
        });
    }
    jobs.AppendAction([&run, after_actions = link.after_action_count.has_value()] {
        PauseAtTarget(run, after_actions);
    });
}

Opening OpeningOfLink(const Link& link, LoadedScript script,
                      const raft::course::StudentProgress& progress) {
    const auto prepare = [](JobQueue& jobs) {
        // Give up on links that would take unreasonably long.
        jobs.LimitEvents(10'000'000);
        jobs.SetStatus({.description = _("Opening the link")});
    };
    const bool stops_at_page = link.page > 0 || !link.HasTargetPosition();
    Opening opening{{std::make_unique<Run>(Document({}, nullptr), stops_at_page)}};
    Run& run = *opening.next.run;
    const auto left_at = PlaceIn(script, progress);
    run.Begin(std::move(script));
    run.lesson().lesson_runner().SetAnswers(left_at.answers);
    prepare(run.jobs());
    if (stops_at_page && link.page == 0 && left_at.page > 1) {
        run.jobs().ResumeAt(run.ExistingPage(left_at.page));
    } else if (link.page > 0 && link.page != kLinkLastPage && RecordsAnswers(run.script().kind)) {
        // A reload or a bookmark leads here, and must not show an unfinished lesson as finished.
        run.jobs().SeekPage(run.ExistingPage(link.page));
    } else if (stops_at_page) {
        run.jobs().SeekPage(std::max<std::size_t>(link.page, 1));
    }
    FollowFromPage(run, link.in_side_run ? Link() : link);
    if (link.in_side_run) {
        opening.load_side_run = [=](Run& side_run) {
            prepare(side_run.jobs());
            FollowFromPage(side_run, link);
        };
    } else if (link.HasTargetPosition()) {
        opening.next.link = FormatLink({.page = link.page,
                                        .time = link.time,
                                        .after_action_count = link.after_action_count,
                                        .actions = link.actions});
    }
    return opening;
}

Result<Workspace> WorkspaceAt(const Link& link, LoadedScript script) {
    Workspace workspace(SandboxScript());
    const std::size_t sandbox_id = workspace.script_id();
    workspace.NarrateLaterScripts();
    if (const auto opened = workspace.Open(OpeningOfLink(link, std::move(script))); !opened.ok())
        return Error{opened.error()};
    workspace.FinishWork();
    if (workspace.script_id() == sandbox_id) return Error{workspace.run().document().notice().text};
    return workspace;
}

// ---- Building a link ----

namespace {

// Shortens script lines to "do=" items: "run 5ms" becomes "5ms", and long lines that occur in the
// scenario become line numbers.
std::vector<std::string> LinkActionsFrom(const std::vector<std::string>& replay_lines,
                                         const raft::sim::Script& script) {
    constexpr std::size_t kShortLineMax = 16;
    constexpr std::string_view kRunPrefix = "run ";
    std::vector<std::string> actions;
    std::size_t range_first = 0;  // The scenario lines of the last item; 0: it is no range.
    std::size_t range_last = 0;
    for (const std::string& line : replay_lines) {
        std::size_t matching_line = 0;
        for (const auto& script_line : script.lines) {
            const auto line_number = static_cast<std::size_t>(script_line.line_number);
            // Among duplicate lines, prefer the one that continues the range.
            if (line.size() <= kShortLineMax ||
                (matching_line > 0 && line_number != range_last + 1))
                continue;
            if (script_line.line_number > 0 && raft::sim::Print(script_line.command) == line)
                matching_line = line_number;
        }
        if (matching_line == 0) {
            actions.push_back(line.starts_with(kRunPrefix) ? line.substr(kRunPrefix.size()) : line);
            range_first = range_last = 0;
        } else if (range_first > 0 && matching_line == range_last + 1) {
            range_last = matching_line;
            actions.back() = std::to_string(range_first) + "-" + std::to_string(range_last);
        } else {
            range_first = range_last = matching_line;
            actions.push_back(std::to_string(matching_line));
        }
    }
    return actions;
}

// Whether `reopened` loaded and its cluster has the same `StateJson` as that of `run`.
bool ReachesSameState(const Run& run, const Result<Workspace>& reopened) {
    return reopened.ok() && StateJson(reopened.value().run().cluster()) == StateJson(run.cluster());
}

// The number that the current page has for a reader who takes no actions; 0: no page is shown.
std::size_t PageIn(const Run& run, const LoadedScript& script) {
    const raft::course::Narration narration = run.lesson().lesson_runner().CurrentNarration();
    if (narration.state == raft::course::Narration::State::kEnded) return kLinkLastPage;
    const auto waits_at = [&](std::size_t page) {
        const auto reopened =
            WorkspaceAt({.page = page, .in_side_run = narration.in_side_run}, script);
        return reopened.ok() && reopened.value().run().lesson().lesson_runner().page_end_line() ==
                                    run.lesson().lesson_runner().page_end_line();
    };
    if (narration.page == 0 || waits_at(narration.page)) return narration.page;
    // A user who went back and acted differently may have seen a page twice or skipped one.
    std::size_t page = narration.page_count;
    while (page > 0 && !waits_at(page)) page -= 1;
    return page;
}

// Completes `link` so that it reaches the state of `run` through `script`; nullopt if it cannot.
std::optional<Link> LinkFrom(const Run& run, Link link, const LoadedScript& script) {
    const raft::course::Narration narration = run.lesson().lesson_runner().CurrentNarration();
    link.page = PageIn(run, script);
    link.in_side_run = link.page > 0 && narration.in_side_run;
    if (link.page > 0 && ReachesSameState(run, WorkspaceAt(link, script))) return link;
    Link timed_link = link;
    timed_link.time = run.history().now();
    if (ReachesSameState(run, WorkspaceAt(timed_link, script))) return timed_link;
    if (script.script.lines.empty()) return std::nullopt;
    // Find the common prefix of the scenario's own actions and the user's.
    Run unmodified_run(script);
    if (link.page > 0) unmodified_run.GoToPage(link.page);
    if (link.page == 0) unmodified_run.document().FinishScript();
    const auto script_actions =
        ActionsTo(unmodified_run.history(), unmodified_run.history().cursor());
    const auto own_actions = ActionsTo(run.history(), run.history().cursor());
    std::size_t common_count = 0;
    while (common_count < std::min(script_actions.size(), own_actions.size()) &&
           script_actions[common_count]->position == own_actions[common_count]->position &&
           script_actions[common_count]->command == own_actions[common_count]->command) {
        common_count += 1;
    }
    const Position next_action_position = common_count < own_actions.size()
                                              ? own_actions[common_count]->position
                                              : run.history().position();
    Position start_position = unmodified_run.history().position();
    // `freely` releases held timers at the page, which is too early for a run that began after it.
    const bool releases_timers_later =
        link.in_side_run && unmodified_run.cluster().has_held_timers() &&
        (common_count == own_actions.size() || next_action_position > start_position ||
         !own_actions[common_count]->command.Is<raft::sim::ReleaseTimers>());
    if (link.page == 0 || common_count < script_actions.size() ||
        next_action_position < start_position || releases_timers_later) {
        link.after_action_count = common_count;
        start_position =
            common_count == 0 ? Position{} : own_actions[common_count - 1]->position_after;
    }
    link.actions = LinkActionsFrom(
        ScriptTo(run.history(), run.history().cursor(), {}, start_position), script.script);
    if (ReachesSameState(run, WorkspaceAt(link, script))) return link;
    return std::nullopt;
}

// Returns the link to the challenge of `run`, with everything that has happened since its start.
// The actions are spelled out, so that they can be replayed on another copy of the challenge.
std::optional<Link> LinkToAttempt(Run& run) {
    const auto& judge = run.document().judge();
    const auto start = judge ? judge->StartIn(run.history()) : std::nullopt;
    if (!start) return std::nullopt;
    const LoadedScript& script = run.script();
    auto link = script.kind == RunKind::kChallenge && IsAddress(script.path_or_id)
                    ? Result<Link>(Link{.script_url = script.path_or_id})
                    : ParseLink(script.challenge->link);
    if (!link.ok()) return std::nullopt;
    link.value().actions =
        LinkActionsFrom(ScriptTo(run.history(), run.history().cursor(), {}, *start), {});
    return link.value();
}

}  // namespace

Result<Link> LinkToCurrentState(Run& run) {
    using State = raft::course::Narration::State;
    // Between two pages, link to the next one.
    if (run.lesson().lesson_runner().CurrentNarration().state == State::kAnimating)
        run.lesson().NextPage();
    // Each candidate link is verified by replaying it, which costs as much as the run so far.
    constexpr raft::sim::EventId kEventsMax = 300'000;
    const raft::LocalizedText too_many_events = raft::FormatText(
        _("this run has too many events for a link, more than {most}; save it as a script instead"),
        {{"most", kEventsMax}});
    if (run.cluster().last_event() > kEventsMax) return Error{too_many_events};
    if (const auto attempt = LinkToAttempt(run)) return *attempt;
    Link link;
    const std::string& source = run.script().path_or_id;
    LoadedScript script = SandboxScript();
    if (auto builtin = LoadBuiltin(source); builtin.ok()) {
        link.scenario_id = source;
        script = std::move(builtin.value());
    } else if (const auto source_link = ParseLink(source);
               source.starts_with(kStoryPrefix) && source_link.ok()) {
        link.embedded_script = source_link.value().embedded_script;
        if (auto loaded = ScriptOf(link); loaded.ok()) script = std::move(loaded.value());
    } else if (IsAddress(source)) {
        link.script_url = source;
        script = run.script();
    } else if (!IsFreeRun(run.script().kind) && !run.script().source_text.empty()) {
        // The recipient lacks the file, and a list of actions would lack its texts.
        link.embedded_script = run.script().source_text;
        if (auto loaded = ScriptOf(link); loaded.ok()) script = std::move(loaded.value());
    }
    if (const auto found = LinkFrom(run, std::move(link), script)) return *found;
    link = {.actions = LinkActionsFrom(ScriptTo(run.history(), run.history().cursor()), {})};
    if (ReachesSameState(run, WorkspaceAt(link, SandboxScript()))) return link;
    return Error{too_many_events};
}

}  // namespace app::core
