// Reads comparisons of logs from the event in focus, and draws them.
#include "render/picture/logs/log_rules.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <variant>

#include "render/picture/parts/annotations.h"
#include "render/picture/parts/cluster_display.h"

namespace render::views {

namespace {

using raft::Index;
using raft::VoteResponse;
using raft::sim::Event;
using raft::sim::EventId;
using raft::sim::Server;

// ---- Reading a comparison ----

// Returns the protocol events that the same input caused as `focus`, in order.
std::vector<const Event*> EventsOfInput(const RecentEvents& recent_events, const Event& focus) {
    constexpr EventId kEventsMax = 24;  // More events than one request can cause.
    std::vector<const Event*> events;
    for (EventId id = focus.id - std::min(focus.id, kEventsMax); id <= focus.id + kEventsMax;
         ++id) {
        const Event* const event = recent_events.Find(id);
        if (event != nullptr && event->at == focus.at && event->server == focus.server &&
            event->cause == focus.cause && std::holds_alternative<raft::NodeEvent>(event->body))
            events.push_back(event);
    }
    return events;
}

// Whether `log` has the entry `id`, or a snapshot in its place.
bool StillHas(const raft::Log& log, raft::EntryId id) {
    return log.Matches(id) || id.index < log.base().index;
}

std::optional<Index> IndexInSender(const PictureView& view, raft::NodeId sender, raft::EntryId id) {
    if (!view.cluster.Has(sender) || !StillHas(view.cluster.server(sender).node().log(), id))
        return std::nullopt;
    return id.index;
}

// Returns the words for the verdict of `append`, or none if no check was made or `log` has changed.
MsgId AppendOutcome(const raft::AppendJudged& append, const raft::Log& log) {
    using enum raft::AppendVerdict;
    const raft::EntryId previous = append.prev_log;
    switch (append.verdict) {
        case kAccepted:
            if (!StillHas(log, previous)) return {};
            if (previous.index == 0) return _("the start of a log always matches");
            return previous.index <= log.base().index ? _("{server}'s snapshot matches")
                                                      : _("{server}'s entry {index} matches");
        case kBelowSnapshot:
            if (!StillHas(log, previous)) return {};
            return _("within {server}'s snapshot, so it matches");
        case kTooShort:
            return log.last_index() < previous.index ? _("{server} has no entry {index}") : MsgId();
        case kConflict:
        case kCommitted:
            if (log.TermAt(previous.index) != append.own_term_at_prev) return {};
            return _("{server}'s entry {index} has term {term}");
        case kUnchecked:
            return _("{server} skips the check");
        case kStaleTerm:
        case kReplacesCommitted:
        case kInvalidPrevLog:
        case kLaterPrevTerm:
        case kLaterEntryTerm:
        case kZeroEntryTerm:
        case kDecreasingTerms:
        case kFromOwnTerm:
            return {};
    }
    return {};
}

void AddDeletion(const PictureView& view, std::span<const Event* const> events,
                 LogComparison& comparison) {
    for (const Event* event : events) {
        const auto* change = raft::sim::NodeEventAs<raft::LogChanged>(*event);
        if (change == nullptr || change->last_changed_index < change->first_changed_index ||
            (change->reason != raft::LogReason::kConflict &&
             change->reason != raft::LogReason::kDropped))
            continue;
        comparison.has_deleted = true;
        comparison.outcome_text =
            view.translator.Say(change->first_changed_index == change->last_changed_index
                                    ? _("{server} deletes its entry {first}")
                                    : _("{server} deletes its entries {first}–{last}"),
                                {{"server", view.translator.Server(comparison.receiver)},
                                 {"first", std::to_string(change->first_changed_index)},
                                 {"last", std::to_string(change->last_changed_index)}});
    }
}

std::optional<LogComparison> ComparisonOf(const PictureView& view, const Server& follower,
                                          const raft::AppendJudged& append,
                                          std::span<const Event* const> events) {
    using enum raft::AppendVerdict;
    const raft::Log& log = follower.node().log();
    const bool passed = append.verdict == kAccepted || append.verdict == kBelowSnapshot;
    const MsgId outcome = AppendOutcome(append, log);
    if (outcome.empty()) return std::nullopt;
    const Placeholders values{{"server", view.translator.Server(follower.id())},
                              {"index", std::to_string(append.prev_log.index)},
                              {"term", std::to_string(append.own_term_at_prev)}};
    LogComparison comparison{
        .check_result = passed                         ? VoteResponse::kYes
                        : append.verdict == kUnchecked ? VoteResponse::kNone
                                                       : VoteResponse::kNo,
        .sender = append.leader,
        .sender_log_index = IndexInSender(view, append.leader, append.prev_log),
        .receiver = follower.id(),
        .receiver_log_index = append.prev_log.index,
        .rule_name = view.translator.Say(_("Consistency check")),
        .compared_values = "prevLogIndex " + std::to_string(append.prev_log.index) +
                           ", prevLogTerm " + std::to_string(append.prev_log.term),
        .outcome_text = view.translator.Say(outcome, values)};
    if (log.last_index() == append.own_last_index) AddDeletion(view, events, comparison);
    // An accepted heartbeat is routine.
    if (passed && append.entry_count == 0 && !comparison.has_deleted) return std::nullopt;
    return comparison;
}

std::optional<LogComparison> ComparisonOf(const PictureView& view, const Server& voter,
                                          const raft::VoteJudged& vote, const raft::BugSet& bugs) {
    using enum raft::VoteVerdict;
    const raft::EntryId candidate_last_log = vote.candidacy.last_log_id;
    const raft::EntryId voter_last_log = vote.voter_state.last_log_id;
    // Every other verdict is reached before the logs are compared.
    if (vote.verdict != kGranted && vote.verdict != kLogBehind) return std::nullopt;
    if (bugs.Has(raft::Bug::kVoteWithoutLogCheck) || voter.node().log().last() != voter_last_log ||
        (candidate_last_log.index == 0 && voter_last_log.index == 0))
        return std::nullopt;
    const bool same_term = candidate_last_log.term == voter_last_log.term;
    const bool is_rejected_by_length =
        vote.verdict == kLogBehind && candidate_last_log > voter_last_log;
    const bool compares_index = (same_term && !bugs.Has(raft::Bug::kLastTermOnly)) ||
                                is_rejected_by_length || bugs.Has(raft::Bug::kLongerLogWins);
    const std::uint64_t candidate_value =
        compares_index ? candidate_last_log.index : candidate_last_log.term;
    const std::uint64_t voter_value = compares_index ? voter_last_log.index : voter_last_log.term;
    const char* const relation = candidate_value < voter_value   ? " < "
                                 : candidate_value > voter_value ? " > "
                                                                 : " = ";
    return LogComparison{
        .check_result = vote.verdict == kGranted ? VoteResponse::kYes : VoteResponse::kNo,
        .sender = vote.candidacy.candidate_id,
        .sender_log_index = IndexInSender(view, vote.candidacy.candidate_id, candidate_last_log),
        .receiver = voter.id(),
        .receiver_log_index = voter_last_log.index,
        .rule_name = view.translator.Say(_("Up-to-date check")),
        .compared_values = same_term ? view.translator.Say(_("same last term")) : "",
        .outcome_text = (compares_index ? "lastLogIndex " : "lastLogTerm ") +
                        std::to_string(candidate_value) + relation +
                        view.translator.Say(compares_index ? _("{server}'s last index {number}")
                                                           : _("{server}'s last term {number}"),
                                            {{"server", view.translator.Server(voter.id())},
                                             {"number", std::to_string(voter_value)}})};
}

// Returns whether `comparison` has passed in a step that changed other receivers too. Drawing only
// this one would suggest that it is special.
bool IsOneOfMany(const PictureView& view, const std::optional<LogComparison>& comparison) {
    if (!comparison || comparison->check_result != VoteResponse::kYes ||
        view.subject.step == nullptr)
        return false;
    return std::ranges::any_of(view.cluster.servers(), [&](const Server& server) {
        const Server* const earlier = ServerBeforeStep(view, server.id());
        return earlier != nullptr && server.id() != comparison->receiver &&
               server.id() != comparison->sender &&
               (earlier->node().log().last() != server.node().log().last() ||
                earlier->node().voted_for() != server.node().voted_for());
    });
}

// ---- Drawing a comparison ----

// Returns the outline around `index` in `log`, or nullopt if that is outside the row.
std::optional<Rect> OutlineOf(const Theme& theme, const PlacedLog& log, Index index,
                              float index_zero_width) {
    const LogRowLayout& row = log.row_layout;
    // An outline around a part of a snapshot would cut through its text.
    const raft::Log& entries = log.server->node().log();
    if (index <= entries.base().index && entries.base().index >= row.first_index)
        return SnapshotRect(theme, row, entries).Inset(-theme.normal_stroke);
    if (index == 0 && row.first_index == 1) {
        return Rect{row.top_left - Vec2{index_zero_width * 0.8F, 0},
                    row.top_left + Vec2{-index_zero_width * 0.2F, row.cell_height}};
    }
    if (index < row.first_index || index >= row.first_index + row.column_count) return std::nullopt;
    return CellRect(theme, row, index).Inset(-theme.normal_stroke);
}

// Outlines the slot `index` of `log` in `box`. The outline of a dashed entry stays dashed.
void OutlineSlot(const PictureView& view, Canvas& canvas, const PlacedLog& log, Index index,
                 const Rect& box, Stroke stroke) {
    if (IsDashed(view, log.server->node(), index)) {
        stroke.dash_length = view.theme.normal_stroke * 4;
        stroke.gap_length = view.theme.normal_stroke * 3;
    }
    canvas.StrokeRect(box, std::min(box.width(), box.height()) * 0.15F, stroke);
}

// ---- Lost entries ----

// Returns the log from which `deletion` removed entries, or null. Events do not record those, so
// this replays the history, once for each deletion.
const raft::Log* LogBeforeDeletion(const PictureView& view, const Event& deletion) {
    struct Replayed {
        std::array<std::uint64_t, 3> key{};
        std::optional<raft::Log> log{};
    };
    raft::sim::History& history = view.past.history;
    Replayed& cache = view.ScriptViewState<std::map<raft::NodeId, Replayed>>()[*deletion.server];
    const std::array<std::uint64_t, 3> key{deletion.id, history.jump_count(),
                                           history.restart_count()};
    if (cache.key == key) return cache.log ? &*cache.log : nullptr;
    // Dragging the timeline passes many deletions, and must stay smooth.
    if (ImGui::IsAnyItemActive()) return nullptr;
    cache = {key};
    const EventId first_id = EventsOfInput(view.past.recent_events, deletion).front()->id;
    const Index last_index = raft::sim::NodeEventAs<raft::LogChanged>(deletion)->last_changed_index;
    // The delivery, and the command that caused it, may belong to the same step as the deletion.
    for (EventId events_back = 1; events_back <= 3 && events_back < first_id; ++events_back) {
        const auto cursor = history.CursorOf(history.branch(), first_id - events_back);
        if (!cursor) break;
        const raft::sim::Cluster earlier = history.At(*cursor);
        if (earlier.last_event() >= first_id || !earlier.Has(*deletion.server)) continue;
        const raft::Log& log = earlier.server(*deletion.server).node().log();
        return log.last_index() == last_index ? &cache.log.emplace(log) : nullptr;
    }
    return nullptr;
}

// Returns the time after which a deletion is still shown.
Micros LossHorizon(const PictureView& view) {
    constexpr Micros kStillDuration = 250 * raft::sim::kMillisecond;
    const std::optional<Micros> duration = FinishedDuration(view);
    const std::optional<Micros> past_until = view.subject.past_until;
    const Micros now = view.cluster.now();
    if (!duration && past_until) return std::min(*past_until, now - 1);
    return now - duration.value_or(kStillDuration);
}

// ---- Conflicts ----

const raft::Entry* EntryAt(const raft::Log& log, Index index) {
    return index >= log.first_index() && index <= log.last_index() ? &log.At(index) : nullptr;
}

// Returns the entry at `index` that the log of `violation.server` still contradicts, or null.
const raft::Entry* ContradictedEntry(const raft::sim::Cluster& cluster,
                                     const raft::Violation& violation, Index index) {
    using enum raft::Property;
    const Server& violator = cluster.server(violation.server);
    const raft::Node& node = violator.node();
    const raft::Log& log = node.log();
    const raft::Entry* const own = EntryAt(log, index);
    if (violation.property == kLogMatching && own != nullptr) {
        for (const Server& server : cluster.servers()) {
            const raft::Log& other_log = server.node().log();
            const raft::Entry* const other = EntryAt(other_log, index);
            if (other == nullptr || !AreDifferent(*own, *other)) continue;
            const auto next_term = log.TermAt(index + 1);
            if (own->term == other->term || (next_term && next_term == other_log.TermAt(index + 1)))
                return other;
        }
    }
    const raft::Entry* const committed =
        EntryAt(cluster.simulation().safety_monitor.committed_log(), index);
    if (committed == nullptr) return nullptr;
    const bool lacks_it =
        own != nullptr ? AreDifferent(*own, *committed) : index > log.last_index();
    // A crash erases what the server has committed and applied, but not the evidence.
    const bool has_used_own =
        own != nullptr &&
        (!violator.up() ||
         index <= std::max(node.commit_index(), violator.state_machine().last_applied()));
    const bool must_have_it = (violation.property == kStateMachineSafety && has_used_own) ||
                              (violation.property == kLeaderCompleteness &&
                               node.leading() != nullptr && committed->term < node.current_term());
    return lacks_it && must_have_it ? committed : nullptr;
}

// Returns the servers that applied different entries at `index`, if both are still in their logs.
std::optional<LogConflict> AppliedConflictAt(const raft::sim::Cluster& cluster, Index index) {
    LogConflict conflict{index};
    for (const raft::Violation& violation : cluster.violations()) {
        if (violation.property != raft::Property::kStateMachineSafety ||
            !cluster.Has(violation.server))
            continue;
        const raft::Entry* const committed = ContradictedEntry(cluster, violation, index);
        if (committed == nullptr) continue;
        conflict.violators.insert(violation.server);
        for (const Server& server : cluster.servers()) {
            const raft::Entry* const own = EntryAt(server.node().log(), index);
            if (own != nullptr && !AreDifferent(*own, *committed) &&
                server.state_machine().last_applied() >= index)
                conflict.witnesses.insert(server.id());
        }
    }
    return conflict.witnesses.empty() ? std::nullopt : std::optional(conflict);
}

}  // namespace

bool IsAnnotatedFigure(const PictureView& view) {
    return view.style.shared_log_columns != nullptr && !view.request->annotations.empty();
}

std::optional<LogComparison> ComparisonInFocus(const PictureView& view) {
    const Event* const focus = view.subject.focused_event;
    const raft::sim::Cluster& cluster = view.cluster;
    if (focus == nullptr || !cluster.Knows(Knowledge::kInternals) || !view.KnowsPast() ||
        !focus->server || !cluster.Has(*focus->server) || IsHidden(view, *focus->server))
        return std::nullopt;
    const bool hides_checks = !view.style.shows_all_checks;
    const Server& receiver = cluster.server(*focus->server);
    const std::vector<const Event*> events = EventsOfInput(view.past.recent_events, *focus);
    for (const Event* event : events) {
        const auto* const append = raft::sim::NodeEventAs<raft::AppendJudged>(*event);
        if (append != nullptr && !OmitsField(view, raft::sim::RpcField::kPrevLogIndex)) {
            auto comparison = ComparisonOf(view, receiver, *append, events);
            // A deletion of entries is shown even if routine checks are hidden.
            if (comparison && comparison->has_deleted) return comparison;
            return hides_checks || IsOneOfMany(view, comparison) ? std::nullopt : comparison;
        }
        const auto* const vote = raft::sim::NodeEventAs<raft::VoteJudged>(*event);
        if (vote != nullptr && !hides_checks &&
            !OmitsField(view, raft::sim::RpcField::kLastLogTerm)) {
            auto comparison = ComparisonOf(view, receiver, *vote, event->bugs);
            return IsOneOfMany(view, comparison) ? std::nullopt : comparison;
        }
    }
    return std::nullopt;
}

void DrawComparison(const PictureView& view, Canvas& canvas, const LogComparison& comparison,
                    std::span<const PlacedLog> logs, float gap, float index_zero_width) {
    const Theme& theme = view.theme;
    const auto log_of = [&](raft::NodeId id) {
        return std::ranges::find(logs, id, [](const PlacedLog& log) { return log.server->id(); });
    };
    const auto sender = log_of(comparison.sender);
    const auto receiver = log_of(comparison.receiver);
    if (receiver == logs.end()) return;
    const LogRowLayout& row = receiver->row_layout;
    const auto to = OutlineOf(theme, *receiver, comparison.receiver_log_index, index_zero_width);
    if (!to) return;
    const auto from =
        sender != logs.end() && comparison.sender_log_index
            ? OutlineOf(theme, *sender, *comparison.sender_log_index, index_zero_width)
            : std::nullopt;
    const Stroke stroke{comparison.check_result == VoteResponse::kNo ? theme.alarm : theme.accent,
                        theme.normal_stroke * 1.5F};
    const bool points_down = !from || from->min.y < to->min.y;
    const float gap_y = row.top_left.y - gap / 2 + (points_down ? 0 : row.row_pitch);
    const Vec2 approach{to->center().x, gap_y};
    if (from) {
        const Vec2 start{from->center().x, points_down ? from->max.y : from->min.y};
        const bool passes_entry = std::ranges::any_of(logs, [&](const PlacedLog& other) {
            const float y = other.row_layout.top_left.y + row.cell_height / 2;
            const Index index = std::max(*comparison.sender_log_index, row.first_index);
            return (y < start.y) != (y < gap_y) && start.x > row.top_left.x &&
                   index <= other.server->node().log().last_index();
        });
        std::vector<Vec2> path{start};
        if (passes_entry) {
            // The line runs beside the entries in between, so as not to strike them out.
            const float side_x = start.x - row.column_pitch / 2;
            const float turn_y =
                sender->row_layout.top_left.y - gap / 2 + (points_down ? row.row_pitch : 0);
            path.insert(path.end(),
                        {{start.x, turn_y}, {side_x, turn_y}, {side_x, gap_y}, approach});
        } else if (start.x != approach.x) {
            path.insert(path.end(), {{start.x, gap_y}, approach});
        }
        path.push_back({approach.x, points_down ? to->min.y : to->max.y});
        canvas.Polyline(path, stroke);
        OutlineSlot(view, canvas, *sender, *comparison.sender_log_index, *from, stroke);
    }
    OutlineSlot(view, canvas, *receiver, comparison.receiver_log_index, *to, stroke);
    const float mark_size = Clamp(row.cell_height * 0.4F, 13 * theme.scale, 30 * theme.scale);
    // At a corner, it covers neither the entry's text nor the marks between the rows.
    DrawAnswer(canvas, theme, comparison.check_result,
               {to->max.x - mark_size * 0.1F, to->min.y + mark_size * 0.35F}, mark_size);
    NoteShown(view, LegendMark::kComparison);
}

void DrawComparisonText(const PictureView& view, Canvas& canvas, const LogComparison& comparison,
                        Vec2 start, float right, float font_size) {
    const Theme& theme = view.theme;
    DrawAnswer(canvas, theme, comparison.check_result, start + Vec2{font_size / 2, 0}, font_size);
    start.x += font_size * 1.35F;
    const TextStyle style{theme.text, font_size, FontKind::kSemiBold};
    const auto with_rule_name = [&](const std::string& sentence) {
        return view.translator.Say(_("{source}: {sentence}"),
                                   {{"source", comparison.rule_name}, {"sentence", sentence}});
    };
    const std::string full_text =
        comparison.compared_values.empty()
            ? comparison.outcome_text
            : view.translator.Say(_("{first}; {second}"), {{"first", comparison.compared_values},
                                                           {"second", comparison.outcome_text}});
    for (const std::string& line :
         {with_rule_name(full_text), full_text, with_rule_name(comparison.outcome_text)}) {
        if (canvas.MeasureText(line, style).x <= right - start.x)
            return canvas.Text(start, line, style);
    }
    DrawEllipsized(canvas, start, comparison.outcome_text, style, right - start.x);
}

std::vector<EarlierLog> EarlierLogsOf(const PictureView& view) {
    constexpr std::size_t kEventsMax = 2000;  // Bounds the search in a busy cluster.
    const raft::sim::Cluster& cluster = view.cluster;
    std::vector<EarlierLog> logs(cluster.servers().size());
    if (view.style.labels_in_place) return logs;
    if (view.request != nullptr && view.request->earlier_cluster != nullptr) {
        static const raft::Log kEmptyLog;
        const auto& servers = view.request->earlier_cluster->servers();
        for (Slot slot = 0; slot < logs.size(); ++slot)
            logs[slot] = {slot < servers.size() ? &servers[slot].node().log() : &kEmptyLog, true};
        return logs;
    }
    // A question on the first page may ask what has happened before it.
    const bool hides_past = view.subject.is_question_open && !view.subject.past_until;
    if (!view.KnowsPast() || IsAnnotatedFigure(view) || hides_past) return logs;
    const auto& events = view.past.recent_events.major_events();
    const Micros horizon = LossHorizon(view);
    const auto oldest =
        events.rbegin() + static_cast<std::ptrdiff_t>(std::min(events.size(), kEventsMax));
    for (auto newer = events.rbegin(); newer != oldest; ++newer) {
        const Event& event = *newer;
        if (event.at <= horizon) break;
        const auto* const change = raft::sim::NodeEventAs<raft::LogChanged>(event);
        if (change == nullptr || !change->is_truncation() || !cluster.Has(*event.server) ||
            change->last_changed_index < change->first_changed_index)
            continue;
        EarlierLog& log = logs[SlotOf(cluster, *event.server)];
        if (log.deletion == 0) log = {.log = LogBeforeDeletion(view, event), .deletion = event.id};
    }
    return logs;
}

std::optional<LogConflict> ConflictOf(const PictureView& view) {
    const raft::sim::Cluster& cluster = view.cluster;
    const auto& violations = cluster.violations();
    const auto latest = std::find_if(violations.rbegin(), violations.rend(),
                                     [](const raft::Violation& one) { return one.index != 0; });
    if (latest == violations.rend() || view.subject.is_question_open || IsAnnotatedFigure(view))
        return std::nullopt;
    const Index index = latest->index;
    const auto has_entry = [&](const Server& server) {
        return EntryAt(server.node().log(), index) != nullptr;
    };
    if (std::ranges::none_of(cluster.servers(), has_entry)) return std::nullopt;
    // Prefer the servers that applied the entries, because the violation's text names them.
    if (auto applied = AppliedConflictAt(cluster, index)) return applied;
    LogConflict conflict{index};
    const raft::Entry* entry = nullptr;
    for (const raft::Violation& violation : violations) {
        if (!cluster.Has(violation.server)) continue;
        const raft::Entry* const other = ContradictedEntry(cluster, violation, index);
        if (other == nullptr || (entry != nullptr && AreDifferent(*entry, *other))) continue;
        entry = other;
        conflict.violators.insert(violation.server);
    }
    if (entry == nullptr) return std::nullopt;
    for (const Server& server : cluster.servers()) {
        const raft::Entry* const own = EntryAt(server.node().log(), index);
        if (own != nullptr && own->term == entry->term && SameContent(*own, *entry))
            conflict.witnesses.insert(server.id());
    }
    return conflict;
}

void DrawConflict(const PictureView& view, Canvas& canvas, const LogConflict& conflict,
                  std::span<const PlacedLog> logs) {
    const Theme& theme = view.theme;
    const Stroke stroke{theme.alarm, theme.normal_stroke * 1.5F};
    std::optional<Rect> above;  // The outline in the last row that has one.
    bool was_violator = false;
    std::optional<std::pair<Rect, Rect>> pair;  // The first two neighbors among them that differ.
    bool is_last_column = true;
    for (const PlacedLog& log : logs) {
        const raft::Log& entries = log.server->node().log();
        is_last_column &= entries.last_index() <= conflict.index &&
                          log.row_layout.earlier.LostIndexes(entries).empty();
        const bool is_violator = conflict.violators.contains(log.server->id());
        if (!is_violator && !conflict.witnesses.contains(log.server->id())) continue;
        const auto box = OutlineOf(theme, log, conflict.index, 0);
        if (!box) continue;
        OutlineSlot(view, canvas, log, conflict.index, *box, stroke);
        if (above && !pair && is_violator != was_violator) pair = {*above, *box};
        NoteShown(view, LegendMark::kConflict);
        above = box;
        was_violator = is_violator;
    }
    if (!pair) return;
    const auto& [upper, lower] = *pair;
    const float r = Clamp(upper.height() * 0.2F, 5 * theme.scale, 10 * theme.scale);
    // If another column follows, the bracket is a straight line and its sign is at a cell's corner.
    const float x = upper.max.x + (is_last_column ? 1.7F * r : 0);
    const std::array<Vec2, 4> bracket{{{upper.max.x, upper.center().y},
                                       {x, upper.center().y},
                                       {x, lower.center().y},
                                       {upper.max.x, lower.center().y}}};
    canvas.Polyline(std::span(bracket).subspan(is_last_column ? 0 : 1, is_last_column ? 4 : 2),
                    {theme.alarm, theme.normal_stroke});
    const Vec2 sign{x, is_last_column ? (upper.max.y + lower.min.y) / 2 : upper.max.y};
    const Stroke ink{theme.panel_fill, r * 0.2F};
    canvas.Disc(sign, r, theme.alarm);
    for (const float y : {-0.22F, 0.22F})
        canvas.Line(sign + Vec2{-0.55F, y} * r, sign + Vec2{0.55F, y} * r, ink);
    canvas.Line(sign + Vec2{-0.25F, 0.6F} * r, sign + Vec2{0.25F, -0.6F} * r, ink);
}

}  // namespace render::views
