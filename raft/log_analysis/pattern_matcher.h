// Fast multi-pattern matcher that tests a log line against the patterns of all systems at once.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "raft/log_analysis/log_format.h"

namespace raft::log_analysis {

// A matching pattern and the values of its placeholders. The views point into the line; absent
// values are empty or 0.
struct LineMatch {
    const LogFormat* system = nullptr;
    const LinePattern* row = nullptr;
    std::string_view self{};
    std::string_view peer{};
    std::string_view alias{};
    std::string_view label{};
    Term term = 0;
    Term last_log_term = 0;
    Term earlier_term = 0;
    std::uint8_t voters = 0;
    Micros length = 0;
};

// Returns the search key of a pattern: the longest literal run in its first piece.
[[nodiscard]] std::string_view KeyOf(const LinePattern& row);

// A hash index over the keys of all patterns in `kLogFormats`.
class PatternMatcher {
  public:
    PatternMatcher();

    // Replaces `matches` with the patterns that match `line`, in table order. All matches belong to
    // one system.
    void Match(std::string_view line, std::vector<LineMatch>& matches) const;

  private:
    // Eight bytes of a key, starting at `offset`. Each key has four at consecutive offsets, so
    // probing every fourth position of a line hits one of them.
    struct Gram {
        const LogFormat* system = nullptr;
        const LinePattern* row = nullptr;
        std::string_view key{};
        std::size_t offset = 0;
        std::uint16_t next = 0;  // Next gram with the same hash, or 0.
    };

    std::vector<std::uint16_t> by_hash_;
    std::vector<Gram> grams_{1};
};

}  // namespace raft::log_analysis
