// Lays out and paints random states of a cluster, and tests that the ring and the logs are legible
// in each.
#include "render/picture/ring/ring_scene.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <map>
#include <random>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "app/shell/frame.h"
#include "render/picture/logs/log_scene.h"
#include "render/picture/parts/annotations.h"
#include "render/picture/parts/cluster_display.h"
#include "render/picture/picture.h"
#include "render/picture/timelines/diagram_scene.h"
#include "tests/render/headless.h"
#include "tests/render/picture/random_commands.h"
#include "tests/render/recording_canvas.h"
#include "tests/seeds.h"
#include "tests/translation_checks.h"

namespace render::views::ring_scene_test {

namespace {

// Returns the least font size of `text`: that of the labels, with three exceptions.
float FontMinOf(const RingScene& scene, const std::string& text, bool is_in_disc, bool follows_c) {
    const float usual = std::min(std::round(0.72F * scene.spec.min_font_size), FontSizes().tiny);
    // The subscript of C_old or C_new has three quarters of the size of its letter.
    if (follows_c && (text == "old" || text == "new")) return 0.75F * usual;
    // The longest role is shrunk to the width of its disc.
    if (is_in_disc && text == "Non-member") return std::min(usual, 8.0F);
    // Where the labels are large, as on a projector, a disc that barely holds three lines has no
    // room for a role and a term of their size.
    const bool is_tight_disc = is_in_disc && scene.layout.detail_level == DetailLevel::kFull &&
                               scene.layout.node_radius < 30;
    if (is_tight_disc && (text == "Candidate" || text == "Follower" || text.starts_with("term ")))
        return std::min(usual, 11.0F);
    return usual;
}

// Returns the faults of the texts that `paper` has recorded from `scene`.
std::vector<std::string> TextFaults(const RingScene& scene, const RecordingCanvas& paper) {
    const RingLayout& ring = scene.layout;
    std::vector<std::string> faults;
    std::vector<const Shape*> texts;
    for (const Shape& shape : paper.shapes()) {
        if (shape.kind != ShapeKind::kText || shape.text.empty()) continue;
        // The line's height includes room above and below the letters.
        const Vec2 leading{0, 0.15F * shape.bounds.height()};
        const Rect ink{shape.bounds.min + leading, shape.bounds.max - leading};
        const auto report = [&](const std::string& fault) { faults.push_back(shape.text + fault); };
        const auto is_around = [&](Vec2 center) {
            return Distance(center, ink.center()) < 0.6F * ring.node_radius;
        };
        const bool is_in_disc = std::ranges::any_of(ring.node_centers, is_around);
        const bool follows_c = !texts.empty() && texts.back()->text == "C";
        if (shape.bounds.height() < FontMinOf(scene, shape.text, is_in_disc, follows_c) - 0.01F)
            report(" is too small");
        if (!ring.area.Contains(ink.min) || !ring.area.Contains(ink.max))
            report(" leaves the area");
        if (ink.Overlaps(ring.hyperlink_area)) report(" covers the links in the corner");
        for (const Shape* other : texts) {
            if (ink.Overlaps(other->bounds.Inset(0.15F * other->bounds.height())))
                report(" covers " + other->text);
        }
        texts.push_back(&shape);
        for (const Vec2 center : ring.node_centers) {
            if (!is_around(center) && Distance(center, NearestIn(ink, center)) < ring.node_radius)
                report(" covers a server");
        }
        for (const Lane& cut : ring.cuts) {
            if (ClipSegment(cut.from, cut.to, ink)) report(" is on a cut");
        }
    }
    return faults;
}

// Returns what `scene` leaves out without counting it.
std::vector<std::string> SilentOmissions(const View& view, const RingScene& scene,
                                         const RecordingCanvas& paper) {
    const RingLayout& ring = scene.layout;
    const std::vector<std::size_t> sides = PartitionSidesOf(view.cluster);
    std::vector<std::string> faults;
    for (Slot a = 0; a < ring.node_centers.size(); ++a) {
        if (!paper.HasText(view.translator.Server(NodeAt(a))))
            faults.emplace_back("a name is missing");
        for (Slot b = 0; b < a && !sides.empty(); ++b) {
            // A link through the point where cuts meet touches them all, but crosses none.
            const auto parts_them = [&](const Lane& cut) {
                return Crosses(cut, ring.node_centers[a], ring.node_centers[b] + Vec2{0.3F, 0.2F});
            };
            if (sides[a] != sides[b] && std::ranges::none_of(ring.cuts, parts_them))
                faults.emplace_back("a cut is missing");
        }
    }
    if (scene.labels.size() + scene.omitted_count != RingLabelsOf(view, OutsidersOf(view)).size())
        faults.emplace_back("a label is neither shown nor counted");
    if (scene.omitted_count > 0 && !paper.HasText(scene.omission_note.text))
        faults.emplace_back("the count of omitted labels is not shown");
    for (const raft::sim::InFlightMessage* in_flight : view.cluster.network().InFlight()) {
        std::ptrdiff_t symbol_count = 0;
        for (const SceneMessage& one : scene.messages)
            symbol_count += std::ranges::count(one.members, &in_flight->message);
        if (symbol_count != 1) faults.emplace_back("a message is not in exactly one symbol");
    }
    for (const SceneMessage& one : scene.messages) {
        if (one.message != nullptr && one.placement.count != one.members.size())
            faults.emplace_back("a symbol has the wrong count");
    }
    return faults;
}

// Returns the faults of the texts that `paper` has recorded from the logs in `area`.
std::vector<std::string> LogTextFaults(const LogScene& scene, const Rect& area,
                                       const RecordingCanvas& paper) {
    std::vector<std::string> faults;
    std::vector<std::pair<std::string, Rect>> texts;
    for (const Shape& shape : paper.shapes()) {
        if (shape.kind != ShapeKind::kText || shape.text.empty()) continue;
        const Vec2 leading{0, 0.2F * shape.bounds.height()};
        const Rect ink{shape.bounds.min + leading, shape.bounds.max - leading};
        const auto report = [&](const std::string& fault) { faults.push_back(shape.text + fault); };
        // The term in a low cell shares the height with its outline.
        const bool is_number = shape.text.find_first_not_of("0123456789") == std::string::npos;
        const bool is_subscript = !texts.empty() && texts.back().first == "C";
        const float share = is_subscript ? 0.75F : is_number ? 0.8F : 1;
        if (shape.bounds.height() < share * scene.font_size - 0.01F) report(" is too small");
        if (ink.min.x < area.min.x || ink.max.x > area.max.x || ink.min.y < area.min.y)
            report(" leaves the area");
        for (const auto& [text, other] : texts) {
            if (ink.Overlaps(other)) report(" covers " + text);
        }
        texts.emplace_back(shape.text, ink);
    }
    return faults;
}

// Returns what the logs leave out: a row, an entry in a column that they show, or a lost entry.
std::vector<std::string> LogOmissions(const View& view, const LogScene& scene,
                                      const RecordingCanvas& paper) {
    std::vector<std::string> faults;
    if (scene.logs.size() != view.cluster.servers().size()) faults.emplace_back("a row is missing");
    for (const PlacedLog& placed : scene.logs) {
        const LogRowLayout& row = placed.row_layout;
        const raft::Log& log = placed.server->node().log();
        const auto has_text = [&](const Rect& box, Color color) {
            return std::ranges::any_of(paper.shapes(), [&](const Shape& shape) {
                return !shape.text.empty() && shape.color == color &&
                       box.Contains(shape.bounds.center());
            });
        };
        for (raft::Index index = std::max(row.first_index, log.first_index());
             index < row.first_index + row.column_count && index <= log.last_index(); ++index) {
            if (!IsInBand(row, index) &&
                !has_text(CellRect(view.theme, row, index), view.theme.text_on_term))
                faults.emplace_back("an entry has no text");
        }
        const Rect line{row.top_left, {scene.notes_right, row.top_left.y + row.cell_height}};
        if (!row.earlier.LostIndexes(log).empty() && !has_text(line, view.theme.alarm))
            faults.emplace_back("a lost entry has no text");
    }
    return faults;
}

// Checks the logs in `area`: as a window or, with `earlier_cluster`, as the next panel of a figure.
void CheckLogs(View view, Canvas& metrics, const Rect& area,
               const raft::sim::Cluster* earlier_cluster) {
    const FigureSettings settings;
    PanelReport report;
    const PanelRequest request{.has_logs = true,
                               .tally_place = TallyPlace::kLogs,
                               .earlier_cluster = earlier_cluster,
                               .settings = &settings};
    if (earlier_cluster != nullptr) {
        view.request = view.figure_panel = &request;
        view.report = &report;
        view.UpdatePicture();
    }
    LogMotion still;
    const LogScene scene = LogSceneOf(view, metrics, area, still).value();
    RecordingCanvas paper(&metrics);
    PaintLogHeader(view, paper, scene);
    PaintLogRows(view, paper, scene);
    // Rows that scroll pass behind the footer.
    if (scene.rows_height <= scene.body.height())
        PaintLogFooter(view, paper, scene, scene.footer.max.x);
    for (const std::string& fault : LogTextFaults(scene, area, paper))
        FAIL_CHECK("logs: " << fault);
    for (const std::string& fault : LogOmissions(view, scene, paper)) FAIL_CHECK("logs: " << fault);
}

// Returns the faults of the texts of a sequence diagram in `area`, which has no smaller font.
std::vector<std::string> DiagramFaults(const RecordingCanvas& paper, const Rect& area,
                                       float font_min) {
    std::vector<std::string> faults;
    std::vector<std::pair<Rect, std::string>> texts;
    for (const Shape& shape : paper.shapes()) {
        if (shape.kind != ShapeKind::kText) continue;
        const Rect ink = shape.bounds.Inset(0.15F * shape.bounds.height());
        if (shape.bounds.height() < font_min - 0.01F)
            faults.push_back(shape.text + " is too small");
        if (!area.Contains(ink.min) || !area.Contains(ink.max))
            faults.push_back(shape.text + " leaves the area");
        for (const auto& [box, text] : texts) {
            if (ink.Overlaps(box)) faults.push_back(shape.text + " covers " + text);
        }
        texts.emplace_back(ink, shape.text);
    }
    return faults;
}

struct Medium {
    const char* name = "";
    Vec2 window{};
    ThemeKind theme = ThemeKind::kLight;
    std::optional<Rect> figure_area{};  // Otherwise the picture is the window's main view.
};

struct Counts {
    std::size_t scenes = 0;
    std::size_t with_omissions = 0;
    std::string example{};  // The script of the last of those.
};

// Checks the current state in the current language. Returns whether a label is omitted.
bool CheckScene(HeadlessScreen& screen, const Medium& medium, const Rect& area,
                const raft::sim::Cluster& earlier_cluster) {
    bool omits_labels = false;
    ImGui::NewFrame();
    ImguiCanvas metrics(*ImGui::GetBackgroundDrawList(), screen.fonts);
    screen.Draw([&](const View& window) {
        View view = window;
        if (medium.figure_area) {
            view.style.shows_controls = false;
            view.style.is_still = view.style.lists_finished_requests = true;
            view.style.ring_font_min = view.style.ring_font_max = view.theme.font_size.tiny;
        }
        const RingScene scene = RingSceneOf(view, metrics, area);
        RecordingCanvas paper(&metrics);
        PaintCluster(view, paper, scene);
        for (const std::string& fault : TextFaults(scene, paper)) FAIL_CHECK(fault);
        for (const std::string& fault : SilentOmissions(view, scene, paper)) FAIL_CHECK(fault);
        omits_labels = scene.omitted_count > 0;
        const ScreenLayout layout = screen.Layout();
        const Rect logs_area = layout.logs.height() > 0 ? layout.logs : layout.tabbed_panel;
        CheckLogs(window, metrics, medium.figure_area.value_or(logs_area),
                  medium.figure_area ? &earlier_cluster : nullptr);
    });
    ImGui::Render();
    NullBackend::AcknowledgeTextures();
    return omits_labels;
}

// Checks the sequence diagram of the current state, which is a figure if the medium is one.
void CheckDiagram(HeadlessScreen& screen, const Medium& medium, const Rect& area) {
    ImGui::NewFrame();
    ImguiCanvas metrics(*ImGui::GetBackgroundDrawList(), screen.fonts);
    screen.Draw([&](const View& window) {
        RecordingCanvas paper(&metrics);
        const PanelRequest request;
        PanelReport report;
        View view = window;
        view.export_canvas = &paper;
        Rect bounds = area;
        if (medium.figure_area) {
            view.request = &request;
            view.report = &report;
            view.style.time_range = {0, view.cluster.now()};
            bounds.max.y = medium.window.y;  // A figure grows with its lanes.
        }
        DrawDiagram(view, bounds);
        for (const std::string& fault : DiagramFaults(paper, bounds, view.theme.font_size.tiny))
            FAIL_CHECK("diagram: ", fault);
        for (const raft::sim::Server& server : view.cluster.servers())
            CHECK(paper.HasText(view.translator.Server(server.id())));
        const DiagramScene scene = DiagramSceneOf(view, bounds.min.x, bounds.max.x);
        for (const raft::sim::InFlightMessage* in_flight : view.cluster.network().InFlight())
            CHECK(std::ranges::count(scene.arrows, in_flight->cause,
                                     &MessageArrow::send_event_id) == 1);
    });
    ImGui::Render();
    NullBackend::AcknowledgeTextures();
}

// Returns the counts by number of servers.
std::array<Counts, 10> CheckRandomStates(const Medium& medium) {
    HeadlessScreen screen(medium.window);
    screen.fonts = app::shell::LoadFonts(1);
    screen.ui.settings.theme = medium.theme;
    std::array<Counts, 10> counts{};
    for (std::uint64_t seed = 0; seed < std::max<std::uint64_t>(Scaled(120), 10); ++seed) {
        std::mt19937_64 random(seed);
        const std::uint64_t server_count = seed % 10 < 7 ? 3 + seed % 10 : 5;
        std::string script = "cluster " + std::to_string(server_count) +
                             (seed % 3 == 0 ? " extended" : "") + "\nseed " + std::to_string(seed) +
                             "\ntimeout S1\nrun 120ms\n";
        screen.recent_events = {};
        screen.Play(script);
        if (seed < 10) screen.Frame();
        const Rect area = medium.figure_area.value_or(screen.Layout().main_view);
        for (int step = 0; step < 6; ++step) {
            const std::string commands = RandomStep(random, server_count);
            const raft::sim::Cluster earlier_cluster = screen.history.cluster();
            TryToPlay(screen, commands);
            script += commands;
            for (const raft::Language language : {raft::Language::kEnglish, kChinese}) {
                INFO(std::string(medium.name),
                     std::string(language == kChinese ? ", Chinese\n" : "\n"), script);
                screen.ui.settings.language = language;
                CheckDiagram(screen, medium, area);
                counts.at(server_count).scenes += 1;
                if (!CheckScene(screen, medium, area, earlier_cluster)) continue;
                counts.at(server_count).with_omissions += 1;
                counts.at(server_count).example = script;
            }
        }
    }
    return counts;
}

// Returns the scene of the screen's cluster.
RingScene SceneOf(HeadlessScreen& screen) {
    RecordingCanvas metrics;
    RingScene scene;
    screen.Draw([&](const View& view) {
        scene = RingSceneOf(view, metrics, {{0, 0}, {720, 480}});
    });
    return scene;
}

// Checks the cards of `scene`. `places` has a point of each card that an earlier scene has shown.
void CheckCards(const RingScene& scene, std::map<raft::ClientId, Vec2>& places) {
    const RingLayout& ring = scene.layout;
    std::set<raft::ClientId> clients;
    for (const SceneLabel& card : scene.labels) {
        const raft::sim::Request* const request = card.content.latest_request;
        if (request == nullptr) continue;
        CHECK(clients.insert(request->client).second);
        // A card grows away from its corner.
        const Vec2 corner = kCorners.at(card.content.spec.corner.value_or(0));
        const Vec2 place =
            card.box.min + Vec2{corner.x * card.box.width(), corner.y * card.box.height()};
        // Only a partition takes a card out of its corner.
        if (ring.cuts.empty()) {
            const Vec2 first = places.emplace(request->client, place).first->second;
            CHECK(Distance(first, place) < scene.spec.min_font_size);
        }
        if (request->was_sent && request->waiting() && ring.cuts.empty())
            CHECK(NodeAt(card.content.contacted_slots.at(0)) == request->last_contacted_server);
        for (const Slot slot : card.content.contacted_slots) {
            const Lane line = LineOfCard(ring, card.box, slot);
            for (const Lane& cut : ring.cuts) CHECK_FALSE(Crosses(line, cut.from, cut.to));
            for (const Vec2 center : ring.node_centers)
                CHECK((center == line.to || DistanceTo(line, center) > ring.node_radius));
        }
    }
}

std::vector<std::size_t> CountsOfSymbols(HeadlessScreen& screen) {
    std::vector<std::size_t> counts;
    for (const SceneMessage& one : SceneOf(screen).messages) counts.push_back(one.placement.count);
    return counts;
}

}  // namespace

TEST_CASE("ring and logs: in random states, no text is covered or too small, and nothing is lost") {
    for (const Medium& medium :
         {Medium{"desktop", {1280, 720}}, Medium{"projector", {1280, 720}, ThemeKind::kProjector},
          Medium{"phone", {390, 844}},
          Medium{"column", {1280, 720}, ThemeKind::kLight, Rect{{0, 0}, {330, 330}}}}) {
        const std::array<Counts, 10> counts = CheckRandomStates(medium);
        std::string summary;
        for (std::size_t servers = 3; servers < counts.size(); ++servers) {
            summary += " " + std::to_string(counts.at(servers).with_omissions) + "/" +
                       std::to_string(counts.at(servers).scenes);
        }
        INFO(std::string(medium.name), ", scenes with omissions, for 3 to 9 servers:", summary,
             "\n", counts[5].example);
        const bool is_1280x720 = medium.window.x == 1280 && !medium.figure_area;
        CHECK((!is_1280x720 || 50 * counts[5].with_omissions <= counts[5].scenes));
    }
}

TEST_CASE("ring scene: in random runs, the seats stay, and each client has one card in one place") {
    for (std::uint64_t seed = 0; seed < std::max<std::uint64_t>(Scaled(84), 21); ++seed) {
        std::mt19937_64 random(seed);
        const std::uint64_t server_count = 3 + seed % 7;
        HeadlessScreen screen(seed % 3 == 0 ? Vec2{390, 844} : Vec2{1280, 720});
        screen.place().in_present_mode = seed % 3 == 1;
        screen.ui.show_disks = seed % 5 == 4;
        std::string script = "cluster " + std::to_string(server_count) + "\nseed " +
                             std::to_string(seed) + "\nset client-retry on\n";
        screen.Play(script);
        screen.Frame();
        const Rect area = screen.Layout().main_view;
        std::optional<RingLayout> first;
        std::map<raft::ClientId, Vec2> places;
        for (int step = 0; step < 12; ++step) {
            INFO(script);
            screen.Draw([&](const View& view) {
                RecordingCanvas metrics;
                const RingScene scene = RingSceneOf(view, metrics, area);
                if (!first) first = scene.layout;
                CHECK(scene.layout.node_radius == first->node_radius);
                // Only a partition takes a server to another seat.
                CHECK(std::ranges::is_permutation(scene.layout.node_centers, first->node_centers));
                CheckCards(scene, places);
            });
            const std::string commands = step > 0        ? RandomStep(random, server_count)
                                         : seed % 2 == 0 ? "run 400ms\nset loss 30%\nload 50/s\n"
                                                         : "run 400ms\n";
            TryToPlay(screen, commands);
            script += commands;
        }
        CHECK((seed % 2 != 0 || !places.empty()));
    }
}

TEST_CASE("ring scene: a card has a line to either side of a partition, but none to the past") {
    const auto line_count = [](HeadlessScreen& screen) {
        std::size_t count = 0;
        for (const SceneLabel& label : SceneOf(screen).labels)
            count += label.content.contacted_slots.size();
        return count;
    };
    for (int old_leader = 1; old_leader <= 5; ++old_leader) {
        for (int distance = 1; distance < 5; ++distance) {
            const std::string old_name = "S" + std::to_string(old_leader);
            const std::string name = "S" + std::to_string((old_leader + distance - 1) % 5 + 1);
            INFO(old_name, " ", name);
            HeadlessScreen screen;
            screen.Play("hold election timers\ntimeout " + old_name + "\nrun 50ms\nisolate " +
                        old_name + "\nput x 1 to " + old_name + "\ntimeout " + name +
                        "\nrun 50ms\nput x 2 to " + name + " as C2\nrun 50ms\n");
            CHECK(line_count(screen) == 2);
            CHECK(std::ranges::any_of(SceneOf(screen).labels, [&](const SceneLabel& label) {
                return label.content.lines.back().text == "waiting (" + old_name + ")";
            }));
            screen.Play("crash " + name + "\n");
            CHECK(line_count(screen) == 1);
        }
    }
}

TEST_CASE("ring scene: a client of both sides keeps a cut line, but none to a crashed answerer") {
    const std::string both_sides =
        "hold election timers\ntimeout S1\nrun 50ms\npartition {S1 S2} {S3 S4 S5}\nput x 1 to S1\n"
        "timeout S4\nrun 50ms\nput x 2 to S4\nrun 50ms\n";
    HeadlessScreen screen;
    screen.Play(both_sides + "cut C1 S1\n");
    CHECK_FALSE(SceneOf(screen).client_cuts.empty());
    screen.Play("heal\ncrash S4\n");
    for (const SceneLabel& label : SceneOf(screen).labels) {
        if (label.content.latest_request != nullptr)
            CHECK(label.content.contacted_slots == std::vector<Slot>{0});
    }
}

TEST_CASE("ring scene: any number of held messages on a link is one symbol with that count") {
    HeadlessScreen screen;
    screen.Play("cluster 5\nset clock manual\ntimeout S1\nrun 100ms\nhold AppendEntries\n");
    for (int i = 0; i < 101; ++i) screen.Play("heartbeat S1\n");
    CHECK(CountsOfSymbols(screen) == std::vector<std::size_t>(4, 101));
}

TEST_CASE("ring scene: of very many messages, each link has one symbol for each direction") {
    HeadlessScreen screen;
    screen.Play(
        "cluster 21\nset inflight 0\nset latency 50ms..70ms\nset election-timeout 2s..3s\n"
        "timeout S1\nrun 300ms\nload 150/s\nrun 300ms\n");
    screen.app_state.focused_event = nullptr;
    REQUIRE(screen.history.cluster().network().size() > 300);
    std::size_t symbol_count = 0;
    std::size_t message_count = 0;
    for (const SceneMessage& one : SceneOf(screen).messages) {
        if (one.message == nullptr) continue;
        symbol_count += 1;
        message_count += one.placement.count;
    }
    CHECK(symbol_count <= 2 * 20);
    CHECK(message_count == screen.history.cluster().network().size());
}

TEST_CASE("ring scene: a client's request and its reply stay off its card") {
    for (int server = 1; server <= 5; ++server) {
        HeadlessScreen screen;
        const std::string name = "S" + std::to_string(server);
        screen.Play("set latency 10ms\ntimeout " + name + "\nrun 100ms\nput x 1 to " + name + "\n");
        std::size_t envelope_count = 0;
        for (int step = 0; step < 60; ++step) {
            const RingScene scene = SceneOf(screen);
            for (const SceneMessage& one : scene.messages) {
                if (one.message != nullptr) continue;
                envelope_count += 1;
                CHECK_FALSE(one.box.Overlaps(scene.labels.back().box));
            }
            screen.Play("run 1ms\n");
        }
        CHECK(envelope_count > 0);
    }
}

TEST_CASE("ring scene: only the leader of the latest term is solid, unless a question is open") {
    HeadlessScreen screen;
    screen.Play("timeout S1\nrun 100ms\npartition {S1 S3} {S2 S4 S5}\ntimeout S2\nrun 100ms\n");
    const auto solid_terms = [&] {
        std::vector<std::size_t> terms;
        RecordingCanvas paper;
        screen.Draw([&](const View& view) {
            PaintCluster(view, paper, RingSceneOf(view, paper, {{0, 0}, {720, 480}}));
            // A disc is drawn as its outline and then its fill, which covers most of that.
            const std::vector<Shape>& shapes = paper.shapes();
            for (std::size_t i = 1; i < shapes.size(); ++i) {
                for (std::size_t term = 1; term <= 2; ++term) {
                    const Color solid = view.theme.Term(HueOf(term)).outline;
                    if (shapes[i].kind == ShapeKind::kDisc && shapes[i].color == solid &&
                        shapes[i - 1].kind == ShapeKind::kDisc && shapes[i - 1].color == solid)
                        terms.push_back(term);
                }
            }
        });
        return terms;
    };
    CHECK(solid_terms() == std::vector<std::size_t>{2});
    screen.app_state.narration.state = Narration::State::kQuestion;
    CHECK(solid_terms() == std::vector<std::size_t>{1, 2});
}

TEST_CASE("ring scene: while a question is open, neither a side nor a leader shows an answer") {
    HeadlessScreen screen;
    screen.Play("timeout S1\nrun 100ms\npartition {S1 S3} {S2 S4 S5}\ntimeout S2\nrun 100ms\n");
    for (const bool is_open : {false, true}) {
        if (is_open) screen.app_state.narration.state = Narration::State::kQuestion;
        screen.Draw([&](const View& view) {
            RecordingCanvas paper;
            PaintCluster(view, paper, RingSceneOf(view, paper, {{0, 0}, {720, 480}}));
            const Theme& theme = view.theme;
            for (const Color fill : {theme.panel_fill, theme.text.WithAlpha(0.07F)})
                CHECK(paper.Count(ShapeKind::kPolygon, fill) == (is_open ? 0 : 1));
            CHECK(IsStaleLeader(view, view.cluster.servers()[0]) == !is_open);
            // Gray means crashed.
            CHECK(paper.Count(ShapeKind::kDisc, theme.text_muted) == 0);
        });
    }
}

TEST_CASE("ring scene: a cut is drawn only once the servers are on their sides") {
    HeadlessScreen screen;
    const RingLayout whole = SceneOf(screen).layout;
    const auto draws_cut_at = [&](float fraction) {
        RecordingCanvas paper;
        screen.Draw([&](const View& view) {
            const auto lay_out = [&](const RingSpec& spec) {
                const RingLayout split = LayOutRing(spec);
                return fraction < 1 ? LayoutBetween(whole, split, spec, fraction) : split;
            };
            PaintCluster(view, paper, RingSceneOf(view, paper, whole.area, lay_out));
        });
        return paper.Count(ShapeKind::kPolyline, MakeTheme(screen.ui.settings.theme).alarm) > 0;
    };
    screen.Play("partition {S1 S3} {S2 S4 S5}\n");
    CHECK_FALSE(draws_cut_at(0.5F));
    CHECK(draws_cut_at(1));
    screen.Play("heal\npartition {S1 S2} {S3 S4 S5}\n");  // Nobody changes seats.
    CHECK(draws_cut_at(0.5F));
}

TEST_CASE("ring scene: what one server has sent against a cut is one symbol, on its side") {
    HeadlessScreen screen;
    screen.Play("set latency 10ms\npartition {S1 S3} {S2 S4 S5}\ntimeout S1\nrun 9ms\n");
    const RingScene scene = SceneOf(screen);
    REQUIRE(scene.messages.size() == 2);
    const SceneMessage& stopped = std::ranges::max(
        scene.messages, {}, [](const SceneMessage& one) { return one.placement.count; });
    CHECK(stopped.placement.count == 3);
    CHECK(stopped.symbol.candidate == "S1");
    REQUIRE(scene.layout.cuts.size() == 1);
    CHECK(DistanceTo(scene.layout.cuts[0], stopped.box.center()) < stopped.box.width());
    CHECK_FALSE(Crosses(scene.layout.cuts[0], scene.layout.node_centers[0], stopped.box.center()));
    CHECK(HitAreasOf(scene).size() == 2 + scene.links.size());
}

TEST_CASE("ring scene: entries that leave a leader together do not cover each other") {
    HeadlessScreen screen;
    screen.Play(
        "cluster 9\nset heartbeat 140ms\nset latency 10ms\ntimeout S1\n"
        "run 100ms\nput x 1 to S1\nrun until log S1 [1]\nrun 100us\n");
    screen.app_state.focused_event = nullptr;
    const RingScene scene = SceneOf(screen);

    for (const SceneMessage& a : scene.messages) {
        for (const SceneMessage& b : scene.messages)
            CHECK((&a == &b || !a.box.Inset(1).Overlaps(b.box.Inset(1))));
    }
    screen.Play("run 8ms\n");
    const auto is_single_entry = [](const SceneMessage& one) {
        return !one.symbol.labels.empty() && one.placement.count == 1;
    };
    CHECK(std::ranges::count_if(SceneOf(screen).messages, is_single_entry) == 8);
}

TEST_CASE("ring scene: many lost messages make their links dashed, and hide no server") {
    for (int servers = 3; servers <= 7; ++servers) {
        HeadlessScreen screen;
        screen.Play("cluster " + std::to_string(servers) +
                    "\ntimeout S1\nrun 100ms\ncrash S2\nset loss 75%\nload 200/s\n");
        screen.app_state.playing = true;
        screen.app_state.speed = {.factor = 1, .is_fixed = true};
        std::size_t lost_count = 0;
        for (int step = 0; step < 20; ++step) {
            INFO(servers, " servers, step ", step);
            screen.Play("run 23ms\n");
            screen.Draw([&](const View& view) {
                RecordingCanvas paper;
                const RingScene scene = RingSceneOf(view, paper, {{0, 0}, {720, 480}});
                PaintCluster(view, paper, scene);
                PaintMessages(view, paper, scene);
                CHECK(std::cmp_equal(
                    paper.CountDashed(ShapeKind::kLine, view.theme.alarm.WithAlpha(0.75F)),
                    std::ranges::count_if(scene.links, &SceneLink::is_drawn)));
                CHECK(paper.Count(ShapeKind::kFill, view.theme.alarm) == 0);
                std::set<std::pair<raft::NodeId, raft::NodeId>> links;
                for (const SceneMessage& one : scene.messages) {
                    if (one.is_in_flight || one.message == nullptr) continue;
                    lost_count += 1;
                    CHECK(links.emplace(one.message->from, one.message->to).second);
                    for (const Vec2 center : scene.layout.node_centers)
                        CHECK(Distance(center, NearestIn(one.box, center)) >
                              0.8F * scene.layout.node_radius);
                }
            });
        }
        CHECK(lost_count > 0);
    }
}

TEST_CASE("ring scene: what is finished leaves after a few seconds, but not from a page") {
    HeadlessScreen screen;
    screen.Play("cluster 5 spare 1\ntimeout S1\nrun 100ms\nput x 1\nrun 60ms\nadd S6\nrun 150ms\n");
    CHECK(SceneOf(screen).labels.size() == 1);
    screen.Play("run 1s\n");
    CHECK(SceneOf(screen).labels.empty());
    screen.app_state.narration.state = Narration::State::kWaiting;
    CHECK(SceneOf(screen).labels.size() == 1);
}

TEST_CASE("ring scene: the projector theme does not make the servers smaller") {
    for (const Vec2 window : {Vec2{1280, 720}, Vec2{1920, 1080}}) {
        for (int servers = 3; servers <= 9; ++servers) {
            INFO(window.x, " pixels, ", servers, " servers");
            HeadlessScreen screen(window);
            screen.Play("cluster " + std::to_string(servers) + "\ntimeout S1\nrun 130ms\n");
            const float usual_radius = screen.Ring().node_radius;
            screen.ui.settings.theme = ThemeKind::kProjector;
            CHECK(screen.Ring().node_radius >= usual_radius);
        }
    }
}

TEST_CASE("ring scene: a crashed server sends no reply, but an earlier one stays in flight") {
    for (const bool has_replied : {false, true}) {
        HeadlessScreen screen;
        screen.Play("set latency 10ms\ntimeout S1\nrun 100ms\nput x 1 to S1 no-session\n");
        screen.Play(has_replied ? "run 35ms\n" : "run 14ms\n");
        screen.Play("crash S1\nrun 1ms\n");
        REQUIRE(screen.history.cluster().simulation().clients.in_transit_count() == 1);
        CHECK(std::ranges::count(SceneOf(screen).messages, nullptr, &SceneMessage::message) ==
              (has_replied ? 1 : 0));
    }
}

}  // namespace render::views::ring_scene_test
