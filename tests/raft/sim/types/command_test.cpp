// Tests that commands compare by value, regardless of shared memory.
#include "raft/sim/types/command.h"

#include <doctest/doctest.h>

#include <functional>
#include <string>
#include <vector>
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/manual_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/commands/time_commands.h"

namespace raft::sim::command_test {

namespace {

constexpr NodeId S1{1};
constexpr NodeId S2{2};

Entry Put(Term term, const char* value) {
    const raft::LogCommand command{.operation = {.key = "x", .value = value}};
    return {term, std::make_shared<const Payload>(command)};
}

Message Append() {
    return {S1, S2, 3, AppendEntries{{1, 1}, Entries({Put(2, "1"), Put(3, "2")}), 1, 4}};
}

Message Snapshot() {
    return {S1, S2, 3,
            InstallSnapshot{{1, 5},
                            0,
                            std::make_shared<const std::string>("data"),
                            true,
                            std::make_shared<const Configuration>(Configuration{{S1, S2}, {}, {}}),
                            1}};
}

SetInitialState State() {
    return {{.server = S1, .term = 3, .vote = S2, .log = {Put(1, "1"), Put(2, "2")}, .commit = 1}};
}

template <typename Value>
using Changes = std::vector<std::function<void(Value&)>>;

bool SameInject(const Message& a, const Message& b) {
    return Inject{a} == Inject{b};
}

void CheckMessagesDiffer(Message (*make)(), const Changes<Message>& changes) {
    CHECK(SameInject(make(), make()));
    for (std::size_t i = 0; i < changes.size(); ++i) {
        CAPTURE(i);
        Message changed = make();
        changes[i](changed);
        CHECK_FALSE(SameInject(changed, make()));
    }
}

}  // namespace

TEST_CASE("commands: a given state is compared field by field, its log by content") {
    const Changes<SetInitialState> changes = {
        [](SetInitialState& given) { given.server = S2; },
        [](SetInitialState& given) { given.term = 4; },
        [](SetInitialState& given) { given.vote = {}; },
        [](SetInitialState& given) { given.commit = 2; },
        [](SetInitialState& given) { given.first_index = 2; },
        [](SetInitialState& given) { given.draw_only = true; },
        [](SetInitialState& given) { given.snapshot = 1; },
        [](SetInitialState& given) { given.role = Role::kLeader; },
        [](SetInitialState& given) { given.log.pop_back(); },
        [](SetInitialState& given) { given.log[0] = Put(1, "2"); },
        [](SetInitialState& given) { given.log[0] = Put(2, "1"); },
        [](SetInitialState& given) { given.log[0].payload = nullptr; },
    };
    CHECK(State() == State());
    for (std::size_t i = 0; i < changes.size(); ++i) {
        CAPTURE(i);
        SetInitialState changed = State();
        changes[i](changed);
        CHECK_FALSE(changed == State());
    }
}

TEST_CASE("commands: injected messages are compared field by field, shared parts by content") {
    const auto append = [](Message& message) -> AppendEntries& {
        return std::get<AppendEntries>(message.body);
    };
    const auto snapshot = [](Message& message) -> InstallSnapshot& {
        return std::get<InstallSnapshot>(message.body);
    };
    CheckMessagesDiffer(
        &Append, {
                     [](Message& message) { message.from = S2; },
                     [](Message& message) { message.to = S1; },
                     [](Message& message) { message.term = 4; },
                     [](Message& message) { message.body = TimeoutNow{}; },
                     [&](Message& message) {
                         append(message).prev_log = {1, 2};
                     },
                     [&](Message& message) { append(message).leader_commit = 2; },
                     [&](Message& message) { append(message).round = 5; },
                     [&](Message& message) { append(message).lease_duration = 1; },
                     [&](Message& message) { append(message).lease_start = 1; },
                     [&](Message& message) { append(message).entries = Entries({Put(2, "1")}); },
                     [&](Message& message) {
                         append(message).entries = Entries({Put(2, "1"), Put(3, "3")});
                     },
                 });
    CheckMessagesDiffer(&Snapshot,
                        {
                            [&](Message& message) {
                                snapshot(message).last_included = {2, 5};
                            },
                            [&](Message& message) { snapshot(message).offset = 1; },
                            [&](Message& message) { snapshot(message).done = false; },
                            [&](Message& message) { snapshot(message).round = 2; },
                            [&](Message& message) { snapshot(message).data = nullptr; },
                            [&](Message& message) {
                                snapshot(message).data = std::make_shared<const std::string>("");
                            },
                            [&](Message& message) { snapshot(message).config = nullptr; },
                            [&](Message& message) {
                                snapshot(message).config = std::make_shared<const Configuration>();
                            },
                        });
    CHECK_FALSE(Inject{{S1, S2, 1, RequestVote{.is_pre_vote = true}}} ==
                Inject{{S1, S2, 1, RequestVote{}}});
}

TEST_CASE("commands: an expected log distinguishes a term from an entry") {
    const LogItem term{.term = 1};
    const LogItem entry{.term = 1, .entry = Put(1, "1")};
    CHECK(entry == LogItem{1, Put(1, "1")});
    CHECK_FALSE(term == entry);
    CHECK_FALSE(entry == LogItem{1, Put(1, "2")});
    CHECK_FALSE(term == LogItem{.term = 2});
}

TEST_CASE("commands: scheduled commands are compared by time and command") {
    const auto at = [](Micros time, NodeId server) -> Command {
        return At{time, Crash{server, {}}};
    };
    CHECK(Command(at(5, S1)) == at(5, S1));
    CHECK_FALSE(Command(at(5, S1)) == at(6, S1));
    CHECK_FALSE(Command(at(5, S1)) == at(5, S2));
    CHECK_FALSE(Command(at(5, S1)) == Crash{S1, {}});
    CHECK(Command(Crash{S1, {}}) == Crash{S1, {}});
    CHECK_FALSE(Command(Crash{S1, {}}) == Pause{S1});
}

}  // namespace raft::sim::command_test
