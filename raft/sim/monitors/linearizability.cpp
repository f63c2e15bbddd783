// The linearizability checker: the witness, the history for a search, and explanations.

#include "raft/sim/monitors/linearizability.h"

#include <algorithm>
#include <utility>

#include "raft/sim/types/print.h"

namespace raft::sim {

namespace {

bool IsIncrement(const std::optional<Operation>& operation) {
    return operation.has_value() && operation->kind == Operation::Kind::kIncrement;
}

template <class Element>
void EraseOlderHalf(std::vector<Element>& elements) {
    elements.erase(elements.begin(), elements.begin() + std::ssize(elements) / 2);
}

// Returns `*shared` for modification, after replacing it by a copy if others use it.
template <class T>
T& Unshare(std::shared_ptr<T>& shared) {
    if (shared.use_count() > 1) shared = std::make_shared<T>(*shared);
    return *shared;
}

// A total order in which counting numbers ascend, so that generated values are ordered by age.
bool IsLower(const std::string& a, const std::string& b) {
    return a.size() != b.size() ? a.size() < b.size() : a < b;
}

void AddToTotal(std::optional<std::int64_t>& total, const std::optional<Operation>& operation) {
    if (!operation.has_value() || !total.has_value()) return;
    total = IsIncrement(operation) && operation->amount >= 0
                ? std::optional(SumOf(*total, operation->amount))
                : std::nullopt;
}

MsgId Naming(const std::optional<Operation>& operation) {
    constexpr MsgId kRead = _("{client}'s read of {key}");
    if (!operation.has_value()) return kRead;
    switch (operation->kind) {
        case Operation::Kind::kPut:
            return _("{client}'s write {key}={argument}");
        case Operation::Kind::kIncrement:
            return _("{client}'s increment of {key} by {argument}");
        case Operation::Kind::kDelete:
            return _("{client}'s deletion of {key}");
    }
    return kRead;
}

LocalizedText OperationNamed(const std::string& key, ClientId client,
                             const std::optional<Operation>& operation) {
    const std::string argument = IsIncrement(operation) ? std::to_string(operation->amount)
                                 : operation            ? operation->value
                                                        : "";
    return FormatText(Naming(operation), {{"client", PrintClient(client)},
                                          {"key", QuoteIfLikeServer(key)},
                                          {"argument", QuoteIfLikeServer(argument)}});
}

LocalizedText Shown(const Value& value) {
    if (!value.has_value()) return _("\"no such key\"");
    return LocalizedText(QuoteIfLikeServer(*value));
}

// Returns the format of a response: "C2 read x=1 from S5 (request sent at 300ms)".
MsgId Claiming(bool is_write, const Value& result) {
    if (is_write)
        return _("{server}'s reply {value} to {operation} (sent at {asked}) is impossible");
    if (result.has_value())
        return _("{client} read {key}={value} from {server} (request sent at {asked})");
    return _("{client} read no value for {key} from {server} (request sent at {asked})");
}

}  // namespace

// ---- Recording the history ----

void LinearizabilityMonitor::Invoke(Invocation invocation) {
    const auto [named, is_new] = key_indexes_.try_emplace(invocation.key, keys_.size());
    if (is_new) EnsureCapacity(keys_, 4).emplace_back().name = std::move(invocation.key);
    Key& key = keys_[named->second];
    sequence_ += 1;
    AddToTotal(key.increment_total, invocation.operation);
    if (!invocation.operation.has_value()) key.pending_reads.push_back(sequence_);
    OpenCall& call = pending_.try_emplace(pending_.end(), invocation.id)->second;
    call.operation = std::move(invocation.operation);
    call.client = invocation.client;
    call.invoked_at = invocation.invoked_at;
    call.invoked = sequence_;
    call.key_index = named->second;
    call.id = invocation.id;
}

void LinearizabilityMonitor::Reopen(const std::string& key, OperationId id, OperationId new_id) {
    std::optional<OpenCall> call = TakePending(id);
    if (!call.has_value()) {
        const auto named = key_indexes_.find(key);
        if (named == key_indexes_.end()) return;
        auto& abandoned = keys_[named->second].abandoned;
        const auto found = std::ranges::find(abandoned, id, &OpenCall::id);
        if (found == abandoned.end()) return;
        call = **found;
        abandoned.erase(found);
    }
    call->id = new_id;
    pending_.emplace(new_id, *std::move(call));
}

void LinearizabilityMonitor::AllowDuplicate(OperationId id) {
    const auto found = pending_.find(id);
    if (found == pending_.end() || !found->second.operation.has_value()) return;
    found->second.executions_max += 1;
    AddToTotal(keys_[found->second.key_index].increment_total, found->second.operation);
}

std::optional<LinearizabilityViolation> LinearizabilityMonitor::Return(OperationId id,
                                                                       Response response) {
    std::optional<OpenCall> call = TakePending(id);
    if (!call.has_value()) return std::nullopt;
    Key& key = keys_[call->key_index];
    const bool fits = FitsWitness(key, *call, response.value);
    if (call->executions_max > 1) {
        // The response accounts for one execution. The others remain possible.
        KeepAbandoned(key, {*call, call->key_index, call->executions_max - 1,
                            std::max(call->executions, 1U) - 1});
    }
    const Micros at = response.at;
    const std::size_t key_index = call->key_index;
    sequence_ += 1;
    KeepCompleted(key, {std::move(*call), sequence_, std::move(response)});
    steps_left_ = std::min(steps_left_ + kSearchStepsPerResponse, kSearchStepsMax);
    if (fits || !IsRefutedBySearch(key_index, at)) return std::nullopt;
    LinearizabilityViolation violation = Explain(key);
    key.increment_total.reset();
    return violation;
}

std::optional<LinearizabilityViolation> LinearizabilityMonitor::Fail(OperationId id,
                                                                     const Response& response) {
    const std::optional<OpenCall> call = TakePending(id);
    if (!call.has_value()) return std::nullopt;
    Key& key = keys_[call->key_index];
    if (key.increment_total.has_value() && call->operation.has_value())
        key.increment_total = SumOf(*key.increment_total, -call->operation->amount);
    if (call->executions == 0 || !IsRefutedBySearch(call->key_index, response.at))
        return std::nullopt;
    key.increment_total.reset();
    return LinearizabilityViolation{FormatText(
        _("{server} rejected {operation}, but earlier replies show that it took effect."),
        {{"server", PrintServer(response.server)},
         {"operation", OperationNamed(key.name, call->client, call->operation)}})};
}

void LinearizabilityMonitor::Abandon(OperationId id) {
    std::optional<OpenCall> call = TakePending(id);
    if (!call.has_value() || !call->operation.has_value()) return;
    Key& key = keys_[call->key_index];
    KeepAbandoned(key, *std::move(call));
}

std::optional<LinearizabilityMonitor::OpenCall> LinearizabilityMonitor::TakePending(
    OperationId id) {
    const auto found = pending_.find(id);
    if (found == pending_.end()) return std::nullopt;
    std::optional<OpenCall> call = std::move(found->second);
    pending_.erase(found);
    if (!call->operation.has_value()) {
        std::vector<Sequence>& reads = keys_[call->key_index].pending_reads;
        reads.erase(std::ranges::lower_bound(reads, call->invoked));
    }
    return call;
}

void LinearizabilityMonitor::KeepAbandoned(Key& key, OpenCall call) {
    if (key.abandoned.size() == kKeptPerKeyMax) {
        for (const auto& old : std::span(key.abandoned).first(kKeptPerKeyMax / 2)) {
            if (old->operation->kind != Operation::Kind::kPut) {
                key.forgot_other_write = true;
                continue;
            }
            const std::string& value = old->operation->value;
            key.lowest_forgotten_put =
                std::min(key.lowest_forgotten_put.value_or(value), value, IsLower);
            key.highest_forgotten_put =
                std::max(key.highest_forgotten_put.value_or(value), value, IsLower);
        }
        EraseOlderHalf(key.abandoned);
    }
    key.abandoned.push_back(std::make_shared<OpenCall>(std::move(call)));
    abandoned_count_ += 1;
}

void LinearizabilityMonitor::KeepCompleted(Key& key, CompletedCall call) {
    std::vector<CompletedCall>& completed = key.completed;
    EnsureCapacity(completed, 4).push_back(std::move(call));
    if (completed.size() < key.trim_at_size) return;
    // An operation that overlaps a forgotten one constrains a search very little. So keep all that
    // overlap a recent one, however many clients there are.
    const Sequence recent = completed[completed.size() - kWholeHistoryMax / 4].invoked;
    const auto first_kept = std::max(
        std::ranges::lower_bound(completed, recent, {}, &CompletedCall::returned),
        completed.end() - std::min<std::ptrdiff_t>(std::ssize(completed), kKeptPerKeyMax / 2));
    if (first_kept != completed.begin())
        key.forgotten_until = std::max(key.forgotten_until, std::prev(first_kept)->returned);
    completed.erase(completed.begin(), first_kept);
    key.trim_at_size = std::max(kWholeHistoryMax, 2 * completed.size());
}

std::size_t LinearizabilityMonitor::MemoryBytes() const {
    // A search changes all abandoned writes of its key, which are then no longer shared.
    const std::size_t abandoned_bytes =
        sizeof(std::shared_ptr<OpenCall>) + (search_count_ > 0 ? sizeof(OpenCall) : 0);
    std::size_t bytes = pending_.size() * sizeof(OpenCall);
    for (const Key& key : keys_) {
        bytes += sizeof(Key) + key.old_values.size() * sizeof(OldValue) +
                 key.completed.size() * sizeof(CompletedCall) +
                 key.abandoned.size() * abandoned_bytes;
    }
    return bytes;
}

// ---- The witness ----

void LinearizabilityMonitor::Propose(OperationId id, const Operation& operation) {
    const auto can_execute = [&](const OpenCall& call) {
        return call.executions < call.executions_max && call.operation == operation;
    };
    const auto pending = pending_.find(id);
    if (pending != pending_.end() && can_execute(pending->second))
        return Execute(keys_[pending->second.key_index], pending->second);
    const auto named = key_indexes_.find(operation.key);
    if (named == key_indexes_.end()) return;
    Key& key = keys_[named->second];
    const auto abandoned = std::find_if(key.abandoned.rbegin(), key.abandoned.rend(),
                                        [&](const auto& call) { return can_execute(*call); });
    if (abandoned != key.abandoned.rend()) Execute(key, Unshare(*abandoned));
}

void LinearizabilityMonitor::Execute(Key& key, OpenCall& call) {
    const bool is_increment = IsIncrement(call.operation);
    if (is_increment && !key.is_value_known) return;
    sequence_ += 1;
    std::vector<OldValue>& old_values = key.old_values;
    if (key.pending_reads.empty()) {
        old_values.clear();
    } else if (key.is_value_known) {
        const std::size_t size = old_values.size();
        if (size == kKeptPerKeyMax ||
            (size > 1 && old_values[size / 2].overwritten < key.pending_reads.front()))
            EraseOlderHalf(old_values);
        old_values.push_back({key.value, sequence_});
    }
    key.value = ValueAfter(key.value, *call.operation);
    key.is_value_known = true;
    call.executions += 1;
    if (is_increment) call.sums.push_back(NumberIn(key.value));
}

bool LinearizabilityMonitor::FitsWitness(Key& key, OpenCall& call, const Value& result) {
    if (!call.operation.has_value()) {
        if (key.is_value_known && key.value == result) return true;
        for (auto old = key.old_values.rbegin();
             old != key.old_values.rend() && old->overwritten > call.invoked; ++old) {
            if (old->value == result) return true;
        }
        return false;
    }
    if (call.executions == 0) Execute(key, call);
    if (!IsIncrement(call.operation)) return result == ValueAfter({}, *call.operation);
    return std::ranges::any_of(call.sums,
                               [&](std::int64_t sum) { return result == std::to_string(sum); });
}

// ---- The search ----

std::vector<SearchOperation> LinearizabilityMonitor::HistoryOf(std::size_t key_index,
                                                               std::vector<OpenCall*>& open_calls) {
    Key& key = keys_[key_index];
    std::vector<SearchOperation> history;
    const auto add_open = [&](OpenCall& call) {
        call.executions = 0;
        call.sums.clear();
        // A history that is longer than the budget is never searched, so it can be cut off.
        for (std::uint32_t i = 0; i < call.executions_max && steps_left_ > 0; ++i, --steps_left_) {
            history.push_back({&*call.operation, nullptr, call.invoked});
            open_calls.push_back(&call);
        }
    };
    for (auto& [id, call] : pending_) {
        if (call.key_index == key_index && call.operation.has_value()) add_open(call);
    }
    for (std::shared_ptr<OpenCall>& call : key.abandoned) add_open(Unshare(call));
    for (const CompletedCall& call : key.completed) {
        if (call.returned <= key.forgotten_until) continue;
        history.push_back({call.operation ? &*call.operation : nullptr, &call.response.value,
                           call.invoked, call.returned});
    }
    return history;
}

bool LinearizabilityMonitor::MayNeedForgotten(const Key& key,
                                              std::span<const SearchOperation> history) {
    if (key.forgot_other_write) return true;
    // A put can be left out of any order, unless an increment or a read of its value follows it.
    const auto may_observe_put = [&](const SearchOperation& call) {
        if (call.operation != nullptr) return call.operation->kind == Operation::Kind::kIncrement;
        const Value& read = *call.result;
        return read.has_value() && !IsLower(*read, *key.lowest_forgotten_put) &&
               !IsLower(*key.highest_forgotten_put, *read);
    };
    return key.highest_forgotten_put.has_value() && std::ranges::any_of(history, may_observe_put);
}

bool LinearizabilityMonitor::IsRefutedBySearch(std::size_t key_index, Micros at) {
    using enum LinearizationResult::Outcome;
    search_count_ += 1;
    Key& key = keys_[key_index];
    std::vector<OpenCall*> open_calls;
    const std::vector<SearchOperation> history = HistoryOf(key_index, open_calls);

    // Most violations do not involve earlier reads. Without them, most write orders are equivalent,
    // and the search is much smaller.
    std::vector<SearchOperation> without_reads = history;
    std::erase_if(without_reads, [&](const SearchOperation& call) {
        return call.operation == nullptr && call.returned != sequence_;
    });
    LinearizationResult result;
    if (without_reads.size() < history.size()) {
        const std::int64_t reserved_steps = steps_left_ / 2;
        steps_left_ -= reserved_steps;
        result = SearchLinearization(without_reads, key.forgotten_until, steps_left_);
        steps_left_ += reserved_steps;
    }
    if (result.outcome != kImpossible)
        result = SearchLinearization(history, key.forgotten_until, steps_left_);
    steps_left_ = std::max<std::int64_t>(steps_left_, 0);

    key.value.reset();
    key.old_values.clear();
    key.is_value_known = result.outcome == kFound && key.forgotten_until == 0;
    for (const std::size_t i : result.order) {
        if (i < open_calls.size()) {
            Execute(key, *open_calls[i]);
        } else {
            key.value = *history[i].result;
            key.is_value_known = true;
        }
    }
    key.old_values.clear();  // `Execute` wrongly recorded them as overwritten just now.

    const bool is_refuted = result.outcome == kImpossible && !MayNeedForgotten(key, history);
    key.is_violated = key.is_violated || is_refuted;
    if (result.outcome == kOutOfSteps) {
        NoteUnchecked(key, at, _("the search for another order reached its step limit"));
    } else if (result.outcome == kImpossible) {
        NoteUnchecked(key, at, _("too many writes had an unknown result to keep them all"));
    } else if (key.forgotten_until != 0) {
        NoteUnchecked(key, at, _("another order can be searched only among the recent operations"));
    }
    if (result.outcome != kFound) key.forgotten_until = sequence_;
    return is_refuted;
}

void LinearizabilityMonitor::NoteUnchecked(const Key& key, Micros at, const MsgId& reason) {
    if (key.is_violated || !why_unchecked_.empty()) return;
    why_unchecked_ = FormatText(
        _("a reply for key {key} at {time} could not be matched to the "
          "order of the log, and {why}"),
        {{"key", QuoteIfLikeServer(key.name)}, {"time", PrintDuration(at)}, {"why", reason}});
}

// ---- Explaining a violation ----

LinearizabilityViolation LinearizabilityMonitor::Explain(const Key& key) {
    const CompletedCall& call = key.completed.back();
    const std::span earlier_calls(key.completed.data(), key.completed.size() - 1);
    const Value& result = call.response.value;
    const bool is_write = call.operation.has_value();
    const auto conflict_with = [&](const LocalizedText& reason, EventId other) {
        constexpr MsgId kJoin = _("{claim}, but {why}");
        constexpr MsgId kExplain = _("{claim}: {why}");
        const LocalizedText claim =
            FormatText(Claiming(is_write, result),
                       {{"client", PrintClient(call.client)},
                        {"key", QuoteIfLikeServer(key.name)},
                        {"value", Shown(result)},
                        {"server", PrintServer(call.response.server)},
                        {"operation", OperationNamed(key.name, call.client, call.operation)},
                        {"asked", PrintDuration(call.invoked_at)}});
        return LinearizabilityViolation{
            FormatText(is_write ? kExplain : kJoin, {{"claim", claim}, {"why", reason}}), other};
    };
    if (is_write && !IsIncrement(call.operation))
        return conflict_with(_("the command does not produce that value."), 0);
    // A value above the sum of all increments is best explained as a duplicate execution.
    if (key.increment_total.has_value() && NumberIn(result) > *key.increment_total) {
        return conflict_with(FormatText(_("all increments together add up to only {total}."),
                                        {{"total", *key.increment_total}}),
                             earlier_calls.empty() ? 0 : earlier_calls.back().response.event);
    }
    // Cite the latest operation that completed before this one began and, if this is a read, left a
    // different value. Prefer writes to reads.
    const CompletedCall* cited = nullptr;
    for (const CompletedCall& other : earlier_calls) {
        if (other.returned > call.invoked || (!is_write && other.response.value == result))
            continue;
        if (cited == nullptr || !cited->operation || other.operation) cited = &other;
    }
    if (cited == nullptr) {
        return conflict_with(
            FormatText(_("no ordering of the operations on {key} explains that result."),
                       {{"key", QuoteIfLikeServer(key.name)}}),
            0);
    }
    constexpr MsgId kAnswered = _("{operation} had already completed at {time}.");
    constexpr MsgId kAnsweredWith = _("{operation} had already returned {value} at {time}.");
    const bool returned_value = !cited->operation || IsIncrement(cited->operation);
    return conflict_with(
        FormatText(returned_value ? kAnsweredWith : kAnswered,
                   {{"operation", OperationNamed(key.name, cited->client, cited->operation)},
                    {"value", Shown(cited->response.value)},
                    {"time", PrintDuration(cited->response.at)}}),
        cited->response.event);
}

}  // namespace raft::sim
