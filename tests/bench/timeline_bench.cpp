// Benchmarks the per-frame CPU cost of building and drawing the timeline.
//
// Seven servers run under load for ten virtual minutes, with occasional crashes. The visible range
// moves every frame, which defeats the cache. The budget is 1 ms for the last 400 ms during
// playback, 2 ms for the whole run, and 1.5 ms to draw 10,000 messages.
#include <benchmark/benchmark.h>

#include <cstdint>
#include <string>

#include "raft/sim/script/script.h"
#include "render/views/panels/timeline_data.h"
#include "render/views/views.h"
#include "tests/null_backend.h"

namespace {

using raft::sim::History;

void Do(History& history, const std::string& line) {
    const auto servers = static_cast<std::uint32_t>(history.cluster().servers().size());
    const auto parsed = raft::sim::ParseLine(line, {servers});
    if (const auto* command = std::get_if<raft::sim::Command>(&*parsed)) {
        (void)history.Do(*command);
    }
    history.ClearEvents();
}

// Simulated once and shared by the benchmarks.
History& TenMinutes() {
    static History history = [] {
        History made;
        for (const char* line : {"cluster 7", "run until leader", "load 200/s"}) Do(made, line);
        for (int minute = 0; minute < 10; ++minute) {
            Do(made, "run 50s");
            const auto leader = made.cluster().leader();
            const std::string server = leader ? raft::PrintServer(*leader) : "S1";
            Do(made, "crash " + server);
            Do(made, "run 10s");
            Do(made, "restart " + server);
        }
        return made;
    }();
    return history;
}

// ---- Building the timeline data ----

void Look(benchmark::State& state, double length, bool with_cone) {
    History& history = TenMinutes();
    render::views::TimelineBuilder maker;
    const auto end = static_cast<double>(history.now());
    const bool whole = length == 0;
    if (whole) length = end;
    const double from = whole ? 0 : end / 2 - length / 2;
    raft::sim::EventId pointed = 0;
    if (with_cone) {
        pointed = history.At(history.CursorAt(history.branch(), history.now() / 2)).last_event();
    }
    std::size_t shapes = 0;
    const auto look = [&](int moved) {
        const double begin = from + length / 1'000 * moved;
        const auto& picture = maker.Build(history, {begin, begin + length}, 1'800, pointed, true);
        shapes = picture.message_lines.size() + picture.marks.size();
    };
    // Warm up: page summaries are built during the first frames.
    for (int i = 0; i < 200; ++i) look(0);
    int moved = 0;
    for (auto _ : state) {
        moved = (moved + 1) % 16;
        look(moved);
    }
    state.counters["shapes"] = static_cast<double>(shapes);
    state.counters["events"] = static_cast<double>(history.cluster().last_event());
}

void TimelineWholeRun(benchmark::State& state) {
    Look(state, 0, false);
}
void TimelineOneSecond(benchmark::State& state) {
    Look(state, 1e6, false);
}
void TimelineTenThousandMessages(benchmark::State& state) {
    Look(state, 4e6, false);
}
void TimelineTenMilliseconds(benchmark::State& state) {
    Look(state, 1e4, false);
}
void TimelineConeInOneSecond(benchmark::State& state) {
    Look(state, 1e6, true);
}
void TimelineConeInWholeRun(benchmark::State& state) {
    Look(state, 0, true);
}

// Follows the end of a run that grows by one frame at a tenth of real time.
void TimelineWhileTimePasses(benchmark::State& state) {
    History history;
    for (const char* line : {"cluster 7", "run until leader", "load 200/s", "run 5s"}) {
        Do(history, line);
    }
    render::views::TimelineBuilder maker;
    for (auto _ : state) {
        state.PauseTiming();
        history.RunUntil(history.now() + 1'667);
        history.ClearEvents();
        state.ResumeTiming();
        const auto now = static_cast<double>(history.now());
        benchmark::DoNotOptimize(
            maker.Build(history, {now - 320'000, now + 80'000}, 1'800, 0, true));
    }
}

// ---- Drawing it ----

// The panel alone, in a window of its own, with the whole run in view and the pointer over its
// lanes.
void Draw(benchmark::State& state, const char* cluster, const char* load, const char* run) {
    History history;
    for (const char* line : {cluster, "run until leader", load, run}) Do(history, line);
    const NullBackend screen(1920, 1080);
    ImGui::GetIO().MousePos = {900, 950};
    render::views::UiState ui;
    const render::Theme theme = render::MakeTheme(render::ThemeKind::kLight, 1.25F);
    render::ApplyStyle(theme);
    const render::UiFonts fonts;
    raft::sim::Story story;
    const render::views::AppState program{.history = history,
                                          .story = story,
                                          .find_event = [](raft::sim::EventId) { return nullptr; }};
    std::vector<render::views::Intent> intents;
    const render::views::View view{{theme, fonts},
                                   history.cluster(),
                                   program,
                                   raft::sim::Translator(ui.language, ui.uses_classroom_names),
                                   ui,
                                   intents};
    render::views::ShowWholeRun(view);
    for (auto _ : state) {
        ImGui::NewFrame();
        ImGui::SetNextWindowPos({0, 0});
        ImGui::SetNextWindowSize({1920, 1080});
        ImGui::Begin("###screen", nullptr, ImGuiWindowFlags_NoDecoration);
        render::views::DrawTimeline(view, {{0, 760}, {1920, 1080}});
        ImGui::End();
        ImGui::Render();
        NullBackend::AcknowledgeTextures();
    }
    state.counters["messages"] = static_cast<double>(history.cluster().delivered_count());
    state.counters["vertices"] = static_cast<double>(ImGui::GetDrawData()->TotalVtxCount);
}

void TimelineWith10000Messages(benchmark::State& state) {
    Draw(state, "cluster 7", "load 200/s", "run 4s");
}
void TimelineWith51Lanes(benchmark::State& state) {
    Draw(state, "cluster 51", "load 20/s", "run 1s");
}

}  // namespace

BENCHMARK(TimelineWhileTimePasses)->Unit(benchmark::kMicrosecond);
BENCHMARK(TimelineTenMilliseconds)->Unit(benchmark::kMicrosecond);
BENCHMARK(TimelineOneSecond)->Unit(benchmark::kMicrosecond);
BENCHMARK(TimelineTenThousandMessages)->Unit(benchmark::kMicrosecond);
BENCHMARK(TimelineWholeRun)->Unit(benchmark::kMicrosecond);
BENCHMARK(TimelineConeInOneSecond)->Unit(benchmark::kMicrosecond);
BENCHMARK(TimelineConeInWholeRun)->Unit(benchmark::kMicrosecond);
BENCHMARK(TimelineWith10000Messages)->Unit(benchmark::kMicrosecond);
BENCHMARK(TimelineWith51Lanes)->Unit(benchmark::kMicrosecond);
