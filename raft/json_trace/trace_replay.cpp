// Converts a run of a JSON trace to observations, and checks its safety by executing them.
#include "raft/json_trace/trace_replay.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>
#include <variant>

#include "raft/json_trace/recorded_trace.h"
#include "raft/json_trace/trace_line.h"
#include "raft/json_trace/trace_reader.h"
#include "raft/json_trace/trace_report.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/commands/history_commands.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/script/token_reader.h"
#include "raft/sim/types/print.h"

namespace raft::json_trace {

namespace {

// Converts an event to a `seen` command, leaving the text empty.
sim::Observation ObservationOf(const TraceRun& run, const TraceEvent& event) {
    using enum TraceEventKind;
    using State = sim::ObservedServerState;
    sim::Observation observation{.server = event.server};
    if (event.Is(kStarts, kFollows)) observation.state = State::kFollower;
    if (event.Is(kAsksPreVote)) observation.state = State::kPreCandidate;
    if (event.Is(kCampaigns)) observation.state = State::kCandidate;
    if (event.Is(kWins)) observation.state = State::kLeader;
    if (event.Is(kStops)) observation.state = State::kDown;
    if (observation.state) observation.term = event.term;
    if (event.Is(kVotes)) observation.vote = event.peer;
    if (event.Is(kSnapshots)) observation.snapshot_index = event.index;
    if (event.Is(kApplies, kRestores)) observation.last_applied = event.index;
    if (event.Is(kCommits) || (event.Is(kApplies) && !run.has_commits))
        observation.commit_index = event.index;
    if (event.Is(kChangesLog)) {
        observation.first_index = event.index;
        observation.entries.assign(event.entries.begin(), event.entries.end());
    }
    return observation;
}

// Returns the command of a `kApplies` event as the trace printed it. REQUIRES: it has one.
std::string AppliedCommandOf(const TraceEvent& event) {
    if (const EntryLabel* const label = event.entries[0].label()) return label->text;
    const Operation& operation = event.entries[0].command()->operation;
    return operation.key + "=" + operation.value;
}

// Returns the first application of a command at an index where another one was applied before.
std::optional<TraceFailure> FindDifferentApplies(const TraceRun& run) {
    std::map<Index, const TraceEvent*> first_apply_by_index;
    for (const TraceEvent& event : run.events) {
        if (!event.Is(TraceEventKind::kApplies) || event.entries.empty()) continue;
        const TraceEvent& first_apply =
            *first_apply_by_index.try_emplace(event.index, &event).first->second;
        if (first_apply.entries[0] == event.entries[0]) continue;
        return TraceFailure{
            TraceFailure::Source::kApplied, event, Property::kStateMachineSafety,
            FormatText(
                _("{server} applied {command} at index {index}, where {first} applied {other}"),
                {{"server", PrintServer(event.server)},
                 {"command", AppliedCommandOf(event)},
                 {"index", event.index},
                 {"first", PrintServer(first_apply.server)},
                 {"other", AppliedCommandOf(first_apply)}})};
    }
    return std::nullopt;
}

Message MessageOf(const TraceMessage& recorded) {
    Message message{recorded.send_event.server, recorded.send_event.peer, recorded.send_event.term,
                    EmptyBody(recorded.type)};
    MessageBody& body = message.body;
    const bool success = recorded.success.value_or(true);
    if (auto* append = std::get_if<AppendEntries>(&body))
        append->entries = recorded.send_event.entries;
    if (auto* vote_reply = std::get_if<RequestVoteReply>(&body)) vote_reply->vote_granted = success;
    if (auto* append_reply = std::get_if<AppendEntriesReply>(&body))
        append_reply->success = success;
    if (auto* install_reply = std::get_if<InstallSnapshotReply>(&body))
        install_reply->success = success;
    return message;
}

// Returns the fields that the trace gives for `message`, such as "term=2 success=false".
std::string FieldsOf(const TraceMessage& message) {
    const TraceEvent& sent = message.send_event;
    std::string text = "term=" + std::to_string(sent.term);
    if (!sent.entries.empty()) text += " entries=" + std::to_string(sent.entries.size());
    if (!message.fields_text.empty()) text = message.fields_text;
    if (!message.success || !IsReply(message.type)) return text;
    const bool is_vote = message.type == MessageType::kRequestVoteReply ||
                         message.type == MessageType::kPreVoteReply;
    return text + (is_vote ? " voteGranted=" : " success=") + (*message.success ? "true" : "false");
}

MsgId WordingOf(const TraceEvent& event) {
    switch (event.event_kind) {
        case TraceEventKind::kNone:
            break;
        case TraceEventKind::kStarts:
            return _("{server} restarted in term {term}");
        case TraceEventKind::kStops:
            if (event.stop_reason == StopReason::kCrash) return _("{server} crashed");
            if (event.stop_reason == StopReason::kReported) return _("{server} was stopped");
            return _("{server} had stopped; no line shows when");
        case TraceEventKind::kFollows:
            return _("{server} was a follower in term {term}");
        case TraceEventKind::kAsksPreVote:
            return _("{server} started a pre-vote");
        case TraceEventKind::kCampaigns:
            return _("{server} started an election for term {term}");
        case TraceEventKind::kWins:
            return _("{server} won the election for term {term}");
        case TraceEventKind::kVotes:
            if (event.peer == kNobody) return _("{server} no longer had a vote in term {term}");
            return _("{server} voted for {peer} in term {term}");
        case TraceEventKind::kChangesLog:
            return _("{server} changed its log from index {index} on");
        case TraceEventKind::kSnapshots:
            if (event.index == 0) return _("{server} reported its log without a snapshot");
            return _("{server} now had a snapshot up to index {index}");
        case TraceEventKind::kCommits:
            return _("{server} set its commitIndex to {index}");
        case TraceEventKind::kApplies:
            if (event.entries.empty()) return _("{server} applied entry {index}");
            return _("{server} applied {command} at index {index}");
        case TraceEventKind::kRestores:
            return _("{server} applied a snapshot up to index {index}");
    }
    RAFT_CHECK(false);
}

LocalizedText AsSentence(LocalizedText clause) {
    return FormatText(_("{what}."), {{"what", std::move(clause)}});
}

class ReplayBuilder {
  public:
    explicit ReplayBuilder(const TraceRun& run)
        : run_(run),
          has_short_names_(sim::TraceInfo{.server_names = run.server_names}.ShortNames() !=
                           nullptr),
          now_(run.starts_at),
          end_time_(std::min(run.ends_at, now_ + sim::kScriptTimeMax / 2)),
          topology_{.partition_by_server = std::vector<std::uint32_t>(run.server_names.size())} {}

    RecordedTrace Build() {
        SetHeader();
        for (const Step& step : Steps()) {
            if (step.line->at > end_time_) break;
            now_ = std::max(now_, step.line->at);
            std::visit([&](const auto* item) { Record(*item); }, step.source);
        }
        now_ = std::max(now_, end_time_);
        replay_.ends_at = now_ - run_.starts_at;
        if (end_time_ == run_.ends_at) RecordResult();
        return std::move(replay_);
    }

  private:
    using StepNumber = RecordedTrace::StepNumber;

    struct RoleChange {
        Micros at = 0;
        StepNumber step = 0;
    };
    struct Step {
        const TraceEvent* line = nullptr;
        std::variant<const Membership*, const Topology*, const TraceEvent*, const TraceMessage*,
                     const TraceNote*, const TraceFailure*>
            source{};
    };

    std::vector<Step> Steps() {
        // A trace that omits most arrivals would otherwise fill the network.
        std::size_t unresolved_messages_left = 200;
        std::vector<Step> steps;
        for (const Membership& item : run_.memberships) steps.push_back({&item.trace_event, &item});
        for (const Topology& item : run_.topologies) steps.push_back({&item.trace_event, &item});
        for (const TraceEvent& item : run_.events) steps.push_back({&item, &item});
        for (auto item = run_.messages.rbegin(); item != run_.messages.rend(); ++item) {
            if (FlightTimeOf(*item) > sim::kDurationMax ||
                (!item->delivered_or_lost_at && unresolved_messages_left == 0))
                continue;
            unresolved_messages_left -= item->delivered_or_lost_at ? 0U : 1U;
            steps.push_back({&item->send_event, &*item});
            if (item->delivered_or_lost_at > item->send_event.at && !item->lost)
                deliveries_.insert({item->send_event.peer, *item->delivered_or_lost_at});
        }
        for (const TraceNote& item : run_.notes) steps.push_back({&item.trace_event, &item});
        for (const TraceFailure& item : run_.failures) {
            if (item.source < TraceFailure::Source::kVerdict)
                steps.push_back({&item.trace_event, &item});
        }
        std::ranges::stable_sort(steps, {}, [](const Step& step) { return OrderOf(*step.line); });
        return steps;
    }

    // A message whose fate is unknown stays in flight beyond the end.
    [[nodiscard]] Micros FlightTimeOf(const TraceMessage& message) const {
        const Micros at = message.send_event.at;
        return message.delivered_or_lost_at ? *message.delivered_or_lost_at - at
                                            : 2 * (run_.ends_at - at) + kMillisecond;
    }

    void SetHeader() {
        // The window would say that the properties hold for which it has logs or terms.
        const bool lacks_keys =
            !run_.has_verdict &&
            (!run_.keys.contains("role") ||
             (run_.has_logs && !run_.has_commits && !run_.keys.contains("apply")));
        replay_.begin_command = {
            .has_logs = run_.has_logs,
            .server_names = run_.server_names,
            .has_all_messages = !run_.messages.empty(),
            .skips_safety_checks = run_.has_verdict,
            .is_incomplete = !run_.is_complete || run_.ignored_line_count > 0 || lacks_keys};
        const bool has_entries = std::ranges::any_of(run_.events, [](const TraceEvent& event) {
            return event.Is(TraceEventKind::kChangesLog);
        });
        replay_.title = run_.name.empty() ? "JSON trace" : run_.name;
        replay_.initial_view_name = replay_.begin_command.has_all_messages ? "diagram"
                                    : has_entries                          ? "logs"
                                                                           : "terms";
        replay_.server_count = static_cast<std::uint32_t>(run_.server_names.size());
        std::string legend;
        for (std::uint32_t number = 1; number <= replay_.server_count; ++number) {
            const NodeId id{number};
            if (PrintServer(id) != run_.NameOf(id))
                legend += (legend.empty() ? "" : ", ") + PrintServer(id) + " = " + run_.NameOf(id);
        }
        if (!legend.empty()) replay_.comment = "In the commands below, " + legend + ".";
        LocalizedText intro = _("A recorded run of your own Raft.");
        if (!run_.has_timestamps)
            intro = sim::JoinSentences(
                intro, _("It has no times, so only the order of events is accurate."));
        if (run_.messages_dropped_until != kDistantPast)
            intro = sim::JoinSentences(intro, _("Only its last messages are shown."));
        if (!run_.first_error.empty())
            intro = sim::JoinSentences(intro, AsSentence(run_.first_error));
        for (const LocalizedText& caveat : run_.caveats)
            intro = sim::JoinSentences(intro, AsSentence(caveat));
        Say(intro);
    }

    // Returns the caption at the very end of a run whose own verdict is a pass, or null. It may
    // qualify that verdict, which would otherwise replace it on screen.
    [[nodiscard]] const TraceNote* ClosingNote() const {
        if (!run_.has_verdict || !run_.failures.empty() || run_.notes.empty()) return nullptr;
        const TraceNote& note = run_.notes.back();
        const TraceEvent& event = note.trace_event;
        return event.server == kNobody && event.at == run_.ends_at ? &note : nullptr;
    }

    void RecordResult() {
        LocalizedText result = Conclusion(run_);
        if (!run_.first_error.empty())
            result = sim::JoinSentences(result, AsSentence(run_.first_error));
        if (const TraceNote* const note = ClosingNote())
            result = sim::JoinSentences(result, LocalizedText(note->text));
        bool failure_reported = false;
        for (const TraceFailure& failure : run_.failures) {
            if (failure.source < TraceFailure::Source::kVerdict) continue;
            const LocalizedText text(PrintableLine(failure.text.english(), 2 * kTraceTextMax));
            RecordFailure(failure, text, !failure.violated_property && !failure_reported);
            if (!std::exchange(failure_reported, true))
                result = sim::JoinSentences(result, AsSentence(text));
        }
        Say(result);
    }

    void RecordFailure(const TraceFailure& failure, const LocalizedText& text, bool fails_test) {
        if (!failure.violated_property && !fails_test) return;
        const NodeId server =
            failure.trace_event.server != kNobody ? failure.trace_event.server : last_server_;
        RecordObservation({.server = server,
                           .violated_property = failure.violated_property,
                           .is_test_failure = fails_test,
                           .text = text});
    }

    // The replay's own monitor repeats the violations that it can see.
    void Record(const TraceFailure& failure) {
        if (failure.source != TraceFailure::Source::kMonitor)
            RecordFailure(failure, failure.text, failure.source == TraceFailure::Source::kRule);
        if (&failure != run_.failures.data()) return;
        Say(DescribeFault(run_, failure));
        replay_.Add(now_ - run_.starts_at, sim::SetBookmark{kFirstFaultBookmark.english()});
    }

    void Record(const TraceNote& note) {
        if (&note == ClosingNote()) return;
        if (note.trace_event.server == kNobody) return Say(LocalizedText(note.text));
        RecordObservation({.server = note.trace_event.server, .text = LocalizedText(note.text)});
    }

    void Record(const TraceMessage& message) {
        const TraceEvent& sent = message.send_event;
        RecordObservation({.server = sent.server,
                           .sent_message = sim::Observation::Sent{
                               sim::Inject{MessageOf(message)}, FlightTimeOf(message), message.lost,
                               FieldsOf(message)}});
    }

    // The first statement of the members is no change, so it has no event.
    void Record(const Membership& membership) {
        const bool is_first = &membership == run_.memberships.data();
        for (std::uint32_t number = 1; number <= replay_.server_count; ++number) {
            const NodeId id{number};
            const bool is_member = membership.voters.contains(id);
            const bool has_changed =
                is_member ? non_members_.erase(id) > 0 : non_members_.insert(id).second;
            if (!has_changed) continue;
            const LocalizedText clause = FormatText(
                is_member ? _("{server} became a member") : _("{server} was no longer a member"),
                {{"server", ServerName(id)}});
            RecordObservation(
                {.server = id,
                 .state = is_member ? sim::ObservedServerState::kAdded
                                    : sim::ObservedServerState::kRemoved,
                 .text = is_first ? LocalizedText() : run_.Cite(clause, membership.trace_event)});
        }
    }

    // Records a step for each server that is or was in a minority. All changed links touch one.
    void Record(const Topology& topology) {
        for (std::uint32_t number = 1; number <= replay_.server_count; ++number) {
            const NodeId id{number};
            const bool in_minority = topology.IsInMinority(id);
            if (!in_minority && !topology_.IsInMinority(id)) continue;
            const std::vector<NodeId> peers = topology.PeersOf(id);
            if (peers == topology_.PeersOf(id)) continue;
            std::string names;
            for (const NodeId peer : peers) {
                if (!topology.absent_servers.contains(peer))
                    names += (names.empty() ? "" : ", ") + ServerName(peer);
            }
            const MsgId wording = names.empty() ? _("{server} was disconnected from all others")
                                  : in_minority ? _("{server} could now reach only {peers}")
                                                : _("{server} was connected to {peers} again");
            RecordObservation({.server = id,
                               .state = in_minority ? sim::ObservedServerState::kCut
                                                    : sim::ObservedServerState::kHealed,
                               .reachable_servers = peers,
                               .text = run_.Cite(FormatText(wording, {{"server", ServerName(id)},
                                                                      {"peers", names}}),
                                                 topology.trace_event)});
        }
        topology_ = topology;
    }

    // Whether `event`, one of `run_.events`, adds entries that its line has only as a snapshot.
    [[nodiscard]] bool ExpandsSnapshot(const TraceEvent& event) const {
        if (!event.Is(TraceEventKind::kChangesLog) || &event == &run_.events.back()) return false;
        const TraceEvent& next = *std::next(&event);
        return next.Is(TraceEventKind::kSnapshots) && OrderOf(next) == OrderOf(event) &&
               next.index >= event.index;
    }

    void Record(const TraceEvent& event) {
        sim::Observation observation = ObservationOf(run_, event);
        if (!ExpandsSnapshot(event)) observation.text = Describe(event);
        const bool after_campaign = event.Is(TraceEventKind::kWins) && run_.messages.empty();
        const StepNumber step_number = RecordObservation(
            std::move(observation), after_campaign ? campaign_steps_[event.server] : 0);
        if (event.Is(TraceEventKind::kCampaigns)) campaign_steps_[event.server] = step_number;
    }

    // Returns the name by which the window shows the server, or "" for `kNobody`.
    [[nodiscard]] std::string ServerName(NodeId id) const {
        if (id == kNobody) return "";
        return has_short_names_ ? run_.NameOf(id) : PrintServer(id);
    }

    [[nodiscard]] LocalizedText Describe(const TraceEvent& event) const {
        const bool has_command = event.Is(TraceEventKind::kApplies) && !event.entries.empty();
        return run_.Cite(
            FormatText(WordingOf(event), {{"server", ServerName(event.server)},
                                          {"peer", ServerName(event.peer)},
                                          {"term", event.term},
                                          {"index", event.index},
                                          {"command", has_command ? AppliedCommandOf(event) : ""}}),
            event);
    }

    // What a server does is attributed to a message that it receives at the same instant. What it
    // sends otherwise is attributed to a change of its role at that instant.
    StepNumber RecordObservation(sim::Observation observation, StepNumber cause = 0) {
        const bool is_external =
            observation.state >= sim::ObservedServerState::kDown || observation.is_test_failure;
        observation.caused_by_delivery =
            !is_external && deliveries_.contains({observation.server, now_});
        RoleChange& role_change = role_changes_[observation.server];
        if (observation.sent_message && role_change.at == now_) cause = role_change.step;
        if (!observation.text.empty()) observation.text = InEveryLanguage(observation.text);
        const StepNumber step_number = replay_.Add(now_ - run_.starts_at, observation, cause);
        last_server_ = observation.server;
        if (observation.term) role_change = {now_, step_number};
        return step_number;
    }

    void Say(const LocalizedText& text) {
        replay_.Add(now_ - run_.starts_at, sim::Say{InEveryLanguage(text)});
    }

    const TraceRun& run_;
    const bool has_short_names_;
    Micros now_;  // On the trace's clock; subtracting `run_.starts_at` gives the replay's time.
    Micros end_time_;
    std::set<std::pair<NodeId, Micros>> deliveries_{};

    // The replay so far, and what it has shown.
    RecordedTrace replay_{};
    Topology topology_;
    std::set<NodeId> non_members_{};
    NodeId last_server_{1};
    std::map<NodeId, StepNumber> campaign_steps_{};  // The latest of each server.
    std::map<NodeId, RoleChange> role_changes_{};    // The latest of each server.
};

}  // namespace

std::vector<TraceFailure> FindViolations(const TraceRun& run) {
    sim::Cluster cluster({.voter_count = static_cast<std::uint32_t>(run.server_names.size())});
    cluster.SetRecording(false);
    (void)cluster.Do(sim::BeginTrace{});
    std::vector<TraceFailure> failures;
    std::set<Property> violated_properties;
    for (const TraceEvent& event : run.events) {
        std::size_t next_violation = cluster.violations().size();
        (void)cluster.Do(ObservationOf(run, event));
        for (; next_violation < cluster.violations().size(); ++next_violation) {
            const Violation& violation = cluster.violations()[next_violation];
            if (violated_properties.insert(violation.property).second)
                failures.push_back(
                    {TraceFailure::Source::kMonitor, event, violation.property, violation.detail});
        }
    }
    const auto apply_conflict = FindDifferentApplies(run);
    if (apply_conflict && !violated_properties.contains(Property::kStateMachineSafety))
        failures.push_back(*apply_conflict);
    return failures;
}

std::string ReplayScript(const TraceRun& run) {
    return TraceScript(ReplayBuilder(run).Build());
}

std::string ScriptOfJsonTrace(std::string_view text) {
    TraceReader reader;
    reader.BeginFile("");
    reader.Feed(text);
    const Trace trace = reader.Finish();
    return trace.runs.empty() ? "" : ReplayScript(trace.runs[0]);
}

}  // namespace raft::json_trace
