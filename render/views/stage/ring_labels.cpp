// Words, draws and places the labels of the ring view.
#include "render/views/stage/ring_labels.h"
#include "render/views/log_row.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>
#include <variant>

#include "raft/base/text.h"
#include "raft/sim/cluster/print.h"
#include "render/views/cluster_display.h"
#include "render/views/shapes.h"

namespace render::views {

namespace {

// Distances inside a label, as multiples of its font size.
constexpr Vec2 kLabelPadding{0.5F, 0.22F};
constexpr float kLabelLine = 1.08F;
constexpr float kLabelGauge = 0.45F;
constexpr float kLabelStatusGap = 0.6F;

TextStyle LabelStyle(bool strong, float font, Color color = {}, Align align = Align::kLeft) {
    return {color, font, strong ? FontKind::kSemiBold : FontKind::kRegular, align};
}

// ---- Servers ----

// Returns the counts for the placeholders of a vote or replica tally.
Placeholders TallyCounts(const raft::Node& node) {
    const raft::Configuration& members = node.configuration();
    const auto yes = [&](const std::vector<raft::NodeId>& voters) {
        return std::to_string(
            raft::VotesOf(voters, [&](raft::NodeId id) { return AnswerOf(node, id); }).yes);
    };
    return {{"index", std::to_string(node.log().last_index())},
            {"yes", yes(members.voters)},
            {"all", std::to_string(members.voters.size())},
            {"needed", std::to_string(raft::MajorityOf(members.voters.size()))},
            {"old_yes", yes(members.outgoing)},
            {"old_all", std::to_string(members.outgoing.size())}};
}

// Adds a line that names `servers`, unless there are none or too many to read.
void AddServerList(const View& view, const MsgId& text, std::vector<raft::NodeId> servers,
                   RingLabel& label) {
    constexpr std::size_t kNamedMost = 6;
    if (servers.empty() || servers.size() > kNamedMost) return;
    std::ranges::sort(servers);
    label.lines.push_back(
        {view.translator.Say(text, {{"servers", view.translator.Servers(servers)}})});
}

void AddVoteLines(const View& view, const raft::Node& node, RingLabel& label) {
    const bool real = node.candidate() != nullptr;
    const raft::VoteReplies* const votes = real ? node.candidate() : node.precandidate();
    if (votes == nullptr) return;
    const MsgId simple =
        real ? _("Votes: {yes} ({needed} needed)") : _("Pre-votes: {yes} ({needed} needed)");
    const MsgId joint = real ? _("Votes: old {old_yes}/{old_all}, new {yes}/{all}")
                             : _("Pre-votes: old {old_yes}/{old_all}, new {yes}/{all}");
    label.lines.push_back(
        {view.translator.Say(node.configuration().joint() ? joint : simple, TallyCounts(node)),
         true});
    AddServerList(view, _("granted: {servers}"), votes->granted, label);
    AddServerList(view, _("denied: {servers}"), votes->rejected, label);
}

void AddLeaderLines(const View& view, const raft::Node& node, RingLabel& label) {
    const raft::Leader* const leader = node.leading();
    if (leader == nullptr) return;
    const raft::Log& log = node.log();
    const bool own_term = log.TermAt(log.last_index()) == node.current_term();
    // Explain the election until the leader has appended more than its no-op.
    const bool recent =
        !own_term || (log.last_index() >= log.first_index() && log.At(log.last_index()).noop());
    if (recent && leader->votes.size() > 1)
        AddServerList(view, _("Elected by {servers}"), leader->votes, label);
    if (log.last_index() <= node.commit_index() || !view.Shows(raft::sim::ScreenPart::kCommit))
        return;
    const Placeholders counts = TallyCounts(node);
    // A tally would contradict the log panel, which draws this entry as committed.
    if (!HidesCommitment(view) && view.cluster.IsCommitted(log, log.last_index())) {
        label.lines.push_back({view.translator.Say(_("Entry {index}: committed"), counts), true});
        label.lines.push_back({view.Say(_("this leader does not know yet"))});
        return;
    }
    // The leader counts its own copy only once it is durable.
    const bool saving = node.saved_index() < log.last_index();
    const auto confirmed = [&](const raft::Progress& one) {
        return one.match_index >= log.last_index();
    };
    if (saving && std::ranges::none_of(leader->progress, confirmed)) {
        label.lines.push_back(
            {view.translator.Say(_("Entry {index}: writing to disk"), counts), true});
        return;
    }
    const bool joint = node.configuration().joint();
    label.lines.push_back(
        {view.translator.Say(joint ? _("Entry {index}: old {old_yes}/{old_all}, new {yes}/{all}")
                                   : _("Entry {index}: {yes} of {all} confirmed"),
                             counts),
         true});
    label.lines.push_back({view.translator.Say(!own_term ? _("from an earlier term")
                                               : joint   ? _("needs both majorities")
                                                         : _("a majority is {needed}"),
                                               counts)});
}

void AddLeaseLine(const View& view, const raft::sim::Server& server, RingLabel& label) {
    const raft::Node& node = server.node();
    const raft::NodeOptions& options = node.options();
    const bool leads = node.leading() != nullptr;
    const Micros left = LeaseLeft(view.cluster, server).value_or(0);
    if (left == 0) {
        if (leads && options.HasLeases())
            label.lines.push_back({.text = view.Say(_("No lease")), .gauge = 0.0F});
        return;
    }
    const Micros whole = std::max(leads ? options.election_timeout_min : options.lease, left);
    label.lines.push_back(
        {.text = view.translator.Say(_("Lease: {length} left"), {{"length", DurationText(left)}}),
         .gauge = static_cast<float>(left) / static_cast<float>(whole)});
}

// Formats the first values of the state machine, such as "x=1 y=2 …".
std::string StateMachineText(const raft::sim::Server& server) {
    constexpr std::size_t kLengthMost = 12;
    std::string text;
    for (const auto& [key, value] : server.machine().values()) {
        const std::string item = (text.empty() ? "" : " ") + key + "=" + value;
        if (text.size() + item.size() > kLengthMost) return text + (text.empty() ? "…" : " …");
        text += item;
    }
    return text;
}

// ---- Messages ----

// A visitor that returns a message's title and its deciding fields, which keep the paper's names.
struct MessageWording {
    struct Words {
        std::string title{};
        std::string fields{};
        std::string more{};  // Follows the message's term.
    };

    const View& view;
    bool detailed = false;

    static std::string Field(const char* name, std::uint64_t value) {
        return name + (" " + std::to_string(value));
    }
    static std::string Position(const std::string& prefix, raft::EntryId entry) {
        return prefix + Field("Index", entry.index) + " · " + prefix + Field("Term", entry.term);
    }
    // A reply's title is its result; in detail it also names the RPC.
    [[nodiscard]] Words Reply(const char* rpc, const MsgId& result, std::string more = {}) const {
        if (!detailed) return {view.Say(result)};
        return {view.translator.Say(_("{rpc} reply: {result}"),
                                    {{"rpc", rpc}, {"result", view.Say(result)}}),
                {},
                std::move(more)};
    }

    Words operator()(const raft::RequestVote& vote) const {
        return {vote.pre ? "PreVote" : "RequestVote", Position("lastLog", vote.last_log)};
    }
    Words operator()(const raft::RequestVoteReply& reply) const {
        if (reply.pre)
            return Reply("PreVote",
                         reply.vote_granted ? _("pre-vote granted") : _("pre-vote denied"));
        return Reply("RequestVote", reply.vote_granted ? _("vote granted") : _("vote denied"));
    }
    Words operator()(const raft::AppendEntries& append) const {
        if (!detailed) return {append.entries.empty() ? view.Say(_("heartbeat")) : "AppendEntries"};
        const std::string content =
            append.entries.empty()
                ? view.Say(_("heartbeat"))
                : view.translator.Count(append.entries.size(), _("{n} entry"), _("{n} entries"));
        return {"AppendEntries · " + content, Position("prevLog", append.prev_log),
                Field("leaderCommit", append.leader_commit)};
    }
    Words operator()(const raft::AppendEntriesReply& reply) const {
        if (!reply.success) return Reply("AppendEntries", _("rejected", "a reply"));
        return Reply("AppendEntries", _("success", "a reply"),
                     Field("matchIndex", reply.match_index));
    }
    Words operator()(const raft::InstallSnapshot& snapshot) const {
        return {"InstallSnapshot", Position("lastIncluded", snapshot.last_included),
                Field("offset", snapshot.offset) + (snapshot.done ? " · done" : "")};
    }
    Words operator()(const raft::InstallSnapshotReply& reply) const {
        return Reply("InstallSnapshot",
                     reply.success ? _("success", "a reply") : _("rejected", "a reply"));
    }
    Words operator()(const raft::TimeoutNow& /*request*/) const { return {"TimeoutNow"}; }
    Words operator()(const raft::ReadIndex& /*request*/) const { return {"ReadIndex"}; }
    Words operator()(const raft::ReadIndexReply& reply) const {
        return {Field("readIndex", reply.index)};
    }
};

// ---- Clients ----

// Keeps a long key or value from widening a label.
std::string Abbreviated(std::string text) {
    constexpr std::size_t kBytesMost = 18;
    if (text.size() <= kBytesMost) return text;
    std::size_t end = kBytesMost - 1;
    while (end > 0 && (static_cast<unsigned char>(text[end]) & 0xC0U) == 0x80U) --end;
    return text.substr(0, end) + "…";
}

RingLabel::Line RequestLine(const View& view, const raft::sim::Request& request) {
    using raft::sim::RequestStatus;
    const Theme& theme = view.theme;
    const auto line = [&](Color color, std::string status) {
        return RingLabel::Line{Abbreviated(request.command()), false, color, std::move(status)};
    };
    if (request.waiting()) {
        if (!request.asked) return line(theme.ink_soft, view.Say(_("queued", "a request")));
        if (request.attempt <= 1) return line(theme.accent, view.Say(_("waiting", "a request")));
        return line(
            theme.accent,
            view.translator.Say(_("retry {n}"), {{"n", std::to_string(request.attempt - 1)}}));
    }
    if (request.status != RequestStatus::kDone)
        return line(theme.alarm, view.Say(StatusTitle(request.status)));
    const raft::LogCommand* const command =
        request.payload ? std::get_if<raft::LogCommand>(request.payload.get()) : nullptr;
    const bool counts = command != nullptr &&
                        command->operation.kind == raft::Operation::Kind::kIncrement &&
                        request.value;
    if (!request.read && !counts) return line(theme.good, view.Say(StatusTitle(request.status)));
    const std::string value = "→ " + Abbreviated(request.value.value_or(view.Say(_("none"))));
    if (request.stale) return line(theme.alarm, value + " " + view.Say(_("(stale)")));
    return line(theme.good, value);
}

}  // namespace

Vec2 RingLabelSize(Canvas& canvas, const RingLabel& label, float font) {
    Vec2 size{};
    for (const RingLabel::Line& line : label.lines) {
        float width = canvas.MeasureText(line.text, LabelStyle(line.strong, font)).x;
        if (!line.status.empty())
            width +=
                kLabelStatusGap * font + canvas.MeasureText(line.status, LabelStyle(true, font)).x;
        // Round a gauge's width up, so that the label does not jitter as its number counts down.
        if (line.gauge) width = std::max(width, 7.6F * font);
        size = {std::max(size.x, width),
                size.y + (kLabelLine + (line.gauge ? kLabelGauge : 0)) * font};
    }
    return size + kLabelPadding * (2 * font);
}

void DrawRingLabel(Canvas& canvas, const Theme& theme, const RingLabel& label, float font,
                   const Rect& box) {
    canvas.FillRect(box, theme.radius, theme.raised);
    if (label.border.width > 0) canvas.StrokeRect(box, theme.radius, label.border);
    const float left = box.min.x + kLabelPadding.x * font;
    const float right = box.max.x - kLabelPadding.x * font;
    float top = box.min.y + kLabelPadding.y * font;
    for (const RingLabel::Line& line : label.lines) {
        const float y = top + kLabelLine * font / 2;
        const Color color = line.color.value_or(theme.ink);
        if (line.status.empty()) {
            canvas.Text({box.center().x, y}, line.text,
                        LabelStyle(line.strong, font, color, Align::kCenter));
        } else {
            canvas.Text({left, y}, line.text, LabelStyle(line.strong, font, theme.ink));
            canvas.Text({right, y}, line.status, LabelStyle(true, font, color, Align::kRight));
        }
        top += kLabelLine * font;
        if (!line.gauge) continue;
        Rect bar{{left, top}, {right, top + kLabelGauge * font * 0.8F}};
        canvas.FillRect(bar, 0, theme.track);
        bar.max.x = left + bar.width() * *line.gauge;
        if (*line.gauge > 0) canvas.FillRect(bar, 0, theme.good);
        top += kLabelGauge * font;
    }
}

RingLabel ServerLabel(const View& view, const raft::sim::Server& server) {
    const Theme& theme = view.theme;
    RingLabel label{.border = {theme.border, theme.thin}};
    if (view.app_state.narration.you == server.id())
        label.lines.push_back(
            {view.Say(_("You", "the server that the student plays")), true, theme.accent});
    if (const auto& recorded = view.cluster.recorded()) {
        const std::string& name = recorded->names[SlotOf(view.cluster, server.id())];
        // A figure has the name in the disc, where a long one is hard to read.
        const bool legible = name.size() <= 10 && name == view.translator.Server(server.id());
        if (!name.empty() && !legible) label.lines.push_back({name});
        if (const auto applied = recorded->servers[SlotOf(view.cluster, server.id())].applied)
            label.lines.push_back({"lastApplied " + std::to_string(*applied)});
    }
    if (server.up() && view.Shows(raft::sim::ScreenPart::kVotes)) {
        AddVoteLines(view, server.node(), label);
        AddLeaderLines(view, server.node(), label);
    }
    // A lease matters only to client reads.
    if (server.up() && view.Shows(raft::sim::ScreenPart::kClients))
        AddLeaseLine(view, server, label);
    if (server.clock().rate() != raft::kRatioOne) {
        label.lines.push_back(
            {view.translator.Say(_("Clock rate: {rate}×"),
                                 {{"rate", raft::sim::PrintRate(server.clock().rate())}}),
             true});
    }
    if (view.Shows(raft::sim::ScreenPart::kValues) && !server.machine().values().empty()) {
        std::string values = StateMachineText(server);
        // Below a line about an entry, bare values would read as that entry's command.
        if (!label.lines.empty())
            values = view.translator.Say(_("State: {values}"), {{"values", values}});
        label.lines.push_back({values});
    }
    return label;
}

RingLabel MessageLabel(const View& view, const raft::Message& message, const std::string* raw,
                       bool detailed) {
    const Theme& theme = view.theme;
    const auto words = std::visit(MessageWording{view, detailed}, message.body);
    const Color rim = theme.Term(HueOf(message.term)).rim;
    if (!detailed && IsRoutine(message)) return {{{words.title, false, theme.ink_soft}}};
    RingLabel label{{{words.title, true}}, {rim, detailed ? theme.line * 1.5F : theme.thin}};
    if (!detailed) return label;
    if (raw != nullptr) {
        constexpr std::size_t kLinesMax = 4;
        constexpr std::size_t kLineLength = 44;
        std::string_view rest = *raw;
        while (!rest.empty() && label.lines.size() <= kLinesMax) {
            std::string_view line = raft::TruncateUtf8(rest, kLineLength);
            const std::size_t space = line.rfind(' ');
            if (line.size() < rest.size() && space != line.npos) line = line.substr(0, space + 1);
            rest.remove_prefix(line.size());
            label.lines.push_back({std::string(line)});
        }
        if (!rest.empty()) label.lines.back().text += "…";
        return label;
    }
    if (!words.fields.empty()) label.lines.push_back({words.fields});
    label.lines.push_back({MessageWording::Field("term", message.term) +
                           (words.more.empty() ? "" : " · " + words.more)});
    return label;
}

std::vector<ClientRequests> RecentRequests(const raft::sim::Cluster& cluster, std::size_t clients,
                                           std::size_t requests) {
    // Under load there can be a thousand requests; the older ones would not be shown anyway.
    constexpr std::size_t kScannedMost = 64;
    const std::vector<raft::sim::Request>& all = cluster.requests();
    std::map<raft::ClientId, ClientRequests> found;
    for (std::size_t age = 0; age < std::min(all.size(), kScannedMost); ++age) {
        const raft::sim::Request& request = all[all.size() - 1 - age];
        if (request.inner || (found.size() == clients && !found.contains(request.client))) continue;
        ClientRequests& own = found[request.client];
        if (own.size() < requests) own.insert(own.begin(), &request);
    }
    std::vector<ClientRequests> result;
    for (auto& [client, own] : found) result.push_back(std::move(own));
    return result;
}

RingLabel ClientLabel(const View& view, const ClientRequests& requests) {
    const std::string name = raft::PrintClient(requests.back()->client);
    RingLabel label{{{view.translator.Say(_("Client {client}"), {{"client", name}}), true}},
                    {view.theme.ink_soft, view.theme.line}};
    for (const raft::sim::Request* request : requests)
        label.lines.push_back(RequestLine(view, *request));
    return label;
}

bool LabelPlacer::IsFree(const Rect& box) const {
    const Rect room = ring_.area.Inset(2);
    if (!room.Contains(box.min) || !room.Contains(box.max)) return false;
    const Rect padded = box.Inset(-2);
    for (const Rect& other : taken_) {
        if (other.Overlaps(padded)) return false;
    }
    const float reach = ring_.node_radius * kTimerReach;
    for (const Vec2 node : ring_.nodes) {
        const Vec2 away{Clamp(node.x, box.min.x, box.max.x) - node.x,
                        Clamp(node.y, box.min.y, box.max.y) - node.y};
        if (away.x * away.x + away.y * away.y < reach * reach) return false;
    }
    return true;
}

bool LabelPlacer::TryAt(const Rect& box) {
    if (!IsFree(box)) return false;
    Reserve(box);
    return true;
}

std::optional<Rect> LabelPlacer::Beside(Vec2 anchor, float gap, Vec2 direction, Vec2 size) {
    constexpr int kDirections = 16;
    const Vec2 half = size * 0.5F;
    for (int i = 0; i < kDirections; ++i) {
        // Alternate between turning right and left, by growing angles.
        const int steps = i % 2 == 0 ? -i / 2 : (i + 1) / 2;
        const float angle = 2 * kPi * static_cast<float>(steps) / kDirections;
        const Vec2 d{direction.x * std::cos(angle) - direction.y * std::sin(angle),
                     direction.x * std::sin(angle) + direction.y * std::cos(angle)};
        // The box touches the circle of radius `gap` with a corner, or near an axis with a side.
        const Vec2 center =
            anchor + d * gap +
            Vec2{half.x * Clamp(3 * d.x, -1.0F, 1.0F), half.y * Clamp(3 * d.y, -1.0F, 1.0F)};
        const Rect box{center - half, center + half};
        if (TryAt(box)) return box;
    }
    return std::nullopt;
}

std::optional<Rect> LabelPlacer::Near(Vec2 wanted, Vec2 size, float reach) {
    const Vec2 half = size * 0.5F;
    const Rect room = ring_.area.Inset(std::max(ring_.node_radius * 0.2F, 3.0F));
    const Rect centers{room.min + half, room.max - half};
    if (centers.width() < 0 || centers.height() < 0) return std::nullopt;
    const auto box_at = [&](Vec2 center) {
        center = {Clamp(center.x, centers.min.x, centers.max.x),
                  Clamp(center.y, centers.min.y, centers.max.y)};
        return Rect{center - half, center + half};
    };
    // Search outwards in squares, and stop at the first one that has a free place.
    const float step = std::max(ring_.node_radius * 0.3F, 10.0F);
    const int squares =
        static_cast<int>(std::min(reach, std::max(room.width(), room.height())) / step);
    const Vec2 start = box_at(wanted).center();
    std::optional<Rect> best;
    for (int n = 0; n <= squares && !best; ++n) {
        for (int y = -n; y <= n; ++y) {
            for (int x = -n; x <= n; x += std::abs(y) == n ? 1 : 2 * n) {
                const Vec2 center =
                    start + Vec2{static_cast<float>(x), static_cast<float>(y)} * step;
                if (!centers.Inset(-step).Contains(center)) continue;
                const Rect box = box_at(center);
                if (!IsFree(box)) continue;
                if (!best || Distance(box.center(), wanted) < Distance(best->center(), wanted))
                    best = box;
            }
        }
    }
    if (best) Reserve(*best);
    return best;
}

}  // namespace render::views
