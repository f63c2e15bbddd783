// Chooses the target of each cluster action, checks whether it is possible, and lists the actions.
#include "render/actions/cluster_actions.h"

#include <algorithm>
#include <iterator>
#include <tuple>

#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/message_commands.h"
#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/monitors/diagnosis.h"
#include "raft/sim/script/command_table.h"
#include "render/picture/parts/cluster_display.h"

namespace render::views {

namespace {

namespace sim = raft::sim;
using raft::NodeId;

constexpr MsgId kTransferInProgress{_("A leadership transfer is in progress.")};
constexpr MsgId kAllCrashed{_("All servers have crashed.")};

// ---- Targets ----

// Without a selection, the server that a lesson has marked for an action counts as selected.
const sim::Server* SelectedServer(const View& view) {
    const auto& action = view.app_state.narration.requested_action;
    if (view.ui.picture.selected_target.kind == TargetKind::kNone && action &&
        !action->targets.empty())
        return ServerAt(view.cluster, action->targets.front());
    return ServerAt(view.cluster, view.ui.picture.selected_target);
}

// A deposed leader believes so until it sees a higher term.
bool BelievesItLeads(const sim::Server& server) {
    return server.up() && server.node().role() == raft::Role::kLeader;
}

std::optional<NodeId> LeaderOrFirstUp(const sim::Cluster& cluster) {
    if (const auto leader = cluster.leader()) return leader;
    const auto first = std::ranges::find_if(cluster.servers(), &sim::Server::up);
    return first == cluster.servers().end() ? std::nullopt : std::optional(first->id());
}

std::optional<NodeId> RequestTarget(const View& view, bool is_read) {
    const sim::Server* const selected = SelectedServer(view);
    // A follower's own menu sends requests to it.
    if (selected != nullptr && BelievesItLeads(*selected)) return selected->id();
    // Naming a server turns the retries off, so only an explicit selection does that.
    if (view.cluster.options().clients_retry) return std::nullopt;
    const bool needs_no_leader =
        is_read && view.cluster.options().default_read_mode == sim::DefaultRead::kLocal;
    return needs_no_leader ? LeaderOrFirstUp(view.cluster) : view.cluster.leader();
}

std::optional<NodeId> SelectedOrLeader(const View& view) {
    const sim::Server* const selected = SelectedServer(view);
    return selected != nullptr && selected->up() ? selected->id() : LeaderOrFirstUp(view.cluster);
}

// Whether a committed configuration has left `server` out, and no later one has it.
bool WasRemoved(const sim::Cluster& cluster, const sim::Server& server) {
    const auto commit_index = [](const sim::Server& candidate) {
        return candidate.node().commit_index();
    };
    const raft::Node& most_committed_node =
        std::ranges::max_element(cluster.servers(), {}, commit_index)->node();
    return most_committed_node.commit_index() > server.node().configuration_index() &&
           !most_committed_node.committed_configuration().IsMember(server.id()) &&
           !most_committed_node.configuration().IsMember(server.id());
}

// A removed server was probably shut down on purpose, so it comes last.
std::optional<NodeId> RestartTarget(const View& view) {
    const sim::Server* const selected = SelectedServer(view);
    if (selected != nullptr && !selected->up()) return selected->id();
    std::optional<NodeId> removed_server;
    for (const sim::Server& server : view.cluster.servers()) {
        if (server.up()) continue;
        if (!WasRemoved(view.cluster, server)) return server.id();
        if (!removed_server) removed_server = server.id();
    }
    return removed_server;
}

// Returns the selected server if it satisfies `predicate`, or else the first one that does.
template <class Predicate>
std::optional<NodeId> SelectedOrFirst(const View& view, Predicate predicate) {
    const sim::Server* const selected = SelectedServer(view);
    if (selected != nullptr && predicate(*selected)) return selected->id();
    const auto first = std::ranges::find_if(view.cluster.servers(), predicate);
    return first == view.cluster.servers().end() ? std::nullopt : std::optional(first->id());
}

// Prefers a running server that is not a member to creating a new one.
raft::MembershipChange AddChange(const View& view) {
    const raft::Configuration planned = PlannedConfiguration(view.cluster);
    const auto spare = SelectedOrFirst(view, [&](const sim::Server& server) {
        return server.up() && !planned.IsMember(server.id());
    });
    return {raft::ChangeKind::kAdd, spare.value_or(NodeAt(view.cluster.servers().size())), {}};
}

// ---- Reasons ----

MsgId WhyRejected(raft::ChangeVerdict verdict) {
    switch (verdict) {
        case raft::ChangeVerdict::kAccepted:
            return {};
        case raft::ChangeVerdict::kLost:
        case raft::ChangeVerdict::kNotLeader:
            return kNoLeader;
        case raft::ChangeVerdict::kTransferring:
            return kTransferInProgress;
        case raft::ChangeVerdict::kInProgress:
            return _("Another membership change is in progress.");
        case raft::ChangeVerdict::kNoOwnCommit:
            return _("The leader has not yet committed an entry of its term.");
        case raft::ChangeVerdict::kLastVoter:
            return _("At least one voter must remain.");
        case raft::ChangeVerdict::kAlreadyVoter:
        case raft::ChangeVerdict::kAlreadyLearner:
        case raft::ChangeVerdict::kNotAMember:
        case raft::ChangeVerdict::kNotALearner:
        case raft::ChangeVerdict::kSameVoters:
            return _("The configuration would not change.");
    }
    RAFT_CHECK(false);
}

MsgId WhyNoRunningLeader(const sim::Cluster& cluster) {
    const auto leader = cluster.leader();
    if (leader) return Unless(!cluster.server(*leader).paused(), _("The leader is paused."));
    const auto is_campaigning = [](const sim::Server& server) {
        return server.up() && server.node().role() != raft::Role::kFollower;
    };
    if (std::ranges::none_of(cluster.servers(), is_campaigning)) return kNoLeader;
    return _("An election is under way.");
}

// Whether the screen has the panels, and with them `DrawWaitingChange`.
bool ShowsWaitingChanges(const View& view) {
    return !view.HasSimplePicture() && !view.ui.bare_layout;
}

MsgId WhyNoCrash(const View& view) {
    return Unless(SelectedOrLeader(view).has_value(), kAllCrashed);
}

// ---- Rows of the action table ----

void OpenClusterMenu(const View& view, Submenu submenu) {
    view.ViewState<ClusterMenuRequest>().submenu = submenu;
    view.ui.picture.OpenMenu({TargetKind::kRing, 0, 0}, {});
}

// Opens the Options dialog on `tab`, or closes it.
auto TogglesOptions(Submenu tab) {
    return [=](const View& view) {
        if (view.ui.IsOpen(Dialog::kOptions)) return view.ui.Close(Dialog::kOptions);
        view.ViewState<ClusterMenuRequest>().options_tab = tab;
        view.ui.Open(Dialog::kOptions);
    };
}

std::vector<ActionSpec> CrashRows() {
    const auto crash = [](const View& view) { view.Do(sim::Crash{*SelectedOrLeader(view)}); };
    const auto restart = [](const View& view) { view.Do(sim::Restart{*RestartTarget(view)}); };
    const auto selected_is_down = [](const View& view) {
        return SelectedServer(view) != nullptr && !SelectedServer(view)->up();
    };
    return {
        {.title = _("Crash a server"),
         .description =
             _("A crashed server keeps only its persistent state. Click a server to choose it."),
         .handler = crash,
         .disabled_reason = WhyNoCrash,
         .id = Action::kCrash,
         .keywords = "crash"},
        {.title = _("Restart a server"),
         .description =
             _("A crashed server starts again from its persistent state, as a follower."),
         .chords = {ImGuiMod_Shift | ImGuiKey_C},
         .handler = restart,
         .disabled_reason =
             [](const View& view) {
                 return Unless(RestartTarget(view).has_value(), _("No server has crashed."));
             },
         .id = Action::kRestartServer,
         .keywords = "restart"},
        // Unlike a button, a key does not show its target, so it must stay with the selection.
        {.title = _("Crash or restart the selected server"),
         .description = _("Without a selection, crash the leader."),
         .chords = {ImGuiKey_C},
         .handler = [=](const View& view) { selected_is_down(view) ? restart(view) : crash(view); },
         .disabled_reason =
             [=](const View& view) { return selected_is_down(view) ? MsgId() : WhyNoCrash(view); },
         .keywords = "crash restart"},
    };
}

ActionSpec ChangeAction(MsgId title, MsgId description,
                        raft::MembershipChange (*make_change)(const View&)) {
    return {
        .title = title,
        .description = description,
        .handler =
            [=](const View& view) {
                DoClusterCommand(view, sim::ChangeMembers{make_change(view)});
            },
        .disabled_reason = [=](const View& view) { return WhyNoChange(view, make_change(view)); },
        .keywords = "add promote remove"};
}

std::vector<ActionSpec> ActionBarRows() {
    return {
        {.title = _("Write a value"),
         .description =
             _("A client sends a write, which the leader appends to its log and replicates."),
         .chords = {ImGuiKey_P},
         .handler =
             [](const View& view) {
                 DoClusterCommand(view, NextPut(view.cluster, RequestTarget(view, false)));
             },
         .id = Action::kPropose,
         .keywords = "put"},
        {.title = _("Read a value"),
         .description = _("A client reads x. Set the read mode in Options > Clients."),
         .chords = {ImGuiKey_R},
         .handler =
             [](const View& view) {
                 DoClusterCommand(view, NextGet(view.cluster, RequestTarget(view, true)));
             },
         .id = Action::kRead,
         .keywords = "get"},
        {.title = _("Partition the network…"),
         .description = _("Isolate the leader, or split the servers into two groups."),
         .chords = {ImGuiKey_X},
         .handler = [](const View& view) { OpenClusterMenu(view, Submenu::kPartition); },
         .disabled_reason =
             [](const View& view) {
                 return Unless(view.cluster.servers().size() > 1, _("There is only one server."));
             },
         .id = Action::kPartition,
         .keywords = "partition"},
        {.title = _("Heal the network"),
         .description = _("End every partition by restoring all cut links."),
         .chords = {ImGuiKey_H},
         .handler = [](const View& view) { view.Do(sim::Heal{}); },
         .disabled_reason = [](const View& view) { return WhyNoHeal(view.cluster); },
         .id = Action::kHeal,
         .keywords = "heal"},
        {.title = _("Take a snapshot"),
         .description = _("The server replaces the entries that it has applied with a snapshot."),
         .chords = {ImGuiKey_S},
         .handler =
             [](const View& view) {
                 view.Do(sim::TakeSnapshot{*TargetOf(view, Action::kSnapshot)});
             },
         .disabled_reason =
             [](const View& view) {
                 const auto id = TargetOf(view, Action::kSnapshot);
                 return id ? WhyNoSnapshot(view.cluster.server(*id)) : kAllCrashed;
             },
         .id = Action::kSnapshot,
         .keywords = "snapshot"},
        {.title = _("Start or stop random faults"),
         .description = _("Servers crash and links are cut at random, while a client keeps "
                          "writing. A second press repairs the fault and stops."),
         .handler =
             [](const View& view) {
                 view.Do(sim::RandomFaults{.is_off = view.cluster.runs_random_faults()});
                 if (!view.cluster.runs_random_faults()) view.PostIntent(Play{});
             },
         .id = Action::kRandomFaults,
         .scope = ActionScope::kSandbox,
         .keywords = "random-faults"},
    };
}

std::vector<ActionSpec> MembersAndOptionsRows() {
    return {
        {.title = _("Change membership…"),
         .description = _("Add or remove servers, one at a time or by joint consensus."),
         .handler = [](const View& view) { OpenClusterMenu(view, Submenu::kMembers); },
         .id = Action::kMembers,
         .scope = ActionScope::kSandbox,
         .keywords = "add promote remove change"},
        ChangeAction(_("Add a server"),
                     _("The leader starts a membership change that adds one server."), AddChange),
        ChangeAction(_("Add a server or promote a learner"),
                     _("The server catches up as a learner, and then the leader makes it a voter."),
                     AddOrPromoteChange),
        ChangeAction(_("Remove a server"),
                     _("The leader starts a membership change that removes one server. Click a "
                       "server to choose it."),
                     RemoveChange),
        {.title = _("Options…"),
         .description = _("Cluster size, election timeout, heartbeat interval, network and "
                          "protocol options."),
         .handler = TogglesOptions(Submenu::kClusterOptions),
         .id = Action::kOptions,
         .scope = ActionScope::kSandbox,
         .keywords = "set"},
    };
}

// Returns an action that needs a selected server.
ActionSpec ServerAction(std::string_view keywords, MsgId title, MsgId description,
                        std::vector<KeyChord> chords,
                        void (*handler)(const View&, const sim::Server&),
                        MsgId (*disabled_reason)(const sim::Cluster&,
                                                 const sim::Server&) = nullptr) {
    return {.title = title,
            .description = description,
            .chords = std::move(chords),
            .handler = [=](const View& view) { handler(view, *SelectedServer(view)); },
            .disabled_reason = [=](const View& view) -> MsgId {
                const sim::Server* const server = SelectedServer(view);
                if (server == nullptr) return _("Select a server first.");
                return disabled_reason != nullptr ? disabled_reason(view.cluster, *server)
                                                  : MsgId();
            },
            .keywords = keywords};
}

std::vector<ActionSpec> SelectionRows() {
    using sim::Cluster;
    using sim::Server;
    return {
        ServerAction(
            "timeout", _("Force an election timeout"),
            _("The selected server's election timer expires now."), {ImGuiKey_T},
            [](const View& view, const Server& server) { view.Do(sim::FireTimeout{server.id()}); },
            [](const Cluster&, const Server& server) { return WhyNoTimeout(server); }),
        ServerAction(
            "pause resume", _("Pause or resume the selected server"),
            _("A paused server does nothing, but keeps its memory."), {},
            [](const View& view, const Server& server) {
                view.Do(server.paused() ? sim::Command(sim::Resume{server.id()})
                                        : sim::Pause{server.id()});
            },
            [](const Cluster&, const Server& server) {
                return Unless(server.up(), WhyNotRunning(server));
            }),
        ServerAction(
            "transfer", _("Transfer leadership to the selected server"),
            _("The leader brings it up to date and then tells it to start an election."), {},
            [](const View& view, const Server& server) {
                DoClusterCommand(view, sim::TransferLeadershipCommand{server.id()});
            },
            WhyNoTransfer),
        ServerAction("edit", _("Edit the selected server's persistent state…"),
                     _("Change its currentTerm, votedFor and log."), {},
                     [](const View& view, const Server& server) {
                         view.PostIntent(EditDisk{SlotOf(view.cluster, server.id())});
                     }),
        {.title = _("Drop the selected message"),
         .description = _("The network loses the message."),
         .handler =
             [](const View& view) {
                 view.Do(sim::Drop{{.id = view.ui.picture.selected_target.id}});
             },
         .disabled_reason =
             [](const View& view) {
                 return Unless(
                     FlightAt(view.cluster, view.ui.picture.selected_target) != nullptr ||
                         ClientMessageAt(view.cluster, view.ui.picture.selected_target) != nullptr,
                     _("Select a message first."));
             },
         .keywords = "drop"},
    };
}

}  // namespace

std::vector<ActionSpec> ClusterActions() {
    std::vector<ActionSpec> specs = ActionBarRows();
    std::ranges::move(CrashRows(), std::back_inserter(specs));
    std::ranges::move(MembersAndOptionsRows(), std::back_inserter(specs));
    std::ranges::move(SelectionRows(), std::back_inserter(specs));
    return specs;
}

std::optional<NodeId> TargetOf(const View& view, Action action) {
    if (action == Action::kPropose) return RequestTarget(view, false);
    if (action == Action::kRead) return RequestTarget(view, true);
    if (action == Action::kRestartServer) return RestartTarget(view);
    if (action != Action::kCrash && action != Action::kSnapshot) return std::nullopt;
    return SelectedOrLeader(view);
}

std::optional<NodeId> DisruptiveServer(const sim::Cluster& cluster) {
    const raft::NodeOptions& options = cluster.options().node;
    // With pre-vote its outdated log keeps it from raising its term, and with CheckQuorum servers
    // that hear from a leader disregard it.
    if (!cluster.Knows(Knowledge::kInternals) || options.prevote != raft::PreVote::kOff ||
        (options.check_quorum && cluster.leader()))
        return std::nullopt;
    for (const sim::Server& server : cluster.servers()) {
        const raft::Node& node = server.node();
        // A candidate that meets a higher term is a follower until its next timeout.
        const bool is_campaigning =
            node.election_timer_runs() && node.current_term() > node.log().last().term;
        const auto is_reachable = [&](const sim::Server& other) {
            return &other != &server && node.configuration().IsVoter(other.id()) &&
                   VoteRequestsArrive(cluster.simulation(), server.id(), other.id()) &&
                   !WasRemoved(cluster, other);
        };
        if (is_campaigning && WasRemoved(cluster, server) &&
            std::ranges::any_of(cluster.servers(), is_reachable))
            return server.id();
    }
    return std::nullopt;
}

raft::Configuration PlannedConfiguration(const sim::Cluster& cluster) {
    const auto authority = [leader = cluster.leader()](const sim::Server& server) {
        const raft::EntryId last = server.node().log().last();
        return std::tuple(server.id() == leader, last.term, last.index);
    };
    const raft::Node& node = std::ranges::max_element(cluster.servers(), {}, authority)->node();
    raft::Configuration planned = node.configuration();
    if (node.leading() != nullptr && node.leading()->pending_change)
        planned = node.leading()->pending_change->target_configuration();
    planned.outgoing_voters.clear();
    for (const sim::ScheduledCommand& waiting : cluster.waiting_changes()) {
        const raft::MembershipChange& change = *waiting.waiting_change;
        if (JudgeApplicable(change, planned) == raft::ChangeVerdict::kAccepted)
            planned = PlanChange(change, planned, raft::Membership::kJoint).target_configuration;
    }
    return planned;
}

std::optional<NodeId> LearnerToPromote(const View& view) {
    const raft::Configuration planned = PlannedConfiguration(view.cluster);
    const sim::Server* const selected = SelectedServer(view);
    if (selected != nullptr && selected->up() && !planned.IsMember(selected->id()))
        return std::nullopt;
    return SelectedOrFirst(view, [&](const sim::Server& server) {
        return server.up() && planned.IsLearner(server.id());
    });
}

raft::MembershipChange AddOrPromoteChange(const View& view) {
    const auto learner = LearnerToPromote(view);
    return learner ? raft::MembershipChange{raft::ChangeKind::kPromote, *learner, {}}
                   : AddChange(view);
}

// Without a selection, prefers a crashed member, and then the last one that is not the leader.
raft::MembershipChange RemoveChange(const View& view) {
    const sim::Cluster& cluster = view.cluster;
    const raft::Configuration planned = PlannedConfiguration(cluster);
    const auto preference = [&](const sim::Server& server) {
        return std::tuple(planned.IsMember(server.id()), &server == SelectedServer(view),
                          !server.up(), server.id() != cluster.leader(), server.id());
    };
    const NodeId id = std::ranges::max_element(cluster.servers(), {}, preference)->id();
    return {raft::ChangeKind::kRemove, id, {}};
}

void DoClusterCommand(const View& view, sim::Command command) {
    const auto* const change_members = command.As<sim::ChangeMembers>();
    const bool waits = change_members != nullptr && ShowsWaitingChanges(view) &&
                       view.cluster.simulation().ChangeWouldWait();
    if (waits) command = sim::ChangeMembers{.change = change_members->change, .when_ready = true};
    // A lesson's tasks are about the request's way to the leader too.
    const auto* const write = command.As<sim::ClientCommand>();
    if (write != nullptr && write->to && !view.HasSimplePicture()) {
        sim::ClientCommand own_write = *write;
        own_write.at_once = true;
        command = own_write;
    }
    view.Do(command);
}

MsgId WhyNotRunning(const sim::Server& server) {
    if (!server.up()) return _("The server has crashed.");
    return Unless(!server.paused(), _("The server is paused."));
}

MsgId WhyNoTimeout(const sim::Server& server) {
    if (BelievesItLeads(server)) return _("A leader has no election timer.");
    if (server.up() && !server.node().election_timer_runs()) return _("The server is not a voter.");
    return WhyNotRunning(server);
}

MsgId WhyNoSnapshot(const sim::Server& server) {
    const raft::Node& node = server.node();
    const raft::Index applied_index =
        std::min({server.state_machine().last_applied(), node.last_applied(), node.commit_index()});
    if (node.CanCompact(applied_index)) return WhyNotRunning(server);
    if (applied_index > node.log().base().index)
        return _("Wait until this new server has applied a configuration: a snapshot needs one.");
    const bool waits_for_write = node.log().last_index() > node.commit_index() &&
                                 node.log().last().term != node.current_term() &&
                                 !node.options().append_noop;
    if (server.up() && waits_for_write)
        return _("Write a value first: entries of earlier terms are applied along with it.");
    if (server.up() && node.log().last_index() > applied_index)
        return _("Wait until an entry is committed and applied: only those can be compacted.");
    return _("There are no applied entries to compact.");
}

MsgId WhyNoHeal(const sim::Cluster& cluster) {
    return Unless(cluster.network().has_cuts(), _("No link is cut."));
}

MsgId WhyNoTransfer(const sim::Cluster& cluster, const sim::Server& to) {
    if (const MsgId reason = WhyNoRunningLeader(cluster); !reason.empty()) return reason;
    const auto verdict = cluster.server(*cluster.leader()).node().JudgeTransfer(to.id());
    if (verdict == raft::TransferReason::kTargetIsSelf)
        return _("The server is already the leader.");
    if (verdict == raft::TransferReason::kNotAVoter) return _("The server is not a voter.");
    return verdict == raft::TransferReason::kStarted ? WhyNotRunning(to) : kTransferInProgress;
}

MsgId WhyChangeWaits(const sim::Cluster& cluster) {
    if (const MsgId reason = WhyNoRunningLeader(cluster); !reason.empty()) return reason;
    // Adding a server that does not exist fits every configuration.
    return WhyRejected(
        cluster.server(*cluster.leader())
            .node()
            .JudgeChange({raft::ChangeKind::kAdd, NodeAt(cluster.servers().size())}));
}

MsgId WhyNoChange(const View& view, const raft::MembershipChange& change) {
    const sim::Cluster& cluster = view.cluster;
    if (raft::Number(change.server) > sim::kServersMax)
        return _("The cluster has reached its maximum size.");
    if (!ShowsWaitingChanges(view) && !WhyChangeWaits(cluster).empty())
        return WhyChangeWaits(cluster);
    const MsgId rejection_reason =
        WhyRejected(JudgeApplicable(change, PlannedConfiguration(cluster)));
    // A future voter must be running in order to catch up.
    const bool adds_voter =
        change.kind == raft::ChangeKind::kAdd || change.kind == raft::ChangeKind::kPromote;
    if (!rejection_reason.empty() || !adds_voter || !cluster.Has(change.server))
        return rejection_reason;
    return WhyNotRunning(cluster.server(change.server));
}

}  // namespace render::views
