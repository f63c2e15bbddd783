// Lists every panel and page, each with a scenario that populates it.
#include "raft/course/practice/exam.h"
#include "tests/screen/gallery.h"

#include <utility>

#include "render/actions/cluster_actions.h"
#include "render/state/view_kinds.h"
#include "tests/translation_checks.h"

namespace app {

namespace {

using raft::course::Target;
using raft::course::TargetKind;
using raft::sim::kMillisecond;
using views::UiState;
using views::ViewKind;

void Do(core::Workspace& workspace, const char* command) {
    workspace.Apply(views::RunCommandText{command});
}

void AddViews(std::vector<GalleryPage>& pages) {
    struct Shown {
        const char* name;
        ViewKind view;
        const char* scenario;
        raft::sim::Micros at;
    };
    const Shown shown[] = {{"logs", views::ViewById("logs"), "figure-8", 0},
                           {"rules", views::ViewById("rules"), "figure-8", 0},
                           {"internals", views::ViewById("internals"), "inside-a-server", 0},
                           {"roles", views::ViewById("roles"), "split-vote", 0},
                           {"terms", views::ViewById("terms"), "split-vote", 0},
                           {"members", views::ViewById("members"), "joint-consensus", 0},
                           {"clients", views::ViewById("clients"), "stale-read", 0},
                           {"events", views::ViewById("events"), "leader-crash", 0},
                           {"server", views::ViewById("server"), "leader-crash", 0},
                           {"diagram", views::ViewById("diagram"), "leader-crash", 0}};
    for (const Shown& one : shown) {
        const ViewKind view = one.view;
        const auto select = [](UiState& ui) {
            ui.picture.selected_target = {TargetKind::kServer, 0, 0};
        };
        pages.push_back({std::string("dock-") + one.name, one.scenario, one.at,
                         [=](core::Workspace&, UiState& ui) {
                             select(ui);
                             ui.settings.dock_view = view;
                         }});
        pages.push_back({std::string("stage-") + one.name, one.scenario, one.at,
                         [=](core::Workspace&, UiState& ui) {
                             select(ui);
                             ui.settings.dock_view = views::ViewById("ring");
                             ui.settings.stage_view = view;
                         }});
    }
}

void AddSheets(std::vector<GalleryPage>& pages) {
    const auto add = [&](const char* name, const char* scenario, auto open) {
        pages.push_back({name, scenario, 0, open});
    };
    const auto dialog = [](views::Dialog kind) {
        return [kind](core::Workspace&, UiState& ui) { ui.Open(kind); };
    };
    add("start", "first-election",
        [](core::Workspace& workspace, UiState&) { workspace.OpenScreen(views::Screen::kStart); });
    add("palette", "first-election", dialog(views::Dialog::kPalette));
    add("actions", "first-election", dialog(views::Dialog::kMainMenu));
    add("open", "first-election", dialog(views::Dialog::kOpen));
    add("share", "first-election", dialog(views::Dialog::kShareMenu));
    add("settings", "first-election", dialog(views::Dialog::kSettings));
    add("help", "first-election", dialog(views::Dialog::kHelp));
    add("legend", "leader-crash", dialog(views::Dialog::kLegend));
    add("scenarios", "first-election", [](core::Workspace& workspace, UiState&) {
        workspace.OpenScreen(views::Screen::kScenarios);
    });
    add("branches", "leader-crash", [](core::Workspace& workspace, UiState& ui) {
        Do(workspace, "bookmark \"the crash\"");
        Do(workspace, "goto start");
        Do(workspace, "crash S2");
        ui.Open(views::Dialog::kBranches);
    });
    add("save", "leader-crash", dialog(views::Dialog::kSave));
    add("figure", "leader-crash", dialog(views::Dialog::kExport));
    add("bookmark", "leader-crash", dialog(views::Dialog::kBookmark));
    const auto evidence = [](raft::Property property) {
        return [=](core::Workspace&, UiState& ui) { ui.Open(render::views::Evidence{property}); };
    };
    add("evidence", "first-election", evidence(raft::Property::kElectionSafety));
    add("evidence-violated", "bug-count-old-terms", evidence(raft::Property::kStateMachineSafety));
    add("evidence-clash", "bug-read-own-state", evidence(raft::Property::kLinearizability));
    add("evidence-stale", "stale-read", evidence(raft::Property::kLinearizability));
    add("edit", "leader-crash", [](core::Workspace& workspace, UiState& ui) {
        Do(workspace, "pause S2");
        ui.picture.selected_target = {TargetKind::kServer, 1, 0};
        ApplyToUiState(ui, workspace.run_places(), views::EditDisk{1});
    });
}

void AddTools(std::vector<GalleryPage>& pages) {
    const auto add = [&](const char* name, const char* scenario, auto open) {
        pages.push_back({name, scenario, 0, open});
    };
    add("experiments", "first-election", [](core::Workspace& workspace, UiState& ui) {
        ApplyToUiState(ui, workspace.run_places(),
                       views::ShowExperiment{"failover loss 0%,20% prevote on runs 20"});
    });
    add("model-checker", "first-election", [](core::Workspace& workspace, UiState&) {
        for (const char* line : {"cluster 3", "timeout S1", "run 200ms", "put x 1", "run 200ms"})
            Do(workspace, line);
        workspace.OpenScreen(views::Screen::kModelChecker);
    });
    add("editor", "first-election", [](core::Workspace& workspace, UiState&) {
        workspace.OpenScreen(views::Screen::kStateEditor);
    });
    add("editor-unreachable", "first-election", [](core::Workspace& workspace, UiState& ui) {
        for (const char* line : {"cluster 3", "given S1 term 3 log [1 2]",
                                 "given S2 term 3 log [1 2]", "given S3 term 3 log [1 3]"})
            Do(workspace, line);
        ApplyToUiState(ui, workspace.run_places(), views::ReconstructCluster{});
    });
    // The editor opens with the state of a drawing.
    add("editor-impossible", "first-election", [](core::Workspace& workspace, UiState&) {
        for (const char* line :
             {"cluster 3", "given S1 term 3 first 10 log [1:add 3:mov] role leader draw-only",
              "given S2 term 3 first 10 log [1:add _ 3] commit 10",
              "given S3 term 3 first 10 log [1:add 3 2]"})
            Do(workspace, line);
        workspace.OpenScreen(views::Screen::kStateEditor);
    });
}

void AddRevision(std::vector<GalleryPage>& pages) {
    static const raft::course::MockExam kExam = raft::course::MakeMockExam(1, {});
    const auto add_exam = [&](const char* name, std::size_t page, bool submitted) {
        pages.push_back({name, "first-election", 0, [=](core::Workspace& workspace, UiState& ui) {
                             workspace.OpenScreen(views::Screen::kMockExam);
                             ui.view_state.Of<raft::course::MockExam>() = kExam;
                             for (auto& selection :
                                  ui.view_state.Of<raft::course::MockExam>().selected_choices)
                                 selection[0] = true;
                             ui.view_state.Of<raft::course::MockExam>().page_index = page;
                             ui.view_state.Of<raft::course::MockExam>().is_submitted = submitted;
                         }});
    };
    add_exam("revision-question", 0, false);
    add_exam("revision-explanation", 4, true);
    add_exam("revision-score", kExam.questions.size(), true);
    pages.push_back(
        {"revision-note", "first-election", 0, [](core::Workspace& workspace, UiState&) {
             for (const char* command :
                  {"isolate S5", "put x 1", "run 100ms", "get x from S5 mode local", "run 100ms"})
                 Do(workspace, command);
         }});
}

void AddMenus(std::vector<GalleryPage>& pages) {
    const auto add = [&](const char* name, Target target, render::Vec2 at) {
        pages.push_back({name, "leader-crash", 0, [=](core::Workspace&, UiState& ui) {
                             ui.picture.menu_target = target;
                             ui.picture.menu_position = at;
                         }});
    };
    add("menu-server", {TargetKind::kServer, 2, 0}, {600, 400});
    add("menu-server-low", {TargetKind::kServer, 1, 0}, {1180, 660});
    add("menu-link", {TargetKind::kLink, 0, 1}, {560, 300});
    add("menu-ring", {TargetKind::kRing, 0, 0}, {500, 300});
    for (const auto& one : {std::pair{"menu-partition", views::Submenu::kPartition},
                            std::pair{"menu-members", views::Submenu::kMembers}}) {
        pages.push_back({one.first, "leader-crash", 0, [=](core::Workspace&, UiState& ui) {
                             ui.view_state.Of<views::ClusterMenuRequest>().submenu = one.second;
                             ui.picture.menu_target = {TargetKind::kRing, 0, 0};
                             ui.picture.menu_position = {300, 100};
                         }});
    }
    for (const auto& one : {std::pair{"options", views::Submenu::kClusterOptions},
                            std::pair{"options-clients", views::Submenu::kClientOptions},
                            std::pair{"options-protocol", views::Submenu::kProtocolOptions}}) {
        pages.push_back({one.first, "leader-crash", 0, [=](core::Workspace&, UiState& ui) {
                             ui.view_state.Of<views::ClusterMenuRequest>().options_tab = one.second;
                             ui.Open(views::Dialog::kOptions);
                         }});
    }
}

void AddStage(std::vector<GalleryPage>& pages) {
    const auto add = [&](const char* name, const char* scenario, raft::sim::Micros at, auto open) {
        pages.push_back({name, scenario, at, open});
    };
    const auto nothing = [](core::Workspace&, UiState&) {};
    add("main", "figure-8", 0, [](core::Workspace&, UiState& ui) {
        ui.picture.selected_target = {TargetKind::kServer, 0, 0};
    });
    add("lesson", "lesson-13-deposed-leader", 1,
        [](core::Workspace& workspace, UiState&) { workspace.run().GoToPage(2); });
    add("course-missed", "lesson-01-leader-election", 1, [](core::Workspace& workspace, UiState&) {
        workspace.run().GoToPage(1);
        for (int i = 0; i < 50 && workspace.saved_run().narration().choices.empty(); ++i)
            workspace.Apply(views::PageRequest{});
        workspace.Apply(views::GiveAnswer{0});
        for (int i = 0; i < 50 && workspace.origin() != nullptr; ++i)
            workspace.Apply(views::PageRequest{});
    });
    add("rules", "leader-crash", 0, [](core::Workspace& workspace, UiState& ui) {
        ui.changed_rules.Set(raft::Bug::kLongerLogWins, true);
        workspace.OpenScreen(views::Screen::kRules);
    });
    add("broken-rule", "bug-count-old-terms", 0, nothing);
    add("unsaved", "bug-count-old-terms", 0, [](core::Workspace& workspace, UiState&) {
        workspace.SetSaveError(Bilingual("cannot write /home/me/last.raft: No space left on device",
                                         "无法写入 /home/me/last.raft：No space left on device"));
    });
    add("partition", "minority-partition", 0, nothing);
    add("disruption", "first-election", 0, [](core::Workspace& workspace, UiState&) {
        for (const char* line :
             {"cluster 5", "timeout S1", "run 200ms", "remove S3", "run until S3 candidate"})
            Do(workspace, line);
    });
    add("fork", "first-election", 0, [](core::Workspace& workspace, UiState&) {
        for (const char* line :
             {"cluster 5", "timeout S1", "run 2s", "goto 600ms", "crash S1", "run 20ms", "put x 1"})
            Do(workspace, line);
    });
    add("joint", "joint-consensus", 0, nothing);
    add("election", "first-election", 216 * kMillisecond, nothing);
    add("why", "split-vote", 0, [](core::Workspace& workspace, UiState& ui) {
        const auto* event = workspace.saved_run().document().recent_events().last_major_event();
        if (event != nullptr) ui.why_event_id = event->id;
        ui.picture.selected_target = {TargetKind::kServer, 1, 0};
    });
    add("present", "leader-crash", 0,
        [](core::Workspace& workspace, UiState&) { workspace.place().in_present_mode = true; });
    add("tools", "leader-crash", 0,
        [](core::Workspace&, UiState& ui) { ui.Open(views::Dialog::kToolsMenu); });
    add("class-names", "leader-crash", 0,
        [](core::Workspace&, UiState& ui) { ui.settings.uses_classroom_names = true; });
    add("branch-list", "leader-crash", 0,
        [](core::Workspace&, UiState& ui) { ui.Open(views::Dialog::kBranches); });
    for (const char* servers : {"cluster 9", "cluster 15", "cluster 51"}) {
        pages.push_back({std::string("many-") + (servers + 8), "first-election", 0,
                         [=](core::Workspace& workspace, UiState&) {
                             Do(workspace, servers);
                             Do(workspace, "run 400ms");
                             Do(workspace, "load 100/s");
                             Do(workspace, "run 300ms");
                         }});
    }
}

}  // namespace

std::vector<GalleryPage> Gallery() {
    std::vector<GalleryPage> pages;
    AddStage(pages);
    AddViews(pages);
    AddSheets(pages);
    AddTools(pages);
    AddRevision(pages);
    AddMenus(pages);
    return pages;
}

}  // namespace app
