// Chooses the likely cause and the advice for the summary, and lays out the report.
#include "raft/log_analysis/text_report.h"

#include <algorithm>
#include <cstdlib>
#include <functional>
#include <iterator>
#include <map>
#include <utility>

#include "raft/log_analysis/jsonl_run.h"
#include "raft/log_analysis/log_format.h"
#include "raft/log_analysis/timestamps.h"

namespace raft::log_analysis {

namespace {

constexpr MsgId kCheckDisk =
    _("Measure the fsync latency of {old}'s disk, and look for other writers on it.");
constexpr MsgId kCheckStall =
    _("Check whether {old} was overloaded, and its machine for CPU starvation, swapping, VM pauses "
      "and disk latency.");
constexpr MsgId kCheckCrash =
    _("Read the error in the cited line. Restarting will not help if it repeats.");
constexpr MsgId kCheckExit =
    _("Check the service manager's and the kernel's log on {old} for a restart, a kill or a lack "
      "of memory.");
constexpr MsgId kCheckLink =
    _("Check that {peer} is running, and the network and firewall between it and {server}.");
constexpr MsgId kAddOlderLogs = _("Add older logs, and those of the other servers.");
constexpr MsgId kAddAllLogs = _("Add the log of each server, in a separate file.");
constexpr MsgId kCheckDebugLogs = _("Check the logs of all servers at debug level.");

struct CauseRow {
    CauseNames names{};
    MsgId advice{};
};

// In the order of `ChangeCause`.
constexpr CauseRow kCauseRows[] = {
    {{"started", "bootstrap"}},
    {{"handed-over", "transfer"}},
    {{"handed-over", "transfer-to-stop"}},
    {{"handed-over", "transfer-to-snapshot"}},
    {{"other", "priority-takeover"}},
    {{"handed-over", "removed"}},
    {{"other", "removed"}, _("Next time, transfer leadership before you remove the leader.")},
    {{"process-ended", "crash"}, kCheckCrash},
    {{"process-ended", "shutdown"},
     _("If the shutdown was not planned, find out what stopped {old}.")},
    {{"process-ended", "exit"}, kCheckExit},
    {{"restarted-all", "restart-all"},
     _("If this was not planned, look for a power failure or an update of all machines at once.")},
    {{"stood-still", "stall"}, kCheckStall},
    {{"stood-still", "slow-disk"}, kCheckDisk},
    {{"stood-still", "silence"}, kCheckStall},
    {{"cut-off", "partition"},
     _("Check the network between {old} and the other servers, in both directions.")},
    {{"lost-majority", "others-down"}, _("Find out why the other servers were down.")},
    {{"lost-majority", "new-member"},
     _("Start {other}, or check its address. Next time, add a member as a learner first.")},
    {{"lost-majority", "no-quorum"},
     _("Check whether the other servers were slow, down or partitioned from {old}.")},
    {{"disturbed-by-higher-term", "higher-term"},
     _("Find out why {other} was out of contact. Pre-vote, where available, prevents such "
       "elections.")},
    {{"cut-off", "minority"}},
    {{"disturbed-by-higher-term", "rival-candidate"}},
    {{"cut-off", "messages-lost"}},
    {{"other", "election-timeout"}},
    {{nullptr, "no-previous-leader"}, kAddOlderLogs},
    {{nullptr, "after-start"}, kAddOlderLogs},
    {{nullptr, "leader-between"}, kAddAllLogs},
    {{nullptr, "log-missing"}, _("Add the log of {old}.")},
    {{nullptr, "maybe-leader-between"}},  // See `AdviceOnGaps`.
    {{nullptr, "log-incomplete"},
     _("Check the rest of {old}'s log, and its machine's system log.")},
    {{nullptr, "no-quorum-or-stall"},
     _("Check the rest of {old}'s log, and its machine's system log.")},
    {{nullptr, "transfer-or-election"}, kCheckDebugLogs},
    {{nullptr, "pause-or-partition"},
     _("Check the load of {old}'s machine and disk, and then its network.")},
    {{nullptr, "exit-or-partition"}, kCheckExit},
    {{nullptr, "either-unreachable"},
     _("Check the log of {other} at that time, and the load of {old}'s machine.")},
    {{nullptr, "no-evidence"}, kCheckDebugLogs},
};
static_assert(std::size(kCauseRows) == kChangeCauseCount);

struct ObstacleText {
    MsgId clause{};
    MsgId advice{};
};

ObstacleText TextOfObstacle(const ClusterTrace& trace, const LogEvent& line) {
    switch (line.detail) {
        case EventDetail::kLogBehind:
            return {_("{peer} rejected it because its log is behind"),
                    _("{peer} will not vote for {server} with that log. Check why {peer}, or "
                      "another server with a longer log, does not win.")};
        case EventDetail::kAlreadyVoted:
            return {_("{peer} had already voted in that term"),
                    _("If split votes repeat, check whether disk or network latency is close to "
                      "the election timeout.")};
        case EventDetail::kNotVoter:
            return {_("{peer} does not count it as a voter"),
                    _("Compare the member lists of {server} and {peer}.")};
        case EventDetail::kNoRoute:
            return {_("there is no route to {peer}"), kCheckLink};
        case EventDetail::kNoSuchHost:
            return {_("the name of {peer} does not resolve"), _("Check the DNS record of {peer}.")};
        case EventDetail::kTls:
            return {_("the TLS handshake with {peer} fails"),
                    _("Check the peer certificates of {server} and {peer}: expiry, names and CA.")};
        case EventDetail::kOtherCluster:
            return {_("{peer} has another cluster ID"),
                    _("Find out which of {server} and {peer} was initialized again.")};
        default:
            break;
    }
    switch (line.event_kind) {
        case LogEventKind::kConnectionRefused:
            return {_("{peer} refuses connections"),
                    _("Start {peer}, or check why it does not listen on its peer address.")};
        case LogEventKind::kConnectionClosed:
            return {_("{peer} closed its connection"), kCheckLink};
        case LogEventKind::kUnresponsive:
            return {_("{peer} does not reply"), kCheckLink};
        case LogEventKind::kKeepsLeader:
            // In old releases of etcd, the lease can outlast the leader.
            return {trace.system == &kEtcd
                        ? _("{peer} ignored it because the leader lease had not expired")
                        : _("{peer} ignored it because it still had a leader"),
                    _("Check the network between {server} and the leader.")};
        default:
            return {_("{peer} rejected it"), _("The log of {peer} says why it rejected {server}.")};
    }
}

// Formats a text about the candidate and the other server of an obstacle.
LocalizedText AboutObstacle(const ClusterTrace& trace, const MsgId& wording, NodeId candidate,
                            const LogEvent& line) {
    const NodeId peer = line.server == candidate ? line.peer : line.server;
    const std::string name = peer != kNobody   ? trace[peer].name
                             : line.index != 0 ? trace.addresses[line.index - 1]
                                               : "?";
    return FormatText(wording, {{"server", trace[candidate].name}, {"peer", name}});
}

// Returns the downtime in which the last leader is at the end of the logs, or null.
const Incident* FindLastLeaderDown(const LogAnalysis& analysis) {
    const auto down = std::ranges::find_if(analysis.incidents, [&](const Incident& incident) {
        return incident.kind == Incident::Kind::kDown && !incident.until && analysis.last &&
               incident.server == analysis.last->leader && incident.from > analysis.last->at;
    });
    return down == analysis.incidents.end() ? nullptr : &*down;
}

// Returns what to check if a leader or a candidate may be missing from the logs.
MsgId AdviceOnGaps(const ClusterTrace& trace) {
    // If followers write nothing, the logs of servers that never led are not part of the trace.
    const bool complete = trace.servers.size() >= (trace.logs_step_down ? 3U : 2U) &&
                          std::ranges::none_of(trace.servers, [](const TraceServer& server) {
                              return server.files.empty() || server.shares_file;
                          });
    return complete ? kCheckDebugLogs : kAddAllLogs;
}

// Returns the last change or, if a leader may be missing before it, the end of the last known one.
// REQUIRES: `changes` is not empty.
const LeaderChange& ChangeToExplain(const std::vector<LeaderChange>& changes) {
    if (changes.size() == 1 || changes.back().diagnosis.cause != ChangeCause::kLeaderBetween)
        return changes.back();
    const LeaderChange& before = changes.end()[-2];
    return before.to.leader == kNobody && before.diagnosis.known() ? before : changes.back();
}

// Ranks an incident for the summary; 0 if it is not worth mentioning there. It is `is_urgent` if it
// lasts to the end of the logs, or if they show no change of leader.
int Severity(const Incident& incident, Outcome::State state, bool is_urgent) {
    using Kind = Incident::Kind;
    const LogEvent& line = *incident.evidence[0];
    if (incident.kind == Kind::kError && line.Is(LogEventKind::kError)) {
        // A working cluster may have misconfigured clients.
        return line.IsLocalError() || state != Outcome::State::kLeader ? 4 : 0;
    }
    if (incident.kind == Kind::kLeft && line.peer == line.server) return is_urgent ? 4 : 0;
    if (incident.kind == Kind::kSlowDisk) return 3;
    if (incident.kind == Kind::kStall) return 2;
    const bool by_peer = line.IsConnectionError() && line.server != kNobody && incident.count > 0;
    return by_peer && is_urgent ? 1 : 0;
}

// Returns what to check on {old}, for a stall, a slow disk, a removal or an error that it logged.
MsgId AdviceOnIncident(const Incident& incident) {
    if (incident.kind == Incident::Kind::kLeft)
        return _("If {old} should still be a member, add it again with an empty data directory.");
    if (incident.kind != Incident::Kind::kError)
        return incident.kind == Incident::Kind::kSlowDisk ? kCheckDisk : kCheckStall;
    switch (incident.evidence[0]->detail) {
        case EventDetail::kDiskFull:
            return _("Free disk space on {old}.");
        case EventDetail::kCannotListen:
            return _("Check that the address in the cited line is {old}'s own, and not in use.");
        case EventDetail::kTls:
            return _("Check the certificates of {old} and its peers: expiry, names and CA.");
        default:
            return _("Find out whether {old} or the other server was initialized again.");
    }
}

// Counts the leader changes by cause, most frequent first: "slow-disk 31, unknown 2".
LocalizedText TallyOfCauses(const std::vector<LeaderChange>& changes) {
    std::map<std::string, int> counts;
    int total = 0;
    for (const LeaderChange& change : changes) {
        if (change.to.leader == kNobody) continue;
        counts[change.diagnosis.known() ? NamesOfCause(change.diagnosis).cause : "unknown"] += 1;
        total += 1;
    }
    if (total < 2) return {};
    std::multimap<int, std::string, std::greater<>> by_count;
    for (const auto& [cause, count] : counts) by_count.emplace(count, cause);
    std::string tally;
    for (const auto& [count, cause] : by_count)
        tally += (tally.empty() ? "" : ", ") + cause + " " + std::to_string(count);
    return FormatText(_("{n} elections, by cause: {reasons}."),
                      {{"n", total}, {"reasons", LocalizedText(tally)}});
}

}  // namespace

CauseNames NamesOfCause(const Diagnosis& diagnosis) {
    CauseNames names = kCauseRows[static_cast<std::size_t>(diagnosis.cause)].names;
    if (diagnosis.then_ended) names.why = "process-ended";
    return names;
}

// ---- Summary ----

std::string TextReport::When(const LogEvent& line) const {
    if (trace_.has_timestamps) return reporter_.Time(line.at);
    return trace_.files[line.file] + ":" + std::to_string(line.line);
}

LocalizedText TextReport::DescribeState() const {
    const std::optional<LeaderTerm>& last = analysis_.last;
    const LocalizedText leader =
        !last ? LocalizedText()
        : last->last_term == 0
            ? LocalizedText(reporter_.Name(last->leader))
            : FormatText(_("{server} (term {term})"),
                         {{"server", reporter_.Name(last->leader)}, {"term", last->last_term}});
    if (outcome_.state == Outcome::State::kLeader) {
        const bool covered =
            trace_.logs_step_down && trace_.Covers(last->leader, trace_.ends_at, trace_.ends_at);
        return FormatText(
            covered ? _("{leader} leads at the end of its log.")
                    : _("The last known leader is {leader}; no later line contradicts that."),
            {{"leader", leader}});
    }
    LocalizedText state =
        outcome_.state == Outcome::State::kNoLeader
            ? _("There is no working leader: too many voters are down or without a leader.")
            : _("These logs do not show who leads, if anyone.");
    if (!last) return state;
    return FollowedBy(
        state, FormatText(_("The last leader that they name is {leader}."), {{"leader", leader}}));
}

bool TextReport::ExplainByCrash(Summary& summary) const {
    for (auto incident = analysis_.incidents.rbegin(); incident != analysis_.incidents.rend();
         ++incident) {
        if (incident->kind != Incident::Kind::kCrashed) continue;
        const auto later = events_.Of(incident->server, *incident->until + 1, trace_.ends_at);
        if (LogEventIndex::First(later, LogEventKind::kWins, LogEventKind::kSeesLeader) != nullptr)
            continue;
        summary.cause = reporter_.Describe(*incident);
        summary.next =
            incident->evidence.back()->detail != EventDetail::kLostEntries
                ? LocalizedText(kCheckCrash)
                : FormatText(_("{server} has lost entries that it had acknowledged. Remove it from "
                               "the cluster, and add it again with an empty data directory."),
                             {{"server", reporter_.Name(incident->server)}});
        return true;
    }
    return false;
}

bool TextReport::ExplainByCampaign(Summary& summary) const {
    const Campaign* worst = nullptr;
    const auto rank = [](const Campaign& candidate) {
        return std::pair(candidate.unreachable(), candidate.obstacles.size());
    };
    for (const LeaderlessServer& server : outcome_.leaderless) {
        const Campaign& campaign = server.campaign;
        const auto own =
            events_.Of(campaign.server, server.since != nullptr ? server.since->at : trace_.ends_at,
                       trace_.ends_at);
        const auto not_voter = std::ranges::find_if(own, [](const LogEvent* line) {
            return line->Is(LogEventKind::kHasNoLeader) && line->detail == EventDetail::kNotVoter;
        });
        if (not_voter != own.end() && campaign.rounds == 0) {
            const std::string name = reporter_.Name(campaign.server);
            summary.cause = reporter_.Sentence(
                FormatText(
                    _("{server} does not campaign, because it is not a voter in its configuration"),
                    {{"server", name}}),
                {*not_voter});
            summary.next = FormatText(
                _("Check that the cluster was bootstrapped, and that {server} has joined it."),
                {{"server", name}});
            return true;
        }
        const bool tried =
            campaign.rounds > 0 || campaign.obstacles.size() > campaign.unreachable();
        // A change of leader explains more than the rejection of some candidate.
        if (server.since == nullptr && !analysis_.changes.empty()) continue;
        if (tried && (worst == nullptr || rank(campaign) > rank(*worst))) worst = &campaign;
    }
    if (worst == nullptr || worst->obstacles.empty()) return false;
    const std::size_t reachable = worst->voters - std::min(worst->unreachable(), worst->voters);
    const bool too_few = reachable < worst->votes_needed;
    constexpr MsgId kTooFew =
        _("{server} reaches at most {n} of the {needed} voters that it needs, counting itself: "
          "{obstacles}");
    const MsgId failed = worst->rounds > 0 ? _("{server} has not won an election: {obstacles}")
                                           : _("{server} asked for votes, but {obstacles}");
    summary.cause = reporter_.Sentence(
        FormatText(too_few ? kTooFew : failed, {{"server", reporter_.Name(worst->server)},
                                                {"n", std::max<std::size_t>(reachable, 1)},
                                                {"needed", worst->votes_needed},
                                                {"obstacles", DescribeObstacles(*worst)}}),
        worst->obstacles);
    const bool one_advice = std::ranges::all_of(worst->obstacles, [](const LogEvent* line) {
        return line->detail == EventDetail::kLogBehind;
    });
    const std::size_t advised = std::min<std::size_t>(worst->obstacles.size(), one_advice ? 1 : 2);
    for (const LogEvent* line : std::span(worst->obstacles).first(advised)) {
        summary.next = FollowedBy(
            summary.next,
            AboutObstacle(trace_, TextOfObstacle(trace_, *line).advice, worst->server, *line));
    }
    return true;
}

bool TextReport::ExplainByChange(Summary& summary, std::size_t groups) const {
    if (analysis_.changes.empty()) return false;
    const LeaderChange& change = ChangeToExplain(analysis_.changes);
    const bool after_gap = &change != &analysis_.changes.back();
    const Diagnosis& diagnosis = change.diagnosis;
    const std::string time = reporter_.Time(change.to.at);
    if (diagnosis.cause == ChangeCause::kAfterStart) {
        summary.cause = reporter_.Sentence(
            FormatText(groups > 1
                           ? _("{server} started at {time}, and about {length} later it led {n} "
                               "Raft groups")
                           : _("{server} started at {time}, and {length} later it won an election"),
                       {{"server", reporter_.Name(change.to.leader)},
                        {"time", When(*diagnosis.evidence[0])},
                        {"length", reporter_.Length(diagnosis.length)},
                        {"n", groups}}),
            diagnosis.evidence);
    } else {
        const MsgId pattern =
            after_gap                                   ? _("The loss of the leader {old}")
            : time.empty()                              ? _("The last change of leader")
            : change.to.timing != ElectionTiming::kLate ? _("The last change of leader, at {time},")
            : change.to.leader != kNobody ? _("The last change of leader, at {time} or earlier,")
                                          : _("The last change of leader, at {time} or later,");
        const LocalizedText when =
            FormatText(pattern, {{"time", time}, {"old", reporter_.Name(change.from)}});
        summary.cause = reporter_.Sentence(
            FormatText(diagnosis.known() ? _("{change} happened because {why}")
                                         : _("{change} has no known cause: {why}"),
                       {{"change", when}, {"why", reporter_.DescribeCause(change)}}),
            diagnosis.evidence);
    }
    const MsgId advice = diagnosis.cause == ChangeCause::kLeaderBetween
                             ? AdviceOnGaps(trace_)
                             : kCauseRows[static_cast<std::size_t>(diagnosis.cause)].advice;
    if (!advice.empty() &&
        (change.to.proof == nullptr || change.to.proof->voters != 1 || diagnosis.known()))
        summary.next = FormatText(advice, {{"old", reporter_.Name(change.from)},
                                           {"other", reporter_.NameOrDescribe(diagnosis.other)}});
    return true;
}

void TextReport::MentionIncident(Summary& summary, bool explained) const {
    const auto rank = [&](const Incident& incident) {
        const bool is_urgent =
            analysis_.changes.empty() ||
            incident.until.value_or(incident.from) >= trace_.ends_at - 6 * kSecond;
        return std::pair(Severity(incident, outcome_.state, is_urgent), incident.longest);
    };
    const Micros recent =
        (analysis_.changes.empty() ? trace_.ends_at : analysis_.changes.back().to.at) -
        600 * kSecond;
    const Incident* worst = nullptr;
    for (const Incident& incident : analysis_.incidents) {
        const bool urgent = incident.kind == Incident::Kind::kError && *incident.until >= recent &&
                            incident.evidence[0]->IsLocalError();
        if (rank(incident).first == 0 || (explained && !urgent)) continue;
        if (worst == nullptr || rank(incident) >= rank(*worst)) worst = &incident;
    }
    if (worst == nullptr) return;
    const bool remote =
        worst->kind == Incident::Kind::kUnresponsive || worst->kind == Incident::Kind::kDown;
    const LogEvent& line = *worst->evidence[0];
    const LocalizedText advice =
        remote ? AboutObstacle(trace_, TextOfObstacle(trace_, line).advice, line.server, line)
               : FormatText(AdviceOnIncident(*worst), {{"old", reporter_.Name(worst->server)}});
    summary.cause = FollowedBy(summary.cause, reporter_.Describe(*worst));
    summary.next = FollowedBy(advice, summary.next);
}

bool TextReport::FindLikelyCause(Summary& summary, std::size_t groups) const {
    if (outcome_.state != Outcome::State::kLeader &&
        (ExplainByCrash(summary) || ExplainByCampaign(summary)))
        return true;
    const bool has_successor =
        analysis_.changes.empty() || analysis_.changes.back().to.leader != kNobody;
    const Incident* const down = FindLastLeaderDown(analysis_);
    if (outcome_.state != Outcome::State::kLeader && has_successor && down != nullptr) {
        summary.cause = reporter_.Describe(*down);
        summary.next = FormatText(kCheckExit, {{"old", reporter_.Name(down->server)}});
        return true;
    }
    if (ExplainByChange(summary, groups))
        return ChangeToExplain(analysis_.changes).diagnosis.known();
    return ExplainByCrash(summary) || ExplainByCampaign(summary);
}

Summary TextReport::Summarize(std::size_t groups) const {
    Summary summary{DescribeState()};
    if (trace_.system == &kJsonlFormat) return summary;
    const bool explained = FindLikelyCause(summary, groups);
    if (summary.cause.empty() && !outcome_.leaderless.empty()) {
        summary.cause = _("These lines do not prove why no leader is elected.");
        summary.next = AdviceOnGaps(trace_);
    } else if (summary.cause.empty()) {
        const bool tried = std::ranges::any_of(trace_.log_events, [](const LogEvent& event) {
            using enum LogEventKind;
            return event.Is(kTimesOut, kAsksPreVote, kCampaigns, kVotes, kRejectsVote, kKeepsLeader,
                            kHasNoLeader);
        });
        summary.cause = tried ? _("These logs show only part of an election.")
                              : _("These logs show no election.");
    }
    MentionIncident(summary, explained);
    return summary;
}

// ---- Campaigns ----

LocalizedText TextReport::DescribeObstacles(const Campaign& campaign) const {
    LocalizedText clauses;
    for (const LogEvent* line : campaign.obstacles) {
        const LocalizedText clause =
            AboutObstacle(trace_, TextOfObstacle(trace_, *line).clause, campaign.server, *line);
        clauses = clauses.empty() ? clause
                                  : FormatText(_("{first}; {second}"),
                                               {{"first", clauses}, {"second", clause}});
    }
    return clauses;
}

LocalizedText TextReport::Describe(const LeaderlessServer& server) const {
    const Campaign& campaign = server.campaign;
    const std::string name = reporter_.Name(campaign.server);
    LocalizedText text =
        server.since == nullptr
            ? reporter_.Sentence(FormatText(_("{server} asked for votes"), {{"server", name}}), {})
            : reporter_.Sentence(
                  FormatText(server.lost == kNobody
                                 ? _("{server} has had no leader since {time} or earlier")
                                 : _("{server} lost its leader {old} at {time}, and no later line "
                                     "shows a new one"),
                             {{"server", name},
                              {"old", reporter_.Name(server.lost)},
                              {"time", When(*server.since)}}),
                  {server.since});
    if (campaign.rounds > 0) {
        text = FollowedBy(text,
                          FormatText(campaign.rounds == 1 ? _("It campaigned at least once.")
                                                          : _("It campaigned at least {n} times."),
                                     {{"n", campaign.rounds}}));
    }
    // Many terms without an entry show that it has been without a leader for long.
    if (const LogEvent* const last = campaign.last_request;
        last != nullptr && last->term >= last->last_log_term + 10) {
        text = FollowedBy(
            text,
            FormatText(_("It has reached term {term}, but its last entry is from term {last}."),
                       {{"term", last->term}, {"last", last->last_log_term}}));
    }
    if (campaign.votes_needed > 1)
        text =
            FollowedBy(text, FormatText(_("It needs {n} votes."), {{"n", campaign.votes_needed}}));
    if (campaign.obstacles.empty()) return text;
    return FollowedBy(text,
                      reporter_.Sentence(FormatText(_("Obstacles: {obstacles}"),
                                                    {{"obstacles", DescribeObstacles(campaign)}}),
                                         campaign.obstacles));
}

LocalizedText TextReport::Describe(const Incident& incident) const {
    LocalizedText text = reporter_.Describe(incident);
    if (incident.kind != Incident::Kind::kFailedElections) return text;
    const Campaign campaign = ReviewCampaign(trace_, events_, incident.server, incident.from,
                                             *incident.until + trace_.election_timeout / 2);
    if (campaign.obstacles.empty()) return text;
    return FollowedBy(text,
                      reporter_.Sentence(FormatText(_("At that time: {obstacles}"),
                                                    {{"obstacles", DescribeObstacles(campaign)}}),
                                         campaign.obstacles));
}

// ---- Layout ----

LocalizedText TextReport::DescribeServer(NodeId id) const {
    const TraceServer& server = trace_[id];
    const ClockOffset& clock = server.clock;
    std::string description = server.name;
    for (const std::string& name : server.other_names) description += " = " + name;
    if (server.files.empty())
        return FormatText(_("{who}: no log was identified as its own"),
                          {{"who", LocalizedText(description)}});
    for (const std::uint32_t file : server.files)
        description += (file == server.files[0] ? ": " : ", ") + trace_.files[file];
    if (trace_.reference == kNobody) return LocalizedText(description);
    const MsgId pattern = id == trace_.reference ? _("{who}; all times are as in its log")
                          : clock.basis == ClockOffset::Basis::kUnknown && clock.ahead == 0
                              ? _("{who}; no line shows whether its clock is right")
                          : clock.ahead == 0 ? _("{who}; its clock agrees ({sure})")
                          : clock.ahead > 0  ? _("{who}; its clock is {by} s ahead ({sure})")
                                             : _("{who}; its clock is {by} s behind ({sure})");
    const MsgId certainty =
        clock.basis == ClockOffset::Basis::kProved      ? _("proven to within {doubt}")
        : clock.basis == ClockOffset::Basis::kEstimated ? _("estimated to within {doubt}")
                                                        : _("uncertain");
    return FormatText(
        pattern,
        {{"who", LocalizedText(description)},
         {"by", SecondsText(std::abs(clock.ahead), 3)},
         {"sure", FormatText(certainty, {{"doubt", reporter_.Length(clock.uncertainty +
                                                                    kMillisecond - 1)}})}});
}

std::string TextReport::Timeline(Language language) const {
    const auto line = [&](const LocalizedText& phrase) { return phrase.In(language) + "\n"; };
    const std::string first_day = reporter_.Date(trace_.log_events[0].at);
    std::string day = first_day;
    const auto row = [&](Micros at, const LocalizedText& what) {
        if (!trace_.has_timestamps) return "  " + line(what);
        const std::string date = reporter_.Date(at);
        const bool dated = trace_.system != &kJsonlFormat && std::exchange(day, date) != date;
        return (dated ? "  " + date + "\n" : "") + "  " + reporter_.Time(at) + "  " + line(what);
    };
    std::string text;
    if (analysis_.before || !analysis_.changes.empty()) text += "\n" + line(_("Leaders:"));
    if (analysis_.before) {
        text += "  " + line(reporter_.Sentence(
                           FormatText(_("The first leader that the logs name is {server}"),
                                      {{"server", reporter_.Name(analysis_.before->leader)}}),
                           {analysis_.before->proof}));
    }
    for (const LeaderChange& change : analysis_.changes)
        text += row(change.to.at, reporter_.Describe(change));
    std::string others;
    for (const Incident& incident : analysis_.incidents) {
        // These repeat a slow disk or the cause of a change, for the replay.
        if ((incident.kind == Incident::Kind::kStall &&
             incident.evidence[0]->Is(LogEventKind::kSlowDisk)) ||
            (incident.kind == Incident::Kind::kUnresponsive && incident.count == 0))
            continue;
        others += row(incident.from, Describe(incident));
    }
    return others.empty() ? text : text + "\n" + line(_("Other events:")) + others;
}

std::string TextReport::Text(Language language, std::span<const std::string> similar_groups) const {
    constexpr std::size_t kGroupsNamed = 5;
    const auto line = [&](const LocalizedText& phrase) { return phrase.In(language) + "\n"; };
    const auto part = [&](const MsgId& wording, const LocalizedText& what) {
        return what.empty() ? "" : line(FormatText(wording, {{"what", what}}));
    };
    std::string text = line(reporter_.Title());
    std::string names;
    for (std::size_t i = 0; i < std::min(similar_groups.size(), kGroupsNamed + 1); ++i)
        names += (i == 0 ? "" : ", ") + (i == kGroupsNamed ? "..." : similar_groups[i]);
    if (!similar_groups.empty()) {
        text += line(FormatText(_("Groups with the same leaders at about the same times, each with "
                                  "its own terms ({n}): {groups}"),
                                {{"n", similar_groups.size()}, {"groups", LocalizedText(names)}}));
    }
    const Summary summary = Summarize(similar_groups.size() + 1);
    text += "\n" + part(_("At the end: {what}"), summary.state) +
            part(_("Likely cause: {what}"), summary.cause) +
            part(_("Check next: {what}"), summary.next) +
            part(_("In total: {what}"), TallyOfCauses(analysis_.changes));
    if (!outcome_.leaderless.empty()) text += "\n" + line(_("Servers without a leader:"));
    for (const LeaderlessServer& server : outcome_.leaderless)
        text += "  " + line(Describe(server));
    text += Timeline(language);
    if (!trace_.run) {
        text += "\n" + line(_("Servers:"));
        for (const NodeId id : trace_.ids()) text += "  " + line(DescribeServer(id));
    }
    if (!trace_.has_timestamps)
        text += line(_("Not all logs have timestamps, so events are ordered by line and term."));
    return text;
}

std::string TextReport::WithNames(std::string_view text) const {
    std::string named;
    while (!text.empty()) {
        std::string_view rest = text.substr(1);
        const auto number =
            static_cast<std::uint32_t>(text[0] == 'S' ? TakeDigits(rest, 2).value_or(0) : 0);
        const bool server = number >= 1 && number <= trace_.servers.size();
        named += server ? reporter_.Name(NodeId{number}) : std::string(1, text[0]);
        text = server ? rest : text.substr(1);
    }
    return named;
}

std::string TextReport::Verdict(std::span<const TraceViolation> trace_violations,
                                Language language) const {
    if (trace_violations.empty() && !trace_.run) return {};
    std::string text = "\n";
    for (const TraceViolation& found : trace_violations) {
        const LocalizedText what =
            FormatText(_("{property} is violated: {detail}"),
                       {{"property", NamesOf(found.violation.property)},
                        {"detail", LocalizedText(WithNames(found.violation.detail.In(language)))}});
        text += reporter_.Sentence(what, {found.line}).In(language) + "\n";
    }
    const auto line = [&](const LocalizedText& phrase) { return phrase.In(language) + "\n"; };
    if (!trace_.run) {
        return text + line(_("These are probably the logs of two clusters, or of one that was "
                             "recreated. In that case, the causes above are unreliable."));
    }
    const JsonlRun& run = *trace_.run;
    if (!trace_violations.empty() && !run.has_verdict && (run.term_decrease || !run.complete))
        text += line(_("The trace itself may be at fault; see the warnings at the top."));
    for (const JsonlFailure& failure : run.failures) {
        if (!failure.property)
            text += line(DescribeTestFailure(failure, trace_.files[failure.line.file]));
    }
    return trace_violations.empty() ? text + line(JsonlConclusion(trace_)) : text;
}

}  // namespace raft::log_analysis
