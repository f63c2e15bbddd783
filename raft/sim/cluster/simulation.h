// What is inside a cluster: its clock, its events, and the owners of everything else.
//
// Only a command that Cluster::Do has let in gets to change it. The owners hold no pointer to it,
// so that a cluster stays a plain value: whatever reaches beyond an owner takes `sim` first.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include "raft/safety.h"
#include "raft/sim/cluster/clients.h"
#include "raft/sim/cluster/cluster_event.h"
#include "raft/sim/cluster/command.h"
#include "raft/sim/cluster/conditions.h"
#include "raft/sim/cluster/network.h"
#include "raft/sim/cluster/options.h"
#include "raft/sim/cluster/outcome.h"
#include "raft/sim/cluster/servers.h"
#include "raft/sim/cluster/stalls.h"
#include "raft/sim/cluster/time.h"

namespace raft::sim {

// A command that waits for its moment.
struct Scheduled {
    std::uint64_t number = 0;
    Command given{};    // "at 250ms crash S3"
    Command command{};  // "crash S3"
};

// Of a cluster that only shows what a real one did.
struct Recorded {
    std::vector<std::string> names{};  // Of the real servers, S1 first; can be empty.
    bool logs = false;                 // Entries and commits are known.
    std::vector<EventId> last_seen{};  // What later events can name as their cause.
};

struct Simulation {
    // Its events are numbered from `events_before` + 1 on.
    Simulation(ClusterShape first_shape, std::uint64_t first_seed, ClusterOptions first_options,
               EventId events_before, bool records);
    Simulation(const Simulation& other);
    Simulation(Simulation&& other) noexcept;
    Simulation& operator=(const Simulation& other);
    Simulation& operator=(Simulation&& other) noexcept;
    ~Simulation();

    // ---- As in Cluster ----
    Outcome Do(const Command& command);
    void RunUntil(Micros t);
    bool StepEvent();
    bool StepStage();
    [[nodiscard]] std::optional<Micros> NextDue() const;
    Outcome TakeFailure();
    [[nodiscard]] Simulation Remember();
    void GoBackTo(Simulation before);
    void ShareLogsWith(const Simulation& other);

    // ---- For owners and commands ----
    // Something happens: set-up is over.
    void Begin();
    void SetNow(Micros t);
    // Passes over what has become void, so that what is next really happens.
    void Settle();
    // Adds an event, and returns its number. A function that makes the body is called only if it is
    // recorded.
    template <class Body>
    EventId Note(std::optional<NodeId> server, EventId cause, Body&& body) {
        last_event += 1;
        if (!recording) return last_event;
        if constexpr (std::is_invocable_v<Body>) {
            Record(server, cause, body());
        } else {
            Record(server, cause, std::forward<Body>(body));
        }
        return last_event;
    }
    EventId NoteInside(NodeId server, EventId cause, const raft::Event& event);
    EventId NoteMessage(MessageFate fate, const Flight& flight, EventId cause,
                        LossReason loss = LossReason::kNone, MessageId original = 0);
    void CheckSafety(Server& server, const raft::Event& event, EventId id);
    // Those that the monitor has found since it had `before`.
    void NoteViolations(std::size_t before, EventId cause);

    // Decided at the beginning.
    ClusterShape shape{};
    std::uint64_t seed = 1;  // If it was set after the first event: of the next cluster.
    ClusterOptions options{};
    std::optional<Recorded> recorded{};

    // Time. The agenda's next item is never void.
    Micros now = 0;
    Place place{};  // Its counts; Cluster::place adds the rest.
    Agenda agenda{};
    bool begun = false;    // Something happened: set-up is over.
    bool staging = false;  // A person steps by stages: servers may stand in mid-input.
    EventId root = 0;      // The command being done: the cause of what it does at once.

    Servers servers{};
    Network network{};  // What happens on it is in links.h.
    Clients clients{};
    SafetyMonitor safety{};
    StallWatch stalls{};
    // How often each happened, for stepping to the next one.
    std::uint64_t delivered = 0;
    std::uint64_t roles_changed = 0;
    std::uint64_t commits_advanced = 0;
    std::uint64_t terms_changed = 0;
    std::vector<GivenServer> givens{};  // Until begun.

    // Commands for later.
    std::vector<Scheduled> scheduled{};
    std::uint64_t last_scheduled = 0;
    Outcome failure{};         // Of a command whose time came, and
    std::uint64_t failed = 0;  // its number.

    // What happened.
    std::vector<Event> events{};
    EventId last_event = 0;
    bool recording = true;
    Sightings sightings{};

  private:
    void Record(std::optional<NodeId> server, EventId cause, EventBody body);
    void RecordInside(NodeId server, EventId cause, const raft::Event& event);
    void RecordMessage(MessageFate fate, const Flight& flight, EventId cause, LossReason loss,
                       MessageId original);
    // Moves on to what is next on the agenda; stages that it leads to can be left to do.
    void TakeNext(Stepping stepping);
    // The same with all their stages, for the first `most` things that are due by then.
    void RunSteps(Micros until, std::uint64_t most);
    [[nodiscard]] bool IsVoid(const Due& due) const;
    void DoScheduled(std::uint64_t number);
};

}  // namespace raft::sim
