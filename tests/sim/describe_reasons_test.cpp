// Tests that every reason enumerator has a distinct, non-empty description in both languages.
#include "raft/sim/events/describe.h"

#include <doctest/doctest.h>

#include <set>
#include <string>

#include "tests/sim/describe_events.h"
#include "tests/translation_checks.h"

namespace raft::sim::describe_reasons_test {

namespace {

// Checks that every enumerator up to `last` gives a distinct description, in each language.
template <typename Reason, typename Make>
void CheckAll(Reason last, Make make) {
    for (const Language language : {Language::kEnglish, kChinese}) {
        std::set<std::string> texts;
        for (int i = 0; i <= static_cast<int>(last); ++i) {
            CAPTURE(i);
            const EventDescription sentence = Describe(make(static_cast<Reason>(i)), language);
            CHECK(sentence.text.size() > 3);
            CHECK(sentence.text.find('{') == std::string::npos);
            CHECK(texts.insert(sentence.text).second);
        }
    }
}

}  // namespace

TEST_CASE("describe: every reason in the core protocol has a distinct text") {
    CheckAll(RoleReason::kGiven, [](RoleReason reason) {
        return MakeNodeEvent(S1, RoleChanged{Role::kFollower, Role::kCandidate, 2, reason});
    });
    CheckAll(Role::kLeader, [](Role role) {
        return MakeNodeEvent(S1, RoleChanged{role, Role::kFollower, 2, RoleReason::kHigherTerm});
    });
    for (const bool pre : {false, true}) {
        CheckAll(VoteVerdict::kRestarted, [&](VoteVerdict verdict) {
            VoteJudged judged = Vote(verdict, {1, 1}, {1, 2});
            judged.pre = pre;
            judged.ago = 12'000;
            return MakeNodeEvent(S1, judged);
        });
    }
    // Granted or not, a vote or a pre-vote.
    for (const int kind : {0, 1, 2, 3}) {
        CheckAll(CountVerdict::kNotCandidate, [&](CountVerdict verdict) {
            VoteCounted counted{S3, 2, kind % 2 == 1, verdict, 1, 3};
            counted.pre = kind >= 2;
            return MakeNodeEvent(S1, counted);
        });
    }
    CheckAll(TimerReason::kPreVote, [](TimerReason reason) {
        return MakeNodeEvent(S1, TimerRestarted{1000, reason});
    });
    CheckAll(AppendVerdict::kFromOwnTerm, [](AppendVerdict verdict) {
        return MakeNodeEvent(S1, AppendJudged{S3, 2, verdict, {1, 3}, 2, 1, 1, 4});
    });
    CheckAll(LogReason::kInstalled, [](LogReason reason) {
        return MakeNodeEvent(S1, LogChanged{reason, 2, 3, 1, 3, 1});
    });
    CheckAll(ProgressReason::kChunkKnown, [](ProgressReason reason) {
        return MakeNodeEvent(S1, ProgressJudged{S3, reason, ProgressState::kProbe, 4, 2});
    });
    CheckAll(CommitReason::kOwnLog, [](CommitReason reason) {
        return MakeNodeEvent(S1, CommitAdvanced{reason, 1, 3, 2});
    });
    CheckAll(IgnoreReason::kNoPreVotes, [](IgnoreReason reason) {
        return MakeNodeEvent(S1, MessageIgnored{S3, MessageType::kReadIndex, 2, reason});
    });
    CheckAll(HoldBackReason::kUnmatched, [](HoldBackReason reason) {
        return MakeNodeEvent(S1, CommitHeldBack{4, 2, 3, reason, S3, 12'000});
    });
}

TEST_CASE("describe: every reason in the protocol extensions has a distinct text") {
    CheckAll(ConfigurationReason::kSnapshot, [](ConfigurationReason reason) {
        return MakeNodeEvent(S1, ConfigurationChanged{4, reason, 3, 0, 0});
    });
    CheckAll(SnapshotVerdict::kUnreadable, [](SnapshotVerdict verdict) {
        return MakeNodeEvent(S1, SnapshotJudged{S3, 2, verdict, {1, 5}, 64, 32, 96});
    });
    CheckAll(ChangeKind::kReplace, [](ChangeKind kind) {
        return MakeNodeEvent(S1, ChangeJudged{kind, ChangeVerdict::kAccepted, S3});
    });
    CheckAll(ChangeVerdict::kSameVoters, [](ChangeVerdict verdict) {
        return MakeNodeEvent(S1, ChangeJudged{ChangeKind::kAdd, verdict, S3});
    });
    CheckAll(CatchUpReason::kTooSlow, [](CatchUpReason reason) {
        return MakeNodeEvent(S1, CatchUpEvent{S3, reason, 2, 7, 12'000});
    });
    CheckAll(TransferReason::kInProgress, [](TransferReason reason) {
        return MakeNodeEvent(S1, TransferEvent{S3, reason, 4, 7});
    });
    CheckAll(ReadReason::kLeaderLost, [](ReadReason reason) {
        return MakeNodeEvent(S1, ReadJudged{9, reason, 4, 6, S3, 12'000});
    });
    CheckAll(LeaseReason::kRenewed, [](LeaseReason reason) {
        return MakeNodeEvent(S1, LeaseTaken{reason, 12'000, 2});
    });
}

TEST_CASE("describe: every enumerator of simulator events has a distinct text") {
    CheckAll(MessageFate::kDelayed, [](MessageFate fate) {
        return MakeSimEvent(S1, MakeMessageEvent(fate, AppendEntries{}));
    });
    CheckAll(LossReason::kSenderStopped, [](LossReason loss) {
        return MakeSimEvent(S1, MakeMessageEvent(MessageFate::kLost, AppendEntries{}, loss));
    });
    CheckAll(Stage::kAdvance, [](Stage stage) {
        return MakeSimEvent(S1, LifecycleEvent{LifecycleChange::kCrashed, stage});
    });
    CheckAll(LifecycleChange::kWiped, [](LifecycleChange change) {
        return MakeSimEvent(S1, LifecycleEvent{change, {}});
    });
    CheckAll(RequestStep::kRejectedStale,
             [](RequestStep step) { return MakeSimEvent(S1, MakePutEvent(step)); });
    CheckAll(RequestStatus::kSuperseded, [](RequestStatus status) {
        return MakeSimEvent(S1, MakePutEvent(RequestStep::kAnswered, status));
    });
    CheckAll(RequestStep::kRejectedStale, [](RequestStep step) {
        return MakeSimEvent(S1, MakeGetEvent(ReadMode::kLocal, step));
    });
    CheckAll(RequestStatus::kExpired, [](RequestStatus status) {
        return MakeSimEvent(S1, MakeGetEvent(ReadMode::kLocal, RequestStep::kAnswered, status));
    });
    CheckAll(ReadMode::kLocal, [](ReadMode mode) {
        return MakeSimEvent(S1, MakeGetEvent(mode, RequestStep::kAsked));
    });
    CheckAll(Timer::kLeases, [](Timer timer) { return MakeSimEvent(S1, TimerFired{timer}); });
    CheckAll(Stall::kLagging, [](Stall stall) {
        return MakeSimEvent({}, StallEvent{stall, StallCause::kNotKnown, 2 * kSecond, 0, 0});
    });
    CheckAll(StallCause::kNotKnown, [](StallCause cause) {
        return MakeSimEvent({}, StallEvent{Stall::kNoLeader, cause, 2 * kSecond, 2, 3});
    });
}

}  // namespace raft::sim::describe_reasons_test
