// Benchmarks frames while the risk curve is being computed. The budget is 2 ms with five servers.
//
// One iteration is a whole curve. The counters are the CPU time of its frames.
#include <benchmark/benchmark.h>

#include <algorithm>
#include <ctime>
#include <vector>

#include "app/session/frame.h"
#include "app/session/scenarios.h"
#include "app/session/session.h"
#include "imgui.h"
#include "tests/null_backend.h"

namespace {

void LostStrip(benchmark::State& state, const char* source) {
    app::session::Session session(app::session::LoadScript(source).value());
    session.document().FinishScript();
    const NullBackend screen(1920, 1080);
    const auto picture = [&](render::views::UiState& ui) {
        const std::clock_t before = std::clock();
        ImGui::NewFrame();
        app::session::RunFrame(session, ui, {}, {}, 0);
        ImGui::Render();
        NullBackend::AcknowledgeTextures();
        return 1000.0 * static_cast<double>(std::clock() - before) / CLOCKS_PER_SEC;
    };
    std::vector<double> costs;
    for (auto _ : state) {
        render::views::UiState ui;
        for (int i = 0; i < 3; ++i) picture(ui);
        ui.risk_open = true;
        costs = {picture(ui)};
        while (ui.wants_frame) costs.push_back(picture(ui));
    }
    std::ranges::sort(costs);
    state.counters["pictures"] = static_cast<double>(costs.size());
    state.counters["median_ms"] = costs[costs.size() / 2];
    state.counters["p99_ms"] = costs[costs.size() * 99 / 100];
    state.counters["worst_ms"] = costs.back();
}

BENCHMARK_CAPTURE(LostStrip, count_old_terms, "bug-count-old-terms")->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(LostStrip, TenSeconds, "#do=5s;crash+S1;put+x+1;5s")
    ->Unit(benchmark::kMillisecond);

}  // namespace
