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
constexpr LogFormat kJsonlFormat{.products = kJsonlProducts, .sticky_leader = false};

namespace {

constexpr std::size_t kLogEntriesMax = 500'000;
constexpr std::size_t kSentEntriesMax = 200'000;

// A server's whole log, including what its snapshot covers.
struct WholeLog {
    std::vector<Entry> entries{};
    Index compacted = 0;  // Up to here, `entries` are the committed ones.

    // Replaces the entries up to `snapshot` with the committed ones. If the last of them differs,
    // the rest is discarded (Figure 13), unless `keeps_rest`. Returns the first changed index.
    Index Compact(const std::vector<Entry>& committed, Index snapshot, bool keeps_rest) {
        Index first = entries.size() + 1;
        if (snapshot <= compacted) return first;
        if (entries.size() < snapshot ||
            (!keeps_rest && entries[snapshot - 1] != committed[snapshot - 1]))
            entries.resize(snapshot);
        for (Index index = compacted + 1; index <= snapshot; ++index) {
            if (entries[index - 1] == committed[index - 1]) continue;
            entries[index - 1] = committed[index - 1];
            first = std::min(first, index);
        }
        compacted = snapshot;
        return first;
    }
};

// Extends `committed` up to index `last`, as far as `log` reaches.
void ExtendCommitted(std::vector<Entry>& committed, const WholeLog& log, Index last) {
    while (committed.size() < std::min<Index>(last, log.entries.size()))
        committed.push_back(log.entries[committed.size()]);
}

LocalizedText AtLine(const std::vector<std::string>& files, const LogEvent& where,
                     LocalizedText sentence) {
    return FormatText(
        _("{file}: line {line}: {sentence}"),
        {{"file", files[where.file]}, {"line", where.line}, {"sentence", std::move(sentence)}});
}

}  // namespace

// ---- One line ----

const JsonlRunBuilder::Server* JsonlRunBuilder::Find(const std::string& name) const {
    const auto known = ids_.find(name);
    return known == ids_.end() ? nullptr : &servers_[Number(known->second) - 1];
}

NodeId JsonlRunBuilder::IdOf(const std::string& name) {
    if (name.empty()) return kNobody;
    const auto [known, added] =
        ids_.try_emplace(name, NodeId{static_cast<std::uint32_t>(servers_.size() + 1)});
    if (added) servers_.push_back({.name = name});
    return known->second;
}

LocalizedText JsonlRunBuilder::Validate(const JsonlLine& line) const {
    std::set<std::string> names{line.server, line.vote.value_or(""),
                                line.send ? line.send->to : ""};
    if (line.groups) {
        for (const auto& group : *line.groups) names.insert(group.begin(), group.end());
    }
    std::erase_if(names, [&](const auto& name) { return name.empty() || ids_.contains(name); });
    if (servers_.size() + names.size() > sim::kServersMax)
        return _("\"server\" must name one of at most 99 servers");
    const Server unseen;
    const Server& server = ids_.contains(line.server) ? *Find(line.server) : unseen;
    if (line.role == LogEventKind::kWins && line.term.value_or(server.term) == 0)
        return _("a leader needs a \"term\" of at least 1");
    if (line.send && line.send->to == line.server) return _("a server cannot send to itself");
    return {};
}

LocalizedText JsonlRunBuilder::Add(const JsonlLine& line, LogEvent where) {
    if (events_.size() + other_size_ >= kEventsMax && !truncated_at_) truncated_at_ = where;
    LocalizedText problem = truncated_at_ ? LocalizedText() : Validate(line);
    const bool skipped = truncated_at_ || !problem.empty();
    if (!skipped) where.server = IdOf(line.server);
    if (line.passed) run_.has_verdict = true;
    constexpr std::size_t kVerdictsMax = 10;
    if (line.passed == false && run_.failures.size() < kVerdictsMax) {
        // Reports add their own final period.
        const std::string text = line.text.substr(0, line.text.find_last_not_of('.') + 1);
        run_.failures.push_back(
            {JsonlFailure::Source::kVerdict, where, line.property,
             text.empty() ? LocalizedText(_("no reason is given")) : LocalizedText(text)});
    }
    if (skipped) return problem;
    if (where.at != kDistantPast) first_at_ = std::min(first_at_.value_or(where.at), where.at);
    if (where.server != kNobody) {
        // A server's lines build on each other, so they keep their order whatever their times.
        Server& server = servers_[Number(where.server) - 1];
        server.at = where.at = std::max(where.at, server.at);
        if (std::ranges::count(server.files, where.file) == 0) server.files.push_back(where.file);
    }
    last_at_ = std::max(last_at_, where.at);
    if (line.fault) AddFault(line, where);
    if (line.receive) AddMessageEnd({*line.receive, where, false});
    if (line.lost) AddMessageEnd({*line.lost, where, true});
    if (where.server != kNobody) AddServerLine(line, where);
    if (!line.note.empty()) {
        run_.notes.push_back({where, line.note});
        other_size_ += 1 + line.note.size() / 100;
    }
    return {};
}

void JsonlRunBuilder::Ignore(const MsgId& why, const LogEvent& where, std::uint64_t count) {
    run_.ignored_lines += count;
    for (Ignored& known : ignored_) {
        if (std::string_view(known.why.english()) != why.english()) continue;
        known.count += count;
        return;
    }
    ignored_.push_back({why, where, count});
}

std::vector<LocalizedText> JsonlRunBuilder::IgnoredLines(
    const std::vector<std::string>& files) const {
    std::vector<LocalizedText> warnings;
    for (const auto& [why, first, count] : ignored_) {
        warnings.push_back(AtLine(files, first,
                                  FormatText(count == 1 ? _("{sentence} (this line was ignored)")
                                                        : _("{sentence} ({n} lines were ignored)"),
                                             {{"sentence", why}, {"n", count}})));
    }
    return warnings;
}

JsonlRunBuilder::Event& JsonlRunBuilder::Emit(LogEvent where, LogEventKind event_kind) {
    where.event_kind = event_kind;
    where.term = servers_[Number(where.server) - 1].term;
    return events_.emplace_back(Event{std::move(where)});
}

void JsonlRunBuilder::AddFault(const JsonlLine& line, const LogEvent& where) {
    if (line.fault == JsonlFault::kRestart) return;
    if (line.fault == JsonlFault::kCrash) {
        Server& server = servers_[Number(where.server) - 1];
        server.crashed = true;
        if (std::exchange(server.role, LogEventKind::kStops) != LogEventKind::kStops)
            Emit(where, LogEventKind::kStops).log_event.detail = EventDetail::kKilled;
        return;
    }
    NetworkFault& fault = network_faults_.emplace_back(NetworkFault{where, *line.fault});
    other_size_ += 1 + servers_.size() / 10;
    if (!line.groups) return;
    for (const auto& names : *line.groups) {
        fault.groups.emplace_back();
        for (const std::string& name : names) fault.groups.back().push_back(IdOf(name));
        other_size_ += 1;
    }
}

void JsonlRunBuilder::AddServerLine(const JsonlLine& line, const LogEvent& where) {
    using enum LogEventKind;
    Server& server = servers_[Number(where.server) - 1];
    const bool replaced = !line.instance.empty() && !server.instance.empty() &&
                          line.instance != server.instance && line.fault != JsonlFault::kCrash;
    if (!line.instance.empty()) server.instance = line.instance;
    const bool restarts = replaced || line.fault == JsonlFault::kRestart;
    if (restarts) server.crashed = false;
    if (server.crashed && line.IsFromServer() && line.fault != JsonlFault::kCrash) {
        Ignore(_("this server has crashed; if it is running again, first print a line with "
                 "\"fault\": \"restart\""),
               where);
    }
    if (server.crashed || (!restarts && !line.IsFromServer())) return;
    AddState(line, where, restarts);
    if (line.restore) Emit(where, kRestores).log_event.index = *line.restore;
    if (line.apply) {
        run_.has_applies = true;
        LogEvent& applied = Emit(where, kApplies).log_event;
        applied.index = *line.apply;
        if (line.command) applied.entries = Entries({Entry{0, line.command}});
    }
    if (line.send) AddSend(*line.send, where);
}

// Orders the events so that a server steps down before its log changes, and wins after.
void JsonlRunBuilder::AddState(const JsonlLine& line, const LogEvent& where, bool restarts) {
    using enum LogEventKind;
    Server& server = servers_[Number(where.server) - 1];
    if (restarts && server.role != kStops && server.role != kBootstraps) {
        Emit(where, kStops).log_event.detail = EventDetail::kReplaced;
        server.role = kStops;
    }
    const LogEventKind before = server.role;
    const bool begins = before == kBootstraps || before == kStops;
    const Term term = line.term.value_or(server.term);
    if (term < server.term && !begins && !run_.term_decrease) run_.term_decrease = where;
    const bool new_term = std::exchange(server.term, term) != term;
    LogEventKind role = line.role.value_or(begins || new_term ? kFollows : before);
    // A trace that cannot tell candidates from followers keeps saying "follower".
    if (role == kFollows && before == kCampaigns && !new_term && !server.reports_candidacy)
        role = before;
    server.reports_candidacy |= line.role == kCampaigns;
    server.role = role;
    const bool starts = before == kStops && role != kStops;
    const bool changes = (role != before || new_term) && !(starts && role == kFollows);
    if (before == kBootstraps && term <= 1) Emit(where, kBootstraps);
    if (starts) Emit(where, kStarts);
    if (changes || starts) server.entered_term.reset();
    if (changes && new_term && role == kFollows) server.entered_term = events_.size();
    if (changes && role != kWins) Emit(where, role);
    if (line.log || line.snapshot) AddLog(line, where);
    if (changes && role == kWins) Emit(where, role);
    if (new_term) server.vote = kNobody;
    const NodeId vote = line.vote ? IdOf(*line.vote) : server.vote;
    if (std::exchange(server.vote, vote) != vote) Emit(where, kVotes).log_event.peer = vote;
    if (begins) server.commit = 0;
    run_.has_commits |= line.commit.has_value();
    if (line.commit && std::exchange(server.commit, *line.commit) != *line.commit)
        Emit(where, kCommits).log_event.index = server.commit;
}

void JsonlRunBuilder::DropLogs(const LogEvent& where, LocalizedText why) {
    logs_dropped_at_ = where;
    why_logs_dropped_ = std::move(why);
}

void JsonlRunBuilder::AddLog(const JsonlLine& line, const LogEvent& where) {
    if (logs_dropped_at_) return;
    Server& server = servers_[Number(where.server) - 1];
    std::vector<Entry>& log = server.log;
    const Index snapshot = line.snapshot.value_or(line.from ? server.snapshot : 0);
    const Index compacted = std::exchange(server.snapshot, snapshot);
    const Index dropped = snapshot < compacted ? log.size() : snapshot - compacted;
    log.erase(log.begin(),
              log.begin() + static_cast<std::ptrdiff_t>(std::min<Index>(dropped, log.size())));
    if (!line.log) {
        if (snapshot != compacted) Emit(where, LogEventKind::kChangesLog).snapshot = snapshot;
        return;
    }
    run_.has_logs = true;
    const Index from = line.from.value_or(snapshot + 1);
    if (from <= snapshot || from > snapshot + log.size() + 1) {
        return DropLogs(where,
                        FormatText(_("\"from\" must be between {first} and {last} here"),
                                   {{"first", snapshot + 1}, {"last", snapshot + log.size() + 1}}));
    }
    if (from + line.log->size() > kJsonlLogMax + 1 || log_entries_ > kLogEntriesMax)
        return DropLogs(where, _("the logs are too long; use a shorter run"));
    const auto [stale, fresh] =
        std::mismatch(log.begin() + static_cast<std::ptrdiff_t>(from - snapshot - 1), log.end(),
                      line.log->begin(), line.log->end());
    if (stale == log.end() && fresh == line.log->end() && snapshot == compacted) return;
    log.erase(stale, log.end());
    Event& event = Emit(where, LogEventKind::kChangesLog);
    event.snapshot = snapshot;
    event.log_event.index = snapshot + log.size() + 1;
    event.log_event.entries = Entries({fresh, line.log->end()});
    log_entries_ += event.log_event.entries.size();
    log.insert(log.end(), fresh, line.log->end());
}

void JsonlRunBuilder::AddSend(const JsonlSend& send, const LogEvent& where) {
    using enum LogEventKind;
    Server& server = servers_[Number(where.server) - 1];
    const Term term = send.term.value_or(server.term);
    const MessageType type = send.message.type;
    const bool campaigns = type == MessageType::kRequestVote &&
                           (term > server.term || (term == server.term && server.role == kFollows));
    if (!server.reports_candidacy && campaigns && term > server.inferred_candidacy) {
        // Only a candidate asks for votes, so that is how it entered the term.
        const bool entered = std::exchange(server.term, term) == term && server.entered_term;
        if (entered) events_[*server.entered_term].log_event.event_kind = kCampaigns;
        if (!entered) Emit(where, kCampaigns);
        server.inferred_candidacy = term;
        server.role = kCampaigns;
    } else if (!server.reports_candidacy && server.role == kCampaigns && term == server.term &&
               type == MessageType::kAppendEntriesReply && send.message.ok) {
        server.role = kFollows;
        Emit(where, kFollows);
    }
    JsonlMessage& message = messages_.emplace_back(send.message);
    message.sent = where;
    message.sent.term = term;
    message.sent.peer = IdOf(send.to);
    message.sent.entries = send.message.sent.entries;
    sent_entries_ += message.sent.entries.size();
    for (; messages_.size() > kMessagesMax || sent_entries_ > kSentEntriesMax;
         messages_.pop_front()) {
        sent_entries_ -= messages_.front().sent.entries.size();
        run_.messages_from = std::max(run_.messages_from, messages_.front().sent.at);
    }
}

void JsonlRunBuilder::AddMessageEnd(MessageEnd end) {
    message_ends_.push_back(std::move(end));
    if (message_ends_.size() <= 2 * kMessagesMax) return;
    run_.messages_from = std::max(run_.messages_from, message_ends_.front().line.at);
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
        trace.servers.push_back({.name = server->name, .files = server->files});
        final_ids_[Number(ids_[server->name])] =
            NodeId{static_cast<std::uint32_t>(trace.servers.size())};
    }
}

void JsonlRunBuilder::FinalizeIdsAndTime(LogEvent& log_event) const {
    log_event.server = final_ids_[Number(log_event.server)];
    log_event.peer = final_ids_[Number(log_event.peer)];
    log_event.at = first_at_ ? std::max(log_event.at, *first_at_)
                             : static_cast<Micros>(log_event.line) * 10 * kMillisecond;
}

// Rewrites each change of a log as a change of the whole log, since a replay has no snapshots.
void JsonlRunBuilder::ResolveSnapshots() {
    using enum LogEventKind;
    std::vector<WholeLog> logs(servers_.size() + 1);
    std::vector<Entry> committed;
    std::pair<Term, NodeId> last_leader;
    for (auto& [event, snapshot] : events_) {
        WholeLog& log = logs[Number(event.server)];
        if (event.Is(kWins)) last_leader = std::max(last_leader, {event.term, event.server});
        if (event.Is(kCommits, kApplies)) ExtendCommitted(committed, log, event.index);
        if (!event.Is(kChangesLog)) continue;
        // A snapshot holds only committed entries, which the latest leader has (§5.4).
        ExtendCommitted(committed, logs[Number(last_leader.second)], snapshot);
        if (snapshot > committed.size()) {
            return DropLogs(event, FormatText(_("the snapshot ends at index {index}, which no line "
                                                "has shown to be in a log and committed"),
                                              {{"index", snapshot}}));
        }
        const Index size = log.entries.size();
        Index first = log.Compact(committed, snapshot, /*keeps_rest=*/event.index > 0);
        if (event.index > log.entries.size() + 1)
            return DropLogs(event, _("the entries before these are unknown"));
        if (event.index > 0) {
            // After a restart from an older snapshot, the line repeats entries that are known.
            const auto [stale, fresh] =
                std::mismatch(log.entries.begin() + static_cast<std::ptrdiff_t>(event.index - 1),
                              log.entries.end(), event.entries.begin(), event.entries.end());
            log.entries.erase(stale, log.entries.end());
            first = std::min<Index>(first, log.entries.size() + 1);
            log.compacted = std::min<Index>(log.compacted, log.entries.size());
            log.entries.insert(log.entries.end(), fresh, event.entries.end());
        }
        event.index = first > size && log.entries.size() == size ? 0 : first;
        log_entries_ -= event.entries.size();
        event.entries = Entries(
            {log.entries.begin() + static_cast<std::ptrdiff_t>(first - 1), log.entries.end()});
        log_entries_ += event.entries.size();
        if (log_entries_ > 2 * kLogEntriesMax)
            return DropLogs(event, _("the logs are too long; use a shorter run"));
    }
}

void JsonlRunBuilder::ResolveTopologies() {
    constexpr std::uint32_t kAlone = 1000;  // Plus its slot: the side of an isolated server.
    for (NetworkFault& fault : network_faults_) FinalizeIdsAndTime(fault.line);
    std::ranges::stable_sort(network_faults_, {},
                             [](const auto& network_fault) { return OrderOf(network_fault.line); });
    std::vector<std::uint32_t> groups(servers_.size());
    std::vector<std::uint32_t> sides = groups;
    for (const auto& [line, fault, members] : network_faults_) {
        const std::uint32_t slot = Number(line.server) - 1;
        if (fault == JsonlFault::kDisconnect) sides[slot] = kAlone + slot;
        if (fault == JsonlFault::kConnect) sides[slot] = groups[slot];
        if (fault == JsonlFault::kHeal) std::ranges::fill(groups, 0);
        if (fault == JsonlFault::kPartition) {
            std::iota(groups.begin(), groups.end(), kAlone);
            for (std::uint32_t group = 0; group < members.size(); ++group) {
                for (const NodeId id : members[group]) {
                    if (id != kNobody) groups[Number(final_ids_[Number(id)]) - 1] = group;
                }
            }
        }
        if (fault >= JsonlFault::kPartition) sides = groups;
        run_.topologies.push_back({line, sides});
    }
}

void JsonlRunBuilder::ResolveMessages() {
    std::vector<JsonlMessage>& messages = run_.messages;
    const auto order = [](const JsonlMessage& sent_message) { return OrderOf(sent_message.sent); };
    for (JsonlMessage& message : messages_) {
        FinalizeIdsAndTime(message.sent);
        if (message.sent.at > run_.messages_from) messages.push_back(std::move(message));
    }
    std::ranges::stable_sort(messages, {}, order);
    // If an id is used again, it means the last message that was sent with it.
    std::map<std::pair<std::uint64_t, Micros>, std::size_t> by_id;
    for (std::size_t i = 0; i < messages.size(); ++i)
        by_id[{messages[i].id, messages[i].sent.at}] = i;
    for (auto& [id, line, lost] : message_ends_) {
        FinalizeIdsAndTime(line);
        auto found = by_id.upper_bound({id, line.at});
        if (found != by_id.begin() && std::prev(found)->first.first == id) --found;
        if (found == by_id.end() || found->first.first != id) continue;
        std::size_t position = found->second;
        if (messages[position].ends_at) {
            sent_entries_ += messages[position].sent.entries.size();
            if (sent_entries_ > 2 * kSentEntriesMax) continue;
            messages.push_back(JsonlMessage(messages[position]));
            position = messages.size() - 1;
        }
        messages[position].ends_at = std::max(line.at, messages[position].sent.at);
        messages[position].lost = lost;
    }
    std::ranges::stable_sort(messages, {}, order);
}

void JsonlRunBuilder::AddCaveats(const ClusterTrace& trace) {
    run_.caveats = IgnoredLines(trace.files);
    if (logs_dropped_at_ && std::exchange(run_.has_logs, false)) {
        run_.complete = false;
        run_.caveats.push_back(AtLine(trace.files, *logs_dropped_at_,
                                      FormatText(_("{sentence}; the logs of this run are ignored"),
                                                 {{"sentence", why_logs_dropped_}})));
    }
    if (truncated_at_) {
        run_.complete = false;
        run_.caveats.push_back(
            AtLine(trace.files, *truncated_at_,
                   _("the run is too long; it is analyzed only up to this line")));
    }
    if (run_.term_decrease && !run_.has_verdict) {
        run_.caveats.push_back(AtLine(
            trace.files, *run_.term_decrease,
            _("a term decreases without a restart; if this line is from another test or a crashed "
              "server, print \"instance\" to tell them apart")));
    }
}

ClusterTrace JsonlRunBuilder::Finish(const std::vector<std::string>& files) {
    ClusterTrace trace{.system = &kJsonlFormat,
                       .product = std::string(kJsonlProducts[0].name),
                       .files = files,
                       .has_timestamps = first_at_.has_value(),
                       .election_timeout = kJsonlProducts[0].election_timeout};
    constexpr Micros kOneDayInMicros = 86'400 * kSecond;
    if (first_at_ > kOneDayInMicros) trace.zone = -*first_at_;
    NumberServers(trace);
    for (Event& event : events_) FinalizeIdsAndTime(event.log_event);
    for (JsonlNote& note : run_.notes) FinalizeIdsAndTime(note.line);
    for (JsonlFailure& failure : run_.failures) FinalizeIdsAndTime(failure.line);
    if (run_.term_decrease) FinalizeIdsAndTime(*run_.term_decrease);
    std::ranges::stable_sort(events_, {},
                             [](const Event& item) { return OrderOf(item.log_event); });
    std::ranges::stable_sort(run_.notes, {}, [](const auto& item) { return OrderOf(item.line); });
    if (run_.has_logs && !logs_dropped_at_) ResolveSnapshots();
    ResolveTopologies();
    ResolveMessages();
    AddCaveats(trace);
    // A failed test kills all servers before it reports, which would hide their final state.
    const bool torn_down = !run_.failures.empty() && !run_.has_verdict &&
                           std::ranges::all_of(servers_, &Server::crashed);
    while (torn_down && events_.size() > 1 &&
           events_.back().log_event.detail == EventDetail::kKilled &&
           last_at_ - events_.back().log_event.at < trace.election_timeout)
        events_.pop_back();
    for (auto& [event, snapshot] : events_) {
        if (!event.Is(LogEventKind::kChangesLog) || (run_.has_logs && event.index > 0))
            trace.log_events.push_back(std::move(event));
    }
    trace.ends_at = std::max(last_at_, trace.log_events.back().at);
    if (!run_.messages.empty())
        trace.ends_at = std::max(trace.ends_at, run_.messages.back().sent.at);
    for (TraceServer& server : trace.servers) {
        if (first_at_ && !server.files.empty()) server.periods = {{*first_at_, trace.ends_at}};
    }
    const auto run = std::make_shared<JsonlRun>(std::move(run_));
    trace.run = run;
    if (!run->has_verdict) {
        const std::vector<JsonlFailure> found = CheckJsonlRun(trace);
        run->failures.insert(run->failures.begin(), found.begin(), found.end());
    }
    return trace;
}

}  // namespace raft::log_analysis
