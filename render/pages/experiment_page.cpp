// The experiments page: charts driven by sliders, where clicking a point opens that run.
//
// The whole page is derived from the line `UiState::experiment_arguments`, which its controls
// rewrite.

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "raft/base/text.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/script/setup_commands.h"
#include "raft/verify/experiment/experiment_report.h"
#include "render/pages/experiment_charts.h"
#include "render/pages/pages.h"
#include "render/panels/panels.h"

namespace render::views {

namespace {

namespace verify = raft::verify;
namespace sim = raft::sim;
using verify::Metric;

// The initial experiment of each tab, in the order of `Metric`.
constexpr const char* kFirstExperiments[] = {
    "failover",
    "split-votes election-timeout 150ms..165ms,150ms..200ms,150ms..300ms",
    "commit-latency loss 0%,10%,30%",
    "read-latency read readindex,lease,follower-lease,validated,snapshot,local medians linear",
    "throughput inflight 1 max-entries 1,2,4,8,16,32 medians",
    "messages servers 3,5,7,9 medians",
    "traffic servers 3,5,7,9 medians",
    "advice loss 1%",
};

// ---- Sliders ----

constexpr unsigned MetricBit(Metric metric) {
    return 1U << static_cast<unsigned>(metric);
}
constexpr unsigned kElectionMetrics = MetricBit(Metric::kFailover) | MetricBit(Metric::kSplitVotes);

struct ParameterSlider {
    // A range has two sliders: its lower end, and the percentage by which the upper end exceeds it.
    enum class Part { kWholeValue, kLow, kSpread };

    const char* parameter_name;
    MsgId label;
    const char* steps;
    Part part = Part::kWholeValue;
    unsigned metric_mask = ~0U;  // Bit mask of the metrics that show this slider.
};

constexpr ParameterSlider kParameterSliders[] = {
    {"like", _("System preset"), ""},
    {"read",
     _("Read mode"),
     "readindex lease follower-lease validated snapshot local",
     {},
     MetricBit(Metric::kReadLatency)},
    {"election-timeout", _("Election timeout"),
     "12ms 25ms 50ms 75ms 100ms 150ms 200ms 300ms 500ms 1s 2s 5s 10s", ParameterSlider::Part::kLow},
    {"election-timeout", _("Random spread"), "0% 1% 2% 3% 5% 10% 20% 33% 50% 75% 100% 150% 200%",
     ParameterSlider::Part::kSpread},
    {"heartbeat", _("Heartbeat interval"), "5ms 10ms 25ms 50ms 75ms 100ms 250ms 500ms 1s"},
    {"latency", _("One-way latency"),
     "100us 200us 500us 1ms 2ms 3ms 5ms 10ms 15ms 20ms 30ms 50ms 100ms",
     ParameterSlider::Part::kLow},
    {"latency", _("Random spread"), "0% 10% 25% 50% 100% 200% 400% 900% 1900%",
     ParameterSlider::Part::kSpread},
    {"loss", _("Message loss"), "0% 0.1% 1% 2% 5% 10% 20% 30% 40%"},
    {"servers", _("Servers"), "1 2 3 4 5 6 7 8 9"},
    {"down", _("Crashed followers"), "0 1 2 3 4"},
    {"logs", _("Log lengths"), "equal unequal", {}, kElectionMetrics},
    {"prevote", _("Pre-vote"), "off on log-only"},
    {"load",
     _("Client writes"),
     "0/s 2/s 10/s 50/s 100/s 500/s 1000/s 2000/s 5000/s",
     {},
     ~kElectionMetrics},
    {"max-entries", _("Batch size (0: no limit)"), "0 1 2 4 8 16 32 64 128", {}, ~kElectionMetrics},
    {"inflight", _("In-flight RPCs (0: no limit)"), "0 1 2 4 8", {}, ~kElectionMetrics},
    {"fsync", _("Disk write time"), "0ms 100us 500us 1ms 2ms 5ms 10ms 20ms 50ms"},
    {"stall", _("Disk stall length"), "0ms 20ms 50ms 100ms 200ms 500ms 1s 2s 5s"},
    {"pause", _("Process pause length"), "0ms 20ms 50ms 100ms 200ms 500ms 1s 2s 5s"},
    {"every", _("Stall or pause every"), "1s 10s 60s 600s 3600s"},
    {"crashes", _("Crashes per month"), "0 1 2 10 30", {}, MetricBit(Metric::kAdvice)},
};

std::vector<std::string> SliderSteps(const ParameterSlider& slider) {
    const std::vector<std::string_view> tokens = raft::SplitWords(slider.steps);
    if (!tokens.empty()) return {tokens.begin(), tokens.end()};
    // Without listed steps, use the command's completions.
    const std::string prefix = std::string(slider.parameter_name) + " ";
    std::vector<std::string> steps{"default"};
    for (const std::string& line : sim::Complete(prefix))
        steps.emplace_back(raft::SplitWords(line).back());
    return steps;
}

// Parses the leading number of `value`, converting durations to microseconds.
double MagnitudeOf(const std::string& value) {
    char* unit = nullptr;
    const double number = std::strtod(value.c_str(), &unit);
    return number * (*unit == 's' ? 1e6 : *unit == 'm' ? 1e3 : 1);
}

sim::Range ParameterRange(const ParameterSlider& slider, const verify::TrialSetup& setup) {
    return sim::ValueOf(setup.options, sim::FindOption(slider.parameter_name)->id).range;
}

// Returns the slider's current value in the notation of its steps.
std::string SliderValue(const ParameterSlider& slider, const verify::ExperimentConfig& config,
                        const verify::TrialSetup& setup) {
    if (slider.part == ParameterSlider::Part::kSpread) {
        const auto [low, high] = ParameterRange(slider, setup);
        return std::to_string(low > 0 ? (100 * (high - low) + low / 2) / low : 0) + "%";
    }
    const std::string_view name = slider.parameter_name;
    if (const auto* const option = sim::FindOption(name))
        return PrintOptionValue(sim::ValueOf(setup.options, option->id));
    if (const verify::ExperimentParam* const parameter = config.Find(name))
        return parameter->values.front();
    if (name == "servers") return std::to_string(setup.server_count);
    if (name == "crashes") return std::to_string(setup.crashes_per_month);
    if (name == "every") return sim::PrintDuration(setup.stall_period);
    return SliderSteps(slider).front();
}

std::size_t NearestStep(const std::vector<std::string>& steps, const std::string& value) {
    const auto distance = [&](const std::string& step) {
        return step == value ? -1 : std::abs(MagnitudeOf(step) - MagnitudeOf(value));
    };
    return static_cast<std::size_t>(std::ranges::min_element(steps, {}, distance) - steps.begin());
}

// Returns the parameter value that results from moving the slider to `step`.
std::string ParameterValueAt(const ParameterSlider& slider, const std::string& step,
                             const verify::TrialSetup& setup) {
    if (slider.part == ParameterSlider::Part::kWholeValue) return step;
    const auto [low, high] = ParameterRange(slider, setup);
    const raft::Micros number = std::llround(MagnitudeOf(step));
    if (slider.part == ParameterSlider::Part::kSpread)
        return sim::PrintRange({low, low + low * number / 100});
    return sim::PrintRange({number, low > 0 ? number * high / low : number + high});
}

// ---- The page ----

struct ExperimentState {
    std::shared_ptr<const verify::ExperimentRunner> experiment{};  // The other fields refer to it.
    verify::TrialSetup setup{};            // For the setting that the sliders change.
    std::size_t selected_series = 0;       // The series whose statistics are shown.
    std::string pending_save_extension{};  // Extension of a file to save once all runs are done.
    bool shows_save_notice = false;        // The current notice is about that file.
};

class ExperimentPage {
  public:
    explicit ExperimentPage(const View& view)
        : view_(view),
          theme_(view.theme),
          state_(view.ViewState<ExperimentState>()),
          row_height_(28 * view.theme.scale) {}

    void Draw(const Rect& area) {
        const Vec2 screen = area.max;
        Follow();
        plan_ = experiment().plan();
        const float gap = theme_.spacing.large;
        const float side_width = 290 * theme_.scale;
        const bool narrow = screen.x < 2.5F * side_width;
        // A narrow page is a single scrolling column.
        BeginPanel("###experiment",
                   {area.min, {narrow ? screen.x : screen.x - side_width, screen.y}},
                   theme_.panel_fill, true);
        BeginColumn();
        DrawTabs();
        const float footer_height = 2 * row_height_ + 2 * gap;
        DrawCharts(NextRow(
            std::max(ExperimentChartsHeight(view_, experiment(), view_.ui.language, width_),
                     narrow ? 0 : screen.y - (cursor_.y + ImGui::GetScrollY()) - footer_height)));
        DrawButtons();
        if (!narrow) {
            EndColumn();
            BeginPanel("###experiment-knobs", {{screen.x - side_width, area.min.y}, screen},
                       theme_.stage_fill, true);
            BeginColumn();
        }
        DrawNumbers();
        for (const ParameterSlider& slider : kParameterSliders) {
            if ((slider.metric_mask & MetricBit(experiment().plan().metric)) != 0)
                DrawSlider(slider);
        }
        EndColumn();
        const bool changed = plan_ != experiment().plan();
        if (changed) view_.ui.experiment_arguments = plan_.Text();
        if (changed || !experiment().done()) view_.ui.needs_another_frame = true;
    }

  private:
    [[nodiscard]] const verify::ExperimentRunner& experiment() const { return *state_.experiment; }

    // Resets the page for a new experiment, and saves a requested file once all runs are done.
    void Follow() {
        if (const auto& current = view_.app_state.analyses.experiment;
            current != state_.experiment) {
            const auto& configs = current->plan().configs;
            state_ = {current, TrialSetupOf(configs.front()),
                      current->series().size() / configs.size() / 2};
        }
        if (state_.pending_save_extension.empty() || !experiment().done()) return;
        const std::string name = experiment().plan().show_paper_curves
                                     ? "figure-16"
                                     : NameOf(experiment().plan().metric);
        const std::string path = name + std::exchange(state_.pending_save_extension, {});
        view_.PostIntent(
            SaveExport{{.options = {.output_path = path}, .experiment = state_.experiment}});
        state_.shows_save_notice = view_.ui.needs_another_frame = true;
    }

    // ---- Column layout ----

    void BeginColumn() {
        cursor_ = FromImgui(ImGui::GetCursorScreenPos()) +
                  Vec2{theme_.spacing.large, theme_.spacing.small};
        left_ = cursor_.x;
        width_ = std::max(ImGui::GetContentRegionAvail().x - 2 * theme_.spacing.large, row_height_);
    }

    void EndColumn() {
        ImGui::SetCursorScreenPos(ToImgui(NextRow(0).min));
        ImGui::Dummy({1, theme_.spacing.tight});
        EndPanel();
    }

    Rect NextRow(float height) {
        if (cursor_.x > left_) cursor_ = {left_, cursor_.y + row_height_ + theme_.spacing.tight};
        cursor_.y += height;
        return {{left_, cursor_.y - height}, {left_ + width_, cursor_.y}};
    }

    // Draws a button after the previous one, wrapping if needed. Returns true when clicked.
    bool NextButton(const MsgId& label, ButtonStyle style = {}) {
        const char* const text = view_.Say(label);
        const float width = ButtonLabelWidth(view_, text) + theme_.spacing.large;
        if (cursor_.x + width > left_ + width_) NextRow(0);
        const Rect box{cursor_, cursor_ + Vec2{width, row_height_}};
        cursor_.x += width + theme_.spacing.tight;
        return TextButton(view_, (std::string("###") + label.english()).c_str(), text, box, style);
    }

    // ---- Sections of the page ----

    void DrawTabs() {
        const verify::ExperimentPlan& shown_plan = experiment().plan();
        if (NextButton(_("Figure 16"), {.is_on = shown_plan.show_paper_curves}))
            plan_ = verify::ParseValidPlan("figure-16");
        for (std::size_t i = 0; i < std::size(kFirstExperiments); ++i) {
            const auto metric = static_cast<Metric>(i);
            if (NextButton(RowOf(metric).name,
                           {.is_on = !shown_plan.show_paper_curves && shown_plan.metric == metric}))
                plan_ = verify::ParseValidPlan(kFirstExperiments[i]);
        }
        NextRow(theme_.spacing.small);
    }

    void DrawCharts(const Rect& area) {
        ImguiCanvas canvas = WindowCanvas(view_);
        const Language language = view_.ui.language;
        const std::vector<PlottedRun> plotted_runs =
            DrawExperimentCharts(view_, canvas, experiment(), language, area);
        const bool clicked = PointerAreaAt("###charts", area);
        if (plotted_runs.empty() || !(clicked || ImGui::IsItemHovered())) return;
        const Vec2 pointer = FromImgui(ImGui::GetMousePos());
        const auto& [position, series, run] = *std::ranges::min_element(
            plotted_runs, {},
            [&](const PlottedRun& plotted_run) { return Distance(plotted_run.position, pointer); });
        if (Distance(position, pointer) > row_height_) return;
        state_.selected_series = static_cast<std::size_t>(series - experiment().series().data());
        canvas.Arc(position, theme_.spacing.small, {}, {theme_.text, theme_.normal_stroke});
        ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
        const std::string lines[] = {SummaryOfRun(experiment().plan().metric, *run).In(language),
                                     view_.Say(_("Click to replay this run"))};
        DrawTooltip({theme_, view_.fonts}, lines);
        if (!clicked) return;
        view_.PostIntent(OpenScenario{.path = "experiment.raft",
                                      .script_text = ScriptOfRun(experiment(), *series, *run),
                                      .is_on_top = true});
    }

    void DrawButtons() {
        NextRow(theme_.spacing.small);
        std::vector<verify::ExperimentConfig>& configs = plan_.configs;
        if (NextButton(_("Pin these settings"), {.enabled = configs.size() < verify::kConfigsMax}))
            configs.push_back(configs.front());
        if (NextButton(_("Unpin"), {.enabled = configs.size() > 1})) configs.pop_back();
        const bool is_advice = plan_.metric == Metric::kAdvice;
        if (!is_advice && NextButton(_("Medians"), {.is_on = plan_.plot_medians}))
            plan_.plot_medians = !plan_.plot_medians;
        if ((is_advice || RowOf(plan_.metric).is_time) &&
            NextButton(_("Log scale"), {.is_on = !plan_.use_linear_axes}))
            plan_.use_linear_axes = !plan_.use_linear_axes;
        if (NextButton(_("More runs"), {.enabled = plan_.run_count < sim::kCountMax}))
            plan_.run_count = std::min(4 * plan_.run_count, sim::kCountMax);
        if (NextButton(_("Save SVG"), {.is_on = state_.pending_save_extension == ".svg"}))
            state_.pending_save_extension = ".svg";
        if (view_.app_state.can_write_pdf &&
            NextButton(_("Save PDF"), {.is_on = state_.pending_save_extension == ".pdf"}))
            state_.pending_save_extension = ".pdf";
        if (NextButton(_("Save CSV"), {.is_on = state_.pending_save_extension == ".csv"}))
            state_.pending_save_extension = ".csv";
        if (NextButton(_("Copy link"))) view_.PostIntent(CopyLink{});

        ImguiCanvas canvas = WindowCanvas(view_);
        const Vec2 at{left_, NextRow(row_height_).center().y};
        if (state_.shows_save_notice)
            return DrawEllipsized(canvas, at, view_.app_state.notice.text.In(view_.ui.language),
                                  {theme_.text, theme_.font_size.small}, width_);
        const TextStyle style{theme_.accent, theme_.font_size.small, FontKind::kMono};
        if (TextLink(view_, "###experiment-line",
                     Ellipsize(canvas, experiment().command_line(), style, width_), at, style)
                .clicked)
            view_.PostIntent(Explain{experiment().command_line()});
    }

    // Draws a row with a name on the left and a value on the right.
    void DrawPair(const MsgId& name, const std::string& value) {
        ImguiCanvas canvas = WindowCanvas(view_);
        const float y = NextRow(row_height_ * 0.7F).center().y;
        const TextStyle style{theme_.text, theme_.font_size.small, FontKind::kSemiBold,
                              Align::kRight};
        canvas.Text({left_ + width_, y}, value, style);
        DrawEllipsized(canvas, {left_, y}, view_.Say(name), {theme_.text_muted, style.size},
                       width_ - canvas.MeasureText(value, style).x - theme_.spacing.tight);
    }

    void DrawNumbers() {
        const verify::Series& series = experiment().series()[state_.selected_series];
        ImguiCanvas canvas = WindowCanvas(view_);
        std::string title =
            series.varied_param.empty()
                ? GroupLabel(experiment(), series.config_index).In(view_.ui.language)
                : series.varied_param + " " + verify::ShortValue(series.varied_value);
        if (title.empty()) title = view_.Say(RowOf(experiment().plan().metric).name);
        DrawEllipsized(canvas, {left_, NextRow(row_height_).center().y}, title,
                       {theme_.text, theme_.font_size.body, FontKind::kSemiBold}, width_);
        // Use a fixed height, or the sliders below would move under the pointer.
        const float statistics_bottom =
            cursor_.y + row_height_ * 0.7F * (experiment().plan().show_paper_curves ? 7 : 6);
        for (const auto& [name, text] : StatisticsOf(experiment(), series)) DrawPair(name, text);
        cursor_.y = statistics_bottom;
        const float y = NextRow(theme_.spacing.medium).center().y;
        canvas.Line({left_, y}, {left_ + width_, y}, {theme_.border, theme_.thin_stroke});
        if (experiment().done()) return;
        canvas.Line({left_, y}, {left_ + width_ * experiment().progress().value_or(0), y},
                    {theme_.accent, theme_.thick_stroke});
    }

    void DrawSlider(const ParameterSlider& slider) {
        const verify::ExperimentConfig& shown_config = experiment().plan().configs.front();
        const std::vector<std::string> steps = SliderSteps(slider);
        const std::string value = SliderValue(slider, shown_config, state_.setup);
        const bool is_varied = shown_config.varied_param() != nullptr &&
                               shown_config.varied_param()->name == slider.parameter_name;
        DrawPair(slider.label, is_varied            ? view_.Say(_("varied"))
                               : value == "default" ? "–"
                                                    : verify::ShortValue(value));
        const Rect row = NextRow(row_height_ * 0.6F);
        const float slider_right = row.max.x - 2 * row_height_;
        const std::string id = std::string("###") + slider.parameter_name +
                               (slider.part == ParameterSlider::Part::kSpread ? "-spread" : "");
        const std::size_t step = NearestStep(steps, value);
        const auto last_step = static_cast<float>(steps.size() - 1);
        if (const auto fraction = Slider(view_, id.c_str(), {row.min, {slider_right, row.max.y}},
                                         static_cast<float>(step) / std::max(last_step, 1.0F),
                                         1 / std::max(last_step, 1.0F))) {
            const auto new_step = static_cast<std::size_t>(std::lround(*fraction * last_step));
            if (new_step != step || is_varied) SetParameter(slider, {steps[new_step]});
        }
        if (!TextLink(view_, (id + "-vary").c_str(), view_.Say(is_varied ? _("Single") : _("Vary")),
                      {slider_right + theme_.spacing.small, row.center().y},
                      {theme_.accent, theme_.font_size.tiny})
                 .clicked)
            return;
        // Vary over all names, or over about five evenly spaced numbers.
        const std::size_t stride =
            sim::BeginsWithDigit(steps.front()) ? std::max<std::size_t>(steps.size() / 4, 1) : 1;
        std::vector<std::string> varied_steps;
        for (std::size_t i = 0; i < steps.size() && !is_varied; i += stride)
            varied_steps.push_back(steps[i]);
        SetParameter(slider, varied_steps);
    }

    // Sets the slider's parameter to `steps`. No steps restores its default.
    void SetParameter(const ParameterSlider& slider, const std::vector<std::string>& steps) {
        verify::ExperimentParam parameter{slider.parameter_name};
        for (const std::string& step : steps) {
            const bool too_many =
                parameter.name == "down" && MagnitudeOf(step) >= state_.setup.server_count;
            if (too_many && parameter.values.empty()) return;
            if (step != "default" && !too_many)
                parameter.values.push_back(ParameterValueAt(slider, step, state_.setup));
        }
        plan_.configs.front().Set(parameter);
    }

    const View& view_;
    const Theme& theme_;
    ExperimentState& state_;
    const float row_height_;
    verify::ExperimentPlan plan_{};  // The plan as modified by this frame's controls.
    Vec2 cursor_{};
    float left_ = 0;
    float width_ = 0;
};

}  // namespace

void DrawExperimentPage(const View& view, const Rect& area) {
    if (view.app_state.analyses.experiment) ExperimentPage(view).Draw(area);
}

}  // namespace render::views
