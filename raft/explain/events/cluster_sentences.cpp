// Descriptions of simulator events: clients, messages, disks, links, violations and stalls.

#include <string>
#include <variant>

#include "raft/explain/events/describe.h"
#include "raft/explain/events/translator.h"
#include "raft/protocol/safety.h"
#include "raft/sim/cluster/network.h"
#include "raft/sim/types/print.h"

namespace raft::explain {

// ---- Client requests ----

namespace {

// ---- Commands ----

RuleCitation SessionsRule() {
    return SpecOf(RequestStatus::kExpired).citation;
}

constexpr MsgId kWithValue = _(" with the value {value}");
constexpr MsgId kLeaderInstead = _(" and named {leader} as the leader");
// The server may still be the leader: one that is transferring leadership also rejects commands.
constexpr MsgId kRejectedWithoutHint =
    _("{server} rejected {client}'s \"{command}\" and named no leader to try instead.");

// ---- Reads ----

// Returns the rule that says how a read in `mode` is served and what it guarantees.
RuleCitation SourceOf(ReadMode mode) {
    switch (mode) {
        case ReadMode::kReadIndex:
            return {_("A ReadIndex read is linearizable: it sees every write that completed before "
                      "the read began."),
                    "§8", "§6.4"};
        case ReadMode::kLease:
            return {_("A lease lets the leader serve reads without contacting other servers. It is "
                      "safe only while clock drift is bounded. Without a lease, the leader uses "
                      "ReadIndex."),
                    "§8", "§6.4.1"};
        case ReadMode::kFollowerLease:
            return {_("A follower with a lease serves reads from its own log, because the leader "
                      "commits no entry that a lease holder lacks. Follower leases resemble quorum "
                      "leases; they are in neither the paper nor the dissertation."),
                    "", ""};
        case ReadMode::kValidated:
            return {_("A validated read never returns older state than the client has already "
                      "seen, but it may be stale."),
                    "", ""};
        case ReadMode::kSnapshot:
            return {_("Any server can serve a snapshot read, from a state that was current at some "
                      "earlier time. The result may be stale."),
                    "", ""};
        case ReadMode::kLocal:
            return {_("A local read returns the server's own state without any check, so the "
                      "result may be stale."),
                    "", ""};
    }
    RAFT_CHECK(false);
}

constexpr MsgId kFound = _("the value {value}");
constexpr MsgId kNotFound = _("no value");

constexpr DescriptionTemplate kStaleRead = {
    _("{client}'s \"{command}\" ({mode}) was a stale read: {server} returned {found}, but a newer "
      "write was already committed."),
    kNoRule, Tone::kBad};

DescriptionTemplate CommandTemplate(const RequestEvent& event) {
    DescriptionTemplate description = SpecOf(event.step).Description();
    if (event.step == RequestStep::kAnswered) description = SpecOf(event.status).Description();
    if (event.step == RequestStep::kAnswered && event.is_duplicate) {
        return {_("{client}'s \"{command}\" succeeded: {server} skipped entry {index} as a "
                  "duplicate and returned the session's saved result{value}."),
                SessionsRule(), Tone::kGood};
    }

    const bool is_rejection =
        event.step == RequestStep::kAnswered && event.status == RequestStatus::kRefused;
    if (is_rejection && !event.leader_hint) description.text = kRejectedWithoutHint;
    if (event.step == RequestStep::kAnswered && event.status == RequestStatus::kFailed &&
        event.leader_hint) {
        description.text =
            _("{client} got an error for \"{command}\" because {leader} stepped down. The entry "
              "may still be committed.");
    }
    return description;
}

// Returns the description of a read, which names its mode if the row has a text for reads.
template <class Verdict>
DescriptionTemplate ReadTemplate(const VerdictSpec<Verdict>& spec) {
    return {spec.extras.read_text.empty() ? spec.text : spec.extras.read_text, kNoRule, spec.tone};
}

DescriptionTemplate ReadTemplate(const RequestEvent& event) {
    DescriptionTemplate description = ReadTemplate(SpecOf(event.step));
    if (event.step == RequestStep::kAnswered)
        description = event.is_stale ? kStaleRead : ReadTemplate(SpecOf(event.status));
    description.citation = SourceOf(*event.read_mode);
    return description;
}

// Describes what has happened to a request or a reply in the words used for any other message.
EventDescription DescribeTransit(const EventFormatter& formatter, const RequestEvent& event) {
    DescriptionTemplate description = SpecOf(event.fate).Description();
    if (event.fate == MessageFate::kLost) description.text = SpecOf(LossReason::kCut).text;
    description.citation = event.read_mode ? kNoRule : SpecOf(event.step).citation;
    const std::string server = formatter.Server(formatter.event().server);
    const std::string other_end = PrintEnd(event.forwarder, event.client);
    const bool is_reply = event.step == RequestStep::kReplyInTransit;
    return formatter.Say(
        description, {{"message", formatter.FormatText(SpecOf(event.step).text,
                                                       {{"command", formatter.In(event.Name())}})},
                      {"from", is_reply ? server : other_end},
                      {"to", is_reply ? other_end : server},
                      {"content", ""},
                      {"due", ""}});
}

}  // namespace

EventDescription DescribeBody(const EventFormatter& formatter, const RequestEvent& event) {
    if (event.step == RequestStep::kRequestInTransit || event.step == RequestStep::kReplyInTransit)
        return DescribeTransit(formatter, event);
    const std::string leader = formatter.Server(event.leader_hint);
    const std::string value =
        event.value ? formatter.FormatText(kWithValue, {{"value", QuoteIfLikeServer(*event.value)}})
                    : "";
    const std::string result_text =
        event.value ? formatter.FormatText(kFound, {{"value", QuoteIfLikeServer(*event.value)}})
                    : std::string(formatter.In(kNotFound));
    return formatter.Say(
        event.read_mode ? ReadTemplate(event) : CommandTemplate(event),
        {{"client", PrintClient(event.client)},
         {"command", formatter.In(event.Name())},
         {"mode", event.read_mode ? NameOf(*event.read_mode) : ""},
         {"index", event.entry_id.index},
         {"term", event.entry_id.term},
         {"state", event.last_applied_entry.index},
         {"leader", leader},
         {"instead",
          event.leader_hint ? formatter.FormatText(kLeaderInstead, {{"leader", leader}}) : ""},
         {"value", value},
         {"found", result_text}});
}

// ---- Messages ----

namespace {

constexpr MsgId kDueAt = _(" until {due_at}");

constexpr RuleCitation kVoteRequests = {
    _("A candidate sends RequestVote to every other voter. lastLogIndex and lastLogTerm let each "
      "voter compare the two logs."),
    "§5.2", "§3.4"};
constexpr RuleCitation kPersistBeforeReply = {
    _("A server replies only after the state that the reply depends on is on disk."), "Fig. 2",
    "§3.8"};
constexpr RuleCitation kReplication = {
    _("The leader sends new entries to every follower, and retries until each has stored them."),
    "§5.3", "§3.5"};

constexpr RuleCitation kPreVotes = {
    _("A pre-vote asks whether a server would vote for the sender in the next term. The receiver "
      "does not adopt that term, and its reply is not binding."),
    "", "§9.6"};
constexpr RuleCitation kSnapshots = {_("The leader sends its snapshot to a follower that needs "
                                       "entries which the leader has already discarded."),
                                     "§7", "§5.1"};
constexpr RuleCitation kTimeoutNowRule = {
    _("TimeoutNow tells the target of a leadership transfer to start an election immediately."), "",
    "§3.10"};
constexpr RuleCitation kFollowerReads = {
    _("A follower can serve a read by asking the leader for a readIndex and waiting until it has "
      "applied that index."),
    "", "§6.4"};

RuleCitation SourceOf(MessageType type) {
    switch (type) {
        case MessageType::kRequestVote:
            return kVoteRequests;
        case MessageType::kRequestVoteReply:
            return kPersistBeforeReply;
        case MessageType::kPreVote:
        case MessageType::kPreVoteReply:
            return kPreVotes;
        case MessageType::kAppendEntries:
            return kReplication;
        case MessageType::kAppendEntriesReply:
            return kPersistBeforeReply;
        case MessageType::kInstallSnapshot:
            return kSnapshots;
        case MessageType::kInstallSnapshotReply:
            return kPersistBeforeReply;
        case MessageType::kTimeoutNow:
            return kTimeoutNowRule;
        case MessageType::kReadIndex:
        case MessageType::kReadIndexReply:
            return kFollowerReads;
    }
    RAFT_CHECK(false);
}

// ---- Message contents ----

constexpr MsgId kMessageName = _("{type} #{id} (term {term})");
constexpr MsgId kHeartbeat = _("Heartbeat");
constexpr MsgId kGranted = _(": vote granted");
constexpr MsgId kDenied = _(": vote denied");
constexpr MsgId kPreVoteGranted = _(": pre-vote granted");
constexpr MsgId kPreVoteDenied = _(": pre-vote denied");
constexpr MsgId kLastLog = _(": lastLogIndex {index}, lastLogTerm {term}");
constexpr MsgId kForTransfer = _(", leadership transfer");
constexpr MsgId kEntriesAfter = _(": {count}, {prev}");
constexpr MsgId kLeaseFirstClause = _(": grants a lease of {length}");
constexpr MsgId kLeaseLaterClause = _(", grants a lease of {length}");
constexpr MsgId kMatched = _(": success, logs match up to index {index}");
constexpr MsgId kMismatched = _(": rejected, no match at prevLogIndex {index}");
constexpr MsgId kWholeSnapshot = _(": all {size} bytes of the snapshot up to {last}");
constexpr MsgId kLastChunk =
    _(": bytes {from} to {to} (the last chunk) of the snapshot up to {last}");
constexpr MsgId kChunk = _(": bytes {from} to {to} of the snapshot up to {last}");
constexpr MsgId kInstalled = _(": done with the snapshot up to index {index}");
constexpr MsgId kStored = _(": received {stored} bytes of the snapshot up to index {index}");
constexpr MsgId kWrongOffset =
    _(": rejected, expected offset {stored} of the snapshot up to index {index}");
constexpr MsgId kStaleTerm = _(": rejected, stale term");
constexpr MsgId kCampaignNow = _(": start an election now");
constexpr MsgId kReadIndexRequest = _(": requests a readIndex");
constexpr MsgId kReadIndexReply = _(": readIndex {index}");

// A reply to a leader of an earlier term has zeros in its echoed fields.
bool IsToOldLeader(const AppendEntriesReply& reply) {
    return !reply.success && reply.round == 0 && reply.prev_log_index == 0;
}

bool IsToOldLeader(const InstallSnapshotReply& reply) {
    return !reply.success && reply.last_included_index == 0;
}

struct ContentOf {
    const EventFormatter& formatter;

    std::string operator()(const RequestVote& request) const {
        std::string text = formatter.FormatText(
            kLastLog, {{"index", request.last_log.index}, {"term", request.last_log.term}});
        if (request.is_transfer) text += formatter.In(kForTransfer);
        return text;
    }
    std::string operator()(const RequestVoteReply& reply) const {
        if (reply.is_pre_vote)
            return formatter.In(reply.vote_granted ? kPreVoteGranted : kPreVoteDenied);
        return formatter.In(reply.vote_granted ? kGranted : kDenied);
    }
    std::string operator()(const AppendEntries& append) const {
        std::string text;
        if (!append.entries.empty()) {
            text = formatter.FormatText(kEntriesAfter,
                                        {{"count", formatter.EntryCount(append.entries.size())},
                                         {"prev", formatter.PrevLog(append.prev_log)}});
        }
        if (append.lease_duration > 0) {
            text += formatter.FormatText(text.empty() ? kLeaseFirstClause : kLeaseLaterClause,
                                         {{"length", PrintDuration(append.lease_duration)}});
        }
        return text;
    }
    std::string operator()(const AppendEntriesReply& reply) const {
        if (reply.success) {
            return formatter.FormatText(kMatched, {{"index", reply.match_index}});
        }
        if (IsToOldLeader(reply)) return formatter.In(kStaleTerm);
        return formatter.FormatText(kMismatched, {{"index", reply.prev_log_index}});
    }
    std::string operator()(const InstallSnapshot& install) const {
        const std::uint64_t size = install.size();
        const bool is_whole_snapshot = install.offset == 0 && install.done;
        return formatter.FormatText(is_whole_snapshot ? kWholeSnapshot
                                    : install.done    ? kLastChunk
                                                      : kChunk,
                                    {{"size", size},
                                     {"from", install.offset},
                                     {"to", install.offset + size},
                                     {"last", formatter.Entry(install.last_included)}});
    }
    std::string operator()(const InstallSnapshotReply& reply) const {
        return formatter.FormatText(
            IsToOldLeader(reply) ? kStaleTerm
            : reply.done         ? kInstalled
            : reply.success      ? kStored
                                 : kWrongOffset,
            {{"stored", reply.bytes_stored}, {"index", reply.last_included_index}});
    }
    std::string operator()(const TimeoutNow& /*request*/) const {
        return formatter.In(kCampaignNow);
    }
    std::string operator()(const ReadIndex& /*request*/) const {
        return formatter.FormatText(kReadIndexRequest, {});
    }
    std::string operator()(const ReadIndexReply& reply) const {
        return formatter.FormatText(kReadIndexReply, {{"index", reply.read_index}});
    }
};

// ---- The fields of messages ----

LocalizedText WithEntryId(const MsgId& text, EntryId id) {
    return FormatText(text, {{"index", id.index}, {"term", id.term}});
}

struct FieldLinesOf {
    using Lines = std::vector<LocalizedText>;

    Lines operator()(const RequestVote& vote) const {
        Lines lines{WithEntryId(_("lastLogIndex {index}, lastLogTerm {term}"), vote.last_log)};
        if (vote.is_pre_vote) lines.emplace_back(_("pre-vote: its term is not adopted"));
        if (vote.is_transfer) lines.emplace_back(_("part of a leadership transfer"));
        return lines;
    }
    Lines operator()(const RequestVoteReply& reply) const {
        if (reply.is_pre_vote) {
            return {reply.vote_granted ? _("pre-vote granted") : _("pre-vote denied")};
        }
        return {reply.vote_granted ? _("vote granted") : _("vote denied")};
    }
    Lines operator()(const AppendEntries& append) const {
        Lines lines{WithEntryId(_("prevLogIndex {index}, prevLogTerm {term}"), append.prev_log),
                    FormatText(_("leaderCommit {index}"), {{"index", append.leader_commit}})};
        if (append.lease_duration > 0) {
            lines.push_back(FormatText(_("grants a lease of {length}"),
                                       {{"length", PrintDuration(append.lease_duration)}}));
        }
        constexpr std::size_t kMaxEntriesShown = 4;
        const std::size_t count = append.entries.size();
        std::string text;
        for (std::size_t i = 0; i < std::min(count, kMaxEntriesShown); ++i) {
            const raft::Entry& entry = append.entries[i];
            const std::string term = "t" + std::to_string(entry.term);
            text += "  " + (entry.is_bare() ? term : PrintEntryContent(entry) + " (" + term + ")");
        }
        lines.push_back(count == 0 ? LocalizedText(_("no entries (heartbeat)"))
                        : count > kMaxEntriesShown
                            ? FormatText(_("entries:{entries}  and {n} more"),
                                         {{"entries", text}, {"n", count - kMaxEntriesShown}})
                            : FormatText(_("entries:{entries}"), {{"entries", text}}));
        return lines;
    }
    Lines operator()(const AppendEntriesReply& reply) const {
        constexpr MsgId kAddition = _("(indexes added by Raftarium; not in Figure 2)");
        if (reply.success) {
            return {FormatText(_("success: logs match up to index {match}"),
                               {{"match", reply.match_index}}),
                    kAddition};
        }
        if (IsToOldLeader(reply)) return {_("rejected: stale term")};
        return {FormatText(_("rejected at prevLogIndex {prev}; last index {last}"),
                           {{"prev", reply.prev_log_index}, {"last", reply.last_log_index}}),
                kAddition};
    }
    Lines operator()(const InstallSnapshot& install) const {
        const std::uint64_t size = install.size();
        return {WithEntryId(_("lastIncludedIndex {index}, lastIncludedTerm {term}"),
                            install.last_included),
                FormatText(install.done ? _("bytes {from} to {to} (last chunk)")
                                        : _("bytes {from} to {to}"),
                           {{"from", install.offset}, {"to", install.offset + size}})};
    }
    Lines operator()(const InstallSnapshotReply& reply) const {
        if (reply.done) {
            return {FormatText(_("done with the snapshot up to index {index}"),
                               {{"index", reply.last_included_index}})};
        }
        if (IsToOldLeader(reply)) return {_("rejected: stale term")};
        return {FormatText(
            reply.success ? _("bytes received: {n}") : _("rejected: expected offset {n}"),
            {{"n", reply.bytes_stored}})};
    }
    Lines operator()(const TimeoutNow& /*request*/) const {
        return {_("leadership transfer: start an election now")};
    }
    Lines operator()(const ReadIndex& /*request*/) const { return {_("requests a readIndex")}; }
    Lines operator()(const ReadIndexReply& reply) const {
        return {FormatText(_("readIndex {index}"), {{"index", reply.read_index}})};
    }
};

}  // namespace

std::vector<LocalizedText> ParaphraseMessage(const Message& message) {
    std::vector<LocalizedText> lines = std::visit(FieldLinesOf{}, message.body);
    if (HasStatedSize(message) && std::holds_alternative<AppendEntries>(message.body))
        lines.emplace_back(PrintSize(PayloadSize(message)));
    return lines;
}

std::string EventFormatter::MessageLabel(const MessageEvent& message) const {
    const char* type =
        IsHeartbeat(message.message) ? In(kHeartbeat) : NameOf(TypeOf(message.message));
    return FormatText(kMessageName,
                      {{"type", type}, {"id", message.id}, {"term", message.message.term}});
}

std::string EventFormatter::Content(const Message& message) const {
    if (event_.hide_reasons) return {};
    std::string content = std::visit(ContentOf{*this}, message.body);
    if (!HasStatedSize(message) || !std::holds_alternative<AppendEntries>(message.body))
        return content;
    return content + In(_(", ")) + PrintSize(PayloadSize(message));
}

EventDescription DescribeBody(const EventFormatter& formatter, const MessageEvent& event) {
    DescriptionTemplate description = SpecOf(event.fate).Description();
    if (event.fate == MessageFate::kLost) {
        description.text = SpecOf(event.loss_reason).text;
    }
    if (event.fate == MessageFate::kSent) {
        description.citation = IsHeartbeat(event.message) ? SpecOf(Timer::kHeartbeat).citation
                                                          : SourceOf(TypeOf(event.message));
    }
    const MsgId due = event.blocks_link
                          ? _(" until {due_at}; later messages on its link wait behind it")
                          : kDueAt;
    const std::string due_text =
        event.due_at ? formatter.FormatText(due, {{"due_at", PrintDuration(*event.due_at)}}) : "";
    const std::string content =
        event.raw_fields ? ": " + *event.raw_fields : formatter.Content(event.message);
    return formatter.Say(description, {{"from", PrintServer(event.message.from)},
                                       {"to", PrintServer(event.message.to)},
                                       {"message", formatter.MessageLabel(event)},
                                       {"content", content},
                                       {"original", event.original_id},
                                       {"due", due_text}});
}

// ---- Disks, timers, servers, links, violations ----

namespace {

// ---- Disk, state machine, timers ----

constexpr DescriptionTemplate kDurable = {
    _("{server} persisted currentTerm = {term}, votedFor = {vote} and its log up to index "
      "{last}{snapshot}."),
    {_("currentTerm, votedFor and the log must be on disk before a reply that depends on them is "
       "sent, so that a restart cannot undo a vote or an acknowledgement."),
     "Fig. 2", "§3.8"},
    Tone::kPlain};
constexpr DescriptionTemplate kWriting = {
    _("{server} began writing currentTerm = {term}, votedFor = {vote} and its log up to index "
      "{last}{snapshot} to disk."),
    {_("Replies that depend on a disk write wait for it to finish. The leader may send "
       "AppendEntries in parallel with its own write."),
     "Fig. 2", "§10.2.1"},
    Tone::kPlain};

constexpr MsgId kWithSnapshot = _(" (with a snapshot up to index {index})");

constexpr DescriptionTemplate kApplied = {
    _("{server} applied entry {index} (term {term}) to its state machine."),
    {_("Every server applies committed entries in log order, so all state machines go through the "
       "same sequence of states."),
     "§5.3", "§3.5"},
    Tone::kGood};

constexpr DescriptionTemplate kRestored = {
    _("{server} restored its state machine from the snapshot up to index {index} (term {term})."),
    {_("A snapshot contains the state that results from applying the entries it covers, including "
       "client sessions."),
     "§7", "§5.1"},
    Tone::kGood};

// ---- Servers and links ----

constexpr MsgId kCrashedAt = _("{server} crashed at the {stage} stage.");

constexpr DescriptionTemplate kEdited = {
    _("{server}'s disk was edited manually: currentTerm = {term}, votedFor = {vote}, and its log "
      "{end}."),
    {_("Raft assumes that only the server itself changes its stable storage. After an edit, the "
       "safety properties are no longer guaranteed."),
     "Fig. 2", "§3.8"},
    Tone::kBad};

constexpr DescriptionTemplate kCut = {
    _("The link from {from} to {to} was cut."),
    {_("Electing a leader and committing an entry both require a majority, so the minority side of "
       "a partition can do neither."),
     "§5.2", "§3.4"},
    Tone::kBad};
constexpr DescriptionTemplate kHealed = {_("The link from {from} to {to} was healed."), kNoRule,
                                         Tone::kGood};

// ---- Other events ----

constexpr DescriptionTemplate kViolation = {
    _("{name} was violated: {detail}"),
    {_("Raft guarantees this property as long as every server follows the protocol and no disk "
       "loses data. A violation means that one of these assumptions was broken, for example by an "
       "injected bug."),
     "Fig. 3", "Fig. 3.2"},
    Tone::kBad};
constexpr DescriptionTemplate kNotLinearizable = {
    _("Linearizability was violated: {detail}"),
    {_("Linearizability means that each operation appears to take effect exactly once, at some "
       "instant between its request and its reply. It can fail if a bug is injected, a disk loses "
       "data, or clock drift exceeds the bound that a lease assumes."),
     "§8", "§6.3"},
    Tone::kBad};

constexpr DescriptionTemplate kSay = {_("{text}"), kNoRule, Tone::kNotable};

std::string VotedFor(const HardState& hard_state) {
    return hard_state.voted_for ? PrintServer(*hard_state.voted_for) : "null";
}

}  // namespace

EventDescription DescribeBody(const EventFormatter& formatter, const PersistEvent& event) {
    const std::string snapshot =
        event.snapshot_index == 0
            ? ""
            : formatter.FormatText(kWithSnapshot, {{"index", event.snapshot_index}});
    return formatter.Say(event.is_durable ? kDurable : kWriting,
                         {{"term", event.hard_state.term},
                          {"vote", VotedFor(event.hard_state)},
                          {"last", event.last_index},
                          {"snapshot", snapshot}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const AppliedEvent& event) {
    DescriptionTemplate description = event.restored_snapshot ? kRestored : kApplied;
    if (event.skipped()) {
        description = {event.verdict == ApplyVerdict::kRepeated
                           ? _("{server} skipped entry {index} as a duplicate: it repeats serial "
                               "number {serial} of its client's session.")
                       : event.verdict == ApplyVerdict::kSuperseded
                           ? _("{server} skipped entry {index}: its session has already executed a "
                               "command later than serial number {serial}.")
                           : _("{server} skipped entry {index}: its session is not open."),
                       SessionsRule(), Tone::kNotable};
    } else if (event.is_out_of_order) {
        description = {_("{server} applied entry {index} with serial number {serial}, although its "
                         "session had executed a later command."),
                       SessionsRule(), Tone::kBad};
    }
    return formatter.Say(description,
                         {{"index", event.index}, {"term", event.term}, {"serial", event.serial}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const LifecycleEvent& event) {
    if (event.graceful)
        return formatter.Say({_("{server} was shut down gracefully."), kNoRule, Tone::kNotable},
                             {});
    if (event.after_failed_write) {
        return formatter.Say({_("{server} stopped, because a write to its disk had failed."),
                              SpecOf(DiskReason::kWriteFailed).citation, Tone::kBad},
                             {});
    }
    DescriptionTemplate description = SpecOf(event.change).Description();
    if (event.change == LifecycleChange::kCrashed && event.crash_stage)
        description.text = kCrashedAt;
    return formatter.Say(description,
                         {{"stage", event.crash_stage ? NameOf(*event.crash_stage) : ""}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const DiskEvent& event) {
    return formatter.Say(
        SpecOf(event.reason).Description(),
        {{"index", event.index}, {"indices", formatter.EntryRange(event.index, event.last_index)}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const EditEvent& event) {
    return formatter.Say(kEdited, {{"term", event.hard_state.term},
                                   {"vote", VotedFor(event.hard_state)},
                                   {"end", formatter.LogEnd(event.last_log_id)}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const LinkEvent& event) {
    DescriptionTemplate description = event.change == LinkChange::kCut ? kCut : kHealed;
    if (event.client != ClientId{}) description.citation = kNoRule;
    return formatter.Say(description, {{"from", PrintEnd(event.from, event.client)},
                                       {"to", PrintEnd(event.to, event.client)}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const CommandEvent& event) {
    return {.text = formatter.In(DescribeAction(event.command).text), .tone = Tone::kNotable};
}

EventDescription DescribeBody(const EventFormatter& formatter, const TimerFired& event) {
    return formatter.Say(SpecOf(event.timer).Description(), {});
}

EventDescription DescribeBody(const EventFormatter& formatter, const ViolationEvent& event) {
    const bool is_linearizability = event.property == Property::kLinearizability;
    return formatter.Say(
        is_linearizability ? kNotLinearizable : kViolation,
        {{"name", formatter.In(NamesOf(event.property))}, {"detail", formatter.In(event.detail)}});
}

LocalizedText DescribeViolation(Property property, const LocalizedText& detail) {
    const LocalizedText text = DescribeInAllLanguages({.body = ViolationEvent{property, detail}});
    // Only the detail of a linearizability violation is a sentence, with its period.
    return property == Property::kLinearizability ? text
                                                  : FormatText(_("{what}."), {{"what", text}});
}

LocalizedText DescribeCause(const Diagnosis& diagnosis) {
    MsgId text = SpecOf(diagnosis.cause).text;
    if (diagnosis.cause == StallCause::kTooFewRunning && diagnosis.count <= 1) {
        text = diagnosis.count == 0
                   ? _("none of {voters} was running")
                   : _("only 1 of {voters} was running, and a majority is {needed}");
    }
    // The leader may not belong to the half of a joint configuration in which it lacks a majority.
    if (diagnosis.cause == StallCause::kMinority && diagnosis.counted_voters != CountedVoters::kAll)
        text = _("it could count on only {count} of {voters}, and a majority is {needed}");
    const MsgId voters = diagnosis.counted_voters == CountedVoters::kOld   ? _("the old voters")
                         : diagnosis.counted_voters == CountedVoters::kNew ? _("the new voters")
                                                                           : _("the voters");
    return FormatText(
        text,
        {{"count", diagnosis.count}, {"needed", diagnosis.majority_size}, {"voters", voters}});
}

static LocalizedText DescribeObstacle(const StallObstacle& obstacle) {
    // In the order of `StallObstacle::Kind`.
    const MsgId clauses[] = {
        obstacle.servers.size() == 1 ? _("{servers} was down") : _("{servers} were down"),
        _("no election timer was running on {servers}"),
        _("no running server counted a vote"),
        _("no candidate did better than {server}, which counted only {value} of {needed} required "
          "votes"),
        _("{server} did not ask {servers}"),
        _("{server} lacked the leader's entry {index}, and nextIndex[{server}] was still {value}"),
        _("{server} had the leader's entry {index}, but matchIndex[{server}] was still {value}"),
        _("{server} had all committed entries, but its commitIndex was still {value}"),
        _("entry {index} had only {value} of {needed} required replicas"),
        _("entry {index} had enough replicas, but commitIndex stopped before entry {value}, which "
          "was from an earlier term")};
    return FormatText(clauses[static_cast<std::size_t>(obstacle.kind)],
                      {{"server", PrintServer(obstacle.server)},
                       {"servers", ListOfServers(obstacle.servers)},
                       {"index", obstacle.index},
                       {"value", obstacle.value},
                       {"needed", obstacle.needed}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const StallEvent& event) {
    LocalizedText cause;
    for (const StallObstacle& obstacle : event.obstacles) {
        const LocalizedText next = DescribeObstacle(obstacle);
        cause = cause.empty()
                    ? next
                    : FormatText(_("{clause}; {next}"), {{"clause", cause}, {"next", next}});
    }
    if (cause.empty())
        cause =
            DescribeCause({event.cause, event.count, event.majority_size, event.counted_voters});
    return formatter.Say(
        SpecOf(event.kind).Description(),
        {{"length", DurationText(event.duration)}, {"cause", formatter.In(cause)}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const SayEvent& event) {
    return formatter.Say(kSay, {{"text", formatter.In(event.text)}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const ObservedEvent& event) {
    const bool is_fault =
        event.state == ObservedServerState::kDown || event.state == ObservedServerState::kCut;
    return {.text = formatter.In(event.text),
            .tone = is_fault                                      ? Tone::kBad
                    : event.state == ObservedServerState::kLeader ? Tone::kGood
                                                                  : Tone::kPlain};
}

}  // namespace raft::explain
