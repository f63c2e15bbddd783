// Tests that a lecturer's edits change no other slide, and that no line is dropped in silence.
#include <doctest/doctest.h>

#include <algorithm>
#include <cstddef>
#include <cstdlib>
#include <numeric>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/core/scripts/one_language.h"
#include "app/core/workspace/open_script.h"
#include "app/export/slides/deck.h"
#include "app/export/slides/slide_files.h"
#include "app/os/files.h"
#include "raft/base/random.h"
#include "raft/sim/script/server_names.h"
#include "render/picture/parts/annotations.h"
#include "tests/app/helpers.h"
#include "tests/translation_checks.h"

namespace app::lecture_editing_test {

namespace {

using Change = raft::course::Example::Change;

exports::Deck DeckOf(std::string_view text, std::vector<core::NumberRange> steps = {}) {
    auto deck = exports::DrawDeck({{ScriptOf(text), std::move(steps)}}, {});
    REQUIRE_MESSAGE(deck.ok(), (deck.ok() ? std::string() : deck.error().english()));
    return std::move(deck.value());
}

bool Has(const std::string& text, std::string_view part) {
    return text.find(part) != std::string::npos;
}

// Returns each slide without its number and the mark of a new cluster, which depend on its place.
Lines SlidesOf(const exports::Deck& deck) {
    Lines slides;
    for (const exports::Slide& slide : deck.slides) {
        const auto& content = slide.content;
        slides.push_back(content.title + Joined(content.bullet_points) + Joined(content.caption) +
                         Joined(slide.speaker_notes));
        if (content.picture.drawing) {
            const auto drawing =
                std::const_pointer_cast<render::DisplayList>(content.picture.drawing);
            slides.back() += exports::SvgOf({drawing});
        }
    }
    return slides;
}

// A lecture, cut before each `cluster` line.
class Lecture {
  public:
    explicit Lecture(const std::string& id) {
        std::string_view text = core::FindScenario(id).value();
        const Lines all_slides = SlidesOf(DeckOf(text));
        header_ = text.substr(0, text.find("\ncluster ") + 1);
        auto next_slide = all_slides.begin();
        for (text.remove_prefix(header_.size()); !text.empty();) {
            const std::size_t end = std::min(text.find("\ncluster "), text.size() - 1) + 1;
            Example& example = examples_.emplace_back(Example{std::string(text.substr(0, end))});
            text.remove_prefix(end);
            const raft::course::LessonRunner lesson_runner(ScriptOf(example.text).script);
            for (std::size_t i = 0; i < lesson_runner.CurrentNarration().page_count; ++i)
                example.slides.push_back(*next_slide++);
        }
        REQUIRE(next_slide == all_slides.end());
    }

    [[nodiscard]] std::vector<std::size_t> Order() const {
        std::vector<std::size_t> order(examples_.size());
        std::iota(order.begin(), order.end(), 0);
        return order;
    }

    // Checks a copy with the examples in `order`: the slides of `count` of them, from `first` on.
    void CheckCopy(const std::vector<std::size_t>& order, std::size_t first,
                   std::size_t count) const {
        std::string text = header_;
        Lines expected;
        std::size_t skipped_count = 0;
        for (std::size_t i = 0; i < order.size(); ++i) {
            const Example& example = examples_[order[i]];
            text += example.text;
            if (i < first) skipped_count += example.slides.size();
            if (i >= first && i - first < count)
                expected.insert(expected.end(), example.slides.begin(), example.slides.end());
        }
        if (expected.empty()) return;
        const exports::Deck deck =
            DeckOf(text, {{skipped_count + 1, skipped_count + expected.size()}});
        CHECK(deck.warnings.empty());
        const Lines slides = SlidesOf(deck);
        REQUIRE(slides.size() == expected.size());
        for (std::size_t i = 0; i < slides.size(); ++i)
            CHECK_MESSAGE((slides[i] == expected[i]), deck.slides[i].content.title);
    }

  private:
    struct Example {
        std::string text{};
        Lines slides{};  // In the unchanged lecture.
    };
    std::string header_{};
    std::vector<Example> examples_{};
};

}  // namespace

TEST_CASE("lecture editing: deleting, moving or copying an example changes no other slide") {
    const bool full = std::getenv("RAFTARIUM_FULL") != nullptr;
    raft::Rng rng(1);
    for (const std::string id : {"lecture-1", "lecture-2"}) {
        CAPTURE(id);
        const Lecture lecture(id);
        REQUIRE(lecture.Order().size() > 10);
        for (const std::size_t deleted : lecture.Order()) {
            CAPTURE(deleted);
            std::vector<std::size_t> order = lecture.Order();
            std::erase(order, deleted);
            // Drawing is slow, and only the next example has a new predecessor.
            lecture.CheckCopy(order, full ? 0 : deleted, full ? order.size() : 1);
        }
        std::vector<std::size_t> order = lecture.Order();
        order.push_back(rng.Below(order.size()));
        for (std::size_t i = order.size(); i > 1; --i) std::swap(order[i - 1], order[rng.Below(i)]);
        lecture.CheckCopy(order, 0, order.size());
    }
}

TEST_CASE("lecture editing: cluster resets every display setting, except those at the top") {
    const std::string example =
        "cluster 3\ngiven S1 term 1 log [1:x=1]\ntimeout S1\nrun 1ms\nslide \"B\"\nsay \"b\"\n";
    const std::string alone = SlidesOf(DeckOf(example)).back();
    for (const std::string setting :
         {"hide S2\n", "hide commands\n", "hide RequestVote\n", "name S1 \"P\"\n", "show logs\n"}) {
        CAPTURE(setting);
        const std::string first = "cluster 3\n" + setting + "slide \"A\"\nsay \"a\"\n";
        CHECK((SlidesOf(DeckOf(first + example)).back() == alone));
        CHECK((SlidesOf(DeckOf(setting + first + example)).back() != alone));
    }
    const auto settings = render::views::FigureSettingsOf(
        ScriptOf("cluster 3\nfields term\nfootnote S1 at 1ms \"a\"\ncluster 3\n").script, {});
    CHECK((!settings.has_explicit_fields && settings.footnotes.empty()));
}

TEST_CASE("lecture editing: commands and untitled steps use the names of their own cluster") {
    const std::string named = "cluster 3\nname S1 \"P\"\nsay \"a\"\ncluster 3\n";
    CHECK_FALSE(core::LoadScriptText("a", named + "crash P\n").ok());
    CHECK(raft::explain::WithOwnNames("S1", PlayedToEnd(named).run().cluster()) == "S1");
    const core::Workspace shared = PlayedToEnd("name S1 \"P\"\ncluster 3\ncluster 3\ncrash P\n");
    CHECK(raft::explain::WithOwnNames("S1", shared.run().cluster()) == "P");
    const exports::Deck deck = DeckOf(named + "say \"b\"\n");
    CHECK(Has(exports::SvgOf(deck.slides.at(0).figure), ">P<"));
    CHECK(Has(exports::SvgOf(deck.slides.at(1).figure), ">S1<"));
}

TEST_CASE("lecture editing: a slide needs no caption") {
    const exports::Deck deck = DeckOf(
        "cluster 3\nslide \"Points\"\npoint \"a\"\nspeaker-note \"n\"\n"
        "slide \"Before\"\nshow ring\nnote S1 \"up\"\ncrash S1\nhide S3\n"
        "slide \"After\"\nsay \"\"\n"
        "slide \"Growing\"\npoint \"b\"\nsay \"c\"\npoint \"d\"\ncluster 5\nslide \"Last\"\n");
    Lines titles;
    for (const exports::Slide& slide : deck.slides) titles.push_back(slide.content.title);
    REQUIRE(titles == Lines{"Points", "Before", "After", "Growing", "Growing", "Last"});
    CHECK(deck.slides[0].content.caption.empty());
    CHECK(deck.slides[0].speaker_notes == Lines{"n"});
    const std::string before = exports::SvgOf(deck.slides[1].figure);
    CHECK((Has(before, ">up<") && Has(before, ">S3<") && !Has(before, "Crashed")));
    CHECK(Has(exports::SvgOf(deck.slides[2].figure), "Crashed"));
    CHECK(deck.slides[4].content.bullet_points == Lines{"b", "d"});
    CHECK(deck.warnings.empty());
}

TEST_CASE("lecture editing: what cannot be shown is reported with its line") {
    const exports::Deck deck = DeckOf(
        "cluster 3\nslide \"A\"\npoint \"a\"\nnote S1 \"b\"\nsay \"c\"\nspeaker-note \"d\"\n");
    REQUIRE(deck.warnings.size() == 2);
    CHECK(Has(Joined({deck.warnings[0].english(), deck.warnings[1].english()}), "line 4: "));
    CHECK(Has(Joined({deck.warnings[0].english(), deck.warnings[1].english()}), "line 6: "));
    const auto hidden =
        exports::DrawDeck({{ScriptOf("cluster 1\nhide S1\nslide \"A\"\nsay \"a\"\n")}}, {});
    CHECK(Has(hidden.error().english(), "line 4: the script hides all servers"));
}

TEST_CASE("lecture editing: a titled slide marks every new cluster") {
    const std::string text =
        "cluster 3\nslide \"A\"\nshow ring\nsay \"\"\n"
        "cluster 3\nslide \"Similar\"\nshow ring\nsay \"\"\n"
        "cluster 5\nslide \"Larger\"\nshow ring\nsay \"\"\n"
        "cluster 5\nslide \"Logs\"\nshow logs\nsay \"\"\n"
        "cluster 3\nshow ring\nsay \"The same title.\"\n";
    const exports::Deck deck = DeckOf(text);
    std::vector<bool> marks;
    for (const exports::Slide& slide : deck.slides) {
        marks.push_back(Has(exports::SvgOf(slide.figure), ">New cluster<"));
        CHECK(slide.layout.picture_box == render::views::kLongCaptionBoxes.figure);
    }
    CHECK(marks == std::vector{false, true, true, true, true});
    CHECK(DeckOf(text, {{1, 1}, {3, 3}}).slides[1].content.example.change == Change::kNewCluster);
}

TEST_CASE("lecture editing: a log that is given as terms alone shows no commands") {
    const auto shows_noop = [](const std::string& log) {
        const exports::Deck deck =
            DeckOf("cluster 1\ngiven S1 term 2 log " + log + "\nslide \"A\"\nshow logs terms\n");
        return Has(exports::SvgOf(deck.slides[0].figure), ">no-op<");
    };
    CHECK_FALSE(shows_noop("[1 1 2]"));
    CHECK(shows_noop("[1:x=1 2:noop]"));
}

TEST_CASE("lecture editing: a copy in one language has the same slides in that language") {
    const std::string text =
        "# title: T\n# title-zh: 题\n# covers: A1\n# about: a\n# b\n# about-zh: 甲\n# 乙\n#\n# c\n"
        "cluster 3\nnote S1 \"n\"\nask \"a \\\" zh \\\"b\" zh \"问\"\n"
        "choice \"zh\" zh \"是\" right says \"s\" zh \"对\"\n";
    CHECK(core::InOneLanguage(text, Language::kEnglish) ==
          "# title: T\n# covers: A1\n# about: a\n# b\n#\n# c\n"
          "cluster 3\nnote S1 \"n\"\nask \"a \\\" zh \\\"b\"\nchoice \"zh\" right says \"s\"\n");
    CHECK(core::InOneLanguage(text, kChinese) ==
          "# title: 题\n# covers: A1\n# about: 甲\n# 乙\n#\n# c\n"
          "cluster 3\nnote S1 \"n\"\nask \"问\"\nchoice \"是\" right says \"对\"\n");
    for (const core::Scenario& scenario : core::Scenarios()) {
        CAPTURE(scenario.id);
        const std::string copy = core::InOneLanguage(scenario.script_text, Language::kEnglish);
        CHECK_FALSE(Has(copy, "\" zh \""));
        CHECK(ScriptOf(copy).script.lines.size() ==
              ScriptOf(scenario.script_text).script.lines.size());
    }
}

TEST_CASE("lecture editing: a lesson's number stands for its id") {
    CHECK(core::LoadScript("1b").value().path_or_id == "lesson-01b-class-election");
    CHECK_FALSE(core::LoadScript("99").ok());
    CHECK_FALSE(core::LoadScript("").ok());
}

TEST_CASE("lecture: a label is not beside a row between those that it marks") {
    const exports::Deck deck = DeckOf(
        "cluster 5\ntimeout S1\nrun 100ms\nput x 1\nrun 100ms\nslide \"A\"\nshow logs terms\n"
        "box log S1 1 log S2 1 log S5 1 \"marked\"\nsay \"B.\"\n");
    const std::string svg = exports::SvgOf(deck.slides.back().figure);
    const auto y_of = [&](const std::string& text) {
        REQUIRE(Has(svg, ">" + text + "<"));
        return std::stof(svg.substr(svg.rfind(" y=\"", svg.find(">" + text + "<")) + 4));
    };
    CHECK((y_of("marked") < y_of("S3") - 1 || y_of("marked") > (y_of("S4") + y_of("S5")) / 2));
}

TEST_CASE("lecture editing: a question that ends its example is repeated with its answer") {
    const std::string start = "cluster 5\nrun 300ms\nslide \"A\"\nsay \"a\"\nsay \"b\"\n";
    const std::string choices = "choice \"The leader\" right\nchoice \"Nobody\" wrong\n";
    const std::string end = "say \"unrelated\"\n";
    const exports::Deck deck = DeckOf(start + "ask \"Who?\"\n" + choices + "cluster 3\n" + end);
    REQUIRE(deck.slides.size() == 4);
    CHECK_FALSE(deck.slides[1].content.choices.at(0).is_marked);
    CHECK(deck.slides[2].content.choices.at(0).is_marked);
    CHECK(deck.slides[3].content.number == 3);
    CHECK(deck.slides[3].content.answered_choices.empty());
    const exports::Deck explained = DeckOf(start + "ask \"Who?\"\n" + choices + end);
    CHECK(explained.slides.at(2).content.answered_choices.at(0).is_marked);
}

}  // namespace app::lecture_editing_test
