// Regression test: Linearizability was said to hold after a stale read or a repeated write, because
// the checker leaves out what the options permit.
#include <doctest/doctest.h>

#include <string>

#include "raft/sim/monitors/property_verdict.h"
#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"

namespace raft::sim::permitted_anomalies_test {

namespace {

// Returns the detail of the verdict on linearizability after `script`, in which S1 leads at first.
std::string VerdictAfter(const std::string& script) {
    Cluster cluster = ExtendedCluster({.voter_count = 3});
    DoAll(cluster, "timeout S1; run 100ms; " + script + "; run 1s; expect not violation");
    const PropertyVerdict verdict = VerdictOf(cluster, Property::kLinearizability);
    return verdict.kind == PropertyVerdict::Kind::kHolds ? "holds" : verdict.detail.english();
}

std::string Permits(const std::string& option) {
    return "not linearizable, as " + option + " permits";
}

}  // namespace

TEST_CASE("verdicts: a stale read is not linearizable, and names the option that permits it") {
    const std::string deposed =
        "isolate S1; timeout S2; run until leader S2; put x 2 to S2; run 100ms; ";
    for (const std::string option : {"default-read leader", "default-read local"})
        CHECK(VerdictAfter(deposed + "set " + option + "; get x from S1 as C2") == Permits(option));
    for (const std::string mode : {"mode local", "mode snapshot", "mode validated"})
        CHECK(VerdictAfter(deposed + "get x from S1 as C2 " + mode) == Permits(mode));
    CHECK(VerdictAfter(deposed + "get x from S2 as C2 mode local") == "holds");
}

TEST_CASE("verdicts: a command that takes effect twice is not linearizable") {
    const auto reply_lost = [](const std::string& command) {
        return "cut S1 -> C1; " + command + "; run 50ms; heal";
    };
    const std::string no_sessions = "set client-sessions off; ";
    CHECK(VerdictAfter(reply_lost("increment n 1")) == "holds");
    CHECK(VerdictAfter(reply_lost("increment n 1 no-session")) == Permits("no-session"));
    CHECK(VerdictAfter(no_sessions + reply_lost("increment n 1")) ==
          Permits("client-sessions off"));
    CHECK(VerdictAfter(no_sessions + "set client-retry off; " + reply_lost("increment n 1") +
                       "; retry C1") == Permits("client-sessions off"));
    // A second put matters only if clients see its value both before and after another one.
    CHECK(VerdictAfter(no_sessions + reply_lost("put x 1")) == "holds");
    const std::string put = no_sessions + reply_lost("put x 1");
    const std::string overwrite = "; put x 2 to S1 as C2; run 1s";
    const std::string read = "; get x from S1 as C3";
    CHECK(VerdictAfter(put + overwrite) == "holds");
    CHECK(VerdictAfter(put + overwrite + read) == "holds");
    CHECK(VerdictAfter(put + read + "; run 60ms" + overwrite + read) ==
          Permits("client-sessions off"));
}

TEST_CASE("verdicts: a stale read is linearizable if no client has seen the newer value") {
    CHECK(VerdictAfter("isolate S3; cut S1 -> C1; put x 1 to S1 no-session; run 100ms; "
                       "expect state S1 x=1; get x from S3 as C2 mode local") == "holds");
}

TEST_CASE("verdicts: puts alone are linearizable, however often they are executed") {
    CHECK(VerdictAfter("set client-sessions off; load 200/s; run 200ms; crash S1; run 1s") ==
          "holds");
}

}  // namespace raft::sim::permitted_anomalies_test
