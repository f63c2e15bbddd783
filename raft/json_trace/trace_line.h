// Parser for one line of a JSON trace. docs/traces.md specifies the keys.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/json_trace/trace_run.h"

namespace raft::json_trace {

inline constexpr std::size_t kTraceLogMax = 10'000;  // The highest index of a log that is checked.
inline constexpr std::size_t kTraceTextMax = 900;    // In bytes.

enum class TraceFault : std::uint8_t { kCrash, kRestart, kDisconnect, kConnect, kPartition, kHeal };

struct TraceSend {
    std::string to{};
    std::string type_name{};  // As printed.
    std::optional<Term> term{};
    TraceMessage message{};  // Without its time, line, servers and term.
};

// The keys of one line; those that it omits are unset or empty. Server 3 has the name "S3".
struct TraceLine {
    std::optional<Micros> at{};
    std::optional<std::string> test_name{};
    std::string server{};
    std::string instance_id{};

    std::optional<Term> term{};
    std::optional<TraceEventKind> role{};
    std::optional<std::uint64_t> role_number{};
    std::optional<std::string> voted_for{};  // Empty for no vote.
    std::optional<std::vector<Entry>> log{};
    std::optional<Index> first_index{};
    std::optional<Index> snapshot_index{};
    std::optional<Index> commit_index{};

    std::optional<Index> restored_index{};
    std::optional<Index> applied_index{};
    std::shared_ptr<const Payload> command{};

    std::optional<TraceSend> send{};
    std::optional<std::uint64_t> received_message_id{};  // See `TraceMessage::id`.
    std::optional<std::uint64_t> lost_message_id{};

    std::optional<TraceFault> fault{};
    std::optional<std::vector<std::vector<std::string>>> partition_groups{};
    std::optional<std::vector<std::string>> members{};
    std::string note{};

    std::optional<bool> test_passed{};  // The verdict.
    std::optional<Property> violated_property{};
    std::string text{};

    std::vector<std::string> keys{};  // All of them, including unknown ones.

    [[nodiscard]] bool HasState() const {
        return term || role || role_number || voted_for || log || snapshot_index || commit_index;
    }
    // Returns whether any key describes the server's own state or actions.
    [[nodiscard]] bool IsFromServer() const {
        return HasState() || restored_index || applied_index || send;
    }
    // Returns whether `key` is known, and has the keys beside it without which it means nothing.
    [[nodiscard]] bool Uses(std::string_view key) const;
};

// Returns whether the text appears to be a line of a JSON trace. It may still be invalid. More
// lines qualify `in_trace`, that is, after another such line of the same file.
[[nodiscard]] bool LooksLikeTraceLine(std::string_view line, bool in_trace);

// Parses the first JSON object in `text`, which may have other text around it, and sets `text` to
// what follows. Returns what is wrong with it, or empty text on success.
[[nodiscard]] LocalizedText ParseTraceLine(std::string_view& text, TraceLine& line);

// If all of `text` is a JSON array, passes each element to `sink` as one line of JSON, with the
// number of the line on which it begins, and returns true.
using ArrayElementSink = std::function<void(std::string_view element, std::uint64_t line_number)>;
bool ReadJsonArray(std::string_view text, const ArrayElementSink& sink);

// Returns `text` as one line of valid UTF-8, shortened to about `size` bytes.
[[nodiscard]] std::string PrintableLine(std::string_view text, std::size_t size);

}  // namespace raft::json_trace
