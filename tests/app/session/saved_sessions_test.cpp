// Tests the rotation of autosaved sessions.
//
// A saved session may be overwritten only by itself, and is evicted only when no slot is free.
#include <doctest/doctest.h>

#include <cstdlib>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/os/system.h"
#include "app/session/workspace/session_file.h"
#include "raft/base/random.h"
#include "tests/app/session_fixtures.h"
#include "tests/seeds.h"

namespace app::saved_sessions_test {

namespace {

namespace files = std::filesystem;
using raft::sim::kMillisecond;

}  // namespace

TEST_CASE("saved sessions: a new session shifts the previous ones, and 20 are kept") {
    const TempDir folder;
    session::SessionFile file(folder.last());
    session::Workspace workspace = SessionWithHistory();
    file.Flush(workspace);
    const std::string first = folder.Read("last.raft");
    workspace.Apply(views::OpenScenario{"leader-crash"});
    file.Flush(workspace);
    CHECK(folder.Read("last.raft") == first);  // Nothing has happened in the new one yet.
    PlayFor(workspace, 100 * kMillisecond);
    file.Flush(workspace);
    CHECK(folder.Read("previous-1.raft") == first);
    CHECK(folder.Read("last.raft") == session::SessionText(workspace.saved_run()));
    for (std::size_t i = 0; i <= session::kPreviousRunsMax; ++i) {
        workspace.Apply(views::RunCommandText{"cluster 3"});
        workspace.Apply(views::RunCommandText{"put run " + std::to_string(i) + "th"});
        file.Flush(workspace);
    }
    CHECK(folder.Read("previous-1.raft").find("put run 19th") != std::string::npos);
    CHECK(folder.Read("previous-20.raft").find("put run 0th") != std::string::npos);
    CHECK_FALSE(files::exists(folder.At("previous-21.raft")));

    session::SessionFile again(folder.last());
    auto fresh = session::StartWorkspace({.new_session = true}, again);
    REQUIRE(fresh.ok());
    CHECK(fresh.value().saved_run().script().path_or_id == session::kDefaultScenario);
}

TEST_CASE("saved sessions: unsaved changes are written when a session is replaced") {
    const TempDir folder;
    session::SessionFile file(folder.last());
    auto opened = session::StartWorkspace({}, file);
    REQUIRE(opened.ok());
    session::Workspace& workspace = opened.value();
    workspace.Apply(views::RunCommandText{"crash S1"});
    file.Flush(workspace);
    workspace.Apply(views::RunCommandText{"crash S2"});
    workspace.Apply(views::OpenScenario{"leader-crash"});
    workspace.Apply(views::RunCommandText{"crash S4"});
    workspace.Apply(views::Restart{});
    workspace.Apply(views::RunCommandText{"crash S5"});
    file.Flush(workspace);
    CHECK(folder.Read("previous-2.raft").find("crash S2") != std::string::npos);
    CHECK(folder.Read("previous-1.raft").find("crash S4") != std::string::npos);
    CHECK(folder.Read("last.raft").find("crash S5") != std::string::npos);
}

TEST_CASE("saved sessions: eviction needs full slots, and prefers sessions without actions") {
    const TempDir folder;
    const auto previous = [&](int number) {
        return folder.Read("previous-" + std::to_string(number) + ".raft");
    };
    const auto write = [&](const std::string& name, const std::string& head) {
        folder.Write(name + ".raft", "# raftarium session\n" + head + "# " + name + "\n# end\n");
        return folder.Read(name + ".raft");
    };
    std::vector<std::string> texts;
    for (int number = 1; number <= 20; ++number) {
        if (number == 3) continue;
        const std::string head = number == 2 ? "" : "# acted: yes\n";
        texts.push_back(write("previous-" + std::to_string(number), head));
    }
    const std::string last = write("last", "# acted: yes\n");
    session::Workspace workspace = SessionWithHistory();
    {
        session::SessionFile file(folder.last());
        file.Flush(workspace);
        CHECK(previous(1) == last);
        CHECK(previous(2) == texts[0]);
        CHECK(previous(3) == texts[1]);
        CHECK(previous(4) == texts[2]);
        CHECK(previous(5) == texts[3]);
    }
    session::SessionFile file(folder.last());
    workspace.Apply(views::RunCommandText{"put x 2"});
    file.Flush(workspace);
    CHECK(previous(2) == last);
    CHECK(previous(3) == texts[0]);
    CHECK(previous(4).empty());
    CHECK(previous(5) == texts[2]);
    CHECK(previous(21) == texts.back());
}

TEST_CASE("saved sessions: a session file cannot make Restart open an arbitrary path") {
    const TempDir folder;
    folder.Write("other.raft", "# title: Other\ncrash S1\n");
    const std::string head = "# raftarium session\n# title: Mine\n# scenario: ";
    folder.Write("path.raft", head + folder.At("other.raft") + "\nrun 1ms\n# end\n");
    folder.Write("lesson.raft", head + "leader-crash\nrun 1ms\n# end\n");
    session::SessionFile file(folder.last());
    auto opened = session::StartWorkspace({.file = folder.At("path.raft")}, file);
    REQUIRE(opened.ok());
    opened.value().Apply(views::Restart{});
    CHECK(opened.value().saved_run().script().title.english() == "Mine");
    CHECK(opened.value().saved_run().cluster().now() == 0);
    opened.value().Apply(views::OpenScenario{folder.At("lesson.raft")});
    opened.value().Apply(views::Restart{});
    CHECK(opened.value().saved_run().script().path_or_id == "leader-crash");
}

TEST_CASE("saved sessions: a run keeps one file, however often undo and redo switch to it") {
    const TempDir folder;
    session::SessionFile file(folder.last());
    auto opened = session::StartWorkspace({}, file);
    for (const char* line : {"cluster 3", "cluster 5"})
        opened.value().Apply(views::RunCommandText{line});
    for (int i = 0; i < 8; ++i) {
        opened.value().Apply(views::RunCommandText{i % 2 == 0 ? "undo" : "redo"});
        file.Flush(opened.value());
    }
    CHECK(ScriptsIn(folder.At("")).size() == 2);
}

TEST_CASE("saved sessions: part of a run never takes the place of its file") {
    for (const char* middle : {"run 300s\n", "restart S2\n"}) {
        INFO(middle);
        const TempDir folder;
        const std::string text = std::string("# raftarium session\n# acted: yes\nrun 1ms\n") +
                                 middle + "crash S1\n# end\n";
        folder.Write("previous-1.raft", text);
        session::SessionFile file(folder.last());
        auto opened = session::StartWorkspace({}, file);
        opened.value().Apply(views::RunCommandText{"undo"});
        REQUIRE(opened.value().saved_run().script().saved_session);
        file.Flush(opened.value());
        CHECK(folder.Read("previous-1.raft") == text);
    }
}

TEST_CASE("saved sessions: undo reaches a slide's side run after a restart") {
    const TempDir folder;
    session::SessionFile file(folder.last());
    auto first = session::StartWorkspace({.file = "lecture-1"}, file);
    first.value().Narrate();
    for (std::size_t page = 1; !first.value().run().narration().allows_side_run; ++page)
        first.value().run().GoToPage(page);
    first.value().Apply(views::RunCommandText{"put mine 1"});
    file.Flush(first.value());
    const std::string state = StateOf(first.value().run().cluster());
    session::SessionFile again(folder.last());
    auto second = session::StartWorkspace({}, again);
    second.value().Narrate();
    second.value().FinishWork();
    second.value().Apply(views::RunCommandText{"undo"});
    second.value().FinishWork();
    CHECK(StateOf(second.value().saved_run().cluster()) == state);
    again.Finish();
}

#ifndef _WIN32  // Needs setenv.
namespace {

// A user at the window, who makes things that can be told apart. The first question is at time 0.
class User {
  public:
    static constexpr std::size_t kQuestionCount = 12;

    User() {
        setenv("XDG_STATE_HOME", folder_.At("").c_str(), 1);
        std::string lesson = "# lesson: X\ncluster 3\n";
        for (std::size_t i = 0; i < kQuestionCount; ++i) {
            lesson += "say \"Look.\"\nask \"Question " + std::to_string(i) +
                      "?\"\nchoice \"A\" right\nchoice \"B\" wrong\nrun 1ms\n";
        }
        folder_.Write("hw.raft", lesson + "say \"Done.\"\n");
        StartAgain({});
    }
    ~User() {
        file_->Finish();
        setenv("XDG_STATE_HOME", old_state_folder_.c_str(), 1);
    }

    void Type(const std::string& line) {
        workspace_->Apply(views::RunCommandText{line});
        Wait();
    }
    void Request(const views::SessionIntent& intent) {
        workspace_->Apply(intent);
        Wait();
    }
    // Makes a run with a value of its own: in a side run, or else in a new cluster.
    void MakeRun() {
        const std::string line = "put k v" + std::to_string(values_.size()) + "v";
        if (!workspace_->run().narration().allows_side_run || workspace_->origin() != nullptr)
            workspace_->Apply(ScriptOf("cluster 3 simple").script.lines[0].command);
        Type(line);
        values_.push_back(line);
    }
    void AnswerOrReadOn() {
        if (workspace_->run().narration().state != raft::course::Narration::State::kQuestion)
            return Request(views::NarratorRequest{views::NarratorRequest::Kind::kNext});
        workspace_->Apply(views::GiveAnswer{0});
        Wait();
    }
    void OpenHomework() {
        workspace_->Apply(views::OpenScenario{homework_path()});
        Wait();
        CHECK(workspace_->saved_run().lesson().narrator().answers().size() == answer_count_);
    }
    void StartAgain(const session::StartOptions& options) {
        if (workspace_) file_->Flush(*workspace_);
        file_ = std::make_unique<session::SessionFile>(session::SessionFilePath());
        workspace_.emplace(std::move(session::StartWorkspace(options, *file_).value()));
        workspace_->Narrate();
        Wait();
    }
    // Checks that each run is in exactly one file, and that no answer has been lost.
    void CheckFiles() {
        std::string texts;
        for (const std::string& path : ScriptsIn(folder_.At("raftarium")))
            texts += ReadWholeFile(path).value();
        for (const std::string& value : values_) {
            INFO(value);
            CHECK(texts.find(value) != std::string::npos);
            CHECK(texts.find(value) == texts.rfind(value));
        }
        OpenHomework();
    }
    void ForgetRuns() { values_.clear(); }
    [[nodiscard]] std::string homework_path() const { return folder_.At("hw.raft"); }
    [[nodiscard]] std::size_t run_count() const { return values_.size(); }
    [[nodiscard]] std::size_t answer_count() const { return answer_count_; }
    [[nodiscard]] bool can_undo_action() {
        return workspace_->run().document().undo_stack().can_undo();
    }

  private:
    // Lets the second pass in which the window saves.
    void Wait() {
        workspace_->FinishWork();
        file_->Flush(*workspace_);
        answer_count_ =
            std::max(answer_count_, workspace_->saved_run().lesson().narrator().answers().size());
    }

    TempDir folder_{};
    std::string old_state_folder_ = Environment("XDG_STATE_HOME");
    std::unique_ptr<session::SessionFile> file_{};
    std::optional<session::Workspace> workspace_{};
    Lines values_{};
    std::size_t answer_count_ = 0;
};

}  // namespace

TEST_CASE("saved sessions: no number of other runs evicts an answer") {
    User user;
    user.OpenHomework();
    while (user.answer_count() == 0) user.AnswerOrReadOn();
    for (std::size_t i = 0; i < session::kPreviousRunsMax + 3; ++i) user.MakeRun();
    user.StartAgain({});
    user.ForgetRuns();
    user.CheckFiles();
}

TEST_CASE("saved sessions: random acting, opening, undo, redo and restarting lose nothing") {
    for (std::uint64_t seed = 1; seed <= 5 + Scaled(10); ++seed) {
        INFO(seed);
        raft::Rng random(seed);
        User user;
        for (int step = 0; step < 60; ++step) {
            const std::uint64_t choice = random.Below(14);
            if (choice < 4) user.AnswerOrReadOn();
            if (choice == 4 || choice == 5) user.OpenHomework();
            if (choice == 6 && user.run_count() < 8) user.MakeRun();
            if (choice == 7) user.Request(views::Return{});
            if (choice == 8 || choice == 9) {
                // An action that stays undone may be discarded, which is not a loss.
                const bool undoes_action = user.can_undo_action();
                user.Type("undo");
                if (undoes_action) user.Type("redo");
            }
            if (choice == 10) user.Type("redo");
            if (choice == 11) user.StartAgain({});
            if (choice == 12) user.StartAgain({.file = user.homework_path()});
            if (choice == 13) user.StartAgain({.new_session = true});
        }
        user.CheckFiles();
    }
}
#endif

}  // namespace app::saved_sessions_test
