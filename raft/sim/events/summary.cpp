// Finds the outcome of a run, selects the milestones that lead to it, and merges them into steps.
#include "raft/sim/events/summary.h"

#include <algorithm>
#include <map>

#include "raft/sim/cluster/print.h"
#include "raft/sim/events/translator.h"
#include "raft/sim/script/bug_table.h"

namespace raft::sim {

namespace {

using StepKind = Milestone::Kind;

// A milestone, a detail or a note, on its way into the short form.
struct Item : Milestone {
    bool is_detail = false;
    bool is_required = false;    // It is a note, or the outcome or a mark depends on it.
    std::vector<Bug> bugs{};     // The changed rules that make the difference here,
    LocalizedText input_text{};  // and the message that they were applied to; may be empty.
};
using Items = std::vector<Item>;

template <class T>
void AddOnce(std::vector<T>& list, const T& element) {
    if (std::ranges::count(list, element) == 0) list.push_back(element);
}

// How much a milestone says about a run, from 0 to 4.
int Importance(const Milestone& milestone) {
    using enum Milestone::Kind;
    const StepKind kind = milestone.kind;
    if (kind == kViolation || kind == kStaleRead) return 4;
    if (kind == kOverwritten || kind == kStall || (kind == kVoted && milestone.tone == Tone::kBad))
        return 3;
    if (kind == kCommitted || kind == kStuck) return milestone.is_about_noops() ? 0 : 2;
    if (kind == kSteppedDown) return milestone.explanation.empty() ? 0 : 2;
    if (kind == kCandidacy || kind >= kLateMessage) return 0;
    return milestone.is_action() ? 0 : kind == kElected || kind == kCannotWin ? 1 : 2;
}

// ---- Collecting ----

bool IsOfInput(const Item& item, const RuleMark& mark) {
    return item.event >= mark.first_event && item.event <= mark.last_event && item.at == mark.at;
}

// Returns the step of the input of `mark` that follows from the change, or else adds a step.
Item& ItemOf(const RuleMark& mark, Items& items) {
    Item* before = nullptr;
    for (Item& item : items) {
        if (!IsOfInput(item, mark) || item.is_action() || item.kind == StepKind::kViolation)
            continue;
        if (mark.event != 0 && item.event >= mark.event) return item;
        if (item.kind != StepKind::kApplied) before = &item;
    }
    if (before != nullptr && (mark.text.empty() || mark.event == 0)) return *before;
    if (before != nullptr) before->is_required = true;
    const EventId event = mark.event != 0 ? mark.event : mark.first_event;
    return *items.insert(std::ranges::upper_bound(items, event, {}, &Item::event),
                         {{.event = event, .at = mark.at, .headline = mark.text}, false, true});
}

// Returns a sentence on the message that has caused `item`; empty if `item` says enough.
LocalizedText DescribeInput(const Message& message, const Item& item) {
    using enum Milestone::Kind;
    const FormatArg from{"from", PrintServer(message.from)};
    const FormatArg to{"to", PrintServer(message.to)};
    const auto* const reply = std::get_if<AppendEntriesReply>(&message.body);
    if (reply != nullptr && reply->success && item.kind == kCommitted && item.tone == Tone::kBad) {
        return FormatText(_("{to} received a reply in which {from} confirmed its log up to index "
                            "{index}."),
                          {from, to, {"index", reply->match_index}});
    }
    if (item.kind == kReplicated || item.kind == kSnapshotInstalled) return {};
    if (std::holds_alternative<InstallSnapshot>(message.body))
        return FormatText(_("{to} received an InstallSnapshot from {from}."), {from, to});
    const auto* const request = std::get_if<AppendEntries>(&message.body);
    if (request == nullptr) return {};
    return FormatText(
        request->entries.empty()
            ? _("{to} received a heartbeat from {from}, with prevLogIndex {index} and leaderCommit "
                "{commit}.")
            : _("{to} received entries from {from}, with prevLogIndex {index} and leaderCommit "
                "{commit}."),
        {from, to, {"index", request->prev_log.index}, {"commit", request->leader_commit}});
}

void Attach(const RuleMark& mark, Items& items) {
    const bool is_input_told = std::ranges::any_of(items, [&](const Item& item) {
        return IsOfInput(item, mark) && (item.kind == StepKind::kLateMessage || !item.bugs.empty());
    });
    Item& item = ItemOf(mark, items);
    item.bugs.push_back(mark.bug);
    if (mark.message && !is_input_told) item.input_text = DescribeInput(*mark.message, item);
}

Items Collect(const MilestoneWriter& writer, const SummaryOptions& options) {
    Items items;
    for (const Milestone& note : options.notes) items.push_back({note, false, true});
    for (const Milestone& milestone : writer.milestones()) items.push_back({milestone});
    for (const Milestone& detail : writer.details()) items.push_back({detail, true});
    std::erase_if(items, [&](const Item& item) {
        return item.event <= options.after_event && !item.is_required;
    });
    std::ranges::stable_sort(items, {}, &Item::event);
    for (const RuleMark& mark : options.marks) Attach(mark, items);
    return items;
}

// ---- Selecting ----

// Whether something did not arrive in time, which held messages may explain.
bool IsWait(const Item& item) {
    using enum Milestone::Kind;
    return item.tone == Tone::kBad && (item.kind == kStuck || item.kind == kWaiting ||
                                       item.kind == kStall || item.kind == kStaleRead);
}

bool IsIncrement(const Item& request) {
    return !request.entries.empty() &&
           request.entries.front().content.command()->operation.kind == Operation::Kind::kIncrement;
}

class Selection {
  public:
    // REQUIRES: `items` outlives this object.
    Selection(const Items& items, bool is_minimal) : items_(items), is_minimal_(is_minimal) {
        FindOutcome();
        FindRange();
    }

    [[nodiscard]] Items Selected() const {
        // The steps of a stall that nobody has shrunk go round in a cycle.
        const bool repeats = is_stall_ && !is_minimal_;
        Items selected;
        // Backwards, because a late message matters only if what it causes does.
        for (std::size_t i = end_; i-- > 0;) {
            const Item& item = items_[i];
            const bool is_cause = item.kind == StepKind::kLateMessage && outcome_ != nullptr &&
                                  !repeats &&
                                  std::ranges::count(selected, item.event, &Item::cause) > 0;
            const bool is_required = item.is_required || !item.bugs.empty() || is_cause;
            if (!is_required && !(i < start_ ? SetsTheScene(i) : Matters(item))) continue;
            Item& copy = selected.emplace_back(item);
            copy.is_required =
                is_required || (HasSubject(item) && !repeats) || (is_minimal_ && is_violation_);
            // That an old leader has not stepped down explains only what it goes on to do.
            if (item.kind == StepKind::kElected && is_minimal_ && !concerns_client_)
                copy.explanation = {};
        }
        std::ranges::reverse(selected);
        return selected;
    }

  private:
    // The outcome is the first violation, stale read, lost entry or stall, in this order. But a
    // shrunk run goes on after a violation only to show what that does to state machines or
    // clients.
    void FindOutcome() {
        using enum Milestone::Kind;
        for (const Item& item : items_) {
            if (item.kind != kViolation) continue;
            if (first_violation_ == nullptr) first_violation_ = &item;
            if (is_minimal_ &&
                (item.property == Property::kStateMachineSafety ||
                 item.property == Property::kLinearizability) &&
                (outcome_ == nullptr || item.at > outcome_->at))
                outcome_ = &item;
        }
        for (const StepKind kind : {kViolation, kStaleRead, kOverwritten, kStall}) {
            // On the way to a shrunk run's stall, a lost entry is only a step.
            if (is_minimal_ && kind == kOverwritten) continue;
            for (const Item& item : items_) {
                if (item.kind != kind || (kind == kOverwritten && item.is_about_noops())) continue;
                if (outcome_ == nullptr) outcome_ = &item;
                if (outcome_ == &item || outcome_->kind != kViolation)
                    subject_.insert(subject_.end(), item.entries.begin(), item.entries.end());
            }
        }
        const auto is_noop = [](const NamedEntry& entry) { return entry.content.is_noop(); };
        if (!std::ranges::all_of(subject_, is_noop)) std::erase_if(subject_, is_noop);
        if (is_minimal_ && first_violation_ != nullptr && first_violation_->is_about_noops())
            subject_.push_back(first_violation_->entries.back());
        is_violation_ = outcome_ != nullptr && outcome_->kind == kViolation;
        is_stall_ =
            !is_violation_ && (is_minimal_ || std::ranges::count(items_, kStall, &Item::kind) > 0);
        is_troubled_ = std::ranges::any_of(items_, [](const Item& item) {
            return (item.tone == Tone::kBad && !item.is_action()) || item.kind == kSplitVote ||
                   item.kind == kSteppedDown || item.kind == kCannotWin;
        });
        concerns_client_ =
            outcome_ != nullptr &&
            (outcome_->kind == kStaleRead || outcome_->property == Property::kLinearizability);
    }

    // The story starts with the entry or the term concerned, and ends with the outcome.
    void FindRange() {
        end_ = items_.size();
        if (outcome_ == nullptr) return;
        const auto is_concerned = [&](const Item& item) {
            return subject_.empty() ? is_violation_ && item.term != 0 && item.term == outcome_->term
                                    : HasSubject(item);
        };
        const auto first = std::ranges::find_if(items_, is_concerned);
        if (!is_minimal_ && first != items_.end())
            start_ = static_cast<std::size_t>(first - items_.begin());
        const auto is_end = [&](const Item& item) {
            return &item == outcome_ || !item.bugs.empty() ||
                   (item.is_required && !item.is_action()) ||
                   (item.kind == StepKind::kOverwritten && HasSubject(item));
        };
        while ((is_violation_ || is_minimal_) && !is_end(items_[end_ - 1])) end_ -= 1;
    }

    // Whether `item` has an entry of the outcome, or a rival for its index.
    [[nodiscard]] bool HasSubject(const Item& item) const {
        return std::ranges::any_of(item.entries, [&](const NamedEntry& entry) {
            return (is_violation_ || !entry.content.is_noop()) &&
                   std::ranges::any_of(subject_, [&](const NamedEntry& concerned) {
                       return concerned.id.index == entry.id.index;
                   });
        });
    }

    [[nodiscard]] bool HasRelevantEntry(const Item& item) const {
        if (HasSubject(item)) return true;
        if (item.is_about_noops()) {
            // A shrunk run's last note says that the cluster runs by itself from there on.
            const auto is_note = [](const Item& one) { return one.is_action() && one.is_required; };
            return is_stall_ && (item.kind == StepKind::kStuck ||
                                 std::any_of(&item, items_.data() + items_.size(), is_note));
        }
        return is_minimal_ || (!item.is_detail && !HasFocus());
    }

    // Whether the item `i`, which precedes the story, is still in effect when that starts.
    [[nodiscard]] bool SetsTheScene(std::size_t i) const {
        using enum Milestone::Kind;
        const Item& item = items_[i];
        const auto is_followed_by = [&](StepKind kind, bool on_same_server) {
            return std::ranges::any_of(
                std::span(items_).subspan(i + 1, start_ - i - 1), [&](const Item& later) {
                    return later.kind == kind && (!on_same_server || later.servers == item.servers);
                });
        };
        if (item.kind == kElected || item.kind == kConfiguration)
            return !is_followed_by(item.kind, false);
        if (item.kind == kCut) return !is_followed_by(kHealed, false);
        if (item.kind == kCrashed) return !is_followed_by(kRestarted, true);
        return (item.kind == kAction || item.kind == kSetting || item.kind == kTiming ||
                item.kind == kHold) &&
               Matters(item);
    }

    [[nodiscard]] bool Matters(const Item& item) const {
        using enum Milestone::Kind;
        switch (item.kind) {
            case kRequested:
                // Equal writes can be told from retries only by their proposals.
                if (is_minimal_) return concerns_client_ && IsIncrement(item);
                return !HasFocus();
            case kSetting:
                return !is_minimal_ && (!item.is_detail || is_troubled_);
            case kTiming:
                return !is_minimal_ && is_troubled_ && (is_stall_ || !HasFocus());
            case kHold:
                return !is_minimal_ && std::ranges::any_of(items_, IsWait);
            case kMessageFault:
                return !is_minimal_;
            case kCandidacy:
                return Deposes(item) || (!HasFocus() && !HasResult(item));
            case kSplitVote:
                return is_minimal_ || !HasFocus();
            case kCannotWin:
                return !HasFocus();
            case kWaiting:
                return !is_violation_;
            case kVoteRefused:
                return std::ranges::none_of(items_, [&](const Item& other) {
                    return other.kind == kElected && other.term == item.term &&
                           other.servers.front() == item.servers.back();
                });
            case kVoted:
                return item.tone == Tone::kBad || (HasSubject(item) && IsFirstVoteFor(item));
            case kSteppedDown:
                return !is_minimal_ || is_stall_;
            case kAnswered:
                if (item.is_detail) return concerns_client_ && HasRelevantEntry(item);
                return concerns_client_ || !HasFocus();
            case kViolation:
                return &item == outcome_ ||
                       (&item == first_violation_ && item.property != outcome_->property);
            case kStall:
                return !is_violation_;
            case kOverwritten:
                return item.entries.empty() || HasRelevantEntry(item);
            case kApplied:
                return item.tone == Tone::kBad && HasRelevantEntry(item);
            case kAppended:
            case kReplicated:
            case kCommitted:
            case kStuck:
                return HasRelevantEntry(item) && !(is_minimal_ && is_stall_ && IsRetry(item));
            default:
                return !item.is_detail;
        }
    }

    // Whether the outcome singles out some entries or a term, so that routine steps are omitted.
    [[nodiscard]] bool HasFocus() const { return is_violation_ || !subject_.empty(); }

    // Whether an earlier step has told the same about the same write. A client that gets no reply
    // sends its write again and again.
    [[nodiscard]] bool IsRetry(const Item& item) const {
        return !item.entries.empty() && std::any_of(items_.data(), &item, [&](const Item& earlier) {
            return earlier.kind == item.kind && earlier.servers == item.servers &&
                   !earlier.entries.empty() &&
                   earlier.entries.back().content == item.entries.back().content;
        });
    }

    // Whether a leader steps down because of `candidacy`, before that has a winner.
    [[nodiscard]] bool Deposes(const Item& candidacy) const {
        const auto next = std::find_if(&candidacy, items_.data() + end_, [&](const Item& item) {
            return item.kind == StepKind::kSteppedDown || item.kind == StepKind::kElected;
        });
        return (!is_minimal_ || is_stall_) && next != items_.data() + end_ &&
               next->kind == StepKind::kSteppedDown && next->term == candidacy.term &&
               next->explanation.empty();
    }

    // Whether another step says what came of `candidacy`.
    [[nodiscard]] bool HasResult(const Item& candidacy) const {
        using enum Milestone::Kind;
        return std::ranges::any_of(items_, [&](const Item& item) {
            return (item.kind == kCannotWin &&
                    (item.servers == candidacy.servers || item.event > candidacy.event)) ||
                   (item.event > candidacy.event &&
                    (item.kind == kElected || item.kind == kSplitVote));
        });
    }

    // The other voters that have the entry would repeat the same reason.
    [[nodiscard]] bool IsFirstVoteFor(const Item& vote) const {
        return std::none_of(items_.data(), &vote, [&](const Item& earlier) {
            return earlier.kind == StepKind::kVoted && earlier.term == vote.term &&
                   earlier.servers.back() == vote.servers.back() && HasSubject(earlier);
        });
    }

    const Items& items_;
    const bool is_minimal_;
    const Item* outcome_ = nullptr;
    const Item* first_violation_ = nullptr;
    std::vector<NamedEntry> subject_{};  // The entries that the outcome is about.
    bool is_violation_ = false;
    bool is_stall_ = false;
    bool is_troubled_ = false;      // Something happened that a setting may explain.
    bool concerns_client_ = false;  // The outcome is a wrong answer.
    std::size_t start_ = 0;         // The story is [`start_`, `end_`) of `items_`.
    std::size_t end_ = 0;
};

// ---- Merging ----

// Between two faults or required items, keeps only the first few and the last of the steps of one
// kind. One stall, or one server that cannot win, stands for all.
void DropRepetitions(Items& items) {
    using enum Milestone::Kind;
    const auto is_fault = [](const Item& item) {
        return (item.is_action() && item.kind != kRequested) || item.is_required;
    };
    Items kept;
    std::map<StepKind, int> counts;
    for (auto item = items.begin(); item != items.end(); ++item) {
        if (is_fault(*item)) counts.clear();
        const int count = ++counts[item->kind];
        const auto next = std::find_if(item + 1, items.end(), [&](const Item& later) {
            return later.kind == item->kind || is_fault(later);
        });
        const bool is_last = next == items.end() || next->kind != item->kind;
        const int kept_count = item->kind == kRequested || item->kind == kCommitted ? 3
                               : item->kind == kSplitVote                           ? 1
                                                                                    : 2;
        const bool repeats_outcome = item->kind == kStall || item->kind == kCannotWin;
        if (item->kind == kConfiguration || count == 1 ||
            (!repeats_outcome && (count <= kept_count || is_last))) {
            kept.push_back(*item);
            if (item->kind != kElected || count <= 3 || !is_last) continue;
            kept.back().explanation = _("Some earlier elections are omitted.");
        }
    }
    items = std::move(kept);
}

// After its last mark, a shrunk stall only goes round in a cycle. A few steps of that are enough.
void ShortenStall(Items& items) {
    constexpr std::ptrdiff_t kKeptCount = 5;
    const auto last_mark = std::find_if(items.rbegin(), items.rend(),
                                        [](const Item& item) { return !item.bugs.empty(); });
    if (last_mark == items.rend() || items.back().kind != StepKind::kStall ||
        last_mark - items.rbegin() <= kKeptCount + 1)
        return;
    items.erase(last_mark.base() + kKeptCount, items.end() - 1);
}

// Returns one sentence for `item` and `next`, which are mergeable and of one kind, or else nothing.
LocalizedText JointSentence(const Item& item, const Item& next) {
    using enum Milestone::Kind;
    if (item.kind == kCrashed || item.kind == kRestarted) {
        std::vector<NodeId> servers = item.servers;
        AddOnce(servers, next.servers.front());
        std::ranges::sort(servers);
        return FormatText(
            item.kind == kCrashed ? _("{servers} crashed.") : _("{servers} restarted."),
            {{"servers", ListOfServers(servers)}});
    }
    if (item.servers != next.servers || item.entries.empty() || next.entries.empty()) return {};
    std::vector<NamedEntry> entries = item.entries;
    entries.insert(entries.end(), next.entries.begin(), next.entries.end());
    const FormatArg server{"server",
                           PrintServer(item.servers.empty() ? NodeId{} : item.servers[0])};
    // Who had stored an entry matters if the outcome depends on it.
    if (item.kind == kCommitted && !item.is_required && !next.is_required)
        return FormatText(_("{server} committed {entries}."),
                          {server, {"entries", NamesOf(entries)}});
    if (item.kind == kAppended) {
        return FormatText(_("{server} appended {entries}, but they reached no other log."),
                          {server, {"entries", NamesOf(entries)}});
    }
    if (item.kind != kRequested) return {};
    const ClientId client = entries.front().content.command()->client;
    if (client != entries.back().content.command()->client) return {};
    constexpr std::size_t kNamedWritesMax = 4;
    std::vector<LocalizedText> names(std::min(entries.size(), kNamedWritesMax));
    std::ranges::transform(std::span(entries).first(names.size()), names.begin(),
                           &NamedEntry::Name);
    const LocalizedText writes = entries.size() <= kNamedWritesMax
                                     ? JoinWithAnd(names)
                                     : FormatText(_("{n} writes"), {{"n", entries.size()}});
    return FormatText(item.servers.empty() ? _("{client} proposed {entry}.")
                                           : _("{client} proposed {entry} to {server}."),
                      {{"client", PrintClient(client)}, {"entry", writes}, server});
}

// Returns whether `next` could be added to the list in the sentence of `item`.
bool Enumerate(Item& item, const Item& next) {
    const auto is_plain = [](const Item& one) {
        return one.is_mergeable && one.explanation.empty() && one.bugs.empty();
    };
    if (item.kind != next.kind || !is_plain(item) || !is_plain(next)) return false;
    LocalizedText headline = JointSentence(item, next);
    if (headline.empty()) return false;
    item.headline = std::move(headline);
    for (const NodeId server : next.servers) AddOnce(item.servers, server);
    item.entries.insert(item.entries.end(), next.entries.begin(), next.entries.end());
    item.event = next.event;
    item.at = next.at;
    return true;
}

// Returns whether `next` could be added to the sentence of `item`, about the same server.
bool Absorb(Item& item, const Item& next) {
    using enum Milestone::Kind;
    if (!item.bugs.empty() || item.servers.empty() || next.servers.empty() ||
        item.servers.front() != next.servers.front())
        return false;
    if (item.kind == kCrashed && next.kind == kRestarted && item.servers.size() == 1) {
        item = next;
        item.is_mergeable = false;
        item.headline = About(item.servers.front(), _("{server} crashed and restarted."));
        return true;
    }
    if (item.kind != next.kind || (item.kind != kReplicated && item.kind != kOverwritten) ||
        !next.bugs.empty() || item.entries != next.entries || item.entries.empty() ||
        item.servers.size() < 2 || next.servers.size() < 2)
        return false;
    AddOnce(item.servers, next.servers.back());
    std::sort(item.servers.begin() + 1, item.servers.end());
    const std::vector<NodeId> followers(item.servers.begin() + 1, item.servers.end());
    item.headline = item.kind == kReplicated
                        ? DescribeReplication(item.servers.front(), item.entries, followers)
                        : DescribeOverwrite(item.servers.front(), NamesOf(item.entries), followers);
    item.event = next.event;
    item.at = next.at;
    return true;
}

bool SharesEntry(const Item& item, const Item& other) {
    return std::ranges::find_first_of(item.entries, other.entries) != item.entries.end();
}

// Returns the items of `list` between `item` and the next election.
std::span<const Item> UntilNextElection(const Items& list, const Item& item) {
    const auto next = std::ranges::upper_bound(list, item.event, {}, &Item::event);
    return {next, std::ranges::find(next, list.end(), StepKind::kElected, &Item::kind)};
}

// Whether `item`, an append or a replication, adds nothing to its leader's commit, which names the
// replicas.
bool IsImpliedByCommit(const Item& item, const Items& items, const Items& told) {
    using enum Milestone::Kind;
    const auto commits = [&](const Item& other) {
        return (other.kind == kCommitted || other.kind == kConfiguration) &&
               other.servers.front() == item.servers.front() && SharesEntry(item, other);
    };
    if (!item.bugs.empty() || (!told.empty() && told.back().event == item.cause)) return false;
    if (std::ranges::any_of(told, commits)) return true;
    const std::span<const Item> later = UntilNextElection(items, item);
    const auto next = std::ranges::find_if(
        later, [](const Item& other) { return other.kind != kReplicated || !other.bugs.empty(); });
    // Only the append gives the index, which tells no-ops and the entries of one commit apart.
    return next != later.end() && commits(*next) && next->bugs.empty() &&
           next->tone != Tone::kBad &&
           (item.kind == kReplicated || (!item.is_about_noops() && next->entries.size() == 1));
}

// Whether the entry that `item` has appended is in no other log when the next leader is elected.
bool StaysAlone(const Item& item, const Items& all) {
    const std::span<const Item> later = UntilNextElection(all, item);
    const auto replicates = [&](const Item& other) {
        return other.kind == StepKind::kReplicated && SharesEntry(item, other);
    };
    return later.data() + later.size() != all.data() + all.size() &&
           std::ranges::none_of(later, replicates);
}

// Says once how far an entry got, and in which logs it was overwritten.
Items Merged(const Items& items, const Items& all) {
    using enum Milestone::Kind;
    Items merged;
    for (const Item& item : items) {
        if ((item.kind == kAppended || item.kind == kReplicated) &&
            IsImpliedByCommit(item, items, merged))
            continue;
        if (!merged.empty() && Absorb(merged.back(), item)) continue;
        // The old leader may step down between two overwrites of its entry.
        if (merged.size() >= 2 && merged.back().kind == kSteppedDown &&
            Absorb(merged[merged.size() - 2], item)) {
            std::swap(merged[merged.size() - 2], merged.back());
            continue;
        }
        Item told = item;
        if (item.kind == kAppended && StaysAlone(item, all)) {
            told.is_mergeable = true;
            told.headline = FormatText(
                _("{server} appended {entry} at index {index}, but it reached no other log."),
                {{"server", PrintServer(item.servers.front())},
                 {"entry", item.entries.front().Name()},
                 {"index", item.entries.front().id.index}});
        }
        if (merged.empty() || !Enumerate(merged.back(), told)) merged.push_back(std::move(told));
    }
    return merged;
}

// Whether `item` prepares what follows it, and so begins a step.
bool LeadsIn(const Item& item) {
    using enum Milestone::Kind;
    // A shrunk run has a proposal only beside its entry.
    if (item.kind == kRequested && item.is_required) return false;
    return item.is_action() || item.kind == kLateMessage || item.kind == kVoted ||
           item.kind == kCandidacy || item.kind == kSteppedDown;
}

// `step` has the items of the step so far, and is not empty.
bool BeginsStep(const Item& item, std::span<const Item> step) {
    using enum Milestone::Kind;
    constexpr std::ptrdiff_t kSentencesMax = 4;
    const Item& previous = step.back();
    if (!previous.bugs.empty()) return true;
    // An acknowledgement belongs to its cause, and a late message to its effect.
    if ((item.kind == kAnswered && item.is_detail) || previous.kind == kLateMessage) return false;
    const auto has_explanation = [](const Item& one) { return !one.explanation.empty(); };
    if (std::ssize(step) + std::ranges::count_if(step, has_explanation) >= kSentencesMax)
        return true;
    if (item.kind == kViolation) return false;
    if (item.kind == kOverwritten || item.kind == kStaleRead || item.kind == kStall)
        return previous.kind != item.kind && previous.kind != kSnapshotInstalled;
    return !LeadsIn(previous) && (LeadsIn(item) || item.kind == kElected);
}

SummaryStep::Topic TopicOf(const Item& item) {
    using enum Milestone::Kind;
    using enum SummaryStep::Topic;
    if (item.kind == kStaleRead || item.kind == kWaiting ||
        item.property == Property::kLinearizability)
        return kClients;
    if (item.kind == kAnswered && !item.is_detail && item.tone != Tone::kNotable) return kClients;
    if (item.kind == kViolation)
        return item.property == Property::kElectionSafety ? kServers : kLogs;
    // These have entries if a restart has lost them, a candidate lacks them, or a request writes.
    if (item.kind == kRestarted || item.kind == kVoted || item.kind == kRequested)
        return item.entries.empty() ? kServers : kLogs;
    if (item.kind == kStuck) return item.tone == Tone::kBad ? kServers : kLogs;
    constexpr std::array kKinds{kVoteRefused,   kCommitted, kOverwritten, kSnapshotInstalled,
                                kConfiguration, kAppended,  kReplicated,  kApplied};
    return std::ranges::count(kKinds, item.kind) > 0 ? kLogs : kServers;
}

SummaryStep StepOf(std::span<const Item> items, EventId first_event) {
    SummaryStep step{first_event, items.back().event, items.back().at};
    int importance = -1;
    for (const Item& item : items) {
        step.text = JoinSentences(JoinSentences(step.text, item.input_text), item.Text());
        if (Importance(item) >= importance && !item.headline.empty()) {
            importance = Importance(item);
            step.headline = item.headline;
        }
        step.topic = std::max(step.topic, TopicOf(item));
        for (const NodeId server : item.servers) AddOnce(step.servers, server);
        for (const NamedEntry& entry : item.entries) {
            if (entry.id.index != 0) AddOnce(step.entries, entry);
        }
        for (const Bug bug : item.bugs) {
            const BugSpec& spec = SpecOf(bug);
            step.text =
                JoinSentences(step.text, FormatText(_("Here the changed rule took effect: {what}"),
                                                    {{"what", spec.description}}));
            step.correct_text = JoinSentences(
                step.correct_text,
                FormatText(_("In correct Raft: {what}"), {{"what", spec.correct_rule_text}}));
        }
    }
    std::ranges::sort(step.servers);
    return step;
}

}  // namespace

std::vector<SummaryStep> Summarize(const MilestoneWriter& writer, const SummaryOptions& options) {
    const Items all = Collect(writer, options);
    // Such a run is a counterexample that has been saved as a script, or is staged like one.
    const bool is_minimal =
        options.is_minimal || (writer.is_hand_delivered() &&
                               std::ranges::count(all, StepKind::kViolation, &Item::kind) > 0);
    Items items = Merged(Selection(all, is_minimal).Selected(), all);
    ShortenStall(items);
    DropRepetitions(items);
    std::vector<SummaryStep> steps;
    auto first = items.begin();
    for (auto item = items.begin(); item != items.end(); ++item) {
        const std::span<const Item> step(first, item + 1);
        if (item + 1 != items.end() && !BeginsStep(item[1], step)) continue;
        steps.push_back(
            StepOf(step, (steps.empty() ? options.after_event : steps.back().last_event) + 1));
        first = item + 1;
    }
    return steps;
}

std::vector<SummaryStep> Summarize(History& history, EventId after_event, EventId last_event) {
    // This many events are replayed at a time, and before the range for the names of its entries.
    constexpr EventId kSliceEvents = 50'000;
    MilestoneWriter writer(/*keeps_details=*/true);
    EventId seen = std::max(history.branches().front().fork_event,
                            after_event - std::min(after_event, kSliceEvents));
    for (; seen < last_event; seen += kSliceEvents) {
        const EventId last = std::min(seen + kSliceEvents, last_event);
        for (const Event& event : history.Events(history.branch(), seen + 1, last))
            writer.Add(event);
    }
    return Summarize(writer, {.after_event = after_event});
}

std::vector<LocalizedText> NumberedLines(std::span<const SummaryStep> steps) {
    std::vector<LocalizedText> lines;
    for (const SummaryStep& step : steps) {
        lines.push_back(FormatText(
            _("({n}) {what}", "a step of a run"),
            {{"n", lines.size() + 1}, {"what", JoinSentences(step.text, step.correct_text)}}));
    }
    return lines;
}

const Milestone* MilestoneToTell(std::span<const Milestone> milestones, EventId after_event) {
    const Milestone* best = nullptr;
    for (auto one = milestones.rbegin(); one != milestones.rend() && one->event > after_event;
         ++one) {
        if (Importance(*one) > (best == nullptr ? 0 : Importance(*best))) best = &*one;
    }
    return best;
}

}  // namespace raft::sim
