// Descriptions of replication events: logs, follower progress, commits and snapshots.

#include "raft/explain/events/describe.h"
#include "raft/sim/types/print.h"

namespace raft::explain {

// ---- Logs: consistency checks, changes, proposals and ignored messages ----

namespace {

// ---- AppendEntries at a follower ----

constexpr DescriptionTemplate kHeartbeatAccepted = {
    _("{server} accepted {leader}'s heartbeat: {check}."),
    {_("A heartbeat is an AppendEntries with no entries. It shows that the leader is alive, and "
       "goes through the same consistency check."),
     "§5.2", "§3.4"},
    Tone::kPlain};

// Why the consistency check passed.
constexpr MsgId kLogMatched = _("its log matched at {prev}");
constexpr MsgId kMatchedAtStart = _("prevLogIndex 0 always passes the consistency check");

constexpr MsgId kAllAccepted = _("{server} accepted {entries} from {leader}: {check}.");

constexpr DescriptionTemplate kOldLeaderObeyed = {
    _("{server} accepted {leader}'s AppendEntries although its term {term} was stale."),
    {_("Bug obey-old-leader is injected. A correct server rejects a request with a stale term; "
       "otherwise a deposed leader could overwrite a newer leader's entries."),
     "§5.1", "§3.3"},
    Tone::kBad};

// ---- Proposals ----

constexpr RuleCitation kClientsAskLeader = {_("Only the leader accepts commands. Any other server "
                                              "rejects them and names the leader if it knows one."),
                                            "§8", "§6.2"};
constexpr DescriptionTemplate kProposalAccepted = {
    _("{server} accepted a client command as entry {index} in term {term}."), kClientsAskLeader,
    Tone::kPlain};
constexpr DescriptionTemplate kProposalRedirected = {
    _("{server} rejected a client command: it was not the leader, and named {leader} instead."),
    kClientsAskLeader, Tone::kNotable};
constexpr DescriptionTemplate kProposalInTransfer = {
    _("{server} rejected a client command: a leadership transfer was in progress."),
    {_("During a leadership transfer the leader appends no new entries, so that the target can "
       "catch up."),
     "", "§3.10"},
    Tone::kNotable};
constexpr DescriptionTemplate kProposalRefused = {
    _("{server} rejected a client command: it was not the leader and did not know of one."),
    kClientsAskLeader, Tone::kNotable};

DescriptionTemplate AppendTemplate(const AppendJudged& event) {
    if (event.verdict != AppendVerdict::kAccepted) return SpecOf(event.verdict).Description();
    if (event.is_stale_term) return kOldLeaderObeyed;
    if (event.entry_count == 0) return kHeartbeatAccepted;
    if (event.entry_count != event.appended_count) return SpecOf(event.verdict).Description();
    return {kAllAccepted, SpecOf(AppendVerdict::kConflict).citation, Tone::kGood};
}

}  // namespace

EventDescription DescribeBody(const EventFormatter& formatter, const AppendJudged& event) {
    const std::string prev_log_text = formatter.PrevLog(event.prev_log);
    const std::string check_text = formatter.FormatText(
        event.prev_log.index == 0 ? kMatchedAtStart : kLogMatched, {{"prev", prev_log_text}});
    return formatter.Say(AppendTemplate(event),
                         {{"leader", PrintServer(event.leader)},
                          {"term", event.term},
                          {"current", event.current_term},
                          {"prev", prev_log_text},
                          {"check", check_text},
                          {"index", event.prev_log.index},
                          {"prev_term", event.prev_log.term},
                          {"own_term", event.own_term_at_prev},
                          {"last", event.own_last_index},
                          {"entries", formatter.EntryCount(event.entry_count)},
                          {"new", event.appended_count}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const LogChanged& event) {
    const bool is_configuration = event.reason == LogReason::kConfiguration;
    return formatter.Say(
        SpecOf(event.reason).Description(),
        {{"indices", formatter.EntryRange(event.first_changed_index, event.last_changed_index)},
         {"configuration",
          is_configuration ? formatter.In(NameOfConfiguration(formatter.event())) : ""},
         {"from", event.first_changed_index},
         {"first", event.first_index},
         {"last", event.last_index},
         {"term", event.last_term}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const MessageIgnored& event) {
    return formatter.Say(SpecOf(event.reason).Description(), {{"type", NameOf(event.type)},
                                                              {"from", PrintServer(event.from)},
                                                              {"term", event.term},
                                                              {"current", event.current_term}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const ProposalJudged& event) {
    const DescriptionTemplate& description = event.accepted               ? kProposalAccepted
                                             : event.transfer_in_progress ? kProposalInTransfer
                                             : event.leader_hint          ? kProposalRedirected
                                                                          : kProposalRefused;
    return formatter.Say(description, {{"index", event.entry_id.index},
                                       {"term", event.entry_id.term},
                                       {"leader", formatter.Server(event.leader_hint)}});
}

// ---- Follower progress and commitment ----

namespace {

// ---- Follower progress ----

constexpr RuleCitation kFastRepair = {
    _("With fast backoff, a rejection says where the follower's conflicting term starts or where "
      "its log ends, so that the leader can skip many entries in one step."),
    "§5.3", "§3.5"};

// With pipelining, nextIndex has usually advanced before the acknowledgement arrives.
constexpr MsgId kAcceptedPipelined =
    _("After {follower}'s acknowledgement, {server} set matchIndex[{follower}] = {match}; "
      "nextIndex[{follower}] stood at {next}.");

constexpr DescriptionTemplate kBackedOffByTerm = {
    _("{server} backed up to nextIndex[{follower}] = {next}: {follower} reported a conflict in "
      "term {conflict_term}, which starts at its index {conflict_index}."),
    kFastRepair, Tone::kNotable};
constexpr DescriptionTemplate kBackedOffToEnd = {
    _("{server} backed up to nextIndex[{follower}] = {next}: {follower} reported that its log ends "
      "before index {conflict_index}."),
    kFastRepair, Tone::kNotable};

// ---- Commitment ----

constexpr MsgId kCommittedJointly =
    _("{server} committed {indices}: majorities of both the old and the new configuration "
      "acknowledged entry {index} of the current term {term}.");

}  // namespace

EventDescription DescribeBody(const EventFormatter& formatter, const ProgressJudged& event) {
    const bool used_fast_backoff =
        event.reason == ProgressReason::kBackedOff && event.used_fast_backoff;
    DescriptionTemplate description = !used_fast_backoff ? SpecOf(event.reason).Description()
                                      : event.conflict_term == 0 ? kBackedOffToEnd
                                                                 : kBackedOffByTerm;
    if (event.reason == ProgressReason::kAccepted && formatter.event().uses_pipelining)
        description.text = kAcceptedPipelined;
    return formatter.Say(description, {{"follower", PrintServer(event.follower)},
                                       {"match", event.match_index},
                                       {"next", event.next_index},
                                       {"conflict_term", event.conflict_term},
                                       {"conflict_index", event.conflict_index},
                                       {"snapshot", event.last_included_index},
                                       {"stored", event.bytes_stored},
                                       {"total", event.total_bytes},
                                       {"refused", event.rejected_index},
                                       {"open", event.match_index + 1}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const CommitAdvanced& event) {
    DescriptionTemplate description = SpecOf(event.reason).Description();
    if (event.is_joint) {
        description.text = kCommittedJointly;
        description.citation.paper_section = "§5.3, §5.4.2, §6";
        description.citation.dissertation_section = "§3.5, §3.6.2, §4.3";
    }
    return formatter.Say(description, {{"indices", formatter.EntryRange(event.from + 1, event.to)},
                                       {"index", event.to},
                                       {"term", event.entry_term}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const CommitHeldBack& event) {
    return formatter.Say(SpecOf(event.reason).Description(),
                         {{"index", event.index},
                          {"entry_term", event.entry_term},
                          {"term", event.current_term},
                          {"holder", PrintServer(event.lease_holder)},
                          {"matched", event.match_index},
                          {"length", PrintDuration(event.lease_remaining)}});
}

// ---- Snapshots: taken, received in chunks, installed ----

namespace {

constexpr DescriptionTemplate kSnapshotTaken = {
    _("{server} took a snapshot of its state machine up to {last}, {size} bytes in size."),
    {_("A snapshot stores the state machine's state, the index and term of the last entry that it "
       "includes, and the configuration at that point. The log up to that entry can then be "
       "discarded."),
     "§7", "§5.1"},
    Tone::kNotable};

constexpr MsgId kKeptLog =
    _("{server} installed {leader}'s snapshot up to {last}. Its log contained that entry, so it "
      "kept any entries after it.");

}  // namespace

EventDescription DescribeBody(const EventFormatter& formatter, const SnapshotTaken& event) {
    return formatter.Say(kSnapshotTaken, {{"last", formatter.Entry(event.last_included)},
                                          {"size", event.size_bytes}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const SnapshotJudged& event) {
    DescriptionTemplate description = SpecOf(event.verdict).Description();
    if (event.verdict == SnapshotVerdict::kInstalled && event.kept_log) description.text = kKeptLog;
    return formatter.Say(description, {{"leader", PrintServer(event.leader)},
                                       {"term", event.term},
                                       {"current", event.current_term},
                                       {"last", formatter.Entry(event.last_included)},
                                       {"offset", event.offset},
                                       {"size", event.chunk_size},
                                       {"stored", event.bytes_stored}});
}

}  // namespace raft::explain
