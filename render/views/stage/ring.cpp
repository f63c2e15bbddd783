// The ring view: servers, links and messages in flight, and their mouse interaction.
#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <string>
#include <variant>

#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/fault_commands.h"
#include "raft/sim/script/message_commands.h"
#include "raft/sim/script/script.h"
#include "render/views/cluster_display.h"
#include "render/views/course/lesson.h"
#include "render/views/layout.h"
#include "render/views/panels/why_not_card.h"
#include "render/views/stage/ring_layout.h"
#include "render/views/views.h"

namespace render::views {

namespace {

using raft::NodeId;
using raft::sim::Network;

constexpr float kDragStart = 6;
// A message dragged this many times its size off its path is dropped on release.
constexpr float kOffTheWay = 3.5F;

// The state of a mouse drag.
struct RingDrag {
    Target pressed{};                               // The item under the button press.
    std::optional<Slot> server{};                   // The dragged server, if any.
    std::optional<raft::sim::MessageId> message{};  // The dragged message, if any.
    Vec2 at{};                                      // The pointer position.
};

// A message in flight, or one that was just lost.
struct ShownMessage {
    const raft::Message* message = nullptr;
    raft::sim::MessageId id = 0;
    float progress = 0;  // Fraction of its path, linear in time.
    bool held = false;
    std::optional<float> lost{};  // If lost: fade-out progress in [0, 1].
};

// Returns each slot's partition id (its connected component); empty if there is only one.
std::vector<std::size_t> PartsOf(const raft::sim::Cluster& cluster) {
    const Network& network = cluster.network();
    if (network.cuts().empty()) return {};
    const std::size_t count = cluster.servers().size();
    // Start with singletons, and merge two partitions under the lower id unless their link is cut
    // in both directions.
    std::vector<std::size_t> part(count);
    std::iota(part.begin(), part.end(), std::size_t{0});
    for (std::size_t a = 0; a < count; ++a) {
        for (std::size_t b = a + 1; b < count; ++b) {
            const bool apart =
                network.IsCut(NodeAt(a), NodeAt(b)) && network.IsCut(NodeAt(b), NodeAt(a));
            if (apart || part[a] == part[b]) continue;
            const auto [low, high] = std::minmax(part[a], part[b]);
            std::replace(part.begin(), part.end(), std::size_t{high}, std::size_t{low});
        }
    }
    const bool whole = std::all_of(part.begin(), part.end(), [](std::size_t p) { return p == 0; });
    return whole ? std::vector<std::size_t>{} : part;
}

float ProgressOf(Micros from, Micros to, Micros now) {
    if (to <= from) return 1;
    return Clamp(static_cast<float>(now - from) / static_cast<float>(to - from), 0.0F, 1.0F);
}

// Returns the messages to draw, from back to front.
std::vector<ShownMessage> ShownMessagesOf(const View& view) {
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
        one.held = flight->held || flight->waits;
        if (one.held) {
            const int before = waiting[{flight->message.from, flight->message.to}]++;
            one.progress = std::min(kWaitsFrom + kWaitsStep * static_cast<float>(before), kWaitsTo);
        } else {
            one.progress = ProgressOf(flight->sent_at, flight->due_at, now);
        }
        all.push_back(one);
    }
    const Micros fade = std::max<Micros>(kFadeMs * view.app_state.speed, 1);
    for (const raft::sim::LostMessage& death : view.app_state.story.lost_messages()) {
        if (now - death.at > fade) continue;
        const auto& event = death.message;
        const float at =
            event.due_at ? ProgressOf(event.sent_at, *event.due_at, death.at) : kWaitsFrom;
        // Stop short of the receiver, where the cross could be mistaken for the server's own.
        all.push_back({.message = &event.message,
                       .id = event.id,
                       .progress = Clamp(at, 0.1F, 0.72F),
                       .lost = ProgressOf(death.at, death.at + fade, now)});
    }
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
            note = view.translator.Say(_("loss {share}"),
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

// Returns the bounds of a server, including its rings and labels.
Rect AroundServer(const Theme& theme, const RingLayout& ring, Slot slot) {
    const float name = ring.detail == DetailLevel::kSmall ? theme.type.tiny * 2 : 0;
    const Vec2 at = ring.nodes[slot];
    Rect around = Rect{at, at}.Inset(-(ring.node_radius * 1.4F + name));
    if (ring.detail == DetailLevel::kFull) {
        around.min.x = std::min(around.min.x, at.x - 62 * theme.scale);
        around.max.x = std::max(around.max.x, at.x + 62 * theme.scale);
        around.max.y += 46 * theme.scale + (slot % 2 == 1 ? ring.caption_drop : 0);
    }
    return around;
}

// ---- The banner for injected bugs, which also appears in exports ----

class Stamp {
  public:
    Stamp(const View& view, Canvas& canvas) : theme_(view.theme), canvas_(canvas) {
        constexpr std::size_t kNamed = 3;
        const std::vector<raft::Bug> bugs = view.cluster.options().node.bugs.List();
        if (bugs.empty()) return;
        title_ = view.translator.Say(_("RULE BROKEN"));
        rules_ = raft::sim::BugNames(std::span(bugs).first(std::min(bugs.size(), kNamed)), " · ");
        if (bugs.size() <= kNamed) return;
        rules_ += " " + view.translator.Say(_("and {n} more", "rules"),
                                            {{"n", std::to_string(bugs.size() - kNamed)}});
    }

    // Draws it in a corner of the ring's area where it hides no server, or else in `strip`.
    void DrawOn(const RingLayout& ring, const Rect& strip) {
        if (title_.empty()) return;
        const Rect room = ring.area.Inset(theme_.space.small);
        for (const float factor : {1.0F, 0.86F, 0.74F}) {
            const TextStyle title =
                Style(std::max(theme_.type.title * 1.15F * factor, theme_.type.small));
            const TextStyle rules = Style(std::max(theme_.type.body * factor, theme_.type.tiny));
            const float wide = std::max(canvas_.MeasureText(title_, title).x,
                                        canvas_.MeasureText(rules_, rules).x);
            const Vec2 half{wide / 2 + theme_.space.medium,
                            (title.size + rules.size) / 2 + theme_.space.tight};
            // Half the size of its bounding box after rotation.
            const Vec2 turned{half.x * std::cos(kAngle) + half.y * std::sin(kAngle),
                              half.y * std::cos(kAngle) + half.x * std::sin(kAngle)};
            const Rect corners{room.min + turned, room.max - turned};
            for (const Vec2 at : {Vec2{corners.max.x, corners.min.y}, corners.max,
                                  Vec2{corners.min.x, corners.max.y}, corners.min}) {
                const Rect box{at - turned, at + turned};
                const bool inside = box.min.x >= ring.area.min.x && box.max.x <= ring.area.max.x &&
                                    box.min.y >= ring.area.min.y && box.max.y <= ring.area.max.y;
                if (inside && !Hides(ring, box)) return DrawAt(at, half, title, rules);
            }
        }
        DrawIn(strip);
    }

    // Draws it on one line at the right end of `room`, as large as fits.
    void DrawIn(const Rect& room) {
        if (title_.empty() || room.width() <= 0) return;
        const std::string text = title_ + ": " + rules_;
        const float margin = theme_.space.small;
        TextStyle style = Style(theme_.type.title);
        const auto wide = [&] { return canvas_.MeasureText(text, style).x + 2 * margin; };
        while (style.size > theme_.type.tiny &&
               (wide() > room.width() || style.size * 1.3F > room.height())) {
            style.size = std::max(style.size - theme_.scale, theme_.type.tiny);
        }
        const std::string shown = Ellipsize(canvas_, text, style, room.width() - 2 * margin);
        const Vec2 half{canvas_.MeasureText(shown, style).x / 2 + margin,
                        std::min(style.size * 0.65F, room.height() / 2)};
        const Vec2 at{room.max.x - half.x, room.center().y};
        // Tilt it as far as the height allows.
        const float rise = std::max(room.height() / 2 - half.y, 0.0F);
        const float angle = std::min(std::atan2(rise, half.x), kAngle);
        canvas_.BeginRotation(at, -angle / (2 * kPi));
        FramedRect(canvas_, {at - half, at + half}, theme_.radius_small,
                   theme_.stage.WithAlpha(0.9F), {theme_.stamp, theme_.line});
        canvas_.Text(at, shown, style);
        canvas_.EndRotation();
    }

  private:
    static constexpr float kTurn = -0.022F;  // Eight degrees counterclockwise.
    static constexpr float kAngle = -kTurn * 2 * kPi;

    [[nodiscard]] TextStyle Style(float size) const {
        return {theme_.stamp, size, FontKind::kSemiBold, Align::kCenter};
    }

    // Returns whether `box` would cover a server, its rings or its labels.
    [[nodiscard]] bool Hides(const RingLayout& ring, const Rect& box) const {
        for (Slot slot = 0; slot < ring.nodes.size(); ++slot) {
            if (AroundServer(theme_, ring, slot).Overlaps(box)) return true;
        }
        return false;
    }

    void DrawAt(Vec2 at, Vec2 half, const TextStyle& title, const TextStyle& rules) {
        canvas_.BeginRotation(at, kTurn);
        const Rect frame{at - half, at + half};
        FramedRect(canvas_, frame, theme_.radius, theme_.stage.WithAlpha(0.9F),
                   {theme_.stamp, theme_.thick * 0.8F});
        canvas_.StrokeRect(frame.Inset(theme_.thick * 1.4F), theme_.radius_small,
                           {theme_.stamp, theme_.thin});
        const float top = at.y - (title.size + rules.size) / 2;
        canvas_.Text({at.x, top + title.size / 2}, title_, title);
        canvas_.Text({at.x, top + title.size + rules.size / 2}, rules_, rules);
        canvas_.EndRotation();
    }

    const Theme& theme_;
    Canvas& canvas_;
    std::string title_{};  // Empty if no bug is injected.
    std::string rules_{};  // "count-old-terms"
};

// ---- The legend, drawn with the same functions as the ring ----

struct Sample {
    MsgId name{};
    std::variant<ServerFace, raft::Message> thing{};
    bool held = false;
    std::optional<float> lost{};
};

std::array<Sample, 10> LegendSamples() {
    const auto message = [](raft::MessageBody body) {
        return raft::Message{.term = 1, .body = std::move(body)};
    };
    const raft::Entries one(std::vector<raft::Entry>{{.term = 1}});
    const raft::Entries two(std::vector<raft::Entry>{{.term = 1}, {.term = 2}});
    return {{
        {_("vote request"), message(raft::RequestVote{})},
        {_("vote reply"), message(raft::RequestVoteReply{.vote_granted = true})},
        {_("entries"), message(raft::AppendEntries{.entries = two})},
        {_("reply"), message(raft::AppendEntriesReply{.success = true, .match_index = 1})},
        {_("held"), message(raft::AppendEntries{}), true},
        {_("heartbeat"), message(raft::AppendEntries{})},
        {_("candidate"), ServerFace{.role = DisplayRole::kCandidate}},
        {_("leader"), ServerFace{.role = DisplayRole::kLeader}},
        {_("timer"), ServerFace{.timer = 0.7F}},
        {_("lost"), message(raft::AppendEntries{.entries = one}), false, 0.0F},
    }};
}

void DrawLegend(const View& view, Canvas& canvas, const Rect& area) {
    constexpr std::size_t kColumns = 5;
    constexpr float kBeforeText = 34;
    const Theme& theme = view.theme;
    const float s = theme.scale;
    const std::array<Sample, 10> samples = LegendSamples();
    canvas.Line(area.min, {area.max.x, area.min.y}, {theme.border, theme.thin});
    // Each column is as wide as its longest label; spare width goes between the columns.
    const TextStyle style{theme.ink_soft, theme.type.tiny};
    std::array<float, kColumns> widths{};
    for (std::size_t i = 0; i < samples.size(); ++i) {
        float& width = widths.at(i % kColumns);
        const float word = canvas.MeasureText(view.translator.Say(samples.at(i).name), style).x;
        width = std::max(width, kBeforeText * s + word);
    }
    const float all = std::accumulate(widths.begin(), widths.end(), 0.0F);
    const float gap = std::max((area.width() - all) / (kColumns + 1), 0.0F);
    const std::size_t rows = samples.size() / kColumns;
    const float row = area.height() / static_cast<float>(rows);
    Vec2 at;
    for (std::size_t i = 0; i < samples.size(); ++i) {
        const std::size_t column = i % kColumns;
        const std::size_t row_index = i / kColumns;
        if (column == 0) at = {area.min.x + gap, area.min.y + row * static_cast<float>(row_index)};
        const Sample& sample = samples.at(i);
        const Rect box{at, at + Vec2{widths.at(column), row}};
        const Vec2 middle{at.x + 15 * s, box.center().y};
        if (const auto* face = std::get_if<ServerFace>(&sample.thing)) {
            DrawServerFace(canvas, theme, *face, middle, 9 * s, DetailLevel::kSmall);
        } else {
            DrawMessage(canvas, theme, std::get<raft::Message>(sample.thing),
                        {.at = middle,
                         .size = 7.5F * s,
                         .detail = DetailLevel::kCompact,
                         .held = sample.held,
                         .lost = sample.lost});
        }
        canvas.Text({at.x + kBeforeText * s, middle.y}, view.translator.Say(sample.name), style);
        GlossaryTooltip(view, box, view.Say(sample.name));
        at.x += widths.at(column) + gap;
    }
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
          shown_messages_(ShownMessagesOf(view)),
          home_(RingOf(view, area)),
          ring_(home_) {}

    [[nodiscard]] const RingLayout& home() const { return home_; }

    // Handles the pointer for the last ImGui item, which covers the ring. Dragging a server moves
    // it, dragging a message pulls it off its path, and any other drag cuts links.
    void HandlePointer() {
        const Vec2 pointer = FromImgui(ImGui::GetIO().MousePos);
        if (view_.InLesson()) return HandleReader(pointer);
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
        if (active && ImGui::IsMouseDragging(ImGuiMouseButton_Left, kDragStart)) {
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
            ring_ =
                LayOutRing(home_.area, servers_.size(), theme_.scale,
                           {ui_.arrangement, ui_.places, parts_, false, drag_.server, drag_.at});
        }
        const float s = theme_.scale;
        DrawSites();
        DrawLinks();
        if (ui_.cut) {
            for (const auto& [a, b] : LinksAcross(ring_, *ui_.cut)) {
                canvas_.Polyline(PointsOf(LinkOf(ring_, a, b)),
                                 {theme_.alarm.WithAlpha(0.45F), theme_.line * 1.4F});
            }
        }
        DrawPartition();
        DrawServers();
        for (const ShownMessage& one : shown_messages_) {
            if (drag_.message == one.id) continue;
            raft::Message message = *one.message;
            MessagePlacement position = PlaceOf(one);
            if (!view_.Shows(raft::sim::ScreenPart::kTerms)) {
                message.term = 1;
                // Hide the entries' labels, which are terms.
                const auto* const append = std::get_if<raft::AppendEntries>(&message.body);
                if (append != nullptr && !append->entries.empty())
                    position.detail = DetailLevel::kSmall;
            }
            DrawMessage(canvas_, theme_, message, position);
            view_.AnchorAt(Rect{position.at, position.at}.Inset(-position.size),
                           raft::TypeOf(message), message.from, message.to);
        }
        if (ui_.cut) {
            canvas_.Line(ui_.cut->from, ui_.cut->to,
                         {theme_.alarm, theme_.line * 1.4F, 8 * s, 5 * s});
            DrawIcon(canvas_, Icon::kScissors, ui_.cut->to + Vec2{0, -16 * s}, 16 * s,
                     theme_.alarm);
        }
        if (const ShownMessage* one = Pulled()) DrawPulled(*one);
        if (NewPart()) DrawDropHint(_("let go: to this side"));
    }

  private:
    // In a lesson, a click answers a question or opens the context menu.
    void HandleReader(Vec2 pointer) {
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
            if (!one->lost && Distance(PositionOn(LaneOf(*one), one->progress), p) <= reach) {
                return {TargetKind::kMessage, one->id, 0};
            }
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
            [&](const ShownMessage& one) { return drag_.message == one.id && !one.lost; });
        return found == shown_messages_.end() ? nullptr : &*found;
    }

    // Returns whether releasing the dragged message would drop it.
    [[nodiscard]] bool PulledOff() const {
        const ShownMessage* one = Pulled();
        return one != nullptr &&
               DistanceTo(LaneOf(*one), drag_.at) > std::max(MessageSize() * kOffTheWay, 24.0F);
    }

    // Draws the backgrounds and names of the two sites.
    void DrawSites() {
        const std::array names{_("site A"), _("site B")};
        for (std::size_t i = 0; i < std::min(ring_.sites.size(), names.size()); ++i) {
            const Rect& site = ring_.sites[i];
            FramedRect(canvas_, site, theme_.radius_large, theme_.track.WithAlpha(0.45F),
                       {theme_.border, theme_.thin});
            // Put the names at the outer edges, since the partition label goes between them.
            const bool left = i == 0;
            const float margin = theme_.space.medium;
            canvas_.Text(
                {left ? site.min.x + margin : site.max.x - margin, site.min.y + theme_.type.tiny},
                view_.Say(names.at(i)),
                {theme_.ink_soft, theme_.type.tiny, FontKind::kRegular,
                 left ? Align::kLeft : Align::kRight});
        }
    }

    [[nodiscard]] bool IsCut(Slot from, Slot to) const {
        return network_.IsCut(NodeAt(from), NodeAt(to));
    }

    [[nodiscard]] bool IsLookedAt(const Target& target) const {
        return ui_.selected == target || ui_.hovered == target;
    }

    // Returns whether the server's links are drawn even in a large cluster, where most are hidden.
    [[nodiscard]] bool Speaks(Slot slot) const {
        return DisplayRoleOf(servers_[slot]) == DisplayRole::kLeader ||
               IsLookedAt({TargetKind::kServer, slot, 0});
    }

    struct ShownLink {
        Slot a = 0;
        Slot b = 0;
        bool held = false;
        std::string note{};
    };

    [[nodiscard]] std::vector<ShownLink> ShownLinks() const {
        constexpr std::size_t kManyCuts = 9;
        const bool crowd = ring_.detail == DetailLevel::kSmall;
        std::vector<ShownLink> links;
        for (Slot a = 0; a < servers_.size(); ++a) {
            for (Slot b = a + 1; b < servers_.size(); ++b) {
                const bool cut = IsCut(a, b) || IsCut(b, a);
                const bool held = IsHeld(network_, NodeAt(a), NodeAt(b)) ||
                                  IsHeld(network_, NodeAt(b), NodeAt(a));
                std::string note = LinkNote(view_, NodeAt(a), NodeAt(b));
                const bool quiet = !cut && !held && note.empty();
                // A link between partitions is already represented by the partition line.
                const bool told =
                    IsCut(a, b) && IsCut(b, a) && !parts_.empty() && parts_[a] != parts_[b];
                if (!IsLookedAt({TargetKind::kLink, a, b})) {
                    if (crowd && (quiet || told) && !Speaks(a) && !Speaks(b)) continue;
                    if (servers_.size() > kManyCuts && told) continue;
                }
                links.push_back({a, b, held, std::move(note)});
            }
        }
        return links;
    }

    // Draws all lines before any icon or label, so that no line crosses one.
    void DrawLinks() {
        if (!view_.Shows(raft::sim::ScreenPart::kLinks)) return;
        const std::vector<ShownLink> links = ShownLinks();
        for (const ShownLink& link : links) DrawLink(link);
        for (const ShownLink& link : links) DrawLinkSign(link);
        std::vector<Rect> taken;
        for (Slot slot = 0; slot < servers_.size(); ++slot) {
            const Vec2 at = ring_.nodes[slot];
            const Rect disc = Rect{at, at}.Inset(-ring_.node_radius * 1.25F);
            const Rect all = AroundServer(theme_, ring_, slot);
            taken.push_back(disc);
            taken.push_back({{all.min.x, disc.max.y}, all.max});  // Its labels.
        }
        for (const ShownLink& link : links) DrawLinkNote(link, taken);
    }

    // Gray if healthy, dashed if it holds messages, red and dotted if cut.
    void DrawLink(const ShownLink& link) {
        const auto& [a, b, held, note] = link;
        const Lane lane = LinkOf(ring_, a, b);
        const Target target{TargetKind::kLink, a, b};
        const bool selected = ui_.selected == target;
        const bool small = ring_.detail == DetailLevel::kSmall;
        const auto line = [&](const Stroke& stroke) {
            lane.bend == 0 ? canvas_.Line(lane.from, lane.to, stroke)
                           : canvas_.Polyline(PointsOf(lane), stroke);
        };
        const float width = (small ? theme_.thin * 0.6F : theme_.line * 1.2F) +
                            (IsLookedAt(target) ? theme_.line : 0);
        const float unit = std::max(theme_.line * 1.4F, width);
        if (IsCut(a, b) || IsCut(b, a)) {
            const bool both = IsCut(a, b) && IsCut(b, a);
            if (selected) line({theme_.accent.WithAlpha(0.4F), width + theme_.thick});
            line({theme_.alarm.WithAlpha(both ? 0.45F : 0.75F), unit, unit, unit * 2.6F});
        } else if (held) {
            line({selected ? theme_.accent : theme_.ink_soft, width, unit * 4, unit * 3});
        } else {
            // A large cluster has over a thousand links, which must not merge into a solid area.
            const Color usual = small ? theme_.link.WithAlpha(0.5F) : theme_.link;
            line({selected                ? theme_.accent
                  : ui_.hovered == target ? theme_.ink_soft
                                          : usual,
                  width});
        }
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
            canvas_.Disc(middle, sign * 0.62F, theme_.stage);
            DrawIcon(canvas_, Icon::kCross, middle, sign * 0.85F, theme_.alarm);
        } else if (link.held) {
            canvas_.Disc(middle, sign * 0.7F, theme_.stage);
            DrawIcon(canvas_, Icon::kPause, middle, sign * 0.8F, theme_.ink_soft);
        }
    }

    // Draws the link's latency and loss where they hide the least.
    void DrawLinkNote(const ShownLink& link, std::vector<Rect>& taken) {
        if (link.note.empty() || ring_.detail == DetailLevel::kSmall || view_.InLesson()) return;
        const TextStyle style{theme_.ink_soft, theme_.type.tiny, FontKind::kRegular,
                              Align::kCenter};
        const Vec2 half =
            canvas_.MeasureText(link.note, style) * 0.5F + Vec2{theme_.space.tight, 0};
        const Lane lane = LinkOf(ring_, link.a, link.b);
        const auto box_at = [&](float fraction) {
            const Vec2 at = PointOn(lane, fraction);
            return Rect{at - half, at + half};
        };
        // The area of other labels that it would cover.
        const auto hides = [&](float fraction) {
            const Rect box = box_at(fraction);
            float area = 0;
            for (const Rect& other : taken) {
                const float wide =
                    std::min(box.max.x, other.max.x) - std::max(box.min.x, other.min.x);
                const float tall =
                    std::min(box.max.y, other.max.y) - std::max(box.min.y, other.min.y);
                area += std::max(wide, 0.0F) * std::max(tall, 0.0F);
            }
            return area;
        };
        // Avoid the middle if there is an icon.
        const bool sign = link.held || IsCut(link.a, link.b) || IsCut(link.b, link.a);
        constexpr std::array kShares{0.38F, 0.62F, 0.3F, 0.7F, 0.24F, 0.76F, 0.5F, 0.45F, 0.55F};
        const Rect box =
            box_at(*std::min_element(kShares.begin(), kShares.end() - (sign ? 3 : 0),
                                     [&](float a, float b) { return hides(a) < hides(b); }));
        taken.push_back(box);
        canvas_.FillRect(box, theme_.radius_small, theme_.stage);
        canvas_.Text(box.center(), link.note, style);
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

    void DrawPartition() {
        if (view_.InLesson()) return;  // Lessons show only the cut links.
        const std::vector<PartitionLine> lines = PartitionLines(home_, parts_);
        if (lines.empty()) return;
        Vec2 top = lines.front().points.front();
        for (const PartitionLine& line : lines) {
            std::vector<Vec2> points = line.points;
            if (line.closed) points.push_back(points.front());
            canvas_.Polyline(points, {theme_.alarm.WithAlpha(0.75F), theme_.line, 7 * theme_.scale,
                                      5 * theme_.scale});
            // The label goes at an end of an open line, or at the top of a closed one.
            for (const Vec2 p : line.points) {
                const bool end = p == line.points.front() || p == line.points.back();
                if ((line.closed || end) && p.y < top.y) top = p;
            }
        }
        // Leave the space to the server names outside the discs.
        if (ring_.detail == DetailLevel::kSmall) return;
        const TextStyle style{theme_.alarm, theme_.type.tiny, FontKind::kSemiBold, Align::kCenter};
        const char* const name = view_.Say(_("partition"));
        const Vec2 half{canvas_.MeasureText(name, style).x / 2 + theme_.space.small,
                        style.size * 0.72F};
        const Vec2 at{WithinWidth(top.x, half.x), std::max(top.y, home_.area.min.y + half.y)};
        canvas_.FillRect({at - half, at + half}, half.y, theme_.alarm_soft);
        canvas_.Text(at, name, style);
    }

    [[nodiscard]] float WithinWidth(float x, float half) const {
        const float left = home_.area.min.x + half;
        return Clamp(x, left, std::max(home_.area.max.x - half, left));
    }

    void DrawServers() {
        std::vector<ServerPlacement> places;
        for (Slot slot = 0; slot < servers_.size(); ++slot) {
            places.push_back({.center = ring_.nodes[slot],
                              .radius = ring_.node_radius,
                              .detail = ring_.detail,
                              .outward = ring_.outward[slot],
                              .named = ring_.detail != DetailLevel::kSmall,
                              .caption_drop = slot % 2 == 1 ? ring_.caption_drop : 0});
        }
        if (ring_.detail == DetailLevel::kFull) NarrowCaptions(places);
        if (ring_.detail == DetailLevel::kSmall) ChooseNames(places);
        for (Slot slot = 0; slot < places.size(); ++slot) {
            if (drag_.server != slot) DrawServer(view_, canvas_, servers_[slot], places[slot]);
        }
        // The dragged server is on top.
        if (drag_.server && *drag_.server < places.size()) {
            DrawServer(view_, canvas_, servers_[*drag_.server], places[*drag_.server]);
        }
    }

    // Limits caption widths so that neighbors at the same height do not touch.
    void NarrowCaptions(std::vector<ServerPlacement>& places) const {
        const float row = 2.6F * theme_.type.small;
        for (ServerPlacement& one : places) {
            for (const ServerPlacement& other : places) {
                const float below = one.center.y + one.caption_drop;
                if (&one == &other ||
                    std::abs(below - (other.center.y + other.caption_drop)) > row) {
                    continue;
                }
                const float apart = std::abs(one.center.x - other.center.x) - theme_.space.tight;
                // Narrowing cannot help servers that overlap.
                if (apart > 2 * one.radius) one.caption_width = std::min(one.caption_width, apart);
            }
            const float side =
                std::min(one.center.x - ring_.area.min.x, ring_.area.max.x - one.center.x);
            one.caption_width = std::min(one.caption_width, std::max(2 * side, 2 * one.radius));
        }
    }

    // In a large cluster, shows the names that fit, starting with the most relevant servers.
    void ChooseNames(std::vector<ServerPlacement>& places) const {
        std::vector<Rect> taken;
        for (const Vec2 node : ring_.nodes) {
            taken.push_back(Rect{node, node}.Inset(-ring_.node_radius));
        }
        const auto matters = [&](Slot slot) {
            return Speaks(slot) || DisplayRoleOf(servers_[slot]) == DisplayRole::kCandidate ||
                   IsViolating(view_.cluster, servers_[slot].id());
        };
        for (const bool first : {true, false}) {
            for (Slot slot = 0; slot < places.size(); ++slot) {
                if (matters(slot) != first) continue;
                const Rect box = OuterNameRect(view_, canvas_, servers_[slot], places[slot]);
                places[slot].named =
                    std::none_of(taken.begin(), taken.end(),
                                 [&](const Rect& other) { return other.Overlaps(box); });
                if (places[slot].named) taken.push_back(box.Inset(-theme_.space.hair));
            }
        }
    }

    // Returns half the height of a message's shape.
    [[nodiscard]] float MessageSize() const {
        return Clamp(ring_.node_radius * 0.25F, ring_.detail == DetailLevel::kSmall ? 3.0F : 6.0F,
                     std::max(ring_.node_radius * 0.5F, 3.0F));
    }

    [[nodiscard]] Lane LaneOf(const ShownMessage& one) const {
        return views::LaneOf(ring_, SlotOf(view_.cluster, one.message->from),
                             SlotOf(view_.cluster, one.message->to));
    }

    [[nodiscard]] MessagePlacement PlaceOf(const ShownMessage& one) const {
        const Lane lane = LaneOf(one);
        const Target target{TargetKind::kMessage, one.id, 0};
        return {.at = PositionOn(lane, one.progress),
                .along = DirectionOn(lane, one.progress),
                .size = MessageSize(),
                .detail = ring_.detail,
                .selected = ui_.selected == target || view_.PointsAt(target),
                .hovered = ui_.hovered == target,
                .held = one.held,
                .lost = one.lost};
    }

    // Draws the dragged message, marked if releasing it would drop it.
    void DrawPulled(const ShownMessage& one) {
        MessagePlacement position = PlaceOf(one);
        canvas_.Line(position.at, drag_.at,
                     {theme_.ink_soft, theme_.line, 4 * theme_.scale, 4 * theme_.scale});
        position.at = drag_.at;
        position.hovered = true;
        DrawMessage(canvas_, theme_, *one.message, position);
        if (!PulledOff()) return;
        DrawIcon(canvas_, Icon::kCross, drag_.at, position.size * 2.2F, theme_.alarm);
        DrawDropHint(_("let go: drop it"));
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
    const std::vector<ShownMessage> shown_messages_;
    const RingLayout home_;  // The layout without the drag.
    RingLayout ring_;        // The layout with the dragged server under the pointer.
};

// Returns the number of messages in flight, and whether clock or delivery are manual.
std::string RingStatus(const View& view) {
    if (view.cluster.recorded()) return view.Say(_("a recording: only what the logs say"));
    const raft::sim::ClusterOptions& options = view.cluster.options();
    const auto by_hand = [&](raft::sim::DriveMode drive, const MsgId& words) {
        return drive == raft::sim::DriveMode::kManual ? view.translator.Say(words) : std::string();
    };
    return view.translator.Count(view.cluster.network().size(), _("{n} message in flight"),
                                 _("{n} messages in flight")) +
           by_hand(options.clock, _(", clock by hand")) +
           by_hand(options.delivery, _(", delivery by hand"));
}

// Draws the link that resets a custom arrangement.
void DrawWayBack(const View& view, Canvas& canvas, const Rect& stage) {
    const Theme& theme = view.theme;
    const TextStyle style{theme.accent, theme.type.small, FontKind::kSemiBold};
    const char* const text = view.Say(_("back to a ring"));
    const Vec2 at{stage.max.x - theme.space.medium - canvas.MeasureText(text, style).x,
                  stage.min.y + 18 * theme.scale};
    if (TextLink(view, "###as-ring", text, at, style).clicked) {
        view.ui.arrangement = Arrangement::kRing;
        view.ui.places.clear();
    }
    TooltipForLastItem(
        view, view.Say(_("The servers stand where you put them; put them on a ring again")));
}

// Draws the current notice across the top of the stage.
void DrawNotice(const View& view, Canvas& canvas, const Rect& stage) {
    const Theme& theme = view.theme;
    const Tone tone = view.app_state.notice.tone;
    const std::string text = view.translator.Say(view.app_state.notice.text);
    const bool plain = tone == Tone::kPlain || tone == Tone::kNotable;
    const bool bad = tone == Tone::kBad;
    const Color ink = plain ? theme.ink : bad ? theme.alarm : theme.good;
    const Color fill = plain ? theme.raised : bad ? theme.alarm_soft : theme.good_soft;
    const float margin = theme.space.medium;
    const float width = stage.width() - 4 * margin;
    const float tall = WrappedHeight(view, text, FontKind::kSemiBold, theme.type.small, width);
    const float top = stage.min.y + theme.space.small;
    const Rect box{{stage.min.x + margin, top},
                   {stage.max.x - margin, top + tall + 2 * theme.space.tight}};
    FramedRect(canvas, box, theme.radius, fill,
               {plain ? theme.border : ink.WithAlpha(0.4F), theme.thin});
    DrawWrappedText(view, box.min + Vec2{margin, theme.space.tight}, text, FontKind::kSemiBold,
                    theme.type.small, ink, width);
}

// Returns the center y of the text line below the ring, kept inside a low stage.
float BelowRing(const Theme& theme, const StageLayout& layout) {
    return std::min(layout.ring.max.y + 15 * theme.scale,
                    layout.stage.max.y - 0.6F * theme.type.small);
}

// Draws the last command below the ring, and the notice or the status line above it.
void DrawRingWords(const View& view, Canvas& canvas, const StageLayout& layout) {
    const Theme& theme = view.theme;
    const Rect& stage = layout.stage;
    const float margin = theme.space.medium;
    const TextStyle soft{theme.ink_soft, theme.type.small};
    if (!view.app_state.last_command.empty()) {
        const char* const before = view.Say(_("you did: "));
        Vec2 at{stage.min.x + margin, BelowRing(theme, layout)};
        canvas.Text(at, before, soft);
        at.x += canvas.MeasureText(before, soft).x;
        DrawEllipsized(canvas, at, view.app_state.last_command,
                       {theme.ink, theme.type.small, FontKind::kMono}, stage.center().x - at.x);
    }
    const bool told = view.app_state.notice.text == view.app_state.narration.text;
    if (!view.app_state.notice.text.empty() && !told) return DrawNotice(view, canvas, stage);
    const bool by_hand = view.ui.arrangement == Arrangement::kCustom;
    DrawEllipsized(canvas, {stage.min.x + margin, stage.min.y + 18 * theme.scale}, RingStatus(view),
                   soft, stage.width() * (by_hand ? 0.6F : 1) - 2 * margin);
}

// Draws the client requests at the upper right, the gray crown, and the link to the cluster menu.
void DrawAroundRing(const View& view, Canvas& canvas, const RingLayout& ring,
                    const StageLayout& layout) {
    const Theme& theme = view.theme;
    const Rect& stage = layout.stage;
    const float margin = theme.space.medium;
    if (view.app_state.notice.text.empty() || !view.controls) {
        const bool by_hand = view.ui.arrangement == Arrangement::kCustom;
        const float top = stage.min.y + (by_hand ? 30 : 9) * theme.scale;
        std::vector<Rect> taken;
        for (const Vec2 node : ring.nodes) {
            taken.push_back(Rect{node, node}.Inset(-ring.node_radius * 1.5F));
        }
        DrawClientsAside(view, canvas,
                         {{stage.center().x, top}, {stage.max.x - margin, layout.ring.max.y}},
                         taken);
    }
    if (view.ui.presenting || view.ui.slide || view.cluster.recorded()) return;
    DrawGreyCrown(view, {stage.min.x + margin, layout.ring.min.y});
    const TextStyle style{theme.accent, theme.type.small, FontKind::kSemiBold};
    const char* const text = view.Say(_("change the cluster…"));
    const Vec2 at{stage.max.x - margin - canvas.MeasureText(text, style).x,
                  BelowRing(theme, layout)};
    if (!TextLink(view, "###cluster", text, at, style).clicked) return;
    view.ui.menu_target = {TargetKind::kRing, 0, 0};
    view.ui.menu_at = at;
    view.ui.menu_shown = false;
}

}  // namespace

RingLayout RingOf(const View& view, const Rect& area) {
    // On a projector, larger discs replace the captions.
    const bool large = view.ui.theme == ThemeKind::kProjector &&
                       view.ui.arrangement == Arrangement::kRing &&
                       view.ui.stage_view == ViewById("ring");
    const std::vector<std::size_t> parts = PartsOf(view.cluster);
    RingLayout ring =
        LayOutRing(area, view.cluster.servers().size(), view.theme.scale,
                   {view.ui.arrangement, view.ui.places, parts, large || view.InLesson(), {}, {}});
    if (large && !view.InLesson() && ring.detail == DetailLevel::kFull)
        ring.detail = DetailLevel::kCompact;
    return ring;
}

void DrawBugBanner(const View& view, Canvas& canvas, const Rect& room) {
    Stamp(view, canvas).DrawIn(room);
}

void DrawRing(const View& view, const Rect& area) {
    const Theme& theme = view.theme;
    // The dock has no space for the legend.
    const bool on_stage = view.ui.stage_view == ViewById("ring") && !view.InLesson();
    StageLayout layout =
        LayOutStage(area, view.ui.legend_open && on_stage && !view.cluster.recorded(), theme.scale);
    if (view.InLesson()) {
        layout.ring = layout.stage.Inset(theme.space.small);
        // Leave space for the values below the lowest servers.
        if (view.Shows(raft::sim::ScreenPart::kValues)) layout.ring.max.y -= 30 * theme.scale;
    }
    BeginPanel("###stage", layout.stage, theme.stage);
    ImguiCanvas canvas = WindowCanvas(view);
    Ring ring(view, canvas, layout.ring);
    if (view.InLesson()) view.ViewState<LessonLayout>().servers = ring.home().nodes;
    if (view.ui.arrangement == Arrangement::kCustom && view.app_state.notice.text.empty()) {
        DrawWayBack(view, canvas, layout.stage);
    }
    const bool figure = view.paper != nullptr;
    if (on_stage && !figure) DrawAroundRing(view, canvas, ring.home(), layout);
    InvisibleButtonAt("###ring", {{layout.stage.min.x, layout.ring.min.y},
                                  {layout.stage.max.x, layout.ring.max.y}});
    ring.HandlePointer();
    ring.Draw();
    if (!view.InLesson() && view.controls) DrawRingWords(view, canvas, layout);
    if (on_stage) {
        const float foot = layout.ring.max.y;
        const float left = figure ? layout.stage.min.x : layout.stage.center().x;
        Stamp(view, canvas)
            .DrawOn(
                ring.home(),
                {{left, foot}, {layout.stage.max.x - theme.space.small, foot + 25 * theme.scale}});
    }
    if (layout.legend.height() > 0) DrawLegend(view, canvas, layout.legend);
    EndPanel();
}

}  // namespace render::views
