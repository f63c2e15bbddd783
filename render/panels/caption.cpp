// The caption that says what is happening, and the control for how fast it happens.
#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "raft/protocol/configuration.h"
#include "raft/sim/history/moments.h"
#include "raft/sim/history/playback.h"
#include "raft/sim/script/client_commands.h"
#include "raft/sim/script/fault_commands.h"
#include "raft/sim/script/protocol_commands.h"
#include "raft/sim/script/setup_commands.h"
#include "raft/sim/script/time_commands.h"
#include "render/actions/cluster_actions.h"
#include "render/panels/definitions.h"
#include "render/panels/panels.h"
#include "render/picture/cluster_display.h"

namespace render::views {

// ---- The caption ----

namespace {

// Returns the latest membership change among the last few actions before the cursor. Returns null
// if there is none, or if it may have been canceled.
const raft::MembershipChange* LastRequestedChange(const raft::sim::History& history) {
    int budget = 64;  // Bounds the work per frame.
    raft::sim::Position latest_position = history.position();
    for (std::optional branch_id = history.branch(); branch_id;
         branch_id = history.branches()[*branch_id].parent) {
        const raft::sim::Branch& branch = history.branches()[*branch_id];
        auto action = std::ranges::partition_point(branch.actions, [&](const auto& candidate) {
            return candidate.position_after <= latest_position;
        });
        while (action != branch.actions.begin() && budget-- > 0) {
            --action;
            if (action->command.Is<raft::sim::Cancel>()) return nullptr;
            if (const auto* change_members = action->command.As<raft::sim::ChangeMembers>())
                return &change_members->change;
        }
        latest_position = std::min(latest_position, branch.fork_position);
    }
    return nullptr;
}

// Says why a server that was to become a voter is still a learner; empty if there is none.
std::string StalledPromotion(const View& view, const raft::Node& leader) {
    // With `auto_promote_delay`, the leader promotes learners by itself.
    if (!view.shows_controls || view.cluster.options().auto_promote_delay != 0) return {};
    const auto learner = LearnerToPromote(view);
    const auto* const change = learner ? LastRequestedChange(view.app_state.history) : nullptr;
    if (change == nullptr || change->server != *learner) return {};
    const bool was_added = change->kind == raft::ChangeKind::kAdd;
    if (!was_added && change->kind != raft::ChangeKind::kPromote) return {};
    const raft::Log& log = leader.log();
    const auto term = log.TermAt(std::max(leader.configuration_index(), log.base().index));
    return view.translator.Say(was_added && term < leader.current_term()
                                   ? _("{server} is still a learner: the leader that added it lost "
                                       "its leadership first. Promote it under Members.")
                                   : _("{server} is still a learner: its catch-up did not finish. "
                                       "Promote it again under Members."),
                               {{"server", view.translator.Server(*learner)}});
}

std::string AwaitsLeaderSentence(const View& view, const raft::sim::Request& request) {
    return view.translator.Say(
        _("There is no leader. {client} will send its request as soon as one is elected."),
        {{"client", raft::PrintClient(request.client)}});
}

// Says why the latest waiting membership change cannot start; empty if none waits, or if it can.
std::string WaitingChangeSentence(const View& view) {
    if (view.cluster.waiting_changes().empty() || WhyChangeWaits(view.cluster).empty()) return {};
    const raft::MembershipChange& change = *view.cluster.waiting_changes().back().waiting_change;
    return view.translator.Say(
        _("{reason} The change {change} will start as soon as it can."),
        {{"reason", view.Say(WhyChangeWaits(view.cluster))},
         {"change", view.translator.Say(raft::sim::PurposeOfChange(change))}});
}

// Describes a command that has no more notable event than itself.
std::string CommandSentence(const View& view, const raft::sim::Event& event) {
    namespace sim = raft::sim;
    const sim::Command& command = std::get<sim::CommandEvent>(event.body).command;
    if (command.Is<sim::ClientCommand, sim::GetValue>() && !view.cluster.requests().empty() &&
        view.cluster.requests().back().awaits_leader)
        return AwaitsLeaderSentence(view, view.cluster.requests().back());
    if (command.Is<sim::ChangeMembers>() && !WaitingChangeSentence(view).empty())
        return WaitingChangeSentence(view);
    // A drag across several links is one gesture.
    const auto past = MilestonesOf(view).past();
    const bool is_milestone = !past.empty() && past.back().event == event.id;
    return view.translator.Say(is_milestone ? past.back().text : command.Describe().text);
}

std::string LeaderlessSummary(const View& view) {
    const auto& servers = view.cluster.servers();
    const auto is_up = [](const raft::sim::Server& server) { return server.up(); };
    if (!view.cluster.Knows(Knowledge::kInternals))
        return view.translator.Say(_("No leader is known."));
    if (std::ranges::none_of(servers, is_up))
        return view.translator.Say(_("All servers are down."));
    const auto& requests = view.cluster.requests();
    if (!requests.empty() && requests.back().awaits_leader)
        return AwaitsLeaderSentence(view, requests.back());
    const auto runs_election_timer = [](const raft::sim::Server& server) {
        return server.up() && !server.paused() && !server.timer_held() &&
               server.node().configuration().IsVoter(server.id());
    };
    if (view.cluster.options().clock_mode == raft::sim::DriveMode::kManual ||
        std::ranges::none_of(servers, runs_election_timer)) {
        return view.translator.Say(_("There is no leader."));
    }
    return view.translator.Say(_("There is no leader. Election timers are running."));
}

// Says who leads. Every claim is about the current state, so none can be stale.
std::string StateSummary(const View& view) {
    const raft::sim::Cluster& cluster = view.cluster;
    if (!cluster.leader()) return LeaderlessSummary(view);
    const raft::sim::Server& leader = cluster.server(*cluster.leader());
    Placeholders values{{"leader", view.translator.Server(leader.id())},
                        {"term", std::to_string(leader.node().current_term())}};
    const auto say = [&](const MsgId& text) { return view.translator.Say(text, values); };
    if (leader.paused()) return say(_("{leader}, the leader of term {term}, is paused."));
    for (const raft::sim::Server& other : cluster.servers()) {
        if (!other.up() || other.node().role() != raft::Role::kLeader || &other == &leader)
            continue;
        values.emplace_back("other", view.translator.Server(other.id()));
        values.emplace_back("old", std::to_string(other.node().current_term()));
        if (other.node().current_term() == leader.node().current_term())
            return say(_("{leader} and {other} are both leaders of term {term}."));
        return say(
            _("{leader} is the leader of term {term}. {other} still considers itself the "
              "leader of term {old}."));
    }
    if (cluster.Knows(Knowledge::kInternals) && !ReachesMajority(cluster, leader))
        return say(_("{leader} is the leader of term {term}, but cannot reach a majority."));
    if (std::string promotion_text = StalledPromotion(view, leader.node()); !promotion_text.empty())
        return promotion_text;
    if (raft::sim::IsUnderLoad(cluster)) {
        values.emplace_back("rate", GroupDigits(cluster.load().commands_per_second));
        return say(_("{leader} is the leader of term {term}. Client requests per second: {rate}."));
    }
    return say(_("{leader} is the leader of term {term}."));
}

// Describes the event in focus or, without one, the state.
std::string FocusSentence(const View& view) {
    const AppState& app_state = view.app_state;
    const raft::sim::Event* focus = app_state.focused_event;
    if (view.cluster.is_draw_only())
        return view.Say(_("This state is only a drawing. It cannot be run."));
    if (focus == nullptr) return StateSummary(view);
    // A command that must first open a session has no notable event, but it does send a request.
    if (std::holds_alternative<raft::sim::CommandEvent>(focus->body) && app_state.find_event &&
        focus->id < view.cluster.last_event()) {
        const raft::sim::Event* const next = app_state.find_event(focus->id + 1);
        if (next != nullptr && next->at == focus->at &&
            std::holds_alternative<raft::sim::RequestEvent>(next->body))
            return view.translator.Describe(*next).text;
    }
    if (std::holds_alternative<raft::sim::CommandEvent>(focus->body))
        return CommandSentence(view, *focus);
    const auto* const request = std::get_if<raft::sim::RequestEvent>(&focus->body);
    if (request != nullptr && request->is_stale && request->read_mode == raft::ReadMode::kLocal) {
        return view.translator.Say(_("{event} A local read is not guaranteed to be linearizable."),
                                   {{"event", view.translator.Describe(*focus).text}});
    }
    if (!std::holds_alternative<raft::sim::TimerFired>(focus->body))
        return view.translator.Describe(*focus).text;
    // One round of heartbeats differs from the next only in its time.
    return view.translator.Say(
        _("{time}: {event}"),
        {{"time", TimeText(focus->at)}, {"event", view.translator.Describe(*focus).text}});
}

// Returns the latest milestone, or advice on a problem that only the user can solve.
std::string MilestoneSentence(const View& view) {
    if (const auto leader = view.cluster.leader()) {
        std::string advice = StalledPromotion(view, view.cluster.server(*leader).node());
        if (!advice.empty()) return advice;
    }
    const auto past = MilestonesOf(view).past();
    return past.empty() ? "" : view.translator.Say(past.back().text);
}

// Returns the notice if the caption shows it, or else null.
const Notice* NoticeInCaption(const View& view) {
    const Notice& notice = view.app_state.notice;
    // Narration that has a strip of its own is not repeated.
    // A side run has left the script's texts behind, though going back restores them as notices.
    const auto is_its_text = [&](const raft::sim::Event& event) {
        const auto* const say = std::get_if<raft::sim::SayEvent>(&event.body);
        return say != nullptr && say->text == notice.text;
    };
    const bool repeats_narration =
        view.app_state.narration.has_left_page()
            ? std::ranges::any_of(view.app_state.recent_events.major_events(), is_its_text)
            : notice.text == view.app_state.narration.text;
    const bool is_hidden = notice.is_outdated || notice.may_contain_path || repeats_narration;
    return notice.text.empty() || is_hidden ? nullptr : &notice;
}

// The wrapped caption, kept until its text or area changes.
struct CaptionLayout {
    std::string text{};
    Vec2 available_size{};
    float max_font_size = 0;
    float font_size = 0;
    std::vector<std::string> lines{};
    double readable_at = 0;  // The `ImGui::GetTime` by which a milestone will have been read.
};

// Wraps `layout.text` at the largest font size at which all of it fits.
void FitCaption(const View& view, CaptionLayout& layout) {
    constexpr float kFontSizeMin = 6;
    ImFont* const font = FontOf(view.fonts, FontKind::kSemiBold);
    const auto wrap = [&](float width) {
        return WrapLines(font, layout.font_size, layout.text, width);
    };
    layout.font_size = layout.max_font_size;
    std::vector<std::string_view> lines = wrap(layout.available_size.x);
    while (static_cast<float>(lines.size()) * layout.font_size > layout.available_size.y &&
           layout.font_size > kFontSizeMin) {
        layout.font_size *= 0.94F;
        lines = wrap(layout.available_size.x);
    }
    // Balance the lines, so that the last one is not a single word.
    for (int percent = 95; lines.size() > 1 && percent >= 50; percent -= 5) {
        auto narrower_lines = wrap(layout.available_size.x * static_cast<float>(percent) / 100);
        if (narrower_lines.size() > lines.size()) break;
        lines = std::move(narrower_lines);
    }
    layout.lines.assign(lines.begin(), lines.end());
}

// Offers to shut `server` down, at the right end of `area`. Returns the rest of `area`.
Rect DrawShutDownButton(const View& view, raft::NodeId server, Rect area) {
    const Theme& theme = view.theme;
    const std::string label =
        view.translator.Say(_("Shut down {server}"), {{"server", view.translator.Server(server)}});
    const TextStyle style{theme.text, theme.font_size.small, FontKind::kSemiBold};
    const float width = WindowCanvas(view).MeasureText(label, style).x + 2 * theme.spacing.medium;
    const float half = std::min(18 * theme.scale, area.height() / 2);
    const float right = area.max.x - theme.spacing.small;
    const Rect box{{right - width, area.center().y - half}, {right, area.center().y + half}};
    if (TextButton(view, "###shut-down", label, box, {.primary = true}))
        view.Do(raft::sim::StopServer{server});
    TooltipForLastItem(
        view, view.Say(_("An operator shuts a removed server down. Pre-vote also stops the "
                         "disruption: see Options > Protocol.")));
    area.max.x = box.min.x;
    return area;
}

}  // namespace

std::string CaptionText(const View& view) {
    const AppState& app_state = view.app_state;
    if (const auto* const action = RequestedActionOf(view);
        action != nullptr && view.OnSlide() && app_state.narration.text.empty())
        return view.translator.Say(action->prompt);
    if (view.OnSlide() && !view.ui.slide && !app_state.narration.has_left_page()) {
        const bool is_moving = app_state.narration.state == Narration::State::kAnimating;
        return is_moving ? "" : view.translator.Say(app_state.narration.text);
    }
    if (const auto& slide = view.ui.slide) {
        if (slide->caption) return *slide->caption;
        const Narration& narration = app_state.narration;
        // Once time passes, the text of the page that was left may no longer be true.
        const bool on_page = narration.state != Narration::State::kAnimating;
        for (const auto* text : {&narration.feedback, &narration.prompt, &narration.text}) {
            if (on_page && !text->empty()) return view.translator.Say(*text);
        }
    }
    if (const Notice* notice = NoticeInCaption(view)) return view.translator.Say(notice->text);
    const raft::sim::Event* const focus = view.HidesDetails() ? nullptr : app_state.focused_event;
    const auto disruptive_server = DisruptiveServer(view.cluster);
    if (!disruptive_server)
        return view.HidesDetails() ? MilestoneSentence(view) : FocusSentence(view);
    const Placeholders values{{"server", view.translator.Server(*disruptive_server)},
                              {"event", FocusSentence(view)}};
    return view.translator.Say(
        focus == nullptr || focus->server == disruptive_server
            ? _("{server} is a disruptive server: it was removed but does not know it, and its "
                "elections depose the leader (dissertation §4.2.3).")
            : _("The removed server {server} is disrupting elections. {event}"),
        values);
}

bool CaptionIsError(const View& view) {
    const Notice* const notice = view.ui.slide ? nullptr : NoticeInCaption(view);
    return notice != nullptr && notice->tone == Tone::kBad;
}

void DrawCaption(const View& view, const Rect& panel) {
    const Theme& theme = view.theme;
    const bool is_error = CaptionIsError(view);
    const auto disruptive_server =
        view.shows_controls ? DisruptiveServer(view.cluster) : std::nullopt;
    BeginPanel("###caption", panel,
               is_error || disruptive_server ? theme.alarm_soft : theme.panel_fill);
    const Rect area =
        disruptive_server ? DrawShutDownButton(view, *disruptive_server, panel) : panel;
    std::string text = CaptionText(view);
    const Vec2 available_size{area.width() - 2 * theme.spacing.medium,
                              area.height() - theme.spacing.tight};
    // Two lines fit at the largest size, so that the size rarely changes from caption to caption.
    const float max_font_size = std::max(std::min(available_size.y * 0.45F, available_size.x / 20),
                                         std::min(theme.font_size.body, available_size.y));
    CaptionLayout& layout = view.ViewState<CaptionLayout>();
    // Milestones can follow each other closely, and are still true a little later.
    constexpr double kReadingSeconds = 2.5;
    const bool is_milestone = view.HidesDetails() && NoticeInCaption(view) == nullptr;
    if (is_milestone && ImGui::GetTime() < layout.readable_at) text = layout.text;
    if (text != layout.text || Distance(available_size, layout.available_size) > 0 ||
        max_font_size != layout.max_font_size) {
        layout = {.text = std::move(text),
                  .available_size = available_size,
                  .max_font_size = max_font_size,
                  .readable_at = is_milestone ? ImGui::GetTime() + kReadingSeconds : 0};
        FitCaption(view, layout);
    }
    ImguiCanvas canvas = WindowCanvas(view);
    const TextStyle style{is_error ? theme.alarm : theme.text, layout.font_size,
                          FontKind::kSemiBold, Align::kCenter};
    const float y =
        area.center().y - layout.font_size * (static_cast<float>(layout.lines.size()) - 1) / 2;
    DrawLinesWithTerms(view, canvas, layout.lines, {area.center().x, y}, layout.font_size, style);
    EndPanel();
}

// ---- The speed control ----

namespace {

struct SpeedMenu {
    Rect anchor{};  // The control, above which the menu opens.
};

}  // namespace

void DrawSpeedMenu(const View& view, Vec2 screen) {
    const Rect& anchor = view.ViewState<SpeedMenu>().anchor;
    constexpr std::size_t kColumns = 3;
    const Theme& theme = view.theme;
    const float gap = theme.spacing.tight;
    const float margin = theme.spacing.medium;
    const Vec2 cell_size{68 * theme.scale, 36 * theme.scale};
    const float width = kColumns * (cell_size.x + gap) - gap;
    const char* const explanation = view.Say(
        _("Auto slows down for events that matter. At 1×, the cluster runs in real time."));
    const float text_height =
        WrappedHeight(view, explanation, FontKind::kRegular, theme.font_size.small, width);
    // "Auto" takes the cells that the presets leave free in the first row.
    const std::size_t preset_count = raft::sim::kSpeedPresets.size();
    const std::size_t rows = preset_count / kColumns + 1;
    const std::size_t first_preset_cell = rows * kColumns - preset_count;
    const Vec2 size{width + 2 * margin, static_cast<float>(rows) * (cell_size.y + gap) + gap +
                                            text_height + 2 * margin};
    const Vec2 corner{std::max(std::min(anchor.min.x, screen.x - size.x - gap), 0.0F),
                      std::max(anchor.min.y - gap - size.y, 0.0F)};
    bool stays_open = BeginDialog(view, "###speed-menu", corner, {0, 0}, size);
    const auto cell_at = [&](std::size_t index) {
        const std::size_t row = index / kColumns;
        const Vec2 at =
            corner + Vec2{margin + static_cast<float>(index % kColumns) * (cell_size.x + gap),
                          margin + static_cast<float>(row) * (cell_size.y + gap)};
        return Rect{at, at + cell_size};
    };
    const AppState& app_state = view.app_state;
    if (TextButton(view, "###speed-auto", view.Say(_("Auto", "playback speed")),
                   {cell_at(0).min, cell_at(first_preset_cell - 1).max},
                   {.primary = app_state.auto_speed})) {
        view.PostIntent(SetAutoSpeed{});
        stays_open = false;
    }
    for (std::size_t i = 0; i < preset_count; ++i) {
        const raft::sim::Speed speed = raft::sim::SpeedFrom(raft::sim::kSpeedPresets[i]);
        const std::string id = "###speed-" + std::to_string(speed);
        if (TextButton(view, id.c_str(), raft::sim::SpeedText(speed),
                       cell_at(first_preset_cell + i),
                       {.primary = !app_state.auto_speed && speed == app_state.speed})) {
            view.PostIntent(SetSpeed{raft::sim::kSpeedPresets[i]});
            stays_open = false;
        }
    }
    DrawWrappedText(view, corner + Vec2{margin, size.y - margin - text_height}, explanation,
                    FontKind::kRegular, theme.font_size.small, theme.text_muted, width);
    EndDialog();
    if (!stays_open) view.ui.Close(Dialog::kSpeedMenu);
}

void DrawSpeedControl(const View& view, const Rect& rect) {
    if (!view.shows_controls) return;
    const Theme& theme = view.theme;
    const AppState& app_state = view.app_state;
    // The narrator sets its own pace from page to page.
    const bool is_narrated = app_state.narration.state != Narration::State::kInactive &&
                             !app_state.narration.in_side_run;
    const std::string value = app_state.auto_speed || is_narrated
                                  ? view.Say(_("Auto", "playback speed"))
                                  : raft::sim::SpeedText(app_state.speed);
    const bool clicked = InvisibleButtonAt("###speed", rect);
    const bool hovered = ImGui::IsItemHovered() && !is_narrated;
    const char* const disabled_reason = view.Say(_("A narrated scenario plays at its own speed."));
    if (is_narrated) TooltipForLastItem(view, disabled_reason);
    if (is_narrated && clicked) view.ui.toast_text = disabled_reason;

    ImguiCanvas canvas = WindowCanvas(view);
    const TextStyle style{hovered ? theme.accent : theme.text_muted, theme.font_size.small};
    const float caret_size = 12 * theme.scale;
    std::string label = view.translator.Say(_("Speed: {speed}"), {{"speed", value}});
    if (canvas.MeasureText(label, style).x + caret_size > rect.width()) label = value;
    const Vec2 at{rect.min.x, rect.center().y};
    canvas.Text(at, label, style);
    if (!is_narrated) {
        DrawIcon(canvas, Icon::kCaretDown,
                 at + Vec2{canvas.MeasureText(label, style).x + caret_size * 0.7F, 0},
                 caret_size * 0.75F, style.color);
    }
    view.ViewState<SpeedMenu>().anchor = rect;
    if (is_narrated || (clicked && view.ui.IsOpen(Dialog::kSpeedMenu))) {
        view.ui.Close(Dialog::kSpeedMenu);
    } else if (clicked) {
        view.ui.Open(Dialog::kSpeedMenu);
    }
}

}  // namespace render::views
