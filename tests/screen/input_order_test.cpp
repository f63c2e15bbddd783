// Tests that typed input reaches its intended target at any frame rate.
//
// All input is sent before the first frame, and its effect is read from the session's script.
#include "app/session/main_loop.h"

#include <doctest/doctest.h>

#include <sstream>
#include <string>

#include "app/session/scenarios.h"
#include "app/session/session_file.h"
#include "tests/screen/input_driver.h"

namespace app::input_order_test {

namespace {

// The default scenario at its end, where S3 leads, and S1 is selected.
struct InputFixture {
    Session session{LoadScript(kDefaultScenario).value()};
    render::UiState ui{};
    InputDriver driver{session, ui};
    std::size_t before = 0;

    InputFixture() {
        session.FinishScript();
        ui.hints_off = true;
        driver.Type("1");
        Settle();
        before = Kept().size();
    }

    void Settle() {
        constexpr int kFramesToSettle = 6;
        for (int i = 0; i < kFramesToSettle; ++i) driver.DrawFrame();
    }
    // The commands in the session's script, each with the end of its line.
    std::string Kept() const {
        std::string lines;
        std::istringstream text(SessionText(session));
        for (std::string line; std::getline(text, line);) {
            if (!line.empty() && line[0] != '#') lines += line + "\n";
        }
        return lines;
    }
    // Those that came since.
    std::string Done() {
        Settle();
        return Kept().substr(before);
    }
};

}  // namespace

TEST_CASE("input order: a command that is typed at once is a command, letter by letter") {
    InputFixture desk;
    desk.driver.Type("/crash S2\nput x 1\n");
    CHECK(desk.Done() == "crash S2\nput x 1\n");
}

TEST_CASE("input order: so is one that is typed into the palette") {
    InputFixture desk;
    desk.driver.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_K);
    desk.driver.Type("crash S2\n");
    CHECK(desk.Done() == "crash S2\n");
}

TEST_CASE("input order: a bookmark bears the name that was typed behind its key") {
    InputFixture desk;
    desk.driver.Type("bcup of tea\n");
    CHECK(desk.Done() == "bookmark \"cup of tea\"\n");
}

TEST_CASE("input order: the fields of the edit sheet take what was typed behind its key") {
    InputFixture desk;
    desk.driver.Type("ce");
    desk.driver.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_A);
    desk.driver.Type("7\n");
    CHECK(desk.Done() == "crash S1\nedit S1 term 7\n");
}

TEST_CASE("input order: a key acts on the server that the key before it has selected") {
    InputFixture desk;
    desk.driver.Type("2c4c2c");
    CHECK(desk.Done() == "crash S2\ncrash S4\nrestart S2\n");
}

TEST_CASE("input order: letters behind Escape are keys again") {
    InputFixture desk;
    desk.driver.Type("/crash S2");
    desk.driver.Press(ImGuiKey_Escape);
    desk.driver.Type("4c");
    CHECK(desk.Done() == "crash S4\n");
}

TEST_CASE("input order: letters behind a click go to what was clicked") {
    InputFixture desk;
    desk.ui.start_open = true;
    desk.Settle();
    // The tab of all scenarios, and the field of the search below it.
    desk.driver.Click({600, 48});
    desk.Settle();
    desk.driver.Click({900, 100});
    desk.driver.Type("split-vote\n");
    desk.Settle();
    CHECK(desk.session.script().source == "split-vote");
}

TEST_CASE("input order: a held key goes on while pictures are slow, and ends with the hand") {
    InputFixture desk;
    constexpr raft::sim::Micros kSlow = 200 * raft::sim::kMillisecond;
    const auto steps = [&] { return desk.session.history().position().steps; };
    const auto first = steps();
    desk.driver.Key(ImGuiKey_RightArrow, true);
    for (int i = 0; i < 3; ++i) desk.driver.DrawFrame(kSlow);
    const auto before = steps();
    CHECK(before > first);
    constexpr int kRepeats = 4;
    for (int i = 0; i < kRepeats; ++i) desk.driver.Repeat();
    desk.driver.DrawFrame(kSlow);
    CHECK(steps() == before + kRepeats);
    desk.driver.Key(ImGuiKey_RightArrow, false);
    desk.driver.DrawFrame(kSlow);
    desk.driver.DrawFrame(kSlow);
    CHECK(steps() == before + kRepeats);
}

}  // namespace app::input_order_test
