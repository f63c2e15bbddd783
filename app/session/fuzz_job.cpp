// Runs fuzzer seeds one after another and shrinks the first failure.

#include "app/session/fuzz_job.h"

#include "raft/sim/script/protocol_commands.h"

namespace app::session {

FuzzJob::FuzzJob(const raft::BugSet& bugs, std::uint32_t runs, std::uint8_t profile_index) {
    options_.profile_index = profile_index;
    options_.record_script = false;
    fuzz_progress_.total_runs = runs;
    // With three servers, a wrong rule causes a violation soonest and the run is easy to follow.
    options_.server_count = 3;
    options_.bugs = bugs;
}

void FuzzJob::RunSlice(std::int64_t /*events*/) {
    fuzz_progress_.completed_runs += 1;
    const auto result = raft::verify::RunFuzzer(fuzz_progress_.completed_runs, options_);
    fuzz_progress_.simulated_time += result.script.ends_at;
    if (result.failure) RecordFailure(fuzz_progress_.completed_runs, result);
}

void FuzzJob::RecordFailure(std::uint64_t seed, const raft::verify::FuzzResult& result) {
    // Bound the shrinking, because the UI waits for it.
    constexpr std::size_t kReplaysMax = 400;
    fuzz_progress_.found_failure = true;
    fuzz_progress_.violated_property = result.failure->violated_property;
    fuzz_progress_.liveness_statement = result.failure->liveness_statement;
    const auto shrunk =
        raft::verify::Shrink(result.script, *result.failure, {.replays_max = kReplaysMax});
    failure_script_ =
        "# title: " + result.failure->name + ", found by random run " + std::to_string(seed) + "\n";
    for (const raft::sim::Command& command : shrunk.commands)
        failure_script_ += raft::sim::Print(command) + "\n";
    // The bounded shrinking may have left a bug that does not matter.
    for (const raft::Bug bug : options_.bugs.List()) {
        raft::verify::FuzzScript without_bug = shrunk.script;
        std::erase_if(without_bug.commands, [&](const raft::verify::TimedCommand& timed) {
            const auto* const set_bug = timed.command.As<raft::sim::SetBug>();
            return set_bug != nullptr && set_bug->bug == bug;
        });
        const auto failure = raft::verify::ReplayFuzzScript(without_bug);
        if (!failure || failure->name != shrunk.failure.name)
            fuzz_progress_.responsible_bugs.push_back(bug);
    }
}

}  // namespace app::session
