// The six stages in which a server processes each input.

#include <algorithm>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "raft/sim/cluster/message_delivery.h"
#include "raft/sim/cluster/servers.h"
#include "raft/sim/cluster/simulation.h"
#include "raft/sim/monitors/decision_checks.h"
#include "raft/sim/monitors/diagnosis.h"

namespace raft::sim {

// ---- The six stages ----
//
// Dissertation §3.8 (persist before replying), §10.2.1 (writing in parallel), §2.1 (apply in log
// order).

namespace {

Index IndexOf(const std::shared_ptr<const Snapshot>& snapshot) {
    return snapshot == nullptr ? 0 : snapshot->last_included.index;
}

bool IsTimeInput(const InputHead& input) {
    return input.kind == Input::Kind::kTimer || input.kind == Input::Kind::kTick;
}

// Calls `JudgeStep` if decisions are checked. Report the result after the step's events.
const char* ProblemOfStep(Simulation& sim, const Server& server, const InputHead& input,
                          const Message* message) {
    if (!ChecksDecisions(sim)) return nullptr;
    return JudgeStep(DecisionRecordOf(sim, server.id()), server, input, message, server.ready());
}

}  // namespace

Input& Servers::Enqueue(Simulation& sim, Server& server, Input::Kind kind, EventId cause,
                        std::uint64_t argument) {
    sim.Begin();
    Wake(server);
    Input& input = server.Push();
    input.kind = kind;
    input.arrived_at = server.clock_.At(sim.now);
    input.cause = cause;
    input.argument = argument;
    return input;
}

void Servers::EnqueueOrRun(Simulation& sim, Server& server, Input::Kind kind, EventId cause,
                           std::uint64_t argument, Stepping stepping, RequestOrigin origin) {
    // No fast path under a manual clock: there a reply reaches its client, and the client's next
    // request another server, within one stage.
    const bool can_run_inline = stepping == Stepping::kByEvents && sim.has_begun &&
                                servers_with_work_.empty() && server.up_ && !server.paused_ &&
                                server.queue_.empty() && !server.crash_stage_ &&
                                !server.clock_.manual();
    if (can_run_inline &&
        TryRunInline(sim, server, {kind, server.clock_.At(sim.now), cause, argument, origin}))
        return;
    Input& input = Enqueue(sim, server, kind, cause, argument);
    input.origin = origin;
    if (kind != Input::Kind::kMessage) return;
    const auto slot = static_cast<Network::Slot>(argument);
    input.argument = sim.network.at(slot).id;
    input.message = std::move(sim.network.at(slot).message);
    sim.network.Remove(slot);
}

void Servers::Wake(Server& server) {
    if (server.is_in_work_list_) return;
    server.is_in_work_list_ = true;
    servers_with_work_.push_back(server.id());
}

void Servers::Drain(Simulation& sim) {
    // `servers_with_work_` can grow during the loop.
    for (std::size_t i = 0; i < servers_with_work_.size(); ++i)
        RunStages(sim, (*this)[servers_with_work_[i]]);
    servers_with_work_.clear();
}

void Servers::RunStages(Simulation& sim, Server& server) {
    while (server.up_ && !server.paused_ && server.next_stage().has_value()) RunStage(sim, server);
    server.is_in_work_list_ = false;
}

Server* Servers::NextServerWithWork() {
    // A server in mid-input goes first.
    Server* next = nullptr;
    for (const NodeId id : servers_with_work_) {
        Server& server = (*this)[id];
        if (!server.up_ || server.paused_ || !server.next_stage().has_value()) continue;
        if (server.busy_) return &server;
        if (next == nullptr) next = &server;
    }
    return next;
}

void Servers::RunStage(Simulation& sim, Server& server) {
    const Stage stage = server.next_stage_;
    sim.position.stage_count += 1;
    sim.position.stages_since_step += 1;
    switch (stage) {
        case Stage::kTake:
            TakeStage(sim, server);
            break;
        case Stage::kStep:
            StepStageOf(sim, server);
            break;
        case Stage::kPersist:
            PersistStage(sim, server, server.ready_, server.current_input()->cause);
            break;
        case Stage::kSend:
            SendStage(sim, server, server.ready_, *server.current_input());
            break;
        case Stage::kApply:
            ApplyStage(sim, server, server.ready_);
            break;
        case Stage::kAdvance:
            return AdvanceStage(sim, server);
    }
    if (server.busy_) server.next_stage_ = static_cast<Stage>(static_cast<int>(stage) + 1);
}

bool Servers::TryRunInline(Simulation& sim, Server& server, InputHead input) {
    if (TimerFires(server, input)) {
        if (input.kind != Input::Kind::kTimer) return false;
        input.cause = EmitTimerFired(sim, server);
    }
    sim.position.stage_count += kStageCount;
    sim.position.stages_since_step += std::uint32_t{kStageCount};
    const ProposeResult proposal = StepNode(sim, server, input);
    const auto slot = static_cast<Network::Slot>(input.argument);
    const Message* const message =
        input.kind == Input::Kind::kMessage ? &sim.network.at(slot).message : nullptr;
    if (message != nullptr) server.node_.Step(*message);
    Ready& ready = server.ready_;
    if (server.node_.HasReady()) server.node_.TakeReady(ready);
    const char* const problem = ProblemOfStep(sim, server, input, message);
    if (message != nullptr) sim.network.Remove(slot);
    AfterStep(sim, server, input, ready, proposal);
    ReportDecision(sim, server.id(), problem);
    if (ready.must_save()) PersistStage(sim, server, ready, input.cause);
    SendStage(sim, server, ready, input);
    ApplyStage(sim, server, ready);
    ready.Clear();
    AfterInput(sim, server);
    return true;
}

void Servers::AdvanceStage(Simulation& sim, Server& server) {
    if (CrashesAt(sim, server, Stage::kAdvance)) return;
    server.ready_.Clear();
    server.Finish();
    AfterInput(sim, server);
}

void Servers::AfterInput(Simulation& sim, Server& server) {
    if (server.timer_moved_ || !server.timer_due_at_.has_value()) ScheduleTimer(sim, server);
}

bool Servers::CrashesAt(Simulation& sim, Server& server, Stage stage) {
    if (server.crash_stage_ != stage) return false;
    const Input* const input = stage == Stage::kTake ? &server.queued(0) : server.current_input();
    // A manual apply has no current input.
    CrashNow(sim, server, stage, input == nullptr ? sim.command_event : input->cause);
    return true;
}

bool Servers::TimerFires(const Server& server, const InputHead& input) {
    const Micros elapsed = input.arrived_at - server.node_ticked_until_;
    if (elapsed < server.node_.NextTimerLowerBound() || server.timer_held()) return false;
    const auto time_until_timer = server.node_.TimeUntilNextTimer();
    return time_until_timer.has_value() && *time_until_timer <= elapsed &&
           (IsTimeInput(input) || elapsed > 0);
}

void Servers::TakeStage(Simulation& sim, Server& server) {
    if (CrashesAt(sim, server, Stage::kTake)) return;
    // If a timer expired before the input arrived, process the timer first, as a separate input.
    const bool timer_fires = TimerFires(server, server.queued(0));
    const Input& next = server.queued(0);
    if (next.kind == Input::Kind::kWriteFailed && !SurvivesFailedWrite(server))
        return EndProcess(sim, server, {.after_failed_write = true}, next.cause);
    Input& input = server.Take(timer_fires && !IsTimeInput(next));
    if (timer_fires) input.cause = EmitTimerFired(sim, server);
}

EventId Servers::EmitTimerFired(Simulation& sim, Server& server) {
    const Node& node = server.node_;
    Timer timer = node.NextTimer()->timer;
    // After a pause, several timers may have expired. If CheckQuorum fails, the others have no
    // effect.
    if (node.leading() != nullptr && node.options().check_quorum) {
        const Micros now = node.clock() + server.TimeSinceLastTick(sim.now);
        if (now > node.leading()->next_quorum_check_at &&
            now > node.HeardMajorityAt() + node.options().election_timeout_min)
            timer = Timer::kQuorum;
    }
    const EventId cause = timer == Timer::kElection ? ElectionTimeoutCause(server)
                                                    : server.cause_events.became_leader;
    if (timer != Timer::kHeartbeat) {
        return sim.Emit(server.id(), cause, [&] {
            const bool has_failed = timer == Timer::kElection && node.role() != Role::kFollower;
            return TimerFired{.timer = timer,
                              .why_no_win = has_failed ? WhyNoWin(sim, server.id()) : Diagnosis{}};
        });
    }
    Server::Causes& latest = server.cause_events;
    latest.heartbeat = sim.Emit(server.id(), cause, [&] {
        const bool is_stuck = latest.commit_advanced < latest.heartbeat;
        return TimerFired{
            timer, is_stuck ? WhyNoCommit(sim, server.id()) : Diagnosis{},
            server.waiting_reads().empty() ? Diagnosis{} : WhyNoRead(sim, server.id())};
    });
    return latest.heartbeat;
}

EventId Servers::ElectionTimeoutCause(const Server& server) const {
    // Blame the server's own pause if a message from the leader has been waiting for it. Otherwise
    // blame a leader that is down or paused, or was so since the timer was reset, and otherwise a
    // lost message from the leader (§3.4).
    const auto leader = server.node().leader();
    if (server.cause_events.crash_or_pause > server.cause_events.timer_reset) {
        for (std::size_t i = 0; i < server.queued(); ++i) {
            if (server.queued(i).kind == Input::Kind::kMessage &&
                server.queued(i).message.from == leader)
                return server.cause_events.crash_or_pause;
        }
    }
    if (leader.has_value() && Has(*leader)) {
        const Server& leader_server = (*this)[*leader];
        const bool is_stopped = !leader_server.up() || leader_server.paused();
        if (is_stopped ||
            leader_server.cause_events.crash_or_pause > server.cause_events.timer_reset)
            return leader_server.cause_events.crash_or_pause;
    }
    return server.cause_events.lost_leader_message != 0 ? server.cause_events.lost_leader_message
                                                        : server.cause_events.timer_reset;
}

void Servers::StepStageOf(Simulation& sim, Server& server) {
    if (CrashesAt(sim, server, Stage::kStep)) return;
    const Input& input = *server.current_input();
    const ProposeResult proposal = StepNode(sim, server, input);
    const Message* const message = input.kind == Input::Kind::kMessage ? &input.message : nullptr;
    if (message != nullptr) server.node_.Step(*message);
    if (input.kind == Input::Kind::kChange && input.change != nullptr)
        server.node_.ChangeMembership(*input.change);
    if (server.node_.HasReady()) server.node_.TakeReady(server.ready_);
    const char* const problem = ProblemOfStep(sim, server, input, message);
    // Copy the input: from here on, replies can trigger client requests that reallocate the queue.
    AfterStep(sim, server, InputHead(input), server.ready_, proposal);
    ReportDecision(sim, server.id(), problem);
}

ProposeResult Servers::StepNode(Simulation& sim, Server& server, const InputHead& input) {
    const Micros elapsed = input.arrived_at - server.node_ticked_until_;
    if (server.timer_held()) {
        server.node_.AdvanceClock(elapsed);
    } else if (elapsed > 0 || IsTimeInput(input)) {
        server.node_.Tick(elapsed);
    }
    server.node_ticked_until_ = input.arrived_at;
    // Tell the leader about a waiting membership change, so that it can append a no-op. Skip inputs
    // from the disk, or the leader would repeat a failing write forever.
    const bool is_from_disk =
        input.kind == Input::Kind::kWritten || input.kind == Input::Kind::kWriteFailed;
    if (sim.HasWaitingChange() && !is_from_disk && leader() == server.id()) {
        server.node_.PrepareChange();
        // The input may depose the leader, and delete this no-op again.
        if (ChecksDecisions(sim)) {
            ReportDecision(sim, server.id(),
                           JudgeOwnEntries(DecisionRecordOf(sim, server.id()), server.node_));
        }
    }
    return input.kind == Input::Kind::kMessage ? ProposeResult{}
                                               : DispatchToNode(sim, server, input);
}

ProposeResult Servers::DispatchToNode(Simulation& sim, Server& server, const InputHead& input) {
    Node& node = server.node_;
    const std::uint64_t argument = input.argument;
    switch (input.kind) {
        case Input::Kind::kMessage:
        case Input::Kind::kChange:
        case Input::Kind::kTimer:
        case Input::Kind::kTick:
            break;
        case Input::Kind::kRequest:
            if (!sim.clients.IsRead(argument)) return sim.clients.Propose(sim, server, argument);
            sim.clients.StartRead(server, argument, input.origin);
            break;
        case Input::Kind::kWritten:
            node.Saved(argument);
            break;
        case Input::Kind::kWriteFailed:
            DropFailedWrites(sim, server, input.cause);
            break;
        case Input::Kind::kCampaign:
            node.Campaign(RoleReason::kManualCampaign);
            break;
        case Input::Kind::kHeartbeat:
            argument == 0 ? node.Heartbeat() : node.SendEmptyHeartbeats();
            break;
        case Input::Kind::kTransfer:
            node.TransferLeadership(NodeId{static_cast<std::uint32_t>(argument)});
            break;
        case Input::Kind::kSnapshot:
            CompactLog(sim, server, argument);
            break;
    }
    return {};
}

void Servers::AfterStep(Simulation& sim, Server& server, const InputHead& input, const Ready& ready,
                        const ProposeResult& proposal) {
    EmitNodeEvents(sim, server, ready.events, input.cause);
    if (input.kind == Input::Kind::kRequest) sim.clients.AfterRequest(sim, server, input, proposal);
}

// ---- Persist ----

Range Servers::FsyncOf(const Simulation& sim, const Server& server) const {
    return server.fsync_duration_.value_or(sim.options.fsync_duration);
}

bool Servers::WritesAtOnce(const Simulation& sim, const Server& server) const {
    if (sim.options.persist_mode == DriveMode::kManual || server.disk_.is_blocked()) return false;
    return sim.options.clock_mode == DriveMode::kManual || FsyncOf(sim, server).high == 0;
}

void Servers::PersistStage(Simulation& sim, Server& server, const Ready& ready, EventId cause) {
    if (!ready.must_save()) return;
    if (!server.crash_tears_ && CrashesAt(sim, server, Stage::kPersist)) return;
    Disk& disk = server.disk_;
    disk.Add({ready.write_number, ready.hard_state, ready.snapshot, ready.first_changed_index,
              ready.entries, cause});
    if (server.crash_tears_) return CrashAndTear(sim, server, cause);
    if (WritesAtOnce(sim, server)) return FinishWrites(sim, server);
    disk.SetLastCause(sim.Emit(server.id(), cause, [&] {
        return PersistEvent{ready.write_number, false, disk.HardStateAfterWrites(),
                            disk.LastIndexAfter(), IndexOf(ready.snapshot)};
    }));
    if (sim.options.persist_mode == DriveMode::kAuto && !disk.fsync_in_progress())
        StartWriting(sim, server);
}

void Servers::StartWriting(Simulation& sim, Server& server) {
    if (server.disk_.is_blocked()) return;
    server.disk_.BeginFsync(sim.now, DrawDuration(disk_rng_, FsyncOf(sim, server)));
    ScheduleFsync(sim, server);
}

void Servers::ScheduleFsync(Simulation& sim, const Server& server) {
    sim.event_queue.Add(server.disk_.fsync_done_at(), QueueItem::Kind::kWritten,
                        Number(server.id()), server.disk_.fsync_generation());
}

EventId Servers::EmitWriteDurable(Simulation& sim, Server& server, const Write& last_write) {
    const DiskState& durable = server.disk_.durable();
    return sim.Emit(server.id(), last_write.cause,
                    PersistEvent{last_write.write_number, true, durable.hard_state,
                                 durable.log.last_index(), IndexOf(last_write.snapshot)});
}

// Even with the bug, a server stops unless it can undo the failed writes by deleting entries.
bool Servers::SurvivesFailedWrite(const Server& server) {
    const Node& node = server.node();
    const auto only_appends = [&](const Write& write) {
        return !write.hard_state && write.snapshot == nullptr &&
               write.first_changed_index.value_or(0) > node.saved_index();
    };
    return node.options().bugs.Has(Bug::kContinueAfterFailedWrite) && node.leading() != nullptr &&
           std::max(node.commit_index(), node.configuration_index()) <= node.saved_index() &&
           std::ranges::all_of(server.disk_.pending_writes(), only_appends);
}

void Servers::DropFailedWrites(Simulation& sim, Server& server, EventId cause) {
    server.disk_.DiscardPendingWrites();
    server.deferred_messages_.clear();
    server.node_.DropUnsavedEntries();
    // Followers may store the entries, so the result of their requests is unknown.
    std::vector<UnansweredRequest> unanswered;
    std::erase_if(server.pending_requests_, [&](const UnansweredRequest& pending) {
        const bool is_dropped = pending.entry_id.index > server.node_.saved_index();
        if (is_dropped) unanswered.push_back(pending);
        return is_dropped;
    });
    sim.clients.FailUnanswered(sim, server.id(), unanswered, cause);
}

// ---- Send ----

void Servers::SendStage(Simulation& sim, Server& server, Ready& ready, InputHead input) {
    std::vector<DeferredMessage>& deferred_messages = server.deferred_messages_;
    const bool write_completed = input.kind == Input::Kind::kWritten;
    if (!write_completed && ready.messages.empty() && ready.messages_after_persist.empty()) return;
    // Number of leading deferred messages whose writes are now durable.
    std::size_t durable_count = 0;
    if (write_completed) {
        while (durable_count < deferred_messages.size() &&
               deferred_messages[durable_count].write_number <= input.argument) {
            durable_count += 1;
        }
    }
    // A message in `ready.messages_after_persist` waits for all earlier writes and earlier deferred
    // messages.
    const bool must_defer =
        server.disk_.has_pending_writes() || durable_count < deferred_messages.size();
    const bool sends_messages = durable_count > 0 || !ready.messages.empty() ||
                                (!must_defer && !ready.messages_after_persist.empty());
    if (sends_messages && CrashesAt(sim, server, Stage::kSend)) return;

    const auto send = [&](Message& message, EventId input_event = 0) {
        if (ChecksDecisions(sim)) {
            ReportDecision(sim, server.id(),
                           JudgeDeparture(server.node_, server.disk_.durable(), message));
        }
        if (!server.postponed_messages_)
            return SendMessage(sim, std::move(message), input.cause, input_event);
        server.postponed_messages_->push_back({std::move(message), input.cause, input_event});
    };
    for (std::size_t i = 0; i < durable_count; ++i)
        send(deferred_messages[i].message, deferred_messages[i].input_event);
    deferred_messages.erase(deferred_messages.begin(),
                            deferred_messages.begin() + static_cast<std::ptrdiff_t>(durable_count));
    for (Message& message : ready.messages) send(message);
    for (Message& message : ready.messages_after_persist) {
        if (must_defer) {
            EnsureCapacity(deferred_messages)
                .push_back({server.disk_.last_write_number(), std::move(message), input.cause});
        } else {
            send(message);
        }
    }
}

void Servers::PostponeSending(Simulation& sim, Server& server) {
    if (server.postponed_messages_) return;
    server.postponed_messages_.emplace();
    sim.event_queue.Add(sim.now + 1, QueueItem::Kind::kSend, Number(server.id()), 0);
}

void Servers::SendPostponed(Simulation& sim, Server& server) {
    auto messages = std::exchange(server.postponed_messages_, std::nullopt);
    if (!messages) return;  // The server has crashed since.
    for (auto& [message, cause, input_event] : *messages)
        SendMessage(sim, std::move(message), cause, input_event);
}

// ---- Apply ----

void Servers::ApplyStage(Simulation& sim, Server& server, const Ready& ready) {
    if (ready.must_restore_snapshot) {
        if (CrashesAt(sim, server, Stage::kApply)) return;
        RestoreMachine(sim, server, *ready.snapshot);
    }
    if (ready.last_apply_index != 0) server.apply_limit_index_ = ready.last_apply_index;
    if (!ready.reads.empty()) sim.clients.OnReadStates(sim, server, ready.reads);
    const bool has_unapplied = server.state_machine_.last_applied() < server.apply_limit_index_;
    if (has_unapplied && sim.options.apply_mode == DriveMode::kAuto)
        ApplyUpTo(sim, server, server.apply_limit_index_);
    if (!server.waiting_reads_.empty()) sim.clients.AnswerReads(sim, server, 0);
    if (ChecksDecisions(sim) && server.up_) {
        ReportDecision(sim, server.id(),
                       JudgeState(DecisionRecordOf(sim, server.id()), sim, server, ready));
    }
}

void Servers::ApplyUpTo(Simulation& sim, Server& server, Index last_index) {
    StateMachine& machine = server.state_machine_;
    const Log& log = server.node_.log();
    // With the bug apply-when-appended, entries released for applying may have been truncated.
    last_index = std::min(last_index, log.last_index());
    if (machine.last_applied() >= last_index) return;
    // A snapshot was installed in the log, but the state machine has not been restored from it yet.
    if (machine.last_applied() < log.base().index) return;
    if (CrashesAt(sim, server, Stage::kApply)) return;
    const bool is_reversed = server.node_.options().bugs.Has(Bug::kApplyOutOfOrder);
    Index mirrored_index = last_index + 1;  // The bug applies the commands in reverse order.
    for (Index index = machine.last_applied() + 1; index <= last_index; ++index) {
        const bool is_mirrored = is_reversed && log.At(index).command() != nullptr;
        while (is_mirrored && log.At(--mirrored_index).command() == nullptr) {
        }
        ApplyOne(sim, server, is_mirrored ? mirrored_index : index);
    }
    server.node_.Applied(last_index);
    if (sim.options.snapshot_threshold != 0)
        CompactIfLong(sim, server, server.cause_events.last_apply);
}

void Servers::ApplyOne(Simulation& sim, Server& server, Index index) {
    const Entry& entry = server.node_.log().At(index);
    const Index position = server.state_machine_.last_applied() + 1;  // `index`, barring bugs.
    const ApplyResult result = server.Apply(position, entry, sim.options.max_sessions);
    const EventId id = sim.Emit(server.id(), server.cause_events.commit_advanced, [&] {
        const LogCommand* const command = entry.command();
        return AppliedEvent{.index = index,
                            .term = entry.term,
                            .commit_index = server.node_.commit_index(),
                            .verdict = result.verdict,
                            .serial = command == nullptr ? 0 : command->serial,
                            .is_out_of_order = result.is_out_of_order};
    });
    server.cause_events.last_apply = id;
    if (index > server.node_.commit_index() || position != index) {
        const std::size_t old_violation_count = sim.safety_monitor.violations().size();
        sim.safety_monitor.CheckUncommittedApply(server.id(), position, entry, id, index);
        sim.EmitViolations(old_violation_count, id);
    }
    sim.clients.RecordApplied(sim, server.id(), index, entry, result.verdict, id);
    if (!server.pending_requests_.empty())
        sim.clients.AnswerApplied(sim, server, {entry.term, index}, result, id);
    if (!server.waiting_reads_.empty()) sim.clients.AnswerReads(sim, server, id);
}

void Servers::RestoreMachine(Simulation& sim, Server& server, const Snapshot& snapshot) {
    server.state_machine_ = MachineFromSnapshot(&snapshot);
    const EntryId last_included = snapshot.last_included;
    server.apply_limit_index_ = last_included.index;
    const EventId id = sim.Emit(server.id(), server.cause_events.commit_advanced,
                                AppliedEvent{last_included.index, last_included.term, true});
    server.cause_events.last_apply = id;
    if (ChecksDecisions(sim))
        ReportDecision(sim, server.id(), JudgeLoadedState(sim, server.state_machine_));
    // The snapshot does not reveal whether it includes a pending request's entry, and entries after
    // it may have been discarded. Those requests fail with an unknown result.
    const Log& log = server.node_.log();
    std::vector<UnansweredRequest> unanswered;
    std::erase_if(server.pending_requests_, [&](const UnansweredRequest& pending) {
        const bool is_retained =
            pending.entry_id.index > last_included.index && log.Matches(pending.entry_id);
        if (!is_retained) unanswered.push_back(pending);
        return !is_retained;
    });
    sim.clients.FailUnanswered(sim, server.id(), unanswered, id);
}

void Servers::CompactIfLong(Simulation& sim, Server& server, EventId cause) {
    const Node& node = server.node();
    const Index last_index = std::min(server.state_machine().last_applied(), node.commit_index());
    if (server.snapshot_queued_ ||
        last_index < node.log().base().index + sim.options.snapshot_threshold)
        return;
    if (!node.CanCompact(last_index)) return;
    server.snapshot_queued_ = true;
    Enqueue(sim, server, Input::Kind::kSnapshot, cause, last_index);
}

void Servers::CompactLog(Simulation& sim, Server& server, Index index) {
    server.snapshot_queued_ = false;
    Node& node = server.node_;
    // An earlier input in the queue may have installed a newer snapshot.
    if (!node.CanCompact(index) || index > server.state_machine().last_applied()) return;
    const auto compact = [&](const StateMachine& machine) {
        node.Compact(index, std::make_shared<const std::string>(machine.Save()), machine.Padding());
    };
    if (index == server.state_machine().last_applied()) return compact(server.state_machine());
    compact(server.MachineAsOf(index, sim.options.max_sessions));
}

void Servers::FlushNodeEvents(Simulation& sim, Server& server, EventId cause) {
    EmitNodeEvents(sim, server, server.node_.TakeEvents(), cause);
}

}  // namespace raft::sim
