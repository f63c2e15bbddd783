// Tests the seven rules of saving, which docs/sandbox.md states.
//
// Two windows act, save, resume, reload and are killed at random. After each step, the screen,
// every file and the recent work are compared with a model that knows a run only by the keys that
// its actions write.
#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "app/core/runs/run_text.h"
#include "app/core/storage/settings_file.h"
#include "app/core/workspace/start.h"
#include "app/shell/dispatch.h"
#include "app/shell/follow_workspace.h"
#include "raft/base/random.h"
#include "raft/base/text.h"
#include "tests/app/workspace_fixtures.h"
#include "tests/seeds.h"

namespace app::seven_rules_test {

namespace {

using core::AutosaveId;
using Keys = std::vector<std::string>;

constexpr std::size_t kSlideCount = 4;
constexpr std::size_t kPageOfTask = 3;

std::string LectureText(int version) {
    std::string text = "# A comment that no run has.\ncluster 3\n";
    for (std::size_t i = 0; i < kSlideCount; ++i)
        text += "run 200ms\nslide \"Title\"\nsay \"Version " + std::to_string(version) + "\"\n";
    return text;
}

std::string LessonText() {
    std::string text =
        "# lesson: X\ncluster 3\nsay \"One\"\nsay \"Two\"\nask \"Who?\"\nchoice \"A\" "
        "right\nchoice \"B\" "
        "wrong\n"
        "task \"Stop S1.\" until S1 crashed\ncrash S1\ndone\n";
    for (int i = 0; i < 100; ++i) text += "say \"More\"\n";
    return text;
}

Keys KeysIn(const std::string& script) {
    Keys keys;
    for (const std::string& line : raft::SplitLines(script)) {
        if (line.starts_with("put ")) keys.push_back(line);
    }
    return keys;
}

struct ModelFile {
    std::optional<std::string> written_text{};  // Set if a person has written it.
    Keys keys{};                                // Otherwise, what Save has written.
    std::string saved_text{};
};

struct ModelRun {
    Keys keys{};
    bool is_from_course = false;
    std::string file{};       // The name under which it was saved or opened.
    std::string file_text{};  // What it has read or written there.
    AutosaveId id = 0;
    int version = 0;  // Of its entry, when it has last read or written that.
    std::size_t undo_count = 0;
};

enum class Screen : std::uint8_t { kSandbox, kSlide, kDetour, kLesson };

struct Window {
    views::UiState ui{};
    std::optional<core::SettingsFile> settings{};
    std::optional<core::Workspace> workspace{};

    Screen screen = Screen::kSandbox;
    ModelRun run{};  // Empty on a slide and in a lesson.
    std::size_t slide = 0;
    int lecture_version = 0;
    std::vector<AutosaveId> written_ids{};  // Since it has started.
};

class Model {
  public:
    explicit Model(std::uint64_t seed) : random_(seed) {
        WriteByHand("lecture.raft", LectureText(lecture_version_));
        WriteByHand("lesson.raft", LessonText());
        for (Window& window : windows_) {
            Start(window, {});
            NewSandbox(window);
        }
    }

    void Step() {
        using Action = void (Model::*)(Window&);
        static constexpr Action kActions[] = {
            &Model::Act,      &Model::Act,           &Model::Act,         &Model::Undo,
            &Model::Escape,   &Model::NewSandbox,    &Model::OpenSlide,   &Model::Study,
            &Model::Resume,   &Model::Resume,        &Model::Save,        &Model::Save,
            &Model::OpenFile, &Model::EditSavedFile, &Model::EditLecture, &Model::Kill};
        Window& window = windows_.at(random_.Below(2));
        const std::uint64_t choice = random_.Below(std::size(kActions));
        INFO("window ", &window - windows_.data(), ", action ", choice);
        window.settings->FollowOtherWindows(window.ui);
        (this->*kActions[choice])(window);
        WaitASecond(window);
        Check(window);
    }

    std::map<std::string, int> counts{};  // Of the situations that the rules are about.

  private:
    // ---- The program ----

    void Start(Window& window, const views::Settings& left) {
        window.workspace.reset();
        window.ui = {};
        window.settings.emplace(folder_.At("settings.json")).Load(window.ui);
        window.ui.settings.show_start_page_at_launch = false;
        window.ui.settings.resume_point = left.resume_point;
        window.ui.settings.sandbox_point = left.sandbox_point;
        window.workspace =
            std::move(core::StartWorkspace({}, window.ui, folder_.autosave_folder()).value());
        window.written_ids.clear();
        Settle(window);
        window.ui.toast_text.clear();
    }
    static void Settle(Window& window) {
        do {
            window.workspace->FinishWork();
            if (IsMoving(window)) window.workspace->run().lesson().NextPage();
            shell::FollowWorkspace(*window.workspace, window.ui);
        } while (IsMoving(window));
    }
    static bool IsMoving(const Window& window) {
        return window.workspace->run()
            .lesson()
            .lesson_runner()
            .animation_end_position()
            .has_value();
    }
    static void Do(Window& window, const views::Intent& intent) {
        shell::Dispatch(intent, *window.workspace, window.ui, {});
        Settle(window);
    }
    // As the main loop does, without the flush of an orderly exit.
    static void WaitASecond(Window& window) {
        do {
            window.workspace->AutosaveIfDue(raft::sim::kSecond / 2);
            window.settings->SaveIfDue(window.ui, raft::sim::kSecond / 2);
        } while (window.workspace->has_unsaved_changes() ||
                 window.settings->has_unsaved_changes(window.ui));
    }
    void WriteByHand(const std::string& name, const std::string& text) {
        folder_.Write(name, text);
        files_[name] = {text};
    }
    std::string AnyName() { return std::string(1, "abc"[random_.Below(3)]) + ".raft"; }

    // ---- The model ----

    static void Show(Window& window, Screen screen, ModelRun run = {}) {
        window.screen = screen;
        window.run = std::move(run);
    }
    // Rule 5: a window writes only its own entries. Its first change to another replaces that,
    // unless that has changed too.
    void ExpectAutosave(Window& window) {
        WaitASecond(window);
        ModelRun& run = window.run;
        const AutosaveId id = window.workspace->top().autosave.id;
        if (std::ranges::count(window.written_ids, run.id) > 0) {
            REQUIRE(id == run.id);
        } else {
            REQUIRE_FALSE(entries_.contains(id));
            const auto old = entries_.find(run.id);
            const bool replaces = old != entries_.end() && old->second.version == run.version;
            if (run.id != 0) counts[replaces ? "replaced an entry" : "split an entry"] += 1;
            if (replaces) entries_.erase(old);
            window.written_ids.push_back(id);
        }
        run.id = id;
        run.version = ++last_number_;
        entries_[id] = run;
    }
    void ShowEntry(Window& window, AutosaveId id) {
        ModelRun run = entries_.at(id);
        run.undo_count = 0;
        if (files_.contains(run.file) && files_[run.file].written_text) run.file.clear();
        Show(window, Screen::kSandbox, run);
    }

    // ---- The user ----

    void Act(Window& window) {
        if (window.screen == Screen::kLesson) return;
        const std::string line = "put k" + std::to_string(++last_number_) + " 1";
        Do(window, views::RunCommandText{line});
        if (window.screen == Screen::kSlide)
            Show(window, Screen::kDetour, {.is_from_course = true});
        window.run.keys.push_back(line);
        window.run.undo_count += 1;
        ExpectAutosave(window);
    }

    // Rule 4.
    void Undo(Window& window) {
        if (window.screen == Screen::kLesson) return;
        Do(window, views::RunCommandText{"undo"});
        if (window.run.undo_count == 0) return;
        window.run.undo_count -= 1;
        window.run.keys.pop_back();
        ExpectAutosave(window);
        counts["undid"] += 1;
    }

    // Rule 3.
    void Escape(Window& window) {
        Do(window, views::Return{});
        if (window.screen != Screen::kDetour) return;
        Show(window, Screen::kSlide);
        counts["returned"] += 1;
    }

    void NewSandbox(Window& window) {
        if (window.screen == Screen::kLesson) Do(window, views::OpenSandbox{});
        Do(window, views::RunCommandText{"cluster 3"});
        Show(window, Screen::kSandbox);
    }

    void OpenSlide(Window& window) {
        if (has_mistake_) WriteByHand("lecture.raft", LectureText(lecture_version_));
        has_mistake_ = false;
        window.slide = 1 + random_.Below(kSlideCount);
        window.lecture_version = lecture_version_;
        Do(window, views::OpenScenario{folder_.At("lecture.raft")});
        Do(window, views::GoToSlide{window.slide});
        Show(window, Screen::kSlide);
        if (random_.Below(2) == 0) Act(window);
    }

    // Rule 6.
    void Study(Window& window) {
        Do(window, views::OpenScenario{folder_.At("lesson.raft")});
        Show(window, Screen::kLesson);
        window.ui.toast_text.clear();  // It says that the lesson was resumed.
        const core::Run& run = window.workspace->run();
        REQUIRE(run.narration().page == lesson_page_);
        REQUIRE_FALSE(run.narration().task_has_actions);
        if (lesson_page_ == kPageOfTask) {
            const bool solves = random_.Below(2) == 0;
            Do(window, views::RunCommandText{solves ? "crash S1" : "crash S2"});
            counts["acted in a task"] += 1;
            if (!solves) return;
        }
        if (run.narration().is_open_question) Do(window, views::GiveAnswer{0});
        while (run.narration().page == lesson_page_) Do(window, views::PageRequest{});
        lesson_page_ += 1;
    }

    void Resume(Window& window) {
        if (entries_.empty()) return;
        // The other window's run is the most interesting one.
        AutosaveId id = windows_.at(&window == windows_.data() ? 1 : 0).run.id;
        if (!entries_.contains(id) || random_.Below(3) == 0) {
            std::map<int, AutosaveId> by_version;  // Ids are random, but the test must not be.
            for (const auto& [entry_id, entry] : entries_) by_version[entry.version] = entry_id;
            id = std::next(by_version.begin(), static_cast<int>(random_.Below(entries_.size())))
                     ->second;
        }
        if (id == window.run.id) return;
        NewSandbox(window);  // The latest sandbox would still have its undo stack.
        Do(window, views::ResumeRun{id});
        ShowEntry(window, id);
    }

    // Rules 1 and 2.
    void Save(Window& window) {
        if (window.screen == Screen::kLesson || window.screen == Screen::kSlide) return;
        ModelRun& run = window.run;
        const bool has_own_file = !run.file.empty() && files_[run.file].saved_text == run.file_text;
        const std::string proposed = ProposedSavePath(window.workspace->top());
        REQUIRE(
            (has_own_file ? proposed == folder_.At(run.file) : !std::filesystem::exists(proposed)));
        const std::string name = random_.Below(8) == 0                   ? "lecture.raft"
                                 : has_own_file && random_.Below(2) == 0 ? run.file
                                                                         : AnyName();
        const bool exists = files_.contains(name);
        const bool is_refused = exists && files_[name].written_text;
        const bool asks = exists && !is_refused && !(has_own_file && name == run.file);
        Do(window, views::SaveScript{folder_.At(name)});
        REQUIRE(window.ui.IsOpen(views::Dialog::kConfirmation) == asks);
        const bool confirms = asks && random_.Below(2) == 0;
        if (confirms) Do(window, views::Confirm{});
        window.ui.dialogs.clear();
        counts[is_refused ? "refused" : asks ? "asked" : "saved"] += 1;
        if (is_refused || (asks && !confirms)) return;
        files_[name] = {.keys = run.keys, .saved_text = folder_.Read(name)};
        run.file = name;
        run.file_text = files_[name].saved_text;
        ExpectAutosave(window);
        for (Window& other : windows_) {
            if (other.workspace->watched_path() != folder_.At(name)) continue;
            const std::size_t id = other.workspace->script_id();
            other.workspace->ReloadFile();
            other.workspace->FinishWork();
            REQUIRE(other.workspace->script_id() == id);
        }
    }

    void OpenFile(Window& window) {
        const std::string name = AnyName();
        if (!files_.contains(name) || files_[name].written_text) return;
        Do(window, views::OpenScenario{folder_.At(name)});
        REQUIRE(window.workspace->run().script().kind == core::RunKind::kOtherFreeRun);
        window.workspace->run().history().Go(core::EndOfRun(window.workspace->run().history()));
        Show(window, Screen::kSandbox,
             {.keys = files_[name].keys, .file = name, .file_text = files_[name].saved_text});
    }

    // No window polls the file, as if each had a dialog open.
    void EditSavedFile(Window& /*window*/) {
        const std::string name = AnyName();
        if (name != "a.raft" || !files_.contains(name)) return;
        WriteByHand(name, folder_.Read(name) + "# Mine\n");
    }

    // Rule 1.
    void EditLecture(Window& /*window*/) {
        has_mistake_ = random_.Below(3) == 0;
        const char* const mistake = random_.Below(2) == 0 ? "sya \"Typo\"\n" : "restart S1\n";
        WriteByHand("lecture.raft",
                    LectureText(++lecture_version_) + (has_mistake_ ? mistake : ""));
        for (Window& window : windows_) {
            if (window.screen != Screen::kSlide && window.screen != Screen::kDetour) continue;
            window.workspace->ReloadFile();
            Settle(window);
            const std::string mistake_text = window.workspace->open_script().file_mistake.english();
            REQUIRE(raft::HasSubstring(mistake_text, "line 15") == has_mistake_);
            counts[has_mistake_ ? "kept a good version" : "reloaded"] += 1;
            if (!has_mistake_) {
                window.lecture_version = lecture_version_;
                Show(window, Screen::kSlide);
            }
            Check(window);
        }
    }

    // The window starts again as a tab that is reloaded.
    void Kill(Window& window) {
        NoteResumePoint(*window.workspace, window.ui);
        const views::Settings left = window.ui.settings;
        // An action in the last moment may be lost, but must damage nothing.
        if (window.screen != Screen::kLesson) Do(window, views::RunCommandText{"put lost 1"});
        Start(window, left);
        counts["was killed"] += 1;
        window.run.undo_count = 0;
        ModelRun& run = window.run;
        // Another window may have replaced its entry, or a person its file.
        if (!entries_.contains(run.id) ||
            (files_.contains(run.file) && files_[run.file].written_text))
            run.file.clear();
        const bool is_on_lecture =
            window.screen == Screen::kSlide || window.screen == Screen::kDetour;
        window.lecture_version = lecture_version_;
        if (is_on_lecture ? !has_mistake_ : entries_.contains(run.id)) return;
        Do(window, views::ResolveDamagedFile{false});
        Do(window, views::OpenScenario{core::kDefaultScenario});
        NewSandbox(window);
    }

    // ---- The comparison ----

    void Check(const Window& window) {
        const core::Run& run = window.workspace->run();
        REQUIRE(KeysIn(SavedRunText(run)) == window.run.keys);
        REQUIRE(window.ui.toast_text.empty());  // Rule 7.
        if (window.screen == Screen::kSlide) {
            core::Run as_written(ScriptOf(LectureText(window.lecture_version)));
            as_written.GoToPage(window.slide);
            REQUIRE(run.narration().page == window.slide);
            REQUIRE(run.narration().text == as_written.narration().text);
            REQUIRE((StateOf(run.cluster()) == StateOf(as_written.cluster())));
        }
        for (const auto& entry : files_) {
            const std::string& name = entry.first;
            const ModelFile& file = entry.second;
            INFO(name);
            const std::string text = folder_.Read(name);
            REQUIRE((file.written_text ? text == *file.written_text : KeysIn(text) == file.keys));
            REQUIRE((file.written_text || !raft::HasSubstring(text, "Version")));
        }
        // A third window sees only what is on disk.
        core::Autosaves autosaves;
        autosaves.UseFolder(folder_.autosave_folder());
        const std::vector<core::AutosaveRecord> records = autosaves.List();
        REQUIRE(records.size() == entries_.size());
        for (const core::AutosaveRecord& record : records) {
            const ModelRun& entry = entries_.at(record.id);
            REQUIRE(KeysIn(autosaves.Read(record.id).value().text) == entry.keys);
            REQUIRE(record.is_from_course == entry.is_from_course);
            REQUIRE(record.file.path == (entry.file.empty() ? "" : folder_.At(entry.file)));
        }
    }

    raft::Rng random_;
    TempDir folder_{};
    std::array<Window, 2> windows_{};
    std::map<std::string, ModelFile> files_{};
    std::map<AutosaveId, ModelRun> entries_{};
    int lecture_version_ = 0;
    bool has_mistake_ = false;
    std::size_t lesson_page_ = 1;
    int last_number_ = 0;
};

}  // namespace

TEST_CASE("saving: two windows follow the seven rules, also when they are killed") {
    std::map<std::string, int> counts;
    for (std::uint64_t seed = 1; seed <= SeedsFromEnvironment().value_or(20); ++seed) {
        CAPTURE(seed);
        Model model(seed);
        // These are too few to reach the limits of recent work.
        for (int step = 0; step < 100; ++step) {
            CAPTURE(step);
            model.Step();
        }
        for (const auto& [situation, count] : model.counts) counts[situation] += count;
    }
    for (const char* const situation :
         {"replaced an entry", "split an entry", "undid", "returned", "acted in a task", "refused",
          "asked", "saved", "kept a good version", "reloaded", "was killed"})
        CHECK_MESSAGE(counts[situation] >= 5, std::string(situation));
}

}  // namespace app::seven_rules_test
