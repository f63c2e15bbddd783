// Runs work on all cores: a range of seeds for `fuzz` and `test`, or a parallel loop.
#pragma once

#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>

#include "app/os/terminal.h"
#include "raft/protocol/types.h"

namespace app::cli {

// The largest value of --jobs.
inline constexpr std::uint32_t kJobsMax = 1024;

// Calls `task(i)` for every i < `count` on at most `jobs` threads (0: one per core), including the
// calling thread. Returns when all calls have returned.
void ParallelFor(std::size_t jobs, std::size_t count, const std::function<void(std::size_t)>& task);

// Which seeds to run, and on how many threads.
struct SeedOptions {
    std::uint64_t first_seed = 1;
    std::uint64_t last_seed = 10'000;
    std::uint32_t thread_count = 0;  // Number of threads; 0: one per core.
    // Run only the seeds that equal `shard_index` modulo `shard_count`, so 0/16 is the same as
    // 16/16.
    std::uint64_t shard_index = 1;
    std::uint64_t shard_count = 1;
    std::optional<raft::Micros> time_limit{};  // Wall-clock limit. Default: run all seeds.
};

// Sets `seed` to the `n`-th seed (from 0) of this shard's share of the seed range. Returns false if
// the shard has no more than `n` seeds.
[[nodiscard]] bool NthSeed(const SeedOptions& options, std::uint64_t n, std::uint64_t& seed);

// Hands out seeds to worker threads in increasing order, until the seeds or the time run out, a
// termination signal arrives or `Stop` is called. Workers may call any method except `Run`.
class SeedRunner {
  public:
    // Starts the clock. `signals` must outlive the runner.
    SeedRunner(const SeedOptions& options, const TerminationSignals& signals)
        : options_(options), signals_(signals) {}

    // Calls `worker` once per job, in parallel, and waits for all calls. A worker takes its seeds
    // from `Next`. If a worker crashes, the whole program ends. It first prints the seed, and calls
    // any `report_crash` with it on the worker's thread.
    void Run(const std::function<void()>& worker,
             const std::function<void(std::uint64_t)>& report_crash = {});
    // Returns the next seed, or nullopt at the end. The time limit does not apply to the first
    // seed, so that a verdict never rests on zero runs.
    [[nodiscard]] std::optional<std::uint64_t> Next();
    void Stop() { stopped_ = true; }

    // Whether `Stop` was called or a signal arrived. Runs in progress should then end early.
    [[nodiscard]] bool stopped() const { return stopped_ || interrupted(); }
    [[nodiscard]] bool interrupted() const { return signals_.received(); }
    // Whether the time limit has kept a seed from being run.
    [[nodiscard]] bool ran_out_of_time() const { return ran_out_of_time_; }
    // The wall-clock time since construction.
    [[nodiscard]] double elapsed_seconds() const {
        return std::chrono::duration<double>(std::chrono::steady_clock::now() - start_time_)
            .count();
    }

  private:
    SeedOptions options_;
    const TerminationSignals& signals_;
    std::chrono::steady_clock::time_point start_time_ = std::chrono::steady_clock::now();
    std::atomic<std::uint64_t> seeds_taken_ = 0;
    std::atomic<bool> stopped_ = false;
    std::atomic<bool> ran_out_of_time_ = false;
};

}  // namespace app::cli
