// Benchmarks experiments: a thousand elections, and virtual seconds of a fault-free cluster.
#include <benchmark/benchmark.h>

#include <cstdint>

#include "raft/verify/experiment/experiment_runner.h"

namespace {

void ThousandElections(benchmark::State& state) {
    for (auto _ : state)
        raft::verify::ExperimentRunner(raft::verify::ParseValidPlan("failover runs 1000")).Finish();
}
BENCHMARK(ThousandElections)->Unit(benchmark::kMillisecond);

void FaultFreeCluster(benchmark::State& state) {
    const auto plan = raft::verify::ParseValidPlan(
        "advice election-timeout 1s..2s heartbeat 100ms servers 3 loss 1%");
    const auto setup = TrialSetupOf(plan.configs.front());
    std::uint32_t seed = 0;
    raft::Micros crash_free_time = 0;
    for (auto _ : state) crash_free_time += RunTrial(plan.metric, setup, ++seed).crash_free_time;
    state.counters["virtual_seconds"] = benchmark::Counter(
        static_cast<double>(crash_free_time) / raft::kSecond, benchmark::Counter::kIsRate);
}
BENCHMARK(FaultFreeCluster)->Unit(benchmark::kMillisecond);

}  // namespace
