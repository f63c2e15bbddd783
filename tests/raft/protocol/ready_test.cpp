// Tests `Ready`: what a node asks its host to do, and what it treats as durable.
//
// Covers §3.8, §10.2.1 and lastApplied in Fig. 3.1. Writes complete one by one, late or never.
#include "raft/protocol/ready.h"

#include <doctest/doctest.h>

#include "tests/raft/protocol/helpers.h"

namespace raft::ready_test {

namespace {

// S1 leads three servers, and the test decides when its writes complete.
Server LeaderWith(LeaderDisk disk) {
    const NodeOptions options = Extended({.leader_disk_mode = disk});
    Server server(
        {.servers = 3, .options = options, .log = {1, 1}, .term = 1, .role = Role::kLeader});
    server.auto_persist = false;
    return server;
}

}  // namespace

TEST_CASE("ready: an input that changes no persistent state requests no write") {
    Server server({.log = {1}, .term = 1});

    server.Step(Append({S2, S1, 1}, {.prev = {1, 1}}));
    CHECK_FALSE(server.ready.must_save());
    server.Tick(1);
    CHECK_FALSE(server.ready.must_save());
}

TEST_CASE("ready: contains the changed hard state and the entries from the first change") {
    Server server({.log = {1, 1, 1}, .term = 1});
    server.auto_persist = false;

    server.Step(Append({S2, S1, 2}, {.prev = {1, 1}, .entries = {2, 2}}));

    REQUIRE(server.ready.must_save());
    CHECK(server.ready.write_number == 1);
    CHECK(server.ready.hard_state == HardState{2, std::nullopt});
    CHECK(server.ready.first_changed_index == Index{2});
    CHECK(server.ready.entries.size() == 2);

    server.Step(Append({S2, S1, 2}, {.prev = {2, 3}, .entries = {2}}));

    CHECK(server.ready.write_number == 2);
    CHECK_FALSE(server.ready.hard_state.has_value());
    CHECK(server.ready.first_changed_index == Index{4});
    CHECK(server.ready.entries.size() == 1);
}

TEST_CASE("ready: a disk that applies every write matches the node's state") {
    Server server({.log = {1, 1, 1, 1}, .term = 1});
    server.Step(Append({S2, S1, 2}, {.prev = {1, 2}, .entries = {2}}));
    server.Step(Append({S2, S1, 2}, {.prev = {2, 3}, .entries = {2, 2}}));
    server.Step(Append({S3, S1, 4}, {.prev = {1, 1}, .entries = {3, 4}}));

    CHECK(server.disk.log.SameAs(server.node.log()));
    CHECK(TermsOf(server.disk.log) == Terms{1, 3, 4});
    CHECK(server.disk.hard_state.term == server.node.current_term());
    CHECK(server.disk.hard_state.voted_for == server.node.voted_for());
}

TEST_CASE("ready: all changes between two TakeReady calls form one write") {
    Node node(S1, VotersUpTo(5), {}, 1);
    node.Step(Append({S2, S1, 1}, {.entries = {1, 1, 1}}));
    node.Step(Append({S3, S1, 2}, {.prev = {1, 1}, .entries = {2}}));
    node.Step(Append({S3, S1, 2}, {.prev = {2, 2}, .entries = {2}}));

    Ready ready;
    node.TakeReady(ready);

    CHECK(ready.write_number == 1);
    CHECK(ready.first_changed_index == Index{1});
    REQUIRE(ready.entries.size() == 3);
    CHECK(ready.entries[1].term == 2);
    CHECK(ready.messages_after_persist.size() == 3);
    CHECK_FALSE(ready.events.empty());

    node.TakeReady(ready);

    CHECK_FALSE(ready.must_save());
    CHECK(ready.messages_after_persist.empty());
    CHECK(ready.entries.empty());
    CHECK(ready.events.empty());
}

TEST_CASE("durable: a vote and an acknowledgement are sent only after their write") {
    Server server({.log = {1}, .term = 1});
    server.auto_persist = false;

    server.Step(VoteRequest({S2, S1, 2}, {1, 1}));
    CHECK(server.out.empty());
    server.SaveAll();
    REQUIRE(server.out.size() == 1);
    CHECK(BodiesOf<RequestVoteReply>(server.out).at(0).vote_granted);

    server.Step(Append({S2, S1, 2}, {.prev = {1, 1}, .entries = {2}}));
    CHECK(server.out.empty());
    server.SaveAll();
    CHECK(BodiesOf<AppendEntriesReply>(server.out).at(0).match_index == 2);
}

TEST_CASE("durable: the reply to a duplicate request waits for the original's write") {
    Server server({.log = {1}, .term = 2});
    server.auto_persist = false;
    const Message request = Append({S2, S1, 2}, {.prev = {1, 1}, .entries = {2}});

    server.Step(request);
    server.Step(request);
    CHECK_FALSE(server.ready.must_save());
    CHECK(server.out.empty());

    server.SaveAll();
    CHECK(BodiesOf<AppendEntriesReply>(server.out).size() == 2);
}

TEST_CASE("durable: a rejection that adopts a term also waits for the write") {
    Server server({.log = {2}, .term = 2});
    server.auto_persist = false;

    server.Step(VoteRequest({S2, S1, 5}, {1, 1}));
    CHECK(server.out.empty());

    server.SaveAll();
    CHECK(server.out.size() == 1);
}

TEST_CASE("durable: a leader sends its entries while it writes them") {
    Server server({.servers = 3, .log = {1}, .term = 1, .role = Role::kLeader});
    server.auto_persist = false;
    server.Step(Accept({S2, S1, 1}, 1));

    server.Propose(Put("x", "1"));

    CHECK(server.pending_writes() == 1);
    REQUIRE(BodiesOf<AppendEntries>(server.out).size() == 2);
    CHECK(BodiesOf<AppendEntries>(server.out)[0].entries.size() == 1);
}

TEST_CASE("leader-disk: entries or heartbeats wait for the leader's write") {
    for (const LeaderDisk disk : {LeaderDisk::kParallel, LeaderDisk::kFirst, LeaderDisk::kBlocks}) {
        Server server = LeaderWith(disk);
        server.Propose(Put("x", "1"));
        CHECK(server.out.empty() == (disk == LeaderDisk::kFirst));
        server.Heartbeat();
        CHECK(server.out.empty() == (disk == LeaderDisk::kBlocks));
        server.out.clear();
        server.SaveAll();
        CHECK(server.out.empty() == (disk == LeaderDisk::kParallel));
    }
}

TEST_CASE("leader-disk: entries that waited for the disk are sent after the option changes") {
    Server server = LeaderWith(LeaderDisk::kFirst);
    server.Propose(Put("x", "1"));
    server.node.SetOptions({});
    server.SaveAll();

    server.Heartbeat();

    const auto sent = BodiesTo<AppendEntries>(S2, server.out);
    REQUIRE_FALSE(sent.empty());
    CHECK(sent.back().entries.size() == 1);
}

TEST_CASE("durable: a leader's own entries count only once they are on disk") {
    Server server({.servers = 3, .term = 1, .role = Role::kLeader});
    server.auto_persist = false;
    server.Propose(Put("x", "1"));

    server.Step(Accept({S2, S1, 1}, 1));
    CHECK(server.node.saved_index() == 0);
    CHECK(server.node.commit_index() == 0);

    server.SaveAll();
    CHECK(server.node.saved_index() == 1);
    CHECK(server.node.commit_index() == 1);
}

TEST_CASE("durable: followers can commit an entry before the leader has persisted it") {
    Server server({.servers = 3, .term = 1, .role = Role::kLeader});
    server.auto_persist = false;
    server.Propose(Put("x", "1"));

    server.Step(Accept({S2, S1, 1}, 1));
    server.Step(Accept({S3, S1, 1}, 1));

    CHECK(server.node.saved_index() == 0);
    CHECK(server.node.commit_index() == 1);
}

TEST_CASE("durable: a write of entries that have since been replaced does not count") {
    Server server({.log = {1}, .term = 1});
    server.auto_persist = false;
    server.Step(Append({S2, S1, 1}, {.prev = {1, 1}, .entries = {1, 1}}));
    server.Step(Append({S3, S1, 2}, {.prev = {1, 1}, .entries = {2, 2}}));

    server.SaveOne();
    CHECK(server.node.saved_index() == 1);

    server.SaveOne();
    CHECK(server.node.saved_index() == 3);
}

TEST_CASE("durable: entries lost in a crash are not sent in place of their replacements") {
    Server server({.servers = 3, .log = {1}, .term = 1, .role = Role::kLeader});
    server.Step(Accept({S2, S1, 1}, 1));
    server.auto_persist = false;
    server.Propose(Put("x", "lost"));
    REQUIRE(BodiesOf<AppendEntries>(server.out).at(0).entries[0].command() != nullptr);

    server.Restart();
    server.auto_persist = true;
    server.Campaign();
    server.Step(VoteReply({S2, S1, 2}, true));

    const auto sent = BodiesOf<AppendEntries>(server.out);
    REQUIRE(sent.size() == 2);
    CHECK(sent[0].prev_log == EntryId{1, 1});
    CHECK(sent[0].entries[0].is_noop());
    CHECK(sent[0].entries[0].term == 2);
    CHECK(server.disk.log.At(2).is_noop());
}

TEST_CASE("durable: a candidate's own vote does not count in its next election") {
    Server server({.servers = 3, .log = {1}, .term = 1});
    server.auto_persist = false;
    server.Campaign();
    server.Campaign();

    server.SaveOne();
    CHECK(server.node.candidate_votes()->granted_by.empty());

    server.SaveOne();
    CHECK(server.node.candidate_votes()->granted_by == std::vector<NodeId>{S1});
}

TEST_CASE("apply: committed entries are returned once; lastApplied waits for Applied") {
    Node node(S1, VotersUpTo(3), {}, 1);
    Ready ready;
    node.Step(Append({S2, S1, 1}, {.entries = {1, 1, 1}, .commit = 2}));
    node.TakeReady(ready);
    CHECK(ready.first_apply_index == 1);
    CHECK(ready.last_apply_index == 2);
    CHECK(node.commit_index() == 2);
    CHECK(node.last_applied() == 0);

    node.Applied(1);
    CHECK(node.last_applied() == 1);
    node.TakeReady(ready);
    CHECK(ready.last_apply_index == 0);

    node.Step(Append({S2, S1, 1}, {.prev = {1, 3}, .commit = 3}));
    node.TakeReady(ready);
    CHECK(ready.first_apply_index == 3);
    CHECK(ready.last_apply_index == 3);
}

TEST_CASE("configuration: takes effect when appended, and is reverted by truncation") {
    const auto three = std::make_shared<const Payload>(Configuration{{S1, S2, S3}, {}, {S4}});
    Server server({.servers = 5, .log = {1}, .term = 1});
    AppendEntries append;
    append.prev_log = {1, 1};
    append.entries = Entries({{1, three}});

    server.Step({S2, S1, 1, append});
    CHECK(server.node.configuration().voters.size() == 3);
    CHECK(server.node.configuration_index() == 2);
    CHECK(server.node.commit_index() == 0);
    CHECK(server.Events<ConfigurationChanged>().at(0).index == 2);

    server.Restart();
    CHECK(server.node.configuration().voters.size() == 3);

    server.Step(Append({S3, S1, 2}, {.prev = {1, 1}, .entries = {2}}));
    CHECK(server.node.configuration().voters.size() == 5);
    CHECK(server.node.configuration_index() == 0);
}

TEST_CASE("configuration: truncating only later entries is not reported as a change") {
    const Entry entry{1, std::make_shared<const Payload>(Configuration{{S1, S2, S3}})};
    Server server({.log = {1}, .term = 1});
    server.Step(AppendOne({S2, S1, 1}, {1, 1}, entry));
    server.Step(Append({S2, S1, 1}, {.prev = {1, 2}, .entries = {1}}));

    server.Step(Append({S3, S1, 2}, {.prev = {1, 2}, .entries = {2}}));

    CHECK(TermsOf(server.node.log()) == Terms{1, 1, 2});
    CHECK(server.node.configuration_index() == 2);
    CHECK(server.Events<ConfigurationChanged>().empty());
}

TEST_CASE("ready: Clear releases the snapshot") {
    Ready ready{.write_number = 1, .snapshot = std::make_shared<const Snapshot>()};
    ready.Clear();
    CHECK(ready.snapshot == nullptr);
}

TEST_CASE("ready: taking the events leaves the write and the messages") {
    Server server({.servers = 3});
    server.node.Campaign(RoleReason::kManualCampaign);

    CHECK_FALSE(server.node.TakeEvents().empty());

    Ready ready;
    server.node.TakeReady(ready);
    CHECK(ready.events.empty());
    CHECK(ready.must_save());
    CHECK(ready.messages_after_persist.size() == 2);
}

}  // namespace raft::ready_test
