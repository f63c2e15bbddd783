// Generates the script lines that lead between positions and rebuild a tree of branches.

#include "raft/sim/history/history_script.h"

#include <algorithm>
#include <set>
#include <utility>

#include "raft/base/check.h"
#include "raft/protocol/bugs.h"
#include "raft/sim/commands/figure_commands.h"
#include "raft/sim/commands/history_commands.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/commands/time_commands.h"
#include "raft/sim/monitors/decision_checks.h"
#include "raft/sim/script/command_table.h"

namespace raft::sim {

namespace {

// Returns the script line for `command`. Lesson commands are meaningless outside their lesson, so
// they are reduced to their effect on the cluster; empty if they have none.
std::string LineOf(const Command& command) {
    if (KindOf(command) != CommandKind::kLesson || command.Is<NameServer>()) return Print(command);
    if (const auto* question = command.As<Question>()) return Print(Say{question->text});
    if (const auto* task = command.As<Task>()) return Print(Say{task->text});
    return "";
}

// A script line at a position: an action or a bookmark. At equal positions, bookmarks come first.
struct Point {
    Position position{};
    bool is_action = false;
    std::string line{};
    Position position_after{};
};

bool Earlier(const Point& a, const Point& b) {
    return a.position != b.position ? a.position < b.position : a.is_action < b.is_action;
}

// Accumulates script lines and tracks the position that they lead to.
class Writer {
  public:
    // Continues from an existing cluster.
    Writer() = default;
    // Starts with the lines that create a cluster like `initial_cluster`.
    explicit Writer(const Cluster& initial_cluster);

    void Say(std::string line) { lines_.push_back(std::move(line)); }
    void Move(const Position& to);
    void Do(const Point& point);
    // Sets the position without writing a line, after another command has moved the cursor.
    void SetPosition(const Position& position) { position_ = position; }
    [[nodiscard]] std::vector<std::string> Take() { return std::move(lines_); }

  private:
    void Run(Micros duration);
    void Step(StepUnit unit, std::uint64_t count);
    // Writes `count` steps, the last of which may stop in mid-input.
    void StepInto(std::uint64_t count, const Position& to);

    std::vector<std::string> lines_{};
    Position position_{};
};

Writer::Writer(const Cluster& initial_cluster) {
    const Cluster defaults;
    const bool is_extended = initial_cluster.options() == ExtendedOptions();
    const bool default_options = is_extended || initial_cluster.options() == defaults.options();
    const bool is_default_cluster =
        initial_cluster.initial_membership() == defaults.initial_membership() &&
        initial_cluster.seed() == defaults.seed() &&
        initial_cluster.last_event() == defaults.last_event();
    const bool is_checked = ChecksDecisions(initial_cluster.simulation());
    if (default_options && is_default_cluster && !is_extended && !is_checked) return;
    const std::string cluster =
        Print(MakeCluster{initial_cluster.initial_membership(), is_extended, is_checked});
    const std::string seed = Print(SetSeed{initial_cluster.seed()});
    if (default_options && initial_cluster.seed() != defaults.seed()) Say(seed);
    Say(cluster);
    if (default_options) return;
    for (const Command& setting :
         CommandsToReach(initial_cluster.options(), initial_cluster.initial_membership()))
        Say(Print(setting));
    Say(seed);  // Setting the seed recreates the nodes with these options.
}

void Writer::Run(Micros duration) {
    for (; duration > kMaxDuration; duration -= kMaxDuration) Say(Print(RunFor{kMaxDuration}));
    Say(Print(RunFor{duration}));
}

void Writer::Step(StepUnit unit, std::uint64_t count) {
    while (count > 0) {
        const std::uint64_t batch_size = std::min<std::uint64_t>(count, kStepsPerCommandMax);
        Say(Print(StepOnce{unit, static_cast<std::uint32_t>(batch_size)}));
        count -= batch_size;
    }
}

void Writer::StepInto(std::uint64_t count, const Position& to) {
    if (to.is_quiescent) return Step(StepUnit::kEvent, count);
    Step(StepUnit::kEvent, count - 1);
    Step(StepUnit::kStage, 1 + to.stages_since_step);
}

void Writer::Move(const Position& to) {
    const Position from = std::exchange(position_, to);
    const std::uint64_t steps = to.step_count - from.step_count;
    const std::uint64_t stages = to.stage_count - from.stage_count;
    const Micros duration = to.at - from.at;
    if (duration > 0) {
        if (to.steps_at_current_time == 0) return Run(duration);
        // Run up to just before the target time, then step one event at a time.
        if (duration > 1) {
            Run(duration - 1);
        } else if (steps > to.steps_at_current_time || !from.is_quiescent) {
            Run(0);
        }
        return StepInto(to.steps_at_current_time, to);
    }
    if (from.is_quiescent) {
        if (steps > 0) StepInto(steps, to);
        return;
    }
    // In mid-input, the first `step` only finishes the current input.
    if (steps == 0) return Step(StepUnit::kStage, stages);
    Step(StepUnit::kEvent, 1);
    StepInto(steps, to);
}

void Writer::Do(const Point& point) {
    Move(point.position);
    if (!point.line.empty()) Say(point.line);
    position_ = point.position_after;
}

const Cluster& Beginning(const History& history) {
    return *history.branches().front().checkpoints.front().cluster;
}

// Writes the script for a whole tree. Each branch is run to its end. Temporary bookmarks mark the
// fork points and last visited positions until the script has returned to them.
class TreeWriter {
  public:
    explicit TreeWriter(const History& history)
        : history_(history),
          branches_(history.branches()),
          writer_(Beginning(history)),
          points_(branches_.size()),
          left_at_(branches_.size()) {
        for (const Branch& branch : branches_) {
            ends_.push_back(branch.end_position);
            final_positions_.emplace_back(
                std::min(branch.last_visited_position, branch.end_position));
        }
        final_positions_[history.branch()] = history.position();
    }

    // Call before `Write`. See `ScriptToPlayTree`.
    void PrepareForPlayback();
    std::vector<std::string> Write();

  private:
    // The argument of a `goto` command.
    using Where = std::string;

    void CollectBookmarks();
    void Plan();
    // Returns a `goto` argument for `cursor`: "end", or a new temporary bookmark.
    Where WordFor(const HistoryCursor& cursor, const std::string& text);
    void WriteBranch(BranchId branch);
    void Begin(BranchId branch);
    void GoBack(BranchId branch);
    void SwitchTo(BranchId branch);
    void GoTo(const Where& where);

    const History& history_;
    const std::vector<Branch>& branches_;
    Writer writer_;
    BranchId current_branch_ = 0;
    std::vector<std::vector<Point>> points_;  // Per branch, on its own part.
    std::set<std::string> bookmark_names_{};  // Bookmark names in use.
    std::vector<Where> fork_targets_{};       // Per branch.
    // Last visited position; empty if the script ends up there anyway.
    std::vector<Where> last_visited_{};
    std::vector<Position> left_at_;  // Where the script leaves each branch before returning to it.
    std::vector<Position> ends_{};   // How far each branch is written.
    // Where the script finally leaves each branch; nullopt if that does not matter.
    std::vector<std::optional<Position>> final_positions_{};
};

void TreeWriter::PrepareForPlayback() {
    if (history_.IsFutureUndone()) ends_[history_.branch()] = history_.position();
    final_positions_.assign(branches_.size(), std::nullopt);
    final_positions_[history_.branch()] = ends_[history_.branch()];
}

void TreeWriter::CollectBookmarks() {
    for (BranchId id = 0; id < branches_.size(); ++id) {
        if (branches_[id].is_pruned) continue;
        for (const Bookmark& bookmark : branches_[id].bookmarks) {
            if (!bookmark_names_.insert(bookmark.name).second) continue;
            points_[id].push_back(
                {bookmark.position, false, Print(bookmark.command()), bookmark.position});
        }
    }
}

TreeWriter::Where TreeWriter::WordFor(const HistoryCursor& cursor, const std::string& text) {
    if (cursor.position == ends_[cursor.branch]) return "end";
    std::string unique_name = text;
    while (!bookmark_names_.insert(unique_name).second) unique_name += "*";
    points_[history_.OwnerOf(cursor)].push_back(
        {cursor.position, false, Print(SetBookmark{unique_name}), cursor.position});
    return Quote(unique_name);
}

void TreeWriter::Plan() {
    fork_targets_.resize(branches_.size());
    last_visited_.resize(branches_.size());
    // Number the branches as they will be after loading, without the pruned ones.
    std::vector<std::string> branch_numbers(branches_.size());
    std::size_t written_count = 0;
    for (BranchId id = 0; id < branches_.size(); ++id) {
        const Branch& branch = branches_[id];
        if (branch.is_pruned) continue;
        branch_numbers[id] = std::to_string(++written_count);
        left_at_[id] = ends_[id];
        if (!branch.parent.has_value()) continue;
        left_at_[*branch.parent] = branch.fork_position;
        fork_targets_[id] =
            WordFor({*branch.parent, branch.fork_position}, "fork " + branch_numbers[id]);
    }
    for (BranchId id = 0; id < branches_.size(); ++id) {
        const Position position = final_positions_[id].value_or(left_at_[id]);
        if (branches_[id].is_pruned || position == left_at_[id]) continue;
        last_visited_[id] = WordFor(
            {id, position}, id == history_.branch() ? "here" : "left " + branch_numbers[id]);
    }
    for (BranchId id = 0; id < branches_.size(); ++id) {
        for (const struct HistoryAction& action : branches_[id].actions) {
            points_[id].push_back(
                {action.position, true, LineOf(action.command), action.position_after});
        }
        std::stable_sort(points_[id].begin(), points_[id].end(), Earlier);
    }
}

void TreeWriter::SwitchTo(BranchId branch) {
    if (branch == current_branch_) return;
    writer_.Say(Print(SwitchBranch{branches_[branch].name}));
    current_branch_ = branch;
}

void TreeWriter::GoTo(const Where& where) {
    writer_.Say("goto " + where);
    if (where != "end") writer_.Say("unmark " + where);
}

void TreeWriter::Begin(BranchId branch) {
    const Branch& child = branches_[branch];
    SwitchTo(*child.parent);
    GoTo(fork_targets_[branch]);
    writer_.Say(Print(MakeBranch{child.name}));
    current_branch_ = branch;
}

void TreeWriter::WriteBranch(BranchId branch) {
    writer_.SetPosition(branches_[branch].fork_position);
    for (const Point& point : points_[branch]) {
        if (point.position_after <= ends_[branch]) writer_.Do(point);
    }
    writer_.Move(ends_[branch]);
}

void TreeWriter::GoBack(BranchId branch) {
    SwitchTo(branch);
    if (!last_visited_[branch].empty()) GoTo(last_visited_[branch]);
}

std::vector<std::string> TreeWriter::Write() {
    CollectBookmarks();
    Plan();
    const std::string& root_name = branches_.front().name;
    if (root_name != "main") writer_.Say(Print(RenameBranch{root_name}));
    for (BranchId id = 0; id < branches_.size(); ++id) {
        if (branches_[id].is_pruned) continue;
        if (branches_[id].parent.has_value()) Begin(id);
        WriteBranch(id);
    }
    for (BranchId id = 0; id < branches_.size(); ++id) {
        if (id != history_.branch() && !last_visited_[id].empty()) GoBack(id);
    }
    GoBack(history_.branch());
    return writer_.Take();
}

}  // namespace

std::vector<const HistoryAction*> ActionsTo(const History& history, const HistoryCursor& cursor) {
    std::vector<const HistoryAction*> actions;
    for (const BranchId ancestor : history.PathTo(cursor.branch)) {
        const Position end =
            std::min(history.EndPositionOn(ancestor, cursor.branch), cursor.position);
        for (const struct HistoryAction& action : history.branches()[ancestor].actions) {
            const bool on_path = action.position.action_count < cursor.position.action_count &&
                                 action.position < end;
            if (!on_path) break;
            actions.push_back(&action);
        }
    }
    RAFT_CHECK(actions.size() == cursor.position.action_count);
    return actions;
}

std::vector<std::string> ScriptTo(const History& history, const HistoryCursor& cursor,
                                  const std::vector<Position>& pauses,
                                  const std::optional<Position>& from) {
    // A history that begins with a copy of a cluster begins at the time of that.
    const Position start_position = from.value_or(history.branches().front().fork_position);
    std::vector<Point> points;
    std::set<std::string> bookmark_names;
    for (const struct HistoryAction* action : ActionsTo(history, cursor)) {
        if (action->position.action_count < start_position.action_count) continue;
        const std::string line = from ? Print(action->command) : LineOf(action->command);
        points.push_back({action->position, true, line, action->position_after});
    }
    for (const BranchId ancestor : history.PathTo(cursor.branch)) {
        const Position end =
            std::min(history.EndPositionOn(ancestor, cursor.branch), cursor.position);
        for (const Bookmark& bookmark : history.branches()[ancestor].bookmarks) {
            if (bookmark.position > end || bookmark.position < start_position ||
                !bookmark_names.insert(bookmark.name).second)
                continue;
            points.push_back(
                {bookmark.position, false, Print(bookmark.command()), bookmark.position});
        }
    }
    for (const Position& position : pauses) {
        if (position <= cursor.position)
            points.push_back({position, false, Print(PauseHere{}), position});
    }
    std::stable_sort(points.begin(), points.end(), Earlier);
    Writer writer = from ? Writer() : Writer(Beginning(history));
    writer.SetPosition(start_position);
    for (const Point& point : points) writer.Do(point);
    writer.Move(cursor.position);
    return writer.Take();
}

std::vector<std::string> ScriptForTree(const History& history) {
    return TreeWriter(history).Write();
}

std::vector<std::string> ScriptToPlayTree(const History& history) {
    TreeWriter writer(history);
    writer.PrepareForPlayback();
    return writer.Write();
}

std::vector<std::string> WithSetup(const History& history, std::vector<std::string> lines,
                                   const std::vector<std::string>& setup) {
    lines.erase(lines.begin(), lines.begin() + std::ssize(Writer(Beginning(history)).Take()));
    lines.insert(lines.begin(), setup.begin(), setup.end());
    return lines;
}

std::vector<std::string> WithExplicitSetup(const History& history, std::vector<std::string> lines) {
    const Cluster& initial_cluster = Beginning(history);
    const std::vector<std::string> setup = Writer(initial_cluster).Take();
    if (setup.empty())
        lines.insert(lines.begin(), Print(MakeCluster{initial_cluster.initial_membership()}));
    // The seed comes first, because creating the cluster already draws the election timeouts.
    const std::string seed = Print(SetSeed{initial_cluster.seed()});
    if (setup.empty() || setup.front() != seed) lines.insert(lines.begin(), seed);
    return lines;
}

}  // namespace raft::sim
