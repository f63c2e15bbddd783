// Generates runs with all kinds of fault, for the tests of `why not` and of stated causes.
#pragma once

#include "raft/sim/commands/time_commands.h"
#include "raft/verify/fuzz/fuzzer.h"
#include "tests/raft/explain/why_not_probes.h"
#include "tests/raft/sim/option_sets.h"

namespace raft::explain::why_not_test {

// Replaces each # in `line` with a random server number, and each $ with a new number.
inline std::string FillIn(std::string_view line, const Run& run, Rng& random) {
    std::string filled;
    for (const char c : line) {
        filled += c == '#'   ? std::to_string(random.In(1, std::ssize(run.cluster().servers())))
                  : c == '$' ? std::to_string(run.script.size())
                             : std::string(1, c);
    }
    return filled;
}

inline constexpr const char* kSettings[] = {"set prevote on",
                                            "set prevote log-only",
                                            "set checkquorum on",
                                            "set prevote on; set checkquorum on",
                                            "set checkquorum on; set lease 100ms",
                                            "set error-at-step-down on",
                                            "set noop off",
                                            "set backoff naive",
                                            "set membership single",
                                            "set snapshot-every 4",
                                            "set snapshot-every 3; set chunk 8",
                                            "set inflight 1; set max-entries 1",
                                            "set catch-up off",
                                            "set forward on",
                                            "set client-retry off",
                                            "set leader-disk first",
                                            "set leader-disk blocks",
                                            "break last-term-and-length",
                                            "set default-read leader",
                                            "set sessions 1",
                                            "set reorder on",
                                            "set heartbeat 145ms",
                                            "set election-timeout 150ms..155ms"};

inline constexpr const char* kCommonActions[] = {"crash S#",
                                                 "crash S#",
                                                 "restart S#",
                                                 "restart S#",
                                                 "isolate S#",
                                                 "heal",
                                                 "cut S# -> S#",
                                                 "cut S# S#",
                                                 "pause S#",
                                                 "resume S#",
                                                 "timeout S#",
                                                 "transfer S#",
                                                 "snapshot S#",
                                                 "put x $",
                                                 "put y $ as C2",
                                                 "put x $ to S# no-session",
                                                 "put z $ to S#; put z $0 to S# as C2",
                                                 "get x",
                                                 "get x from S# as C2",
                                                 "add S#",
                                                 "add S# learner",
                                                 "remove S#",
                                                 "remove S#",
                                                 "load 40/s for 300ms",
                                                 "clock S# 0.5",
                                                 "clock S# 2"};

inline constexpr const char* kRareActions[] = {"fsync S# 1000s",
                                               "fsync S# 400ms",
                                               "fsync S# 1ms",
                                               "disk S# hung",
                                               "disk S# full",
                                               "disk S# write-error",
                                               "disk S# damaged; crash S#",
                                               "crash S# at take",
                                               "crash S# at send",
                                               "crash S# at apply",
                                               "crash S# torn",
                                               "cut C1 S#",
                                               "hold ClientReply",
                                               "put x $ to S#; drop ClientRequest last",
                                               "put x $ to S#; delay ClientRequest last 2s",
                                               "set bandwidth 2MB/s; put x $ size 1MB",
                                               "latency S# S# 200ms..400ms",
                                               "latency S# S# 5ms",
                                               "loss S# S# 50%",
                                               "set loss 30%",
                                               "hold AppendEntries S# ->",
                                               "hold RequestVoteReply",
                                               "hold -> S#",
                                               "hold election timers",
                                               "hold timers S#",
                                               "release",
                                               "stop S#",
                                               "wipe S#; restart S#",
                                               "demote S#",
                                               "add S# now",
                                               "change {S# S# S#}",
                                               "get x mode local",
                                               "get x mode lease",
                                               "retry C1",
                                               "set apply manual",
                                               "set clock manual",
                                               "set delivery manual",
                                               "set persist manual",
                                               "set requests manual",
                                               "clock S# 10",
                                               "timer S# 10ms",
                                               "timer S# 100ms",
                                               "break ignore-heartbeats on S#",
                                               "break equal-timeouts",
                                               "break refusal-restarts-timer on S#",
                                               "break noop-as-heartbeat",
                                               "break longer-log-wins on S#"};

// Executes random commands, with pauses from a fraction of a round trip to several timeouts.
inline void Disturb(Run& run, Rng& random, std::int64_t count) {
    for (; count > 0; --count) {
        const bool is_rare = random.OneIn(5);
        run.Type(
            FillIn(is_rare ? random.Pick(kRareActions) : random.Pick(kCommonActions), run, random));
        const Micros timeout = run.cluster().options().node.election_timeout_max;
        const Micros longest =
            random.Pick(std::array{Micros{0}, 25 * kMillisecond, timeout, 4 * timeout});
        run.Do(RunFor{random.In(0, longest)});
    }
}

inline void MakeRandomRun(Run& run, Rng& random) {
    // One draw per statement, because compilers evaluate operands in different orders.
    const char* const options = random.OneIn(3) ? "" : " extended";
    const std::string spare_count = std::to_string(random.In(0, 2));
    const std::string voter_count = std::to_string(random.In(1, 5));
    const std::string seed = std::to_string(random.In(1, 1'000'000));
    run.Type("seed " + seed + "; cluster " + voter_count + " spare " + spare_count + options);
    if (random.OneIn(2)) run.Type(random.Pick(Deployments()));
    for (auto count = random.In(0, 3); count > 0; --count) run.Type(random.Pick(kSettings));
    if (!random.OneIn(5)) run.Type("timeout S1; run 100ms; put x 0; run 100ms");
    Disturb(run, random, random.In(1, 16));
}

// Replays a run of the fuzzer up to a random time of its fault phase.
inline void MakeFuzzerRun(Run& run, Rng& random) {
    const verify::FuzzOptions options{.option_commands =
                                          RareOptions(random.OneIn(3) ? random.Below(16) : 0)};
    const verify::FuzzScript script =
        verify::RunFuzzer(random.Below(1'000'000'000), options).script;
    const Micros end = random.In(0, script.recovery_start.value_or(script.ends_at));
    for (const verify::TimedCommand& one : script.commands) {
        if (one.at > end) break;
        if (one.at > run.cluster().now()) run.Do(RunFor{one.at - run.cluster().now()});
        run.Do(one.command);
    }
    run.Do(RunFor{end - run.cluster().now()});
}

}  // namespace raft::explain::why_not_test
