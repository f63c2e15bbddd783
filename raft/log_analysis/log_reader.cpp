// Splits input into lines, and parses the lines into segments of log events.
#include "raft/log_analysis/log_reader.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "raft/base/text.h"

namespace raft::log_analysis {

namespace {

constexpr std::size_t kLineKept = 1U << 20U;  // A JSONL line can hold a whole Raft log.
constexpr std::size_t kLineOfSystem = 4096;   // Only this prefix of a system's line is matched.
constexpr std::uint64_t kLineLongest = 64U << 20U;
constexpr std::size_t kLoggedNamesMax = 20'000;
constexpr std::size_t kSegmentsMax = 1000;

bool Mentions(std::string_view line, std::string_view text) {
    return line.find(text) != std::string_view::npos;
}

// Sets the kind of a connection error. Returns false if it is local or unrecognized.
bool ClassifyConnectionError(std::string_view line, LogEvent& error) {
    using enum LogEventKind;
    constexpr LinePattern kErrors[] = {{kConnectionRefused, "refused"},
                                       {kUnresponsive, "x509: ", EventDetail::kTls},
                                       {kUnresponsive, "tls: ", EventDetail::kTls},
                                       {kUnresponsive, "ID mismatch", EventDetail::kOtherCluster},
                                       {kUnresponsive, "no such host", EventDetail::kNoSuchHost},
                                       {kUnresponsive, "route to host", EventDetail::kNoRoute},
                                       {kUnresponsive, "is unreachable", EventDetail::kNoRoute},
                                       {kUnresponsive, "timeout"},
                                       {kConnectionClosed, "EOF"},
                                       {kConnectionClosed, "by peer"},
                                       {kUnresponsive, "timed out"},
                                       {kUnresponsive, "time limit"},
                                       {kUnresponsive, "deadline"},
                                       {kUnresponsive, "connect: <nil>"}};
    for (const LinePattern& known : kErrors) {
        if (!Mentions(line, known.pattern)) continue;
        error.event_kind = known.event_kind;
        if (error.detail == EventDetail::kNone) error.detail = known.detail;
        return true;
    }
    return false;
}

// Undoes the JSON escapes of Docker's log files.
std::string_view Unwrapped(std::string_view line, std::string& room) {
    if (!line.starts_with("{\"log\":")) return line;
    room.clear();
    line = line.substr(0, line.rfind("\\n\""));
    for (std::size_t i = 0; i < line.size(); ++i) {
        if (line[i] != '\\') {
            room += line[i];
        } else if (line.substr(i).starts_with("\\u003e")) {
            room += '>';
            i += 5;
        }
    }
    return room;
}

// Returns the kind of archive that begins with `bytes`, or "".
std::string_view ArchiveKindOf(std::string_view bytes) {
    constexpr std::pair<std::string_view, std::string_view> kSignatures[] = {
        {"PK\x03\x04", "zip"}, {"\3757zXZ", "xz"},   {"\x28\xB5\x2F\xFD", "zstd"},
        {"BZh9", "bzip2"},     {"7z\xBC\xAF", "7z"}, {"\x04\x22\x4D\x18", "lz4"},
        {"Rar!", "rar"},       {"\x1F\x8B", "gzip"}, {"LPKSHHRH", "journal"},
        {"\xFF\xFE", "UTF-16"}};
    for (const auto& [signature, kind] : kSignatures) {
        if (bytes.starts_with(signature)) return kind;
    }
    constexpr std::size_t kTarSignatureAt = 257;
    const bool tar = bytes.size() > kTarSignatureAt && bytes[kTarSignatureAt - 1] == '\0' &&
                     bytes.substr(kTarSignatureAt).starts_with("ustar");
    return tar ? "tar" : "";
}

MsgId AdviceOnArchive(std::string_view kind) {
    if (kind == "journal")
        return _("{file} is a binary journal; convert it to text with journalctl --file");
    if (kind == "UTF-16") return _("{file} is encoded in UTF-16; convert it to UTF-8 first");
    return _(
        "{file} is an archive ({format}); unpack it first, and pass the files or their folder");
}

// Returns whether a server logs this repeatedly for as long as a fault lasts.
bool IsRepeatingError(const LogEvent& log_event) {
    return log_event.Is(LogEventKind::kConnectionRefused, LogEventKind::kUnresponsive,
                        LogEventKind::kHasNoLeader, LogEventKind::kError) &&
           log_event.length == 0;
}

// A server may call itself by the address on which it listens, and all servers have the same one.
bool IsWildcard(std::string_view address) {
    return address.starts_with("[::]:") || address.starts_with("0.0.0.0:");
}

// Returns the first product before `limit` that has a mark in `line`, or else `limit`.
std::size_t ProductOf(const LogFormat& system, std::string_view line, std::size_t limit) {
    for (std::size_t product = 0; product < limit; ++product) {
        for (const std::string_view mark : SplitAt(system.products[product].marks, '|')) {
            if (Mentions(line, mark)) return product;
        }
    }
    return limit;
}

}  // namespace

void LogReader::BeginFile(std::string name) {
    EndFile();
    jsonl_reader_.BeginFile(name);
    files_.push_back(std::move(name));
    file_ = {.first_segment = segments_.size()};
}

void LogReader::EndFile() {
    if (files_.empty()) return;
    if (!file_.unfinished.empty()) ReadLine(file_.unfinished, file_.last_line);
    // The unrecognized lines of a file show what time it covers, if it has only one writer.
    if (segments_.size() == file_.first_segment + 1 && segments_.back().has_timestamps) {
        LoggedPeriod& period = segments_.back().period;
        const auto last = ParseLinePrefix(file_.last_line, now_).timestamp;
        period.from = std::min(period.from, file_.begins_at.value_or(period.from));
        if (last) period.until = std::max(period.until, last->at);
    }
    // A short reversed excerpt with whole seconds may have only one backward step. The first
    // timestamp always counts as a forward step.
    const bool only_backwards =
        file_.forwards <= 1 && file_.backwards > 0 && file_.last_at % kSecond == 0 &&
        segments_.size() == file_.first_segment + 1 && segments_.back().lines > 3;
    if (only_backwards || (file_.backwards >= 3 && 3 * file_.backwards > 2 * file_.forwards)) {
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
    if (file_is_archive() || !file_.unsupported.empty()) {
        const MsgId words = file_is_archive()
                                ? AdviceOnArchive(file_.archive)
                                : _("{file} has lines of {format}, which is not supported; search "
                                    "it for \"leader\" and \"election\" instead, or convert it to "
                                    "the JSON lines that raftarium explain --help describes");
        caveats_.push_back(
            FormatText(words, {{"file", files_.back()},
                               {"format", file_is_archive() ? file_.archive : file_.unsupported}}));
        if (refusal_.empty()) refusal_ = caveats_.back();
        return;
    }
    if (file_.known || file_.problems > 0) return;
    caveats_.push_back(
        FormatText(_("{file}: no Raft log lines were found"), {{"file", files_.back()}}));
}

bool LogReader::Feed(std::string_view bytes) {
    if (file_.line == 0 && file_.unfinished.empty() && !file_is_archive())
        file_.archive = ArchiveKindOf(bytes);
    if (file_is_archive()) return false;
    std::string_view last_line;
    const auto keep = [&](std::string_view part) {
        file_.unfinished += part.substr(0, kLineKept - file_.unfinished.size());
        file_.unfinished_size += part.size();
    };
    for (auto end = bytes.find('\n'); end != std::string_view::npos; end = bytes.find('\n')) {
        if (file_.unfinished.empty()) {
            ReadLine(bytes.substr(0, std::min(end, kLineKept)),
                     last_line.empty() ? file_.last_line : last_line);
            if (end > 0) last_line = bytes.substr(0, end);
        } else {
            keep(bytes.substr(0, end));
            ReadLine(file_.unfinished, file_.last_line);
            file_.last_line = std::exchange(file_.unfinished, {});
            file_.unfinished_size = 0;
        }
        bytes.remove_prefix(end + 1);
    }
    if (!last_line.empty()) file_.last_line = last_line.substr(0, kLineOfSystem);
    keep(bytes);
    return file_.unfinished_size < kLineLongest;
}

void LogReader::ReadLine(std::string_view line, std::string_view previous) {
    file_.line += 1;
    // Test output may precede the first JSONL line. Detection is slow, so give up eventually.
    if (file_.is_jsonl || (!file_.known && file_.line < 100'000)) {
        if (LooksLikeJsonl(line, file_.is_jsonl)) return ReadJsonlLine(line);
        if (!file_.is_jsonl && LooksLikeJsonl(line, /*in_trace=*/true) && file_.early_lines++ == 0)
            file_.first_early_line = file_.line;
        jsonl_reader_.ReadTestOutput(line.substr(0, kLineOfSystem), file_.line);
    } else if (line.starts_with("--- FAIL: ") || line.starts_with("FAIL\t")) {
        jsonl_reader_.ReadTestOutput(line.substr(0, kLineOfSystem), file_.line);
    }
    if (file_.is_jsonl || line.size() < 12) return;
    // A banner's fields may hold other times, such as that of the build.
    if (!file_.begins_at && file_.line <= 100 &&
        line.find(": ") > line.find_first_of("0123456789")) {
        if (const auto first = ParseLinePrefix(line, now_).timestamp) file_.begins_at = first->at;
    }
    ReadSystemLine(Unwrapped(line.substr(0, kLineOfSystem), plain_), previous);
}

void LogReader::ReadSystemLine(std::string_view line, std::string_view previous) {
    patterns_.Match(line, matches_);
    // The Go runtime writes these without a prefix. They are too short for a pattern.
    if (matches_.empty() && (line.starts_with("panic: ") || line.starts_with("fatal error: ")))
        matches_.push_back({.system = &kAnyProgram, .row = kAnyProgram.lines.data()});
    if (matches_.empty()) return;
    const LogFormat& system = *matches_[0].system;
    if (&system == &kUnsupported) {
        file_.unsupported =
            system.products[static_cast<std::size_t>(matches_[0].row - system.lines.data())].name;
        return;
    }
    LinePrefix head = ParseLinePrefix(line, now_);
    // A crash report has no timestamp, so the line before it is the best guess.
    if (&system == &kAnyProgram && !head.timestamp)
        head.timestamp = ParseLinePrefix(previous.substr(0, kLineOfSystem), now_).timestamp;
    LogSegment* const segment = PlaceLine(system, line, head);
    if (segment == nullptr) return;
    if (!std::exchange(file_.known, true)) jsonl_reader_.IgnoreTestOutput();
    const LogTimestamp timestamp =
        head.timestamp.value_or(LogTimestamp{.zone = segment->zone, .whole_seconds = true});
    segment->zone = timestamp.zone;
    // Timestamps of different hosts are not comparable.
    if (head.timestamp && segment->host == segments_[file_.first_segment].host) {
        const Micros step = timestamp.at - std::exchange(file_.last_at, timestamp.at);
        if (step > 0) file_.forwards += 1;
        if (step <= (timestamp.whole_seconds ? -kSecond : -20 * kMillisecond)) file_.backwards += 1;
    }
    KeepMatches(*segment, line, timestamp);
}

LogSegment* LogReader::PlaceLine(const LogFormat& system, std::string_view line,
                                 const LinePrefix& head) {
    constexpr std::size_t kLinesWithMarks = 100;
    const NameId host = NameOf(head.host);
    const NameId program = NameOf(head.program);
    const auto at = head.timestamp ? std::optional(head.timestamp->at) : std::nullopt;
    const LogFormat* writer = &system;
    for (std::size_t i = segments_.size(); writer == &kAnyProgram; --i) {
        if (i == file_.first_segment) return nullptr;
        const LogSegment& known = segments_[i - 1];
        if (known.host == host && known.program == program) writer = known.system;
    }
    LogSegment& segment = SegmentFor(writer, host, program, at);
    if (++segment.lines <= kLinesWithMarks)
        segment.product = ProductOf(*writer, line, segment.product);
    segment.year_assumed |= head.year_assumed;
    if (!year_error_) year_error_ = head.year_error;
    return &segment;
}

void LogReader::KeepMatches(LogSegment& segment, std::string_view line, LogTimestamp timestamp) {
    using enum LogEventKind;
    const LogFormat& system = *segment.system;
    NameId group = 0;
    if (system.group_of != nullptr) {
        const std::string name = matches_[0].system == &system ? system.group_of(line) : "";
        group = NameOf(name);
        if (group == 0 && !name.empty()) return;
        if (group == 0) group = NameOf(system.group_of(files_.back()));
    }
    std::uint64_t said = 0;
    for (const LineMatch& match : matches_) {
        const std::uint64_t kind = std::uint64_t{1} << static_cast<unsigned>(match.row->event_kind);
        if ((std::exchange(said, said | kind) & kind) != 0 && match.row->event_kind != kNamesServer)
            continue;
        NamedLogEvent named{{.at = timestamp.at,
                             .length = match.length,
                             .term = match.term,
                             .last_log_term = match.last_log_term,
                             .earlier_term = match.earlier_term,
                             .event_kind = match.row->event_kind,
                             .detail = match.row->detail,
                             .voters = match.voters,
                             .whole_seconds = timestamp.whole_seconds},
                            IsWildcard(match.self) ? 0 : NameOf(match.self),
                            NameOf(match.peer),
                            NameOf(match.label),
                            group};
        if (named.self != 0) segment.self = named.self;
        const NameId subject = named.peer != 0 ? named.peer : segment.self;
        const NameId alias = NameOf(match.alias);
        if (subject != 0 && alias != 0 && names_.aliases.size() < kLoggedNamesMax)
            names_.aliases.insert({subject, alias});
        if (named.peer != 0 && named.label != 0) names_.labels[named.peer] = named.label;
        LogEvent& log_event = named.log_event;
        if (log_event.Is(kAlias)) continue;
        if (log_event.Is(kConnectionError) && !ClassifyConnectionError(line, log_event)) continue;
        if (system.refine_event != nullptr) system.refine_event(line, log_event);
        Keep(segment, std::move(named));
    }
}

void LogReader::ReadJsonlLine(std::string_view text) {
    const LocalizedText problem = jsonl_reader_.ReadTraceLine(text, file_.line);
    if (problem.empty()) {
        if (!file_.is_jsonl && file_.early_lines > 0)
            jsonl_reader_.IgnoreEarlyLines(file_.first_early_line, file_.early_lines);
        file_.known = file_.is_jsonl = true;
    } else if (file_.problems++ == 0) {
        file_.first_problem =
            FormatText(_("{file}: line {line}: {sentence}"),
                       {{"file", files_.back()}, {"line", file_.line}, {"sentence", problem}});
    }
}

NameId LogReader::NameOf(std::string_view text) {
    if (text.empty()) return 0;
    if (const auto known = name_ids_.find(text); known != name_ids_.end()) return known->second;
    // Names are printed, so reject control characters and terminal escape sequences.
    const bool plain = std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; });
    // Addresses with ephemeral ports must leave room for ids and groups.
    const std::size_t most = Mentions(text, ":") ? kLoggedNamesMax / 2 : kLoggedNamesMax;
    if (!plain || names_.texts.size() >= most) return 0;
    const auto id = static_cast<NameId>(names_.texts.size());
    return name_ids_[names_.texts.emplace_back(text)] = id;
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
            segment.period = {*at, *at};
        }
        const bool back = at && !segment.log_events.empty() &&
                          *at < segment.log_events.back().log_event.at - 2 * kSecond;
        if (!back || full) return segment;
        break;
    }
    const auto file = static_cast<std::uint32_t>(files_.size() - 1);
    return segments_.emplace_back(LogSegment{.system = system,
                                             .file = file,
                                             .host = host,
                                             .program = program,
                                             .has_timestamps = at.has_value(),
                                             .product = system->products.size() - 1,
                                             .period = {at.value_or(0), at.value_or(0)}});
}

void LogReader::Keep(LogSegment& segment, NamedLogEvent named) {
    LogEvent& log_event = named.log_event;
    auto& log_events = segment.log_events;
    log_event.file = segment.file;
    log_event.line = file_.line;
    if (!log_events.empty()) log_event.at = std::max(log_event.at, log_events.back().log_event.at);
    log_event.at = std::max(log_event.at, segment.period.from);
    segment.period.until = std::max(segment.period.until, log_event.at);
    // Keep only the first and the last of a run of repeated connection errors.
    for (std::size_t back = 1;
         IsRepeatingError(log_event) && back <= std::min<std::size_t>(log_events.size(), 8);
         ++back) {
        const auto before = log_events.end() - static_cast<std::ptrdiff_t>(back);
        if (!IsRepeatingError(before->log_event) ||
            log_event.at - before->log_event.at > 12 * kSecond)
            break;
        if (before->peer != named.peer || before->group != named.group ||
            before->log_event.event_kind != log_event.event_kind ||
            (log_event.Is(LogEventKind::kError) && before->log_event.detail != log_event.detail))
            continue;
        log_event.repeats = before->log_event.repeats + log_event.at - before->log_event.at + 1;
        if (before->log_event.repeats == 0) break;
        log_events.erase(before);
        kept_ -= 1;
        break;
    }
    log_events.push_back(std::move(named));
    if (++kept_ < kLogEventsMax) return;
    LogSegment& longest = *std::ranges::max_element(
        segments_, {}, [](const LogSegment& one) { return one.log_events.size(); });
    auto& most = longest.log_events;
    const std::size_t oldest = most.size() / 4;
    most.erase(most.begin(), most.begin() + static_cast<std::ptrdiff_t>(oldest));
    kept_ -= oldest;
    longest.period.from = most.front().log_event.at;
    file_.begins_at = std::numeric_limits<Micros>::max();
    forgot_ = true;
}

LogImport LogReader::Finish() {
    EndFile();
    if (forgot_) {
        caveats_.emplace_back(
            _("the logs are too long, so their beginnings were skipped; pass those parts "
              "separately to analyze them"));
    }
    for (LogSegment& segment : segments_) {
        if (!segment.year_assumed || !year_error_) continue;
        segment.year_assumed = false;
        segment.period = {segment.period.from + *year_error_, segment.period.until + *year_error_};
        for (NamedLogEvent& named : segment.log_events) named.log_event.at += *year_error_;
    }
    LogImport reading{.caveats = std::move(caveats_), .refusal = std::move(refusal_)};
    jsonl_reader_.Finish(reading);
    BuildTraces(segments_, names_, files_, reading);
    return reading;
}

}  // namespace raft::log_analysis
