// The status strip and the dialog of the two games.
//
// In the challenge, the dialog lists the rules that stopped the player's attacks. In the
// missing-rule game, it lists the rules to choose from.
#include <algorithm>
#include <array>
#include <string>
#include <vector>

#include "raft/course/referee.h"
#include "raft/sim/script/bug_table.h"
#include "render/views/actions.h"
#include "render/views/views.h"

namespace render::views {

namespace {

using raft::Bug;
using raft::sim::BugTopic;

MsgId TitleOf(BugTopic topic) {
    switch (topic) {
        case BugTopic::kVotes:
            return _("Elections");
        case BugTopic::kLogs:
            return _("Logs and persistence");
        case BugTopic::kCommit:
            return _("Commit");
        case BugTopic::kClients:
            return _("Clients");
        case BugTopic::kMembers:
            return _("Membership changes");
    }
    RAFT_CHECK(false);
}

// ---- Status strip text ----

std::string ChallengeStatus(const View& view) {
    const Game& game = view.app_state.game;
    if (!view.cluster.violations().empty())
        return view.Say(
            _("A safety property was violated. This is a bug in Raftarium: please save the run and "
              "report it."));
    std::string scoring_text = view.Say(
        _("You score a point for each rule without which your faults would violate safety."));
    if (game.prevented_violations.empty()) return scoring_text;
    return view.translator.Say(_("{score} Latest: {rule}"),
                               {{"score", scoring_text},
                                {"rule", raft::sim::SpecOf(game.prevented_violations.back().bug)
                                             .correct_rule_text.In(view.ui.language)}});
}

constexpr MsgId kPenaltyRule = _(
    "Each fault that you inject, setting that you change and wrong guess adds 1. Lower is better.");

std::string LastGuess(const View& view) {
    const Game& game = view.app_state.game;
    return view.translator.Say(
        _("Wrong guess. The servers follow this rule: {rule}"),
        {{"rule",
          raft::sim::SpecOf(game.wrong_guesses.back()).correct_rule_text.In(view.ui.language)}});
}

std::string HiddenBugStatus(const View& view) {
    const Game& game = view.app_state.game;
    return view.translator.Say(
        _("Score: {n}. {explanation}"),
        {{"n", std::to_string(game.fault_count)}, {"explanation", view.Say(kPenaltyRule)}});
}

std::string ButtonOf(const View& view) {
    const Game& game = view.app_state.game;
    if (game.kind == Game::Kind::kMissing) {
        return view.Say(game.found_bug ? _("Explanation") : _("Guess the rule"));
    }
    return view.translator.Say(_("Score: {n} of {all} rules"),
                               {{"n", std::to_string(game.prevented_violations.size())},
                                {"all", std::to_string(game.discoverable_rule_count)}});
}

// ---- The dialog ----

struct GameDialog {
    float content_height = 0;  // Content height in unscaled pixels; 0 until first drawn.
};

void DrawStopped(TextColumn& column, std::size_t index) {
    const View& view = column.view;
    const Theme& theme = view.theme;
    const Game::PreventedViolation& prevented_violation =
        view.app_state.game.prevented_violations[index];
    column.AddParagraph(
        raft::sim::SpecOf(prevented_violation.bug).correct_rule_text.In(view.ui.language),
        FontKind::kSemiBold, theme.font_size.body, theme.text);
    column.AddParagraph(
        view.translator.Say(
            _("Without this rule: {violation}."),
            {{"violation", view.translator.Say(prevented_violation.violation_detail)}}),
        FontKind::kRegular, theme.font_size.small, theme.text_muted);
    const Vec2 link_position = column.cursor + Vec2{0, theme.font_size.small * 0.8F};
    if (TextLink(view, ("###see-" + std::to_string(index)).c_str(),
                 view.Say(_("Replay without it")), link_position,
                 {theme.accent, theme.font_size.small, FontKind::kSemiBold})
            .clicked) {
        view.PostIntent(ReplayWithoutRule{index});
        view.ui.Close(Dialog::kGame);
    }
    column.cursor.y += theme.font_size.small * 1.6F + theme.spacing.medium;
}

void DrawAllStopped(TextColumn& column) {
    const View& view = column.view;
    const Theme& theme = view.theme;
    const Game& game = view.app_state.game;
    column.AddParagraph(
        view.Say(
            _("Your actions are replayed with one rule removed at a time. If a replay violates a "
              "safety property, that rule prevented the violation, and you score a point for it.")),
        FontKind::kRegular, theme.font_size.small, theme.text_muted);
    column.cursor.y += theme.spacing.medium;
    for (std::size_t i = game.prevented_violations.size(); i-- > 0;) DrawStopped(column, i);
}

// Draws a rule as a clickable guess, or checked off if the cluster is known to obey it.
void DrawGuess(TextColumn& column, Bug bug) {
    const View& view = column.view;
    const Theme& theme = view.theme;
    const auto& wrong_guesses = view.app_state.game.wrong_guesses;
    const bool is_ruled_out =
        std::find(wrong_guesses.begin(), wrong_guesses.end(), bug) != wrong_guesses.end();
    const std::string text = raft::sim::SpecOf(bug).correct_rule_text.In(view.ui.language);
    const float pad = theme.spacing.small;
    const float left = 2.5F * pad;
    const float text_width = column.width - left - pad;
    const float box_height =
        WrappedHeight(view, text, FontKind::kRegular, theme.font_size.body, text_width) +
        1.5F * pad;
    const Rect box{column.cursor, column.cursor + Vec2{column.width, box_height}};
    const std::string id = std::string("###name-") + raft::sim::BugName(bug);
    if (InvisibleButtonAt(id.c_str(), box) && !is_ruled_out) view.PostIntent(GuessMissingRule{bug});
    ImguiCanvas canvas = WindowCanvas(view);
    if (ImGui::IsItemHovered() && !is_ruled_out)
        canvas.FillRect(box, theme.corner_radius, theme.hover_fill);
    DrawWrappedText(view, column.cursor + Vec2{left, 0.75F * pad}, text, FontKind::kRegular,
                    theme.font_size.body, is_ruled_out ? theme.text_muted : theme.text, text_width);
    if (is_ruled_out) {
        const float y = column.cursor.y + 0.75F * pad + theme.font_size.body * 0.6F;
        DrawIcon(canvas, Icon::kCheck, {column.cursor.x + left / 2, y}, theme.font_size.small,
                 theme.success);
    }
    column.cursor.y += box_height;
}

void DrawGuesses(TextColumn& body) {
    const View& view = body.view;
    const Theme& theme = view.theme;
    body.AddMutedParagraph(
        view.Say(_("Every server ignores one of these rules. Select the one that you suspect.")));
    body.AddMutedParagraph(HiddenBugStatus(view));
    if (!view.app_state.game.wrong_guesses.empty()) {
        body.AddParagraph(LastGuess(view), FontKind::kSemiBold, theme.font_size.body, theme.accent);
    }
    body.cursor.y += theme.spacing.small;
    const float gap = theme.spacing.large;
    const float column_width = (body.width - gap) / 2;
    std::array<TextColumn, 2> columns{
        {{view, body.cursor, column_width},
         {view, body.cursor + Vec2{column_width + gap, 0}, column_width}}};
    for (const BugTopic topic : {BugTopic::kVotes, BugTopic::kLogs, BugTopic::kCommit,
                                 BugTopic::kClients, BugTopic::kMembers}) {
        // Use the shorter column.
        TextColumn& column = columns[0].cursor.y <= columns[1].cursor.y ? columns[0] : columns[1];
        column.cursor.y += theme.spacing.small;
        column.AddParagraph(view.Say(TitleOf(topic)), FontKind::kSemiBold, theme.font_size.small,
                            theme.accent);
        for (const raft::sim::BugSpec& spec : raft::sim::BugSpecs()) {
            if (spec.topic == topic && raft::sim::CanBeHidden(spec.bug))
                DrawGuess(column, spec.bug);
        }
    }
    body.cursor.y = std::max(columns[0].cursor.y, columns[1].cursor.y);
}

// Draws the rule that was found, the consequence of omitting it, and the follow-up buttons.
void DrawFoundRule(TextColumn& column) {
    const View& view = column.view;
    const Theme& theme = view.theme;
    const Game& game = view.app_state.game;
    column.AddParagraph(raft::sim::SpecOf(*game.found_bug).correct_rule_text.In(view.ui.language),
                        FontKind::kSemiBold, theme.font_size.title, theme.success);
    column.cursor.y += theme.spacing.small;
    const auto& scenarios = view.app_state.scenarios;
    const auto found_scenario =
        std::find_if(scenarios.begin(), scenarios.end(), [&](const Scenario& scenario) {
            return scenario.lesson_number.empty() &&
                   !scenario.topic_and_misconception_codes.empty() &&
                   scenario.topic_and_misconception_codes.front() ==
                       raft::sim::BugName(*game.found_bug);
        });
    if (found_scenario != scenarios.end()) {
        column.AddParagraph(found_scenario->summary.In(view.ui.language), FontKind::kRegular,
                            theme.font_size.body, theme.text);
    }
    column.cursor.y += theme.spacing.large;
    column.AddParagraph(ResultOf(game, view.translator), FontKind::kRegular, theme.font_size.body,
                        theme.text);
    column.AddMutedParagraph(view.Say(kPenaltyRule));
    column.cursor.y += theme.spacing.medium;
    const Vec2 size{(column.width - 2 * theme.spacing.medium) / 3, 34 * theme.scale};
    Vec2 at = column.cursor;
    const auto button = [&](const char* id, const MsgId& label, bool primary) {
        const bool clicked =
            TextButton(view, id, view.Say(label), {at, at + size}, {.primary = primary});
        at.x += size.x + theme.spacing.medium;
        return clicked;
    };
    if (button("###copy-result", _("Copy result"), true)) view.PostIntent(CopyLink{});
    if (found_scenario != scenarios.end() && button("###show-rule", _("Open scenario"), false)) {
        view.PostIntent(OpenScenario{found_scenario->id});
        view.ui.Close(Dialog::kGame);
    }
    if (button("###another-rule", _("New challenge"), false)) {
        view.PostIntent(OpenScenario{std::string(kHiddenBugPrefix) + "new"});
        view.ui.Close(Dialog::kGame);
    }
    column.cursor.y += size.y;
}

}  // namespace

std::string ResultOf(const Game& game, const Translator& translator) {
    if (!game.found_bug) return {};
    return translator.Say(
        _("Raftarium {name}: bug found with a score of {n}."),
        {{"name", game.hidden_bug_game_id}, {"n", std::to_string(game.fault_count)}});
}

void DrawGameStrip(const View& view, const Rect& area) {
    const Theme& theme = view.theme;
    const Game& game = view.app_state.game;
    const bool is_challenge = game.kind == Game::Kind::kChallenge;
    if (game.is_replaying_actions) view.ui.needs_another_frame = true;
    BeginPanel("###game", area, theme.panel_fill);
    ImguiCanvas canvas = WindowCanvas(view);
    canvas.Line(area.min, {area.max.x, area.min.y}, {theme.border, theme.thin_stroke});
    const float text_width = area.width() - 2 * theme.spacing.large;
    Vec2 at{area.center().x, area.min.y + theme.spacing.medium + theme.font_size.title / 2};
    const char* const heading =
        view.Say(is_challenge     ? _("Try to break Raft")
                 : game.found_bug ? _("You found the bug")
                                  : _("Find the bug: which rule is missing?"));
    canvas.Text(at, heading,
                {theme.text, theme.font_size.title, FontKind::kSemiBold, Align::kCenter});
    at.y += theme.font_size.title * 0.7F + theme.spacing.tight;
    const std::string status_text = is_challenge ? ChallengeStatus(view) : HiddenBugStatus(view);
    const float bottom = area.max.y - theme.spacing.small;
    const float button_height = 30 * theme.scale;
    float font_size = theme.font_size.body;
    while (font_size > theme.font_size.tiny &&
           WrappedHeight(view, status_text, FontKind::kRegular, font_size, text_width) >
               bottom - button_height - at.y) {
        font_size -= 1;
    }
    {
        const FontScope font(view, FontKind::kRegular, font_size);
        for (const std::string_view text_line :
             WrapLines(ImGui::GetFont(), font_size, status_text, text_width)) {
            canvas.Text(at + Vec2{0, font_size * 0.65F}, text_line,
                        {theme.text_muted, font_size, FontKind::kRegular, Align::kCenter});
            at.y += font_size * 1.3F;
        }
    }
    const std::string label = ButtonOf(view);
    const TextStyle style{theme.text, theme.font_size.body, FontKind::kSemiBold};
    const float half_width = canvas.MeasureText(label, style).x / 2 + theme.spacing.large;
    const Rect box{{at.x - half_width, bottom - button_height}, {at.x + half_width, bottom}};
    const bool has_violation = is_challenge && !view.cluster.violations().empty();
    if (has_violation &&
        TextButton(view, "###save-fault", view.Say(_("Save the run")), box, {.primary = true})) {
        OpenSaveDialog(view);
    }
    if (!has_violation &&
        TextButton(view, "###open-game", label, box, {.primary = !is_challenge})) {
        view.ui.Open(Dialog::kGame);
    }
    EndPanel();
}

void DrawGameDialog(const View& view, Vec2 screen) {
    const Game& game = view.app_state.game;
    if (game.kind == Game::Kind::kNone) return view.ui.Close(Dialog::kGame);
    const Theme& theme = view.theme;
    const bool is_challenge = game.kind == Game::Kind::kChallenge;
    float& height = view.ViewState<GameDialog>().content_height;
    const float box_width =
        std::min((is_challenge || game.found_bug ? 620.0F : 900.0F) * theme.scale,
                 screen.x - 2 * theme.spacing.large);
    const float height_max = screen.y - 2 * theme.spacing.large;
    const float box_height = std::min(height > 0 ? height * theme.scale : height_max, height_max);
    const std::string title = is_challenge     ? ButtonOf(view)
                              : game.found_bug ? view.Say(_("The missing rule"))
                                               : view.Say(_("Which rule is missing?"));
    const Vec2 body_corner = BeginTitledDialog(view, "###game-sheet", title, screen * 0.5F,
                                               {0.5F, 0.5F}, {box_width, box_height});
    const Vec2 corner = FromImgui(ImGui::GetWindowPos());
    BeginPanel("###game-body",
               {body_corner,
                corner + Vec2{box_width - theme.spacing.small, box_height - theme.spacing.small}},
               theme.button_fill, true);
    TextColumn column{view, FromImgui(ImGui::GetCursorScreenPos()),
                      box_width - 2 * theme.spacing.large - theme.spacing.medium};
    const float content_top = column.cursor.y;
    if (is_challenge) {
        DrawAllStopped(column);
    } else if (game.found_bug) {
        DrawFoundRule(column);
    } else {
        DrawGuesses(column);
    }
    const float content_height = column.cursor.y - content_top;
    ImGui::SetCursorScreenPos({body_corner.x, content_top});
    ImGui::Dummy({1, std::max(content_height, 1.0F)});
    EndPanel();
    height = (content_height + (body_corner.y - corner.y) + theme.spacing.large) / theme.scale;
    EndDialog();
}

}  // namespace render::views
