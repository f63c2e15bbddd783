// Experiment charts: cumulative distributions, medians with spread, and the timeout trade-off.

#include "render/tools/experiment_charts.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <string>
#include <utility>

#include "raft/verify/experiment/experiment_report.h"
#include "render/state/app_state.h"

namespace render::views {

namespace {

namespace verify = raft::verify;

// ---- Axes ----

struct ChartAxis {
    bool is_logarithmic = false;
    // At least two, ascending; the first and last are the axis limits.
    std::vector<double> ticks{};
    bool hides_first_label = false;  // The first tick is half the second; its label is omitted.

    // Maps `value` to [0, 1]. On a log axis starting at 0, that tick acts as a tenth of the next.
    [[nodiscard]] float FractionOf(double value) const {
        const double low = ticks[0] > 0 ? ticks[0] : ticks[1] / 10;
        const double fraction =
            is_logarithmic ? std::log(std::max(value, low) / low) / std::log(ticks.back() / low)
                           : value / ticks.back();
        return static_cast<float>(std::min(fraction, 1.0));
    }
};

// Maps steps 0, 1, 2, 3, 4, ... to 1, 2, 5, 10, 20, ...; negative steps continue below 1.
double RoundNumber(int step) {
    const int step_in_decade = (step % 3 + 3) % 3;
    return std::pow(10.0, (step - step_in_decade) / 3) * (step_in_decade * step_in_decade + 1);
}

// Returns an axis with round limits that contains `values`.
ChartAxis AxisAround(const std::vector<double>& values, bool is_logarithmic) {
    double minimum = verify::kTimedOutValue;
    double maximum = 0;
    for (const double value : values) {
        if (value <= 0 || value == verify::kTimedOutValue) continue;
        minimum = std::min(minimum, value);
        maximum = std::max(maximum, value);
    }
    if (maximum == 0) return {false, {0, 1}};
    ChartAxis axis{is_logarithmic};
    if (!is_logarithmic) {
        int step = 0;
        while (RoundNumber(step) * 6 < maximum) step += 1;
        axis.ticks = {0};
        while (axis.ticks.back() < maximum)
            axis.ticks.push_back(axis.ticks.back() + RoundNumber(step));
        return axis;
    }
    const bool has_zero = std::ranges::count(values, 0.0) > 0;
    const int stride = has_zero || maximum > 500 * minimum ? 3 : 1;
    int step = -9;
    while (RoundNumber(step + stride) <= minimum) step += stride;
    if (has_zero) axis.ticks = {0};
    for (; axis.ticks.size() < 2 || axis.ticks.back() < maximum; step += stride)
        axis.ticks.push_back(RoundNumber(step));
    axis.hides_first_label = !has_zero && stride > 1 && 5 * axis.ticks[0] <= minimum;
    if (axis.hides_first_label) axis.ticks[0] *= 5;
    return axis;
}

// ---- One chart ----

enum class ChartKind { kDistribution, kMedians, kElections, kDowntime };

struct ChartContent {
    ChartKind kind{};
    std::optional<std::size_t> group{};  // Nullopt for all groups.
};

std::vector<ChartContent> ChartsOf(const verify::ExperimentRunner& experiment) {
    const verify::ExperimentPlan& plan = experiment.plan();
    if (plan.metric == verify::Metric::kAdvice)
        return {{ChartKind::kElections}, {ChartKind::kDowntime}};
    if (plan.plot_medians) return {{ChartKind::kMedians}};
    if (experiment.series().size() == plan.configs.size()) return {{ChartKind::kDistribution}};
    std::vector<ChartContent> charts;
    for (std::size_t group = 0; group < plan.configs.size(); ++group)
        charts.push_back({ChartKind::kDistribution, group});
    return charts;
}

class ExperimentChart {
  public:
    ExperimentChart(const Theme& theme, Canvas& canvas, const verify::ExperimentRunner& experiment,
                    Language language, ChartContent content, std::vector<PlottedRun>& plotted_runs)
        : theme_(theme),
          canvas_(canvas),
          experiment_(experiment),
          metric_(experiment.plan().metric),
          language_(language),
          content_(content),
          plotted_runs_(plotted_runs),
          label_style_{theme.text_muted, theme.font_size.small},
          line_height_(label_style_.size * 1.4F) {
        for (const verify::Series& series : experiment.series()) {
            if (content.group.value_or(series.config_index) == series.config_index)
                series_.push_back(&series);
        }
    }

    void Draw(const Rect& area) {
        area_ = area;
        cursor_ = area.min + Vec2{0, line_height_ / 2};
        const MsgId title = content_.kind == ChartKind::kElections
                                ? _("Unnecessary elections per day")
                                : RowOf(metric_).axis_label;
        if (content_.kind == ChartKind::kDistribution) {
            DrawDistributions(title.In(language_));
        } else {
            DrawEllipsized(canvas_, cursor_, title.In(language_),
                           {theme_.text, theme_.font_size.body, FontKind::kSemiBold}, area.width());
            cursor_.y += line_height_;
            DrawColumns();
        }
    }

  private:
    [[nodiscard]] Stroke StrokeOf(std::size_t n) const {
        return {theme_.Term(n).outline, theme_.normal_stroke * 1.2F};
    }

    // Appends a legend item: a sample of `stroke`, unless its width is 0, and then `text`.
    void AddToLegend(const std::string& text, const Stroke& stroke = {.width = 0}) {
        if (text.empty()) return;
        const float sample_width = stroke.width > 0 ? line_height_ : 0;
        const float width = sample_width + canvas_.MeasureText(text, label_style_).x;
        if (cursor_.x > area_.min.x && cursor_.x + width > area_.max.x)
            cursor_ = {area_.min.x, cursor_.y + line_height_};
        if (sample_width > 0) canvas_.Line(cursor_, cursor_ + Vec2{sample_width * 0.8F, 0}, stroke);
        DrawEllipsized(canvas_, cursor_ + Vec2{sample_width, 0}, text,
                       {sample_width > 0 ? theme_.text : theme_.text_muted, label_style_.size},
                       area_.width() - sample_width);
        cursor_.x += width + theme_.spacing.medium;
    }

    // Lays out the plot below the legend and labels the x axis. Returns false if no space is left.
    bool PlacePlot(const std::string& x_axis_title, float label_lines) {
        plot_area_ = {{area_.min.x + label_style_.size * 3.9F, cursor_.y + line_height_ * 1.2F},
                      area_.max - Vec2{line_height_, line_height_ * (1.3F + label_lines)}};
        if (plot_area_.width() < line_height_ || plot_area_.height() < line_height_) return false;
        DrawEllipsized(canvas_, {area_.center().x, area_.max.y - line_height_ / 2}, x_axis_title,
                       {theme_.text, label_style_.size, FontKind::kSemiBold, Align::kCenter},
                       area_.width());
        return true;
    }

    [[nodiscard]] Vec2 At(float x_fraction, double y_fraction) const {
        return {plot_area_.min.x + plot_area_.width() * x_fraction,
                plot_area_.max.y - plot_area_.height() * static_cast<float>(y_fraction)};
    }

    void DrawLevel(double y_fraction, const std::string& label) {
        canvas_.Line(At(0, y_fraction), At(1, y_fraction), {theme_.border, theme_.thin_stroke});
        canvas_.Text(At(0, y_fraction) - Vec2{theme_.spacing.small, 0}, label,
                     {label_style_.color, label_style_.size, label_style_.font, Align::kRight});
    }

    // Draws an x axis label unless it would overlap the previous one, which ends at
    // `previous_label_end`.
    void DrawLabelBelow(float x_fraction, const std::string& label, float row,
                        float& previous_label_end) {
        const Vec2 at = At(x_fraction, 0) + Vec2{0, line_height_ * (0.7F + row)};
        const float half = canvas_.MeasureText(label, label_style_).x / 2;
        if (at.x - half < previous_label_end) return;
        canvas_.Text(at, label,
                     {label_style_.color, label_style_.size, label_style_.font, Align::kCenter});
        previous_label_end = at.x + half + theme_.spacing.tight;
    }

    // ---- Distributions ----

    [[nodiscard]] ChartAxis DistributionAxis() const {
        std::vector<double> values;
        // Compared settings share one axis; the two halves of the paper's figure do not.
        for (const verify::Series& series : experiment_.series()) {
            if (experiment_.plan().show_paper_curves && std::ranges::count(series_, &series) == 0)
                continue;
            const auto end = std::ranges::lower_bound(series.runs, verify::kTimedOutValue, {},
                                                      &verify::TrialResult::value);
            if (end != series.runs.begin())
                values.insert(values.end(), {series.runs.front().value, (end - 1)->value});
            if (end != series.runs.end() && RowOf(metric_).is_time)
                values.push_back(static_cast<double>(end->wait_time));
            if (!series.paper_curve.empty())
                values.push_back(
                    series.paper_curve[series.paper_curve.size() * 9 / 10].leaderless_time);
        }
        return AxisAround(values, RowOf(metric_).is_time && !experiment_.plan().use_linear_axes);
    }

    void DrawDistributions(const std::string& title) {
        const Stroke paper_stroke{theme_.link_color, theme_.thick_stroke * 1.8F};
        AddToLegend(series_.front()->varied_param);
        for (std::size_t n = 0; n < series_.size(); ++n) {
            const verify::Series& series = *series_[n];
            std::string label = content_.group
                                    ? verify::ShortValue(series.varied_value)
                                    : GroupLabel(experiment_, series.config_index).In(language_);
            if (series.runs.front().value == verify::kTimedOutValue)
                label += std::string(" (") + _("timed out").In(language_) + ")";
            AddToLegend(label, StrokeOf(n));
        }
        if (experiment_.plan().show_paper_curves)
            AddToLegend(_("Raft paper, Figure 16").In(language_), paper_stroke);
        const std::string group =
            content_.group ? GroupLabel(experiment_, *content_.group).In(language_) : "";
        const std::string& varied_parameter = series_.front()->varied_param;
        if (varied_parameter.empty() || !group.starts_with(varied_parameter + " "))
            AddToLegend(group);
        AddToLegend(_("↑ cumulative percentage of runs").In(language_));
        if (!PlacePlot(title, 1)) return;
        const int step = plot_area_.height() < 5 * line_height_ ? 50 : 25;
        for (int percent = 0; percent <= 100; percent += step)
            DrawLevel(percent / 100.0, std::to_string(percent) + "%");
        const ChartAxis axis = DistributionAxis();
        float previous_label_end = area_.min.x;
        for (const double tick : axis.ticks) {
            const float x_fraction = axis.FractionOf(tick);
            canvas_.Line(At(x_fraction, 0), At(x_fraction, 1), {theme_.border, theme_.thin_stroke});
            if (tick == axis.ticks[0] && axis.hides_first_label) continue;
            DrawLabelBelow(x_fraction, MeasuredText(metric_, tick), 0, previous_label_end);
        }
        for (const verify::Series* series : series_) {
            std::vector<Vec2> points;
            for (const auto& [leaderless_time, fraction] : series->paper_curve) {
                if (leaderless_time <= axis.ticks.back())
                    points.push_back(At(axis.FractionOf(leaderless_time), fraction));
            }
            if (points.size() > 1) canvas_.Polyline(points, paper_stroke);
        }
        for (std::size_t n = 0; n < series_.size(); ++n) DrawCurve(*series_[n], axis, StrokeOf(n));
    }

    void DrawCurve(const verify::Series& series, const ChartAxis& axis, const Stroke& stroke) {
        const auto run_count = static_cast<double>(series.runs.size());
        const float merge_distance = 2 * theme_.scale;  // Runs closer than this share one point.
        std::vector<Vec2> points{At(axis.FractionOf(series.runs.front().value), 0)};
        if (series.runs.front().value == verify::kTimedOutValue) points = {At(0, 0)};
        for (std::size_t i = 0; i < series.runs.size(); ++i) {
            const verify::TrialResult& run = series.runs[i];
            const bool timed_out = run.value == verify::kTimedOutValue;
            const bool is_last = timed_out || i + 1 == series.runs.size();
            // For a run that was cut off, only the time waited is known.
            const double value =
                RowOf(metric_).is_time ? static_cast<double>(run.wait_time) : run.value;
            Vec2 at =
                At(axis.FractionOf(value), static_cast<double>(timed_out ? i : i + 1) / run_count);
            at.x = std::max(at.x, points.back().x);
            const Vec2 step = at - points.back();
            if (!is_last && step.x - step.y < merge_distance) continue;
            if (step.x > merge_distance && -step.y > merge_distance / 2)
                points.push_back({at.x, points.back().y});
            points.push_back(at);
            plotted_runs_.push_back({at, &series, &run});
            if (is_last) break;
        }
        canvas_.Polyline(points, stroke);
        canvas_.Disc(points.back(), theme_.thick_stroke, stroke.color);
    }

    // ---- A column for each value ----

    // Returns the central value, followed by the 5% and 95% quantiles in a chart of medians.
    [[nodiscard]] std::vector<std::pair<double, const verify::TrialResult*>> MarksOf(
        const verify::Series& series) const {
        if (content_.kind == ChartKind::kMedians) {
            const auto at = [&](double fraction) {
                return std::pair(series.Quantile(fraction).value, &series.Quantile(fraction));
            };
            // A click on the median opens the lower of the two middle runs.
            return {{series.Median(), &series.Quantile(0.5)}, at(0.05), at(0.95)};
        }
        const verify::AvailabilityForecast forecast = ForecastOf(series);
        return {{content_.kind == ChartKind::kElections ? forecast.elections_per_day
                                                        : forecast.leaderless_seconds_per_month,
                 &WorstRun(metric_, series)}};
    }

    void DrawColumns() {
        const std::size_t group_count = experiment_.plan().configs.size();
        const bool is_advice = metric_ == verify::Metric::kAdvice;
        for (std::size_t n = 0; n < group_count; ++n)
            AddToLegend(GroupLabel(experiment_, n).In(language_), StrokeOf(n));
        if (!is_advice)
            AddToLegend(_("medians; bars span the 5th to 95th percentile").In(language_));
        std::vector<std::string> columns;
        std::vector<double> values;
        std::string varied_parameters;
        for (const verify::Series* series : series_) {
            if (std::ranges::count(columns, series->varied_value) == 0)
                columns.push_back(series->varied_value);
            if (varied_parameters.find(series->varied_param) == std::string::npos)
                varied_parameters += (varied_parameters.empty() ? "" : ", ") + series->varied_param;
            for (const auto& mark : MarksOf(*series)) values.push_back(mark.first);
        }
        const float pitch = 1 / static_cast<float>(columns.size());
        const bool staggered = std::ranges::any_of(columns, [&](const std::string& value) {
            return canvas_.MeasureText(verify::ShortValue(value), label_style_).x >
                   (area_.width() - 6 * line_height_) * pitch;
        });
        if (!PlacePlot(varied_parameters, staggered ? 2 : 1)) return;
        const ChartAxis axis = AxisAround(
            values, (is_advice || RowOf(metric_).is_time) && !experiment_.plan().use_linear_axes);
        const auto stride = static_cast<std::size_t>(static_cast<float>(axis.ticks.size()) *
                                                     label_style_.size / plot_area_.height()) +
                            1;
        for (std::size_t i = 0; i < axis.ticks.size(); i += stride)
            DrawLevel(axis.FractionOf(axis.ticks[i]), MeasuredText(metric_, axis.ticks[i]));
        float previous_label_end[] = {area_.min.x, area_.min.x};
        for (std::size_t i = 0; i < columns.size(); ++i) {
            const std::size_t row = staggered ? i % 2 : 0;
            DrawLabelBelow((static_cast<float>(i) + 0.5F) * pitch, verify::ShortValue(columns[i]),
                           static_cast<float>(row), previous_label_end[row]);
        }
        for (std::size_t group = 0; group < group_count; ++group) {
            const float column_offset = 0.5F + 0.06F * (2 * static_cast<float>(group) + 1 -
                                                        static_cast<float>(group_count));
            const verify::Series* const recommended_series =
                is_advice ? experiment_.Recommended(group) : nullptr;
            std::optional<Vec2> previous_point;
            for (const verify::Series* series : series_) {
                if (series->config_index != group) continue;
                const auto column = static_cast<float>(
                    std::ranges::find(columns, series->varied_value) - columns.begin());
                const auto at = DrawMarks(*series, (column + column_offset) * pitch, axis);
                if (at && previous_point)
                    canvas_.Line(*previous_point, *at, {StrokeOf(group).color, theme_.thin_stroke});
                if (at && series == recommended_series)
                    canvas_.Arc(*at, 3 * theme_.thick_stroke, {},
                                {theme_.success, theme_.normal_stroke * 1.5F});
                // Connect the points only if the x values are numbers.
                if (series->varied_value.find_first_of("0123456789") == 0) previous_point = at;
            }
        }
    }

    // Returns the position of the central mark, or nullopt if it is a cut-off run, which is drawn
    // as an arrow at the top.
    std::optional<Vec2> DrawMarks(const verify::Series& series, float x_fraction,
                                  const ChartAxis& axis) {
        const Stroke stroke = StrokeOf(series.config_index);
        const auto marks = MarksOf(series);
        const Vec2 middle = At(x_fraction, axis.FractionOf(marks.front().first));
        const float half_width = theme_.spacing.tight;
        for (const auto& [value, run] : marks) {
            const Vec2 at = At(x_fraction, axis.FractionOf(value));
            const float arrow_height = value == verify::kTimedOutValue ? 2 * half_width : 0;
            const Vec2 cap[] = {at + Vec2{-half_width, arrow_height}, at,
                                at + Vec2{half_width, arrow_height}};
            canvas_.Polyline(cap, stroke);
            if (at != middle) canvas_.Line(middle, at, stroke);
            plotted_runs_.push_back({at, &series, run});
        }
        if (marks.front().first == verify::kTimedOutValue) return std::nullopt;
        canvas_.Disc(middle, half_width * 1.1F, stroke.color);
        return middle;
    }

    const Theme& theme_;
    Canvas& canvas_;
    const verify::ExperimentRunner& experiment_;
    const verify::Metric metric_;
    const Language language_;
    const ChartContent content_;
    std::vector<PlottedRun>& plotted_runs_;
    const TextStyle label_style_;
    const float line_height_;
    std::vector<const verify::Series*> series_{};
    Rect area_{};
    Rect plot_area_{};
    Vec2 cursor_{};  // The position of the next legend item.
};

// ---- All charts, with advice and caveats ----

// Draws `texts` from the top of `area` and returns their height. Only measures if `canvas` is null.
float DrawExperimentNotes(const UiContext& ui_context, Canvas* canvas,
                          const std::vector<raft::LocalizedText>& texts, Language language,
                          const Rect& area, const TextStyle& style) {
    float height = 0;
    for (const raft::LocalizedText& phrase : texts) {
        const std::string text = phrase.In(language);
        for (const std::string_view line :
             WrapLines(FontOf(ui_context.fonts, style.font), style.size, text, area.width())) {
            if (canvas != nullptr)
                canvas->Text(area.min + Vec2{0, height + style.size * 0.65F}, line, style);
            height += style.size * 1.3F;
        }
    }
    return height;
}

TextStyle ExperimentAdviceStyle(const Theme& theme) {
    return {theme.text, theme.font_size.large, FontKind::kSemiBold};
}

TextStyle ExperimentCaveatStyle(const Theme& theme) {
    return {theme.text_muted, theme.font_size.tiny};
}

bool ChartsFitSideBySide(const Theme& theme, float chart_count, float width) {
    return width >= chart_count * 350 * theme.scale;
}

}  // namespace

float ExperimentChartsHeight(const UiContext& ui_context,
                             const verify::ExperimentRunner& experiment, Language language,
                             float width) {
    const Theme& theme = ui_context.theme;
    const Rect area{{}, {width, 0}};
    const auto chart_count = static_cast<float>(ChartsOf(experiment).size());
    return (ChartsFitSideBySide(theme, chart_count, width) ? 1 : chart_count) * 300 * theme.scale +
           DrawExperimentNotes(ui_context, nullptr, AdviceOf(experiment), language, area,
                               ExperimentAdviceStyle(theme)) +
           DrawExperimentNotes(ui_context, nullptr, CaveatsOf(experiment), language, area,
                               ExperimentCaveatStyle(theme));
}

std::vector<PlottedRun> DrawExperimentCharts(const UiContext& ui_context, Canvas& canvas,
                                             const verify::ExperimentRunner& experiment,
                                             Language language, Rect area) {
    const Theme& theme = ui_context.theme;
    const float gap = theme.spacing.medium;
    const float advice_height = DrawExperimentNotes(ui_context, &canvas, AdviceOf(experiment),
                                                    language, area, ExperimentAdviceStyle(theme));
    if (advice_height > 0) area.min.y += advice_height + gap;
    const std::vector<raft::LocalizedText> caveats = CaveatsOf(experiment);
    area.max.y -= DrawExperimentNotes(ui_context, nullptr, caveats, language, area,
                                      ExperimentCaveatStyle(theme));
    DrawExperimentNotes(ui_context, &canvas, caveats, language,
                        {{area.min.x, area.max.y}, area.max}, ExperimentCaveatStyle(theme));

    const std::vector<ChartContent> charts = ChartsOf(experiment);
    const auto count = static_cast<float>(charts.size());
    const bool side_by_side = ChartsFitSideBySide(theme, count, area.width());
    const Vec2 pitch =
        side_by_side ? Vec2{(area.width() + gap) / count, 0} : Vec2{0, area.height() / count};
    const Vec2 size =
        side_by_side ? Vec2{pitch.x - gap, area.height() - gap} : Vec2{area.width(), pitch.y - gap};
    std::vector<PlottedRun> plotted_runs;
    for (const ChartContent& content : charts) {
        ExperimentChart(theme, canvas, experiment, language, content, plotted_runs)
            .Draw({area.min, area.min + size});
        area.min = area.min + pitch;
    }
    return plotted_runs;
}

}  // namespace render::views
