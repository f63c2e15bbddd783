// Plays every lesson, lecture and scenario, and tests that its picture holds still: rows keep their
// order, servers keep their places, and a new cluster or a jump back in time is marked.
#include <doctest/doctest.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/core/scripts/scenarios.h"
#include "app/core/workspace/open_script.h"
#include "imgui.h"
#include "raft/sim/types/print.h"
#include "render/course/course.h"
#include "render/picture/picture.h"
#include "render/picture/ring/ring_scene.h"
#include "render/state/view_kinds.h"
#include "tests/app/helpers.h"
#include "tests/screen/frame_text.h"
#include "tests/screen/input_driver.h"

namespace app::stable_picture_test {

namespace {

using raft::course::Narration;
using raft::sim::kMillisecond;
using raft::sim::ScreenPart;

// Returns the words of `frame` in the panel with this ImGui id.
std::vector<DrawnWord> WordsIn(const FrameText& frame, std::string_view panel_id) {
    std::vector<DrawnWord> words = frame.words;
    std::erase_if(words, [&](const DrawnWord& word) {
        const ImDrawList* list = ImGui::GetDrawData()->CmdLists[static_cast<int>(word.window)];
        return std::string_view(list->_OwnerName).find(panel_id) == std::string_view::npos;
    });
    return words;
}

// Returns whether the page asks for the logs, and for nothing that takes their place.
bool ShowsLogs(const Narration& narration) {
    const auto has = [&](ScreenPart part) {
        return narration.visible_parts && std::ranges::count(*narration.visible_parts, part) > 0;
    };
    return has(ScreenPart::kLogs) && !has(ScreenPart::kWaiting) && !narration.played_server &&
           narration.slide.title.empty();
}

// Returns the numbers of the servers at the left edge of the logs, from top to bottom.
std::vector<int> RowOrder(const FrameText& frame) {
    std::vector<DrawnWord> names = WordsIn(frame, "###log-rows");
    std::erase_if(names, [](const DrawnWord& word) {
        return word.text.size() != 2 || word.text[0] != 'S' || word.text[1] > '9';
    });
    std::ranges::sort(names, {}, [](const DrawnWord& word) { return word.box.min.y; });
    float left = 1e6F;
    for (const DrawnWord& name : names) left = std::min(left, name.box.min.x);
    std::vector<int> numbers;
    for (const DrawnWord& name : names) {
        if (name.box.min.x < left + 4) numbers.push_back(name.text[1] - '0');
    }
    return numbers;
}

// Returns whether two servers overlap, or a label passes over one.
bool HasOverlap(const views::RingLayout& ring) {
    for (std::size_t a = 0; a < ring.node_centers.size(); ++a) {
        for (const std::optional<render::Rect>& label : ring.label_boxes) {
            if (label && Distance(ring.node_centers[a], label->center()) < ring.node_radius)
                return true;
        }
        for (std::size_t b = 0; b < a; ++b) {
            if (Distance(ring.node_centers[a], ring.node_centers[b]) < 2 * ring.node_radius)
                return true;
        }
    }
    return false;
}

// Returns whether the seats follow each other clockwise, once around their center.
bool IsClockwise(const views::RingLayout& ring) {
    std::vector<render::Vec2> centers(ring.seats.size());
    for (std::size_t slot = 0; slot < centers.size(); ++slot)
        centers[ring.seats[slot]] = ring.node_centers[slot];
    render::Vec2 middle{};
    for (const render::Vec2 p : centers)
        middle = middle + p * (1 / static_cast<float>(centers.size()));
    const auto angle = [&](std::size_t i) {
        const render::Vec2 offset = centers[i % centers.size()] - middle;
        return std::atan2(offset.y, offset.x);
    };
    int turns = 0;
    for (std::size_t i = 0; i < centers.size(); ++i) turns += angle(i + 1) < angle(i) ? 1 : 0;
    return turns <= 1;
}

// Returns the centers of the servers' names in the logs.
std::vector<render::Vec2> RowHeads(const FrameText& frame, std::size_t server_count) {
    std::vector<DrawnWord> words = WordsIn(frame, "###log-rows");
    // A configuration entry has names too.
    std::ranges::sort(words, {}, [](const DrawnWord& word) { return word.box.min.x; });
    std::vector<render::Vec2> centers;
    for (std::size_t number = 1; number <= server_count; ++number) {
        const auto name = std::ranges::find(words, "S" + std::to_string(number), &DrawnWord::text);
        if (name != words.end()) centers.push_back(name->box.center());
    }
    return centers;
}

// A page that shows a cluster, once it has come to rest.
struct Picture {
    std::uint64_t cluster_id = 0;
    raft::sim::Position position{};
    Narration narration{};
    views::RingLayout ring{};
    std::vector<render::Vec2> row_heads{};
};

// Checks that the rows of a course lesson's logs have not moved, unless the cluster has come or
// gone.
void CheckLogsStay(const Picture& now, const Picture& before) {
    constexpr float kShiftMax = 8;  // In pixels. A name moves up when its term appears below it.
    const auto has_ring = [](const Picture& picture) {
        return std::ranges::count(*picture.narration.visible_parts, ScreenPart::kRing) > 0;
    };
    if (now.narration.kind != raft::course::RunKind::kCourseLesson || !ShowsLogs(now.narration) ||
        !ShowsLogs(before.narration) || has_ring(now) != has_ring(before) ||
        now.row_heads.size() != before.row_heads.size())
        return;
    for (std::size_t i = 0; i < now.row_heads.size(); ++i)
        CHECK(Distance(now.row_heads[i], before.row_heads[i]) < kShiftMax);
}

// Turns the pages of one script, as a reader who gives no answers.
class Reader {
  public:
    Reader(const std::string& id, render::Vec2 size)
        : workspace_(core::LoadScript(id).value()), driver_(workspace_, ui_, size) {
        workspace_.Narrate();
    }

    void ReadAll() {
        for (int turn = 0; turn < 300; ++turn) {
            PlayToPage();
            const Narration narration = workspace_.saved_run().narration();
            if (narration.state == Narration::State::kInactive) return;
            const bool shows_cluster = narration.slide.bullet_points.empty() &&
                                       !views::IsSlideDiagram(narration.slide.view_id);
            if (shows_cluster && workspace_.origin() == nullptr) CheckPage(narration);
            if (narration.state == Narration::State::kEnded) return;
            workspace_.Apply(views::PageRequest{});
            workspace_.FinishWork();
        }
        FAIL("the script does not end");
    }

  private:
    void PlayToPage() {
        bool has_overlap = false;
        bool is_clockwise = true;
        const std::vector<std::size_t> old_seats =
            views::LastRingLayout(ui_.script_view_state).seats;
        bool changes_seats = false;
        for (bool is_moving = true; is_moving;) {
            // Servers move by at most 100 ms per frame, so each motion is seen at several points.
            driver_.DrawFrame(500 * kMillisecond);
            const views::RingLayout& ring = views::LastRingLayout(ui_.script_view_state);
            has_overlap = has_overlap || HasOverlap(ring);
            // Servers that change seats pass each other.
            changes_seats = changes_seats || !std::ranges::is_sorted(old_seats) ||
                            !std::ranges::is_sorted(ring.seats);
            is_clockwise = is_clockwise && (changes_seats || IsClockwise(ring));
            is_moving = ring.node_centers != last_centers_ ||
                        workspace_.run().narration().state == Narration::State::kAnimating;
            last_centers_ = ring.node_centers;
        }
        CAPTURE(workspace_.saved_run().narration().page);
        CHECK_FALSE(has_overlap);
        CHECK((is_clockwise && IsClockwise(views::LastRingLayout(ui_.script_view_state))));
    }

    void CheckPage(const Narration& narration) {
        CAPTURE(narration.page);
        driver_.DrawFrame();  // Text is unreadable in a frame that repacks the font atlas.
        const FrameText frame = ReadFrameText();
        const std::vector<int> rows = RowOrder(frame);
        CHECK(std::ranges::is_sorted(rows));
        // A slide's logs are drawn offscreen.
        if (ShowsLogs(narration) && !workspace_.place().in_present_mode)
            CHECK_FALSE(WordsIn(frame, "###log-rows").empty());
        Picture now{workspace_.saved_run().history().restart_count(),
                    workspace_.saved_run().history().position(), narration,
                    views::LastRingLayout(ui_.script_view_state),
                    RowHeads(frame, workspace_.saved_run().cluster().servers().size())};
        // A slide's cluster is laid out offscreen.
        if (const auto parts = narration.visible_parts.value_or(std::vector{ScreenPart::kRing});
            workspace_.place().in_present_mode && narration.slide.view_id.empty() &&
            std::ranges::count(parts, ScreenPart::kRing) > 0)
            now.ring.node_centers = ui_.view_state.Of<views::PictureBoxes>().server_centers;
        const std::optional<Picture> before = std::exchange(last_picture_, now);
        if (!before) return;
        std::string mark;
        for (const DrawnWord& word :
             WordsIn(frame, workspace_.place().in_present_mode ? "###slide" : "###example"))
            mark += word.text;
        std::erase(mark, ' ');
        CAPTURE(mark);
        const bool says_new = mark.find("Newcluster") != std::string::npos;
        const bool says_back = mark.find("Samecluster,rewound") != std::string::npos;
        if (now.cluster_id != before->cluster_id) {
            // The closing page returns to the picture of an earlier page.
            CHECK((says_new || (says_back && narration.state == Narration::State::kEnded)));
            return;
        }
        if (now.position.at < before->position.at) CHECK(says_back);
        if (narration.state == Narration::State::kEnded) return;
        if (narration.page != before->narration.page) CHECK_FALSE(says_new);
        CheckLogsStay(now, *before);
        if (narration.visible_parts != before->narration.visible_parts ||
            now.ring.node_centers.size() != before->ring.node_centers.size())
            return;
        const float height_change = now.ring.area.height() - before->ring.area.height();
        CAPTURE(height_change);
        // Only a partition takes a server to another seat. A slide's seats are not known here.
        const bool keeps_seats =
            !workspace_.place().in_present_mode && now.ring.seats == before->ring.seats;
        const bool servers_stay =
            keeps_seats
                ? now.ring.node_centers == before->ring.node_centers
                : std::ranges::is_permutation(now.ring.node_centers, before->ring.node_centers);
        CHECK(servers_stay);
    }

    core::Workspace workspace_;
    views::UiState ui_{};
    InputDriver driver_;
    std::vector<render::Vec2> last_centers_{};
    std::optional<Picture> last_picture_{};
};

// Returns what the frame that was last drawn leaves out of a page about `cluster`.
std::vector<std::string> OmissionsOf(const raft::sim::Cluster& cluster, bool shows_logs) {
    const FrameText frame = ReadFrameText();
    std::vector<std::string> faults;
    const auto count = [&](std::string_view panel_id, std::string_view part) {
        std::string text;
        for (const DrawnWord& word : WordsIn(frame, panel_id)) text += word.text;
        int found = 0;
        for (auto at = text.find(part); at != std::string::npos; at = text.find(part, at + 1))
            found += 1;
        return found;
    };
    if (count("###stage", "omitted") + count("###stage", "省略") > 0)
        faults.emplace_back("a label is omitted");
    if (count("###top", "…") > 0) faults.emplace_back("the title is cut off");
    if (!shows_logs) return faults;
    if (count("###log-rows", "S1") == 0) faults.emplace_back("the logs are missing");
    std::map<std::string, int> copies;
    for (const raft::sim::Server& server : cluster.servers()) {
        const raft::Log& log = server.node().log();
        for (raft::Index index = log.first_index(); index <= log.last_index(); ++index) {
            if (log.At(index).command() != nullptr)
                copies[raft::sim::PrintEntryContent(log.At(index))] += 1;
        }
    }
    for (const auto& [command, copy_count] : copies) {
        if (count("###log-rows", command) < copy_count)
            faults.push_back(command + " is not in the logs");
    }
    return faults;
}

bool ShowsRing(views::UiState& ui) {
    return !ui.view_state.Of<views::PictureBoxes>().server_centers.empty();
}

// Returns what covers what in the frame that was last drawn.
std::vector<std::string> OverlapsOf(views::UiState& ui) {
    std::vector<std::string> faults = OverlappingWords(ReadFrameText());
    if (!ShowsRing(ui)) return faults;
    const views::RingLayout& ring = views::LastRingLayout(ui.script_view_state);
    if (ring.node_radius < 8) faults.emplace_back("the servers are dots");
    const auto& drawn = ui.view_state.Of<views::PictureBoxes>();
    std::vector<std::pair<std::string, render::Rect>> boxes;
    for (const render::Rect& box : drawn.labels) boxes.emplace_back("a label", box);
    for (const render::Rect& box : drawn.notes) boxes.emplace_back("a note", box);
    for (const render::Rect& box : drawn.messages) boxes.emplace_back("a message", box);
    for (std::size_t i = 0; i < boxes.size(); ++i) {
        const auto& [name, box] = boxes[i];
        for (const render::Vec2 center : ring.node_centers) {
            if (Distance(center, NearestIn(box, center)) < ring.node_radius - 1)
                faults.push_back(name + " covers a server");
        }
        for (std::size_t other = 0; other < i; ++other) {
            if (box.Inset(2).Overlaps(boxes[other].second))
                faults.push_back(name + " covers " + boxes[other].first);
        }
    }
    return faults;
}

}  // namespace

TEST_CASE("stable picture: on a phone, a core lesson hides nothing, at rest or on its way") {
    const auto read = [](const std::string& id, raft::Language language) {
        core::Workspace workspace(core::LoadScript(id).value());
        views::UiState ui{.settings = {.language = language, .reduced_motion = true}};
        InputDriver driver(workspace, ui, {390, 664});
        const auto draw = [&] {
            for (int i = 0; i < 3; ++i) driver.DrawFrame(0);
        };
        for (std::size_t page = 1;
             page == 1 || page <= workspace.saved_run().narration().page_count; ++page) {
            const auto report = [&](const std::vector<std::string>& faults,
                                    const std::string& when) {
                for (const auto& fault : faults) FAIL_CHECK(id, when, page, ": ", fault);
            };
            workspace.run().GoToPage(page);
            draw();
            report(OmissionsOf(workspace.saved_run().cluster(),
                               ShowsLogs(workspace.saved_run().narration())),
                   ", page ");
            report(OverlapsOf(ui), ", page ");
            const Narration narration = workspace.saved_run().narration();
            REQUIRE(narration.visible_parts);
            if (std::ranges::count(*narration.visible_parts, ScreenPart::kRing) > 0 &&
                !narration.played_server && !ShowsRing(ui))
                report({"the cluster is missing"}, ", page ");
            workspace.Apply(views::ScrubPage{0.5F});
            draw();
            report(OverlapsOf(ui), ", halfway to page ");
        }
    };
    for (const raft::course::Scenario& scenario : core::Scenarios()) {
        if (!scenario.is_core) continue;
        read(scenario.id, raft::Language::kEnglish);
        read(scenario.id, raft::explain::NextLanguage(raft::Language::kEnglish));
    }
}

TEST_CASE("stable picture: rows and servers keep their places, and a new example is marked") {
    for (const raft::course::Scenario& scenario : core::Scenarios()) {
        CAPTURE(scenario.id);
        Reader(scenario.id, {1280, 720}).ReadAll();
    }
}

TEST_CASE("stable picture: on a phone, the heading of a side does not slide through the ring") {
    core::Workspace workspace(core::LoadScript("lesson-03-terms").value());
    views::UiState ui;
    InputDriver driver(workspace, ui, {390, 664});
    for (std::size_t page = 1; page <= 8; ++page) {
        CAPTURE(page);
        workspace.run().GoToPage(page);
        for (int i = 0; i < 5; ++i) driver.DrawFrame(100 * kMillisecond);
        workspace.Apply(views::PageRequest{});
        bool has_overlap = false;
        for (int i = 0; i < 100; ++i) {
            driver.DrawFrame(30 * kMillisecond);
            has_overlap = has_overlap || HasOverlap(views::LastRingLayout(ui.script_view_state));
        }
        CHECK_FALSE(has_overlap);
    }
}

TEST_CASE("stable picture: a lesson's cluster keeps its size when the logs appear") {
    for (const render::Vec2 size : {render::Vec2{1280, 720}, render::Vec2{390, 664}}) {
        core::Workspace workspace(ScriptOf(
            "# lesson: 1\ncluster 3\nshow ring\nsay \"One.\"\nshow ring logs\nsay \"Two.\"\n"));
        views::UiState ui{.settings = {.reduced_motion = true}};
        InputDriver driver(workspace, ui, size);
        const auto area_on = [&](std::size_t page) {
            workspace.run().GoToPage(page);
            for (int i = 0; i < 3; ++i) driver.DrawFrame(0);
            return views::LastRingLayout(ui.script_view_state).area;
        };
        const render::Rect before = area_on(1);
        const render::Rect after = area_on(2);
        CHECK(before.width() == doctest::Approx(after.width()).epsilon(0.01));
        CHECK(before.height() == doctest::Approx(after.height()).epsilon(0.01));
    }
}

TEST_CASE("stable picture: a note on a server stays in the cluster, whichever tab is open") {
    core::Workspace workspace(ScriptOf(
        "seed 9\ncluster 3\nrun until leader S1\nnote S1 \"the leader\"\nsay \"S1 leads.\"\n"));
    workspace.run().GoToPage(1);
    for (const views::ViewKind tab : {views::ViewById("events"), views::ViewById("terms"),
                                      views::ViewById("diagram"), views::ViewById("roles")}) {
        CAPTURE(static_cast<int>(tab));
        views::UiState ui{.settings = {.reduced_motion = true}};
        ui.settings.dock_view = tab;
        InputDriver driver(workspace, ui);
        for (int i = 0; i < 3; ++i) driver.DrawFrame(0);
        const std::vector<render::Rect>& notes = ui.view_state.Of<views::PictureBoxes>().notes;
        REQUIRE(notes.size() == 1);
        CHECK(ui.layout.main_view.Contains(notes[0].center()));
    }
}

TEST_CASE("stable picture: the return from a wrong answer's scene is a jump back in time") {
    core::LoadedScript script = ScriptOf(
        "cluster 3\nask \"Well?\"\nchoice \"Yes\" right\nchoice \"No\" wrong shows \"later\"\n"
        "scene \"later\"\ncrash S1\nsay \"S1 is down.\"\n");
    script.kind = raft::course::RunKind::kOtherLesson;
    core::Workspace workspace(std::move(script));
    workspace.run().GoToPage(1);
    workspace.Apply(views::GiveAnswer{1});
    REQUIRE(workspace.origin() != nullptr);
    CHECK(workspace.run().narration().example.Label().empty());
    workspace.Apply(views::PageRequest{});
    REQUIRE(workspace.origin() == nullptr);
    CHECK(workspace.saved_run().narration().example.Label().english() == "Same cluster, rewound");
}

}  // namespace app::stable_picture_test
