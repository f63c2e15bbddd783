// Lays out the messages of the cluster picture. Every message is counted in exactly one symbol.
// For a figure without a legend, it chooses the arrows that stand for messages and votes.
#include <algorithm>
#include <cmath>
#include <limits>
#include <map>
#include <set>
#include <span>
#include <tuple>
#include <unordered_map>
#include <utility>

#include "raft/explain/events/event_rank.h"
#include "render/picture/parts/annotations.h"
#include "render/picture/parts/cluster_display.h"
#include "render/picture/ring/ring_scene.h"

namespace render::views {

namespace {

using raft::NodeId;

// Held messages wait in the sender's half of their link, so that none looks delivered.
constexpr float kHeldProgress = 0.4F;

// Up to this many symbols are moved apart so that they do not overlap.
constexpr std::size_t kSpreadMax = 24;

// A symbol shows the first of its messages in this order. The first two are never hidden in a
// count.
enum class Rank : std::uint8_t {
    kSelected,
    kPointedAt,  // By the lesson's page.
    kRequest,    // Of a server. A reply that passes it must not cover its label.
    kOther,
    kLost,
    kRoutine,
    kLostRoutine,
};

// A message in flight, or one that was just lost.
struct Traveler {
    const raft::Message* message = nullptr;  // Null for a client's request or reply.
    raft::sim::ClientHop client_hop{};       // If `message` is null.
    raft::sim::MessageId id = 0;
    float progress = 0;  // Fraction of its path, linear in time.
    bool is_held = false;
    bool is_stopped = false;  // Its link is cut, or it was lost for that reason.
    bool is_in_flight = true;
    std::optional<float> fade_progress{};  // If it was lost: in [0, 1].
    Rank rank = Rank::kOther;
    NodeId from = message != nullptr ? message->from : client_hop.from;
    NodeId to = message != nullptr ? message->to : client_hop.to;
};

float ProgressOf(Micros from, Micros to, Micros now) {
    if (to <= from) return 1;
    return Clamp(static_cast<float>(now - from) / static_cast<float>(to - from), 0.0F, 1.0F);
}

void AddMessagesInFlight(const PictureView& view, std::vector<Traveler>& travelers) {
    // A few held messages are drawn in a queue, the oldest in front, so that each can be clicked.
    constexpr std::size_t kLineLengthMax = 3;
    constexpr float kLineStep = 0.15F;
    const raft::sim::Network& network = view.cluster.network();
    std::map<std::pair<NodeId, NodeId>, std::vector<std::size_t>> held_by_link;
    for (const raft::sim::InFlightMessage* in_flight : network.InFlight()) {
        const bool is_held = in_flight->held || in_flight->awaits_manual_delivery;
        if (is_held)
            held_by_link[{in_flight->message.from, in_flight->message.to}].push_back(
                travelers.size());
        travelers.push_back({.message = &in_flight->message,
                             .id = in_flight->id,
                             .progress = is_held ? kHeldProgress
                                                 : ProgressOf(in_flight->sent_at, in_flight->due_at,
                                                              view.cluster.now()),
                             .is_held = is_held,
                             .is_stopped = network.IsCut(in_flight->link_index)});
    }
    for (const auto& [link, line] : held_by_link) {
        for (std::size_t i = 0; i < line.size() && line.size() <= kLineLengthMax; ++i)
            travelers[line[i]].progress -= kLineStep * static_cast<float>(i);
    }
}

void AddLostMessages(const PictureView& view, std::vector<Traveler>& travelers) {
    const Micros now = view.cluster.now();
    // A lost message stays visible for a little longer than a flight. The text of a page may refer
    // to one, so there the time is fixed.
    const bool is_staged = view.subject.is_staged;
    const Micros usual_duration =
        is_staged ? 18 * raft::kMillisecond : view.cluster.options().latency.high * 6 / 5 + 1;
    const Micros longest_duration =
        is_staged ? usual_duration : LifetimeOfMark(view, usual_duration, 900 * raft::kMillisecond);
    const auto& losses = view.past.recent_events.lost_messages();
    for (auto loss = losses.rbegin(); loss != losses.rend() && now - loss->at <= longest_duration;
         ++loss) {
        const auto& event = loss->message;
        // At a high speed, random losses would fill every link. Its dashes stand for them.
        const Micros fade_duration =
            event.loss_reason == raft::sim::LossReason::kChance ? usual_duration : longest_duration;
        if (now - loss->at > fade_duration) continue;
        const float progress =
            event.due_at ? ProgressOf(event.sent_at, *event.due_at, loss->at) : kHeldProgress;
        const bool is_stopped = event.loss_reason == raft::sim::LossReason::kCut;
        // Stop before the receiver, where the strike-through would look like the mark of a crash.
        travelers.push_back({.message = &event.message,
                             .id = event.id,
                             .progress = is_stopped ? 1 : Clamp(progress, 0.1F, 0.8F),
                             .is_stopped = is_stopped,
                             .is_in_flight = false,
                             .fade_progress = ProgressOf(loss->at, loss->at + fade_duration, now)});
    }
}

// Adds clients' requests and replies in flight, and lost ones that a client still waits for.
void AddClientMessages(const PictureView& view, std::vector<Traveler>& travelers) {
    const raft::sim::Cluster& cluster = view.cluster;
    const auto add = [&](Traveler traveler) {
        const auto is_hidden = [&](NodeId id) { return id != NodeId{} && IsHidden(view, id); };
        traveler.is_stopped = cluster.network().CutEvent(traveler.client_hop).has_value();
        if (!is_hidden(traveler.from) && !is_hidden(traveler.to)) travelers.push_back(traveler);
    };
    for (const raft::sim::Request& request : cluster.requests()) {
        if (!request.waiting() || !request.lost_on) continue;
        add({.client_hop = *request.lost_on,
             .progress = 0.5F,
             .is_in_flight = false,
             .fade_progress = 0});
    }
    for (const raft::sim::ClientMessage& client_message :
         cluster.simulation().clients.message_slots()) {
        if (!IsPictured(client_message) ||
            !(client_message.held || view.style.shows_client_messages))
            continue;
        const bool is_held = !client_message.arrival_time();
        add({.client_hop = client_message.hop,
             .id = client_message.id,
             .progress =
                 is_held ? kHeldProgress
                         : ProgressOf(client_message.sent_at, client_message.due_at, cluster.now()),
             .is_held = is_held});
    }
}

bool IsPointedAt(const PictureView& view, const Traveler& traveler) {
    const Target target{TargetKind::kMessage, traveler.id, 0};
    return traveler.is_in_flight && (view.IsHighlighted(target) || IsActionTarget(view, target));
}

Rank RankOf(const PictureView& view, const Traveler& traveler) {
    const Target& selected = view.input.selected_target;
    if (traveler.is_in_flight && selected.kind == TargetKind::kMessage &&
        selected.id == traveler.id)
        return Rank::kSelected;
    if (IsPointedAt(view, traveler)) return Rank::kPointedAt;
    if (traveler.message != nullptr && raft::explain::IsRoutine(*traveler.message))
        return traveler.is_in_flight ? Rank::kRoutine : Rank::kLostRoutine;
    if (!traveler.is_in_flight) return Rank::kLost;
    const bool is_request =
        traveler.message != nullptr && !raft::IsReply(raft::TypeOf(*traveler.message));
    return is_request ? Rank::kRequest : Rank::kOther;
}

std::vector<Traveler> TravelersOf(const PictureView& view) {
    std::vector<Traveler> travelers;
    travelers.reserve(2 * view.cluster.network().size());
    AddMessagesInFlight(view, travelers);
    if (view.style.shows_lost_messages) AddLostMessages(view, travelers);
    if (!SettingsOf(view).hidden_servers.empty() || !SettingsOf(view).hidden_messages.empty()) {
        std::erase_if(travelers, [&](const Traveler& traveler) {
            return IsHidden(view, raft::TypeOf(*traveler.message), traveler.from, traveler.to);
        });
    }
    if (view.Shows(raft::sim::ScreenPart::kClients)) AddClientMessages(view, travelers);
    for (Traveler& traveler : travelers) traveler.rank = RankOf(view, traveler);
    return travelers;
}

// Returns the card of `client`, or null.
const SceneLabel* CardOf(const RingScene& scene, raft::ClientId client) {
    const auto card = std::ranges::find_if(scene.labels, [&](const SceneLabel& label) {
        const raft::sim::Request* const request = label.content.latest_request;
        return request != nullptr && request->client == client;
    });
    return card == scene.labels.end() ? nullptr : &*card;
}

// Returns the part of the line between a client's card and a server on which a message's symbol
// covers neither. A client without a card, or with its card beyond a cut, is a point beside the
// server.
Lane LaneToClient(const PictureView& view, const RingScene& scene,
                  const raft::sim::ClientHop& hop) {
    constexpr float kLengthMax = 5;  // In disc radii. A faster symbol would be hard to follow.
    const RingLayout& ring = scene.layout;
    const Slot slot = SlotOf(view.cluster, std::max(hop.from, hop.to));
    const Vec2 center = ring.node_centers[slot];
    const float margin = MessageSizeOf(scene) / 2 + 1;
    const SceneLabel* card = CardOf(scene, hop.client);
    if (card != nullptr && std::ranges::count(card->content.contacted_slots, slot) == 0 &&
        MeetsCut(ring, LineOfCard(ring, card->box, slot)))
        card = nullptr;
    const Vec2 beside = center + ring.outward_directions[slot] * (1.7F * ring.node_radius);
    const Lane line = card != nullptr ? LineOfCard(ring, card->box, slot)
                                      : Lane{NearestIn(ring.area.Inset(margin), beside), center};
    const float length = std::max(Distance(line.from, line.to), 2.0F);
    const float step = 2 / length;  // The lane is at least this long, so that it has a direction.
    float start = 0;
    while (card != nullptr && start < 0.5F &&
           card->box.Inset(-margin).Contains(PointOn(line, start)))
        start += step;
    float end = 1;
    while (end > start + 2 * step &&
           Distance(PointOn(line, end), center) < ring.node_radius + margin)
        end -= step;
    start = std::max(start, end - kLengthMax * ring.node_radius / length);
    return hop.from == NodeId{} ? SectionOf(line, start, end) : SectionOf(line, end, start);
}

// Returns the one path that all messages from server `sender` to `side` take, up to the cut.
Lane LaneToCut(const RingScene& scene, Slot sender, std::size_t side) {
    // In message sizes: how far the lane's end stays from the cut, and from the sender's rim.
    constexpr float kCutGap = 0.7F;
    constexpr float kSenderGapMin = 0.75F;
    const RingLayout& ring = scene.layout;
    const std::vector<std::size_t>& sides = scene.spec.partition_sides;
    const Vec2 start = ring.node_centers[sender];
    Vec2 goal{};
    for (Slot slot = 0; slot < sides.size(); ++slot) {
        if (sides[slot] == side) goal = goal + ring.node_centers[slot];
    }
    goal = goal * (1 / static_cast<float>(std::ranges::count(sides, side)));
    const Vec2 along = DirectionOn({start, goal}, 0);
    const float distance = DistanceToCut(ring, start, goal);
    const float size = MessageSizeOf(scene);
    const float end = std::max(distance - kCutGap * size, ring.node_radius + kSenderGapMin * size);
    return {start + along * std::min(1.4F * ring.node_radius, end - 2), start + along * end};
}

NodeId RequesterOf(const SceneMessage& symbol) {
    return raft::IsReply(symbol.symbol.type) ? symbol.message->to : symbol.message->from;
}

// Combines the messages into symbols. This runs for a thousand messages in every frame, so one that
// is only counted costs no more than finding its route.
class MessageGroups {
  public:
    MessageGroups(const PictureView& view, Canvas& metrics, RingScene& scene)
        : view_(view), metrics_(metrics), scene_(scene) {}

    void AddAll() {
        for (int rank = 0; rank <= static_cast<int>(Rank::kLostRoutine); ++rank) {
            for (const Traveler& traveler : travelers_) {
                if (traveler.rank == static_cast<Rank>(rank)) Add(traveler);
            }
        }
    }

  private:
    // With more messages than this, each route gets a single symbol.
    static constexpr std::size_t kSeparateMessagesMax = 250;
    // In message sizes. Messages that are closer on their lane can share a symbol.
    static constexpr float kJoinDistance = 0.7F;
    static constexpr float kStoppedJoinDistance = 1.6F;
    static constexpr float kBreakGap = 0.8F;  // From a stopped message to the break in its link.

    struct Route {
        Lane lane{};
        float length = 0;
        // How much of the lane its messages have covered, and the symbol that counts them.
        std::vector<std::pair<float, std::size_t>> symbols{};
    };

    // Returns how much of its lane `traveler` has covered.
    [[nodiscard]] float FractionOf(const Traveler& traveler) const {
        // The simulator drops a message on a cut link when it is due. Until then it waits there.
        if (traveler.is_stopped) return std::min(2.5F * EasedProgress(traveler.progress), 1.0F);
        // The line of a client is long, and easing would add to the speed in its middle.
        if (traveler.message == nullptr) return traveler.progress;
        if (!is_crowded_ || traveler.is_held || traveler.rank <= Rank::kPointedAt)
            return EasedProgress(traveler.progress);
        // A symbol for a whole link stands still, away from the requester, where all links meet.
        return raft::IsReply(raft::TypeOf(*traveler.message)) ? 0.15F : 0.6F;
    }

    // Counts `traveler` in a nearby symbol on its lane, or else adds a symbol for it.
    void Add(const Traveler& traveler) {
        Route& route = RouteOf(traveler);
        const float fraction = FractionOf(traveler);
        for (const auto& [other_fraction, index] : route.symbols) {
            const float gap = std::abs(other_fraction - fraction) * route.length;
            // Only the latest loss in each direction is drawn.
            const bool is_near =
                is_crowded_ || (!traveler.is_in_flight && !shown_[index]->is_in_flight) ||
                gap < (traveler.is_stopped ? kStoppedJoinDistance : kJoinDistance) * size_;
            // Among a few messages, a count would be read as several of the kind that is shown.
            const MessageSymbol& shown = scene_.messages[index].symbol;
            const bool stays_apart =
                travelers_.size() <= kSpreadMax && !traveler.is_stopped && traveler.is_in_flight &&
                traveler.message != nullptr &&
                (raft::TypeOf(*traveler.message) != shown.type ||
                 raft::explain::IsRoutine(*traveler.message) != shown.is_routine);
            if (is_near && !stays_apart && Join(index, traveler)) return;
        }
        route.symbols.emplace_back(fraction,
                                   AddSymbol(traveler, Place(traveler, route.lane, fraction)));
    }

    // Returns the index of the symbol that counts `traveler`. Among many messages, requests that
    // cover each other as they leave their sender share one, and so do replies as they reach it.
    std::size_t AddSymbol(const Traveler& traveler, SceneMessage own) {
        const auto look = [](const MessageSymbol& symbol, const Traveler& shown) {
            return std::tuple(symbol.type, symbol.term, symbol.is_success, symbol.is_routine,
                              shown.is_stopped, shown.is_held);
        };
        if (traveler.message != nullptr && !view_.style.spreads_messages &&
            travelers_.size() > kSpreadMax) {
            auto& others = by_requester_[RequesterOf(own)];
            const Rect core = own.box.Inset(1);
            for (const std::size_t index : others) {
                const SceneMessage& other = scene_.messages[index];
                if (!other.box.Overlaps(core)) continue;
                const Traveler& shown = *shown_[index];
                const bool is_alike = (shown.from == traveler.from && shown.to == traveler.to) ||
                                      look(other.symbol, shown) == look(own.symbol, traveler);
                if (is_alike && Join(index, traveler)) return index;
            }
            others.push_back(shown_.size());
        }
        scene_.messages.push_back(std::move(own));
        shown_.push_back(&traveler);
        return shown_.size() - 1;
    }

    // Counts `traveler` in the symbol at `index`. Returns false if both must stay visible.
    bool Join(std::size_t index, const Traveler& traveler) {
        const Traveler& shown = *shown_[index];
        const bool share_fate = shown.is_in_flight == traveler.is_in_flight ||
                                (shown.is_stopped && traveler.is_stopped);
        if (!share_fate || traveler.rank <= Rank::kPointedAt) return false;
        SceneMessage& symbol = scene_.messages[index];
        symbol.placement.count += 1;
        if (traveler.message != nullptr) symbol.members.push_back(traveler.message);
        return true;
    }

    Route& RouteOf(const Traveler& traveler) {
        const std::vector<std::size_t>& sides = scene_.spec.partition_sides;
        const Slot from = SlotOf(view_.cluster, traveler.from);
        const Slot to = SlotOf(view_.cluster, traveler.to);
        const bool is_of_client =
            traveler.message == nullptr && !traveler.client_hop.is_forwarded();
        const bool meets_partition =
            traveler.is_stopped && std::max(from, to) < sides.size() && sides[from] != sides[to];
        // Clients without a card share one lane.
        const bool has_card = is_of_client && CardOf(scene_, traveler.client_hop.client) != nullptr;
        const std::uint64_t client = has_card ? raft::Number(traveler.client_hop.client) : 0;
        const auto [found, is_new] = routes_.try_emplace(
            client << 18U | (from & 0xFFU) << 10U |
            ((meets_partition ? sides[to] : to) & 0xFFU) << 2U | (traveler.is_stopped ? 2U : 0U) |
            (traveler.message == nullptr ? 1U : 0U));
        if (!is_new) return found->second;
        Lane lane = meets_partition ? LaneToCut(scene_, from, sides[to])
                    : is_of_client  ? LaneToClient(view_, scene_, traveler.client_hop)
                                    : LaneOf(scene_.layout, from, to);
        if (traveler.is_stopped && !meets_partition) {
            // The break is in the middle of the link.
            const float length = std::max(Distance(lane.from, lane.to), 1.0F);
            const float end =
                is_of_client ? 0.5F : std::max(0.5F - kBreakGap * size_ / length, 0.05F);
            lane = {lane.from, PointOn(lane, end), lane.midpoint_offset * end * end};
        }
        return found->second = {lane, Distance(lane.from, lane.to)};
    }

    // Labels `symbol` if there is room, and keeps it between the rims of its servers.
    void FitOnLane(const Traveler& traveler, SceneMessage& symbol) const {
        constexpr float kFontPerSize = 0.6F;
        const RingLayout& ring = scene_.layout;
        const float length = Distance(symbol.lane.from, symbol.lane.to);
        const Slot sender = SlotOf(view_.cluster, traveler.from);
        // The room beyond the ends of the lane.
        const float behind =
            sender < ring.node_centers.size()
                ? Distance(ring.node_centers[sender], symbol.lane.from) - ring.node_radius
                : 0;
        const float ahead = traveler.is_stopped ? size_ : behind;
        MessagePlacement& placement = symbol.placement;
        // A slash takes the place of words. They are also illegible among very many messages, and
        // larger than the smallest servers.
        if (!placement.lost && !is_crowded_ && ring.detail_level != DetailLevel::kSmall) {
            const float font_size =
                view_.style.keeps_ring_font
                    ? scene_.spec.min_font_size
                    : std::max(view_.theme.font_size.tiny, std::round(size_ * kFontPerSize));
            // In a larger cluster, links pass close to other servers.
            const float width_max =
                (ring.seats.size() <= kFullyLinkedServersMax ? 2 : 1.4F) * ring.node_radius;
            FitLabel(metrics_, symbol.symbol, font_size, behind + length + ahead, width_max,
                     placement);
        }
        const float reach = ReachOf(symbol.symbol, placement);
        const float nose = std::max(Distance({}, TipOf(symbol.symbol, placement)), reach);
        const float first = std::max(reach - behind, 0.0F);
        const float last = std::max(length - std::max(nose - ahead, 0.0F), first);
        const float shift = std::lerp(first, last - length, symbol.fraction);
        placement.center = placement.center + placement.direction * shift;
    }

    // Returns a symbol for `traveler` alone.
    [[nodiscard]] SceneMessage Place(const Traveler& traveler, const Lane& lane,
                                     float fraction) const {
        const PictureStyle& style = view_.style;
        SceneMessage result{
            .message = traveler.message,
            .id = traveler.id,
            .is_in_flight = traveler.is_in_flight,
            .is_stopped = traveler.is_stopped,
            .symbol = traveler.message != nullptr
                          ? SymbolOf(view_, *traveler.message, !is_crowded_)
                          : MessageSymbol{.client_type = traveler.client_hop.type},
            .placement = {.center = PointOn(lane, fraction),
                          .size = size_,
                          .direction = DirectionOn(lane, fraction),
                          .fade_fraction =
                              traveler.fade_progress ? 0.2F + 0.4F * *traveler.fade_progress : 0,
                          .held = traveler.is_held,
                          // At a cut, the cut itself shows why the message fades.
                          .lost = traveler.fade_progress.has_value() && !traveler.is_stopped,
                          .count_font_size_min = style.keeps_ring_font ? style.ring_font_min : 0},
            .lane = lane,
            .fraction = fraction};
        if (traveler.message != nullptr) {
            result.members = {traveler.message};
            FitOnLane(traveler, result);
        }
        const Vec2 half = SizeOf(result.symbol, result.placement) * 0.5F;
        result.box = {result.placement.center - half, result.placement.center + half};
        return result;
    }

    const PictureView& view_;
    Canvas& metrics_;
    RingScene& scene_;
    const float size_ = MessageSizeOf(scene_);
    const std::vector<Traveler> travelers_ = TravelersOf(view_);
    const bool is_crowded_ = travelers_.size() > kSeparateMessagesMax;
    // By client, sender, receiver or side, whether it is cut, and whether it is for clients.
    std::unordered_map<std::uint64_t, Route> routes_{};
    std::map<NodeId, std::vector<std::size_t>> by_requester_{};  // Indexes of symbols.
    std::vector<const Traveler*> shown_{};                       // For each symbol.
};

// Estimates the area of servers, labels and notes that `box` covers.
float AreaOnCluster(const RingScene& scene, const Rect& box) {
    float depth = 0;
    for (const Vec2 center : scene.layout.node_centers)
        depth +=
            std::max(scene.layout.node_radius - Distance(center, NearestIn(box, center)), 0.0F);
    for (const SceneLabel& label : scene.labels) {
        if (label.box.Overlaps(box)) depth += Intersection(label.box, box).height();
    }
    for (const SceneLink& link : scene.links) {
        if (link.note.box.Overlaps(box)) depth += Intersection(link.note.box, box).height();
    }
    return depth * box.width();
}

// Returns whether `symbol`, moved by `offset`, and `other` would have changed places on their lane.
bool LooksReordered(const SceneMessage& symbol, Vec2 offset, const SceneMessage& other) {
    if (other.lane.from != symbol.lane.from || other.lane.to != symbol.lane.to) return false;
    const bool is_ahead =
        std::pair(symbol.fraction, other.id) > std::pair(other.fraction, symbol.id);
    const Vec2 lead = symbol.placement.center + offset - other.placement.center;
    return (Dot(lead, symbol.placement.direction) > 0) != is_ahead;
}

// Returns how much `symbol`, moved by `offset`, would cover of the cluster and of `others`.
float CoveredArea(const RingScene& scene, const SceneMessage& symbol, Vec2 offset,
                  std::span<SceneMessage* const> others) {
    constexpr float kSymbolGap = 2;  // In pixels.
    const Rect bounds = symbol.bounds();
    const Rect box = Rect{bounds.min + offset, bounds.max + offset}.Inset(-kSymbolGap);
    float area = AreaOnCluster(scene, box.Inset(kSymbolGap));
    for (const SceneMessage* const other : others) {
        if (other == &symbol) continue;
        if (LooksReordered(symbol, offset, *other)) return std::numeric_limits<float>::max();
        const Rect other_bounds = other->bounds();
        if (!other_bounds.Overlaps(box)) continue;
        const Rect common = Intersection(other_bounds, box);
        area += common.width() * common.height();
    }
    return area;
}

// Returns whether the body of `symbol`, moved by `offset`, would lie on another, on a server or on
// a link's note.
bool Hides(const RingScene& scene, const SceneMessage& symbol, Vec2 offset,
           std::span<SceneMessage* const> others) {
    const Rect box{symbol.box.min + offset, symbol.box.max + offset};
    const auto is_under = [&](const SceneMessage* other) {
        return other != &symbol && other->box.Overlaps(box);
    };
    const auto has_note_under = [&](const SceneLink& link) { return link.note.box.Overlaps(box); };
    const auto is_server_under = [&](Vec2 center) {
        return Distance(center, NearestIn(box, center)) < scene.layout.node_radius - 1;
    };
    return std::ranges::any_of(others, is_under) ||
           std::ranges::any_of(scene.layout.node_centers, is_server_under) ||
           std::ranges::any_of(scene.links, has_note_under);
}

// Returns a small offset that takes `symbol` off `others`, or else the one at which it covers the
// least. It is along the lane, or else beside it.
Vec2 FreeOffset(const RingScene& scene, const SceneMessage& symbol,
                std::span<SceneMessage* const> others) {
    constexpr int kPlaces = 24;
    constexpr int kRows = 25;
    constexpr int kSymbolsPerLinkMax = 4;
    const auto alternate = [](int i) {
        return std::trunc(static_cast<float>(i % 2 == 0 ? i : -i) / 2);
    };
    // A stream of messages stays as it flows, since spread out it would be a cloud around its link.
    const auto shares_link = [&](const SceneMessage& other) {
        return other.message != nullptr && symbol.message != nullptr &&
               std::minmax(other.message->from, other.message->to) ==
                   std::minmax(symbol.message->from, symbol.message->to);
    };
    if (std::ranges::count_if(scene.messages, shares_link) > kSymbolsPerLinkMax) return {};
    Vec2 best{};
    float least_area = CoveredArea(scene, symbol, best, others);
    // A lane may be too short for its symbols. They then use the link from rim to rim, and stand
    // beside it only if that is full.
    const float length = std::max(Distance(symbol.lane.from, symbol.lane.to), 1.0F);
    const bool may_overrun = !symbol.is_stopped && symbol.message != nullptr;
    const float overrun = may_overrun ? scene.layout.node_radius / 2 / length : 0;
    const Vec2 along = symbol.placement.direction * (symbol.placement.size / 4);
    for (int row = 1; row == 1 || (row <= kRows && Hides(scene, symbol, best, others)); ++row) {
        for (int i = 1; i < 2 * kPlaces && least_area > 0; ++i) {
            const float fraction = symbol.fraction + alternate(i) / kPlaces * (1 + overrun);
            if (fraction < -overrun || fraction > 1 + overrun) continue;
            const Vec2 offset = PointOn(symbol.lane, fraction) -
                                PointOn(symbol.lane, symbol.fraction) +
                                Vec2{-along.y, along.x} * alternate(row);
            const float area = CoveredArea(scene, symbol, offset, others);
            if (area >= least_area) continue;
            best = offset;
            least_area = area;
        }
    }
    return best;
}

void Shift(SceneMessage& symbol, Vec2 offset) {
    symbol.placement.center = symbol.placement.center + offset;
    symbol.box = {symbol.box.min + offset, symbol.box.max + offset};
}

// Moves the symbols off each other, the servers and their labels.
void SpreadMessages(RingScene& scene) {
    std::vector<SceneMessage*> symbols;
    for (SceneMessage& symbol : scene.messages) symbols.push_back(&symbol);
    // A short lane has the fewest places, so its symbols choose first. Those that follow must make
    // way toward the receiver or, if they are held, toward the sender.
    std::ranges::stable_sort(symbols, {}, [](const SceneMessage* symbol) {
        return std::tuple(std::lround(Distance(symbol->lane.from, symbol->lane.to)),
                          symbol->placement.held ? -symbol->fraction : symbol->fraction,
                          ~symbol->id);
    });
    std::vector<Vec2> offsets(symbols.size());
    for (std::size_t i = 0; i < symbols.size(); ++i) {
        offsets[i] = FreeOffset(scene, *symbols[i], std::span(symbols).first(i));
        Shift(*symbols[i], offsets[i]);
    }
    // An early symbol may have taken the only place of a later one, and now chooses again.
    for (std::size_t i = 0; i < symbols.size(); ++i) {
        if (CoveredArea(scene, *symbols[i], {}, symbols) == 0) continue;
        Shift(*symbols[i], offsets[i] * -1);
        Shift(*symbols[i], FreeOffset(scene, *symbols[i], symbols));
    }
}

// Writes the size of the first large message on each link below its symbol.
void AddSizes(const PictureView& view, Canvas& metrics, RingScene& scene) {
    const float gap = view.theme.spacing.tight;
    const TextStyle style{view.theme.text, scene.spec.min_font_size, FontKind::kSemiBold,
                          Align::kCenter};
    std::set<std::pair<NodeId, NodeId>> labeled_links;
    for (SceneMessage& symbol : scene.messages) {
        if (symbol.message == nullptr || !symbol.is_in_flight ||
            !raft::sim::HasStatedSize(*symbol.message) ||
            !labeled_links.emplace(symbol.message->from, symbol.message->to).second)
            continue;
        symbol.size = {raft::sim::PrintSize(raft::sim::PayloadSize(*symbol.message)), style};
        const Vec2 half = metrics.MeasureText(symbol.size.text, style) * 0.5F + Vec2{gap, 0};
        const Vec2 at{symbol.box.center().x, symbol.box.max.y + half.y + gap};
        symbol.size.box = {at - half, at + half};
    }
}

const char* VoteName(const PictureView& view, bool is_granted, bool is_pre_vote) {
    return view.Say(!is_granted   ? _("denial", "an arrow")
                    : is_pre_vote ? _("pre-vote", "an arrow")
                                  : _("vote", "an arrow"));
}

// Returns what the picture calls a message of this kind.
std::string NameOf(const PictureView& view, const MessageSymbol& symbol) {
    using enum raft::MessageType;
    if (!raft::IsReply(symbol.type))
        return symbol.is_routine ? view.Say(_("heartbeat", "an arrow")) : raft::NameOf(symbol.type);
    if (symbol.type != kRequestVoteReply && symbol.type != kPreVoteReply)
        return view.Say(symbol.is_success ? _("success", "a reply") : _("rejection", "a reply"));
    return VoteName(view, symbol.is_success, symbol.type == kPreVoteReply);
}

// Returns how badly a name in `box` would fit beside `owner`: the number of links through it, or
// nullopt if it would cover something or could be taken for the name of another message.
std::optional<int> ClutterAt(const RingScene& scene, const SceneMessage& owner, const Rect& box) {
    const auto is_near = [&](const SceneMessage& other) {
        return other.name.box.Overlaps(box) || other.size.box.Overlaps(box) ||
               (&other != &owner && other.bounds().Inset(-box.height() / 2).Overlaps(box));
    };
    if (!IsFree(scene.layout, box) || std::ranges::any_of(scene.messages, is_near)) return {};
    return static_cast<int>(std::ranges::count_if(scene.links, [&](const SceneLink& link) {
        return link.is_drawn &&
               (Crosses(link.lane, box.min, box.max) ||
                Crosses(link.lane, {box.min.x, box.max.y}, {box.max.x, box.min.y}));
    }));
}

// Names one message of each kind, where the name is the easiest to read.
void AddNames(const PictureView& view, Canvas& metrics, RingScene& scene) {
    const TextStyle style{view.theme.text_muted, scene.spec.min_font_size, FontKind::kSemiBold,
                          Align::kCenter};
    std::map<std::string, std::vector<SceneMessage*>> symbols_by_name;
    for (SceneMessage& symbol : scene.messages) {
        // The target of an action has an arrow beside it.
        if (symbol.message != nullptr && symbol.is_in_flight && !symbol.is_stopped &&
            !IsActionTarget(view, symbol.target()))
            symbols_by_name[NameOf(view, symbol.symbol)].push_back(&symbol);
    }
    for (const auto& [name, symbols] : symbols_by_name) {
        const Vec2 half = metrics.MeasureText(name, style) * 0.5F;
        std::optional<int> least_clutter;
        std::pair<SceneMessage*, Rect> best{};
        for (SceneMessage* const symbol : symbols) {
            // This leaves room for the pointer.
            const Rect around =
                Union(symbol->box.Inset(-0.5F * symbol->placement.size - 1), symbol->bounds());
            const Vec2 reach = (around.max - around.min) * 0.5F + half;
            for (const Vec2 side : {Vec2{1, 0}, Vec2{-1, 0}, Vec2{0, 1}, Vec2{0, -1}}) {
                const Vec2 at = around.center() + Vec2{side.x * reach.x, side.y * reach.y};
                const Rect box{at - half, at + half};
                const std::optional<int> clutter = ClutterAt(scene, *symbol, box);
                if (!clutter || (least_clutter && *least_clutter <= *clutter)) continue;
                least_clutter = clutter;
                best = {symbol, box};
            }
        }
        if (least_clutter) best.first->name = {name, style, best.second};
    }
}

// ---- Without a legend, votes and messages are arrows ----

NamedArrow VoteArrow(const PictureView& view, raft::NodeId candidate, bool is_granted,
                     bool is_in_flight) {
    const bool is_pre_vote = RoleOf(view.cluster.server(candidate)) == DisplayRole::kPreCandidate;
    std::string name = VoteName(view, is_granted, is_pre_vote);
    if (is_in_flight) name = view.translator.Say(_("{answer} in flight"), {{"answer", name}});
    return {name, is_granted ? view.theme.success : view.theme.alarm, is_in_flight};
}

// Returns the running leader that `server` follows in its current term, if their link is not cut.
std::optional<raft::NodeId> FollowedLeader(const PictureView& view,
                                           const raft::sim::Server& server) {
    const std::optional<raft::NodeId> id = server.node().leader();
    if (!server.up() || !id || id == server.id() || !view.cluster.Has(*id)) return std::nullopt;
    const raft::sim::Server& leader = view.cluster.server(*id);
    const bool follows = RoleOf(leader) == DisplayRole::kLeader &&
                         leader.node().current_term() == server.node().current_term() &&
                         !view.cluster.network().IsCut(*id, server.id());
    return follows ? id : std::nullopt;
}

// Returns a message of the current election of `candidate` that is on its way over this link, or
// null.
template <class Body>
const Body* ElectionMessage(const PictureView& view, raft::NodeId candidate, raft::NodeId from,
                            raft::NodeId to) {
    const raft::sim::Server& server = view.cluster.server(candidate);
    if (view.cluster.network().IsCut(from, to) || !view.cluster.server(to).up()) return nullptr;
    for (const raft::sim::InFlightMessage* sent : view.cluster.network().InFlight()) {
        const raft::Message& message = sent->message;
        const auto* const body = std::get_if<Body>(&message.body);
        if (body != nullptr && message.from == from && message.to == to &&
            message.term >= server.node().current_term() &&
            body->is_pre_vote == (RoleOf(server) == DisplayRole::kPreCandidate))
            return body;
    }
    return nullptr;
}

// Adds the answers in `tally`, or else the requests. Returns false if that election is past.
bool AddVoteArrows(const PictureView& view, const QuorumTally& tally, bool shows_requests,
                   NamedArrows& arrows) {
    const raft::Term term = view.cluster.server(tally.counter).node().current_term();
    NamedArrows answers;
    NamedArrows requests;
    for (const QuorumTally::Voter& voter : tally.voters) {
        if (voter.id == tally.counter || !view.cluster.Has(voter.id)) continue;
        const raft::sim::Server& server = view.cluster.server(voter.id);
        if (FollowedLeader(view, server) == tally.counter) return false;
        if (voter.answer != raft::VoteResponse::kNone) {
            if (server.node().current_term() > term) return false;
            // A vote that its server has forgotten is drawn again only to explain a violation.
            if (RoleOf(view.cluster.server(tally.counter)) == DisplayRole::kLeader &&
                voter.answer == raft::VoteResponse::kYes &&
                server.node().voted_for() != tally.counter && view.cluster.violations().empty())
                continue;
            answers[{voter.id, tally.counter}] =
                VoteArrow(view, tally.counter, voter.answer == raft::VoteResponse::kYes, false);
        } else if (const auto* reply = ElectionMessage<raft::RequestVoteReply>(
                       view, tally.counter, voter.id, tally.counter)) {
            answers[{voter.id, tally.counter}] =
                VoteArrow(view, tally.counter, reply->vote_granted, true);
        } else if (const auto* request = ElectionMessage<raft::RequestVote>(
                       view, tally.counter, tally.counter, voter.id);
                   request != nullptr && shows_requests) {
            requests[{tally.counter, voter.id}] = {request->is_pre_vote ? "PreVote" : "RequestVote",
                                                   view.theme.text};
        }
    }
    arrows.merge(answers.empty() ? requests : answers);
    return true;
}

// Returns an annotation's arrow, if possible in a style that `arrows` of other names do not use.
NamedArrow AnnotationArrow(const Theme& theme, const std::string& name, const NamedArrows& arrows) {
    for (const auto& [ends, arrow] : arrows) {
        if (arrow.name == name) return arrow;
    }
    for (const Color color : {theme.text, theme.quorum_old, theme.quorum_new}) {
        for (const bool is_dashed : {false, true}) {
            const auto looks_alike = [&](const auto& other) {
                return other.second.color == color && other.second.is_dashed == is_dashed;
            };
            if (std::ranges::none_of(arrows, looks_alike)) return {name, color, is_dashed};
        }
    }
    return {name, theme.text};
}

}  // namespace

void AddMessages(const PictureView& view, Canvas& metrics, RingScene& scene) {
    MessageGroups(view, metrics, scene).AddAll();
    if (view.style.spreads_messages && scene.messages.size() <= kSpreadMax) SpreadMessages(scene);
    AddSizes(view, metrics, scene);
    if (view.style.names_messages && scene.messages.size() <= kSpreadMax)
        AddNames(view, metrics, scene);
    for (const auto& [hop, cut_event] : view.cluster.network().client_cuts()) {
        const SceneLabel* const card = CardOf(scene, hop.client);
        const Slot slot = SlotOf(view.cluster, std::max(hop.from, hop.to));
        if (card == nullptr || std::ranges::count(card->content.contacted_slots, slot) == 0)
            continue;
        scene.client_cuts.push_back(LaneToClient(view, scene, hop));
    }
}

NamedArrows NamedArrowsOf(const PictureView& view, const RingScene& scene) {
    NamedArrows arrows;
    std::set<raft::NodeId> counters;
    for (const QuorumTally& tally : TalliesOf(view)) {
        if (AddVoteArrows(view, tally, scene.messages.empty(), arrows))
            counters.insert(tally.counter);
    }
    for (const raft::sim::Server& server : view.cluster.servers()) {
        if (const auto leader = FollowedLeader(view, server); leader && scene.messages.empty())
            arrows[{server.id(), *leader}] = {view.Say(_("follows", "an arrow")),
                                              view.theme.accent};
    }
    for (const SceneMessage& group : scene.messages) {
        for (const raft::Message* message : group.members) {
            const MessageSymbol symbol = SymbolOf(view, *message);
            std::pair link{message->from, message->to};
            if (group.is_stopped || !view.cluster.Has(link.first) || !view.cluster.Has(link.second))
                continue;
            // A winner's first messages would hide its votes.
            if (symbol.type == raft::MessageType::kAppendEntries && counters.contains(link.first))
                continue;
            NamedArrow arrow{raft::NameOf(symbol.type), view.theme.text,
                             raft::IsReply(symbol.type)};
            if (std::holds_alternative<raft::RequestVoteReply>(message->body)) {
                arrow = VoteArrow(view, message->to, symbol.is_success, true);
            } else if (symbol.is_routine) {
                // A heartbeat and its reply share one arrow. Those to a crashed server get none,
                // since only some of them would still be in flight.
                if (!view.cluster.server(link.second).up()) continue;
                if (raft::IsReply(symbol.type)) std::swap(link.first, link.second);
                arrow = {view.Say(_("heartbeat", "an arrow")), view.theme.text_muted};
            }
            arrows.emplace(link, arrow);
            view.AnchorAt(group.box, symbol.type, message->from, message->to);
        }
    }
    for (const raft::sim::Annotation* arrow : view.request->annotations) {
        if (arrow->is_lost) continue;  // `Annotate` draws it.
        for (const raft::NodeId from : arrow->targets.servers) {
            for (const raft::NodeId to : arrow->arrow_targets.servers) {
                if (from != to && view.cluster.Has(from) && view.cluster.Has(to))
                    arrows[{from, to}] =
                        AnnotationArrow(view.theme, view.translator.Say(arrow->text), arrows);
            }
        }
    }
    return arrows;
}

}  // namespace render::views
