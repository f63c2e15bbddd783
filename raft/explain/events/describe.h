// Describes simulation events in words, with the Raft rule behind each, and classifies them for
// display. The text of each verdict comes from its row in raft/explain/verdicts/.
#pragma once

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/explain/verdicts/verdicts.h"
#include "raft/protocol/membership_change.h"
#include "raft/sim/types/cluster_event.h"

namespace raft::explain {

using raft::Language;
using raft::MsgId;

// The description of one event in one language.
struct EventDescription {
    std::string text{};  // What happened and why, as a past-tense sentence that makes sense alone.
    std::string rule_text{};      // The Raft rule that explains it; empty if none applies.
    std::string paper_section{};  // Section of the paper, such as "§5.4.1"; may be empty.
    // Section of the dissertation, such as "§3.6.1"; may be empty.
    std::string dissertation_section{};
    Tone tone = Tone::kPlain;
};

[[nodiscard]] EventDescription Describe(const Event& event, Language language = Language::kEnglish);
// Returns the `text` of `Describe` in every language.
[[nodiscard]] LocalizedText DescribeInAllLanguages(const Event& event);

// Returns a clause in the past tense, such as "no voter was running".
[[nodiscard]] LocalizedText DescribeCause(const Diagnosis& diagnosis);
// Returns the sentence of a violation, with its period.
[[nodiscard]] LocalizedText DescribeViolation(Property property, const LocalizedText& detail);
// Returns a phrase such as "to add S4 as a learner".
[[nodiscard]] LocalizedText PurposeOfChange(const MembershipChange& change);
// Returns "the joint configuration", "the new configuration" or, if only learners differ, a name
// such as "the configuration that adds S4 as a learner". REQUIRES: `event` appended a
// configuration.
[[nodiscard]] LocalizedText NameOfConfiguration(const Event& event);

// Describes a message's fields, other than its term, in up to four short lines.
[[nodiscard]] std::vector<LocalizedText> ParaphraseMessage(const Message& message);

// The icon shown beside an event's description.
enum class EventIcon : std::uint8_t {
    kMessage,
    kRole,
    kVote,
    kLeader,
    kLog,
    kCommit,
    kCrash,
    kRestart,
    kClient,
    kDisk,
    kFault,
    kUser,
    kViolation
};

struct EventClass {
    // Its name in JSON and in the `events` query: "sent", "vote-refused", "commit".
    const char* kind = "";
    EventImportance importance = EventImportance::kNormal;
    EventIcon icon = EventIcon::kMessage;
};
[[nodiscard]] EventClass ClassifyEvent(const Event& event);
// Returns whether `event` is one of those that `BugSpec::affected_event_kinds` lists for `bug`.
[[nodiscard]] bool ActsIn(Bug bug, const Event& event);
[[nodiscard]] inline const char* KindName(const Event& event) {
    return ClassifyEvent(event).kind;
}
[[nodiscard]] inline EventImportance ImportanceOf(const Event& event) {
    return ClassifyEvent(event).importance;
}

// ---- Building descriptions ----

// Formats descriptions and their fragments for one event in one language. The event must outlive
// this object.
class EventFormatter {
  public:
    // A placeholder's name and value. Holds only one language, for speed: thousands of events are
    // described.
    struct FormatArg {
        std::string_view name;
        std::string text;

        FormatArg(std::string_view placeholder, std::string value)
            : name(placeholder), text(std::move(value)) {}
        FormatArg(std::string_view placeholder, std::integral auto number)
            : FormatArg(placeholder, std::to_string(number)) {}
    };
    using FormatArgs = std::initializer_list<FormatArg>;

    EventFormatter(const Event& event, Language language) : event_(event), language_(language) {}

    [[nodiscard]] const Event& event() const { return event_; }
    [[nodiscard]] const char* In(const MsgId& text) const { return text.In(language_); }
    [[nodiscard]] std::string In(const LocalizedText& text) const { return text.In(language_); }

    // Substitutes `args` for the placeholders in `text`. {server} defaults to the event's server.
    [[nodiscard]] std::string FormatText(const MsgId& text, FormatArgs args) const;
    [[nodiscard]] EventDescription Say(const DescriptionTemplate& description,
                                       FormatArgs args) const;

    [[nodiscard]] std::string Server(std::optional<NodeId> id) const;  // "S1", or "nobody".
    [[nodiscard]] std::string Entry(EntryId id) const;                 // "(term 2, index 3)"
    // "ended at (term 2, index 3)", or "was empty".
    [[nodiscard]] std::string LogEnd(EntryId last) const;
    [[nodiscard]] std::string PrevLog(EntryId prev) const;  // "prevLogIndex 3, prevLogTerm 2"
    [[nodiscard]] std::string EntryCount(std::size_t count) const;        // "2 entries"
    [[nodiscard]] std::string EntryRange(Index first, Index last) const;  // "entries 3 to 5"
    [[nodiscard]] std::string RoleName(Role role) const;
    [[nodiscard]] std::string MessageLabel(
        const MessageEvent& message) const;                           // "Heartbeat #7 (term 2)"
    [[nodiscard]] std::string Content(const Message& message) const;  // ": vote granted", or empty.

  private:
    [[nodiscard]] std::string Substitute(std::string_view pattern, FormatArgs args) const;

    const Event& event_;
    Language language_;
};

// One overload per event type, defined by topic in the *_sentences.cpp files.
EventDescription DescribeBody(const EventFormatter& formatter, const RoleChanged& event);
EventDescription DescribeBody(const EventFormatter& formatter, const TermChanged& event);
EventDescription DescribeBody(const EventFormatter& formatter, const LeaderChanged& event);
EventDescription DescribeBody(const EventFormatter& formatter, const TimerRestarted& event);
EventDescription DescribeBody(const EventFormatter& formatter, const VoteJudged& event);
EventDescription DescribeBody(const EventFormatter& formatter, const VotedForSelf& event);
EventDescription DescribeBody(const EventFormatter& formatter, const VoteCounted& event);
EventDescription DescribeBody(const EventFormatter& formatter, const AppendJudged& event);
EventDescription DescribeBody(const EventFormatter& formatter, const LogChanged& event);
EventDescription DescribeBody(const EventFormatter& formatter, const MessageIgnored& event);
EventDescription DescribeBody(const EventFormatter& formatter, const ProposalJudged& event);
EventDescription DescribeBody(const EventFormatter& formatter, const ProgressJudged& event);
EventDescription DescribeBody(const EventFormatter& formatter, const CommitAdvanced& event);
EventDescription DescribeBody(const EventFormatter& formatter, const CommitHeldBack& event);
EventDescription DescribeBody(const EventFormatter& formatter, const SnapshotTaken& event);
EventDescription DescribeBody(const EventFormatter& formatter, const SnapshotJudged& event);
EventDescription DescribeBody(const EventFormatter& formatter, const ChangeJudged& event);
EventDescription DescribeBody(const EventFormatter& formatter, const CatchUpEvent& event);
EventDescription DescribeBody(const EventFormatter& formatter, const ConfigurationChanged& event);
EventDescription DescribeBody(const EventFormatter& formatter, const TransferEvent& event);
EventDescription DescribeBody(const EventFormatter& formatter, const ReadJudged& event);
EventDescription DescribeBody(const EventFormatter& formatter, const LeaseTaken& event);
EventDescription DescribeBody(const EventFormatter& formatter, const MessageEvent& event);
EventDescription DescribeBody(const EventFormatter& formatter, const RequestEvent& event);
EventDescription DescribeBody(const EventFormatter& formatter, const PersistEvent& event);
EventDescription DescribeBody(const EventFormatter& formatter, const AppliedEvent& event);
EventDescription DescribeBody(const EventFormatter& formatter, const LifecycleEvent& event);
EventDescription DescribeBody(const EventFormatter& formatter, const DiskEvent& event);
EventDescription DescribeBody(const EventFormatter& formatter, const EditEvent& event);
EventDescription DescribeBody(const EventFormatter& formatter, const LinkEvent& event);
EventDescription DescribeBody(const EventFormatter& formatter, const CommandEvent& event);
EventDescription DescribeBody(const EventFormatter& formatter, const TimerFired& event);
EventDescription DescribeBody(const EventFormatter& formatter, const ViolationEvent& event);
EventDescription DescribeBody(const EventFormatter& formatter, const StallEvent& event);
EventDescription DescribeBody(const EventFormatter& formatter, const SayEvent& event);
EventDescription DescribeBody(const EventFormatter& formatter, const ObservedEvent& event);

// Whether and how an action appears among the milestones.
enum class AsMilestone : std::uint8_t {
    kOmitted,  // Not listed: it replaces an automatic step, or has no effect yet.
    kPlain,
    kFault,
    kUntilEffect,  // The event of its immediate effect, if there is one, replaces its sentence.
};

// Has no defaults, so that a new action must state both.
struct ActionDescription {
    ActionDescription(LocalizedText sentence, AsMilestone listing)
        : text(std::move(sentence)), as_milestone(listing) {}

    LocalizedText text;  // A sentence in the past tense, without script syntax.
    AsMilestone as_milestone;
};

// REQUIRES: the kind of `command` is `CommandKind::kAction`.
[[nodiscard]] ActionDescription DescribeAction(const Command& command);
// Returns what `command` did, as a sentence without script syntax. REQUIRES: `IsAction(command)`.
[[nodiscard]] LocalizedText SentenceOf(const Command& command);

}  // namespace raft::explain
