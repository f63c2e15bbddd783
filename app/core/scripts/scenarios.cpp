// Loads scripts from assets, files and links.

#include "app/core/scripts/scenarios.h"

#include <algorithm>
#include <ctime>
#include <filesystem>
#include <system_error>
#include <tuple>
#include <utility>

#include "app/core/scripts/assets.h"
#include "app/core/scripts/input_files.h"
#include "app/core/scripts/link.h"
#include "app/core/scripts/packed_text.h"
#include "app/os/files.h"
#include "raft/base/text.h"
#include "raft/course/lessons/lesson_excerpt.h"
#include "raft/course/practice/practice.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/script/token_reader.h"

namespace app::core {

// ---- Scenarios and files ----

namespace {

constexpr std::string_view kFolder = "scenarios/";
constexpr std::string_view kExtension = ".raft";

std::vector<Scenario> ReadScenarios() {
    std::vector<Scenario> scenarios;
    for (const Asset& asset : Assets()) {
        if (!asset.path.starts_with(kFolder) || !asset.path.ends_with(kExtension)) continue;
        std::string_view id = asset.path;
        id.remove_prefix(kFolder.size());
        id.remove_suffix(kExtension.size());
        scenarios.push_back(ReadScenario(std::string(id), asset.bytes));
    }
    // The default scenario comes first and the injected bugs last. The rest is sorted by id: by
    // path, "figure-8-committed.raft" would come before "figure-8.raft".
    std::ranges::sort(scenarios, {}, [](const auto& scenario) {
        return std::tuple(scenario.id != kDefaultScenario, scenario.id.starts_with("bug-"),
                          std::string_view(scenario.id));
    });
    return scenarios;
}

}  // namespace

std::optional<std::string_view> FindScenario(std::string_view id) {
    return FindAsset("scenarios/" + std::string(id) + ".raft");
}

bool IsBuiltin(std::string_view id) {
    return FindScenario(id) || id.starts_with(kPracticePrefix);
}

const std::vector<Scenario>& Scenarios() {
    static const std::vector<Scenario> scenarios = ReadScenarios();
    return scenarios;
}

const std::vector<Topic>& Course() {
    static const std::vector<Topic> course = TopicsOf(Scenarios());
    return course;
}

bool HasSlideTitles(const raft::sim::Script& script) {
    return std::ranges::any_of(script.lines, &raft::sim::Command::Is<raft::sim::SlideTitle>,
                               &raft::sim::Script::Line::command);
}

LoadedScript SandboxScript(const std::vector<raft::sim::Command>& setup) {
    LoadedScript sandbox{.title = _("Sandbox"), .kind = RunKind::kSandbox, .dock_view_id = "logs"};
    for (const raft::sim::Command& command : setup)
        sandbox.script.lines.push_back({0, raft::sim::Print(command), command});
    return sandbox;
}

LoadedScript OtherFreeRun(LoadedScript sandbox, raft::LocalizedText title) {
    sandbox.kind = RunKind::kOtherFreeRun;
    sandbox.title = std::move(title);
    return sandbox;
}

LoadedScript NewClusterScript(const std::vector<raft::sim::Command>& setup, RunKind replaced) {
    if (replaced == RunKind::kSandbox) return SandboxScript(setup);
    return OtherFreeRun(SandboxScript(setup), kNewClusterTitle);
}

std::size_t FirstNonTextLine(std::string_view text) {
    std::size_t line = 1;
    const std::string_view valid = text.substr(0, raft::FindInvalidUtf8(text).value_or(text.npos));
    for (const char c : valid) {
        if (c == '\n') line += 1;
        const bool is_control = static_cast<unsigned char>(c) < ' ' || c == '\x7F';
        if (is_control && c != '\n' && c != '\t' && c != '\r') return line;
    }
    return valid.size() < text.size() ? line : 0;
}

Result<std::string> ReadScriptFile(const std::string& path) {
    return ReadAsScript({path});
}

void OverrideSeed(LoadedScript& loaded, std::uint64_t seed) {
    loaded.seed = seed;
    raft::sim::Script& script = loaded.script;
    const raft::sim::SetSeed command{seed};
    bool replaced = false;
    for (raft::sim::Script::Line& line : script.lines) {
        if (!line.command.Is<raft::sim::SetSeed>()) continue;
        line.command = command;
        line.text = raft::sim::Print(line.command);
        replaced = true;
    }
    if (replaced) return;
    // `cluster` resets the seed, so the `seed` line must follow each one.
    const raft::sim::Script::Line line{
        .line_number = 0, .text = raft::sim::Print(command), .command = command};
    bool inserted = false;
    for (std::size_t i = 0; i < script.lines.size(); ++i) {
        if (!script.lines[i].command.Is<raft::sim::MakeCluster>()) continue;
        script.lines.insert(script.lines.begin() + static_cast<std::ptrdiff_t>(i + 1), line);
        inserted = true;
    }
    if (!inserted) script.lines.insert(script.lines.begin(), line);
}

// ---- Saved runs ----

std::string MarkAsSavedRun(std::string_view script) {
    return "# Saved by Raftarium, checksum " + std::to_string(raft::Fnv1a(script)) + "\n" +
           std::string(script);
}

bool IsSavedRun(std::string_view text) {
    return text == MarkAsSavedRun(text.substr(text.find('\n') + 1));
}

// ---- Opening ----

namespace {

// Whether the error is in an unterminated last line, which suggests a truncated file.
bool IsCutOff(std::string_view text, const raft::sim::SyntaxError& error) {
    return std::count(text.begin(), text.end(), '\n') < error.line_number;
}

// Returns the first `count` lines, with their newlines.
std::string_view FirstLines(std::string_view text, int count) {
    std::size_t end = 0;
    for (; count > 0; --count) end = text.find('\n', end) + 1;
    return text.substr(0, end);
}

raft::LocalizedText ValidPrefixText(std::size_t command_count, bool ends_early) {
    if (ends_early) {
        return raft::FormatText(command_count == 1 ? _("The only command in the file is valid.")
                                                   : _("The {n} commands in the file are valid."),
                                {{"n", command_count}});
    }
    if (command_count == 1) {
        return _("The command before it is valid.");
    }
    return raft::FormatText(_("The {n} commands before it are valid."), {{"n", command_count}});
}

// `script` was parsed from `text`.
std::vector<raft::LocalizedText> WarningsAbout(const raft::sim::Script& script,
                                               const std::string& source, std::string_view text) {
    std::vector<raft::LocalizedText> warnings = script.warnings;
    if (auto misplaced = raft::course::WarningAboutHeader(text); !misplaced.empty())
        warnings.push_back(std::move(misplaced));
    for (raft::LocalizedText& warning : warnings) {
        warning = raft::FormatText(_("{source}: {sentence}"),
                                   {{"source", ShownPath(source)}, {"sentence", warning}});
    }
    return warnings;
}

// Returns null unless `script`, which was parsed from `text`, is a challenge.
std::shared_ptr<const raft::course::Challenge> ChallengeIn(const raft::sim::Script& script,
                                                           const std::string& source,
                                                           std::string_view text) {
    auto challenge = raft::course::ReadChallenge(script);
    if (!challenge) return nullptr;
    challenge->taught_in_lesson = ReadScenario("", text).taught_in_lesson;
    if (FindScenario(source) == text) {
        challenge->link = FormatLink({.scenario_id = source});
    } else if (text.size() <= kPackedTextMax) {
        challenge->link = FormatLink({.embedded_script = std::string(text)});
    }
    return std::make_shared<const raft::course::Challenge>(std::move(*challenge));
}

// Returns null unless `link_text` leads to a challenge. The run is complete without one.
std::shared_ptr<const raft::course::Challenge> ChallengeAt(const std::string& link_text) {
    const auto link = ParseLink(link_text);
    if (!link.ok()) return nullptr;
    const std::string& id = link.value().scenario_id;
    const std::string_view text = FindScenario(id).value_or(link.value().embedded_script);
    const auto parsed = raft::sim::ParseScript(text);
    const auto* const script = std::get_if<raft::sim::Script>(&parsed);
    return script != nullptr ? ChallengeIn(*script, id, text) : nullptr;
}

}  // namespace

Result<LoadedScript> LoadScriptText(const std::string& source, std::string_view text) {
    auto parsed = raft::sim::ParseScript(text);
    if (const auto* error = std::get_if<raft::sim::SyntaxError>(&parsed)) {
        return Error{raft::FormatText(_("{source}: {sentence}"),
                                      {{"source", ShownPath(source)}, {"sentence", error->error}})};
    }
    const Scenario metadata = ReadScenario(std::filesystem::path(source).stem().string(), text);
    const RunKind kind = IsSavedRun(text)
                             ? RunKind::kOtherFreeRun
                             : RunKindOf(metadata, std::get<raft::sim::Script>(parsed));
    LoadedScript loaded{.path_or_id = source,
                        .title = metadata.title,
                        .kind = kind,
                        .use_student_names = metadata.use_student_names,
                        .dock_view_id = metadata.dock_view_id,
                        .opens_complete = metadata.opens_complete,
                        .is_example = metadata.is_example,
                        .lesson_number = metadata.lesson_number,
                        .paper_section = metadata.paper_section,
                        .takeaway = metadata.takeaway,
                        .coding_advice = metadata.coding_advice,
                        .taught_in_lesson = metadata.taught_in_lesson,
                        .next_lesson_teaser = metadata.next_lesson_teaser,
                        .script = std::get<raft::sim::Script>(std::move(parsed)),
                        .source_text = std::string(text)};
    loaded.warnings = WarningsAbout(loaded.script, source, text);
    loaded.challenge = ChallengeIn(loaded.script, source, text);
    if (loaded.challenge != nullptr) {
        loaded.kind = RunKind::kChallenge;
        loaded.script = loaded.challenge->start;
        loaded.opens_complete = true;
    } else if (!metadata.attempted_challenge_link.empty()) {
        loaded.challenge = ChallengeAt(metadata.attempted_challenge_link);
    }
    return loaded;
}

std::string_view WholeLines(std::string_view text) {
    return text.substr(0, text.rfind('\n') + 1);
}

LoadedScript* ReadablePartOf(OpenedScript& opened) {
    auto* const damaged = std::get_if<DamagedScript>(&opened);
    return damaged != nullptr ? &damaged->valid_prefix : std::get_if<LoadedScript>(&opened);
}

OpenedScript OpenScriptText(const std::string& source, std::string_view text) {
    auto loaded = LoadScriptText(source, text);
    if (loaded.ok()) return std::move(loaded.value());
    const auto syntax_error = std::get<raft::sim::SyntaxError>(raft::sim::ParseScript(text));
    const std::string_view valid_text = FirstLines(text, syntax_error.line_number - 1);
    auto parsed_prefix = raft::sim::ParseScript(valid_text);
    auto* script = std::get_if<raft::sim::Script>(&parsed_prefix);
    if (script == nullptr || script->lines.empty()) return Error{loaded.error()};
    const Scenario metadata =
        ReadScenario(std::filesystem::path(source).stem().string(), valid_text);
    const std::size_t command_count = script->lines.size();
    return DamagedScript{
        .error = loaded.error(),
        .valid_prefix = {.path_or_id = source,
                         .title = metadata.title,
                         // Part of a lesson cannot be finished.
                         .kind = RunKindOf(Scenario(), *script),
                         .use_student_names = metadata.use_student_names,
                         .script = std::move(*script)},
        .valid_prefix_text = ValidPrefixText(command_count, IsCutOff(text, syntax_error))};
}

raft::LocalizedText NearestScenarioTo(const std::string& name) {
    std::vector<const char*> ids;
    for (const Scenario& scenario : Scenarios()) ids.push_back(scenario.id.c_str());
    return raft::sim::DidYouMean(raft::sim::ClosestMatch(ids, name));
}

std::string ScenarioIdOf(const std::string& name) {
    const auto lesson = std::ranges::find(Scenarios(), name, &Scenario::lesson_number);
    return name.empty() || lesson == Scenarios().end() ? name : lesson->id;
}

Result<LoadedScript> LoadBuiltin(const std::string& name) {
    const std::string id = FindScenario(name) ? name : ScenarioIdOf(name);
    if (const auto scenario = FindScenario(id)) return LoadScriptText(id, *scenario);
    if (const auto question = raft::course::FindQuestion(id))
        return LoadScriptText(id, question->script);
    if (const auto excerpt = raft::course::LessonExcerpt(Scenarios(), id))
        return LoadScriptText(id, *excerpt);
    return Error{raft::FormatText(
#ifdef __EMSCRIPTEN__  // The web app has no shell.
        _("there is no scenario \"{id}\"{hint}"),
#else
        _("there is no scenario \"{id}\"{hint}; run \"raftarium list\" to see all scenarios"),
#endif
        {{"id", id}, {"hint", NearestScenarioTo(id)}})};
}

DamagedScript AllOfDamagedScript(LoadedScript script, const raft::LocalizedText& error) {
    const raft::LocalizedText prefix_text = ValidPrefixText(script.script.lines.size(), true);
    return {.error = error, .valid_prefix = std::move(script), .valid_prefix_text = prefix_text};
}

DamagedScript TruncateBeforeLine(LoadedScript script, int line, const raft::LocalizedText& error) {
    auto& lines = script.script.lines;
    const auto first = std::find_if(lines.begin(), lines.end(), [&](const auto& candidate) {
        return candidate.line_number >= line;
    });
    lines.erase(first, lines.end());
    script.source_text.clear();
    const raft::LocalizedText prefix_text = ValidPrefixText(lines.size(), false);
    return {.error = error, .valid_prefix = std::move(script), .valid_prefix_text = prefix_text};
}

}  // namespace app::core
