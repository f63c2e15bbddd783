// Tests the JSON form of server events: exact field names, and a distinct name for every reason.
#include <doctest/doctest.h>

#include <set>
#include <string>
#include <utility>

#include "app/core/scripts/json.h"
#include "tests/translation_checks.h"

namespace app::json_event_test {

namespace {

using raft::NodeId;
using raft::sim::EventBody;

constexpr NodeId S1{1};
constexpr NodeId S3{3};

Json JsonOf(EventBody body) {
    return core::EventJson(
        {.id = 7, .cause = 3, .at = 1000, .server = S1, .body = std::move(body)});
}

// Returns the JSON text that follows the "server" field.
std::string FieldsOf(EventBody body) {
    const std::string line = ToJsonLine(JsonOf(std::move(body)));
    const std::string begin = R"("server":"S1",)";
    const std::size_t at = line.find(begin);
    REQUIRE(at != std::string::npos);
    return line.substr(at + begin.size());
}

// Checks that each enumerator up to `last` gives a distinct value of `field`.
template <class Enum, class Make>
void CheckWords(const char* field, Enum last, Make make) {
    CAPTURE(field);
    std::set<std::string> words;
    const auto count = static_cast<std::size_t>(last) + 1;
    for (std::size_t i = 0; i < count; ++i) {
        words.insert(JsonOf(make(static_cast<Enum>(i))).at(field).template get<std::string>());
    }
    CHECK(words.size() == count);
}

}  // namespace

TEST_CASE("json events: snapshot events have the last included entry and the transfer's progress") {
    CHECK(FieldsOf(raft::NodeEvent(raft::SnapshotTaken{{2, 5}, 64})) ==
          R"("snapshot_index":5,"snapshot_term":2,"size":64})");
    CHECK(FieldsOf(raft::NodeEvent(raft::SnapshotJudged{.leader = S3,
                                                        .term = 4,
                                                        .verdict = raft::SnapshotVerdict::kStored,
                                                        .last_included = {2, 5},
                                                        .offset = 64,
                                                        .chunk_size = 10,
                                                        .bytes_stored = 74})) ==
          R"("leader":"S3","term":4,"because":"stored","snapshot_index":5,"snapshot_term":2,)"
          R"("offset":64,"size":10,"stored":74,"kept_log":false})");
    CHECK(FieldsOf(raft::sim::AppliedEvent{5, 2, true}) ==
          R"("index":5,"term":2,"restored":true})");
}

TEST_CASE("json events: membership changes name the affected server") {
    CHECK(FieldsOf(raft::NodeEvent(raft::ChangeJudged{.kind = raft::ChangeKind::kAdd,
                                                      .verdict = raft::ChangeVerdict::kAccepted,
                                                      .server = S3,
                                                      .needs_catch_up = true})) ==
          R"("change":"add","target":"S3","accepted":true,"because":"accepted","catch_up":true,)"
          R"("early":false})");
    CHECK(FieldsOf(raft::NodeEvent(raft::ChangeJudged{
              .kind = raft::ChangeKind::kReplace, .verdict = raft::ChangeVerdict::kInProgress})) ==
          R"("change":"change","target":null,"accepted":false,"because":"in-progress",)"
          R"("catch_up":false,"early":false})");
    CHECK(FieldsOf(raft::NodeEvent(
              raft::CatchUpEvent{S3, raft::CatchUpReason::kCaughtUp, 2, 9, 12'000})) ==
          R"("target":"S3","reason":"caught-up","round":2,"index":9,"duration_us":12000})");
    CHECK(FieldsOf(raft::NodeEvent(
              raft::ConfigurationChanged{4, raft::ConfigurationReason::kReturned, 3, 2, 1})) ==
          R"("index":4,"reason":"reverted","voters":3,"outgoing":2,"learners":1})");
}

TEST_CASE("json events: transfers, reads and leases name the values compared") {
    CHECK(FieldsOf(raft::NodeEvent(
              raft::TransferEvent{S3, raft::TransferReason::kTimeoutNowSent, 8, 8})) ==
          R"("target":"S3","reason":"timeout-now-sent","match":8,"last_index":8})");
    CHECK(FieldsOf(raft::NodeEvent(raft::ReadJudged{.read_id = 6,
                                                    .reason = raft::ReadReason::kNoLease,
                                                    .read_index = 4,
                                                    .lease_remaining = -200})) ==
          R"("read":6,"reason":"no-lease","index":4,"round":0,"other":null,)"
          R"("lease_remaining_us":-200})");
    CHECK(FieldsOf(raft::NodeEvent(raft::LeaseTaken{raft::LeaseReason::kRenewed, 50'000, 2})) ==
          R"("reason":"renewed","lease_remaining_us":50000,"term":2})");
    CHECK(
        FieldsOf(raft::NodeEvent(raft::CommitHeldBack{.index = 5,
                                                      .entry_term = 3,
                                                      .current_term = 3,
                                                      .reason = raft::HoldBackReason::kLeaseHolder,
                                                      .lease_holder = S3,
                                                      .lease_remaining = 40})) ==
        R"("index":5,"entry_term":3,"term":3,"reason":"lease-holder","holder":"S3",)"
        R"("lease_remaining_us":40,"matched_index":0})");
}

TEST_CASE("json events: a refused vote says how long ago the leader was heard, else null") {
    const Json heard =
        JsonOf(raft::NodeEvent(raft::VoteJudged{.candidacy = {S3, 4, {}},
                                                .verdict = raft::VoteVerdict::kLeaderHeard,
                                                .time_since_leader_contact = 12}));
    CHECK(heard.at("because") == "lease");
    CHECK(heard.at("heard_ago_us") == 12);
    CHECK(heard.at("restarted_ago_us").is_null());
    const Json restarted =
        JsonOf(raft::NodeEvent(raft::VoteJudged{.candidacy = {S3, 4, {}},
                                                .verdict = raft::VoteVerdict::kRestarted,
                                                .time_since_leader_contact = 12}));
    CHECK(restarted.at("because") == "restart");
    CHECK(restarted.at("heard_ago_us").is_null());
    CHECK(restarted.at("restarted_ago_us") == 12);
    CHECK(heard.at("granted") == false);
    const Json behind = JsonOf(raft::NodeEvent(raft::VoteJudged{
        .candidacy = {S3, 4, {}}, .verdict = raft::VoteVerdict::kLogBehind, .is_pre_vote = true}));
    CHECK(behind.at("heard_ago_us").is_null());
    CHECK(behind.at("pre") == true);
}

TEST_CASE("json events: a read's reply has its mode and the state that it observed") {
    raft::sim::RequestEvent read{.request_id = 2,
                                 .step = raft::sim::RequestStep::kRejectedStale,
                                 .client = raft::ClientId{1},
                                 .command = "get x",
                                 .value = "1",
                                 .read_mode = raft::ReadMode::kValidated,
                                 .last_applied_entry = {2, 4}};
    CHECK(FieldsOf(read) ==
          R"("request":2,"step":"rejected-stale","client":"C1","command":"get x",)"
          R"("status":"waiting","index":null,"term":null,"leader":null,"value":"1",)"
          R"("mode":"validated","state_index":4,"state_term":2})");
    read.last_applied_entry = {};
    CHECK(JsonOf(read).at("state_index").is_null());
}

TEST_CASE("json events: narration includes its Chinese translation, if there is one") {
    CHECK(FieldsOf(raft::sim::SayEvent{raft::LocalizedText("S1 waits.")}) ==
          R"("text":"S1 waits."})");
    CHECK(FieldsOf(raft::sim::SayEvent{Bilingual("S1 waits.", "S1 在等待。")}) ==
          R"("text":"S1 waits.","text_zh":"S1 在等待。"})");
}

TEST_CASE("json events: violations name the conflicting event, and stalls their cause") {
    CHECK(FieldsOf(raft::sim::ViolationEvent{raft::Property::kLinearizability,
                                             raft::LocalizedText("C2 read x=1."), 5}) ==
          R"("name":"Linearizability","detail":"C2 read x=1.","conflicting_event":5})");
    CHECK(JsonOf(raft::sim::ViolationEvent{raft::Property::kElectionSafety, {}, 0})
              .at("conflicting_event")
              .is_null());
    CHECK(FieldsOf(raft::sim::StallEvent{raft::sim::Stall::kNoLeader,
                                         raft::sim::StallCause::kTooFewRunning, 2'000'000, 2, 3}) ==
          R"("stall":"no-leader","because":"too-few-running","duration_us":2000000,"count":2,)"
          R"("needed":3})");
}

TEST_CASE("json events: every enumerator in node events has a distinct name") {
    const auto inner = [](auto event) { return EventBody(raft::NodeEvent(event)); };
    CheckWords("reason", raft::RoleReason::kGiven,
               [&](auto reason) { return inner(raft::RoleChanged{.reason = reason}); });
    CheckWords("role", raft::Role::kLeader,
               [&](auto role) { return inner(raft::RoleChanged{.to = role}); });
    CheckWords("because", raft::VoteVerdict::kRestarted,
               [&](auto verdict) { return inner(raft::VoteJudged{.verdict = verdict}); });
    CheckWords("because", raft::CountVerdict::kNotCandidate,
               [&](auto verdict) { return inner(raft::VoteCounted{.verdict = verdict}); });
    CheckWords("reason", raft::TimerReason::kPreVote,
               [&](auto reason) { return inner(raft::TimerRestarted{.reason = reason}); });
    CheckWords("because", raft::AppendVerdict::kFromOwnTerm,
               [&](auto verdict) { return inner(raft::AppendJudged{.verdict = verdict}); });
    CheckWords("reason", raft::LogReason::kInstalled,
               [&](auto reason) { return inner(raft::LogChanged{.reason = reason}); });
    CheckWords("reason", raft::ProgressReason::kChunkKnown,
               [&](auto reason) { return inner(raft::ProgressJudged{.reason = reason}); });
    CheckWords("state", raft::ProgressState::kSnapshot,
               [&](auto state) { return inner(raft::ProgressJudged{.state = state}); });
    CheckWords("reason", raft::CommitReason::kOwnLog,
               [&](auto reason) { return inner(raft::CommitAdvanced{.reason = reason}); });
    CheckWords("reason", raft::HoldBackReason::kUnmatched,
               [&](auto reason) { return inner(raft::CommitHeldBack{.reason = reason}); });
    CheckWords("reason", raft::ConfigurationReason::kSnapshot,
               [&](auto reason) { return inner(raft::ConfigurationChanged{.reason = reason}); });
    CheckWords("reason", raft::IgnoreReason::kNoPreVotes,
               [&](auto reason) { return inner(raft::MessageIgnored{.reason = reason}); });
    CheckWords("because", raft::SnapshotVerdict::kUnreadable,
               [&](auto verdict) { return inner(raft::SnapshotJudged{.verdict = verdict}); });
    CheckWords("change", raft::ChangeKind::kReplace,
               [&](auto kind) { return inner(raft::ChangeJudged{.kind = kind}); });
    CheckWords("because", raft::ChangeVerdict::kSameVoters,
               [&](auto verdict) { return inner(raft::ChangeJudged{.verdict = verdict}); });
    CheckWords("reason", raft::CatchUpReason::kAbandoned,
               [&](auto reason) { return inner(raft::CatchUpEvent{.reason = reason}); });
    CheckWords("reason", raft::TransferReason::kInProgress,
               [&](auto reason) { return inner(raft::TransferEvent{.reason = reason}); });
    CheckWords("reason", raft::ReadReason::kLeaderLost,
               [&](auto reason) { return inner(raft::ReadJudged{.reason = reason}); });
    CheckWords("reason", raft::LeaseReason::kRenewed,
               [&](auto reason) { return inner(raft::LeaseTaken{.reason = reason}); });
}

TEST_CASE("json events: every enumerator in simulator events has a distinct name") {
    CheckWords("reason", raft::sim::LossReason::kSenderDown, [](auto reason) {
        return raft::sim::MessageEvent{.fate = raft::sim::MessageFate::kLost,
                                       .loss_reason = reason};
    });
    CheckWords("step", raft::sim::RequestStep::kExecutedAgain,
               [](auto step) { return raft::sim::RequestEvent{.step = step}; });
    CheckWords("status", raft::sim::RequestStatus::kSuperseded,
               [](auto status) { return raft::sim::RequestEvent{.status = status}; });
    CheckWords("mode", raft::ReadMode::kLocal,
               [](auto mode) { return raft::sim::RequestEvent{.read_mode = mode}; });
    CheckWords("timer", raft::Timer::kLeases,
               [](auto timer) { return raft::sim::TimerFired{timer}; });
    CheckWords("stall", raft::sim::Stall::kLagging,
               [](auto stall) { return raft::sim::StallEvent{.kind = stall}; });
    CheckWords("because", raft::sim::StallCause::kNotKnown,
               [](auto cause) { return raft::sim::StallEvent{.cause = cause}; });
}

}  // namespace app::json_event_test
