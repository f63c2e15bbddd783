// The cluster picture in a window: the animation between layouts, the buttons, and pointer input.
// ring_scene.h has the picture itself.
#include <algorithm>
#include <cmath>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/message_commands.h"
#include "raft/sim/monitors/goal.h"
#include "render/picture/picture.h"
#include "render/picture/ring/ring_scene.h"

namespace render::views {

namespace {

// ---- Motion ----

// What one cluster picture keeps between frames.
struct RingMotion {
    RingSpec spec{};
    RingLayout start{};
    RingLayout target{};  // The layout of `spec`.
    RingLayout shown{};
    float progress = 1;  // From `start` to `target`.
    Rect stage_area{};
    std::uint64_t restart_count = 0;  // `History::restart_count`, which changes with the cluster.
    int last_drawn_frame = -1;        // The ImGui frame in which it was last drawn.
};

// A comparison draws two pictures, so they are kept by the id of their panel.
struct RingMotions {
    std::map<ImGuiID, RingMotion> by_panel{};
    ImGuiID last_panel_id = 0;
};

// The shrink step that figures and slides share, by width, height and number of servers.
struct SharedShrinkSteps {
    std::map<std::tuple<float, float, std::size_t>, std::size_t> by_size{};
};

RingMotion& MotionOf(const PictureView& view) {
    RingMotions& motions = view.ScriptViewState<RingMotions>();
    RingMotion& motion = motions.by_panel[motions.last_panel_id = ImGui::GetID("###ring")];
    // Another cluster must not look like a continuation of this one.
    if (const auto count = view.past.history.restart_count(); count != motion.restart_count)
        motion = {.restart_count = count};
    return motion;
}

RingLayout SharedLayout(const PictureView& view, const RingSpec& spec) {
    constexpr std::size_t kSizesMax = 64;
    auto& steps = view.ViewState<SharedShrinkSteps>().by_size;
    if (steps.size() > kSizesMax) steps.clear();
    std::size_t& step = steps[{spec.area.width(), spec.area.height(), spec.server_count}];
    RingLayout ring = LayOutRing(spec, step);
    step = std::max(step, ring.shrink_step);
    return ring;
}

// Advances the motion toward the layout for `spec` by one frame.
void AdvanceMotion(const PictureView& view, const Rect& stage_area, const RingSpec& spec,
                   RingMotion& motion) {
    constexpr float kMotionSeconds = 0.6F;
    if (spec != motion.spec) {
        RingLayout target = view.style.is_still ? SharedLayout(view, spec) : LayOutRing(spec);
        // If only labels change, a motion continues. Frequent changes would otherwise stall it.
        if (target.node_centers != motion.target.node_centers) {
            motion.start = motion.shown;
            motion.progress = 0;
        }
        motion.target = std::move(target);
        motion.spec = spec;
    }
    const int frame = ImGui::GetFrameCount();
    const bool drawn_last_frame = std::exchange(motion.last_drawn_frame, frame) == frame - 1;
    const bool resized = std::exchange(motion.stage_area, stage_area) != stage_area;
    const bool glides = view.style.glides && drawn_last_frame && !motion.start.seats.empty() &&
                        (!resized || view.style.glides_on_resize);
    // The first frame after a pause reports the whole pause as its duration.
    const float seconds = std::min(ImGui::GetIO().DeltaTime, 0.1F);
    const float t = glides ? std::min(motion.progress + seconds / kMotionSeconds, 1.0F) : 1;
    motion.progress = t;
    motion.shown = t < 1 ? LayoutBetween(motion.start, motion.target, spec, t * t * (3 - 2 * t))
                         : motion.target;
    if (t < 1) view.memory.needs_another_frame = true;
}

// ---- Input ----

constexpr float kDragStart = 6;
// A message dragged this many times its size off its path is dropped on release.
constexpr float kDropDistance = 1.4F;
constexpr float kDropPixelsMin = 24;
constexpr float kRingTouchRadius = 14;  // In unscaled pixels.

struct RingDrag {
    Target pressed_target{};
    std::optional<Slot> server_slot{};
    std::optional<raft::sim::MessageId> message_id{};
    Vec2 pointer{};
};

// The buttons of a scene, and the gestures on it.
class RingInput {
  public:
    RingInput(const PictureView& view, const RingScene& scene, RingMotion& motion)
        : view_(view),
          style_(view.style),
          theme_(view.theme),
          input_(view.input),
          scene_(scene),
          sides_(scene.spec.partition_sides),
          motion_(motion),
          drag_(view.ViewState<RingDrag>()) {}

    // Call this before adding the ImGui item that covers the ring, so that the buttons get the
    // pointer.
    void AddButtons(Canvas& canvas) {
        if (!style_.shows_controls) return;
        AddTabStops();
        if (!style_.is_for_newcomers && CornerLink(canvas, "###legend", _("Legend"), 0))
            view_.PostIntent(ShowLegend{});
        if (view_.cluster.is_draw_only()) return;
        if (style_.shows_detail_links && view_.cluster.Knows(Knowledge::kInternals) &&
            view_.cluster.now() > 0 && !RunningLeader(view_.cluster)) {
            if (CornerLink(canvas, "###why-no-leader", _("Why no leader?"), 1))
                OpenWhyNot(view_, {});
        } else if (!scene_.spec.custom_positions.empty() &&
                   CornerLink(canvas, "###as-ring", _("Reset layout"), 1)) {
            view_.PostIntent(PlaceServers{});
        }
        for (const SceneLabel& label : scene_.labels) {
            if (style_.can_be_explored && label.content.latest_request != nullptr)
                AddClientButton(label);
        }
    }

    // Handles the pointer for the last ImGui item, which covers the ring. Dragging a server moves
    // it, dragging a message pulls it off its path, and any other drag cuts links.
    void HandlePointer() {
        const Vec2 pointer = FromImgui(ImGui::GetIO().MousePos);
        const bool selects = style_.can_be_explored;
        if (!style_.accepts_actions) {
            // A press that answers the question must not open a menu on the next page.
            drag_.pressed_target = {TargetKind::kRing, 0, 0};
            return HandleAnswerPointer(pointer);
        }
        const bool dragging = input_.cut_drag || drag_.server_slot || drag_.message_id;
        if (ImGui::IsItemHovered() && !dragging) {
            const Target target = TargetAt(pointer);
            // After a touch the pointer stays in place, so a link would remain highlighted.
            const bool is_touched_link = style_.is_touch_input && target.kind == TargetKind::kLink;
            if ((selects || target.kind != TargetKind::kRing) && !is_touched_link)
                input_.hovered_target = target;
            if (!selects && target.kind != TargetKind::kRing)
                ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
        }
        if (ImGui::IsItemHovered(ImGuiHoveredFlags_AllowWhenBlockedByPopup) &&
            ImGui::IsMouseClicked(ImGuiMouseButton_Right) &&
            (selects || TargetAt(pointer).kind != TargetKind::kRing))
            input_.OpenMenu(TargetAt(pointer), pointer);
        const Vec2 press_position = FromImgui(ImGui::GetIO().MouseClickedPos[0]);
        if (ImGui::IsItemActivated()) {
            drag_.pressed_target = TargetAt(press_position);
            if (drag_.pressed_target.kind != TargetKind::kRing && selects)
                view_.PostIntent(Select{drag_.pressed_target});
        }
        const bool active = ImGui::IsItemActive();
        if (active && style_.can_drag &&
            ImGui::IsMouseDragging(ImGuiMouseButton_Left, kDragStart)) {
            drag_.pointer = pointer;
            if (drag_.pressed_target.kind == TargetKind::kMessage) {
                drag_.message_id = drag_.pressed_target.id;
            } else if (drag_.pressed_target.kind == TargetKind::kServer) {
                if (style_.can_be_explored || !sides_.empty())
                    drag_.server_slot = drag_.pressed_target.id;
            } else {
                input_.cut_drag = {press_position, pointer};
            }
        }
        if (drag_.message_id && DraggedMessage() == nullptr) {
            // It was delivered or lost during the drag.
            drag_.message_id.reset();
            drag_.pressed_target = {};
        }
        if (ImGui::IsItemDeactivated()) HandleRelease(pointer);
        if (active) return;
        input_.cut_drag.reset();
        drag_.server_slot.reset();
        drag_.message_id.reset();
    }

    // Returns what has the keyboard focus, or else what is under the pointer.
    [[nodiscard]] Target PointedTarget() const {
        return keyboard_target_.kind != TargetKind::kNone ? keyboard_target_
                                                          : input_.hovered_target;
    }

    // Shows the tooltip of the label under the pointer, if the last ImGui item is hovered.
    void ExplainLabel() const {
        if (!view_.shows_tooltips || !ImGui::IsItemHovered()) return;
        for (const SceneLabel& label : scene_.labels) {
            if (!label.box.Contains(FromImgui(ImGui::GetIO().MousePos))) continue;
            input_.hovered_target = {};
            DrawTooltip(view_, label.content.tooltip_lines);
        }
    }

    // Draws what releasing the button would do.
    void DrawDrag(Canvas& canvas) const {
        if (const std::optional<CutDrag>& cut = input_.cut_drag) {
            const float width = theme_.normal_stroke * 1.4F;
            for (const SceneLink& link : scene_.links) {
                if (Crosses(link.lane, cut->from, cut->to))
                    canvas.Polyline(PointsOf(link.lane), {theme_.alarm.WithAlpha(0.75F), width});
            }
            canvas.Line(cut->from, cut->to, {theme_.alarm, width});
            DrawIcon(canvas, Icon::kScissors, cut->to + Vec2{0, -16 * theme_.scale},
                     16 * theme_.scale, theme_.alarm);
        }
        if (const SceneMessage* const symbol = DraggedMessage()) {
            canvas.Line(symbol->placement.center, drag_.pointer,
                        {theme_.text_muted, theme_.thin_stroke});
            MessagePlacement placement = symbol->placement;
            placement.center = drag_.pointer;
            placement.count = 1;
            placement.lost = IsDraggedOffPath();
            DrawMessage(canvas, theme_, symbol->symbol, placement);
            if (IsDraggedOffPath()) DrawDropHint(canvas, _("Release to drop the message"));
        }
        if (NewPartitionSide()) DrawDropHint(canvas, _("Release to join this side"));
    }

  private:
    // Lets the keyboard reach whatever a click would select or open a menu for.
    void AddTabStops() {
        const bool has_menus = style_.accepts_actions;
        if (!has_menus && !view_.subject.asks_for_target) return;
        const auto add = [&](const std::string& id, const Target& target, Vec2 at, float radius) {
            if (!has_menus && !view_.AsksFor(target.kind)) return;
            const FocusResult focus = AddTabStop(id.c_str(), Rect{at, at}.Inset(-radius));
            if (focus.focused) keyboard_target_ = target;
            // The caption shows the fields of the hovered message.
            if (focus.focused && target.kind == TargetKind::kMessage)
                input_.hovered_target = target;
            if (!focus.activated) return;
            if (style_.can_be_explored || !has_menus) view_.PostIntent(Select{target});
            if (has_menus) input_.OpenMenu(target, at);
        };
        for (const auto& [slot, placement, is_prominent] : scene_.servers) {
            add("###server-" + std::to_string(slot + 1), {TargetKind::kServer, slot, 0},
                placement.center, placement.radius);
        }
        if (style_.can_be_explored) return;
        for (const SceneMessage& symbol : scene_.messages) {
            if (!symbol.is_in_flight) continue;
            add("###message-" + std::to_string(symbol.id), symbol.target(), symbol.placement.center,
                symbol.placement.size * kMessageHitRadius);
        }
        if (!style_.accepts_actions) return;
        for (const SceneLink& link : scene_.links) {
            add("###link-" + std::to_string(link.a + 1) + "-" + std::to_string(link.b + 1),
                link.target(), PointOn(link.lane, 0.5F), theme_.spacing.small);
        }
    }

    // Draws a link in the lower right corner, `row` rows up. Returns whether it was clicked.
    bool CornerLink(Canvas& canvas, const char* id, const MsgId& label, int row) const {
        const TextStyle style{
            theme_.accent,
            style_.keeps_ring_font ? scene_.spec.min_font_size : theme_.font_size.small,
            FontKind::kSemiBold};
        const char* const text = view_.Say(label);
        const Vec2 at = scene_.spec.hyperlink_area.max -
                        Vec2{canvas.MeasureText(text, style).x,
                             style.size * (0.5F + kCornerLinkPitchEms * static_cast<float>(row))};
        return TextLink(view_, id, text, at, style).clicked;
    }

    // A click on a client explains its request.
    void AddClientButton(const SceneLabel& label) const {
        const raft::sim::Request& request = *label.content.latest_request;
        const std::string id = "###client " + std::to_string(raft::Number(request.client));
        const bool clicked = InvisibleButtonAt(id.c_str(), label.box);
        TooltipForLastItem(view_, view_.Say(_("Explain this client's latest request")));
        if (clicked && request.waiting())
            OpenWhyNot(view_, {.kind = raft::sim::Goal::Kind::kAnswered, .client = request.client});
        if (clicked && !request.waiting()) view_.PostIntent(AskWhy{request.cause});
    }

    [[nodiscard]] Target TargetAt(Vec2 point) const {
        return views::TargetAt(view_, scene_, point,
                               style_.is_touch_input ? kRingTouchRadius * theme_.scale : 0);
    }

    // Lets a click answer the open question, if there is one.
    void HandleAnswerPointer(Vec2 pointer) {
        if (ImGui::IsItemActive()) {  // A task may have ended during a drag.
            input_.cut_drag.reset();
            drag_ = {};
        }
        if (!ImGui::IsItemHovered()) return;
        const Target target = TargetAt(pointer);
        // On any page, pointing at a message names it.
        if (target.kind == TargetKind::kMessage) input_.hovered_target = target;
        if (!view_.subject.takes_clicks || target.kind == TargetKind::kRing ||
            (view_.subject.asks_for_target && !view_.AsksFor(target.kind)))
            return;
        input_.hovered_target = target;
        ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
        if (ImGui::IsItemClicked() || ImGui::IsMouseClicked(ImGuiMouseButton_Right))
            view_.PostIntent(Select{target});
    }

    void HandleRelease(Vec2 pointer) {
        // A drag off a server is not a click, even if servers cannot be moved.
        const bool has_left_server = !style_.can_be_explored &&
                                     drag_.pressed_target.kind == TargetKind::kServer &&
                                     TargetAt(pointer) != drag_.pressed_target;
        const bool dragged =
            input_.cut_drag || drag_.server_slot || drag_.message_id || has_left_server;
        if (input_.cut_drag) {
            std::vector<raft::sim::Command> cuts;
            for (const SceneLink& link : scene_.links) {
                if (Crosses(link.lane, input_.cut_drag->from, pointer) &&
                    !(link.is_cut_forward && link.is_cut_backward))
                    cuts.emplace_back(raft::sim::Cut{NodeAt(link.a), NodeAt(link.b)});
            }
            DoLinkChanges(view_, cuts);
        }
        if (drag_.server_slot && *drag_.server_slot < scene_.spec.server_count)
            DropServer(*drag_.server_slot);
        if (drag_.message_id && IsDraggedOffPath())
            view_.Do(raft::sim::Drop{{.id = drag_.message_id}});
        if (!dragged && drag_.pressed_target.kind != TargetKind::kRing)
            input_.OpenMenu(drag_.pressed_target, pointer);
        if (!dragged && input_.selected_target.kind != TargetKind::kNone &&
            drag_.pressed_target.kind == TargetKind::kRing) {
            view_.PostIntent(Select{});
        }
    }

    void DropServer(Slot slot) {
        view_.memory.needs_another_frame = true;
        if (const auto partition_side = NewPartitionSide())
            return ChangeSides(slot, *partition_side);
        if (!sides_.empty()) return;
        // The picture continues from where the server is dropped.
        MoveServer(motion_.shown, scene_.spec, slot, drag_.pointer);
        view_.PostIntent(PlaceServers{ManualPositions(motion_.shown)});
    }

    // Returns the partition that the dragged server would join on release; nullopt if unchanged.
    [[nodiscard]] std::optional<std::size_t> NewPartitionSide() const {
        if (!drag_.server_slot || *drag_.server_slot >= sides_.size()) return {};
        const std::vector<Vec2>& centers = motion_.shown.node_centers;
        const auto nearest = std::ranges::min_element(
            centers, {}, [&](Vec2 center) { return Distance(center, drag_.pointer); });
        const std::size_t side = sides_[static_cast<Slot>(nearest - centers.begin())];
        return side != sides_[*drag_.server_slot] ? std::optional(side) : std::nullopt;
    }

    // Moves a server to partition `partition_side` by cutting and healing only its own links.
    void ChangeSides(Slot moved_slot, std::size_t partition_side) const {
        std::vector<raft::sim::Command> changes;
        for (Slot other = 0; other < scene_.spec.server_count; ++other) {
            if (other == moved_slot) continue;
            const auto [a, b] = std::minmax(moved_slot, other);
            const raft::sim::Cut link{NodeAt(a), NodeAt(b)};
            const bool cut_forward = view_.cluster.network().IsCut(NodeAt(a), NodeAt(b));
            const bool cut_backward = view_.cluster.network().IsCut(NodeAt(b), NodeAt(a));
            if (sides_[other] == partition_side && (cut_forward || cut_backward))
                changes.emplace_back(raft::sim::Heal{link});
            if (sides_[other] != partition_side && !(cut_forward && cut_backward))
                changes.emplace_back(link);
        }
        DoLinkChanges(view_, changes);
    }

    // Returns the dragged message, or null if there is none or it is no longer in flight.
    [[nodiscard]] const SceneMessage* DraggedMessage() const {
        const auto found = std::ranges::find_if(scene_.messages, [&](const SceneMessage& symbol) {
            return drag_.message_id == symbol.id && symbol.is_in_flight;
        });
        return found == scene_.messages.end() ? nullptr : &*found;
    }

    // Returns whether releasing the dragged message would drop it.
    [[nodiscard]] bool IsDraggedOffPath() const {
        const SceneMessage* const symbol = DraggedMessage();
        return symbol != nullptr &&
               DistanceTo(symbol->lane, drag_.pointer) >
                   std::max(symbol->placement.size * kDropDistance, kDropPixelsMin);
    }

    // Draws a label beside the pointer that says what releasing would do.
    void DrawDropHint(Canvas& canvas, const MsgId& label) const {
        const char* const text = view_.Say(label);
        const TextStyle style{theme_.tooltip_title_text, theme_.font_size.small,
                              FontKind::kSemiBold, Align::kCenter};
        const Vec2 half{canvas.MeasureText(text, style).x / 2 + theme_.spacing.medium,
                        theme_.font_size.small * 0.85F};
        Vec2 at{NearestIn(scene_.layout.area.Inset(half.x), drag_.pointer).x,
                drag_.pointer.y - (half.y + 24 * theme_.scale)};
        if (at.y - half.y < scene_.layout.area.min.y)
            at.y = drag_.pointer.y + half.y + 30 * theme_.scale;
        canvas.FillRect({at - half, at + half}, half.y, theme_.tooltip_fill);
        canvas.Text(at, text, style);
    }

    const PictureView& view_;
    const PictureStyle& style_;
    const Theme& theme_;
    PictureInput& input_;
    const RingScene& scene_;
    const std::vector<std::size_t>& sides_;
    RingMotion& motion_;
    RingDrag& drag_;
    Target keyboard_target_{};  // The object that has the keyboard focus.
};

// Records the scene's geometry for overlays such as menus and annotations, and whether it all fits.
void ReportScene(const PictureView& view, const RingScene& scene) {
    PictureBoxes& boxes = view.ViewState<PictureBoxes>();
    boxes.server_centers = scene.layout.node_centers;
    boxes.labels.clear();
    boxes.messages.clear();
    for (const SceneLabel& label : scene.labels) boxes.labels.push_back(label.box);
    for (const SceneMessage& symbol : scene.messages) {
        if (symbol.message != nullptr) boxes.messages.push_back(symbol.box);
    }
    if (view.report == nullptr) return;
    std::size_t omitted_count = scene.omitted_count;
    for (const SceneServer& scene_server : scene.servers)
        omitted_count += scene_server.placement.shows_name ? 0 : 1;
    const RingLayout& ring = scene.layout;
    if (view.style.labels_in_place) {
        view.report->labels_in_place = true;
        view.report->is_crowded = omitted_count > 0 || !scene.spec.is_compact;
        return view.ReportOmittedLabels(omitted_count);
    }
    bool is_crowded = false;
    for (const SceneMessage& symbol : scene.messages) {
        // Close to a cut, a label is left out on purpose, so that it does not cover the sender.
        if (symbol.symbol.labels.empty() || symbol.is_stopped) continue;
        is_crowded |= symbol.placement.label != symbol.symbol.labels.front();
        if (symbol.placement.label.empty()) omitted_count += 1;
    }
    view.ReportOmittedLabels(omitted_count);
    // The text in a smaller disc is smaller than the labels.
    constexpr float kDiscRadiusMinEms = 2.3F;
    const float font_size = scene.spec.min_font_size;
    view.report->is_crowded = is_crowded || omitted_count > 0 || ring.label_font_size < font_size ||
                              ring.node_radius < kDiscRadiusMinEms * font_size;
    for (const HitArea& area : HitAreasOf(scene)) view.report->hit_areas.push_back(area);
}

}  // namespace

void DrawRing(const PictureView& view, const Rect& area) {
    BeginPanel("###stage", area, view.theme.stage_fill);
    ImguiCanvas canvas = WindowCanvas(view);
    RingMotion& motion = MotionOf(view);
    const RingScene scene = RingSceneOf(view, canvas, area, [&](const RingSpec& spec) {
        AdvanceMotion(view, area, spec, motion);
        RingLayout ring = motion.shown;
        const std::optional<Slot> dragged = view.ViewState<RingDrag>().server_slot;
        if (dragged && *dragged < spec.server_count)
            MoveServer(ring, spec, *dragged, FromImgui(ImGui::GetIO().MousePos));
        return ring;
    });
    RingInput input(view, scene, motion);
    input.AddButtons(canvas);
    PointerAreaAt("###ring", area);
    input.HandlePointer();
    input.ExplainLabel();
    PaintCluster(view, canvas, scene, input.PointedTarget());
    // Symbols may cross anything. Their own ImGui window lets tests tell their text from labels.
    ImGui::SetCursorScreenPos(ToImgui(area.min));
    ImGui::BeginChild("###symbols", ToImgui(area.max - area.min), 0,
                      ImGuiWindowFlags_NoInputs | ImGuiWindowFlags_NoBackground);
    ImguiCanvas symbol_canvas = WindowCanvas(view);
    PaintMessages(view, symbol_canvas, scene, input.PointedTarget());
    input.DrawDrag(symbol_canvas);
    ImGui::EndChild();
    ReportScene(view, scene);
    EndPanel();
}

const RingLayout& LastRingLayout(ViewStateStore& script_view_state) {
    RingMotions& motions = script_view_state.Of<RingMotions>();
    return motions.by_panel[motions.last_panel_id].shown;
}

}  // namespace render::views
