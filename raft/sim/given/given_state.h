// A server's state as `given` describes it, and the rules of Raft that such states can break.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/protocol/entry.h"
#include "raft/protocol/event.h"
#include "raft/protocol/types.h"

namespace raft::sim {

// The highest index at which a given log may begin.
constexpr Index kFirstIndexMax = 1'000'000;
// How far commitIndex may exceed the log in a drawing (a `draw-only` state, which never runs).
constexpr Index kCommitBeyondLogMax = 100;

inline constexpr MsgId kDrawingCannotRun =
    _("this state is only a drawing (draw-only), so it cannot be run or changed");

// Whether `entry` stands for an index at which the log of a drawing has no entry.
[[nodiscard]] inline bool IsHole(const Entry& entry) {
    return entry.term == 0;
}

// A server's initial state, set by a `given` command before the run starts.
struct GivenServer {
    NodeId server{};
    Term term = 0;
    std::optional<NodeId> vote{};
    std::vector<Entry> log{};  // From index `first_index`.
    Index commit = 0;
    Index snapshot = 0;  // Entries up to this index are committed and compacted; 0 for none.
    Role role = Role::kFollower;
    Index first_index = 1;  // The entries before this index count as committed entries of term 1.
    // The fields that were written out although they have their default values. `reconstruct`
    // treats a field with its default value as a constraint only if it is marked here.
    struct StatedDefaults {
        bool term = false;
        bool vote = false;
        bool commit = false;
        bool role = false;

        bool operator==(const StatedDefaults&) const = default;
    };
    StatedDefaults stated{};
    std::optional<Index> next_index{};  // A leader's nextIndex for every follower.
    bool is_down = false;               // Only in a table of logs; a script uses `crash` instead.

    [[nodiscard]] bool has_term() const { return term != 0 || stated.term; }
    [[nodiscard]] bool has_vote() const { return vote.has_value() || stated.vote; }
    [[nodiscard]] bool has_commit() const { return commit != 0 || stated.commit; }
    [[nodiscard]] bool has_role() const { return role != Role::kFollower || stated.role; }
    // The lowest possible currentTerm: if it is omitted, the term of the last entry.
    [[nodiscard]] Term term_or_last() const { return has_term() ? term : last().term; }
    [[nodiscard]] Index last_index() const { return first_index - 1 + log.size(); }
    // Returns null for a hole, and outside `log`.
    [[nodiscard]] const Entry* At(Index index) const;
    // The last entry that is not a hole; {0, 0} if there has never been one.
    [[nodiscard]] EntryId last() const;
    // Returns the last entry that is older than `newer_term`. REQUIRES: there is no hole.
    [[nodiscard]] EntryId LastBefore(Term newer_term) const;

    bool operator==(const GivenServer&) const = default;
};

// Returns a noun phrase for a past log whose last entry was `last`, such as "an empty log".
[[nodiscard]] LocalizedText DescribeLogEnd(EntryId last);

// Returns why `given` cannot even be drawn, or an empty text if it can.
[[nodiscard]] LocalizedText WhyUnrepresentable(const GivenServer& given);

// One reason why a state cannot occur in Raft.
struct BrokenRule {
    // A value that takes part in the contradiction.
    struct Place {
        enum class Field : std::uint8_t { kEntry, kTerm, kVote, kCommit, kRole };

        NodeId server{};
        Field field = Field::kEntry;
        Index index = 0;  // For `kEntry`.

        bool operator==(const Place&) const = default;
    };

    MsgId rule_name{};            // The rule's name, with its section of the Raft paper.
    LocalizedText explanation{};  // Complete sentences that say how the rule is broken.
    std::vector<Place> places{};
};

// Returns the rules that one server's state breaks, each once. Such a server cannot run.
[[nodiscard]] std::vector<BrokenRule> BrokenRulesOfServer(const GivenServer& given);

// Returns the first violation of Log Matching by the two logs, or nullopt. Its places are the
// shared entry in both logs, and then the last entry up to that index in which they differ.
[[nodiscard]] std::optional<BrokenRule> FindLogMismatch(const GivenServer& one,
                                                        const GivenServer& other);

// Returns the rules that a whole cluster breaks: those of each server or, if there are none, one
// example for each rule that relates several servers. `servers` holds all of them, S1 first, with
// the same `first_index`. The rules about majorities assume that all are voters, and are skipped if
// a log has a configuration entry.
//
// Each rule is an invariant of Figure 2 of the paper, so a state that breaks one is impossible. The
// converse does not hold: a state that breaks none may still be unreachable, which
// raft/verify/reconstruct/reconstruction.h decides.
[[nodiscard]] std::vector<BrokenRule> BrokenRules(std::span<const GivenServer> servers);

}  // namespace raft::sim
