// Descriptions of simulator events: clients, messages, disks, links, violations and stalls.

#include <string>
#include <variant>

#include "raft/protocol/safety.h"
#include "raft/sim/events/describe.h"
#include "raft/sim/script/script.h"

namespace raft::sim {

// ---- Client requests ----

namespace {

// ---- Commands ----

constexpr RuleCitation kAskTheLeader = {
    _("A client sends its commands to the leader; another server tells it whom it takes for the "
      "leader, and without an answer the client asks again."),
    "§8", "§6.2"};
constexpr RuleCitation kAnswered = {
    _("A leader answers a command once its entry is committed and applied."), "§5.3", "§3.5"};
constexpr RuleCitation kSessions = {
    _("A session and serial numbers let the state machine execute a repeated command only once; a "
      "session that went unused for long is closed."),
    "§8", "§6.3"};

constexpr RuleCitation kAppends = {
    _("The leader appends a command to its own log and sends it to all others."), "§5.3", "§3.5"};

// The wording for `kAnswered` depends on the request's status.
DescriptionTemplate TemplateFor(RequestStep step) {
    switch (step) {
        case RequestStep::kAsked:
            return {_("{client} asked {server}: {command}."), kAskTheLeader, Tone::kPlain};
        case RequestStep::kAppended:
            return {_("{server} put the command of {client}, {command}, into its log as the entry "
                      "{entry}."),
                    kAppends, Tone::kPlain};
        case RequestStep::kRedirected:
            return {_("{server} did not lead; it sent {client} on to {leader}."), kAskTheLeader,
                    Tone::kPlain};
        case RequestStep::kForwarded:
            return {_("{server} did not lead; it passed {command} on to {leader} for {client}."),
                    {_("A server that does not lead may pass a request on, instead of sending the "
                       "client away."),
                     "", "§6.2"},
                    Tone::kPlain};
        case RequestStep::kRetried:
            return {_("{client} asked again, {server} this time: {command}."), kAskTheLeader,
                    Tone::kNotable};
        case RequestStep::kAnswered:
            return {};
        case RequestStep::kRejectedStale:
            return {_("{client} did not take {server}'s answer to {command}: its state ended at "
                      "{state}, and "
                      "{client} had seen a newer one."),
                    kAskTheLeader, Tone::kNotable};
    }
    RAFT_CHECK(false);
}

constexpr MsgId kRedirectedNowhere =
    _("{server} did not lead and named no leader to {client}, which had to look elsewhere.");

DescriptionTemplate TemplateFor(RequestStatus status) {
    switch (status) {
        case RequestStatus::kWaiting:
            return {_("{client} still waited for the answer to {command}."), kAskTheLeader,
                    Tone::kPlain};
        case RequestStatus::kDone:
            return {_("{client} got the answer to {command}: it was done{value}."), kAnswered,
                    Tone::kGood};
        case RequestStatus::kRefused:
            return {_("{client} was refused {command}: {server} did not lead{instead}."),
                    kAskTheLeader, Tone::kNotable};
        case RequestStatus::kLost:
            return {_("{client}'s {command} was lost: its entry gave way to another and was never "
                      "executed."),
                    {_("An entry that is not committed can be replaced by a later leader's."),
                     "§5.3", "§3.5"},
                    Tone::kBad};
        case RequestStatus::kFailed:
            return {_("{client} got no answer to {command}: it could not know whether it was "
                      "executed."),
                    kSessions, Tone::kBad};
        case RequestStatus::kExpired:
            return {_("{client} was told that its session was over: {command} was not executed."),
                    kSessions, Tone::kNotable};
    }
    RAFT_CHECK(false);
}

constexpr MsgId kValueNow = _(", and the value was {value}");
constexpr MsgId kLeaderInstead = _(", {leader} did as far as it knew");
// The server may still be the leader: one that is transferring leadership also rejects commands.
constexpr MsgId kRefusedNowhere =
    _("{client} was refused {command}: {server} did not take it, and named no leader.");

// ---- Reads ----

// Returns the rule that says how a read in `mode` is served and what it guarantees.
RuleCitation SourceOf(ReadMode mode) {
    switch (mode) {
        case ReadMode::kReadIndex:
            return {_("Like any operation, a read by readIndex sees all that was answered before "
                      "it was asked."),
                    "§8", "§6.4"};
        case ReadMode::kLease:
            return {
                _("A leader with a lease need not ask anybody: nobody else can have been elected."),
                "§8", "§6.4.1"};
        case ReadMode::kFollowerLease:
            return {_("A follower with a lease answers from its own log; its leader commits "
                      "nothing that is not "
                      "in there. This is in neither text; quorum leases work in this manner."),
                    "", ""};
        case ReadMode::kValidated:
            return {_("A validated read promises that what a client sees never goes back; it can "
                      "be out of date."),
                    "", ""};
        case ReadMode::kSnapshot:
            return {_("A snapshot read is answered by any server, from one state that was true "
                      "once; it can be "
                      "out of date."),
                    "", ""};
        case ReadMode::kLocal:
            return {_("A local read takes what this server has applied and promises nothing more: "
                      "it can be out "
                      "of date."),
                    "", ""};
    }
    RAFT_CHECK(false);
}

// A read is never appended to the log.
DescriptionTemplate ReadTemplateFor(RequestStep step) {
    switch (step) {
        case RequestStep::kAsked:
            return {_("{client} asked {server}: {command} ({mode})."), kNoRule, Tone::kPlain};
        case RequestStep::kAppended:
            return {_("{server} took the read of {client}, {command}, into its log as the entry "
                      "{entry}."),
                    kNoRule, Tone::kPlain};
        case RequestStep::kRedirected:
            return {
                _("{server} could not answer the read itself; it sent {client} on to {leader}."),
                kNoRule, Tone::kPlain};
        case RequestStep::kForwarded:
            return TemplateFor(step);
        case RequestStep::kRetried:
            return {_("{client} asked again, {server} this time: {command} ({mode})."), kNoRule,
                    Tone::kNotable};
        case RequestStep::kAnswered:
            return {};
        case RequestStep::kRejectedStale:
            return {_("{client} did not take {server}'s answer to {command}: its state ended at "
                      "{state}, and "
                      "{client} had seen a newer one."),
                    kNoRule, Tone::kNotable};
    }
    RAFT_CHECK(false);
}

constexpr MsgId kReadNowhere =
    _("{server} could not answer the read itself and named no leader to {client}.");

DescriptionTemplate ReadTemplateFor(RequestStatus status) {
    switch (status) {
        case RequestStatus::kWaiting:
            return {_("{client} still waited for the answer to {command} ({mode})."), kNoRule,
                    Tone::kPlain};
        case RequestStatus::kDone:
            return {_("{client} got the answer to {command} ({mode}) from {server}: {found}, as of "
                      "{state}."),
                    kNoRule, Tone::kGood};
        case RequestStatus::kRefused:
            return {_("{client} was refused {command} ({mode}): {server} could not answer "
                      "it{instead}."),
                    kNoRule, Tone::kNotable};
        case RequestStatus::kLost:
            return {_("{client}'s {command} ({mode}) was lost."), kNoRule, Tone::kBad};
        case RequestStatus::kFailed:
            return {_("{client} got no answer to {command} ({mode})."), kNoRule, Tone::kBad};
        case RequestStatus::kExpired:
            return {_("{client} was told that its session was over: {command} ({mode}) was not "
                      "answered."),
                    kNoRule, Tone::kNotable};
    }
    RAFT_CHECK(false);
}

constexpr MsgId kFound = _("the value was {value}");
constexpr MsgId kNotFound = _("there was no such key");
constexpr MsgId kEmptyState = _("the empty state");

DescriptionTemplate WordingOfCommand(const RequestEvent& event) {
    DescriptionTemplate wording = TemplateFor(event.step);
    if (event.step == RequestStep::kAnswered) wording = TemplateFor(event.status);
    if (event.step == RequestStep::kRedirected && !event.leader) wording.text = kRedirectedNowhere;
    const bool refused =
        event.step == RequestStep::kAnswered && event.status == RequestStatus::kRefused;
    if (refused && !event.leader) wording.text = kRefusedNowhere;
    if (event.step == RequestStep::kAnswered && event.status == RequestStatus::kFailed &&
        event.leader) {
        wording.text =
            _("{client} got an error for {command}: {leader} led no more. The entry stayed in its "
              "log, and could still be executed.");
    }
    return wording;
}

DescriptionTemplate WordingOfRead(const RequestEvent& event) {
    DescriptionTemplate wording = ReadTemplateFor(event.step);
    if (event.step == RequestStep::kAnswered) wording = ReadTemplateFor(event.status);
    if (event.step == RequestStep::kRedirected && !event.leader) wording.text = kReadNowhere;
    wording.source = SourceOf(*event.read);
    return wording;
}

}  // namespace

EventDescription DescribeBody(const EventFormatter& formatter, const RequestEvent& event) {
    const std::string leader = formatter.Server(event.leader);
    const std::string value =
        event.value ? formatter.FormatText(kValueNow, {{"value", *event.value}}) : "";
    const std::string found = event.value ? formatter.FormatText(kFound, {{"value", *event.value}})
                                          : std::string(formatter.In(kNotFound));
    return formatter.Say(
        event.read ? WordingOfRead(event) : WordingOfCommand(event),
        {{"client", PrintClient(event.client)},
         {"command", event.command},
         {"mode", event.read ? NameOf(*event.read) : ""},
         {"entry", formatter.Entry(event.entry)},
         {"state",
          event.state.index == 0 ? formatter.In(kEmptyState) : formatter.Entry(event.state)},
         {"leader", leader},
         {"instead",
          event.leader ? formatter.FormatText(kLeaderInstead, {{"leader", leader}}) : ""},
         {"value", value},
         {"found", found}});
}

// ---- Messages ----

namespace {

constexpr RuleCitation kNoDelivery = {
    _("Raft counts on no message to arrive: whoever gets no answer sends again, and a message that "
      "arrives twice, late or out of order does no harm."),
    "§5.5", "§3.7"};

// For `kSent` the rule depends on the message type; for `kLost` the text depends on the reason.
DescriptionTemplate TemplateFor(MessageFate fate) {
    switch (fate) {
        case MessageFate::kSent:
            return {_("{from} sent {message} to {to}{content}."), kNoRule, Tone::kPlain};
        case MessageFate::kInjected:
            return {_("{message} from {from} to {to} was made up by hand{content}."), kNoRule,
                    Tone::kNotable};
        case MessageFate::kDuplicated:
            return {
                _("{message} from {from} to {to} was put on its link a second time, as a copy of "
                  "#{original}."),
                kNoDelivery, Tone::kNotable};
        case MessageFate::kDelivered:
            return {_("{to} received {message} from {from}{content}."), kNoRule, Tone::kPlain};
        case MessageFate::kLost:
            return {{}, kNoDelivery, Tone::kBad};
        case MessageFate::kDropped:
            return {_("{message} from {from} to {to} was dropped by hand."), kNoDelivery,
                    Tone::kBad};
        case MessageFate::kHeld:
            return {_("{message} from {from} to {to} was held on its link."), kNoDelivery,
                    Tone::kNotable};
        case MessageFate::kReleased:
            return {_("{message} from {from} to {to} was released."), kNoRule, Tone::kPlain};
        case MessageFate::kDelayed:
            return {_("{message} from {from} to {to} was delayed{due}."), kNoDelivery,
                    Tone::kNotable};
    }
    RAFT_CHECK(false);
}

MsgId WordsOf(LossReason reason) {
    switch (reason) {
        case LossReason::kNone:
            return _("{message} from {from} to {to} was lost.");
        case LossReason::kChance:
            return _("{message} from {from} to {to} was lost by chance.");
        case LossReason::kCut:
            return _("{message} from {from} to {to} was lost: the link was cut.");
        case LossReason::kReceiverDown:
            return _("{message} from {from} to {to} was lost: {to} was not running.");
        case LossReason::kSenderStopped:
            return _("{message} from {from} to {to} was lost: {from} stopped before it had left.");
    }
    RAFT_CHECK(false);
}

constexpr MsgId kDueAt = _(" until {due_at}");

constexpr RuleCitation kVoteRequests = {
    _("A candidate asks all voters for their votes, in parallel, and says where its log ends."),
    "§5.2", "§3.4"};
constexpr RuleCitation kAnswers = {_("An answer leaves only when what it promises is on disk."),
                                   "Fig. 2", "§3.8"};
constexpr RuleCitation kHeartbeats = {
    _("A leader sends heartbeats, AppendEntries without entries, to "
      "keep its followers from standing for election."),
    "§5.2", "§3.4"};
constexpr RuleCitation kReplication = {
    _("The leader sends new entries to all others, and goes on until "
      "each of them has stored them."),
    "§5.3", "§3.5"};

constexpr RuleCitation kPreVotes = {
    _("A pre-vote asks who would vote in the next term; no term rises, "
      "nothing is written, and the answer promises nothing."),
    "", "§9.6"};
constexpr RuleCitation kSnapshots = {
    _("A leader sends its snapshot to a follower that needs entries which are compacted away."),
    "§7", "§5.1"};
constexpr RuleCitation kHandOver = {
    _("TimeoutNow tells the target of a leadership transfer to stand for election at once."), "",
    "§3.10"};
constexpr RuleCitation kFollowerReads = {
    _("A follower can serve a read once it has applied what was "
      "committed when it asked its leader."),
    "", "§6.4"};

RuleCitation SourceOf(MessageType type) {
    switch (type) {
        case MessageType::kRequestVote:
            return kVoteRequests;
        case MessageType::kRequestVoteReply:
            return kAnswers;
        case MessageType::kPreVote:
        case MessageType::kPreVoteReply:
            return kPreVotes;
        case MessageType::kAppendEntries:
            return kReplication;
        case MessageType::kAppendEntriesReply:
            return kAnswers;
        case MessageType::kInstallSnapshot:
            return kSnapshots;
        case MessageType::kInstallSnapshotReply:
            return kAnswers;
        case MessageType::kTimeoutNow:
            return kHandOver;
        case MessageType::kReadIndex:
        case MessageType::kReadIndexReply:
            return kFollowerReads;
    }
    RAFT_CHECK(false);
}

// ---- Message contents ----

constexpr MsgId kMessageName = _("{type} #{id} of term {term}");
constexpr MsgId kHeartbeat = _("Heartbeat");
constexpr MsgId kGranted = _(": vote granted");
constexpr MsgId kRefused = _(": vote refused");
constexpr MsgId kWouldGrant = _(": it would vote so");
constexpr MsgId kWouldRefuse = _(": it would not vote so");
constexpr MsgId kLogEnds = _(": its log {end}");
constexpr MsgId kForLeader = _(", and its leader wants it to lead");
constexpr MsgId kEntriesAfter = _(": {count} {after}");
constexpr MsgId kLeaseAlone = _(": with a lease of {length}");
constexpr MsgId kLeaseToo = _(", with a lease of {length}");
constexpr MsgId kAgreed = _(": agreed up to index {index}");
constexpr MsgId kNotAgreed = _(": refused after index {index}");
constexpr MsgId kWholeSnapshot = _(": all {size} bytes of the snapshot up to {last}");
constexpr MsgId kLastChunk =
    _(": bytes {from} to {to}, the last ones, of the snapshot up to {last}");
constexpr MsgId kChunk = _(": bytes {from} to {to} of the snapshot up to {last}");
constexpr MsgId kInstalled = _(": the snapshot up to index {index} is done with");
constexpr MsgId kStored = _(": {stored} bytes of the snapshot up to index {index} are stored");
constexpr MsgId kGoOnFrom =
    _(": refused, go on from byte {stored} of the snapshot up to index {index}");
constexpr MsgId kTermIsOver = _(": refused, that term is over");
constexpr MsgId kStandNow = _(": stand for election now");
constexpr MsgId kAsksIndex = _(": asks which index read {read} must wait for");
constexpr MsgId kTellsIndex = _(": read {read} must wait for index {index}");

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
        std::string text =
            formatter.FormatText(kLogEnds, {{"end", formatter.LogEnd(request.last_log)}});
        if (request.transfer) text += formatter.In(kForLeader);
        return text;
    }
    std::string operator()(const RequestVoteReply& reply) const {
        if (reply.pre) return formatter.In(reply.vote_granted ? kWouldGrant : kWouldRefuse);
        return formatter.In(reply.vote_granted ? kGranted : kRefused);
    }
    std::string operator()(const AppendEntries& append) const {
        std::string text;
        if (!append.entries.empty()) {
            text = formatter.FormatText(kEntriesAfter,
                                        {{"count", formatter.EntryCount(append.entries.size())},
                                         {"after", formatter.After(append.prev_log)}});
        }
        if (append.lease > 0) {
            text += formatter.FormatText(text.empty() ? kLeaseAlone : kLeaseToo,
                                         {{"length", PrintDuration(append.lease)}});
        }
        return text;
    }
    std::string operator()(const AppendEntriesReply& reply) const {
        if (reply.success) {
            return formatter.FormatText(kAgreed, {{"index", reply.match_index}});
        }
        if (IsToOldLeader(reply)) return formatter.In(kTermIsOver);
        return formatter.FormatText(kNotAgreed, {{"index", reply.prev_log_index}});
    }
    std::string operator()(const InstallSnapshot& install) const {
        const std::uint64_t size = install.data == nullptr ? 0 : install.data->size();
        const bool whole = install.offset == 0 && install.done;
        return formatter.FormatText(whole          ? kWholeSnapshot
                                    : install.done ? kLastChunk
                                                   : kChunk,
                                    {{"size", size},
                                     {"from", install.offset},
                                     {"to", install.offset + size},
                                     {"last", formatter.Entry(install.last_included)}});
    }
    std::string operator()(const InstallSnapshotReply& reply) const {
        return formatter.FormatText(
            IsToOldLeader(reply) ? kTermIsOver
            : reply.done         ? kInstalled
            : reply.success      ? kStored
                                 : kGoOnFrom,
            {{"stored", reply.stored}, {"index", reply.last_included_index}});
    }
    std::string operator()(const TimeoutNow& /*told*/) const { return formatter.In(kStandNow); }
    std::string operator()(const ReadIndex& asked) const {
        return formatter.FormatText(kAsksIndex, {{"read", asked.read}});
    }
    std::string operator()(const ReadIndexReply& reply) const {
        return formatter.FormatText(kTellsIndex, {{"read", reply.read}, {"index", reply.index}});
    }
};

// The first-person paraphrases of messages start here.
std::string Id(EntryId id) {
    return "(" + std::to_string(id.index) + ", t" + std::to_string(id.term) + ")";
}

struct SaysItself {
    using Lines = std::vector<LocalizedText>;

    Lines operator()(const RequestVote& vote) const {
        Lines lines{FormatText(_("my log ends at {id}"), {{"id", Id(vote.last_log)}})};
        if (vote.pre) lines.emplace_back(_("would you vote for me? no term has risen yet"));
        if (vote.transfer) lines.emplace_back(_("our leader wants me to take over"));
        return lines;
    }
    Lines operator()(const RequestVoteReply& reply) const {
        if (reply.pre) {
            return {reply.vote_granted ? _("I would vote for you") : _("I would not vote for you")};
        }
        return {reply.vote_granted ? _("vote granted") : _("vote refused")};
    }
    Lines operator()(const AppendEntries& append) const {
        Lines lines{FormatText(_("prev {prev} · commit {commit}"),
                               {{"prev", Id(append.prev_log)}, {"commit", append.leader_commit}})};
        if (append.lease > 0) {
            lines.push_back(FormatText(_("with a lease of {length}"),
                                       {{"length", PrintDuration(append.lease)}}));
        }
        constexpr std::size_t kShown = 4;
        const std::size_t count = append.entries.size();
        std::string text;
        for (std::size_t i = 0; i < std::min(count, kShown); ++i) {
            const raft::Entry& entry = append.entries[i];
            text += "  " + PrintEntryContent(entry) + " (t" + std::to_string(entry.term) + ")";
        }
        lines.push_back(count == 0       ? LocalizedText(_("no entries: a heartbeat"))
                        : count > kShown ? FormatText(_("entries{entries}  and {n} more"),
                                                      {{"entries", text}, {"n", count - kShown}})
                                         : FormatText(_("entries{entries}"), {{"entries", text}}));
        return lines;
    }
    Lines operator()(const AppendEntriesReply& reply) const {
        if (reply.success) {
            return {FormatText(_("success · our logs agree up to {match}"),
                               {{"match", reply.match_index}})};
        }
        if (IsToOldLeader(reply)) return {_("refused · your term is over")};
        return {FormatText(_("refused at prev {prev} · my log ends at {last}"),
                           {{"prev", reply.prev_log_index}, {"last", reply.last_log_index}})};
    }
    Lines operator()(const InstallSnapshot& install) const {
        const std::uint64_t size = install.data == nullptr ? 0 : install.data->size();
        return {FormatText(_("snapshot up to {id}"), {{"id", Id(install.last_included)}}),
                FormatText(
                    install.done ? _("bytes {from} to {to}, the last") : _("bytes {from} to {to}"),
                    {{"from", install.offset}, {"to", install.offset + size}})};
    }
    Lines operator()(const InstallSnapshotReply& reply) const {
        if (reply.done) {
            return {FormatText(_("snapshot up to index {index} done with"),
                               {{"index", reply.last_included_index}})};
        }
        if (IsToOldLeader(reply)) return {_("refused · your term is over")};
        return {
            FormatText(reply.success ? _("bytes stored: {n}") : _("refused · bytes stored: {n}"),
                       {{"n", reply.stored}})};
    }
    Lines operator()(const TimeoutNow& /*told*/) const {
        return {_("stand for election now: I hand over to you")};
    }
    Lines operator()(const ReadIndex& asked) const {
        return {FormatText(_("which index must read {read} wait for?"), {{"read", asked.read}})};
    }
    Lines operator()(const ReadIndexReply& reply) const {
        return {FormatText(_("read {read} must wait for index {index}"),
                           {{"read", reply.read}, {"index", reply.index}})};
    }
};

}  // namespace

std::vector<LocalizedText> ParaphraseMessage(const Message& message) {
    return std::visit(SaysItself{}, message.body);
}

std::string EventFormatter::Named(const MessageEvent& message) const {
    const char* type =
        IsHeartbeat(message.message) ? In(kHeartbeat) : NameOf(TypeOf(message.message));
    return FormatText(kMessageName,
                      {{"type", type}, {"id", message.id}, {"term", message.message.term}});
}

std::string EventFormatter::Content(const Message& message) const {
    if (event_.plain) return {};
    return std::visit(ContentOf{*this}, message.body);
}

EventDescription DescribeBody(const EventFormatter& formatter, const MessageEvent& event) {
    DescriptionTemplate wording = TemplateFor(event.fate);
    if (event.fate == MessageFate::kLost) {
        wording.text = WordsOf(event.loss);
    }
    if (event.fate == MessageFate::kSent) {
        wording.source = IsHeartbeat(event.message) ? kHeartbeats : SourceOf(TypeOf(event.message));
    }
    const std::string due =
        event.due_at ? formatter.FormatText(kDueAt, {{"due_at", PrintDuration(*event.due_at)}})
                     : "";
    return formatter.Say(wording, {{"from", PrintServer(event.message.from)},
                                   {"to", PrintServer(event.message.to)},
                                   {"message", formatter.Named(event)},
                                   {"content", formatter.Content(event.message)},
                                   {"original", event.original},
                                   {"due", due}});
}

// ---- Disks, timers, servers, links, violations ----

namespace {

// ---- Disk, state machine, timers ----

constexpr DescriptionTemplate kDurable = {
    _("{server}'s disk held term {term}, {vote} and the log up to index {last}{snapshot} from here "
      "on."),
    {_("Term, vote and log must be on disk before an answer that rests on them leaves: a restart "
       "must not make the server forget what it promised."),
     "Fig. 2", "§3.8"},
    Tone::kPlain};
constexpr DescriptionTemplate kWriting = {
    _("{server} began to write term {term}, {vote} and the log up to index {last}{snapshot} to its "
      "disk."),
    {_("A write takes time; answers that rest on it wait, a leader's AppendEntries need not."),
     "Fig. 2", "§10.2.1"},
    Tone::kPlain};
constexpr MsgId kVoteFor = _("a vote for {voted}");
constexpr MsgId kWithSnapshot = _(" (with the snapshot up to index {index})");
constexpr MsgId kNoVote = _("no vote");

constexpr DescriptionTemplate kApplied = {
    _("{server} applied index {index}, an entry of term {term}, to its state machine."),
    {_("Committed entries are applied in the order of the log, so all state machines go through "
       "the same states."),
     "§5.3", "§3.5"},
    Tone::kGood};

constexpr DescriptionTemplate kRestored = {
    _("{server} took the state of the snapshot up to index {index}, an entry of term {term}, in "
      "place of its own."),
    {_("A snapshot holds the state that the entries before it lead to, client sessions included."),
     "§7", "§5.1"},
    Tone::kGood};

DescriptionTemplate TemplateFor(Timer timer) {
    switch (timer) {
        case Timer::kElection:
            return {_("{server}'s election timer ran out."),
                    {_("It had heard from no leader, and voted for nobody, for as long as its "
                       "timer was set."),
                     "§5.2", "§3.4"},
                    Tone::kNotable};
        case Timer::kHeartbeat:
            return {_("{server}'s heartbeat was due."), kHeartbeats, Tone::kPlain};
        case Timer::kQuorum:
            return {_("{server} had to look whether it still hears a majority."),
                    {_("With CheckQuorum a leader that hears no majority for too long, usually an "
                       "election timeout, steps down."),
                     "", "§6.2"},
                    Tone::kPlain};
        case Timer::kTransfer:
            return {_("{server}'s time to hand over its leadership ran out."),
                    {_("A leadership transfer that does not succeed within an election timeout is "
                       "given up."),
                     "", "§3.10"},
                    Tone::kNotable};
        case Timer::kLeases:
            return {
                _("{server} had waited long enough for follower leases to end."),
                {_("What a leased follower does not hold may be committed once its lease is over."),
                 "", ""},
                Tone::kPlain};
    }
    RAFT_CHECK(false);
}

// ---- Servers and links ----

constexpr RuleCitation kCrashes = {
    _("A crash loses what is not on disk: role, commit index, what was applied, and what a leader "
      "knows of its followers. Term, vote and log stay."),
    "§5.5, Fig. 2", "§3.7, §3.8"};

DescriptionTemplate TemplateFor(LifecycleChange change) {
    switch (change) {
        case LifecycleChange::kCrashed:
            return {_("{server} crashed."), kCrashes, Tone::kBad};
        case LifecycleChange::kRestarted:
            return {_("{server} restarted from its disk."), kCrashes, Tone::kGood};
        case LifecycleChange::kPaused:
            return {_("{server} paused: its process stood still."),
                    {_("A process that stands still loses nothing but time; to the others it looks "
                       "crashed."),
                     "§5.5", "§3.7"},
                    Tone::kBad};
        case LifecycleChange::kResumed:
            return {_("{server} went on."), kNoRule, Tone::kGood};
        case LifecycleChange::kWiped:
            return {_("{server} lost everything on its disk."),
                    {_("Raft takes it that disks keep what they hold. A server that forgot its "
                       "vote and its log "
                       "can undo what it promised. So remove it from the cluster and add it anew: "
                       "then it votes "
                       "again only when it has caught up."),
                     "Fig. 2", "§3.8"},
                    Tone::kBad};
    }
    RAFT_CHECK(false);
}

constexpr MsgId kCrashedAt = _("{server} crashed at its stage {stage}.");

constexpr DescriptionTemplate kEdited = {
    _("{server}'s disk was edited by hand: term {term}, {vote}; its log {end}."),
    {_("Raft takes it that disks keep what they hold. From here on its promises hold only as far "
       "as this server's past was not needed for them."),
     "Fig. 2", "§3.8"},
    Tone::kBad};

constexpr DescriptionTemplate kCut = {
    _("The link from {from} to {to} was cut."),
    {_("A minority that is cut off can elect no leader and commit nothing: "
       "for both a majority is needed."),
     "§5.2", "§3.4"},
    Tone::kBad};
constexpr DescriptionTemplate kHealed = {_("The link from {from} to {to} was mended."), kNoRule,
                                         Tone::kGood};

// ---- Other events ----

constexpr DescriptionTemplate kCommand = {_("Command: {text}"), kNoRule, Tone::kNotable};
constexpr DescriptionTemplate kViolation = {
    _("{name} was violated: {detail}{clash}"),
    {_("Raft guarantees this property as long as every server keeps to the rules; where it fails, "
       "a rule is broken on purpose, or a disk has lost what it held."),
     "Fig. 3", "Fig. 3.2"},
    Tone::kBad};
constexpr DescriptionTemplate kNotLinearizable = {
    _("Linearizability was violated: {detail}{clash}"),
    {_("To its clients the cluster looks like one machine: every operation takes effect at once, "
       "between its asking and its answer, and only once. Where this fails, a rule is broken on "
       "purpose, or a disk has lost what it held."),
     "§8", "§6.3"},
    Tone::kBad};
constexpr MsgId kClash = _(" (It clashes with event {clash}.)");

// ---- Stalls ----

DescriptionTemplate TemplateFor(Stall stall) {
    switch (stall) {
        case Stall::kNoLeader:
            return {_("There was no leader for {length}: {cause}."),
                    {_("Only a leader takes commands, so without one the cluster stands still; it "
                       "needs a "
                       "majority that runs and reaches one another, and election timeouts that are "
                       "long and "
                       "random enough."),
                     "§5.6", "§3.9"},
                    Tone::kBad};
        case Stall::kLeaderChurn:
            return {
                _("One leader followed the other for {length}, though none had failed: {cause}."),
                {_("A leader keeps its place by its heartbeats; a cluster that elects without end "
                   "gets "
                   "nothing else done."),
                 "§5.6", "§3.9"},
                Tone::kBad};
        case Stall::kNoCommit:
            return {_("For {length} the leader could neither commit old entries nor answer reads: "
                      "{cause}."),
                    {_("A new leader's no-op is an entry of its own term: once it is committed, "
                       "what came before "
                       "it is. Without it, older entries wait for the next command."),
                     "§8", "§6.4"},
                    Tone::kBad};
        case Stall::kAlone:
            return {_("For {length} the leader got nothing done of what waited: {cause}."),
                    {_("A leader needs the receipts of a majority. Without one nothing is lost, "
                       "and nothing gets "
                       "done."),
                     "§5.3", "§3.9"},
                    Tone::kBad};
        case Stall::kNoProgress:
            return {_("A request or log entry made no progress for {length}, although {server} is "
                      "leader and hears a majority: {cause}."),
                    {_("Heartbeats show that a leader is running, not that it makes progress. Raft "
                       "does not replace a leader that keeps sending them."),
                     "§5.2", "§3.4"},
                    Tone::kBad};
        case Stall::kLagging:
            return {_("{server} did not catch up for {length}, although it is running and "
                      "connected to the cluster: {cause}."),
                    {_("A leader commits without its slowest followers. Until they catch up, the "
                       "cluster tolerates fewer failures."),
                     "§5.3", "§3.5"},
                    Tone::kBad};
    }
    RAFT_CHECK(false);
}

MsgId WordsOf(StallCause cause) {
    switch (cause) {
        case StallCause::kTooFewRunning:
            return _("only {count} of the voters ran, and {needed} are a majority");
        case StallCause::kCutOff:
            return _(
                "no server reached a majority of the voters, {needed}; the best one reached "
                "{count}");
        case StallCause::kSplitVotes:
            return _("nobody won {count} elections in a row");
        case StallCause::kDeposed:
            return _(
                "{count} leaders that ran and were reached were deposed by timeouts of others");
        case StallCause::kLeftEarly:
            return _("{count} leaders gave up at once, since they had been removed");
        case StallCause::kNoOwnEntry:
            return _("it had no entry of its own term to count");
        case StallCause::kUnheard:
            return _(
                "too few answers reached it; with itself it had {count} of the voters, and "
                "{needed} are a "
                "majority");
        case StallCause::kSlowDisks:
            return _(
                "only {count} of the connected voters could finish a disk write within an election "
                "timeout, and {needed} are a majority");
        case StallCause::kOwnDisk:
            return _("a write to its disk can take longer than an election timeout");
        case StallCause::kLeaderDisk:
            return _("the leader was waiting for its own disk before sending entries");
        case StallCause::kLeaderCut:
            return _("its link to the leader is cut");
        case StallCause::kSnapshots:
            return _(
                "it needed {count} snapshots in a row, because the leader compacted its log during "
                "each transfer");
        case StallCause::kNoRetry:
            return _("the client sent its request to another server and does not retry");
        case StallCause::kNotKnown:
            return _("the reason is not known");
    }
    RAFT_CHECK(false);
}

constexpr DescriptionTemplate kSaid = {_("{text}"), kNoRule, Tone::kNotable};

std::string PropertyName(const EventFormatter& formatter, const ViolationEvent& event) {
    for (std::size_t i = 0; i < kProperties; ++i) {
        const MsgId names = NamesOf(static_cast<Property>(i));
        if (event.name == names.english()) return formatter.In(names);
    }
    return event.name;
}

std::string VoteOf(const EventFormatter& formatter, const HardState& hard) {
    return hard.vote ? formatter.FormatText(kVoteFor, {{"voted", PrintServer(*hard.vote)}})
                     : formatter.In(kNoVote);
}

}  // namespace

EventDescription DescribeBody(const EventFormatter& formatter, const PersistEvent& event) {
    const std::string snapshot =
        event.snapshot_index == 0
            ? ""
            : formatter.FormatText(kWithSnapshot, {{"index", event.snapshot_index}});
    return formatter.Say(event.durable ? kDurable : kWriting,
                         {{"term", event.hard.term},
                          {"vote", VoteOf(formatter, event.hard)},
                          {"last", event.last_index},
                          {"snapshot", snapshot}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const AppliedEvent& event) {
    return formatter.Say(event.restored ? kRestored : kApplied,
                         {{"index", event.index}, {"term", event.term}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const LifecycleEvent& event) {
    if (event.graceful)
        return formatter.Say({_("{server} was stopped in good order."), kNoRule, Tone::kNotable},
                             {});
    DescriptionTemplate wording = TemplateFor(event.change);
    if (event.change == LifecycleChange::kCrashed && event.stage) wording.text = kCrashedAt;
    return formatter.Say(wording, {{"stage", event.stage ? NameOf(*event.stage) : ""}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const EditEvent& event) {
    return formatter.Say(kEdited, {{"term", event.hard.term},
                                   {"vote", VoteOf(formatter, event.hard)},
                                   {"end", formatter.LogEnd(event.last)}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const LinkEvent& event) {
    return formatter.Say(event.change == LinkChange::kCut ? kCut : kHealed,
                         {{"from", PrintServer(event.from)}, {"to", PrintServer(event.to)}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const CommandEvent& event) {
    return formatter.Say(kCommand, {{"text", event.text}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const TimerFired& event) {
    return formatter.Say(TemplateFor(event.timer), {});
}

EventDescription DescribeBody(const EventFormatter& formatter, const ViolationEvent& event) {
    const bool linearizability = event.name == NameOf(Property::kLinearizability);
    const std::string conflicting_event =
        event.conflicting_event == 0
            ? ""
            : formatter.FormatText(kClash, {{"clash", event.conflicting_event}});
    return formatter.Say(linearizability ? kNotLinearizable : kViolation,
                         {{"name", PropertyName(formatter, event)},
                          {"detail", formatter.In(event.detail)},
                          {"clash", conflicting_event}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const StallEvent& event) {
    const MsgId& cause = WordsOf(event.cause);
    return formatter.Say(TemplateFor(event.stall),
                         {{"length", PrintDuration(event.lasted)},
                          {"cause", formatter.FormatText(cause, {{"count", event.count},
                                                                 {"needed", event.needed}})}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const SayEvent& event) {
    return formatter.Say(kSaid, {{"text", formatter.In(event.text)}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const ObservedEvent& event) {
    const bool fault = event.state == ObservedServerState::kDown ||
                       event.state == ObservedServerState::kPaused ||
                       event.state == ObservedServerState::kCut;
    return {.text = formatter.In(event.text),
            .tone = fault                                         ? Tone::kBad
                    : event.state == ObservedServerState::kLeader ? Tone::kGood
                                                                  : Tone::kPlain};
}

}  // namespace raft::sim
