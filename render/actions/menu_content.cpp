// Builds the rows of each submenu from the state of the cluster.
#include "render/actions/menu_content.h"

#include <algorithm>
#include <cstdint>
#include <initializer_list>

#include "raft/base/text.h"
#include "raft/course/challenges/challenge.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/manual_commands.h"
#include "raft/sim/commands/message_commands.h"
#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "render/picture/parts/cluster_display.h"

namespace render::views {

namespace {

namespace sim = raft::sim;
using raft::NodeId;

constexpr MsgId kAlreadyCut{_("The link is already cut.")};
constexpr MsgId kReleaseHeld{_("Release all held messages")};
// At this bandwidth, an entry of this size takes longer than the default election timeout.
constexpr sim::Bandwidth kLowBandwidth = 2'000'000;
constexpr std::uint32_t kLargeEntrySize = 1'000'000;

// Appends rows to a menu. A returned row stays valid until the next one is added.
class MenuBuilder {
  public:
    MenuBuilder(const View& view, Menu& menu) : view_(view), menu_(menu) {}

    MenuRow& Add(std::string label, Intent intent, const MsgId& disabled_reason = {}) {
        return menu_.rows.emplace_back(
            MenuRow{.label = std::move(label),
                    .intent = std::move(intent),
                    .disabled_reason = disabled_reason,
                    .has_separator = std::exchange(separator_pending_, false),
                    .is_rare_fault = adds_rare_faults_,
                    .heading = std::exchange(pending_heading_, {})});
    }
    MenuRow& Add(const MsgId& label, const sim::Command& command,
                 const MsgId& disabled_reason = {}) {
        return Add(Say(label), command, disabled_reason);
    }
    MenuRow& AddSubmenu(const MsgId& label, Submenu submenu) {
        MenuRow& row = Add(Say(label), Intent());
        row.submenu = submenu;
        return row;
    }
    MenuRow& AddOption(const MsgId& label, const MsgId& note, bool checked,
                       const sim::Command& command) {
        MenuRow& row = Add(label, command);
        row.note = note;
        row.checked = checked;
        return row;
    }
    void AddSwitch(const MsgId& label, const MsgId& note, sim::OptionName name) {
        const bool on = sim::ValueOf(view_.cluster.options(), name).is_on;
        AddOption(label, note, on, sim::SetOption{.name = name, .is_on = !on});
    }
    // Adds a slider over `steps`, which are ascending values of one option.
    MenuRow& AddSlider(const MsgId& label, const std::vector<sim::SetOption>& steps) {
        const auto magnitude = [](const sim::SetOption& value) {
            return value.range.low + value.range.high + value.fraction;
        };
        const sim::SetOption current = sim::ValueOf(view_.cluster.options(), steps.front().name);
        MenuRow& row = Add(Say(label), Intent());
        row.slider_text = sim::PrintOptionValue(current);
        for (const sim::SetOption& step : steps) {
            if (magnitude(step) <= magnitude(current)) row.nearest_value = row.values.size();
            row.values.push_back({.label = sim::PrintOptionValue(step),
                                  .intent = sim::Command(step),
                                  .checked = sim::PrintOptionValue(step) == row.slider_text});
        }
        return row;
    }
    // Puts a heading above the next row.
    MenuBuilder& Head(const MsgId& heading) {
        pending_heading_ = heading;
        return *this;
    }
    // Marks all further rows as rare faults.
    void BeginRareFaults() { adds_rare_faults_ = separator_pending_ = true; }
    // Puts a line above the next row.
    MenuBuilder& Separate() {
        separator_pending_ = true;
        return *this;
    }
    // Puts toggles for `server_count` servers above the next row.
    void AddPicker(const MsgId& prompt, std::size_t server_count) {
        menu_.picker_prompt = prompt;
        menu_.picker_server_count = server_count;
        menu_.picker_row_index = menu_.rows.size();
    }
    [[nodiscard]] std::string Say(const MsgId& text, const Placeholders& values = {}) const {
        return view_.translator.Say(text, values);
    }
    [[nodiscard]] std::string Names(const std::vector<NodeId>& servers) const {
        return raft::Join(servers, " ", [&](NodeId id) { return view_.translator.Server(id); });
    }

  private:
    const View& view_;
    Menu& menu_;
    bool separator_pending_ = false;
    bool adds_rare_faults_ = false;
    MsgId pending_heading_{};
};

// ---- A server ----

// Returns the number of cut one-way links to and from server `id`.
std::ptrdiff_t CutsOf(const sim::Cluster& cluster, NodeId id) {
    const auto cuts = cluster.network().cut_links();
    return std::count_if(cuts.begin(), cuts.end(),
                         [&](const auto& cut) { return cut.from == id || cut.to == id; });
}

MsgId WhyNoIsolation(const sim::Cluster& cluster, NodeId id) {
    const bool connected = CutsOf(cluster, id) < 2 * (std::ssize(cluster.servers()) - 1);
    return Unless(connected, _("The server is already isolated."));
}

void AddMembershipRows(const View& view, const sim::Server& server, MenuBuilder& menu) {
    const sim::Cluster& cluster = view.cluster;
    using Kind = raft::ChangeKind;
    const NodeId id = server.id();
    const auto add = [&](Kind kind, const MsgId& label) {
        const raft::MembershipChange change{kind, id, {}};
        menu.Add(label, sim::ChangeMembers{change}, WhyNoChange(view, change));
    };
    const raft::Configuration configuration = PlannedConfiguration(cluster);
    menu.Separate();
    if (!configuration.IsMember(id)) {
        add(Kind::kAdd, _("Add to the cluster"));
        return;
    }
    if (configuration.IsVoter(id) && cluster.leader() != id) {
        menu.Add(_("Transfer leadership here"), sim::TransferLeadershipCommand{id},
                 WhyNoTransfer(cluster, server));
    }
    if (configuration.IsVoter(id)) {
        add(Kind::kDemote, _("Demote to learner"));
    } else {
        add(Kind::kPromote, _("Promote to voter"));
    }
    add(Kind::kRemove, _("Remove from the cluster"));
}

void AddDiskRows(const sim::Server& server, MenuBuilder& menu) {
    using enum sim::DiskFault;
    const NodeId id = server.id();
    const raft::DiskState& durable = server.disk().durable();
    if (server.disk().condition() != kOk) {
        menu.Add(_("Let disk writes succeed again"), sim::SetDiskFault{id}).is_rare_fault = false;
    } else if (server.up()) {
        menu.Add(_("Fail the next disk write"), sim::SetDiskFault{id, kWriteError});
        menu.Add(_("Fill the disk"), sim::SetDiskFault{id, kFull});
        menu.Add(_("Hang the disk"), sim::SetDiskFault{id, kHung});
    }
    // Only a restart notices lost data.
    if (server.up()) return;
    if (!durable.log.empty())
        menu.Add(_("Damage the last entry on disk"), sim::SetDiskFault{id, kDamaged});
    if (durable.snapshot != nullptr && !server.disk().lacks_snapshot())
        menu.Add(_("Delete the snapshot from the disk"), sim::SetDiskFault{id, kNoSnapshot});
}

// Adds the rows for disk and clock faults, and those for manually driven stages.
void AddFaultRows(const sim::Cluster& cluster, const sim::Server& server, MenuBuilder& menu) {
    const NodeId id = server.id();
    const sim::ClusterOptions& options = cluster.options();
    constexpr sim::Range kSlowFsync{50 * sim::kMillisecond, 50 * sim::kMillisecond};
    menu.BeginRareFaults();
    if (server.fsync_duration_override() == kSlowFsync) {
        menu.Add(_("Restore normal disk speed"), sim::SetServerFsync{id, options.fsync_duration});
    } else {
        menu.Add(_("Slow the disk to 50 ms per write"), sim::SetServerFsync{id, kSlowFsync});
    }
    AddDiskRows(server, menu);
    menu.Separate();
    if (server.clock().rate() == sim::kRatioOne) {
        menu.Add(_("Run the clock at 1.5 times normal speed"),
                 sim::SetClockRate{id, sim::kRatioOne * 3 / 2});
        menu.Add(_("Slow the clock to half speed"), sim::SetClockRate{id, sim::kRatioOne / 2});
    } else {
        menu.Add(_("Restore normal clock speed"), sim::SetClockRate{id});
    }
    menu.Separate().Add(_("Crash before the next disk write"),
                        sim::Crash{id, sim::Stage::kPersist});
    menu.Add(_("Crash during a disk write (torn write)"), sim::Crash{.server = id, .torn = true});
    menu.Add(_("Crash before sending the next message"), sim::Crash{id, sim::Stage::kSend});
    if (options.clock_mode == sim::DriveMode::kManual)
        menu.Add(_("Advance the clock by one tick"), sim::TickServer{id}).is_rare_fault = false;
    if (options.persist_mode == sim::DriveMode::kManual) {
        menu.Add(_("Complete pending disk writes"), sim::PersistNow{id},
                 Unless(server.disk().has_pending_writes(), _("No write is pending.")))
            .is_rare_fault = false;
    }
    if (options.apply_mode == sim::DriveMode::kManual) {
        const bool has_unapplied_entries =
            server.apply_limit_index() > server.state_machine().last_applied();
        menu.Add(_("Apply one entry"), sim::ApplyNow{id},
                 has_unapplied_entries ? WhyNotRunning(server)
                                       : _("No entry is waiting to be applied."))
            .is_rare_fault = false;
    }
}

void AddRequestRows(const View& view, const sim::Server& server, MenuBuilder& menu) {
    sim::ClientCommand put = NextPut(view.cluster, server.id());
    menu.Separate().Add(ProposeLabel(view, put), sim::Command(put));
    // The size matters only on a link with a limited bandwidth.
    put.operation.size = kLargeEntrySize;
    if (std::ranges::any_of(view.cluster.servers(), [&](const sim::Server& other) {
            return view.cluster.network().BandwidthOf(server.id(), other.id(),
                                                      view.cluster.options()) != 0;
        }))
        menu.Add(_("Write a value of 1 MB"), put);
    sim::GetValue get = NextGet(view.cluster, server.id());
    menu.Add(_("Read x"), get);
    get.mode = raft::ReadMode::kLocal;
    menu.Add(_("Read x from local state (may be stale)"), get);
    get.mode = raft::ReadMode::kLease;
    if (view.cluster.options().node.HasLeases()) menu.Add(_("Read x using the leader lease"), get);
}

// Adds a row for the link to each client that last contacted the server, or is cut off from it.
void AddClientLinkRows(const sim::Cluster& cluster, NodeId id, MenuBuilder& menu) {
    constexpr int kRowsMax = 3;
    int row_count = 0;
    for (const sim::Client& client : cluster.clients()) {
        const auto latest =
            std::ranges::find(cluster.requests().rbegin(), cluster.requests().rend(), client.id,
                              &sim::Request::client);
        const bool is_cut = std::ranges::any_of(
            sim::HopsBetween(client.id, id),
            [&](const sim::ClientHop& hop) { return cluster.network().CutEvent(hop).has_value(); });
        if (!is_cut && (latest == cluster.requests().rend() || latest->last_contacted_server != id))
            continue;
        if (++row_count > kRowsMax) return;
        const sim::Cut link{{}, id, false, client.id};
        menu.Add(menu.Say(is_cut ? _("Heal the link to {server}") : _("Cut the link to {server}"),
                          {{"server", raft::PrintClient(client.id)}}),
                 is_cut ? sim::Command(sim::Heal{link}) : sim::Command(link));
    }
}

void AddServerRows(const View& view, const sim::Server& server, MenuBuilder& menu) {
    const sim::Cluster& cluster = view.cluster;
    const NodeId id = server.id();
    const Intent edit_intent = EditDisk{SlotOf(cluster, id)};
    constexpr MsgId kEditLabel{_("Edit persistent state…")};
    if (!server.up()) {
        menu.Add(_("Restart", "action bar"), sim::Restart{id});
        menu.Add(menu.Say(kEditLabel), edit_intent);
        AddMembershipRows(view, server, menu);
        menu.BeginRareFaults();
        AddDiskRows(server, menu);
        menu.Add(_("Erase the disk"), sim::Wipe{id});
        return;
    }
    const bool is_leader = server.node().leading() != nullptr;
    menu.Add(_("Crash", "action bar"), sim::Crash{id});
    if (server.paused()) {
        menu.Add(_("Resume", "a server"), sim::Resume{id});
        menu.Add(menu.Say(kEditLabel), edit_intent);
    } else {
        menu.Add(_("Pause", "a server"), sim::Pause{id});
    }
    menu.Add(_("Isolate"), sim::Isolate{id}, WhyNoIsolation(cluster, id));
    if (CutsOf(cluster, id) > 0) menu.Add(_("Heal the network"), sim::Heal{});
    AddClientLinkRows(cluster, id, menu);
    if (is_leader) {
        menu.Add(_("Send heartbeats now"), sim::SendHeartbeats{id}, WhyNotRunning(server));
    } else {
        menu.Add(_("Force an election timeout"), sim::FireTimeout{id}, WhyNoTimeout(server));
    }
    AddRequestRows(view, server, menu);
    menu.Add(_("Take a snapshot"), sim::TakeSnapshot{id}, WhyNoSnapshot(server));
    AddMembershipRows(view, server, menu);
    AddFaultRows(cluster, server, menu);
}

// ---- A message or a link ----

void AddMessageRows(const sim::Cluster& cluster, const sim::InFlightMessage& in_flight_message,
                    MenuBuilder& menu) {
    const raft::Message& message = in_flight_message.message;
    const sim::MessageSelector selector{.id = in_flight_message.id};
    const bool is_cut = cluster.network().IsCut(message.from, message.to);
    const bool receiver_is_down = !cluster.Has(message.to) || !cluster.server(message.to).up();
    menu.Add(
        _("Deliver now"), sim::Deliver{selector},
        is_cut ? _("The link is cut.") : Unless(!receiver_is_down, _("The receiver has crashed.")));
    menu.Add(_("Drop"), sim::Drop{selector});
    const MsgId why_no_delay =
        Unless(in_flight_message.arrival_time().has_value(), _("It has no scheduled arrival."));
    menu.Add(_("Delay by 20 ms"), sim::Delay{selector, 20 * sim::kMillisecond}, why_no_delay);
    menu.Add(_("Delay by 1 s, and let others pass"),
             sim::Delay{.selector = selector, .duration = sim::kSecond, .reorders = true},
             why_no_delay);
    menu.Add(_("Duplicate"), sim::Duplicate{selector});
    if (in_flight_message.held) {
        menu.Add(kReleaseHeld, sim::Release{});
    } else {
        menu.Add(_("Hold messages of this type on this link"),
                 sim::Hold{{raft::TypeOf(message), message.from, message.to}});
    }
}

void AddClientMessageRows(const sim::Network& network, const sim::ClientMessage& message,
                          MenuBuilder& menu) {
    const sim::MessageSelector selector{.id = message.id};
    const sim::ClientHop& hop = message.hop;
    const bool is_cut = network.CutEvent(hop).has_value();
    menu.Add(_("Deliver now"), sim::Deliver{selector}, Unless(!is_cut, _("The link is cut.")));
    menu.Add(_("Drop"), sim::Drop{selector});
    menu.Add(_("Delay by 20 ms"), sim::Delay{selector, 20 * sim::kMillisecond},
             Unless(message.arrival_time().has_value(), _("It has no scheduled arrival.")));
    if (message.held) {
        menu.Add(kReleaseHeld, sim::Release{});
    } else {
        menu.Add(_("Hold messages of this type on this link"), sim::Hold{sim::FilterFor(hop)});
    }
    if (hop.is_forwarded()) return;
    menu.Add(_("Cut the link"), sim::Cut{hop.from, hop.to, false, hop.client},
             Unless(!is_cut, kAlreadyCut));
}

void AddLinkRows(const sim::Cluster& cluster, NodeId a, NodeId b, MenuBuilder& menu) {
    const sim::Network& network = cluster.network();
    const bool cut_a_to_b = network.IsCut(a, b);
    const bool cut_b_to_a = network.IsCut(b, a);
    menu.Add(_("Cut the link"), sim::Cut{a, b}, Unless(!cut_a_to_b || !cut_b_to_a, kAlreadyCut));
    menu.Add(_("Heal the link"), sim::Heal{sim::Cut{a, b}},
             Unless(cut_a_to_b || cut_b_to_a, _("The link is not cut.")));
    menu.Add(_("Lose 30% of messages"), sim::SetLinkLoss{a, b, sim::kRatioOne * 3 / 10});
    menu.Add(_("Raise latency to 40–80 ms"),
             sim::SetLinkLatency{a, b, {40 * sim::kMillisecond, 80 * sim::kMillisecond}});
    const bool is_limited = network.BandwidthOf(a, b, cluster.options()) != 0;
    menu.Add(is_limited ? _("Remove the bandwidth limit") : _("Limit bandwidth to 2 MB/s"),
             sim::SetLinkBandwidth{a, b, is_limited ? 0 : kLowBandwidth});
    for (const auto& [from, to] : {std::pair{a, b}, std::pair{b, a}}) {
        const Placeholders direction{{"from", menu.Names({from})}, {"to", menu.Names({to})}};
        menu.Separate().Add(menu.Say(_("Cut only {from} → {to}"), direction),
                            sim::Command(sim::Cut{from, to, true}),
                            Unless(!network.IsCut(from, to), kAlreadyCut));
        const sim::MessageFilter filter{.from = from, .to = to};
        const bool is_held = std::ranges::count(network.hold_filters(), filter) > 0;
        menu.Add(menu.Say(_("Hold messages {from} → {to}"), direction),
                 sim::Command(sim::Hold{filter}), Unless(!is_held, _("They are already held.")));
    }
    if (!network.hold_filters().empty()) menu.Separate().Add(kReleaseHeld, sim::Release{});
}

// ---- The cluster ----

// Returns the partition between `group`, which is sorted, and all other servers.
sim::Partition SplitOff(const sim::Cluster& cluster, const std::vector<NodeId>& group) {
    sim::Partition partition{{group, {}}};
    for (const sim::Server& server : cluster.servers()) {
        if (!std::ranges::binary_search(group, server.id()))
            partition.sides[1].push_back(server.id());
    }
    return partition;
}

// The leader's side in the two preset partitions, sorted. Its servers are neighbors on the ring, so
// that none has to change seats.
struct LeaderSides {
    std::vector<NodeId> minority{};  // As many voters as still leave a majority to the other side.
    std::vector<NodeId> majority{};  // As few voters as possible; empty if that is all of them.
    std::size_t voter_count = 0;
};

// During a membership change, a majority is one of both the old and the new voters (§6).
// Only running servers count toward it.
LeaderSides SidesOf(const raft::Node& leader, const sim::Cluster& cluster) {
    const std::size_t server_count = cluster.servers().size();
    raft::Configuration quorums{leader.configuration().voters,
                                leader.configuration().outgoing_voters};
    if (const auto& change = leader.leading()->pending_change)
        quorums.outgoing_voters = change->target_configuration().voters;
    const auto has_majority = [&](const std::vector<NodeId>& side, bool is_inside) {
        return QuorumValue(quorums, [&](NodeId id) {
                   const bool is_running =
                       raft::Number(id) <= server_count && cluster.server(id).up();
                   return int{is_running && (std::ranges::count(side, id) > 0) == is_inside};
               }) > 0;
    };
    const auto voters_in = [&](const std::vector<NodeId>& side) {
        return static_cast<std::size_t>(std::ranges::count_if(
            side, [&](NodeId id) { return id == leader.id() || quorums.IsVoter(id); }));
    };
    LeaderSides sides{
        {leader.id()}, {}, quorums.Members().size() + (quorums.IsVoter(leader.id()) ? 0 : 1)};
    // Of equal sides the smallest wins, and then the one that begins with the leader.
    for (std::size_t size = 1; size < server_count; ++size) {
        for (std::size_t before = 0; before < size; ++before) {
            const std::size_t first = raft::Number(leader.id()) - 1 + server_count - before;
            std::vector<NodeId> side;
            for (std::size_t i = 0; i < size; ++i)
                side.push_back(NodeAt((first + i) % server_count));
            if (has_majority(side, false) && voters_in(side) > voters_in(sides.minority))
                sides.minority = side;
            const std::size_t fewest =
                sides.majority.empty() ? sides.voter_count : voters_in(sides.majority);
            if (has_majority(side, true) && voters_in(side) < fewest) sides.majority = side;
        }
    }
    std::ranges::sort(sides.minority);
    std::ranges::sort(sides.majority);
    return sides;
}

// The rows are the same in every state, so that none moves while the cluster runs.
void AddPartitionRows(const View& view, const std::vector<NodeId>& picked_servers,
                      MenuBuilder& menu) {
    const sim::Cluster& cluster = view.cluster;
    const auto add_split = [&](const MsgId& label, const std::vector<NodeId>& group) {
        const sim::Partition partition = SplitOff(cluster, group);
        return &menu.Add(menu.Say(label, {{"group", menu.Names(group)},
                                          {"rest", menu.Names(partition.sides[1])}}),
                         sim::Command(partition));
    };
    const auto add_isolation = [&](const MsgId& label, NodeId id) {
        menu.Add(menu.Say(label, {{"server", menu.Names({id})}}), sim::Command(sim::Isolate{id}),
                 WhyNoIsolation(cluster, id));
    };
    const auto leader = cluster.leader();
    if (leader) {
        add_isolation(_("Isolate the leader, {server}"), *leader);
    } else {
        menu.Add(_("Isolate the leader"), sim::Isolate{}, kNoLeader);
    }
    if (const sim::Server* const selected = ServerAt(cluster, view.ui.picture.selected_target)) {
        add_isolation(_("Isolate the selected server, {server}"), selected->id());
    } else {
        menu.Add(_("Isolate the selected server"), sim::Isolate{}, _("Select a server first."));
    }
    const LeaderSides sides =
        leader ? SidesOf(cluster.server(*leader).node(), cluster) : LeaderSides();
    if (sides.voter_count > 2) {
        add_split(_("Leader in the minority: {group} | {rest}"), sides.minority);
    } else {
        menu.Add(_("Leader in the minority"), sim::Partition{},
                 leader ? _("This needs three voters.") : kNoLeader);
    }
    if (!sides.majority.empty()) {
        add_split(_("Leader in the majority: {group} | {rest}"), sides.majority);
    } else {
        const MsgId reason =
            sides.voter_count > 2 && !std::ranges::all_of(cluster.servers(), &sim::Server::up)
                ? _("Too few voters are running.")
                : _("A majority needs every voter.");
        menu.Add(_("Leader in the majority"), sim::Partition{}, leader ? reason : kNoLeader);
    }
    menu.AddPicker(_("Or click the servers on one side:"), cluster.servers().size());
    const bool has_two_sides =
        !picked_servers.empty() && picked_servers.size() < cluster.servers().size();
    MenuRow* const row =
        has_two_sides
            ? add_split(_("Apply partition: {group} | {rest}"), picked_servers)
            : &menu.Add(_("Apply partition"), sim::Partition{}, _("Each side needs a server."));
    row->is_main_button = true;
}

// Returns the commands that make `voters`, which are sorted, the voters by changing one server at a
// time. Servers are added first, so that the cluster never has fewer than at the start or the end.
std::vector<sim::Command> SingleChangesTo(const sim::Cluster& cluster,
                                          const std::vector<NodeId>& voters) {
    using enum raft::ChangeKind;
    std::vector<sim::Command> commands;
    if (cluster.options().node.membership_method == raft::Membership::kJoint)
        commands.emplace_back(sim::SetOption{.name = sim::OptionName::kMembership});
    const auto add = [&](raft::ChangeKind kind, NodeId id) {
        commands.emplace_back(sim::ChangeMembers{.change = {kind, id, {}}, .when_ready = true});
    };
    const raft::Configuration planned = PlannedConfiguration(cluster);
    for (const NodeId id : voters) {
        if (!planned.IsVoter(id)) add(planned.IsLearner(id) ? kPromote : kAdd, id);
    }
    for (const NodeId id : planned.voters) {
        if (!std::ranges::binary_search(voters, id)) add(kRemove, id);
    }
    return commands;
}

void AddMemberRows(const View& view, const MenuPlace& place, MenuBuilder& menu) {
    for (const raft::MembershipChange& change : {AddOrPromoteChange(view), RemoveChange(view)}) {
        const MsgId label = change.kind == raft::ChangeKind::kAdd ? _("Add {server}")
                            : change.kind == raft::ChangeKind::kPromote
                                ? _("Promote {server} to voter")
                                : _("Remove {server}");
        menu.Add(menu.Say(label, {{"server", menu.Names({change.server})}}),
                 sim::Command(sim::ChangeMembers{change}), WhyNoChange(view, change));
    }
    const auto add_method = [&](Submenu submenu, const MsgId& label, const MsgId& note) {
        MenuRow& row = menu.AddSubmenu(label, submenu);
        row.note = note;
        row.checked = place.submenu == submenu;
        row.is_radio_button = true;
    };
    menu.Separate();
    add_method(Submenu::kMembers, _("By joint consensus"),
               _("During the change, every decision needs a majority of the old voters and a "
                 "majority of the new voters."));
    add_method(Submenu::kSingleChanges, _("One server at a time"),
               _("Each change waits until the one before it is committed."));
    // There are always further new servers to choose.
    const std::vector<NodeId>& voters = place.picked_servers;
    const std::size_t server_count = view.cluster.servers().size();
    const std::size_t new_count =
        std::max<std::size_t>(voters.empty() ? 0 : raft::Number(voters.back()), server_count) -
        server_count;
    menu.AddPicker(_("Click the servers that are to be the voters:"),
                   std::min<std::size_t>(server_count + new_count + 2, sim::kServersMax));
    const raft::MembershipChange change{raft::ChangeKind::kReplace, {}, voters};
    const auto is_new = [&](NodeId id) { return !view.cluster.Has(id); };
    MenuRow& row = menu.Add(_("Start the change"), sim::ChangeMembers{change},
                            std::cmp_less(std::ranges::count_if(voters, is_new), new_count)
                                ? _("Add new servers in numerical order.")
                                : WhyNoChange(view, change));
    row.is_main_button = true;
    if (place.submenu != Submenu::kSingleChanges || !row.disabled_reason.empty()) return;
    row.prerequisite_commands = SingleChangesTo(view.cluster, voters);
    row.intent = row.prerequisite_commands.back();
    row.prerequisite_commands.pop_back();
}

void AddReleaseRows(const sim::Cluster& cluster, MenuBuilder& menu) {
    if (!cluster.network().hold_filters().empty()) menu.Add(kReleaseHeld, sim::Release{});
    if (cluster.has_held_timers()) menu.Add(_("Release all held timers"), sim::ReleaseTimers{});
}

// ---- The Options dialog ----

// Returns the values of option `name` for ranges of milliseconds.
std::vector<sim::SetOption> RangeSteps(sim::OptionName name,
                                       std::initializer_list<sim::Range> ranges) {
    std::vector<sim::SetOption> steps;
    for (const sim::Range& range : ranges)
        steps.push_back({.name = name,
                         .range = {range.low * sim::kMillisecond, range.high * sim::kMillisecond}});
    return steps;
}

void AddSizeAndTimerRows(const sim::Cluster& cluster, MenuBuilder& menu) {
    using enum sim::OptionName;
    MenuRow& size_row = menu.Add(menu.Say(_("Servers")), Intent());
    size_row.note = _("A new cluster replaces this run and keeps its options.");
    const std::size_t voter_count = PlannedConfiguration(cluster).voters.size();
    for (const std::uint32_t size : {3U, 5U, 7U, 9U}) {
        size_row.values.push_back({.label = std::to_string(size),
                                   .intent = ResizeCluster{size},
                                   .checked = size == voter_count});
    }
    // An end that is moved past the other one takes that along.
    const sim::Range current = sim::ValueOf(cluster.options(), kElectionTimeout).range;
    std::vector<sim::SetOption> minimums;
    std::vector<sim::SetOption> maximums;
    for (const Micros milliseconds : {25, 50, 100, 150, 155, 175, 200, 300, 500, 1000, 2000}) {
        const Micros end = milliseconds * sim::kMillisecond;
        minimums.push_back({.name = kElectionTimeout, .range = {end, std::max(end, current.high)}});
        maximums.push_back({.name = kElectionTimeout, .range = {std::min(end, current.low), end}});
    }
    const auto add_slider = [&](const MsgId& label, const std::vector<sim::SetOption>& steps,
                                Micros sim::Range::*end) -> MenuRow& {
        MenuRow& row = menu.AddSlider(label, steps);
        row.slider_text = sim::PrintDuration(current.*end);
        for (std::size_t i = 0; i < steps.size(); ++i)
            row.values[i].label = sim::PrintDuration(steps[i].range.*end);
        return row;
    };
    add_slider(_("Minimum timeout"), minimums, &sim::Range::low);
    add_slider(_("Maximum timeout"), maximums, &sim::Range::high).note =
        _("The election timeout: how long a follower waits for a leader before it starts an "
          "election. A narrow range causes split votes.");
    const auto intervals = RangeSteps(
        kHeartbeat, {{10, 10}, {20, 20}, {50, 50}, {75, 75}, {100, 100}, {200, 200}, {500, 500}});
    menu.AddSlider(_("Heartbeat interval"), intervals).note =
        _("Keep it well below the election timeout, or followers will start needless elections.");
}

void AddNetworkRows(const sim::ClusterOptions& options, MenuBuilder& menu) {
    using enum sim::OptionName;
    std::vector<sim::SetOption> losses;
    for (const sim::PartsPerMillion percent : {0, 1, 2, 5, 10, 20, 30, 50, 75})
        losses.push_back({.name = kLoss, .fraction = sim::kRatioOne / 100 * percent});
    menu.Head(_("Network")).AddSlider(_("Message loss"), losses);
    const auto latencies = RangeSteps(
        kLatency,
        {{1, 2}, {2, 6}, {6, 8}, {5, 15}, {10, 30}, {20, 60}, {50, 150}, {100, 300}, {250, 750}});
    menu.AddSlider(_("Latency"), latencies);
    menu.AddSwitch(_("Reordering"), _("A message can overtake an earlier one on the same link."),
                   kReorder);
    const bool is_limited = options.bandwidth != 0;
    menu.AddOption(_("Limited bandwidth"),
                   _("Turning this on limits links to 2 MB/s. A server's menu can then "
                     "write a large value."),
                   is_limited,
                   sim::SetOption{.name = kBandwidth, .count = is_limited ? 0 : kLowBandwidth});
}

void AddReadModeRows(const sim::ClusterOptions& options, MenuBuilder& menu) {
    const auto add = [&](const MsgId& label, const MsgId& note, sim::DefaultRead mode) -> MenuRow& {
        MenuRow& row = menu.AddOption(label, note, options.default_read_mode == mode,
                                      sim::SetOption{.name = sim::OptionName::kDefaultRead,
                                                     .count = static_cast<std::uint32_t>(mode)});
        row.is_radio_button = true;
        return row;
    };
    add(_("Read mode: ReadIndex"), _("The leader first confirms its leadership with a majority."),
        sim::DefaultRead::kReadIndex);
    MenuRow& lease_row = add(_("Read mode: lease"),
                             _("With a valid lease, the leader answers at once. Uses CheckQuorum."),
                             sim::DefaultRead::kLease);
    if (!options.node.check_quorum) {
        lease_row.prerequisite_commands = {
            sim::SetOption{.name = sim::OptionName::kCheckQuorum, .is_on = true}};
    }
    add(_("Read mode: leader's local state"), _("A deposed leader can return a stale value."),
        sim::DefaultRead::kLeader);
    add(_("Read mode: any server's local state"),
        _("Any server that lags behind can return a stale value."), sim::DefaultRead::kLocal);
}

void AddClientOptionRows(const sim::Cluster& cluster, MenuBuilder& menu) {
    const bool has_load = cluster.load().commands_per_second != 0;
    menu.AddOption(_("Continuous writes"), _("Turning this on sends 20 writes per second."),
                   has_load, sim::Load{has_load ? 0U : 20U});
    AddReadModeRows(cluster.options(), menu.Separate());
}

// An addition to Figure 2 that has a switch.
struct Extension {
    const char* setting;  // The arguments of `set` that turn it on. The option's default is off.
    MsgId name;           // Within a list.
    MsgId title;
    MsgId description;
    const char* lesson_id;  // The lesson or the scenario that teaches it.
};

constexpr Extension kExtensions[] = {
    {"noop on", _("no-op", "an extension"), _("No-op entry"),
     _("A new leader appends an empty entry at once, not only on demand."), "lesson-10-figure-8"},
    {"fsync 1ms", _("disk delay", "an extension"), _("Disk delay"),
     _("A disk write takes time, and a crash before it ends loses it."),
     "lesson-14-persistent-state"},
    {"backoff fast", _("fast backoff", "an extension"), _("Fast backoff"),
     _("A rejection can lower nextIndex by a whole term."), "log-repair-fast"},
    {"inflight 0", _("pipelining", "an extension"), _("Pipelining"),
     _("The leader sends new entries without waiting for replies."), "replicator"},
    {"prevote on", _("pre-vote", "an extension"), _("Pre-vote"),
     _("A server checks that it could win before raising its term."), "lesson-23-pre-vote"},
    {"checkquorum on", _("CheckQuorum", "an extension"), _("CheckQuorum"),
     _("A leader steps down if it does not hear from a majority."), "lesson-23-pre-vote"},
    {"snapshot-every 50", _("snapshots", "an extension"), _("Automatic snapshots"),
     _("A server compacts its log as it grows. Random faults turn this on."),
     "lesson-16-snapshots"},
    {"client-sessions on", _("sessions", "an extension"), _("Client sessions"),
     _("Clients register first, so a retried write is applied only once."),
     "lesson-15-client-sessions"},
    {"client-retry on", _("retries", "an extension"), _("Client retries"),
     _("Clients follow redirects and resend; this turns sessions on too."),
     "lesson-15-client-sessions"},
};

void AddProtocolOptionRows(const sim::ClusterOptions& options, MenuBuilder& menu) {
    using enum sim::OptionName;
    menu.Head(_("Extensions of Figure 2"));
    for (const Extension& extension : kExtensions) {
        const sim::SetOption on = sim::ParseSetting(extension.setting);
        const sim::SetOption off = sim::ValueOf({}, on.name);
        const bool is_on = ValueOf(options, on.name) != off;
        MenuRow& row =
            menu.AddOption(extension.title, extension.description, is_on, is_on ? off : on);
        row.lesson_id = extension.lesson_id;
        // Without sessions, a retried write can take effect twice.
        if (on.name == kClientRetry && !is_on && !options.clients_use_sessions)
            row.prerequisite_commands = {sim::SetOption{.name = kClientSessions, .is_on = true}};
    }
    menu.Head(_("Other variants"));
    menu.AddSwitch(_("Joint consensus for every change"),
                   _("When off, adding or removing one voter skips the joint phase."), kMembership);
    menu.Add(menu.Say(_("Change a rule…")), ShowRules{options.node.bugs});
}

Menu ClusterMenuOf(const View& view, const MenuPlace& place) {
    const sim::Cluster& cluster = view.cluster;
    Menu menu{.title = view.Say(_("Cluster"))};
    MenuBuilder builder(view, menu);
    switch (place.submenu) {
        case Submenu::kMain:
        case Submenu::kFaults:
        case Submenu::kAll:
            builder.AddSubmenu(_("Partition the network…"), Submenu::kPartition);
            builder.AddSubmenu(_("Change membership…"), Submenu::kMembers);
            AddReleaseRows(cluster, builder.Separate());
            break;
        case Submenu::kPartition:
            menu.title = view.Say(_("Partition the network…"));
            menu.hint = _("To cut single links, drag a line across them in the cluster.");
            AddPartitionRows(view, place.picked_servers, builder);
            break;
        case Submenu::kMembers:
        case Submenu::kSingleChanges:
            menu.title = view.Say(_("Change membership…"));
            AddMemberRows(view, place, builder);
            break;
        case Submenu::kClusterOptions:
            AddSizeAndTimerRows(cluster, builder);
            AddNetworkRows(cluster.options(), builder);
            AddReleaseRows(cluster, builder.Separate());
            break;
        case Submenu::kProtocolOptions:
            AddProtocolOptionRows(cluster.options(), builder);
            break;
        case Submenu::kClientOptions:
            AddClientOptionRows(cluster, builder);
            break;
    }
    menu.title = menu.title.substr(0, menu.title.find("…"));
    return menu;
}

// Whether `row` of a server's menu is one that a lecturer needs in every class.
bool IsNeededInClass(const MenuRow& row) {
    const auto* const command = row.intent.As<sim::Command>();
    if (command == nullptr || row.is_rare_fault) return false;
    if (const auto* const heal = command->As<sim::Heal>()) return *heal == sim::Heal{};
    if (const auto* const put = command->As<sim::ClientCommand>()) return put->operation.size == 0;
    return command->Is<sim::Crash, sim::Restart, sim::Resume, sim::FireTimeout>() ||
           (command->Is<sim::Isolate>() && row.disabled_reason.empty());
}

// Keeps the rows of `submenu`, in their groups, and adds the row that leads to the others. Those
// are the rare faults or, if the menu `is_brief`, all that are not needed in class.
void KeepRowsOf(const View& view, Submenu submenu, bool is_brief, Menu& menu) {
    std::vector<MenuRow> all_rows = std::exchange(menu.rows, {});
    bool begins_group = false;
    for (MenuRow& row : all_rows) {
        begins_group = begins_group || row.has_separator;
        const bool is_rare = is_brief ? !IsNeededInClass(row) : row.is_rare_fault;
        if (is_rare != (submenu == Submenu::kFaults)) continue;
        row.has_separator = std::exchange(begins_group, false) && !menu.rows.empty();
        menu.rows.push_back(std::move(row));
    }
    if (submenu == Submenu::kFaults || menu.rows.size() == all_rows.size()) return;
    MenuBuilder(view, menu)
        .Separate()
        .AddSubmenu(is_brief ? _("More…") : _("Rare faults…"), Submenu::kFaults);
}

// ---- In a challenge ----

// Puts the basic actions first, in rows that every server has in every state. A student repeats
// them many times, and a wrong one can lose the challenge.
void PutBasicRowsFirst(const View& view, const sim::Server& server, Menu& menu) {
    const NodeId id = server.id();
    std::vector<MenuRow> other_rows = std::exchange(menu.rows, {});
    MenuBuilder builder(view, menu);
    const sim::ClientCommand put = NextPut(view.cluster, id);
    builder.Add(_("Force an election timeout"), sim::FireTimeout{id}, WhyNoTimeout(server));
    builder.Add(ProposeLabel(view, put), sim::Command(put), WhyNotRunning(server));
    builder.Add(_("Crash", "action bar"), sim::Crash{id},
                Unless(server.up(), WhyNotRunning(server)));
    builder.Add(_("Restart", "action bar"), sim::Restart{id},
                Unless(!server.up(), _("The server has not crashed.")));
    builder.Add(_("Isolate"), sim::Isolate{id}, WhyNoIsolation(view.cluster, id));
    builder.Add(_("Heal the network"), sim::Heal{}, WhyNoHeal(view.cluster));
    for (MenuRow& row : other_rows) {
        const auto* const command = row.intent.As<sim::Command>();
        if (command == nullptr || !command->Is<sim::FireTimeout, sim::ClientCommand, sim::Crash,
                                               sim::Restart, sim::Isolate, sim::Heal, sim::Cut>())
            menu.rows.push_back(std::move(row));
    }
}

// Removes the rows that the run's challenge does not allow, if it has one.
void KeepAllowedRows(const View& view, Menu& menu) {
    const raft::course::Challenge* const challenge = view.app_state.challenge;
    if (challenge == nullptr) return;
    const auto is_forbidden = [&](const MenuRow& row) {
        if (row.submenu) {
            return !IsOffered(view, SpecOf(row.submenu == Submenu::kPartition ? Action::kPartition
                                                                              : Action::kMembers));
        }
        if (row.intent.As<EditDisk>() != nullptr) return !challenge->Allows("edit");
        const Intent& intent = row.values.empty() ? row.intent : row.values.front().intent;
        const auto* const command = intent.As<sim::Command>();
        return command == nullptr || !challenge->ForbiddenPartOf(*command).empty();
    };
    const auto before_picker = std::span(menu.rows).first(menu.picker_row_index);
    if (menu.picker_server_count > 0 && is_forbidden(menu.rows[menu.picker_row_index]))
        menu.picker_server_count = 0;
    if (!challenge->Allows("cut")) menu.hint = {};  // The only hint is about cutting links.
    menu.picker_row_index -=
        static_cast<std::size_t>(std::ranges::count_if(before_picker, is_forbidden));
    std::erase_if(menu.rows, is_forbidden);
}

}  // namespace

ProtocolLabel ProtocolLabelOf(const sim::ClusterOptions& options) {
    using enum sim::OptionName;
    const auto differs = [&](sim::OptionName name) {
        return ValueOf(options, name) != sim::ValueOf({}, name);
    };
    raft::LocalizedText names;
    raft::LocalizedText short_names;
    const auto add = [&](const raft::LocalizedText& name) {
        constexpr std::size_t kShortBytesMax = 12;
        const bool is_short = names.empty() && name.english().size() <= kShortBytesMax;
        short_names = is_short ? name : raft::LocalizedText("…");
        names = names.empty()
                    ? name
                    : raft::FormatText(_("{first}, {last}"), {{"first", names}, {"last", name}});
    };
    for (const Extension& extension : kExtensions) {
        if (differs(sim::ParseSetting(extension.setting).name)) add(extension.name);
    }
    if (!options.node.bugs.empty()) add(_("bug", "an extension"));
    // These have no switch here, so they go by the names that scripts use.
    for (const sim::OptionSpec& spec : sim::kOptions) {
        const bool is_protocol =
            spec.id >= kLeaderDisk || spec.id == kLease || spec.id == kMaxEntries;
        if (is_protocol && differs(spec.id))
            add(raft::LocalizedText(std::string(spec.name) + " " +
                                    PrintOptionValue(ValueOf(options, spec.id))));
    }
    // Message loss outlasts Start over, and the picture has no lasting mark for it.
    if (differs(kLoss))
        add(raft::FormatText(_("{rate} loss"), {{"rate", sim::PrintPercent(options.loss_rate)}}));
    constexpr MsgId kFigure2 = _("Figure 2", "the protocol in use");
    if (names.empty()) return {kFigure2, kFigure2};
    constexpr MsgId kExtended = _("Figure 2 + {extensions}");
    return {raft::FormatText(kExtended, {{"extensions", names}}),
            raft::FormatText(kExtended, {{"extensions", short_names}})};
}

Menu MenuOf(const View& view, const Target& target, const MenuPlace& place) {
    const sim::Cluster& cluster = view.cluster;
    Menu menu;
    MenuBuilder builder(view, menu);
    if (target.kind == TargetKind::kEvent) {
        menu.title = view.Say(_("Event", "menu"));
        builder.Add(builder.Say(_("Show its causes")), AskWhy{target.id});
        builder.Add(builder.Say(_("Go to this event")), GoToEvent{target.id});
        builder.Add(builder.Say(_("Show details")), Select{target});
        return menu;
    }
    if (cluster.is_read_only()) return menu;
    if (target.kind == TargetKind::kRing) {
        menu = ClusterMenuOf(view, place);
        KeepAllowedRows(view, menu);
        return menu;
    }
    const NodeId a = NodeAt(target.id);
    const NodeId b = NodeAt(target.secondary_id);
    if (const auto* server = ServerAt(cluster, target)) {
        menu.title = builder.Names({a}) + " · " + ServerTitle(view, *server);
        AddServerRows(view, *server, builder);
        if (view.app_state.challenge != nullptr) PutBasicRowsFirst(view, *server, menu);
    } else if (const auto* in_flight_message = FlightAt(cluster, target)) {
        menu.title = raft::NameOf(raft::TypeOf(in_flight_message->message));
        AddMessageRows(cluster, *in_flight_message, builder);
    } else if (const auto* client_message = ClientMessageAt(cluster, target)) {
        menu.title = ClientMessageTitle(client_message->hop);
        AddClientMessageRows(cluster.network(), *client_message, builder);
    } else if (target.kind == TargetKind::kLink && cluster.Has(a) && cluster.Has(b)) {
        menu.title = builder.Say(_("Link {a} – {b}"),
                                 {{"a", builder.Names({a})}, {"b", builder.Names({b})}});
        AddLinkRows(cluster, a, b, builder);
    }
    KeepAllowedRows(view, menu);
    // In Present mode, a server's whole menu would cover the logs and the caption.
    const bool is_brief = target.kind == TargetKind::kServer && view.place().in_present_mode &&
                          view.app_state.challenge == nullptr;
    if (place.submenu != Submenu::kAll) KeepRowsOf(view, place.submenu, is_brief, menu);
    return menu;
}

std::vector<NodeId> InitialPicks(const sim::Cluster& cluster, Submenu submenu) {
    if (submenu != Submenu::kMembers && submenu != Submenu::kSingleChanges) return {};
    return PlannedConfiguration(cluster).voters;
}

std::string ProposeLabel(const View& view, const sim::ClientCommand& put) {
    return view.translator.Say(_("Write {key} = {value}"),
                               {{"key", put.operation.key}, {"value", put.operation.value}});
}

}  // namespace render::views
