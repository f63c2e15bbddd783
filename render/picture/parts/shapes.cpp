// Draws servers as discs and tokens, and the basic shapes that views share.
#include "render/picture/parts/shapes.h"

#include <algorithm>
#include <array>
#include <cmath>

#include "render/picture/parts/symbols.h"

namespace render::views {

namespace {

using raft::sim::Server;

constexpr float kTokenHeight = 22;
constexpr float kTokenIconSize = 13;
constexpr float kTokenIconGap = 3;
constexpr float kTokenWidthMin = 30;
constexpr float kTokenPadding = 0.8F;  // On each side, as a multiple of `spacing.small`.

// The font size of the role and the term, divided by the disc radius.
constexpr float kTermFontRatio = 0.37F;
constexpr float kTermFontRatioMax = 0.44F;

bool IsCampaigning(DisplayRole role) {
    return role == DisplayRole::kCandidate || role == DisplayRole::kPreCandidate;
}

bool HasRoleIcon(DisplayRole role) {
    return IsCampaigning(role) || role == DisplayRole::kLeader || role == DisplayRole::kPaused ||
           role == DisplayRole::kDown;
}

// The colors of a server's disc or token.
struct ServerColors {
    Color fill{};
    Color outline{};
    Color text_color{};
};

// A leader is solid, a follower is tinted, and a candidate or a non-voter is hollow. A stale leader
// is shaded between a leader and a follower. Term 0 has no tint, since gray means crashed.
ServerColors ColorsOf(const PictureView& view, const Server& server, bool is_faded = false) {
    const Theme& theme = view.theme;
    const raft::Term term = ColorTermOf(view, server.node().current_term());
    const TermHue& hue = theme.Term(HueOf(term));
    const DisplayRole role = RoleOf(server);
    if (is_faded && server.up())
        return {theme.stage_fill, Mix(hue.outline, theme.stage_fill, 0.65F), theme.text_muted};
    if (IsStaleLeader(view, server))
        return {Mix(hue.fill, hue.outline, 0.25F), hue.outline, theme.text_on_term};
    if (role == DisplayRole::kLeader) return {hue.outline, hue.outline, theme.text_on_accent};
    if (IsCampaigning(role) || IsNonVoter(view.cluster, server))
        return {theme.panel_fill, hue.outline, theme.text};
    if (role == DisplayRole::kDown) return {theme.down_fill, theme.down_outline, theme.text_muted};
    if (role == DisplayRole::kUnknown)
        return {theme.stage_fill, theme.text_muted, theme.text_muted};
    if (term == 0) return {theme.panel_fill, hue.outline, theme.text};
    return {hue.fill, hue.outline, theme.text_on_term};
}

TextStyle TokenStyle(const PictureView& view, const Server& server) {
    return {ColorsOf(view, server).text_color, view.theme.font_size.tiny, FontKind::kSemiBold,
            Align::kCenter};
}

std::string OuterNameText(const PictureView& view, const Server& server) {
    std::string name = view.translator.Server(server.id());
    if (!view.style.is_still) return name;
    return name + " t" + TermNumber(view, server.node().current_term());
}

std::string TermText(const PictureView& view, raft::Term term) {
    return view.translator.Say(_("term {term}"), {{"term", TermNumber(view, term)}});
}

// Draws the remaining election timeout as an arc that shrinks toward twelve o'clock.
void DrawElectionTimer(const PictureView& view, Canvas& canvas, const Server& server,
                       const ServerPlacement& placement) {
    const raft::Node& node = server.node();
    if (!server.up() || !node.election_timer_runs() || !view.Shows(raft::sim::ScreenPart::kTimers))
        return;
    // Equal arc lengths mean equal times on all servers, so that the shortest arc expires first.
    const Micros full_duration =
        std::max(node.options().election_timeout_max, node.election_timeout());
    const Micros time_left = node.election_timeout() - server.ElectionElapsed(view.cluster.now());
    if (full_duration <= 0 || time_left <= 0) return;
    const float width = std::max(placement.radius * 0.09F, 1.2F);
    const float fraction = static_cast<float>(time_left) / static_cast<float>(full_duration);
    const float radius = placement.radius * kTimerRadiusFactor - width / 2;
    const Stroke stroke{view.theme.timer_color, width};
    // A pause symbol takes the place of the start of a held timer's arc.
    const float start = server.timer_held() ? 0.04F : 0;
    const float end = server.timer_held() ? std::min(fraction, 1 - start) : fraction;
    NoteShown(view, LegendMark::kTimer);
    if (start < end) canvas.Arc(placement.center, radius, {start, end}, stroke);
    if (!server.timer_held()) return;
    NoteShown(view, LegendMark::kPaused);
    for (const float x : {-0.8F * width, 0.8F * width}) {
        const Vec2 middle = placement.center + Vec2{x, -radius - 0.3F * width};
        canvas.Line(middle - Vec2{0, 1.2F * width}, middle + Vec2{0, 1.2F * width},
                    {stroke.color, 0.8F * width});
    }
}

// Returns the square around the circle that marks a server, outside its election timer.
Rect MarkBox(const ServerPlacement& placement) {
    constexpr float kMarkRadiusFactor = 1.28F;
    return Rect{placement.center, placement.center}.Inset(-placement.radius * kMarkRadiusFactor);
}

// Draws the name, the role and the term on three lines, each as large as the disc allows.
void DrawDiscText(const PictureView& view, Canvas& canvas, const Server& server,
                  const ServerPlacement& placement) {
    // For a disc that does not show the role. All lengths here are in disc radii.
    constexpr float kNameFontSize = 0.68F;
    constexpr float kNameWidthMax = 1.6F;
    const ServerColors colors = ColorsOf(view, server, placement.is_faded);
    const float r = placement.radius;
    const auto write = [&](const std::string& text, float y, float width, const TextStyle& style) {
        canvas.Text(placement.center + Vec2{0, y * r}, text,
                    FittedStyle(canvas, text, style, width * r, 1));
    };
    const auto style = [&](float size, FontKind font) {
        return TextStyle{colors.text_color, std::round(size * r), font, Align::kCenter};
    };
    const std::string name = view.translator.Server(server.id());
    if (placement.detail_level == DetailLevel::kName)
        return write(name, 0, 1.8F, style(1.1F, FontKind::kSemiBold));
    const raft::Term term = server.node().current_term();
    const bool shows_term =
        view.Shows(raft::sim::ScreenPart::kTerms) && !view.style.hides_server_terms;
    // Until a lesson has introduced terms, omit the role if it does not tell running servers apart.
    const bool is_only_server = !shows_term && server.up() && view.cluster.servers().size() == 1;
    const bool precedes_roles =
        !shows_term && view.style.is_for_newcomers &&
        DisplayRoleOf(server) == DisplayRole::kFollower && !IsNonVoter(view.cluster, server) &&
        std::ranges::all_of(view.cluster.servers(), [](const Server& other) {
            return RoleOf(other) == DisplayRole::kFollower || !other.up();
        });
    if (is_only_server || precedes_roles ||
        (!shows_term && placement.detail_level == DetailLevel::kCompact))
        return write(name, 0, kNameWidthMax, style(kNameFontSize, FontKind::kSemiBold));
    if (placement.detail_level == DetailLevel::kCompact && view.style.labels_in_place) {
        write(name, -0.36F, kNameWidthMax, style(kNameFontSize, FontKind::kSemiBold));
        return write(
            TermText(view, term), 0.22F, 1.7F,
            {colors.text_color, placement.min_font_size, FontKind::kRegular, Align::kCenter});
    }
    if (placement.detail_level == DetailLevel::kCompact) {
        write(name, -0.27F, kNameWidthMax, style(kNameFontSize, FontKind::kSemiBold));
        return write("t" + TermNumber(view, term), 0.38F, 1.5F, style(0.6F, FontKind::kRegular));
    }
    // Unless it is known to have crashed, the server may have shut down gracefully.
    const std::string title = !view.cluster.Knows(Knowledge::kInternals) && !server.up()
                                  ? view.Say(_("Not running"))
                                  : ServerTitle(view, server);
    const float small_font_ratio =
        Clamp(placement.min_font_size / r, kTermFontRatio, kTermFontRatioMax);
    const float shift = shows_term ? 0 : 0.22F;
    write(name, shift - 0.48F, 1.3F, style(0.58F, FontKind::kSemiBold));
    write(title, shift + 0.02F, 1.74F, style(small_font_ratio, FontKind::kSemiBold));
    if (shows_term)
        write(TermText(view, term), 0.45F, 1.4F, style(small_font_ratio, FontKind::kRegular));
}

// Draws icons on the edge of the disc, for a fault, a violation and a pending disk write.
void DrawBadges(const PictureView& view, Canvas& canvas, const Server& server,
                const ServerPlacement& placement) {
    const Theme& theme = view.theme;
    const float r = placement.radius;
    const float size = std::max(r * 0.36F, 9 * theme.scale);
    const auto badge = [&](Vec2 corner) {
        const Vec2 at = placement.center + corner * (r * 0.8F);
        canvas.Disc(at, size * 0.7F, theme.stage_fill);
        return at;
    };
    const DisplayRole role = DisplayRoleOf(server);
    const bool has_fault = role == DisplayRole::kDown || role == DisplayRole::kPaused;
    if (placement.detail_level == DetailLevel::kSmall) {
        DrawRoleIcon(canvas, theme, role, placement.center, r * 1.1F,
                     ColorsOf(view, server, placement.is_faded).text_color);
    } else if (!view.style.labels_in_place &&
               (has_fault || (placement.detail_level != DetailLevel::kFull && HasRoleIcon(role)))) {
        DrawRoleIcon(canvas, theme, role, badge({1, -1}), size * 1.2F, theme.text);
    }
    if (IsViolating(view, server.id()))
        DrawIcon(canvas, Icon::kWarning, badge({-1, -1}), size * 1.4F, theme.alarm);
    if (server.disk().has_pending_writes() && view.style.shows_disk_writes &&
        placement.detail_level == DetailLevel::kFull) {
        DrawIcon(canvas, Icon::kDisk, badge({1, 1}), size * 0.85F, theme.text_muted);
        NoteShown(view, LegendMark::kDiskWrite);
    }
}

}  // namespace

void FramedRect(Canvas& canvas, const Rect& rect, float corner_radius, Color fill,
                const Stroke& border) {
    canvas.FillRect(rect, corner_radius, fill);
    canvas.StrokeRect(rect, corner_radius, border);
}

TextStyle FittedStyle(Canvas& canvas, std::string_view text, TextStyle style, float width,
                      float min_size) {
    const float text_width = WidthWithSubscripts(canvas, text, style);
    if (text_width > width)
        style.size = std::max(std::floor(style.size * width / text_width), min_size);
    return style;
}

void DrawArrowHead(Canvas& canvas, Vec2 from, Vec2 tip, float length, float spread, Color color) {
    const Vec2 direction = (tip - from) * (1 / std::max(Distance(from, tip), 0.01F));
    const Vec2 base_center = tip - direction * length;
    const Vec2 side = Vec2{-direction.y, direction.x} * (length * spread);
    canvas.Polygon(std::array{tip, base_center + side, base_center - side}, color);
}

void DrawProgressBar(Canvas& canvas, const Theme& theme, const Rect& track, float fraction) {
    const float end = std::lerp(track.min.x, track.max.x, Clamp(fraction, 0.0F, 1.0F));
    canvas.FillRect(track, track.height() / 2, theme.track_fill);
    canvas.FillRect({track.min, {end, track.max.y}}, track.height() / 2, theme.accent);
}

void Hatch(Canvas& canvas, const Rect& rect, float spacing, const Stroke& stroke) {
    canvas.PushClip(rect);
    for (float x = rect.min.x - rect.height(); x < rect.max.x; x += spacing) {
        canvas.Line({x, rect.max.y}, {x + rect.height(), rect.min.y}, stroke);
    }
    canvas.PopClip();
}

void TooltipOver(const PictureView& view, const std::string& id, const Rect& rect,
                 const std::vector<std::string>& lines) {
    PointerAreaAt(id.c_str(), rect);
    if (ImGui::IsItemHovered()) DrawTooltip(view, lines);
}

void DrawRoleIcon(Canvas& canvas, const Theme& theme, DisplayRole role, Vec2 center, float size,
                  Color color) {
    if (role == DisplayRole::kLeader) DrawIcon(canvas, Icon::kCrown, center, size, color);
    if (IsCampaigning(role)) DrawIcon(canvas, Icon::kBallot, center, size, color);
    if (role == DisplayRole::kPaused) DrawIcon(canvas, Icon::kPause, center, size * 0.75F, color);
    if (role == DisplayRole::kDown)
        DrawIcon(canvas, Icon::kCross, center, size * 0.75F, theme.alarm);
}

void NoteMarksOfServer(const PictureView& view, const Server& server, bool has_role_icon) {
    const DisplayRole role = DisplayRoleOf(server);
    if (view.Shows(raft::sim::ScreenPart::kTerms)) NoteShown(view, LegendMark::kTermColor);
    if (RoleOf(server) == DisplayRole::kLeader)
        NoteShown(view,
                  IsStaleLeader(view, server) ? LegendMark::kStaleLeader : LegendMark::kLeader);
    if (has_role_icon && role == DisplayRole::kLeader) NoteShown(view, LegendMark::kCrown);
    if (has_role_icon && IsCampaigning(role)) NoteShown(view, LegendMark::kBallot);
    if (role == DisplayRole::kDown) NoteShown(view, LegendMark::kCrashed);
    if (role == DisplayRole::kPaused) NoteShown(view, LegendMark::kPaused);
    if (IsViolating(view, server.id())) NoteShown(view, LegendMark::kViolation);
}

Vec2 TokenSize(const PictureView& view, Canvas& canvas, const Server& server) {
    const Theme& theme = view.theme;
    const std::string name = view.translator.Server(server.id());
    const float text_width = canvas.MeasureText(name, TokenStyle(view, server)).x;
    const float icon_width =
        HasRoleIcon(DisplayRoleOf(server)) ? (kTokenIconSize + kTokenIconGap) * theme.scale : 0;
    return {std::max(text_width + icon_width + 2 * kTokenPadding * theme.spacing.small,
                     kTokenWidthMin * theme.scale),
            kTokenHeight * theme.scale};
}

// Truncates the name to fit. The fill is that of the server's disc.
static void DrawToken(const PictureView& view, Canvas& canvas, const Server& server,
                      const Rect& rect, bool highlighted) {
    const Theme& theme = view.theme;
    const ServerColors colors = ColorsOf(view, server);
    FramedRect(canvas, rect, rect.height() / 2, colors.fill, {colors.outline, theme.thin_stroke});
    if (highlighted && view.style.shows_selection)
        DrawPointer(canvas, theme, rect.Inset(-2 * theme.scale),
                    rect.height() / 2 + 2 * theme.scale);
    Vec2 at = rect.center();
    if (const DisplayRole role = DisplayRoleOf(server); HasRoleIcon(role)) {
        const float size = kTokenIconSize * theme.scale;
        DrawRoleIcon(canvas, theme, role,
                     {rect.min.x + theme.spacing.small * kTokenPadding + size / 2, at.y}, size,
                     colors.text_color);
        at.x += (size + kTokenIconGap * theme.scale) / 2;
    }
    DrawEllipsized(canvas, at, view.translator.Server(server.id()), TokenStyle(view, server),
                   rect.width());
}

void TokenItem(const PictureView& view, Canvas& canvas, const Server& server, const Rect& rect,
               TokenClick click) {
    const Target target{TargetKind::kServer, SlotOf(view.cluster, server.id()), 0};
    const bool clicked =
        InvisibleButtonAt(("###token-" + raft::PrintServer(server.id())).c_str(), rect);
    const bool hovered = ImGui::IsItemHovered();
    if (hovered) view.input.hovered_target = target;
    const bool right_clicked = ImGui::IsItemHovered(ImGuiHoveredFlags_AllowWhenBlockedByPopup) &&
                               ImGui::IsMouseClicked(ImGuiMouseButton_Right);
    if (clicked) view.PostIntent(Select{target});
    if (right_clicked || (clicked && click == TokenClick::kOpensMenu)) {
        view.input.OpenMenu(
            target, hovered || right_clicked ? FromImgui(ImGui::GetMousePos()) : rect.center());
    }
    DrawToken(view, canvas, server, rect, hovered || view.input.selected_target == target);
    view.AnchorAt(rect, server.id());
}

bool IsViolating(const PictureView& view, raft::NodeId id) {
    const bool has_events = view.KnowsPast();
    return std::ranges::any_of(view.cluster.violations(), [&](const raft::Violation& violation) {
        if (violation.server == id) return true;
        // The write that a stale read has missed is not at fault.
        if (!has_events || violation.property == raft::Property::kLinearizability) return false;
        const auto* const other = view.past.recent_events.Find(violation.conflicting_event);
        return other != nullptr && other->server == id;
    });
}

Rect OuterNameRect(const PictureView& view, Canvas& canvas, const Server& server,
                   const ServerPlacement& placement) {
    constexpr float kNameDistance = 1.45F;  // From the center, in disc radii.
    const TextStyle style{view.theme.text, view.theme.font_size.tiny, FontKind::kSemiBold};
    const Vec2 half{canvas.MeasureText(OuterNameText(view, server), style).x / 2,
                    style.size * 0.42F};
    // Offset from the disc's edge by the text's extent in that direction.
    const float text_extent = std::abs(placement.name_direction.x) * half.x +
                              std::abs(placement.name_direction.y) * half.y;
    const Vec2 at =
        placement.center + placement.name_direction * (placement.radius * kNameDistance +
                                                       text_extent + view.theme.spacing.hairline);
    return {at - half, at + half};
}

bool HasServerChanged(const PictureView& view, const Server& server) {
    using enum raft::sim::ScreenPart;
    const Server* const earlier = ServerBeforeStep(view, server.id());
    if (earlier == nullptr) return view.style.earlier_cluster != nullptr;
    const raft::Node& node = server.node();
    return ServerTitle(*view.style.earlier_cluster, *earlier, view.translator) !=
               ServerTitle(view, server) ||
           (view.Shows(kTerms) && earlier->node().current_term() != node.current_term());
}

void HighlightServerChange(const PictureView& view, Canvas& canvas, const Server& server,
                           const ServerPlacement& placement) {
    const Rect mark = MarkBox(placement);
    if (HasServerChanged(view, server)) HighlightChange(view, canvas, mark, mark.height() / 2);
}

void DrawServer(const PictureView& view, Canvas& canvas, const Server& server,
                const ServerPlacement& placement) {
    const Theme& theme = view.theme;
    const float r = placement.radius;
    const Target target{TargetKind::kServer, SlotOf(view.cluster, server.id()), 0};
    const ServerColors colors = ColorsOf(view, server, placement.is_faded);
    NoteMarksOfServer(view, server, placement.detail_level != DetailLevel::kFull);
    // The outline is a larger disc underneath, which is cheaper to draw than an arc.
    canvas.Disc(placement.center, r, colors.outline);
    const bool has_rim = IsCampaigning(RoleOf(server)) || IsStaleLeader(view, server);
    const float outline_width = has_rim ? r * 0.1F : std::min(theme.normal_stroke, r * 0.08F);
    canvas.Disc(placement.center, r - outline_width, colors.fill);
    DrawElectionTimer(view, canvas, server, placement);
    const Rect mark = MarkBox(placement);
    if (view.subject.played_server == server.id()) {
        DrawPointer(canvas, theme, mark, mark.height() / 2);
    } else {
        PointIfSubject(view, canvas, target, mark, mark.height() / 2);
    }
    MarkIfActionTarget(view, target, mark);
    view.AnchorAt(Rect{placement.center, placement.center}.Inset(-r), server.id());
    DrawBadges(view, canvas, server, placement);
    if (placement.detail_level != DetailLevel::kSmall)
        return DrawDiscText(view, canvas, server, placement);
    if (!placement.shows_name) return;
    canvas.Text(OuterNameRect(view, canvas, server, placement).center(),
                OuterNameText(view, server),
                {theme.text, theme.font_size.tiny, FontKind::kSemiBold, Align::kCenter});
}

void DrawUnknownInterval(Canvas& canvas, const Theme& theme, float from, float to, float y) {
    const TextStyle style{theme.text_muted, theme.font_size.tiny, FontKind::kRegular,
                          Align::kCenter};
    if (to - from < style.size / 2) return;
    const float count = Clamp(std::floor((to - from) / (2 * style.size)), 1.0F, 200.0F);
    for (float i = 0.5F; i < count; ++i)
        canvas.Text({from + (to - from) * i / count, y}, "?", style);
}

}  // namespace render::views
