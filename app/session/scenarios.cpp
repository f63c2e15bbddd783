// Loads scripts from assets, files and links, and reads and writes the saved-session format.

#include "app/session/scenarios.h"

#include <algorithm>
#include <chrono>
#include <ctime>
#include <filesystem>
#include <system_error>
#include <tuple>
#include <utility>
#include <variant>

#include "app/os/files.h"
#include "app/os/system.h"
#include "app/session/assets.h"
#include "app/session/link.h"
#include "app/session/parse_values.h"
#include "raft/base/text.h"
#include "raft/course/practice.h"
#include "raft/course/referee.h"
#include "raft/sim/script/setup_commands.h"
#include "raft/sim/script/token_reader.h"

namespace app::session {

// ---- The saved-session format ----

namespace {

constexpr std::string_view kNames = "# names: class";
constexpr std::string_view kScenario = "# scenario: ";
constexpr std::string_view kActed = "# acted: yes";
constexpr std::string_view kPage = "# page: ";  // The current page of a scenario.
constexpr std::string_view kBranch = "# branch: ";
constexpr std::string_view kThen = "# then: ";
constexpr std::string_view kEnd = "# end";

// Removes the first line from `text` and returns it without its line ending.
std::string_view TakeLine(std::string_view& text) {
    std::string_view line = raft::TakeUpTo(text, '\n');
    if (!line.empty() && line.back() == '\r') line.remove_suffix(1);
    return line;
}

bool Takes(std::string_view line, std::string_view mark, std::string_view& rest) {
    if (!line.starts_with(mark)) return false;
    rest = line.substr(mark.size());
    return true;
}

// Replaces line breaks with spaces.
std::string OneLine(std::string text) {
    for (char& c : text) {
        if (c == '\n' || c == '\r') c = ' ';
    }
    return text;
}

// Returns how the comment line of a translated field begins: "# title: ", "# title-zh: ".
std::string MarkOf(const char* field, std::size_t language) {
    const std::string code = language == 0 ? "" : "-" + std::string(raft::Languages()[language]);
    return "# " + (field + code) + ": ";
}

// Returns the comment lines for `value` in English, and in each language in which it differs.
std::string FieldLines(const char* field, const raft::LocalizedText& value) {
    std::string lines;
    for (std::size_t i = 0; i < raft::Languages().size(); ++i) {
        const std::string own = value.In(static_cast<raft::Language>(i));
        if (i == 0 || own != value.english()) lines += MarkOf(field, i) + OneLine(own) + "\n";
    }
    return lines;
}

// Returns a source that reopens the session's original script from any working directory.
std::string ScenarioOf(const LoadedScript& script) {
    if (script.saved) return script.saved->scenario;
    std::error_code problem;
    if (!std::filesystem::exists(script.source, problem)) return script.source;
    // A lesson is saved in full, and a submission should not reveal the student's paths.
    if (!script.lesson.empty()) return std::filesystem::path(script.source).filename().string();
    return ResolvePath(script.source);
}

struct SessionParser {
    SavedSession saved{};
    bool ended = false;
    raft::LocalizedText error{};

    void Take(std::string_view line, int number) {
        std::string_view rest;
        if (line == kEnd) {
            ended = true;
        } else if (line == kActed) {
            saved.acted = true;
        } else if (line.starts_with("# error")) {
            for (std::size_t i = 0; i < raft::Languages().size(); ++i) {
                if (Takes(line, MarkOf("error", i), rest))
                    saved.error.Write(static_cast<raft::Language>(i), std::string(rest));
            }
        } else if (Takes(line, kScenario, rest)) {
            saved.scenario = raft::course::CurrentScenarioId(rest);
        } else if (Takes(line, kBranch, rest)) {
            saved.rests.push_back({.branch = std::string(rest)});
        } else if (Takes(line, kThen, rest)) {
            TakeThen(rest, number);
        } else if (Takes(line, kPage, rest)) {
            saved.homework.page = ParseExactNumber<std::size_t>(rest).value_or(0);
        } else if (raft::course::ParseHomeworkLine(line, saved.homework)) {
            return;
        } else if (!line.empty() && line.front() != '#') {
            ended = false;  // "# end" counts only if no command follows it.
        }
    }

    void TakeThen(std::string_view text, int number) {
        const auto there = [&](const raft::LocalizedText& what) {
            return raft::FormatText(_("line {line}, after \"# then:\", {what}"),
                                    {{"line", number}, {"what", what}});
        };
        if (saved.rests.empty()) {
            error = there(_("this line does not belong to a branch"));
            return;
        }
        const auto parsed = raft::sim::ParseLine(text);
        if (!parsed) return;
        if (const auto* wrong = std::get_if<raft::sim::SyntaxError>(&*parsed)) {
            if (error.empty()) error = there(wrong->error);
            return;
        }
        saved.rests.back().script.lines.push_back(
            {.line = 0, .text = std::string(text), .command = std::get<0>(*parsed)});
    }
};

std::optional<SessionParser> Read(std::string_view text) {
    if (TakeLine(text) != raft::course::kSessionFileHeader) return std::nullopt;
    SessionParser reading;
    for (int number = 2; !text.empty(); ++number) reading.Take(TakeLine(text), number);
    return reading;
}

// Returns nullopt if `text` is not a saved session, and an error if it is a damaged one.
Result<std::optional<SavedSession>> ParseSavedSession(std::string_view text) {
    auto reading = Read(text);
    if (!reading) return std::optional<SavedSession>();
    if (!reading->ended) {
        return Error{_("the session is truncated: its last line, \"# end\", is missing")};
    }
    if (!reading->error.empty()) return Error{reading->error};
    return std::optional<SavedSession>(std::move(reading->saved));
}

}  // namespace

std::optional<SavedSession> ParsePartialSession(std::string_view text) {
    auto reading = Read(text);
    if (!reading) return std::nullopt;
    // Pending script lines are usable only if they are complete.
    if (!reading->ended || !reading->error.empty()) reading->saved.rests.clear();
    return std::move(reading->saved);
}

std::string WriteSession(const LoadedScript& script, bool acted,
                         const std::vector<std::string>& lines,
                         const std::vector<PendingLines>& rests, const Homework& homework,
                         const raft::LocalizedText& error) {
    std::size_t size = 1000;
    for (const std::string& line : lines) size += line.size() + 1;
    std::string text;
    text.reserve(size);
    text.append(raft::course::kSessionFileHeader).append("\n");
    text.append(FieldLines("title", script.title));
    if (script.class_names) text.append(kNames).append("\n");
    if (const std::string scenario = ScenarioOf(script); !scenario.empty()) {
        text.append(kScenario).append(scenario).append("\n");
    }
    if (acted) text.append(kActed).append("\n");
    if (!error.empty()) text.append(FieldLines("error", error));
    for (const std::string& line : lines) text.append(line).append("\n");
    for (const PendingLines& rest : rests) {
        if (rest.lines.empty()) continue;
        text.append(kBranch).append(OneLine(rest.branch)).append("\n");
        for (const std::string& line : rest.lines) text.append(kThen).append(line).append("\n");
    }
    if (homework.number != 0) {
        raft::course::AppendHomework(text, homework);
    } else if (homework.page > 0) {
        text.append(kPage).append(std::to_string(homework.page)).append("\n");
    }
    return text.append(kEnd).append("\n");
}

// ---- Scenarios and files ----

namespace {

constexpr std::string_view kFolder = "scenarios/";
constexpr std::string_view kEnding = ".raft";

std::vector<Scenario> ReadScenarios() {
    std::vector<Scenario> scenarios;
    for (const Asset& asset : Assets()) {
        if (!asset.path.starts_with(kFolder) || !asset.path.ends_with(kEnding)) continue;
        std::string_view id = asset.path;
        id.remove_prefix(kFolder.size());
        id.remove_suffix(kEnding.size());
        scenarios.push_back(ReadScenario(std::string(id), asset.bytes));
    }
    // The default scenario comes first and the injected bugs last. The rest is sorted by id: by
    // path, "figure-8-committed.raft" would come before "figure-8.raft".
    std::ranges::sort(scenarios, {}, [](const auto& one) {
        return std::tuple(one.id != kDefaultScenario, one.id.starts_with("bug-"),
                          std::string_view(one.id));
    });
    return scenarios;
}

}  // namespace

std::optional<std::string_view> FindScenario(std::string_view id) {
    return FindAsset("scenarios/" + raft::course::CurrentScenarioId(id) + ".raft");
}

const std::vector<Scenario>& Scenarios() {
    static const std::vector<Scenario> scenarios = ReadScenarios();
    return scenarios;
}

const std::vector<Topic>& Course() {
    static const std::vector<Topic> course = TopicsOf(Scenarios());
    return course;
}

std::size_t FirstNonTextLine(std::string_view text) {
    std::size_t line = 1;
    const std::string_view valid = text.substr(0, raft::FindInvalidUtf8(text).value_or(text.npos));
    for (const char c : valid) {
        if (c == '\n') line += 1;
        const bool control = static_cast<unsigned char>(c) < ' ' || c == '\x7F';
        if (control && c != '\n' && c != '\t' && c != '\r') return line;
    }
    return valid.size() < text.size() ? line : 0;
}

namespace {

// Strips a byte order mark and converts UTF-16 to UTF-8. Windows editors write both.
std::string DecodeByBom(std::string bytes) {
    if (bytes.starts_with("\xEF\xBB\xBF")) return bytes.substr(3);
    const bool little = bytes.starts_with("\xFF\xFE");
    if (!little && !bytes.starts_with("\xFE\xFF")) return bytes;
    std::u16string units;
    for (std::size_t at = 2; at + 1 < bytes.size(); at += 2) {
        const auto low = static_cast<unsigned char>(bytes[at + (little ? 0 : 1)]);
        const auto high = static_cast<unsigned char>(bytes[at + (little ? 1 : 0)]);
        units += static_cast<char16_t>(high * 256 + low);
    }
    return raft::Utf16ToUtf8(std::move(units));
}

}  // namespace

Result<std::string> ReadScriptFile(const std::string& path) {
    auto whole = ReadWholeFile(path);
    if (!whole.ok()) return whole;
    const std::string bytes = DecodeByBom(std::move(whole.value()));
    if (bytes.empty()) {
        return Error{raft::FormatText(
            _("{path} is empty; expected a script with one command per line"), {{"path", path}})};
    }
    if (const std::size_t line = FirstNonTextLine(bytes)) {
        return Error{raft::FormatText(_("{path} is not a script: line {line} contains binary data"),
                                      {{"path", path}, {"line", line}})};
    }
    return bytes;
}

void OverrideSeed(raft::sim::Script& script, std::uint64_t seed) {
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
        .line = 0, .text = raft::sim::Print(command), .command = command};
    bool made = false;
    for (std::size_t i = 0; i < script.lines.size(); ++i) {
        if (!script.lines[i].command.Is<raft::sim::MakeCluster>()) continue;
        script.lines.insert(script.lines.begin() + static_cast<std::ptrdiff_t>(i + 1), line);
        made = true;
    }
    if (!made) script.lines.insert(script.lines.begin(), line);
}

// ---- Opening ----

namespace {

// Whether the error is in an unterminated last line, which suggests a truncated file.
bool IsCutOff(std::string_view text, const raft::sim::SyntaxError& error) {
    return std::count(text.begin(), text.end(), '\n') < error.line;
}

// Returns the first `count` lines, with their newlines.
std::string_view FirstLines(std::string_view text, int count) {
    std::size_t end = 0;
    for (; count > 0; --count) end = text.find('\n', end) + 1;
    return text.substr(0, end);
}

// Drops an unterminated last line. It may be truncated and still parse: "step 1" of "step 12".
std::string_view WholeLines(std::string_view text) {
    return text.substr(0, text.rfind('\n') + 1);
}

raft::LocalizedText HowMuch(std::size_t lines, bool ends_early) {
    if (ends_early) {
        return raft::FormatText(_("The {n} commands in the file are valid."), {{"n", lines}});
    }
    if (lines == 1) {
        return _("The command before it is valid.");
    }
    return raft::FormatText(_("The {n} commands before it are valid."), {{"n", lines}});
}

}  // namespace

Result<LoadedScript> LoadScriptText(const std::string& source, std::string_view text) {
    auto parsed = raft::sim::ParseScript(text);
    auto saved = ParseSavedSession(text);
    const auto* error = std::get_if<raft::sim::SyntaxError>(&parsed);
    const bool early = !saved.ok() && (error == nullptr || IsCutOff(text, *error));
    const auto in_source = [&](const raft::LocalizedText& sentence) {
        return Error{raft::FormatText(_("{source}: {sentence}"),
                                      {{"source", source}, {"sentence", sentence}})};
    };
    if (error != nullptr && !early) return in_source(error->error);
    if (!saved.ok()) return in_source(saved.error());
    const Scenario head = ReadScenario(std::filesystem::path(source).stem().string(), text);
    const bool lesson = !head.lesson.empty() && !saved.value();
    return LoadedScript{
        .source = source,
        .title = head.title,
        .class_names = head.class_names,
        .view = head.view,
        .lesson = head.lesson,
        .section = head.section,
        .rule = head.rule,
        .review = head.review,
        .learned = head.learned,
        .next = head.next,
        .script = std::get<raft::sim::Script>(std::move(parsed)),
        .saved = std::move(saved.value()),
        .homework = {.lesson = lesson ? raft::course::NormalizeLineEndings(text) : std::string()}};
}

OpenedScript OpenScriptText(const std::string& source, std::string_view text) {
    auto whole = LoadScriptText(source, text);
    if (whole.ok()) return std::move(whole.value());
    const auto parsed = raft::sim::ParseScript(text);
    const auto* wrong = std::get_if<raft::sim::SyntaxError>(&parsed);
    std::string_view good = wrong != nullptr ? FirstLines(text, wrong->line - 1) : text;
    good = WholeLines(good);
    auto again = raft::sim::ParseScript(good);
    auto* script = std::get_if<raft::sim::Script>(&again);
    if (script == nullptr || script->lines.empty()) return Error{whole.error()};
    const Scenario head = ReadScenario(std::filesystem::path(source).stem().string(), good);
    const std::size_t lines = script->lines.size();
    return DamagedScript{.sentence = whole.error(),
                         .good = {.source = source,
                                  .title = head.title,
                                  .class_names = head.class_names,
                                  .script = std::move(*script),
                                  .saved = ParsePartialSession(text)},
                         .how_much = HowMuch(lines, wrong == nullptr || IsCutOff(text, *wrong))};
}

// ", did you mean "figure-8"?", or nothing.
static raft::LocalizedText NearestTo(const std::string& source) {
    std::vector<const char*> ids;
    for (const Scenario& scenario : Scenarios()) ids.push_back(scenario.id.c_str());
    return raft::sim::DidYouMean(raft::sim::ClosestMatch(ids, source));
}

std::string ResolveGameId(const std::string& id) {
    const std::string missing(raft::course::kHiddenBugPrefix);
    const auto now = std::chrono::system_clock::now();
    if (id == missing + "new") {
        return missing +
               std::to_string(now.time_since_epoch() / std::chrono::milliseconds(1) % 99991 + 1);
    }
    if (id != missing + "today") return id;
    return missing + FormatUtc(ToLocalTime(std::chrono::system_clock::to_time_t(now)), "%Y-%m-%d");
}

std::span<const raft::course::SystemsGuideSection> FieldGuide() {
    static const auto guide = [] {
        std::vector<raft::course::SystemsGuideSection> read;
        for (const std::string_view code : raft::Languages()) {
            const std::string ending = code == "en" ? "" : "." + std::string(code);
            const auto text = FindAsset("docs/real-systems" + ending + ".md");
            raft::course::ReadSystemsGuide(text.value_or(""), *raft::LanguageOf(code), read);
        }
        return read;
    }();
    return guide;
}

Result<LoadedScript> LoadBuiltin(const std::string& id) {
    if (const auto scenario = FindScenario(id))
        return LoadScriptText(raft::course::CurrentScenarioId(id), *scenario);
    if (const auto question = raft::course::FindQuestion(id))
        return LoadScriptText(id, question->script);
    if (id.starts_with(raft::course::kProfileScenarioPrefix)) {
        if (const auto scenario = raft::course::SystemsGuideScript(FieldGuide(), id))
            return LoadScriptText(scenario->id, scenario->script);
        std::string_view rest =
            std::string_view(id).substr(raft::course::kProfileScenarioPrefix.size());
        const std::string line = "like " + std::string(raft::TakeUpTo(rest, ':'));
        const auto parsed = raft::sim::ParseScript(line);
        if (const auto* error = std::get_if<raft::sim::SyntaxError>(&parsed)) {
            return Error{raft::FormatText(_("{source}: {sentence}"),
                                          {{"source", line}, {"sentence", error->error}})};
        }
    }
    const std::string game = ResolveGameId(id);
    if (const auto text = raft::course::GameScript(game)) return LoadScriptText(game, *text);
    return Error{raft::FormatText(
        _("there is no scenario \"{id}\"{hint}; run \"raftarium list\" to see all scenarios"),
        {{"id", id}, {"hint", NearestTo(id)}})};
}

OpenedScript OpenScript(const std::string& source) {
    std::error_code problem;
    if (std::filesystem::exists(source, problem)) {
        const auto text = ReadScriptFile(source);
        if (!text.ok()) return Error{text.error()};
        return OpenScriptText(source, text.value());
    }
    if (IsLink(source)) {
        auto linked = ScriptFromLink(source);
        if (!linked.ok()) return Error{linked.error()};
        return std::move(linked.value());
    }
    auto shipped = LoadBuiltin(source);
    if (shipped.ok()) return std::move(shipped.value());
    if (source.starts_with(raft::course::kProfileScenarioPrefix)) return Error{shipped.error()};
    return Error{raft::FormatText(_("there is no file or scenario \"{source}\"{hint}; run "
                                    "\"raftarium list\" to see all scenarios"),
                                  {{"source", source}, {"hint", NearestTo(source)}})};
}

Result<LoadedScript> LoadScript(const std::string& source) {
    OpenedScript opened = OpenScript(source);
    if (auto* whole = std::get_if<LoadedScript>(&opened)) return std::move(*whole);
    if (const auto* error = std::get_if<Error>(&opened)) return *error;
    return Error{std::get<DamagedScript>(opened).sentence};
}

DamagedScript TruncateBeforeLine(LoadedScript script, int line,
                                 const raft::LocalizedText& sentence) {
    auto& lines = script.script.lines;
    const auto first =
        std::find_if(lines.begin(), lines.end(), [&](const auto& one) { return one.line >= line; });
    lines.erase(first, lines.end());
    if (script.saved) script.saved->rests.clear();
    const raft::LocalizedText how_much = HowMuch(lines.size(), false);
    return {.sentence = sentence, .good = std::move(script), .how_much = how_much};
}

}  // namespace app::session
