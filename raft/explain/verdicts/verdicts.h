// One row for each verdict or reason that an event can record: its name in JSON, its description,
// the rule behind it, and what `why not` says about it.
//
// To add a verdict, add its enumerator and its row. The tables are in the *_verdicts.cpp files.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>

#include "raft/base/check.h"
#include "raft/base/i18n.h"
#include "raft/explain/verdicts/rule.h"
#include "raft/sim/types/enum_names.h"

namespace raft::explain {

// How a description is styled: neutral, good news, noteworthy, or a fault.
enum class Tone : std::uint8_t { kPlain, kGood, kNotable, kBad };

// How important an event is. Views filter by it so that heartbeats do not bury an election.
enum class EventImportance : std::uint8_t {
    kHeadline,  // Role changes, crashes, violations.
    kNormal,    // Terms, votes, logs, commits, losses, requests, commands.
    kDetail,    // Timers, heartbeats, deliveries, disk writes, applies, and events without effect.
};

// A Raft rule and the sections that state it.
struct RuleCitation {
    MsgId rule_text{};
    const char* paper_section = "";
    const char* dissertation_section = "";
};
constexpr RuleCitation kNoRule{};  // For events that no Raft rule explains.

// A description whose text still has {placeholders}.
struct DescriptionTemplate {
    MsgId text{};
    RuleCitation citation{};
    Tone tone = Tone::kPlain;
};

// The step of the Rules panel that a verdict usually highlights. raft/explain/rules/rule_trace.cpp
// adds the values and the other steps, and takes into account the other events of the same input.
struct RuleDecision {
    std::optional<Rule> rule{};  // nullopt if the verdict has no step of its own.
    RuleOutcome outcome = RuleOutcome::kPassed;
};

// The columns that only some verdicts have.
struct VerdictExtras {
    MsgId pre_vote_text{};             // The text if the vote is a pre-vote.
    RuleCitation pre_vote_citation{};  // For `VoteVerdict`: the citation in that case.
    MsgId rejection_text{};            // For `CountVerdict`: the text if the reply denies the vote.
    MsgId pre_vote_rejection_text{};   // The same for a pre-vote.
    MsgId read_text{};                 // The text if the client's request is a read.
    MsgId why_not_text{};              // The obstacle that `why not` reports.
};

template <class Verdict>
struct VerdictSpec {
    Verdict value{};
    const char* name = "";  // In JSON and scripts.
    Tone tone = Tone::kPlain;
    EventImportance importance = EventImportance::kNormal;
    RuleDecision decision{};
    MsgId text{};  // `DescribeBody` for the verdict's event defines the placeholders.
    RuleCitation citation{};
    VerdictExtras extras{};

    [[nodiscard]] DescriptionTemplate Description() const { return {text, citation, tone}; }
};
template <class Verdict>
using VerdictTable = std::span<const VerdictSpec<Verdict>>;

// An enumerator that only supplies text to the description of a verdict.
template <class Enum>
struct PhraseSpec {
    Enum value{};
    const char* name = "";  // In JSON and scripts.
    MsgId text{};
};
template <class Enum>
using PhraseTable = std::span<const PhraseSpec<Enum>>;

// Returns the row of `verdict`, which must be an enumerator.
template <HasTable Verdict>
[[nodiscard]] const auto& SpecOf(Verdict verdict) {
    const auto rows = TableOf(EnumTag<Verdict>{});
    RAFT_CHECK(static_cast<std::size_t>(verdict) < rows.size());
    return rows[static_cast<std::size_t>(verdict)];
}

}  // namespace raft::explain

// The tables extend the overloads of raft/sim/types/enum_names.h, so that `NameOf` finds them.
namespace raft::sim {

[[nodiscard]] explain::VerdictTable<RoleReason> TableOf(EnumTag<RoleReason>);
[[nodiscard]] explain::VerdictTable<TimerReason> TableOf(EnumTag<TimerReason>);
[[nodiscard]] explain::VerdictTable<VoteVerdict> TableOf(EnumTag<VoteVerdict>);
[[nodiscard]] explain::VerdictTable<CountVerdict> TableOf(EnumTag<CountVerdict>);

[[nodiscard]] explain::VerdictTable<AppendVerdict> TableOf(EnumTag<AppendVerdict>);
[[nodiscard]] explain::VerdictTable<LogReason> TableOf(EnumTag<LogReason>);
[[nodiscard]] explain::VerdictTable<IgnoreReason> TableOf(EnumTag<IgnoreReason>);
[[nodiscard]] explain::VerdictTable<ProgressReason> TableOf(EnumTag<ProgressReason>);
[[nodiscard]] explain::VerdictTable<CommitReason> TableOf(EnumTag<CommitReason>);
[[nodiscard]] explain::VerdictTable<HoldBackReason> TableOf(EnumTag<HoldBackReason>);
[[nodiscard]] explain::VerdictTable<SnapshotVerdict> TableOf(EnumTag<SnapshotVerdict>);

[[nodiscard]] explain::PhraseTable<ChangeKind> TableOf(EnumTag<ChangeKind>);
[[nodiscard]] explain::VerdictTable<ChangeVerdict> TableOf(EnumTag<ChangeVerdict>);
[[nodiscard]] explain::VerdictTable<CatchUpReason> TableOf(EnumTag<CatchUpReason>);
[[nodiscard]] explain::VerdictTable<ConfigurationReason> TableOf(EnumTag<ConfigurationReason>);
[[nodiscard]] explain::VerdictTable<TransferReason> TableOf(EnumTag<TransferReason>);
[[nodiscard]] explain::VerdictTable<ReadReason> TableOf(EnumTag<ReadReason>);
[[nodiscard]] explain::VerdictTable<LeaseReason> TableOf(EnumTag<LeaseReason>);

[[nodiscard]] explain::VerdictTable<RequestStep> TableOf(EnumTag<RequestStep>);
[[nodiscard]] explain::VerdictTable<RequestStatus> TableOf(EnumTag<RequestStatus>);
[[nodiscard]] explain::VerdictTable<MessageFate> TableOf(EnumTag<MessageFate>);
[[nodiscard]] explain::PhraseTable<LossReason> TableOf(EnumTag<LossReason>);
[[nodiscard]] explain::VerdictTable<Timer> TableOf(EnumTag<Timer>);
[[nodiscard]] explain::VerdictTable<LifecycleChange> TableOf(EnumTag<LifecycleChange>);
[[nodiscard]] explain::VerdictTable<DiskReason> TableOf(EnumTag<DiskReason>);
[[nodiscard]] explain::VerdictTable<Stall> TableOf(EnumTag<Stall>);
[[nodiscard]] explain::PhraseTable<StallCause> TableOf(EnumTag<StallCause>);

}  // namespace raft::sim
