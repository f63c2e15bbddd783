// Tests slides: their steps, captions and notes, that their layout does not move, and that several
// files are written together or not at all.
#include "app/export/slides/deck.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <filesystem>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "app/core/workspace/open_script.h"
#include "app/export/figures/figure_files.h"
#include "app/export/slides/slide_files.h"
#include "app/os/files.h"
#include "raft/base/text.h"
#include "raft/explain/summary/summary.h"
#include "render/state/view_kinds.h"
#include "tests/app/helpers.h"
#include "tests/translation_checks.h"

namespace app::slides_test {

namespace {

namespace views = render::views;

exports::Deck DeckOf(const exports::DeckPart& part, Language language = Language::kEnglish) {
    auto deck = exports::DrawDeck({part}, {.language = language});
    REQUIRE_MESSAGE(deck.ok(), (deck.ok() ? std::string() : deck.error().english()));
    return std::move(deck.value());
}

exports::DeckPart Builtin(const std::string& id, std::vector<core::NumberRange> steps = {}) {
    return {core::LoadBuiltin(id).value(), std::move(steps)};
}

bool Has(const std::string& text, std::string_view part) {
    return text.find(part) != std::string::npos;
}

// Returns the attribute `name` of the element at offset `element`.
float Attribute(const std::string& svg, std::size_t element, const std::string& name) {
    return std::stof(svg.substr(svg.find(" " + name + "=", element) + name.size() + 3, 12));
}

// Returns whether the text at offset `at` is a name in a tally. That name follows the outline of a
// nearly square box with the same center, and fills most of it, unlike the name of a highlighted
// server.
bool IsInSmallBox(const std::string& svg, std::size_t at) {
    const std::size_t box = svg.rfind("<rect ", at);
    if (box == svg.npos) return false;
    const float side = Attribute(svg, box, "width");
    const float below_top = Attribute(svg, at, "y") - Attribute(svg, box, "y");
    return std::abs(Attribute(svg, box, "height") - side) < side / 8 &&
           std::abs(Attribute(svg, box, "x") + side / 2 - Attribute(svg, at, "x")) < 0.1F &&
           below_top > 0 && below_top < side && Attribute(svg, at, "font-size") > side / 2;
}

// Returns whether the text at offset `at` is the name on a RequestVote or PreVote. That name
// directly follows the polygon of its drop, unlike the name of a server.
bool IsOnMessage(const std::string& svg, std::size_t at) {
    return svg.rfind("<polygon ", at) == svg.rfind('<', at - 1);
}

// Returns the coordinates of each text in the figure that consists of a server's name, except
// for those in tallies and on requests for votes, which move.
std::multimap<std::string, std::string> NamePositions(const exports::Slide& slide) {
    const std::string svg = exports::SvgOf(slide.figure);
    std::multimap<std::string, std::string> positions;
    for (auto at = svg.find("<text "); at != svg.npos; at = svg.find("<text ", at + 1)) {
        const std::size_t begin = svg.find('>', at) + 1;
        const std::string text = svg.substr(begin, svg.find('<', begin) - begin);
        if (text.size() != 2 || text[0] != 'S' || IsInSmallBox(svg, at) || IsOnMessage(svg, at))
            continue;
        positions.emplace(text, svg.substr(at, svg.find(" font-size", at) - at));
    }
    return positions;
}

// Returns which of the first two places at which a server is named move within a section: "ring"
// for that in the cluster, and "rows" for that before its log.
std::set<std::string> WhatMoves(const exports::Deck& deck) {
    std::map<std::tuple<std::size_t, std::string, int, bool>, std::set<std::string>> seen;
    for (const exports::Slide& slide : deck.slides) {
        if (!slide.content.bullet_points.empty()) continue;
        std::map<std::string, int> times;
        // A name moves up within its server once a lesson shows the term below it.
        const std::string svg = exports::SvgOf(slide.figure);
        const bool has_terms = Has(svg, ">term ") || Has(svg, ">任期 ");
        for (const auto& [name, position] : NamePositions(slide)) {
            const int time = times[name]++;
            if (time < 2)
                seen[{slide.cluster_section_index, name, time, has_terms}].insert(position);
        }
        const render::Rect drawn = slide.figure.drawing->Bounds();
        CHECK(drawn == slide.figure.drawing->area());
    }
    std::set<std::string> moving;
    for (const auto& [key, positions] : seen) {
        if (positions.size() > 1) moving.insert(std::get<2>(key) == 0 ? "ring" : "rows");
    }
    return moving;
}

struct KnownMove {
    std::string id{};
    std::string place{};  // As in `WhatMoves`.
    std::optional<Language> only_in{};
};

// The decks in which servers move. Each must still do so, so that this list can only shrink.
const KnownMove kKnownMoves[] = {
    // The ring widens for a server that did not exist before.
    {"missing-snapshot", "ring"},
    // A partition makes two servers change places, so that each side is together.
    {"lesson-03-terms", "ring"},
    // No single layout has room for the clients' cards of every step.
    {"linearizability", "ring"},
    {"read-index", "ring", kChinese},
    // The cards of the disks name servers too, and push the servers aside.
    {"lecture-1", "ring"},
    {"lesson-14-persistent-state", "rows"},
    {"bug-answer-before-disk", "rows"},
    // The Clients view names a server at each request.
    {"follower-lease", "rows"},
    {"leader-lease", "rows"},
    {"bug-lease-without-drift-bound", "rows"},
    // In the Membership view, a server moves when its configuration changes.
    {"interrupted-change", "rows"},
    {"joint-consensus", "rows"},
    {"learners", "rows"},
    {"remove-the-leader", "rows"},
    {"removed-server", "rows"},
    {"removed-server-ignored", "rows"},
    {"single-server-change", "rows"},
    {"symptom-added-before-removing", "rows"},
    {"symptom-added-second", "rows"},
    {"two-majorities", "rows"},
    {"unknown-candidate", "rows"},
    {"bug-change-before-commit", "rows"},
    {"bug-last-voter-keeps-term", "rows"},
    {"bug-leave-at-once", "rows"},
    {"bug-overlapping-changes", "rows"},
    {"bug-removed-never-campaigns", "rows"},
    {"bug-switch-at-once", "rows"},
};

std::set<std::string> KnownMovesOf(const std::string& id, Language language) {
    std::set<std::string> places;
    for (const KnownMove& move : kKnownMoves) {
        if (move.id == id && move.only_in.value_or(language) == language) places.insert(move.place);
    }
    return places;
}

}  // namespace

TEST_CASE("slides: servers and logs stay in place, and every caption is complete") {
    // Logs that grow, new members, snapshots, long logs, a lesson, a forgotten term, a single
    // command, a request for a vote and a challenge.
    const std::set<std::string> sample{"figure-8",         "single-server-change",
                                       "snapshot",         "replication",
                                       "log-repair-naive", "lesson-04-log-replication",
                                       "omitted-rules",    "bug-continue-after-failed-write",
                                       "transfer",         "challenge-majority"};
    const bool full = std::getenv("RAFTARIUM_FULL") != nullptr;
    for (const KnownMove& move : kKnownMoves) CHECK_MESSAGE(core::FindScenario(move.id), move.id);
    for (const core::Scenario& scenario : core::Scenarios()) {
        for (const Language language : {Language::kEnglish, kChinese}) {
            const std::set<std::string> known_moves = KnownMovesOf(scenario.id, language);
            if (!full && !sample.contains(scenario.id) && known_moves.empty()) continue;
            CAPTURE(scenario.id);
            CAPTURE(language == kChinese);
            const exports::DeckPart part = Builtin(scenario.id);
            const exports::Deck deck = DeckOf(part, language);
            CHECK(deck.warnings.empty());
            CHECK(raft::Join(WhatMoves(deck), " ") == raft::Join(known_moves, " "));
            for (const exports::Slide& slide : deck.slides) {
                CHECK_FALSE(slide.content.title.ends_with("…"));
                CHECK_FALSE(slide.content.caption.empty());
                for (const std::string& paragraph : slide.content.caption) {
                    CHECK_MESSAGE(Has(Joined(slide.speaker_notes), paragraph), paragraph);
                    if (!RecordsAnswers(part.script.kind))
                        CHECK_FALSE(Has(paragraph, language == kChinese ? "试一试：" : "Try it:"));
                }
            }
        }
    }
}

TEST_CASE("slides: in a long section, each slide describes the state that it has on its own") {
    // More steps than `StepPlayer` keeps runs for, with branches, questions and tasks among them.
    std::string pages = "cluster 3\ntimeout S1\nrun until leader S1\n";
    std::string bookmarks = pages;
    for (int i = 1; i <= 20; ++i) {
        const std::string n = std::to_string(i);
        const std::string write = "put x " + n + "\nrun 30ms\n";
        pages +=
            write +
            (i % 7 == 0 ? "ask \"Is it committed?\"\nchoice \"Yes\" right\nchoice \"No\" wrong\n"
             : i == 16
                 ? "task \"Crash S3.\" until S3 crashed\ncrash S3\ndone says \"It is down.\"\n"
                 : "say \"Write " + n + ".\"\n");
        bookmarks +=
            (i == 15 ? "goto \"at 3\"\ncrash S2\n" : "") + write + "bookmark \"at " + n + "\"\n";
    }
    for (const std::string& text : {pages, bookmarks}) {
        const exports::DeckPart whole{ScriptOf(text)};
        std::vector<exports::Slide> alone;
        for (std::uint64_t step = 1; step <= 20; ++step) {
            for (const exports::Slide& slide : DeckOf({whole.script, {{step, step}}}).slides)
                alone.push_back(slide);
        }
        const exports::Deck deck = DeckOf(whole);
        REQUIRE(deck.slides.size() == alone.size());
        for (std::size_t i = 0; i < alone.size(); ++i) {
            CAPTURE(i);
            CHECK(deck.slides[i].figure.alt_text == alone[i].figure.alt_text);
            CHECK(Joined(deck.slides[i].speaker_notes) == Joined(alone[i].speaker_notes));
        }
    }
}

TEST_CASE("slides: the last page after many long runs has its text") {
    std::string text;
    for (int i = 0; i < 20; ++i)
        text += "cluster 5\nrun 100s\nsay \"Cluster " + std::to_string(i + 1) + ".\"\n";
    const exports::Deck deck = DeckOf({ScriptOf(text), {{20, 20}}});
    CHECK(Joined(deck.slides.at(0).content.caption) == Joined({"Cluster 20."}));
}

TEST_CASE("slides: a server is drawn from the step at which it is no longer hidden") {
    const exports::Deck deck = DeckOf({ScriptOf(
        "# lesson: 1\ncluster 3\nhide S3\nsay \"Two.\"\nrun 1ms\nhide none\nsay \"Three.\"\n")});
    REQUIRE(deck.slides.size() == 2);
    CHECK_FALSE(NamePositions(deck.slides[0]).contains("S3"));
    CHECK(NamePositions(deck.slides[1]).contains("S3"));
}

TEST_CASE(
    "slides: the figure marks a new cluster and a jump back in time, also if steps are skipped") {
    const auto script = ScriptOf(
        "cluster 3\nbookmark \"a\"\nrun 1ms\nsay \"One.\"\nrun 9ms\nsay \"Two.\"\n"
        "goto \"a\"\ncrash S1\nrun 20ms\nsay \"Three.\"\n"
        "cluster 3\nsay \"Four.\"\nrun 1ms\nsay \"Five.\"\n");
    const auto check = [&](std::vector<core::NumberRange> steps, const Lines& labels) {
        const exports::Deck deck = DeckOf({script, std::move(steps)});
        REQUIRE(deck.slides.size() == labels.size());
        for (std::size_t i = 0; i < labels.size(); ++i)
            CHECK_MESSAGE(Has(exports::SvgOf(deck.slides[i].figure), ">" + labels[i] + "<"), i);
    };
    check({}, {"Example 1", "Example 1", "Same cluster, rewound · Example 1",
               "New cluster · Example 2", "Example 2"});
    check({{2, 2}, {1, 1}, {5, 5}},
          {"Example 1", "Same cluster, rewound · Example 1", "New cluster · Example 2"});
    CHECK_FALSE(
        Has(exports::SvgOf(DeckOf(Builtin("replication", {{1, 1}})).slides[0].figure), ">Example"));
}

TEST_CASE("slides: a log entry keeps its place while the logs grow") {
    exports::DeckPart part = Builtin("figure-8");
    part.views = {views::ViewById("logs")};
    std::set<std::string> places;
    for (const exports::Slide& slide : DeckOf(part).slides) {
        const std::string svg = exports::SvgOf(slide.figure);
        const std::size_t at = svg.rfind("<text ", svg.find(">x=1<"));
        REQUIRE(Has(svg, ">x=1<"));
        places.insert(svg.substr(at, svg.find(" font-size", at) - at));
    }
    CHECK(places.size() == 1);
}

TEST_CASE("slides: with five servers, entries have large text, and none is under 2.5%") {
    // Inter's digits are 0.727 em high, and its lines 1.21 em.
    for (const char* id : {"minority-partition", "figure-8"}) {
        for (const exports::Slide& slide : DeckOf(Builtin(id)).slides) {
            CAPTURE(id);
            const std::string svg = exports::SvgOf(slide.figure);
            const auto size_at = [&](std::size_t at) { return std::stof(svg.substr(at + 11, 9)); };
            // The logs are drawn last, and S1 is their first row.
            std::size_t at = svg.rfind(">S1<");
            const std::size_t command = svg.find(">x=1<", at);
            if (command != svg.npos)
                CHECK(size_at(svg.rfind("font-size=", command)) * 0.727F >= 18);
            for (at = 0; (at = svg.find("font-size=", at + 1)) != svg.npos;)
                CHECK(size_at(at) * 1.21F >= 18);
        }
    }
}

TEST_CASE("slides: a step shows messages only until they have had a result, and no fields") {
    const exports::Deck deck = DeckOf(Builtin("minority-partition"));
    const auto svg = [&](std::size_t i) { return exports::SvgOf(deck.slides.at(i).figure); };
    CHECK(Has(svg(1), "prevLogIndex 1"));  // S2 checks the entry that the text is about.
    for (std::size_t i = 0; i < deck.slides.size(); ++i) {
        CHECK_FALSE_MESSAGE(Has(svg(i), "leaderCommit"), i);
        CHECK_FALSE_MESSAGE((i != 1 && Has(svg(i), "prevLogIndex")), i);
        CHECK_FALSE_MESSAGE(Has(svg(i), "not on disk"), i);
    }
}

TEST_CASE("slides: a caption has whole sentences, and the notes have the rest") {
    const std::string first = "S1 is elected, e.g. by all three servers.";
    std::string rest = " Then";
    for (int i = 0; i < 50; ++i) rest += " more";
    const exports::Deck deck =
        DeckOf({ScriptOf("cluster 3\nsay \"Start.\"\ntimeout S1\nrun until leader\nsay \"" + first +
                         rest + "\"\n")});
    REQUIRE(deck.slides.size() == 2);
    CHECK(deck.slides[1].content.caption == Lines{first});
    CHECK(deck.slides[1].speaker_notes.front() == first + rest);
    CHECK(Has(Joined(deck.slides[1].speaker_notes), "Main events of this step: "));
    CHECK(Has(Joined(deck.slides[1].speaker_notes), "S1 was elected leader of term 1 by"));
    CHECK(Has(deck.slides[1].speaker_notes.back(), "S1 is the leader of term 1"));
}

TEST_CASE("slides: a lesson's task is followed by its result and explanation") {
    const auto slides = DeckOf(Builtin("lesson-10-figure-8", {{3, 3}})).slides;
    REQUIRE(slides.size() == 2);
    CHECK(slides[1].content.caption.at(0).starts_with("(d) A majority"));
}

TEST_CASE("slides: a question shows its choices, and only the notes have the answer") {
    const auto slide = DeckOf(Builtin("lesson-03-terms", {{3, 3}})).slides.at(0);
    CHECK(slide.content.caption.back() == "(A) C1  (B) C2  (C) Both  (D) Neither");
    CHECK(std::ranges::count(slide.speaker_notes, "Answer: C2") == 1);
}

TEST_CASE("slides: a text that is marked as a question has no title or mark that answers it") {
    const exports::Deck deck = DeckOf({ScriptOf(
        "cluster 3\ntimeout S1\nrun until leader\nput y 1\nrun until commit 1\nisolate S1\nput x 1 "
        "to S1\n"
        "run 20ms\nsay \"S1 has x. Is it committed?\" question about commit\nsay \"No.\"\n")});
    const auto asks = std::ranges::find(
        deck.slides, "Question", [](const exports::Slide& slide) { return slide.content.title; });
    REQUIRE(asks != deck.slides.end());
    CHECK(asks->content.caption.back().ends_with("Is it committed?"));
    for (const char* mark : {"knows entry", "acknowledged", "Majority", "commitIndex", "solid"})
        CHECK_FALSE_MESSAGE(Has(exports::SvgOf(asks->figure), mark), mark);
    CHECK(Has(exports::SvgOf((asks + 1)->figure), "knows it is committed"));
}

TEST_CASE("slides: only a text that is marked as an invitation is omitted") {
    exports::DeckPart part = Builtin("first-election");
    part.script.script = ScriptOf(
                             "cluster 3\nsay \"Try it: wait.\"\npause-here\n"
                             "say \"Your turn.\" invitation\n")
                             .script;
    const exports::Deck deck = DeckOf(part);
    REQUIRE(deck.slides.size() == 1);
    CHECK(deck.slides[0].content.caption == Lines{"Try it: wait."});
}

TEST_CASE("slides: the subjects of a scenario's texts choose the figure, and their words do not") {
    const auto figure = [](const std::string& say_line) {
        exports::DeckPart part = Builtin("first-election");
        part.script.script =
            ScriptOf(
                "cluster 3 extended\ntimeout S1\nrun until leader\nrun until commit 1\nget x\n" +
                say_line)
                .script;
        return exports::SvgOf(DeckOf(part).slides.at(0).figure);
    };
    const std::string plain = figure("say \"Look.\"\n");
    CHECK(figure("say \"A client, a log, nextIndex.\"\n") == plain);
    CHECK(figure("say \"Look.\" about clients\n") != plain);
    const std::string with_logs = figure("say \"Look.\" about logs\n");
    CHECK(with_logs != plain);
    CHECK(figure("say \"Look.\" about logs progress\n") != with_logs);
}

TEST_CASE("slides: the steps of a summary are not labeled as rewound") {
    const auto deck =
        DeckOf({ScriptOf("seed 10\ncluster 5\nrun until leader\nrun 30ms\nput x 1\nrun 60ms\n"
                         "crash leader\nrun 400ms\n")});
    REQUIRE(deck.slides.size() == 3);
    for (const auto& slide : deck.slides) CHECK(slide.content.example.Label().empty());
}

TEST_CASE("slides: pandoc's input marks the answer to a question on a text slide") {
    const auto deck =
        DeckOf({ScriptOf("slide \"Q\"\npoint \"p\"\nask \"Who?\"\nchoice \"Leader\" right\nchoice "
                         "\"Nobody\" wrong\n")});
    const std::string all = exports::PandocMarkdown(deck);
    REQUIRE(all.find("✓") != all.npos);
    for (auto at = all.find("✓"); at != all.npos; at = all.find("✓", at + 1))
        CHECK(all.substr(0, at).ends_with("Leader "));
}

TEST_CASE("slides: titles, text slides and speaker notes reach every format") {
    const exports::Deck deck = DeckOf({ScriptOf(
        "# title: Deck\ncluster 3\nslide \"One\"\npoint \"Rule: a*b\"\nspeaker-note \"Aside\"\n"
        "say \"Text.\"\nslide \"Two\"\nshow ring\nsay \"Picture.\"\n")});
    CHECK(deck.title == "Deck");
    CHECK(DeckOf({ScriptOf("say \"a\"\nslide \"b\"\nask \"c\"\nchoice \"d\" right\n")})
              .slides.back()
              .content.number == 2);
    REQUIRE(deck.slides.size() == 2);
    CHECK(deck.slides[0].speaker_notes == Lines{"Text.", "Aside"});
    CHECK(deck.slides[1].content.bullet_points.empty());
    CHECK(Has(exports::SvgOf(exports::DrawDeckPages(deck, false).at(1)), ">a*b<"));
    const std::string markdown = exports::PandocMarkdown(deck);
    CHECK_FALSE(Has(markdown, "slide-02.png"));
    for (const char* const text : {"\n- **Rule**", "## Two", "slide-03.png", "Aside"})
        CHECK_MESSAGE(Has(markdown, text), std::string(text));
}

TEST_CASE("slides: each slide of the lectures has its own title, and all its text") {
    for (const char* id : {"lecture-1", "lecture-2"}) {
        for (const Language language : {Language::kEnglish, kChinese}) {
            const exports::Deck deck = DeckOf(Builtin(id), language);
            CHECK(deck.warnings.empty());
            std::set<std::string> titles;
            for (const exports::Slide& slide : deck.slides) {
                CAPTURE(slide.content.title);
                CHECK(titles.insert(slide.content.title).second);
                CHECK_FALSE(Has(slide.content.title + Joined(slide.content.caption), "…"));
                if (language != kChinese) continue;
                CHECK(HasChinese(slide.content.title));
                for (const std::string& point : slide.content.bullet_points)
                    CHECK(HasChinese(point));
            }
        }
    }
}

TEST_CASE("slides: a lecture's page has its step's number, a large caption and no jargon") {
    const exports::Deck deck =
        DeckOf({ScriptOf("# title: Deck\ncluster 3\nslide \"Topic\"\npoint \"Item\"\nsay \"Rule\"\n"
                         "break forget-vote\nslide \"b\"\nshow ring\nsay \"x\"\n")});
    const std::vector<exports::Figure> pages = exports::DrawDeckPages(deck, false);
    const std::string text_page = exports::SvgOf(pages.at(1));
    const auto size_of = [&](const char* text) {
        return std::stof(
            text_page.substr(text_page.rfind("font-size=", text_page.find(text)) + 11, 9));
    };
    CHECK(Has(text_page, ">1<"));
    CHECK(size_of(">Rule<") > size_of(">Item<"));
    CHECK(size_of(">Rule<") < 0.8F * size_of(">Topic<"));
    const std::string picture_page = exports::SvgOf(pages.at(2));
    CHECK(Has(picture_page, "Not Raft"));
    CHECK_FALSE(Has(picture_page, ">Follower<"));
}

TEST_CASE("slides: each diagram is drawn within its slide, in both languages") {
    const exports::DeckPart part{
        ScriptOf("cluster 3\nslide \"a\" view architecture\nsay \"x\"\n"
                 "slide \"b\" view joint-consensus\nsay \"y\"\n")};
    const exports::Deck deck = DeckOf(part);
    CHECK(Has(exports::SvgOf(deck.slides.at(0).figure), ">Consensus module<"));
    CHECK(Has(exports::SvgOf(deck.slides.at(1).figure), ">old,new<"));
    for (const Language language : {Language::kEnglish, kChinese}) {
        for (const exports::Slide& slide : DeckOf(part, language).slides)
            CHECK(slide.figure.drawing->Bounds() == slide.figure.drawing->area());
    }
}

TEST_CASE("slides: a recap has the logs of its cluster's earlier slides, also of other branches") {
    const exports::Deck deck = DeckOf({ScriptOf(
        "cluster 1\nshow logs terms\nhide commands\nslide \"Other\"\nsay \"x\"\n"
        "cluster 1\ngiven S1 term 40 log [30]\nhold timers\nslide \"Lone\" view recap\nsay \"x\"\n"
        "bookmark \"start\"\ntimeout S1\nput x 1 to S1\nrun 9ms\nslide \"(a): Elected\"\nsay "
        "\"x\"\n"
        "slide \"Text\"\npoint \"p\"\nsay \"x\"\n"
        "goto \"start\"\ncrash S1\nslide \"(b): Crashed\"\nsay \"x\"\n"
        "slide \"Both\" view recap\nsay \"x\"\n")});
    REQUIRE(deck.slides.size() == 6);
    // Without earlier slides, it shows the cluster as it is.
    CHECK(Has(exports::SvgOf(deck.slides[1].figure), ">30<"));
    CHECK_FALSE(Has(exports::SvgOf(deck.slides[4].figure), ">x=1<"));
    const std::string recap = exports::SvgOf(deck.slides[5].figure);
    CHECK(Has(recap, ">x=1<"));
    const auto& picture = deck.slides[5].content.picture;
    REQUIRE(picture.upright_drawing != nullptr);
    CHECK(picture.upright_drawing->area().width() < picture.bounds.width() / 2);
    CHECK(picture.upright_drawing->bounding_boxes().back().max.y > picture.bounds.max.y);
    CHECK(recap.find(">Elected<") < recap.find(">Crashed<"));
    CHECK(NamePositions(deck.slides[5]).count("S1") == 2);
    for (const char* const title : {">Other<", ">Lone<", ">Text<"}) CHECK_FALSE(Has(recap, title));
}

TEST_CASE("slides: the names of configurations have subscripts in every format") {
    const exports::Deck deck = DeckOf({ScriptOf(
        "cluster 3\nslide \"a\"\ngroup S1 S2 \"C_new\"\nsay \"C_old,new, C_old and C_x\"\n")});
    const std::string page = exports::SvgOf(exports::DrawDeckPages(deck, false).back());
    for (const char* const text : {">new<", ">old,new<", ">, C<", ">old<", ">and C_x<"})
        CHECK_MESSAGE(Has(page, text), std::string(text));
    CHECK(Has(exports::PandocMarkdown(deck), "C~old,new~, C~old~ and C\\_x"));
}

TEST_CASE("slides: the legend explains only marks that are drawn") {
    for (const std::string terms : {"", " terms"}) {
        const exports::Deck deck = DeckOf({ScriptOf(
            "cluster 1\ngiven S1 term 1 log [1:session@C1 1:n+=5@C1/1 1:n+=5@C1/1] commit 3\n"
            "run 20ms\nslide \"a\"\nshow logs" +
            terms + "\nsay \"x\"\n")});
        CHECK(Has(exports::SvgOf(deck.slides.at(0).figure), "struck out") == !terms.empty());
    }
}

TEST_CASE("slides: bookmarks are the steps of a script without texts, with their annotations") {
    const exports::Deck deck = DeckOf({ScriptOf(
        "cluster 3\nnote S2 \"waiting\"\nbookmark \"a\"\nrun until leader\nbookmark \"b\"\n")});
    REQUIRE(deck.slides.size() == 2);
    CHECK(deck.slides[1].content.caption == Lines{"b"});
    CHECK(Has(exports::SvgOf(deck.slides[0].figure), ">waiting<"));
    CHECK_FALSE(Has(exports::SvgOf(deck.slides[1].figure), ">waiting<"));
}

TEST_CASE("slides: a plain run has the steps of its summary, unless its author has marked it") {
    const auto script = core::LoadScript("tests/paper/demos/minority-leader.raft").value();
    core::Run run(script);
    run.document().FinishScript();
    const auto steps = raft::explain::Summarize(run.history(), 0, run.cluster().last_event()).steps;
    const exports::Deck deck = DeckOf({script});
    REQUIRE(deck.slides.size() == steps.size());
    CHECK(deck.warnings.empty());
    for (std::size_t i = 0; i < steps.size(); ++i) {
        const exports::Slide& slide = deck.slides[i];
        CHECK(slide.content.title == steps[i].title.english());
        CHECK(slide.content.caption == Lines{steps[i].text.english()});
        if (steps[i].mark) CHECK(Has(slide.figure.alt_text, steps[i].mark->text.english()));
    }
    CHECK(DeckOf({ScriptOf("cluster 3\nrun 1ms\n")}).slides.size() == 1);
    CHECK(DeckOf({ScriptOf("cluster 3\nrun 1s\nnote S1 \"mine\"\n")}).slides.size() == 1);
}

TEST_CASE("slides: a summary folds a long log") {
    std::string script = "cluster 3\nrun until leader\n";
    for (int i = 1; i <= 40; ++i) script += "put x " + std::to_string(i) + "\nrun 50ms\n";
    const exports::Deck deck = DeckOf({ScriptOf(script)});
    CHECK(deck.warnings.empty());
    const std::string svg = exports::SvgOf(deck.slides.back().figure);
    CHECK((Has(svg, ">…<") && Has(svg, ">x=40<")));
}

TEST_CASE("slides: logs that are too long for a cell per entry have a band") {
    std::string script = "cluster 3\nrun until leader\n";
    for (int i = 0; i < 100; ++i) script += "put x 1\nrun 30ms\n";
    const exports::DeckPart part{ScriptOf(script + "bookmark \"end\"\n")};
    CHECK(DeckOf(part).warnings.empty());
    CHECK(Has(exports::SvgOf(DeckOf(part).slides.back().figure), ">100<"));
}

TEST_CASE("slides: a lesson with an injected bug says so") {
    const std::string script = "cluster 3\nbreak forget-vote\nsay \"Look.\"\n";
    for (const std::string header : {"", "# lesson: 1\n"}) {
        const auto slide = DeckOf({ScriptOf(header + script)}).slides.at(0);
        CHECK(Has(exports::SvgOf(slide.figure), "forget-vote"));
    }
}

TEST_CASE("slides: a script's text cannot become markup") {
    const auto deck = DeckOf({ScriptOf("cluster 3\nsay \"(a)  x_y <b> --> $x$\"\nsay \"---\"\n")});
    const std::string markdown = exports::PandocMarkdown(deck);
    CHECK(Has(markdown, "\n\\(a\\) &ensp;x\\_y &lt;b\\> --\\> \\$x\\$\n"));
    CHECK(Has(markdown, "\n\\-\\-\\-\n"));
    CHECK_FALSE(Has(markdown, "<b> -->"));
}

TEST_CASE("slides: no text breaks a file") {
    // U+FFFF, U+FDD0, a control character and an invalid byte.
    const std::string invalid = "\xEF\xBF\xBF\xEF\xB7\x90\x01\xFF";
    const std::string text = "a &#xFFFF; " + invalid;
    exports::Deck deck = DeckOf({ScriptOf("cluster 3\nnote S1 \"a\xEF\xBF\xBF\"\nsay \"x\"\n")});
    exports::Slide& slide = deck.slides.at(0);
    deck.title = slide.content.title = slide.figure.alt_text = text;
    slide.content.caption = slide.speaker_notes = {text};
    for (const std::string& file : {exports::PandocMarkdown(deck), exports::SvgOf(slide.figure)}) {
        for (const raft::Utf8Char& one : raft::Utf8Chars(invalid))
            CHECK_FALSE(Has(file, one.bytes));
        CHECK_FALSE(Has(file, " &#xFFFF;"));
    }
    const std::string pdf = exports::EncodePdf(exports::DrawDeckPages(deck, true));
    CHECK(Has(pdf, "%%EOF"));
}

TEST_CASE("slides: an image does not depend on those that were encoded before it") {
    const exports::Deck deck = DeckOf(Builtin("figure-8"));
    std::map<const exports::Slide*, std::string> first;
    for (std::size_t i = 0; i < 4 * deck.slides.size(); ++i) {
        const exports::Slide& slide = deck.slides[i % deck.slides.size()];
        exports::Figure small = slide.figure;
        small.width_mm = 30;
        const std::string png = exports::EncodeFigure(small, exports::FigureFormat::kPng);
        CHECK((first.emplace(&slide, png).first->second == png));
    }
}

TEST_CASE("slides: the export dialog saves a scenario's steps, or the bookmarks of a run") {
    const exports::TemporaryFolder folder;
    // Returns the dialog's preview of the saved slides, as SVG.
    const auto save = [&](core::Workspace& workspace, const std::string& name) {
        const views::ExportRequest request{.options = {.output_path = folder.PathOf(name)},
                                           .is_slide_deck = true};
        const shell::Platform platform = exports::DesktopPlatform();
        CHECK(platform.save_figure(workspace.run(), {}, request).ok());
        CHECK(folder.Read(name).value().starts_with("%PDF"));
        const auto preview = platform.preview_figure(workspace.run(), {}, request);
        return exports::SvgOf({std::const_pointer_cast<render::DisplayList>(preview.display_list)});
    };
    core::Workspace scenario(core::LoadBuiltin("split-vote").value());
    CHECK(save(scenario, "scenario.pdf") ==
          exports::SvgOf({exports::DrawDeckOverview(DeckOf(Builtin("split-vote"))).drawing}));
    core::Workspace sandbox = PlayedToEnd("cluster 3\nrun 1s\n");
    for (const char* line : {"bookmark \"before\"", "crash S1", "run 1s", "bookmark \"after\""})
        REQUIRE(sandbox.Do(ScriptOf(line).script.lines.back().command).ok());
    const std::string preview = save(sandbox, "sandbox.pdf");
    CHECK(Has(preview, ">after<"));
    CHECK(preview.find(">before<") < preview.find(">after<"));
}

TEST_CASE("slides: files are written together or not at all") {
    const exports::TemporaryFolder folder;
    REQUIRE(WriteFileAtomically(folder.PathOf("old"), "1").ok());
    std::filesystem::create_directory(folder.PathOf("blocked"));
    std::vector<exports::OutputFile> files{{folder.PathOf("old"), "2"},
                                           {folder.PathOf("a/b/new"), "3"},
                                           {folder.PathOf("blocked"), "4"}};
    CHECK_FALSE(exports::WriteFilesTogether(files).ok());
    CHECK(folder.Read("old").value() == "1");
    CHECK(folder.Names().size() == 2);
    files.pop_back();
    REQUIRE(exports::WriteFilesTogether(files).ok());
    CHECK(folder.Read("old").value() == "2");
    CHECK(folder.Read("a/b/new").value() == "3");
    CHECK(folder.Names().size() == 3);
}

TEST_CASE("slides: a bookmark gives its slide a title and a caption") {
    const exports::Deck deck =
        DeckOf({ScriptOf("cluster 3\nbookmark \"a\" title \"T\" caption \"C\"\n")});
    CHECK(deck.slides.at(0).content.title == "T");
    CHECK(deck.slides.at(0).content.caption == Lines{"C"});
}

TEST_CASE("slides: a summary's mark is drawn as far as the slide shows its targets") {
    exports::DeckPart part{
        ScriptOf("cluster 3\nhide S3\ntimeout S1\nrun 100ms\nput x 1\nrun 100ms\n")};
    const exports::Deck deck = DeckOf(part);
    CHECK(deck.warnings.empty());
    CHECK(std::ranges::any_of(deck.slides, [](const exports::Slide& slide) {
        return Has(slide.figure.alt_text, "entry 1 on S2: from S1");
    }));
    part.views = {views::ViewById("ring")};
    CHECK(DeckOf(part).warnings.empty());
}

}  // namespace app::slides_test
