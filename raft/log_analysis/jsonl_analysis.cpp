// Explains the leader changes of a JSON trace from its recorded faults and messages.
#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

#include "raft/log_analysis/jsonl_run.h"

namespace raft::log_analysis {

namespace {

bool ChangesRole(const LogEvent& event) {
    using enum LogEventKind;
    return event.Is(kFollows, kAsksPreVote, kCampaigns, kWins, kStops, kStarts);
}

class JsonlAnalyzer {
  public:
    explicit JsonlAnalyzer(const ClusterTrace& trace)
        : trace_(trace), run_(*trace.run), roles_(trace.servers.size() + 1) {
        for (const LogEvent& event : trace.log_events) {
            if (ChangesRole(event)) roles_[Number(event.server)].push_back(&event);
            if (event.Is(LogEventKind::kCampaigns)) campaigns_.try_emplace(event.term, &event);
            if (event.Is(LogEventKind::kWins))
                leaders_.push_back({event.server, event.term, &event, event.at,
                                    ElectionTiming::kExact, event.term});
        }
        std::ranges::stable_sort(leaders_, {}, &LeaderTerm::term);
        for (const JsonlMessage& message : run_.messages) {
            const LogEvent& sent = message.sent;
            if (message.type == MessageType::kAppendEntries ||
                message.type == MessageType::kInstallSnapshot)
                appends_[{sent.server, sent.peer, sent.term}].push_back(&message);
        }
    }

    [[nodiscard]] LogAnalysis Analyze() const {
        LogAnalysis analysis;
        AddOtherIncidents(trace_, kDistantPast, analysis);
        AddDowntime(analysis.incidents);
        AddPartitions(analysis.incidents);
        std::ranges::stable_sort(analysis.incidents, {}, &Incident::from);
        for (const LeaderTerm& next : leaders_) {
            if (analysis.last && analysis.last->leader == next.leader &&
                analysis.last->term == next.term)
                continue;
            analysis.changes.push_back(analysis.last ? Change(*analysis.last, next) : First(next));
            analysis.changes.back().diagnosis.evidence.push_back(next.proof);
            analysis.last = next;
        }
        if (const LogEvent* const end = analysis.last ? EndOf(*leaders_.back().proof) : nullptr)
            analysis.changes.push_back(Change(leaders_.back(), {.at = end->at}));
        for (LeaderChange& change : analysis.changes) CiteOnce(change.diagnosis.evidence);
        for (Incident& incident : analysis.incidents) CiteOnce(incident.evidence);
        return analysis;
    }

  private:
    static void CiteOnce(Evidence& evidence) {
        std::erase(evidence, nullptr);
        const auto order = [](const LogEvent* line) { return OrderOf(*line); };
        std::ranges::stable_sort(evidence, {}, order);
        const auto same = [&](const LogEvent* a, const LogEvent* b) {
            return order(a) == order(b);
        };
        evidence.erase(std::unique(evidence.begin(), evidence.end(), same), evidence.end());
    }

    // Returns the next change of the server's role or term after `event`, or null.
    [[nodiscard]] const LogEvent* EndOf(const LogEvent& event) const {
        const Evidence& role_changes = roles_[Number(event.server)];
        const auto next = std::ranges::upper_bound(role_changes, &event);
        return next == role_changes.end() ? nullptr : *next;
    }

    // Returns the server's last change of role up to `at`, or null.
    [[nodiscard]] const LogEvent* RoleAt(NodeId server, Micros at) const {
        const Evidence& role_changes = roles_[Number(server)];
        const auto next = std::ranges::upper_bound(role_changes, at, {}, &LogEvent::at);
        return next == role_changes.begin() ? nullptr : next[-1];
    }

    // Returns null if all servers have been connected up to `at`.
    [[nodiscard]] const JsonlTopology* TopologyAt(Micros at) const {
        const auto next = std::ranges::upper_bound(
            run_.topologies, at, {},
            [](const JsonlTopology& topology) { return topology.line.at; });
        return next == run_.topologies.begin() ? nullptr : &next[-1];
    }

    // Returns the first of the topologies up to `at` that all satisfy `holds`, or null if the last
    // does not. It looks back a bounded number of changes.
    template <class Predicate>
    [[nodiscard]] const JsonlTopology* HeldSince(Micros at, Predicate holds) const {
        const JsonlTopology* first = TopologyAt(at);
        if (first == nullptr || !holds(*first)) return nullptr;
        for (int left = 100; left > 0 && first != run_.topologies.data() && holds(first[-1]);
             --left)
            --first;
        return first;
    }

    [[nodiscard]] LeaderChange First(const LeaderTerm& first) const {
        const bool founded =
            first.term == 1 || std::ranges::any_of(trace_.log_events, [&](const LogEvent& event) {
                return event.Is(LogEventKind::kBootstraps) && event.server == first.leader;
            });
        return {
            kNobody, first, {founded ? ChangeCause::kFirstLeader : ChangeCause::kNothingBefore}};
    }

    // `next` has no leader if `old` has no successor.
    [[nodiscard]] LeaderChange Change(const LeaderTerm& old, const LeaderTerm& next) const {
        const LogEvent* end = EndOf(*old.proof);
        if (end != nullptr && next.proof != nullptr && end > next.proof) end = nullptr;
        LeaderChange change{old.leader, next};
        if (end != nullptr) change.leaderless = next.at - end->at;
        if (next.term == old.term) return change;
        const Micros ended_at = end != nullptr ? end->at : next.at;
        const bool stopped = end != nullptr && end->Is(LogEventKind::kStops);
        const auto campaign =
            campaigns_.find(end != nullptr && end->term > old.term ? end->term : next.term);
        const LogEvent* const rival = campaign == campaigns_.end() ? nullptr : campaign->second;
        // A tester may disconnect a server in order to crash it.
        auto diagnosis = InMinority(old, stopped ? ended_at - trace_.election_timeout : ended_at);
        if (diagnosis && stopped) {
            diagnosis->then_ended = true;
        } else if (stopped) {
            const bool killed = end->detail != EventDetail::kNone;
            diagnosis = {.cause = killed ? ChangeCause::kProcessEnded : ChangeCause::kStopped,
                         .since = ended_at};
        }
        if (!diagnosis && rival != nullptr) diagnosis = InMinority(old, rival->at);
        if (!diagnosis && rival != nullptr && rival->server != old.leader)
            diagnosis = Challenged(old, *rival, ended_at, end != nullptr);
        change.diagnosis = diagnosis.value_or(Diagnosis{});
        change.diagnosis.evidence.push_back(end);
        return change;
    }

    // Returns a diagnosis if the old leader was partitioned from the majority at `at`.
    [[nodiscard]] std::optional<Diagnosis> InMinority(const LeaderTerm& old, Micros at) const {
        const JsonlTopology* const cut = HeldSince(
            at, [&](const JsonlTopology& topology) { return topology.IsInMinority(old.leader); });
        if (cut == nullptr || at < old.at) return std::nullopt;
        const std::vector<std::uint32_t>& sides = TopologyAt(at)->sides;
        std::size_t running = 0;
        for (const NodeId id : trace_.ids()) {
            const LogEvent* const role = RoleAt(id, at);
            const bool separated = sides[Number(id) - 1] != sides[Number(old.leader) - 1];
            running += separated && role != nullptr && !role->Is(LogEventKind::kStops) ? 1U : 0U;
        }
        return Diagnosis{
            .cause = 2 * running > sides.size() ? ChangeCause::kCutOff : ChangeCause::kInMinority,
            .evidence = {&cut->line},
            .since = cut->line.at};
    }

    // Explains the campaign `rival`, whose term ended the old leadership at `ended_at`. `deposed`
    // says whether the old leader stepped down before the next one was elected.
    [[nodiscard]] std::optional<Diagnosis> Challenged(const LeaderTerm& old, const LogEvent& rival,
                                                      Micros ended_at, bool deposed) const {
        const NodeId other = rival.server;
        const JsonlTopology* const cut = HeldSince(rival.at, [&](const JsonlTopology& topology) {
            return topology.sides[Number(other) - 1] != topology.sides[Number(old.leader) - 1];
        });
        if (cut != nullptr && deposed && rival.at <= ended_at)
            return Diagnosis{ChangeCause::kDisrupted, {&cut->line, &rival}, other};
        if (&rival < old.proof)
            return Diagnosis{.cause = ChangeCause::kRivalCandidate,
                             .evidence = {&rival},
                             .other = other,
                             .term = rival.term};
        if (run_.messages.empty() || old.at <= run_.messages_from) return std::nullopt;
        // When it last heard from the leader, and what was sent to it after that message.
        const auto found = appends_.find({old.leader, other, old.term});
        const std::vector<const JsonlMessage*> none;
        Micros heard_at = old.at;
        const LogEvent* heard = nullptr;
        const LogEvent* missed = nullptr;
        for (const JsonlMessage* message : found == appends_.end() ? none : found->second) {
            if (message->sent.at >= rival.at) break;
            if (!message->ends_at && missed == nullptr) return std::nullopt;
            if (!message->lost && message->ends_at && *message->ends_at <= rival.at) {
                heard_at = std::max(heard_at, *message->ends_at);
                heard = &message->sent;
                missed = nullptr;
            } else if (missed == nullptr) {
                missed = &message->sent;
            }
        }
        return Diagnosis{
            .cause = missed != nullptr ? ChangeCause::kHeartbeatsLost : ChangeCause::kTimedOut,
            .evidence = {missed != nullptr ? missed : heard, &rival},
            .other = other,
            .length = rival.at - heard_at};
    }

    void AddDowntime(std::vector<Incident>& incidents) const {
        for (const LogEvent& event : trace_.log_events) {
            if (!event.Is(LogEventKind::kStops)) continue;
            const LogEvent* const start = EndOf(event);
            incidents.push_back({Incident::Kind::kDown,
                                 event.server,
                                 event.at,
                                 start != nullptr ? std::optional(start->at) : std::nullopt,
                                 {&event, start}});
            if (start == nullptr || start->at - event.at >= kMillisecond) continue;
            // Too short to state its length.
            incidents.back().until = event.at;
            incidents.back().count = event.detail == EventDetail::kReplaced ? 0 : 1;
        }
    }

    // Adds the periods in which a server is in a minority, unless they only set up the cluster.
    void AddPartitions(std::vector<Incident>& incidents) const {
        const Micros begins = campaigns_.empty() ? kDistantPast : campaigns_.begin()->second->at;
        for (const NodeId id : trace_.ids()) {
            const LogEvent* cut = nullptr;
            for (const JsonlTopology& topology : run_.topologies) {
                if (topology.IsInMinority(id) == (cut != nullptr)) continue;
                if (cut != nullptr && topology.line.at > begins && incidents.size() < kIncidentsMax)
                    incidents.push_back({Incident::Kind::kCutOff,
                                         id,
                                         cut->at,
                                         topology.line.at,
                                         {cut, &topology.line}});
                cut = cut == nullptr ? &topology.line : nullptr;
            }
            if (cut != nullptr)
                incidents.push_back({Incident::Kind::kCutOff, id, cut->at, {}, {cut}});
        }
    }

    static constexpr std::size_t kIncidentsMax = 100'000;

    const ClusterTrace& trace_;
    const JsonlRun& run_;
    std::vector<Evidence> roles_;                  // Each server's changes of role or term.
    std::map<Term, const LogEvent*> campaigns_{};  // The first one of each term.
    std::vector<LeaderTerm> leaders_{};
    // By sender, receiver and term.
    std::map<std::tuple<NodeId, NodeId, Term>, std::vector<const JsonlMessage*>> appends_{};
};

}  // namespace

std::vector<NodeId> JsonlTopology::PeersOf(NodeId server) const {
    std::vector<NodeId> peers;
    for (std::uint32_t number = 1; number <= sides.size(); ++number) {
        if (number != Number(server) && sides[number - 1] == sides[Number(server) - 1])
            peers.push_back(NodeId{number});
    }
    return peers;
}

bool JsonlTopology::IsInMinority(NodeId server) const {
    return 2 * std::ranges::count(sides, sides[Number(server) - 1]) <= std::ssize(sides);
}

LogAnalysis AnalyzeJsonlRun(const ClusterTrace& trace) {
    return JsonlAnalyzer(trace).Analyze();
}

LocalizedText JsonlConclusion(const ClusterTrace& trace) {
    const JsonlRun& run = *trace.run;
    if (!run.failures.empty()) {
        const JsonlFailure& first = run.failures[0];
        if (first.property)
            return FormatText(_("{property} is violated."),
                              {{"property", NamesOf(*first.property)}});
        if (run.has_verdict) return _("The test failed.");
        return _("The test failed, although no safety violation was found in its trace.");
    }
    if (run.has_verdict && (!run.complete || run.ignored_lines > 0))
        return _("The trace's own verdict is a pass, but a part of the trace was ignored.");
    if (run.has_verdict) return _("The test passed, according to the trace's own verdict.");
    if (run.ignored_lines > 0)
        return _("No violation was found, but some lines of the trace were ignored.");
    if (!run.complete)
        return _("No violation was found, but a part of the trace could not be checked.");
    if (run.unfinished)
        return _("No violation was found, but the output ends before the result of the test.");
    if (run.has_logs && (run.has_commits || run.has_applies))
        return _("All five properties hold in this run.");
    if (run.has_applies) {
        return _(
            "Election Safety and State Machine Safety hold in this run. Print \"log\" too, to "
            "check all five properties.");
    }
    return _(
        "Election Safety holds in this run. Print \"log\" and \"commit\" too, to check all "
        "five properties.");
}

LocalizedText DescribeTestFailure(const JsonlFailure& failure, const std::string& file) {
    std::string text = "\n" + failure.text.english();
    for (std::size_t at = 0; (at = text.find('\n', at)) != std::string::npos; at += 1)
        text.insert(at + 1, "  ");
    return FormatText(_("A failure is reported at {file}:{line}:{text}"),
                      {{"file", file}, {"line", failure.line.line}, {"text", LocalizedText(text)}});
}

}  // namespace raft::log_analysis
