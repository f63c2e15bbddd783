// Tests the linearizability checker on hand-written histories (§6.3, §6.4).
//
// A violation must name both conflicting operations, and memory must stay small in long runs.
#include "raft/sim/monitors/linearizability.h"

#include <doctest/doctest.h>

#include <map>

#include "raft/base/random.h"
#include "tests/seeds.h"
#include "tests/translation_checks.h"

namespace raft::sim::linearizability_test {

namespace {

// Builds a client history. Times are in milliseconds and double as event ids.
class History {
  public:
    OperationId Put(std::uint32_t client, const std::string& value, Micros at) {
        return Ask(client, Operation{Operation::Kind::kPut, "x", value, 0}, at);
    }
    OperationId Increment(std::uint32_t client, std::int64_t amount, Micros at) {
        return Ask(client, Operation{Operation::Kind::kIncrement, "x", {}, amount}, at);
    }
    OperationId Delete(std::uint32_t client, Micros at) {
        return Ask(client, Operation{Operation::Kind::kDelete, "x", {}, 0}, at);
    }
    OperationId Read(std::uint32_t client, Micros at) { return Ask(client, std::nullopt, at); }

    std::optional<LinearizabilityViolation> Return(OperationId id, const Value& value, Micros at,
                                                   std::uint32_t server = 1) {
        return monitor.Return(id,
                              {value, at * kMillisecond, static_cast<EventId>(at), NodeId{server}});
    }
    bool Fits(OperationId id, const Value& value, Micros at) {
        return !Return(id, value, at).has_value();
    }

    LinearizabilityMonitor monitor{};
    std::string key = "x";

  private:
    OperationId Ask(std::uint32_t client, std::optional<Operation> operation, Micros at) {
        last_ += 1;
        if (operation.has_value()) operation->key = key;
        monitor.Invoke({.id = last_,
                        .client = ClientId{client},
                        .key = key,
                        .operation = std::move(operation),
                        .invoked_at = at * kMillisecond});
        return last_;
    }

    OperationId last_ = 0;
};

History AfterPut(const std::string& value) {
    History history;
    const OperationId put = history.Put(1, value, 10);
    CHECK(history.Fits(put, value, 20));
    return history;
}

std::string Detail(const std::optional<LinearizabilityViolation>& conflicting_event) {
    if (!conflicting_event.has_value()) return "no clash";
    CheckChinese(conflicting_event->detail);
    return conflicting_event->detail.english();
}

}  // namespace

TEST_CASE("linearizability: a stale read conflicts with the put that it missed") {
    History history = AfterPut("1");
    const OperationId put = history.Put(1, "2", 100);
    CHECK(history.Fits(put, "2", 250));

    const OperationId read = history.Read(2, 300);
    const auto conflicting_event = history.Return(read, "1", 310, 5);

    REQUIRE(conflicting_event.has_value());
    CHECK(
        conflicting_event->detail.english() ==
        "C2 read x=1 from S5 (request sent at 300ms), but C1's write x=2 had already completed at "
        "250ms.");
    CHECK(conflicting_event->conflicting_event == 250);
}

TEST_CASE("linearizability: a read that overlaps a put may see either value, but never go back") {
    for (const bool early : {false, true}) {
        History history = AfterPut("1");
        const OperationId put = history.Put(1, "2", 100);
        const OperationId first = history.Read(2, 110);
        CHECK(history.Fits(first, early ? "1" : "2", 120));
        const OperationId second = history.Read(2, 130);
        CHECK(history.Fits(second, "1", 140) == early);
        if (early) CHECK(history.Fits(put, "2", 150));
    }
}

TEST_CASE("linearizability: reads of two clients agree on the order of two puts") {
    History history;
    const OperationId one = history.Put(1, "1", 10);
    const OperationId two = history.Put(2, "2", 10);
    const OperationId before = history.Read(3, 11);
    CHECK(history.Fits(before, "1", 12));
    const OperationId after = history.Read(3, 13);
    CHECK(history.Fits(after, "2", 14));
    CHECK(history.Fits(one, "1", 20));
    CHECK(history.Fits(two, "2", 20));

    const OperationId read = history.Read(4, 30);
    CHECK(Detail(history.Return(read, "1", 40)) ==
          "C4 read x=1 from S1 (request sent at 30ms), but C2's write x=2 had already completed at "
          "20ms.");
}

TEST_CASE("linearizability: a command that is executed twice shows in its answer") {
    History history;
    history.key = "n";
    const OperationId increment = history.Increment(1, 5, 10);
    CHECK(Detail(history.Return(increment, "10", 20)) ==
          "S1's reply 10 to C1's increment of n by 5 (sent at 10ms) is impossible: all increments "
          "together add up to only 5.");
}

TEST_CASE("linearizability: a command that is executed twice shows in a later read") {
    History history;
    const OperationId increment = history.Increment(1, 5, 10);
    CHECK(history.Fits(increment, "5", 20));
    const OperationId read = history.Read(2, 30);
    const auto conflicting_event = history.Return(read, "10", 40, 3);
    CHECK(Detail(conflicting_event) ==
          "C2 read x=10 from S3 (request sent at 30ms), but all increments together add up to only "
          "5.");
    CHECK(conflicting_event->conflicting_event == 20);
}

TEST_CASE("linearizability: increments that overlap are answered in one order") {
    History history;
    const OperationId one = history.Increment(1, 1, 10);
    const OperationId two = history.Increment(2, 2, 10);
    const OperationId three = history.Increment(3, 3, 10);
    CHECK(history.Fits(three, "6", 20));
    SUBCASE("consistent responses") {
        CHECK(history.Fits(one, "3", 30));
        CHECK(history.Fits(two, "2", 30));
    }
    SUBCASE("two responses that each claim to be first") {
        CHECK(history.Fits(one, "1", 30));
        CHECK_FALSE(history.Fits(two, "2", 30));
    }
}

TEST_CASE("linearizability: a deleted key reads as absent") {
    History history = AfterPut("1");
    const OperationId gone = history.Delete(1, 30);
    CHECK(history.Fits(gone, std::nullopt, 40));
    const OperationId right = history.Read(2, 50);
    CHECK(history.Fits(right, std::nullopt, 60));
    const OperationId wrong = history.Read(2, 70);
    CHECK(Detail(history.Return(wrong, "1", 80)) ==
          "C2 read x=1 from S1 (request sent at 70ms), but C1's deletion of x had already "
          "completed at "
          "40ms.");
}

TEST_CASE("linearizability: reading a key as absent after a put is a violation") {
    History history = AfterPut("1");
    const OperationId read = history.Read(2, 50);
    CHECK(Detail(history.Return(read, std::nullopt, 60)) ==
          "C2 read no value for x from S1 (request sent at 50ms), but C1's write x=1 had already "
          "completed at 20ms.");
}

TEST_CASE("linearizability: a put must return the value that it wrote") {
    History history;
    const OperationId put = history.Put(1, "1", 10);
    CHECK(
        Detail(history.Return(put, "2", 20)) ==
        "S1's reply 2 to C1's write x=1 (sent at 10ms) is impossible: the command does not produce "
        "that value.");
}

TEST_CASE("linearizability: keys are independent") {
    History history = AfterPut("1");
    history.key = "y";
    const OperationId put = history.Put(1, "2", 30);
    CHECK(history.Fits(put, "2", 40));
    const OperationId other = history.Read(2, 50);
    CHECK(history.Fits(other, "2", 60));
    history.key = "x";
    const OperationId read = history.Read(2, 50);
    CHECK(history.Fits(read, "1", 60));
}

TEST_CASE("linearizability: an abandoned operation may take effect once, at any later time") {
    History history = AfterPut("1");
    history.monitor.Abandon(history.Put(1, "2", 30));
    const OperationId before = history.Read(2, 40);
    CHECK(history.Fits(before, "1", 50));
    const OperationId after = history.Read(2, 1000);
    CHECK(history.Fits(after, "2", 1010));
    const OperationId put = history.Put(2, "3", 1020);
    CHECK(history.Fits(put, "3", 1030));

    const OperationId again = history.Read(2, 1040);
    CHECK_FALSE(history.Fits(again, "2", 1050));
}

TEST_CASE("linearizability: an abandoned put that one read has seen cannot take effect again") {
    History history = AfterPut("1");
    history.monitor.Abandon(history.Put(1, "2", 30));
    const OperationId overlapping = history.Read(2, 40);
    const OperationId put = history.Put(3, "3", 40);
    CHECK(history.Fits(put, "3", 50));
    CHECK(history.Fits(overlapping, "2", 60));
    const OperationId after = history.Read(2, 70);
    CHECK(history.Fits(after, "3", 80));

    const OperationId again = history.Read(2, 90);
    CHECK_FALSE(history.Fits(again, "2", 100));
}

TEST_CASE("linearizability: a rejected operation never takes effect") {
    History history = AfterPut("1");
    CHECK_FALSE(history.monitor.Fail(history.Put(1, "2", 30), {}).has_value());
    const OperationId read = history.Read(2, 40);
    CHECK_FALSE(history.Fits(read, "2", 50));
}

TEST_CASE("linearizability: calls for an operation that is not pending are ignored") {
    History history = AfterPut("1");
    CHECK_FALSE(history.Return(1, "7", 30).has_value());
    CHECK_FALSE(history.monitor.Fail(99, {}).has_value());
    history.monitor.Abandon(99);
    CHECK(history.monitor.pending_count() == 0);
}

TEST_CASE("linearizability: after a violation, the key is reset and checked again") {
    History history = AfterPut("1");
    const OperationId conflicting_event = history.Read(2, 30);
    CHECK_FALSE(history.Fits(conflicting_event, "7", 40));
    const OperationId said_once = history.Read(2, 50);
    CHECK(history.Fits(said_once, "7", 60));

    const OperationId next = history.Read(2, 70);
    CHECK_FALSE(history.Fits(next, "1", 80));
}

TEST_CASE("linearizability: many abandoned puts leave the check effective") {
    History history = AfterPut("0");
    for (int i = 1; i <= 100; ++i) {
        history.monitor.Abandon(history.Put(1, "lost " + std::to_string(i), 30));
    }
    for (int i = 1; i <= 50; ++i) {
        const Micros at = 100 * i;
        const OperationId one = history.Read(2, at);
        const OperationId two = history.Read(3, at);
        const OperationId put = history.Put(1, std::to_string(i), at);
        CHECK(history.Fits(put, std::to_string(i), at + 1));
        CHECK(history.Fits(one, "lost " + std::to_string(i), at + 2));
        CHECK(history.Fits(two, std::to_string(i - 1), at + 3));
        const OperationId read = history.Read(4, at + 4);
        CHECK(history.Fits(read, std::to_string(i), at + 5));
    }
    const OperationId stale = history.Read(2, 9000);
    CHECK_FALSE(history.Fits(stale, "49", 9001));
}

TEST_CASE("linearizability: a rejected put that was read is a violation") {
    History history;
    const OperationId put = history.Put(1, "2", 10);
    CHECK(history.Fits(history.Read(2, 20), "2", 30));
    CHECK(Detail(history.monitor.Fail(put, {.server = NodeId{1}})) ==
          "S1 rejected C1's write x=2, but earlier replies show that it took effect.");
}

TEST_CASE("linearizability: a stale read is found among many concurrent operations") {
    History history = AfterPut("old");
    std::vector<std::pair<OperationId, std::string>> calls;
    for (int i = 0; i < 300; ++i) {
        calls.emplace_back(history.Put(1, std::to_string(i), 30), std::to_string(i));
        calls.emplace_back(history.Read(2, 30), std::to_string(i));
    }
    for (const auto& [id, value] : calls) CHECK(history.Fits(id, value, 40));
    CHECK(history.monitor.search_count() == 0);
    CHECK(history.Fits(history.Put(1, "new", 50), "new", 60));
    CHECK_FALSE(history.Fits(history.Read(2, 70), "old", 80));
}

TEST_CASE("linearizability: a search that runs out of steps says so, and is no violation") {
    History history;
    for (std::int64_t i = 1; i < 30; ++i) history.Increment(1, std::int64_t{1} << i, 10);
    CHECK(history.Fits(history.Read(2, 20), "1", 30));
    CHECK(history.monitor.why_unchecked().english().ends_with("reached its step limit"));
    CheckChinese(history.monitor.why_unchecked());

    // The next put resumes the check.
    CHECK(history.Fits(history.Put(2, "5", 40), "5", 50));
    CHECK(history.Fits(history.Read(2, 60), "5", 70));
    CHECK(history.monitor.search_count() == 1);
}

TEST_CASE("linearizability: a search of the recent operations can refute, but not prove") {
    History history;
    for (int i = 0; i < 1000; ++i)
        REQUIRE(history.Fits(history.Put(1, std::to_string(i), i), std::to_string(i), i));
    SUBCASE("a stale read") {
        CHECK_FALSE(history.Fits(history.Read(2, 2000), "3", 2001));
    }
    SUBCASE("a read of a put that was not proposed") {
        history.Put(1, "new", 2000);
        CHECK(history.monitor.why_unchecked().empty());
        CHECK(history.Fits(history.Read(2, 2000), "new", 2001));
        CHECK(history.monitor.why_unchecked().english().ends_with("the recent operations"));
    }
}

TEST_CASE("linearizability: a forgotten abandoned put causes no false alarm") {
    History history;
    for (std::size_t i = 0; i <= LinearizabilityMonitor::kKeptPerKeyMax; ++i)
        history.monitor.Abandon(history.Put(1, std::to_string(i), 10));
    CHECK(history.Fits(history.Read(2, 20), "0", 30));
    CHECK(history.monitor.why_unchecked().english().ends_with("to keep them all"));
}

TEST_CASE("linearizability: a stale read is reported unless a forgotten write can explain it") {
    History history = AfterPut("7");
    const auto abandon_many = [&] {
        for (int i = 10; i < 5000; ++i)
            history.monitor.Abandon(history.Put(1, std::to_string(i), 30));
        REQUIRE(history.Fits(history.Put(1, "5000", 40), "5000", 50));
        REQUIRE(history.Fits(history.Put(1, "5001", 60), "5001", 70));
    };
    SUBCASE("a value outside the range of the forgotten puts") {
        abandon_many();
        for (const Value& stale : {Value(), Value("7"), Value("5000")}) {
            History copy = history;
            CHECK_FALSE(copy.Fits(copy.Read(2, 80), stale, 90));
        }
    }
    SUBCASE("the value of any abandoned put") {
        abandon_many();
        for (const char* const value : {"10", "99", "3081", "3082", "4999"}) {
            History copy = history;
            CHECK(copy.Fits(copy.Read(2, 80), value, 90));
        }
    }
    SUBCASE("an increment of a forgotten put") {
        abandon_many();
        CHECK(history.Fits(history.Increment(2, 9000, 80), "9010", 90));
    }
    SUBCASE("a forgotten deletion") {
        history.monitor.Abandon(history.Delete(1, 25));
        abandon_many();
        CHECK(history.Fits(history.Read(2, 80), std::nullopt, 90));
    }
}

TEST_CASE("linearizability: copies share abandoned writes, but execute them independently") {
    History history;
    for (int i = 0; i < 1000; ++i) history.monitor.Abandon(history.Put(1, std::to_string(i), 10));
    CHECK(history.monitor.MemoryBytes() < 20'000);
    for (History copy : {history, history}) {
        copy.monitor.Propose(0, {Operation::Kind::kPut, "x", "5", 0});
        CHECK(copy.Fits(copy.Read(2, 20), "5", 30));
        CHECK(copy.monitor.search_count() == 0);
    }
}

TEST_CASE("linearizability: memory stays bounded over a million operations") {
    History history;
    Rng random(1);
    std::map<OperationId, Value> open;
    Value value;
    Micros now = 0;
    std::size_t most = 0;
    for (std::uint64_t i = 0; i < Scaled(1'000'000); ++i) {
        now += 1;
        const auto client = static_cast<std::uint32_t>(random.In(1, 5));
        const std::string text = std::to_string(i);
        switch (random.In(0, 2)) {
            case 0:
                value = text;
                open[history.Put(client, text, now)] = value;
                history.monitor.Propose(open.rbegin()->first,
                                        {Operation::Kind::kPut, "x", text, 0});
                break;
            case 1:
                value = ValueAfter(value, {Operation::Kind::kIncrement, "x", {}, 1});
                open[history.Increment(client, 1, now)] = value;
                history.monitor.Propose(open.rbegin()->first,
                                        {Operation::Kind::kIncrement, "x", {}, 1});
                break;
            default:
                open[history.Read(client, now)] = value;
        }
        if (open.size() < 3) continue;
        const auto done = std::next(open.begin(), random.In(0, 2));
        REQUIRE_FALSE(history.Return(done->first, done->second, now).has_value());
        open.erase(done);
        most = std::max(most, history.monitor.MemoryBytes());
    }
    CHECK(history.monitor.search_count() == 0);
    CHECK(most < 100'000);
    CHECK(history.monitor.pending_count() == 2);
}

}  // namespace raft::sim::linearizability_test
