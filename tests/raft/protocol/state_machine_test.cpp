// Tests the key-value state machine: determinism (§2.1), and exactly-once execution with sessions,
// serial numbers and expiry (§6.3).
#include "raft/protocol/state_machine.h"

#include <doctest/doctest.h>

#include <limits>

#include "raft/base/random.h"
#include "tests/raft/protocol/helpers.h"

namespace raft::state_machine_test {

namespace {

constexpr ClientId C1{1};
constexpr ClientId C2{2};
constexpr ClientId C3{3};

using Values = std::map<std::string, std::string>;

Entry Holding(Payload payload) {
    return {1, std::make_shared<const Payload>(std::move(payload))};
}

Entry Increment(std::int64_t amount, ClientId client = {}, std::uint64_t serial = 0,
                Index session = 0) {
    return Holding(
        LogCommand{{Operation::Kind::kIncrement, "x", "", amount}, client, serial, session});
}

Entry Write(std::string value) {
    return {1, Put("x", std::move(value))};
}

Entry Open(ClientId client) {
    return Holding(OpenSession{client});
}

// Applies entries to a state machine at consecutive indexes.
struct MachineFixture {
    ApplyResult Apply(const Entry& entry, std::size_t sessions_max = 0) {
        return machine.Apply(machine.last_applied() + 1, entry, sessions_max);
    }
    StateMachine machine{};
};

}  // namespace

TEST_CASE("remember-last-request: only a duplicate of the last command is skipped") {
    for (const bool buggy : {false, true}) {
        BugSet bugs;
        bugs.Set(Bug::kRememberLastRequest, buggy);
        StateMachine machine;
        const auto apply = [&](const Entry& entry) {
            return machine.Apply(machine.last_applied() + 1, entry, 0, bugs);
        };
        apply(Open(ClientId{1}));
        apply(Increment(1, ClientId{1}, 1));
        CHECK_FALSE(apply(Increment(10, ClientId{1}, 2)).is_out_of_order);
        CHECK(apply(Increment(10, ClientId{1}, 2)).verdict == ApplyVerdict::kRepeated);
        CHECK(apply(Increment(1, ClientId{1}, 1)).is_out_of_order == buggy);
        CHECK(machine.values() == Values{{"x", buggy ? "12" : "11"}});
    }
}

TEST_CASE("machine: puts, increments and deletes") {
    MachineFixture fixture;

    CHECK(fixture.Apply(Write("5")).value == "5");
    CHECK(fixture.Apply(Increment(3)).value == "8");
    CHECK(fixture.Apply(Increment(-10)).value == "-2");
    CHECK(fixture.machine.values() == Values{{"x", "-2"}});
    const ApplyResult deleted = fixture.Apply(Holding(LogCommand{{Operation::Kind::kDelete, "x"}}));
    CHECK(deleted.verdict == ApplyVerdict::kDone);
    CHECK_FALSE(deleted.value.has_value());
    CHECK(fixture.machine.values().empty());
    CHECK(fixture.machine.last_applied() == 4);
}

TEST_CASE("machine: a missing or non-numeric value counts as 0, and sums wrap") {
    MachineFixture fixture;

    CHECK(fixture.Apply(Increment(4)).value == "4");
    for (const char* text : {"four", "", "4 apples", "99999999999999999999"}) {
        fixture.Apply(Write(text));
        CHECK(fixture.Apply(Increment(1)).value == "1");
    }
    fixture.Apply(Write(std::to_string(std::numeric_limits<std::int64_t>::max())));
    CHECK(fixture.Apply(Increment(1)).value ==
          std::to_string(std::numeric_limits<std::int64_t>::min()));
}

TEST_CASE("machine: a no-op and a configuration change nothing but the index") {
    MachineFixture fixture;

    CHECK(fixture.Apply({1, nullptr}).verdict == ApplyVerdict::kNoCommand);
    CHECK(fixture.Apply(Holding(*VotersUpTo(3))).verdict == ApplyVerdict::kNoCommand);
    CHECK(fixture.Apply(Open(C1)).verdict == ApplyVerdict::kNoCommand);

    CHECK(fixture.machine.values().empty());
    CHECK(fixture.machine.last_applied() == 3);
}

TEST_CASE("session: a duplicate command returns the cached result and is not executed again") {
    MachineFixture fixture;
    fixture.Apply(Open(C1));
    REQUIRE(fixture.Apply(Increment(1, C1, 1)).value == "1");
    fixture.Apply(Increment(10));

    const ApplyResult again = fixture.Apply(Increment(1, C1, 1));

    CHECK(again.verdict == ApplyVerdict::kRepeated);
    CHECK(again.value == "1");
    CHECK(fixture.machine.values() == Values{{"x", "11"}});
}

TEST_CASE("session: a command with an older serial number is rejected") {
    MachineFixture fixture;
    fixture.Apply(Open(C1));
    fixture.Apply(Increment(1, C1, 1));
    fixture.Apply(Increment(1, C1, 2));

    CHECK(fixture.Apply(Increment(1, C1, 1)).verdict == ApplyVerdict::kSuperseded);
    CHECK(fixture.machine.values() == Values{{"x", "2"}});
    CHECK(fixture.machine.sessions().at(C1).last_serial == 2);
}

TEST_CASE("session: clients do not share serial numbers") {
    MachineFixture fixture;
    fixture.Apply(Open(C1));
    fixture.Apply(Open(C2));

    CHECK(fixture.Apply(Increment(1, C1, 1)).verdict == ApplyVerdict::kDone);
    CHECK(fixture.Apply(Increment(1, C2, 1)).verdict == ApplyVerdict::kDone);
    CHECK(fixture.machine.values() == Values{{"x", "2"}});
}

TEST_CASE("session: reopening keeps its serial number and refreshes it") {
    MachineFixture fixture;
    fixture.Apply(Open(C1), 2);
    fixture.Apply(Increment(1, C1, 1, 1), 2);
    fixture.Apply(Open(C2), 2);
    fixture.Apply(Open(C1), 2);
    CHECK(fixture.Apply(Increment(1, C1, 1, 1), 2).verdict == ApplyVerdict::kRepeated);
    CHECK(fixture.machine.values() == Values{{"x", "1"}});

    fixture.Apply(Open(C1), 2);
    fixture.Apply(Open(C3), 2);
    CHECK(fixture.machine.sessions().contains(C1));
    CHECK_FALSE(fixture.machine.sessions().contains(C2));
}

TEST_CASE("session: a delayed duplicate is not executed after the session expires and reopens") {
    MachineFixture fixture;
    fixture.Apply(Open(C1), 1);
    fixture.Apply(Increment(7, C1, 1, 1), 1);
    fixture.Apply(Open(C2), 1);  // Evicts C1's session.
    fixture.Apply(Open(C1), 1);
    const auto restored = StateMachine::Restored(fixture.machine.Save(), 4);
    CHECK(restored == fixture.machine);

    CHECK(fixture.Apply(Increment(7, C1, 1, 1), 1).verdict == ApplyVerdict::kExpired);
    CHECK(fixture.Apply(Increment(1, C1, 2, 4), 1).value == "8");
}

TEST_CASE("session: a command may name any registration since its session was opened") {
    MachineFixture fixture;
    fixture.Apply(Open(C1), 1);
    fixture.Apply(Open(C1), 1);

    CHECK(fixture.Apply(Increment(1, C1, 1, 2), 1).value == "1");
    CHECK(fixture.Apply(Increment(1, C1, 2, 1), 1).value == "2");
}

TEST_CASE("session: a command that names no session can only fetch the cached result") {
    MachineFixture fixture;
    fixture.Apply(Open(C1), 1);
    CHECK(fixture.Apply(Increment(7, C1, 1), 1).verdict == ApplyVerdict::kExpired);
    fixture.Apply(Increment(7, C1, 1, 1), 1);

    CHECK(fixture.Apply(Increment(7, C1, 1), 1).value == "7");
}

TEST_CASE("session: a command with a serial number is not executed without a session") {
    MachineFixture fixture;

    CHECK(fixture.Apply(Increment(1, C1, 1)).verdict == ApplyVerdict::kExpired);
    CHECK(fixture.machine.values().empty());
}

TEST_CASE("session: a command without a serial number is executed every time") {
    MachineFixture fixture;

    fixture.Apply(Increment(1));
    fixture.Apply(Increment(1));

    CHECK(fixture.machine.values() == Values{{"x", "2"}});
}

TEST_CASE("session: the least recently used session, in log order, expires first") {
    MachineFixture fixture;
    fixture.Apply(Open(C1), 2);
    fixture.Apply(Open(C2), 2);
    fixture.Apply(Increment(1, C1, 1, 1), 2);

    fixture.Apply(Open(C3), 2);

    CHECK(fixture.machine.sessions().size() == 2);
    CHECK(fixture.Apply(Increment(1, C2, 1, 2), 2).verdict == ApplyVerdict::kExpired);
    CHECK(fixture.Apply(Increment(1, C1, 2, 1), 2).verdict == ApplyVerdict::kDone);
}

TEST_CASE("session: a repeated command keeps its session alive") {
    MachineFixture fixture;
    fixture.Apply(Open(C1), 2);
    fixture.Apply(Increment(1, C1, 1, 1), 2);
    fixture.Apply(Open(C2), 2);
    fixture.Apply(Increment(1, C1, 1, 1), 2);

    fixture.Apply(Open(C3), 2);

    CHECK(fixture.machine.sessions().contains(C1));
    CHECK_FALSE(fixture.machine.sessions().contains(C2));
}

TEST_CASE("session: without a limit all stay open") {
    MachineFixture fixture;
    for (std::uint32_t n = 1; n <= 50; ++n) fixture.Apply(Open(ClientId{n}));

    CHECK(fixture.machine.sessions().size() == 50);
}

TEST_CASE("machine: the same log produces the same state") {
    Rng random(21);
    MachineFixture one;
    MachineFixture two;
    for (int step = 0; step < 2'000; ++step) {
        const ClientId client{static_cast<std::uint32_t>(random.Next() % 6)};
        const Entry entry = random.Next() % 5 == 0 ? Open(client)
                                                   : Increment(1, client, random.Next() % 9,
                                                               one.machine.last_applied());
        const ApplyResult first = one.Apply(entry, 3);
        REQUIRE(first.value == two.Apply(entry, 3).value);
        REQUIRE(one.machine == two.machine);
    }
    REQUIRE_FALSE(one.machine.values().empty());

    one.Apply(Increment(1));

    CHECK_FALSE(one.machine == two.machine);
}

// ---- Serialization ----

TEST_CASE("machine: Save writes a line for every value and every session") {
    MachineFixture fixture;
    fixture.Apply(Open(C1));
    fixture.Apply(Increment(5, C1, 3));
    fixture.Apply(Open(C2));
    fixture.Apply(Holding(LogCommand{{Operation::Kind::kPut, "a b", "c=d\n"}}));

    CHECK(fixture.machine.Save() ==
          "a\\sb=c\\ed\\n\nx=5\nC1 serial=3 used=2 value=5\nC2 serial=0 used=3\n");
    CHECK(StateMachine{}.Save().empty());
}

TEST_CASE("machine: Save and Restored round-trip for arbitrary keys and values") {
    Rng random(8);
    const std::string letters{"a=\\ \n\0sC1\x80", 10};
    for (int run = 0; run < 300; ++run) {
        MachineFixture fixture;
        const auto word = [&] {
            std::string text;
            for (auto left = random.Next() % 6; left > 0; --left) {
                text += letters[random.Next() % letters.size()];
            }
            return text;
        };
        for (int step = 0; step < 12; ++step) {
            const ClientId client{static_cast<std::uint32_t>(random.Next() % 4)};
            const auto kind = static_cast<Operation::Kind>(random.Next() % 3);
            const LogCommand command{{kind, word(), word(), 7}, client, random.Next() % 5};
            fixture.Apply(step % 4 == 0 ? Open(client) : Holding(command));
        }
        const auto restored =
            StateMachine::Restored(fixture.machine.Save(), fixture.machine.last_applied());
        REQUIRE(restored.has_value());
        REQUIRE(*restored == fixture.machine);
    }
}

TEST_CASE("machine: empty data restores an empty machine") {
    const auto machine = StateMachine::Restored("", 7);

    REQUIRE(machine.has_value());
    CHECK(machine->last_applied() == 7);
    CHECK(machine->values().empty());
    CHECK(machine->sessions().empty());
}

TEST_CASE("machine: malformed data is rejected") {
    constexpr const char* kNone[] = {
        "x",
        "x=1",
        "x=1\n\n",
        "x=1\nx=2\n",
        "y=1\nx=1\n",
        "x\\=1\n",
        "x=\\q\n",
        "x=1=0\n",
        "x=1=y\n",
        "x=1=2=3\n",
        "x=1\nC1\n",
        "C1 serial=1\n",
        "C1 serial=1 used=x\n",
        "C1 serial=01 used=1\n",
        "C1 serial=-1 used=1\n",
        "C4294967296 serial=1 used=1\n",
        "C1 used=1 serial=1\n",
        "C1 serial=1 used=8\n",
        "C1 serial=1 used=1 opened=2\n",
        "C1 serial=1 used=1 opened=x\n",
        "C1 serial=1 used=1 value=a b\n",
        "C1 serial=1 used=1 \n",
        "C2 serial=1 used=1\nC1 serial=1 used=1\n",
        "C1 serial=1 used=1\nx=1\n",
        "D1 serial=1 used=1\n",
    };
    for (const char* const text : kNone) {
        CHECK_MESSAGE(!StateMachine::Restored(text, 7).has_value(), text);
    }
    CHECK(StateMachine::Restored("x=1\nC1 serial=1 used=7 value=\n", 7).has_value());
}

TEST_CASE("machine: randomly corrupted data is rejected or round-trips") {
    Rng random(3);
    const std::string good = "a=1\nb\\s=2\nC1 serial=3 used=2 value=5\nC2 serial=0 used=3\n";
    int refused = 0;
    for (int run = 0; run < 20'000; ++run) {
        std::string text = good;
        for (auto left = random.Next() % 3 + 1; left > 0; --left) {
            const auto position = random.Next() % text.size();
            const auto letter = static_cast<char>(random.Next() % 128);
            if (random.Next() % 2 == 0) {
                text[position] = letter;
            } else {
                text.erase(position, 1);
            }
        }
        const auto machine = StateMachine::Restored(text, 9);
        if (!machine.has_value()) ++refused;
        if (machine.has_value()) REQUIRE(machine->Save() == text);
    }
    CHECK(refused > 10'000);
    CHECK(refused < 20'000);
}

}  // namespace raft::state_machine_test
