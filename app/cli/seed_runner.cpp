// Worker threads. The simulator has no mutable global state, so a seed gives the same result on any
// thread.

#include "app/cli/seed_runner.h"

#include <algorithm>
#include <csignal>
#include <cstdio>
#include <map>
#include <system_error>
#include <thread>
#include <vector>

namespace app::cli {

namespace {

thread_local std::optional<std::uint64_t> current_seed;
std::function<void(std::uint64_t)> crash_reporter;
std::map<int, void (*)(int)> previous_crash_handlers;

// Runs on the crashing thread, and then passes the signal to the previous handler.
void PrintSeedOfCrash(int signal) {
    // The report allocates and prints, so it hangs if the crash has left a lock held.
    constexpr unsigned kReportSecondsMax = 10;
    EndProcessAfter(kReportSecondsMax);
    std::signal(signal, previous_crash_handlers.at(signal));
    if (current_seed) {
        const auto seed = static_cast<unsigned long long>(*current_seed);
        std::fprintf(stderr, "raftarium: crashed while running seed %llu\n", seed);
        if (crash_reporter) crash_reporter(seed);
    }
    std::raise(signal);
}

std::size_t ThreadCount(std::size_t jobs) {
    return jobs != 0 ? jobs : std::max(1U, std::thread::hardware_concurrency());
}

}  // namespace

void ParallelFor(std::size_t jobs, std::size_t count,
                 const std::function<void(std::size_t)>& task) {
    std::atomic<std::size_t> next = 0;
    const auto work = [&] {
        for (std::size_t i = next++; i < count; i = next++) task(i);
    };
    std::vector<std::thread> helpers;
    const std::size_t threads = std::min(ThreadCount(jobs), count);
    try {
        while (helpers.size() + 1 < threads) helpers.emplace_back(work);
    } catch (const std::system_error&) {
        // The system allows no more threads. Those that have started do all the work.
    }
    work();
    for (std::thread& helper : helpers) helper.join();
}

bool NthSeed(const SeedOptions& options, std::uint64_t n, std::uint64_t& seed) {
    const std::uint64_t remainder = options.first_seed % options.shard_count;
    const std::uint64_t offset =
        (options.shard_index % options.shard_count + options.shard_count - remainder) %
        options.shard_count;
    const std::uint64_t span = options.last_seed - options.first_seed;
    if (offset > span || n > (span - offset) / options.shard_count) return false;
    seed = options.first_seed + offset + n * options.shard_count;
    return true;
}

void SeedRunner::Run(const std::function<void()>& worker,
                     const std::function<void(std::uint64_t)>& report_crash) {
    crash_reporter = report_crash;
    for (const int signal : {SIGABRT, SIGSEGV, SIGFPE})
        previous_crash_handlers[signal] = std::signal(signal, PrintSeedOfCrash);
    const std::size_t jobs = ThreadCount(options_.thread_count);
    ParallelFor(jobs, jobs, [&](std::size_t) { worker(); });
    for (const auto& [signal, handler] : previous_crash_handlers) std::signal(signal, handler);
}

std::optional<std::uint64_t> SeedRunner::Next() {
    const std::uint64_t n = seeds_taken_++;
    const bool out_of_time =
        n > 0 && options_.time_limit &&
        elapsed_seconds() * raft::kSecond >= static_cast<double>(*options_.time_limit);
    std::uint64_t seed = 0;
    if (stopped() || !NthSeed(options_, n, seed)) return std::nullopt;
    if (out_of_time) {
        ran_out_of_time_ = true;
        return std::nullopt;
    }
    return current_seed = seed;
}

}  // namespace app::cli
