// Tests figure export.
//
// A figure must show its view without controls, be deterministic, and be well-formed for any run.
// SVG files of known runs are compared with tests/golden/figures.
#include "app/export/figures/figure.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include "app/core/scripts/assets.h"
#include "app/export/figures/alt_text.h"
#include "app/os/files.h"
#include "raft/base/random.h"
#include "raft/verify/fuzz/fuzzer.h"
#include "render/screen/screen.h"
#include "render/state/view_kinds.h"
#include "tests/app/helpers.h"
#include "tests/harness.h"
#include "tests/translation_checks.h"

namespace app::figure_test {

namespace views = render::views;

namespace {

using views::ViewKind;

// Returns the SVG, or the error message.
std::string TriedAs(const std::string& script, const exports::FigureOptions& options,
                    raft::Language language = raft::Language::kEnglish) {
    core::Workspace workspace(ScriptOf(script));
    workspace.run().document().FinishScript();
    views::UiState ui;
    ui.settings.language = language;
    ui.lists_events = true;
    ui.picture.selected_target = {raft::course::TargetKind::kServer, 0, 0};
    const auto figure = exports::DrawFigure(workspace.run(), ui, options);
    return figure.ok() ? exports::SvgOf(figure.value()) : figure.error().english();
}

std::string DrawnAs(const std::string& script, const exports::FigureOptions& options,
                    raft::Language language = raft::Language::kEnglish) {
    std::string svg = TriedAs(script, options, language);
    REQUIRE_MESSAGE(svg.starts_with("<svg"), svg);
    return svg;
}

exports::Figure FigureOf(const std::string& script, const exports::FigureOptions& options) {
    core::Workspace workspace = PlayedToEnd(script);
    views::UiState ui;
    return exports::DrawFigure(workspace.run(), ui, options).value();
}

std::string WarningsOf(const exports::Figure& figure) {
    std::string text;
    for (const raft::LocalizedText& warning : figure.warnings) text += warning.english() + "\n";
    return text;
}

core::TimeSpec At(const std::string& text) {
    return core::ParseTimeSpec(text).value();
}

std::string OfGallery(const std::string& name) {
    return ReadWholeFile("assets/gallery/" + name).value();
}

std::size_t Times(const std::string& text, const std::string& part) {
    std::size_t times = 0;
    for (auto at = text.find(part); at != text.npos; at = text.find(part, at + 1)) times += 1;
    return times;
}

// Returns the SVG's text in reading order. Texts at the same height form a line.
std::string Read(const std::string& svg) {
    std::map<float, std::multimap<float, std::string>> lines;
    for (auto at = svg.find("<text "); at != svg.npos; at = svg.find("<text ", at + 1)) {
        const auto number = [&](const char* name) {
            return std::stof(svg.substr(svg.find(name, at) + 4, 12));
        };
        const std::size_t begin = svg.find('>', at) + 1;
        const float y = number(" y=\"");
        const auto near = lines.lower_bound(y - 3);
        lines[near != lines.end() && near->first < y + 3 ? near->first : y].emplace(
            number(" x=\""), svg.substr(begin, svg.find('<', begin) - begin));
    }
    std::string all = "\n";
    for (const auto& [y, words] : lines) {
        for (const auto& [x, word] : words) all += word + " ";
        all.back() = '\n';
    }
    return all;
}

bool Has(const std::string& text, const std::string& part) {
    return text.find(part) != std::string::npos;
}

// Returns the bounds of each text in the SVG, from the top of its capitals to its baseline.
std::vector<std::pair<std::string, render::Rect>> TextBoxes(const std::string& svg) {
    std::vector<std::pair<std::string, render::Rect>> boxes;
    for (auto at = svg.find("<text "); at != svg.npos; at = svg.find("<text ", at + 1)) {
        const std::size_t begin = svg.find('>', at) + 1;
        const std::string tag = svg.substr(at, begin - at);
        const auto number = [&](const std::string& name) {
            const std::size_t found = tag.find(name + "=\"");
            return found == tag.npos ? 0 : std::stof(tag.substr(found + name.size() + 2));
        };
        const float size = number("font-size");
        const float width = Has(tag, "textLength") ? number("textLength") : size / 2;
        const float left = number(" x") - width * (Has(tag, "\"middle\"") ? 0.5F
                                                   : Has(tag, "\"end\"")  ? 1
                                                                          : 0);
        boxes.emplace_back(
            svg.substr(begin, svg.find('<', begin) - begin),
            render::Rect{{left, number(" y") - size * 0.75F}, {left + width, number(" y")}});
    }
    return boxes;
}

render::Rect BoxOfText(const std::string& svg, const std::string& text) {
    const auto boxes = TextBoxes(svg);
    const auto found =
        std::ranges::find_if(boxes, [&](const auto& one) { return one.first == text; });
    REQUIRE_MESSAGE(found != boxes.end(), text);
    return found->second;
}

exports::FigureOptions Of(const char* view, double width = 180) {
    return {.views = {*views::FindViewById(view)}, .width_mm = width};
}

// Returns the options for a panel at each bookmark, without a legend.
exports::FigureOptions LabeledInPlace(const char* view, double width = 180) {
    using enum raft::sim::ScreenPart;
    exports::FigureOptions options = Of(view, width);
    options.times = {At("bookmarks")};
    options.added_parts = {kCommitted};
    options.hidden_parts = {kLegend, kCommit};
    return options;
}

constexpr const char* kRun = "seed 3\nrun until leader\nput x 1\nrun 100ms\ncrash S1\nrun 300ms\n";

}  // namespace

TEST_CASE("golden: the figure of each view") {
    const std::string script =
        "cluster 3\ntimeout S1\nrun 30ms\nput x 1\nrun 35ms\nput y 2\nrun 10ms\ncrash S3\n";
    const auto check = [&](const std::string& id, raft::Language language, const char* suffix) {
        const exports::FigureOptions options{.views = {*views::FindViewById(id)}, .width_mm = 120};
        const std::string svg = DrawnAs(script, options, language);
        CHECK(svg == DrawnAs(script, options, language));
        CheckGolden("figures/" + id + suffix, svg);
    };
    for (const views::ViewSpec& row : views::kViewSpecs) {
        check(row.id, raft::Language::kEnglish, ".svg");
    }
    check("ring", kChinese, "-zh.svg");
}

TEST_CASE("figure: the legend explains dashed entries if none is solid") {
    const std::string logs =
        DrawnAs("cluster 3\ngiven S1 log [1]\n", {.views = {views::ViewById("logs")}});
    CHECK(Has(logs, "dashed: "));
    CHECK_FALSE(Has(logs, "solid: "));
}

TEST_CASE("figure: has the view's text and no controls") {
    const std::string inside = DrawnAs(kRun, {.views = {views::ViewById("internals")}});
    CHECK(Has(inside, ">persist<"));
    CHECK_FALSE(Has(inside, "Next stage"));
    const std::string ring = DrawnAs(kRun, {});
    CHECK(Has(ring, ">S3<"));
    CHECK(Has(ring, "width=\"180mm\""));
    CHECK_FALSE(Has(DrawnAs("cluster 3\n", {}), "Why no leader"));
    CHECK_FALSE(Has(DrawnAs(kRun, {.views = {views::ViewById("members")}}), "Click a server"));
}

TEST_CASE("figure: transient marks appear only if the options or the script ask for them") {
    using raft::sim::ScreenPart;
    const std::string run = "cluster 3\ntimeout S1\nrun 50ms\nput x 1\nrun until S2 holds 1:x=1\n";
    const std::vector both{views::ViewById("ring"), views::ViewById("logs")};
    const std::string plain = DrawnAs(run, {.views = both});
    for (const ScreenPart part :
         {ScreenPart::kTimers, ScreenPart::kProgress, ScreenPart::kClients, ScreenPart::kValues}) {
        const std::string shown = run + "show " + NameOf(part) + "\n";
        const std::string added = DrawnAs(run, {.views = both, .added_parts = {part}});
        INFO(shown);
        CHECK((added != plain));
        CHECK((DrawnAs(shown, {.views = both}) == added));
        CHECK((DrawnAs(shown, {.views = both, .hidden_parts = {part}}) == plain));
    }
    CHECK_FALSE(Has(plain, "prevLog"));
    CHECK(Has(DrawnAs(run, {.views = both, .shows_focus = true}), "prevLog"));
}

TEST_CASE("figure: lost messages and disk writes are left out by default") {
    const std::string led = "cluster 3\nset latency 10ms\ntimeout S1\nrun 50ms\n";
    const std::string lost = led + "run 30ms\nisolate S1\nput x 1 to S1\nrun 25ms\n";
    CHECK_FALSE(Has(DrawnAs(lost, {}), ">x=1<"));
    CHECK(Has(DrawnAs(lost, {.shows_focus = true}), ">x=1<"));

    const std::string writing = led + "set fsync 1ms\nput x 1\nrun until S2 holds 1:x=1\n";
    const std::vector logs{views::ViewById("logs")};
    const auto fills = [&](const std::string& script) {
        const render::Color fill = render::MakeTheme(render::ThemeKind::kLight).Term(0).fill;
        char color[8];
        std::snprintf(color, sizeof color, "#%02X%02X%02X", fill.r, fill.g, fill.b);
        return Times(DrawnAs(script, {.views = logs}), color);
    };
    CHECK(fills(writing) == 2);
    CHECK(fills(writing + "show disks\n") == 1);  // S2's entry is pale.
    const auto discs = [](const std::string& script) {
        return Times(DrawnAs(script, {.hidden_parts = {raft::sim::ScreenPart::kCommit},
                                      .hides_messages = true}),
                     "<circle");
    };
    CHECK(discs(writing) == discs(writing + "run 50ms\n"));
}

TEST_CASE("figure: messages can be left out of the cluster, but stay in the sequence diagram") {
    const std::string run =
        "cluster 3\ntimeout S1\nrun 50ms\nput x 1\nrun until S1 holds 1:x=1\nrun 2ms\n";
    CHECK(Has(DrawnAs(run, {}), ">x=1<"));
    CHECK_FALSE(Has(DrawnAs(run, {.hides_messages = true}), ">x=1<"));
    const std::vector diagram{views::ViewById("diagram")};
    CHECK((DrawnAs(run, {.views = diagram, .hides_messages = true}) ==
           DrawnAs(run, {.views = diagram})));
}

TEST_CASE("figure: a tally is drawn once, whichever view is beside the cluster") {
    for (const std::string setting : {"", "hide commands\n"}) {
        for (const auto view : {views::ViewById("logs"), views::ViewById("members")}) {
            const std::string figure = DrawnAs("cluster 3\n" + setting + "timeout S1\nrun 1ms\n",
                                               {.views = {views::ViewById("ring"), view}});
            CHECK_MESSAGE(Times(figure, ">Votes for S1<") == 1, setting);
        }
    }
}

TEST_CASE("figure: the legend explains only the marks that occur") {
    const exports::FigureOptions logs{.views = {views::ViewById("logs")}};
    const std::string run = "cluster 3\ntimeout S1\nrun 50ms\nput y 1\nrun 120ms\n";
    CHECK_FALSE(Has(DrawnAs(run, logs), "is committed"));
    CHECK(Has(DrawnAs(run + "put x 1\nrun until S2 holds 1:x=1\n", logs), "is committed"));
    CHECK(Has(DrawnAs(run + "show progress\n", logs), "matchIndex"));
    const std::string elected = "cluster 3\ntimeout S1\nrun until leader\nshow progress\n";
    CHECK(Has(DrawnAs(elected, logs), "nextIndex"));
    CHECK_FALSE(Has(DrawnAs(elected, logs), "matchIndex"));
}

TEST_CASE("figure: three panels fill a row of a page, and a shorter row is centered") {
    const auto headings = [](ViewKind view, std::size_t count) {
        exports::FigureOptions options{.views = {view}};
        for (std::size_t i = 1; i <= count; ++i)
            options.times.push_back(At(std::to_string(i) + "s"));
        const std::string svg = DrawnAs("cluster 3\nrun 500ms\nput x 1\nput x 2\n", options);
        std::vector<render::Vec2> corners;
        for (const auto& [text, box] : TextBoxes(svg)) {
            if (text.starts_with('(')) corners.push_back(box.min);
        }
        REQUIRE(corners.size() == count);
        return corners;
    };
    for (const ViewKind view : {views::ViewById("logs"), views::ViewById("ring")}) {
        const auto row = headings(view, 3);
        CHECK(row[2].y == row[0].y);
    }
    const auto rows = headings(views::ViewById("terms"), 3);
    CHECK(rows[2].x == doctest::Approx((rows[0].x + rows[1].x) / 2).epsilon(0.01));
}

TEST_CASE("figure: serif text is measured with the metrics of Times New Roman") {
    const auto width = [](const std::string& svg) {
        const std::size_t word = svg.find(">term 1</text>");
        REQUIRE(word != std::string::npos);
        const std::size_t at = svg.rfind("textLength=\"", word) + 12;
        return std::stof(svg.substr(at)) / std::stof(svg.substr(svg.rfind("size=\"", word) + 6));
    };
    const std::string serif = DrawnAs(kRun, {.use_serif_font = true});
    CHECK(Has(serif, "'Times New Roman'"));
    CHECK_FALSE(Has(DrawnAs(kRun, {}), "Times"));
    if (!core::FindAsset("fonts/Serif-Regular.ttf")) return;
    // The advance widths of "term 1" in Times New Roman, in em: .278 .444 .333 .778 .25 .5
    CHECK(width(serif) == doctest::Approx(2.583).epsilon(0.01));
}

TEST_CASE("figure: a small figure still labels each server with its term") {
    const std::string small = DrawnAs("cluster 9\nrun until leader\n", {.width_mm = 60});
    CHECK(Times(small, "t1<") == 9);
}

TEST_CASE("figure: each moment gets one panel letter, however many views it has") {
    exports::FigureOptions options{.views = {views::ViewById("ring"), views::ViewById("logs")},
                                   .times = {At("50ms"), At("400ms")}};
    const std::string two = Read(DrawnAs(kRun, options));
    CHECK(Has(two, "\n(a) 50.0 ms\n"));
    CHECK(Has(two, "\n(b) S1 crashes\n"));
    CHECK_FALSE(Has(two, "(c)"));
    options.times.pop_back();
    CHECK_FALSE(Has(DrawnAs(kRun, options), "(a)"));
}

TEST_CASE("figure: a panel marks what is new and lost since the last panel in its own past") {
    const std::string script =
        "cluster 2\nhold timers\ngiven S1 term 2 vote S1 role leader log "
        "[2:x=2]\n"
        "given S2 term 1 log [1:x=1]\nrun 1ms\nbookmark \"before\"\nheartbeat S1\nrun 2s\n"
        "expect log S2 [2]\nbookmark \"after\"\ngoto \"before\"\ncrash S1\nrun 3s\nbookmark "
        "\"instead\"\n";
    const auto drawn = [&](const char* first, const char* second) {
        return DrawnAs(script,
                       {.views = {views::ViewById("logs")}, .times = {At(first), At(second)}});
    };
    const std::string overwritten = drawn("bookmark:before", "bookmark:after");
    CHECK(Times(overwritten, "#C4262B\">x=1<") == 1);
    CHECK((Has(overwritten, "new entry") && Has(overwritten, "replaced")));
    for (const std::string& svg :
         {drawn("bookmark:after", "bookmark:instead"), drawn("bookmark:after", "bookmark:before")})
        CHECK_FALSE((Has(svg, "new entry") || Has(svg, "replaced")));
}

TEST_CASE("figure: a bookmark can have any title, and a caption") {
    const std::string title = "A title of more than sixty characters, which is too long for a name";
    const std::string script =
        "cluster 3\nbookmark \"x\" title \"" + title +
        "\" caption \"One \\\"word\\\"\" zh \"一\"\nrun 1ms\nbookmark \"y\" title \"" + title +
        "\" caption \"Two\"\n";
    const std::string svg = DrawnAs(script, {.times = {At("bookmarks")}});
    CHECK((Has(svg, "(a) " + title) && Has(svg, "(b) " + title)));
    CHECK(Has(svg, ">One &quot;word&quot;<"));
    CHECK(Has(DrawnAs(script, {.times = {At("bookmarks")}},
                      raft::explain::NextLanguage(raft::Language::kEnglish)),
              ">一<"));
    const std::string alone = DrawnAs(script, {.times = {At("bookmark:y")}});
    CHECK((Has(alone, ">A title") && Has(alone, ">Two<") && !Has(alone, "(a)")));
}

TEST_CASE("figure: without a legend, logs name their parts, and no conflict seems committed") {
    const std::string script =
        "cluster 3\ntimeout S2\nrun 50ms\nput x 1\nrun 99ms\nisolate S2\nput x 2 to S2\nrun 30ms\n"
        "box log S2 2 \"alone\"\nbookmark \"a\"\ntimeout S1\nrun 50ms\nput x 3 to S1 as C2\n"
        "run 99ms\nbookmark \"b\"\nheal\nrun 99ms\ncrash S3\ncut S2 -> S1\nbookmark \"c\"\n";
    const std::string svg = DrawnAs(script, LabeledInPlace("logs"));
    for (const char* once : {">index<", "number in", ">down<", ">link cut: S2 → S1<"})
        CHECK_MESSAGE(Times(svg, once) == 1, std::string(once));
    CHECK(Times(svg, ">leader<") == 4);
    CHECK(Times(svg, ">partition<") == 2);
    CHECK(Times(svg, ">committed<") == 2);  // In (b), x=3 is committed and x=2 is not.
    CHECK(Read(svg).ends_with("\nThe number in an entry is its term.\n"));
    CHECK(BoxOfText(svg, "(a)").min.y == BoxOfText(svg, "(c)").min.y);
    CHECK(BoxOfText(svg, "S2").min.y > BoxOfText(svg, "partition").min.y);
    CHECK(BoxOfText(svg, "S3").min.y < BoxOfText(svg, "partition").min.y);
    const render::Rect command = BoxOfText(svg, "x=2");
    CHECK(BoxOfText(svg, "alone").Contains({command.center().x + 25, command.min.y}));
}

TEST_CASE("figure: five panels and their states line up, and a caption fills the sixth cell") {
    std::string script = "cluster 3\ntimeout S1\nrun 50ms\n";
    for (const std::string name : {"a", "b", "c", "d", "e"})
        script += "put x 1\nrun 99ms\nbookmark \"" + name + "\" caption \"" + name + ".\"\n";
    exports::FigureOptions options = LabeledInPlace("logs");
    const std::string svg = DrawnAs(script, options);
    CHECK(BoxOfText(svg, "e.").min.x == doctest::Approx(BoxOfText(svg, "c.").min.x));
    options.added_parts.push_back(raft::sim::ScreenPart::kValues);
    std::set<long> state_xs;
    for (const auto& [text, box] : TextBoxes(DrawnAs(script, options))) {
        if (text == "State") state_xs.insert(std::lround(box.min.x));
    }
    CHECK(state_xs.size() == 3);  // One for each column of panels.
}

TEST_CASE("figure: a lone last panel is centered, with its caption below it") {
    std::string script = "cluster 3\ntimeout S1\nrun 50ms\nput x 1\n";
    for (const std::string name : {"a", "b", "c"})
        script += "run 99ms\nbookmark \"" + name + "\" caption \"" + name + ".\"\n";
    exports::FigureOptions options = LabeledInPlace("logs");
    options.width_mm = 90;
    const std::string svg = DrawnAs(script, options);
    CHECK(BoxOfText(svg, "a.").min.x + 10 < BoxOfText(svg, "c.").min.x);
    CHECK(BoxOfText(svg, "c.").min.x + 10 < BoxOfText(svg, "b.").min.x);
}

TEST_CASE("figure: no line to a commitIndex crosses the row of a crashed server") {
    exports::FigureOptions options = LabeledInPlace("logs");
    std::erase(options.hidden_parts, raft::sim::ScreenPart::kCommit);
    const std::string svg = DrawnAs(
        "cluster 3\ntimeout S1\nrun 50ms\ncrash S3\nput x 1\nrun 200ms\nbookmark \"a\"\n", options);
    CHECK(BoxOfText(svg, "commitIndex").center().x < BoxOfText(svg, "x=1").min.x);
}

TEST_CASE("figure: a paused leader is labeled as both") {
    const std::string svg = DrawnAs("cluster 3\ntimeout S1\nrun 50ms\npause S1\nbookmark \"a\"\n",
                                    LabeledInPlace("ring"));
    CHECK((Has(svg, ">leader<") && Has(svg, ">paused<")));
}

TEST_CASE("figure: a label of two lines breaks after its comma") {
    const std::string script =
        "cluster 1\ngiven S1 term 1 log [1]\n"
        "box log S1 1 \"entry 2 on 4 of 4 old, 3 of 3 new\"\nbookmark \"a\"\n";
    CHECK(Has(DrawnAs(script, LabeledInPlace("logs")), ">3 of 3 new<"));
}

TEST_CASE("figure: arrows to several logs share a line, which is labeled at its middle") {
    const std::string script = "cluster 5\narrow S1 to S2 S3 S4 S5 \"all\"\nbookmark \"a\"\n";
    const std::string svg = DrawnAs(script, LabeledInPlace("logs"));
    CHECK(std::abs(BoxOfText(svg, "all").max.y - BoxOfText(svg, "S3").max.y) < 1);
}

TEST_CASE("figure: panels move closer together to fit a page") {
    std::string script = "cluster 5\ngiven S1 term 1 log [1]\n";
    for (const std::string name : {"a", "b", "c", "d"})
        script += "bookmark \"" + name + "\" caption \"Text.\"\n";
    CHECK(WarningsOf(FigureOf(script, LabeledInPlace("logs", 60))) == "");
}

TEST_CASE("figure: without a legend, a long log folds around the ends of a box") {
    std::string script = "cluster 2\ngiven S1 term 1 log [";
    for (int i = 1; i <= 200; ++i) script += "1:x=" + std::to_string(i) + " ";
    script += "]\nbox log S1 150..200 \"new\"\nbookmark \"a\"\n";
    for (const double width : {88.9, 180.0}) {
        const exports::Figure figure = FigureOf(script, LabeledInPlace("logs", width));
        CHECK(WarningsOf(figure) == "");
        for (const char* text : {">1–149<", ">x=150<", ">x=200<", ">new<"})
            CHECK_MESSAGE(Has(exports::SvgOf(figure), text), std::string(text));
    }
}

TEST_CASE("figure: without a legend, the ring names roles, votes and messages") {
    const std::string script =
        "timeout S2\nrun 2ms\nnote S2 \"1 of 5 votes\"\nbookmark \"a\"\nrun until leader\n"
        "bookmark \"b\"\n";
    for (const double width : {88.9, 180.0, 400.0}) {
        const exports::Figure figure = FigureOf(script, LabeledInPlace("ring", width));
        CHECK(WarningsOf(figure) == "");
        for (const char* text :
             {">candidate<", ">1 of 5 votes<", ">RequestVote<", ">leader<", ">vote<"})
            CHECK_MESSAGE(Times(exports::SvgOf(figure), text) == 1, std::string(text));
    }
}

TEST_CASE("figure: a label is not beside a log that it skips") {
    const std::string svg = DrawnAs(
        "cluster 3\ngiven S1 term 1 log [1]\ngiven S2 term 1 log [1]\ngiven S3 term 1 log [1]\n"
        "box log S1 1 log S3 1 \"marked\"\n",
        {.views = {views::ViewById("logs")}});
    const float y = BoxOfText(svg, "marked").center().y;
    const auto distance = [&](const char* name) {
        return std::abs(BoxOfText(svg, name).center().y - y);
    };
    CHECK(std::min(distance("S1"), distance("S3")) < distance("S2") / 4);
}

TEST_CASE("figure: the gallery has the paper's logs, entry by entry") {
    CHECK(Read(OfGallery("figure-7.svg")) == R"(
1 2 3 4 5 6 7 8 9 10 11 12
leader 1 1 1 4 4 5 5 6 6 6 leads term 8
(a) 1 1 1 4 4 5 5 6 6
(b) 1 1 1 4
missing entries
extra
(c) 1 1 1 4 4 5 5 6 6 6 6
(d) 1 1 1 4 4 5 5 6 6 6 7 7
(e) 1 1 1 4 4 4 4
(f) 1 1 1 2 2 2 3 3 3 3 3
conflicting entries
number in entry: term
)");
    CHECK(Has(Read(OfGallery("figure-8.svg")), R"(
S1 1 2 S1 1 2 S1 1 2 4 S1 1 3 S1 1 2 4
S2 1 2 S2 1 2 S2 1 2 S2 1 3 S2 1 2 4
S3 1 S3 1 S3 1 2 S3 1 3 S3 1 2 4
S4 1 S4 1 S4 1 S4 1 3 S4 1
S5 1 S5 1 3 S5 1 3 S5 1 3 S5 1 3
)"));
    CHECK(
        Has(Read(OfGallery("figure-5.svg")), "term 1 term 2 term 3 term 4\nS1 S2 no leader S3\n"));
}

TEST_CASE("figure: Figure 8 fits a column, with one legend") {
    const std::string svg =
        DrawnAs(OfGallery("figure-8.raft"),
                {.views = {views::ViewById("logs")}, .times = {At("bookmarks")}, .width_mm = 88.9});
    CHECK(Has(Read(svg), "\n(a) term 2 (b) term 3\n"));
    CHECK(Times(svg, ">commitIndex<") == 1);
    CHECK(std::stof(svg.substr(svg.find("height=\"") + 8)) < 180);
}

TEST_CASE("figure: a log figure shows every entry, or has a band if it is too narrow") {
    std::size_t banded_count = 0;
    for (const std::size_t entries : {1U, 7U, 20U, 45U, 200U}) {
        std::string script = "cluster 2\ngiven S1 term 7 log [";
        for (std::size_t i = 0; i < entries; ++i) script += "7:x=1 ";
        for (const double width : {40.0, 88.9, 180.0}) {
            const std::string svg =
                TriedAs(script + "]\n", {.views = {views::ViewById("logs")}, .width_mm = width});
            CAPTURE(svg);
            if (Times(svg.substr(svg.find(">S1<")), ">7<") < entries) {
                CHECK(Has(svg, ">" + std::to_string(entries) + "<"));
                CHECK(Has(svg, ">ribbed band: more entries<"));
                banded_count += 1;
                continue;
            }
            // The indexes come first.
            CHECK(Times(svg.substr(svg.find(">S1<")), ">7<") == entries);
            CHECK(Has(svg, ">commands shortened or omitted<") == (Times(svg, ">x=1<") < entries));
        }
    }
    CHECK(banded_count == 6);
}

TEST_CASE("figure: logs and clusters have one size at any width, and are centered") {
    for (const char* const style : {"", "hide commands\n"}) {
        for (const char* const view : {"logs", "ring"}) {
            INFO(std::string(view), " ", std::string(style));
            const std::string script =
                std::string("given S1 term 6 log [3:x=1 3:x=2 5:y=1 6:y=2]\n") + style;
            exports::FigureOptions options = Of(view, 88.9);
            options.hidden_parts = {raft::sim::ScreenPart::kCommit};
            const exports::Figure column = FigureOf(script, options);
            options.width_mm = 180;
            const exports::Figure page = FigureOf(script, options);
            CHECK(page.height_mm() == doctest::Approx(column.height_mm()).epsilon(0.02));
            const render::Rect bounds = page.drawing->Bounds();
            CHECK(bounds.width() <= column.drawing->area().width());
            CHECK(std::abs(bounds.center().x - page.drawing->area().center().x) <= 1);
        }
    }
}

TEST_CASE("figure: in a column, Figure 7 is at most 60 mm high, with text of at least 8 points") {
    const exports::Figure figure = FigureOf(OfGallery("figure-7.raft"), Of("logs", 88.9));
    CHECK(figure.height_mm() <= 60);
    CHECK(WarningsOf(figure) == "");
    const std::string svg = exports::SvgOf(figure);
    const double points_per_unit =
        88.9 * exports::kPointsPerMillimetre / static_cast<double>(figure.drawing->area().width());
    for (const auto& [text, box] : TextBoxes(svg))
        CHECK(static_cast<double>(box.height()) / 0.75 * points_per_unit >= 7.95);
}

TEST_CASE("figure: panels are arranged to fit a page, or else a warning states the height") {
    const auto panels = [](const std::string& script, const char* view, int count) {
        exports::FigureOptions options = Of(view, 88.9);
        options.added_parts = {raft::sim::ScreenPart::kProgress};
        for (int i = 1; i <= count; ++i) options.times.push_back(At(std::to_string(40 * i) + "ms"));
        return FigureOf(script + "run 400ms\n", options);
    };
    const std::string repair = OfGallery("figure-7.raft");
    const std::string logs = repair.substr(0, repair.find("hide commands"));
    for (const exports::Figure& figure : {panels(logs, "logs", 3), panels("", "ring", 6)}) {
        CHECK(figure.height_mm() <= 220);
        CHECK_FALSE(Has(WarningsOf(figure), "mm high"));
    }
    const exports::Figure tall = panels(logs, "logs", 6);
    CHECK(Has(WarningsOf(tall),
              std::to_string(std::lround(std::ceil(tall.height_mm()))) + " mm high"));
}

TEST_CASE("figure: a warning counts the names and commands that have no room") {
    const exports::Figure crowd = FigureOf("cluster 51\n", Of("ring", 60));
    const std::size_t name_count = Times(exports::SvgOf(crowd), " t0<");
    CHECK(Has(WarningsOf(crowd),
              "no room for " + std::to_string(51 - name_count) + " of its labels"));
    std::string script = "cluster 3\ngiven S1 term 1 log [";
    for (int i = 0; i < 15; ++i) script += "1:x=1 ";
    const exports::Figure logs = FigureOf(script + "]\ntimeout S1\nrun 2ms\n", Of("logs", 88.9));
    CHECK(Has(exports::SvgOf(logs), "Votes for S1"));
    CHECK(Has(WarningsOf(logs), "shorten or omit 15 of their commands"));
    // Of the indexes 1 to 20, only 1, 5, 10, 15 and 20 have room.
    for (int i = 0; i < 5; ++i) script += "1:x=1 ";
    CHECK(Has(WarningsOf(FigureOf(script + "]\n", Of("logs", 88.9))),
              "no room for 15 of its labels"));
}

TEST_CASE("figure: a brace reaches from one event to another") {
    const auto with_brace = [](const std::string& range) {
        return TriedAs(
            "cluster 3\nset latency 10ms\ntimeout S1\nrun 100ms\ncrash S1\nrun 50ms\n"
            "bookmark \"late\"\ntimeout S2\nrun 60ms\nbrace S1 at " +
                range + " \"outage\"\n",
            {.views = {views::ViewById("diagram")}, .range_start = At("0s")});
    };
    CHECK(Has(with_brace("100ms..170ms"), ">outage<"));
    CHECK(with_brace("crash:1..election:2") == with_brace("100ms..170ms"));
    CHECK(with_brace("crash:1-5ms..bookmark:late") == with_brace("95ms..150ms"));
    CHECK(with_brace("election:2") == with_brace("150ms..170ms"));
    CHECK(with_brace("crash:2..200ms") == "line 10: there is no crash 2: this run has 1");
    CHECK(with_brace("term:2..crash:1") == "line 10: the time range ends before it begins");
}

TEST_CASE("figure: an entry that was given as a term is not called a no-op") {
    const std::string script =
        "cluster 2\ngiven S1 term 3 role leader log [1:x=1 2 3:noop] next 2\n"
        "given S2 log [1:x=1]\nrun 55ms\n";
    CHECK(Has(DrawnAs(script, {.views = {views::ViewById("diagram")}, .lists_fields = true}),
              "entries=[2, 3:noop]"));
    CHECK(Times(DrawnAs(script, {.views = {views::ViewById("logs")}}), ">no-op<") == 1);
}

TEST_CASE("figure: the other views omit nothing in a narrow figure") {
    std::string script = "run until leader\n";
    for (int i = 1; i <= 12; ++i) script += "put x 1 as C" + std::to_string(i) + "\n";
    for (int i = 0; i < 14; ++i)
        script += "run 500ms\ntimeout S" + std::to_string(1 + i % 2) + "\n";
    script = "timeout S3\n" + script;
    const auto in_column = [&](ViewKind view) {
        return DrawnAs(script, {.views = {view}, .width_mm = 88.9});
    };
    CHECK(Has(in_column(views::ViewById("clients")), ">C12<"));
    CHECK(Has(Read(in_column(views::ViewById("terms"))), "\n1 2 3 4 5 "));
    CHECK(Has(TriedAs(script + "load 200/s\nrun 1s\n",
                      {.views = {views::ViewById("diagram")}, .range_start = core::TimeSpec()}),
              "limit is 400"));
    CHECK(Has(in_column(views::ViewById("events")), " earlier events<"));
    const std::string story = DrawnAs(
        kRun, {.views = {views::ViewById("events")}, .range_start = At("0s"), .width_mm = 88.9});
    CHECK(Has(story, "leader of term 1"));
    CHECK(Has(story, "S1 crashed"));
}

TEST_CASE("figure: a sequence diagram labels a broadcast and each vote, also in a column") {
    for (const double width : {88.9, 180.0}) {
        const std::string svg = DrawnAs("fields none\nrun 20ms\ntimeout S2\nrun 1s\n",
                                        {.views = {views::ViewById("diagram")},
                                         .range_start = At("election:1"),
                                         .range_end = At("election:1+10ms"),
                                         .width_mm = width});
        CHECK(Times(svg, ">Candidate, term 1<") == 1);
        CHECK(Times(svg, ">RequestVote<") == 1);
        CHECK(Times(svg, ">yes<") == 4);
        CHECK(Has(svg, ">Leader"));
    }
}

TEST_CASE("figure: a sequence diagram has the client and the commit, unless they are left out") {
    const std::string run = "cluster 3\ntimeout S1\nrun until leader\nput x 5\nrun 150ms\n";
    exports::FigureOptions options = Of("diagram");
    const std::string full = DrawnAs(run, options);
    options.hidden_parts = {raft::sim::ScreenPart::kClients, raft::sim::ScreenPart::kCommit};
    const std::string bare = DrawnAs(run, options);
    for (const char* text : {">C1<", ">write x=5<", ">commit x=5<"}) {
        CHECK(Has(full, text));
        CHECK_FALSE(Has(bare, text));
    }
}

TEST_CASE("figure: an early time range of a long run has its client messages, or is refused") {
    const std::string start = "cluster 3\ntimeout S1\nrun 100ms\nput x 5\nrun 100ms\n";
    std::string reads;
    for (int i = 0; i < 250; ++i) reads += "get x mode local\nrun 1ms\n";
    exports::FigureOptions options = Of("diagram");
    options.range_start = At("90ms");
    options.range_end = At("190ms");
    // The cluster forgets the messages in the first run, and their request in the second.
    for (const std::string& rest : {reads, std::string("load 2000/s\nput y 1\nrun 1s\n")})
        CHECK(Has(DrawnAs(start + rest, options), "write x=5"));
    options.range_end.reset();
    CHECK(Has(TriedAs(start + reads, options), "too many client messages"));
}

TEST_CASE("figure: a sequence diagram covers whole elections, without the wait between them") {
    const std::string script = ReadWholeFile("assets/scenarios/split-vote.raft").value();
    exports::FigureOptions options = Of("diagram", 88.9);
    for (const auto& [time, requests, yes_count] :
         {std::tuple("election:1", 2U, 2U), {"election:2", 3U, 4U}}) {
        const std::string election = time;
        CAPTURE(election);
        options.times = {At(election)};
        const std::string svg = DrawnAs(script, options);
        CHECK(Times(svg, ">RequestVote<") >= requests);
        CHECK(Times(svg, ">yes<") >= yes_count);
        CHECK(Times(svg, ">no<") == 2);
        CHECK(Times(svg, ">split vote<") == 2);
        CHECK_FALSE(Has(svg, ">100 ms<"));
        CHECK(WarningsOf(FigureOf(script, options)) == "");
    }
}

TEST_CASE("figure: moments can be named by events, and are described in drawing order") {
    const std::string script = OfGallery("figures-4-and-5.raft");
    const auto time = [&](const char* name, core::Edge edge) {
        const auto found = core::TimeOf(ScriptOf(script), At(name), edge);
        return found.ok() ? raft::sim::PrintDuration(found.value()) : found.error().english();
    };
    CHECK(time("election:2", core::Edge::kBeginning) == "300ms");
    CHECK(time("election:2-10ms", core::Edge::kBeginning) == "290ms");
    CHECK(time("election:3", core::Edge::kEnd) == "870ms");  // Nobody wins it.
    CHECK(time("term:3+5ms", core::Edge::kEnd) == "775ms");
    CHECK(time("crash:1", core::Edge::kEnd) == "750ms");
    CHECK(time("election:5", core::Edge::kEnd) == "there is no election 5: this run has 4");
    CHECK(Has(time("bookmark:gone", core::Edge::kEnd), "gone"));
    const std::string svg = DrawnAs(script, {.times = {At("election:2"), At("election:1")}});
    CHECK(svg.find("S2 is the leader of term 2") < svg.find("S1 is the leader of term 1"));
    CHECK(Has(svg, "S1 is the leader of term 1"));
    CHECK_FALSE(Has(svg, "term 4"));
}

TEST_CASE("figure: bookmarks of several clusters, two leaders, and the dark theme's background") {
    const std::string two = "cluster 3\nbookmark \"three\"\n" +
                            std::string("cluster 5\ntimeout S1\nrun 50ms\nisolate S1\nrun 1s\n") +
                            "bookmark \"five\"\n";
    const std::string svg = DrawnAs(two, {.times = {At("bookmarks")}});
    CHECK(Has(svg, "(a) three: A Raft cluster of 3 servers"));
    CHECK(Has(svg, " is also a leader, in term 1."));
    CHECK(Has(TriedAs(two, {.times = {At("election:1")}}), "several clusters"));
    core::Workspace workspace = PlayedToEnd(kRun);
    views::UiState ui;
    ui.settings.theme = render::ThemeKind::kDark;
    const auto dark =
        exports::DrawFigure(workspace.run(), ui, exports::FigureOptions()).value().drawing;
    CHECK(dark->bounding_boxes().front() == dark->area());
    CHECK_FALSE(exports::DrawFigure(workspace.run(), ui,
                                    exports::FigureOptions{.views = {views::ViewById("server")}})
                    .ok());
}

TEST_CASE("figure: an annotation appears at its own moment, in the chosen language") {
    const std::string script =
        "timeout S1\nrun 5ms\nnote RequestVote S1 -> S2 \"asks\" zh \"请求\"\nbookmark \"a\"\n"
        "run 100ms\narrow S1 to S3 \"leads\"\n";
    for (const ViewKind view : {views::ViewById("ring"), views::ViewById("diagram")}) {
        CHECK(
            Has(DrawnAs(script, {.views = {view}, .times = {At("bookmark:a")}}, raft::Language{1}),
                ">请求<"));
        const std::string end = DrawnAs(script, {.views = {view}});
        CHECK(Has(end, ">leads<"));
        CHECK_FALSE(Has(end, ">asks<"));
    }
    core::Workspace workspace = PlayedToEnd("run 1ms\nnote log S1 9 \"x\"\nrender \"a.svg\"\n");
    views::UiState ui;
    const auto warnings =
        exports::DrawFigure(workspace.run(), ui, exports::FigureOptions()).value().warnings;
    REQUIRE(warnings.size() == 1);
    CHECK(warnings[0].english().starts_with("line 2 annotates something"));
}

TEST_CASE("figure: the annotations of a page appear on no other page or later state") {
    const std::string script =
        "timeout S1\nrun 5ms\nnote S1 \"asks\"\nsay \"One.\"\nrun 100ms\nsay \"Two.\"\n"
        "note S1 \"leads\"\nsay \"Three.\"\nnote S2 \"follows\"\nsay \"Four.\"\n";
    const auto notes_in = [](const std::string& svg) {
        std::string notes;
        for (const std::string note : {"asks", "leads", "follows"})
            notes += Has(svg, ">" + note + "<") ? note : "";
        return notes;
    };
    std::uint32_t page = 0;
    for (const std::string expected : {"asks", "", "leads", "follows"}) {
        core::Workspace workspace(ScriptOf(script));
        workspace.run().GoToPage(++page);
        views::UiState ui;
        CHECK(notes_in(exports::SvgOf(
                  exports::DrawFigure(workspace.run(), ui, Of("ring")).value())) == expected);
    }
    CHECK(notes_in(DrawnAs(script + "expect S1 leader\n", Of("ring"))) == "follows");
    CHECK(notes_in(DrawnAs(script + "crash S2\n", Of("ring"))).empty());
    CHECK(notes_in(DrawnAs(script, {.views = {views::ViewById("ring")}, .times = {At("1ms")}}))
              .empty());
}

TEST_CASE("figure: messages show their fields, on the arrows or in a key") {
    exports::FigureOptions options = Of("diagram");
    options.range_start = At("20ms");
    const std::string repair = DrawnAs(OfGallery("log-repair.raft"), options);
    CHECK(Has(Read(repair), "\nprevLogIndex=4 prevLogIndex=3 prevLogIndex=2\n"));
    CHECK(Has(Read(repair), "\nprevLogTerm=3 prevLogTerm=2 prevLogTerm=1\n"));
    CHECK(Has(repair, ">entries=[2, 3]<"));
    CHECK(Times(repair, ">success=false<") == 2);
    CHECK_FALSE(Has(repair, "leaderCommit"));

    options = Of("diagram", 88.9);
    CHECK_FALSE(Has(DrawnAs("timeout S2\nrun 30ms\n", options), "lastLogIndex"));
    options.lists_fields = true;
    const std::string election = DrawnAs("timeout S2\nrun 30ms\n", options);
    CHECK(Times(election, ">RequestVote: term=1, lastLogIndex=0, lastLogTerm=0<") == 1);
    CHECK(Times(election, ">1<") == 4 + 1);

    const std::string logs = DrawnAs(
        "given S1 term 2 log [1:x=1 2:x=2]\ntimeout S1\nrun 3ms\narrow RequestVote S1 -> S3\n",
        Of("logs"));
    CHECK(Has(logs, ">lastLogTerm=2<"));
    CHECK(Has(logs, ">term=3<"));
}

TEST_CASE("figure: two leaders and an entry that is stopped at the cut fit without a warning") {
    const std::string script =
        "cluster 5\ntimeout S1\nrun 50ms\nput x 1\nrun 60ms\n"
        "partition {S1 S3} {S2 S4 S5}\nput x 2 to S1\nrun 30ms\ntimeout S2\nrun until leader S2\n"
        "run 30ms\nput y 3 to S2 as C2\nrun 45ms\n";
    CHECK(WarningsOf(FigureOf(
              script, {.views = {views::ViewById("ring"), views::ViewById("logs")}})) == "");
}

TEST_CASE("figure: joint consensus names both sets of voters in a column, with subscripts") {
    exports::FigureOptions options = Of("members", 88.9);
    options.times = {At("150ms")};
    const std::string svg =
        DrawnAs(ReadWholeFile("assets/scenarios/joint-consensus.raft").value(), options);
    CHECK(Times(svg, ">old<") == 2);  // On the set, and on its tally.
    CHECK(Times(svg, ">new<") == 3);  // Also in the note below the sets.
    CHECK_FALSE(Has(svg, "C_"));
}

TEST_CASE("figure: servers can be renamed and hidden") {
    const std::string script = "name S1 \"alpha\" zh \"甲\"\nhide S2 S4\ntimeout S1\nrun 100ms\n";
    for (const char* view : {"ring", "logs", "diagram", "terms"}) {
        CAPTURE(view);
        const std::string svg = DrawnAs(script, Of(view));
        CHECK(Has(svg, ">alpha<"));
        CHECK(Has(svg, ">S3<"));
        for (const char* gone : {"S1", ">S2<", ">S4<"}) CHECK_FALSE(Has(svg, gone));
        CHECK(Has(DrawnAs(script + "hide none\n", Of(view), kChinese), ">S2<"));
    }
    CHECK(Has(DrawnAs(script, Of("events"), kChinese), "甲"));
    CHECK(Has(TriedAs("cluster 2\nhide S1 S2\n", Of("logs")), "hides all servers"));
}

TEST_CASE("figure: a brace spans its range, also over empty slots, and moves the next row down") {
    const std::string script = "cluster 2\ngiven S1 term 9 log [7 8]\ngiven S2 term 9 log [9]\n";
    const std::string svg = DrawnAs(script + "brace log S1 3..5 \"gap\"\n", Of("logs"));
    const render::Rect text = BoxOfText(svg, "gap");
    CHECK(text.center().x == doctest::Approx(BoxOfText(svg, "4").center().x).epsilon(0.01));
    CHECK(text.min.y > BoxOfText(svg, "8").max.y);
    CHECK(text.max.y < BoxOfText(svg, "9").min.y);
    CHECK(Has(DrawnAs(script + "box log S1 99999999999\n", Of("logs")), "<rect"));
}

TEST_CASE("figure: overlapping groups are labeled beside their own servers") {
    const std::string script =
        "cluster 5\ngiven S1 term 1 log [1]\ngroup S1 S2 S3 \"upper\"\ngroup S3 S4 S5 \"lower\"\n";
    const std::string logs = DrawnAs(script, Of("logs"));
    CHECK(BoxOfText(logs, "upper").center().y < BoxOfText(logs, "S3").min.y);
    CHECK(BoxOfText(logs, "lower").center().y > BoxOfText(logs, "S3").max.y);
    const std::string ring = DrawnAs(script, Of("ring"));
    CHECK(BoxOfText(ring, "upper").center().x > BoxOfText(ring, "S1").center().x);
    CHECK(BoxOfText(ring, "lower").center().x < BoxOfText(ring, "S1").center().x);
    const std::string nested =
        DrawnAs("cluster 5\ngroup S1 S2 S3 S4 S5 \"all\"\ngroup S1 S2 S3 \"part\"\n", Of("ring"));
    CHECK(BoxOfText(nested, "part").center().x > BoxOfText(nested, "S1").center().x);
    CHECK(BoxOfText(nested, "all").center().x < BoxOfText(nested, "S1").center().x);
}

TEST_CASE("figure: a trace has real names and footnotes") {
    const std::string trace =
        "cluster 2\nrecorded \"db1\" \"db2\"\nrun 2s\n"
        "seen S2 leader term 4 \"won\"\nfootnote S2 at 2s \"S1 had exited.\"\nrun 8s\n";
    const std::string svg = DrawnAs(trace, Of("diagram"));
    for (const char* text : {">db2<", ": db1 had exited.<"}) CHECK_MESSAGE(Has(svg, text), text);
    CHECK_FALSE(Has(DrawnAs(trace + "hide footnotes\n", Of("diagram")), "exited"));
}

TEST_CASE("figure: no two texts of an annotated figure overlap") {
    const std::pair<const char*, const char*> figures[] = {
        {"figure-6", "logs"},      {"figure-7", "logs"},
        {"figure-8", "logs"},      {"consistency-check", "logs"},
        {"log-repair", "diagram"}, {"election-restriction", "diagram"}};
    for (const auto& [name, view] : figures) {
        const std::string script = OfGallery(name + std::string(".raft"));
        for (const auto& [width, language] : {std::pair(88.9, raft::Language::kEnglish),
                                              {88.9, kChinese},
                                              {180, raft::Language::kEnglish}}) {
            exports::FigureOptions options = Of(view, width);
            if (Has(script, "\nbookmark")) options.times = {At("bookmarks")};
            const auto boxes = TextBoxes(DrawnAs(script, options, language));
            std::string overlaps;
            for (std::size_t a = 0; a < boxes.size(); ++a) {
                for (std::size_t b = 0; b < a; ++b) {
                    if (boxes[a].second.Overlaps(boxes[b].second))
                        overlaps +=
                            script.substr(0, 20) + boxes[a].first + "/" + boxes[b].first + " ";
                }
            }
            CHECK(overlaps == "");
        }
    }
}

TEST_CASE("figure: an SVG has no ids or styles that could clash, and names common fonts") {
    for (const views::ViewSpec& row : views::kViewSpecs) {
        const std::string svg =
            DrawnAs(kRun, {.views = {*views::FindViewById(row.id)}}, raft::Language{1});
        for (const char* shared : {" id=", "<style", "class=", "clip"})
            CHECK_FALSE(Has(svg, shared));
    }
    const std::string svg = DrawnAs(kRun, {}, raft::Language{1});
    for (const char* needed : {"tabular-nums", "'DejaVu Sans'", "text-anchor=\"middle\"",
                               "=\"'Noto Sans CJK SC',", "=\"Arial,"}) {
        CHECK_MESSAGE(Has(svg, needed), needed);
    }
}

TEST_CASE("figure: random runs give finite numbers and escaped text") {
    raft::Rng rng(7);
    const auto below = [&](std::uint64_t end) { return std::to_string(rng.Next() % end); };
    for (int run = 0; run < 12; ++run) {
        std::string script = "seed " + below(1000) + "\ncluster " + std::to_string(1 + run % 9) +
                             (run % 3 == 0 ? "" : " extended") + "\nset loss 20%\n";
        for (int line = 0; line < 12; ++line) {
            script += "run " + below(300) + "ms\n";
            if (line == 4) script += "put \"<a & 'b'>\" \"\\\"1\\\"\"\n";
            if (line == 7) script += "crash S1\n";
        }
        CAPTURE(script);
        for (const views::ViewSpec& row : views::kViewSpecs) {
            const std::string svg = DrawnAs(script, {.views = {*views::FindViewById(row.id)}});
            CHECK_FALSE(Has(svg, "nan"));
            CHECK_FALSE(Has(svg, "\"inf"));
            CHECK_FALSE(Has(svg, "<a &"));
        }
    }
}

TEST_CASE("figure: in random runs, the alt text and speaker notes agree with the servers' state") {
    int behind = 0;  // States in which the leader's term is not the highest.
    for (std::uint64_t seed = 1; seed <= 200 && (seed <= 10 || behind < 20); ++seed) {
        raft::sim::Cluster cluster;
        cluster.SetRecording(false);
        for (const auto& [at, command] : raft::verify::RunFuzzer(seed).script.commands) {
            cluster.RunUntil(at);
            (void)cluster.Do(command);
            const std::string text = exports::AltTextOf(cluster, raft::Language::kEnglish);
            INFO("seed ", seed, ": ", text);
            CHECK(Has(text, "of " + std::to_string(cluster.servers().size()) + " servers"));
            raft::Term highest = 0;
            std::vector<raft::Term> led;
            for (const raft::sim::Server& server : cluster.servers()) {
                const raft::Node& node = server.node();
                const std::string name = raft::PrintServer(server.id());
                const std::string term = std::to_string(node.current_term());
                highest = std::max(highest, node.current_term());
                const bool leads = server.up() && node.role() == raft::Role::kLeader;
                if (leads) led.push_back(node.current_term());
                CHECK(Has(text, name + " is ") == leads);
                CHECK((!leads || Has(text, name + " is also a leader, in term " + term + ".") ||
                       Has(text, name + " is the leader of term " + term + " and has committed " +
                                     std::to_string(node.commit_index()) + " of " +
                                     std::to_string(node.log().last_index()) + " entries.")));
            }
            CHECK(Has(text, "no leader, and the highest term is " + std::to_string(highest) +
                                ".") == led.empty());
            if (led.empty()) continue;
            CHECK(Has(text, "the leader of term " + std::to_string(std::ranges::max(led)) + " "));
            behind += std::ranges::max(led) < highest ? 1 : 0;
        }
    }
    CHECK(behind >= 20);
}

TEST_CASE("figure: alt text names the targets of an annotation in words") {
    const exports::Figure figure = FigureOf(
        "cluster 2\ngiven S1 term 1 log [1 1]\ngiven S2 term 1 log [1 1]\n"
        "box log S1 1..2 log S2 1..2 \"equal\"\n",
        {.views = {views::ViewById("logs")}});
    CHECK(figure.alt_text.ends_with(" entries 1 to 2 on S1 and S2: equal."));
}

TEST_CASE("figure: a diagram has the heartbeat from which the followers learn of a commit") {
    const std::string svg = DrawnAs(ReadWholeFile("tests/paper/demos/one-write.raft").value(),
                                    {.views = {views::ViewById("diagram")}});
    CHECK(Times(svg, "leaderCommit") == 1);
}

TEST_CASE("figure: without a legend, crowded labels stay legible") {
    const auto drawn = [](const std::string& script, const char* view, double width) {
        exports::FigureOptions options = Of(view, width);
        options.hidden_parts = {raft::sim::ScreenPart::kLegend};
        return DrawnAs(script, options);
    };
    const std::string elected = "cluster 3\ntimeout S1\nrun 40ms\n";
    SUBCASE("a long command is shortened") {
        const std::string script =
            elected + "put configuration " + std::string(36, 'a') + "\nrun 100ms\n";
        CHECK(Times(drawn(script, "logs", 60), ">config") == 3);
    }
    SUBCASE("arrows can be told apart") {
        const std::string script =
            elected +
            "arrow S1 to S2 \"first\"\narrow S2 to S1 \"second\"\narrow S3 to S3 \"loop\"\n";
        const std::string logs = drawn(script, "logs", 90);
        CHECK_FALSE(BoxOfText(logs, "first").Overlaps(BoxOfText(logs, "second")));
        const std::string ring = drawn(script, "ring", 90);
        CHECK(Has(ring, ">loop<"));
        CHECK(Has(ring, "stroke-dasharray"));
    }
    SUBCASE("a client is drawn level with its server, or else named in a note") {
        const std::string script = elected + "arrow S2 to C7 \"try S1\"\n";
        const std::string logs = drawn(script, "logs", 90);
        CHECK(BoxOfText(logs, "try S1").max.x < BoxOfText(logs, "C7").min.x);
        CHECK(std::abs(BoxOfText(logs, "C7").center().y - BoxOfText(logs, "S2").center().y) < 3);
        CHECK(Has(drawn(script, "ring", 90), ">S2 → C7<"));
    }
    SUBCASE("a lost arrow has no head") {
        for (const char* view : {"logs", "ring"}) {
            const auto heads = [&](const std::string& line) {
                return Times(drawn(elected + line, view, 90), "<polygon");
            };
            CHECK(heads("arrow S2 to S3\n") > heads(""));
            CHECK(heads("arrow S2 to S3 lost\n") == heads(""));
        }
    }
    SUBCASE("a large ring names its leader and its crashed server") {
        const std::string svg = drawn("cluster 30\ntimeout S1\nrun 40ms\ncrash S9\n", "ring", 90);
        CHECK(Has(svg, ">S1<"));
        CHECK(Has(svg, ">S9<"));
    }
    SUBCASE("the headings of folded columns are shortened") {
        const std::string script =
            elected + "load 1000/s\nrun 1s\ncrash S3\nrun 500ms\nrestart S3\nrun 1s\n";
        CHECK(Has(drawn(script, "logs", 90), ">…2"));
    }
}

}  // namespace app::figure_test
