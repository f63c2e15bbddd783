// Generates the script lines that lead between positions and rebuild a tree of branches.

#include "raft/sim/history/history_script.h"

#include <algorithm>
#include <set>
#include <utility>

#include "raft/base/check.h"
#include "raft/protocol/bugs.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/script/history_commands.h"
#include "raft/sim/script/lesson_commands.h"
#include "raft/sim/script/profiles.h"
#include "raft/sim/script/protocol_commands.h"
#include "raft/sim/script/script.h"
#include "raft/sim/script/setup_commands.h"
#include "raft/sim/script/time_commands.h"

namespace raft::sim {

namespace {

// Returns the script line for `command`. Lesson commands are meaningless outside their lesson, so
// they are reduced to their effect on the cluster; empty if they have none.
std::string LineOf(const Command& command) {
    if (KindOf(command) != CommandKind::kLesson) return Print(command);
    if (const auto* question = command.As<Question>()) return Print(Say{question->text});
    if (const auto* task = command.As<Task>()) return Print(Say{task->text});
    return "";
}

// A script line at a position: an action or a bookmark. At equal positions, bookmarks come first.
struct Point {
    Position position{};
    bool actions = false;
    std::string line{};
    Position after{};
};

bool Earlier(const Point& a, const Point& b) {
    return a.position != b.position ? a.position < b.position : a.actions < b.actions;
}

// Accumulates script lines and tracks the position that they lead to.
class Writer {
  public:
    // Continues from an existing cluster.
    Writer() = default;
    // Starts with the lines that create a cluster like `first`.
    explicit Writer(const Cluster& first);

    void Say(std::string line) { lines_.push_back(std::move(line)); }
    void Move(const Position& to);
    void Do(const Point& point);
    // Sets the position without writing a line, after another command has moved the cursor.
    void Stand(const Position& position) { here_ = position; }
    [[nodiscard]] std::vector<std::string> Take() { return std::move(lines_); }

  private:
    void SayOptions(const ClusterOptions& options);
    void Run(Micros length);
    void Step(StepUnit unit, std::uint64_t count);
    // Writes `count` steps, the last of which may stop in mid-input.
    void StepInto(std::uint64_t count, const Position& to);

    std::vector<std::string> lines_{};
    Position here_{};
};

Writer::Writer(const Cluster& first) {
    const Cluster defaults;
    const bool simple = first.options() == SimpleOptions();
    const bool default_options = simple || first.options() == defaults.options();
    const bool same = first.shape() == defaults.shape() && first.seed() == defaults.seed() &&
                      first.last_event() == defaults.last_event();
    if (default_options && same && !simple) return;
    const std::string cluster = Print(MakeCluster{first.shape(), simple});
    const std::string seed = Print(SetSeed{first.seed()});
    if (default_options && first.seed() != defaults.seed()) Say(seed);
    Say(cluster);
    if (default_options) return;
    SayOptions(first.options());
    Say(seed);  // Setting the seed recreates the nodes with these options.
}

void Writer::SayOptions(const ClusterOptions& options) {
    if (options.like != 0) Say(Print(UseProfile{options.like}));
    const ClusterOptions profile_options = OptionsLike(options.like);
    for (const OptionSpec& row : kOptions) {
        const SetOption value = ValueOf(options, row.id);
        if (!(value == ValueOf(profile_options, row.id))) Say(Print(value));
    }
    for (const Bug bug : options.node.bugs.List())
        Say(Print(SetBug{bug, true, options.OnlyServerWith(bug)}));
}

void Writer::Run(Micros length) {
    for (; length > kMaxDuration; length -= kMaxDuration) Say(Print(RunFor{kMaxDuration}));
    Say(Print(RunFor{length}));
}

void Writer::Step(StepUnit unit, std::uint64_t count) {
    while (count > 0) {
        const std::uint64_t now = std::min<std::uint64_t>(count, kStepsMax);
        Say(Print(StepOnce{unit, static_cast<std::uint32_t>(now)}));
        count -= now;
    }
}

void Writer::StepInto(std::uint64_t count, const Position& to) {
    if (to.quiescent) return Step(StepUnit::kEvent, count);
    Step(StepUnit::kEvent, count - 1);
    Step(StepUnit::kStage, 1 + to.part);
}

void Writer::Move(const Position& to) {
    const Position from = std::exchange(here_, to);
    const std::uint64_t steps = to.steps - from.steps;
    const std::uint64_t stages = to.stages - from.stages;
    const Micros length = to.at - from.at;
    if (length > 0) {
        if (to.here == 0) return Run(length);
        // Run up to just before the target time, then step one event at a time.
        if (length > 1) {
            Run(length - 1);
        } else if (steps > to.here || !from.quiescent) {
            Run(0);
        }
        return StepInto(to.here, to);
    }
    if (from.quiescent) {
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
    here_ = point.after;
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
          left_at_(branches_.size()) {}

    std::vector<std::string> Write();

  private:
    // The argument of a `goto` command.
    using Where = std::string;

    void CollectBookmarks();
    void Plan();
    // Returns a `goto` argument for `cursor`: "end", or a new temporary bookmark.
    Where WordFor(const HistoryCursor& cursor, const std::string& text);
    void Live(BranchId branch);
    void Begin(BranchId branch);
    void GoBack(BranchId branch);
    void SwitchTo(BranchId branch);
    void GoTo(const Where& where);

    const History& history_;
    const std::vector<Branch>& branches_;
    Writer writer_;
    BranchId on_ = 0;
    std::vector<std::vector<Point>> points_;  // Per branch, on its own part.
    std::set<std::string> texts_{};           // Bookmark names in use.
    std::vector<Where> fork_{};               // Per branch.
    // Last visited position; empty if the script ends up there anyway.
    std::vector<Where> last_visited_{};
    std::vector<Position> left_at_;  // Where the script leaves each branch before returning to it.
};

void TreeWriter::CollectBookmarks() {
    for (BranchId id = 0; id < branches_.size(); ++id) {
        if (branches_[id].pruned) continue;
        for (const Bookmark& bookmark : branches_[id].bookmarks) {
            if (!texts_.insert(bookmark.text).second) continue;
            points_[id].push_back(
                {bookmark.position, false, Print(SetBookmark{bookmark.text}), bookmark.position});
        }
    }
}

TreeWriter::Where TreeWriter::WordFor(const HistoryCursor& cursor, const std::string& text) {
    if (cursor.position == branches_[cursor.branch].end) return "end";
    std::string unique = text;
    while (!texts_.insert(unique).second) unique += "*";
    points_[history_.OwnerOf(cursor)].push_back(
        {cursor.position, false, Print(SetBookmark{unique}), cursor.position});
    return PrintText(unique);
}

void TreeWriter::Plan() {
    fork_.resize(branches_.size());
    last_visited_.resize(branches_.size());
    // Number the branches as they will be after loading, without the pruned ones.
    std::vector<std::string> number(branches_.size());
    std::size_t written = 0;
    for (BranchId id = 0; id < branches_.size(); ++id) {
        const Branch& branch = branches_[id];
        if (branch.pruned) continue;
        number[id] = std::to_string(++written);
        left_at_[id] = branch.end;
        if (!branch.parent.has_value()) continue;
        left_at_[*branch.parent] = branch.fork;
        fork_[id] = WordFor({*branch.parent, branch.fork}, "fork " + number[id]);
    }
    for (BranchId id = 0; id < branches_.size(); ++id) {
        const Branch& branch = branches_[id];
        const bool here = id == history_.branch();
        const Position last_visited =
            here ? history_.position() : std::min(branch.visited, branch.end);
        if (branch.pruned || last_visited == left_at_[id]) continue;
        last_visited_[id] = WordFor({id, last_visited}, here ? "here" : "left " + number[id]);
    }
    for (BranchId id = 0; id < branches_.size(); ++id) {
        for (const struct HistoryAction& action : branches_[id].actions) {
            points_[id].push_back({action.position, true, LineOf(action.command), action.after});
        }
        std::stable_sort(points_[id].begin(), points_[id].end(), Earlier);
    }
}

void TreeWriter::SwitchTo(BranchId branch) {
    if (branch == on_) return;
    writer_.Say(Print(SwitchBranch{branches_[branch].name}));
    on_ = branch;
}

void TreeWriter::GoTo(const Where& where) {
    writer_.Say("goto " + where);
    if (where != "end") writer_.Say("unmark " + where);
}

void TreeWriter::Begin(BranchId branch) {
    const Branch& child = branches_[branch];
    SwitchTo(*child.parent);
    GoTo(fork_[branch]);
    writer_.Say(Print(MakeBranch{child.name}));
    on_ = branch;
}

void TreeWriter::Live(BranchId branch) {
    writer_.Stand(branches_[branch].fork);
    for (const Point& point : points_[branch]) writer_.Do(point);
    writer_.Move(branches_[branch].end);
}

void TreeWriter::GoBack(BranchId branch) {
    SwitchTo(branch);
    if (!last_visited_[branch].empty()) GoTo(last_visited_[branch]);
}

std::vector<std::string> TreeWriter::Write() {
    CollectBookmarks();
    Plan();
    const std::string& first = branches_.front().name;
    if (first != "main") writer_.Say(Print(RenameBranch{first}));
    for (BranchId id = 0; id < branches_.size(); ++id) {
        if (branches_[id].pruned) continue;
        if (branches_[id].parent.has_value()) Begin(id);
        Live(id);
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
    for (const BranchId on : history.PathTo(cursor.branch)) {
        const Position end = std::min(history.EndOn(on, cursor.branch), cursor.position);
        for (const struct HistoryAction& action : history.branches()[on].actions) {
            const bool on_path =
                action.position.actions < cursor.position.actions && action.position < end;
            if (!on_path) break;
            actions.push_back(&action);
        }
    }
    RAFT_CHECK(actions.size() == cursor.position.actions);
    return actions;
}

std::vector<std::string> ScriptTo(const History& history, const HistoryCursor& cursor,
                                  const std::vector<Position>& pauses,
                                  const std::optional<Position>& from) {
    const Position first = from.value_or(Position{});
    std::vector<Point> points;
    std::set<std::string> texts;
    for (const struct HistoryAction* action : ActionsTo(history, cursor)) {
        if (action->position.actions < first.actions) continue;
        const std::string line = from ? Print(action->command) : LineOf(action->command);
        points.push_back({action->position, true, line, action->after});
    }
    for (const BranchId on : history.PathTo(cursor.branch)) {
        const Position end = std::min(history.EndOn(on, cursor.branch), cursor.position);
        for (const Bookmark& mark : history.branches()[on].bookmarks) {
            if (mark.position > end || mark.position < first || !texts.insert(mark.text).second)
                continue;
            points.push_back({mark.position, false, Print(SetBookmark{mark.text}), mark.position});
        }
    }
    for (const Position& position : pauses) {
        if (position <= cursor.position)
            points.push_back({position, false, Print(PauseHere{}), position});
    }
    std::stable_sort(points.begin(), points.end(), Earlier);
    Writer writer = from ? Writer() : Writer(Beginning(history));
    writer.Stand(first);
    for (const Point& point : points) writer.Do(point);
    writer.Move(cursor.position);
    return writer.Take();
}

std::vector<std::string> ScriptForTree(const History& history) {
    return TreeWriter(history).Write();
}

}  // namespace raft::sim
