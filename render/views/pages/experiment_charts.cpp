// Experiment charts: cumulative distributions, medians with spread, and the timeout trade-off.

#include "render/views/pages/experiment_charts.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <string>
#include <utility>

#include "raft/verify/experiment/experiment_report.h"
#include "render/views/app_state.h"

namespace render::views {

namespace {

namespace verify = raft::verify;
namespace sim = raft::sim;

// ---- Axes ----

struct ChartAxis {
    bool log = false;
    // At least two, ascending; the first and last are the axis limits.
    std::vector<double> ticks{};
    bool cut_short = false;  // The first tick is half the second; its label is omitted.

    // Maps `value` to [0, 1]. On a log axis starting at 0, that tick acts as a tenth of the next.
    [[nodiscard]] float ShareOf(double value) const {
        const double low = ticks[0] > 0 ? ticks[0] : ticks[1] / 10;
        const double share =
            log ? std::log(std::max(value, low) / low) / std::log(ticks.back() / low)
                : value / ticks.back();
        return static_cast<float>(std::min(share, 1.0));
    }
};

// Maps steps 0, 1, 2, 3, 4, ... to 1, 2, 5, 10, 20, ...; negative steps continue below 1.
double RoundNumber(int step) {
    const int rest = (step % 3 + 3) % 3;
    return std::pow(10.0, (step - rest) / 3) * (rest * rest + 1);
}

// Returns an axis with round limits that contains `values`.
ChartAxis AxisAround(const std::vector<double>& values, bool log) {
    double minimum = verify::kTimedOutValue;
    double maximum = 0;
    for (const double value : values) {
        if (value <= 0 || value == verify::kTimedOutValue) continue;
        minimum = std::min(minimum, value);
        maximum = std::max(maximum, value);
    }
    if (maximum == 0) return {false, {0, 1}};
    ChartAxis axis{log};
    if (!log) {
        int step = 0;
        while (RoundNumber(step) * 6 < maximum) step += 1;
        axis.ticks = {0};
        while (axis.ticks.back() < maximum)
            axis.ticks.push_back(axis.ticks.back() + RoundNumber(step));
        return axis;
    }
    const bool zero = std::ranges::count(values, 0.0) > 0;
    const int stride = zero || maximum > 500 * minimum ? 3 : 1;
    int step = -9;
    while (RoundNumber(step + stride) <= minimum) step += stride;
    if (zero) axis.ticks = {0};
    for (; axis.ticks.size() < 2 || axis.ticks.back() < maximum; step += stride)
        axis.ticks.push_back(RoundNumber(step));
    axis.cut_short = !zero && stride > 1 && 5 * axis.ticks[0] <= minimum;
    if (axis.cut_short) axis.ticks[0] *= 5;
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
    if (plan.medians) return {{ChartKind::kMedians}};
    if (experiment.series().size() == plan.configs.size()) return {{ChartKind::kDistribution}};
    std::vector<ChartContent> charts;
    for (std::size_t group = 0; group < plan.configs.size(); ++group)
        charts.push_back({ChartKind::kDistribution, group});
    return charts;
}

class ExperimentChart {
  public:
    ExperimentChart(const Theme& theme, Canvas& canvas, const verify::ExperimentRunner& experiment,
                    Language language, ChartContent content, std::vector<PlottedRun>& plotted)
        : theme_(theme),
          canvas_(canvas),
          experiment_(experiment),
          metric_(experiment.plan().metric),
          language_(language),
          content_(content),
          plotted_(plotted),
          soft_{theme.ink_soft, theme.type.small},
          line_(soft_.size * 1.4F) {
        for (const verify::Series& series : experiment.series()) {
            if (content.group.value_or(series.group) == series.group) series_.push_back(&series);
        }
    }

    void Draw(const Rect& area) {
        area_ = area;
        pen_ = area.min + Vec2{0, line_ / 2};
        const MsgId title = content_.kind == ChartKind::kElections
                                ? _("Unnecessary elections per day")
                                : RowOf(metric_).axis;
        if (content_.kind == ChartKind::kDistribution) {
            DrawDistributions(title.In(language_));
        } else {
            DrawEllipsized(canvas_, pen_, title.In(language_),
                           {theme_.ink, theme_.type.body, FontKind::kSemiBold}, area.width());
            pen_.y += line_;
            DrawColumns();
        }
    }

  private:
    [[nodiscard]] Stroke StrokeOf(std::size_t n) const {
        return {theme_.Term(n).rim, theme_.line * 1.2F};
    }

    // Appends a legend item: a sample of `stroke`, unless its width is 0, and then `text`.
    void AddToLegend(const std::string& text, const Stroke& stroke = {.width = 0}) {
        if (text.empty()) return;
        const float sample = stroke.width > 0 ? line_ : 0;
        const float width = sample + canvas_.MeasureText(text, soft_).x;
        if (pen_.x > area_.min.x && pen_.x + width > area_.max.x)
            pen_ = {area_.min.x, pen_.y + line_};
        if (sample > 0) canvas_.Line(pen_, pen_ + Vec2{sample * 0.8F, 0}, stroke);
        DrawEllipsized(canvas_, pen_ + Vec2{sample, 0}, text,
                       {sample > 0 ? theme_.ink : theme_.ink_soft, soft_.size},
                       area_.width() - sample);
        pen_.x += width + theme_.space.medium;
    }

    // Lays out the plot below the legend and labels the x axis. Returns false if no space is left.
    bool PlacePlot(const std::string& below, float label_lines) {
        plot_ = {{area_.min.x + soft_.size * 3.9F, pen_.y + line_ * 1.2F},
                 area_.max - Vec2{line_, line_ * (1.3F + label_lines)}};
        if (plot_.width() < line_ || plot_.height() < line_) return false;
        DrawEllipsized(canvas_, {area_.center().x, area_.max.y - line_ / 2}, below,
                       {theme_.ink, soft_.size, FontKind::kSemiBold, Align::kCenter},
                       area_.width());
        return true;
    }

    [[nodiscard]] Vec2 At(float right, double up) const {
        return {plot_.min.x + plot_.width() * right,
                plot_.max.y - plot_.height() * static_cast<float>(up)};
    }

    void DrawLevel(double up, const std::string& label) {
        canvas_.Line(At(0, up), At(1, up), {theme_.border, theme_.thin});
        canvas_.Text(At(0, up) - Vec2{theme_.space.small, 0}, label,
                     {soft_.color, soft_.size, soft_.font, Align::kRight});
    }

    // Draws an x axis label unless it would overlap the previous one, which ends at `taken`.
    void DrawLabelBelow(float right, const std::string& label, float row, float& taken) {
        const Vec2 at = At(right, 0) + Vec2{0, line_ * (0.7F + row)};
        const float half = canvas_.MeasureText(label, soft_).x / 2;
        if (at.x - half < taken) return;
        canvas_.Text(at, label, {soft_.color, soft_.size, soft_.font, Align::kCenter});
        taken = at.x + half + theme_.space.tight;
    }

    // ---- Distributions ----

    [[nodiscard]] ChartAxis DistributionAxis() const {
        std::vector<double> values;
        // Compared settings share one axis; the two halves of the paper's figure do not.
        for (const verify::Series& series : experiment_.series()) {
            if (experiment_.plan().paper && std::ranges::count(series_, &series) == 0) continue;
            const auto end = std::ranges::lower_bound(series.runs, verify::kTimedOutValue, {},
                                                      &verify::TrialResult::value);
            if (end != series.runs.begin())
                values.insert(values.end(), {series.runs.front().value, (end - 1)->value});
            if (end != series.runs.end() && RowOf(metric_).is_time)
                values.push_back(static_cast<double>(end->waited));
            if (!series.paper.empty())
                values.push_back(series.paper[series.paper.size() * 9 / 10].time);
        }
        return AxisAround(values, RowOf(metric_).is_time && !experiment_.plan().linear);
    }

    void DrawDistributions(const std::string& title) {
        const Stroke of_paper{theme_.ink_soft.WithAlpha(0.3F), theme_.thick * 1.8F};
        AddToLegend(series_.front()->varied);
        for (std::size_t n = 0; n < series_.size(); ++n) {
            const verify::Series& series = *series_[n];
            std::string label = content_.group
                                    ? verify::ShortValue(series.value)
                                    : GroupLabel(experiment_, series.group).In(language_);
            if (series.runs.front().value == verify::kTimedOutValue)
                label += std::string(" (") + _("timed out").In(language_) + ")";
            AddToLegend(label, StrokeOf(n));
        }
        if (experiment_.plan().paper)
            AddToLegend(_("Raft paper, Figure 16").In(language_), of_paper);
        const std::string group =
            content_.group ? GroupLabel(experiment_, *content_.group).In(language_) : "";
        const std::string& varied = series_.front()->varied;
        if (varied.empty() || !group.starts_with(varied + " ")) AddToLegend(group);
        AddToLegend(_("↑ cumulative percentage of runs").In(language_));
        if (!PlacePlot(title, 1)) return;
        const int step = plot_.height() < 5 * line_ ? 50 : 25;
        for (int percent = 0; percent <= 100; percent += step)
            DrawLevel(percent / 100.0, std::to_string(percent) + "%");
        const ChartAxis axis = DistributionAxis();
        float taken = area_.min.x;
        for (const double tick : axis.ticks) {
            const float right = axis.ShareOf(tick);
            canvas_.Line(At(right, 0), At(right, 1), {theme_.border, theme_.thin});
            if (tick == axis.ticks[0] && axis.cut_short) continue;
            DrawLabelBelow(right, MeasuredText(metric_, tick), 0, taken);
        }
        for (const verify::Series* series : series_) {
            std::vector<Vec2> points;
            for (const auto& [time, share] : series->paper) {
                if (time <= axis.ticks.back()) points.push_back(At(axis.ShareOf(time), share));
            }
            if (points.size() > 1) canvas_.Polyline(points, of_paper);
        }
        for (std::size_t n = 0; n < series_.size(); ++n) DrawCurve(*series_[n], axis, StrokeOf(n));
    }

    void DrawCurve(const verify::Series& series, const ChartAxis& axis, const Stroke& stroke) {
        const auto all = static_cast<double>(series.runs.size());
        const float fine = 2 * theme_.scale;  // Runs closer than this share one point.
        std::vector<Vec2> points{At(axis.ShareOf(series.runs.front().value), 0)};
        if (series.runs.front().value == verify::kTimedOutValue) points = {At(0, 0)};
        for (std::size_t i = 0; i < series.runs.size(); ++i) {
            const verify::TrialResult& run = series.runs[i];
            const bool given_up = run.value == verify::kTimedOutValue;
            const bool last = given_up || i + 1 == series.runs.size();
            // For a run that was cut off, only the time waited is known.
            const double value =
                RowOf(metric_).is_time ? static_cast<double>(run.waited) : run.value;
            Vec2 at = At(axis.ShareOf(value), static_cast<double>(given_up ? i : i + 1) / all);
            at.x = std::max(at.x, points.back().x);
            const Vec2 step = at - points.back();
            if (!last && step.x - step.y < fine) continue;
            if (step.x > fine && -step.y > fine / 2) points.push_back({at.x, points.back().y});
            points.push_back(at);
            plotted_.push_back({at, &series, &run});
            if (last) break;
        }
        canvas_.Polyline(points, stroke);
        canvas_.Disc(points.back(), theme_.thick, stroke.color);
    }

    // ---- A column for each value ----

    // Returns the central value, followed by the 5% and 95% quantiles in a chart of medians.
    [[nodiscard]] std::vector<std::pair<double, const verify::TrialResult*>> MarksOf(
        const verify::Series& series) const {
        if (content_.kind == ChartKind::kMedians) {
            const auto at = [&](double share) {
                return std::pair(series.Quantile(share).value, &series.Quantile(share));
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
        const std::size_t groups = experiment_.plan().configs.size();
        const bool advice = metric_ == verify::Metric::kAdvice;
        for (std::size_t n = 0; n < groups; ++n)
            AddToLegend(GroupLabel(experiment_, n).In(language_), StrokeOf(n));
        if (!advice) AddToLegend(_("medians; bars span the 5th to 95th percentile").In(language_));
        std::vector<std::string> columns;
        std::vector<double> values;
        std::string varied;
        for (const verify::Series* series : series_) {
            if (std::ranges::count(columns, series->value) == 0) columns.push_back(series->value);
            if (varied.find(series->varied) == std::string::npos)
                varied += (varied.empty() ? "" : ", ") + series->varied;
            for (const auto& mark : MarksOf(*series)) values.push_back(mark.first);
        }
        const float pitch = 1 / static_cast<float>(columns.size());
        const bool staggered = std::ranges::any_of(columns, [&](const std::string& value) {
            return canvas_.MeasureText(verify::ShortValue(value), soft_).x >
                   (area_.width() - 6 * line_) * pitch;
        });
        if (!PlacePlot(varied, staggered ? 2 : 1)) return;
        const ChartAxis axis =
            AxisAround(values, (advice || RowOf(metric_).is_time) && !experiment_.plan().linear);
        const auto stride = static_cast<std::size_t>(static_cast<float>(axis.ticks.size()) *
                                                     soft_.size / plot_.height()) +
                            1;
        for (std::size_t i = 0; i < axis.ticks.size(); i += stride)
            DrawLevel(axis.ShareOf(axis.ticks[i]), MeasuredText(metric_, axis.ticks[i]));
        float taken[] = {area_.min.x, area_.min.x};
        for (std::size_t i = 0; i < columns.size(); ++i) {
            const std::size_t row = staggered ? i % 2 : 0;
            DrawLabelBelow((static_cast<float>(i) + 0.5F) * pitch, verify::ShortValue(columns[i]),
                           static_cast<float>(row), taken[row]);
        }
        for (std::size_t group = 0; group < groups; ++group) {
            const float aside =
                0.5F + 0.06F * (2 * static_cast<float>(group) + 1 - static_cast<float>(groups));
            const verify::Series* const advised = advice ? experiment_.Recommended(group) : nullptr;
            std::optional<Vec2> before;
            for (const verify::Series* series : series_) {
                if (series->group != group) continue;
                const auto column =
                    static_cast<float>(std::ranges::find(columns, series->value) - columns.begin());
                const auto at = DrawMarks(*series, (column + aside) * pitch, axis);
                if (at && before)
                    canvas_.Line(*before, *at,
                                 {StrokeOf(group).color.WithAlpha(0.5F), theme_.line});
                if (at && series == advised)
                    canvas_.Arc(*at, 3 * theme_.thick, {}, {theme_.good, theme_.line * 1.5F});
                // Connect the points only if the x values are numbers.
                if (series->value.find_first_of("0123456789") == 0) before = at;
            }
        }
    }

    // Returns the position of the central mark, or nullopt if it is a cut-off run, which is drawn
    // as an arrow at the top.
    std::optional<Vec2> DrawMarks(const verify::Series& series, float right,
                                  const ChartAxis& axis) {
        const Stroke stroke = StrokeOf(series.group);
        const auto marks = MarksOf(series);
        const Vec2 middle = At(right, axis.ShareOf(marks.front().first));
        const float half = theme_.space.tight;
        for (const auto& [value, run] : marks) {
            const Vec2 at = At(right, axis.ShareOf(value));
            const float drop = value == verify::kTimedOutValue ? 2 * half : 0;
            const Vec2 cap[] = {at + Vec2{-half, drop}, at, at + Vec2{half, drop}};
            canvas_.Polyline(cap, stroke);
            if (at != middle) canvas_.Line(middle, at, stroke);
            plotted_.push_back({at, &series, run});
        }
        if (marks.front().first == verify::kTimedOutValue) return std::nullopt;
        canvas_.Disc(middle, half * 1.1F, stroke.color);
        return middle;
    }

    const Theme& theme_;
    Canvas& canvas_;
    const verify::ExperimentRunner& experiment_;
    const verify::Metric metric_;
    const Language language_;
    const ChartContent content_;
    std::vector<PlottedRun>& plotted_;
    const TextStyle soft_;
    const float line_;
    std::vector<const verify::Series*> series_{};
    Rect area_{};
    Rect plot_{};
    Vec2 pen_{};  // The position of the next legend item.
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
    return {theme.ink, theme.type.large, FontKind::kSemiBold};
}

TextStyle ExperimentCaveatStyle(const Theme& theme) {
    return {theme.ink_soft, theme.type.tiny};
}

bool ChartsFitSideBySide(const Theme& theme, float charts, float width) {
    return width >= charts * 350 * theme.scale;
}

}  // namespace

float ExperimentChartsHeight(const UiContext& ui_context,
                             const verify::ExperimentRunner& experiment, Language language,
                             float width) {
    const Theme& theme = ui_context.theme;
    const Rect area{{}, {width, 0}};
    const auto charts = static_cast<float>(ChartsOf(experiment).size());
    return (ChartsFitSideBySide(theme, charts, width) ? 1 : charts) * 300 * theme.scale +
           DrawExperimentNotes(ui_context, nullptr, AdviceOf(experiment), language, area,
                               ExperimentAdviceStyle(theme)) +
           DrawExperimentNotes(ui_context, nullptr, CaveatsOf(experiment), language, area,
                               ExperimentCaveatStyle(theme));
}

std::vector<PlottedRun> DrawExperimentCharts(const UiContext& ui_context, Canvas& canvas,
                                             const verify::ExperimentRunner& experiment,
                                             Language language, Rect area) {
    const Theme& theme = ui_context.theme;
    const float gap = theme.space.medium;
    const float advice = DrawExperimentNotes(ui_context, &canvas, AdviceOf(experiment), language,
                                             area, ExperimentAdviceStyle(theme));
    if (advice > 0) area.min.y += advice + gap;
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
    std::vector<PlottedRun> plotted;
    for (const ChartContent& content : charts) {
        ExperimentChart(theme, canvas, experiment, language, content, plotted)
            .Draw({area.min, area.min + size});
        area.min = area.min + pitch;
    }
    return plotted;
}

}  // namespace render::views
