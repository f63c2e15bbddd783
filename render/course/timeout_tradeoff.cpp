// An interactive chart of the election timeout trade-off: unnecessary elections against downtime.
// In a task, its slider also sets the election timeout of the cluster beside it.

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>
#include <string>
#include <utility>

#include "raft/sim/commands/setup_commands.h"
#include "raft/verify/experiment/timeout_costs.h"
#include "render/course/course.h"

namespace render::views {

namespace {

using raft::verify::TimeoutCosts;

// Choices for the minimum election timeout in milliseconds; the maximum is twice that.
constexpr std::array<raft::Micros, 6> kTimeoutsMs{150, 300, 500, 1000, 2000, 5000};

struct TradeoffState {
    // The cluster's settings, on which the slider's first position and `costs` depend.
    raft::Micros cluster_timeout = 0;
    raft::Micros round_trip = 0;
    std::size_t timeout_index = 0;
    std::array<TimeoutCosts, kTimeoutsMs.size()> costs{};
};

void FollowCluster(TradeoffState& state, const raft::sim::ClusterOptions& options) {
    const raft::Micros timeout = options.node.election_timeout_min;
    const raft::Micros round_trip = options.latency.low + options.latency.high;
    if (timeout == state.cluster_timeout && round_trip == state.round_trip) return;
    if (round_trip != state.round_trip) state.costs = {};
    state.cluster_timeout = timeout;
    state.round_trip = round_trip;
    state.timeout_index = 0;
    while (state.timeout_index + 1 < kTimeoutsMs.size() &&
           kTimeoutsMs[state.timeout_index] * raft::kMillisecond < timeout)
        state.timeout_index += 1;
}

// Restarts the task with the chosen timeout, so that each one is tried from the same state.
void TryTimeout(const View& view, std::size_t step) {
    const Narration::State state = view.app_state.narration.state;
    if (state != Narration::State::kTask && state != Narration::State::kTaskDone) return;
    const raft::Micros timeout = kTimeoutsMs[step] * raft::kMillisecond;
    view.PostIntent(PageRequest{PageRequest::Kind::kRetry});
    view.Do(raft::sim::SetOption{.name = raft::sim::OptionName::kElectionTimeout,
                                 .range = {timeout, 2 * timeout}});
}

// Simulates one frame's share of the runs. Returns false once all are done.
bool SimulateSlice(TradeoffState& state) {
    constexpr std::uint32_t kRuns = 100;
    constexpr std::uint64_t kEventsPerFrame = 100'000;
    auto& costs = state.costs;
    for (std::uint64_t events = 0;;) {
        const auto least_sampled = std::ranges::min_element(costs, {}, &TimeoutCosts::run_count);
        if (least_sampled->run_count == kRuns) return false;
        if (events >= kEventsPerFrame && least_sampled->run_count > 0) return true;
        const raft::Micros timeout =
            kTimeoutsMs[static_cast<std::size_t>(least_sampled - costs.begin())];
        events += least_sampled->AddRun(state.round_trip, timeout * raft::kMillisecond);
    }
}

std::string OneDecimal(float value) {
    const long tenths = std::lround(value * 10);
    if (tenths >= 100 || tenths == 0) return std::to_string((tenths + 5) / 10);
    return std::to_string(tenths / 10) + "." + std::to_string(tenths % 10);
}

constexpr MsgId kElectionsTitle{_("Unnecessary elections per run")};
constexpr MsgId kDowntimeTitle{_("Time without a leader after a crash (s)")};

float TotalElections(const TimeoutCosts& cost) {
    return static_cast<float>(cost.needless_elections);
}

float TotalDowntime(const TimeoutCosts& cost) {
    return static_cast<float>(cost.leaderless_time) / 1e6F;
}

// If a run was cut off with no leader elected, the mean is only a lower bound.
std::string MeanCostText(const TimeoutCosts& cost, float total) {
    return (cost.timed_out_runs > 0 ? "≥ " : "") +
           OneDecimal(total / static_cast<float>(cost.run_count));
}

std::string TimeoutRangeText(const View& view, std::size_t step) {
    return view.translator.Say(_("Election timeout: {least} to {most} ms"),
                               {{"least", std::to_string(kTimeoutsMs[step])},
                                {"most", std::to_string(2 * kTimeoutsMs[step])}});
}

std::string TradeoffConditions(const View& view, const TradeoffState& state) {
    return view.translator.Say(
        _("Round-trip time: {time}\nMean of {n} runs with 2% message loss, in "
          "which the leader crashes after 5 s."),
        {{"time", DurationText(state.round_trip)},
         {"n", std::to_string(state.costs[state.timeout_index].run_count)}});
}

// Draws `title` with the mean of a cost at the chosen timeout, above a bar. The longest bar is that
// of the worst timeout.
void DrawCostBar(const View& view, const Rect& area, const TradeoffState& state, const MsgId& title,
                 float (*total_of)(const TimeoutCosts&), float font_size) {
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    const auto mean = [&](const TimeoutCosts& cost) {
        return total_of(cost) / static_cast<float>(cost.run_count);
    };
    float mean_max = 1;
    for (const TimeoutCosts& cost : state.costs) mean_max = std::max(mean_max, mean(cost));
    const TimeoutCosts& chosen = state.costs[state.timeout_index];
    const std::string value = MeanCostText(chosen, total_of(chosen));
    const TextStyle value_style{theme.text, font_size * 1.4F, FontKind::kSemiBold, Align::kRight};
    const float y = area.min.y + font_size * 0.7F;
    canvas.Text({area.max.x, y}, value, value_style);
    DrawEllipsized(canvas, {area.min.x, y}, view.Say(title),
                   {theme.text, font_size, FontKind::kSemiBold},
                   area.width() - canvas.MeasureText(value, value_style).x);
    Rect bar{{area.min.x, y + font_size * 0.8F}, {area.max.x, y + font_size * 2}};
    canvas.FillRect(bar, 0, theme.text_muted.WithAlpha(0.15F));
    bar.max.x = bar.min.x + bar.width() * mean(chosen) / mean_max;
    canvas.FillRect(bar, 0, theme.accent);
}

// Draws the chosen election timeout above a slider that has a position for each of `kTimeoutsMs`.
void DrawTimeoutSlider(const View& view, const Rect& area, std::size_t& step, float font_size) {
    const auto last_step = static_cast<float>(kTimeoutsMs.size() - 1);
    const Rect track{{area.min.x, area.min.y + font_size * 1.4F}, area.max};
    if (const auto fraction =
            Slider(view, "###wait", track, static_cast<float>(step) / last_step, 1 / last_step)) {
        const auto chosen = static_cast<std::size_t>(std::lround(*fraction * last_step));
        if (std::exchange(step, chosen) != chosen) TryTimeout(view, chosen);
    }
    WindowCanvas(view).Text(
        {area.center().x, area.min.y + font_size * 0.7F}, TimeoutRangeText(view, step),
        {view.theme.accent, font_size * 1.15F, FontKind::kSemiBold, Align::kCenter});
}

}  // namespace

void DrawTimeoutTradeoff(const View& view, const Rect& area) {
    const Theme& theme = view.theme;
    auto& state = view.ViewState<TradeoffState>();
    FollowCluster(state, view.cluster.options());
    if (SimulateSlice(state)) view.ui.needs_another_frame = true;
    BeginPanel("###waiting", area, theme.stage_fill);
    // On a phone, the slider and the bars need all the room that the cluster leaves.
    const bool has_conditions = area.height() > 14.5F * theme.font_size.body;
    const float height = has_conditions ? 14.5F : 10.2F;  // As a multiple of the font size.
    const float magnification = LessonMagnification(view);
    const float half_width = std::min(area.width() * 0.47F, 400 * theme.scale * magnification);
    constexpr float kWidestLine = 19;  // A title and its value, as a multiple of the font size.
    const float font_size =
        std::max(std::min({theme.font_size.title * 1.3F * magnification, area.height() / height,
                           2 * half_width / kWidestLine}),
                 1.0F);
    float y = area.center().y - font_size * height / 2 + font_size / 2;
    const auto next_row = [&](float line_count) {
        const float top = std::exchange(y, y + line_count * font_size);
        return Rect{{area.center().x - half_width, top}, {area.center().x + half_width, y}};
    };
    DrawTimeoutSlider(view, next_row(3.2F), state.timeout_index, font_size);
    // The page has enough to take in at first, so the costs appear with the student's first try.
    if (view.app_state.narration.task_is_untouched && !view.app_state.narration.task_has_actions)
        return EndPanel();
    next_row(0.4F);
    DrawCostBar(view, next_row(3.6F), state, kElectionsTitle, TotalElections, font_size);
    DrawCostBar(view, next_row(3.4F), state, kDowntimeTitle, TotalDowntime, font_size);
    if (has_conditions) {
        DrawWrappedText(view, next_row(3).min, TradeoffConditions(view, state), FontKind::kRegular,
                        font_size * 0.85F, theme.text_muted, 2 * half_width);
    }
    EndPanel();
}

void WriteTimeoutTradeoff(const View& view, HtmlWriter& html) {
    const auto& state = view.ViewState<TradeoffState>();
    if (state.costs.back().run_count == 0) return;  // The chart has not been drawn yet.
    html.Add("p", TradeoffConditions(view, state));
    for (std::size_t step = 0; step < kTimeoutsMs.size(); ++step) {
        const TimeoutCosts& cost = state.costs[step];
        html.Add("h3", TimeoutRangeText(view, step));
        for (const auto& [title, total] : {std::pair{kElectionsTitle, TotalElections(cost)},
                                           std::pair{kDowntimeTitle, TotalDowntime(cost)}}) {
            html.AddItem(view.translator.Say(
                _("{source}: {sentence}"),
                {{"source", view.Say(title)}, {"sentence", MeanCostText(cost, total)}}));
        }
    }
}

}  // namespace render::views
