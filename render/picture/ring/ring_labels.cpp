// Composes, measures and draws the text of the cluster picture.
#include "render/picture/ring/ring_labels.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <map>
#include <set>
#include <utility>
#include <variant>

#include "raft/explain/events/event_rank.h"
#include "raft/sim/monitors/diagnosis.h"
#include "raft/sim/monitors/goal.h"
#include "raft/sim/script/script.h"
#include "raft/sim/types/print.h"
#include "render/picture/parts/annotations.h"
#include "render/picture/parts/cluster_display.h"
#include "render/picture/parts/shapes.h"

namespace render::views {

namespace {

using Line = RingLabel::Line;
using raft::sim::Request;
using raft::sim::ScreenPart;
using raft::sim::Server;
using Requests = std::vector<const Request*>;

constexpr std::size_t kAllLabeledMax = 9;  // More servers have no room for a label each.

// ---- Measuring and drawing; all distances are multiples of the font size ----

constexpr Vec2 kCardPadding{0.5F, 0.25F};
constexpr float kLabelLineHeight = 1.08F;
constexpr float kLabelGaugeHeight = 0.45F;
constexpr float kLabelGaugeWidthMin = 6;
// Of a client's card with two lines. It is never narrower, so that a new text does not resize it.
constexpr Vec2 kCardSize{9, 3};
constexpr float kColumnGap = 0.55F;
constexpr float kHighlightMargin = 0.38F;

TextStyle LabelStyle(bool is_bold, float font_size, Color color = {}, Align align = Align::kLeft) {
    return {color, font_size, is_bold ? FontKind::kSemiBold : FontKind::kRegular, align};
}

// Draws `line` at the top of `bounds`, and returns its height.
float DrawLabelLine(const PictureView& view, Canvas& canvas, const Line& line,
                    const std::vector<float>& column_widths, float font_size, const Rect& bounds) {
    if (line.tally) {
        const float height = font_size * kTallyLineHeight;
        DrawTally(
            view, canvas, *line.tally,
            {bounds.center().x - TallyWidth(*line.tally, font_size) / 2, bounds.min.y + height / 2},
            font_size);
        return height;
    }
    const float y = bounds.min.y + kLabelLineHeight * font_size / 2;
    const bool is_table_row = !line.cells.empty();
    DrawValue(view, canvas, {is_table_row ? bounds.min.x : bounds.center().x, y}, line.text,
              LabelStyle(line.is_bold, font_size, line.color,
                         is_table_row ? Align::kLeft : Align::kCenter),
              line.has_changed && !is_table_row, kHighlightMargin);
    float right = bounds.max.x;
    for (const float column : column_widths) right -= column;
    for (std::size_t i = 0; i < line.cells.size(); ++i) {
        const Line::Cell& cell = line.cells[i];
        right += column_widths[i];
        DrawValue(view, canvas, {right, y}, cell.text,
                  LabelStyle(cell.is_bold, font_size, cell.color, Align::kRight), line.has_changed);
    }
    if (!line.gauge_fraction) return kLabelLineHeight * font_size;
    const float top = bounds.min.y + kLabelLineHeight * font_size;
    Rect bar{{bounds.min.x, top}, {bounds.max.x, top + kLabelGaugeHeight * font_size * 0.7F}};
    FramedRect(canvas, bar, 0, view.theme.track_fill,
               {view.theme.link_color, view.theme.thin_stroke});
    bar.max.x = bar.min.x + bar.width() * *line.gauge_fraction;
    if (*line.gauge_fraction > 0) canvas.FillRect(bar, 0, view.theme.success);
    return (kLabelLineHeight + kLabelGaugeHeight) * font_size;
}

// ---- A server's caption: its votes, its lease and its clock ----

void AddTallyLines(const PictureView& view, const raft::Node& node,
                   const std::vector<QuorumTally>& tallies, RingLabel& label) {
    constexpr std::size_t kNamedVotersMax = 7;
    constexpr std::size_t kBarBoxes = 4;
    std::string title;
    for (const QuorumTally& tally : tallies) {
        if (tally.counter != node.id()) continue;
        if (std::exchange(title, tally.title) != tally.title)
            label.lines.push_back({tally.title, view.theme.text_muted, true});
        label.lines.push_back({.tally = tally});
        label.spec.names_owner = true;
        // A large cluster has no room for the voters' names, so it gets a short bar.
        if (tally.voters.size() > kNamedVotersMax)
            label.lines.back().tally->box_count_max = kBarBoxes;
        label.tooltip_lines.push_back(TallyText(view, tally));
    }
}

// Adds the latest step's changes that nothing else shows: a follower's new leader, a decreased
// nextIndex, or an increased matchIndex that the leader's tally does not count.
void AddStepLines(const PictureView& view, const raft::Node& node, RingLabel& label) {
    constexpr std::size_t kLinesMax = 4;
    const Server* const earlier = ServerBeforeStep(view, node.id());
    if (earlier == nullptr || view.subject.step == nullptr || !view.Shows(ScreenPart::kProgress))
        return;
    const bool is_highlighted = HasServerChanged(view, view.cluster.server(node.id()));
    const auto add = [&](std::string text) {
        if (label.lines.size() <= kLinesMax)
            label.lines.push_back({.text = label.lines.size() < kLinesMax ? std::move(text) : "…",
                                   .color = view.theme.text,
                                   .is_bold = true,
                                   .has_changed = !is_highlighted});
    };
    if (node.leading() == nullptr && node.leader() && node.leader() != earlier->node().leader())
        add(view.translator.Say(_("follows {server}"),
                                {{"server", view.translator.Server(*node.leader())}}));
    if (node.leading() == nullptr || earlier->node().leading() == nullptr) return;
    for (const raft::Progress& now : node.leading()->progress) {
        const raft::Progress* const before = earlier->node().leading()->ProgressOf(now.id);
        if (before == nullptr) continue;
        const std::string subscript = "[" + view.translator.Server(now.id) + "] = ";
        const bool is_counted = earlier->node().configuration().IsVoter(now.id) &&
                                now.match_index >= earlier->node().log().last_index();
        if (now.next_index < before->next_index) {
            add("nextIndex" + subscript + std::to_string(now.next_index));
        } else if (now.match_index > before->match_index && !is_counted) {
            add("matchIndex" + subscript + std::to_string(now.match_index));
        }
    }
}

// A step that only completes a heartbeat would otherwise leave no trace in the picture.
void AddHeartbeatLines(const PictureView& view, const raft::Node& node, RingLabel& label) {
    constexpr std::size_t kNamedFollowersMax = 4;
    if (node.leading() == nullptr || view.subject.step == nullptr || !view.subject.step->is_idle ||
        view.subject.is_animating_step || !view.KnowsPast() || !view.Shows(ScreenPart::kProgress))
        return;
    std::set<raft::NodeId> followers;
    for (auto id = view.cluster.last_event();
         id > view.cluster.rounds().start(view.subject.step_size).event; --id) {
        const raft::sim::Event* const event = view.past.recent_events.Find(id);
        const auto* const reply =
            event != nullptr ? std::get_if<raft::sim::MessageEvent>(&event->body) : nullptr;
        if (reply != nullptr && reply->fate == raft::sim::MessageFate::kDelivered &&
            reply->message.to == node.id() && raft::IsReply(raft::TypeOf(reply->message)) &&
            raft::explain::IsRoutine(reply->message))
            followers.insert(reply->message.from);
    }
    if (followers.empty() || followers.size() > kNamedFollowersMax) return;
    const std::string names =
        view.translator.Servers(std::vector(followers.begin(), followers.end()));
    label.lines = {
        {view.Say(_("heartbeat answered")), view.theme.text_muted, true},
        {view.translator.Say(_("by {servers}", "after: heartbeat answered"), {{"servers", names}}),
         view.theme.text_muted}};
    std::vector<raft::NodeId> unreachable;
    for (const raft::Progress& progress : node.leading()->progress) {
        if (!view.cluster.Has(progress.id) || followers.contains(progress.id)) continue;
        if (!view.cluster.server(progress.id).up() ||
            view.cluster.network().IsCut(node.id(), progress.id))
            unreachable.push_back(progress.id);
    }
    if (unreachable.empty() || unreachable.size() > kNamedFollowersMax) return;
    label.lines.push_back({view.translator.Say(_("cannot reach {servers}"),
                                               {{"servers", view.translator.Servers(unreachable)}}),
                           view.theme.alarm});
}

void AddVoteLine(const PictureView& view, const raft::Node& node, RingLabel& label) {
    if (node.role() != raft::Role::kFollower || !view.style.shows_brief_marks) return;
    const Server* const earlier = ServerBeforeStep(view, node.id());
    const bool is_new =
        earlier != nullptr && (earlier->node().voted_for() != node.voted_for() ||
                               earlier->node().current_term() != node.current_term());
    // A vote matters while the election of its term is undecided.
    const auto term_has = [&](DisplayRole role) {
        return std::ranges::any_of(view.cluster.servers(), [&](const Server& other) {
            return RoleOf(other) == role && other.node().current_term() == node.current_term();
        });
    };
    const bool is_undecided = term_has(DisplayRole::kCandidate) && !term_has(DisplayRole::kLeader);
    if (!node.voted_for() || !(is_undecided || (is_new && view.subject.step != nullptr))) return;
    label.spec.is_optional = label.lines.empty();
    const Server& server = view.cluster.server(node.id());
    // The reply waits for the disk, and a crash before then undoes the vote.
    const raft::HardState& saved = server.disk().durable().hard_state;
    const bool is_saving =
        view.style.shows_disk_writes && server.disk().has_pending_writes() &&
        (saved.term != node.current_term() || saved.voted_for != node.voted_for());
    label.lines.push_back(
        {view.translator.Say(is_saving ? _("saving vote for {server}") : _("voted for {server}"),
                             {{"server", view.translator.Server(*node.voted_for())}}),
         view.theme.text_muted, true});
    label.lines.back().has_changed = is_new && !HasServerChanged(view, server);
}

// Adds "2 votes" for a candidate. A joint configuration has no single count.
void AddVoteCount(const PictureView& view, const Server& server, RingLabel& label) {
    const raft::VoteReplies* const votes = server.node().candidate_votes();
    const raft::Configuration& configuration = server.node().configuration();
    if (!server.up() || votes == nullptr || configuration.joint()) return;
    const auto count = std::ranges::count_if(configuration.voters, [&](raft::NodeId id) {
        return votes->ResponseOf(id) == raft::VoteResponse::kYes;
    });
    const raft::MsgId text = count == 1 ? _("1 vote") : _("{count} votes");
    label.lines.push_back(
        {view.translator.Say(text, {{"count", std::to_string(count)}}), view.theme.text, true});
}

void AddLeaseLine(const PictureView& view, const Server& server, RingLabel& label) {
    const raft::NodeOptions& options = server.node().options();
    const bool is_leader = server.node().leading() != nullptr;
    const Micros time_left = LeaseLeft(view.cluster, server).value_or(0);
    if (time_left == 0 && !(is_leader && options.HasLeases())) return;
    const Micros lease_duration =
        std::max({is_leader ? options.election_timeout_min : options.follower_lease_duration,
                  time_left, Micros{1}});
    label.lines.push_back(
        {.text = time_left == 0 ? view.translator.Say(_("No lease"))
                                : view.translator.Say(_("Lease: {length}"),
                                                      {{"length", DurationText(time_left)}}),
         .color = view.theme.text,
         .gauge_fraction = static_cast<float>(time_left) / static_cast<float>(lease_duration)});
}

void AddDiskFaultLines(const PictureView& view, const Server& server, RingLabel& label) {
    for (std::string& fault : DiskFaultTexts(server.disk(), view.translator))
        label.lines.push_back({std::move(fault), view.theme.alarm, true});
}

RingLabel CaptionLabel(const PictureView& view, const Server& server, bool is_non_member,
                       const std::vector<QuorumTally>& tallies) {
    const Theme& theme = view.theme;
    const Slot slot = SlotOf(view.cluster, server.id());
    RingLabel label{{LabelSpec::Kind::kCaption, slot}};
    if (view.style.labels_in_place) {
        if (server.paused() && RoleOf(server) == DisplayRole::kLeader)
            label.lines.push_back({view.Say(_("leader")), theme.text});
        if (const std::string role = RoleLabel(view, server); !role.empty())
            label.lines.push_back({role, server.up() ? theme.text : theme.alarm});
        if (view.Shows(ScreenPart::kVotes)) AddVoteCount(view, server, label);
        for (std::string& line : NoteLinesOf(view, server.id()))
            label.lines.push_back({std::move(line), theme.text, true});
        // A small disc has its name outside, in the place that this label takes.
        if (!label.lines.empty() && view.cluster.servers().size() > kAllLabeledMax)
            label.lines.insert(label.lines.begin(),
                               Line{view.translator.Server(server.id()), theme.text, true});
        return label;
    }
    if (view.subject.played_server == server.id())
        label.lines.push_back({view.translator.Say(_("You", "the server that the student plays")),
                               theme.accent, true});
    // The line is for a removed server whose disc does not say so. A new server has no log.
    const raft::Node& node = server.node();
    if (is_non_member && !IsTitledNonMember(view.cluster, server) &&
        (node.log().last_index() > 0 || node.configuration().IsMember(server.id())))
        label.lines.push_back({view.translator.Say(_("Not a member")), theme.alarm, true});
    if (const auto names = view.cluster.real_names(); !names.empty()) {
        const std::string& name = names[slot];
        // A figure has the name in the disc, where a long one is hard to read.
        const bool legible = name.size() <= 10 && name == view.translator.Server(server.id());
        if (!name.empty() && !legible) label.lines.push_back({name, theme.text});
        if (const auto last_applied = view.cluster.ReportedLastApplied(server.id()))
            label.lines.push_back({"lastApplied " + std::to_string(*last_applied), theme.text});
    }
    AddTallyLines(view, node, tallies, label);
    if (server.up() && view.Shows(ScreenPart::kVotes)) AddVoteLine(view, node, label);
    // A lease matters only to client reads.
    if (server.up() && view.Shows(ScreenPart::kClients) && view.Shows(ScreenPart::kLeases))
        AddLeaseLine(view, server, label);
    if (const auto bytes = node.snapshot_bytes_stored();
        bytes && server.up() && view.Shows(ScreenPart::kValues)) {
        label.lines.push_back({view.translator.Say(_("Partial snapshot: {size} B"),
                                                   {{"size", std::to_string(*bytes)}}),
                               theme.text, true});
    }
    if (!view.Shows(ScreenPart::kDisks)) AddDiskFaultLines(view, server, label);
    if (server.clock().rate() != raft::kRatioOne) {
        label.lines.push_back(
            {view.translator.Say(_("Clock rate: {rate}×"),
                                 {{"rate", raft::sim::PrintRate(server.clock().rate())}}),
             theme.text, true});
    }
    if (label.lines.size() > 1) label.spec.is_optional = false;
    return label;
}

// ---- A server's state machine, memory and disk ----

// Adds a table of the server's variables in memory and on disk. Those that a crash would change
// are emphasized.
void AddDiskLines(const PictureView& view, const Server& server, RingLabel& label) {
    const Theme& theme = view.theme;
    const raft::Node& node = server.node();
    const raft::DiskState& disk = server.disk().durable();
    const auto vote = [&](std::optional<raft::NodeId> id) {
        return id ? view.translator.Server(*id) : "–";
    };
    Line header_line;
    Line memory_line{view.translator.Say(_("Memory")), theme.text_muted};
    Line disk_line{view.translator.Say(_("Disk")), theme.text_muted};
    const bool is_brief = view.style.abbreviates_disk_table;
    const auto add = [&](const char* name, const MsgId& brief, const std::string& memory_value,
                         const std::string& disk_value, bool differs_from_disk) {
        header_line.cells.push_back(
            {is_brief ? view.translator.Say(brief) : name, theme.text_muted});
        memory_line.cells.push_back({server.up() ? memory_value : "–",
                                     server.up() && differs_from_disk ? theme.accent : theme.text,
                                     true});
        disk_line.cells.push_back({disk_value, theme.text, true});
    };
    if (is_brief || !view.Shows(ScreenPart::kLogs)) {
        add("currentTerm", _("term"), std::to_string(node.current_term()),
            std::to_string(disk.hard_state.term), node.current_term() != disk.hard_state.term);
        add("votedFor", _("vote", "a column for votedFor"), vote(node.voted_for()),
            vote(disk.hard_state.voted_for), node.voted_for() != disk.hard_state.voted_for);
    }
    if (view.Shows(ScreenPart::kLogs) || is_brief) {
        const auto format_log_range = [&](raft::Index last) {
            return (!is_brief && last > 1 ? "1–" : "") + std::to_string(last);
        };
        add("log", _("log"), format_log_range(node.log().last_index()),
            format_log_range(disk.log.last_index()), node.log().last() != disk.log.last());
    }
    if (view.Shows(ScreenPart::kCommit)) {
        add("commitIndex", _("commit", "a column for commitIndex"),
            std::to_string(node.commit_index()), "–", false);
    }
    label.lines.insert(label.lines.end(), {header_line, memory_line, disk_line});
    AddDiskFaultLines(view, server, label);
    label.tooltip_lines = {
        view.translator.Say(_("Memory and disk")),
        view.translator.Say(_("currentTerm, votedFor and the last log index. A crash keeps only "
                              "what is on disk."))};
}

// Adds each session's latest serial number and its saved result, such as "Session C1: #1 → 5".
void AddSessionLines(const PictureView& view, const Server& server, RingLabel& label) {
    constexpr std::size_t kSessionsMax = 3;
    std::size_t count = 0;
    for (const auto& [client, session] : server.state_machine().sessions()) {
        if (++count > kSessionsMax) {
            label.lines.push_back({"…", view.theme.text_muted});
            break;
        }
        std::string text =
            view.translator.Say(_("Session {client}"), {{"client", raft::PrintClient(client)}});
        if (session.last_serial > 0) text += ":" + SerialSuffix(view, session.last_serial);
        if (session.last_value) text += " → " + Abbreviated(*session.last_value);
        label.lines.push_back({std::move(text), view.theme.text});
    }
}

// Returns whether the state machines are shown in cards, and not only beside the logs.
bool HasStateMachineCards(const PictureView& view) {
    return view.Shows(ScreenPart::kValues) && view.cluster.Knows(Knowledge::kInternals) &&
           (!HasStateColumn(view) || view.Shows(ScreenPart::kSessions));
}

RingLabel StateLabel(const PictureView& view, const Server& server) {
    const Theme& theme = view.theme;
    const Slot slot = SlotOf(view.cluster, server.id());
    RingLabel label{
        {LabelSpec::Kind::kState, slot}, {}, {theme.no_term_hue.outline, theme.thin_stroke}};
    if (view.Shows(ScreenPart::kDisks)) AddDiskLines(view, server, label);
    if (!HasStateMachineCards(view)) return label;
    const std::string values_text = StateMachineText(view, server);
    const bool has_values = server.up() && !server.state_machine().values().empty();
    if (!label.lines.empty()) {
        label.lines.push_back(
            {view.translator.Say(_("State machine: {values}"), {{"values", values_text}}),
             theme.text});
    } else {
        label.lines = {{view.translator.Say(_("State machine")), theme.text_muted},
                       {values_text, has_values ? theme.text : theme.text_muted, has_values}};
    }
    label.lines.back().has_changed = HasStateChanged(view, server);
    if (server.up() && view.Shows(ScreenPart::kSessions)) AddSessionLines(view, server, label);
    return label;
}

// Returns a label of the usual size of a `StateLabel`, which is the same at every moment.
RingLabel TypicalStateLabel(const PictureView& view) {
    RingLabel label{.border = {.width = 1}};
    if (view.Shows(ScreenPart::kDisks)) {
        AddDiskLines(view, view.cluster.servers().front(), label);
        label.lines.resize(4);
        label.lines[1].cells = label.lines[2].cells = {{"1–9"}};
        label.lines[3] = {};  // For a fault.
    }
    if (!HasStateMachineCards(view)) return label;
    label.lines.insert(label.lines.end(), label.lines.empty() ? 2 : 1,
                       {view.Say(_("State machine"))});
    if (view.Shows(ScreenPart::kSessions)) label.lines.push_back({"Session C1: #1 → 1"});
    return label;
}

// ---- Clients ----

Line::Cell StatusOf(const PictureView& view, const Request& request) {
    const Theme& theme = view.theme;
    if (request.waiting()) {
        if (request.awaits_leader)
            return {view.translator.Say(_("waiting for a leader")), theme.text_muted, true};
        if (!request.was_sent)
            return {view.translator.Say(_("queued", "a request")), theme.text_muted, true};
        if (request.lost_on) {
            const bool is_reply = request.lost_on->type == raft::sim::ClientMessageType::kReply;
            return {view.Say(is_reply ? _("reply lost") : _("request lost")), theme.alarm, true};
        }
        if (request.attempt_count <= 1)
            return {view.translator.Say(_("waiting", "a request")), theme.accent, true};
        return {
            view.translator.Say(_("retry {n}"), {{"n", std::to_string(request.attempt_count - 1)}}),
            theme.accent, true};
    }
    if (request.status != raft::sim::RequestStatus::kDone)
        return {view.translator.Say(StatusTitle(request.status)), theme.alarm, true};
    const raft::LogCommand* const command =
        request.payload ? std::get_if<raft::LogCommand>(request.payload.get()) : nullptr;
    const bool is_increment = command != nullptr &&
                              command->operation.kind == raft::Operation::Kind::kIncrement &&
                              request.result_value;
    if (!request.read_mode && !is_increment)
        return {view.translator.Say(StatusTitle(request.status)), theme.success, true};
    const std::string value =
        "→ " + Abbreviated(request.result_value.value_or(view.translator.Say(_("none"))));
    if (request.is_stale)
        return {value + " " + view.translator.Say(_("(stale)")), theme.alarm, true};
    if (request.violates_linearizability)
        return {value + " " + view.translator.Say(_("(wrong)")), theme.alarm, true};
    return {value, theme.success, true};
}

bool HasNewStatus(const PictureView& view, const Request& request) {
    if (view.style.earlier_cluster == nullptr) return false;
    const auto& requests = view.style.earlier_cluster->requests();
    const auto earlier = std::ranges::find(requests, request.id, &Request::id);
    return earlier == requests.end() ||
           StatusOf(view, *earlier).text != StatusOf(view, request).text;
}

// Removes each acknowledged put that a later acknowledged put of the same key has replaced.
void EraseReplacedWrites(Requests& requests) {
    std::set<std::string> later_keys;
    for (auto it = requests.end(); it != requests.begin();) {
        const Request& request = **--it;
        const auto* const command = std::get_if<raft::LogCommand>(request.payload.get());
        if (command != nullptr && command->operation.kind == raft::Operation::Kind::kPut &&
            !request.read_mode && request.status == raft::sim::RequestStatus::kDone &&
            !later_keys.insert(command->operation.key).second)
            it = requests.erase(it);
    }
}

std::string CommandOf(const PictureView& view, const Request& request) {
    return Abbreviated(view.translator.Say(request.Name())) + SerialSuffix(view, request.serial);
}

// Returns " (S1)" if the line of the card may not show the server of `request`, and otherwise "".
// That line leads to the server of `latest`, and is left out where it would cross a partition.
std::string ServerSuffix(const PictureView& view, const Request& request, const Request& latest) {
    const raft::NodeId server = request.last_contacted_server;
    const bool may_lack_line = request.waiting() && view.style.shows_client_messages &&
                               !PartitionSidesOf(view.cluster).empty();
    const bool is_unclear = may_lack_line || server != latest.last_contacted_server;
    return request.was_sent && is_unclear && view.cluster.Has(server)
               ? " (" + view.translator.Server(server) + ")"
               : "";
}

// Returns "3 writes waiting", or "write x=1 waiting". REQUIRES: `waiting` is not empty.
std::string WaitingText(const PictureView& view, const Requests& waiting) {
    if (waiting.size() == 1 && waiting[0]->is_generated_load) return view.Say(_("1 write waiting"));
    if (waiting.size() == 1)
        return CommandOf(view, *waiting[0]) + " " + view.Say(_("waiting", "a request"));
    const auto is_read = [](const Request* request) { return request->read_mode.has_value(); };
    const auto is_write = [](const Request* request) {
        return std::get_if<raft::LogCommand>(request->payload.get()) != nullptr;
    };
    return view.translator.Say(std::ranges::all_of(waiting, is_write)  ? _("{n} writes waiting")
                               : std::ranges::all_of(waiting, is_read) ? _("{n} reads waiting")
                                                                       : _("{n} requests waiting"),
                               {{"n", std::to_string(waiting.size())}});
}

// Returns a card's title, and the status of each of `listed`.
std::vector<Line> RequestLines(const PictureView& view, const Request& latest,
                               const Requests& listed) {
    const Color color = view.theme.text;
    const std::string name = raft::PrintClient(latest.client);
    if (listed.size() == 1) {
        const Line::Cell status = StatusOf(view, *listed[0]);
        return {{name + ": " + CommandOf(view, *listed[0]), color, true},
                {.text = status.text + ServerSuffix(view, *listed[0], latest),
                 .color = status.color,
                 .is_bold = true,
                 .has_changed = HasNewStatus(view, *listed[0])}};
    }
    std::vector<Line> lines{
        {view.translator.Say(_("Client {client}"), {{"client", name}}), color, true}};
    for (const Request* request : listed) {
        Line& line = lines.emplace_back(
            Line{CommandOf(view, *request), color, false, {StatusOf(view, *request)}});
        // After "waiting", the name of the card's own server does not widen the table.
        const bool is_own = request->last_contacted_server == latest.last_contacted_server;
        (is_own ? line.cells.front().text : line.text) += ServerSuffix(view, *request, latest);
        line.has_changed = HasNewStatus(view, *request);
    }
    return lines;
}

// Returns the card of a client. `requests` are its waiting and its recent ones, oldest first, and
// not empty. If too many wait, the card counts them.
RingLabel ClientLabel(const PictureView& view, Requests requests) {
    const Request* latest = requests.back();
    // Answers need not arrive in order. A former leader's come last, and matter most.
    if (!latest->waiting()) {
        latest = *std::ranges::max_element(requests, {}, [](const Request* request) {
            return request->waiting() ? 0 : request->cause;
        });
    }
    const bool has_table = view.style.lists_finished_requests && !latest->is_generated_load;
    const std::size_t rows_max = has_table ? 3 : 1;
    Requests waiting;
    std::ranges::copy_if(requests, std::back_inserter(waiting), &Request::waiting);
    // A result of generated load would come and go many times per second.
    const bool lists_latest = !latest->is_generated_load || waiting.empty();
    const bool counts = !lists_latest || waiting.size() + (latest->waiting() ? 0 : 1) > rows_max;
    std::erase_if(requests, [&](const Request* request) {
        return request->waiting() ? counts : !has_table && !(request == latest && lists_latest);
    });
    EraseReplacedWrites(requests);
    while (requests.size() > rows_max - (counts && has_table ? 1 : 0))
        requests.erase(std::ranges::find(requests, false, &Request::waiting));

    // In a session, the later requests wait for their turn.
    const auto last_sent = std::find_if(waiting.rbegin(), waiting.rend(),
                                        [](const Request* request) { return request->was_sent; });
    if (last_sent != waiting.rend() && (latest->waiting() || !lists_latest)) latest = *last_sent;
    const Theme& theme = view.theme;
    RingLabel label{
        .spec = {LabelSpec::Kind::kClient,
                 SlotOf(view.cluster, view.cluster.leader().value_or(NodeAt(0)))},
        .lines = RequestLines(view, *latest, requests),
        .border = {waiting.empty() ? theme.text_muted : theme.accent, theme.normal_stroke},
        .latest_request = latest};
    if (counts) {
        // With two leaders, the card must say which of them keeps the requests waiting.
        const bool is_at_one_server = std::ranges::all_of(waiting, [&](const Request* request) {
            return request->last_contacted_server == waiting.front()->last_contacted_server;
        });
        const std::string suffix =
            is_at_one_server ? ServerSuffix(view, *waiting.front(), *latest) : "";
        label.lines.push_back({WaitingText(view, waiting) + suffix, theme.accent, true});
    }
    waiting.insert(waiting.begin(), latest);
    for (const Request* request : waiting) {
        const Slot slot = SlotOf(view.cluster, request->last_contacted_server);
        if (slot != kNonServerSlot && std::ranges::count(label.contacted_slots, slot) == 0)
            label.contacted_slots.push_back(slot);
    }
    label.spec.names_owner = true;
    if (!label.contacted_slots.empty()) label.spec.owner = label.contacted_slots.front();
    std::erase_if(label.contacted_slots, [&](Slot slot) {
        // A line would suggest that the client still talks to a server that has since crashed.
        const auto waits_there = [&](const Request* request) {
            return request->waiting() && request->last_contacted_server == NodeAt(slot);
        };
        const bool is_over =
            !view.cluster.servers()[slot].up() && std::ranges::none_of(waiting, waits_there);
        return is_over || IsHidden(view, NodeAt(slot));
    });
    return label;
}

// Returns whether a lesson's page may refer to the finished `request`, or needs it as evidence.
bool PageNeeds(const PictureView& view, const Request& request) {
    if (view.style.keeps_clients_of_earlier_pages || !view.cluster.violations().empty())
        return true;
    // The earlier writes are needed to see why a result is wrong.
    return !request.read_mode &&
           std::ranges::any_of(view.cluster.requests(), [](const Request& other) {
               return other.is_stale || other.violates_linearizability;
           });
}

// Returns whether `request` finished a while ago, and no text or figure may refer to it.
bool HasExpired(const PictureView& view, const Request& request) {
    if (request.waiting() || view.style.is_still) return false;
    const raft::sim::Event* const reply = view.past.recent_events.Find(request.cause);
    const Micros finish_time = reply != nullptr ? reply->at : request.created_at;
    const std::optional<Micros> duration = FinishedDuration(view);
    if (!duration) return view.subject.past_until >= finish_time && !PageNeeds(view, request);
    // A wrong result is the evidence of a violation.
    return !request.is_stale && !request.violates_linearizability &&
           view.cluster.now() - finish_time > *duration;
}

// Returns the corner for the card of `client`. In print, where no message travels and nothing
// moves, the card has none and stands beside its server.
std::optional<std::size_t> CornerOf(const PictureView& view, raft::ClientId client) {
    if (!view.style.shows_client_messages) return std::nullopt;
    return (raft::Number(client) - 1) % kCorners.size();
}

// Adds the most recently active clients, and says on the last one how many others there are.
void AddClientLabels(const PictureView& view, std::vector<RingLabel>& labels) {
    std::map<raft::ClientId, Requests> requests_by_client;
    std::set<raft::ClientId> omitted_clients;
    const std::vector<Request>& all_requests = view.cluster.requests();
    bool has_load_result = false;
    for (auto request = all_requests.rbegin(); request != all_requests.rend(); ++request) {
        // Generated load leaves a thousand results, of which only the latest can be shown.
        if (request->is_generated_load && !request->waiting() &&
            std::exchange(has_load_result, true))
            continue;
        if (request->is_implicit_registration ||
            request->created_at < view.subject.first_shown_request_time)
            continue;
        if (const auto listed = requests_by_client.find(request->client);
            listed != requests_by_client.end()) {
            listed->second.push_back(&*request);
            continue;
        }
        if (omitted_clients.contains(request->client) || HasExpired(view, *request)) continue;
        const std::optional<std::size_t> corner = CornerOf(view, request->client);
        const auto takes_corner = [&](const auto& other) {
            return corner && corner == CornerOf(view, other.first);
        };
        if (requests_by_client.size() == kCorners.size() ||
            std::ranges::any_of(requests_by_client, takes_corner)) {
            omitted_clients.insert(request->client);
        } else {
            requests_by_client[request->client] = {&*request};
        }
    }
    const std::size_t old_label_count = labels.size();
    for (const auto& [client, requests] : requests_by_client) {
        RingLabel label = ClientLabel(view, {requests.rbegin(), requests.rend()});
        label.spec.corner = CornerOf(view, client);
        if (!IsHidden(view, NodeAt(label.spec.owner))) labels.push_back(std::move(label));
    }
    if (omitted_clients.empty() || labels.size() == old_label_count) return;
    labels.back().lines.push_back(
        {view.translator.Count(omitted_clients.size(), _("{n} more client"), _("{n} more clients")),
         view.theme.text_muted});
}

// ---- The sides of a partition ----

// Says whether side `index` can elect a leader and commit, and how many voters it has for that.
RingLabel HeadingOf(const PictureView& view, const std::vector<std::size_t>& sides,
                    std::size_t index) {
    const PartitionSide side = SideOf(view.cluster, sides, index);
    const Color color = side.has_majority ? view.theme.text : view.theme.text_muted;
    RingLabel label{
        .spec = {LabelSpec::Kind::kHeading, index},
        .lines = {{view.Say(side.has_majority ? _("Majority") : _("No majority")), color, true}},
        .is_majority = side.has_majority};
    const raft::Node& node = side.representative->node();
    const auto connected_count = [&](const std::vector<raft::NodeId>& ids) {
        return std::to_string(std::ranges::count_if(ids, [&](raft::NodeId id) {
            return AreConnected(view.cluster.simulation(), side.best_connected, id);
        }));
    };
    const auto& voters = node.configuration().voters;
    const auto& old_voters = node.configuration().outgoing_voters;
    std::string count = view.translator.Say(
        old_voters.empty() ? _("{yes} of {all}")
                           : _("old {old_yes} of {old_all}, new {yes} of {all}"),
        {{"old_yes", connected_count(old_voters)},
         {"old_all", std::to_string(old_voters.size())},
         {"yes", connected_count(voters)},
         {"all", std::to_string(voters.size())}});
    if (side.has_majority && RoleOf(*side.representative) != DisplayRole::kLeader)
        count = view.translator.Say(_("{majority}, no leader"), {{"majority", count}});
    // A cut within the side can cost its leader the majority that another server has.
    if (side.has_majority && RoleOf(*side.representative) == DisplayRole::kLeader &&
        !side.representative->paused() && !ReachesMajority(view.cluster.simulation(), node.id())) {
        count = view.translator.Say(
            _("{majority}, but not for {leader}"),
            {{"majority", count}, {"leader", view.translator.Server(node.id())}});
    }
    if (!voters.empty()) label.lines.push_back({std::move(count), color});
    return label;
}

void AddSideHeadings(const PictureView& view, std::vector<RingLabel>& labels) {
    constexpr std::size_t kSidesMax = 5;
    if (!view.style.shows_majorities || view.style.labels_in_place) return;
    const std::vector<std::size_t> sides = PartitionSidesOf(view.cluster);
    const std::set<std::size_t> indexes(sides.begin(), sides.end());
    if (indexes.size() > kSidesMax) return;
    for (const std::size_t index : indexes) labels.push_back(HeadingOf(view, sides, index));
}

}  // namespace

bool IsProminent(const PictureView& view, Slot slot) {
    const DisplayRole role = RoleOf(view.cluster.servers()[slot]);
    return role == DisplayRole::kLeader || role == DisplayRole::kCandidate ||
           role == DisplayRole::kPreCandidate || view.IsSelected({TargetKind::kServer, slot, 0});
}

std::vector<RingLabel> RingLabelsOf(const PictureView& view, const std::vector<Slot>& outsiders) {
    const std::vector<Server>& servers = view.cluster.servers();
    const auto tallies = view.style.tally_place == TallyPlace::kServers
                             ? TalliesOf(view)
                             : std::vector<QuorumTally>();
    std::vector<RingLabel> labels;
    for (const Slot slot : ShownSlots(view)) {
        if (servers.size() > kAllLabeledMax && !IsProminent(view, slot) &&
            !view.style.labels_in_place)
            continue;
        labels.push_back(
            CaptionLabel(view, servers[slot], std::ranges::count(outsiders, slot) > 0, tallies));
        labels.push_back(StateLabel(view, servers[slot]));
    }
    std::erase_if(labels, [](const RingLabel& label) { return label.lines.empty(); });
    if (view.Shows(ScreenPart::kClients)) AddClientLabels(view, labels);
    AddSideHeadings(view, labels);
    // Room is made for "voted for" labels only in a lesson, or along with clients or headings.
    const bool needs_all =
        view.subject.is_staged || std::ranges::any_of(labels, [](const RingLabel& label) {
            return label.spec.kind > LabelSpec::Kind::kCaption;
        });
    for (RingLabel& label : labels) label.spec.is_optional = label.spec.is_optional && !needs_all;
    // The following labels last for one step, so they only use the remaining room.
    for (const Slot slot : ShownSlots(view)) {
        if (servers.size() > kAllLabeledMax && !IsProminent(view, slot)) continue;
        RingLabel label{{.owner = slot, .is_optional = true, .repeats_caption = true}};
        AddHeartbeatLines(view, servers[slot].node(), label);
        AddStepLines(view, servers[slot].node(), label);
        if (!label.lines.empty()) labels.push_back(std::move(label));
    }
    std::ranges::stable_sort(labels, {}, [](const RingLabel& label) { return label.spec.kind; });
    return labels;
}

Vec2 CardSizeInEms(const PictureView& view) {
    return view.style.lists_finished_requests ? Vec2{12, 4} : kCardSize;
}

Vec2 SizeInEms(Canvas& canvas, const RingLabel& label, float font_size) {
    const Vec2 half_ems = MeasureLabel(canvas, label, font_size).size * (2 / font_size);
    return {std::ceil(half_ems.x) / 2, std::ceil(half_ems.y) / 2};
}

std::vector<LabelSpec> ExpectedLabelsOf(const PictureView& view, Canvas& canvas, float font_size) {
    std::vector<LabelSpec> labels;
    if (const RingLabel card = TypicalStateLabel(view);
        !card.lines.empty() && view.cluster.servers().size() <= kAllLabeledMax) {
        for (const Slot slot : ShownSlots(view))
            labels.push_back({LabelSpec::Kind::kState, slot, SizeInEms(canvas, card, font_size)});
    }
    // In a lesson on elections, a tally has the least room at the bottom right, by the hyperlinks.
    if (view.Shows(ScreenPart::kVotes) && ExampleShows(view, ScreenPart::kVotes))
        labels.push_back(
            {LabelSpec::Kind::kCaption, (view.cluster.servers().size() - 1) / 2, {10, 3}});
    // If the first card has room, then so does the second, at the top of the other side.
    if (view.Shows(ScreenPart::kClients) || ExampleShows(view, ScreenPart::kClients)) {
        // A lesson on sessions lists retries, with their serial numbers.
        const Vec2 size = view.Shows(ScreenPart::kSessions) ? Vec2{15, 5} : kCardSize;
        labels.push_back({.kind = LabelSpec::Kind::kClient, .size_in_ems = size, .corner = 0});
    }
    return labels;
}

LabelMetrics MeasureLabel(Canvas& canvas, const RingLabel& label, float font_size) {
    LabelMetrics metrics;
    float table_width = 0;  // The width of the table's first column.
    for (const Line& line : label.lines) {
        Vec2 size{canvas.MeasureText(line.text, LabelStyle(line.is_bold, font_size)).x,
                  kLabelLineHeight * font_size};
        if (line.tally) size = {TallyWidth(*line.tally, font_size), font_size * kTallyLineHeight};
        // A gauge has a fixed width, so that it does not jitter as its number counts down.
        if (line.gauge_fraction)
            size = {std::max(size.x, kLabelGaugeWidthMin * font_size),
                    size.y + kLabelGaugeHeight * font_size};
        if (!line.cells.empty()) table_width = std::max(table_width, size.x);
        metrics.column_widths.resize(std::max(metrics.column_widths.size(), line.cells.size()));
        for (std::size_t i = 0; i < line.cells.size(); ++i) {
            const Line::Cell& cell = line.cells[i];
            const float width =
                canvas.MeasureText(cell.text, LabelStyle(cell.is_bold, font_size)).x;
            metrics.column_widths[i] =
                std::max(metrics.column_widths[i], width + kColumnGap * font_size);
        }
        metrics.size = {std::max(metrics.size.x, size.x), metrics.size.y + size.y};
    }
    for (const float column : metrics.column_widths) table_width += column;
    metrics.size.x = std::max(metrics.size.x, table_width);
    if (label.border.width > 0) metrics.size = metrics.size + kCardPadding * (2 * font_size);
    if (label.spec.corner) metrics.size.x = std::max(metrics.size.x, kCardSize.x * font_size);
    return metrics;
}

void DrawRingLabel(const PictureView& view, Canvas& canvas, const RingLabel& label, float font_size,
                   const Rect& box, const std::vector<float>& column_widths) {
    Rect bounds = box;
    if (label.border.width > 0) {
        FramedRect(canvas, box, view.theme.corner_radius, view.theme.panel_fill, label.border);
        bounds = {box.min + kCardPadding * font_size, box.max - kCardPadding * font_size};
    }
    for (const Line& line : label.lines)
        bounds.min.y += DrawLabelLine(view, canvas, line, column_widths, font_size, bounds);
}

bool IsHeld(const raft::sim::Network& network, raft::NodeId from, raft::NodeId to) {
    return std::ranges::any_of(network.hold_filters(), [&](const auto& hold) {
        return !hold.client_type && (!hold.from || *hold.from == from) &&
               (!hold.to || *hold.to == to);
    });
}

std::string LinkNote(const PictureView& view, raft::NodeId a, raft::NodeId b) {
    for (const auto& link_setting : view.cluster.network().link_settings()) {
        if (std::minmax(link_setting.from, link_setting.to) != std::minmax(a, b)) continue;
        std::string note;
        if (link_setting.loss_rate) {
            note = view.translator.Say(
                _("{share} loss"), {{"share", raft::sim::PrintPercent(*link_setting.loss_rate)}});
        }
        if (link_setting.latency) {
            if (!note.empty()) note += view.translator.Say(_(", "));
            note += raft::sim::PrintRange(*link_setting.latency);
        }
        if (link_setting.bandwidth.value_or(0) != 0) {
            if (!note.empty()) note += view.translator.Say(_(", "));
            note += raft::sim::PrintBandwidth(*link_setting.bandwidth);
        }
        if (!note.empty()) return note;
    }
    return {};
}

}  // namespace render::views
