// Whether what clients were answered can be the work of one machine, one operation at a time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "raft/entry.h"
#include "raft/sim/cluster/cluster_event.h"
#include "raft/sim/cluster/time.h"

namespace raft::sim {

// ---- What clients ask of one key and are answered ----
//
// Rule:   §2.1 (what a command does to the machine is fixed: state_machine.h).

using OperationId = RequestId;             // A request of a client is one operation.
using Value = std::optional<std::string>;  // Of a key; nothing: the key is absent.

// A client asks for the first time.
struct Invocation {
    OperationId id = 0;
    ClientId client{};
    std::string key{};
    std::optional<Operation> operation{};  // Nothing for a read.
    Micros at = 0;
    EventId event = 0;
    NodeId server{};  // Asked first.
};

// An answer that no order of the operations explains.
struct Clash {
    Phrase detail{};    // One sentence: who clashes with whom, and about what.
    EventId event = 0;  // The answer.
    EventId other = 0;  // The answer of the operation that it clashes with, or 0.
};

// The key's value after the operation, which does to it what the machine does.
[[nodiscard]] Value After(const Value& value, const Operation& operation);

// An operation that was answered.
struct Completed {
    ClientId client{};
    std::optional<Operation::Kind> kind{};  // Nothing for a read.
    std::string argument{};                 // "2" of `put x 2`, "5" of `increment n 5`.
    Value value{};                          // The answer.
    NodeId answered_by{};
    Micros asked_at = 0;
    Micros answered_at = 0;
    EventId event = 0;  // Of the answer.
};

// The last operations on a key that were answered: enough to name the one that a clash is with.
class RecentOperations {
  public:
    static constexpr std::size_t kKept = 32;

    // A command is asked for; it counts even if nobody hears of it again.
    void CountAsked(const Operation& operation);
    // It certainly had no effect.
    void CountFailed(const Operation& operation);
    void Add(Completed&& completed);
    // After a clash, what the key's operations add up to is not known any more.
    void LoseCount() { total_ = std::nullopt; }

    // Why `answer`, of an operation on `key`, cannot be.
    [[nodiscard]] Clash Explain(const std::string& key, const Completed& answer) const;

  private:
    [[nodiscard]] const Completed* Contradicting(const Completed& answer) const;

    std::vector<Completed> kept_{};  // A ring once it is full.
    std::size_t oldest_ = 0;
    // Everything that was ever asked to be added; nothing once the key was put or deleted.
    std::optional<std::int64_t> total_ = 0;
};

// ---- All that can be true of one key ----
//
// A possibility is a value that the key can have, with what must have happened for it. An answer
// keeps those that it fits; before that, each lets operations that are under way take effect, as
// far as the answer asks for it: no sooner than needed ("just in time": Lowe, Testing for
// linearizability; the search is Wing and Gong's, with equal and needless branches cut).
//
//   put 1 |-------|        after the read that said 2, put 2 has taken effect, and put 1
//   put 2    |-----------  before it or, its answer not being there yet, still will
//   read         |--| 2
//
// Three things keep the possibilities few.
// - A put (or delete) of which nobody saw anything can have been hidden by a later one, so whether
//   it was need not be decided: it is marked `hidden` and stays free.
// - A read is bound to no place: a possibility lists the values that passed while it was under way.
// - A possibility that another one surpasses is dropped: the same value, no more of the abandoned
//   operations used up, no less left to happen or to have been read.
//
// Rule:   §6.3, §6.4 (every operation appears to take effect at once, between asking and answer).

// The value of a key, or that anything can be its value.
struct Content {
    bool known = true;
    Value value{};

    bool operator==(const Content&) const = default;
};

// What a possibility holds about an operation that is under way. None is an empty one.
struct Note {
    OperationId id = 0;
    bool taken = false;   // It has taken effect.
    bool hidden = false;  // A put or delete came after its asking: it had room before that.
    // Of an increment that was taken: its answer. Of a read: the values that passed by.
    std::vector<Content> values{};

    bool operator==(const Note&) const = default;
};

struct Possibility {
    Content now{};
    std::vector<Note> notes{};          // By rising id.
    std::vector<std::uint16_t> used{};  // How many of each kind of abandoned ones took effect.

    bool operator==(const Possibility&) const = default;
};

// An operation that is under way.
struct Pending {
    Invocation call{};
    // Asked before the key started anew: any answer will do, and it can have had its effect then.
    bool doubtful = false;
    std::vector<Content> values{};  // Of a read: those that passed by in every possibility.

    [[nodiscard]] bool read() const { return !call.operation.has_value(); }
    // A put or delete: leaves the same value, whatever was there.
    [[nodiscard]] bool overwrites() const {
        return !read() && call.operation->kind != Operation::Kind::kIncrement;
    }
    [[nodiscard]] bool adds() const { return !read() && !overwrites(); }
};

// Operations that may take effect at any time or never; equal ones are one kind.
struct Abandoned {
    Operation operation{};
    std::uint16_t count = 0;

    [[nodiscard]] bool adds() const { return operation.kind == Operation::Kind::kIncrement; }
};

class Possibilities {
  public:
    // With more branches than this the key is given up: it starts anew.
    static constexpr std::size_t kBranchesMax = 1024;
    // With more kinds of abandoned operations than this the key is never judged again.
    static constexpr std::size_t kAbandonedMax = 128;
    // Of those whose effect was seen, this many kinds are kept for a doubt about what was seen.
    static constexpr std::size_t kSpentMax = 32;
    // A read by which more values passed than this may have seen anything.
    static constexpr std::size_t kPassedMax = 256;

    void Invoke(Invocation&& call);
    // Whether the answer fits at all; if not, the key starts anew. The operation is over.
    // REQUIRES for this and the next two: the operation is under way.
    [[nodiscard]] bool Return(OperationId id, const Value& answer);
    // It had no effect. If what was answered so far needs its effect, it is taken as abandoned.
    void Fail(OperationId id);
    void Abandon(OperationId id);

    [[nodiscard]] const Pending& At(OperationId id) const;
    [[nodiscard]] std::size_t size() const { return possible_.size(); }

  private:
    friend class AnswerSearch;

    void Remove(OperationId id);
    void StartAnew();
    void Drop();  // Those that others surpass.
    void TidyRead(Pending& read);
    void TidyAbandoned();
    void Spend(const Operation& operation, std::uint16_t count);
    [[nodiscard]] std::size_t KindOf(const Operation& operation);
    [[nodiscard]] bool ReturnAlone(const Pending& goal, const Value& answer);

    std::vector<Possibility> possible_{Possibility{}};
    std::vector<Pending> pending_{};
    std::vector<Abandoned> abandoned_{};
    std::vector<Abandoned> spent_{};  // Abandoned, and in effect if all answers were right.
    bool hopeless_ = false;           // Never judged again.
};

// ---- The monitor of all keys ----
//
// Every operation must appear to take effect at one moment between its asking and its answer. The
// monitor judges each answer when it comes, key by key, since an operation touches one key only
// (a history is linearizable if it is so for each key). It is a value, and looks only at what is
// under way, so neither its size nor its cost grows with the run.
//
// It never cries wolf: where too much is open (1,024 branches, 128 different operations of
// unknown fate) it lets an answer pass.
//
// Rule:   §6.3, §6.4.

class LinearizabilityMonitor {
  public:
    // REQUIRES: the id is new.
    void Invoke(Invocation call);

    // The answer came. `value` is the key's value after a command (nothing after a delete), or what
    // a read returned (nothing: no such key). After a clash the key starts anew, with any value, so
    // that one fault is said once. An operation that is not under way is passed over, here and
    // below.
    [[nodiscard]] std::optional<Clash> Return(OperationId id, const Value& value, Micros at,
                                              EventId event, NodeId answered_by);
    // It certainly had no effect (refused).
    void Fail(OperationId id);
    // Nobody will ever say whether it took effect: it may at any time from its asking on, or never.
    void Abandon(OperationId id);

    [[nodiscard]] std::size_t pending() const { return pending_.size(); }
    // Of a key; 0 if nothing was ever asked of it.
    [[nodiscard]] std::size_t possibilities(const std::string& key) const;

  private:
    struct Key {
        std::string name{};
        Possibilities possibilities{};
        RecentOperations recent{};
    };
    struct Place {
        OperationId id = 0;
        std::size_t key = 0;  // Into keys_.
    };

    [[nodiscard]] std::size_t KeyOf(const std::string& name);
    // Where the operation is under way, which it is no longer; null if it was not.
    [[nodiscard]] Key* TakePlace(OperationId id);

    std::vector<Key> keys_{};             // In order of first use.
    std::vector<std::size_t> by_name_{};  // Into keys_, in order of name.
    std::vector<Place> pending_{};
};

}  // namespace raft::sim
