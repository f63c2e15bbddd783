// Splits input into lines, parses lines into log events, and groups the events into traces.
#include "raft/logs/log_reader.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "raft/logs/clock_alignment.h"
#include "raft/logs/timestamps.h"
#include "raft/sim/cluster/options.h"

namespace raft::logs {

namespace {

constexpr std::size_t kLineKept = 1U << 20U;  // A JSONL line can hold a whole Raft log.
constexpr std::size_t kLineOfSystem = 4096;   // Only this prefix of a system's line is matched.
constexpr std::uint64_t kLineLongest = 64U << 20U;
constexpr std::size_t kLoggedNamesMax = 20'000;
constexpr std::size_t kSegmentsMax = 1000;
constexpr std::size_t kGroupsMax = 20;

bool Mentions(std::string_view line, std::string_view text) {
    return line.find(text) != std::string_view::npos;
}

// Returns the kind of connection error, or nullopt if it is local or unrecognized.
std::optional<LogEventKind> ClassifyConnectionError(std::string_view line) {
    using enum LogEventKind;
    constexpr std::pair<std::string_view, LogEventKind> kErrors[] = {
        {"refused", kConnectionRefused}, {"timeout", kUnresponsive},
        {"EOF", kConnectionClosed},      {"by peer", kConnectionClosed},
        {"timed out", kUnresponsive},    {"time limit", kUnresponsive},
        {"deadline", kUnresponsive},     {"route to host", kUnresponsive},
        {"no such host", kUnresponsive}};
    for (const auto& [words, event_kind] : kErrors) {
        if (Mentions(line, words)) return event_kind;
    }
    return std::nullopt;
}

// Docker's files escape the line once more, and hclog's JSON has "term":4 for term=4.
std::string_view Unwrapped(std::string_view line, std::string& room) {
    const bool docker = line.starts_with("{\"log\":");
    const bool hclog = Mentions(line, "@message");
    if (!docker && !hclog) return line;
    room.clear();
    if (docker) line = line.substr(0, line.rfind("\\n\""));
    for (const char c : line) {
        if (hclog && c == ':' && room.ends_with('"')) {
            room.back() = '=';
        } else if (c != '\\') {
            room += c;
        }
    }
    return room;
}

// Returns whether a server logs this repeatedly for as long as a peer is unreachable.
bool IsRepeatingError(const LogEvent& log_event) {
    return log_event.Is(LogEventKind::kConnectionRefused, LogEventKind::kUnresponsive) &&
           log_event.length == 0;
}

// Rotated files overlap, and collectors deliver a line twice.
void DropCopies(std::vector<LogEvent>& log_events) {
    const auto what = [](const LogEvent& one) {
        return std::tie(one.at, one.event_kind, one.peer, one.term, one.length);
    };
    std::vector<LogEvent> once;
    for (const LogEvent& log_event : log_events) {
        auto before = once.rbegin();
        const auto near = [&] {
            return before != once.rend() && before->at == log_event.at &&
                   before - once.rbegin() < 60;
        };
        while (near() && what(*before) != what(log_event)) ++before;
        const bool copy = near() && (!log_event.whole_seconds || before->file != log_event.file ||
                                     before->line + 1 == log_event.line);
        if (!copy) once.push_back(log_event);
    }
    log_events = std::move(once);
}

void FindElectionTimeout(std::vector<std::vector<LogEvent>>& by_server, ClusterTrace& trace) {
    Micros set = 0;
    Micros shortest = 0;  // Of the timeouts that expired.
    for (auto& log_events : by_server) {
        for (const LogEvent& one : log_events) {
            if (one.length < 10 * kMillisecond || one.length > 600 * kSecond) continue;
            if (one.Is(LogEventKind::kReportsTimeout)) set = std::max(set, one.length);
            if (one.Is(LogEventKind::kTimesOut) && (shortest == 0 || one.length < shortest))
                shortest = one.length;
        }
        std::erase_if(log_events,
                      [](const LogEvent& one) { return one.Is(LogEventKind::kReportsTimeout); });
    }
    if (set == 0) set = shortest < kSecond ? shortest : shortest / kSecond * kSecond;
    trace.timeout_logged = set > 0;
    if (set > 0) trace.election_timeout = set;
}

}  // namespace

void LogReader::BeginFile(std::string name) {
    EndFile();
    files_.push_back(std::move(name));
    file_ = {.first_segment = segments_.size()};
}

void LogReader::EndFile() {
    if (files_.empty()) return;
    if (!file_.unfinished.empty()) ReadLine(file_.unfinished);
    if (file_.backwards >= 3 && 3 * file_.backwards > 2 * file_.forwards) {
        for (; segments_.size() > file_.first_segment; segments_.pop_back())
            kept_ -= segments_.back().log_events.size();
        caveats_.push_back(FormatText(_("{file} was skipped, because its lines are not in "
                                        "chronological order (tac reverses a file)"),
                                      {{"file", files_.back()}}));
    }
    if (file_.problems == 1) caveats_.push_back(file_.first_problem);
    if (file_.problems > 1) {
        caveats_.push_back(FormatText(_("{sentence} ({n} lines were skipped)"),
                                      {{"sentence", file_.first_problem}, {"n", file_.problems}}));
    }
    if (file_.known || file_.problems > 0) return;
    caveats_.push_back(
        FormatText(_("{file}: no Raft log lines were found"), {{"file", files_.back()}}));
}

bool LogReader::Feed(std::string_view bytes) {
    const auto keep = [&](std::string_view part) {
        file_.unfinished += part.substr(0, kLineKept - file_.unfinished.size());
        file_.unfinished_size += part.size();
    };
    for (auto end = bytes.find('\n'); end != std::string_view::npos; end = bytes.find('\n')) {
        if (file_.unfinished.empty()) {
            ReadLine(bytes.substr(0, std::min(end, kLineKept)));
        } else {
            keep(bytes.substr(0, end));
            ReadLine(std::exchange(file_.unfinished, {}));
            file_.unfinished_size = 0;
        }
        bytes.remove_prefix(end + 1);
    }
    keep(bytes);
    return file_.unfinished_size < kLineLongest;
}

void LogReader::ReadLine(std::string_view line) {
    file_.line += 1;
    if (line.size() < 12) return;
    // Test output may precede the first JSONL line. Detection is slow, so give up eventually.
    const bool may_be_own = file_.is_jsonl || (!file_.known && file_.line < 100'000);
    if (may_be_own && JsonlReader::LooksLikeJsonl(line)) return ReadJsonlLine(line);
    if (!file_.is_jsonl) ReadSystemLine(Unwrapped(line.substr(0, kLineOfSystem), plain_));
}

void LogReader::ReadSystemLine(std::string_view line) {
    patterns_.Match(line, matches_);
    if (matches_.empty()) return;
    file_.known = true;
    const LogFormat& system = *matches_[0].system;
    const LinePrefix head = ParseLinePrefix(line, now_);
    LogSegment& segment =
        SegmentFor(&system, NameOf(head.host), NameOf(head.program),
                   head.timestamp ? std::optional(head.timestamp->at) : std::nullopt);
    const LogTimestamp timestamp =
        head.timestamp.value_or(LogTimestamp{.zone = segment.zone, .whole_seconds = true});
    segment.zone = timestamp.zone;
    // Timestamps of different hosts are not comparable.
    if (head.timestamp && segment.host == segments_[file_.first_segment].host) {
        const Micros step = timestamp.at - std::exchange(file_.last_at, timestamp.at);
        if (step > 0) file_.forwards += 1;
        if (step <= (timestamp.whole_seconds ? -kSecond : -20 * kMillisecond)) file_.backwards += 1;
    }
    const NameId group = GroupOf(system, line);
    std::uint64_t said = 0;
    for (const LineMatch& match : matches_) {
        const std::uint64_t kind = std::uint64_t{1} << static_cast<unsigned>(match.row->event_kind);
        if ((std::exchange(said, said | kind) & kind) != 0 &&
            match.row->event_kind != LogEventKind::kNamesServer)
            continue;
        const auto event_kind = match.row->event_kind == LogEventKind::kConnectionError
                                    ? ClassifyConnectionError(line)
                                    : match.row->event_kind;
        const NameId peer = NameOf(match.peer);
        const NameId alias = NameOf(match.alias);
        const NameId label = NameOf(match.label);
        if (peer != 0 && alias != 0 && names_.aliases.size() < kLoggedNamesMax)
            names_.aliases.insert({peer, alias});
        if (peer != 0 && label != 0) names_.labels[peer] = label;
        if (!event_kind || event_kind == LogEventKind::kAlias) continue;
        Keep(segment, {{.at = timestamp.at,
                        .length = match.length,
                        .term = match.term,
                        .event_kind = *event_kind,
                        .whole_seconds = timestamp.whole_seconds},
                       NameOf(match.self),
                       peer,
                       label,
                       group});
    }
}

void LogReader::ReadJsonlLine(std::string_view text) {
    // Old JSONL lines cannot be dropped, because later lines are deltas against them.
    JsonlLine line = kept_ < kLogEventsMax / 4
                         ? jsonl_reader_.Read(text)
                         : JsonlLine{.problem = _("the logs are too long; use a shorter run")};
    if (!line.problem.empty()) {
        if (file_.problems++ > 0) return;
        file_.first_problem =
            FormatText(_("{file}: line {line}: {sentence}"),
                       {{"file", files_.back()}, {"line", file_.line}, {"sentence", line.problem}});
        return;
    }
    file_.known = file_.is_jsonl = true;
    LogSegment& segment = SegmentFor(&kJsonlFormat, 0, 0, line.at);
    const Micros by_order =
        segment.has_timestamps ? 0 : static_cast<Micros>(file_.line) * 10 * kMillisecond;
    for (LogEvent& log_event : line.log_events) {
        log_event.at = line.at.value_or(by_order);
        const NameId peer = log_event.Is(LogEventKind::kVotes) ? NameOf(line.vote) : 0;
        Keep(segment, {std::move(log_event), NameOf(line.server), peer});
    }
}

NameId LogReader::NameOf(std::string_view text) {
    if (text.empty()) return 0;
    if (const auto known = name_ids_.find(text); known != name_ids_.end()) return known->second;
    // Names are printed, so reject control characters and terminal escape sequences.
    const bool plain = std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; });
    if (!plain || names_.texts.size() == kLoggedNamesMax) return 0;
    const auto id = static_cast<NameId>(names_.texts.size());
    return name_ids_[names_.texts.emplace_back(text)] = id;
}

NameId LogReader::GroupOf(const LogFormat& system, std::string_view line) {
    if (system.group_of != nullptr) return NameOf(system.group_of(line));
    for (const Product& product : system.products) {
        if (!product.mark.empty() && Mentions(line, product.mark)) return NameOf(product.name);
    }
    return 0;
}

// Returns the segment for the next line. A jump back in time starts a new segment, since it means
// that another server's log was concatenated.
LogSegment& LogReader::SegmentFor(const LogFormat* system, NameId host, NameId program,
                                  std::optional<Micros> at) {
    const bool full = segments_.size() >= kSegmentsMax;
    for (std::size_t i = segments_.size(); i-- > file_.first_segment;) {
        LogSegment& segment = segments_[i];
        if (segment.system != system) continue;
        if (!full && (segment.host != host || segment.program != program)) continue;
        if (at && !segment.has_timestamps) {
            for (NamedLogEvent& named : segment.log_events) named.log_event.at = *at;
            segment.has_timestamps = true;
        }
        const bool back = at && !segment.log_events.empty() &&
                          *at < segment.log_events.back().log_event.at - 2 * kSecond;
        if (!back || full) return segment;
        break;
    }
    const auto file = static_cast<std::uint32_t>(files_.size() - 1);
    return segments_.emplace_back(LogSegment{system, file, host, program, at.has_value()});
}

void LogReader::Keep(LogSegment& segment, NamedLogEvent named) {
    LogEvent& log_event = named.log_event;
    auto& log_events = segment.log_events;
    log_event.file = segment.file;
    log_event.line = file_.line;
    if (!log_events.empty()) log_event.at = std::max(log_event.at, log_events.back().log_event.at);
    // Keep only the first and the last of a run of repeated connection errors.
    for (std::size_t back = 1;
         IsRepeatingError(log_event) && back <= std::min<std::size_t>(log_events.size(), 8);
         ++back) {
        const auto before = log_events.end() - static_cast<std::ptrdiff_t>(back);
        if (!IsRepeatingError(before->log_event) ||
            log_event.at - before->log_event.at > 12 * kSecond)
            break;
        if (before->peer != named.peer || before->log_event.event_kind != log_event.event_kind)
            continue;
        log_event.repeats = before->log_event.repeats + log_event.at - before->log_event.at + 1;
        if (before->log_event.repeats == 0) break;
        log_events.erase(before);
        kept_ -= 1;
        break;
    }
    log_events.push_back(std::move(named));
    if (++kept_ < kLogEventsMax) return;
    auto& most = std::ranges::max_element(segments_, {}, [](const LogSegment& one) {
                     return one.log_events.size();
                 })->log_events;
    const std::size_t oldest = most.size() / 4;
    most.erase(most.begin(), most.begin() + static_cast<std::ptrdiff_t>(oldest));
    kept_ -= oldest;
    forgot_ = true;
}

ClusterTrace LogReader::BuildTrace(const LogFormat& system, NameId group) const {
    const std::string& name = names_.texts[group];
    const auto named = std::ranges::find(system.products, name, &Product::name);
    const Product& product = named == system.products.end() ? system.products.back() : *named;
    ClusterTrace trace{.system = &system,
                       .product = std::string(product.name),
                       .group = product.name == name ? "" : name,
                       .files = files_,
                       .election_timeout = product.election_timeout};
    std::vector<LogSegment> segments;
    for (const LogSegment& segment : segments_) {
        if (segment.system != &system) continue;
        if (std::ranges::find(segment.log_events, group, &NamedLogEvent::group) ==
            segment.log_events.end())
            continue;
        if (segments.empty()) trace.zone = segment.zone;
        trace.has_timestamps &= segment.has_timestamps;
        std::erase_if(segments.emplace_back(segment).log_events, [&](const NamedLogEvent& one) {
            return one.group != 0 && one.group != group;
        });
    }
    auto by_server = IdentifyServers(std::move(segments), names_, trace);
    FindElectionTimeout(by_server, trace);
    for (std::size_t server = 1; server < by_server.size(); ++server) {
        // JSONL lines are deltas, so keep their order regardless of their timestamps.
        for (std::size_t i = 1; &system == &kJsonlFormat && i < by_server[server].size(); ++i) {
            by_server[server][i].at =
                std::max(by_server[server][i].at, by_server[server][i - 1].at);
        }
        std::ranges::stable_sort(by_server[server], {}, &LogEvent::at);
        if (system.infer_events == nullptr) continue;
        DropCopies(by_server[server]);
        system.infer_events(by_server[server], trace.election_timeout);
    }
    AlignClocks(std::move(by_server), trace);
    return trace;
}

LogImport LogReader::Finish() {
    EndFile();
    struct Group {
        const LogFormat* system = nullptr;
        NameId name = 0;
        std::size_t lines = 0;  // Number of election events.
    };
    std::map<std::pair<std::string_view, NameId>, Group> found;
    for (const LogSegment& segment : segments_) {
        for (const NamedLogEvent& named : segment.log_events) {
            if (!IsAboutElection(named.log_event.event_kind)) continue;
            Group& group = found[{segment.system->products[0].name, named.group}];
            group = {segment.system, named.group, group.lines + 1};
        }
    }
    std::vector<Group> groups;
    for (const auto& [key, group] : found) {
        // Lines that name no group belong to those that are named.
        if (!groups.empty() && groups.back().system == group.system && groups.back().name == 0)
            groups.pop_back();
        groups.push_back(group);
    }
    std::ranges::stable_sort(groups, std::greater(), &Group::lines);
    if (groups.size() > kGroupsMax) {
        caveats_.push_back(FormatText(_("of {n} Raft groups, only the {most} least stable are "
                                        "reported; select the lines of another with grep"),
                                      {{"n", groups.size()}, {"most", kGroupsMax}}));
        groups.resize(kGroupsMax);
    }
    if (forgot_) {
        caveats_.emplace_back(
            _("the logs are too long, so their beginnings were skipped; pass those parts "
              "separately to analyze them"));
    }
    LogImport reading{.caveats = std::move(caveats_)};
    for (const Group& group : groups) {
        ClusterTrace trace = BuildTrace(*group.system, group.name);
        if (trace.servers.size() == sim::kServersMax && group.system != &kJsonlFormat) {
            reading.caveats.emplace_back(
                _("these logs name 99 servers or more, which is too many for one cluster"));
            continue;
        }
        if (!trace.servers.empty()) reading.traces.push_back(std::move(trace));
    }
    return reading;
}

}  // namespace raft::logs
