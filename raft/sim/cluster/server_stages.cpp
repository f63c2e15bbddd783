// The six stages in which a server processes each input.

#include <algorithm>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "raft/base/check.h"
#include "raft/sim/cluster/message_delivery.h"
#include "raft/sim/cluster/servers.h"
#include "raft/sim/cluster/simulation.h"

namespace raft::sim {

// ---- The six stages ----
//
// Dissertation §3.8 (persist before replying), §10.2.1 (writing in parallel), §2.1 (apply in log
// order).

namespace {

// The snapshot's last included index; 0 for null.
Index IndexOf(const std::shared_ptr<const Snapshot>& snapshot) {
    return snapshot == nullptr ? 0 : snapshot->last_included.index;
}

bool IsTimeInput(const InputHead& input) {
    return input.kind == Input::Kind::kTimer || input.kind == Input::Kind::kTick;
}

}  // namespace

Input& Servers::Enqueue(Simulation& sim, Server& server, Input::Kind kind, EventId cause,
                        std::uint64_t number) {
    sim.Begin();
    Wake(server);
    Input& input = server.Push();
    input.kind = kind;
    input.arrived = server.clock_.At(sim.now);
    input.cause = cause;
    input.number = number;
    return input;
}

void Servers::EnqueueOrRun(Simulation& sim, Server& server, Input::Kind kind, EventId cause,
                           std::uint64_t number, Stepping stepping) {
    // No fast path under a manual clock: there a reply reaches its client, and the client's next
    // request another server, within one stage.
    const bool at_once = stepping == Stepping::kByEvents && sim.begun && awake_.empty() &&
                         server.up_ && !server.paused_ && server.queue_.empty() &&
                         !server.crash_at_ && !server.clock_.manual();
    if (at_once && TryRunInline(sim, server, kind, cause, number)) return;
    Input& input = Enqueue(sim, server, kind, cause, number);
    if (kind != Input::Kind::kMessage) return;
    const auto slot = static_cast<Network::Slot>(number);
    input.number = sim.network.at(slot).id;
    input.message = std::move(sim.network.at(slot).message);
    sim.network.Remove(slot);
}

void Servers::Wake(Server& server) {
    if (server.awake_) return;
    server.awake_ = true;
    awake_.push_back(server.id());
}

void Servers::Drain(Simulation& sim) {
    // `awake_` can grow during the loop.
    for (std::size_t i = 0; i < awake_.size(); ++i) RunStages(sim, (*this)[awake_[i]]);
    awake_.clear();
}

void Servers::RunStages(Simulation& sim, Server& server) {
    while (server.up_ && !server.paused_ && server.stage().has_value()) RunStage(sim, server);
    server.awake_ = false;
}

Server* Servers::NextToStage() {
    // A server in mid-input goes first.
    Server* next = nullptr;
    for (const NodeId id : awake_) {
        Server& server = (*this)[id];
        if (!server.up_ || server.paused_ || !server.stage().has_value()) continue;
        if (server.busy_) return &server;
        if (next == nullptr) next = &server;
    }
    return next;
}

void Servers::RunStage(Simulation& sim, Server& server) {
    const Stage stage = server.next_stage_;
    sim.position.stages += 1;
    sim.position.part += 1;
    switch (stage) {
        case Stage::kTake:
            TakeStage(sim, server);
            break;
        case Stage::kStep:
            StepStageOf(sim, server);
            break;
        case Stage::kPersist:
            PersistStage(sim, server, server.ready_, server.current()->cause);
            break;
        case Stage::kSend:
            SendStage(sim, server, server.ready_, *server.current());
            break;
        case Stage::kApply:
            ApplyStage(sim, server, server.ready_);
            break;
        case Stage::kAdvance:
            return AdvanceStage(sim, server);
    }
    if (server.busy_) server.next_stage_ = static_cast<Stage>(static_cast<int>(stage) + 1);
}

bool Servers::TryRunInline(Simulation& sim, Server& server, Input::Kind kind, EventId cause,
                           std::uint64_t number) {
    InputHead input{kind, server.clock_.At(sim.now), cause, number};
    if (TimerFires(server, input)) {
        if (input.kind != Input::Kind::kTimer) return false;
        input.cause = EmitTimerFired(sim, server);
    }
    sim.position.stages += kStages;
    sim.position.part += std::uint32_t{kStages};
    const ProposeResult proposal = StepNode(sim, server, input);
    if (input.kind == Input::Kind::kMessage) {
        const auto slot = static_cast<Network::Slot>(input.number);
        server.node_.Step(sim.network.at(slot).message);
        sim.network.Remove(slot);
    }
    Ready& ready = server.ready_;
    if (server.node_.HasReady()) server.node_.TakeReady(ready);
    AfterStep(sim, server, input, ready, proposal);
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
    if (server.timer_moved_ || !server.timer_at_.has_value()) ScheduleTimer(sim, server);
    if (server.stopping_ != 0) StopIfHandedOver(sim, server);
}

bool Servers::CrashesAt(Simulation& sim, Server& server, Stage stage) {
    if (server.crash_at_ != stage) return false;
    const Input* const input = stage == Stage::kTake ? &server.queued(0) : server.current();
    // A manual apply has no current input.
    CrashNow(sim, server, stage, input == nullptr ? sim.root : input->cause);
    return true;
}

bool Servers::TimerFires(const Server& server, const InputHead& input) {
    const Micros elapsed = input.arrived - server.node_clock_;
    if (elapsed < server.node_.SoonestTimer()) return false;
    const auto until = server.node_.UntilTimer();
    return until.has_value() && *until <= elapsed && (IsTimeInput(input) || elapsed > 0);
}

void Servers::TakeStage(Simulation& sim, Server& server) {
    if (CrashesAt(sim, server, Stage::kTake)) return;
    // If a timer expired before the input arrived, process the timer first, as a separate input.
    const bool fires = TimerFires(server, server.queued(0));
    Input& taken = server.Take(fires && !IsTimeInput(server.queued(0)));
    if (fires) taken.cause = EmitTimerFired(sim, server);
}

EventId Servers::EmitTimerFired(Simulation& sim, Server& server) {
    const Timer timer = server.node_.NextTimer()->timer;
    const EventId cause =
        timer == Timer::kElection ? ElectionTimeoutCause(server) : server.causes.role;
    return sim.Emit(server.id(), cause, TimerFired{timer});
}

EventId Servers::ElectionTimeoutCause(const Server& server) const {
    // Blame a leader that is down or paused, or was so since the timer was reset, and otherwise a
    // lost message from the leader (§3.4).
    const auto leader = server.node().leader();
    if (leader.has_value() && Has(*leader)) {
        const Server& other = (*this)[*leader];
        const bool stopped = !other.up() || other.paused();
        if (stopped || other.causes.stop > server.causes.timer) return other.causes.stop;
    }
    return server.causes.silence != 0 ? server.causes.silence : server.causes.timer;
}

void Servers::StepStageOf(Simulation& sim, Server& server) {
    if (CrashesAt(sim, server, Stage::kStep)) return;
    const Input& input = *server.current();
    const ProposeResult proposal = StepNode(sim, server, input);
    if (input.kind == Input::Kind::kMessage) server.node_.Step(input.message);
    if (input.kind == Input::Kind::kChange) server.node_.ChangeMembership(*input.change);
    if (server.node_.HasReady()) server.node_.TakeReady(server.ready_);
    // Copy the input: from here on, replies can trigger client requests that reallocate the queue.
    AfterStep(sim, server, InputHead(input), server.ready_, proposal);
}

ProposeResult Servers::StepNode(Simulation& sim, Server& server, const InputHead& input) {
    const Micros elapsed = input.arrived - server.node_clock_;
    if (elapsed > 0 || IsTimeInput(input)) server.node_.Tick(elapsed);
    server.node_clock_ = input.arrived;
    return input.kind == Input::Kind::kMessage
               ? ProposeResult{}
               : DispatchToNode(sim, server, input.kind, input.number);
}

ProposeResult Servers::DispatchToNode(Simulation& sim, Server& server, Input::Kind kind,
                                      std::uint64_t number) {
    Node& node = server.node_;
    switch (kind) {
        case Input::Kind::kMessage:
        case Input::Kind::kChange:
            break;
        case Input::Kind::kRequest:
            if (!sim.clients.IsRead(number)) return sim.clients.Propose(sim, server, number);
            sim.clients.StartRead(server, number);
            break;
        case Input::Kind::kWritten:
            node.Saved(number);
            break;
        case Input::Kind::kCampaign:
            node.Campaign(RoleReason::kManualCampaign);
            break;
        case Input::Kind::kHeartbeat:
            node.Heartbeat();
            break;
        case Input::Kind::kTransfer:
            node.TransferLeadership(NodeId{static_cast<std::uint32_t>(number)});
            break;
        case Input::Kind::kSnapshot:
            CompactLog(sim, server, number);
            break;
        case Input::Kind::kConfiguration:
            node.ApplyConfiguration();
            break;
        case Input::Kind::kPeerDisconnected:
            node.LeaderGone(NodeId{static_cast<std::uint32_t>(number)});
            break;
        case Input::Kind::kTimer:
        case Input::Kind::kTick:
            if (node.leading() == nullptr) break;
            if (const auto change = server.autopilot_.NextChange(sim, node))
                node.ChangeMembership(*change);
            break;
    }
    return {};
}

void Servers::AfterStep(Simulation& sim, Server& server, const InputHead& input, const Ready& ready,
                        const ProposeResult& proposal) {
    EmitNodeEvents(sim, server, ready.events, input.cause);
    if (input.kind == Input::Kind::kRequest)
        sim.clients.AfterRequest(sim, server, input.number, proposal, input.cause);
}

// ---- Persist ----

Range Servers::FsyncOf(const Simulation& sim, const Server& server) const {
    return server.fsync_.value_or(sim.options.fsync);
}

bool Servers::WritesAtOnce(const Simulation& sim, const Server& server) const {
    if (sim.options.persist == DriveMode::kManual) return false;
    return sim.options.clock == DriveMode::kManual || FsyncOf(sim, server).high == 0;
}

void Servers::PersistStage(Simulation& sim, Server& server, const Ready& ready, EventId cause) {
    if (!ready.must_save()) return;
    if (CrashesAt(sim, server, Stage::kPersist)) return;
    Disk& disk = server.disk_;
    disk.Add({ready.write_number, ready.hard_state, ready.snapshot, ready.first_changed,
              ready.entries, cause});
    if (WritesAtOnce(sim, server)) return FinishWrites(sim, server);
    disk.SetLastCause(sim.Emit(server.id(), cause, [&] {
        return PersistEvent{ready.write_number, false, disk.HardStateAfterWrites(),
                            disk.LastIndexAfter(), IndexOf(ready.snapshot)};
    }));
    if (sim.options.persist == DriveMode::kAuto && !disk.under_way()) StartWriting(sim, server);
}

void Servers::StartWriting(Simulation& sim, Server& server) {
    server.disk_.Begin(sim.now, DrawDuration(disk_rng_, FsyncOf(sim, server)));
    sim.event_queue.Add(server.disk_.done_at(), QueueItem::Kind::kWritten, Number(server.id()),
                        server.disk_.generation());
}

EventId Servers::EmitWriteDurable(Simulation& sim, Server& server, const Write& last) {
    const DiskState& durable = server.disk_.durable();
    return sim.Emit(server.id(), last.cause,
                    PersistEvent{last.number, true, durable.hard, durable.log.last_index(),
                                 IndexOf(last.snapshot)});
}

// ---- Send ----

void Servers::SendStage(Simulation& sim, Server& server, Ready& ready, InputHead input) {
    std::vector<DeferredMessage>& deferred_messages = server.deferred_messages_;
    const bool written = input.kind == Input::Kind::kWritten;
    if (!written && ready.messages.empty() && ready.messages_after_persist.empty()) return;
    std::size_t kept = 0;  // Number of leading deferred messages whose writes are now durable.
    if (written) {
        while (kept < deferred_messages.size() &&
               deferred_messages[kept].write_number <= input.number) {
            kept += 1;
        }
    }
    // A message in `ready.messages_after_persist` waits for all earlier writes and earlier deferred
    // messages.
    const bool wait = server.disk_.outstanding() || kept < deferred_messages.size();
    const bool sends_messages =
        kept > 0 || !ready.messages.empty() || (!wait && !ready.messages_after_persist.empty());
    if (sends_messages && CrashesAt(sim, server, Stage::kSend)) return;

    const EventId cause = input.cause;
    for (std::size_t i = 0; i < kept; ++i)
        SendMessage(sim, std::move(deferred_messages[i].message), cause);
    deferred_messages.erase(deferred_messages.begin(),
                            deferred_messages.begin() + static_cast<std::ptrdiff_t>(kept));
    for (Message& message : ready.messages) SendMessage(sim, std::move(message), cause);
    for (Message& message : ready.messages_after_persist) {
        if (wait) {
            EnsureCapacity(deferred_messages)
                .push_back({server.disk_.last_number(), std::move(message)});
        } else {
            SendMessage(sim, std::move(message), cause);
        }
    }
}

// ---- Apply ----

void Servers::ApplyStage(Simulation& sim, Server& server, const Ready& ready) {
    if (ready.restore) {
        if (CrashesAt(sim, server, Stage::kApply)) return;
        RestoreMachine(sim, server, *ready.snapshot);
    }
    if (ready.apply_last != 0) server.apply_until_ = ready.apply_last;
    if (!ready.reads.empty()) sim.clients.OnReadStates(sim, server, ready.reads);
    const bool behind = server.machine_.last_applied() < server.apply_until_;
    if (behind && sim.options.apply == DriveMode::kAuto)
        ApplyUpTo(sim, server, server.apply_until_);
    if (!server.reads_.empty()) sim.clients.AnswerReads(sim, server, 0);
}

void Servers::ApplyUpTo(Simulation& sim, Server& server, Index last) {
    StateMachine& machine = server.machine_;
    const Log& log = server.node_.log();
    // With the bug apply-when-appended, entries released for applying may have been truncated.
    last = std::min(last, log.last_index());
    if (machine.last_applied() >= last) return;
    // A snapshot was installed in the log, but the state machine has not been restored from it yet.
    if (machine.last_applied() < log.base().index) return;
    if (CrashesAt(sim, server, Stage::kApply)) return;
    while (machine.last_applied() < last) ApplyOne(sim, server, machine.last_applied() + 1);
    server.node_.Applied(last);
    if (server.node_.configuration_due())
        Enqueue(sim, server, Input::Kind::kConfiguration, server.causes.applied);
    if (sim.options.snapshot_every != 0) CompactIfLong(sim, server, server.causes.applied);
}

void Servers::ApplyOne(Simulation& sim, Server& server, Index index) {
    const Entry& entry = server.node_.log().At(index);
    const ApplyResult result = server.Apply(index, entry, sim.options.sessions);
    const EventId id = sim.Emit(server.id(), server.causes.commit, [&] {
        const LogCommand* const command = entry.command();
        return AppliedEvent{.index = index,
                            .term = entry.term,
                            .commit_index = server.node_.commit_index(),
                            .verdict = result.verdict,
                            .serial = command == nullptr ? 0 : command->serial};
    });
    server.causes.applied = id;
    if (index > server.node_.commit_index()) {
        const std::size_t before = sim.safety.violations().size();
        sim.safety.CheckUncommittedApply(server.id(), index, entry, id);
        sim.EmitViolations(before, id);
    }
    if (!server.pending_.empty())
        sim.clients.AnswerApplied(sim, server, {entry.term, index}, result, id);
    if (!server.reads_.empty()) sim.clients.AnswerReads(sim, server, id);
}

void Servers::RestoreMachine(Simulation& sim, Server& server, const Snapshot& snapshot) {
    server.machine_ = MachineFromSnapshot(&snapshot);
    const EntryId last = snapshot.last_included;
    server.apply_until_ = last.index;
    const EventId id =
        sim.Emit(server.id(), server.causes.commit, AppliedEvent{last.index, last.term, true});
    server.causes.applied = id;
    // The snapshot does not reveal whether it includes a pending request's entry, and entries after
    // it may have been discarded. Those requests fail with an unknown result.
    const Log& log = server.node_.log();
    std::vector<UnansweredRequest> unanswered;
    std::erase_if(server.pending_, [&](const UnansweredRequest& pending) {
        const bool kept = pending.entry.index > last.index && log.Matches(pending.entry);
        if (!kept) unanswered.push_back(pending);
        return !kept;
    });
    sim.clients.FailUnanswered(sim, server.id(), unanswered, id);
}

void Servers::CompactIfLong(Simulation& sim, Server& server, EventId cause) {
    const Node& node = server.node();
    const Index last = std::min(server.machine().last_applied(), node.commit_index());
    if (server.compacts_ || last < node.log().base().index + sim.options.snapshot_every) return;
    if (!node.CanCompact(last)) return;
    server.compacts_ = true;
    Enqueue(sim, server, Input::Kind::kSnapshot, cause, last);
}

void Servers::CompactLog(Simulation& sim, Server& server, Index index) {
    server.compacts_ = false;
    Node& node = server.node_;
    // An earlier input in the queue may have installed a newer snapshot.
    if (!node.CanCompact(index) || index > server.machine().last_applied()) return;
    const bool now = index == server.machine().last_applied();
    node.Compact(index, std::make_shared<const std::string>(
                            now ? server.machine().Save()
                                : server.MachineAsOf(index, sim.options.sessions).Save()));
}

void Servers::FlushNodeEvents(Simulation& sim, Server& server, EventId cause) {
    EmitNodeEvents(sim, server, server.node_.TakeEvents(), cause);
}

}  // namespace raft::sim
