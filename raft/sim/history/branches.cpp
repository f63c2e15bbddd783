// The storage side of `History`: branches, bookmarks, checkpoints and memory limits.

#include <algorithm>
#include <cmath>
#include <limits>
#include <string>
#include <utility>

#include "raft/base/text.h"
#include "raft/sim/cluster/memory.h"
#include "raft/sim/history/history.h"
#include "raft/sim/script/history_commands.h"
#include "raft/sim/script/script.h"
#include "raft/sim/script/time_commands.h"

namespace raft::sim {

// ---- Branches ----

namespace {

LocalizedText Named(const MsgId& text, const std::string& name) {
    return FormatText(text, {{"name", PrintName(name)}});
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
        if (!branches_[id].pruned && branches_[id].name == name) return id;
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
    BranchId on = cursor.branch;
    while (branches_[on].parent.has_value() && cursor.position <= branches_[on].fork) {
        on = *branches_[on].parent;
    }
    return on;
}

Position History::EndOn(BranchId on, BranchId branch) const {
    if (on == branch) return branches_[on].end;
    while (branches_[branch].parent != on) branch = *branches_[branch].parent;
    return branches_[branch].fork;
}

EventId History::LastEventOn(BranchId on, BranchId branch) const {
    if (on == branch) return branches_[on].end_event;
    while (branches_[branch].parent != on) branch = *branches_[branch].parent;
    return branches_[branch].fork_event;
}

// ---- Creating and editing branches ----

std::string History::FreshName() const {
    const auto unpruned = std::count_if(branches_.begin(), branches_.end(),
                                        [](const Branch& branch) { return !branch.pruned; });
    auto number = static_cast<std::size_t>(unpruned) + 1;
    while (Find("branch-" + std::to_string(number)).has_value()) number += 1;
    return "branch-" + std::to_string(number);
}

BranchId History::Fork(std::string name) {
    const EventId last = here_.cluster.last_event();
    Branch branch;
    branch.name = std::move(name);
    branch.parent = OwnerOf(cursor());
    branch.fork = branch.end = branch.visited = position();
    branch.fork_event = branch.end_event = last;
    branch.work = ReplayWork(branches_[*branch.parent], branch.fork);
    branch.event_index.Begin(here_.cluster.servers(), last, now(),
                             SendEventsOf(here_.cluster.network()));
    branches_[here_.branch].visited = position();
    branches_.push_back(std::move(branch));
    here_.branch = branches_.size() - 1;
    AddCheckpoint();
    CountCommandWork(copy_work_);
    changes_ += 1;
    return here_.branch;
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
    if (*branch == here_.branch) {
        return Refused(Named(_("you are already on branch {name}"), command.name));
    }
    Go({*branch, branches_[*branch].visited});
    return Status::Ok();
}

Status History::DoOne(const RenameBranch& command) {
    RAFT_RETURN_IF_ERROR(BadName(command.name));
    const auto other = Find(command.name);
    if (other.has_value() && *other != here_.branch) return IsThere(command.name);
    branches_[here_.branch].name = command.name;
    changes_ += 1;
    return Status::Ok();
}

Status History::DoOne(const PruneBranch& command) {
    const auto branch = Find(command.name);
    if (!branch.has_value()) return NoBranch(command.name);
    if (!branches_[*branch].parent.has_value()) {
        return Refused(Named(_("{name} is the root branch and cannot be pruned"), command.name));
    }
    if (*branch == here_.branch) {
        return Refused(
            Named(_("you are on branch {name}; switch to another branch first"), command.name));
    }
    for (const Branch& other : branches_) {
        if (other.pruned || other.parent != branch) continue;
        return Refused(
            FormatText(_("branch {other} forks from {name}; prune {other} first"),
                       {{"other", PrintName(other.name)}, {"name", PrintName(command.name)}}));
    }
    Branch& pruned = branches_[*branch];
    pruned.pruned = true;
    // If it is unpruned, it will be replayed from its fork.
    pruned.checkpoints.clear();
    changes_ += 1;
    return Status::Ok();
}

bool History::Unprune(BranchId branch) {
    if (Find(branches_[branch].name).has_value()) return false;
    branches_[branch].pruned = false;
    changes_ += 1;
    return true;
}

// ---- Bookmarks ----

std::optional<HistoryCursor> History::FindBookmark(const std::string& text) const {
    const auto find_on_own_part = [&](BranchId own,
                                      BranchId branch) -> std::optional<HistoryCursor> {
        for (const Bookmark& bookmark : branches_[own].bookmarks) {
            const bool on_path = bookmark.position <= EndOn(own, branch);
            if (on_path && bookmark.text == text) return HistoryCursor{branch, bookmark.position};
        }
        return std::nullopt;
    };
    for (const BranchId own : PathTo(here_.branch)) {
        if (const auto cursor = find_on_own_part(own, here_.branch)) return cursor;
    }
    for (BranchId own = 0; own < branches_.size(); ++own) {
        if (branches_[own].pruned) continue;
        if (const auto cursor = find_on_own_part(own, own)) return cursor;
    }
    return std::nullopt;
}

Status History::DoOne(const SetBookmark& command) {
    if (command.text.empty()) {
        return Refused(_("the bookmark's name must not be empty"));
    }
    if (const auto on_path = FindBookmark(command.text)) {
        return Refused(FormatText(
            _("a bookmark named {text} already exists, at {time}"),
            {{"text", PrintText(command.text)}, {"time", PrintDuration(on_path->position.at)}}));
    }
    std::size_t count = 0;
    for (const Branch& branch : branches_) count += branch.pruned ? 0 : branch.bookmarks.size();
    if (count >= limits_.bookmarks) {
        return Refused(FormatText(_("there are already {most} bookmarks; remove one first"),
                                  {{"most", limits_.bookmarks}}));
    }
    std::vector<Bookmark>& bookmarks = branches_[OwnerOf(cursor())].bookmarks;
    const auto behind = std::upper_bound(
        bookmarks.begin(), bookmarks.end(), position(),
        [](const Position& position, const Bookmark& one) { return position < one.position; });
    bookmarks.insert(behind, {command.text, position(), here_.cluster.last_event()});
    changes_ += 1;
    return Status::Ok();
}

Status History::DoOne(const RemoveBookmark& command) {
    if (!FindBookmark(command.text).has_value()) return NoBookmark(command.text);
    for (Branch& branch : branches_) {
        if (branch.pruned) continue;
        std::erase_if(branch.bookmarks,
                      [&](const Bookmark& one) { return one.text == command.text; });
    }
    changes_ += 1;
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

bool ChangesBands(SummaryKind kind) {
    switch (kind) {
        case SummaryKind::kRole:
        case SummaryKind::kTerm:
        case SummaryKind::kCrash:
        case SummaryKind::kRestart:
        case SummaryKind::kPause:
        case SummaryKind::kResume:
        case SummaryKind::kLog:  // A configuration entry can promote a learner.
            return true;
        default:
            return false;
    }
}

// Most events cost about the same, but some copy many entries or the whole state machine.
std::uint64_t WorkOf(const Event& event) {
    const auto* const inside = std::get_if<NodeEvent>(&event.body);
    const auto* const taken = inside == nullptr ? nullptr : std::get_if<SnapshotTaken>(inside);
    return 1 + WorkOfCopying(taken == nullptr ? BytesOf(event) : taken->size);
}

}  // namespace

History::History(Cluster start, HistoryLimits limits) : limits_(std::move(limits)) {
    here_.cluster = std::move(start);
    here_.cluster.SetRecording(true);
    Restart(0);
}

void History::ReplaceWith(History other) {
    other.jumps_ = std::max(jumps_, other.jumps_) + 1;
    other.changes_ = std::max(changes_, other.changes_) + 1;
    other.beginnings_ = std::max(beginnings_, other.beginnings_) + 1;
    *this = std::move(other);
}

// Starts the history over with the current cluster. Its events after `last` were emitted during its
// construction.
void History::Restart(EventId last) {
    const Cluster& cluster = here_.cluster;
    construction_events_.clear();
    for (const Event& event : cluster.events()) {
        if (event.id > last) construction_events_.push_back(event);
    }
    branches_.assign(1, Branch{});
    Branch& first = branches_.front();
    first.name = "main";
    const EventId before =
        construction_events_.empty() ? cluster.last_event() : construction_events_.front().id - 1;
    first.fork_event = before;
    first.event_index.Begin(cluster.servers(), before, 0, {});
    here_.actions = 0;
    here_.branch = 0;
    first.fork = position();  // Not time 0 if the history starts from a copy of a cluster.
    loaded_.clear();
    undone_from_.reset();
    event_bytes_ = action_bytes_ = counted_ = 0;
    congested_ = false;
    IndexNewEvents();
    MarkEnd();
    AddCheckpoint();
    command_work_ = 0;
    jumps_ += 1;
    changes_ += 1;
    beginnings_ += 1;
}

void History::IndexNewEvents() {
    EventIndex& event_index = branches_[here_.branch].event_index;
    const std::vector<Event>& events = here_.cluster.events();
    const EventId new_events = here_.cluster.last_event() - event_index.last();
    bool bands = false;
    std::uint64_t work = 0;
    for (std::size_t i = events.size() - new_events; i < events.size(); ++i) {
        event_index.Add(events[i]);
        work += WorkOf(events[i]);
        bands = bands || ChangesBands(event_index.pages().back().summaries.back().kind);
    }
    if (bands) event_index.MarkBands(here_.cluster.servers(), event_index.last(), now());
    Branch& branch = branches_[here_.branch];
    branch.work += work;
    work_ += work;
    const EventId copied = branch.checkpoints.empty()
                               ? branch.fork_event
                               : branch.checkpoints.back().cluster->last_event();
    const bool due = here_.cluster.last_event() >= copied + limits_.checkpoint_every ||
                     branch.work >= limits_.replay_work / 8;
    if (due && here_.cluster.position().quiescent) {
        MarkEnd();
        AddCheckpoint();
        TrimSummaries();
    }
}

void History::MarkEnd() {
    Branch& branch = branches_[here_.branch];
    branch.end = position();
    branch.end_event = here_.cluster.last_event();
}

void History::SimulateUntil(Micros t) {
    Cluster& cluster = here_.cluster;
    for (auto due = cluster.NextDue(); due.has_value() && *due <= t; due = cluster.NextDue()) {
        if (!CheckMemoryBudget(true)) return MarkEnd();
        if (CancelNextIfFailing()) continue;
        cluster.StepEvent();
        IndexNewEvents();
    }
    cluster.RunUntil(t);
    IndexNewEvents();
    MarkEnd();
}

bool History::CancelNextIfFailing() {
    const auto number = here_.cluster.next_command();
    if (!number.has_value()) return false;
    Status status = CheckCommandWork();
    if (status.ok()) {
        Cluster trial = here_.cluster.SaveState();
        trial.StepEvent();
        status = trial.TakeFailure();
        branches_[here_.branch].work +=
            CountCommand(trial, here_.cluster.last_event(), position(), status);
    }
    if (status.ok()) return false;
    failure_ = std::move(status);
    failed_ = *number;
    MarkEnd();
    (void)Perform(Cancel{*number});
    return true;
}

bool History::SimulateStep(StepUnit unit) {
    if (!CheckMemoryBudget(true)) return false;
    while (CancelNextIfFailing()) continue;
    const bool stepped =
        unit == StepUnit::kStage ? here_.cluster.StepStage() : here_.cluster.StepEvent();
    IndexNewEvents();
    MarkEnd();
    return stepped;
}

// ---- Actions ----

Status History::Perform(const Command& command) {
    const Position before = position();
    const EventId last = here_.cluster.last_event();
    std::uint64_t work = 0;
    const auto execute = [&](Cluster& cluster) {
        Status status = cluster.Do(command);
        work = CountCommand(cluster, last, before, status);
        return status;
    };
    if (!at_end()) {
        Cluster trial = here_.cluster.SaveState();
        RAFT_RETURN_IF_ERROR(execute(trial));
        LeaveRecordedFuture();
    }
    CountNewEvents();
    RAFT_RETURN_IF_ERROR(execute(here_.cluster));
    action_bytes_ += CountNewEvents();
    retained_bytes_ += sizeof(HistoryAction);
    congested_ = false;
    Branch& branch = branches_[here_.branch];
    here_.actions += 1;
    branch.work += work;
    branch.actions.push_back({before, command, position()});
    IndexNewEvents();
    branch.event_index.MarkBands(here_.cluster.servers(), branch.event_index.last(), now());
    MarkEnd();
    return Status::Ok();
}

// ---- Truncation and rollback ----

void History::LeaveRecordedFuture() {
    if (at_end()) return;
    if (AheadIsUndone()) {
        TruncateBranch(here_, here_.cluster.last_event());
        branches_[here_.branch].cuts += 1;
        branches_[here_.branch].cut = position();
        changes_ += 1;
    } else {
        Fork(FreshName());
    }
}

bool History::AheadIsUndone() const {
    if (!undone_from_.has_value() || *undone_from_ != position()) return false;
    // The part before the fork belongs to the parent.
    if (position() < branches_[here_.branch].fork) return false;
    const auto is_ahead = [this](const Position& other) { return other > position(); };
    const auto& bookmarks = branches_[here_.branch].bookmarks;
    return std::none_of(bookmarks.begin(), bookmarks.end(),
                        [&](const Bookmark& one) { return is_ahead(one.position); }) &&
           std::none_of(branches_.begin(), branches_.end(), [&](const Branch& other) {
               return !other.pruned && other.parent == here_.branch && is_ahead(other.fork);
           });
}

void History::TruncateBranch(const Replay& end, EventId last) {
    Branch& branch = branches_[end.branch];
    EventIndex& event_index = branch.event_index;
    // Truncating within a page requires its summaries.
    if (last >= event_index.first()) LoadSummaries(end.branch, event_index.PageOf(last));
    branch.end = end.position();
    branch.end_event = last;
    branch.work = ReplayWork(branch, branch.end);
    std::erase_if(branch.checkpoints,
                  [&](const Checkpoint& one) { return one.position > branch.end; });
    std::erase_if(branch.actions, [&](const struct HistoryAction& action) {
        return action.position.actions >= branch.end.actions;
    });
    event_index.Truncate(last, SendEventsOf(end.cluster.network()));
    RecountRetainedBytes();
}

History::Mark History::SaveState() {
    const Branch& branch = branches_[here_.branch];
    return {{here_.cluster.SaveState(), here_.actions, here_.branch}, branch.end, branch.end_event};
}

void History::RollBackTo(Mark mark) {
    // An observer that has already consumed some of the discarded events must resynchronize.
    const EventId last = mark.here.cluster.last_event();
    const std::vector<Event>& events = here_.cluster.events();
    const EventId read = events.empty() ? here_.cluster.last_event() : events.front().id - 1;
    if (read > last) jumps_ += 1;
    if (branches_[mark.here.branch].end != mark.end) {
        // Replay from the mark to the branch's former end, and truncate there.
        Replay end{mark.here.cluster, mark.here.actions, mark.here.branch};
        end.cluster.SetRecording(false);
        ReplayTo(end, mark.end);
        TruncateBranch(end, mark.end_event);
    }
    here_.cluster.RollBackTo(std::move(mark.here.cluster));
    here_.actions = mark.here.actions;
    here_.branch = mark.here.branch;
    event_bytes_ = counted_ = 0;
    congested_ = false;
}

Status History::RollBackOnFailure(const Mark& mark) {
    Status status = TakeFailure();
    if (status.ok()) return status;
    const std::uint64_t number = failed_;
    const HistoryCursor cursor{mark.here.branch, mark.here.position()};
    RollBackTo(mark);
    if (number == 0) return status;
    // Cancel the failed command, or time could never pass it. The cancellation goes at the end of
    // the branch, because the earlier part was simulated with the command still scheduled.
    if (!at_end()) Go({cursor.branch, branches_[cursor.branch].end});
    (void)Perform(Cancel{number});
    if (cursor.position != branches_[cursor.branch].actions.back().position) Go(cursor);
    return status;
}

// ---- Memory ----

namespace {

// An entry with a short command, in the log storage that all copies share, and the event with
// which a restarted server applies it: that server applies its whole log in one step.
constexpr std::size_t kBytesOfEntry = 200 + 2 * sizeof(Event);

std::size_t CommandBytes(const Entry& entry) {
    const LogCommand* const command = entry.command();
    return command == nullptr ? 0 : command->operation.key.size() + command->operation.value.size();
}

// The server's memory beyond its queues. Only entries that equal those in `committed` are shared.
std::size_t UnsharedBytes(const Server& server, const Log& committed) {
    // Heap memory of a typical idle server, and of one key or session in its state machine.
    constexpr std::size_t kAround = 4096;
    constexpr std::size_t kInMachine = 128;
    constexpr Index kEntriesPerByte = 32;  // For the page pointers of its log and its disk's.
    const Node& node = server.node();
    const Log& log = node.log();
    std::size_t bytes = sizeof(Server) + kAround + node.stored_chunks().value_or(0) +
                        (log.last_index() - log.base().index) / kEntriesPerByte;
    for (const auto& [key, value] : server.machine().values())
        bytes += kInMachine + key.size() + value.size();
    for (const auto& [client, session] : server.machine().sessions())
        bytes += kInMachine + (session.last_value ? session.last_value->size() : 0);
    if (node.snapshot() != nullptr && node.snapshot()->data != nullptr)
        bytes += node.snapshot()->data->size();
    if (log.empty() || committed.Matches(log.last())) return bytes;
    const Index shared =
        committed.Matches({log.TermAt(committed.last_index()).value_or(0), committed.last_index()})
            ? committed.last_index()
            : node.commit_index();
    const Index own = log.last_index() - std::clamp(shared, log.base().index, log.last_index());
    return bytes + own * (2 * sizeof(Entry) + CommandBytes(log.At(log.last_index())));
}

// The memory that a copy does not share with others.
std::size_t UnsharedBytes(const Cluster& cluster) {
    const Network& network = cluster.network();
    std::size_t bytes = sizeof(Cluster) + BacklogBytes(cluster.simulation()) +
                        cluster.clients().size() * sizeof(Client) +
                        cluster.simulation().scheduled.size() * sizeof(ScheduledCommand) +
                        (network.capacity() - network.size()) * sizeof(InFlightMessage);
    for (const Server& server : cluster.servers())
        bytes += UnsharedBytes(server, cluster.simulation().safety.committed());
    return bytes;
}

// Returns `Checkpoint::command_bytes` for `cluster`. `previous` is null for the first checkpoint.
std::size_t CommandBytes(const Cluster& cluster, const Checkpoint* previous) {
    const Log& log = cluster.simulation().safety.committed();
    std::size_t bytes = previous == nullptr ? 0 : previous->command_bytes;
    const Index counted =
        previous == nullptr ? 0 : previous->cluster->simulation().safety.committed().last_index();
    for (Index index = std::max(counted + 1, log.first_index()); index <= log.last_index(); ++index)
        bytes += CommandBytes(log.At(index));
    return bytes;
}

Index LongestLog(const Cluster& cluster) {
    Index longest = 0;
    for (const Server& server : cluster.servers()) {
        longest = std::max(longest, server.node().log().last_index());
    }
    // The safety monitor keeps the committed entries, even if every disk is wiped.
    return std::max(longest, cluster.simulation().safety.committed().last_index());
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
    here_.cluster.ShareLogsWith(here_.cluster);
    Replay copy{here_.cluster.SaveState(), here_.actions, here_.branch};
    (void)copy.cluster.TakeFailure();
    const std::size_t bytes = UnsharedBytes(copy.cluster);
    Branch& own = branches_[here_.branch];
    const Checkpoint* previous = own.checkpoints.empty() ? nullptr : &own.checkpoints.back();
    if (previous == nullptr && own.parent.has_value()) previous = &BeforeFork(own);
    const std::size_t command_bytes = CommandBytes(copy.cluster, previous);
    own.checkpoints.push_back({position(), std::make_shared<const Cluster>(std::move(copy.cluster)),
                               bytes, command_bytes, std::exchange(own.work, 0)});
    copy_work_ = WorkOfCopying(bytes);
    work_ += copy_work_;
    const auto too_many = [this] {
        std::size_t taken = 0;
        for (const Branch& branch : branches_) {
            for (const Checkpoint& one : branch.checkpoints) taken += one.bytes;
        }
        return checkpoints() > limits_.checkpoints || taken > limits_.checkpoint_bytes;
    };
    while (too_many() && EvictCheckpoint()) continue;
    RecountRetainedBytes();
}

const Checkpoint& History::BeforeFork(const Branch& branch) const {
    for (const Branch* on = &branch;; on = &branches_[*on->parent]) {
        const auto& all = branches_[*on->parent].checkpoints;
        const auto after = std::partition_point(all.begin(), all.end(), [&](const Checkpoint& one) {
            return one.position <= on->fork;
        });
        if (after != all.begin()) return *(after - 1);
    }
}

// Evicts the checkpoint whose removal leaves the smallest gap, tolerating longer gaps further in
// the past, but none above `replay_work`. The very first checkpoint and the one just added are
// never evicted.
bool History::EvictCheckpoint() {
    Branch* victim_branch = nullptr;
    std::size_t victim_index = 0;
    double lowest_cost = 0;
    const auto every = static_cast<double>(limits_.checkpoint_every);
    for (BranchId id = 0; id < branches_.size(); ++id) {
        Branch& branch = branches_[id];
        const auto& all = branch.checkpoints;
        const std::size_t end = id == here_.branch ? all.size() - 1 : all.size();
        for (std::size_t i = id == 0 ? 1 : 0; i < end; ++i) {
            const std::uint64_t next_work = i + 1 < all.size() ? all[i + 1].work : branch.work;
            if (all[i].work + next_work > limits_.replay_work) continue;
            const Checkpoint& before = i == 0 ? BeforeFork(branch) : all[i - 1];
            const EventId after =
                i + 1 < all.size() ? all[i + 1].cluster->last_event() : branch.end_event;
            const auto gap = static_cast<double>(after - before.cluster->last_event());
            const auto age = static_cast<double>(branch.end_event - all[i].cluster->last_event());
            const double missed = gap / (1 + std::log2(1 + age / every));
            if (victim_branch != nullptr && missed >= lowest_cost) continue;
            victim_branch = &branch;
            victim_index = i;
            lowest_cost = missed;
        }
    }
    if (victim_branch == nullptr) return false;
    auto& all = victim_branch->checkpoints;
    (victim_index + 1 < all.size() ? all[victim_index + 1].work : victim_branch->work) +=
        all[victim_index].work;
    all.erase(all.begin() + static_cast<std::ptrdiff_t>(victim_index));
    return true;
}

std::size_t History::checkpoints() const {
    std::size_t count = 0;
    for (const Branch& branch : branches_) count += branch.checkpoints.size();
    return count;
}

// ---- Event summaries ----

std::optional<std::size_t> History::PageToEvict(BranchId branch) const {
    const auto& pages = branches_[branch].event_index.pages();
    const std::size_t protected_pages = branch == here_.branch ? limits_.protected_pages : 0;
    for (std::size_t number = 0; number + protected_pages < pages.size(); ++number) {
        if (pages[number].summaries.empty()) continue;
        const auto recently_loaded =
            std::find(loaded_.begin(), loaded_.end(), std::pair(branch, number));
        if (recently_loaded == loaded_.end()) return number;
    }
    return std::nullopt;
}

void History::TrimSummaries() {
    // The most recently loaded pages are protected from eviction.
    while (loaded_.size() > limits_.protected_pages) loaded_.pop_front();
    while (summary_count() > limits_.summaries) {
        std::optional<std::pair<BranchId, std::size_t>> oldest;
        for (BranchId id = 0; id < branches_.size(); ++id) {
            const bool has_more =
                !oldest || branches_[id].event_index.summary_count() >
                               branches_[oldest->first].event_index.summary_count();
            if (!has_more) continue;
            if (const auto page = PageToEvict(id)) oldest = {id, *page};
        }
        if (!oldest) return;
        branches_[oldest->first].event_index.DropSummaries(oldest->second);
    }
}

std::size_t History::summary_count() const {
    std::size_t count = 0;
    for (const Branch& branch : branches_) count += branch.event_index.summary_count();
    return count;
}

// ---- Memory accounting ----

void History::RecountRetainedBytes() {
    const auto shared = [](const Checkpoint& one) {
        // Each server has its own pointers to the shared entries, of about a byte per entry.
        return one.command_bytes +
               LongestLog(*one.cluster) * (kBytesOfEntry + one.cluster->servers().size());
    };
    retained_bytes_ = summary_count() * sizeof(EventSummary);
    for (const Branch& branch : branches_) {
        retained_bytes_ +=
            branch.event_index.fixed_bytes() + branch.actions.size() * sizeof(HistoryAction);
        if (branch.checkpoints.empty()) continue;
        for (const Checkpoint& one : branch.checkpoints) retained_bytes_ += one.bytes;
        const std::size_t before = branch.parent.has_value() ? shared(BeforeFork(branch)) : 0;
        const std::size_t after = shared(branch.checkpoints.back());
        retained_bytes_ += after - std::min(before, after);
    }
}

std::uint64_t History::ReplayWork(const Branch& branch, const Position& position) {
    const auto next = std::ranges::partition_point(
        branch.checkpoints, [&](const Checkpoint& one) { return one.position <= position; });
    return next == branch.checkpoints.end() ? branch.work : next->work;
}

std::uint64_t History::CountCommand(const Cluster& cluster, EventId last, const Position& before,
                                    const Status& status) {
    // A tick emits no event unless a timer fires. A command may copy the cluster, and may search
    // all messages for each event.
    constexpr std::uint64_t kSearchedPerUnit = 512;
    const std::uint64_t events = cluster.last_event() - last;
    std::uint64_t work = copy_work_ + (cluster.position().stages - before.stages) / kStages +
                         events * (1 + cluster.network().capacity() / kSearchedPerUnit);
    // Such a command was rolled back, so its work can no longer be read from the cluster.
    if (!status.ok() && status.error().english().ends_with(TooManyEventsAtOnce().error().english()))
        work += kWorkPerFrameMax;
    CountCommandWork(work);
    return work;
}

void History::CountCommandWork(std::uint64_t work) {
    constexpr std::uint64_t kOrdinaryWork = 250;
    work_ += work;
    command_work_ += work - std::min(work, kOrdinaryWork);
}

Status History::CheckCommandWork(std::uint64_t earlier) const {
    if (earlier + command_work_ <= limits_.command_work) return Status::Ok();
    return Refused(
        _("the commands that take no simulated time have needed too much computation; use fewer "
          "or smaller ones, or start over with a command such as \"cluster 5\""));
}

void History::CountSteps(std::uint64_t steps) const {
    if (limits_.steps != nullptr) *limits_.steps -= std::min(steps, *limits_.steps);
}

std::size_t History::CountNewEvents() {
    const std::vector<Event>& events = here_.cluster.events();
    std::size_t bytes = 0;
    for (; counted_ < events.size(); ++counted_) bytes += BytesOf(events[counted_]);
    unmeasured_bytes_ += bytes;
    // Count twice: a growing vector temporarily holds two copies.
    event_bytes_ += 2 * bytes;
    return 2 * bytes;
}

bool History::BacklogExceeds(std::size_t max_bytes) {
    // Whatever joins the backlog is reported by an event of about its size, or takes a step.
    unmeasured_bytes_ += sizeof(Event);
    if (unmeasured_bytes_ < kBacklogBytesMax / 16) return false;
    const std::size_t bytes = BacklogBytes(here_.cluster.simulation());
    if (bytes <= kBacklogBytesMax) unmeasured_bytes_ = 0;
    return bytes > max_bytes;
}

// The limits are above those for time, so that the user can still act when time has stopped.
Status History::CheckRoomForAction() {
    RAFT_RETURN_IF_ERROR(CheckCommandWork());
    CountNewEvents();
    if (action_bytes_ > limits_.bytes / 4 * 3) {
        return Refused(
            _("the preceding commands have caused too many events; use fewer commands in a row"));
    }
    if (retained_bytes_ + event_bytes_ > limits_.bytes + limits_.bytes / 8) return TooMuchToHold();
    if (BacklogExceeds(kBacklogBytesMax + kBacklogBytesMax / 2)) return BacklogTooLarge();
    return at_end() || AheadIsUndone() ? Status::Ok() : CheckRoomForBranch();
}

Status History::CheckRoomForBranch() const {
    RAFT_RETURN_IF_ERROR(CheckCommandWork());
    std::size_t count = 0;
    std::size_t bytes = 0;
    for (const Branch& branch : branches_) {
        count += branch.pruned ? 0 : 1;
        bytes += sizeof(Branch) + branch.event_index.fixed_bytes();
    }
    if (count >= limits_.branches) {
        return Refused(FormatText(_("there are already {most} branches; prune one first"),
                                  {{"most", limits_.branches}}));
    }
    if (bytes <= limits_.bytes / 8) return Status::Ok();
    return Refused(
        _("the branches need too much memory; start over with a command such as "
          "\"cluster 5\""));
}

bool History::CheckMemoryBudget(bool simulating) {
    CountNewEvents();
    const std::size_t left = limits_.bytes - std::min(retained_bytes_, limits_.bytes);
    // Replaying the past always gets at least a quarter of the budget.
    const bool fits = event_bytes_ < (simulating ? left : std::max(left, limits_.bytes / 4));
    // If there is a step budget, exceeding the memory limit exhausts it.
    if (simulating || !fits) CountSteps(fits ? 1 : std::numeric_limits<std::uint64_t>::max());
    congested_ = simulating && BacklogExceeds(kBacklogBytesMax);
    if (fits && !(simulating && full())) return true;
    failure_ = congested_ ? BacklogTooLarge() : TooMuchToHold();
    failed_ = 0;
    return false;
}

void History::ClearEvents() {
    CountNewEvents();
    here_.cluster.ClearEvents();
    event_bytes_ = action_bytes_ = counted_ = 0;
}

}  // namespace raft::sim
