// The Real systems page: an overview, and a page per system with a histogram of
// its failover times.
#include <algorithm>
#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "raft/base/median.h"
#include "raft/course/systems_guide.h"
#include "raft/sim/script/profiles.h"
#include "render/actions/actions.h"
#include "render/course/course.h"

namespace render::views {

namespace {

constexpr std::size_t kSimulatedRuns = 200;

struct SimulatedFailovers {
    std::uint8_t profile_index = 0;
    std::vector<int> times_ms{};  // Sorted; filled over several frames.
};

// Formats milliseconds as seconds: "11.5", or below two seconds "1.35".
std::string SecondsText(int ms) {
    const int units_per_second = ms < 2000 ? 100 : 10;
    const int rounded = (ms * units_per_second + 500) / 1000;
    return std::to_string(rounded / units_per_second) + "." +
           std::to_string(units_per_second + rounded % units_per_second).substr(1);
}

// Writes the page into the current panel from top to bottom.
class SystemPageWriter {
  public:
    explicit SystemPageWriter(const View& view)
        : view_(view),
          theme_(view.theme),
          cursor_(FromImgui(ImGui::GetCursorScreenPos())),
          width_(ImGui::GetContentRegionAvail().x - theme_.spacing.medium) {}

    void WritePage(std::uint8_t profile_index) {
        const raft::sim::Profile& profile = raft::sim::Profiles()[profile_index];
        if (profile_index != 0) {
            Text(ProfileHeading(profile), theme_.text_muted);
            if (!profile.release_differences.empty())
                Text(profile.release_differences, theme_.text_muted);
            PlayButton(profile);
            Failovers(profile_index);
            Text(_("The results below were observed on the real system. A time without a sample "
                   "size comes from only a few trials, often one."),
                 theme_.text_muted);
        }
        for (const auto& section : raft::course::SystemsGuide()) Section(section, profile_index);
        if (profile_index != 0) {
            Heading(_("Sources of the simulation's settings"));
            Text(_("The names are Raftarium options. The help command describes each one."),
                 theme_.text_muted);
            for (const raft::LocalizedText& paragraph : DescribeProfileSources(profile))
                Text(paragraph, theme_.text);
        }
        ImGui::SetCursorScreenPos(ToImgui(cursor_));
        ImGui::Dummy({1, theme_.spacing.huge});
    }

  private:
    void Write(const raft::LocalizedText& phrase, const TextStyle& style, float left_margin,
               float right_margin) {
        const std::string text = phrase.In(view_.ui.language);
        const float text_width = std::max(width_ - left_margin - right_margin, 4 * style.size);
        DrawWrappedText(view_, cursor_ + Vec2{left_margin, 0}, text, style.font, style.size,
                        style.color, text_width);
        cursor_.y +=
            WrappedHeight(view_, text, style.font, style.size, text_width) + theme_.spacing.small;
    }
    void Text(const raft::LocalizedText& text, Color color) {
        Write(text, {color, theme_.font_size.body}, 0, 0);
    }
    void Heading(const raft::LocalizedText& text) {
        cursor_.y += theme_.spacing.large;
        Write(text, {theme_.text, theme_.font_size.large, FontKind::kSemiBold}, 0, 0);
    }

    void Open(const std::string& id) const {
        view_.PostIntent(OpenScenario{id});
        view_.ui.Open(Page::kSession);
    }

    void PlayButton(const raft::sim::Profile& profile) {
        const Vec2 size{std::min(width_, 280 * theme_.scale), 36 * theme_.scale};
        const raft::LocalizedText text =
            raft::FormatText(_("Simulate {system}"), {{"system", profile.Release()}});
        if (TextButton(view_, "###start-like", text.In(view_.ui.language),
                       {cursor_, cursor_ + size}, {.primary = true})) {
            Open(std::string(raft::course::kProfileScenarioPrefix) + profile.name);
        }
        cursor_.y += size.y + theme_.spacing.small;
    }

    // Draws the rows of the system `profile_index` (0: all) and of the paper. Skips a section
    // without any.
    void Section(const raft::course::SystemsGuideSection& section, std::uint8_t profile_index) {
        const auto profiles = raft::sim::Profiles();
        const auto is_about_system = [&](const raft::course::SystemsGuideRow& row) {
            return profile_index == 0 || row.system == profiles[profile_index].Release();
        };
        if (profile_index != 0 && std::ranges::none_of(section.rows, is_about_system)) return;
        Heading(section.title);
        for (const raft::LocalizedText& paragraph : section.paragraphs)
            Text(paragraph, theme_.text_muted);
        for (const raft::course::SystemsGuideRow& row : section.rows) {
            const bool is_paper = row.system == profiles[0].title;
            if (is_paper || is_about_system(row)) Row(row, is_paper);
        }
    }

    void Row(const raft::course::SystemsGuideRow& row, bool is_paper) {
        const float size = theme_.font_size.body;
        const float link_width = 2.8F * size;
        const Color text_color = is_paper ? theme_.text_muted : theme_.text;
        ImguiCanvas canvas = WindowCanvas(view_);
        canvas.Line(cursor_, cursor_ + Vec2{width_, 0}, {theme_.border, theme_.thin_stroke});
        cursor_.y += theme_.spacing.small;
        canvas.Text(cursor_ + Vec2{0, size / 2},
                    is_paper ? view_.Say(_("Raft paper")) : row.system.c_str(),
                    {text_color, size, FontKind::kSemiBold});
        ImGui::PushID(row.system.c_str());
        if (!row.scenario_id.empty() &&
            TextLink(view_, ("###" + row.scenario_id).c_str(), view_.Say(_("Open")),
                     cursor_ + Vec2{width_ - link_width, size / 2},
                     {theme_.accent, theme_.font_size.small, FontKind::kSemiBold})
                .clicked) {
            Open(row.scenario_id);
        }
        ImGui::PopID();
        const float indent = 9 * size;
        const float name_width =
            canvas.MeasureText(row.system, {text_color, size, FontKind::kSemiBold}).x;
        const bool narrow = width_ < 33 * size || name_width > indent - size / 2;
        if (narrow) cursor_.y += 1.3F * size;
        Write(row.behavior, {text_color, size}, narrow ? 0 : indent,
              narrow ? 0 : link_width + size);
    }

    const std::vector<int>& Simulated(std::uint8_t profile_index) const {
        constexpr int kRunsPerFrame = 20;
        auto& runs = view_.ViewState<SimulatedFailovers>();
        if (runs.profile_index != profile_index) runs = {profile_index};
        std::vector<int>& times = runs.times_ms;
        for (int i = 0; i < kRunsPerFrame && times.size() < kSimulatedRuns; ++i) {
            const auto ms = static_cast<int>(
                raft::sim::SimulatedFailover(profile_index, times.size() + 1) / raft::kMillisecond);
            times.insert(std::ranges::upper_bound(times, ms), ms);
            view_.ui.needs_another_frame = true;
        }
        return times;
    }

    void Failovers(std::uint8_t profile_index) {
        const raft::sim::MeasuredFailover& measured = raft::sim::Profiles()[profile_index].failover;
        const std::vector<int>& times = Simulated(profile_index);
        Heading(_("Failover time: from leader crash to new leader"));
        Histogram(times, measured);
        Text(raft::FormatText(_("Band and line: {n} failovers measured on {day}, {least} to {most} "
                                "s, median {median} s."),
                              {{"day", measured.measurement_date},
                               {"n", measured.trial_count},
                               {"least", SecondsText(measured.min_ms)},
                               {"most", SecondsText(measured.max_ms)},
                               {"median", SecondsText(measured.median_ms)}}),
             theme_.success);
        const auto count_in_band = std::ranges::upper_bound(times, measured.max_ms) -
                                   std::ranges::lower_bound(times, measured.min_ms);
        Text(raft::FormatText(_("Bars: {n} simulated failovers, median {median} s; {inside} fall "
                                "within the band."),
                              {{"n", times.size()},
                               {"median", SecondsText(raft::MedianOfSorted(times))},
                               {"inside", count_in_band}}),
             theme_.accent);
    }

    void Histogram(const std::vector<int>& times, const raft::sim::MeasuredFailover& measured) {
        constexpr int kBars = 40;
        const int longest_ms = std::max(times.back(), measured.max_ms);
        const int tick_step_ms = longest_ms < 5000 ? 1000 : longest_ms < 16'000 ? 2000 : 5000;
        const int axis_max_ms = (longest_ms / tick_step_ms + 1) * tick_step_ms;
        std::array<int, kBars> counts{};
        for (const int ms : times)
            counts.at(static_cast<std::size_t>(ms * kBars / axis_max_ms)) += 1;
        const float height = 110 * theme_.scale;
        const float baseline = cursor_.y + height;
        const auto x = [&](int ms) {
            return cursor_.x + width_ * static_cast<float>(ms) / static_cast<float>(axis_max_ms);
        };
        ImguiCanvas canvas = WindowCanvas(view_);
        const Rect band{{x(measured.min_ms), cursor_.y}, {x(measured.max_ms), baseline}};
        canvas.FillRect(band, 0, theme_.success_soft);
        canvas.StrokeRect(band, 0, {theme_.success, theme_.thin_stroke});
        const float height_per_run = 0.85F * height / static_cast<float>(std::ranges::max(counts));
        for (int bar = 0; bar < kBars; ++bar) {
            const float top =
                baseline -
                height_per_run * static_cast<float>(counts.at(static_cast<std::size_t>(bar)));
            if (top < baseline)
                canvas.FillRect({{x(bar * axis_max_ms / kBars) + 1, top},
                                 {x((bar + 1) * axis_max_ms / kBars) - 1, baseline}},
                                0, theme_.accent);
        }
        canvas.Line({x(measured.median_ms), cursor_.y}, {x(measured.median_ms), baseline},
                    {theme_.success, theme_.thick_stroke});
        canvas.Line({cursor_.x, baseline}, {x(axis_max_ms), baseline},
                    {theme_.text_muted, theme_.thin_stroke});
        for (int ms = 0; ms <= axis_max_ms; ms += tick_step_ms) {
            const Align align = ms == 0             ? Align::kLeft
                                : ms == axis_max_ms ? Align::kRight
                                                    : Align::kCenter;
            canvas.Text({x(ms), baseline + theme_.font_size.small},
                        std::to_string(ms / 1000) + " s",
                        {theme_.text_muted, theme_.font_size.small, FontKind::kRegular, align});
        }
        cursor_.y = baseline + 2.2F * theme_.font_size.small;
    }

    const View& view_;
    const Theme& theme_;
    Vec2 cursor_;
    float width_;
};

// Draws a button for each page, wrapping as needed. Returns the bottom y.
float DrawSystemTabs(const View& view, Vec2 corner, float width) {
    const Theme& theme = view.theme;
    const auto profiles = raft::sim::Profiles();
    std::size_t selected_tab = view.ui.real_systems_profile_index;
    if (view.ui.dialogs.empty()) NavigateColumns(selected_tab, profiles.size());
    ImguiCanvas canvas = WindowCanvas(view);
    const float height = 32 * theme.scale;
    Vec2 at = corner;
    for (std::size_t i = 0; i < profiles.size(); ++i) {
        // "etcd 3.5"
        const std::string name = i == 0
                                     ? view.Say(_("Overview"))
                                     : profiles[i].title + " " +
                                           profiles[i].name.substr(profiles[i].system().size() + 1);
        const float tab_width =
            canvas.MeasureText(name, {theme.text, theme.font_size.body, FontKind::kSemiBold}).x +
            theme.spacing.huge;
        if (i > 0 && at.x + tab_width > corner.x + width)
            at = {corner.x, at.y + height + theme.spacing.tight};
        const std::string id = std::string("###") + profiles[i].name;
        if (TextButton(view, id.c_str(), name, {at, at + Vec2{tab_width, height}},
                       {.is_on = i == selected_tab}))
            selected_tab = i;
        at.x += tab_width + theme.spacing.tight;
    }
    view.ui.real_systems_profile_index = static_cast<std::uint8_t>(selected_tab);
    return at.y + height;
}

}  // namespace

void DrawRealSystemsPage(const View& view, Vec2 screen) {
    const Theme& theme = view.theme;
    const float width = std::min(screen.x - 2 * theme.spacing.large, 880 * theme.scale);
    const Vec2 title_position{(screen.x - width) / 2,
                              theme.spacing.large + theme.font_size.title * 0.8F};
    ImguiCanvas canvas = WindowCanvas(view);
    canvas.Text(title_position, view.Say(_("Real systems")),
                {theme.text, theme.font_size.title * 1.3F, FontKind::kSemiBold});
    const float top = DrawSystemTabs(view, title_position + Vec2{0, theme.spacing.huge}, width) +
                      theme.spacing.medium;
    if (top < screen.y && width > 0) {
        // A separate id gives each page its own scroll position.
        const std::string id = "###field-" + std::to_string(view.ui.real_systems_profile_index);
        BeginPanel(id.c_str(), {{title_position.x, top}, {title_position.x + width, screen.y}},
                   theme.panel_fill, true);
        const int scroll_pages =
            int{ImGui::IsKeyPressed(ImGuiKey_PageDown)} - int{ImGui::IsKeyPressed(ImGuiKey_PageUp)};
        if (scroll_pages != 0)
            ImGui::SetScrollY(ImGui::GetScrollY() +
                              static_cast<float>(scroll_pages) * 0.9F * (screen.y - top));
        SystemPageWriter(view).WritePage(view.ui.real_systems_profile_index);
        EndPanel();
    }
    const TextStyle link_style{theme.text_muted, theme.font_size.body, FontKind::kSemiBold};
    const char* const back_label = view.Say(_("Back to the course"));
    if (TextLink(view, "###lessons", back_label,
                 title_position + Vec2{width - canvas.MeasureText(back_label, link_style).x, 0},
                 link_style)
            .clicked) {
        view.ui.Open(Page::kStart);
    }
}

}  // namespace render::views
