// The logs view: draws the scene of the logs, and handles the pointer and the keyboard.
#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "render/picture/logs/log_scene.h"
#include "render/picture/parts/annotations.h"
#include "render/picture/parts/cluster_display.h"
#include "render/picture/picture.h"

namespace render::views {

namespace {

using raft::Index;
using Part = raft::sim::ScreenPart;

// Returns the logs' animation state. They animate only if the previous frame drew them in `area`.
LogMotion& MotionOf(const PictureView& view, const Rect& area) {
    struct State {
        int last_drawn_frame = -1;
        Rect area{};
        std::uint64_t restart_count = 0;
        LogMotion motion{};
    };
    State& state = view.ScriptViewState<State>();
    const std::uint64_t restart_count = view.past.history.restart_count();
    const bool animates = view.style.glides && state.area == area &&
                          state.last_drawn_frame == ImGui::GetFrameCount() - 1 &&
                          state.restart_count == restart_count;
    state.last_drawn_frame = ImGui::GetFrameCount();
    state.area = area;
    state.restart_count = restart_count;
    state.motion.elapsed_seconds =
        animates ? std::optional(ImGui::GetIO().DeltaTime) : std::nullopt;
    return state.motion;
}

// The interactive parts of the logs in a window: the rows, and the link in the footer.
class LogsWindow {
  public:
    LogsWindow(const PictureView& view, LogScene& scene)
        : view_(view), style_(view.style), theme_(view.theme), scene_(scene) {}

    void DrawRows() {
        BeginPanel("###log-rows", scene_.body, style_.log_background, true);
        ScrollRows(scene_, ImGui::GetScrollY());
        // Without the last gap, so that rounding does not add a scrollbar.
        const float height = scene_.font_size / 2 + scene_.rows_height - 2;
        ImGui::InvisibleButton("###log-cells", {scene_.body.width(), std::max(height, 1.0F)});
        if (ImGui::IsItemHovered()) HandlePointer();
        if (style_.can_be_explored) HandleSteps(height <= scene_.body.height());
        if (!style_.can_be_explored && style_.shows_controls) AddTabStops();
        ImguiCanvas canvas = WindowCanvas(view_);
        const bool omits_commands = PaintLogRows(view_, canvas, scene_) > 0;
        if (hovered_rib_) canvas.FillRect(*hovered_rib_, 0, theme_.accent);
        EndPanel();
        if (omits_commands && style_.stretches_entries && !SettingsOf(view_).hides_commands)
            DrawHoveredCommand();
    }

    // Draws the link at the end of the footer. Returns its left x.
    float DrawProgressLink(Canvas& canvas) const {
        Vec2 at{scene_.footer.max.x, scene_.footer.center().y};
        if (!style_.shows_controls || scene_.footer.height() <= 0) return at.x;
        if (style_.shows_detail_links && view_.Shows(Part::kProgress) && scene_.last_index > 0) {
            bool& shows_progress = view_.input.logs_show_progress;
            const char* const text =
                view_.Say(shows_progress ? _("Hide nextIndex") : _("Show nextIndex"));
            const TextStyle style{theme_.accent, scene_.font_size, FontKind::kSemiBold};
            at.x -= canvas.MeasureText(text, style).x + theme_.spacing.small;
            if (TextLink(view_, "###log-progress", text, at + Vec2{theme_.spacing.tight, 0}, style)
                    .clicked)
                shows_progress = !shows_progress;
        }
        return at.x - theme_.spacing.tight;
    }

  private:
    // Shows only the command, because an entry's usual tooltip could give an answer away.
    void DrawHoveredCommand() const {
        const Target& target = view_.input.hovered_target;
        if (!view_.shows_tooltips || target.kind != TargetKind::kEntry) return;
        const raft::Node& node = view_.cluster.servers()[target.id].node();
        const std::string command = CellOf(view_, node, target.secondary_id).label;
        if (!command.empty()) DrawTooltip(view_, std::vector{command});
    }

    // Picks the server as an answer or, if the page accepts actions, opens its menu at `at`.
    void ActivateRowHead(Slot slot, Vec2 at) const {
        const Target target{TargetKind::kServer, slot, 0};
        if (style_.can_be_explored || !style_.accepts_actions)
            return view_.PostIntent(Select{target});
        view_.input.OpenMenu(target, at);
    }

    // Lets the keyboard pick entries, and also servers if the cluster is not shown.
    void AddTabStops() const {
        const bool picks_servers = view_.AsksFor(TargetKind::kServer) || style_.accepts_actions;
        for (const PlacedLog& placed_log : scene_.logs) {
            const LogRowLayout& row = placed_log.row_layout;
            const Slot slot = SlotOf(view_.cluster, placed_log.server->id());
            const std::string number = std::to_string(slot + 1);
            const Rect row_header{{scene_.left, row.top_left.y},
                                  {scene_.entries_left(), row.top_left.y + row.cell_height}};
            MarkIfActionTarget(view_, {TargetKind::kServer, slot, 0}, row_header);
            if (picks_servers && !view_.Shows(Part::kRing) &&
                AddTabStop(("###server-" + number).c_str(), row_header).activated)
                ActivateRowHead(slot, row_header.max);
            const raft::Log& log = placed_log.server->node().log();
            for (Index index = std::max(row.first_index, log.first_index());
                 view_.AsksFor(TargetKind::kEntry) && index <= log.last_index();
                 index = NextColumn(row, index)) {
                const std::string id = "###entry-" + number + "-" + std::to_string(index);
                if (AddTabStop(id.c_str(), CellRect(theme_, row, index)).activated)
                    view_.PostIntent(Select{{TargetKind::kEntry, slot, index}});
            }
        }
    }

    // Selects the entry that is `distance` indexes after the selected one, or the nearest in its
    // log.
    void MoveSelection(int distance) const {
        Target target = view_.input.selected_target;
        if (target.kind != TargetKind::kEntry || !view_.cluster.Has(NodeAt(target.id))) return;
        const raft::Log& log = view_.cluster.servers()[target.id].node().log();
        if (log.empty()) return;
        const auto index = static_cast<std::int64_t>(target.secondary_id) + distance;
        target.secondary_id = Clamp(static_cast<Index>(std::max<std::int64_t>(index, 0)),
                                    log.first_index(), log.last_index());
        view_.PostIntent(Select{.target = target, .keeps_logs = true});
        if (style_.is_why_not_open)
            AskWhyNot(view_.cluster.servers()[target.id], target.secondary_id);
    }

    // Asks "why not?" about an uncommitted entry or an empty cell. For a committed entry, it closes
    // that card, which would cover the entry's details.
    void AskWhyNot(const raft::sim::Server& server, Index index) const {
        using Kind = raft::sim::Goal::Kind;
        const raft::Log& log = server.node().log();
        if (view_.cluster.IsCommitted(log, index)) {
            if (style_.is_why_not_open) view_.PostIntent(ShowWhyNot{});
            return;
        }
        OpenWhyNot(view_,
                   {index > log.last_index() ? Kind::kApplied : Kind::kCommit, server.id(), index});
    }

    // An entry in a band is too narrow to aim at, so a drag, the wheel and the arrow keys move the
    // selection. The plain wheel scrolls the rows instead, unless they all fit.
    void HandleSteps(bool rows_fit) const {
        struct Gesture {
            bool began_on_entry = false;
            float distance = 0;  // In entries. A trackpad sends fractions of one.
        };
        const ImGuiIO& io = ImGui::GetIO();
        Gesture& gesture = view_.ViewState<Gesture>();
        if (ImGui::IsItemActivated()) {
            gesture = {.began_on_entry = view_.input.hovered_target.kind == TargetKind::kEntry};
        } else if (ImGui::IsItemActive() && gesture.began_on_entry) {
            gesture.distance += io.MouseDelta.x / (scene_.row.column_pitch / 2);
        } else if (ImGui::IsItemHovered()) {
            gesture.distance -= io.MouseWheelH + (rows_fit || io.KeyShift ? io.MouseWheel : 0);
        }
        int steps = static_cast<int>(gesture.distance);
        gesture.distance -= static_cast<float>(steps);
        if (scene_.has_bands() && style_.shows_controls) {
            const FocusResult focus = AddTabStop("###log-entries", scene_.body);
            if (focus.focused) steps += TakeArrowStep();
            if (steps != 0 && focus.focused &&
                view_.input.selected_target.kind != TargetKind::kEntry)
                return SelectLastEntry();
        }
        if (steps != 0) MoveSelection(steps);
    }

    // Selects it in the log of the selected server, or else in the first row that has entries.
    void SelectLastEntry() const {
        const raft::sim::Server* server = ServerAt(view_.cluster, view_.input.selected_target);
        for (const PlacedLog& log : scene_.logs) {
            if (server == nullptr || server->node().log().empty()) server = log.server;
        }
        if (server == nullptr || server->node().log().empty()) return;
        const Target target{TargetKind::kEntry, SlotOf(view_.cluster, server->id()),
                            server->node().log().last_index()};
        view_.PostIntent(Select{.target = target, .keeps_logs = true});
    }

    void HandlePointer() {
        const Vec2 p = FromImgui(ImGui::GetMousePos());
        const auto placed_log = std::ranges::find_if(scene_.logs, [&](const PlacedLog& log) {
            return p.y >= log.row_layout.top_left.y &&
                   p.y < log.row_layout.top_left.y + log.row_layout.row_pitch;
        });
        if (placed_log == scene_.logs.end()) return;
        const Slot slot = SlotOf(view_.cluster, placed_log->server->id());
        const bool clicked = ImGui::IsItemClicked();
        if (p.x < scene_.entries_left() && clicked) ActivateRowHead(slot, p);
        const LogRowLayout& row = placed_log->row_layout;
        const Index index = IndexAt(row, p.x).value_or(0);
        // During a drag, the entry below the pointer is not the one that the user is looking at.
        if (index == 0 || ImGui::IsMouseDragging(ImGuiMouseButton_Left)) return;
        const raft::Log& log = placed_log->server->node().log();
        if (index >= log.first_index() && index <= log.last_index() &&
            !raft::sim::IsHole(log.At(index))) {
            view_.input.hovered_target = {TargetKind::kEntry, slot, index};
            // With bands, the click may begin a drag along the log.
            if (clicked)
                view_.PostIntent(
                    Select{.target = view_.input.hovered_target, .keeps_logs = scene_.has_bands()});
            if (IsInBand(row, index)) {
                const Vec2 top{CellRect(theme_, row, index).center().x, row.top_left.y};
                hovered_rib_ = Rect{top, top + Vec2{0, row.cell_height}}.Inset(-theme_.thin_stroke);
            }
        }
        if (clicked && index <= scene_.last_index && !view_.cluster.is_draw_only())
            AskWhyNot(*placed_log->server, index);
    }

    const PictureView& view_;
    const PictureStyle& style_;
    const Theme& theme_;
    LogScene& scene_;
    std::optional<Rect> hovered_rib_{};  // The mark on the entry of a band that is pointed at.
};

void DrawScene(const PictureView& view, const Rect& area) {
    ImguiCanvas canvas = WindowCanvas(view);
    LogMotion still;
    LogMotion& motion = view.style.shared_log_columns != nullptr ? still : MotionOf(view, area);
    std::optional<LogScene> scene = LogSceneOf(view, canvas, area, motion);
    if (!scene) return;
    if (motion.is_moving) view.memory.needs_another_frame = true;
    PaintLogHeader(view, canvas, *scene);
    if (!scene->is_in_window) {
        const std::size_t truncated_count = PaintLogRows(view, canvas, *scene);
        if (!SettingsOf(view).hides_commands) view.report->omitted_command_count = truncated_count;
        return PaintLogFooter(view, canvas, *scene, scene->footer.max.x);
    }
    LogsWindow window(view, *scene);
    window.DrawRows();
    // Annotations may also use the margins above and below the rows.
    if (view.report != nullptr && view.report->bounds)
        view.report->bounds = Union(*view.report->bounds, area);
    PaintLogFooter(view, canvas, *scene, window.DrawProgressLink(canvas));
}

// Returns the terms of each server's latest entries, for a screen reader.
std::string DescribeLogs(const PictureView& view) {
    constexpr Index kEntriesMax = 10;
    std::string text = view.Say(_("The logs."));
    for (const Slot slot : ShownSlots(view)) {
        const raft::Log& log = view.cluster.servers()[slot].node().log();
        const Index last = log.last_index();
        const Index first = std::max(log.first_index(), last - std::min(last, kEntriesMax) + 1);
        std::string terms;
        for (Index index = first; index <= last; ++index) {
            if (index > first) terms += ", ";
            terms += raft::sim::IsHole(log.At(index)) ? "?" : std::to_string(log.At(index).term);
        }
        const MsgId sentence = terms.empty() ? _("{server} has no entries.")
                                             : _("{server}, terms from index {index} on: {terms}.");
        text +=
            " " + view.translator.Say(sentence, {{"server", view.translator.Server(NodeAt(slot))},
                                                 {"index", std::to_string(first)},
                                                 {"terms", terms}});
    }
    return text;
}

}  // namespace

void DrawLogs(const PictureView& view, const Rect& area) {
    if (DrawNotRecorded(view, area, Knowledge::kLogs)) return;
    BeginPanel("###logs", area, view.style.log_background);
    DrawScene(view, area);
    EndPanel();
}

void DrawStillLogs(const PictureView& view, Canvas& canvas, const Rect& area) {
    LogMotion still;
    std::optional<LogScene> scene = LogSceneOf(view, canvas, area, still);
    if (!scene) return;
    scene->comparison.reset();  // This picture is not about the event in focus.
    PaintLogHeader(view, canvas, *scene);
    PaintLogRows(view, canvas, *scene);
    PaintLogFooter(view, canvas, *scene, area.max.x);
}

void AddLogsPicture(Form& form, const PictureView& view) {
    constexpr float kHeightPerRow = 44;  // In unscaled pixels.
    constexpr float kHeaderAndKeyHeight = 48;
    PictureView still = view;
    still.style = {.parts = view.style.parts,
                   .settings = view.style.settings,
                   .shows_majorities = false,
                   .shows_stale_leaders = false,
                   .shows_selection = false,
                   .log_font_size = view.theme.font_size.tiny};
    still.request = nullptr;
    still.report = nullptr;
    const auto row_count = static_cast<float>(ShownSlots(still).size());
    form.NewLine();
    form.Picture(
        {.size = {form.room().x,
                  (kHeightPerRow * row_count + kHeaderAndKeyHeight) * view.theme.scale},
         .description = DescribeLogs(still),
         .draw = [&](Canvas& canvas, const Rect& area) { DrawStillLogs(still, canvas, area); }});
}

void AddLogsPanel(Form& form, const PictureView& view, std::span<const raft::sim::Cluster> clusters,
                  std::size_t index, LogColumns& columns) {
    constexpr float kHeightPerRow = 3.4F;  // In font sizes.
    constexpr float kHeaderAndFooterHeight = 3;
    RecentEvents no_events;
    const ClusterPast no_past{view.past.history, no_events, nullptr, view.past.find_event};
    PanelRequest request;
    PanelReport report;
    const auto view_of = [&](std::size_t i) {
        PictureView still{static_cast<const UiContext&>(view),
                          clusters[i],
                          no_past,
                          view.translator,
                          view.input,
                          view.memory,
                          view.intents,
                          &request,
                          &report};
        still.style = {
            .shows_selection = false, .shows_disk_writes = false, .shared_log_columns = &columns};
        for (const Part part : {Part::kLogs, Part::kTerms, Part::kCommit})
            still.style.parts |= 1U << static_cast<unsigned>(part);
        request.earlier_cluster = i > 0 ? &clusters[i - 1] : nullptr;
        return still;
    };
    const auto draw = [&](Canvas& canvas, const Rect& area) {
        LogMotion motion;
        if (columns.slide_size.x == 0) {
            columns.slide_size = {area.width(), area.height()};
            // Laying out a panel widens the shared columns.
            for (std::size_t i = 0; i < clusters.size(); ++i)
                (void)LogSceneOf(view_of(i), canvas, area, motion);
        }
        const PictureView still = view_of(index);
        if (const std::optional<LogScene> scene = LogSceneOf(still, canvas, area, motion)) {
            PaintLogHeader(still, canvas, *scene);
            PaintLogRows(still, canvas, *scene);
        }
    };
    const auto row_count = static_cast<float>(clusters[index].servers().size());
    form.NewLine();
    form.Picture({.size = {form.room().x, (kHeightPerRow * row_count + kHeaderAndFooterHeight) *
                                              view.theme.font_size.tiny},
                  .description = DescribeLogs(view_of(index)),
                  .draw = draw});
}

void DrawLogsLegend(const PictureView& view, const Rect& area) {
    const Vec2 start = area.min + Vec2{view.theme.spacing.small, view.theme.font_size.tiny};
    LogColumns used_marks = *view.style.shared_log_columns;
    // Other slides of the same cluster may have marks that this one omits.
    used_marks.has_outlines = used_marks.has_outlines && !HidesCommitment(view);
    used_marks.has_progress_marks = used_marks.has_progress_marks && view.Shows(Part::kProgress);
    used_marks.has_commit_mark = used_marks.has_commit_mark && view.Shows(Part::kCommit);
    // Slides have a key each.
    if (used_marks.slide_size.x > 0) {
        LogColumns own;
        MeasureLogs(view, own);
        used_marks.has_shaded_rows = own.has_shaded_rows;
    }
    DrawLogsKey(view, *view.export_canvas, start, area.max.x, view.theme.font_size.tiny, used_marks,
                /*wraps=*/true);
}

}  // namespace render::views
