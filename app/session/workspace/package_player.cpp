// Loads a package, records first answers, and encodes the progress.
//
// For SCORM, the progress has a word for each lesson, such as "91c04e7a:12:Ab-+.": its fingerprint,
// the page, and a character for each question and task.
//
//     A to Z   right, with that choice       +   right, without a choice: a completed task
//     a to z   wrong, with that choice       -   the answer was shown
//     .        not attempted

#include "app/session/workspace/package_player.h"

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <utility>

#include "app/os/json_line.h"
#include "app/session/scripts/link.h"
#include "app/session/scripts/parse_values.h"
#include "app/session/workspace/saving.h"
#include "raft/base/text.h"
#include "raft/course/grading.h"
#include "raft/sim/script/lesson_commands.h"

namespace app::session {

namespace {

char LetterOf(const AnswerRecord* answer) {
    if (answer == nullptr) return '.';
    if (!answer->choice_index) return answer->is_correct ? '+' : '-';
    // The score does not depend on which choice it was.
    const auto choice = static_cast<int>(std::min<std::size_t>(*answer->choice_index, 'z' - 'a'));
    return static_cast<char>((answer->is_correct ? 'A' : 'a') + choice);
}

// Returns the string `name` of a JSON object, or "" if there is none.
std::string StringField(const Json& object, const std::string& name) {
    const auto field = object.find(name);
    return field != object.end() && field->is_string() ? field->get<std::string>() : "";
}

// Returns the id of a script that has no file.
std::string GeneratedId(std::string_view text) {
    return "script-" + std::to_string(raft::Fnv1a(text) % 100'000) + ".raft";
}

// Returns the name by which its author knows `script`: that of its file, or else its title.
std::string NameForAuthor(const LoadedScript& script) {
    return script.path_or_id == GeneratedId(script.source_text) ? '"' + script.title.english() + '"'
                                                                : script.path_or_id;
}

}  // namespace

Result<views::PackagedScript> PackagedScriptOf(const Run& run) {
    const LoadedScript& script = run.script();
    const bool is_lesson = !script.homework.lesson_text.empty();
    const bool is_unchanged = is_lesson || !run.document().modified();
    if (is_unchanged && FindScenario(script.path_or_id))
        return views::PackagedScript{.id = script.path_or_id};
    Result<std::string> text = is_lesson ? script.homework.lesson_text : script.source_text;
    if (!is_unchanged || text.value().empty()) text = ScriptToSave(run);
    if (!text.ok()) return Error{text.error()};
    const bool is_file = script.path_or_id.ends_with(".raft") && !IsLink(script.path_or_id);
    return views::PackagedScript{is_file
                                     ? std::filesystem::path(script.path_or_id).filename().string()
                                     : GeneratedId(text.value()),
                                 text.value()};
}

std::string PackageAsJson(const views::Package& package) {
    Json scripts = Json::array();
    for (const views::PackagedScript& script : package.scripts)
        scripts.push_back({{"id", script.id}, {"text", script.text}});
    return ToJsonLine(
        {{"title", package.title}, {"scorm", package.is_scorm}, {"scripts", std::move(scripts)}});
}

views::Package ParsePackage(std::string_view text) {
    const Json json = Json::parse(text, nullptr, false);
    if (!json.contains("scripts") || !json.contains("scorm")) return {};
    views::Package package{.title = StringField(json, "title"), .is_scorm = json["scorm"] == true};
    for (const Json& script : json["scripts"])
        package.scripts.push_back({StringField(script, "id"), StringField(script, "text")});
    return package;
}

// ---- Loading ----

Result<PackagePlayer::Part> PackagePlayer::LoadPart(const views::PackagedScript& packaged) {
    auto script = packaged.text.empty() ? LoadBuiltin(packaged.id)
                                        : LoadScriptText(packaged.id, packaged.text);
    if (!script.ok()) return Error{script.error()};
    const std::string name = NameForAuthor(script.value());
    const auto refuse = [&](const raft::LocalizedText& sentence) {
        return Error{raft::FormatText(_("{source}: {sentence}"),
                                      {{"source", name}, {"sentence", sentence}})};
    };
    if (script.value().saved_session) {
        return refuse(
            _("this is a saved session; first convert it to a script with "
              "\"raftarium export FILE -o OUT.raft\""));
    }
    Part part{.script = std::move(script.value())};
    if (part.script.homework.lesson_text.empty()) return part;
    Run run(part.script, raft::course::GradingLimits());
    part.page_count = run.GoToPage(kLinkLastPage);
    if (const auto& problem = run.document().script_problem()) return refuse(problem->message);
    if (run.history().is_budget_exhausted()) return refuse(raft::course::LimitExceededNote());
    part.items = run.lesson().narrator().answers();
    // A corrected explanation must not cost the students their answers, so only prompts count.
    std::uint64_t hash = raft::Fnv1a(packaged.id);
    for (const AnswerRecord& item : part.items) hash = raft::Fnv1a(item.prompt.english(), hash);
    part.fingerprint = std::to_string(hash % 100'000'000);
    return part;
}

Result<PackagePlayer> PackagePlayer::Load(const views::Package& package) {
    constexpr std::size_t kPageDigitsMax = 7;
    if (package.scripts.empty()) return Error{_("the package has no lesson or scenario")};
    PackagePlayer player;
    player.summary_ = {.title = package.title, .reports_score = package.is_scorm};
    std::size_t progress_size_max = 0;
    for (const views::PackagedScript& packaged : package.scripts) {
        auto part = LoadPart(packaged);
        if (!part.ok()) return Error{part.error()};
        const LoadedScript& script = part.value().script;
        const std::string& lesson_text = script.homework.lesson_text;
        const bool is_repeated = std::ranges::any_of(player.parts_, [&](const Part& other) {
            return other.script.path_or_id == packaged.id ||
                   (!lesson_text.empty() && other.script.homework.lesson_text == lesson_text);
        });
        if (is_repeated) {
            return Error{raft::FormatText(
                _("{source} is in the package twice; each part needs its own name and contents"),
                {{"source", NameForAuthor(script)}})};
        }
        progress_size_max += CompactProgress(part.value()).size() + kPageDigitsMax;
        player.summary_.rows.push_back({packaged.id, script.title, script.lesson_number});
        player.parts_.push_back(std::move(part.value()));
    }
    if (package.is_scorm && progress_size_max > kSuspendDataMax) {
        return Error{
            _("SCORM 1.2 cannot store the progress in so many questions; split the "
              "lessons into several packages")};
    }
    player.Summarize();
    return player;
}

std::vector<std::string> PackagePlayer::UnscoredScripts() const {
    const auto asks = [](const raft::sim::Script::Line& line) {
        return line.command.Is<raft::sim::Question, raft::sim::Task>();
    };
    std::vector<std::string> names;
    for (const Part& part : parts_) {
        if (part.fingerprint.empty() && std::ranges::any_of(part.script.script.lines, asks))
            names.push_back(NameForAuthor(part.script));
    }
    return names;
}

// ---- Playing ----

const LoadedScript* PackagePlayer::Find(const std::string& id) const {
    const auto part = std::ranges::find_if(
        parts_, [&](const Part& candidate) { return candidate.script.path_or_id == id; });
    return part != parts_.end() ? &part->script : nullptr;
}

bool PackagePlayer::Open(Workspace& workspace, const std::string& id, Placement placement) const {
    for (std::size_t i = 0; i < parts_.size(); ++i) {
        if (parts_[i].script.path_or_id != id) continue;
        LoadedScript script = parts_[i].script;
        // A file can lead past questions, which the student must still be able to answer.
        if (script.homework.page > parts_[i].page_count && !summary_.rows[i].is_complete())
            script.homework.page = 0;
        workspace.Open(std::move(script), placement);
        return true;
    }
    return false;
}

void PackagePlayer::Update(Run& run) {
    if (!run.jobs().done() || run.revision() == run_revision_) return;
    const bool is_new_run = run.revision().run_id != run_revision_.run_id;
    const auto part = std::ranges::find_if(parts_, [&](const Part& candidate) {
        return !candidate.fingerprint.empty() &&
               candidate.script.homework.lesson_text == run.script().homework.lesson_text;
    });
    if (part != parts_.end()) {
        Homework& recorded = part->script.homework;
        const std::string before = CompactProgress(*part);
        // The answers that a run begins with are not the student's: a link has skipped those
        // questions, or they are from somebody's file.
        for (const AnswerRecord& answer : run.lesson().narrator().answers()) {
            if (!is_new_run && FirstAnswerTo(answer, recorded.answers) == nullptr)
                recorded.answers.push_back(answer);
        }
        run.lesson().narrator().SetAnswers(recorded.answers);
        // All runs are one attempt, so starting over is not a restart for `raftarium grade`.
        std::uint64_t& session_id = run.document().homework().session_id;
        if (recorded.session_id == 0) recorded.session_id = session_id;
        session_id = recorded.session_id;
        recorded.task_attempts = run.lesson().narrator().task_attempts();
        recorded.page = run.lesson().homework().page;
        if (CompactProgress(*part) != before) Summarize();
    }
    run_revision_ = run.revision();
}

void PackagePlayer::Summarize() {
    std::size_t right_total = 0;
    std::size_t item_total = 0;
    for (std::size_t i = 0; i < parts_.size(); ++i) {
        const std::vector<AnswerRecord>& items = parts_[i].items;
        const std::vector<AnswerRecord>& answers = parts_[i].script.homework.answers;
        views::PackageSummary::Row& row = summary_.rows[i];
        row.item_count = items.size();
        row.attempted_count =
            static_cast<std::size_t>(std::ranges::count_if(items, [&](const AnswerRecord& item) {
                return FirstAnswerTo(item, answers) != nullptr;
            }));
        row.right_count = static_cast<std::size_t>(std::lround(
            raft::course::LessonScore(items, answers) * static_cast<double>(items.size())));
        right_total += row.right_count;
        item_total += row.item_count;
    }
    if (item_total > 0) {
        summary_.score_percent =
            100 * static_cast<double>(right_total) / static_cast<double>(item_total);
    }
    revision_ += 1;
}

// ---- The progress as text ----

std::string PackagePlayer::CompactProgress(const Part& part) {
    if (part.fingerprint.empty()) return "";
    std::string text = part.fingerprint + ":" + std::to_string(part.script.homework.page) + ":";
    for (const AnswerRecord& item : part.items)
        text += LetterOf(FirstAnswerTo(item, part.script.homework.answers));
    return text + " ";
}

void PackagePlayer::RestoreCompactProgress(std::string_view text, Part& part) {
    if (part.fingerprint.empty() || raft::TakeUpTo(text, ':') != part.fingerprint) return;
    Homework& homework = part.script.homework;
    homework.page = ParseExactNumber<std::size_t>(raft::TakeUpTo(text, ':')).value_or(0);
    homework.answers.clear();
    for (std::size_t i = 0; i < std::min(text.size(), part.items.size()); ++i) {
        const bool is_right_choice = text[i] >= 'A' && text[i] <= 'Z';
        const bool is_wrong_choice = text[i] >= 'a' && text[i] <= 'z';
        if (!is_right_choice && !is_wrong_choice && text[i] != '+' && text[i] != '-') continue;
        AnswerRecord& answer = homework.answers.emplace_back(part.items[i]);
        answer.is_correct = is_right_choice || text[i] == '+';
        answer.choice_index.reset();
        if (is_right_choice || is_wrong_choice)
            answer.choice_index = static_cast<std::size_t>(text[i] - (is_right_choice ? 'A' : 'a'));
    }
}

std::string PackagePlayer::ProgressText() const {
    std::string compact;
    Json homework_by_fingerprint = Json::object();
    for (const Part& part : parts_) {
        compact += CompactProgress(part);
        if (summary_.reports_score || part.script.homework.session_id == 0) continue;
        std::string lines;
        raft::course::AppendHomework(lines, part.script.homework);
        homework_by_fingerprint[part.fingerprint] = lines;
    }
    return summary_.reports_score ? compact : ToJsonLine(homework_by_fingerprint);
}

void PackagePlayer::RestoreProgress(std::string_view text) {
    const Json homework_by_fingerprint = Json::parse(text, nullptr, false);
    for (Part& part : parts_) {
        if (summary_.reports_score) {
            for (const std::string_view word : raft::SplitAt(text, ' '))
                RestoreCompactProgress(word, part);
            continue;
        }
        Homework saved;
        const std::string lines = StringField(homework_by_fingerprint, part.fingerprint);
        for (const std::string_view line : raft::SplitAt(lines, '\n'))
            raft::course::ParseHomeworkLine(line, saved);
        // Answers refer to line numbers, so they fit only the same text.
        if (saved.lesson_text == part.script.homework.lesson_text)
            part.script.homework = std::move(saved);
    }
    Summarize();
}

}  // namespace app::session
