// The servers of a cluster: their lives, their timers, and the stages that they go through.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "raft/sim/cluster/outcome.h"
#include "raft/sim/cluster/rng.h"
#include "raft/sim/cluster/server.h"
#include "raft/sim/cluster/time.h"

namespace raft::sim {

struct Simulation;

// The state that a server is given before the first event.
struct GivenServer {
    NodeId server{};
    Term term = 0;
    std::optional<NodeId> vote{};
    std::vector<Entry> log{};  // From index 1.
    Index commit = 0;
    Index snapshot = 0;  // Its first entries up to here are a snapshot, and committed.
    Role role = Role::kFollower;

    bool operator==(const GivenServer&) const = default;
};

class Servers {
  public:
    // S1 first.
    [[nodiscard]] const std::vector<Server>& all() const { return servers_; }
    [[nodiscard]] auto begin() const { return servers_.begin(); }
    [[nodiscard]] auto end() const { return servers_.end(); }
    [[nodiscard]] std::size_t size() const { return servers_.size(); }
    [[nodiscard]] bool Has(NodeId id) const { return Number(id) - std::size_t{1} < size(); }
    // REQUIRES: Has(id).
    [[nodiscard]] const Server& operator[](NodeId id) const { return servers_[Number(id) - 1]; }
    [[nodiscard]] Server& operator[](NodeId id) { return servers_[Number(id) - 1]; }
    // The live leader of the highest term.
    [[nodiscard]] std::optional<NodeId> leader() const;
    // The highest term of any server.
    [[nodiscard]] Term highest_term() const;
    // "no server S9; this cluster has S1 to S5", or nothing.
    [[nodiscard]] Outcome Unknown(std::optional<NodeId> id) const;
    // Unknown, or not running.
    [[nodiscard]] Outcome NotUp(NodeId id) const;

    // ---- Set-up ----
    // Those of the shape, at the beginning.
    void Make(Simulation& sim);
    // Adds servers up to this one, which know of nobody.
    void MakeServersUpTo(Simulation& sim, NodeId last);
    // Their nodes begin again with the seed as it is now. REQUIRES: nothing has happened.
    void Redraw(Simulation& sim);
    void PutInto(Simulation& sim, const GivenServer& given);
    // After the options have changed.
    void SetNodeOptions(Simulation& sim);
    // After timeouts and heartbeat have changed together: no timer of the old pace runs on.
    void ChangePace(Simulation& sim);
    // After one of them has become auto or manual.
    void FollowDrive(Simulation& sim, OptionName name);
    void ShareLogs(const Log& log);

    // ---- Faults, and what is done by hand ----
    void CrashNow(Simulation& sim, Server& server, std::optional<Stage> stage, EventId cause);
    // In good order: a leader may hand over first.
    void Stop(Simulation& sim, Server& server);
    void RestartNow(Simulation& sim, Server& server);
    void PauseNow(Simulation& sim, Server& server);
    void ResumeNow(Simulation& sim, Server& server);
    void WipeDisk(Simulation& sim, Server& server);
    void PutOnDisk(Simulation& sim, Server& server, DiskState disk, EventId cause);
    void SetRate(Simulation& sim, Server& server, Millionths rate);
    // Ticks of a manual clock.
    void TickByHand(Simulation& sim, Server& server, std::uint32_t count);
    // Nothing: random again.
    void FixTimeout(Simulation& sim, Server& server, std::optional<Micros> length);
    // All writes that wait are on its disk now.
    void FinishWrites(Simulation& sim, Server& server);
    void ApplyUpTo(Simulation& sim, Server& server, Index last);

    // ---- What is due ----
    // False: the timer that the item stands for is void, or due later and noted anew.
    bool TimerStands(Simulation& sim, const Due& due);
    void OnTimerDue(Simulation& sim, Server& server, Stepping stepping);
    void OnFsyncDone(Simulation& sim, Server& server, Stepping stepping);

    // ---- Stages (stages.cpp) ----
    // Something for the server to work off; its time of arrival is now.
    Input& Give(Simulation& sim, Server& server, Input::Kind kind, EventId cause,
                std::uint64_t number = 0);
    // The same, as the last thing before a Drain: so the input may skip the queue. A message is the
    // one in the network's slot `number`, and leaves it.
    void GiveLast(Simulation& sim, Server& server, Input::Kind kind, EventId cause,
                  std::uint64_t number, Stepping stepping);
    // Runs all stages of all servers that have something to do at this moment.
    void Drain(Simulation& sim);
    // Whom stage-stepping goes on with; null when all rest.
    Server* NextToStage();
    void RunStage(Simulation& sim, Server& server);

  private:
    void EndProcess(Simulation& sim, Server& server, const LifeEvent& how, EventId cause);
    void StopIfHandedOver(Simulation& sim, Server& server);
    void FollowClock(Simulation& sim);
    void WriteWhatWaits(Simulation& sim);
    void ScheduleTimer(Simulation& sim, Server& server);
    void NoteNodeEvents(Simulation& sim, Server& server, const std::vector<raft::Event>& events,
                        EventId cause);
    // Keeps what later events and checks will want to know of this one.
    void Watch(Simulation& sim, Server& server, const raft::Event& event, EventId id);
    void Wake(Server& server);
    void RunStages(Simulation& sim, Server& server);
    // All six stages in one go, past the queue. False, and nothing is done, if a timer comes first.
    // REQUIRES: all servers rest, and this one runs, with no crash armed.
    bool RunAtOnce(Simulation& sim, Server& server, Input::Kind kind, EventId cause,
                   std::uint64_t number);
    void AdvanceStage(Simulation& sim, Server& server);
    // What follows every input.
    void ComeToRest(Simulation& sim, Server& server);
    // True: a crash armed for this stage happened instead of it.
    bool CrashesAt(Simulation& sim, Server& server, Stage stage);
    void TakeStage(Simulation& sim, Server& server);
    // Whether a timer has run out by the time of this input.
    [[nodiscard]] static bool TimerFires(const Server& server, const InputHead& input);
    EventId NoteTimer(Simulation& sim, Server& server);
    // What its election timer runs out because of.
    [[nodiscard]] EventId WhySilent(const Server& server) const;
    void StepStageOf(Simulation& sim, Server& server);
    // Tells the node of the time, and of the input unless that is more than its head.
    ProposeResult StepNode(Simulation& sim, Server& server, const InputHead& input);
    ProposeResult TellNode(Simulation& sim, Server& server, Input::Kind kind, std::uint64_t number);
    void AfterStep(Simulation& sim, Server& server, const InputHead& input, const Ready& ready,
                   const ProposeResult& proposal);
    [[nodiscard]] Range FsyncOf(const Simulation& sim, const Server& server) const;
    [[nodiscard]] bool WritesAtOnce(const Simulation& sim, const Server& server) const;
    void PersistStage(Simulation& sim, Server& server, const Ready& ready, EventId cause);
    void StartWriting(Simulation& sim, Server& server);
    EventId NoteWritten(Simulation& sim, Server& server, const Write& last);
    void SendStage(Simulation& sim, Server& server, Ready& ready, InputHead input);
    void ApplyStage(Simulation& sim, Server& server, const Ready& ready);
    void ApplyOne(Simulation& sim, Server& server, Index index);
    // The machine is made anew from the snapshot that the step has installed.
    void RestoreMachine(Simulation& sim, Server& server, const Snapshot& snapshot);
    void CompactIfLong(Simulation& sim, Server& server, EventId cause);
    void CompactLog(Simulation& sim, Server& server, Index index);
    // What its node noted outside of any input.
    void TakeSideEvents(Simulation& sim, Server& server, EventId cause);

    std::vector<Server> servers_{};
    Rng disk_rng_{};
    std::vector<NodeId> awake_{};  // Those that have something to do, in order of waking.
};

}  // namespace raft::sim
