// Tests the pace and the captions of videos frame by frame, without drawing them.
#include "app/export/video/video_timeline.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <vector>

#include "app/core/scripts/scenarios.h"
#include "app/core/workspace/open_script.h"
#include "app/export/video/video.h"
#include "raft/sim/commands/lesson_commands.h"
#include "tests/app/helpers.h"

namespace app::video_timeline_test {

namespace {

using exports::VideoOptions;
using raft::sim::Cluster;
using raft::sim::kMillisecond;
using raft::sim::kSecond;
using raft::sim::Micros;

struct Shot {
    std::string caption{};
    Micros at = 0;
    std::size_t frames = 0;
};

// Plays the video. Calls `check`, if there is one, with each image's caption and cluster.
std::vector<Shot> Play(const core::LoadedScript& script, const VideoOptions& video,
                       const std::function<void(const std::string&, const Cluster&)>& check = {},
                       raft::Language language = raft::Language::kEnglish) {
    core::Workspace workspace(script);
    auto timeline = exports::VideoTimeline::Start(workspace, video);
    REQUIRE(timeline.ok());
    render::views::UiState ui;
    ui.settings.language = language;
    ui.bare_layout.emplace();
    std::vector<Shot> shots;
    while (const std::size_t frames = timeline.value().Next(ui)) {
        shots.push_back({timeline.value().Caption(ui), workspace.run().cluster().now(), frames});
        if (check) check(shots.back().caption, workspace.run().cluster());
        REQUIRE(shots.size() < 20'000);
    }
    return shots;
}

// The number of frames that show a time in [`from`, `to`].
std::size_t FramesBetween(const std::vector<Shot>& shots, Micros from, Micros to = 3600 * kSecond) {
    std::size_t frames = 0;
    for (const Shot& shot : shots) frames += shot.at >= from && shot.at <= to ? shot.frames : 0;
    return frames;
}

// Merges the consecutive shots of each caption, and leaves out those without one.
std::vector<Shot> CaptionsOf(const std::vector<Shot>& shots) {
    std::vector<Shot> merged;
    for (const Shot& shot : shots) {
        if (merged.empty() || merged.back().caption != shot.caption)
            merged.push_back({shot.caption, shot.at});
        merged.back().frames += shot.frames;
    }
    std::erase_if(merged, [](const Shot& shot) { return shot.caption.empty(); });
    return merged;
}

Micros TimeOf(const core::LoadedScript& script, const char* time, core::Edge edge) {
    return core::TimeOf(script, core::ParseTimeSpec(time).value(), edge).value();
}

// Checks a caption against the cluster's state. An unknown kind of sentence counts as false.
bool IsTrue(const std::string& caption, const Cluster& cluster) {
    std::vector<std::uint32_t> n;  // The numbers in the caption, including those of servers.
    for (std::size_t i = 0; i < caption.size(); ++i) {
        if (caption[i] >= '0' && caption[i] <= '9')
            n.push_back(static_cast<std::uint32_t>(caption[i] - '0'));
    }
    const auto says = [&](const char* words) { return caption.find(words) != caption.npos; };
    // Whether the first server in the caption has `role` in the term that follows it.
    const auto is = [&](raft::Role role) {
        const raft::sim::Server& server = cluster.server(raft::NodeId{n.at(0)});
        return server.up() && server.node().role() == role &&
               server.node().current_term() == n.at(1);
    };
    if (says("is the leader of term") || says("wins term")) return is(raft::Role::kLeader);
    if (says("appends x=2") || says("commits x=2")) {
        const raft::Node& node = cluster.server(raft::NodeId{n.at(0)}).node();
        const raft::Index index = says("commits") ? node.commit_index() : node.log().last_index();
        const raft::LogCommand* const command = node.log().At(index).command();
        return command != nullptr && command->operation.value == "2";
    }
    if (caption.empty()) return true;
    if (says("election is in progress") &&
        std::ranges::none_of(cluster.servers(), [](const raft::sim::Server& server) {
            return server.up() && server.node().role() == raft::Role::kCandidate;
        }))
        return false;
    if (!says("There is no leader.") || cluster.leader()) return false;
    return says("is a candidate") ? is(raft::Role::kCandidate) : n.empty();
}

VideoOptions Failover() {
    return {.range_start = core::ParseTimeSpec("crash:1"),
            .range_end = core::ParseTimeSpec("election:2+50ms"),
            .target_duration = 20 * kSecond};
}

}  // namespace

TEST_CASE("video: each caption of the failover is true of its frame") {
    const auto script = core::LoadScript("leader-crash").value();
    std::vector<std::string> captions;
    Play(script, Failover(), [&](const std::string& caption, const Cluster& cluster) {
        captions.push_back(caption);
        INFO(caption, " at ", cluster.now());
        CHECK(IsTrue(caption, cluster));
    });
    CHECK(std::ranges::count(captions, "There is no leader. Election timers are running.") > 0);
    for (const char* const words : {"election is in progress", "is the leader"}) {
        CAPTURE(words);
        const auto has_them = [&](const std::string& one) { return one.find(words) != one.npos; };
        CHECK(std::ranges::count_if(captions, has_them) >= 30);  // For a second.
    }
}

TEST_CASE("video: a clip from a crash tells that crash, and its one branch is no example") {
    const auto script = ScriptOf(
        "cluster 3\ntimeout S1\nrun 100ms\nbookmark \"a\"\nrun 50ms\ngoto \"a\"\nrun 100ms\n"
        "crash S1\nrun 500ms\n");
    const VideoOptions video{.range_start = core::ParseTimeSpec("crash:1")};
    CHECK(raft::HasSubstring(CaptionsOf(Play(script, video)).at(0).caption, "crashed"));
    core::Workspace workspace(script);
    auto timeline = exports::VideoTimeline::Start(workspace, video);
    render::views::UiState ui;
    REQUIRE(timeline.value().Next(ui) > 0);
    CHECK(workspace.run().narration().example.Label().empty());
}

TEST_CASE("video: the election takes longer than the wait for it, and --length is exact") {
    const auto script = core::LoadScript("leader-crash").value();
    const Micros begins = TimeOf(script, "election:2", core::Edge::kBeginning);
    const Micros won = TimeOf(script, "election:2", core::Edge::kEnd);
    const std::vector<Shot> shots = Play(script, Failover());
    CHECK(FramesBetween(shots, 0) == 20 * 30);
    const Micros crash = TimeOf(script, "crash:1", core::Edge::kBeginning);
    CHECK(2 * FramesBetween(shots, crash + 1, begins - 1) < FramesBetween(shots, begins, won));
    CHECK(FramesBetween(shots, begins, won) > 5 * 30);
    CHECK(shots.back().at == won + 50 * kMillisecond);
}

TEST_CASE("video: a long idle stretch is fast-forwarded, and the event after it is not") {
    const auto script =
        core::LoadScriptText("idle", "cluster 3\nrun until leader\nrun 60s\ncrash S1\nrun 90ms\n")
            .value();
    const std::vector<Shot> shots = Play(script, {.fps = 10});
    const Micros crash = TimeOf(script, "crash:1", core::Edge::kEnd);
    CHECK(FramesBetween(shots, kSecond, crash - 1) < 12 * 10);
    CHECK(FramesBetween(shots, crash) >= (2 + 2) * 10);  // Including the hold at the end.
    CHECK(shots.back().at == crash + 90 * kMillisecond);
}

TEST_CASE("video: a caption that would last less than 0.8 s is left out, except for the last") {
    const core::LoadedScript script = ScriptOf(
        "seed 404\ncluster 5\ntimeout S4\nrun until leader S4\nput k 1\nrun 80ms\n"
        "partition {S4 S5} {S1 S2 S3}\nput k 2 to S4\nrun 60ms\ntimeout S2\nrun until leader S2\n"
        "put k 3 to S2 as C2\nrun 100ms\nheal\nrun 150ms\n");
    for (const VideoOptions& video : {VideoOptions{.target_duration = 20 * kSecond},
                                      VideoOptions{.target_duration = 8 * kSecond},
                                      VideoOptions{.speed = raft::explain::FixedSpeed(0.05)}}) {
        for (const raft::Language language :
             {raft::Language::kEnglish, raft::explain::NextLanguage(raft::Language::kEnglish)}) {
            const std::vector<Shot> shots = Play(script, video, {}, language);
            CHECK_FALSE(shots.back().caption.empty());
            const std::vector<Shot> captions = CaptionsOf(shots);
            CHECK(captions.size() >= 2);
            for (std::size_t i = 0; i + 1 < captions.size(); ++i)
                CHECK_MESSAGE(10 * captions[i].frames >= 8 * video.fps, captions[i].caption);
        }
    }
}

TEST_CASE("video: a recording of Play has the frames of the window, and passes a script's pause") {
    const std::string text =
        "seed 3\nrun until leader\nput x 1\nrun 20ms\nsay \"The write is on its way.\"\n"
        "run 60ms\n";
    const VideoOptions video{.speed = raft::explain::Speed{}, .fps = 50};
    const std::vector<Shot> shots = Play(ScriptOf(text), video);
    core::Workspace window(ScriptOf(text));
    window.Apply(render::views::Play{});
    window.Advance(1);
    for (const Shot& shot : shots) {
        CHECK(shot.at == window.run().history().now());
        CHECK(shot.frames == (&shot == &shots.back() ? 1 + 2 * video.fps : 1));
        window.Advance(kSecond / video.fps);
    }
    CHECK(window.run().document().runner().finished(window.run().history()));
    const std::vector<Shot> captions = CaptionsOf(shots);
    const auto said = std::ranges::find(captions, "The write is on its way.", &Shot::caption);
    REQUIRE(said != captions.end());
    CHECK(said->frames > 2 * video.fps);
    CHECK(FramesBetween(shots, said->at, said->at) >= said->frames);
    // Nothing waits for a text that the author's caption has replaced.
    VideoOptions captioned = video;
    captioned.captions = {{.text = "Mine"}};
    CHECK(FramesBetween(Play(ScriptOf(text), captioned), said->at, said->at) <= 2);
    CHECK(Play(ScriptOf(text + "pause-here\nrun 50ms\n"), video).back().at >
          shots.back().at + 45 * kMillisecond);
}

TEST_CASE("video: the frame rate does not change the playing time") {
    const auto script = core::LoadScript("leader-crash").value();
    VideoOptions video = Failover();
    video.target_duration.reset();
    video.fps = 10;
    const std::size_t slow = FramesBetween(Play(script, video), 0);
    video.fps = 50;
    const std::size_t fast = FramesBetween(Play(script, video), 0);
    // Each reading time and each transition is rounded to whole frames. Allow one second in all.
    CHECK(fast <= 5 * slow + 50);
    CHECK(fast + 50 >= 5 * slow);
}

TEST_CASE("video: narration shows every text of a scenario, each at one instant only") {
    const auto script = core::LoadScript("leader-crash").value();
    const std::vector<Shot> shots = Play(script, {.narrated = true, .fps = 10});
    for (const auto& line : script.script.lines) {
        const auto* const say = line.command.As<raft::sim::Say>();
        if (say == nullptr) continue;
        const std::string text = say->text.english();
        CAPTURE(text);
        const auto first = std::ranges::find(shots, text, &Shot::caption);
        REQUIRE(first != shots.end());
        for (const Shot& shot : shots) {
            if (shot.caption != text) continue;
            CHECK(shot.at == first->at);
        }
    }
}

TEST_CASE("video: the captions are the texts, for three words or five characters a second") {
    const auto script = core::LoadScriptText("texts",
                                             "cluster 3\nsay \"Hi.\"\nrun until leader\n"
                                             "say \"one two three four five six seven eight nine\" "
                                             "zh \"一二三四五六七八九十一二三四五六七八九十\"\n")
                            .value();
    const VideoOptions video{.narrated = true, .fps = 10};
    const std::vector<Shot> english = CaptionsOf(Play(script, video));
    REQUIRE(english.size() == 2);
    CHECK(english[0].frames == 15);
    CHECK(english[1].frames == 30);
    CHECK(CaptionsOf(Play(script, video, {}, raft::LanguageOf("zh").value())).back().frames == 40);
}

TEST_CASE("video: a plain run stops only at its actions and its summary's steps, within a minute") {
    const auto script = core::LoadScript("tests/paper/demos/minority-leader.raft").value();
    core::Run run(script);
    run.document().FinishScript();
    const auto steps = SummaryAfterActions(run.history()).steps;
    const std::vector<Shot> shots =
        Play(script, {.fps = 30}, [&](const std::string& caption, const Cluster& cluster) {
            // A step's text is shown only with the state that it describes.
            for (const raft::explain::SummaryStep& step : steps) {
                if (caption != step.text.english()) continue;
                const auto cursor = run.history().CursorOf(0, step.last_event).value();
                CHECK(cluster.last_event() == run.history().At(cursor).last_event());
            }
        });
    CHECK(FramesBetween(shots, 0) <= 60 * 30);
    std::string all;
    for (const Shot& shot : CaptionsOf(shots)) {
        CAPTURE(shot.caption);
        const auto words = static_cast<std::size_t>(std::ranges::count(shot.caption, ' ')) + 1;
        CHECK(shot.frames >= std::max<std::size_t>(10 * words, 45));
        all += shot.caption + "\n";
    }
    CAPTURE(all);
    for (const raft::explain::SummaryStep& step : steps)
        CHECK(all.find(step.text.english()) != all.npos);
    for (const char* const action : {"partition", "S4's election", "C2", "healed"})
        CHECK(all.find(action) != all.npos);
    CHECK(all.find("S1's election") == all.npos);  // The choice of the first leader is setup.
    CHECK(CaptionsOf(shots).size() <= steps.size() + 4 + 1);  // And the situation at the end.
}

TEST_CASE("video: each cluster and each branch has its actions told, but none after it is undone") {
    const auto script = ScriptOf(
        "cluster 3\nrun 20ms\ncrash S1\nrun 20ms\nrestart S1\nisolate S2\nrun 20ms\n"
        "goto 10ms\ncrash S2\nrun 20ms\ncluster 3\ncrash S3\nrun 20ms\n");
    std::set<std::uint32_t> told;
    Play(script, {.fps = 10}, [&](const std::string& caption, const Cluster& cluster) {
        for (const std::uint32_t n : {1U, 2U, 3U}) {
            if (!caption.starts_with("S" + std::to_string(n) + " crashed.")) continue;
            CHECK_FALSE(cluster.server(raft::NodeId{n}).up());
            told.insert(n);
        }
    });
    CHECK(told.size() == 3);
}

TEST_CASE("video: every lesson and scenario plays to its end, narrated and at automatic speed") {
    for (const raft::course::Scenario& scenario : core::Scenarios()) {
        CAPTURE(scenario.id);
        const auto script = core::LoadScript(scenario.id).value();
        // A challenge has no pages.
        if (script.challenge == nullptr)
            CHECK_FALSE(Play(script, {.narrated = true, .fps = 1}).empty());
        core::Workspace finished(script);
        finished.run().document().FinishScript();
        if (!scenario.lesson_number.empty() || finished.run().cluster().now() == 0) continue;
        CHECK(Play(script, {.target_duration = 5 * kSecond, .fps = 2}).back().at ==
              finished.run().cluster().now());
    }
}

TEST_CASE("video: a step's caption does not repeat an action that has had its own") {
    const std::string start = "cluster 5\ntimeout S1\nrun 100ms\nput x 1\nrun 100ms\n";
    const auto count = [&](const std::string& rest, const char* words) {
        return std::ranges::count_if(
            CaptionsOf(Play(ScriptOf(start + rest), {.fps = 2})),
            [&](const Shot& shot) { return shot.caption.find(words) != std::string::npos; });
    };
    const std::string failover = "crash S1\nrun 1s\nput x 2\nrun 100ms\nrestart S1\nrun 1s\n";
    CHECK(count(failover, "crashed") == 1);
    CHECK(count(failover, "restarted") == 1);
    CHECK(count("snapshot S1\nsnapshot S2\nrun 100ms\n", "with a snapshot") == 1);
    CHECK(count("crash S4\ncrash S5\nrun 100ms\nput x 2\nrun 100ms\n", "crashed") == 1);
}

TEST_CASE("video: WebVTT cues are timed by frames, escaped, and never blank") {
    const std::string file = exports::WebVttOf(
        {{0, 1, "a --> <b> & c"}, {1, 45, " "}, {45, 30 * 3661, "one\n\r\ntwo"}}, 30);
    CHECK(file.starts_with("WEBVTT\n\n"));
    CHECK(file.substr(file.find("00:")) ==
          "00:00:00.000 --> 00:00:00.033\na --&gt; &lt;b&gt; &amp; c\n\n"
          "00:00:01.500 --> 01:01:01.000\none\ntwo\n");
}

TEST_CASE("video: a new cluster and a jump back in time are marked, with or without pages") {
    for (const bool narrated : {true, false}) {
        CAPTURE(narrated);
        core::Workspace workspace(
            ScriptOf("cluster 3\nrun 10ms\nbookmark \"a\"\nrun 90ms\nsay \"One.\"\n"
                     "goto \"a\"\ncrash S1\nsay \"Two.\"\nrun 100ms\nsay \"Three.\"\n"
                     "cluster 3\nsay \"Four.\"\nrun 100ms\nsay \"Five.\"\n"));
        VideoOptions video{.narrated = narrated};
        if (!narrated) video.speed = raft::explain::FixedSpeed(0.02);
        auto timeline = exports::VideoTimeline::Start(workspace, video);
        REQUIRE(timeline.ok());
        render::views::UiState ui;
        Lines labels;
        while (timeline.value().Next(ui) > 0) {
            const std::string label = workspace.run().narration().example.Label().english();
            if (labels.empty() || labels.back() != label) labels.push_back(label);
        }
        CHECK(labels == Lines{"Example 1", "Same cluster, rewound · Example 1", "Example 1",
                              "New cluster · Example 2", "Example 2"});
    }
}

}  // namespace app::video_timeline_test
