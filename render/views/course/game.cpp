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
    std::string score = view.Say(
        _("You score a point for each rule without which your faults would violate safety."));
    if (game.stopped.empty()) return score;
    return view.translator.Say(
        _("{score} Latest: {rule}"),
        {{"score", score},
         {"rule", raft::sim::SpecOf(game.stopped.back().bug).rule.In(view.ui.language)}});
}

constexpr MsgId kPenaltyRule = _(
    "Each fault that you inject, setting that you change and wrong guess adds 1. Lower is better.");

std::string LastGuess(const View& view) {
    const Game& game = view.app_state.game;
    return view.translator.Say(
        _("Wrong guess. The servers follow this rule: {rule}"),
        {{"rule", raft::sim::SpecOf(game.wrong_guesses.back()).rule.In(view.ui.language)}});
}

std::string HiddenBugStatus(const View& view) {
    const Game& game = view.app_state.game;
    return view.translator.Say(
        _("Score: {n}. {explanation}"),
        {{"n", std::to_string(game.faults)}, {"explanation", view.Say(kPenaltyRule)}});
}

std::string ButtonOf(const View& view) {
    const Game& game = view.app_state.game;
    if (game.kind == Game::Kind::kMissing) {
        return view.Say(game.found ? _("Explanation") : _("Guess the rule"));
    }
    return view.translator.Say(
        _("Score: {n} of {all} rules"),
        {{"n", std::to_string(game.stopped.size())}, {"all", std::to_string(game.rules)}});
}

// ---- The dialog ----

struct GameDialog {
    float height = 0;  // Content height in unscaled pixels; 0 until first drawn.
};

void DrawStopped(TextColumn& column, std::size_t number) {
    const View& view = column.view;
    const Theme& theme = view.theme;
    const Game::Stopped& stopped = view.app_state.game.stopped[number];
    column.Say(raft::sim::SpecOf(stopped.bug).rule.In(view.ui.language), FontKind::kSemiBold,
               theme.type.body, theme.ink);
    column.Say(view.translator.Say(_("Without this rule: {violation}."),
                                   {{"violation", view.translator.Say(stopped.violation_detail)}}),
               FontKind::kRegular, theme.type.small, theme.ink_soft);
    const Vec2 middle = column.at + Vec2{0, theme.type.small * 0.8F};
    if (TextLink(view, ("###see-" + std::to_string(number)).c_str(),
                 view.Say(_("Replay without it")), middle,
                 {theme.accent, theme.type.small, FontKind::kSemiBold})
            .clicked) {
        view.PostIntent(ReplayWithoutRule{number});
        view.ui.game_open = false;
    }
    column.at.y += theme.type.small * 1.6F + theme.space.medium;
}

void DrawAllStopped(TextColumn& column) {
    const View& view = column.view;
    const Theme& theme = view.theme;
    const Game& game = view.app_state.game;
    column.Say(
        view.Say(
            _("Your actions are replayed with one rule removed at a time. If a replay violates a "
              "safety property, that rule prevented the violation, and you score a point for it.")),
        FontKind::kRegular, theme.type.small, theme.ink_soft);
    column.at.y += theme.space.medium;
    for (std::size_t i = game.stopped.size(); i-- > 0;) DrawStopped(column, i);
}

// Draws a rule as a clickable guess, or checked off if the cluster is known to obey it.
void DrawGuess(TextColumn& column, Bug bug) {
    const View& view = column.view;
    const Theme& theme = view.theme;
    const auto& wrong_guesses = view.app_state.game.wrong_guesses;
    const bool known =
        std::find(wrong_guesses.begin(), wrong_guesses.end(), bug) != wrong_guesses.end();
    const std::string text = raft::sim::SpecOf(bug).rule.In(view.ui.language);
    const float pad = theme.space.small;
    const float left = 2.5F * pad;
    const float text_width = column.width - left - pad;
    const float box_height =
        WrappedHeight(view, text, FontKind::kRegular, theme.type.body, text_width) + 1.5F * pad;
    const Rect box{column.at, column.at + Vec2{column.width, box_height}};
    const std::string id = std::string("###name-") + raft::sim::BugName(bug);
    if (InvisibleButtonAt(id.c_str(), box) && !known) view.PostIntent(GuessMissingRule{bug});
    ImguiCanvas canvas = WindowCanvas(view);
    if (ImGui::IsItemHovered() && !known) canvas.FillRect(box, theme.radius, theme.hovered);
    DrawWrappedText(view, column.at + Vec2{left, 0.75F * pad}, text, FontKind::kRegular,
                    theme.type.body, known ? theme.ink_soft : theme.ink, text_width);
    if (known) {
        const float y = column.at.y + 0.75F * pad + theme.type.body * 0.6F;
        DrawIcon(canvas, Icon::kCheck, {column.at.x + left / 2, y}, theme.type.small, theme.good);
    }
    column.at.y += box_height;
}

void DrawGuesses(TextColumn& body) {
    const View& view = body.view;
    const Theme& theme = view.theme;
    body.SaySoftly(
        view.Say(_("Every server ignores one of these rules. Select the one that you suspect.")));
    body.SaySoftly(HiddenBugStatus(view));
    if (!view.app_state.game.wrong_guesses.empty()) {
        body.Say(LastGuess(view), FontKind::kSemiBold, theme.type.body, theme.accent);
    }
    body.at.y += theme.space.small;
    const float gap = theme.space.large;
    const float column_width = (body.width - gap) / 2;
    std::array<TextColumn, 2> columns{
        {{view, body.at, column_width},
         {view, body.at + Vec2{column_width + gap, 0}, column_width}}};
    for (const BugTopic topic : {BugTopic::kVotes, BugTopic::kLogs, BugTopic::kCommit,
                                 BugTopic::kClients, BugTopic::kMembers}) {
        // Use the shorter column.
        TextColumn& column = columns[0].at.y <= columns[1].at.y ? columns[0] : columns[1];
        column.at.y += theme.space.small;
        column.Say(view.Say(TitleOf(topic)), FontKind::kSemiBold, theme.type.small, theme.accent);
        for (const raft::sim::BugSpec& spec : raft::sim::BugSpecs()) {
            if (spec.topic == topic && raft::sim::CanBeHidden(spec.bug))
                DrawGuess(column, spec.bug);
        }
    }
    body.at.y = std::max(columns[0].at.y, columns[1].at.y);
}

// Draws the rule that was found, the consequence of omitting it, and the follow-up buttons.
void DrawFoundRule(TextColumn& column) {
    const View& view = column.view;
    const Theme& theme = view.theme;
    const Game& game = view.app_state.game;
    column.Say(raft::sim::SpecOf(*game.found).rule.In(view.ui.language), FontKind::kSemiBold,
               theme.type.title, theme.good);
    column.at.y += theme.space.small;
    const auto& scenarios = view.app_state.scenarios;
    const auto found_scenario =
        std::find_if(scenarios.begin(), scenarios.end(), [&](const Scenario& scenario) {
            return scenario.lesson.empty() && !scenario.covers.empty() &&
                   scenario.covers.front() == raft::sim::BugName(*game.found);
        });
    if (found_scenario != scenarios.end()) {
        column.Say(found_scenario->summary.In(view.ui.language), FontKind::kRegular,
                   theme.type.body, theme.ink);
    }
    column.at.y += theme.space.large;
    column.Say(ResultOf(game, view.translator), FontKind::kRegular, theme.type.body, theme.ink);
    column.SaySoftly(view.Say(kPenaltyRule));
    column.at.y += theme.space.medium;
    const Vec2 size{(column.width - 2 * theme.space.medium) / 3, 34 * theme.scale};
    Vec2 at = column.at;
    const auto button = [&](const char* id, const MsgId& label, bool primary) {
        const bool clicked =
            TextButton(view, id, view.Say(label), {at, at + size}, {.primary = primary});
        at.x += size.x + theme.space.medium;
        return clicked;
    };
    if (button("###copy-result", _("Copy result"), true)) view.PostIntent(CopyLink{});
    if (found_scenario != scenarios.end() && button("###show-rule", _("Open scenario"), false)) {
        view.PostIntent(OpenScenario{found_scenario->id});
        view.ui.game_open = false;
    }
    if (button("###another-rule", _("New challenge"), false)) {
        view.PostIntent(OpenScenario{std::string(kHiddenBugPrefix) + "new"});
        view.ui.game_open = false;
    }
    column.at.y += size.y;
}

}  // namespace

std::string ResultOf(const Game& game, const Translator& translator) {
    if (!game.found) return {};
    return translator.Say(_("Raftarium {name}: bug found with a score of {n}."),
                          {{"name", game.name}, {"n", std::to_string(game.faults)}});
}

void DrawGameStrip(const View& view, const Rect& area) {
    const Theme& theme = view.theme;
    const Game& game = view.app_state.game;
    const bool challenge = game.kind == Game::Kind::kChallenge;
    if (game.checking) view.ui.wants_frame = true;
    BeginPanel("###game", area, theme.panel);
    ImguiCanvas canvas = WindowCanvas(view);
    canvas.Line(area.min, {area.max.x, area.min.y}, {theme.border, theme.thin});
    const float text_width = area.width() - 2 * theme.space.large;
    Vec2 at{area.center().x, area.min.y + theme.space.medium + theme.type.title / 2};
    const char* const heading = view.Say(challenge    ? _("Try to break Raft")
                                         : game.found ? _("You found the bug")
                                                      : _("Find the bug: which rule is missing?"));
    canvas.Text(at, heading, {theme.ink, theme.type.title, FontKind::kSemiBold, Align::kCenter});
    at.y += theme.type.title * 0.7F + theme.space.tight;
    const std::string line = challenge ? ChallengeStatus(view) : HiddenBugStatus(view);
    const float bottom = area.max.y - theme.space.small;
    const float button = 30 * theme.scale;
    float size = theme.type.body;
    while (size > theme.type.tiny && WrappedHeight(view, line, FontKind::kRegular, size,
                                                   text_width) > bottom - button - at.y) {
        size -= 1;
    }
    {
        const FontScope font(view, FontKind::kRegular, size);
        for (const std::string_view part : WrapLines(ImGui::GetFont(), size, line, text_width)) {
            canvas.Text(at + Vec2{0, size * 0.65F}, part,
                        {theme.ink_soft, size, FontKind::kRegular, Align::kCenter});
            at.y += size * 1.3F;
        }
    }
    const std::string label = ButtonOf(view);
    const TextStyle style{theme.ink, theme.type.body, FontKind::kSemiBold};
    const float half = canvas.MeasureText(label, style).x / 2 + theme.space.large;
    const Rect box{{at.x - half, bottom - button}, {at.x + half, bottom}};
    const bool violated = challenge && !view.cluster.violations().empty();
    if (violated &&
        TextButton(view, "###save-fault", view.Say(_("Save the run")), box, {.primary = true})) {
        OpenSaveDialog(view);
    }
    if (!violated && TextButton(view, "###open-game", label, box, {.primary = !challenge})) {
        view.ui.game_open = true;
    }
    EndPanel();
}

void DrawGameDialog(const View& view, Vec2 screen) {
    const Game& game = view.app_state.game;
    if (game.kind == Game::Kind::kNone) view.ui.game_open = false;
    if (!view.ui.game_open) return;
    const Theme& theme = view.theme;
    const bool challenge = game.kind == Game::Kind::kChallenge;
    float& height = view.ViewState<GameDialog>().height;
    const float box_width = std::min((challenge || game.found ? 620.0F : 900.0F) * theme.scale,
                                     screen.x - 2 * theme.space.large);
    const float height_max = screen.y - 2 * theme.space.large;
    const float box_height = std::min(height > 0 ? height * theme.scale : height_max, height_max);
    if (!BeginDialog(view, "###game-sheet", screen * 0.5F, {0.5F, 0.5F}, {box_width, box_height})) {
        view.ui.game_open = false;
    }
    const Vec2 top = DrawDialogTitle(view, challenge    ? ButtonOf(view)
                                           : game.found ? view.Say(_("The missing rule"))
                                                        : view.Say(_("Which rule is missing?")));
    const Vec2 corner = FromImgui(ImGui::GetWindowPos());
    BeginPanel("###game-body",
               {top, corner + Vec2{box_width - theme.space.small, box_height - theme.space.small}},
               theme.raised, true);
    TextColumn column{view, FromImgui(ImGui::GetCursorScreenPos()),
                      box_width - 2 * theme.space.large - theme.space.medium};
    const float start = column.at.y;
    if (challenge) {
        DrawAllStopped(column);
    } else if (game.found) {
        DrawFoundRule(column);
    } else {
        DrawGuesses(column);
    }
    const float used = column.at.y - start;
    ImGui::SetCursorScreenPos({top.x, start});
    ImGui::Dummy({1, std::max(used, 1.0F)});
    EndPanel();
    height = (used + (top.y - corner.y) + theme.space.large) / theme.scale;
    if (DialogCloseButton(view)) view.ui.game_open = false;
    EndDialog();
}

}  // namespace render::views
