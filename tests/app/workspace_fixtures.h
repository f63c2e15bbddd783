// Fixtures for tests of saving: a temporary directory and a non-trivial run.
#pragma once

#include <filesystem>
#include <fstream>
#include <random>
#include <sstream>
#include <string>
#include <utility>

#include "tests/app/helpers.h"

namespace app {

namespace views = render::views;

class TempDir {
  public:
    TempDir() {
        std::random_device random;
        do {
            path_ =
                std::filesystem::temp_directory_path() / ("raftarium-" + std::to_string(random()));
        } while (!std::filesystem::create_directory(path_));
        path_ = std::filesystem::canonical(path_);
    }
    ~TempDir() { std::filesystem::remove_all(path_); }
    TempDir(const TempDir&) = delete;
    TempDir& operator=(const TempDir&) = delete;

    [[nodiscard]] std::string At(const std::string& name) const {
        return (path_ / name).make_preferred().string();
    }
    [[nodiscard]] std::string autosave_folder() const { return At("runs"); }

    void Write(const std::string& name, const std::string& text) const {
        std::ofstream(At(name), std::ios::binary) << text;
    }
    [[nodiscard]] std::string Read(const std::string& name) const {
        std::ostringstream text;
        text << std::ifstream(At(name), std::ios::binary).rdbuf();
        return text.str();
    }

  private:
    std::filesystem::path path_{};
};

// Returns the texts of the autosaves in `folder`, the newest first.
inline Lines AutosavesIn(const TempDir& folder) {
    core::Autosaves autosaves;
    autosaves.UseFolder(folder.autosave_folder());
    Lines texts;
    for (const auto& record : autosaves.List())
        texts.push_back(autosaves.Read(record.id).value().text);
    return texts;
}

// Returns a run with user commands, a branch, a bookmark and an unfinished scenario.
inline core::Workspace WorkspaceWithHistory() {
    core::LoadedScript script = ScriptOf("seed 3\nrun 100ms\nrun 100s\ncrash S1\n");
    script.path_or_id = core::kDefaultScenario;
    core::Workspace workspace(std::move(script));
    workspace.run().document().SetSpeed(raft::explain::kRealTime);
    PlayFor(workspace, 300 * raft::sim::kMillisecond);
    for (const char* text : {"crash S2", "bookmark \"it's here\"", "run 100ms", "back 30",
                             "put x 1", "step stage 2"}) {
        workspace.Apply(views::RunCommandText{text});
        CHECK_MESSAGE(workspace.run().document().notice().tone != raft::explain::Tone::kBad,
                      workspace.run().document().notice().text.english());
    }
    return workspace;
}

}  // namespace app
