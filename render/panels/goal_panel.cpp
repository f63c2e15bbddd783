// The Goal tab of a challenge: the goal's text and table, how the attempt stands, and the hints.
#include <algorithm>
#include <string>
#include <utility>

#include "raft/base/text.h"
#include "raft/course/challenges/challenge_judge.h"
#include "render/panels/panels.h"
#include "render/picture/logs/log_scene.h"
#include "render/state/form.h"

namespace render::views {

namespace {

using raft::course::Challenge;
using raft::course::GoalTable;
using raft::course::Standing;
using LogItems = std::vector<raft::sim::LogItem>;

struct GoalState {
    bool was_shown = false;
    std::size_t goal_index = 0;
    std::size_t first_action_count = 0;  // When that goal was first shown.
    std::size_t hint_number = 0;         // Of the hint that is shown, from 1; 0 for none.
    raft::LocalizedText shown_message{};
};

// ---- The table ----

// Sizes in unscaled pixels.
constexpr float kGoalNameWidth = 52;  // With the check mark.
constexpr float kGoalHeaderHeight = 16;
constexpr float kGoalRowPitchMin = 17;
constexpr float kGoalRowPitchMax = 34;
constexpr float kGoalColumnPitchMax = 60;

// Returns the terms of the first `count` entries of a server, with 0 for one in a snapshot.
LogItems ActualTerms(const raft::sim::Cluster& cluster, raft::NodeId server, std::size_t count) {
    LogItems terms;
    if (!cluster.Has(server)) return terms;
    const raft::Log& log = cluster.server(server).node().log();
    for (raft::Index index = 1; index <= std::min<raft::Index>(count, log.last_index()); ++index)
        terms.push_back({index < log.first_index() ? 0 : log.At(index).term});
    return terms;
}

// Draws `items` from `first_cell` on, and frames the one that is `missing_entry`.
void DrawItems(const Theme& theme, Canvas& canvas, const LogItems& items, const Rect& first_cell,
               raft::EntryId missing_entry) {
    for (std::size_t i = 0; i < items.size(); ++i) {
        const Vec2 offset{first_cell.width() * static_cast<float>(i), 0};
        const Rect cell = Rect{first_cell.min + offset, first_cell.max + offset}.Inset(theme.scale);
        const auto& [term, entry] = items[i];
        // A term alone stays as large as a name, even in a low cell.
        const CellFonts fonts{.size = std::min(theme.font_size.small, cell.width())};
        if (entry) {
            DrawPlainEntry(canvas, theme, term, raft::sim::PrintEntryContent(*entry), cell);
        } else if (term != 0) {
            DrawEntry(canvas, theme, {.term = term, .has_outline = false}, cell, fonts);
        }
        if (raft::EntryId{term, i + 1} == missing_entry)
            canvas.StrokeRect(cell, theme.corner_radius, {theme.alarm, theme.thick_stroke});
    }
}

// In pixels.
struct Columns {
    float indent = 0;
    float pitch = 0;
};

// Returns the columns of the logs above the table, so that the eye can follow one index down.
Columns PreferredColumns(const View& view, Canvas& metrics) {
    const Rect& logs = view.ui.layout.logs;
    LogMotion still;
    const bool is_below_logs =
        logs.height() > 0 && !view.ui.bare_layout && UpperSideView(view.ui) == ViewById("logs");
    if (const auto scene = is_below_logs ? LogSceneOf(view, metrics, logs, still) : std::nullopt) {
        return {scene->entries_left() - logs.min.x - view.theme.spacing.large,
                scene->row.column_pitch};
    }
    return {kGoalNameWidth * view.theme.scale, kGoalColumnPitchMax * view.theme.scale};
}

// Where the logs have no panel of their own, they are drawn to the left of the goal's.
void DrawTable(const View& view, Canvas& canvas, const GoalTable& table, const Rect& area) {
    const Theme& theme = view.theme;
    const bool shows_logs = view.ui.layout.is_compact;
    std::size_t column_count = 0;
    for (const raft::sim::Predicate& row : table)
        column_count = std::max(column_count, row.log.size());
    // One more column shows a log that has become too long.
    const std::size_t log_column_count = shows_logs ? column_count + 1 : 0;
    const float gap = shows_logs ? theme.spacing.medium : 0;
    const Columns preferred = PreferredColumns(view, canvas);
    const Vec2 corner = area.min + Vec2{preferred.indent, kGoalHeaderHeight * theme.scale};
    const Vec2 pitch{
        std::min((area.max.x - corner.x - gap) /
                     static_cast<float>(std::max<std::size_t>(column_count + log_column_count, 1)),
                 preferred.pitch),
        (area.max.y - corner.y) / static_cast<float>(table.size())};
    const Vec2 goal_offset{pitch.x * static_cast<float>(log_column_count) + gap, 0};

    const float header_y = (area.min.y + corner.y) / 2;
    TextStyle header{theme.text_muted, theme.font_size.tiny};
    if (shows_logs) {
        canvas.Text({corner.x, header_y}, view.Say(_("Now", "the logs, beside their goal")),
                    header);
        canvas.Text({corner.x + goal_offset.x, header_y}, view.Say(_("Goal")), header);
        const float x = corner.x + goal_offset.x - gap / 2;
        canvas.Line({x, area.min.y}, {x, area.max.y}, {theme.border, theme.thin_stroke});
    }
    header.align = Align::kCenter;
    for (std::size_t i = 0; i < column_count && !shows_logs; ++i) {
        canvas.Text({corner.x + pitch.x * (static_cast<float>(i) + 0.5F), header_y},
                    std::to_string(i + 1), header);
    }

    Vec2 at = corner;
    for (const raft::sim::Predicate& row : table) {
        const float y = at.y + pitch.y / 2;
        const float mark_size = 11 * theme.scale;
        DrawEllipsized(canvas, {area.min.x, y}, view.translator.Server(row.server),
                       {theme.text, theme.font_size.small, FontKind::kSemiBold},
                       corner.x - area.min.x - 1.5F * mark_size);
        if (raft::course::MatchesRow(view.cluster, row))
            DrawIcon(canvas, Icon::kCheck, {corner.x - mark_size, y}, mark_size, theme.success);
        DrawItems(theme, canvas, ActualTerms(view.cluster, row.server, log_column_count),
                  {at, at + pitch}, {});
        const Vec2 goal_at = at + goal_offset;
        DrawItems(theme, canvas, row.log, {goal_at, goal_at + pitch},
                  view.app_state.standing->dead_end.entry);
        if (row.log.empty()) {
            canvas.Text({goal_at.x + theme.spacing.tight, y}, view.Say(_("empty", "a log")),
                        {theme.text_muted, theme.font_size.small});
        }
        at.y += pitch.y;
    }
}

// For a screen reader.
std::string DescribeTable(const View& view, const GoalTable& table) {
    return raft::Join(table, " ", [&](const raft::sim::Predicate& row) {
        return view.translator.Say(raft::course::MatchesRow(view.cluster, row)
                                       ? _("{server} needs {log}, and has that.")
                                       : _("{server} needs {log}."),
                                   {{"server", view.translator.Server(row.server)},
                                    {"log", raft::sim::PrintLogItems(row.log)}});
    });
}

void AddTable(Form& form, const GoalTable& table) {
    // For a message of two lines, and the links. A class needs the table more.
    const float reserved_height = form.view.ui.layout.is_presentation ? 24 : 70;
    if (table.empty()) return;
    const View& view = form.view;
    const float scale = view.theme.scale;
    const auto row_count = static_cast<float>(table.size());
    const float rows_height = Clamp(form.room().y / scale - reserved_height - kGoalHeaderHeight,
                                    kGoalRowPitchMin * row_count, kGoalRowPitchMax * row_count);
    form.Picture(
        {.size = {form.room().x, (kGoalHeaderHeight + rows_height) * scale},
         .description = DescribeTable(view, table),
         .draw = [&](Canvas& canvas, const Rect& area) { DrawTable(view, canvas, table, area); }});
    form.NewLine();
}

// ---- The texts and the buttons ----

struct Message {
    raft::LocalizedText text{};
    Ink ink = Ink::kMuted;
};

// Returns the one message that matters most now.
Message MessageOf(const View& view, const GoalState& state) {
    const Standing& standing = *view.app_state.standing;
    const std::vector<Challenge::Goal>& goals = view.app_state.challenge->goals;
    const Challenge::Goal& goal = goals[state.goal_index];
    switch (standing.state) {
        case Standing::State::kSolved:
            return {raft::sim::JoinSentences(_("Solved."), goal.feedback), Ink::kGood};
        case Standing::State::kLost:
        case Standing::State::kForbidden:
            return {standing.dead_end.reason, Ink::kBad};
        case Standing::State::kOtherStart:
            return {standing.dead_end.reason, Ink::kText};
        case Standing::State::kOpen:
            break;
    }
    // The ticks alone would suggest that nothing is missing.
    if (!goal.table.empty() && raft::course::MatchesTable(view.cluster, goal.table))
        return {raft::FormatText(_("Not yet: {why}."), {{"why", standing.shortfall}}), Ink::kText};
    if (standing.action_count > 0 || view.ui.layout.is_presentation) return {};
    const MsgId how_to_act =
        view.ui.is_touch_input
            ? _("Tap a server to act on it. Time stands still until Play or Step.")
            : _("Click a server to act on it. Time stands still until Play or Step.");
    if (!view.cluster.has_held_timers()) return {how_to_act};
    return {raft::sim::JoinSentences(
        how_to_act, _("A server whose timer is held times out only if you force it to."))};
}

// Returns the built-in challenge after the one on screen, or null.
const Scenario* NextChallenge(const AppState& app_state) {
    for (const Topic& topic : app_state.topics) {
        const std::vector<std::size_t>& indexes = topic.scenario_indexes;
        for (std::size_t i = 0; i + 1 < indexes.size(); ++i) {
            if ("#" + app_state.scenarios[indexes[i]].id == app_state.challenge->link)
                return &app_state.scenarios[indexes[i + 1]];
        }
    }
    return nullptr;
}

// Adds the goal's text, the button that shows one hint after another, and that hint.
void AddGoalText(Form& form, GoalState& state) {
    constexpr float kHintButtonWidth = 92;
    const AppState& app_state = form.view.app_state;
    const std::vector<Challenge::Goal>& goals = app_state.challenge->goals;
    const Challenge::Goal& goal = goals[state.goal_index];
    const bool has_hints = !goal.hints.empty();
    form.Paragraph(
        goals.size() == 1
            ? goal.text
            : raft::FormatText(
                  _("Goal {n} of {all}: {text}"),
                  {{"n", state.goal_index + 1}, {"all", goals.size()}, {"text", goal.text}}),
        {.is_strong = true,
         .is_small = true,
         .is_announced = true,
         .width = has_hints ? -kHintButtonWidth : 0});
    const FormText label =
        state.hint_number == goal.hints.size()
            ? FormText(_("Hide hint"))
            : raft::FormatText(_("Hint {n} of {all}"),
                               {{"n", state.hint_number + 1}, {"all", goal.hints.size()}});
    if (has_hints && form.Button(label, {.is_link = true, .id = "hint"}))
        state.hint_number = (state.hint_number + 1) % (goal.hints.size() + 1);
    form.NewLine();
    if (state.hint_number > 0)
        form.Paragraph(goal.hints[state.hint_number - 1], {.is_small = true, .is_announced = true});
}

void AddLinks(Form& form) {
    const View& view = form.view;
    const AppState& app_state = view.app_state;
    const Standing::State standing = app_state.standing->state;
    if (standing == Standing::State::kLost &&
        form.Button(_("Back to the mistake"), {.is_link = true}))
        view.PostIntent(GoBackToMistake{});
    if (IsEmbedded(view.ui)) return;
    if (standing == Standing::State::kSolved) {
        const Scenario* const next = NextChallenge(app_state);
        if (next != nullptr && form.Button(_("Next challenge"), {.is_link = true}))
            view.PostIntent(OpenScenario{next->id});
        if (app_state.can_copy_links && form.Button(_("Copy link"), {.is_link = true}))
            Perform(view, Action::kCopyLink);
        return;
    }
    const std::string& number = app_state.challenge->taught_in_lesson;
    const auto lesson = std::ranges::find(app_state.scenarios, number, &Scenario::lesson_number);
    if (!number.empty() && lesson != app_state.scenarios.end() &&
        form.Button(raft::FormatText(_("Lesson {n} helps"), {{"n", number}}), {.is_link = true}))
        view.PostIntent(OpenScenario{.path = lesson->id, .is_on_top = true});
}

void DescribeGoal(Form& form) {
    const View& view = form.view;
    const Standing& standing = *view.app_state.standing;
    const std::vector<Challenge::Goal>& goals = view.app_state.challenge->goals;
    const std::size_t index = std::min(standing.met_goal_count, goals.size() - 1);
    auto& state = view.ScriptViewState<GoalState>();
    if (!state.was_shown || state.goal_index != index) {
        state = {true, index, standing.action_count};
        form.ScrollHere();
    }
    if (index > 0 && standing.action_count <= state.first_action_count) {
        form.Paragraph(
            raft::sim::JoinSentences(raft::FormatText(_("Goal {n} is met."), {{"n", index}}),
                                     goals[index - 1].feedback),
            {.ink = Ink::kGood, .is_small = true, .is_announced = true});
    }
    AddGoalText(form, state);
    AddTable(form, goals[index].table);
    const Message message = MessageOf(view, state);
    // On a phone, it would be below the visible part.
    if (std::exchange(state.shown_message, message.text) != message.text &&
        standing.state != Standing::State::kOpen)
        form.ScrollHere();
    form.Paragraph(message.text, {.ink = message.ink, .is_small = true, .is_announced = true});
    AddLinks(form);
}

}  // namespace

void DrawGoal(const View& view, const Rect& area) {
    BeginPanel("###goal", area, view.theme.panel_fill);
    ShowForm(view, {"goal", area}, DescribeGoal);
    EndPanel();
}

}  // namespace render::views
