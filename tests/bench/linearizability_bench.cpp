// Benchmarks a correct run of 100,000 operations with and without the linearizability checker.
#include <benchmark/benchmark.h>

#include <cstdint>
#include <string>

#include "raft/sim/cluster/simulation.h"
#include "raft/sim/commands/client_commands.h"

namespace linearizability_bench {

namespace {

namespace sim = raft::sim;

// Twenty clients send a put, an increment or a read for one of three keys every 20 ms.
void CorrectRun(benchmark::State& state) {
    constexpr std::uint32_t kClients = 20;
    const bool is_checked = state.range(0) != 0;
    for (auto _ : state) {
        sim::Simulation run({}, 1, {}, 0, false);
        if (!is_checked) run.clients.DisableLinearizabilityCheck();
        run.RunUntil(2 * raft::kSecond);
        for (std::uint32_t i = 0; i < 100'000; ++i) {
            const raft::ClientId client{1 + i % kClients};
            const std::string key = "k" + std::to_string(i / 7 % 3);
            const raft::Operation write =
                i % 3 == 0 ? raft::Operation{raft::Operation::Kind::kPut, key, std::to_string(i), 0}
                           : raft::Operation{raft::Operation::Kind::kIncrement, key, {}, 1};
            const sim::Status status =
                i % 3 == 2 ? run.Do(sim::GetValue{.key = key, .client = client})
                           : run.Do(sim::ClientCommand{
                                 .operation = write, .client = client, .no_session = true});
            if (!status.ok()) state.SkipWithError("a request was refused");
            run.RunUntil(run.now + raft::kMillisecond);
        }
        run.RunUntil(run.now + raft::kSecond);
        const sim::LinearizabilityMonitor& monitor = run.clients.linearizability_monitor();
        if (monitor.search_count() > 0 || monitor.pending_count() > 0)
            state.SkipWithError("the proposed order did not explain every operation");
        state.counters["checker_bytes"] = static_cast<double>(monitor.MemoryBytes());
    }
}
BENCHMARK(CorrectRun)->ArgName("checked")->Arg(0)->Arg(1)->Unit(benchmark::kMillisecond);

}  // namespace

}  // namespace linearizability_bench
