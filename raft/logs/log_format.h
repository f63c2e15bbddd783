// Describes the log format of a supported system as a table of line patterns.
#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "raft/logs/cluster_trace.h"

namespace raft::logs {

// Maps log lines to a kind of event. A pattern consists of pieces separated by |, which may occur
// in the line in any order. A piece that starts with ? is optional. The first piece is the search
// key and needs 11 consecutive literal characters. Placeholders:
//
//     {self} {peer} {alias}   id or address of the writer, of a peer, and the peer's second one
//     {label}                 human-readable name of {peer}, or else of the writer
//     {term}                  a number
//     {length}                a duration: "1.5s", "200ms"; milliseconds if it has no unit
//     {}                      any word
//
// A line yields one event per matching kind, from the first matching pattern of that kind.
struct LinePattern {
    LogEventKind event_kind;
    std::string_view pattern;
};

// A program that uses a log format. Programs built on the same Raft library share its format.
struct Product {
    std::string_view name;
    Micros election_timeout = 0;  // The product's default.
    std::string_view mark{};      // Substring that identifies it; empty for the fallback.
};

// The patterns and the protocol characteristics of one Raft implementation.
struct LogFormat {
    std::span<const Product> products{};  // The last one is the fallback.
    std::span<const LinePattern> lines{};
    // A running leader logs something within this percentage of an election timeout after losing
    // its majority. 0 if it may never notice.
    int notice_delay_percent = 0;
    // Whether servers ignore candidates while they hear a leader (§4.2.3).
    bool sticky_leader = true;
    // Post-processes one server's events, adding or correcting what their order implies. May be
    // null.
    void (*infer_events)(std::vector<LogEvent>& log_events, Micros election_timeout) = nullptr;
    // Returns the Raft group that a line concerns, or "" for all. Null if there is only one group.
    std::string_view (*group_of)(std::string_view line) = nullptr;
};

extern const LogFormat kEtcd;
extern const LogFormat kHashiCorp;
extern const LogFormat kOvsdb;
extern const LogFormat kMongoDb;
extern const LogFormat kRabbitMq;
inline constexpr const LogFormat* kLogFormats[] = {&kEtcd, &kHashiCorp, &kOvsdb, &kMongoDb,
                                                   &kRabbitMq};

// The format read by `JsonlReader`. It has no patterns.
extern const LogFormat kJsonlFormat;

}  // namespace raft::logs
