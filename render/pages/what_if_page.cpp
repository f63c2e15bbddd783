// The what-if page: two runs side by side. The second is either the first with the user's added
// actions, or another branch.
//
// It covers the screen and shows copies, so the session is not affected. When the page closes, the
// session keeps the second run as a branch.
#include <algorithm>
#include <cmath>
#include <initializer_list>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "raft/course/what_if_title.h"
#include "raft/sim/cluster/diagnosis.h"
#include "raft/sim/events/what_if_run.h"
#include "raft/sim/history/history_queries.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/message_commands.h"
#include "render/actions/actions.h"
#include "render/actions/context_menu.h"
#include "render/dialogs/dialogs.h"
#include "render/pages/pages.h"
#include "render/panels/panels.h"
#include "render/picture/cluster_display.h"
#include "render/picture/log_row.h"
#include "render/picture/log_rules.h"
#include "render/picture/picture.h"
#include "render/state/form.h"

namespace render::views {

namespace {

using raft::sim::WhatIfRun;

// A place where the arrow keys stop before the runs diverge.
struct ForkStop {
    raft::sim::EventId event = 0;
    raft::LocalizedText text{};
    // Narration holds until the next text, but a milestone describes only this moment.
    std::optional<Micros> only_at{};
};

// Text and stops that are too costly to compute in every frame.
struct WhatIfPage {
    std::vector<ForkStop> stops{};
    std::string compared_branch_names{};  // The names that `difference_text` describes.
    std::string difference_text{};
    std::optional<std::string>
        write_differences{};    // `WriteDifferences`, while the runs stay finished.
    int last_drawn_frame = -2;  // The last frame in which the page was drawn.
};

// Returns the pages of the narration if there is one, or else the milestones.
std::vector<ForkStop> WhatIfStops(const View& view) {
    std::vector<ForkStop> stops;
    if (view.app_state.narration.state == Narration::State::kInactive) {
        for (const raft::sim::RunFact& fact : MilestonesOf(view).past())
            stops.push_back({fact.event, DescribeFact(fact).sentence, fact.at});
        return stops;
    }
    for (const raft::sim::Event& event : view.app_state.recent_events.major_events()) {
        if (!std::holds_alternative<raft::sim::SayEvent>(event.body)) continue;
        // A text and the question after it are one step.
        if (!stops.empty() && stops.back().event + 1 == event.id) stops.pop_back();
        stops.push_back({event.id, DescribeInAllLanguages(event)});
    }
    return stops;
}

const std::string& CurrentBranchName(const raft::sim::History& history) {
    return history.branches()[history.branch()].name;
}

// ---- One run ----

// Draws `text` centered in `bounds`, in a lesson's font size or smaller if it does not fit.
void SayLarge(const View& view, const std::string& text, const Rect& bounds, Color color) {
    constexpr float kLineHeight = 1.15F;
    TextStyle style{color, view.theme.font_size.title * 1.2F, FontKind::kSemiBold, Align::kCenter};
    const auto lines = [&] {
        return WrapLines(FontOf(view.fonts, style.font), style.size, text,
                         bounds.width() - 2 * view.theme.spacing.small);
    };
    const auto height_of = [&] {
        return static_cast<float>(lines().size()) * style.size * kLineHeight;
    };
    while (height_of() > bounds.height() && style.size > view.theme.font_size.tiny)
        style.size *= 0.9F;
    Vec2 at = bounds.center() - Vec2{0, (height_of() - style.size * kLineHeight) / 2};
    for (const std::string_view line : lines()) {
        WindowCanvas(view).Text(at, line, style);
        at.y += style.size * kLineHeight;
    }
}

// Returns the result of the latest client request since `since`, or an empty text.
std::string ClientOutcome(const View& view, Micros since) {
    const auto& requests = view.cluster.requests();
    const auto latest = std::find_if(requests.rbegin(), requests.rend(), [](const auto& request) {
        return !request.is_implicit_registration && !request.is_generated_load;
    });
    if (latest == requests.rend()) return {};
    const bool is_seen_waiting = latest->waiting() && view.Shows(raft::sim::ScreenPart::kClients);
    if (latest->created_at < since && !is_seen_waiting) return {};
    using enum raft::sim::RequestStatus;
    const MsgId text = latest->waiting()            ? _("{request}: no reply yet.")
                       : latest->status == kRefused ? _("{request}: rejected.")
                       : latest->status != kDone    ? _("{request}: not acknowledged.")
                       : !latest->read_mode         ? _("{request}: acknowledged.")
                       : latest->is_stale           ? _("{request}: stale value {value}.")
                                                    : _("{request}: returned {value}.");
    return view.translator.Say(
        text, {{"request", view.translator.Say(latest->Name())},
               {"value", latest->result_value.value_or(view.Say(_("(none)", "a value")))}});
}

// Returns the outcome in words, for an audience that cannot read the logs.
std::string OutcomeOf(const View& view, Micros since) {
    const raft::sim::Cluster& cluster = view.cluster;
    if (!cluster.violations().empty())
        return view.translator.Say(cluster.violations().front().detail);
    const std::string client_outcome = ClientOutcome(view, since);
    const std::string suffix = client_outcome.empty() ? "" : "\n" + client_outcome;
    const auto leader = cluster.leader();
    if (!leader) return view.Say(_("There is no leader.")) + suffix;
    if (IsSuperseded(cluster, cluster.server(*leader).node())) {
        return view.translator.Say(_("{server} leads only an outdated term."),
                                   {{"server", view.translator.Server(*leader)}}) +
               suffix;
    }
    const bool shows_commit = view.Shows(raft::sim::ScreenPart::kCommit);
    const raft::Index commit_index = cluster.server(*leader).node().commit_index();
    return view.translator.Say(shows_commit && commit_index > 0
                                   ? _("{server} is the leader, with commitIndex {index}.")
                                   : _("{server} is the leader."),
                               {{"server", view.translator.Server(*leader)},
                                {"index", std::to_string(commit_index)}}) +
           suffix;
}

// Draws the last entries of every server. Beside a cluster, the Logs view would have no room for
// any. With `favors_logs`, more entries matter more than their commands.
void DrawLogEnds(const View& view, const Rect& area, bool favors_logs) {
    const Theme& theme = view.theme;
    // Fewer columns keep the commands readable on a phone.
    const raft::Index max_columns = area.width() < 200 * theme.scale ? 3 : 5;
    const auto& servers = view.cluster.servers();
    ImguiCanvas canvas = WindowCanvas(view);
    const auto rows = static_cast<float>(servers.size() + 1);
    LogRowLayout row_layout{.row_pitch = std::min(area.height() / rows, 52 * theme.scale)};
    row_layout.cell_height = row_layout.row_pitch * 0.8F;
    const TextStyle name_style{theme.text,
                               Clamp(row_layout.cell_height, 1.0F, theme.font_size.large),
                               FontKind::kSemiBold};
    raft::Index last_index = max_columns - 1;
    float names_width = 0;
    for (const raft::sim::Server& server : servers) {
        last_index = std::max(last_index, server.node().log().last_index());
        names_width = std::max(
            names_width, canvas.MeasureText(view.translator.Server(server.id()), name_style).x);
    }
    names_width += theme.spacing.small;
    if (area.width() < 2 * names_width) return;
    constexpr float kTermColumnWidth = 15;
    const auto term_columns =
        static_cast<raft::Index>((area.width() - names_width) / (kTermColumnWidth * theme.scale));
    row_layout.column_count =
        std::min(last_index, favors_logs ? std::max(term_columns, max_columns) : max_columns);
    row_layout.first_index = last_index - row_layout.column_count + 1;
    FitColumns(row_layout, area.width() - names_width, theme);
    row_layout.top_left = {area.min.x + names_width,
                           area.center().y - row_layout.row_pitch * (rows / 2 - 1)};
    const float font_size = name_style.size * 0.8F;
    const Vec2 corner{row_layout.top_left.x, std::round(row_layout.top_left.y - font_size / 4)};
    DrawLogHeader(view, canvas, row_layout, last_index,
                  {{area.min.x, corner.y - font_size * 1.2F}, corner}, {corner.x, corner.x},
                  font_size);
    std::vector<PlacedLog> logs;
    for (const raft::sim::Server& server : servers) {
        logs.push_back({&server, row_layout});
        canvas.Text({area.min.x, row_layout.top_left.y + row_layout.cell_height / 2},
                    view.translator.Server(server.id()), name_style);
        row_layout.top_left.y += row_layout.row_pitch;
    }
    for (const PlacedLog& log : logs) DrawLog(view, canvas, log.server->node(), log.row_layout);
    if (const auto conflict = ConflictIn(view, row_layout.first_index, last_index))
        DrawConflict(view, canvas, *conflict, logs);
}

void DrawOneRun(const View& view, const char* id, const std::string& title, Color color,
                Micros since, const Rect& area, bool favors_logs) {
    const Theme& theme = view.theme;
    BeginPanel(id, area, theme.stage_fill);
    const float line_height = std::min(42 * theme.scale, area.height() / 6);
    Rect ring_area{area.min + Vec2{0, line_height}, area.max - Vec2{0, line_height * 1.2F}};
    SayLarge(view, title, {area.min, {area.max.x, ring_area.min.y}}, color);
    if (const auto bugs = view.cluster.options().node.bugs.List(); !bugs.empty()) {
        const Rect badge{ring_area.min, {ring_area.max.x, ring_area.min.y + line_height / 2}};
        WindowCanvas(view).FillRect(badge, 0, theme.alarm_soft);
        SayLarge(view,
                 view.translator.Say(
                     bugs.size() == 1 ? _("Bug injected: {names}") : _("Bugs injected: {names}"),
                     {{"names", raft::sim::BugNames(view.cluster.options(), ", ")}}),
                 badge, theme.alarm);
        ring_area.min.y = badge.max.y;
    }
    SayLarge(view, OutcomeOf(view, since), {{area.min.x, ring_area.max.y}, area.max},
             view.cluster.violations().empty() ? theme.text : theme.alarm);
    if (view.Shows(raft::sim::ScreenPart::kLogs)) {
        Rect logs_area = ring_area;
        ring_area.max.x = logs_area.min.x =
            area.min.x + area.width() * (favors_logs ? 0.44F : 0.58F);
        DrawLogEnds(view, logs_area.Inset(theme.spacing.small), favors_logs);
    }
    DrawRing(view, ring_area);
    EndPanel();
}

// ---- Both runs and the controls ----

// Returns the user's actions, which only the second run has; nullopt for any two branches other
// than a side run and its unchanged branch.
std::optional<std::vector<raft::sim::Command>> AddedActions(WhatIfRun& runs) {
    if (runs.other_branch() == nullptr) return runs.actions();
    const raft::sim::History& first = runs.original_history();
    if (!CurrentBranchName(first).starts_with(raft::course::kUnchangedBranchPrefix))
        return std::nullopt;
    const auto fork = raft::sim::DivergenceOf(first, first.branch(), runs.other_branch()->branch());
    if (!fork.left_actions.empty()) return std::nullopt;
    std::vector<raft::sim::Command> actions(fork.right_actions.size());
    std::ranges::transform(fork.right_actions, actions.begin(), &raft::sim::HistoryAction::command);
    return actions;
}

// After the fork, the first run need not be the original: it lacks the script's later pages, and a
// timer that the script holds can start an election in it.
std::string FirstTitle(const View& view, WhatIfRun& runs) {
    const raft::sim::History& first = runs.original_history();
    if (!AddedActions(runs)) return CurrentBranchName(first);
    if (!runs.diverged()) return view.Say(_("Original run"));
    const bool has_released_timers =
        !first.cluster().has_held_timers() &&
        std::ranges::any_of(first.branches()[first.branch()].actions, [&](const auto& action) {
            return action.command == raft::sim::Command(raft::sim::ReleaseTimers{}) &&
                   action.position.at >= runs.fork_time();
        });
    return view.Say(has_released_timers ? _("Without your action, timers released")
                                        : _("Without your action"));
}

std::string SecondTitle(const View& view, WhatIfRun& runs) {
    const auto actions = AddedActions(runs);
    return actions ? view.translator.Say(raft::course::WhatIfTitle(*actions))
                   : CurrentBranchName(*runs.other_branch());
}

// `view` holds the second run; `narration` is that of the underlying session.
void DrawBothRuns(const View& view, const Narration& narration, WhatIfRun& runs, const Rect& area) {
    using enum raft::sim::ScreenPart;
    // Draw them like a lesson's task: large, uncluttered, and a click opens a server's menu.
    AppState lesson_state = view.app_state;
    lesson_state.narration.kind = RunKind::kInset;
    lesson_state.narration.visible_parts = {kRing, kLogs, kTimers, kLinks, kVotes, kTerms, kCommit};
    // In a scenario, `show` only adds parts.
    const bool chooses_parts = HasLessonLayout(narration.kind) || !narration.slide.title.empty();
    if (chooses_parts && narration.visible_parts &&
        std::ranges::count(*narration.visible_parts, kRing) > 0)
        lesson_state.narration.visible_parts = narration.visible_parts;
    // A page of logs is about those, so they get most of the room, and clients none.
    const bool favors_logs = narration.visible_parts &&
                             std::ranges::count(*narration.visible_parts, kLogs) > 0 &&
                             std::ranges::count(*narration.visible_parts, kRing) == 0;
    if (!favors_logs) lesson_state.narration.visible_parts->push_back(kClients);
    const auto view_of = [&](const raft::sim::Cluster& cluster, bool allows_actions) {
        lesson_state.narration.state =
            allows_actions ? Narration::State::kTask : Narration::State::kWaiting;
        return View{view, cluster, lesson_state, view.translator, view.ui, view.intents};
    };
    Rect first_area = area;
    Rect second_area = area;
    // Stack them on a phone.
    float Vec2::*const split_axis = area.width() < area.height() ? &Vec2::y : &Vec2::x;
    first_area.max.*split_axis = area.center().*split_axis - view.theme.thin_stroke;
    second_area.min.*split_axis = area.center().*split_axis + view.theme.thin_stroke;
    WindowCanvas(view).FillRect(area.Inset(-view.theme.thin_stroke), 0, view.theme.border);
    const bool compares_branches = runs.other_branch() != nullptr;
    const Micros since = runs.diverged() ? runs.fork_time() : view.cluster.now();
    DrawOneRun(view_of(runs.original_history().cluster(), !runs.diverged()), "###original",
               FirstTitle(view, runs), view.theme.text_muted, since, first_area, favors_logs);
    DrawOneRun(view_of(view.cluster, !compares_branches), "###what-if", SecondTitle(view, runs),
               view.theme.accent, since, second_area, favors_logs);
}

// Returns when two branches diverge, and the first few actions on each after that.
std::string BranchDifference(const View& view, const raft::sim::History& left,
                             const raft::sim::History& right) {
    constexpr std::size_t kListedActionsMax = 3;
    const auto list = [&](const std::vector<raft::sim::HistoryAction>& actions) {
        std::string text = actions.empty() ? view.Say(_("No actions.")) : "";
        for (std::size_t i = 0; i < std::min(actions.size(), kListedActionsMax); ++i) {
            text += (i == 0 ? "" : " ") + view.translator.Say(SentenceOf(actions[i].command));
        }
        return actions.size() > kListedActionsMax ? text + " …" : text;
    };
    const auto fork = raft::sim::DivergenceOf(left, left.branch(), right.branch());
    return view.translator.Say(
        _("The branches diverge at {time}. {left}: {first} {right}: {second}"),
        {{"time", TimeText(fork.position.at)},
         {"left", CurrentBranchName(left)},
         {"first", list(fork.left_actions)},
         {"right", CurrentBranchName(right)},
         {"second", list(fork.right_actions)}});
}

// Returns the most important difference between the what-if run, in `view`, and `original`.
std::string WhatIfVerdict(const View& view, const raft::sim::Cluster& original) {
    const raft::sim::Cluster& what_if_cluster = view.cluster;
    if (what_if_cluster.violations().empty() != original.violations().empty()) {
        return view.Say(original.violations().empty()
                            ? _("Result: only the what-if run violates safety.")
                            : _("Result: only the run without your action violates safety."));
    }
    if (!what_if_cluster.leader()) {
        return view.Say(original.leader()
                            ? _("Result: only the run without your action has a leader.")
                            : _("Result: neither run has a leader."));
    }
    const raft::sim::Server& leader = what_if_cluster.server(*what_if_cluster.leader());
    const raft::Node& node = leader.node();
    Placeholders values{{"server", view.translator.Server(leader.id())},
                        {"term", std::to_string(node.current_term())},
                        {"index", std::to_string(node.commit_index())}};
    const auto say = [&](const MsgId& text) { return view.translator.Say(text, values); };
    if (!ReachesMajority(what_if_cluster.simulation(), leader.id())) {
        return say(original.leader() && ReachesMajority(original.simulation(), *original.leader())
                       ? _("Result: the latest leader reaches a majority only without your action.")
                       : _("Result: neither run has a current leader that reaches a majority."));
    }
    if (original.leader() != what_if_cluster.leader() ||
        original.server(leader.id()).node().current_term() != node.current_term())
        return say(_("Result: only in the what-if run is {server} the leader of term {term}."));
    for (const raft::sim::Server& server : original.servers()) {
        if (RoleOf(server) == DisplayRole::kLeader &&
            server.node().current_term() < node.current_term() &&
            what_if_cluster.Has(server.id()) &&
            RoleOf(what_if_cluster.server(server.id())) == DisplayRole::kFollower) {
            return view.translator.Say(_("Result: {server} is a follower. Without your action, it "
                                         "still acts as the leader of an old term."),
                                       {{"server", view.translator.Server(server.id())}});
        }
    }
    const raft::Index original_commit_index = original.server(leader.id()).node().commit_index();
    values.emplace_back("old", std::to_string(original_commit_index));
    return say(
        original_commit_index != node.commit_index()
            ? _("Result: the leader is the same, but its commitIndex is {index} instead of {old}.")
            : _("Result: the leader, term and commitIndex are the same, and {server} still reaches "
                "a majority."));
}

// Returns a line for each run that has committed writes which the other one has not.
std::string WriteDifferences(const View& view, WhatIfRun& runs) {
    constexpr std::size_t kListedWritesMax = 3;
    std::string lines;
    const auto add = [&](const MsgId& sentence, const std::string& branch,
                         const std::vector<std::string>& writes) {
        std::string list;
        for (std::size_t i = 0; i < std::min(writes.size(), kListedWritesMax); ++i)
            list += (i == 0 ? "" : view.Say(_(", "))) + writes[i];
        if (writes.size() > kListedWritesMax) {
            list = view.translator.Say(
                _("{writes} and {n} more"),
                {{"writes", list}, {"n", GroupDigits(writes.size() - kListedWritesMax)}});
        }
        if (writes.empty()) return;
        lines +=
            "\n" + view.translator.Say(
                       AddedActions(runs) ? sentence : _("Committed only in {branch}: {writes}."),
                       {{"branch", branch}, {"writes", list}});
    };
    const raft::sim::Cluster& first = runs.original_history().cluster();
    add(_("Committed only without your action: {writes}."),
        CurrentBranchName(runs.original_history()),
        WritesCommittedOnlyIn(first, runs.alternative_cluster()));
    add(_("Committed only in the what-if run: {writes}."), SecondTitle(view, runs),
        WritesCommittedOnlyIn(runs.alternative_cluster(), first));
    return lines;
}

// Tells the rounds with which a step has ended; empty if there are none.
std::string CaptionOfBothRuns(const View& view, const WhatIfRun& runs) {
    const std::string original_text = view.translator.Say(runs.step_sentences()[0]);
    const std::string alternative_text = view.translator.Say(runs.step_sentences()[1]);
    const auto line = [&](const MsgId& text, const std::string& event) {
        return event.empty() ? "" : view.translator.Say(text, {{"event", event}});
    };
    if (original_text == alternative_text) return line(_("Both runs: {event}"), original_text);
    return line(_("Without your action: {event}"), original_text) +
           (original_text.empty() || alternative_text.empty() ? "" : "\n") +
           line(_("What-if run: {event}"), alternative_text);
}

std::string WhatIfCaption(const View& view, WhatIfRun& runs, WhatIfPage& page) {
    if (runs.out_of_memory())
        return view.Say(_("Playback stopped: a run reached the memory limit."));
    if (!runs.finished()) {
        page.write_differences.reset();
    } else if (!page.write_differences) {
        page.write_differences = WriteDifferences(view, runs);
    }
    const raft::sim::History* const other_history = runs.other_branch();
    if (!AddedActions(runs)) {
        const std::string names = CurrentBranchName(runs.original_history()) + view.Say(_(", ")) +
                                  CurrentBranchName(*other_history);
        if (std::exchange(page.compared_branch_names, names) != names)
            page.difference_text = BranchDifference(view, runs.original_history(), *other_history);
        return page.difference_text + page.write_differences.value_or("");
    }
    if (runs.diverged()) {
        if (runs.awaits_prediction()) {
            std::string text =
                view.Say(_("Predict: how will the two runs differ? Then press → to find out."));
            if (!view.cluster.has_held_timers()) return text;
            return text + "\n" + view.Say(_("Timers stay held until the recorded run ends."));
        }
        if (runs.finished())
            return WhatIfVerdict(view, runs.original_history().cluster()) + *page.write_differences;
        if (other_history != nullptr) return {};
        if (!runs.playing()) return CaptionOfBothRuns(view, runs);
        // A step is too brief for the note below to be read.
        if (runs.stepping()) return {};
        return view.Say(
            _("Later actions of the recorded run are repeated in both runs where possible."));
    }
    for (auto stop = page.stops.rbegin(); stop != page.stops.rend(); ++stop) {
        if (stop->event > view.cluster.last_event()) continue;
        if (stop->only_at && *stop->only_at != view.cluster.now()) break;
        return view.translator.Say(stop->text);
    }
    return {};
}

// Adds the clock, with a slider for choosing times between the arrow keys' stops.
void AddForkChooser(Form& form, WhatIfRun& runs) {
    constexpr std::size_t kLastStep = 1000;
    const Micros now = runs.alternative_cluster().now();
    const Micros start = runs.original_history().StartOf(runs.source_cursor().branch).at;
    const Micros duration = runs.source_cursor().position.at - start;
    if (runs.diverged() || duration <= 0 || !form.view.shows_controls)
        return form.Paragraph(TimeText(now), {.is_strong = true, .width = 120});
    const double step_duration = static_cast<double>(duration) / kLastStep;
    const auto step =
        static_cast<std::size_t>(std::lround(static_cast<double>(now - start) / step_duration));
    const std::optional<SliderMove> move = form.Slider(_("Time"), step, kLastStep, TimeText(now));
    if (!move || move->step == step) return;
    form.view.PostIntent(SteerWhatIf{
        .kind = SteerWhatIf::Kind::kSeek,
        .at_us = start + std::llround(static_cast<double>(move->step) * step_duration)});
}

void Steer(const View& view, const WhatIfPage& page, SteerWhatIf::Kind kind) {
    SteerWhatIf request{kind};
    for (const ForkStop& stop : page.stops) request.stop_event_ids.push_back(stop.event);
    view.PostIntent(std::move(request));
}

void AddWhatIfControls(Form& form, WhatIfRun& runs, const WhatIfPage& page) {
    const bool compares_branches = runs.other_branch() != nullptr;
    const MsgId back_label = compares_branches      ? _("← Replay")
                             : runs.can_step_back() ? _("← Back")
                             : runs.diverged()      ? _("← Undo")
                                                    : _("← Earlier");
    const MsgId forward_label = !runs.diverged()                       ? _("Later →")
                                : runs.playing() && !runs.stepping()   ? _("Pause", "what if")
                                : compares_branches || runs.finished() ? _("Continue →")
                                                                       : _("Step →");
    form.Split({320, 0});
    if (form.Button(back_label, {.share = 0.5F, .id = "what-if-back"}))
        Steer(form.view, page, SteerWhatIf::Kind::kBack);
    if (form.Button(forward_label, {.share = 0.5F, .id = "what-if-on"}))
        Steer(form.view, page, SteerWhatIf::Kind::kForward);
    form.NextPart();
    AddForkChooser(form, runs);
    form.EndSplit();
}

// Adds the texts that the picture has, for a screen reader. `view` holds the second run.
void AddWhatIfTexts(Form& form, const View& view, WhatIfRun& runs, const std::string& caption) {
    const Micros since = runs.diverged() ? runs.fork_time() : view.cluster.now();
    const View first_view{view,           runs.original_history().cluster(),
                          view.app_state, view.translator,
                          view.ui,        view.intents};
    const ParagraphStyle style{.is_announced = !runs.playing()};
    form.Heading(FirstTitle(view, runs));
    form.Paragraph(OutcomeOf(first_view, since), style);
    form.Heading(SecondTitle(view, runs));
    form.Paragraph(OutcomeOf(view, since), style);
    form.Paragraph(caption, style);
}

// Handles the keys of the buttons, including those of a presentation remote.
void HandleSteeringKeys(const View& view, const WhatIfPage& page) {
    if (view.ui.menu_popup_opened || !view.ui.dialogs.empty()) return;
    const auto steer_on = [&](std::initializer_list<ImGuiKey> keys, SteerWhatIf::Kind kind) {
        if (std::ranges::any_of(keys, [](ImGuiKey key) { return ImGui::IsKeyPressed(key, false); }))
            Steer(view, page, kind);
    };
    steer_on({ImGuiKey_LeftArrow, ImGuiKey_PageUp, ImGuiKey_UpArrow}, SteerWhatIf::Kind::kBack);
    steer_on({ImGuiKey_RightArrow, ImGuiKey_PageDown, ImGuiKey_DownArrow},
             SteerWhatIf::Kind::kForward);
    steer_on({ImGuiKey_Space}, SteerWhatIf::Kind::kPlayOrPause);
}

// Redirects commands to the second run, so that they never reach the session.
void RedirectToWhatIf(const View& view, const Intent& intent) {
    if (intent.Is<ToggleTheme>()) return view.PostIntent(intent);
    const auto* const command = intent.As<raft::sim::Command>();
    if (command == nullptr || KindOf(*command) > raft::sim::CommandKind::kSilentAction) {
        view.ui.toast_text = view.Say(_("This is not available on the what-if page."));
        return;
    }
    view.PostIntent(SteerWhatIf{.command = *command});
    view.ui.selected_target = {};
}

}  // namespace

void DrawWhatIf(const View& view, const Rect& area) {
    const Vec2 screen = area.max;
    UiState& ui = view.ui;
    if (view.app_state.what_if == nullptr) return;
    WhatIfRun& runs = *view.app_state.what_if;
    auto& page = view.SessionViewState<WhatIfPage>();
    if (page.last_drawn_frame + 1 < ImGui::GetFrameCount()) page = {.stops = WhatIfStops(view)};
    page.last_drawn_frame = ImGui::GetFrameCount();

    RecentEvents no_events;
    const AppState app_state{.history = runs.original_history(), .recent_events = no_events};
    std::vector<Intent> intents;
    const View second_view{view,   runs.alternative_cluster(), app_state, view.translator, ui,
                           intents};
    const Theme& theme = view.theme;
    const float unit = std::min(theme.scale, screen.y / 400);
    const bool has_bar = runs.other_branch() == nullptr && screen.y >= 450 * theme.scale;
    const Rect action_bar{
        area.min, {screen.x, area.min.y + (has_bar ? ActionBarHeight(second_view, screen.x) : 0)}};
    // In a narrow form, the slider is below the buttons.
    const bool is_narrow = screen.x < (Form::kSplitWidthMin + 48) * theme.scale;
    const Rect controls_row{{0, screen.y - (is_narrow ? 108.0F : 62.0F) * theme.scale}, screen};
    const Rect hint_area{{0, controls_row.min.y - (runs.diverged() ? 0 : 22) * unit},
                         {screen.x, controls_row.min.y}};
    const Rect stage{{0, action_bar.max.y}, {screen.x, controls_row.min.y - 72 * unit}};
    const std::string caption = WhatIfCaption(second_view, runs, page);
    ShowForm(view, {"what-if", controls_row}, [&](Form& form) {
        const bool is_html = !form.DrawnArea(0);
        if (is_html) AddWhatIfTexts(form, second_view, runs, caption);
        AddWhatIfControls(form, runs, page);
    });
    HandleSteeringKeys(view, page);
    DrawMenu(second_view);
    if (action_bar.height() > 0) DrawActionBar(second_view, action_bar);
    DrawBothRuns(second_view, view.app_state.narration, runs, stage);
    SayLarge(view, caption, {{0, stage.max.y}, {screen.x, hint_area.min.y}},
             runs.awaits_prediction() ? theme.accent
             : runs.playing()         ? theme.text_muted
                                      : theme.text);
    if (!runs.diverged())
        SayLarge(view, view.Say(_("Choose a moment, then take an action to see what it changes.")),
                 hint_area, theme.accent);
    if (ui.top_dialog() == Dialog::kOptions) DrawOptionsDialog(second_view, screen);
    HandleWhatIfKeys(second_view);
    for (const Intent& intent : intents) RedirectToWhatIf(view, intent);
    ui.hovered_target = {};
    ui.needs_another_frame = ui.needs_another_frame || runs.playing();
}

}  // namespace render::views
