// The linearizability checker: the search over possible states, and explanations of violations.

#include "raft/sim/cluster/linearizability.h"

#include <algorithm>
#include <charconv>
#include <limits>
#include <utility>

#include "raft/base/check.h"
#include "raft/sim/cluster/print.h"

namespace raft::sim {

// ---- Applying operations and explaining violations ----

namespace {

// Wraps on overflow, as the state machine does.
std::int64_t SumOf(std::int64_t a, std::int64_t b) {
    return static_cast<std::int64_t>(static_cast<std::uint64_t>(a) + static_cast<std::uint64_t>(b));
}

MsgId Naming(const CompletedOperation& operation) {
    constexpr MsgId kRead = _("{client}'s read of {key}");
    if (!operation.kind.has_value()) return kRead;
    switch (*operation.kind) {
        case Operation::Kind::kPut:
            return _("{client}'s put {key} {argument}");
        case Operation::Kind::kIncrement:
            return _("{client}'s increment {key} {argument}");
        case Operation::Kind::kDelete:
            return _("{client}'s delete {key}");
    }
    return kRead;
}

LocalizedText OperationNamed(const std::string& key, const CompletedOperation& operation) {
    return FormatText(Naming(operation), {{"client", PrintClient(operation.client)},
                                          {"key", key},
                                          {"argument", operation.argument}});
}

LocalizedText Shown(const Value& value) {
    if (!value.has_value()) return _("\"no such key\"");
    return LocalizedText(*value);
}

// "C2 read x=1 from S5 (asked at 300ms)".
MsgId Claiming(const CompletedOperation& answer) {
    if (answer.kind.has_value()) {
        return _("{server}'s reply {value} to {operation} (sent at {asked}) is impossible");
    }
    if (answer.value.has_value()) {
        return _("{client} read {key}={value} from {server} (request sent at {asked})");
    }
    return _("{client} read no value for {key} from {server} (request sent at {asked})");
}

LocalizedText ClaimOf(const std::string& key, const CompletedOperation& answer) {
    return FormatText(Claiming(answer), {{"client", PrintClient(answer.client)},
                                         {"key", key},
                                         {"value", Shown(answer.value)},
                                         {"server", PrintServer(answer.answered_by)},
                                         {"operation", OperationNamed(key, answer)},
                                         {"asked", PrintDuration(answer.asked_at)}});
}

// Parses a value as an integer. A non-numeric or absent value counts as 0.
std::int64_t NumberIn(const Value& value) {
    if (!value.has_value()) return 0;
    std::int64_t number = 0;
    const char* const end = value->data() + value->size();
    const auto [stop, error] = std::from_chars(value->data(), end, number);
    return error == std::errc{} && stop == end ? number : 0;
}

}  // namespace

Value ValueAfter(const Value& value, const Operation& operation) {
    switch (operation.kind) {
        case Operation::Kind::kPut:
            return operation.value;
        case Operation::Kind::kIncrement:
            return std::to_string(SumOf(NumberIn(value), operation.amount));
        case Operation::Kind::kDelete:
            return std::nullopt;
    }
    return std::nullopt;
}

void RecentOperations::CountInvoked(const Operation& operation) {
    const bool adds = operation.kind == Operation::Kind::kIncrement && operation.amount >= 0;
    if (!adds) total_ = std::nullopt;
    if (total_.has_value()) total_ = SumOf(*total_, operation.amount);
}

void RecentOperations::CountFailed(const Operation& operation) {
    if (total_.has_value()) total_ = SumOf(*total_, -operation.amount);
}

void RecentOperations::Add(CompletedOperation&& completed) {
    if (kept_.size() < kKept) {
        EnsureCapacity(kept_).push_back(std::move(completed));
        return;
    }
    kept_[oldest_] = std::move(completed);
    oldest_ = (oldest_ + 1) % kKept;
}

// Returns the latest operation that completed before `answer` was invoked and, if `answer` is a
// read, left a different value. Prefers writes to reads; null if there is none.
const CompletedOperation* RecentOperations::Contradicting(const CompletedOperation& answer) const {
    const CompletedOperation* best = nullptr;
    for (std::size_t i = 0; i < kept_.size(); ++i) {
        const CompletedOperation& other = kept_[(oldest_ + i) % kept_.size()];
        if (other.answered_at > answer.asked_at) continue;
        if (!answer.kind.has_value() && other.value == answer.value) continue;
        if (best != nullptr && best->kind.has_value() && !other.kind.has_value()) continue;
        best = &other;
    }
    return best;
}

LinearizabilityViolation RecentOperations::Explain(const std::string& key,
                                                   const CompletedOperation& answer) const {
    const bool command = answer.kind.has_value();
    const auto conflict_with = [&](const LocalizedText& why, EventId other) {
        constexpr MsgId kJoin = _("{claim}, but {why}");
        constexpr MsgId kExplain = _("{claim}: {why}");
        LocalizedText sentence =
            FormatText(command ? kExplain : kJoin, {{"claim", ClaimOf(key, answer)}, {"why", why}});
        return LinearizabilityViolation{std::move(sentence), answer.event, other};
    };
    if (command && *answer.kind != Operation::Kind::kIncrement) {
        return conflict_with(_("the command does not produce that value."), 0);
    }
    // A value above the sum of all increments is best explained as a duplicate execution.
    if (total_.has_value() && NumberIn(answer.value) > *total_) {
        const CompletedOperation* const last =
            kept_.empty() ? nullptr : &kept_[(oldest_ + kept_.size() - 1) % kept_.size()];
        return conflict_with(
            FormatText(_("all increments together add up to only {total}."), {{"total", *total_}}),
            last == nullptr ? 0 : last->event);
    }
    if (const CompletedOperation* const other = Contradicting(answer)) {
        constexpr MsgId kAnswered = _("{operation} had already completed at {time}.");
        constexpr MsgId kAnsweredWith = _("{operation} had already returned {value} at {time}.");
        const bool returned_value =
            !other->kind.has_value() || other->kind == Operation::Kind::kIncrement;
        return conflict_with(FormatText(returned_value ? kAnsweredWith : kAnswered,
                                        {{"operation", OperationNamed(key, *other)},
                                         {"value", Shown(other->value)},
                                         {"time", PrintDuration(other->answered_at)}}),
                             other->event);
    }
    return conflict_with(
        FormatText(_("no ordering of the operations on {key} explains that result."),
                   {{"key", key}}),
        0);
}

// ---- The possible states of one key ----

namespace {

constexpr std::uint16_t kCountedMax = std::numeric_limits<std::uint16_t>::max();

bool Contains(const std::vector<MaybeKnownValue>& contents, const MaybeKnownValue& content) {
    return std::find(contents.begin(), contents.end(), content) != contents.end();
}

// Compares two possibilities with the same value.
class Comparison {
  public:
    Comparison(const Possibility& a, const Possibility& b,
               const std::vector<AbandonedOperation>& abandoned)
        : a_(a), b_(b), abandoned_(abandoned) {}

    // Whether `a` allows everything that `b` allows. A default state means that nothing happened.
    [[nodiscard]] bool StateSubsumes(const OperationState& a, const OperationState& b) const {
        if (a.taken) return b.taken && a.values == b.values;
        // A hidden put can still be treated as having happened, or as happening later.
        if (b.taken) return a.hidden && b.values.empty();
        if (b.hidden && !a.hidden) return false;
        return std::all_of(b.values.begin(), b.values.end(), [&](const MaybeKnownValue& value) {
            return Contains(a.values, value) || (a.hidden && CanUse(value));
        });
    }

  private:
    // Whether `content` is the result of an abandoned put that `a_` can still treat as having
    // happened unobserved.
    [[nodiscard]] bool CanUse(const MaybeKnownValue& content) const {
        for (std::size_t kind = 0; kind < abandoned_.size(); ++kind) {
            const AbandonedOperation& abandoned = abandoned_[kind];
            if (a_.used[kind] >= b_.used[kind] || abandoned.adds() || !content.known) continue;
            if (ValueAfter({}, abandoned.operation) == content.value) return true;
        }
        return false;
    }

    const Possibility& a_;
    const Possibility& b_;
    const std::vector<AbandonedOperation>& abandoned_;
};

const OperationState* FindOperationState(const Possibility& possibility, OperationId id) {
    for (const OperationState& state : possibility.operations) {
        if (state.id == id) return &state;
    }
    return nullptr;
}

// Returns the state of operation `id`, creating it if necessary.
OperationState& OperationStateOf(Possibility& possibility, OperationId id) {
    auto& operations = possibility.operations;
    const auto found =
        std::lower_bound(operations.begin(), operations.end(), id,
                         [](const OperationState& state, OperationId i) { return state.id < i; });
    if (found != operations.end() && found->id == id) return *found;
    OperationState state;
    state.id = id;
    return *operations.insert(found, std::move(state));
}

void EraseOperationState(Possibility& possibility, OperationId id) {
    auto& operations = possibility.operations;
    const auto found = std::find_if(operations.begin(), operations.end(),
                                    [id](const OperationState& state) { return state.id == id; });
    if (found != operations.end()) operations.erase(found);
}

// Whether `content` can be `value`.
bool Fits(const MaybeKnownValue& content, const Value& value) {
    return !content.known || content.value == value;
}

bool AnyFits(const std::vector<MaybeKnownValue>& contents, const Value& value) {
    return std::any_of(contents.begin(), contents.end(),
                       [&value](const MaybeKnownValue& content) { return Fits(content, value); });
}

// Whether `a` allows every future that `b` allows. `abandoned` lists the kinds that `used` counts.
bool Subsumes(const Possibility& a, const Possibility& b,
              const std::vector<AbandonedOperation>& abandoned) {
    if (a.now != b.now) return false;
    for (std::size_t kind = 0; kind < a.used.size(); ++kind) {
        if (a.used[kind] > b.used[kind]) return false;
    }
    const Comparison comparison(a, b, abandoned);
    const OperationState default_state;
    std::size_t i = 0;
    std::size_t j = 0;
    while (i < a.operations.size() || j < b.operations.size()) {
        const bool first = j == b.operations.size() ||
                           (i < a.operations.size() && a.operations[i].id < b.operations[j].id);
        const bool second = i == a.operations.size() ||
                            (j < b.operations.size() && b.operations[j].id < a.operations[i].id);
        if (!comparison.StateSubsumes(second ? default_state : a.operations[i],
                                      first ? default_state : b.operations[j])) {
            return false;
        }
        if (!second) i += 1;
        if (!first) j += 1;
    }
    return true;
}

// Adds `next` unless an existing possibility subsumes it.
void AddUnlessSubsumed(std::vector<Possibility>& candidates, Possibility next,
                       const std::vector<AbandonedOperation>& abandoned) {
    const bool subsumed =
        std::any_of(candidates.begin(), candidates.end(),
                    [&](const Possibility& p) { return Subsumes(p, next, abandoned); });
    if (!subsumed) candidates.push_back(std::move(next));
}

constexpr std::int64_t kSmall = std::int64_t{1} << 53U;  // Sums of a few of these never wrap.

bool FitsSearch(std::int64_t number) {
    return number > -kSmall && number < kSmall;
}

bool Grows(const Operation& operation) {
    return operation.kind == Operation::Kind::kIncrement && operation.amount >= 0 &&
           FitsSearch(operation.amount);
}

}  // namespace

// Finds the possibilities that are consistent with the response to one operation, the goal.

class AnswerSearch {
  public:
    // REQUIRES: `goal` is pending in `before`, which does not change during the search.
    AnswerSearch(const Possibilities& before, const PendingOperation& goal, const Value& answer)
        : before_(before), goal_(goal), answer_(answer), unexplored_(before.possibilities_) {
        const bool exact = !goal.unconstrained && (goal.read() || goal.adds());
        growing_ = exact && FitsSearch(NumberIn(answer));
        max_value_ = NumberIn(answer);
        if (goal.adds()) {
            growing_ = growing_ && FitsSearch(goal.call.operation->amount);
            if (growing_) max_value_ -= goal.call.operation->amount;
        }
        for (const PendingOperation& pending : before.pending_) {
            if (pending.read() || pending.call.id == goal.call.id) continue;
            has_other_increments_ = has_other_increments_ || pending.adds();
            growing_ = growing_ && Grows(*pending.call.operation);
        }
        for (const AbandonedOperation& abandoned : before.abandoned_) {
            has_other_increments_ = has_other_increments_ || abandoned.adds();
            growing_ = growing_ && Grows(abandoned.operation);
        }
    }

    // Searches breadth-first. Returns false if there are more than `kBranchesMax` branches.
    bool Run() {
        for (std::size_t i = 0; i < unexplored_.size(); ++i) {
            const Possibility from = std::move(unexplored_[i]);
            const bool done = goal_.read() ? KeepRead(from) : KeepCommand(from);
            unexplored_[i] = from;
            if (!done) Extend(from);
            if (unexplored_.size() + kept_.size() > Possibilities::kBranchesMax) return false;
        }
        return true;
    }

    // The possibilities consistent with the response, without any state for the goal.
    std::vector<Possibility>& kept() { return kept_; }

  private:
    void Keep(Possibility possibility) {
        EraseOperationState(possibility, goal_.call.id);
        AddUnlessSubsumed(kept_, std::move(possibility), before_.abandoned_);
    }

    // Keeps the variants of `from` that explain the read. Returns true if `from` need not be
    // extended.
    bool KeepRead(const Possibility& from) {
        const OperationState* const state = FindOperationState(from, goal_.call.id);
        if (goal_.unconstrained || Fits(from.now, answer_) || AnyFits(goal_.values, answer_) ||
            (state != nullptr && AnyFits(state->values, answer_))) {
            Possibility next = from;
            if (!from.now.known && Unambiguous(from)) next.now = {true, answer_};
            Keep(std::move(next));
            return true;
        }
        if (state != nullptr && state->hidden) KeepHidden(from);
        return false;
    }

    // The read may have observed a value that existed only just before the last put or delete.
    void KeepHidden(const Possibility& from) {
        for (const PendingOperation& other : before_.pending_) {
            if (!other.overwrites() || ValueAfter({}, *other.call.operation) != answer_) continue;
            const OperationState* const state = FindOperationState(from, other.call.id);
            if (state == nullptr || !state->hidden || state->taken) continue;
            Possibility next = from;
            OperationStateOf(next, other.call.id) = {
                .id = other.call.id, .taken = true, .hidden = false, .values = {}};
            ShowHidden(next, answer_);
            Keep(std::move(next));
        }
        for (std::size_t kind = 0; kind < before_.abandoned_.size(); ++kind) {
            const AbandonedOperation& abandoned = before_.abandoned_[kind];
            if (abandoned.adds() || ValueAfter({}, abandoned.operation) != answer_) continue;
            if (from.used[kind] == abandoned.count) continue;
            Possibility next = from;
            next.used[kind] += 1;
            ShowHidden(next, answer_);
            Keep(std::move(next));
        }
    }

    // A put that is now linearized just before the last one may have been observed by every read
    // that was pending at that time.
    void ShowHidden(Possibility& next, const Value& value) const {
        for (const PendingOperation& read : before_.pending_) {
            if (!read.read() || read.unconstrained || read.call.id == goal_.call.id) continue;
            const OperationState* const state = FindOperationState(next, read.call.id);
            if (state == nullptr || !state->hidden) continue;
            const bool listed = AnyFits(read.values, value) || AnyFits(state->values, value);
            if (!listed) OperationStateOf(next, read.call.id).values.push_back({true, value});
        }
    }

    bool KeepCommand(const Possibility& from) {
        const OperationState* const state = FindOperationState(from, goal_.call.id);
        if (state != nullptr && state->taken) {
            const bool fits = goal_.unconstrained ||
                              (goal_.adds() ? AnyFits(state->values, answer_)
                                            : ValueAfter({}, *goal_.call.operation) == answer_);
            if (fits) Keep(from);
            return true;
        }
        Possibility next = Applied(from, *goal_.call.operation, goal_.call.id);
        const bool can_be_masked = state != nullptr && state->hidden;
        if (goal_.unconstrained) {
            Possibility earlier = from;
            if (can_be_masked && goal_.overwrites())
                ShowHidden(earlier, ValueAfter({}, *goal_.call.operation));
            Keep(std::move(earlier));
            Keep(std::move(next));
            return false;
        }
        if (goal_.overwrites() && next.now.value != answer_) return true;
        if (can_be_masked) {
            Possibility hidden = from;
            ShowHidden(hidden, answer_);
            Keep(std::move(hidden));
        }
        if (Fits(next.now, answer_)) {
            next.now = {true, answer_};
            Keep(std::move(next));
        }
        return false;
    }

    // Queues the successors of `from` in which one more operation takes effect before the goal.
    void Extend(const Possibility& from) {
        for (const PendingOperation& other : before_.pending_) {
            if (other.read() || other.call.id == goal_.call.id) continue;
            const Operation& operation = *other.call.operation;
            if (!other.adds() && !has_other_increments_ && !Leads(operation)) continue;
            const OperationState* const state = FindOperationState(from, other.call.id);
            if (state != nullptr && state->taken) continue;
            Possibility next = Applied(from, operation, other.call.id);
            if (growing_ && Overshoots(next)) continue;
            OperationState& taken = OperationStateOf(next, other.call.id);
            taken = {.id = other.call.id, .taken = true, .hidden = false, .values = {}};
            if (other.adds() && !other.unconstrained) taken.values.push_back(next.now);
            AddUnlessSubsumed(unexplored_, std::move(next), before_.abandoned_);
            if (unexplored_.size() > Possibilities::kBranchesMax) return;
        }
        // Abandoned operations make no difference to an unknown value.
        if (!from.now.known) return;
        for (std::size_t kind = 0; kind < before_.abandoned_.size(); ++kind) {
            const AbandonedOperation& abandoned = before_.abandoned_[kind];
            if (from.used[kind] == abandoned.count) continue;
            if (!abandoned.adds() && !has_other_increments_ && !Leads(abandoned.operation))
                continue;
            Possibility next = Applied(from, abandoned.operation, 0);
            if (growing_ && Overshoots(next)) continue;
            next.used[kind] += 1;
            AddUnlessSubsumed(unexplored_, std::move(next), before_.abandoned_);
            if (unexplored_.size() > Possibilities::kBranchesMax) return;
        }
    }

    Possibility Applied(const Possibility& from, const Operation& operation, OperationId id) const {
        Possibility next = from;
        const bool overwrites = operation.kind != Operation::Kind::kIncrement;
        if (overwrites || from.now.known) next.now = {true, ValueAfter(from.now.value, operation)};
        for (const PendingOperation& other : before_.pending_) {
            if (other.call.id == id) continue;
            if (other.read()) {
                if (!other.unconstrained) MarkPassed(next, other, from.now, overwrites);
            } else if (overwrites && (other.overwrites() || other.unconstrained)) {
                OperationState& state = OperationStateOf(next, other.call.id);
                if (!state.taken) state.hidden = true;
            }
        }
        return next;
    }

    // Records that the key had the value `old` while `read` was pending.
    void MarkPassed(Possibility& next, const PendingOperation& read, const MaybeKnownValue& old,
                    bool overwrites) const {
        const OperationState* const state = FindOperationState(next, read.call.id);
        const auto holds = [&old](const std::vector<MaybeKnownValue>& values) {
            return std::find(values.begin(), values.end(), old) != values.end();
        };
        const bool listed = holds(read.values) || (state != nullptr && holds(state->values));
        if (!listed) OperationStateOf(next, read.call.id).values.push_back(old);
        if (overwrites) OperationStateOf(next, read.call.id).hidden = true;
    }

    // Whether this put or delete, immediately followed by the goal, produces the response.
    bool Leads(const Operation& operation) const {
        if (goal_.overwrites()) return false;
        if (goal_.unconstrained) return true;
        const Value left = ValueAfter({}, operation);
        return (goal_.read() ? left : ValueAfter(left, *goal_.call.operation)) == answer_;
    }

    bool Overshoots(const Possibility& possibility) const {
        if (!possibility.now.known) return false;
        const std::int64_t number = NumberIn(possibility.now.value);
        return FitsSearch(number) && number > max_value_;
    }

    // Whether the goal must have read the current value.
    bool Unambiguous(const Possibility& possibility) const {
        if (goal_.unconstrained || !goal_.values.empty()) return false;
        if (FindOperationState(possibility, goal_.call.id) != nullptr) return false;
        return std::all_of(before_.pending_.begin(), before_.pending_.end(),
                           [this](const PendingOperation& p) {
                               if (p.call.id == goal_.call.id || (p.read() && p.unconstrained))
                                   return true;
                               return p.read() && before_.abandoned_.empty();
                           });
    }

    const Possibilities& before_;
    const PendingOperation& goal_;
    const Value& answer_;
    bool has_other_increments_ = false;  // There are increments other than the goal.
    bool growing_ = false;  // The value can only grow, so branches beyond `max_value_` are pruned.
    std::int64_t max_value_ = 0;
    std::vector<Possibility> unexplored_{};
    std::vector<Possibility> kept_{};
};

void Possibilities::Invoke(Invocation&& call) {
    EnsureCapacity(pending_, 4).push_back(PendingOperation{std::move(call)});
}

const PendingOperation& Possibilities::At(OperationId id) const {
    const auto found = std::find_if(pending_.begin(), pending_.end(),
                                    [id](const PendingOperation& p) { return p.call.id == id; });
    RAFT_CHECK(found != pending_.end());
    return *found;
}

void Possibilities::Remove(OperationId id) {
    std::erase_if(pending_, [id](const PendingOperation& p) { return p.call.id == id; });
}

bool Possibilities::Return(OperationId id, const Value& answer) {
    const PendingOperation& goal = At(id);
    if (disabled_) {
        Remove(id);
        return true;
    }
    if (pending_.size() == 1 && abandoned_.empty() && possibilities_.size() == 1 &&
        !goal.unconstrained) {
        if (possibilities_[0].now.known && possibilities_[0].operations.empty()) {
            return ReturnAlone(goal, answer);
        }
    }
    AnswerSearch search(*this, goal, answer);
    const bool complete = search.Run();
    Remove(id);
    if (!complete) {
        ResetToUnknown();
        return true;
    }
    possibilities_ = std::move(search.kept());
    if (possibilities_.empty()) {
        ResetToUnknown();
        return false;
    }
    DropSubsumed();
    for (PendingOperation& pending : pending_) {
        if (pending.read() && !pending.unconstrained) TidyRead(pending);
    }
    TidyAbandoned();
    return true;
}

// Fast path for the common case: nothing else is pending and the value is known.
bool Possibilities::ReturnAlone(const PendingOperation& goal, const Value& answer) {
    MaybeKnownValue& now = possibilities_[0].now;
    if (!goal.read()) now.value = ValueAfter(now.value, *goal.call.operation);
    const bool fits = now.value == answer || (goal.read() && AnyFits(goal.values, answer));
    pending_.clear();
    if (!fits) ResetToUnknown();
    return fits;
}

void Possibilities::Fail(OperationId id) {
    const auto needed = [id](const Possibility& possibility) {
        const OperationState* const state = FindOperationState(possibility, id);
        return state != nullptr && state->taken;
    };
    if (std::all_of(possibilities_.begin(), possibilities_.end(), needed)) return Abandon(id);
    std::erase_if(possibilities_, needed);
    for (Possibility& possibility : possibilities_) EraseOperationState(possibility, id);
    Remove(id);
    DropSubsumed();
}

// Returns the index of `operation` in `abandoned_`, adding it if necessary.
std::size_t Possibilities::KindOf(const Operation& operation) {
    std::size_t kind = 0;
    while (kind < abandoned_.size() && abandoned_[kind].operation != operation) kind += 1;
    if (kind == abandoned_.size()) {
        abandoned_.push_back({operation, 0});
        for (Possibility& possibility : possibilities_) possibility.used.push_back(0);
    }
    return kind;
}

void Possibilities::Abandon(OperationId id) {
    const std::optional<Operation> operation = At(id).call.operation;
    Remove(id);
    if (disabled_) return;
    std::size_t kind = 0;
    if (operation.has_value()) {
        kind = KindOf(*operation);
        abandoned_[kind].count += 1;
    }
    for (Possibility& possibility : possibilities_) {
        const OperationState* const state = FindOperationState(possibility, id);
        if (state == nullptr) continue;
        if (state->taken) possibility.used[kind] += 1;
        EraseOperationState(possibility, id);
    }
    DropSubsumed();
    TidyAbandoned();
}

void Possibilities::ResetToUnknown() {
    // An earlier response may have been wrong, so discard what was concluded from the responses.
    for (const AbandonedOperation& consumed : consumed_) {
        AbandonedOperation& again = abandoned_[KindOf(consumed.operation)];
        const int count = again.count + consumed.count;
        again.count = static_cast<std::uint16_t>(std::min<int>(count, kCountedMax));
    }
    consumed_.clear();
    Possibility unconstrained_state;
    unconstrained_state.now.known = false;
    unconstrained_state.used.assign(abandoned_.size(), 0);
    possibilities_.assign(1, unconstrained_state);
    for (PendingOperation& pending : pending_) {
        pending.unconstrained = true;
        pending.values.clear();
    }
}

void Possibilities::DropSubsumed() {
    if (possibilities_.size() < 2) return;
    std::vector<Possibility> kept;
    for (std::size_t i = 0; i < possibilities_.size(); ++i) {
        bool subsumed = false;
        for (std::size_t j = 0; j < possibilities_.size() && !subsumed; ++j) {
            // Of two equivalent possibilities, keep the first.
            subsumed = i != j && Subsumes(possibilities_[j], possibilities_[i], abandoned_) &&
                       (j < i || !Subsumes(possibilities_[i], possibilities_[j], abandoned_));
        }
        if (!subsumed) kept.push_back(possibilities_[i]);
    }
    possibilities_ = std::move(kept);
}

// Moves the values that `read` may have observed in every possibility into `read.values`.
void Possibilities::TidyRead(PendingOperation& read) {
    const OperationId id = read.call.id;
    const OperationState* const first = FindOperationState(possibilities_[0], id);
    if (first == nullptr) return;
    std::vector<MaybeKnownValue> shared = first->values;
    for (const Possibility& possibility : possibilities_) {
        const OperationState* const state = FindOperationState(possibility, id);
        if (state == nullptr) return;
        std::erase_if(shared,
                      [&](const MaybeKnownValue& c) { return !Contains(state->values, c); });
    }
    read.values.insert(read.values.end(), shared.begin(), shared.end());
    read.unconstrained = read.values.size() > kPassedMax;
    for (Possibility& possibility : possibilities_) {
        OperationState& state = OperationStateOf(possibility, id);
        std::erase_if(state.values, [&](const MaybeKnownValue& c) { return Contains(shared, c); });
        const bool is_default = !state.hidden && state.values.empty();
        if (is_default || read.unconstrained) EraseOperationState(possibility, id);
    }
    if (read.unconstrained) read.values.clear();
}

void Possibilities::Consume(const Operation& operation, std::uint16_t count) {
    for (AbandonedOperation& consumed : consumed_) {
        if (consumed.operation != operation) continue;
        consumed.count =
            static_cast<std::uint16_t>(std::min<int>(consumed.count + count, kCountedMax));
        return;
    }
    if (consumed_.size() == kSpentMax) consumed_.erase(consumed_.begin());
    consumed_.push_back({operation, count});
}

// Moves abandoned operations that took effect in every possibility to `consumed_`.
void Possibilities::TidyAbandoned() {
    for (std::size_t kind = abandoned_.size(); kind-- > 0;) {
        AbandonedOperation& abandoned = abandoned_[kind];
        std::uint16_t min_used = abandoned.count;
        for (const Possibility& p : possibilities_) min_used = std::min(min_used, p.used[kind]);
        if (min_used != 0) Consume(abandoned.operation, min_used);
        abandoned.count = static_cast<std::uint16_t>(abandoned.count - min_used);
        for (Possibility& p : possibilities_) {
            p.used[kind] = static_cast<std::uint16_t>(p.used[kind] - min_used);
        }
        if (abandoned.count != 0) {
            disabled_ = disabled_ || abandoned.count == kCountedMax;
            continue;
        }
        for (Possibility& p : possibilities_) {
            p.used.erase(p.used.begin() + static_cast<std::ptrdiff_t>(kind));
        }
        abandoned_.erase(abandoned_.begin() + static_cast<std::ptrdiff_t>(kind));
    }
    disabled_ = disabled_ || abandoned_.size() > kAbandonedMax;
    if (!disabled_) return;
    abandoned_.clear();
    possibilities_.assign(1, Possibility{});
}

// ---- LinearizabilityMonitor ----

namespace {

// Builds the record of a completed operation.
CompletedOperation CompletedFrom(const Invocation& call, const Value& value, Micros at,
                                 EventId event, NodeId answered_by) {
    CompletedOperation completed{.client = call.client,
                                 .kind = std::nullopt,
                                 .argument = {},
                                 .value = value,
                                 .answered_by = answered_by,
                                 .asked_at = call.at,
                                 .answered_at = at,
                                 .event = event};
    if (call.operation.has_value()) {
        const Operation& operation = *call.operation;
        completed.kind = operation.kind;
        const bool adds = operation.kind == Operation::Kind::kIncrement;
        completed.argument = adds ? std::to_string(operation.amount) : operation.value;
    }
    return completed;
}

}  // namespace

std::size_t LinearizabilityMonitor::KeyOf(const std::string& name) {
    EnsureCapacity(by_name_);
    const auto found = std::lower_bound(
        by_name_.begin(), by_name_.end(), name,
        [this](std::size_t key, const std::string& n) { return keys_[key].name < n; });
    if (found != by_name_.end() && keys_[*found].name == name) return *found;
    by_name_.insert(found, keys_.size());
    Key& key = EnsureCapacity(keys_, 4).emplace_back();
    key.name = name;
    return keys_.size() - 1;
}

LinearizabilityMonitor::Key* LinearizabilityMonitor::TakePending(OperationId id) {
    const auto found = std::find_if(pending_.begin(), pending_.end(),
                                    [id](const PendingKey& p) { return p.id == id; });
    if (found == pending_.end()) return nullptr;
    Key* const key = &keys_[found->key];
    *found = pending_.back();
    pending_.pop_back();
    return key;
}

void LinearizabilityMonitor::Invoke(Invocation call) {
    const std::size_t found = KeyOf(call.key);
    EnsureCapacity(pending_).push_back({call.id, found});
    Key& key = keys_[found];
    if (call.operation.has_value()) key.recent.CountInvoked(*call.operation);
    key.possibilities.Invoke(std::move(call));
}

std::optional<LinearizabilityViolation> LinearizabilityMonitor::Return(OperationId id,
                                                                       const Value& value,
                                                                       Micros at, EventId event,
                                                                       NodeId answered_by) {
    Key* const key = TakePending(id);
    if (key == nullptr) return std::nullopt;
    CompletedOperation completed =
        CompletedFrom(key->possibilities.At(id).call, value, at, event, answered_by);
    std::optional<LinearizabilityViolation> conflicting_event;
    if (!key->possibilities.Return(id, value)) {
        conflicting_event = key->recent.Explain(key->name, completed);
        key->recent.LoseCount();
    }
    key->recent.Add(std::move(completed));
    return conflicting_event;
}

void LinearizabilityMonitor::Fail(OperationId id) {
    Key* const key = TakePending(id);
    if (key == nullptr) return;
    const auto& operation = key->possibilities.At(id).call.operation;
    if (operation.has_value()) key->recent.CountFailed(*operation);
    key->possibilities.Fail(id);
}

void LinearizabilityMonitor::Abandon(OperationId id) {
    Key* const key = TakePending(id);
    if (key != nullptr) key->possibilities.Abandon(id);
}

std::size_t LinearizabilityMonitor::possibilities(const std::string& key) const {
    const auto found =
        std::find_if(keys_.begin(), keys_.end(), [&key](const Key& k) { return k.name == key; });
    return found == keys_.end() ? 0 : found->possibilities.size();
}

}  // namespace raft::sim
