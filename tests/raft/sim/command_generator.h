// Generates what a user might type: faults, requests, steps, seeks, branches and bookmarks.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "raft/sim/history/history.h"
#include "raft/sim/types/print.h"
#include "tests/raft/sim/random_values.h"

namespace raft::sim {

// Generates random script lines. Most succeed, and some are rejected.
class CommandGenerator {
  public:
    explicit CommandGenerator(std::uint64_t seed) : draw_(seed) {}

    std::vector<std::string> SetUp();
    std::string Next(const History& history);
    // Returns a command that only seeks.
    std::string Jump(const History& history);
    std::int64_t In(std::int64_t low, std::int64_t high) { return draw_.In(low, high); }

  private:
    template <std::size_t kCount>
    std::string OneOf(const char* const (&words)[kCount]) {
        return words[draw_.In(0, kCount - 1)];
    }
    std::string Server() { return "S" + std::to_string(draw_.In(1, servers_)); }
    std::string Number(std::int64_t low, std::int64_t high) {
        return std::to_string(draw_.In(low, high));
    }
    std::string AnyDuration() { return PrintDuration(draw_.Maybe() ? draw_.In(0, 3) : Longer()); }
    Micros Longer() { return draw_.In(1, draw_.Maybe() ? 20 : 150) * kMillisecond; }
    std::string Option();
    std::string Act(const History& history);
    std::string Move();
    std::string Tree(const History& history);
    std::string Branch(const History& history);

    ValueGenerator draw_;
    std::int64_t servers_ = 5;
    int names_ = 0;
};

inline std::vector<std::string> CommandGenerator::SetUp() {
    std::vector<std::string> lines;
    if (draw_.Maybe()) lines.push_back("seed " + Number(1, 999));
    if (draw_.Maybe()) {
        const std::int64_t voters = draw_.In(1, 5);
        const std::int64_t learners = draw_.In(0, 1);
        servers_ = voters + learners;
        lines.push_back("cluster " + std::to_string(voters));
        if (learners > 0) lines.back() += " learners 1";
        if (voters % 2 == 1) lines.back() += " extended";
        // Event ids continue from the previous cluster.
        if (lines.size() == 1 && draw_.Maybe()) lines.push_back("seed " + Number(1, 9));
    }
    for (std::int64_t i = draw_.In(0, 4); i > 0; --i) lines.push_back(Option());
    return lines;
}

inline std::string CommandGenerator::Option() {
    switch (draw_.In(0, 13)) {
        case 0:
            return "set latency " + OneOf({"0ms", "1ms", "1ms", "1ms..3ms", "20us"});
        case 1:
            return "set fsync " + OneOf({"0ms", "1ms", "1ms", "5ms"});
        case 2:
            return "set loss " + Number(0, 20) + "%";
        case 3:
            return "set duplicate " + Number(0, 20) + "%";
        case 4:
            return "set reorder " + OneOf({"on", "off"});
        case 5:
            return "set election-timeout " + OneOf({"150ms", "100ms..200ms", "30ms..40ms"});
        case 6:
            return "set heartbeat " + OneOf({"10ms", "50ms"});
        case 7:
            return "set prevote " + OneOf({"on", "off"});
        case 8:
            return "set checkquorum " + OneOf({"on", "off"});
        case 9:
            return "set snapshot-every " + Number(0, 5);
        case 10:
            return "set " + OneOf({"persist", "apply", "delivery", "clock"}) + " " +
                   OneOf({"manual", "auto", "auto"});
        case 11:
            return "set backoff " + OneOf({"naive", "fast"});
        case 12:
            return "set chunk " + Number(16, 64);
        default:
            return "set lease " + OneOf({"0ms", "50ms"});
    }
}

inline std::string CommandGenerator::Act(const History& history) {
    switch (draw_.In(0, 17)) {
        case 16:
            return "edit " + Server() + OneOf({" term 9", " vote none", " log []", " vote S1"}) +
                   OneOf({"", "", " log [1:x=7 2:noop]"});
        case 0:
            return "crash " + Server() + (draw_.In(0, 3) == 0 ? " at send" : "");
        case 1:
            return "restart " + Server();
        case 2:
            return OneOf({"pause ", "resume ", "isolate ", "wipe "}) + Server();
        case 3:
            return draw_.Maybe() ? "heal" : "cut " + Server() + " -> " + Server();
        case 4:
            return "clock " + Server() + OneOf({" 0.5", " 1", " 1.25"});
        case 5:
            return OneOf({"deliver ", "drop ", "duplicate "}) + OneOf({"", "last", "all"});
        case 6:
            return OneOf({"hold ", "release "}) + OneOf({"AppendEntries", "timers"});
        case 7:
            return "delay last " + AnyDuration();
        case 8:
        case 9:
            return OneOf({"put x ", "increment n "}) + Number(1, 99) + " as C" + Number(1, 3);
        case 10:
            return "get x as C" + Number(1, 3) + " mode " + OneOf({"readindex", "lease", "local"});
        case 11:
            return "load " + Number(0, 50) + "/s for " + PrintDuration(Longer());
        case 12:
            return "timeout " + Server();
        case 13:
            return OneOf({"heartbeat ", "transfer ", "snapshot ", "persist ", "apply ", "tick "}) +
                   Server();
        case 14:
            if (draw_.In(0, 3) == 0 && history.cluster().servers().size() < 8) {
                return "add S" + std::to_string(history.cluster().servers().size() + 1);
            }
            return OneOf({"remove ", "add ", "demote "}) + Server();
        case 15:
            return "at " + PrintDuration(history.now() + (draw_.Maybe() ? 0 : Longer())) + " " +
                   OneOf({"crash ", "restart ", "timeout "}) + Server();
        default:
            return draw_.Maybe()
                       ? Option()
                       : OneOf({"break count-old-terms", "fix count-old-terms", "say \"a\\nb\""});
    }
}

inline std::string CommandGenerator::Move() {
    switch (draw_.In(0, 6)) {
        case 0:
        case 1:
            return "run " + AnyDuration();
        case 2:
            return "step " + Number(1, 40);
        case 3:
            // Use these rarely: a step that never completes takes 100,000 events.
            if (draw_.In(0, 19) > 0) return "step message " + Number(1, 3);
            return "step " + OneOf({"role", "commit", "term"});
        case 4:
        case 5:
            return "step stage " + Number(1, 9);
        default:
            return "run until " + OneOf({"leader", "idle", "sent AppendEntries", "commit 2"}) +
                   " within " + PrintDuration(Longer());
    }
}

inline std::string CommandGenerator::Branch(const History& history) {
    const auto last = static_cast<std::int64_t>(history.branches().size()) - 1;
    return QuoteIfNeeded(history.branches()[static_cast<std::size_t>(draw_.In(0, last))].name);
}

inline std::string CommandGenerator::Jump(const History& history) {
    const Micros end = history.branches()[history.branch()].end_position.at;
    switch (draw_.In(0, 6)) {
        case 0:
            return "goto " + OneOf({"start", "end", "end"});
        case 1:
            return "goto " + PrintDuration(draw_.In(0, end));
        case 2:
            return "goto event " +
                   Number(1, static_cast<std::int64_t>(history.cluster().last_event()));
        case 3:
            return "back " + Number(1, 12);
        case 4:
            return "back " + OneOf({"stage 5", "stage", "message", "role", "commit 2", "bookmark"});
        case 5:
            return "step bookmark";
        default:
            return "switch " + Branch(history);
    }
}

inline std::string CommandGenerator::Tree(const History& history) {
    names_ += 1;
    const std::string fresh = std::to_string(names_);
    switch (draw_.In(0, 6)) {
        case 0:
            return "branch \"b " + fresh + "\"";
        case 1:
            return "rename r" + fresh;
        case 2:
            return "prune " + Branch(history);
        case 3:
            return "unmark \"mark " + Number(1, names_) + "\"";
        default:
            return "bookmark \"mark " + fresh + "\"";
    }
}

inline std::string CommandGenerator::Next(const History& history) {
    const std::int64_t kind = draw_.In(0, 19);
    if (kind < 7) return Move();
    if (kind < 14) return Act(history);
    return kind < 17 ? Jump(history) : Tree(history);
}

}  // namespace raft::sim
