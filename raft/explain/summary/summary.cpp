// Collects the items of a run, and chooses those that become its steps.
#include "raft/explain/summary/summary.h"

#include <algorithm>
#include <array>

#include "raft/explain/summary/outline.h"
#include "raft/explain/summary/summary_item.h"
#include "raft/sim/history/history_script.h"
#include "raft/sim/types/print.h"

namespace raft::explain {

namespace {

// ---- Facts ----

// In a long run, a summary considers only the latest facts and intervals, and earlier failures.
constexpr std::size_t kSummaryFactsMax = 1000;
constexpr std::ptrdiff_t kIntervalsMax = 30;

// Whether a summary may need a fact for `event`, although `FactLog` does not always record one.
bool IsUnlogged(const Event& event) {
    if (const auto* const request = std::get_if<RequestEvent>(&event.body)) {
        return request->step == RequestStep::kRedirected ||
               request->step == RequestStep::kForwarded ||
               (request->step == RequestStep::kReplyInTransit &&
                (request->fate == MessageFate::kLost || request->fate == MessageFate::kDropped));
    }
    if (const auto* const vote = NodeEventAs<VoteJudged>(event))
        return vote->verdict != VoteVerdict::kGranted;
    if (const auto* const progress = NodeEventAs<ProgressJudged>(event))
        return progress->reason == ProgressReason::kBackedOff;
    if (const auto* const read = NodeEventAs<ReadJudged>(event))
        return read->reason == ReadReason::kRoundBegun || read->reason == ReadReason::kConfirmed;
    return NodeEventAs<LeaderChanged>(event) != nullptr ||
           NodeEventAs<SnapshotTaken>(event) != nullptr;
}

struct FactsOfRange {
    const FactLog& log;
    std::vector<Fact> facts{};  // The facts that the summary may use, ordered by event.
    EventId after_event = 0;    // `facts` is complete for (`after_event`, `last_event`].
    EventId last_event = 0;
    bool has_violation = false;
};

// Replays the range into `progress.log`, and adds the facts that the log omits to `range.facts`.
void ReplayFacts(History& history, SummaryProgress& progress, FactsOfRange& range) {
    // The replay proceeds in slices of this many events. It starts up to one slice before the
    // range, to learn the names of earlier entries.
    constexpr EventId kSliceEvents = 50'000;
    const EventId start = std::max(history.branches().front().fork_event,
                                   range.after_event - std::min(range.after_event, kSliceEvents));
    const std::array<std::uint64_t, 3> version{
        history.restart_count(), history.branch(),
        history.branches()[history.branch()].overwrite_count};
    if (progress.version != version || progress.last_event < start ||
        progress.last_event > range.after_event)
        progress = {.last_event = start, .version = version};
    while (progress.last_event < range.last_event && !range.has_violation) {
        const EventId first = progress.last_event + 1;
        progress.last_event = std::min(progress.last_event + kSliceEvents, range.last_event);
        for (const Event& event : history.Events(history.branch(), first, progress.last_event)) {
            progress.log.Add(event);
            if (event.id <= range.after_event || range.has_violation) continue;
            if (std::holds_alternative<ViolationEvent>(event.body)) {
                range.has_violation = true;
                range.last_event = event.id;
            }
            if (!IsUnlogged(event)) continue;
            if (auto fact = PlainFactOf(event, {})) range.facts.push_back(*std::move(fact));
            if (range.facts.size() > 2 * kSummaryFactsMax)
                range.facts.erase(range.facts.begin(), range.facts.begin() + kSummaryFactsMax);
        }
    }
}

// Between two actions, the first automatic snapshot of each server stands for its later ones.
void DropRepeatedSnapshots(std::vector<Fact>& list) {
    std::set<NodeId> servers;
    std::erase_if(list, [&](const Fact& fact) {
        if (fact.is_action() && !fact.Is<facts::Requested>()) servers.clear();
        return ReportedNodeEvent<SnapshotTaken>(fact) != nullptr &&
               !servers.insert(fact.server()).second;
    });
}

// Returns the last event of the last action up to `last_event`, or of the setup.
EventId EndOfLastAction(History& history, EventId last_event) {
    const HistoryCursor end =
        history.CursorOf(history.branch(), last_event).value_or(history.cursor());
    Position position = history.StartOf(end.branch);
    for (const HistoryAction* action : ActionsTo(history, end)) {
        if (IsAction(action->command)) position = std::max(position, action->position_after);
    }
    return history.At({end.branch, position}).last_event();
}

// Returns the event after which the summary reads the run. Replaying is slower than running, so a
// long run without a violation is read only from `kLeadEventsMax` events before its last action.
EventId StartOfReplay(History& history, StateFinder& states, EventId after_event,
                      EventId last_event) {
    constexpr EventId kLeadEventsMax = 200'000;
    if (last_event - after_event <= kLeadEventsMax ||
        !states.After(last_event).violations().empty())
        return after_event;
    const EventId event = EndOfLastAction(history, last_event);
    return std::max(after_event, event - std::min(event, kLeadEventsMax));
}

// Returns the event at which the summary ends. If the cluster is left without a stable leader, that
// is the report of the stall, because the elections after it only repeat those before.
EventId EndOfReplay(History& history, StateFinder& states, EventId after_event,
                    EventId last_event) {
    const Cluster end = states.After(last_event);
    const StallDetector& stalls = end.simulation().stall_detector;
    if (!end.violations().empty() ||
        !(stalls.reported_no_leader() || stalls.LeaderChurnContinues(end.simulation())))
        return last_event;
    const auto is_reported = [&](const Cluster& now) {
        return now.simulation().stall_detector.count() == stalls.count();
    };
    const EventId from = std::max(after_event, EndOfLastAction(history, last_event));
    if (is_reported(states.After(from))) return last_event;
    const Cluster stall =
        states.First(states.SkipAhead(from, last_event, is_reported), last_event, is_reported);
    return stall.simulation().scheduled_commands.empty() ? stall.last_event() : last_event;
}

// Whether `fact` is a stall that the timing or the losses of the cluster's setup can explain.
bool IsStallOfTiming(const Fact& fact) {
    using enum StallCause;
    const auto* const stalled = fact.As<facts::Stalled>();
    return stalled != nullptr &&
           std::ranges::count(std::array{kShortTimeout, kSlowRoundTrip, kSlowDisks, kLossyLink},
                              stalled->stall.cause) > 0;
}

FactsOfRange CollectFacts(History& history, StateFinder& states, SummaryProgress& progress,
                          EventId after_event, EventId last_event) {
    using namespace facts;
    FactsOfRange range{.log = progress.log,
                       .after_event = StartOfReplay(history, states, after_event, last_event),
                       .last_event = EndOfReplay(history, states, after_event, last_event)};
    ReplayFacts(history, progress, range);
    std::vector<Fact> list;
    for (const Fact& fact : range.log.milestones()) {
        if (fact.Is<VoteDenied>() ||
            (fact.Is<Committed>() && !fact.commits_configuration() && !fact.is_anomaly()))
            continue;
        list.push_back(fact);
    }
    // The settings of time 0 are the initial state, and are mentioned only to explain a stall.
    const bool tells_setup = std::ranges::any_of(list, IsStallOfTiming);
    for (const Fact& fact : range.log.minor_facts()) {
        const bool is_timing = fact.Is(Acted::Kind::kTiming) || fact.Is(Acted::Kind::kOther);
        if (fact.Is<Voted>() || fact.is_anomaly() || fact.Is(Acted::Kind::kHold) ||
            (is_timing && (tells_setup || fact.at > 0)))
            list.push_back(fact);
    }
    list.insert(list.end(), range.facts.begin(), range.facts.end());
    std::erase_if(list, [&](const Fact& fact) {
        return fact.event <= after_event || fact.event > range.last_event;
    });
    std::ranges::stable_sort(list, {}, &Fact::event);
    DropRepeatedSnapshots(list);
    std::ptrdiff_t interval_count = 0;
    for (std::size_t i = list.size(); i-- > 0;) {
        interval_count += BeginsInterval(list[i]) ? 1 : 0;
        if (interval_count <= kIntervalsMax && list.size() - i <= kSummaryFactsMax &&
            !list[i].Is<Omitted>())
            continue;
        range.after_event = std::max(range.after_event, list[i].event);
        break;
    }
    std::erase_if(list, [&](const Fact& fact) {
        return fact.event <= range.after_event && !fact.is_anomaly() && !fact.is_stale_read();
    });
    range.facts = std::move(list);
    return range;
}

// ---- Intervals ----

// An interval's commits and catch-ups are each told once, at the last. So that this does not
// reverse the order of time, an interval also ends at a change of members or a request that has
// failed.
bool DividesEntries(const Fact& fact) {
    const auto* const answer = fact.As<facts::Answered>();
    return BeginsInterval(fact) || fact.commits_configuration() ||
           (answer != nullptr && answer->reply->status != RequestStatus::kDone);
}

// Divides `range` into intervals. The writes at `split_events` begin additional ones.
std::vector<RunInterval> IntervalsOf(const FactsOfRange& range, StateFinder& states,
                                     std::span<const EventId> split_events) {
    std::vector<RunInterval> intervals;
    Cluster start = states.After(range.after_event);
    if (!start.Knows(Knowledge::kInternals)) return intervals;
    Cluster before = start;
    auto first = range.facts.begin();
    for (auto fact = first; fact != range.facts.end(); ++fact) {
        if (fact->event <= start.last_event() ||
            !(DividesEntries(*fact) || std::ranges::count(split_events, fact->event) > 0))
            continue;
        intervals.push_back(
            {std::move(before),
             std::move(start),
             states.Before(fact->event),
             {first, fact},
             fact->Is<facts::Crashed, facts::Elected>() || fact->Is(facts::Acted::Kind::kCut)});
        before = intervals.back().end;
        start = states.After(fact->event);
        first = fact;
    }
    intervals.push_back({std::move(before),
                         std::move(start),
                         states.After(range.last_event),
                         {first, range.facts.end()},
                         true});
    return intervals;
}

// If `elections` end in leader churn, keeps the first two, which show how the servers depose each
// other, and replaces the items from there to the last one, unless they tell more than elections.
void ShortenChurn(std::span<const Fact* const> elections, StateFinder& states,
                  std::vector<SummaryItem>& items) {
    constexpr std::size_t kToldCount = 2;
    if (elections.size() < kToldCount + 2) return;
    const Fact& last = *elections.back();
    const Cluster state = states.After(last.event);
    const EventId end_of_cycle = states.After(elections[kToldCount - 1]->event).last_event();
    const auto is_later = [&](const SummaryItem& item) {
        return item.event > end_of_cycle && item.event <= last.event;
    };
    const auto tells_more = [&](const SummaryItem& item) {
        return is_later(item) &&
               (item.weight == SummaryItem::Weight::kFailure ||
                (item.weight > SummaryItem::Weight::kRoutine && item.marks_entries()) ||
                item.is_commit);
    };
    if (!state.simulation().stall_detector.LeaderChurnContinues(state.simulation()) ||
        std::ranges::any_of(items, tells_more))
        return;
    std::erase_if(items, is_later);
    items.push_back(
        {.weight = SummaryItem::Weight::kResult,
         .event = last.event,
         .title = _("No stable leader"),
         .brief = FormatText(
             _("Another {n} leaders were elected, the last being {server} in term {term}."),
             {{"n", elections.size() - kToldCount},
              {"server", PrintServer(last.server())},
              {"term", last.term}})});
}

// Calls `ShortenChurn` for the elections that follow each other without any action.
void ShortenChurns(const SummaryContext& context, std::vector<SummaryItem>& items) {
    std::vector<const Fact*> elections;
    for (const Fact& fact : context.facts) {
        if (fact.Is<facts::Elected>()) elections.push_back(&fact);
        if (fact.is_action()) ShortenChurn(std::exchange(elections, {}), context.states, items);
    }
    ShortenChurn(elections, context.states, items);
}

// Returns the items in order of time.
std::vector<SummaryItem> ItemsOf(const SummaryContext& context, const FactsOfRange& range,
                                 std::span<const EventId> split_events = {}) {
    const std::vector<RunInterval> intervals = IntervalsOf(range, context.states, split_events);
    std::vector<SummaryItem> items = ItemsOfIntervals(context, intervals);
    // Drop items that were already true at the start of the range.
    std::erase_if(items, [&](const SummaryItem& one) { return one.event <= range.after_event; });
    // Within one input, a commit comes before what follows from it, such as a reply or a snapshot.
    for (SummaryItem& item : items) {
        if (item.is_commit) item.event = context.states.Before(item.event).last_event() + 1;
    }
    std::ranges::move(ItemsOfFacts(context, items), std::back_inserter(items));
    ShortenChurns(context, items);
    std::ranges::stable_sort(items, {}, &SummaryItem::event);
    if (range.has_violation) {
        std::erase_if(items, [&](const SummaryItem& one) { return one.event > range.last_event; });
    } else if (!intervals.empty()) {
        const auto last =
            std::find_if_not(items.rbegin(), items.rend(), std::mem_fn(&SummaryItem::is_optional));
        auto outcome =
            ItemOfOutcome(context, intervals.back().end, last == items.rend() ? nullptr : &*last);
        if (!outcome) return items;
        // A final fault and an outcome without marks would give two equal pictures, so merge them.
        if (!items.empty() && items.back().weight == SummaryItem::Weight::kContext &&
            items.back().undoes == 0 && !items.back().mark && !outcome->mark) {
            items.back().weight = SummaryItem::Weight::kAside;
            outcome->title = items.back().title;
        }
        items.push_back(*std::move(outcome));
    }
    return items;
}

// Like `ItemsOf`, but in more detail for a plain run: two to four writes are described one by one,
// and otherwise the election or the last write is described round by round. Sets `context.is_plain`
// and `context.tells_rounds`.
std::vector<SummaryItem> ItemsInDetail(SummaryContext& context, const FactsOfRange& range) {
    std::vector<SummaryItem> items = ItemsOf(context, range);
    const auto is_main = [](const SummaryItem& item) {
        return item.weight >= SummaryItem::Weight::kRoutine;
    };
    const auto main = std::ranges::find_if(items, is_main);
    if (std::ranges::count_if(items, is_main) > 1 ||
        (context.shows_logs && (main == items.end() || !main->is_commit)))
        return items;
    // Something else follows the write, such as a candidate that cannot win.
    if (context.shows_logs && items.back().weight == SummaryItem::Weight::kRound) return items;
    context.is_plain = true;
    std::vector<EventId> writes;
    Micros last_write_at = -1;
    for (const Fact& fact : range.facts) {
        if (fact.Is<facts::Requested>() && std::exchange(last_write_at, fact.at) != fact.at)
            writes.push_back(fact.event);
    }
    context.tells_rounds = writes.size() < 2 || writes.size() > 4;
    if (context.tells_rounds && !writes.empty()) writes = {writes.back()};
    return ItemsOf(context, range, writes);
}

// ---- Steps ----

// The items of one step. Its picture shows the state after the last.
struct StepDraft {
    std::vector<SummaryItem> items{};
    SummaryItem main{};  // The item with the highest weight in the step's last input.
    bool follows_omission = false;
};

// Returns a step for each input that has items.
std::vector<StepDraft> DraftsOf(const std::vector<SummaryItem>& items, StateFinder& states) {
    std::vector<StepDraft> drafts;
    EventId input_end = 0;
    for (const SummaryItem& item : items) {
        if (item.event > input_end) {
            input_end = states.After(item.event).last_event();
            drafts.emplace_back();
        }
        StepDraft& draft = drafts.back();
        if (item.weight >= draft.main.weight) {
            std::erase_if(draft.items, std::mem_fn(&SummaryItem::is_optional));
            // A violation has no mark of its own, so it inherits the mark of the preceding failure.
            const SummaryItem previous = std::exchange(draft.main, item);
            if (!item.mark && previous.weight == SummaryItem::Weight::kFailure)
                draft.main.mark = previous.mark;
        } else if (item.is_optional()) {
            continue;
        }
        draft.items.push_back(item);
    }
    return drafts;
}

// Steps of this weight or less are merged away while the summary has more steps than the result.
std::size_t StepCountFor(SummaryItem::Weight weight) {
    if (weight == SummaryItem::Weight::kAside) return 1;
    if (weight <= SummaryItem::Weight::kContext) return 3;
    return weight <= SummaryItem::Weight::kMajor ? 4 : 6;
}

// Removes step `i`, and moves its items, except optional ones, to the next step. Returns false and
// does nothing if they do not fit there or, unless `may_hide`, if that step undoes one of them.
bool MergeIntoNext(std::vector<StepDraft>& drafts, std::size_t i, bool may_hide) {
    constexpr std::size_t kItemsMax = 4;
    // The notice of an omission takes the place of a step's causes.
    if (drafts[i].follows_omission || (i + 1 < drafts.size() && drafts[i + 1].follows_omission))
        return false;
    std::vector<SummaryItem> merged = drafts[i].items;
    std::erase_if(merged, std::mem_fn(&SummaryItem::is_optional));
    if (!merged.empty()) {
        if (i + 1 == drafts.size()) return false;
        std::vector<SummaryItem>& next = drafts[i + 1].items;
        const bool hides_one = std::ranges::any_of(next, [&](const SummaryItem& later) {
            return std::ranges::count(merged, later.undoes, &SummaryItem::event) > 0;
        });
        if (merged.size() + next.size() > kItemsMax || (hides_one && !may_hide)) return false;
        next.insert(next.begin(), merged.begin(), merged.end());
    }
    drafts.erase(drafts.begin() + static_cast<std::ptrdiff_t>(i));
    return true;
}

// Merges the lightest step into the next one, with all its sentences. Returns false and does
// nothing if every such caption would be too long to read.
bool MergeLightestStep(std::vector<StepDraft>& drafts) {
    constexpr std::size_t kItemsMax = 8;
    std::optional<std::size_t> best;
    const auto cost_of = [&](std::size_t i) {
        return std::pair(drafts[i].main.weight,
                         drafts[i].items.size() + drafts[i + 1].items.size());
    };
    for (std::size_t i = 0; i + 1 < drafts.size(); ++i) {
        if (cost_of(i).second <= kItemsMax && (!best || cost_of(i) < cost_of(*best))) best = i;
    }
    if (!best) return false;
    const auto step = drafts.begin() + static_cast<std::ptrdiff_t>(*best);
    std::vector<SummaryItem>& next = std::next(step)->items;
    next.insert(next.begin(), step->items.begin(), step->items.end());
    drafts.erase(step);
    return true;
}

// Shortens the summary, removing the steps with the lowest weight first, and earlier before later.
void ReduceSteps(std::vector<StepDraft>& drafts, std::size_t steps_max) {
    using enum SummaryItem::Weight;
    for (const SummaryItem::Weight weight :
         {kAside, kMinor, kContext, kReplyRound, kRound, kRoutine, kMajor, kResult}) {
        for (std::size_t i = 0; i < drafts.size() && drafts.size() > StepCountFor(weight);) {
            if (drafts[i].main.weight > weight || !MergeIntoNext(drafts, i, weight == kResult))
                i += 1;
        }
    }
    // A complete summary keeps its sentences. One that already omits early steps omits more.
    const bool is_whole = drafts.size() <= kSummaryStepsMax &&
                          std::ranges::none_of(drafts, &StepDraft::follows_omission);
    while (drafts.size() > steps_max) {
        if (is_whole && !drafts.front().follows_omission && MergeLightestStep(drafts)) continue;
        // The first failure is the likeliest cause of the outcome.
        const bool keeps_first = drafts.front().main.weight == kFailure;
        drafts.erase(drafts.begin() + (keeps_first ? 1 : 0))->follows_omission = true;
    }
}

// Removes the items that merely repeat one of `told_actions` from an input before the main item's.
void OmitToldActions(StepDraft& draft, std::span<const EventId> told_actions, StateFinder& states) {
    std::erase_if(draft.items, [&](const SummaryItem& item) {
        return item.weight < SummaryItem::Weight::kResult &&
               std::ranges::binary_search(told_actions, item.event) &&
               states.After(item.event).last_event() < draft.main.event;
    });
}

// Splits steps at `told_actions`, so that no item is described after an action that followed it.
std::vector<StepDraft> SplitAtToldActions(std::vector<StepDraft> drafts,
                                          std::span<const EventId> told_actions,
                                          StateFinder& states) {
    if (told_actions.empty()) return drafts;
    const auto end_of_input = [&](EventId event) { return states.After(event).last_event(); };
    std::vector<StepDraft> parts;
    for (StepDraft& draft : drafts) {
        std::vector<SummaryItem>& items = draft.items;
        // A step that follows an omission describes only its main item.
        while (!draft.follows_omission && items.size() > 1) {
            const auto action =
                std::ranges::upper_bound(told_actions, end_of_input(items.front().event));
            if (action == told_actions.end() || end_of_input(*action) >= draft.main.event) break;
            const auto later = std::ranges::lower_bound(items, *action, {}, &SummaryItem::event);
            const std::vector<SummaryItem> earlier(items.begin(), later);
            parts.push_back({earlier, DraftsOf(earlier, states).back().main});
            items.erase(items.begin(), later);
        }
        parts.push_back(std::move(draft));
    }
    return parts;
}

LocalizedText TextOfStep(const StepDraft& draft) {
    const SummaryItem& last = draft.follows_omission ? draft.main : draft.items.back();
    const LocalizedText& result = last.sentence.empty() ? last.brief : last.sentence;
    if (draft.follows_omission) return JoinSentences(_("Some earlier steps are omitted."), result);
    LocalizedText causes;
    for (const SummaryItem& item : std::span(draft.items).first(draft.items.size() - 1))
        causes = JoinSentences(causes, item.brief);
    return causes.empty() ? JoinSentences(result, last.reason) : JoinSentences(causes, result);
}

// Advances `state` to the last input in which a server applies an entry, so that the picture shows
// up-to-date state machines. Stops before the event `limit`, and before any change of a log, a
// role, a term, a leader's commitIndex or the servers that are up.
Cluster Settled(StateFinder& states, const Cluster& state, EventId limit) {
    const auto has_changed = [&](const Cluster& now) {
        return std::ranges::any_of(now.servers(), [&](const Server& server) {
            const Node& node = server.node();
            const Node& earlier = state.server(server.id()).node();
            return server.up() != state.server(server.id()).up() ||
                   node.log().last() != earlier.log().last() ||
                   node.log().base() != earlier.log().base() || node.role() != earlier.role() ||
                   node.current_term() != earlier.current_term() ||
                   (node.role() == Role::kLeader && node.commit_index() != earlier.commit_index());
        });
    };
    EventId settled = state.last_event();
    std::optional<Index> applied;
    static_cast<void>(states.First(settled, limit, [&](const Cluster& now) {
        if (now.last_event() >= limit || has_changed(now)) return true;
        Index sum = 0;
        for (const Server& server : now.servers()) sum += server.node().last_applied();
        if (std::exchange(applied, sum) != sum) settled = now.last_event();
        return false;
    }));
    return states.After(settled);
}

std::optional<Annotation> MarkOfStep(const SummaryItem& main) {
    if (!main.mark || main.mark->targets.empty()) return {};
    std::map<NodeId, Index> counts;
    std::vector<NodeId> servers;
    bool is_too_long = false;
    for (const ScreenTargets::EntryOf& entry : main.mark->targets.entries) {
        if (++counts[entry.server] == 1) servers.push_back(entry.server);
        is_too_long |= counts[entry.server] > kBoxedMax;
    }
    return is_too_long ? NoteOn(servers, main.mark->text) : main.mark;
}

bool ConcernsValues(const Fact& fact) {
    const auto* const answer = fact.As<facts::Answered>();
    return fact.Is<facts::ExecutedTwice, facts::Applied>() ||
           (answer != nullptr && (answer->operation.is_read || answer->reply->is_duplicate));
}

Summary SummaryOfOutline(const FactsOfRange& range, EventId after_event, StateFinder& states,
                         bool shows_logs) {
    const auto end_of_input = [&](EventId event) { return states.After(event).last_event(); };
    std::vector<SummaryStep> steps =
        OutlineOf(range.log, {.after_event = after_event, .end_of_input = end_of_input});
    // A summary ends at the first violation, but a counterexample is told to its end.
    std::erase_if(steps, [&](const SummaryStep& step) {
        return !range.log.is_hand_delivered() && step.last_event > end_of_input(range.last_event);
    });
    return {.steps = std::move(steps), .shows_logs = shows_logs, .shows_commit_indexes = true};
}

}  // namespace

HistoryCursor StateFinder::CursorAfter(EventId event) {
    const HistoryCursor start{history_.branch(), history_.StartOf(history_.branch())};
    return {start.branch, std::max(history_.CursorOf(start.branch, event).value_or(start).position,
                                   start.position)};
}

Cluster StateFinder::After(EventId event) {
    return history_.At(CursorAfter(event));
}

Cluster StateFinder::Before(EventId event) {
    return After(std::min(After(event).rounds().start(StepSize::kInput).event, event - 1));
}

std::vector<Event> StateFinder::EventsOf(EventId event) {
    const EventId first = Before(event).last_event() + 1;
    return history_.Events(history_.branch(), first, After(event).last_event());
}

std::vector<Message> StateFinder::MessagesOf(EventId event, MessageFate fate) {
    std::vector<Message> messages;
    for (const Event& one : EventsOf(event)) {
        const auto* const transit = std::get_if<MessageEvent>(&one.body);
        if (transit != nullptr && transit->fate == fate) messages.push_back(transit->message);
    }
    return messages;
}

Cluster StateFinder::Last() {
    return After(history_.branches()[history_.branch()].end_event);
}

Cluster StateFinder::First(EventId from, EventId to,
                           const std::function<bool(const Cluster&)>& test) {
    history_.Go(CursorAfter(from));
    const Position end = history_.branches()[history_.branch()].end_position;
    do {
        history_.ClearEvents();
        if (test(history_.cluster()) || history_.cluster().last_event() >= to) break;
        // If only time passes from here to the end of the branch, a step would go beyond the end.
        const Position here = history_.position();
        if (here.step_count == end.step_count && here.action_count == end.action_count)
            return After(to);
    } while (history_.StepEvent());
    return history_.cluster();
}

EventId StateFinder::SkipAhead(EventId from, EventId to,
                               const std::function<bool(const Cluster&)>& test) const {
    // A skip can miss a brief state, so a short range must not depend on where checkpoints are.
    if (to < from + sim::HistoryLimits().events_per_checkpoint) return from;
    for (const BranchId branch : history_.PathTo(history_.branch())) {
        const EventId end = std::min(to, history_.LastEventOn(branch, history_.branch()));
        for (const Checkpoint& checkpoint : history_.branches()[branch].checkpoints) {
            const EventId event = checkpoint.cluster->last_event();
            if (event <= from || event >= end) continue;
            if (test(*checkpoint.cluster)) return from;
            from = event;
        }
    }
    return from;
}

Summary Summarize(History& history, EventId after_event, EventId last_event,
                  std::span<const EventId> told_actions, std::size_t steps_max,
                  SummaryProgress* progress) {
    if (after_event >= last_event) return {};
    SummaryProgress own_progress;
    StateFinder states(history);
    const FactsOfRange range = CollectFacts(
        history, states, progress != nullptr ? *progress : own_progress, after_event, last_event);
    SummaryContext context{states, range.facts, range.last_event};
    const Cluster start = states.After(0);
    for (const Server& server : start.servers())
        context.last_given_term =
            std::max(context.last_given_term, server.node().log().last().term);
    context.shows_logs =
        context.HasEntriesToShow(states.After(range.last_event)) ||
        std::ranges::any_of(range.facts, &Fact::Is<facts::Overwritten, facts::Requested>);
    const std::vector<SummaryItem> items = ItemsInDetail(context, range);
    // If no item tells what has led to the violation, the outline does, unless it is too long.
    const bool lacks_cause =
        std::ranges::count(items, SummaryItem::Weight::kFailure, &SummaryItem::weight) == 1;
    if (range.has_violation && (range.log.is_hand_delivered() || lacks_cause)) {
        Summary outline = SummaryOfOutline(range, after_event, states, context.shows_logs);
        if (range.log.is_hand_delivered() || outline.steps.size() <= kSummaryStepsMax)
            return outline;
    }

    std::vector<StepDraft> drafts = DraftsOf(items, states);
    const auto first_complete = std::ranges::find_if(
        drafts, [&](const StepDraft& draft) { return draft.main.event > range.after_event; });
    if (range.after_event > after_event && first_complete != drafts.end())
        first_complete->follows_omission = true;
    ReduceSteps(drafts, steps_max);
    for (StepDraft& draft : drafts) OmitToldActions(draft, told_actions, states);
    drafts = SplitAtToldActions(std::move(drafts), told_actions, states);
    Summary summary{
        .shows_logs = context.shows_logs,
        .shows_messages = !context.shows_logs && context.tells_rounds,
        .shows_commit_indexes = context.shows_logs && (context.is_plain || range.has_violation),
        .shows_next_indexes = std::ranges::any_of(
            drafts, [](const StepDraft& draft) { return draft.main.is_about_next_index; }),
        .shows_values = std::ranges::any_of(range.facts, ConcernsValues) ||
                        (!drafts.empty() && drafts.back().main.is_about_values) ||
                        (context.shows_logs && context.is_plain)};
    for (std::size_t i = 0; i < drafts.size(); ++i) {
        const SummaryItem& main = drafts[i].main;
        Cluster state = states.After(main.event);
        const bool is_last = i + 1 == drafts.size();
        if (summary.shows_values && !summary.shows_commit_indexes &&
            (main.is_commit || main.marks_entries())) {
            EventId limit = is_last ? range.last_event + 1 : drafts[i + 1].items.front().event;
            const auto action = std::ranges::upper_bound(told_actions, state.last_event());
            if (action != told_actions.end()) limit = std::min(limit, *action);
            state = Settled(states, state, limit);
        }
        summary.steps.push_back(
            {.first_event = (i == 0 ? after_event : summary.steps.back().last_event) + 1,
             .last_event = state.last_event(),
             .at = state.now(),
             .title = main.title,
             .text = TextOfStep(drafts[i]),
             .mark = MarkOfStep(main)});
    }
    return summary;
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

}  // namespace raft::explain
