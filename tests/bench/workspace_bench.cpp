// Benchmarks saving a run of 10,000 commands, and a run left running under load.
//
// The latter reports memory use after one hour and the slowest of 100 seeks. RAFTARIUM_HOURS=8 runs
// it for longer.
#include <benchmark/benchmark.h>
#include <malloc.h>

#include <algorithm>
#include <chrono>
#include <cstdlib>

#include "app/core/runs/run_text.h"
#include "app/core/workspace/workspace.h"
#include "raft/base/check.h"

namespace app::workspace_bench {

namespace {

void SavedRunTextOf(benchmark::State& state) {
    auto loaded = core::LoadScriptText("bench.raft", "seed 3\nrun 1ms\n");
    core::Workspace workspace(std::move(loaded.value()));
    // Not `Apply`, which would write the whole run as text after each command.
    for (std::int64_t i = 0; i < state.range(0); ++i) {
        for (const char* const line : {i % 2 == 0 ? "cut S1 S2" : "heal", "run 1ms"})
            RAFT_CHECK(workspace.Do(*workspace.run().jobs().Parse(line)).ok());
    }
    for (auto _ : state) {
        const std::string text = core::SavedRunText(workspace.run());
        benchmark::DoNotOptimize(text.data());
    }
}
BENCHMARK(SavedRunTextOf)->Arg(100)->Arg(10'000)->Unit(benchmark::kMillisecond);

double Megabytes() {
    const struct mallinfo2 info = mallinfo2();
    return static_cast<double>(info.uordblks + info.hblkhd) / (1024 * 1024);
}

void OpenForHours(benchmark::State& state) {
    const char* const asked = std::getenv("RAFTARIUM_HOURS");
    const int hours = asked == nullptr ? 1 : std::atoi(asked);
    const double before = Megabytes();
    for (auto _ : state) {
        auto loaded = core::LoadScriptText("bench.raft", "cluster 5 extended\nload 20/s\n");
        core::Workspace workspace(std::move(loaded.value()));
        workspace.run().document().SkipTo(hours * 3600 * raft::sim::kSecond);
        state.counters["events"] = static_cast<double>(workspace.run().cluster().last_event());
        state.counters["MB"] = Megabytes() - before;
        double worst_ms = 0;
        for (int i = 1; i <= 100; ++i) {
            const auto began = std::chrono::steady_clock::now();
            workspace.run().history().SeekToTime(hours * 36 * (i * 37 % 100) * raft::sim::kSecond);
            const std::chrono::duration<double, std::milli> passed =
                std::chrono::steady_clock::now() - began;
            worst_ms = std::max(worst_ms, passed.count());
        }
        state.counters["worst_ms"] = worst_ms;
    }
}
BENCHMARK(OpenForHours)->Iterations(1)->Unit(benchmark::kSecond);

}  // namespace

}  // namespace app::workspace_bench
