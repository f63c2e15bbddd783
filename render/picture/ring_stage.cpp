// Divides the stage, draws its header, and moves the picture from one layout to the next.
#include "render/picture/ring_stage.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include "raft/sim/script/bug_table.h"
#include "render/picture/cluster_display.h"
#include "render/picture/picture.h"

namespace render::views {

namespace {

// Returns the names of the injected bugs, such as "forget-vote · count-old-terms"; empty if none.
std::string InjectedBugs(const View& view) {
    constexpr std::size_t kNamedBugsMax = 3;
    const std::vector<raft::Bug> bugs = view.cluster.options().node.bugs.List();
    if (bugs.empty()) return {};
    std::string names = raft::sim::BugNames(view.cluster.options(), " · ", kNamedBugsMax);
    if (bugs.size() <= kNamedBugsMax) return names;
    return names + " " +
           view.translator.Say(_("and {n} more", "rules"),
                               {{"n", std::to_string(bugs.size() - kNamedBugsMax)}});
}

bool ShowsBugBanner(const View& view) {
    return view.style.shows_bug_banner && !InjectedBugs(view).empty();
}

// ---- The layout, and the motion from one to the next ----

// A comparison draws two pictures, so they are kept by the id of their panel.
struct RingMotions {
    std::map<ImGuiID, RingMotion> by_panel{};
    ImGuiID last_panel_id = 0;
};

// Returns the layout for `spec`, leaving the servers where they are if only labels have changed.
RingLayout NextLayout(const View& view, const RingMotion& motion, const RingSpec& spec) {
    if (view.style.shares_ring_layout) {
        constexpr std::size_t kComparedMax = 24;
        auto& slide_specs = view.ViewState<std::vector<RingSpec>>();
        if (slide_specs.size() < kComparedMax && std::ranges::count(slide_specs, spec) == 0)
            slide_specs.push_back(spec);
        return LayOutAlike(spec, slide_specs);
    }
    if (!DifferOnlyInLabels(motion.spec, spec)) return LayOutRing(spec);
    // If there was not room for all before, searching again in every frame would be in vain.
    const bool was_crowded = !HasAllLabels(motion.target_layout, motion.spec);
    // From page to page, servers that have made room for a label do not move back.
    const bool has_pages = view.app_state.narration.state != Narration::State::kInactive;
    if (spec.labels.size() < motion.spec.labels.size() && (was_crowded || !has_pages))
        return LayOutRing(spec);
    RingLayout ring = WithLabels(motion.target_layout, spec, true);
    return was_crowded || HasAllLabels(ring, spec) ? ring : LayOutRing(spec);
}

// Returns where the servers of `to` start, if those of `from` are shown now. New servers start in
// the gap before S1. If two servers would run into each other, all start at their destinations.
std::vector<Vec2> StartingCenters(const RingLayout& from, const RingLayout& to) {
    const std::size_t count = to.node_centers.size();
    const std::size_t old_count = from.node_centers.size();
    if (old_count == 0) return to.node_centers;
    std::vector<Vec2> centers;
    for (Slot slot = 0; slot < count; ++slot) {
        const Vec2 center = slot < old_count
                                ? from.node_centers[slot]
                                : Lerp(from.node_centers.back(), from.node_centers.front(),
                                       static_cast<float>(slot + 1 - old_count) /
                                           static_cast<float>(count + 1 - old_count));
        centers.push_back(NearestIn(to.area.Inset(from.node_radius), center));
        for (Slot other = 0; other < slot; ++other) {
            const float closest = DistanceToSegment({}, centers[slot] - centers[other],
                                                    to.node_centers[slot] - to.node_centers[other]);
            if (closest < 1.4F * to.node_radius) return to.node_centers;
        }
    }
    return centers;
}

// Starts a motion from what is shown to the layout for `spec`. If only labels change while servers
// are moving, that motion continues, or frequent changes would stall it.
void Retarget(const View& view, RingMotion& motion, RingSpec spec) {
    RingLayout target = NextLayout(view, motion, spec);
    const bool continues_motion = motion.shown_layout.node_centers != target.node_centers &&
                                  motion.target_layout.node_centers == target.node_centers;
    RingLayout from = continues_motion ? motion.start_layout : motion.shown_layout;
    from.node_centers = StartingCenters(from, target);
    const std::vector<std::optional<Rect>> old_label_boxes = std::exchange(from.label_boxes, {});
    for (const LabelSpec& label : spec.labels) {
        const auto& old_labels = motion.spec.labels;
        const auto matching_label =
            std::ranges::find_if(old_labels, [&](const LabelSpec& old_label) {
                // An area changes at once, and so does the place of its name.
                return old_label.kind == label.kind && old_label.id == label.id &&
                       label.kind != LabelSpec::Kind::kAreaName;
            });
        const auto index = static_cast<std::size_t>(matching_label - old_labels.begin());
        from.label_boxes.push_back(matching_label != old_labels.end() &&
                                           index < old_label_boxes.size()
                                       ? old_label_boxes[index]
                                       : std::nullopt);
    }
    motion.start_layout = std::move(from);
    motion.target_layout = std::move(target);
    motion.spec = std::move(spec);
    if (!continues_motion) motion.transition_progress = 0;
}

// Returns the layout at `fraction`, in [0, 1], of the way to the target.
RingLayout LayoutOnTheWay(const RingMotion& motion, float fraction) {
    const RingLayout& from = motion.start_layout;
    RingLayout ring = motion.target_layout;
    const bool servers_move = from.node_centers != ring.node_centers;
    if (servers_move) ring.node_radius = std::lerp(from.node_radius, ring.node_radius, fraction);
    ring.has_curved_links = ring.has_curved_links && from.has_curved_links;
    for (Slot slot = 0; servers_move && slot < ring.node_centers.size(); ++slot) {
        ring.node_centers[slot] = Lerp(from.node_centers[slot], ring.node_centers[slot], fraction);
        // The discs shrink while a new server squeezes in.
        for (Slot other = 0; other < slot; ++other) {
            const float distance = Distance(ring.node_centers[slot], ring.node_centers[other]);
            ring.node_radius = std::min(ring.node_radius, distance / (2 * kTimerRadiusFactor));
        }
    }
    PlaceCuts(ring, motion.spec);
    if (servers_move) PlaceAreas(ring, motion.spec);
    // If the picture moves as a whole, the servers and their labels start outside its new area.
    const Rect bounds = servers_move ? Union(from.area, ring.area) : ring.area;
    for (std::size_t i = 0; i < ring.label_boxes.size(); ++i) {
        if (!ring.label_boxes[i]) continue;
        // A new label moves with its server.
        const Slot server = motion.spec.labels[i].server_slot;
        const Vec2 remaining_offset =
            ring.node_centers[server] - motion.target_layout.node_centers[server];
        const Rect to = *ring.label_boxes[i];
        const Vec2 half = (to.max - to.min) * 0.5F;
        // A label that changes sides jumps, because it would otherwise pass through a server.
        const auto is_in_the_way = [&](Vec2 center) {
            return DistanceToSegment(center, from.label_boxes[i]->center(), to.center()) <=
                   ring.node_radius + half.y;
        };
        const bool slides =
            from.label_boxes[i] && std::ranges::none_of(ring.node_centers, is_in_the_way);
        const Vec2 center =
            NearestIn({bounds.min + half, bounds.max - half},
                      slides ? Lerp(from.label_boxes[i]->center(), to.center(), fraction)
                             : to.center() + remaining_offset);
        ring.label_boxes[i] = Rect{center - half, center + half};
    }
    return ring;
}

}  // namespace

std::string ModesText(const View& view) {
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

StageAreas StageAreasOf(const View& view, const Rect& area) {
    const PictureStyle& style = view.style;
    const float side = std::min(area.width(), area.height());
    const float font_size = Clamp(std::round(side * style.ring_font_fraction), style.ring_font_min,
                                  style.ring_font_max);
    const float margin = view.theme.spacing.small;
    const bool has_header = ShowsBugBanner(view) || !ModesText(view).empty();
    StageAreas areas{
        area, font_size, {area.min, {area.max.x, area.min.y + (has_header ? 2 * font_size : 0)}}};
    const Rect body_area{{area.min.x, areas.header_area.max.y}, area.max};
    const float links_width =
        style.shows_controls ? (style.reserves_second_link ? 7.2F : 4) * view.theme.font_size.small
                             : 0;
    areas.hyperlink_area = {body_area.max - Vec2{margin + links_width, margin + 2.5F * font_size},
                            body_area.max - Vec2{margin, margin}};
    // A wide stage has room to spare at its sides, unless every server has a card.
    const bool has_value_cards =
        view.Shows(raft::sim::ScreenPart::kValues) && !style.logs_show_state_machines;
    const bool has_state_cards = has_value_cards || view.Shows(raft::sim::ScreenPart::kDisks);
    if (const float side_column_width = 17 * font_size;
        !has_state_cards && body_area.width() - 2 * side_column_width > 1.4F * body_area.height()) {
        areas.cluster_area = {body_area.min + Vec2{side_column_width, 0},
                              body_area.max - Vec2{side_column_width, 0}};
        areas.message_card_area = {
            {body_area.min.x + margin, body_area.max.y - margin - 7 * font_size},
            {areas.cluster_area.min.x, body_area.max.y - margin}};
        return areas;
    }
    // In a low area, a strip below the cluster would flatten the ring, or crowd the disks' cards.
    const bool is_low = has_state_cards ? style.places_state_cards_first && !has_value_cards &&
                                              body_area.height() < 24 * font_size
                                        : body_area.height() < 19 * font_size;
    if (is_low && style.allows_card_column && body_area.width() > 24 * font_size) {
        areas.has_card_column = true;
        areas.cluster_area = body_area;
        if (!style.reserves_second_link) areas.hyperlink_area.min.y += 1.4F * font_size;
        areas.message_card_area = {
            {body_area.max.x - 9.5F * font_size, body_area.min.y + margin / 2},
            {body_area.max.x - margin / 2, areas.hyperlink_area.min.y}};
        return areas;
    }
    const float width = body_area.width() - 3 * margin - links_width;
    const float height = (width < 30 * font_size ? 3.8F : 2.8F) * font_size;
    areas.message_card_area = {{body_area.min.x + margin, body_area.max.y - margin / 2 - height},
                               {body_area.min.x + margin + width, body_area.max.y - margin / 2}};
    areas.cluster_area = {
        body_area.min,
        {body_area.max.x, std::max(areas.message_card_area.min.y - 2, body_area.min.y)}};
    return areas;
}

void DrawStageHeader(const View& view, Canvas& canvas, const StageAreas& areas) {
    const Theme& theme = view.theme;
    const Rect bounds = areas.header_area.Inset(theme.spacing.tight);
    if (ShowsBugBanner(view)) return DrawBugBanner(view, canvas, bounds);
    if (bounds.height() <= 0) return;
    DrawEllipsized(canvas, {bounds.min.x + theme.spacing.tight, bounds.center().y}, ModesText(view),
                   {theme.text_muted, areas.min_font_size}, bounds.width());
}

RingMotion& AdvanceLayout(const View& view, const StageAreas& areas,
                          const std::vector<RingLabel>& labels,
                          const std::vector<VoterSet>& voter_sets) {
    constexpr float kMotionSeconds = 0.5F;
    const PictureStyle& style = view.style;
    RingSpec spec{
        .area = areas.cluster_area,
        .server_count = view.cluster.servers().size(),
        .scale = style.ring_scale,
        .arrangement = style.can_move_servers ? view.ui.server_arrangement : Arrangement::kRing,
        .custom_positions = view.ui.custom_server_positions,
        .partition_sides = PartitionSidesOf(view.cluster),
        .prefers_large_discs = style.prefers_large_discs,
        .min_font_size = areas.min_font_size,
        .keeps_font_size = style.keeps_ring_font,
        .has_areas = ShowsAreas(view)};
    if (areas.has_card_column) {
        spec.card_column_width = areas.cluster_area.max.x - areas.message_card_area.min.x;
        spec.hyperlink_area = areas.hyperlink_area;
    }
    for (const VoterSet& set : voter_sets) {
        std::vector<Slot>& slots = spec.voter_sets.emplace_back();
        for (const raft::NodeId id : set.voters) slots.push_back(SlotOf(view.cluster, id));
    }
    for (const RingLabel& label : labels) spec.labels.push_back(label.spec);

    RingMotions& motions = view.SessionViewState<RingMotions>();
    RingMotion& motion = motions.by_panel[motions.last_panel_id = ImGui::GetID("###ring")];
    // Another cluster must not look like a continuation of this one.
    if (const auto count = view.app_state.history.restart_count(); count != motion.restart_count)
        motion = {.restart_count = count};
    const int frame = ImGui::GetFrameCount();
    const bool drawn_last_frame = std::exchange(motion.last_drawn_frame, frame) == frame - 1;
    if (spec != motion.spec) Retarget(view, motion, std::move(spec));
    const bool resized = std::exchange(motion.stage_area, areas.stage_area) != areas.stage_area;
    const bool animated = style.glides && drawn_last_frame && (!resized || style.glides_on_resize);
    const bool is_moving = motion.start_layout.node_centers != motion.target_layout.node_centers ||
                           motion.start_layout.label_boxes != motion.target_layout.label_boxes;
    // The first frame after a pause reports the whole pause as its duration.
    const float seconds = std::min(ImGui::GetIO().DeltaTime, 0.1F);
    motion.transition_progress =
        animated && is_moving
            ? std::min(motion.transition_progress + seconds / kMotionSeconds, 1.0F)
            : 1;
    const float t = motion.transition_progress;
    motion.shown_layout =
        t < 1 ? LayoutOnTheWay(motion, t * t * (3 - 2 * t)) : motion.target_layout;
    if (t < 1) view.ui.needs_another_frame = true;
    return motion;
}

const RingLayout& LastRingLayout(UiState& ui) {
    RingMotions& motions = ui.session_view_state.Of<RingMotions>();
    return motions.by_panel[motions.last_panel_id].shown_layout;
}

void DrawBugBanner(const View& view, Canvas& canvas, const Rect& bounds) {
    constexpr float kTilt = 0.14F;  // In radians, counterclockwise.
    const Theme& theme = view.theme;
    const std::string bugs = InjectedBugs(view);
    if (bugs.empty() || bounds.width() <= 0) return;
    const std::string text = view.style.names_bugs
                                 ? view.translator.Say(_("Bug injected: {bugs}"), {{"bugs", bugs}})
                                 : view.translator.Say(_("Not Raft: a rule is broken on purpose"));
    const float margin = theme.spacing.small;
    TextStyle style{theme.bug_banner, theme.font_size.title, FontKind::kSemiBold, Align::kCenter};
    const auto width = [&] { return canvas.MeasureText(text, style).x + 2 * margin; };
    while (style.size > theme.font_size.tiny &&
           (width() > bounds.width() || style.size * 1.3F > bounds.height()))
        style.size = std::max(style.size - theme.scale, theme.font_size.tiny);
    const std::string ellipsized_text = Ellipsize(canvas, text, style, bounds.width() - 2 * margin);
    const Vec2 half{canvas.MeasureText(ellipsized_text, style).x / 2 + margin,
                    std::min(style.size * 0.65F, bounds.height() / 2)};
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
