// Tests how glossary terms are found, and that pointing at one defines it.
#include <doctest/doctest.h>

#include <string>
#include <utility>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/course/help/glossary.h"
#include "render/state/view_kinds.h"
#include "tests/render/headless.h"
#include "tests/translation_checks.h"

namespace render::views::glossary_test {

TEST_CASE("glossary: terms are found in their inflected forms, in both languages") {
    const auto terms = [](std::string_view text) {
        std::vector<std::string> found;
        for (const auto& [begin, length, entry] : raft::course::FindGlossaryTerms(text))
            found.push_back(std::string(text.substr(begin, length)) + "=" + entry->word.english());
        return found;
    };
    using Found = std::vector<std::string>;
    CHECK(terms("Two leaders, one Term.") == Found{"leaders=leader", "Term=term"});
    CHECK(terms("S1 stepped down, and applies entries.") ==
          Found{"stepped down=step down", "applies=apply", "entries=entry"});
    CHECK(terms("The leader's election timer") ==
          Found{"leader=leader", "election timer=election timer"});
    CHECK(terms("It determines a misleader with forget-vote. Select all that apply.").empty());
    CHECK(terms("S1 是领导者，任期 2 的条目未提交。") ==
          Found{"领导者=leader", "任期=term", "条目=entry", "未提交=committed"});
    CHECK(terms("领导者完整性") == Found{"领导者完整性=Leader Completeness"});
}

TEST_CASE("glossary: a variable in the Server tab has a tooltip, in both languages") {
    for (const auto& [language, meaning] :
         {std::pair{raft::Language::kEnglish, "RPC"}, {kChinese, "RPC"}}) {
        HeadlessScreen screen;
        screen.ui.settings.language = language;
        screen.ui.settings.dock_view = ViewById("server");
        screen.ui.picture.selected_target = {TargetKind::kServer, 0, 0};
        screen.Frame();
        REQUIRE_FALSE(screen.ShowsText(meaning));
        const Rect dock = screen.Layout().tabbed_panel;
        bool said = false;
        for (float y = dock.min.y + 70; y < dock.max.y && !said; y += 12) {
            screen.MoveTo({dock.min.x + 30, y});
            screen.Frame();
            screen.Frame();
            said = screen.ShowsText(meaning);
        }
        CHECK(said);
    }
}

}  // namespace render::views::glossary_test
