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

constexpr float kRoutineScale = 0.62F;    // Of a heartbeat and its reply.
constexpr float kTipLength = 0.36F;       // Beyond the body of a message, divided by its size.
constexpr float kLabelLinePitch = 0.92F;  // In font sizes.

// Returns `theme` with the colors of symbols moved toward the background.
Theme FadedTheme(Theme theme, float fade_fraction) {
    if (fade_fraction <= 0) return theme;
    for (Color* color :
         {&theme.text, &theme.text_muted, &theme.alarm, &theme.accent, &theme.panel_fill})
        *color = Mix(*color, theme.stage_fill, fade_fraction);
    for (TermHue& hue : theme.term_hues)
        hue = {Mix(hue.fill, theme.stage_fill, fade_fraction),
               Mix(hue.outline, theme.stage_fill, fade_fraction)};
    return theme;
}

// Adds the labels of a message that carries `entries`. REQUIRES: there are some.
void NameEntries(const PictureView& view, const raft::Entries& entries, MessageSymbol& symbol) {
    constexpr std::size_t kCommandBytesMax = 9;  // A longer one would flatten the drop.
    std::vector<MessageLabel>& labels = symbol.labels;
    const bool has_commands = ShowsCommands(view) && !entries[0].is_bare();
    if (has_commands && entries.size() == 1) {
        const EntryCell cell = CellOf(view, entries[0]);
        if (cell.label.size() <= kCommandBytesMax) labels.push_back({cell.label});
        if (!cell.short_label.empty()) labels.push_back({cell.short_label});
    }
    const std::string count =
        view.translator.Count(entries.size(), _("{n} entry"), _("{n} entries"));
    const raft::Term first = entries[0].term;  // 0 if an imported trace does not show it.
    const raft::Term last = entries[entries.size() - 1].term;
    // The message's color already gives the term of a new command.
    if (view.Shows(raft::sim::ScreenPart::kTerms) && first != 0 &&
        (first != symbol.term || !has_commands)) {
        const std::string terms =
            first == last ? view.translator.Say(_("term {term}"), {{"term", std::to_string(first)}})
                          : view.translator.Say(_("terms {a}–{b}"), {{"a", std::to_string(first)},
                                                                     {"b", std::to_string(last)}});
        labels.insert(labels.begin(), {terms, labels.empty() ? count : labels[0][0]});
        if (first == last && first != symbol.term) symbol.older_term = first;
    }
    // Two short lines keep the drop round.
    const std::size_t space = count.find(' ');
    labels.push_back({count.substr(0, space), count.substr(space + 1)});
}

// Returns the length of `v` in radii of an ellipse with the half axes `half`.
float InRadii(Vec2 v, Vec2 half) {
    return Distance({}, {v.x / half.x, v.y / half.y});
}

// Fills an ellipse with the half axes `half`, and the corner between its tangents from `tip`.
void FillDrop(Canvas& canvas, Vec2 center, Vec2 half, Vec2 tip, Color color) {
    // Small drops come in hundreds, and look round with fewer segments.
    constexpr std::size_t kSegmentsMax = 32;
    const auto count = Clamp(static_cast<std::size_t>(2 * half.x), std::size_t{8}, kSegmentsMax);
    const float opening = std::acos(1 / std::max(InRadii(tip, half), 1.0F));
    const float start = std::atan2(tip.y / half.y, tip.x / half.x) + opening;
    const float step = 2 * (kPi - opening) / static_cast<float>(count);
    const Vec2 turn{std::cos(step), std::sin(step)};
    Vec2 at{std::cos(start), std::sin(start)};  // On the unit circle.
    std::array<Vec2, kSegmentsMax + 2> outline{center + tip};
    for (std::size_t i = 1; i <= count + 1; ++i) {
        outline.at(i) = center + Vec2{half.x * at.x, half.y * at.y};
        at = at * turn.x + Vec2{-at.y, at.x} * turn.y;
    }
    canvas.Polygon(std::span(outline).first(count + 2).subspan(tip == Vec2{} ? 2 : 0), color);
}

// Returns whether several messages show their number, instead of forming a stack. Beside entries,
// even those of a passing message, a number would read as theirs.
bool HasBadge(const MessageSymbol& symbol, const MessagePlacement& placement) {
    return symbol.client_type ||
           (placement.held && symbol.labels.empty() && MarkOf(symbol) != LegendMark::kEntries);
}

void DrawLabel(Canvas& canvas, const MessagePlacement& placement, Color ink) {
    const MessageLabel& lines = placement.label;
    const float pitch = kLabelLinePitch * placement.label_font_size;
    Vec2 at = placement.center - Vec2{0, pitch * static_cast<float>(lines.size() - 1) / 2};
    for (const std::string& line : lines) {
        DrawWithSubscripts(canvas, at, line,
                           {ink, placement.label_font_size, FontKind::kSemiBold, Align::kCenter});
        at.y += pitch;
    }
}

void DrawCheckOrCross(Canvas& canvas, bool is_check, Vec2 center, float size, Color color) {
    const Stroke stroke{color, std::max(size * 0.12F, 1.0F)};
    const auto at = [&](float x, float y) { return center + Vec2{x, y} * size; };
    if (is_check)
        return canvas.Polyline(std::array{at(-0.21F, 0), at(-0.06F, 0.16F), at(0.22F, -0.17F)},
                               stroke);
    for (const float y : {-0.19F, 0.19F}) canvas.Line(at(-0.19F, y), at(0.19F, -y), stroke);
}

// Draws a message between servers, with its label, or a sign for its kind or its answer.
void DrawDrop(Canvas& canvas, const Theme& theme, const MessageSymbol& symbol,
              const MessagePlacement& placement) {
    const Vec2 center = placement.center;
    const Vec2 half = SizeOf(symbol, placement) * 0.5F;
    const float size = 2 * half.x;
    const Vec2 tip = TipOf(symbol, placement);
    const Color hue = theme.Term(HueOf(symbol.term)).outline;
    if (placement.count > 1 && !HasBadge(symbol, placement)) {
        const Vec2 step = placement.direction * (-0.1F * placement.size);
        FillDrop(canvas, center + step * 2, half, {}, hue);
        FillDrop(canvas, center + step, half, {}, theme.stage_fill);
    }
    FillDrop(canvas, center, half, tip, hue);
    // A pre-vote is hollow too, since it changes nothing.
    const bool is_hollow = raft::IsReply(symbol.type) || symbol.type == raft::MessageType::kPreVote;
    if (is_hollow) {
        const float share = 1 - std::max(0.15F, 2 * theme.thin_stroke / placement.size);
        FillDrop(canvas, center, half * share, tip * share, theme.panel_fill);
    }
    if (placement.lost) return;  // Its slash is its only mark.
    const Color ink = is_hollow ? hue : theme.panel_fill;
    if (!placement.label.empty()) {
        // Old entries keep their color. On a faded message, only dark words are legible.
        const bool is_tinted = symbol.older_term != 0 || placement.fade_fraction > 0;
        const Vec2 core = half - Vec2{1, 1} * theme.normal_stroke;
        if (is_tinted)
            FillDrop(
                canvas, center, core, tip * (1 - 1.5F * theme.normal_stroke / half.y),
                theme.Term(HueOf(symbol.older_term != 0 ? symbol.older_term : symbol.term)).fill);
        DrawLabel(canvas, placement, is_tinted ? theme.text_on_term : ink);
    } else if (!symbol.labels.empty()) {
        DrawIcon(canvas, MarkOf(symbol) == LegendMark::kSnapshot ? Icon::kCamera : Icon::kLog,
                 center, size * 0.6F, ink);
    } else if (raft::IsReply(symbol.type)) {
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

// Draws the number of messages as a badge on a corner of `box`, away from the tip.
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
    FramedRect(canvas, {center - half, center + half}, half.y, theme.text_muted,
               {theme.panel_fill, theme.thin_stroke});
    canvas.Text(center, text, style);
}

struct ShownMarks {
    std::map<LegendMark, int> last_frames{};  // The ImGui frame in which each was last drawn.
};

}  // namespace

void NoteShown(const PictureView& view, LegendMark mark) {
    if (view.style.is_legend_open)
        view.ScriptViewState<ShownMarks>().last_frames[mark] = ImGui::GetFrameCount();
}

bool IsShown(const PictureView& view, LegendMark mark) {
    constexpr int kPlaybackFrames = 600;
    const auto& frames = view.ScriptViewState<ShownMarks>().last_frames;
    const auto found = frames.find(mark);
    return found != frames.end() && ImGui::GetFrameCount() - found->second <=
                                        (view.subject.is_playing ? kPlaybackFrames : 0);
}

LegendMark MarkOf(const MessageSymbol& symbol) {
    if (symbol.client_type) return LegendMark::kClientMessage;
    if (raft::IsReply(symbol.type)) return symbol.is_success ? LegendMark::kYes : LegendMark::kNo;
    if (symbol.is_routine) return LegendMark::kHeartbeat;
    if (symbol.type == raft::MessageType::kInstallSnapshot) return LegendMark::kSnapshot;
    if (symbol.type == raft::MessageType::kRequestVote) return LegendMark::kVoteRequest;
    if (symbol.type == raft::MessageType::kPreVote) return LegendMark::kPreVote;
    if (symbol.type == raft::MessageType::kTimeoutNow) return LegendMark::kTimeoutNow;
    return symbol.type == raft::MessageType::kReadIndex ? LegendMark::kReadIndex
                                                        : LegendMark::kEntries;
}

Vec2 SizeOf(const MessageSymbol& symbol, const MessagePlacement& placement) {
    if (symbol.client_type) return Vec2{0.92F, 0.66F} * placement.size;
    if (!placement.label.empty()) return placement.labeled_size;
    return Vec2{1, 1} * (placement.size * (symbol.is_routine ? kRoutineScale : 1));
}

Vec2 TipOf(const MessageSymbol& symbol, const MessagePlacement& placement) {
    const Vec2 along = placement.direction;
    if (along == Vec2{}) return {};
    const Vec2 half = SizeOf(symbol, placement) * 0.5F;
    if (symbol.client_type) {
        const float edge = 1 / std::max(std::abs(along.x) / half.x, std::abs(along.y) / half.y);
        return along * (edge + placement.size * kTipLength);
    }
    // The broader the body is across its way, the longer the tip must be to look sharp.
    const float breadth = Distance({}, {half.x * along.y, half.y * along.x});
    return along * (1 / InRadii(along, half) +
                    kTipLength * (breadth + std::min(half.y, placement.size / 2)));
}

float ReachOf(const MessageSymbol& symbol, const MessagePlacement& placement) {
    const Vec2 along = placement.direction;
    return Dot(SizeOf(symbol, placement), {std::abs(along.x), std::abs(along.y)}) / 2;
}

void FitLabel(Canvas& metrics, const MessageSymbol& symbol, float font_size, float length_max,
              float width_max, MessagePlacement& placement) {
    // In font sizes: the height of the body around one line, and around two.
    constexpr float kOneLineHeight = 1.75F;
    constexpr float kTwoLinesHeight = 2.75F;
    constexpr float kRoundnessMin = 0.6F;  // Its height, divided by its width.
    const TextStyle style{{}, font_size, FontKind::kSemiBold};
    placement.label_font_size = font_size;
    for (const MessageLabel& label : symbol.labels) {
        float width = 0;
        for (const std::string& line : label)
            width = std::max(width, WidthWithSubscripts(metrics, line, style));
        // An ellipse is narrower above and below its middle.
        const Vec2 size = label.size() == 1
                              ? Vec2{1.1F * width + 0.5F * font_size, kOneLineHeight * font_size}
                              : Vec2{1.24F * width + 0.4F * font_size, kTwoLinesHeight * font_size};
        const float height = std::max({size.y, placement.size, kRoundnessMin * size.x});
        placement.label = label;
        placement.labeled_size = {std::max(size.x, height), height};
        if (2 * ReachOf(symbol, placement) <= length_max && size.x <= width_max) return;
    }
    placement.label = {};
}

void DrawAnswer(Canvas& canvas, const Theme& theme, raft::VoteResponse answer, Vec2 center,
                float size) {
    const bool is_no = answer == raft::VoteResponse::kNo;
    const Color color = is_no ? theme.alarm : theme.accent;
    canvas.Disc(center, size / 2, color);
    canvas.Disc(center, size / 2 - std::max(size * 0.085F, theme.thin_stroke), theme.panel_fill);
    if (answer != raft::VoteResponse::kNone) DrawCheckOrCross(canvas, !is_no, center, size, color);
}

bool ShowsCommands(const PictureView& view) {
    return view.cluster.Knows(Knowledge::kInternals) && !SettingsOf(view).hides_commands;
}

MessageSymbol SymbolOf(const PictureView& view, const raft::Message& message, bool names_entries) {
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
        const std::string name =
            view.Say(is_part ? _("chunk", "a part of a snapshot") : _("snapshot"));
        symbol.labels = {MessageLabel{name, "≤" + std::to_string(chunk->last_included.index)},
                         MessageLabel{name}};
        if (is_part) symbol.labels.erase(symbol.labels.begin());
    } else if (const auto* append = std::get_if<raft::AppendEntries>(&message.body)) {
        if (names_entries && !append->entries.empty()) NameEntries(view, append->entries, symbol);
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
    if (symbol.client_type) {
        // The base of the tip lies under the body, so that they join at any angle.
        if (placement.direction != Vec2{})
            DrawArrowHead(canvas, at, at + TipOf(symbol, placement), size * 0.62F, 0.55F,
                          theme.accent);
        DrawEnvelope(canvas, theme, symbol.client_type == raft::sim::ClientMessageType::kReply,
                     box);
    } else {
        DrawDrop(canvas, theme, symbol, placement);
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
    if (placement.count > 1 && HasBadge(symbol, placement))
        DrawCount(canvas, unfaded_theme, placement, box);
    return box;
}

void HighlightChange(const PictureView& view, Canvas& canvas, const Rect& box,
                     float corner_radius) {
    FramedRect(canvas, box, corner_radius, view.theme.change_fill,
               {view.theme.change_outline, view.theme.thin_stroke});
    NoteShown(view, LegendMark::kChange);
}

void DrawValue(const PictureView& view, Canvas& canvas, Vec2 at, std::string_view text,
               TextStyle style, bool has_changed, float margin_ems) {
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

void PointIfSubject(const PictureView& view, Canvas& canvas, const Target& target, const Rect& box,
                    float corner_radius) {
    // Among the things that can be chosen, a subject would be taken for a choice.
    const bool is_subject = view.IsHighlighted(target) &&
                            !(target.kind == TargetKind::kServer && view.subject.asks_for_target);
    // `DrawPageControls` points at the target of an action.
    if (!(view.IsSelected(target) || is_subject) || IsActionTarget(view, target)) return;
    const bool is_wrong = std::ranges::count(view.subject.wrong_targets, target) > 0;
    Theme theme = view.theme;
    if (is_wrong) theme.accent = theme.alarm;
    DrawPointer(canvas, theme, box, corner_radius);
    NoteShown(view, LegendMark::kPointer);
    if (!is_wrong && std::ranges::count(view.subject.picked_targets, target) == 0) return;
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
