// Writes a trace as `seen` commands, interleaved with inferred faults, and checks its safety.
#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "raft/log_analysis/analysis_report.h"
#include "raft/log_analysis/jsonl_run.h"
#include "raft/log_analysis/trace_scripts.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/cluster/print.h"
#include "raft/sim/script/figure_commands.h"
#include "raft/sim/script/token_reader.h"
#include "raft/sim/script/trace_commands.h"

namespace raft::log_analysis {

namespace {

using sim::Observation;
using sim::ObservedServerState;

// Converts an event to a `seen` command, leaving the text empty.
Observation SeenIn(const LogEvent& log_event) {
    using enum LogEventKind;
    Observation seen{.server = log_event.server};
    const bool follows = log_event.Is(kSeesLeader, kVotes) && log_event.term != 0 &&
                         log_event.peer != log_event.server;
    if (follows || log_event.Is(kStarts, kFollows, kNoQuorum, kHigherTerm))
        seen.state = ObservedServerState::kFollower;
    if (log_event.Is(kSeesLeader, kHasNoLeader) && log_event.peer != log_event.server)
        seen.state = ObservedServerState::kFollower;
    if (log_event.Is(kAsksPreVote)) seen.state = ObservedServerState::kPreCandidate;
    if (log_event.Is(kCampaigns)) seen.state = ObservedServerState::kCandidate;
    if (log_event.Is(kWins)) seen.state = ObservedServerState::kLeader;
    if (seen.state && !log_event.Is(kNoQuorum)) seen.term = log_event.term;
    if (log_event.Is(kVotes) && log_event.peer != kNobody) seen.vote = log_event.peer;
    return seen;
}

class ReplayScriptWriter {
  public:
    ReplayScriptWriter(const ClusterTrace& trace, const LogAnalysis& analysis)
        : trace_(trace), analysis_(analysis), reporter_(trace, true), own_(trace) {}

    std::string Write(Micros from, Micros until) {
        constexpr std::ptrdiff_t kLogEventsShown = 10'000;
        const auto& all = trace_.log_events;
        auto end = std::ranges::upper_bound(all, until, {}, &LogEvent::at);
        end = std::max(end, all.begin() + 1);
        auto begin = std::ranges::lower_bound(all.begin(), end - 1,
                                              std::max(from, end[-1].at - sim::kScriptTimeMax / 2),
                                              {}, &LogEvent::at);
        begin = end - std::min(end - begin, kLogEventsShown);
        now_ = begin->at - 2 * trace_.election_timeout;
        until_ = std::min(end[-1].at, now_ + sim::kScriptTimeMax / 2 + sim::kMaxDuration);
        AddLeaderBefore();
        AddFaults();
        AddLogEvents({begin, end});
        AddChanges();
        AddMessages();
        std::ranges::stable_sort(steps_, {}, &Step::at);
        WriteHead();
        for (Step& step : steps_) {
            if (step.at <= until_ + CaptionDelay()) WriteStep(step);
        }
        RunTo(until_ + CaptionDelay());
        Say(_("The logs end here. Click an event to see its causes."));
        return text_ + "pause-here\n";
    }

  private:
    struct Step {
        Micros at = 0;
        Observation seen{};
        const LogEvent* log_event = nullptr;  // Null if the step is inferred.
        const LeaderChange* told = nullptr;   // If set, the step is a caption for this change.
    };

    // Captions are delayed by this much, so that the new leader is already shown as leader.
    [[nodiscard]] Micros CaptionDelay() const { return trace_.election_timeout / 4; }

    void Conclude(Micros at, NodeId server, ObservedServerState state, LocalizedText text,
                  std::optional<Term> term = {}) {
        steps_.push_back(
            {std::max(at, now_),
             {.server = server, .state = state, .term = term, .text = std::move(text)}});
    }
    [[nodiscard]] LocalizedText About(NodeId server, const MsgId& words) const {
        return FormatText(words, {{"server", reporter_.Name(server)}});
    }

    void AddLeaderBefore() {
        std::optional<LeaderTerm> before = analysis_.before;
        for (const LeaderChange& change : analysis_.changes) {
            if (change.to.at < now_) before = change.to;
        }
        if (!before || before->leader == kNobody) return;
        Conclude(now_, before->leader, ObservedServerState::kLeader,
                 About(before->leader, _("{server} was already the leader.")), before->term);
    }

    void AddFaults() {
        using Kind = Incident::Kind;
        for (const Incident& one : analysis_.incidents) {
            if (one.until.value_or(now_) < now_ || one.from > until_ ||
                one.kind == Kind::kFailedElections)
                continue;
            // A follower did not answer its leader, and no line shows whether it was running.
            if (one.kind == Kind::kUnresponsive && one.count > 0 && trace_.HasLog(one.server) &&
                own_.Of(one.server, one.from, *one.until).empty()) {
                Conclude(one.from, one.server, ObservedServerState::kUnknown,
                         reporter_.Describe(one));
                Conclude(*one.until, one.server, ObservedServerState::kFollower,
                         About(one.server, _("{server} was reachable again.")));
                continue;
            }
            if (one.kind > Kind::kCutOff) {
                steps_.push_back({std::max(one.from, now_),
                                  {.server = one.server, .text = reporter_.Describe(one)}});
                continue;
            }
            const ObservedServerState state = one.kind == Kind::kDown ? ObservedServerState::kDown
                                              : one.kind == Kind::kStall
                                                  ? ObservedServerState::kPaused
                                                  : ObservedServerState::kCut;
            Conclude(state == ObservedServerState::kDown ? EndOf(one) : one.from, one.server, state,
                     reporter_.Describe(one));
            if (!one.until) continue;
            if (state == ObservedServerState::kPaused)
                Conclude(*one.until, one.server, ObservedServerState::kUp,
                         About(one.server, _("{server} was running again.")));
            if (state == ObservedServerState::kCut)
                Conclude(*one.until, one.server, ObservedServerState::kHealed,
                         About(one.server, _("{server} was connected again.")));
            if (state == ObservedServerState::kDown && !trace_.HasLog(one.server))
                LoseSightOf(one.server, *one.until);
        }
    }

    // Returns when the server went down. Follower timeouts show this earlier than refused
    // connections.
    [[nodiscard]] Micros EndOf(const Incident& down) const {
        const auto next =
            std::ranges::lower_bound(analysis_.changes, down.from - kSecond, {},
                                     [](const LeaderChange& one) { return one.to.at; });
        const bool its = next != analysis_.changes.end() && next->from == down.server &&
                         next->reason.cause == ChangeCause::kProcessEnded;
        return its ? std::min(down.from, *next->reason.since) : down.from;
    }

    void LoseSightOf(NodeId server, Micros at) {
        Conclude(at, server, ObservedServerState::kUnknown,
                 About(server, _("The state of {server} from here on is unknown.")), 0);
    }

    // Adds a step per event, skipping events that only repeat the previous one.
    void AddLogEvents(std::span<const LogEvent> log_events) {
        using enum LogEventKind;
        std::map<std::pair<NodeId, NodeId>, const LogEvent*> before;
        for (const LogEvent& log_event : log_events) {
            const bool own = log_event.peer == log_event.server && !log_event.Is(kVotes);
            if (log_event.server == kNobody || own ||
                log_event.Is(kLostLeader, kBootstraps, kReaches, kVoteDenied))
                continue;
            const LogEvent* const last =
                std::exchange(before[{log_event.server, log_event.peer}], &log_event);
            const bool again = last != nullptr && last->event_kind == log_event.event_kind &&
                               last->term == log_event.term;
            if (again && log_event.Is(kConnectionRefused, kConnectionClosed, kUnresponsive,
                                      kRejectsStaleTerm, kHigherTerm, kKeepsLeader, kHasNoLeader))
                continue;
            // etcd logs both "higher term" and "became follower" for a single step.
            const bool said = log_event.Is(kFollows) && !steps_.empty() &&
                              steps_.back().seen.server == log_event.server &&
                              steps_.back().seen.state == ObservedServerState::kFollower &&
                              steps_.back().seen.term == log_event.term;
            if (said) continue;
            Observation seen = SeenIn(log_event);
            seen.text = reporter_.Describe(log_event);
            if (seen.text.empty()) continue;
            places_[&log_event] = steps_.size();
            steps_.push_back({log_event.at, std::move(seen), &log_event});
        }
    }

    void AddChanges() {
        for (const LeaderChange& change : analysis_.changes) {
            const LeaderTerm& to = change.to;
            if (to.at < now_ || to.at > until_) continue;
            const ChangeCause cause = change.reason.cause;
            if (cause == ChangeCause::kLogMissing || cause == ChangeCause::kLogEnds ||
                cause == ChangeCause::kPauseOrPartition || cause == ChangeCause::kExitOrPartition ||
                (change.from != kNobody && !trace_.HasLog(change.from) &&
                 cause < ChangeCause::kCrashed)) {
                LoseSightOf(change.from, change.reason.since.value_or(to.at));
            }
            if (to.proof != nullptr && to.proof->Is(LogEventKind::kWins) &&
                places_.contains(to.proof)) {
                steps_[places_[to.proof]].seen.text = reporter_.Describe(change);
            } else if (to.leader != kNobody) {
                Conclude(to.at, to.leader, ObservedServerState::kLeader, reporter_.Describe(change),
                         to.term);
            }
            steps_.push_back({.at = to.at + CaptionDelay(), .told = &change});
        }
    }

    // Adds the messages whose sending and arrival were both logged.
    void AddMessages() {
        using enum LogEventKind;
        std::map<std::tuple<LogEventKind, NodeId, Term>, Step*> sendings;
        const auto key = [](LogEventKind event_kind, NodeId server, Term term) {
            return std::tuple(event_kind, server, event_kind == kTransfersLeadership ? 0 : term);
        };
        for (Step& step : steps_) {
            if (step.log_event == nullptr) continue;
            const LogEvent& log_event = *step.log_event;
            if (log_event.Is(kCampaigns, kVotes, kTransfersLeadership))
                sendings[key(log_event.event_kind, log_event.server, log_event.term)] = &step;
            if (!log_event.Is(kVotes, kCountsVote, kToldToCampaign) ||
                log_event.peer == log_event.server)
                continue;
            const auto [event_kind, type] =
                log_event.Is(kVotes) ? std::pair(kCampaigns, MessageType::kRequestVote)
                : log_event.Is(kCountsVote)
                    ? std::pair(kVotes, MessageType::kRequestVoteReply)
                    : std::pair(kTransfersLeadership, MessageType::kTimeoutNow);
            const auto sending = sendings.find(key(event_kind, log_event.peer, log_event.term));
            if (sending == sendings.end() || step.at - sending->second->at > 60 * kSecond) continue;
            sending->second->seen.sent.push_back(
                {type, log_event.server, step.at - sending->second->at});
        }
    }

    void WriteHead() {
        sim::BeginTrace begin;
        start_ = now_;
        if (trace_.has_timestamps) begin.start = now_ + trace_.zone;
        std::string who;
        for (const NodeId id : trace_.ids()) {
            begin.names.push_back(trace_[id].name);
            who += (who.empty() ? "" : ", ") + reporter_.Name(id) + " = " + trace_[id].name;
        }
        text_ = "# title: " + reporter_.Title().english() + "\n# view: terms\ncluster " +
                std::to_string(begin.names.size()) + "\n" + begin.Text() + "\n";
        Say(FormatText(
            trace_.has_timestamps
                ? _("From the logs of {who}, which stay on this machine. Time 0 is {time}.")
                : _("From the logs of {who}, which stay on this machine. They have no timestamps, "
                    "so only the order of events is accurate."),
            {{"who", LocalizedText(who)}, {"time", reporter_.Time(now_)}}));
    }

    void Say(const LocalizedText& text) {
        text_ += "say " + sim::PrintPhrase(InEveryLanguage(text)) + "\n";
    }

    void RunTo(Micros at) {
        while (now_ < at) {
            const Micros length = std::min(at - now_, sim::kMaxDuration);
            text_ += "run " + sim::PrintDuration(length) + "\n";
            now_ += length;
        }
    }

    // Returns the number of the `seen` line that caused this event, or 0 if unknown.
    std::size_t CauseOf(const LogEvent& log_event) {
        using enum LogEventKind;
        const auto since_win = [&](NodeId server, auto... kinds) {
            const std::size_t line = std::max({last_[{server, kinds}]...});
            return line >= last_[{leader_, kWins}] ? line : 0;
        };
        if (log_event.Is(kWins))
            return since_win(log_event.server, kCampaigns, kAsksPreVote, kTimesOut);
        if (log_event.Is(kCampaigns, kAsksPreVote))
            return since_win(log_event.server, kTimesOut, kToldToCampaign);
        if (log_event.Is(kTimesOut, kNoQuorum)) return leaders_fault_;
        if (log_event.Is(kToldToCampaign))
            return since_win(leader_, kTransfersLeadership, kTransfersToCompact);
        if (log_event.Is(kVotes, kRejectsVote, kKeepsLeader, kHigherTerm))
            return last_[{log_event.peer, kTimesOut}];
        if (log_event.Is(kCountsVote)) return last_[{log_event.peer, kVotes}];
        return log_event.Is(kSeesLeader) ? last_[{log_event.peer, kWins}] : 0;
    }

    void WriteStep(Step& step) {
        RunTo(step.at);
        if (step.told != nullptr) {
            const std::string time = reporter_.Time(step.told->to.at);
            const LocalizedText what = reporter_.Describe(*step.told, false);
            const LeaderTerm& to = step.told->to;
            const NodeId server = to.leader != kNobody ? to.leader : step.told->from;
            if (server != kNobody)
                text_ += sim::Footnote{server, to.at - start_, InEveryLanguage(what)}.Text() + "\n";
            return Say(time.empty() ? what
                                    : FormatText(_("{source}: {sentence}"),
                                                 {{"source", time}, {"sentence", what}}));
        }
        Observation& seen = step.seen;
        // Lines logged during a shutdown do not mark the server as up again.
        const bool starts = step.log_event != nullptr &&
                            step.log_event->Is(LogEventKind::kStarts, LogEventKind::kWins);
        if (states_[seen.server] == ObservedServerState::kDown && step.log_event != nullptr &&
            !starts)
            seen.state.reset();
        const std::size_t cause = step.log_event == nullptr ? 0 : CauseOf(*step.log_event);
        if (cause > 0 && lines_ + 1 - cause <= Observation::kBecauseMax)
            seen.because = static_cast<std::uint32_t>(lines_ + 1 - cause);
        WriteSeen(seen);
        if (step.log_event != nullptr) last_[{seen.server, step.log_event->event_kind}] = lines_;
        if (seen.state && seen.state != ObservedServerState::kUnknown && seen.server == leader_ &&
            leaders_fault_ == 0)
            leaders_fault_ = lines_;
        if (seen.state != ObservedServerState::kLeader) return;
        leader_ = seen.server;
        leaders_fault_ = 0;
    }

    void WriteSeen(Observation& seen) {
        seen.text = InEveryLanguage(seen.text);
        text_ += seen.Text() + "\n";
        lines_ += 1;
        if (seen.state && *seen.state < ObservedServerState::kCut)
            states_[seen.server] = seen.state;
    }

    const ClusterTrace& trace_;
    const LogAnalysis& analysis_;
    const AnalysisReporter reporter_;
    const LogEventIndex own_;
    std::vector<Step> steps_{};
    std::map<const LogEvent*, std::size_t> places_{};  // Index into `steps_`, until sorted.
    Micros until_ = 0;

    // State of the script written so far. Its `seen` lines are numbered from 1.
    std::string text_{};
    Micros start_ = 0;  // The trace's time at the script's time 0.
    Micros now_ = 0;
    std::size_t lines_ = 0;
    std::map<std::pair<NodeId, LogEventKind>, std::size_t> last_{};
    std::map<NodeId, std::optional<ObservedServerState>> states_{};
    NodeId leader_{};
    std::size_t leaders_fault_ = 0;
};

}  // namespace

std::string ReplayScript(const ClusterTrace& trace, const LogAnalysis& analysis, Micros from,
                         Micros until) {
    if (trace.run) return JsonlReplayScript(trace, analysis, until);
    return ReplayScriptWriter(trace, analysis).Write(from, until);
}

std::vector<TraceViolation> FindTraceViolations(const ClusterTrace& trace) {
    std::vector<TraceViolation> trace_violations;
    if (trace.run) {
        for (const JsonlFailure& one : trace.run->failures) {
            if (one.property)
                trace_violations.push_back({{*one.property, one.line.server, one.text}, &one.line});
        }
        return trace_violations;
    }
    sim::Cluster cluster({.voters = static_cast<std::uint32_t>(trace.servers.size())});
    cluster.SetRecording(false);
    (void)cluster.Do(sim::BeginTrace{});
    std::set<Property> broken;
    for (const LogEvent& log_event : trace.log_events) {
        if (log_event.server == kNobody || !log_event.Is(LogEventKind::kWins) ||
            log_event.term == 0)
            continue;
        std::size_t next = cluster.violations().size();
        (void)cluster.Do(SeenIn(log_event));
        for (; next < cluster.violations().size(); ++next) {
            const Violation& violation = cluster.violations()[next];
            if (broken.insert(violation.property).second)
                trace_violations.push_back({violation, &log_event});
        }
    }
    return trace_violations;
}

}  // namespace raft::log_analysis
