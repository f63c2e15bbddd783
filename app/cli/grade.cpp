// `raftarium grade`: finds submitted lessons, grades them, and writes a table, CSV or JSON.

#include "app/cli/grade.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <filesystem>
#include <map>
#include <set>
#include <system_error>
#include <utility>

#include "app/cli/common_flags.h"
#include "app/cli/subcommands.h"
#include "app/export/output_files.h"
#include "app/os/files.h"
#include "app/os/system.h"
#include "app/os/terminal.h"
#include "app/session/runs/run.h"
#include "app/session/scripts/json.h"
#include "app/session/scripts/link.h"
#include "app/session/workspace/open_script.h"
#include "raft/base/text.h"
#include "raft/course/choices.h"
#include "raft/sim/events/translator.h"
#include "raft/sim/history/history.h"

namespace app::cli {

namespace {

namespace files = std::filesystem;

constexpr Usage kGradeUsage{
    .help = _(R"(Grades the submissions of a lesson, and writes the scores for a gradebook.

Usage:
  raftarium grade FILE... --lesson LESSON [OPTIONS]

FILE is a file that "Hand in" wrote, - for standard input, or a directory, which is searched
recursively. IDs are taken from the file names of a Moodle or Canvas download, and are otherwise
what the students entered. Every file that gets no score is reported with the reason.

{options}

The score is the share of questions and tasks that were right at the first attempt. A task counts
if its condition holds when the student's actions are replayed, unless the solution was shown.

A note flags restarts of the lesson, a file that was edited by hand, files from the same session,
and identical actions at identical times. The grader cannot tell who did the work, or whether a
student saw the answers elsewhere. A programmer can forge a file, and the submission time comes
from the student's clock.

Exit status: 0 no notes, 1 at least one note, 2 usage or I/O error.

Example:
  $ raftarium grade submissions/ --lesson homework.raft -o class.csv
)"),
    .operands_max = Usage::kUnlimited,
    .missing_operand_error =
        _("grade needs the submissions: raftarium grade FILE... --lesson LESSON")};

// Replaces line breaks, control, bidirectional and zero-width characters with spaces, and trims.
std::string OnOneLine(std::string_view text) {
    std::string line;
    for (const auto [code_point, bytes] : raft::Utf8Chars(text)) {
        const bool is_layout_control = code_point == 0x200E || code_point == 0x200F ||
                                       (code_point >= 0x2028 && code_point < 0x202F);
        const bool is_invisible = code_point == 0x200B || code_point == 0xFEFF ||
                                  (code_point >= 0x2060 && code_point < 0x2070);
        line += raft::IsControlChar(code_point) || is_layout_control || is_invisible ? " " : bytes;
    }
    return std::string(raft::Trim(line));
}

constexpr MsgId kNotASubmission = _("not a submission; students create one with “Hand in”");

constexpr std::uintmax_t kHomeworkBytesMax = std::uintmax_t{4} << 20U;

// ---- Finding submissions ----

struct FoundFile {
    std::string path{};
    std::string display_path{};   // Relative to the directory given.
    raft::LocalizedText error{};  // Why it cannot be graded.
};

raft::LocalizedText CannotRead(const std::string& path, const std::error_code& error) {
    return raft::FormatText(_("cannot read {path}: {why}"),
                            {{"path", path}, {"why", error.message()}});
}

bool IsArchive(const files::path& path) {
    constexpr std::array<std::string_view, 8> kExtensions{".zip", ".rar", ".7z",  ".gz",
                                                          ".tgz", ".tar", ".bz2", ".xz"};
    return std::any_of(kExtensions.begin(), kExtensions.end(), [&](std::string_view extension) {
        return raft::EqualsIgnoreCase(path.extension().string(), extension);
    });
}

// Checks the name and the contents, since browsers and course systems rename files.
bool MayBeSubmission(const files::path& path) {
    if (raft::EqualsIgnoreCase(path.extension().string(), ".raft") || IsArchive(path)) return true;
    std::string beginning = ReadFileHead(path.string());
    std::erase(beginning, '\0');  // Makes UTF-16 match too.
    return raft::HasSubstring(beginning, raft::course::kSessionFileHeader);
}

// Recurses, since course systems export a directory per student. `entries_left` is the remaining
// budget of entries. A folder that is empty or unreadable is added itself, with an error.
void FindIn(const std::string& folder, std::size_t& entries_left,
            std::vector<FoundFile>& found_files) {
    std::error_code error;
    std::vector<files::directory_entry> entries;
    files::directory_iterator next(folder, error);
    for (const files::directory_iterator end; !error && next != end && entries_left > 0;
         next.increment(error)) {
        entries.push_back(*next);
        entries_left -= 1;
    }
    const std::size_t found_before = found_files.size();
    if (error) found_files.push_back({.path = folder, .error = CannotRead(folder, error)});
    std::sort(entries.begin(), entries.end());
    for (const files::directory_entry& entry : entries) {
        const std::string name = entry.path().filename().string();
        // Skip hidden files and archive metadata.
        if (name.starts_with('.') || name == "__MACOSX") continue;
        if (!entry.is_directory(error)) {
            found_files.push_back({.path = entry.path().string()});
            if (!MayBeSubmission(entry.path())) found_files.back().error = kNotASubmission;
        } else if (entry.is_symlink(error)) {  // A link could form a cycle.
            found_files.push_back(
                {.path = entry.path().string(), .error = _("links to folders are not followed")});
        } else {
            FindIn(entry.path().string(), entries_left, found_files);
        }
    }
    if (found_files.size() == found_before)
        found_files.push_back({.path = folder, .error = _("no submission was found there")});
}

// Expands directories to the files in them.
std::vector<FoundFile> FilesIn(const std::vector<std::string>& paths) {
    constexpr std::size_t kFilesMax = 100'000;
    std::vector<FoundFile> found_files;
    for (const std::string& name : paths) {
        std::error_code error;
        if (!files::is_directory(name, error)) {
            found_files.push_back({.path = name});
            continue;
        }
        std::size_t entries_left = kFilesMax;
        FindIn(name, entries_left, found_files);
        if (entries_left == 0) {
            found_files.push_back(
                {.path = name,
                 .error = raft::FormatText(_("the folder contains more than {most} files; name "
                                             "the folder that holds the submissions"),
                                           {{"most", kFilesMax}})});
        }
    }
    for (FoundFile& file : found_files) {
        const bool in_only_folder = paths.size() == 1 && file.path != paths[0];
        const files::path path(file.path);
        file.display_path =
            in_only_folder ? path.lexically_relative(paths[0]).generic_string() : file.path;
    }
    // Remove duplicates, as when a directory and a file in it are both given.
    std::set<std::string> seen;
    std::erase_if(found_files, [&](const FoundFile& file) {
        std::error_code problem;
        const std::string path = files::canonical(file.path, problem).string();
        return !problem && !seen.insert(path).second;
    });
    return found_files;
}

// Sets the ID of `graded` if `path` is from a download of all submissions. The patterns are matched
// from the left, where the platform writes, because the student chooses the rest of the path.
void TakeIdFromPath(const files::path& path, const files::path& lesson_path,
                    GradedSubmission& graded) {
    const auto is_number = [](std::string_view text) {
        return !text.empty() && text.find_first_not_of("0123456789") == std::string_view::npos;
    };
    // Moodle names a folder or file NAME_PARTICIPANT_assignsubmission_..., and removes underscores
    // from NAME (mod/assign/classes/downloader.php).
    for (const files::path& component : path) {
        const std::string name = component.string();
        const auto parts = raft::SplitAt(name, '_');
        if (parts.size() < 4 || !is_number(parts[1]) || parts[2] != "assignsubmission") continue;
        graded.student_id = parts[1];
        graded.id_source = IdSource::kMoodle;
        return;
    }
    // "Hand in" names a file LESSON-NAME, and a lesson such as cs_425_2026_hw would match below.
    const std::string name = path.filename().string();
    if (name.starts_with(lesson_path.stem().string() + "-")) return;
    // Canvas names a file name_[LATE_]USER_FILE_..., with the name in lowercase and without
    // punctuation, or "anon" and a code in place of the user (lib/content_zipper.rb).
    const auto parts = raft::SplitAt(name, '_');
    const std::size_t user = parts.size() > 1 && parts[1] == "LATE" ? 2 : 1;
    if (parts.size() < user + 3 || !is_number(parts[user]) || !is_number(parts[user + 1]) ||
        parts[0] == "anon" || parts[0] != raft::ToLower(std::string(parts[0])) ||
        parts[0].find_first_of(" -.") != std::string_view::npos)
        return;
    graded.student_id = parts[user];
    graded.id_source = IdSource::kCanvas;
}

// ---- Grading ----

// Plays `lesson` through, to find its questions and tasks. The result has no submissions yet.
Result<ClassGrades> EmptyGrades(const session::LoadedScript& lesson) {
    const auto refuse = [&](const raft::LocalizedText& sentence) {
        return Error{raft::FormatText(_("{source}: {sentence}"),
                                      {{"source", lesson.path_or_id}, {"sentence", sentence}})};
    };
    if (lesson.homework.lesson_text.empty())
        return refuse(_("not a lesson; --lesson needs the lesson that the students were given"));
    const raft::sim::HistoryLimits limits = raft::course::GradingLimits();
    session::Run run(lesson, limits);
    run.GoToPage(session::kLinkLastPage);
    if (*limits.remaining_steps == 0 || run.history().is_budget_exhausted())
        return refuse(_("the lesson simulates too much to be graded; shorten its runs"));
    if (const auto& problem = run.document().script_problem()) return refuse(problem->message);
    const raft::course::Narrator& narrator = run.lesson().narrator();
    if (narrator.answers().empty())
        return refuse(_("the lesson has no questions or tasks to grade"));
    ClassGrades grades{.lesson_title = lesson.title, .lesson_items = narrator.answers()};
    for (const auto& item : grades.lesson_items) grades.choices.push_back(narrator.ChoicesOf(item));
    return grades;
}

// Returns why a submission with the lesson text `text` is not one of `lesson`.
raft::LocalizedText OtherLessonNote(const session::LoadedScript& lesson, const std::string& text) {
    const std::string title = session::ReadScenario("", text).title.english();
    if (title.empty() || title == lesson.title.english())
        return _("made with another version of the lesson");
    return raft::FormatText(_("made with another lesson, “{title}”"),
                            {{"title", OnOneLine(title)}});
}

// Reads and grades `graded.file`, or adds the reason why it cannot be graded.
void GradeFile(const session::LoadedScript& lesson, const ClassGrades& grades,
               GradedSubmission& graded) {
    const std::string& file = graded.file;
    const auto add_note = [&](const raft::LocalizedText& text) {
        graded.teacher_warnings.push_back(text);
    };
    std::error_code error;
    if (IsArchive(file)) return add_note(_("this is an archive; extract it and name the folder"));
    if (files::is_regular_file(file, error) && files::file_size(file, error) > kHomeworkBytesMax) {
        return add_note(_("too large to be a submission"));
    }
    const auto contents = session::ReadScriptFile(file);
    if (!contents.ok()) return add_note(contents.error());
    const std::string text = raft::course::UndoMailWrapping(contents.value());
    const auto saved = session::ParsePartialSession(text);
    if (!saved || saved->homework.lesson_text.empty()) return add_note(kNotASubmission);
    const raft::course::Homework& homework = saved->homework;
    const std::string name = OnOneLine(homework.student_name);
    if (!name.empty()) graded.student_name = name;
    if (graded.id_source == IdSource::kStudent) graded.student_id = name;
    graded.submitted_at = homework.submitted_at;
    graded.restart_count = homework.restart_count;
    graded.provenance = {homework.session_id, ActionFingerprint(homework),
                         raft::course::HasValidChecksum(text)};
    if (!graded.provenance.checksum_valid)
        add_note(_("no score: modified after submission, or incomplete"));
    if (homework.lesson_text != lesson.homework.lesson_text)
        return add_note(OtherLessonNote(lesson, homework.lesson_text));
    if (homework.restart_count > 0) {
        add_note(
            raft::FormatText(_("started over (restarts: {n})"), {{"n", homework.restart_count}}));
    }
    GradeHomework(lesson.script, grades.lesson_items, grades.choices, homework, graded);
    if (!graded.provenance.checksum_valid) graded.score.reset();
}

}  // namespace

Result<ClassGrades> GradeFiles(const session::LoadedScript& lesson,
                               const std::vector<std::string>& files) {
    for (const std::string& path : files) {
        std::error_code error;
        if (path != kStandardInput &&
            !std::filesystem::exists(std::filesystem::status(path, error)))
            return Error{CannotRead(path, error)};
    }
    auto grades = EmptyGrades(lesson);
    if (!grades.ok()) return grades;
    std::vector<GradedSubmission>& submissions = grades.value().submissions;
    for (const FoundFile& file : FilesIn(files)) {
        std::error_code error;
        if (std::filesystem::equivalent(file.path, lesson.path_or_id, error)) continue;
        const std::filesystem::path path(file.path);
        GradedSubmission graded{.file = file.path,
                                .display_path = OnOneLine(file.display_path),
                                .student_name = OnOneLine(path.stem().string())};
        TakeIdFromPath(path, lesson.path_or_id, graded);
        if (file.error.empty()) {
            GradeFile(lesson, grades.value(), graded);
        } else {
            graded.teacher_warnings.push_back(file.error);
        }
        submissions.push_back(std::move(graded));
    }
    FlagCopiedSubmissions(submissions);
    KeepOneScorePerStudent(submissions);
    return grades;
}

// ---- Output formats ----

namespace {

MsgId WordsOf(Mark mark) {
    switch (mark) {
        case Mark::kOpen:
            return _("open", "a question or a task");
        case Mark::kWrong:
            return _("wrong");
        case Mark::kShown:
            return _("shown");
        case Mark::kRight:
            return _("right", "an answer");
    }
    RAFT_CHECK(false);
}

constexpr MsgId kDone = _("done", "a task");

MsgId WordFor(const GradedItem& item) {
    return item.is_task && item.mark == Mark::kRight ? kDone : WordsOf(item.mark);
}

std::string NotesOf(const GradedSubmission& submission, const raft::sim::Translator& translator) {
    return raft::Join(submission.teacher_warnings, "; ",
                      [&](const raft::LocalizedText& note) { return translator.Say(note); });
}

// Quotes a field and prevents formula injection: an apostrophe goes before a formula character at
// the start, and after anything that a spreadsheet might take for a separator.
std::string CsvField(const std::string& text) {
    constexpr std::array<std::string_view, 8> kFormulaPrefixes{"=",  "+",  "-",  "@",
                                                               "＝", "＋", "－", "＠"};
    const std::string line = OnOneLine(text);
    std::string field;
    bool at_field_start = true;
    for (std::size_t at = 0; at < line.size(); ++at) {
        const std::string_view rest = std::string_view(line).substr(at);
        const bool starts_formula =
            at_field_start &&
            std::any_of(kFormulaPrefixes.begin(), kFormulaPrefixes.end(),
                        [&](std::string_view symbol) { return rest.starts_with(symbol); });
        if (starts_formula) field += '\'';
        field.append(line[at] == '"' ? 2 : 1, line[at]);
        const bool is_separator = std::string_view(",;\"").find(line[at]) != std::string_view::npos;
        at_field_start = is_separator || (at_field_start && line[at] == ' ');
    }
    return field.find_first_of(",;\"") == std::string::npos ? field : "\"" + field + "\"";
}

std::string CsvLine(const std::vector<std::string>& fields) {
    std::string line;
    for (const std::string& field : fields)
        line += (&field == &fields[0] ? "" : ",") + CsvField(field);
    return line + "\n";
}

// Returns `score`, from 0 to 1, in hundredths of a point.
long Hundredths(double score, std::size_t points) {
    return std::lround(score * static_cast<double>(points) * 100);
}

// Returns `score` out of `points`, as in "66.67", whatever the locale.
std::string PointsText(double score, std::size_t points) {
    const long hundredths = Hundredths(score, points);
    return std::to_string(hundredths / 100) + "." +
           std::to_string(100 + hundredths % 100).substr(1);
}

// Returns the text of a wrong answer to the lesson's item `item_index`.
raft::LocalizedText WrongChoiceText(const ClassGrades& grades, std::size_t item_index,
                                    std::size_t choice_index) {
    const std::vector<raft::sim::Choice>& choices = grades.choices[item_index];
    if (choice_index >= choices.size()) return _("something else");
    raft::LocalizedText text = raft::course::DescribeChoice(choices[choice_index]);
    if (choices[choice_index].verdict != raft::sim::Choice::Verdict::kRight) return text;
    return raft::FormatText(_("did not select {choice}"), {{"choice", text}});
}

std::string CountOfTotal(std::size_t count, std::size_t total,
                         const raft::sim::Translator& translator) {
    return translator.Say(_("{n} of {all}", "questions"),
                          {{"n", std::to_string(count)}, {"all", std::to_string(total)}});
}

// Converts a UTC timestamp to local time, as in "2026-12-23 16:18"; "" if it is invalid.
std::string LocalTime(const std::string& utc) {
    const auto time = ParseUtc(utc);
    return time ? FormatUtc(ToLocalTime(*time), "%Y-%m-%d %H:%M") : "";
}

// Returns the student's name, with the file name added if that is ambiguous.
std::string NameAmong(const GradedSubmission& submission,
                      const std::vector<GradedSubmission>& submissions) {
    const auto same_name_count =
        std::count_if(submissions.begin(), submissions.end(), [&](const GradedSubmission& other) {
            return other.student_name == submission.student_name;
        });
    return same_name_count > 1 ? submission.student_name + " (" + submission.display_path + ")"
                               : submission.student_name;
}

std::string SubmissionTable(const ClassGrades& grades, std::size_t points,
                            const raft::sim::Translator& translator) {
    std::vector<std::vector<std::string>> rows(1);
    for (const MsgId& heading :
         {_("name"), _("ID"), _("score"), _("right on first try"), _("tasks done"), _("shown"),
          _("open", "a question or a task"), _("time for tasks"), _("handed in"), _("notes")}) {
        rows[0].push_back(translator.Say(heading));
    }
    for (const GradedSubmission& submission : grades.submissions) {
        if (submission.items.empty()) continue;
        const auto count_text = [&](Mark mark) {
            return std::to_string(submission.Count(false, mark) + submission.Count(true, mark));
        };
        const auto right_text = [&](bool is_task) {
            return CountOfTotal(submission.Count(is_task, Mark::kRight), submission.Total(is_task),
                                translator);
        };
        rows.push_back({NameAmong(submission, grades.submissions),
                        submission.id_source == IdSource::kStudent ? "-" : submission.student_id,
                        submission.score ? PointsText(*submission.score, points) : "-",
                        right_text(false), right_text(true), count_text(Mark::kShown),
                        count_text(Mark::kOpen), raft::sim::TimeText(submission.task_time),
                        LocalTime(submission.submitted_at), NotesOf(submission, translator)});
    }
    return rows.size() > 1 ? FormatTable(rows) : "";
}

// Counts the marks and the wrong choices of each item, over the submissions that have a score.
std::string ClassSummary(const ClassGrades& grades, std::size_t points,
                         const raft::sim::Translator& translator) {
    std::vector<const GradedSubmission*> scored;
    double score_sum = 0;
    for (const GradedSubmission& submission : grades.submissions) {
        if (submission.score) scored.push_back(&submission);
        score_sum += submission.score.value_or(0);
    }
    if (scored.empty()) return "";
    std::string text = translator.Say(raft::FormatText(
        _("\nClass summary (students: {n}, mean score: {mean} of {points})\n"),
        {{"n", scored.size()},
         {"mean", PointsText(score_sum / static_cast<double>(scored.size()), points)},
         {"points", points}}));
    for (std::size_t index = 0; index < grades.lesson_items.size(); ++index) {
        // Ordered by mark and choice. The values are the label and the number of students.
        std::map<std::pair<Mark, std::size_t>, std::pair<std::string, std::size_t>> tallies;
        for (const GradedSubmission* const submission : scored) {
            const GradedItem& item = submission->items[index];
            const bool is_wrong = item.mark == Mark::kWrong;
            const std::size_t choice =
                is_wrong ? std::min(item.choice_index, grades.choices[index].size()) : 0;
            auto& [label, count] = tallies[{item.mark, choice}];
            label = is_wrong ? translator.Say(raft::FormatText(
                                   _("wrong: {choice}"),
                                   {{"choice", WrongChoiceText(grades, index, choice)}}))
                             : translator.Say(WordFor(item));
            count += 1;
        }
        text += std::to_string(index + 1) + ". " +
                translator.Say(grades.lesson_items[index].prompt) + "\n";
        for (const auto& [key, tally] : tallies) {
            const std::string count = std::to_string(tally.second);
            text += std::string(7 - count.size(), ' ') + count + "  " + tally.first + "\n";
        }
    }
    return text;
}

// Returns a line for each file that has notes; with `only_ungraded`, only for those not graded.
std::string NotesByFile(const ClassGrades& grades, bool only_ungraded,
                        const raft::sim::Translator& translator) {
    std::string text;
    for (const GradedSubmission& submission : grades.submissions) {
        const std::string notes = NotesOf(submission, translator);
        if (notes.empty() || (only_ungraded && !submission.items.empty())) continue;
        // I/O errors already name the file.
        const bool names_file =
            submission.items.empty() && raft::HasSubstring(notes, submission.file);
        text += (names_file ? OnOneLine(notes) : submission.display_path + ": " + notes) + "\n";
    }
    return text;
}

Json GradesAsJson(const ClassGrades& grades, std::size_t points) {
    Json array = Json::array();
    for (const GradedSubmission& submission : grades.submissions) {
        Json items = Json::array();
        for (const GradedItem& item : submission.items) {
            const std::size_t index = items.size();
            items.push_back({{"kind", item.is_task ? "task" : "question"},
                             {"text", item.prompt.english()},
                             {"mark", WordFor(item).english()}});
            if (item.mark == Mark::kWrong)
                items.back()["choice"] =
                    WrongChoiceText(grades, index, item.choice_index).english();
        }
        Json notes = Json::array();
        for (const raft::LocalizedText& note : submission.teacher_warnings)
            notes.push_back(note.english());
        Json score;
        if (submission.score)
            score = static_cast<double>(Hundredths(*submission.score, points)) / 100;
        array.push_back({{"file", submission.file},
                         {"name", submission.student_name},
                         {"id", submission.student_id},
                         {"lesson", grades.lesson_title.english()},
                         {"score", std::move(score)},
                         {"restarts", submission.restart_count},
                         {"submitted_at", submission.submitted_at},
                         {"time_us", submission.task_time},
                         {"items", std::move(items)},
                         {"notes", std::move(notes)}});
    }
    return array;
}

// Canvas takes a row whose first field contains these words for the assignment's maximum score.
std::string CanvasStudentField(const std::string& name) {
    return raft::HasSubstring(name, "Points Possible") ? raft::ToLower(name) : name;
}

}  // namespace

std::string GradesAsText(const ClassGrades& grades, std::size_t points, raft::Language language) {
    const raft::sim::Translator translator(language);
    const std::string ungraded = NotesByFile(grades, true, translator);
    return translator.Say(grades.lesson_title) + "\n" +
           SubmissionTable(grades, points, translator) + ClassSummary(grades, points, translator) +
           (ungraded.empty() ? "" : translator.Say(_("\nNot graded:\n")) + ungraded);
}

// The importers find the columns by their English headings. Moodle's worksheet needs the last one
// even if it is empty (mod/assign/feedback/offline/importgradeslib.php). Canvas needs the first
// five in this order (lib/gradebook_importer.rb). There is no "Points Possible" row, because
// Moodle's gradebook import, which can read the same file, aborts at a row without a student.
std::string GradesAsCsv(const ClassGrades& grades, std::size_t points) {
    const bool is_worksheet =
        std::ranges::count(grades.submissions, IdSource::kMoodle, &GradedSubmission::id_source) > 0;
    // The byte order mark tells spreadsheets that the file is UTF-8.
    std::string text = "\xEF\xBB\xBF";
    text += is_worksheet ? CsvLine({"Identifier", "Full name", "Grade", "Last modified (grade)"})
                         : CsvLine({"Student", "ID", "SIS User ID", "SIS Login ID", "Section",
                                    grades.lesson_title.english()});
    for (const GradedSubmission& submission : grades.submissions) {
        if (!submission.score) continue;
        const std::string& id = submission.student_id;
        const std::string score = PointsText(*submission.score, points);
        const std::string canvas_name = CanvasStudentField(submission.student_name);
        switch (submission.id_source) {
            case IdSource::kMoodle:
                text += CsvLine({"Participant " + id, submission.student_name, score, ""});
                break;
            case IdSource::kCanvas:
                text += CsvLine({canvas_name, id, "", "", "", score});
                break;
            case IdSource::kStudent:
                text += CsvLine({canvas_name, "", id, id, "", score});
                break;
        }
    }
    return text;
}

Result<int> GradeMain(CommandLine& args) {
    std::string lesson_source;
    std::size_t points = 100;
    bool csv = false;
    bool json = false;
    std::string output_path;
    args.Add("--lesson", "LESSON", lesson_source,
             _("The assigned lesson: your file, or the id of a built-in one (required)"));
    args.Add("--points", CountSyntax(1, 10'000, "10"), points,
             _("The maximum score (default: 100)"));
    args.Add("--csv", csv, _("Print CSV instead of a table"));
    args.Add("--json", json, _("Print the result as a JSON array"));
    AddOutputFlag(args, output_path, _("Write CSV for a gradebook, or JSON if FILE ends in .json"));
    if (auto early_exit = args.Parse(kGradeUsage)) return *early_exit;
    if (auto error = args.Conflict("--csv", "--json")) return *error;
    if (lesson_source.empty())
        return Error{_("grade needs the assigned lesson: add --lesson with its file or id")};
    // A built-in id comes first, because an upload in the current directory could have that name.
    const auto lesson = session::FindScenario(session::ScenarioIdOf(lesson_source))
                            ? session::LoadBuiltin(lesson_source)
                            : session::LoadScript(lesson_source);
    if (!lesson.ok()) return Error{lesson.error()};

    std::vector<std::string> inputs;
    for (const std::string& word : args.operands()) inputs.push_back(InputPath(word));
    auto graded = GradeFiles(lesson.value(), inputs);
    if (!graded.ok()) return Error{graded.error()};
    ClassGrades& grades = graded.value();
    // The output of an earlier run may be in the directory.
    std::erase_if(grades.submissions, [&](const GradedSubmission& submission) {
        std::error_code error;
        return submission.provenance.session_id == 0 && submission.student_id.empty() &&
               files::equivalent(submission.file, output_path, error);
    });
    if (grades.submissions.empty()) return Error{_("no submission was found there")};
    const auto table = [&](bool as_json) {
        return as_json ? ToJsonLine(GradesAsJson(grades, points)) + "\n"
                       : GradesAsCsv(grades, points);
    };
    const std::string notes = NotesByFile(grades, false, raft::sim::Translator(args.language()));
    const auto has_score = [](const GradedSubmission& one) { return one.score.has_value(); };
    if (std::ranges::none_of(grades.submissions, has_score) &&
        exports::CheckIncompleteOutput(output_path)) {
        PrintError(notes);
        return Error{raft::FormatText(
            _("no file got a score, so {path} was not overwritten; check the folder and --lesson"),
            {{"path", output_path}})};
    }
    if (!output_path.empty() && output_path != kStandardOutput) {
        const bool as_json = output_path.ends_with(".json");
        inputs.push_back(lesson_source);
        for (const GradedSubmission& submission : grades.submissions)
            inputs.push_back(submission.file);
        auto written =
            WriteOutput(output_path, table(as_json), inputs, as_json ? "class.json" : "class.csv");
        if (!written.ok()) return written;
    }
    if (json || csv || output_path == kStandardOutput) Print(table(json));
    if (!json && !csv && output_path.empty()) {
        Print(GradesAsText(grades, points, args.language()));
    } else if (!json) {
        PrintError(notes);  // The CSV has no room for them.
    }
    return notes.empty() ? 0 : 1;
}

}  // namespace app::cli
