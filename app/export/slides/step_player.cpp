// Keeps runs at the first steps of a section, and moves one run through the others.

#include "app/export/slides/step_player.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "app/export/figures/shot.h"
#include "raft/base/check.h"
#include "raft/course/lessons/example.h"
#include "raft/sim/commands/history_commands.h"
#include "raft/sim/script/command_table.h"

namespace app::exports {

namespace {

// Most sections have fewer steps, and so are played only once.
constexpr std::size_t kKeptRunsMax = 12;
// The kept runs are copies that share their logs and checkpoints, and so count as one. The others
// are the moving one, and that of a solution or an answer.
constexpr std::size_t kSeparateRunsMax = 3;

}  // namespace

StepPlayer::StepPlayer(core::LoadedScript script, StepList steps, std::size_t step_count)
    : script_(std::move(script)),
      steps_(std::move(steps)),
      limits_(LimitsForOneOf(std::min(
          step_count, steps_.summary.steps.empty() ? kSeparateRunsMax : kKeptRunsMax + 1))) {
    // Turning a page seeks twice, and each seek replays from a checkpoint.
    limits_.events_per_checkpoint = 256;
    // A run keeps its earlier clusters, whose memory is limited.
    limits_.max_checkpoint_bytes /= std::max<std::size_t>(
        raft::course::ClusterCountAt(script_.script, script_.script.lines.size()), 1);
}

core::Run& StepPlayer::RunAt(std::size_t number) {
    RAFT_CHECK(number > 0);
    if (const auto kept = kept_runs_.find(number); kept != kept_runs_.end()) return *kept->second;
    if (moving_.number == number) return *moving_.run;
    auto run = PlayTo(number, TakeRunBefore(number));
    if (kept_runs_.size() < kKeptRunsMax) return *(kept_runs_[number] = std::move(run));
    moving_ = {number, std::move(run)};
    return *moving_.run;
}

core::Run& StepPlayer::RunAfterSolution(std::size_t number) {
    if (solved_.number == number) return *solved_.run;
    solved_ = {number, RunAt(number).Copy()};
    // The first request begins the solution, and the second ends it.
    solved_.run->lesson().NextPage();
    solved_.run->lesson().NextPage();
    return *solved_.run;
}

void StepPlayer::BeginSection(std::size_t number) {
    // A later pass over the steps from `number` on must not have to begin at the first step.
    static_cast<void>(RunAt(number));
    auto first = kept_runs_.contains(number) ? std::move(kept_runs_[number])
                                             : std::exchange(moving_, {}).run;
    kept_runs_.clear();
    kept_runs_[number] = std::move(first);
}

std::unique_ptr<core::Run> StepPlayer::TakeRunBefore(std::size_t number) {
    // The steps of a summary go back from the end of the script.
    if (!steps_.summary.steps.empty()) return nullptr;
    const auto later = kept_runs_.lower_bound(number);
    const std::size_t kept_number = later == kept_runs_.begin() ? 0 : std::prev(later)->first;
    if (kept_number < moving_.number && moving_.number < number)
        return std::exchange(moving_, {}).run;
    return kept_number > 0 ? kept_runs_.at(kept_number)->Copy() : nullptr;
}

std::unique_ptr<core::Run> StepPlayer::PlayTo(std::size_t number,
                                              std::unique_ptr<core::Run> run) const {
    if (steps_.has_pages) {
        if (run == nullptr) {
            run = std::make_unique<core::Run>(script_, limits_);
            run->GoToPage(1);
        }
        run->ContinueToPage(number);
        return run;
    }
    if (run == nullptr) {
        run = std::make_unique<core::Run>(ScriptUpTo(number), limits_);
    } else {
        run->document().ExtendScript(ScriptUpTo(number));
    }
    run->document().FinishScript();
    return run;
}

core::LoadedScript StepPlayer::ScriptUpTo(std::size_t number) const {
    core::LoadedScript script = script_;
    if (!steps_.bookmarks.empty()) {
        script.script.lines.resize(steps_.bookmarks[number - 1].line);
    } else if (!steps_.summary.steps.empty()) {
        const raft::explain::SummaryStep& told = steps_.summary.steps[number - 1];
        const auto append = [&](const raft::sim::Command& command) {
            script.script.lines.push_back({0, Print(command), command});
        };
        append(raft::sim::GoTo{.kind = raft::sim::GoTo::Kind::kEvent, .event = told.last_event});
        if (told.mark) append(*told.mark);
    }
    return script;
}

}  // namespace app::exports
