// Generates "be the server" questions about a message that is about to be delivered.
//
// The correct answer comes from running the protocol code on a copy of the receiver.
#pragma once

#include <cstddef>
#include <vector>

#include "raft/course/practice/question.h"
#include "raft/protocol/entry.h"
#include "raft/sim/cluster/cluster.h"

namespace raft::course {

// Returns up to two questions on how the receiver handles `message_id`, limited to what a student
// could get wrong in this state. Returns none for replies, pre-votes and snapshots, or if a rule is
// broken. `cluster` is the cluster just before the delivery. Each question has only a
// multiple-choice form, with 2 to 4 choices in an order determined by `message_id`.
[[nodiscard]] std::vector<Question> QuizAbout(const sim::Cluster& cluster,
                                              sim::MessageId message_id);

// The results of an AppendEntries according to three common misconceptions.
struct MisconceivedLogs {
    std::vector<Entry> truncated{};    // The log is always truncated before appending.
    std::vector<Entry> overwritten{};  // Entries are overwritten in place; later ones remain.
    std::vector<Entry> appended{};     // Entries are appended to the end of the log.
};
// Returns those results for the log `own_log` when `sent_entries` follows its first `prev_index`
// entries. REQUIRES: prev_index <= own_log.size().
[[nodiscard]] MisconceivedLogs MisconceivedAppends(const std::vector<Entry>& own_log,
                                                   std::size_t prev_index,
                                                   const Entries& sent_entries);

}  // namespace raft::course
