// Derives events from the difference between a server's lines, and then merges all servers.
#include "raft/json_trace/run_builder.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <numeric>
#include <set>
#include <span>

#include "raft/json_trace/trace_replay.h"
#include "raft/json_trace/trace_rules.h"
#include "raft/sim/types/options.h"
#include "raft/sim/types/print.h"

namespace raft::json_trace {

namespace {

constexpr std::size_t kLogEntriesMax = 500'000;
constexpr std::size_t kSentEntriesMax = 200'000;
// Only the whole run tells whether a vote for 0 is for a server, or means none.
constexpr NodeId kZeroOrNobody{sim::kServersMax + 1};

bool MayBeSame(const Entry& a, const Entry& b) {
    return a.term == 0 || b.term == 0 || a == b;
}

// A server's whole log, including what its snapshot covers.
struct WholeLog {
    std::vector<Entry> entries{};
    Index compacted_index = 0;  // Up to here, a snapshot of this server has the same `entries`.
    Term led_term = 0;          // 0 unless the server is a leader.

    // Keeps the entries up to `index` from being replaced by those of other servers.
    void Trust(Index index) {
        compacted_index = std::max(compacted_index, std::min<Index>(index, entries.size()));
    }

    // Replaces the entries up to `snapshot_index` with the committed ones. If the last of them
    // differs, the rest is discarded (Figure 13), unless `keeps_rest`. Returns the first changed
    // index.
    Index Compact(const std::vector<Entry>& committed, Index snapshot_index, bool keeps_rest) {
        Index first_changed = entries.size() + 1;
        if (snapshot_index <= compacted_index) return first_changed;
        if (entries.size() < snapshot_index ||
            (!keeps_rest && !MayBeSame(entries[snapshot_index - 1], committed[snapshot_index - 1])))
            entries.resize(snapshot_index);
        for (Index index = compacted_index + 1; index <= snapshot_index; ++index) {
            if (entries[index - 1] == committed[index - 1]) continue;
            entries[index - 1] = committed[index - 1];
            first_changed = std::min(first_changed, index);
        }
        compacted_index = snapshot_index;
        return first_changed;
    }
};

// Extends `committed` up to index `last`, as far as `log` reaches.
void ExtendCommitted(std::vector<Entry>& committed, const WholeLog& log, Index last) {
    while (committed.size() < std::min<Index>(last, log.entries.size()))
        committed.push_back(log.entries[committed.size()]);
}

LocalizedText LogsTooLong() {
    return FormatText(_("a log may reach index {index}, and the logs may get {most} entries in "
                        "all; use a shorter run"),
                      {{"index", kTraceLogMax}, {"most", kLogEntriesMax}});
}

LocalizedText AtLine(const std::vector<std::string>& files, const TraceEvent& location,
                     LocalizedText sentence) {
    return FormatText(_("{file}: line {line}: {sentence}"), {{"file", files[location.file_index]},
                                                             {"line", location.line_number},
                                                             {"sentence", std::move(sentence)}});
}

}  // namespace

// ---- One line ----

const RunBuilder::Server* RunBuilder::Find(const std::string& name) const {
    const auto found = ids_.find(name);
    return found == ids_.end() ? nullptr : &servers_[Number(found->second) - 1];
}

NodeId RunBuilder::IdOf(const std::string& name) {
    if (name.empty()) return kNobody;
    const auto [known, added] =
        ids_.try_emplace(name, NodeId{static_cast<std::uint32_t>(servers_.size() + 1)});
    if (added) servers_.push_back({.name = name});
    return known->second;
}

LocalizedText RunBuilder::Validate(const TraceLine& line) const {
    std::set<std::string> names{line.server, line.voted_for.value_or(""),
                                line.send ? line.send->to : ""};
    if (line.partition_groups) {
        for (const auto& group : *line.partition_groups) names.insert(group.begin(), group.end());
    }
    if (line.members) names.insert(line.members->begin(), line.members->end());
    std::erase_if(names, [&](const auto& name) { return name.empty() || ids_.contains(name); });
    if (servers_.size() + names.size() > sim::kServersMax)
        return _("\"server\" must name one of at most 99 servers");
    const Server default_server;
    const Server& server = ids_.contains(line.server) ? *Find(line.server) : default_server;
    if (line.role == TraceEventKind::kWins && line.term.value_or(server.term) == 0)
        return _("a leader needs a \"term\" of at least 1");
    if (line.send && line.send->to == line.server) return _("a server cannot send to itself");
    return {};
}

LocalizedText RunBuilder::Add(const TraceLine& line, TraceEvent location) {
    if (events_.size() + notes_and_faults_size_ >= kEventsMax && !truncated_at_)
        truncated_at_ = location;
    LocalizedText problem = truncated_at_ ? LocalizedText() : Validate(line);
    const bool skipped = truncated_at_ || !problem.empty();
    if (!skipped) location.server = IdOf(line.server);
    if (line.test_passed) run_.has_verdict = true;
    constexpr std::size_t kVerdictsMax = 10;
    if (line.test_passed == false && run_.failures.size() < kVerdictsMax) {
        // Reports add their own final period.
        const std::string text = line.text.substr(0, line.text.find_last_not_of('.') + 1);
        run_.failures.push_back(
            {TraceFailure::Source::kVerdict, location, line.violated_property,
             text.empty() ? LocalizedText(_("no reason is given")) : LocalizedText(text)});
    }
    if (skipped) return problem;
    if (location.at != kDistantPast)
        first_at_ = std::min(first_at_.value_or(location.at), location.at);
    if (location.server != kNobody) {
        // A server's lines build on each other, so they keep their order whatever their times.
        Server& server = servers_[Number(location.server) - 1];
        if (line.at && line.IsFromServer() && *line.at < server.last_event_at) {
            run_.has_one_clock = false;
            Warn(location, _("this server's time goes back, so the line is shown at the time of "
                             "its previous one"));
        }
        server.last_event_at = location.at = std::max(location.at, server.last_event_at);
    }
    for (const std::string& key : line.keys) {
        if (line.Uses(key)) {
            run_.keys.insert(key);
        } else {
            Warn(location,
                 FormatText(_("the key \"{key}\" is unknown or has no effect here, and is ignored"),
                            {{"key", key}}));
        }
    }
    if (line.members) AddMembers(*line.members, location);
    last_at_ = std::max(last_at_, location.at);
    if (line.fault) AddFault(line, location);
    if (line.received_message_id) AddMessageEnd({*line.received_message_id, location, false});
    if (line.lost_message_id) AddMessageEnd({*line.lost_message_id, location, true});
    if (location.server != kNobody) AddServerLine(line, location);
    if (!line.note.empty()) {
        run_.notes.push_back({location, line.note});
        notes_and_faults_size_ += 1 + line.note.size() / 100;
    }
    return {};
}

void RunBuilder::Ignore(const MsgId& reason, const TraceEvent& location, std::uint64_t count) {
    run_.ignored_line_count += count;
    for (IgnoredLineGroup& entry : ignored_lines_) {
        if (std::string_view(entry.reason.english()) != reason.english()) continue;
        entry.count += count;
        return;
    }
    ignored_lines_.push_back({reason, location, count});
}

void RunBuilder::Warn(const TraceEvent& location, LocalizedText sentence) {
    constexpr std::size_t kWarningsMax = 20;
    const auto is_same = [&](const auto& old) {
        return old.second.english() == sentence.english();
    };
    if (warnings_.size() < kWarningsMax && std::ranges::none_of(warnings_, is_same))
        warnings_.emplace_back(location, std::move(sentence));
}

std::vector<LocalizedText> RunBuilder::Warnings(const std::vector<std::string>& files) const {
    std::vector<LocalizedText> warnings;
    for (const auto& [reason, first_line, count] : ignored_lines_) {
        warnings.push_back(AtLine(files, first_line,
                                  FormatText(count == 1 ? _("{sentence} (this line was ignored)")
                                                        : _("{sentence} ({n} lines were ignored)"),
                                             {{"sentence", reason}, {"n", count}})));
    }
    for (const auto& [location, sentence] : warnings_)
        warnings.push_back(AtLine(files, location, sentence));
    return warnings;
}

RunBuilder::Event& RunBuilder::Emit(TraceEvent location, TraceEventKind event_kind) {
    location.event_kind = event_kind;
    location.term = servers_[Number(location.server) - 1].term;
    return events_.emplace_back(Event{std::move(location)});
}

void RunBuilder::AddFault(const TraceLine& line, const TraceEvent& location) {
    if (line.fault == TraceFault::kRestart) return;
    if (line.fault == TraceFault::kCrash) {
        Server& server = servers_[Number(location.server) - 1];
        server.crashed = true;
        if (std::exchange(server.role, TraceEventKind::kStops) != TraceEventKind::kStops)
            Emit(location, TraceEventKind::kStops).trace_event.stop_reason = StopReason::kCrash;
        return;
    }
    NetworkFault& fault = network_faults_.emplace_back(NetworkFault{location, *line.fault});
    notes_and_faults_size_ += 1 + servers_.size() / 10;
    if (!line.partition_groups) return;
    for (const auto& names : *line.partition_groups) {
        fault.partition_groups.emplace_back();
        for (const std::string& name : names) fault.partition_groups.back().push_back(IdOf(name));
        notes_and_faults_size_ += 1;
    }
}

void RunBuilder::AddMembers(const std::vector<std::string>& names, const TraceEvent& location) {
    std::set<NodeId> ids;
    for (const std::string& name : names) ids.insert(IdOf(name));
    if (std::ranges::equal(ids, members_)) return;
    // Earlier commits may have had other members.
    run_.may_miscount |= !members_.empty() || highest_commit_.index > 0;
    members_.assign(ids.begin(), ids.end());
    network_faults_.push_back({location, std::nullopt, {members_}});
    notes_and_faults_size_ += 1 + servers_.size() / 10;
}

void RunBuilder::AddServerLine(const TraceLine& line, const TraceEvent& location) {
    using enum TraceEventKind;
    Server& server = servers_[Number(location.server) - 1];
    const bool instance_replaced = !line.instance_id.empty() && !server.instance_id.empty() &&
                                   line.instance_id != server.instance_id &&
                                   line.fault != TraceFault::kCrash;
    if (!line.instance_id.empty()) server.instance_id = line.instance_id;
    const bool restarts = instance_replaced || line.fault == TraceFault::kRestart;
    if (restarts) server.crashed = false;
    if (server.crashed && line.IsFromServer() && line.fault != TraceFault::kCrash) {
        Ignore(_("this server has crashed; if it is running again, first print a line with "
                 "\"fault\": \"restart\""),
               location);
    }
    if (server.crashed || (!restarts && !line.IsFromServer())) return;
    AddState(line, location, restarts);
    if (line.restored_index) Emit(location, kRestores).trace_event.index = *line.restored_index;
    if (line.applied_index) {
        TraceEvent& apply_event = Emit(location, kApplies).trace_event;
        apply_event.index = *line.applied_index;
        if (line.command) apply_event.entries = Entries({Entry{0, line.command}});
    }
    if (line.send) AddSend(*line.send, location);
}

// Orders the events so that a server steps down before its log changes, and wins after.
void RunBuilder::AddState(const TraceLine& line, TraceEvent location, bool restarts) {
    using enum TraceEventKind;
    Server& server = servers_[Number(location.server) - 1];
    if (restarts && server.role != kStops && server.role != kNone) {
        Emit(location, kStops).trace_event.stop_reason = StopReason::kReplaced;
        server.role = kStops;
    }
    const TraceEventKind old_role = server.role;
    const bool is_first_state = old_role == kNone || old_role == kStops;
    const Term term = line.term.value_or(server.term);
    if (old_role == kStops) server.awaits_term = server.awaits_vote = true;
    location.reports_state = line.HasState();
    location.follows_restart = line.term && std::exchange(server.awaits_term, false);
    if (term < server.term && !location.follows_restart && !run_.first_term_decrease)
        run_.first_term_decrease = location;
    const bool term_changed = std::exchange(server.term, term) != term;
    TraceEventKind role = line.role.value_or(is_first_state || term_changed ? kFollows : old_role);
    // A trace that cannot tell candidates from followers keeps saying "follower".
    if (role == kFollows && old_role == kCampaigns && !term_changed && !server.reports_candidacy)
        role = old_role;
    server.reports_candidacy |= line.role == kCampaigns;
    server.role = role;
    const bool is_starting = old_role == kStops && role != kStops;
    const bool state_changed =
        (role != old_role || term_changed) && !(is_starting && role == kFollows);
    if (is_starting) Emit(location, kStarts);
    if (state_changed || is_starting) server.term_start_event_index.reset();
    if (state_changed && term_changed && role == kFollows)
        server.term_start_event_index = events_.size();
    // A leader that is next seen leading a later term has campaigned, and its log may have changed.
    if (state_changed && (role != kWins || (old_role == kWins && line.log)))
        Emit(location, role == kWins ? kCampaigns : role);
    if (line.log || line.snapshot_index) AddLog(line, location);
    const bool has_whole_log = line.log && line.first_index.value_or(1) <= 1;
    const Index snapshot =
        line.snapshot_index.value_or(has_whole_log ? 0 : server.reported_snapshot_index);
    if (std::exchange(server.reported_snapshot_index, snapshot) != snapshot)
        Emit(location, kSnapshots).trace_event.index = snapshot;
    if (state_changed && role == kWins) Emit(location, role);
    if (term_changed) server.voted_for = kNobody;
    if (is_first_state) server.commit_index = server.reported_commit_index = 0;
    AddVoteAndCommit(line, location);
}

void RunBuilder::AddVoteAndCommit(const TraceLine& line, TraceEvent location) {
    Server& server = servers_[Number(location.server) - 1];
    if (line.voted_for) {
        if (!members_.empty() && !line.voted_for->empty() && line.voted_for != "S0" &&
            Find(*line.voted_for) == nullptr) {
            Warn(
                location,
                FormatText(
                    _("the vote is for \"{name}\", which is not a member, and has no earlier line"),
                    {{"name", *line.voted_for}}));
        }
        const NodeId vote = line.voted_for == "S0" ? kZeroOrNobody : IdOf(*line.voted_for);
        location.follows_restart = std::exchange(server.awaits_vote, false);
        location.peer = vote;
        if (const NodeId old = std::exchange(server.voted_for, vote); old != vote)
            Emit(location, TraceEventKind::kVotes).had_vote = old != kNobody;
    }
    run_.has_commits |= line.commit_index.has_value();
    location.peer = kNobody;
    location.index = server.reported_commit_index =
        line.commit_index.value_or(server.reported_commit_index);
    if (location.index > highest_commit_.index) highest_commit_ = location;
    const Index last_index = server.snapshot_index + server.log.size();
    longest_log_ = std::max(longest_log_, last_index);
    // Such a commitIndex does not tell that the entries which the server has are the leader's.
    if (run_.has_logs && !logs_dropped_at_ && location.index > last_index) {
        Warn(location,
             _("\"commit\" lies beyond the end of the log; it counts once the log has reached it"));
    } else if (std::exchange(server.commit_index, location.index) != location.index) {
        Emit(location, TraceEventKind::kCommits);
    }
}

void RunBuilder::DropLogs(const TraceEvent& location, LocalizedText reason) {
    logs_dropped_at_ = location;
    logs_dropped_reason_ = std::move(reason);
}

void RunBuilder::AddLog(const TraceLine& line, const TraceEvent& location) {
    if (logs_dropped_at_) return;
    Server& server = servers_[Number(location.server) - 1];
    std::vector<Entry>& log = server.log;
    Index snapshot = line.snapshot_index.value_or(line.first_index ? server.snapshot_index : 0);
    Index from = line.first_index.value_or(snapshot + 1);
    std::span<const Entry> entries;
    if (line.log) entries = *line.log;
    if (from == 0) {  // A placeholder at index 0.
        entries = entries.subspan(entries.empty() ? 0 : 1);
        from = 1;
    }
    // Entries that are kept behind the snapshot are checked like any others, if they reach its end.
    if (line.log && from <= snapshot) {
        if (from + entries.size() <= snapshot) entries = {};
        snapshot = entries.empty() ? snapshot : from - 1;
        from = snapshot + 1;
    }
    if (!entries.empty() && entries.front().term == 0) {
        run_.may_miscount |= line.commit_index == Index{0} && !line.first_index;
        Warn(location, _("entries of term 0 are drawn as gaps, and not compared; if the first is a "
                         "placeholder at index 0, print \"from\": 0"));
    }
    if (!entries.empty() && line.term && entries.back().term > *line.term) {
        Warn(location, _("this log has an entry of a later term than \"term\"; if an entry begins "
                         "with its index, print [term, command] instead"));
    }
    const Index old_snapshot = std::exchange(server.snapshot_index, snapshot);
    const Index dropped_count = snapshot < old_snapshot ? log.size() : snapshot - old_snapshot;
    log.erase(log.begin(), log.begin() + static_cast<std::ptrdiff_t>(
                                             std::min<Index>(dropped_count, log.size())));
    if (!line.log) {
        if (snapshot != old_snapshot)
            Emit(location, TraceEventKind::kChangesLog).snapshot_index = snapshot;
        return;
    }
    run_.has_logs = true;
    if (from > snapshot + log.size() + 1) {
        return DropLogs(location,
                        FormatText(_("\"from\" must be between {first} and {last} here"),
                                   {{"first", snapshot + 1}, {"last", snapshot + log.size() + 1}}));
    }
    if (from + entries.size() > kTraceLogMax + 1 || log_entry_count_ > kLogEntriesMax)
        return DropLogs(location, LogsTooLong());
    const auto [stale, fresh] =
        std::mismatch(log.begin() + static_cast<std::ptrdiff_t>(from - snapshot - 1), log.end(),
                      entries.begin(), entries.end());
    if (stale == log.end() && fresh == entries.end() && snapshot == old_snapshot) return;
    log.erase(stale, log.end());
    Event& event = Emit(location, TraceEventKind::kChangesLog);
    event.snapshot_index = snapshot;
    event.trace_event.index = snapshot + log.size() + 1;
    event.trace_event.entries = Entries({fresh, entries.end()});
    log_entry_count_ += event.trace_event.entries.size();
    log.insert(log.end(), fresh, entries.end());
}

void RunBuilder::AddSend(const TraceSend& send, const TraceEvent& location) {
    using enum TraceEventKind;
    Server& server = servers_[Number(location.server) - 1];
    const Term term = send.term.value_or(server.term);
    const MessageType type = send.message.type;
    if (send.message.has_unknown_type) {
        Warn(location, FormatText(_("the type \"{type}\" is unknown, so its messages are skipped"),
                                  {{"type", send.type_name}}));
    }
    const bool is_campaigning =
        !send.message.has_unknown_type && type == MessageType::kRequestVote &&
        (term > server.term || (term == server.term && server.role == kFollows));
    if (!server.reports_candidacy && is_campaigning && term > server.inferred_candidacy_term) {
        // Only a candidate asks for votes, so that is how it entered the term.
        const bool already_in_term =
            std::exchange(server.term, term) == term && server.term_start_event_index;
        if (already_in_term)
            events_[*server.term_start_event_index].trace_event.event_kind = kCampaigns;
        if (!already_in_term) Emit(location, kCampaigns);
        server.inferred_candidacy_term = term;
        server.role = kCampaigns;
    } else if (!server.reports_candidacy && server.role == kCampaigns && term == server.term &&
               type == MessageType::kAppendEntriesReply && send.message.success != false) {
        server.role = kFollows;
        Emit(location, kFollows);
    }
    TraceMessage& message = messages_.emplace_back(send.message);
    message.send_event = location;
    message.send_event.term = term;
    message.send_event.peer = IdOf(send.to);
    message.send_event.entries = send.message.send_event.entries;
    sent_entry_count_ += message.send_event.entries.size();
    for (; messages_.size() > kMessagesMax || sent_entry_count_ > kSentEntriesMax;
         messages_.pop_front()) {
        sent_entry_count_ -= messages_.front().send_event.entries.size();
        run_.messages_dropped_until =
            std::max(run_.messages_dropped_until, messages_.front().send_event.at);
    }
}

void RunBuilder::AddMessageEnd(MessageEnd end) {
    message_ends_.push_back(std::move(end));
    if (message_ends_.size() <= 2 * kMessagesMax) return;
    run_.messages_dropped_until =
        std::max(run_.messages_dropped_until, message_ends_.front().trace_event.at);
    message_ends_.pop_front();
}

// ---- The whole run ----

// A server called S2 is the second, if there are that many; the others fill the remaining places.
// So S0 comes last, and the name of one server is never the simulator's name for another.
void RunBuilder::NumberServers() {
    std::vector<const Server*> by_number(servers_.size());
    std::vector<const Server*> others;
    for (const auto& [name, id] : ids_) by_number[Number(id) - 1] = Find(PrintServer(id));
    for (const Server& server : servers_) {
        if (std::ranges::count(by_number, &server) == 0) others.push_back(&server);
    }
    std::ranges::sort(others, std::greater(), [](const Server* unnumbered) {
        return std::pair(unnumbered->name.size(), unnumbered->name);
    });
    final_ids_.resize(servers_.size() + 1);
    for (const Server* server : by_number) {
        if (server == nullptr) {
            server = others.back();
            others.pop_back();
        }
        run_.server_names.push_back(server->name);
        final_ids_[Number(ids_[server->name])] =
            NodeId{static_cast<std::uint32_t>(run_.server_names.size())};
    }
}

void RunBuilder::FinalizeIdsAndTime(TraceEvent& trace_event) const {
    trace_event.server = final_ids_[Number(trace_event.server)];
    trace_event.peer = final_ids_[Number(trace_event.peer)];
    trace_event.at = first_at_ ? std::max(trace_event.at, *first_at_)
                               : static_cast<Micros>(trace_event.line_number) * 10 * kMillisecond;
}

void RunBuilder::ResolveVotesForZero() {
    const NodeId zero = ids_.contains("S0") ? ids_["S0"] : kNobody;
    for (Event& event : events_) {
        if (event.trace_event.peer != kZeroOrNobody) continue;
        event.trace_event.peer = zero;
        if (zero != kNobody) continue;
        Warn(event.trace_event, _("no server is named 0, so \"vote\": 0 is read as no vote"));
        if (!event.had_vote) event.trace_event.event_kind = TraceEventKind::kNone;
    }
    std::erase_if(events_,
                  [](const Event& event) { return event.trace_event.Is(TraceEventKind::kNone); });
}

// Rewrites each change of a log as a change of the whole log, on which safety is checked.
void RunBuilder::ResolveSnapshots() {
    using enum TraceEventKind;
    std::vector<WholeLog> logs(servers_.size() + 1);
    std::vector<Entry> committed;
    for (auto& [event, snapshot_index, had_vote] : events_) {
        WholeLog& log = logs[Number(event.server)];
        if (event.Is(kStarts, kStops, kFollows, kAsksPreVote, kCampaigns, kWins))
            log.led_term = event.Is(kWins) ? event.term : 0;
        if (event.Is(run_.has_commits ? kCommits : kApplies)) {
            ExtendCommitted(committed, log, event.index);
            log.Trust(event.index);
        }
        if (!event.Is(kChangesLog)) continue;
        if (snapshot_index > kTraceLogMax) return DropLogs(event, LogsTooLong());
        // A snapshot holds only committed entries, which a leader of its term or a later one has
        // (§5.4).
        for (const WholeLog& other : logs) {
            if (other.led_term >= std::max<Term>(event.term, 1))
                ExtendCommitted(committed, other, snapshot_index);
        }
        if (log.led_term > 0) log.Trust(snapshot_index);
        if (snapshot_index > committed.size()) {
            Warn(event, _("this snapshot covers entries that no line has shown to be committed; "
                          "they are drawn as gaps, and not compared"));
            committed.resize(snapshot_index);
        }
        const Index old_size = log.entries.size();
        Index first_changed =
            log.Compact(committed, snapshot_index, /*keeps_rest=*/event.index > 0);
        if (event.index > log.entries.size() + 1)
            return DropLogs(event, _("the entries before these are unknown"));
        if (event.index > 0) {
            // After a restart from an older snapshot, the line repeats entries that are known.
            const auto [stale, fresh] = std::mismatch(
                log.entries.begin() + static_cast<std::ptrdiff_t>(event.index - 1),
                log.entries.end(), event.entries.begin(), event.entries.end(), MayBeSame);
            log.entries.erase(stale, log.entries.end());
            first_changed = std::min<Index>(first_changed, log.entries.size() + 1);
            log.compacted_index = std::min<Index>(log.compacted_index, log.entries.size());
            log.entries.insert(log.entries.end(), fresh, event.entries.end());
        }
        event.index =
            first_changed > old_size && log.entries.size() == old_size ? 0 : first_changed;
        log_entry_count_ -= event.entries.size();
        event.entries =
            Entries({log.entries.begin() + static_cast<std::ptrdiff_t>(first_changed - 1),
                     log.entries.end()});
        log_entry_count_ += event.entries.size();
        if (log_entry_count_ > 2 * kLogEntriesMax) return DropLogs(event, LogsTooLong());
    }
}

void RunBuilder::ResolveTopologies() {
    // Plus its slot: the side of an isolated server.
    constexpr std::uint32_t kIsolatedSideBase = 1000;
    for (NetworkFault& fault : network_faults_) FinalizeIdsAndTime(fault.trace_event);
    std::ranges::stable_sort(network_faults_, {}, [](const auto& network_fault) {
        return OrderOf(network_fault.trace_event);
    });
    std::vector<std::uint32_t> groups(servers_.size());
    std::vector<std::uint32_t> sides = groups;
    std::set<NodeId> absent;
    std::set<NodeId> joined;  // The stated members, or else the servers that have had a line.
    bool has_members = false;
    auto next_event = events_.begin();
    for (const auto& [trace_event, fault, members] : network_faults_) {
        for (; !has_members && next_event != events_.end() &&
               next_event->trace_event.at <= trace_event.at;
             ++next_event)
            joined.insert(next_event->trace_event.server);
        if (!fault) {
            has_members = true;
            joined.clear();
            for (const NodeId id : members[0]) joined.insert(final_ids_[Number(id)]);
            run_.memberships.push_back({trace_event, joined});
            continue;
        }
        absent.erase(trace_event.server);
        if (fault >= TraceFault::kPartition) absent.clear();
        const std::uint32_t slot = Number(trace_event.server) - 1;
        if (fault == TraceFault::kDisconnect) sides[slot] = kIsolatedSideBase + slot;
        if (fault == TraceFault::kConnect) sides[slot] = groups[slot];
        if (fault == TraceFault::kHeal) std::ranges::fill(groups, 0);
        if (fault == TraceFault::kPartition) {
            std::iota(groups.begin(), groups.end(), kIsolatedSideBase);
            for (std::uint32_t group = 0; group < members.size(); ++group) {
                for (const NodeId id : members[group]) {
                    if (id != kNobody) groups[Number(final_ids_[Number(id)]) - 1] = group;
                }
            }
            const auto largest = std::ranges::max_element(
                members, {}, [](const auto& group) { return group.size(); });
            for (std::uint32_t i = 0; i < groups.size(); ++i) {
                if (groups[i] < kIsolatedSideBase || joined.contains(NodeId{i + 1})) continue;
                absent.insert(NodeId{i + 1});
                groups[i] = static_cast<std::uint32_t>(largest - members.begin());
            }
        }
        if (fault >= TraceFault::kPartition) sides = groups;
        run_.topologies.push_back({trace_event, sides, absent});
    }
}

void RunBuilder::ResolveMessages() {
    std::vector<TraceMessage>& messages = run_.messages;
    const auto order = [](const TraceMessage& sent_message) {
        return OrderOf(sent_message.send_event);
    };
    for (TraceMessage& message : messages_) {
        FinalizeIdsAndTime(message.send_event);
        if (message.send_event.at > run_.messages_dropped_until)
            messages.push_back(std::move(message));
    }
    std::ranges::stable_sort(messages, {}, order);
    // If an id is used again, it means the last message that was sent with it.
    std::map<std::pair<std::uint64_t, Micros>, std::size_t> by_id;
    for (std::size_t i = 0; i < messages.size(); ++i)
        by_id[{messages[i].id, messages[i].send_event.at}] = i;
    for (auto& [id, trace_event, lost] : message_ends_) {
        FinalizeIdsAndTime(trace_event);
        auto found = by_id.upper_bound({id, trace_event.at});
        if (found != by_id.begin() && std::prev(found)->first.first == id) --found;
        if (found == by_id.end() || found->first.first != id) {
            if (run_.messages_dropped_until == kDistantPast)
                Warn(trace_event, _("no line sends a message with this id"));
            continue;
        }
        std::size_t position = found->second;
        if (messages[position].delivered_or_lost_at) {
            sent_entry_count_ += messages[position].send_event.entries.size();
            if (sent_entry_count_ > 2 * kSentEntriesMax) continue;
            messages.push_back(TraceMessage(messages[position]));
            position = messages.size() - 1;
        }
        messages[position].delivered_or_lost_at =
            std::max(trace_event.at, messages[position].send_event.at);
        messages[position].lost = lost;
    }
    // Only now, so that the lines that receive them are not taken for mistakes.
    std::erase_if(messages, [](const TraceMessage& message) { return message.has_unknown_type; });
    std::ranges::stable_sort(messages, {}, order);
}

void RunBuilder::AddCaveats() {
    if (logs_dropped_at_ && std::exchange(run_.has_logs, false)) {
        run_.is_complete = false;
        run_.caveats.push_back(AtLine(run_.file_names, *logs_dropped_at_,
                                      FormatText(_("{sentence}; the logs of this run are ignored"),
                                                 {{"sentence", logs_dropped_reason_}})));
    }
    if (run_.has_logs && highest_commit_.index > longest_log_ && !run_.has_verdict) {
        run_.is_complete = false;
        run_.caveats.push_back(AtLine(
            run_.file_names, highest_commit_,
            _("no log ever reaches this \"commit\", so the missing entries cannot be checked")));
    }
    if (truncated_at_) {
        run_.is_complete = false;
        run_.caveats.push_back(AtLine(
            run_.file_names, *truncated_at_,
            FormatText(
                _("the run has more than {most} events; it is analyzed only up to this line"),
                {{"most", kEventsMax}})));
    }
    if (run_.first_term_decrease && !run_.has_verdict) {
        run_.caveats.push_back(AtLine(
            run_.file_names, *run_.first_term_decrease,
            _("a term decreases without a restart; if this line is from another test or a crashed "
              "server, print \"instance\" to tell them apart")));
    }
    if (run_.has_verdict) warnings_.clear();  // They are about checks, and there are none.
    std::ranges::copy(Warnings(run_.file_names), std::back_inserter(run_.caveats));
}

void RunBuilder::Check() {
    std::vector<TraceFailure> failures = FindViolations(run_);
    for (const auto& [rule, event, text, is_proven] : CheckRules(run_)) {
        const TraceRuleRow& row = kTraceRules.at(static_cast<std::size_t>(rule));
        const LocalizedText clause =
            FormatText(is_proven ? _("The rule {rule} is broken: {text}")
                                 : _("the rule {rule} may be broken: {text}"),
                       {{"rule", row.name}, {"text", text}});
        if (is_proven) {
            failures.push_back(
                {TraceFailure::Source::kRule, event, std::nullopt, clause, row.lesson});
        } else {
            run_.doubted_rules.emplace_back(row.name);
            run_.caveats.insert(run_.caveats.begin(),
                                AtLine(run_.file_names, event, run_.WithNames(clause)));
        }
    }
    std::ranges::stable_sort(failures, {},
                             [](const auto& failure) { return OrderOf(failure.trace_event); });
    run_.failures.insert(run_.failures.begin(), failures.begin(), failures.end());
}

TraceRun RunBuilder::Finish(const std::vector<std::string>& files) {
    run_.file_names = files;
    run_.has_timestamps = first_at_.has_value();
    // A clock that began with the run keeps its times, so that they can be found in the file.
    if (first_at_ > kSecond) run_.starts_at = *first_at_;
    run_.has_one_clock &= run_.has_timestamps || files.size() == 1;
    ResolveVotesForZero();
    NumberServers();
    run_.may_miscount |= !members_.empty() && members_.size() < servers_.size();
    if (!run_.may_miscount)
        run_.members = members_;  // All servers, so their numbers do not matter.
    for (Event& event : events_) FinalizeIdsAndTime(event.trace_event);
    for (TraceNote& note : run_.notes) FinalizeIdsAndTime(note.trace_event);
    for (TraceFailure& failure : run_.failures) FinalizeIdsAndTime(failure.trace_event);
    if (run_.first_term_decrease) FinalizeIdsAndTime(*run_.first_term_decrease);
    std::ranges::stable_sort(events_, {},
                             [](const Event& item) { return OrderOf(item.trace_event); });
    std::ranges::stable_sort(run_.notes, {},
                             [](const auto& item) { return OrderOf(item.trace_event); });
    if (run_.has_logs && !logs_dropped_at_) ResolveSnapshots();
    ResolveTopologies();
    ResolveMessages();
    AddCaveats();
    // A failed test kills all servers before it reports, which would hide their final state.
    constexpr Micros kTeardownMax = 150 * kMillisecond;
    const bool was_torn_down = !run_.failures.empty() && !run_.has_verdict &&
                               std::ranges::all_of(servers_, &Server::crashed);
    while (was_torn_down && events_.size() > 1 &&
           events_.back().trace_event.stop_reason == StopReason::kCrash &&
           last_at_ - events_.back().trace_event.at < kTeardownMax)
        events_.pop_back();
    for (auto& [event, snapshot_index, had_vote] : events_) {
        if (!event.Is(TraceEventKind::kChangesLog) || (run_.has_logs && event.index > 0))
            run_.events.push_back(std::move(event));
    }
    run_.ends_at = std::max(last_at_, run_.events.back().at);
    if (!run_.messages.empty())
        run_.ends_at = std::max(run_.ends_at, run_.messages.back().send_event.at);
    if (!run_.has_verdict) Check();
    return std::move(run_);
}

}  // namespace raft::json_trace
