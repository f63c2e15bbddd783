// The navigation side of `History`: executing commands, seeking, and deterministic replay.

#include "raft/sim/history/history.h"

#include <algorithm>
#include <limits>
#include <memory>
#include <utility>

#include "raft/check.h"
#include "raft/sim/cluster/conditions.h"
#include "raft/sim/history/look.h"
#include "raft/sim/language/history_commands.h"
#include "raft/sim/language/script.h"
#include "raft/sim/language/setup_commands.h"
#include "raft/sim/language/time_commands.h"

namespace raft::sim {

// ---- Executing a command ----

template <class One, class... Others>
Outcome History::DoOneOf(const Command& command) {
    if (const auto* const one = command.As<One>()) return DoOne(*one);
    if constexpr (sizeof...(Others) > 0) return DoOneOf<Others...>(command);
    RAFT_CHECK(false);
}

Outcome History::Do(const Command& command) {
    switch (KindOf(command)) {
        case CommandKind::kAct:
        case CommandKind::kQuiet:
        case CommandKind::kLesson:
            return Perform(command);
        case CommandKind::kQuestion:
            return here_.cluster.Do(command);
        case CommandKind::kTime:
            return DoAtOnce(Begin(command));
        case CommandKind::kHistory:
            return DoOneOf<GoBack, GoTo, MakeBranch, SwitchBranch, RenameBranch, PruneBranch,
                           SetBookmark, RemoveBookmark, Undo, Redo>(command);
        case CommandKind::kBeginning: {
            const EventId last = here_.cluster.last_event();
            if (Outcome refused = here_.cluster.Do(command)) return refused;
            Restart(last);
            return std::nullopt;
        }
    }
    return std::nullopt;
}

// ---- Commands that move the cursor ----

namespace {

// The equivalent of `IsStep` for an event summary.
bool Counts(const EventNote& note, StepUnit unit) {
    const NoteKind kind = note.kind;
    switch (unit) {
        case StepUnit::kMessage:
            return kind == NoteKind::kDelivered;
        case StepUnit::kRole:
            return kind == NoteKind::kRole;
        case StepUnit::kCommit:
            return kind == NoteKind::kCommit;
        case StepUnit::kTerm:
            return kind == NoteKind::kTerm || (kind == NoteKind::kRole && note.peer != 0);
        case StepUnit::kViolation:
            return kind == NoteKind::kViolation || kind == NoteKind::kStall;
        default:
            return false;
    }
}

bool SetsUp(const Command& command) {
    return command.Is<SetSeed, SetOption, Given>();
}

// Greater than every event id.
constexpr EventId kWithoutEnd = std::numeric_limits<EventId>::max();

Words NoneBefore(StepUnit unit) {
    switch (unit) {
        case StepUnit::kEvent:
        case StepUnit::kStage:
            return _("this is the beginning");
        case StepUnit::kMessage:
            return _("no message that arrived lies before here");
        case StepUnit::kRole:
            return _("no change of role lies before here");
        case StepUnit::kCommit:
            return _("no commit lies before here");
        case StepUnit::kTerm:
            return _("no new term lies before here");
        case StepUnit::kViolation:
            return _("no violation lies before here");
        case StepUnit::kBookmark:
            return _("no bookmark lies before here");
    }
    RAFT_CHECK(false);
}

}  // namespace

// ---- Advancing time ----

void History::RunUntil(Micros t) {
    // Replay in slices, so that the memory limit is checked in time.
    constexpr Micros kPiece = 100 * kMillisecond;
    if (t < now()) return;
    while (!at_end()) {
        if (!Gather(false)) return;
        TravelUntil(here_, std::min(t, now() + kPiece));
        // Replayed entries share storage with the checkpoints.
        const auto& copies = branches_[OwnerOf(spot())].checkpoints;
        if (!copies.empty()) here_.cluster.ShareLogsWith(*copies.back().cluster);
        if (now() == t) break;
    }
    if (at_end()) LiveUntil(t);
}

bool History::StepEvent() {
    if (!at_end() && !Gather(false)) return false;
    if (!at_end() && TravelMove(here_)) return true;
    return LiveStep(StepUnit::kEvent);
}

bool History::StepStage() {
    if (!at_end() && !Gather(false)) return false;
    if (!at_end() && TravelStage(here_)) return true;
    return LiveStep(StepUnit::kStage);
}

std::optional<Micros> History::NextDue() const {
    const auto due = here_.cluster.NextDue();
    const Act* const act = at_end() ? nullptr : NextAct(here_);
    if (act == nullptr || (due.has_value() && *due < act->place.at)) return due;
    return act->place.at;
}

bool History::RunTowards(Micros t, EventId last) {
    // Short enough that little happens in one slice, even under the heaviest load.
    constexpr Micros kPiece = 100;
    for (;;) {
        const Micros next = std::max(NextDue().value_or(t), now() + kPiece);
        RunUntil(last == kWithoutEnd ? t : std::min(t, next));
        const bool stuck = failure_.has_value() && failed_ == 0;
        if (now() >= t || stuck) return true;
        if (here_.cluster.last_event() >= last) return false;
    }
}

// ---- Commands that advance time ----

bool TakesTime(const Command& command) {
    const auto* const go = command.As<GoTo>();
    return KindOf(command) == CommandKind::kTime ||
           (go != nullptr && go->kind == GoTo::Kind::kMoment);
}

History::Passage History::Begin(const Command& command) {
    failure_.reset();
    const auto refuse = [](Refusal refusal) {
        return Passage{.go_on = [refusal = std::move(refusal)](History& history, EventId) {
            return history.IsOver(refusal);
        }};
    };
    if (const auto* run = command.As<RunFor>()) {
        return run->length > kLengthMax ? refuse(TooLong()) : PassTo(now() + run->length);
    }
    if (const auto* until = command.As<RunUntilHolds>()) {
        if (Outcome unknown = here_.cluster.UnknownIn(until->condition)) return refuse(*unknown);
        return until->within > kLengthMax ? refuse(TooLong()) : PassUntil(*until);
    }
    if (const auto* step = command.As<StepOnce>()) {
        return step->count > kStepsMax ? refuse(TooManySteps(kStepsMax)) : PassSteps(*step);
    }
    const Place end = branches_[here_.branch].end;
    const Micros at = command.As<GoTo>()->at;
    if (at > end.at + kLengthMax) return refuse(TooLong());
    if (at <= end.at) {
        GoUntil(at);
        return {.go_on = [](History&, EventId) { return true; }};
    }
    Passage passage = PassTo(at);
    Go({here_.branch, end});
    return passage;
}

Outcome History::DoAtOnce(const Passage& passage) {
    while (!passage.go_on(*this, kWithoutEnd)) continue;
    return TakeFailure();
}

void History::GiveUp(const Passage& passage) {
    if (passage.before != nullptr) GoBackTo(*passage.before);
    failure_.reset();
}

bool History::IsOver(Outcome outcome) {
    failure_ = std::move(outcome);
    return true;
}

History::Passage History::PassTo(Micros t) {
    const auto before = std::make_shared<const Mark>(Remember());
    return {before, [before, t](History& history, EventId last) {
                return history.RunTowards(t, last) && history.IsOver(history.OrGoBackTo(*before));
            }};
}

History::Passage History::PassUntil(const RunUntilHolds& command) {
    const auto before = std::make_shared<const Mark>(Remember());
    const auto go_on = [before, deadline = now() + command.within, within = command.within,
                        watch = ConditionWatch(command.condition, here_.cluster.last_event())](
                           History& history, EventId last) mutable {
        while (!watch.Holds(history.cluster().simulation())) {
            if (history.cluster().last_event() >= last) return false;
            const auto due = history.NextDue();
            if (!due.has_value() || *due > deadline) {
                Refusal refusal = NotWithin(watch, within, history.cluster().simulation());
                history.GoBackTo(*before);
                return history.IsOver(std::move(refusal));
            }
            history.StepEvent();
            if (Outcome failure = history.OrGoBackTo(*before)) return history.IsOver(failure);
        }
        return true;
    };
    return {before, go_on};
}

History::Passage History::PassSteps(const StepOnce& command) {
    const auto before = std::make_shared<const Mark>(Remember());
    const Steps begun{.unit = command.unit, .left = command.count, .deadline = now() + kLengthMax};
    return {before, [before, steps = begun](History& history, EventId last) mutable {
                while (steps.left > 0) {
                    if (history.cluster().last_event() >= last) return false;
                    if (Outcome refused = history.StepTowards(steps)) {
                        history.GoBackTo(*before);
                        return history.IsOver(std::move(refused));
                    }
                    if (Outcome failure = history.OrGoBackTo(*before)) {
                        return history.IsOver(std::move(failure));
                    }
                }
                return true;
            }};
}

Outcome History::StepTowards(Steps& steps) {
    if (steps.unit == StepUnit::kBookmark) {
        steps.left -= 1;
        return StepToBookmark();
    }
    if (steps.passed == kStepsMax) return NotReached(kStepsMax);
    const auto due = NextDue();
    if (!due.has_value()) return NothingDue(steps.passed > 0);
    if (*due > steps.deadline) return NotReached(kStepsMax);
    const EventId last = here_.cluster.last_event();
    steps.passed += 1;
    steps.unit == StepUnit::kStage ? StepStage() : StepEvent();
    const std::vector<Event>& events = here_.cluster.events();
    bool found = steps.unit == StepUnit::kStage || steps.unit == StepUnit::kEvent;
    for (auto event = events.rbegin(); event != events.rend() && event->id > last; ++event) {
        found = found || IsStep(*event, steps.unit);
    }
    if (found) {
        steps = {.unit = steps.unit, .left = steps.left - 1, .deadline = now() + kLengthMax};
    }
    return std::nullopt;
}

Outcome History::StepToBookmark() {
    for (const BranchId on : PathTo(here_.branch)) {
        for (const Bookmark& bookmark : branches_[on].bookmarks) {
            const bool ahead =
                bookmark.place > place() && bookmark.place <= EndOn(on, here_.branch);
            if (!ahead) continue;
            Go({here_.branch, bookmark.place});
            return std::nullopt;
        }
    }
    return Refused(_("no bookmark lies ahead on this branch"));
}

// ---- Stepping backwards ----

Place History::StartOf(BranchId branch) const {
    const Place begun = branches_.front().fork;
    Place start = begun;
    for (const struct Act& act : branches_.front().acts) {
        const bool early = act.place.steps == begun.steps && act.place.at == begun.at;
        if (!early || !SetsUp(act.command)) break;
        start.acts = act.place.acts + 1;
        start.stages = act.place.stages;
    }
    // A branch that forks during setup shares only the setup before its fork.
    const std::vector<BranchId> path = PathTo(branch);
    return path.size() > 1 ? std::min(start, branches_[path[1]].fork) : start;
}

std::optional<EventId> History::LastOf(StepUnit unit, EventId until) {
    for (BranchId on = here_.branch;; on = *branches_[on].parent) {
        Chronicle& chronicle = branches_[on].chronicle;
        EventId id = std::min(until, LastEventOn(on, here_.branch));
        while (id >= chronicle.first()) {
            const std::size_t number = chronicle.PageOf(id);
            const Chronicle::Page& page = chronicle.pages()[number];
            const bool none = (unit == StepUnit::kCommit && page.commits == 0) ||
                              (unit == StepUnit::kMessage && page.delivered == 0);
            if (!none) LoadNotes(on, number);
            for (; !none && id >= page.first; --id) {
                if (Counts(page.notes[id - page.first], unit)) return id;
            }
            id = page.first - 1;
        }
        if (!branches_[on].parent.has_value()) return std::nullopt;
    }
}

std::optional<Spot> History::BeforeMoves(std::uint32_t count, bool stage) {
    const Place here = place();
    const Place first = StartOf(here_.branch);
    if (here <= first) return std::nullopt;
    const std::uint64_t wanted = here.moves() - std::min<std::uint64_t>(count, here.moves());
    if (wanted < first.moves() || here.moves() == first.moves()) {
        return Spot{here_.branch, first};
    }
    Replay replay = From(
        here_.branch, [&](const Place& place, const Cluster&) { return place.moves() < wanted; });
    if (replay.place() < first) Travel(replay, first);
    while (replay.place().moves() < wanted && TravelMove(replay)) continue;
    // Going back one stage lands inside the last step, unless the last move was an action.
    if (stage && here.part > 0 && replay.place().steps < here.steps) {
        do {
            replay.cluster.StepStage();
        } while (replay.place().stages + 1 < here.stages);
    }
    return Spot{here_.branch, replay.place()};
}

std::optional<Spot> History::Before(StepUnit unit, std::uint32_t count) {
    if (unit == StepUnit::kEvent) return BeforeMoves(count, false);
    if (unit == StepUnit::kStage) return BeforeMoves(1, true);
    if (unit == StepUnit::kBookmark) {
        std::optional<Spot> last;
        for (const BranchId on : PathTo(here_.branch)) {
            for (const Bookmark& bookmark : branches_[on].bookmarks) {
                const bool behind =
                    bookmark.place < place() && bookmark.place <= EndOn(on, here_.branch);
                if (behind) last = Spot{here_.branch, bookmark.place};
            }
        }
        return last;
    }
    const Place first = StartOf(here_.branch);
    const auto event = LastOf(unit, here_.cluster.last_event());
    if (!event.has_value() || place() <= first) return std::nullopt;
    Replay replay = FromBeforeEvent(here_.branch, *event);
    if (replay.place() < first) Travel(replay, first);
    return Spot{here_.branch, TravelPast(replay, *event)};
}

Outcome History::DoOne(const GoBack& command) {
    const bool at_once = command.unit == StepUnit::kEvent;
    const std::uint32_t times = at_once ? 1 : command.count;
    for (std::uint32_t i = 0; i < times; ++i) {
        const auto spot = Before(command.unit, command.count);
        if (spot.has_value()) {
            Go(*spot);
        } else if (i == 0) {
            return Refused(NoneBefore(command.unit));
        } else {
            break;
        }
    }
    return std::nullopt;
}

// ---- goto ----

Outcome History::DoOne(const GoTo& command) {
    switch (command.kind) {
        case GoTo::Kind::kMoment:
            return DoAtOnce(Begin(command));
        case GoTo::Kind::kStart:
            Go({here_.branch, StartOf(here_.branch)});
            return std::nullopt;
        case GoTo::Kind::kEnd:
            Go({here_.branch, branches_[here_.branch].end});
            return std::nullopt;
        case GoTo::Kind::kBookmark: {
            const auto spot = FindBookmark(command.bookmark);
            if (!spot.has_value()) return NoBookmark(command.bookmark);
            Go(*spot);
            return std::nullopt;
        }
        case GoTo::Kind::kEvent: {
            const auto spot = SpotOf(here_.branch, command.event);
            if (!spot.has_value()) {
                return Refusal{
                    Refusal::Code::kUnknown,
                    Fill(_("no event {event} on this branch; its last one is {last}"),
                         {{"event", command.event}, {"last", branches_[here_.branch].end_event}})};
            }
            Go(*spot);
            return std::nullopt;
        }
    }
    return std::nullopt;
}

// ---- Replay from the nearest checkpoint ----

namespace {

// Simulates up to `to`. REQUIRES: no action lies in between.
void Pass(Cluster& cluster, const Place& to) {
    if (cluster.place().steps < to.steps) cluster.RunUntil(to.at - 1);
    while (cluster.place().steps < to.steps) {
        const bool into_it = !to.resting && cluster.place().steps + 1 == to.steps;
        RAFT_CHECK(into_it ? cluster.StepStage() : cluster.StepEvent());
    }
    while (cluster.place().stages < to.stages) RAFT_CHECK(cluster.StepStage());
    if (cluster.now() < to.at) cluster.RunUntil(to.at);
}

}  // namespace

// ---- Choosing the starting point ----

History::Replay History::From(BranchId branch, const IsBefore& is_before) {
    // Find the latest checkpoint on the path that is not past the target, or else the very first.
    const Checkpoint* nearest = nullptr;
    for (BranchId on = branch; nearest == nullptr;) {
        const Branch& own = branches_[on];
        const auto first_after = std::partition_point(
            own.checkpoints.begin(), own.checkpoints.end(), [&](const Checkpoint& one) {
                return one.place <= EndOn(on, branch) && is_before(one.place, *one.cluster);
            });
        if (first_after != own.checkpoints.begin()) nearest = &*(first_after - 1);
        if (!own.parent.has_value()) break;
        on = *own.parent;
    }
    if (nearest == nullptr) nearest = &branches_.front().checkpoints.front();
    CountSteps(std::min(limits_.checkpoint_every, branches_[branch].end_event));
    // The cursor may be nearer.
    const BranchId owner = OwnerOf(spot());
    const std::vector<BranchId> path = PathTo(branch);
    const bool on_path =
        std::find(path.begin(), path.end(), owner) != path.end() && place() <= EndOn(owner, branch);
    const bool from_here = on_path && place() > nearest->place && is_before(place(), here_.cluster);
    Replay replay{from_here ? here_.cluster.Remember() : *nearest->cluster,
                  from_here ? here_.acts : nearest->place.acts, branch};
    (void)replay.cluster.TakeFailure();
    replay.cluster.SetRecording(false);
    return replay;
}

History::Replay History::FromBeforeEvent(BranchId branch, EventId event) {
    return From(branch,
                [&](const Place&, const Cluster& cluster) { return cluster.last_event() < event; });
}

// ---- Replaying ----

const Act* History::NextAct(const Replay& replay) const {
    BranchId on = replay.branch;
    while (replay.acts < branches_[on].fork.acts) on = *branches_[on].parent;
    const Branch& own = branches_[on];
    const std::size_t number = replay.acts - own.fork.acts;
    return number < own.acts.size() ? &own.acts[number] : nullptr;
}

void History::DoAgain(Replay& replay, const Act& act) const {
    Pass(replay.cluster, act.place);
    RAFT_CHECK(!replay.cluster.Do(act.command).has_value());
    replay.acts += 1;
    (void)replay.cluster.TakeFailure();
}

void History::Travel(Replay& replay, const Place& to) const {
    while (replay.acts < to.acts) DoAgain(replay, *NextAct(replay));
    Pass(replay.cluster, to);
    (void)replay.cluster.TakeFailure();
    RAFT_CHECK(replay.place() == to);
}

void History::TravelUntil(Replay& replay, Micros at) const {
    const Act* act = NextAct(replay);
    for (; act != nullptr && act->place.at <= at; act = NextAct(replay)) {
        DoAgain(replay, *act);
    }
    const Place& end = branches_[replay.branch].end;
    if (end.at <= at) return Travel(replay, end);
    replay.cluster.RunUntil(at);
    (void)replay.cluster.TakeFailure();
}

bool History::TravelMove(Replay& replay) const {
    const Act* const act = NextAct(replay);
    const Place& bound = act == nullptr ? branches_[replay.branch].end : act->place;
    const Place here = replay.place();
    if (here.steps == bound.steps && here.stages == bound.stages) {
        if (act != nullptr) {
            DoAgain(replay, *act);
            return true;
        }
        Pass(replay.cluster, bound);
        return false;
    }
    // The next action, or the end of the branch, can lie in the middle of a step.
    const bool in_this = bound.steps == here.steps;
    const bool in_next = here.resting && bound.steps == here.steps + 1;
    if (!bound.resting && (in_this || in_next)) {
        Pass(replay.cluster, bound);
    } else {
        replay.cluster.StepEvent();
    }
    (void)replay.cluster.TakeFailure();
    return true;
}

bool History::TravelStage(Replay& replay) const {
    const Act* const act = NextAct(replay);
    const Place& bound = act == nullptr ? branches_[replay.branch].end : act->place;
    const Place here = replay.place();
    if (here.steps == bound.steps && here.stages == bound.stages) return TravelMove(replay);
    replay.cluster.StepStage();
    (void)replay.cluster.TakeFailure();
    return true;
}

Place History::TravelPast(Replay& replay, EventId event) const {
    if (replay.cluster.last_event() >= event) return replay.place();
    Place before = replay.place();
    while (replay.cluster.last_event() < event) {
        before = replay.place();
        if (!TravelMove(replay)) break;
    }
    return before;
}

void History::Arrive(Replay replay) {
    if (replay.branch != here_.branch) branches_[here_.branch].visited = place();
    here_ = std::move(replay);
    here_.cluster.SetRecording(true);
    ClearEvents();
    undone_from_.reset();
    jumps_ += 1;
}

void History::Go(const Spot& spot) {
    Replay replay =
        From(spot.branch, [&](const Place& place, const Cluster&) { return place <= spot.place; });
    Travel(replay, spot.place);
    Arrive(std::move(replay));
}

void History::GoUntil(Micros at) {
    Arrive(At(here_.branch, at));
}

// ---- Inspecting the past ----

Cluster History::At(const Spot& spot) {
    Replay replay =
        From(spot.branch, [&](const Place& place, const Cluster&) { return place <= spot.place; });
    Travel(replay, spot.place);
    replay.cluster.SetRecording(true);
    return std::move(replay.cluster);
}

History::Replay History::At(BranchId branch, Micros at) {
    const Place first = StartOf(branch);
    Replay replay = From(branch, [&](const Place& place, const Cluster&) { return place.at < at; });
    if (replay.place() < first) Travel(replay, first);
    TravelUntil(replay, std::max(at, Micros{0}));
    return replay;
}

Spot History::SpotAt(BranchId branch, Micros at) {
    return {branch, At(branch, at).place()};
}

std::optional<Spot> History::SpotOf(BranchId branch, EventId event) {
    const auto noted = Noted(branch, event);
    if (!noted.has_value()) return std::nullopt;
    Replay replay = FromBeforeEvent(branch, event);
    if (replay.place() < StartOf(branch)) Travel(replay, StartOf(branch));
    TravelPast(replay, event);
    return Spot{branch, replay.place()};
}

std::vector<Event> History::Events(BranchId branch, EventId first, EventId last) {
    std::vector<Event> found;
    for (const Event& event : begun_with_) {
        if (event.id >= first && event.id <= last) found.push_back(event);
    }
    Replay replay = FromBeforeEvent(branch, first);
    replay.cluster.SetRecording(true);
    bool more = true;
    while (more && replay.cluster.last_event() < last) {
        if (replay.cluster.last_event() < first) replay.cluster.ClearEvents();
        more = TravelMove(replay);
    }
    for (const Event& event : replay.cluster.events()) {
        if (event.id >= first && event.id <= last) found.push_back(event);
    }
    return found;
}

std::optional<NotedEvent> History::Noted(BranchId branch, EventId event) {
    for (BranchId on = branch;; on = *branches_[on].parent) {
        Chronicle& chronicle = branches_[on].chronicle;
        if (event >= chronicle.first()) {
            if (event > LastEventOn(on, branch)) return std::nullopt;
            LoadNotes(on, chronicle.PageOf(event));
            return chronicle.Find(event);
        }
        if (!branches_[on].parent.has_value()) return std::nullopt;
    }
}

void History::LoadNotes(BranchId own, std::size_t number) {
    Chronicle& chronicle = branches_[own].chronicle;
    const Chronicle::Page& page = chronicle.pages()[number];
    if (!page.notes.empty()) return;
    Replay replay = FromBeforeEvent(own, page.first);
    replay.cluster.SetRecording(true);
    InFlight in_flight = FlightsOf(replay.cluster.network());
    const EventId last = page.first + page.count - 1;
    while (replay.cluster.last_event() < last && TravelMove(replay)) {
        // If the page is far from the checkpoint, discard earlier events along the way.
        const bool before = replay.cluster.last_event() < page.first;
        if (!before || replay.cluster.events().size() < Chronicle::kPageSize) continue;
        replay.cluster.ClearEvents();
        in_flight = FlightsOf(replay.cluster.network());
    }
    std::vector<Event> events;
    if (!branches_[own].parent.has_value()) events = begun_with_;
    const std::vector<Event>& again = replay.cluster.events();
    events.insert(events.end(), again.begin(), again.end());
    chronicle.RestoreNotes(number, events, std::move(in_flight));
    loaded_.emplace_back(own, number);
    TrimNotes();
}

// Defined out of line so that they are compiled only once.
History::History(const History& other) = default;
History& History::operator=(const History& other) = default;
History::History(History&& other) noexcept = default;
History& History::operator=(History&& other) noexcept = default;
History::~History() = default;

}  // namespace raft::sim
