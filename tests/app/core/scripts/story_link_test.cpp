// Tests the scenarios that answer questions from issue trackers.
//
// Each is packed into a link, opened from it and read to its last text.
#include <doctest/doctest.h>

#include <map>
#include <utility>

#include "app/core/runs/drive.h"
#include "app/core/scripts/link.h"
#include "app/core/scripts/packed_text.h"
#include "app/core/workspace/open_script.h"
#include "app/core/workspace/run_links.h"
#include "app/shell/frame.h"
#include "app/shell/share_link.h"
#include "raft/base/random.h"
#include "raft/base/text.h"
#include "raft/explain/why_not/why_not.h"
#include "tests/app/helpers.h"

namespace app::story_link_test {

namespace views = render::views;

TEST_CASE("story link: a question from the trackers arrives with its texts and its answer") {
    using enum raft::explain::Obstacle::Kind;
    const std::map<std::string, raft::explain::Obstacle::Kind> reasons{
        {"one-of-two", kDown},
        {"half-gone", kDown},
        {"added-second", kDown},
        {"cannot-replace", kDown},
        {"added-before-removing", kDown},
        {"everywhere-uncommitted", kOlderTerm},
        {"deaf-follower", kDisturbs},
        {"deaf-leader", kFollows},
        {"partial-partition", kRefuses},
        {"leader-of-nobody", kReplaced},
        {"highest-term", kRefuses},
        {"vote-rejected", kOutside},
        {"slow-disks", kSlow},
        {"done-and-gone", kNoEntry}};
    // disk-full and large-entry show their cause in the picture, and ask no "why not".
    CHECK(std::ranges::count_if(core::Scenarios(), [](const auto& scenario) {
              return scenario.id.starts_with("symptom-");
          }) == std::ssize(reasons) + 2);
    for (const auto& reason : reasons) {
        const std::string id = "symptom-" + reason.first;
        INFO(id);
        const auto text = core::EmbeddedScriptLink(id, "https://example.org/raft/");
        REQUIRE(text.ok());
        CHECK(core::ParseLink(text.value()).value().embedded_script == core::FindScenario(id));
        core::Workspace workspace(core::LoadScript(text.value()).value());
        CHECK(workspace.run().script().title == core::LoadScript(id).value().title);
        workspace.Narrate();
        CHECK_FALSE(workspace.run().narration().why_not_goal);
        workspace.run().GoToPage(workspace.run().narration().page_count);
        REQUIRE(workspace.run().narration().why_not_goal);
        std::ptrdiff_t named = 0;
        for (const auto& need :
             raft::explain::ExplainWhyNot(workspace.run().cluster(),
                                          *workspace.run().narration().why_not_goal)
                 .preconditions) {
            named +=
                std::ranges::count(need.obstacles, reason.second, &raft::explain::Obstacle::kind);
        }
        CHECK(named > 0);
        CHECK(core::LinkToCurrentState(workspace.run()).value().embedded_script ==
              core::FindScenario(id));
    }
}

TEST_CASE("story link: any bytes come back, and a link that was cut or changed is refused") {
    raft::Rng random(1);
    for (int length = 0; length < 100; ++length) {
        std::string text;
        for (int i = 0; i < 3 * length; ++i)
            text += static_cast<char>(random.In(0, length % 2 == 0 ? 255 : 2));
        CHECK(core::UnpackText(core::PackText(text)) == text);
    }
    // Encoded independently, with Python's zlib and base64 modules.
    const std::string sent =
        "#story=2.eNpTVijJLMlJtVIIKc_"
        "nSs4pLS5JLVIw4kouSizOUAg25CoqzVMwLOYqz6hUyMsvUchJTUxJLeICAOMwEaQ.54";
    CHECK(core::ParseLink(sent).value().embedded_script ==
          "# title: Two\ncluster 2\ncrash S1\nrun 1s\nwhy not leader\n");
    for (std::size_t size = 7; size < sent.size(); ++size)
        CHECK_FALSE(core::ParseLink(sent.substr(0, size)).ok());
    CHECK_FALSE(core::ParseLink(std::string(sent).replace(15, 2, "xx")).ok());
    CHECK_FALSE(core::ParseLink(std::string(sent).replace(7, 1, "3")).ok());
    // The inflated size is bounded, whatever the link claims.
    const std::string largest = core::PackText(std::string(core::kPackedTextMax, 'a'));
    const std::string data = largest.substr(0, largest.rfind('.') + 1);
    CHECK(core::UnpackText(largest).has_value());
    for (const char* length : {"0", "10", "64001", "99999999999"})
        CHECK_FALSE(core::UnpackText(data + length));
    CHECK_FALSE(
        core::EmbeddedScriptLink("split-vote", "https://" + std::string(core::kLinkLengthMax, 'a'))
            .ok());
    CHECK_FALSE(core::EmbeddedScriptLink("split-vote", "example.org").ok());
}

TEST_CASE("story link: without a window, a link to a moment is the way there") {
    core::Workspace workspace(core::LoadScript("#do=cluster+3;400ms;crash+S2;5ms").value());
    workspace.run().document().FinishScript();
    CHECK(StateOf(workspace.run().cluster()) ==
          StateOf(PlayedToEnd("cluster 3\nrun 400ms\ncrash S2\nrun 5ms\n").run().cluster()));
}

TEST_CASE("story link: a link to the user's own file has its text, its page and the actions") {
    const std::string steps =
        "cluster 3\n# Why.\nsay \"One.\"\nrun 1s\nsay \"Two.\"\nrun 1s\nask \"Who?\"\n"
        "choice \"A\" right\nchoice \"B\" wrong\n";
    for (const std::string header : {"", "# lesson: own\n", "slide \"T\"\n"}) {
        for (const bool acts : {false, true}) {
            INFO(header, acts);
            core::Workspace workspace(ScriptOf(header + steps));
            workspace.Narrate();
            workspace.run().GoToPage(2);
            if (acts) workspace.Apply(views::RunCommandText{"crash S2"});
            const core::Link link = core::LinkToCurrentState(workspace.run()).value();
            CHECK(link.embedded_script == header + steps);
            CHECK(link.page == 2);
            const auto linked = core::WorkspaceAt(link, core::ScriptOf(link).value());
            CHECK(linked.value().run().cluster().servers()[1].up() != acts);
        }
    }
}

TEST_CASE("story link: a link that is too long for a QR code gives an error") {
    views::UiState ui;
    ui.settings.link_base_url = "https://example.org/";
    std::string script = "cluster 3\nsay \"Look.\"\n";
    const auto show_qr_code = [&] {
        shell::ShareLink(core::Workspace(ScriptOf(script)), shell::LinkMedium::kQrCode, ui);
    };
    show_qr_code();
    CHECK(ui.IsOpen(views::Dialog::kQrCode));
    ui.CloseTopDialog();
    while (script.size() < 7000) script += "# " + std::to_string(raft::Fnv1a(script)) + "\n";
    show_qr_code();
    CHECK_FALSE(ui.IsOpen(views::Dialog::kQrCode));
    CHECK(ui.toast_text.find("too many for a QR code") != std::string::npos);
}

TEST_CASE("drive: why not answers with preconditions and their obstacles") {
    core::JsonDriver drive;
    for (const char* line : {"cluster 2", "crash S1"}) CHECK(drive.Answer(line).at("ok") == true);
    const Json answer = drive.Answer("why not leader");
    CHECK(answer.at("preconditions").at(2).at("dissertation") == "§3.4");
    CHECK(answer.at("preconditions")
              .at(2)
              .at("obstacles")
              .at(0)
              .get<std::string>()
              .starts_with("S1 is down"));
    CHECK(drive.Answer("why not S1").at("code") == "syntax");
    CHECK(drive.Answer("why not answered").at("code") == "refused");
}

}  // namespace app::story_link_test
