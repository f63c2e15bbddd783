// Plays the demonstration of docs/ten-minutes.md, with the clicks and keys that its tables name.
//
// The first cell of a row has **Label** for a click, `→` for a step and `→ ×3` for three. A cell
// with neither means to watch Play. The second cell has the caption that must then be on the
// screen. RAFTARIUM_PICTURES=FOLDER also saves each picture of the page, at the row whose caption
// is the picture's alt text.
#include <doctest/doctest.h>

#include <cstdlib>
#include <fstream>
#include <map>
#include <optional>
#include <regex>
#include <string>
#include <vector>

#include "app/core/scripts/scenarios.h"
#include "app/core/workspace/open_script.h"
#include "app/export/images/image.h"
#include "app/export/images/offscreen.h"
#include "tests/app/helpers.h"
#include "tests/screen/frame_text.h"
#include "tests/screen/input_driver.h"

namespace app::ten_minutes_test {

namespace {

struct Row {
    std::string inputs{};
    std::string caption{};

    [[nodiscard]] bool only_watches() const {
        return inputs.find_first_of("*`") == std::string::npos;
    }
};

struct Page {
    std::vector<Row> rows{};
    std::map<std::string, std::string> picture_by_caption{};  // File names, without a folder.
};

Page ReadPage(const std::string& path) {
    const std::regex row(R"(\| (.*?) \| (.*?) \|.*)");
    const std::regex picture(R"(!\[(.*)\]\(.*/(.*)\))");
    Page page;
    std::ifstream file(path);
    for (std::string line; std::getline(file, line);) {
        std::smatch match;
        if (std::regex_match(line, match, row)) page.rows.push_back({match[1], match[2]});
        if (line.starts_with("|-")) page.rows.pop_back();  // That row was a table's heading.
        if (std::regex_match(line, match, picture)) page.picture_by_caption[match[1]] = match[2];
    }
    return page;
}

std::optional<render::Vec2> Find(std::string text) {
    std::erase(text, ' ');
    return FindFrameText(text);
}

std::string TextOnScreen() {
    std::string text;
    for (const DrawnWord& word : ReadFrameText().words) text += word.text;
    return text;
}

// A window that shows the start page.
struct Window {
    explicit Window(raft::Language language) {
        workspace.NarrateLaterScripts();
        driver.LoadFonts();
        ui.settings.language = language;
        workspace.place().screen = views::Screen::kStart;
        Settle();
    }

    // Long enough for a step to be played.
    void Settle() {
        for (int i = 0; i < 10; ++i) driver.DrawFrame(raft::sim::kSecond / 4);
    }

    void Click(const std::string& label) {
        const auto at = Find(label);
        REQUIRE_MESSAGE(at, label, " is not in: ", TextOnScreen());
        driver.Click(*at);
        Settle();
    }

    void Press(ImGuiKey key) {
        driver.Press(key);
        Settle();
    }

    void PressWithCtrl(ImGuiKey key) {
        driver.PressWith(ImGuiKey_LeftCtrl, key);
        Settle();
    }

    void Perform(const std::string& inputs) {
        const std::regex input(R"(\*\*(.+?)\*\*|`→(?: ×(\d))?`)");
        for (std::sregex_iterator it(inputs.begin(), inputs.end(), input), end; it != end; ++it) {
            const std::smatch& match = *it;
            if (match[1].matched) {
                Click(match[1]);
                continue;
            }
            for (int count = match[2].matched ? std::stoi(match[2]) : 1; count > 0; --count)
                Press(ImGuiKey_RightArrow);
        }
    }

    // Gives up after a minute.
    void WatchUntil(const std::string& caption) {
        for (int i = 0; i < 4 * 60 && !Find(caption); ++i) driver.DrawFrame(raft::sim::kSecond / 4);
    }

    void SavePicture(const std::string& name) {
        const char* const folder = std::getenv("RAFTARIUM_PICTURES");
        // May not run: pictures are written only on request.
        if (folder == nullptr) return;
        const exports::Image image = exports::DrawOffscreen(workspace, ui, {1280, 720});
        CHECK(exports::WritePng(image, std::string(folder) + "/" + name).ok());
    }

    core::Workspace workspace{core::LoadScript("first-election").value()};
    views::UiState ui{};
    InputDriver driver{workspace, ui};
};

}  // namespace

TEST_CASE(
    "ten minutes: each row of the page shows its caption, also after Start over and detours") {
    for (const auto& [path, language] :
         {std::pair{"docs/ten-minutes.md", raft::Language::kEnglish},
          std::pair{"docs/ten-minutes.zh.md", *raft::LanguageOf("zh")}}) {
        Page page = ReadPage(path);
        REQUIRE(page.rows.size() > 1);
        Window window(language);
        const auto play = [&](const Row& row) {
            row.only_watches() ? window.WatchUntil(row.caption) : window.Perform(row.inputs);
            CHECK_MESSAGE(Find(row.caption), row.caption, " is not in: ", TextOnScreen());
        };
        for (const Row& row : page.rows) {
            play(row);
            if (const auto picture = page.picture_by_caption.extract(row.caption))
                window.SavePicture(picture.mapped());
        }
        CHECK(page.picture_by_caption.empty());

        // The first row only opens the sandbox. Before each other row up to Play, the lecturer now
        // presses once too often and goes back, and then tries a crash and undoes it.
        window.Press(ImGuiKey_Space);
        window.PressWithCtrl(ImGuiKey_R);
        for (std::size_t i = 1; i < page.rows.size() && !page.rows[i].only_watches(); ++i) {
            for (const ImGuiKey key :
                 {ImGuiKey_RightArrow, ImGuiKey_LeftArrow, ImGuiKey_C, ImGuiKey_RightArrow})
                window.Press(key);
            window.PressWithCtrl(ImGuiKey_Z);
            play(page.rows[i]);
        }
    }
}

}  // namespace app::ten_minutes_test
