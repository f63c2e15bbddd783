// Benchmarks a frame in which a lesson's scrubber is dragged against one in which the same page
// plays. The counter `ratio` covers all pages of the lesson, and its budget is 1.5.
//
// No GPU is used. With `html`, each frame also writes the web app's page.
#include <benchmark/benchmark.h>

#include <ctime>
#include <string>

#include "app/core/scripts/scenarios.h"
#include "app/core/workspace/open_script.h"
#include "app/core/workspace/workspace.h"
#include "app/shell/frame.h"
#include "imgui.h"
#include "render/state/html_state.h"
#include "tests/null_backend.h"

namespace {

struct FrameCost {
    double cpu_micros = 0;
    double frame_count = 0;

    [[nodiscard]] double mean() const { return cpu_micros / frame_count; }
};

void DragAgainstPlay(benchmark::State& state, const char* lesson_id, bool writes_html) {
    using State = raft::course::Narration::State;
    constexpr int kFramesPerSweep = 30;
    const NullBackend screen(1280, 720);
    FrameCost playing;
    FrameCost dragging;
    for (auto _ : state) {
        app::core::Workspace workspace(app::core::LoadScript(lesson_id).value());
        workspace.Narrate();
        render::views::UiState ui;
        ui.view_state.Of<render::views::HtmlPage>().is_enabled = writes_html;
        // Adds one frame to `cost`. If `fraction` is below 1, the frame begins with a seek.
        const auto draw = [&](FrameCost& cost, float fraction) {
            const std::clock_t start = std::clock();
            if (fraction < 1) workspace.Apply(render::views::ScrubPage{fraction});
            ImGui::NewFrame();
            app::shell::RunFrame(workspace, ui, {}, {}, 16'667);
            ImGui::Render();
            NullBackend::AcknowledgeTextures();
            cost.cpu_micros += static_cast<double>(std::clock() - start) * 1e6 / CLOCKS_PER_SEC;
            cost.frame_count += 1;
        };
        while (workspace.run().narration().state != State::kEnded) {
            workspace.Apply(render::views::PageRequest{});
            if (workspace.run().narration().state != State::kAnimating) continue;
            while (workspace.run().narration().state == State::kAnimating) draw(playing, 1);
            if (workspace.run().lesson().UpdatedScrubber().StateAt({}).track == nullptr) continue;
            for (int i = 1 - kFramesPerSweep; i < kFramesPerSweep; ++i)
                draw(dragging, static_cast<float>(i < 0 ? -i : i) / kFramesPerSweep);
        }
    }
    state.counters["play_us"] = playing.mean();
    state.counters["drag_us"] = dragging.mean();
    state.counters["ratio"] = dragging.mean() / playing.mean();
}

}  // namespace

BENCHMARK_CAPTURE(DragAgainstPlay, election, "lesson-01-leader-election", false);
BENCHMARK_CAPTURE(DragAgainstPlay, log_repair, "lesson-07-log-repair", false);
BENCHMARK_CAPTURE(DragAgainstPlay, figure_8, "lesson-10-figure-8", false);
BENCHMARK_CAPTURE(DragAgainstPlay, snapshots, "lesson-16-snapshots", false);
BENCHMARK_CAPTURE(DragAgainstPlay, election_html, "lesson-01-leader-election", true);
BENCHMARK_CAPTURE(DragAgainstPlay, log_repair_html, "lesson-07-log-repair", true);
