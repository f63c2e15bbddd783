// An insert-only hash table with open addressing, keyed by 64-bit fingerprints.
#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

namespace raft::verify {

template <class Value>
class FingerprintTable {
  public:
    // Returns null if the key is absent. The pointer is valid until the next `Add`.
    [[nodiscard]] const Value* Find(std::uint64_t fingerprint) const {
        const Cell& cell = cells_[SlotOf(KeyOf(fingerprint))];
        return cell.key == 0 ? nullptr : &cell.value;
    }
    // Returns false, and keeps the old value, if the key is already present.
    bool Add(std::uint64_t fingerprint, const Value& value = {}) {
        Cell& cell = cells_[SlotOf(KeyOf(fingerprint))];
        if (cell.key != 0) return false;
        cell = {KeyOf(fingerprint), value};
        if (++size_ > cells_.size() / 4 * 3) Grow();
        return true;
    }
    // Prefetches the key's slot, so that the cache misses of several lookups overlap.
    void Prefetch(std::uint64_t fingerprint) const {
        __builtin_prefetch(&cells_[static_cast<std::size_t>(fingerprint) & mask_]);
    }
    // Memory use in bytes; doubled if the table is about to grow.
    [[nodiscard]] std::uint64_t bytes() const {
        return std::uint64_t{cells_.size()} * sizeof(Cell) *
               (size_ > cells_.size() / 32 * 23 ? 2 : 1);
    }

  private:
    struct Cell {
        std::uint64_t key = 0;  // 0 marks an empty cell.
        [[no_unique_address]] Value value{};
    };

    static std::uint64_t KeyOf(std::uint64_t fingerprint) {
        return fingerprint == 0 ? 1 : fingerprint;
    }
    [[nodiscard]] std::size_t SlotOf(std::uint64_t key) const {
        std::size_t position = static_cast<std::size_t>(key) & mask_;
        while (cells_[position].key != key && cells_[position].key != 0)
            position = (position + 1) & mask_;
        return position;
    }
    void Grow() {
        const auto old = std::exchange(cells_, std::vector<Cell>(2 * cells_.size()));
        mask_ = cells_.size() - 1;
        for (const Cell& cell : old) {
            if (cell.key != 0) cells_[SlotOf(cell.key)] = cell;
        }
    }

    std::size_t mask_ = 31;
    std::vector<Cell> cells_ = std::vector<Cell>(mask_ + 1);
    std::size_t size_ = 0;
};

}  // namespace raft::verify
