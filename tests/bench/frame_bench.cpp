// Benchmarks the CPU cost of one frame: advancing time, presenting and building draw lists.
//
// No GPU is used. The budget is 2 ms with 5 servers, and 5 ms with 51 servers and 1000 messages in
// flight. A frame that follows a seek or a step is measured too, early and late in a run.
#include <benchmark/benchmark.h>

#include <array>
#include <cstdint>
#include <string>

#include "app/core/scripts/scenarios.h"
#include "app/core/workspace/workspace.h"
#include "app/shell/frame.h"
#include "imgui.h"
#include "render/state/view_kinds.h"
#include "tests/null_backend.h"

namespace {

// The scripts of the measured clusters.
const char* const kFive = "cluster 5 extended\nrun until leader\nload 50/s\nrun 1s\n";
const char* const kCrowd =
    "cluster 51 extended\nset latency 50ms..70ms\nset election-timeout 2s..3s\n"
    "run until leader\nload 150/s\nrun 1s\n";

void Frames(benchmark::State& state, const char* script, render::views::UiState ui) {
    auto loaded = app::core::LoadScriptText("bench.raft", script);
    if (!loaded.ok()) return state.SkipWithError(loaded.error().english().c_str());
    app::core::Workspace workspace(loaded.value());
    workspace.run().document().FinishScript();
    workspace.run().document().Play();
    const NullBackend screen(1920, 1080);
    ui.picture.selected_target = {raft::course::TargetKind::kServer, 0, 0};
    std::uint64_t messages = 0;
    for (auto _ : state) {
        ImGui::NewFrame();
        app::shell::RunFrame(workspace, ui, {}, {}, 16'667);
        ImGui::Render();
        NullBackend::AcknowledgeTextures();
        messages += workspace.run().cluster().network().size();
    }
    state.counters["in_flight"] =
        static_cast<double>(messages) / static_cast<double>(state.iterations());
}

void FrameWith5Servers(benchmark::State& state) {
    Frames(state, kFive, {});
}

void FrameWith100000Entries(benchmark::State& state) {
    Frames(state, "run until leader\nload 1000/s for 100s\nrun 101s\nload 50/s\nrun 1s\n", {});
}

// Three minutes of Play, after random faults have run for `state.range(0)` minutes.
void FrameOfRandomFaults(benchmark::State& state) {
    std::string script = "seed 10\ncluster 5\nrandom-faults\nrun 5s\n";
    for (std::int64_t minute = 0; minute < state.range(0); ++minute) script += "run 60s\n";
    Frames(state, script.c_str(), {});
}

void FrameWith51ServersAnd1000Messages(benchmark::State& state) {
    Frames(state, kCrowd, {});
}

// All panels are open, with the caption; the argument is the view in the dock, or, from
// std::size(kViewSpecs) on, on the stage.
void WithAllPanels(benchmark::State& state, const char* script) {
    const auto kinds = static_cast<std::int64_t>(std::size(render::views::kViewSpecs));
    render::views::UiState ui;
    const auto view = static_cast<render::views::ViewKind>(state.range(0) % kinds);
    if (state.range(0) < kinds) {
        ui.settings.dock_view = view;
        // The ring cannot be in both panels.
        if (view == render::views::ViewById("ring"))
            ui.settings.stage_view = render::views::ViewById("logs");
    } else {
        ui.settings.stage_view = view;
        ui.settings.dock_view = view == render::views::ViewById("logs")
                                    ? render::views::ViewById("ring")
                                    : render::views::ViewById("logs");
    }
    state.SetLabel(std::string(render::views::RowOf(view).id) +
                   (state.range(0) < kinds ? " in the dock" : " on the stage"));
    Frames(state, script, ui);
}

void FrameWithAllPanelsOf5(benchmark::State& state) {
    WithAllPanels(state, kFive);
}

void FrameWithAllPanelsOf51(benchmark::State& state) {
    WithAllPanels(state, kCrowd);
}

// A frame of a run that has lasted for `state.range(0)` seconds, after the intent that `intent_of`
// returns for the frame's number and that duration.
template <class IntentOf>
void FramesAfter(benchmark::State& state, IntentOf intent_of) {
    app::core::Workspace workspace(app::core::LoadScriptText("bench.raft", kFive).value());
    const raft::Micros duration = state.range(0) * raft::sim::kSecond;
    workspace.run().document().SkipTo(duration);
    const NullBackend screen(1920, 1080);
    render::views::UiState ui;
    const auto draw_frame = [&] {
        ImGui::NewFrame();
        app::shell::RunFrame(workspace, ui, {}, {}, 16'667);
        ImGui::Render();
        NullBackend::AcknowledgeTextures();
    };
    draw_frame();
    int frame = 0;
    for (auto _ : state) {
        workspace.Apply(intent_of(frame++, duration));
        draw_frame();
    }
}

void FrameWhilePaused(benchmark::State& state) {
    FramesAfter(state, [](int, raft::Micros) { return render::views::Pause{}; });
}

void FrameOfPlay(benchmark::State& state) {
    FramesAfter(state, [](int, raft::Micros) { return render::views::Play{}; });
}

void FrameAfterSeek(benchmark::State& state) {
    FramesAfter(state, [](int frame, raft::Micros duration) {
        return render::views::GoToTime{duration / 100 * (frame * 37 % 100)};
    });
}

void FrameAfterStep(benchmark::State& state) {
    FramesAfter(state, [](int, raft::Micros) { return render::views::StepForward{}; });
}

void FrameAfterBack(benchmark::State& state) {
    FramesAfter(state, [](int, raft::Micros) { return render::views::StepBack{}; });
}

// The number of frames is fixed, so that Back does not reach the start.
void EarlyAndLate(benchmark::internal::Benchmark* frames) {
    frames->ArgName("seconds")->Arg(5)->Arg(600)->Iterations(200)->Unit(benchmark::kMicrosecond);
}

}  // namespace

BENCHMARK(FrameWith5Servers)->Unit(benchmark::kMicrosecond);
BENCHMARK(FrameWith100000Entries)->Unit(benchmark::kMicrosecond);
BENCHMARK(FrameOfRandomFaults)
    ->ArgName("minutes")
    ->Arg(0)
    ->Arg(60)
    ->Iterations(10'800)
    ->Unit(benchmark::kMicrosecond);
BENCHMARK(FrameWith51ServersAnd1000Messages)->Unit(benchmark::kMicrosecond);
BENCHMARK(FrameWithAllPanelsOf5)
    ->DenseRange(0, 2 * std::size(render::views::kViewSpecs) - 1)
    ->Unit(benchmark::kMicrosecond);
BENCHMARK(FrameWithAllPanelsOf51)
    ->DenseRange(0, 2 * std::size(render::views::kViewSpecs) - 1)
    ->Unit(benchmark::kMicrosecond);
BENCHMARK(FrameWhilePaused)->Apply(EarlyAndLate);
BENCHMARK(FrameOfPlay)->Apply(EarlyAndLate);
BENCHMARK(FrameAfterSeek)->Apply(EarlyAndLate);
BENCHMARK(FrameAfterStep)->Apply(EarlyAndLate);
BENCHMARK(FrameAfterBack)->Apply(EarlyAndLate);
