// The detailed timeline: a lane of roles for each server, messages as slanted lines, and event
// marks. The pointer seeks, pans and zooms.
#include <algorithm>
#include <array>
#include <cmath>
#include <string>
#include <utility>
#include <vector>

#include "raft/sim/script/history_commands.h"
#include "raft/sim/script/profiles.h"
#include "render/views/cluster_display.h"
#include "render/views/panels/timeline_data.h"
#include "render/views/shapes.h"
#include "render/views/views.h"

namespace render::views {

namespace {

using raft::sim::EventId;
using raft::sim::SummaryKind;

struct TimelineState {
    TimelineRange chosen_range{0, 0};  // Zero length until the user chooses a range.
    bool follows_playhead = true;      // The range follows the playhead.
    bool follow_suspended = false;     // Following is suspended until playback resumes.
    EventId hovered_event = 0;         // The event hovered in the last frame, or 0.

    // What the current mouse press is doing.
    enum class Hold {
        kNone,
        kPlayhead,
        kRange,  // Pans the range once the pointer moves.
        kClick   // Released; waiting to see whether it becomes a double click.
    };
    Hold gesture = Hold::kNone;
    double pointer_time = 0;    // The time under the pointer at the press, or last sought.
    double grab_offset = 0;     // The playhead's time minus the time where its handle was grabbed.
    EventId pressed_event = 0;  // The pressed event, if any.
    TimelineMark pressed_mark{};  // The pressed mark, such as a bookmark or branch.
};

double PresentOf(const View& view) {
    return static_cast<double>(view.app_state.history.now());
}

}  // namespace

double EndOfRun(const View& view) {
    if (view.app_state.narration.has_unseen_future) return PresentOf(view);
    const raft::sim::History& history = view.app_state.history;
    const auto end = static_cast<double>(history.branches()[history.branch()].end_position.at);
    return std::max(end, PresentOf(view));
}

TimelineRange RangeInView(const View& view) {
    // The default range has this length, or covers the whole run if that is shorter.
    constexpr double kDefaultLength = 400'000;
    constexpr double kShortestLength = 10'000;
    // The playhead's position, as a fraction of the range, while the range follows it.
    constexpr double kPlayheadFraction = 0.8;
    const auto& state = view.ViewState<TimelineState>();
    const bool is_chosen = state.chosen_range.length() > 0;
    // No heartbeats crowd a timeline without messages.
    constexpr double kLengthWithoutMessages = 300'000'000;
    const raft::sim::Speed speed_factor =
        raft::sim::Profiles()[view.cluster.options().profile_index].playback_speed /
        raft::sim::kSpeedDefault;
    const double default_length = !view.cluster.Knows(Knowledge::kAllMessages)
                                      ? kLengthWithoutMessages
                                      : kDefaultLength * static_cast<double>(speed_factor);
    const double automatic_length =
        Clamp(EndOfRun(view) / kPlayheadFraction, kShortestLength, default_length);
    const double length = is_chosen ? state.chosen_range.length() : automatic_length;
    const double from = is_chosen && !state.follows_playhead
                            ? state.chosen_range.start_time
                            : std::max(0.0, PresentOf(view) - kPlayheadFraction * length);
    return {from, from + length};
}

namespace {

// Sets the range and stops following the playhead.
void ShowRange(const View& view, const TimelineRange& range) {
    auto& state = view.ViewState<TimelineState>();
    state.chosen_range = range;
    state.follows_playhead = state.follow_suspended = false;
}

// A band's height as a fraction of the lane, and its maximum in pixels.
struct BandHeight {
    float fraction = 0;
    float max_pixels = 0;
};
// The closer a role is to leader, the taller its band.
BandHeight BandHeightOf(DisplayRole role) {
    switch (role) {
        case DisplayRole::kFollower:
            return {0.24F, 6};
        case DisplayRole::kPreCandidate:
            return {0.36F, 8};
        case DisplayRole::kCandidate:
            return {0.52F, 12};
        case DisplayRole::kLeader:
            return {0.68F, 17};
        case DisplayRole::kLearner:
            return {0.13F, 3};
        case DisplayRole::kUnknown:
        case DisplayRole::kPaused:
            return {0.4F, 9};
        case DisplayRole::kDown:
            return {0.1F, 1.5F};
    }
    RAFT_CHECK(false);
}

struct LineInk {
    Color color{};
    float width = 1;
    float dot_radius = 2;
};

struct LineLook {
    float alpha = 0;
    float width = 0;
    float dot_radius = 0;
};

LineLook LookOf(LineKind kind) {
    switch (kind) {
        case LineKind::kHeartbeat:
            return {0.4F, 0.9F, 1.6F};
        case LineKind::kEntries:
            return {0.62F, 1.2F, 2.3F};
        case LineKind::kOther:
            return {0.6F, 1, 2};
        case LineKind::kSnapshot:
            return {0.85F, 2.8F, 3.4F};
        case LineKind::kPreVote:
            return {0.65F, 0.9F, 1.8F};
        case LineKind::kVote:
            return {0.9F, 1.3F, 2.4F};
    }
    RAFT_CHECK(false);
}

LineInk InkOf(const Theme& theme, const TimelineLine& line, bool is_highlighted) {
    const LineKind kind = KindOf(line);
    const LineLook look = LookOf(kind);
    const Color color =
        kind >= LineKind::kPreVote ? theme.Term(HueOf(line.term)).outline : theme.message_color;
    LineInk ink{color.WithAlpha(look.alpha), look.width, look.dot_radius};
    if (raft::IsReply(line.type)) {
        ink.color = ink.color.WithAlpha(0.6F);
        ink.dot_radius *= 0.85F;
    }
    if (line.merged_count > 1) {
        ink.width += std::min(std::log2(static_cast<float>(line.merged_count)) * 0.2F, 1.4F);
    }
    if (is_highlighted) {
        ink.color.a = 255;
        ink.width = std::max(ink.width, 1.0F) + 0.8F;
        ink.dot_radius += 0.8F;
    }
    ink.width *= theme.scale;
    ink.dot_radius *= theme.scale;
    return ink;
}

//   +-------------------------- bar --------------------------+
//   |       | axis                                            |
//   |       | above: acts, bookmarks, branches                |
//   | names | lanes                                           |
//   |       | below: elections, what was merged               |
//   +---------------------------------------------------------+
class TimelinePanel {
  public:
    // REQUIRES: called inside the panel's window.
    TimelinePanel(const View& view, const Rect& area)
        : view_(view),
          range_(RangeInView(view)),
          now_(PresentOf(view)),
          run_end_(EndOfRun(view)),
          canvas_(WindowCanvas(view)),
          batch_(*ImGui::GetWindowDrawList()) {
        LayOut(area);
        data_ = &view.SessionViewState<TimelineBuilder>().Build(
            view.app_state.history, range_, lanes_area_.width(), state_.hovered_event,
            view.app_state.playing);
        line_parts_.reserve(data_->message_lines.size());
        for (const TimelineLine& line : data_->message_lines) line_parts_.push_back(PartOf(line));
    }

    void Draw() {
        canvas_.Line({history_bar_.min.x, history_bar_.min.y},
                     {history_bar_.max.x, history_bar_.min.y}, {theme_.border, theme_.thin_stroke});
        DrawHistoryBar(view_, history_bar_);
        HandlePointer();
        DrawBackground();
        DrawNames();
        // Icons at either end of the range may stick out by half their size.
        const float half = 6 * theme_.scale;
        canvas_.PushClip({{lanes_area_.min.x - half, axis_.min.y},
                          {lanes_area_.max.x + half, lower_strip_.max.y}});
        if (view_.app_state.narration.has_unseen_future) {
            canvas_.PushClip(
                {{lanes_area_.min.x - half, axis_.min.y}, {XAt(now_), lower_strip_.max.y}});
        }
        DrawLanes();
        DrawMarks(false);
        DrawLabels(MarksOf(Strip::kAbove), {});
        DrawStripBelow();
        DrawDimming();
        DrawHighlighted();
        if (view_.app_state.narration.has_unseen_future) canvas_.PopClip();
        DrawPlayhead();
        canvas_.PopClip();
        canvas_.Text({lower_strip_.min.x - theme_.spacing.small, lower_strip_.center().y},
                     view_.Say(_("elections")),
                     {label_style_.color, label_style_.size, FontKind::kRegular, Align::kRight});
    }

    // Returns the tooltip for the hovered item. An event's tooltip appears one frame later, once
    // its effects are known.
    [[nodiscard]] std::vector<std::string> Hint() const {
        const Translator& translator = view_.translator;
        const EventId id = PickedEvent();
        if (id == 0 && picked_mark_ != nullptr) return {picked_mark_->name};
        if (id == 0 || data_->highlighted_event != id) return {};
        const raft::sim::Event* const event = view_.app_state.find_event(id);
        if (event == nullptr) return {};
        std::string time = TimeText(event->at);
        if (data_->caused_event_count > 0) {
            time += " · " + translator.Say(data_->caused_event_count == 1 ? _("caused {n} event")
                                                                          : _("caused {n} events"),
                                           {{"n", GroupDigits(data_->caused_event_count)}});
        }
        return {translator.Describe(*event).text, std::move(time),
                translator.Say(_("Click to go to this event"))};
    }

    // Returns the hovered event, or 0.
    [[nodiscard]] EventId PickedEvent() const {
        if (picked_line_ != nullptr) return picked_line_->event;
        return picked_mark_ != nullptr ? picked_mark_->event : 0;
    }

  private:
    using Hold = TimelineState::Hold;
    using Of = TimelineMark::Source;

    void LayOut(const Rect& area) {
        constexpr float kLowerStripHeight = 15;
        constexpr float kBottomMargin = 2;
        constexpr float kLaneHeightMax = 44;  // The maximum lane height.
        const float scale = theme_.scale;
        const float left = std::min(area.min.x + 60 * scale, area.max.x);
        const float right = std::max(area.max.x - 14 * scale, left + 1);
        float y = area.min.y;
        const auto take = [&](float height) {
            const float top = y;
            y = std::min(y + height * scale, area.max.y);
            return Rect{{left, top}, {right, y}};
        };
        history_bar_ = take(26);
        history_bar_.min.x = area.min.x;
        history_bar_.max.x = area.max.x;
        axis_ = take(16);
        upper_strip_ = take(13);
        const float bottom = std::max(area.max.y - (kLowerStripHeight + kBottomMargin) * scale, y);
        const auto count = static_cast<float>(view_.cluster.servers().size());
        lane_pitch_ = std::min((bottom - y) / count, kLaneHeightMax * scale);
        lanes_area_ = {{left, y}, {right, y + lane_pitch_ * count}};
        lower_strip_ = {
            {left, lanes_area_.max.y},
            {right, std::min(lanes_area_.max.y + kLowerStripHeight * scale, area.max.y)}};
    }

    [[nodiscard]] float XAt(double time) const {
        const double fraction = (time - range_.start_time) / range_.length();
        return lanes_area_.min.x +
               static_cast<float>(fraction * static_cast<double>(lanes_area_.width()));
    }
    [[nodiscard]] double MomentAt(float x) const {
        const double fraction = static_cast<double>(x - lanes_area_.min.x) /
                                std::max(static_cast<double>(lanes_area_.width()), 1.0);
        return range_.start_time + fraction * range_.length();
    }
    // Returns the center y of a server's lane (S1 is 1). A non-server, 0, is above the first lane.
    [[nodiscard]] float LaneY(std::size_t server) const {
        return lanes_area_.min.y + (static_cast<float>(server) - 0.5F) * lane_pitch_;
    }

    void DrawBackground() {
        const Rect background{upper_strip_.min, lanes_area_.max};
        const float run_end_x = Clamp(XAt(run_end_), background.min.x, background.max.x);
        canvas_.FillRect({{run_end_x, background.min.y}, background.max}, 0, theme_.stage_fill);

        const TextStyle style{theme_.text_muted, theme_.font_size.tiny, FontKind::kRegular,
                              Align::kCenter};
        const float spacing = 68 * theme_.scale;
        double step = TickStep(range_.length(), lanes_area_.width(), spacing);
        const float label_width = canvas_.MeasureText(TickLabel(range_.end_time, step), style).x;
        step = TickStep(range_.length(), lanes_area_.width(),
                        std::max(spacing, label_width + theme_.spacing.large));
        double tick = std::ceil(range_.start_time / step) * step;
        for (; tick <= range_.end_time; tick += step) {
            const float x = std::round(XAt(tick));
            canvas_.Line({x, upper_strip_.min.y}, {x, lanes_area_.max.y},
                         {theme_.track_fill, theme_.thin_stroke});
            const std::string text = TickLabel(tick, step);
            const float half = canvas_.MeasureText(text, style).x / 2;
            if (x + half > axis_.max.x + theme_.spacing.medium) break;
            canvas_.Text({x, axis_.center().y}, text, style);
        }
        canvas_.Line(background.min, {background.max.x, background.min.y},
                     {theme_.border, theme_.thin_stroke});
    }

    // Draws the server names, skipping some if the lanes are too narrow.
    void DrawNames() {
        if (lane_pitch_ <= 0) return;
        const float stride = std::max(std::ceil(11 * theme_.scale / lane_pitch_), 1.0F);
        const float size =
            Clamp(lane_pitch_ * stride * 0.95F, 9 * theme_.scale, theme_.font_size.small);
        for (std::size_t server = 1; server <= data_->lanes.size();
             server += static_cast<std::size_t>(stride)) {
            canvas_.Text({history_bar_.min.x + theme_.spacing.large, LaneY(server)},
                         view_.translator.Server(static_cast<raft::NodeId>(server)),
                         {theme_.text, size, FontKind::kSemiBold});
        }
    }

    // ---- Lanes: a band's height and outline show the role, its color the term ----

    // Draws bands and non-highlighted lines. Lines go behind the bands if they would hide them.
    void DrawLanes() {
        constexpr float kCrowdedCoverage = 0.7F;
        // The fraction of the lanes that one-pixel lines would cover: about 0.05 with a few
        // elections in view, and above 1 when they overlap.
        float coverage = 0;
        for (const LinePart& part : line_parts_) coverage += Distance(part.from, part.to);
        coverage /= std::max(lanes_area_.width() * lanes_area_.height(), 1.0F);
        if (coverage <= kCrowdedCoverage)
            EachBand([&](const auto& band, float y) { DrawBand(band, y); });
        canvas_.PushClip(lanes_area_);
        DrawLines(false, coverage);
        canvas_.PopClip();
        if (coverage > kCrowdedCoverage)
            EachBand([&](const auto& band, float y) { DrawBand(band, y); });
        EachBand([&](const auto& band, float y) { DrawTerm(band, y); });
    }

    template <class Look>
    void EachBand(Look&& visit) const {
        for (std::size_t lane = 0; lane < data_->lanes.size(); ++lane) {
            for (const LaneSpan& band : data_->lanes[lane]) visit(band, LaneY(lane + 1));
        }
    }

    [[nodiscard]] Rect BoxOf(const LaneSpan& band, float y) const {
        const BandHeight& height = BandHeightOf(band.role);
        const float half =
            std::max(std::min(lane_pitch_ * height.fraction, height.max_pixels * theme_.scale),
                     1.0F) /
            2;
        const float left = XAt(band.start_time);
        // At least one pixel wide, so that even a brief leadership is visible.
        return {{left, y - half}, {std::max(XAt(band.end_time), left + 1), y + half}};
    }

    void DrawBand(const LaneSpan& band, float y) {
        if (band.end_time <= band.start_time) return;
        const Rect box = BoxOf(band, y);
        const TermHue& hue = theme_.Term(HueOf(band.term));
        const float corner_radius = box.width() > 4 ? box.height() / 2 : 0;
        switch (band.role) {
            case DisplayRole::kLeader:
                return canvas_.FillRect(box, 0, hue.outline);
            case DisplayRole::kCandidate:
            case DisplayRole::kPreCandidate:
                return DrawElectionBand(hue, box);
            case DisplayRole::kFollower:
                return canvas_.FillRect(box, corner_radius, hue.fill);
            case DisplayRole::kLearner:
                return canvas_.FillRect(box, corner_radius, hue.fill.WithAlpha(0.75F));
            case DisplayRole::kUnknown:
                return DrawUnknownInterval(canvas_, theme_, box.min.x, box.max.x, y);
            case DisplayRole::kPaused:
                canvas_.FillRect(box, 0, hue.fill.WithAlpha(0.3F));
                if (box.width() < theme_.font_size.tiny) return;
                return DrawIcon(canvas_, Icon::kPause, box.center(), theme_.font_size.tiny * 0.8F,
                                hue.outline);
            case DisplayRole::kDown:
                return canvas_.Line({box.min.x, y}, {box.max.x, y},
                                    {theme_.text_muted.WithAlpha(0.3F), theme_.thin_stroke});
        }
    }

    // As in the terms view, hatching means an election.
    void DrawElectionBand(const TermHue& hue, const Rect& box) {
        canvas_.FillRect(box, 0, hue.fill);
        // A smaller band has no space for it.
        if (box.height() < 6 * theme_.scale || box.width() < 3) return;
        Hatch(canvas_, box, 6 * theme_.scale, {hue.outline, theme_.thin_stroke});
        canvas_.StrokeRect(box, 0, {hue.outline, theme_.thin_stroke});
    }

    // Labels a leader's or candidate's band if it fits, on a background that hides crossing lines.
    void DrawTerm(const LaneSpan& band, float y) {
        if (band.role != DisplayRole::kLeader && band.role != DisplayRole::kCandidate) return;
        const Rect box = BoxOf(band, y);
        const bool is_leader = band.role == DisplayRole::kLeader;
        const TextStyle style{is_leader ? theme_.text_on_accent : theme_.text_on_term,
                              std::min(theme_.font_size.tiny, box.height() + 1.5F * theme_.scale),
                              FontKind::kRegular, Align::kCenter};
        // Skip measuring the text for the many bands that are obviously too small.
        if (style.size < 9.5F * theme_.scale || box.width() < style.size * 2) return;
        const std::string text = TermText(band.term);
        const float half = canvas_.MeasureText(text, style).x / 2 + 2 * theme_.scale;
        if (2 * half + theme_.spacing.small > box.width()) return;
        const Vec2 half_size{half, box.height() / 2 - theme_.normal_stroke};
        const TermHue& hue = theme_.Term(HueOf(band.term));
        canvas_.FillRect({box.center() - half_size, box.center() + half_size}, 0,
                         is_leader ? hue.outline : hue.fill);
        canvas_.Text(box.center(), text, style);
    }

    [[nodiscard]] std::string TermText(raft::Term term) const {
        return view_.translator.Say(_("term {term}"), {{"term", TermNumber(view_, term)}});
    }

    // ---- Messages: there can be thousands, so they are clipped early and drawn as quads ----

    // The visible part of a message's line.
    struct LinePart {
        Vec2 from{};
        Vec2 to{};
        bool end_is_visible = false;  // Its end is visible.
        bool is_visible = false;      // False if it is entirely outside the range.
    };

    [[nodiscard]] LinePart PartOf(const TimelineLine& line) const {
        // A lost message ends this many lanes short of its receiver. Any closer it would seem to
        // arrive; any farther it would seem meant for the neighboring lane.
        constexpr float kLostNearest = 0.4F;
        constexpr float kLostFarthest = 0.55F;
        const auto start = static_cast<double>(line.sent_at);
        const double end = std::max(static_cast<double>(line.ends_at), start);
        if (end < range_.start_time || start > range_.end_time) return {};
        const float from_y = LaneY(line.sender_number);
        float delta_y = LaneY(line.receiver_number) - from_y;
        if (line.lost) {
            const float lane_fraction =
                std::min(lane_pitch_ / std::max(std::abs(delta_y), 1.0F), 1.0F);
            delta_y *= Clamp(line.distance_fraction, 1 - kLostFarthest * lane_fraction,
                             1 - kLostNearest * lane_fraction);
        } else {
            delta_y *= line.distance_fraction;
        }
        const float to_y = from_y + delta_y;
        // Clip in double precision: when zoomed in, a millisecond is many screens wide.
        const double margin = range_.length() * 0.05;
        const double length = end - start;
        double first_fraction = 0;
        double last_fraction = 1;
        if (length > 0) {
            first_fraction = Clamp((range_.start_time - margin - start) / length, 0.0, 1.0);
            last_fraction = Clamp((range_.end_time + margin - start) / length, 0.0, 1.0);
        }
        const auto at = [&](double fraction) {
            return Vec2{XAt(start + length * fraction),
                        from_y + (to_y - from_y) * static_cast<float>(fraction)};
        };
        return {at(first_fraction), at(last_fraction), end <= range_.end_time, true};
    }

    // Draws the highlighted or the other lines, with heartbeats and replies at the back.
    // Non-highlighted lines get fainter as `coverage` grows.
    void DrawLines(bool highlighted, float coverage = 0) {
        constexpr float kOpaqueCoverageMax = 0.16F;     // Lines are opaque up to this coverage.
        constexpr float kOpaqueLossDensityMax = 0.07F;  // Likewise for losses per pixel of width.
        constexpr std::size_t kRoundDotsMax = 1500;
        const auto& lines = data_->message_lines;
        const float opacity =
            highlighted
                ? 1
                : std::sqrt(std::min(kOpaqueCoverageMax / std::max(coverage, 0.001F), 1.0F));
        // Fade the loss markers when there are many.
        const auto loss_count = static_cast<float>(std::count_if(
            lines.begin(), lines.end(), [](const TimelineLine& line) { return line.lost; }));
        const float opaque_loss_limit = kOpaqueLossDensityMax * lanes_area_.width();
        const float loss_opacity =
            highlighted ? 1 : Clamp(opaque_loss_limit / std::max(loss_count, 1.0F), 0.35F, 1.0F);
        // Omit arrival dots on lanes too narrow to tell them apart.
        const bool draws_dots = highlighted || lane_pitch_ >= 6 * theme_.scale;
        for (const bool is_background_pass : {true, false}) {
            for (std::size_t i = 0; i < lines.size(); ++i) {
                const TimelineLine& line = lines[i];
                const bool is_heartbeat = KindOf(line) == LineKind::kHeartbeat;
                if (line.highlighted != highlighted ||
                    (is_heartbeat || raft::IsReply(line.type)) != is_background_pass)
                    continue;
                if (!line_parts_[i].is_visible) continue;
                LineInk ink = InkOf(theme_, line, highlighted);
                ink.color = ink.color.WithAlpha(opacity);
                batch_.Line(line_parts_[i].from, line_parts_[i].to, ink.width, ink.color);
                if (!line_parts_[i].end_is_visible || line.in_flight || !(draws_dots || line.lost))
                    continue;
                DrawLineEnd(line, line_parts_[i].to, ink, loss_opacity,
                            highlighted || lines.size() <= kRoundDotsMax);
            }
        }
    }

    // `loss_opacity` is the opacity of a loss marker. Round dots cost ten times as much as square
    // ones.
    void DrawLineEnd(const TimelineLine& line, Vec2 at, const LineInk& ink, float loss_opacity,
                     bool is_round) {
        if (line.lost) {
            const float arm = 3 * theme_.scale;
            const float width = 1.5F * theme_.scale;
            const Color color = theme_.alarm.WithAlpha(loss_opacity);
            batch_.Line(at - Vec2{arm, arm}, at + Vec2{arm, arm}, width, color);
            batch_.Line(at - Vec2{arm, -arm}, at + Vec2{arm, -arm}, width, color);
        } else if (!is_round) {
            batch_.Dot(at, ink.dot_radius * 0.8F, ink.color);
        } else if (line.is_heartbeat_or_rejection && raft::IsReply(line.type)) {
            canvas_.Disc(at, ink.dot_radius * 1.15F, theme_.panel_fill);
            canvas_.Arc(at, ink.dot_radius * 1.15F, {0, 1}, {ink.color, theme_.thin_stroke});
        } else {
            canvas_.Disc(at, ink.dot_radius, ink.color);
        }
    }

    // ---- Marks: an icon and a color for each kind of event ----

    enum class Strip { kAbove, kLanes, kBelow };

    static Strip StripOf(const TimelineMark& mark) {
        if (mark.kind == SummaryKind::kRole) return Strip::kBelow;
        const bool is_above = mark.server_number == 0 || mark.kind == SummaryKind::kViolation;
        return is_above ? Strip::kAbove : Strip::kLanes;
    }

    [[nodiscard]] Vec2 PlaceOf(const TimelineMark& mark) const {
        const float x = XAt(mark.at);
        if (StripOf(mark) == Strip::kAbove) return {x, upper_strip_.center().y};
        if (StripOf(mark) == Strip::kBelow) return {x, lower_strip_.center().y};
        return {x, LaneY(mark.server_number)};
    }

    [[nodiscard]] float SizeOf(const TimelineMark& mark) const {
        if (StripOf(mark) != Strip::kLanes) return 9 * theme_.scale;
        return Clamp(lane_pitch_ * 0.55F, 3.5F * theme_.scale, 9 * theme_.scale);
    }

    // Draws the highlighted or the other marks.
    void DrawMarks(bool highlighted) {
        const auto& marks = data_->marks;
        // Fade dense commit ticks, which would hide the bands.
        const auto tick_count = static_cast<float>(std::count_if(
            marks.begin(), marks.end(),
            [](const TimelineMark& mark) { return mark.kind == SummaryKind::kCommit; }));
        const auto lane_count = static_cast<float>(data_->lanes.size());
        const float spacing = lanes_area_.width() * lane_count / std::max(tick_count, 1.0F);
        const float tick_opacity =
            highlighted ? 1 : Clamp(spacing / (16 * theme_.scale), 0.3F, 1.0F);
        for (const TimelineMark& mark : marks) {
            if (mark.highlighted == highlighted) DrawMark(mark, tick_opacity);
        }
    }

    void DrawMark(const TimelineMark& mark, float tick_opacity = 1) {
        const Vec2 at = PlaceOf(mark);
        const float size = SizeOf(mark);
        const auto icon = [&](Icon symbol, Color color, float size_factor = 1) {
            DrawIcon(canvas_, symbol, at, size * size_factor, color);
        };
        if (mark.marked_item == Of::kBookmark) return icon(Icon::kStar, theme_.accent, 1.2F);
        if (mark.marked_item == Of::kBranch) return icon(Icon::kBranch, theme_.text_muted, 1.2F);
        switch (mark.kind) {
            case SummaryKind::kRole: {
                const float half = size * 0.55F;
                return canvas_.Polygon(std::array{at + Vec2{0, -half}, at + Vec2{half, half * 0.8F},
                                                  at + Vec2{-half, half * 0.8F}},
                                       theme_.Term(HueOf(mark.term)).outline);
            }
            case SummaryKind::kCommit: {
                const Vec2 half{0, std::max(size * 0.5F, 2.0F)};
                return canvas_.Line(at - half, at + half,
                                    {theme_.success.WithAlpha(tick_opacity), theme_.normal_stroke});
            }
            case SummaryKind::kCrash:
                return icon(Icon::kCross, theme_.alarm);
            case SummaryKind::kRestart:
                return icon(Icon::kUpArrow, theme_.text);
            case SummaryKind::kPause:
                return icon(Icon::kPause, theme_.text);
            case SummaryKind::kResume:
                return icon(Icon::kPlay, theme_.text);
            case SummaryKind::kCut:
                return icon(Icon::kScissors, theme_.alarm);
            case SummaryKind::kHeal:
                return icon(Icon::kCheck, theme_.success);
            case SummaryKind::kStall:
                return icon(Icon::kWarning, theme_.text_muted);
            case SummaryKind::kCommand:
                return DrawFlag(at, size, theme_.accent);
            case SummaryKind::kViolation:
                canvas_.Line(at, {at.x, lanes_area_.max.y}, {theme_.alarm, theme_.normal_stroke});
                return DrawFlag(at, size * 1.2F, theme_.alarm);
            default:
                canvas_.Disc(at, size * 0.36F, theme_.accent);
        }
    }

    // Draws a flag whose pole marks the time.
    void DrawFlag(Vec2 at, float size, Color color) {
        const float top = at.y - size * 0.55F;
        canvas_.Line({at.x, top}, {at.x, at.y + size * 0.6F}, {color, theme_.normal_stroke * 0.8F});
        canvas_.Polygon(std::array{Vec2{at.x, top}, Vec2{at.x + size * 0.75F, top + size * 0.3F},
                                   Vec2{at.x, top + size * 0.6F}},
                        color);
    }

    // Returns the strip's marks from left to right.
    [[nodiscard]] std::vector<const TimelineMark*> MarksOf(Strip strip) const {
        std::vector<const TimelineMark*> out;
        for (const TimelineMark& mark : data_->marks) {
            if (StripOf(mark) == strip) out.push_back(&mark);
        }
        std::sort(out.begin(), out.end(),
                  [](const auto* a, const auto* b) { return a->at < b->at; });
        return out;
    }

    [[nodiscard]] std::string LabelOf(const TimelineMark& mark) const {
        if (mark.term == 0) return mark.name;
        return view_.translator.Server(static_cast<raft::NodeId>(mark.server_number)) +
               view_.translator.Say(_(", ")) + TermText(mark.term);
    }

    // Draws each label that fits before the next mark and does not overlap `occupied_rect`.
    void DrawLabels(const std::vector<const TimelineMark*>& marks, const Rect& occupied_rect) {
        const float label_gap = 8 * theme_.scale;
        for (std::size_t i = 0; i < marks.size(); ++i) {
            const Vec2 at = PlaceOf(*marks[i]) + Vec2{label_gap, 0};
            float right =
                i + 1 < marks.size() ? XAt(marks[i + 1]->at) - label_gap : lanes_area_.max.x;
            if (occupied_rect.max.x > at.x) right = std::min(right, occupied_rect.min.x);
            // Skip measuring the text for the many labels that obviously do not fit.
            if (right - at.x < label_style_.size * 1.2F) continue;
            const std::string text = LabelOf(*marks[i]);
            if (text.empty() || at.x + canvas_.MeasureText(text, label_style_).x > right) continue;
            canvas_.Text(at, text, label_style_);
        }
    }

    // Returns a note about loading or merged messages; empty if there is nothing to say.
    [[nodiscard]] std::string Note() const {
        const Translator& translator = view_.translator;
        if (!data_->is_complete) return translator.Say(_("Loading events…"));
        if (data_->omits_messages) return translator.Say(_("Zoom in to see the messages"));
        if (data_->message_lines.size() == data_->message_count) return "";
        return translator.Say(_("{n} messages merged into {lines} lines"),
                              {{"n", GroupDigits(data_->message_count)},
                               {"lines", GroupDigits(data_->message_lines.size())}});
    }

    // Draws the note as far right as it can go without hiding a mark, then the election labels.
    void DrawStripBelow() {
        const std::vector<const TimelineMark*> marks = MarksOf(Strip::kBelow);
        const std::string text = Note();
        if (text.empty()) return DrawLabels(marks, {});
        const float width = canvas_.MeasureText(text, label_style_).x;
        const float label_gap = 8 * theme_.scale;
        float right = lower_strip_.max.x;
        for (std::size_t i = marks.size(); i-- > 0;) {
            const float x = XAt(marks[i]->at);
            if (x + label_gap <= right - width) break;
            right = x - label_gap;
        }
        // If there is no gap between the marks, draw it at the right end anyway.
        if (right - width < lower_strip_.min.x) right = lower_strip_.max.x;
        canvas_.Text({right - width, lower_strip_.center().y}, text, label_style_);
        DrawLabels(marks, {{right - width, lower_strip_.min.y}, {right, lower_strip_.max.y}});
    }

    // Dims everything if an event is highlighted, and otherwise the time after the playhead.
    void DrawDimming() {
        const auto dim = [&](const Rect& rect, float fraction) {
            if (rect.width() > 0) canvas_.FillRect(rect, 0, theme_.panel_fill.WithAlpha(fraction));
        };
        if (data_->highlighted_event != 0) {
            return dim({upper_strip_.min + Vec2{0, 1}, lower_strip_.max}, 0.68F);
        }
        const float now_x = std::max(XAt(now_) + theme_.normal_stroke, lanes_area_.min.x);
        const float end_x = std::min(XAt(run_end_), lanes_area_.max.x);
        if (end_x <= now_x) return;
        dim({{now_x, lanes_area_.min.y}, {end_x, lanes_area_.max.y}}, 0.5F);
        // Labels may extend past the end of the run.
        dim({{now_x, upper_strip_.min.y + 1}, upper_strip_.max}, 0.5F);
        dim({{now_x, lower_strip_.min.y + 1}, lower_strip_.max}, 0.5F);
    }

    void DrawHighlighted() {
        canvas_.PushClip(lanes_area_);
        DrawLines(true);
        if (picked_line_ != nullptr) {
            const LinePart part = PartOf(*picked_line_);
            const LineInk ink = InkOf(theme_, *picked_line_, true);
            batch_.Line(part.from, part.to, ink.width, ink.color);
            if (part.end_is_visible && !picked_line_->in_flight) {
                DrawLineEnd(*picked_line_, part.to, ink, 1, true);
            }
        }
        canvas_.PopClip();
        DrawMarks(true);
        if (picked_mark_ == nullptr) return;
        DrawMark(*picked_mark_);
        const float radius = SizeOf(*picked_mark_) * 0.55F + 2.5F * theme_.scale;
        const Vec2 at = PlaceOf(*picked_mark_);
        DrawSelection(canvas_, theme_, Rect{at, at}.Inset(-radius));
    }

    // Draws the playhead and its handle, or an arrow toward it if it is out of range.
    void DrawPlayhead() {
        const float half = (state_.gesture == Hold::kPlayhead ? 7.5F : 6.5F) * theme_.scale;
        const float base = axis_.max.y;
        if (range_.Contains(now_)) {
            const float x = XAt(now_);
            canvas_.Line({x, base}, {x, lanes_area_.max.y}, {theme_.accent, theme_.normal_stroke});
            return canvas_.Polygon(
                std::array{Vec2{x - half, base - half * 1.2F}, Vec2{x + half, base - half * 1.2F},
                           Vec2{x, base + 1}},
                theme_.accent);
        }
        const bool is_left_of_range = now_ < range_.start_time;
        const float x = is_left_of_range ? lanes_area_.min.x + half : lanes_area_.max.x - half;
        DrawIcon(canvas_, is_left_of_range ? Icon::kCaretLeft : Icon::kCaretRight,
                 {x, upper_strip_.center().y}, 11 * theme_.scale, theme_.accent);
    }

    // Finds the mark or line nearest to `p`. In a tie the one drawn later, on top, wins.
    void Pick(Vec2 p) {
        const float pick_radius = 6 * theme_.scale;
        float mark_distance = pick_radius;
        for (const TimelineMark& mark : data_->marks) {
            Vec2 at = PlaceOf(mark);
            // A violation can be picked anywhere along its vertical line.
            if (mark.kind == SummaryKind::kViolation) at.y = Clamp(p.y, at.y, lanes_area_.max.y);
            if (Distance(p, at) > mark_distance) continue;
            mark_distance = Distance(p, at);
            picked_mark_ = &mark;
        }
        if (!lanes_area_.Contains(p)) return;
        float line_distance = pick_radius;
        for (std::size_t i = 0; i < line_parts_.size(); ++i) {
            const LinePart& part = line_parts_[i];
            if (!part.is_visible || part.to.x < p.x - pick_radius ||
                part.from.x > p.x + pick_radius)
                continue;
            const float distance = DistanceToSegment(p, part.from, part.to);
            if (distance > line_distance) continue;
            line_distance = distance;
            picked_line_ = &data_->message_lines[i];
        }
        if (picked_mark_ == nullptr || picked_line_ == nullptr) return;
        // Lines begin and end on the lanes, where the marks are, so favor the mark slightly.
        const float icon_distance = Distance(p, PlaceOf(*picked_mark_));
        if (icon_distance <= line_distance + 2 * theme_.scale) {
            picked_line_ = nullptr;
        } else {
            picked_mark_ = nullptr;
        }
    }

    [[nodiscard]] bool OnPlayhead(Vec2 p) const {
        const float pick_radius = 8 * theme_.scale;
        return range_.Contains(now_) && std::abs(p.x - XAt(now_)) <= pick_radius &&
               p.y >= axis_.min.y - pick_radius && p.y <= axis_.max.y + 1;
    }

    static constexpr float kDragStart = 4;  // Smaller movements, in pixels, count as a click.

    void HandlePointer() {
        PointerAreaAt("###timeline-field", {axis_.min, lower_strip_.max});
        const Vec2 p = FromImgui(ImGui::GetIO().MousePos);
        if (ImGui::IsItemHovered()) {
            TurnWheel();
            Pick(p);
            const bool on_axis = axis_.Contains(p);
            const bool has_picked_item = picked_line_ != nullptr || picked_mark_ != nullptr;
            const bool double_clicked = ImGui::IsMouseDoubleClicked(ImGuiMouseButton_Left);
            if (double_clicked && !on_axis && !has_picked_item) {
                state_.gesture = Hold::kNone;
                ShowWholeRun(view_);
            } else if (ImGui::IsItemActivated()) {
                Press(p);
            }
            if (on_axis || OnPlayhead(p)) {
                ImGui::SetMouseCursor(ImGuiMouseCursor_ResizeEW);
            } else if (has_picked_item) {
                ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
            }
        }
        // Highlight nothing while dragging.
        if (state_.gesture == Hold::kPlayhead || (state_.gesture == Hold::kRange && WasDragged())) {
            picked_line_ = nullptr;
            picked_mark_ = nullptr;
        }
        if (ImGui::IsItemActive()) Drag(p);
        if (ImGui::IsItemDeactivated()) Release();
        FinishClick();
        if (state_.follow_suspended && state_.gesture == Hold::kNone && view_.app_state.playing) {
            state_.follow_suspended = false;
            state_.follows_playhead = true;
        }
    }

    void TurnWheel() {
        const ImGuiIO& io = ImGui::GetIO();
        const auto horizontal =
            static_cast<double>(io.MouseWheelH + (io.KeyShift ? io.MouseWheel : 0));
        if (std::abs(horizontal) > 0) {
            ShowRange(view_, Panned(range_, run_end_, -horizontal * 0.1 * range_.length()));
        } else if (std::abs(io.MouseWheel) > 0) {
            const double factor = std::pow(1.25, -static_cast<double>(io.MouseWheel));
            ShowRange(view_, Zoomed(range_, run_end_, MomentAt(io.MousePos.x), factor));
        }
    }

    void Press(Vec2 p) {
        state_.pointer_time = MomentAt(p.x);
        state_.grab_offset = 0;
        if (!OnPlayhead(p) && !axis_.Contains(p)) {
            state_.gesture = Hold::kRange;
            state_.pressed_event = PickedEvent();
            state_.pressed_mark = picked_mark_ != nullptr ? *picked_mark_ : TimelineMark();
            return;
        }
        state_.gesture = Hold::kPlayhead;
        // If the range kept following, it would shift under the pointer and keep moving the
        // playhead.
        SuspendFollowing();
        if (!OnPlayhead(p)) return GoTo(state_.pointer_time);
        state_.grab_offset = now_ - state_.pointer_time;
        state_.pointer_time = now_;
    }

    void Drag(Vec2 p) {
        if (state_.gesture == Hold::kPlayhead) {
            const double time =
                Clamp(MomentAt(p.x) + state_.grab_offset, range_.start_time, range_.end_time);
            if (std::abs(std::round(time) - std::round(state_.pointer_time)) < 1) return;
            state_.pointer_time = time;
            GoTo(time);
        }
        if (state_.gesture != Hold::kRange) return;
        if (!ImGui::IsMouseDragging(ImGuiMouseButton_Left, kDragStart)) return;
        // Keep the time that was pressed under the pointer.
        ShowRange(view_, Panned(range_, run_end_, state_.pointer_time - MomentAt(p.x)));
        ImGui::SetMouseCursor(ImGuiMouseCursor_ResizeEW);
    }

    // Returns whether the pointer has moved past the drag threshold at any time since the press.
    static bool WasDragged() {
        const float squared_distance =
            ImGui::GetIO().MouseDragMaxDistanceSqr[ImGuiMouseButton_Left];
        return squared_distance >= kDragStart * kDragStart;
    }

    void Release() {
        const Hold gesture = std::exchange(state_.gesture, Hold::kNone);
        if (gesture != Hold::kRange || WasDragged()) return;
        SuspendFollowing();
        if (state_.pressed_event != 0) {
            view_.PostIntent(GoToEvent{state_.pressed_event});
        } else if (state_.pressed_mark.marked_item == Of::kBookmark) {
            view_.Do(raft::sim::GoTo{.kind = raft::sim::GoTo::Kind::kBookmark,
                                     .bookmark = state_.pressed_mark.name});
        } else if (state_.pressed_mark.marked_item == Of::kBranch) {
            view_.Do(raft::sim::SwitchBranch{state_.pressed_mark.name});
        } else {
            state_.gesture = Hold::kClick;
        }
    }

    // A click on the background seeks only after the double-click interval has passed.
    void FinishClick() {
        if (state_.gesture != Hold::kClick) return;
        const ImGuiIO& io = ImGui::GetIO();
        const double seconds_since_click =
            ImGui::GetTime() - io.MouseClickedTime[ImGuiMouseButton_Left];
        if (seconds_since_click <= static_cast<double>(io.MouseDoubleClickTime)) return;
        state_.gesture = Hold::kNone;
        GoTo(state_.pointer_time);
    }

    // After a seek, freezes a following range until playback resumes.
    void SuspendFollowing() {
        if (!state_.follows_playhead) return;
        ShowRange(view_, range_);
        state_.follow_suspended = true;
    }

    // Seeks to `time`, rounded to a microsecond and clamped to the run.
    void GoTo(double time) {
        const double at = Clamp(std::round(time), 0.0, run_end_);
        view_.PostIntent(GoToTime{static_cast<std::int64_t>(at)});
    }

    const View& view_;
    const Theme& theme_ = view_.theme;
    TimelineState& state_ = view_.ViewState<TimelineState>();
    const TextStyle label_style_{theme_.text_muted, theme_.font_size.tiny * 0.92F};
    const TimelineRange range_;
    const double now_;
    const double run_end_;
    ImguiCanvas canvas_;
    LineBatch batch_;

    Rect history_bar_{};
    Rect axis_{};
    Rect upper_strip_{};
    Rect lanes_area_{};
    Rect lower_strip_{};
    float lane_pitch_ = 0;  // Distance between lanes.

    const TimelineData* data_ = nullptr;
    std::vector<LinePart> line_parts_{};         // One for each of the data's lines.
    const TimelineLine* picked_line_ = nullptr;  // At most one of the two is set.
    const TimelineMark* picked_mark_ = nullptr;
};

}  // namespace

void DrawTimeline(const View& view, const Rect& area) {
    EventId& hovered_event = view.ViewState<TimelineState>().hovered_event;
    if (area.width() <= 0 || area.height() <= 0) {
        hovered_event = 0;
        return;
    }
    BeginPanel("###timeline", area, view.theme.panel_fill);
    TimelinePanel panel(view, area);
    panel.Draw();
    EndPanel();
    DrawTooltip(view, panel.Hint());
    hovered_event = panel.PickedEvent();
}

void ShowWholeRun(const View& view) {
    ShowRange(view, WholeRun(EndOfRun(view)));
}

void ZoomTimeline(const View& view, double factor) {
    const TimelineRange range = RangeInView(view);
    const double now = PresentOf(view);
    const double center_time = range.Contains(now) ? now : (range.start_time + range.end_time) / 2;
    ShowRange(view, Zoomed(range, EndOfRun(view), center_time, factor));
}

bool& TimelineFollows(const View& view) {
    return view.ViewState<TimelineState>().follows_playhead;
}

}  // namespace render::views
