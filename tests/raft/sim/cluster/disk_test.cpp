// Tests `Disk`: a write is durable only after its fsync (§3.8), and writes proceed in parallel
// (§10.2.1).
#include "raft/sim/cluster/server.h"

#include <doctest/doctest.h>

#include <set>
#include <string>

#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"

namespace raft::sim::disk_test {

namespace {

Write VoteWrite(std::uint64_t number, Term term, NodeId vote) {
    Write write;
    write.write_number = number;
    write.hard_state = HardState{term, vote};
    return write;
}

Write LogWrite(std::uint64_t number, Index first, const std::vector<Term>& terms) {
    Write write;
    write.write_number = number;
    write.first_changed_index = first;
    std::vector<Entry> entries;
    for (const Term term : terms) entries.push_back({term, nullptr});
    if (!entries.empty()) write.entries = Entries(entries);
    return write;
}

}  // namespace

TEST_CASE("disk: a write is durable only when its fsync completes") {
    Disk disk;
    disk.Add(VoteWrite(1, 3, kS2));
    disk.BeginFsync(100, 50);
    CHECK(disk.fsync_done_at() == 150);
    CHECK(disk.fsync_in_progress());
    CHECK(disk.durable().hard_state.term == 0);
    CHECK(disk.HardStateAfterWrites().term == 3);

    CHECK(disk.Finish().write_number == 1);
    CHECK(disk.durable().hard_state == HardState{3, kS2});
    CHECK_FALSE(disk.has_pending_writes());
}

TEST_CASE("disk: writes that arrive during an fsync are batched into the next") {
    Disk disk;
    disk.Add(LogWrite(1, 1, {1, 1}));
    disk.BeginFsync(0, 10);
    disk.Add(LogWrite(2, 3, {1}));
    disk.Add(VoteWrite(3, 2, kS1));
    CHECK(disk.LastIndexAfter() == 3);

    CHECK(disk.Finish().write_number == 1);
    CHECK(disk.durable().log.last_index() == 2);
    CHECK(disk.durable().hard_state.term == 0);
    CHECK(disk.has_pending_writes());

    disk.BeginFsync(10, 10);
    CHECK(disk.Finish().write_number == 3);
    CHECK(disk.durable().log.last_index() == 3);
    CHECK(disk.durable().hard_state.term == 2);
}

TEST_CASE("disk: a crash loses all writes that are not durable, even during an fsync") {
    Disk disk;
    disk.Add(LogWrite(1, 1, {1, 1}));
    disk.BeginFsync(0, 10);
    disk.Finish();
    disk.Add(LogWrite(2, 2, {2, 2}));
    disk.BeginFsync(10, 10);
    disk.Add(VoteWrite(3, 2, kS1));
    disk.DiscardPendingWrites();
    CHECK_FALSE(disk.fsync_in_progress());
    CHECK(disk.durable().log.last() == EntryId{1, 2});
    CHECK(disk.HardStateAfterWrites().term == 0);
    disk.Wipe();
    CHECK(disk.durable().log.last_index() == 0);
}

TEST_CASE("disk: a write can shorten the log") {
    Disk disk;
    disk.Add(LogWrite(1, 1, {1, 1, 1, 1}));
    disk.Add(LogWrite(2, 3, {2}));
    disk.Add(LogWrite(3, 2, {}));
    CHECK(disk.FinishAll().write_number == 3);
    CHECK(disk.durable().log.last() == EntryId{1, 1});
}

Write SnapshotWrite(std::uint64_t number, EntryId last) {
    Snapshot snapshot;
    snapshot.last_included = last;
    snapshot.data = std::make_shared<const std::string>("x=1\n");
    Write write;
    write.write_number = number;
    write.snapshot = std::make_shared<const Snapshot>(std::move(snapshot));
    return write;
}

TEST_CASE("disk: a snapshot replaces the entries that it covers and keeps later ones") {
    Disk disk;
    disk.Add(LogWrite(1, 1, {1, 1, 1, 1}));
    disk.FinishAll();
    disk.Add(SnapshotWrite(2, {1, 3}));
    CHECK(disk.LastIndexAfter() == 4);
    disk.Add(LogWrite(3, 5, {2}));
    CHECK(disk.LastIndexAfter() == 5);
    CHECK(disk.durable().snapshot == nullptr);

    const Write last = disk.FinishAll();

    CHECK(last.write_number == 3);
    REQUIRE(last.snapshot != nullptr);
    CHECK(disk.durable().snapshot->last_included == EntryId{1, 3});
    CHECK(disk.durable().log.base() == EntryId{1, 3});
    CHECK(disk.durable().log.last() == EntryId{2, 5});
}

TEST_CASE("disk: a snapshot that conflicts with the log replaces the whole log") {
    Disk disk;
    disk.Add(LogWrite(1, 1, {1, 1, 1, 1}));
    disk.FinishAll();
    disk.Add(SnapshotWrite(2, {2, 3}));
    CHECK(disk.LastIndexAfter() == 3);
    disk.Add(VoteWrite(3, 3, kS1));
    CHECK(disk.LastIndexAfter() == 3);
    disk.FinishAll();
    CHECK(disk.durable().log.base() == EntryId{2, 3});
    CHECK(disk.durable().log.empty());

    // Pending writes before the snapshot are taken into account.
    disk.Add(LogWrite(4, 4, {3, 3}));
    disk.Add(SnapshotWrite(5, {3, 4}));
    CHECK(disk.LastIndexAfter() == 5);
    disk.Add(SnapshotWrite(6, {4, 5}));
    CHECK(disk.LastIndexAfter() == 5);
    disk.FinishAll();
    CHECK(disk.durable().log.base() == EntryId{4, 5});
}

TEST_CASE("disk: a crash loses a pending snapshot, and a wipe loses a durable one") {
    Disk disk;
    disk.Add(LogWrite(1, 1, {1, 1}));
    disk.FinishAll();
    disk.Add(SnapshotWrite(2, {1, 1}));
    disk.BeginFsync(0, 10);
    disk.DiscardPendingWrites();
    CHECK(disk.durable().snapshot == nullptr);
    CHECK(disk.durable().log.base().index == 0);
    disk.Add(SnapshotWrite(3, {1, 2}));
    disk.FinishAll();
    CHECK(disk.durable().snapshot != nullptr);
    disk.Wipe();
    CHECK(disk.durable().snapshot == nullptr);
    CHECK(disk.durable().log.base().index == 0);
}

// ---- In a cluster ----

TEST_CASE("fsync: no vote request leaves before the candidate's own vote is on disk (§3.8)") {
    Cluster cluster = ExtendedCluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(cluster, {"set fsync 20ms", "timeout S1"});
    CHECK(Count(cluster, MessageFate::kSent) == 0);
    CHECK(cluster.server(kS1).node().current_term() == 1);
    CHECK(cluster.server(kS1).disk().durable().hard_state.term == 0);

    Do(cluster, {"run 19ms"});
    CHECK(Count(cluster, MessageFate::kSent) == 0);
    Do(cluster, {"run 1ms"});
    CHECK(Count(cluster, MessageFate::kSent) == 2);
    CHECK(cluster.server(kS1).disk().durable().hard_state == HardState{1, kS1});
}

TEST_CASE("fsync: a crash during the write of a vote leaves the old term on disk") {
    Cluster cluster = ExtendedCluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(cluster, {"fsync S1 20ms", "timeout S1", "run 10ms", "crash S1", "run 50ms", "restart S1"});
    CHECK(cluster.server(kS1).node().current_term() == 0);
    CHECK(Count(cluster, MessageFate::kSent) == 0);
}

TEST_CASE("fsync: the leader sends entries while it writes them itself (§10.2.1)") {
    Cluster cluster = ExtendedCluster({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    Do(cluster, {"timeout S1", "run until leader S1"});
    Do(cluster, {"run until idle", "fsync S1 500ms"});
    cluster.ClearEvents();
    Do(cluster, {"put x 1 to S1 no-session", "run until sent AppendEntries S1 S2"});
    CHECK(cluster.server(kS1).disk().has_pending_writes());

    // Two followers are a majority without the leader's own disk.
    Do(cluster, {"run 100ms"});
    CHECK(cluster.server(kS1).disk().has_pending_writes());
    CHECK(cluster.requests().back().status == RequestStatus::kDone);
}

TEST_CASE("fsync: each duration is drawn from the range, deterministically") {
    const auto lengths = [](std::uint64_t seed, std::string_view set) {
        Cluster cluster = ExtendedCluster({3}, seed);
        Do(cluster, {set, "timeout S1", "run until leader S1", "load 50/s"});
        std::set<Micros> seen;
        while (cluster.now() < 2 * kSecond && cluster.StepEvent()) {
            const Disk& disk = cluster.server(kS2).disk();
            if (disk.fsync_in_progress())
                seen.insert(disk.fsync_done_at() - disk.fsync_started_at());
        }
        return seen;
    };
    for (const char* const set : {"set fsync 2ms..6ms", "fsync S2 2ms..6ms"}) {
        const std::set<Micros> seen = lengths(1, set);
        REQUIRE(seen.size() > 50);
        CHECK(*seen.begin() >= 2000);
        CHECK(*seen.begin() < 2500);
        CHECK(*seen.rbegin() > 5500);
        CHECK(*seen.rbegin() <= 6000);
        CHECK(lengths(1, set) == seen);
        CHECK(lengths(2, set) != seen);
    }
}

}  // namespace raft::sim::disk_test
