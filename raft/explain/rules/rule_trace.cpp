// Finds the rules behind an event: the one that its verdict's row names, and the steps around it.
#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "raft/base/text.h"
#include "raft/explain/events/describe.h"
#include "raft/explain/events/translator.h"
#include "raft/explain/rules/rules.h"
#include "raft/protocol/event.h"
#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/script/bug_table.h"

namespace raft::explain {

namespace {

constexpr MsgId kNoRuleNote = _("No rule runs for this event.");
constexpr MsgId kFaultNote =
    _("No rule detects this fault. Servers act only on the messages that arrive and on their "
      "timers.");
constexpr MsgId kDiskNote = _("Raft assumes that stable storage is never lost or altered.");
constexpr MsgId kDroppedNote =
    _("{server} drops a request that is malformed or contradicts its state.");

// Whether `event` merely accompanies the verdict on an input.
bool IsSideEffect(const Event& event) {
    if (const auto* role = NodeEventAs<RoleChanged>(event)) {
        return role->reason == RoleReason::kHigherTerm ||
               role->reason == RoleReason::kLeaderOfThisTerm;
    }
    if (const auto* read = NodeEventAs<ReadJudged>(event)) {
        return read->reason == ReadReason::kSteppedDown || read->reason == ReadReason::kLeaderLost;
    }
    return NodeEventAs<TermChanged>(event) != nullptr ||
           NodeEventAs<LeaderChanged>(event) != nullptr ||
           NodeEventAs<TimerRestarted>(event) != nullptr;
}

// Formats variables: "term = 3, currentTerm = 4". Their names are the same in every language.
std::string Variables(EventFormatter::FormatArgs variables) {
    return Join(variables, ", ", [](const auto& variable) {
        return std::string(variable.name) + " = " + variable.text;
    });
}

std::string Transition(std::uint64_t from, std::uint64_t to) {
    return std::to_string(from) + " → " + std::to_string(to);
}

std::string VotedForText(std::optional<NodeId> vote) {
    return vote ? PrintServer(*vote) : "null";
}

// Returns "{S1 S3}", or "" for the empty mask.
std::string MaskText(ServerMask mask) {
    std::string text;
    for (std::uint32_t number = 1; mask != 0; mask >>= 1U, ++number) {
        if ((mask & 1U) != 0)
            text.append(text.empty() ? "{" : " ").append(PrintServer(NodeId{number}));
    }
    return text.empty() ? text : text + "}";
}

std::string JoinValues(const std::string& first, const std::string& second) {
    return first.empty() || second.empty() ? first + second : first + "; " + second;
}

// Returns the handler with the rules of the server that makes the RPC of `message`.
std::string_view HandlerOfCaller(const Message& message) {
    using enum MessageType;
    const MessageType type = TypeOf(message);
    if (type == kRequestVote || type == kRequestVoteReply) return "candidate";
    if (type == kPreVote || type == kPreVoteReply) return "pre-vote";
    return type == kReadIndex || type == kReadIndexReply ? "read-index" : "leader";
}

// Builds the trace of one event. It has one `operator()` per kind of event.
class RuleTracer {
  public:
    // `max_detours` limits how often the tracer may turn to a cause or an effect, which can form a
    // cycle.
    RuleTracer(Event event, const EventLookup& find_event, Language language, int max_detours = 3)
        : event_(std::move(event)),
          find_event_(find_event),
          language_(language),
          detours_left_(max_detours),
          formatter_(event_, language) {}

    RuleTrace Trace() && {
        if (event_.hide_reasons) {
            Note("all-servers", kNoRuleNote);
            return std::move(trace_);
        }
        if (std::holds_alternative<NodeEvent>(event_.body)) {
            CollectInput(event_.id - 1, /*forward=*/false, event_.cause);
            std::ranges::reverse(input_events_);
            input_events_.push_back(event_);
            CollectInput(event_.id + 1, /*forward=*/true, event_.cause);
        }
        VisitBody(event_, *this);
        if (trace_.handler == nullptr) Note("all-servers", kNoRuleNote);
        LeaderSends();
        return std::move(trace_);
    }

    void operator()(const RoleChanged& event);
    void operator()(const TermChanged& event);
    void operator()(const TimerRestarted& event);
    void operator()(const VoteJudged& event);
    void operator()(const VotedForSelf& /*event*/) { StartElection(Rule::kStartElection); }
    void operator()(const VoteCounted& event);
    void operator()(const LeaderChanged& /*event*/) { TraceVerdict(); }
    void operator()(const AppendJudged& event);
    void operator()(const LogChanged& event);
    void operator()(const ProgressJudged& event);
    void operator()(const CommitAdvanced& event);
    void operator()(const CommitHeldBack& event);
    void operator()(const ConfigurationChanged& event);
    void operator()(const MessageIgnored& event);
    void operator()(const ProposalJudged& event);
    void operator()(const SnapshotTaken& event);
    void operator()(const SnapshotJudged& event);
    void operator()(const ChangeJudged& event);
    void operator()(const CatchUpEvent& event);
    void operator()(const TransferEvent& event);
    void operator()(const ReadJudged& event);
    void operator()(const LeaseTaken& event);
    void operator()(const MessageEvent& event);
    void operator()(const PersistEvent& event);
    void operator()(const DiskEvent& event);
    void operator()(const AppliedEvent& event);
    void operator()(const LifecycleEvent& event);
    void operator()(const RequestEvent& event);
    void operator()(const CommandEvent& event);
    void operator()(const TimerFired& event);
    void operator()(const LinkEvent& event) {
        if (event.change == LinkChange::kCut && event.client == ClientId{})
            Note("all-servers", kFaultNote);
    }
    void operator()(const EditEvent& /*event*/) { Note("persistent-state", kDiskNote); }
    void operator()(const ViolationEvent& /*event*/) {}  // For these two, see `NoteSuspects`.
    void operator()(const StallEvent& /*event*/) {}
    void operator()(const SayEvent& /*event*/) {}
    void operator()(const ObservedEvent& /*event*/) {}

  private:
    using enum RuleOutcome;

    // Adds to `input_events_` the protocol events of this server that have `cause`, starting at
    // `id`. They are consecutive, except for the reports that they trigger.
    void CollectInput(EventId id, bool forward, EventId cause) {
        for (EventId remaining = kRuleTraceLookaheadEvents / 2 - 1; remaining > 0;
             --remaining, id = forward ? id + 1 : id - 1) {
            const Event* const other = find_event_(id);
            if (other == nullptr) return;
            if (std::holds_alternative<ViolationEvent>(other->body) ||
                std::holds_alternative<StallEvent>(other->body) ||
                std::holds_alternative<RequestEvent>(other->body))
                continue;
            if (!std::holds_alternative<NodeEvent>(other->body) || other->cause != cause ||
                other->server != event_.server)
                return;
            input_events_.push_back(*other);
        }
    }
    // Returns the input's first event of this type that satisfies `predicate`, or null.
    template <class Body, class Predicate>
    [[nodiscard]] const Body* InInput(const Predicate& predicate) const {
        for (const Event& other : input_events_) {
            const Body* const body = NodeEventAs<Body>(other);
            if (body != nullptr && predicate(*body)) return body;
        }
        return nullptr;
    }
    template <class Body>
    [[nodiscard]] const Body* InInput() const {
        return InInput<Body>([](const Body&) { return true; });
    }
    template <class Body, class Reason>
    [[nodiscard]] const Body* WithReason(Reason reason) const {
        return InInput<Body>([&](const Body& body) { return body.reason == reason; });
    }

    void TraceOther(const Event& other) {
        if (detours_left_ > 0)
            trace_ = RuleTracer(other, find_event_, language_, detours_left_ - 1).Trace();
    }
    void TraceCause() {
        if (const Event* const cause = find_event_(event_.cause)) TraceOther(*cause);
    }
    // Traces the input's verdict in place of this event.
    void TraceVerdict() {
        const auto verdict = std::ranges::find_if_not(input_events_, IsSideEffect);
        if (verdict != input_events_.end() && verdict->id != event_.id) TraceOther(*verdict);
    }

    // Records that `rule` was reached.
    void Step(Rule rule, RuleOutcome outcome, std::string values = {}) {
        trace_.steps.push_back({rule, outcome, std::move(values)});
    }
    // Makes `rule`, which was reached, the deciding step.
    void Highlight(Rule rule) {
        trace_.handler = &HandlerOf(rule);
        trace_.deciding_rule = rule;
        trace_.server = event_.server;
        trace_.bugs = event_.bugs;
        trace_.uses_pipelining = event_.uses_pipelining;
        if (!trace_.title.empty()) return;
        trace_.title =
            formatter_.Server(event_.server) + " · " + formatter_.In(trace_.handler->name);
    }
    void Decide(Rule rule, RuleOutcome outcome, std::string values = {}) {
        Step(rule, outcome, std::move(values));
        Highlight(rule);
    }
    // Records the decision in the row of `verdict`, if there is one.
    template <class Verdict>
    void DecideByRow(Verdict verdict, std::string values) {
        const RuleDecision& decision = SpecOf(verdict).decision;
        if (decision.rule) Decide(*decision.rule, decision.outcome, std::move(values));
    }
    // Records the check `rule`. If the row of `verdict` names it as the rejecting rule, the check
    // fails and becomes the deciding step. Returns whether it passed.
    template <class Verdict>
    bool Check(Rule rule, Verdict verdict, std::string values) {
        const RuleDecision& decision = SpecOf(verdict).decision;
        // GCC 12 crashes if a template relies on the `using enum` above.
        const bool passed = decision.rule != rule || decision.outcome != RuleOutcome::kRejected;
        Step(rule, passed ? RuleOutcome::kPassed : RuleOutcome::kRejected, std::move(values));
        if (!passed) Highlight(rule);
        return passed;
    }
    template <class Verdict>
    [[nodiscard]] static std::optional<Rule> RuleOf(Verdict verdict) {
        return SpecOf(verdict).decision.rule;
    }
    // Shows `handler` without a highlight, and the event's description as the note.
    void NoteSentence(std::string_view handler) {
        trace_ = {.handler = FindRuleHandler(handler), .note = Sentence()};
    }
    void Note(std::string_view handler, const MsgId& note) {
        trace_ = {.handler = FindRuleHandler(handler), .note = Text(note)};
    }
    void TitleRpc(MessageType type, NodeId sender) {
        trace_.title = Text(_("{server} handles {rpc} from {sender}"),
                            {{"rpc", NameOf(type)}, {"sender", PrintServer(sender)}});
    }

    [[nodiscard]] std::string Text(const MsgId& text, EventFormatter::FormatArgs args = {}) const {
        return formatter_.FormatText(text, args);
    }
    // The event's own description, for uncommon verdicts that no variable explains.
    [[nodiscard]] std::string Sentence() const { return Describe(event_, language_).text; }
    [[nodiscard]] std::string Indexes(Index first, Index last) const {
        if (first == last) return Text(_("index {index}", "rules"), {{"index", first}});
        return Text(_("indexes {first} to {last}", "rules"), {{"first", first}, {"last", last}});
    }
    [[nodiscard]] std::string TermValues(Term term, Term current_term) const;
    [[nodiscard]] std::string LogValues(const VoteJudged& event) const;
    [[nodiscard]] std::string CountValues(const VoteCounted& event) const;
    [[nodiscard]] std::string ConsistencyValues(const AppendJudged& event) const;
    [[nodiscard]] std::string ConfigurationValues(const ConfigurationChanged& event) const;
    [[nodiscard]] std::string LeaseValues(Micros lease_remaining) const;
    [[nodiscard]] std::string DiskValues(const HardState& hard_state, Index last_index) const;

    void AdoptTerm();
    void StartElection(Rule deciding_rule);
    void CountLastVote();
    void InitProgress();
    void AnswerPreVote(const VoteJudged& event);
    void AcceptEntries(const AppendJudged& event);
    void HighlightReceiverStep(std::optional<Rule> rule);
    void LeaderReply(const ProgressJudged& event);
    void LeaderCommit();
    void LeaderSends();
    void HighlightCommitRule();
    void InstallSnapshotSteps(const SnapshotJudged& event);
    void AppendConfiguration(const ConfigurationChanged& event);
    void LeaseRead(const ReadJudged& event);
    void Send(const Message& message);
    void ApplyInSession(const AppliedEvent& event);
    void Answer(const RequestEvent& event);

    const Event event_;
    const EventLookup& find_event_;
    const Language language_;
    const int detours_left_;
    const EventFormatter formatter_;
    std::vector<Event> input_events_{};  // The protocol events of the same input, in order.
    RuleTrace trace_{};
};

// ---- Terms and elections ----

std::string RuleTracer::TermValues(Term term, Term current_term) const {
    const auto* const term_change = InInput<TermChanged>();
    return Variables(
        {{"term", term},
         {"currentTerm", term_change != nullptr ? Transition(term_change->from, term_change->to)
                                                : std::to_string(current_term)}});
}

void RuleTracer::AdoptTerm() {
    const auto* const term_change = InInput<TermChanged>();
    if (term_change == nullptr) return;
    Decide(term_change->is_pre_vote ? Rule::kStaleLeader : Rule::kAdoptTerm, kPassed,
           formatter_.Server(term_change->sender) + ": " +
               TermValues(term_change->is_pre_vote ? term_change->to + 1 : term_change->to,
                          term_change->to));
}

void RuleTracer::StartElection(Rule deciding_rule) {
    const auto* const vote = InInput<VotedForSelf>();
    if (vote == nullptr) return;
    Step(Rule::kStartElection, kPassed,
         Variables({{"currentTerm", Transition(vote->term - 1, vote->term)},
                    {"votedFor", VotedForText(event_.server)}}));
    const auto* const timer = WithReason<TimerRestarted>(TimerReason::kElection);
    Step(Rule::kRandomTimeout, kPassed, timer != nullptr ? DurationText(timer->timeout) : "");
    Step(Rule::kRequestVotes, kPassed);
    Highlight(deciding_rule);
}

// Traces the vote that made the server change its role.
void RuleTracer::CountLastVote() {
    if (const auto* const count = InInput<VoteCounted>()) (*this)(*count);
}

// Marks the leader's first step, if this input has elected it.
void RuleTracer::InitProgress() {
    if (WithReason<RoleChanged>(RoleReason::kWonElection) != nullptr)
        Step(Rule::kInitProgress, kPassed);
}

void RuleTracer::operator()(const RoleChanged& event) {
    if (event.reason == RoleReason::kStarted) return TraceCause();
    const std::optional<Rule> rule = RuleOf(event.reason);
    if (rule == Rule::kAdoptTerm) return AdoptTerm();
    if (rule == Rule::kWinElection || rule == Rule::kWinPreVote) return CountLastVote();
    if (rule == Rule::kStartElection) {
        if (event.to == Role::kPreCandidate)
            return Decide(Rule::kAskPreVotes, kPassed, Variables({{"currentTerm", event.term}}));
        if (event.from == Role::kCandidate && event.reason == RoleReason::kElectionTimeout)
            Step(Rule::kCandidateTimeout, kPassed);
        return StartElection(Rule::kStartElection);
    }
    std::string values = Sentence();
    if (rule == Rule::kOnTimeoutNow) {
        values = Variables({{"currentTerm", Transition(event.term - 1, event.term)}});
    } else if (rule == Rule::kYieldToLeader) {
        const auto* const change = InInput<LeaderChanged>();
        values = Variables(
            {{"leaderId", VotedForText(change != nullptr ? change->leader : std::nullopt)},
             {"currentTerm", event.term}});
    }
    DecideByRow(event.reason, values);
}

void RuleTracer::operator()(const TermChanged& event) {
    if (event.sender.has_value()) return AdoptTerm();
    StartElection(Rule::kStartElection);
}

void RuleTracer::operator()(const TimerRestarted& event) {
    using enum TimerReason;
    const TimerReason reason = event.reason;
    if (RuleOf(reason) == Rule::kRandomTimeout) return StartElection(Rule::kRandomTimeout);
    if (RuleOf(reason).has_value()) {
        Step(Rule::kRespond, kPassed);
        return DecideByRow(reason, DurationText(event.timeout));
    }
    if (reason != kLastTerm && reason != kFixed) TraceVerdict();
}

void RuleTracer::operator()(const TimerFired& event) {
    if (RuleOf(event.timer).has_value()) return DecideByRow(event.timer, "");
    CollectInput(event_.id + 1, /*forward=*/true, event_.id);
    const auto* const role = WithReason<RoleChanged>(RoleReason::kElectionTimeout);
    if (role == nullptr || role->to != Role::kCandidate) return TraceVerdict();
    Decide(role->from == Role::kCandidate ? Rule::kCandidateTimeout : Rule::kFollowerTimeout,
           kPassed, Variables({{"currentTerm", Transition(role->term - 1, role->term)}}));
}

std::string RuleTracer::LogValues(const VoteJudged& event) const {
    const auto describe_log_end = [&](std::optional<NodeId> server, EntryId last) {
        return formatter_.Server(server) + ": " +
               Variables({{"lastLogTerm", last.term}, {"lastLogIndex", last.index}});
    };
    return describe_log_end(event.candidacy.candidate_id, event.candidacy.last_log_id) + "\n" +
           describe_log_end(event_.server, event.voter_state.last_log_id);
}

void RuleTracer::operator()(const VoteJudged& event) {
    const NodeId candidate = event.candidacy.candidate_id;
    TitleRpc(event.is_pre_vote ? MessageType::kPreVote : MessageType::kRequestVote, candidate);
    const VoteVerdict verdict = event.verdict;
    if (RuleOf(verdict) == Rule::kStickiness) return DecideByRow(verdict, Sentence());
    if (event.is_pre_vote) return AnswerPreVote(event);
    if (!Check(Rule::kVoteTerm, verdict,
               TermValues(event.candidacy.term, event.voter_state.current_term)))
        return;
    if (!Check(Rule::kVotedFor, verdict,
               Variables({{"votedFor", VotedForText(event.voter_state.voted_for)}})))
        return;
    if (!Check(Rule::kUpToDate, verdict, LogValues(event))) return;
    DecideByRow(verdict,
                Variables({{"votedFor", PrintServer(candidate)}, {"voteGranted", "true"}}));
}

void RuleTracer::AnswerPreVote(const VoteJudged& event) {
    AdoptTerm();
    std::string values = Variables(
        {{"term", event.candidacy.term}, {"currentTerm", event.voter_state.current_term}});
    if (event.verdict == VoteVerdict::kAlreadyVoted) {
        values += ", " + Variables({{"votedFor", VotedForText(event.voter_state.voted_for)}});
    } else if (event.verdict != VoteVerdict::kStaleTerm) {
        values += "\n" + LogValues(event);
    }
    Decide(Rule::kAnswerPreVote, event.verdict == VoteVerdict::kGranted ? kPassed : kRejected,
           values);
}

std::string RuleTracer::CountValues(const VoteCounted& event) const {
    const auto count = [&](std::uint32_t votes, std::uint32_t needed) {
        return Text(votes > needed ? _("{votes} votes ({needed} required)")
                                   : _("{votes} of {needed} required votes"),
                    {{"votes", votes}, {"needed", needed}});
    };
    std::string text = count(event.vote_count, event.votes_needed);
    if (event.outgoing_votes_needed != 0) {
        text = "C_new: " + text +
               ", C_old: " + count(event.outgoing_vote_count, event.outgoing_votes_needed);
    }
    if (event.granted_by_mask != 0) text += ": " + MaskText(event.granted_by_mask);
    if (event.granted) return text;
    return JoinValues(text, Text(_("{voter} rejected"), {{"voter", PrintServer(event.voter)}}));
}

void RuleTracer::operator()(const VoteCounted& event) {
    const RuleDecision& decision = SpecOf(event.verdict).decision;
    const Rule rule =
        event.is_pre_vote ? Rule::kWinPreVote : decision.rule.value_or(Rule::kWinElection);
    if (event.verdict == CountVerdict::kNotCandidate) {
        return Decide(
            rule, decision.outcome,
            Text(_("{server} is no longer a candidate, so it ignores the reply from {voter}."),
                 {{"voter", PrintServer(event.voter)}}));
    }
    const bool won =
        WithReason<RoleChanged>(event.is_pre_vote ? RoleReason::kPreVoteWon
                                                  : RoleReason::kWonElection) != nullptr;
    const bool lost = WithReason<RoleChanged>(RoleReason::kPreVoteLost) != nullptr;
    Decide(rule, won ? kPassed : lost ? kRejected : decision.outcome, CountValues(event));
}

void RuleTracer::operator()(const MessageIgnored& event) {
    if (IsReply(event.type) && RuleOf(event.reason).has_value()) {
        return DecideByRow(event.reason, PrintServer(event.from) + ": " +
                                             TermValues(event.term, event.current_term));
    }
    if (event.type == MessageType::kTimeoutNow)
        return Decide(Rule::kOnTimeoutNow, kRejected, Sentence());
    // The message may still have carried a higher term.
    if (InInput<TermChanged>() != nullptr) return AdoptTerm();
    NoteSentence("all-servers");
}

// ---- AppendEntries on the receiver ----

std::string RuleTracer::ConsistencyValues(const AppendJudged& event) const {
    const EntryId prev = event.prev_log;
    const std::string entry = "log[" + std::to_string(prev.index) + "].term";
    const std::string index = Variables({{"prevLogIndex", prev.index}});
    if (event.verdict == AppendVerdict::kTooShort) {
        return JoinValues(
            index, Text(_("the last log index is {index}"), {{"index", event.own_last_index}}));
    }
    if (event.verdict == AppendVerdict::kBelowSnapshot) {
        return JoinValues(
            Variables({{"prevLogIndex", prev.index}, {"commitIndex", event.commit_index}}),
            Text(_("within its snapshot, so it replies success and changes nothing")));
    }
    if (event.verdict == AppendVerdict::kUnchecked) {
        return JoinValues(index, Text(_("the logs do not match, but it replies success")));
    }
    if (prev.index == 0) return JoinValues(index, Text(_("the start of the log always matches")));
    const Term own_term =
        event.verdict == AppendVerdict::kConflict ? event.own_term_at_prev : prev.term;
    return Variables({{entry, own_term}, {"prevLogTerm", prev.term}});
}

void RuleTracer::operator()(const AppendJudged& event) {
    const AppendVerdict verdict = event.verdict;
    if (!RuleOf(verdict).has_value()) return Note("append-entries", kDroppedNote);
    TitleRpc(MessageType::kAppendEntries, event.leader);
    if (!Check(Rule::kAppendTerm, verdict, TermValues(event.term, event.current_term))) return;
    if (!Check(Rule::kConsistencyCheck, verdict, ConsistencyValues(event))) return;
    Highlight(Rule::kConsistencyCheck);
    if (verdict == AppendVerdict::kAccepted || verdict == AppendVerdict::kUnchecked)
        AcceptEntries(event);
}

// Steps 3 to 5. The first of them that changed something decides.
void RuleTracer::AcceptEntries(const AppendJudged& event) {
    const auto* const deletion =
        InInput<LogChanged>([](const LogChanged& log) { return log.is_truncation(); });
    const auto* const append = WithReason<LogChanged>(LogReason::kReplicated);
    const auto* const commit = InInput<CommitAdvanced>();
    if (deletion != nullptr) {
        Step(Rule::kDeleteConflict, kPassed,
             Indexes(deletion->first_changed_index, deletion->last_changed_index));
    } else {
        Step(Rule::kDeleteConflict, kNoEffect, Text(_("nothing to delete")));
    }
    if (append != nullptr) {
        Step(Rule::kAppendNew, kPassed,
             Indexes(append->first_changed_index, append->last_changed_index));
    } else {
        Step(Rule::kAppendNew, kNoEffect,
             Text(event.entry_count == 0 ? _("a heartbeat has no entries") : _("no new entries")));
    }
    std::string values =
        Variables({{"leaderCommit", event.leader_commit},
                   {"commitIndex", commit != nullptr ? Transition(commit->from, commit->to)
                                                     : std::to_string(event.commit_index)}});
    if (event.leader_commit > (commit != nullptr ? commit->to : event.commit_index)) {
        values = JoinValues(values, Text(_("the request ends at index {index}"),
                                         {{"index", event.prev_log.index + event.entry_count}}));
    }
    Step(Rule::kFollowCommit, commit != nullptr ? kPassed : kNoEffect, values);
    if (commit != nullptr) Highlight(Rule::kFollowCommit);
    if (append != nullptr) Highlight(Rule::kAppendNew);
    if (deletion != nullptr) Highlight(Rule::kDeleteConflict);
}

// Traces the AppendEntries or InstallSnapshot of this input, and highlights its step `rule`.
void RuleTracer::HighlightReceiverStep(std::optional<Rule> rule) {
    if (!rule.has_value()) return;
    if (const auto* const request = InInput<AppendJudged>()) (*this)(*request);
    if (const auto* const request = InInput<SnapshotJudged>()) (*this)(*request);
    if (trace_.Find(*rule) != nullptr) Highlight(*rule);
}

void RuleTracer::operator()(const LogChanged& event) {
    if (event.reason == LogReason::kRolledBack) {
        return DecideByRow(event.reason,
                           Indexes(event.first_changed_index, event.last_changed_index));
    }
    if (event.reason == LogReason::kProposed || event.reason == LogReason::kNoop ||
        IsNoopOnDemand(event.reason)) {
        InitProgress();
        return DecideByRow(event.reason, Variables({{"index", event.last_changed_index},
                                                    {"term", event.last_term}}));
    }
    if (event.reason == LogReason::kConfiguration) {
        const auto* const configuration = InInput<ConfigurationChanged>(
            [&](const auto& change) { return change.index == event.last_changed_index; });
        if (configuration != nullptr) AppendConfiguration(*configuration);
        return;
    }
    const auto* const snapshot_taken = InInput<SnapshotTaken>();
    if (event.reason == LogReason::kCompacted && snapshot_taken != nullptr)
        return (*this)(*snapshot_taken);
    HighlightReceiverStep(RuleOf(event.reason));
}

// ---- Replication on the leader ----

void RuleTracer::operator()(const ProposalJudged& event) {
    if (event.accepted) {
        return Decide(Rule::kAppendCommand, kPassed,
                      Variables({{"index", event.entry_id.index}, {"term", event.entry_id.term}}));
    }
    Decide(event.transfer_in_progress ? Rule::kStartTransfer : Rule::kRedirect, kRejected,
           Sentence());
}

// Records the step for a follower's reply.
void RuleTracer::LeaderReply(const ProgressJudged& event) {
    using enum ProgressReason;
    const ProgressReason reason = event.reason;
    if (!RuleOf(reason).has_value()) return NoteSentence("leader");
    const std::string peer = "[" + PrintServer(event.follower) + "]";
    std::string values = Variables(
        {{"matchIndex" + peer, event.match_index}, {"nextIndex" + peer, event.next_index}});
    if (SpecOf(reason).decision.outcome == kNoEffect) {
        values = JoinValues(Text(_("the reply changes nothing")), values);
    } else if (reason == kBackedOff) {
        values = Variables(
            {{"nextIndex" + peer, Transition(event.rejected_index + 1, event.next_index)}});
    } else if (reason == kNeedsSnapshot) {
        values = Variables({{"nextIndex" + peer, event.next_index},
                            {"lastIncludedIndex", event.last_included_index}});
    } else if (reason == kRejectedInFlight || reason == kChunkStored || reason == kChunkResent) {
        values = Sentence();
    }
    DecideByRow(reason, values);
}

// Records the two steps of the commit rule, if the input found an index on a majority.
void RuleTracer::LeaderCommit() {
    const auto term_at = [](Index index) { return "log[" + std::to_string(index) + "].term"; };
    if (const auto* const commit = InInput<CommitAdvanced>()) {
        std::string majority = Variables({{"N", commit->to}});
        if (commit->stored_by_mask != 0) {
            majority = JoinValues(majority, Text(_("stored on {servers}", "rules"),
                                                 {{"servers", MaskText(commit->stored_by_mask)}}));
        }
        Step(Rule::kFindMajority, kPassed, majority);
        std::string term = Variables({{term_at(commit->to), commit->entry_term}});
        term += commit->reason == CommitReason::kMajority ? " = currentTerm" : " < currentTerm";
        Step(Rule::kCommit, kPassed,
             term + ", " + Variables({{"commitIndex", Transition(commit->from, commit->to)}}));
    } else if (const auto* const held_back =
                   WithReason<CommitHeldBack>(HoldBackReason::kOlderTerm)) {
        Step(Rule::kFindMajority, kPassed, Variables({{"N", held_back->index}}));
        Step(Rule::kCommit, kRejected,
             Variables({{term_at(held_back->index), held_back->entry_term},
                        {"currentTerm", held_back->current_term}}));
    }
}

// If the trace shows the leader's rules, adds that the input sent entries; no verdict reports that.
void RuleTracer::LeaderSends() {
    if (!trace_.deciding_rule || trace_.handler != &HandlerOf(Rule::kReplicate) ||
        trace_.Find(Rule::kReplicate) != nullptr ||
        std::holds_alternative<MessageEvent>(event_.body))
        return;
    const EventId input =
        std::holds_alternative<TimerFired>(event_.body) ? event_.id : event_.cause;
    for (EventId id = event_.id + 1; id < event_.id + kRuleTraceLookaheadEvents / 2; ++id) {
        const Event* const later = find_event_(id);
        if (later == nullptr || later->at != event_.at) break;
        const auto* const sent = std::get_if<MessageEvent>(&later->body);
        if (sent == nullptr || sent->fate != MessageFate::kSent || later->cause != input ||
            later->server != event_.server)
            continue;
        const auto* const append = std::get_if<AppendEntries>(&sent->message.body);
        if (append != nullptr && !append->entries.empty()) return Step(Rule::kReplicate, kPassed);
    }
}

void RuleTracer::operator()(const ProgressJudged& event) {
    LeaderReply(event);
    if (trace_.deciding_rule == Rule::kOnSuccess) LeaderCommit();
}

void RuleTracer::HighlightCommitRule() {
    if (const auto* const reply = WithReason<ProgressJudged>(ProgressReason::kAccepted))
        LeaderReply(*reply);
    LeaderCommit();
    Highlight(Rule::kCommit);
}

void RuleTracer::operator()(const CommitAdvanced& event) {
    if (RuleOf(event.reason) == Rule::kCommit) return HighlightCommitRule();
    HighlightReceiverStep(RuleOf(event.reason));
}

void RuleTracer::operator()(const CommitHeldBack& event) {
    const std::optional<Rule> rule = RuleOf(event.reason);
    if (rule == Rule::kCommit) return HighlightCommitRule();
    if (rule == Rule::kFollowCommit) return HighlightReceiverStep(rule);
    DecideByRow(event.reason, Sentence());
}

// ---- Snapshots ----

void RuleTracer::operator()(const SnapshotTaken& event) {
    Decide(Rule::kCompact, kPassed,
           Variables({{"lastIncludedIndex", event.last_included.index},
                      {"lastIncludedTerm", event.last_included.term}}));
}

void RuleTracer::operator()(const SnapshotJudged& event) {
    using enum SnapshotVerdict;
    const SnapshotVerdict verdict = event.verdict;
    if (!RuleOf(verdict).has_value()) return Note("install-snapshot", kDroppedNote);
    TitleRpc(MessageType::kInstallSnapshot, event.leader);
    if (!Check(Rule::kSnapshotTerm, verdict, TermValues(event.term, event.current_term))) return;
    if (verdict == kNotNeeded || verdict == kOlder) {
        return DecideByRow(
            verdict, JoinValues(Variables({{"lastIncludedIndex", event.last_included.index}}),
                                Text(verdict == kOlder
                                         ? _("a newer snapshot is being received")
                                         : _("already committed, so the snapshot is not needed"))));
    }
    const std::string offset = Variables({{"offset", event.offset}});
    if (verdict == kWrongOffset) {
        return DecideByRow(verdict, JoinValues(offset, Text(_("expected offset {offset}"),
                                                            {{"offset", event.bytes_stored}})));
    }
    Step(Rule::kFirstChunk, event.offset == 0 ? kPassed : kNoEffect, offset);
    Step(Rule::kWriteChunk, kPassed,
         Text(_("{size} bytes", "rules"), {{"size", event.chunk_size}}));
    if (verdict == kStored) return DecideByRow(verdict, "done = false");
    Step(Rule::kAwaitChunks, kNoEffect, "done = true");
    if (verdict == kUnreadable) return DecideByRow(verdict, Text(_("the data cannot be parsed")));
    InstallSnapshotSteps(event);
}

// Steps 5 to 8.
void RuleTracer::InstallSnapshotSteps(const SnapshotJudged& event) {
    const EntryId last_included = event.last_included;
    DecideByRow(event.verdict, Variables({{"lastIncludedIndex", last_included.index},
                                          {"lastIncludedTerm", last_included.term}}));
    Step(Rule::kKeepLog, event.kept_log ? kPassed : kNoEffect);
    if (!event.kept_log) Step(Rule::kDiscardLog, kPassed);
    const std::string applied_text = Variables({{"lastApplied", last_included.index}});
    Step(Rule::kLoadSnapshot, kPassed,
         event.kept_log ? JoinValues(applied_text,
                                     Text(_("unlike in Figure 13, this step also follows step 6")))
                        : applied_text);
}

// ---- Membership and leadership transfer ----

std::string RuleTracer::ConfigurationValues(const ConfigurationChanged& event) const {
    const std::string sizes =
        event.outgoing_voter_count != 0
            ? Text(_("voters: {old} in C_old, {new} in C_new"),
                   {{"old", event.outgoing_voter_count}, {"new", event.voter_count}})
            : Text(_("voters: {voters}, learners: {learners}"),
                   {{"voters", event.voter_count}, {"learners", event.learner_count}});
    return JoinValues(Indexes(event.index, event.index), sizes);
}

void RuleTracer::AppendConfiguration(const ConfigurationChanged& event) {
    const auto* const change = InInput<ChangeJudged>();
    const Rule rule = event.outgoing_voter_count != 0 ? Rule::kAppendJoint
                      : change != nullptr && change->needs_catch_up && event.learner_count != 0
                          ? Rule::kCatchUp
                          : Rule::kAppendNewConfiguration;
    Decide(rule, kPassed, ConfigurationValues(event));
}

void RuleTracer::operator()(const ConfigurationChanged& event) {
    DecideByRow(event.reason, ConfigurationValues(event));
}

void RuleTracer::operator()(const ChangeJudged& event) {
    const ChangeVerdict verdict = event.verdict;
    if (!RuleOf(verdict).has_value()) return NoteSentence("membership");
    if (RuleOf(verdict) == Rule::kOneChange && verdict != ChangeVerdict::kAccepted)
        return DecideByRow(verdict, Sentence());
    Step(Rule::kOneChange, event.overlaps_pending_change ? kNoEffect : kPassed,
         event.overlaps_pending_change ? "" : Text(_("no change was in progress")));
    if (verdict != ChangeVerdict::kAccepted) return DecideByRow(verdict, Sentence());
    Step(Rule::kChangeAfterCommit, event.is_before_first_commit ? kNoEffect : kPassed);
    if (const auto* const config = InInput<ConfigurationChanged>())
        return AppendConfiguration(*config);
    Decide(Rule::kCatchUp, kWaiting, Sentence());
}

void RuleTracer::operator()(const CatchUpEvent& event) {
    DecideByRow(event.reason, Sentence());
}

void RuleTracer::operator()(const TransferEvent& event) {
    if (SpecOf(event.reason).decision.outcome == kRejected)
        return DecideByRow(event.reason, Sentence());
    if (event.reason == TransferReason::kTimeoutNowSent) Step(Rule::kStartTransfer, kPassed);
    DecideByRow(
        event.reason,
        JoinValues(
            Variables({{"matchIndex[" + PrintServer(event.target) + "]", event.match_index}}),
            Text(_("the last log index is {index}"), {{"index", event.last_log_index}})));
}

// ---- Reads ----

std::string RuleTracer::LeaseValues(Micros lease_remaining) const {
    if (lease_remaining <= 0) return Text(_("no valid lease"));
    return Text(_("the lease has {time} left"), {{"time", DurationText(lease_remaining)}});
}

void RuleTracer::LeaseRead(const ReadJudged& event) {
    // Without a lease, a follower fails the read, whereas a leader falls back to ReadIndex.
    const bool read_failed = WithReason<ReadJudged>(ReadReason::kNotLeader) != nullptr ||
                             WithReason<ReadJudged>(ReadReason::kNoLeader) != nullptr;
    if (read_failed && event.reason == ReadReason::kNoLease)
        return Decide(Rule::kFollowerLease, kRejected, LeaseValues(event.lease_remaining));
    if (event.reason == ReadReason::kLeaderLeaseValid) Step(Rule::kLeaseLength, kPassed);
    DecideByRow(event.reason, LeaseValues(event.lease_remaining));
}

void RuleTracer::operator()(const ReadJudged& event) {
    using enum ReadReason;
    const ReadReason reason = event.reason;
    const std::optional<Rule> rule = RuleOf(reason);
    if (!rule.has_value()) return NoteSentence("read-index");
    if (reason == kLeaderLeaseValid || reason == kFollowerLeaseValid || reason == kNoLease)
        return LeaseRead(event);
    std::string values = Variables({{"readIndex", event.read_index}});
    if (rule == Rule::kConfirmLeadership) {
        Step(Rule::kReadAfterCommit, event_.bugs.Has(Bug::kReadBeforeCommit) ? kNoEffect : kPassed);
        Step(Rule::kSetReadIndex, kPassed, values);
        values =
            Text(reason == kConfirmed ? _("a majority has replied") : _("waiting for replies"));
    } else if (rule == Rule::kReadAfterCommit) {
        values = JoinValues(Variables({{"commitIndex", event.read_index}}),
                            Text(_("no entry of this term is committed yet")));
    } else if (rule == Rule::kLeaseRead) {
        values = Sentence();
    } else if (reason == kForwarded) {
        values = Variables({{"leaderId", PrintServer(event.peer)}});
    }
    DecideByRow(reason, values);
}

void RuleTracer::operator()(const LeaseTaken& event) {
    DecideByRow(event.reason, LeaseValues(event.lease_remaining));
}

// ---- Messages ----

void RuleTracer::Send(const Message& message) {
    const std::string receiver_prefix = "→ " + PrintServer(message.to) + ": ";
    if (const auto* const vote = std::get_if<RequestVote>(&message.body)) {
        return Decide(vote->is_pre_vote ? Rule::kAskPreVotes : Rule::kRequestVotes, kPassed,
                      receiver_prefix + Variables({{"term", message.term},
                                                   {"lastLogTerm", vote->last_log.term},
                                                   {"lastLogIndex", vote->last_log.index}}));
    }
    if (const auto* const append = std::get_if<AppendEntries>(&message.body)) {
        const EntryId prev = append->prev_log;
        const std::string values =
            receiver_prefix + Variables({{"prevLogIndex", prev.index}, {"prevLogTerm", prev.term}});
        if (append->entries.empty()) {
            CollectInput(event_.cause + 1, /*forward=*/true, event_.cause);
            InitProgress();
            return Decide(Rule::kHeartbeat, kPassed, values);
        }
        return Decide(
            Rule::kReplicate, kPassed,
            JoinValues(values, Indexes(prev.index + 1, prev.index + append->entries.size())));
    }
    if (const auto* const install = std::get_if<InstallSnapshot>(&message.body)) {
        return Decide(
            Rule::kSendSnapshot, kPassed,
            receiver_prefix + Variables({{"lastIncludedIndex", install->last_included.index},
                                         {"offset", install->offset}}));
    }
    const MessageType type = TypeOf(message);
    if (type == MessageType::kTimeoutNow)
        return Decide(Rule::kSendTimeoutNow, kPassed, receiver_prefix + NameOf(type));
    if (type == MessageType::kReadIndex)
        return Decide(Rule::kFollowerRead, kWaiting, receiver_prefix + NameOf(type));
    if (const auto* const read = std::get_if<ReadIndexReply>(&message.body)) {
        return Decide(Rule::kFollowerRead, kPassed,
                      receiver_prefix + Variables({{"readIndex", read->read_index}}));
    }
    // A reply either waited for the disk, or directly follows its request.
    const Event* const cause = find_event_(event_.cause);
    if (cause == nullptr) return;
    if (!std::holds_alternative<PersistEvent>(cause->body)) return TraceOther(*cause);
    Decide(Rule::kReplyAfterWrite, kPassed, receiver_prefix + NameOf(type));
}

void RuleTracer::operator()(const MessageEvent& event) {
    if (event.fate == MessageFate::kSent) return Send(event.message);
    if (event.fate == MessageFate::kInjected || event.fate == MessageFate::kReleased) return;
    if (event.fate != MessageFate::kDelivered)
        return Note(HandlerOfCaller(event.message), kFaultNote);
    CollectInput(event_.id + 1, /*forward=*/true, event_.id);
    if (input_events_.empty())
        return Note("all-servers", _("The message waits in the input queue of {server}."));
    TraceVerdict();
}

// ---- Disks, crashes and clients ----

std::string RuleTracer::DiskValues(const HardState& hard_state, Index last_index) const {
    return Variables({{"currentTerm", hard_state.term},
                      {"votedFor", VotedForText(hard_state.voted_for)},
                      {"lastLogIndex", last_index}});
}

void RuleTracer::operator()(const PersistEvent& event) {
    Decide(Rule::kPersist, event.is_durable ? kPassed : kWaiting,
           DiskValues(event.hard_state, event.last_index));
}

void RuleTracer::operator()(const DiskEvent& event) {
    if (RuleOf(event.reason).has_value())
        return DecideByRow(event.reason, Variables({{"lastLogIndex", event.last_index}}));
    Note("persistent-state", kDiskNote);
}

void RuleTracer::operator()(const LifecycleEvent& event) {
    if (event.after_failed_write) {
        return Decide(Rule::kStopOnFailedWrite, kPassed,
                      DiskValues(event.hard_state, event.last_index));
    }
    switch (event.change) {
        case LifecycleChange::kCrashed:
            Step(Rule::kPersist, kPassed, DiskValues(event.hard_state, event.last_index));
            return DecideByRow(event.change, "");
        case LifecycleChange::kRestarted:
            return DecideByRow(event.change, DiskValues(event.hard_state, event.last_index));
        case LifecycleChange::kPaused:
            return Note("all-servers", kFaultNote);
        case LifecycleChange::kWiped:
            return Note("persistent-state", kDiskNote);
        case LifecycleChange::kResumed:
            return;
    }
}

void RuleTracer::ApplyInSession(const AppliedEvent& event) {
    const std::string values =
        JoinValues(Indexes(event.index, event.index),
                   Text(_("serial number {serial}"), {{"serial", event.serial}}));
    if (event.verdict == ApplyVerdict::kExpired)
        return Decide(Rule::kSessionExpired, kRejected, values);
    Step(Rule::kSessionExpired, kPassed);
    if (event.verdict == ApplyVerdict::kRepeated)
        return Decide(Rule::kDuplicate, kRejected, values);
    if (event.verdict == ApplyVerdict::kSuperseded) {
        return Decide(Rule::kDuplicate, kRejected,
                      JoinValues(values, Text(_("a later one was executed"))));
    }
    Step(Rule::kDuplicate, kPassed);
    Decide(Rule::kExecute, kPassed, values);
}

void RuleTracer::operator()(const AppliedEvent& event) {
    if (event.restored_snapshot) return TraceCause();
    if (event.skipped() || event.is_out_of_order) return ApplyInSession(event);
    Decide(Rule::kApply, kPassed,
           Variables({{"commitIndex", event.commit_index},
                      {"lastApplied", Transition(event.index - 1, event.index)}}));
}

// A request succeeded.
void RuleTracer::Answer(const RequestEvent& event) {
    if (event.read_mode == ReadMode::kReadIndex) {
        return Decide(Rule::kServeRead, kPassed,
                      Variables({{"lastApplied", event.last_applied_entry.index}}));
    }
    const Event* const cause = find_event_(event_.cause);
    if (cause == nullptr) return;
    if (event.read_mode.has_value()) {
        if (NodeEventAs<ReadJudged>(*cause) != nullptr) TraceOther(*cause);
        return;
    }
    const auto* const applied = std::get_if<AppliedEvent>(&cause->body);
    if (applied == nullptr || cause->server != event_.server) return;
    if (applied->serial != 0) return ApplyInSession(*applied);
    Decide(Rule::kAppendCommand, kPassed, Variables({{"lastApplied", applied->index}}));
}

void RuleTracer::operator()(const RequestEvent& event) {
    const char* const handler = event.read_mode.has_value() ? "read-index" : "client-sessions";
    if (event.read_mode == ReadMode::kLocal) {
        return Note(handler, _("A local read skips all of these steps, so it is not guaranteed to "
                               "be linearizable."));
    }
    switch (event.step) {
        case RequestStep::kAsked:
            return Note(handler, _("The client has sent a request. No server has handled it yet."));
        case RequestStep::kAppended:
            return DecideByRow(event.step, Variables({{"index", event.entry_id.index},
                                                      {"term", event.entry_id.term}}));
        case RequestStep::kRetried:
            if (event.read_mode.has_value() || event.is_implicit_registration) break;
            trace_.title = formatter_.In(HandlerOf(Rule::kRetry).name);
            return DecideByRow(event.step, Sentence());
        case RequestStep::kAnswered:
            if (event.status == RequestStatus::kDone) {
                Answer(event);
            } else {
                TraceCause();
            }
            break;
        case RequestStep::kRedirected:
        case RequestStep::kForwarded:
            TraceCause();
            break;
        case RequestStep::kReadServed:
        case RequestStep::kForwardLost:
        case RequestStep::kRelayLost:
        case RequestStep::kRejectedStale:
        case RequestStep::kRequestInTransit:
        case RequestStep::kReplyInTransit:
        case RequestStep::kExecutedAgain:
            break;
    }
    if (trace_.handler == nullptr) Note(handler, kNoRuleNote);
}

// ---- Events outside the protocol ----

const RuleHandler& HandlerAlteredBy(Bug bug) {
    return HandlerOf(std::ranges::find(RuleEdits(), bug, &RuleEdit::bug)->rule);
}

bool CanCause(Bug bug, const StallEvent& stall) {
    using enum StallCause;
    if (stall.cause == kLeftEarly) return bug == Bug::kLeaveAtOnce;
    if (stall.cause == kUncountedSelf) return bug == Bug::kCheckQuorumWithoutSelf;
    if (stall.cause == kNoOwnEntry) return bug == Bug::kNoopAsHeartbeat;
    if (stall.cause == kLeaderDiskFull) return bug == Bug::kContinueAfterFailedWrite;
    if (stall.cause == kDeposed) return bug == Bug::kIgnoreHeartbeats;
    if (stall.cause == kSplitVotes)
        return bug == Bug::kEqualTimeouts || bug == Bug::kRefusalRestartsTimer;
    // The other known causes are faults or settings.
    return stall.cause == kNotKnown && sim::SpecOf(bug).violates_liveness;
}

// Whether `bug` can violate `property` in a run that has had no other violation.
bool CanCause(Bug bug, Property property) {
    const BugViolations& violations = sim::SpecOf(bug).violated_properties;
    if (property == Property::kElectionSafety) return violations.election_safety;
    return property == Property::kLinearizability ? violations.linearizability
                                                  : violations.log_properties;
}

// Collects the injected bugs that have made a server deviate from Raft, from events in order.
// A bug needs code here only if `BugSpec::affected_event_kinds` cannot express when it deviates.
class BugWitness {
  public:
    explicit BugWitness(const NodeOptions& options) : options_(options) {}

    void Take(const Event& event);
    [[nodiscard]] const BugSet& acted() const { return triggered_bugs_; }

  private:
    using enum Bug;
    // What a server would forget in a crash.
    struct VolatileState {
        Term term = 0;
        Term voted_term = 0;
        // The number of its last disk write, until that is durable.
        std::uint64_t pending_write_number = 0;
    };

    void Blame(Bug bug, bool deviated = true) {
        if (deviated && injected_bugs_.Has(bug)) triggered_bugs_.Set(bug, true);
    }
    template <class Body>
    void See(const Body& /*event*/) {}
    void See(const VoteJudged& event) {
        const bool granted = event.verdict == VoteVerdict::kGranted;
        if (granted && !event.is_pre_vote) server_->voted_term = event.candidacy.term;
        const auto grants = [&](const BugSet& bugs) {
            return JudgePreVote(event.voter_state, event.candidacy, bugs) == VoteVerdict::kGranted;
        };
        // Blame a bug if the vote would be denied without it, or if it alone would grant the vote.
        for (const Bug bug : {kVoteForAll, kVoteWithoutLogCheck, kLongerLogWins}) {
            BugSet other_bugs = injected_bugs_;
            BugSet only_this_bug;
            other_bugs.Set(bug, false);
            only_this_bug.Set(bug, true);
            Blame(bug, granted && (!grants(other_bugs) || (grants(only_this_bug) && !grants({}))));
        }
    }
    void See(const VotedForSelf& event) { server_->voted_term = event.term; }
    void See(const TermChanged& event) { server_->term = event.to; }
    void See(const PersistEvent& event) {
        if (!event.is_durable) server_->pending_write_number = event.write_number;
        if (event.is_durable && server_->pending_write_number == event.write_number)
            server_->pending_write_number = 0;
    }
    void See(const LifecycleEvent& event) {
        if (event.change == LifecycleChange::kCrashed)
            Blame(kAnswerBeforeDisk, std::exchange(server_->pending_write_number, 0) != 0);
        if (event.change != LifecycleChange::kRestarted) return;
        const bool had_voted =
            server_->voted_term != 0 && server_->voted_term == event.hard_state.term;
        Blame(kForgetVote, had_voted && !event.hard_state.voted_for);
        Blame(kForgetTerm,
              event.hard_state.term == 0 && (server_->term > 0 || event.last_index > 0));
    }
    void See(const RoleChanged& event) {
        server_->term = event.term;
        Blame(kNoopAsHeartbeat, event.reason == RoleReason::kWonElection && options_.append_noop);
        Blame(kLeaveAtOnce, event.reason == RoleReason::kLeftEarly);
        for (const Bug bug : {kHalfOfVotesWins, kElectAlone, kElectionQuorum2})
            Blame(bug, event.won_without_majority());
        Blame(kCheckQuorumWithoutSelf, event.reason == RoleReason::kUncountedSelf);
    }
    void See(const TimerRestarted& event) {
        Blame(kEqualTimeouts);
        Blame(kRefusalRestartsTimer, event.reason == TimerReason::kVoteRejected);
    }
    void See(const AppendJudged& event) {
        const bool obeyed = event.verdict != AppendVerdict::kStaleTerm;
        Blame(kIgnoreHeartbeats, obeyed);
        Blame(kObeyOldLeader, obeyed && event.is_stale_term);
        Blame(kHeartbeatWithoutCheck, event.verdict == AppendVerdict::kUnchecked);
    }
    void See(const LogChanged& event) {
        Blame(kAlwaysTruncate, event.reason == LogReason::kDropped);
        Blame(kKeepAfterConflict, event.reason == LogReason::kKept);
    }
    void See(const CommitAdvanced& event) {
        Blame(kCountOldTerms, event.reason == CommitReason::kAnyTerm);
        Blame(kCommitOwnLog, event.reason == CommitReason::kOwnLog);
    }
    void See(const MessageIgnored& event) {
        Blame(kCountOldAnswers, event.reason == IgnoreReason::kNotIgnored);
    }
    void See(const ChangeJudged& event) {
        const bool needs_joint = event.kind == ChangeKind::kReplace ||
                                 (event.kind != ChangeKind::kAddLearner &&
                                  options_.membership_method == Membership::kJoint);
        Blame(kSwitchAtOnce, event.verdict == ChangeVerdict::kAccepted && needs_joint);
        Blame(kChangeBeforeCommit, event.is_before_first_commit);
        Blame(kOverlappingChanges, event.overlaps_pending_change);
    }
    void See(const ReadJudged& event) {
        Blame(kReadOwnState, event.reason == ReadReason::kOwnState);
        Blame(kReadBeforeCommit, event.reason == ReadReason::kTooEarly);
        Blame(kLeaseWithoutDriftBound, event.reason == ReadReason::kLeaderLeaseValid ||
                                           event.reason == ReadReason::kFollowerLeaseValid);
    }
    void See(const AppliedEvent& event) {
        Blame(kApplyWhenAppended, !event.restored_snapshot && event.index > event.commit_index);
        Blame(kRememberLastRequest, event.is_out_of_order);
    }
    void See(const RequestEvent& event) {
        Blame(kRetryWithoutSession, event.step == RequestStep::kRetried && !event.read_mode);
    }

    const NodeOptions& options_;
    std::map<NodeId, VolatileState> servers_{};
    VolatileState* server_ = nullptr;  // The state of the current event's server.
    BugSet injected_bugs_{};           // The bugs injected into that server.
    BugSet triggered_bugs_{};
};

void BugWitness::Take(const Event& event) {
    injected_bugs_ = event.bugs;
    server_ = &servers_[event.server.value_or(NodeId{})];
    VisitBody(event, [this](const auto& body) { this->See(body); });
    for (const Bug bug : injected_bugs_.List()) Blame(bug, ActsIn(bug, event));
}

// If `event` is a violation or a stall, returns the injected bugs that have acted before it and can
// cause it.
std::vector<Bug> SuspectsOf(const Event& event, const EventLookup& find_event,
                            const Cluster& cluster) {
    // Earlier events would have to be recomputed by a long replay.
    constexpr EventId kLookBackEvents = 20'000;
    const auto* const stall = std::get_if<StallEvent>(&event.body);
    const auto* const violation = std::get_if<ViolationEvent>(&event.body);
    if (stall == nullptr && violation == nullptr) return {};
    BugWitness witness(cluster.options().node);
    for (EventId id = event.id - std::min(event.id, kLookBackEvents); id < event.id; ++id) {
        if (const Event* const earlier = find_event(id)) witness.Take(*earlier);
    }
    std::vector<Bug> bugs = witness.acted().List();
    std::erase_if(bugs, [&](Bug bug) {
        if (violation == nullptr) return !CanCause(bug, *stall);
        // A violation may be the consequence of an earlier one.
        for (const Violation& earlier : cluster.violations()) {
            if (CanCause(bug, earlier.property)) return false;
            if (earlier.detail == violation->detail) break;
        }
        return true;
    });
    return bugs;
}

// Names the suspected bugs. The events do not show which of several is at fault, so the trace
// switches to their handler only if all of them alter the same one.
void NoteSuspects(const std::vector<Bug>& bugs, Language language, RuleTrace& trace) {
    if (bugs.empty()) return;
    const RuleHandler& handler = HandlerAlteredBy(bugs.front());
    if (std::ranges::all_of(bugs, [&](Bug bug) { return &HandlerAlteredBy(bug) == &handler; }))
        trace.handler = &handler;
    trace.note = FormatText(bugs.size() == 1
                                ? _("The injected bug {names} alters these rules, and can cause "
                                    "this.")
                                : _("Each of these injected bugs can cause this: {names}."),
                            {{"names", BugNames(bugs, ", ")}})
                     .In(language);
}

void RuleTracer::operator()(const CommandEvent& event) {
    const auto* const set_bug = event.command.As<SetBug>();
    for (const RuleEdit& edit : RuleEdits()) {
        if (set_bug != nullptr && set_bug->enabled && set_bug->bug == edit.bug) {
            return Note(HandlerOf(edit.rule).id, _("The injected bug alters these rules."));
        }
    }
    const Event* const effect = find_event_(event_.id + 1);
    if (effect != nullptr && effect->cause == event_.id) TraceOther(*effect);
}

}  // namespace

const RuleStep* RuleTrace::Find(Rule rule) const {
    const auto found = std::ranges::find(steps, rule, &RuleStep::rule);
    return found == steps.end() ? nullptr : &*found;
}

RuleTrace RulesInEffect(const RuleHandler& handler, const Cluster& cluster, Language language) {
    return {.handler = &handler,
            .title = handler.name.In(language),
            .bugs = cluster.options().node.bugs,
            .uses_pipelining =
                cluster.Knows(Knowledge::kInternals) && cluster.options().node.UsesPipelining()};
}

RuleTrace TraceRules(const Event* event, const EventLookup& find_event, const Cluster& cluster,
                     Language language) {
    RuleTrace trace{.handler = FindRuleHandler("follower")};
    if (!cluster.Knows(Knowledge::kInternals)) {
        trace.note =
            _("An imported trace does not record which rules a server applied.").In(language);
    } else if (event == nullptr) {
        if (cluster.leader().has_value()) trace.handler = FindRuleHandler("leader");
        trace.note = _("Step through the run to see which rule each server uses.").In(language);
    } else {
        const EventLookup find_past_event =
            [&, last_event_id = std::max(cluster.last_event(), event->id)](EventId id) {
                return id == 0 || id > last_event_id ? nullptr : find_event(id);
            };
        const Event traced_event = *event;  // A lookup may invalidate `event`.
        trace = RuleTracer(traced_event, find_past_event, language).Trace();
        NoteSuspects(SuspectsOf(traced_event, find_past_event, cluster), language, trace);
    }
    if (trace.deciding_rule.has_value()) return trace;
    RuleTrace rules = RulesInEffect(*trace.handler, cluster, language);
    rules.note = std::move(trace.note);
    return rules;
}

}  // namespace raft::explain
