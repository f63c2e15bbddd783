// The verdicts of the simulator: client requests, messages, timers, crashes and stalls.

#include "raft/explain/verdicts/verdicts.h"

namespace raft::explain::cluster_verdicts {

using enum Tone;
using enum EventImportance;
using enum RuleOutcome;

// clang-format off
constexpr RuleCitation kFindLeaderRule = {
    _("A client sends its commands to the leader. Any other server redirects it to the leader that "
      "it knows of, and a client that gets no reply can retry."), "§8", "§6.2"};
constexpr RuleCitation kForwardRule = {
    _("Instead of redirecting the client, a follower may forward the request to the leader."), "",
    "§6.2"};
constexpr RuleCitation kAppends = {
    _("The leader appends a client's command to its own log and replicates it to the followers "
      "with AppendEntries."), "§5.3", "§3.5"};

constexpr RuleCitation kUnanswered = {
    _("A client cannot tell a lost request from a lost reply. It therefore does not know "
      "whether its command was executed. A retry is safe only in a session."), "§8", "§6.3"};

constexpr VerdictSpec<RequestStep> kRequestSteps[] = {
    {RequestStep::kAsked, "asked", kPlain, kNormal, {},
     _("{client} sent \"{command}\" to {server}."),
     kFindLeaderRule,
     {.read_text = _("{client} sent \"{command}\" ({mode}) to {server}.")}},
    {RequestStep::kAppended, "appended", kPlain, kNormal, {Rule::kAppendCommand, kPassed},
     _("{server} appended {client}'s \"{command}\" to its log as entry {index} in term {term}."),
     kAppends},
    {RequestStep::kReadServed, "read-served", kPlain, kNormal, {},
     _("{server} answered {client}'s \"{command}\" from its own state as of index {state}."),
     kNoRule},
    {RequestStep::kRedirected, "redirected", kPlain, kNormal, {},
     _("{server} was not the leader and redirected {client} to {leader}."),
     kFindLeaderRule,
     {.read_text = _("{server} could not serve the read and redirected {client} to {leader}.")}},
    {RequestStep::kForwarded, "forwarded", kPlain, kNormal, {},
     _("{server} was not the leader and forwarded {client}'s \"{command}\" to {leader}."),
     kForwardRule},
    {RequestStep::kForwardLost, "forward-lost", kNotable, kNormal, {},
     _("{client}'s \"{command}\", which {server} had forwarded, did not reach {leader}."),
     kForwardRule},
    {RequestStep::kRelayLost, "relay-lost", kNotable, kNormal, {},
     _("{leader}'s reply to \"{command}\" was lost on its way to {client} through {server}."),
     kForwardRule},
    {RequestStep::kRetried, "retried", kNotable, kNormal, {Rule::kRetry, kPassed},
     _("{client} retried \"{command}\" at {server}."),
     kFindLeaderRule,
     {.read_text = _("{client} retried \"{command}\" ({mode}) at {server}.")}},
    {RequestStep::kAnswered, "answered", kPlain, kNormal, {},
     {},  // The row of its RequestStatus has the text.
     kNoRule},
    {RequestStep::kRejectedStale, "rejected-stale", kNotable, kNormal, {},
     _("{client} discarded {server}'s stale reply to \"{command}\": it reflected index {state}, "
       "and {client} had seen newer state."),
     kFindLeaderRule},
    // These two texts are the {message} of the row of the event's MessageFate.
    {RequestStep::kRequestInTransit, "request-in-transit", kNotable, kNormal, {},
     _("The request \"{command}\""),
     kUnanswered},
    {RequestStep::kReplyInTransit, "reply-in-transit", kNotable, kNormal, {},
     _("The reply to \"{command}\""),
     kUnanswered},
    {RequestStep::kExecutedAgain, "executed-again", kNotable, kNormal, {},
     _("{client}'s \"{command}\" was executed more than once: as entry {state}, and now on "
       "{server} as entry {index}."),
     {_("Without a client session, the state machine cannot recognize a retried command, and "
        "executes every copy that is committed."), "§8", "§6.3"}},
};

constexpr RuleCitation kAnswered = {
    _("The leader replies to a client once the command's entry is committed and applied to its "
      "state machine."), "§5.3", "§3.5"};
constexpr RuleCitation kSessions = {
    _("Client sessions and serial numbers let the state machine execute a retried command only "
      "once. Once a session has expired, its commands are rejected."), "§8", "§6.3"};

constexpr VerdictSpec<RequestStatus> kRequestStatuses[] = {
    {RequestStatus::kWaiting, "waiting", kPlain, kNormal, {},
     _("{client} was still waiting for a reply to \"{command}\"."),
     kFindLeaderRule,
     {.read_text = _("{client} was still waiting for a reply to \"{command}\" ({mode})."),
      .why_not_text = _("The client sent it only to {a} and does not retry.")}},
    {RequestStatus::kDone, "done", kGood, kNormal, {},
     _("{client}'s \"{command}\" succeeded: {server} applied entry {index} and replied{value}."),
     kAnswered,
     {.read_text = _("{client}'s \"{command}\" ({mode}) returned {found} from {server}, as of "
                     "index {state}.")}},
    {RequestStatus::kRefused, "refused", kNotable, kNormal, {},
     _("{server} rejected {client}'s \"{command}\": it was not the leader, and named {leader} "
       "instead."),
     kFindLeaderRule,
     {.read_text = _("{server} could not serve {client}'s \"{command}\" ({mode}){instead}."),
      .why_not_text = _("{a} rejected it, and the client did not retry.")}},
    {RequestStatus::kLost, "lost", kBad, kNormal, {},
     _("{client}'s \"{command}\" was not acknowledged: a later leader removed its entry from "
       "{server}'s log."),
     {_("A later leader can overwrite an uncommitted entry. The command then takes effect only if "
        "the entry survives on another server and is committed later."), "§5.3", "§3.5"},
     {.read_text = _("{client}'s \"{command}\" ({mode}) was lost."),
      .why_not_text = _("A later leader removed its entry from {a}'s log.")}},
    {RequestStatus::kFailed, "failed", kBad, kNormal, {},
     _("{client} got no reply to \"{command}\" from {server} and cannot tell whether it was "
       "executed."),
     kSessions,
     {.read_text = _("{client} got no reply to \"{command}\" ({mode}) from {server}."),
      .why_not_text = _("{a} did not return a result; the request may or may not have been "
                        "executed.")}},
    {RequestStatus::kExpired, "expired", kNotable, kNormal, {},
     _("{client}'s \"{command}\" was rejected: its session had expired."),
     kSessions,
     {.read_text = _("{client}'s \"{command}\" ({mode}) was rejected: its session had expired."),
      .why_not_text = _("{a} found that the client's session had expired.")}},
    {RequestStatus::kSuperseded, "superseded", kNotable, kNormal, {},
     _("{client}'s \"{command}\" was rejected: its session had already executed a later command."),
     kSessions,
     {.read_text = _("{client}'s \"{command}\" ({mode}) was rejected: its session had already "
                     "executed a later command."),
      .why_not_text = _("{a} found that the client's session had already executed a later "
                        "command.")}},
};

constexpr RuleCitation kUnreliableNetwork = {
    _("Raft does not assume a reliable network. Servers retry, and a duplicated, delayed or "
      "reordered message is harmless."), "§5.5", "§3.7"};

constexpr VerdictSpec<MessageFate> kMessageFates[] = {
    {MessageFate::kSent, "sent", kPlain, kNormal, {},
     _("{from} sent {message} to {to}{content}."),
     kNoRule},
    {MessageFate::kInjected, "injected", kNotable, kNormal, {},
     _("{message} from {from} to {to} was injected manually{content}."),
     kNoRule},
    {MessageFate::kDuplicated, "duplicated", kNotable, kNormal, {},
     _("{message} from {from} to {to} was created as a duplicate of #{original}."),
     kUnreliableNetwork},
    {MessageFate::kDelivered, "delivered", kPlain, kDetail, {},
     _("{to} received {message} from {from}{content}."),
     kNoRule},
    {MessageFate::kLost, "lost", kBad, kNormal, {},
     {},  // The row of its LossReason has the text.
     kUnreliableNetwork},
    {MessageFate::kDropped, "dropped", kBad, kNormal, {},
     _("{message} from {from} to {to} was dropped manually."),
     kUnreliableNetwork},
    {MessageFate::kHeld, "held", kNotable, kNormal, {},
     _("{message} from {from} to {to} was held in the network."),
     kUnreliableNetwork},
    {MessageFate::kReleased, "released", kPlain, kNormal, {},
     _("{message} from {from} to {to} was released."),
     kNoRule},
    {MessageFate::kDelayed, "delayed", kNotable, kNormal, {},
     _("{message} from {from} to {to} was delayed{due}."),
     kUnreliableNetwork},
};

constexpr PhraseSpec<LossReason> kLossReasons[] = {
    {LossReason::kNone, "none", _("{message} from {from} to {to} was lost.")},
    {LossReason::kChance, "random-loss",
     _("{message} from {from} to {to} was lost to random packet loss.")},
    {LossReason::kCut, "cut", _("{message} from {from} to {to} was lost: the link was cut.")},
    {LossReason::kReceiverDown, "receiver-down",
     _("{message} from {from} to {to} was lost: {to} was down.")},
    {LossReason::kSenderDown, "sender-down",
     _("{message} from {from} to {to} was lost: {from} went down before it had transmitted it.")},
};

constexpr RuleCitation kHeartbeats = {
    _("The leader sends periodic heartbeats (AppendEntries with no entries), so that its followers "
      "do not time out and start an election. Without pipelining, a follower that has not "
      "acknowledged a request is sent that request again instead."), "§5.2", "§3.4"};

constexpr VerdictSpec<Timer> kTimers[] = {
    {Timer::kElection, "election", kNotable, kDetail, {},
     _("{server}'s election timer expired."),
     {_("The election timer expires unless a message from the current leader or a granted vote "
        "resets it in time."), "§5.2", "§3.4"}},
    {Timer::kHeartbeat, "heartbeat", kPlain, kDetail, {Rule::kHeartbeat, kPassed},
     _("{server}'s heartbeat timer expired."),
     kHeartbeats},
    {Timer::kQuorum, "quorum", kPlain, kDetail, {},
     _("{server} checked whether it could still reach a majority (CheckQuorum)."),
     {_("With CheckQuorum, a leader steps down if it has not heard from a majority for too long "
        "(by default, an election timeout)."), "", "§6.2"}},
    {Timer::kTransfer, "transfer", kNotable, kDetail, {},
     _("{server}'s leadership transfer timed out."),
     {_("The leader aborts a leadership transfer that does not complete within an election "
        "timeout."), "", "§3.10"}},
    {Timer::kLeases, "leases", kPlain, kDetail, {},
     _("{server} finished waiting for a follower lease to expire."),
     {_("Once a follower's lease has expired, the leader may commit entries that this follower "
        "lacks."), "", ""}},
};

constexpr RuleCitation kCrashes = {
    _("A crash loses the volatile state: the role, commitIndex, lastApplied, nextIndex and "
      "matchIndex. The persistent state survives on disk: currentTerm, votedFor and the log."),
    "§5.5, Fig. 2", "§3.7, §3.8"};

constexpr VerdictSpec<LifecycleChange> kLifecycleChanges[] = {
    {LifecycleChange::kCrashed, "crash", kBad, kHeadline, {Rule::kCrash, kPassed},
     _("{server} crashed."),
     kCrashes},
    {LifecycleChange::kRestarted, "restart", kGood, kHeadline, {Rule::kRestart, kPassed},
     _("{server} restarted with only the state on its disk."),
     kCrashes},
    {LifecycleChange::kPaused, "pause", kBad, kHeadline, {},
     _("{server} was paused: it keeps its state but does nothing until it resumes."),
     {_("A paused process, as in a long garbage collection, loses no state. To the other servers "
        "it looks like a crash."), "§5.5", "§3.7"}},
    {LifecycleChange::kResumed, "resume", kGood, kHeadline, {},
     _("{server} resumed."),
     {_("A server's clock keeps running during a pause. On resuming, the server first handles an "
        "expired timer, and then the inputs that have queued up. Its lease may have expired too."),
      "", "§6.4.1"}},
    {LifecycleChange::kWiped, "wipe", kBad, kHeadline, {},
     _("{server}'s disk was wiped: it lost its currentTerm, votedFor and log."),
     {_("Raft assumes that stable storage does not lose data. A server that forgets its vote and "
        "log can vote twice in a term or lose committed entries. If a majority is still running, "
        "remove it and add a server with a new name."), "Fig. 2", "§3.8"}},
};

constexpr RuleCitation kFailedWrites = {
    _("After a failed write, a server cannot tell what its disk holds, so it stops. To the other "
      "servers this is an ordinary crash."), "Fig. 2", "§3.8"};
constexpr RuleCitation kTornWrites = {
    _("A torn write was never synced, so a correct server never acknowledged it and may discard "
      "it. Here a durable marker after each sync tells it from damage to synced data; real "
      "systems often cannot tell the two apart."), "Fig. 2", "§3.8"};
constexpr RuleCitation kLostData = {
    _("A server that has lost synced data may have acknowledged it. If it started without that "
      "data, its vote could elect a leader that lacks committed entries. If a majority is still "
      "running, remove it and add a server with a new name."), "§5.4", "§3.8"};

constexpr VerdictSpec<DiskReason> kDiskReasons[] = {
    {DiskReason::kOk, "ok", kGood, kHeadline, {},
     _("{server}'s disk accepted writes again."),
     kNoRule},
    {DiskReason::kWriteError, "write-error", kBad, kHeadline, {},
     _("{server}'s disk was set to fail its next write."),
     kFailedWrites},
    {DiskReason::kFull, "full", kBad, kHeadline, {},
     _("{server}'s disk filled up: every write fails until space is freed."),
     kFailedWrites},
    {DiskReason::kHung, "hung", kBad, kHeadline, {},
     _("{server}'s disk hung: no write completes until it recovers."),
     {_("A hung disk returns no error, so the server keeps running. Replies that depend on a write "
        "wait, but a leader can still send heartbeats."), "Fig. 2", "§10.2.1"}},
    {DiskReason::kDamaged, "damaged", kBad, kHeadline, {},
     _("Entry {index} was damaged on {server}'s disk, which it reads only when it restarts."),
     kLostData},
    {DiskReason::kNoSnapshot, "no-snapshot", kBad, kHeadline, {},
     _("The snapshot vanished from {server}'s disk, which it reads only when it restarts."),
     kLostData},
    {DiskReason::kWriteFailed, "write-failed", kBad, kHeadline, {},
     _("A write to {server}'s disk failed with an I/O error."),
     kFailedWrites},
    {DiskReason::kNoSpace, "no-space", kBad, kHeadline, {},
     _("A write to {server}'s disk failed, because the disk was full."),
     kFailedWrites},
    {DiskReason::kTorn, "torn", kBad, kHeadline, {},
     _("{server} crashed in the middle of a write, and left a torn write on its disk."),
     kTornWrites},
    {DiskReason::kDiscardedTorn, "discarded-torn", kNotable, kHeadline, {Rule::kCheckDisk, kPassed},
     _("{server} restarted and discarded the torn write, which it had never synced."),
     kTornWrites},
    {DiskReason::kDiscardedDamaged, "discarded-damaged", kBad, kHeadline,
     {Rule::kCheckDisk, kPassed},
     _("{server} restarted and discarded {indices}, which it had synced, because entry {index} was "
       "damaged."),
     kLostData},
    {DiskReason::kRefusedDamaged, "refused-damaged", kBad, kHeadline, {Rule::kCheckDisk, kRejected},
     _("{server} refused to start: entry {index}, which it had synced, is damaged."),
     kLostData},
    {DiskReason::kRefusedNoSnapshot, "refused-no-snapshot", kBad, kHeadline,
     {Rule::kCheckDisk, kRejected},
     _("{server} refused to start: its snapshot up to index {index} is missing."),
     kLostData},
};

constexpr VerdictSpec<Stall> kStalls[] = {
    {Stall::kNoLeader, "no-leader", kBad, kHeadline, {},
     _("There was no leader for {length}: {cause}."),
     {_("The cluster accepts commands only while it has a leader. Electing one requires a majority "
        "that is running and connected, and election timeouts that are long enough and "
        "randomized."), "§5.6", "§3.9"}},
    {Stall::kLeaderChurn, "leader-churn", kBad, kHeadline, {},
     _("Leadership kept changing for {length} although no leader had failed: {cause}."),
     {_("A leader stays in office only if its heartbeats arrive before the followers time out. A "
        "cluster that keeps holding elections makes little progress."), "§5.6", "§3.9"}},
    {Stall::kNoCommit, "no-commit", kBad, kHeadline, {},
     _("For {length}, the leader could neither commit entries from earlier terms nor serve "
       "linearizable reads: {cause}."),
     {_("A new leader's no-op gives it an entry from its own term, and committing that entry "
        "commits all earlier ones. Without a no-op, they wait for the next client command."),
      "§8", "§6.4"}},
    {Stall::kAlone, "leader-alone", kBad, kHeadline, {},
     _("For {length}, the leader could not complete any pending request: {cause}."),
     {_("A leader needs acknowledgements from a majority to commit. Without them the cluster stays "
        "safe, but makes no progress."), "§5.3", "§3.5"}},
    {Stall::kNoProgress, "no-progress", kBad, kHeadline, {},
     _("A request or log entry made no progress for {length}, although {server} was leader and in "
       "contact with a majority: {cause}."),
     {_("Heartbeats show that a leader is running, not that it makes progress. Raft does not "
        "replace a leader that keeps sending them."), "§5.2", "§3.4"}},
    {Stall::kLagging, "follower-lags", kBad, kHeadline, {},
     _("{server} did not catch up for {length}, although it was running and connected to the "
       "cluster: {cause}."),
     {_("A leader commits without its slowest followers. Until they catch up, the cluster "
        "tolerates fewer failures."), "§5.3", "§3.5"}},
};

constexpr PhraseSpec<StallCause> kStallCauses[] = {
    {StallCause::kTooFewRunning, "too-few-running",
     _("only {count} of {voters} were running, and a majority is {needed}")},
    {StallCause::kMinority, "minority",
     _("it was connected to only {count} of {voters}, itself included, and a majority is "
       "{needed}")},
    {StallCause::kLogBehind, "log-behind",
     _("no voter was connected to a majority that would accept its log")},
    {StallCause::kLeaderDisk, "leader-disk",
     _("the leader was waiting for its own disk before sending entries")},
    {StallCause::kSlowDisks, "slow-disks",
     _("every available majority included a disk whose writes can take longer than an election "
       "timeout")},
    {StallCause::kHeld, "held", _("necessary messages were being held")},
    {StallCause::kCongested, "congested",
     _("a link's bandwidth or a delayed message held up messages for an election timeout or more")},
    {StallCause::kSlowRoundTrip, "slow-round-trip",
     _("a necessary round trip, including any disk writes, took longer than the election timeout")},
    {StallCause::kLossyLink, "lossy-link", _("a necessary link had a loss rate of 25% or more")},
    {StallCause::kLogRepair, "log-repair",
     _("every available majority included a follower that first needed log repair or a snapshot")},
    {StallCause::kCutOff, "cut-off", _("no voter was connected to a majority")},
    {StallCause::kShortTimeout, "short-timeout",
     _("a server's election timeout was so short that it could elapse before a heartbeat or a "
       "vote arrived")},
    {StallCause::kSplitVotes, "split-votes",
     _("{count} elections in a row had several candidates and no winner")},
    {StallCause::kDeposed, "deposed", _("the last leader to step down had seen a higher term")},
    {StallCause::kLostQuorum, "lost-quorum",
     _("the last leader to step down had not heard from a majority in time (CheckQuorum)")},
    {StallCause::kLeftEarly, "left-early",
     _("the last leader stepped down immediately because it was being removed")},
    {StallCause::kUncountedSelf, "uncounted-self",
     _("the last leader stepped down because CheckQuorum did not count the leader itself")},
    {StallCause::kNoOwnEntry, "no-own-entry", _("it had no entry from its current term")},
    {StallCause::kOwnDisk, "own-disk",
     _("a write to its disk can take longer than an election timeout")},
    {StallCause::kLeaderDiskFull, "leader-disk-full", _("the leader's disk was full")},
    {StallCause::kLeaderCut, "leader-cut", _("its link to the leader was cut")},
    {StallCause::kSnapshots, "snapshots", _("it needed at least {count} snapshots in a row")},
    {StallCause::kClientLink, "client-link",
     _("the client's requests or the replies to them were cut off, held or delayed")},
    {StallCause::kClientLoss, "client-loss",
     _("the client's request or the reply to it was lost, and the client does not retry")},
    {StallCause::kNoRetry, "no-retry",
     _("the client sent its request to another server and does not retry")},
    {StallCause::kNotKnown, "not-known", _("the cause is unknown")},
};
// clang-format on

}  // namespace raft::explain::cluster_verdicts

namespace raft::sim {

explain::VerdictTable<RequestStep> TableOf(EnumTag<RequestStep>) {
    return CompleteTable<explain::cluster_verdicts::kRequestSteps>();
}
explain::VerdictTable<RequestStatus> TableOf(EnumTag<RequestStatus>) {
    return CompleteTable<explain::cluster_verdicts::kRequestStatuses>();
}
explain::VerdictTable<MessageFate> TableOf(EnumTag<MessageFate>) {
    return CompleteTable<explain::cluster_verdicts::kMessageFates>();
}
explain::PhraseTable<LossReason> TableOf(EnumTag<LossReason>) {
    return CompleteTable<explain::cluster_verdicts::kLossReasons>();
}
explain::VerdictTable<Timer> TableOf(EnumTag<Timer>) {
    return CompleteTable<explain::cluster_verdicts::kTimers>();
}
explain::VerdictTable<LifecycleChange> TableOf(EnumTag<LifecycleChange>) {
    return CompleteTable<explain::cluster_verdicts::kLifecycleChanges>();
}
explain::VerdictTable<DiskReason> TableOf(EnumTag<DiskReason>) {
    return CompleteTable<explain::cluster_verdicts::kDiskReasons>();
}
explain::VerdictTable<Stall> TableOf(EnumTag<Stall>) {
    return CompleteTable<explain::cluster_verdicts::kStalls>();
}
explain::PhraseTable<StallCause> TableOf(EnumTag<StallCause>) {
    return CompleteTable<explain::cluster_verdicts::kStallCauses>();
}

}  // namespace raft::sim
