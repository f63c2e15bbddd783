// Writes runs as scripts, and finds the stops of their summaries.

#include "app/core/runs/run_text.h"

#include <algorithm>
#include <map>
#include <utility>
#include <variant>

#include "raft/base/text.h"
#include "raft/explain/facts/fact_log.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/figure_commands.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/commands/message_commands.h"
#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/history/history_script.h"
#include "raft/sim/types/print.h"

namespace app::core {

raft::sim::HistoryCursor EndOfRun(const raft::sim::History& history) {
    if (history.IsFutureUndone()) return history.cursor();
    return {history.branch(), history.branches()[history.branch()].end_position};
}

namespace {

struct ActionSentence {
    raft::LocalizedText text{};
    // A step of the summary that ends with this action tells it too, as it does any fault.
    bool is_told_by_step = false;
};

// A step tells the crashes, restarts or snapshots of one instant together, at the last of them.
bool AreToldTogether(const raft::explain::Fact& action, const raft::explain::Fact& next) {
    namespace facts = raft::explain::facts;
    if (action.at != next.at || action.event == next.event ||
        action.body.index() != next.body.index())
        return false;
    if (!action.Is<facts::Acted>()) return action.Is<facts::Crashed, facts::Restarted>();
    return action.As<facts::Acted>()->command.Is<raft::sim::TakeSnapshot>() &&
           next.As<facts::Acted>()->command.Is<raft::sim::TakeSnapshot>();
}

// Returns a sentence for each action among the events (`after_event`, `last_event`], by its event.
// Running the simulator by hand, such as delivering a message, does not count.
std::map<raft::sim::EventId, ActionSentence> ActionSentences(raft::sim::History& history,
                                                             raft::sim::EventId after_event,
                                                             raft::sim::EventId last_event) {
    namespace explain = raft::explain;
    namespace sim = raft::sim;
    constexpr sim::EventId kSliceEvents = 50'000;
    std::map<sim::EventId, ActionSentence> sentences;
    explain::FactLog log;
    for (sim::EventId seen = after_event; seen < last_event; seen += kSliceEvents) {
        const sim::EventId last = std::min(seen + kSliceEvents, last_event);
        for (const sim::Event& event : history.Events(history.branch(), seen + 1, last)) {
            log.Add(event);
            // These are no milestones, but they explain what follows. At time 0, they only stage
            // the run, such as by choosing its first leader.
            const auto* const done = std::get_if<sim::CommandEvent>(&event.body);
            if (done != nullptr && event.at > 0 &&
                done->command.Is<sim::FireTimeout, sim::SendHeartbeats, sim::Hold, sim::Release>())
                sentences[event.id] = {raft::explain::DescribeAction(done->command).text,
                                       done->command.Is<sim::FireTimeout>()};
        }
    }
    const explain::Fact* previous = nullptr;
    for (const explain::Fact& fact : log.milestones()) {
        if (!fact.is_action()) continue;
        const bool is_write = fact.Is<explain::facts::Requested>() && !fact.entries.empty();
        sentences[fact.event] = {raft::explain::DescribeFact(fact).sentence,
                                 !is_write && !fact.Is(explain::facts::Acted::Kind::kSetting)};
        // The picture shows the sides.
        if (const auto* const action = fact.As<explain::facts::Acted>();
            action != nullptr && action->command.Is<sim::Partition>())
            sentences[fact.event].text = _("The network was partitioned.");
        if (previous != nullptr && AreToldTogether(*previous, fact)) {
            raft::LocalizedText& text = sentences[fact.event].text;
            text = sim::JoinSentences(sentences[previous->event].text, text);
            sentences.erase(previous->event);
        }
        previous = &fact;
    }
    return sentences;
}

}  // namespace

std::vector<SummaryStop> SummaryStopsOf(raft::sim::History& history, raft::sim::EventId after_event,
                                        raft::sim::EventId last_event) {
    constexpr int kActionsPerStopMax = 3;
    if (last_event <= after_event) return {};
    std::map<raft::sim::Position, SummaryStop> by_position;
    const auto stop_after = [&](raft::sim::EventId event) -> SummaryStop& {
        const raft::sim::Position position =
            history.CursorOf(history.branch(), event).value_or(history.cursor()).position;
        return by_position.try_emplace(position, SummaryStop{position}).first->second;
    };
    const auto sentences = ActionSentences(history, after_event, last_event);
    std::vector<raft::sim::EventId> actions;
    actions.reserve(sentences.size());
    for (const auto& [event, sentence] : sentences) actions.push_back(event);
    for (const raft::explain::SummaryStep& step :
         raft::explain::Summarize(history, after_event, last_event, actions).steps)
        stop_after(step.last_event).step = step;
    for (const auto& [event, sentence] : sentences) {
        SummaryStop& stop = stop_after(event);
        stop.is_action = stop.is_action || stop.step.text.empty();
        if (!stop.is_action && sentence.is_told_by_step) continue;
        stop.step.last_event = std::max(stop.step.last_event, event);
        stop.step.text = raft::sim::JoinSentences(stop.step.text, sentence.text);
    }
    std::vector<SummaryStop> stops;
    int action_count = 0;  // Of the last of `stops`.
    for (auto& [position, stop] : by_position) {
        if (stop.is_action && action_count > 0 && action_count < kActionsPerStopMax &&
            stops.back().position.at == position.at) {
            stop.step.text = raft::sim::JoinSentences(stops.back().step.text, stop.step.text);
            stops.pop_back();
            action_count += 1;
        } else {
            action_count = stop.is_action ? 1 : 0;
        }
        stops.push_back(std::move(stop));
    }
    return stops;
}

// Returns the position after the commands of time 0, but at most `limit`.
static raft::sim::Position EndOfSetup(const raft::sim::History& history,
                                      const raft::sim::Position& limit) {
    raft::sim::Position end{};
    for (const auto& action : history.branches().front().actions) {
        if (action.position_after.at > 0 || action.position_after.step_count > 0 ||
            action.position_after > limit)
            break;
        end = action.position_after;
    }
    return end;
}

std::string ReplayScriptText(const Document& run, const std::string& title) {
    const raft::sim::History& history = run.history();
    const raft::sim::HistoryCursor cursor = history.cursor();
    const raft::sim::Position beginning = EndOfSetup(history, cursor.position);
    std::vector<raft::sim::Position> pauses = run.runner().PausePositions(history, cursor);
    std::erase(pauses, beginning);
    pauses.push_back(beginning);
    std::string text = "# title: " + title + "\n";
    for (const std::string& line : raft::sim::ScriptTo(history, cursor, pauses))
        text += line + "\n";
    return text;
}

std::string SavedRunText(const Run& run, SavedPosition position) {
    // Autosave calls this twice a second, so the run is copied only if necessary.
    std::unique_ptr<Run> copy;
    if (run.document().undo_stack().NextUndone(run.history())) {
        copy = run.Copy();
        copy->lesson().DiscardUndoneFuture();
    }
    const Document& document = (copy ? *copy : run).document();
    std::string text = std::string(raft::sim::kFormatLine) + "\n";
    text.append(raft::course::kOpensCompleteLine).append("\n");
    if (const auto& challenge = run.script().challenge; challenge && !challenge->link.empty())
        text += "# " + std::string(raft::course::kAttemptField) + " " + challenge->link + "\n";
    if (run.script().use_student_names) text.append("# names: class\n");
    for (const std::string& line : document.Standalone(
             position == SavedPosition::kCursor ? ScriptForTree(document.history())
                                                : ScriptToPlayTree(document.history()))) {
        if (!line.starts_with("say ")) text.append(line).append("\n");
    }
    return MarkAsSavedRun(text);
}

std::uint64_t SavedActionCount(const raft::sim::History& history) {
    const auto is_saved = [](const raft::sim::HistoryAction* action) {
        const raft::sim::Command& command = action->command;
        if (KindOf(command) == raft::sim::CommandKind::kLesson)
            return command.Is<raft::sim::NameServer>();
        return !command.Is<raft::sim::Say>();
    };
    return static_cast<std::uint64_t>(
        std::ranges::count_if(ActionsTo(history, history.cursor()), is_saved));
}

raft::LocalizedText DescribeLastActions(const raft::sim::History& history) {
    constexpr int kActionsMax = 2;
    const auto actions = ActionsTo(history, EndOfRun(history));
    raft::LocalizedText text;
    int count = 0;
    for (auto action = actions.rbegin(); action != actions.rend() && count < kActionsMax;
         ++action) {
        const raft::sim::Command& command = (*action)->command;
        // A side run begins by releasing the timers.
        if (KindOf(command) != raft::sim::CommandKind::kAction ||
            command.Is<raft::sim::HoldTimers, raft::sim::ReleaseTimers>())
            continue;
        text = raft::sim::JoinSentences(raft::explain::DescribeAction(command).text, text);
        count += 1;
    }
    return text;
}

}  // namespace app::core
