// `Run`: one script in progress, with its document, its pages and its pending work.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>

#include "app/core/runs/document.h"
#include "app/core/runs/job_queue.h"
#include "app/core/runs/lesson_player.h"

namespace app::core {

// A few numbers, one of which changes whenever the run does.
struct Revision {
    std::size_t run_id = 0;
    Document::Start start{};
    raft::sim::BranchId branch = 0;
    raft::sim::Position position{};
    raft::sim::Position end_position{};
    std::uint64_t history_change_count = 0;
    std::size_t page = 0;
    std::uint64_t user_change_count = 0;

    bool operator==(const Revision&) const = default;
};

// A run knows no other run: those that it creates belong to the caller, normally a `Workspace`. It
// has no display state (see `render::UiState`). Its parts refer to each other, so it cannot move.
class Run {
  public:
    // Executes the script up to the first line that needs time to pass, without narration. An
    // autosave is replayed completely and is paused where it was left.
    explicit Run(LoadedScript script, raft::sim::HistoryLimits limits = {});
    // Creates a run without executing a line; see `Begin`.
    Run(Document document, bool narrates);
    Run(const Run&) = delete;
    Run& operator=(const Run&) = delete;

    [[nodiscard]] Document& document() { return document_; }
    [[nodiscard]] const Document& document() const { return document_; }
    [[nodiscard]] LessonPlayer& lesson() { return lesson_; }
    [[nodiscard]] const LessonPlayer& lesson() const { return lesson_; }
    [[nodiscard]] JobQueue& jobs() { return jobs_; }
    [[nodiscard]] const JobQueue& jobs() const { return jobs_; }

    // Shorthands for what nearly every caller reads.
    [[nodiscard]] const raft::sim::Cluster& cluster() const { return document_.cluster(); }
    [[nodiscard]] raft::sim::History& history() { return document_.history(); }
    [[nodiscard]] const raft::sim::History& history() const { return document_.history(); }
    [[nodiscard]] const LoadedScript& script() const { return document_.script(); }
    [[nodiscard]] raft::course::Narration narration() const { return lesson_.narration(); }

    // Returns `page` or, if the script has since become shorter, its last page.
    [[nodiscard]] std::size_t ExistingPage(std::size_t page) const {
        return std::min(page, narration().page_count);
    }

    // ---- Time ----

    // Starts `script` (see `Document::Reset`). Work that can take long is left in `jobs()`, such as
    // replaying an autosave. The texts of an imported trace become pages only with `needs_pages`.
    void Begin(LoadedScript script, bool same_id = false, bool needs_pages = false);
    // Replaces the history by that of `saved_run`, and ends the pages of the script. A side run
    // stays one. The replay comes before the other jobs, and fails them if one of its lines does.
    void ReplaceHistory(raft::sim::Script saved_run);
    // Turns narration on, and restarts the script unless it is an autosave.
    void Narrate(bool needs_pages = false);
    // Narrates up to `page` (from 1), or to the end, immediately. Returns the number of pages.
    std::size_t GoToPage(std::size_t page);
    // Like `GoToPage`, but from the current page. REQUIRES: `GoToPage` has been called.
    std::size_t ContinueToPage(std::size_t page);
    // Plays for `elapsed` microseconds of wall-clock time. REQUIRES: elapsed >= 0.
    void Advance(raft::sim::Micros elapsed);
    // Whether simulated time is running, by playback or between two pages.
    [[nodiscard]] bool playing() const;

    // ---- Runs that start from this one, and leave it unchanged ----

    // Returns a copy at the current page, which the user controls; null if no page is shown.
    [[nodiscard]] std::unique_ptr<Run> MakeSideRun();
    // Returns the scene that responds to the last answer, once; null if there is none.
    [[nodiscard]] std::unique_ptr<Run> TakeScene();
    // Returns a counterexample as a scene.
    [[nodiscard]] std::unique_ptr<Run> MakeScene(const views::WatchRun& watch) const;
    // Returns a copy with the same id, without the pending work.
    [[nodiscard]] std::unique_ptr<Run> Copy() const;

    // ---- Changes ----

    [[nodiscard]] Revision revision() const;

  private:
    [[nodiscard]] std::unique_ptr<Run> MakeScene(LessonPlayer::Scene scene,
                                                 bool copies_cluster) const;

    Document document_;
    LessonPlayer lesson_{document_};
    JobQueue jobs_{document_, lesson_};
};

// Returns the request to play the commands of `script` as a counterexample.
[[nodiscard]] views::WatchRun WatchRunOf(const LoadedScript& script, bool from_current_state);

}  // namespace app::core
