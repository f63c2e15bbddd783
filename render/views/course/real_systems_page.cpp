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

    void Page(std::uint8_t position) {
        const raft::sim::Profile& profile = raft::sim::Profiles()[position];
        if (position != 0) {
            Text(ProfileHeading(profile), theme_.ink_soft);
            if (!profile.release_changes.empty()) Text(profile.release_changes, theme_.ink_soft);
            PlayButton(profile);
            Failovers(position);
            Text(_("The results below were observed on the real system. A time without a sample "
                   "size comes from only a few trials, often one."),
                 theme_.ink_soft);
        }
        for (const auto& section : raft::course::SystemsGuide()) Section(section, position);
        if (position != 0) {
            Head(_("Sources of the simulation's settings"));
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
        const float room = std::max(width_ - left - right, 4 * style.size);
        DrawWrappedText(view_, at_ + Vec2{left, 0}, text, style.font, style.size, style.color,
                        room);
        at_.y += WrappedHeight(view_, text, style.font, style.size, room) + theme_.space.small;
    }
    void Text(const raft::LocalizedText& text, Color color) {
        Write(text, {color, theme_.type.body}, 0, 0);
    }
    void Head(const raft::LocalizedText& text) {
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

    // Draws the rows of the system `position` (0: all) and of the paper. Skips a section without
    // any.
    void Section(const raft::course::SystemsGuideSection& section, std::uint8_t position) {
        const auto profiles = raft::sim::Profiles();
        const auto meant = [&](const raft::course::SystemsGuideRow& row) {
            return position == 0 || row.system == profiles[position].Release();
        };
        if (position != 0 && std::ranges::none_of(section.rows, meant)) return;
        Head(section.title);
        for (const raft::LocalizedText& paragraph : section.paragraphs)
            Text(paragraph, theme_.ink_soft);
        for (const raft::course::SystemsGuideRow& row : section.rows) {
            const bool paper = row.system == profiles[0].title;
            if (paper || meant(row)) Row(row, paper);
        }
    }

    void Row(const raft::course::SystemsGuideRow& row, bool paper) {
        const float size = theme_.type.body;
        const float link = 2.8F * size;
        const Color ink = paper ? theme_.ink_soft : theme_.ink;
        ImguiCanvas canvas = WindowCanvas(view_);
        canvas.Line(at_, at_ + Vec2{width_, 0}, {theme_.border, theme_.thin});
        at_.y += theme_.space.small;
        canvas.Text(at_ + Vec2{0, size / 2},
                    paper ? view_.Say(_("Raft paper")) : row.system.c_str(),
                    {ink, size, FontKind::kSemiBold});
        ImGui::PushID(row.system.c_str());
        if (!row.scenario.empty() &&
            TextLink(view_, ("###" + row.scenario).c_str(), view_.Say(_("Open")),
                     at_ + Vec2{width_ - link, size / 2},
                     {theme_.accent, theme_.type.small, FontKind::kSemiBold})
                .clicked) {
            Open(row.scenario);
        }
        ImGui::PopID();
        const float indent = 9 * size;
        const float name = canvas.MeasureText(row.system, {ink, size, FontKind::kSemiBold}).x;
        const bool narrow = width_ < 33 * size || name > indent - size / 2;
        if (narrow) at_.y += 1.3F * size;
        Write(row.behavior, {ink, size}, narrow ? 0 : indent, narrow ? 0 : link + size);
    }

    const std::vector<int>& Simulated(std::uint8_t position) const {
        constexpr int kRunsPerFrame = 20;
        auto& runs = view_.ViewState<SimulatedFailovers>();
        if (runs.profile != position) runs = {position};
        std::vector<int>& times = runs.times_ms;
        for (int i = 0; i < kRunsPerFrame && times.size() < kSimulatedRuns; ++i) {
            const auto ms = static_cast<int>(
                raft::sim::SimulatedFailover(position, times.size() + 1) / raft::kMillisecond);
            times.insert(std::ranges::upper_bound(times, ms), ms);
            view_.ui.wants_frame = true;
        }
        return times;
    }

    void Failovers(std::uint8_t position) {
        const raft::sim::MeasuredFailover& real = raft::sim::Profiles()[position].failover;
        const std::vector<int>& times = Simulated(position);
        Head(_("Failover time: from leader crash to new leader"));
        Histogram(times, real);
        Text(raft::FormatText(_("Band and line: {n} failovers measured on {day}, {least} to {most} "
                                "s, median {median} s."),
                              {{"day", real.day},
                               {"n", real.trials},
                               {"least", SecondsText(real.min_ms)},
                               {"most", SecondsText(real.max_ms)},
                               {"median", SecondsText(real.median_ms)}}),
             theme_.good);
        const auto inside = std::ranges::upper_bound(times, real.max_ms) -
                            std::ranges::lower_bound(times, real.min_ms);
        Text(raft::FormatText(_("Bars: {n} simulated failovers, median {median} s; {inside} fall "
                                "within the band."),
                              {{"n", times.size()},
                               {"median", SecondsText(raft::MedianOfSorted(times))},
                               {"inside", inside}}),
             theme_.accent);
    }

    void Histogram(const std::vector<int>& times, const raft::sim::MeasuredFailover& real) {
        constexpr int kBars = 40;
        const int most = std::max(times.back(), real.max_ms);
        const int step = most < 5000 ? 1000 : most < 16'000 ? 2000 : 5000;
        const int end = (most / step + 1) * step;
        std::array<int, kBars> counts{};
        for (const int ms : times) counts.at(static_cast<std::size_t>(ms * kBars / end)) += 1;
        const float tall = 110 * theme_.scale;
        const float foot = at_.y + tall;
        const auto x = [&](int ms) {
            return at_.x + width_ * static_cast<float>(ms) / static_cast<float>(end);
        };
        ImguiCanvas canvas = WindowCanvas(view_);
        const Rect band{{x(real.min_ms), at_.y}, {x(real.max_ms), foot}};
        canvas.FillRect(band, 0, theme_.good_soft);
        canvas.StrokeRect(band, 0, {theme_.good, theme_.thin});
        const float each = 0.85F * tall / static_cast<float>(std::ranges::max(counts));
        for (int bar = 0; bar < kBars; ++bar) {
            const float top =
                foot - each * static_cast<float>(counts.at(static_cast<std::size_t>(bar)));
            if (top < foot)
                canvas.FillRect(
                    {{x(bar * end / kBars) + 1, top}, {x((bar + 1) * end / kBars) - 1, foot}}, 0,
                    theme_.accent);
        }
        canvas.Line({x(real.median_ms), at_.y}, {x(real.median_ms), foot},
                    {theme_.good, theme_.thick});
        canvas.Line({at_.x, foot}, {x(end), foot}, {theme_.ink_soft, theme_.thin});
        for (int ms = 0; ms <= end; ms += step) {
            const Align align = ms == 0 ? Align::kLeft : ms == end ? Align::kRight : Align::kCenter;
            canvas.Text({x(ms), foot + theme_.type.small}, std::to_string(ms / 1000) + " s",
                        {theme_.ink_soft, theme_.type.small, FontKind::kRegular, align});
        }
        at_.y = foot + 2.2F * theme_.type.small;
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
    const float tall = 32 * theme.scale;
    Vec2 at = corner;
    for (std::size_t i = 0; i < profiles.size(); ++i) {
        // "etcd 3.5"
        const std::string name = i == 0
                                     ? view.Say(_("Overview"))
                                     : profiles[i].title + " " +
                                           profiles[i].name.substr(profiles[i].system().size() + 1);
        const float wide =
            canvas.MeasureText(name, {theme.ink, theme.type.body, FontKind::kSemiBold}).x +
            theme.space.huge;
        if (i > 0 && at.x + wide > corner.x + width)
            at = {corner.x, at.y + tall + theme.space.tight};
        const std::string id = std::string("###") + profiles[i].name;
        if (TextButton(view, id.c_str(), name, {at, at + Vec2{wide, tall}}, {.on = i == chosen}))
            chosen = i;
        at.x += wide + theme.space.tight;
    }
    view.ui.real_systems_page = static_cast<std::uint8_t>(chosen);
    return at.y + tall;
}

}  // namespace

void DrawRealSystemsPage(const View& view, Vec2 screen) {
    const Theme& theme = view.theme;
    const float width = std::min(screen.x - 2 * theme.space.large, 880 * theme.scale);
    const Vec2 head{(screen.x - width) / 2, theme.space.large + theme.type.title * 0.8F};
    ImguiCanvas canvas = WindowCanvas(view);
    canvas.Text(head, view.Say(_("Real systems")),
                {theme.ink, theme.type.title * 1.3F, FontKind::kSemiBold});
    const float top =
        DrawSystemTabs(view, head + Vec2{0, theme.space.huge}, width) + theme.space.medium;
    if (top < screen.y && width > 0) {
        // A separate id gives each page its own scroll position.
        const std::string id = "###field-" + std::to_string(*view.ui.real_systems_page);
        BeginPanel(id.c_str(), {{head.x, top}, {head.x + width, screen.y}}, theme.panel, true);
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
    if (TextLink(view, "###lessons", back, head + Vec2{width - canvas.MeasureText(back, soft).x, 0},
                 soft)
            .clicked) {
        view.ui.real_systems_page.reset();
    }
}

}  // namespace render::views
