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
            return _("to add {whom} as a voter immediately");
        case ChangeKind::kPromote:
            return _("to promote {whom} to voter");
        case ChangeKind::kDemote:
            return _("to demote {whom} to learner");
        case ChangeKind::kRemove:
            return _("to remove {whom}");
        case ChangeKind::kReplace:
            return _("to change the set of voters");
    }
    RAFT_CHECK(false);
}

constexpr RuleCitation kOneAtATime = {
    _("Only one membership change may be in progress at a time. The majorities of consecutive "
      "configurations overlap, but those of configurations further apart may not."),
    "§6", "§4.1"};
constexpr RuleCitation kLeaderChanges = {
    _("A membership change is a log entry, so only the leader can start one."), "§6", "§4.1"};
constexpr RuleCitation kTransferStops = {_("During a leadership transfer the leader appends no new "
                                           "entries, so that the target can catch up."),
                                         "", "§3.10"};

constexpr DescriptionTemplate kTooEarly = {
    _("{server} started a membership change {change} before committing an entry from its own term "
      "(bug change-before-commit){first}."),
    {_("Bug change-before-commit is injected. An earlier leader's uncommitted change can still "
       "take effect, and its majority may not overlap with this one's."),
     "", "§4.1"},
    Tone::kBad};

constexpr DescriptionTemplate kOverlapping = {
    _("{server} started a membership change {change} while the previous one was still pending (bug "
      "overlapping-changes){first}."),
    kOneAtATime, Tone::kBad};

DescriptionTemplate TemplateFor(ChangeVerdict verdict) {
    switch (verdict) {
        case ChangeVerdict::kAccepted:
            return {
                _("{server} started a membership change {change}{first}."),
                {_("The voters change either through joint consensus or one server at a time. Both "
                   "methods prevent two disjoint majorities from making decisions independently."),
                 "§6", "§4.1, §4.3"},
                Tone::kNotable};
        case ChangeVerdict::kNotLeader:
            return {_("{server} refused {change}: it was not the leader."), kLeaderChanges,
                    Tone::kNotable};
        case ChangeVerdict::kTransferring:
            return {_("{server} refused {change}: a leadership transfer was in progress."),
                    kTransferStops, Tone::kNotable};
        case ChangeVerdict::kInProgress:
            return {_("{server} refused {change}: another membership change was in progress."),
                    kOneAtATime, Tone::kNotable};
        case ChangeVerdict::kNoOwnCommit:
            return {_("{server} refused {change}: it had not yet committed an entry from its own "
                      "term."),
                    {_("A new leader must commit an entry from its own term before it changes the "
                       "membership (Ongaro's 2015 correction). Otherwise an earlier leader's "
                       "uncommitted change could still take effect, with a majority that does not "
                       "overlap with this one's."),
                     "", "§4.1"},
                    Tone::kNotable};
        case ChangeVerdict::kAlreadyVoter:
            return {_("{server} refused {change}: {whom} was already a voter."), kNoRule,
                    Tone::kNotable};
        case ChangeVerdict::kAlreadyLearner:
            return {_("{server} refused {change}: {whom} was already a learner."), kNoRule,
                    Tone::kNotable};
        case ChangeVerdict::kNotAMember:
            return {_("{server} refused {change}: {whom} was not a member."), kNoRule,
                    Tone::kNotable};
        case ChangeVerdict::kNotALearner:
            return {_("{server} refused {change}: {whom} was not a learner."), kNoRule,
                    Tone::kNotable};
        case ChangeVerdict::kLastVoter:
            return {_("{server} refused {change}: no voter would remain."), kNoRule,
                    Tone::kNotable};
        case ChangeVerdict::kSameVoters:
            return {_("{server} refused {change}: the new set was the same as the current one."),
                    kNoRule, Tone::kNotable};
    }
    RAFT_CHECK(false);
}

constexpr MsgId kCatchesUpFirst = _("; new servers first catch up as learners");

// ---- Catching up ----

constexpr RuleCitation kRounds = {
    _("A new server catches up in rounds before it becomes a voter, so that commits do not have to "
      "wait for it. Each round replicates the entries that the leader had when the round began. "
      "The server has caught up once a round takes less than an election timeout."),
    "§6", "§4.2.1"};

DescriptionTemplate TemplateFor(CatchUpReason reason) {
    switch (reason) {
        case CatchUpReason::kRoundBegun:
            return {_("{server} started catch-up round {round} for {whom}, up to index "
                      "{target}{lasted}."),
                    kRounds, Tone::kPlain};
        case CatchUpReason::kCaughtUp:
            return {_("{server} found that {whom} had caught up: round {round} took {length}, less "
                      "than an election timeout."),
                    kRounds, Tone::kGood};
        case CatchUpReason::kHasWholeLog:
            return {_("{server} found that {whom} had caught up: round {round} took {length}, but "
                      "{whom} then had the entire log."),
                    kRounds, Tone::kGood};
        case CatchUpReason::kSilent:
            return {_("{server} had nothing to send to {whom} and went ahead with the promotion, "
                      "although {whom} had not replied for {length}."),
                    {_("A learner that has acknowledged the entire log needs no catch-up, so its "
                       "promotion does not show that it is running. A voter that is down makes a "
                       "majority harder to reach."),
                     "", "§4.2.1"},
                    Tone::kBad};
        case CatchUpReason::kTooSlow:
            return {_("{server} aborted the membership change because {whom} was too slow to catch "
                      "up: round {round} had taken {length}."),
                    kRounds, Tone::kBad};
    }
    RAFT_CHECK(false);
}

constexpr MsgId kLasted = _("; the previous round took {length}");

// ---- Configurations ----

constexpr RuleCitation kLatestConfiguration = {
    _("A server uses the latest configuration in its log, even before that entry is committed.",
      "a rule"),
    "§6", "§4.1"};
constexpr RuleCitation kJoint = {
    _("During joint consensus, elections and commits need a majority of the old voters and a "
      "separate majority of the new voters. Once the joint configuration is committed, the leader "
      "appends the new configuration."),
    "§6", "§4.3"};

DescriptionTemplate TemplateFor(ConfigurationReason reason) {
    switch (reason) {
        case ConfigurationReason::kStarted:
            return {_("{server} loaded the latest configuration from its disk: {members}."),
                    kLatestConfiguration, Tone::kNotable};
        case ConfigurationReason::kAppended:
            return {_("{server} switched to the configuration in entry {index}: {members}."),
                    kLatestConfiguration, Tone::kNotable};
        case ConfigurationReason::kReturned:
            return {_("{server} reverted to an earlier configuration because a later one was "
                      "deleted from its log: {members}."),
                    kLatestConfiguration, Tone::kNotable};
        case ConfigurationReason::kCommitted:
            return {_("{server} switched to the configuration in the committed entry {index}: "
                      "{members}."),
                    {RowOf(OptionName::kConfigWhenApplied).sentence},
                    Tone::kNotable};
        case ConfigurationReason::kSnapshot:
            return {_("{server} switched to the configuration from the snapshot: {members}."),
                    {_("A snapshot includes the configuration that was in effect at its last "
                       "included index."),
                     "§7", "§5.1"},
                    Tone::kNotable};
    }
    RAFT_CHECK(false);
}

constexpr MsgId kReturnedToFirst =
    _("{server} reverted to the initial configuration because a later one was deleted from its "
      "log: {members}.");
constexpr MsgId kFirst = _("{server} used the initial configuration: {members}.");

constexpr MsgId kOneVoter = _("1 voter");
constexpr MsgId kVoters = _("{count} voters");
constexpr MsgId kOneLearner = _(", 1 learner");
constexpr MsgId kLearners = _(", {count} learners");
constexpr MsgId kOutgoing = _(", in joint consensus with the previous {count}");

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

constexpr RuleCitation kTransferRule = {
    _("To transfer leadership, the leader stops accepting commands, brings the target's log up to "
      "date and sends it TimeoutNow. If the transfer does not complete within an election timeout, "
      "the leader aborts it."),
    "", "§3.10"};

DescriptionTemplate TemplateFor(TransferReason reason) {
    switch (reason) {
        case TransferReason::kStarted:
            return {_("{server} began transferring leadership to {target}: matchIndex[{target}] = "
                      "{match}, last index {last}."),
                    kTransferRule, Tone::kNotable};
        case TransferReason::kTimeoutNowSent:
            return {_("{server} sent TimeoutNow to {target}, whose log was complete up to the last "
                      "index, {last}."),
                    kTransferRule, Tone::kNotable};
        case TransferReason::kAborted:
            return {_("{server} aborted the transfer to {target} after an election timeout and "
                      "remained leader: matchIndex[{target}] = {match}, last index {last}."),
                    kTransferRule, Tone::kBad};
        case TransferReason::kNotLeader:
            return {_("{server} could not transfer leadership to {target}: it was not the leader."),
                    kTransferRule, Tone::kNotable};
        case TransferReason::kTargetIsSelf:
            return {_("{server} did not transfer leadership: {target} was already the leader."),
                    kTransferRule, Tone::kNotable};
        case TransferReason::kNotAVoter:
            return {_("{server} could not transfer leadership to {target}: {target} was not a "
                      "voter in the newest configuration."),
                    kTransferRule, Tone::kNotable};
        case TransferReason::kInProgress:
            return {_("{server} could not transfer leadership to {target}: another transfer was in "
                      "progress."),
                    kTransferRule, Tone::kNotable};
    }
    RAFT_CHECK(false);
}

DescriptionTemplate AutopilotWording(ChangeKind kind) {
    constexpr RuleCitation kAutopilot{
        _("Raft leaves membership decisions to an operator. With the options evict-after, "
          "rejoin-after, admit-after and auto-join, the leader makes them automatically."),
        "", "§4.4"};
    MsgId text = _("{server} automatically began adding {whom} as a voter.");
    if (kind == ChangeKind::kAddLearner)
        text = _("{server} automatically began adding {whom} as a learner.");
    if (kind == ChangeKind::kPromote)
        text =
            _("{server} automatically began promoting {whom} to voter: {whom} had been responsive "
              "for long enough.");
    if (kind == ChangeKind::kRemove)
        text =
            _("{server} automatically began removing {whom}, which had been unreachable for too "
              "long.");
    return {text, kAutopilot, Tone::kNotable};
}

}  // namespace

EventDescription DescribeBody(const EventFormatter& formatter, const ChangeJudged& event) {
    const std::string whom = PrintServer(event.server);
    if (event.unasked) return formatter.Say(AutopilotWording(event.kind), {{"whom", whom}});
    const MsgId& change = WordsOf(event.kind);
    return formatter.Say(event.early         ? kTooEarly
                         : event.overlapping ? kOverlapping
                                             : TemplateFor(event.verdict),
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
    if (event.when_applied && event.reason == ConfigurationReason::kStarted)
        wording = TemplateFor(ConfigurationReason::kCommitted);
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
    _("ReadIndex serves a read without a log entry. The leader records its commitIndex as the "
      "readIndex, confirms with a new round of heartbeats that a majority still follows it, and "
      "replies once it has applied that index."),
    "§8", "§6.4"};
constexpr RuleCitation kOwnTermFirst = {
    _("A new leader has every committed entry, but does not know which entries are committed until "
      "it commits one from its own term, usually its no-op."),
    "§8", "§6.4"};
constexpr RuleCitation kLease = {
    _("Once a majority acknowledges a round of heartbeats, the leader holds a lease from the start "
      "of that round for the minimum election timeout divided by the clock drift bound. If clocks "
      "stay within that bound, no other leader can be elected during the lease."),
    "§8", "§6.4.1"};
constexpr RuleCitation kFollowerLease = {
    _("The leader commits no entry that a lease holder lacks, so a follower with a lease can serve "
      "a read once it has applied its whole log. Follower leases resemble quorum leases; they are "
      "in neither the paper nor the dissertation."),
    "", ""};
constexpr RuleCitation kAskLeader = {_("A follower can serve a read by asking the leader for a "
                                       "readIndex and waiting until it has applied that index."),
                                     "", "§6.4"};
constexpr RuleCitation kReadOwnStateBug = {
    _("Bug read-own-state is injected. A leader that has been "
      "deposed without knowing it can return stale data."),
    "§8", "§6.4"};
constexpr RuleCitation kReadBeforeCommitBug = {
    _("Bug read-before-commit is injected. A new leader's commitIndex may be behind its "
      "predecessor's, so the read can return stale data."),
    "§8", "§6.4"};

// NOLINTNEXTLINE(readability-function-size): a table.
DescriptionTemplate TemplateFor(ReadReason reason) {
    switch (reason) {
        case ReadReason::kRoundBegun:
            return {_("{server} set readIndex = {index} for read {read}{asker} and started "
                      "heartbeat round {round} to confirm that it is still leader."),
                    kReadIndex, Tone::kPlain};
        case ReadReason::kJoinedRound:
            return {_("{server} set readIndex = {index} for read {read}{asker} and queued it for "
                      "the next heartbeat round, {round}."),
                    kReadIndex, Tone::kPlain};
        case ReadReason::kWaitsForOwnTerm:
            return {_("{server} deferred read {read}{asker}: until it commits an entry from its "
                      "own term, its commitIndex {index} may be stale."),
                    kOwnTermFirst, Tone::kNotable};
        case ReadReason::kConfirmed:
            return {_("A majority answered {server}'s heartbeat round {round}, so read "
                      "{read}{asker} can be served at readIndex {index}."),
                    kReadIndex, Tone::kGood};
        case ReadReason::kLeaderLeaseValid:
            return {_("{server} needed no heartbeats for read {read}{asker} at index {index}: its "
                      "lease had {left} left."),
                    kLease, Tone::kGood};
        case ReadReason::kNoLease:
            return {_("{server} had no valid lease for read {read}{asker}{since}."), kLease,
                    Tone::kNotable};
        case ReadReason::kLeaseRevoked:
            return {_("{server} had no lease for read {read}{asker}: it had given up its lease for "
                      "a leadership transfer."),
                    {_("A leadership transfer lets the target be elected during the lease, and "
                       "TimeoutNow can arrive late, so the leader must give up its lease."),
                     "", "§3.10, §6.4.1"},
                    Tone::kNotable};
        case ReadReason::kNoLeases:
            return {_("{server} had no lease for read {read}{asker}: leases are disabled without "
                      "CheckQuorum or with \"trust never\"."),
                    {_("A lease relies on followers not voting for another server for an election "
                       "timeout after they hear from the leader. Here they do so only with "
                       "CheckQuorum."),
                     "", "§6.4.1"},
                    Tone::kNotable};
        case ReadReason::kFollowerLeaseValid:
            return {_("{server}'s lease had {left} left, so it could serve read {read} itself "
                      "after applying its last entry, {index}."),
                    kFollowerLease, Tone::kGood};
        case ReadReason::kForwarded:
            return {_("{server} asked the leader {other} for a readIndex for read {read}."),
                    kAskLeader, Tone::kPlain};
        case ReadReason::kIndexLearned:
            return {_("{server} received readIndex {index} from {other}, and can serve read {read} "
                      "once it has applied that index."),
                    kAskLeader, Tone::kGood};
        case ReadReason::kOwnState:
            return {_("{server} served read {read}{asker} at index {index} without confirming that "
                      "it is still leader (bug read-own-state)."),
                    kReadOwnStateBug, Tone::kBad};
        case ReadReason::kTooEarly:
            return {_("{server} used commitIndex {index} for read {read}{asker} before committing "
                      "an entry from its own term (bug read-before-commit)."),
                    kReadBeforeCommitBug, Tone::kBad};
        case ReadReason::kNoLeader:
            return {_("{server} could not serve read {read}: it was not the leader and did not "
                      "know of one."),
                    kAskLeader, Tone::kNotable};
        case ReadReason::kNotLeader:
            return {_("{server} could not serve read {read}: it was not the leader, and named "
                      "{other} instead."),
                    kAskLeader, Tone::kNotable};
        case ReadReason::kSteppedDown:
            return {_("{server} abandoned read {read}: it had stepped down as leader."),
                    {_("A leader that steps down can no longer confirm a readIndex, so its pending "
                       "reads fail."),
                     "§8", "§6.4"},
                    Tone::kNotable};
        case ReadReason::kLeaderLost:
            return {_("{server} abandoned read {read}: it no longer followed the leader that it "
                      "had asked for a readIndex."),
                    kAskLeader, Tone::kNotable};
    }
    RAFT_CHECK(false);
}

constexpr MsgId kAsker = _(" from {other}");
constexpr MsgId kSince = _(": its lease had expired {length} earlier");

DescriptionTemplate TemplateFor(LeaseReason reason) {
    switch (reason) {
        case LeaseReason::kGranted:
            return {_("{server} received a lease from the leader of term {term}: it can serve "
                      "reads locally for {left}."),
                    kFollowerLease, Tone::kGood};
        case LeaseReason::kRenewed:
            return {_("{server}'s lease for term {term} was renewed and expires in {left}."),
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
