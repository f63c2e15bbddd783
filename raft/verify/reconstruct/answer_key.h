// Answers two questions about a table of logs: who can be elected, and what becomes of each entry.
//
// The texts are complete sentences that call the servers S1, S2 and so on.
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/sim/given/given_state.h"
#include "raft/verify/reconstruct/story_writer.h"

namespace raft::verify {

inline constexpr MsgId kEntryQuestion = _("Which entries are safe, open or doomed?");

// What happens if a server asks all others for their votes, in a term that is new to them.
struct Candidacy {
    NodeId candidate{};
    // A server that is down is in neither list. If the candidate is down, both are empty.
    std::vector<NodeId> voters{};  // Including the candidate.
    std::vector<NodeId> refusers{};
    bool wins = false;
};

struct ElectionKey {
    // For each server: the most up-to-date first, and those that are down last.
    std::vector<Candidacy> candidacies{};
    std::vector<LocalizedText> paragraphs{};
};

// `table` has one element for each server, all of them voters. It need not be reachable.
[[nodiscard]] ElectionKey AnswerElections(std::span<const sim::GivenServer> table);

enum class EntryFate : std::uint8_t {
    kUnknown,
    kSafe,    // No run removes it from every log.
    kOpen,    // One run commits it, and another removes it from every log.
    kDoomed,  // No run commits it.
};

// A run from the table. Its `outcome` names only entries that are neither safe nor doomed.
struct EntryRun {
    EntryOutcome outcome{};
    LocalizedText text{};
    Story story{};
};

struct EntryKey {
    std::map<EntryId, EntryFate> fates{};  // Of each entry; empty if there is no answer.
    // On the safe, unknown and open entries, or why there is no answer.
    std::vector<LocalizedText> paragraphs{};
    std::vector<EntryRun> runs{};  // Each open entry is committed in one, and lost in another.
    LocalizedText why_doomed{};    // Empty if no entry is.
    LocalizedText assumptions{};
};

// Returns "entries 3 to 6 (term 2) and entry 7 (term 4)". REQUIRES: `entries` is sorted.
[[nodiscard]] LocalizedText ListOfEntries(const std::vector<EntryId>& entries);

// The runs take the values that `table` omits from `history_end`, a reachable state that agrees
// with it (`Story::end`); if it omits no term or vote, that may be `table` itself. What is safe
// or doomed does not depend on those values. Entries before `first_index` are not reported. `names`
// are for the runs, and may be empty. REQUIRES: the logs begin at index 1.
[[nodiscard]] EntryKey AnswerEntries(std::span<const sim::GivenServer> table,
                                     std::span<const sim::GivenServer> history_end,
                                     std::span<const std::string> names, Index first_index);

}  // namespace raft::verify
