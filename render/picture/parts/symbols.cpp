// Draws messages, cuts, the highlight and the pointer.
#include "render/picture/parts/symbols.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>

#include "raft/explain/events/event_rank.h"
#include "render/picture/parts/annotations.h"
#include "render/picture/parts/shapes.h"

namespace render::views {

namespace {

constexpr float kRoutineScale = 0.62F;  // Of a heartbeat and its reply.
constexpr float kTipLength = 0.36F;     // Beyond the body of a message, divided by its size.
// An entry and a snapshot in a message with room for commands, in multiples of their font size.
constexpr Vec2 kCarriedEntrySize{3.3F, 2.6F};
constexpr Vec2 kCarriedSnapshotSize{4.6F, 2.6F};

// Returns `theme` with the colors of symbols moved toward the background.
Theme FadedTheme(Theme theme, float fade_fraction) {
    if (fade_fraction <= 0) return theme;
    for (Color* color : {&theme.text, &theme.text_on_term, &theme.text_muted, &theme.alarm,
                         &theme.accent, &theme.panel_fill, &theme.down_fill})
        *color = Mix(*color, theme.stage_fill, fade_fraction);
    for (TermHue& hue : theme.term_hues)
        hue = {Mix(hue.fill, theme.stage_fill, fade_fraction),
               Mix(hue.outline, theme.stage_fill, fade_fraction)};
    return theme;
}

// Returns the size of each entry that `symbol` carries.
Vec2 CellSizeOf(const MessageSymbol& symbol, const MessagePlacement& placement) {
    const bool has_commands = std::ranges::any_of(
        symbol.cells, [](const EntryCell& cell) { return !cell.label.empty(); });
    if (has_commands && placement.command_font_size > 0)
        return kCarriedEntrySize * placement.command_font_size;
    return Vec2{symbol.cells.back().term < 10 ? 1 : 1.25F, 1} * placement.size;
}

// Draws the entries of an AppendEntries side by side in `bounds`.
void DrawCarriedCells(Canvas& canvas, const Theme& theme, const MessageSymbol& symbol,
                      const MessagePlacement& placement, const Rect& bounds) {
    const Vec2 cell_size = CellSizeOf(symbol, placement);
    const float size = cell_size.y;
    // Further entries are a stack behind the last cell.
    if (symbol.has_more_entries) {
        const Vec2 end = bounds.max + Vec2{0.2F, -0.12F} * size;
        const TermHue& hue = theme.Term(HueOf(symbol.cells.back().term));
        FramedRect(canvas, {end - cell_size, end}, size * 0.12F, hue.fill,
                   {hue.outline, theme.thin_stroke});
    }
    Vec2 corner = bounds.min;
    for (const EntryCell& cell : symbol.cells) {
        DrawEntry(canvas, theme, cell, {corner, corner + cell_size},
                  {.size = placement.command_font_size});
        corner.x += cell_size.x;
    }
}

bool IsDrop(const MessageSymbol& symbol) {
    return symbol.cells.empty() && !symbol.snapshot && !symbol.client_type;
}

// Fills a circle, and the corner between its tangents from `tip`.
void FillDrop(Canvas& canvas, Vec2 center, float radius, Vec2 tip, Color color) {
    canvas.Disc(center, radius, color);
    if (tip == Vec2{}) return;
    const float cosine = radius / Distance({}, tip);
    const Vec2 base = center + tip * (cosine * cosine);
    const Vec2 side = Vec2{-tip.y, tip.x} * (cosine * std::sqrt(1 - cosine * cosine));
    canvas.Polygon(std::array{center + tip, base + side, base - side}, color);
}

void DrawCheckOrCross(Canvas& canvas, bool is_check, Vec2 center, float size, Color color) {
    const Stroke stroke{color, std::max(size * 0.12F, 1.0F)};
    const auto at = [&](float x, float y) { return center + Vec2{x, y} * size; };
    if (is_check)
        return canvas.Polyline(std::array{at(-0.21F, 0), at(-0.06F, 0.16F), at(0.22F, -0.17F)},
                               stroke);
    for (const float y : {-0.19F, 0.19F}) canvas.Line(at(-0.19F, y), at(0.19F, -y), stroke);
}

// Draws a message that carries no entries, with a sign for its kind or its answer.
void DrawDrop(Canvas& canvas, const Theme& theme, const MessageSymbol& symbol,
              const MessagePlacement& placement) {
    const Vec2 center = placement.center;
    const float size = SizeOf(symbol, placement).x;
    const Vec2 tip = TipOf(symbol, placement);
    const Color hue = theme.Term(HueOf(symbol.term)).outline;
    FillDrop(canvas, center, size / 2, tip, hue);
    // A pre-vote is hollow too, since it changes nothing.
    const bool is_hollow = raft::IsReply(symbol.type) || symbol.type == raft::MessageType::kPreVote;
    if (is_hollow) {
        const float share = 1 - std::max(0.15F, 2 * theme.thin_stroke / placement.size);
        FillDrop(canvas, center, size / 2 * share, tip * share, theme.panel_fill);
    }
    const Color ink = is_hollow ? hue : theme.panel_fill;
    if (raft::IsReply(symbol.type)) {
        DrawCheckOrCross(canvas, symbol.is_success, center, size,
                         symbol.is_success ? ink : theme.alarm);
    } else if (symbol.type == raft::MessageType::kTimeoutNow) {
        DrawIcon(canvas, Icon::kCrown, center, size * 0.62F, ink);
    } else if (symbol.type == raft::MessageType::kReadIndex) {
        DrawIcon(canvas, Icon::kQuestion, center, size * 0.8F, ink);
    } else if (!symbol.candidate.empty()) {
        const TextStyle style{ink, std::round(size * 0.68F), FontKind::kSemiBold, Align::kCenter};
        canvas.Text(center, symbol.candidate,
                    FittedStyle(canvas, symbol.candidate, style, size * 0.8F, 1));
    }
}

// Draws a client's request or, solid, the reply to it.
void DrawEnvelope(Canvas& canvas, const Theme& theme, bool is_solid, const Rect& box) {
    const Vec2 at = box.center();
    const float size = box.width();
    FramedRect(canvas, box, size * 0.08F, is_solid ? theme.accent : theme.panel_fill,
               {theme.accent, theme.normal_stroke});
    canvas.Polyline(std::array{at + Vec2{-0.37F, -0.22F} * size, at + Vec2{0, 0.09F} * size,
                               at + Vec2{0.37F, -0.22F} * size},
                    {is_solid ? theme.panel_fill : theme.accent, theme.normal_stroke});
}

// Draws the number of messages as a badge on a corner of `box`, away from the tip. It has no
// "×", which would read as a key beside a command such as "x=4".
void DrawCount(Canvas& canvas, const Theme& theme, const MessagePlacement& placement,
               const Rect& box) {
    constexpr float kBadgeRadiusEms = 0.58F;
    constexpr float kBadgeOffset = 0.35F;  // Of its center from the corner, in half badge sizes.
    const std::string text = std::to_string(placement.count);
    const TextStyle style{theme.panel_fill,
                          std::max({std::round(placement.size * 0.56F),
                                    FontSizes().tiny * std::min(theme.scale, placement.size / 16),
                                    placement.count_font_size_min}),
                          FontKind::kSemiBold, Align::kCenter};
    const Vec2 half{std::max(canvas.MeasureText(text, style).x / 2 + style.size / 4,
                             style.size * kBadgeRadiusEms),
                    style.size * kBadgeRadiusEms};
    Vec2 center = box.max + half * kBadgeOffset;
    if (Dot(placement.direction, {1, 1}) > 1.05F) center.x = box.min.x - half.x * kBadgeOffset;
    FramedRect(canvas, {center - half, center + half}, half.y,
               placement.lost ? theme.alarm : theme.text_muted,
               {theme.panel_fill, theme.thin_stroke});
    canvas.Text(center, text, style);
}

struct ShownMarks {
    std::map<LegendMark, int> last_frames{};  // The ImGui frame in which each was last drawn.
};

}  // namespace

void NoteShown(const View& view, LegendMark mark) {
    if (view.ui.IsOpen(Dialog::kLegend))
        view.SessionViewState<ShownMarks>().last_frames[mark] = ImGui::GetFrameCount();
}

bool IsShown(const View& view, LegendMark mark) {
    constexpr int kPlaybackFrames = 600;
    const auto& frames = view.SessionViewState<ShownMarks>().last_frames;
    const auto found = frames.find(mark);
    return found != frames.end() &&
           ImGui::GetFrameCount() - found->second <= (view.app_state.playing ? kPlaybackFrames : 0);
}

LegendMark MarkOf(const MessageSymbol& symbol) {
    if (symbol.client_type) return LegendMark::kClientMessage;
    if (raft::IsReply(symbol.type)) return symbol.is_success ? LegendMark::kYes : LegendMark::kNo;
    if (symbol.is_routine) return LegendMark::kHeartbeat;
    if (symbol.snapshot) return LegendMark::kSnapshot;
    if (symbol.type == raft::MessageType::kRequestVote) return LegendMark::kVoteRequest;
    if (symbol.type == raft::MessageType::kPreVote) return LegendMark::kPreVote;
    if (symbol.type == raft::MessageType::kTimeoutNow) return LegendMark::kTimeoutNow;
    return symbol.type == raft::MessageType::kReadIndex ? LegendMark::kReadIndex
                                                        : LegendMark::kEntries;
}

Vec2 SizeOf(const MessageSymbol& symbol, const MessagePlacement& placement) {
    if (symbol.client_type) return Vec2{0.92F, 0.66F} * placement.size;
    if (symbol.snapshot) {
        return placement.command_font_size > 0 ? kCarriedSnapshotSize * placement.command_font_size
                                               : Vec2{1.9F, 1} * placement.size;
    }
    if (symbol.cells.empty())
        return Vec2{1, 1} * (placement.size * (symbol.is_routine ? kRoutineScale : 1));
    const Vec2 cell_size = CellSizeOf(symbol, placement);
    return {static_cast<float>(symbol.cells.size()) * cell_size.x, cell_size.y};
}

Vec2 TipOf(const MessageSymbol& symbol, const MessagePlacement& placement) {
    const Vec2 along = placement.direction;
    if (along == Vec2{}) return {};
    const Vec2 half = SizeOf(symbol, placement) * 0.5F;
    if (IsDrop(symbol)) return along * (half.x * (1 + 2 * kTipLength));
    const float edge = 1 / std::max(std::abs(along.x) / half.x, std::abs(along.y) / half.y);
    return along * (edge + placement.size * kTipLength);
}

void DrawAnswer(Canvas& canvas, const Theme& theme, raft::VoteResponse answer, Vec2 center,
                float size) {
    const bool is_no = answer == raft::VoteResponse::kNo;
    const Color color = is_no ? theme.alarm : theme.accent;
    canvas.Disc(center, size / 2, color);
    canvas.Disc(center, size / 2 - std::max(size * 0.085F, theme.thin_stroke), theme.panel_fill);
    if (answer != raft::VoteResponse::kNone) DrawCheckOrCross(canvas, !is_no, center, size, color);
}

MessageSymbol SymbolOf(const View& view, const raft::Message& message, std::size_t max_cells) {
    MessageSymbol symbol{raft::TypeOf(message), ColorTermOf(view, message.term), true,
                         raft::explain::IsRoutine(message)};
    if (std::holds_alternative<raft::RequestVote>(message.body)) {
        symbol.candidate = ShortName(view, message.from);
    } else if (const auto* vote = std::get_if<raft::RequestVoteReply>(&message.body)) {
        symbol.is_success = vote->vote_granted;
    } else if (const auto* reply = std::get_if<raft::AppendEntriesReply>(&message.body)) {
        symbol.is_success = reply->success;
        if (!view.cluster.Knows(Knowledge::kInternals)) symbol.is_routine = false;
    } else if (const auto* snapshot_reply =
                   std::get_if<raft::InstallSnapshotReply>(&message.body)) {
        symbol.is_success = snapshot_reply->success;
    } else if (const auto* chunk = std::get_if<raft::InstallSnapshot>(&message.body)) {
        const bool is_part =
            view.cluster.Knows(Knowledge::kInternals) && (chunk->offset > 0 || !chunk->done);
        symbol.snapshot = BlockOf(view, chunk->last_included);
        if (is_part) symbol.snapshot->name = view.Say(_("chunk", "a part of a snapshot"));
    } else if (const auto* append = std::get_if<raft::AppendEntries>(&message.body)) {
        // The cells show terms.
        if (!view.Shows(raft::sim::ScreenPart::kTerms)) return symbol;
        symbol.has_more_entries = append->entries.size() > max_cells;
        for (std::size_t i = 0; i < std::min(append->entries.size(), max_cells); ++i) {
            EntryCell& cell = symbol.cells.emplace_back(CellOf(view, append->entries[i]));
            cell.is_known_committed = append->prev_log.index + 1 + i <= append->leader_commit;
            const bool is_imported = !view.cluster.Knows(Knowledge::kInternals);
            if (is_imported) cell.has_outline = false;
            if (is_imported || SettingsOf(view).hides_commands) cell.label.clear();
        }
    }
    return symbol;
}

Rect DrawMessage(Canvas& canvas, const Theme& unfaded_theme, const MessageSymbol& symbol,
                 const MessagePlacement& placement) {
    const Theme theme = FadedTheme(unfaded_theme, placement.fade_fraction);
    const float size = placement.size * (symbol.is_routine ? kRoutineScale : 1);
    const Vec2 at = placement.center;
    const Vec2 half = SizeOf(symbol, placement) * 0.5F;
    const Rect box{at - half, at + half};
    if (!IsDrop(symbol) && placement.direction != Vec2{}) {
        // The base of the tip lies under the body, so that they join at any angle.
        DrawArrowHead(canvas, at, at + TipOf(symbol, placement), size * 0.62F, 0.55F,
                      symbol.client_type ? theme.accent : theme.Term(HueOf(symbol.term)).outline);
    }
    if (symbol.client_type) {
        DrawEnvelope(canvas, theme, symbol.client_type == raft::sim::ClientMessageType::kReply,
                     box);
    } else if (symbol.snapshot) {
        const float font_size = placement.command_font_size;
        DrawSnapshot(canvas, theme, *symbol.snapshot, box, font_size > 0 ? font_size : size * 0.8F);
    } else if (symbol.cells.empty()) {
        DrawDrop(canvas, theme, symbol, placement);
    } else {
        DrawCarriedCells(canvas, theme, symbol, placement, box);
    }
    if (placement.lost) {
        const Rect strike_box = box.Inset(-size * 0.18F);
        canvas.Line(
            {strike_box.min.x, strike_box.max.y}, {strike_box.max.x, strike_box.min.y},
            {unfaded_theme.alarm.WithAlpha(Clamp(2.5F * (1 - placement.fade_fraction), 0.0F, 1.0F)),
             std::max(size * 0.09F, unfaded_theme.normal_stroke)});
    }
    if (placement.held) {
        const Vec2 corner{box.max.x, box.min.y};
        canvas.Disc(corner, placement.size * 0.36F, unfaded_theme.text);
        DrawIcon(canvas, Icon::kPause, corner, placement.size * 0.42F, unfaded_theme.panel_fill);
    }
    if (placement.count > 1) DrawCount(canvas, unfaded_theme, placement, box);
    return box;
}

void HighlightChange(const View& view, Canvas& canvas, const Rect& box, float corner_radius) {
    FramedRect(canvas, box, corner_radius, view.theme.change_fill,
               {view.theme.change_outline, view.theme.thin_stroke});
    NoteShown(view, LegendMark::kChange);
}

void DrawValue(const View& view, Canvas& canvas, Vec2 at, std::string_view text, TextStyle style,
               bool has_changed, float margin_ems) {
    if (has_changed && !text.empty()) {
        const float width = canvas.MeasureText(text, style).x;
        const Vec2 left = at - Vec2{width * AlignFraction(style.align), 0};
        const Vec2 padding = Vec2{margin_ems, 0.55F} * style.size;
        HighlightChange(view, canvas, {left - padding, left + Vec2{width, 0} + padding},
                        style.size / 4);
        style.color = view.theme.text;
    }
    DrawWithSubscripts(canvas, at, text, style);
}

void DrawPointer(Canvas& canvas, const Theme& theme, const Rect& box, float corner_radius) {
    // The soft band tells it from the solid outline of a committed entry.
    const float width = Clamp(box.height() * 0.04F, theme.normal_stroke, theme.thick_stroke);
    canvas.StrokeRect(box.Inset(-width), corner_radius + width,
                      {theme.accent.WithAlpha(0.25F), 2 * width});
    canvas.StrokeRect(box, corner_radius, {theme.accent, width});
}

void PointIfSubject(const View& view, Canvas& canvas, const Target& target, const Rect& box,
                    float corner_radius) {
    // Among the things that can be chosen, a subject would be taken for a choice.
    const bool is_subject =
        view.IsHighlighted(target) && !(target.kind == TargetKind::kServer && view.AsksForTarget());
    // `DrawPageControls` points at the target of an action.
    if (!(view.IsSelected(target) || is_subject) || IsActionTarget(view, target)) return;
    const Narration& page = view.app_state.narration;
    const bool is_wrong = std::ranges::count(page.wrong_targets, target) > 0;
    Theme theme = view.theme;
    if (is_wrong) theme.accent = theme.alarm;
    DrawPointer(canvas, theme, box, corner_radius);
    NoteShown(view, LegendMark::kPointer);
    if (!is_wrong && std::ranges::count(page.selected_targets, target) == 0) return;
    const float radius = Clamp(box.height() * 0.14F, 6 * theme.scale, 12 * theme.scale);
    const Vec2 center = Vec2{box.max.x, box.min.y} + Vec2{-0.3F, 0.3F} * corner_radius;
    canvas.Disc(center, radius, theme.accent);
    if (is_wrong) return DrawCheckOrCross(canvas, false, center, 2 * radius, theme.panel_fill);
    canvas.Disc(center, radius * 0.4F, theme.panel_fill);
}

void DrawPartitionLine(Canvas& canvas, const Theme& theme, Vec2 from, Vec2 to,
                       float segment_length) {
    const float length = Distance(from, to);
    if (length < 1 || segment_length < 1) return;
    const Vec2 right = Vec2{from.y - to.y, to.x - from.x} * (1 / length);
    const int segment_count = std::max(static_cast<int>(length / segment_length), 1);
    std::vector<Vec2> points;
    for (int i = 0; i <= segment_count; ++i) {
        const float t = static_cast<float>(i) / static_cast<float>(segment_count);
        // Its ends are on the line, so that two zigzags join.
        const float zigzag = i == 0 || i == segment_count ? 0 : i % 2 == 0 ? 0.25F : -0.25F;
        points.push_back(Lerp(from, to, t) + right * (segment_length * zigzag));
    }
    canvas.Polyline(points, {theme.alarm, theme.normal_stroke * 1.6F});
}

}  // namespace render::views
