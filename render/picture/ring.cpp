// The cluster picture: servers, links, clients and messages in flight, and their mouse interaction.
#include <algorithm>
#include <cmath>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

#include "raft/sim/cluster/goal.h"
#include "raft/sim/script/fault_commands.h"
#include "raft/sim/script/message_commands.h"
#include "raft/sim/script/script.h"
#include "render/picture/annotations.h"
#include "render/picture/cluster_display.h"
#include "render/picture/picture.h"
#include "render/picture/ring_areas.h"
#include "render/picture/ring_labels.h"
#include "render/picture/ring_layout.h"
#include "render/picture/ring_stage.h"
#include "render/picture/symbols.h"

namespace render::views {

namespace {

using raft::NodeId;
using raft::sim::Network;

constexpr float kDragStart = 6;
// A message dragged this many times its size off its path is dropped on release.
constexpr float kDropDistance = 1.4F;

struct RingDrag {
    Target pressed_target{};
    std::optional<Slot> server_slot{};
    std::optional<raft::sim::MessageId> message_id{};
    Vec2 pointer{};
};

// The card that was last placed, and what its shape and place depend on.
struct PlacedCard {
    using Key =
        std::tuple<raft::sim::MessageId, raft::sim::MessageFate, Vec2, Vec2, Rect,
                   std::vector<Vec2>, std::vector<std::optional<Rect>>, std::vector<std::size_t>>;

    Key key{};
    Vec2 max_size{};
    Rect box{};
    // The places of the labels, if they have to make way for the card.
    std::optional<std::vector<std::optional<Rect>>> label_boxes{};
};

// A message in flight, or one that was just lost or delivered.
struct ShownMessage {
    const raft::Message* message = nullptr;  // Null for a client's request or reply.
    raft::sim::MessageId id = 0;
    float progress = 0;  // Fraction of its path, linear in time.
    bool held = false;
    std::optional<float> loss_fade_progress{};  // If lost: fade-out progress in [0, 1].
    bool link_is_cut = false;                   // Its link is cut, or it was lost for that reason.
    bool has_ended = false;                     // No longer in flight.
    const std::string* raw_fields = nullptr;    // See `MessageEvent::raw_fields`.
    bool shows_size = false;
    raft::sim::ClientHop client_hop{};  // If `message` is null.
    Vec2 offset{};                      // From its place on its lane, to make way for others.

    [[nodiscard]] NodeId from() const {
        return message != nullptr ? message->from : client_hop.from;
    }
    [[nodiscard]] NodeId to() const { return message != nullptr ? message->to : client_hop.to; }
};

float ProgressOf(Micros from, Micros to, Micros now) {
    if (to <= from) return 1;
    return Clamp(static_cast<float>(now - from) / static_cast<float>(to - from), 0.0F, 1.0F);
}

// Adds clients' requests and replies in flight, and those for which a client waits in vain.
void AddClientMessages(const View& view, std::vector<ShownMessage>& messages) {
    constexpr std::size_t kShownMax = 40;
    if (!view.Shows(raft::sim::ScreenPart::kClients)) return;
    const raft::sim::Cluster& cluster = view.cluster;
    const std::size_t size_max = messages.size() + kShownMax;
    const auto add = [&](const raft::sim::ClientHop& hop, ShownMessage shown) {
        const auto is_hidden = [&](NodeId id) { return id != NodeId{} && IsHidden(view, id); };
        shown.client_hop = hop;
        shown.link_is_cut = cluster.network().CutEvent(hop).has_value();
        if (messages.size() < size_max && !is_hidden(hop.from) && !is_hidden(hop.to))
            messages.push_back(shown);
    };
    for (const raft::sim::Request& request : cluster.requests()) {
        if (request.waiting() && request.lost_on)
            add(*request.lost_on, {.progress = 0.5F, .loss_fade_progress = 0, .has_ended = true});
    }
    for (const raft::sim::ClientMessage& one : cluster.simulation().clients.message_slots()) {
        const bool held = !one.arrival_time();
        if (one.id == 0 || !(one.held || view.style.shows_client_messages)) continue;
        add(one.hop, {.id = one.id,
                      .progress = held ? 0.4F : ProgressOf(one.sent_at, one.due_at, cluster.now()),
                      .held = held});
    }
}

// Lines up the messages that wait for an earlier one on their link behind that one, and gives the
// first large one on each link a label. `messages` are in flight, oldest first.
void LineUp(const Network& network, std::vector<ShownMessage>& messages) {
    std::map<std::pair<NodeId, NodeId>, const ShownMessage*> ahead;
    std::set<std::pair<NodeId, NodeId>> labeled_links;
    for (ShownMessage& one : messages) {
        const std::pair link{one.from(), one.to()};
        one.shows_size =
            raft::sim::HasStatedSize(*one.message) && labeled_links.insert(link).second;
        if (!network.has_queues() || one.held) continue;
        const raft::sim::InFlightMessage& in_flight = *network.Find(one.id);
        const bool waits = in_flight.transmission.low > in_flight.sent_at ||
                           in_flight.due_at > in_flight.transmission.high + in_flight.latency;
        const ShownMessage* const front = std::exchange(ahead[link], &one);
        if (!waits || front == nullptr) continue;
        const float gap = IsRoutine(*front->message) ? 0.06F : 0.13F;
        one.progress = Clamp(front->progress - gap, 0.0F, one.progress);
    }
}

void AddLostMessages(const View& view, std::vector<ShownMessage>& messages) {
    // How long a lost message stays visible, in real milliseconds of playback.
    constexpr Micros kFadeMs = 900;
    constexpr float kHeldFraction = 0.4F;  // Where a held message is dropped.
    const Micros now = view.cluster.now();
    const Micros fade_duration = std::max<Micros>(kFadeMs * view.app_state.speed, 1);
    const auto& losses = view.app_state.recent_events.lost_messages();
    for (auto loss = losses.rbegin(); loss != losses.rend() && now - loss->at <= fade_duration;
         ++loss) {
        const auto& event = loss->message;
        const float loss_fraction =
            event.due_at ? ProgressOf(event.sent_at, *event.due_at, loss->at) : kHeldFraction;
        const bool link_is_cut = event.loss_reason == raft::sim::LossReason::kCut;
        // Stop short of the receiver, where the cross could be mistaken for the server's own.
        messages.push_back(
            {.message = &event.message,
             .id = event.id,
             .progress = link_is_cut ? 1 : Clamp(loss_fraction, 0.1F, 0.8F),
             .loss_fade_progress = ProgressOf(loss->at, loss->at + fade_duration, now),
             .link_is_cut = link_is_cut,
             .has_ended = true,
             .raw_fields = event.raw_fields.get()});
    }
}

// Returns the messages to draw, from back to front. `focus` is the result of `FocusedMessageEvent`.
std::vector<ShownMessage> ShownMessagesOf(const View& view, const raft::sim::Event* focus) {
    // Held messages queue up in the sender's half of the link, the oldest in front, so that none
    // looks delivered.
    constexpr float kHeldFractionMin = 0.1F;
    constexpr float kHeldFractionStep = 0.12F;
    constexpr float kHeldFractionMax = 0.4F;
    // More would be unreadable and too slow to draw, so only a sample is shown.
    constexpr std::size_t kShownMax = 400;

    const Micros now = view.cluster.now();
    std::vector<ShownMessage> messages;
    std::map<std::pair<NodeId, NodeId>, int> held_counts;  // Held messages placed on each link.
    const std::size_t sample_stride = view.cluster.network().size() / kShownMax + 1;
    for (const raft::sim::InFlightMessage* in_flight_message : view.cluster.network().InFlight()) {
        if (in_flight_message->id % sample_stride != 0) continue;
        ShownMessage shown_message{.message = &in_flight_message->message,
                                   .id = in_flight_message->id};
        shown_message.raw_fields = view.cluster.RawFieldsOf(shown_message.id);
        shown_message.held = in_flight_message->held || in_flight_message->awaits_manual_delivery;
        shown_message.link_is_cut = view.cluster.network().IsCut(in_flight_message->link_index);
        if (shown_message.held) {
            const int queue_position =
                held_counts[{in_flight_message->message.from, in_flight_message->message.to}]++;
            shown_message.progress =
                std::max(kHeldFractionMax - kHeldFractionStep * static_cast<float>(queue_position),
                         kHeldFractionMin);
        } else {
            shown_message.progress =
                ProgressOf(in_flight_message->sent_at, in_flight_message->due_at, now);
        }
        messages.push_back(shown_message);
    }
    LineUp(view.cluster.network(), messages);
    const auto* const focused_event =
        focus != nullptr ? &std::get<raft::sim::MessageEvent>(focus->body) : nullptr;
    if (view.style.shows_lost_messages) AddLostMessages(view, messages);
    if (focused_event != nullptr && focused_event->fate == raft::sim::MessageFate::kDelivered)
        messages.push_back({.message = &focused_event->message,
                            .id = focused_event->id,
                            .progress = 1,
                            .has_ended = true,
                            .raw_fields = focused_event->raw_fields.get()});
    std::erase_if(messages, [&](const ShownMessage& one) {
        return IsHidden(view, raft::TypeOf(*one.message), one.message->from, one.message->to);
    });
    // All that a cut has stopped on one link lie in one place, so the latest stands for them.
    std::set<std::pair<NodeId, NodeId>> cut_links;
    std::erase_if(messages, [&](const ShownMessage& one) {
        const bool is_focused = focused_event != nullptr && focused_event->id == one.id;
        return one.has_ended && one.link_is_cut && view.style.merges_messages_at_cuts &&
               !is_focused && !cut_links.emplace(one.from(), one.to()).second;
    });
    std::stable_partition(messages.begin(), messages.end(),
                          [](const ShownMessage& one) { return IsRoutine(*one.message); });
    AddClientMessages(view, messages);
    return messages;
}

class Ring {
  public:
    Ring(const View& view, Canvas& canvas, const Rect& area)
        : view_(view),
          style_(view.style),
          theme_(view.theme),
          ui_(view.ui),
          network_(view.cluster.network()),
          servers_(view.cluster.servers()),
          shown_slots_(ShownSlots(view)),
          canvas_(canvas),
          drag_(view.ViewState<RingDrag>()),
          boxes_(view.ViewState<PictureBoxes>()),
          focused_event_(FocusedMessageEvent(view)),
          shown_messages_(ShownMessagesOf(view, focused_event_)),
          areas_(StageAreasOf(view, area)),
          outsiders_(OutsidersOf(view)),
          voter_sets_(VoterSetsOf(view)),
          labels_(RingLabelsOf(view, canvas, outsiders_, voter_sets_)),
          motion_(AdvanceLayout(view, areas_, labels_, voter_sets_)),
          partition_sides_(motion_.spec.partition_sides),
          base_layout_(motion_.shown_layout),
          ring_layout_(base_layout_) {
        SpreadMessages(std::nullopt);
    }

    // Adds the buttons. Call this before adding the ImGui item that covers the ring, so that they
    // get the pointer.
    void AddButtons() {
        if (!style_.shows_controls) return;
        AddTabStops();
        if (style_.shows_legend_link && CornerLink("###legend", _("Legend"), 0))
            ui_.Open(Dialog::kLegend);
        if (view_.cluster.is_draw_only()) return;
        if (style_.shows_detail_links && view_.cluster.Knows(Knowledge::kInternals) &&
            !RunningLeader(view_.cluster)) {
            if (CornerLink("###why-no-leader", _("Why no leader?"), 1)) OpenWhyNot(view_, {});
        } else if (motion_.spec.arrangement == Arrangement::kCustom &&
                   CornerLink("###as-ring", _("Reset layout"), 1)) {
            ui_.server_arrangement = Arrangement::kRing;
            ui_.custom_server_positions.clear();
        }
        if (!style_.selects_on_click) return;
        for (std::size_t i = 0; i < labels_.size(); ++i) {
            if (labels_[i].latest_request != nullptr && ring_layout_.label_boxes[i])
                AddClientButton(labels_[i], *ring_layout_.label_boxes[i]);
        }
    }

    // Handles the pointer for the last ImGui item, which covers the ring. Dragging a server moves
    // it, dragging a message pulls it off its path, and any other drag cuts links.
    void HandlePointer() {
        const Vec2 pointer = FromImgui(ImGui::GetIO().MousePos);
        const bool selects = style_.selects_on_click;
        if (!style_.accepts_actions) {
            // A press that answers the question must not open a menu on the next page.
            drag_.pressed_target = {TargetKind::kRing, 0, 0};
            return HandleAnswerPointer(pointer);
        }
        const bool dragging = ui_.cut_drag || drag_.server_slot || drag_.message_id;
        if (ImGui::IsItemHovered() && !dragging) {
            const Target target = TargetAt(pointer);
            if (selects || target.kind != TargetKind::kRing) ui_.hovered_target = target;
            if (!selects && target.kind != TargetKind::kRing)
                ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
        }
        if (ImGui::IsItemHovered(ImGuiHoveredFlags_AllowWhenBlockedByPopup) &&
            ImGui::IsMouseClicked(ImGuiMouseButton_Right) &&
            (selects || TargetAt(pointer).kind != TargetKind::kRing))
            ui_.OpenMenu(TargetAt(pointer), pointer);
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
                if (style_.can_move_servers || !partition_sides_.empty())
                    drag_.server_slot = drag_.pressed_target.id;
            } else {
                ui_.cut_drag = {press_position, pointer};
            }
        }
        if (drag_.message_id && DraggedMessage() == nullptr) {
            // It was delivered or lost during the drag.
            drag_.message_id.reset();
            drag_.pressed_target = {};
        }
        if (ImGui::IsItemDeactivated()) HandleRelease(pointer);
        if (active) return;
        ui_.cut_drag.reset();
        drag_.server_slot.reset();
        drag_.message_id.reset();
    }

    // Draws from back to front.
    void Draw() {
        if (drag_.server_slot && *drag_.server_slot < servers_.size()) {
            MoveServer(ring_layout_, *drag_.server_slot, drag_.pointer);
            // The sides stay, since the server may be on its way to another.
            if (!voter_sets_.empty()) PlaceAreas(ring_layout_, motion_.spec);
        }
        DrawAreas(view_, canvas_, ring_layout_, motion_.spec, voter_sets_);
        const std::vector<ShownLink> links = ShownLinks();
        const ShownMessage* const focused = MessageInFocus();
        DrawFocusedServer();
        DrawCuts();
        for (const ShownLink& link : links) DrawLink(link);
        DrawRequestedLink();
        const ShownMessage* const described =
            focused != nullptr && focused->message != nullptr ? focused : nullptr;
        boxes_.server_centers = base_layout_.node_centers;
        boxes_.labels.clear();
        boxes_.messages.clear();
        const std::optional<MessageCard> card =
            described != nullptr ? std::optional(PlaceCard(*described)) : std::nullopt;
        if (card) SpreadMessages(view_.ViewState<PlacedCard>().box);
        if (described != nullptr) DrawPath(*described);
        for (const ShownLink& link : links) DrawLinkSign(link);
        if (ui_.cut_drag) {
            for (const auto& [a, b] : LinksAcross(*ui_.cut_drag)) {
                canvas_.Polyline(PointsOf(LinkOf(ring_layout_, a, b)),
                                 {theme_.alarm.WithAlpha(0.75F), theme_.normal_stroke * 1.4F});
            }
        }
        DrawLabels();
        DrawServers();
        DrawSideBadges();
        DrawClientCuts();
        for (const ShownLink& link : links) DrawLinkNote(link);
        DrawMessages(focused);
        MarkActionTargets();
        if (view_.report != nullptr) AddHitAreas(view_.report->hit_areas);
        DrawHeaderAndCard(card);
        if (ui_.cut_drag) {
            canvas_.Line(ui_.cut_drag->from, ui_.cut_drag->to,
                         {theme_.alarm, theme_.normal_stroke * 1.4F});
            DrawIcon(canvas_, Icon::kScissors, ui_.cut_drag->to + Vec2{0, -16 * theme_.scale},
                     16 * theme_.scale, theme_.alarm);
        }
        if (const ShownMessage* shown_message = DraggedMessage()) DrawPulled(*shown_message);
        if (NewPartitionSide()) DrawDropHint(_("Release to join this side"));
    }

  private:
    // ---- Pointer input ----

    // Lets the keyboard reach whatever a click would select or open a menu for.
    void AddTabStops() {
        const bool has_menus = style_.accepts_actions;
        if (!has_menus && !view_.AsksForTarget()) return;
        const auto add = [&](const std::string& id, const Target& target, Vec2 at, float radius) {
            if (!has_menus && !view_.AsksFor(target.kind)) return;
            const FocusResult focus = AddTabStop(id.c_str(), Rect{at, at}.Inset(-radius));
            if (focus.focused) keyboard_target_ = target;
            if (!focus.activated) return;
            if (style_.selects_on_click || !has_menus) view_.PostIntent(Select{target});
            if (has_menus) ui_.OpenMenu(target, at);
        };
        for (const Slot slot : shown_slots_) {
            add("###server-" + std::to_string(slot + 1), {TargetKind::kServer, slot, 0},
                base_layout_.node_centers[slot], base_layout_.node_radius);
        }
        if (!style_.has_all_tab_stops) return;
        for (const ShownMessage& shown_message : shown_messages_) {
            if (shown_message.has_ended) continue;
            add("###message-" + std::to_string(shown_message.id),
                {TargetKind::kMessage, shown_message.id, 0}, PlaceOf(shown_message).center,
                MessageSize() * 0.6F);
        }
        if (!style_.can_pick_any_link) return;
        for (const auto& [a, b] : Links()) {
            add("###link-" + std::to_string(a + 1) + "-" + std::to_string(b + 1),
                {TargetKind::kLink, a, b}, PointOn(LinkOf(base_layout_, a, b), 0.5F),
                theme_.spacing.small);
        }
    }

    [[nodiscard]] HitArea HitAreaOf(const ShownMessage& one) const {
        const MessagePlacement placement = PlaceOf(one);
        const Vec2 overhang{(SizeOf(SymbolFor(one), placement).x - placement.size) / 2, 0};
        return {{TargetKind::kMessage, one.id, 0},
                placement.center - overhang,
                placement.center + overhang,
                placement.size * 0.6F};
    }

    // Records where the messages and the links are, in the order of `TargetAt`.
    void AddHitAreas(std::vector<HitArea>& areas) const {
        for (auto one = shown_messages_.rbegin(); one != shown_messages_.rend(); ++one) {
            if (!one->has_ended) areas.push_back(HitAreaOf(*one));
        }
        for (const auto& [a, b] : Links()) {
            const Lane lane = LinkOf(base_layout_, a, b);
            // The middle of a curved link is beside the straight line.
            const Vec2 bend = (PointOn(lane, 0.5F) - Lerp(lane.from, lane.to, 0.5F)) * 0.7F;
            areas.push_back({{TargetKind::kLink, a, b},
                             lane.from + bend,
                             lane.to + bend,
                             base_layout_.node_radius * 0.16F});
        }
    }

    // Lets a click answer the open question, if there is one.
    void HandleAnswerPointer(Vec2 pointer) {
        if (ImGui::IsItemActive()) {  // A task may have ended during a drag.
            ui_.cut_drag.reset();
            drag_ = {};
        }
        if (!ImGui::IsItemHovered()) return;
        const Target target = TargetAt(pointer);
        // On any page, pointing at a message names it.
        if (target.kind == TargetKind::kMessage) ui_.hovered_target = target;
        if (view_.app_state.narration.state != Narration::State::kQuestion ||
            target.kind == TargetKind::kRing ||
            (view_.AsksForTarget() && !view_.AsksFor(target.kind)))
            return;
        ui_.hovered_target = target;
        ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
        if (ImGui::IsItemClicked() || ImGui::IsMouseClicked(ImGuiMouseButton_Right))
            view_.PostIntent(Select{target});
    }

    [[nodiscard]] bool IsLinkClickable(Slot a, Slot b) const {
        return style_.can_pick_any_link || IsActionTarget(view_, {TargetKind::kLink, a, b}) ||
               std::ranges::any_of(
                   ShownLinks(), [&](const ShownLink& link) { return link.a == a && link.b == b; });
    }

    // Hit-tests in order of priority: message, server, link, background.
    [[nodiscard]] Target TargetAt(Vec2 p) const {
        const float touch_radius = ui_.is_touch_input ? 14 * theme_.scale : 0;
        const auto server_within = [&](float radius) -> std::optional<Target> {
            for (const Slot slot : shown_slots_) {
                if (Distance(base_layout_.node_centers[slot], p) <= radius)
                    return Target{TargetKind::kServer, slot, 0};
            }
            return std::nullopt;
        };
        const float r = base_layout_.node_radius;
        if (const auto server = server_within(0.8F * r); server && style_.picks_servers_first)
            return *server;
        for (auto one = shown_messages_.rbegin(); one != shown_messages_.rend(); ++one) {
            if (one->has_ended) continue;
            const HitArea area = HitAreaOf(*one);
            // Moving messages are hard to hit, so their target is larger than their shape.
            if (DistanceToSegment(p, area.from, area.to) <= std::max(area.radius + 3, touch_radius))
                return area.target;
        }
        if (const auto server = server_within(std::max(1.15F * r, 1.5F * touch_radius)))
            return *server;
        Target nearest{TargetKind::kRing, 0, 0};
        float nearest_distance = std::max({0.16F * r, 3.0F, touch_radius});
        for (const auto& [a, b] : Links()) {
            const float distance = DistanceTo(LinkOf(base_layout_, a, b), p);
            if (distance >= nearest_distance || !IsLinkClickable(a, b)) continue;
            nearest_distance = distance;
            nearest = {TargetKind::kLink, a, b};
        }
        return nearest;
    }

    void HandleRelease(Vec2 pointer) {
        // Leaving a server is no click, even if it does not follow the pointer.
        const bool has_left_server = !style_.can_move_servers &&
                                     drag_.pressed_target.kind == TargetKind::kServer &&
                                     TargetAt(pointer) != drag_.pressed_target;
        const bool dragged =
            ui_.cut_drag || drag_.server_slot || drag_.message_id || has_left_server;
        if (ui_.cut_drag) {
            std::vector<raft::sim::Command> cuts;
            for (const auto& [a, b] : LinksAcross({ui_.cut_drag->from, pointer})) {
                if (!IsCut(a, b) || !IsCut(b, a))
                    cuts.emplace_back(raft::sim::Cut{NodeAt(a), NodeAt(b)});
            }
            DoLinkChanges(view_, cuts);
        }
        if (drag_.server_slot && *drag_.server_slot < servers_.size())
            DropServer(*drag_.server_slot);
        if (drag_.message_id && IsDraggedOffPath())
            view_.Do(raft::sim::Drop{{.id = drag_.message_id}});
        if (!dragged && drag_.pressed_target.kind != TargetKind::kRing)
            ui_.OpenMenu(drag_.pressed_target, pointer);
        if (!dragged && ui_.selected_target.kind != TargetKind::kNone &&
            drag_.pressed_target.kind == TargetKind::kRing) {
            view_.PostIntent(Select{});
        }
    }

    void DropServer(Slot slot) {
        ui_.needs_another_frame = true;
        if (const auto partition_side = NewPartitionSide())
            return ChangeSides(slot, *partition_side);
        if (!partition_sides_.empty()) return;
        // The picture continues from where the server is dropped.
        MoveServer(ring_layout_, slot, drag_.pointer);
        motion_.shown_layout = motion_.start_layout = ring_layout_;
        motion_.transition_progress = 0;
        ui_.custom_server_positions = ManualPositions(ring_layout_);
        ui_.server_arrangement = Arrangement::kCustom;
    }

    // Returns the partition that the dragged server would join on release; nullopt if unchanged.
    [[nodiscard]] std::optional<std::size_t> NewPartitionSide() const {
        if (!drag_.server_slot || *drag_.server_slot >= partition_sides_.size()) return {};
        const std::vector<Vec2>& centers = base_layout_.node_centers;
        const auto nearest = std::ranges::min_element(
            centers, {}, [&](Vec2 center) { return Distance(center, drag_.pointer); });
        const std::size_t side = partition_sides_[static_cast<Slot>(nearest - centers.begin())];
        return side != partition_sides_[*drag_.server_slot] ? std::optional(side) : std::nullopt;
    }

    // Moves a server to partition `partition_side` by cutting and healing only its own links.
    void ChangeSides(Slot moved_slot, std::size_t partition_side) const {
        std::vector<raft::sim::Command> changes;
        for (Slot other = 0; other < servers_.size(); ++other) {
            if (other == moved_slot) continue;
            const auto [a, b] = std::minmax(moved_slot, other);
            const raft::sim::Cut link{NodeAt(a), NodeAt(b)};
            const bool cut_forward = IsCut(a, b);
            const bool cut_backward = IsCut(b, a);
            if (partition_sides_[other] == partition_side && (cut_forward || cut_backward))
                changes.emplace_back(raft::sim::Heal{link});
            if (partition_sides_[other] != partition_side && !(cut_forward && cut_backward))
                changes.emplace_back(link);
        }
        DoLinkChanges(view_, changes);
    }

    // Returns the dragged message, or null if there is none or it is no longer in flight.
    [[nodiscard]] const ShownMessage* DraggedMessage() const {
        const auto found =
            std::ranges::find_if(shown_messages_, [&](const ShownMessage& shown_message) {
                return drag_.message_id == shown_message.id && !shown_message.has_ended;
            });
        return found == shown_messages_.end() ? nullptr : &*found;
    }

    // Returns whether releasing the dragged message would drop it.
    [[nodiscard]] bool IsDraggedOffPath() const {
        const ShownMessage* shown_message = DraggedMessage();
        return shown_message != nullptr && DistanceTo(LaneOf(*shown_message), drag_.pointer) >
                                               std::max(MessageSize() * kDropDistance, 24.0F);
    }

    // ---- Text ----

    // Draws a link in the lower right corner, `row` rows up. Returns whether it was clicked.
    bool CornerLink(const char* id, const MsgId& label, int row) {
        const TextStyle style{
            theme_.accent, style_.has_large_links ? areas_.min_font_size : theme_.font_size.small,
            FontKind::kSemiBold};
        const char* const text = view_.Say(label);
        const Vec2 size = canvas_.MeasureText(text, style);
        const Vec2 at = areas_.hyperlink_area.max -
                        Vec2{size.x, style.size * (0.5F + 1.4F * static_cast<float>(row))};
        return TextLink(view_, id, text, at, style).clicked;
    }

    // A click on a client explains its request.
    void AddClientButton(const RingLabel& label, const Rect& box) {
        const raft::sim::Request& request = *label.latest_request;
        const std::string id = "###client " + std::to_string(label.spec.id);
        const bool clicked = InvisibleButtonAt(id.c_str(), box);
        TooltipForLastItem(view_, view_.Say(_("Explain this client's latest request")));
        if (clicked && request.waiting())
            OpenWhyNot(view_, {.kind = raft::sim::Goal::Kind::kAnswered, .client = request.client});
        if (clicked && !request.waiting()) view_.PostIntent(AskWhy{request.cause});
    }

    void DrawLabels() {
        const Vec2 pointer = FromImgui(ImGui::GetIO().MousePos);
        for (std::size_t i = 0; i < labels_.size(); ++i) {
            const RingLabel& label = labels_[i];
            if (label.lines.empty()) continue;
            if (!ring_layout_.label_boxes[i]) {
                omitted_label_count_ += label.spec.is_optional ? 0 : 1;
                continue;
            }
            const Vec2 server = ring_layout_.node_centers[label.spec.server_slot];
            const Vec2 drag_offset = server - base_layout_.node_centers[label.spec.server_slot];
            const Rect place{ring_layout_.label_boxes[i]->min + drag_offset,
                             ring_layout_.label_boxes[i]->max + drag_offset};
            const Rect box =
                DrawRingLabel(view_, canvas_, label, ring_layout_.label_font_size, place, server);
            boxes_.labels.push_back(box);
            if (label.latest_request != nullptr) NoteShown(view_, LegendMark::kClient);
            const bool was_sent = label.latest_request == nullptr ||
                                  view_.cluster.Has(label.latest_request->last_contacted_server);
            if (label.border.width > 0 && label.spec.is_beside_server() && was_sent)
                canvas_.Line(server, NearestIn(box, server), label.border);
            if (view_.shows_tooltips && ImGui::IsItemHovered() && box.Contains(pointer)) {
                ui_.hovered_target = {};
                DrawTooltip(view_, label.tooltip_lines);
            }
        }
    }

    // Draws the first client that has no room beside its server in the place of a message's card.
    void DrawOmittedClient() {
        for (std::size_t i = 0; i < labels_.size(); ++i) {
            if (labels_[i].latest_request == nullptr || ring_layout_.label_boxes[i]) continue;
            const Rect& area = areas_.message_card_area;
            const float font_size = std::min(
                areas_.min_font_size, std::floor(area.height() / labels_[i].spec.size_in_ems.y));
            boxes_.labels.push_back(
                DrawRingLabel(view_, canvas_, labels_[i], font_size, area, area.min));
            omitted_label_count_ -= 1;
            return;
        }
    }

    void DrawHeaderAndCard(const std::optional<MessageCard>& card) {
        if (style_.labels_share_card_area && !card) DrawOmittedClient();
        DrawStageHeader(view_, canvas_, areas_);
        view_.ReportOmittedLabels(omitted_label_count_);
        if (card) {
            ring_layout_.card_box = boxes_.labels.emplace_back(view_.ViewState<PlacedCard>().box);
            DrawMessageCard(view_, canvas_, *card, ring_layout_.card_box.center());
        }
        if (omitted_label_count_ > 0 && CountsOmittedLabels()) DrawOmission();
    }

    [[nodiscard]] bool CountsOmittedLabels() const {
        return style_.counts_omitted_labels && ring_layout_.detail_level != DetailLevel::kSmall;
    }

    // Says how many labels have no room: in the corner of the card's area, or the nearest free
    // place.
    void DrawOmission() {
        const std::string text = OmissionText(omitted_label_count_);
        const TextStyle style = OmissionStyle();
        const Vec2 corner = areas_.message_card_area.max - Vec2{0, style.size / 2};
        const Vec2 size = canvas_.MeasureText(text, style);
        Rect box{corner - size, corner};
        if (areas_.has_card_column && !IsFree(ring_layout_, box))
            box = FreePlaceNear(ring_layout_, motion_.spec, size, corner, {}).value_or(box);
        canvas_.Text({box.max.x, box.center().y}, text, style);
    }

    [[nodiscard]] std::string OmissionText(std::size_t count) const {
        return view_.translator.Count(count, _("{n} label omitted"), _("{n} labels omitted"));
    }

    [[nodiscard]] TextStyle OmissionStyle() const {
        return {theme_.text_muted, theme_.font_size.tiny, FontKind::kRegular, Align::kRight};
    }

    // Lays out the card of a message, and records its place in `PlacedCard`: near the message or,
    // if there is no room, in the area that is reserved for it, which the labels then leave.
    MessageCard PlaceCard(const ShownMessage& one) {
        using enum raft::sim::MessageFate;
        const raft::sim::MessageFate fate = one.loss_fade_progress ? kLost
                                            : one.has_ended        ? kDelivered
                                            : one.held             ? kHeld
                                                                   : kSent;
        const auto lay_out = [&](Vec2 max_size) {
            return LayOutMessageCard(view_, canvas_, *one.message, one.raw_fields, fate,
                                     areas_.min_font_size, max_size);
        };
        Rect reserved = areas_.message_card_area;
        if (!HasAllLabels(ring_layout_, motion_.spec) && !areas_.has_card_column &&
            CountsOmittedLabels())
            reserved.max.x -= canvas_.MeasureText(OmissionText(10), OmissionStyle()).x;
        // The card stays in place while its message moves.
        const Vec2 anchor =
            fate == kDelivered ? PlaceOf(one).center - one.offset : PointOn(LaneOf(one), 0.5F);
        const Vec2 reserved_size = reserved.max - reserved.min;
        const MessageCard card = lay_out(reserved_size);
        const PlacedCard::Key key{one.id,
                                  fate,
                                  card.size,
                                  anchor,
                                  reserved,
                                  ring_layout_.node_centers,
                                  WrittenLabelBoxes(),
                                  partition_sides_};
        PlacedCard& placed = view_.ViewState<PlacedCard>();
        if (placed.key != key) {
            const Vec2 half = card.size * 0.5F;
            const Vec2 center = NearestIn({reserved.min + half, reserved.max - half}, anchor);
            placed = {key, reserved_size, {center - half, center + half}};
            float distance = style_.card_follows_message ? std::numeric_limits<float>::max() : 0;
            const float em = areas_.min_font_size;
            for (const Vec2 max_size :
                 {reserved_size, Vec2{15, 12} * em, Vec2{10, 12} * em, Vec2{8, 7} * em}) {
                // Another shape must be clearly nearer, and smaller text is the last resort.
                const MessageCard candidate = lay_out(max_size);
                if (distance < 4 * em || (candidate.font_size < card.font_size &&
                                          distance < std::numeric_limits<float>::max()))
                    break;
                const std::optional<Rect> place = PlaceForCard(candidate.size, anchor);
                if (!place || ApparentDistance(ring_layout_, anchor, *place) > distance - 2 * em)
                    continue;
                distance = ApparentDistance(ring_layout_, anchor, *place);
                placed = {key, max_size, *place};
            }
            if (distance == std::numeric_limits<float>::max() && style_.labels_share_card_area)
                ClearPlaceForCard(placed, lay_out);
        }
        if (placed.label_boxes) ring_layout_.label_boxes = *placed.label_boxes;
        return placed.max_size == reserved_size ? card : lay_out(placed.max_size);
    }

    // Moves the card into a corner of the stage from which all labels can move to another place,
    // and shrinks it if that helps. Otherwise it stays, and displaces them. `lay_out` is as above.
    void ClearPlaceForCard(PlacedCard& placed, const auto& lay_out) const {
        const auto labels_around = [&](const Rect& box, bool allow_on_links) {
            RingLayout ring = base_layout_;
            ring.card_box = box;
            return WithLabels(std::move(ring), motion_.spec, allow_on_links);
        };
        RingLayout servers = base_layout_;
        servers.area = areas_.stage_area;
        servers.label_boxes.clear();
        const Rect right = areas_.message_card_area;
        const Rect left = Rect{servers.area.min, {right.max.x, servers.area.max.y}}.Inset(3);
        const Vec2 small_size = Vec2{9.5F, 5} * areas_.min_font_size;
        for (const auto& [max_size, allow_on_links] :
             {std::pair{placed.max_size, false}, {small_size, false}, {small_size, true}}) {
            const Vec2 size = lay_out(max_size).size;
            for (const Vec2 corner : {right.max - size, Vec2{right.max.x - size.x, right.min.y},
                                      Vec2{left.min.x, left.max.y - size.y}, left.min}) {
                const Rect box{corner, corner + size};
                if (!IsFree(servers, box)) continue;
                RingLayout ring = labels_around(box, allow_on_links);
                if (!HasAllLabels(ring, motion_.spec)) continue;
                placed = {placed.key, max_size, box, std::move(ring.label_boxes)};
                return;
            }
        }
        placed.label_boxes = labels_around(placed.box, true).label_boxes;
    }

    // Returns the places of the labels, without those that an empty label only keeps free.
    [[nodiscard]] std::vector<std::optional<Rect>> WrittenLabelBoxes() const {
        std::vector<std::optional<Rect>> boxes = ring_layout_.label_boxes;
        for (std::size_t i = 0; i < labels_.size(); ++i) {
            if (labels_[i].lines.empty()) boxes[i].reset();
        }
        return boxes;
    }

    [[nodiscard]] std::optional<Rect> PlaceForCard(Vec2 size, Vec2 anchor) const {
        RingLayout stage = ring_layout_;
        stage.area = {areas_.stage_area.min + Vec2{0, areas_.header_area.height()},
                      areas_.stage_area.max};
        stage.hyperlink_area = areas_.hyperlink_area;
        // The card also keeps off the halos and the areas around the servers.
        stage.node_radius *= areas_.has_card_column ? 1.12F : 1.25F;
        stage.label_boxes = WrittenLabelBoxes();
        return FreePlaceNear(stage, motion_.spec, size, anchor,
                             Rect{anchor, anchor}.Inset(-1.5F * MessageSize()));
    }

    // ---- Partitions and links ----

    void DrawCuts() {
        if (!network_.cut_links().empty() || !network_.client_cuts().empty())
            NoteShown(view_, LegendMark::kCut);
        const float segment_length =
            Clamp(ring_layout_.node_radius * 0.4F, 6.0F, 16 * motion_.spec.scale);
        for (const Lane& cut : ring_layout_.cuts)
            DrawPartitionLine(canvas_, theme_, cut.from, cut.to, segment_length,
                              cut.midpoint_offset);
    }

    void DrawSideBadges() {
        if (!ring_layout_.needs_side_letters || ring_layout_.detail_level == DetailLevel::kSmall)
            return;
        const Vec2 offset = Vec2{-0.86F, -0.86F} * ring_layout_.node_radius;
        for (const Slot slot : shown_slots_) {
            DrawSideBadge(canvas_, theme_, SideLetter(partition_sides_, slot),
                          ring_layout_.node_centers[slot] + offset,
                          ring_layout_.label_font_size * 1.1F);
        }
    }

    // Returns the pairs of servers (a < b) that have a link, in order. The border between two sides
    // stands for all links across it.
    [[nodiscard]] std::vector<std::pair<Slot, Slot>> Links() const {
        std::vector<std::pair<Slot, Slot>> links;
        for (const Slot a : shown_slots_) {
            for (const Slot b : shown_slots_) {
                if (a < b &&
                    (partition_sides_.empty() || partition_sides_[a] == partition_sides_[b]))
                    links.emplace_back(a, b);
            }
        }
        return links;
    }

    [[nodiscard]] bool IsCut(Slot from, Slot to) const {
        return network_.IsCut(NodeAt(from), NodeAt(to));
    }

    [[nodiscard]] bool IsSelectedOrHovered(const Target& target) const {
        return ui_.selected_target == target || ui_.hovered_target == target;
    }

    // Returns the links (a < b) that `cut` crosses, in order.
    [[nodiscard]] std::vector<std::pair<Slot, Slot>> LinksAcross(const CutDrag& cut) const {
        std::vector<std::pair<Slot, Slot>> links;
        for (const auto& [a, b] : Links()) {
            if (Crosses(LinkOf(base_layout_, a, b), cut.from, cut.to)) links.emplace_back(a, b);
        }
        return links;
    }

    [[nodiscard]] bool IsOutsider(Slot slot) const {
        return std::ranges::count(outsiders_, slot) > 0;
    }

    [[nodiscard]] bool ShowsAllLinks(Slot slot) const {
        return DisplayRoleOf(servers_[slot]) == DisplayRole::kLeader ||
               IsSelectedOrHovered({TargetKind::kServer, slot, 0});
    }

    // Returns whether the server gets its name first when not all of them fit.
    [[nodiscard]] bool IsProminent(Slot slot) const {
        return ShowsAllLinks(slot) || DisplayRoleOf(servers_[slot]) == DisplayRole::kCandidate ||
               IsViolating(view_.cluster, servers_[slot].id());
    }

    struct ShownLink {
        Slot a = 0;
        Slot b = 0;
        bool held = false;
        std::string note{};
    };

    // A healthy link is drawn between members that are at most four places apart on the ring, which
    // in a cluster of up to nine is every pair, and for those that `ShowsAllLinks`.
    [[nodiscard]] bool ShowsHealthyLink(Slot a, Slot b) const {
        constexpr std::size_t kPlacesMax = 4;
        if (IsSelectedOrHovered({TargetKind::kLink, a, b})) return true;
        if (IsOutsider(a) || IsOutsider(b)) return false;
        return std::min<std::size_t>(b - a, servers_.size() - (b - a)) <= kPlacesMax ||
               ShowsAllLinks(a) || ShowsAllLinks(b);
    }

    [[nodiscard]] std::vector<ShownLink> ShownLinks() const {
        if (!view_.Shows(raft::sim::ScreenPart::kLinks)) return {};
        std::vector<ShownLink> links;
        for (const auto& [a, b] : Links()) {
            const bool cut = IsCut(a, b) || IsCut(b, a);
            const bool held =
                IsHeld(network_, NodeAt(a), NodeAt(b)) || IsHeld(network_, NodeAt(b), NodeAt(a));
            std::string note = LinkNote(view_, NodeAt(a), NodeAt(b));
            const bool is_healthy = !cut && !held && note.empty();
            if (!is_healthy || ShowsHealthyLink(a, b))
                links.push_back({a, b, held, std::move(note)});
        }
        return links;
    }

    void DrawLane(const Lane& lane, const Stroke& stroke) {
        if (lane.midpoint_offset == 0) {
            canvas_.Line(lane.from, lane.to, stroke);
        } else {
            canvas_.Polyline(PointsOf(lane), stroke);
        }
    }

    void DrawLink(const ShownLink& link) {
        const Target target{TargetKind::kLink, link.a, link.b};
        const bool small = ring_layout_.detail_level == DetailLevel::kSmall;
        // Links stay in the background by being thin, since a paler color would be hard to see.
        Stroke stroke{theme_.link_color, theme_.thin_stroke * (small ? 0.6F : 1)};
        const Lane lane = LinkOf(ring_layout_, link.a, link.b);
        // A link that joins the parts of one side passes over the cuts, like a bridge.
        const auto is_passed = [&](const Lane& cut) {
            const LanePoints points = PointsOf(cut);
            bool is_beyond = false;
            for (std::size_t i = 1; i < points.size(); ++i)
                is_beyond =
                    is_beyond != SegmentsCross(points.at(i - 1), points.at(i), lane.from, lane.to);
            return is_beyond;
        };
        if (!small && ring_layout_.needs_side_letters &&
            std::ranges::any_of(ring_layout_.cuts, is_passed)) {
            DrawLane(lane, {theme_.stage_fill, ring_layout_.node_radius * 0.3F});
            stroke.color = theme_.text_muted;
        }
        if (IsCut(link.a, link.b) || IsCut(link.b, link.a))
            stroke.color = theme_.alarm.WithAlpha(0.75F);
        if (IsSelectedOrHovered(target)) stroke.width += theme_.normal_stroke;
        if (view_.IsSelected(target) || target == keyboard_target_) stroke.color = theme_.accent;
        DrawLane(lane, stroke);
    }

    // Draws the link that the page asks the student to cut or heal, even if links are hidden.
    void DrawRequestedLink() {
        const Narration::RequestedAction* const action = RequestedActionOf(view_);
        if (action == nullptr || action->targets.empty()) return;
        const Target& target = action->targets.front();
        if (target.kind != TargetKind::kLink || target.secondary_id >= servers_.size()) return;
        const Lane lane = LinkOf(ring_layout_, target.id, target.secondary_id);
        DrawLane(lane, {theme_.accent, theme_.thick_stroke});
        const Vec2 middle = PointOn(lane, 0.5F);
        MarkIfActionTarget(view_, target, {middle, middle});
    }

    // Draws a break at the middle of a cut link, or a pause icon if it holds messages.
    void DrawLinkSign(const ShownLink& link) {
        const bool cut_forward = IsCut(link.a, link.b);
        const bool cut_backward = IsCut(link.b, link.a);
        if (!cut_forward && !cut_backward && !link.held) return;
        const Lane lane = LinkOf(ring_layout_, link.a, link.b);
        const float icon_size = Clamp(ring_layout_.node_radius * 0.36F, 5.0F, 20.0F);
        const Vec2 middle = PointOn(lane, 0.5F);
        if (cut_forward || cut_backward) {
            if (ring_layout_.detail_level == DetailLevel::kSmall) return;
            if (cut_forward != cut_backward) DrawOneWay(lane, cut_forward, icon_size);
            const Vec2 direction = DirectionOn(lane, 0.5F);
            const Vec2 normal = Vec2{-direction.y, direction.x} * (icon_size * 1.1F);
            DrawPartitionLine(canvas_, theme_, middle - normal, middle + normal, icon_size * 0.54F);
        } else {
            canvas_.Disc(middle, icon_size * 0.7F, theme_.stage_fill);
            DrawIcon(canvas_, Icon::kPause, middle, icon_size * 0.8F, theme_.text_muted);
        }
    }

    // Writes the link's latency and loss on the link, avoiding the sign in its middle.
    void DrawLinkNote(const ShownLink& link) {
        if (!style_.shows_link_notes || link.note.empty() ||
            ring_layout_.detail_level == DetailLevel::kSmall)
            return;
        const TextStyle style{theme_.text_muted, motion_.spec.min_font_size, FontKind::kRegular,
                              Align::kCenter};
        const Vec2 half =
            canvas_.MeasureText(link.note, style) * 0.5F + Vec2{theme_.spacing.tight, 0};
        const Lane lane = LinkOf(ring_layout_, link.a, link.b);
        const bool has_icon = link.held || IsCut(link.a, link.b) || IsCut(link.b, link.a);
        std::vector<Vec2> places;
        for (const float fraction : {0.5F, 0.38F, 0.62F, 0.3F, 0.7F}) {
            if (fraction != 0.5F || !has_icon) places.push_back(PointOn(lane, fraction));
        }
        // A short link has room only beside it, preferably outside the ring.
        const Vec2 along = DirectionOn(lane, 0.5F);
        Vec2 aside = Vec2{-along.y, along.x} * ring_layout_.node_radius;
        const Vec2 outward = ring_layout_.outward_directions[link.a];
        if (Dot(aside, outward) < 0) aside = aside * -1;
        for (const float distance : {0.5F, 1.0F, -0.5F, -1.0F, 1.5F, -1.5F})
            places.push_back(PointOn(lane, 0.5F) + aside * distance);
        for (const Vec2 at : places) {
            const Rect box{at - half, at + half};
            if (!IsFree(ring_layout_, box)) continue;
            ring_layout_.label_boxes.emplace_back(box);
            if (DistanceTo(lane, at) > half.y)
                canvas_.Line(PointOn(lane, 0.5F), at, {style.color, theme_.normal_stroke});
            canvas_.FillRect(box, theme_.corner_radius, theme_.panel_fill);
            return canvas_.Text(at, link.note, style);
        }
        omitted_label_count_ += 1;
    }

    // Draws an arrow that ends at the break, in the direction that is cut.
    void DrawOneWay(const Lane& lane, bool cut_forward, float size) {
        const Vec2 along = DirectionOn(lane, 0.5F) * (cut_forward ? 1.0F : -1.0F);
        const Vec2 tip = PointOn(lane, 0.5F) - along * (size * 0.3F);
        DrawArrowHead(canvas_, tip - along, tip, size, 0.5F, theme_.alarm);
    }

    // ---- Servers ----

    // Draws a halo behind the server at which the event in focus happened.
    void DrawFocusedServer() {
        const raft::sim::Event* const focus = view_.app_state.focused_event;
        if (focus == nullptr || !style_.shows_focused_server ||
            &view_.cluster != &view_.app_state.history.cluster() || !focus->server ||
            !view_.cluster.Has(*focus->server) || IsHidden(view_, *focus->server))
            return;
        NoteShown(view_, LegendMark::kFocusedServer);
        canvas_.Disc(ring_layout_.node_centers[SlotOf(view_.cluster, *focus->server)],
                     ring_layout_.node_radius * 1.31F, theme_.text.WithAlpha(0.09F));
    }

    void DrawServers() {
        std::vector<ServerPlacement> placements;
        for (Slot slot = 0; slot < servers_.size(); ++slot) {
            placements.push_back({.center = ring_layout_.node_centers[slot],
                                  .radius = ring_layout_.node_radius,
                                  .detail_level = ring_layout_.detail_level,
                                  .name_direction = ring_layout_.outward_directions[slot],
                                  .min_font_size = motion_.spec.min_font_size,
                                  .shows_name = ring_layout_.detail_level != DetailLevel::kSmall,
                                  .is_faded = IsOutsider(slot)});
        }
        if (!outsiders_.empty()) NoteShown(view_, LegendMark::kFadedServer);
        if (ring_layout_.detail_level == DetailLevel::kSmall) ChooseNames(placements);
        for (const Slot slot : shown_slots_) {
            if (drag_.server_slot != slot)
                DrawServer(view_, canvas_, servers_[slot], placements[slot]);
        }
        // The dragged server is on top.
        if (drag_.server_slot && *drag_.server_slot < placements.size()) {
            DrawServer(view_, canvas_, servers_[*drag_.server_slot],
                       placements[*drag_.server_slot]);
        }
    }

    void MarkActionTargets() const {
        for (const Slot slot : shown_slots_) {
            const Vec2 center = ring_layout_.node_centers[slot];
            MarkIfActionTarget(view_, {TargetKind::kServer, slot, 0},
                               Rect{center, center}.Inset(-ring_layout_.node_radius * 1.3F));
        }
    }

    // In a large cluster, shows the names that fit, starting with the most relevant servers.
    void ChooseNames(std::vector<ServerPlacement>& placements) {
        for (const bool is_prominent_pass : {true, false}) {
            for (Slot slot = 0; slot < placements.size(); ++slot) {
                if (IsProminent(slot) != is_prominent_pass) continue;
                const Rect box = OuterNameRect(view_, canvas_, servers_[slot], placements[slot]);
                placements[slot].shows_name = IsFree(ring_layout_, box);
                if (placements[slot].shows_name) ring_layout_.label_boxes.emplace_back(box);
            }
        }
    }

    // ---- Messages ----

    // Returns the side of a message's symbol.
    [[nodiscard]] float MessageSize() const {
        const float minimum = ring_layout_.detail_level == DetailLevel::kSmall ? 8 : 16;
        return std::round(std::max(ring_layout_.node_radius * 0.54F, minimum * motion_.spec.scale));
    }

    // Returns the gap between a symbol and its highlight.
    [[nodiscard]] float HighlightMargin() const {
        return MessageSize() * (areas_.has_card_column ? style_.card_column_highlight : 0.3F);
    }

    // Returns the font size of the commands in a message; 0 if the servers leave no room for them.
    [[nodiscard]] float CommandFontSize() const {
        if (ring_layout_.detail_level != DetailLevel::kFull || areas_.has_card_column) return 0;
        return style_.keeps_ring_font
                   ? areas_.min_font_size
                   : std::max(theme_.font_size.tiny, std::round(MessageSize() * 0.55F));
    }

    [[nodiscard]] MessageSymbol SymbolFor(const ShownMessage& shown_message) const {
        if (shown_message.message == nullptr) return {.client_type = shown_message.client_hop.type};
        // On a short link, a row of entries would cover the servers.
        const Lane lane = LaneOf(shown_message);
        const bool is_short = Distance(lane.from, lane.to) < 6 * MessageSize();
        return SymbolOf(view_, *shown_message.message, is_short ? 1 : 2);
    }

    // Returns the card of `client` if it stands beside `server`.
    [[nodiscard]] std::optional<Rect> CardOf(raft::ClientId client, Slot server) const {
        for (std::size_t i = 0; i < labels_.size(); ++i) {
            const raft::sim::Request* const request = labels_[i].latest_request;
            if (request != nullptr && request->client == client &&
                labels_[i].spec.server_slot == server)
                return ring_layout_.label_boxes[i];
        }
        return std::nullopt;
    }

    // Returns the path between a server's rim and the client's card, or else a point beside it.
    [[nodiscard]] Lane ClientLane(const raft::sim::ClientHop& hop) const {
        const Slot slot = SlotOf(view_.cluster, std::max(hop.from, hop.to));
        const Vec2 center = ring_layout_.node_centers[slot];
        const float radius = ring_layout_.node_radius;
        const std::optional<Rect> card = CardOf(hop.client, slot);
        const Vec2 client =
            card ? NearestIn(*card, center)
                 : NearestIn(ring_layout_.area.Inset(MessageSize() / 2),
                             center + ring_layout_.outward_directions[slot] * (1.7F * radius));
        const Vec2 rim = Lerp(center, client, radius / std::max(Distance(center, client), 1.0F));
        return hop.from == NodeId{} ? Lane{client, rim} : Lane{rim, client};
    }

    // Draws a break in the line to each client that is cut off from its server.
    void DrawClientCuts() {
        for (const auto& [hop, event] : network_.client_cuts()) {
            if (!CardOf(hop.client, SlotOf(view_.cluster, std::max(hop.from, hop.to)))) continue;
            Lane lane = ClientLane(hop);
            if (hop.from != NodeId{}) std::swap(lane.from, lane.to);
            const Vec2 along = DirectionOn(lane, 0.5F) * (0.8F * MessageSize());
            const Vec2 middle = PointOn(lane, 0.5F);
            DrawPartitionLine(canvas_, theme_, middle + Vec2{along.y, -along.x},
                              middle + Vec2{-along.y, along.x}, MessageSize() * 0.36F);
        }
    }

    [[nodiscard]] Lane LaneOf(const ShownMessage& shown_message) const {
        if (shown_message.message == nullptr && !shown_message.client_hop.is_forwarded())
            return ClientLane(shown_message.client_hop);
        return views::LaneOf(ring_layout_, SlotOf(view_.cluster, shown_message.from()),
                             SlotOf(view_.cluster, shown_message.to()));
    }

    // Returns the fraction of its lane at which a message stops: before the first cut of a
    // partition that is in its way, or else before the middle.
    [[nodiscard]] float CutFraction(const ShownMessage& shown_message, const Lane& lane) const {
        const float length = std::max(Distance(lane.from, lane.to), 1.0F);
        if (shown_message.message == nullptr && !shown_message.client_hop.is_forwarded())
            return 0.5F;
        const Slot from = SlotOf(view_.cluster, shown_message.from());
        const Slot to = SlotOf(view_.cluster, shown_message.to());
        // The lane begins outside the sender's disc, and so may begin beyond the cut.
        const Vec2 along = DirectionOn(lane, 0.5F) * ring_layout_.node_radius;
        const auto meets_cut_before = [&](float fraction) {
            return std::ranges::any_of(ring_layout_.cuts, [&](const Lane& cut) {
                return Crosses(cut, lane.from - along, Lerp(lane.from, lane.to + along, fraction));
            });
        };
        if (std::max(from, to) >= partition_sides_.size() ||
            partition_sides_[from] == partition_sides_[to] || !meets_cut_before(1))
            return std::max(0.5F - 0.8F * MessageSize() / length, 0.0F);
        float fraction = 0;
        for (const float step : {0.5F, 0.25F, 0.125F, 0.06F, 0.03F})
            fraction += meets_cut_before(fraction + step) ? 0 : step;
        const float distance = fraction * (length + ring_layout_.node_radius);
        return Clamp((distance - 0.6F * MessageSize()) / length, 0.0F, 1.0F);
    }

    // Returns how far along its lane a message is drawn, in [0, 1].
    [[nodiscard]] float FractionOf(const ShownMessage& shown_message, const Lane& lane) const {
        // The simulator drops a message on a cut link when it is due. Until then it waits there.
        return std::min(EasedProgress(shown_message.progress),
                        shown_message.link_is_cut ? CutFraction(shown_message, lane) : 1);
    }

    [[nodiscard]] MessagePlacement PlaceOf(const ShownMessage& shown_message) const {
        const Lane lane = LaneOf(shown_message);
        const float fraction = FractionOf(shown_message, lane);
        const Vec2 along = DirectionOn(lane, fraction);
        const std::optional<float> fade = shown_message.loss_fade_progress;
        MessagePlacement placement{.center = PointOn(lane, fraction),
                                   .size = MessageSize(),
                                   .fade_fraction = fade ? 0.3F + 0.7F * *fade : 0,
                                   .held = shown_message.held,
                                   .lost = fade.has_value(),
                                   .command_font_size = CommandFontSize()};
        const float traveled = Distance(lane.from, placement.center);
        placement.trail_offset = along * -std::min(2.2F * MessageSize(), traveled + MessageSize());
        // Entries are larger than the room at the ends of their lane.
        const Vec2 half = SizeOf(SymbolFor(shown_message), placement) * 0.5F;
        const auto reach = [&](Vec2 direction) {
            return std::abs(direction.x) * half.x + std::abs(direction.y) * half.y;
        };
        const float overhang = Clamp(reach(along) - 0.4F * ring_layout_.node_radius, 0.0F,
                                     Distance(lane.from, lane.to) / 2);
        placement.center = placement.center + along * (overhang * (1 - 2 * fraction));
        // A delivered request makes way for its reply, which has just left.
        if (shown_message.has_ended && !fade &&
            !raft::IsReply(raft::TypeOf(*shown_message.message))) {
            const Vec2 right{-along.y, along.x};
            const float gap =
                reach(right) + 0.85F * MessageSize() - 2 * kLaneShift * ring_layout_.node_radius;
            const auto is_reply = [&](const ShownMessage& other) {
                return other.from() == shown_message.to() && other.to() == shown_message.from() &&
                       other.progress < 0.5F;
            };
            if (gap > 0 && std::ranges::any_of(shown_messages_, is_reply))
                placement.center = placement.center + right * gap;
            // It stays clear of the receiver, with its highlight.
            placement.center =
                placement.center - along * std::min(0.45F * MessageSize(), traveled / 3);
            placement.trail_offset = {};
        }
        placement.center = placement.center + shown_message.offset;
        return placement;
    }

    // Moves the symbols off each other, the servers, the labels and `card`.
    void SpreadMessages(const std::optional<Rect>& card) {
        constexpr std::size_t kSpreadMax = 24;
        if (!style_.spreads_messages || shown_messages_.size() > kSpreadMax) return;
        std::vector<Rect> boxes;
        std::vector<ShownMessage*> messages;
        for (ShownMessage& one : shown_messages_) {
            // Pushed off its short way to a card, a client's message would seem to be on a link.
            if (one.message == nullptr) continue;
            messages.push_back(&one);
            one.offset = {};
            const MessagePlacement placement = PlaceOf(one);
            const MessageSymbol symbol = SymbolFor(one);
            // The symbol of a heartbeat fills only a part of its size.
            const Vec2 half = SizeOf(symbol, placement) * (symbol.is_routine ? 0.25F : 0.5F);
            boxes.push_back(Rect{placement.center - half, placement.center + half}.Inset(
                IsPointedAt(one) ? -HighlightMargin() : 0));
        }
        std::vector<Rect> texts;
        if (card) texts.push_back(*card);
        for (const std::optional<Rect>& box : WrittenLabelBoxes()) {
            if (box) texts.push_back(*box);
        }
        const std::vector<Vec2> offsets = SpreadBoxes(ring_layout_, boxes, texts);
        for (std::size_t i = 0; i < offsets.size(); ++i) messages[i]->offset = offsets[i];
    }

    // Returns the message that the card describes, or null.
    [[nodiscard]] const ShownMessage* MessageInFocus() const {
        const auto find = [&](const auto& test) -> const ShownMessage* {
            const auto found = std::ranges::find_if(shown_messages_, test);
            return found == shown_messages_.end() ? nullptr : &*found;
        };
        for (const Target& target : {keyboard_target_, ui_.hovered_target, ui_.selected_target}) {
            if (target.kind != TargetKind::kMessage) continue;
            if (const auto* shown_message =
                    find([&](const auto& m) { return m.id == target.id && !m.has_ended; }))
                return shown_message;
        }
        if (const auto* shown_message = find([&](const ShownMessage& m) { return IsPointedAt(m); }))
            return shown_message;
        if (focused_event_ == nullptr) return nullptr;
        const auto id = std::get<raft::sim::MessageEvent>(focused_event_->body).id;
        return find([&](const ShownMessage& m) { return m.id == id; });
    }

    [[nodiscard]] bool IsPointedAt(const ShownMessage& shown_message) const {
        const Target target{TargetKind::kMessage, shown_message.id, 0};
        return !shown_message.has_ended &&
               (view_.IsHighlighted(target) || IsActionTarget(view_, target));
    }

    // Draws the way that a message has come so far, to show its sender.
    void DrawPath(const ShownMessage& shown_message) {
        const Lane lane = LaneOf(shown_message);
        const float fraction = FractionOf(shown_message, lane);
        const Vec2 start_offset = DirectionOn(lane, 0) * (ring_layout_.node_radius * 0.5F);
        const bool sender_is_server =
            SlotOf(view_.cluster, shown_message.message->from) < servers_.size();
        DrawLane({sender_is_server ? lane.from - start_offset : lane.from,
                  PlaceOf(shown_message).center, lane.midpoint_offset * fraction * fraction},
                 {theme_.text, theme_.normal_stroke});
    }

    // Draws every symbol. Those that are not in focus recede, and the one in focus is on top.
    void DrawMessages(const ShownMessage* focused) {
        constexpr float kUnfocusedFade = 0.35F;
        // Symbols may cross anything. Their own ImGui window lets tests tell their text from
        // labels.
        ImGui::SetCursorScreenPos(ToImgui(areas_.stage_area.min));
        ImGui::BeginChild("###symbols", ToImgui(areas_.stage_area.max - areas_.stage_area.min), 0,
                          ImGuiWindowFlags_NoInputs | ImGuiWindowFlags_NoBackground);
        ImguiCanvas canvas = WindowCanvas(view_);
        const auto draw = [&](const ShownMessage& one) {
            if (drag_.message_id == one.id) return;
            MessagePlacement placement = PlaceOf(one);
            const bool is_highlighted = &one == focused || IsPointedAt(one);
            if (focused != nullptr && !is_highlighted)
                placement.fade_fraction = std::max(placement.fade_fraction, kUnfocusedFade);
            if (&one == focused)
                placement.fade_fraction = std::min(placement.fade_fraction, kUnfocusedFade);
            const MessageSymbol symbol = SymbolFor(one);
            const Rect box = DrawMessage(canvas, theme_, symbol, placement);
            if (one.message != nullptr) boxes_.messages.push_back(box);
            NoteShown(view_, MarkOf(symbol));
            if (placement.lost) NoteShown(view_, LegendMark::kLostMessage);
            if (placement.held) NoteShown(view_, LegendMark::kHeldMessage);
            if (is_highlighted) NoteShown(view_, LegendMark::kFocusedMessage);
            if (one.message != nullptr)
                view_.AnchorAt(box, raft::TypeOf(*one.message), one.from(), one.to());
            if (one.shows_size) DrawSize(canvas, *one.message, box);
            const Rect highlight_box = box.Inset(-HighlightMargin());
            const Target target{TargetKind::kMessage, one.id, 0};
            if (!one.has_ended && IsActionTarget(view_, target)) {
                MarkIfActionTarget(view_, target, highlight_box);
            } else if (!one.has_ended && view_.IsSelected(target)) {
                DrawSelection(canvas, theme_, highlight_box);
            } else if (is_highlighted) {
                DrawHighlight(
                    canvas, theme_, highlight_box,
                    placement.size * (symbol.cells.empty() && !symbol.snapshot ? 0.8F : 0.4F));
            }
        };
        for (const ShownMessage& shown_message : shown_messages_) {
            if (&shown_message != focused) draw(shown_message);
        }
        if (focused != nullptr) draw(*focused);
        ImGui::EndChild();
    }

    // Writes the size of a large message below its symbol, which fills `box`.
    void DrawSize(Canvas& canvas, const raft::Message& message, const Rect& box) const {
        const std::string text = raft::sim::PrintSize(raft::sim::PayloadSize(message));
        const TextStyle style{theme_.text, areas_.min_font_size, FontKind::kSemiBold,
                              Align::kCenter};
        const Vec2 half = canvas.MeasureText(text, style) * 0.5F + Vec2{theme_.spacing.tight, 0};
        const Vec2 at{box.center().x, box.max.y + half.y + theme_.spacing.tight};
        canvas.FillRect({at - half, at + half}, theme_.corner_radius_small, theme_.panel_fill);
        canvas.Text(at, text, style);
    }

    // Draws the dragged message, struck through if releasing it would drop it.
    void DrawPulled(const ShownMessage& shown_message) {
        canvas_.Line(PlaceOf(shown_message).center, drag_.pointer,
                     {theme_.text_muted, theme_.thin_stroke});
        DrawMessage(canvas_, theme_, SymbolFor(shown_message),
                    {.center = drag_.pointer,
                     .size = MessageSize(),
                     .lost = IsDraggedOffPath(),
                     .command_font_size = CommandFontSize()});
        if (IsDraggedOffPath()) DrawDropHint(_("Release to drop the message"));
    }

    // Draws a label beside the pointer that says what releasing would do.
    void DrawDropHint(const MsgId& label) {
        const char* const text = view_.Say(label);
        const TextStyle style{theme_.tooltip_title_text, theme_.font_size.small,
                              FontKind::kSemiBold, Align::kCenter};
        const Vec2 half{canvas_.MeasureText(text, style).x / 2 + theme_.spacing.medium,
                        theme_.font_size.small * 0.85F};
        Vec2 at{NearestIn(base_layout_.area.Inset(half.x), drag_.pointer).x,
                drag_.pointer.y - (half.y + 24 * theme_.scale)};
        if (at.y - half.y < base_layout_.area.min.y)
            at.y = drag_.pointer.y + half.y + 30 * theme_.scale;
        canvas_.FillRect({at - half, at + half}, half.y, theme_.tooltip_fill);
        canvas_.Text(at, text, style);
    }

    const View& view_;
    const PictureStyle& style_;
    const Theme& theme_;
    UiState& ui_;
    const Network& network_;
    const std::vector<raft::sim::Server>& servers_;
    const std::vector<Slot> shown_slots_;
    Canvas& canvas_;
    RingDrag& drag_;
    PictureBoxes& boxes_;
    const raft::sim::Event* const focused_event_;
    std::vector<ShownMessage> shown_messages_;
    const StageAreas areas_;
    const std::vector<Slot> outsiders_;
    const std::vector<VoterSet> voter_sets_;
    const std::vector<RingLabel> labels_;
    RingMotion& motion_;
    const std::vector<std::size_t>& partition_sides_;
    const RingLayout base_layout_;  // The layout without the drag.
    RingLayout ring_layout_;        // The layout with the dragged server under the pointer.
    Target keyboard_target_{};      // The object that has the keyboard focus.
    std::size_t omitted_label_count_ = 0;
};

}  // namespace

void DrawRing(const View& view, const Rect& area) {
    BeginPanel("###stage", area, view.theme.stage_fill);
    ImguiCanvas canvas = WindowCanvas(view);
    Ring ring(view, canvas, area);
    ring.AddButtons();
    PointerAreaAt("###ring", area);
    ring.HandlePointer();
    ring.Draw();
    EndPanel();
}

}  // namespace render::views
