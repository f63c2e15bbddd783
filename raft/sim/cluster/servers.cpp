// Creates, crashes, stops and restarts servers, and schedules their timers.

#include "raft/sim/cluster/servers.h"

#include <algorithm>
#include <memory>
#include <string>
#include <utility>
#include <variant>

#include "raft/protocol/trace.h"
#include "raft/sim/cluster/message_delivery.h"
#include "raft/sim/cluster/simulation.h"
#include "raft/sim/monitors/decision_checks.h"
#include "raft/sim/monitors/diagnosis.h"

namespace raft::sim {

std::optional<NodeId> Servers::leader() const {
    const Server* leader = nullptr;
    for (const Server& server : servers_) {
        if (!server.up() || server.node().role() != Role::kLeader) continue;
        if (leader == nullptr || server.node().current_term() > leader->node().current_term()) {
            leader = &server;
        }
    }
    if (leader == nullptr) return std::nullopt;
    return leader->id();
}

const Server* Servers::RunningLeader() const {
    const Server* leader = nullptr;
    for (const Server& server : servers_) {
        if (!server.up() || server.paused() || server.node().leading() == nullptr) continue;
        if (leader == nullptr || server.node().current_term() > leader->node().current_term())
            leader = &server;
    }
    return leader;
}

Term Servers::highest_term() const {
    Term highest = 0;
    for (const Server& server : servers_) {
        highest = std::max(highest, server.node().current_term());
    }
    return highest;
}

bool Servers::has_held_timers() const {
    return std::ranges::any_of(servers_, [](const Server& server) {
        return server.held_timers_.election || server.held_timers_.leader;
    });
}

Status Servers::CheckExists(std::optional<NodeId> id) const {
    if (!id.has_value() || Has(*id)) return Status::Ok();
    const MsgId single_server_text = _("there is no server {server}; this cluster has only S1");
    const MsgId many_servers_text =
        _("there is no server {server}; this cluster has S1 to S{last}");
    return {Status::Code::kUnknown,
            FormatText(servers_.size() == 1 ? single_server_text : many_servers_text,
                       {{"server", PrintServer(*id)}, {"last", servers_.size()}})};
}

Status Servers::CheckRunning(NodeId id) const {
    RAFT_RETURN_IF_ERROR(CheckExists(id));
    if ((*this)[id].up()) return Status::Ok();
    return Refused(
        FormatText(_("{server} is not running; restart it first"), {{"server", PrintServer(id)}}));
}

// ---- Setup ----

void Servers::Make(Simulation& sim) {
    disk_rng_ = Rng(SeedOf(sim.seed, RngStream::kDisks));
    const auto initial_configuration = InitialConfiguration(sim.initial_membership, NodeId{1});
    const auto empty_configuration =
        sim.initial_membership.spare_count > 0
            ? InitialConfiguration(sim.initial_membership,
                                   NodeId{sim.initial_membership.server_count()})
            : nullptr;
    servers_.reserve(sim.initial_membership.server_count());
    for (std::uint32_t i = 1; i <= sim.initial_membership.server_count(); ++i) {
        const bool is_spare =
            i > sim.initial_membership.voter_count + sim.initial_membership.learner_count;
        servers_.emplace_back(NodeId{i}, is_spare ? empty_configuration : initial_configuration,
                              EffectiveNodeOptions(sim.options, NodeId{i}),
                              SeedOf(sim.seed, RngStream::kServers, i));
    }
    const bool is_manual_clock = sim.options.clock_mode == DriveMode::kManual;
    for (Server& server : servers_) {
        if (is_manual_clock) server.clock_.SetManual(0, true);
        FlushNodeEvents(sim, server, 0);
        ScheduleTimer(sim, server);
    }
}

void Servers::MakeServersUpTo(Simulation& sim, NodeId last_id) {
    while (!Has(last_id)) {
        const NodeId id{static_cast<std::uint32_t>(servers_.size()) + 1};
        Server& server = servers_.emplace_back(id, std::make_shared<const Configuration>(),
                                               EffectiveNodeOptions(sim.options, id),
                                               SeedOf(sim.seed, RngStream::kServers, Number(id)));
        sim.network.AddServer();
        server.held_timers_ = held_timers_of_new_servers_;
        if (sim.options.clock_mode == DriveMode::kManual) server.clock_.SetManual(sim.now, true);
        server.node_ticked_until_ = server.clock_.At(sim.now);
        FlushNodeEvents(sim, server, sim.command_event);
        ScheduleTimer(sim, server);
    }
}

void Servers::ReseedNodes(Simulation& sim) {
    disk_rng_ = Rng(SeedOf(sim.seed, RngStream::kDisks));
    const auto initial_configuration = InitialConfiguration(sim.initial_membership, NodeId{1});
    for (Server& server : servers_) {
        const NodeId id = server.id();
        const NodeOptions options = EffectiveNodeOptions(sim.options, id);
        server.node_ = Node(
            id,
            initial_configuration->IsMember(id) ? initial_configuration
                                                : InitialConfiguration(sim.initial_membership, id),
            options, SeedOf(sim.seed, RngStream::kServers, Number(id)), StateMachine::CanRestore);
        server.node_.DiscardReady();  // Its start event was already emitted.
        if (server.fixed_election_timeout_.has_value())
            server.node_.FixElectionTimeout(server.fixed_election_timeout_);
        server.timer_due_at_.reset();
        server.timer_generation_ += 1;
        FlushNodeEvents(sim, server, 0);
        ScheduleTimer(sim, server);
    }
}

namespace {

// Builds a snapshot of the entries that `machine` has applied. `initial_configuration` is the
// configuration before any entry.
std::shared_ptr<const Snapshot> SnapshotOf(
    const Log& log, const StateMachine& machine,
    std::shared_ptr<const Configuration> initial_configuration) {
    const Index last = machine.last_applied();
    auto snapshot = std::make_shared<Snapshot>();
    snapshot->last_included = {log.TermAt(last).value_or(0), last};
    snapshot->configuration = std::move(initial_configuration);
    for (Index index = log.first_index(); index <= last; ++index) {
        const Configuration* const configuration = log.At(index).configuration();
        if (configuration == nullptr) continue;
        snapshot->configuration = std::make_shared<const Configuration>(*configuration);
        snapshot->configuration_index = index;
    }
    snapshot->data = std::make_shared<const std::string>(machine.Save());
    snapshot->padding = machine.Padding();
    return snapshot;
}

}  // namespace

void Servers::ApplyGivenState(Simulation& sim, const GivenServer& given) {
    EndDecisionChecks(sim, _("a server's state was set by hand"));
    Server& server = (*this)[given.server];
    GivenState state;
    const Term term = given.term;
    state.disk.hard_state = {term, given.vote};
    // A candidate or leader has voted for itself (§3.4).
    if (given.role != Role::kFollower && term > 0 && !given.vote.has_value())
        state.disk.hard_state.voted_for = server.id();
    Log& log = state.disk.log;
    const Index omitted_count = given.first_index - 1;
    const Index snapshot_index = std::max(given.snapshot, omitted_count);
    if (omitted_count > 0) log.ResetTo({1, omitted_count});
    for (const Entry& entry : given.log) log.Append(entry);
    state.commit_index = std::max(given.commit, snapshot_index);
    // In a drawing, commitIndex may lie beyond the log.
    while (log.last_index() < state.commit_index) log.Append({});
    state.role = given.role;
    server.state_machine_ = StateMachine::Restored("", omitted_count).value_or(StateMachine());
    for (Index index = omitted_count; index <= state.commit_index; ++index) {
        if (index > omitted_count) server.Apply(index, log.At(index), sim.options.max_sessions);
        if (index == snapshot_index && index > 0) {
            state.disk.snapshot =
                SnapshotOf(log, server.state_machine_,
                           InitialConfiguration(sim.initial_membership, NodeId{1}));
        }
    }
    if (snapshot_index > omitted_count) log.CompactTo(snapshot_index);
    // A leader initialized nextIndex at its election, before it appended entries of its own term.
    // Of those entries, only the committed ones prove that followers have replied since.
    state.next_index = log.last_index() + 1;
    while (state.next_index > state.commit_index + 1 && log.TermAt(state.next_index - 1) == term)
        state.next_index -= 1;
    if (given.next_index) state.next_index = *given.next_index;
    server.apply_limit_index_ = state.commit_index;
    server.disk_ = Disk(state.disk);
    server.node_.ForceState(state);
    FlushNodeEvents(sim, server, 0);
    ScheduleTimer(sim, server);
}

void Servers::ApplyTermsAndVotes(std::span<const GivenServer> table) {
    for (const GivenServer& given : table) {
        if (given.role != Role::kFollower) continue;
        Server& server = (*this)[given.server];
        server.node_.ForceTermAndVote(given.term, given.vote);
        server.disk_.ForceTermAndVote(given.term, given.vote);
    }
}

void Servers::SetNodeOptions(Simulation& sim) {
    for (Server& server : servers_) {
        const NodeOptions options = EffectiveNodeOptions(sim.options, server.id());
        if (server.node().options() == options) continue;
        server.node_.SetOptions(options);
        ScheduleTimer(sim, server);
    }
}

void Servers::OnDriveModeChanged(Simulation& sim, OptionName name) {
    if (name == OptionName::kClock) OnClockModeChanged(sim);
    if (name == OptionName::kRequests) sim.clients.OnDriveModeChanged(sim);
    if (name == OptionName::kPersist) {
        for (Server& server : servers_) StartPendingWrites(sim, server);
    }
    if (name == OptionName::kDelivery) {
        for (const Network::Slot slot :
             sim.network.SetDelivery(sim.options.delivery_mode, sim.now, sim.options)) {
            ScheduleMessage(sim, slot);
        }
    }
    if (name != OptionName::kApply || sim.options.apply_mode == DriveMode::kManual) return;
    for (Server& server : servers_) {
        const bool is_idle = server.up() && !server.paused() && server.current_input() == nullptr;
        if (is_idle) ApplyUpTo(sim, server, server.apply_limit_index());
    }
}

void Servers::OnClockModeChanged(Simulation& sim) {
    for (Server& server : servers_) {
        server.clock_.SetManual(sim.now, sim.options.clock_mode == DriveMode::kManual);
        // Under a manual clock writes take no time, so outstanding ones complete now.
        if (WritesAtOnce(sim, server) && server.disk().has_pending_writes()) {
            FinishWrites(sim, server);
        }
        ScheduleTimer(sim, server);
    }
}

void Servers::StartPendingWrites(Simulation& sim, Server& server) {
    if (sim.options.persist_mode == DriveMode::kManual || !server.disk().has_pending_writes() ||
        server.disk().fsync_in_progress())
        return;
    if (WritesAtOnce(sim, server)) {
        FinishWrites(sim, server);
    } else {
        StartWriting(sim, server);
    }
}

void Servers::ShareLogs(const Log& reference_log) {
    for (Server& server : servers_) {
        server.node_.ShareLogWith(reference_log);
        server.disk_.ShareLogWith(reference_log);
    }
}

// ---- Faults and manual control ----

void Servers::CrashNow(Simulation& sim, Server& server, std::optional<Stage> stage, EventId cause) {
    EndProcess(sim, server, {LifecycleChange::kCrashed, stage}, cause);
}

void Servers::Stop(Simulation& sim, Server& server) {
    EndProcess(sim, server, {.graceful = true}, sim.command_event);
}

static LifecycleEvent WithDiskState(LifecycleEvent event, const Server& server) {
    event.hard_state = server.disk().durable().hard_state;
    event.last_index = server.disk().durable().log.last_index();
    if (event.change != LifecycleChange::kCrashed) return event;
    const Node& node = server.node();
    if (node.current_term() != event.hard_state.term) event.unsaved.term = node.current_term();
    if (event.unsaved.term != 0 || node.voted_for() != event.hard_state.voted_for)
        event.unsaved.vote = node.voted_for().value_or(NodeId{});
    const Log& log = node.log();
    const Log& saved = server.disk().durable().log;
    // The base of the log stands for a snapshot, which can be unsaved too.
    for (Index index = log.last_index(); index >= log.base().index && index > saved.base().index &&
                                         saved.TermAt(index) != log.TermAt(index);
         --index) {
        event.unsaved.first_index =
            index == log.base().index ? std::min(index, saved.last_index() + 1) : index;
        event.unsaved.last_index = log.last_index();
    }
    return event;
}

void Servers::EndProcess(Simulation& sim, Server& server, const LifecycleEvent& lifecycle,
                         EventId cause) {
    sim.Begin();
    const EventId crash_event = sim.Emit(server.id(), cause, WithDiskState(lifecycle, server));
    server.cause_events.crash_or_pause = crash_event;
    for (const CatchUpEvent& event : raft::trace::AbandonedCatchUps(server.node()))
        sim.EmitNodeEvent(server.id(), crash_event, event);
    // The requests that are pending at this server will fail.
    const std::vector<UnansweredRequest> unanswered = server.TakeUnanswered();
    sim.stall_detector.WatchCrash(sim, server);
    server.up_ = false;
    server.paused_ = false;
    server.crash_stage_.reset();
    server.crash_tears_ = false;
    server.LoseVolatile();
    // While down, the node shows what its disk holds. Discard the events of this internal restart.
    server.node_.Restart(server.disk_.durable());
    server.node_.DiscardReady();
    server.timer_due_at_.reset();

    for (const Network::Slot slot : sim.network.Matching({{}, {}, server.id()})) {
        LoseMessage(sim, slot, LossReason::kReceiverDown, crash_event);
    }
    AbortTransmissions(sim, server.id(), crash_event);
    sim.clients.FailUnanswered(sim, server.id(), unanswered, crash_event);
    sim.clients.FailForwarded(sim, server.id(), crash_event);
}

static DiskEvent DiskEventOf(DiskReason reason, const Disk& disk, Index index = 0) {
    return {reason, index, disk.durable().log.last_index()};
}

void Servers::CrashAndTear(Simulation& sim, Server& server, EventId cause) {
    CrashNow(sim, server, std::nullopt, cause);
    server.disk_.SetTornWrite(true);
    sim.Emit(server.id(), server.cause_events.crash_or_pause,
             DiskEventOf(DiskReason::kTorn, server.disk_));
}

void Servers::RestartNow(Simulation& sim, Server& server) {
    sim.Begin();
    Disk& disk = server.disk_;
    if (server.cannot_start()) {
        sim.Emit(
            server.id(), sim.command_event,
            disk.lacks_snapshot()
                ? DiskEventOf(DiskReason::kRefusedNoSnapshot, disk, disk.durable().log.base().index)
                : DiskEventOf(DiskReason::kRefusedDamaged, disk, disk.damaged_indexes().front()));
        return;
    }
    std::optional<DiskEvent> discarded;
    if (disk.has_torn_write()) discarded = DiskEventOf(DiskReason::kDiscardedTorn, disk);
    disk.SetTornWrite(false);
    if (disk.has_lost_data()) {  // Only with the bug discard-damaged-entries.
        discarded =
            DiskEventOf(DiskReason::kDiscardedDamaged, disk, disk.damaged_indexes().front());
        disk.DiscardDamagedEntries();
        sim.has_lost_disk_data = true;
        EndDecisionChecks(sim, _("a disk lost data"));
    }
    server.up_ = true;
    server.node_ticked_until_ = server.clock_.At(sim.now);
    server.node_.Restart(server.disk_.durable());
    const EventId id = sim.Emit(server.id(), sim.command_event,
                                WithDiskState({LifecycleChange::kRestarted}, server));
    FlushNodeEvents(sim, server, id);
    if (discarded) sim.Emit(server.id(), id, *discarded);
    ScheduleTimer(sim, server);
    if (!ChecksDecisions(sim)) return;
    const char* const problem =
        JudgeRestart(DecisionRecordOf(sim, server.id()), server.node_, disk.durable());
    ReportDecision(sim, server.id(),
                   problem ? problem : JudgeLoadedState(sim, server.state_machine_));
}

void Servers::PauseNow(Simulation& sim, Server& server) {
    sim.stall_detector.WatchFault(sim, server);
    server.paused_ = true;
    server.cause_events.crash_or_pause =
        sim.Emit(server.id(), sim.command_event, LifecycleEvent{LifecycleChange::kPaused, {}});
}

void Servers::ResumeNow(Simulation& sim, Server& server) {
    server.paused_ = false;
    for (std::size_t i = server.queue_.size() - server.queued(); i < server.queue_.size(); ++i)
        server.queue_[i].arrived_at = server.clock_.At(sim.now);
    sim.stall_detector.WatchResume(sim, server);
    sim.Emit(server.id(), sim.command_event, LifecycleEvent{LifecycleChange::kResumed, {}});
    sim.clients.RelayWaitingReplies(sim, server.id());
    Wake(server);
}

void Servers::WipeDisk(Simulation& sim, Server& server) {
    sim.Begin();
    // A running server cannot lose its disk and continue, so it crashes first.
    if (server.up()) CrashNow(sim, server, std::nullopt, sim.command_event);
    server.disk_.Wipe();
    sim.has_lost_disk_data = true;
    EndDecisionChecks(sim, _("a disk lost data"));
    server.LoadMachine();
    server.node_.Restart(server.disk_.durable());
    server.node_.DiscardReady();
    sim.Emit(server.id(), sim.command_event, LifecycleEvent{LifecycleChange::kWiped, {}});
}

// Like a crash followed by a restart, except that the server stays up, paused or down as it was,
// and messages in flight to it are not lost.
void Servers::ReplaceDisk(Simulation& sim, Server& server, DiskState disk, bool rewrites_log,
                          EventId cause) {
    const std::vector<UnansweredRequest> unanswered = server.TakeUnanswered();
    server.disk_.Replace(std::move(disk), rewrites_log);
    server.LoseVolatile();
    server.node_.Restart(server.disk_.durable());
    if (server.up()) {
        server.node_ticked_until_ = server.clock_.At(sim.now);
        FlushNodeEvents(sim, server, cause);
        ScheduleTimer(sim, server);
    } else {
        // A server that is down emits no events.
        server.node_.DiscardReady();
    }
    sim.clients.FailUnanswered(sim, server.id(), unanswered, cause);
    sim.clients.FailForwarded(sim, server.id(), cause);
}

void Servers::SetRate(Simulation& sim, Server& server, PartsPerMillion clock_rate) {
    server.clock_.SetRate(sim.now, clock_rate);
    ScheduleTimer(sim, server);
}

void Servers::TickManually(Simulation& sim, Server& server, std::uint32_t count) {
    for (std::uint32_t i = 0; i < count; ++i) {
        server.clock_.Advance(sim.options.tick_duration);
        Enqueue(sim, server, Input::Kind::kTick, sim.command_event);
        if (!sim.stepping_by_stages) Drain(sim);  // Finish this tick's effects before the next.
        if (!server.up()) break;
    }
}

void Servers::FixTimeout(Simulation& sim, Server& server, std::optional<Micros> timeout) {
    server.fixed_election_timeout_ = timeout;
    server.node_.FixElectionTimeout(timeout);
    FlushNodeEvents(sim, server, sim.command_event);
    ScheduleTimer(sim, server);
}

void Servers::SetTimersHeld(Simulation& sim, const TimerFilter& filter, bool held) {
    if (!filter.server) held_timers_of_new_servers_.Set(filter.kind, held);
    for (Server& server : servers_) {
        if (filter.server.value_or(server.id()) != server.id()) continue;
        // Account for the elapsed time under the old setting, up to the first pending input.
        const Input* input = server.current_input();
        if (input == nullptr && server.queued() > 0 && !server.paused()) input = &server.queued(0);
        const Micros until = input != nullptr ? input->arrived_at : server.clock_.At(sim.now);
        if (const Micros elapsed = until - server.node_ticked_until_; elapsed > 0 && server.up()) {
            // Only an input may fire a timer, so stop just short of it.
            const Micros time_left = server.node_.TimeUntilNextTimer().value_or(0);
            const Micros counted =
                server.timer_held() ? 0 : std::clamp<Micros>(time_left - 1, 0, elapsed);
            if (counted > 0) server.node_.Tick(counted);
            server.node_.AdvanceClock(elapsed - counted);
            server.node_ticked_until_ = until;
        }
        server.held_timers_.Set(filter.kind, held);
        ScheduleTimer(sim, server);
    }
}

void Servers::SetDiskFault(Simulation& sim, Server& server, DiskFault fault, Index index) {
    sim.Begin();
    Disk& disk = server.disk_;
    if (fault == DiskFault::kNoSnapshot) index = disk.durable().log.base().index;
    sim.Emit(server.id(), sim.command_event,
             DiskEventOf(static_cast<DiskReason>(fault), disk, index));
    if (fault == DiskFault::kDamaged) return disk.Damage(index);
    if (fault == DiskFault::kNoSnapshot) return disk.LoseSnapshot();
    disk.SetCondition(fault);
    StartPendingWrites(sim, server);
}

void Servers::ShortenFsync(Simulation& sim, Server& server) {
    const Micros done_at = sim.now + FsyncOf(sim, server).high;
    if (!server.disk_.fsync_in_progress() || server.disk_.fsync_done_at() <= done_at) return;
    server.disk_.RescheduleFsync(done_at);
    ScheduleFsync(sim, server);
}

void Servers::FailWrites(Simulation& sim, Server& server) {
    Disk& disk = server.disk_;
    const DiskReason reason =
        disk.condition() == DiskFault::kFull ? DiskReason::kNoSpace : DiskReason::kWriteFailed;
    disk.FailWrites();
    Enqueue(sim, server, Input::Kind::kWriteFailed,
            sim.Emit(server.id(), disk.pending_writes().front().cause, DiskEventOf(reason, disk)));
}

void Servers::FinishWrites(Simulation& sim, Server& server) {
    if (server.disk_.fails_next_write()) return FailWrites(sim, server);
    const Write last_write = server.disk_.FinishAll();
    Enqueue(sim, server, Input::Kind::kWritten, EmitWriteDurable(sim, server, last_write),
            last_write.write_number);
}

// ---- Event queue handlers ----

bool Servers::ValidateTimerItem(Simulation& sim, const QueueItem& item) {
    Server& server = (*this)[NodeId{item.target}];
    const bool is_current =
        server.timer_generation_ == item.argument && server.timer_due_at_.has_value();
    const auto actual_due = is_current ? server.TimerDue(sim.now) : std::nullopt;
    if (actual_due.has_value() && *actual_due <= item.at) return true;
    sim.event_queue.Pop();
    if (is_current) server.timer_due_at_.reset();
    if (actual_due.has_value()) ScheduleTimer(sim, server);
    return false;
}

void Servers::ScheduleTimer(Simulation& sim, Server& server) {
    server.clock_.Settle(sim.now);
    server.timer_moved_ = false;
    // Fast path: the timer has usually moved later. Only at normal rate, because at other rates
    // computing a distant time could overflow.
    if (server.timer_due_at_.has_value() && server.clock_.rate() == kRatioOne &&
        server.clock_.At(*server.timer_due_at_) <
            server.node_ticked_until_ + server.node_.NextTimerLowerBound())
        return;
    const auto due_at = server.TimerDue(sim.now);
    if (!due_at.has_value()) return;
    // Queue only an earlier timer. A later one is rescheduled when the old item comes up.
    if (server.timer_due_at_.has_value() && *server.timer_due_at_ <= *due_at) return;
    server.timer_due_at_ = due_at;
    server.timer_generation_ += 1;
    sim.event_queue.Add(*due_at, QueueItem::Kind::kTimer, Number(server.id()),
                        server.timer_generation_);
}

void Servers::OnTimerDue(Simulation& sim, Server& server, Stepping stepping) {
    server.timer_due_at_.reset();
    EnqueueOrRun(sim, server, Input::Kind::kTimer, 0, 0, stepping);
}

void Servers::OnFsyncDone(Simulation& sim, Server& server, Stepping stepping) {
    if (server.disk_.fails_next_write()) return FailWrites(sim, server);
    const Write last_write = server.disk_.Finish();
    const EventId durable_event = EmitWriteDurable(sim, server, last_write);
    const bool has_more_writes =
        server.disk_.has_pending_writes() && sim.options.persist_mode == DriveMode::kAuto;
    if (has_more_writes) StartWriting(sim, server);
    EnqueueOrRun(sim, server, Input::Kind::kWritten, durable_event, last_write.write_number,
                 stepping);
}

// ---- Node events ----

template <class... Kinds>
static bool IsOneOf(const raft::NodeEvent& event) {
    constexpr std::uint32_t kBits = ((1U << raft::NodeEvent(Kinds{}).index()) | ...);
    return (kBits >> event.index() & 1U) != 0;
}

void Servers::EmitNodeEvents(Simulation& sim, Server& server,
                             const std::vector<raft::NodeEvent>& events, EventId cause) {
    for (const raft::NodeEvent& event : events) {
        const EventId id = sim.EmitNodeEvent(server.id(), cause, event);
        if (const auto* timer = std::get_if<TimerRestarted>(&event)) {
            server.cause_events.timer_reset = id;
            // Fixing the timeout by hand does not move the timer's start.
            if (timer->reason != TimerReason::kFixed) server.cause_events.lost_leader_message = 0;
            server.timer_moved_ = true;
            continue;
        }
        if (const auto* tally = std::get_if<VoteCounted>(&event)) {
            sim.stall_detector.WatchTally(sim.now, server.id(), *tally);
            continue;
        }
        if (IsOneOf<AppendJudged, ProgressJudged, LeaderChanged, MessageIgnored>(event))
            continue;  // These events are frequent, and need no tracking.
        TrackNodeEvent(sim, server, event, id);
        if (SafetyMonitor::IsRelevantEvent(event)) sim.CheckSafety(server, event, id);
    }
}

// Drops the membership change, if any, that was waiting for the previous leader's no-op.
static void LoseWaitingChange(Simulation& sim, const Node& leader, EventId election) {
    const auto lost =
        std::ranges::find_if(sim.scheduled_commands, &ScheduledCommand::ends_with_leader);
    if (lost == sim.scheduled_commands.end()) return;
    sim.EmitNodeEvent(leader.id(), election,
                      trace::Change(leader, *lost->waiting_change, ChangeVerdict::kLost));
    sim.scheduled_commands.erase(lost);
}

void Servers::TrackNodeEvent(Simulation& sim, Server& server, const raft::NodeEvent& event,
                             EventId id) {
    if (const auto* role = std::get_if<RoleChanged>(&event)) {
        server.timer_moved_ = true;
        if (role->to == Role::kLeader) {
            server.cause_events.became_leader = id;
            sim.durability_monitor.OnElected(*this, server.id());
            sim.clients.OnLeaderElected(sim, server.id(), id);
            if (leader() == server.id()) LoseWaitingChange(sim, server.node(), id);
        }
        if (role->from == Role::kLeader && sim.options.fail_requests_on_step_down) {
            sim.clients.FailPending(sim, server, id);
        }
        sim.stall_detector.WatchRole(sim, server, *role, id);
    } else if (std::holds_alternative<CommitAdvanced>(event)) {
        server.cause_events.commit_advanced = id;
    } else if (std::holds_alternative<ProposalJudged>(event)) {
        server.cause_events.proposal = id;
    } else if (const auto* log = std::get_if<LogChanged>(&event)) {
        // Compaction removes entries without losing them.
        if (log->reason == LogReason::kConflict || log->reason == LogReason::kDropped) {
            sim.clients.LosePending(sim, server, log->first_changed_index, log->last_changed_index,
                                    id);
        }
    } else if (const auto* read = std::get_if<ReadJudged>(&event)) {
        for (WaitingRead& waiting_read : server.waiting_reads_) {
            if (waiting_read.request_id == read->read_id) waiting_read.cause = id;
        }
        if (read->reason == ReadReason::kWaitsForOwnTerm) {
            sim.stall_detector.WatchHeldBack(sim, server, server.node().log().last_index() + 1);
        }
    } else if (const auto* held_back = std::get_if<CommitHeldBack>(&event)) {
        server.timer_moved_ = true;  // It may be waiting for leases to expire.
        // Without the no-op, it is normal for such entries to wait for the next write.
        if (held_back->reason == HoldBackReason::kOlderTerm && sim.options.node.append_noop)
            sim.stall_detector.WatchHeldBack(sim, server, held_back->index);
    } else if (std::holds_alternative<ConfigurationChanged>(event) ||
               std::holds_alternative<TransferEvent>(event)) {
        server.timer_moved_ = true;
    } else if (const auto* vote = std::get_if<VoteJudged>(&event)) {
        if (vote->verdict == VoteVerdict::kGranted) return;
        sim.message_sightings.MarkVoteRejected(server.id(), vote->candidacy.candidate_id,
                                               vote->verdict);
    }
}

}  // namespace raft::sim
