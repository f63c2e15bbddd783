// Benchmarks the search for what a changed rule breaks, on a change that uses its whole budget.
#include <benchmark/benchmark.h>

#include <cstdint>

#include "raft/verify/fuzz/rule_search.h"

namespace {

// The argument is 1 for the complete verdict, and 0 for that on Figure 2 alone.
void SearchHarmlessChange(benchmark::State& state) {
    raft::verify::RuleSearchOptions options;
    options.bugs.Set(raft::Bug::kSendOneEntry, true);
    if (state.range(0) == 0) options.extended_steps_max = 0;
    std::uint64_t step_count = 0;
    for (auto _ : state) {
        raft::verify::RuleSearch search(options);
        search.Finish();
        step_count += search.step_count();
        options.seed += 1;
    }
    state.counters["steps"] =
        benchmark::Counter(static_cast<double>(step_count), benchmark::Counter::kIsRate);
}
BENCHMARK(SearchHarmlessChange)->ArgName("extended")->Arg(0)->Arg(1)->Unit(benchmark::kMillisecond);

}  // namespace
