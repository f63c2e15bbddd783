// Playback: converts real time to virtual time, at a fixed speed or at one that follows the rounds.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "raft/base/i18n.h"
#include "raft/explain/captions/step_caption.h"
#include "raft/explain/events/event_rank.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/history/history.h"
#include "raft/sim/history/stepping.h"
#include "raft/sim/types/time.h"

namespace raft::explain {

// Virtual microseconds per real millisecond: 1000 is real time, and 1 is 1/1000 of it.
using Speed = std::int64_t;

constexpr Speed kSpeedMin = 1;
constexpr Speed kSpeedMax = 10'000;
constexpr Speed kSpeedDefault = 50;  // 1/20: a typical message takes 0.2 s of real time.

// Rounds to the nearest `Speed` in [`kSpeedMin`, `kSpeedMax`]. NaN gives `kSpeedDefault`.
[[nodiscard]] Speed SpeedFrom(double virtual_seconds_per_second);
// Returns the speed in virtual seconds per real second.
[[nodiscard]] double ToDouble(Speed speed);
// Formats a speed as "1/20×", "1×" or "2.5×".
[[nodiscard]] std::string SpeedText(Speed speed);

// The play/pause state and speed. The speed is always in [`kSpeedMin`, `kSpeedMax`].
class Playback {
  public:
    [[nodiscard]] bool playing() const { return playing_; }
    void Play() { playing_ = true; }
    // Also discards the accumulated fraction of a virtual microsecond.
    void Pause();

    [[nodiscard]] Speed speed() const { return speed_; }
    // Clamps `speed` to the valid range. Keeps the accumulated fraction of a virtual microsecond.
    void SetSpeed(Speed speed);

    // Returns the virtual time that passes in `real_time` microseconds, carrying the remainder over
    // to the next call. Returns 0 while paused. REQUIRES: `real_time` >= 0.
    [[nodiscard]] Micros Take(Micros real_time);

  private:
    bool playing_ = false;
    Speed speed_ = kSpeedDefault;
    std::int64_t remainder_ = 0;  // Thousandths of a virtual microsecond, in [0, 1000).
};

// ---- Automatic speed ----

// The real time needed to read `text`.
[[nodiscard]] Micros ReadingTime(const LocalizedText& text);

// The real time needed to read both lines of a step's caption; shorter, because the picture helps.
[[nodiscard]] Micros ReadingTime(const StepCaption& step);

// Returns the caption of the latest round.
using DescribeRound = std::function<StepCaption()>;

// Returns the caption that Play shows for the latest round of `cluster`, or nullopt if that round
// is idle or only serves generated load.
[[nodiscard]] std::optional<StepCaption> RoundToTell(const Cluster& cluster,
                                                     const FindEvent& find_event,
                                                     const DescribeRound& describe);

// The speed at which `Pacer` shows messages that matter. Use it to time animations: unlike the
// momentary speed, it does not vary while they run.
[[nodiscard]] Speed TypicalAutoSpeed(const Cluster& cluster);

// Decides how quickly virtual time passes. It plays the rounds of Step: after each one that changes
// something, the next input waits until the caption has been read, and then the next round is
// animated. Idle rounds and load pass quickly. It never changes the history, and its schedule does
// not depend on how real time is divided into frames.
//
// For each frame, call `BeginFrame`, and then carry out the results of `Next` until there is none.
class Pacer {
  public:
    // What is being played.
    struct Source {
        const History& history;
        FindEvent find_event{};
        DescribeRound describe{};
        // While a caption is read, the clock creeps up to the next input instead of standing still.
        bool drifts = false;
    };
    // The script line or simulator event that comes next; see `ScriptRunner::NextMoveDue` and
    // `ScriptRunner::NextCommand`.
    struct NextMove {
        std::optional<Micros> due{};
        const Command* command = nullptr;
    };
    // Run to the time `run_until` if that lies ahead; no move is due by then. Then, if
    // `should_step` is set, make one move.
    struct Stride {
        Micros run_until = 0;
        bool should_step = false;
    };

    // Adds `real_time` microseconds to spend. REQUIRES: `real_time` >= 0.
    void BeginFrame(Micros real_time);
    // Returns nullopt when the frame's time is spent, or at a new caption, so that each is drawn at
    // least once.
    [[nodiscard]] std::optional<Stride> Next(const Source& source, const NextMove& move);
    // Call while playback is paused. It then resumes at once, because the caption has been read.
    void OnPaused();

    // The caption of the latest step, or null if the caption of the current state is to be shown.
    [[nodiscard]] const StepCaption* caption() const { return caption_ ? &*caption_ : nullptr; }

  private:
    // A span of virtual time without moves, which passes at a constant speed.
    struct ConstantSpeedSpan {
        Micros start_time = 0;
        Micros end_time = 0;
        Micros real_duration = 0;  // How long it takes.
        Micros real_elapsed = 0;   // How much of `real_duration` has passed.
        // The state that it was planned for. A command or a step by the user invalidates it.
        Micros reached_time = 0;
        std::optional<Micros> move_due{};
    };

    // Real time that must pass before the clock reaches `end_time`.
    struct Delay {
        Micros real_left = 0;
        Micros end_time = 0;
    };

    // Returns whether a round has ended since the last call.
    bool TakeEndOfRound(const History& history, const Command* next_command);
    // Sets the caption and the pause for the round that has ended. Returns whether the text is new.
    bool TellRound(const Source& source);
    // Counts the latest round under `pattern` (see `StepCaption`), and returns how many such rounds
    // preceded it in the current burst of activity. `rank` is the rank of the caption's event.
    int CountRepeats(const Cluster& cluster, std::size_t pattern, int rank);
    // Takes at most `real_time` from the budget, and returns how much it took.
    Micros Spend(Micros real_time);
    [[nodiscard]] ConstantSpeedSpan Plan(const Cluster& cluster,
                                         std::optional<Micros> move_due) const;

    Micros real_time_budget_ = 0;  // Real time that has not been spent yet.
    std::optional<ConstantSpeedSpan> current_span_{};
    std::optional<ForwardStep> round_{};  // The one that is being played.
    bool was_paused_ = false;

    std::optional<StepCaption> caption_{};
    Micros real_caption_left_ = 0;  // Under load, until the state's caption may replace `caption_`.
    Delay reading_{};               // Ends before the next input.
    Delay animation_{};             // Ends with the next round, and includes `reading_`.

    std::map<std::size_t, int> repeat_counts_{};  // By pattern.
    std::set<std::string> told_details_{};        // Of the counted rounds, in English.
    Micros last_counted_time_ = 0;                // The time of the latest counted round.
};

// ---- Speed presets, in virtual seconds per real second ----

inline constexpr std::array<double, 5> kSpeedPresets{0.01, 0.05, 0.2, 1, 5};

// Return the next preset above or below `speed`, or `speed` itself if there is none.
[[nodiscard]] double Faster(double speed);
[[nodiscard]] double Slower(double speed);

}  // namespace raft::explain
