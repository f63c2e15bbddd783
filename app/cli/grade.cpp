// `raftarium grade`: finds submitted lessons, grades them, and writes a table, CSV or JSON.

#include "app/cli/grade.h"

#include <algorithm>
#include <array>
#include <ctime>
#include <filesystem>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <system_error>
#include <utility>
#include <variant>

#include "app/cli/common_flags.h"
#include "app/cli/subcommands.h"
#include "app/os/files.h"
#include "app/os/system.h"
#include "app/os/terminal.h"
#include "app/session/json.h"
#include "app/session/link.h"
#include "app/session/scenarios.h"
#include "app/session/session.h"
#include "app/session/session_file.h"
#include "raft/base/text.h"
#include "raft/sim/events/story.h"
#include "raft/sim/events/translator.h"
#include "raft/sim/history/history.h"
#include "raft/sim/script/token_reader.h"

namespace app::cli {

namespace {

namespace files = std::filesystem;

using raft::sim::Micros;

constexpr Usage kGradeUsage{
    .help = _(R"(Grades submitted lessons: who answered which questions and completed which tasks.

Usage:
  raftarium grade FILE... [OPTIONS]

FILE is a file that "Hand in" wrote, - for standard input, or a directory, which is searched
recursively. If your own lesson file is among them, submissions of another version are flagged.

{options}

Only the first answer to a question counts. A task counts if its condition holds when the student's
actions are replayed. It is marked "shown" if the student asked for the solution.

A note flags a file that was edited by hand, files from the same session, and identical actions
at identical times. The grader cannot tell who did the work, or whether a student repeated a
friend's steps or started again after seeing the answers. A programmer can forge a file, and the
submission time comes from the student's clock.

Exit status: 0 no notes, 1 at least one note, 2 usage or I/O error.

Example:
  $ raftarium grade submissions/ -o class.csv
)"),
    .operands_max = Usage::kUnlimited,
    .missing = _("grade needs the submissions: raftarium grade FILE...")};

// Replaces line breaks, control, bidirectional and zero-width characters with spaces, and trims.
std::string OnOneLine(std::string_view text) {
    std::string line;
    for (const auto [code, bytes] : raft::Utf8Chars(text)) {
        const bool layout = code == 0x200E || code == 0x200F || (code >= 0x2028 && code < 0x202F);
        const bool invisible =
            code == 0x200B || code == 0xFEFF || (code >= 0x2060 && code < 0x2070);
        line += raft::IsControlChar(code) || layout || invisible ? " " : bytes;
    }
    return std::string(raft::Trim(line));
}

constexpr std::uintmax_t kHomeworkBytesMax = std::uintmax_t{4} << 20U;

// ---- Finding submissions ----

struct FoundFile {
    std::string path{};
    std::string shown{};            // Relative to the directory given.
    bool own_folder = false;        // In a subdirectory, so it cannot be the teacher's lesson.
    raft::LocalizedText problem{};  // Why it cannot be graded.
};

bool IsArchive(const files::path& path) {
    constexpr std::array<std::string_view, 8> kEndings{".zip", ".rar", ".7z",  ".gz",
                                                       ".tgz", ".tar", ".bz2", ".xz"};
    return std::any_of(kEndings.begin(), kEndings.end(), [&](std::string_view ending) {
        return raft::EqualsIgnoreCase(path.extension().string(), ending);
    });
}

// Checks the name and the contents, since browsers and course systems rename files.
bool MayBeSubmission(const files::path& path) {
    if (raft::EqualsIgnoreCase(path.extension().string(), ".raft") || IsArchive(path)) return true;
    std::string beginning = ReadFileHead(path.string());
    std::erase(beginning, '\0');  // Makes UTF-16 match too.
    return beginning.find(raft::course::kSessionFileHeader) != std::string::npos;
}

// Recurses, since course systems export a directory per student. `left` is the remaining budget of
// entries.
void FindIn(const std::string& folder, std::size_t& left, std::vector<FoundFile>& all) {
    std::error_code problem;
    std::vector<files::directory_entry> entries;
    files::directory_iterator next(folder, problem);
    for (const files::directory_iterator end; !problem && next != end && left > 0;
         next.increment(problem)) {
        entries.push_back(*next);
        left -= 1;
    }
    std::sort(entries.begin(), entries.end());
    for (const files::directory_entry& entry : entries) {
        const std::string name = entry.path().filename().string();
        // Skip hidden files and archive metadata.
        if (name.starts_with('.') || name == "__MACOSX") continue;
        if (!entry.is_directory(problem)) {
            if (MayBeSubmission(entry.path())) all.push_back({.path = entry.path().string()});
        } else if (!entry.is_symlink(problem)) {  // A link could form a cycle.
            const std::size_t known = all.size();
            FindIn(entry.path().string(), left, all);
            if (known < all.size()) continue;
            all.push_back(
                {.path = entry.path().string(), .problem = _("no submission was found there")});
        }
    }
}

// Expands directories to the files in them.
std::vector<FoundFile> FilesIn(const std::vector<std::string>& named) {
    constexpr std::size_t kFilesMax = 100'000;
    std::vector<FoundFile> all;
    for (const std::string& name : named) {
        std::error_code problem;
        if (!files::is_directory(name, problem)) {
            all.push_back({.path = name});
            continue;
        }
        std::size_t left = kFilesMax;
        const std::size_t before = all.size();
        FindIn(name, left, all);
        for (std::size_t i = before; i < all.size(); ++i) {
            const files::path folder = files::path(all[i].path).parent_path();
            all[i].own_folder = !files::equivalent(folder, name, problem);
        }
        if (left == 0) {
            all.push_back(
                {.path = name,
                 .problem = raft::FormatText(_("the folder contains more than {most} files; name "
                                               "the folder that holds the submissions"),
                                             {{"most", kFilesMax}})});
        }
    }
    for (FoundFile& one : all) {
        const bool below = named.size() == 1 && one.path != named[0];
        const files::path path(one.path);
        one.shown = below ? path.lexically_relative(named[0]).generic_string() : one.path;
    }
    // Remove duplicates, as when a directory and a file in it are both given.
    std::set<std::string> known;
    std::erase_if(all, [&](const FoundFile& one) {
        std::error_code problem;
        const std::string path = files::canonical(one.path, problem).string();
        return !problem && !known.insert(path).second;
    });
    return all;
}

// ---- Grading one file ----

// The questions and tasks of a lesson, found by playing it through.
struct Asked {
    std::vector<raft::course::AnswerRecord> items{};
    raft::LocalizedText problem{};  // Why the lesson could not be played through.
};

class Grader {
  public:
    // Registers `file` as a reference lesson. Returns false if it is not a lesson.
    bool TakeLesson(const std::string& file);
    void Take(const FoundFile& file);
    // Flags copied submissions and returns all grades. Call it after the last `Take`.
    std::vector<GradedSubmission> Compared() {
        FlagCopiedSubmissions(all_);
        return std::move(all_);
    }

  private:
    void Read(const std::string& file, GradedSubmission& graded);
    const Asked& AskedBy(const session::LoadedScript& lesson);

    std::map<std::string, std::string> given_{};  // Reference lesson texts, by title.
    std::map<std::string, Asked> asked_{};        // By the lesson's text.
    std::vector<GradedSubmission> all_{};
};

bool Grader::TakeLesson(const std::string& file) {
    const auto text = session::ReadScriptFile(file);
    if (!text.ok() || session::ParsePartialSession(text.value())) return false;
    const auto lesson = session::LoadScriptText(file, text.value());
    if (!lesson.ok() || lesson.value().homework.lesson.empty()) return false;
    given_[lesson.value().title.english()] = lesson.value().homework.lesson;
    return true;
}

const Asked& Grader::AskedBy(const session::LoadedScript& lesson) {
    const auto [known, fresh] = asked_.try_emplace(lesson.homework.lesson);
    Asked& asked = known->second;
    if (!fresh) return asked;
    const raft::sim::HistoryLimits limits = raft::course::GradingLimits();
    session::Session session(lesson, limits);
    session.GoToPage(session::kLinkLastPage);
    asked.items = session.lesson().narrator().answered();
    if (*limits.steps == 0 || session.history().full()) {
        asked.problem = raft::course::LimitExceededNote();
    } else if (session.document().problem()) {
        asked.problem = raft::FormatText(_("its lesson cannot be replayed: {sentence}"),
                                         {{"sentence", session.document().problem()->sentence}});
    } else if (asked.items.empty()) {
        asked.problem = _("its lesson has no questions or tasks to grade");
    }
    return asked;
}

void Grader::Read(const std::string& file, GradedSubmission& graded) {
    const auto note = [&](const raft::LocalizedText& what) { graded.notes.push_back(what); };
    std::error_code problem;
    if (IsArchive(file)) return note(_("this is an archive; extract it and name the folder"));
    if (files::is_regular_file(file, problem) &&
        files::file_size(file, problem) > kHomeworkBytesMax) {
        return note(_("too large to be a submission"));
    }
    const auto read = session::ReadScriptFile(file);
    if (!read.ok()) return note(read.error());
    const std::string text = raft::course::UndoMailWrapping(read.value());
    const auto saved = session::ParsePartialSession(text);
    if (!saved || saved->homework.lesson.empty()) {
        return note(_("not a submission; students create one with “Hand in”"));
    }
    const raft::course::Homework& work = saved->homework;
    const std::string name = OnOneLine(work.name);
    if (!name.empty()) graded.name = name;
    graded.handed_in = work.handed_in;
    graded.origin = {work.number, ActionFingerprint(work), raft::course::HasValidChecksum(text)};
    const auto lesson = session::LoadScriptText(saved->scenario, work.lesson);
    if (!graded.origin.whole) note(_("modified after submission, or incomplete"));
    if (!lesson.ok()) return note(lesson.error());
    graded.lesson = lesson.value().title;
    const auto given = given_.find(graded.lesson.english());
    const auto shipped = session::LoadBuiltin(saved->scenario);
    const bool known = given != given_.end() || shipped.ok();
    if (known &&
        work.lesson != (given != given_.end() ? given->second : shipped.value().homework.lesson)) {
        note(_("made with another version of the lesson, and graded against that version"));
    }
    const Asked& asked = AskedBy(lesson.value());
    if (!asked.problem.empty()) note(asked.problem);
    GradeHomework(lesson.value().script, asked.items, work, graded);
}

void Grader::Take(const FoundFile& file) {
    all_.push_back({.file = file.path,
                    .shown = OnOneLine(file.shown),
                    .name = OnOneLine(files::path(file.path).stem().string())});
    if (file.problem.empty()) return Read(file.path, all_.back());
    all_.back().notes.push_back(file.problem);
}

}  // namespace

std::vector<GradedSubmission> GradeFiles(const std::vector<std::string>& files) {
    Grader grader;
    std::vector<FoundFile> handed_in = FilesIn(files);
    std::erase_if(handed_in, [&](const FoundFile& file) {
        // Standard input can be read only once, so it is always taken to be a submission.
        return file.problem.empty() && !file.own_folder && file.path != kStandardInput &&
               grader.TakeLesson(file.path);
    });
    for (const FoundFile& file : handed_in) grader.Take(file);
    return grader.Compared();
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
    return item.task && item.mark == Mark::kRight ? kDone : WordsOf(item.mark);
}

std::string NotesOf(const GradedSubmission& one, const raft::sim::Translator& translator) {
    std::string text;
    for (const raft::LocalizedText& note : one.notes) {
        text += (text.empty() ? "" : "; ") + translator.Say(note);
    }
    return text;
}

// Quotes a field and prevents formula injection: an apostrophe goes before a formula character at
// the start, and after anything that a spreadsheet might take for a separator.
std::string CsvField(const std::string& text) {
    constexpr std::array<std::string_view, 8> kFormulas{"=", "+", "-", "@", "＝", "＋", "－", "＠"};
    const std::string line = OnOneLine(text);
    std::string field;
    bool begins = true;
    for (std::size_t at = 0; at < line.size(); ++at) {
        const std::string_view rest = std::string_view(line).substr(at);
        const bool formula =
            begins && std::any_of(kFormulas.begin(), kFormulas.end(),
                                  [&](std::string_view sign) { return rest.starts_with(sign); });
        if (formula) field += '\'';
        field.append(line[at] == '"' ? 2 : 1, line[at]);
        const bool parts = std::string_view(",;\"").find(line[at]) != std::string_view::npos;
        begins = parts || (begins && line[at] == ' ');
    }
    return field.find_first_of(",;\"") == std::string::npos ? field : "\"" + field + "\"";
}

std::string CsvLine(const std::vector<std::string>& fields) {
    std::string line;
    for (const std::string& field : fields)
        line += (&field == &fields[0] ? "" : ",") + CsvField(field);
    return line + "\n";
}

// A question, and its occurrence number (from 1), since a lesson may repeat it.
using Column = std::pair<std::string, int>;

// The keys are in English, whatever the output language.
std::vector<Column> ColumnsOf(const GradedSubmission& one) {
    std::vector<Column> columns;
    for (const GradedItem& item : one.items) {
        Column column{one.lesson.english() + ": " + item.prompt.english(), 1};
        while (std::find(columns.begin(), columns.end(), column) != columns.end())
            column.second += 1;
        columns.push_back(std::move(column));
    }
    return columns;
}

std::string OfAll(std::size_t count, std::size_t all, const raft::sim::Translator& translator) {
    return translator.Say(_("{n} of {all}", "questions"),
                          {{"n", std::to_string(count)}, {"all", std::to_string(all)}});
}

// Converts a UTC timestamp to local time, as in "2026-12-23 16:18"; "" if it is invalid.
std::string LocalTime(const std::string& utc) {
    const auto moment = ParseUtc(utc);
    return moment ? FormatUtc(ToLocalTime(*moment), "%Y-%m-%d %H:%M") : "";
}

// Returns the student's name, with the file name added if that is ambiguous.
std::string NameAmong(const GradedSubmission& one, const std::vector<GradedSubmission>& all) {
    const auto same = std::count_if(all.begin(), all.end(), [&](const GradedSubmission& other) {
        return other.name == one.name && other.lesson == one.lesson;
    });
    return same > 1 ? one.name + " (" + one.shown + ")" : one.name;
}

// Returns one table per lesson, after the errors for files that could not be graded.
std::string GradesAsText(const std::vector<GradedSubmission>& all,
                         const raft::sim::Translator& translator) {
    std::vector<std::string> lessons;
    std::vector<std::vector<std::string>> rows;
    for (const GradedSubmission& one : all) {
        const std::string lesson = translator.Say(one.lesson);
        if (one.items.empty()) {
            // I/O errors already name the file.
            const std::string notes = NotesOf(one, translator);
            const bool named = notes.find(one.file) != std::string::npos;
            rows.push_back({named ? notes : one.shown + ": " + notes});
        } else if (std::find(lessons.begin(), lessons.end(), lesson) == lessons.end()) {
            lessons.push_back(lesson);
        }
    }
    for (const std::string& lesson : lessons) {
        if (!rows.empty()) rows.emplace_back();
        rows.push_back({lesson});
        rows.push_back({translator.Say(_("name")), translator.Say(_("right on first try")),
                        translator.Say(_("tasks done")), translator.Say(_("shown")),
                        translator.Say(_("open", "a question or a task")),
                        translator.Say(_("time for tasks")), translator.Say(_("handed in")),
                        translator.Say(_("notes"))});
        for (const GradedSubmission& one : all) {
            if (one.items.empty() || translator.Say(one.lesson) != lesson) continue;
            const auto both = [&](Mark mark) {
                return std::to_string(one.Count(false, mark) + one.Count(true, mark));
            };
            rows.push_back({NameAmong(one, all),
                            OfAll(one.Count(false, Mark::kRight), one.All(false), translator),
                            OfAll(one.Count(true, Mark::kRight), one.All(true), translator),
                            both(Mark::kShown), both(Mark::kOpen), raft::sim::TimeText(one.time),
                            LocalTime(one.handed_in), NotesOf(one, translator)});
        }
    }
    return FormatTable(rows);
}

Json GradesAsJson(const std::vector<GradedSubmission>& all) {
    Json array = Json::array();
    for (const GradedSubmission& one : all) {
        Json items = Json::array();
        for (const GradedItem& item : one.items) {
            items.push_back({{"kind", item.task ? "task" : "question"},
                             {"text", item.prompt.english()},
                             {"mark", WordFor(item).english()}});
        }
        Json notes = Json::array();
        for (const raft::LocalizedText& note : one.notes) notes.push_back(note.english());
        array.push_back({{"file", one.file},
                         {"name", one.name},
                         {"lesson", one.lesson.english()},
                         {"handed_in", one.handed_in},
                         {"time_us", one.time},
                         {"items", std::move(items)},
                         {"remarks", std::move(notes)}});
    }
    return array;
}

}  // namespace

std::string GradesAsCsv(const std::vector<GradedSubmission>& all, raft::Language language) {
    const raft::sim::Translator translator(language);
    std::vector<Column> columns;
    std::vector<std::string> head;
    for (const MsgId& word :
         {_("name"), _("file"), _("lesson"), _("right on first try"), _("questions"),
          _("tasks done"), _("tasks"), _("handed in"), _("notes")}) {
        head.push_back(translator.Say(word));
    }
    const std::size_t fixed = head.size();
    for (const GradedSubmission& one : all) {
        const std::vector<Column> own = ColumnsOf(one);
        for (std::size_t i = 0; i < own.size(); ++i) {
            if (std::find(columns.begin(), columns.end(), own[i]) != columns.end()) continue;
            columns.push_back(own[i]);
            head.push_back(translator.Say(one.items[i].prompt));
        }
    }
    // The byte order mark tells spreadsheets that the file is UTF-8.
    std::string text = "\xEF\xBB\xBF" + CsvLine(head);
    for (const GradedSubmission& one : all) {
        std::vector<std::string> row{one.name,
                                     one.shown,
                                     translator.Say(one.lesson),
                                     std::to_string(one.Count(false, Mark::kRight)),
                                     std::to_string(one.All(false)),
                                     std::to_string(one.Count(true, Mark::kRight)),
                                     std::to_string(one.All(true)),
                                     LocalTime(one.handed_in),
                                     NotesOf(one, translator)};
        row.resize(head.size());
        const std::vector<Column> own = ColumnsOf(one);
        for (std::size_t i = 0; i < own.size(); ++i) {
            const auto column = std::find(columns.begin(), columns.end(), own[i]);
            const auto position = static_cast<std::size_t>(column - columns.begin());
            row[fixed + position] = translator.Say(WordFor(one.items[i]));
        }
        text += CsvLine(row);
    }
    return text;
}

Result<int> GradeMain(CommandLine& args) {
    bool csv = false;
    bool json = false;
    std::string out;
    args.Add("--csv", csv, _("Print CSV instead of a table"));
    args.Add("--json", json, _("Print the result as a JSON array"));
    AddOutputFlag(args, out,
                  _("Write CSV with a column for each question and task, or JSON if "
                    "FILE ends in .json"));
    if (auto early = args.Parse(kGradeUsage)) return *early;
    if (auto error = args.Conflict("--csv", "--json")) return *error;

    std::vector<std::string> inputs;
    for (const std::string& word : args.operands()) inputs.push_back(InputPath(word));
    const std::vector<GradedSubmission> all = GradeFiles(inputs);
    if (all.empty()) return Error{_("no submission: the file does not exist")};
    const auto table = [&](bool as_json) {
        return as_json ? Line(GradesAsJson(all)) + "\n" : GradesAsCsv(all, args.language());
    };
    if (!out.empty() && out != kStandardOutput) {
        const bool as_json = out.ends_with(".json");
        for (const GradedSubmission& one : all) inputs.push_back(one.file);
        auto written =
            WriteOutput(out, table(as_json), inputs, as_json ? "class.json" : "class.csv");
        if (!written.ok()) return written;
    }
    if (json || csv || out == kStandardOutput) {
        Print(table(json));
    } else if (out.empty()) {
        Print(GradesAsText(all, raft::sim::Translator(args.language())));
    }
    const auto has_notes = [](const GradedSubmission& one) { return !one.notes.empty(); };
    return std::ranges::any_of(all, has_notes) ? 1 : 0;
}

}  // namespace app::cli
