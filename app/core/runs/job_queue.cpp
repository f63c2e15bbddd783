// Runs a document's queued tasks: long commands, stepping, seeking and turning pages.

#include "app/core/runs/job_queue.h"

#include <algorithm>
#include <chrono>
#include <utility>
#include <variant>

#include "raft/sim/commands/history_commands.h"
#include "raft/sim/commands/time_commands.h"
#include "raft/sim/commands/wait.h"
#include "raft/sim/history/history_queries.h"
#include "raft/sim/script/script.h"
#include "raft/sim/script/server_names.h"

namespace app::core {

using raft::sim::Command;
using raft::sim::EventId;
using raft::sim::Micros;
using raft::sim::StepUnit;

namespace {

raft::LocalizedText TooFarForLink(raft::sim::EventId events_max) {
    return raft::FormatText(
        _("reaching the position in this link takes too many events, more than {most}"),
        {{"most", events_max}});
}

// The message for when `StepTo` finds nothing.
raft::MsgId NoFurther(StepUnit unit) {
    return unit == StepUnit::kBookmark ? _("No further bookmark was reached.")
                                       : _("No further safety violation occurred.");
}

std::size_t BookmarkCount(const raft::sim::History& history) {
    return history.branches()[history.branch()].bookmarks.size();
}

// Whether the rest of the script sets a bookmark on the current branch.
bool PreparesBookmark(const raft::sim::ScriptRunner& runner, const raft::sim::History& history) {
    return std::ranges::any_of(runner.RemainingLines(history), &Command::Is<raft::sim::SetBookmark>,
                               &raft::sim::Script::Line::command);
}

// Whether an event after `previous_event_id` is a violation or a stall.
bool PassedViolation(const Document& document, EventId previous_event_id) {
    // The events just simulated are the last ones in the event list.
    for (EventId id = previous_event_id + 1; id <= document.cluster().last_event(); ++id) {
        const raft::sim::Event* event = document.recent_events().Find(id);
        if (event != nullptr && raft::sim::IsStep(*event, StepUnit::kViolation)) return true;
    }
    return false;
}

JobQueue::Task SingleSlice(std::function<void()> action) {
    return [action = std::move(action)] {
        action();
        return true;
    };
}

}  // namespace

// ---- Running and cancelling ----

void JobQueue::AppendAction(std::function<void()> action) {
    tasks_.push_back(SingleSlice(std::move(action)));
}

void JobQueue::PrependAction(std::function<void()> action) {
    tasks_.push_front(SingleSlice(std::move(action)));
}

bool JobQueue::has_work() const {
    return lesson_.lesson_runner().is_looking_ahead() || runner_.is_seeking(history_) ||
           !tasks_.empty();
}

void JobQueue::RunSlice(std::int64_t /*events*/) {
    if (lesson_.lesson_runner().is_looking_ahead()) return lesson_.NextPage();
    if (runner_.is_seeking(history_)) return document_.RunDueLines();
    // The task may push others in front of itself.
    const auto task = tasks_.begin();
    if ((*task)()) tasks_.erase(task);
    if (failure_) tasks_.clear();
}

void JobQueue::RunInitialSlices() {
    // The lesson runner has already used its own budget.
    if (lesson_.lesson_runner().is_looking_ahead()) return;
    // A count rather than a time, to be deterministic.
    constexpr int kInitialSlices = 25;
    const std::uint64_t work_limit = history_.total_work() + raft::sim::kWorkPerFrameMax;
    for (int i = 0; i < kInitialSlices && history_.total_work() <= work_limit; ++i) Step();
}

void JobQueue::Clear() {
    tasks_.clear();
    command_run_ = {};
}

void JobQueue::Cancel() {
    tasks_.clear();
    const bool was_rolled_back =
        command_run_.rollback_mark != nullptr || lesson_.narration().page > 0;
    SetStatus({});
    history_.CancelRun(std::exchange(command_run_, {}));
    lesson_.CancelLookAhead();
    if (runner_.is_seeking(history_)) runner_.Jump(history_, runner_.next_line_index(history_));
    document_.Pause();
    document_.Sync();
    document_.SetNotice(
        {was_rolled_back ? raft::LocalizedText(_("Cancelled. Nothing was changed."))
                         : raft::FormatText(_("Stopped at {time}."),
                                            {{"time", raft::explain::TimeText(history_.now())}})});
}

views::JobStatus JobQueue::status() const {
    views::JobStatus status = status_;
    if (status.description.empty() && !document_.script().is_resumed)
        status.description = document_.script().title;
    if (status.target_time == 0)
        status.target_time = runner_.CurrentLineEndTime(history_).value_or(0);
    return status;
}

std::optional<float> JobQueue::progress() const {
    const Micros until = status().target_time;
    if (until <= start_time_) return std::nullopt;
    const float fraction =
        static_cast<float>(history_.now() - start_time_) / static_cast<float>(until - start_time_);
    return std::clamp(fraction, 0.0F, 1.0F);
}

bool JobQueue::over_event_limit() const {
    return events_max_ > 0 && document_.cluster().last_event() > events_max_;
}

// ---- Commands ----

std::optional<Command> JobQueue::Parse(const std::string& line) {
    raft::sim::ParseContext parse_context = ParseContextOf(document_.cluster());
    parse_context.names_hide_ids = true;
    auto parsed = raft::sim::ParseLine(line, parse_context);
    if (!parsed) return std::nullopt;
    if (const auto* error = std::get_if<raft::sim::SyntaxError>(&*parsed)) {
        document_.ReportError(error->error);
        return std::nullopt;
    }
    // A lesson compares the command with the action that it asks for, which names a server.
    auto& command = std::get<Command>(*parsed);
    if (const auto status = NameLeader(document_.cluster().simulation(), command); !status.ok()) {
        document_.ReportError(status.error());
        return std::nullopt;
    }
    return command;
}

void JobQueue::Do(const Command& command, const OnError& on_error) {
    if (!raft::sim::TakesTime(command)) {
        if (over_event_limit()) return Fail(TooFarForLink(events_max_));
        const auto status = lesson_.Do(command);
        if (!status.ok() && on_error) on_error(status.error());
        return;
    }
    lesson_.lesson_runner().BeforeAct(lesson_.lesson_context());
    // If tasks are pending, this command is part of larger work that has its own label.
    if (tasks_.empty()) status_.description = _("Running the simulation");
    start_time_ = history_.now();
    status_.target_time = 0;
    if (const auto* run = command.As<raft::sim::RunFor>()) {
        status_.target_time = start_time_ + run->duration;
    } else if (const auto* run_until = command.As<raft::sim::RunUntilHolds>()) {
        status_.target_time = start_time_ + run_until->timeout;
    } else if (const auto* go_to = command.As<raft::sim::GoTo>()) {
        status_.target_time = go_to->at;
    }
    const auto branch = runner_.BranchAtScript(history_);
    command_run_ = history_.Begin(command);
    tasks_.push_front([this, command, branch, on_error] {
        const EventId last_event_id = document_.cluster().last_event();
        const bool exceeds_limit = over_event_limit();
        if (exceeds_limit) history_.CancelRun(command_run_);
        if (!exceeds_limit &&
            !command_run_.advance(history_, last_event_id + raft::sim::kEventsPerSlice)) {
            lesson_.lesson_runner().ObserveEvents(history_);
            document_.Sync();
            return false;
        }
        command_run_ = {};
        auto status = history_.TakeFailure();
        if (exceeds_limit) status = raft::sim::Refused(TooFarForLink(events_max_));
        status = lesson_.AfterCommand(command, branch, std::move(status));
        if (!status.ok() && on_error) on_error(status.error());
        status_.target_time = 0;
        if (tasks_.size() == 1) {
            status_ = {};
            start_time_ = 0;
        }
        return true;
    });
}

void JobQueue::PassTime(Micros to, const OnError& on_error) {
    tasks_.push_front([this, to, on_error, begun = false]() mutable {
        const Micros now = history_.now();
        if (std::exchange(begun, true) && now >= to) return true;
        const Micros length = std::min(std::max<Micros>(to - now, 0), raft::sim::kMaxDuration);
        Do(raft::sim::RunFor{length}, on_error);
        return false;
    });
}

void JobQueue::StepTo(StepUnit unit) {
    const raft::sim::StepOnce command{unit, 1};
    // Remaining script lines are executed at their proper times.
    if (unit == StepUnit::kBookmark) {
        const raft::sim::Position before = history_.position();
        lesson_.Do(command);
        if (history_.position() != before || !PreparesBookmark(runner_, history_)) return;
        // The script sets another bookmark in time that has not been simulated yet.
        document_.SetNotice({});
        if (!history_.at_end()) lesson_.Do(raft::sim::GoTo{.kind = raft::sim::GoTo::Kind::kEnd});
    } else if (runner_.finished(history_)) {
        if (document_.at_end()) return document_.ReportError(NoFurther(unit));
        return Do(command);
    }
    // A correct cluster never has a violation.
    constexpr int kStepsMax = 100'000;
    constexpr Micros kDurationMax = 60 * raft::sim::kSecond;
    tasks_.push_front([this, command, unit, bookmark_count = BookmarkCount(history_),
                       end_time = history_.now() + kDurationMax, steps_left = kStepsMax]() mutable {
        constexpr int kStepsPerSlice = 200;
        const std::uint64_t work_limit = history_.total_work() + raft::sim::kWorkPerFrameMax;
        for (int i = 0; i < kStepsPerSlice && history_.total_work() < work_limit;
             ++i, --steps_left) {
            const EventId before = document_.cluster().last_event();
            if (steps_left == 0 || history_.now() >= end_time || !document_.StepOne()) {
                if (document_.notice().is_outdated || !document_.script_problem())
                    document_.SetNotice({NoFurther(unit), raft::explain::Tone::kNotable});
                return true;
            }
            const bool reached = unit == StepUnit::kBookmark
                                     ? BookmarkCount(history_) > bookmark_count
                                     : PassedViolation(document_, before);
            if (!reached) continue;
            document_.SetLastCommand(raft::sim::Print(command));
            return true;
        }
        return false;
    });
}

void JobQueue::SkipTo(Micros at) {
    start_time_ = history_.now();
    status_ = {.target_time = at};
    Append([this, at] { return SkipSlice(at); });
}

bool JobQueue::SkipSlice(Micros at) {
    const bool finished = document_.SkipSlice(at);
    if (over_event_limit() || (events_max_ > 0 && history_.is_budget_exhausted()))
        Fail(TooFarForLink(events_max_));
    return finished || failure_;
}

// ---- Pages ----

void JobQueue::SeekPage(std::size_t page) {
    Append([this, page] { return SeekPageSlice(page); });
}

void JobQueue::UndoInTask() {
    std::vector<std::string> lines = lesson_.lesson_runner().TaskCommandsSoFar(history_);
    for (bool is_action = false; !is_action && !lines.empty(); lines.pop_back()) {
        const auto command = Parse(lines.back());
        is_action = command && IsAction(*command);
    }
    ReplayTask(lines);
}

// The goal of a task remembers what has happened, so a seek would not do.
void JobQueue::ReplayTask(const std::vector<std::string>& lines) {
    lesson_.TurnPage({views::PageRequest::Kind::kRetry});
    document_.undo_stack().Clear();
    PrependAction([this] { lesson_.lesson_runner().SetRunning(false); });
    PrependCommands(lines);
    RunInitialSlices();
}

bool JobQueue::SeekPageSlice(std::size_t page) {
    using State = raft::course::Narration::State;
    (void)lesson_.lesson_runner().TakeScene();  // A scene changes no page, so a seek leaves it out.
    const raft::course::Narration narration = lesson_.narration();
    if (narration.state == State::kEnded || narration.state == State::kInactive) return true;
    const bool reached = narration.page >= page && narration.state != State::kAnimating;
    if (!reached) PrependAction([this] { lesson_.NextPage(); });
    if (narration.state == State::kTask) PrependSavedSolution();
    return reached;
}

void JobQueue::PrependSavedSolution() {
    const std::vector<std::string> lines = lesson_.lesson_runner().SavedSolution();
    if (lines.empty()) return;
    // The lesson may have been edited since, so that these commands no longer solve its task.
    PrependAction([this] {
        if (lesson_.narration().state != raft::course::Narration::State::kTaskDone)
            lesson_.TurnPage({views::PageRequest::Kind::kRetry});
        document_.SetNotice({});
    });
    PrependCommands(lines);
}

void JobQueue::PrependCommands(const std::vector<std::string>& lines) {
    for (auto line = lines.rbegin(); line != lines.rend(); ++line) {
        PrependAction([this, text = *line] {
            if (const auto command = Parse(text)) Do(*command);
        });
    }
}

void JobQueue::ResumeAt(std::size_t page) {
    SeekPage(page);
    AppendAction([this] {
        // The way there may have replayed the student's solutions.
        lesson_.lesson_runner().SetRunning(false);
        document_.undo_stack().Clear();
        document_.SetResumed(true);
    });
}

raft::ShouldYield FrameDeadline(int milliseconds) {
    using Clock = std::chrono::steady_clock;
    return [end = Clock::now() + std::chrono::milliseconds(milliseconds)] {
        return Clock::now() >= end;
    };
}

}  // namespace app::core
