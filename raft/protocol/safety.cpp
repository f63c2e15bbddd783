// Incremental checks of the safety properties, and the wording of their violations.
#include "raft/protocol/safety.h"

#include <algorithm>
#include <utility>

#include "raft/base/check.h"

namespace raft {

namespace {

constexpr std::size_t kCommitEventsMax = 128;   // Commits whose event id is remembered.
constexpr std::size_t kEarlyAppliesMax = 4096;  // Uncommitted applies that are remembered.

LocalizedText NameOf(EntryId id) {
    return FormatText(_("entry {index} (term {term})"), {{"index", id.index}, {"term", id.term}});
}

// "x=1", "noop", "config{S1 S2}" or "?". With `with_client`, a command also names its client, its
// serial number and any session index: "x=1@C1/7", "x=1@C1/7@2".
std::string PayloadText(const Entry& entry, bool with_client) {
    if (const Configuration* config = entry.configuration())
        return "config" + PrintConfiguration(*config);
    if (const OpenSession* session = entry.open_session())
        return "session@" + PrintClient(session->client);
    if (const EntryLabel* label = entry.label()) return '"' + label->text + '"';
    const LogCommand* command = entry.command();
    if (command == nullptr) return entry.is_bare() ? "?" : "noop";
    const Operation& operation = command->operation;
    std::string text = operation.key + "=" + operation.value;
    if (operation.kind == Operation::Kind::kIncrement)
        text = operation.key + "+=" + std::to_string(operation.amount);
    if (operation.kind == Operation::Kind::kDelete) text = "-" + operation.key;
    if (!with_client) return text;
    if (operation.size != 0) text += "+" + std::to_string(operation.size) + "B";
    text += "@" + PrintClient(command->client) + "/" + std::to_string(command->serial);
    return command->session_index == 0 ? text : text + "@" + std::to_string(command->session_index);
}

// Names a write as the logs show it, and any other entry by its index and term.
LocalizedText NameOf(Index index, const Entry& entry) {
    if (entry.command() == nullptr) return NameOf(EntryId{entry.term, index});
    return FormatText(
        _("{content} (entry {index}, term {term})"),
        {{"content", PayloadText(entry, false)}, {"index", index}, {"term", entry.term}});
}

// Describes `entry` with enough detail to tell it from `other`, a different entry at that index.
LocalizedText Contrast(Index index, const Entry& entry, const Entry& other) {
    if (entry.term != other.term) return NameOf(index, entry);
    const bool same_operation = PayloadText(entry, false) == PayloadText(other, false);
    return FormatText(_("entry {index} (term {term}, {content})"),
                      {{"index", index},
                       {"term", entry.term},
                       {"content", LocalizedText(PayloadText(entry, same_operation))}});
}

// Explains how two logs violate Log Matching at an index that FirstMismatch returned.
LocalizedText DescribeMismatch(const Node& node, const Node& other, Index index) {
    const Entry& own_entry = node.log().At(index);
    const Entry& other_entry = other.log().At(index);
    if (own_entry != other_entry) {
        return FormatText(_("{server} holds {entry} where {other} holds {theirs}"),
                          {{"server", PrintServer(node.id())},
                           {"entry", Contrast(index, own_entry, other_entry)},
                           {"other", PrintServer(other.id())},
                           {"theirs", Contrast(index, other_entry, own_entry)}});
    }
    return FormatText(
        _("{server} and {other} both hold {entry}, but the entry before it has term {term} "
          "on {server} and term {theirs} on {other}"),
        {{"server", PrintServer(node.id())},
         {"other", PrintServer(other.id())},
         {"entry", NameOf(index, own_entry)},
         {"term", node.log().TermAt(index - 1).value_or(0)},
         {"theirs", other.log().TermAt(index - 1).value_or(0)}});
}

// An imported trace has entries of term 0 where it does not show the entry. They match any other.
bool MayBeEqual(std::optional<Term> a, std::optional<Term> b) {
    return a == b || a == Term{0} || b == Term{0};
}

// Returns the first index in [first, last] at which the two entries have the same term but differ
// in content or in the term of the preceding entry, or 0 if there is none.
// REQUIRES: `log` contains all of [first, last].
Index FirstMismatch(const Log& log, const Log& other_log, Index first, Index last) {
    first = std::max(first, other_log.first_index());
    last = std::min(last, other_log.last_index());
    if (first > last) return 0;
    bool previous_terms_match = MayBeEqual(log.TermAt(first - 1), other_log.TermAt(first - 1));
    for (Index index = first; index <= last; ++index) {
        const Entry& entry = log.At(index);
        const Entry& other_entry = other_log.At(index);
        if (entry.term == other_entry.term && entry.term != 0 &&
            !(previous_terms_match && SameContent(entry, other_entry)))
            return index;
        previous_terms_match = MayBeEqual(entry.term, other_entry.term);
    }
    return 0;
}

}  // namespace

const char* NameOf(Property property) {
    return NamesOf(property).english();
}

MsgId NamesOf(Property property) {
    switch (property) {
        case Property::kElectionSafety:
            return _("Election Safety");
        case Property::kLeaderAppendOnly:
            return _("Leader Append-Only");
        case Property::kLogMatching:
            return _("Log Matching");
        case Property::kLeaderCompleteness:
            return _("Leader Completeness");
        case Property::kStateMachineSafety:
            return _("State Machine Safety");
        case Property::kLinearizability:
            return _("Linearizability");
        case Property::kConfigurationInvariant:
            return _("Configuration Invariant");
        case Property::kRuleConformance:
            return _("Rule Conformance");
    }
    RAFT_CHECK(false);
}

bool SafetyMonitor::IsRelevantEvent(const NodeEvent& event) {
    if (const auto* role = std::get_if<RoleChanged>(&event))
        return role->to == Role::kLeader || role->reason == RoleReason::kStarted;
    return std::holds_alternative<LogChanged>(event) ||
           std::holds_alternative<CommitAdvanced>(event);
}

void SafetyMonitor::Check(NodeId server, const NodeEvent& event, std::uint64_t event_id,
                          std::span<const Node* const> nodes) {
    const EventContext context{*nodes[Number(server) - 1], event_id, nodes};
    if (const auto* role = std::get_if<RoleChanged>(&event)) {
        if (role->to == Role::kLeader) CheckNewLeader(context);
        if (role->reason == RoleReason::kStarted) CheckConfiguration(context.node, 0);
    } else if (const auto* log = std::get_if<LogChanged>(&event)) {
        CheckLog(context, *log);
    } else if (const auto* commit = std::get_if<CommitAdvanced>(&event)) {
        CheckCommit(context, *commit);
    }
}

void SafetyMonitor::CheckNewLeader(const EventContext& context) {
    const Node& leader = context.node;
    const Term term = leader.current_term();
    const auto [first, last] =
        std::equal_range(elections_.begin(), elections_.end(), Election{term, {}, 0},
                         [](const Election& a, const Election& b) { return a.term < b.term; });
    for (auto other = first; other != last; ++other) {
        if (other->leader == leader.id()) continue;
        Report(Property::kElectionSafety, leader.id(),
               FormatText(_("{server} and {other} were both elected in term {term}"),
                          {{"server", PrintServer(leader.id())},
                           {"other", PrintServer(other->leader)},
                           {"term", term}}),
               other->event_id);
    }
    elections_.insert(last, {term, leader.id(), context.event_id});
    CheckCompleteness(leader);
}

void SafetyMonitor::CheckCompleteness(const Node& leader) {
    // By Log Matching it is enough to look at the last entry that was committed in an earlier term.
    const auto earlier_mark =
        std::find_if(commit_marks_.rbegin(), commit_marks_.rend(),
                     [&](const CommitMark& mark) { return mark.term < leader.current_term(); });
    if (earlier_mark == commit_marks_.rend() ||
        earlier_mark->last_index < leader.log().base().index)
        return;
    const auto term = committed_log_.TermAt(earlier_mark->last_index);
    if (!term.has_value()) return;
    const EntryId id{*term, earlier_mark->last_index};
    if (leader.log().Matches(id)) return;
    if (id.index <= leader.log().last_index() && MayBeEqual(term, leader.log().TermAt(id.index)))
        return;
    Report(Property::kLeaderCompleteness, leader.id(),
           FormatText(_("{server} is leader of term {term} but lacks {entry}, which was committed "
                        "in term {earlier}"),
                      {{"server", PrintServer(leader.id())},
                       {"term", leader.current_term()},
                       {"entry", id == committed_log_.base()
                                     ? NameOf(id)
                                     : NameOf(id.index, committed_log_.At(id.index))},
                       {"earlier", earlier_mark->term}}),
           EventOfCommit(id.index), id.index);
}

void SafetyMonitor::CheckLog(const EventContext& context, const LogChanged& change) {
    const Node& node = context.node;
    const Log& log = node.log();
    if (change.reason == LogReason::kCompacted || change.reason == LogReason::kInstalled) {
        CheckSnapshotConfiguration(context);
        return CheckConfiguration(node, 0);
    }
    if (change.is_truncation()) {
        CheckConfiguration(node, 0);
        if (node.role() == Role::kLeader) {
            Report(Property::kLeaderAppendOnly, node.id(),
                   FormatText(_("{server} deleted entries from index {index} onward while it was "
                                "leader of term {term}"),
                              {{"server", PrintServer(node.id())},
                               {"index", change.first_changed_index},
                               {"term", node.current_term()}}),
                   0);
        }
        return;
    }
    const Index first = std::max(change.first_changed_index, log.first_index());
    const Index last = std::min(change.last_changed_index, log.last_index());
    CheckConfiguration(node, first);
    for (const Node* const other : context.nodes) {
        if (other == nullptr || other == &node || other->log().last_index() < first) continue;
        const Index index = FirstMismatch(log, other->log(), first, last);
        if (index == 0) continue;
        return Report(Property::kLogMatching, node.id(), DescribeMismatch(node, *other, index), 0,
                      log.At(index) != other->log().At(index) ? index : index - 1);
    }
}

void SafetyMonitor::CheckConfiguration(const Node& node, Index first) {
    const Log& log = node.log();
    const Index config_index = node.configuration_index();
    const Configuration* expected_config =
        node.snapshot() ? node.snapshot()->configuration.get() : &node.initial_configuration();
    if (config_index >= log.first_index())
        expected_config =
            config_index <= log.last_index() ? log.At(config_index).configuration() : nullptr;
    first = std::max({first, config_index + 1, log.first_index()});
    for (Index index = first; index <= log.last_index(); ++index) {
        if (const Configuration* const later_config = log.At(index).configuration())
            expected_config = later_config;
    }
    const Configuration& used_config = node.configuration();
    if (expected_config == &used_config ||
        (expected_config != nullptr && *expected_config == used_config))
        return;
    Report(
        Property::kConfigurationInvariant, node.id(),
        FormatText(_("{server} uses the configuration {used}, which is not the latest one in its "
                     "log or snapshot"),
                   {{"server", PrintServer(node.id())}, {"used", PrintConfiguration(used_config)}}),
        0);
}

void SafetyMonitor::CheckSnapshotConfiguration(const EventContext& context) {
    const Snapshot* const snapshot = context.node.snapshot().get();
    if (snapshot == nullptr) return;  // The nodes of an imported trace have only logs.
    const EntryId last_included = snapshot->last_included;
    const Configuration* const committed_config =
        CommittedConfiguration(context, last_included.index);
    if (committed_config == nullptr || *committed_config == *snapshot->configuration) return;
    Report(
        Property::kConfigurationInvariant, context.node.id(),
        FormatText(_("{server} has a snapshot up to {last} with the configuration {has}, but the "
                     "committed configuration as of that index is {committed}"),
                   {{"server", PrintServer(context.node.id())},
                    {"last", NameOf(last_included)},
                    {"has", PrintConfiguration(*snapshot->configuration)},
                    {"committed", PrintConfiguration(*committed_config)}}),
        EventOfCommit(last_included.index));
}

const Configuration* SafetyMonitor::CommittedConfiguration(const EventContext& context,
                                                           Index index) const {
    if (index > committed_log_.last_index()) return nullptr;
    const auto next_config = std::ranges::upper_bound(configuration_indexes_, index);
    if (next_config != configuration_indexes_.begin())
        return committed_log_.At(*std::prev(next_config)).configuration();
    if (committed_log_.base().index > 0) return nullptr;
    for (const Node* const node : context.nodes) {
        if (node != nullptr && !node->initial_configuration().voters.empty())
            return &node->initial_configuration();
    }
    return nullptr;
}

void SafetyMonitor::CheckCommit(const EventContext& context, const CommitAdvanced& commit) {
    const Log& log = context.node.log();
    if (commit.reason == CommitReason::kSnapshot) return CheckInstalled(context, commit.to);
    const Index first_new_index = committed_log_.last_index() + 1;
    // Entries that were compacted before the monitor saw them are taken to be committed.
    if (log.base().index > committed_log_.last_index()) {
        committed_log_.ResetTo(log.base());
        configuration_indexes_.clear();
    }
    const Index old_last_index = committed_log_.last_index();
    const Index first =
        std::max({commit.from + 1, log.first_index(), committed_log_.first_index()});
    for (Index index = first; index <= std::min(commit.to, log.last_index()); ++index) {
        if (!CheckCommitted(context, index, log.At(index))) break;
    }
    const bool same_committer =
        !committers_.empty() && committers_.back().server == context.node.id();
    if (committed_log_.last_index() >= first_new_index && !same_committer)
        committers_.push_back({first_new_index, context.node.id()});
    if (committed_log_.last_index() > old_last_index)
        RecordCommit(context, committed_log_.last_index());
}

bool SafetyMonitor::CheckCommitted(const EventContext& context, Index index, const Entry& entry) {
    if (index <= committed_log_.last_index()) {
        const Entry& committed_entry = committed_log_.At(index);
        if (committed_entry.term == entry.term && SameContent(committed_entry, entry)) return true;
        if (committed_entry.term == 0 || entry.term == 0) return true;  // See `MayBeEqual`.
        Report(Property::kStateMachineSafety, context.node.id(),
               FormatText(_("{server} committed {entry} where {first} committed {other}"),
                          {{"server", PrintServer(context.node.id())},
                           {"entry", Contrast(index, entry, committed_entry)},
                           {"first", PrintServer(FirstToCommit(index))},
                           {"other", Contrast(index, committed_entry, entry)}}),
               EventOfCommit(index), index);
        return false;
    }
    if (index != committed_log_.last_index() + 1) {
        const LocalizedText reason =
            FormatText(_("{server} committed index {index}, and earlier entries are unknown"),
                       {{"server", PrintServer(context.node.id())}, {"index", index}});
        ReportUnchecked(Property::kLeaderCompleteness, reason);
        ReportUnchecked(Property::kStateMachineSafety, reason);
        return false;
    }
    committed_log_.Append(entry);
    if (entry.configuration() != nullptr) configuration_indexes_.push_back(index);
    for (const EarlyApply& early_apply : early_applies_) {
        if (early_apply.index != index) continue;
        if (early_apply.entry.term == entry.term && SameContent(early_apply.entry, entry)) continue;
        Report(Property::kStateMachineSafety, early_apply.server,
               FormatText(_("{early} applied {applied} before it was committed, and {server} "
                            "committed {entry} at that index"),
                          {{"early", PrintServer(early_apply.server)},
                           {"applied", Contrast(index, early_apply.entry, entry)},
                           {"server", PrintServer(context.node.id())},
                           {"entry", Contrast(index, entry, early_apply.entry)}}),
               early_apply.event_id, index);
    }
    return true;
}

void SafetyMonitor::CheckInstalled(const EventContext& context, Index index) {
    const EntryId last_included = context.node.log().base();
    if (last_included.index != index) return;
    const auto committed_term = committed_log_.TermAt(index);
    if (!committed_term.has_value() || *committed_term == last_included.term) return;
    Report(
        Property::kStateMachineSafety, context.node.id(),
        FormatText(_("{server} installed a snapshot up to {last} where {first} committed {other}"),
                   {{"server", PrintServer(context.node.id())},
                    {"last", NameOf(last_included)},
                    {"first", PrintServer(FirstToCommit(index))},
                    {"other", NameOf(EntryId{*committed_term, index})}}),
        EventOfCommit(index), index);
}

void SafetyMonitor::CheckUncommittedApply(NodeId server, Index index, const Entry& entry,
                                          std::uint64_t event_id, std::optional<Index> log_index) {
    const Index own_index = log_index.value_or(index);
    const auto conflicts_with = [&](const Entry& other) {
        return other.term != entry.term || !SameContent(other, entry);
    };
    const bool is_committed =
        index >= committed_log_.first_index() && index <= committed_log_.last_index();
    if (is_committed && conflicts_with(committed_log_.At(index))) {
        Report(Property::kStateMachineSafety, server,
               FormatText(_("{server} applied {entry} where {first} committed {other}"),
                          {{"server", PrintServer(server)},
                           {"entry", Contrast(own_index, entry, committed_log_.At(index))},
                           {"first", PrintServer(FirstToCommit(index))},
                           {"other", Contrast(index, committed_log_.At(index), entry)}}),
               EventOfCommit(index), index);
    }
    for (const EarlyApply& early_apply : early_applies_) {
        if (early_apply.index != index || early_apply.server == server ||
            !conflicts_with(early_apply.entry))
            continue;
        Report(Property::kStateMachineSafety, server,
               FormatText(_("{server} applied {entry} where {early} applied {other}"),
                          {{"server", PrintServer(server)},
                           {"entry", Contrast(own_index, entry, early_apply.entry)},
                           {"early", PrintServer(early_apply.server)},
                           {"other", Contrast(early_apply.log_index, early_apply.entry, entry)}}),
               early_apply.event_id, index);
    }
    if (early_applies_.size() >= kEarlyAppliesMax) {
        const std::span dropped(early_applies_.data(), kEarlyAppliesMax / 2);
        if (std::ranges::max(dropped, {}, &EarlyApply::index).index > committed_log_.last_index()) {
            ReportUnchecked(Property::kStateMachineSafety,
                            _("too many uncommitted entries were applied to keep them all"));
        }
        early_applies_.erase(early_applies_.begin(), early_applies_.begin() + kEarlyAppliesMax / 2);
    }
    early_applies_.push_back({server, index, entry, event_id, own_index});
}

void SafetyMonitor::ReportNotLinearizable(NodeId server, LocalizedText detail,
                                          std::uint64_t conflicting_event) {
    Report(Property::kLinearizability, server, std::move(detail), conflicting_event);
}

void SafetyMonitor::RecordCommit(const EventContext& context, Index last) {
    if (commit_events_.size() >= kCommitEventsMax) {
        commit_events_.erase(commit_events_.begin(), commit_events_.begin() + kCommitEventsMax / 2);
        dropped_commit_events_ = true;
    }
    EnsureCapacity(commit_events_, 32).push_back({last, context.event_id});
    const Term term = context.node.current_term();
    if (!commit_marks_.empty() && commit_marks_.back().term == term) {
        commit_marks_.back().last_index = last;
    } else {
        EnsureCapacity(commit_marks_).push_back({last, term});
    }
    // A leader of a later term may have been elected before this commit: it must hold it as well.
    for (const Node* const other : context.nodes) {
        if (other == nullptr || other->role() != Role::kLeader) continue;
        if (other->current_term() > term) CheckCompleteness(*other);
    }
}

NodeId SafetyMonitor::FirstToCommit(Index index) const {
    const auto next = std::ranges::upper_bound(committers_, index, {}, &Committer::first_index);
    RAFT_CHECK(next != committers_.begin());
    return std::prev(next)->server;
}

std::uint64_t SafetyMonitor::EventOfCommit(Index index) const {
    if (commit_events_.empty() || index > commit_events_.back().index) return 0;
    const auto found = std::lower_bound(commit_events_.begin(), commit_events_.end(), index,
                                        [](const CommitEventRef& commit_event, Index wanted_index) {
                                            return commit_event.index < wanted_index;
                                        });
    // The index may belong to a commit whose record was dropped.
    if (found == commit_events_.begin() && dropped_commit_events_) return 0;
    return found->event_id;
}

void SafetyMonitor::Report(Property property, NodeId server, LocalizedText detail,
                           std::uint64_t conflicting_event, Index index) {
    const bool is_duplicate =
        std::any_of(violations_.begin(), violations_.end(), [&](const Violation& violation) {
            return violation.property == property && violation.server == server &&
                   violation.detail == detail;
        });
    if (is_duplicate) return;
    if (violations_.size() >= kViolationsMax &&
        std::ranges::count(violations_, property, &Violation::property) > 0) {
        ++surplus_count_;
        return;
    }
    violations_.push_back({property, server, std::move(detail), conflicting_event, index});
}

void SafetyMonitor::ReportUnchecked(Property property, LocalizedText reason) {
    if (WhyUnchecked(property).empty())
        unchecked_reasons_.emplace_back(property, std::move(reason));
}

LocalizedText SafetyMonitor::WhyUnchecked(Property property) const {
    for (const auto& [unchecked_property, reason] : unchecked_reasons_) {
        if (unchecked_property == property) return reason;
    }
    return {};
}

}  // namespace raft
