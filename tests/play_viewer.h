// Watches Play in the sandbox at 1280x720, on an artificial clock of 60 frames a second, and
// measures what a viewer sees. The tests set limits on these measurements, and
// tests/bench/pace_bench.cpp prints them.
#pragma once

#include <algorithm>
#include <functional>
#include <limits>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "app/core/scripts/scenarios.h"
#include "app/core/workspace/workspace.h"
#include "app/export/images/headless_imgui.h"
#include "app/shell/frame.h"
#include "app/shell/view_input.h"
#include "imgui.h"
#include "render/panels/panels.h"
#include "render/picture/ring/ring_scene.h"
#include "render/screen/screen.h"

namespace app {

// All times are real seconds.
class PlayViewer {
  public:
    // A text of the caption, and for how long it was shown.
    struct ShownText {
        std::string text{};
        double seconds = 0;
    };

    // Opens a sandbox of five servers, and plays it. `setup` are further lines of its script.
    explicit PlayViewer(int seed, const std::string& setup = "")
        : workspace_(core::LoadScriptText("play.raft",
                                          "seed " + std::to_string(seed) + "\ncluster 5\n" + setup)
                         .value()) {
        workspace_.run().document().FinishScript();
        workspace_.Apply(render::views::Play{});
    }

    // ---- The measured waits. Each function returns how long its own has taken. ----

    double WatchElection() {
        return WatchUntil([&] { return cluster().leader().has_value(); });
    }
    // From a write until its client has the answer.
    double WatchWrite() {
        Type("put x 1 to " + raft::PrintServer(*cluster().leader()));
        return WatchUntil([&] { return !cluster().requests().back().waiting(); });
    }
    // From the crash of the leader until its successor commits an entry of its own. Without load,
    // that is a write which is issued as soon as the successor is elected.
    double WatchFailover() {
        Type("crash " + raft::PrintServer(*cluster().leader()));
        const double election = WatchElection();
        const raft::NodeId leader = *cluster().leader();
        const raft::Index last_index = cluster().server(leader).node().log().last_index();
        if (!raft::explain::IsUnderLoad(cluster())) Type("put x 2 to " + raft::PrintServer(leader));
        return election + WatchUntil([&] {
                   return std::ranges::any_of(cluster().servers(), [&](const auto& server) {
                       return server.node().commit_index() > last_index;
                   });
               });
    }
    double WatchSimulated(raft::Micros duration) {
        const raft::Micros end = cluster().now() + duration;
        return WatchUntil([&] { return cluster().now() >= end; });
    }
    // Gives up after five minutes.
    double WatchUntil(const std::function<bool()>& done) {
        const double start = seconds_;
        while (!done() && seconds_ < start + 300) WatchFrame();
        return seconds_ - start;
    }

    void Type(const std::string& command) {
        workspace_.Apply(render::views::RunCommandText{command});
        workspace_.FinishWork();
    }

    // ---- What was seen so far ----

    [[nodiscard]] const raft::sim::Cluster& cluster() const { return workspace_.run().cluster(); }
    // The longest time for which the simulated clock has stood still.
    [[nodiscard]] double longest_freeze() const { return longest_freeze_; }
    // The farthest that a message has moved from one frame to the next, in pixels.
    [[nodiscard]] float longest_move() const { return longest_move_; }
    [[nodiscard]] const std::vector<ShownText>& headlines() const { return headlines_; }
    [[nodiscard]] const std::vector<ShownText>& second_lines() const { return second_lines_; }
    // The last headline does not count, because it is still being shown.
    [[nodiscard]] double shortest_headline() const {
        double shortest = std::numeric_limits<double>::infinity();
        for (std::size_t i = 0; i + 1 < headlines_.size(); ++i) {
            if (!headlines_[i].text.empty()) shortest = std::min(shortest, headlines_[i].seconds);
        }
        return shortest;
    }

  private:
    static constexpr raft::Micros kFrame = 16'667;
    static constexpr double kFrameSeconds = 1.0 / 60;
    static constexpr render::Vec2 kSize{1280, 720};

    void WatchFrame() {
        const raft::Micros time_before = cluster().now();
        imgui_.Frame(
            [&] {
                shell::RunFrame(workspace_, ui_, imgui_.fonts(), platform_, kFrame);
                Look();
            },
            static_cast<float>(kFrameSeconds));
        seconds_ += kFrameSeconds;
        freeze_ = cluster().now() == time_before ? freeze_ + kFrameSeconds : 0;
        longest_freeze_ = std::max(longest_freeze_, freeze_);
    }

    // Notes the caption and the messages of the frame that has just been drawn.
    void Look() {
        namespace views = render::views;
        const views::AppState app_state = shell::AppStateOf(workspace_, ui_, ui_, platform_);
        const render::Theme theme = views::ThemeFor(ui_, workspace_.place(), kSize);
        std::vector<views::Intent> intents;
        const views::View view{{theme, imgui_.fonts()}, cluster(), app_state,
                               views::Translator(),     ui_,       intents};
        Note(headlines_, views::CaptionText(view));
        Note(second_lines_, views::DetailText(view));

        render::ImguiCanvas metrics(*ImGui::GetForegroundDrawList(), imgui_.fonts());
        const views::RingScene scene = views::RingSceneOf(
            view, metrics, ui_.layout.main_view,
            [&](const views::RingSpec&) { return views::LastRingLayout(ui_.script_view_state); });
        const auto earlier_places = std::exchange(message_places_, {});
        for (const views::SceneMessage& message : scene.messages) {
            if (!message.is_in_flight) continue;
            const render::Vec2 place = message_places_[message.id] = message.placement.center;
            if (const auto earlier = earlier_places.find(message.id);
                earlier != earlier_places.end())
                longest_move_ = std::max(longest_move_, Distance(earlier->second, place));
        }
    }

    static void Note(std::vector<ShownText>& shown, std::string text) {
        if (shown.empty() || shown.back().text != text) shown.push_back({std::move(text)});
        shown.back().seconds += kFrameSeconds;
    }

    core::Workspace workspace_;
    render::views::UiState ui_{};
    exports::HeadlessImgui imgui_{kSize, /*serif=*/false, /*scale=*/1};
    shell::Platform platform_{.animates_steps = true};

    double seconds_ = 0;
    double freeze_ = 0;  // Up to this frame.
    double longest_freeze_ = 0;
    float longest_move_ = 0;
    std::map<raft::sim::MessageId, render::Vec2> message_places_{};  // In the previous frame.
    std::vector<ShownText> headlines_{};
    std::vector<ShownText> second_lines_{};
};

}  // namespace app
