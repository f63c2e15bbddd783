// Log is the replicated log (Figure 2, log[]; §5.3), with a prefix that may be compacted (§7).
//
// The simulator copies whole clusters often, so storage is copy-on-write. Entries are stored in
// fixed-size blocks, and block pointers in segments; copies of a log share both. A log appends to a
// shared block in place as long as no other log has written that slot, and otherwise copies the
// block first. A copy costs one pointer per 1,024 entries. Logs that share storage must be used
// from a single thread.
#pragma once

#include <array>
#include <cstddef>
#include <memory>
#include <optional>
#include <vector>

#include "raft/protocol/entry.h"
#include "raft/protocol/types.h"

namespace raft {

// Holds the entries (base().index, last_index()].
class Log {
  public:
    static constexpr std::size_t kBlockSize = 32;                 // Entries per block.
    static constexpr std::size_t kSegmentSize = 32 * kBlockSize;  // Entries per segment.

    // The last compacted entry (lastIncludedTerm and lastIncludedIndex), or {0, 0}.
    [[nodiscard]] EntryId base() const { return base_; }
    [[nodiscard]] Index first_index() const { return base_.index + 1; }
    [[nodiscard]] Index last_index() const { return last_.index; }
    // The last entry, or base() if the log is empty.
    [[nodiscard]] EntryId last() const { return last_; }
    [[nodiscard]] bool empty() const { return last_.index == base_.index; }
    // False if no entry has ever held a configuration, which saves a search for one.
    [[nodiscard]] bool may_have_configurations() const { return may_have_configurations_; }

    // Returns the term at `index`, or nullopt outside [base().index, last_index()].
    [[nodiscard]] std::optional<Term> TermAt(Index index) const {
        if (index == last_.index) return last_.term;
        if (index == base_.index) return base_.term;
        if (index < base_.index || index > last_.index) return std::nullopt;
        return At(index).term;
    }
    // The consistency check (§5.3): whether `id` is an entry of this log or its base().
    [[nodiscard]] bool Matches(EntryId id) const { return TermAt(id.index) == id.term; }

    // REQUIRES: first_index() <= index <= last_index().
    [[nodiscard]] const Entry& At(Index index) const;

    // Returns up to `count` entries starting at `first`.
    // REQUIRES: first_index() <= first <= last_index() + 1.
    [[nodiscard]] Entries Slice(Index first, std::size_t count) const;

    // Returns the first uncompacted index that has the same term as the entry at `index`.
    // REQUIRES: first_index() <= index <= last_index().
    [[nodiscard]] Index FirstIndexOfTermAt(Index index) const;
    // Returns the last uncompacted index with this term, or nullopt.
    [[nodiscard]] std::optional<Index> LastIndexOfTerm(Term term) const;

    void Append(Entry entry);
    // Removes the entries after `last`. REQUIRES: base().index <= last <= last_index().
    void TruncateAfter(Index last);
    // Removes the entries up to and including `last`, which becomes the base.
    // REQUIRES: base().index <= last <= last_index().
    void CompactTo(Index last);
    // Removes all entries and sets the base, as when a snapshot is installed.
    void ResetTo(EntryId base);

    // Whether both logs have the same base and equal entries.
    [[nodiscard]] bool SameAs(const Log& other) const;

    // Saves memory by replacing blocks with equal blocks of `other`. The contents do not change.
    void ShareWith(const Log& other);

  private:
    struct Block {
        std::array<Entry, kBlockSize> entries{};
        std::size_t used_slots =
            0;  // The number of slots written by any of the logs that share it.
    };

    // A block pointer is null if the block is unwritten or entirely compacted.
    struct Segment {
        std::array<std::shared_ptr<Block>, kSegmentSize / kBlockSize> blocks{};
    };

    // The position of `index`, counted from the first slot of segments_[0].
    [[nodiscard]] std::size_t SlotOf(Index index) const { return index - first_slot_index_; }
    [[nodiscard]] const std::shared_ptr<Block>& BlockAt(std::size_t slot) const {
        return segments_[slot / kSegmentSize]->blocks[slot % kSegmentSize / kBlockSize];
    }
    // Like BlockAt, but first copies the segment if it is shared.
    [[nodiscard]] std::shared_ptr<Block>& MutableBlockAt(std::size_t slot);

    EntryId base_{};
    EntryId last_{};
    // The log index of the first slot of segments_[0]. Segments start at the same indexes in every
    // log.
    Index first_slot_index_ = 1;
    std::vector<std::shared_ptr<Segment>> segments_{};
    bool may_have_configurations_ = false;
};

}  // namespace raft
