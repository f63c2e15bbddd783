// Draws messages, log cells, majorities and the marks of focus.
#include "render/picture/symbols.h"

#include <algorithm>
#include <array>
#include <bitset>
#include <cmath>
#include <span>

#include "raft/base/text.h"
#include "raft/sim/history/moments.h"
#include "render/picture/annotations.h"
#include "render/picture/shapes.h"

namespace render::views {

namespace {

// Lengths in a tally, as multiples of the side of a mark.
constexpr float kMarkPitch = 1.2F;
constexpr float kMajorityGap = 0.35F;
constexpr float kTallyRowPitch = 1.4F;
constexpr std::size_t kMarksMax = 9;

void DrawMarkShape(Canvas& canvas, MarkShape shape, Vec2 center, float size, Color fill,
                   Stroke outline) {
    const float half = (size - outline.width) / 2;
    if (shape == MarkShape::kCircle) {
        canvas.Disc(center, size / 2, outline.color);
        if (fill != outline.color) canvas.Disc(center, size / 2 - outline.width, fill);
    } else if (shape == MarkShape::kHexagon || shape == MarkShape::kDiamond) {
        const int sides = shape == MarkShape::kHexagon ? 6 : 4;
        std::vector<Vec2> corners;
        // The outline overlaps itself by one side, so that all corners are joined.
        for (int i = 0; i <= sides + 1; ++i) {
            const float angle = 2 * kPi * static_cast<float>(i) / static_cast<float>(sides);
            corners.push_back(center + Vec2{std::cos(angle), std::sin(angle)} *
                                           (half * (sides == 6 ? 1.15F : 1.35F)));
        }
        canvas.Polygon(std::span(corners).first(corners.size() - 2), fill);
        canvas.Polyline(corners, outline);
    } else {
        const Rect box = Rect{center, center}.Inset(-half);
        const bool dashed = shape == MarkShape::kDashedSquare;
        if (dashed) outline = {outline.color, outline.width, size * 0.2F, size * 0.12F};
        // A gap inside the dashes keeps them visible around a solid fill.
        const bool solid = fill == outline.color;
        canvas.FillRect(box.Inset(dashed && solid ? outline.width * 1.1F : 0), size * 0.14F, fill);
        canvas.StrokeRect(box, size * 0.16F, outline);
    }
}

MarkShape ShapeOf(raft::MessageType type) {
    using enum raft::MessageType;
    switch (type) {
        case kRequestVote:
        case kRequestVoteReply:
            return MarkShape::kSquare;
        case kPreVote:
        case kPreVoteReply:
            return MarkShape::kDashedSquare;
        case kAppendEntries:
        case kAppendEntriesReply:
        case kTimeoutNow:
            return MarkShape::kCircle;
        case kInstallSnapshot:
        case kInstallSnapshotReply:
            return MarkShape::kHexagon;
        case kReadIndex:
        case kReadIndexReply:
            return MarkShape::kDiamond;
    }
    RAFT_CHECK(false);
}

// Returns `theme` with the colors of symbols moved toward the background.
Theme FadedTheme(Theme theme, float fade_fraction) {
    if (fade_fraction <= 0) return theme;
    for (Color* color : {&theme.text, &theme.text_on_term, &theme.text_muted, &theme.alarm,
                         &theme.panel_fill, &theme.down_fill})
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
        return Vec2{3.3F, 2.6F} * placement.command_font_size;
    return Vec2{symbol.cells.back().term < 10 ? 1 : 1.25F, 1} * placement.size;
}

// Draws the entries of an AppendEntries side by side, and returns their bounds.
Rect DrawCarriedCells(Canvas& canvas, const Theme& theme, const MessageSymbol& symbol,
                      const MessagePlacement& placement) {
    const Vec2 center = placement.center;
    const Vec2 cell_size = CellSizeOf(symbol, placement);
    const float size = cell_size.y;
    const Vec2 half{cell_size.x * static_cast<float>(symbol.cells.size()) / 2, size / 2};
    const Rect bounds{center - half, center + half};
    // Further entries are a stack behind the last cell.
    for (float stack_offset = symbol.has_more_entries ? 0.3F : 0; stack_offset > 0.1F;
         stack_offset -= 0.15F) {
        const Vec2 end = bounds.max + Vec2{stack_offset, -stack_offset / 2} * size;
        const TermHue& hue = theme.Term(HueOf(symbol.cells.back().term));
        FramedRect(canvas, {end - cell_size, end}, size * 0.12F, hue.fill,
                   {hue.outline, theme.thin_stroke});
    }
    Vec2 corner = bounds.min;
    for (const EntryCell& cell : symbol.cells) {
        DrawEntry(canvas, theme, cell, {corner, corner + cell_size},
                  {.command = placement.command_font_size});
        corner.x += cell_size.x;
    }
    return bounds;
}

// Draws a request without entries, in the color of its term.
void DrawRequest(Canvas& canvas, const Theme& theme, const MessageSymbol& symbol, Vec2 center,
                 float size) {
    const TermHue& hue = theme.Term(HueOf(symbol.term));
    const MarkShape shape = ShapeOf(symbol.type);
    const bool is_pre_vote = shape == MarkShape::kDashedSquare;
    DrawMarkShape(canvas, shape, center, size, is_pre_vote ? hue.fill : hue.outline,
                  {hue.outline, std::max(size * 0.085F, theme.thin_stroke)});
    if (symbol.type == raft::MessageType::kAppendEntries) return;
    const Color ink = is_pre_vote ? hue.outline : theme.panel_fill;
    if (!symbol.candidate.empty()) {
        const TextStyle style{ink, std::round(size * 0.8F), FontKind::kSemiBold, Align::kCenter};
        return canvas.Text(center, symbol.candidate,
                           FittedStyle(canvas, symbol.candidate, style, size * 0.9F, 1));
    }
    const Icon icon = shape == MarkShape::kCircle ? Icon::kCrown : Icon::kQuestion;
    DrawIcon(canvas, icon, center, size * (icon == Icon::kQuestion ? 0.8F : 0.62F), ink);
}

// Draws the number of messages as a badge on the lower right corner of `box`. It has no "×", which
// would read as a key beside a command such as "x=4".
void DrawCount(Canvas& canvas, const Theme& theme, const MessagePlacement& placement,
               const Rect& box) {
    const std::string text = std::to_string(placement.count);
    const TextStyle style{theme.panel_fill,
                          std::max({std::round(placement.size * 0.56F),
                                    FontSizes().tiny * std::min(theme.scale, placement.size / 16),
                                    placement.count_font_size_min}),
                          FontKind::kSemiBold, Align::kCenter};
    const Vec2 half{
        std::max(canvas.MeasureText(text, style).x / 2 + style.size / 4, style.size * 0.58F),
        style.size * 0.58F};
    const Vec2 center = box.max + half * 0.35F;
    FramedRect(canvas, {center - half, center + half}, half.y,
               placement.lost ? theme.alarm : theme.text_muted,
               {theme.panel_fill, theme.thin_stroke});
    canvas.Text(center, text, style);
}

// Returns `name` if it fits in a symbol, and otherwise its first character.
std::string ShortName(const std::string& name) {
    return name.size() <= 3 ? name : std::string(raft::FirstUtf8Char(name).bytes);
}

TextStyle RowNameStyle(const Theme& theme, const QuorumTally& tally, float mark_size) {
    const float size = std::max(std::round(mark_size * 1.15F), theme.font_size.tiny);
    return {theme.text_muted, tally.name_font_size > 0 ? tally.name_font_size : size,
            FontKind::kSemiBold};
}

const char* RowName(const View& view, std::size_t row) {
    return view.Say(row == 0 ? _("old", "the voters of C_old") : _("new", "the voters of C_new"));
}

float RowNameWidth(const View& view, Canvas& canvas, const QuorumTally& tally, float mark_size) {
    if (tally.rows.size() < 2) return 0;
    const TextStyle style = RowNameStyle(view.theme, tally, mark_size);
    return std::max(canvas.MeasureText(RowName(view, 0), style).x,
                    canvas.MeasureText(RowName(view, 1), style).x) +
           mark_size * kMajorityGap;
}

float RowPitch(const Theme& theme, const QuorumTally& tally, float mark_size) {
    return std::max(mark_size * kTallyRowPitch,
                    tally.rows.size() > 1 ? RowNameStyle(theme, tally, mark_size).size : 0);
}

float RowWidth(const QuorumTally::Row& row, float mark_size) {
    const auto mark_count = static_cast<float>(std::min(row.voter_count, kMarksMax));
    return (mark_count * kMarkPitch + kMajorityGap) * mark_size;
}

// `start` is the middle of the row's left edge.
void DrawTallyRow(Canvas& canvas, const Theme& theme, const QuorumTally& tally,
                  const QuorumTally::Row& row, Vec2 start, float mark_size) {
    const std::size_t majority =
        tally.shows_majority_line ? raft::MajorityOf(row.voter_count) : row.voter_count;
    float majority_x =
        start.x + (static_cast<float>(majority) * kMarkPitch + kMajorityGap / 2) * mark_size;
    if (row.voter_count > kMarksMax) {
        const float voter_width = RowWidth(row, mark_size) / static_cast<float>(row.voter_count);
        const auto fill = [&](std::size_t from, std::size_t to, Color color) {
            canvas.FillRect(
                {start + Vec2{voter_width * static_cast<float>(from), -mark_size * 0.35F},
                 start + Vec2{voter_width * static_cast<float>(to), mark_size * 0.35F}},
                0, color);
        };
        canvas.Line(start, start + Vec2{RowWidth(row, mark_size), 0},
                    {theme.link_color, theme.normal_stroke});
        fill(0, row.votes.granted_count, theme.text);
        fill(row.voter_count - row.votes.rejected_count, row.voter_count, theme.alarm);
        majority_x = start.x + voter_width * static_cast<float>(majority);
    }
    for (std::size_t i = 0; row.voter_count <= kMarksMax && i < row.voter_count; ++i) {
        const raft::VoteResponse answer = i < row.votes.granted_count ? raft::VoteResponse::kYes
                                          : i >= row.voter_count - row.votes.rejected_count
                                              ? raft::VoteResponse::kNo
                                              : raft::VoteResponse::kNone;
        const float x =
            (static_cast<float>(i) + 0.5F) * kMarkPitch + (i >= majority ? kMajorityGap : 0);
        DrawAnswer(canvas, theme, tally.shape, answer, start + Vec2{x * mark_size, 0}, mark_size);
    }
    if (!tally.shows_majority_line) return;
    canvas.Line({majority_x, start.y - mark_size * 0.68F},
                {majority_x, start.y + mark_size * 0.68F},
                {theme.text, std::max(mark_size * 0.11F, theme.thin_stroke)});
}

struct ShownMarks {
    std::uint64_t restart_count = 0;  // `History::restart_count`, which changes with the run.
    std::bitset<32> marks{};
};

std::bitset<32>& ShownMarksOf(const View& view) {
    ShownMarks& shown = view.SessionViewState<ShownMarks>();
    if (const auto count = view.app_state.history.restart_count(); count != shown.restart_count)
        shown = {.restart_count = count};
    return shown.marks;
}

}  // namespace

void NoteShown(const View& view, LegendMark mark) {
    // A picture without controls, such as the start page's, has no legend and may show another run.
    if (view.style.shows_controls) ShownMarksOf(view).set(static_cast<std::size_t>(mark));
}

bool WasShown(const View& view, LegendMark mark) {
    return ShownMarksOf(view).test(static_cast<std::size_t>(mark));
}

LegendMark MarkOf(const MessageSymbol& symbol) {
    if (symbol.client_type) return LegendMark::kClientMessage;
    if (symbol.is_routine) return LegendMark::kHeartbeat;
    const bool is_reply = raft::IsReply(symbol.type);
    switch (ShapeOf(symbol.type)) {
        case MarkShape::kSquare:
            return is_reply ? LegendMark::kVoteReply : LegendMark::kVoteRequest;
        case MarkShape::kDashedSquare:
            return LegendMark::kPreVote;
        case MarkShape::kCircle:
            if (symbol.type == raft::MessageType::kTimeoutNow) return LegendMark::kTimeoutNow;
            return is_reply ? LegendMark::kEntriesReply : LegendMark::kEntries;
        case MarkShape::kHexagon:
            return LegendMark::kSnapshot;
        case MarkShape::kDiamond:
            return LegendMark::kReadIndex;
    }
    RAFT_CHECK(false);
}

Vec2 SizeOf(const MessageSymbol& symbol, const MessagePlacement& placement) {
    if (symbol.snapshot) {
        return placement.command_font_size > 0 ? Vec2{7.0F, 2.6F} * placement.command_font_size
                                               : Vec2{1.9F, 1} * placement.size;
    }
    if (symbol.cells.empty()) return {placement.size, placement.size};
    const Vec2 cell_size = CellSizeOf(symbol, placement);
    return {static_cast<float>(symbol.cells.size()) * cell_size.x, cell_size.y};
}

void DrawAnswer(Canvas& canvas, const Theme& theme, MarkShape shape, raft::VoteResponse answer,
                Vec2 center, float size) {
    const float width = std::max(size * 0.085F, theme.thin_stroke);
    const auto at = [&](float x, float y) { return center + Vec2{x, y} * size; };
    if (answer == raft::VoteResponse::kYes) {
        DrawMarkShape(canvas, shape, center, size, theme.text, {theme.text, width});
        canvas.Polyline(std::array{at(-0.21F, 0), at(-0.06F, 0.16F), at(0.22F, -0.17F)},
                        {theme.panel_fill, width * 1.45F});
    } else if (answer == raft::VoteResponse::kNo) {
        DrawMarkShape(canvas, shape, center, size, theme.panel_fill, {theme.alarm, width});
        for (const float y : {-0.19F, 0.19F})
            canvas.Line(at(-0.19F, y), at(0.19F, -y), {theme.alarm, width * 1.45F});
    } else {
        DrawMarkShape(canvas, shape, center, size, theme.panel_fill,
                      {theme.no_term_hue.outline, width * 0.8F});
    }
}

MessageSymbol SymbolOf(const View& view, const raft::Message& message, std::size_t max_cells) {
    MessageSymbol symbol{raft::TypeOf(message), ColorTermOf(view, message.term), true,
                         raft::sim::IsRoutine(message)};
    if (std::holds_alternative<raft::RequestVote>(message.body)) {
        symbol.candidate = ShortName(view.translator.Server(message.from));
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
        symbol.snapshot = {chunk->last_included,
                           view.Say(is_part ? _("chunk", "a part of a snapshot") : _("snapshot"))};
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
    const bool is_reply = raft::IsReply(symbol.type);
    const float size = placement.size * (!symbol.is_routine ? 1 : is_reply ? 0.58F : 0.45F);
    const Vec2 at = placement.center;
    if (const float length = Distance({}, placement.trail_offset);
        length > size / 2 && !placement.held && !symbol.client_type) {
        const Color color = !is_reply           ? theme.Term(HueOf(symbol.term)).outline
                            : symbol.is_success ? theme.text
                                                : theme.alarm;
        const Vec2 side = Vec2{-placement.trail_offset.y, placement.trail_offset.x} *
                          (placement.size * 0.15F / length);
        canvas.Polygon(std::array{at + placement.trail_offset, at + side, at - side},
                       color.WithAlpha(0.4F));
    }
    Rect box = Rect{at, at}.Inset(-size / 2);
    if (symbol.client_type) {
        // As for Raft's messages, a reply is solid.
        const bool is_solid = symbol.client_type == raft::sim::ClientMessageType::kReply;
        const Color ink = Mix(theme.accent, theme.stage_fill, placement.fade_fraction);
        box = {at - Vec2{0.46F, 0.33F} * size, at + Vec2{0.46F, 0.33F} * size};
        FramedRect(canvas, box, size * 0.08F, is_solid ? ink : theme.panel_fill,
                   {ink, theme.normal_stroke});
        canvas.Polyline(std::array{at + Vec2{-0.34F, -0.2F} * size, at + Vec2{0, 0.08F} * size,
                                   at + Vec2{0.34F, -0.2F} * size},
                        {is_solid ? theme.panel_fill : ink, theme.normal_stroke});
    } else if (is_reply) {
        DrawAnswer(canvas, theme, ShapeOf(symbol.type),
                   symbol.is_success ? raft::VoteResponse::kYes : raft::VoteResponse::kNo, at,
                   size);
    } else if (symbol.snapshot) {
        const Vec2 half = SizeOf(symbol, placement) * 0.5F;
        const float font_size = placement.command_font_size;
        box = {at - half, at + half};
        DrawSnapshot(canvas, theme, *symbol.snapshot, box, font_size > 0 ? 2 * font_size : half.x,
                     {.command = font_size}, font_size);
    } else if (symbol.cells.empty()) {
        DrawRequest(canvas, theme, symbol, at, size);
    } else {
        box = DrawCarriedCells(canvas, theme, symbol, placement);
    }
    if (placement.lost) {
        const Rect strike_box = box.Inset(-size * 0.18F);
        canvas.Line(
            {strike_box.min.x, strike_box.max.y}, {strike_box.max.x, strike_box.min.y},
            {unfaded_theme.alarm.WithAlpha(Clamp(2.5F * (1 - placement.fade_fraction), 0.0F, 1.0F)),
             std::max(size * 0.13F, unfaded_theme.normal_stroke)});
    }
    if (placement.held) {
        const Vec2 corner{box.max.x, box.min.y};
        canvas.Disc(corner, placement.size * 0.36F, unfaded_theme.text);
        DrawIcon(canvas, Icon::kPause, corner, placement.size * 0.42F, unfaded_theme.panel_fill);
    }
    if (placement.count > 1) DrawCount(canvas, unfaded_theme, placement, box);
    return box;
}

QuorumTally CountAnswers(MarkShape shape, const raft::Configuration& configuration,
                         const std::function<raft::VoteResponse(raft::NodeId)>& answer_of) {
    QuorumTally tally{shape};
    for (const auto* voters : {&configuration.outgoing_voters, &configuration.voters}) {
        if (!voters->empty())
            tally.rows.push_back({raft::VotesOf(*voters, answer_of), voters->size()});
    }
    return tally;
}

std::string TallyText(const View& view, const QuorumTally& tally) {
    if (tally.rows.empty()) return {};
    return view.translator.Say(tally.rows.size() > 1
                                   ? _("old {old_yes} of {old_all}, new {yes} of {all}")
                                   : _("{yes} of {all}"),
                               {{"old_yes", std::to_string(tally.rows.front().votes.granted_count)},
                                {"old_all", std::to_string(tally.rows.front().voter_count)},
                                {"yes", std::to_string(tally.rows.back().votes.granted_count)},
                                {"all", std::to_string(tally.rows.back().voter_count)}});
}

Vec2 TallySize(const View& view, Canvas& canvas, const QuorumTally& tally, float mark_size) {
    float width = 0;
    for (const QuorumTally::Row& row : tally.rows)
        width = std::max(width, RowWidth(row, mark_size));
    return {RowNameWidth(view, canvas, tally, mark_size) + width,
            static_cast<float>(tally.rows.size()) * RowPitch(view.theme, tally, mark_size)};
}

void DrawTally(const View& view, Canvas& canvas, const QuorumTally& tally, Vec2 corner,
               float mark_size) {
    NoteShown(view, tally.shape == MarkShape::kCircle ? LegendMark::kAcknowledgementTally
                                                      : LegendMark::kVoteTally);
    const float indent = RowNameWidth(view, canvas, tally, mark_size);
    const float pitch = RowPitch(view.theme, tally, mark_size);
    for (std::size_t i = 0; i < tally.rows.size(); ++i) {
        const Vec2 start = corner + Vec2{0, (static_cast<float>(i) + 0.5F) * pitch};
        if (indent > 0)
            canvas.Text(start, RowName(view, i), RowNameStyle(view.theme, tally, mark_size));
        DrawTallyRow(canvas, view.theme, tally, tally.rows[i], start + Vec2{indent, 0}, mark_size);
    }
}

void DrawHighlight(Canvas& canvas, const Theme& theme, const Rect& rect, float corner_radius) {
    canvas.StrokeRect(rect, corner_radius, {theme.text, theme.normal_stroke * 1.5F});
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
