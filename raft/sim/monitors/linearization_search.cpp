// A depth-first search over the sets of operations that have taken effect.
//
// Four rules prune it without losing a linearization:
// - A read that fits the current value takes effect at once.
// - A put or delete that no response can have observed takes effect just before the next one.
// - An operation without a response is never overwritten before it has been observed.
// - Equal operations without a response take effect in the order of their invocations.

#include "raft/sim/monitors/linearization_search.h"

#include <algorithm>
#include <charconv>
#include <compare>
#include <map>
#include <set>
#include <tuple>
#include <utility>

namespace raft::sim {

std::int64_t SumOf(std::int64_t a, std::int64_t b) {
    return static_cast<std::int64_t>(static_cast<std::uint64_t>(a) + static_cast<std::uint64_t>(b));
}

std::int64_t NumberIn(const Value& value) {
    if (!value.has_value()) return 0;
    std::int64_t number = 0;
    const char* const end = value->data() + value->size();
    const auto [stop, error] = std::from_chars(value->data(), end, number);
    return error == std::errc{} && stop == end ? number : 0;
}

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

namespace {

// A `Value` that is cheap to copy and compare.
struct ValueCode {
    static constexpr std::size_t kNumber = 0;  // The text is `number`, as an increment writes it.
    static constexpr std::size_t kUnknown = 1;

    std::size_t text_id = kNumber;  // One of the above, or a different id for each other value.
    std::int64_t number = 0;        // See `NumberIn`.

    [[nodiscard]] bool is_known() const { return text_id != kUnknown; }
    auto operator<=>(const ValueCode&) const = default;
};

class LinearizationSearch {
  public:
    LinearizationSearch(Sequence start, std::int64_t& steps_left)
        : start_(start), steps_left_(steps_left) {}

    LinearizationResult Run(std::span<const SearchOperation> history) {
        using enum LinearizationResult::Outcome;
        if (!Spend(history.size() * kStepsPerAllocation)) return {kOutOfSteps};
        if (!Load(history)) return {kImpossible};
        State initial{start_ == 0 ? CodeOf(std::nullopt) : ValueCode{ValueCode::kUnknown},
                      std::vector<std::uint64_t>(calls_.size() / 64 + 1)};
        Push({}, std::move(initial));
        while (!stack_.empty()) {
            if (steps_left_ <= 0) return {kOutOfSteps};
            const std::size_t node = stack_.back();
            stack_.pop_back();
            if (nodes_[node].first_open == required_count_) return {kFound, OrderUpTo(node)};
            Expand(node);
        }
        return {steps_left_ > 0 ? kImpossible : kOutOfSteps};
    }

  private:
    static constexpr std::size_t kStepsPerAllocation = 32;
    static constexpr std::size_t kNoCall = ~std::size_t{0};

    struct Call {
        enum class Kind : std::uint8_t { kRead, kOverwrite, kIncrement };

        Kind kind = Kind::kRead;
        std::int64_t amount = 0;
        ValueCode value{};  // The key's value afterwards; not for an increment without a response.
        Sequence invoked = 0;
        Sequence returned = kNoResponse;
        std::size_t history_index = 0;
        bool is_unobserved = false;  // A put or delete on which no response can depend.

        [[nodiscard]] bool is_required() const { return returned != kNoResponse; }
        [[nodiscard]] auto effect() const { return std::tuple(kind, amount, value); }
    };

    struct State {
        ValueCode value{};
        std::vector<std::uint64_t> done{};  // One bit per element of `calls_`.

        [[nodiscard]] bool IsDone(std::size_t i) const { return (done[i / 64] >> i % 64 & 1) != 0; }
        void SetDone(std::size_t i) { done[i / 64] |= std::uint64_t{1} << i % 64; }
        bool operator<(const State& other) const {
            return value != other.value ? value < other.value : done < other.done;
        }
    };

    // A state, and how the search first reached it.
    struct SearchNode {
        std::size_t parent = 0;
        std::size_t call = kNoCall;  // The call that took effect last.
        std::size_t first_open = 0;  // All required calls before this one are done.
        bool must_be_observed = false;
        const State* state = nullptr;
    };

    bool Spend(std::size_t steps) {
        steps_left_ -= static_cast<std::int64_t>(steps);
        return steps_left_ > 0;
    }

    ValueCode CodeOf(const Value& value) {
        const std::int64_t number = NumberIn(value);
        if (value == std::to_string(number)) return {ValueCode::kNumber, number};
        const std::size_t new_id = ValueCode::kUnknown + 1 + text_ids_.size();
        return {text_ids_.try_emplace(value, new_id).first->second, number};
    }

    // Fills `calls_`. Returns false if a response is impossible in any state.
    bool Load(std::span<const SearchOperation> history) {
        for (std::size_t i = 0; i < history.size(); ++i) {
            const auto& [operation, result, invoked, returned] = history[i];
            Call call{.invoked = invoked, .returned = returned, .history_index = i};
            if (result != nullptr) call.value = CodeOf(*result);
            if (operation != nullptr && operation->kind == Operation::Kind::kIncrement) {
                call.kind = Call::Kind::kIncrement;
                call.amount = operation->amount;
                if (call.value.text_id != ValueCode::kNumber) return false;
            } else if (operation != nullptr) {
                call.kind = Call::Kind::kOverwrite;
                const Value written = ValueAfter({}, *operation);
                if (result != nullptr && *result != written) return false;
                call.value = CodeOf(written);
            }
            if (operation != nullptr || invoked > start_) calls_.push_back(call);
        }
        MarkUnobserved();
        std::erase_if(calls_, [&](const Call& call) {
            return call.is_unobserved && (!call.is_required() || call.invoked < start_);
        });
        std::ranges::sort(calls_, {}, [](const Call& call) {
            return std::tuple(!call.is_required(), (call.is_required() ? Call{} : call).effect(),
                              call.invoked, call.history_index);
        });
        required_count_ =
            static_cast<std::size_t>(std::ranges::count_if(calls_, &Call::is_required));
        return true;
    }

    void MarkUnobserved() {
        std::set<ValueCode> read_values;
        std::set<std::int64_t> incremented_numbers;
        for (const Call& call : calls_) {
            if (call.kind == Call::Kind::kRead) read_values.insert(call.value);
            if (call.kind != Call::Kind::kIncrement) continue;
            if (!call.is_required()) return;  // Any value may then be observed.
            // Subtracts with wrapping: -amount is ~amount + 1.
            incremented_numbers.insert(SumOf(SumOf(call.value.number, ~call.amount), 1));
        }
        for (Call& call : calls_) {
            call.is_unobserved = call.kind == Call::Kind::kOverwrite &&
                                 !read_values.contains(call.value) &&
                                 !incremented_numbers.contains(call.value.number);
        }
    }

    // Lets the reads that fit take effect, and queues the resulting state unless it is known.
    void Push(SearchNode node, State state) {
        Sequence deadline = kNoResponse;
        std::size_t i = node.first_open;
        for (; i < required_count_ && calls_[i].invoked < deadline; ++i) {
            if (state.IsDone(i)) continue;
            if (calls_[i].kind == Call::Kind::kRead && calls_[i].value == state.value) {
                state.SetDone(i);
                node.must_be_observed = false;
            } else {
                deadline = std::min(deadline, calls_[i].returned);
            }
        }
        Spend(i - node.first_open + 2 * state.done.size() + kStepsPerAllocation);
        while (node.first_open < required_count_ && state.IsDone(node.first_open))
            node.first_open += 1;
        const auto [stored, is_new] = visited_.insert(std::move(state));
        if (!is_new) return;
        node.state = &*stored;
        stack_.push_back(nodes_.size());
        nodes_.push_back(node);
    }

    // Queues the successors of a node. Those that are queued last are explored first.
    void Expand(std::size_t node) {
        const State& state = *nodes_[node].state;
        const std::size_t first_open = nodes_[node].first_open;
        // A call can be next if it was invoked before every open call returned.
        std::vector<std::size_t> candidates;
        Sequence deadline = kNoResponse;
        for (std::size_t i = first_open; i < required_count_ && calls_[i].invoked < deadline; ++i) {
            if (state.IsDone(i)) continue;
            candidates.push_back(i);
            deadline = std::min(deadline, calls_[i].returned);
        }
        Spend(candidates.size() + calls_.size() - required_count_);
        for (std::size_t i = required_count_; i < calls_.size(); ++i) {
            const bool follows_equal_call = i > required_count_ && !state.IsDone(i - 1) &&
                                            calls_[i - 1].effect() == calls_[i].effect();
            if (!state.IsDone(i) && calls_[i].invoked < deadline && !follows_equal_call)
                TakeEffect(node, i, candidates);
        }
        for (auto i = candidates.rbegin(); i != candidates.rend(); ++i) {
            TakeEffect(node, *i, candidates);
            if (calls_[*i].returned != deadline || calls_[*i].invoked > start_) continue;
            // The call may have taken effect before the start.
            State next = state;
            next.SetDone(*i);
            Push({.parent = node, .first_open = first_open}, std::move(next));
        }
    }

    // Whether a call that depends on the value of `overwrite` can follow it directly.
    bool CanBeObservedNext(const Call& overwrite, const std::vector<std::size_t>& candidates) {
        // Increments without a response are sorted last.
        if (!calls_.back().is_required() && calls_.back().kind == Call::Kind::kIncrement)
            return true;
        Spend(candidates.size());
        return std::ranges::any_of(candidates, [&](std::size_t i) {
            return calls_[i].kind == Call::Kind::kIncrement ||
                   (calls_[i].kind == Call::Kind::kRead && calls_[i].value == overwrite.value);
        });
    }

    // Queues the successor of `node` in which call `i` is next, if its response allows that.
    void TakeEffect(std::size_t node, std::size_t i, const std::vector<std::size_t>& candidates) {
        if (steps_left_ <= 0) return;
        const Call& call = calls_[i];
        const State& state = *nodes_[node].state;
        ValueCode value = call.value;
        if (call.kind == Call::Kind::kOverwrite) {
            if (nodes_[node].must_be_observed) return;
            if (!call.is_required() && !CanBeObservedNext(call, candidates)) return;
        } else if (!state.value.is_known()) {
            if (!call.is_required()) return;
        } else if (call.kind == Call::Kind::kIncrement) {
            value = {ValueCode::kNumber, SumOf(state.value.number, call.amount)};
            if (call.is_required() && value != call.value) return;
        } else {
            return;  // `Push` has taken all reads that fit.
        }
        State next{value, state.done};
        next.SetDone(i);
        if (call.kind == Call::Kind::kOverwrite) {
            Spend(candidates.size());
            for (const std::size_t other : candidates) {
                if (calls_[other].is_unobserved) next.SetDone(other);
            }
        }
        Push({node, i, nodes_[node].first_open, !call.is_required()}, std::move(next));
    }

    [[nodiscard]] std::vector<std::size_t> OrderUpTo(std::size_t node) const {
        std::vector<std::size_t> order;
        for (; node != 0; node = nodes_[node].parent) {
            const std::size_t call = nodes_[node].call;
            if (call != kNoCall) order.push_back(calls_[call].history_index);
        }
        std::ranges::reverse(order);
        return order;
    }

    Sequence start_;
    std::int64_t& steps_left_;
    std::map<Value, std::size_t> text_ids_{};
    // First the `required_count_` calls with a response, by invocation; then the others, by effect
    // and invocation.
    std::vector<Call> calls_{};
    std::size_t required_count_ = 0;
    std::set<State> visited_{};
    std::vector<SearchNode> nodes_{};
    std::vector<std::size_t> stack_{};  // The nodes to expand.
};

}  // namespace

LinearizationResult SearchLinearization(std::span<const SearchOperation> history, Sequence start,
                                        std::int64_t& steps_left) {
    return LinearizationSearch(start, steps_left).Run(history);
}

}  // namespace raft::sim
