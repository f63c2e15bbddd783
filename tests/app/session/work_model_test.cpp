// Two windows act, save, open, return, reload and are killed at random. After each step, every
// file, every recent item and the screen are compared with a model that knows only sets of words.
#include <doctest/doctest.h>

#include <array>
#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "app/session/runs/run_text.h"
#include "app/session/workspace/open_script.h"
#include "app/session/workspace/saving.h"
#include "app/session/workspace/start.h"
#include "raft/base/random.h"
#include "tests/app/session_fixtures.h"
#include "tests/seeds.h"

namespace app::work_model_test {

namespace {

using session::WorkId;

// Each action writes a word such as "w107w".
using Words = std::set<std::string>;

Words WordsIn(const std::string& text) {
    Words words;
    for (std::size_t at = 0; (at = text.find("w1", at)) != std::string::npos; at += 2) {
        if (text.compare(at + 4, 1, "w") == 0) words.insert(text.substr(at, 5));
    }
    return words;
}

Words WordsOf(const session::Run& run) {
    return WordsIn(SessionText(run));
}

struct Item {
    Words words{};
    std::string file{};
    Words file_words{};  // As it has last read or written them.
    int change = 0;      // Tells apart two changes that lead to the same words.

    [[nodiscard]] bool is_saved() const { return !file.empty() && words == file_words; }
    bool operator==(const Item&) const = default;
};

struct Window {
    std::optional<session::Workspace> workspace{};
    WorkId id = 0;  // On screen; 0 for none of the model's items.
    Item item{};
};

class Model {
  public:
    explicit Model(std::uint64_t seed) : random_(seed) {
        for (Window& window : windows_) Start(window);
    }

    void Step() {
        Window& window = windows_[random_.Below(2)];
        const std::uint64_t choice = random_.Below(window.id == 0 ? 3 : 17);
        INFO("window ", &window - windows_.data(), ", choice ", choice);
        // A window that is about to be killed has no chance to notice anything.
        if (choice != 7) NoticesOtherWindow(window);
        if (choice == 0 || items_.empty()) {
            Create(window);
        } else if (choice < 3) {
            Reopen(window);
        } else if (choice < 7) {
            Act(window);
        } else if (choice == 7) {
            Start(window);
        } else if (choice == 8) {
            AddWord(window, "w100w");  // It is killed before the autosave.
            Start(window);
        } else if (choice == 9) {
            window.workspace->Apply(views::Return{});
        } else if (choice < 13) {
            Save(window);
        } else if (choice == 13) {
            OpenFile(window);
        } else if (choice == 14) {
            ChangeFileElsewhere(window.item.file);
        } else {
            PollFile(window);
        }
        window.workspace->FinishWork();
        window.workspace->Flush();
        NoticesOtherWindow(window);
        if (std::ranges::count(ids_, window.id) == 0) ids_.push_back(window.id);
        Check(window);
    }

  private:
    // As a tab that is reloaded.
    void Start(Window& window) {
        window.workspace.reset();
        window.workspace = WindowWith(window.id);
        if (window.id != 0) Shows(window, window.id);
    }
    session::Workspace WindowWith(WorkId id) {
        auto started = session::StartWorkspace({.earlier_ids = std::vector{id}}, folder_.last());
        started.value().FinishWork();
        started.value().Narrate();
        started.value().FinishWork();
        return std::move(started.value());
    }
    void Shows(Window& window, WorkId id) {
        window.id = id;
        window.item = items_.at(id);
    }

    // A version on screen that no file has becomes an item of its own once it has been replaced.
    void NoticesOtherWindow(Window& window) {
        if (window.id == 0 || items_.at(window.id) == window.item) return;
        if (window.item.is_saved() && !window.workspace->work().deferred_reload()) return;
        window.workspace->Flush();
        REQUIRE_FALSE(window.workspace->recent().TakeConflict().empty());
        window.id = window.workspace->work().id();
        REQUIRE(items_.emplace(window.id, window.item).second);
        ids_.push_back(window.id);
    }

    // A change to what another window has changed since makes a copy, and says so.
    void Changes(Window& window, Item item) {
        item.change = item.is_saved() ? 0 : ++counter_;
        const Item& stored = items_.at(window.id);
        const bool conflicts = stored != window.item && stored != item && item != window.item;
        window.workspace->FinishWork();
        window.workspace->Flush();
        REQUIRE(window.workspace->recent().TakeConflict().empty() != conflicts);
        if (conflicts) window.id = window.workspace->work().id();
        if (item != window.item) items_[window.id] = window.item = item;
    }

    void Create(Window& window) {
        window.workspace->Apply(ScriptOf("cluster 3").script.lines[0].command);
        const std::string word = NewWord();
        AddWord(window, word);
        REQUIRE(items_.emplace(window.workspace->work().id(), Item{{word}}).second);
        Shows(window, window.workspace->work().id());
    }
    void Reopen(Window& window) {
        const WorkId id = ids_[random_.Below(ids_.size())];
        window.workspace->Apply(views::ReopenWork{id});
        Shows(window, id);
    }
    std::string NewWord() { return "w" + std::to_string(++word_count_) + "w"; }
    static void AddWord(Window& window, const std::string& word) {
        window.workspace->Apply(views::RunCommandText{"put k " + word});
    }
    void Act(Window& window) {
        const std::string word = NewWord();
        AddWord(window, word);
        Item item = window.item;
        item.words.insert(word);
        Changes(window, item);
    }
    // The user answers No if Save asks.
    void Save(Window& window) {
        session::Work& work = window.workspace->work();
        Item item = window.item;
        const std::string text = ScriptToSave(work.run());
        if (item.file.empty() || random_.Below(6) == 0) {
            item.file = std::to_string(++counter_) + ".raft";
        } else {
            REQUIRE(ProposedSavePath(work) == folder_.At(item.file));
            const bool asks = !WhyAskBeforeSaving(work, folder_.At(item.file), text).empty();
            REQUIRE(asks == (files_.at(item.file) != item.file_words));
            if (asks) return;
        }
        REQUIRE(work.SaveAs(folder_.At(item.file), text).ok());
        saved_texts_[item.file] = files_[item.file] = item.file_words = item.words;
        ever_saved_words_.insert(item.words);
        Changes(window, item);
    }
    void ChangeFileElsewhere(const std::string& file) {
        if (file.empty()) return;
        const std::string word = NewWord();
        folder_.Write(file, folder_.Read(file) + "put k " + word + "\n");
        files_.at(file).insert(word);
    }
    // Opening a file shows its work, unless that has unsaved actions.
    void OpenFile(Window& window) {
        const Item& stored = items_.at(window.id);
        const auto has_file = [&](const auto& other) { return other.second.file == stored.file; };
        if (!stored.is_saved() || std::ranges::count_if(items_, has_file) > 1 ||
            files_.at(stored.file) != stored.file_words)
            return;
        window.workspace->Apply(views::OpenScenario{folder_.At(stored.file)});
        Shows(window, window.id);
    }
    void PollFile(Window& window) {
        Item& item = window.item;
        if (!item.is_saved()) return;
        const auto script = session::LoadScript(window.workspace->watched_path());
        const session::FileChange change = window.workspace->ReloadScript(script.value());
        const bool is_reloaded =
            change == session::FileChange::kReloaded || change == session::FileChange::kReplaced;
        REQUIRE(is_reloaded == FollowsFile(window));
        if (is_reloaded) Reloads(window);
    }
    // A saved run follows its file, unless another item has been saved over that.
    [[nodiscard]] bool FollowsFile(const Window& window) const {
        const Item& item = window.item;
        return item.is_saved() && files_.at(item.file) != item.file_words &&
               std::ranges::none_of(items_, [&](const auto& other) {
                   return other.first != window.id && other.second.file == item.file &&
                          other.second.file_words == files_.at(item.file);
               });
    }
    void Reloads(Window& window) {
        Item& item = window.item;
        const bool is_newest = items_.at(window.id) == item;
        // What Save has written must stay, since the file may now be an older copy.
        if (is_newest && saved_texts_[item.file] == item.file_words)
            required_copies_.insert(item.words);
        replaced_words_[folder_.At(item.file)].insert(item.words);
        item.file_words = files_.at(item.file);
        item.words = item.file_words;
        item.change = item.is_saved() ? 0 : ++counter_;
        if (is_newest) items_[window.id] = item;
    }

    void Check(const Window& window) {
        REQUIRE(window.workspace->work().id() == window.id);
        REQUIRE(WordsOf(window.workspace->run()) == window.item.words);
        for (const auto& [name, words] : files_) REQUIRE(WordsIn(folder_.Read(name)) == words);
        std::size_t count = 0;
        std::set<Words> missing_copies = required_copies_;
        for (const session::WorkRecord& record : window.workspace->recent().List()) {
            if (record.effort == session::Effort::kNone) continue;
            if (!items_.contains(record.id)) {
                const Words words = WordsOf(WindowWith(record.id).run());
                REQUIRE(replaced_words_[record.file.path].contains(words));
                // A version that was only read makes no copy.
                REQUIRE(ever_saved_words_.contains(words));
                missing_copies.erase(words);
                continue;
            }
            count += 1;
            const Item& item = items_.at(record.id);
            REQUIRE(std::filesystem::path(record.file.path).filename().string() == item.file);
            const session::Workspace third = WindowWith(record.id);
            REQUIRE(WordsOf(third.run()) == item.words);
            REQUIRE(third.work().has_unsaved_changes() != item.is_saved());
        }
        REQUIRE(count == items_.size());
        REQUIRE(missing_copies.empty());
    }

    raft::Rng random_;
    TempDir folder_{};
    std::array<Window, 2> windows_{};
    std::map<WorkId, Item> items_{};
    std::vector<WorkId> ids_{};  // In the order of creation, since their values are random.
    std::map<std::string, Words> files_{};
    std::map<std::string, Words> saved_texts_{};  // What Save has last written to each file.
    std::map<std::string, std::set<Words>> replaced_words_{};  // By a reload, for each path.
    std::set<Words> ever_saved_words_{};
    std::set<Words> required_copies_{};
    int counter_ = 0;
    int word_count_ = 100;
};

}  // namespace

TEST_CASE("work: two windows keep every file and every recent item as a simple model does") {
    for (std::uint64_t seed = 1; seed <= 5 + Scaled(25); ++seed) {
        Model model(seed);
        for (int step = 0; step < 60; ++step) {
            INFO("seed ", seed, ", step ", step);
            model.Step();
        }
    }
}

}  // namespace app::work_model_test
