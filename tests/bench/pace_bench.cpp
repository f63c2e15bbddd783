// Measures how long a viewer of Play waits, and how steady the picture is meanwhile.
//
// The counters are the result, and the CPU time does not matter. The waits are medians of 20 seeds
// in real seconds on an artificial clock, and the others are the worst case of all seeds.
#include <benchmark/benchmark.h>

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "tests/play_viewer.h"

namespace {

using app::PlayViewer;
using raft::kMillisecond;
using Waits = std::map<std::string, std::vector<double>>;

void WatchSeeds(benchmark::State& state, const char* setup,
                void (*watch)(PlayViewer& viewer, int seed, Waits& waits)) {
    constexpr int kSeedCount = 20;
    Waits waits;
    double freeze = 0;
    double move = 0;
    double headline = 1000;
    for (auto _ : state) {
        for (int seed = 1; seed <= kSeedCount; ++seed) {
            PlayViewer viewer(seed, setup);
            watch(viewer, seed, waits);
            freeze = std::max(freeze, viewer.longest_freeze());
            move = std::max<double>(move, viewer.longest_move());
            headline = std::min(headline, viewer.shortest_headline());
        }
    }
    for (auto& [name, seconds] : waits) {
        std::ranges::sort(seconds);
        state.counters[name] = (seconds[kSeedCount / 2 - 1] + seconds[kSeedCount / 2]) / 2;
    }
    state.counters["longest_freeze"] = freeze;
    state.counters["longest_move_px"] = move;
    state.counters["shortest_headline"] = headline;
}

// The seed also varies where between two heartbeats the user acts.
void PaceOfQuietCluster(benchmark::State& state) {
    WatchSeeds(state, "", [](PlayViewer& viewer, int seed, Waits& waits) {
        waits["election"].push_back(viewer.WatchElection());
        viewer.WatchSimulated((60 + seed * 13 % 50) * kMillisecond);
        waits["write"].push_back(viewer.WatchWrite());
        viewer.WatchSimulated((60 + seed * 7 % 50) * kMillisecond);
        waits["failover"].push_back(viewer.WatchFailover());
    });
}

void PaceUnderLoad(benchmark::State& state) {
    WatchSeeds(state, "run until leader\nload 10/s\nrun 500ms\n",
               [](PlayViewer& viewer, int seed, Waits& waits) {
                   viewer.WatchSimulated((100 + seed * 17 % 100) * kMillisecond);
                   waits["failover"].push_back(viewer.WatchFailover());
               });
}

BENCHMARK(PaceOfQuietCluster)->Iterations(1)->Unit(benchmark::kSecond);
BENCHMARK(PaceUnderLoad)->Iterations(1)->Unit(benchmark::kSecond);

}  // namespace
