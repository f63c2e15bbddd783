// Descriptions of election events: roles, terms, timers and votes.

#include <string>

#include "raft/explain/events/describe.h"
#include "raft/sim/types/print.h"

namespace raft::explain {

// ---- Roles, terms, leaders, timers ----

namespace {

// A candidate starts another election after timing out.
constexpr DescriptionTemplate kElectionRestarted = {
    _("{server}'s election timeout elapsed before it had won, so it started a new election "
      "for term {term}."),
    {_("If the vote is split or messages are lost, no candidate may reach a majority. Each then "
       "times out and starts a new election. Randomized timeouts make another split vote "
       "unlikely."),
     "§5.2", "§3.4"},
    Tone::kNotable};

constexpr MsgId kPreVoteStarted =
    _("{server}'s election timeout elapsed, so it became a {to} and requested pre-votes, still in "
      "term {term}.");
constexpr MsgId kPreVoteRestarted =
    _("{server} timed out without a majority of pre-votes and requested them again, still in term "
      "{term}.");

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

DescriptionTemplate RoleTemplate(const RoleChanged& event) {
    if (event.won_without_majority()) {
        return {_("{server} became leader of term {term} without a majority of the votes."),
                {_("A majority is more than half. Two halves need not share a server, so each can "
                   "elect a leader in the same term."),
                 "§5.2", "§3.4"},
                Tone::kBad};
    }
    if (event.outgoing_voter_count != 0) {
        return {_("{server} became leader of term {term}: it won {old_votes} of {old_voters} votes "
                  "in the old configuration and {votes} of {voters} in the new."),
                {_("During joint consensus, a candidate needs a majority of the old voters and a "
                   "separate majority of the new voters."),
                 "§6", "§4.3"},
                Tone::kGood};
    }
    if (event.reason != RoleReason::kElectionTimeout) return SpecOf(event.reason).Description();
    if (event.to == Role::kPreCandidate) {
        return {event.from == Role::kPreCandidate ? kPreVoteRestarted : kPreVoteStarted,
                SpecOf(RoleReason::kPreVoteWon).citation, Tone::kNotable};
    }
    const bool is_restart = event.from == Role::kCandidate && event.to == Role::kCandidate;
    return is_restart ? kElectionRestarted : SpecOf(event.reason).Description();
}

}  // namespace

EventDescription DescribeBody(const EventFormatter& formatter, const RoleChanged& event) {
    return formatter.Say(RoleTemplate(event), {{"from", formatter.RoleName(event.from)},
                                               {"to", formatter.RoleName(event.to)},
                                               {"term", event.term},
                                               {"votes", event.vote_count},
                                               {"voters", event.voter_count},
                                               {"old_votes", event.outgoing_vote_count},
                                               {"old_voters", event.outgoing_voter_count}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const TermChanged& event) {
    return formatter.Say(
        event.is_pre_vote ? kTermInferred
        : event.sender    ? kTermAdopted
                          : kTermIncremented,
        {{"from", event.from}, {"to", event.to}, {"source", formatter.Server(event.sender)}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const LeaderChanged& event) {
    const DescriptionTemplate& description = !event.leader                              ? kNoLeader
                                             : event.leader == formatter.event().server ? kLeads
                                                                                        : kFollows;
    return formatter.Say(description,
                         {{"leader", formatter.Server(event.leader)}, {"term", event.term}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const TimerRestarted& event) {
    return formatter.Say(SpecOf(event.reason).Description(),
                         {{"length", PrintDuration(event.timeout)}});
}

// ---- Votes and pre-votes: granted, rejected and counted ----

namespace {

constexpr RuleCitation kNoLogCheckBug = {
    _("Bug vote-without-log-check is injected. Without the election restriction, a server that "
      "lacks committed entries can become leader and overwrite them."),
    "§5.4.1", "§3.6.1"};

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
constexpr MsgId kPreVoteUnchecked =
    _("{server} granted {candidate} a pre-vote for term {asked} although {logs}. This is an "
      "injected bug.");

constexpr RuleCitation kGrantedByLengthBug = {
    _("Bug longer-log-wins or vote-without-log-check is injected. A correct server compares last "
      "terms first, and lengths only if those are equal. Otherwise a server that lacks committed "
      "entries can become leader and overwrite them."),
    "§5.4.1", "§3.6.1"};
constexpr MsgId kRejectedByLength =
    _("{server} rejected {candidate}'s RequestVote: {candidate}'s log was shorter (lastLogIndex "
      "{their_index} < {own_index}), despite its later last term.");
constexpr MsgId kPreVoteRejectedByLength =
    _("{server} rejected {candidate}'s PreVote: {candidate}'s log was shorter (lastLogIndex "
      "{their_index} < {own_index}), despite its later last term.");
constexpr RuleCitation kRejectedByLengthBug = {
    _("Bug longer-log-wins is injected. In Raft, the log with the later last term is more "
      "up-to-date, however short it is."),
    "§5.4.1", "§3.6.1"};

constexpr DescriptionTemplate kSecondVote = {
    _("{server} voted for {candidate} although it had already voted for {voted} in term {term}."),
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

constexpr MsgId kOwnVoteCounted = _("{server} counted its own vote in term {term}: {tally}.");

constexpr RuleCitation kCountPreVotes = {
    _("A pre-candidate needs pre-votes from a majority before it starts an election. A pre-vote "
      "never counts as a vote."),
    "", "§9.6"};

constexpr MsgId kOwnPreVoteCounted =
    _("{server} counted its own pre-vote for term {term}: {tally}.");

std::string LogsCompared(const EventFormatter& formatter, const VoteJudged& event) {
    const EntryId candidate_last_log = event.candidacy.last_log_id;
    const EntryId voter_last_log = event.voter_state.last_log_id;
    if (candidate_last_log == voter_last_log) {
        return formatter.FormatText(voter_last_log.index == 0 ? kLogsEmpty : kLogsEqual,
                                    {{"entry", formatter.Entry(voter_last_log)}});
    }
    // Show only the field that decides: the last terms, or the lengths if those are equal.
    const bool terms_differ = candidate_last_log.term != voter_last_log.term;
    return formatter.FormatText(
        candidate_last_log > voter_last_log ? kLogAhead : kLogBehind,
        {{"candidate", PrintServer(event.candidacy.candidate_id)},
         {"field", terms_differ ? "lastLogTerm" : "lastLogIndex"},
         {"theirs", terms_differ ? candidate_last_log.term : candidate_last_log.index},
         {"own", terms_differ ? voter_last_log.term : voter_last_log.index}});
}

DescriptionTemplate VoteTemplate(VoteVerdict verdict, bool is_pre_vote) {
    const auto& spec = SpecOf(verdict);
    if (!is_pre_vote) return spec.Description();
    return {spec.extras.pre_vote_text, spec.extras.pre_vote_citation, spec.tone};
}

DescriptionTemplate VoteTemplate(const VoteJudged& event) {
    DescriptionTemplate description = VoteTemplate(event.verdict, event.is_pre_vote);
    const bool granted = event.verdict == VoteVerdict::kGranted;
    const EntryId candidate_last_log = event.candidacy.last_log_id;
    const EntryId own = event.voter_state.last_log_id;
    if (granted && candidate_last_log < own) {
        description = kVoteUnchecked;
        if (candidate_last_log.index >= own.index) description.citation = kGrantedByLengthBug;
        if (event.is_pre_vote) description.text = kPreVoteUnchecked;
        return description;
    }
    if (event.verdict == VoteVerdict::kLogBehind && candidate_last_log > own) {
        return {event.is_pre_vote ? kPreVoteRejectedByLength : kRejectedByLength,
                kRejectedByLengthBug, Tone::kBad};
    }
    if (!granted || event.is_pre_vote) return description;
    const std::optional<NodeId> voted_for = event.voter_state.voted_for;
    if (voted_for.has_value() && voted_for != event.candidacy.candidate_id) return kSecondVote;
    if (voted_for.has_value()) return kVoteAgain;
    return event.overrode_stickiness ? kVoteOverridden : description;
}

DescriptionTemplate VoteTemplate(const VoteCounted& event, std::optional<NodeId> server) {
    const auto& spec = SpecOf(event.verdict);
    const bool own = server == event.voter && event.verdict == CountVerdict::kCounted;
    DescriptionTemplate description = spec.Description();
    if (!event.granted) {
        description.text =
            event.is_pre_vote ? spec.extras.pre_vote_rejection_text : spec.extras.rejection_text;
        description.tone = Tone::kPlain;
    } else if (own) {
        description.text = event.is_pre_vote ? kOwnPreVoteCounted : kOwnVoteCounted;
    } else if (event.is_pre_vote) {
        description.text = spec.extras.pre_vote_text;
    }
    if (event.is_pre_vote) description.citation = kCountPreVotes;
    return description;
}

}  // namespace

EventDescription DescribeBody(const EventFormatter& formatter, const VoteJudged& event) {
    const EntryId candidate_last_log = event.candidacy.last_log_id;
    const EntryId voter_last_log = event.voter_state.last_log_id;
    return formatter.Say(VoteTemplate(event),
                         {{"candidate", PrintServer(event.candidacy.candidate_id)},
                          {"term", event.voter_state.current_term},
                          {"asked", event.candidacy.term},
                          {"voted", formatter.Server(event.voter_state.voted_for)},
                          {"logs", LogsCompared(formatter, event)},
                          {"ago", PrintDuration(event.time_since_leader_contact)},
                          {"their_index", candidate_last_log.index},
                          {"own_index", voter_last_log.index}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const VotedForSelf& event) {
    return formatter.Say(kOwnVote, {{"term", event.term}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const VoteCounted& event) {
    MsgId text = event.is_pre_vote ? _("{count} of {needed} required pre-votes")
                                   : _("{count} of {needed} required votes");
    // One half of a joint configuration can have more votes than it needs.
    if (event.outgoing_votes_needed != 0)
        text =
            _("{old} of the old voters ({old_needed} needed) and {count} of the new ({needed} "
              "needed)");
    const std::string tally =
        formatter.FormatText(text, {{"count", event.vote_count},
                                    {"needed", event.votes_needed},
                                    {"old", event.outgoing_vote_count},
                                    {"old_needed", event.outgoing_votes_needed}});
    return formatter.Say(
        VoteTemplate(event, formatter.event().server),
        {{"voter", PrintServer(event.voter)}, {"term", event.term}, {"tally", tally}});
}

}  // namespace raft::explain
