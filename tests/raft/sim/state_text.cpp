// Serializes a cluster's observable state as text.
#include "tests/raft/sim/state_text.h"

#include <optional>
#include <sstream>

#include "raft/explain/events/describe.h"
#include "raft/sim/script/script.h"

namespace raft::sim {

namespace {

template <class Number>
std::string Or(const std::optional<Number>& number) {
    return number.has_value() ? std::to_string(*number) : "-";
}

std::string Name(const std::optional<NodeId>& id) {
    return id.has_value() ? PrintServer(*id) : "-";
}

void Show(std::ostringstream& out, const Log& log) {
    out << " log " << log.base().index << "/" << log.base().term;
    for (Index i = log.base().index + 1; i <= log.last_index(); ++i) out << " " << log.At(i).term;
}

void ShowNode(std::ostringstream& out, const Node& node) {
    out << " term " << node.current_term() << " vote " << Name(node.voted_for()) << " leader "
        << Name(node.leader()) << " role " << static_cast<int>(node.role()) << " commit "
        << node.commit_index() << " applied " << node.last_applied() << " saved "
        << node.saved_index() << " config " << node.configuration_index() << " timeout "
        << node.election_timeout() << " elapsed " << node.election_elapsed() << " clock "
        << node.clock() << " timer " << Or(node.TimeUntilNextTimer()) << " lease "
        << Or(node.LeaseLeft()) << " chunks " << Or(node.snapshot_bytes_stored());
    Show(out, node.log());
    for (const VoteReplies* votes : {node.candidate_votes(), node.pre_candidate_votes()}) {
        if (votes == nullptr) continue;
        for (const NodeId id : votes->granted_by) out << " yes " << PrintServer(id);
        for (const NodeId id : votes->rejected_by) out << " no " << PrintServer(id);
    }
    if (node.leading() == nullptr) return;
    out << " round " << node.leading()->heartbeat_round << " beat "
        << node.leading()->heartbeat_elapsed;
    for (const Progress& progress : node.leading()->progress) {
        out << " " << PrintServer(progress.id) << " " << progress.match_index << "<"
            << progress.next_index;
    }
}

void ShowServer(std::ostringstream& out, const Server& server, Micros now) {
    const Disk& disk = server.disk();
    out << PrintServer(server.id()) << (server.up() ? " up" : " down")
        << (server.paused() ? " paused" : "") << " due " << Or(server.TimerDue(now)) << " elapsed "
        << server.ElectionElapsed(now) << " at " << server.clock().At(now) << " stage "
        << (server.next_stage().has_value() ? static_cast<int>(*server.next_stage()) : -1)
        << " queued " << server.queued() << " promises " << server.deferred_messages().size()
        << " pending " << server.pending_requests().size() << " reads "
        << server.waiting_reads().size() << " apply until " << server.apply_limit_index();
    ShowNode(out, server.node());
    out << " disk " << disk.durable().hard_state.term << " "
        << Name(disk.durable().hard_state.voted_for) << " " << disk.pending_writes().size() << " "
        << disk.last_write_number() << " " << disk.fsync_generation() << " "
        << disk.fsync_started_at() << " " << disk.fsync_done_at() << " " << NameOf(disk.condition())
        << disk.is_blocked() << disk.has_torn_write() << disk.lacks_snapshot()
        << disk.damaged_indexes().size();
    Show(out, disk.durable().log);
    out << " machine " << server.state_machine().last_applied() << "\n"
        << server.state_machine().Save();
}

void ShowNetwork(std::ostringstream& out, const Network& network) {
    for (const InFlightMessage* flight : network.InFlight()) {
        out << "#" << flight->id << " " << NameOf(TypeOf(flight->message)) << " "
            << PrintServer(flight->message.from) << PrintServer(flight->message.to) << " term "
            << flight->message.term << " sent " << flight->sent_at << " due "
            << Or(flight->arrival_time()) << " next " << Or(flight->arrival_or_loss_time())
            << (flight->held ? " held" : "") << (flight->awaits_manual_delivery ? " waits" : "")
            << (flight->will_be_lost ? " doomed" : "") << " because " << flight->cause << "\n";
    }
    for (const Network::Direction& cut : network.cut_links()) {
        out << "cut " << PrintServer(cut.from) << PrintServer(cut.to) << " "
            << network.CutEvent(cut.from, cut.to) << "\n";
    }
    out << "holds " << network.hold_filters().size() << " settings "
        << network.link_settings().size() << "\n";
}

void ShowClients(std::ostringstream& out, const Cluster& cluster) {
    for (const Client& client : cluster.clients()) {
        out << "client " << Number(client.id) << " " << static_cast<int>(client.session_state)
            << " " << client.last_serial << " " << client.session_index << " "
            << Name(client.leader_hint) << " " << client.queued_requests.size() << " "
            << client.newest_seen_entry.index << "\n";
    }
    for (const Request& request : cluster.requests()) {
        out << "request " << request.id << " " << static_cast<int>(request.status) << " "
            << PrintServer(request.last_contacted_server) << " " << request.attempt_count << " "
            << request.redirect_count << " " << request.entry_id.index << " "
            << request.result_value.value_or("-") << " because " << request.cause << "\n";
    }
    const LoadState& load = cluster.load();
    out << "load " << load.commands_per_second << " " << load.sent_count << " " << load.tick_count
        << " " << load.generation << "\n";
}

}  // namespace

std::string StateText(const Cluster& cluster) {
    std::ostringstream out;
    const Position position = cluster.position();
    out << "now " << cluster.now() << " next " << Or(cluster.NextDue()) << " event "
        << cluster.last_event() << " delivered " << cluster.delivered_count() << " violations "
        << cluster.violations().size() << " stalls " << cluster.stalls().size() << "\nplace "
        << position.step_count << " " << position.stage_count << " " << position.at << " "
        << position.steps_at_current_time << " " << position.stages_since_step << " "
        << position.is_quiescent << "\n";
    for (const Server& server : cluster.servers()) ShowServer(out, server, cluster.now());
    ShowNetwork(out, cluster.network());
    ShowClients(out, cluster);
    return out.str();
}

std::string EventsText(const Cluster& cluster, EventId since) {
    std::ostringstream out;
    for (const Event& event : cluster.events()) {
        if (event.id <= since) continue;
        out << event.id << " " << event.cause << " " << event.at << " " << Name(event.server) << " "
            << explain::Describe(event).text << "\n";
    }
    return out.str();
}

}  // namespace raft::sim
