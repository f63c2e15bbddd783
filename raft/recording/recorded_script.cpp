// Writes a trace as `seen` commands, interleaved with inferred faults, and checks its safety.
#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "raft/recording/report.h"
#include "raft/recording/scripts.h"
#include "raft/recording/system.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/cluster/print.h"
#include "raft/sim/language/reader.h"
#include "raft/sim/language/seen_commands.h"

namespace raft::recording {

namespace {

using sim::Seen;
using sim::SeenAs;

// Converts an event to a `seen` command, leaving the text empty.
Seen SeenIn(const Remark& remark) {
    using enum Says;
    Seen seen{.server = remark.server};
    const bool follows =
        remark.Is(kSeesLeader, kVotes) && remark.term != 0 && remark.peer != remark.server;
    if (follows || remark.Is(kStarts, kFollows, kNoQuorum, kHigherTerm))
        seen.state = SeenAs::kFollower;
    if (remark.Is(kAsksPreVote)) seen.state = SeenAs::kPreCandidate;
    if (remark.Is(kStands)) seen.state = SeenAs::kCandidate;
    if (remark.Is(kWins)) seen.state = SeenAs::kLeader;
    if (seen.state && !remark.Is(kNoQuorum)) seen.term = remark.term;
    if (remark.Is(kVotes) && remark.peer != kNobody) seen.vote = remark.peer;
    if (remark.Is(kCommits)) seen.commit = remark.index;
    if (remark.Is(kChangesLog)) seen.first = remark.index;
    seen.entries.assign(remark.entries.begin(), remark.entries.end());
    return seen;
}

// Renders a text in every language, since scripts can hold only literals.
Phrase WrittenOut(const Phrase& phrase) {
    Phrase written(phrase.english());
    for (std::size_t i = 1; i < Languages().size(); ++i) {
        written.Write(static_cast<Language>(i), phrase.In(static_cast<Language>(i)));
    }
    return written;
}

class RecordedWriter {
  public:
    RecordedWriter(const Recording& recording, const Account& account)
        : recording_(recording), account_(account), reporter_(recording, true), own_(recording) {}

    std::string Write(Micros from, Micros until) {
        constexpr std::ptrdiff_t kRemarksShown = 10'000;
        const auto& all = recording_.remarks;
        auto end = std::ranges::upper_bound(all, until, {}, &Remark::at);
        end = std::max(end, all.begin() + 1);
        auto begin = std::ranges::lower_bound(all.begin(), end - 1,
                                              std::max(from, end[-1].at - sim::kMomentMax / 2), {},
                                              &Remark::at);
        // Changes to Raft logs are deltas, so none can be skipped.
        begin = TellsLogs(recording_) ? all.begin() : end - std::min(end - begin, kRemarksShown);
        now_ = begin->at - (recording_.system == &kOwnForm ? 0 : 2 * recording_.election_timeout);
        until_ = std::min(end[-1].at, now_ + sim::kMomentMax / 2 + sim::kLengthMax);
        AddLeaderBefore();
        AddFaults();
        AddRemarks({begin, end});
        AddChanges();
        AddMessages();
        std::ranges::stable_sort(steps_, {}, &Step::at);
        WriteHead();
        for (Step& step : steps_) {
            if (step.at <= until_ + Breath()) WriteStep(step);
        }
        RunTo(until_ + Breath());
        Say(_("The logs end here. Click a line of the story to ask why it happened."));
        return text_ + "pause-here\n";
    }

  private:
    struct Step {
        Micros at = 0;
        Seen seen{};
        const Remark* remark = nullptr;      // Null if the step is inferred.
        const LeaderChange* told = nullptr;  // If set, the step is a caption for this change.
    };

    // Captions are delayed by this much, so that the new leader is already shown as leader.
    [[nodiscard]] Micros Breath() const { return recording_.election_timeout / 4; }

    void Conclude(Micros at, NodeId server, SeenAs state, Phrase text,
                  std::optional<Term> term = {}) {
        steps_.push_back(
            {std::max(at, now_),
             {.server = server, .state = state, .term = term, .text = std::move(text)}});
    }
    [[nodiscard]] Phrase About(NodeId server, const Words& words) const {
        return Fill(words, {{"server", reporter_.Name(server)}});
    }

    void AddLeaderBefore() {
        std::optional<Reign> before = account_.before;
        for (const LeaderChange& change : account_.changes) {
            if (change.to.at < now_) before = change.to;
        }
        if (!before || before->leader == kNobody) return;
        Conclude(now_, before->leader, SeenAs::kLeader,
                 About(before->leader, _("{server} led already.")), before->term);
    }

    void AddFaults() {
        using Kind = Incident::Kind;
        for (const Incident& one : account_.incidents) {
            if (one.until.value_or(now_) < now_ || one.from > until_ || one.kind == Kind::kInVain)
                continue;
            // A follower did not answer its leader, and no line shows whether it was running.
            if (one.kind == Kind::kUnheard && one.count > 0 && recording_.HasLog(one.server) &&
                own_.Of(one.server, one.from, *one.until).empty()) {
                Conclude(one.from, one.server, SeenAs::kUnknown, reporter_.Tell(one));
                Conclude(*one.until, one.server, SeenAs::kFollower,
                         About(one.server, _("{server} was missed no longer.")));
                continue;
            }
            if (one.kind > Kind::kCutOff) {
                steps_.push_back({std::max(one.from, now_),
                                  {.server = one.server, .text = reporter_.Tell(one)}});
                continue;
            }
            const SeenAs state = one.kind == Kind::kDown    ? SeenAs::kDown
                                 : one.kind == Kind::kStill ? SeenAs::kPaused
                                                            : SeenAs::kCut;
            Conclude(state == SeenAs::kDown ? EndOf(one) : one.from, one.server, state,
                     reporter_.Tell(one));
            if (!one.until) continue;
            if (state == SeenAs::kPaused)
                Conclude(*one.until, one.server, SeenAs::kUp,
                         About(one.server, _("{server} ran again.")));
            if (state == SeenAs::kCut)
                Conclude(*one.until, one.server, SeenAs::kHealed,
                         About(one.server, _("{server} was in touch again.")));
            if (state == SeenAs::kDown && !recording_.HasLog(one.server))
                LoseSightOf(one.server, *one.until);
        }
    }

    // Returns when the server went down. Follower timeouts show this earlier than refused
    // connections.
    [[nodiscard]] Micros EndOf(const Incident& down) const {
        const auto next =
            std::ranges::lower_bound(account_.changes, down.from - kSecond, {},
                                     [](const LeaderChange& one) { return one.to.at; });
        const bool its = next != account_.changes.end() && next->from == down.server &&
                         next->reason.finding == Finding::kEnded;
        return its ? std::min(down.from, *next->reason.since) : down.from;
    }

    void LoseSightOf(NodeId server, Micros at) {
        Conclude(at, server, SeenAs::kUnknown,
                 About(server, _("What {server} did from here on is not known.")), 0);
    }

    // Adds a step per event, skipping events that only repeat the previous one.
    void AddRemarks(std::span<const Remark> remarks) {
        using enum Says;
        std::map<std::pair<NodeId, NodeId>, const Remark*> before;
        for (const Remark& remark : remarks) {
            const bool own = remark.peer == remark.server && !remark.Is(kVotes);
            if (remark.server == kNobody || own || remark.Is(kLostLeader, kFounds, kReaches))
                continue;
            const Remark* const last = std::exchange(before[{remark.server, remark.peer}], &remark);
            const bool again =
                last != nullptr && last->says == remark.says && last->term == remark.term;
            if (again &&
                remark.Is(kRefused, kClosed, kUnheard, kIsAhead, kHigherTerm, kKeepsLeader))
                continue;
            // etcd logs both "higher term" and "became follower" for a single step.
            const bool said = remark.Is(kFollows) && !steps_.empty() &&
                              steps_.back().seen.server == remark.server &&
                              steps_.back().seen.state == SeenAs::kFollower &&
                              steps_.back().seen.term == remark.term;
            if (said) continue;
            Seen seen = SeenIn(remark);
            seen.text = reporter_.Tell(remark);
            if (seen.text.empty()) continue;
            places_[&remark] = steps_.size();
            steps_.push_back({remark.at, std::move(seen), &remark});
        }
    }

    void AddChanges() {
        for (const LeaderChange& change : account_.changes) {
            const Reign& to = change.to;
            if (to.at < now_ || to.at > until_) continue;
            const Finding finding = change.reason.finding;
            if (finding == Finding::kLogMissing || finding == Finding::kLogEnds ||
                finding == Finding::kPauseOrCut ||
                (change.from != kNobody && !recording_.HasLog(change.from) &&
                 finding < Finding::kStopped)) {
                if (recording_.system != &kOwnForm)
                    LoseSightOf(change.from, change.reason.since.value_or(to.at));
            }
            if (to.proof != nullptr && to.proof->Is(Says::kWins) && places_.contains(to.proof)) {
                steps_[places_[to.proof]].seen.text = reporter_.Tell(change);
            } else if (to.leader != kNobody) {
                Conclude(to.at, to.leader, SeenAs::kLeader, reporter_.Tell(change), to.term);
            }
            steps_.push_back({.at = to.at + Breath(), .told = &change});
        }
    }

    // Adds the messages whose sending and arrival were both logged.
    void AddMessages() {
        using enum Says;
        std::map<std::tuple<Says, NodeId, Term>, Step*> sendings;
        const auto key = [](Says says, NodeId server, Term term) {
            return std::tuple(says, server, says == kHandsOver ? 0 : term);
        };
        for (Step& step : steps_) {
            if (step.remark == nullptr) continue;
            const Remark& remark = *step.remark;
            if (remark.Is(kStands, kVotes, kHandsOver))
                sendings[key(remark.says, remark.server, remark.term)] = &step;
            if (!remark.Is(kVotes, kCountsVote, kToldToStand) || remark.peer == remark.server)
                continue;
            const auto [says, type] =
                remark.Is(kVotes)        ? std::pair(kStands, MessageType::kRequestVote)
                : remark.Is(kCountsVote) ? std::pair(kVotes, MessageType::kRequestVoteReply)
                                         : std::pair(kHandsOver, MessageType::kTimeoutNow);
            const auto sending = sendings.find(key(says, remark.peer, remark.term));
            if (sending == sendings.end() || step.at - sending->second->at > 60 * kSecond) continue;
            sending->second->seen.sent.push_back(
                {type, remark.server, step.at - sending->second->at});
        }
    }

    void WriteHead() {
        sim::BeginRecording begin{TellsLogs(recording_)};
        std::string who;
        for (const NodeId id : recording_.ids()) {
            begin.names.push_back(recording_[id].name);
            who += (who.empty() ? "" : ", ") + reporter_.Name(id) + " = " + recording_[id].name;
        }
        text_ = "# title: " + reporter_.Title().english() +
                "\n# view: " + (begin.logs ? "logs" : "terms") + "\ncluster " +
                std::to_string(begin.names.size()) + "\n" + begin.Text() + "\n";
        Say(Fill(recording_.stamped
                     ? _("From the logs of {who}, which stay on this machine. Time 0 is {time}.")
                     : _("From the logs of {who}, which stay on this machine. They have no stamps: "
                         "only the order is true."),
                 {{"who", Phrase(who)}, {"time", reporter_.Time(now_)}}));
    }

    void Say(const Phrase& text) { text_ += "say " + sim::PrintPhrase(WrittenOut(text)) + "\n"; }

    void RunTo(Micros at) {
        while (now_ < at) {
            const Micros length = std::min(at - now_, sim::kLengthMax);
            text_ += "run " + sim::PrintDuration(length) + "\n";
            now_ += length;
        }
    }

    // Returns the number of the `seen` line that caused this event, or 0 if unknown.
    std::size_t CauseOf(const Remark& remark) {
        using enum Says;
        const auto since_win = [&](NodeId server, auto... kinds) {
            const std::size_t line = std::max({last_[{server, kinds}]...});
            return line >= last_[{leader_, kWins}] ? line : 0;
        };
        if (remark.Is(kWins)) return since_win(remark.server, kStands, kAsksPreVote, kTimesOut);
        if (remark.Is(kStands, kAsksPreVote))
            return since_win(remark.server, kTimesOut, kToldToStand);
        if (remark.Is(kTimesOut, kNoQuorum)) return leaders_fault_;
        if (remark.Is(kToldToStand)) return since_win(leader_, kHandsOver, kHandsOverToCompact);
        if (remark.Is(kVotes, kRefusesVote, kKeepsLeader, kHigherTerm))
            return last_[{remark.peer, kTimesOut}];
        if (remark.Is(kCountsVote)) return last_[{remark.peer, kVotes}];
        return remark.Is(kSeesLeader) ? last_[{remark.peer, kWins}] : 0;
    }

    void WriteStep(Step& step) {
        RunTo(step.at);
        if (step.told != nullptr) {
            const std::string time = reporter_.Time(step.told->to.at);
            const Phrase what = reporter_.Tell(*step.told, false);
            return Say(time.empty() ? what
                                    : Fill(_("{source}: {sentence}"),
                                           {{"source", time}, {"sentence", what}}));
        }
        Seen& seen = step.seen;
        // Lines logged during a shutdown do not mark the server as up again.
        const bool starts = step.remark != nullptr && step.remark->Is(Says::kStarts, Says::kWins);
        if (states_[seen.server] == SeenAs::kDown && step.remark != nullptr && !starts)
            seen.state.reset();
        const std::size_t cause = step.remark == nullptr ? 0 : CauseOf(*step.remark);
        if (cause > 0 && lines_ + 1 - cause <= Seen::kBecauseMax)
            seen.because = static_cast<std::uint32_t>(lines_ + 1 - cause);
        WriteSeen(seen);
        if (step.remark != nullptr) last_[{seen.server, step.remark->says}] = lines_;
        if (seen.state && seen.state != SeenAs::kUnknown && seen.server == leader_ &&
            leaders_fault_ == 0)
            leaders_fault_ = lines_;
        if (seen.state != SeenAs::kLeader) return;
        leader_ = seen.server;
        leaders_fault_ = 0;
    }

    void WriteSeen(Seen& seen) {
        seen.text = WrittenOut(seen.text);
        text_ += seen.Text() + "\n";
        lines_ += 1;
        if (seen.state && *seen.state < SeenAs::kCut) states_[seen.server] = seen.state;
    }

    const Recording& recording_;
    const Account& account_;
    const Reporter reporter_;
    const Lines own_;
    std::vector<Step> steps_{};
    std::map<const Remark*, std::size_t> places_{};  // Index into `steps_`, until sorted.
    Micros until_ = 0;

    // State of the script written so far. Its `seen` lines are numbered from 1.
    std::string text_{};
    Micros now_ = 0;
    std::size_t lines_ = 0;
    std::map<std::pair<NodeId, Says>, std::size_t> last_{};
    std::map<NodeId, std::optional<SeenAs>> states_{};
    NodeId leader_{};
    std::size_t leaders_fault_ = 0;
};

}  // namespace

std::string RecordedScript(const Recording& recording, const Account& account, Micros from,
                           Micros until) {
    return RecordedWriter(recording, account).Write(from, until);
}

bool TellsLogs(const Recording& recording) {
    return std::ranges::any_of(recording.remarks,
                               [](const Remark& one) { return one.Is(Says::kChangesLog); });
}

std::vector<Breach> BreachesOf(const Recording& recording) {
    sim::Cluster cluster({.voters = static_cast<std::uint32_t>(recording.servers.size())});
    cluster.SetRecording(false);
    (void)cluster.Do(sim::BeginRecording{});
    std::vector<Breach> breaches;
    std::set<Property> broken;
    for (const Remark& remark : recording.remarks) {
        if (remark.server == kNobody || (recording.system != &kOwnForm && !remark.Is(Says::kWins)))
            continue;
        Seen seen = SeenIn(remark);
        if (remark.Is(Says::kStops)) seen.state = SeenAs::kDown;
        std::size_t next = cluster.violations().size();
        (void)cluster.Do(std::move(seen));
        for (; next < cluster.violations().size(); ++next) {
            const Violation& violation = cluster.violations()[next];
            if (broken.insert(violation.property).second) breaches.push_back({violation, &remark});
        }
    }
    return breaches;
}

}  // namespace raft::recording
