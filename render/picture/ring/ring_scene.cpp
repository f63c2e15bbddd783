// Lays out the servers, links and labels of the cluster picture, and finds what is at a point.
#include "render/picture/ring/ring_scene.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "raft/sim/monitors/goal.h"
#include "raft/sim/script/bug_table.h"
#include "render/picture/parts/annotations.h"
#include "render/picture/parts/cluster_display.h"

namespace render::views {

namespace {

constexpr float kLinkHitRadius = 0.16F;  // In disc radii.

SceneText OmissionNote(const PictureView& view, Canvas& metrics, std::size_t count, Vec2 corner) {
    SceneText note{
        view.translator.Count(count, _("{n} label omitted"), _("{n} labels omitted")),
        {view.theme.text_muted, view.theme.font_size.tiny, FontKind::kRegular, Align::kCenter}};
    note.box = {corner, corner + metrics.MeasureText(note.text, note.style)};
    return note;
}

// Returns the spec without its labels, and sets the scene's header.
RingSpec RingSpecOf(const PictureView& view, Canvas& metrics, const Rect& area, RingScene& scene) {
    constexpr float kBaseFontSize = 9;
    constexpr float kFontPerSide = 0.017F;  // Added for each pixel of the area's shorter side.
    constexpr float kCaptionRoomEms = 6;
    constexpr float kCaptionRoomShareMax = 0.2F;  // Of the area's width.
    const PictureStyle& style = view.style;
    const float side = std::min(area.width(), area.height());
    const float font_size = Clamp(std::round(kBaseFontSize + side * kFontPerSide),
                                  style.ring_font_min, style.ring_font_max);
    const bool has_header =
        (style.shows_bug_banner && !BugBannerText(view).empty()) || !ModesText(view).empty();
    scene.header_area = {area.min, {area.max.x, area.min.y + (has_header ? 2 * font_size : 0)}};
    RingSpec spec{.area = {{area.min.x, scene.header_area.max.y}, area.max},
                  .server_count = view.cluster.servers().size(),
                  .scale = style.ring_scale,
                  .partition_sides = PartitionSidesOf(view.cluster),
                  .prefers_large_discs = style.prefers_large_discs,
                  .min_font_size = font_size,
                  .keeps_font_size = style.keeps_ring_font,
                  // An area would give away a hidden server.
                  .has_areas = style.shows_areas && SettingsOf(view).hidden_servers.empty()};
    const float compact_side = 42 + 22 * static_cast<float>(spec.server_count);
    spec.is_compact = style.labels_in_place && side >= compact_side;
    if (style.labels_in_place) {
        std::vector<std::size_t>& sides = style.shared_log_columns->seating_sides;
        if (sides.empty()) sides = spec.partition_sides;
        if (sides.size() == spec.server_count) spec.seating_sides = sides;
    }
    spec.custom_positions = style.server_positions;
    // No label may move a server. Figures are laid out for all their labels in advance.
    if (!style.is_still) {
        spec.caption_room =
            std::min(kCaptionRoomEms * font_size, kCaptionRoomShareMax * area.width());
        spec.expected_labels = ExpectedLabelsOf(view, metrics, font_size);
    }
    spec.card_size_in_ems = CardSizeInEms(view);
    const Rect inner = spec.area.Inset(view.theme.spacing.small);
    if (style.shows_controls) {
        // "Legend", and above it "Why no leader?" or "Reset layout".
        const float em = style.keeps_ring_font ? font_size : view.theme.font_size.small;
        const Rect one_row{inner.max - Vec2{3.4F, 1} * em, inner.max};
        const float width =
            metrics.MeasureText(view.Say(_("Why no leader?")), {{}, em, FontKind::kSemiBold}).x;
        const Rect two_rows{inner.max - Vec2{width + em / 2, (1 + kCornerLinkPitchEms) * em},
                            inner.max};
        const bool has_second_link = !spec.custom_positions.empty() ||
                                     (style.shows_detail_links && !RunningLeader(view.cluster));
        spec.hyperlink_room = style.shows_detail_links ? two_rows : one_row;
        spec.hyperlink_area = has_second_link ? two_rows : one_row;
    }
    if (style.counts_omitted_labels)
        spec.omission_area = OmissionNote(view, metrics, 10, spec.area.Inset(3).min).box;
    return spec;
}

void AddServers(const PictureView& view, Canvas& metrics, const std::vector<Slot>& outsiders,
                RingScene& scene) {
    RingLayout& ring = scene.layout;
    for (const Slot slot : ShownSlots(view)) {
        scene.servers.push_back({slot,
                                 {.center = ring.node_centers[slot],
                                  .radius = ring.node_radius,
                                  .detail_level = ring.detail_level,
                                  .name_direction = ring.outward_directions[slot],
                                  .min_font_size = scene.spec.min_font_size,
                                  .is_faded = std::ranges::count(outsiders, slot) > 0},
                                 IsProminent(view, slot)});
    }
    if (ring.detail_level != DetailLevel::kSmall) return;
    // Small discs have their names outside, if there is room. The most relevant are placed first.
    for (const bool is_relevant : {true, false}) {
        for (SceneServer& scene_server : scene.servers) {
            const raft::sim::Server& server = view.cluster.servers()[scene_server.slot];
            if (is_relevant != (scene_server.is_prominent || IsViolating(view, server.id())))
                continue;
            const Rect box = OuterNameRect(view, metrics, server, scene_server.placement);
            scene_server.placement.shows_name = IsFree(ring, box);
            if (scene_server.placement.shows_name) ring.label_boxes.emplace_back(box);
        }
    }
}

// Writes the link's latency and loss on it, or beside a short link.
void AddLinkNote(const PictureView& view, Canvas& metrics, std::string text, SceneLink& link,
                 RingScene& scene) {
    RingLayout& ring = scene.layout;
    const TextStyle style{view.theme.text_muted, scene.spec.min_font_size, FontKind::kRegular,
                          Align::kCenter};
    const Vec2 half = metrics.MeasureText(text, style) * 0.5F + Vec2{view.theme.spacing.tight, 0};
    const bool has_sign = link.is_held || link.is_cut_forward || link.is_cut_backward;
    std::vector<Vec2> places;
    for (const float fraction : {0.5F, 0.38F, 0.62F, 0.3F, 0.7F}) {
        if (fraction != 0.5F || !has_sign) places.push_back(PointOn(link.lane, fraction));
    }
    const Vec2 along = DirectionOn(link.lane, 0.5F);
    Vec2 outward = Vec2{-along.y, along.x} * ring.node_radius;
    if (Dot(outward, ring.outward_directions[link.a]) < 0) outward = outward * -1;
    for (const float distance : {0.5F, 1.0F, -0.5F, -1.0F, 1.5F, -1.5F})
        places.push_back(PointOn(link.lane, 0.5F) + outward * distance);
    for (const Vec2 at : places) {
        const Rect box{at - half, at + half};
        if (!IsFree(ring, box)) continue;
        ring.label_boxes.emplace_back(box);
        link.note = {std::move(text), style, box};
        return;
    }
    scene.omitted_count += 1;
}

// The cut between two sides stands for all links across it.
void AddLinks(const PictureView& view, Canvas& metrics, RingScene& scene) {
    const raft::sim::Network& network = view.cluster.network();
    const std::vector<std::size_t>& sides = scene.spec.partition_sides;
    const bool is_fully_linked = scene.spec.server_count <= kFullyLinkedServersMax;
    const bool has_holds = !network.hold_filters().empty();
    const bool shows_links = view.Shows(raft::sim::ScreenPart::kLinks);
    const Target& selected = view.input.selected_target;
    scene.links.reserve(scene.servers.size() * scene.servers.size() / 2);
    for (const SceneServer& first : scene.servers) {
        for (const SceneServer& second : scene.servers) {
            const Slot a = first.slot;
            const Slot b = second.slot;
            if (a >= b || (!sides.empty() && sides[a] != sides[b])) continue;
            const raft::NodeId one = NodeAt(a);
            const raft::NodeId other = NodeAt(b);
            SceneLink& link = scene.links.emplace_back(
                SceneLink{a, b, LinkOf(scene.layout, a, b), network.IsCut(one, other),
                          network.IsCut(other, one),
                          has_holds && (IsHeld(network, one, other) || IsHeld(network, other, one)),
                          static_cast<float>(network.LossOf(one, other, view.cluster.options())) /
                              raft::kRatioOne});
            // With `labels_in_place`, ordinary links would hide the arrows.
            const bool is_cut = link.is_cut_forward || link.is_cut_backward;
            if (!shows_links || (view.style.labels_in_place && !is_cut)) continue;
            std::string note = LinkNote(view, one, other);
            const bool joins_members = !first.placement.is_faded && !second.placement.is_faded;
            link.is_drawn =
                is_cut || link.is_held || !note.empty() ||
                (selected.kind == TargetKind::kLink && view.IsSelected(link.target())) ||
                (joins_members && (is_fully_linked || first.is_prominent || second.is_prominent));
            if (!note.empty() && view.style.shows_link_notes)
                AddLinkNote(view, metrics, std::move(note), link, scene);
        }
    }
}

// Puts each label in the part of its reserved box that is nearest to its server or its corner.
void AddLabels(const PictureView& view, Canvas& metrics, std::vector<RingLabel> labels,
               RingScene& scene) {
    const RingLayout& ring = scene.layout;
    for (std::size_t i = 0; i < labels.size(); ++i) {
        const LabelSpec spec = labels[i].spec;
        if (spec.kind == LabelSpec::Kind::kHeading)
            scene.is_majority_by_side[spec.owner] = labels[i].is_majority;
        const std::optional<Rect>& place = ring.label_boxes[i];
        if (!place) continue;
        LabelMetrics measured = MeasureLabel(metrics, labels[i], ring.label_font_size);
        const Vec2 half = measured.size * 0.5F;
        const Vec2 goal = spec.corner               ? Lerp(ring.center, place->center(), 2)
                          : spec.is_beside_server() ? ring.node_centers[spec.owner]
                                                    : place->center();
        const Vec2 center = NearestIn({place->min + half, place->max - half}, goal);
        const Rect box{center - half, center + half};
        // A partition does not affect clients, but a line through it would look like a leak. A line
        // that is itself cut stays, to carry its break.
        std::erase_if(labels[i].contacted_slots, [&](Slot slot) {
            const auto is_cut = [&](const raft::sim::ClientHop& hop) {
                return view.cluster.network().CutEvent(hop).has_value();
            };
            return !ring.cuts.empty() && MeetsCut(ring, LineOfCard(ring, box, slot)) &&
                   std::ranges::none_of(
                       raft::sim::HopsBetween(labels[i].latest_request->client, NodeAt(slot)),
                       is_cut);
        });
        scene.labels.push_back({std::move(labels[i]), box, std::move(measured.column_widths)});
    }
}

HitArea HitAreaOf(const SceneMessage& symbol) {
    const float size = symbol.placement.size;
    const Vec2 overhang{std::max(symbol.box.width() - size, 0.0F) / 2, 0};
    return {symbol.target(), symbol.box.center() - overhang, symbol.box.center() + overhang,
            size * kMessageHitRadius};
}

}  // namespace

RingScene RingSceneOf(const PictureView& view, Canvas& metrics, const Rect& area,
                      const std::function<RingLayout(const RingSpec&)>& lay_out) {
    RingScene scene;
    scene.spec = RingSpecOf(view, metrics, area, scene);
    const std::vector<Slot> outsiders = OutsidersOf(view);
    std::vector<RingLabel> labels = RingLabelsOf(view, outsiders);
    for (RingLabel& label : labels) {
        label.spec.size_in_ems = SizeInEms(metrics, label, scene.spec.min_font_size);
        scene.spec.labels.push_back(label.spec);
    }
    scene.layout = lay_out(scene.spec);
    scene.omitted_count = scene.layout.omitted_count;
    if (scene.omitted_count > 0) scene.layout.label_boxes.emplace_back(scene.spec.omission_area);
    AddLabels(view, metrics, std::move(labels), scene);
    AddServers(view, metrics, outsiders, scene);
    AddLinks(view, metrics, scene);
    if (scene.omitted_count > 0 && view.style.counts_omitted_labels) {
        scene.omission_note =
            OmissionNote(view, metrics, scene.omitted_count, scene.spec.omission_area.min);
    }
    AddMessages(view, metrics, scene);
    return scene;
}

float MessageSizeOf(const RingScene& scene) {
    constexpr float kSizePerRadius = 0.54F;
    const DetailLevel detail = scene.layout.detail_level;
    const float minimum = detail == DetailLevel::kSmall  ? 8
                          : detail == DetailLevel::kName ? 12
                                                         : 16;
    return std::round(
        std::max(scene.layout.node_radius * kSizePerRadius, minimum * scene.spec.scale));
}

std::vector<HitArea> HitAreasOf(const RingScene& scene) {
    std::vector<HitArea> areas;
    for (const SceneMessage& symbol : scene.messages) {
        if (symbol.is_in_flight) areas.push_back(HitAreaOf(symbol));
    }
    for (const SceneLink& link : scene.links) {
        const Lane& lane = link.lane;
        // The middle of a curved link is beside the straight line.
        const Vec2 bend = (PointOn(lane, 0.5F) - Lerp(lane.from, lane.to, 0.5F)) * 0.7F;
        areas.push_back({link.target(), lane.from + bend, lane.to + bend,
                         scene.layout.node_radius * kLinkHitRadius});
    }
    return areas;
}

Target TargetAt(const PictureView& view, const RingScene& scene, Vec2 point, float touch_radius) {
    // In disc radii. A server takes precedence over messages only in its core.
    constexpr float kServerCore = 0.8F;
    constexpr float kServerReach = 1.15F;
    const auto server_within = [&](float radius) -> std::optional<Target> {
        for (const auto& [slot, placement, is_prominent] : scene.servers) {
            if (Distance(placement.center, point) <= radius)
                return Target{TargetKind::kServer, slot, 0};
        }
        return std::nullopt;
    };
    const float r = scene.layout.node_radius;
    if (const auto server = server_within(kServerCore * r)) return *server;
    for (const SceneMessage& symbol : scene.messages) {
        const HitArea area = HitAreaOf(symbol);
        // Moving messages are hard to hit, so their target is larger than their shape.
        if (symbol.is_in_flight &&
            DistanceToSegment(point, area.from, area.to) <= std::max(area.radius + 3, touch_radius))
            return area.target;
    }
    if (const auto server = server_within(std::max(kServerReach * r, 1.5F * touch_radius)))
        return *server;
    Target nearest{TargetKind::kRing, 0, 0};
    float nearest_distance = std::max({kLinkHitRadius * r, 3.0F, touch_radius});
    for (const SceneLink& link : scene.links) {
        const float distance = DistanceTo(link.lane, point);
        if (distance >= nearest_distance ||
            !(link.is_drawn || view.style.accepts_actions || IsActionTarget(view, link.target())))
            continue;
        nearest_distance = distance;
        nearest = link.target();
    }
    return nearest;
}

std::string ModesText(const PictureView& view) {
    if (!view.style.shows_modes || view.cluster.is_draw_only()) return {};
    if (!view.cluster.Knows(Knowledge::kInternals)) return view.Say(_("Imported trace"));
    const raft::sim::ClusterOptions& options = view.cluster.options();
    std::string text =
        options.clock_mode == raft::sim::DriveMode::kManual ? view.Say(_("Manual clock")) : "";
    const auto add = [&](const std::string& mode) { text += (text.empty() ? "" : " · ") + mode; };
    if (options.delivery_mode == raft::sim::DriveMode::kManual) add(view.Say(_("Manual delivery")));
    if (options.bandwidth != 0) {
        add(view.translator.Say(_("Bandwidth: {bandwidth}"),
                                {{"bandwidth", raft::sim::PrintBandwidth(options.bandwidth)}}));
    }
    return text;
}

std::string BugBannerText(const PictureView& view) {
    constexpr std::size_t kNamedBugsMax = 3;
    const std::size_t count = view.cluster.options().node.bugs.List().size();
    if (count == 0) return {};
    if (view.style.is_for_newcomers)
        return view.translator.Say(_("Not Raft: a rule is broken on purpose"));
    std::string names = raft::sim::BugNames(view.cluster.options(), " · ", kNamedBugsMax);
    if (count > kNamedBugsMax) {
        names += " " + view.translator.Say(_("and {n} more", "rules"),
                                           {{"n", std::to_string(count - kNamedBugsMax)}});
    }
    return view.translator.Say(_("Bug injected: {bugs}"), {{"bugs", names}});
}

}  // namespace render::views
