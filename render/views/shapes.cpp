// Draws servers, messages and logs from the cluster's state.
#include "render/views/shapes.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <span>
#include <string>
#include <vector>

#include "raft/sim/script/script.h"
#include "render/views/cluster_display.h"
#include "render/views/symbols.h"

namespace render::views {

namespace {

using raft::Index;
using raft::sim::Server;

constexpr float kTokenHeight = 22;
constexpr float kTokenIcon = 13;

// The font size of the role and the term, divided by the disc radius.
constexpr float kTermFontRatio = 0.37F;
constexpr AnimationSpec kCrashMotion{600, 0.7F};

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
    Color rim{};
    Color ink{};
};

// A leader is solid, a follower is tinted, and a candidate or a learner is hollow.
ServerColors ColorsOf(const Theme& theme, const Server& server) {
    const TermHue& hue = theme.Term(HueOf(server.node().current_term()));
    const DisplayRole role = RoleOf(server);
    if (role == DisplayRole::kLeader) return {hue.rim, hue.rim, theme.ink_on_accent};
    if (role == DisplayRole::kLearner || IsCampaigning(role))
        return {theme.panel, hue.rim, theme.ink};
    if (role == DisplayRole::kDown) return {theme.down_fill, theme.border, theme.ink_soft};
    if (role == DisplayRole::kUnknown) return {theme.stage, theme.ink_soft, theme.ink_soft};
    return {hue.fill, hue.rim, theme.ink_on_term};
}

TextStyle TokenStyle(const Theme& theme, const Server& server) {
    return {ColorsOf(theme, server).ink, theme.type.tiny, FontKind::kSemiBold, Align::kCenter};
}

Color Blend(Color a, Color b, float fraction) {
    const auto mix = [fraction](std::uint8_t from, std::uint8_t to) {
        const auto start = static_cast<float>(from);
        return static_cast<std::uint8_t>(
            std::lround(start + (static_cast<float>(to) - start) * fraction));
    };
    return {mix(a.r, b.r), mix(a.g, b.g), mix(a.b, b.b), mix(a.a, b.a)};
}

// Returns `style`, made smaller if `text` would be wider than `width`.
TextStyle ShrunkToFit(Canvas& canvas, std::string_view text, TextStyle style, float width) {
    const float needed = canvas.MeasureText(text, style).x;
    if (needed > width) style.size = std::max(std::floor(style.size * width / needed), 1.0F);
    return style;
}

std::string TermText(const View& view, raft::Term term) {
    return view.translator.Say(_("term {term}"), {{"term", TermNumber(view, term)}});
}

// Draws the remaining election timeout as an arc that shrinks toward twelve o'clock.
void DrawElectionTimer(const View& view, Canvas& canvas, const Server& server,
                       const ServerPlacement& position) {
    const raft::Node& node = server.node();
    if (!server.up() || !node.election_timer_runs() || !view.Shows(raft::sim::ScreenPart::kTimers))
        return;
    // In a lesson, equal arc lengths mean equal times on all servers.
    const Micros whole =
        view.InLesson() ? node.options().election_timeout_max : node.election_timeout();
    const Micros left = node.election_timeout() - server.ElectionElapsed(view.cluster.now());
    if (whole <= 0 || left <= 0) return;
    const float width = std::max(position.radius * 0.09F, 1.2F);
    const float share = std::min(static_cast<float>(left) / static_cast<float>(whole), 1.0F);
    canvas.Arc(position.center, position.radius * kTimerReach - width / 2, {0, share},
               {Mix(view.theme.ink_soft, view.theme.stage, 0.35F), width});
}

// Draws the name, the role and the term on three lines, each as large as the disc allows.
void DrawDiscText(const View& view, Canvas& canvas, const Server& server,
                  const ServerPlacement& position) {
    const ServerColors colors = ColorsOf(view.theme, server);
    const float r = position.radius;
    const auto write = [&](const std::string& text, float y, float width, const TextStyle& style) {
        canvas.Text(position.center + Vec2{0, y * r}, text,
                    ShrunkToFit(canvas, text, style, width * r));
    };
    const auto style = [&](float size, FontKind font) {
        return TextStyle{colors.ink, std::round(size * r), font, Align::kCenter};
    };
    const std::string name = view.translator.Server(server.id());
    const raft::Term term = server.node().current_term();
    if (position.detail == DetailLevel::kCompact) {
        write(name, -0.27F, 1.6F, style(0.68F, FontKind::kSemiBold));
        return write("t" + TermNumber(view, term), 0.38F, 1.5F, style(0.6F, FontKind::kRegular));
    }
    // In an imported trace the server may have shut down gracefully.
    const std::string title = view.cluster.recorded() && !server.up() ? view.Say(_("Not running"))
                                                                      : ServerTitle(view, server);
    const float small = Clamp(position.font / r, kTermFontRatio, 0.44F);
    write(name, -0.48F, 1.3F, style(0.58F, FontKind::kSemiBold));
    write(title, 0.02F, 1.74F, style(small, FontKind::kSemiBold));
    write(TermText(view, term), 0.45F, 1.4F, style(small, FontKind::kRegular));
}

// Draws icons on the edge of the disc, for a fault, a violation and a pending disk write.
void DrawBadges(const View& view, Canvas& canvas, const Server& server,
                const ServerPlacement& position) {
    const Theme& theme = view.theme;
    const float r = position.radius;
    const float size = std::max(r * 0.36F, 9 * theme.scale);
    const auto badge = [&](Vec2 corner) {
        const Vec2 at = position.center + corner * (r * 0.8F);
        canvas.Disc(at, size * 0.7F, theme.stage);
        return at;
    };
    const DisplayRole role = DisplayRoleOf(server);
    const bool fault = role == DisplayRole::kDown || role == DisplayRole::kPaused;
    if (position.detail == DetailLevel::kSmall) {
        DrawRoleIcon(canvas, theme, role, position.center, r * 1.1F, ColorsOf(theme, server).ink);
    } else if (fault || (position.detail == DetailLevel::kCompact && HasRoleIcon(role))) {
        DrawRoleIcon(canvas, theme, role, badge({1, -1}), size * 1.2F, theme.ink);
    }
    if (IsViolating(view.cluster, server.id()))
        DrawIcon(canvas, Icon::kWarning, badge({-1, -1}), size * 1.4F, theme.alarm);
    if (server.disk().outstanding() && !view.InLesson() && position.detail == DetailLevel::kFull)
        DrawIcon(canvas, Icon::kDisk, badge({1, 1}), size * 0.85F, theme.ink_soft);
}

// Returns how many entries the commit animation has passed. Those glow and then fade.
float SweepFront(const raft::Node& node, const LogRowLayout& position) {
    constexpr float kFast = 1.7F;  // The sweep ends before the glow has faded.
    const auto entries = static_cast<float>(node.commit_index() - position.swept_from);
    return std::min(position.sweep.value_or(1) * kFast, 1.0F) * entries;
}

float LightOn(const raft::Node& node, const LogRowLayout& position, Index index) {
    if (!position.sweep || index <= position.swept_from || index > node.commit_index()) return 0;
    const auto at = static_cast<float>(index - position.swept_from) - 1;
    return Clamp(SweepFront(node, position) - at, 0.0F, 1.0F) * (1 - *position.sweep);
}

// The text of a log cell. The first of `headings` that fits is drawn; the last one always is.
struct CellText {
    std::vector<std::string> headings{};
    std::string detail{};
    bool struck = false;  // Strikes out the detail or, if that is not drawn, the heading.
};

CellText EntryText(const View& view, const raft::Entry& entry, const std::string& label) {
    const std::string number = std::to_string(entry.term);
    CellText text{{TermText(view, entry.term), "t" + number, number}, label};
    if (const raft::Configuration* members = entry.configuration()) {
        text.headings.insert(text.headings.begin(),
                             view.translator.Say(members->joint() ? _("term {term} · joint config")
                                                                  : _("term {term} · config"),
                                                 {{"term", number}}));
    }
    return text;
}

std::string SnapshotDetail(const View& view, raft::EntryId last) {
    return view.translator.Say(
        _("to index {index}, term {term}", "the last entry in a snapshot"),
        {{"index", std::to_string(last.index)}, {"term", std::to_string(last.term)}});
}

std::string SnapshotBrief(raft::EntryId last) {
    return "≤" + std::to_string(last.index) + " t" + std::to_string(last.term);
}

TextStyle CellStyle(const Theme& theme, float letters, FontKind font) {
    return {theme.ink_on_term, std::round(theme.type.small * letters), font, Align::kCenter};
}

// Draws the heading above the detail or, in a low cell, before it. The detail is cut or omitted if
// it does not fit.
void DrawCellText(Canvas& canvas, const Theme& theme, const CellText& text, const Rect& box,
                  float letters) {
    TextStyle bold = CellStyle(theme, letters, FontKind::kSemiBold);
    TextStyle plain = CellStyle(theme, letters, FontKind::kRegular);
    const float room = box.width() - 4 * theme.scale;
    const bool stacked = box.height() >= bold.size * 1.9F;
    const auto width = [&](const std::string& line, const TextStyle& style) {
        return canvas.MeasureText(line, style).x;
    };
    const auto draw_last = [&](Vec2 at, const std::string& line, const TextStyle& style) {
        canvas.Text(at, line, style);
        if (!text.struck) return;
        const Vec2 half{std::min(width(line, style) + theme.space.tight, room) / 2, 0};
        canvas.Line(at - half, at + half, {style.color, style.size / 10});
    };
    const float gap = theme.space.tight;
    const auto heading_for = [&](float space, std::size_t skipped) {
        return *std::find_if(text.headings.begin(),
                             text.headings.end() - 1 - static_cast<std::ptrdiff_t>(skipped),
                             [&](const std::string& one) { return width(one, bold) <= space; });
    };
    // Beside a detail, the bare number of a term would be ambiguous.
    const bool beside = !stacked && !text.detail.empty() && text.headings.size() > 1;
    std::string heading = beside ? heading_for(0, 1) : heading_for(room, 0);
    const float detail_room = beside ? room - width(heading, bold) - gap : room;
    plain.size = std::max(ShrunkToFit(canvas, text.detail, plain, detail_room).size,
                          std::round(plain.size * 0.8F));
    const bool fits = width(text.detail, plain) <= detail_room;
    if (text.detail.empty() || (!stacked && !beside) ||
        (!fits && detail_room < 2.6F * plain.size)) {
        heading = heading_for(room, 0);
        return draw_last(box.center(), heading, ShrunkToFit(canvas, heading, bold, room + 2));
    }
    const std::string detail = Ellipsize(canvas, text.detail, plain, detail_room);
    if (stacked) {
        const Vec2 apart{0, bold.size * 0.48F};
        canvas.Text(box.center() - apart, heading, ShrunkToFit(canvas, heading, bold, room));
        return draw_last(box.center() + apart, detail, plain);
    }
    canvas.Text(box.center() - Vec2{(width(detail, plain) + gap) / 2, 0}, heading, bold);
    draw_last(box.center() + Vec2{(width(heading, bold) + gap) / 2, 0}, detail, plain);
}

// The width of the pointed ends of a configuration entry, at scale 1.
constexpr float kConfigurationTip = 7;

void DrawEntry(const View& view, Canvas& canvas, const raft::Node& node, Index index,
               const Rect& box, const LogRowLayout& position) {
    const Theme& theme = view.theme;
    const EntryCell cell = CellOf(view, node, index);
    const raft::Entry& entry = node.log().At(index);
    const TermHue& hue = theme.Term(HueOf(cell.term));
    const bool outlined = !HidesCommitment(view);
    Color fill = cell.saved ? hue.fill : hue.fill.WithAlpha(0.4F);
    if (outlined) fill = Blend(fill, theme.good, 0.4F * LightOn(node, position, index));
    const Stroke rim = cell.committed
                           ? Stroke{hue.rim, theme.line * 1.2F}
                           : Stroke{theme.ink, theme.line, 4 * theme.scale, 3.5F * theme.scale};
    if (entry.configuration() != nullptr) {
        const float tip = std::min(kConfigurationTip * theme.scale, box.width() / 5);
        const float y = box.center().y;
        const std::array<Vec2, 7> corners{{{box.min.x, y},
                                           {box.min.x + tip, box.min.y},
                                           {box.max.x - tip, box.min.y},
                                           {box.max.x, y},
                                           {box.max.x - tip, box.max.y},
                                           {box.min.x + tip, box.max.y},
                                           {box.min.x, y}}};
        canvas.Polygon(std::span(corners).first(6), fill);
        if (outlined) canvas.Polyline(corners, rim);
    } else {
        canvas.FillRect(box, theme.radius_small, fill);
        if (outlined) canvas.StrokeRect(box, theme.radius_small, rim);
    }
    CellText text = position.terms_only ? CellText{{std::to_string(cell.term)}}
                                        : EntryText(view, entry, cell.label);
    text.struck = cell.skipped;
    DrawCellText(canvas, theme, text, box, position.letters);
}

// Draws the entries that a snapshot replaced as a stack of sheets, with the last included entry.
void DrawSnapshot(const View& view, Canvas& canvas, raft::EntryId last, Rect box, float letters) {
    const Theme& theme = view.theme;
    const Vec2 sheet{std::min(3 * theme.scale, box.width() / 12), 0};
    for (int i = 0; i < 3; ++i) {
        if (i > 0) box.min = box.min + sheet;
        FramedRect(canvas, box, 0, theme.down_fill, {theme.ink_soft, theme.thin});
    }
    const TextStyle bold = CellStyle(theme, letters, FontKind::kSemiBold);
    const std::string name = view.Say(_("snapshot"));
    const std::string detail = SnapshotDetail(view, last);
    const std::string brief = SnapshotBrief(last);
    const auto fits = [&](const std::string& text) {
        return canvas.MeasureText(text, bold).x <= box.width() - theme.space.tight;
    };
    const bool stacked = box.height() >= bold.size * 1.9F && fits(name) && fits(brief);
    DrawCellText(canvas, theme,
                 stacked ? CellText{{name}, fits(detail) ? detail : brief}
                         : CellText{{name + " " + detail, name + " " + brief, brief}},
                 box, letters);
}

void DrawCommitIndex(Canvas& canvas, const Theme& theme, const raft::Node& node,
                     const LogRowLayout& position) {
    const Index commit = node.commit_index();
    if (commit == 0 || commit + 1 < position.first || commit >= position.first + position.columns)
        return;
    float x = ColumnLeftX(position, commit + 1);
    if (position.sweep) {
        const float from = ColumnLeftX(position, position.swept_from + 1);
        const float share =
            SweepFront(node, position) / static_cast<float>(commit - position.swept_from);
        x = std::max(from + (x - from) * share, position.corner.x);
    }
    const float half = theme.thick * (position.terms_only ? 0.5F : 0.65F);
    canvas.FillRect({{x - half, position.corner.y - theme.thin},
                     {x + half, position.corner.y + position.height + theme.thin}},
                    0, theme.ink);
}

}  // namespace

void FramedRect(Canvas& canvas, const Rect& rect, float corner_radius, Color fill,
                const Stroke& border) {
    canvas.FillRect(rect, corner_radius, fill);
    canvas.StrokeRect(rect, corner_radius, border);
}

void DrawArrowHead(Canvas& canvas, Vec2 from, Vec2 tip, float length, float spread, Color color) {
    const Vec2 along = (tip - from) * (1 / std::max(Distance(from, tip), 0.01F));
    const Vec2 back = tip - along * length;
    const Vec2 side = Vec2{-along.y, along.x} * (length * spread);
    canvas.Polygon(std::array{tip, back + side, back - side}, color);
}

void Hatch(Canvas& canvas, const Rect& rect, float apart, const Stroke& stroke) {
    canvas.PushClip(rect);
    for (float x = rect.min.x - rect.height(); x < rect.max.x; x += apart) {
        canvas.Line({x, rect.max.y}, {x + rect.height(), rect.min.y}, stroke);
    }
    canvas.PopClip();
}

void TooltipOver(const View& view, const std::string& id, const Rect& rect,
                 const std::vector<std::string>& lines) {
    InvisibleButtonAt(id.c_str(), rect);
    if (ImGui::IsItemHovered()) DrawTooltip(view, lines);
}

void DrawSelection(Canvas& canvas, const Theme& theme, const Rect& rect) {
    const float arm = std::min(rect.width(), rect.height()) * 0.24F;
    for (const float x : {rect.min.x, rect.max.x}) {
        for (const float y : {rect.min.y, rect.max.y}) {
            const std::array<Vec2, 3> bracket{{{x == rect.min.x ? x + arm : x - arm, y},
                                               {x, y},
                                               {x, y == rect.min.y ? y + arm : y - arm}}};
            canvas.Polyline(bracket, {theme.accent, theme.thick * 0.85F});
        }
    }
}

void DrawRoleIcon(Canvas& canvas, const Theme& theme, DisplayRole role, Vec2 center, float size,
                  Color color) {
    if (role == DisplayRole::kLeader) DrawIcon(canvas, Icon::kCrown, center, size, color);
    if (IsCampaigning(role)) DrawIcon(canvas, Icon::kBallot, center, size, color);
    if (role == DisplayRole::kPaused) DrawIcon(canvas, Icon::kPause, center, size * 0.75F, color);
    if (role == DisplayRole::kDown)
        DrawIcon(canvas, Icon::kCross, center, size * 0.75F, theme.alarm);
}

Vec2 TokenSize(const View& view, Canvas& canvas, const Server& server) {
    const Theme& theme = view.theme;
    const std::string name = view.translator.Server(server.id());
    const float text = canvas.MeasureText(name, TokenStyle(theme, server)).x;
    const float sign = HasRoleIcon(DisplayRoleOf(server)) ? (kTokenIcon + 3) * theme.scale : 0;
    return {std::max(text + sign + 1.6F * theme.space.small, 30 * theme.scale),
            kTokenHeight * theme.scale};
}

void DrawToken(const View& view, Canvas& canvas, const Server& server, const Rect& rect, bool lit) {
    const Theme& theme = view.theme;
    const ServerColors colors = ColorsOf(theme, server);
    FramedRect(canvas, rect, rect.height() / 2, colors.fill, {colors.rim, theme.thin});
    if (lit) DrawSelection(canvas, theme, rect.Inset(-2 * theme.scale));
    Vec2 at = rect.center();
    if (const DisplayRole role = DisplayRoleOf(server); HasRoleIcon(role)) {
        const float size = kTokenIcon * theme.scale;
        DrawRoleIcon(canvas, theme, role, {rect.min.x + theme.space.small * 0.8F + size / 2, at.y},
                     size, colors.ink);
        at.x += (size + 3 * theme.scale) / 2;
    }
    DrawEllipsized(canvas, at, view.translator.Server(server.id()), TokenStyle(theme, server),
                   rect.width());
}

void TokenItem(const View& view, Canvas& canvas, const Server& server, const Rect& rect,
               TokenClick click) {
    UiState& ui = view.ui;
    const Target target{TargetKind::kServer, SlotOf(view.cluster, server.id()), 0};
    const bool clicked =
        InvisibleButtonAt(("###token-" + raft::PrintServer(server.id())).c_str(), rect);
    const bool hovered = ImGui::IsItemHovered();
    if (hovered) ui.hovered = target;
    const bool right = ImGui::IsItemHovered(ImGuiHoveredFlags_AllowWhenBlockedByPopup) &&
                       ImGui::IsMouseClicked(ImGuiMouseButton_Right);
    if (clicked) view.PostIntent(Select{target});
    if (right || (clicked && click == TokenClick::kOpensMenu)) {
        ui.menu_target = target;
        ui.menu_at = FromImgui(ImGui::GetMousePos());
        ui.menu_shown = false;
    }
    DrawToken(view, canvas, server, rect, hovered || ui.selected == target);
    view.AnchorAt(rect, server.id());
}

bool IsViolating(const raft::sim::Cluster& cluster, raft::NodeId id) {
    const auto& violations = cluster.violations();
    return std::any_of(violations.begin(), violations.end(),
                       [&](const raft::Violation& violation) { return violation.server == id; });
}

namespace {

// A figure adds the term to the name, since it may be printed without color.
std::string OuterNameText(const View& view, const Server& server) {
    std::string name = view.translator.Server(server.id());
    if (view.paper == nullptr) return name;
    return name + " t" + TermNumber(view, server.node().current_term());
}

}  // namespace

Rect OuterNameRect(const View& view, Canvas& canvas, const Server& server,
                   const ServerPlacement& position) {
    const TextStyle style{view.theme.ink, view.theme.type.tiny, FontKind::kSemiBold};
    const Vec2 half{canvas.MeasureText(OuterNameText(view, server), style).x / 2,
                    style.size * 0.42F};
    // Offset from the disc's edge by the text's extent in that direction.
    const float reach =
        std::abs(position.outward.x) * half.x + std::abs(position.outward.y) * half.y;
    const Vec2 at = position.center +
                    position.outward * (position.radius * 1.45F + reach + view.theme.space.hair);
    return {at - half, at + half};
}

void DrawServer(const View& view, Canvas& canvas, const Server& server,
                const ServerPlacement& position) {
    const Theme& theme = view.theme;
    const float r = position.radius;
    const Target target{TargetKind::kServer, SlotOf(view.cluster, server.id()), 0};
    ServerColors colors = ColorsOf(theme, server);
    if (!server.up()) {
        const auto crash =
            AnimationProgress(view, server, kCrashMotion, [](const raft::sim::Event& event) {
                const auto* life = std::get_if<raft::sim::LifecycleEvent>(&event.body);
                return life != nullptr && life->change == raft::sim::LifecycleChange::kCrashed;
            });
        colors.fill = Blend(theme.Term(HueOf(server.node().current_term())).fill, colors.fill,
                            crash.value_or(1));
    }
    // The outline is a larger disc underneath, which is cheaper to draw than an arc.
    canvas.Disc(position.center, r, colors.rim);
    const float rim = IsCampaigning(RoleOf(server)) ? r * 0.1F : std::min(theme.line, r * 0.08F);
    canvas.Disc(position.center, r - rim, colors.fill);
    DrawElectionTimer(view, canvas, server, position);
    const Rect disc = Rect{position.center, position.center}.Inset(-r);
    const Rect around = disc.Inset(-r * (kTimerReach - 1) - theme.line);
    if (view.Selects(target)) {
        DrawSelection(canvas, theme, around);
    } else if (view.PointsAt(target) || view.app_state.narration.you == server.id()) {
        DrawHighlight(canvas, theme, around, r * 0.7F);
    }
    view.AnchorAt(disc, server.id());
    DrawBadges(view, canvas, server, position);
    if (position.detail != DetailLevel::kSmall) return DrawDiscText(view, canvas, server, position);
    if (!position.named) return;
    canvas.Text(OuterNameRect(view, canvas, server, position).center(), OuterNameText(view, server),
                {theme.ink, theme.type.tiny, FontKind::kSemiBold, Align::kCenter});
}

LineKind KindOf(raft::MessageType type, bool empty) {
    using enum raft::MessageType;
    switch (type) {
        case kRequestVote:
        case kRequestVoteReply:
            return LineKind::kVote;
        case kPreVote:
        case kPreVoteReply:
            return LineKind::kPreVote;
        case kAppendEntries:
            return empty ? LineKind::kHeartbeat : LineKind::kEntries;
        case kAppendEntriesReply:
            return LineKind::kEntries;
        case kInstallSnapshot:
        case kInstallSnapshotReply:
            return LineKind::kSnapshot;
        case kTimeoutNow:
        case kReadIndex:
        case kReadIndexReply:
            return LineKind::kOther;
    }
    return LineKind::kOther;
}

bool HidesCommitment(const View& view) {
    if (view.app_state.narration.you) return true;
    const bool exercise = view.app_state.source.starts_with(kPracticePrefix);
    return !view.Shows(raft::sim::ScreenPart::kCommit) && (exercise || !view.InLesson());
}

float WideColumnWidth(const View& view, Canvas& canvas, Index index, float letters) {
    const Theme& theme = view.theme;
    const auto width_of = [&](const std::string& text) {
        return canvas.MeasureText(text, CellStyle(theme, letters, FontKind::kSemiBold)).x;
    };
    float width = 0;
    const raft::Configuration* measured = nullptr;  // Most servers share the same entry.
    for (const Server& server : view.cluster.servers()) {
        const raft::Log& log = server.node().log();
        if (index == log.base().index) {
            const float text =
                std::max(width_of(view.Say(_("snapshot"))), width_of(SnapshotBrief(log.base())));
            width = std::max(width, text + theme.space.large + theme.space.hair);
        }
        if (index < log.first_index() || index > log.last_index()) continue;
        const raft::Entry& entry = log.At(index);
        if (entry.configuration() == nullptr || entry.configuration() == measured) continue;
        measured = entry.configuration();
        const CellText text = EntryText(view, entry, CellOf(view, server.node(), index).label);
        const float line = width_of("t" + std::to_string(entry.term) + " " + text.detail);
        width = std::max(width, std::max(line, width_of(text.headings.front())) +
                                    2 * kConfigurationTip * theme.scale);
    }
    return width;
}

void FitColumns(LogRowLayout& position, float room, float scale) {
    position.pitch = std::min(room / static_cast<float>(position.columns), position.height * 1.5F);
    position.letters =
        Clamp(std::min(position.height / 34, position.pitch / 46) / scale, 0.8F, 1.8F);
}

float ColumnLeftX(const LogRowLayout& position, Index index) {
    const auto column = static_cast<double>(index) - static_cast<double>(position.first);
    float x = position.corner.x + static_cast<float>(column) * position.pitch;
    for (const auto& [wide_index, extra] : position.wide) x += wide_index < index ? extra : 0;
    return x;
}

void DrawLog(const View& view, Canvas& canvas, const raft::Node& node,
             const LogRowLayout& position) {
    const Theme& theme = view.theme;
    const raft::Log& log = node.log();
    const float gap = (position.terms_only ? 1.2F : 2.5F) * theme.scale;
    const Index end = position.first + position.columns;
    const auto box_of = [&](Index from, Index to) {
        return Rect{{ColumnLeftX(position, from) + gap, position.corner.y},
                    {ColumnLeftX(position, to) - gap, position.corner.y + position.height}};
    };
    if (view.paper == nullptr) {
        canvas.FillRect(box_of(position.first, end), theme.radius_small,
                        theme.track.WithAlpha(0.55F));
    }
    if (log.base().index >= position.first) {
        DrawSnapshot(view, canvas, log.base(),
                     box_of(position.first, std::min(log.first_index(), end)), position.letters);
    }
    // Otherwise a log that has scrolled out of view would look empty.
    if (log.last_index() > 0 && log.last_index() < position.first) {
        const Rect row = box_of(position.first, end);
        DrawEllipsized(canvas, {row.min.x + theme.space.small, row.center().y},
                       view.translator.Say(_("ends at index {index}"),
                                           {{"index", std::to_string(log.last_index())}}),
                       {theme.ink_soft, std::min(theme.type.small, position.height)},
                       row.width() - theme.space.small);
    }
    const Index last = std::min(end - 1, log.last_index());
    for (Index index = std::max(position.first, log.first_index()); index <= last; ++index) {
        const Rect box = box_of(index, index + 1);
        DrawEntry(view, canvas, node, index, box, position);
        if (index == position.selected || (position.points && position.points(index)))
            DrawSelection(canvas, theme, box.Inset(-2 * theme.scale));
        view.AnchorAt(box, node.id(), index);
    }
    if (view.Shows(raft::sim::ScreenPart::kCommit)) DrawCommitIndex(canvas, theme, node, position);
}

std::optional<float> AnimationProgress(const View& view, const Server& server,
                                       const AnimationSpec& kind,
                                       const std::function<bool(const raft::sim::Event&)>& is_it) {
    // Bounds the search in a busy cluster at high speed.
    constexpr std::size_t kEventsMost = 400;
    if (view.ui.reduced_motion) return std::nullopt;
    const auto& told = view.app_state.story.told();
    const Micros whole = kind.length * view.app_state.speed;
    std::size_t seen = 0;
    for (auto event = told.rbegin(); event != told.rend() && seen < kEventsMost; ++event, ++seen) {
        const Micros age = view.cluster.now() - event->at;
        if (view.app_state.playing ? age >= whole : age != 0) break;
        if (event->server != server.id() || !is_it(*event)) continue;
        return view.app_state.playing ? static_cast<float>(age) / static_cast<float>(whole)
                                      : kind.still;
    }
    return std::nullopt;
}

void DrawUnknownInterval(Canvas& canvas, const Theme& theme, float from, float to, float y) {
    const TextStyle style{theme.ink_soft, theme.type.tiny, FontKind::kRegular, Align::kCenter};
    if (to - from < style.size / 2) return;
    const float count = Clamp(std::floor((to - from) / (2 * style.size)), 1.0F, 200.0F);
    for (float i = 0.5F; i < count; ++i)
        canvas.Text({from + (to - from) * i / count, y}, "?", style);
}

}  // namespace render::views
