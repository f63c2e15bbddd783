// The sequence diagram: a lane for each server with its role and term, and an arrow for each
// message.
// It shows the timeline's range, or a figure's own. A figure also shows the fields of each RPC.
#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "raft/sim/cluster/print.h"
#include "raft/sim/history/history_queries.h"
#include "raft/sim/script/script.h"
#include "render/views/annotations.h"
#include "render/views/cluster_display.h"
#include "render/views/lanes.h"
#include "render/views/panels/timeline_data.h"
#include "render/views/shapes.h"
#include "render/views/views.h"

namespace render::views {

namespace {

namespace sim = raft::sim;
using raft::MessageType;
using sim::EventId;
using sim::Micros;

constexpr float kLaneNames = 46;          // Minimum width of the name column.
constexpr std::size_t kArrowsMax = 400;   // More would be unreadable.
constexpr float kFigurePitch = 62;        // The minimum distance between lanes in a figure.
constexpr std::size_t kKeyLinesMax = 30;  // For distinct messages, and for footnotes.

// How the messages are labeled.
enum class ArrowLabels : std::uint8_t {
    kBrief,    // With a word.
    kFields,   // With a card that lists the RPC's fields.
    kNumbers,  // With a number; the fields are listed below the diagram.
};

struct Arrow {
    EventId sent = 0;
    std::size_t from = 0;  // Lane indices; S1 is 0.
    std::size_t to = 0;
    Micros begin = 0;
    Micros end = 0;
    MessageType type{};
    bool empty = false;  // A heartbeat, or a reply that rejects.
    bool lost = false;
    bool in_flight = false;             // Still in flight.
    std::vector<std::string> fields{};  // "term=2" and so on; only in figures.
};

// Returns the arrow's message, or null if its event is unavailable. The next call may invalidate
// it.
const raft::Message* MessageOf(const View& view, const Arrow& arrow) {
    const sim::Event* const event = view.app_state.find(arrow.sent);
    const auto* const sent =
        event == nullptr ? nullptr : std::get_if<sim::MessageEvent>(&event->body);
    return sent == nullptr ? nullptr : &sent->message;
}

// Returns "RequestVote: term=2, lastLogIndex=4".
std::string KeyTextOf(const Arrow& arrow) {
    std::string text = raft::NameOf(arrow.type);
    for (const std::string& field : arrow.fields)
        text += (&field == arrow.fields.data() ? ": " : ", ") + field;
    return text;
}

// Returns the messages in `range` in the order sent, at most the last `kArrowsMax`.
std::vector<Arrow> ArrowsWithin(const View& view, const TimelineRange& range) {
    // Over the minutes of an imported trace, arrows would be meaningless vertical lines.
    if (view.cluster.recorded() && range.length() > 2 * sim::kSecond) return {};
    const sim::History& history = view.app_state.history;
    const sim::IndexedPath path(history, history.branch());
    const EventId last =
        std::min(path.LastUntil(static_cast<Micros>(range.to)), history.cluster().last_event());
    std::vector<Arrow> arrows;
    const auto add = [&](EventId sent, Micros begin, Micros end, const sim::EventSummary& note) {
        const bool arrived = note.kind == sim::SummaryKind::kDelivered;
        const std::size_t sender = arrived ? note.peer : note.server;
        const std::size_t receiver = arrived ? note.server : note.peer;
        if (sender == 0 || receiver == 0 || sender == receiver) return;
        const auto type = static_cast<std::uint8_t>(note.detail & ~sim::EventSummary::kEmpty);
        if (IsHidden(view, static_cast<MessageType>(type), NodeAt(sender - 1),
                     NodeAt(receiver - 1)))
            return;
        arrows.push_back(
            {sent, sender - 1, receiver - 1, begin, end, static_cast<MessageType>(type),
             (note.detail & sim::EventSummary::kEmpty) != 0, note.kind == sim::SummaryKind::kLost,
             note.kind == sim::SummaryKind::kSent});
    };
    path.Each(1, last, [&](EventId id, Micros at, const sim::EventSummary& note) {
        const bool ends =
            note.kind == sim::SummaryKind::kDelivered || note.kind == sim::SummaryKind::kLost;
        if (!ends || note.origin == 0 || static_cast<double>(at) < range.from) return;
        add(id - note.origin, path.Find(id - note.origin).at, at, note);
    });
    for (const sim::InFlightMessage* flight : view.cluster.network().InFlight()) {
        const auto noted = path.Find(flight->cause);
        const bool seen = static_cast<double>(flight->sent_at) <= range.to;
        if (noted.summary == nullptr || noted.summary->kind != sim::SummaryKind::kSent || !seen)
            continue;
        add(flight->cause, flight->sent_at, flight->due_at, *noted.summary);
    }
    std::sort(arrows.begin(), arrows.end(),
              [](const Arrow& a, const Arrow& b) { return a.sent < b.sent; });
    if (arrows.size() <= kArrowsMax) return arrows;
    if (view.panel != nullptr) {
        view.panel->fit_error = raft::FormatText(_("the diagram would have {n} messages, but the "
                                                   "limit is {most}; choose a shorter time range"),
                                                 {{"n", arrows.size()}, {"most", kArrowsMax}});
    }
    arrows.erase(arrows.begin(), arrows.end() - kArrowsMax);
    return arrows;
}

// Returns the wall-clock time of day at `at`, with as many decimals as multiples of `step` need.
std::string TimeOfDayText(Micros at, double step) {
    const std::size_t length = step >= 1e6 ? 8 : step >= 1e5 ? 10 : 12;
    return raft::sim::PrintWallClock(at).substr(11, length);
}

class Diagram {
  public:
    // `pitch` is the distance between lanes in a figure. On screen, they fill the area.
    Diagram(const View& view, Canvas& canvas, const Rect& area, const TimelineRange& range,
            float pitch = 0)
        : view_(view), theme_(view.theme), canvas_(canvas), area_(area), range_(range) {
        float names = kLaneNames * theme_.scale;
        float count = 0;
        for (const sim::Server& server : view.cluster.servers()) {
            rows_.push_back(count);
            if (IsHidden(view, server.id())) continue;
            count += 1;
            if (view.panel == nullptr) continue;
            const float name =
                canvas.MeasureText(view.translator.Server(server.id()), NameStyle()).x;
            names = std::max(names, std::min(name + theme_.space.medium, area.width() / 3));
        }
        const float right = view.panel != nullptr ? WidthOfSideBraces(view, canvas) : 0;
        lanes_ = {{area.min.x + names, area.min.y + theme_.space.large},
                  {area.max.x - theme_.space.large - std::min(right, area.width() / 3),
                   area.max.y - 30 * theme_.scale}};
        pitch_ = pitch > 0 ? pitch
                           : std::min(lanes_.height() / std::max(count, 1.0F), 110 * theme_.scale);
        margin_ = (pitch > 0 ? kFigurePitch : pitch_) / 2;
        axis_ = lanes_.min.y + pitch_ * (count - 1) + 2 * margin_ + theme_.space.small;
    }

    // Returns the number of arrows whose label found no space.
    std::size_t Draw(const std::vector<Arrow>& arrows, ArrowLabels labels) {
        DrawAxis();
        DrawNames();
        DrawBands();
        if (view_.panel != nullptr) {
            view_.panel->time_axis = lanes_;
            for (const Rect& brace : AreasOfBracesBelow(view_, canvas_, area_.width()))
                taken_.push_back(brace);
        }
        for (const Arrow& arrow : arrows) DrawArrow(arrow);
        if (view_.panel != nullptr) MarkFootnotes();
        if (view_.cluster.recorded()) DrawCuts();
        for (const auto& [at, text] : happenings_) LabelHappening(at, text);
        std::size_t unlabelled = 0;
        for (const Arrow& arrow : arrows) unlabelled += Label(arrow, labels) ? 0U : 1U;
        DrawKey();
        return unlabelled;
    }

  private:
    [[nodiscard]] float X(double at) const {
        return lanes_.min.x +
               static_cast<float>((at - range_.from) / range_.length()) * lanes_.width();
    }
    [[nodiscard]] float X(Micros at) const { return X(static_cast<double>(at)); }
    [[nodiscard]] float Y(std::size_t lane) const {
        return lanes_.min.y + margin_ + pitch_ * rows_[lane];
    }
    [[nodiscard]] float HalfBand() const { return theme_.type.small * 0.62F; }
    [[nodiscard]] TextStyle NameStyle() const {
        return {theme_.ink, theme_.type.body, FontKind::kSemiBold};
    }
    // Returns the wall-clock time of time 0, if this is a figure of an imported trace.
    [[nodiscard]] std::optional<Micros> WallClock() const {
        return view_.panel != nullptr ? view_.panel->settings->wall_clock : std::nullopt;
    }

    void DrawNames() {
        const float left = area_.min.x + 4 * theme_.scale;
        const float width = lanes_.min.x - left - 2 * theme_.scale;
        for (std::size_t lane = 0; lane < rows_.size(); ++lane) {
            if (IsHidden(view_, NodeAt(lane))) continue;
            const std::string name = view_.translator.Server(NodeAt(lane));
            DrawEllipsized(canvas_, {left, Y(lane)}, name, NameStyle(), width);
            const float right = left + std::min(canvas_.MeasureText(name, NameStyle()).x, width);
            taken_.push_back({{left, Y(lane) - HalfBand()}, {right + 2, Y(lane) + HalfBand()}});
            view_.AnchorAt(taken_.back(), NodeAt(lane));
            taken_.push_back({{lanes_.min.x, Y(lane) - 1}, {lanes_.max.x, Y(lane) + 1}});
        }
    }

    // A wall-clock axis has its ticks at round times of day, and the date below the first tick of
    // each day.
    void DrawAxis() {
        const Stroke line{theme_.ink, theme_.thin};
        const TextStyle style = LabelStyle();
        canvas_.Line({lanes_.min.x, axis_}, {lanes_.max.x, axis_}, line);
        const std::optional<Micros> clock = WallClock();
        double step = TickStep(range_.length(), lanes_.width(), (clock ? 78 : 70) * theme_.scale);
        if (clock) step = std::max(step, 1000.0);
        const auto zero = static_cast<double>(clock.value_or(0));
        const float y = axis_ + theme_.space.small + style.size / 2;
        std::string date;
        for (double at = std::ceil((zero + range_.from) / step) * step; at - zero <= range_.to;
             at += step) {
            const float x = X(at - zero);
            canvas_.Line({x, axis_}, {x, axis_ + theme_.space.tight}, line);
            const auto whole = static_cast<Micros>(at);
            const std::string text = clock ? TimeOfDayText(whole, step) : TickLabel(at, step);
            if (x + canvas_.MeasureText(text, style).x / 2 > area_.max.x) continue;
            canvas_.Text({x, y}, text, style);
            if (!clock) continue;
            const std::string day = raft::sim::PrintWallClock(whole).substr(0, 10);
            if (std::exchange(date, day) != day) canvas_.Text({x, y + style.size}, day, style);
        }
        key_top_ = y + style.size * (clock ? 2.5F : 1.5F);
    }

    // Draws partitions as red lines below the lane, since an imported trace has no lost
    // messages.
    void DrawCuts() {
        const sim::History& history = view_.app_state.history;
        std::map<std::size_t, Micros> since;
        const auto draw = [&](std::size_t lane, Micros from, Micros to) {
            const float y = Y(lane) + HalfBand() + theme_.space.tight;
            const float left = std::max(X(from), lanes_.min.x);
            const float right = std::min(X(to), lanes_.max.x);
            if (right <= left || IsHidden(view_, NodeAt(lane))) return;
            canvas_.Line({left, y}, {right, y}, {theme_.alarm, theme_.line});
            const std::array middle{Vec2{(left + right) / 2, y + theme_.type.tiny * 0.7F}};
            Write(middle, view_.Say(_("link cut")));
        };
        sim::IndexedPath(history, history.branch())
            .Each(1, view_.cluster.last_event(),
                  [&](EventId, Micros at, const sim::EventSummary& note) {
                      if (note.kind == sim::SummaryKind::kCut) since.emplace(note.server - 1U, at);
                      if (note.kind != sim::SummaryKind::kHeal) return;
                      if (const auto cut = since.extract(note.server - 1U))
                          draw(cut.key(), cut.mapped(), at);
                  });
        for (const auto& [lane, from] : since) draw(lane, from, view_.cluster.now());
    }

    void DrawBands() {
        const Lanes lanes(view_.app_state.history, Lanes::Until::kNow);
        for (std::size_t lane = 0; lane < lanes.size(); ++lane) {
            if (IsHidden(view_, NodeAt(lane))) continue;
            // Start a microsecond early, to tell the spans that begin within the range.
            for (const LaneSpan& span : lanes.Spans(lane, range_.from - 1, range_.to)) {
                if (span.to >= range_.from) DrawBand(lane, span);
            }
        }
    }

    void DrawBand(std::size_t lane, const LaneSpan& band) {
        const float from = X(std::max(band.from, range_.from));
        const float to = X(band.to);
        const float y = Y(lane);
        const bool begins = band.from >= range_.from;
        const Stroke line{theme_.ink, theme_.line};
        if (band.role == DisplayRole::kUnknown)
            return DrawUnknownInterval(canvas_, theme_, from, to, y);
        const bool recorded = view_.cluster.recorded().has_value();
        if (band.role == DisplayRole::kDown || band.role == DisplayRole::kPaused) {
            canvas_.Line({from, y}, {to, y}, {theme_.ink_soft.WithAlpha(0.35F), theme_.thin});
            if (!begins || band.from == 0) return;
            const bool down = band.role == DisplayRole::kDown;
            if (down) DrawIcon(canvas_, Icon::kCross, {from, y}, 11 * theme_.scale, theme_.alarm);
            happenings_.emplace_back(Vec2{from, y}, view_.Say(!down      ? _("paused")
                                                              : recorded ? _("stopped")
                                                                         : _("crash")));
            return;
        }
        const bool leads = band.role == DisplayRole::kLeader;
        const bool campaigns =
            band.role == DisplayRole::kCandidate || band.role == DisplayRole::kPreCandidate;
        if (!leads && !campaigns) return canvas_.Line({from, y}, {to, y}, line);
        const Rect box{{from, y - HalfBand()}, {std::max(to, from + 2), y + HalfBand()}};
        const TermHue& hue = theme_.Term(HueOf(band.term));
        canvas_.FillRect(box, 0, leads ? hue.rim : theme_.panel);
        // As in the terms view, hatching means an election.
        if (campaigns) Hatch(canvas_, box, 6 * theme_.scale, {hue.rim, theme_.thin});
        canvas_.StrokeRect(box, 0, {hue.rim, theme_.line});
        taken_.push_back(box);
        boxes_.push_back(box);
        if (leads) WriteTerm(band.term, box);
        if (campaigns && begins && !recorded)
            happenings_.emplace_back(Vec2{from, y}, view_.Say(_("timeout")));
    }

    // Labels a leader's band with the longest text that fits.
    void WriteTerm(raft::Term term, const Rect& box) {
        const std::string number = TermNumber(view_, term);
        const TextStyle style{theme_.ink_on_accent, theme_.type.tiny, FontKind::kSemiBold};
        for (const MsgId& wording : {_("term {term}, leader"), _("term {term}")}) {
            const std::string text = view_.translator.Say(wording, {{"term", number}});
            if (canvas_.MeasureText(text, style).x > box.width() - theme_.space.small) continue;
            return canvas_.Text({box.min.x + theme_.space.tight, box.center().y}, text, style);
        }
        const float half = canvas_.MeasureText(number, style).x / 2;
        if (view_.cluster.recorded() && 2 * half < box.width())
            canvas_.Text(box.center() - Vec2{half, 0}, number, style);
    }

    // Returns where an arrow meets `lane`: on its line, or at the edge of a band drawn there.
    [[nodiscard]] Vec2 Foot(Micros at, std::size_t lane, std::size_t other) const {
        const Vec2 foot{X(at), Y(lane)};
        const bool boxed = std::any_of(boxes_.begin(), boxes_.end(), [&](const Rect& box) {
            return box.Inset(-0.5F).Contains(foot);
        });
        if (!boxed) return foot;
        return foot + Vec2{0, other > lane ? HalfBand() : -HalfBand()};
    }

    [[nodiscard]] std::pair<Vec2, Vec2> LineOf(const Arrow& arrow) const {
        const Vec2 from = Foot(arrow.begin, arrow.from, arrow.to);
        const Vec2 whole = Foot(arrow.end, arrow.to, arrow.from);
        return {from, arrow.lost ? Lerp(from, whole, 0.6F) : whole};
    }

    void DrawArrow(const Arrow& arrow) {
        const auto [from, to] = LineOf(arrow);
        if (to.x < lanes_.min.x || from.x > lanes_.max.x) return;
        const Color ink = arrow.empty && !raft::IsReply(arrow.type) ? theme_.ink_soft : theme_.ink;
        const Stroke line{ink, theme_.thin};
        canvas_.PushClip({{lanes_.min.x, lanes_.min.y}, {lanes_.max.x, lanes_.max.y + 99}});
        canvas_.Line(from, to, line);
        if (arrow.lost) DrawIcon(canvas_, Icon::kCross, to, 8 * theme_.scale, theme_.alarm);
        if (!arrow.lost && !arrow.in_flight) {
            DrawArrowHead(canvas_, from, to, 9 * theme_.scale, 0.4F, ink);
            // As in the ring, a reply's arrowhead is hollow.
            const Vec2 inner =
                Lerp(to, from, 2.6F * theme_.scale / std::max(Distance(from, to), 1.0F));
            if (raft::IsReply(arrow.type))
                DrawArrowHead(canvas_, from, inner, 5.4F * theme_.scale, 0.4F, theme_.panel);
        }
        canvas_.PopClip();
        const float around = 4 * theme_.scale;
        for (const Vec2 end : {from, to}) taken_.push_back(Rect{end, end}.Inset(-around));
        const auto seen = ClipSegment(from, to, lanes_);
        if (!seen) return;
        lines_.push_back(*seen);
        const Vec2 middle = Lerp(seen->first, seen->second, 0.6F);
        view_.AnchorAt({middle, middle}, arrow.type, NodeAt(arrow.from), NodeAt(arrow.to));
    }

    [[nodiscard]] TextStyle LabelStyle() const {
        return {theme_.ink, theme_.type.tiny, FontKind::kRegular, Align::kCenter};
    }

    // Reserves a rectangle of `size` around the first of `middles` that hides the fewest arrows,
    // and at most `hidden_max`. Returns nullopt if there is none.
    std::optional<Rect> Reserve(std::span<const Vec2> middles, Vec2 size,
                                std::ptrdiff_t hidden_max = kArrowsMax) {
        const Vec2 half = size * 0.5F;
        std::optional<Rect> best;
        for (Vec2 middle : middles) {
            middle.x = std::max(std::min(middle.x, area_.max.x - half.x), area_.min.x + half.x);
            const Rect box{middle - half, middle + half};
            if (std::ranges::any_of(taken_, [&](const Rect& other) { return other.Overlaps(box); }))
                continue;
            const auto hidden = std::ranges::count_if(lines_, [&](const auto& line) {
                return ClipSegment(line.first, line.second, box).has_value();
            });
            if (hidden > hidden_max) continue;
            best = box;
            hidden_max = hidden - 1;
        }
        if (best) taken_.push_back(*best);
        return best;
    }

    // Centers `text` on the best of `middles`. Returns false if all of them are occupied.
    bool Write(std::span<const Vec2> middles, const std::string& text) {
        const auto box = Reserve(
            middles, {canvas_.MeasureText(text, LabelStyle()).x + 2, theme_.type.tiny * 0.9F});
        if (!box) return false;
        canvas_.FillRect(*box, 0, theme_.panel.WithAlpha(0.85F));
        canvas_.Text(box->center(), text, LabelStyle());
        return true;
    }

    // ---- Numbered marks and their key ----

    struct KeyLine {
        std::string text{};
        Color color{};
    };

    [[nodiscard]] Vec2 BadgeSize() const { return Vec2{1, 1} * (theme_.type.tiny + 3); }

    void DrawBadge(Vec2 at, std::size_t line) {
        const Color color = key_[line].color;
        canvas_.Disc(at, BadgeSize().x / 2, color);
        canvas_.Disc(at, BadgeSize().x / 2 - theme_.thin, theme_.panel);
        canvas_.Text(
            at, std::to_string(line + 1),
            {color, theme_.type.tiny * (line < 9 ? 1 : 0.9F), FontKind::kSemiBold, Align::kCenter});
    }

    void DrawKey() {
        const TextStyle style{theme_.ink, theme_.type.tiny};
        const float left = area_.min.x + BadgeSize().x + theme_.space.small;
        float y = key_top_ + theme_.space.tight;
        for (std::size_t i = 0; i < key_.size(); ++i) {
            DrawBadge({area_.min.x + theme_.space.tight + BadgeSize().x / 2, y}, i);
            for (const std::string_view line :
                 WrapLines(FontOf(view_.fonts, style.font), style.size, key_[i].text,
                           area_.max.x - left)) {
                canvas_.Text({left, y}, line, style);
                y += style.size;
            }
            y += theme_.space.tight + theme_.thin;
        }
    }

    void MarkFootnotes() {
        for (const sim::Footnote& footnote : view_.panel->settings->footnotes) {
            if (footnote.at < view_.panel->from || footnote.at > view_.panel->to ||
                !view_.cluster.Has(footnote.server) || IsHidden(view_, footnote.server))
                continue;
            if (key_.size() >= kKeyLinesMax || !MarkFootnote(footnote))
                view_.panel->unlabelled += 1;
        }
    }

    // Returns false if there is no space for its number.
    bool MarkFootnote(const sim::Footnote& footnote) {
        const Vec2 at{X(footnote.at), Y(SlotOf(view_.cluster, footnote.server))};
        const float away = HalfBand() + BadgeSize().y / 2 + theme_.space.tight;
        std::vector<Vec2> middles;
        for (const float x : {0.0F, 1.0F, -1.0F, 2.0F, -2.0F}) {
            for (const float y : {-away, away}) middles.push_back(at + Vec2{x * BadgeSize().x, y});
        }
        const auto box = Reserve(middles, BadgeSize());
        if (!box) return false;
        const std::string time = WallClock() ? TimeOfDayText(*WallClock() + footnote.at, 1e5)
                                             : sim::TimeText(footnote.at);
        key_.push_back({view_.translator.Say(
                            _("{source}: {sentence}"),
                            {{"source", time}, {"sentence", view_.translator.Say(footnote.text)}}),
                        theme_.alarm});
        const float side = box->center().y < at.y ? -1 : 1;
        canvas_.Line(at + Vec2{0, side * HalfBand() / 2}, box->center(),
                     {theme_.alarm, theme_.thin});
        DrawBadge(box->center(), key_.size() - 1);
        return true;
    }

    // ---- Labels ----

    // Labels a timeout, crash or pause next to its point on the lane.
    void LabelHappening(Vec2 at, const std::string& text) {
        const float aside = canvas_.MeasureText(text, LabelStyle()).x / 2 + theme_.space.small;
        // No arrows leave the faults of an imported trace, so prefer the right, above the fault.
        const float first = view_.cluster.recorded() ? aside : -aside;
        const float near = HalfBand() + theme_.type.tiny / 2;
        const float far = near + theme_.space.tight + theme_.thin;
        std::vector<Vec2> middles;
        for (const float y : {-near, near, -far, far}) {
            for (const float x : {first, -first, 0.0F}) middles.push_back(at + Vec2{x, y});
        }
        if (!Write(middles, text) && view_.panel != nullptr) view_.panel->unlabelled += 1;
    }

    // Returns a short label for a message; empty for heartbeats and plain acknowledgements.
    [[nodiscard]] std::string WordsOf(const Arrow& arrow) const {
        switch (arrow.type) {
            case MessageType::kRequestVoteReply:
            case MessageType::kPreVoteReply:
                return view_.Say(arrow.empty ? _("rejected", "a vote") : _("granted"));
            case MessageType::kAppendEntriesReply:
            case MessageType::kInstallSnapshotReply:
                return arrow.empty ? view_.Say(_("rejected", "an append")) : "";
            case MessageType::kAppendEntries:
                if (arrow.empty) return {};
                break;
            default:
                return raft::NameOf(arrow.type);
        }
        const raft::Message* const message = MessageOf(view_, arrow);
        const auto* const append =
            message == nullptr ? nullptr : std::get_if<raft::AppendEntries>(&message->body);
        if (append == nullptr || append->entries.empty() || view_.panel != nullptr)
            return raft::NameOf(arrow.type);
        if (append->entries.size() == 1) return sim::PrintEntryContent(append->entries[0]);
        return view_.translator.Say(_("{n} entries"),
                                    {{"n", std::to_string(append->entries.size())}});
    }

    // Places the label on its arrow, preferably at the end where the arrows of a broadcast or of
    // its replies are farthest apart. Returns false if there is no space.
    bool Label(const Arrow& arrow, ArrowLabels labels) {
        const auto [from, to] = LineOf(arrow);
        auto seen = ClipSegment(from, to, lanes_);
        if (!seen) return true;
        if (!raft::IsReply(arrow.type)) std::swap(seen->first, seen->second);
        const float length = Distance(seen->first, seen->second);
        const float clear = 1.4F * theme_.type.tiny;  // Distance from the arrow's ends.
        std::vector<Vec2> middles;
        for (float distance = clear; distance <= length - clear / 2;
             distance += theme_.space.tight) {
            middles.push_back(Lerp(seen->first, seen->second, distance / length));
        }
        // An arrow that is barely visible at the edge needs no label.
        if (middles.empty()) return true;
        if (labels == ArrowLabels::kFields) return WriteFields(arrow, middles);
        if (labels == ArrowLabels::kNumbers) return WriteNumber(arrow, middles);
        const std::string text = WordsOf(arrow);
        return text.empty() || Write(middles, text);
    }

    // Equal messages share a number.
    bool WriteNumber(const Arrow& arrow, std::span<const Vec2> middles) {
        const auto box = Reserve(middles, BadgeSize());
        if (!box) return false;
        const std::string text = KeyTextOf(arrow);
        const auto line =
            static_cast<std::size_t>(std::ranges::find(key_, text, &KeyLine::text) - key_.begin());
        if (line == key_.size()) key_.push_back({text, theme_.ink});
        DrawBadge(box->center(), line);
        return true;
    }

    // Draws a card that lies on its own arrow and touches no other. A reply, which has a hollow
    // arrowhead, needs no title.
    bool WriteFields(const Arrow& arrow, std::vector<Vec2> points) {
        const bool titled = !raft::IsReply(arrow.type) || arrow.fields.empty();
        std::vector<std::string> lines = arrow.fields;
        if (titled) lines.insert(lines.begin(), raft::NameOf(arrow.type));
        const auto style_of = [&](std::size_t line) {
            return TextStyle{theme_.ink, theme_.type.tiny,
                             titled && line == 0 ? FontKind::kSemiBold : FontKind::kRegular};
        };
        const Vec2 padding{3, 1.5F};
        Vec2 size{0, theme_.type.tiny * static_cast<float>(lines.size())};
        for (std::size_t i = 0; i < lines.size(); ++i)
            size.x = std::max(size.x, canvas_.MeasureText(lines[i], style_of(i)).x);
        size = size + padding * 2;
        const Vec2 middle = Lerp(points.front(), points.back(), 0.5F);
        std::ranges::stable_sort(points, {}, [&](Vec2 point) { return Distance(point, middle); });
        std::vector<Vec2> middles;
        for (const float shift : {0.0F, -0.15F, 0.15F, -0.3F, 0.3F, -0.45F, 0.45F}) {
            for (const Vec2 point : points) middles.push_back(point + Vec2{shift * size.x, 0});
        }
        // The margin leaves the ends of the arrow visible.
        const Vec2 margin{2, 6};
        const auto box = Reserve(middles, size + margin * 2, 1);
        if (!box) return false;
        const Rect card{box->min + margin, box->max - margin};
        FramedRect(canvas_, card, theme_.radius_small, theme_.panel,
                   {theme_.ink_soft, theme_.thin * 0.6F});
        Vec2 at = card.min + padding + Vec2{0, theme_.type.tiny / 2};
        for (std::size_t i = 0; i < lines.size(); ++i, at.y += theme_.type.tiny)
            canvas_.Text(at, lines[i], style_of(i));
        return true;
    }

    const View& view_;
    const Theme& theme_;
    Canvas& canvas_;
    const Rect area_;
    const TimelineRange range_;
    Rect lanes_{};
    std::vector<float> rows_{};  // The position of each lane, not counting hidden ones.
    float pitch_ = 0;
    float margin_ = 0;  // Above the first lane and below the last.
    float axis_ = 0;    // The y of the time axis.
    float key_top_ = 0;
    std::vector<KeyLine> key_{};
    std::vector<Rect> taken_{};                               // Areas that labels must avoid.
    std::vector<std::pair<Vec2, Vec2>> lines_{};              // The arrows drawn.
    std::vector<std::pair<Vec2, std::string>> happenings_{};  // Timeouts, crashes and pauses.
    std::vector<Rect> boxes_{};                               // Bands of candidates and leaders.
};

// Draws the fields of each message on its arrow, with the lanes as far apart as that requires.
// Failing that, the arrows get numbers, and if there are too many for a key, brief labels.
void DrawDiagramInFigure(const View& view, Canvas& canvas, const Rect& area) {
    constexpr float kPitchMax = 170;
    constexpr float kLanesHeightMax = 340;
    FigurePanel& panel = *view.panel;
    const TimelineRange range{static_cast<double>(panel.from), static_cast<double>(panel.to)};
    std::vector<Arrow> arrows = ArrowsWithin(view, range);
    if (!panel.fit_error.empty()) return;
    // An imported trace need not record the fields.
    const bool detailed = !panel.settings->fields.empty() && !view.cluster.recorded();
    std::set<std::string> distinct;
    for (Arrow& arrow : arrows) {
        if (!detailed || distinct.size() > kKeyLinesMax) break;
        if (const raft::Message* const message = MessageOf(view, arrow))
            arrow.fields = RpcFieldTexts(*message, *panel.settings);
        distinct.insert(KeyTextOf(arrow));
    }
    const auto placeholders = static_cast<float>(
        std::ranges::count_if(view.cluster.servers(),
                              [&](const auto& server) { return !IsHidden(view, server.id()); }) -
        1);
    const float pitch_max =
        Clamp(kLanesHeightMax / std::max(placeholders, 1.0F), kFigurePitch, kPitchMax);
    const auto draw = [&](Canvas& on, ArrowLabels labels, float pitch) {
        panel.anchors.clear();
        panel.unlabelled = 0;
        const std::size_t missing = Diagram(view, on, area, range, pitch).Draw(arrows, labels);
        panel.unlabelled += missing;
        return missing;
    };
    if (!detailed || distinct.size() > kKeyLinesMax) {
        draw(canvas, ArrowLabels::kBrief, kFigurePitch);
        if (detailed) panel.unlabelled = std::max(panel.unlabelled, arrows.size());
        return;
    }
    for (const ArrowLabels labels : {ArrowLabels::kFields, ArrowLabels::kNumbers}) {
        if (labels == ArrowLabels::kFields && arrows.size() > kKeyLinesMax) continue;
        for (float pitch = kFigurePitch; pitch <= pitch_max; pitch += 18) {
            DisplayList trial(canvas);
            if (draw(trial, labels, pitch) > 0) continue;
            draw(canvas, labels, pitch);
            return;
        }
    }
    draw(canvas, ArrowLabels::kNumbers, pitch_max);
}

}  // namespace

void DrawDiagram(const View& view, const Rect& area) {
    BeginPanel("###diagram", area, view.theme.panel);
    ImguiCanvas canvas = WindowCanvas(view);
    if (view.panel != nullptr) {
        DrawDiagramInFigure(view, canvas, area);
    } else {
        const TimelineRange range = RangeInView(view);
        Diagram(view, canvas, area, range).Draw(ArrowsWithin(view, range), ArrowLabels::kBrief);
    }
    EndPanel();
}

}  // namespace render::views
