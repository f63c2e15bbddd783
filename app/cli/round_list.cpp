// Steps through a script, and formats the caption of each round.

#include "app/cli/round_list.h"

#include <cstddef>
#include <utility>

#include "app/core/runs/event_feed.h"
#include "app/os/result.h"
#include "app/os/terminal.h"
#include "raft/explain/captions/state_caption.h"
#include "raft/explain/events/translator.h"
#include "raft/sim/history/stepping.h"
#include "raft/sim/script/server_names.h"

namespace app::cli {

namespace {

// Formats consecutive rounds.
class RoundWriter {
  public:
    explicit RoundWriter(raft::Language language) : language_(language) {}

    // Returns the lines for the latest round of `history`; none if it repeats an idle one.
    std::string Add(raft::sim::History& history, core::EventFeed& feed) {
        const raft::sim::Cluster& cluster = history.cluster();
        const raft::explain::StepCaption step =
            feed.DescribeStep(history, raft::sim::StepSize::kRound);
        raft::LocalizedText large_line = raft::explain::ScriptTextOfStep(
            cluster, [&](raft::sim::EventId id) { return feed.Find(history, id); });
        const bool is_idle = step.is_idle && large_line.empty();
        if (large_line.empty()) large_line = step.sentence;
        if (large_line.empty()) large_line = raft::explain::DescribeState(cluster);
        round_count_ += 1;
        if (is_idle && large_line == idle_line_) {
            repeat_count_ += 1;
            return {};
        }
        std::string text = EndRepeats();
        if (is_idle) idle_line_ = large_line;
        text += std::to_string(round_count_) + ". " + raft::explain::TimeText(history.now());
        if (const auto elapsed = step.ElapsedText(); !elapsed.empty())
            text += " (" + elapsed.In(language_) + ")";
        for (const raft::LocalizedText& line : {large_line, step.details}) {
            if (!line.empty())
                text +=
                    "\n    " + raft::explain::WithOwnNames(line.In(language_), cluster, language_);
        }
        return text + "\n";
    }

    // Returns the line that stands for the rounds that `Add` has left out, if there are any.
    std::string EndRepeats() {
        idle_line_ = {};
        if (repeat_count_ == 0) return {};
        return raft::FormatText(_("--- further idle rounds like this one: {n}\n"),
                                {{"n", std::exchange(repeat_count_, 0)}})
            .In(language_);
    }

    [[nodiscard]] std::size_t round_count() const { return round_count_; }

  private:
    raft::Language language_;
    std::size_t round_count_ = 0;
    raft::LocalizedText idle_line_{};  // The large line of the latest round, if that was idle.
    std::size_t repeat_count_ = 0;
};

}  // namespace

std::string JumpSeparator(const raft::sim::History& history, raft::Language language) {
    return raft::explain::Translator(language).Say(
        _("--- back at {time}, on {branch}\n"),
        {{"time", raft::explain::TimeText(history.now())},
         {"branch", history.branches()[history.branch()].name}});
}

void ListRounds(raft::sim::History& history, raft::sim::ScriptRunner& runner,
                raft::Language language, const std::function<void(std::string_view)>& emit) {
    constexpr std::size_t kRoundsMax = 10'000;
    core::EventFeed feed;
    raft::explain::Notice notice;
    RoundWriter writer(language);
    while (!runner.finished(history) && writer.round_count() < kRoundsMax && FlushStdout()) {
        const raft::sim::ForwardStep step(history, raft::sim::StepSize::kRound);
        const auto restart_count = history.restart_count();
        do {
            runner.StepOne(history);
            feed.Sync(history, notice);
        } while (
            !runner.finished(history) &&
            (runner.is_seeking(history) || !step.IsComplete(history, runner.NextCommand(history))));
        if (step.HasJumped(history)) emit(writer.EndRepeats());
        const bool is_new_cluster = history.restart_count() != restart_count;
        if (is_new_cluster && writer.round_count() > 0) emit(_("--- new cluster\n").In(language));
        if (step.HasJumped(history) && !is_new_cluster) {
            emit(JumpSeparator(history, language));
        } else if (step.HasInput(history)) {
            emit(writer.Add(history, feed));
        }
    }
    emit(writer.EndRepeats());
    if (runner.finished(history)) return;
    emit(raft::FormatText(_("--- only the first {n} rounds are listed\n"), {{"n", kRoundsMax}})
             .In(language));
    // The exit status depends on the rest of the script.
    while (!runner.finished(history) && FlushStdout()) {
        runner.RunSlice(history);
        history.ClearEvents();
    }
}

}  // namespace app::cli
