// The sequence diagram: a lane for each server with its role and term, and an arrow for each
// message.
// It shows the timeline's range, or a figure's own.
#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <string>
#include <vector>

#include "raft/sim/history/history_queries.h"
#include "raft/sim/script/script.h"
#include "render/views/bands.h"
#include "render/views/cluster_display.h"
#include "render/views/panels/timeline_data.h"
#include "render/views/shapes.h"
#include "render/views/views.h"

namespace render::views {

namespace {

namespace sim = raft::sim;
using raft::MessageType;
using sim::EventId;
using sim::Micros;

constexpr float kLaneNames = 46;          // Width of the name column.
constexpr std::size_t kArrowsMost = 400;  // More would be unreadable.

struct Arrow {
    EventId sent = 0;
    std::size_t from = 0;  // Lane indices; S1 is 0.
    std::size_t to = 0;
    Micros begin = 0;
    Micros end = 0;
    MessageType type{};
    bool empty = false;  // A heartbeat, or a reply that rejects.
    bool lost = false;
    bool flies = false;  // Still in flight.
};

// Returns the messages in `range` in the order sent, at most the last `kArrowsMost`.
std::vector<Arrow> ArrowsWithin(const View& view, const TimelineRange& range) {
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
        if (noted.note == nullptr || noted.note->kind != sim::SummaryKind::kSent || !seen) continue;
        add(flight->cause, flight->sent_at, flight->due_at, *noted.note);
    }
    std::sort(arrows.begin(), arrows.end(),
              [](const Arrow& a, const Arrow& b) { return a.sent < b.sent; });
    if (arrows.size() <= kArrowsMost) return arrows;
    if (view.panel != nullptr) {
        view.panel->fit_error = raft::FormatText(_("the diagram would have {n} messages, but the "
                                                   "limit is {most}; choose a shorter time range"),
                                                 {{"n", arrows.size()}, {"most", kArrowsMost}});
    }
    arrows.erase(arrows.begin(), arrows.end() - kArrowsMost);
    return arrows;
}

class Diagram {
  public:
    Diagram(const View& view, Canvas& canvas, const Rect& area, const TimelineRange& range)
        : view_(view), theme_(view.theme), canvas_(canvas), range_(range) {
        const float names = kLaneNames * theme_.scale;
        lanes_ = {{area.min.x + names, area.min.y + theme_.space.large},
                  {area.max.x - theme_.space.large, area.max.y - 30 * theme_.scale}};
        const auto servers = static_cast<float>(view.cluster.servers().size());
        pitch_ = std::min(lanes_.height() / std::max(servers, 1.0F), 110 * theme_.scale);
    }

    void Draw() {
        DrawAxis();
        for (std::size_t lane = 0; lane < view_.cluster.servers().size(); ++lane) {
            const std::string name = view_.translator.Server(view_.cluster.servers()[lane].id());
            DrawEllipsized(canvas_, {lanes_.min.x - 42 * theme_.scale, Y(lane)}, name,
                           {theme_.ink, theme_.type.body, FontKind::kSemiBold}, 40 * theme_.scale);
            const Vec2 middle{lanes_.min.x - 32 * theme_.scale, Y(lane)};
            taken_.push_back(Rect{middle, middle}.Inset(-HalfBand()));
            view_.AnchorAt(taken_.back(), NodeAt(lane));
        }
        DrawBands();
        for (std::size_t lane = 0; lane < view_.cluster.servers().size(); ++lane) {
            taken_.push_back({{lanes_.min.x, Y(lane) - 1}, {lanes_.max.x, Y(lane) + 1}});
        }
        // Over the minutes of an imported trace, arrows would be meaningless vertical lines.
        const bool coarse = view_.cluster.recorded() && range_.length() > 2 * sim::kSecond;
        const std::vector<Arrow> arrows =
            coarse ? std::vector<Arrow>() : ArrowsWithin(view_, range_);
        if (view_.cluster.recorded()) DrawCuts();
        for (const Arrow& arrow : arrows) DrawArrow(arrow);
        for (const auto& [at, text] : happenings_) LabelHappening(at, text);
        for (const Arrow& arrow : arrows) {
            if (!Label(arrow) && view_.panel != nullptr) view_.panel->unlabelled += 1;
        }
    }

  private:
    [[nodiscard]] float X(double at) const {
        return lanes_.min.x +
               static_cast<float>((at - range_.from) / range_.length()) * lanes_.width();
    }
    [[nodiscard]] float X(Micros at) const { return X(static_cast<double>(at)); }
    [[nodiscard]] float Y(std::size_t lane) const {
        return lanes_.min.y + pitch_ * (static_cast<float>(lane) + 0.5F);
    }
    [[nodiscard]] float HalfBand() const { return theme_.type.small * 0.62F; }

    void DrawAxis() {
        const auto servers = static_cast<float>(view_.cluster.servers().size());
        const float y = lanes_.min.y + pitch_ * servers + theme_.space.small;
        const Stroke line{theme_.ink, theme_.thin};
        canvas_.Line({lanes_.min.x, y}, {lanes_.max.x, y}, line);
        const double step = TickStep(range_.length(), lanes_.width(), 70 * theme_.scale);
        for (double at = std::ceil(range_.from / step) * step; at <= range_.to; at += step) {
            const float x = X(at);
            canvas_.Line({x, y}, {x, y + theme_.space.tight}, line);
            const TextStyle style{theme_.ink, theme_.type.tiny, FontKind::kRegular, Align::kCenter};
            const std::string text = TickLabel(at, step);
            if (x + canvas_.MeasureText(text, style).x / 2 > lanes_.max.x + theme_.space.large)
                continue;
            canvas_.Text({x, y + theme_.space.small + theme_.type.tiny / 2}, text, style);
        }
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
            if (right <= left) return;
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
        std::vector<std::vector<sim::StateBand>> bands(view_.cluster.servers().size());
        BandReader().Read(
            view_.app_state.history,
            [&](std::size_t server, const sim::StateBand& band) { bands[server].push_back(band); });
        const auto now = static_cast<double>(view_.cluster.now());
        for (std::size_t lane = 0; lane < bands.size(); ++lane) {
            for (std::size_t i = 0; i < bands[lane].size(); ++i) {
                const sim::StateBand& band = bands[lane][i];
                const double from = std::max(static_cast<double>(band.at), range_.from);
                const double end =
                    i + 1 < bands[lane].size() ? static_cast<double>(bands[lane][i + 1].at) : now;
                const double to = std::min(end, range_.to);
                if (to >= from) DrawBand(lane, band, X(from), X(to));
            }
        }
    }

    void DrawBand(std::size_t lane, const sim::StateBand& band, float from, float to) {
        const float y = Y(lane);
        const bool begins = static_cast<double>(band.at) >= range_.from;
        const Stroke line{theme_.ink, theme_.line};
        if (band.state == DisplayRole::kUnknown)
            return DrawUnknownInterval(canvas_, theme_, from, to, y);
        const bool recorded = view_.cluster.recorded().has_value();
        if (band.state == DisplayRole::kDown || band.state == DisplayRole::kPaused) {
            canvas_.Line({from, y}, {to, y}, {theme_.ink_soft.WithAlpha(0.35F), theme_.thin});
            if (!begins || band.at == 0) return;
            const bool down = band.state == DisplayRole::kDown;
            if (down) DrawIcon(canvas_, Icon::kCross, {from, y}, 11 * theme_.scale, theme_.alarm);
            happenings_.emplace_back(Vec2{from, y}, view_.Say(!down      ? _("paused")
                                                              : recorded ? _("stopped")
                                                                         : _("crash")));
            return;
        }
        const bool leads = band.state == DisplayRole::kLeader;
        const bool stands =
            band.state == DisplayRole::kCandidate || band.state == DisplayRole::kPreCandidate;
        if (!leads && !stands) return canvas_.Line({from, y}, {to, y}, line);
        const Rect box{{from, y - HalfBand()}, {std::max(to, from + 2), y + HalfBand()}};
        const TermHue& hue = theme_.Term(HueOf(band.term));
        canvas_.FillRect(box, 0, leads ? hue.rim : theme_.panel);
        // As in the terms view, hatching means an election.
        if (stands) Hatch(canvas_, box, 6 * theme_.scale, {hue.rim, theme_.thin});
        canvas_.StrokeRect(box, 0, {hue.rim, theme_.line});
        taken_.push_back(box);
        boxes_.push_back(box);
        if (leads) WriteTerm(band, box);
        if (stands && begins && !recorded)
            happenings_.emplace_back(Vec2{from, y}, view_.Say(_("timeout")));
    }

    // Labels a leader's band with the longest text that fits.
    void WriteTerm(const sim::StateBand& band, const Rect& box) {
        const Placeholders term{{"term", TermNumber(view_, band.term)}};
        const TextStyle style{theme_.ink_on_accent, theme_.type.tiny, FontKind::kSemiBold};
        for (const MsgId& words : {_("term {term}, leader"), _("term {term}")}) {
            const std::string text = view_.translator.Say(words, term);
            if (canvas_.MeasureText(text, style).x > box.width() - theme_.space.small) continue;
            return canvas_.Text({box.min.x + theme_.space.tight, box.center().y}, text, style);
        }
        const std::string& number = term[0].second;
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
        if (!arrow.lost && !arrow.flies) {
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

    // Centers `text` on the first of `middles` that hides the fewest arrows. Returns false if all
    // of them are occupied.
    bool Write(std::span<const Vec2> middles, const std::string& text) {
        const Vec2 half{canvas_.MeasureText(text, LabelStyle()).x / 2 + 1,
                        theme_.type.tiny * 0.45F};
        std::optional<Rect> best;
        std::ptrdiff_t fewest = 0;
        for (Vec2 middle : middles) {
            middle.x = std::max(std::min(middle.x, lanes_.max.x + theme_.space.large - half.x),
                                lanes_.min.x - kLaneNames * theme_.scale + half.x);
            const Rect box{middle - half, middle + half};
            if (std::ranges::any_of(taken_, [&](const Rect& other) { return other.Overlaps(box); }))
                continue;
            const auto hidden = std::ranges::count_if(lines_, [&](const auto& line) {
                return ClipSegment(line.first, line.second, box).has_value();
            });
            if (best && hidden >= fewest) continue;
            best = box;
            fewest = hidden;
        }
        if (!best) return false;
        canvas_.FillRect(*best, 0, theme_.panel.WithAlpha(0.85F));
        canvas_.Text(best->center(), text, LabelStyle());
        taken_.push_back(*best);
        return true;
    }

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
        const sim::Event* const event = view_.app_state.find(arrow.sent);
        const auto* const message =
            event == nullptr ? nullptr : std::get_if<sim::MessageEvent>(&event->body);
        const auto* const append =
            message == nullptr ? nullptr : std::get_if<raft::AppendEntries>(&message->message.body);
        if (append == nullptr || append->entries.empty()) return raft::NameOf(arrow.type);
        const std::string first = sim::PrintEntryContent(append->entries[0]);
        return append->entries.size() == 1
                   ? first
                   : first + " +" + std::to_string(append->entries.size() - 1);
    }

    // Places the label on its arrow, preferably at the end where the arrows of a broadcast or of
    // its replies are farthest apart. Returns false if there is no space.
    bool Label(const Arrow& arrow) {
        const auto [from, to] = LineOf(arrow);
        auto seen = ClipSegment(from, to, lanes_);
        const std::string text = seen ? WordsOf(arrow) : "";
        if (text.empty()) return true;
        if (!raft::IsReply(arrow.type)) std::swap(seen->first, seen->second);
        const float length = Distance(seen->first, seen->second);
        const float clear = 1.4F * theme_.type.tiny;  // Distance from the arrow's ends.
        std::vector<Vec2> middles;
        for (float way = clear; way <= length - clear / 2; way += theme_.space.tight) {
            middles.push_back(Lerp(seen->first, seen->second, way / length));
        }
        // An arrow that is barely visible at the edge needs no label.
        return middles.empty() || Write(middles, text);
    }

    const View& view_;
    const Theme& theme_;
    Canvas& canvas_;
    const TimelineRange range_;
    Rect lanes_{};
    float pitch_ = 0;
    std::vector<Rect> taken_{};                               // Areas that labels must avoid.
    std::vector<std::pair<Vec2, Vec2>> lines_{};              // The arrows drawn.
    std::vector<std::pair<Vec2, std::string>> happenings_{};  // Timeouts, crashes and pauses.
    std::vector<Rect> boxes_{};                               // Bands of candidates and leaders.
};

}  // namespace

void DrawDiagram(const View& view, const Rect& area) {
    BeginPanel("###diagram", area, view.theme.panel);
    ImguiCanvas canvas = WindowCanvas(view);
    const FigurePanel* const panel = view.panel;
    const TimelineRange range = panel != nullptr ? TimelineRange{static_cast<double>(panel->from),
                                                                 static_cast<double>(panel->to)}
                                                 : RangeInView(view);
    Diagram(view, canvas, area, range).Draw();
    EndPanel();
}

}  // namespace render::views
