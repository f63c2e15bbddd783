// The simulation's main loop, event emission, and the steps common to all commands.

#include "raft/sim/cluster/simulation.h"

#include <algorithm>
#include <array>

#include "raft/base/check.h"
#include "raft/sim/cluster/ground_truth.h"
#include "raft/sim/cluster/message_delivery.h"
#include "raft/sim/monitors/decision_checks.h"

namespace raft::sim {

Simulation::Simulation(ClusterShape initial_shape, std::uint64_t initial_seed,
                       ClusterOptions initial_options, EventId last_event_id, bool should_record)
    : initial_membership(initial_shape),
      seed(initial_seed),
      options(initial_options),
      network(initial_membership.server_count(), seed),
      last_event(last_event_id),
      record_events(should_record) {
    RAFT_CHECK(initial_membership.voter_count >= 1 &&
               initial_membership.server_count() <= kServersMax);
    clients.Reseed(seed);
    servers.Make(*this);
    rounds = RoundTracker(last_event);
}

Simulation::Simulation(const Simulation& other) = default;
Simulation::Simulation(Simulation&& other) noexcept = default;
Simulation& Simulation::operator=(const Simulation& other) = default;
Simulation& Simulation::operator=(Simulation&& other) noexcept = default;
Simulation::~Simulation() = default;

// ---- Main loop ----
//
// One queue holds all future work. After every step, stale items are removed from its head, so the
// time of the next real event is always known.

void Simulation::RunUntil(Micros t) {
    if (t < now) return;
    if (stepping_by_stages) {
        servers.Drain(*this);
        stepping_by_stages = false;
        Settle();
        rounds.EndInput(*this);
    }
    RunSteps(t, ~std::uint64_t{0});
    if (t > now) {
        if (t >= stall_detector.next_check_at()) stall_detector.CheckForStalls(*this, t);
        SetNow(t);
        Begin();
    }
}

bool Simulation::StepEvent() {
    if (stepping_by_stages) {
        const bool had_unfinished_input = servers.NextServerWithWork() != nullptr;
        servers.Drain(*this);
        stepping_by_stages = false;
        Settle();
        rounds.EndInput(*this);
        if (had_unfinished_input) return true;
    }
    if (event_queue.empty()) return false;
    RunSteps(event_queue.next().at, 1);
    return true;
}

void Simulation::RunSteps(Micros until, std::uint64_t max_steps) {
    for (; max_steps > 0 && !event_queue.empty() && event_queue.next().at <= until; --max_steps) {
        TakeNext(Stepping::kByEvents);
        servers.Drain(*this);
        Settle();
        rounds.EndInput(*this);
    }
}

bool Simulation::StepStage() {
    if (Server* const server = servers.NextServerWithWork()) {
        stepping_by_stages = true;
        servers.RunStage(*this, *server);
        stepping_by_stages = servers.NextServerWithWork() != nullptr;
    } else {
        if (event_queue.empty()) return false;
        TakeNext(Stepping::kByStages);
        stepping_by_stages = servers.NextServerWithWork() != nullptr;
    }
    // Clear the list of servers with work, leaving the same state as stepping by events would.
    if (!stepping_by_stages) servers.Drain(*this);
    Settle();
    if (!stepping_by_stages) rounds.EndInput(*this);
    return true;
}

void Simulation::SetNow(Micros t) {
    if (t != now) position.steps_at_current_time = 0;
    now = t;
}

std::optional<Micros> Simulation::NextDue() const {
    if (stepping_by_stages) return now;
    if (event_queue.empty()) return std::nullopt;
    return event_queue.next().at;
}

Status Simulation::TakeFailure() {
    return std::exchange(scheduled_error, Status::Ok());
}

void Simulation::Begin() {
    if (has_begun) return given_servers.clear();
    has_begun = true;
    clients.RecordGivenCommands(*this);
    given_servers.clear();
    for (const Server& server : servers) {
        if (server.node().snapshot()) given_snapshots.push_back(server.node().snapshot());
    }
}

void Simulation::TakeNext(Stepping stepping) {
    const QueueItem& next = event_queue.next();
    const Micros at = next.at;
    const std::uint64_t number = next.argument;
    const std::uint32_t target = next.target;
    const QueueItem::Kind kind = next.kind;
    event_queue.Pop();
    RAFT_CHECK(at >= now);
    if (at >= stall_detector.next_check_at()) stall_detector.CheckForStalls(*this, at);
    SetNow(at);
    position.step_count += 1;
    position.steps_at_current_time += 1;
    position.stages_since_step = 0;
    switch (kind) {
        case QueueItem::Kind::kMessage:
            return OnMessageDue(*this, target, stepping);
        case QueueItem::Kind::kTimer:
            return servers.OnTimerDue(*this, servers[NodeId{target}], stepping);
        case QueueItem::Kind::kWritten:
            return servers.OnFsyncDone(*this, servers[NodeId{target}], stepping);
        case QueueItem::Kind::kSend:
            return servers.SendPostponed(*this, servers[NodeId{target}]);
        case QueueItem::Kind::kClient:
            return clients.DeliverMessage(*this, target, stepping);
        case QueueItem::Kind::kRetry:
            return clients.OnRetry(*this, number);
        case QueueItem::Kind::kLoad:
            return clients.OnLoad(*this);
        case QueueItem::Kind::kCommand:
            return DoScheduled(number);
        case QueueItem::Kind::kRandomWrite:
        case QueueItem::Kind::kRandomFault:
            return fault_generator.on_due(*this, kind);
    }
}

bool Simulation::IsStale(const QueueItem& item) const {
    switch (item.kind) {
        case QueueItem::Kind::kMessage: {
            const InFlightMessage& in_flight = network.at(item.target);
            return in_flight.id != item.argument || in_flight.arrival_or_loss_time() != item.at;
        }
        case QueueItem::Kind::kWritten: {
            const Disk& disk = servers[NodeId{item.target}].disk();
            return !disk.fsync_in_progress() || disk.fsync_generation() != item.argument;
        }
        case QueueItem::Kind::kClient:
            return !clients.IsDue(item);
        case QueueItem::Kind::kRetry: {
            const Request* const request = clients.RequestOf(item.argument);
            return request == nullptr || !request->waiting() ||
                   request->attempt_count != item.target;
        }
        case QueueItem::Kind::kLoad:
            return clients.load().commands_per_second == 0 ||
                   clients.load().generation != item.argument;
        case QueueItem::Kind::kCommand:
            return std::none_of(scheduled_commands.begin(), scheduled_commands.end(),
                                [&](const ScheduledCommand& s) { return s.id == item.argument; });
        case QueueItem::Kind::kRandomWrite:
            return fault_generator.generation != item.argument;
        case QueueItem::Kind::kRandomFault:
            return !fault_generator.is_on || fault_generator.generation != item.argument;
        default:
            return false;
    }
}

bool Simulation::LeaderCanStartChange() const {
    const auto leader = servers.leader();
    if (!leader || servers[*leader].paused()) return false;
    const ChangeVerdict verdict = servers[*leader].node().JudgeChange({});
    return verdict != ChangeVerdict::kTransferring && verdict != ChangeVerdict::kInProgress &&
           verdict != ChangeVerdict::kNoOwnCommit;
}

bool Simulation::ChangeWouldWait() const {
    return !LeaderCanStartChange() || HasWaitingChange();
}

bool Simulation::HasWaitingChange() const {
    return !scheduled_commands.empty() && scheduled_commands.front().waiting_change;
}

void Simulation::Settle() {
    if (!scheduled_commands.empty() && !scheduled_commands.front().is_in_event_queue &&
        LeaderCanStartChange()) {
        scheduled_commands.front().is_in_event_queue = true;
        event_queue.Add(now, QueueItem::Kind::kCommand, 0, scheduled_commands.front().id);
    }
    while (is_draw_only && !event_queue.empty()) event_queue.Pop();
    while (!event_queue.empty()) {
        const QueueItem& item = event_queue.next();
        if (item.kind == QueueItem::Kind::kTimer) {
            if (servers.ValidateTimerItem(*this, item)) return;
        } else {
            if (!IsStale(item)) return;
            event_queue.Pop();
        }
    }
}

// ---- Emitting events ----

void Simulation::Record(std::optional<NodeId> server, EventId cause, EventBody body) {
    // A bug of one server can cause a violation or a stall that shows on another.
    const bool is_server_specific = server.has_value() &&
                                    !std::holds_alternative<ViolationEvent>(body) &&
                                    !std::holds_alternative<StallEvent>(body);
    const BugSet bugs = is_server_specific ? options.BugsOn(*server) : options.node.bugs;
    events.push_back({last_event, cause, now, server, std::move(body), false, bugs,
                      options.node.UsesPipelining()});
}

EventId Simulation::EmitNodeEvent(NodeId server, EventId cause, const raft::NodeEvent& event) {
    last_event += 1;
    if (may_be_shown) rounds.Note(event);
    if (record_events) RecordNodeEvent(server, cause, event);
    return last_event;
}

void Simulation::RecordNodeEvent(NodeId server, EventId cause, const raft::NodeEvent& event) {
    events.push_back({last_event, cause, now, server, event, false, options.BugsOn(server),
                      options.node.UsesPipelining(), GroundTruthOf(*this, server, event)});
}

EventId Simulation::EmitMessageEvent(MessageFate fate, const InFlightMessage& in_flight,
                                     EventId cause, LossReason loss, MessageId original_id) {
    last_event += 1;
    const bool arrives_late = fate == MessageFate::kDelivered && in_flight.is_reordered;
    rounds.Note(arrives_late ? RoundTracker::Effect::kDecision : RoundTracker::Effect::kTraffic);
    if (fate == MessageFate::kSent && std::holds_alternative<RequestVote>(in_flight.message.body))
        stall_detector.WatchVoteRequest(in_flight.message);
    if (record_events) RecordMessage(fate, in_flight, cause, loss, original_id);
    return last_event;
}

void Simulation::RecordMessage(MessageFate fate, const InFlightMessage& in_flight, EventId cause,
                               LossReason loss, MessageId original_id) {
    // A message event belongs to the sender, except for the delivery.
    const bool is_delivery = fate == MessageFate::kDelivered;
    const NodeId server_id = is_delivery ? in_flight.message.to : in_flight.message.from;
    const std::optional<NodeId> server =
        servers.Has(server_id) ? std::optional(server_id) : std::nullopt;
    events.push_back(
        {last_event, cause, now, server,
         MessageEvent{fate, in_flight.id, in_flight.message, in_flight.sent_at,
                      in_flight.arrival_time(), loss, original_id,
                      imported_trace ? imported_trace->RawFieldsOf(in_flight.id) : nullptr,
                      /*input_event=*/0, in_flight.BlocksLink(options), in_flight.is_reordered},
         imported_trace.has_value(), options.BugsOn(server_id), options.node.UsesPipelining()});
}

const std::vector<std::string>* TraceInfo::ShortNames() const {
    constexpr std::size_t kBytesMax = 16;
    const auto is_short = [](const std::string& name) {
        return !name.empty() && name.size() <= kBytesMax;
    };
    return std::ranges::all_of(server_names, is_short) ? &server_names : nullptr;
}

void Simulation::CheckSafety(Server& server, const raft::NodeEvent& event, EventId id) {
    if (is_draw_only) return;
    std::array<const Node*, kServersMax> nodes;  // NOLINT(cppcoreguidelines-pro-type-member-init)
    for (std::size_t i = 0; i < servers.size(); ++i)
        nodes[i] =
            imported_trace ? &imported_trace->uncompacted_nodes[i] : &servers.all()[i].node();
    const std::size_t old_violation_count = safety_monitor.violations().size();
    safety_monitor.Check(server.id(), event, id, {nodes.data(), servers.size()});
    const auto* const change = std::get_if<LogChanged>(&event);
    if (change != nullptr && change->reason == LogReason::kInstalled && server.node().snapshot())
        CheckInstalledState(server);
    if (safety_monitor.violations().size() > old_violation_count)
        EmitViolations(old_violation_count, id);
}

// Names the first difference between two state machines that are not equal.
static LocalizedText DifferenceOf(const StateMachine& actual, const StateMachine& expected) {
    const auto [ours, theirs] = std::ranges::mismatch(actual.values(), expected.values());
    const bool has_ours = ours != actual.values().end();
    const bool has_theirs = theirs != expected.values().end();
    if (!has_ours && !has_theirs) return _("the client sessions");
    const bool is_ours = !has_theirs || (has_ours && ours->first < theirs->first);
    return FormatText(_("the value of {key}"), {{"key", is_ours ? ours->first : theirs->first}});
}

void Simulation::CheckInstalledState(const Server& server) {
    constexpr Property kProperty = Property::kStateMachineSafety;
    const Snapshot& snapshot = *server.node().snapshot();
    const Index index = snapshot.last_included.index;
    const Log& log = safety_monitor.committed_log();
    // Once servers have committed different entries, there is no correct state to compare with.
    if (std::ranges::count(safety_monitor.violations(), kProperty, &Violation::property) > 0 ||
        log.TermAt(index).value_or(snapshot.last_included.term) != snapshot.last_included.term)
        return;
    const auto can_start_at = [&](Index start) {
        return start == index ||
               (start < index && start >= log.base().index && index <= log.last_index());
    };
    std::optional<StateMachine> expected;
    if (can_start_at(server.state_machine().last_applied())) expected = server.state_machine();
    for (const auto& given : given_snapshots) {
        if (!expected && can_start_at(given->last_included.index))
            expected = MachineFromSnapshot(given.get());
    }
    if (!expected && can_start_at(0)) expected.emplace();
    if (!expected) {
        return safety_monitor.ReportUnchecked(
            kProperty, FormatText(_("{server} installed a snapshot up to index {index}, and the "
                                    "committed entries up to there are unknown"),
                                  {{"server", PrintServer(server.id())}, {"index", index}}));
    }
    for (Index next = expected->last_applied() + 1; next <= index; ++next)
        expected->Apply(next, log.At(next), options.max_sessions, server.node().options().bugs);
    const StateMachine installed = MachineFromSnapshot(&snapshot);
    if (installed == *expected) return;
    safety_monitor.Report(kProperty, server.id(),
                          FormatText(_("{server} installed a snapshot up to index {index} that "
                                       "differs from the committed state in {what}"),
                                     {{"server", PrintServer(server.id())},
                                      {"index", index},
                                      {"what", DifferenceOf(installed, *expected)}}),
                          0);
}

void Simulation::EmitViolations(std::size_t first_index, EventId cause) {
    for (std::size_t i = first_index; i < safety_monitor.violations().size(); ++i) {
        const Violation& violation = safety_monitor.violations()[i];
        Emit(violation.server, cause,
             ViolationEvent{violation.property, violation.detail, violation.conflicting_event});
    }
}

// ---- Executing commands ----

Status Simulation::CheckPermitted(const Command& command) const {
    const Command::Type& type = command.type();
    const bool acts = type.kind <= CommandKind::kSilentAction;
    if (is_draw_only && (acts ? !type.allowed_in_drawing : type.kind == CommandKind::kTime))
        return Refused(kDrawingCannotRun);
    if (!imported_trace || !acts || type.allowed_on_trace) return Status::Ok();
    return Refused(_("an imported trace is read-only"));
}

Status Simulation::Do(const Command& command) {
    if (command.unresolved() != nullptr) {
        Command named = command;
        RAFT_RETURN_IF_ERROR(NameLeader(*this, named));
        return Do(named);
    }
    RAFT_RETURN_IF_ERROR(CheckPermitted(command));
    const EventId outer_command_event = command_event;
    const EventId previous_event = last_event;
    const bool is_action = KindOf(command) == CommandKind::kAction;
    command_event = 0;
    if (is_action) {
        command_event = Emit(std::nullopt, 0, [&] { return CommandEvent{command.Owned()}; });
    }
    Status status = command.DoOn(*this);
    if (is_action && !status.ok()) {
        // A refused command has done nothing, so retract its `CommandEvent` too.
        RAFT_CHECK(last_event == command_event);
        last_event -= 1;
        if (record_events) events.pop_back();
    }
    if (is_action && status.ok() && command.type().is_fault) stall_detector.MarkDisturbed(now);
    command_event = outer_command_event;
    // Run all stages that the command triggered, unless the user is stepping by stages. A command
    // such as a crash can also end an input that was in progress.
    stepping_by_stages = stepping_by_stages && servers.NextServerWithWork() != nullptr;
    if (!stepping_by_stages) servers.Drain(*this);
    Settle();
    const bool is_input =
        KindOf(command) <= CommandKind::kSilentAction && !IsPreparation(command, now);
    // The text of a question or a task would otherwise become a part of the next input.
    const bool is_text = KindOf(command) == CommandKind::kLesson && last_event != previous_event;
    if (status.ok() && (is_input || is_text)) {
        // In a trace, commands replay what the servers did; they are not user actions.
        if (!imported_trace) rounds.Note(RoundTracker::Effect::kAction);
        if (!stepping_by_stages && outer_command_event == 0) rounds.EndInput(*this);
    }
    return status;
}

void Simulation::DoScheduled(std::uint64_t command_id) {
    const auto found = std::find_if(scheduled_commands.begin(), scheduled_commands.end(),
                                    [&](const ScheduledCommand& s) { return s.id == command_id; });
    // An earlier queue item at the same time may have changed the leader's state.
    if (found->waiting_change && !LeaderCanStartChange()) {
        found->is_in_event_queue = false;
        return;
    }
    const ScheduledCommand due_command = *found;
    scheduled_commands.erase(found);
    Status status = Do(due_command.command);
    if (status.ok() || !scheduled_error.ok()) return;
    scheduled_error = Status{status.code(),
                             FormatText(_("\"{command}\": {why}"),
                                        {{"command", *due_command.text}, {"why", status.error()}})};
    failed_command_id = command_id;
}

Simulation Simulation::SaveState() {
    std::vector<Event> kept_events = std::move(events);
    events.clear();
    save_count += 1;
    Simulation copy = *this;
    events = std::move(kept_events);
    return copy;
}

void Simulation::ShareLogsWith(const Simulation& other) {
    const Log& log = other.safety_monitor.committed_log();
    safety_monitor.ShareLogWith(log);
    servers.ShareLogs(log);
}

void Simulation::RollBackTo(Simulation saved_state) {
    std::vector<Event> kept_events = std::move(events);
    while (!kept_events.empty() && kept_events.back().id > saved_state.last_event)
        kept_events.pop_back();
    *this = std::move(saved_state);
    events = std::move(kept_events);
}

}  // namespace raft::sim
