// All states of a small cluster as rows of numbers, and what can follow each.
//
// Millions of them are made of a few thousand parts: states of one server, messages, and records of
// what was promised. Each part is kept once and numbered, and what the protocol or the safety
// monitor makes of it is worked out once (Learn). The rest is looking up (Expand).
//
// A part has a fingerprint for every renaming of the servers. A state's is the least of the sums of
// its parts', so states that differ by names alone are one, and no Node is ever renamed.
#pragma once

#include <array>
#include <bit>
#include <cstdint>
#include <deque>
#include <vector>

#include "raft/verify/model_check/print_table.h"
#include "raft/verify/model_check/replica.h"
#include "raft/verify/model_check/sought.h"

namespace raft::sim {

// What saves work, and changes no answer. Tests turn it off to show that.
struct Reductions {
    bool symmetry = true;
    bool dead_messages = true;  // One that can change nothing any more is lost at once.
    bool one_order = true;      // Of two moves that commute, only one order is tried.
};

class StateSpace {
  public:
    // A row: its own length, what is spent of the bounds, the record, each server, and the messages
    // in flight in rising order. Two equal messages are one; to deliver it twice is to double it.
    using Rows = std::vector<std::uint32_t>;

    static constexpr std::uint32_t kNone = ~0U;

    // How a state was reached.
    struct Arrival {
        Move move{};
        std::uint32_t before = kNone;  // The state of the server that moved; kNone: none did.
    };
    struct Successor {
        std::uint64_t print = 0;
        Arrival arrival{};
        std::uint32_t row = 0;  // Where it begins in `rows`.
        bool sought = false;
    };
    // Something that has not been worked out yet.
    struct Unknown {
        enum class Kind : std::uint8_t {
            kEffect,        // Of `move` on the server's state `first`.
            kRecord,        // What the deeds `second` make of the record `first`.
            kCompleteness,  // Of the leader `second`, by the record `first`.
            kMatching,      // Of the logs of two servers' states.
        };
        Kind kind = Kind::kEffect;
        std::uint32_t first = 0;
        std::uint32_t second = 0;
        Move move{};
    };
    struct Successors {
        std::vector<Successor> all{};
        Rows rows{};  // Longer than what is `used`.
        std::size_t used = 0;
        std::vector<Unknown> unknown{};
    };

    // Where the states met so far touch something that is not modelled: see omissions.h.
    struct Observed {
        bool equal_messages = false;    // Two were in flight at the beginning, and count as one.
        bool changed_by_write = false;  // As in Deeds.
        bool expired = false;           // As in Deeds.
        Index uncompacted = 0;          // The most applied entries that a server had in its log.
    };

    // REQUIRES: the cluster was taken in hand (raft/verify/model_check/witness.h).
    StateSpace(const Cluster& start, const Bounds& bounds, Sought sought, Reductions reductions);

    [[nodiscard]] const Rows& first() const { return first_; }
    [[nodiscard]] std::uint64_t PrintOf(const std::uint32_t* row) const;
    // Adds all that can follow the row, always in the same order; or, if it returns false, what is
    // unknown instead. Many threads may call it at a time, while nobody calls Learn.
    // Left out is what also follows a state that a breadth-first search has met before this one.
    bool Expand(const std::uint32_t* row, const Arrival& arrival, Successors& out) const;
    void Learn(const Unknown& unknown);

    [[nodiscard]] const Message& message(std::uint32_t number) const { return messages_[number]; }
    // The message without what no server will look at.
    [[nodiscard]] Message Essence(Message message) const;
    [[nodiscard]] const Workload& workload() const { return workload_; }
    [[nodiscard]] const Bounds& bounds() const { return bounds_; }
    [[nodiscard]] const Sought& sought() const { return sought_; }
    [[nodiscard]] const Observed& observed() const { return observed_; }
    [[nodiscard]] std::uint64_t bytes() const;

  private:
    class Expansion;

    static constexpr std::size_t kSpent = 1;
    static constexpr std::size_t kRecord = 2;
    static constexpr std::size_t kServers = 3;
    static constexpr std::size_t kLanes = 6;  // Renamings are summed this many at a time.

    // The parts of one kind.
    struct Numbering {
        PrintTable<std::uint32_t> numbers{};
        std::vector<std::uint64_t> prints{};  // By number, then by renaming.
    };
    // What Expand needs of a server's state,
    struct ServerFacts {
        std::uint64_t age = 0;  // Never falls: by term, and in it candidate, leader, follower.
        std::uint64_t log = 0;  // Its fingerprint.
        std::uint32_t share = 0;
        bool up = true;
        bool leads = false;
    };
    // and of a message, which is dead once receiver and sender have both reached these ages.
    struct MessageFacts {
        std::uint64_t receiver_age = ~std::uint64_t{0};
        std::uint64_t sender_age = 0;
        std::uint8_t to = 0;
        std::uint8_t from = 0;
    };
    // What was promised so far.
    struct Record {
        SafetyMonitor monitor{};
        Harms harms = 0;
        bool counted = false;         // The client that counts has its answer.
        Index known = 0;              // The last put that any client knows to be done,
        std::array<Index, 8> owed{};  // and what that was when each open read began.
        // For each of Workload::waiting(): how many of its arrivals are used, and a bit if
        // answered.
        std::array<std::uint8_t, kWaitingRequestsMax> arrived{};
        std::uint8_t answered = 0;
    };
    struct Effect {
        std::uint32_t next = kNone;   // The server's state; kNone: the move is none, or too far.
        std::uint32_t seen = 0;       // The same before the crash of a torn move.
        std::uint32_t deeds = kNone;  // kNone: nothing for the record.
        std::uint32_t sent_from = 0;  // In sent_.
        std::uint32_t sent_to = 0;
        std::uint8_t receivers = 0;  // A bit for each.
        bool tears = false;          // Torn, it would be more than a plain crash.
    };
    struct Verdict {
        std::uint32_t record = 0;
        Harms harms = 0;
    };

    void FindRenamings(const Cluster& start);
    template <class AddTo>
    std::uint32_t NumberIn(Numbering& numbering, const AddTo& add_to);
    std::uint32_t NumberOf(const Replica& replica);
    std::uint32_t NumberOf(const Message& message);
    std::uint32_t NumberOf(const Record& record);
    [[nodiscard]] MessageFacts FactsOf(const Message& message) const;
    [[nodiscard]] bool IsInside(const Message& message) const;
    [[nodiscard]] std::uint64_t KeyOf(const Unknown& unknown) const;
    Effect EffectOf(std::uint32_t state, const Move& move);
    Verdict RecordAfter(Record record, const Node& node, const Deeds& deeds);
    Verdict VerdictOn(const Unknown& unknown);

    Bounds bounds_;
    Sought sought_;
    Reductions reductions_;
    NodeOptions options_;
    Workload workload_;
    std::uint8_t servers_;
    Term last_term_;
    std::vector<Fingerprint::Renaming> renamings_{};
    Rows first_{};
    Observed observed_{};

    Numbering replica_numbers_{};
    std::deque<Replica> replicas_{};
    std::vector<ServerFacts> server_facts_{};
    Numbering message_numbers_{};
    std::deque<Message> messages_{};
    std::vector<MessageFacts> message_facts_{};
    Numbering record_numbers_{};
    std::deque<Record> records_{};

    PrintTable<Effect> effects_{};
    PrintTable<Verdict> verdicts_{};
    std::vector<std::uint32_t> sent_{};
    std::deque<std::pair<std::uint32_t, Deeds>> deeds_{};  // With the state of their server.
};

inline std::uint64_t StateSpace::KeyOf(const Unknown& unknown) const {
    if (unknown.kind == Unknown::Kind::kMatching) {
        return server_facts_[unknown.first].log + server_facts_[unknown.second].log;
    }
    const Move& move = unknown.move;
    const std::uint32_t rest =
        unknown.kind == Unknown::Kind::kEffect
            ? move.number << 5U | static_cast<std::uint32_t>(move.kind) << 1U |
                  (move.torn ? 1U : 0U)
            : unknown.second << 2U | static_cast<std::uint32_t>(unknown.kind);
    // One to one, and its low bits depend on all others.
    return std::rotl((std::uint64_t{unknown.first} << 32U | rest) * 0x9E3779B97F4A7C15U, 24);
}

}  // namespace raft::sim
