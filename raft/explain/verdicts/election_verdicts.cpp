// The verdicts of elections: role changes, election timers, votes and their count.

#include "raft/explain/verdicts/verdicts.h"

namespace raft::explain::election_verdicts {

using enum Tone;
using enum EventImportance;
using enum RuleOutcome;

// clang-format off
constexpr RuleCitation kStartElectionRule = {
    _("If the election timeout elapses before a follower hears from a leader or grants a vote, it "
      "increments currentTerm and starts an election."), "§5.2", "§3.4"};
constexpr RuleCitation kPreVoteRule = {
    _("With pre-vote, a server increments its term only after a majority has said that it would "
      "vote for it. A server that is partitioned or has an outdated log therefore cannot disrupt "
      "the leader."), "", "§9.6"};
constexpr RuleCitation kCheckQuorumRule = {
    _("With CheckQuorum, a leader that cannot reach a majority steps down. It cannot commit "
      "anything, so its clients should try another server."), "", "§6.2"};

constexpr VerdictSpec<RoleReason> kRoleReasons[] = {
    {RoleReason::kStarted, "started", kPlain, kNormal, {},
     _("{server} started as a follower in term {term}."),
     {_("Every server starts as a follower, because its role is not part of its persistent state."),
      "§5.2", "§3.4"}},
    {RoleReason::kElectionTimeout, "election-timeout", kNotable, kHeadline,
     {Rule::kStartElection, kPassed},
     _("{server}'s election timeout elapsed, so it became a {to} and started an election for term "
       "{term}."),
     kStartElectionRule},
    {RoleReason::kManualCampaign, "manual", kNotable, kHeadline, {Rule::kStartElection, kPassed},
     _("{server} was forced to time out and became a {to} in term {term}."),
     kStartElectionRule},
    {RoleReason::kTransfer, "transfer", kNotable, kHeadline, {Rule::kOnTimeoutNow, kPassed},
     _("{server} received TimeoutNow and immediately became a {to} in term {term}."),
     {_("The target of a leadership transfer starts an election at once, without waiting for its "
        "election timeout or for pre-votes. Its log is up-to-date and it has a head start, so it "
        "will probably win."), "", "§3.10"}},
    {RoleReason::kPreVoteWon, "pre-vote-won", kNotable, kHeadline, {Rule::kWinPreVote, kPassed},
     _("{server} won a majority of pre-votes, so it became a {to} in term {term}."),
     kPreVoteRule},
    {RoleReason::kPreVoteLost, "pre-vote-lost", kNotable, kHeadline, {Rule::kWinPreVote, kRejected},
     _("{server} could no longer win a majority of pre-votes and became a {to} again, still in "
       "term {term}."),
     kPreVoteRule},
    {RoleReason::kWonElection, "won-election", kGood, kHeadline, {Rule::kWinElection, kPassed},
     _("{server} became leader of term {term}: it won {votes} of {voters} votes, a majority."),
     {_("A candidate becomes leader once a majority of the voters has voted for it. Any two "
        "majorities overlap, and a server votes only once per term, so each term has at most one "
        "leader."), "§5.2", "§3.4"}},
    {RoleReason::kHigherTerm, "higher-term", kNotable, kHeadline, {Rule::kAdoptTerm, kPassed},
     _("{server} saw the higher term {term} and stepped down from {from} to {to}."),
     {_("A server that sees a term higher than its currentTerm adopts that term and becomes a "
        "follower."), "§5.1", "§3.3"}},
    {RoleReason::kLeaderOfThisTerm, "leader-of-this-term", kPlain, kHeadline,
     {Rule::kYieldToLeader, kPassed},
     _("{server} heard from a leader and stepped down from {from} to {to} in term {term}."),
     {_("A candidate that hears from a leader whose term is at least its own accepts that leader "
        "and becomes a follower."), "§5.2", "§3.4"}},
    {RoleReason::kNoQuorum, "no-quorum", kNotable, kHeadline, {Rule::kCheckQuorum, kPassed},
     _("{server} stepped down as leader of term {term}: it had not heard from a majority for an "
       "election timeout."),
     kCheckQuorumRule},
    {RoleReason::kRemoved, "removed", kNotable, kHeadline, {Rule::kRemovedLeader, kPassed},
     _("{server} stepped down as leader of term {term}: it is not a voter in the configuration "
       "that it just committed."),
     {_("A leader that is being removed keeps leading, without counting itself toward majorities, "
        "until the new configuration is committed. From then on, the remaining servers can elect a "
        "leader on their own."), "§6", "§4.2.2"}},
    {RoleReason::kLeftEarly, "left-early", kBad, kHeadline, {Rule::kRemovedLeader, kPassed},
     _("{server} stepped down as leader of term {term} as soon as its log held a configuration in "
       "which it has no vote."),
     {_("Bug leave-at-once is injected. A correct leader waits until that configuration is "
        "committed, because until then the other servers may be unable to elect a leader."),
      "§6", "§4.2.2"}},
    {RoleReason::kUncountedSelf, "uncounted-self", kBad, kHeadline, {Rule::kCheckQuorum, kPassed},
     _("{server} stepped down as leader of term {term} although it had heard from a majority, "
       "because it did not count itself."),
     {_("A correct leader counts itself. Otherwise the cluster tolerates one failure fewer."),
      "", "§6.2"}},
    {RoleReason::kGiven, "given", kPlain, kNormal, {},
     _("{server} was set up as a {to} in term {term}."),
     kNoRule},
};

constexpr RuleCitation kTimerRule = {
    _("A server resets its election timer when it hears from the current leader, grants a vote or "
      "starts an election. Each timeout is chosen at random, so that servers rarely time out "
      "together."), "§5.2", "§3.4"};

constexpr VerdictSpec<TimerReason> kTimerReasons[] = {
    {TimerReason::kStarted, "started", kPlain, kDetail, {},
     _("{server} set its election timer to {length} at startup."),
     kTimerRule},
    {TimerReason::kLeaderHeard, "leader-heard", kPlain, kDetail, {Rule::kResetOnLeader, kPassed},
     _("{server} reset its election timer to {length} because it heard from the leader."),
     kTimerRule},
    {TimerReason::kVoteGranted, "vote-granted", kPlain, kDetail, {Rule::kResetOnVote, kPassed},
     _("{server} reset its election timer to {length} because it granted a vote."),
     kTimerRule},
    {TimerReason::kVoteRejected, "vote-refused", kBad, kNormal, {Rule::kResetOnVote, kPassed},
     _("{server} reset its election timer to {length} although it denied its vote."),
     {_("Bug refusal-restarts-timer is injected. A correct server does not reset its timer when it "
        "denies a vote; otherwise a candidate that cannot win could keep the others from ever "
        "starting an election."), "§5.2", "§3.4"}},
    {TimerReason::kElection, "election", kPlain, kDetail, {Rule::kRandomTimeout, kPassed},
     _("{server} reset its election timer to {length} because it started an election."),
     kTimerRule},
    {TimerReason::kLastTerm, "last-term", kPlain, kDetail, {},
     _("{server} reset its election timer to {length} without starting an election: its term had "
       "reached the maximum."),
     kNoRule},
    {TimerReason::kSteppedDown, "stepped-down", kPlain, kDetail, {},
     _("{server} set its election timer to {length} because it stepped down as leader."),
     kTimerRule},
    {TimerReason::kFixed, "fixed", kPlain, kDetail, {},
     _("{server}'s election timeout was set to {length} by a command."),
     kNoRule},
    {TimerReason::kPreVote, "pre-vote", kPlain, kDetail, {},
     _("{server} reset its election timer to {length} because it requested pre-votes."),
     kPreVoteRule},
};

constexpr RuleCitation kPreVoteRequestRule = {
    _("A pre-vote asks whether a server would vote for the sender in the next term. The receiver "
      "does not adopt that term, and its reply is not binding. The term and log checks are those "
      "of a real vote, and by default a server that has a current leader denies it."), "", "§9.6"};
constexpr RuleCitation kOneVoteRule = {
    _("A server grants at most one vote per term, to the first eligible candidate that asks, and "
      "persists that vote in votedFor."), "§5.2", "§3.4"};
constexpr RuleCitation kElectionRestriction = {
    _("Election restriction: a server denies its vote to a candidate whose log is less up-to-date "
      "than its own. The log with the later last term is more up-to-date; if the last terms are "
      "equal, the longer log is."), "§5.4.1", "§3.6.1"};
constexpr RuleCitation kStickinessRule = {
    _("A server that has recently heard from a leader neither grants its vote nor updates its "
      "term. Otherwise a removed or partitioned server could depose a healthy leader."),
    "§6", "§4.2.3"};
constexpr RuleCitation kLeaderStickinessRule = {
    _("With CheckQuorum, a leader neither grants its vote nor updates its term when it receives a "
      "RequestVote. Otherwise a removed or partitioned server could depose it."), "§6", "§4.2.3"};
constexpr RuleCitation kRestartStickinessRule = {
    _("With CheckQuorum, a leader's lease relies on followers not voting for an election timeout "
      "after they reply to it. A restarted server cannot remember its last reply, so it withholds "
      "its vote for that long."), "§8", "§6.4.1"};

constexpr VerdictSpec<VoteVerdict> kVoteVerdicts[] = {
    {VoteVerdict::kGranted, "granted", kGood, kNormal, {Rule::kGrantVote, kPassed},
     _("{server} voted for {candidate} in term {term}: its votedFor was null, and {logs}."),
     {_("A server grants its vote if it has not voted for another candidate in this term and the "
        "candidate's log is at least as up-to-date as its own. Logs are compared by last term "
        "first, then by length."), "§5.2, §5.4.1", "§3.4, §3.6.1"},
     {.pre_vote_text = _("{server} granted {candidate} a pre-vote for term {asked}: {logs}."),
      .pre_vote_citation = kPreVoteRequestRule}},
    {VoteVerdict::kStaleTerm, "term", kNotable, kNormal, {Rule::kVoteTerm, kRejected},
     _("{server} rejected {candidate}'s RequestVote: the request's term {asked} was lower than its "
       "currentTerm {term}."),
     {_("A server rejects a request with a stale term. Its reply carries currentTerm, so that the "
        "sender can catch up."), "§5.1", "§3.3"},
     {.pre_vote_text = _("{server} rejected {candidate}'s PreVote: the request's term {asked} was "
                         "lower than its currentTerm {term}."),
      .pre_vote_citation = kPreVoteRequestRule,
      .why_not_text = _("{a} would deny its vote: its currentTerm is {term}, but {b}'s request is "
                        "for term {asked}.")}},
    {VoteVerdict::kAlreadyVoted, "vote", kNotable, kNormal, {Rule::kVotedFor, kRejected},
     _("{server} rejected {candidate}'s RequestVote: it had already voted for {voted} in term "
       "{term}."),
     kOneVoteRule,
     {.pre_vote_text = _("{server} rejected {candidate}'s PreVote: it had already voted for "
                         "{voted} in term {term}."),
      .pre_vote_citation = kPreVoteRequestRule,
      .why_not_text = _("{a} would deny its vote: it has already voted for {vote} in term "
                        "{term}.")}},
    {VoteVerdict::kLogBehind, "log", kNotable, kNormal, {Rule::kUpToDate, kRejected},
     _("{server} rejected {candidate}'s RequestVote: {logs}."),
     kElectionRestriction,
     {.pre_vote_text = _("{server} rejected {candidate}'s PreVote: {logs}."),
      .pre_vote_citation = kPreVoteRequestRule,
      .why_not_text = _("{a} would deny its vote: its log ends at {own}, but {b}'s ends at "
                        "{theirs}.")}},
    {VoteVerdict::kLeaderHeard, "lease", kNotable, kNormal, {Rule::kStickiness, kRejected},
     _("{server} ignored {candidate}'s RequestVote: it heard from a leader {ago} ago, within the "
       "minimum election timeout."),
     kStickinessRule,
     {.pre_vote_text = _("{server} rejected {candidate}'s PreVote: it heard from a leader {ago} "
                         "ago, within the minimum election timeout."),
      .pre_vote_citation = kPreVoteRequestRule,
      .why_not_text = _("{a} would deny its vote: it heard from a leader {ago} ago, within the "
                        "minimum election timeout of {least}.")}},
    {VoteVerdict::kLeads, "leads", kNotable, kNormal, {Rule::kStickiness, kRejected},
     _("{server} ignored {candidate}'s RequestVote: it was itself the leader of term {term}."),
     kLeaderStickinessRule,
     {.pre_vote_text = _("{server} rejected {candidate}'s PreVote: it was itself the leader of "
                         "term {term}."),
      .pre_vote_citation = kPreVoteRequestRule,
      .why_not_text = _("{a} would deny its vote: it is the leader.")}},
    {VoteVerdict::kRestarted, "restart", kNotable, kNormal, {Rule::kStickiness, kRejected},
     _("{server} ignored {candidate}'s RequestVote: it restarted {ago} ago, and a leader's lease "
       "might still depend on it."),
     kRestartStickinessRule,
     {.pre_vote_text = _("{server} rejected {candidate}'s PreVote: it restarted {ago} ago, and a "
                         "leader's lease might still depend on it."),
      .pre_vote_citation = kRestartStickinessRule,
      .why_not_text = _("{a} would deny its vote: it restarted {ago} ago, within the minimum "
                        "election timeout of {least}.")}},
};

constexpr RuleCitation kMajority = {
    _("A candidate needs votes from a majority of the voters in the same term. Each voter counts "
      "once."), "§5.2", "§3.4"};

constexpr VerdictSpec<CountVerdict> kCountVerdicts[] = {
    {CountVerdict::kCounted, "counted", kGood, kNormal, {Rule::kWinElection, kWaiting},
     _("{server} received {voter}'s vote in term {term}: {tally}."),
     kMajority,
     {.pre_vote_text = _("{server} received {voter}'s pre-vote for term {term}: {tally}."),
      .rejection_text = _("{server} was denied {voter}'s vote in term {term}: still {tally}."),
      .pre_vote_rejection_text = _("{server} was denied {voter}'s pre-vote for term {term}: still "
                                   "{tally}.")}},
    {CountVerdict::kRepeated, "repeated", kPlain, kDetail, {Rule::kWinElection, kWaiting},
     _("{server} did not count {voter}'s vote, because {voter} had already replied: still "
       "{tally}."),
     kMajority,
     {.pre_vote_text = _("{server} did not count {voter}'s pre-vote, because {voter} had already "
                         "replied: still {tally}."),
      .rejection_text = _("{server} ignored {voter}'s rejection, because {voter} had already "
                          "replied: still {tally}."),
      .pre_vote_rejection_text = _("{server} ignored {voter}'s rejection of a pre-vote, "
                                   "because {voter} had already replied: still {tally}.")}},
    {CountVerdict::kNotAVoter, "not-a-voter", kPlain, kDetail, {Rule::kWinElection, kWaiting},
     _("{server} did not count {voter}'s vote: {voter} was not a voter in its configuration."),
     kMajority,
     {.pre_vote_text = _("{server} did not count {voter}'s pre-vote: {voter} was not a voter in "
                         "its configuration."),
      .rejection_text = _("{server} ignored {voter}'s rejection: {voter} was not a voter in its "
                          "configuration."),
      .pre_vote_rejection_text = _("{server} ignored {voter}'s rejection of its PreVote: {voter} "
                                   "was not a voter in its configuration.")}},
    {CountVerdict::kNotCandidate, "not-a-candidate", kPlain, kDetail,
     {Rule::kWinElection, kNoEffect},
     _("{server} ignored {voter}'s vote in term {term}: it was no longer a candidate."),
     kMajority,
     {.pre_vote_text = _("{server} ignored {voter}'s pre-vote for term {term}: it was no longer a "
                         "pre-candidate."),
      .rejection_text = _("{server} ignored {voter}'s rejection in term {term}: it was no longer a "
                          "candidate."),
      .pre_vote_rejection_text = _("{server} ignored {voter}'s rejection of its PreVote for term "
                                   "{term}: it was no longer a pre-candidate.")}},
};
// clang-format on

}  // namespace raft::explain::election_verdicts

namespace raft::sim {

explain::VerdictTable<RoleReason> TableOf(EnumTag<RoleReason>) {
    return CompleteTable<explain::election_verdicts::kRoleReasons>();
}
explain::VerdictTable<TimerReason> TableOf(EnumTag<TimerReason>) {
    return CompleteTable<explain::election_verdicts::kTimerReasons>();
}
explain::VerdictTable<VoteVerdict> TableOf(EnumTag<VoteVerdict>) {
    return CompleteTable<explain::election_verdicts::kVoteVerdicts>();
}
explain::VerdictTable<CountVerdict> TableOf(EnumTag<CountVerdict>) {
    return CompleteTable<explain::election_verdicts::kCountVerdicts>();
}

}  // namespace raft::sim
