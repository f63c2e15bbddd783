// Collects the items of a run, and chooses those that become its steps.
#include "raft/explain/summary/summary.h"

#include <algorithm>
#include <cctype>

#include "raft/explain/summary/outline.h"
#include "raft/explain/summary/summary_item.h"
#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/commands/setup_commands.h"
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
    FactLog log{/*keeps_minor_facts=*/true};
    std::vector<Fact> facts{};  // The facts that the summary may use, ordered by event.
    EventId after_event = 0;    // `facts` is complete for (`after_event`, `last_event`].
    EventId last_event = 0;
    bool has_violation = false;
};

// Replays the range into `range.log`, and adds the facts that the log omits to `range.facts`.
void ReplayFacts(History& history, FactsOfRange& range) {
    // The replay proceeds in slices of this many events. It starts up to one slice before the
    // range, to learn the names of earlier entries.
    constexpr EventId kSliceEvents = 50'000;
    EventId seen = std::max(history.branches().front().fork_event,
                            range.after_event - std::min(range.after_event, kSliceEvents));
    for (; seen < range.last_event && !range.has_violation; seen += kSliceEvents) {
        const EventId last = std::min(seen + kSliceEvents, range.last_event);
        for (const Event& event : history.Events(history.branch(), seen + 1, last)) {
            range.log.Add(event);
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

// Returns the event after which the summary reads the run. Replaying is slower than running, so a
// long run without a violation is read only from `kLeadEventsMax` events before its last action.
EventId StartOfReplay(History& history, EventId after_event, EventId last_event) {
    constexpr EventId kLeadEventsMax = 200'000;
    if (last_event - after_event <= kLeadEventsMax) return after_event;
    const auto end = history.CursorOf(history.branch(), last_event);
    if (!end || !history.At(*end).violations().empty()) return after_event;
    Position last_action = history.StartOf(end->branch);
    for (const BranchId branch : history.PathTo(end->branch)) {
        const Position limit = std::min(end->position, history.EndPositionOn(branch, end->branch));
        for (const HistoryAction& action : history.branches()[branch].actions) {
            if (action.position_after <= limit)
                last_action = std::max(last_action, action.position_after);
        }
    }
    const EventId event = history.At({end->branch, last_action}).last_event();
    return std::max(after_event, event - std::min(event, kLeadEventsMax));
}

FactsOfRange CollectFacts(History& history, EventId after_event, EventId last_event) {
    using namespace facts;
    FactsOfRange range{.after_event = StartOfReplay(history, after_event, last_event),
                       .last_event = last_event};
    ReplayFacts(history, range);
    std::vector<Fact> list;
    for (const Fact& fact : range.log.milestones()) {
        if (fact.Is<VoteDenied>() ||
            (fact.Is<Committed>() && !fact.commits_configuration() && !fact.is_anomaly()))
            continue;
        list.push_back(fact);
    }
    // Timing settings are mentioned only if they have caused a stall.
    const bool tells_timing = std::ranges::any_of(list, [](const Fact& fact) {
        return fact.Is<Stalled>() &&
               (fact.As<Stalled>()->stall.cause == StallCause::kShortTimeout ||
                fact.As<Stalled>()->stall.cause == StallCause::kSlowRoundTrip);
    });
    for (const Fact& fact : range.log.minor_facts()) {
        if (fact.Is<Voted>() || fact.is_anomaly() || fact.Is(Acted::Kind::kHold) ||
            (fact.Is(Acted::Kind::kTiming) && tells_timing) ||
            (fact.Is<Acted>() && fact.As<Acted>()->command.Is<SetBug>()))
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

// Divides `range` into intervals. The writes at `split_events` begin additional ones.
std::vector<RunInterval> IntervalsOf(const FactsOfRange& range, StateFinder& states,
                                     std::span<const EventId> split_events) {
    const auto committed_in = [](const Cluster& state) {
        return state.simulation().safety_monitor.committed_log().last_index();
    };
    std::vector<RunInterval> intervals;
    Cluster start = states.After(range.after_event);
    if (!start.Knows(Knowledge::kInternals)) return intervals;
    Index committed = committed_in(start);
    auto first = range.facts.begin();
    for (auto fact = first; fact != range.facts.end(); ++fact) {
        if (fact->event <= start.last_event() ||
            !(BeginsInterval(*fact) || std::ranges::count(split_events, fact->event) > 0))
            continue;
        intervals.push_back(
            {std::move(start),
             states.Before(fact->event),
             {first, fact},
             committed,
             fact->Is<facts::Crashed, facts::Elected>() || fact->Is(facts::Acted::Kind::kCut)});
        committed = committed_in(intervals.back().end);
        start = states.After(fact->event);
        first = fact;
    }
    intervals.push_back({std::move(start),
                         states.After(range.last_event),
                         {first, range.facts.end()},
                         committed,
                         true});
    return intervals;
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
    std::ranges::move(ItemsOfFacts(context), std::back_inserter(items));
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
    // The notice of an omission takes the place of a step's clauses.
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

// Shortens the summary, removing the steps with the lowest weight first, and earlier before later.
void ReduceSteps(std::vector<StepDraft>& drafts) {
    using enum SummaryItem::Weight;
    for (const SummaryItem::Weight weight :
         {kAside, kMinor, kContext, kReplyRound, kRound, kRoutine, kMajor, kResult}) {
        for (std::size_t i = 0; i < drafts.size() && drafts.size() > StepCountFor(weight);) {
            if (drafts[i].main.weight > weight || !MergeIntoNext(drafts, i, weight == kResult))
                i += 1;
        }
    }
    constexpr std::size_t kStepsMax = 8;
    while (drafts.size() > kStepsMax) {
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
    const LocalizedText result =
        JoinAsClauses({last.sentence.empty() ? last.brief : last.sentence});
    if (draft.follows_omission) return JoinSentences(_("Some earlier steps are omitted."), result);
    std::vector<LocalizedText> causes;
    causes.reserve(draft.items.size());
    for (const SummaryItem& item : draft.items) causes.push_back(item.brief);
    causes.pop_back();
    if (!causes.empty()) return JoinSentences(JoinAsClauses(causes), result);
    return last.reason.empty() ? result : JoinSentences(result, JoinAsClauses({last.reason}));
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

Summary SummaryOfOutline(const FactLog& log, EventId after_event, StateFinder& states,
                         bool shows_logs) {
    const auto end_of_input = [&](EventId event) { return states.After(event).last_event(); };
    return {.steps = OutlineOf(log, {.after_event = after_event, .end_of_input = end_of_input}),
            .shows_logs = shows_logs,
            .shows_commit_indexes = true};
}

// Lowercases the first letter of the sentence at `start`, unless its first word is a name.
void LowerFirstWord(std::string& text, std::size_t start) {
    // A name, such as "S1" or "CheckQuorum", has a digit or a second capital.
    const bool is_word =
        text.find_first_not_of("abcdefghijklmnopqrstuvwxyz-", start + 1) == text.find(' ', start);
    if (is_word && start < text.size())
        text[start] = static_cast<char>(std::tolower(static_cast<unsigned char>(text[start])));
}

// Replaces the full stops within `text` with semicolons, except in a quoted key or value.
void JoinWithSemicolons(std::string& text) {
    constexpr std::string_view kWideStop = "。";
    bool is_quoted = false;
    for (std::size_t at = 0; at < text.size(); ++at) {
        if (text[at] == '"') is_quoted = !is_quoted;
        if (is_quoted) continue;
        if (text.compare(at, kWideStop.size(), kWideStop) == 0) {
            text.replace(at, kWideStop.size(), "；");
        } else if (text.compare(at, 2, ". ") == 0) {
            text[at] = ';';
            LowerFirstWord(text, at + 2);
        }
    }
}

// Returns "S1 " if that server alone is the subject of `sentence` and begins it in each language,
// or else nothing.
std::string SubjectOfSentence(const LocalizedText& sentence) {
    const std::string text = sentence.english();
    const std::size_t end = text.find_first_not_of("0123456789", 1);
    const bool has_one = text.starts_with('S') && end > 1 && end == text.find(' ') &&
                         text.compare(end, 5, " and ") != 0 && text.compare(end, 4, " to ") != 0;
    std::string subject = has_one ? text.substr(0, end + 1) : "";
    for (std::size_t i = 0; i < Languages().size(); ++i) {
        if (!sentence.In(static_cast<Language>(i)).starts_with(subject)) return "";
    }
    return subject;
}

// Turns `sentence` into a clause: removes its full stops, a leading `known_subject` and, unless
// `is_first`, its initial capital.
LocalizedText AsClause(const LocalizedText& sentence, bool is_first,
                       std::string_view known_subject = "") {
    LocalizedText clause;
    for (std::size_t i = 0; i < Languages().size(); ++i) {
        std::string text = sentence.In(static_cast<Language>(i));
        for (const std::string_view stop : {".", "。"}) {
            if (text.ends_with(stop)) text.resize(text.size() - stop.size());
        }
        JoinWithSemicolons(text);
        if (text.starts_with(known_subject)) text.erase(0, known_subject.size());
        // In Chinese, a Latin word is always a name.
        if (!is_first && !sentence.In(static_cast<Language>(i)).ends_with("。"))
            LowerFirstWord(text, 0);
        clause.Write(static_cast<Language>(i), std::move(text));
    }
    return clause;
}

}  // namespace

LocalizedText JoinAsClauses(const std::vector<LocalizedText>& sentences, const MsgId& last_joint) {
    LocalizedText clauses = AsClause(sentences.front(), /*is_first=*/true);
    // Two clauses with the same subject name it once: "S1 resumed, and stepped down."
    std::string subject = SubjectOfSentence(sentences.front());
    if (sentences.size() != 2 || subject != SubjectOfSentence(sentences.back()) ||
        sentences.front().english().find_first_of(":;") != std::string::npos)
        subject.clear();
    for (std::size_t i = 1; i < sentences.size(); ++i) {
        clauses = FormatText(
            i + 1 < sentences.size() ? _("{clause}, {next}") : last_joint,
            {{"clause", clauses}, {"next", AsClause(sentences[i], /*is_first=*/false, subject)}});
    }
    return FormatText(_("{what}."), {{"what", clauses}});
}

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

std::vector<Message> StateFinder::MessagesOf(EventId event, MessageFate fate) {
    const EventId first = Before(event).last_event() + 1;
    const EventId last = After(event).last_event();
    std::vector<Message> messages;
    for (const Event& one : history_.Events(history_.branch(), first, last)) {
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
    do {
        history_.ClearEvents();
    } while (!test(history_.cluster()) && history_.cluster().last_event() < to &&
             !history_.at_end() && history_.StepEvent());
    return history_.cluster();
}

EventId StateFinder::SkipAhead(EventId from, EventId to,
                               const std::function<bool(const Cluster&)>& test) const {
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
                  std::span<const EventId> told_actions) {
    if (after_event >= last_event) return {};
    const FactsOfRange range = CollectFacts(history, after_event, last_event);
    StateFinder states(history);
    SummaryContext context{states, range.facts};
    const Cluster start = states.After(0);
    for (const Server& server : start.servers())
        context.last_given_term =
            std::max(context.last_given_term, server.node().log().last().term);
    context.shows_logs =
        context.HasEntriesToShow(states.After(range.last_event)) ||
        std::ranges::any_of(range.facts, &Fact::Is<facts::Overwritten, facts::Requested>);
    if (range.has_violation && range.log.is_hand_delivered())
        return SummaryOfOutline(range.log, after_event, states, context.shows_logs);

    std::vector<StepDraft> drafts = DraftsOf(ItemsInDetail(context, range), states);
    const auto first_complete = std::ranges::find_if(
        drafts, [&](const StepDraft& draft) { return draft.main.event > range.after_event; });
    if (range.after_event > after_event && first_complete != drafts.end())
        first_complete->follows_omission = true;
    ReduceSteps(drafts);
    for (StepDraft& draft : drafts) OmitToldActions(draft, told_actions, states);
    drafts = SplitAtToldActions(std::move(drafts), told_actions, states);
    Summary summary{
        .shows_logs = context.shows_logs,
        .shows_messages = !context.shows_logs && context.tells_rounds,
        .shows_commit_indexes = context.shows_logs && (context.is_plain || range.has_violation),
        .shows_values = std::ranges::any_of(range.facts, ConcernsValues) ||
                        (!drafts.empty() && drafts.back().main.is_about_values) ||
                        (context.shows_logs && context.is_plain)};
    for (std::size_t i = 0; i < drafts.size(); ++i) {
        const SummaryItem& main = drafts[i].main;
        Cluster state = states.After(main.event);
        const bool is_last = i + 1 == drafts.size();
        if (summary.shows_values && !summary.shows_commit_indexes &&
            (main.is_commit || (main.mark && !main.mark->targets.entries.empty()))) {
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
