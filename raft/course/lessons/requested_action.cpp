// Finds the objects that a command acts on, and compares the user's command with the script's.

#include "raft/course/lessons/requested_action.h"

#include <algorithm>
#include <optional>

#include "raft/sim/commands/client_commands.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/manual_commands.h"
#include "raft/sim/commands/message_commands.h"
#include "raft/sim/commands/protocol_commands.h"

namespace raft::course {

namespace {

// Returns the field `server` of `command`, if it is one of the `Structs`.
template <class... Structs>
std::optional<NodeId> ServerFieldOf(const sim::Command& command) {
    std::optional<NodeId> server;
    ((server = command.Is<Structs>() ? command.As<Structs>()->server : server), ...);
    return server;
}

std::optional<NodeId> ServerActedOn(const sim::Command& command) {
    if (const auto* const transfer = command.As<sim::TransferLeadershipCommand>())
        return transfer->target;
    if (const auto* const members = command.As<sim::ChangeMembers>()) return members->change.server;
    if (const auto* const write = command.As<sim::ClientCommand>()) return write->to;
    if (const auto* const read = command.As<sim::GetValue>()) return read->from;
    return ServerFieldOf<sim::Crash, sim::Restart, sim::StopServer, sim::Pause, sim::Resume,
                         sim::Isolate, sim::Wipe, sim::SetClockRate, sim::SetServerFsync,
                         sim::SetDiskFault, sim::FireTimeout, sim::SendHeartbeats,
                         sim::TakeSnapshot, sim::TickServer, sim::PersistNow, sim::ApplyNow,
                         sim::SetFixedTimeout, sim::Edit>(command);
}

std::optional<sim::Cut> LinkActedOn(const sim::Command& command) {
    if (const auto* const cut = command.As<sim::Cut>()) return *cut;
    if (const auto* const heal = command.As<sim::Heal>()) return heal->link;
    if (const auto* const set = command.As<sim::SetLinkLatency>()) return {{set->from, set->to}};
    if (const auto* const set = command.As<sim::SetLinkLoss>()) return {{set->from, set->to}};
    if (const auto* const set = command.As<sim::SetLinkBandwidth>()) return {{set->from, set->to}};
    return std::nullopt;
}

std::optional<sim::MessageSelector> MessagesActedOn(const sim::Command& command) {
    if (const auto* const deliver = command.As<sim::Deliver>()) return deliver->selector;
    if (const auto* const drop = command.As<sim::Drop>()) return drop->selector;
    if (const auto* const duplicate = command.As<sim::Duplicate>()) return duplicate->selector;
    if (const auto* const delay = command.As<sim::Delay>()) return delay->selector;
    return std::nullopt;
}

std::vector<Target> MessageTargets(const sim::MessageSelector& selector, bool skips_held,
                                   const sim::Cluster& cluster) {
    using Which = sim::MessageSelector::Which;
    if (selector.id) return {{TargetKind::kMessage, *selector.id, 0}};
    std::vector<Target> targets;
    const sim::Clients& clients = cluster.simulation().clients;
    for (const sim::Clients::Slot slot : clients.Select(selector))
        targets.push_back({TargetKind::kMessage, clients.message(slot).id, 0});
    const sim::Network& network = cluster.network();
    for (const sim::Network::Slot slot : network.Matching(selector.filter)) {
        if (!skips_held || !network.at(slot).held)
            targets.push_back({TargetKind::kMessage, network.at(slot).id, 0});
    }
    if (targets.empty() || selector.match_choice == Which::kAll) return targets;
    return {selector.match_choice == Which::kFirst ? targets.front() : targets.back()};
}

// Returns the links that are cut after `commands`, or nullopt if one is refused.
std::optional<std::vector<bool>> CutLinksAfter(std::span<const sim::Command> commands,
                                               sim::Cluster cluster) {
    for (const sim::Command& command : commands) {
        if (!cluster.Do(command).ok()) return std::nullopt;
    }
    std::vector<bool> is_cut;
    for (const sim::Server& from : cluster.servers()) {
        for (const sim::Server& to : cluster.servers())
            is_cut.push_back(from.id() != to.id() && cluster.network().IsCut(from.id(), to.id()));
    }
    for (const sim::Client& client : cluster.clients()) {
        for (const sim::Server& server : cluster.servers()) {
            for (const sim::ClientHop& hop : sim::HopsBetween(client.id, server.id()))
                is_cut.push_back(cluster.network().CutEvent(hop).has_value());
        }
    }
    return is_cut;
}

// A request without a recipient may go to any server, so it matches any recipient.
bool RecipientsAgree(std::optional<NodeId> a, std::optional<NodeId> b) {
    return !a || !b || a == b;
}

}  // namespace

std::vector<Target> TargetsOfAction(const sim::Command& command, const sim::Cluster& cluster) {
    if (const auto server = ServerActedOn(command); server && cluster.Has(*server))
        return {{TargetKind::kServer, Number(*server) - 1, 0}};
    if (const auto selector = MessagesActedOn(command)) {
        const bool skips_held =
            command.Is<sim::Deliver>() && selector->filter == sim::MessageFilter{};
        return MessageTargets(*selector, skips_held, cluster);
    }
    if (const auto* const release = command.As<sim::Release>()) {
        std::vector<Target> targets = MessageTargets(
            {.filter = release->filter, .match_choice = sim::MessageSelector::Which::kAll}, false,
            cluster);
        std::erase_if(targets, [&](const Target& candidate) {
            const sim::InFlightMessage* const in_flight = cluster.network().Find(candidate.id);
            return in_flight != nullptr && !in_flight->held;
        });
        return targets;
    }
    const std::optional<sim::Cut> link = LinkActedOn(command);
    if (!link) return {};
    // A client's link is in the menu of its server.
    if (link->client != ClientId{})
        return {{TargetKind::kServer, Number(std::max(link->from, link->to)) - 1, 0}};
    return {{TargetKind::kLink, Number(std::min(link->from, link->to)) - 1,
             Number(std::max(link->from, link->to)) - 1}};
}

bool ChangeSameLinks(std::span<const sim::Command> commands, const sim::Command& requested,
                     const sim::Cluster& cluster) {
    const auto changes_links = [](const sim::Command& command) {
        return command.Is<sim::Cut, sim::Heal, sim::Partition, sim::Isolate>();
    };
    return changes_links(requested) && std::ranges::all_of(commands, changes_links) &&
           CutLinksAfter(commands, cluster) == CutLinksAfter({&requested, 1}, cluster);
}

bool IsSameAction(const sim::Command& command, const sim::Command& requested,
                  const sim::Cluster& cluster) {
    if (command == requested || ChangeSameLinks({&command, 1}, requested, cluster)) return true;
    const bool delivers_held = command.Is<sim::Deliver>() && requested.Is<sim::Release>();
    if (&command.type() != &requested.type() && !delivers_held) return false;
    if (const auto* const write = command.As<sim::ClientCommand>())
        return RecipientsAgree(write->to, requested.As<sim::ClientCommand>()->to);
    if (const auto* const read = command.As<sim::GetValue>())
        return RecipientsAgree(read->from, requested.As<sim::GetValue>()->from);
    if (const auto* const members = command.As<sim::ChangeMembers>())
        return members->change == requested.As<sim::ChangeMembers>()->change;
    const std::vector<Target> targets = TargetsOfAction(command, cluster);
    return std::ranges::find_first_of(targets, TargetsOfAction(requested, cluster)) !=
           targets.end();
}

bool IsDeterminedByTargets(const sim::Command& command) {
    return command.Is<sim::Deliver, sim::Drop, sim::Duplicate, sim::Release, sim::Cut, sim::Heal,
                      sim::Partition, sim::Isolate, sim::ChangeMembers>();
}

}  // namespace raft::course
