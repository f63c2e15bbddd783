// The Server tab, which shows the selected item's fields above the "why?" card, and the
// tooltip for the hovered item.
#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "raft/base/text.h"
#include "raft/explain/events/describe.h"
#include "raft/explain/facts/fact.h"
#include "render/panels/definitions.h"
#include "render/panels/panels.h"
#include "render/picture/parts/cluster_display.h"
#include "render/picture/parts/message_fields.h"

namespace render::views {

namespace {

namespace explain = raft::explain;
namespace sim = raft::sim;
using raft::Node;
using raft::NodeId;
using sim::Cluster;
using sim::InFlightMessage;
using sim::Server;

constexpr float kServerPanelHeaderHeight = 32;
constexpr float kServerPanelRowHeight = 21;
constexpr float kServerPanelRowsMin = 3;

// Badges for persistent and volatile state.
constexpr MsgId kDisk{_("disk")};
constexpr MsgId kMemory{_("memory")};
constexpr MsgId kTermNumber{_("term {term}")};

std::string Digits(std::uint64_t number) {
    return std::to_string(number);
}

// Returns the server whose log contains the entry `target`, or null.
const Server* HolderOfEntry(const Cluster& cluster, const Target& target) {
    if (target.kind != TargetKind::kEntry) return nullptr;
    const Server* server = ServerAt(cluster, {TargetKind::kServer, target.id, 0});
    if (server == nullptr) return nullptr;
    const raft::Log& log = server->node().log();
    return target.secondary_id < log.first_index() || target.secondary_id > log.last_index()
               ? nullptr
               : server;
}

bool IsLink(const Cluster& cluster, const Target& target) {
    return target.kind == TargetKind::kLink && cluster.Has(NodeAt(target.id)) &&
           cluster.Has(NodeAt(target.secondary_id));
}

std::string MessageName(const Translator& translator, const raft::Message& message) {
    return std::string(raft::NameOf(raft::TypeOf(message))) + " " +
           translator.Server(message.from) + " → " + translator.Server(message.to);
}

// ---- Fields ----

// The fields of one item, in order.
struct Fields {
    struct Field {
        std::string name{};
        std::string value{};
        MsgId storage{};           // Shown as a badge.
        bool counts_down = false;  // Its changes are not highlighted.
    };

    // Adds a field whose name is not translated, such as currentTerm.
    void Add(const std::string& name, const std::string& value, const MsgId& storage = {}) {
        list.push_back({name, value, storage});
    }
    void Add(const MsgId& name, const std::string& value, const MsgId& storage = {}) {
        Add(translator.Say(name), value, storage);
    }
    void AddTime(const MsgId& name, const std::string& value, const MsgId& storage = {}) {
        list.push_back({translator.Say(name), value, storage, /*counts_down=*/true});
    }

    const Translator& translator;
    std::vector<Field> list{};
};

// Lays out fields in order: short ones two per row, long ones on one or more full lines.
class FieldColumns {
  public:
    FieldColumns(const View& view, const Rect& body)
        : view_(view),
          canvas_(WindowCanvas(view)),
          top_(body.min.y),
          width_(body.width() - 2 * view.theme.spacing.large),
          has_two_columns_(width_ > 400 * view.theme.scale),
          short_field_width_(has_two_columns_ ? (width_ - view.theme.spacing.large) / 2 : width_),
          pitch_(kServerPanelRowHeight * view.theme.scale),
          cursor_(FromImgui(ImGui::GetCursorScreenPos()) +
                  Vec2{view.theme.spacing.large, pitch_ / 2}),
          left_(cursor_.x) {}

    // A value that differs from the one in `earlier` is highlighted, next to that one. Also
    // reserves the total height, so that the panel can scroll.
    void Draw(const Fields& fields, const Fields& earlier) {
        for (const auto& [name, value, storage, counts_down] : fields.list) {
            const auto before = std::ranges::find(earlier.list, name, &Fields::Field::name);
            const bool changed =
                !counts_down && before != earlier.list.end() && before->value != value;
            Draw(name, value, storage,
                 changed ? view_.translator.Say(_("was {value}"), {{"value", before->value}}) : "");
        }
        if (in_second_column_) NextLine();
        ImGui::Dummy({1, std::max(cursor_.y - pitch_ / 2 - top_ + ImGui::GetScrollY(), 1.0F)});
    }

  private:
    void Draw(const std::string& name, const std::string& value, const MsgId& storage,
              const std::string& previous_text) {
        const Theme& theme = view_.theme;
        const float name_width = std::min(short_field_width_ * 0.44F, 118 * theme.scale);
        const Color value_color = previous_text.empty() ? theme.text : theme.accent;
        const TextStyle style{value_color, theme.font_size.small, FontKind::kSemiBold};
        const TextStyle name_style{theme.text_muted, theme.font_size.small};
        const std::string badge = view_.translator.Say(storage);
        const float badge_width = BadgeWidth(badge);
        const float width = canvas_.MeasureText(value, style).x;
        const float previous_width =
            previous_text.empty()
                ? 0
                : theme.spacing.small + canvas_.MeasureText(previous_text, name_style).x;
        const bool fits = width + previous_width <= short_field_width_ - name_width - badge_width;
        if (in_second_column_ && !fits) NextLine();
        DrawEllipsized(canvas_, cursor_, name, name_style, name_width - theme.spacing.tight);
        DefineWordAt(view_, {cursor_ - Vec2{0, pitch_ / 2}, cursor_ + Vec2{name_width, pitch_ / 2}},
                     name);
        const Vec2 at = cursor_ + Vec2{name_width, 0};
        if (fits) {
            canvas_.Text(at, value, style);
            if (previous_width > 0)
                canvas_.Text(at + Vec2{width + theme.spacing.small, 0}, previous_text, name_style);
            DrawBadge(badge, cursor_ + Vec2{short_field_width_, 0});
            if (in_second_column_ || !has_two_columns_) return NextLine();
            in_second_column_ = true;
            cursor_.x += short_field_width_ + theme.spacing.large;
            return;
        }
        DrawBadge(badge, cursor_ + Vec2{width_, 0});
        const float available_width = width_ - name_width - badge_width;
        DrawLong(value, FontKind::kSemiBold, value_color, name_width, available_width);
        if (previous_width > 0)
            DrawLong(previous_text, FontKind::kRegular, theme.text_muted, name_width,
                     available_width);
    }
    // Draws wrapped text and advances past it.
    void DrawLong(const std::string& text, FontKind font, Color color, float left,
                  float available) {
        const float size = view_.theme.font_size.small;
        DrawWrappedText(view_, cursor_ + Vec2{left, -size / 2}, text, font, size, color, available);
        cursor_.y += pitch_ + WrappedHeight(view_, text, font, size, available) - size;
    }
    void NextLine() {
        cursor_ = {left_, cursor_.y + pitch_};
        in_second_column_ = false;
    }
    float BadgeWidth(const std::string& badge) {
        if (badge.empty()) return 0;
        const Theme& theme = view_.theme;
        return canvas_.MeasureText(badge, {theme.text_muted, theme.font_size.tiny}).x +
               theme.spacing.medium;
    }
    void DrawBadge(const std::string& badge, Vec2 right_middle) {
        if (badge.empty()) return;
        const Theme& theme = view_.theme;
        const float half = theme.font_size.tiny * 0.7F;
        const Rect pill{right_middle - Vec2{BadgeWidth(badge), half}, right_middle + Vec2{0, half}};
        canvas_.FillRect(pill, half, theme.track_fill);
        canvas_.Text(pill.center(), badge,
                     {theme.text_muted, theme.font_size.tiny, FontKind::kRegular, Align::kCenter});
    }

    const View& view_;
    ImguiCanvas canvas_;
    float top_;
    float width_;
    bool has_two_columns_;
    float short_field_width_;
    float pitch_;  // Line spacing.
    Vec2 cursor_;
    float left_;
    bool in_second_column_ = false;  // The next field goes into the second column.
};

// ---- A server ----

std::string NameOrNone(std::optional<NodeId> id, const Translator& translator) {
    return id ? translator.Server(*id) : translator.Say(_("none"));
}

std::string LogText(const raft::Log& log, const Translator& translator) {
    if (log.empty()) return translator.Say(_("empty"));
    const Placeholders placeholders{{"n", Digits(log.last_index() - log.base().index)},
                                    {"base", Digits(log.base().index)},
                                    {"index", Digits(log.last().index)},
                                    {"term", Digits(log.last().term)}};
    const bool has_one_entry = log.last_index() - log.base().index == 1;
    std::string text =
        translator.Say(has_one_entry ? _("{n} entry") : _("{n} entries"), placeholders);
    if (log.base().index != 0) text += translator.Say(_(" after index {base}"), placeholders);
    return text + translator.Say(_(", last index {index} in term {term}"), placeholders);
}

// Returns the countdown message for a leader's next timer.
MsgId WordsOf(raft::Timer timer) {
    switch (timer) {
        case raft::Timer::kElection:
            return _("election timeout in {length}");
        case raft::Timer::kHeartbeat:
            return _("heartbeat in {length}");
        case raft::Timer::kQuorum:
            return _("quorum check in {length}");
        case raft::Timer::kTransfer:
            return _("transfer times out in {length}");
        case raft::Timer::kLeases:
            return _("leases expire in {length}");
    }
    RAFT_CHECK(false);
}

std::string TimerText(const View& view, const Server& server) {
    const Node& node = server.node();
    const sim::Micros now = view.cluster.now();
    if (node.leading() != nullptr) {
        const auto time_left = server.TimeUntilTimer(now);
        const auto next_timer = node.NextTimer();
        if (!time_left || !next_timer) return view.translator.Say(_("not running"));
        if (server.timer_held()) return view.translator.Say(_("held", "a timer"));
        return view.translator.Say(WordsOf(next_timer->timer),
                                   {{"length", DurationText(*time_left)}});
    }
    if (!node.election_timer_runs()) return view.translator.Say(_("not running"));
    const sim::Micros timeout = node.election_timeout();
    return view.translator.Say(
        server.timer_held() ? _("held at {left} of {all}") : _("{left} left of {all}"),
        {{"left", DurationText(timeout - server.ElectionElapsed(now))},
         {"all", DurationText(timeout)}});
}

std::string ValuesText(const Server& server, const Translator& translator) {
    const std::string text =
        raft::Join(server.state_machine().values(), ", ",
                   [](const auto& pair) { return pair.first + " = " + pair.second; });
    return text.empty() ? translator.Say(_("empty")) : text;
}

std::string DiskText(const Server& server, const Translator& translator) {
    const auto& disk = server.disk();
    const raft::DiskState& durable = disk.durable();
    std::string text =
        translator.Say(_("currentTerm {term}, votedFor {vote}, last index {last}"),
                       {{"term", Digits(durable.hard_state.term)},
                        {"vote", NameOrNone(durable.hard_state.voted_for, translator)},
                        {"last", Digits(durable.log.last_index())}});
    if (disk.has_pending_writes()) {
        text += translator.Count(disk.pending_writes().size(), _("; {n} write pending"),
                                 _("; {n} writes pending"));
    }
    return text;
}

// Lists each follower's nextIndex and snapshot transfer if `shows_next_index` is set, or else its
// matchIndex.
std::string ProgressText(const raft::Leader& leader, const Translator& translator,
                         bool shows_next_index) {
    std::string text;
    for (const raft::Progress& progress : leader.progress) {
        text += (text.empty() ? "" : ", ") + translator.Server(progress.id) + ": " +
                Digits(shows_next_index ? progress.next_index : progress.match_index);
        if (!shows_next_index || progress.state != raft::ProgressState::kSnapshot ||
            !progress.snapshot_sender)
            continue;
        text += translator.Say(_(" snapshot {stored}/{size}"),
                               {{"stored", Digits(progress.snapshot_sender->bytes_stored())},
                                {"size", Digits(progress.snapshot_sender->total_bytes())}});
    }
    return text;
}

std::string ChangeText(const raft::PendingChange& change, const Translator& translator) {
    std::string text =
        translator.Say(_("to ")) +
        translator.Say(raft::explain::ConfigurationText(change.target_configuration()));
    for (const raft::CatchUp& newcomer : change.newcomers()) {
        text += translator.Say(
            newcomer.caught_up ? _(", {server} caught up")
                               : _(", {server} in catch-up round {round}"),
            {{"server", translator.Server(newcomer.server)}, {"round", Digits(newcomer.round)}});
    }
    return text;
}

std::string VotesText(const std::vector<NodeId>& votes, const Translator& translator) {
    return votes.empty() ? translator.Say(_("none yet")) : translator.Servers(votes);
}

// `kPaused` does not occur, since the role comes from `RoleOf`.
MsgId WordsOf(DisplayRole role) {
    switch (role) {
        case DisplayRole::kFollower:
            return _("follower");
        case DisplayRole::kPreCandidate:
            return _("pre-candidate");
        case DisplayRole::kCandidate:
            return _("candidate");
        case DisplayRole::kLeader:
            return _("leader");
        case DisplayRole::kLearner:
            return _("learner");
        case DisplayRole::kPaused:
            return _("follower");
        case DisplayRole::kDown:
            return _("crashed");
        case DisplayRole::kUnknown:
            return _("unknown");
    }
    RAFT_CHECK(false);
}

// Returns a title such as "S3 · paused follower".
std::string TitleOfServer(const View& view, const Server& server) {
    const Translator& translator = view.translator;
    if (RoleOf(server) == DisplayRole::kFollower && IsNonVoter(view.cluster, server))
        return translator.Server(server.id()) + " · " + ServerTitle(view, server);
    const std::string word = translator.Say(WordsOf(RoleOf(server)));
    const bool paused = server.up() && server.paused();
    return translator.Server(server.id()) + " · " +
           (paused ? translator.Say(_("paused {role}"), {{"role", word}}) : word);
}

// Adds the optional fields: snapshot, lease, leadership transfer and membership change.
void AddOptionalFields(const Cluster& cluster, const Server& server, const Translator& translator,
                       Fields& fields) {
    const Node& node = server.node();
    if (const auto& snapshot = node.snapshot()) {
        fields.Add(_("snapshot"),
                   translator.Say(_("through index {index} (term {term}), "),
                                  {{"index", Digits(snapshot->last_included.index)},
                                   {"term", Digits(snapshot->last_included.term)}}) +
                       translator.Count(snapshot->size(), _("{n} byte"), _("{n} bytes")),
                   kDisk);
    }
    if (const auto stored_bytes = node.snapshot_bytes_stored()) {
        fields.Add(_("incoming snapshot"),
                   translator.Count(*stored_bytes, _("{n} byte stored"), _("{n} bytes stored")),
                   kMemory);
    }
    if (const auto time_left = LeaseLeft(cluster, server)) {
        fields.AddTime(_("lease"),
                       translator.Say(_("{length} left"), {{"length", DurationText(*time_left)}}),
                       kMemory);
    }
    const raft::Leader* leader = node.leading();
    if (leader != nullptr && leader->transfer) {
        const std::string target = translator.Server(leader->transfer->target);
        fields.Add(_("leadership transfer"), translator.Say(_("to {server}"), {{"server", target}}),
                   kMemory);
    }
    if (leader != nullptr && leader->pending_change) {
        fields.Add(_("pending change"), ChangeText(*leader->pending_change, translator), kMemory);
    }
}

// Adds the fields for queued inputs, clock drift, disk faults and a scheduled crash.
void AddFaultFields(const Server& server, const Translator& translator, Fields& fields) {
    if (server.queued() > 0) {
        fields.Add(
            _("input queue"),
            translator.Count(server.queued(), _("{n} input waiting"), _("{n} inputs waiting")),
            kMemory);
    }
    if (server.clock().rate() != sim::kRatioOne) {
        fields.Add(_("clock rate"),
                   translator.Say(_("{rate}×"), {{"rate", sim::PrintRate(server.clock().rate())}}));
    }
    for (const std::string& fault : DiskFaultTexts(server.disk(), translator))
        fields.Add(_("disk fault"), fault, kDisk);
    if (server.armed_crash_stage()) {
        fields.Add(_("scheduled crash"),
                   server.armed_crash_tears()
                       ? translator.Say(_("during its next write"))
                       : translator.Say(_("at {stage}"),
                                        {{"stage", NameOf(*server.armed_crash_stage())}}));
    }
}

void AddRecordedFields(const View& view, const Server& server, Fields& fields) {
    const bool knows_log = view.cluster.Knows(Knowledge::kLogs);
    const Node& node = server.node();
    const std::string unknown = view.Say(_("unknown"));
    if (const auto names = view.cluster.real_names(); !names.empty())
        fields.Add(_("name in the trace"), names[SlotOf(view.cluster, server.id())]);
    fields.Add("currentTerm", node.current_term() > 0 ? Digits(node.current_term()) : unknown,
               kDisk);
    fields.Add("votedFor", node.voted_for() ? view.translator.Server(*node.voted_for()) : unknown,
               kDisk);
    fields.Add(_("log"), knows_log ? LogText(node.log(), view.translator) : unknown, kDisk);
    fields.Add("commitIndex", knows_log ? Digits(node.commit_index()) : unknown, kMemory);
    const auto applied = view.cluster.ReportedLastApplied(server.id());
    if (applied) fields.Add("lastApplied", Digits(*applied), kMemory);
}

void AddServerFields(const View& view, const Server& server, Fields& fields) {
    if (!view.cluster.Knows(Knowledge::kInternals)) return AddRecordedFields(view, server, fields);
    const Translator& translator = view.translator;
    const Node& node = server.node();
    fields.Add("currentTerm", Digits(node.current_term()), kDisk);
    fields.Add("votedFor", NameOrNone(node.voted_for(), translator), kDisk);
    fields.Add(_("log"), LogText(node.log(), translator), kDisk);
    fields.Add("commitIndex", Digits(node.commit_index()), kMemory);
    fields.Add("lastApplied", Digits(node.last_applied()), kMemory);
    fields.Add(_("leader"), NameOrNone(node.leader(), translator), kMemory);
    if (const auto* pre_candidate = node.pre_candidate_votes()) {
        fields.Add(_("pre-votes"), VotesText(pre_candidate->granted_by, translator), kMemory);
    }
    if (const auto* candidate = node.candidate_votes()) {
        fields.Add(_("votes"), VotesText(candidate->granted_by, translator), kMemory);
    }
    if (const auto* leader = node.leading()) {
        fields.Add("nextIndex", ProgressText(*leader, translator, true), kMemory);
        fields.Add("matchIndex", ProgressText(*leader, translator, false), kMemory);
    }
    if (server.up()) fields.AddTime(_("timer"), TimerText(view, server), kMemory);
    fields.Add(_("state machine"), ValuesText(server, translator), kMemory);
    const std::string joint_suffix =
        node.configuration().joint() ? translator.Say(_(" (joint)")) : "";
    fields.Add(
        _("configuration"),
        translator.Say(raft::explain::ConfigurationText(node.configuration())) + joint_suffix,
        kDisk);
    AddOptionalFields(view.cluster, server, translator, fields);
    fields.Add(_("on disk"), DiskText(server, translator), kDisk);
    AddFaultFields(server, translator, fields);
}

// ---- Messages, events, entries and links ----

std::string ArrivalText(const View& view, std::optional<sim::Micros> due_at) {
    if (!due_at) return view.translator.Say(_("not scheduled"));
    return view.translator.Say(_("in {length}"),
                               {{"length", DurationText(*due_at - view.cluster.now())}});
}

// `raw_fields`, if not null, is the fields as an imported trace prints them.
void AddRpcFields(const View& view, const raft::Message& message, const std::string* raw_fields,
                  Fields& fields) {
    if (raw_fields != nullptr) fields.Add(_("fields", "of a message"), *raw_fields);
    if (!view.cluster.Knows(Knowledge::kInternals)) return fields.Add("term", Digits(message.term));
    const auto* const append = std::get_if<raft::AppendEntries>(&message.body);
    for (const std::string& field :
         DescribeMessage(view, message, nullptr, sim::MessageFate::kSent).fields) {
        std::string_view value = field;
        const std::string name(raft::TakeUpTo(value, '='));
        if (name != "entries" || append == nullptr) {
            fields.Add(name, std::string(value));
        } else if (append->entries.empty()) {
            fields.Add(name, view.translator.Say(_("none (heartbeat)")));
        } else {
            // Unlike the caption, the tab has room for all entries.
            fields.Add(name, raft::Join(append->entries, "  ", sim::PrintEntry));
        }
    }
}

void AddMessageFields(const View& view, const InFlightMessage& in_flight_message, Fields& fields) {
    const std::string* const raw_fields = view.cluster.RawFieldsOf(in_flight_message.id);
    AddRpcFields(view, in_flight_message.message, raw_fields, fields);
    fields.Add(_("sent"), TimeText(in_flight_message.sent_at));
    if (raw_fields == nullptr) {
        fields.AddTime(_("arrives"), ArrivalText(view, in_flight_message.arrival_time()));
    } else if (in_flight_message.will_be_lost) {
        // Only a loss is certain: a message whose fate the trace omits is also still due.
        fields.Add(_("lost", "the time of a message's loss"), TimeText(in_flight_message.lost_at));
    }
}

void AddEventFields(const View& view, const sim::Event& event, Fields& fields) {
    fields.Add(_("time"), TimeText(event.at));
    if (const auto* const transit = std::get_if<sim::MessageEvent>(&event.body))
        AddRpcFields(view, transit->message, transit->raw_fields.get(), fields);
}

// Says why `server` did not execute the command at `index`; empty unless it has skipped it.
MsgId SkipReason(const Server& server, raft::Index index) {
    const auto verdict = server.WhySkipped(index);
    if (!verdict) return {};
    if (verdict == raft::ApplyVerdict::kSuperseded) return _("skipped: superseded");
    return verdict == raft::ApplyVerdict::kRepeated ? _("skipped: duplicate")
                                                    : _("skipped: session not open");
}

void AddEntryFields(const View& view, const Server& server, Fields& fields) {
    const Translator& translator = view.translator;
    const Node& node = server.node();
    const raft::Index index = view.ui.picture.selected_target.secondary_id;
    const raft::Entry& entry = node.log().At(index);
    fields.Add("term", Digits(entry.term));
    if (!entry.is_bare()) {
        const explain::NamedEntry named{{entry.term, index}, entry};
        fields.Add(_("content", "of an entry"), translator.Say(named.Name()));
    }
    if (const auto* const command = entry.command(); command != nullptr && command->serial != 0) {
        fields.Add(_("client", "of an entry"), raft::PrintClient(command->client));
        fields.Add(_("serial number"), Digits(command->serial));
    }
    std::vector<NodeId> holders;
    for (const Server& other : view.cluster.servers()) {
        const bool has_entry = other.node().log().TermAt(index) == entry.term;
        if (has_entry) holders.push_back(other.id());
    }
    fields.Add(_("stored on"), translator.Servers(holders));
    const auto yes_or_no = [&](bool yes) { return translator.Say(yes ? _("yes") : _("not yet")); };
    fields.Add(_("committed"), yes_or_no(view.cluster.IsCommitted(node.log(), index)));
    fields.Add(_("≤ commitIndex"), yes_or_no(index <= node.commit_index()), kMemory);
    const bool is_durable = index <= node.saved_index();
    fields.Add(_("persisted"), translator.Say(is_durable ? _("yes") : _("being written")), kDisk);
    if (const MsgId skip_reason = SkipReason(server, index); !skip_reason.empty())
        fields.Add(_("result"), translator.Say(skip_reason), kMemory);
}

std::string DirectionText(const View& view, NodeId from, NodeId to) {
    const Translator& translator = view.translator;
    const sim::Network& network = view.cluster.network();
    std::string text = translator.Say(network.IsCut(from, to) ? _("cut") : _("connected"));
    for (const auto& link_setting : network.link_settings()) {
        if (link_setting.from != from || link_setting.to != to) continue;
        if (link_setting.loss_rate) {
            text += translator.Say(_(", loss {share}"),
                                   {{"share", sim::PrintPercent(*link_setting.loss_rate)}});
        }
        if (link_setting.latency) {
            text += translator.Say(_(", latency {range}"),
                                   {{"range", sim::PrintRange(*link_setting.latency)}});
        }
    }
    const auto messages = network.InFlight();
    const auto message_count = std::count_if(
        messages.begin(), messages.end(), [&](const InFlightMessage* in_flight_message) {
            return in_flight_message->message.from == from && in_flight_message->message.to == to;
        });
    return text + translator.Count(static_cast<std::size_t>(message_count), _(", {n} message"),
                                   _(", {n} messages"));
}

void AddLinkFields(const View& view, NodeId a, NodeId b, Fields& fields) {
    const std::string name_a = view.translator.Server(a);
    const std::string name_b = view.translator.Server(b);
    fields.Add(name_a + " → " + name_b, DirectionText(view, a, b));
    fields.Add(name_b + " → " + name_a, DirectionText(view, b, a));
    fields.Add(_("latency"), sim::PrintRange(view.cluster.options().latency));
    fields.Add(_("loss"), sim::PrintPercent(view.cluster.options().loss_rate));
    if (const auto bandwidth = view.cluster.network().BandwidthOf(a, b, view.cluster.options()))
        fields.Add(_("bandwidth"), sim::PrintBandwidth(bandwidth));
}

// ---- The selected item ----

// Returns "" if nothing is selected or the selection no longer exists.
std::string TitleOfSelected(const View& view) {
    const Translator& translator = view.translator;
    const Target& target = view.ui.picture.selected_target;
    if (const Server* server = ServerAt(view.cluster, target)) {
        return TitleOfServer(view, *server);
    }
    if (const InFlightMessage* in_flight_message = FlightAt(view.cluster, target)) {
        return "#" + Digits(in_flight_message->id) + " · " +
               MessageName(translator, in_flight_message->message);
    }
    if (const sim::ClientMessage* message = ClientMessageAt(view.cluster, target))
        return ClientMessageTitle(message->hop);
    if (target.kind == TargetKind::kMessage) {
        return translator.Say(_("#{id} · no longer in flight"),
                              {{"id", Digits(target.id % sim::kClientMessageBase)}});
    }
    if (target.kind == TargetKind::kEvent) {
        const sim::Event* event = view.app_state.recent_events.Find(target.id);
        if (event == nullptr) return "";
        return translator.Say(_("event {id} · {kind}"),
                              {{"id", Digits(event->id)}, {"kind", explain::KindName(*event)}});
    }
    if (const Server* server = HolderOfEntry(view.cluster, target)) {
        return translator.Say(
            _("entry {index} of {server}"),
            {{"index", Digits(target.secondary_id)}, {"server", translator.Server(server->id())}});
    }
    if (!IsLink(view.cluster, target)) return "";
    return translator.Say(_("link {a} – {b}"),
                          {{"a", translator.Server(NodeAt(target.id))},
                           {"b", translator.Server(NodeAt(target.secondary_id))}});
}

void AddFieldsOfSelected(const View& view, Fields& fields) {
    const Target& target = view.ui.picture.selected_target;
    if (const Server* server = ServerAt(view.cluster, target)) {
        AddServerFields(view, *server, fields);
    } else if (const InFlightMessage* in_flight_message = FlightAt(view.cluster, target)) {
        AddMessageFields(view, *in_flight_message, fields);
    } else if (const sim::ClientMessage* message = ClientMessageAt(view.cluster, target)) {
        fields.Add(_("sent"), TimeText(message->sent_at));
        fields.AddTime(_("arrives"), ArrivalText(view, message->arrival_time()));
    } else if (target.kind == TargetKind::kEvent) {
        AddEventFields(view, *view.app_state.recent_events.Find(target.id), fields);
    } else if (const Server* holder = HolderOfEntry(view.cluster, target)) {
        AddEntryFields(view, *holder, fields);
    } else if (IsLink(view.cluster, target)) {
        AddLinkFields(view, NodeAt(target.id), NodeAt(target.secondary_id), fields);
    }
}

// ---- The panel ----

void DrawServerHeader(const View& view, Canvas& canvas, const Rect& rect,
                      const std::string& title) {
    const Theme& theme = view.theme;
    const float y = rect.min.y + kServerPanelHeaderHeight * theme.scale / 2;
    const TextStyle style{theme.accent, theme.font_size.small, FontKind::kSemiBold};
    float x = rect.max.x - theme.spacing.large;
    // Offer to edit the disk of a crashed or paused server.
    const Server* server = ServerAt(view.cluster, view.ui.picture.selected_target);
    const bool stopped = server != nullptr && (!server->up() || server->paused());
    if (stopped && !view.cluster.is_read_only()) {
        const char* text = view.Say(_("Edit…"));
        x -= canvas.MeasureText(text, style).x;
        if (TextLink(view, "###edit-disk", text, {x, y}, style).clicked)
            view.PostIntent(EditDisk{static_cast<Slot>(view.ui.picture.selected_target.id)});
        x -= theme.spacing.large;
    }
    DrawEllipsized(canvas, {rect.min.x + theme.spacing.large, y}, title,
                   {theme.text, theme.font_size.large, FontKind::kSemiBold},
                   x - rect.min.x - theme.spacing.large);
}

// Places the "why?" card at the bottom. In a low panel it takes priority over the fields.
Rect WhyPlace(const Theme& theme, const Rect& rect, float wanted_height, bool has_no_selection) {
    const float margin = theme.spacing.medium;
    const float header_height =
        (has_no_selection ? 2 * kServerPanelRowHeight : kServerPanelHeaderHeight) * theme.scale +
        margin + theme.spacing.tight;
    const float max_height = std::max(rect.height() - header_height, 1.0F);
    float height = std::min(wanted_height, has_no_selection ? max_height : rect.height() * 0.55F);
    if (max_height - height < kServerPanelRowsMin * kServerPanelRowHeight * theme.scale) {
        height = std::min(wanted_height, max_height);
    }
    return {{rect.min.x + margin, rect.max.y - margin - height},
            {rect.max.x - margin, rect.max.y - margin}};
}

void DrawServerFields(const View& view, const Rect& body) {
    BeginPanel("###fields", body, view.theme.panel_fill, true);
    Fields fields{view.translator};
    AddFieldsOfSelected(view, fields);
    Fields earlier_fields{view.translator};
    if (const sim::Cluster* const earlier = view.app_state.earlier_cluster) {
        AddFieldsOfSelected(
            {view, *earlier, view.app_state, view.translator, view.ui, view.intents},
            earlier_fields);
    }
    FieldColumns(view, body).Draw(fields, earlier_fields);
    EndPanel();
}

// Draws the prompt for an empty selection and, if `with_buttons` is set, a button for each server.
void DrawNoSelection(const View& view, const Rect& rect, bool with_buttons) {
    const Theme& theme = view.theme;
    TextColumn column{view, rect.min + Vec2{theme.spacing.large, theme.spacing.medium},
                      rect.width() - 2 * theme.spacing.large, theme.spacing.medium};
    column.AddMutedParagraph(view.Say(
        view.shows_controls ? _("Select a server, message, link or log entry to see its state.")
                            : _("Nothing is selected.")));
    const Vec2 size = Vec2{view.ui.settings.uses_classroom_names ? 76.0F : 46.0F, 32} * theme.scale;
    Vec2 at = column.cursor;
    for (Slot slot = 0; with_buttons && slot < view.cluster.servers().size(); ++slot) {
        if (at.x + size.x > rect.max.x) at = {column.cursor.x, at.y + size.y + theme.spacing.small};
        if (at.y + size.y > rect.max.y) break;
        ImGui::PushID(static_cast<int>(slot));
        if (TextButton(view, "###pick", view.translator.Server(NodeAt(slot)), {at, at + size})) {
            view.PostIntent(Select{{TargetKind::kServer, slot, 0}});
        }
        ImGui::PopID();
        at.x += size.x + theme.spacing.small;
    }
}

// ---- Hover tooltips ----

std::vector<std::string> TooltipFor(const View& view, const InFlightMessage& in_flight_message) {
    const Translator& translator = view.translator;
    std::vector<std::string> lines{
        MessageName(translator, in_flight_message.message),
        "#" + Digits(in_flight_message.id) + " · " +
            translator.Say(kTermNumber, {{"term", Digits(in_flight_message.message.term)}})};
    if (const auto* const raw_fields = view.cluster.RawFieldsOf(in_flight_message.id))
        lines.push_back(*raw_fields);
    if (!view.cluster.Knows(Knowledge::kInternals)) return lines;
    for (const raft::LocalizedText& line : explain::ParaphraseMessage(in_flight_message.message)) {
        lines.push_back(translator.Say(line));
    }
    const auto due = in_flight_message.arrival_time();
    const std::string time_left_text = due ? DurationText(*due - view.cluster.now()) : "";
    lines.push_back(in_flight_message.held ? translator.Say(_("held until you release it"))
                    : !due
                        ? translator.Say(_("waiting to be delivered by hand"))
                        : translator.Say(_("arrives in {length}"), {{"length", time_left_text}}));
    return lines;
}

std::vector<std::string> TooltipFor(const View& view, const Server& server) {
    const Translator& translator = view.translator;
    const Node& node = server.node();
    if (const auto names = view.cluster.real_names(); !names.empty()) {
        return {translator.Server(server.id()) + " · " + names[SlotOf(view.cluster, server.id())]};
    }
    const auto vote = node.voted_for();
    std::vector<std::string> lines{
        translator.Server(server.id()) + " · " + ServerTitle(view, server),
        translator.Say(
            vote ? _("term {term}, voted for {server}") : _("term {term}, has not voted"),
            {{"term", Digits(node.current_term())},
             {"server", vote ? translator.Server(*vote) : ""}}),
        translator.Say(_("last index {index} in term {term}, commitIndex {commit}"),
                       {{"index", Digits(node.log().last().index)},
                        {"term", Digits(node.log().last().term)},
                        {"commit", Digits(node.commit_index())}})};
    if (!server.up()) lines.push_back(translator.Say(_("only its persistent state survives")));
    return lines;
}

std::vector<std::string> LinkTooltip(const View& view, NodeId a, NodeId b) {
    const Translator& translator = view.translator;
    const Placeholders endpoints{{"a", translator.Server(a)}, {"b", translator.Server(b)}};
    const Placeholders reversed_endpoints{{"a", translator.Server(b)}, {"b", translator.Server(a)}};
    const bool cut_a_to_b = view.cluster.network().IsCut(a, b);
    const bool cut_b_to_a = view.cluster.network().IsCut(b, a);
    return {
        translator.Say(_("Link {a} – {b}"), endpoints),
        cut_a_to_b && cut_b_to_a ? translator.Say(_("cut in both directions"))
        : cut_a_to_b || cut_b_to_a
            ? translator.Say(_("cut from {a} to {b}"), cut_a_to_b ? endpoints : reversed_endpoints)
            : translator.Say(_("connected; click for actions, or drag across it to cut it"))};
}

std::vector<std::string> EntryTooltip(const View& view, const Node& node, raft::Index index) {
    const Translator& translator = view.translator;
    const raft::Entry& entry = node.log().At(index);
    std::vector<std::string> lines{
        translator.Say(_("Entry {index} of {server}"),
                       {{"index", Digits(index)}, {"server", translator.Server(node.id())}}),
        (entry.is_bare() ? "" : sim::PrintEntryContent(entry) + translator.Say(_(", "))) +
            translator.Say(kTermNumber, {{"term", Digits(entry.term)}}),
        translator.Say(index <= node.commit_index() ? _("committed")
                       : view.cluster.IsCommitted(node.log(), index)
                           ? _("committed, but {server} does not know it yet")
                           : _("not committed"),
                       {{"server", translator.Server(node.id())}})};
    if (const MsgId skip_reason = SkipReason(view.cluster.server(node.id()), index);
        !skip_reason.empty())
        lines.push_back(translator.Say(skip_reason));
    return lines;
}

}  // namespace

void DrawServerPanel(const View& view, const Rect& rect) {
    const Theme& theme = view.theme;
    BeginPanel("###server-panel", rect, theme.panel_fill);
    ImguiCanvas canvas = WindowCanvas(view);
    const std::string title = TitleOfSelected(view);
    float bottom = rect.max.y - theme.spacing.small;
    const float why_height = WhyHeight(view, rect.width() - 2 * theme.spacing.medium);
    if (why_height > 0) {
        const Rect box = WhyPlace(theme, rect, why_height, title.empty());
        DrawWhy(view, box);
        bottom = box.min.y - theme.spacing.small;
    }
    if (title.empty()) {
        if (view.figure_panel != nullptr)
            view.report->fit_error = _("the server view needs a selection, such as --select S3");
        DrawNoSelection(view, rect, why_height == 0);
        return EndPanel();
    }
    DrawServerHeader(view, canvas, rect, title);
    const Rect body{{rect.min.x, rect.min.y + kServerPanelHeaderHeight * theme.scale},
                    {rect.max.x - 2, bottom}};
    if (body.height() >= kServerPanelRowHeight * theme.scale) DrawServerFields(view, body);
    EndPanel();
}

void DrawHoverTooltip(const View& view, const Target& hovered_before) {
    const UiState& ui = view.ui;
    const Target& target = ui.picture.hovered_target;
    // Skip items that the pointer only passes over, and lessons, which have their own text.
    if (ui.picture.cut_drag || target != hovered_before || view.InLessonOrSlide()) return;
    if (const Server* server = ServerAt(view.cluster, target)) {
        DrawTooltip(view, TooltipFor(view, *server));
    } else if (const InFlightMessage* in_flight_message = FlightAt(view.cluster, target)) {
        DrawTooltip(view, TooltipFor(view, *in_flight_message));
    } else if (const sim::ClientMessage* message = ClientMessageAt(view.cluster, target)) {
        DrawTooltip(view, std::vector{ClientMessageTitle(message->hop)});
    } else if (const Server* holder = HolderOfEntry(view.cluster, target)) {
        DrawTooltip(view, EntryTooltip(view, holder->node(), target.secondary_id));
    } else if (IsLink(view.cluster, target)) {
        DrawTooltip(view, LinkTooltip(view, NodeAt(target.id), NodeAt(target.secondary_id)));
    }
}

}  // namespace render::views
