// Descriptions of election events: roles, terms, timers and votes.

#include <string>

#include "raft/sim/cluster/options.h"
#include "raft/sim/events/describe.h"
#include "raft/sim/script/script.h"

namespace raft::sim {

// ---- Roles, terms, leaders, timers ----

namespace {

constexpr RuleCitation kStandForElection = {
    _("A server that hears from no leader for a whole election "
      "timeout takes it that there is none: "
      "it raises its term and stands for election."),
    "§5.2", "§3.4"};

constexpr RuleCitation kPreVoteRule = {
    _("With pre-votes a server first asks whether it could win an election, and raises its term "
      "only if a majority says yes: so a server that was cut off, or whose log lies behind, "
      "disturbs nobody."),
    "", "§9.6"};

// NOLINTNEXTLINE(readability-function-size): a table.
DescriptionTemplate TemplateFor(RoleReason reason) {
    switch (reason) {
        case RoleReason::kStarted:
            return {_("{server} started in term {term}, as a follower."),
                    {_("Every server starts as a follower, whatever it was before: its role is not "
                       "kept on disk."),
                     "§5.2", "§3.4"},
                    Tone::kPlain};
        case RoleReason::kElectionTimeout:
            return {_("{server} heard from no leader for an election timeout and became a {to} in "
                      "term {term}."),
                    kStandForElection, Tone::kNotable};
        case RoleReason::kManualCampaign:
            return {_("{server} was told to time out and became a {to} in term {term}."),
                    kStandForElection, Tone::kNotable};
        case RoleReason::kTransfer:
            return {_("{server} was asked by its leader to take over: it became a {to} in term "
                      "{term} at once."),
                    {_("The target of a leadership transfer stands for election without waiting "
                       "for its timer, "
                       "and without pre-votes; its log is up to date and its timer is ahead of all "
                       "others, so it "
                       "very likely wins."),
                     "", "§3.10"},
                    Tone::kNotable};
        case RoleReason::kPreVoteWon:
            return {_("A majority would vote for {server}, so it became a {to} in term {term}."),
                    kPreVoteRule, Tone::kNotable};
        case RoleReason::kPreVoteLost:
            return {_("No majority would vote for {server} now, so it went back from {from} to "
                      "{to}; its term "
                      "stayed {term}."),
                    kPreVoteRule, Tone::kNotable};
        case RoleReason::kWonElection:
            return {_("{server} won the election of term {term} and became its leader."),
                    {_("The candidate that a majority of the voters votes for is the leader. Any "
                       "two majorities "
                       "share a server, and it votes once in a term, so a term has one leader at "
                       "most."),
                     "§5.2", "§3.4"},
                    Tone::kGood};
        case RoleReason::kHigherTerm:
            return {_("{server} met the higher term {term} and went from {from} to {to}."),
                    {_("Whoever meets a term higher than its own is out of date: it adopts that "
                       "term and becomes "
                       "a follower."),
                     "§5.1", "§3.3"},
                    Tone::kNotable};
        case RoleReason::kLeaderOfThisTerm:
            return {
                _("{server} heard from the leader of term {term} and went from {from} to {to}."),
                {_("A candidate that hears from a leader of its own term, or a later one, accepts "
                   "it and "
                   "becomes a follower."),
                 "§5.2", "§3.4"},
                Tone::kPlain};
        case RoleReason::kNoQuorum:
            return {_("{server} had heard from no majority of the voters for an election timeout, "
                      "so it gave up "
                      "leading term {term} and became a {to}."),
                    {_("With CheckQuorum a leader that cannot reach a majority steps down: it can "
                       "commit nothing, "
                       "and its clients had better ask somebody else."),
                     "", "§6.2"},
                    Tone::kNotable};
        case RoleReason::kQuorumTimeout:
            return {_("{server} had heard from no majority of the voters for its quorum timeout, "
                      "so it gave up leading term {term} and became a {to}."),
                    TemplateFor(RoleReason::kNoQuorum).source, Tone::kNotable};
        case RoleReason::kRemoved:
            return {
                _("{server} did not vote in the configuration that was now committed, so it gave "
                  "up leading "
                  "term {term} and became a {to}."),
                {_("A leader that is removed goes on until the new configuration is committed, "
                   "without "
                   "counting itself; from then on the others can surely elect one of their own."),
                 "§6", "§4.2.2"},
                Tone::kNotable};
        case RoleReason::kLeftEarly:
            return {_("{server} did not vote in the latest configuration of its log, so it gave up "
                      "leading term "
                      "{term} at once and became a {to}."),
                    {_("Bug leave-at-once is injected: until that configuration is committed, the "
                       "others may not "
                       "be able to elect one of their own."),
                     "§6", "§4.2.2"},
                    Tone::kBad};
        case RoleReason::kGiven:
            return {_("{server} was put into term {term} by hand, as a {to}."), kNoRule,
                    Tone::kPlain};
    }
    RAFT_CHECK(false);
}

// A candidate starts another election after timing out.
constexpr DescriptionTemplate kStoodAgain = {
    _("{server} had not won in time, so it stood again as a {to}, in term {term}."),
    {_("When votes are split, or lost, no candidate gets a majority; each times out and begins a "
       "new election. Random timeouts make it unlikely that votes are split again."),
     "§5.2", "§3.4"},
    Tone::kNotable};

constexpr DescriptionTemplate kAsksFirst = {
    _("{server} heard from no leader for an election timeout and became "
      "a {to}: still in term {term}, it asked who would vote for it."),
    kPreVoteRule, Tone::kNotable};
constexpr DescriptionTemplate kAskedAgain = {
    _("{server} had not learned in time whether a majority would vote "
      "for it, so it asked again, as a {to} in term {term}."),
    kPreVoteRule, Tone::kNotable};

constexpr DescriptionTemplate kTermMet = {
    _("{server} went from term {from} to term {to}, which it met in a message of {source}."),
    {_("Terms are a clock of logic: whoever meets a higher one adopts it at once, and has not "
       "voted in it yet."),
     "§5.1", "§3.3"},
    Tone::kPlain};

constexpr DescriptionTemplate kTermBegun = {
    _("{server} went from term {from} to term {to} to stand for election."),
    {_("Every election begins a new term."), "§5.1", "§3.3"},
    Tone::kPlain};

constexpr RuleCitation kWhoLeads = {
    _("A server learns who leads from the leader's own messages, and can send clients there."),
    "§8", "§6.2"};
constexpr DescriptionTemplate kLeads = {_("{server} led term {term} from here on."), kWhoLeads,
                                        Tone::kGood};
constexpr DescriptionTemplate kFollows = {
    _("{server} took {leader} for the leader of term {term}."), kWhoLeads, Tone::kPlain};
constexpr DescriptionTemplate kNoLeader = {_("{server} knew of no leader in term {term}."),
                                           kWhoLeads, Tone::kPlain};

constexpr RuleCitation kTimerRule = {
    _("The election timer starts over on hearing from the leader, on "
      "granting a vote, and on standing for election; each time with a "
      "new random length, so that servers seldom time out together."),
    "§5.2", "§3.4"};

DescriptionTemplate TemplateFor(TimerReason reason) {
    switch (reason) {
        case TimerReason::kStarted:
            return {_("{server} set its election timer to {length}, because it started."),
                    kTimerRule, Tone::kPlain};
        case TimerReason::kLeaderHeard:
            return {
                _("{server} set its election timer to {length}, because it heard from the leader."),
                kTimerRule, Tone::kPlain};
        case TimerReason::kRunsOn:
            return {_("{server} heard from the leader; its election timer ran on, and would find "
                      "the leader missing in {length}."),
                    {RowOf(OptionName::kElectionTimer).sentence},
                    Tone::kPlain};
        case TimerReason::kLeaderGone:
            return {_("{server} set its election timer to {length}, because its leader had closed "
                      "the connection."),
                    {RowOf(OptionName::kSuspectAfter).sentence},
                    Tone::kPlain};
        case TimerReason::kVoteGranted:
            return {_("{server} set its election timer to {length}, because it granted a vote."),
                    kTimerRule, Tone::kPlain};
        case TimerReason::kVoteRejected:
            return {
                _("{server} set its election timer to {length}, though it had refused its vote."),
                {_("Bug refusal-restarts-timer is injected: who refuses goes on waiting, or one "
                   "that cannot "
                   "win keeps "
                   "all others from standing."),
                 "§5.2", "§3.4"},
                Tone::kBad};
        case TimerReason::kElection:
            return {
                _("{server} set its election timer to {length}, because it stood for election."),
                kTimerRule, Tone::kPlain};
        case TimerReason::kLastTerm:
            return {_("{server} set its election timer to {length}, and did not stand: there was "
                      "no higher term."),
                    kNoRule, Tone::kPlain};
        case TimerReason::kSteppedDown:
            return {_("{server} set its election timer to {length}, because it led no more."),
                    kTimerRule, Tone::kPlain};
        case TimerReason::kFixed:
            return {_("The length of {server}'s election timer was set to {length} by hand."),
                    kNoRule, Tone::kPlain};
        case TimerReason::kPreVote:
            return {
                _("{server} set its election timer to {length}, because it asked for pre-votes."),
                kPreVoteRule, Tone::kPlain};
    }
    RAFT_CHECK(false);
}

DescriptionTemplate RoleWording(const RoleChanged& event) {
    if (event.reason != RoleReason::kElectionTimeout) return TemplateFor(event.reason);
    if (event.to == Role::kPreCandidate) {
        return event.from == Role::kPreCandidate ? kAskedAgain : kAsksFirst;
    }
    const bool again = event.from == Role::kCandidate && event.to == Role::kCandidate;
    return again ? kStoodAgain : TemplateFor(event.reason);
}

}  // namespace

EventDescription DescribeBody(const EventFormatter& formatter, const RoleChanged& event) {
    return formatter.Say(RoleWording(event), {{"from", formatter.RoleName(event.from)},
                                              {"to", formatter.RoleName(event.to)},
                                              {"term", event.term}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const TermChanged& event) {
    return formatter.Say(
        event.source ? kTermMet : kTermBegun,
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

constexpr RuleCitation kOneVote = {
    _("A server votes for one candidate in a term at most, first come, "
      "first served, and keeps its vote on disk."),
    "§5.2", "§3.4"};

constexpr RuleCitation kUpToDate = {
    _("A voter refuses a candidate whose log is less up-to-date than its "
      "own: the later last term wins, then the longer log."),
    "§5.4.1", "§3.6.1"};

constexpr RuleCitation kHearsLeader = {
    _("While a server hears its leader it takes part in no other election, and keeps its term: "
      "else a server that was removed or cut off could depose a leader that the others can reach."),
    "§6", "§4.2.3"};

constexpr RuleCitation kKeepsLeading = {
    _("A leader that still hears a majority takes part in no other election, and keeps its term: "
      "else a server that was removed or cut off could depose it."),
    "§6", "§4.2.3"};

constexpr RuleCitation kForgotPromise = {
    _("With CheckQuorum a leader counts on it that whoever answered it votes for nobody else for "
      "an "
      "election timeout. A restart forgets such an answer, so whoever restarts refuses for that "
      "long."),
    "§8", "§6.4.1"};

constexpr RuleCitation kPreVoteAsks = {
    _("A pre-vote asks who would vote in the next term. It changes nothing and promises nothing; "
      "it is judged by term and log like a vote, and refused while a leader is heard."),
    "", "§9.6"};

constexpr RuleCitation kRuleBroken = {_("Bug vote-without-log-check is injected: without the look "
                                        "at the candidate's log, a server that lacks "
                                        "committed entries can win, and they are lost."),
                                      "§5.4.1", "§3.6.1"};

constexpr RuleCitation kTrustsToTheEnd = {
    _("With trust own-timer a server believes in its leader until its own timer has run out; in "
      "the paper only for the minimum election timeout."),
    "§6", "§4.2.3"};

constexpr RuleCitation kAsksForBoth = {
    _("With vote both a candidate needs a last term as late and a log as long as the voter's; in "
      "the paper the later last term is enough."),
    "§5.4.1", "§3.6.1"};

DescriptionTemplate TemplateFor(VoteVerdict verdict) {
    switch (verdict) {
        case VoteVerdict::kGranted:
            return {_("{server} granted its vote of term {term} to {candidate}: {logs}."),
                    {_("A vote is granted to the first candidate of the term whose log is at least "
                       "as up-to-date "
                       "as the voter's own: the later last term wins, then the longer log."),
                     "§5.2, §5.4.1", "§3.4, §3.6.1"},
                    Tone::kGood};
        case VoteVerdict::kStaleTerm:
            return {
                _("{server} refused its vote to {candidate}: {candidate} asked for one of term "
                  "{asked}, but "
                  "{server} was in term {term} already."),
                {_("A request of an earlier term is refused; the answer carries the voter's term."),
                 "§5.1", "§3.3"},
                Tone::kNotable};
        case VoteVerdict::kAlreadyVoted:
            return {_("{server} refused its vote to {candidate}: it had voted for {voted} in term "
                      "{term} "
                      "already."),
                    kOneVote, Tone::kNotable};
        case VoteVerdict::kLogBehind:
            return {_("{server} refused its vote to {candidate}: {logs}, which was {why}."),
                    kUpToDate, Tone::kNotable};
        case VoteVerdict::kLeaderHeard:
            return {_("{server} refused its vote to {candidate}: it heard its leader {ago} ago, "
                      "less than the "
                      "minimum election timeout."),
                    kHearsLeader, Tone::kNotable};
        case VoteVerdict::kLogShorter:
            return {_("{server} refused its vote to {candidate}, whose log was shorter: {logs}."),
                    kAsksForBoth, Tone::kNotable};
        case VoteVerdict::kLeaderNamed:
            return {_("{server} refused its vote to {candidate}: it still believed in its leader, "
                      "last heard {ago} ago."),
                    kTrustsToTheEnd, Tone::kNotable};
        case VoteVerdict::kLeads:
            return {_("{server} refused its vote to {candidate}: it led term {term} itself."),
                    kKeepsLeading, Tone::kNotable};
        case VoteVerdict::kRestarted:
            return {_("{server} refused its vote to {candidate}: it had restarted {ago} ago, and "
                      "may have "
                      "promised "
                      "a leader before that to vote for nobody now."),
                    kForgotPromise, Tone::kNotable};
    }
    RAFT_CHECK(false);
}

DescriptionTemplate PreVoteWordingOf(VoteVerdict verdict) {
    switch (verdict) {
        case VoteVerdict::kGranted:
            return {_("{server} would vote for {candidate} in term {asked}: {logs}."), kPreVoteAsks,
                    Tone::kGood};
        case VoteVerdict::kStaleTerm:
            return {_("{server} would not vote for {candidate}: {candidate} asked about term "
                      "{asked}, but "
                      "{server} was in term {term} already."),
                    kPreVoteAsks, Tone::kNotable};
        case VoteVerdict::kAlreadyVoted:
            return {_("{server} would not vote for {candidate}: it had voted for {voted} in term "
                      "{term} already."),
                    kPreVoteAsks, Tone::kNotable};
        case VoteVerdict::kLogBehind:
            return {_("{server} would not vote for {candidate}: {logs}, which was {why}."),
                    kPreVoteAsks, Tone::kNotable};
        case VoteVerdict::kLeaderHeard:
            return {_("{server} would not vote for {candidate}: it heard its leader {ago} ago, "
                      "less than the "
                      "minimum election timeout."),
                    kPreVoteAsks, Tone::kNotable};
        case VoteVerdict::kLogShorter:
            return {_("{server} would not vote for {candidate}, whose log was shorter: {logs}."),
                    kAsksForBoth, Tone::kNotable};
        case VoteVerdict::kLeaderNamed:
            return {_("{server} would not vote for {candidate}: it still believed in its leader, "
                      "last heard {ago} ago."),
                    kTrustsToTheEnd, Tone::kNotable};
        case VoteVerdict::kLeads:
            return {_("{server} would not vote for {candidate}: it led term {term} itself."),
                    kPreVoteAsks, Tone::kNotable};
        case VoteVerdict::kRestarted:
            return {_("{server} would not vote for {candidate}: it had restarted {ago} ago, and "
                      "may have promised "
                      "a leader before that to vote for nobody now."),
                    kForgotPromise, Tone::kNotable};
    }
    RAFT_CHECK(false);
}

constexpr DescriptionTemplate kVoteOverridden = {
    _("{server} granted its vote of term {term} to {candidate}, though it heard a leader: that "
      "leader had asked for this election itself, and {logs}."),
    {_("A candidate that was told to stand by its leader says so; such an election disturbs "
       "nobody."),
     "", "§3.10"},
    Tone::kGood};

constexpr DescriptionTemplate kVoteUnchecked = {
    _("{server} granted its vote of term {term} to {candidate} "
      "without a look at the logs: {logs}, which was {why}."),
    kRuleBroken, Tone::kBad};
constexpr MsgId kVoteUncheckedPre =
    _("{server} would vote for {candidate} in term {asked} without a look at the logs: {logs}, "
      "which was {why}.");

constexpr DescriptionTemplate kVoteByLength = {
    _("{server} granted its vote of term {term} to {candidate}, whose log was no shorter: {logs}, "
      "which was {why}."),
    {_("Bug longer-log-wins or vote-without-log-check is injected: the later last term wins, and "
       "length decides only "
       "between equals. Else a server that lacks committed entries can win, and they are lost."),
     "§5.4.1", "§3.6.1"},
    Tone::kBad};
constexpr MsgId kVoteByLengthPre =
    _("{server} would vote for {candidate} in term {asked}, whose log was no shorter: {logs}, "
      "which was {why}.");
constexpr DescriptionTemplate kRefusedByLength = {
    _("{server} refused its vote to {candidate}, whose log was shorter: {logs}."),
    {_("Bug longer-log-wins is injected: the later last term wins, however short the log is."),
     "§5.4.1", "§3.6.1"},
    Tone::kBad};
constexpr MsgId kRefusedByLengthPre =
    _("{server} would not vote for {candidate}, whose log was shorter: {logs}.");

constexpr DescriptionTemplate kSecondVote = {
    _("{server} granted its vote of term {term} to {candidate}, though it had voted for {voted} in "
      "that term."),
    {_("Bug vote-for-all is injected: a server that votes twice in a term can make two leaders of "
       "it."),
     "§5.2", "§3.4"},
    Tone::kBad};

constexpr DescriptionTemplate kVoteAgain = {
    _("{server} granted its vote of term {term} to {candidate} again: it had voted for {candidate} "
      "already, and its first answer may have been lost."),
    {_("The same candidate may ask again, and gets the same answer: it is still one vote."), "§5.2",
     "§3.4"},
    Tone::kPlain};

// How the two logs compare.
constexpr MsgId kLogsDiffer = _("{candidate}'s log {theirs}, its own {own}");
constexpr MsgId kLogsAlike = _("both logs ended at {entry}");
constexpr MsgId kLogsEmpty = _("both logs were empty");
constexpr MsgId kLaterTerm = _("of a later term");
constexpr MsgId kLonger = _("longer in the same term");

constexpr DescriptionTemplate kOwnVote = {
    _("{server} voted for itself in term {term}."),
    {_("A candidate votes for itself. Like any vote, its own counts only once it is on disk."),
     "§5.2", "§3.4"},
    Tone::kPlain};

constexpr RuleCitation kMajority = {
    _("A candidate needs the votes of more than half of the voters, in "
      "one term; each voter counts once."),
    "§5.2", "§3.4"};

// Wording for a reply that grants a vote.
DescriptionTemplate VoteCountedAs(CountVerdict verdict) {
    switch (verdict) {
        case CountVerdict::kCounted:
            return {_("{server} counted the vote of {voter} in term {term}: {votes} of the "
                      "{needed} that it "
                      "needed{old}."),
                    kMajority, Tone::kGood};
        case CountVerdict::kRepeated:
            return {_("{server} did not count the vote of {voter} a second time: it had {votes} of "
                      "{needed}{old}."),
                    kMajority, Tone::kPlain};
        case CountVerdict::kNotAVoter:
            return {_("{server} did not count the vote of {voter}, which was no voter of its "
                      "configuration."),
                    kMajority, Tone::kPlain};
        case CountVerdict::kNotCandidate:
            return {_("{server} had no use for the vote of {voter} in term {term}: it was no "
                      "candidate any more."),
                    kMajority, Tone::kPlain};
    }
    RAFT_CHECK(false);
}

// Wording for a reply that rejects a vote request.
DescriptionTemplate RefusalCountedAs(CountVerdict verdict) {
    switch (verdict) {
        case CountVerdict::kCounted:
            return {_("{server} was refused the vote of {voter} in term {term}: it had {votes} of "
                      "the {needed} "
                      "that it needed{old}."),
                    kMajority, Tone::kPlain};
        case CountVerdict::kRepeated:
            return {_("{server} heard once more from {voter}, which had answered already: it had "
                      "{votes} of "
                      "{needed}{old}."),
                    kMajority, Tone::kPlain};
        case CountVerdict::kNotAVoter:
            return {_("{server} did not count the refusal of {voter}, which was no voter of its "
                      "configuration."),
                    kMajority, Tone::kPlain};
        case CountVerdict::kNotCandidate:
            return {_("{server} took no notice of {voter}'s refusal in term {term}: it was no "
                      "candidate any "
                      "more."),
                    kMajority, Tone::kPlain};
    }
    RAFT_CHECK(false);
}

constexpr DescriptionTemplate kOwnVoteCounted = {
    _("{server} counted its own vote in term {term}, now that it "
      "was on disk: {votes} of the {needed} that it needed{old}."),
    kMajority, Tone::kGood};

constexpr MsgId kOldVoters = _(", and {votes} of {needed} of the old voters");

constexpr RuleCitation kCountPreVotes = {
    _("A pre-candidate needs a majority that would vote for it "
      "before it stands; a pre-vote is never counted as a vote."),
    "", "§9.6"};

// Wording for a reply that grants a pre-vote.
DescriptionTemplate PreVoteCountedAs(CountVerdict verdict) {
    switch (verdict) {
        case CountVerdict::kCounted:
            return {_("{server} learned that {voter} would vote for it in term {term}: {votes} of "
                      "the {needed} "
                      "that it needed{old}."),
                    kCountPreVotes, Tone::kGood};
        case CountVerdict::kRepeated:
            return {
                _("{server} did not count the pre-vote of {voter} a second time: it had {votes} of "
                  "{needed}{old}."),
                kCountPreVotes, Tone::kPlain};
        case CountVerdict::kNotAVoter:
            return {_("{server} did not count the pre-vote of {voter}, which was no voter of its "
                      "configuration."),
                    kCountPreVotes, Tone::kPlain};
        case CountVerdict::kNotCandidate:
            return {_("{server} had no use for the pre-vote of {voter} for term {term}: it asked "
                      "no more."),
                    kCountPreVotes, Tone::kPlain};
    }
    RAFT_CHECK(false);
}

// Wording for a reply that rejects a pre-vote request.
DescriptionTemplate PreRefusalCountedAs(CountVerdict verdict) {
    switch (verdict) {
        case CountVerdict::kCounted:
            return {_("{server} learned that {voter} would not vote for it in term {term}: it had "
                      "{votes} of the "
                      "{needed} that it needed{old}."),
                    kCountPreVotes, Tone::kPlain};
        case CountVerdict::kRepeated:
            return {_("{server} heard once more about its pre-vote from {voter}, which had "
                      "answered already: it "
                      "had {votes} of {needed}{old}."),
                    kCountPreVotes, Tone::kPlain};
        case CountVerdict::kNotAVoter:
            return {_("{server} did not count that {voter} would not vote for it: {voter} was no "
                      "voter of its "
                      "configuration."),
                    kCountPreVotes, Tone::kPlain};
        case CountVerdict::kNotCandidate:
            return {_("{server} took no notice that {voter} would not vote for it in term {term}: "
                      "it asked no "
                      "more."),
                    kCountPreVotes, Tone::kPlain};
    }
    RAFT_CHECK(false);
}

constexpr MsgId kOwnPreVoteCounted = _(
    "{server} would vote for itself in term {term}: {votes} of the {needed} that it needed{old}.");

std::string LogsCompared(const EventFormatter& formatter, const VoteJudged& event) {
    const EntryId theirs = event.candidacy.last_log;
    const EntryId own = event.ballot.last_log;
    const bool empty = own.index == 0;
    return formatter.FormatText(theirs != own ? kLogsDiffer
                                : empty       ? kLogsEmpty
                                              : kLogsAlike,
                                {{"candidate", PrintServer(event.candidacy.candidate_id)},
                                 {"theirs", formatter.LogEnd(theirs)},
                                 {"own", formatter.LogEnd(own)},
                                 {"entry", formatter.Entry(own)}});
}

DescriptionTemplate VoteWording(const VoteJudged& event) {
    DescriptionTemplate wording =
        event.pre ? PreVoteWordingOf(event.verdict) : TemplateFor(event.verdict);
    const bool granted = event.verdict == VoteVerdict::kGranted;
    const EntryId theirs = event.candidacy.last_log;
    const EntryId own = event.ballot.last_log;
    if (granted && theirs < own) {
        const bool shorter = theirs.index < own.index;
        wording = shorter ? kVoteUnchecked : kVoteByLength;
        if (event.pre) wording.text = shorter ? kVoteUncheckedPre : kVoteByLengthPre;
        return wording;
    }
    if (event.verdict == VoteVerdict::kLogBehind && theirs > own) {
        wording = kRefusedByLength;
        if (event.pre) wording.text = kRefusedByLengthPre;
        return wording;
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
        DescriptionTemplate wording =
            event.granted ? PreVoteCountedAs(event.verdict) : PreRefusalCountedAs(event.verdict);
        if (own) wording.text = kOwnPreVoteCounted;
        return wording;
    }
    return own             ? kOwnVoteCounted
           : event.granted ? VoteCountedAs(event.verdict)
                           : RefusalCountedAs(event.verdict);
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
                          {"why", formatter.In(own.term > theirs.term ? kLaterTerm : kLonger)}});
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
