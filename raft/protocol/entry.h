// Log entries and their payloads: client commands, configurations, session requests and no-ops.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <variant>
#include <vector>

#include "raft/protocol/configuration.h"
#include "raft/protocol/types.h"

namespace raft {

// An update of the key-value store (state_machine.h). Opaque to the protocol.
struct Operation {
    enum class Kind : std::uint8_t { kPut, kIncrement, kDelete };

    Kind kind = Kind::kPut;
    std::string key{};
    std::string value{};      // kPut only.
    std::int64_t amount = 0;  // kIncrement only.
    // kPut only: if nonzero, `value` stands for this many bytes, which are counted but not stored.
    std::uint32_t size = 0;

    bool operator==(const Operation&) const = default;
};

// A client's command. With a nonzero serial number it belongs to the client's session and executes
// at most once (§8; dissertation §6.3). Serial number 0 means no session.
struct LogCommand {
    Operation operation{};
    ClientId client{};
    std::uint64_t serial = 0;
    // Identifies the session by the log index of its OpenSession entry. 0 if sessions never expire:
    // a client then has only one. Where they do, 0 means that the client has not learned the index.
    Index session_index = 0;

    bool operator==(const LogCommand&) const = default;
};

// Opens a session for a client that has none (RegisterClient in dissertation §6.3).
struct OpenSession {
    ClientId client{};

    bool operator==(const OpenSession&) const = default;
};

// The payload of the entry that a new leader appends (§8).
struct Noop {
    bool operator==(const Noop&) const = default;
};

// A command of some other state machine, such as "mov" in a textbook's example. The key-value store
// ignores it.
struct EntryLabel {
    std::string text{};  // May be empty.

    bool operator==(const EntryLabel&) const = default;
};

using Payload = std::variant<Noop, LogCommand, Configuration, OpenSession, EntryLabel>;

// A log entry. The payload is immutable, so that servers, messages and disks can share it.
struct Entry {
    Term term = 0;
    std::shared_ptr<const Payload> payload{};  // Null if only the term is known.

    // Each of these four returns null if the payload is of another kind.
    [[nodiscard]] const Configuration* configuration() const {
        return payload == nullptr ? nullptr : std::get_if<Configuration>(payload.get());
    }
    [[nodiscard]] const LogCommand* command() const {
        return payload == nullptr ? nullptr : std::get_if<LogCommand>(payload.get());
    }
    [[nodiscard]] const OpenSession* open_session() const {
        return payload == nullptr ? nullptr : std::get_if<OpenSession>(payload.get());
    }
    [[nodiscard]] const EntryLabel* label() const {
        return payload == nullptr ? nullptr : std::get_if<EntryLabel>(payload.get());
    }
    // Whether only the term is known, as in a textbook's table of logs.
    [[nodiscard]] bool is_bare() const { return payload == nullptr; }
    // A bare entry acts like a no-op and equals one, but a reader must not be told that it is one.
    [[nodiscard]] bool is_noop() const {
        return payload == nullptr || std::holds_alternative<Noop>(*payload);
    }

    // Compares the terms and the contents of the payloads.
    bool operator==(const Entry& other) const;
};

// Whether the payloads are equal, regardless of the terms.
[[nodiscard]] bool SameContent(const Entry& a, const Entry& b);

// An immutable sequence of entries. Copies share one allocation; an empty sequence has none.
class Entries {
  public:
    Entries() = default;
    explicit Entries(const std::vector<Entry>& entries);

    [[nodiscard]] bool empty() const { return size_ == 0; }
    [[nodiscard]] std::size_t size() const { return size_; }
    [[nodiscard]] const Entry& operator[](std::size_t i) const {
        return entries_[static_cast<std::ptrdiff_t>(i)];
    }
    [[nodiscard]] const Entry* begin() const { return entries_.get(); }
    [[nodiscard]] const Entry* end() const { return begin() + size_; }

    class Builder;

  private:
    std::shared_ptr<const Entry[]> entries_{};  // Null when empty.
    std::size_t size_ = 0;
};

// Builds Entries of a known size in a single allocation.
class Entries::Builder {
  public:
    explicit Builder(std::size_t size);

    void Add(const Entry& entry);
    // REQUIRES: Add was called exactly `size` times.
    [[nodiscard]] Entries Build();

  private:
    std::shared_ptr<Entry[]> entries_{};
    std::size_t size_ = 0;
    std::size_t added_count_ = 0;
};

}  // namespace raft
