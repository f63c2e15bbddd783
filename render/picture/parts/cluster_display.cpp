// Maps cluster state to displayed roles, hues and log cell labels.

#include "render/picture/parts/cluster_display.h"

#include <algorithm>
#include <cctype>
#include <tuple>
#include <variant>

#include "raft/base/text.h"
#include "raft/protocol/configuration.h"
#include "raft/sim/monitors/diagnosis.h"
#include "raft/sim/monitors/goal.h"
#include "raft/sim/types/print.h"
#include "render/picture/parts/annotations.h"
#include "render/picture/parts/log_row.h"

namespace render::views {

namespace {

// Returns "S1–S3,S5". Servers with custom names are listed one by one.
std::string ServerRanges(const PictureView& view, const std::vector<raft::NodeId>& ids) {
    std::string text;
    for (std::size_t first = 0; first < ids.size(); ++first) {
        const std::string name = ShortName(view, ids[first]);
        text += (text.empty() ? "" : ",") + name;
        std::size_t last = first;
        while (last + 1 < ids.size() && raft::Number(ids[last + 1]) == raft::Number(ids[last]) + 1)
            ++last;
        if (last < first + 2 || name != raft::PrintServer(ids[first])) continue;
        text += "–" + ShortName(view, ids[last]);
        first = last;
    }
    return text;
}

// Limits the searches for an earlier configuration, which run in every frame.
constexpr raft::Index kConfigurationScanMax = 200;

// Returns whether a later change is known to replace the voters of `configuration`. Of the logs
// that have it, the one with the latest change decides, so that an entry has the same name on every
// server and in every message.
bool IsOldConfiguration(const PictureView& view, const raft::Configuration& configuration) {
    raft::Index deciding_index = 0;
    bool is_old = false;
    for (const raft::sim::Server& server : view.cluster.servers()) {
        const raft::Node& node = server.node();
        const raft::Index latest = node.configuration_index();
        if (latest <= deciding_index) continue;
        for (raft::Index i = latest; i > 0 && latest - i < kConfigurationScanMax; --i) {
            if (node.ConfigurationAsOf(i) != configuration) continue;
            deciding_index = latest;
            is_old = node.ConfigurationAsOf(latest).voters != configuration.voters;
            break;
        }
    }
    return is_old;
}

// Names a configuration entry as the paper does (§6), unless it `is_for_learners` alone.
void NameConfiguration(const PictureView& view, const raft::Configuration& configuration,
                       bool is_for_learners, EntryCell& cell) {
    if (configuration.joint()) {
        cell.label = "C_old,new";
        cell.short_label = view.Say(_("joint", "a configuration entry, in a narrow cell"));
        return;
    }
    const std::string voters = ServerRanges(view, configuration.voters);
    if (is_for_learners) {
        cell.short_label = view.Say(_("learner"));
        cell.label = cell.short_label + " " + ServerRanges(view, configuration.learners);
        // A lesson has wide cells, and its text refers to the voters.
        if (view.style.stretches_entries && !view.style.has_large_entries)
            cell.label = voters + " + " + cell.label;
        return;
    }
    // After a few single-server changes, the old configurations would all be called C_old.
    if (view.cluster.options().node.membership_method != raft::Membership::kJoint) {
        cell.short_label = voters;
        cell.label = raft::PrintSet(configuration.voters);
        return;
    }
    cell.short_label = IsOldConfiguration(view, configuration) ? "C_old" : "C_new";
    cell.label = cell.short_label + " " + voters;
}

// Returns whether the configuration entry at `index` is known to change the voters.
bool ChangesVoters(const raft::Node& node, raft::Index index) {
    const raft::Configuration& previous = node.ConfigurationAsOf(index - 1);
    if (previous.voters.empty()) return false;  // A spare server starts without a configuration.
    return previous.joint() || previous.voters != node.log().At(index).configuration()->voters;
}

// Returns a short label for a log cell: "x=1" or "no-op".
std::string Label(const raft::Entry& entry, const Translator& translator) {
    if (entry.is_noop()) return translator.Say(_("no-op"));
    if (const auto* label = entry.label()) return label->text;
    if (const auto* session = entry.open_session()) {
        return translator.Say(_("session {client}", "a log entry that opens a session"),
                              {{"client", raft::PrintClient(session->client)}});
    }
    return raft::sim::PrintEntryContent(entry);
}

}  // namespace

std::size_t HueOf(raft::Term term) {
    return term == 0 ? kNoTermHue : static_cast<std::size_t>(term - 1);
}

raft::Term ColorTermOf(const PictureView& view, raft::Term term) {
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
    return !server.node().configuration().IsVoter(server.id()) &&
           !raft::sim::CommittedMembers(cluster).IsVoter(server.id());
}

bool IsTitledNonMember(const raft::sim::Cluster& cluster, const raft::sim::Server& server) {
    const auto leader = cluster.leader();
    return DisplayRoleOf(server) == DisplayRole::kFollower && IsNonVoter(cluster, server) &&
           !raft::sim::CommittedMembers(cluster).IsLearner(server.id()) &&
           !(leader && cluster.server(*leader).node().configuration().IsMember(server.id()));
}

std::string ServerTitle(const raft::sim::Cluster& cluster, const raft::sim::Server& server,
                        const Translator& translator) {
    const DisplayRole role = DisplayRoleOf(server);
    if (role != DisplayRole::kFollower || !IsNonVoter(cluster, server))
        return RoleTitle(role, translator);
    // The entry that adds a learner can be committed before that server has it.
    if (raft::sim::CommittedMembers(cluster).IsLearner(server.id()))
        return RoleTitle(DisplayRole::kLearner, translator);
    return translator.Say(IsTitledNonMember(cluster, server) ? _("Non-member") : _("Joining"));
}

std::string ServerTitle(const PictureView& view, const raft::sim::Server& server) {
    return ServerTitle(view.cluster, server, view.translator);
}

std::string RoleLabel(const PictureView& view, const raft::sim::Server& server) {
    if (!server.up()) return view.Say(_("down", "a server's role"));
    std::string title = ServerTitle(view, server);
    if (DisplayRoleOf(server) == DisplayRole::kFollower && !IsNonVoter(view.cluster, server)) {
        // A removed server may never learn of its removal.
        if (std::ranges::count(OutsidersOf(view), SlotOf(view.cluster, server.id())) == 0)
            return "";
        title = view.Say(_("Non-member"));
    }
    if (title[0] >= 'A' && title[0] <= 'Z') title[0] = static_cast<char>(title[0] - 'A' + 'a');
    return title;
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

bool IsSuperseded(const raft::sim::Cluster& cluster, const raft::Node& leader) {
    const std::vector<raft::NodeId>& voters = leader.configuration().voters;
    const auto higher_term_count = std::ranges::count_if(voters, [&](raft::NodeId id) {
        return cluster.Has(id) && cluster.server(id).node().current_term() > leader.current_term();
    });
    return static_cast<std::size_t>(higher_term_count) >= raft::MajorityOf(voters.size());
}

bool IsStaleLeader(const PictureView& view, const raft::sim::Server& server) {
    if (RoleOf(server) != DisplayRole::kLeader || !view.style.shows_stale_leaders) return false;
    const raft::Node& latest = view.cluster.server(*view.cluster.leader()).node();
    // It stays stale when its successor crashes.
    return server.node().current_term() < latest.current_term() ||
           IsSuperseded(view.cluster, server.node());
}

const raft::sim::Server* ServerBeforeStep(const PictureView& view, raft::NodeId id) {
    const raft::sim::Cluster* const earlier = view.style.earlier_cluster;
    return earlier != nullptr && earlier->Has(id) ? &earlier->server(id) : nullptr;
}

bool ExampleShows(const PictureView& view, raft::sim::ScreenPart part) {
    return std::ranges::count(view.subject.example_parts, part) > 0;
}

Micros LifetimeOfMark(const PictureView& view, Micros simulated, Micros real) {
    return std::max(simulated,
                    static_cast<Micros>(static_cast<double>(real) * view.subject.fixed_speed));
}

std::optional<Micros> FinishedDuration(const PictureView& view) {
    if (view.style.is_still || view.subject.is_staged) return std::nullopt;
    return LifetimeOfMark(view, 250 * raft::kMillisecond, 5 * raft::kSecond);
}

std::string ShortName(const PictureView& view, raft::NodeId id) {
    constexpr std::size_t kWholeNameBytesMax = 3;
    std::string name = view.translator.Server(id);
    if (name.size() <= kWholeNameBytesMax) return name;
    const std::string_view initial = raft::FirstUtf8Char(name).bytes;
    const bool is_shared = std::ranges::any_of(view.cluster.servers(), [&](const auto& other) {
        return other.id() != id && view.translator.Server(other.id()).starts_with(initial);
    });
    if (!is_shared) return std::string(initial);
    // Such names differ at their ends, like "follower A" and "node2".
    const bool is_end_shared = std::ranges::any_of(view.cluster.servers(), [&](const auto& other) {
        const std::string other_name = view.translator.Server(other.id());
        return other.id() != id && other_name.starts_with(initial) &&
               other_name.ends_with(name.back());
    });
    const bool is_alphanumeric = std::isalnum(static_cast<unsigned char>(name.back())) != 0;
    return is_alphanumeric && !is_end_shared ? std::string(initial) + name.back()
                                             : raft::PrintServer(id);
}

std::optional<Micros> LeaseLeft(const raft::sim::Cluster& cluster,
                                const raft::sim::Server& server) {
    const std::optional<Micros> left_at_last_tick = server.node().LeaseLeft();
    if (!server.up() || !left_at_last_tick) return std::nullopt;
    // The node's clock advances only when it gets an input.
    const Micros time_left = *left_at_last_tick - server.TimeSinceLastTick(cluster.now());
    return time_left > 0 ? std::optional(time_left) : std::nullopt;
}

std::string TermNumber(const PictureView& view, raft::Term term) {
    return term == 0 && !view.cluster.Knows(Knowledge::kInternals) ? "?" : std::to_string(term);
}

// Draws `text` in place of a view.
static void DrawPlaceholder(const PictureView& view, const char* id, const Rect& area,
                            const MsgId& text) {
    const Theme& theme = view.theme;
    const Rect bounds = area.Inset(theme.spacing.large);
    BeginPanel(id, area, theme.panel_fill);
    DrawWrappedText(view, bounds.min, view.Say(text), FontKind::kRegular, theme.font_size.body,
                    theme.text_muted, bounds.width());
    EndPanel();
}

bool DrawNotRecorded(const PictureView& view, const Rect& area, Knowledge needed) {
    if (view.cluster.Knows(needed)) return false;
    const MsgId explanation = _("The imported trace does not contain the data for this view.");
    if (view.report != nullptr) view.report->fit_error = explanation;
    DrawPlaceholder(view, "###not-recorded", area, explanation);
    return true;
}

void DrawHiddenByQuestion(const PictureView& view, const char* id, const Rect& area) {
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
    return message.id != 0 && (message.held || !message.ends_connection());
}

std::string ClientMessageTitle(const raft::sim::ClientHop& hop) {
    return std::string(raft::sim::kClientMessageNames[static_cast<std::size_t>(hop.type)]) + " " +
           raft::sim::PrintEnd(hop.from, hop.client) + " → " +
           raft::sim::PrintEnd(hop.to, hop.client);
}

std::string Abbreviated(std::string text, std::size_t max_bytes) {
    if (text.size() <= max_bytes) return text;
    return std::string(raft::TruncateUtf8(text, max_bytes - 1)) + "…";
}

std::vector<std::string> StateItems(const raft::StateMachine& machine, std::size_t max_count,
                                    const std::string& latest_key) {
    constexpr std::size_t kKeyBytesMax = 7;  // Leaves room for the value.
    const auto& values = machine.values();
    const auto text_of = [](const auto& item) {
        return Abbreviated(Abbreviated(item.first, kKeyBytesMax) + "=" + item.second);
    };
    std::vector<std::string> items;
    auto next = values.begin();
    for (; next != values.end() && items.size() < max_count; ++next)
        items.push_back(text_of(*next));
    if (next == values.end()) return items;
    const auto latest = values.find(latest_key);
    if (latest != values.end() && latest_key >= next->first && !items.empty())
        items.back() = text_of(*latest);
    items.push_back("…");
    return items;
}

std::vector<std::string> StateItems(const raft::sim::Server& server, std::size_t max_count) {
    if (!server.up()) return {};
    const raft::Log& log = server.node().log();
    const raft::Index index = server.state_machine().last_applied();
    const raft::LogCommand* const command =
        index >= log.first_index() && index <= log.last_index() ? log.At(index).command() : nullptr;
    return StateItems(server.state_machine(), max_count,
                      command != nullptr ? command->operation.key : "");
}

bool HasStateColumn(const PictureView& view) {
    // Logs of bare terms, like those of the paper's figures, need the width and have no values.
    const bool has_commands = !SettingsOf(view).hides_commands && !HasLongLogs(view);
    // A state machine would reveal which entries its server knows to be committed.
    const bool is_usual = has_commands && !HidesCommitment(view);
    return view.style.logs_show_state_machines && view.cluster.Knows(Knowledge::kInternals) &&
           (is_usual || view.Shows(raft::sim::ScreenPart::kValues));
}

bool HasStateChanged(const PictureView& view, const raft::sim::Server& server) {
    const raft::sim::Server* const earlier = ServerBeforeStep(view, server.id());
    return earlier != nullptr &&
           earlier->state_machine().last_applied() != server.state_machine().last_applied() &&
           earlier->state_machine().values() != server.state_machine().values();
}

std::string StateMachineText(const PictureView& view, const raft::sim::Server& server) {
    // "Lost" would suggest that writes are lost, but the server applies them again after a restart.
    if (!server.up()) return view.translator.Say(_("down"));
    const std::string values = raft::Join(StateItems(server, 3), " ");
    return values.empty() ? view.translator.Say(_("empty")) : values;
}

std::string SerialSuffix(const PictureView& view, std::uint64_t serial) {
    const bool is_shown = serial > 0 && view.Shows(raft::sim::ScreenPart::kSessions);
    return is_shown ? " #" + std::to_string(serial) : "";
}

EntryCell CellOf(const PictureView& view, const raft::Entry& entry) {
    const std::uint64_t serial = entry.command() != nullptr ? entry.command()->serial : 0;
    EntryCell cell{
        .term = entry.term,
        .term_name = view.translator.Say(_("term {term}"), {{"term", std::to_string(entry.term)}}),
        .shows_term = view.Shows(raft::sim::ScreenPart::kTerms),
        .has_outline = !HidesCommitment(view) && !view.style.labels_in_place};
    if (const raft::Configuration* const configuration = entry.configuration()) {
        NameConfiguration(view, *configuration, !configuration->learners.empty(), cell);
    } else if (!entry.is_bare()) {
        cell.label = Label(entry, view.translator) + SerialSuffix(view, serial);
    }
    if (entry.open_session() != nullptr)
        cell.short_label =
            view.Say(_("session", "a log entry that opens a session, in a narrow cell"));
    return cell;
}

EntryCell CellOf(const PictureView& view, const raft::Node& node, raft::Index index) {
    const raft::sim::Server& server = view.cluster.server(node.id());
    EntryCell cell = CellOf(view, node.log().At(index));
    const raft::Configuration* const configuration = node.log().At(index).configuration();
    if (configuration != nullptr && !configuration->learners.empty() && ChangesVoters(node, index))
        NameConfiguration(view, *configuration, /*is_for_learners=*/false, cell);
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
            return {_("A server uses the latest configuration in its log, and a snapshot has the "
                      "configuration that is committed as of its last entry."),
                    "§6, §7"};
        case Property::kRuleConformance:
            return {_("Each decision of a server follows the rules of Raft."), "§5"};
    }
    RAFT_CHECK(false);
}

StatusLook LookOf(const Theme& theme, Tone tone) {
    if (tone == Tone::kGood) return {Icon::kCheck, theme.success, theme.success_soft};
    if (tone == Tone::kPlain) return {Icon::kQuestion, theme.text_muted, theme.track_fill};
    return {Icon::kWarning, theme.alarm, theme.alarm_soft};
}

std::vector<Slot> OutsidersOf(const PictureView& view) {
    // After a violation, two sides may each have committed a different configuration.
    if (!view.cluster.violations().empty()) return {};
    const raft::Configuration& committed = raft::sim::CommittedMembers(view.cluster);
    const auto leader = view.cluster.leader();
    std::vector<Slot> outsiders;
    for (Slot slot = 0; slot < view.cluster.servers().size(); ++slot) {
        const raft::NodeId id = NodeAt(slot);
        // A server that an uncommitted entry adds already takes part.
        const auto is_adding_server = [&](const raft::sim::Server& other) {
            const raft::Node& node = other.node();
            const bool counts_quorums =
                RoleOf(other) == DisplayRole::kLeader || RoleOf(other) == DisplayRole::kCandidate;
            return (leader ? counts_quorums : other.id() != id) &&
                   node.configuration().IsMember(id) &&
                   !node.committed_configuration().IsMember(id);
        };
        if (!committed.IsMember(id) &&
            std::ranges::none_of(view.cluster.servers(), is_adding_server))
            outsiders.push_back(slot);
    }
    if (outsiders.size() == view.cluster.servers().size()) outsiders.clear();
    return outsiders;
}

}  // namespace render::views
