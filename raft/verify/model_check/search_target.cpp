// Parses target predicates and evaluates them from per-server contributions.
#include "raft/verify/model_check/search_target.h"

#include <algorithm>
#include <optional>
#include <string>

#include "raft/base/text.h"
#include "raft/sim/script/server_names.h"
#include "raft/sim/script/token_reader.h"

namespace raft::verify {

namespace {

constexpr std::uint32_t kHoldsEntry = 1;
constexpr std::uint32_t kCommitsOther = 2;
constexpr std::size_t kTargetPredicatesMax = 32;

bool IsLogItem(const Entry& entry, const sim::LogItem& item) {
    return entry.term == item.term &&
           (!item.entry || sim::PrintEntry(entry) == sim::PrintEntry(*item.entry));
}

// Returns whether this server makes `predicate` true, or nullopt if no single server's state
// decides it.
std::optional<bool> SatisfiesPredicate(const sim::Predicate& predicate, const Node& node, bool up) {
    using enum sim::Predicate::Kind;
    const bool is_subject = predicate.server == node.id();
    const bool is_leader = up && node.leading() != nullptr;
    const Log& log = node.log();
    const auto entries = [&] {
        return log.Slice(log.first_index(), static_cast<std::size_t>(log.last_index()));
    };
    switch (predicate.kind) {
        case kLeader:
        case kLeaders:
            return is_leader;
        case kLeaderIs:
            return is_subject && is_leader;
        case kRole:
            if (predicate.role == sim::Predicate::RoleWord::kCrashed) return std::nullopt;
            return is_subject && up && sim::RoleWordOf(node) == predicate.role;
        case kTerm:
            return node.current_term() >= predicate.operand;
        case kServerTerm:
            return is_subject && node.current_term() == predicate.operand;
        case kServerCommit:
            return is_subject && node.commit_index() >= predicate.operand;
        case kServerApplied:
            return is_subject && node.last_applied() >= predicate.operand;
        case kVoted:
            return is_subject && node.voted_for() == predicate.to;
        case kLog:
            return is_subject && std::ranges::equal(entries(), predicate.log, IsLogItem);
        case kHolds:
            if (predicate.server == NodeId{}) return std::nullopt;
            return is_subject && std::ranges::any_of(entries(), [&](const Entry& entry) {
                       return IsLogItem(entry, predicate.log.front());
                   });
        default:
            return std::nullopt;
    }
}

// Targets the committed entry at `index`, or else that of the most up-to-date log that has one.
std::variant<SearchTarget, LocalizedText> LossOfEntry(Index index, const sim::Cluster& cluster) {
    const Log* best_log = nullptr;
    for (const sim::Server& server : cluster.servers()) {
        const Log& log = server.node().log();
        if (log.TermAt(index) && (best_log == nullptr || log.last() > best_log->last()))
            best_log = &log;
    }
    const Log& committed_log = cluster.simulation().safety_monitor.committed_log();
    if (committed_log.TermAt(index)) best_log = &committed_log;
    if (best_log == nullptr || index == 0)
        return FormatText(_("no log currently has an entry at index {index}"), {{"index", index}});
    return SearchTarget{.kind = SearchTarget::Kind::kLost,
                        .lost_entry = {*best_log->TermAt(index), index}};
}

std::variant<SearchTarget, LocalizedText> SearchTargetOf(const sim::Condition& condition,
                                                         const sim::Cluster& cluster) {
    const sim::Predicate& first_predicate = condition.predicates.front();
    if (condition.predicates.size() == 1 &&
        first_predicate.kind == sim::Predicate::Kind::kViolation && !first_predicate.negated) {
        if (first_predicate.property_name.empty()) return SearchTarget{};
        for (std::size_t i = 0; i < kPropertyCount; ++i) {
            const auto property = static_cast<Property>(i);
            if (first_predicate.property_name == raft::NameOf(property))
                return SearchTarget{.property_mask = ViolationBit(property)};
        }
    }
    for (std::size_t i = 0; i < condition.predicates.size(); ++i) {
        const sim::Predicate& predicate = condition.predicates[i];
        if (i < kTargetPredicatesMax &&
            SatisfiesPredicate(predicate, cluster.servers().front().node(), true).has_value())
            continue;
        return FormatText(_("cannot search for \"{fact}\" here; use a server's role, term, vote, "
                            "log or commit, or \"violation\" on its own"),
                          {{"fact", sim::PrintCondition({{predicate}})}});
    }
    return SearchTarget{.kind = SearchTarget::Kind::kPredicates,
                        .predicates = condition.predicates};
}

}  // namespace

ViolationMask ViolationMaskOf(const SafetyMonitor& monitor) {
    ViolationMask violated = 0;
    for (const Violation& violation : monitor.violations())
        violated |= ViolationBit(violation.property);
    return violated;
}

std::uint32_t SearchTarget::ContributionOf(const Node& node, bool up) const {
    if (kind == Kind::kLost) {
        if (lost_entry.index < node.log().base().index || node.log().Matches(lost_entry))
            return kHoldsEntry;
        return node.commit_index() >= lost_entry.index ? kCommitsOther : 0;
    }
    std::uint32_t contribution = 0;
    for (std::size_t i = 0; i < predicates.size(); ++i) {
        if (SatisfiesPredicate(predicates[i], node, up) == true) contribution |= 1U << i;
    }
    return contribution;
}

bool SearchTarget::Holds(std::span<const std::uint32_t> contributions,
                         ViolationMask violations) const {
    if (kind == Kind::kViolation) return (violations & property_mask) != 0;
    const auto count = [&](std::uint32_t bit) {
        return static_cast<std::uint64_t>(std::ranges::count_if(
            contributions, [&](std::uint32_t contribution) { return (contribution & bit) != 0; }));
    };
    if (kind == Kind::kLost) return count(kHoldsEntry) == 0 || count(kCommitsOther) > 0;
    for (std::size_t i = 0; i < predicates.size(); ++i) {
        const std::uint64_t server_count = count(1U << i);
        const bool holds = predicates[i].kind == sim::Predicate::Kind::kLeaders
                               ? server_count == predicates[i].operand
                               : server_count > 0;
        if (holds == predicates[i].negated) return false;
    }
    return true;
}

bool SearchTarget::HoldsIn(const sim::Cluster& cluster) const {
    if (kind == Kind::kPredicates)
        return std::ranges::all_of(
            predicates, [&](const sim::Predicate& predicate) { return cluster.Holds(predicate); });
    std::vector<std::uint32_t> contributions;
    for (const sim::Server& server : cluster.servers())
        contributions.push_back(ContributionOf(server.node(), server.up()));
    return Holds(contributions, ViolationMaskOf(cluster.simulation().safety_monitor));
}

bool SearchTarget::Mentions(NodeId server) const {
    // A configuration in a log can name anybody.
    const auto names_members = [](const sim::LogItem& item) {
        return item.entry && item.entry->configuration() != nullptr;
    };
    return std::ranges::any_of(predicates, [&](const sim::Predicate& predicate) {
        return predicate.server == server || predicate.to == server ||
               std::ranges::any_of(predicate.log, names_members);
    });
}

std::variant<SearchTarget, LocalizedText> ParseSearchTarget(std::string_view text,
                                                            const sim::Cluster& cluster) {
    const std::vector<std::string_view> words = SplitWords(text);
    const auto has_form = [&](std::string_view form) {
        return std::ranges::equal(words, SplitWords(form),
                                  [](std::string_view word, std::string_view expected) {
                                      return expected == "*" || EqualsIgnoreCase(word, expected);
                                  });
    };
    if (has_form("two leaders in one term"))
        return SearchTarget{.property_mask = ViolationBit(Property::kElectionSafety)};
    if (has_form("entry * lost")) {
        if (const auto index = sim::ParseExactNumber<Index>(words[1]))
            return LossOfEntry(*index, cluster);
    }
    const std::string condition_text = has_form("two leaders") ? "leaders 2"
                                       : has_form("* leads")   ? "leader " + std::string(words[0])
                                                               : std::string(text);
    sim::TokenReader reader(condition_text,
                            {.server_names = sim::ParseContextOf(cluster).server_names});
    const sim::Condition condition = sim::ReadCondition(reader);
    reader.TakeEnd();
    if (reader.failed()) {
        return FormatText(_("unknown condition \"{text}\"; try two leaders, entry 2 lost, S3 "
                            "leads, S1 commit 2, or violation"),
                          {{"text", text}});
    }
    if (const sim::Status status = cluster.CheckServersExist(condition); !status.ok())
        return status.error();
    return SearchTargetOf(condition, cluster);
}

}  // namespace raft::verify
