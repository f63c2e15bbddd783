// Describes events and classifies them by kind, importance and icon.

#include "raft/sim/story/describe.h"

#include <string>
#include <variant>

#include "raft/sim/language/script.h"

namespace raft::sim {

// ---- Descriptions ----

namespace {

constexpr Words kNobodyWord = _("nobody");
constexpr Words kEntry = _("(term {term}, index {index})");
constexpr Words kEndedAt = _("ended at {entry}");
constexpr Words kWasEmpty = _("was empty");
constexpr Words kAfter = _("after {entry}");
constexpr Words kFromBeginning = _("from the log's beginning");
constexpr Words kOneEntry = _("1 entry");
constexpr Words kEntries = _("{count} entries");
constexpr Words kOneIndex = _("index {first}");
constexpr Words kNoIndex = _("no entry");
constexpr Words kIndices = _("indices {first} to {last}");

Words WordsOf(Role role) {
    switch (role) {
        case Role::kFollower:
            return _("follower");
        case Role::kPreCandidate:
            return _("pre-candidate");
        case Role::kCandidate:
            return _("candidate");
        case Role::kLeader:
            return _("leader");
    }
    RAFT_CHECK(false);
}

}  // namespace

std::string Speaker::Fill(const Words& text, Gaps gaps) const {
    const auto filling = [&](std::string_view name) -> std::optional<std::string> {
        for (const auto& [gap, value] : gaps) {
            if (gap == name) return value;
        }
        return name == "server" ? std::optional(Server(event_.server)) : std::nullopt;
    };
    return FillPattern(In(text), language_, filling);
}

Sentence Speaker::Say(const Wording& wording, Gaps gaps) const {
    return {.text = Fill(wording.text, gaps),
            .rule = In(wording.source.rule),
            .paper = wording.source.paper,
            .dissertation = wording.source.dissertation,
            .tone = wording.tone};
}

std::string Speaker::Server(std::optional<NodeId> id) const {
    return id ? PrintServer(*id) : In(kNobodyWord);
}

std::string Speaker::Entry(EntryId id) const {
    return Fill(kEntry, {{"term", id.term}, {"index", id.index}});
}

std::string Speaker::LogEnd(EntryId last) const {
    return last.index == 0 ? In(kWasEmpty) : Fill(kEndedAt, {{"entry", Entry(last)}});
}

std::string Speaker::After(EntryId prev) const {
    return prev.index == 0 ? In(kFromBeginning) : Fill(kAfter, {{"entry", Entry(prev)}});
}

std::string Speaker::EntryCount(std::size_t count) const {
    return Fill(count == 1 ? kOneEntry : kEntries, {{"count", count}});
}

std::string Speaker::Indices(Index first, Index last) const {
    if (last < first) return In(kNoIndex);
    return Fill(first == last ? kOneIndex : kIndices, {{"first", first}, {"last", last}});
}

std::string Speaker::RoleName(Role role) const {
    return In(WordsOf(role));
}

namespace {

// Describes what happened without giving reasons, which would reveal a hidden bug.
struct Plainly {
    const Speaker& speaker;

    [[nodiscard]] Sentence Say(const Words& text, Speaker::Gaps gaps) const {
        return speaker.Say({text, kNoRule, Tone::kPlain}, gaps);
    }
    Sentence operator()(const RoleChanged& event) const {
        return Say(_("{server} became a {role} in term {term}."),
                   {{"role", speaker.RoleName(event.to)}, {"term", event.term}});
    }
    Sentence operator()(const TimerRestarted& event) const {
        return Say(_("{server} set its election timer to {length}."),
                   {{"length", PrintDuration(event.length)}});
    }
    Sentence operator()(const VoteJudged& event) const {
        const Words text = event.verdict == VoteVerdict::kGranted
                               ? _("{server} said yes to {candidate}, which stood for term {term}.")
                               : _("{server} said no to {candidate}, which stood for term {term}.");
        return Say(text, {{"candidate", PrintServer(event.candidacy.candidate)},
                          {"term", event.candidacy.term}});
    }
    Sentence operator()(const AppendJudged& event) const {
        return Say(_("{server} looked at {entries} of {leader} {after}."),
                   {{"entries", speaker.EntryCount(event.entries)},
                    {"leader", PrintServer(event.leader)},
                    {"after", speaker.After(event.prev)}});
    }
    Sentence operator()(const LogChanged& event) const {
        return Say(_("{server} changed its log, which then {end}."),
                   {{"end", speaker.LogEnd({event.last_term, event.last_index})}});
    }
    Sentence operator()(const CommitAdvanced& event) const {
        return Say(_("{server} committed up to index {index}."), {{"index", event.to}});
    }
    Sentence operator()(const MessageIgnored& event) const {
        return Say(_("{server} got a message of {sender} from term {term}."),
                   {{"sender", PrintServer(event.from)}, {"term", event.term}});
    }
    Sentence operator()(const ChangeJudged& /*event*/) const {
        return Say(_("{server} was asked to change the members."), {});
    }
    Sentence operator()(const ReadJudged& event) const {
        return Say(_("{server} went on with read {read}."), {{"read", event.read}});
    }
    // No other description depends on an injectable bug.
    Sentence operator()(const auto& event) const { return DescribeBody(speaker, event); }
};

}  // namespace

Sentence Describe(const Event& event, Language language) {
    const Speaker speaker(event, language);
    if (event.plain) return VisitBody(event, Plainly{speaker});
    return VisitBody(event, [&](const auto& body) { return DescribeBody(speaker, body); });
}

// ---- Classification ----

namespace {

using enum Weight;

void NoSuchKind() {}

// Returns the entry of `kEventKinds` that equals `name`. An unknown name is a compile error.
consteval const char* Kind(std::string_view name) {
    for (const char* const kind : kEventKinds) {
        if (kind == name) return kind;
    }
    NoSuchKind();
    return "";
}

EventSort SortOf(const RoleChanged& event) {
    const bool quiet = event.reason == RoleReason::kStarted || event.reason == RoleReason::kGiven;
    return {Kind("role"), quiet ? kNormal : kHeadline,
            event.to == Role::kLeader ? Sign::kLeader : Sign::kRole};
}
// A candidate's own term increment is a detail: its role change reports the election.
EventSort SortOf(const TermChanged& event) {
    return {Kind("term"), event.source ? kNormal : kDetail, Sign::kRole};
}
EventSort SortOf(const VoteJudged& event) {
    const bool granted = event.verdict == VoteVerdict::kGranted;
    const char* const kind = granted ? Kind("vote") : Kind("vote-refused");
    const char* const pre = granted ? Kind("prevote") : Kind("prevote-refused");
    return {event.pre ? pre : kind, kNormal, Sign::kVote};
}
EventSort SortOf(const VotedForSelf&) {
    return {Kind("vote"), kNormal, Sign::kVote};
}
EventSort SortOf(const VoteCounted& event) {
    return {event.pre ? Kind("prevote-counted") : Kind("vote-counted"),
            event.verdict == CountVerdict::kCounted ? kNormal : kDetail, Sign::kVote};
}
EventSort SortOf(const LeaderChanged& event) {
    return {Kind("leader"), event.leader ? kNormal : kDetail, Sign::kLeader};
}
EventSort SortOf(const TimerRestarted& event) {
    const bool wrong = event.reason == TimerReason::kVoteRefused;
    return {Kind("timer"), wrong ? kNormal : kDetail, Sign::kRole};
}
// Normal acceptance is a detail: the log change reports the new entries.
EventSort SortOf(const AppendJudged& event) {
    const bool smooth = event.verdict == AppendVerdict::kAccepted && !event.outdated &&
                        event.appended == event.entries;
    return {Kind("append"), smooth ? kDetail : kNormal, Sign::kLog};
}
// Appending a client's command is a detail: the request event reports it.
EventSort SortOf(const LogChanged& event) {
    return {Kind("log"), event.reason == LogReason::kProposed ? kDetail : kNormal, Sign::kLog};
}
EventSort SortOf(const ProgressJudged& event) {
    const bool quiet = event.reason == ProgressReason::kAlreadyKnown ||
                       event.reason == ProgressReason::kChunkStored ||
                       event.reason == ProgressReason::kChunkOutOfDate;
    return {Kind("progress"), quiet ? kDetail : kNormal, Sign::kLog};
}
EventSort SortOf(const CommitAdvanced&) {
    return {Kind("commit"), kNormal, Sign::kCommit};
}
EventSort SortOf(const CommitHeldBack&) {
    return {Kind("commit-held"), kNormal, Sign::kCommit};
}
EventSort SortOf(const ConfigurationChanged&) {
    return {Kind("config"), kNormal, Sign::kLog};
}
EventSort SortOf(const MessageIgnored&) {
    return {Kind("ignored"), kNormal, Sign::kMessage};
}
// An accepted proposal is a detail: the log change reports it.
EventSort SortOf(const ProposalJudged& event) {
    return {Kind("proposal"), event.accepted ? kDetail : kNormal, Sign::kClient};
}
EventSort SortOf(const SnapshotTaken&) {
    return {Kind("snapshot"), kNormal, Sign::kDisk};
}
// Intermediate chunks are details: the last chunk reports the whole snapshot.
EventSort SortOf(const SnapshotJudged& event) {
    const bool installed = event.verdict == SnapshotVerdict::kInstalled;
    return {installed ? Kind("snapshot-installed") : Kind("snapshot-chunk"),
            event.verdict == SnapshotVerdict::kStored ? kDetail : kNormal, Sign::kDisk};
}
EventSort SortOf(const ChangeJudged& event) {
    const bool accepted = event.verdict == ChangeVerdict::kAccepted;
    return {accepted ? Kind("change") : Kind("change-refused"), kNormal, Sign::kLog};
}
EventSort SortOf(const CatchUpNoted&) {
    return {Kind("catch-up"), kNormal, Sign::kLog};
}
EventSort SortOf(const TransferNoted& event) {
    const bool refused =
        event.reason == TransferReason::kNotLeader || event.reason == TransferReason::kToItself ||
        event.reason == TransferReason::kNotAVoter || event.reason == TransferReason::kUnderWay;
    return {refused ? Kind("transfer-refused") : Kind("transfer"), kNormal, Sign::kLeader};
}
// The intermediate steps of a read are details.
EventSort SortOf(const ReadJudged& event) {
    const bool quiet =
        event.reason == ReadReason::kJoinedRound || event.reason == ReadReason::kForwarded;
    return {Kind("read"), quiet ? kDetail : kNormal, Sign::kClient};
}
EventSort SortOf(const LeaseTaken& event) {
    return {Kind("lease"), event.reason == LeaseReason::kRenewed ? kDetail : kNormal,
            Sign::kLeader};
}

const char* EventKindOf(MessageFate fate) {
    switch (fate) {
        case MessageFate::kSent:
            return Kind("sent");
        case MessageFate::kInjected:
            return Kind("injected");
        case MessageFate::kDuplicated:
            return Kind("duplicated");
        case MessageFate::kDelivered:
            return Kind("delivered");
        case MessageFate::kLost:
            return Kind("lost");
        case MessageFate::kDropped:
            return Kind("dropped");
        case MessageFate::kHeld:
            return Kind("held");
        case MessageFate::kReleased:
            return Kind("released");
        case MessageFate::kDelayed:
            return Kind("delayed");
    }
    RAFT_CHECK(false);
}

const char* EventKindOf(LifeChange change) {
    switch (change) {
        case LifeChange::kCrashed:
            return Kind("crash");
        case LifeChange::kRestarted:
            return Kind("restart");
        case LifeChange::kPaused:
            return Kind("pause");
        case LifeChange::kResumed:
            return Kind("resume");
        case LifeChange::kWiped:
            return Kind("wipe");
    }
    RAFT_CHECK(false);
}

// A delivery is a detail: the receiver's own event reports the result.
EventSort SortOf(const MessageEvent& event) {
    const bool fault = event.fate == MessageFate::kLost || event.fate == MessageFate::kDropped;
    const auto* const reply = std::get_if<AppendEntriesReply>(&event.message.body);
    const auto* const stored = std::get_if<InstallSnapshotReply>(&event.message.body);
    const bool agreed =
        (reply != nullptr && reply->success) || (stored != nullptr && stored->success);
    const bool usual = event.fate == MessageFate::kDelivered ||
                       (event.fate == MessageFate::kSent && (agreed || IsHeartbeat(event.message)));
    return {EventKindOf(event.fate), usual ? kDetail : kNormal,
            fault ? Sign::kFault : Sign::kMessage};
}
EventSort SortOf(const PersistEvent& event) {
    return {event.durable ? Kind("persist") : Kind("persist-begun"), kDetail, Sign::kDisk};
}
// A detail, because it follows from the commit.
EventSort SortOf(const AppliedEvent&) {
    return {Kind("applied"), kDetail, Sign::kCommit};
}
EventSort SortOf(const LifeEvent& event) {
    const bool back =
        event.change == LifeChange::kRestarted || event.change == LifeChange::kResumed;
    return {EventKindOf(event.change), kHeadline, back ? Sign::kRestart : Sign::kCrash};
}
EventSort SortOf(const RequestEvent&) {
    return {Kind("request"), kNormal, Sign::kClient};
}
// A detail: a partition cuts many links, and its command event reports that.
EventSort SortOf(const LinkEvent& event) {
    return {event.change == LinkChange::kCut ? Kind("cut") : Kind("heal"), kDetail, Sign::kFault};
}
EventSort SortOf(const CommandEvent&) {
    return {Kind("command"), kNormal, Sign::kUser};
}
EventSort SortOf(const TimerFired&) {
    return {Kind("timeout"), kDetail, Sign::kRole};
}
EventSort SortOf(const ViolationEvent&) {
    return {Kind("violation"), kHeadline, Sign::kViolation};
}
EventSort SortOf(const StallEvent&) {
    return {Kind("stall"), kHeadline, Sign::kFault};
}
EventSort SortOf(const SayEvent&) {
    return {Kind("say"), kHeadline, Sign::kUser};
}
EventSort SortOf(const SeenEvent& event) {
    const bool small = !event.state || *event.state < SeenAs::kLeader;
    return {Kind("seen"), small ? kNormal : kHeadline, Sign::kRole};
}
EventSort SortOf(const EditEvent&) {
    return {Kind("edit"), kHeadline, Sign::kDisk};
}

}  // namespace

EventSort SortOf(const Event& event) {
    EventSort sort = VisitBody(event, [](const auto& body) { return SortOf(body); });
    const auto* const inside = std::get_if<raft::Event>(&event.body);
    const auto* const leader = inside == nullptr ? nullptr : std::get_if<LeaderChanged>(inside);
    // The new leader's own event is a detail: its role change reports the win.
    if (leader != nullptr && leader->leader == event.server) sort.weight = kDetail;
    return sort;
}

Phrase InAllLanguages(const Event& event) {
    Phrase told(Describe(event).text);
    for (std::size_t i = 1; i < Languages().size(); ++i) {
        const auto language = static_cast<Language>(i);
        told.Write(language, Describe(event, language).text);
    }
    return told;
}

}  // namespace raft::sim
