// What would help: the fewest acts that lead to a goal, found by trying them on copies.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "raft/sim/events/why_not.h"

namespace raft::sim {

struct SuggestedFix {
    std::vector<Command> actions{};  // All at once; none: waiting is enough.
    Micros after = 0;                // Then the goal is reached this much later.

    // "heal S1 S4; restart S2", or "run 20ms".
    [[nodiscard]] std::string Text() const;
};

// It tries waiting; then each mend that the answer names, alone; then all of them together, and
// leaves out one after the other as long as the goal is still reached. Last it tries what operators
// do without a diagnosis: crash, restart, transfer leadership. A trial that violates a safety
// property is never suggested.
class FixSearch {
  public:
    // REQUIRES: `absence` is the answer about this goal in this cluster.
    FixSearch(const Cluster& cluster, const Goal& goal, const WhyNotResult& absence);

    // Simulates about this many events.
    void Work(EventId events);
    void Finish() { Work(kEventsMax); }

    [[nodiscard]] bool over() const { return phase_ == Phase::kOver; }
    [[nodiscard]] const std::vector<SuggestedFix>& found() const { return found_; }
    // The sentence that stands above what was found.
    [[nodiscard]] LocalizedText Summary() const;

  private:
    enum class Phase : std::uint8_t { kWaiting, kAlone, kTogether, kFewer, kOperator, kOver };
    static constexpr EventId kEventsMax = 20'000'000;  // Of all trials: a second or two.

    void Try(const std::vector<Command>& actions);
    void AfterTrial(bool reached);
    void Keep(SuggestedFix fix);
    // Starts the next trial, in this phase or a later one; false if there is none left.
    bool TryNext(bool reached);

    Cluster start_;
    Goal goal_;
    Micros within_;
    std::vector<Command> repairs_{};
    // How many of them the answer names. The rest are drastic or slow, and tried only if needed.
    std::size_t named_ = 0;
    std::vector<std::vector<Command>> operations_{};  // The trials of kOperator.
    bool slow_disk_ = false;  // Waiting may work, but only once a slow disk has answered.
    Phase phase_ = Phase::kWaiting;
    std::size_t next_ = 0;  // The mend to be tried alone, or the act to be left out.
    EventId spent_ = 0;
    std::vector<SuggestedFix> found_{};

    Cluster trial_;
    GoalWatch watch_;
    std::vector<Command> tried_{};
};

// The whole answer for a terminal. REQUIRES: the search is over.
[[nodiscard]] std::string FormatWhyNotResult(const WhyNotResult& absence, const FixSearch& search,
                                             Language language);

inline constexpr MsgId kWhatHelps = _("What would help?");
inline constexpr MsgId kHelpsAfter = _("works in {time}");

}  // namespace raft::sim
