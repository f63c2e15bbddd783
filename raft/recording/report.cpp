// The wording of each cause, incident and log event, and the layout of the report.
#include "raft/recording/report.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <utility>

#include "raft/check.h"
#include "raft/recording/stamps.h"
#include "raft/recording/system.h"

namespace raft::recording {

namespace {

struct FindingRow {
    const char* word = nullptr;
    Words clause{};
    Words advice{};  // For unknown causes: what further evidence would help.
};

FindingRow KnownFinding(Finding finding) {
    switch (finding) {
        case Finding::kFirstLeader:
            return {"started", _("the cluster was being set up")};
        case Finding::kHandedOver:
            return {"handed-over", _("{old} had handed leadership over")};
        case Finding::kHandedOverToStop:
            return {"handed-over", _("{old} was being stopped and had handed leadership over")};
        case Finding::kHandedOverToCompact:
            return {"handed-over", _("{old} had handed leadership over to write a snapshot")};
        case Finding::kStopped:
            return {"process-ended", _("{old} had been told to stop")};
        case Finding::kEnded:
            return {"process-ended", _("{old}'s process had ended")};
        case Finding::kAllRestarted:
            return {"restarted-all", _("all servers had been restarted, {old} among them")};
        case Finding::kStalled:
            return {"stood-still",
                    _("{old} stood still for {length}, as on a paused machine or a stalled disk")};
        case Finding::kStalledOnDisk:
            return {"stood-still", _("{old} waited {length} for its disk")};
        case Finding::kFellSilent:
            return {"stood-still", _("{old} stood still for about {length}: it missed nobody "
                                     "meanwhile, and went on without a restart")};
        case Finding::kCutOff:
            return {"cut-off", _("{old} was up, but cut off from a majority that was up, too")};
        case Finding::kOthersDown:
            return {"lost-majority", _("{old} was up, but too many of the others were down")};
        case Finding::kNoMajority:
            return {"lost-majority",
                    _("{old} had heard no majority of the voters and stepped down"),
                    _("Whether they were slow, down or cut off, these logs do not say.")};
        case Finding::kDisturbed:
            return {"disturbed-by-higher-term", _("{other} had been out of touch, and its higher "
                                                  "term deposed {old}, which was well")};
        default:
            RAFT_CHECK(false);
    }
}

FindingRow RowOfFinding(Finding finding) {
    switch (finding) {
        case Finding::kNothingBefore:
            return {nullptr, _("these logs do not name the leader before"),
                    _("Older logs would tell.")};
        case Finding::kLogMissing:
            return {nullptr, _("{old} led before, and its log is missing"), _("Add that log.")};
        case Finding::kLeaderBetween:
            return {nullptr, _("{old} had long ceased to lead, and another can have led since"),
                    _("The log of each server, in a file of its own, would tell.")};
        case Finding::kLogEnds:
            return {nullptr, _("the log of {old} does not reach to the end of its leadership"),
                    _("The rest of that log, or its machine's, would tell.")};
        case Finding::kPauseOrCut:
            return {nullptr,
                    _("{old} was not heard for a while, and a short pause looks like a short cut"),
                    _("Its log at debug level, or the load of its machine and disk, would tell.")};
        case Finding::kEitherAway:
            return {nullptr,
                    _("{other} did not hear {old} for a moment and deposed it by a higher term, "
                      "but either can have been at fault"),
                    _("Their logs at debug level would tell.")};
        case Finding::kNoTrace:
            return {nullptr, _("no line says what was wrong with {old}"),
                    _("The logs of all servers at debug level would tell.")};
        default:
            return KnownFinding(finding);
    }
}

Words WordsOfIncident(const Incident& incident) {
    using Kind = Incident::Kind;
    switch (incident.kind) {
        case Kind::kDown:
            if (!incident.until) return _("{server} went down, and is not back when the logs end");
            return incident.until == incident.from && incident.count == 0
                       ? _("{server} started again; when it had ended, no line says")
                   : incident.until == incident.from ? _("{server} was down")
                                                     : _("{server} was down for at least {length}");
        case Kind::kStill:
            return _("{server} stood still for about {length}");
        case Kind::kCutOff:
            return incident.until ? _("{server} was cut off for about {length}")
                                  : _("{server} was cut off");
        case Kind::kUnheard:
            return incident.count > 0 ? _("{server} was not heard for about {length}")
                                      : _("{server} was not heard for a while");
        case Kind::kInVain:
            return incident.count == 1 ? _("{server} asked for votes in vain")
                                       : _("{server} asked for votes {n} times in vain");
        case Kind::kJoined:
            return _("{server} became a member");
        case Kind::kLeft:
            return _("{server} was removed from the members");
        case Kind::kSnapshot:
            return _("{server} needed a snapshot");
    }
    RAFT_CHECK(false);
}

constexpr std::pair<Says, Words> kWordsOfRemarks[] = {
    {Says::kStarts, _("{server} started")},
    {Says::kStops, _("{server} was stopped")},
    {Says::kFounds, _("{server} began with an empty disk")},
    {Says::kStalled, _("{server} found that it was {length} late")},
    {Says::kSlowDisk, _("{server} waited {length} for its disk")},
    {Says::kTimesOut, _("{server} heard no leader for an election timeout")},
    {Says::kToldToStand, _("{server} was told to stand for election")},
    {Says::kAsksPreVote, _("{server} asked who would vote for it")},
    {Says::kStands, _("{server} stood for election in term {term}")},
    {Says::kWins, _("{server} won the election of term {term}")},
    {Says::kFollows, _("{server} became a follower")},
    {Says::kNoQuorum, _("{server} heard no majority and stepped down")},
    {Says::kHandsOver, _("{server} began to hand leadership over")},
    {Says::kHandsOverToCompact, _("{server} began to hand leadership over")},
    {Says::kHigherTerm, _("{server} met a higher term")},
    {Says::kIsAhead, _("{server}, in term {term}, refused {peer} as out of date")},
    {Says::kSeesLeader, _("{server} learned that {peer} leads")},
    {Says::kLostLeader, _("{server} no longer took {peer} for the leader")},
    {Says::kVotes, _("{server} voted for {peer} in term {term}")},
    {Says::kRefusesVote, _("{server} refused {peer} its vote")},
    {Says::kKeepsLeader, _("{server} still had a leader, and ignored the candidacy of {peer}")},
    {Says::kCountsVote, _("{server} counted the vote of {peer}")},
    {Says::kReaches, _("{server} reached {peer}")},
    {Says::kRefused, _("{server} found nothing listening at {peer}")},
    {Says::kClosed, _("{server} found its connection to {peer} closed")},
    {Says::kUnheard, _("{server} had no answer from {peer}")},
    {Says::kChangesLog, _("{server} changed its log from index {index} on")},
    {Says::kCommits, _("{server} set its commitIndex to {index}")},
};

Phrase WithLines(Phrase what, const std::string& lines) {
    if (lines.empty()) return Fill(_("{what}."), {{"what", std::move(what)}});
    return Fill(_("{what} ({lines})."), {{"what", std::move(what)}, {"lines", Phrase(lines)}});
}

Phrase FollowedBy(Phrase one, Phrase next) {
    return Fill(_("{sentence} {next}"), {{"sentence", std::move(one)}, {"next", std::move(next)}});
}

// Counts the leader changes by cause, most frequent first: "process-ended 31, cut-off 2".
Phrase TallyOfReasons(const std::vector<LeaderChange>& changes) {
    std::map<std::string, int> counts;
    for (const LeaderChange& change : changes)
        counts[change.reason.known() ? WordOf(change.reason) : "unknown"] += 1;
    std::multimap<int, std::string, std::greater<>> by_count;
    for (const auto& [word, count] : counts) by_count.emplace(count, word);
    std::string all;
    for (const auto& [count, word] : by_count)
        all += (all.empty() ? "" : ", ") + word + " " + std::to_string(count);
    return Fill(_("All reasons: {reasons}. --terms 5..9 shows only some of them."),
                {{"reasons", Phrase(all)}});
}

// "9.412"
std::string SecondsText(Micros length, std::size_t decimals) {
    return std::to_string(length / kSecond) + "." +
           std::to_string(kSecond + length % kSecond).substr(1, decimals);
}

}  // namespace

const char* WordOf(const Reason& reason) {
    return RowOfFinding(reason.then_ended ? Finding::kEnded : reason.finding).word;
}

std::string Reporter::Name(NodeId server) const {
    if (server == kNobody) return "?";
    return numbered_ ? "S" + std::to_string(Number(server)) : recording_[server].name;
}

std::string Reporter::Time(Micros at) const {
    if (!recording_.stamped) return {};
    if (recording_.system == &kOwnForm) return SecondsText(std::max<Micros>(at, 0), 3) + " s";
    return StampText(at + recording_.zone).substr(11, 10);
}

Phrase Reporter::Length(Micros length) const {
    if (!recording_.stamped || length < 0) return _("some time");
    if (length < kSecond) return Phrase(std::to_string(length / kMillisecond) + " ms");
    if (length < 300 * kSecond) return Phrase(SecondsText(length, 1) + " s");
    return Phrase(std::to_string(length / (60 * kSecond)) + " min");
}

std::string Reporter::Cited(const Evidence& evidence) const {
    std::string text;
    for (const Remark* line : evidence) {
        text += (text.empty() ? "" : ", ") + recording_.files[line->file] + ":" +
                std::to_string(line->line);
    }
    return text;
}

Phrase Reporter::Tell(const LeaderChange& change, bool cite) const {
    const Reason& reason = change.reason;
    const FindingRow row = RowOfFinding(reason.finding);
    const Micros length = reason.since && reason.until ? *reason.until - *reason.since : 0;
    Phrase why = Fill(
        row.clause,
        {{"old", Name(change.from)}, {"other", Name(reason.other)}, {"length", Length(length)}});
    if (reason.then_ended)
        why = Fill(_("{why}, and then {old}'s process ended"),
                   {{"why", why}, {"old", Name(change.from)}});
    const bool elected = change.to.leader != kNobody;
    const Phrase who =
        Fill(!elected ? _("No leader is seen from here on")
             : change.to.proof->Is(Says::kLostLeader)
                 ? _("{server} has come to lead term {term}, at a moment that is not logged")
             : change.to.leader == change.from ? _("{server} leads again, in term {term}")
                                               : _("{server} leads term {term}"),
             {{"server", Name(change.to.leader)}, {"term", change.to.term}});
    Phrase text =
        WithLines(Fill(!reason.known() ? _("{who}; why is not known: {why}")
                       : change.to.leader == change.from && reason.finding != Finding::kFirstLeader
                           ? _("{who}; it had lost its post, since {why}")
                           : _("{who}, since {why}"),
                       {{"who", who}, {"why", why}}),
                  cite ? Cited(reason.evidence) : "");
    if (cite && !row.advice.empty() && recording_.system != &kOwnForm)
        text = FollowedBy(text, row.advice);
    const Micros grain = elected && change.to.proof->whole_seconds ? kSecond : kMillisecond;
    if (!elected || !recording_.stamped || change.leaderless.value_or(0) < grain) return text;
    return FollowedBy(text, Fill(_("Nobody led for {length} or more."),
                                 {{"length", Length(*change.leaderless)}}));
}

Phrase Reporter::Tell(const Incident& incident) const {
    const Micros length = incident.until.value_or(incident.from) - incident.from;
    return WithLines(Fill(WordsOfIncident(incident), {{"server", Name(incident.server)},
                                                      {"length", Length(length)},
                                                      {"n", incident.count}}),
                     Cited(incident.evidence));
}

Phrase Reporter::Tell(const Remark& remark) const {
    for (const auto& [says, words] : kWordsOfRemarks) {
        if (says != remark.says) continue;
        const Phrase peer =
            remark.peer == kNobody ? _("another server") : Phrase(Name(remark.peer));
        return WithLines(Fill(words, {{"server", Name(remark.server)},
                                      {"peer", peer},
                                      {"term", remark.term},
                                      {"index", remark.index},
                                      {"length", Length(remark.length)}}),
                         Cited({&remark}));
    }
    return {};
}

Phrase Reporter::Title() const {
    std::string name =
        recording_.product + (recording_.group.empty() ? "" : ", " + recording_.group);
    if (recording_.stamped && recording_.system != &kOwnForm && !recording_.remarks.empty()) {
        name += ", " + StampText(recording_.remarks[0].at + recording_.zone).substr(0, 10);
    }
    return Phrase(name);
}

Phrase Reporter::TellServer(NodeId id) const {
    const RecordedServer& server = recording_[id];
    const Clock& clock = server.clock;
    std::string who = server.name;
    for (const std::string& name : server.other_names) who += " = " + name;
    if (server.files.empty()) return Fill(_("{who}: its log is missing"), {{"who", Phrase(who)}});
    for (const std::uint32_t file : server.files)
        who += (file == server.files[0] ? ": " : ", ") + recording_.files[file];
    if (recording_.reference == kNobody) return Phrase(who);
    const Words how = id == recording_.reference ? _("{who}; all times are as in its log")
                      : clock.basis == Clock::Basis::kUnknown && clock.ahead == 0
                          ? _("{who}; no line tells whether its clock is right")
                      : clock.ahead == 0 ? _("{who}; its clock agrees ({sure})")
                      : clock.ahead > 0  ? _("{who}; its clock is {by} s ahead ({sure})")
                                         : _("{who}; its clock is {by} s behind ({sure})");
    const Words sure = clock.basis == Clock::Basis::kProved      ? _("proved to {doubt}")
                       : clock.basis == Clock::Basis::kEstimated ? _("estimated to {doubt}")
                                                                 : _("or more");
    return Fill(how, {{"who", Phrase(who)},
                      {"by", SecondsText(std::abs(clock.ahead), 3)},
                      {"sure", Fill(sure, {{"doubt", Length(clock.doubt + kMillisecond - 1)}})}});
}

// Formats one line, preceded by its date if that differs from `day`, and updates `day`.
std::string Reporter::Row(Micros at, const std::string& text, std::string& day) const {
    if (!recording_.stamped) return text + "\n";
    const std::string its = StampText(at + recording_.zone).substr(0, 10);
    const bool dated = recording_.system != &kOwnForm && std::exchange(day, its) != its;
    return (dated ? its + "\n" : "") + Time(at) + "  " + text + "\n";
}

std::string Reporter::Text(const Account& account, Language language) const {
    const auto line = [&](const Phrase& phrase) { return phrase.In(language) + "\n"; };
    std::string text = line(Title());
    for (const NodeId id : recording_.ids()) text += "  " + line(TellServer(id));
    if (!recording_.stamped)
        text += line(_("Not all logs have stamps: the order is that of their lines and terms."));
    text += "\n";
    if (account.before) {
        text += line(WithLines(
            Fill(_("At first {server} leads"), {{"server", Name(account.before->leader)}}),
            Cited({account.before->proof})));
    }
    std::string day = StampText(recording_.remarks[0].at + recording_.zone).substr(0, 10);
    for (const LeaderChange& change : account.changes)
        text += Row(change.to.at, Tell(change).In(language), day);
    if (account.changes.empty()) text += line(_("No leader was elected in these logs."));
    if (account.now != kNobody)
        text += line(Fill(_("{server} leads when the logs end."), {{"server", Name(account.now)}}));
    if (!account.incidents.empty()) text += "\n" + line(_("What else happened:"));
    for (const Incident& incident : account.incidents)
        text += Row(incident.from, Tell(incident).In(language), day);
    if (account.now == kNobody && !account.changes.empty())
        text += "\n" + line(_("When the logs end, nobody is seen to lead."));
    if (account.changes.size() >= 12) text += "\n" + line(TallyOfReasons(account.changes));
    return text;
}

std::string Reporter::WithNames(std::string_view text) const {
    std::string named;
    while (!text.empty()) {
        std::string_view rest = text.substr(1);
        const auto number =
            static_cast<std::uint32_t>(text[0] == 'S' ? TakeDigits(rest, 2).value_or(0) : 0);
        const bool server = number >= 1 && number <= recording_.servers.size();
        named += server ? Name(NodeId{number}) : std::string(1, text[0]);
        text = server ? rest : text.substr(1);
    }
    return named;
}

std::string Reporter::Verdict(std::span<const Breach> breaches, Language language) const {
    const bool own = recording_.system == &kOwnForm;
    if (breaches.empty() && !own) return {};
    std::string text = "\n";
    for (const Breach& breach : breaches) {
        const Phrase what =
            Fill(_("{property} is violated: {detail}"),
                 {{"property", NamesOf(breach.violation.property)},
                  {"detail", Phrase(WithNames(breach.violation.detail.In(language)))}});
        text += WithLines(what, Cited({breach.line})).In(language) + "\n";
    }
    const auto commits = [](const Remark& one) { return one.Is(Says::kCommits); };
    const bool whole = TellsLogs(recording_) && std::ranges::any_of(recording_.remarks, commits);
    const Words last = !own ? _("Most likely these are logs of two clusters, or of one that was "
                                "set up anew: then no reason above can be trusted.")
                       : !breaches.empty() ? Words()
                       : whole             ? _("All five properties hold in this run.")
                               : _("Election Safety holds in this run. Print \"log\" and "
                                   "\"commit\", too, to have all five properties judged.");
    return last.empty() ? text : text + last.In(language) + "\n";
}

}  // namespace raft::recording
