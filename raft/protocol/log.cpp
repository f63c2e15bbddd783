// The log's copy-on-write storage.
#include "raft/protocol/log.h"

#include <algorithm>
#include <utility>

#include "raft/base/check.h"

namespace raft {

const Entry& Log::At(Index index) const {
    RAFT_CHECK(index >= first_index() && index <= last_index());
    const std::size_t slot = SlotOf(index);
    return BlockAt(slot)->entries[slot % kBlockSize];
}

std::shared_ptr<Log::Block>& Log::MutableBlockAt(std::size_t slot) {
    std::shared_ptr<Segment>& segment = segments_[slot / kSegmentSize];
    if (segment.use_count() > 1) segment = std::make_shared<Segment>(*segment);
    return segment->blocks[slot % kSegmentSize / kBlockSize];
}

Entries Log::Slice(Index first, std::size_t count) const {
    RAFT_CHECK(first >= first_index() && first <= last_index() + 1);
    const std::size_t available = last_index() + 1 - first;
    const std::size_t slice_size = std::min(count, available);
    if (slice_size == 0) return {};
    Entries::Builder slice(slice_size);
    for (std::size_t i = 0; i < slice_size; ++i) slice.Add(At(first + i));
    return slice.Build();
}

Index Log::FirstIndexOfTermAt(Index index) const {
    const Term term = At(index).term;
    while (index > first_index() && At(index - 1).term == term) --index;
    return index;
}

std::optional<Index> Log::LastIndexOfTerm(Term term) const {
    // Terms never decrease along a log, so the search can stop at the first smaller one.
    for (Index index = last_index(); index >= first_index(); --index) {
        const Term entry_term = At(index).term;
        if (entry_term == term) return index;
        if (entry_term < term) return std::nullopt;
    }
    return std::nullopt;
}

void Log::Append(Entry entry) {
    const Index index = last_.index + 1;
    const std::size_t slot = SlotOf(index);
    const std::size_t offset = slot % kBlockSize;
    const std::size_t segment_index = slot / kSegmentSize;
    RAFT_CHECK(segment_index <= segments_.size());
    if (segment_index == segments_.size()) segments_.push_back(std::make_shared<Segment>());
    if (BlockAt(slot) == nullptr) {
        MutableBlockAt(slot) = std::make_shared<Block>();
    } else if (BlockAt(slot)->used_slots > offset &&
               (BlockAt(slot).use_count() > 1 || segments_[segment_index].use_count() > 1)) {
        // Another log that shares this block may be using the slot, so copy the block.
        auto copy = std::make_shared<Block>();
        std::copy_n(BlockAt(slot)->entries.begin(), offset, copy->entries.begin());
        MutableBlockAt(slot) = std::move(copy);
    }
    Block& block = *BlockAt(slot);
    last_ = {entry.term, index};
    may_have_configurations_ |= entry.configuration() != nullptr;
    block.entries[offset] = std::move(entry);
    block.used_slots = offset + 1;
}

void Log::TruncateAfter(Index last) {
    RAFT_CHECK(last >= base_.index && last <= last_.index);
    const Term term = *TermAt(last);
    // An empty log that starts in the middle of a segment may not have allocated that segment yet.
    const std::size_t segments_needed = (SlotOf(last + 1) + kSegmentSize - 1) / kSegmentSize;
    segments_.resize(std::min(segments_needed, segments_.size()));
    last_ = {term, last};
}

void Log::CompactTo(Index last) {
    RAFT_CHECK(last >= base_.index && last <= last_.index);
    base_ = {*TermAt(last), last};
    const std::size_t compacted_segments =
        std::min(SlotOf(last + 1) / kSegmentSize, segments_.size());
    segments_.erase(segments_.begin(),
                    segments_.begin() + static_cast<std::ptrdiff_t>(compacted_segments));
    first_slot_index_ += compacted_segments * kSegmentSize;
    if (segments_.empty()) return;
    for (std::size_t end = SlotOf(last + 1) / kBlockSize; end > 0; --end) {
        const std::size_t slot = (end - 1) * kBlockSize;
        if (BlockAt(slot) == nullptr) return;
        MutableBlockAt(slot) = nullptr;
    }
}

void Log::ResetTo(EntryId base) {
    base_ = base;
    last_ = base;
    first_slot_index_ = base.index - base.index % kSegmentSize + 1;
    segments_.clear();
}

void Log::ShareWith(const Log& other) {
    const auto same_entry = [](const Entry& a, const Entry& b) {
        return a.term == b.term && SameContent(a, b);
    };
    // Walk back from the last full block until one is already shared.
    const Index common_last_index = std::min(last_index(), other.last_index());
    for (Index end = common_last_index - common_last_index % kBlockSize; end > 0;
         end -= kBlockSize) {
        const Index first = end - kBlockSize + 1;
        if (first < std::max(first_index(), other.first_index())) return;
        const std::shared_ptr<Block>& own_block = BlockAt(SlotOf(first));
        const std::shared_ptr<Block>& other_block = other.BlockAt(other.SlotOf(first));
        if (own_block == other_block) return;
        const bool blocks_equal = std::equal(own_block->entries.begin(), own_block->entries.end(),
                                             other_block->entries.begin(), same_entry);
        if (blocks_equal) MutableBlockAt(SlotOf(first)) = other_block;
    }
}

bool Log::SameAs(const Log& other) const {
    if (base_ != other.base_ || last_ != other.last_) return false;
    for (Index index = first_index(); index <= last_index(); ++index) {
        if (At(index).term != other.At(index).term) return false;
        if (!SameContent(At(index), other.At(index))) return false;
    }
    return true;
}

}  // namespace raft
