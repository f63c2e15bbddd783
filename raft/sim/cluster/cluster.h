// A whole cluster in one process, stepping one event at a time on a clock that moves when told.
//
// It is a value: copied, it goes on from the same moment to the same future. Nothing outside of it
// decides anything: shape, seed, options and the commands given, at their moments, rebuild it.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "raft/sim/cluster/simulation.h"

namespace raft::sim {

class Cluster {
  public:
    explicit Cluster(ClusterShape shape = {}, std::uint64_t seed = 1, ClusterOptions options = {});
    explicit Cluster(Simulation sim) : sim_(std::move(sim)) {}

    // ---- Acting ----

    // Does one command, those that move time (run, step) included.
    Outcome Do(const Command& command) { return sim_.Do(command); }

    // ---- Time ----

    // Lets all happen that is due up to and including `t`, and makes it `t`, if it is to come.
    void RunUntil(Micros t) { sim_.RunUntil(t); }
    // The next event, with all stages of whom it touches. False when nothing is due ever.
    bool StepEvent() { return sim_.StepEvent(); }
    // One stage inside one server, or, when all servers rest, the next event up to its first stage.
    bool StepStage() { return sim_.StepStage(); }
    // When the next event is due; nothing when there is none.
    [[nodiscard]] std::optional<Micros> NextDue() const { return sim_.NextDue(); }
    [[nodiscard]] Micros now() const { return sim_.now; }
    // How much has happened so far; acts are the caller's to count.
    [[nodiscard]] Place place() const;
    // Why a command given with `at` could not be done, said once. Do() of run and step returns it.
    Outcome TakeFailure() { return sim_.TakeFailure(); }
    [[nodiscard]] std::optional<std::uint64_t> next_command() const;  // If that is due next.
    [[nodiscard]] Outcome UnknownIn(const Condition& condition) const {
        return sim::UnknownIn(sim_, condition);
    }

    // ---- What happened ----

    // Events since ClearEvents, oldest first. Their owner is whoever drives the cluster: it reads
    // them and clears them, so that the cluster stays small and its copies cheap.
    [[nodiscard]] const std::vector<Event>& events() const { return sim_.events; }
    void ClearEvents();
    // A copy that has none of them.
    [[nodiscard]] Cluster Remember() { return Cluster(sim_.Remember()); }
    // Back to such a copy: a command that was refused on its way leaves no trace.
    void GoBackTo(Cluster before) { sim_.GoBackTo(std::move(before.sim_)); }
    [[nodiscard]] EventId last_event() const { return sim_.last_event; }
    // All its logs take the memory of one, which is the other cluster's.
    void ShareLogsWith(const Cluster& other) { sim_.ShareLogsWith(other.sim_); }
    // Without recording only ids are counted: for measurements and mass runs. Safety is still kept.
    void SetRecording(bool recording) { sim_.recording = recording; }

    // ---- State ----

    [[nodiscard]] const ClusterShape& shape() const { return sim_.shape; }
    [[nodiscard]] const ClusterOptions& options() const { return sim_.options; }
    // Something, if its servers do not run, but are as the logs of real ones say.
    [[nodiscard]] const std::optional<Recorded>& recorded() const { return sim_.recorded; }
    [[nodiscard]] std::uint64_t seed() const { return sim_.seed; }
    [[nodiscard]] const std::vector<Server>& servers() const { return sim_.servers.all(); }
    [[nodiscard]] bool Has(NodeId id) const { return sim_.servers.Has(id); }
    // REQUIRES: Has(id).
    [[nodiscard]] const Server& server(NodeId id) const { return sim_.servers[id]; }
    [[nodiscard]] const Network& network() const { return sim_.network; }
    // In order of id; only those that have asked something.
    [[nodiscard]] const std::vector<Client>& clients() const { return sim_.clients.all(); }
    // In order of id: all that wait, and the last of those that have ended.
    [[nodiscard]] const std::vector<Request>& requests() const { return sim_.clients.requests(); }
    [[nodiscard]] const LoadState& load() const { return sim_.clients.load(); }
    [[nodiscard]] const std::vector<Violation>& violations() const {
        return sim_.safety.violations();
    }
    // Whether the entry that this log holds there is committed: some server has found it so, now or
    // before it crashed. What a server knows of that is its commit index.
    [[nodiscard]] bool IsCommitted(const Log& log, Index index) const;
    // Times in which nothing wrong was done, but nothing got done either; the first hundred.
    [[nodiscard]] const std::vector<StallEvent>& stalls() const { return sim_.stalls.all(); }
    // How many messages have arrived so far.
    [[nodiscard]] std::uint64_t delivered() const { return sim_.delivered; }
    // The live leader of the highest term.
    [[nodiscard]] std::optional<NodeId> leader() const { return sim_.servers.leader(); }
    // The highest term of any server.
    [[nodiscard]] Term highest_term() const { return sim_.servers.highest_term(); }
    // Whether it holds now; of what was sent, delivered or violated, whether it ever was.
    [[nodiscard]] bool Holds(const Fact& fact) const { return FactHolds(sim_, fact); }
    [[nodiscard]] const Simulation& simulation() const { return sim_; }

  private:
    Simulation sim_;
};

}  // namespace raft::sim
