// `JobQueue`: the changes to a `Document` that may outlast a frame, run in order and in slices.
#pragma once

#include <cstddef>
#include <functional>
#include <list>
#include <optional>
#include <string>
#include <vector>

#include "app/core/runs/document.h"
#include "app/core/runs/lesson_player.h"
#include "raft/base/job.h"
#include "render/state/app_state.h"

namespace app::core {

// Yields once the time that background work may use per frame has passed.
[[nodiscard]] raft::ShouldYield FrameDeadline(int milliseconds = 12);

// Runs the lesson runner's look-ahead and the script's seeks, and then the queued tasks. Unlike
// other jobs, it has work again whenever a task is added, even after `Cancel`.
class JobQueue : public raft::Job {
  public:
    // Each call does one slice and returns true when the task is finished. It may add other tasks.
    using Task = std::function<bool()>;
    using OnError = std::function<void(const raft::LocalizedText& why)>;

    // REQUIRES: both outlive this object.
    JobQueue(Document& document, LessonPlayer& lesson) : document_(document), lesson_(lesson) {}

    void Append(Task task) { tasks_.push_back(std::move(task)); }
    void Prepend(Task task) { tasks_.push_front(std::move(task)); }
    // Queue `action` as a task of a single slice, last or first.
    void AppendAction(std::function<void()> action);
    void PrependAction(std::function<void()> action);
    // Does a fixed number of slices, so that short work ends without a progress display.
    void RunInitialSlices();
    // Drops all tasks without undoing anything.
    void Clear();
    // Drops all tasks, undoes the command in progress and pauses. The notice says so.
    void Cancel() override;
    // Drops the remaining tasks after the current slice.
    void Fail(raft::LocalizedText error) { failure_ = std::move(error); }
    [[nodiscard]] const std::optional<raft::LocalizedText>& failure() const { return failure_; }
    // Rejects commands and fails `SkipSlice` once the cluster has had more than `events_max`
    // events.
    void LimitEvents(raft::sim::EventId events_max) { events_max_ = events_max; }

    [[nodiscard]] const Document& document() const { return document_; }
    // Describes the work for the progress display.
    [[nodiscard]] views::JobStatus status() const;
    void SetStatus(views::JobStatus status) { status_ = std::move(status); }
    // The fraction of the simulated time covered towards `status().target_time`; nullopt if it is
    // unknown.
    [[nodiscard]] std::optional<float> progress() const override;

    // ---- Kinds of tasks. A `...Slice` method can be called from a task. ----

    // Executes `command` now, or as the first task if it takes simulated time.
    void Do(const raft::sim::Command& command, const OnError& on_error = {});
    // Queues the commands in `lines` as the first tasks.
    void PrependCommands(const std::vector<std::string>& lines);
    // Parses a command. Returns nullopt for a blank line, or for an error, which becomes the
    // notice.
    std::optional<raft::sim::Command> Parse(const std::string& line);
    // Runs to the next bookmark or violation, executing the script's remaining lines on the way.
    void StepTo(raft::sim::StepUnit unit);
    // Simulates up to time `to` without running the script.
    void PassTime(raft::sim::Micros to, const OnError& on_error);
    // Like `Document::SkipTo`.
    void SkipTo(raft::sim::Micros at);
    bool SkipSlice(raft::sim::Micros at);
    // Narrates up to `page` (from 1), or to the end. A lesson's task is solved as the student
    // solved it before, if they did, and otherwise by the program.
    void SeekPage(std::size_t page);
    bool SeekPageSlice(std::size_t page);
    // Takes back the student's last action, and pauses. REQUIRES: `LessonRunner::HasTaskActions`.
    void UndoInTask();
    // Restarts the open task, executes the commands in `lines`, and pauses.
    void ReplayTask(const std::vector<std::string>& lines);
    // Like `SeekPage`, for the page at which the user has left the script. REQUIRES: it has just
    // begun.
    void ResumeAt(std::size_t page);

  private:
    [[nodiscard]] bool has_work() const override;
    void RunSlice(std::int64_t events) override;
    // Repeats the student's solution of the open task. If that fails, the task begins again.
    void PrependSavedSolution();
    [[nodiscard]] bool over_event_limit() const;

    Document& document_;
    LessonPlayer& lesson_;
    raft::sim::History& history_ = document_.history();
    raft::sim::ScriptRunner& runner_ = document_.runner();
    std::list<Task> tasks_{};
    raft::sim::History::IncrementalRun command_run_{};  // State of the command being executed.
    views::JobStatus status_{};
    raft::sim::Micros start_time_ = 0;   // The simulated time at which the work in `status_` began.
    raft::sim::EventId events_max_ = 0;  // 0: no limit.
    std::optional<raft::LocalizedText> failure_{};
};

}  // namespace app::core
