// A hash table for keys that are fingerprints: open addressing, and nothing is ever taken out.
#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

namespace raft::sim {

template <class Value>
class PrintTable {
  public:
    // Null if it is not there. Good until the next Add.
    [[nodiscard]] const Value* Find(std::uint64_t print) const {
        const Cell& cell = cells_[PlaceOf(KeyOf(print))];
        return cell.key == 0 ? nullptr : &cell.value;
    }
    // False: it was there, and stays as it was.
    bool Add(std::uint64_t print, const Value& value = {}) {
        Cell& cell = cells_[PlaceOf(KeyOf(print))];
        if (cell.key != 0) return false;
        cell = {KeyOf(print), value};
        if (++size_ > cells_.size() / 4 * 3) Grow();
        return true;
    }
    // Memory is slow, but can fetch many places at a time.
    void Prefetch(std::uint64_t print) const {
        __builtin_prefetch(&cells_[static_cast<std::size_t>(print) & mask_]);
    }
    // What it takes, or will take once it has grown if that is near.
    [[nodiscard]] std::uint64_t bytes() const {
        return std::uint64_t{cells_.size()} * sizeof(Cell) *
               (size_ > cells_.size() / 32 * 23 ? 2 : 1);
    }

  private:
    struct Cell {
        std::uint64_t key = 0;  // 0: free.
        [[no_unique_address]] Value value{};
    };

    static std::uint64_t KeyOf(std::uint64_t print) { return print == 0 ? 1 : print; }
    [[nodiscard]] std::size_t PlaceOf(std::uint64_t key) const {
        std::size_t position = static_cast<std::size_t>(key) & mask_;
        while (cells_[position].key != key && cells_[position].key != 0)
            position = (position + 1) & mask_;
        return position;
    }
    void Grow() {
        const auto old = std::exchange(cells_, std::vector<Cell>(2 * cells_.size()));
        mask_ = cells_.size() - 1;
        for (const Cell& cell : old) {
            if (cell.key != 0) cells_[PlaceOf(cell.key)] = cell;
        }
    }

    std::size_t mask_ = 31;
    std::vector<Cell> cells_ = std::vector<Cell>(mask_ + 1);
    std::size_t size_ = 0;
};

}  // namespace raft::sim
