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
LocalizedText AboutObstacle(const ClusterTrace& trace, const MsgId& words, NodeId candidate,
                            const LogEvent& line) {
    const NodeId peer = line.server == candidate ? line.peer : line.server;
    const std::string name = peer != kNobody   ? trace[peer].name
                             : line.index != 0 ? trace.addresses[line.index - 1]
                                               : "?";
    return FormatText(words, {{"server", trace[candidate].name}, {"peer", name}});
}

// Returns the downtime in which the last leader is at the end of the logs, or null.
const Incident* FindLastLeaderDown(const LogAnalysis& analysis) {
    const auto down = std::ranges::find_if(analysis.incidents, [&](const Incident& one) {
        return one.kind == Incident::Kind::kDown && !one.until && analysis.last &&
               one.server == analysis.last->leader && one.from > analysis.last->at;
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
const LeaderChange& ChangeToBlame(const std::vector<LeaderChange>& changes) {
    if (changes.size() == 1 || changes.back().reason.cause != ChangeCause::kLeaderBetween)
        return changes.back();
    const LeaderChange& before = changes.end()[-2];
    return before.to.leader == kNobody && before.reason.known() ? before : changes.back();
}

// Ranks an incident for the summary; 0 if it is not worth mentioning there. It is `pressing` if it
// lasts to the end of the logs, or if they show no change of leader.
int Severity(const Incident& incident, Outcome::State state, bool pressing) {
    using Kind = Incident::Kind;
    const LogEvent& line = *incident.evidence[0];
    if (incident.kind == Kind::kError && line.Is(LogEventKind::kError)) {
        // A working cluster may have misconfigured clients.
        return line.IsLocalError() || state != Outcome::State::kLeader ? 4 : 0;
    }
    if (incident.kind == Kind::kLeft && line.peer == line.server) return pressing ? 4 : 0;
    if (incident.kind == Kind::kSlowDisk) return 3;
    if (incident.kind == Kind::kStall) return 2;
    const bool by_peer = line.IsConnectionError() && line.server != kNobody && incident.count > 0;
    return by_peer && pressing ? 1 : 0;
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
        counts[change.reason.known() ? NamesOfCause(change.reason).cause : "unknown"] += 1;
        total += 1;
    }
    if (total < 2) return {};
    std::multimap<int, std::string, std::greater<>> by_count;
    for (const auto& [word, count] : counts) by_count.emplace(count, word);
    std::string all;
    for (const auto& [count, word] : by_count)
        all += (all.empty() ? "" : ", ") + word + " " + std::to_string(count);
    return FormatText(_("{n} elections, by cause: {reasons}."),
                      {{"n", total}, {"reasons", LocalizedText(all)}});
}

}  // namespace

CauseNames NamesOfCause(const Diagnosis& reason) {
    CauseNames names = kCauseRows[static_cast<std::size_t>(reason.cause)].names;
    if (reason.then_ended) names.why = "process-ended";
    return names;
}

// ---- Summary ----

std::string TextReport::When(const LogEvent& line) const {
    if (trace_.has_timestamps) return words_.Time(line.at);
    return trace_.files[line.file] + ":" + std::to_string(line.line);
}

LocalizedText TextReport::DescribeState() const {
    const std::optional<LeaderTerm>& last = analysis_.last;
    const LocalizedText leader =
        !last ? LocalizedText()
        : last->last_term == 0
            ? LocalizedText(words_.Name(last->leader))
            : FormatText(_("{server} (term {term})"),
                         {{"server", words_.Name(last->leader)}, {"term", last->last_term}});
    if (outcome_.state == Outcome::State::kLeader) {
        const bool own =
            trace_.logs_step_down && trace_.Covers(last->leader, trace_.ends_at, trace_.ends_at);
        return FormatText(
            own ? _("{leader} leads at the end of its log.")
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

bool TextReport::BlameCrash(Summary& summary) const {
    for (auto one = analysis_.incidents.rbegin(); one != analysis_.incidents.rend(); ++one) {
        if (one->kind != Incident::Kind::kCrashed) continue;
        const auto later = lines_.Of(one->server, *one->until + 1, trace_.ends_at);
        if (LogEventIndex::First(later, LogEventKind::kWins, LogEventKind::kSeesLeader) != nullptr)
            continue;
        summary.cause = words_.Describe(*one);
        summary.next =
            one->evidence.back()->detail != EventDetail::kLostEntries
                ? LocalizedText(kCheckCrash)
                : FormatText(_("{server} has lost entries that it had acknowledged. Remove it from "
                               "the cluster, and add it again with an empty data directory."),
                             {{"server", words_.Name(one->server)}});
        return true;
    }
    return false;
}

bool TextReport::BlameCampaign(Summary& summary) const {
    const Campaign* worst = nullptr;
    const auto rank = [](const Campaign& one) {
        return std::pair(one.unreachable(), one.obstacles.size());
    };
    for (const LeaderlessServer& server : outcome_.leaderless) {
        const Campaign& campaign = server.campaign;
        const auto own =
            lines_.Of(campaign.server, server.since != nullptr ? server.since->at : trace_.ends_at,
                      trace_.ends_at);
        const auto barred = std::ranges::find_if(own, [](const LogEvent* line) {
            return line->Is(LogEventKind::kHasNoLeader) && line->detail == EventDetail::kNotVoter;
        });
        if (barred != own.end() && campaign.rounds == 0) {
            const std::string name = words_.Name(campaign.server);
            summary.cause = words_.Sentence(
                FormatText(
                    _("{server} does not campaign, because it is not a voter in its configuration"),
                    {{"server", name}}),
                {*barred});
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
    summary.cause = words_.Sentence(
        FormatText(too_few ? kTooFew : failed, {{"server", words_.Name(worst->server)},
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

bool TextReport::BlameChange(Summary& summary, std::size_t groups) const {
    if (analysis_.changes.empty()) return false;
    const LeaderChange& change = ChangeToBlame(analysis_.changes);
    const bool after_gap = &change != &analysis_.changes.back();
    const Diagnosis& reason = change.reason;
    const std::string time = words_.Time(change.to.at);
    if (reason.cause == ChangeCause::kAfterStart) {
        summary.cause = words_.Sentence(
            FormatText(groups > 1
                           ? _("{server} started at {time}, and about {length} later it led {n} "
                               "Raft groups")
                           : _("{server} started at {time}, and {length} later it won an election"),
                       {{"server", words_.Name(change.to.leader)},
                        {"time", When(*reason.evidence[0])},
                        {"length", words_.Length(reason.length)},
                        {"n", groups}}),
            reason.evidence);
    } else {
        const MsgId which =
            after_gap                                   ? _("The loss of the leader {old}")
            : time.empty()                              ? _("The last change of leader")
            : change.to.timing != ElectionTiming::kLate ? _("The last change of leader, at {time},")
            : change.to.leader != kNobody ? _("The last change of leader, at {time} or earlier,")
                                          : _("The last change of leader, at {time} or later,");
        const LocalizedText when =
            FormatText(which, {{"time", time}, {"old", words_.Name(change.from)}});
        summary.cause =
            words_.Sentence(FormatText(reason.known() ? _("{change} happened because {why}")
                                                      : _("{change} has no known cause: {why}"),
                                       {{"change", when}, {"why", words_.DescribeCause(change)}}),
                            reason.evidence);
    }
    const MsgId advice = reason.cause == ChangeCause::kLeaderBetween
                             ? AdviceOnGaps(trace_)
                             : kCauseRows[static_cast<std::size_t>(reason.cause)].advice;
    if (!advice.empty() &&
        (change.to.proof == nullptr || change.to.proof->voters != 1 || reason.known()))
        summary.next = FormatText(advice, {{"old", words_.Name(change.from)},
                                           {"other", words_.NameOrDescribe(reason.other)}});
    return true;
}

void TextReport::MentionIncident(Summary& summary, bool explained) const {
    const auto rank = [&](const Incident& one) {
        const bool pressing = analysis_.changes.empty() ||
                              one.until.value_or(one.from) >= trace_.ends_at - 6 * kSecond;
        return std::pair(Severity(one, outcome_.state, pressing), one.longest);
    };
    const Micros recent =
        (analysis_.changes.empty() ? trace_.ends_at : analysis_.changes.back().to.at) -
        600 * kSecond;
    const Incident* worst = nullptr;
    for (const Incident& one : analysis_.incidents) {
        const bool urgent = one.kind == Incident::Kind::kError && *one.until >= recent &&
                            one.evidence[0]->IsLocalError();
        if (rank(one).first == 0 || (explained && !urgent)) continue;
        if (worst == nullptr || rank(one) >= rank(*worst)) worst = &one;
    }
    if (worst == nullptr) return;
    const bool remote =
        worst->kind == Incident::Kind::kUnresponsive || worst->kind == Incident::Kind::kDown;
    const LogEvent& line = *worst->evidence[0];
    const LocalizedText advice =
        remote ? AboutObstacle(trace_, TextOfObstacle(trace_, line).advice, line.server, line)
               : FormatText(AdviceOnIncident(*worst), {{"old", words_.Name(worst->server)}});
    summary.cause = FollowedBy(summary.cause, words_.Describe(*worst));
    summary.next = FollowedBy(advice, summary.next);
}

bool TextReport::Blame(Summary& summary, std::size_t groups) const {
    if (outcome_.state != Outcome::State::kLeader &&
        (BlameCrash(summary) || BlameCampaign(summary)))
        return true;
    const bool has_successor =
        analysis_.changes.empty() || analysis_.changes.back().to.leader != kNobody;
    const Incident* const down = FindLastLeaderDown(analysis_);
    if (outcome_.state != Outcome::State::kLeader && has_successor && down != nullptr) {
        summary.cause = words_.Describe(*down);
        summary.next = FormatText(kCheckExit, {{"old", words_.Name(down->server)}});
        return true;
    }
    if (BlameChange(summary, groups)) return ChangeToBlame(analysis_.changes).reason.known();
    return BlameCrash(summary) || BlameCampaign(summary);
}

Summary TextReport::Summarize(std::size_t groups) const {
    Summary summary{DescribeState()};
    if (trace_.system == &kJsonlFormat) return summary;
    const bool explained = Blame(summary, groups);
    if (summary.cause.empty() && !outcome_.leaderless.empty()) {
        summary.cause = _("These lines do not prove why no leader is elected.");
        summary.next = AdviceOnGaps(trace_);
    } else if (summary.cause.empty()) {
        const bool tried = std::ranges::any_of(trace_.log_events, [](const LogEvent& one) {
            using enum LogEventKind;
            return one.Is(kTimesOut, kAsksPreVote, kCampaigns, kVotes, kRejectsVote, kKeepsLeader,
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
    LocalizedText all;
    for (const LogEvent* line : campaign.obstacles) {
        const LocalizedText one =
            AboutObstacle(trace_, TextOfObstacle(trace_, *line).clause, campaign.server, *line);
        all = all.empty() ? one
                          : FormatText(_("{first}; {second}"), {{"first", all}, {"second", one}});
    }
    return all;
}

LocalizedText TextReport::Describe(const LeaderlessServer& server) const {
    const Campaign& campaign = server.campaign;
    const std::string name = words_.Name(campaign.server);
    LocalizedText text =
        server.since == nullptr
            ? words_.Sentence(FormatText(_("{server} asked for votes"), {{"server", name}}), {})
            : words_.Sentence(
                  FormatText(server.lost == kNobody
                                 ? _("{server} has had no leader since {time} or earlier")
                                 : _("{server} lost its leader {old} at {time}, and no later line "
                                     "shows a new one"),
                             {{"server", name},
                              {"old", words_.Name(server.lost)},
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
                      words_.Sentence(FormatText(_("Obstacles: {obstacles}"),
                                                 {{"obstacles", DescribeObstacles(campaign)}}),
                                      campaign.obstacles));
}

LocalizedText TextReport::Describe(const Incident& incident) const {
    LocalizedText text = words_.Describe(incident);
    if (incident.kind != Incident::Kind::kFailedElections) return text;
    const Campaign campaign = ReviewCampaign(trace_, lines_, incident.server, incident.from,
                                             *incident.until + trace_.election_timeout / 2);
    if (campaign.obstacles.empty()) return text;
    return FollowedBy(text,
                      words_.Sentence(FormatText(_("At that time: {obstacles}"),
                                                 {{"obstacles", DescribeObstacles(campaign)}}),
                                      campaign.obstacles));
}

// ---- Layout ----

LocalizedText TextReport::DescribeServer(NodeId id) const {
    const TraceServer& server = trace_[id];
    const ClockOffset& clock = server.clock;
    std::string who = server.name;
    for (const std::string& name : server.other_names) who += " = " + name;
    if (server.files.empty())
        return FormatText(_("{who}: no log was identified as its own"),
                          {{"who", LocalizedText(who)}});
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
                           : _("uncertain");
    return FormatText(
        how,
        {{"who", LocalizedText(who)},
         {"by", SecondsText(std::abs(clock.ahead), 3)},
         {"sure",
          FormatText(sure, {{"doubt", words_.Length(clock.uncertainty + kMillisecond - 1)}})}});
}

std::string TextReport::Timeline(Language language) const {
    const auto line = [&](const LocalizedText& phrase) { return phrase.In(language) + "\n"; };
    const std::string first_day = words_.Date(trace_.log_events[0].at);
    std::string day = first_day;
    const auto row = [&](Micros at, const LocalizedText& what) {
        if (!trace_.has_timestamps) return "  " + line(what);
        const std::string its = words_.Date(at);
        const bool dated = trace_.system != &kJsonlFormat && std::exchange(day, its) != its;
        return (dated ? "  " + its + "\n" : "") + "  " + words_.Time(at) + "  " + line(what);
    };
    std::string text;
    if (analysis_.before || !analysis_.changes.empty()) text += "\n" + line(_("Leaders:"));
    if (analysis_.before) {
        text += "  " + line(words_.Sentence(
                           FormatText(_("The first leader that the logs name is {server}"),
                                      {{"server", words_.Name(analysis_.before->leader)}}),
                           {analysis_.before->proof}));
    }
    for (const LeaderChange& change : analysis_.changes)
        text += row(change.to.at, words_.Describe(change));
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

std::string TextReport::Text(Language language, std::span<const std::string> alike) const {
    constexpr std::size_t kGroupsNamed = 5;
    const auto line = [&](const LocalizedText& phrase) { return phrase.In(language) + "\n"; };
    const auto part = [&](const MsgId& words, const LocalizedText& what) {
        return what.empty() ? "" : line(FormatText(words, {{"what", what}}));
    };
    std::string text = line(words_.Title());
    std::string names;
    for (std::size_t i = 0; i < std::min(alike.size(), kGroupsNamed + 1); ++i)
        names += (i == 0 ? "" : ", ") + (i == kGroupsNamed ? "..." : alike[i]);
    if (!alike.empty()) {
        text += line(FormatText(_("Groups with the same leaders at about the same times, each with "
                                  "its own terms ({n}): {groups}"),
                                {{"n", alike.size()}, {"groups", LocalizedText(names)}}));
    }
    const Summary summary = Summarize(alike.size() + 1);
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
        named += server ? words_.Name(NodeId{number}) : std::string(1, text[0]);
        text = server ? rest : text.substr(1);
    }
    return named;
}

std::string TextReport::Verdict(std::span<const TraceViolation> trace_violations,
                                Language language) const {
    if (trace_violations.empty() && !trace_.run) return {};
    std::string text = "\n";
    for (const TraceViolation& found_violation : trace_violations) {
        const LocalizedText what = FormatText(
            _("{property} is violated: {detail}"),
            {{"property", NamesOf(found_violation.violation.property)},
             {"detail", LocalizedText(WithNames(found_violation.violation.detail.In(language)))}});
        text += words_.Sentence(what, {found_violation.line}).In(language) + "\n";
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
