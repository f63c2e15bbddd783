// Tests the guide to real systems, assets/data/real_systems.json.
//
// Runs each row's script. The translation must have the same numbers.
#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <regex>
#include <set>

#include "app/session/scripts/link.h"
#include "app/session/workspace/open_script.h"
#include "raft/course/systems_guide.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/profiles.h"
#include "tests/app/helpers.h"
#include "tests/translation_checks.h"

namespace app::systems_guide_test {

namespace views = render::views;

namespace {

std::set<std::string> FiguresIn(const std::string& text) {
    static const std::regex figure(R"(\d+(\.\d+)?)");
    return {std::sregex_token_iterator(text.begin(), text.end(), figure), {}};
}

}  // namespace

TEST_CASE("systems guide: each row is translated, its link runs, and its profile covers it") {
    int played = 0;
    std::map<std::string, std::set<raft::sim::Situation>> situations_by_release;
    for (const raft::course::SystemsGuideSection& section : raft::course::SystemsGuide()) {
        for (const raft::course::SystemsGuideRow& row : section.rows) {
            INFO(row.scenario_id, ": ", row.behavior.english());
            CHECK(HasChinese(row.behavior.In(kChinese)));
            CHECK(FiguresIn(row.behavior.english()) == FiguresIn(row.behavior.In(kChinese)));
            if (row.scenario_id.empty()) continue;
            const auto script = session::LoadScript("#" + row.scenario_id);
            REQUIRE(script.ok());
            session::Workspace workspace(script.value());
            workspace.run().document().FinishScript();
            CHECK_FALSE(workspace.run().document().script_problem().has_value());
            if (row.scenario_id.starts_with("like:")) {
                CHECK(script.value().path_or_id == row.scenario_id);
                CHECK(raft::sim::Profiles()[workspace.run().cluster().options().profile_index]
                          .Release() == row.system);
                CHECK(workspace.run().cluster().violations().empty() !=
                      (row.scenario_id == "like:seaweedfs-4.18:restart"));
                for (const auto situation : workspace.run().cluster().simulation().situations)
                    situations_by_release[row.system].insert(situation);
            }
            played += 1;
        }
    }
    CHECK(played > 160);
    // A profile claims the situations that were measured on its release, and no others.
    for (const raft::sim::Profile& profile : raft::sim::Profiles()) {
        const std::set claimed(profile.situations.begin(), profile.situations.end());
        CHECK_MESSAGE(claimed == situations_by_release[profile.Release()], profile.name);
    }
    CHECK_FALSE(session::LoadScript("like:vault:nothing").ok());
    CHECK_FALSE(session::LoadScript("like:").ok());
}

TEST_CASE("systems guide: the guide and each bug's scenario name the releases that have it") {
    const auto check = [](const std::string& id, const std::string& release, bool measured) {
        INFO(id, ": ", release);
        CHECK(session::FindScenario(id)->find(release) != std::string_view::npos);
        int rows = 0;
        for (const raft::course::SystemsGuideSection& section : raft::course::SystemsGuide()) {
            for (const raft::course::SystemsGuideRow& row : section.rows) {
                if (row.scenario_id != id || row.system != release) continue;
                CHECK((row.behavior.english().find("Measured: ") != std::string::npos) == measured);
                rows += 1;
            }
        }
        CHECK(rows == 1);
    };
    for (const raft::sim::BugSpec& spec : raft::sim::BugSpecs()) {
        for (const auto& release : spec.measured_releases) check("bug-" + spec.name, release, true);
        for (const auto& release : spec.source_inspected_releases)
            check("bug-" + spec.name, release, false);
    }
}

TEST_CASE("systems guide: an id without a version means the newest release that has the row") {
    CHECK(session::LoadScript("#like:etcd").value().path_or_id == "like:etcd-3.5");
    CHECK(session::LoadScript("#like:etcd:follower-cut").value().path_or_id ==
          "like:etcd-3.5:follower-cut");
    CHECK(session::LoadScript("#like:etcd:five").value().path_or_id == "like:etcd-3.4:five");
    CHECK(session::LoadScript("like:etcd-9").error().english().find("etcd-3.5") !=
          std::string::npos);
}

TEST_CASE("systems guide: a system's preset sets the speed until the user chooses one") {
    session::Workspace workspace(ScriptOf("cluster 3\nlike vault\n"));
    CHECK(workspace.run().speed() == raft::sim::SpeedFrom(2));
    workspace.Apply(views::SetSpeed{1});
    PlayFor(workspace, raft::kSecond);
    CHECK(workspace.run().cluster().now() == raft::kSecond);
    workspace.Apply(views::RunCommandText{"like paper"});
    CHECK(workspace.run().speed() == raft::sim::kSpeedDefault);
}

}  // namespace app::systems_guide_test
