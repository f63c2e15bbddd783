// Translates the model's moves into script commands.
#include "raft/verify/model_check/witness.h"

#include <algorithm>
#include <utility>

#include "raft/explain/why_not/why_not.h"
#include "raft/sim/commands/message_commands.h"
#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/script/script.h"

namespace raft::verify {

namespace {

LocalizedText WhyNoSearch(const sim::Cluster& cluster) {
    if (cluster.is_draw_only()) return sim::kDrawingCannotRun;
    constexpr std::size_t kMessagesInFlightMax = 40;
    constexpr Index kEntriesMax = 500;
    if (cluster.imported_trace()) return _("an imported trace is read-only");
    bool is_too_large = cluster.servers().size() > kExploredServersMax ||
                        cluster.network().size() > kMessagesInFlightMax;
    for (const sim::Server& server : cluster.servers()) {
        is_too_large = is_too_large || server.node().log().last_index() > kEntriesMax;
        if (server.armed_crash_stage())
            return sim::About(server.id(),
                              _("{server} is about to crash; step past the crash first"));
        if (server.disk().condition() != sim::DiskFault::kOk || server.disk().has_lost_data())
            return sim::About(server.id(),
                              _("the model checker does not model the fault of {server}'s disk"));
    }
    if (!is_too_large) return {};
    return FormatText(
        _("the model checker accepts at most {servers} servers, {messages} messages in flight and "
          "{entries} entries"),
        {{"servers", kExploredServersMax},
         {"messages", kMessagesInFlightMax},
         {"entries", kEntriesMax}});
}

// Returns the oldest message in flight that equals the model's message `number`, or 0.
sim::MessageId FindMessageInFlight(const sim::Cluster& cluster, const StateSpace& space,
                                   std::uint32_t number) {
    const auto fingerprint_of = [&](Message message) {
        // The simulation has its own numbers for the reads that the search adds.
        const auto normalize_read_id = [&](std::uint64_t& read) {
            read = std::min(read, space.workload().last_request_id() + 1);
        };
        if (auto* request = std::get_if<ReadIndex>(&message.body))
            normalize_read_id(request->read_id);
        if (auto* reply = std::get_if<ReadIndexReply>(&message.body))
            normalize_read_id(reply->read_id);
        return Fingerprint().Add(space.Canonicalize(std::move(message))).value();
    };
    const std::uint64_t wanted_fingerprint = fingerprint_of(space.message(number));
    for (const sim::InFlightMessage* in_flight_message : cluster.network().InFlight()) {
        if (fingerprint_of(in_flight_message->message) == wanted_fingerprint)
            return in_flight_message->id;
    }
    return 0;
}

ScriptLines LinesOfWait(const sim::Cluster& cluster, std::uint32_t jump_bits) {
    ScriptLines lines;
    for (const sim::Server& server : cluster.servers()) {
        const Micros jump =
            ClockJumpOf(cluster.options().node, std::exchange(jump_bits, jump_bits >> 2U));
        if (!server.up()) continue;
        lines.push_back("set tick " + sim::PrintDuration(jump));
        lines.push_back("tick " + PrintServer(server.id()));
    }
    return lines;
}

ScriptLines LinesOfAbort(const sim::Cluster& cluster, const sim::Server& server) {
    const auto timeout = UntilTransferTimeout(server.node());
    if (!timeout) return {};
    return {"set tick " + sim::PrintDuration(*timeout - server.TimeSinceLastTick(cluster.now())),
            "tick " + PrintServer(server.id()),
            "set tick " + sim::PrintDuration(cluster.options().tick_duration)};
}

ScriptLines LinesOfInput(const sim::Cluster& cluster, const Workload& workload, const Move& move,
                         sim::MessageId message) {
    const NodeId id{move.server_index + 1U};
    const std::string server = PrintServer(id);
    switch (move.kind) {
        case Move::Kind::kDeliver:
            if (!move.is_duplicated) return {"deliver #" + std::to_string(message)};
            return {"duplicate #" + std::to_string(message), "deliver #" + std::to_string(message)};
        case Move::Kind::kTimeout:
            return {"timeout " + server};
        case Move::Kind::kHeartbeat:
            return {"heartbeat " + server};
        case Move::Kind::kCommand: {
            const raft::LogCommand command = workload.CommandAt(move.argument);
            const bool is_put = command.operation.kind == Operation::Kind::kPut;
            return {sim::PrintOperation(command.operation) + " to " + server + " as " +
                    PrintClient(command.client) + (is_put ? " no-session" : "")};
        }
        case Move::Kind::kRetry:
            return {"retry " + PrintClient(workload.CommandAt(0).client) + " to " + server};
        case Move::Kind::kRead:
            return {"get " + workload.key() + " from " + server + " as " +
                    PrintClient(workload.ReaderAt(move.argument)) + " mode " +
                    NameOf(ReadModeUnder(cluster.options().node))};
        case Move::Kind::kRequest:
            return {sim::Print(
                sim::DeliverRequest{workload.waiting_requests()[move.argument].request.id, id})};
        case Move::Kind::kChange:
            if (const auto change = ChangeTo(cluster.server(id).node(), move.argument))
                return {sim::Print(sim::ChangeMembers{*change, id})};
            return {};
        case Move::Kind::kCrash:
            return {"crash " + server, "restart " + server};
        case Move::Kind::kWait:
            return LinesOfWait(cluster, move.argument);
        case Move::Kind::kSnapshot:
            return {sim::Print(sim::TakeSnapshot{id, move.argument})};
        case Move::Kind::kTransfer:
            return {sim::Print(sim::TransferLeadershipCommand{NodeId{move.argument + 1}, id})};
        case Move::Kind::kAbort:
            return LinesOfAbort(cluster, cluster.server(id));
        case Move::Kind::kRestart:
            return {"restart " + server};
    }
    RAFT_CHECK(false);
}

// Drops undelivered messages and adds pauses. Messages sent by the last step stay in flight.
std::optional<Witness> Tidied(const sim::Cluster& start, Witness witness,
                              const std::vector<sim::MessageId>& delivered_message_ids) {
    witness.final_cluster = start;
    for (ScriptLines& step : witness.step_lines) {
        ScriptLines prefix_lines;
        for (const sim::InFlightMessage* in_flight_message :
             witness.final_cluster.network().InFlight()) {
            if (std::ranges::count(delivered_message_ids, in_flight_message->id) == 0)
                prefix_lines.push_back("drop #" + std::to_string(in_flight_message->id));
        }
        prefix_lines.emplace_back("run 10ms");
        step.insert(step.begin(), prefix_lines.begin(), prefix_lines.end());
        if (!ExecuteLines(witness.final_cluster, step).ok()) return std::nullopt;
    }
    return witness;
}

}  // namespace

Commands CommandsOf(const ScriptLines& lines) {
    Commands commands;
    for (const std::string& line : lines)
        commands.push_back(std::get<sim::Command>(sim::ParseLine(line).value()));
    return commands;
}

sim::Status Execute(sim::Cluster& cluster, const Commands& commands) {
    for (const sim::Command& command : commands) RAFT_RETURN_IF_ERROR(cluster.Do(command));
    return sim::Status::Ok();
}

sim::Status ExecuteLines(sim::Cluster& cluster, const ScriptLines& lines) {
    for (const std::string& line : lines) {
        const std::optional<sim::ParseResult> parsed = sim::ParseLine(line);
        if (!parsed) continue;
        if (const auto* error = std::get_if<sim::SyntaxError>(&*parsed))
            return sim::Refused(error->error);
        RAFT_RETURN_IF_ERROR(cluster.Do(std::get<sim::Command>(*parsed)));
    }
    return sim::Status::Ok();
}

std::variant<PreparedCluster, LocalizedText> PrepareForSearch(const sim::Cluster& cluster,
                                                              const Bounds& bounds) {
    if (LocalizedText error = WhyNoSearch(cluster); !error.empty()) return error;
    PreparedCluster prepared{cluster};
    prepared.cluster.SetRecording(true);
    sim::Status status;
    const auto prepare = [&](bool needed, const std::string& line,
                             const std::string& restore_line = "") {
        if (!needed || !status.ok()) return;
        prepared.prepare_commands.push_back(CommandsOf({line}).front());
        status = prepared.cluster.Do(prepared.prepare_commands.back());
        if (restore_line.empty()) return;
        prepared.restore_commands.insert(prepared.restore_commands.begin(),
                                         CommandsOf({restore_line}).front());
    };
    const sim::ClusterOptions& options = cluster.options();
    // First, so that no client reacts to what the following lines let the servers finish.
    const bool clients_active = cluster.simulation().clients.in_transit_count() > 0 ||
                                std::ranges::any_of(cluster.requests(), &sim::Request::waiting);
    prepare(clients_active && options.request_mode == sim::DriveMode::kAuto, "set requests manual",
            "set requests auto");
    prepare(options.delivery_mode == sim::DriveMode::kAuto, "set delivery manual",
            "set delivery auto");
    prepare(options.clock_mode == sim::DriveMode::kAuto, "set clock manual", "set clock auto");
    prepare(options.persist_mode == sim::DriveMode::kManual, "set persist auto",
            "set persist manual");
    prepare(options.apply_mode == sim::DriveMode::kManual, "set apply auto", "set apply manual");
    prepare(options.snapshot_threshold != 0, "set snapshot-every 0",
            "set snapshot-every " + std::to_string(options.snapshot_threshold));
    prepare(bounds.max_retries > 0 && !options.clients_use_sessions, "set client-sessions on",
            "set client-sessions off");
    prepare(cluster.network().has_cuts(), "heal");
    // Releasing one filter can release others too.
    for (const sim::MessageFilter& hold : cluster.network().hold_filters()) {
        prepare(hold.client_type &&
                    std::ranges::count(prepared.cluster.network().hold_filters(), hold) > 0,
                "release " + sim::PrintFilter(hold));
    }
    prepare(cluster.has_held_timers(), "release timers");
    prepare(cluster.simulation().stepping_by_stages, "run 0ms");
    for (const sim::Server& server : prepared.cluster.servers()) {
        const std::string name = PrintServer(server.id());
        // A write that began before `set persist manual` is still under way.
        prepare(server.disk().has_pending_writes(), "persist " + name);
        prepare(server.paused(), "resume " + name);
        // Keep clock jumps from firing election timers; a timeout remains a separate move.
        prepare(bounds.max_clock_jumps > 0, "timer " + name + " 3600s",
                "timer " + name + " random");
        prepare(server.TimeUntilTimer(cluster.now()) == 0, "tick " + name);
    }
    if (!status.ok()) return status.error();
    if (LocalizedText error = WhyNoSearch(prepared.cluster); !error.empty()) return error;
    prepared.cluster.ClearEvents();
    return prepared;
}

std::optional<Witness> ReplayMoves(const sim::Cluster& start, const StateSpace& space,
                                   const std::vector<Move>& moves, bool tidy) {
    Witness witness{moves, {}, start};
    std::vector<sim::MessageId> delivered_message_ids;
    for (const Move& move : moves) {
        if (move.kind == Move::Kind::kTimeout &&
            !TimerCanFire(witness.final_cluster.servers()[move.server_index].node()))
            return std::nullopt;
        delivered_message_ids.push_back(
            move.kind == Move::Kind::kDeliver
                ? FindMessageInFlight(witness.final_cluster, space, move.argument)
                : 0);
        ScriptLines lines = LinesOfInput(witness.final_cluster, space.workload(), move,
                                         delivered_message_ids.back());
        const bool is_new_request = move.kind == Move::Kind::kCommand ||
                                    move.kind == Move::Kind::kRetry ||
                                    move.kind == Move::Kind::kRead;
        if (is_new_request &&
            witness.final_cluster.options().request_mode == sim::DriveMode::kManual) {
            const sim::RequestId next_request_id =
                witness.final_cluster.requests().empty()
                    ? 1
                    : witness.final_cluster.requests().back().id + 1;
            lines.push_back(
                sim::Print(sim::DeliverRequest{next_request_id, NodeId{move.server_index + 1U}}));
        }
        if (move.crashes_before_write) {
            const std::string server = PrintServer(NodeId{move.server_index + 1U});
            lines.insert(lines.begin(), "set persist manual");
            lines.insert(lines.end(), {"crash " + server, "restart " + server, "set persist auto"});
        }
        if (!ExecuteLines(witness.final_cluster, lines).ok()) return std::nullopt;
        witness.step_lines.push_back(std::move(lines));
    }
    if (tidy) return Tidied(start, std::move(witness), delivered_message_ids);
    return witness;
}

std::optional<Witness> WitnessOf(const sim::Cluster& start, const Explorer& explorer,
                                 const SearchTarget& target) {
    const std::vector<Move> moves = explorer.TraceTo(explorer.state_count() - 1);
    // While time passes, scheduled commands are executed, which can spoil the tidy run.
    for (const bool tidy : {true, false}) {
        auto witness = ReplayMoves(start, explorer.state_space(), moves, tidy);
        if (witness && target.HoldsIn(witness->final_cluster)) return witness;
    }
    return std::nullopt;
}

}  // namespace raft::verify
