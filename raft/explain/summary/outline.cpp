// Finds the failure of a run, selects the facts that lead to it, and merges them into steps.
#include "raft/explain/summary/outline.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "raft/explain/events/translator.h"
#include "raft/explain/summary/summary_item.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/types/print.h"

namespace raft::explain {

namespace {

using ActionKind = facts::Acted::Kind;

// A milestone, a minor fact or a note that the outline may include.
struct OutlineFact : Fact {
    bool is_minor = false;
    bool is_required = false;        // It is a note, or the outcome or a mark depends on it.
    bool follows_omission = false;   // Facts like it have been left out before it.
    std::vector<Bug> bugs{};         // The changed rules that take effect here.
    std::optional<Message> input{};  // The message that they acted on, if it is to be described.
};
using OutlineFacts = std::vector<OutlineFact>;

std::optional<Property> ViolatedProperty(const Fact& fact) {
    const auto* const violated = fact.As<facts::Violated>();
    return violated != nullptr ? std::optional(violated->violation.property) : std::nullopt;
}

// Whether `item` is one of `OutlineOptions::notes` about what was done to the cluster.
bool IsNote(const OutlineFact& item) {
    return item.is_action() && item.is_required;
}

bool IsDisruption(const Fact& fact) {
    return fact.Is<facts::SteppedDown>() && fact.peer != NodeId{};
}

// Whether `fact` is about what a server did with entries that it had already received.
bool IsUseOfEntries(const Fact& fact) {
    const auto* const note = fact.As<facts::Noted>();
    return fact.Is<facts::Applied, facts::CommitLearned, facts::Misplaced>() ||
           (note != nullptr && note->kind == facts::Noted::Kind::kAnomaly);
}

// How much a fact says about a run, from 0 to 4.
int Importance(const Fact& fact) {
    using namespace facts;
    if (fact.Is<Violated>() || fact.is_stale_read()) return 4;
    if (fact.Is<Overwritten, Stalled>() || (fact.Is<Voted>() && fact.is_anomaly())) return 3;
    if (fact.Is<Committed, Stuck, HeldBack>()) return fact.is_about_noops() ? 0 : 2;
    if (fact.Is<SteppedDown>()) return IsDisruption(fact) ? 2 : 0;
    if (fact.Is<Campaigned, CameLate, Appended, Replicated, Omitted>() || IsUseOfEntries(fact) ||
        fact.is_action())
        return 0;
    return fact.Is<Elected, CannotWin>() ? 1 : 2;
}

// ---- Collecting ----

bool IsOfInput(const OutlineFact& item, const RuleMark& mark) {
    return item.event >= mark.first_event && item.event <= mark.last_event && item.at == mark.at;
}

// Returns the item that shows the effect of the changed rule of `mark`; adds one if there is none.
OutlineFact& FactOfMark(const RuleMark& mark, OutlineFacts& items) {
    OutlineFact* before = nullptr;
    for (OutlineFact& item : items) {
        if (!IsOfInput(item, mark) || item.is_action() || item.Is<facts::Violated>()) continue;
        if (mark.event != 0 && item.event >= mark.event) return item;
        if (!IsUseOfEntries(item)) before = &item;
    }
    if (before != nullptr && (mark.text.empty() || mark.event == 0)) return *before;
    if (before != nullptr) before->is_required = true;
    const EventId event = mark.event != 0 ? mark.event : mark.first_event;
    // If the rule suppresses a whole input, `event` belongs to a later input, so compare times too.
    const auto position_of = [](const OutlineFact& item) { return std::pair(item.event, item.at); };
    return *items.insert(
        std::ranges::upper_bound(items, std::pair(event, mark.at), {}, position_of),
        {{.body = facts::Noted{facts::Noted::Kind::kRule, mark.text},
          .event = event,
          .at = mark.at},
         false,
         true});
}

void Attach(const RuleMark& mark, OutlineFacts& items) {
    const bool is_input_told = std::ranges::any_of(items, [&](const OutlineFact& item) {
        return IsOfInput(item, mark) && (item.Is<facts::CameLate>() || !item.bugs.empty());
    });
    OutlineFact& item = FactOfMark(mark, items);
    item.bugs.push_back(mark.bug);
    if (!is_input_told) item.input = mark.message;
}

OutlineFacts Collect(const FactLog& log, const OutlineOptions& options) {
    OutlineFacts items;
    for (const Fact& note : options.notes) items.push_back({note, false, true});
    for (const Fact& milestone : log.milestones())
        items.push_back(
            {milestone, /*is_minor=*/milestone.Is<facts::Appended, facts::Replicated>()});
    for (const Fact& minor : log.minor_facts()) items.push_back({minor, true});
    std::erase_if(items, [&](const OutlineFact& item) {
        return item.event <= options.after_event && !item.is_required;
    });
    std::ranges::stable_sort(items, {}, &OutlineFact::event);
    for (const RuleMark& mark : options.marks) Attach(mark, items);
    return items;
}

// ---- Selecting ----

bool IsIncrement(const OutlineFact& request) {
    return !request.entries.empty() &&
           request.entries.front().content.command()->operation.kind == Operation::Kind::kIncrement;
}

// Whether `item` is a duplicated RequestVote whose candidate wins that election in `later`. The
// duplicate takes effect only through its reply, which is not itself marked as a duplicate.
bool RepeatsRequestOfWinner(const OutlineFact& item, const OutlineFacts& later) {
    const auto* const message = item.As<facts::CameLate>();
    return message != nullptr && message->how == facts::CameLate::How::kTwice &&
           message->type == MessageType::kRequestVote &&
           std::ranges::any_of(later, [&](const OutlineFact& other) {
               return other.Is<facts::Elected>() && other.server() == item.peer &&
                      other.term == message->message_term;
           });
}

class Selection {
  public:
    // REQUIRES: `items` outlives this object.
    explicit Selection(const OutlineFacts& items) : items_(items) {
        FindOutcome();
        FindEnd();
    }

    [[nodiscard]] OutlineFacts Selected() const {
        OutlineFacts selected;
        // Backwards, because a late message matters only if what it causes does.
        for (std::size_t i = end_; i-- > 0;) {
            const OutlineFact& item = items_[i];
            const bool is_cause =
                item.Is<facts::CameLate>() && outcome_ != nullptr &&
                (std::ranges::count(selected, item.event, &OutlineFact::cause) > 0 ||
                 RepeatsRequestOfWinner(item, selected));
            const bool is_required = item.is_required || !item.bugs.empty() || is_cause;
            const bool is_needed = item.is_action() && std::ranges::count(selected, item.event,
                                                                          &OutlineFact::needs) > 0;
            if (!is_required && IsFirstRetryOfStall(item)) {
                selected.emplace_back(item).body =
                    facts::Noted{facts::Noted::Kind::kRule,
                                 FormatText(_("The client got no answer and retried {entry}, which "
                                              "{server} appended again at index {index}."),
                                            {{"entry", item.entries.back().Name()},
                                             {"server", PrintServer(item.server())},
                                             {"index", item.entries.back().id.index}})};
                continue;
            }
            if (!is_required && !is_needed && !Matters(item)) continue;
            OutlineFact& copy = selected.emplace_back(item);
            copy.is_required = is_required || HasSubject(item) || is_violation_;
            // An old leader that has not stepped down matters only if a client gets a wrong answer.
            if (item.Is<facts::Elected>() && !concerns_client_)
                copy.As<facts::Elected>()->other_leaders.clear();
        }
        std::ranges::reverse(selected);
        return selected;
    }

  private:
    // The outcome is the latest violation of State Machine Safety or linearizability, because a
    // shrunk run continues past its first violation only to show such a consequence. Otherwise it
    // is the first violation, or else the first stale read, or else the first stall.
    void FindOutcome() {
        using namespace facts;
        for (const OutlineFact& item : items_) {
            if (!item.Is<Violated>()) continue;
            if (first_violation_ == nullptr) first_violation_ = &item;
            if ((ViolatedProperty(item) == Property::kStateMachineSafety ||
                 ViolatedProperty(item) == Property::kLinearizability) &&
                (outcome_ == nullptr || item.at > outcome_->at))
                outcome_ = &item;
        }
        for (const auto is_outcome : std::initializer_list<bool (Fact::*)() const>{
                 &Fact::Is<Violated>, &Fact::is_stale_read, &Fact::Is<Stalled>}) {
            for (const OutlineFact& item : items_) {
                if (!(item.*is_outcome)()) continue;
                if (outcome_ == nullptr) outcome_ = &item;
                if (outcome_ == &item || !outcome_->Is<Violated>())
                    subject_.insert(subject_.end(), item.entries.begin(), item.entries.end());
            }
        }
        const auto is_noop = [](const NamedEntry& entry) { return entry.content.is_noop(); };
        if (!std::ranges::all_of(subject_, is_noop)) std::erase_if(subject_, is_noop);
        if (first_violation_ != nullptr && first_violation_->is_about_noops())
            subject_.push_back(first_violation_->entries.back());
        is_violation_ = outcome_ != nullptr && outcome_->Is<Violated>();
        concerns_client_ =
            outcome_ != nullptr && (outcome_->is_stale_read() ||
                                    ViolatedProperty(*outcome_) == Property::kLinearizability);
    }

    // The outline ends with the outcome, or with a later item that is needed to explain it.
    void FindEnd() {
        end_ = items_.size();
        if (outcome_ == nullptr) return;
        const auto is_end = [&](const OutlineFact& item) {
            return &item == outcome_ || !item.bugs.empty() ||
                   (item.is_required && !item.is_action()) ||
                   (item.Is<facts::Overwritten>() && HasSubject(item));
        };
        while (!is_end(items_[end_ - 1])) end_ -= 1;
    }

    // Whether `item` has an entry at an index that the outcome is about.
    [[nodiscard]] bool HasSubject(const OutlineFact& item) const {
        return !item.Is<facts::Crashed>() &&
               std::ranges::any_of(item.entries, [&](const NamedEntry& entry) {
                   return (is_violation_ || !entry.content.is_noop()) &&
                          std::ranges::any_of(subject_, [&](const NamedEntry& concerned) {
                              return concerned.id.index == entry.id.index;
                          });
               });
    }

    [[nodiscard]] bool HasRelevantEntry(const OutlineFact& item) const {
        if (HasSubject(item)) return true;
        // Writes are irrelevant to a stall in which leaders keep changing.
        const auto* const stalled = outcome_ != nullptr ? outcome_->As<facts::Stalled>() : nullptr;
        const auto is_write = [](const NamedEntry& entry) {
            return entry.content.command() != nullptr;
        };
        if (stalled != nullptr && stalled->stall.kind == Stall::kLeaderChurn &&
            std::ranges::all_of(item.entries, is_write))
            return false;
        if (item.is_about_noops()) {
            // After the last note the cluster runs by itself, and its no-ops are routine.
            return !is_violation_ && (item.Is<facts::Stuck, facts::HeldBack>() ||
                                      std::any_of(&item, items_.data() + items_.size(), IsNote));
        }
        return true;
    }

    [[nodiscard]] bool ActionMatters(const OutlineFact& item) const {
        // Only the requests distinguish two equal increments from one that was retried.
        if (item.Is<facts::Requested>()) return concerns_client_ && IsIncrement(item);
        return !item.Is(ActionKind::kSetting) && !item.Is(ActionKind::kTiming) &&
               !item.Is(ActionKind::kHold) && !item.Is(ActionKind::kMessageFault);
    }

    [[nodiscard]] bool Matters(const OutlineFact& item) const {
        using namespace facts;
        if (item.is_action()) return ActionMatters(item);
        if (item.is_stale_read() || item.commits_configuration()) return true;
        if (item.Is<Campaigned>())
            return Deposes(item) || SpansMark(item) || (!HasFocus() && !HasResult(item));
        // A voter that restarts can still decide a split vote.
        if (item.Is<VoteSplit>()) return WinnerOf(item.term) == NodeId{};
        if (item.Is<CannotWin>()) return !HasFocus();
        if (item.Is<Waiting, Stalled>()) return !is_violation_;
        if (item.Is<VoteDenied>()) return WinnerOf(item.term) != item.peer;
        if (item.Is<Voted>())
            return item.is_anomaly() || (HasSubject(item) && IsFirstVoteFor(item));
        if (item.Is<SteppedDown>()) return !is_violation_;
        if (item.Is<Answered>())
            return item.is_minor ? concerns_client_ && HasRelevantEntry(item)
                                 : concerns_client_ || !HasFocus();
        if (item.Is<Violated>()) {
            return &item == outcome_ || (&item == first_violation_ &&
                                         ViolatedProperty(item) != ViolatedProperty(*outcome_));
        }
        if (item.Is<Overwritten>()) return item.entries.empty() || HasRelevantEntry(item);
        if (IsUseOfEntries(item)) return item.is_anomaly() && HasRelevantEntry(item);
        // The stall says the same, with a reason.
        if (item.Is<Stuck>() && item.As<Stuck>()->why.cause == StallCause::kNotKnown &&
            outcome_ != nullptr && outcome_->Is<Stalled>())
            return false;
        if (item.Is<Appended, Replicated, Committed, Stuck, HeldBack>())
            return HasRelevantEntry(item) && (is_violation_ || !IsRetry(item));
        return !item.is_minor;
    }

    // Returns `NodeId{}` if no item reports a leader of `term`.
    [[nodiscard]] NodeId WinnerOf(Term term) const {
        for (const OutlineFact& item : items_) {
            if (item.Is<facts::Elected>() && item.term == term) return item.server();
        }
        return {};
    }

    // Whether the outcome singles out some entries or a term, so that routine steps are omitted.
    [[nodiscard]] bool HasFocus() const { return is_violation_ || !subject_.empty(); }

    // Whether an earlier item says the same about the same write. A client that gets no reply sends
    // its write again and again.
    [[nodiscard]] bool IsRetry(const OutlineFact& item) const {
        return !item.entries.empty() &&
               std::any_of(items_.data(), &item, [&](const OutlineFact& earlier) {
                   return earlier.body.index() == item.body.index() && earlier.peer == item.peer &&
                          earlier.servers == item.servers && !earlier.entries.empty() &&
                          earlier.entries.back().content == item.entries.back().content;
               });
    }

    // Whether `item` is the second append of a write, which explains why the picture shows it
    // twice. Only in a run with a `RuleMark` are two equal writes known to be a retry.
    [[nodiscard]] bool IsFirstRetryOfStall(const OutlineFact& item) const {
        const auto is_write = [](const OutlineFact& one) {
            return one.Is<facts::Appended>() && !one.entries.empty() &&
                   one.entries.back().content.command() != nullptr;
        };
        const auto is_same_write = [&](const OutlineFact& earlier) {
            return is_write(earlier) && *earlier.entries.back().content.command() ==
                                            *item.entries.back().content.command();
        };
        return !is_violation_ && is_write(item) && HasRelevantEntry(item) &&
               std::ranges::any_of(items_,
                                   [](const OutlineFact& one) { return !one.bugs.empty(); }) &&
               std::count_if(items_.data(), &item, is_same_write) == 1;
    }

    // Whether a leader steps down because of `candidacy`, before anyone wins that election.
    [[nodiscard]] bool Deposes(const OutlineFact& candidacy) const {
        const auto next = std::find_if(
            &candidacy, items_.data() + end_,
            [&](const OutlineFact& item) { return item.Is<facts::SteppedDown, facts::Elected>(); });
        return !is_violation_ && next != items_.data() + end_ && next->Is<facts::SteppedDown>() &&
               next->term == candidacy.term && !IsDisruption(*next);
    }

    // Whether a changed rule acts on the candidate between `candidacy` and its victory.
    [[nodiscard]] bool SpansMark(const OutlineFact& candidacy) const {
        bool is_marked = false;
        for (const OutlineFact& item : std::span(&candidacy, items_.data() + end_)) {
            if (item.servers != candidacy.servers) continue;
            if (item.Is<facts::Elected>()) return is_marked && item.term == candidacy.term;
            is_marked = is_marked || !item.bugs.empty();
        }
        return false;
    }

    // Whether another item gives the result of `candidacy`. That item must precede the next note,
    // because the note may mention the candidate's messages.
    [[nodiscard]] bool HasResult(const OutlineFact& candidacy) const {
        using namespace facts;
        const OutlineFact* const note =
            std::find_if(&candidacy, items_.data() + items_.size(), IsNote);
        return std::any_of(items_.data(), note, [&](const OutlineFact& item) {
            return (item.Is<CannotWin>() &&
                    (item.servers == candidacy.servers || item.event > candidacy.event)) ||
                   (item.event > candidacy.event && (item.Is<Elected, VoteSplit>()));
        });
    }

    // Only the first such vote is listed: other voters with the entry would repeat its reason.
    [[nodiscard]] bool IsFirstVoteFor(const OutlineFact& vote) const {
        return std::none_of(items_.data(), &vote, [&](const OutlineFact& earlier) {
            return earlier.Is<facts::Voted>() && earlier.term == vote.term &&
                   earlier.peer == vote.peer && HasSubject(earlier);
        });
    }

    const OutlineFacts& items_;
    const OutlineFact* outcome_ = nullptr;
    const OutlineFact* first_violation_ = nullptr;
    std::vector<NamedEntry> subject_{};  // The entries that the outcome is about.
    bool is_violation_ = false;
    bool concerns_client_ = false;  // The outcome is a wrong answer.
    std::size_t end_ = 0;           // The outline uses only the items before this index.
};

// ---- Merging ----

// Between two faults or required items, keeps only the first few and the last of the facts of one
// kind. One stall, or one server that cannot win, stands for all.
void DropRepetitions(OutlineFacts& items) {
    using namespace facts;
    const auto is_fault = [](const OutlineFact& item) {
        return (item.is_action() && !item.Is<Requested>()) || item.is_required;
    };
    const auto kind_of = [](const OutlineFact& item) {
        return std::tuple(item.body.index(), item.is_stale_read(), item.commits_configuration());
    };
    OutlineFacts kept;
    std::map<std::tuple<std::size_t, bool, bool>, int> counts;
    for (auto item = items.begin(); item != items.end(); ++item) {
        if (is_fault(*item)) counts.clear();
        const int count = ++counts[kind_of(*item)];
        const auto next = std::find_if(item + 1, items.end(), [&](const OutlineFact& later) {
            return kind_of(later) == kind_of(*item) || is_fault(later);
        });
        const bool is_last = next == items.end() || is_fault(*next);
        const int kept_count = item->Is<Requested, Committed>()            ? 3
                               : item->Is<VoteSplit, Stalled, CannotWin>() ? 1
                                                                           : 2;
        if (item->commits_configuration() || count <= kept_count) {
            kept.push_back(*item);
        } else if (is_last && !item->Is<Stalled, CannotWin>()) {
            kept.emplace_back(*item).follows_omission = count > kept_count + 1;
        }
    }
    items = std::move(kept);
}

// After the last `RuleMark`, a stalled run only repeats a cycle. Keeps a few items of that cycle.
void ShortenStall(OutlineFacts& items) {
    constexpr std::ptrdiff_t kKeptCount = 5;
    const auto last_mark = std::find_if(items.rbegin(), items.rend(),
                                        [](const OutlineFact& item) { return !item.bugs.empty(); });
    if (last_mark == items.rend() || !items.back().Is<facts::Stalled>() ||
        last_mark - items.rbegin() <= kKeptCount + 1)
        return;
    items.erase(last_mark.base() + kKeptCount, items.end() - 1);
    items.back().follows_omission = true;
}

// Whether `item` can be merged into a list ("S1 and S2 crashed") without losing information.
bool IsListable(const OutlineFact& item) {
    const auto has_size = [](const NamedEntry& entry) {
        return entry.content.command() != nullptr && entry.content.command()->operation.size != 0;
    };
    if (!item.bugs.empty() || item.is_anomaly()) return false;
    if (const auto* const crash = item.As<facts::Crashed>()) {
        const LifecycleEvent& how = crash->how;
        return !how.graceful && !how.after_failed_write && !how.crash_stage &&
               how.unsaved.term == 0 && how.unsaved.vote == NodeId{} && how.unsaved.last_index == 0;
    }
    if (const auto* const restart = item.As<facts::Restarted>()) {
        return !restart->includes_crash && restart->forgotten_term == 0 &&
               restart->forgotten_vote == NodeId{} && item.entries.empty();
    }
    if (item.entries.empty()) return false;
    // Who had stored an entry matters if the outcome depends on it.
    if (item.Is<facts::Committed>()) return !item.is_required && !item.commits_configuration();
    const auto* const append = item.As<facts::Appended>();
    return (item.Is<facts::Requested>() || (append != nullptr && append->stays_alone)) &&
           std::ranges::none_of(item.entries, has_size);
}

// Adds the servers or the entries of `next` to those that `item` lists. Returns false if it cannot.
bool Enumerate(OutlineFact& item, const OutlineFact& next) {
    if (item.body.index() != next.body.index() || !IsListable(item) || !IsListable(next))
        return false;
    if (!item.Is<facts::Crashed, facts::Restarted>()) {
        const auto* const request = item.As<facts::Requested>();
        if (item.servers != next.servers ||
            (request != nullptr && request->client != next.As<facts::Requested>()->client))
            return false;
        if (auto* const committed = item.As<facts::Committed>())
            committed->commit.stored_by_mask = 0;
        item.entries.insert(item.entries.end(), next.entries.begin(), next.entries.end());
        item.last_index =
            item.last_index != 0 && item.last_index + 1 == next.first_index ? next.last_index : 0;
    }
    AddServers(item, next);
    return true;
}

// Merges `next` into `item` if it continues it, as a restart does a crash. Returns whether it did.
bool Absorb(OutlineFact& item, const OutlineFact& next) {
    if (!item.bugs.empty()) return false;
    const auto* const crash = item.As<facts::Crashed>();
    if (crash != nullptr && !crash->how.graceful && next.Is<facts::Restarted>() &&
        item.servers == next.servers) {
        item = next;
        item.As<facts::Restarted>()->includes_crash = true;
        return true;
    }
    if (item.body.index() != next.body.index() ||
        !item.Is<facts::Replicated, facts::Overwritten>() || !next.bugs.empty() ||
        item.peer == NodeId{} || item.peer != next.peer || item.entries.empty() ||
        item.entries != next.entries || item.first_index != next.first_index ||
        item.last_index != next.last_index)
        return false;
    if (auto* const copy = item.As<facts::Replicated>())
        copy->catches_up &= next.As<facts::Replicated>()->catches_up;
    AddServers(item, next);
    return true;
}

bool SharesEntry(const OutlineFact& item, const OutlineFact& other) {
    return std::ranges::find_first_of(item.entries, other.entries) != item.entries.end();
}

// Returns the items of `list` between `item` and the next election.
std::span<const OutlineFact> UntilNextElection(const OutlineFacts& list, const OutlineFact& item) {
    const auto next = std::ranges::upper_bound(list, item.event, {}, &OutlineFact::event);
    return {next, std::ranges::find_if(next, list.end(), &OutlineFact::Is<facts::Elected>)};
}

// Whether `item`, an append or a replication, adds nothing to its leader's commit, which names the
// replicas.
bool IsImpliedByCommit(const OutlineFact& item, const OutlineFacts& items,
                       const OutlineFacts& told) {
    using namespace facts;
    const auto commits = [&](const OutlineFact& other) {
        return other.Is<Committed>() &&
               other.server() == (item.Is<Replicated>() ? item.peer : item.server()) &&
               SharesEntry(item, other);
    };
    if (!item.bugs.empty() || (!told.empty() && told.back().event == item.cause)) return false;
    if (std::ranges::any_of(told, commits)) return true;
    const std::span<const OutlineFact> later = UntilNextElection(items, item);
    const auto next = std::ranges::find_if(later, [](const OutlineFact& other) {
        return !other.Is<Replicated>() || !other.bugs.empty();
    });
    // Keep the append of a no-op, or of one of several entries: only the append gives its index.
    return next != later.end() && commits(*next) && next->bugs.empty() && !next->is_anomaly() &&
           (item.Is<Replicated>() || (!item.is_about_noops() && next->entries.size() == 1));
}

// Whether a leader is elected after the append `item`, and its entry never reaches another log.
bool StaysAlone(const OutlineFact& item, const OutlineFacts& all) {
    const std::span<const OutlineFact> later(
        std::ranges::upper_bound(all, item.event, {}, &OutlineFact::event), all.end());
    const auto may_spread = [&](const OutlineFact& other) {
        return other.Is<facts::Omitted, facts::Misplaced>() ||
               (other.Is<facts::Replicated>() && SharesEntry(item, other));
    };
    return std::ranges::any_of(later, &OutlineFact::Is<facts::Elected>) &&
           std::ranges::none_of(later, may_spread);
}

// Merges related items, so that one item lists all the logs that received or lost an entry.
OutlineFacts Merged(const OutlineFacts& items, const OutlineFacts& all) {
    using namespace facts;
    OutlineFacts merged;
    for (const OutlineFact& item : items) {
        if ((item.Is<Appended, Replicated>()) && IsImpliedByCommit(item, items, merged)) continue;
        if (!merged.empty() && Absorb(merged.back(), item)) continue;
        // The old leader may step down between two overwrites of its entry.
        if (merged.size() >= 2 && merged.back().Is<SteppedDown>() &&
            Absorb(merged[merged.size() - 2], item)) {
            std::swap(merged[merged.size() - 2], merged.back());
            continue;
        }
        OutlineFact told = item;
        const auto tells_loss = [&](const OutlineFact& restart) {
            return restart.needs == item.event && !IsListable(restart);
        };
        if (item.Is<Crashed>() && std::ranges::any_of(items, tells_loss)) {
            told.As<Crashed>()->how.unsaved = {};
            told.last_index = 0;
        }
        if (auto* const append = told.As<Appended>()) append->stays_alone = StaysAlone(item, all);
        if (merged.empty() || !Enumerate(merged.back(), told)) merged.push_back(std::move(told));
    }
    return merged;
}

// ---- Wording ----

// Returns a sentence on the message that has caused `item`; empty if `item` says enough.
LocalizedText DescribeInput(const Message& message, const OutlineFact& item) {
    using namespace facts;
    const FormatArg from{"from", PrintServer(message.from)};
    const FormatArg to{"to", PrintServer(message.to)};
    const auto* const reply = std::get_if<AppendEntriesReply>(&message.body);
    if (reply != nullptr && reply->success && item.Is<Committed>() && item.is_anomaly()) {
        return FormatText(_("{to} received a reply in which {from} confirmed its log up to index "
                            "{index}."),
                          {from, to, {"index", reply->match_index}});
    }
    if (item.Is<Replicated, SnapshotInstalled>()) return {};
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

// Whether `item` starts an election, and is marked because of how the candidate stores its vote.
bool IsMarkOfOwnVote(const OutlineFact& item) {
    const auto* const campaign = item.As<facts::Campaigned>();
    return campaign != nullptr && !campaign->is_pre_vote &&
           std::ranges::any_of(item.bugs, [](Bug bug) {
               return bug == Bug::kForgetVote || bug == Bug::kVoteBeforeDisk;
           });
}

// Whether `item` sets up what follows it, and so belongs at the start of a step.
bool LeadsIn(const OutlineFact& item) {
    using namespace facts;
    // A shrunk run has a proposal only beside its entry.
    if (item.Is<Requested>() && item.is_required) return false;
    return item.is_action() || item.Is<CameLate, Voted, Campaigned, SteppedDown>();
}

// Whether `item` begins a new step. `step` has the items of the current one, and is not empty.
bool BeginsStep(const OutlineFact& item, std::span<const OutlineFact> step) {
    using namespace facts;
    constexpr std::ptrdiff_t kSentencesMax = 4;
    const OutlineFact& previous = step.back();
    // A step is identified by its last event.
    if (item.event == previous.event && !item.Is<Noted>() && !previous.Is<Noted>()) return false;
    if (!previous.bugs.empty()) return true;
    // An acknowledgement belongs to its cause, and a late message to its effect.
    if ((item.Is<Answered>() && item.is_minor) || previous.Is<CameLate>()) return false;
    const auto has_explanation = [](const OutlineFact& one) {
        return !DescribeFact(one).explanation.empty();
    };
    if (std::ssize(step) + std::ranges::count_if(step, has_explanation) >= kSentencesMax)
        return true;
    if (item.Is<Violated>()) return false;
    if (item.Is<Overwritten>() || item.is_stale_read() || item.Is<Stalled>())
        return (previous.body.index() != item.body.index() ||
                previous.is_stale_read() != item.is_stale_read()) &&
               !previous.Is<SnapshotInstalled>();
    return !LeadsIn(previous) && (LeadsIn(item) || item.Is<Elected>());
}

// Like `BeginsStep`, for the shorter steps of a summary; see `OutlineOptions::end_of_input`.
bool BeginsPanel(const OutlineFact& item, std::span<const OutlineFact> panel,
                 const OutlineOptions& options) {
    const bool is_full = panel.size() >= 2 || !DescribeFact(panel.back()).explanation.empty() ||
                         !DescribeFact(item).explanation.empty();
    return (is_full || BeginsStep(item, panel)) &&
           options.end_of_input(panel.back().event) < item.event;
}

// Describes `items` without the messages and the changed rules that caused them.
LocalizedText TextOfPanel(std::span<const OutlineFact> items) {
    LocalizedText text;
    for (const OutlineFact& item : items)
        text = JoinSentences(text, DescribeFact(item).WithExplanation());
    return text;
}

SummaryStep StepOf(std::span<const OutlineFact> items, EventId first_event,
                   const OutlineOptions& options) {
    SummaryStep step{first_event, items.back().event, items.back().at};
    int importance = -1;
    for (const OutlineFact& item : items) {
        const FactText text = DescribeFact(item);
        if (item.input) step.text = JoinSentences(step.text, DescribeInput(*item.input, item));
        step.text = JoinSentences(step.text, text.WithExplanation());
        if (IsMarkOfOwnVote(item)) step.text = JoinSentences(step.text, _("It voted for itself."));
        if (Importance(item) >= importance && !text.sentence.empty()) {
            importance = Importance(item);
            step.title = TitleOfFact(item);
        }
        for (const Bug bug : item.bugs) {
            const BugSpec& spec = sim::SpecOf(bug);
            step.text =
                JoinSentences(step.text, FormatText(_("Here the changed rule took effect: {what}"),
                                                    {{"what", spec.description}}));
            step.correct_text = JoinSentences(
                step.correct_text,
                FormatText(_("In correct Raft: {what}"), {{"what", spec.correct_rule_text}}));
        }
    }
    if (options.end_of_input) {
        step.last_event = options.end_of_input(step.last_event);
        step.text = TextOfPanel(items);
    }
    if (std::ranges::any_of(items, &OutlineFact::follows_omission))
        step.text = JoinSentences(step.text, _("Some earlier steps are omitted."));
    return step;
}

}  // namespace

std::vector<SummaryStep> OutlineOf(const FactLog& log, const OutlineOptions& options) {
    const OutlineFacts all = Collect(log, options);
    OutlineFacts items = Merged(Selection(all).Selected(), all);
    ShortenStall(items);
    DropRepetitions(items);
    // Keep only the last notice of an omission, which covers the earlier ones too.
    bool is_covered = false;
    for (auto item = items.rbegin(); item != items.rend(); ++item) {
        if (item->follows_omission && std::exchange(is_covered, true))
            item->follows_omission = false;
    }
    std::vector<SummaryStep> steps;
    auto first = items.begin();
    for (auto item = items.begin(); item != items.end(); ++item) {
        const std::span<const OutlineFact> step(first, item + 1);
        if (item + 1 != items.end() && !(options.end_of_input ? BeginsPanel(item[1], step, options)
                                                              : BeginsStep(item[1], step)))
            continue;
        steps.push_back(StepOf(
            step, (steps.empty() ? options.after_event : steps.back().last_event) + 1, options));
        first = item + 1;
    }
    return steps;
}

}  // namespace raft::explain
