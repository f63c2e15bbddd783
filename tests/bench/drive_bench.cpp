// Benchmarks the reply of `raftarium drive` to a seek from 5 s to 19 s, in a 20 s run at 300
// commands per second. Counters: the reply's events and kilobytes.
#include <benchmark/benchmark.h>

#include <string>
#include <string_view>

#include "app/core/runs/drive.h"

namespace app::drive_bench {

namespace {

void JumpForward(benchmark::State& state) {
    core::JsonDriver drive;
    for (const char* const line :
         {"cluster 5 extended", "run until leader", "load 300/s", "run 10s", "run 10s"}) {
        (void)drive.Answer(line);
    }
    std::size_t bytes = 0;
    std::size_t events = 0;
    for (auto _ : state) {
        state.PauseTiming();
        (void)drive.Answer("goto 5s");
        state.ResumeTiming();
        bytes = 0;
        events = 0;
        drive.PrintAnswer("goto 19s", [&](std::string_view text) {
            bytes += text.size();
            events += text.find("\"kind\"") != std::string_view::npos ? 1 : 0;
        });
    }
    state.counters["events"] = static_cast<double>(events);
    state.counters["kB"] = static_cast<double>(bytes) / 1000;
}
BENCHMARK(JumpForward)->Unit(benchmark::kMillisecond);

}  // namespace

}  // namespace app::drive_bench
