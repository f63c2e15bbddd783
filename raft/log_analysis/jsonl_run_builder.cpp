// Derives events from the difference between a server's lines, and then merges all servers.
#include "raft/log_analysis/jsonl_run_builder.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <memory>
#include <numeric>
#include <set>
#include <utility>

#include "raft/log_analysis/log_format.h"
#include "raft/sim/cluster/options.h"

namespace raft::log_analysis {

constexpr Product kJsonlProducts[] = {{"Raft", 150 * kMillisecond}};
constexpr LogFormat kJsonlFormat{.products = kJsonlProducts, .has_leader_stickiness = false};

namespace {

constexpr std::size_t kLogEntriesMax = 500'000;
constexpr std::size_t kSentEntriesMax = 200'000;

// A server's whole log, including what its snapshot covers.
struct WholeLog {
    std::vector<Entry> entries{};
    Index compacted_index = 0;  // Up to here, `entries` are the committed ones.

    // Replaces the entries up to `snapshot_index` with the committed ones. If the last of them
    // differs, the rest is discarded (Figure 13), unless `keeps_rest`. Returns the first changed
    // index.
    Index Compact(const std::vector<Entry>& committed, Index snapshot_index, bool keeps_rest) {
        Index first_changed = entries.size() + 1;
        if (snapshot_index <= compacted_index) return first_changed;
        if (entries.size() < snapshot_index ||
            (!keeps_rest && entries[snapshot_index - 1] != committed[snapshot_index - 1]))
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

LocalizedText AtLine(const std::vector<std::string>& files, const LogEvent& location,
                     LocalizedText sentence) {
    return FormatText(_("{file}: line {line}: {sentence}"), {{"file", files[location.file_index]},
                                                             {"line", location.line_number},
                                                             {"sentence", std::move(sentence)}});
}

}  // namespace

// ---- One line ----

const JsonlRunBuilder::Server* JsonlRunBuilder::Find(const std::string& name) const {
    const auto found = ids_.find(name);
    return found == ids_.end() ? nullptr : &servers_[Number(found->second) - 1];
}

NodeId JsonlRunBuilder::IdOf(const std::string& name) {
    if (name.empty()) return kNobody;
    const auto [known, added] =
        ids_.try_emplace(name, NodeId{static_cast<std::uint32_t>(servers_.size() + 1)});
    if (added) servers_.push_back({.name = name});
    return known->second;
}

LocalizedText JsonlRunBuilder::Validate(const JsonlLine& line) const {
    std::set<std::string> names{line.server, line.voted_for.value_or(""),
                                line.send ? line.send->to : ""};
    if (line.partition_groups) {
        for (const auto& group : *line.partition_groups) names.insert(group.begin(), group.end());
    }
    std::erase_if(names, [&](const auto& name) { return name.empty() || ids_.contains(name); });
    if (servers_.size() + names.size() > sim::kServersMax)
        return _("\"server\" must name one of at most 99 servers");
    const Server default_server;
    const Server& server = ids_.contains(line.server) ? *Find(line.server) : default_server;
    if (line.role == LogEventKind::kWins && line.term.value_or(server.term) == 0)
        return _("a leader needs a \"term\" of at least 1");
    if (line.send && line.send->to == line.server) return _("a server cannot send to itself");
    return {};
}

LocalizedText JsonlRunBuilder::Add(const JsonlLine& line, LogEvent location) {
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
            {JsonlFailure::Source::kVerdict, location, line.violated_property,
             text.empty() ? LocalizedText(_("no reason is given")) : LocalizedText(text)});
    }
    if (skipped) return problem;
    if (location.at != kDistantPast)
        first_at_ = std::min(first_at_.value_or(location.at), location.at);
    if (location.server != kNobody) {
        // A server's lines build on each other, so they keep their order whatever their times.
        Server& server = servers_[Number(location.server) - 1];
        server.last_event_at = location.at = std::max(location.at, server.last_event_at);
        if (std::ranges::count(server.file_indexes, location.file_index) == 0)
            server.file_indexes.push_back(location.file_index);
    }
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

void JsonlRunBuilder::Ignore(const MsgId& reason, const LogEvent& location, std::uint64_t count) {
    run_.ignored_line_count += count;
    for (IgnoredLineGroup& entry : ignored_lines_) {
        if (std::string_view(entry.reason.english()) != reason.english()) continue;
        entry.count += count;
        return;
    }
    ignored_lines_.push_back({reason, location, count});
}

std::vector<LocalizedText> JsonlRunBuilder::IgnoredLines(
    const std::vector<std::string>& files) const {
    std::vector<LocalizedText> warnings;
    for (const auto& [reason, first_line, count] : ignored_lines_) {
        warnings.push_back(AtLine(files, first_line,
                                  FormatText(count == 1 ? _("{sentence} (this line was ignored)")
                                                        : _("{sentence} ({n} lines were ignored)"),
                                             {{"sentence", reason}, {"n", count}})));
    }
    return warnings;
}

JsonlRunBuilder::Event& JsonlRunBuilder::Emit(LogEvent location, LogEventKind event_kind) {
    location.event_kind = event_kind;
    location.term = servers_[Number(location.server) - 1].term;
    return events_.emplace_back(Event{std::move(location)});
}

void JsonlRunBuilder::AddFault(const JsonlLine& line, const LogEvent& location) {
    if (line.fault == JsonlFault::kRestart) return;
    if (line.fault == JsonlFault::kCrash) {
        Server& server = servers_[Number(location.server) - 1];
        server.crashed = true;
        if (std::exchange(server.role, LogEventKind::kStops) != LogEventKind::kStops)
            Emit(location, LogEventKind::kStops).log_event.detail = EventDetail::kKilled;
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

void JsonlRunBuilder::AddServerLine(const JsonlLine& line, const LogEvent& location) {
    using enum LogEventKind;
    Server& server = servers_[Number(location.server) - 1];
    const bool instance_replaced = !line.instance_id.empty() && !server.instance_id.empty() &&
                                   line.instance_id != server.instance_id &&
                                   line.fault != JsonlFault::kCrash;
    if (!line.instance_id.empty()) server.instance_id = line.instance_id;
    const bool restarts = instance_replaced || line.fault == JsonlFault::kRestart;
    if (restarts) server.crashed = false;
    if (server.crashed && line.IsFromServer() && line.fault != JsonlFault::kCrash) {
        Ignore(_("this server has crashed; if it is running again, first print a line with "
                 "\"fault\": \"restart\""),
               location);
    }
    if (server.crashed || (!restarts && !line.IsFromServer())) return;
    AddState(line, location, restarts);
    if (line.restored_index) Emit(location, kRestores).log_event.index = *line.restored_index;
    if (line.applied_index) {
        run_.has_applies = true;
        LogEvent& apply_event = Emit(location, kApplies).log_event;
        apply_event.index = *line.applied_index;
        if (line.command) apply_event.entries = Entries({Entry{0, line.command}});
    }
    if (line.send) AddSend(*line.send, location);
}

// Orders the events so that a server steps down before its log changes, and wins after.
void JsonlRunBuilder::AddState(const JsonlLine& line, const LogEvent& location, bool restarts) {
    using enum LogEventKind;
    Server& server = servers_[Number(location.server) - 1];
    if (restarts && server.role != kStops && server.role != kBootstraps) {
        Emit(location, kStops).log_event.detail = EventDetail::kReplaced;
        server.role = kStops;
    }
    const LogEventKind old_role = server.role;
    const bool is_first_state = old_role == kBootstraps || old_role == kStops;
    const Term term = line.term.value_or(server.term);
    if (term < server.term && !is_first_state && !run_.first_term_decrease)
        run_.first_term_decrease = location;
    const bool term_changed = std::exchange(server.term, term) != term;
    LogEventKind role = line.role.value_or(is_first_state || term_changed ? kFollows : old_role);
    // A trace that cannot tell candidates from followers keeps saying "follower".
    if (role == kFollows && old_role == kCampaigns && !term_changed && !server.reports_candidacy)
        role = old_role;
    server.reports_candidacy |= line.role == kCampaigns;
    server.role = role;
    const bool is_starting = old_role == kStops && role != kStops;
    const bool state_changed =
        (role != old_role || term_changed) && !(is_starting && role == kFollows);
    if (old_role == kBootstraps && term <= 1) Emit(location, kBootstraps);
    if (is_starting) Emit(location, kStarts);
    if (state_changed || is_starting) server.term_start_event_index.reset();
    if (state_changed && term_changed && role == kFollows)
        server.term_start_event_index = events_.size();
    if (state_changed && role != kWins) Emit(location, role);
    if (line.log || line.snapshot_index) AddLog(line, location);
    if (state_changed && role == kWins) Emit(location, role);
    if (term_changed) server.voted_for = kNobody;
    const NodeId vote = line.voted_for ? IdOf(*line.voted_for) : server.voted_for;
    if (std::exchange(server.voted_for, vote) != vote) Emit(location, kVotes).log_event.peer = vote;
    if (is_first_state) server.commit_index = 0;
    run_.has_commits |= line.commit_index.has_value();
    if (line.log && !logs_dropped_at_ && !commit_beyond_log_at_ &&
        line.commit_index > server.snapshot_index + server.log.size())
        commit_beyond_log_at_ = location;
    if (line.commit_index &&
        std::exchange(server.commit_index, *line.commit_index) != *line.commit_index)
        Emit(location, kCommits).log_event.index = server.commit_index;
}

void JsonlRunBuilder::DropLogs(const LogEvent& location, LocalizedText reason) {
    logs_dropped_at_ = location;
    logs_dropped_reason_ = std::move(reason);
}

void JsonlRunBuilder::AddLog(const JsonlLine& line, const LogEvent& location) {
    if (logs_dropped_at_) return;
    Server& server = servers_[Number(location.server) - 1];
    std::vector<Entry>& log = server.log;
    const Index snapshot =
        line.snapshot_index.value_or(line.first_index ? server.snapshot_index : 0);
    const Index old_snapshot = std::exchange(server.snapshot_index, snapshot);
    const Index dropped_count = snapshot < old_snapshot ? log.size() : snapshot - old_snapshot;
    log.erase(log.begin(), log.begin() + static_cast<std::ptrdiff_t>(
                                             std::min<Index>(dropped_count, log.size())));
    if (!line.log) {
        if (snapshot != old_snapshot)
            Emit(location, LogEventKind::kChangesLog).snapshot_index = snapshot;
        return;
    }
    run_.has_logs = true;
    const Index from = line.first_index.value_or(snapshot + 1);
    if (from <= snapshot || from > snapshot + log.size() + 1) {
        return DropLogs(location,
                        FormatText(_("\"from\" must be between {first} and {last} here"),
                                   {{"first", snapshot + 1}, {"last", snapshot + log.size() + 1}}));
    }
    if (from + line.log->size() > kJsonlLogMax + 1 || log_entry_count_ > kLogEntriesMax)
        return DropLogs(location, _("the logs are too long; use a shorter run"));
    const auto [stale, fresh] =
        std::mismatch(log.begin() + static_cast<std::ptrdiff_t>(from - snapshot - 1), log.end(),
                      line.log->begin(), line.log->end());
    if (stale == log.end() && fresh == line.log->end() && snapshot == old_snapshot) return;
    log.erase(stale, log.end());
    Event& event = Emit(location, LogEventKind::kChangesLog);
    event.snapshot_index = snapshot;
    event.log_event.index = snapshot + log.size() + 1;
    event.log_event.entries = Entries({fresh, line.log->end()});
    log_entry_count_ += event.log_event.entries.size();
    log.insert(log.end(), fresh, line.log->end());
}

void JsonlRunBuilder::AddSend(const JsonlSend& send, const LogEvent& location) {
    using enum LogEventKind;
    Server& server = servers_[Number(location.server) - 1];
    const Term term = send.term.value_or(server.term);
    const MessageType type = send.message.type;
    const bool is_campaigning =
        type == MessageType::kRequestVote &&
        (term > server.term || (term == server.term && server.role == kFollows));
    if (!server.reports_candidacy && is_campaigning && term > server.inferred_candidacy_term) {
        // Only a candidate asks for votes, so that is how it entered the term.
        const bool already_in_term =
            std::exchange(server.term, term) == term && server.term_start_event_index;
        if (already_in_term)
            events_[*server.term_start_event_index].log_event.event_kind = kCampaigns;
        if (!already_in_term) Emit(location, kCampaigns);
        server.inferred_candidacy_term = term;
        server.role = kCampaigns;
    } else if (!server.reports_candidacy && server.role == kCampaigns && term == server.term &&
               type == MessageType::kAppendEntriesReply && send.message.success) {
        server.role = kFollows;
        Emit(location, kFollows);
    }
    JsonlMessage& message = messages_.emplace_back(send.message);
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

void JsonlRunBuilder::AddMessageEnd(MessageEnd end) {
    message_ends_.push_back(std::move(end));
    if (message_ends_.size() <= 2 * kMessagesMax) return;
    run_.messages_dropped_until =
        std::max(run_.messages_dropped_until, message_ends_.front().log_event.at);
    message_ends_.pop_front();
}

// ---- The whole run ----

// A server called S2 is the second, if there are that many; the others fill the remaining places.
// So S0 comes last, and the name of one server is never the simulator's name for another.
void JsonlRunBuilder::NumberServers(ClusterTrace& trace) {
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
        trace.servers.push_back({.name = server->name, .file_indexes = server->file_indexes});
        final_ids_[Number(ids_[server->name])] =
            NodeId{static_cast<std::uint32_t>(trace.servers.size())};
    }
}

void JsonlRunBuilder::FinalizeIdsAndTime(LogEvent& log_event) const {
    log_event.server = final_ids_[Number(log_event.server)];
    log_event.peer = final_ids_[Number(log_event.peer)];
    log_event.at = first_at_ ? std::max(log_event.at, *first_at_)
                             : static_cast<Micros>(log_event.line_number) * 10 * kMillisecond;
}

// Rewrites each change of a log as a change of the whole log, since a replay has no snapshots.
void JsonlRunBuilder::ResolveSnapshots() {
    using enum LogEventKind;
    std::vector<WholeLog> logs(servers_.size() + 1);
    std::vector<Entry> committed;
    std::pair<Term, NodeId> last_leader;
    for (auto& [event, snapshot_index] : events_) {
        WholeLog& log = logs[Number(event.server)];
        if (event.Is(kWins)) last_leader = std::max(last_leader, {event.term, event.server});
        if (event.Is(kCommits, kApplies)) ExtendCommitted(committed, log, event.index);
        if (!event.Is(kChangesLog)) continue;
        // A snapshot holds only committed entries, which the latest leader has (§5.4).
        ExtendCommitted(committed, logs[Number(last_leader.second)], snapshot_index);
        if (snapshot_index > committed.size()) {
            return DropLogs(event, FormatText(_("the snapshot ends at index {index}, which no line "
                                                "has shown to be in a log and committed"),
                                              {{"index", snapshot_index}}));
        }
        const Index old_size = log.entries.size();
        Index first_changed =
            log.Compact(committed, snapshot_index, /*keeps_rest=*/event.index > 0);
        if (event.index > log.entries.size() + 1)
            return DropLogs(event, _("the entries before these are unknown"));
        if (event.index > 0) {
            // After a restart from an older snapshot, the line repeats entries that are known.
            const auto [stale, fresh] =
                std::mismatch(log.entries.begin() + static_cast<std::ptrdiff_t>(event.index - 1),
                              log.entries.end(), event.entries.begin(), event.entries.end());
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
        if (log_entry_count_ > 2 * kLogEntriesMax)
            return DropLogs(event, _("the logs are too long; use a shorter run"));
    }
}

void JsonlRunBuilder::ResolveTopologies() {
    // Plus its slot: the side of an isolated server.
    constexpr std::uint32_t kIsolatedSideBase = 1000;
    for (NetworkFault& fault : network_faults_) FinalizeIdsAndTime(fault.log_event);
    std::ranges::stable_sort(network_faults_, {}, [](const auto& network_fault) {
        return OrderOf(network_fault.log_event);
    });
    std::vector<std::uint32_t> groups(servers_.size());
    std::vector<std::uint32_t> sides = groups;
    for (const auto& [log_event, fault, members] : network_faults_) {
        const std::uint32_t slot = Number(log_event.server) - 1;
        if (fault == JsonlFault::kDisconnect) sides[slot] = kIsolatedSideBase + slot;
        if (fault == JsonlFault::kConnect) sides[slot] = groups[slot];
        if (fault == JsonlFault::kHeal) std::ranges::fill(groups, 0);
        if (fault == JsonlFault::kPartition) {
            std::iota(groups.begin(), groups.end(), kIsolatedSideBase);
            for (std::uint32_t group = 0; group < members.size(); ++group) {
                for (const NodeId id : members[group]) {
                    if (id != kNobody) groups[Number(final_ids_[Number(id)]) - 1] = group;
                }
            }
        }
        if (fault >= JsonlFault::kPartition) sides = groups;
        run_.topologies.push_back({log_event, sides});
    }
}

void JsonlRunBuilder::ResolveMessages() {
    std::vector<JsonlMessage>& messages = run_.messages;
    const auto order = [](const JsonlMessage& sent_message) {
        return OrderOf(sent_message.send_event);
    };
    for (JsonlMessage& message : messages_) {
        FinalizeIdsAndTime(message.send_event);
        if (message.send_event.at > run_.messages_dropped_until)
            messages.push_back(std::move(message));
    }
    std::ranges::stable_sort(messages, {}, order);
    // If an id is used again, it means the last message that was sent with it.
    std::map<std::pair<std::uint64_t, Micros>, std::size_t> by_id;
    for (std::size_t i = 0; i < messages.size(); ++i)
        by_id[{messages[i].id, messages[i].send_event.at}] = i;
    for (auto& [id, log_event, lost] : message_ends_) {
        FinalizeIdsAndTime(log_event);
        auto found = by_id.upper_bound({id, log_event.at});
        if (found != by_id.begin() && std::prev(found)->first.first == id) --found;
        if (found == by_id.end() || found->first.first != id) continue;
        std::size_t position = found->second;
        if (messages[position].delivered_or_lost_at) {
            sent_entry_count_ += messages[position].send_event.entries.size();
            if (sent_entry_count_ > 2 * kSentEntriesMax) continue;
            messages.push_back(JsonlMessage(messages[position]));
            position = messages.size() - 1;
        }
        messages[position].delivered_or_lost_at =
            std::max(log_event.at, messages[position].send_event.at);
        messages[position].lost = lost;
    }
    std::ranges::stable_sort(messages, {}, order);
}

void JsonlRunBuilder::AddCaveats(const ClusterTrace& trace) {
    run_.caveats = IgnoredLines(trace.file_names);
    if (logs_dropped_at_ && std::exchange(run_.has_logs, false)) {
        run_.is_complete = false;
        run_.caveats.push_back(AtLine(trace.file_names, *logs_dropped_at_,
                                      FormatText(_("{sentence}; the logs of this run are ignored"),
                                                 {{"sentence", logs_dropped_reason_}})));
    }
    if (commit_beyond_log_at_ && !run_.has_verdict) {
        run_.is_complete = false;
        run_.caveats.push_back(AtLine(
            trace.file_names, *commit_beyond_log_at_,
            _("\"commit\" lies beyond the end of the log, which Raft does not allow; the missing "
              "entries cannot be checked")));
    }
    if (truncated_at_) {
        run_.is_complete = false;
        run_.caveats.push_back(
            AtLine(trace.file_names, *truncated_at_,
                   _("the run is too long; it is analyzed only up to this line")));
    }
    if (run_.first_term_decrease && !run_.has_verdict) {
        run_.caveats.push_back(AtLine(
            trace.file_names, *run_.first_term_decrease,
            _("a term decreases without a restart; if this line is from another test or a crashed "
              "server, print \"instance\" to tell them apart")));
    }
}

ClusterTrace JsonlRunBuilder::Finish(const std::vector<std::string>& files) {
    ClusterTrace trace{.format = &kJsonlFormat,
                       .product_name = std::string(kJsonlProducts[0].name),
                       .file_names = files,
                       .has_timestamps = first_at_.has_value(),
                       .election_timeout = kJsonlProducts[0].default_election_timeout};
    constexpr Micros kOneDayInMicros = 86'400 * kSecond;
    if (first_at_ > kOneDayInMicros) trace.utc_offset = -*first_at_;
    NumberServers(trace);
    for (Event& event : events_) FinalizeIdsAndTime(event.log_event);
    for (JsonlNote& note : run_.notes) FinalizeIdsAndTime(note.log_event);
    for (JsonlFailure& failure : run_.failures) FinalizeIdsAndTime(failure.log_event);
    if (run_.first_term_decrease) FinalizeIdsAndTime(*run_.first_term_decrease);
    std::ranges::stable_sort(events_, {},
                             [](const Event& item) { return OrderOf(item.log_event); });
    std::ranges::stable_sort(run_.notes, {},
                             [](const auto& item) { return OrderOf(item.log_event); });
    if (run_.has_logs && !logs_dropped_at_) ResolveSnapshots();
    ResolveTopologies();
    ResolveMessages();
    AddCaveats(trace);
    // A failed test kills all servers before it reports, which would hide their final state.
    const bool was_torn_down = !run_.failures.empty() && !run_.has_verdict &&
                               std::ranges::all_of(servers_, &Server::crashed);
    while (was_torn_down && events_.size() > 1 &&
           events_.back().log_event.detail == EventDetail::kKilled &&
           last_at_ - events_.back().log_event.at < trace.election_timeout)
        events_.pop_back();
    for (auto& [event, snapshot_index] : events_) {
        if (!event.Is(LogEventKind::kChangesLog) || (run_.has_logs && event.index > 0))
            trace.log_events.push_back(std::move(event));
    }
    trace.ends_at = std::max(last_at_, trace.log_events.back().at);
    if (!run_.messages.empty())
        trace.ends_at = std::max(trace.ends_at, run_.messages.back().send_event.at);
    for (TraceServer& server : trace.servers) {
        if (first_at_ && !server.file_indexes.empty())
            server.logged_periods = {{*first_at_, trace.ends_at}};
    }
    const auto run = std::make_shared<JsonlRun>(std::move(run_));
    trace.jsonl_run = run;
    if (!run->has_verdict) {
        const std::vector<JsonlFailure> violations = CheckJsonlRun(trace);
        run->failures.insert(run->failures.begin(), violations.begin(), violations.end());
    }
    return trace;
}

}  // namespace raft::log_analysis
