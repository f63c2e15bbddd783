// Checks the traces of the Rules panel against what the servers did in random runs.
//
// The expected steps and values are derived from a server's state before and after an input, and
// from the message. They never use the verdicts, from which the traces are built.
#include "raft/explain/rules/rules.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "raft/explain/events/describe.h"
#include "raft/explain/events/translator.h"
#include "raft/protocol/node.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/script.h"
#include "raft/sim/types/print.h"
#include "raft/verify/fuzz/fuzzer.h"
#include "tests/raft/sim/extended_cluster.h"
#include "tests/seeds.h"

namespace raft::explain::rules_test {

namespace {

using enum Rule;
using enum RuleOutcome;

// One input of one server. `message` is null unless the input is a message.
struct Handled {
    const Node& before;
    const Node& after;
    const Message* message = nullptr;
    bool has_sent_entries = false;

    [[nodiscard]] bool Has(Bug bug) const { return before.options().bugs.Has(bug); }
    template <class Body>
    [[nodiscard]] const Body* body() const {
        return message == nullptr ? nullptr : std::get_if<Body>(&message->body);
    }
};

std::string Text(std::uint64_t number) {
    return std::to_string(number);
}
std::string Text(std::optional<NodeId> id) {
    return id ? PrintServer(*id) : "null";
}
// Returns "3", or "3 → 4" if the value changed.
std::string Text(std::uint64_t from, std::uint64_t to) {
    return from == to ? Text(to) : Text(from) + " → " + Text(to);
}
std::string Range(Index first, Index last) {
    return first == last ? "index " + Text(first) : "indexes " + Text(first) + " to " + Text(last);
}
std::string LogEnd(NodeId id, EntryId last) {
    return PrintServer(id) + ": lastLogTerm = " + Text(last.term) +
           ", lastLogIndex = " + Text(last.index);
}
std::string Terms(const Handled& in) {
    return "term = " + Text(in.message->term) +
           ", currentTerm = " + Text(in.before.current_term(), in.after.current_term());
}

// Whether the values of `step` contain `text`, not followed by a further digit.
bool Shows(const RuleStep& step, const std::string& text) {
    const std::string values = step.values_text + ".";
    for (auto at = values.find(text); at != std::string::npos; at = values.find(text, at + 1)) {
        const char next = values[std::min(at + text.size(), values.size() - 1)];
        if (next < '0' || next > '9') return true;
    }
    return false;
}

// ---- The three RPCs, whose steps are predicted in full ----

// The `values` of an expected step need only be a part of the actual ones.
using Steps = std::vector<RuleStep>;

// Appends a check to `steps`, and returns `passes`.
bool Expect(Steps& steps, Rule rule, bool passes, const std::string& values) {
    steps.push_back({rule, passes ? kPassed : kRejected, values});
    return passes;
}

Steps ExpectedSteps(const Handled& in, const RequestVote& request) {
    const Message& message = *in.message;
    const EntryId own = in.before.log().last();
    const auto vote =
        message.term > in.before.current_term() ? std::nullopt : in.before.voted_for();
    const bool free = !vote || vote == message.from || in.Has(Bug::kVoteForAll);
    const bool long_enough = request.last_log.index >= own.index;
    bool fresh = request.last_log.term == own.term ? long_enough : request.last_log.term > own.term;
    if (in.Has(Bug::kLongerLogWins)) fresh = long_enough;
    if (in.Has(Bug::kLastTermOnly)) fresh = request.last_log.term >= own.term;
    if (in.Has(Bug::kLastTermAndLength)) fresh = fresh && long_enough;
    Steps steps;
    if (Expect(steps, kVoteTerm, message.term >= in.before.current_term(), Terms(in)) &&
        Expect(steps, kVotedFor, free, "votedFor = " + Text(vote)) &&
        Expect(steps, kUpToDate, fresh || in.Has(Bug::kVoteWithoutLogCheck),
               LogEnd(message.from, request.last_log) + "\n" + LogEnd(message.to, own))) {
        steps.push_back({kGrantVote, kPassed, "votedFor = " + Text(in.after.voted_for())});
    }
    return steps;
}

void ExpectLogChanges(Steps& steps, const Handled& in, const AppendEntries& request) {
    const Log& log = in.before.log();
    const Index end = request.prev_log.index + request.entries.size();
    Index first = request.prev_log.index + 1;  // The first index that is deleted or appended.
    while (!in.Has(Bug::kAlwaysTruncate) && first <= end &&
           log.TermAt(first) == request.entries[first - request.prev_log.index - 1].term) {
        ++first;
    }
    // Even always-truncate keeps the entries that the server knows to be committed.
    if (in.Has(Bug::kAlwaysTruncate)) first = std::max(first, in.before.commit_index() + 1);
    const bool deletes =
        first <= log.last_index() && (first <= end || in.Has(Bug::kAlwaysTruncate));
    const Index last =
        in.Has(Bug::kKeepAfterConflict) ? std::min(end, log.last_index()) : log.last_index();
    steps.push_back(deletes ? RuleStep{kDeleteConflict, kPassed, Range(first, last)}
                            : RuleStep{kDeleteConflict, kNoEffect});
    steps.push_back(first <= end ? RuleStep{kAppendNew, kPassed, Range(first, end)}
                                 : RuleStep{kAppendNew, kNoEffect});
    steps.push_back(
        {kFollowCommit, in.after.commit_index() > in.before.commit_index() ? kPassed : kNoEffect,
         "leaderCommit = " + Text(request.leader_commit) +
             ", commitIndex = " + Text(in.before.commit_index(), in.after.commit_index())});
}

Steps ExpectedSteps(const Handled& in, const AppendEntries& request) {
    Steps steps;
    const bool current =
        in.message->term >= in.before.current_term() || in.Has(Bug::kObeyOldLeader);
    if (!Expect(steps, kAppendTerm, current, Terms(in))) return steps;
    const EntryId prev = request.prev_log;
    const auto own = in.before.log().TermAt(prev.index);
    const bool compacted = prev.index < in.before.log().base().index;
    const bool unchecked = in.Has(Bug::kNoConsistencyCheck);
    const bool skipped =
        own != prev.term &&
        (unchecked || (in.Has(Bug::kHeartbeatWithoutCheck) && request.entries.empty()));
    std::string values = "prevLogIndex = " + Text(prev.index);
    if (compacted) {
        values += ", commitIndex = " + Text(in.before.commit_index());
    } else if (own && prev.index != 0 && !skipped) {
        values = "log[" + Text(prev.index) + "].term = " + Text(*own) +
                 ", prevLogTerm = " + Text(prev.term);
    } else if (!own && !skipped) {
        values += "; the last log index is " + Text(in.before.log().last_index());
    }
    Expect(steps, kConsistencyCheck, compacted || skipped || own == prev.term, values);
    AppendEntries placed = request;
    placed.prev_log.index = std::min(prev.index, in.before.log().last_index());
    if (!compacted && (own == prev.term || skipped)) ExpectLogChanges(steps, in, placed);
    return steps;
}

Steps ExpectedSteps(const Handled& in, const InstallSnapshot& request) {
    Steps steps;
    if (!Expect(steps, kSnapshotTerm, in.message->term >= in.before.current_term(), Terms(in)))
        return steps;
    const bool installed = in.after.snapshot() != in.before.snapshot();
    const std::uint64_t size = request.data->size();
    const bool stored =
        installed || (in.after.snapshot_bytes_stored() == request.offset + size &&
                      in.after.snapshot_bytes_stored() != in.before.snapshot_bytes_stored());
    if (!stored) return steps;
    steps.push_back({kFirstChunk, request.offset == 0 ? kPassed : kNoEffect,
                     "offset = " + Text(request.offset)});
    steps.push_back({kWriteChunk, kPassed, Text(size) + " bytes"});
    steps.push_back({kAwaitChunks, request.done ? kNoEffect : kWaiting});
    if (!installed) return steps;
    const bool kept = in.before.log().Matches(request.last_included);
    steps.push_back(
        {kSaveSnapshot, kPassed, "lastIncludedIndex = " + Text(in.after.log().base().index)});
    steps.push_back({kKeepLog, kept ? kPassed : kNoEffect});
    if (!kept) steps.push_back({kDiscardLog, kPassed});
    steps.push_back({kLoadSnapshot, kPassed, "lastApplied = " + Text(in.after.last_applied())});
    return steps;
}

bool IsRpc(const RuleHandler& handler) {
    return handler.first_rule == kVoteTerm || handler.first_rule == kAppendTerm ||
           handler.first_rule == kSnapshotTerm;
}

void CheckRpc(const RuleTrace& trace, const Handled& in) {
    Steps expected;
    if (const auto* vote = in.body<RequestVote>()) expected = ExpectedSteps(in, *vote);
    if (const auto* append = in.body<AppendEntries>()) expected = ExpectedSteps(in, *append);
    if (const auto* install = in.body<InstallSnapshot>()) expected = ExpectedSteps(in, *install);
    // The state does not show why a chunk left it unchanged.
    if (expected.size() == 1 && expected[0].rule == kSnapshotTerm &&
        expected[0].outcome == kPassed) {
        REQUIRE(trace.Find(kWriteChunk) != nullptr);
        REQUIRE(trace.Find(kSaveSnapshot) == nullptr);
    } else {
        REQUIRE(trace.steps.size() == expected.size());
    }
    for (std::size_t i = 0; i < expected.size(); ++i) {
        INFO("expected: " << expected[i].values_text);
        REQUIRE(trace.steps[i].rule == expected[i].rule);
        REQUIRE(trace.steps[i].outcome == expected[i].outcome);
        if (!expected[i].values_text.empty())
            REQUIRE(Shows(trace.steps[i], expected[i].values_text));
        if (expected[i].outcome == kRejected) REQUIRE(trace.deciding_rule == expected[i].rule);
    }
}

// ---- All other rules, whose steps must agree with the state ----

// Returns the voters of `node` that satisfy `included`, as "{S1 S3}".
template <class Predicate>
std::string VotersText(const Node& node, const Predicate& included) {
    std::string text;
    for (const NodeId id : node.configuration().Members()) {
        if (node.configuration().IsVoter(id) && included(id))
            text += (text.empty() ? "{" : " ") + PrintServer(id);
    }
    return text.empty() ? text : text + "}";
}

bool AgreesOnVotes(const RuleStep& step, const Handled& in) {
    if (step.outcome == kNoEffect) return in.after.role() != Role::kCandidate;
    const bool won = in.after.role() == Role::kLeader;
    if (!won && in.after.role() != Role::kCandidate) return false;
    const std::vector<NodeId>& votes =
        won ? in.after.leading()->elected_by : in.after.candidate_votes()->granted_by;
    const auto voted = [&](NodeId id) { return std::ranges::count(votes, id) > 0; };
    const std::vector<NodeId>& voters = in.before.configuration().voters;
    const auto count = static_cast<std::uint64_t>(std::ranges::count_if(voters, voted));
    const std::uint64_t needed =
        in.Has(Bug::kHalfOfVotesWins) ? (voters.size() + 1) / 2 : voters.size() / 2 + 1;
    return won == (step.outcome == kPassed) && Shows(step, VotersText(in.before, voted)) &&
           Shows(step, Text(count) + (count > needed ? " votes (" : " of ") + Text(needed));
}

// Each of the next three returns nullopt for the rules that it does not cover.
std::optional<bool> AgreesOnElection(const RuleStep& step, const Handled& in) {
    const Node& before = in.before;
    const Node& after = in.after;
    const bool next_term =
        after.current_term() == before.current_term() + 1 && after.voted_for() == after.id();
    const std::string terms = "currentTerm = " + Text(before.current_term(), after.current_term());
    switch (step.rule) {
        case kAdoptTerm:
            return after.current_term() > before.current_term() &&
                   after.role() == Role::kFollower &&
                   Shows(step, Text(in.message->from) + ": " + Terms(in));
        case kIgnoreStaleReply:
            return in.message->term < before.current_term() && Shows(step, Terms(in)) &&
                   (step.outcome == kRejected) != in.Has(Bug::kCountOldAnswers);
        case kRespond:
            return !IsReply(TypeOf(*in.message));
        case kResetOnLeader:
            return after.leader() == in.message->from && after.election_elapsed() == 0 &&
                   step.values_text == DurationText(after.election_timeout());
        case kResetOnVote:
            return in.body<RequestVote>() != nullptr &&
                   (after.voted_for() == in.message->from || in.Has(Bug::kRefusalRestartsTimer));
        case kFollowerTimeout:
            return next_term && before.role() != Role::kCandidate && Shows(step, terms);
        case kCandidateTimeout:
            return next_term && before.role() == Role::kCandidate;
        case kStartElection:
            return next_term && Shows(step, terms);
        case kRandomTimeout:
            return next_term && step.values_text == DurationText(after.election_timeout());
        case kRequestVotes:
            return next_term;
        case kWinElection:
            return AgreesOnVotes(step, in);
        case kYieldToLeader:
            return before.role() != Role::kFollower && after.role() == Role::kFollower &&
                   Shows(step, "leaderId = " + Text(in.message->from));
        case kAskPreVotes:
            return before.options().prevote != PreVote::kOff &&
                   Shows(step, "currentTerm = " + Text(before.current_term()));
        case kStaleLeader:
            return in.body<RequestVote>()->is_pre_vote && before.leader().has_value() &&
                   after.current_term() + 1 == in.message->term &&
                   Shows(step, "term = " + Text(in.message->term) + ", " + terms);
        case kStickiness:
            return in.body<RequestVote>() != nullptr &&
                   after.current_term() == before.current_term() &&
                   after.LeaderStickiness().has_value();
        case kAnswerPreVote:
            return in.body<RequestVote>()->is_pre_vote &&
                   (after.voted_for() == before.voted_for() ||
                    after.current_term() > before.current_term()) &&
                   Shows(step, "term = " + Text(in.message->term) +
                                   ", currentTerm = " + Text(after.current_term()));
        case kWinPreVote:
            return (step.outcome == kPassed) == next_term &&
                   (step.outcome == kWaiting) == (after.role() == Role::kPreCandidate);
        case kOnTimeoutNow:
            return in.body<TimeoutNow>() != nullptr && (step.outcome == kPassed) == next_term;
        default:
            return std::nullopt;
    }
}

bool AgreesOnMajority(const RuleStep& step, const Handled& in) {
    const Index n = in.after.commit_index();
    if (n == in.before.commit_index()) return true;  // The step for `kCommit` must then reject.
    if (!Shows(step, "N = " + Text(n))) return false;
    if (in.after.leading() == nullptr || in.after.configuration() != in.before.configuration())
        return true;
    return Shows(step, VotersText(in.after, [&](NodeId id) {
                     return (id == in.after.id()
                                 ? in.after.saved_index()
                                 : in.after.leading()->ProgressOf(id)->match_index) >= n;
                 }));
}

bool AgreesOnCommit(const RuleStep& step, const Handled& in) {
    const Index n = in.after.commit_index();
    if (step.outcome == kRejected) {
        const Index held = in.after.leading()->last_held_back_index;
        const Term term = *in.after.log().TermAt(held);
        return n == in.before.commit_index() && term < in.after.current_term() &&
               Shows(step, "log[" + Text(held) + "].term = " + Text(term) +
                               ", currentTerm = " + Text(in.after.current_term()));
    }
    const Term term = *in.after.log().TermAt(n);
    return n > in.before.commit_index() &&
           Shows(step, "commitIndex = " + Text(in.before.commit_index(), n)) &&
           Shows(step, "log[" + Text(n) + "].term = " + Text(term) +
                           (term == in.after.current_term() ? " = currentTerm" : " < currentTerm"));
}

bool AgreesOnReply(const RuleStep& step, const Handled& in) {
    // A heartbeat, which a reply can also trigger, resends rejected entries to any follower.
    const bool resent = step.rule == kOnMismatch && step.outcome == kPassed &&
                        step.values_text.starts_with("matchIndex");
    if (in.message == nullptr || resent) return resent && in.after.role() == Role::kLeader;
    const auto* const reply = in.body<AppendEntriesReply>();
    if (reply != nullptr && reply->success != (step.rule == kOnSuccess)) return false;
    const NodeId peer = in.message->from;
    const Progress* const now =
        in.after.leading() == nullptr ? nullptr : in.after.leading()->ProgressOf(peer);
    if (now == nullptr || step.outcome == kWaiting) return true;
    if (step.values_text.starts_with("nextIndex")) {
        return Shows(step,
                     "nextIndex[" + Text(peer) + "] = " +
                         Text(in.before.leading()->ProgressOf(peer)->next_index, now->next_index));
    }
    return Shows(step, "matchIndex[" + Text(peer) + "] = " + Text(now->match_index));
}

std::optional<bool> AgreesOnReplication(const RuleStep& step, const Handled& in) {
    const Log& log = in.after.log();
    const bool grew = log.last_index() > in.before.log().last_index();
    switch (step.rule) {
        case kCompact:
            return log.base() != in.before.log().base() &&
                   Shows(step, "lastIncludedIndex = " + Text(log.base().index) +
                                   ", lastIncludedTerm = " + Text(log.base().term));
        case kHeartbeat:
            return in.before.role() == Role::kLeader;
        case kReplicate:
            return in.after.role() == Role::kLeader && in.has_sent_entries;
        case kInitProgress:
            return in.before.role() != Role::kLeader && in.after.role() == Role::kLeader;
        case kNoop:
            return grew && log.At(in.before.log().last_index() + 1).is_noop() &&
                   Shows(step, "index = " + Text(in.before.log().last_index() + 1));
        case kAppendCommand:
            // A request that opens its session appends two entries.
            return grew && Shows(step, "term = " + Text(in.after.current_term())) &&
                   (Shows(step, "index = " + Text(log.last_index())) ||
                    Shows(step, "index = " + Text(in.before.log().last_index() + 1)));
        case kRedirect:
            return !grew && in.after.role() != Role::kLeader;
        case kOnSuccess:
        case kOnMismatch:
            return AgreesOnReply(step, in);
        case kSendSnapshot:
            return in.before.role() == Role::kLeader && log.base().index > 0;
        case kFindMajority:
            return AgreesOnMajority(step, in);
        case kCommit:
            return AgreesOnCommit(step, in);
        default:
            return std::nullopt;
    }
}

bool CommittedOwnTerm(const Node& node) {
    return node.log().TermAt(node.commit_index()) == node.current_term();
}

// With an instant disk, one step can append both C_old,new and C_new, so the latest configuration
// need not be the one at the index that `step` shows.
bool NamesJointEntry(const RuleStep& step, const Node& node) {
    const Index index = std::stoull(step.values_text.substr(step.values_text.find(' ')));
    return node.ConfigurationAsOf(index).joint();
}

std::optional<bool> AgreesOnExtension(const RuleStep& step, const Handled& in) {
    const Node& after = in.after;
    const Leader* const leader = after.leading();
    const bool transferring = leader != nullptr && leader->transfer.has_value();
    const bool reconfigured = after.configuration_index() > in.before.configuration_index();
    const bool passed = step.outcome == kPassed;
    switch (step.rule) {
        case kCheckQuorum:
            return in.before.role() == Role::kLeader && leader == nullptr &&
                   after.current_term() == in.before.current_term();
        case kStartTransfer:
            return !passed || transferring;
        case kSendTimeoutNow:
            return transferring && Shows(step, "] = " + Text(after.log().last_index()));
        case kAbortTransfer:
            return in.before.leading()->transfer.has_value() && !transferring;
        case kReadAfterCommit:
        case kChangeAfterCommit:
            return passed ? CommittedOwnTerm(after)
                          : !CommittedOwnTerm(in.before) || in.Has(Bug::kReadBeforeCommit);
        case kSetReadIndex:
            return !passed || in.message != nullptr ||
                   std::stoull(step.values_text.substr(step.values_text.find('=') + 1)) <=
                       after.commit_index();
        case kConfirmLeadership:
        case kOneChange:
            return in.before.role() == Role::kLeader || step.outcome == kRejected;
        case kFollowerRead:
            return after.role() != Role::kLeader &&
                   (!passed ||
                    Shows(step, "readIndex = " + Text(in.body<ReadIndexReply>()->read_index)));
        case kLeaseLength:
            return leader != nullptr && after.LeaseLeft().has_value();
        case kLeaseRead:
        case kFollowerLease:
            return (leader != nullptr) == (step.rule == kLeaseRead) &&
                   passed == after.LeaseLeft().has_value() &&
                   (!passed || Shows(step, DurationText(*after.LeaseLeft())));
        case kAwaitLeaseHolders:
            return leader != nullptr && leader->lease_barrier.retry_at() != 0;
        case kCatchUp:
            return in.before.role() == Role::kLeader;
        case kAppendJoint:
        case kAppendNewConfiguration:
            return reconfigured && NamesJointEntry(step, after) == (step.rule == kAppendJoint);
        case kUseLatestConfiguration:
            // One request may delete a configuration and append others.
            return in.message != nullptr ||
                   Shows(step, "index " + Text(after.configuration_index())) ||
                   after.configuration_index() > in.before.log().last_index() + 1;
        case kRemovedLeader:
            return leader == nullptr && !after.configuration().IsVoter(after.id()) &&
                   (after.commit_index() >= after.configuration_index() ||
                    in.Has(Bug::kLeaveAtOnce));
        default:
            return std::nullopt;
    }
}

// Checks a step of an event that the simulator emits around the protocol.
bool AgreesOnSimulation(const RuleStep& step, const Event& event, const Server& server) {
    if (const auto* const sent = std::get_if<MessageEvent>(&event.body)) {
        const Message& message = sent->message;
        if (const auto* const append = std::get_if<AppendEntries>(&message.body)) {
            if (step.rule == kInitProgress) return append->entries.empty();
            return step.rule == (append->entries.empty() ? kHeartbeat : kReplicate) &&
                   Shows(step,
                         Text(message.to) + ": prevLogIndex = " + Text(append->prev_log.index));
        }
        if (const auto* const vote = std::get_if<RequestVote>(&message.body)) {
            return step.rule == (vote->is_pre_vote ? kAskPreVotes : kRequestVotes) &&
                   Shows(step, "lastLogIndex = " + Text(vote->last_log.index));
        }
        return step.rule != kReplyAfterWrite || IsReply(TypeOf(message));
    }
    if (const auto* const applied = std::get_if<AppliedEvent>(&event.body)) {
        if (applied->restored_snapshot) return true;
        if (step.rule == kApply) {
            return Shows(step, "commitIndex = " + Text(server.node().commit_index()) +
                                   ", lastApplied = " + Text(applied->index - 1, applied->index));
        }
        const LogCommand* const command = server.node().log().At(applied->index).command();
        return command != nullptr &&
               (step.outcome == kPassed || Shows(step, "serial number " + Text(command->serial)));
    }
    // A reply shows the values at its cause, and the server may have restarted since.
    if (std::holds_alternative<RequestEvent>(event.body)) return true;
    const bool lifecycle = std::holds_alternative<LifecycleEvent>(event.body);
    if (lifecycle && step.rule == kCrash) return !server.up();
    if (!lifecycle && step.rule != kPersist) return true;
    const Disk& disk = server.disk();
    const HardState hard =
        step.outcome == kWaiting ? disk.HardStateAfterWrites() : disk.durable().hard_state;
    return Shows(step, "currentTerm = " + Text(hard.term) + ", votedFor = " + Text(hard.voted_for));
}

// ---- Replaying a run ----

// Distinguishes events that take different paths through the tracer.
std::size_t KindOf(const Event& event) {
    const auto* const inside = std::get_if<NodeEvent>(&event.body);
    const std::size_t detail = VisitBody(event, [](const auto& body) -> std::size_t {
        if constexpr (requires { body.verdict; }) return static_cast<std::size_t>(body.verdict);
        if constexpr (requires { body.reason; }) return static_cast<std::size_t>(body.reason);
        if constexpr (requires { body.step; })
            return static_cast<std::size_t>(body.step) * 8 + static_cast<std::size_t>(body.status) +
                   (body.read_mode ? 128 : 0);
        if constexpr (requires {
                          body.message;
                          body.fate;
                      })
            return static_cast<std::size_t>(body.fate) * 16 +
                   static_cast<std::size_t>(TypeOf(body.message));
        return 0;
    });
    return (event.body.index() * 32 + (inside != nullptr ? inside->index() : 0)) * 256 + detail;
}

using Reached = std::array<std::size_t, kRuleCount>;

// Replays a script stage by stage, so that the state around each input is known.
class RunChecker {
  public:
    explicit RunChecker(Reached& reached) : reached_(reached) {}

    void Replay(const verify::FuzzScript& script) {
        for (const verify::TimedCommand& timed : script.commands) {
            if (timed.at > cluster_.now()) RunUntil(timed.at);
            Execute(timed.command);
        }
        RunUntil(script.ends_at);
    }

  private:
    void RunUntil(Micros at) {
        while (cluster_.NextDue().value_or(at + 1) <= at) {
            const auto next = std::ranges::find_if(cluster_.servers(), [](const Server& server) {
                return server.next_stage() == Stage::kStep && !server.paused();
            });
            const EventId last = cluster_.last_event();
            if (next == cluster_.servers().end()) {
                cluster_.StepStage();
                CheckEventsAfter(last, nullptr, 0);
                continue;
            }
            const Node before = next->node();
            const Input input = *next->current_input();
            cluster_.StepStage();
            const Handled handled{before, next->node(),
                                  input.kind == Input::Kind::kMessage ? &input.message : nullptr,
                                  HasSentEntriesAfter(last, next->id())};
            CheckEventsAfter(last, &handled, input.cause);
        }
        cluster_.RunUntil(at);
    }

    bool HasSentEntriesAfter(EventId last, NodeId server) {
        for (EventId id = last + 1; id <= cluster_.last_event(); ++id) {
            const Event* const event = Find(id);
            const auto* const sent = event ? std::get_if<MessageEvent>(&event->body) : nullptr;
            if (sent == nullptr || sent->fate != MessageFate::kSent || sent->message.from != server)
                continue;
            const auto* const append = std::get_if<AppendEntries>(&sent->message.body);
            if (append != nullptr && !append->entries.empty()) return true;
        }
        return false;
    }

    // A command runs to completion, so only the inputs that it causes directly can be checked.
    void Execute(const Command& command) {
        const EventId last = cluster_.last_event();
        std::vector<Node> before;
        for (const Server& server : cluster_.servers()) before.push_back(server.node());
        if (!cluster_.Do(command).ok()) return;
        for (EventId id = last + 1; id <= cluster_.last_event(); ++id) {
            const Event* const event = Find(id);
            if (event == nullptr || event->cause != last + 1 || !event->server) continue;
            if (Number(*event->server) > before.size()) continue;  // The command created it.
            const Handled handled{before.at(Number(*event->server) - 1),
                                  cluster_.server(*event->server).node(), nullptr,
                                  HasSentEntriesAfter(last, *event->server)};
            const bool protocol = std::holds_alternative<NodeEvent>(event->body);
            if (protocol && !cluster_.server(*event->server).up()) continue;  // It then crashed.
            if (protocol || std::holds_alternative<LifecycleEvent>(event->body) ||
                std::holds_alternative<DiskEvent>(event->body))
                Check(*event, protocol ? &handled : nullptr);
        }
    }

    // Checks the new events and their `cause`, unless this run has already had the same sequence.
    void CheckEventsAfter(EventId last, const Handled* handled, EventId cause) {
        std::size_t sequence = 0;
        for (EventId id = last + 1; id <= cluster_.last_event(); ++id)
            sequence = sequence * 1'000'003 + KindOf(*Find(id));
        // The tracer does not look further, for example when a leader fails dozens of reads at
        // once.
        if (cluster_.last_event() - last >= kRuleTraceLookaheadEvents / 2) return;
        if (sequence == 0 || !seen_.insert(sequence).second) return;
        for (EventId id = last + 1; id <= cluster_.last_event(); ++id) {
            Check(*Find(id), std::holds_alternative<NodeEvent>(Find(id)->body) ? handled : nullptr);
        }
        const Event* const input = Find(cause);
        if (input != nullptr &&
            (handled->message != nullptr || std::holds_alternative<TimerFired>(input->body))) {
            Check(*input, handled);
        }
    }

    void Check(const Event& event, const Handled* handled) {
        const RuleTrace trace = TraceRules(
            &event, [this](EventId id) { return Find(id); }, cluster_, Language::kEnglish);
        INFO("event " << event.id << ": " << Describe(event).text << "\n" << Dump(trace));
        REQUIRE(trace.note.empty() == trace.deciding_rule.has_value());
        if (!trace.deciding_rule.has_value()) {
            // Only a server with a bug sends an RPC that is dropped without a rule.
            const auto* const inside = std::get_if<NodeEvent>(&event.body);
            const bool judged =
                inside != nullptr && (std::holds_alternative<VoteJudged>(*inside) ||
                                      std::holds_alternative<AppendJudged>(*inside) ||
                                      std::holds_alternative<CommitAdvanced>(*inside) ||
                                      std::holds_alternative<RoleChanged>(*inside));
            REQUIRE((!judged || !event.bugs.empty()));
            return;
        }
        REQUIRE(trace.Find(*trace.deciding_rule) != nullptr);
        if (handled != nullptr) REQUIRE(trace.server == handled->after.id());
        if (handled != nullptr && IsRpc(*trace.handler)) CheckRpc(trace, *handled);
        for (const RuleStep& step : trace.steps) {
            INFO("rule " << static_cast<int>(step.rule));
            REQUIRE(&HandlerOf(step.rule) == trace.handler);
            reached_.at(static_cast<std::size_t>(step.rule)) += 1;
            if (handled == nullptr) {
                if (event.server)
                    REQUIRE(AgreesOnSimulation(step, event, cluster_.server(*event.server)));
                if (step.rule == kInitProgress) REQUIRE(IsFromNewLeader(event));
            } else if (!IsRpc(*trace.handler)) {
                // These checks assume that a leader was elected in its current term.
                if (handled->Has(Bug::kKeepLeading) && handled->before.role() == Role::kLeader)
                    continue;
                auto agrees = AgreesOnElection(step, *handled);
                if (!agrees) agrees = AgreesOnReplication(step, *handled);
                if (!agrees) agrees = AgreesOnExtension(step, *handled);
                REQUIRE(agrees.value_or(false));
            }
        }
    }

    // Returns whether the sender has become leader since an earlier input made it send an
    // AppendEntries.
    [[nodiscard]] bool IsFromNewLeader(const Event& send) const {
        for (const Event* event = &send; event != nullptr; event = Find(event->id - 1)) {
            if (event->server != send.server) continue;
            const auto* const role = std::get_if<RoleChanged>(std::get_if<NodeEvent>(&event->body));
            if (role != nullptr && role->to == Role::kLeader) return true;
            const auto* const sent = std::get_if<MessageEvent>(&event->body);
            if (sent != nullptr && sent->fate == MessageFate::kSent && event->cause != send.cause &&
                TypeOf(sent->message) == MessageType::kAppendEntries)
                return false;
        }
        return false;
    }

    static std::string Dump(const RuleTrace& trace) {
        std::string text = trace.title + " " + trace.note;
        for (const RuleStep& step : trace.steps) {
            text += "\nrule " + Text(static_cast<std::size_t>(step.rule)) + ", outcome " +
                    Text(static_cast<std::size_t>(step.outcome)) + ": " + step.values_text;
        }
        return text;
    }

    [[nodiscard]] const Event* Find(EventId id) const {
        const std::vector<Event>& events = cluster_.events();
        if (events.empty() || id < events.front().id || id > events.back().id) return nullptr;
        return &events[id - events.front().id];
    }

    Cluster cluster_ = ExtendedCluster();
    std::set<std::size_t> seen_{};
    Reached& reached_;
};

Cluster Play(const std::string& script) {
    Cluster cluster = ExtendedCluster();
    const auto parsed = ParseScript(script);
    for (const auto& line : std::get<Script>(parsed).lines) REQUIRE(cluster.Do(line.command).ok());
    return cluster;
}

EventLookup LookupIn(const Cluster& cluster) {
    return [&events = cluster.events()](EventId id) -> const Event* {
        return id < events.front().id ? nullptr : &events.at(id - events.front().id);
    };
}

}  // namespace

TEST_CASE("rules: in random runs, the highlighted steps and their values agree with the servers") {
    Reached reached{};
    const std::uint64_t runs = Scaled(1000);
    for (std::uint64_t seed = 1; seed <= runs; ++seed) {
        verify::FuzzOptions options{.fault_phase_duration = 1500 * kMillisecond};
        // The expectations above know the common bugs, which come first, and last-term-and-length.
        const auto common_count = static_cast<std::uint64_t>(std::ranges::count_if(
            BugSpecs(), [](const BugSpec& spec) { return spec.model_check_case.has_value(); }));
        if (seed % 2 == 0) options.bugs.Set(static_cast<Bug>(seed / 2 % common_count), true);
        if (seed % 10 == 3) options.bugs.Set(Bug::kLastTermAndLength, true);
        verify::FuzzScript script = verify::RunFuzzer(seed, options).script;
        script.ends_at =
            std::min(script.ends_at, options.fault_phase_duration + 300 * kMillisecond);
        std::erase_if(script.commands,
                      [&](const auto& timed) { return timed.at > script.ends_at; });
        CAPTURE(seed);
        RunChecker(reached).Replay(script);
    }
    // Random runs rarely have a PreVote that reveals a stale leader.
    verify::FuzzScript stale;
    stale.ends_at = 400 * kMillisecond;
    const auto parsed = ParseScript(
        "cluster 3 extended\nset prevote on\ngiven S1 term 1 role leader\ngiven S3 term 4\ncut S1 "
        "-> S3\n");
    for (const auto& line : std::get<Script>(parsed).lines)
        stale.commands.push_back({.at = 0, .command = line.command});
    RunChecker(reached).Replay(stale);
    CHECK(reached.at(static_cast<std::size_t>(kStaleLeader)) > 0);
    // May not run: these counts need more seeds than `tests/run --unit` uses.
    if (runs < 1000) return;
    for (const RuleHandler& handler : RuleHandlers()) {
        for (const RuleSpec& rule : RulesOf(handler, /*pipelining=*/false)) {
            CHECK_MESSAGE(reached.at(static_cast<std::size_t>(rule.rule)) > 0,
                          std::string(rule.text.english()));
        }
    }
}

TEST_CASE("rules: each rule is in one box, and a box of Figure 2 has only rules of that figure") {
    std::multiset<Rule> rules;
    for (const RuleBox& box : RuleBoxes()) {
        for (const RuleSpec& rule : box.rules) {
            rules.insert(rule.rule);
            CHECK((rule.citation.figure_number == 2) == (box.citation.figure_number == 2));
        }
    }
    for (std::size_t i = 0; i < kRuleCount; ++i) CHECK(rules.count(static_cast<Rule>(i)) == 1);
}

TEST_CASE("rules: a past event shows the bugs of its own time") {
    const Cluster cluster =
        Play("cluster 3 extended\nbreak vote-for-all\nrun until leader\nfix vote-for-all\n");
    const auto find = [&](EventId id) {
        return &cluster.events().at(id - cluster.events().front().id);
    };
    const auto vote = std::ranges::find_if(cluster.events(), [](const Event& event) {
        const auto* const inside = std::get_if<NodeEvent>(&event.body);
        return inside != nullptr && std::holds_alternative<VoteJudged>(*inside);
    });
    CHECK(TraceRules(&*vote, find, cluster, Language::kEnglish).bugs.Has(Bug::kVoteForAll));
    CHECK(TraceRules(nullptr, find, cluster, Language::kEnglish).bugs.empty());
}

TEST_CASE("rules: nextIndex is attributed to Figure 2 only without pipelining, event by event") {
    const Cluster cluster = Play(
        "cluster 3\ntimeout S1\nput x 0\nrun 100ms\nset inflight 0\nput x 1\nrun 100ms\n"
        "set inflight 1\n");
    const auto find = [&](EventId id) {
        const EventId first = cluster.events().front().id;
        return id < first ? nullptr : &cluster.events().at(id - first);
    };
    std::set<std::pair<Rule, bool>> seen;
    for (const Event& event : cluster.events()) {
        const RuleTrace trace = TraceRules(&event, find, cluster, Language::kEnglish);
        if (trace.deciding_rule != kReplicate && trace.deciding_rule != kOnSuccess) continue;
        const auto rules = RulesOf(*trace.handler, trace.uses_pipelining);
        const RuleSpec& rule = *std::ranges::find(rules, *trace.deciding_rule, &RuleSpec::rule);
        const bool pipelining = event.at >= 100 * kMillisecond;
        CHECK(rule.is_extension == pipelining);
        CHECK(Cite(rule.citation, Language::kEnglish) ==
              (pipelining ? "Dissertation §10.2.2" : "Figure 2, §5.3"));
        seen.emplace(rule.rule, pipelining);
        const std::string caption = Describe(event).text;
        if (caption.starts_with("After"))
            CHECK((caption.find("and nextIndex") == std::string::npos) == pipelining);
    }
    CHECK(seen.size() == 4);
    CHECK_FALSE(TraceRules(nullptr, find, cluster, Language::kEnglish).uses_pipelining);
    CHECK(TraceRules(nullptr, find, Play("cluster 3 extended\n"), Language::kEnglish)
              .uses_pipelining);
}

TEST_CASE(
    "rules: nextIndex is initialized with a leader's no-op or first heartbeats, and only then") {
    for (const Rule rule : {kNoop, kHeartbeat}) {
        const Cluster cluster =
            Play(std::string("cluster 3 extended\nset noop ") + (rule == kNoop ? "on" : "off") +
                 "\ntimeout S1\nrun 100ms\nput x 1\nrun 500ms\n");
        std::set<Micros> times;
        for (const Event& event : cluster.events()) {
            const RuleTrace trace =
                TraceRules(&event, LookupIn(cluster), cluster, Language::kEnglish);
            if (trace.Find(kInitProgress) == nullptr) continue;
            CHECK(trace.deciding_rule == rule);
            times.insert(event.at);
        }
        CHECK(times.size() == 1);
    }
}

TEST_CASE("rules: a violation or a stall is attributed only to bugs that have acted") {
    const auto trace_of = [](const std::string& script) {
        const Cluster cluster = Play("cluster 3 extended\n" + script);
        const auto event = std::ranges::find_if(cluster.events(), [](const Event& one) {
            return std::holds_alternative<ViolationEvent>(one.body) ||
                   std::holds_alternative<StallEvent>(one.body);
        });
        REQUIRE(event != cluster.events().end());
        return TraceRules(&*event, LookupIn(cluster), cluster, Language::kEnglish);
    };
    // Only S3 has the bug, and the violation shows on another server.
    const std::string two_leaders =
        "break vote-for-all on S3\ncut S1 S2\ntimeout S1\ntimeout S2\nrun 50ms\n";
    for (const std::string other :
         {"count-old-terms", "always-truncate", "read-own-state", "vote-without-log-check",
          "noop-as-heartbeat", "forget-vote", "switch-at-once"}) {
        const RuleTrace trace = trace_of("break " + other + "\n" + two_leaders);
        CHECK(trace.handler == &HandlerOf(kVotedFor));
        CHECK(trace.note.starts_with("The injected bug vote-for-all "));
    }
    const RuleTrace unsure =
        trace_of("break forget-vote\ntimeout S3\nrun 50ms\ncrash S3\nrestart S3\n" + two_leaders);
    CHECK(unsure.handler != &HandlerOf(kPersist));
    CHECK(unsure.note.ends_with(": forget-vote, vote-for-all."));
    CHECK(trace_of("break equal-timeouts\ncrash S1\ncrash S2\nrun 5s\n").note ==
          "No rule runs for this event.");
    CHECK(trace_of("break count-old-terms\nbreak ignore-heartbeats\nrun 10s\n").handler ==
          &HandlerOf(kResetOnLeader));
}

TEST_CASE("rules: a new entry is marked as sent only if the leader has sent it") {
    // The second entry waits for the replies to the first.
    const Cluster cluster =
        Play("cluster 3\nset latency 7ms\ntimeout S1\nrun 30ms\nput x 1\nput x 2\nrun 50ms\n");
    std::set<std::pair<Index, bool>> marks;
    for (const Event& event : cluster.events()) {
        const auto* const change = NodeEventAs<LogChanged>(event);
        if (change == nullptr || change->reason != LogReason::kProposed) continue;
        const RuleTrace trace = TraceRules(&event, LookupIn(cluster), cluster, Language::kEnglish);
        marks.emplace(change->last_changed_index, trace.Find(kReplicate) != nullptr);
    }
    CHECK((marks == std::set<std::pair<Index, bool>>{{1, true}, {2, false}}));
}

TEST_CASE("rules: an event without a rule does not show the rules of another role") {
    const auto handler_after = [](const std::string& script) {
        const Cluster cluster = Play("cluster 3\ntimeout S1\nrun 35ms\n" + script);
        const Event& event = cluster.events().back();
        return std::string(
            TraceRules(&event, LookupIn(cluster), cluster, Language::kEnglish).handler->id);
    };
    CHECK(handler_after("put x 1 to S2\n") == "client-sessions");
    CHECK(handler_after("isolate S3\ntimeout S3\nrun 10ms\n") == "candidate");
    CHECK(handler_after("isolate S1\nrun 50ms\n") == "leader");
    CHECK(handler_after("pause S1\n") == "all-servers");
}

}  // namespace raft::explain::rules_test
