// Opens what released versions have stored, and compares the outcome with the one that they had.
//
// tests/released/README.md describes the corpus. An outcome has no caption and no picture.
#include <doctest/doctest.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "app/core/scripts/link.h"
#include "app/core/storage/settings_file.h"
#include "app/core/storage/stored_progress.h"
#include "app/core/workspace/address.h"
#include "app/core/workspace/open_script.h"
#include "app/core/workspace/restore.h"
#include "app/core/workspace/start.h"
#include "app/os/files.h"
#include "raft/base/text.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/command_table.h"
#include "render/state/view_kinds.h"
#include "tests/app/workspace_fixtures.h"
#include "tests/harness.h"

namespace app::corpus_test {

namespace {

namespace fs = std::filesystem;

// ---- The files ----

// Returns the sorted entries of `folder`, which may be missing.
std::vector<fs::path> EntriesOf(const fs::path& folder) {
    std::error_code error;
    std::vector<fs::path> entries(fs::directory_iterator(folder, error), {});
    std::ranges::sort(entries);
    return entries;
}

std::vector<fs::path> Releases() {
    std::vector<fs::path> folders = EntriesOf("tests/released");
    std::erase_if(folders, [](const fs::path& path) { return !fs::is_directory(path); });
    return NonEmpty(std::move(folders));
}

Lines LinesOf(const fs::path& path) {
    Lines lines;
    std::ifstream file(path);
    for (std::string line; std::getline(file, line);) lines.push_back(line);
    return lines;
}

// Returns the scripts and traces of a release.
std::vector<fs::path> RunFilesOf(const fs::path& release) {
    std::vector<fs::path> files;
    for (const char* const folder : {"scripts", "saved", "lessons", "manual", "traces"}) {
        for (const fs::path& file : EntriesOf(release / folder)) files.push_back(file);
    }
    return files;
}

// ---- The outcome of a run ----

Json StateWithoutTexts(const raft::sim::Cluster& cluster) {
    Json state = core::StateJson(cluster);
    for (const char* const list : {"violations", "verdicts"}) {
        for (Json& item : state[list]) item.erase("detail");
    }
    state.erase("stalls");
    return state;
}

Json OutcomeOfRun(core::Run& run) {
    raft::sim::History& history = run.history();
    Json branches = Json::array();
    for (raft::sim::BranchId id = 0; id < history.branches().size(); ++id) {
        const raft::sim::Branch& branch = history.branches()[id];
        if (branch.is_pruned) continue;
        Json bookmarks = Json::array();
        for (const raft::sim::Bookmark& bookmark : branch.bookmarks)
            bookmarks.push_back({{"name", bookmark.name}, {"at_us", bookmark.position.at}});
        Json outcome{{"name", branch.name}, {"bookmarks", bookmarks}};
        const bool is_shown = id == history.branch() && history.at_end();
        if (!is_shown) outcome["end"] = StateWithoutTexts(history.At({id, branch.end_position}));
        branches.push_back(std::move(outcome));
    }
    const auto& problem = run.document().script_problem();
    Json outcome{{"failed_line", problem ? problem->line_number : 0},
                 {"branch", history.branches()[history.branch()].name},
                 {"state", StateWithoutTexts(run.cluster())},
                 {"branches", branches}};
    if (const auto* const standing = run.document().Standing())
        outcome["goals_met"] = standing->met_goal_count;
    return outcome;
}

// Opens the file as the window does, and goes to its end.
Json OutcomeOfFile(const fs::path& file) {
    const auto script = core::LoadScript(file.string());
    if (!script.ok()) return {{"error", script.error().english()}};
    core::Workspace workspace(core::SandboxScript());
    workspace.NarrateLaterScripts();
    workspace.Open(script.value());
    workspace.FinishWork();
    core::Run& run = workspace.run();
    const bool has_pages = run.lesson().lesson_runner().active();
    const std::size_t page_count = has_pages ? run.GoToPage(core::kLinkLastPage) : 0;
    if (!has_pages && !script.value().opens_complete) run.document().FinishScript();
    // At which moment a trace opens is no promise.
    raft::sim::History& history = run.history();
    if (file.extension() == ".jsonl")
        history.Go({history.branch(), history.branches()[history.branch()].end_position});
    Json outcome = OutcomeOfRun(run);
    outcome["page_count"] = page_count;
    return outcome;
}

// ---- The outcome of a link ----

std::string NameOf(views::Screen screen) {
    const std::map<views::Screen, std::string> names{{views::Screen::kRun, "run"},
                                                     {views::Screen::kMockExam, "exam"},
                                                     {views::Screen::kTakeaways, "learned"},
                                                     {views::Screen::kRules, "rules"},
                                                     {views::Screen::kExperiments, "experiments"}};
    return names.contains(screen) ? names.at(screen) : "other";
}

// Opens the link as the web app does. The release's folder stands for https://example.org/.
Json OutcomeOfLink(const std::string& text, const fs::path& release) {
    const auto link = core::ParseLink(text);
    if (!link.ok()) return {{"error", link.error().english()}};
    const std::string& url = link.value().script_url;
    const auto download =
        ReadWholeFile(raft::ReplaceAll(url, "https://example.org", release.string()));
    core::Workspace workspace(core::SandboxScript());
    views::UiState ui;
    const auto opened = core::OpenLink(workspace, ui, text,
                                       {.is_for_student = true, .downloads = {{url, download}}});
    workspace.FinishWork();
    if (!opened.ok()) return {{"error", opened.error().english()}};
    const views::Screen screen = workspace.place().screen;
    Json outcome{{"screen", NameOf(screen)},
                 {"language", raft::CodeOf(ui.settings.language)},
                 {"theme", render::NameOf(ui.settings.theme)},
                 {"stage", views::RowOf(ui.settings.stage_view).id},
                 {"bare", ui.bare_layout.has_value()},
                 {"changed_rules", raft::sim::BugNames(ui.changed_rules.List(), ",")}};
    if (screen == views::Screen::kExperiments) outcome["experiment"] = ui.experiment_arguments;
    // Which seed the plain sandbox has is no promise.
    if (screen != views::Screen::kRun || text == "#open=sandbox") return outcome;
    outcome["page"] = workspace.run().narration().page;
    outcome["state"] = StateWithoutTexts(workspace.run().cluster());
    return outcome;
}

// ---- The outcome of a user's stored files ----

// Returns the page at which each begun lesson opens, and what the student's answers make of it.
Json PlacesOf(const raft::course::StudentProgress& progress) {
    // The manual's lesson stands for a lecturer's. The browser's profiles had it at this address.
    const std::string own_path = "tests/released/8290b5bb/manual/my-lesson.raft";
    const std::string own_url = "http://127.0.0.1:8123/raft/my-lesson.raft";
    std::vector<std::pair<std::string, std::string>> lessons{
        {"own file", own_path},
        {"own address", "#src=" + own_url},
        {"own link", core::FormatLink({.embedded_script = ReadWholeFile(own_path).value()})}};
    for (const core::Scenario& scenario : core::Scenarios()) {
        if (!scenario.lesson_number.empty()) lessons.emplace_back(scenario.id, scenario.id);
    }
    Json places = Json::array();
    for (const auto& [name, source] : lessons) {
        core::Workspace workspace(core::SandboxScript());
        workspace.NarrateLaterScripts();
        views::UiState ui{.progress = progress};
        if (core::IsLink(source)) {
            (void)core::OpenLink(
                workspace, ui, source,
                {.is_for_student = true, .downloads = {{own_url, ReadWholeFile(own_path)}}});
        } else {
            workspace.Open(views::OpenScenario{source}, progress);
        }
        workspace.FinishWork();
        const core::Run& run = workspace.run();
        if (run.narration().page <= 1) continue;
        const auto rules = run.lesson().lesson_runner().ChosenBugs().value_or(raft::BugSet());
        places.push_back({{"lesson", name},
                          {"page", run.narration().page},
                          {"chosen_rules", raft::sim::BugNames(rules.List(), ",")},
                          {"state", StateWithoutTexts(run.cluster())}});
    }
    return places;
}

Json OutcomeOfProgress(const raft::course::StudentProgress& progress) {
    Json results = Json::array();
    for (const auto& result : progress.results)
        results.push_back(Json::array({result.scenario_id, result.day, result.is_correct}));
    Json selections = Json::array();
    for (const auto& [question_hash, selection] : progress.exam.selections)
        selections.push_back(Json::array({question_hash, selection.choice_mask}));
    return {{"completed", progress.completed_ids},
            {"results", results},
            {"continues_in", progress.CurrentLesson()},
            {"places", PlacesOf(progress)},
            {"review", {{"day", progress.review.day}, {"questions", progress.review.question_ids}}},
            {"exam",
             {{"seed", progress.exam.seed},
              {"lessons", progress.exam.lesson_numbers},
              {"selections", selections},
              {"score", progress.exam.score ? Json(*progress.exam.score) : Json()}}}};
}

Json OutcomeOfAutosaves(const std::string& folder) {
    core::Workspace workspace(core::SandboxScript());
    workspace.autosaves().UseFolder(folder);
    Json runs = Json::array();
    for (const core::AutosaveRecord& record : workspace.autosaves().List()) {
        workspace.Resume(record.id);
        workspace.FinishWork();
        runs.push_back({{"saved_at_ms", record.saved_at_ms},
                        {"from_course", record.is_from_course},
                        {"duration_us", record.duration},
                        {"is_damaged", workspace.load_failure().has_value()},
                        {"run", OutcomeOfRun(workspace.run())}});
    }
    return runs;
}

// Starts the program with a copy of the files in `profile`. Then lets it save them in today's
// format, which must lose nothing either.
Json OutcomeOfProfile(const fs::path& profile) {
    const TempDir copy;
    fs::copy(profile, copy.At(""), fs::copy_options::recursive);
    views::UiState stored;
    REQUIRE(core::SettingsFile(copy.At("settings.json")).Load(stored));
    views::UiState ui;
    CHECK(core::ApplySettings(core::SettingsText(stored), ui).empty());

    Json settings = Json::parse(core::SettingsText(ui));
    for (const char* const key : {"format", "progress", "resume-point", "sandbox"})
        settings.erase(key);
    auto started = core::StartWorkspace({}, ui, copy.autosave_folder());
    started.value().FinishWork();
    const core::Run& resumed = started.value().run();
    return {
        {"settings", settings},
        {"progress", OutcomeOfProgress(ui.progress)},
        {"resumed", {{"source", resumed.script().path_or_id}, {"page", resumed.narration().page}}},
        {"autosaves", OutcomeOfAutosaves(copy.autosave_folder())}};
}

// `file` is a value of the browser's localStorage, or a file that a student has saved.
Json OutcomeOfProgressFile(const fs::path& file) {
    const Json stored = Json::parse(ReadWholeFile(file.string()).value());
    // Format 1 has no progress files.
    CHECK(core::IsProgressFile(file.string()) == stored.is_object());
    return OutcomeOfProgress(core::ProgressIn(stored));
}

// `file` is a resume point, as a tab or the settings have it.
Json OutcomeOfPoint(const fs::path& file) {
    core::Workspace workspace(core::SandboxScript());
    workspace.NarrateLaterScripts();
    views::UiState ui;
    core::Restore(core::ParseResumePoint(ReadWholeFile(file.string()).value()), workspace, ui);
    workspace.FinishWork();
    Json places = Json::array();
    for (const views::Place& place : workspace.AllPlaces())
        places.push_back({{"screen", NameOf(place.screen)}, {"present", place.in_present_mode}});
    const core::Run& script = *workspace.open_script().run;
    return {{"places", places},
            {"source", script.script().path_or_id},
            {"page", script.narration().page},
            {"state", StateWithoutTexts(workspace.run().cluster())},
            {"experiment", ui.experiment_arguments},
            {"question", ui.model_checker.question}};
}

// ---- The comparison ----

// Returns where `actual` first differs from `recorded`, or "". An object may have gained members.
std::string FirstDifference(const Json& recorded, const Json& actual, const std::string& path) {
    const bool are_objects = recorded.is_object() && actual.is_object();
    const bool are_arrays =
        recorded.is_array() && actual.is_array() && recorded.size() == actual.size();
    if (!are_objects && !are_arrays) {
        if (recorded == actual) return "";
        return path + " was " + ToJsonLine(recorded) + ", and is " + ToJsonLine(actual);
    }
    for (const auto& [key, value] : recorded.items()) {
        const Json::json_pointer member = Json::json_pointer() / key;
        const std::string member_path = path + member.to_string();
        if (!actual.contains(member)) return member_path + " is missing";
        std::string difference = FirstDifference(value, actual[member], member_path);
        if (!difference.empty()) return difference;
    }
    return "";
}

// Returns today's outcome of each item of a release, by the item's name.
Json OutcomesOf(const fs::path& release) {
    Json outcomes = Json::object();
    const auto name_of = [&](const fs::path& path) {
        return path.lexically_relative(release).generic_string();
    };
    for (const fs::path& file : RunFilesOf(release)) outcomes[name_of(file)] = OutcomeOfFile(file);
    for (const std::string& link : LinesOf(release / "links.txt"))
        outcomes[link] = OutcomeOfLink(link, release);
    for (const fs::path& folder : EntriesOf(release)) {
        if (fs::exists(folder / "settings.json"))
            outcomes[name_of(folder)] = OutcomeOfProfile(folder);
    }
    for (const fs::path& file : EntriesOf(release / "progress"))
        outcomes[name_of(file)] = OutcomeOfProgressFile(file);
    for (const fs::path& file : EntriesOf(release / "points"))
        outcomes[name_of(file)] = OutcomeOfPoint(file);
    return outcomes;
}

// Whether a line of names.txt still names something.
bool IsKnownName(std::string_view line) {
    const std::string_view kind = raft::TakeUpTo(line, ' ');
    if (kind == "script") return core::LoadBuiltin(std::string(line)).ok();
    if (kind == "command") return raft::sim::FindCommand(line) != nullptr;
    if (kind == "link") return core::ParseLink(line).ok();
    const auto parsed = raft::sim::ParseLine(line, {.server_count = 6});
    return kind == "line" && parsed && std::holds_alternative<raft::sim::Command>(*parsed);
}

}  // namespace

TEST_CASE("released: each stored item has the outcome that it had") {
    for (const fs::path& release : Releases()) {
        const fs::path record = release / "outcomes.jsonl";
        Json outcomes = OutcomesOf(release);
        for (const std::string& line : LinesOf(record)) {
            const Json recorded = Json::parse(line);
            const std::string item = recorded["item"];
            const Json& actual = outcomes[item];
            INFO(release.string(), ": ", item);
            CHECK_MESSAGE(!actual.contains("error"), ToJsonLine(actual));
            CHECK(FirstDifference(recorded["outcome"], actual, "") == "");
            outcomes.erase(item);
        }
        CHECK_MESSAGE(outcomes.empty(), release.string(), " has items without a recorded outcome");
        // This only adds lines, so no switch can accept a changed outcome.
        if (std::getenv("RAFTARIUM_RECORD_NEW_ITEMS") == nullptr) continue;
        for (const auto& [item, outcome] : outcomes.items()) {
            std::ofstream(record, std::ios::app | std::ios::binary)
                << ToJsonLine({{"item", item}, {"outcome", outcome}}) << '\n';
        }
    }
}

TEST_CASE("released: each built-in name is still known") {
    for (const fs::path& release : Releases()) {
        for (const std::string& line : LinesOf(release / "names.txt"))
            CHECK_MESSAGE(IsKnownName(line), release.string(), ": ", line);
    }
}

TEST_CASE("released: the runs use every command that changes a cluster") {
    using raft::sim::CommandCategory;
    std::set<std::string> used;
    for (const fs::path& release : Releases()) {
        for (const fs::path& file : RunFilesOf(release)) {
            const auto script = core::LoadScript(file.string());
            REQUIRE_MESSAGE(script.ok(), file.string());
            for (const auto& line : script.value().script.lines)
                used.insert(raft::sim::CommandSpecOf(line.command).keyword);
        }
    }
    // No script can have these two.
    used.insert({"undo", "redo"});
    for (const raft::sim::CommandSpec& spec : raft::sim::CommandSpecs()) {
        if (spec.is_query() || spec.category == CommandCategory::kTeaching) continue;
        CHECK_MESSAGE(used.contains(spec.keyword), "no run uses ", std::string(spec.keyword));
    }
}

}  // namespace app::corpus_test
