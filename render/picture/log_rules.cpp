// Reads comparisons of logs from the event in focus, and draws them and the notes after the logs.
#include "render/picture/log_rules.h"

#include <array>
#include <cstdint>
#include <variant>

#include "render/picture/annotations.h"
#include "render/picture/cluster_display.h"

namespace render::views {

namespace {

using raft::Index;
using raft::VoteResponse;
using raft::sim::Event;
using raft::sim::EventId;
using raft::sim::Server;

// Also true during the feedback on an answer, so that the picture stays as it was.
bool AsksQuestion(const View& view) {
    const Narration& narration = view.app_state.narration;
    return view.IsQuestionOpen() || (!narration.feedback.empty() && !narration.task_failed) ||
           narration.played_server.has_value();
}

// ---- Reading a comparison ----

// Returns the protocol events that the same input caused as `focus`, in order.
std::vector<const Event*> EventsOfInput(const RecentEvents& recent_events, const Event& focus) {
    constexpr EventId kEventsMax = 24;  // More than one request causes.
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

// Returns the log from which `deletion` removed entries. Events do not record the terms of those,
// so this replays the history, once for each deletion. `first_event_id` is the input's first event.
std::optional<raft::Log> LogBeforeDeletion(const View& view, const Event& deletion,
                                           EventId first_event_id) {
    struct Replayed {
        std::array<std::uint64_t, 3> key{};
        std::optional<raft::Log> log{};
    };
    raft::sim::History& history = view.app_state.history;
    auto& cache = view.SessionViewState<Replayed>();
    const std::array<std::uint64_t, 3> key{deletion.id, history.jump_count(),
                                           history.restart_count()};
    if (cache.key == key) return cache.log;
    // Dragging the timeline passes many deletions, and must stay smooth.
    if (ImGui::IsAnyItemActive()) return std::nullopt;
    cache = {key};
    // The delivery, and the command that caused it, may belong to the same step as the deletion.
    for (EventId events_back = 2; events_back <= 3 && events_back < first_event_id; ++events_back) {
        const auto cursor = history.CursorOf(history.branch(), first_event_id - events_back);
        if (!cursor) break;
        const raft::sim::Cluster earlier_cluster = history.At(*cursor);
        if (earlier_cluster.last_event() >= first_event_id ||
            !earlier_cluster.Has(*deletion.server))
            continue;
        cache.log = earlier_cluster.server(*deletion.server).node().log();
        break;
    }
    return cache.log;
}

// Whether `log` has the entry `id`, or a snapshot in its place.
bool StillHas(const raft::Log& log, raft::EntryId id) {
    return log.Matches(id) || id.index < log.base().index;
}

std::optional<Index> IndexInSender(const View& view, raft::NodeId sender, raft::EntryId id) {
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
        case kBelowCommit:
            if (!StillHas(log, previous)) return {};
            return _("below {server}'s commitIndex, so it matches");
        case kTooShort:
            return log.last_index() < previous.index ? _("{server} has no entry {index}") : MsgId();
        case kConflict:
        case kCommitted:
            if (log.TermAt(previous.index) != append.own_term_at_prev) return {};
            return _("{server}'s entry {index} has term {term}");
        case kUnchecked:
            return _("{server} skips the check");
        case kStaleTerm:
        case kInvalidRequest:
        case kFromOwnTerm:
            return {};
    }
    return {};
}

void AddDeletion(const View& view, std::span<const Event* const> events,
                 LogComparison& comparison) {
    for (const Event* event : events) {
        const auto* change = raft::sim::NodeEventAs<raft::LogChanged>(*event);
        if (change == nullptr || change->last_changed_index < change->first_changed_index ||
            (change->reason != raft::LogReason::kConflict &&
             change->reason != raft::LogReason::kDropped))
            continue;
        comparison.first_deleted_index = change->first_changed_index;
        comparison.last_deleted_index = change->last_changed_index;
        comparison.log_before_deletion = LogBeforeDeletion(view, *event, events.front()->id);
        if (comparison.log_before_deletion &&
            comparison.log_before_deletion->last_index() != change->last_changed_index)
            comparison.log_before_deletion.reset();
        comparison.outcome_text =
            view.translator.Say(change->first_changed_index == change->last_changed_index
                                    ? _("{server} deletes its entry {first}")
                                    : _("{server} deletes its entries {first}–{last}"),
                                {{"server", view.translator.Server(comparison.receiver)},
                                 {"first", std::to_string(change->first_changed_index)},
                                 {"last", std::to_string(change->last_changed_index)}});
    }
}

std::optional<LogComparison> ComparisonOf(const View& view, const Server& follower,
                                          const raft::AppendJudged& append,
                                          std::span<const Event* const> events) {
    using enum raft::AppendVerdict;
    const raft::Log& log = follower.node().log();
    const bool passed = append.verdict == kAccepted || append.verdict == kBelowCommit;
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
    if (passed && append.entry_count == 0 && comparison.first_deleted_index == 0)
        return std::nullopt;
    return comparison;
}

std::optional<LogComparison> ComparisonOf(const View& view, const Server& voter,
                                          const raft::VoteJudged& vote, const raft::BugSet& bugs) {
    using enum raft::VoteVerdict;
    const raft::EntryId candidate_last_log = vote.candidacy.last_log_id;
    const raft::EntryId voter_last_log = vote.voter_state.last_log_id;
    // Every other verdict is reached before the logs are compared.
    if (vote.verdict != kGranted && vote.verdict != kLogBehind && vote.verdict != kLogShorter)
        return std::nullopt;
    if (bugs.Has(raft::Bug::kVoteWithoutLogCheck) || voter.node().log().last() != voter_last_log ||
        (candidate_last_log.index == 0 && voter_last_log.index == 0))
        return std::nullopt;
    const bool same_term = candidate_last_log.term == voter_last_log.term;
    const bool compares_index = (same_term && !bugs.Has(raft::Bug::kLastTermOnly)) ||
                                vote.verdict == kLogShorter || bugs.Has(raft::Bug::kLongerLogWins);
    const std::uint64_t candidate_value =
        compares_index ? candidate_last_log.index : candidate_last_log.term;
    const std::uint64_t voter_value = compares_index ? voter_last_log.index : voter_last_log.term;
    const char* const relation = candidate_value < voter_value   ? " < "
                                 : candidate_value > voter_value ? " > "
                                                                 : " = ";
    return LogComparison{
        .shape = vote.is_pre_vote ? MarkShape::kDashedSquare : MarkShape::kSquare,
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

// ---- Drawing a comparison ----

// Returns the outline around `index` in `log`, or nullopt if it has scrolled out of view.
std::optional<Rect> OutlineOf(const Theme& theme, const PlacedLog& log, Index index,
                              float index_zero_width) {
    const LogRowLayout& row = log.row_layout;
    // The entries that every server has compacted share one column.
    if (index < row.first_index && log.server->node().log().base().index >= row.first_index)
        index = row.first_index;
    if (index == 0 && row.first_index == 1) {
        return Rect{row.top_left - Vec2{index_zero_width * 0.8F, 0},
                    row.top_left + Vec2{-index_zero_width * 0.2F, row.cell_height}};
    }
    if (index < row.first_index || index >= row.first_index + row.column_count) return std::nullopt;
    return CellRect(theme, row, index).Inset(-theme.normal_stroke);
}

// Returns whether `term` is readable in `box`, at the corner of entry `index`, without touching
// that entry's text.
bool FitsBesideEntry(const View& view, Canvas& canvas, const PlacedLog& log, Index index,
                     raft::Term term, const Rect& box) {
    const LogRowLayout& row = log.row_layout;
    const auto width = [&](raft::Term number, float size) {
        return canvas.MeasureText(std::to_string(number), {{}, size, FontKind::kSemiBold}).x;
    };
    const float size = box.height() * 0.85F;
    const float entry_font_size =
        std::max(std::min(row.fonts.min_term, row.cell_height), row.cell_height * 0.7F);
    const float entry_right =
        CellRect(view.theme, row, index).center().x +
        width(log.server->node().log().TermAt(index).value_or(0), entry_font_size) / 2;
    return row.fonts.command > 0 && row.cell_height >= 2.3F * row.fonts.command &&
           size >= row.fonts.command && width(term, size) <= box.width() * 0.86F &&
           box.center().x - width(term, size) / 2 >= entry_right;
}

// Draws each deleted entry crossed out: in its slot, or at the corner of the entry that replaced
// it.
void DrawDeleted(const View& view, Canvas& canvas, const LogComparison& comparison,
                 const PlacedLog& log, float gap, Color background) {
    const Theme& theme = view.theme;
    const LogRowLayout& row = log.row_layout;
    const Index last =
        std::min(comparison.last_deleted_index, row.first_index + row.column_count - 1);
    for (Index index = std::max(comparison.first_deleted_index, row.first_index); index <= last;
         ++index) {
        Rect box = CellRect(theme, row, index);
        const bool was_replaced = index <= log.server->node().log().last_index();
        const auto term = comparison.log_before_deletion
                              ? comparison.log_before_deletion->TermAt(index)
                              : std::nullopt;
        bool legible = true;
        if (was_replaced) {
            const float preferred_side =
                std::max(row.cell_height * 0.42F, row.fonts.command * 1.2F);
            const float side = std::min(preferred_side, row.column_pitch * 0.45F);
            const Vec2 corner{ColumnLeftX(row, index + 1), box.min.y - std::min(gap, side * 0.6F)};
            box = {corner - Vec2{side, 0}, corner + Vec2{0, side}};
            legible = term && FitsBesideEntry(view, canvas, log, index, *term, box);
        }
        const float radius = std::min(box.width(), box.height()) * 0.12F;
        canvas.FillRect(box, radius, term ? theme.Term(HueOf(*term)).fill : background);
        if (term && legible)
            DrawEntry(canvas, theme, {.term = *term, .is_known_committed = true}, box, {});
        if (!was_replaced) canvas.FillRect(box, radius, background.WithAlpha(0.55F));
        canvas.StrokeRect(box, radius, {theme.alarm, theme.normal_stroke});
        const Rect inner = box.Inset(radius * 0.4F);
        canvas.Line({inner.min.x, inner.max.y}, {inner.max.x, inner.min.y},
                    {theme.alarm, was_replaced ? theme.normal_stroke : theme.normal_stroke * 1.5F});
    }
}

// ---- Notes ----

bool CountsAcknowledgements(const View& view, const Server& server) {
    const raft::Node& node = server.node();
    const raft::Log& log = node.log();
    if (!view.style.shows_log_tally) return false;
    return node.leading() != nullptr && view.Shows(raft::sim::ScreenPart::kCommit) &&
           !AsksQuestion(view) && log.last_index() > node.commit_index() &&
           !view.cluster.IsCommitted(log, log.last_index());
}

std::string VoteText(const View& view, raft::NodeId candidate) {
    return view.translator.Say(_("voted for {server}"),
                               {{"server", view.translator.Server(candidate)}});
}

// Draws the tally of the leader's last entry, below a heading if there is room for that. It
// counts the replies that have arrived, which can be fewer than the replicas in the picture.
// Returns false if they do not fit.
bool DrawAcknowledgements(const View& view, Canvas& canvas, const raft::Node& leader,
                          const Rect& box, float font_size) {
    QuorumTally tally = CountAnswers(MarkShape::kCircle, leader.configuration(),
                                     [&](raft::NodeId id) { return AnswerOf(leader, id); });
    tally.name_font_size = font_size;
    // A majority does not commit an entry from an earlier term (§5.4.2).
    tally.shows_majority_line = leader.log().last().term == leader.current_term();
    float mark_size = font_size * 0.95F;
    while (mark_size > font_size / 3 && TallySize(view, canvas, tally, mark_size).x > box.width())
        mark_size -= 0.5F;
    const Vec2 size = TallySize(view, canvas, tally, mark_size);
    if (size.x > box.width()) return false;
    // A leader counts its own copy only once that is durable, which leaves the tally empty.
    const bool awaits_disk = leader.saved_index() < leader.log().last_index() &&
                             std::ranges::all_of(tally.rows, [](const QuorumTally::Row& row) {
                                 return row.votes.granted_count == 0;
                             });
    const std::string heading = view.translator.Say(!tally.shows_majority_line ? _("earlier term")
                                                    : awaits_disk              ? _("not on disk")
                                                                               : _("known copies"));
    const TextStyle style{view.theme.text_muted, font_size};
    const bool shows_heading =
        size.y + font_size <= box.height() && canvas.MeasureText(heading, style).x <= box.width();
    const float heading_height = shows_heading ? font_size : 0;
    const Vec2 corner{box.min.x, box.center().y - (size.y + heading_height) / 2};
    if (shows_heading) canvas.Text(corner + Vec2{0, font_size / 2}, heading, style);
    DrawTally(view, canvas, tally, corner + Vec2{0, heading_height}, mark_size);
    return true;
}

}  // namespace

std::optional<LogComparison> ComparisonInFocus(const View& view) {
    const Event* const focus = view.app_state.focused_event;
    const raft::sim::Cluster& cluster = view.cluster;
    if (focus == nullptr || AsksQuestion(view) || !cluster.Knows(Knowledge::kInternals) ||
        &cluster != &view.app_state.history.cluster() || !focus->server ||
        !cluster.Has(*focus->server) || IsHidden(view, *focus->server))
        return std::nullopt;
    const bool is_past = cluster.now() - focus->at > cluster.options().latency.high;
    if (is_past && !view.style.focuses_past_messages) return std::nullopt;
    const bool hides_checks = !view.style.shows_all_checks;
    const Server& receiver = cluster.server(*focus->server);
    const std::vector<const Event*> events = EventsOfInput(view.app_state.recent_events, *focus);
    for (const Event* event : events) {
        const auto* const append = raft::sim::NodeEventAs<raft::AppendJudged>(*event);
        if (append != nullptr && !OmitsField(view, raft::sim::RpcField::kPrevLogIndex)) {
            auto comparison = ComparisonOf(view, receiver, *append, events);
            // Entries that are overwritten are a milestone.
            const bool has_deleted = comparison && comparison->first_deleted_index > 0;
            return has_deleted || !hides_checks ? comparison : std::nullopt;
        }
        const auto* const vote = raft::sim::NodeEventAs<raft::VoteJudged>(*event);
        if (vote != nullptr && !hides_checks &&
            !OmitsField(view, raft::sim::RpcField::kLastLogTerm))
            return ComparisonOf(view, receiver, *vote, event->bugs);
    }
    return std::nullopt;
}

void DrawComparison(const View& view, Canvas& canvas, const LogComparison& comparison,
                    std::span<const PlacedLog> logs, float gap, float index_zero_width,
                    Color background) {
    const Theme& theme = view.theme;
    const auto log_of = [&](raft::NodeId id) {
        return std::ranges::find(logs, id, [](const PlacedLog& log) { return log.server->id(); });
    };
    const auto sender = log_of(comparison.sender);
    const auto receiver = log_of(comparison.receiver);
    if (receiver == logs.end()) return;
    const LogRowLayout& row = receiver->row_layout;
    // Where the rows scroll, the top one has less space above it than the others.
    const bool has_less_space =
        receiver == logs.begin() && view.style.shared_log_columns == nullptr;
    DrawDeleted(view, canvas, comparison, *receiver,
                has_less_space ? std::min(gap, index_zero_width / 2) : gap, background);
    const auto to = OutlineOf(theme, *receiver, comparison.receiver_log_index, index_zero_width);
    if (!to) return;
    const auto from =
        sender != logs.end() && comparison.sender_log_index
            ? OutlineOf(theme, *sender, *comparison.sender_log_index, index_zero_width)
            : std::nullopt;
    const Stroke stroke{comparison.check_result == VoteResponse::kNo ? theme.alarm : theme.text,
                        theme.normal_stroke * 1.5F};
    const float radius = std::min(to->width(), to->height()) * 0.15F;
    const auto outline = [&](const Rect& box, const PlacedLog& log, Index index) {
        const float dash = IsDashed(view, log.server->node(), index) ? theme.normal_stroke * 4 : 0;
        canvas.StrokeRect(box, radius, {stroke.color, stroke.width, dash, dash * 0.75F});
    };
    const bool points_down = !from || from->min.y < to->min.y;
    const float gap_y = row.top_left.y - gap / 2 + (points_down ? 0 : row.row_pitch);
    const Vec2 verdict_center{to->center().x, gap_y};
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
                        {{start.x, turn_y}, {side_x, turn_y}, {side_x, gap_y}, verdict_center});
        } else if (start.x != verdict_center.x) {
            path.insert(path.end(), {{start.x, gap_y}, verdict_center});
        }
        path.push_back({verdict_center.x, points_down ? to->min.y : to->max.y});
        canvas.Polyline(path, stroke);
        outline(*from, *sender, *comparison.sender_log_index);
    }
    outline(*to, *receiver, comparison.receiver_log_index);
    const float mark_size =
        Clamp(gap + row.cell_height * 0.16F, 13 * theme.scale, 30 * theme.scale);
    DrawAnswer(canvas, theme, comparison.shape, comparison.check_result, verdict_center, mark_size);
}

void DrawComparisonText(const View& view, Canvas& canvas, const LogComparison& comparison,
                        Vec2 start, float right, float font_size) {
    const Theme& theme = view.theme;
    DrawAnswer(canvas, theme, comparison.shape, comparison.check_result,
               start + Vec2{font_size / 2, 0}, font_size);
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

bool HasLogNote(const View& view, const Server& server) {
    const raft::Node& node = server.node();
    if (!view.cluster.Knows(Knowledge::kInternals)) return false;
    if (node.leading() != nullptr) return server.up() && CountsAcknowledgements(view, server);
    if (!node.voted_for() || !view.Shows(raft::sim::ScreenPart::kVotes)) return false;
    return std::ranges::any_of(view.cluster.servers(), [&](const Server& other) {
        return other.up() && other.node().candidate_votes() != nullptr &&
               other.node().current_term() == node.current_term();
    });
}

std::string LogNoteText(const View& view, const Server& server) {
    const raft::Node& node = server.node();
    if (node.leading() == nullptr) return VoteText(view, *node.voted_for());
    const QuorumTally tally = CountAnswers(MarkShape::kCircle, node.configuration(),
                                           [&](raft::NodeId id) { return AnswerOf(node, id); });
    return view.translator.Say(
        _("known copies of entry {index}: {count}"),
        {{"index", std::to_string(node.log().last_index())}, {"count", TallyText(view, tally)}});
}

float LogNoteWidth(const View& view, Canvas& canvas, float font_size) {
    const auto& servers = view.cluster.servers();
    const bool is_joint = std::ranges::any_of(
        servers, [](const Server& server) { return server.node().configuration().joint(); });
    const QuorumTally::Row tally_row{.voter_count = servers.size()};
    const QuorumTally tally{.rows = std::vector(is_joint ? 2 : 1, tally_row),
                            .name_font_size = font_size};
    const TextStyle style{{}, font_size};
    return std::max(
        {TallySize(view, canvas, tally, font_size * (servers.size() > 5 ? 0.65F : 0.8F)).x,
         canvas.MeasureText(VoteText(view, servers.back().id()), style).x + font_size / 4,
         canvas.MeasureText(view.translator.Say(_("known copies")), style).x,
         canvas.MeasureText(view.translator.Say(_("earlier term")), style).x});
}

bool DrawLogNote(const View& view, Canvas& canvas, const Server& server, const Rect& box,
                 float font_size) {
    const raft::Node& node = server.node();
    if (node.leading() != nullptr) return DrawAcknowledgements(view, canvas, node, box, font_size);
    const std::string vote = VoteText(view, *node.voted_for());
    const TextStyle style{view.theme.text_muted, font_size};
    if (canvas.MeasureText(vote, style).x > box.width()) return false;
    canvas.Text({box.min.x, box.center().y}, vote, style);
    return true;
}

}  // namespace render::views
