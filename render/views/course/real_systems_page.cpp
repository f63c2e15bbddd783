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
#include "render/views/actions.h"
#include "render/views/views.h"

namespace render::views {

namespace {

constexpr std::size_t kSimulatedRuns = 200;

struct SimulatedFailovers {
    std::uint8_t profile = 0;
    std::vector<int> times_ms{};  // Sorted; filled over several frames.
};

// Formats milliseconds as seconds: "11.5", or below two seconds "1.35".
std::string SecondsText(int ms) {
    const int parts = ms < 2000 ? 100 : 10;
    const int rounded = (ms * parts + 500) / 1000;
    return std::to_string(rounded / parts) + "." +
           std::to_string(parts + rounded % parts).substr(1);
}

// Writes the page into the current panel from top to bottom.
class SystemPageWriter {
  public:
    explicit SystemPageWriter(const View& view)
        : view_(view),
          theme_(view.theme),
          at_(FromImgui(ImGui::GetCursorScreenPos())),
          width_(ImGui::GetContentRegionAvail().x - theme_.space.medium) {}

    void Page(std::uint8_t profile_index) {
        const raft::sim::Profile& profile = raft::sim::Profiles()[profile_index];
        if (profile_index != 0) {
            Text(ProfileHeading(profile), theme_.ink_soft);
            if (!profile.release_changes.empty()) Text(profile.release_changes, theme_.ink_soft);
            PlayButton(profile);
            Failovers(profile_index);
            Text(_("The results below were observed on the real system. A time without a sample "
                   "size comes from only a few trials, often one."),
                 theme_.ink_soft);
        }
        for (const auto& section : raft::course::SystemsGuide()) Section(section, profile_index);
        if (profile_index != 0) {
            Heading(_("Sources of the simulation's settings"));
            Text(_("The names are Raftarium options. The help command describes each one."),
                 theme_.ink_soft);
            for (const raft::LocalizedText& paragraph : DescribeProfileSources(profile))
                Text(paragraph, theme_.ink);
        }
        ImGui::SetCursorScreenPos(ToImgui(at_));
        ImGui::Dummy({1, theme_.space.huge});
    }

  private:
    void Write(const raft::LocalizedText& phrase, const TextStyle& style, float left, float right) {
        const std::string text = phrase.In(view_.ui.language);
        const float text_width = std::max(width_ - left - right, 4 * style.size);
        DrawWrappedText(view_, at_ + Vec2{left, 0}, text, style.font, style.size, style.color,
                        text_width);
        at_.y +=
            WrappedHeight(view_, text, style.font, style.size, text_width) + theme_.space.small;
    }
    void Text(const raft::LocalizedText& text, Color color) {
        Write(text, {color, theme_.type.body}, 0, 0);
    }
    void Heading(const raft::LocalizedText& text) {
        at_.y += theme_.space.large;
        Write(text, {theme_.ink, theme_.type.large, FontKind::kSemiBold}, 0, 0);
    }

    void Open(const std::string& id) const {
        view_.PostIntent(OpenScenario{id});
        view_.ui.start_open = false;
    }

    void PlayButton(const raft::sim::Profile& profile) {
        const Vec2 size{std::min(width_, 280 * theme_.scale), 36 * theme_.scale};
        const raft::LocalizedText text =
            raft::FormatText(_("Simulate {system}"), {{"system", profile.Release()}});
        if (TextButton(view_, "###start-like", text.In(view_.ui.language), {at_, at_ + size},
                       {.primary = true})) {
            Open(std::string(raft::course::kProfileScenarioPrefix) + profile.name);
        }
        at_.y += size.y + theme_.space.small;
    }

    // Draws the rows of the system `profile_index` (0: all) and of the paper. Skips a section
    // without any.
    void Section(const raft::course::SystemsGuideSection& section, std::uint8_t profile_index) {
        const auto profiles = raft::sim::Profiles();
        const auto about_system = [&](const raft::course::SystemsGuideRow& row) {
            return profile_index == 0 || row.system == profiles[profile_index].Release();
        };
        if (profile_index != 0 && std::ranges::none_of(section.rows, about_system)) return;
        Heading(section.title);
        for (const raft::LocalizedText& paragraph : section.paragraphs)
            Text(paragraph, theme_.ink_soft);
        for (const raft::course::SystemsGuideRow& row : section.rows) {
            const bool is_paper = row.system == profiles[0].title;
            if (is_paper || about_system(row)) Row(row, is_paper);
        }
    }

    void Row(const raft::course::SystemsGuideRow& row, bool is_paper) {
        const float size = theme_.type.body;
        const float link_width = 2.8F * size;
        const Color ink = is_paper ? theme_.ink_soft : theme_.ink;
        ImguiCanvas canvas = WindowCanvas(view_);
        canvas.Line(at_, at_ + Vec2{width_, 0}, {theme_.border, theme_.thin});
        at_.y += theme_.space.small;
        canvas.Text(at_ + Vec2{0, size / 2},
                    is_paper ? view_.Say(_("Raft paper")) : row.system.c_str(),
                    {ink, size, FontKind::kSemiBold});
        ImGui::PushID(row.system.c_str());
        if (!row.scenario.empty() &&
            TextLink(view_, ("###" + row.scenario).c_str(), view_.Say(_("Open")),
                     at_ + Vec2{width_ - link_width, size / 2},
                     {theme_.accent, theme_.type.small, FontKind::kSemiBold})
                .clicked) {
            Open(row.scenario);
        }
        ImGui::PopID();
        const float indent = 9 * size;
        const float name = canvas.MeasureText(row.system, {ink, size, FontKind::kSemiBold}).x;
        const bool narrow = width_ < 33 * size || name > indent - size / 2;
        if (narrow) at_.y += 1.3F * size;
        Write(row.behavior, {ink, size}, narrow ? 0 : indent, narrow ? 0 : link_width + size);
    }

    const std::vector<int>& Simulated(std::uint8_t profile_index) const {
        constexpr int kRunsPerFrame = 20;
        auto& runs = view_.ViewState<SimulatedFailovers>();
        if (runs.profile != profile_index) runs = {profile_index};
        std::vector<int>& times = runs.times_ms;
        for (int i = 0; i < kRunsPerFrame && times.size() < kSimulatedRuns; ++i) {
            const auto ms = static_cast<int>(
                raft::sim::SimulatedFailover(profile_index, times.size() + 1) / raft::kMillisecond);
            times.insert(std::ranges::upper_bound(times, ms), ms);
            view_.ui.wants_frame = true;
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
                              {{"day", measured.day},
                               {"n", measured.trials},
                               {"least", SecondsText(measured.min_ms)},
                               {"most", SecondsText(measured.max_ms)},
                               {"median", SecondsText(measured.median_ms)}}),
             theme_.good);
        const auto inside = std::ranges::upper_bound(times, measured.max_ms) -
                            std::ranges::lower_bound(times, measured.min_ms);
        Text(raft::FormatText(_("Bars: {n} simulated failovers, median {median} s; {inside} fall "
                                "within the band."),
                              {{"n", times.size()},
                               {"median", SecondsText(raft::MedianOfSorted(times))},
                               {"inside", inside}}),
             theme_.accent);
    }

    void Histogram(const std::vector<int>& times, const raft::sim::MeasuredFailover& measured) {
        constexpr int kBars = 40;
        const int longest_ms = std::max(times.back(), measured.max_ms);
        const int step = longest_ms < 5000 ? 1000 : longest_ms < 16'000 ? 2000 : 5000;
        const int end = (longest_ms / step + 1) * step;
        std::array<int, kBars> counts{};
        for (const int ms : times) counts.at(static_cast<std::size_t>(ms * kBars / end)) += 1;
        const float height = 110 * theme_.scale;
        const float baseline = at_.y + height;
        const auto x = [&](int ms) {
            return at_.x + width_ * static_cast<float>(ms) / static_cast<float>(end);
        };
        ImguiCanvas canvas = WindowCanvas(view_);
        const Rect band{{x(measured.min_ms), at_.y}, {x(measured.max_ms), baseline}};
        canvas.FillRect(band, 0, theme_.good_soft);
        canvas.StrokeRect(band, 0, {theme_.good, theme_.thin});
        const float height_per_run = 0.85F * height / static_cast<float>(std::ranges::max(counts));
        for (int bar = 0; bar < kBars; ++bar) {
            const float top =
                baseline -
                height_per_run * static_cast<float>(counts.at(static_cast<std::size_t>(bar)));
            if (top < baseline)
                canvas.FillRect(
                    {{x(bar * end / kBars) + 1, top}, {x((bar + 1) * end / kBars) - 1, baseline}},
                    0, theme_.accent);
        }
        canvas.Line({x(measured.median_ms), at_.y}, {x(measured.median_ms), baseline},
                    {theme_.good, theme_.thick});
        canvas.Line({at_.x, baseline}, {x(end), baseline}, {theme_.ink_soft, theme_.thin});
        for (int ms = 0; ms <= end; ms += step) {
            const Align align = ms == 0 ? Align::kLeft : ms == end ? Align::kRight : Align::kCenter;
            canvas.Text({x(ms), baseline + theme_.type.small}, std::to_string(ms / 1000) + " s",
                        {theme_.ink_soft, theme_.type.small, FontKind::kRegular, align});
        }
        at_.y = baseline + 2.2F * theme_.type.small;
    }

    const View& view_;
    const Theme& theme_;
    Vec2 at_;
    float width_;
};

// Draws a button for each page, wrapping as needed. Returns the bottom y.
float DrawSystemTabs(const View& view, Vec2 corner, float width) {
    const Theme& theme = view.theme;
    const auto profiles = raft::sim::Profiles();
    std::size_t chosen = *view.ui.real_systems_page;
    if (!HasOpenDialog(view.ui)) NavigateColumns(chosen, profiles.size());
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
            canvas.MeasureText(name, {theme.ink, theme.type.body, FontKind::kSemiBold}).x +
            theme.space.huge;
        if (i > 0 && at.x + tab_width > corner.x + width)
            at = {corner.x, at.y + height + theme.space.tight};
        const std::string id = std::string("###") + profiles[i].name;
        if (TextButton(view, id.c_str(), name, {at, at + Vec2{tab_width, height}},
                       {.on = i == chosen}))
            chosen = i;
        at.x += tab_width + theme.space.tight;
    }
    view.ui.real_systems_page = static_cast<std::uint8_t>(chosen);
    return at.y + height;
}

}  // namespace

void DrawRealSystemsPage(const View& view, Vec2 screen) {
    const Theme& theme = view.theme;
    const float width = std::min(screen.x - 2 * theme.space.large, 880 * theme.scale);
    const Vec2 title_position{(screen.x - width) / 2, theme.space.large + theme.type.title * 0.8F};
    ImguiCanvas canvas = WindowCanvas(view);
    canvas.Text(title_position, view.Say(_("Real systems")),
                {theme.ink, theme.type.title * 1.3F, FontKind::kSemiBold});
    const float top = DrawSystemTabs(view, title_position + Vec2{0, theme.space.huge}, width) +
                      theme.space.medium;
    if (top < screen.y && width > 0) {
        // A separate id gives each page its own scroll position.
        const std::string id = "###field-" + std::to_string(*view.ui.real_systems_page);
        BeginPanel(id.c_str(), {{title_position.x, top}, {title_position.x + width, screen.y}},
                   theme.panel, true);
        const int pages =
            int{ImGui::IsKeyPressed(ImGuiKey_PageDown)} - int{ImGui::IsKeyPressed(ImGuiKey_PageUp)};
        if (pages != 0)
            ImGui::SetScrollY(ImGui::GetScrollY() +
                              static_cast<float>(pages) * 0.9F * (screen.y - top));
        SystemPageWriter(view).Page(*view.ui.real_systems_page);
        EndPanel();
    }
    const TextStyle soft{theme.ink_soft, theme.type.body, FontKind::kSemiBold};
    const char* const back = view.Say(_("Back to the course"));
    if (TextLink(view, "###lessons", back,
                 title_position + Vec2{width - canvas.MeasureText(back, soft).x, 0}, soft)
            .clicked) {
        view.ui.real_systems_page.reset();
    }
}

}  // namespace render::views
