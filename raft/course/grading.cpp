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
TaskReplay ReplayTask(const std::vector<std::string>& way, const sim::Condition& until,
                      const sim::HistoryLimits& limits) {
    std::string text;
    for (const std::string& line : way) text += line + "\n";
    auto parsed = sim::ParseScript(text);
    auto* const script = std::get_if<sim::Script>(&parsed);
    if (script == nullptr) return {};
    sim::History history(sim::Cluster(), limits);
    sim::ScriptRunner runner(std::move(*script));
    std::optional<sim::ConditionWatch> watch;
    Micros begun = 0;
    while (!history.full()) {
        const auto stop = runner.GoOn(history, history.now() + kSecond);
        const bool holds = watch && watch->Holds(history.cluster().simulation());
        history.ClearEvents();
        if (stop == sim::ScriptRunner::Stop::kFinished) return {holds, history.now() - begun};
        if (stop == sim::ScriptRunner::Stop::kProblem) return {};
        if (stop != sim::ScriptRunner::Stop::kPauseHere) continue;
        watch.emplace(until, history.cluster().last_event());
        begun = history.now();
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

std::string ActionFingerprint(const Homework& work) {
    constexpr int kEnough = 2;
    std::string all;
    int moments = 0;
    for (const AnswerRecord& one : work.answered) {
        bool own = false;  // Earlier commands are the lesson's, identical for everyone.
        bool odd = false;  // The last `run` was timed by hand: typed durations have no fraction.
        for (const std::string& line : one.way) {
            all += line + "\n";
            const bool passes = line.starts_with("run ");
            moments += own && odd && !passes && !line.starts_with("step") ? 1 : 0;
            odd = passes && line.find('.') != std::string::npos;
            own = own || line == sim::Print(sim::PauseHere{});
        }
    }
    return moments >= kEnough ? all : "";
}

void GradeHomework(const sim::Script& lesson, const std::vector<AnswerRecord>& asked,
                   const Homework& work, GradedSubmission& graded) {
    const auto& lines = lesson.lines;
    const sim::HistoryLimits limits = GradingLimits();
    for (const AnswerRecord& item : asked) {
        const auto* const task = item.line > 0 && item.line <= lines.size()
                                     ? lines[item.line - 1].command.As<sim::Task>()
                                     : nullptr;
        graded.items.push_back({.prompt = item.prompt, .task = task != nullptr});
        GradedItem& last = graded.items.back();
        const auto found =
            std::find_if(work.answered.begin(), work.answered.end(),
                         [&](const AnswerRecord& one) { return one.IsSameItem(item); });
        if (found == work.answered.end()) continue;
        last.mark = found->right ? Mark::kRight : found->choice ? Mark::kWrong : Mark::kShown;
        if (task == nullptr || !found->right) continue;
        const TaskReplay lived = ReplayTask(found->way, task->until, limits);
        graded.time += lived.time;
        if (lived.reached) continue;
        last.mark = Mark::kOpen;
        if (*limits.steps == 0) continue;
        graded.notes.push_back(
            FormatText(_("replaying the recorded actions does not complete “{task}”"),
                       {{"task", item.prompt}}));
    }
    if (*limits.steps == 0) graded.notes.push_back(LimitExceededNote());
}

// The original cannot be identified, so every submission involved is flagged.
void FlagCopiedSubmissions(std::vector<GradedSubmission>& all) {
    for (std::size_t i = 0; i < all.size(); ++i) {
        std::string same_session;
        std::string actions;
        for (std::size_t j = 0; j < all.size(); ++j) {
            const bool same = all[i].origin.session_id != 0 &&
                              all[i].origin.session_id == all[j].origin.session_id;
            const bool alike =
                !all[i].origin.actions.empty() && all[i].origin.actions == all[j].origin.actions;
            if (i == j || !all[j].origin.whole || !(same || alike)) continue;
            std::string& others = same ? same_session : actions;
            others += (others.empty() ? "" : ", ") + all[j].shown;
        }
        const auto note = [&](const MsgId& words, const std::string& others) {
            if (others.empty()) return;
            all[i].notes.push_back(FormatText(words, {{"file", others}}));
        };
        note(_("same session as {file}"), same_session);
        note(_("same actions at the same times as {file}"), actions);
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
