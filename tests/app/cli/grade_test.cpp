// Tests grading of submissions on disk, as course systems, editors and mail clients deliver them.
//
// One short submission is archived, copied, altered and made expensive in many ways. No submission
// may be missed, and a bad file must not affect the others.
#include <doctest/doctest.h>

#include <algorithm>
#include <filesystem>
#include <string>
#include <vector>

#include "app/cli/grade.h"
#include "app/cli/subcommands.h"
#include "app/session/runs/run_text.h"
#include "tests/app/session_fixtures.h"

namespace app::grade_test {

namespace {

const std::string kHead = "# title: A lesson\n# lesson: X\nseed 7\ncluster 3\n";
const std::string kQuestion =
    "ask \"Who leads?\"\nchoice \"S1\" wrong says \"No.\"\nchoice \"S2\" right\nsay \"That was "
    "all.\"\n";

session::Workspace LessonOf(const std::string& text) {
    auto loaded = session::LoadScriptText("x.raft", text);
    REQUIRE(loaded.ok());
    session::Workspace workspace(std::move(loaded.value()));
    workspace.Narrate();
    return workspace;
}

// Returns the submission of a student who has only started the lesson.
std::string WorkOf(const std::string& name, const std::string& text = kHead + kQuestion) {
    return session::SessionText(LessonOf(text).run(), {name, "2026-12-23T08:18:29Z"});
}

Result<cli::ClassGrades> TryToGrade(const std::vector<std::string>& files,
                                    const std::string& lesson) {
    return cli::GradeFiles(session::LoadScriptText("x.raft", lesson).value(), files);
}

std::vector<raft::course::GradedSubmission> Grade(const std::vector<std::string>& files,
                                                  const std::string& lesson = kHead + kQuestion) {
    const auto grades = TryToGrade(files, lesson);
    REQUIRE(grades.ok());
    return grades.value().submissions;
}

std::string JoinedNotes(const raft::course::GradedSubmission& graded) {
    std::string text;
    for (const raft::LocalizedText& note : graded.teacher_warnings) text += note.english() + "\n";
    return text;
}

// Returns the notes on all submissions, as "Anna: ...; Bert: ...".
std::string Told(const std::vector<raft::course::GradedSubmission>& all) {
    std::string text;
    for (const raft::course::GradedSubmission& one : all)
        text += one.student_name + ": " + JoinedNotes(one) + "; ";
    return text;
}

bool Has(const std::string& text, const std::string& part) {
    return text.find(part) != std::string::npos;
}

std::string Utf16(const std::string& ascii) {
    std::string text = "\xFF\xFE";
    for (const char c : ascii) text.append({c, '\0'});
    return text;
}

// Returns `text` as in an email: wrapped, with CRLF, a greeting and a signature.
std::string Mailed(const std::string& text) {
    std::string mail = "Dear teacher,\r\nhere it is.\r\n\r\n";
    std::size_t length = 0;
    for (const char c : text) {
        const bool breaks = c == '\n' || (c == ' ' && length > 60);
        breaks ? mail += "\r\n" : mail += c;
        length = breaks ? 0 : length + 1;
    }
    return mail + "\r\n-- \r\nAnna\r\n";
}

}  // namespace

TEST_CASE("grade: a folder is searched recursively, and every student's subfolder is reported") {
    const TempDir folder;
    const auto in = [&](const std::string& below) {
        std::filesystem::create_directories(folder.At(below));
        return below + "/";
    };
    folder.Write(in("Anna_12_file") + "lesson-1-Anna.raft", WorkOf("Anna"));
    folder.Write(in("Bert_13_file/a/b/c/d/e/f/g/h/i/j") + "lesson-1-Bert.raft.txt", WorkOf("Bert"));
    folder.Write(in("Carl_14_file") + "screen.png", "\x89PNG");
    folder.Write(in("Dora_15_file") + "Dora.ZIP", "PK\x03\x04");
    folder.Write(in("__MACOSX/Anna_12_file") + "._lesson-1-Anna.raft", "\x05\x16");
    const std::vector<raft::course::GradedSubmission> all = Grade({folder.At("")});
    INFO(Told(all));
    REQUIRE(all.size() == 4);
    CHECK(all[0].student_name == "Anna");
    CHECK(all[0].teacher_warnings.empty());
    CHECK(all[0].display_path == "Anna_12_file/lesson-1-Anna.raft");
    CHECK(all[1].student_name == "Bert");
    CHECK(all[2].display_path == "Carl_14_file/screen.png");
    CHECK(Has(JoinedNotes(all[2]), "not a submission"));
    CHECK(Has(JoinedNotes(all[3]), "extract it"));
    CHECK(Grade({folder.At(""), folder.At("Anna_12_file")}).size() == 4);
    in("Emil_16_file");
    CHECK(Has(Told(Grade({folder.At("")})), "Emil_16_file: no submission was found"));
#ifndef _WIN32  // There, creating a symbolic link needs a privilege.
    std::filesystem::create_directory_symlink(folder.At(""), folder.At("Anna_12_file/back"));
    CHECK(Has(Told(Grade({folder.At("")})), "back: links to folders are not followed"));
#endif
}

TEST_CASE("grade: changes made by editors and mail clients do not affect the result") {
    const TempDir folder;
    const std::string lesson = kHead +
                               "say \"One picture, one sentence, one step, and "
                               "another step, and one more after that one.\"\n" +
                               kQuestion;
    const std::string text = WorkOf("Anna", lesson);
    const auto check = [&](const char* what, const std::string& changed) {
        INFO(std::string(what));
        folder.Write("a.raft", changed);
        const std::vector<raft::course::GradedSubmission> all =
            Grade({folder.At("a.raft")}, lesson);
        REQUIRE(all.size() == 1);
        CHECK_MESSAGE(all[0].teacher_warnings.empty(), Told(all));
        CHECK(all[0].student_name == "Anna");
        CHECK(all[0].items.size() == 1);
    };
    check("as it was", text);
    check("a mark in front", "\xEF\xBB\xBF" + text);
    check("two bytes for each character", Utf16(text));
    check("no end of the last line", text.substr(0, text.size() - 1));
    check("a mail", Mailed(text));
}

TEST_CASE("grade: a file that is too expensive to replay is flagged, and the others are graded") {
    const TempDir folder;
    const std::string lesson =
        kHead +
        "task \"t\" until leader S1\ntimeout S1\nrun until leader S1\ndone\nsay \"The end.\"\n";
    folder.Write("anna.raft", WorkOf("Anna", lesson));
    std::string text = WorkOf("Zoe", lesson);
    folder.Write("way.raft",
                 text.insert(text.find("# text: "),
                             "# answered: 3 right - t\n# did: cluster 3\n# did: pause-here\n"
                             "# did: load 100000/s\n# did: run 3600s\n"));
    const std::vector<raft::course::GradedSubmission> all = Grade({folder.At("")}, lesson);
    REQUIRE(all.size() == 2);
    CHECK_MESSAGE(all[0].teacher_warnings.empty(), Told(all));
    CHECK(all[0].items.size() == 1);
    CHECK_MESSAGE(Has(JoinedNotes(all[1]), "limit exceeded"), Told(all));
}

TEST_CASE("grade: time in which nothing happens counts toward the simulation limit") {
    const std::string lesson =
        kHead +
        "task \"t\" until leader S1\ntimeout S1\nrun until leader S1\ndone\nsay \"The end.\"\n";
    // In the second case, an event is always scheduled, but is never due.
    for (const char* const setup : {"crash S1", "crash S1\n# did: at 900000s restart S1"}) {
        std::string task = "# answered: 3 right - t\n# did: cluster 1\n# did: pause-here\n# did: ";
        task.append(setup).append("\n");
        for (int hour = 0; hour < 100; ++hour) task += "# did: run 3600s\n";
        const TempDir folder;
        std::string text = WorkOf("Zoe", lesson);
        folder.Write("idle.raft", text.insert(text.find("# text: "), task));
        const std::vector<raft::course::GradedSubmission> all = Grade({folder.At("")}, lesson);
        REQUIRE(all.size() == 1);
        CHECK_MESSAGE(Has(JoinedNotes(all[0]), "limit exceeded"), Told(all));
    }
}

TEST_CASE("grade: a lesson that has no questions or cannot be played through is an error") {
    const auto error_for = [](const std::string& lesson) {
        const auto grades = TryToGrade({}, lesson);
        return grades.ok() ? "" : grades.error().english();
    };
    CHECK(Has(error_for(kHead + "say \"That was all.\"\n"), "no questions or tasks"));
    CHECK(Has(error_for(kHead + "say \"One.\"\nrun until S1 crashed\n" + kQuestion), "line 6"));
    CHECK(Has(error_for(kHead + "load 100000/s\nrun 3600s\n" + kQuestion), "simulates too much"));
    CHECK(Has(error_for("cluster 3\n"), "not a lesson"));
    CHECK(Has(error_for(WorkOf("Anna")), "not a lesson"));
}

TEST_CASE("grade: identical submissions are flagged with each other's names") {
    const TempDir folder;
    folder.Write("anna.raft", WorkOf("Anna"));
    folder.Write("bert.raft", folder.Read("anna.raft"));
    folder.Write("carl.raft", WorkOf("Carl"));
    const std::vector<raft::course::GradedSubmission> all = Grade({folder.At("")});
    REQUIRE(all.size() == 3);
    CHECK(JoinedNotes(all[0]) ==
          "same session as bert.raft\nno score: bert.raft has the same ID and counts instead\n");
    CHECK(JoinedNotes(all[1]) == "same session as anna.raft\n");
    CHECK(all[2].teacher_warnings.empty());
    // An edited copy must not put the original under suspicion.
    std::string changed = folder.Read("carl.raft");
    folder.Write("dora.raft", changed.replace(changed.find("# name: Carl"), 12, "# name: Dora"));
    CHECK(Grade({folder.At("")})[2].teacher_warnings.empty());
}

TEST_CASE("grade: a name cannot inject a formula or a row into the CSV") {
    const auto first = [](const std::string& name) {
        const std::string csv =
            cli::GradesAsCsv({.submissions = {{.student_name = name, .score = 1}}}, 100);
        const std::string line = csv.substr(csv.find('\n') + 1);
        return line.substr(0, line.find(",,"));
    };
    CHECK(first("Anna") == "Anna");
    CHECK(first("=1+2") == "'=1+2");
    CHECK(first("＝1+2") == "'＝1+2");
    CHECK(first(" \t@SUM(A1)") == "'@SUM(A1)");
    CHECK(first("Li Na\r=1+2") == "Li Na =1+2");
    CHECK(first("Li Na\xC2\x85\xE2\x80\xA8=1+2") == "Li Na  =1+2");
    CHECK(first("Li;=1+2") == "\"Li;'=1+2\"");
    CHECK(first("Li\",-1") == "\"Li\"\",'-1\"");
    CHECK(first("Jean-Luc") == "Jean-Luc");
    CHECK(first("Points Possible") == "points possible");
}

TEST_CASE("grade: the output overwrites only an earlier grade table") {
    const TempDir folder;
    folder.Write("anna.raft", WorkOf("Anna"));
    folder.Write("bert.raft", WorkOf("Bert"));
    folder.Write("lesson.raft", kHead + kQuestion);
    folder.Write("notes.txt", "what to say tomorrow\n");
    folder.Write("hidden.csv", WorkOf("Carl"));
#ifdef _WIN32
    std::filesystem::create_hard_link(folder.At("hidden.csv"), folder.At("link.csv"));
#else
    std::filesystem::create_symlink("notes.txt", folder.At("link.csv"));
#endif
    const auto grade = [&](const std::string& out) {
        cli::CommandLine args("grade", {folder.At("bert.raft"), "--lesson",
                                        folder.At("lesson.raft"), "-o", folder.At(out)});
        const Result<int> status = cli::GradeMain(args);
        return status.ok() ? status.value() : 2;
    };
    for (const char* name :
         {"anna.raft", "bert.raft", "lesson.raft", "notes.txt", "hidden.csv", "link.csv"}) {
        INFO(name);
        const std::string before = folder.Read(name);
        CHECK(grade(name) == 2);
        CHECK(folder.Read(name) == before);
    }
    for (const char* name : {"class.csv", "class.json", "table"}) {
        INFO(name);
        CHECK(grade(name) == 0);
        CHECK(grade(name) == 0);
        CHECK(Has(folder.Read(name), "Bert"));
    }
    CHECK(folder.Read("class.json").starts_with("[{"));
}

TEST_CASE("grade: only a submitted file has a timestamp") {
    const TempDir folder;
    const auto before = std::filesystem::current_path();
    std::filesystem::current_path(folder.At(""));
    const session::Workspace workspace = LessonOf(kHead + kQuestion);
    CHECK_FALSE(Has(session::SessionText(workspace.run()), "# handed-in"));
    const auto path = session::WriteSubmission(workspace.run(), "Anna");
    REQUIRE(path.ok());
    const std::vector<raft::course::GradedSubmission> all = Grade({path.value()});
    std::filesystem::current_path(before);
    REQUIRE(all.size() == 1);
    CHECK_MESSAGE(all[0].teacher_warnings.empty(), Told(all));
    CHECK(all[0].submitted_at.size() == std::string("2026-12-23T08:18:29Z").size());
}

}  // namespace app::grade_test
