// The wording of each cause, incident and log event, and the layout of the report.
#include "raft/logs/analysis_report.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <utility>

#include "raft/base/check.h"
#include "raft/logs/log_format.h"
#include "raft/logs/timestamps.h"

namespace raft::logs {

namespace {

struct CauseText {
    const char* word = nullptr;
    MsgId clause{};
    MsgId advice{};  // For unknown causes: what further evidence would help.
};

CauseText TextOfKnownCause(ChangeCause cause) {
    switch (cause) {
        case ChangeCause::kFirstLeader:
            return {"started", _("the cluster was being set up")};
        case ChangeCause::kTransferred:
            return {"handed-over", _("{old} had transferred leadership")};
        case ChangeCause::kTransferredToStop:
            return {"handed-over", _("{old} was shutting down and had transferred leadership")};
        case ChangeCause::kTransferredToCompact:
            return {"handed-over", _("{old} had transferred leadership to write a snapshot")};
        case ChangeCause::kStopped:
            return {"process-ended", _("{old} had been shut down")};
        case ChangeCause::kProcessEnded:
            return {"process-ended", _("{old}'s process had exited")};
        case ChangeCause::kAllRestarted:
            return {"restarted-all", _("all servers, including {old}, had been restarted")};
        case ChangeCause::kStalled:
            return {"stood-still",
                    _("{old} stalled for {length}, as on a paused machine or a hung disk")};
        case ChangeCause::kStalledOnDisk:
            return {"stood-still", _("{old} waited {length} for its disk")};
        case ChangeCause::kFellSilent:
            return {"stood-still", _("{old} stalled for about {length}: it reported no lost peers "
                                     "meanwhile, and continued without a restart")};
        case ChangeCause::kCutOff:
            return {"cut-off", _("{old} was up, but partitioned from a majority that was also up")};
        case ChangeCause::kOthersDown:
            return {"lost-majority", _("{old} was up, but too many of the others were down")};
        case ChangeCause::kNoMajority:
            return {"lost-majority",
                    _("{old} had not heard from a majority of the voters and stepped down"),
                    _("These logs do not show whether they were slow, down or partitioned.")};
        case ChangeCause::kDisrupted:
            return {"disturbed-by-higher-term", _("{other} had been disconnected, and its higher "
                                                  "term deposed the healthy leader {old}")};
        default:
            RAFT_CHECK(false);
    }
}

CauseText TextOfCause(ChangeCause cause) {
    switch (cause) {
        case ChangeCause::kNothingBefore:
            return {nullptr, _("these logs do not name the previous leader"),
                    _("Older logs would show it.")};
        case ChangeCause::kLogMissing:
            return {nullptr, _("the log of the previous leader, {old}, is missing"),
                    _("Add that log.")};
        case ChangeCause::kLeaderBetween:
            return {nullptr,
                    _("{old} had stopped leading long before, and there may have been another "
                      "leader since"),
                    _("Add the log of each server, in a separate file.")};
        case ChangeCause::kLogEnds:
            return {nullptr, _("the log of {old} ends before its leadership does"),
                    _("Check the rest of that log, or the machine's system log.")};
        case ChangeCause::kPauseOrPartition:
            return {nullptr,
                    _("{old} was silent for a while, and a short pause looks the same as a short "
                      "partition"),
                    _("Check its log at debug level, or the load of its machine and disk.")};
        case ChangeCause::kEitherUnreachable:
            return {nullptr,
                    _("{other} briefly did not hear from {old} and deposed it with a higher term, "
                      "but either may have been at fault"),
                    _("Check their logs at debug level.")};
        case ChangeCause::kNoEvidence:
            return {nullptr, _("no line shows what was wrong with {old}"),
                    _("Check the logs of all servers at debug level.")};
        default:
            return TextOfKnownCause(cause);
    }
}

MsgId WordsOfIncident(const Incident& incident) {
    using Kind = Incident::Kind;
    switch (incident.kind) {
        case Kind::kDown:
            if (!incident.until)
                return _("{server} went down, and had not returned when the logs end");
            return incident.until == incident.from && incident.count == 0
                       ? _("{server} restarted; no line shows when it had stopped")
                   : incident.until == incident.from ? _("{server} was down")
                                                     : _("{server} was down for at least {length}");
        case Kind::kStall:
            return _("{server} stalled for about {length}");
        case Kind::kCutOff:
            return incident.until ? _("{server} was partitioned for about {length}")
                                  : _("{server} was partitioned");
        case Kind::kUnresponsive:
            return incident.count > 0 ? _("{server} was silent for about {length}")
                                      : _("{server} was silent for a while");
        case Kind::kFailedElections:
            return incident.count == 1 ? _("{server} requested votes without success")
                                       : _("{server} requested votes {n} times without success");
        case Kind::kJoined:
            return _("{server} became a member");
        case Kind::kLeft:
            return _("{server} was removed from the configuration");
        case Kind::kSnapshot:
            return _("{server} needed a snapshot");
    }
    RAFT_CHECK(false);
}

constexpr std::pair<LogEventKind, MsgId> kLogEventTexts[] = {
    {LogEventKind::kStarts, _("{server} started")},
    {LogEventKind::kStops, _("{server} was stopped")},
    {LogEventKind::kBootstraps, _("{server} started with an empty disk")},
    {LogEventKind::kStalled, _("{server} noticed that it was running {length} late")},
    {LogEventKind::kSlowDisk, _("{server} waited {length} for its disk")},
    {LogEventKind::kTimesOut, _("{server} did not hear from a leader within its election timeout")},
    {LogEventKind::kToldToCampaign, _("{server} was told to start an election")},
    {LogEventKind::kAsksPreVote, _("{server} started a pre-vote")},
    {LogEventKind::kCampaigns, _("{server} started an election for term {term}")},
    {LogEventKind::kWins, _("{server} won the election for term {term}")},
    {LogEventKind::kFollows, _("{server} became a follower")},
    {LogEventKind::kNoQuorum, _("{server} did not hear from a majority and stepped down")},
    {LogEventKind::kTransfersLeadership, _("{server} started a leadership transfer")},
    {LogEventKind::kTransfersToCompact, _("{server} started a leadership transfer")},
    {LogEventKind::kHigherTerm, _("{server} saw a higher term")},
    {LogEventKind::kRejectsStaleTerm,
     _("{server}, in term {term}, rejected {peer} as out of date")},
    {LogEventKind::kSeesLeader, _("{server} learned that {peer} is the leader")},
    {LogEventKind::kLostLeader, _("{server} no longer considered {peer} the leader")},
    {LogEventKind::kVotes, _("{server} voted for {peer} in term {term}")},
    {LogEventKind::kRejectsVote, _("{server} rejected the vote request of {peer}")},
    {LogEventKind::kKeepsLeader,
     _("{server} still had a leader, and ignored the vote request of {peer}")},
    {LogEventKind::kCountsVote, _("{server} counted the vote of {peer}")},
    {LogEventKind::kReaches, _("{server} connected to {peer}")},
    {LogEventKind::kConnectionRefused, _("{server}'s connection to {peer} was refused")},
    {LogEventKind::kConnectionClosed, _("{server}'s connection to {peer} was closed")},
    {LogEventKind::kUnresponsive, _("{server} got no reply from {peer}")},
    {LogEventKind::kChangesLog, _("{server} changed its log from index {index} on")},
    {LogEventKind::kCommits, _("{server} set its commitIndex to {index}")},
};

LocalizedText WithLines(LocalizedText what, const std::string& lines) {
    if (lines.empty()) return FormatText(_("{what}."), {{"what", std::move(what)}});
    return FormatText(_("{what} ({lines})."),
                      {{"what", std::move(what)}, {"lines", LocalizedText(lines)}});
}

LocalizedText FollowedBy(LocalizedText one, LocalizedText next) {
    return FormatText(_("{sentence} {next}"),
                      {{"sentence", std::move(one)}, {"next", std::move(next)}});
}

// Counts the leader changes by cause, most frequent first: "process-ended 31, cut-off 2".
LocalizedText TallyOfReasons(const std::vector<LeaderChange>& changes) {
    std::map<std::string, int> counts;
    for (const LeaderChange& change : changes)
        counts[change.reason.known() ? CauseName(change.reason) : "unknown"] += 1;
    std::multimap<int, std::string, std::greater<>> by_count;
    for (const auto& [word, count] : counts) by_count.emplace(count, word);
    std::string all;
    for (const auto& [count, word] : by_count)
        all += (all.empty() ? "" : ", ") + word + " " + std::to_string(count);
    return FormatText(_("All reasons: {reasons}. --terms 5..9 shows only some of them."),
                      {{"reasons", LocalizedText(all)}});
}

// "9.412"
std::string SecondsText(Micros length, std::size_t decimals) {
    return std::to_string(length / kSecond) + "." +
           std::to_string(kSecond + length % kSecond).substr(1, decimals);
}

}  // namespace

const char* CauseName(const Diagnosis& reason) {
    return TextOfCause(reason.then_ended ? ChangeCause::kProcessEnded : reason.cause).word;
}

std::string AnalysisReporter::Name(NodeId server) const {
    if (server == kNobody) return "?";
    return numbered_ ? "S" + std::to_string(Number(server)) : trace_[server].name;
}

std::string AnalysisReporter::Time(Micros at) const {
    if (!trace_.has_timestamps) return {};
    if (trace_.system == &kJsonlFormat) return SecondsText(std::max<Micros>(at, 0), 3) + " s";
    return FormatTimestamp(at + trace_.zone).substr(11, 10);
}

LocalizedText AnalysisReporter::Length(Micros length) const {
    if (!trace_.has_timestamps || length < 0) return _("some time");
    if (length < kSecond) return LocalizedText(std::to_string(length / kMillisecond) + " ms");
    if (length < 300 * kSecond) return LocalizedText(SecondsText(length, 1) + " s");
    return LocalizedText(std::to_string(length / (60 * kSecond)) + " min");
}

std::string AnalysisReporter::Cited(const Evidence& evidence) const {
    std::string text;
    for (const LogEvent* line : evidence) {
        text += (text.empty() ? "" : ", ") + trace_.files[line->file] + ":" +
                std::to_string(line->line);
    }
    return text;
}

LocalizedText AnalysisReporter::Describe(const LeaderChange& change, bool cite) const {
    const Diagnosis& reason = change.reason;
    const CauseText row = TextOfCause(reason.cause);
    const Micros length = reason.since && reason.until ? *reason.until - *reason.since : 0;
    LocalizedText why = FormatText(
        row.clause,
        {{"old", Name(change.from)}, {"other", Name(reason.other)}, {"length", Length(length)}});
    if (reason.then_ended)
        why = FormatText(_("{why}, and then {old}'s process ended"),
                         {{"why", why}, {"old", Name(change.from)}});
    const bool elected = change.to.leader != kNobody;
    const LocalizedText who = FormatText(
        !elected ? _("No leader appears from here on")
        : change.to.proof->Is(LogEventKind::kLostLeader)
            ? _("{server} became the leader of term {term}, at a time that is not logged")
        : change.to.leader == change.from ? _("{server} leads again, in term {term}")
                                          : _("{server} leads term {term}"),
        {{"server", Name(change.to.leader)}, {"term", change.to.term}});
    LocalizedText text = WithLines(
        FormatText(!reason.known() ? _("{who}; the cause is unknown: {why}")
                   : change.to.leader == change.from && reason.cause != ChangeCause::kFirstLeader
                       ? _("{who}; it had lost its leadership because {why}")
                       : _("{who}, because {why}"),
                   {{"who", who}, {"why", why}}),
        cite ? Cited(reason.evidence) : "");
    if (cite && !row.advice.empty() && trace_.system != &kJsonlFormat)
        text = FollowedBy(text, row.advice);
    const Micros grain = elected && change.to.proof->whole_seconds ? kSecond : kMillisecond;
    if (!elected || !trace_.has_timestamps || change.leaderless.value_or(0) < grain) return text;
    return FollowedBy(text, FormatText(_("There was no leader for at least {length}."),
                                       {{"length", Length(*change.leaderless)}}));
}

LocalizedText AnalysisReporter::Describe(const Incident& incident) const {
    const Micros length = incident.until.value_or(incident.from) - incident.from;
    return WithLines(FormatText(WordsOfIncident(incident), {{"server", Name(incident.server)},
                                                            {"length", Length(length)},
                                                            {"n", incident.count}}),
                     Cited(incident.evidence));
}

LocalizedText AnalysisReporter::Describe(const LogEvent& log_event) const {
    for (const auto& [event_kind, words] : kLogEventTexts) {
        if (event_kind != log_event.event_kind) continue;
        const LocalizedText peer =
            log_event.peer == kNobody ? _("another server") : LocalizedText(Name(log_event.peer));
        return WithLines(FormatText(words, {{"server", Name(log_event.server)},
                                            {"peer", peer},
                                            {"term", log_event.term},
                                            {"index", log_event.index},
                                            {"length", Length(log_event.length)}}),
                         Cited({&log_event}));
    }
    return {};
}

LocalizedText AnalysisReporter::Title() const {
    std::string name = trace_.product + (trace_.group.empty() ? "" : ", " + trace_.group);
    if (trace_.has_timestamps && trace_.system != &kJsonlFormat && !trace_.log_events.empty()) {
        name += ", " + FormatTimestamp(trace_.log_events[0].at + trace_.zone).substr(0, 10);
    }
    return LocalizedText(name);
}

LocalizedText AnalysisReporter::DescribeServer(NodeId id) const {
    const TraceServer& server = trace_[id];
    const ClockOffset& clock = server.clock;
    std::string who = server.name;
    for (const std::string& name : server.other_names) who += " = " + name;
    if (server.files.empty())
        return FormatText(_("{who}: its log is missing"), {{"who", LocalizedText(who)}});
    for (const std::uint32_t file : server.files)
        who += (file == server.files[0] ? ": " : ", ") + trace_.files[file];
    if (trace_.reference == kNobody) return LocalizedText(who);
    const MsgId how = id == trace_.reference ? _("{who}; all times are as in its log")
                      : clock.basis == ClockOffset::Basis::kUnknown && clock.ahead == 0
                          ? _("{who}; no line shows whether its clock is right")
                      : clock.ahead == 0 ? _("{who}; its clock agrees ({sure})")
                      : clock.ahead > 0  ? _("{who}; its clock is {by} s ahead ({sure})")
                                         : _("{who}; its clock is {by} s behind ({sure})");
    const MsgId sure = clock.basis == ClockOffset::Basis::kProved ? _("proven to within {doubt}")
                       : clock.basis == ClockOffset::Basis::kEstimated
                           ? _("estimated to within {doubt}")
                           : _("or more");
    return FormatText(
        how,
        {{"who", LocalizedText(who)},
         {"by", SecondsText(std::abs(clock.ahead), 3)},
         {"sure", FormatText(sure, {{"doubt", Length(clock.uncertainty + kMillisecond - 1)}})}});
}

// Formats one line, preceded by its date if that differs from `day`, and updates `day`.
std::string AnalysisReporter::Row(Micros at, const std::string& text, std::string& day) const {
    if (!trace_.has_timestamps) return text + "\n";
    const std::string its = FormatTimestamp(at + trace_.zone).substr(0, 10);
    const bool dated = trace_.system != &kJsonlFormat && std::exchange(day, its) != its;
    return (dated ? its + "\n" : "") + Time(at) + "  " + text + "\n";
}

std::string AnalysisReporter::Text(const LogAnalysis& analysis, Language language) const {
    const auto line = [&](const LocalizedText& phrase) { return phrase.In(language) + "\n"; };
    std::string text = line(Title());
    for (const NodeId id : trace_.ids()) text += "  " + line(DescribeServer(id));
    if (!trace_.has_timestamps)
        text += line(_("Not all logs have timestamps, so events are ordered by line and term."));
    text += "\n";
    if (analysis.before) {
        text += line(WithLines(FormatText(_("Initially, {server} is the leader"),
                                          {{"server", Name(analysis.before->leader)}}),
                               Cited({analysis.before->proof})));
    }
    std::string day = FormatTimestamp(trace_.log_events[0].at + trace_.zone).substr(0, 10);
    for (const LeaderChange& change : analysis.changes)
        text += Row(change.to.at, Describe(change).In(language), day);
    if (analysis.changes.empty()) text += line(_("No leader was elected in these logs."));
    if (analysis.now != kNobody)
        text += line(
            FormatText(_("{server} leads when the logs end."), {{"server", Name(analysis.now)}}));
    if (!analysis.incidents.empty()) text += "\n" + line(_("Other events:"));
    for (const Incident& incident : analysis.incidents)
        text += Row(incident.from, Describe(incident).In(language), day);
    if (analysis.now == kNobody && !analysis.changes.empty())
        text += "\n" + line(_("When the logs end, they show no leader."));
    if (analysis.changes.size() >= 12) text += "\n" + line(TallyOfReasons(analysis.changes));
    return text;
}

std::string AnalysisReporter::WithNames(std::string_view text) const {
    std::string named;
    while (!text.empty()) {
        std::string_view rest = text.substr(1);
        const auto number =
            static_cast<std::uint32_t>(text[0] == 'S' ? TakeDigits(rest, 2).value_or(0) : 0);
        const bool server = number >= 1 && number <= trace_.servers.size();
        named += server ? Name(NodeId{number}) : std::string(1, text[0]);
        text = server ? rest : text.substr(1);
    }
    return named;
}

std::string AnalysisReporter::Verdict(std::span<const TraceViolation> trace_violations,
                                      Language language) const {
    const bool own = trace_.system == &kJsonlFormat;
    if (trace_violations.empty() && !own) return {};
    std::string text = "\n";
    for (const TraceViolation& found_violation : trace_violations) {
        const LocalizedText what = FormatText(
            _("{property} is violated: {detail}"),
            {{"property", NamesOf(found_violation.violation.property)},
             {"detail", LocalizedText(WithNames(found_violation.violation.detail.In(language)))}});
        text += WithLines(what, Cited({found_violation.line})).In(language) + "\n";
    }
    const auto commits = [](const LogEvent& one) { return one.Is(LogEventKind::kCommits); };
    const bool whole = HasLogContents(trace_) && std::ranges::any_of(trace_.log_events, commits);
    const MsgId last = !own ? _("These are probably the logs of two clusters, or of one that was "
                                "recreated. In that case, the causes above are unreliable.")
                       : !trace_violations.empty() ? MsgId()
                       : whole                     ? _("All five properties hold in this run.")
                               : _("Election Safety holds in this run. Print \"log\" and "
                                   "\"commit\" too, to check all five properties.");
    return last.empty() ? text : text + last.In(language) + "\n";
}

}  // namespace raft::logs
