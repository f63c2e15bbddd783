// The what-if page: go back, issue a command, and watch the original and the new future side by
// side.
//
// It covers the screen and works on copies, so the session is not affected.
#include <algorithm>
#include <memory>
#include <string>
#include <variant>
#include <vector>

#include "raft/sim/history/history_queries.h"
#include "raft/sim/history/what_if_run.h"
#include "render/views/actions.h"
#include "render/views/cluster_display.h"
#include "render/views/shapes.h"
#include "render/views/views.h"

namespace render::views {

namespace {

// Returns whether election timers are disabled, as in lessons where the student starts elections.
bool NobodyTimesOut(const raft::sim::Cluster& cluster) {
    return cluster.options().node.election_timeout_min >= 100 * raft::sim::kSecond;
}

// Returns the events at which the arrow keys stop: narration steps if there is a narration, else
// role changes and commits.
std::vector<raft::sim::Event> MomentsToAskAbout(const AppState& app_state) {
    const bool texts = app_state.narration.state != Narration::State::kNothing;
    std::vector<raft::sim::Event> moments;
    for (const raft::sim::Event& event : app_state.story.told()) {
        const bool turns = IsStep(event, StepUnit::kRole) || IsStep(event, StepUnit::kCommit);
        if (texts ? !std::holds_alternative<raft::sim::SayEvent>(event.body) : !turns) continue;
        // A text and the question after it are one step.
        if (!moments.empty() && moments.back().id + 1 == event.id) moments.pop_back();
        moments.push_back(event);
    }
    return moments;
}

// ---- The fork point, and the clock shared by both futures ----

struct WhatIfState {
    raft::sim::WhatIfRun futures;
    raft::sim::HistoryCursor asked;  // The session's position.
    std::vector<raft::sim::Event> moments;
    Micros until = 0;   // Playback runs until this time.
    Micros length = 0;  // The duration of that playback.

    explicit WhatIfState(const AppState& app_state)
        : futures(app_state.history),
          asked(app_state.history.cursor()),
          moments(MomentsToAskAbout(app_state)) {}

    [[nodiscard]] bool parted() const { return !futures.actions().empty(); }
    [[nodiscard]] Micros now() const { return futures.second().now(); }
    [[nodiscard]] bool plays() const { return parted() && now() < until; }

    void Back() {
        if (parted()) return futures.TakeBack();
        raft::sim::History& history = futures.first();
        for (auto one = moments.rbegin(); one != moments.rend(); ++one) {
            if (one->id >= history.cluster().last_event()) continue;
            const auto cursor = history.CursorOf(asked.branch, one->id);
            if (cursor && cursor->position < history.position())
                return history.Go({asked.branch, cursor->position});
        }
    }

    // Goes to the next stop or, once the futures have diverged, toggles playback.
    void On() {
        if (plays()) {
            until = now();
            return;
        }
        if (parted()) return LetRun();
        raft::sim::History& history = futures.first();
        for (const raft::sim::Event& one : moments) {
            if (one.id <= history.cluster().last_event()) continue;
            const auto cursor = history.CursorOf(asked.branch, one.id);
            if (cursor) return history.Go({asked.branch, cursor->position});
        }
        history.Go(asked);
    }

    // Plays up to the session's time, and at least long enough for an election and a retry.
    void LetRun() {
        const raft::sim::Cluster& cluster = futures.second();
        const Micros enough = NobodyTimesOut(cluster)
                                  ? raft::sim::kSecond / 2
                                  : 3 * cluster.options().node.election_timeout_max;
        length = std::max(enough, asked.position.at - now());
        until = now() + length;
    }

    void Pass(float seconds) {
        constexpr double kSecondsOfAll = 3;  // Real duration, as between two lesson steps.
        constexpr float kMaxFrameSeconds = 0.25F;
        // Limits the work per frame; a busy cluster plays more slowly.
        constexpr raft::sim::EventId kEventsMost = 10'000;
        const auto events = [&] {
            return futures.first().cluster().last_event() + futures.second().last_event();
        };
        const double fraction = std::min(seconds, kMaxFrameSeconds) / kSecondsOfAll;
        const Micros to = std::min(
            until, now() + 1 + static_cast<Micros>(fraction * static_cast<double>(length)));
        const raft::sim::EventId last = events() + kEventsMost;
        for (Micros at = now(); at < to && events() < last;) {
            at = std::min(to, at + 10 * raft::sim::kMillisecond);
            futures.RunUntil(at);
        }
    }
};

// ---- One future ----

// Draws `text` centered in `room`, in a lesson's font size or smaller if it does not fit.
void SayLarge(const View& view, const std::string& text, const Rect& room, Color color) {
    constexpr float kLineHeight = 1.15F;
    TextStyle style{color, view.theme.type.title * 1.5F, FontKind::kSemiBold, Align::kCenter};
    const auto lines = [&] {
        return WrapLines(FontOf(view.fonts, style.font), style.size, text,
                         room.width() - 2 * view.theme.space.small);
    };
    const auto tall = [&] { return static_cast<float>(lines().size()) * style.size * kLineHeight; };
    while (tall() > room.height() && style.size > view.theme.type.tiny) style.size *= 0.9F;
    Vec2 at = room.center() - Vec2{0, (tall() - style.size * kLineHeight) / 2};
    for (const std::string_view line : lines()) {
        WindowCanvas(view).Text(at, line, style);
        at.y += style.size * kLineHeight;
    }
}

// Returns a one-sentence outcome, for an audience that cannot read the logs.
std::string UpshotOf(const View& view) {
    const raft::sim::Cluster& cluster = view.cluster;
    if (!cluster.violations().empty())
        return view.translator.Say(cluster.violations().front().detail);
    const auto leader = cluster.leader();
    if (!leader) return view.translator.Say(_("Nobody leads."));
    const bool commits = view.Shows(raft::sim::ScreenPart::kCommit);
    const raft::Index commit = cluster.server(*leader).node().commit_index();
    return view.translator.Say(
        commits && commit > 0 ? _("{server} leads; committed up to entry {index}.")
                              : _("{server} leads."),
        {{"server", view.translator.Server(*leader)}, {"index", std::to_string(commit)}});
}

// Draws the last entries of every server.
void DrawLogEnds(const View& view, const Rect& area) {
    constexpr raft::Index kNewest = 5;
    const Theme& theme = view.theme;
    const auto& servers = view.cluster.servers();
    ImguiCanvas canvas = WindowCanvas(view);
    const auto rows = static_cast<float>(servers.size() + 1);
    LogRowLayout row{.row = std::min(area.height() / rows, 52 * theme.scale)};
    row.height = row.row * 0.8F;
    const TextStyle name{theme.ink, Clamp(row.height, 1.0F, theme.type.large), FontKind::kSemiBold};
    raft::Index last = kNewest - 1;
    float names = 0;
    for (const raft::sim::Server& server : servers) {
        last = std::max(last, server.node().log().last_index());
        names = std::max(names, canvas.MeasureText(view.translator.Server(server.id()), name).x);
    }
    names += theme.space.small;
    if (area.width() < 2 * names) return;
    row.columns = std::min(last, kNewest);
    row.first = last - row.columns + 1;
    FitColumns(row, area.width() - names, theme.scale);
    row.corner = {area.min.x + names, area.center().y - row.row * rows / 2};
    for (raft::Index index = row.first; index <= last; ++index) {
        canvas.Text({ColumnLeftX(row, index) + row.pitch / 2, row.corner.y + row.row * 0.6F},
                    std::to_string(index),
                    {theme.ink_soft, name.size * 0.8F, FontKind::kRegular, Align::kCenter});
    }
    for (const raft::sim::Server& server : servers) {
        row.corner.y += row.row;
        canvas.Text({area.min.x, row.corner.y + row.height / 2},
                    view.translator.Server(server.id()), name);
        DrawLog(view, canvas, server.node(), row);
    }
}

void DrawOneFuture(const View& view, const char* id, const std::string& title, Color color,
                   const Rect& area) {
    const Theme& theme = view.theme;
    BeginPanel(id, area, theme.stage);
    const float line = std::min(42 * theme.scale, area.height() / 6);
    Rect ring{area.min + Vec2{0, line}, area.max - Vec2{0, line * 0.7F}};
    SayLarge(view, title, {area.min, {area.max.x, ring.min.y}}, color);
    SayLarge(view, UpshotOf(view), {{area.min.x, ring.max.y}, area.max},
             view.cluster.violations().empty() ? theme.ink : theme.alarm);
    if (view.Shows(raft::sim::ScreenPart::kLogs)) {
        Rect logs = ring;
        ring.max.x = logs.min.x = area.min.x + area.width() * 0.52F;
        DrawLogEnds(view, logs.Inset(theme.space.small));
    }
    DrawRing(view, ring);
    EndPanel();
}

// ---- Both futures and the controls ----

// `view` holds the second future; `told` is the narration of the underlying session.
void DrawBothFutures(const View& view, const Narration& told, WhatIfState& what, const Rect& area) {
    using enum raft::sim::ScreenPart;
    // Draw them like a lesson's task: large, uncluttered, and a click opens a server's menu.
    AppState as_lesson = view.app_state;
    as_lesson.narration.lesson = "what-if";
    as_lesson.narration.parts = {kRing, kLogs, kTimers, kLinks, kVotes, kTerms, kCommit};
    if (told.parts && std::ranges::count(*told.parts, kRing) > 0)
        as_lesson.narration.parts = told.parts;
    const auto of = [&](const raft::sim::Cluster& cluster, bool actions) {
        as_lesson.narration.state = actions ? Narration::State::kTask : Narration::State::kWaits;
        return View{view, cluster, as_lesson, view.translator, view.ui, view.intents};
    };
    Rect first = area;
    Rect second = area;
    // Stack them on a phone.
    float Vec2::*const along = area.width() < area.height() ? &Vec2::y : &Vec2::x;
    first.max.*along = area.center().*along - view.theme.thin;
    second.min.*along = area.center().*along + view.theme.thin;
    WindowCanvas(view).FillRect(area.Inset(-view.theme.thin), 0, view.theme.border);
    std::string actions;
    for (const raft::sim::Command& act : what.futures.actions()) {
        actions += (actions.empty() ? "" : view.Say(_(", "))) + Print(act);
    }
    const std::string title = view.translator.Say(
        actions.empty() ? _("What if…?") : _("What if: {commands}"), {{"commands", actions}});
    DrawOneFuture(of(what.futures.first().cluster(), !what.parted()), "###as-it-was",
                  view.Say(_("Unchanged")), view.theme.ink_soft, first);
    DrawOneFuture(of(view.cluster, true), "###what-if", title, view.theme.accent, second);
}

std::string SentenceBelowFutures(const View& view, const WhatIfState& what) {
    if (what.parted()) {
        return view.Say(NobodyTimesOut(view.cluster) && !view.cluster.leader()
                            ? _("Election timers stand here: click a server to let its timer fire.")
                            : _("All else is done alike on both sides, where it can be."));
    }
    for (auto one = what.moments.rbegin(); one != what.moments.rend(); ++one) {
        if (one->id <= view.cluster.last_event()) return view.translator.Tell(*one).text;
    }
    return {};
}

// Draws the clock, and a slider for choosing times between the arrow keys' stops.
void DrawMomentChooser(const View& view, WhatIfState& what, const Rect& room) {
    const Theme& theme = view.theme;
    const float clock = std::min(110 * theme.scale, room.width() / 2);
    WindowCanvas(view).Text({room.min.x, room.center().y}, TimeText(what.now()),
                            {theme.ink, theme.type.large, FontKind::kSemiBold});
    raft::sim::History& history = what.futures.first();
    const Micros start = history.StartOf(what.asked.branch).at;
    const auto whole = static_cast<float>(what.asked.position.at - start);
    if (what.parted() || whole <= 0) return;
    const auto fraction = Slider(view, "###what-if-when", {room.min + Vec2{clock, 0}, room.max},
                                 static_cast<float>(what.now() - start) / whole);
    if (fraction) history.GoUntil(start + static_cast<Micros>(*fraction * whole));
}

// Draws the buttons and handles their keys, including those of a presentation remote.
void SteerFutures(const View& view, WhatIfState& what, const Rect& row) {
    const float gap = view.theme.space.small;
    const Vec2 size{std::min(130 * view.theme.scale, row.width() / 4.4F), row.height()};
    const auto wants = [&](const char* id, const MsgId& words, float x,
                           std::initializer_list<ImGuiKey> keys) {
        const Vec2 at{x, row.min.y};
        const auto pressed = [](ImGuiKey key) { return ImGui::IsKeyPressed(key, false); };
        return TextButton(view, id, view.Say(words), {at, at + size}) ||
               (!view.ui.menu_shown && std::ranges::any_of(keys, pressed));
    };
    const MsgId back = what.parted() ? _("← Undo") : _("← Earlier");
    const MsgId on = !what.parted() ? _("Later →") : what.plays() ? _("Hold →") : _("Run on →");
    if (wants("###what-if-back", back, row.min.x, {ImGuiKey_LeftArrow, ImGuiKey_PageUp}))
        what.Back();
    if (wants("###what-if-on", on, row.min.x + size.x + gap,
              {ImGuiKey_RightArrow, ImGuiKey_PageDown, ImGuiKey_Space}))
        what.On();
    if (wants("###what-if-close", _("Close (Esc)"), row.max.x - size.x, {}))
        view.ui.what_if_open = false;
    DrawMomentChooser(
        view, what, {row.min + Vec2{2 * size.x + 3 * gap, 0}, row.max - Vec2{size.x + 2 * gap, 0}});
}

// Applies commands to the second future, never to the session.
void Suppose(const View& view, WhatIfState& what, const Intent& intent) {
    if (std::holds_alternative<ToggleTheme>(intent)) return view.PostIntent(intent);
    const auto* const command = std::get_if<raft::sim::Command>(&intent);
    if (command == nullptr || KindOf(*command) > raft::sim::CommandKind::kSilentAction) {
        view.ui.told = view.Say(_("Not here: that belongs to the laboratory."));
    } else if (const auto status = what.futures.Do(*command); !status.ok()) {
        view.ui.told = view.translator.Say(status.error());
    } else {
        view.ui.selected = {};
        what.LetRun();
    }
}

}  // namespace

bool DrawWhatIf(const View& view, Vec2 screen) {
    UiState& ui = view.ui;
    auto& kept = view.SessionViewState<std::shared_ptr<WhatIfState>>();
    if (!ui.what_if_open || ui.start_open) {
        if (kept != nullptr) ui.selected = {};  // The selection referred to a copy.
        kept.reset();
        return ui.what_if_open = false;
    }
    if (kept == nullptr) kept = std::make_shared<WhatIfState>(view.app_state);
    WhatIfState& what = *kept;
    if (what.plays() && !ui.menu_shown) what.Pass(ImGui::GetIO().DeltaTime);
    const Theme& theme = view.theme;
    const float unit = std::min(theme.scale, screen.y / 400);
    const Rect row{{0, screen.y - 50 * unit}, screen};
    const Rect help{{0, row.min.y - 22 * unit}, {screen.x, row.min.y}};
    const Rect stage{{0, 0}, {screen.x, help.min.y - 54 * unit}};
    SteerFutures(view, what, row.Inset(8 * unit));

    Story untold;
    const AppState app_state{.history = what.futures.first(), .story = untold};
    std::vector<Intent> intents;
    const View second{view, what.futures.second(), app_state, view.translator, ui, intents};
    DrawMenu(second);
    DrawBothFutures(second, view.app_state.narration, what, stage);
    SayLarge(view, SentenceBelowFutures(second, what), {{0, stage.max.y}, {screen.x, help.min.y}},
             what.parted() ? theme.ink_soft : theme.ink);
    if (!what.parted())
        SayLarge(view, view.Say(_("Click a server; or its digit, then C to crash it.")), help,
                 theme.accent);
    DrawToast(second, stage);
    HandleWhatIfKeys(second);
    for (const Intent& intent : intents) Suppose(view, what, intent);
    ui.hovered = {};
    ui.wants_frame = ui.wants_frame || what.plays();
    return true;
}

}  // namespace render::views
