// Replays the tasks of a submission and compares submissions with each other.

#include "raft/course/grading.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>
#include <variant>

#include "raft/sim/history/script_runner.h"
#include "raft/sim/script/lesson_commands.h"

namespace raft::course {

namespace {

// Bounds the work per file. Counting steps rather than time keeps the result deterministic. The
// built-in lessons need a few thousand steps.
constexpr std::uint64_t kHomeworkStepsMax = 200'000;

struct TaskReplay {
    bool reached = false;
    Micros time = 0;
};

// Replays a student's commands from the creation of the cluster and evaluates `until`.
TaskReplay ReplayTask(const std::vector<std::string>& commands, const sim::Condition& until,
                      const sim::HistoryLimits& limits) {
    std::string text;
    for (const std::string& line : commands) text += line + "\n";
    auto parsed = sim::ParseScript(text);
    auto* const script = std::get_if<sim::Script>(&parsed);
    if (script == nullptr) return {};
    sim::History history(sim::Cluster(), limits);
    sim::ScriptRunner runner(std::move(*script));
    std::optional<sim::ConditionWatch> watch;
    Micros start = 0;
    while (!history.full()) {
        const auto stop = runner.Advance(history, history.now() + kSecond);
        const bool holds = watch && watch->Holds(history.cluster().simulation());
        history.ClearEvents();
        if (stop == sim::ScriptRunner::Stop::kFinished) return {holds, history.now() - start};
        if (stop == sim::ScriptRunner::Stop::kProblem) return {};
        if (stop != sim::ScriptRunner::Stop::kPauseHere) continue;
        watch.emplace(until, history.cluster().last_event());
        start = history.now();
    }
    return {};
}

}  // namespace

sim::HistoryLimits GradingLimits() {
    return {.bytes = std::size_t{1} << 28U,
            .steps = std::make_shared<std::uint64_t>(kHomeworkStepsMax)};
}

LocalizedText LimitExceededNote() {
    return _("simulation limit exceeded; the remaining items were not graded");
}

std::string ActionFingerprint(const Homework& homework) {
    constexpr int kTimedActionsMin = 2;
    std::string fingerprint;
    int timed_actions = 0;
    for (const AnswerRecord& answer : homework.answered) {
        bool in_task = false;  // Earlier commands are the lesson's, identical for everyone.
        bool timed_by_hand =
            false;  // The last `run` was timed by hand: typed durations have no fraction.
        for (const std::string& line : answer.commands) {
            fingerprint += line + "\n";
            const bool is_run = line.starts_with("run ");
            timed_actions +=
                in_task && timed_by_hand && !is_run && !line.starts_with("step") ? 1 : 0;
            timed_by_hand = is_run && line.find('.') != std::string::npos;
            in_task = in_task || line == sim::Print(sim::PauseHere{});
        }
    }
    return timed_actions >= kTimedActionsMin ? fingerprint : "";
}

void GradeHomework(const sim::Script& lesson, const std::vector<AnswerRecord>& asked,
                   const Homework& homework, GradedSubmission& graded) {
    const auto& lines = lesson.lines;
    const sim::HistoryLimits limits = GradingLimits();
    for (const AnswerRecord& item : asked) {
        const auto* const task = item.line > 0 && item.line <= lines.size()
                                     ? lines[item.line - 1].command.As<sim::Task>()
                                     : nullptr;
        graded.items.push_back({.prompt = item.prompt, .task = task != nullptr});
        GradedItem& last = graded.items.back();
        const auto found =
            std::find_if(homework.answered.begin(), homework.answered.end(),
                         [&](const AnswerRecord& answer) { return answer.IsSameItem(item); });
        if (found == homework.answered.end()) continue;
        last.mark = found->right ? Mark::kRight : found->choice ? Mark::kWrong : Mark::kShown;
        if (task == nullptr || !found->right) continue;
        const TaskReplay replay = ReplayTask(found->commands, task->until, limits);
        graded.time += replay.time;
        if (replay.reached) continue;
        last.mark = Mark::kOpen;
        if (*limits.steps == 0) continue;
        graded.notes.push_back(
            FormatText(_("replaying the recorded actions does not complete “{task}”"),
                       {{"task", item.prompt}}));
    }
    if (*limits.steps == 0) graded.notes.push_back(LimitExceededNote());
}

// The original cannot be identified, so every submission involved is flagged.
void FlagCopiedSubmissions(std::vector<GradedSubmission>& submissions) {
    for (std::size_t i = 0; i < submissions.size(); ++i) {
        std::string same_session;
        std::string same_actions;
        for (std::size_t j = 0; j < submissions.size(); ++j) {
            const bool same = submissions[i].origin.session_id != 0 &&
                              submissions[i].origin.session_id == submissions[j].origin.session_id;
            const bool same_fingerprint =
                !submissions[i].origin.actions.empty() &&
                submissions[i].origin.actions == submissions[j].origin.actions;
            if (i == j || !submissions[j].origin.checksum_valid || !(same || same_fingerprint))
                continue;
            std::string& others = same ? same_session : same_actions;
            others += (others.empty() ? "" : ", ") + submissions[j].shown;
        }
        const auto note = [&](const MsgId& text, const std::string& others) {
            if (others.empty()) return;
            submissions[i].notes.push_back(FormatText(text, {{"file", others}}));
        };
        note(_("same session as {file}"), same_session);
        note(_("same actions at the same times as {file}"), same_actions);
    }
}

std::size_t GradedSubmission::Count(bool task, Mark mark) const {
    return static_cast<std::size_t>(std::count_if(
        items.begin(), items.end(),
        [&](const GradedItem& item) { return item.task == task && item.mark == mark; }));
}

std::size_t GradedSubmission::All(bool task) const {
    return static_cast<std::size_t>(std::count_if(
        items.begin(), items.end(), [&](const GradedItem& item) { return item.task == task; }));
}

}  // namespace raft::course
