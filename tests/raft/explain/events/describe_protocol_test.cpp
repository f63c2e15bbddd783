// Tests the descriptions of pre-vote, CheckQuorum, snapshot, membership, transfer and read events.
//
// Each must give the compared values and its source (§4 to §6, §9.6), and identify injected bugs,
// in English and Chinese.
#include <doctest/doctest.h>

#include <memory>
#include <string>
#include <vector>

#include "raft/explain/events/describe.h"
#include "tests/raft/explain/events/describe_events.h"
#include "tests/translation_checks.h"

namespace raft::explain::describe_protocol_test {

namespace {

struct Row {
    Event event;
    const char* kind;
    const char* text;
    const char* paper;
    const char* dissertation;
};

VoteJudged ForLeader(VoteVerdict reason, bool pre = false) {
    VoteJudged judged = Vote(reason, {1, 1}, {1, 1});
    judged.is_pre_vote = pre;
    judged.time_since_leader_contact = 12'000;
    return judged;
}

VoteJudged Asked(bool pre, bool overridden, EntryId theirs) {
    VoteJudged judged = Vote(VoteVerdict::kGranted, theirs, {1, 1});
    judged.is_pre_vote = pre;
    judged.overrode_stickiness = overridden;
    return judged;
}

std::vector<Row> ElectionRows() {
    VoteCounted joint{S3, 2, true, CountVerdict::kCounted, 2, 3};
    joint.outgoing_vote_count = 1;
    joint.outgoing_votes_needed = 2;
    VoteCounted own{S1, 2, true, CountVerdict::kCounted, 1, 3};
    own.is_pre_vote = true;
    return {
        {MakeNodeEvent(S3, ForLeader(VoteVerdict::kLeaderHeard)), "vote-refused",
         "S3 ignored S5's RequestVote: it heard from a leader 12ms ago, within the minimum "
         "election timeout.",
         "§6", "§4.2.3"},
        {MakeNodeEvent(S3, ForLeader(VoteVerdict::kLeads, true)), "prevote-refused",
         "S3 rejected S5's PreVote: it was itself the leader of term 3.", "", "§9.6"},
        {MakeNodeEvent(S3, ForLeader(VoteVerdict::kRestarted)), "vote-refused",
         "S3 ignored S5's RequestVote: it restarted 12ms ago, and a leader's lease might still "
         "depend on it.",
         "§8", "§6.4.1"},
        {MakeNodeEvent(S3, Asked(true, false, {1, 1})), "prevote",
         "S3 granted S5 a pre-vote for term 3: both logs ended at (term 1, index 1).", "", "§9.6"},
        {MakeNodeEvent(S3, Asked(false, true, {1, 1})), "vote",
         "S3 voted for S5 in term 3 despite a recent heartbeat: this was a leadership transfer, "
         "and both logs ended at (term 1, index 1).",
         "", "§3.10, §4.2.3"},
        {MakeNodeEvent(S3, Asked(false, false, {})), "vote",
         "S3 voted for S5 in term 3 although S5's log was less up-to-date (lastLogTerm 0 < 1). "
         "This is an injected bug.",
         "§5.4.1", "§3.6.1"},
        {MakeNodeEvent(S1, joint), "vote-counted",
         "S1 received S3's vote in term 2: 1 of the old voters (2 needed) and 2 of the new (3 "
         "needed).",
         "§5.2", "§3.4"},
        {MakeNodeEvent(S1, own), "prevote-counted",
         "S1 counted its own pre-vote for term 2: 1 of 3 required pre-votes.", "", "§9.6"},
        {MakeNodeEvent(S1, RoleChanged{Role::kFollower, Role::kPreCandidate, 2,
                                       RoleReason::kElectionTimeout}),
         "role",
         "S1's election timeout elapsed, so it became a pre-candidate and requested pre-votes, "
         "still in term 2.",
         "", "§9.6"},
        {MakeNodeEvent(S1, RoleChanged{Role::kLeader, Role::kFollower, 2, RoleReason::kNoQuorum}),
         "role",
         "S1 stepped down as leader of term 2: it had not heard from a majority for an election "
         "timeout.",
         "", "§6.2"},
    };
}

std::vector<Row> SnapshotRows() {
    const SnapshotJudged out{S1, 2, SnapshotVerdict::kWrongOffset, {1, 5}, 128, 64, 64};
    SnapshotJudged kept{S1, 2, SnapshotVerdict::kInstalled, {1, 5}, 0, 64, 64};
    kept.kept_log = true;
    ProgressJudged needs{S3, ProgressReason::kNeedsSnapshot, ProgressState::kSnapshot, 2, 0};
    needs.last_included_index = 5;
    needs.total_bytes = 300;
    PersistEvent write{3, true, {2, S1}, 7};
    write.snapshot_index = 5;
    return {
        {MakeNodeEvent(S1, SnapshotTaken{{1, 5}, 300}), "snapshot",
         "S1 took a snapshot of its state machine up to (term 1, index 5), 300 bytes in size.",
         "§7", "§5.1"},
        {MakeNodeEvent(S3, out), "snapshot-chunk",
         "S3 rejected a chunk of S1's snapshot up to (term 1, index 5): its offset was 128, but S3 "
         "expected 64.",
         "Fig. 13", "Fig. 5.3"},
        {MakeNodeEvent(S3, kept), "snapshot-installed",
         "S3 installed S1's snapshot up to (term 1, index 5). Its log contained that entry, so it "
         "kept any entries after it.",
         "§7", "§5.1"},
        {MakeNodeEvent(S1, needs), "progress",
         "S1 had already discarded entry 2, so it began sending S3 its snapshot up to index 5 (300 "
         "bytes).",
         "§7", "§5.1"},
        {MakeNodeEvent(S3, LogChanged{LogReason::kCompacted, 1, 5, 6, 7, 2}), "log",
         "S3 discarded entries 1 to 5, now covered by its snapshot. Its log starts at index 6.",
         "§7", "§5.1"},
        {MakeNodeEvent(S3, LogChanged{LogReason::kInstalled, 1, 0, 6, 5, 1}), "log",
         "S3 replaced its entire log with the leader's snapshot. Its log starts at index 6.", "§7",
         "§5.1"},
        {MakeSimEvent(S3, AppliedEvent{5, 1, true}), "applied",
         "S3 restored its state machine from the snapshot up to index 5 (term 1).", "§7", "§5.1"},
        {MakeSimEvent(S1, write), "persist",
         "S1 persisted currentTerm = 2, votedFor = S1 and its log up to index 7 (with a snapshot "
         "up to index 5).",
         "Fig. 2", "§3.8"},
    };
}

std::vector<Row> MembershipRows() {
    return {
        {MakeNodeEvent(S1, ChangeJudged{ChangeKind::kAdd, ChangeVerdict::kAccepted, S3, true}),
         "change",
         "S1 started a membership change to add S3; new servers first catch up as learners.", "§6",
         "§4.1, §4.3"},
        {MakeNodeEvent(S1, ChangeJudged{ChangeKind::kRemove, ChangeVerdict::kNoOwnCommit, S3}),
         "change-refused",
         "S1 refused to remove S3: it had not yet committed an entry from its own term.", "",
         "§4.1"},
        {MakeNodeEvent(S1, CatchUpEvent{S3, CatchUpReason::kRoundBegun, 1, 7, 0}), "catch-up",
         "S1 started catch-up round 1 for S3, up to index 7.", "§6", "§4.2.1"},
        {MakeNodeEvent(S1, CatchUpEvent{S3, CatchUpReason::kRoundBegun, 2, 9, 200'000}), "catch-up",
         "S1 started catch-up round 2 for S3, up to index 9; the previous round took 200ms.", "§6",
         "§4.2.1"},
        {MakeNodeEvent(S1, ConfigurationChanged{4, ConfigurationReason::kAppended, 3, 5, 0}),
         "config",
         "S1 switched to the configuration in entry 4: 3 voters, in joint consensus with the "
         "previous 5.",
         "§6", "§4.3"},
        {MakeNodeEvent(S1, ConfigurationChanged{0, ConfigurationReason::kReturned, 1, 0, 2}),
         "config",
         "S1 reverted to the initial configuration because a later one was deleted from its log: 1 "
         "voter, 2 learners.",
         "§6", "§4.1"},
        {MakeNodeEvent(S1, TransferEvent{S3, TransferReason::kStarted, 4, 7}), "transfer",
         "S1 began transferring leadership to S3: matchIndex[S3] = 4, last index 7.", "", "§3.10"},
        {MakeNodeEvent(S1, TransferEvent{S3, TransferReason::kNotAVoter, 0, 7}), "transfer-refused",
         "S1 could not transfer leadership to S3: S3 was not a voter in the newest configuration.",
         "", "§3.10"},
        {MakeNodeEvent(S1, ProposalJudged{false, {}, {}, true}), "proposal",
         "S1 rejected a client command: a leadership transfer was in progress.", "", "§3.10"},
    };
}

std::vector<Row> ReadRows() {
    return {
        {MakeNodeEvent(S1, ReadJudged{9, ReadReason::kRoundBegun, 4, 6}), "read",
         "S1 set readIndex = 4 for a read and started heartbeat round 6 to confirm that it is "
         "still leader.",
         "§8", "§6.4"},
        {MakeNodeEvent(S1, ReadJudged{9, ReadReason::kConfirmed, 4, 6, S3}), "read",
         "A majority answered S1's heartbeat round 6, so the read from S3 can be served at "
         "readIndex "
         "4.",
         "§8", "§6.4"},
        {MakeNodeEvent(S1, ReadJudged{9, ReadReason::kNoLease, 4, 0, {}, -5'000}), "read",
         "S1 had no valid lease for a read: its lease had expired 5ms earlier.", "§8", "§6.4.1"},
        {MakeNodeEvent(S1, ReadJudged{9, ReadReason::kNoLease, 4, 0, {}, kDistantPast}), "read",
         "S1 had no valid lease for a read.", "§8", "§6.4.1"},
        {MakeNodeEvent(S3, ReadJudged{9, ReadReason::kFollowerLeaseValid, 4, 0, {}, 20'000}),
         "read",
         "S3's lease had 20ms left, so it could serve a read itself after applying its last entry, "
         "4.",
         "", ""},
        {MakeNodeEvent(S1, ReadJudged{9, ReadReason::kOwnState, 4}), "read",
         "S1 served a read at index 4 without confirming that it is still leader.", "§8", "§6.4"},
        {MakeNodeEvent(S3, LeaseTaken{LeaseReason::kGranted, 100'000, 2}), "lease",
         "S3 received a lease from the leader of term 2: it can serve reads locally for 100ms.", "",
         ""},
        {MakeNodeEvent(S1, CommitHeldBack{4, 2, 2, HoldBackReason::kLeaseHolder, S3, 80'000}),
         "commit-held",
         "S1 delayed committing entry 4: S3 had not acknowledged it and held a lease for up to "
         "80ms more.",
         "", ""},
        {MakeNodeEvent(S3, CommitHeldBack{3, 1, 2, HoldBackReason::kUnmatched, {}, 0, 2}),
         "commit-held",
         "S3's commitIndex stopped at 2, below leaderCommit 3: its next entry (term 1) was not "
         "known to match the leader's.",
         "§5.3", "§3.5"},
        {MakeSimEvent(S3, MakeGetEvent(ReadMode::kFollowerLease, RequestStep::kAsked)), "request",
         "C1 sent \"read x\" (follower-lease) to S3.", "", ""},
        {MakeSimEvent(
             S3, MakeGetEvent(ReadMode::kReadIndex, RequestStep::kAnswered, RequestStatus::kDone)),
         "request", "C1's \"read x\" (readindex) returned the value 1 from S3, as of index 4.",
         "§8", "§6.4"},
        {MakeSimEvent(S3, MakeGetEvent(ReadMode::kValidated, RequestStep::kRejectedStale)),
         "request",
         "C1 discarded S3's stale reply to \"read x\": it reflected index 4, and C1 had seen newer "
         "state.",
         "", ""},
    };
}

std::vector<Row> MessageRows() {
    const auto sent = [](MessageBody body) {
        return MakeSimEvent(S1, MakeMessageEvent(MessageFate::kSent, std::move(body)));
    };
    AppendEntries leased;
    leased.lease_duration = 100'000;
    InstallSnapshot chunk;
    chunk.last_included = {1, 5};
    chunk.offset = 64;
    chunk.data = std::make_shared<const std::string>(32, 'x');
    InstallSnapshot whole = chunk;
    whole.offset = 0;
    whole.done = true;
    return {
        {sent(RequestVote{.last_log = {1, 4}, .is_pre_vote = true}), "sent",
         "S1 sent PreVote #17 (term 2) to S3: lastLogIndex 4, lastLogTerm 1.", "", "§9.6"},
        {sent(RequestVote{.last_log = {1, 4}, .is_transfer = true}), "sent",
         "S1 sent RequestVote #17 (term 2) to S3: lastLogIndex 4, lastLogTerm 1, leadership "
         "transfer.",
         "§5.2", "§3.4"},
        {sent(RequestVoteReply{.vote_granted = true, .is_pre_vote = true}), "sent",
         "S1 sent PreVoteReply #17 (term 2) to S3: pre-vote granted.", "", "§9.6"},
        {sent(leased), "sent", "S1 sent Heartbeat #17 (term 2) to S3: grants a lease of 100ms.",
         "§5.2", "§3.4"},
        {sent(chunk), "sent",
         "S1 sent InstallSnapshot #17 (term 2) to S3: bytes 64 to 96 of the snapshot up to (term "
         "1, index 5).",
         "§7", "§5.1"},
        {sent(whole), "sent",
         "S1 sent InstallSnapshot #17 (term 2) to S3: all 32 bytes of the snapshot up to (term 1, "
         "index 5).",
         "§7", "§5.1"},
        {sent(InstallSnapshotReply{.last_included_index = 5, .bytes_stored = 64}), "sent",
         "S1 sent InstallSnapshotReply #17 (term 2) to S3: rejected, expected offset 64 of the "
         "snapshot up to index 5.",
         "Fig. 2", "§3.8"},
        {sent(TimeoutNow{}), "sent",
         "S1 sent TimeoutNow #17 (term 2) to S3: start an election now.", "", "§3.10"},
        {sent(ReadIndex{9}), "sent", "S1 sent ReadIndex #17 (term 2) to S3: requests a readIndex.",
         "", "§6.4"},
        {sent(ReadIndexReply{9, 4}), "sent",
         "S1 sent ReadIndexReply #17 (term 2) to S3: readIndex 4.", "", "§6.4"},
    };
}

std::vector<Row> FaultRows() {
    ViolationEvent conflicting_event{
        raft::Property::kElectionSafety,
        Bilingual("S1 and S3 both lead term 2.", "S1 和 S3 都是任期 2 的领导者。"), 41};
    return {
        {MakeSimEvent(S1, conflicting_event), "violation",
         "Election Safety was violated: S1 and S3 both lead term 2.", "Fig. 3", "Fig. 3.2"},
        {MakeSimEvent(S1, ViolationEvent{raft::Property::kLinearizability,
                                         Bilingual("C1 read x=1 from S3.", "C1 从 S3 读到 x=1。")}),
         "violation", "Linearizability was violated: C1 read x=1 from S3.", "§8", "§6.3"},
        {MakeSimEvent({},
                      StallEvent{Stall::kNoLeader, StallCause::kTooFewRunning, 2 * kSecond, 2, 3}),
         "stall",
         "There was no leader for 2.0 s: only 2 of the voters were running, and a majority is 3.",
         "§5.6", "§3.9"},
        {MakeSimEvent(S1, StallEvent{Stall::kNoCommit, StallCause::kNoOwnEntry, 2 * kSecond, 0, 0}),
         "stall",
         "For 2.0 s, the leader could neither commit entries from earlier terms nor serve "
         "linearizable reads: it had no entry from its current term.",
         "§8", "§6.4"},
        {MakeSimEvent(S1, StallEvent{Stall::kAlone, StallCause::kMinority, 2 * kSecond, 1, 2}),
         "stall",
         "For 2.0 s, the leader could not complete any pending request: it was connected to only 1 "
         "of "
         "the "
         "voters, itself included, and a majority is 2.",
         "§5.3", "§3.5"},
        {MakeSimEvent(S1, TimerFired{Timer::kQuorum}), "timeout",
         "S1 checked whether it could still reach a majority (CheckQuorum).", "", "§6.2"},
    };
}

// Events that occur only with an injected bug.
std::vector<Row> BrokenRows() {
    VoteJudged second = Vote(VoteVerdict::kGranted, {1, 1}, {1, 1});
    second.voter_state.voted_for = S1;
    AppendJudged obeyed{S1, 1, AppendVerdict::kAccepted, {1, 3}, 2, 2};
    obeyed.is_stale_term = true;
    return {
        {MakeNodeEvent(S3, LogChanged{LogReason::kDropped, 3, 5, 1, 2, 1}), "log",
         "S3 deleted entries 3 to 5 from its log without checking for a conflict.", "§5.3", "§3.5"},
        {MakeNodeEvent(S3, AppendJudged{S1, 2, AppendVerdict::kUnchecked, {2, 4}, 0, 0, 0, 3}),
         "append",
         "S3 accepted S1's AppendEntries although its log did not match at prevLogIndex 4, "
         "prevLogTerm "
         "2.",
         "§5.3", "§3.5"},
        {MakeNodeEvent(S3, LogChanged{LogReason::kKept, 3, 5, 1, 5, 1}), "log",
         "S3 kept entries 3 to 5 after overwriting an earlier, conflicting entry.", "§5.3", "§3.5"},
        {MakeNodeEvent(
             S1, MessageIgnored{S3, MessageType::kRequestVoteReply, 1, IgnoreReason::kNotIgnored}),
         "ignored", "S1 processed S3's RequestVoteReply although its term 1 was stale.", "§5.1",
         "§3.3"},
        {MakeNodeEvent(S1, RoleChanged{Role::kLeader, Role::kFollower, 2, RoleReason::kLeftEarly}),
         "role",
         "S1 stepped down as leader of term 2 as soon as its log held a configuration in which it "
         "has no vote.",
         "§6", "§4.2.2"},
        {MakeNodeEvent(S3, second), "vote",
         "S3 voted for S5 although it had already voted for S1 in term 3.", "§5.2", "§3.4"},
        {MakeNodeEvent(S3, Vote(VoteVerdict::kGranted, {1, 3}, {2, 2})), "vote",
         "S3 voted for S5 in term 3 although S5's log was less up-to-date (lastLogTerm 1 < 2). "
         "This is an injected bug.",
         "§5.4.1", "§3.6.1"},
        {MakeNodeEvent(S3, Vote(VoteVerdict::kLogBehind, {2, 2}, {1, 3})), "vote-refused",
         "S3 rejected S5's RequestVote: S5's log was shorter (lastLogIndex 2 < 3), despite its "
         "later last term.",
         "§5.4.1", "§3.6.1"},
        {MakeNodeEvent(S3, TimerRestarted{200'000, TimerReason::kVoteRejected}), "timer",
         "S3 reset its election timer to 200ms although it denied its vote.", "§5.2", "§3.4"},
        {MakeNodeEvent(S3, obeyed), "append",
         "S3 accepted S1's AppendEntries although its term 1 was stale.", "§5.1", "§3.3"},
    };
}

std::vector<Row> AllRows() {
    std::vector<Row> rows = ElectionRows();
    for (const auto& more :
         {SnapshotRows(), MembershipRows(), ReadRows(), MessageRows(), FaultRows(), BrokenRows()}) {
        rows.insert(rows.end(), more.begin(), more.end());
    }
    return rows;
}

}  // namespace

TEST_CASE("describe: events of protocol extensions have a text, a kind and a citation") {
    for (const Row& row : AllRows()) {
        const EventDescription sentence = Describe(row.event);
        CHECK(sentence.text == std::string(row.text));
        CHECK(std::string(KindName(row.event)) == row.kind);
        CHECK(IsListed(row.kind));
        CHECK(sentence.paper_section == std::string(row.paper));
        CHECK(sentence.dissertation_section == std::string(row.dissertation));
        CHECK_FALSE(sentence.rule_text.empty());
    }
}

TEST_CASE("describe: their Chinese texts fill every placeholder and name the same servers") {
    for (const Row& row : AllRows()) {
        CAPTURE(row.text);
        const EventDescription chinese = Describe(row.event, kChinese);
        CAPTURE(chinese.text);
        CHECK(chinese.text.find('{') == std::string::npos);
        CHECK_FALSE(chinese.rule_text.empty());
        for (const char* name : {"S1", "S3", "S5", "C1", "#17", "0ms", "2ms"}) {
            CAPTURE(name);
            const bool named = std::string(row.text).find(name) != std::string::npos;
            CHECK((chinese.text.find(name) != std::string::npos) == named);
        }
    }
}

TEST_CASE("describe: an event caused by an injected bug names the bug, in a bad tone") {
    std::vector<Event> events{MakeNodeEvent(S1, ReadJudged{9, ReadReason::kOwnState, 4}),
                              MakeNodeEvent(S3, Asked(false, false, {})),
                              MakeNodeEvent(S3, Asked(true, false, {}))};
    for (const Row& row : BrokenRows()) events.push_back(row.event);
    for (const Event& event : events) {
        const EventDescription sentence = Describe(event);
        CHECK(sentence.rule_text.starts_with("Bug "));
        CHECK(sentence.tone == Tone::kBad);
        const EventDescription chinese = Describe(event, kChinese);
        CHECK(chinese.rule_text.starts_with("已注入缺陷 "));
    }
}

TEST_CASE("describe: stalls are headlines, chunks and renewals are details") {
    CHECK(ImportanceOf(MakeSimEvent({}, StallEvent{})) == EventImportance::kHeadline);
    CHECK(ImportanceOf(MakeNodeEvent(S1, SnapshotTaken{})) == EventImportance::kNormal);
    CHECK(ImportanceOf(MakeNodeEvent(S1, SnapshotJudged{})) == EventImportance::kNormal);
    CHECK(ImportanceOf(MakeNodeEvent(S1, SnapshotJudged{.verdict = SnapshotVerdict::kStored})) ==
          EventImportance::kDetail);
    CHECK(ImportanceOf(MakeNodeEvent(S1, LeaseTaken{})) == EventImportance::kNormal);
    CHECK(ImportanceOf(MakeNodeEvent(S1, LeaseTaken{.reason = LeaseReason::kRenewed})) ==
          EventImportance::kDetail);
    CHECK(ImportanceOf(MakeNodeEvent(S1, ReadJudged{.reason = ReadReason::kForwarded})) ==
          EventImportance::kDetail);
    CHECK(ImportanceOf(MakeNodeEvent(S1, ReadJudged{.reason = ReadReason::kConfirmed})) ==
          EventImportance::kNormal);
    CHECK(ImportanceOf(MakeNodeEvent(S1, ProgressJudged{S3, ProgressReason::kChunkStored})) ==
          EventImportance::kDetail);
    CHECK(ImportanceOf(MakeSimEvent(S1, MakeMessageEvent(MessageFate::kSent, InstallSnapshot{}))) ==
          EventImportance::kNormal);
}

TEST_CASE("describe: the rejection of a shorter log names the changed rule that caused it") {
    for (const bool is_pre_vote : {false, true}) {
        VoteJudged judged = Vote(VoteVerdict::kLogBehind, {2, 2}, {1, 3});
        judged.is_pre_vote = is_pre_vote;
        Event event = MakeNodeEvent(S3, judged);
        event.bugs.Set(Bug::kLastTermAndLength, true);
        const EventDescription sentence = Describe(event);
        CHECK(sentence.text.find("log was shorter (lastLogIndex 2 < 3)") != std::string::npos);
        CHECK(sentence.rule_text.starts_with("Bug last-term-and-length is injected."));
    }
}

}  // namespace raft::explain::describe_protocol_test
