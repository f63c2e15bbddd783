// Describes events and classifies them by kind, importance and icon.

#include "raft/explain/events/describe.h"

#include <algorithm>
#include <variant>

#include "raft/sim/script/bug_table.h"
#include "raft/sim/types/print.h"

namespace raft::explain {

// ---- Descriptions ----

namespace {

constexpr MsgId kNobody = _("nobody");
constexpr MsgId kEntry = _("(term {term}, index {index})");
constexpr MsgId kEndedAt = _("ended at {entry}");
constexpr MsgId kWasEmpty = _("was empty");
constexpr MsgId kPrevLog = _("prevLogIndex {index}, prevLogTerm {term}");
constexpr MsgId kOneEntry = _("1 entry");
constexpr MsgId kEntries = _("{count} entries");
constexpr MsgId kSingleEntry = _("entry {first}");
constexpr MsgId kEntryRange = _("entries {first} to {last}");

MsgId RoleText(Role role) {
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

std::string EventFormatter::FormatText(const MsgId& text, FormatArgs args) const {
    return Substitute(In(text), args);
}

std::string EventFormatter::Substitute(std::string_view pattern, FormatArgs args) const {
    const auto lookup = [&](std::string_view name) -> std::optional<std::string> {
        for (const auto& [placeholder, value] : args) {
            if (placeholder == name) return value;
        }
        return name == "server" ? std::optional(Server(event_.server)) : std::nullopt;
    };
    return FormatPattern(pattern, language_, lookup);
}

EventDescription EventFormatter::Say(const DescriptionTemplate& description,
                                     FormatArgs args) const {
    EventDescription result{.text = FormatText(description.text, args),
                            .rule_text = In(description.citation.rule_text),
                            .paper_section = description.citation.paper_section,
                            .dissertation_section = description.citation.dissertation_section,
                            .tone = description.tone};
    if (event_.bugs.empty()) return result;
    for (const Bug bug : event_.bugs.List()) {
        // A bug without a `BugSpec::caption` is blamed only if the usual tone is `kBad`.
        const BugSpec& spec = sim::SpecOf(bug);
        if ((spec.caption.empty() && description.tone != Tone::kBad) || !ActsIn(bug, event_))
            continue;
        if (!spec.caption.empty()) result.text = Substitute(In(spec.caption), args);
        result.rule_text = FormatText(_("Bug {name} is injected. The correct behavior: {rule}"),
                                      {{"name", spec.name}, {"rule", In(spec.correct_rule_text)}});
        result.tone = Tone::kBad;
    }
    return result;
}

std::string EventFormatter::Server(std::optional<NodeId> id) const {
    return id ? PrintServer(*id) : In(kNobody);
}

std::string EventFormatter::Entry(EntryId id) const {
    return FormatText(kEntry, {{"term", id.term}, {"index", id.index}});
}

std::string EventFormatter::LogEnd(EntryId last) const {
    return last.index == 0 ? In(kWasEmpty) : FormatText(kEndedAt, {{"entry", Entry(last)}});
}

std::string EventFormatter::PrevLog(EntryId prev) const {
    return FormatText(kPrevLog, {{"index", prev.index}, {"term", prev.term}});
}

std::string EventFormatter::EntryCount(std::size_t count) const {
    return FormatText(count == 1 ? kOneEntry : kEntries, {{"count", count}});
}

std::string EventFormatter::EntryRange(Index first, Index last) const {
    return FormatText(first == last ? kSingleEntry : kEntryRange,
                      {{"first", first}, {"last", last}});
}

std::string EventFormatter::RoleName(Role role) const {
    return In(RoleText(role));
}

EventDescription Describe(const Event& event, Language language) {
    const EventFormatter formatter(event, language);
    return VisitBody(event, [&](const auto& body) { return DescribeBody(formatter, body); });
}

// ---- Classification ----

namespace {

using enum EventImportance;

void NoSuchKind() {}

// Returns the entry of `kEventKinds` that equals `name`. An unknown name is a compile error.
consteval const char* Kind(std::string_view name) {
    for (const char* const kind : kEventKinds) {
        if (kind == name) return kind;
    }
    NoSuchKind();
    return "";
}

EventClass ClassifyEvent(const RoleChanged& event) {
    return {Kind("role"), SpecOf(event.reason).importance,
            event.to == Role::kLeader ? EventIcon::kLeader : EventIcon::kRole};
}
// A candidate's own term increment is a detail: its role change reports the election.
EventClass ClassifyEvent(const TermChanged& event) {
    return {Kind("term"), event.sender ? kNormal : kDetail, EventIcon::kRole};
}
EventClass ClassifyEvent(const VoteJudged& event) {
    const bool granted = event.verdict == VoteVerdict::kGranted;
    const char* const kind = granted ? Kind("vote") : Kind("vote-refused");
    const char* const pre_vote_kind = granted ? Kind("prevote") : Kind("prevote-refused");
    return {event.is_pre_vote ? pre_vote_kind : kind, SpecOf(event.verdict).importance,
            EventIcon::kVote};
}
EventClass ClassifyEvent(const VotedForSelf&) {
    return {Kind("vote"), kNormal, EventIcon::kVote};
}
EventClass ClassifyEvent(const VoteCounted& event) {
    return {event.is_pre_vote ? Kind("prevote-counted") : Kind("vote-counted"),
            SpecOf(event.verdict).importance, EventIcon::kVote};
}
EventClass ClassifyEvent(const LeaderChanged& event) {
    return {Kind("leader"), event.leader ? kNormal : kDetail, EventIcon::kLeader};
}
EventClass ClassifyEvent(const TimerRestarted& event) {
    return {Kind("timer"), SpecOf(event.reason).importance, EventIcon::kRole};
}
// Normal acceptance is a detail: the log change reports the new entries.
EventClass ClassifyEvent(const AppendJudged& event) {
    const bool is_unusual = event.is_stale_term || event.appended_count != event.entry_count;
    return {Kind("append"), is_unusual ? kNormal : SpecOf(event.verdict).importance,
            EventIcon::kLog};
}
// Appending a client's command is a detail: the request event reports it.
EventClass ClassifyEvent(const LogChanged& event) {
    return {Kind("log"), SpecOf(event.reason).importance, EventIcon::kLog};
}
EventClass ClassifyEvent(const ProgressJudged& event) {
    return {Kind("progress"), SpecOf(event.reason).importance, EventIcon::kLog};
}
EventClass ClassifyEvent(const CommitAdvanced& event) {
    return {Kind("commit"), SpecOf(event.reason).importance, EventIcon::kCommit};
}
EventClass ClassifyEvent(const CommitHeldBack& event) {
    return {Kind("commit-held"), SpecOf(event.reason).importance, EventIcon::kCommit};
}
EventClass ClassifyEvent(const ConfigurationChanged& event) {
    return {Kind("config"), SpecOf(event.reason).importance, EventIcon::kLog};
}
EventClass ClassifyEvent(const MessageIgnored& event) {
    return {Kind("ignored"), SpecOf(event.reason).importance, EventIcon::kMessage};
}
// An accepted proposal is a detail: the log change reports it.
EventClass ClassifyEvent(const ProposalJudged& event) {
    return {Kind("proposal"), event.accepted ? kDetail : kNormal, EventIcon::kClient};
}
EventClass ClassifyEvent(const SnapshotTaken&) {
    return {Kind("snapshot"), kNormal, EventIcon::kDisk};
}
// Intermediate chunks are details: the last chunk reports the whole snapshot.
EventClass ClassifyEvent(const SnapshotJudged& event) {
    const bool installed = event.verdict == SnapshotVerdict::kInstalled;
    return {installed ? Kind("snapshot-installed") : Kind("snapshot-chunk"),
            SpecOf(event.verdict).importance, EventIcon::kDisk};
}
EventClass ClassifyEvent(const ChangeJudged& event) {
    const bool accepted = event.verdict == ChangeVerdict::kAccepted;
    return {accepted ? Kind("change") : Kind("change-refused"), SpecOf(event.verdict).importance,
            EventIcon::kLog};
}
EventClass ClassifyEvent(const CatchUpEvent& event) {
    return {Kind("catch-up"), SpecOf(event.reason).importance, EventIcon::kLog};
}
EventClass ClassifyEvent(const TransferEvent& event) {
    const bool is_rejected = SpecOf(event.reason).decision.outcome == RuleOutcome::kRejected;
    return {is_rejected ? Kind("transfer-refused") : Kind("transfer"),
            SpecOf(event.reason).importance, EventIcon::kLeader};
}
// The intermediate steps of a read are details.
EventClass ClassifyEvent(const ReadJudged& event) {
    return {Kind("read"), SpecOf(event.reason).importance, EventIcon::kClient};
}
EventClass ClassifyEvent(const LeaseTaken& event) {
    return {Kind("lease"), SpecOf(event.reason).importance, EventIcon::kLeader};
}

// A delivery is a detail: the receiver's own event reports the result.
EventClass ClassifyEvent(const MessageEvent& event) {
    const bool is_fault = event.fate == MessageFate::kLost || event.fate == MessageFate::kDropped;
    const auto* const reply = std::get_if<AppendEntriesReply>(&event.message.body);
    const auto* const snapshot_reply = std::get_if<InstallSnapshotReply>(&event.message.body);
    const bool success = (reply != nullptr && reply->success) ||
                         (snapshot_reply != nullptr && snapshot_reply->success);
    const bool is_routine =
        event.fate == MessageFate::kSent && (success || IsHeartbeat(event.message));
    return {NameOf(event.fate), is_routine ? kDetail : SpecOf(event.fate).importance,
            is_fault ? EventIcon::kFault : EventIcon::kMessage};
}
EventClass ClassifyEvent(const PersistEvent& event) {
    return {event.is_durable ? Kind("persist") : Kind("persist-begun"), kDetail, EventIcon::kDisk};
}
// A detail, because it follows from the commit, unless the command is not executed.
EventClass ClassifyEvent(const AppliedEvent& event) {
    return {Kind("applied"), event.skipped() ? kNormal : kDetail, EventIcon::kCommit};
}
EventClass ClassifyEvent(const LifecycleEvent& event) {
    const bool is_recovery =
        event.change == LifecycleChange::kRestarted || event.change == LifecycleChange::kResumed;
    return {NameOf(event.change), SpecOf(event.change).importance,
            is_recovery ? EventIcon::kRestart : EventIcon::kCrash};
}
EventClass ClassifyEvent(const RequestEvent& event) {
    const bool answered = event.step == RequestStep::kAnswered;
    return {Kind("request"),
            answered ? SpecOf(event.status).importance : SpecOf(event.step).importance,
            EventIcon::kClient};
}
// A detail: a partition cuts many links, and its command event reports that.
EventClass ClassifyEvent(const LinkEvent& event) {
    return {event.change == LinkChange::kCut ? Kind("cut") : Kind("heal"), kDetail,
            EventIcon::kFault};
}
EventClass ClassifyEvent(const CommandEvent&) {
    return {Kind("command"), kNormal, EventIcon::kUser};
}
EventClass ClassifyEvent(const TimerFired& event) {
    return {Kind("timeout"), SpecOf(event.timer).importance, EventIcon::kRole};
}
EventClass ClassifyEvent(const ViolationEvent&) {
    return {Kind("violation"), kHeadline, EventIcon::kViolation};
}
EventClass ClassifyEvent(const StallEvent& event) {
    return {Kind("stall"), SpecOf(event.kind).importance, EventIcon::kFault};
}
EventClass ClassifyEvent(const SayEvent&) {
    return {Kind("say"), kHeadline, EventIcon::kUser};
}
EventClass ClassifyEvent(const ObservedEvent& event) {
    const bool is_minor = !event.state || *event.state < ObservedServerState::kLeader;
    const EventIcon icon =
        event.has_vote                              ? EventIcon::kVote
        : event.has_commit                          ? EventIcon::kCommit
        : !event.state                              ? EventIcon::kLog
        : event.state == ObservedServerState::kDown ? EventIcon::kCrash
        : event.state == ObservedServerState::kCut || event.state == ObservedServerState::kHealed
            ? EventIcon::kFault
        : event.was_down                              ? EventIcon::kRestart
        : event.state == ObservedServerState::kLeader ? EventIcon::kLeader
                                                      : EventIcon::kRole;
    return {Kind("seen"), is_minor ? kNormal : kHeadline, icon};
}
EventClass ClassifyEvent(const DiskEvent& event) {
    return {Kind("disk"), SpecOf(event.reason).importance, EventIcon::kDisk};
}
EventClass ClassifyEvent(const EditEvent&) {
    return {Kind("edit"), kHeadline, EventIcon::kDisk};
}

}  // namespace

EventClass ClassifyEvent(const Event& event) {
    EventClass result = VisitBody(event, [](const auto& body) { return ClassifyEvent(body); });
    const auto* const leader = NodeEventAs<LeaderChanged>(event);
    // The new leader's own event is a detail: its role change reports the win.
    if (leader != nullptr && leader->leader == event.server) result.importance = kDetail;
    return result;
}

LocalizedText DescribeInAllLanguages(const Event& event) {
    LocalizedText text(Describe(event).text);
    for (std::size_t i = 1; i < Languages().size(); ++i) {
        const auto language = static_cast<Language>(i);
        text.Write(language, Describe(event, language).text);
    }
    return text;
}

bool ActsIn(Bug bug, const Event& event) {
    const std::vector<std::string>& event_names = sim::SpecOf(bug).affected_event_kinds;
    if (event_names.empty()) return false;
    const std::string verdict = VisitBody(event, [](const auto& body) -> const char* {
        if constexpr (requires { SpecOf(body.verdict); }) return SpecOf(body.verdict).name;
        if constexpr (requires { SpecOf(body.reason); }) return SpecOf(body.reason).name;
        return "";
    });
    const std::string kind = ClassifyEvent(event).kind;
    return std::ranges::any_of(event_names, [&](const std::string& name) {
        return name == kind || name == kind + "/" + verdict;
    });
}

}  // namespace raft::explain
