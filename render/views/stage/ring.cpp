// The ring view: servers, links, clients and messages in flight, and their mouse interaction.
#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "raft/sim/cluster/goal.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/fault_commands.h"
#include "raft/sim/script/message_commands.h"
#include "raft/sim/script/script.h"
#include "render/views/annotations.h"
#include "render/views/cluster_display.h"
#include "render/views/course/lesson.h"
#include "render/views/panels/why_not_card.h"
#include "render/views/stage/ring_labels.h"
#include "render/views/stage/ring_layout.h"
#include "render/views/views.h"

namespace render::views {

namespace {

using raft::NodeId;
using raft::sim::Network;

constexpr float kDragStart = 6;
// A message dragged this many times its size off its path is dropped on release.
constexpr float kDropDistance = 3.5F;

// The state of a mouse drag.
struct RingDrag {
    Target pressed{};                               // The item under the button press.
    std::optional<Slot> server{};                   // The dragged server, if any.
    std::optional<raft::sim::MessageId> message{};  // The dragged message, if any.
    Vec2 at{};                                      // The pointer position.
};

// Where a message's labels were in the previous frame. They can be clicked, and they keep their
// offset from the message for as long as possible, so that they do not jump.
struct PlacedMessage {
    Vec2 at{};
    Rect brief{};
    Rect detailed{};
};
using PlacedMessages = std::map<raft::sim::MessageId, PlacedMessage>;

// A message in flight, or one that was just lost or delivered.
struct ShownMessage {
    const raft::Message* message = nullptr;
    raft::sim::MessageId id = 0;
    float progress = 0;  // Fraction of its path, linear in time.
    bool held = false;
    std::optional<float> lost{};       // If lost: fade-out progress in [0, 1].
    bool cut = false;                  // Its link is cut, or it was lost for that reason.
    bool gone = false;                 // No longer in flight.
    const std::string* raw = nullptr;  // See `MessageEvent::raw`.
};

float ProgressOf(Micros from, Micros to, Micros now) {
    if (to <= from) return 1;
    return Clamp(static_cast<float>(now - from) / static_cast<float>(to - from), 0.0F, 1.0F);
}

// Returns the message event that `AppState::focus` is or that directly led to it, or null.
const raft::sim::Event* FocusedMessageEvent(const View& view) {
    const raft::sim::Event* const focus = view.app_state.focus;
    // A comparison draws other clusters than the one that the focus belongs to.
    if (&view.cluster != &view.app_state.history.cluster()) return nullptr;
    // A lesson has no caption that would explain a message delivered a while ago.
    if (focus != nullptr && view.InLesson() &&
        view.cluster.now() - focus->at > view.cluster.options().latency.high)
        return nullptr;
    for (const auto* event = focus; event != nullptr && event->at == focus->at;
         event = view.app_state.story.Find(event->cause)) {
        if (std::holds_alternative<raft::sim::MessageEvent>(event->body)) return event;
        if (std::holds_alternative<raft::sim::TimerFired>(event->body) ||
            std::holds_alternative<raft::sim::CommandEvent>(event->body))
            break;
    }
    return nullptr;
}

// Returns the messages to draw, from back to front. `focus` is the result of `FocusedMessageEvent`.
std::vector<ShownMessage> ShownMessagesOf(const View& view, const raft::sim::Event* focus) {
    // Held messages queue up along the link, so that they do not cover a server.
    constexpr float kWaitsFrom = 0.3F;
    constexpr float kWaitsStep = 0.12F;
    constexpr float kWaitsTo = 0.78F;
    // How long a lost message stays visible, in real milliseconds of playback.
    constexpr Micros kFadeMs = 900;
    // More would be unreadable and too slow to draw, so only a sample is shown.
    constexpr std::size_t kShownMost = 400;

    const Micros now = view.cluster.now();
    std::vector<ShownMessage> all;
    std::map<std::pair<NodeId, NodeId>, int> waiting;  // Held messages placed on each link.
    const std::size_t every = view.cluster.network().size() / kShownMost + 1;
    for (const raft::sim::InFlightMessage* flight : view.cluster.network().InFlight()) {
        if (flight->id % every != 0) continue;
        ShownMessage one{.message = &flight->message, .id = flight->id};
        if (view.cluster.recorded()) one.raw = view.cluster.recorded()->RawFieldsOf(one.id).get();
        one.held = flight->held;
        one.cut = view.cluster.network().IsCut(flight->link);
        if (flight->held || flight->waits) {
            const int before = waiting[{flight->message.from, flight->message.to}]++;
            one.progress = std::min(kWaitsFrom + kWaitsStep * static_cast<float>(before), kWaitsTo);
        } else {
            one.progress = ProgressOf(flight->sent_at, flight->due_at, now);
        }
        all.push_back(one);
    }
    const Micros fade = std::max<Micros>(kFadeMs * view.app_state.speed, 1);
    const auto* const focused =
        focus != nullptr ? &std::get<raft::sim::MessageEvent>(focus->body) : nullptr;
    const auto& losses = view.app_state.story.lost_messages();
    for (auto loss = losses.rbegin(); loss != losses.rend() && now - loss->at <= fade; ++loss) {
        const auto& event = loss->message;
        const float at =
            event.due_at ? ProgressOf(event.sent_at, *event.due_at, loss->at) : kWaitsFrom;
        const bool cut = event.loss == raft::sim::LossReason::kCut;
        // Stop short of the receiver, where the cross could be mistaken for the server's own.
        all.push_back({.message = &event.message,
                       .id = event.id,
                       .progress = cut ? 1 : Clamp(at, 0.1F, 0.8F),
                       .lost = ProgressOf(loss->at, loss->at + fade, now),
                       .cut = cut,
                       .gone = true,
                       .raw = event.raw.get()});
    }
    if (focused != nullptr && focused->fate == raft::sim::MessageFate::kDelivered)
        all.push_back({.message = &focused->message,
                       .id = focused->id,
                       .progress = 1,
                       .gone = true,
                       .raw = focused->raw.get()});
    std::erase_if(all, [&](const ShownMessage& one) {
        return IsHidden(view, raft::TypeOf(*one.message), one.message->from, one.message->to);
    });
    return all;
}

// Returns the links (a < b) that `cut` crosses, in order.
std::vector<std::pair<Slot, Slot>> LinksAcross(const RingLayout& ring, const CutDrag& cut) {
    std::vector<std::pair<Slot, Slot>> links;
    for (Slot a = 0; a < ring.nodes.size(); ++a) {
        for (Slot b = a + 1; b < ring.nodes.size(); ++b) {
            if (Crosses(LinkOf(ring, a, b), cut.from, cut.to)) links.emplace_back(a, b);
        }
    }
    return links;
}

bool IsHeld(const Network& network, NodeId from, NodeId to) {
    return std::any_of(network.holds().begin(), network.holds().end(), [&](const auto& hold) {
        return (!hold.from || *hold.from == from) && (!hold.to || *hold.to == to);
    });
}

// Returns a label such as "loss 10%, 20..40ms" for a link with its own settings. Shows one
// direction only, since both are usually the same.
std::string LinkNote(const View& view, NodeId a, NodeId b) {
    for (const auto& own : view.cluster.network().settings()) {
        if (std::minmax(own.from, own.to) != std::minmax(a, b)) continue;
        std::string note;
        if (own.loss) {
            note = view.translator.Say(_("{share} loss"),
                                       {{"share", raft::sim::PrintPercent(*own.loss)}});
        }
        if (own.latency) {
            if (!note.empty()) note += view.translator.Say(_(", "));
            note += raft::sim::PrintRange(*own.latency);
        }
        if (!note.empty()) return note;
    }
    return {};
}

// Returns the names of the injected bugs, such as "forget-vote · count-old-terms"; empty if none.
std::string InjectedBugs(const View& view) {
    constexpr std::size_t kNamed = 3;
    const std::vector<raft::Bug> bugs = view.cluster.options().node.bugs.List();
    if (bugs.empty()) return {};
    std::string names = raft::sim::BugNames(view.cluster.options(), " · ", kNamed);
    if (bugs.size() <= kNamed) return names;
    return names + " " +
           view.translator.Say(_("and {n} more", "rules"),
                               {{"n", std::to_string(bugs.size() - kNamed)}});
}

// Returns the groups of a partition, such as "S1 S3 | S2 S4 S5".
std::string GroupsText(const View& view, std::span<const std::size_t> parts) {
    std::map<std::size_t, std::vector<NodeId>> groups;
    for (Slot slot = 0; slot < parts.size(); ++slot) groups[parts[slot]].push_back(NodeAt(slot));
    std::string text;
    for (const auto& [part, ids] : groups)
        text += (text.empty() ? "" : " | ") + view.translator.Servers(ids);
    return text;
}

class Ring {
  public:
    Ring(const View& view, Canvas& canvas, const Rect& area)
        : view_(view),
          theme_(view.theme),
          ui_(view.ui),
          network_(view.cluster.network()),
          servers_(view.cluster.servers()),
          canvas_(canvas),
          drag_(view.ViewState<RingDrag>()),
          parts_(PartsOf(view.cluster)),
          focus_(FocusedMessageEvent(view)),
          shown_messages_(ShownMessagesOf(view, focus_)),
          home_(RingOf(view, area)),
          ring_(home_),
          barriers_(PartitionLines(home_, parts_)),
          font_(std::round(Clamp(home_.node_radius * (view.InLesson() ? 0.38F : 0.32F),
                                 theme_.type.tiny, theme_.type.clock))) {}

    [[nodiscard]] const RingLayout& home() const { return home_; }

    // Places what goes in the corners. Call this before adding the ImGui item that covers the ring,
    // so that the buttons among them get the pointer.
    void PlaceCorners() {
        const Rect& area = ring_.area;
        for (std::size_t i = 0; i < ring_.sites.size(); ++i) placer_.Reserve(SiteNameRect(i));
        // The top bar and lessons have banners of their own.
        if (!view_.InLesson() && (!view_.controls || ui_.presenting)) PlaceBugBanner();
        if (view_.Shows(raft::sim::ScreenPart::kClients)) PlaceClients();
        if (view_.InLesson() || !view_.controls) return;
        PlaceModes();
        if (ui_.arrangement == Arrangement::kCustom &&
            CornerLink("###as-ring", _("Reset layout"), area.max)) {
            ui_.arrangement = Arrangement::kRing;
            ui_.places.clear();
        }
        const bool leaderless =
            !view_.cluster.recorded() && !ui_.presenting && !RunningLeader(view_.cluster);
        if (leaderless &&
            CornerLink("###why-no-leader", _("Why no leader?"), {area.min.x, area.max.y}))
            OpenWhyNot(view_, {});
    }

    // Handles the pointer for the last ImGui item, which covers the ring. Dragging a server moves
    // it, dragging a message pulls it off its path, and any other drag cuts links.
    void HandlePointer() {
        const Vec2 pointer = FromImgui(ImGui::GetIO().MousePos);
        if (view_.InLesson()) return HandleLessonPointer(pointer);
        const bool dragging = ui_.cut || drag_.server || drag_.message;
        if (ImGui::IsItemHovered() && !dragging) ui_.hovered = TargetAt(pointer);
        if (ImGui::IsItemHovered(ImGuiHoveredFlags_AllowWhenBlockedByPopup) &&
            ImGui::IsMouseClicked(ImGuiMouseButton_Right)) {
            ui_.menu_target = TargetAt(pointer);
            ui_.menu_at = pointer;
            ui_.menu_shown = false;
        }
        const Vec2 pressed = FromImgui(ImGui::GetIO().MouseClickedPos[0]);
        if (ImGui::IsItemActivated()) {
            drag_.pressed = TargetAt(pressed);
            if (drag_.pressed.kind != TargetKind::kRing) view_.PostIntent(Select{drag_.pressed});
        }
        const bool active = ImGui::IsItemActive();
        // Without controls, as on the start page, nothing could reverse a drag.
        if (active && view_.controls && ImGui::IsMouseDragging(ImGuiMouseButton_Left, kDragStart)) {
            drag_.at = pointer;
            if (drag_.pressed.kind == TargetKind::kMessage) {
                drag_.message = drag_.pressed.first;
            } else if (drag_.pressed.kind == TargetKind::kServer) {
                drag_.server = drag_.pressed.first;
            } else {
                ui_.cut = {pressed, pointer};
            }
        }
        if (drag_.message && Pulled() == nullptr) {
            // It was delivered or lost during the drag.
            drag_.message.reset();
            drag_.pressed = {};
        }
        if (ImGui::IsItemDeactivated()) LetGo(pointer);
        if (active) return;
        ui_.cut.reset();
        drag_.server.reset();
        drag_.message.reset();
    }

    // Draws from back to front.
    void Draw() {
        if (drag_.server) {
            ring_ = RingOf(view_, home_.area, drag_.server, drag_.at);
        }
        const float s = theme_.scale;
        const std::vector<ShownLink> links = ShownLinks();
        const ShownMessage* const detailed = DetailedMessage();
        DrawSites();
        DrawBarriers();
        for (const ShownLink& link : links) DrawLink(link);
        if (detailed != nullptr) DrawPath(*detailed);
        for (const ShownLink& link : links) DrawLinkSign(link);
        if (ui_.cut) {
            for (const auto& [a, b] : LinksAcross(ring_, *ui_.cut)) {
                canvas_.Polyline(PointsOf(LinkOf(ring_, a, b)),
                                 {theme_.alarm.WithAlpha(0.45F), theme_.line * 1.4F});
            }
        }
        for (const ClientLine& line : client_lines_) DrawClientLine(line);
        DrawServers();
        PlaceServerLabels();
        PlaceBarrierLabel();
        for (const ShownLink& link : links) PlaceLinkNote(link);
        DrawMessages(detailed);
        DrawLabels();
        if (ui_.cut) {
            canvas_.Line(ui_.cut->from, ui_.cut->to, {theme_.alarm, theme_.line * 1.4F});
            DrawIcon(canvas_, Icon::kScissors, ui_.cut->to + Vec2{0, -16 * s}, 16 * s,
                     theme_.alarm);
        }
        if (const ShownMessage* one = Pulled()) DrawPulled(*one);
        if (NewPart()) DrawDropHint(_("Release to join this side"));
    }

  private:
    struct ClientLine {
        Rect box{};
        Slot server = 0;
        bool waiting = false;
    };

    // ---- Pointer input ----

    // In a lesson, a click answers a question or opens the context menu.
    void HandleLessonPointer(Vec2 pointer) {
        const Narration::State state = view_.app_state.narration.state;
        const bool actions = view_.ReaderActs();
        if (!actions && state != Narration::State::kAsks) return;
        if (!ImGui::IsItemHovered()) return;
        const Target target = TargetAt(pointer);
        if (target.kind == TargetKind::kRing) return;
        ui_.hovered = target;
        ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
        if (!ImGui::IsItemClicked() && !ImGui::IsMouseClicked(ImGuiMouseButton_Right)) return;
        if (!actions) return view_.PostIntent(Select{target});
        ui_.menu_target = target;
        ui_.menu_at = pointer;
        ui_.menu_shown = false;
    }

    // Hit-tests in order of priority: message, server, link, background.
    [[nodiscard]] Target TargetAt(Vec2 p) const {
        // Moving messages are hard to hit, so their target is larger than their shape.
        const float reach = MessageSize() * 1.5F + 3;
        for (auto one = shown_messages_.rbegin(); one != shown_messages_.rend(); ++one) {
            if (!one->gone && Distance(PlaceOf(*one).at, p) <= reach) {
                return {TargetKind::kMessage, one->id, 0};
            }
        }
        for (const auto& [id, placed] : view_.ViewState<PlacedMessages>()) {
            const bool hit = placed.brief.Contains(p) || placed.detailed.Contains(p);
            if (hit && network_.Find(id) != nullptr) return {TargetKind::kMessage, id, 0};
        }
        for (Slot slot = 0; slot < servers_.size(); ++slot) {
            if (Distance(home_.nodes[slot], p) <= home_.node_radius * 1.15F) {
                return {TargetKind::kServer, slot, 0};
            }
        }
        Target nearest{TargetKind::kRing, 0, 0};
        float nearest_distance = std::max(home_.node_radius * 0.16F, 3.0F);
        for (Slot a = 0; a < servers_.size(); ++a) {
            for (Slot b = a + 1; b < servers_.size(); ++b) {
                const float distance = DistanceTo(LinkOf(home_, a, b), p);
                if (distance >= nearest_distance) continue;
                nearest_distance = distance;
                nearest = {TargetKind::kLink, a, b};
            }
        }
        return nearest;
    }

    void LetGo(Vec2 pointer) {
        const bool dragged = ui_.cut || drag_.server || drag_.message;
        if (ui_.cut) {
            for (const auto& [a, b] : LinksAcross(home_, {ui_.cut->from, pointer})) {
                if (!IsCut(a, b) || !IsCut(b, a)) view_.Do(raft::sim::Cut{NodeAt(a), NodeAt(b)});
            }
        }
        if (const auto part = NewPart()) {
            ChangeSides(*drag_.server, *part);
        } else if (drag_.server && *drag_.server < servers_.size()) {
            ui_.places = ManualPositions(home_, *drag_.server, drag_.at);
            ui_.arrangement = Arrangement::kCustom;
        }
        if (drag_.message && PulledOff()) view_.Do(raft::sim::Drop{{.id = drag_.message}});
        if (!dragged && drag_.pressed.kind != TargetKind::kRing) {
            ui_.menu_target = drag_.pressed;
            ui_.menu_at = pointer;
            ui_.menu_shown = false;
        }
        if (!dragged && ui_.selected.kind != TargetKind::kNone &&
            drag_.pressed.kind == TargetKind::kRing) {
            view_.PostIntent(Select{});
        }
    }

    // Returns the partition that the dragged server would join on release; nullopt if unchanged.
    [[nodiscard]] std::optional<std::size_t> NewPart() const {
        if (!drag_.server || *drag_.server >= parts_.size()) return {};
        const std::size_t part = PartAt(home_, parts_, drag_.at);
        return part == parts_[*drag_.server] ? std::nullopt : std::optional(part);
    }

    // Moves a server to partition `part` by cutting and healing only its own links.
    void ChangeSides(Slot moved, std::size_t part) const {
        for (Slot other = 0; other < servers_.size(); ++other) {
            if (other == moved) continue;
            const auto [a, b] = std::minmax(moved, other);
            const raft::sim::Cut link{NodeAt(a), NodeAt(b)};
            const bool there = IsCut(a, b);
            const bool back = IsCut(b, a);
            if (parts_[other] == part && (there || back)) view_.Do(raft::sim::Heal{link});
            if (parts_[other] != part && !(there && back)) view_.Do(link);
        }
    }

    // Returns the dragged message, or null if there is none or it is no longer in flight.
    [[nodiscard]] const ShownMessage* Pulled() const {
        const auto found = std::find_if(
            shown_messages_.begin(), shown_messages_.end(),
            [&](const ShownMessage& one) { return drag_.message == one.id && !one.gone; });
        return found == shown_messages_.end() ? nullptr : &*found;
    }

    // Returns whether releasing the dragged message would drop it.
    [[nodiscard]] bool PulledOff() const {
        const ShownMessage* one = Pulled();
        return one != nullptr &&
               DistanceTo(LaneOf(*one), drag_.at) > std::max(MessageSize() * kDropDistance, 24.0F);
    }

    // ---- Labels ----

    [[nodiscard]] Vec2 SizeOf(const RingLabel& label) const {
        return RingLabelSize(canvas_, label, font_);
    }

    // Queues `label` for `DrawLabels`, unless no place was found for it.
    void Add(RingLabel label, const std::optional<Rect>& box) {
        if (box) labels_.emplace_back(std::move(label), *box);
    }

    void DrawLabels() {
        for (const auto& [label, box] : labels_) DrawRingLabel(canvas_, theme_, label, font_, box);
        labels_.clear();
    }

    // The banner covers a server if there is no free place, since it must appear in every export.
    void PlaceBugBanner() {
        const std::string bugs = InjectedBugs(view_);
        if (bugs.empty()) return;
        const Rect& area = ring_.area;
        RingLabel label{{{view_.Say(_("Bug injected")), true, theme_.stamp}},
                        {theme_.stamp, theme_.line}};
        for (const auto line :
             WrapLines(FontOf(view_.fonts, FontKind::kRegular), font_, bugs, 13 * font_))
            label.lines.push_back({std::string(line), false, theme_.stamp});
        const Vec2 size = SizeOf(label);
        const Rect box = placer_.Near(area.max, size).value_or(Rect{area.max - size, area.max});
        placer_.Reserve(box);
        Add(std::move(label), box);
    }

    // Draws a link near `corner`. Returns whether it was clicked.
    bool CornerLink(const char* id, const MsgId& words, Vec2 corner) {
        const TextStyle style{theme_.accent, theme_.type.small, FontKind::kSemiBold};
        const char* const text = view_.Say(words);
        const auto box = placer_.Near(corner, canvas_.MeasureText(text, style));
        return box && TextLink(view_, id, text, {box->min.x, box->center().y}, style).clicked;
    }

    // Names the modes in which the cluster does not run by itself.
    void PlaceModes() {
        RingLabel label;
        const auto add = [&](bool on, const MsgId& words) {
            if (on) label.lines.push_back({view_.Say(words), false, theme_.ink_soft});
        };
        const bool recorded = view_.cluster.recorded().has_value();
        const raft::sim::ClusterOptions& options = view_.cluster.options();
        add(recorded, _("Imported from logs"));
        add(!recorded && options.clock == raft::sim::DriveMode::kManual, _("Manual clock"));
        add(!recorded && options.delivery == raft::sim::DriveMode::kManual, _("Manual delivery"));
        if (!label.lines.empty())
            Add(label, placer_.Near({ring_.area.min.x, ring_.area.max.y}, SizeOf(label)));
    }

    void PlaceServerLabels() {
        for (Slot slot = 0; slot < servers_.size(); ++slot) {
            if (ring_.detail != DetailLevel::kFull && !IsProminent(slot)) continue;
            if (IsHidden(view_, NodeAt(slot))) continue;
            RingLabel label = ServerLabel(view_, servers_[slot]);
            const Vec2 at = ring_.nodes[slot];
            const float gap = ring_.node_radius * (kTimerReach + 0.1F);
            // In a crowded ring, drop lines from the end until the label fits.
            for (; !label.lines.empty(); label.lines.pop_back()) {
                const auto box = placer_.Beside(at, gap, ring_.outward[slot], SizeOf(label));
                if (!box) continue;
                // Tie it to its server, since another one may be just as close.
                const Vec2 near{Clamp(at.x, box->min.x, box->max.x),
                                Clamp(at.y, box->min.y, box->max.y)};
                canvas_.Line(Lerp(at, near, ring_.node_radius / Distance(at, near)),
                             Lerp(at, near, 1.05F), {theme_.ink_soft, theme_.line});
                Add(std::move(label), box);
                break;
            }
        }
    }

    // ---- Clients ----

    // Gives each recently active client a corner. A click explains its latest request.
    void PlaceClients() {
        // In a wide area, stay close to the servers.
        Rect area{ring_.center, ring_.center};
        for (const Vec2 node : ring_.nodes)
            area = Union(area, Rect{node, node}.Inset(-2 * ring_.node_radius));
        const std::array corners{area.min, Vec2{area.max.x, area.min.y},
                                 Vec2{area.min.x, area.max.y}, area.max};
        std::size_t next = 0;
        for (ClientRequests& requests :
             RecentRequests(view_.cluster, corners.size(), view_.InLesson() ? 3 : 2)) {
            const Vec2 corner = corners.at(next++);
            RingLabel label = ClientLabel(view_, requests);
            std::optional<Rect> box = placer_.Near(corner, SizeOf(label), ring_.node_radius);
            if (!box) {
                requests.erase(requests.begin(), requests.end() - 1);
                label = ClientLabel(view_, requests);
                box = placer_.Near(corner, SizeOf(label));
            }
            if (!box) continue;
            Add(std::move(label), box);
            const raft::sim::Request& last = *requests.back();
            for (const raft::sim::Request* request : requests) {
                if ((request == &last || request->waiting()) && request->asked &&
                    view_.cluster.Has(request->server) && !IsHidden(view_, request->server))
                    client_lines_.push_back(
                        {*box, SlotOf(view_.cluster, request->server), request->waiting()});
            }
            if (view_.InLesson() || !view_.controls) continue;
            const bool clicked = InvisibleButtonAt(
                ("###client " + std::to_string(raft::Number(last.client))).c_str(), *box);
            TooltipForLastItem(view_, view_.Say(_("Explain this client's latest request")));
            if (clicked && last.waiting())
                OpenWhyNot(view_,
                           {.kind = raft::sim::Goal::Kind::kAnswered, .client = last.client});
            if (clicked && !last.waiting()) view_.PostIntent(AskWhy{last.cause});
        }
    }

    // Draws an arrow to the server while the request waits, and a plain line once it has ended.
    void DrawClientLine(const ClientLine& line) {
        const LanePoints points = PointsOf(LaneAround(ring_, line.box.center(), line.server));
        const Color color = line.waiting ? theme_.accent : theme_.ink_soft.WithAlpha(0.6F);
        canvas_.Polyline(points, {color, line.waiting ? theme_.line * 1.3F : theme_.thin});
        if (line.waiting)
            DrawArrowHead(canvas_, *(points.end() - 2), points.back(), font_ * 0.6F, 0.45F, color);
    }

    // ---- Links and partitions ----

    [[nodiscard]] const char* SiteName(std::size_t site) const {
        return view_.Say(site == 0 ? _("Site A") : _("Site B"));
    }

    // The names are at the outer edges, since the partition label goes between them.
    [[nodiscard]] Rect SiteNameRect(std::size_t site) const {
        const Rect& frame = ring_.sites[site];
        const float size = theme_.type.tiny;
        const float width = canvas_.MeasureText(SiteName(site), {{}, size}).x;
        const float left = site == 0 ? frame.min.x + theme_.space.medium
                                     : frame.max.x - theme_.space.medium - width;
        return {{left, frame.min.y + size * 0.5F}, {left + width, frame.min.y + size * 1.5F}};
    }

    // Draws the backgrounds and names of the two sites.
    void DrawSites() {
        for (std::size_t i = 0; i < ring_.sites.size(); ++i) {
            FramedRect(canvas_, ring_.sites[i], theme_.radius_large, theme_.track.WithAlpha(0.45F),
                       {theme_.border, theme_.thin});
            canvas_.Text(SiteNameRect(i).center(), SiteName(i),
                         {theme_.ink_soft, theme_.type.tiny, FontKind::kRegular, Align::kCenter});
        }
    }

    [[nodiscard]] bool IsCut(Slot from, Slot to) const {
        return network_.IsCut(NodeAt(from), NodeAt(to));
    }

    [[nodiscard]] bool IsSelectedOrHovered(const Target& target) const {
        return ui_.selected == target || ui_.hovered == target;
    }

    // Returns whether the server's links are drawn even in a large cluster, where most are hidden.
    [[nodiscard]] bool ShowsAllLinks(Slot slot) const {
        return DisplayRoleOf(servers_[slot]) == DisplayRole::kLeader ||
               IsSelectedOrHovered({TargetKind::kServer, slot, 0});
    }

    // Returns whether the server gets its labels first when not all of them fit.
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

    [[nodiscard]] std::vector<ShownLink> ShownLinks() const {
        if (!view_.Shows(raft::sim::ScreenPart::kLinks)) return {};
        const bool crowd = ring_.detail == DetailLevel::kSmall;
        std::vector<ShownLink> links;
        for (Slot a = 0; a < servers_.size(); ++a) {
            for (Slot b = a + 1; b < servers_.size(); ++b) {
                if (IsHidden(view_, NodeAt(a)) || IsHidden(view_, NodeAt(b))) continue;
                const bool cut = IsCut(a, b) || IsCut(b, a);
                const bool held = IsHeld(network_, NodeAt(a), NodeAt(b)) ||
                                  IsHeld(network_, NodeAt(b), NodeAt(a));
                std::string note = LinkNote(view_, NodeAt(a), NodeAt(b));
                const bool quiet = !cut && !held && note.empty();
                // A link between partitions is already represented by the partition line.
                const bool across = !parts_.empty() && parts_[a] != parts_[b];
                if (!IsSelectedOrHovered({TargetKind::kLink, a, b})) {
                    if (across || (crowd && quiet && !ShowsAllLinks(a) && !ShowsAllLinks(b)))
                        continue;
                }
                links.push_back({a, b, held, std::move(note)});
            }
        }
        return links;
    }

    void DrawLane(const Lane& lane, const Stroke& stroke) {
        lane.bend == 0 ? canvas_.Line(lane.from, lane.to, stroke)
                       : canvas_.Polyline(PointsOf(lane), stroke);
    }

    void DrawLink(const ShownLink& link) {
        const Target target{TargetKind::kLink, link.a, link.b};
        const bool small = ring_.detail == DetailLevel::kSmall;
        Stroke stroke{theme_.link, small ? theme_.thin * 0.6F : theme_.line};
        // A large cluster has over a thousand links, which must not merge into a solid area.
        if (small || (servers_.size() > 5 && ui_.theme == ThemeKind::kProjector))
            stroke.color = theme_.link.WithAlpha(0.5F);
        // The links that remain show who is on which side of a partition.
        if (!small && !parts_.empty()) stroke.color = theme_.ink_soft.WithAlpha(0.55F);
        if (IsCut(link.a, link.b) || IsCut(link.b, link.a))
            stroke.color = theme_.alarm.WithAlpha(0.5F);
        if (IsSelectedOrHovered(target)) stroke.width += theme_.line;
        if (ui_.selected == target) stroke.color = theme_.accent;
        DrawLane(LinkOf(ring_, link.a, link.b), stroke);
    }

    // Draws a cross at the middle of a cut link, or a pause icon if it holds messages.
    void DrawLinkSign(const ShownLink& link) {
        const Lane lane = LinkOf(ring_, link.a, link.b);
        const float sign = Clamp(ring_.node_radius * 0.36F, 5.0F, 20.0F);
        const Vec2 middle = PointOn(lane, 0.5F);
        const bool there = IsCut(link.a, link.b);
        const bool back = IsCut(link.b, link.a);
        if (there || back) {
            if (ring_.detail == DetailLevel::kSmall) return;
            if (there != back) DrawOneWay(lane, there, sign);
            canvas_.Disc(middle, sign * 0.9F, theme_.stage);
            DrawIcon(canvas_, Icon::kCross, middle, sign * 1.2F, theme_.alarm);
        } else if (link.held) {
            canvas_.Disc(middle, sign * 0.7F, theme_.stage);
            DrawIcon(canvas_, Icon::kPause, middle, sign * 0.8F, theme_.ink_soft);
        }
    }

    // Places the link's latency and loss on the link, avoiding the icon in its middle.
    void PlaceLinkNote(const ShownLink& link) {
        if (link.note.empty() || ring_.detail == DetailLevel::kSmall || view_.InLesson()) return;
        const RingLabel label{{{link.note, false, theme_.ink_soft}}};
        const Vec2 half = SizeOf(label) * 0.5F;
        const Lane lane = LinkOf(ring_, link.a, link.b);
        const bool sign = link.held || IsCut(link.a, link.b) || IsCut(link.b, link.a);
        for (const float fraction : {0.5F, 0.38F, 0.62F, 0.3F, 0.7F}) {
            const Vec2 at = PointOn(lane, fraction);
            if ((fraction != 0.5F || !sign) && placer_.TryAt({at - half, at + half}))
                return Add(label, Rect{at - half, at + half});
        }
        Add(label, placer_.Near(PointOn(lane, 0.5F), half * 2, ring_.node_radius));
    }

    // Draws an arrowhead in the direction that is cut.
    void DrawOneWay(const Lane& lane, bool there, float size) {
        const Vec2 tip = PointOn(lane, there ? 0.64F : 0.36F);
        const Vec2 from = PointOn(lane, there ? 0.64F - 0.05F : 0.36F + 0.05F);
        const Vec2 along = (tip - from) * (1 / std::max(Distance(from, tip), 1.0F));
        const Vec2 across = Vec2{-along.y, along.x} * (size * 0.55F);
        const Vec2 back = tip - along * size;
        canvas_.Polygon(std::array{tip, back + across, back - across}, theme_.alarm);
    }

    void DrawBarriers() {
        for (const PartitionLine& line : barriers_) {
            std::vector<Vec2> points = line.points;
            if (line.closed) points.push_back(points.front());
            canvas_.Polyline(points, {theme_.alarm.WithAlpha(0.13F), ring_.node_radius * 0.36F});
            canvas_.Polyline(points, {theme_.alarm, theme_.thick});
        }
    }

    void PlaceBarrierLabel() {
        // In a large cluster, leave the space to the server names outside the discs.
        if (barriers_.empty() || ring_.detail == DetailLevel::kSmall) return;
        RingLabel label{
            {{view_.Say(_("Partition", "a label on the dividing line")), true, theme_.alarm}},
            {theme_.alarm, theme_.thin}};
        // A group whose servers are not neighbors has several lines, which would suggest more
        // groups.
        const auto is_split = [&](const PartitionLine& line) {
            return std::ranges::count(barriers_, line.part, &PartitionLine::part) > 1;
        };
        if (ring_.detail == DetailLevel::kFull && std::ranges::any_of(barriers_, is_split))
            label.lines.push_back({GroupsText(view_, parts_)});
        // Prefer the ends of a line, where no messages stop.
        const std::vector<Vec2>& points = barriers_.front().points;
        for (const Vec2 at : {points.back(), points.front(), points[points.size() / 2]}) {
            if (const auto box = placer_.Near(at, SizeOf(label), ring_.node_radius * 0.7F))
                return Add(label, box);
        }
        Add(label, placer_.Near(points[points.size() / 2], SizeOf(label)));
    }

    // ---- Servers ----

    void DrawServers() {
        std::vector<ServerPlacement> places;
        for (Slot slot = 0; slot < servers_.size(); ++slot) {
            places.push_back({.center = ring_.nodes[slot],
                              .radius = ring_.node_radius,
                              .detail = ring_.detail,
                              .outward = ring_.outward[slot],
                              .named = ring_.detail != DetailLevel::kSmall});
        }
        if (ring_.detail == DetailLevel::kSmall) ChooseNames(places);
        for (Slot slot = 0; slot < places.size(); ++slot) {
            if (drag_.server != slot && !IsHidden(view_, NodeAt(slot)))
                DrawServer(view_, canvas_, servers_[slot], places[slot]);
        }
        // The dragged server is on top.
        if (drag_.server && *drag_.server < places.size()) {
            DrawServer(view_, canvas_, servers_[*drag_.server], places[*drag_.server]);
        }
    }

    // In a large cluster, shows the names that fit, starting with the most relevant servers.
    void ChooseNames(std::vector<ServerPlacement>& places) {
        std::vector<Rect> taken = placer_.taken();
        for (const Vec2 node : ring_.nodes) {
            taken.push_back(Rect{node, node}.Inset(-ring_.node_radius));
        }
        for (const bool first : {true, false}) {
            for (Slot slot = 0; slot < places.size(); ++slot) {
                if (IsProminent(slot) != first) continue;
                const Rect box = OuterNameRect(view_, canvas_, servers_[slot], places[slot]);
                places[slot].named =
                    box.min.x >= ring_.area.min.x && box.max.x <= ring_.area.max.x &&
                    std::none_of(taken.begin(), taken.end(),
                                 [&](const Rect& other) { return other.Overlaps(box); });
                if (!places[slot].named) continue;
                taken.push_back(box.Inset(-theme_.space.hair));
                placer_.Reserve(box);
            }
        }
    }

    // ---- Messages ----

    // Returns half the length of a message's marker.
    [[nodiscard]] float MessageSize() const {
        return std::max(ring_.node_radius * 0.2F,
                        ring_.detail == DetailLevel::kSmall ? 3.5F : 6.0F);
    }

    [[nodiscard]] Lane LaneOf(const ShownMessage& one) const {
        return views::LaneOf(ring_, SlotOf(view_.cluster, one.message->from),
                             SlotOf(view_.cluster, one.message->to));
    }

    [[nodiscard]] MessagePlacement PlaceOf(const ShownMessage& one) const {
        const Lane lane = LaneOf(one);
        Vec2 at = PositionOn(lane, one.progress);
        if (one.cut) {
            // The simulator drops the message when it is due. Until then it waits at the cut.
            const float short_of =
                1.6F * MessageSize() / std::max(Distance(lane.from, lane.to), 1.0F);
            const Vec2 stop =
                PointOn(lane, std::max(CutFraction(lane, barriers_) - short_of, 0.0F));
            if (Distance(lane.from, at) > Distance(lane.from, stop)) at = stop;
        }
        return {at, DirectionOn(lane, one.progress), MessageSize(), one.held, one.lost};
    }

    // Returns the message that shows its fields, or null.
    [[nodiscard]] const ShownMessage* DetailedMessage() const {
        const auto find = [&](const auto& test) -> const ShownMessage* {
            const auto found = std::ranges::find_if(shown_messages_, test);
            return found == shown_messages_.end() ? nullptr : &*found;
        };
        for (const Target& target : {ui_.hovered, ui_.selected}) {
            if (target.kind != TargetKind::kMessage) continue;
            if (const auto* one =
                    find([&](const auto& m) { return m.id == target.first && !m.gone; }))
                return one;
        }
        if (const auto* one = find([&](const ShownMessage& m) { return IsPointedAt(m); }))
            return one;
        if (focus_ == nullptr) return nullptr;
        const auto id = std::get<raft::sim::MessageEvent>(focus_->body).id;
        return find([&](const ShownMessage& m) { return m.id == id; });
    }

    [[nodiscard]] bool IsPointedAt(const ShownMessage& one) const {
        return !one.gone && view_.PointsAt({TargetKind::kMessage, one.id, 0});
    }

    // Draws the way that a message has come so far, to show its sender.
    void DrawPath(const ShownMessage& one) {
        Lane lane = LaneOf(one);
        lane = {lane.from, PlaceOf(one).at, lane.bend * one.progress * one.progress};
        const Slot from = SlotOf(view_.cluster, one.message->from);
        if (lane.bend == 0 && from < servers_.size())
            lane.from = lane.from - DirectionOn(LaneOf(one), 0) * (ring_.node_radius * 0.5F);
        DrawLane(lane, {theme_.Term(HueOf(one.message->term)).rim, theme_.line * 1.7F});
    }

    // Draws every marker, and places labels in order of importance for as long as they fit.
    void DrawMessages(const ShownMessage* detailed) {
        constexpr std::size_t kLabelsMost = 20;
        std::vector<std::pair<const ShownMessage*, MessagePlacement>> labeled;
        // One label is enough for all heartbeats, and one for all messages that wait at a cut.
        const ShownMessage* heartbeat = nullptr;
        const ShownMessage* blocked = nullptr;
        for (const ShownMessage& one : shown_messages_) {
            if (drag_.message == one.id) continue;
            const MessagePlacement position = PlaceOf(one);
            const Rect box = Rect{position.at, position.at}.Inset(-position.size);
            DrawMessage(canvas_, theme_, *one.message, position);
            view_.AnchorAt(box, raft::TypeOf(*one.message), one.message->from, one.message->to);
            if (IsPointedAt(one) || ui_.selected == Target{TargetKind::kMessage, one.id, 0})
                DrawSelection(canvas_, theme_, box.Inset(-position.size * 0.5F));
            if (heartbeat == nullptr && !one.gone && raft::IsHeartbeat(*one.message))
                heartbeat = &one;
            if (blocked == nullptr && one.cut && !one.gone && !IsRoutine(*one.message))
                blocked = &one;
            const bool wanted = !one.lost && (!one.cut || &one == blocked || &one == heartbeat) &&
                                ring_.detail != DetailLevel::kSmall &&
                                labeled.size() < kLabelsMost &&
                                (!IsRoutine(*one.message) || &one == heartbeat);
            if (&one != detailed && !wanted) continue;
            labeled.emplace(&one == detailed ? labeled.begin() : labeled.end(), &one, position);
            placer_.Reserve(box.Inset(position.size * 0.3F));
        }
        PlacedMessages& placed = view_.ViewState<PlacedMessages>();
        PlacedMessages before = std::exchange(placed, {});
        for (const auto& [one, position] : labeled)
            placed[one->id] = PlaceMessageLabel(*one, position, one == detailed, before[one->id]);
    }

    PlacedMessage PlaceMessageLabel(const ShownMessage& one, const MessagePlacement& position,
                                    bool detailed, const PlacedMessage& before) {
        RingLabel label = MessageLabel(view_, *one.message, one.raw, detailed);
        const Vec2 size = SizeOf(label);
        const Vec2 moved = position.at - before.at;
        const auto follow = [&](const Rect& box) { return Rect{box.min + moved, box.max + moved}; };
        const float gap = position.size + 3;
        const auto distance = [&](const Rect& box) {
            const Vec2 at = position.at;
            return Distance(at,
                            {Clamp(at.x, box.min.x, box.max.x), Clamp(at.y, box.min.y, box.max.y)});
        };
        std::optional<Rect> box = follow(detailed ? before.detailed : before.brief);
        const bool same_size = Distance(box->max - box->min, size) < 1;
        if (!same_size || distance(*box) > gap + 1 || !placer_.TryAt(*box))
            box = placer_.Beside(position.at, gap, position.along * -1, size);
        if (!box) box = placer_.Near(position.at, size, detailed ? 1e6F : 1.5F * ring_.node_radius);
        if (box && distance(*box) > gap + 1)
            canvas_.Line(position.at, box->center(), {theme_.ink_soft, theme_.thin});
        Add(std::move(label), box);
        // A hovered message keeps its brief label's place as a target, or the two would alternate.
        if (detailed) return {position.at, follow(before.brief), box.value_or(Rect{})};
        return {position.at, box.value_or(Rect{})};
    }

    // Draws the dragged message, marked if releasing it would drop it.
    void DrawPulled(const ShownMessage& one) {
        MessagePlacement position = PlaceOf(one);
        canvas_.Line(position.at, drag_.at, {theme_.ink_soft, theme_.thin});
        position.at = drag_.at;
        DrawMessage(canvas_, theme_, *one.message, position);
        if (!PulledOff()) return;
        DrawIcon(canvas_, Icon::kCross, drag_.at, position.size * 2.2F, theme_.alarm);
        DrawDropHint(_("Release to drop the message"));
    }

    [[nodiscard]] float WithinWidth(float x, float half) const {
        const float left = home_.area.min.x + half;
        return Clamp(x, left, std::max(home_.area.max.x - half, left));
    }

    // Draws a label beside the pointer that says what releasing would do.
    void DrawDropHint(const MsgId& words) {
        const char* const text = view_.Say(words);
        const TextStyle style{theme_.tooltip_ink, theme_.type.small, FontKind::kSemiBold,
                              Align::kCenter};
        const Vec2 half{canvas_.MeasureText(text, style).x / 2 + theme_.space.medium,
                        theme_.type.small * 0.85F};
        Vec2 at{WithinWidth(drag_.at.x, half.x), drag_.at.y - (half.y + 24 * theme_.scale)};
        if (at.y - half.y < home_.area.min.y) at.y = drag_.at.y + half.y + 30 * theme_.scale;
        canvas_.FillRect({at - half, at + half}, half.y, theme_.tooltip_fill);
        canvas_.Text(at, text, style);
    }

    const View& view_;
    const Theme& theme_;
    UiState& ui_;
    const Network& network_;
    const std::vector<raft::sim::Server>& servers_;
    Canvas& canvas_;
    RingDrag& drag_;
    const std::vector<std::size_t> parts_;
    const raft::sim::Event* const focus_;
    const std::vector<ShownMessage> shown_messages_;
    const RingLayout home_;  // The layout without the drag.
    RingLayout ring_;        // The layout with the dragged server under the pointer.
    const std::vector<PartitionLine> barriers_;
    const float font_;  // The font size of labels.
    LabelPlacer placer_{ring_};
    std::vector<std::pair<RingLabel, Rect>> labels_{};  // Placed, but not drawn yet.
    std::vector<ClientLine> client_lines_{};
};

}  // namespace

RingLayout RingOf(const View& view, const Rect& area, std::optional<Slot> dragged,
                  Vec2 dragged_to) {
    const std::vector<std::size_t> parts = PartsOf(view.cluster);
    // A projector's larger scale would only cost detail, since the area stays the same.
    const bool projector = view.ui.theme == ThemeKind::kProjector;
    return LayOutRing(area, view.cluster.servers().size(),
                      projector ? view.ui.scale : view.theme.scale,
                      {view.InLesson() ? Arrangement::kRing : view.ui.arrangement, view.ui.places,
                       parts, projector, dragged, dragged_to});
}

void DrawBugBanner(const View& view, Canvas& canvas, const Rect& room) {
    constexpr float kTilt = 0.14F;  // In radians, counterclockwise.
    const Theme& theme = view.theme;
    const std::string bugs = InjectedBugs(view);
    if (bugs.empty() || room.width() <= 0) return;
    const std::string text = view.translator.Say(_("Bug injected: {bugs}"), {{"bugs", bugs}});
    const float margin = theme.space.small;
    TextStyle style{theme.stamp, theme.type.title, FontKind::kSemiBold, Align::kCenter};
    const auto width = [&] { return canvas.MeasureText(text, style).x + 2 * margin; };
    while (style.size > theme.type.tiny &&
           (width() > room.width() || style.size * 1.3F > room.height()))
        style.size = std::max(style.size - theme.scale, theme.type.tiny);
    const std::string shown = Ellipsize(canvas, text, style, room.width() - 2 * margin);
    const Vec2 half{canvas.MeasureText(shown, style).x / 2 + margin,
                    std::min(style.size * 0.65F, room.height() / 2)};
    const Vec2 at{room.max.x - half.x, room.center().y};
    // Tilt it like a stamp, as far as the height allows.
    const float rise = std::max(room.height() / 2 - half.y, 0.0F);
    canvas.BeginRotation(at, -std::min(std::atan2(rise, half.x), kTilt) / (2 * kPi));
    FramedRect(canvas, {at - half, at + half}, theme.radius_small, theme.stage.WithAlpha(0.9F),
               {theme.stamp, theme.line});
    canvas.Text(at, shown, style);
    canvas.EndRotation();
}

void DrawRing(const View& view, const Rect& area) {
    BeginPanel("###stage", area, view.theme.stage);
    ImguiCanvas canvas = WindowCanvas(view);
    Ring ring(view, canvas, area);
    if (view.InLesson()) view.ViewState<LessonLayout>().servers = ring.home().nodes;
    ring.PlaceCorners();
    InvisibleButtonAt("###ring", area);
    ring.HandlePointer();
    ring.Draw();
    EndPanel();
}

}  // namespace render::views
