// Table-driven tests of event descriptions, with their rules and citations, in English and Chinese.
#include "raft/explain/events/describe.h"

#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/script/command_table.h"
#include "tests/raft/explain/events/describe_events.h"
#include "tests/translation_checks.h"

namespace raft::explain::describe_test {

namespace {

struct Row {
    Event event;
    const char* kind;
    const char* text;
    const char* paper;
    const char* dissertation;
};

// NOLINTNEXTLINE(readability-function-size): a table.
std::vector<Row> ElectionRows() {
    return {
        {MakeNodeEvent(
             S1, RoleChanged{Role::kFollower, Role::kCandidate, 2, RoleReason::kElectionTimeout}),
         "role",
         "S1's election timeout elapsed, so it became a candidate and started an election for term "
         "2.",
         "§5.2", "§3.4"},
        {MakeNodeEvent(
             S1, RoleChanged{Role::kCandidate, Role::kCandidate, 3, RoleReason::kElectionTimeout}),
         "role",
         "S1's election timeout elapsed before it had won, so it started a new election for "
         "term 3.",
         "§5.2", "§3.4"},
        {MakeNodeEvent(
             S1, RoleChanged{Role::kCandidate, Role::kLeader, 2, RoleReason::kWonElection, 3, 5}),
         "role", "S1 became leader of term 2: it won 3 of 5 votes, a majority.", "§5.2", "§3.4"},
        {MakeNodeEvent(S1, RoleChanged{Role::kLeader, Role::kFollower, 4, RoleReason::kHigherTerm}),
         "role", "S1 saw the higher term 4 and stepped down from leader to follower.", "§5.1",
         "§3.3"},
        {MakeNodeEvent(S1, TermChanged{2, 4, S3}), "term",
         "S1 saw term 4 in a message from S3 and updated its currentTerm from 2 to 4.", "§5.1",
         "§3.3"},
        {MakeNodeEvent(S1, TermChanged{2, 4, S3, true}), "term",
         "S3's PreVote showed that S3 had reached term 4, so S1 updated its currentTerm from 2 to "
         "4.",
         "§5.1", "§3.3"},
        {MakeNodeEvent(S1, TermChanged{2, 3, {}}), "term",
         "S1 incremented its currentTerm from 2 to 3 to start an election.", "§5.1", "§3.3"},
        {MakeNodeEvent(S3, Vote(VoteVerdict::kGranted, {2, 4}, {2, 3})), "vote",
         "S3 voted for S5 in term 3: its votedFor was null, and S5's log was more up-to-date "
         "(lastLogIndex 4 > 3).",
         "§5.2, §5.4.1", "§3.4, §3.6.1"},
        {MakeNodeEvent(S3, Vote(VoteVerdict::kGranted, {2, 3}, {2, 3})), "vote",
         "S3 voted for S5 in term 3: its votedFor was null, and both logs ended at (term 2, index "
         "3).",
         "§5.2, §5.4.1", "§3.4, §3.6.1"},
        {MakeNodeEvent(S3, Vote(VoteVerdict::kGranted, {}, {})), "vote",
         "S3 voted for S5 in term 3: its votedFor was null, and both logs were empty.",
         "§5.2, §5.4.1", "§3.4, §3.6.1"},
        {MakeNodeEvent(S3, Vote(VoteVerdict::kLogBehind, {1, 4}, {2, 3})), "vote-refused",
         "S3 rejected S5's RequestVote: S5's log was less up-to-date (lastLogTerm 1 < 2).",
         "§5.4.1", "§3.6.1"},
        {MakeNodeEvent(S3, Vote(VoteVerdict::kLogBehind, {}, {2, 3})), "vote-refused",
         "S3 rejected S5's RequestVote: S5's log was less up-to-date (lastLogTerm 0 < 2).",
         "§5.4.1", "§3.6.1"},
        {MakeNodeEvent(S3, Vote(VoteVerdict::kLogBehind, {2, 2}, {2, 3})), "vote-refused",
         "S3 rejected S5's RequestVote: S5's log was less up-to-date (lastLogIndex 2 < 3).",
         "§5.4.1", "§3.6.1"},
        {MakeNodeEvent(S3, VoteJudged{{S5, 3, {}}, VoteVerdict::kAlreadyVoted, {3, S1, {}}}),
         "vote-refused", "S3 rejected S5's RequestVote: it had already voted for S1 in term 3.",
         "§5.2", "§3.4"},
        {MakeNodeEvent(S3, VoteJudged{{S5, 2, {}}, VoteVerdict::kStaleTerm, {3, {}, {}}}),
         "vote-refused",
         "S3 rejected S5's RequestVote: the request's term 2 was lower than its currentTerm 3.",
         "§5.1", "§3.3"},
        {MakeNodeEvent(S3, VoteJudged{{S5, 3, {}}, VoteVerdict::kGranted, {3, S5, {}}}), "vote",
         "S3 repeated its vote for S5 in term 3: its votedFor was already S5.", "§5.2", "§3.4"},
        {MakeNodeEvent(S1, VotedForSelf{2}), "vote", "S1 voted for itself in term 2.", "§5.2",
         "§3.4"},
        {MakeNodeEvent(S1, VoteCounted{S3, 2, true, CountVerdict::kCounted, 2, 3}), "vote-counted",
         "S1 received S3's vote in term 2: 2 of 3 required votes.", "§5.2", "§3.4"},
        {MakeNodeEvent(S1, VoteCounted{S1, 2, true, CountVerdict::kCounted, 1, 3}), "vote-counted",
         "S1 counted its own vote in term 2: 1 of 3 required votes.", "§5.2", "§3.4"},
        {MakeNodeEvent(S1, VoteCounted{S3, 2, false, CountVerdict::kCounted, 1, 3}), "vote-counted",
         "S1 was denied S3's vote in term 2: still 1 of 3 required votes.", "§5.2", "§3.4"},
        {MakeNodeEvent(S1, LeaderChanged{S1, 2}), "leader",
         "S1 began to act as the leader of term 2.", "§8", "§6.2"},
        {MakeNodeEvent(S3, LeaderChanged{S1, 2}), "leader",
         "S3 recognized S1 as the leader of term 2.", "§8", "§6.2"},
        {MakeNodeEvent(S3, LeaderChanged{{}, 3}), "leader", "S3 had no known leader in term 3.",
         "§8", "§6.2"},
        {MakeNodeEvent(S3, TimerRestarted{212'500, TimerReason::kVoteGranted}), "timer",
         "S3 reset its election timer to 212.5ms because it granted a vote.", "§5.2", "§3.4"},
    };
}

// NOLINTNEXTLINE(readability-function-size): a table.
std::vector<Row> LogRows() {
    const ProgressJudged naive{S3, ProgressReason::kBackedOff, ProgressState::kProbe, 4, 0, false};
    const ProgressJudged fast{S3, ProgressReason::kBackedOff, ProgressState::kProbe, 4, 0, true, 2,
                              4};
    const ProgressJudged shorter{
        S3, ProgressReason::kBackedOff, ProgressState::kProbe, 5, 0, true, 0, 5};
    return {
        {MakeNodeEvent(S3, AppendJudged{S1, 2, AppendVerdict::kAccepted, {1, 3}, 0, 0}), "append",
         "S3 accepted S1's heartbeat: its log matched at prevLogIndex 3, prevLogTerm 1.", "§5.2",
         "§3.4"},
        {MakeNodeEvent(S3, AppendJudged{S1, 2, AppendVerdict::kAccepted, {}, 0, 0}), "append",
         "S3 accepted S1's heartbeat: prevLogIndex 0 always passes the consistency check.", "§5.2",
         "§3.4"},
        {MakeNodeEvent(S3, AppendJudged{S1, 2, AppendVerdict::kAccepted, {}, 1, 1}), "append",
         "S3 accepted 1 entry from S1: prevLogIndex 0 always passes the consistency check.", "§5.3",
         "§3.5"},
        {MakeNodeEvent(S3, AppendJudged{S1, 2, AppendVerdict::kAccepted, {1, 3}, 2, 2}), "append",
         "S3 accepted 2 entries from S1: its log matched at prevLogIndex 3, prevLogTerm 1.", "§5.3",
         "§3.5"},
        {MakeNodeEvent(S3, AppendJudged{S1, 2, AppendVerdict::kAccepted, {1, 3}, 2, 0}), "append",
         "S3 accepted 2 entries from S1 (0 new): its log matched at prevLogIndex 3, prevLogTerm 1.",
         "§5.3, §5.5", "§3.5"},
        {MakeNodeEvent(S3, AppendJudged{S1, 2, AppendVerdict::kTooShort, {1, 3}, 1, 0, 0, 2}),
         "append",
         "S3 rejected S1's AppendEntries: it had no entry at prevLogIndex 3 (its last index was "
         "2).",
         "§5.3", "§3.5"},
        {MakeNodeEvent(S3, AppendJudged{S1, 4, AppendVerdict::kConflict, {3, 3}, 1, 0, 2, 5}),
         "append",
         "S3 rejected S1's AppendEntries: its entry at prevLogIndex 3 had term 2, not prevLogTerm "
         "3.",
         "§5.3", "§3.5"},
        {MakeNodeEvent(
             S3,
             AppendJudged{
                 .leader = S1, .term = 1, .verdict = AppendVerdict::kStaleTerm, .current_term = 2}),
         "append",
         "S3 rejected S1's AppendEntries: the request's term 1 was lower than its currentTerm 2.",
         "§5.1", "§3.3"},
        {MakeNodeEvent(S1, LogChanged{LogReason::kProposed, 4, 4, 1, 4, 2}), "log",
         "S1 appended a client command to its log as entry 4 in term 2.", "§5.3", "§3.5"},
        {MakeNodeEvent(S1, LogChanged{LogReason::kNoop, 3, 3, 1, 3, 2}), "log",
         "S1 appended a no-op as entry 3, so that it has an entry from its own term 2 to commit.",
         "§8", "§6.4"},
        {MakeNodeEvent(S3, LogChanged{LogReason::kConflict, 3, 5, 1, 2, 1}), "log",
         "S3 deleted entries 3 to 5 from its log: entry 3 conflicted with the leader's.", "§5.3",
         "§3.5"},
        {MakeNodeEvent(
             S1, ProgressJudged{S3, ProgressReason::kAccepted, ProgressState::kReplicate, 5, 4}),
         "progress", "After S3's acknowledgement, S1 set matchIndex[S3] = 4 and nextIndex[S3] = 5.",
         "§5.3", "§3.5"},
        {MakeNodeEvent(S1, naive), "progress",
         "After S3's rejection, S1 backed up to nextIndex[S3] = 4.", "§5.3", "§3.5"},
        {MakeNodeEvent(S1, fast), "progress",
         "S1 backed up to nextIndex[S3] = 4: S3 reported a conflict in term 2, which starts at its "
         "index 4.",
         "§5.3", "§3.5"},
        {MakeNodeEvent(S1, shorter), "progress",
         "S1 backed up to nextIndex[S3] = 5: S3 reported that its log ends before index 5.", "§5.3",
         "§3.5"},
        {MakeNodeEvent(S1, CommitAdvanced{CommitReason::kMajority, 2, 4, 2}), "commit",
         "S1 committed entries 3 to 4: a majority acknowledged entry 4, which is from the current "
         "term 2.",
         "§5.3, §5.4.2", "§3.5, §3.6.2"},
        {MakeNodeEvent(S3, CommitAdvanced{CommitReason::kLeaderCommit, 3, 4, 2}), "commit",
         "S3 learned from leaderCommit that entry 4 is committed, and set commitIndex = 4.", "§5.3",
         "§3.5"},
        {MakeNodeEvent(S1, CommitHeldBack{2, 2, 4}), "commit-held",
         "S1 did not commit entry 2: it is on a majority, but is from term 2, not the current term "
         "4.",
         "§5.4.2", "§3.6.2"},
        {MakeNodeEvent(S1, ConfigurationChanged{4, ConfigurationReason::kAppended, 5, 0, 1}),
         "config", "S1 switched to the configuration in entry 4: 5 voters, 1 learner.", "§6",
         "§4.1"},
        {MakeNodeEvent(S1, MessageIgnored{S3, MessageType::kAppendEntriesReply, 1,
                                          IgnoreReason::kStaleTerm, 2}),
         "ignored",
         "S1 ignored S3's AppendEntriesReply: the message's term 1 was lower than its currentTerm "
         "2.",
         "§5.1", "§3.3"},
        {MakeNodeEvent(S1, ProposalJudged{true, {}, {2, 4}}), "proposal",
         "S1 accepted a client command as entry 4 in term 2.", "§8", "§6.2"},
        {MakeNodeEvent(S3, ProposalJudged{false, S1, {}}), "proposal",
         "S3 rejected a client command: it was not the leader, and named S1 instead.", "§8",
         "§6.2"},
    };
}

std::vector<Row> MessageRows() {
    return {
        {MakeSimEvent(S1, MakeMessageEvent(MessageFate::kSent, AppendEntries{})), "sent",
         "S1 sent Heartbeat #17 (term 2) to S3.", "§5.2", "§3.4"},
        {MakeSimEvent(S1, MakeMessageEvent(MessageFate::kSent, TwoEntries())), "sent",
         "S1 sent AppendEntries #17 (term 2) to S3: 2 entries, prevLogIndex 3, prevLogTerm 1.",
         "§5.3", "§3.5"},
        {MakeSimEvent(S1, MakeMessageEvent(MessageFate::kSent, RequestVote{.last_log = {1, 4}})),
         "sent", "S1 sent RequestVote #17 (term 2) to S3: lastLogIndex 4, lastLogTerm 1.", "§5.2",
         "§3.4"},
        {MakeSimEvent(
             S3, MakeMessageEvent(MessageFate::kDelivered, RequestVoteReply{.vote_granted = true})),
         "delivered", "S3 received RequestVoteReply #17 (term 2) from S1: vote granted.", "", ""},
        {MakeSimEvent(S3, MakeMessageEvent(MessageFate::kDelivered,
                                           AppendEntriesReply{.success = true, .match_index = 4})),
         "delivered",
         "S3 received AppendEntriesReply #17 (term 2) from S1: success, logs match up to index 4.",
         "", ""},
        {MakeSimEvent(
             S1, MakeMessageEvent(MessageFate::kSent, AppendEntriesReply{.prev_log_index = 4})),
         "sent",
         "S1 sent AppendEntriesReply #17 (term 2) to S3: rejected, no match at prevLogIndex 4.",
         "Fig. 2", "§3.8"},
        {MakeSimEvent(S1, MakeMessageEvent(MessageFate::kInjected, TimeoutNow{})), "injected",
         "TimeoutNow #17 (term 2) from S1 to S3 was injected manually: start an election now.", "",
         ""},
        {MakeSimEvent(S1, MakeMessageEvent(MessageFate::kDuplicated, AppendEntries{})),
         "duplicated", "Heartbeat #17 (term 2) from S1 to S3 was created as a duplicate of #12.",
         "§5.5", "§3.7"},
        {MakeSimEvent(S1, MakeMessageEvent(MessageFate::kLost, AppendEntries{}, LossReason::kCut)),
         "lost", "Heartbeat #17 (term 2) from S1 to S3 was lost: the link was cut.", "§5.5",
         "§3.7"},
        {MakeSimEvent(S1, MakeMessageEvent(MessageFate::kDropped, AppendEntries{})), "dropped",
         "Heartbeat #17 (term 2) from S1 to S3 was dropped manually.", "§5.5", "§3.7"},
        {MakeSimEvent(S1, MakeMessageEvent(MessageFate::kHeld, AppendEntries{})), "held",
         "Heartbeat #17 (term 2) from S1 to S3 was held in the network.", "§5.5", "§3.7"},
        {MakeSimEvent(S1, MakeMessageEvent(MessageFate::kReleased, AppendEntries{})), "released",
         "Heartbeat #17 (term 2) from S1 to S3 was released.", "", ""},
        {MakeSimEvent(S1, MakeMessageEvent(MessageFate::kDelayed, AppendEntries{})), "delayed",
         "Heartbeat #17 (term 2) from S1 to S3 was delayed until 412.6ms.", "§5.5", "§3.7"},
    };
}

std::vector<Row> WorldRows() {
    return {
        {MakeSimEvent(S1, PersistEvent{3, true, {2, S1}, 4}), "persist",
         "S1 persisted currentTerm = 2, votedFor = S1 and its log up to index 4.", "Fig. 2",
         "§3.8"},
        {MakeSimEvent(S1, PersistEvent{3, false, {2, {}}, 4}), "persist-begun",
         "S1 began writing currentTerm = 2, votedFor = null and its log up to index 4 to disk.",
         "Fig. 2", "§10.2.1"},
        {MakeSimEvent(S1, AppliedEvent{4, 2}), "applied",
         "S1 applied entry 4 (term 2) to its state machine.", "§5.3", "§3.5"},
        {MakeSimEvent(S1, LifecycleEvent{LifecycleChange::kCrashed, {}}), "crash", "S1 crashed.",
         "§5.5, Fig. 2", "§3.7, §3.8"},
        {MakeSimEvent(S1, LifecycleEvent{LifecycleChange::kCrashed, Stage::kPersist}), "crash",
         "S1 crashed at the persist stage.", "§5.5, Fig. 2", "§3.7, §3.8"},
        {MakeSimEvent(S1, LifecycleEvent{LifecycleChange::kRestarted, {}}), "restart",
         "S1 restarted with only the state on its disk.", "§5.5, Fig. 2", "§3.7, §3.8"},
        {MakeSimEvent(S1, LifecycleEvent{LifecycleChange::kPaused, {}}), "pause",
         "S1 was paused: it keeps its state but does nothing until it resumes.", "§5.5", "§3.7"},
        {MakeSimEvent(S1, LifecycleEvent{LifecycleChange::kResumed, {}}), "resume", "S1 resumed.",
         "", "§6.4.1"},
        {MakeSimEvent(S1, LifecycleEvent{LifecycleChange::kWiped, {}}), "wipe",
         "S1's disk was wiped: it lost its currentTerm, votedFor and log.", "Fig. 2", "§3.8"},
        {MakeSimEvent(S3, MakePutEvent(RequestStep::kAsked)), "request",
         "C1 sent \"write x=1\" to S3.", "§8", "§6.2"},
        {MakeSimEvent(S1, MakePutEvent(RequestStep::kAppended)), "request",
         "S1 appended C1's \"write x=1\" to its log as entry 4 in term 2.", "§5.3", "§3.5"},
        {MakeSimEvent(S3, MakePutEvent(RequestStep::kRedirected)), "request",
         "S3 was not the leader and redirected C1 to S1.", "§8", "§6.2"},
        {MakeSimEvent(S1, MakePutEvent(RequestStep::kRetried)), "request",
         "C1 retried \"write x=1\" at S1.", "§8", "§6.2"},
        {MakeSimEvent(S1, MakePutEvent(RequestStep::kAnswered, RequestStatus::kDone)), "request",
         "C1's \"write x=1\" succeeded: S1 applied entry 4 and replied with the value 1.", "§5.3",
         "§3.5"},
        {MakeSimEvent(S3, MakePutEvent(RequestStep::kAnswered, RequestStatus::kRefused)), "request",
         "S3 rejected C1's \"write x=1\": it was not the leader, and named S1 instead.", "§8",
         "§6.2"},
        {MakeSimEvent(S1, LinkEvent{LinkChange::kCut, S1, S3}), "cut",
         "The link from S1 to S3 was cut.", "§5.2", "§3.4"},
        {MakeSimEvent(S1, LinkEvent{LinkChange::kHealed, S1, S3}), "heal",
         "The link from S1 to S3 was healed.", "", ""},
        {MakeSimEvent({}, CommandEvent{Crash{NodeId{3}}}), "command", "S3 was made to crash.", "",
         ""},
        {MakeSimEvent(S1, TimerFired{Timer::kElection}), "timeout", "S1's election timer expired.",
         "§5.2", "§3.4"},
        {MakeSimEvent(S1, TimerFired{Timer::kHeartbeat}), "timeout",
         "S1's heartbeat timer expired.", "§5.2", "§3.4"},
        {MakeSimEvent(S1, ViolationEvent{raft::Property::kElectionSafety,
                                         Bilingual("S1 and S3 both lead term 2.",
                                                   "S1 和 S3 都是任期 2 的领导者。")}),
         "violation", "Election Safety was violated: S1 and S3 both lead term 2.", "Fig. 3",
         "Fig. 3.2"},
        {MakeSimEvent({}, SayEvent{LocalizedText("Watch S1.")}), "say", "Watch S1.", "", ""},
    };
}

std::vector<Row> AllRows() {
    std::vector<Row> rows = ElectionRows();
    for (const auto& more : {LogRows(), MessageRows(), WorldRows()}) {
        rows.insert(rows.end(), more.begin(), more.end());
    }
    return rows;
}

}  // namespace

TEST_CASE("describe: every kind of event has a text, a kind and a citation") {
    for (const Row& row : AllRows()) {
        const EventDescription sentence = Describe(row.event);
        CHECK(sentence.text == std::string(row.text));
        CHECK(std::string(KindName(row.event)) == row.kind);
        CHECK(IsListed(row.kind));
        CHECK(sentence.paper_section == std::string(row.paper));
        CHECK(sentence.dissertation_section == std::string(row.dissertation));
        // A description that cites the paper also states the rule.
        CHECK((!sentence.rule_text.empty() || sentence.paper_section.empty()));
    }
}

TEST_CASE("describe: both languages fill every placeholder and name the same servers") {
    for (const Row& row : AllRows()) {
        CAPTURE(row.text);
        const EventDescription chinese = Describe(row.event, kChinese);
        CAPTURE(chinese.text);
        CHECK(chinese.text.find('{') == std::string::npos);
        CHECK_FALSE(chinese.text.empty());
        CHECK(chinese.rule_text.empty() == Describe(row.event).rule_text.empty());
        for (const char* name : {"S1", "S3", "S5", "C1", "#17"}) {
            CAPTURE(name);
            const bool named = std::string(row.text).find(name) != std::string::npos;
            CHECK((chinese.text.find(name) != std::string::npos) == named);
        }
    }
    const auto refused = MakeNodeEvent(S3, Vote(VoteVerdict::kLogBehind, {1, 4}, {2, 3}));
    CHECK(Describe(refused, kChinese).text ==
          "S3 拒绝了 S5 的 RequestVote：S5 的日志较旧（lastLogTerm 1 < 2）。");
}

TEST_CASE("describe: \"say\" uses its Chinese text if it has one") {
    const Event both = MakeSimEvent({}, SayEvent{Bilingual("Watch {S1}.", "注意 {S1}。")});
    CHECK(Describe(both).text == "Watch {S1}.");
    CHECK(Describe(both, kChinese).text == "注意 {S1}。");
    const Event plain = MakeSimEvent({}, SayEvent{LocalizedText("Watch S1.")});
    CHECK(Describe(plain, kChinese).text == "Watch S1.");
}

TEST_CASE("describe: every action in the command table has a sentence") {
    for (const CommandSpec& spec : CommandSpecs()) {
        for (const CommandForm& form : spec.forms) {
            if (form.type == nullptr || form.type->kind != CommandKind::kAction) continue;
            INFO(std::string(spec.keyword), " must be listed in DescribeAction");
            CHECK_FALSE(DescribeAction(form.create()).text.empty());
        }
    }
}

TEST_CASE("describe: heartbeats are details, elections are headlines") {
    const Event won = MakeNodeEvent(
        S1, RoleChanged{Role::kCandidate, Role::kLeader, 2, RoleReason::kWonElection});
    const Event granted = MakeNodeEvent(S3, Vote(VoteVerdict::kGranted, {1, 1}, {}));
    CHECK(ImportanceOf(won) == EventImportance::kHeadline);
    CHECK(ImportanceOf(MakeSimEvent(S1, LifecycleEvent{LifecycleChange::kCrashed, {}})) ==
          EventImportance::kHeadline);
    CHECK(ImportanceOf(granted) == EventImportance::kNormal);
    CHECK(ImportanceOf(MakeSimEvent(S1, MakeMessageEvent(MessageFate::kSent, TwoEntries()))) ==
          EventImportance::kNormal);
    CHECK(ImportanceOf(MakeSimEvent(S1, MakeMessageEvent(MessageFate::kLost, AppendEntries{}))) ==
          EventImportance::kNormal);
    CHECK(ImportanceOf(MakeSimEvent(S1, MakeMessageEvent(MessageFate::kSent, AppendEntries{}))) ==
          EventImportance::kDetail);
    CHECK(ImportanceOf(MakeSimEvent(S1, MakeMessageEvent(MessageFate::kDelivered, TwoEntries()))) ==
          EventImportance::kDetail);
    CHECK(ImportanceOf(MakeNodeEvent(S3, TimerRestarted{})) == EventImportance::kDetail);
    CHECK(ImportanceOf(MakeNodeEvent(S3, LogChanged{LogReason::kReplicated})) ==
          EventImportance::kNormal);
    CHECK(ImportanceOf(MakeNodeEvent(S1, LogChanged{LogReason::kProposed})) ==
          EventImportance::kDetail);
    CHECK(ImportanceOf(MakeNodeEvent(S1, CommitAdvanced{})) == EventImportance::kNormal);
    CHECK(ImportanceOf(MakeSimEvent(S1, AppliedEvent{})) == EventImportance::kDetail);
    CHECK(ImportanceOf(MakeSimEvent(S1, LinkEvent{})) == EventImportance::kDetail);
    CHECK(ImportanceOf(MakeSimEvent({}, CommandEvent{Isolate{NodeId{1}}})) ==
          EventImportance::kNormal);
    CHECK(ImportanceOf(MakeNodeEvent(S3, LeaderChanged{S1, 2})) == EventImportance::kNormal);
    CHECK(ImportanceOf(MakeNodeEvent(S1, LeaderChanged{S1, 2})) == EventImportance::kDetail);
    CHECK(ImportanceOf(MakeNodeEvent(S3, TermChanged{1, 2, S1})) == EventImportance::kNormal);
    CHECK(ImportanceOf(MakeNodeEvent(S3, TermChanged{1, 2, {}})) == EventImportance::kDetail);
    CHECK(ImportanceOf(MakeNodeEvent(S3, AppendJudged{.entry_count = 0})) ==
          EventImportance::kDetail);
    CHECK(ImportanceOf(MakeNodeEvent(S3, AppendJudged{.entry_count = 1, .appended_count = 1})) ==
          EventImportance::kDetail);
    CHECK(ImportanceOf(MakeNodeEvent(S3, AppendJudged{.entry_count = 1, .appended_count = 0})) ==
          EventImportance::kNormal);
    CHECK(ImportanceOf(MakeNodeEvent(S3, AppendJudged{.verdict = AppendVerdict::kConflict})) ==
          EventImportance::kNormal);
}

}  // namespace raft::explain::describe_test
