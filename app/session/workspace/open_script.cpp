// Finds the script that a name or a saved session stands for.

#include "app/session/workspace/open_script.h"

#include <algorithm>
#include <filesystem>
#include <system_error>
#include <utility>
#include <variant>

#include "app/os/files.h"
#include "app/session/scripts/packed_text.h"
#include "app/session/workspace/run_links.h"
#include "raft/base/text.h"
#include "raft/course/systems_guide.h"
#include "raft/sim/script/figure_commands.h"
#include "raft/sim/script/lesson_commands.h"
#include "raft/sim/script/setup_commands.h"

namespace app::session {

OpenedScript OpenScript(const std::string& source) {
    std::error_code error;
    // A folder such as "1" may hold the slides of that lesson.
    if (std::filesystem::exists(source, error) &&
        !(std::filesystem::is_directory(source, error) && ScenarioIdOf(source) != source)) {
        const auto text = ReadScriptFile(source);
        if (!text.ok()) return Error{text.error()};
        OpenedScript opened = OpenScriptText(source, text.value());
        if (auto* script = std::get_if<LoadedScript>(&opened);
            script != nullptr && !script->saved_session && source.ends_with(".raft")) {
            script->user_file = {ResolvePath(source), raft::Fnv1a(text.value())};
        }
        return opened;
    }
    if (IsLink(source)) {
        auto linked = ScriptFromLink(source);
        if (!linked.ok()) return Error{linked.error()};
        return std::move(linked.value());
    }
    auto builtin = LoadBuiltin(source);
    if (builtin.ok()) return std::move(builtin.value());
#ifdef __EMSCRIPTEN__  // The web app has no shell, and no files to open by name.
    return Error{builtin.error()};
#else
    if (source.starts_with(raft::course::kProfileScenarioPrefix)) return Error{builtin.error()};
    return Error{raft::FormatText(_("there is no file or scenario \"{source}\"{hint}; run "
                                    "\"raftarium list\" to see all scenarios"),
                                  {{"source", source}, {"hint", NearestScenarioTo(source)}})};
#endif
}

OpenedScript OpenChosenScript(const std::string& source) {
    constexpr std::size_t kAutosavedTextMax = std::size_t{64} << 20U;
    if (source.starts_with(kStoryPrefix) && source.find('&') == source.npos) {
        const auto text =
            UnpackText(std::string_view(source).substr(kStoryPrefix.size()), kAutosavedTextMax);
        if (auto script = ScriptOf({.embedded_script = text.value_or("")}); text && script.ok())
            return std::move(script.value());
    }
    const auto builtin_text = FindScenario(source);
    return builtin_text ? OpenScriptText(source, *builtin_text) : OpenScript(source);
}

Result<LoadedScript> LoadScript(const std::string& source) {
    OpenedScript opened = OpenScript(source);
    if (auto* loaded = std::get_if<LoadedScript>(&opened)) return std::move(*loaded);
    if (const auto* error = std::get_if<Error>(&opened)) return *error;
    return Error{std::get<DamagedScript>(opened).error};
}

LoadedScript OriginalOf(const LoadedScript& script) {
    if (!script.saved_session) return script;
    if (script.path_or_id.empty()) {
        // A sandbox began with its seed and its cluster.
        LoadedScript sandbox = SandboxScript();
        for (const raft::sim::Script::Line& line : script.script.lines) {
            if (!line.command.Is<raft::sim::SetSeed, raft::sim::MakeCluster>()) break;
            sandbox.script.lines.push_back(line);
        }
        return sandbox;
    }
    if (script.saved_session->scenario_source.empty()) return script;
    OpenedScript opened = OpenChosenScript(script.saved_session->scenario_source);
    auto* const original = std::get_if<LoadedScript>(&opened);
    if (const std::string& link = script.saved_session->original_link;
        link.starts_with(kStoryPrefix)) {
        OpenedScript embedded = OpenChosenScript(link);
        auto* const as_it_was = std::get_if<LoadedScript>(&embedded);
        if (as_it_was != nullptr &&
            (original == nullptr || original->source_text != as_it_was->source_text)) {
            as_it_was->title = script.title;  // It may have come from the file's name.
            return std::move(*as_it_was);
        }
    }
    if (original == nullptr || original->saved_session) return script;
    return std::move(*original);
}

bool HasAuthoredLines(const LoadedScript& script) {
    namespace sim = raft::sim;
    const bool is_built_in = FindScenario(script.path_or_id).has_value();
    return std::ranges::any_of(script.script.lines, [&](const sim::Script::Line& line) {
        const sim::Command& command = line.command;
        if (command.Is<sim::Question, sim::SlideTitle>()) return true;
        if (is_built_in || command.Is<sim::RenderCommand>()) return false;
        return command.Is<sim::Say>() || KindOf(command) == sim::CommandKind::kLesson;
    });
}

// ---- Saved sessions ----

// Turns a saved session of a lesson back into that lesson, with the student's progress. If the
// student had switched to the sandbox, leaves it as it is. A built-in lesson whose text has changed
// since starts from its first page.
static void LeadBackToLesson(LoadedScript& script, bool is_trusted) {
    Homework& homework = script.saved_session->homework;
    const std::string& scenario = script.saved_session->scenario_source;
    if (homework.lesson_text.empty() && homework.page > 0) {
        // A saved session from elsewhere must not lead to a file.
        if (!is_trusted && !scenario.starts_with(kStoryPrefix) && !LoadBuiltin(scenario).ok())
            return;
        const std::size_t page = homework.page;
        script = OriginalOf(script);
        if (!script.saved_session) script.homework.page = page;
        return;
    }
    if (homework.lesson_text.empty() || homework.in_side_run) return;
    auto builtin = LoadBuiltin(scenario);
    if (builtin.ok() && builtin.value().homework.lesson_text != homework.lesson_text) {
        script = std::move(builtin.value());  // The page and the answers fit only the saved text.
        return;
    }
    auto lesson = LoadScriptText(
        builtin.ok() ? scenario : std::filesystem::path(scenario).filename().string(),
        homework.lesson_text);
    if (!lesson.ok()) return;
    lesson.value().homework = std::move(homework);
    script = std::move(lesson.value());
}

void ResumeSession(LoadedScript& script, bool is_trusted) {
    if (!is_trusted) script.saved_session->original_link.clear();
    LeadBackToLesson(script, is_trusted);
    if (!script.saved_session || is_trusted) return;
    std::string& scenario = script.saved_session->scenario_source;
    if (FindScenario(scenario)) return;
    scenario.clear();
    if (script.kind == RunKind::kScenario) script.kind = RunKind::kSandbox;
}

// Returns whether `script` can be the `SavedSession::narrated_script` of `saved`.
static bool CanResumePages(const raft::sim::Script& script, const SavedSession& saved) {
    namespace sim = raft::sim;
    using Line = sim::Script::Line;
    const auto is_end_of_script = [&](const PendingScript& pending) {
        const std::vector<Line>& rest = pending.script.lines;
        return !rest.empty() && rest.size() <= script.lines.size() &&
               std::equal(rest.rbegin(), rest.rend() - 1, script.lines.rbegin(),
                          [](const Line& a, const Line& b) { return a.command == b.command; });
    };
    const auto has = [&](auto is_wanted) {
        return std::ranges::any_of(script.lines, is_wanted, &Line::command);
    };
    // A slide is found by its number, but the history lacks the pages of earlier clusters.
    if (has(&sim::Command::Is<sim::SlideTitle>) &&
        std::ranges::count_if(script.lines, &sim::Command::Is<sim::MakeCluster>, &Line::command) >
            1)
        return false;
    return script.scenes.empty() && std::ranges::all_of(saved.pending_scripts, is_end_of_script) &&
           !has(&sim::Command::Is<sim::ActionPrompt, sim::PlayAsServer>);
}

void ResumeWork(LoadedScript& script, const WorkRecord& record) {
    using enum WorkRecord::Kind;
    Homework& homework = script.saved_session->homework;
    // The actions of a side run are wanted, and not the page from which it began.
    if (record.kind == kSideRun || record.kind == kSideRunOfSlide) homework = {};
    if (record.kind == kOwnLecture) homework.page = std::max<std::size_t>(homework.page, 1);
    const std::string scenario = script.saved_session->scenario_source;
    ResumeSession(script, /*is_trusted=*/true);
    if (record.source.empty()) script.path_or_id.clear();  // The sandbox has none.
    if (script.saved_session) {
        if (record.kind != kRun || script.path_or_id.empty()) return;
        const LoadedScript original = OriginalOf(script);
        if (record.is_on_page && !original.saved_session &&
            CanResumePages(original.script, *script.saved_session))
            script.saved_session->narrated_script = original.script;
        return;
    }
    script.path_or_id = record.source == kStoryPrefix ? scenario : record.source;
    if (raft::Fnv1a(script.source_text) != record.file.text_hash) return;
    script.user_file = record.file;
    // The source may be relative to another working directory.
    if (std::error_code error;
        !FindScenario(record.source) && std::filesystem::exists(record.file.path, error))
        script.path_or_id = record.file.path;
}

}  // namespace app::session
