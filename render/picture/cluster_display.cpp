// Maps cluster state to displayed roles, hues and log cell labels.

#include "render/picture/cluster_display.h"

#include <algorithm>
#include <tuple>
#include <variant>

#include "raft/base/text.h"
#include "raft/protocol/configuration.h"
#include "raft/sim/cluster/diagnosis.h"
#include "raft/sim/cluster/goal.h"
#include "raft/sim/cluster/print.h"
#include "render/picture/annotations.h"
#include "render/picture/log_row.h"

namespace render::views {

namespace {

std::string KindLabel(const raft::Entry& entry, const Translator& translator) {
    if (entry.open_session() != nullptr)
        return translator.Say(_("session", "a log entry that opens a session, in a narrow cell"));
    const raft::Configuration* const configuration = entry.configuration();
    if (configuration == nullptr) return "";
    if (!configuration->joint() && !configuration->learners.empty())
        return translator.Say(_("learner"));
    return translator.Say(configuration->joint()
                              ? _("joint", "a configuration entry, in a narrow cell")
                              : _("config", "a configuration entry, in a narrow cell"));
}

// Returns a short label for a log cell: "x=1", "no-op" or "{S1 S2 S3}".
std::string Label(const raft::Entry& entry, const Translator& translator) {
    if (entry.is_noop()) return translator.Say(_("no-op"));
    if (const auto* label = entry.label()) return label->text;
    if (const auto* session = entry.open_session()) {
        return translator.Say(_("session {client}", "a log entry that opens a session"),
                              {{"client", raft::PrintClient(session->client)}});
    }
    if (const auto* configuration = entry.configuration())
        return translator.Say(raft::sim::ConfigurationText(*configuration));
    return raft::sim::PrintEntryContent(entry);
}

}  // namespace

std::size_t HueOf(raft::Term term) {
    return term == 0 ? kNoTermHue : static_cast<std::size_t>(term - 1);
}

raft::Term ColorTermOf(const View& view, raft::Term term) {
    return view.Shows(raft::sim::ScreenPart::kTerms) ? term : 1;
}

Slot SlotOf(const raft::sim::Cluster& cluster, raft::NodeId id) {
    return cluster.Has(id) ? static_cast<Slot>(raft::Number(id) - 1) : kNonServerSlot;
}

DisplayRole RoleOf(const raft::sim::Server& server) {
    if (!server.up()) return DisplayRole::kDown;
    if (!server.is_state_known()) return DisplayRole::kUnknown;
    const raft::Node& node = server.node();
    if (node.role() == raft::Role::kLeader) return DisplayRole::kLeader;
    if (node.role() == raft::Role::kCandidate) return DisplayRole::kCandidate;
    if (node.role() == raft::Role::kPreCandidate) return DisplayRole::kPreCandidate;
    const auto& configuration = node.configuration();
    const bool is_learner =
        configuration.IsLearner(server.id()) && !configuration.IsVoter(server.id());
    return is_learner ? DisplayRole::kLearner : DisplayRole::kFollower;
}

DisplayRole DisplayRoleOf(const raft::sim::Server& server) {
    return server.up() && server.paused() ? DisplayRole::kPaused : RoleOf(server);
}

static MsgId TitleOf(DisplayRole role) {
    switch (role) {
        case DisplayRole::kFollower:
            return _("Follower");
        case DisplayRole::kPreCandidate:
            return _("Pre-candidate");
        case DisplayRole::kCandidate:
            return _("Candidate");
        case DisplayRole::kLeader:
            return _("Leader");
        case DisplayRole::kLearner:
            return _("Learner");
        case DisplayRole::kPaused:
            return _("Paused");
        case DisplayRole::kDown:
            return _("Crashed");
        case DisplayRole::kUnknown:
            return _("Unknown");
    }
    RAFT_CHECK(false);
}

bool IsNonVoter(const raft::sim::Cluster& cluster, const raft::sim::Server& server) {
    const DisplayRole role = RoleOf(server);
    if (role != DisplayRole::kFollower) return role == DisplayRole::kLearner;
    return cluster.Knows(Knowledge::kInternals) &&
           !server.node().configuration().IsVoter(server.id()) &&
           !raft::sim::CommittedMembers(cluster).IsVoter(server.id());
}

bool IsTitledNonMember(const raft::sim::Cluster& cluster, const raft::sim::Server& server) {
    const auto leader = cluster.leader();
    return DisplayRoleOf(server) == DisplayRole::kFollower && IsNonVoter(cluster, server) &&
           !raft::sim::CommittedMembers(cluster).IsLearner(server.id()) &&
           !(leader && cluster.server(*leader).node().configuration().IsMember(server.id()));
}

std::string ServerTitle(const View& view, const raft::sim::Server& server) {
    const DisplayRole role = DisplayRoleOf(server);
    if (role != DisplayRole::kFollower || !IsNonVoter(view.cluster, server))
        return RoleTitle(role, view.translator);
    // The entry that adds a learner can be committed before that server has it.
    if (raft::sim::CommittedMembers(view.cluster).IsLearner(server.id()))
        return RoleTitle(DisplayRole::kLearner, view.translator);
    return view.Say(IsTitledNonMember(view.cluster, server) ? _("Non-member") : _("Joining"));
}

std::vector<std::size_t> PartitionSidesOf(const raft::sim::Cluster& cluster) {
    return raft::sim::PartitionSides(cluster.simulation());
}

PartitionSide SideOf(const raft::sim::Cluster& cluster, const std::vector<std::size_t>& sides,
                     std::size_t side) {
    std::vector<raft::NodeId> ids;
    for (Slot slot = 0; slot < sides.size(); ++slot) {
        if (sides[slot] == side) ids.push_back(NodeAt(slot));
    }
    const raft::NodeId representative = std::ranges::max(ids, {}, [&](raft::NodeId id) {
        const raft::sim::Server& server = cluster.server(id);
        return std::tuple(server.up(), RoleOf(server) == DisplayRole::kLeader,
                          RoleOf(server) == DisplayRole::kCandidate, server.node().log().last());
    });
    const raft::sim::Simulation& sim = cluster.simulation();
    const raft::sim::Server* const server = &cluster.server(representative);
    const raft::Configuration& configuration = server->node().configuration();
    for (const raft::NodeId id : ids) {
        const auto is_connected = [&](raft::NodeId other) { return AreConnected(sim, id, other); };
        if (!configuration.voters.empty() && MajoritySatisfies(sim, representative, is_connected))
            return {server, id, true};
    }
    return {server, std::ranges::max(ids, {}, [&](raft::NodeId id) {
                return std::ranges::count_if(ids, [&](raft::NodeId other) {
                    return configuration.IsVoter(other) && AreConnected(sim, id, other);
                });
            })};
}

bool IsStaleLeader(const View& view, const raft::sim::Server& server) {
    if (RoleOf(server) != DisplayRole::kLeader || !view.style.shows_majorities) return false;
    const raft::Node& latest = view.cluster.server(*view.cluster.leader()).node();
    return server.node().current_term() < latest.current_term();
}

bool IsUnrankedLeader(const View& view, const raft::sim::Server& server) {
    if (RoleOf(server) != DisplayRole::kLeader || view.style.shows_majorities ||
        !view.cluster.Knows(Knowledge::kInternals))
        return false;
    return std::ranges::any_of(view.cluster.servers(), [&](const raft::sim::Server& other) {
        return RoleOf(other) == DisplayRole::kLeader &&
               other.node().current_term() != server.node().current_term();
    });
}

std::optional<Micros> LeaseLeft(const raft::sim::Cluster& cluster,
                                const raft::sim::Server& server) {
    const std::optional<Micros> left_at_last_tick = server.node().LeaseLeft();
    if (!server.up() || !left_at_last_tick) return std::nullopt;
    // The node's clock advances only when it gets an input.
    const Micros time_left = *left_at_last_tick - server.TimeSinceLastTick(cluster.now());
    return time_left > 0 ? std::optional(time_left) : std::nullopt;
}

std::string TermNumber(const View& view, raft::Term term) {
    return term == 0 && !view.cluster.Knows(Knowledge::kInternals) ? "?" : std::to_string(term);
}

// Draws `text` in place of a view.
static void DrawPlaceholder(const View& view, const char* id, const Rect& area, const MsgId& text) {
    const Theme& theme = view.theme;
    const Rect bounds = area.Inset(theme.spacing.large);
    BeginPanel(id, area, theme.panel_fill);
    DrawWrappedText(view, bounds.min, view.Say(text), FontKind::kRegular, theme.font_size.body,
                    theme.text_muted, bounds.width());
    EndPanel();
}

bool DrawNotRecorded(const View& view, const Rect& area, Knowledge needed) {
    if (view.cluster.Knows(needed)) return false;
    const MsgId explanation = _("The imported trace does not contain the data for this view.");
    if (view.report != nullptr) view.report->fit_error = explanation;
    DrawPlaceholder(view, "###not-recorded", area, explanation);
    return true;
}

void DrawHiddenByQuestion(const View& view, const char* id, const Rect& area) {
    DrawPlaceholder(view, id, area, _("Hidden, because it would answer the question."));
}

std::string RoleTitle(DisplayRole role, const Translator& translator) {
    return translator.Say(TitleOf(role));
}

MsgId StatusTitle(raft::sim::RequestStatus status) {
    switch (status) {
        case raft::sim::RequestStatus::kWaiting:
            return MsgId();
        case raft::sim::RequestStatus::kDone:
            return _("acknowledged");
        case raft::sim::RequestStatus::kRefused:
            return _("rejected");
        case raft::sim::RequestStatus::kLost:
            return _("overwritten", "a request's log entry");
        case raft::sim::RequestStatus::kFailed:
            return _("outcome unknown");
        case raft::sim::RequestStatus::kExpired:
            return _("session expired");
        case raft::sim::RequestStatus::kSuperseded:
            return _("superseded");
    }
    RAFT_CHECK(false);
}

raft::VoteResponse AnswerOf(const raft::Node& server, raft::NodeId id) {
    if (const auto* leader = server.leading()) {
        const raft::Index last_index = server.log().last_index();
        const raft::Progress* const progress = leader->ProgressOf(id);
        const bool has_last_entry =
            id == server.id() ? server.saved_index() >= last_index
                              : progress != nullptr && progress->match_index >= last_index;
        return has_last_entry ? raft::VoteResponse::kYes : raft::VoteResponse::kNone;
    }
    // A candidate has voted for itself at once, although it counts that vote only when it is
    // durable.
    if (const auto* votes = server.candidate_votes())
        return id == server.id() ? raft::VoteResponse::kYes : votes->ResponseOf(id);
    return server.pre_candidate_votes() != nullptr ? server.pre_candidate_votes()->ResponseOf(id)
                                                   : raft::VoteResponse::kNone;
}

const raft::sim::Server* ServerAt(const raft::sim::Cluster& cluster, const Target& target) {
    if (target.kind != TargetKind::kServer) return nullptr;
    if (target.id >= cluster.servers().size()) return nullptr;
    return &cluster.servers()[target.id];
}

const raft::sim::ClientMessage* ClientMessageAt(const raft::sim::Cluster& cluster,
                                                const Target& target) {
    if (target.kind != TargetKind::kMessage) return nullptr;
    const raft::sim::Clients& clients = cluster.simulation().clients;
    const auto slots = clients.Select({.id = target.id});
    return slots.empty() ? nullptr : &clients.message(slots.front());
}

bool IsPictured(const raft::sim::ClientMessage& message) {
    const bool ends_connection =
        message.content.status == raft::sim::RequestStatus::kFailed && !message.content.leader_hint;
    return message.id != 0 && (message.held || !ends_connection);
}

std::string ClientMessageTitle(const raft::sim::ClientHop& hop) {
    return std::string(raft::sim::kClientMessageNames[static_cast<std::size_t>(hop.type)]) + " " +
           raft::sim::PrintEnd(hop.from, hop.client) + " → " +
           raft::sim::PrintEnd(hop.to, hop.client);
}

std::string Abbreviated(std::string text) {
    constexpr std::size_t kBytesMax = 18;
    if (text.size() <= kBytesMax) return text;
    return std::string(raft::TruncateUtf8(text, kBytesMax - 1)) + "…";
}

std::string StateMachineText(const raft::StateMachine& machine) {
    constexpr std::size_t kLengthMax = 14;
    std::string text;
    for (const auto& [key, value] : machine.values()) {
        const std::string item = Abbreviated(key + "=" + value);
        if (!text.empty() && text.size() + item.size() >= kLengthMax) return text + " …";
        text += (text.empty() ? "" : " ") + item;
    }
    return text;
}

std::string StateMachineText(const View& view, const raft::sim::Server& server) {
    if (!server.up()) return view.translator.Say(_("lost", "a crashed server's state machine"));
    const std::string values = StateMachineText(server.state_machine());
    return values.empty() ? view.translator.Say(_("empty")) : values;
}

std::string SerialSuffix(const View& view, std::uint64_t serial) {
    const bool is_shown = serial > 0 && view.Shows(raft::sim::ScreenPart::kSessions);
    return is_shown ? " #" + std::to_string(serial) : "";
}

EntryCell CellOf(const View& view, const raft::Entry& entry) {
    const std::uint64_t serial = entry.command() != nullptr ? entry.command()->serial : 0;
    const bool is_bare = entry.is_noop() && view.Shows(raft::sim::ScreenPart::kTerms) &&
                         std::ranges::binary_search(SettingsOf(view).bare_terms, entry.term);
    return {.term = entry.term,
            .label = is_bare ? "" : Label(entry, view.translator) + SerialSuffix(view, serial),
            .short_label = is_bare ? "" : KindLabel(entry, view.translator),
            .is_configuration = entry.configuration() != nullptr,
            .shows_term = view.Shows(raft::sim::ScreenPart::kTerms),
            .has_outline = !HidesCommitment(view)};
}

EntryCell CellOf(const View& view, const raft::Node& node, raft::Index index) {
    const raft::sim::Server& server = view.cluster.server(node.id());
    EntryCell cell = CellOf(view, node.log().At(index));
    cell.is_known_committed = index <= node.commit_index();
    const bool is_saved = index <= node.saved_index();
    cell.is_durable = is_saved || !view.style.shows_disk_writes;
    cell.was_skipped = server.WhySkipped(index).has_value();
    cell.is_damaged =
        is_saved && std::ranges::binary_search(server.disk().damaged_indexes(), index);
    return cell;
}

std::vector<std::string> DiskFaultTexts(const raft::sim::Disk& disk, const Translator& translator) {
    using enum raft::sim::DiskFault;
    std::vector<std::string> texts;
    if (disk.condition() == kWriteError) texts.push_back(translator.Say(_("Next write fails")));
    if (disk.condition() == kFull) texts.push_back(translator.Say(_("Disk full")));
    if (disk.condition() == kHung) texts.push_back(translator.Say(_("Disk hung")));
    if (disk.has_torn_write()) texts.push_back(translator.Say(_("Torn write")));
    if (disk.lacks_snapshot()) texts.push_back(translator.Say(_("Snapshot missing")));
    if (!disk.damaged_indexes().empty()) {
        texts.push_back(
            translator.Say(_("Entry {index} damaged"),
                           {{"index", std::to_string(disk.damaged_indexes().front())}}));
    }
    return texts;
}

PropertyStatement PropertyStatementOf(raft::Property property) {
    using raft::Property;
    switch (property) {
        case Property::kElectionSafety:
            return {_("No term has more than one elected leader."), "§5.2"};
        case Property::kLeaderAppendOnly:
            return {_("A leader only adds entries to its log; it never removes or replaces any."),
                    "§5.3"};
        case Property::kLogMatching:
            return {_("If two logs have an entry with the same index and term, they are identical "
                      "up to that entry."),
                    "§5.3"};
        case Property::kLeaderCompleteness:
            return {_("An entry that is committed in one term is in the log of every leader of a "
                      "later term."),
                    "§5.4"};
        case Property::kStateMachineSafety:
            return {_("No two servers apply different entries at the same index."), "§5.4.3"};
        case Property::kLinearizability:
            return {_("To its clients, the cluster behaves like a single machine: each operation "
                      "takes effect once, at some point between its request and its response."),
                    "§8"};
        case Property::kConfigurationInvariant:
            return {_("A server uses the latest configuration in its log (or, with "
                      "config-when-applied, the latest applied one), and a snapshot has the "
                      "configuration that is committed as of its last entry."),
                    "§6, §7"};
    }
    RAFT_CHECK(false);
}

StatusLook LookOf(const Theme& theme, Tone tone) {
    if (tone == Tone::kGood) return {Icon::kCheck, theme.success, theme.success_soft};
    if (tone == Tone::kPlain) return {Icon::kQuestion, theme.text_muted, theme.track_fill};
    return {Icon::kWarning, theme.alarm, theme.alarm_soft};
}

}  // namespace render::views
