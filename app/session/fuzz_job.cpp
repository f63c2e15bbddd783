// Runs fuzzer seeds one after another and shrinks the first failure.

#include "app/session/fuzz_job.h"

#include "raft/sim/script/protocol_commands.h"

namespace app::session {

FuzzJob::FuzzJob(std::uint32_t servers, const raft::BugSet& bugs, std::uint32_t runs, bool yours,
                 std::uint8_t like) {
    options_.like = like;
    options_.record_script = false;
    runs_.all = runs;
    runs_.yours = yours;
    options_.servers = servers;
    options_.bugs = bugs;
}

void FuzzJob::RunSlice(std::int64_t /*events*/) {
    runs_.done += 1;
    const auto result = raft::verify::RunFuzzer(runs_.done, options_);
    runs_.events += result.events;
    runs_.simulated += result.script.ends_at;
    if (result.failure) Keep(runs_.done, result);
}

void FuzzJob::Keep(std::uint64_t seed, const raft::verify::FuzzResult& result) {
    // Bound the shrinking, because the UI waits for it.
    constexpr std::size_t kReplaysMax = 400;
    runs_.failure = result.failure->name;
    const auto shrunk =
        raft::verify::Shrink(result.script, *result.failure, {.replays_max = kReplaysMax});
    script_ = "# title: " + runs_.failure + ", found by random run " + std::to_string(seed) + "\n";
    for (const raft::sim::Command& command : shrunk.commands) {
        script_ += raft::sim::Print(command) + "\n";
        const auto* const injected = command.As<raft::sim::SetBug>();
        if (injected != nullptr) runs_.blamed.push_back(injected->bug);
    }
}

}  // namespace app::session
