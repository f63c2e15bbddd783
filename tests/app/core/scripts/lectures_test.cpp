// Tests the speaker notes of the two lectures, and the outcomes that their what-if notes predict.
#include <doctest/doctest.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "app/core/scripts/scenarios.h"
#include "raft/sim/commands/lesson_commands.h"
#include "tests/app/helpers.h"
#include "tests/translation_checks.h"

namespace app::lectures_test {

namespace {

constexpr std::array kLectureIds{"lecture-1", "lecture-2"};

// What a note suggests, and what it says will happen.
struct WhatIf {
    std::string_view title;     // Of the slide.
    std::string_view commands;  // They run from the slide's state, with ordinary timers.
};

constexpr WhatIf kWhatIfs[] = {
    {"A majority is enough", "crash S3\nrun until term 10\nexpect no leader\n"},
    {"Heartbeats prevent elections", "crash S4\nrun 2s\nexpect S1 leader and S1 term 1\n"},
    {"One vote per term, and a majority wins",
     "crash S3\nrun until leader\nexpect running 3\nexpect not S2 term 2\n"},
    {"commitIndex follows the majority",
     "crash S1\ncrash S2\nrun until leader\nrun 1s\nexpect leader S3\nexpect log S3 [1 1 1]\n"
     "expect log S4 [1 1 1]\nexpect log S5 [1 1 1]\n"},
    {"The leader's entries replace conflicting ones",
     "put x 1 to S1\nrun 1s\nexpect commit 11\nexpect log S4 [1 1 1 4 4 5 5 6 6 6 8]\n"
     "expect log S5 [1 1 1 4 4 5 5 6 6 6 8]\n"},
    {"Only the side with a majority commits",
     "crash S5\nput x 4 to S3 as C3\nrun 2s\nexpect log S4 [1 2 2]\nexpect not S3 commit 3\n"},
    {"The election restriction",
     "timeout S3\nrun 40ms\nexpect refused S1 S3 because log\nexpect refused S2 S3 because log\n"
     "run until leader\nexpect not leader S3\n"},
    {"A winner is as up-to-date as a majority", "crash S2\nrun until leader\nexpect leader S3\n"},
    {"Figure 8 (e): or after (c), term 4 protects it",
     "crash S1\nrestart S5\nrun until leader\nexpect not leader S4 and not leader S5\n"
     "run until log S5 [1 2 4]\n"},
};

// Returns the lines of a lecture up to the caption of the slide with this title, or "" if there is
// no such slide or it suggests no what-if.
std::string ScriptUpToWhatIf(std::string_view title) {
    for (const char* const id : kLectureIds) {
        const std::string_view text = core::FindScenario(id).value();
        const std::size_t slide = text.find("\nslide \"" + std::string(title) + '"');
        if (slide == text.npos) continue;
        const std::size_t caption = text.find("\nsay ", slide);
        if (text.find("\nspeaker-note \"What if: ", slide) > caption) continue;
        return std::string(text.substr(0, caption + 1));
    }
    return "";
}

}  // namespace

TEST_CASE("lectures: every slide has a written note, in both languages") {
    for (const std::string id : kLectureIds) {
        CAPTURE(id);
        const core::LoadedScript lecture = core::LoadBuiltin(id).value();
        std::string title;
        bool has_note = false;
        std::size_t slide_count = 0;
        for (const auto& line : lecture.script.lines) {
            const raft::sim::Command& command = line.command;
            if (const auto* const slide = command.As<raft::sim::SlideTitle>())
                title = slide->text.english();
            if (const auto* const note = command.As<raft::sim::SpeakerNote>()) {
                has_note = HasChinese(note->text.In(kChinese));
                CheckChineseWording(note->text.In(kChinese));
            }
            if (!command.Is<raft::sim::Say>() && !command.Is<raft::sim::Question>()) continue;
            CHECK_MESSAGE(has_note, title);
            has_note = false;
            ++slide_count;
        }
        core::Workspace workspace(lecture);
        CHECK(slide_count == workspace.run().GoToPage(SIZE_MAX));
    }
}

TEST_CASE("lectures: each what-if ends as its note says") {
    std::size_t note_count = 0;
    for (const char* const id : kLectureIds) {
        const core::LoadedScript lecture = core::LoadBuiltin(id).value();
        for (const auto& line : lecture.script.lines) {
            const auto* const note = line.command.As<raft::sim::SpeakerNote>();
            if (note != nullptr && note->text.english().starts_with("What if: ")) ++note_count;
        }
    }
    CHECK(note_count == std::size(kWhatIfs));
    for (const WhatIf& what_if : kWhatIfs) {
        INFO(std::string(what_if.title));
        const std::string script = ScriptUpToWhatIf(what_if.title);
        REQUIRE_FALSE(script.empty());
        PlayedToEnd(script + "release timers\n" + std::string(what_if.commands));
    }
}

}  // namespace app::lectures_test
