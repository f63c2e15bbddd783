// Generates "be the server" questions about a message that is about to be delivered.
//
// The correct answer comes from running the protocol code on a copy of the receiver.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/protocol/entry.h"
#include "raft/sim/cluster/cluster.h"

namespace raft::course {

// An answer and its justification: "No vote, but term 5", "my last term, 3, beats 2".
struct QuizChoice {
    LocalizedText text{};
    LocalizedText detail{};  // Empty if the answer needs none.

    bool operator==(const QuizChoice&) const = default;
};

struct Quiz {
    LocalizedText question{};
    std::vector<QuizChoice> choices{};  // 2 to 4, in an order determined by the message id.
    std::size_t right = 0;              // Index of the correct choice.
    LocalizedText reason{};             // What the server does, and the rule behind it.
    std::string source{};               // Section of the Raft paper: "§5.4.1".
    // The question is not specific to this message and need not be repeated for the same `reason`.
    bool general = false;
};

// Returns up to two questions on how the receiver handles `message`, limited to what a student
// could get wrong in this state. Returns none for replies, pre-votes and snapshots, or if a rule is
// broken. `before` is the cluster just before the delivery.
[[nodiscard]] std::vector<Quiz> QuizAbout(const sim::Cluster& before, sim::MessageId message);

// The results of an AppendEntries according to three common misconceptions.
struct MisconceivedLogs {
    std::vector<Entry> cut{};       // The log is always truncated before appending.
    std::vector<Entry> replaced{};  // Entries are overwritten in place; later ones remain.
    std::vector<Entry> added{};     // Entries are appended to the end of the log.
};
// Returns those results for the log `own` when `sent` follows its first `agreed` entries.
// REQUIRES: agreed <= own.size().
[[nodiscard]] MisconceivedLogs MisconceivedAppends(const std::vector<Entry>& own,
                                                   std::size_t agreed, const Entries& sent);

}  // namespace raft::course
