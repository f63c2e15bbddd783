// Converts a run of a JSON trace to observations, and checks its safety by executing them.
#include <algorithm>
#include <map>
#include <set>
#include <utility>
#include <variant>

#include "raft/log_analysis/analysis_report.h"
#include "raft/log_analysis/jsonl_line.h"
#include "raft/log_analysis/jsonl_run.h"
#include "raft/log_analysis/log_reader.h"
#include "raft/log_analysis/trace_scripts.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/cluster/print.h"
#include "raft/sim/script/figure_commands.h"
#include "raft/sim/script/lesson_commands.h"
#include "raft/sim/script/token_reader.h"

namespace raft::log_analysis {

namespace {

// Converts an event to a `seen` command, leaving the text empty.
sim::Observation ObservationOfJsonl(const JsonlRun& run, const LogEvent& event) {
    using enum LogEventKind;
    using State = sim::ObservedServerState;
    sim::Observation seen{.server = event.server};
    if (event.Is(kStarts, kFollows)) seen.state = State::kFollower;
    if (event.Is(kAsksPreVote)) seen.state = State::kPreCandidate;
    if (event.Is(kCampaigns)) seen.state = State::kCandidate;
    if (event.Is(kWins)) seen.state = State::kLeader;
    if (event.Is(kStops)) seen.state = State::kDown;
    if (seen.state) seen.term = event.term;
    if (event.Is(kVotes)) seen.vote = event.peer;
    if (event.Is(kApplies, kRestores)) seen.applied = event.index;
    if (event.Is(kCommits) || (event.Is(kApplies) && !run.has_commits)) seen.commit = event.index;
    if (event.Is(kChangesLog)) {
        seen.first = event.index;
        seen.entries.assign(event.entries.begin(), event.entries.end());
    }
    return seen;
}

// Returns the command of a `kApplies` event as the trace printed it. REQUIRES: it has one.
std::string AppliedCommandOf(const LogEvent& event) {
    const Operation& operation = event.entries[0].command()->operation;
    return operation.key == "c" ? operation.value : operation.key + "=" + operation.value;
}

// Returns the first application of a command at an index where another one was applied before.
std::optional<JsonlFailure> FindDifferentApplies(const ClusterTrace& trace) {
    std::map<Index, const LogEvent*> applied;
    for (const LogEvent& event : trace.log_events) {
        if (!event.Is(LogEventKind::kApplies) || event.entries.empty()) continue;
        const LogEvent& first = *applied.try_emplace(event.index, &event).first->second;
        if (first.entries[0] == event.entries[0]) continue;
        return JsonlFailure{
            JsonlFailure::Source::kApplied, event, Property::kStateMachineSafety,
            FormatText(
                _("{server} applied {command} at index {index}, where {first} applied {other}"),
                {{"server", PrintServer(event.server)},
                 {"command", AppliedCommandOf(event)},
                 {"index", event.index},
                 {"first", PrintServer(first.server)},
                 {"other", AppliedCommandOf(first)}})};
    }
    return std::nullopt;
}

Message MessageOfJsonl(const JsonlMessage& recorded) {
    Message message{recorded.sent.server, recorded.sent.peer, recorded.sent.term,
                    EmptyBody(recorded.type)};
    MessageBody& body = message.body;
    if (auto* append = std::get_if<AppendEntries>(&body)) append->entries = recorded.sent.entries;
    if (auto* vote = std::get_if<RequestVoteReply>(&body)) vote->vote_granted = recorded.ok;
    if (auto* appended = std::get_if<AppendEntriesReply>(&body)) appended->success = recorded.ok;
    if (auto* installed = std::get_if<InstallSnapshotReply>(&body))
        installed->success = recorded.ok;
    return message;
}

std::vector<std::string> NamesOfServers(const ClusterTrace& trace) {
    std::vector<std::string> names;
    for (const TraceServer& server : trace.servers) names.push_back(server.name);
    return names;
}

class JsonlReplayBuilder {
  public:
    JsonlReplayBuilder(const ClusterTrace& trace, const LogAnalysis& analysis, Micros until)
        : trace_(trace),
          run_(*trace.run),
          names_(NamesOfServers(trace)),
          reporter_(trace, /*numbered=*/sim::TraceInfo{.names = names_}.ShortNames() == nullptr),
          now_(-trace.zone),
          until_(std::min({until, trace.ends_at, now_ + sim::kScriptTimeMax / 2})),
          network_{.sides = std::vector<std::uint32_t>(trace.servers.size())} {
        for (const LeaderChange& change : analysis.changes) changes_[change.to.proof] = &change;
    }

    sim::RecordedTrace Build() {
        SetHeader();
        for (const Step& step : Steps()) {
            if (step.line->at > until_) break;
            now_ = std::max(now_, step.line->at);
            std::visit([&](const auto* item) { Record(*item); }, step.what);
        }
        now_ = std::max(now_, until_);
        replay_.ends_at = now_ + trace_.zone;
        if (until_ == trace_.ends_at) RecordResult();
        return std::move(replay_);
    }

  private:
    using StepNumber = sim::RecordedTrace::StepNumber;

    struct RoleChange {
        Micros at = 0;
        StepNumber step = 0;
    };
    struct Step {
        const LogEvent* line = nullptr;
        std::variant<const JsonlTopology*, const LogEvent*, const JsonlMessage*, const JsonlNote*,
                     const JsonlFailure*>
            what{};
    };

    std::vector<Step> Steps() {
        // A trace that omits most arrivals would otherwise fill the network.
        std::size_t unknown_left = 200;
        std::vector<Step> steps;
        for (const JsonlTopology& item : run_.topologies) steps.push_back({&item.line, &item});
        for (const LogEvent& item : trace_.log_events) steps.push_back({&item, &item});
        for (auto item = run_.messages.rbegin(); item != run_.messages.rend(); ++item) {
            if (FlightTimeOf(*item) > sim::kDurationMax || (!item->ends_at && unknown_left == 0))
                continue;
            unknown_left -= item->ends_at ? 0U : 1U;
            steps.push_back({&item->sent, &*item});
            if (item->ends_at > item->sent.at && !item->lost)
                deliveries_.insert({item->sent.peer, *item->ends_at});
        }
        for (const JsonlNote& item : run_.notes) steps.push_back({&item.line, &item});
        for (const JsonlFailure& item : run_.failures) {
            if (item.source == JsonlFailure::Source::kApplied) steps.push_back({&item.line, &item});
        }
        std::ranges::stable_sort(steps, {}, [](const Step& step) { return OrderOf(*step.line); });
        return steps;
    }

    // A message whose fate is unknown stays in flight beyond the end.
    [[nodiscard]] Micros FlightTimeOf(const JsonlMessage& message) const {
        const Micros at = message.sent.at;
        return message.ends_at ? *message.ends_at - at : 2 * (trace_.ends_at - at) + kMillisecond;
    }

    void SetHeader() {
        replay_.begin = {.logs = run_.has_logs,
                         .names = names_,
                         .messages = !run_.messages.empty(),
                         .unchecked = run_.has_verdict,
                         .incomplete = !run_.complete || run_.ignored_lines > 0};
        const bool has_entries = std::ranges::any_of(trace_.log_events, [](const LogEvent& event) {
            return event.Is(LogEventKind::kChangesLog);
        });
        replay_.title = trace_.group.empty() ? trace_.product : trace_.group;
        replay_.view = replay_.begin.messages ? "diagram" : has_entries ? "logs" : "terms";
        replay_.servers = static_cast<std::uint32_t>(names_.size());
        std::string legend;
        for (const NodeId id : trace_.ids()) {
            if (PrintServer(id) != trace_[id].name)
                legend += (legend.empty() ? "" : ", ") + PrintServer(id) + " = " + trace_[id].name;
        }
        if (!legend.empty()) replay_.comment = "In the commands below, " + legend + ".";
        LocalizedText intro = _("A recorded run of your own Raft.");
        if (!trace_.has_timestamps)
            intro =
                FollowedBy(intro, _("It has no times, so only the order of events is accurate."));
        if (run_.messages_from != kDistantPast)
            intro = FollowedBy(intro, _("Only its last messages are shown."));
        for (const LocalizedText& caveat : run_.caveats)
            intro = FollowedBy(intro, reporter_.Sentence(caveat, {}));
        Say(intro);
    }

    void RecordResult() {
        LocalizedText result = JsonlConclusion(trace_);
        bool reported = false;
        for (const JsonlFailure& failure : run_.failures) {
            if (failure.source < JsonlFailure::Source::kVerdict) continue;
            const LocalizedText text(PrintableLine(failure.text.english(), 2 * kJsonlTextMax));
            RecordFailure(failure, text, !failure.property && !reported);
            if (!std::exchange(reported, true))
                result = FollowedBy(result, reporter_.Sentence(text, {}));
        }
        Say(result);
    }

    void RecordFailure(const JsonlFailure& failure, const LocalizedText& text, bool fails) {
        if (!failure.property && !fails) return;
        const NodeId server = failure.line.server != kNobody ? failure.line.server : last_server_;
        RecordObservation(
            {.server = server, .violates = failure.property, .fails = fails, .text = text});
    }

    void Record(const JsonlFailure& failure) { RecordFailure(failure, failure.text, false); }

    void Record(const JsonlNote& note) {
        if (note.line.server == kNobody) return Say(LocalizedText(note.text));
        RecordObservation({.server = note.line.server, .text = LocalizedText(note.text)});
    }

    void Record(const JsonlMessage& message) {
        const LogEvent& sent = message.sent;
        const std::string raw =
            message.fields.empty() ? "term " + std::to_string(sent.term) : message.fields;
        RecordObservation({.server = sent.server,
                           .sent = {{message.type, sent.peer, FlightTimeOf(message),
                                     sim::Inject{MessageOfJsonl(message)}, message.lost, raw}}});
    }

    // Records a step for each server that is or was in a minority. All changed links touch one.
    void Record(const JsonlTopology& topology) {
        for (const NodeId id : trace_.ids()) {
            const bool cut = topology.IsInMinority(id);
            if (!cut && !network_.IsInMinority(id)) continue;
            const std::vector<NodeId> peers = topology.PeersOf(id);
            if (peers == network_.PeersOf(id)) continue;
            std::string names;
            for (const NodeId peer : peers)
                names += (names.empty() ? "" : ", ") + reporter_.Name(peer);
            const MsgId wording = peers.empty() ? _("{server} was disconnected from all others")
                                  : cut         ? _("{server} could now reach only {peers}")
                                                : _("{server} was connected to {peers} again");
            RecordObservation(
                {.server = id,
                 .state = cut ? sim::ObservedServerState::kCut : sim::ObservedServerState::kHealed,
                 .reaches = peers,
                 .text = reporter_.Sentence(
                     FormatText(wording, {{"server", reporter_.Name(id)}, {"peers", names}}),
                     {&topology.line})});
        }
        network_ = topology;
    }

    void Record(const LogEvent& event) {
        if (event.Is(LogEventKind::kBootstraps)) return;
        sim::Observation seen = ObservationOfJsonl(run_, event);
        const auto change = changes_.find(&event);
        seen.text =
            change != changes_.end() ? reporter_.Describe(*change->second) : Describe(event);
        const bool after_campaign = event.Is(LogEventKind::kWins) && run_.messages.empty();
        const StepNumber number =
            RecordObservation(std::move(seen), after_campaign ? campaigns_[event.server] : 0);
        if (event.Is(LogEventKind::kCampaigns)) campaigns_[event.server] = number;
        if (change == changes_.end()) return;
        const LocalizedText sentence = InEveryLanguage(reporter_.Describe(*change->second, false));
        replay_.Add(now_ + trace_.zone,
                    sim::Footnote{event.server, event.at + trace_.zone, sentence});
    }

    [[nodiscard]] LocalizedText Describe(const LogEvent& event) const {
        using enum LogEventKind;
        MsgId wording;
        if (event.Is(kFollows)) wording = _("{server} was a follower in term {term}");
        if (event.Is(kStarts)) wording = _("{server} restarted in term {term}");
        if (event.detail == EventDetail::kKilled) wording = _("{server} crashed");
        if (event.detail == EventDetail::kReplaced)
            wording = _("{server} had stopped; no line shows when");
        if (event.Is(kVotes) && event.peer == kNobody)
            wording = _("{server} no longer had a vote in term {term}");
        if (event.Is(kRestores)) wording = _("{server} applied a snapshot up to index {index}");
        const bool has_command = event.Is(kApplies) && !event.entries.empty();
        if (event.Is(kApplies)) wording = _("{server} applied entry {index}");
        if (has_command) wording = _("{server} applied {command} at index {index}");
        if (wording.empty()) return reporter_.Describe(event);
        return reporter_.Sentence(
            FormatText(wording, {{"server", reporter_.Name(event.server)},
                                 {"term", event.term},
                                 {"index", event.index},
                                 {"command", has_command ? AppliedCommandOf(event) : ""}}),
            {&event});
    }

    // What a server does is attributed to a message that it receives at the same instant. What it
    // sends otherwise is attributed to a change of its role at that instant.
    StepNumber RecordObservation(sim::Observation seen, StepNumber cause = 0) {
        const bool external =
            seen.reaches || seen.state == sim::ObservedServerState::kDown || seen.fails;
        seen.because_delivery = !external && deliveries_.contains({seen.server, now_});
        RoleChange& role_change = role_changes_[seen.server];
        if (!seen.sent.empty() && role_change.at == now_) cause = role_change.step;
        if (!seen.text.empty()) seen.text = InEveryLanguage(seen.text);
        const StepNumber number = replay_.Add(now_ + trace_.zone, seen, cause);
        last_server_ = seen.server;
        if (seen.term) role_change = {now_, number};
        return number;
    }

    void Say(const LocalizedText& text) {
        replay_.Add(now_ + trace_.zone, sim::Say{InEveryLanguage(text)});
    }

    const ClusterTrace& trace_;
    const JsonlRun& run_;
    const std::vector<std::string> names_;
    const AnalysisReporter reporter_;
    Micros now_;  // On the trace's clock; adding `trace_.zone` gives the replay's time.
    Micros until_;
    std::map<const LogEvent*, const LeaderChange*> changes_{};  // By the winner's event.
    std::set<std::pair<NodeId, Micros>> deliveries_{};

    // The replay so far, and what it has shown.
    sim::RecordedTrace replay_{};
    JsonlTopology network_;
    NodeId last_server_{1};
    std::map<NodeId, StepNumber> campaigns_{};     // The latest of each server.
    std::map<NodeId, RoleChange> role_changes_{};  // The latest of each server.
};

}  // namespace

std::vector<JsonlFailure> CheckJsonlRun(const ClusterTrace& trace) {
    sim::Cluster cluster({.voters = static_cast<std::uint32_t>(trace.servers.size())});
    cluster.SetRecording(false);
    (void)cluster.Do(sim::BeginTrace{});
    std::vector<JsonlFailure> failures;
    std::set<Property> broken;
    for (const LogEvent& event : trace.log_events) {
        std::size_t next = cluster.violations().size();
        (void)cluster.Do(ObservationOfJsonl(*trace.run, event));
        for (; next < cluster.violations().size(); ++next) {
            const Violation& found = cluster.violations()[next];
            if (broken.insert(found.property).second)
                failures.push_back(
                    {JsonlFailure::Source::kMonitor, event, found.property, found.detail});
        }
    }
    const auto applied = FindDifferentApplies(trace);
    if (applied && !broken.contains(Property::kStateMachineSafety)) failures.push_back(*applied);
    std::ranges::stable_sort(failures, {},
                             [](const auto& failure) { return OrderOf(failure.line); });
    return failures;
}

sim::RecordedTrace JsonlReplay(const ClusterTrace& trace, const LogAnalysis& analysis,
                               Micros until) {
    return JsonlReplayBuilder(trace, analysis, until).Build();
}

ConvertedTrace ScriptOfJsonTrace(std::string_view text) {
    LogReader reader(0);
    reader.BeginFile("");
    reader.Feed(text);
    LogImport imported = reader.Finish();
    ConvertedTrace converted{.problems = std::move(imported.caveats)};
    if (imported.traces.empty()) return converted;
    const ClusterTrace& trace = imported.traces[0];
    converted.script = ReplayScript(trace, AnalyzeTrace(trace), kDistantPast, trace.ends_at);
    return converted;
}

}  // namespace raft::log_analysis
