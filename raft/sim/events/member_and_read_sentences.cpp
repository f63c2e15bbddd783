// Descriptions of membership changes, leadership transfers, read-only queries and leases.

#include <string>

#include "raft/sim/events/describe.h"
#include "raft/sim/script/script.h"

namespace raft::sim {

// ---- Membership changes, catch-up and leadership transfer ----

namespace {

// ---- Changes ----

// Describes the requested change.
MsgId WordsOf(ChangeKind kind) {
    switch (kind) {
        case ChangeKind::kAdd:
            return _("to add {whom}");
        case ChangeKind::kAddLearner:
            return _("to add {whom} as a learner");
        case ChangeKind::kAddNow:
            return _("to add {whom} as a voter at once");
        case ChangeKind::kPromote:
            return _("to make {whom} a voter");
        case ChangeKind::kDemote:
            return _("to make {whom} a learner");
        case ChangeKind::kRemove:
            return _("to remove {whom}");
        case ChangeKind::kReplace:
            return _("to change the set of voters");
    }
    RAFT_CHECK(false);
}

constexpr RuleCitation kOneAtATime = {
    _("Only one change at a time: majorities of two configurations in "
      "a row share a server, of three in a row they need not."),
    "§6", "§4.1"};
constexpr RuleCitation kLeaderChanges = {
    _("A change of the members is an entry of the log like any "
      "other, so only a leader can make it."),
    "§6", "§4.1"};
constexpr RuleCitation kTransferStops = {
    _("A leader that hands over takes nothing new into its log, so that the target can catch up."),
    "", "§3.10"};

constexpr DescriptionTemplate kTooEarly = {
    _("{server} began {change}{first}, though no entry of its own term was committed."),
    {_("Bug change-before-commit is injected: a change of an earlier leader that is not committed "
       "can "
       "come back, and the two can have disjoint majorities."),
     "", "§4.1"},
    Tone::kBad};

DescriptionTemplate TemplateFor(ChangeVerdict verdict) {
    switch (verdict) {
        case ChangeVerdict::kAccepted:
            return {_("{server} began {change}{first}."),
                    {_("Voters change through a configuration of the old and the new ones "
                       "together, or one server "
                       "at a time; in both, no two majorities can decide apart from each other."),
                     "§6", "§4.1, §4.3"},
                    Tone::kNotable};
        case ChangeVerdict::kNotLeader:
            return {_("{server} refused {change}: it did not lead."), kLeaderChanges,
                    Tone::kNotable};
        case ChangeVerdict::kTransferring:
            return {_("{server} refused {change}: it was handing over its leadership."),
                    kTransferStops, Tone::kNotable};
        case ChangeVerdict::kInProgress:
            return {_("{server} refused {change}: another change was not complete."), kOneAtATime,
                    Tone::kNotable};
        case ChangeVerdict::kNoOwnCommit:
            return {_("{server} refused {change}: it had committed no entry of its own term yet."),
                    {_("A new leader first commits an entry of its own term (the correction of "
                       "2015): else a "
                       "change of an earlier leader, not committed, could come back and meet this "
                       "one in "
                       "majorities that share no server."),
                     "", "§4.1"},
                    Tone::kNotable};
        case ChangeVerdict::kAlreadyVoter:
            return {_("{server} refused {change}: {whom} voted already."), kNoRule, Tone::kNotable};
        case ChangeVerdict::kAlreadyLearner:
            return {_("{server} refused {change}: {whom} was a learner already."), kNoRule,
                    Tone::kNotable};
        case ChangeVerdict::kNotAMember:
            return {_("{server} refused {change}: {whom} was no member."), kNoRule, Tone::kNotable};
        case ChangeVerdict::kNotALearner:
            return {_("{server} refused {change}: {whom} was no learner."), kNoRule,
                    Tone::kNotable};
        case ChangeVerdict::kLastVoter:
            return {_("{server} refused {change}: nobody would be left to vote."), kNoRule,
                    Tone::kNotable};
        case ChangeVerdict::kSameVoters:
            return {_("{server} refused {change}: it would have stayed the same."), kNoRule,
                    Tone::kNotable};
    }
    RAFT_CHECK(false);
}

constexpr MsgId kCatchesUpFirst = _("; whoever is new catches up first, as a learner");

// ---- Catching up ----

constexpr RuleCitation kRounds = {
    _("A new server gets the log in rounds before it votes; each round brings what came while the "
      "one before was sent. It votes once a round was shorter than an election timeout: else "
      "commits would have to wait for it."),
    "§6", "§4.2.1"};

DescriptionTemplate TemplateFor(CatchUpReason reason) {
    switch (reason) {
        case CatchUpReason::kRoundBegun:
            return {_("{server} began round {round} of bringing {whom} up to date, up to index "
                      "{target}{lasted}."),
                    kRounds, Tone::kPlain};
        case CatchUpReason::kCaughtUp:
            return {_("{server} found {whom} caught up: round {round} took {length}, less than an "
                      "election "
                      "timeout."),
                    kRounds, Tone::kGood};
        case CatchUpReason::kHasWholeLog:
            return {_("{server} found {whom} caught up: round {round} had taken {length}, but by "
                      "then {whom} held "
                      "all of the log."),
                    kRounds, Tone::kGood};
        case CatchUpReason::kTooSlow:
            return {_("{server} gave up the change, since {whom} was too slow: round {round} had "
                      "taken {length}."),
                    kRounds, Tone::kBad};
    }
    RAFT_CHECK(false);
}

constexpr MsgId kLasted = _("; the one before took {length}");

// ---- Configurations ----

constexpr RuleCitation kLatestConfiguration = {
    _("A server uses the latest configuration in its log, committed or not.", "a rule"), "§6",
    "§4.1"};
constexpr RuleCitation kJoint = {
    _("In between, every decision needs a majority of the old voters and a majority of the new "
      "ones; whoever leads when this is committed appends the new configuration."),
    "§6", "§4.3"};

DescriptionTemplate TemplateFor(ConfigurationReason reason) {
    switch (reason) {
        case ConfigurationReason::kStarted:
            return {_("{server} started with the latest configuration on its disk: {members}."),
                    kLatestConfiguration, Tone::kNotable};
        case ConfigurationReason::kAppended:
            return {_("{server} used the configuration of its entry at index {index} from here on: "
                      "{members}."),
                    kLatestConfiguration, Tone::kNotable};
        case ConfigurationReason::kReturned:
            return {_("{server} went back to the configuration of before, since a later one was "
                      "removed from its "
                      "log: {members}."),
                    kLatestConfiguration, Tone::kNotable};
        case ConfigurationReason::kSnapshot:
            return {
                _("{server} used the configuration of the snapshot from here on: {members}."),
                {_("A snapshot holds the latest configuration of the entries that it stands for."),
                 "§7", "§5.1"},
                Tone::kNotable};
    }
    RAFT_CHECK(false);
}

constexpr MsgId kReturnedToFirst =
    _("{server} went back to the configuration that it had started with, since a later one was "
      "removed from its log: {members}.");
constexpr MsgId kFirst = _("{server} used the configuration that it had started with: {members}.");

constexpr MsgId kOneVoter = _("1 voter");
constexpr MsgId kVoters = _("{count} voters");
constexpr MsgId kOneLearner = _(", 1 learner");
constexpr MsgId kLearners = _(", {count} learners");
constexpr MsgId kOutgoing = _(", joint with the {count} of before");

std::string Members(const EventFormatter& formatter, const ConfigurationChanged& event) {
    std::string text =
        formatter.FormatText(event.voters == 1 ? kOneVoter : kVoters, {{"count", event.voters}});
    if (event.outgoing != 0) {
        text += formatter.FormatText(kOutgoing, {{"count", event.outgoing}});
    }
    if (event.learners != 0) {
        text += formatter.FormatText(event.learners == 1 ? kOneLearner : kLearners,
                                     {{"count", event.learners}});
    }
    return text;
}

// ---- Leadership transfer ----

constexpr RuleCitation kHandingOver = {
    _("To hand over, a leader takes no more proposals, brings the target's log up to its own, and "
      "tells it to stand for election at once. If that does not work out within an election "
      "timeout, it goes on as the leader."),
    "", "§3.10"};

DescriptionTemplate TemplateFor(TransferReason reason) {
    switch (reason) {
        case TransferReason::kStarted:
            return {_("{server} began to hand over to {target}, which held its log up to index "
                      "{match} of "
                      "{last}."),
                    kHandingOver, Tone::kNotable};
        case TransferReason::kTimeoutNowSent:
            return {_("{server} told {target} to stand for election now: it held the log up to the "
                      "last index, "
                      "{last}."),
                    kHandingOver, Tone::kNotable};
        case TransferReason::kAborted:
            return {_("{server} gave up handing over to {target} after an election timeout, and "
                      "went on as the "
                      "leader: {target} was known to hold the log up to index {match} of {last}."),
                    kHandingOver, Tone::kBad};
        case TransferReason::kNotLeader:
            return {_("{server} could not hand over to {target}: it did not lead."), kHandingOver,
                    Tone::kNotable};
        case TransferReason::kTargetIsSelf:
            return {_("{server} had no need to hand over to {target}: it led already."),
                    kHandingOver, Tone::kNotable};
        case TransferReason::kNotAVoter:
            return {_("{server} did not hand over to {target}, which was no voter."), kHandingOver,
                    Tone::kNotable};
        case TransferReason::kInProgress:
            return {_("{server} did not begin to hand over to {target}: a transfer was under way "
                      "already."),
                    kHandingOver, Tone::kNotable};
    }
    RAFT_CHECK(false);
}

DescriptionTemplate UnaskedWording(ChangeKind kind) {
    constexpr RuleCitation kAutopilot{
        _("Raft leaves it to a person who is a member. With evict-after, rejoin-after, admit-after "
          "and auto-join the leader decides by itself."),
        "", "§4.4"};
    MsgId text = _("{server} took {whom} in by itself, as a voter.");
    if (kind == ChangeKind::kAddLearner)
        text = _("{server} took {whom} in by itself, without a vote.");
    if (kind == ChangeKind::kPromote)
        text = _("{server} gave {whom} the vote by itself: it had answered for long enough.");
    if (kind == ChangeKind::kRemove)
        text = _("{server} removed {whom} by itself: it had been silent for too long.");
    return {text, kAutopilot, Tone::kNotable};
}

}  // namespace

EventDescription DescribeBody(const EventFormatter& formatter, const ChangeJudged& event) {
    const std::string whom = PrintServer(event.server);
    if (event.unasked) return formatter.Say(UnaskedWording(event.kind), {{"whom", whom}});
    const MsgId& change = WordsOf(event.kind);
    return formatter.Say(event.early ? kTooEarly : TemplateFor(event.verdict),
                         {{"change", formatter.FormatText(change, {{"whom", whom}})},
                          {"whom", whom},
                          {"first", event.catch_up ? formatter.In(kCatchesUpFirst) : ""}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const CatchUpEvent& event) {
    const std::string length = PrintDuration(event.lasted);
    const bool again = event.reason == CatchUpReason::kRoundBegun && event.round > 1;
    return formatter.Say(
        TemplateFor(event.reason),
        {{"whom", PrintServer(event.server)},
         {"round", event.round},
         {"target", event.target},
         {"length", length},
         {"lasted", again ? formatter.FormatText(kLasted, {{"length", length}}) : ""}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const ConfigurationChanged& event) {
    DescriptionTemplate wording = TemplateFor(event.reason);
    if (event.index == 0 && event.reason == ConfigurationReason::kReturned) {
        wording.text = kReturnedToFirst;
    } else if (event.index == 0) {
        wording.text = kFirst;
    }
    if (event.outgoing != 0) wording.source = kJoint;
    return formatter.Say(wording, {{"index", event.index}, {"members", Members(formatter, event)}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const TransferEvent& event) {
    return formatter.Say(TemplateFor(event.reason), {{"target", PrintServer(event.target)},
                                                     {"match", event.match_index},
                                                     {"last", event.last}});
}

// ---- Reads and leases ----

namespace {

constexpr RuleCitation kReadIndex = {
    _("A leader answers a read without an entry like this: it notes its commit index, learns from "
      "a majority, in a round of heartbeats sent later, that it still leads, and waits until this "
      "much is applied."),
    "§8", "§6.4"};
constexpr RuleCitation kOwnTermFirst = {
    _("A new leader holds all that is committed, but does not know how far that goes until an "
      "entry of its own term is committed: its no-op."),
    "§8", "§6.4"};
constexpr RuleCitation kLease = {
    _("While a majority has answered a round not longer than an election "
      "timeout ago, divided by the bound on clock drift, nobody else can "
      "have been elected: the leader may answer at once."),
    "§8", "§6.4.1"};
constexpr RuleCitation kFollowerLease = {
    _("While a follower holds a lease, its leader commits nothing that this follower does not have "
      "in its log, so it may answer once all of that is applied. This is in neither text; quorum "
      "leases work in this manner."),
    "", ""};
constexpr RuleCitation kAskLeader = {
    _("A follower can serve a read, too: it asks its leader for the index to wait for."), "",
    "§6.4"};
constexpr RuleCitation kReadBroken = {_("Bug read-own-state is injected: a leader that was deposed "
                                        "without knowing it answers from an old state."),
                                      "§8", "§6.4"};
constexpr RuleCitation kReadTooEarly = {_("Bug read-before-commit is injected: a new leader does "
                                          "not know yet how far its predecessor had "
                                          "committed, so its answer can be old."),
                                        "§8", "§6.4"};

// NOLINTNEXTLINE(readability-function-size): a table.
DescriptionTemplate TemplateFor(ReadReason reason) {
    switch (reason) {
        case ReadReason::kRoundBegun:
            return {_("{server} noted index {index} for read {read}{asker} and began round {round} "
                      "of heartbeats, "
                      "to learn whether it still led."),
                    kReadIndex, Tone::kPlain};
        case ReadReason::kJoinedRound:
            return {_("{server} noted index {index} for read {read}{asker}; it waits for round "
                      "{round} of "
                      "heartbeats, the first that begins later."),
                    kReadIndex, Tone::kPlain};
        case ReadReason::kWaitsForOwnTerm:
            return {_("{server} let read {read}{asker} wait: no entry of its own term was "
                      "committed yet, and its "
                      "commit index, {index}, might lag."),
                    kOwnTermFirst, Tone::kNotable};
        case ReadReason::kConfirmed:
            return {_("{server} still led when it was asked: a majority answered round {round} of "
                      "heartbeats, so "
                      "read {read}{asker} may be answered as of index {index}."),
                    kReadIndex, Tone::kGood};
        case ReadReason::kLeaderLeaseValid:
            return {_("{server} could answer read {read}{asker} at once, as of index {index}: its "
                      "lease held for "
                      "another {left}."),
                    kLease, Tone::kGood};
        case ReadReason::kNoLease:
            return {
                _("{server} could not answer read {read}{asker} by a lease: it held none{since}."),
                kLease, Tone::kNotable};
        case ReadReason::kLeaseRevoked:
            return {_("{server} could not answer read {read}{asker} by a lease: it had given its "
                      "own up to hand "
                      "over its leadership."),
                    {_("A transfer brings about an election that no promise to the leader "
                       "prevents, and "
                       "TimeoutNow "
                       "can arrive late: the leader's lease ends with it."),
                     "", "§3.10, §6.4.1"},
                    Tone::kNotable};
        case ReadReason::kNoLeases:
            return {_("{server} could not answer read {read}{asker} by a lease: without "
                      "CheckQuorum, or with trust never, no leader holds one."),
                    {_("A lease rests on this: whoever answers a leader elects nobody else for an "
                       "election "
                       "timeout. Servers keep to that only with CheckQuorum."),
                     "", "§6.4.1"},
                    Tone::kNotable};
        case ReadReason::kFollowerLeaseValid:
            return {_("{server} could answer read {read} itself once it has applied index {index}, "
                      "the last of "
                      "its log: its lease held for another {left}."),
                    kFollowerLease, Tone::kGood};
        case ReadReason::kForwarded:
            return {_("{server} asked its leader {other} up to which index it must wait to answer "
                      "read {read}."),
                    kAskLeader, Tone::kPlain};
        case ReadReason::kIndexLearned:
            return {_("{server} learned from {other} that read {read} can be answered once index "
                      "{index} is "
                      "applied."),
                    kAskLeader, Tone::kGood};
        case ReadReason::kOwnState:
            return {_("{server} answered read {read}{asker} from its own state, as of index "
                      "{index}, without "
                      "asking anybody whether it still led."),
                    kReadBroken, Tone::kBad};
        case ReadReason::kTooEarly:
            return {_("{server} went on with read {read}{asker} at its commit index {index}, "
                      "though no entry of "
                      "its own term was committed yet."),
                    kReadTooEarly, Tone::kBad};
        case ReadReason::kNoLeader:
            return {_("{server} could not answer read {read}: it neither led nor knew who did."),
                    kAskLeader, Tone::kNotable};
        case ReadReason::kNotLeader:
            return {_("{server} could not answer read {read} itself, but its leader {other} could, "
                      "as far as it "
                      "knew."),
                    kAskLeader, Tone::kNotable};
        case ReadReason::kSteppedDown:
            return {
                _("{server} gave up read {read}: it led no more."),
                {_("A leader that steps down can no longer say what is committed: its reads fail."),
                 "§8", "§6.4"},
                Tone::kNotable};
        case ReadReason::kLeaderLost:
            return {_("{server} gave up read {read}: it no longer followed the leader that it had "
                      "asked."),
                    kAskLeader, Tone::kNotable};
    }
    RAFT_CHECK(false);
}

constexpr MsgId kAsker = _(" of {other}");
constexpr MsgId kSince = _(" for {length}");

DescriptionTemplate TemplateFor(LeaseReason reason) {
    switch (reason) {
        case LeaseReason::kGranted:
            return {_("{server} took a lease from its leader of term {term}: for {left} it can "
                      "answer reads from "
                      "its own log."),
                    kFollowerLease, Tone::kGood};
        case LeaseReason::kRenewed:
            return {_("{server}'s lease of term {term} was renewed: it ends {left} from here."),
                    kFollowerLease, Tone::kPlain};
    }
    RAFT_CHECK(false);
}

// A lease that appears to have expired longer ago than this was never held.
constexpr Micros kNeverHeld = 3600 * kSecond;

}  // namespace

EventDescription DescribeBody(const EventFormatter& formatter, const ReadJudged& event) {
    const bool known = event.other != NodeId{};
    const std::string other = PrintServer(event.other);
    const bool since = event.left < 0 && event.left > -kNeverHeld;
    return formatter.Say(
        TemplateFor(event.reason),
        {{"read", event.read},
         {"index", event.index},
         {"round", event.round},
         {"other", other},
         {"asker", known ? formatter.FormatText(kAsker, {{"other", other}}) : ""},
         {"left", PrintDuration(event.left)},
         {"since",
          since ? formatter.FormatText(kSince, {{"length", PrintDuration(-event.left)}}) : ""}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const LeaseTaken& event) {
    return formatter.Say(TemplateFor(event.reason),
                         {{"left", PrintDuration(event.left)}, {"term", event.term}});
}

}  // namespace raft::sim
