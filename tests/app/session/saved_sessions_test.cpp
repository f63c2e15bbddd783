// Tests that each piece of work has one autosave, which only work of its own kind can evict.
#include <doctest/doctest.h>

#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/os/files.h"
#include "app/session/runs/run_text.h"
#include "app/session/workspace/start.h"
#include "raft/base/random.h"
#include "tests/app/session_fixtures.h"
#include "tests/seeds.h"

namespace app::saved_sessions_test {

namespace {

namespace files = std::filesystem;
using raft::sim::kMillisecond;

}  // namespace

TEST_CASE("saved sessions: the latest 100 runs are kept, and evict no answer") {
    const TempDir folder;
    session::Workspace workspace = SessionWithHistory();
    workspace.recent().UseStore(folder.last());
    workspace.Narrate();
    workspace.Open(
        ScriptOf("# title: My lesson\n# lesson: own\nask \"Who?\"\nchoice \"A\" right\nchoice "
                 "\"B\" wrong\n"));
    workspace.Apply(views::GiveAnswer{0});
    for (std::size_t i = 0; i < 103; ++i) {
        workspace.Apply(views::NewSandbox{});
        workspace.Apply(views::RunCommandText{"put run " + std::to_string(i) + "th"});
        workspace.Flush();
    }
    for (std::size_t i = 0; i < 23; ++i) {
        workspace.Open(ScriptOf("cluster 3\n"));
        PlayFor(workspace, 100 * kMillisecond);
        workspace.Flush();
    }
    const Lines texts = AutosavesIn(folder);
    REQUIRE(texts.size() == 20 + 100 + 1);
    CHECK(texts[20].find("put run 102th") != std::string::npos);
    CHECK(texts[119].find("put run 3th") != std::string::npos);
    CHECK(texts[120].find("My lesson") != std::string::npos);

    auto fresh = session::StartWorkspace({.new_session = true}, folder.last());
    REQUIRE(fresh.ok());
    CHECK(fresh.value().saved_run().script().path_or_id == session::kDefaultScenario);
}

TEST_CASE("saved sessions: work that was closed while saving failed is saved once it works") {
    const TempDir folder;
    folder.Write("work", "A file in the place of the folder.");
    auto opened = session::StartWorkspace({}, folder.last());
    for (const char* line : {"cluster 3", "cluster 5", "cluster 7"}) {
        opened.value().Apply(views::RunCommandText{line});
        opened.value().Flush();
        CHECK_FALSE(opened.value().recent().save_error().empty());
    }
    files::remove(folder.At("work"));
    opened.value().Flush();
    CHECK(opened.value().recent().save_error().empty());
    CHECK(AutosavesIn(folder).size() == 3);
}

TEST_CASE("saved sessions: unsaved changes are written when a session is replaced") {
    const TempDir folder;
    auto opened = session::StartWorkspace({}, folder.last());
    REQUIRE(opened.ok());
    session::Workspace& workspace = opened.value();
    workspace.Apply(views::RunCommandText{"crash S1"});
    workspace.Flush();
    workspace.Apply(views::RunCommandText{"crash S2"});
    workspace.Apply(views::OpenScenario{"leader-crash"});
    workspace.Apply(views::RunCommandText{"crash S4"});
    workspace.Apply(views::Restart{});
    workspace.Apply(views::RunCommandText{"crash S5"});
    workspace.Flush();
    CHECK(AutosavesIn(folder).at(2).find("crash S2") != std::string::npos);
    CHECK(AutosavesIn(folder).at(1).find("crash S4") != std::string::npos);
    CHECK(folder.Read("last.raft").find("crash S5") != std::string::npos);
}

TEST_CASE("saved sessions: a session file cannot make Restart open an arbitrary path") {
    const TempDir folder;
    folder.Write("other.raft", "# title: Other\ncrash S1\n");
    const std::string head = "# raftarium session\n# title: Mine\n# scenario: ";
    folder.Write("path.raft", head + folder.At("other.raft") + "\nrun 1ms\n# end\n");
    folder.Write("lesson.raft", head + "leader-crash\nrun 1ms\n# end\n");
    auto opened = session::StartWorkspace({.file = folder.At("path.raft")}, folder.last());
    REQUIRE(opened.ok());
    opened.value().Apply(views::Restart{});
    CHECK(opened.value().saved_run().script().title.english() == "Mine");
    CHECK(opened.value().saved_run().cluster().now() == 0);
    opened.value().Apply(views::OpenScenario{folder.At("lesson.raft")});
    opened.value().Apply(views::Restart{});
    CHECK(opened.value().saved_run().script().path_or_id == "leader-crash");
}

TEST_CASE("saved sessions: a run keeps one file, however often it is reopened") {
    const TempDir folder;
    auto opened = session::StartWorkspace({}, folder.last());
    for (const char* line : {"cluster 3", "cluster 5"})
        opened.value().Apply(views::RunCommandText{line});
    for (int i = 0; i < 8; ++i) {
        opened.value().Apply(views::ReopenWork{opened.value().recent().List().at(1).id});
        opened.value().Flush();
    }
    CHECK(AutosavesIn(folder).size() == 2);
}

TEST_CASE("saved sessions: part of a run never takes the place of its file") {
    for (const char* middle : {"run 300s\n", "restart S2\n"}) {
        INFO(middle);
        const TempDir folder;
        const session::WorkStore store(folder.last());
        REQUIRE(store
                    .Write({{.id = 7, .version = 1},
                            std::string("# raftarium session\n# acted: yes\nrun 1ms\n") + middle +
                                "crash S1\n# end\n"})
                    .ok());
        const std::string text = folder.Read(store.PathOf(7));
        auto opened = session::StartWorkspace({}, folder.last());
        opened.value().Apply(views::ReopenWork{7});
        REQUIRE((opened.value().pending_jobs() != nullptr || opened.value().load_failure()));
        opened.value().Flush();
        CHECK(folder.Read(store.PathOf(7)) == text);
    }
}

TEST_CASE("saved sessions: a slide's side run is recent work after a restart") {
    const TempDir folder;
    auto first = session::StartWorkspace({.file = "lecture-1"}, folder.last());
    first.value().Narrate();
    for (std::size_t page = 1; !first.value().run().narration().allows_side_run; ++page)
        first.value().run().GoToPage(page);
    first.value().Apply(views::RunCommandText{"put mine 1"});
    first.value().Flush();
    const std::string state = StateOf(first.value().run().cluster());
    auto second = session::StartWorkspace({}, folder.last());
    second.value().Narrate();
    second.value().FinishWork();
    CHECK(second.value().run().narration().page == first.value().run().narration().page);
    second.value().Apply(views::ReopenWork{first.value().work().id()});
    second.value().FinishWork();
    CHECK(StateOf(second.value().saved_run().cluster()) == state);
}

namespace {

// A user at the window, who makes things that can be told apart. The first question is at time 0.
class User {
  public:
    static constexpr std::size_t kQuestionCount = 12;

    User() {
        std::string lesson = "# lesson: X\ncluster 3\n";
        for (std::size_t i = 0; i < kQuestionCount; ++i) {
            lesson += "say \"Look.\"\nask \"Question " + std::to_string(i) +
                      "?\"\nchoice \"A\" right\nchoice \"B\" wrong\nrun 1ms\n";
        }
        folder_.Write("hw.raft", lesson + "say \"Done.\"\n");
        StartAgain({});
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
            workspace_->Apply(views::NewSandbox{});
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
        if (workspace_) workspace_->Flush();
        workspace_.emplace(std::move(session::StartWorkspace(options, folder_.last()).value()));
        workspace_->Narrate();
        Wait();
    }
    // Checks that each run is in exactly one file, and that no answer has been lost.
    void CheckFiles() {
        std::string texts;
        for (const std::string& text : AutosavesIn(folder_))
            texts += text.substr(text.find("\n# format"));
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
        workspace_->Flush();
        answer_count_ =
            std::max(answer_count_, workspace_->saved_run().lesson().narrator().answers().size());
    }

    TempDir folder_{};
    std::optional<session::Workspace> workspace_{};
    Lines values_{};
    std::size_t answer_count_ = 0;
};

}  // namespace

TEST_CASE("saved sessions: no number of other runs evicts an answer") {
    User user;
    user.OpenHomework();
    while (user.answer_count() == 0) user.AnswerOrReadOn();
    for (std::size_t i = 0; i < StoredWorkMax(session::Effort::kOwnRun) + 3; ++i) user.MakeRun();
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

}  // namespace app::saved_sessions_test
