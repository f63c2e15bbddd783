// Compares the linearizability checker with a brute-force search over all orders (§6.3, §6.4).
//
// Uses short random histories on one key, with some wrong replies, and compares after each reply.
// The order that is proposed to the checker is right, missing or random, depending on the seed.
#include <doctest/doctest.h>

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/base/random.h"
#include "raft/sim/monitors/linearizability.h"
#include "tests/seeds.h"

namespace raft::sim::linearizability_random_test {

namespace {

struct ClientCall {
    std::optional<Operation> operation{};
    Micros from = 0;
    std::optional<Micros> until{};  // The time of the response.
    Value answer{};
    bool failed = false;
};

// The definition of linearizability: returns true if some order respects real-time precedence and
// makes every response correct. Operations without a response may be omitted.
bool IsLinearizable(const std::vector<ClientCall>& history, std::vector<bool>& placed,
                    const Value& now) {
    bool all = true;
    Micros first_end = INT64_MAX;
    for (std::size_t i = 0; i < history.size(); ++i) {
        if (placed[i] || !history[i].until.has_value()) continue;
        all = false;
        first_end = std::min(first_end, *history[i].until);
    }
    if (all) return true;
    for (std::size_t i = 0; i < history.size(); ++i) {
        const ClientCall& next = history[i];
        if (placed[i] || next.failed || next.from > first_end) continue;
        const Value after = next.operation.has_value() ? ValueAfter(now, *next.operation) : now;
        if (next.until.has_value() && next.answer != after) continue;
        placed[i] = true;
        const bool explained = IsLinearizable(history, placed, after);
        placed[i] = false;
        if (explained) return true;
    }
    return false;
}

bool IsLinearizable(const std::vector<ClientCall>& history) {
    std::vector<bool> placed(history.size(), false);
    return IsLinearizable(history, placed, std::nullopt);
}

struct Mix {
    std::int64_t increments = 3;  // Out of ten operations. Half of the rest are reads.
    std::int64_t lost = 0;        // Abandoned operations, out of ten.
    std::int64_t failed = 0;      // Rejected operations, out of ten.
    std::int64_t wrong = 1;       // Responses with a random value, out of ten.
    std::size_t under_way = 3;
    std::size_t operations = 8;
    std::size_t wrong_one = 0;  // An operation whose response is always random.
};

struct Tally {
    std::uint64_t passed = 0;
    std::uint64_t clashes = 0;
    std::uint64_t false_alarms = 0;
    std::uint64_t missed = 0;
};

class HistoryGenerator {
  public:
    HistoryGenerator(std::uint64_t seed, Mix mix)
        : random_(seed), mix_(mix), proposals_(static_cast<Proposals>(seed % 3)) {}

    // Generates one history, up to the first response that is not linearizable.
    void Generate(Tally& tally) {
        while (Next()) {
            if (End(drawn_) && !Judge(tally)) return;
        }
    }

    // Returns the number of violations that the monitor reports in a whole history.
    int Clashes() {
        int clashes = 0;
        while (Next()) {
            if (End(drawn_)) clashes += clash_ ? 1 : 0;
        }
        return clashes;
    }

  private:
    std::int64_t Draw(std::int64_t low, std::int64_t high) { return random_.In(low, high); }

    void Ask() {
        ClientCall next{.operation = Drawn(), .from = now_, .until = {}, .answer = {}};
        asked_ += 1;
        monitor_.Invoke({.id = asked_,
                         .client = ClientId{1},
                         .key = "x",
                         .operation = next.operation,
                         .invoked_at = now_});
        history_.push_back(std::move(next));
        done_.emplace_back();
        under_way_.push_back(history_.size() - 1);
    }

    std::optional<Operation> Drawn() {
        if (Draw(0, 9) < mix_.increments) {
            return Operation{Operation::Kind::kIncrement, "x", {}, Draw(-1, 2)};
        }
        if (Draw(0, 1) == 0) return std::nullopt;
        if (Draw(0, 4) == 0) return Operation{Operation::Kind::kDelete, "x", {}, 0};
        return Operation{Operation::Kind::kPut, "x", std::to_string(Draw(1, 3)), 0};
    }

    // Invokes operations until one is chosen to end, in `drawn_`. Returns false when none is left.
    bool Next() {
        for (;;) {
            now_ += 1;
            const bool room = asked_ < mix_.operations && under_way_.size() < mix_.under_way;
            if (!room && under_way_.empty()) return false;
            if (!room || (!under_way_.empty() && Draw(0, 1) != 0)) break;
            Ask();
        }
        const auto last = static_cast<std::int64_t>(under_way_.size()) - 1;
        const auto position = static_cast<std::size_t>(Draw(0, last));
        drawn_ = under_way_[position];
        under_way_.erase(under_way_.begin() + static_cast<std::ptrdiff_t>(position));
        return true;
    }

    // Ends an operation, possibly after others have taken effect. Returns whether it got a
    // response or a rejection.
    bool End(std::size_t which) {
        for (const std::size_t other : under_way_) {
            if (Draw(0, 2) == 0) Execute(other);
            if (proposals_ == Proposals::kRandom && Draw(0, 2) == 0) Propose(other);
        }
        ClientCall& ended = history_[which];
        const OperationId id = which + 1;
        const std::int64_t ending = Draw(0, 9);
        if (ending < mix_.lost) {
            monitor_.Abandon(id);
            lost_.push_back(which);
            return false;
        }
        if (ending < mix_.lost + mix_.failed && !done_[which].has_value()) {
            clash_ = monitor_.Fail(id, {}).has_value();
            ended.failed = true;
            return true;
        }
        for (const std::size_t lost : lost_) {
            if (Draw(0, 2) == 0) Execute(lost);
        }
        Execute(which);
        ended.until = now_;
        ended.answer = *done_[which];
        if (Draw(0, 9) < mix_.wrong || id == mix_.wrong_one) {
            const std::int64_t any = Draw(0, 4);
            ended.answer = any == 0 ? Value{} : Value{std::to_string(any)};
        }
        clash_ = monitor_.Return(id, {ended.answer, now_, 100 + id, NodeId{1}}).has_value();
        return true;
    }

    // Returns true if the history is linearizable so far and the monitor agrees.
    bool Judge(Tally& tally) {
        const bool explained = IsLinearizable(history_);
        REQUIRE(monitor_.why_unchecked().empty());
        tally.passed += explained && !clash_ ? 1 : 0;
        tally.clashes += !explained && clash_ ? 1 : 0;
        tally.false_alarms += explained && clash_ ? 1 : 0;
        tally.missed += !explained && !clash_ ? 1 : 0;
        return explained && !clash_;
    }

    void Execute(std::size_t which) {
        if (done_[which].has_value()) return;
        const std::optional<Operation>& operation = history_[which].operation;
        if (operation.has_value()) machine_ = ValueAfter(machine_, *operation);
        done_[which] = machine_;
        if (proposals_ == Proposals::kRight) Propose(which);
    }

    void Propose(std::size_t which) {
        if (history_[which].operation) monitor_.Propose(which + 1, *history_[which].operation);
    }

    enum class Proposals : std::uint8_t { kRight, kNone, kRandom };

    Rng random_;
    Mix mix_;
    Proposals proposals_;
    Micros now_ = 0;
    std::size_t asked_ = 0;
    std::size_t drawn_ = 0;
    bool clash_ = false;  // The monitor's verdict on the last response.
    Value machine_{};
    std::vector<ClientCall> history_{};
    std::vector<std::optional<Value>> done_{};  // The answer, once it has taken effect.
    std::vector<std::size_t> under_way_{};
    std::vector<std::size_t> lost_{};
    LinearizabilityMonitor monitor_{};
};

Tally TallyOf(std::uint64_t histories, Mix mix) {
    Tally tally;
    for (std::uint64_t i = 0; i < Scaled(histories); ++i) {
        HistoryGenerator generator(i * 7919 + 1, mix);
        generator.Generate(tally);
    }
    return tally;
}

}  // namespace

TEST_CASE("linearizability: the monitor agrees with brute force on every response") {
    for (const std::int64_t increments : {0, 2, 6, 10}) {
        for (const std::size_t under_way : {1U, 2U, 3U, 4U}) {
            const Tally tally = TallyOf(8'000, {.increments = increments, .under_way = under_way});
            CAPTURE(increments);
            CAPTURE(under_way);
            CHECK(tally.false_alarms == 0);
            CHECK(tally.missed == 0);
            CHECK(tally.passed > Scaled(20'000));
            CHECK(tally.clashes > Scaled(1'000));
        }
    }
}

TEST_CASE("linearizability: rejected operations never take effect") {
    const Tally tally = TallyOf(20'000, {.increments = 3, .failed = 4, .under_way = 4});

    CHECK(tally.false_alarms == 0);
    CHECK(tally.missed == 0);
    CHECK(tally.passed > Scaled(20'000));
    CHECK(tally.clashes > Scaled(2'000));
}

TEST_CASE("linearizability: abandoned operations cause no false alarms and no misses") {
    for (const std::int64_t increments : {0, 3, 10}) {
        const Tally tally =
            TallyOf(20'000, {.increments = increments, .lost = 3, .failed = 1, .under_way = 4});
        CAPTURE(increments);
        CHECK(tally.false_alarms == 0);
        CHECK(tally.missed == 0);
        CHECK(tally.passed > Scaled(20'000));
        CHECK(tally.clashes > Scaled(1'000));
    }
}

TEST_CASE("linearizability: one wrong response causes at most one violation") {
    std::uint64_t noticed = 0;
    for (const std::int64_t increments : {0, 3, 10}) {
        for (const std::int64_t lost : {0, 2}) {
            for (std::uint64_t i = 0; i < Scaled(5'000); ++i) {
                const std::int64_t failed = lost / 2;
                HistoryGenerator generator(
                    i, {increments, lost, failed, 0, 1 + i % 5, 20, 1 + i % 20});
                const int clashes = generator.Clashes();
                CAPTURE(i);
                REQUIRE(clashes <= 1);
                noticed += static_cast<std::uint64_t>(clashes);
            }
        }
    }
    CHECK(noticed > Scaled(10'000));
}

TEST_CASE("linearizability: a correct history is never a violation") {
    for (std::uint64_t i = 0; i < Scaled(5'000); ++i) {
        const auto increments = static_cast<std::int64_t>(i % 11);
        HistoryGenerator generator(i, {increments, 1, 1, 0, 1 + i % 5, 40});
        CAPTURE(i);
        REQUIRE(generator.Clashes() == 0);
    }
    // These are too long for the search to see all of them.
    for (std::uint64_t i = 0; i < Scaled(300); ++i) {
        HistoryGenerator generator(i, {static_cast<std::int64_t>(i % 4), 0, 1, 0, 2 + i % 5, 400});
        CAPTURE(i);
        REQUIRE(generator.Clashes() == 0);
    }
}

}  // namespace raft::sim::linearizability_random_test
