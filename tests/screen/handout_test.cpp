// Tests the handout dialog with the mouse: the command that it shows must reproduce its files.
#include "app/export/exam_generation.h"

#include <doctest/doctest.h>

#include <filesystem>
#include <iomanip>
#include <map>
#include <sstream>
#include <string>

#include "app/cli/subcommands.h"
#include "app/export/output_files.h"
#include "app/export/zip_archive.h"
#include "app/os/files.h"
#include "raft/base/text.h"
#include "tests/app/helpers.h"
#include "tests/screen/frame_text.h"
#include "tests/screen/input_driver.h"

namespace app::handout_test {

namespace {

constexpr const char* kTableScript =
    "cluster 3\ngiven S1 log [1 2]\ngiven S2 log [1 1]\ngiven S3 log [1]\nreconstruct\n";

using Files = std::map<std::string, std::string>;

// Returns the contents of all files below the current directory, by path.
Files ReadFiles() {
    Files files;
    for (const auto& entry : std::filesystem::recursive_directory_iterator(".")) {
        const std::string path = entry.path().lexically_normal().generic_string();
        if (entry.is_regular_file()) files[path] = ReadWholeFile(path).value();
    }
    return files;
}

// Runs `command` where only the scripts are left, and returns all files afterwards.
Files FilesOfCommand(const std::string& command) {
    for (const auto& [path, bytes] : ReadFiles()) {
        if (!path.ends_with(".raft")) std::filesystem::remove(path);
    }
    Lines words;
    std::istringstream line(command);
    for (std::string word; line >> std::quoted(word, '\'');) words.push_back(word);
    REQUIRE(words.front() == "raftarium");
    REQUIRE_MESSAGE(cli::RunProgram({words.begin() + 1, words.end()}, {}) == 0, command);
    return ReadFiles();
}

// The window, in an empty current directory.
struct HandoutFixture {
    HandoutFixture() {
        std::filesystem::current_path(folder.path());
        Settle();
    }
    ~HandoutFixture() { std::filesystem::current_path(previous_folder); }
    HandoutFixture(const HandoutFixture&) = delete;
    HandoutFixture& operator=(const HandoutFixture&) = delete;

    void Settle() {
        for (int i = 0; i < 4; ++i) driver.DrawFrame();
    }
    void Click(const std::string& text) {
        const auto at = FindFrameText(text);
        REQUIRE_MESSAGE(at.has_value(), text);
        driver.Click(*at + render::Vec2{2, 0});
        Settle();
    }
    void Show(const std::string& script) {
        views::ApplyToUiState(ui, views::ShowHandout{script});
        Settle();
    }
    std::string Command() {
        Click("Copy");
        return ImGui::GetClipboardText();
    }
    // Returns the saved files, after checking that the dialog's command writes the same.
    Files SaveAndReproduce() {
        const std::string command = Command();
        Click("Save");
        CHECK(FindFrameText("Savedas"));
        Files saved = ReadFiles();
        CHECK_MESSAGE((FilesOfCommand(command) == saved), command);
        return saved;
    }

    const std::filesystem::path previous_folder = std::filesystem::current_path();
    const exports::TemporaryFolder folder;
    session::Workspace workspace = PlayedToEnd("cluster 3\n");
    views::UiState ui;
    InputDriver driver{workspace, ui, {1600, 900}};
};

}  // namespace

TEST_CASE_FIXTURE(HandoutFixture, "handout: the command reproduces the chosen topics") {
    Click("Menu");
    Click("Exportanexam");
    Click("Selectnone");
    Click("Save");
    CHECK(ReadFiles().empty());
    using enum raft::course::Exercise;
    for (const auto topic : {kIsItDone, kWhoCanWin})
        Click(raft::ReplaceAll(RowOf(topic).title.english(), " ", ""));
    Click("Markdown");
    CHECK(raft::HasSubstring(Command(),
                             " --count 2 --variants 1 --level 2 --topics who-can-win,is-it-done"));
    const Files files = SaveAndReproduce();
    CHECK(files.contains("handout-key.md"));
    CHECK(files.contains("handout-figures/A2.svg"));
}

TEST_CASE_FIXTURE(HandoutFixture, "handout: the command reproduces a script in every format") {
    Show(kTableScript);
    CHECK_FALSE(FindFrameText("Topics"));
    for (const views::ExamFormatSpec& spec : views::kExamFormats) {
        Click(raft::ReplaceAll(spec.name, " ", ""));
        const Files files = SaveAndReproduce();
        CHECK(files.at("handout.raft") == kTableScript);
        CHECK(files.contains("handout" + std::string(spec.extension)));
        CHECK(files.contains("handout-key" + std::string(spec.extension)) == spec.has_key_file);
        for (const auto& [path, bytes] : files) std::filesystem::remove(path);
    }
}

TEST_CASE_FIXTURE(HandoutFixture, "handout: each has a new seed") {
    Show("");
    const std::string first_command = Command();
    Show("");
    CHECK(Command() != first_command);
}

TEST_CASE_FIXTURE(HandoutFixture, "handout: no file is replaced before the user agrees") {
    for (const char* const name : {"handout.raft", "handout.pdf", "handout-key.pdf"}) {
        REQUIRE(WriteFileAtomically(name, "old").ok());
        Show(kTableScript);
        Click("Save");
        REQUIRE(ui.top_dialog() == views::Dialog::kConfirmation);
        CHECK(raft::HasSubstring(ui.confirmation.paragraphs.at(0).english(), name));
        CHECK(ReadFiles() == Files{{name, "old"}});
        Click("Replace");
        CHECK(FindFrameText("Savedas"));
        const Files files = ReadFiles();
        CHECK(files.size() == 3);
        CHECK((files.at(name) != "old"));
        for (const auto& [path, bytes] : files) std::filesystem::remove(path);
    }
}

TEST_CASE_FIXTURE(HandoutFixture, "handout: a script without questions gives an error") {
    Show("cluster 3\n");
    Click("Save");
    CHECK(FindFrameText("noquestion"));
    CHECK(ReadFiles().empty());
}

TEST_CASE_FIXTURE(HandoutFixture, "handout: the web app's archive has the command's files") {
    const views::Handout from_script{.script_text = kTableScript};
    const views::Handout from_topics{.topics = {{raft::course::Exercise::kWhoCanWin}},
                                     .question_count = 3,
                                     .variant_count = 2,
                                     .difficulty_level = 3,
                                     .seed = 7,
                                     .language = raft::LanguageOf("zh").value()};
    for (views::Handout handout : {from_topics, from_script}) {
        handout.format = views::ExamFormat::kMarkdown;
        handout.stem = "/Downloads/quiz";
        const auto entries = exports::DecodeZip(exports::EncodeHandoutZip(handout).value());
        Files archived;
        for (const exports::ZipEntry& entry : entries.value()) archived[entry.name] = entry.bytes;
        if (!handout.script_text.empty())
            REQUIRE(WriteFileAtomically("quiz.raft", archived.at("quiz.raft")).ok());
        Files written = FilesOfCommand(ExamCommandOf(handout));
        written.erase("quiz-figures/.raftarium-svg");
        written.erase("quiz-key-figures/.raftarium-svg");
        CHECK((written == archived));
    }
}

}  // namespace app::handout_test
