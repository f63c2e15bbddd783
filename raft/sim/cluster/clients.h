// Clients of the key-value machine, what they asked, and what became of it.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "raft/entry.h"
#include "raft/sim/cluster/cluster_event.h"
#include "raft/sim/cluster/linearizability.h"
#include "raft/sim/cluster/network.h"
#include "raft/sim/cluster/outcome.h"
#include "raft/sim/cluster/rng.h"
#include "raft/sim/cluster/server.h"
#include "raft/sim/cluster/time.h"

namespace raft::sim {

struct Simulation;

// One command of a client, from its first asking to its end.
struct Request {
    RequestId id = 0;
    ClientId client{};
    NodeId server{};                           // Asked last.
    std::shared_ptr<const Payload> payload{};  // Null for a read.
    std::optional<ReadMode> read{};            // How it reads; nothing for a command.
    std::string key{};                         // Of a read.
    std::uint64_t serial = 0;                  // 0: outside of any session.
    EntryId entry{};                           // Where a leader appended it, last.
    RequestStatus status = RequestStatus::kWaiting;
    std::optional<std::string> value{};  // The machine's answer.
    Micros asked_at = 0;                 // First.

    bool asked = false;       // It has been sent to a server; else it waits for its turn.
    bool once = false;        // One server only: no redirect, no retry.
    bool at_leader = false;   // A local read that only a leader answers.
    bool opens = false;       // Carries the opening of its session along, ahead of itself.
    bool inner = false;       // The opening of a session that a command needs: nobody asked for it.
    bool load = false;        // Of a steady stream.
    bool exact = false;       // A command that its client means to be done exactly once.
    bool repeats = false;     // Of a command that has been answered: it asks for nothing new.
    bool shared = false;      // Other requests are about the same operation.
    RequestId operation = 0;  // What it is in the history: the request that asked for it first; 0:
                              // nothing, or nothing that still waits for its answer.
    std::uint32_t attempt = 0;  // How often it was sent.
    std::uint32_t hops = 0;     // Redirects in a row.
    NodeId turn{};              // Whom it asked by itself last, without being sent there.
    EventId cause = 0;          // The last event about it.

    [[nodiscard]] bool waiting() const { return status == RequestStatus::kWaiting; }
    // "put x 1", "get x", "register C1".
    [[nodiscard]] std::string command() const;
};

// Whether the protocol has to confirm the answer to such a read. Only these reads are linearizable.
[[nodiscard]] bool IsConfirmed(ReadMode mode);

struct Client {
    enum class Session : std::uint8_t { kNone, kOpening, kOpen, kExpired };

    ClientId id{};
    Session session = Session::kNone;
    std::uint64_t serial = 0;        // Of its last command.
    std::optional<NodeId> leader{};  // Whom it takes for the leader.
    RequestId last = 0;              // Its last command, for `retry`; 0: none yet.
    RequestId open = 0;              // That one's operation, when it ended without anyone knowing
                                     // whether it was done: a repetition can still tell.
    std::uint64_t answered_serial = 0;  // The last one that was answered as done.
    Micros answered_at = 0;             // When one of its requests last ended.
    EntryId seen{};                     // The newest state that it was shown, for validated reads.
    // The last answer to a read of each key, for `expect read`; nothing: the key was absent.
    std::map<std::string, std::optional<std::string>> reads{};
    std::vector<RequestId> queue{};  // Commands of its session, one after the other; the first is
                                     // under way or waits for the session to open.
};

// A request that was sent to `server` and waits for `deliver request`, under `set requests manual`.
struct HeldRequest {
    RequestId request = 0;
    NodeId server{};

    bool operator==(const HeldRequest&) const = default;
};

// An answer on its way back to a client.
struct Reply {
    RequestId request = 0;
    std::uint32_t attempt = 0;
    NodeId server{};
    RequestStatus status = RequestStatus::kWaiting;
    std::optional<NodeId> leader{};  // kRefused: whom to ask instead.
    std::optional<std::string> value{};
    EntryId entry{};
    EntryId state{};  // Of a read: the last entry that the answering state holds.
    EventId cause = 0;
};

// A steady stream of commands, on this many keys in turn: "a" to "j".
constexpr char kFirstLoadKey = 'a';
constexpr char kLoadKeys = 10;

struct LoadState {
    std::uint32_t per_second = 0;  // 0: none.
    Micros began_at = 0;
    std::optional<Micros> ends_at{};
    std::uint64_t sent = 0;   // Commands so far.
    std::uint64_t ticks = 0;  // Their moments so far, the left out ones included.
    std::uint64_t generation =
        0;  // Rises with every `load`, so that an older one's ticks are stale.
    EventId cause = 0;
};

class Clients {
  public:
    // In order of id; only those that have asked something.
    [[nodiscard]] const std::vector<Client>& all() const { return clients_; }
    // In order of id: all that wait, and the last of those that have ended.
    [[nodiscard]] const std::vector<Request>& requests() const { return requests_; }
    // Null if it is forgotten.
    [[nodiscard]] const Request* RequestOf(RequestId id) const;
    Request* RequestOf(RequestId id);
    [[nodiscard]] const LoadState& load() const { return load_; }
    // How many requests and answers are between clients and servers, held ones included.
    [[nodiscard]] std::size_t travelling() const { return travelling_ + held_.size(); }
    // Oldest first. A request appears once for each time it was sent, even if it has ended since.
    [[nodiscard]] const std::vector<HeldRequest>& held() const { return held_; }
    void Reseed(std::uint64_t seed) { client_rng_ = Rng(seed, Stream::kClients); }

    // ---- What a person lets them do ----
    // With `to` that server is asked once, without redirect or retry.
    Outcome Submit(Simulation& sim, const Operation& operation, std::optional<NodeId> to,
                   ClientId as, bool no_session);
    // Without a mode, as the option default-read says.
    Outcome Get(Simulation& sim, const std::string& key, std::optional<ReadMode> mode,
                std::optional<NodeId> from, ClientId as);
    // Opens its session (§6.3).
    Outcome Open(Simulation& sim, ClientId as, std::optional<NodeId> to);
    // Sends its last command again.
    Outcome Repeat(Simulation& sim, ClientId as, std::optional<NodeId> to);
    // A rate of 0 ends the stream; without a length it goes on for ever.
    Outcome SetLoad(Simulation& sim, std::uint32_t per_second, std::optional<Micros> length);
    // Lets a request reach `to` now. If no copy is held for that server, the client's retry
    // arrives instead, which may have been sent before the request ended. Refused if the request
    // is unknown, has not been sent yet, or is never retried.
    Outcome Deliver(Simulation& sim, RequestId id, NodeId to);
    // Call after the option `requests` was set. Manual: requests in flight are held, and answers in
    // flight arrive now. Auto: held requests get a fresh latency.
    void FollowDrive(Simulation& sim);

    // ---- What is due ----
    // A request reaches its server,
    void OnAskDue(Simulation& sim, NodeId server, RequestId id, Stepping stepping);
    // or an answer its client.
    void OnReplyDue(Simulation& sim, Slab<Reply>::Slot slot);
    void OnRetry(Simulation& sim, RequestId id);
    void OnLoad(Simulation& sim);

    // ---- At the servers' end ----
    // The request goes to the server's node; once its events are noted, what came of it is told.
    ProposeResult Propose(Server& server, RequestId id);
    void AfterRequest(Simulation& sim, Server& server, RequestId id, const ProposeResult& result,
                      EventId cause);
    void AnswerApplied(Simulation& sim, Server& server, EntryId entry, const ApplyResult& result,
                       EventId cause);
    void LosePending(Simulation& sim, Server& server, Index from, Index to, EventId cause);
    // It leads no more, and says so to all who wait for their entries.
    void FailPending(Simulation& sim, Server& server, EventId cause);
    void FailUnanswered(Simulation& sim, NodeId server,
                        const std::vector<UnansweredRequest>& unanswered, EventId cause);
    [[nodiscard]] bool IsRead(RequestId id) const;
    void TakeRead(Server& server, RequestId id);
    void OnReadStates(Simulation& sim, Server& server, const std::vector<ReadState>& states);
    // Those whose index is applied.
    void AnswerReads(Simulation& sim, Server& server, EventId cause);

    // ---- For the monitor of linearizability ----
    // Commands that no client asked for: given, or made up.
    void KeepMadeUp(const Simulation& sim, NodeId server, const raft::Command& command);
    void KeepGivens(const Simulation& sim);
    // A whole machine was made up: nothing can be said about its answers any more.
    void StopJudging() { history_known_ = false; }

  private:
    // References to clients and requests hold until the next one is made or ends.
    Client& ClientOf(ClientId id);
    RequestId NewRequest(Simulation& sim, Request&& request);
    RequestId NewCommand(Simulation& sim, Client& client, Operation operation, bool session);
    RequestId NewOpening(Simulation& sim, const Client& client);
    void ForgetOldRequests();
    [[nodiscard]] NodeId WhomToAsk(const Simulation& sim, const Client& client) const;
    [[nodiscard]] NodeId NextInTurn(const Simulation& sim, NodeId server) const;
    // Asks the first of its queue, because of `cause` if that is not 0.
    void StartNext(Simulation& sim, Client& client, EventId cause = 0);
    void Ask(Simulation& sim, RequestId id, NodeId server, RequestStep step);
    EventId NoteRequest(Simulation& sim, const Request& request, RequestStep step, EventId cause,
                        std::optional<NodeId> leader = std::nullopt, EntryId state = {});
    void OnReply(Simulation& sim, const Reply& reply);
    void OnRefused(Simulation& sim, Request& request, const Reply& reply);
    void End(Simulation& sim, Request& request, const Reply& reply);
    void Travel(Simulation& sim, NodeId server, RequestId id);
    void ScheduleArrival(Simulation& sim, NodeId server, RequestId id);
    // A server that does not lead forwards the request, or refuses it.
    void TurnAway(Simulation& sim, Request& request, NodeId server, std::optional<NodeId> leader,
                  EventId cause);
    void Reach(Simulation& sim, NodeId server, RequestId id, Stepping stepping);
    // Answers a read that needs nobody's confirmation.
    void AfterRead(Simulation& sim, Server& server, Request& request, EventId cause);
    void Answer(Simulation& sim, const Reply& reply);
    // A validated read met a state that is older than what its client has seen.
    void OnRefusedOld(Simulation& sim, Request& request, const Reply& reply);
    [[nodiscard]] bool LoadWrites(const std::string& key) const;
    void KeepAsking(const Simulation& sim, Request& request);
    void KeepAnswer(Simulation& sim, Request& request, const Reply& reply);
    void KeepFailure(Request& request, bool certain);
    void KeepRepetition(Client& client, Request& again);
    // The client goes on to its next command: nobody will ask again about the last one.
    void GiveUpOpen(Client& client);

    Rng client_rng_{};
    std::vector<Client> clients_{};
    std::vector<Request> requests_{};
    std::size_t ended_ = 0;  // How many of them no longer wait.
    RequestId last_request_ = 0;
    Slab<Reply> replies_{};
    std::vector<HeldRequest> held_{};
    std::uint32_t travelling_ = 0;    // Requests and answers between clients and servers.
    std::uint32_t load_waiting_ = 0;  // Unanswered requests of the load.
    LoadState load_{};
    LinearizabilityMonitor history_{};
    bool history_known_ = true;  // No machine was made up by hand.
    std::uint64_t made_up_ = 0;  // Commands that no client asked for.
};

}  // namespace raft::sim
