// The experiments screen: charts driven by sliders, where clicking a point opens that run.
//
// The whole screen is derived from the line `UiState::experiment_arguments`, which its controls
// rewrite.

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/base/text.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/script/command_table.h"
#include "raft/verify/experiment/experiment_report.h"
#include "render/state/form.h"
#include "render/tools/experiment_charts.h"
#include "render/tools/tools.h"

namespace render::views {

namespace {

namespace verify = raft::verify;
namespace sim = raft::sim;
using verify::Metric;

// The initial experiment of each metric, in the order of `Metric`.
constexpr const char* kFirstExperiments[] = {
    "failover",
    "split-votes election-timeout 150ms..165ms,150ms..200ms,150ms..300ms",
    "commit-latency loss 0%,10%,30%",
    "read-latency read readindex,lease,follower-lease,validated,snapshot,local medians linear",
    "throughput max-entries 1,2,4,8,16,32 medians",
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
    {"read",
     _("Read mode"),
     "readindex lease follower-lease validated snapshot local",
     {},
     MetricBit(Metric::kReadLatency)},
    {"election-timeout", _("Election timeout"),
     "12ms 25ms 50ms 75ms 100ms 150ms 200ms 300ms 500ms 1s 2s 5s 10s", ParameterSlider::Part::kLow},
    {"election-timeout", _("Timeout spread"), "0% 1% 2% 3% 5% 10% 20% 33% 50% 75% 100% 150% 200%",
     ParameterSlider::Part::kSpread},
    {"heartbeat", _("Heartbeat interval"), "5ms 10ms 25ms 50ms 75ms 100ms 250ms 500ms 1s"},
    {"latency", _("One-way latency"),
     "100us 200us 500us 1ms 2ms 3ms 5ms 10ms 15ms 20ms 30ms 50ms 100ms",
     ParameterSlider::Part::kLow},
    {"latency", _("Latency spread"), "0% 10% 25% 50% 100% 200% 400% 900% 1900%",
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

// The other sliders are folded, unless their parameter is set.
bool IsMainSlider(const ParameterSlider& slider) {
    const std::string_view name = slider.parameter_name;
    return name == "election-timeout" || name == "loss" || name == "servers" ||
           (name == "latency" && slider.part == ParameterSlider::Part::kLow);
}

std::vector<std::string> SliderSteps(const ParameterSlider& slider) {
    const std::vector<std::string_view> tokens = raft::SplitWords(slider.steps);
    return {tokens.begin(), tokens.end()};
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

// Returns all names, or about five evenly spaced numbers.
std::vector<std::string> VariedSteps(const ParameterSlider& slider) {
    const std::vector<std::string> steps = SliderSteps(slider);
    const std::size_t stride =
        sim::BeginsWithDigit(steps.front()) ? std::max<std::size_t>(steps.size() / 4, 1) : 1;
    std::vector<std::string> varied_steps;
    for (std::size_t i = 0; i < steps.size(); i += stride) varied_steps.push_back(steps[i]);
    return varied_steps;
}

// Returns whether the values of `varied` differ in what `slider` sets.
bool Varies(const verify::ExperimentParam* varied, const ParameterSlider& slider) {
    if (varied == nullptr || varied->name != slider.parameter_name) return false;
    if (slider.part == ParameterSlider::Part::kWholeValue) return true;
    const bool has_one_low =
        MagnitudeOf(varied->values.front()) == MagnitudeOf(varied->values.back());
    return has_one_low == (slider.part == ParameterSlider::Part::kSpread);
}

// ---- The screen ----

struct ExperimentState {
    std::shared_ptr<const verify::ExperimentRunner> experiment{};  // The other fields refer to it.
    verify::TrialSetup setup{};            // For the setting that the sliders change.
    std::size_t selected_series = 0;       // The series whose statistics are shown.
    std::string pending_save_extension{};  // Extension of a file to save once all runs are done.
    bool shows_save_notice = false;        // The current notice is about that file.
};

class ExperimentScreen {
  public:
    explicit ExperimentScreen(const View& view)
        : view_(view), theme_(view.theme), state_(view.ViewState<ExperimentState>()) {}

    void Draw(const Rect& area) {
        Follow();
        plan_ = experiment().plan();
        ShowForm(view_, {"experiments", area}, [&](Form& form) { Describe(form); });
        const bool changed = plan_ != experiment().plan();
        if (changed) view_.ui.experiment_arguments = plan_.Text();
        if (changed || !experiment().done()) view_.ui.needs_another_frame = true;
    }

  private:
    [[nodiscard]] const verify::ExperimentRunner& experiment() const { return *state_.experiment; }

    [[nodiscard]] const verify::ExperimentConfig& shown_config() const {
        return experiment().plan().configs.front();
    }

    // Resets the screen for a new experiment, and saves a requested file once all runs are done.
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

    void Describe(Form& form) {
        AddMetrics(form);
        const bool is_stacked = form.is_narrow();
        form.Split({0, 290}, /*scrolls=*/!is_stacked);
        AddCharts(form, is_stacked);
        form.NextPart();
        AddSliders(form);
        AddVariedParameter(form);
        // The number of statistics changes, so sliders below them would move under the pointer.
        AddStatistics(form);
        form.EndSplit();
        form.Footer();
        AddButtons(form);
    }

    void AddMetrics(Form& form) {
        const verify::ExperimentPlan& shown_plan = experiment().plan();
        form.Group(_("Experiment"));
        if (form.Choice(ChoiceKind::kOneOf, _("Figure 16"), shown_plan.show_paper_curves))
            plan_ = verify::ParseValidPlan("figure-16");
        for (std::size_t i = 0; i < std::size(kFirstExperiments); ++i) {
            const auto metric = static_cast<Metric>(i);
            const bool is_shown = !shown_plan.show_paper_curves && shown_plan.metric == metric;
            if (form.Choice(ChoiceKind::kOneOf, RowOf(metric).name, is_shown))
                plan_ = verify::ParseValidPlan(kFirstExperiments[i]);
        }
    }

    // ---- The results ----

    // The charts fill their part, unless the sliders are below them.
    void AddCharts(Form& form, bool is_stacked) {
        const float switches_height = 64 * theme_.scale;
        const float height = std::max(
            ExperimentChartsHeight(view_, experiment(), view_.ui.settings.language, form.room().x),
            is_stacked ? 0 : form.room().y - switches_height);
        if (const std::optional<Rect> area = form.DrawnArea(height)) {
            DrawCharts(*area);
            form.Note(_("Each point is one run. Click a point to replay it."));
        } else {
            for (const raft::LocalizedText& advice : AdviceOf(experiment())) form.Paragraph(advice);
            for (const raft::LocalizedText& caveat : CaveatsOf(experiment())) form.Note(caveat);
        }
        const bool is_advice = plan_.metric == Metric::kAdvice;
        if (!is_advice) form.Switch(_("Medians"), plan_.plot_medians);
        if ((is_advice || RowOf(plan_.metric).is_time) &&
            form.Choice(ChoiceKind::kOnOff, _("Log scale"), !plan_.use_linear_axes))
            plan_.use_linear_axes = !plan_.use_linear_axes;
    }

    void DrawCharts(const Rect& area) {
        ImguiCanvas canvas = WindowCanvas(view_);
        const Language language = view_.ui.settings.language;
        const std::vector<PlottedRun> plotted_runs =
            DrawExperimentCharts(view_, canvas, experiment(), language, area);
        const bool clicked = PointerAreaAt("###charts", area);
        if (plotted_runs.empty() || !(clicked || ImGui::IsItemHovered())) return;
        const Vec2 pointer = FromImgui(ImGui::GetMousePos());
        const auto& [position, series, run] = *std::ranges::min_element(
            plotted_runs, {},
            [&](const PlottedRun& plotted_run) { return Distance(plotted_run.position, pointer); });
        if (Distance(position, pointer) > 28 * theme_.scale) return;
        state_.selected_series = static_cast<std::size_t>(series - experiment().series().data());
        canvas.Arc(position, theme_.spacing.small, {}, {theme_.text, theme_.normal_stroke});
        ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
        const std::string lines[] = {DescribeTrial(experiment().plan().metric, *run).In(language),
                                     view_.Say(_("Click to replay this run"))};
        DrawTooltip({theme_, view_.fonts}, lines);
        if (!clicked) return;
        view_.PostIntent(OpenScenario{.path = "experiment.raft",
                                      .script_text = ScriptOfRun(experiment(), *series, *run),
                                      .is_on_top = true});
    }

    void AddStatistics(Form& form) const {
        const verify::Series& series = experiment().series()[state_.selected_series];
        const FormText title =
            series.varied_param.empty()
                ? FormText(GroupLabel(experiment(), series.config_index))
                : series.varied_param + " " + verify::ShortValue(series.varied_value);
        form.Heading(title.empty() ? RowOf(experiment().plan().metric).name : title);
        std::vector<std::vector<TableCell>> rows;
        for (const auto& [name, text] : StatisticsOf(experiment(), series))
            rows.push_back({{name}, {text}});
        form.Table({}, rows);
        if (!experiment().done()) form.Progress(experiment().progress());
        form.Paragraph(experiment().command_line(), {.is_small = true, .is_code = true});
        if (form.Button(_("Edit the command"), {.is_link = true}))
            view_.PostIntent(Explain{experiment().command_line()});
    }

    // ---- The controls ----

    void AddButtons(Form& form) {
        // The footer grows upward, so that a line above the buttons does not move them.
        if (state_.shows_save_notice)
            form.Paragraph(view_.app_state.notice.text, {.is_small = true, .is_announced = true});
        std::vector<verify::ExperimentConfig>& configs = plan_.configs;
        if (form.Button(_("Pin these settings"),
                        {.is_enabled = configs.size() < verify::kConfigsMax}))
            configs.push_back(configs.front());
        if (form.Button(_("Unpin"), {.is_enabled = configs.size() > 1})) configs.pop_back();
        if (form.Button(_("More runs"), {.is_enabled = plan_.run_count < sim::kCountMax}))
            plan_.run_count = std::min(4 * plan_.run_count, sim::kCountMax);
        const auto add_save_button = [&](const MsgId& label, const char* extension) {
            FormButtonStyle style;
            if (state_.pending_save_extension == extension) style.is_on = true;
            if (form.Button(label, style)) state_.pending_save_extension = extension;
        };
        add_save_button(_("Save SVG"), ".svg");
        if (view_.app_state.can_write_pdf) add_save_button(_("Save PDF"), ".pdf");
        add_save_button(_("Save CSV"), ".csv");
        if (form.Button(_("Copy link"))) view_.PostIntent(CopyLink{});
    }

    [[nodiscard]] bool Applies(const ParameterSlider& slider) const {
        return (slider.metric_mask & MetricBit(experiment().plan().metric)) != 0;
    }

    void AddSliders(Form& form) {
        for (const ParameterSlider& slider : kParameterSliders) {
            if (IsMainSlider(slider)) AddSlider(form, slider);
        }
        const bool shows_all = form.BeginFold({.title = _("All parameters")});
        for (const ParameterSlider& slider : kParameterSliders) {
            const bool is_set = shown_config().Find(slider.parameter_name) != nullptr;
            if (!IsMainSlider(slider) && Applies(slider) && (shows_all || is_set))
                AddSlider(form, slider);
        }
        if (shows_all) form.EndFold();
    }

    void AddSlider(Form& form, const ParameterSlider& slider) {
        const std::vector<std::string> steps = SliderSteps(slider);
        const std::string value = SliderValue(slider, shown_config(), state_.setup);
        const verify::ExperimentParam* const varied = shown_config().varied_param();
        const bool is_varied = varied != nullptr && varied->name == slider.parameter_name;
        const FormText text = is_varied            ? FormText(_("varied"))
                              : value == "default" ? "–"
                                                   : verify::ShortValue(value);
        const std::size_t step = NearestStep(steps, value);
        const std::optional<SliderMove> move =
            form.Slider(slider.label, step, steps.size() - 1, text);
        if (move && (move->step != step || is_varied)) SetParameter(slider, {steps[move->step]});
    }

    void AddVariedParameter(Form& form) {
        if (!form.BeginFold({.title = _("Vary a parameter")})) return;
        const verify::ExperimentParam* const varied = shown_config().varied_param();
        const auto choose = [&](const MsgId& label, bool is_chosen) {
            // Without an id of its own, it would be confused with the slider.
            const ChoiceLook look{.has_own_line = true,
                                  .id = std::string("vary ") + label.english()};
            return form.Choice(ChoiceKind::kOneOf, label, is_chosen, look) && !is_chosen;
        };
        if (choose(_("No parameter"), varied == nullptr)) plan_.configs.front().Set({varied->name});
        for (const ParameterSlider& slider : kParameterSliders) {
            if (Applies(slider) && choose(slider.label, Varies(varied, slider)))
                SetParameter(slider, VariedSteps(slider));
        }
        form.EndFold();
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
    verify::ExperimentPlan plan_{};  // The plan as modified by this frame's controls.
};

}  // namespace

void DrawExperimentScreen(const View& view, const Rect& area) {
    if (view.app_state.analyses.experiment) ExperimentScreen(view).Draw(area);
}

}  // namespace render::views
