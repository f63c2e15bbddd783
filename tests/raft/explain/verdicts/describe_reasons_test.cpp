// Tests that every verdict has a complete row, and a distinct description in both languages.
#include "raft/explain/events/describe.h"

#include <doctest/doctest.h>

#include <set>
#include <string>
#include <vector>

#include "raft/sim/commands/expect_commands.h"
#include "raft/sim/script/script.h"
#include "tests/raft/explain/events/describe_events.h"
#include "tests/translation_checks.h"

namespace raft::explain::describe_reasons_test {

namespace {

// Checks that the enumerators, except for those in `skipped`, have distinct names, and distinct
// descriptions in each language. `make` returns an event with the enumerator.
template <typename Reason, typename Make>
void CheckAll(Make make, const std::set<Reason>& skipped = {}) {
    const std::vector<const char*> names = AllEnumNames<Reason>();
    CHECK(std::set<std::string>(names.begin(), names.end()).size() == names.size());
    for (const Language language : {Language::kEnglish, kChinese}) {
        std::set<std::string> texts;
        for (std::size_t i = 0; i < names.size(); ++i) {
            if (skipped.contains(static_cast<Reason>(i))) continue;
            INFO(std::string(names[i]));
            const Event event = make(static_cast<Reason>(i));
            CHECK(IsListed(KindName(event)));
            const EventDescription sentence = Describe(event, language);
            CHECK(sentence.text.size() > 3);
            CHECK(sentence.text.find('{') == std::string::npos);
            CHECK(texts.insert(sentence.text).second);
        }
    }
}

enum class Color : std::uint8_t { kRed, kGreen, kBlue };
constexpr EnumName<Color> kComplete[] = {{Color::kRed}, {Color::kGreen}, {Color::kBlue}};
constexpr EnumName<Color> kLacksLast[] = {{Color::kRed}, {Color::kGreen}};
constexpr EnumName<Color> kLacksMiddle[] = {{Color::kRed}, {Color::kBlue}};
constexpr EnumName<Color> kOutOfOrder[] = {{Color::kGreen}, {Color::kRed}, {Color::kBlue}};

}  // namespace

TEST_CASE("verdicts: a table with a missing or misplaced row is rejected") {
    CHECK(HasRowPerEnumerator<kComplete>());
    CHECK_FALSE(HasRowPerEnumerator<kLacksLast>());
    CHECK_FALSE(HasRowPerEnumerator<kLacksMiddle>());
    CHECK_FALSE(HasRowPerEnumerator<kOutOfOrder>());
}

TEST_CASE("verdicts: every rejection has its text for \"why not\" and its word in scripts") {
    for (const auto& spec : TableOf(EnumTag<VoteVerdict>{})) {
        INFO(std::string(spec.name));
        CHECK(spec.extras.why_not_text.empty() == (spec.value == VoteVerdict::kGranted));
        // A script names a rejection as JSON does.
        if (spec.value != VoteVerdict::kGranted)
            CHECK(Print(ExpectVoteRejected{.reason = spec.value}).ends_with(spec.name));
        CHECK_FALSE(spec.extras.pre_vote_citation.rule_text.empty());
        CHECK(spec.decision.rule.has_value());
    }
    for (const auto& spec : TableOf(EnumTag<RequestStatus>{})) {
        INFO(std::string(spec.name));
        CHECK(spec.extras.why_not_text.empty() == (spec.value == RequestStatus::kDone));
    }
}

TEST_CASE("describe: every reason in the core protocol has a distinct text") {
    CheckAll<RoleReason>([](RoleReason reason) {
        return MakeNodeEvent(S1, RoleChanged{Role::kFollower, Role::kCandidate, 2, reason});
    });
    CheckAll<Role>([](Role role) {
        return MakeNodeEvent(S1, RoleChanged{role, Role::kFollower, 2, RoleReason::kHigherTerm});
    });
    for (const bool pre : {false, true}) {
        CheckAll<VoteVerdict>([&](VoteVerdict verdict) {
            VoteJudged judged = Vote(verdict, {1, 1}, {1, 2});
            judged.is_pre_vote = pre;
            judged.time_since_leader_contact = 12'000;
            return MakeNodeEvent(S1, judged);
        });
    }
    // Granted or not, a vote or a pre-vote.
    for (const int kind : {0, 1, 2, 3}) {
        CheckAll<CountVerdict>([&](CountVerdict verdict) {
            VoteCounted counted{S3, 2, kind % 2 == 1, verdict, 1, 3};
            counted.is_pre_vote = kind >= 2;
            return MakeNodeEvent(S1, counted);
        });
    }
    CheckAll<TimerReason>([](TimerReason reason) {
        return MakeNodeEvent(S1, TimerRestarted{1000, reason});
    });
    CheckAll<AppendVerdict>([](AppendVerdict verdict) {
        return MakeNodeEvent(S1, AppendJudged{S3, 2, verdict, {1, 3}, 2, 1, 1, 4});
    });
    CheckAll<LogReason>([](LogReason reason) {
        return MakeNodeEvent(S1, LogChanged{reason, 2, 3, 1, 3, 1});
    });
    CheckAll<ProgressReason>([](ProgressReason reason) {
        return MakeNodeEvent(S1, ProgressJudged{S3, reason, ProgressState::kProbe, 4, 2});
    });
    CheckAll<CommitReason>([](CommitReason reason) {
        return MakeNodeEvent(S1, CommitAdvanced{reason, 1, 3, 2});
    });
    CheckAll<IgnoreReason>([](IgnoreReason reason) {
        return MakeNodeEvent(S1, MessageIgnored{S3, MessageType::kReadIndex, 2, reason});
    });
    CheckAll<HoldBackReason>([](HoldBackReason reason) {
        return MakeNodeEvent(S1, CommitHeldBack{4, 2, 3, reason, S3, 12'000});
    });
}

TEST_CASE("describe: every reason in the protocol extensions has a distinct text") {
    CheckAll<ConfigurationReason>([](ConfigurationReason reason) {
        return MakeNodeEvent(S1, ConfigurationChanged{4, reason, 3, 0, 0});
    });
    CheckAll<SnapshotVerdict>([](SnapshotVerdict verdict) {
        return MakeNodeEvent(S1, SnapshotJudged{S3, 2, verdict, {1, 5}, 64, 32, 96});
    });
    CheckAll<ChangeKind>([](ChangeKind kind) {
        return MakeNodeEvent(S1, ChangeJudged{kind, ChangeVerdict::kAccepted, S3});
    });
    CheckAll<ChangeVerdict>([](ChangeVerdict verdict) {
        return MakeNodeEvent(S1, ChangeJudged{ChangeKind::kAdd, verdict, S3});
    });
    CheckAll<CatchUpReason>([](CatchUpReason reason) {
        return MakeNodeEvent(S1, CatchUpEvent{S3, reason, 2, 7, 12'000});
    });
    CheckAll<TransferReason>([](TransferReason reason) {
        return MakeNodeEvent(S1, TransferEvent{S3, reason, 4, 7});
    });
    CheckAll<ReadReason>([](ReadReason reason) {
        return MakeNodeEvent(S1, ReadJudged{9, reason, 4, 6, S3, 12'000});
    });
    CheckAll<LeaseReason>([](LeaseReason reason) {
        return MakeNodeEvent(S1, LeaseTaken{reason, 12'000, 2});
    });
}

TEST_CASE("describe: every enumerator of simulator events has a distinct text") {
    CheckAll<MessageFate>(
        [](MessageFate fate) { return MakeSimEvent(S1, MakeMessageEvent(fate, AppendEntries{})); });
    CheckAll<LossReason>([](LossReason loss) {
        return MakeSimEvent(S1, MakeMessageEvent(MessageFate::kLost, AppendEntries{}, loss));
    });
    CheckAll<Stage>([](Stage stage) {
        return MakeSimEvent(S1, LifecycleEvent{LifecycleChange::kCrashed, stage});
    });
    CheckAll<LifecycleChange>([](LifecycleChange change) {
        return MakeSimEvent(S1, LifecycleEvent{change, {}});
    });
    CheckAll<DiskReason>([](DiskReason reason) {
        return MakeSimEvent(S1, DiskEvent{reason, 2, 3});
    });
    CheckAll<RequestStep>([](RequestStep step) { return MakeSimEvent(S1, MakePutEvent(step)); });
    CheckAll<RequestStatus>([](RequestStatus status) {
        return MakeSimEvent(S1, MakePutEvent(RequestStep::kAnswered, status));
    });
    CheckAll<RequestStep>(
        [](RequestStep step) { return MakeSimEvent(S1, MakeGetEvent(ReadMode::kLocal, step)); });
    CheckAll<RequestStatus>(
        [](RequestStatus status) {
            return MakeSimEvent(S1, MakeGetEvent(ReadMode::kLocal, RequestStep::kAnswered, status));
        },
        {RequestStatus::kSuperseded});  // Only a command can be superseded.
    CheckAll<ReadMode>(
        [](ReadMode mode) { return MakeSimEvent(S1, MakeGetEvent(mode, RequestStep::kAsked)); });
    CheckAll<Timer>([](Timer timer) { return MakeSimEvent(S1, TimerFired{timer}); });
    CheckAll<Stall>([](Stall stall) {
        return MakeSimEvent({}, StallEvent{stall, StallCause::kNotKnown, 2 * kSecond, 0, 0});
    });
    CheckAll<StallCause>([](StallCause cause) {
        return MakeSimEvent({}, StallEvent{Stall::kNoLeader, cause, 2 * kSecond, 2, 3});
    });
}

}  // namespace raft::explain::describe_reasons_test
