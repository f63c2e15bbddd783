// Regression test: a command executed twice after its client opened a second session (§6.3).
//
// The session expired while copies of the command were in flight. The client's new session had no
// serial number, so a late copy was executed again. In addition, a new command could overtake an
// earlier one that was being retried. Found by fuzz --seeds 9423 --servers 5 and by seed 95928,
// then shrunk.
#include <doctest/doctest.h>

#include <memory>

#include "raft/sim/cluster/cluster.h"
#include "raft/sim/script/script.h"

namespace raft::sim::late_copy_test {

namespace {

Entry Adding(std::int64_t amount, ClientId client, std::uint64_t serial) {
    raft::LogCommand command;
    command.operation.kind = Operation::Kind::kIncrement;
    command.operation.key = "n";
    command.operation.amount = amount;
    command.client = client;
    command.serial = serial;
    return {1, std::make_shared<const Payload>(std::move(command))};
}

Entry Opening(ClientId client, std::uint64_t after) {
    return {1, std::make_shared<const Payload>(OpenSession{client, after})};
}

}  // namespace

TEST_CASE("sessions: a delayed duplicate is not executed in its client's next session") {
    constexpr std::size_t kKept = 1;
    const ClientId first{1};
    const ClientId second{2};
    StateMachine machine;
    machine.Apply(1, Opening(first, 0), kKept);
    CHECK(machine.Apply(2, Adding(7, first, 1), kKept).value == "7");
    machine.Apply(3, Opening(second, 0), kKept);  // Evicts the first session.
    machine.Apply(4, Opening(first, 1), kKept);

    CHECK(machine.Apply(5, Adding(7, first, 1), kKept).verdict == ApplyVerdict::kRepeated);
    CHECK(machine.Apply(6, Adding(1, first, 2), kKept).value == "8");
}

TEST_CASE("sessions: a client's next command waits for the one that it is retrying") {
    Cluster cluster;
    for (const char* line :
         {"put x 2 as C3", "run 1s", "delete x to S2 as C2", "crash S1", "restart S1", "retry C2",
          "run 200ms", "put y 9 as C2", "run 1s", "get x as C1", "run 1s", "expect read C1 x=none",
          "expect not violation"}) {
        CAPTURE(line);
        const auto parsed = ParseLine(line, {5});
        REQUIRE(parsed.has_value());
        const Status status = cluster.Do(std::get<Command>(*parsed));
        CHECK(status.ok());
    }
}

}  // namespace raft::sim::late_copy_test
