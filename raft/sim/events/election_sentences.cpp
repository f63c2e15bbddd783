// Descriptions of election events: roles, terms, timers and votes.

#include <string>

#include "raft/sim/cluster/options.h"
#include "raft/sim/events/describe.h"
#include "raft/sim/script/script.h"

namespace raft::sim {

// ---- Roles, terms, leaders, timers ----

namespace {

constexpr RuleCitation kStartElectionRule = {
    _("If the election timeout elapses before a follower hears from a leader or grants a vote, it "
      "increments currentTerm and starts an election."),
    "§5.2", "§3.4"};

constexpr RuleCitation kPreVoteRule = {
    _("With pre-vote, a server increments its term only after a majority has said that it would "
      "vote for it. A server that is partitioned or has an outdated log therefore cannot disrupt "
      "the leader."),
    "", "§9.6"};

// NOLINTNEXTLINE(readability-function-size): a table.
DescriptionTemplate TemplateFor(RoleReason reason) {
    switch (reason) {
        case RoleReason::kStarted:
            return {_("{server} started as a follower in term {term}."),
                    {_("Every server starts as a follower, because its role is not part of its "
                       "persistent state."),
                     "§5.2", "§3.4"},
                    Tone::kPlain};
        case RoleReason::kElectionTimeout:
            return {_("{server}'s election timeout elapsed, so it became a {to} and started an "
                      "election for term {term}."),
                    kStartElectionRule, Tone::kNotable};
        case RoleReason::kManualCampaign:
            return {_("{server} was forced to time out and became a {to} in term {term}."),
                    kStartElectionRule, Tone::kNotable};
        case RoleReason::kTransfer:
            return {_("{server} received TimeoutNow and immediately became a {to} in term {term}."),
                    {_("The target of a leadership transfer starts an election at once, without "
                       "waiting for its election timeout or for pre-votes. Its log is up-to-date "
                       "and it has a head start, so it will probably win."),
                     "", "§3.10"},
                    Tone::kNotable};
        case RoleReason::kPreVoteWon:
            return {_("{server} won a majority of pre-votes, so it became a {to} in term {term}."),
                    kPreVoteRule, Tone::kNotable};
        case RoleReason::kPreVoteLost:
            return {_("{server} could no longer win a majority of pre-votes and became a {to} "
                      "again, still in term {term}."),
                    kPreVoteRule, Tone::kNotable};
        case RoleReason::kWonElection:
            return {_("{server} became leader of term {term}: it won {votes} of {voters} votes, a "
                      "majority."),
                    {_("A candidate becomes leader once a majority of the voters has voted for it. "
                       "Any two majorities overlap, and a server votes only once per term, so each "
                       "term has at most one leader."),
                     "§5.2", "§3.4"},
                    Tone::kGood};
        case RoleReason::kHigherTerm:
            return {_("{server} saw the higher term {term} and stepped down from {from} to {to}."),
                    {_("A server that sees a term higher than its currentTerm adopts that term and "
                       "becomes a follower."),
                     "§5.1", "§3.3"},
                    Tone::kNotable};
        case RoleReason::kLeaderOfThisTerm:
            return {_("{server} heard from a leader and stepped down from {from} to {to} in term "
                      "{term}."),
                    {_("A candidate that hears from a leader whose term is at least its own "
                       "accepts that leader and becomes a follower."),
                     "§5.2", "§3.4"},
                    Tone::kPlain};
        case RoleReason::kNoQuorum:
            return {_("{server} stepped down as leader of term {term}: it had not heard from a "
                      "majority for an election timeout."),
                    {_("With CheckQuorum, a leader that cannot reach a majority steps down. It "
                       "cannot commit anything, so its clients should try another server."),
                     "", "§6.2"},
                    Tone::kNotable};
        case RoleReason::kQuorumTimeout:
            return {_("{server} stepped down as leader of term {term}: it had not heard from a "
                      "majority for its quorum timeout."),
                    TemplateFor(RoleReason::kNoQuorum).source, Tone::kNotable};
        case RoleReason::kRemoved:
            return {_("{server} stepped down as leader of term {term}: it is not a voter in the "
                      "configuration that it just committed."),
                    {_("A leader that is being removed keeps leading, without counting itself "
                       "toward majorities, until the new configuration is committed. From then on, "
                       "the remaining servers can elect a leader on their own."),
                     "§6", "§4.2.2"},
                    Tone::kNotable};
        case RoleReason::kLeftEarly:
            return {_("{server} stepped down as leader of term {term} as soon as its log held a "
                      "configuration in which it has no vote (bug leave-at-once)."),
                    {_("Bug leave-at-once is injected. A correct leader waits until that "
                       "configuration is committed, because until then the other servers may be "
                       "unable to elect a leader."),
                     "§6", "§4.2.2"},
                    Tone::kBad};
        case RoleReason::kGiven:
            return {_("{server} was set up as a {to} in term {term}."), kNoRule, Tone::kPlain};
    }
    RAFT_CHECK(false);
}

// A candidate starts another election after timing out.
constexpr DescriptionTemplate kElectionRestarted = {
    _("{server}'s election timeout elapsed before it had a majority, so it started a new election "
      "for term {term}."),
    {_("If the vote is split or messages are lost, no candidate may reach a majority. Each then "
       "times out and starts a new election. Randomized timeouts make another split vote "
       "unlikely."),
     "§5.2", "§3.4"},
    Tone::kNotable};

constexpr DescriptionTemplate kPreVoteStarted = {
    _("{server}'s election timeout elapsed, so it became a {to} and requested pre-votes, still in "
      "term {term}."),
    kPreVoteRule, Tone::kNotable};
constexpr DescriptionTemplate kPreVoteRestarted = {
    _("{server} timed out without a majority of pre-votes "
      "and requested them again, still in term {term}."),
    kPreVoteRule, Tone::kNotable};

constexpr DescriptionTemplate kTermAdopted = {
    _("{server} saw term {to} in a message from {source} and updated its currentTerm from {from} "
      "to {to}."),
    {_("Terms act as a logical clock. A server that sees a higher term adopts it immediately and "
       "resets votedFor."),
     "§5.1", "§3.3"},
    Tone::kPlain};

constexpr DescriptionTemplate kTermInferred = {
    _("{source}'s PreVote showed that {source} had reached term {to}, so {server} updated its "
      "currentTerm from {from} to {to}."),
    {_("A PreVote carries the sender's currentTerm plus one. If that currentTerm exceeds the "
       "leader's, the leader is stale. Without CheckQuorum it might never step down, so Raftarium "
       "lets the leader and its followers adopt the sender's currentTerm."),
     "§5.1", "§3.3"},
    Tone::kPlain};

constexpr DescriptionTemplate kTermIncremented = {
    _("{server} incremented its currentTerm from {from} to {to} to start an election."),
    {_("Every election starts a new term."), "§5.1", "§3.3"},
    Tone::kPlain};

constexpr RuleCitation kKnownLeaderRule = {
    _("A server learns who the leader is from the leader's RPCs, so that it can redirect clients."),
    "§8", "§6.2"};
constexpr DescriptionTemplate kLeads = {_("{server} began to act as the leader of term {term}."),
                                        kKnownLeaderRule, Tone::kGood};
constexpr DescriptionTemplate kFollows = {
    _("{server} recognized {leader} as the leader of term {term}."), kKnownLeaderRule,
    Tone::kPlain};
constexpr DescriptionTemplate kNoLeader = {_("{server} had no known leader in term {term}."),
                                           kKnownLeaderRule, Tone::kPlain};

constexpr RuleCitation kTimerRule = {
    _("A server resets its election timer when it hears from the current leader, grants a vote or "
      "starts an election. Each timeout is chosen at random, so that servers rarely time out "
      "together."),
    "§5.2", "§3.4"};

DescriptionTemplate TemplateFor(TimerReason reason) {
    switch (reason) {
        case TimerReason::kStarted:
            return {_("{server} set its election timer to {length} at startup."), kTimerRule,
                    Tone::kPlain};
        case TimerReason::kLeaderHeard:
            return {_("{server} reset its election timer to {length} because it heard from the "
                      "leader."),
                    kTimerRule, Tone::kPlain};
        case TimerReason::kRunsOn:
            return {_("{server} heard from the leader but did not reset its election timer, which "
                      "would expire in {length}."),
                    {RowOf(OptionName::kElectionTimer).sentence},
                    Tone::kPlain};
        case TimerReason::kLeaderGone:
            return {_("{server} reset its election timer to {length} because the leader closed its "
                      "connection."),
                    {RowOf(OptionName::kSuspectAfter).sentence},
                    Tone::kPlain};
        case TimerReason::kVoteGranted:
            return {_("{server} reset its election timer to {length} because it granted a vote."),
                    kTimerRule, Tone::kPlain};
        case TimerReason::kVoteRejected:
            return {_("{server} reset its election timer to {length} although it denied its vote "
                      "(bug refusal-restarts-timer)."),
                    {_("Bug refusal-restarts-timer is injected. A correct server does not reset "
                       "its timer when it denies a vote; otherwise a candidate that cannot win "
                       "could keep the others from ever starting an election."),
                     "§5.2", "§3.4"},
                    Tone::kBad};
        case TimerReason::kElection:
            return {
                _("{server} reset its election timer to {length} because it started an election."),
                kTimerRule, Tone::kPlain};
        case TimerReason::kLastTerm:
            return {_("{server} reset its election timer to {length} without starting an election: "
                      "its term had reached the maximum."),
                    kNoRule, Tone::kPlain};
        case TimerReason::kSteppedDown:
            return {
                _("{server} set its election timer to {length} because it stepped down as leader."),
                kTimerRule, Tone::kPlain};
        case TimerReason::kFixed:
            return {_("{server}'s election timeout was set to {length} by a command."), kNoRule,
                    Tone::kPlain};
        case TimerReason::kHigherTerm:
            return {
                _("{server} reset its election timer to {length} because it saw a higher term."),
                {RowOf(OptionName::kTermResetsTimer).sentence},
                Tone::kPlain};
        case TimerReason::kUnapplied:
            return {_("{server} reset its election timer to {length} without starting an election: "
                      "it had not yet applied a committed configuration."),
                    {RowOf(OptionName::kConfigWhenApplied).sentence},
                    Tone::kNotable};
        case TimerReason::kPreVote:
            return {
                _("{server} reset its election timer to {length} because it requested pre-votes."),
                kPreVoteRule, Tone::kPlain};
    }
    RAFT_CHECK(false);
}

DescriptionTemplate RoleWording(const RoleChanged& event) {
    if (event.voters_outgoing != 0) {
        return {_("{server} became leader of term {term}: it won {old_votes} of {old_voters} votes "
                  "in the old configuration and {votes} of {voters} in the new."),
                {_("During joint consensus, a candidate needs a majority of the old voters and a "
                   "separate majority of the new voters."),
                 "§6", "§4.3"},
                Tone::kGood};
    }
    if (event.reason != RoleReason::kElectionTimeout) return TemplateFor(event.reason);
    if (event.to == Role::kPreCandidate) {
        return event.from == Role::kPreCandidate ? kPreVoteRestarted : kPreVoteStarted;
    }
    const bool again = event.from == Role::kCandidate && event.to == Role::kCandidate;
    return again ? kElectionRestarted : TemplateFor(event.reason);
}

}  // namespace

EventDescription DescribeBody(const EventFormatter& formatter, const RoleChanged& event) {
    return formatter.Say(RoleWording(event), {{"from", formatter.RoleName(event.from)},
                                              {"to", formatter.RoleName(event.to)},
                                              {"term", event.term},
                                              {"votes", event.votes},
                                              {"voters", event.voters},
                                              {"old_votes", event.votes_outgoing},
                                              {"old_voters", event.voters_outgoing}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const TermChanged& event) {
    return formatter.Say(
        event.pre      ? kTermInferred
        : event.source ? kTermAdopted
                       : kTermIncremented,
        {{"from", event.from}, {"to", event.to}, {"source", formatter.Server(event.source)}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const LeaderChanged& event) {
    const DescriptionTemplate& wording = !event.leader                              ? kNoLeader
                                         : event.leader == formatter.event().server ? kLeads
                                                                                    : kFollows;
    return formatter.Say(wording,
                         {{"leader", formatter.Server(event.leader)}, {"term", event.term}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const TimerRestarted& event) {
    return formatter.Say(TemplateFor(event.reason), {{"length", PrintDuration(event.length)}});
}

// ---- Votes and pre-votes: granted, rejected and counted ----

namespace {

constexpr RuleCitation kOneVoteRule = {
    _("A server grants at most one vote per term, to the first eligible candidate that asks, and "
      "persists that vote in votedFor."),
    "§5.2", "§3.4"};

constexpr RuleCitation kElectionRestriction = {
    _("Election restriction: a server denies its vote to a candidate whose log is less up-to-date "
      "than its own. The log with the later last term is more up-to-date; if the last terms are "
      "equal, the longer log is."),
    "§5.4.1", "§3.6.1"};

constexpr RuleCitation kStickinessRule = {
    _("A server that has recently heard from a leader neither grants its vote nor updates its "
      "term. Otherwise a removed or partitioned server could depose a healthy leader."),
    "§6", "§4.2.3"};

constexpr RuleCitation kLeaderStickinessRule = {
    _("With CheckQuorum, a leader neither grants its vote nor updates its term when it receives a "
      "RequestVote. Otherwise a removed or partitioned server could depose it."),
    "§6", "§4.2.3"};

constexpr RuleCitation kRestartStickinessRule = {
    _("With CheckQuorum, a leader's lease relies on followers not voting for an election timeout "
      "after they reply to it. A restarted server cannot remember its last reply, so it withholds "
      "its vote for that long."),
    "§8", "§6.4.1"};

constexpr RuleCitation kPreVoteRequestRule = {
    _("A pre-vote asks whether a server would vote for the sender in the next term. The receiver "
      "does not adopt that term, and its reply is not binding. The term and log checks are those "
      "of a real vote, and by default "
      "a server that has a current leader denies it."),
    "", "§9.6"};

constexpr RuleCitation kNoLogCheckBug = {
    _("Bug vote-without-log-check is injected. Without the election restriction, a server that "
      "lacks committed entries can become leader and overwrite them."),
    "§5.4.1", "§3.6.1"};

constexpr RuleCitation kTrustOwnTimerRule = {
    _("With \"trust own-timer\", a server withholds its vote until its own election timer expires. "
      "In the paper, it does so only for the minimum election timeout."),
    "§6", "§4.2.3"};

constexpr RuleCitation kVoteBothRule = {
    _("With \"vote both\", a candidate's last term and log length must both be at least the "
      "voter's. In the paper, a later last term is enough."),
    "§5.4.1", "§3.6.1"};

DescriptionTemplate TemplateFor(VoteVerdict verdict) {
    switch (verdict) {
        case VoteVerdict::kGranted:
            return {_("{server} voted for {candidate} in term {term}: its votedFor was null, and "
                      "{logs}."),
                    {_("A server grants its vote if it has not voted for another candidate in this "
                       "term and the candidate's log is at least as up-to-date as its own. Logs "
                       "are compared by last term first, then by length."),
                     "§5.2, §5.4.1", "§3.4, §3.6.1"},
                    Tone::kGood};
        case VoteVerdict::kStaleTerm:
            return {_("{server} rejected {candidate}'s RequestVote: the request's term {asked} was "
                      "lower than its currentTerm {term}."),
                    {_("A server rejects a request with a stale term. Its reply carries "
                       "currentTerm, so that the sender can catch up."),
                     "§5.1", "§3.3"},
                    Tone::kNotable};
        case VoteVerdict::kAlreadyVoted:
            return {_("{server} rejected {candidate}'s RequestVote: it had already voted for "
                      "{voted} in term {term}."),
                    kOneVoteRule, Tone::kNotable};
        case VoteVerdict::kLogBehind:
            return {_("{server} rejected {candidate}'s RequestVote: {logs}."), kElectionRestriction,
                    Tone::kNotable};
        case VoteVerdict::kLeaderHeard:
            return {_("{server} ignored {candidate}'s RequestVote: it heard from a leader {ago} "
                      "ago, within the minimum election timeout."),
                    kStickinessRule, Tone::kNotable};
        case VoteVerdict::kLogShorter:
            return {_("{server} rejected {candidate}'s RequestVote: {candidate}'s log was shorter "
                      "(lastLogIndex {their_index} < {own_index}), despite its later last term."),
                    kVoteBothRule, Tone::kNotable};
        case VoteVerdict::kLeaderNamed:
            return {_("{server} ignored {candidate}'s RequestVote: it heard from a leader {ago} "
                      "ago, and its election timer had not expired."),
                    kTrustOwnTimerRule, Tone::kNotable};
        case VoteVerdict::kLeads:
            return {_("{server} ignored {candidate}'s RequestVote: it was itself the leader of "
                      "term {term}."),
                    kLeaderStickinessRule, Tone::kNotable};
        case VoteVerdict::kRestarted:
            return {_("{server} ignored {candidate}'s RequestVote: it restarted {ago} ago, and a "
                      "leader's lease might still depend on it."),
                    kRestartStickinessRule, Tone::kNotable};
    }
    RAFT_CHECK(false);
}

DescriptionTemplate PreVoteWordingOf(VoteVerdict verdict) {
    switch (verdict) {
        case VoteVerdict::kGranted:
            return {_("{server} granted {candidate} a pre-vote for term {asked}: {logs}."),
                    kPreVoteRequestRule, Tone::kGood};
        case VoteVerdict::kStaleTerm:
            return {_("{server} rejected {candidate}'s PreVote: the request's term {asked} was "
                      "lower than its currentTerm {term}."),
                    kPreVoteRequestRule, Tone::kNotable};
        case VoteVerdict::kAlreadyVoted:
            return {_("{server} rejected {candidate}'s PreVote: it had already voted for {voted} "
                      "in term {term}."),
                    kPreVoteRequestRule, Tone::kNotable};
        case VoteVerdict::kLogBehind:
            return {_("{server} rejected {candidate}'s PreVote: {logs}."), kPreVoteRequestRule,
                    Tone::kNotable};
        case VoteVerdict::kLeaderHeard:
            return {_("{server} rejected {candidate}'s PreVote: it heard from a leader {ago} ago, "
                      "within the minimum election timeout."),
                    kPreVoteRequestRule, Tone::kNotable};
        case VoteVerdict::kLogShorter:
            return {_("{server} rejected {candidate}'s PreVote: {candidate}'s log was shorter "
                      "(lastLogIndex {their_index} < {own_index}), despite its later last term."),
                    kVoteBothRule, Tone::kNotable};
        case VoteVerdict::kLeaderNamed:
            return {_("{server} rejected {candidate}'s PreVote: it heard from a leader {ago} ago, "
                      "and its election timer had not expired."),
                    kTrustOwnTimerRule, Tone::kNotable};
        case VoteVerdict::kLeads:
            return {_("{server} rejected {candidate}'s PreVote: it was itself the leader of term "
                      "{term}."),
                    kPreVoteRequestRule, Tone::kNotable};
        case VoteVerdict::kRestarted:
            return {_("{server} rejected {candidate}'s PreVote: it restarted {ago} ago, and a "
                      "leader's lease might still depend on it."),
                    kRestartStickinessRule, Tone::kNotable};
    }
    RAFT_CHECK(false);
}

constexpr DescriptionTemplate kVoteOverridden = {
    _("{server} voted for {candidate} in term {term} despite a recent heartbeat: this was a "
      "leadership transfer, and {logs}."),
    {_("During a leadership transfer, RequestVote carries a flag that lets servers vote even "
       "though they have a current leader."),
     "", "§3.10, §4.2.3"},
    Tone::kGood};

constexpr DescriptionTemplate kVoteUnchecked = {
    _("{server} voted for {candidate} in term {term} although {logs}. This is an injected bug."),
    kNoLogCheckBug, Tone::kBad};
constexpr MsgId kVoteUncheckedPre =
    _("{server} granted {candidate} a pre-vote for term {asked} although {logs}. This is an "
      "injected bug.");

constexpr RuleCitation kGrantedByLengthBug = {
    _("Bug longer-log-wins or vote-without-log-check is injected. A correct server compares last "
      "terms first, and lengths only if those are equal. Otherwise a server that lacks committed "
      "entries can become leader and overwrite them."),
    "§5.4.1", "§3.6.1"};
constexpr RuleCitation kRejectedByLengthBug = {
    _("Bug longer-log-wins is injected. In Raft, the log with the later last term is more "
      "up-to-date, however short it is."),
    "§5.4.1", "§3.6.1"};

constexpr DescriptionTemplate kSecondVote = {
    _("{server} voted for {candidate} although it had already voted for {voted} in term {term} "
      "(bug vote-for-all)."),
    {_("Bug vote-for-all is injected. If servers vote more than once per term, two leaders can be "
       "elected in the same term."),
     "§5.2", "§3.4"},
    Tone::kBad};

constexpr DescriptionTemplate kVoteAgain = {
    _("{server} repeated its vote for {candidate} in term {term}: its votedFor was already "
      "{candidate}."),
    {_("A server may grant its vote again to the candidate that it has already voted for. It still "
       "counts as one vote."),
     "§5.2", "§3.4"},
    Tone::kPlain};

// How the two logs compare.
constexpr MsgId kLogAhead = _("{candidate}'s log was more up-to-date ({field} {theirs} > {own})");
constexpr MsgId kLogsEqual = _("both logs ended at {entry}");
constexpr MsgId kLogsEmpty = _("both logs were empty");
constexpr MsgId kLogBehind = _("{candidate}'s log was less up-to-date ({field} {theirs} < {own})");

constexpr DescriptionTemplate kOwnVote = {_("{server} voted for itself in term {term}."),
                                          {_("A candidate votes for itself. Like any other vote, "
                                             "this one counts only once it is on disk."),
                                           "§5.2", "§3.4"},
                                          Tone::kPlain};

constexpr RuleCitation kMajority = {_("A candidate needs votes from a majority of the voters in "
                                      "the same term. Each voter counts once."),
                                    "§5.2", "§3.4"};

// Wording for a reply that grants a vote.
DescriptionTemplate VoteCountedAs(CountVerdict verdict) {
    switch (verdict) {
        case CountVerdict::kCounted:
            return {_("{server} received {voter}'s vote in term {term}: {votes} of {needed} "
                      "required votes{old}."),
                    kMajority, Tone::kGood};
        case CountVerdict::kRepeated:
            return {_("{server} did not count {voter}'s vote, because {voter} had already replied: "
                      "still {votes} of {needed} required votes{old}."),
                    kMajority, Tone::kPlain};
        case CountVerdict::kEmptyLog:
            return {_("{server} set {voter}'s vote aside, because {voter}'s log was empty: still "
                      "{votes} of {needed} required votes{old}."),
                    {RowOf(OptionName::kIgnoreEmptyVotes).sentence},
                    Tone::kNotable};
        case CountVerdict::kNotAVoter:
            return {_("{server} did not count {voter}'s vote: {voter} was not a voter in its "
                      "configuration."),
                    kMajority, Tone::kPlain};
        case CountVerdict::kNotCandidate:
            return {
                _("{server} ignored {voter}'s vote in term {term}: it was no longer a candidate."),
                kMajority, Tone::kPlain};
    }
    RAFT_CHECK(false);
}

// Wording for a reply that rejects a vote request.
DescriptionTemplate RejectionCountedAs(CountVerdict verdict) {
    switch (verdict) {
        case CountVerdict::kEmptyLog:  // Only for a granted vote.
        case CountVerdict::kCounted:
            return {_("{server} was denied {voter}'s vote in term {term}: still {votes} of "
                      "{needed} required votes{old}."),
                    kMajority, Tone::kPlain};
        case CountVerdict::kRepeated:
            return {_("{server} ignored {voter}'s rejection, because {voter} had already replied: "
                      "still {votes} of {needed} required votes{old}."),
                    kMajority, Tone::kPlain};
        case CountVerdict::kNotAVoter:
            return {_("{server} ignored {voter}'s rejection: {voter} was not a voter in its "
                      "configuration."),
                    kMajority, Tone::kPlain};
        case CountVerdict::kNotCandidate:
            return {_("{server} ignored {voter}'s rejection in term {term}: it was no longer a "
                      "candidate."),
                    kMajority, Tone::kPlain};
    }
    RAFT_CHECK(false);
}

constexpr DescriptionTemplate kOwnVoteCounted = {
    _("{server} counted its own vote in term {term} after its disk write: {votes} of {needed} "
      "required votes{old}."),
    kMajority, Tone::kGood};

constexpr MsgId kOldVoters = _(" in the new configuration, {votes} of {needed} in the old");

constexpr RuleCitation kCountPreVotes = {
    _("A pre-candidate needs pre-votes from a majority before it starts an election. A pre-vote "
      "never counts as a vote."),
    "", "§9.6"};

// Wording for a reply that grants a pre-vote.
DescriptionTemplate PreVoteCountedAs(CountVerdict verdict) {
    switch (verdict) {
        case CountVerdict::kEmptyLog:  // Only for a granted vote.
        case CountVerdict::kCounted:
            return {_("{server} received {voter}'s pre-vote for term {term}: {votes} of {needed} "
                      "required pre-votes{old}."),
                    kCountPreVotes, Tone::kGood};
        case CountVerdict::kRepeated:
            return {_("{server} did not count {voter}'s pre-vote, because {voter} had already "
                      "replied: still {votes} of {needed} required pre-votes{old}."),
                    kCountPreVotes, Tone::kPlain};
        case CountVerdict::kNotAVoter:
            return {_("{server} did not count {voter}'s pre-vote: {voter} was not a voter in its "
                      "configuration."),
                    kCountPreVotes, Tone::kPlain};
        case CountVerdict::kNotCandidate:
            return {_("{server} ignored {voter}'s pre-vote for term {term}: it was no longer a "
                      "pre-candidate."),
                    kCountPreVotes, Tone::kPlain};
    }
    RAFT_CHECK(false);
}

// Wording for a reply that rejects a pre-vote request.
DescriptionTemplate PreVoteRejectionCountedAs(CountVerdict verdict) {
    switch (verdict) {
        case CountVerdict::kEmptyLog:  // Only for a granted vote.
        case CountVerdict::kCounted:
            return {_("{server} was denied {voter}'s pre-vote for term {term}: still {votes} of "
                      "{needed} required pre-votes{old}."),
                    kCountPreVotes, Tone::kPlain};
        case CountVerdict::kRepeated:
            return {_("{server} ignored {voter}'s rejection, because {voter} had already replied: "
                      "still {votes} of {needed} required pre-votes{old}."),
                    kCountPreVotes, Tone::kPlain};
        case CountVerdict::kNotAVoter:
            return {_("{server} ignored {voter}'s rejection of its PreVote: {voter} was not a "
                      "voter in its configuration."),
                    kCountPreVotes, Tone::kPlain};
        case CountVerdict::kNotCandidate:
            return {_("{server} ignored {voter}'s rejection of its PreVote for term {term}: it was "
                      "no longer a pre-candidate."),
                    kCountPreVotes, Tone::kPlain};
    }
    RAFT_CHECK(false);
}

constexpr MsgId kOwnPreVoteCounted =
    _("{server} counted its own pre-vote for term {term}: {votes} of {needed} required "
      "pre-votes{old}.");

std::string LogsCompared(const EventFormatter& formatter, const VoteJudged& event) {
    const EntryId theirs = event.candidacy.last_log;
    const EntryId own = event.ballot.last_log;
    if (theirs == own) {
        return formatter.FormatText(own.index == 0 ? kLogsEmpty : kLogsEqual,
                                    {{"entry", formatter.Entry(own)}});
    }
    // Show only the field that decides: the last terms, or the lengths if those are equal.
    const bool by_term = theirs.term != own.term;
    return formatter.FormatText(theirs > own ? kLogAhead : kLogBehind,
                                {{"candidate", PrintServer(event.candidacy.candidate_id)},
                                 {"field", by_term ? "lastLogTerm" : "lastLogIndex"},
                                 {"theirs", by_term ? theirs.term : theirs.index},
                                 {"own", by_term ? own.term : own.index}});
}

DescriptionTemplate VoteWording(const VoteJudged& event) {
    DescriptionTemplate wording =
        event.pre ? PreVoteWordingOf(event.verdict) : TemplateFor(event.verdict);
    const bool granted = event.verdict == VoteVerdict::kGranted;
    const EntryId theirs = event.candidacy.last_log;
    const EntryId own = event.ballot.last_log;
    if (granted && theirs < own) {
        wording = kVoteUnchecked;
        if (theirs.index >= own.index) wording.source = kGrantedByLengthBug;
        if (event.pre) wording.text = kVoteUncheckedPre;
        return wording;
    }
    if (event.verdict == VoteVerdict::kLogBehind && theirs > own) {
        wording = event.pre ? PreVoteWordingOf(VoteVerdict::kLogShorter)
                            : TemplateFor(VoteVerdict::kLogShorter);
        return {wording.text, kRejectedByLengthBug, Tone::kBad};
    }
    if (!granted || event.pre) return wording;
    const std::optional<NodeId> voted_for = event.ballot.voted_for;
    if (voted_for.has_value() && voted_for != event.candidacy.candidate_id) return kSecondVote;
    if (voted_for.has_value()) return kVoteAgain;
    return event.overridden ? kVoteOverridden : wording;
}

DescriptionTemplate VoteWording(const VoteCounted& event, std::optional<NodeId> server) {
    const bool own =
        server == event.voter && event.verdict == CountVerdict::kCounted && event.granted;
    if (event.pre) {
        DescriptionTemplate wording = event.granted ? PreVoteCountedAs(event.verdict)
                                                    : PreVoteRejectionCountedAs(event.verdict);
        if (own) wording.text = kOwnPreVoteCounted;
        return wording;
    }
    return own             ? kOwnVoteCounted
           : event.granted ? VoteCountedAs(event.verdict)
                           : RejectionCountedAs(event.verdict);
}

}  // namespace

EventDescription DescribeBody(const EventFormatter& formatter, const VoteJudged& event) {
    const EntryId theirs = event.candidacy.last_log;
    const EntryId own = event.ballot.last_log;
    return formatter.Say(VoteWording(event),
                         {{"candidate", PrintServer(event.candidacy.candidate_id)},
                          {"term", event.ballot.current_term},
                          {"asked", event.candidacy.term},
                          {"voted", formatter.Server(event.ballot.voted_for)},
                          {"logs", LogsCompared(formatter, event)},
                          {"ago", PrintDuration(event.ago)},
                          {"their_index", theirs.index},
                          {"own_index", own.index}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const VotedForSelf& event) {
    return formatter.Say(kOwnVote, {{"term", event.term}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const VoteCounted& event) {
    const std::string old =
        event.needed_outgoing == 0
            ? ""
            : formatter.FormatText(
                  kOldVoters, {{"votes", event.votes_outgoing}, {"needed", event.needed_outgoing}});
    return formatter.Say(VoteWording(event, formatter.event().server),
                         {{"voter", PrintServer(event.voter)},
                          {"term", event.term},
                          {"votes", event.votes},
                          {"needed", event.needed},
                          {"old", old}});
}

}  // namespace raft::sim
