// The sequence diagram: a lane for each server with its role and term, one for each client, and
// an arrow for each message. diagram_scene.h says which messages and times it shows.
#include <algorithm>
#include <array>
#include <cmath>
#include <iterator>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "raft/explain/facts/fact_log.h"
#include "raft/sim/cluster/simulation.h"
#include "raft/sim/history/history_queries.h"
#include "raft/sim/types/print.h"
#include "render/picture/parts/annotations.h"
#include "render/picture/parts/cluster_display.h"
#include "render/picture/parts/lanes.h"
#include "render/picture/parts/shapes.h"
#include "render/picture/picture.h"
#include "render/picture/timelines/diagram_scene.h"
#include "render/picture/timelines/time_axis.h"

namespace render::views {

namespace {

namespace explain = raft::explain;
namespace sim = raft::sim;
using raft::MessageType;
using sim::EventId;
using sim::Micros;

constexpr float kFigurePitch = 62;        // The usual distance between lanes in a figure,
constexpr float kFigurePitchMin = 44;     // and the least.
constexpr std::size_t kKeyLinesMax = 30;  // For distinct messages, and for footnotes.
constexpr float kRoleBarWidthMin = 2;     // In pixels.

enum class ArrowLabels : std::uint8_t {
    kBrief,    // With a word or two.
    kFields,   // With a card that lists the RPC's fields.
    kNumbers,  // With a number; the fields are listed below the diagram.
};

// Returns the arrow's message, valid until the next call, or null if its event is unavailable.
const raft::Message* MessageOf(const PictureView& view, const MessageArrow& arrow) {
    const sim::Event* const event = view.past.find_event(arrow.send_event_id);
    const auto* const message_event =
        event == nullptr ? nullptr : std::get_if<sim::MessageEvent>(&event->body);
    return message_event == nullptr ? nullptr : &message_event->message;
}

// Returns "term=2" and so on.
std::vector<std::string> FieldsOf(const PictureView& view, const MessageArrow& arrow) {
    const raft::Message* const message = MessageOf(view, arrow);
    if (message == nullptr) return {};
    return RpcFieldTexts(*message, SettingsOf(view));
}

// Returns "RequestVote: term=2, lastLogIndex=4".
std::string KeyTextOf(const PictureView& view, const MessageArrow& arrow) {
    std::string text = raft::NameOf(*arrow.type);
    const char* separator = ": ";
    for (const std::string& field : FieldsOf(view, arrow))
        text += std::exchange(separator, ", ") + field;
    return text;
}

// Names a range of entries, or a single one by its command. `last_entry` may be null.
std::string EntriesText(const PictureView& view, raft::Index first, raft::Index last,
                        const raft::Entry* last_entry) {
    const std::string index = std::to_string(first);
    if (first < last) {
        return view.translator.Say(_("entries {first}–{last}"),
                                   {{"first", index}, {"last", std::to_string(last)}});
    }
    const std::string command = last_entry == nullptr ? "" : CellOf(view, *last_entry).label;
    return command.empty() ? view.translator.Say(_("entry {index}"), {{"index", index}}) : command;
}

// Returns whether the receiver of `arrow` advances its commitIndex on its arrival.
bool AdvancesCommit(const PictureView& view, const MessageArrow& arrow) {
    if (arrow.fate != MessageArrow::Fate::kDelivered) return false;
    const sim::DigestReader path(view.past.history);
    bool advances = false;
    path.Each(path.LastEventUntil(arrow.ends_at - 1) + 1, path.LastEventUntil(arrow.ends_at),
              [&](sim::EventId /*id*/, Micros /*at*/, const sim::EventDigest& event) {
                  advances |= event.kind == sim::DigestKind::kCommit &&
                              event.server_number == arrow.to_lane + 1;
              });
    return advances;
}

// In a figure, a heartbeat that advances the follower's commitIndex is labeled with leaderCommit.
std::string HeartbeatText(const PictureView& view, const MessageArrow& arrow) {
    const bool is_news = view.style.time_range && view.Shows(sim::ScreenPart::kCommit) &&
                         view.cluster.Knows(Knowledge::kInternals) && AdvancesCommit(view, arrow);
    const raft::Message* const message = is_news ? MessageOf(view, arrow) : nullptr;
    const auto* const append =
        message != nullptr ? std::get_if<raft::AppendEntries>(&message->body) : nullptr;
    if (append == nullptr) return view.Say(_("Heartbeat"));
    return "leaderCommit=" + std::to_string(append->leader_commit);
}

// Returns what a request carries, or else its name. REQUIRES: it is no reply.
std::string ContentOf(const PictureView& view, const MessageArrow& arrow) {
    if (arrow.is_heartbeat) return HeartbeatText(view, arrow);
    const bool is_append = arrow.type == MessageType::kAppendEntries;
    const raft::Message* const message = is_append ? MessageOf(view, arrow) : nullptr;
    if (message == nullptr || !view.cluster.Knows(Knowledge::kInternals))
        return raft::NameOf(*arrow.type);
    if (sim::HasStatedSize(*message)) return sim::PrintSize(sim::PayloadSize(*message));
    const auto& append = std::get<raft::AppendEntries>(message->body);
    if (append.entries.empty()) return "prevLogIndex=" + std::to_string(append.prev_log.index);
    return EntriesText(view, append.prev_log.index + 1,
                       append.prev_log.index + append.entries.size(),
                       &append.entries[append.entries.size() - 1]);
}

// Returns "write x=1" for a client's request, and "ok", "x=1" or the like for an answer.
std::string ContentOf(const PictureView& view, const sim::Clients& clients,
                      const sim::ClientMessage& message) {
    const sim::Reply& reply = message.content;
    const sim::Request& request = *clients.RequestOf(reply.request_id);
    if (message.hop.type == sim::ClientMessageType::kRequest) {
        return view.translator.Say(sim::NameOfRequest(request.read_mode.has_value(),
                                                      Abbreviated(request.operand()))) +
               SerialSuffix(view, request.serial);
    }
    if (reply.status == sim::RequestStatus::kRefused && reply.leader_hint &&
        reply.leader_hint != reply.server)
        return view.translator.Say(_("try {server}"),
                                   {{"server", view.translator.Server(*reply.leader_hint)}});
    if (reply.status != sim::RequestStatus::kDone) return view.Say(StatusTitle(reply.status));
    if (request.read_mode)
        return reply.value ? Abbreviated(request.key + "=" + *reply.value) : view.Say(_("none"));
    const auto* const write = std::get_if<raft::LogCommand>(request.payload.get());
    if (write != nullptr && write->operation.kind == raft::Operation::Kind::kIncrement &&
        reply.value)
        return Abbreviated(write->operation.key + "=" + *reply.value);
    return view.Say(_("ok", "a reply"));
}

// Returns "commit x=1" or "commit entries 2–4".
std::string ContentOf(const PictureView& view, const CommitMark& mark) {
    const sim::Event* const event = view.past.find_event(mark.event_id);
    const auto* const commit =
        event == nullptr ? nullptr : sim::NodeEventAs<raft::CommitAdvanced>(*event);
    if (commit == nullptr) return view.Say(_("commit"));
    const raft::Entry* entry = nullptr;
    for (const sim::Server& server : view.cluster.servers()) {
        const raft::Log& log = server.node().log();
        if (commit->to > log.base().index && log.Matches({commit->entry_term, commit->to}))
            entry = &log.At(commit->to);
    }
    return view.translator.Say(
        _("commit {entries}"),
        {{"entries", EntriesText(view, commit->from + 1, commit->to, entry)}});
}

bool LeaveTogether(const MessageArrow& a, const MessageArrow& b) {
    return a.sent_at == b.sent_at && a.from_lane == b.from_lane && a.to_lane == b.to_lane;
}

TextStyle LaneNameStyle(const Theme& theme) {
    return {theme.text, theme.font_size.body, FontKind::kSemiBold};
}

// Returns the part of `area` that the names, the time axis and any braces leave to the lanes.
Rect LanesAreaOf(const PictureView& view, Canvas& canvas, const Rect& area) {
    constexpr float kTimeAxisHeight = 26;  // In unscaled pixels.
    const Theme& theme = view.theme;
    float names_width = 0;
    for (const std::string& name : LaneNames(view))
        names_width = std::max(names_width, canvas.MeasureText(name, LaneNameStyle(theme)).x);
    const float braces_width = view.style.time_range ? WidthOfSideBraces(view, canvas) : 0;
    return {area.min + Vec2{std::min(names_width + theme.spacing.medium, area.width() / 3),
                            theme.spacing.tight},
            area.max - Vec2{theme.spacing.tight + std::min(braces_width, area.width() / 3),
                            kTimeAxisHeight * theme.scale}};
}

class Diagram {
  public:
    // `pitch` is the distance between lanes in a figure. On screen, they fill the area.
    Diagram(const PictureView& view, Canvas& canvas, const Rect& area, const DiagramScene& scene,
            float pitch = 0)
        : view_(view),
          theme_(view.theme),
          canvas_(canvas),
          area_(area),
          scene_(scene),
          lanes_area_(LanesAreaOf(view, canvas, area)) {
        constexpr float kScreenPitchMax = 110;  // In unscaled pixels.
        std::set<std::size_t> client_lanes;
        for (const MessageArrow& arrow : scene.arrows) {
            const std::size_t lane = std::max(arrow.from_lane, arrow.to_lane);
            if (IsClient(lane)) client_lanes.insert(lane);
        }
        shown_lanes_.assign(client_lanes.begin(), client_lanes.end());
        std::ranges::copy(ShownSlots(view), std::back_inserter(shown_lanes_));
        const auto count = static_cast<float>(shown_lanes_.size());
        // A label fits between the outer lanes and the edges.
        margin_ = HalfBand() + theme_.font_size.tiny + theme_.spacing.tight;
        const float room = (lanes_area_.height() - 2 * margin_) / std::max(count - 1, 1.0F);
        pitch_ = pitch > 0 ? pitch : Clamp(room, 1.0F, kScreenPitchMax * theme_.scale);
        axis_y_ = lanes_area_.min.y + pitch_ * (count - 1) + 2 * margin_;
        // A brace below the last lane needs more.
        if (pitch > 0 && !view.request->annotations.empty()) axis_y_ += theme_.spacing.medium;
    }

    // Returns the number of arrows whose label found no space.
    std::size_t Draw(ArrowLabels labels) {
        DrawNames();
        DrawLanes();
        DrawAxis();
        for (const Bar& bar : bars_) DrawBar(bar);
        for (const Vec2 mark : crash_marks_)
            DrawIcon(canvas_, Icon::kCross, mark, 11 * theme_.scale, theme_.alarm);
        // Annotations and footnotes refer to times within a fixed range.
        const std::optional<TimeRange>& fixed_range = view_.style.time_range;
        if (fixed_range) {
            view_.report->time_axis_rect = lanes_area_;
            view_.report->time_axis_start = scene_.axis.start();
            view_.report->x_of_time = [axis = scene_.axis](Micros at) { return axis.X(at); };
            for (const Rect& brace : AreasOfBracesBelow(view_, canvas_, area_.width()))
                occupied_rects_.push_back(brace);
        }
        for (const MessageArrow& arrow : scene_.arrows) DrawArrow(arrow);
        for (const CommitMark& commit : scene_.commits) DrawCommit(commit);
        for (const Bar& bar : bars_) LabelBar(bar);
        if (fixed_range) MarkFootnotes({scene_.axis.start(), fixed_range->end});
        if (!view_.cluster.Knows(Knowledge::kInternals)) DrawCuts();
        for (const auto& [at, text] : event_labels_) LabelEvent(at, text);
        std::size_t unlabeled_count = LabelClientArrows();
        if (labels == ArrowLabels::kBrief) {
            unlabeled_count += LabelReplies();
            unlabeled_count += LabelRequests();
        } else {
            unlabeled_count += LabelWithFields(labels);
        }
        for (const CommitMark& commit : scene_.commits) LabelCommit(commit);
        DrawKey();
        return unlabeled_count;
    }

  private:
    // The time in which a server was a leader or a candidate.
    struct Bar {
        Rect box{};
        DisplayRole role{};
        raft::Term term = 0;
    };

    [[nodiscard]] float X(Micros at) const { return scene_.axis.X(at); }
    [[nodiscard]] float Y(std::size_t lane) const {
        const auto row = std::ranges::find(shown_lanes_, lane) - shown_lanes_.begin();
        return lanes_area_.min.y + margin_ + pitch_ * static_cast<float>(row);
    }
    [[nodiscard]] bool IsClient(std::size_t lane) const {
        return lane >= view_.cluster.servers().size();
    }
    [[nodiscard]] float HalfBand() const { return theme_.font_size.small * 0.62F; }

    void DrawNames() {
        const float left = area_.min.x + 4 * theme_.scale;
        const float width = lanes_area_.min.x - left - 2 * theme_.scale;
        const std::vector<std::string> names = LaneNames(view_);
        for (const std::size_t lane : shown_lanes_) {
            const std::string& name = names[lane];
            DrawEllipsized(canvas_, {left, Y(lane)}, name, LaneNameStyle(theme_), width);
            const float right =
                left + std::min(canvas_.MeasureText(name, LaneNameStyle(theme_)).x, width);
            occupied_rects_.push_back(
                {{left, Y(lane) - HalfBand()}, {right + 2, Y(lane) + HalfBand()}});
            if (!IsClient(lane)) view_.AnchorAt(occupied_rects_.back(), NodeAt(lane));
            occupied_rects_.push_back(
                {{lanes_area_.min.x, Y(lane) - 1}, {lanes_area_.max.x, Y(lane) + 1}});
        }
    }

    // Draws the axis below each interval, and a break across all lanes between each two.
    void DrawAxis() {
        const Stroke line{theme_.text_muted, theme_.thin_stroke};
        const std::vector<TimeInterval>& intervals = scene_.axis.intervals();
        float left = lanes_area_.min.x;
        for (std::size_t i = 1; i < intervals.size(); ++i) {
            const Rect gap{{X(intervals[i - 1].end), lanes_area_.min.y + margin_ - HalfBand()},
                           {X(intervals[i].start), axis_y_}};
            const float half = gap.width() * 0.27F;
            const float x = gap.center().x;
            canvas_.Line({left, axis_y_}, {x - half, axis_y_}, line);
            left = x + half;
            canvas_.FillRect({{x - half, gap.min.y}, {left, axis_y_}}, 0, theme_.stage_fill);
            for (const float edge : {x - half, left}) {
                const Vec2 slant = Vec2{-2, 4} * theme_.scale;
                canvas_.Line(Vec2{edge, axis_y_} - slant, Vec2{edge, axis_y_} + slant, line);
            }
            for (const std::size_t lane : shown_lanes_) {
                for (const float offset : {-0.55F, 0.0F, 0.55F})
                    canvas_.Disc({x + offset * half, Y(lane)}, half * 0.15F, theme_.text_muted);
            }
        }
        canvas_.Line({left, axis_y_}, {lanes_area_.max.x, axis_y_}, line);
        DrawTicks();
    }

    // Each interval has ticks at round times, or else one at its start.
    void DrawTicks() {
        constexpr float kSpacingMin = 56;  // In unscaled pixels.
        const TextStyle style{theme_.text_muted, theme_.font_size.tiny, FontKind::kRegular,
                              Align::kCenter};
        const float y = axis_y_ + theme_.spacing.small + style.size / 2;
        const auto step =
            static_cast<Micros>(TickStep(1 / scene_.axis.scale(), 1, kSpacingMin * theme_.scale));
        float free_x = area_.min.x;
        const auto tick = [&](Micros at, Micros precision) {
            const std::string text =
                TickLabel(static_cast<double>(at), static_cast<double>(precision),
                          view_.style.time_range ? static_cast<double>(scene_.end_time) : 0);
            const float half = canvas_.MeasureText(text, style).x / 2;
            const float x = std::min(X(at), area_.max.x - half - 1);
            if (x - half < free_x) return;
            canvas_.Line({X(at), axis_y_}, {X(at), axis_y_ + theme_.spacing.tight},
                         {style.color, theme_.thin_stroke});
            canvas_.Text({x, y}, text, style);
            free_x = x + half + theme_.spacing.small;
        };
        for (const auto& [start, end] : scene_.axis.intervals()) {
            const Micros first = (start + step - 1) / step * step;
            if (first > end) tick(start, std::min(step, sim::kMillisecond));
            for (Micros at = first; at <= end; at += step) tick(at, step);
        }
        key_top_ = y + style.size * 1.5F;
    }

    // Draws partitions as red lines below the lane, for diagrams that may omit the lost messages.
    void DrawCuts() {
        std::map<std::size_t, Micros> cut_start_times;
        const auto draw = [&](std::size_t lane, Micros from, Micros to) {
            const float y = Y(lane) + HalfBand() + theme_.spacing.tight;
            const float left = std::max(X(from), lanes_area_.min.x);
            const float right = std::min(X(to), lanes_area_.max.x);
            if (right <= left || IsHidden(view_, NodeAt(lane))) return;
            canvas_.Line({left, y}, {right, y}, {theme_.alarm, theme_.normal_stroke});
            const std::array middle{Vec2{(left + right) / 2, y + theme_.font_size.tiny * 0.7F}};
            Write(middle, view_.Say(_("link cut")), LabelStyle());
        };
        sim::DigestReader(view_.past.history)
            .Each(1, view_.cluster.last_event(),
                  [&](EventId, Micros at, const sim::EventDigest& event_digest) {
                      if (event_digest.kind == sim::DigestKind::kCut)
                          cut_start_times.emplace(event_digest.server_number - 1U, at);
                      if (event_digest.kind != sim::DigestKind::kHeal) return;
                      if (const auto cut = cut_start_times.extract(event_digest.server_number - 1U))
                          draw(cut.key(), cut.mapped(), at);
                  });
        for (const auto& [lane, from] : cut_start_times) draw(lane, from, view_.cluster.now());
    }

    void DrawLanes() {
        const Lanes lanes(view_.past.history, Lanes::Until::kNow);
        const auto start = static_cast<double>(scene_.axis.start());
        for (const std::size_t lane : shown_lanes_) {
            if (IsClient(lane)) {
                DrawSpan(lane, {start - 1, static_cast<double>(scene_.end_time)});
                continue;
            }
            // Start a microsecond early, to tell the spans that begin within the range.
            for (const LaneSpan& span :
                 lanes.Spans(lane, start - 1, static_cast<double>(scene_.end_time))) {
                if (span.end_time >= start) DrawSpan(lane, span);
            }
        }
    }

    // Draws a line, or else adds a bar.
    void DrawSpan(std::size_t lane, const LaneSpan& span) {
        const auto start = static_cast<Micros>(span.start_time);
        const auto end = static_cast<Micros>(span.end_time);
        const bool begins_in_range = start >= scene_.axis.start();
        // A span that has not ended is extended a little, so that it is visible from its start.
        const float overhang = end == scene_.end_time ? theme_.spacing.small : 0;
        const float from = begins_in_range ? X(start) : lanes_area_.min.x;
        const float to = std::min(X(end) + overhang, lanes_area_.max.x);
        const float y = Y(lane);
        if (span.role == DisplayRole::kUnknown)
            return DrawUnknownInterval(canvas_, theme_, from, to, y);
        if (span.role == DisplayRole::kDown || span.role == DisplayRole::kPaused) {
            // A role that has ended at the very last moment has no overhang.
            if (!bars_.empty() && bars_.back().box.Contains({from, y}))
                bars_.back().box.max.x = std::max(from, bars_.back().box.min.x + kRoleBarWidthMin);
            const float dash = 2 * theme_.scale;
            canvas_.Line({from, y}, {to, y},
                         {theme_.link_color, theme_.thin_stroke, dash, 2 * dash});
            const bool is_down = span.role == DisplayRole::kDown;
            // The mark of a commit just before would cover the cross.
            const bool follows_commit =
                std::ranges::any_of(scene_.commits, [&](const auto& commit) {
                    return commit.lane == lane && std::abs(X(commit.at) - from) < HalfBand();
                });
            const Vec2 mark{from + (follows_commit ? 2 * HalfBand() : 0), y};
            if (is_down && begins_in_range && start > 0) crash_marks_.push_back(mark);
            const bool knows_why = view_.cluster.Knows(Knowledge::kInternals);
            event_labels_.emplace_back(mark, view_.Say(!is_down    ? _("paused")
                                                       : knows_why ? _("crashed")
                                                                   : _("stopped")));
            return;
        }
        if (span.role != DisplayRole::kLeader && span.role != DisplayRole::kCandidate &&
            span.role != DisplayRole::kPreCandidate)
            return canvas_.Line({from, y}, {to, y}, {theme_.link_color, theme_.normal_stroke});
        // A fork of the history splits a span.
        if (bars_.empty() || bars_.back().role != span.role || bars_.back().term != span.term ||
            !bars_.back().box.Inset(-0.5F).Contains({from, y}))
            bars_.push_back({{{from, y - HalfBand()}, {}}, span.role, span.term});
        bars_.back().box.max = {std::max(to, from + kRoleBarWidthMin), y + HalfBand()};
    }

    // As in the ring, a leader is solid and a candidate is hollow.
    [[nodiscard]] Color FillOf(const Bar& bar) const {
        if (bar.role != DisplayRole::kLeader) return theme_.panel_fill;
        return theme_.Term(HueOf(bar.term)).outline;
    }

    void DrawBar(const Bar& bar) {
        const Color color = theme_.Term(HueOf(bar.term)).outline;
        const float dash = bar.role == DisplayRole::kPreCandidate ? 4 * theme_.scale : 0;
        FramedRect(canvas_, bar.box, std::min(theme_.corner_radius_small, bar.box.width() / 2),
                   FillOf(bar), {color, theme_.normal_stroke, dash, dash / 2});
        occupied_rects_.push_back(bar.box);
    }

    void DrawCommit(const CommitMark& commit) {
        const Vec2 at{X(commit.at), Y(commit.lane)};
        canvas_.Disc(at, HalfBand(), theme_.success);
        canvas_.Disc(at, HalfBand() - theme_.thin_stroke, theme_.panel_fill);
        DrawIcon(canvas_, Icon::kCheck, at, HalfBand() * 1.2F, theme_.success);
        occupied_rects_.push_back(Rect{at, at}.Inset(-HalfBand()));
    }

    // Returns the first part of `bar` between its commits that has `width`, or else the widest.
    [[nodiscard]] Rect RoomIn(const Bar& bar, float width) const {
        const float padding = theme_.spacing.tight * 0.75F;
        Rect rest = bar.box.Inset(padding);
        Rect widest{};
        for (const CommitMark& commit : scene_.commits) {
            const float x = X(commit.at);
            if (!bar.box.Inset(-0.5F).Contains({x, Y(commit.lane)})) continue;
            const Rect part{rest.min, {x - HalfBand() - padding, rest.max.y}};
            if (part.width() >= width) return part;
            if (part.width() > widest.width()) widest = part;
            rest.min.x = x + HalfBand() + padding;
        }
        return rest.width() > widest.width() ? rest : widest;
    }

    // Writes the longest text that fits into the bar. A new leader's short bar is labeled outside.
    void LabelBar(const Bar& bar) {
        const bool is_leader = bar.role == DisplayRole::kLeader;
        const std::string role = RoleTitle(bar.role, view_.translator);
        const std::string number = TermNumber(view_, bar.term);
        const Placeholders names{{"role", role}, {"term", number}};
        const TextStyle style{is_leader ? theme_.text_on_accent : theme_.text,
                              theme_.font_size.tiny, FontKind::kSemiBold};
        const std::string title = view_.translator.Say(_("{role}, term {term}"), names);
        Rect room = RoomIn(bar, canvas_.MeasureText(title, style).x);
        const auto write = [&](const std::string& text, const TextStyle& text_style) {
            const float width = canvas_.MeasureText(text, text_style).x;
            if (width > room.width()) return false;
            // Arrows pass behind the text.
            canvas_.FillRect({room.min, {room.min.x + width, room.max.y}}, 0, FillOf(bar));
            canvas_.Text({room.min.x, room.center().y}, text, text_style);
            room.min.x += width + theme_.spacing.small;
            return true;
        };
        const bool has_role = write(title, style) || write(role, style);
        if (!has_role && !write(view_.translator.Say(_("term {term}"), names), style))
            write("t" + number, style);
        if (!has_role && is_leader && bar.box.max.x > X(scene_.end_time))
            event_labels_.emplace_back(bar.box.center(), role);
        const auto is_its_split_vote = [&](const explain::Fact& milestone) {
            return milestone.Is<explain::facts::VoteSplit>() && milestone.term == bar.term &&
                   milestone.at <= scene_.end_time;
        };
        if (bar.role == DisplayRole::kCandidate &&
            std::ranges::any_of(MilestonesOf(view_).past(), is_its_split_vote))
            write(view_.Say(_("split vote")), {theme_.alarm, style.size, style.font});
    }

    // Returns the bar that `lane` has at `at`, or null. Of two that meet there, it is the later.
    [[nodiscard]] const Bar* BarAt(Micros at, std::size_t lane) const {
        const Vec2 point{X(at), Y(lane)};
        const auto found = std::find_if(bars_.rbegin(), bars_.rend(), [&](const Bar& bar) {
            return bar.box.Inset(-0.5F).Contains(point);
        });
        return found == bars_.rend() ? nullptr : &*found;
    }

    // Returns where an arrow meets `lane`: on its line, or at the edge of a bar.
    [[nodiscard]] Vec2 Foot(Micros at, std::size_t lane, std::size_t other_lane) const {
        const float offset = BarAt(at, lane) == nullptr ? 0 : HalfBand();
        return {X(at), Y(lane) + (Y(other_lane) > Y(lane) ? offset : -offset)};
    }

    // Returns the ends of the arrow. A lost or held message ends half a lane before its receiver,
    // and a message in flight ends at its current position.
    [[nodiscard]] std::pair<Vec2, Vec2> LineOf(const MessageArrow& arrow) const {
        const Vec2 from = Foot(arrow.sent_at, arrow.from_lane, arrow.to_lane);
        if (arrow.fate == MessageArrow::Fate::kDelivered)
            return {from, Foot(arrow.ends_at, arrow.to_lane, arrow.from_lane)};
        const float stop_y = Y(arrow.to_lane) + (Y(arrow.to_lane) > from.y ? -pitch_ : pitch_) / 2;
        if (arrow.fate != MessageArrow::Fate::kInFlight) return {from, {X(arrow.ends_at), stop_y}};
        const float progress =
            static_cast<float>(scene_.end_time - arrow.sent_at) /
            static_cast<float>(std::max<Micros>(arrow.ends_at - arrow.sent_at, 1));
        const float last_y =
            std::lerp(stop_y, Foot(scene_.end_time, arrow.to_lane, arrow.from_lane).y, 0.5F);
        return {from, {X(scene_.end_time), std::lerp(from.y, last_y, progress)}};
    }

    // A request has the color of its sender's term. Heartbeats and rejections are muted.
    [[nodiscard]] Color ColorOf(const MessageArrow& arrow) const {
        if (arrow.is_routine() || arrow.is_rejection) return theme_.text_muted;
        const Bar* const bar = BarAt(arrow.sent_at, arrow.from_lane);
        if (bar == nullptr || arrow.is_reply || !arrow.type) return theme_.text;
        return theme_.Term(HueOf(bar->term)).outline;
    }

    void DrawArrow(const MessageArrow& arrow) {
        using enum MessageArrow::Fate;
        const auto [from, to] = LineOf(arrow);
        const auto visible_segment = ClipSegment(from, to, lanes_area_);
        if (!visible_segment) return;
        const Color color = ColorOf(arrow);
        const float dash = arrow.is_rejection ? 3 * theme_.scale : 0;
        const float width = theme_.thin_stroke * (arrow.is_routine() ? 0.7F : 1.1F);
        canvas_.Line(visible_segment->first, to, {color, width, dash, dash * 0.7F});
        const float head = 8 * theme_.scale;
        if (arrow.fate == kLost) {
            DrawIcon(canvas_, Icon::kCross, to, head, theme_.alarm);
        } else if (arrow.fate == kHeld) {
            canvas_.Disc(to, head * 0.7F, theme_.panel_fill);
            DrawIcon(canvas_, Icon::kPause, to, head, theme_.text);
        } else if (Distance(from, to) > head) {
            DrawArrowHead(canvas_, from, to, head, 0.36F, color);
        }
        for (const Vec2 end : {from, to})
            occupied_rects_.push_back(Rect{end, end}.Inset(-head / 2));
        arrow_segments_.push_back(*visible_segment);
        if (!arrow.type) return;
        const Vec2 middle = Lerp(visible_segment->first, visible_segment->second, 0.6F);
        view_.AnchorAt({middle, middle}, *arrow.type, NodeAt(arrow.from_lane),
                       NodeAt(arrow.to_lane));
    }

    [[nodiscard]] TextStyle LabelStyle() const {
        return {theme_.text, theme_.font_size.tiny, FontKind::kRegular, Align::kCenter};
    }

    // Reserves a rectangle of `size` around the first of `candidate_centers` that hides the fewest
    // arrows, and at most `hidden_max`. Returns nullopt if there is none.
    std::optional<Rect> Reserve(std::span<const Vec2> candidate_centers, Vec2 size,
                                std::ptrdiff_t hidden_max = PTRDIFF_MAX) {
        const Vec2 half = size * 0.5F;
        const auto box_around = [&](Vec2 middle) {
            middle.x = std::max(std::min(middle.x, area_.max.x - half.x), area_.min.x + half.x);
            return Rect{middle - half, middle + half};
        };
        if (candidate_centers.empty()) return std::nullopt;
        // Testing every candidate against the whole diagram would take most of a frame.
        Rect bounds = box_around(candidate_centers.front());
        for (const Vec2 middle : candidate_centers) bounds = Union(bounds, box_around(middle));
        std::vector<Rect> near_rects;
        for (const Rect& other : occupied_rects_) {
            if (other.Overlaps(bounds)) near_rects.push_back(other);
        }
        std::vector<std::pair<Vec2, Vec2>> near_segments;
        for (const auto& line : arrow_segments_) {
            if (ClipSegment(line.first, line.second, bounds)) near_segments.push_back(line);
        }
        std::optional<Rect> best_box;
        for (const Vec2 middle : candidate_centers) {
            const Rect box = box_around(middle);
            if (box.min.y < area_.min.y || box.max.y > axis_y_) continue;
            if (std::ranges::any_of(near_rects,
                                    [&](const Rect& other) { return other.Overlaps(box); }))
                continue;
            std::ptrdiff_t hidden_count = 0;
            for (const auto& line : near_segments) {
                if (ClipSegment(line.first, line.second, box) && ++hidden_count > hidden_max) break;
            }
            if (hidden_count > hidden_max) continue;
            best_box = box;
            hidden_max = hidden_count - 1;
        }
        if (best_box) occupied_rects_.push_back(*best_box);
        return best_box;
    }

    // Centers `text` on the best of `candidate_centers`. Returns false if all of them are occupied.
    bool Write(std::span<const Vec2> candidate_centers, const std::string& text,
               const TextStyle& style, std::ptrdiff_t hidden_max = PTRDIFF_MAX) {
        const Vec2 size{canvas_.MeasureText(text, style).x + 4, style.size * 0.9F};
        const auto box = Reserve(candidate_centers, size, hidden_max);
        if (!box) return false;
        // Two labels that nearly touch would be read as one.
        const Vec2 gap{style.size / 2, theme_.spacing.hairline};
        occupied_rects_.back() = {box->min - gap, box->max + gap};
        canvas_.FillRect(*box, 0, theme_.panel_fill.WithAlpha(0.85F));
        canvas_.Text(box->center(), text, style);
        return true;
    }

    // ---- Numbered marks and their key ----

    struct KeyLine {
        std::string text{};
        Color color{};
    };

    [[nodiscard]] Vec2 BadgeSize() const { return Vec2{1, 1} * (theme_.font_size.tiny + 3); }

    void DrawBadge(Vec2 at, std::size_t line) {
        const Color color = key_lines_[line].color;
        canvas_.Disc(at, BadgeSize().x / 2, color);
        canvas_.Disc(at, BadgeSize().x / 2 - theme_.thin_stroke, theme_.panel_fill);
        canvas_.Text(at, std::to_string(line + 1),
                     {color, theme_.font_size.tiny * (line < 9 ? 1 : 0.9F), FontKind::kSemiBold,
                      Align::kCenter});
    }

    void DrawKey() {
        const TextStyle style{theme_.text, theme_.font_size.tiny};
        const float left = area_.min.x + BadgeSize().x + theme_.spacing.small;
        float y = key_top_ + theme_.spacing.tight;
        for (std::size_t i = 0; i < key_lines_.size(); ++i) {
            DrawBadge({area_.min.x + theme_.spacing.tight + BadgeSize().x / 2, y}, i);
            for (const std::string_view line :
                 WrapLines(FontOf(view_.fonts, style.font), style.size, key_lines_[i].text,
                           area_.max.x - left)) {
                canvas_.Text({left, y}, line, style);
                y += style.size;
            }
            y += theme_.spacing.tight + theme_.thin_stroke;
        }
    }

    void MarkFootnotes(const TimeInterval& range) {
        for (const sim::Footnote& footnote : SettingsOf(view_).footnotes) {
            if (footnote.at < range.start || footnote.at > range.end ||
                !view_.cluster.Has(footnote.server) || IsHidden(view_, footnote.server))
                continue;
            if (key_lines_.size() >= kKeyLinesMax || !MarkFootnote(footnote))
                view_.ReportOmittedLabels(1);
        }
    }

    // Returns false if there is no space for its number.
    bool MarkFootnote(const sim::Footnote& footnote) {
        const Vec2 at{X(footnote.at), Y(SlotOf(view_.cluster, footnote.server))};
        const float y_offset = HalfBand() + BadgeSize().y / 2 + theme_.spacing.tight;
        std::vector<Vec2> candidate_centers;
        for (const float x : {0.0F, 1.0F, -1.0F, 2.0F, -2.0F}) {
            for (const float y : {-y_offset, y_offset})
                candidate_centers.push_back(at + Vec2{x * BadgeSize().x, y});
        }
        const auto box = Reserve(candidate_centers, BadgeSize());
        if (!box) return false;
        const std::string time = explain::TimeText(footnote.at);
        key_lines_.push_back(
            {view_.translator.Say(
                 _("{source}: {sentence}"),
                 {{"source", time}, {"sentence", view_.translator.Say(footnote.text)}}),
             theme_.alarm});
        const float side = box->center().y < at.y ? -1 : 1;
        canvas_.Line(at + Vec2{0, side * HalfBand() / 2}, box->center(),
                     {theme_.alarm, theme_.thin_stroke});
        DrawBadge(box->center(), key_lines_.size() - 1);
        return true;
    }

    // ---- Labels ----

    // Returns the centers for `text` just above and below the lane at `at`, the best first.
    [[nodiscard]] std::vector<Vec2> PlacesBeside(Vec2 at, const std::string& text,
                                                 const TextStyle& style) const {
        const float half = canvas_.MeasureText(text, style).x / 2;
        const float near_offset = HalfBand() + style.size / 2 + theme_.thin_stroke;
        const float far_offset = near_offset + theme_.spacing.tight;
        std::vector<Vec2> centers;
        for (const float x :
             {half, -half - theme_.spacing.small, half + theme_.spacing.small, 0.0F}) {
            for (const float y : {-near_offset, near_offset, -far_offset, far_offset})
                centers.push_back(at + Vec2{x, y});
        }
        return centers;
    }

    // Returns points on the arrow, beginning at the end where the arrows of a broadcast or of its
    // replies are farthest apart. An arrow that is barely visible has none, and needs no label.
    [[nodiscard]] std::vector<Vec2> PlacesOn(const MessageArrow& arrow) const {
        const auto [from, to] = LineOf(arrow);
        auto segment = ClipSegment(from, to, lanes_area_);
        if (!segment) return {};
        if (!arrow.is_reply) std::swap(segment->first, segment->second);
        const float length = Distance(segment->first, segment->second);
        const float end_clearance = theme_.font_size.tiny;
        std::vector<Vec2> centers;
        for (float distance = end_clearance; distance <= length - end_clearance;
             distance += theme_.spacing.hairline)
            centers.push_back(Lerp(segment->first, segment->second, distance / length));
        return centers;
    }

    // Labels a crash, a pause or a new leader next to its point on the lane.
    void LabelEvent(Vec2 at, const std::string& text) {
        if (!Write(PlacesBeside(at, text, LabelStyle()), text, LabelStyle()))
            view_.ReportOmittedLabels(1);
    }

    // Omits the label if it would hide an arrow or reach another commit mark.
    void LabelCommit(const CommitMark& commit) {
        const TextStyle style{theme_.success, theme_.font_size.tiny, FontKind::kSemiBold,
                              Align::kCenter};
        const auto write = [&](const std::string& text) {
            const float reach = canvas_.MeasureText(text, style).x + 2 * style.size;
            const auto is_reached = [&](const CommitMark& other) {
                return std::abs(X(other.at) - X(commit.at)) < reach;
            };
            if (std::ranges::count_if(scene_.commits, is_reached) > 1) return false;
            std::vector<Vec2> places;
            // The answer to the client leaves at the mark, and may be shallow.
            for (const float shift : {0.0F, style.size}) {
                std::ranges::copy(PlacesBeside({X(commit.at) + shift, Y(commit.lane)}, text, style),
                                  std::back_inserter(places));
            }
            return Write(places, text, style, 0);
        };
        if (!write(ContentOf(view_, commit))) write(view_.Say(_("commit")));
    }

    // Labels each request and answer where it meets its client's lane, or else on the arrow.
    // Returns the number of those without space.
    std::size_t LabelClientArrows() {
        std::size_t unlabeled_count = 0;
        for (const MessageArrow& arrow : scene_.arrows) {
            if (arrow.client_message == nullptr) continue;
            std::string text = ContentOf(view_, scene_.clients(view_), *arrow.client_message);
            if (ClientsShareLane(view_))
                text.insert(0, raft::PrintClient(arrow.client_message->hop.client) + ": ");
            // Requests that leave together lie on top of each other.
            const auto is_in_batch = [&](const MessageArrow& other) {
                return IsClient(other.from_lane) && LeaveTogether(arrow, other);
            };
            if (const auto count = std::ranges::count_if(scene_.arrows, is_in_batch); count > 2) {
                if (&*std::ranges::find_if(scene_.arrows, is_in_batch) != &arrow) continue;
                text = view_.translator.Say(_("{n} requests"), {{"n", std::to_string(count)}});
            }
            const TextStyle style{ColorOf(arrow), theme_.font_size.tiny, FontKind::kSemiBold,
                                  Align::kCenter};
            const auto [from, to] = LineOf(arrow);
            const Vec2 end = arrow.is_reply ? to : from;
            std::vector<Vec2> places;
            if (!arrow.client_message->hop.is_forwarded() && end.x >= lanes_area_.min.x) {
                const float half = canvas_.MeasureText(text, style).x / 2;
                for (const float x : {0.0F, half / 2, -half / 2, half, -half})
                    places.push_back(end + Vec2{x, -style.size / 2 - theme_.spacing.tight});
            }
            std::ranges::copy(PlacesOn(arrow), std::back_inserter(places));
            if (!places.empty() && !Write(places, text, style)) unlabeled_count += 1;
        }
        return unlabeled_count;
    }

    // Puts a solid "yes" or "ok" or a hollow "no" on each reply, except to a heartbeat. Returns the
    // number of those without space.
    std::size_t LabelReplies() {
        std::size_t unlabeled_count = 0;
        for (const MessageArrow& arrow : scene_.arrows) {
            if (!arrow.type || !arrow.is_reply || arrow.is_heartbeat) continue;
            const std::vector<Vec2> places = PlacesOn(arrow);
            const bool is_vote = arrow.type == MessageType::kRequestVoteReply ||
                                 arrow.type == MessageType::kPreVoteReply;
            // The event index records the outcome only for these types.
            const bool has_answer = is_vote || arrow.type == MessageType::kAppendEntriesReply;
            const char* const text = view_.Say(arrow.is_rejection ? _("no", "a reply")
                                               : is_vote          ? _("yes", "a reply")
                                               : has_answer       ? _("ok", "a reply")
                                                                  : _("reply"));
            const bool is_solid = is_vote && !arrow.is_rejection;
            const TextStyle style{is_solid ? theme_.panel_fill : ColorOf(arrow),
                                  theme_.font_size.tiny, FontKind::kSemiBold, Align::kCenter};
            const Vec2 size{canvas_.MeasureText(text, style).x + style.size / 2, style.size};
            // An acknowledgement is what a reader expects, so its label must not hide other arrows.
            const bool is_needed = is_vote || arrow.is_rejection;
            // Replies that have waited for the same disk write lie on top of each other.
            const auto own_count = std::ranges::count_if(
                scene_.arrows, [&](const auto& other) { return LeaveTogether(arrow, other); });
            const auto box = Reserve(places, size, is_needed ? PTRDIFF_MAX : own_count);
            if (!box && is_needed && !places.empty()) unlabeled_count += 1;
            if (!box) continue;
            if (!is_needed) occupied_rects_.back() = box->Inset(-theme_.spacing.hairline);
            FramedRect(canvas_, *box, size.y / 2, is_solid ? theme_.text : theme_.panel_fill,
                       {ColorOf(arrow), theme_.thin_stroke});
            canvas_.Text(box->center(), text, style);
        }
        return unlabeled_count;
    }

    // Gives the equal requests that a server sends almost at once one label. Returns the number of
    // labels without space. "Heartbeat" and "AppendEntries" are written once, where they hide
    // nothing.
    std::size_t LabelRequests() {
        constexpr float kBroadcastWidthMax = 1.5F;  // From its first request on, in font sizes.
        using ArrowsByContent = std::map<std::string, std::vector<const MessageArrow*>>;
        std::map<std::pair<Micros, std::size_t>, ArrowsByContent> broadcasts;
        std::map<std::size_t, Micros> broadcast_times;  // The latest of each lane.
        for (const MessageArrow& arrow : scene_.arrows) {
            const auto [from, to] = LineOf(arrow);
            // A request that is just leaving has no arrow yet.
            if (!arrow.type || arrow.is_reply || from == to) continue;
            Micros& at = broadcast_times.try_emplace(arrow.from_lane, arrow.sent_at).first->second;
            if (from.x - X(at) > theme_.font_size.tiny * kBroadcastWidthMax) at = arrow.sent_at;
            broadcasts[{at, arrow.from_lane}][ContentOf(view_, arrow)].push_back(&arrow);
        }
        std::size_t unlabeled_count = 0;
        bool has_named_append = false;
        std::set<std::string> heartbeat_labels;
        for (const auto& [origin, requests] : broadcasts) {
            const bool is_whole = requests.size() == 1;
            for (const auto& [content, arrows] : requests) {
                if (arrows[0]->is_heartbeat) {
                    // Each label is written once. The plain one may fit where the other does not.
                    for (const std::string& label :
                         {content, std::string(view_.Say(_("Heartbeat")))}) {
                        if (!heartbeat_labels.contains(label) &&
                            !WriteRequests(arrows, label, is_whole, 0))
                            continue;
                        heartbeat_labels.insert(label);
                        break;
                    }
                    continue;
                }
                const std::string name = raft::NameOf(*arrows[0]->type);
                if (!has_named_append && content != name &&
                    EndsBeforeNextRequest(*arrows.back(), name + ": " + content)) {
                    has_named_append =
                        WriteRequests(arrows, name + ": " + content, is_whole, is_whole ? 0 : 1);
                    if (has_named_append) continue;
                }
                // A label across many arrows would belong to none of them.
                if (!WriteRequests(arrows, content, is_whole, std::ssize(arrows) + 2))
                    unlabeled_count += 1;
            }
        }
        return unlabeled_count;
    }

    // Returns whether `text` at the start of `request` leaves room for its sender's next label.
    [[nodiscard]] bool EndsBeforeNextRequest(const MessageArrow& request,
                                             const std::string& text) const {
        const float right =
            X(request.sent_at) + canvas_.MeasureText(text, LabelStyle()).x + theme_.spacing.medium;
        return std::ranges::none_of(scene_.arrows, [&](const MessageArrow& next) {
            return next.from_lane == request.from_lane && !next.is_reply && !next.is_heartbeat &&
                   next.sent_at > request.sent_at && X(next.sent_at) < right;
        });
    }

    // Writes `text` on one of `arrows` or, if no others leave there, beside their common origin.
    bool WriteRequests(std::span<const MessageArrow* const> arrows, const std::string& text,
                       bool is_whole_broadcast, std::ptrdiff_t hidden_max) {
        const MessageArrow& first = *arrows[0];
        const TextStyle style{ColorOf(first), theme_.font_size.tiny,
                              first.is_heartbeat ? FontKind::kRegular : FontKind::kSemiBold,
                              Align::kCenter};
        std::vector<Vec2> places;
        if (is_whole_broadcast && first.sent_at >= scene_.axis.start())
            places = PlacesBeside({X(first.sent_at), Y(first.from_lane)}, text, style);
        for (const MessageArrow* arrow : arrows)
            std::ranges::copy(PlacesOn(*arrow), std::back_inserter(places));
        return places.empty() || Write(places, text, style, hidden_max);
    }

    std::size_t LabelWithFields(ArrowLabels labels) {
        std::size_t unlabeled_count = 0;
        for (const MessageArrow& arrow : scene_.arrows) {
            const std::vector<Vec2> places = PlacesOn(arrow);
            if (!arrow.type || places.empty()) continue;
            const bool has_label = labels == ArrowLabels::kFields ? WriteFields(arrow, places)
                                                                  : WriteNumber(arrow, places);
            if (!has_label) unlabeled_count += 1;
        }
        return unlabeled_count;
    }

    // Equal messages share a number.
    bool WriteNumber(const MessageArrow& arrow, std::span<const Vec2> candidate_centers) {
        const auto box = Reserve(candidate_centers, BadgeSize());
        if (!box) return false;
        const std::string text = KeyTextOf(view_, arrow);
        const auto line = static_cast<std::size_t>(
            std::ranges::find(key_lines_, text, &KeyLine::text) - key_lines_.begin());
        if (line == key_lines_.size()) key_lines_.push_back({text, theme_.text});
        DrawBadge(box->center(), line);
        return true;
    }

    // Draws a card that lies on its own arrow and touches no other. A reply's card needs no title.
    bool WriteFields(const MessageArrow& arrow, std::vector<Vec2> points) {
        std::vector<std::string> lines = FieldsOf(view_, arrow);
        const bool has_title = !arrow.is_reply || lines.empty();
        if (has_title) lines.insert(lines.begin(), raft::NameOf(*arrow.type));
        const auto style_of = [&](std::size_t line) {
            return TextStyle{theme_.text, theme_.font_size.tiny,
                             has_title && line == 0 ? FontKind::kSemiBold : FontKind::kRegular};
        };
        const Vec2 padding{3, 1.5F};
        Vec2 size{0, theme_.font_size.tiny * static_cast<float>(lines.size())};
        for (std::size_t i = 0; i < lines.size(); ++i)
            size.x = std::max(size.x, canvas_.MeasureText(lines[i], style_of(i)).x);
        size = size + padding * 2;
        const Vec2 middle = Lerp(points.front(), points.back(), 0.5F);
        std::ranges::stable_sort(points, {}, [&](Vec2 point) { return Distance(point, middle); });
        std::vector<Vec2> candidate_centers;
        for (const float shift : {0.0F, -0.15F, 0.15F, -0.3F, 0.3F, -0.45F, 0.45F}) {
            for (const Vec2 point : points)
                candidate_centers.push_back(point + Vec2{shift * size.x, 0});
        }
        // The margin leaves the ends of the arrow visible.
        const Vec2 margin{2, 6};
        const auto box = Reserve(candidate_centers, size + margin * 2, 1);
        if (!box) return false;
        const Rect card{box->min + margin, box->max - margin};
        FramedRect(canvas_, card, theme_.corner_radius_small, theme_.panel_fill,
                   {theme_.text_muted, theme_.thin_stroke * 0.6F});
        Vec2 at = card.min + padding + Vec2{0, theme_.font_size.tiny / 2};
        for (std::size_t i = 0; i < lines.size(); ++i, at.y += theme_.font_size.tiny)
            canvas_.Text(at, lines[i], style_of(i));
        return true;
    }

    const PictureView& view_;
    const Theme& theme_;
    Canvas& canvas_;
    const Rect area_;
    const DiagramScene& scene_;
    const Rect lanes_area_;
    std::vector<std::size_t> shown_lanes_{};  // From the top: the clients with arrows, the servers.
    float pitch_ = 0;
    float margin_ = 0;  // Above the first lane and below the last.
    float axis_y_ = 0;
    float key_top_ = 0;
    std::vector<KeyLine> key_lines_{};
    std::vector<Rect> occupied_rects_{};  // Areas that labels must avoid.
    std::vector<std::pair<Vec2, Vec2>> arrow_segments_{};
    std::vector<std::pair<Vec2, std::string>> event_labels_{};  // For `LabelEvent`.
    std::vector<Bar> bars_{};
    std::vector<Vec2> crash_marks_{};  // Drawn after the bars, which end at them.
};

// Draws a figure, with the lanes as far apart as its labels require. Fields that do not fit on the
// arrows are listed in a key, and if there are too many for that, the labels are brief.
void DrawDiagramFigure(const PictureView& view, Canvas& canvas, const Rect& area,
                       const DiagramScene& scene) {
    constexpr float kPitchMax = 170;
    constexpr float kPitchStep = 18;
    constexpr float kLanesHeightMax = 340;
    PanelReport& report = *view.report;
    if (!report.fit_error.empty()) return;
    const FigureSettings& settings = SettingsOf(view);
    const bool wants_fields = (view.request->lists_fields || settings.has_explicit_fields) &&
                              !settings.message_fields.empty() &&
                              view.cluster.Knows(Knowledge::kInternals);
    std::set<std::string> distinct_messages;
    for (const MessageArrow& arrow : scene.arrows) {
        if (wants_fields && arrow.type && distinct_messages.size() <= kKeyLinesMax)
            distinct_messages.insert(KeyTextOf(view, arrow));
    }
    const bool shows_fields = wants_fields && distinct_messages.size() <= kKeyLinesMax;
    const float lane_gap_count = static_cast<float>(ShownSlots(view).size()) - 1;
    const float pitch_max =
        Clamp(kLanesHeightMax / std::max(lane_gap_count, 1.0F), kFigurePitch, kPitchMax);
    const auto draw = [&](Canvas& target_canvas, ArrowLabels labels, float pitch) {
        report.anchors.clear();
        report.omitted_label_count = 0;
        const std::size_t unlabeled_count =
            Diagram(view, target_canvas, area, scene, pitch).Draw(labels);
        report.omitted_label_count +=
            wants_fields && !shows_fields ? scene.arrows.size() : unlabeled_count;
        return unlabeled_count;
    };
    if (!shows_fields) {
        draw(canvas, ArrowLabels::kBrief, kFigurePitch);
        return;
    }
    for (const ArrowLabels labels : {ArrowLabels::kFields, ArrowLabels::kNumbers}) {
        if (labels == ArrowLabels::kFields && scene.arrows.size() > kKeyLinesMax) continue;
        for (float pitch = kFigurePitchMin; pitch <= pitch_max; pitch += kPitchStep) {
            DisplayList trial_canvas(canvas);
            if (draw(trial_canvas, labels, pitch) > 0) continue;
            draw(canvas, labels, pitch);
            return;
        }
    }
    draw(canvas, ArrowLabels::kNumbers, pitch_max);
}

}  // namespace

void DrawDiagram(const PictureView& view, const Rect& area) {
    BeginPanel("###diagram", area, view.theme.panel_fill);
    ImguiCanvas canvas = WindowCanvas(view);
    const Rect lanes = LanesAreaOf(view, canvas, area);
    const float margin = view.theme.spacing.small;
    const DiagramScene scene = DiagramSceneOf(view, lanes.min.x + margin / 2, lanes.max.x - margin);
    if (view.style.time_range) {
        DrawDiagramFigure(view, canvas, area, scene);
    } else {
        Diagram(view, canvas, area, scene).Draw(ArrowLabels::kBrief);
    }
    EndPanel();
}

}  // namespace render::views
