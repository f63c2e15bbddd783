// The storage side of `History`: branches, bookmarks, checkpoints and memory limits.

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>

#include "raft/base/check.h"
#include "raft/base/text.h"
#include "raft/sim/cluster/memory.h"
#include "raft/sim/commands/history_commands.h"
#include "raft/sim/commands/time_commands.h"
#include "raft/sim/history/history.h"
#include "raft/sim/monitors/diagnosis.h"
#include "raft/sim/script/script.h"

namespace raft::sim {

// ---- Branches ----

namespace {

LocalizedText Named(const MsgId& text, const std::string& name) {
    return FormatText(text, {{"name", QuoteIfNeeded(name)}});
}

Status IsThere(const std::string& name) {
    return Refused(Named(_("a branch named {name} already exists"), name));
}

Status NoBranch(const std::string& name) {
    return {Status::Code::kUnknown, Named(_("there is no branch named {name}"), name)};
}

Status BadName(const std::string& name) {
    if (name.empty()) {
        return Refused(_("the name must not be empty"));
    }
    if (Utf8Chars(name).size() > kNameLengthMax) {
        return Refused(FormatText(_("the name must not exceed {most} characters"),
                                  {{"most", kNameLengthMax}}));
    }
    return Status::Ok();
}

}  // namespace

// ---- Queries ----

std::optional<BranchId> History::Find(const std::string& name) const {
    for (BranchId id = 0; id < branches_.size(); ++id) {
        if (!branches_[id].is_pruned && branches_[id].name == name) return id;
    }
    return std::nullopt;
}

std::vector<BranchId> History::PathTo(BranchId branch) const {
    std::vector<BranchId> path{branch};
    while (branches_[path.back()].parent.has_value()) {
        path.push_back(*branches_[path.back()].parent);
    }
    std::reverse(path.begin(), path.end());
    return path;
}

BranchId History::OwnerOf(const HistoryCursor& cursor) const {
    BranchId owner = cursor.branch;
    while (branches_[owner].parent.has_value() &&
           cursor.position <= branches_[owner].fork_position) {
        owner = *branches_[owner].parent;
    }
    return owner;
}

bool History::HasReached(const HistoryCursor& earlier) const {
    return earlier.position <= position() &&
           std::ranges::count(PathTo(branch()), earlier.branch) > 0 &&
           earlier.position <= EndPositionOn(earlier.branch, branch());
}

Position History::EndPositionOn(BranchId ancestor, BranchId branch) const {
    if (ancestor == branch) return branches_[ancestor].end_position;
    while (branches_[branch].parent != ancestor) branch = *branches_[branch].parent;
    return branches_[branch].fork_position;
}

EventId History::LastEventOn(BranchId ancestor, BranchId branch) const {
    if (ancestor == branch) return branches_[ancestor].end_event;
    while (branches_[branch].parent != ancestor) branch = *branches_[branch].parent;
    return branches_[branch].fork_event;
}

// ---- Creating and editing branches ----

std::string History::UnusedBranchName() const {
    const auto unpruned = std::count_if(branches_.begin(), branches_.end(),
                                        [](const Branch& branch) { return !branch.is_pruned; });
    auto number = static_cast<std::size_t>(unpruned) + 1;
    while (Find("branch-" + std::to_string(number)).has_value()) number += 1;
    return "branch-" + std::to_string(number);
}

BranchId History::Fork(std::string name) {
    const EventId last_event = current_.cluster.last_event();
    Branch branch;
    branch.name = std::move(name);
    branch.parent = OwnerOf(cursor());
    branch.fork_position = branch.end_position = branch.last_visited_position = position();
    branch.fork_event = branch.end_event = last_event;
    branch.replay_work = ReplayWork(branches_[*branch.parent], branch.fork_position);
    branch.event_index.Begin(current_.cluster.servers(), last_event, now(),
                             SendEventsOf(current_.cluster.network()));
    branches_[current_.branch].last_visited_position = position();
    branches_.push_back(std::move(branch));
    current_.branch = branches_.size() - 1;
    AddCheckpoint();
    CountCommandWork(copy_work_);
    change_count_ += 1;
    return current_.branch;
}

Status History::DoOne(const MakeBranch& command) {
    RAFT_RETURN_IF_ERROR(BadName(command.name));
    if (Find(command.name).has_value()) return IsThere(command.name);
    RAFT_RETURN_IF_ERROR(CheckRoomForBranch());
    Fork(command.name);
    return Status::Ok();
}

Status History::DoOne(const SwitchBranch& command) {
    const auto branch = Find(command.name);
    if (!branch.has_value()) return NoBranch(command.name);
    if (*branch == current_.branch) {
        return Refused(Named(_("you are already on branch {name}"), command.name));
    }
    Go({*branch, branches_[*branch].last_visited_position});
    return Status::Ok();
}

Status History::DoOne(const RenameBranch& command) {
    RAFT_RETURN_IF_ERROR(BadName(command.name));
    const auto other = Find(command.name);
    if (other.has_value() && *other != current_.branch) return IsThere(command.name);
    branches_[current_.branch].name = command.name;
    change_count_ += 1;
    return Status::Ok();
}

Status History::DoOne(const PruneBranch& command) {
    const auto branch = Find(command.name);
    if (!branch.has_value()) return NoBranch(command.name);
    if (!branches_[*branch].parent.has_value()) {
        return Refused(Named(_("{name} is the root branch and cannot be pruned"), command.name));
    }
    if (*branch == current_.branch) {
        return Refused(
            Named(_("you are on branch {name}; switch to another branch first"), command.name));
    }
    for (const Branch& other : branches_) {
        if (other.is_pruned || other.parent != branch) continue;
        return Refused(FormatText(
            _("branch {other} forks from {name}; prune {other} first"),
            {{"other", QuoteIfNeeded(other.name)}, {"name", QuoteIfNeeded(command.name)}}));
    }
    Branch& pruned = branches_[*branch];
    pruned.is_pruned = true;
    // If it is unpruned, it will be replayed from its fork.
    pruned.checkpoints.clear();
    change_count_ += 1;
    return Status::Ok();
}

bool History::Unprune(BranchId branch) {
    if (Find(branches_[branch].name).has_value()) return false;
    branches_[branch].is_pruned = false;
    change_count_ += 1;
    return true;
}

// ---- Bookmarks ----

SetBookmark Bookmark::command() const {
    return {name, title, caption};
}

std::optional<HistoryCursor> History::FindBookmark(const std::string& text) const {
    const auto find_on_own_part = [&](BranchId own,
                                      BranchId branch) -> std::optional<HistoryCursor> {
        for (const Bookmark& bookmark : branches_[own].bookmarks) {
            const bool on_path = bookmark.position <= EndPositionOn(own, branch);
            if (on_path && bookmark.name == text) return HistoryCursor{branch, bookmark.position};
        }
        return std::nullopt;
    };
    for (const BranchId owner : PathTo(current_.branch)) {
        if (const auto cursor = find_on_own_part(owner, current_.branch)) return cursor;
    }
    for (BranchId owner = 0; owner < branches_.size(); ++owner) {
        if (branches_[owner].is_pruned) continue;
        if (const auto cursor = find_on_own_part(owner, owner)) return cursor;
    }
    return std::nullopt;
}

SetBookmark History::BookmarkCommand(const std::string& name) const {
    const std::optional<HistoryCursor> place = FindBookmark(name);
    if (!place) return {name};
    const std::vector<Bookmark>& bookmarks = branches_[OwnerOf(*place)].bookmarks;
    const auto found = std::ranges::find(bookmarks, name, &Bookmark::name);
    RAFT_CHECK(found != bookmarks.end());
    return found->command();
}

Status History::DoOne(const SetBookmark& command) {
    if (command.name.empty()) {
        return Refused(_("the bookmark's name must not be empty"));
    }
    if (const auto existing = FindBookmark(command.name)) {
        return Refused(FormatText(
            _("a bookmark named {text} already exists, at {time}"),
            {{"text", Quote(command.name)}, {"time", PrintDuration(existing->position.at)}}));
    }
    std::size_t count = 0;
    for (const Branch& branch : branches_) count += branch.is_pruned ? 0 : branch.bookmarks.size();
    if (count >= limits_.max_bookmarks) {
        return Refused(FormatText(_("there are already {most} bookmarks; remove one first"),
                                  {{"most", limits_.max_bookmarks}}));
    }
    std::vector<Bookmark>& bookmarks = branches_[OwnerOf(cursor())].bookmarks;
    const auto insert_position =
        std::upper_bound(bookmarks.begin(), bookmarks.end(), position(),
                         [](const Position& position, const Bookmark& bookmark) {
                             return position < bookmark.position;
                         });
    bookmarks.insert(insert_position, {command.name, position(), current_.cluster.last_event(),
                                       command.title, command.caption});
    change_count_ += 1;
    return Status::Ok();
}

Status History::DoOne(const RemoveBookmark& command) {
    if (!FindBookmark(command.name).has_value()) return NoBookmark(command.name);
    for (Branch& branch : branches_) {
        if (branch.is_pruned) continue;
        std::erase_if(branch.bookmarks,
                      [&](const Bookmark& bookmark) { return bookmark.name == command.name; });
    }
    change_count_ += 1;
    return Status::Ok();
}

Status History::DoOne(const Undo& /*command*/) {
    return Refused(_("undo is available only in the window and in raftarium drive"));
}

Status History::DoOne(const Redo& /*command*/) {
    return Refused(_("redo is available only in the window and in raftarium drive"));
}

// ---- Extending a branch ----

namespace {

bool ChangesBands(DigestKind kind) {
    switch (kind) {
        case DigestKind::kRole:
        case DigestKind::kTerm:
        case DigestKind::kCrash:
        case DigestKind::kRestart:
        case DigestKind::kPause:
        case DigestKind::kResume:
        case DigestKind::kLog:  // A configuration entry can promote a learner.
            return true;
        default:
            return false;
    }
}

void MarkPartition(EventIndex& event_index, const Cluster& cluster) {
    event_index.MarkPartition(!PartitionSides(cluster.simulation()).empty(), cluster.now());
}

// The memory of the server's state machine and of its snapshot, without simulated bytes.
std::size_t StateBytes(const Server& server) {
    constexpr std::size_t kBytesPerKey = 128;  // Or per session, without long strings.
    const StateMachine& machine = server.state_machine();
    const Snapshot* const snapshot = server.node().snapshot().get();
    return (machine.values().size() + machine.sessions().size()) * kBytesPerKey +
           (snapshot == nullptr || snapshot->data == nullptr ? 0 : snapshot->data->size());
}

// The work of saving or loading a state machine, if that is what `event` of `cluster` reports.
std::uint64_t SnapshotWorkOf(const Event& event, const Cluster& cluster) {
    const auto* const change = NodeEventAs<LogChanged>(event);
    const auto* const lifecycle = std::get_if<LifecycleEvent>(&event.body);
    const bool saves = NodeEventAs<SnapshotTaken>(event) != nullptr;
    const bool loads = (change != nullptr && change->reason == LogReason::kInstalled) ||
                       (lifecycle != nullptr && lifecycle->change == LifecycleChange::kRestarted);
    return saves || loads ? WorkOfCopying(StateBytes(cluster.server(*event.server))) : 0;
}

// Most events cost about the same, but some copy many entries or the whole state machine.
std::uint64_t WorkOf(const Event& event, const Cluster& cluster) {
    return 1 + WorkOfCopying(BytesOf(event)) + SnapshotWorkOf(event, cluster);
}

}  // namespace

History::History(Cluster start, HistoryLimits limits) : limits_(limits) {
    current_.cluster = std::move(start);
    current_.cluster.SetRecording(true);
    Restart(0);
}

void History::ReplaceWith(History other) {
    other.RaiseCountersAbove(*this);
    *this = std::move(other);
}

void History::RaiseCountersAbove(const History& other) {
    jump_count_ = std::max(jump_count_, other.jump_count_) + 1;
    change_count_ = std::max(change_count_, other.change_count_) + 1;
    restart_count_ = std::max(restart_count_, other.restart_count_) + 1;
}

// Starts the history over with the current cluster. Its events after `last_event_before_restart`
// were emitted during its construction.
void History::Restart(EventId last_event_before_restart) {
    const Cluster& cluster = current_.cluster;
    construction_events_.clear();
    for (const Event& event : cluster.events()) {
        if (event.id > last_event_before_restart) construction_events_.push_back(event);
    }
    branches_.assign(1, Branch{});
    Branch& root_branch = branches_.front();
    root_branch.name = "main";
    const EventId fork_event =
        construction_events_.empty() ? cluster.last_event() : construction_events_.front().id - 1;
    root_branch.fork_event = fork_event;
    root_branch.event_index.Begin(cluster.servers(), fork_event, 0, {});
    MarkPartition(root_branch.event_index, cluster);
    current_.action_count = 0;
    current_.branch = 0;
    root_branch.fork_position =
        position();  // Not time 0 if the history starts from a copy of a cluster.
    reloaded_digest_blocks_.clear();
    temporary_checkpoint_.reset();
    undone_from_.reset();
    event_bytes_ = action_bytes_ = counted_events_ = 0;
    backlog_exceeded_ = false;
    IndexNewEvents();
    MarkEnd();
    AddCheckpoint();
    command_work_ = 0;
    jump_count_ += 1;
    change_count_ += 1;
    restart_count_ += 1;
}

void History::IndexNewEvents() {
    EventIndex& event_index = branches_[current_.branch].event_index;
    const std::vector<Event>& events = current_.cluster.events();
    const EventId new_event_count = current_.cluster.last_event() - event_index.last_event();
    bool changes_bands = false;
    bool changes_links = false;
    std::uint64_t work = 0;
    for (std::size_t i = events.size() - new_event_count; i < events.size(); ++i) {
        event_index.Add(events[i]);
        work += WorkOf(events[i], current_.cluster);
        const DigestKind kind = event_index.blocks().back().digests.back().kind;
        changes_bands = changes_bands || ChangesBands(kind);
        changes_links = changes_links || kind == DigestKind::kCut || kind == DigestKind::kHeal;
    }
    if (changes_links) MarkPartition(event_index, current_.cluster);
    if (changes_bands)
        event_index.MarkBands(current_.cluster.servers(), event_index.last_event(), now());
    Branch& branch = branches_[current_.branch];
    branch.replay_work += work;
    total_work_ += work;
    const EventId checkpoint_event = branch.checkpoints.empty()
                                         ? branch.fork_event
                                         : branch.checkpoints.back().cluster->last_event();
    // The backlog of a stalled cluster keeps growing. Copying it at a fixed interval would take
    // quadratic time and memory, so the interval grows with the size of the last copy.
    constexpr std::size_t kBytesPerInterval = 2U << 20U;  // More than a heavy load alone needs.
    const std::size_t bytes =
        branch.checkpoints.empty() ? 0 : branch.checkpoints.back().unshared_bytes;
    const EventId interval = limits_.events_per_checkpoint * (1 + bytes / kBytesPerInterval);
    const bool checkpoint_due = current_.cluster.last_event() >= checkpoint_event + interval ||
                                branch.replay_work >= limits_.max_replay_work / 8;
    if (checkpoint_due && current_.cluster.position().is_quiescent) {
        MarkEnd();
        AddCheckpoint();
        TrimDigests();
    }
}

void History::MarkEnd() {
    Branch& branch = branches_[current_.branch];
    branch.end_position = position();
    branch.end_event = current_.cluster.last_event();
}

void History::SimulateUntil(Micros t) {
    Cluster& cluster = current_.cluster;
    for (auto due = cluster.NextDue(); due.has_value() && *due <= t; due = cluster.NextDue()) {
        if (!CheckMemoryBudget(true)) return MarkEnd();
        if (CancelNextIfFailing()) continue;
        cluster.StepEvent();
        IndexNewEvents();
        if (discards_events_) {
            const std::size_t count = discarded_event_count_ + cluster.events().size();
            ClearEvents();
            discarded_event_count_ = count;
        }
    }
    cluster.RunUntil(t);
    IndexNewEvents();
    MarkEnd();
}

bool History::CancelNextIfFailing() {
    const auto command_id = current_.cluster.next_scheduled_command_id();
    if (!command_id.has_value()) return false;
    Status status = CheckCommandWork();
    if (status.ok()) {
        Cluster trial = current_.cluster.SaveState();
        trial.StepEvent();
        status = trial.TakeFailure();
        branches_[current_.branch].replay_work += CountCommand(
            trial, current_.cluster.last_event(), position(), /*has_copied=*/true, status);
    }
    if (status.ok()) return false;
    failure_ = std::move(status);
    failed_command_id_ = *command_id;
    MarkEnd();
    (void)Perform(Cancel{*command_id});
    return true;
}

bool History::SimulateStep(StepUnit unit) {
    if (!CheckMemoryBudget(true)) return false;
    while (CancelNextIfFailing()) continue;
    const bool stepped =
        unit == StepUnit::kStage ? current_.cluster.StepStage() : current_.cluster.StepEvent();
    IndexNewEvents();
    MarkEnd();
    return stepped;
}

// ---- Actions ----

Status History::Perform(const Command& command) {
    const Position start_position = position();
    const EventId previous_event = current_.cluster.last_event();
    std::uint64_t work = 0;
    const auto execute = [&](Cluster& cluster) {
        const std::uint64_t save_count = cluster.simulation().save_count;
        Status status = cluster.Do(command);
        const bool has_copied = cluster.simulation().save_count != save_count;
        work = CountCommand(cluster, previous_event, start_position, has_copied, status);
        return status;
    };
    if (!at_end()) {
        Cluster trial = current_.cluster.SaveState();
        RAFT_RETURN_IF_ERROR(execute(trial));
        LeaveRecordedFuture();
    }
    CountNewEvents();
    RAFT_RETURN_IF_ERROR(execute(current_.cluster));
    action_bytes_ += CountNewEvents();
    retained_bytes_ += sizeof(HistoryAction);
    backlog_exceeded_ = false;
    Branch& branch = branches_[current_.branch];
    current_.action_count += 1;
    branch.replay_work += work;
    branch.actions.push_back({start_position, command, position()});
    IndexNewEvents();
    branch.event_index.MarkBands(current_.cluster.servers(), branch.event_index.last_event(),
                                 now());
    MarkPartition(branch.event_index, current_.cluster);
    MarkEnd();
    return Status::Ok();
}

// ---- Truncation and rollback ----

void History::LeaveRecordedFuture() {
    if (at_end()) return;
    if (IsFutureUndone()) {
        TruncateBranch(current_, current_.cluster.last_event());
        branches_[current_.branch].overwrite_count += 1;
        branches_[current_.branch].overwrite_position = position();
        change_count_ += 1;
    } else {
        Fork(UnusedBranchName());
    }
}

bool History::IsFutureUndone() const {
    if (!undone_from_.has_value() || *undone_from_ != position()) return false;
    // The part before the fork belongs to the parent.
    if (position() < branches_[current_.branch].fork_position) return false;
    const auto is_ahead = [this](const Position& other) { return other > position(); };
    const auto& bookmarks = branches_[current_.branch].bookmarks;
    return std::none_of(bookmarks.begin(), bookmarks.end(),
                        [&](const Bookmark& bookmark) { return is_ahead(bookmark.position); }) &&
           std::none_of(branches_.begin(), branches_.end(), [&](const Branch& other) {
               return !other.is_pruned && other.parent == current_.branch &&
                      is_ahead(other.fork_position);
           });
}

void History::TruncateBranch(const Replay& end, EventId last_event) {
    Branch& branch = branches_[end.branch];
    EventIndex& event_index = branch.event_index;
    // Truncating within a block requires its digests.
    if (last_event >= event_index.first_event())
        LoadDigests(end.branch, event_index.BlockOf(last_event));
    temporary_checkpoint_.reset();
    branch.end_position = end.position();
    branch.end_event = last_event;
    branch.replay_work = ReplayWork(branch, branch.end_position);
    std::erase_if(branch.checkpoints, [&](const Checkpoint& checkpoint) {
        return checkpoint.position > branch.end_position;
    });
    std::erase_if(branch.actions, [&](const struct HistoryAction& action) {
        return action.position.action_count >= branch.end_position.action_count;
    });
    event_index.Truncate(last_event, SendEventsOf(end.cluster.network()));
    RecountRetainedBytes();
}

History::Mark History::SaveState() {
    const Branch& branch = branches_[current_.branch];
    return {{current_.cluster.SaveState(), current_.action_count, current_.branch},
            branch.end_position,
            branch.end_event};
}

void History::RollBackTo(Mark mark) {
    // An observer that has already consumed some of the discarded events must resynchronize.
    const EventId last_event = mark.replay.cluster.last_event();
    const std::vector<Event>& events = current_.cluster.events();
    const EventId last_consumed_event =
        events.empty() ? current_.cluster.last_event() : events.front().id - 1;
    if (last_consumed_event > last_event) jump_count_ += 1;
    if (branches_[mark.replay.branch].end_position != mark.branch_end) {
        // Replay from the mark to the branch's former end, and truncate there.
        Replay end{mark.replay.cluster, mark.replay.action_count, mark.replay.branch};
        end.cluster.SetRecording(false);
        ReplayTo(end, mark.branch_end);
        TruncateBranch(end, mark.end_event);
    }
    current_.cluster.RollBackTo(std::move(mark.replay.cluster));
    current_.action_count = mark.replay.action_count;
    current_.branch = mark.replay.branch;
    event_bytes_ = counted_events_ = 0;
    backlog_exceeded_ = false;
}

Status History::RollBackOnFailure(const Mark& mark) {
    Status status = TakeFailure();
    if (status.ok()) return status;
    const std::uint64_t command_id = failed_command_id_;
    const HistoryCursor cursor{mark.replay.branch, mark.replay.position()};
    RollBackTo(mark);
    if (command_id == 0) return status;
    // Cancel the failed command, or time could never pass it. The cancellation goes at the end of
    // the branch, because the earlier part was simulated with the command still scheduled.
    if (!at_end()) Go({cursor.branch, branches_[cursor.branch].end_position});
    (void)Perform(Cancel{command_id});
    if (cursor.position != branches_[cursor.branch].actions.back().position) Go(cursor);
    return status;
}

// ---- Memory ----

namespace {

std::size_t CommandBytes(const Entry& entry) {
    const LogCommand* const command = entry.command();
    return command == nullptr ? 0 : command->operation.key.size() + command->operation.value.size();
}

// The server's memory beyond its queues. Only entries that equal those in `committed_log` are
// shared.
std::size_t UnsharedBytes(const Server& server, const Log& committed_log) {
    constexpr std::size_t kIdleServerBytes = 4096;  // Heap memory of a typical idle server.
    constexpr Index kEntriesPerByte = 32;  // For the page pointers of its log and its disk's.
    const Node& node = server.node();
    const Log& log = node.log();
    std::size_t bytes = sizeof(Server) + kIdleServerBytes + StateBytes(server) +
                        node.snapshot_receiver().data_bytes() +
                        (log.last_index() - log.base().index) / kEntriesPerByte;
    for (const auto& [key, value] : server.state_machine().values())
        bytes += key.size() + value.size();
    for (const auto& [client, session] : server.state_machine().sessions())
        bytes += session.last_value ? session.last_value->size() : 0;
    if (log.empty() || committed_log.Matches(log.last())) return bytes;
    const Index last_shared_index =
        committed_log.Matches(
            {log.TermAt(committed_log.last_index()).value_or(0), committed_log.last_index()})
            ? committed_log.last_index()
            : node.commit_index();
    const Index unshared_count =
        log.last_index() - std::clamp(last_shared_index, log.base().index, log.last_index());
    return bytes + unshared_count * (2 * sizeof(Entry) + CommandBytes(log.At(log.last_index())));
}

// The memory that a copy does not share with others.
std::size_t UnsharedBytes(const Cluster& cluster) {
    const Network& network = cluster.network();
    std::size_t bytes =
        sizeof(Cluster) + BacklogBytes(cluster.simulation()) +
        cluster.simulation().safety_monitor.MemoryBytes() +
        cluster.simulation().clients.past_messages().size() * sizeof(ClientMessage) +
        cluster.clients().size() * sizeof(Client) + cluster.simulation().clients.MonitorBytes() +
        cluster.simulation().scheduled_commands.size() * sizeof(ScheduledCommand) +
        (network.capacity() - network.size()) * sizeof(InFlightMessage);
    for (const Server& server : cluster.servers())
        bytes += UnsharedBytes(server, cluster.simulation().safety_monitor.committed_log());
    return bytes;
}

// Returns `Checkpoint::committed_payload_bytes` for `cluster`. `previous` is null for the first
// checkpoint.
std::size_t CommandBytes(const Cluster& cluster, const Checkpoint* previous) {
    const Log& log = cluster.simulation().safety_monitor.committed_log();
    std::size_t bytes = previous == nullptr ? 0 : previous->committed_payload_bytes;
    const Index last_counted_index =
        previous == nullptr
            ? 0
            : previous->cluster->simulation().safety_monitor.committed_log().last_index();
    for (Index index = std::max(last_counted_index + 1, log.first_index());
         index <= log.last_index(); ++index)
        bytes += CommandBytes(log.At(index));
    return bytes;
}

// The memory that a checkpoint shares with the earlier ones, or needs only briefly.
std::size_t SharedBytes(const Checkpoint& checkpoint) {
    constexpr std::size_t kBytesOfEntry = 200;  // With a short command.
    const Simulation& sim = checkpoint.cluster->simulation();
    // The safety monitor keeps the committed entries, even if every server has compacted them.
    Index entry_count = sim.safety_monitor.committed_log().last_index();
    Index longest_log = 0;
    for (const Server& server : sim.servers) {
        const Log& log = server.node().log();
        entry_count = std::max(entry_count, log.last_index());
        longest_log = std::max(longest_log, log.last_index() - log.base().index);
    }
    // A restarted server applies its whole log in one step, with an event for each entry. Each
    // server also has its own pointers to the shared entries, of about a byte per entry.
    return checkpoint.committed_payload_bytes + entry_count * kBytesOfEntry +
           longest_log * (2 * sizeof(Event) + sim.servers.size()) +
           sim.clients.linearizability_monitor().SharedBytes();
}

Status TooMuchToHold() {
    return Refused(
        _("this would need more than 500 MB of memory; run for a shorter time, reduce the load, "
          "or start over with a command such as \"cluster 5\""));
}

}  // namespace

// ---- Checkpoints ----

void History::AddCheckpoint() {
    // Equal entries are stored once for all servers and all checkpoints.
    current_.cluster.ShareLogsWith(current_.cluster);
    Replay copy{current_.cluster.SaveState(), current_.action_count, current_.branch};
    (void)copy.cluster.TakeFailure();
    const std::size_t bytes = UnsharedBytes(copy.cluster);
    Branch& current_branch = branches_[current_.branch];
    const Checkpoint* previous =
        current_branch.checkpoints.empty() ? nullptr : &current_branch.checkpoints.back();
    if (previous == nullptr && current_branch.parent.has_value())
        previous = &BeforeFork(current_branch);
    const std::size_t command_bytes = CommandBytes(copy.cluster, previous);
    current_branch.checkpoints.push_back(
        {position(), std::make_shared<const Cluster>(std::move(copy.cluster)), bytes, command_bytes,
         std::exchange(current_branch.replay_work, 0)});
    copy_work_ = WorkOfCopying(bytes);
    backlog_work_ = WorkOfCopying(BacklogBytes(current_.cluster.simulation()));
    total_work_ += copy_work_;
    const auto exceeds_limits = [this] {
        std::size_t used_bytes = 0;
        for (const Branch& branch : branches_) {
            for (const Checkpoint& checkpoint : branch.checkpoints)
                used_bytes += checkpoint.unshared_bytes;
        }
        return checkpoint_count() > limits_.max_checkpoints ||
               used_bytes > limits_.max_checkpoint_bytes;
    };
    while (exceeds_limits() && EvictCheckpoint()) continue;
    RecountRetainedBytes();
}

const Checkpoint& History::BeforeFork(const Branch& branch) const {
    for (const Branch* ancestor = &branch;; ancestor = &branches_[*ancestor->parent]) {
        const auto& branch_checkpoints = branches_[*ancestor->parent].checkpoints;
        const auto after =
            std::partition_point(branch_checkpoints.begin(), branch_checkpoints.end(),
                                 [&](const Checkpoint& checkpoint) {
                                     return checkpoint.position <= ancestor->fork_position;
                                 });
        if (after != branch_checkpoints.begin()) return *(after - 1);
    }
}

// Evicts the checkpoint whose removal leaves the smallest gap, tolerating longer gaps further in
// the past, but none above `replay_work`. The very first checkpoint and the one just added are
// never evicted.
bool History::EvictCheckpoint() {
    Branch* victim_branch = nullptr;
    std::size_t victim_index = 0;
    double lowest_cost = 0;
    const auto interval = static_cast<double>(limits_.events_per_checkpoint);
    for (BranchId id = 0; id < branches_.size(); ++id) {
        Branch& branch = branches_[id];
        const auto& branch_checkpoints = branch.checkpoints;
        const std::size_t end =
            id == current_.branch ? branch_checkpoints.size() - 1 : branch_checkpoints.size();
        for (std::size_t i = id == 0 ? 1 : 0; i < end; ++i) {
            const std::uint64_t next_work = i + 1 < branch_checkpoints.size()
                                                ? branch_checkpoints[i + 1].replay_work
                                                : branch.replay_work;
            if (branch_checkpoints[i].replay_work + next_work > limits_.max_replay_work) continue;
            const Checkpoint& previous_checkpoint =
                i == 0 ? BeforeFork(branch) : branch_checkpoints[i - 1];
            const EventId next_event = i + 1 < branch_checkpoints.size()
                                           ? branch_checkpoints[i + 1].cluster->last_event()
                                           : branch.end_event;
            const auto gap =
                static_cast<double>(next_event - previous_checkpoint.cluster->last_event());
            const auto age =
                static_cast<double>(branch.end_event - branch_checkpoints[i].cluster->last_event());
            const double eviction_cost = gap / (1 + std::log2(1 + age / interval));
            if (victim_branch != nullptr && eviction_cost >= lowest_cost) continue;
            victim_branch = &branch;
            victim_index = i;
            lowest_cost = eviction_cost;
        }
    }
    if (victim_branch == nullptr) return false;
    auto& branch_checkpoints = victim_branch->checkpoints;
    (victim_index + 1 < branch_checkpoints.size() ? branch_checkpoints[victim_index + 1].replay_work
                                                  : victim_branch->replay_work) +=
        branch_checkpoints[victim_index].replay_work;
    branch_checkpoints.erase(branch_checkpoints.begin() +
                             static_cast<std::ptrdiff_t>(victim_index));
    return true;
}

std::size_t History::checkpoint_count() const {
    std::size_t count = 0;
    for (const Branch& branch : branches_) count += branch.checkpoints.size();
    return count;
}

// ---- Event digests ----

std::optional<std::size_t> History::BlockToEvict(BranchId branch) const {
    const auto& blocks = branches_[branch].event_index.blocks();
    const std::size_t protected_blocks =
        branch == current_.branch ? limits_.protected_digest_blocks : 0;
    for (std::size_t block_index = 0; block_index + protected_blocks < blocks.size();
         ++block_index) {
        if (blocks[block_index].digests.empty()) continue;
        const auto recently_loaded =
            std::find(reloaded_digest_blocks_.begin(), reloaded_digest_blocks_.end(),
                      std::pair(branch, block_index));
        if (recently_loaded == reloaded_digest_blocks_.end()) return block_index;
    }
    return std::nullopt;
}

void History::TrimDigests() {
    // The most recently loaded blocks are protected from eviction.
    while (reloaded_digest_blocks_.size() > limits_.max_reloaded_blocks)
        reloaded_digest_blocks_.pop_front();
    while (digest_count() > limits_.max_digests) {
        std::optional<std::pair<BranchId, std::size_t>> block_to_evict;
        for (BranchId id = 0; id < branches_.size(); ++id) {
            const bool has_more =
                !block_to_evict || branches_[id].event_index.digest_count() >
                                       branches_[block_to_evict->first].event_index.digest_count();
            if (!has_more) continue;
            if (const auto block = BlockToEvict(id)) block_to_evict = {id, *block};
        }
        if (!block_to_evict) return;
        branches_[block_to_evict->first].event_index.DropDigests(block_to_evict->second);
    }
}

std::size_t History::digest_count() const {
    std::size_t count = 0;
    for (const Branch& branch : branches_) count += branch.event_index.digest_count();
    return count;
}

// ---- Memory accounting ----

void History::RecountRetainedBytes() {
    retained_bytes_ = digest_count() * sizeof(EventDigest);
    for (const Branch& branch : branches_) {
        retained_bytes_ +=
            branch.event_index.fixed_bytes() + branch.actions.size() * sizeof(HistoryAction);
        if (branch.checkpoints.empty()) continue;
        for (const Checkpoint& checkpoint : branch.checkpoints)
            retained_bytes_ += checkpoint.unshared_bytes;
        const std::size_t bytes_at_fork =
            branch.parent.has_value() ? SharedBytes(BeforeFork(branch)) : 0;
        const std::size_t bytes_at_end = SharedBytes(branch.checkpoints.back());
        retained_bytes_ += bytes_at_end - std::min(bytes_at_fork, bytes_at_end);
    }
}

std::uint64_t History::ReplayWork(const Branch& branch, const Position& position) {
    const auto next = std::ranges::partition_point(
        branch.checkpoints,
        [&](const Checkpoint& checkpoint) { return checkpoint.position <= position; });
    return next == branch.checkpoints.end() ? branch.replay_work : next->replay_work;
}

std::uint64_t History::CountCommand(const Cluster& cluster, EventId last_event,
                                    const Position& start_position, bool has_copied,
                                    const Status& status) {
    // A tick emits no event unless a timer fires. Any command may search the backlog, and all
    // messages again for each event.
    constexpr std::uint64_t kSearchedPerUnit = 512;
    const std::uint64_t event_count = cluster.last_event() - last_event;
    std::uint64_t work =
        (has_copied ? copy_work_ : backlog_work_) +
        (cluster.position().stage_count - start_position.stage_count) / kStageCount +
        event_count * (1 + cluster.network().capacity() / kSearchedPerUnit);
    for (const Event& event : std::span(cluster.events()).last(event_count))
        work += SnapshotWorkOf(event, cluster);
    // Such a command was rolled back, so its work can no longer be read from the cluster.
    if (status.code() == Status::Code::kTooManyEvents) work += kWorkPerFrameMax;
    CountCommandWork(work);
    return work;
}

void History::CountCommandWork(std::uint64_t work) {
    constexpr std::uint64_t kOrdinaryWork = 250;
    total_work_ += work;
    command_work_ += work - std::min(work, kOrdinaryWork);
}

Status History::CheckCommandWork(std::uint64_t earlier_clusters_work) const {
    if (earlier_clusters_work + command_work_ <= limits_.max_command_work) return Status::Ok();
    return Refused(FormatText(
        _("the commands that take no simulated time have needed too much computation, more than "
          "{most} events do; use fewer or smaller ones, or start over with a command such as "
          "\"cluster 5\""),
        {{"most", limits_.max_command_work}}));
}

std::size_t History::CountNewEvents() {
    const std::vector<Event>& events = current_.cluster.events();
    std::size_t bytes = 0;
    for (; counted_events_ < events.size(); ++counted_events_)
        bytes += BytesOf(events[counted_events_]);
    unmeasured_bytes_ += bytes;
    // Count twice: a growing vector temporarily holds two copies.
    event_bytes_ += 2 * bytes;
    return 2 * bytes;
}

bool History::BacklogExceeds(std::size_t max_bytes) {
    // Whatever joins the backlog is reported by an event of about its size, or takes a step.
    unmeasured_bytes_ += sizeof(Event);
    if (unmeasured_bytes_ < kBacklogBytesMax / 16) return false;
    const std::size_t bytes = BacklogBytes(current_.cluster.simulation());
    if (bytes <= kBacklogBytesMax) unmeasured_bytes_ = 0;
    return bytes > max_bytes;
}

// The limits are above those for time, so that the user can still act when time has stopped.
Status History::CheckRoomForAction() {
    RAFT_RETURN_IF_ERROR(CheckCommandWork());
    CountNewEvents();
    if (action_bytes_ > limits_.max_bytes / 4 * 3) {
        return Refused(FormatText(_("the preceding commands have caused too many events, more than "
                                    "{most} MB; use fewer commands in a row"),
                                  {{"most", (limits_.max_bytes / 4 * 3) >> 20U}}));
    }
    // A replay of the past may have used a quarter more for its events; see `CheckMemoryBudget`.
    const std::size_t max_bytes = limits_.max_bytes;
    if (retained_bytes_ > max_bytes + max_bytes / 8 ||
        std::min(retained_bytes_, max_bytes) + event_bytes_ > max_bytes + max_bytes / 4)
        return TooMuchToHold();
    if (BacklogExceeds(kBacklogBytesMax + kBacklogBytesMax / 2)) return BacklogTooLarge();
    return at_end() || IsFutureUndone() ? Status::Ok() : CheckRoomForBranch();
}

Status History::CheckRoomForBranch() const {
    RAFT_RETURN_IF_ERROR(CheckCommandWork());
    std::size_t count = 0;
    std::size_t bytes = 0;
    for (const Branch& branch : branches_) {
        count += branch.is_pruned ? 0 : 1;
        bytes += sizeof(Branch) + branch.event_index.fixed_bytes();
    }
    if (count >= limits_.max_branches) {
        return Refused(FormatText(_("there are already {most} branches; prune one first"),
                                  {{"most", limits_.max_branches}}));
    }
    if (bytes <= limits_.max_bytes / 8) return Status::Ok();
    return Refused(FormatText(_("the branches need too much memory, more than {most} MB; start "
                                "over with a command such as "
                                "\"cluster 5\""),
                              {{"most", (limits_.max_bytes / 8) >> 20U}}));
}

bool History::CheckMemoryBudget(bool is_simulating) {
    CountNewEvents();
    const std::size_t bytes_left = limits_.max_bytes - std::min(retained_bytes_, limits_.max_bytes);
    // Replaying the past always gets at least a quarter of the budget.
    const bool fits_budget =
        event_bytes_ < (is_simulating ? bytes_left : std::max(bytes_left, limits_.max_bytes / 4));
    backlog_exceeded_ = is_simulating && BacklogExceeds(kBacklogBytesMax);
    if (fits_budget && !(is_simulating && is_budget_exhausted())) return true;
    failure_ = backlog_exceeded_ ? BacklogTooLarge() : TooMuchToHold();
    failed_command_id_ = 0;
    return false;
}

void History::ClearEvents() {
    CountNewEvents();
    current_.cluster.ClearEvents();
    event_bytes_ = action_bytes_ = counted_events_ = discarded_event_count_ = 0;
}

}  // namespace raft::sim
