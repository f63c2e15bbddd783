// Paints the scene of the cluster picture, from back to front. Only the named arrows and their key
// are laid out here.
#include <algorithm>
#include <cmath>
#include <map>

#include "render/picture/parts/annotations.h"
#include "render/picture/picture.h"
#include "render/picture/ring/ring_scene.h"

namespace render::views {

namespace {

void PaintLane(Canvas& canvas, const Lane& lane, const Stroke& stroke) {
    if (lane.midpoint_offset == 0) {
        canvas.Line(lane.from, lane.to, stroke);
    } else {
        canvas.Polyline(PointsOf(lane), stroke);
    }
}

// Paints `text` on an opaque background, which hides the lines below it.
void PaintPlate(Canvas& canvas, const Theme& theme, const SceneText& text) {
    if (text.text.empty()) return;
    canvas.FillRect(text.box, theme.corner_radius_small, theme.panel_fill);
    canvas.Text(text.box.center(), text.text, text.style);
}

// A transparent `fill` or a `stroke` without width is left out.
void PaintArea(const PictureView& view, Canvas& canvas, const std::vector<Outline>& outlines,
               Color fill, const Stroke& stroke) {
    for (Outline outline : outlines) {
        if (fill.a > 0) canvas.Polygon(outline, fill);
        outline.push_back(outline.front());
        if (stroke.width > 0) canvas.Polyline(outline, stroke);
        view.ReportBackground(BoundsOf(outline));
    }
}

void PaintAreas(const PictureView& view, Canvas& canvas, const RingScene& scene) {
    const Theme& theme = view.theme;
    const std::vector<std::vector<Outline>>& areas = scene.layout.areas;
    if (scene.layout.is_reseating) return;
    for (std::size_t side = 0; side < areas.size(); ++side) {
        const auto verdict = scene.is_majority_by_side.find(side);
        if (verdict == scene.is_majority_by_side.end()) {
            // A fill would reveal whether the side has a majority, so it has only an outline.
            PaintArea(view, canvas, areas[side], theme.text.WithAlpha(0),
                      {theme.link_color, theme.thin_stroke});
        } else if (verdict->second) {
            PaintArea(view, canvas, areas[side], theme.panel_fill,
                      {theme.border, theme.thin_stroke});
        } else {
            PaintArea(view, canvas, areas[side], theme.text.WithAlpha(0.07F), {.width = 0});
        }
    }
}

// Highlights the partition and the links that the latest step has cut or healed.
void PaintNetworkChanges(const PictureView& view, Canvas& canvas, const RingScene& scene) {
    const raft::sim::Cluster* const earlier = view.style.earlier_cluster;
    if (earlier == nullptr || earlier->servers().size() != scene.spec.server_count ||
        scene.layout.is_reseating)
        return;
    const auto highlight = [&](const Lane& lane, float width) {
        PaintLane(canvas, lane, {view.theme.change_fill, scene.layout.node_radius * width});
        NoteShown(view, LegendMark::kChange);
    };
    if (PartitionSidesOf(*earlier) != scene.spec.partition_sides) {
        for (const Lane& cut : scene.layout.cuts) highlight(cut, 0.3F);
    }
    for (const SceneLink& link : scene.links) {
        const raft::NodeId a = NodeAt(link.a);
        const raft::NodeId b = NodeAt(link.b);
        if (link.is_drawn && (earlier->network().IsCut(a, b) != link.is_cut_forward ||
                              earlier->network().IsCut(b, a) != link.is_cut_backward))
            highlight(link.lane, 0.12F);
    }
}

void PaintLink(const PictureView& view, Canvas& canvas, const RingScene& scene,
               const SceneLink& link, const Target& pointed_target) {
    const Theme& theme = view.theme;
    if (IsActionTarget(view, link.target())) {
        // The page asks the student to cut or heal it, so it is shown even if links are hidden.
        PaintLane(canvas, link.lane, {theme.accent, theme.thick_stroke});
        const Vec2 middle = PointOn(link.lane, 0.5F);
        return MarkIfActionTarget(view, link.target(), {middle, middle});
    }
    const bool is_pointed_at = pointed_target == link.target();
    const bool joins_pointed_server = scene.spec.server_count > kFullyLinkedServersMax &&
                                      pointed_target.kind == TargetKind::kServer &&
                                      (pointed_target.id == link.a || pointed_target.id == link.b);
    if (!view.Shows(raft::sim::ScreenPart::kLinks) ||
        !(link.is_drawn || is_pointed_at || joins_pointed_server))
        return;
    // Links stay in the background by being thin, since a paler color would be hard to see.
    const bool is_small = scene.layout.detail_level == DetailLevel::kSmall;
    Stroke stroke{theme.link_color, theme.thin_stroke * (is_small ? 0.6F : 1)};
    const bool is_cut = link.is_cut_forward || link.is_cut_backward;
    if (is_cut || link.loss_share > 0) stroke.color = theme.alarm.WithAlpha(0.75F);
    if (!is_cut && link.loss_share > 0) {
        // The more messages a link loses, the more of its line is missing.
        const float period = 14 * theme.thin_stroke;
        stroke.gap_length = period * Clamp(link.loss_share, 0.2F, 0.8F);
        stroke.dash_length = period - stroke.gap_length;
        stroke.width *= 1.5F;
        NoteShown(view, LegendMark::kLossyLink);
    }
    if (is_pointed_at || view.IsSelected(link.target())) stroke.width += theme.normal_stroke;
    if (view.IsSelected(link.target())) stroke.color = theme.accent;
    PaintLane(canvas, link.lane, stroke);
}

// Paints a break across a line. If `is_one_way`, an arrow in `direction` ends at the break.
void PaintBreak(const Theme& theme, Canvas& canvas, Vec2 middle, Vec2 direction, float size,
                bool is_one_way) {
    const Vec2 tip = middle - direction * (size * 0.3F);
    if (is_one_way) DrawArrowHead(canvas, tip - direction, tip, size, 0.5F, theme.alarm);
    const Vec2 across = Vec2{-direction.y, direction.x} * (size * 1.1F);
    DrawPartitionLine(canvas, theme, middle - across, middle + across, size * 0.54F);
}

// Paints a break at the middle of a cut link, or a pause icon if it holds messages.
void PaintLinkSign(const Theme& theme, Canvas& canvas, const RingLayout& ring,
                   const SceneLink& link) {
    const float size = Clamp(ring.node_radius * 0.36F, 5.0F, 20.0F);
    const Vec2 middle = PointOn(link.lane, 0.5F);
    if (!link.is_cut_forward && !link.is_cut_backward) {
        if (!link.is_held) return;
        canvas.Disc(middle, size * 0.7F, theme.stage_fill);
        return DrawIcon(canvas, Icon::kPause, middle, size * 0.8F, theme.text_muted);
    }
    if (ring.detail_level == DetailLevel::kSmall) return;
    const Vec2 along = DirectionOn(link.lane, 0.5F);
    PaintBreak(theme, canvas, middle, link.is_cut_forward ? along : along * -1, size,
               link.is_cut_forward != link.is_cut_backward);
}

// The line to the server that a client has asked last is the strongest.
void PaintCardLines(const PictureView& view, Canvas& canvas, const RingLayout& ring,
                    const SceneLabel& label) {
    const RingLabel& content = label.content;
    if (content.spec.kind == LabelSpec::Kind::kState)
        PaintLane(canvas, LineOfCard(ring, label.box, content.spec.owner), content.border);
    for (const Slot slot : content.contacted_slots) {
        Stroke stroke = content.border;
        if (slot != content.spec.owner) stroke.width = view.theme.thin_stroke;
        PaintLane(canvas, LineOfCard(ring, label.box, slot), stroke);
    }
}

// Paints the banner of an injected bug, or else the modes.
void PaintHeader(const PictureView& view, Canvas& canvas, const RingScene& scene) {
    const Theme& theme = view.theme;
    const Rect bounds = scene.header_area.Inset(theme.spacing.tight);
    if (bounds.height() <= 0) return;
    if (view.style.shows_bug_banner && !BugBannerText(view).empty())
        return DrawBugBanner(view, canvas, bounds);
    DrawEllipsized(canvas, {bounds.min.x + theme.spacing.tight, bounds.center().y}, ModesText(view),
                   {theme.text_muted, scene.spec.min_font_size}, bounds.width());
}

void PaintMessage(const PictureView& view, Canvas& canvas, const SceneMessage& symbol,
                  const Target& pointed_target) {
    MessagePlacement placement = symbol.placement;
    // Messages that are lost, or wait at a cut, were sent at different times. Their number tells
    // nothing.
    if (symbol.is_stopped || !symbol.is_in_flight) placement.count = 1;
    const Rect box = DrawMessage(canvas, view.theme, symbol.symbol, placement);
    if (symbol.is_in_flight) {
        const Rect outline = box.Inset(-0.4F * placement.size);
        const float radius = outline.height() / 2;
        if (symbol.target() == pointed_target) {
            DrawPointer(canvas, view.theme, outline, radius);
        } else {
            PointIfSubject(view, canvas, symbol.target(), outline, radius);
        }
        MarkIfActionTarget(view, symbol.target(), outline);
    }
    if (const SceneText& name = symbol.name; !name.text.empty())
        canvas.Text(name.box.center(), name.text, name.style);
    PaintPlate(canvas, view.theme, symbol.size);
    if (view.report != nullptr) {
        for (const raft::Message* member : symbol.members)
            view.AnchorAt(box, raft::TypeOf(*member), member->from, member->to);
    }
    NoteShown(view, MarkOf(symbol.symbol));
    if (placement.lost) NoteShown(view, LegendMark::kLostMessage);
    if (placement.held) NoteShown(view, LegendMark::kHeldMessage);
    if (placement.count > 1) NoteShown(view, LegendMark::kMessageCount);
}

// ---- Without a legend, votes and messages are arrows ----

void PaintArrow(const Theme& theme, Canvas& canvas, const NamedArrow& arrow, Vec2 from, Vec2 to) {
    constexpr float kHeadLength = 6.5F;
    const float dash = arrow.is_dashed ? 3 : 0;
    canvas.Line(from, to - DirectionOn({from, to}, 0) * (kHeadLength - 1),
                {arrow.color, theme.normal_stroke, dash, dash * 0.8F});
    DrawArrowHead(canvas, from, to, kHeadLength, 0.45F, arrow.color);
}

// Paints the arrows, and a key to the arrows and the cuts below the ring.
void PaintNamedArrows(const PictureView& view, Canvas& canvas, const RingScene& scene) {
    constexpr float kSampleGap = 3;  // In pixels: between a sample in the key and its name.
    const Theme& theme = view.theme;
    const RingLayout& ring = scene.layout;
    const NamedArrows arrows = NamedArrowsOf(view, scene);
    std::map<std::string, NamedArrow> kinds;
    for (const auto& [ends, arrow] : arrows) {
        if (IsHidden(view, ends.first) || IsHidden(view, ends.second)) continue;
        const Lane link =
            LinkOf(ring, SlotOf(view.cluster, ends.first), SlotOf(view.cluster, ends.second));
        const Vec2 along = DirectionOn(link, 0);
        const Vec2 shift =
            arrows.contains({ends.second, ends.first}) ? Vec2{-along.y, along.x} * 4 : Vec2{};
        const Vec2 rim = along * (ring.node_radius + 2);
        PaintArrow(theme, canvas, arrow, link.from + rim + shift, link.to - rim + shift);
        if (!arrow.name.empty()) kinds.emplace(arrow.name, arrow);
    }
    Rect bounds = BoundsOf(ring.node_centers).Inset(-ring.node_radius);
    bounds.max.y += 1.2F * ring.label_font_size;  // Level with the panels that have a role there.
    for (const SceneLabel& label : scene.labels)
        bounds.max.y = std::max(bounds.max.y, label.box.max.y);
    for (const Lane& cut : ring.cuts) bounds.max.y = std::max({bounds.max.y, cut.from.y, cut.to.y});
    const Vec2 sample{16, 0};
    Vec2 at{bounds.min.x, bounds.max.y + 0.7F * ring.label_font_size};
    // Writes a name in the key, and returns where its sample line begins.
    const auto write = [&](const std::string& name, Color color) {
        const TextStyle style{color, ring.label_font_size};
        const float width = sample.x + kSampleGap + canvas.MeasureText(name, style).x;
        if (at.x + width > ring.area.max.x) at = {bounds.min.x, at.y + style.size};
        canvas.Text(at + sample + Vec2{kSampleGap, 0}, name, style);
        return std::exchange(at, at + Vec2{width + theme.spacing.small, 0});
    };
    for (const auto& [name, arrow] : kinds) {
        const Vec2 start = write(name, arrow.color);
        PaintArrow(theme, canvas, arrow, start, start + sample);
    }
    if (ring.cuts.empty() && std::ranges::none_of(scene.links, &SceneLink::is_drawn)) return;
    const Vec2 start =
        write(view.Say(ring.cuts.empty() ? _("link cut") : _("partition", "in the timeline")),
              theme.alarm);
    DrawPartitionLine(canvas, theme, start, start + sample, sample.x / 3.1F);
}

}  // namespace

void PaintCluster(const PictureView& view, Canvas& canvas, const RingScene& scene,
                  const Target& pointed_target) {
    const Theme& theme = view.theme;
    const RingLayout& ring = scene.layout;
    PaintAreas(view, canvas, scene);
    PaintNetworkChanges(view, canvas, scene);
    for (const SceneServer& server : scene.servers)
        HighlightServerChange(view, canvas, view.cluster.servers()[server.slot], server.placement);
    if (view.cluster.network().has_cuts()) NoteShown(view, LegendMark::kCut);
    for (const Lane& cut : ring.cuts) {
        if (ring.is_reseating) break;  // A server that passes through a cut would contradict it.
        DrawPartitionLine(canvas, theme, cut.from, cut.to,
                          Clamp(ring.node_radius * 0.3F, 6.0F, 14 * scene.spec.scale));
    }
    for (const SceneLink& link : scene.links) PaintLink(view, canvas, scene, link, pointed_target);
    for (const SceneLink& link : scene.links) {
        if (link.is_drawn) PaintLinkSign(theme, canvas, ring, link);
        if (link.is_drawn && link.is_held) NoteShown(view, LegendMark::kPaused);
    }
    for (const SceneLabel& label : scene.labels) PaintCardLines(view, canvas, ring, label);
    for (const auto& [slot, placement, is_prominent] : scene.servers) {
        DrawServer(view, canvas, view.cluster.servers()[slot], placement);
        if (placement.is_faded) NoteShown(view, LegendMark::kFadedServer);
    }
    for (const auto& [content, box, column_widths] : scene.labels) {
        DrawRingLabel(view, canvas, content, ring.label_font_size, box, column_widths);
        if (content.latest_request != nullptr) NoteShown(view, LegendMark::kClient);
    }
    for (const Lane& cut : scene.client_cuts) {
        const auto reverse = std::ranges::find(scene.client_cuts, cut.to, &Lane::from);
        const bool is_one_way = reverse == scene.client_cuts.end();
        if (is_one_way || &cut < &*reverse)
            PaintBreak(theme, canvas, PointOn(cut, 0.5F), DirectionOn(cut, 0.5F),
                       MessageSizeOf(scene) * 0.6F, is_one_way);
    }
    for (const SceneLink& link : scene.links) {
        const Rect& box = link.note.box;
        if (!link.note.text.empty() && DistanceTo(link.lane, box.center()) > box.height() / 2)
            canvas.Line(PointOn(link.lane, 0.5F), box.center(),
                        {theme.text_muted, theme.normal_stroke});
        PaintPlate(canvas, theme, link.note);
    }
    if (const SceneText& note = scene.omission_note; !note.text.empty())
        canvas.Text(note.box.center(), note.text, note.style);
    PaintHeader(view, canvas, scene);
}

void PaintMessages(const PictureView& view, Canvas& canvas, const RingScene& scene,
                   const Target& pointed_target) {
    if (view.style.labels_in_place) return PaintNamedArrows(view, canvas, scene);
    for (auto symbol = scene.messages.rbegin(); symbol != scene.messages.rend(); ++symbol)
        PaintMessage(view, canvas, *symbol, pointed_target);
}

void DrawBugBanner(const PictureView& view, Canvas& canvas, const Rect& bounds) {
    constexpr float kTilt = 0.14F;  // In radians, counterclockwise.
    constexpr float kHalfHeightEms = 0.65F;
    const Theme& theme = view.theme;
    const std::string text = BugBannerText(view);
    if (text.empty() || bounds.width() <= 0) return;
    const float margin = theme.spacing.small;
    TextStyle style{theme.bug_banner, theme.font_size.title, FontKind::kSemiBold, Align::kCenter};
    const auto width = [&] { return canvas.MeasureText(text, style).x + 2 * margin; };
    while (style.size > theme.font_size.tiny &&
           (width() > bounds.width() || style.size * (2 * kHalfHeightEms) > bounds.height()))
        style.size = std::max(style.size - theme.scale, theme.font_size.tiny);
    const std::string ellipsized_text = Ellipsize(canvas, text, style, bounds.width() - 2 * margin);
    const Vec2 half{canvas.MeasureText(ellipsized_text, style).x / 2 + margin,
                    std::min(style.size * kHalfHeightEms, bounds.height() / 2)};
    const Vec2 at{bounds.max.x - half.x, bounds.center().y};
    // Tilt it like a stamp, as far as the height allows.
    const float rise = std::max(bounds.height() / 2 - half.y, 0.0F);
    canvas.BeginRotation(at, -std::min(std::atan2(rise, half.x), kTilt) / (2 * kPi));
    FramedRect(canvas, {at - half, at + half}, theme.corner_radius_small,
               theme.stage_fill.WithAlpha(0.9F), {theme.bug_banner, theme.normal_stroke});
    canvas.Text(at, ellipsized_text, style);
    canvas.EndRotation();
}

}  // namespace render::views
