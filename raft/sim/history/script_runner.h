// Runs a script on a `History`, paced by the caller's clock.
//
// In the window, `run 300ms` lets 300 ms of virtual time play before the next line executes;
// headless callers give the runner unlimited time. The cluster emits the same events however the
// time is sliced.
//
// If the cursor is in the past, the runner replays until it reaches the script's position and
// continues there. A branch forked in the past gets its own copy of the lines that remained there.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <variant>
#include <vector>

#include "raft/sim/commands/wait.h"
#include "raft/sim/history/history.h"
#include "raft/sim/script/script.h"

namespace raft::sim {

struct Task;

// A line that failed, or an `expect` that does not hold.
struct ScriptProblem {
    int line_number = 0;
    LocalizedText message{};  // "line 7: S1 does not lead; it is a follower in term 3".
};

// The size of one slice of an incremental job: a few milliseconds of simulation.
constexpr EventId kEventsPerSlice = 2000;

class ScriptRunner {
  public:
    ScriptRunner() = default;
    // Runs `script` on the root branch. REQUIRES: it is used with a fresh history.
    explicit ScriptRunner(Script script);

    // Why `Advance` returned.
    enum class Stop {
        kReachedLimit,  // The clock reached the limit, and the script needs more time.
        kPauseHere,     // The script asks to pause; the next call continues.
        // The next line jumps in the history, so read the events now. The next call executes only
        // that line.
        kAboutToJump,
        kJumped,    // That jump has happened.
        kNarrated,  // The last line was narration, a question or part of a task.
        kFinished,  // All lines are done; the clock is where the last one left it.
        kProblem,   // See `problem()`. The rest of the script is skipped.
    };

    // Executes lines and advances time, at most to the virtual time `limit`. `stop_at_narration` is
    // for narrating callers: it also stops after each narration line, and before `cluster` replaces
    // a run.
    Stop Advance(History& history, Micros limit, bool stop_at_narration = false);
    // Like `Advance` without a time limit, but returns `kReachedLimit` after about
    // `kEventsPerSlice` events, so that the caller stays responsive. `stop_at_narration` is as for
    // `Advance`.
    Stop RunSlice(History& history, bool stop_at_narration = false);

    // Makes one move: handles one event, executes one line or recorded action, or lets time pass up
    // to one of those two. Returns false if no move is left. If a line gives a reason to stop,
    // `stop` receives it.
    bool StepOne(History& history, Stop* stop = nullptr);
    // The latest time at which the script executes its next line; nullopt if that is unknown.
    [[nodiscard]] std::optional<Micros> NextLineDue(const History& history);
    // The time of the next move; nullopt if there is none.
    [[nodiscard]] std::optional<Micros> NextMoveDue(const History& history);
    // The line or the recorded action that the next move executes, or null.
    [[nodiscard]] const Command* NextCommand(const History& history) const;

    // ---- Interleaving with the user's actions ----

    // The current branch if the cursor is at its script's position; otherwise nullopt.
    [[nodiscard]] std::optional<BranchId> BranchAtScript(const History& history) const;
    // Call after a user action. Gives new branches their script state, and rewinds the script if
    // the action overwrote an undone future. `script_branch` is `BranchAtScript()` from before the
    // action.
    void Follow(const History& history, std::optional<BranchId> script_branch);
    // From now on, skips the lines on `branch` that fail, because the user's actions may have
    // invalidated the script's expectations.
    void IgnoreFailures(BranchId branch);
    // Skips the rest of the script on `branch`.
    void Abandon(BranchId branch);

    // Replaces the script by one that has more lines at its end, as if it had always had them.
    // REQUIRES: only the script has acted on `history`.
    void Extend(const History& history, Script longer);
    // Continues the script at the cursor with the 0-based line `line_index`.
    void Jump(const History& history, std::size_t line_index);

    // ---- Queries ----

    // The 0-based index of the next line on the current branch.
    [[nodiscard]] std::size_t next_line_index(const History& history) const;

    // The positions of the `pause-here` lines on the path to `cursor`.
    [[nodiscard]] std::vector<Position> PausePositions(const History& history,
                                                       const HistoryCursor& cursor) const;
    [[nodiscard]] bool finished(const History& history) const;
    // Whether a `goto` beyond the branch's end is being simulated. That ignores the time limit.
    [[nodiscard]] bool is_seeking(const History& history) const;
    // The virtual time at which the current line ends or times out, if it has one.
    [[nodiscard]] std::optional<Micros> CurrentLineEndTime(const History& history) const;
    // The lines that have not begun yet on the current branch.
    [[nodiscard]] std::span<const Script::Line> RemainingLines(const History& history) const;
    [[nodiscard]] const std::optional<ScriptProblem>& problem() const { return problem_; }
    // Returns and clears the problem, after which time can advance again.
    std::optional<ScriptProblem> TakeProblem();
    // Ends the script with a problem in its next line. REQUIRES: the script has a next line.
    void RefuseNextLine(const History& history, const LocalizedText& sentence);
    // The position of the current branch's script.
    [[nodiscard]] HistoryCursor ScriptCursor(const History& history) const;

  private:
    struct Seek {
        Micros target_time = 0;
    };
    // What the current line waits for: nothing, a time, a condition or steps, or a seek.
    using LineWait = std::variant<std::monostate, Micros, Wait, Seek>;

    // The execution state of a script.
    struct State {
        std::shared_ptr<const Script> script{};
        std::size_t next_line_index = 0;  // Index of the line after the current one.
        LineWait wait{};
        bool jump_announced = false;  // `kAboutToJump` has been returned for the next line.
        bool ignore_failures = false;

        [[nodiscard]] bool idle() const { return std::holds_alternative<std::monostate>(wait); }
        [[nodiscard]] bool has_line() const {
            return script != nullptr && next_line_index < script->lines.size();
        }
        [[nodiscard]] const Script::Line& current_line() const {
            return script->lines[next_line_index - 1];
        }
    };
    // The script's state just after a line began, from which forks resume.
    struct SavedState {
        Position position{};
        State state{};
    };
    struct BranchScriptState {
        State state{};
        std::optional<Position> position{};  // The script's position; nullopt at the branch's end.
        std::vector<SavedState> saved_states{};  // Sorted by position.
        std::vector<Position> pause_positions{};
        // The last value of `Branch::overwrite_count` that was handled.
        std::uint32_t seen_overwrite_count = 0;
    };

    [[nodiscard]] BranchScriptState& CurrentBranchState(const History& history) {
        return branch_states_[history.branch()];
    }
    [[nodiscard]] bool IsAtScript(const History& history) const;
    [[nodiscard]] Position PositionOf(const History& history, BranchId branch) const;
    // The script's state at an earlier position of `branch`.
    [[nodiscard]] State StateAt(BranchId branch, const Position& position) const;
    // Sets the script's position to the cursor.
    void MoveScriptToCursor(const History& history);
    void SaveState(const History& history);  // Only at the end of the branch.

    // Replays towards the script's position, if that lies ahead of the cursor.
    void ReplayToScript(History& history, Micros limit);
    bool StepTowardsScript(History& history);
    // The script's position if it is unfinished and lies ahead of the cursor; otherwise nullopt.
    [[nodiscard]] std::optional<Position> ScriptPositionAhead(const History& history) const;

    // The two parts of `Advance`. They return nullopt if the script can go on.
    std::optional<Stop> BeginNextLine(History& history, bool stop_at_narration);
    std::optional<Stop> ContinueLine(History& history, Micros limit);
    // Makes one move for a line that waits.
    std::optional<Stop> StepInLine(History& history);
    // Ends the current line if its condition holds or its steps are done. Returns whether it has.
    bool EndLineIfDone(const History& history);

    // Returns true when the line is done or has failed (see `problem_`), false if `limit` came
    // first.
    bool WaitForLine(History& history, Micros limit);
    // Calls `Wait::Advance` for the current line. Returns false if that has failed.
    bool AdvanceWait(History& history, Micros limit);
    void Begin(History& history, const Script::Line& line);
    // Executes a line that does not wait, following it if it changes the branch.
    void DoLine(History& history, const Script::Line& line);
    // If the current line is the `done` of a task, returns that task; otherwise null.
    static const Task* TaskThatEnds(const State& state);
    // The virtual time at which the current `run` line ends or times out.
    static std::optional<Micros> Deadline(const State& state);
    // Sets `problem_` and abandons the script, unless failures are ignored and history is not full.
    void Fail(const History& history, const Script::Line& line, const LocalizedText& sentence);

    // Indexed by branch; branches beyond its size have no script.
    std::vector<BranchScriptState> branch_states_{};
    std::optional<ScriptProblem> problem_{};
    // The `History::command_work` of the script's earlier clusters, and the work of creating them.
    std::uint64_t earlier_clusters_work_ = 0;
};

// An event limit for checks that the user waits for.
constexpr EventId kQuickCheckEvents = 50'000;

// Runs `script` to its end or, if `events_max` is nonzero, for about that many events. Returns the
// line that failed, if any.
[[nodiscard]] std::optional<ScriptProblem> CheckScript(const Script& script,
                                                       EventId events_max = 0);
// Runs every scene that a choice leads to, starting from the state at its question or from the
// scene's own `cluster` line. Returns the first line that failed, if any.
[[nodiscard]] std::optional<ScriptProblem> CheckScenes(const Script& script,
                                                       EventId events_max = 0);

}  // namespace raft::sim
