// The navigation side of `History`: executing commands, seeking, and deterministic replay.

#include "raft/sim/history/history.h"

#include <algorithm>
#include <limits>

#include "raft/base/check.h"
#include "raft/sim/cluster/memory.h"
#include "raft/sim/commands/history_commands.h"
#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/commands/time_commands.h"
#include "raft/sim/commands/trace_commands.h"
#include "raft/sim/commands/wait.h"
#include "raft/sim/history/history_queries.h"
#include "raft/sim/monitors/conditions.h"
#include "raft/sim/script/command_table.h"

namespace raft::sim {

// ---- Executing a command ----

template <class One, class... Others>
Status History::DoOneOf(const Command& command) {
    if (const auto* const typed_command = command.As<One>()) return DoOne(*typed_command);
    if constexpr (sizeof...(Others) > 0) return DoOneOf<Others...>(command);
    RAFT_CHECK(false);
}

Status History::Do(const Command& command) {
    if (command.unresolved() != nullptr) {
        Command named = command;
        RAFT_RETURN_IF_ERROR(NameLeader(cluster().simulation(), named));
        return Do(named);
    }
    switch (KindOf(command)) {
        case CommandKind::kAction:
        case CommandKind::kSilentAction:
        case CommandKind::kLesson:
            RAFT_RETURN_IF_ERROR(CheckRoomForAction());
            return Perform(command);
        case CommandKind::kQuestion:
            return current_.cluster.Do(command);
        case CommandKind::kTime:
            return DoAtOnce(Begin(command));
        case CommandKind::kHistory:
            return DoOneOf<GoBack, GoTo, MakeBranch, SwitchBranch, RenameBranch, PruneBranch,
                           SetBookmark, RemoveBookmark, Undo, Redo>(command);
        case CommandKind::kNewCluster: {
            const EventId last_event = current_.cluster.last_event();
            RAFT_RETURN_IF_ERROR(current_.cluster.Do(command));
            Restart(last_event);
            return Status::Ok();
        }
    }
    return Status::Ok();
}

// ---- Commands that move the cursor ----

namespace {

// The equivalent of `IsStep` for an event digest.
bool Counts(const EventDigest& digest, StepUnit unit) {
    const DigestKind kind = digest.kind;
    switch (unit) {
        case StepUnit::kMessage:
            return kind == DigestKind::kDelivered;
        case StepUnit::kRole:
            return kind == DigestKind::kRole;
        case StepUnit::kCommit:
            return kind == DigestKind::kCommit;
        case StepUnit::kTerm:
            return kind == DigestKind::kTerm ||
                   (kind == DigestKind::kRole && digest.peer_number != 0);
        case StepUnit::kViolation:
            return kind == DigestKind::kViolation || kind == DigestKind::kStall;
        default:
            return false;
    }
}

// Whether `block` may have an event that `Counts`. It need not have its digests.
bool MayCount(const EventIndex::Block& block, StepUnit unit) {
    for (std::size_t kind = 0; kind < block.kinds.size(); ++kind) {
        const EventDigest digest{.kind = static_cast<DigestKind>(kind), .peer_number = 1};
        if (block.kinds[kind] && Counts(digest, unit)) return true;
    }
    return false;
}

// Whether `command` belongs to the initial state if nothing has happened before it.
bool SetsUp(const Command& command) {
    if (EffectOf(command) == CommandEffect::kFigureStyle) return true;
    if (IsPreparation(command, 0) || command.Is<SetBug>()) return true;
    return CommandSpecOf(command).category == CommandCategory::kSetUp || command.Is<BeginTrace>();
}

// Greater than every event id.
constexpr EventId kNoEventLimit = std::numeric_limits<EventId>::max();

MsgId NoneBefore(StepUnit unit) {
    switch (unit) {
        case StepUnit::kEvent:
        case StepUnit::kStage:
            return _("this is the start of the run");
        case StepUnit::kMessage:
            return _("no message arrived before this point");
        case StepUnit::kRole:
            return _("no role changed before this point");
        case StepUnit::kCommit:
            return _("no entry was committed before this point");
        case StepUnit::kTerm:
            return _("no new term began before this point");
        case StepUnit::kViolation:
            return _("there is no violation before this point");
        case StepUnit::kBookmark:
            return _("there is no bookmark before this point");
    }
    RAFT_CHECK(false);
}

}  // namespace

// ---- Advancing time ----

void History::RunUntil(Micros t) {
    // Replay in slices, so that the memory limit is checked in time.
    constexpr Micros kSliceLength = 100 * kMillisecond;
    if (t < now()) return;
    while (!at_end()) {
        if (!CheckMemoryBudget(false)) return;
        const Micros until = std::min(t, now() + kSliceLength);
        const EventId previous_event = current_.cluster.last_event();
        // Any number of actions can lie in one slice.
        if (const HistoryAction* action = NextAction(current_);
            action && action->position.at <= until) {
            ReplayAction(current_, *action);
            total_work_ += current_.cluster.last_event() - previous_event;
            continue;
        }
        ReplayUntil(current_, until);
        total_work_ += current_.cluster.last_event() - previous_event;
        // Replayed entries share storage with the checkpoints.
        const auto& owner_checkpoints = branches_[OwnerOf(cursor())].checkpoints;
        if (!owner_checkpoints.empty())
            current_.cluster.ShareLogsWith(*owner_checkpoints.back().cluster);
        if (now() == t) break;
    }
    if (at_end()) SimulateUntil(t);
}

bool History::StepEvent() {
    if (!at_end() && !CheckMemoryBudget(false)) return false;
    const EventId previous_event = current_.cluster.last_event();
    const bool replayed = !at_end() && ReplayOneMove(current_);
    total_work_ += current_.cluster.last_event() - previous_event;
    return replayed || SimulateStep(StepUnit::kEvent);
}

bool History::StepStage() {
    if (!at_end() && !CheckMemoryBudget(false)) return false;
    if (!at_end() && ReplayOneStage(current_)) return true;
    return SimulateStep(StepUnit::kStage);
}

std::optional<Micros> History::NextDue() const {
    const auto due = current_.cluster.NextDue();
    const HistoryAction* const action = at_end() ? nullptr : NextAction(current_);
    if (action == nullptr || (due.has_value() && *due < action->position.at)) return due;
    return action->position.at;
}

bool History::RunTowards(Micros t, EventId last_event) {
    // Short enough that little happens in one slice, even under the heaviest load.
    constexpr Micros kSliceLength = 100;
    for (;;) {
        const Micros next = std::max(NextDue().value_or(t), now() + kSliceLength);
        RunUntil(last_event == kNoEventLimit ? t : std::min(t, next));
        const bool hit_limit = !failure_.ok() && failed_command_id_ == 0;
        if (now() >= t || hit_limit) return true;
        if (current_.cluster.last_event() >= last_event) return false;
    }
}

// ---- Commands that advance time ----

bool TakesTime(const Command& command) {
    const auto* const go_to = command.As<GoTo>();
    return KindOf(command) == CommandKind::kTime ||
           (go_to != nullptr && go_to->kind == GoTo::Kind::kTime);
}

History::IncrementalRun History::Begin(const Command& command) {
    failure_ = Status::Ok();
    const auto finish = [](Status status) {
        return IncrementalRun{.advance = [status = std::move(status)](History& history, EventId) {
            return history.FinishWith(status);
        }};
    };
    if (Status status = cluster().simulation().CheckPermitted(command); !status.ok())
        return finish(status);
    if (command.unresolved() != nullptr) {
        Command named = command;
        const Status status = NameLeader(cluster().simulation(), named);
        return status.ok() ? Begin(named) : finish(status);
    }
    if (const auto* run = command.As<RunFor>()) {
        return run->duration > kMaxDuration ? finish(DurationTooLong())
                                            : BeginRunToTime(now() + run->duration);
    }
    if (command.Is<RunUntilHolds, StepOnce>()) {
        const Status status = Wait::Check(command, cluster().simulation());
        if (!status.ok()) return finish(status);
        return Wait::IsNeededFor(command) ? BeginWait(command)
                                          : finish(StepToBookmark(command.As<StepOnce>()->count));
    }
    const Position end = branches_[current_.branch].end_position;
    const Micros at = command.As<GoTo>()->at;
    if (at > end.at + kMaxDuration) return finish(DurationTooLong());
    if (at <= end.at) {
        SeekToTime(at);
        return finish(Status::Ok());
    }
    if (cluster().is_draw_only()) return finish(Refused(kDrawingCannotRun));
    IncrementalRun incremental = BeginRunToTime(at);
    Go({current_.branch, end});
    return incremental;
}

Status History::DoAtOnce(const IncrementalRun& incremental) {
    while (!incremental.advance(*this, kNoEventLimit)) continue;
    return TakeFailure();
}

void History::CancelRun(const IncrementalRun& incremental) {
    if (incremental.rollback_mark != nullptr) RollBackTo(*incremental.rollback_mark);
    failure_ = Status::Ok();
}

bool History::FinishWith(Status status) {
    failure_ = std::move(status);
    return true;
}

History::IncrementalRun History::BeginRunToTime(Micros t) {
    const auto rollback_mark = std::make_shared<const Mark>(SaveState());
    return {rollback_mark, [rollback_mark, t](History& history, EventId last_event) {
                return history.RunTowards(t, last_event) &&
                       history.FinishWith(history.RollBackOnFailure(*rollback_mark));
            }};
}

History::IncrementalRun History::BeginWait(const Command& command) {
    const auto rollback_mark = std::make_shared<const Mark>(SaveState());
    const auto advance = [rollback_mark, wait = Wait(command, cluster().simulation())](
                             History& history, EventId last_event) mutable {
        while (!wait.IsOver(history.cluster().simulation())) {
            if (history.cluster().last_event() >= last_event) return false;
            Status status = wait.Advance(history, history.cluster().simulation());
            if (Status failure = history.RollBackOnFailure(*rollback_mark); !failure.ok())
                return history.FinishWith(std::move(failure));
            if (status.ok()) continue;
            history.RollBackTo(*rollback_mark);
            return history.FinishWith(std::move(status));
        }
        return true;
    };
    return {rollback_mark, advance};
}

Status History::StepToBookmark(std::uint32_t count) {
    Position target = position();
    for (const BranchId ancestor : PathTo(current_.branch)) {
        for (const Bookmark& bookmark : branches_[ancestor].bookmarks) {
            const bool is_ahead = bookmark.position > target &&
                                  bookmark.position <= EndPositionOn(ancestor, current_.branch);
            if (!is_ahead) continue;
            target = bookmark.position;
            if (--count > 0) continue;
            Go({current_.branch, target});
            return Status::Ok();
        }
    }
    return Refused(_("there is no later bookmark on this branch"));
}

// ---- Stepping backwards ----

Position History::StartOf(BranchId branch) const {
    const Position initial = branches_.front().fork_position;
    Position start = initial;
    for (const struct HistoryAction& action : branches_.front().actions) {
        const bool is_at_start =
            action.position.step_count == initial.step_count && action.position.at == initial.at;
        if (!is_at_start || !SetsUp(action.command)) break;
        start.action_count = action.position.action_count + 1;
        start.stage_count = action.position.stage_count;
    }
    // A branch that forks during setup shares only the setup before its fork.
    const std::vector<BranchId> path = PathTo(branch);
    return path.size() > 1 ? std::min(start, branches_[path[1]].fork_position) : start;
}

std::optional<EventId> History::LastOf(StepUnit unit, EventId last_event) {
    for (BranchId ancestor = current_.branch;; ancestor = *branches_[ancestor].parent) {
        EventIndex& event_index = branches_[ancestor].event_index;
        EventId id = std::min(last_event, LastEventOn(ancestor, current_.branch));
        while (id >= event_index.first_event()) {
            if (total_work_ > back_work_deadline_) return std::nullopt;
            const std::size_t block_index = event_index.BlockOf(id);
            const EventIndex::Block& block = event_index.blocks()[block_index];
            const bool block_has_none = !MayCount(block, unit);
            if (!block_has_none) LoadDigests(ancestor, block_index);
            for (; !block_has_none && id >= block.first_event; --id) {
                if (Counts(block.digests[id - block.first_event], unit)) return id;
            }
            id = block.first_event - 1;
        }
        if (!branches_[ancestor].parent.has_value()) return std::nullopt;
    }
}

std::optional<HistoryCursor> History::BeforeMoves(std::uint32_t count, bool by_stage) {
    const Position current_position = position();
    const Position start_position = StartOf(current_.branch);
    if (current_position <= start_position) return std::nullopt;
    const std::uint64_t target_moves =
        current_position.move_count() -
        std::min<std::uint64_t>(count, current_position.move_count());
    if (target_moves < start_position.move_count() ||
        current_position.move_count() == start_position.move_count()) {
        return HistoryCursor{current_.branch, start_position};
    }
    Replay replay = StartReplay(current_.branch, [&](const Position& position, const Cluster&) {
        return position.move_count() < target_moves;
    });
    if (replay.position() < start_position) ReplayTo(replay, start_position);
    while (replay.position().move_count() < target_moves && ReplayOneMove(replay)) continue;
    // Going back one stage lands inside the last step, unless the last move was an action.
    if (by_stage && current_position.stages_since_step > 0 &&
        replay.position().step_count < current_position.step_count) {
        do {
            replay.cluster.StepStage();
        } while (replay.position().stage_count + 1 < current_position.stage_count);
    }
    return HistoryCursor{current_.branch, replay.position()};
}

std::optional<HistoryCursor> History::Before(StepUnit unit, std::uint32_t count) {
    if (unit == StepUnit::kEvent) return BeforeMoves(count, false);
    if (unit == StepUnit::kStage) return BeforeMoves(1, true);
    if (unit == StepUnit::kBookmark) {
        std::optional<HistoryCursor> last_bookmark;
        for (const BranchId ancestor : PathTo(current_.branch)) {
            for (const Bookmark& bookmark : branches_[ancestor].bookmarks) {
                const bool is_behind =
                    bookmark.position < position() &&
                    bookmark.position <= EndPositionOn(ancestor, current_.branch);
                if (is_behind) last_bookmark = HistoryCursor{current_.branch, bookmark.position};
            }
        }
        return last_bookmark;
    }
    const Position start_position = StartOf(current_.branch);
    const auto event = LastOf(unit, current_.cluster.last_event());
    if (!event.has_value() || position() <= start_position) return std::nullopt;
    Replay replay = StartReplayBeforeEvent(current_.branch, *event);
    if (replay.position() < start_position) ReplayTo(replay, start_position);
    return HistoryCursor{current_.branch, ReplayPastEvent(replay, *event)};
}

Status History::DoOne(const GoBack& command) {
    const bool is_single_seek = command.unit == StepUnit::kEvent;
    const std::uint32_t seek_count = is_single_seek ? 1 : command.count;
    const HistoryCursor original_cursor = cursor();
    back_work_deadline_ = total_work_ + limits_.max_back_command_work;
    for (std::uint32_t i = 0; i < seek_count; ++i) {
        const auto target = Before(command.unit, command.count);
        if (total_work_ > back_work_deadline_) {
            if (i > 0) Go(original_cursor);
            return Refused(FormatText(_("going back that far takes too long, longer than {most} "
                                        "events; use \"goto\" with a time"),
                                      {{"most", limits_.max_back_command_work}}));
        }
        if (!target.has_value()) return i == 0 ? Refused(NoneBefore(command.unit)) : Status::Ok();
        Go(*target);
    }
    return Status::Ok();
}

// ---- goto ----

Status History::DoOne(const GoTo& command) {
    switch (command.kind) {
        case GoTo::Kind::kTime:
            return DoAtOnce(Begin(command));
        case GoTo::Kind::kStart:
            Go({current_.branch, StartOf(current_.branch)});
            return Status::Ok();
        case GoTo::Kind::kEnd:
            Go({current_.branch, branches_[current_.branch].end_position});
            return Status::Ok();
        case GoTo::Kind::kBookmark: {
            const auto cursor = FindBookmark(command.bookmark);
            if (!cursor.has_value()) return NoBookmark(command.bookmark);
            Go(*cursor);
            return Status::Ok();
        }
        case GoTo::Kind::kEvent: {
            const auto cursor = CursorOf(current_.branch, command.event);
            if (!cursor.has_value()) {
                return Status{
                    Status::Code::kUnknown,
                    FormatText(
                        _("there is no event {event} on this branch; its last event is {last}"),
                        {{"event", command.event},
                         {"last", branches_[current_.branch].end_event}})};
            }
            Go(*cursor);
            return Status::Ok();
        }
    }
    return Status::Ok();
}

// ---- Replay from the nearest checkpoint ----

void SimulateTo(Cluster& cluster, const Position& to) {
    if (cluster.position().step_count < to.step_count) cluster.RunUntil(to.at - 1);
    while (cluster.position().step_count < to.step_count) {
        const bool ends_mid_step =
            !to.is_quiescent && cluster.position().step_count + 1 == to.step_count;
        RAFT_CHECK(ends_mid_step ? cluster.StepStage() : cluster.StepEvent());
    }
    while (cluster.position().stage_count < to.stage_count) RAFT_CHECK(cluster.StepStage());
    if (cluster.now() < to.at) cluster.RunUntil(to.at);
}

// ---- Choosing the starting point ----

History::Replay History::StartReplay(BranchId branch, const IsBefore& is_before) {
    // Find the latest checkpoint on the path that is not past the target, or else the very first.
    const Checkpoint* nearest = nullptr;
    for (BranchId ancestor = branch; nearest == nullptr;) {
        const Branch& ancestor_branch = branches_[ancestor];
        const auto first_after = std::partition_point(
            ancestor_branch.checkpoints.begin(), ancestor_branch.checkpoints.end(),
            [&](const Checkpoint& checkpoint) {
                return checkpoint.position <= EndPositionOn(ancestor, branch) &&
                       is_before(checkpoint.position, *checkpoint.cluster);
            });
        if (first_after != ancestor_branch.checkpoints.begin()) nearest = &*(first_after - 1);
        // The work of a child's first checkpoint includes that on its ancestors.
        if (ancestor == branch)
            total_work_ += first_after == ancestor_branch.checkpoints.end()
                               ? ancestor_branch.replay_work
                               : first_after->replay_work;
        if (!ancestor_branch.parent.has_value()) break;
        ancestor = *ancestor_branch.parent;
    }
    if (nearest == nullptr) nearest = &branches_.front().checkpoints.front();
    total_work_ += WorkOfCopying(nearest->unshared_bytes);
    // The cursor or the temporary checkpoint may be nearer.
    const std::vector<BranchId> path = PathTo(branch);
    Replay* nearer = nullptr;
    const auto consider = [&](Replay& other) {
        const Position at = other.position();
        const BranchId owner = OwnerOf({other.branch, at});
        const bool on_path =
            std::ranges::count(path, owner) > 0 && at <= EndPositionOn(owner, branch);
        if (on_path && at > (nearer != nullptr ? nearer->position() : nearest->position) &&
            is_before(at, other.cluster))
            nearer = &other;
    };
    consider(current_);
    if (temporary_checkpoint_) consider(*temporary_checkpoint_);
    Replay replay{nearer != nullptr ? nearer->cluster.SaveState() : *nearest->cluster,
                  nearer != nullptr ? nearer->action_count : nearest->position.action_count,
                  branch};
    (void)replay.cluster.TakeFailure();
    replay.cluster.SetRecording(false);
    return replay;
}

History::Replay History::StartReplayBeforeEvent(BranchId branch, EventId event) {
    const auto is_before = [&](const Position&, const Cluster& cluster) {
        return cluster.last_event() < event;
    };
    Replay replay = StartReplay(branch, is_before);
    const EventId margin = limits_.events_per_checkpoint / 2;
    if (event < replay.cluster.last_event() + 3 * margin || copy_work_ > margin) return replay;
    ReplayPastEvent(replay, event - margin);
    // One step can emit more events than the margin.
    if (replay.cluster.last_event() >= event) return StartReplay(branch, is_before);
    temporary_checkpoint_ = replay;
    return replay;
}

// ---- Replaying ----

const HistoryAction* History::NextAction(const Replay& replay) const {
    BranchId ancestor = replay.branch;
    while (replay.action_count < branches_[ancestor].fork_position.action_count)
        ancestor = *branches_[ancestor].parent;
    const Branch& ancestor_branch = branches_[ancestor];
    const std::size_t action_index =
        replay.action_count - ancestor_branch.fork_position.action_count;
    return action_index < ancestor_branch.actions.size() ? &ancestor_branch.actions[action_index]
                                                         : nullptr;
}

const Command* History::ActionAt(const Replay& replay) const {
    const HistoryAction* const action = NextAction(replay);
    return action != nullptr && action->position == replay.position() ? &action->command : nullptr;
}

bool History::PassToNextAction(Replay& replay) const {
    const HistoryAction* const action = NextAction(replay);
    if (action == nullptr) return false;
    const Position from = replay.position();
    const Position& to = action->position;
    if (from.step_count != to.step_count || from.stage_count != to.stage_count || from.at == to.at)
        return false;
    SimulateTo(replay.cluster, to);
    return true;
}

void History::ReplayAction(Replay& replay, const HistoryAction& action) const {
    SimulateTo(replay.cluster, action.position);
    RAFT_CHECK(replay.cluster.Do(action.command).ok());
    replay.action_count += 1;
    (void)replay.cluster.TakeFailure();
}

void History::ReplayTo(Replay& replay, const Position& to) const {
    while (replay.action_count < to.action_count) ReplayAction(replay, *NextAction(replay));
    SimulateTo(replay.cluster, to);
    (void)replay.cluster.TakeFailure();
    RAFT_CHECK(replay.position() == to);
}

void History::ReplayUntil(Replay& replay, Micros at) const {
    const HistoryAction* action = NextAction(replay);
    for (; action != nullptr && action->position.at <= at; action = NextAction(replay)) {
        ReplayAction(replay, *action);
    }
    const Position& end = branches_[replay.branch].end_position;
    if (end.at <= at) return ReplayTo(replay, end);
    replay.cluster.RunUntil(at);
    (void)replay.cluster.TakeFailure();
}

bool History::ReplayOneMove(Replay& replay) const {
    const HistoryAction* const action = NextAction(replay);
    const Position& bound =
        action == nullptr ? branches_[replay.branch].end_position : action->position;
    const Position current_position = replay.position();
    if (current_position.step_count == bound.step_count &&
        current_position.stage_count == bound.stage_count) {
        if (action != nullptr) {
            ReplayAction(replay, *action);
            return true;
        }
        SimulateTo(replay.cluster, bound);
        return false;
    }
    // The next action, or the end of the branch, can lie in the middle of a step.
    const bool in_this_step = bound.step_count == current_position.step_count;
    const bool in_next_step =
        current_position.is_quiescent && bound.step_count == current_position.step_count + 1;
    if (!bound.is_quiescent && (in_this_step || in_next_step)) {
        SimulateTo(replay.cluster, bound);
    } else {
        replay.cluster.StepEvent();
    }
    (void)replay.cluster.TakeFailure();
    return true;
}

bool History::ReplayOneStage(Replay& replay) const {
    const HistoryAction* const action = NextAction(replay);
    const Position& bound =
        action == nullptr ? branches_[replay.branch].end_position : action->position;
    const Position current_position = replay.position();
    if (current_position.step_count == bound.step_count &&
        current_position.stage_count == bound.stage_count)
        return ReplayOneMove(replay);
    replay.cluster.StepStage();
    (void)replay.cluster.TakeFailure();
    return true;
}

Position History::ReplayPastEvent(Replay& replay, EventId event) const {
    if (replay.cluster.last_event() >= event) return replay.position();
    Position before = replay.position();
    while (replay.cluster.last_event() < event) {
        before = replay.position();
        if (!ReplayOneMove(replay)) break;
    }
    return before;
}

void History::JumpToReplay(Replay replay) {
    if (replay.branch != current_.branch)
        branches_[current_.branch].last_visited_position = position();
    current_ = std::move(replay);
    current_.cluster.SetRecording(true);
    ClearEvents();
    undone_from_.reset();
    backlog_exceeded_ = false;
    jump_count_ += 1;
}

void History::Go(const HistoryCursor& cursor) {
    // A lesson's page can lie on a branch that has since been pruned. The current branch must exist
    // in a saved run, so it is restored.
    for (const BranchId ancestor : PathTo(cursor.branch)) {
        if (!branches_[ancestor].is_pruned) continue;
        if (Find(branches_[ancestor].name)) branches_[ancestor].name = UnusedBranchName();
        (void)Unprune(ancestor);
    }
    Replay replay = StartReplay(cursor.branch, [&](const Position& position, const Cluster&) {
        return position <= cursor.position;
    });
    ReplayTo(replay, cursor.position);
    JumpToReplay(std::move(replay));
}

void History::PinCheckpoint() {
    std::vector<Checkpoint>& checkpoints = branches_[OwnerOf(cursor())].checkpoints;
    if (!position().is_quiescent) return;
    checkpoints.insert(std::ranges::upper_bound(checkpoints, position(), {}, &Checkpoint::position),
                       {position(), std::make_shared<const Cluster>(current_.cluster.SaveState())});
}

void History::SeekToTime(Micros at) {
    JumpToReplay(At(current_.branch, at));
}

// ---- Inspecting the past ----

Cluster History::At(const HistoryCursor& cursor) {
    Replay replay = StartReplay(cursor.branch, [&](const Position& position, const Cluster&) {
        return position <= cursor.position;
    });
    ReplayTo(replay, cursor.position);
    replay.cluster.SetRecording(true);
    return std::move(replay.cluster);
}

History::Replay History::At(BranchId branch, Micros at) {
    const Position start_position = StartOf(branch);
    Replay replay = StartReplay(
        branch, [&](const Position& position, const Cluster&) { return position.at < at; });
    if (replay.position() < start_position) ReplayTo(replay, start_position);
    ReplayUntil(replay, std::max(at, Micros{0}));
    return replay;
}

HistoryCursor History::CursorAt(BranchId branch, Micros at) {
    return {branch, At(branch, at).position()};
}

std::optional<HistoryCursor> History::CursorOf(BranchId branch, EventId event) {
    const auto indexed = FindIndexed(branch, event);
    if (!indexed.has_value()) return std::nullopt;
    Replay replay = StartReplayBeforeEvent(branch, event);
    if (replay.position() < StartOf(branch)) ReplayTo(replay, StartOf(branch));
    ReplayPastEvent(replay, event);
    return HistoryCursor{branch, replay.position()};
}

std::vector<Event> History::Events(BranchId branch, EventId first_event, EventId last_event) {
    // A seek asks for thousands of events, which are costly to move. So no vector grows here.
    std::vector<Event> found_events;
    const EventId last_existing = std::min(last_event, branches_[branch].end_event);
    if (first_event <= last_existing) found_events.reserve(last_existing - first_event + 1);
    const auto collect = [&](const std::vector<Event>& events) {
        for (const Event& event : events) {
            if (event.id >= first_event && event.id <= last_event) found_events.push_back(event);
        }
    };
    collect(construction_events_);
    Replay replay = StartReplayBeforeEvent(branch, first_event);
    replay.cluster.SetRecording(true);
    bool has_more = true;
    while (has_more && replay.cluster.last_event() < last_event) {
        has_more = ReplayOneMove(replay);
        collect(replay.cluster.events());
        replay.cluster.ClearEvents();
    }
    return found_events;
}

std::optional<IndexedEvent> History::FindIndexed(BranchId branch, EventId event) {
    for (BranchId ancestor = branch;; ancestor = *branches_[ancestor].parent) {
        EventIndex& event_index = branches_[ancestor].event_index;
        if (event >= event_index.first_event()) {
            if (event > LastEventOn(ancestor, branch)) return std::nullopt;
            LoadDigests(ancestor, event_index.BlockOf(event));
            return event_index.Find(event);
        }
        if (!branches_[ancestor].parent.has_value()) return std::nullopt;
    }
}

void History::LoadDigests(BranchId owner, std::size_t first_block, EventId last_wanted) {
    EventIndex& event_index = branches_[owner].event_index;
    const std::vector<EventIndex::Block>& blocks = event_index.blocks();
    if (!blocks[first_block].digests.empty()) return;
    Replay replay = StartReplayBeforeEvent(owner, blocks[first_block].first_event);
    replay.cluster.SetRecording(true);
    SendEventMap in_flight = SendEventsOf(replay.cluster.network());
    std::vector<Event> events;
    if (!branches_[owner].parent.has_value()) events = construction_events_;
    const std::size_t end_block =
        std::min(blocks.size(), first_block + limits_.max_reloaded_blocks);
    for (std::size_t i = first_block; i < end_block && blocks[i].digests.empty(); ++i) {
        const EventId last_event = blocks[i].first_event + blocks[i].event_count - 1;
        while (replay.cluster.last_event() < last_event && ReplayOneMove(replay)) {
            // If the block is far from the checkpoint, discard earlier events along the way.
            const bool is_before_block = replay.cluster.last_event() < blocks[i].first_event;
            if (!is_before_block || replay.cluster.events().size() < EventIndex::kEventsPerBlock)
                continue;
            replay.cluster.ClearEvents();
            in_flight = SendEventsOf(replay.cluster.network());
        }
        events.insert(events.end(), replay.cluster.events().begin(), replay.cluster.events().end());
        replay.cluster.ClearEvents();
        event_index.RestoreDigests(i, events, in_flight);
        reloaded_digest_blocks_.emplace_back(owner, i);
        if (last_event >= last_wanted) break;
        std::erase_if(events, [&](const Event& event) { return event.id <= last_event; });
    }
    TrimDigests();
}

// Defined out of line so that they are compiled only once.
History::History(const History& other) = default;
History& History::operator=(const History& other) = default;
History::History(History&& other) noexcept = default;
History& History::operator=(History&& other) noexcept = default;
History::~History() = default;

}  // namespace raft::sim
