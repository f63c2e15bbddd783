// Selects the sentences for each step, and finds where the buggy and bug-free clusters diverge.
#include "raft/verify/model_check/counterexample.h"

#include <algorithm>
#include <utility>

#include "raft/sim/cluster/print.h"
#include "raft/sim/events/describe.h"
#include "raft/sim/script/bug_table.h"

namespace raft::verify {

namespace {

LocalizedText DescribeBuggyEvent(const Counterexample::Step& step) {
    if (step.buggy_event.empty()) return _("Here the bug skips a step.");
    return FormatText(_("Here the bug takes effect: {what}"), {{"what", step.buggy_event}});
}

LocalizedText DescribeCorrectEvent(const Counterexample::Step& step) {
    if (step.correct_event.empty()) return _("In correct Raft, this would not have happened.");
    return FormatText(_("In correct Raft: {what}"), {{"what", step.correct_event}});
}

template <class Body>
const Body* NodeEventAs(const sim::Event& event) {
    const auto* const node_event = std::get_if<raft::NodeEvent>(&event.body);
    return node_event == nullptr ? nullptr : std::get_if<Body>(node_event);
}

// Ranks how well `event` summarizes its step; 0 means that it is omitted.
int RankInStep(const sim::Event& event) {
    if (std::holds_alternative<sim::CommandEvent>(event.body) ||
        std::holds_alternative<sim::StallEvent>(event.body) ||
        std::holds_alternative<sim::ViolationEvent>(event.body))
        return 0;
    if (const auto* message = std::get_if<sim::MessageEvent>(&event.body)) {
        return message->fate == sim::MessageFate::kDelivered ||
                       message->fate == sim::MessageFate::kDuplicated
                   ? 1
                   : 0;
    }
    if (const auto* lifecycle = std::get_if<sim::LifecycleEvent>(&event.body))
        return lifecycle->change == sim::LifecycleChange::kCrashed ? 8 : 5;
    if (const auto* request = std::get_if<sim::RequestEvent>(&event.body))
        return request->step == sim::RequestStep::kAnswered   ? 7
               : request->step == sim::RequestStep::kAppended ? 0
                                                              : 5;
    if (const auto* role = NodeEventAs<RoleChanged>(event))
        return role->reason == RoleReason::kStarted ? 0 : role->to == Role::kFollower ? 3 : 6;
    if (NodeEventAs<CommitAdvanced>(event) != nullptr) return 6;
    if (NodeEventAs<SnapshotTaken>(event) != nullptr ||
        NodeEventAs<SnapshotJudged>(event) != nullptr ||
        NodeEventAs<TransferEvent>(event) != nullptr)
        return 5;
    if (NodeEventAs<VoteJudged>(event) != nullptr || NodeEventAs<LogChanged>(event) != nullptr ||
        NodeEventAs<ChangeJudged>(event) != nullptr)
        return 4;
    if (NodeEventAs<AppendJudged>(event) != nullptr ||
        NodeEventAs<ProgressJudged>(event) != nullptr)
        return 3;
    if (const auto* vote = NodeEventAs<VoteCounted>(event);
        vote != nullptr && vote->voter == event.server)
        return 0;
    if (const auto* term = NodeEventAs<TermChanged>(event); term != nullptr && !term->source)
        return 0;
    if (NodeEventAs<LeaderChanged>(event) != nullptr) return 0;
    return sim::ImportanceOf(event) == sim::EventImportance::kDetail ? 0 : 2;
}

// Describes the part of a move that no event reports; empty if there is none.
LocalizedText PrefaceOf(const Move& move, const sim::Cluster& cluster) {
    const NodeId server{move.server + 1U};
    if (move.torn)
        return sim::About(server, _("{server} crashed at the end of this step, after it had sent "
                                    "its messages but before its writes reached the disk."));
    if (move.kind == Move::Kind::kHeartbeat)
        return sim::About(server, _("{server} sent a round of heartbeats."));
    if (move.kind == Move::Kind::kRequest)
        return sim::About(server, _("A pending client request reached {server}."));
    if (move.kind != Move::Kind::kWait) return {};
    std::string jumps;
    for (std::uint32_t i = 0; i < cluster.servers().size(); ++i) {
        jumps += (i == 0 ? "" : ", ") + PrintServer(NodeId{i + 1}) + " " +
                 sim::PrintDuration(ClockJumpOf(cluster.options().node, move.number >> (2 * i)));
    }
    return FormatText(_("The clocks advanced, within the drift bound: {leaps}."),
                      {{"leaps", LocalizedText(jumps)}});
}

// Replays a trace on the buggy cluster and, until they diverge, on a bug-free copy.
class SideBySide {
  public:
    explicit SideBySide(const PreparedCluster& prepared)
        : buggy_(prepared.cluster),
          bug_free_(WithoutBugs(prepared.cluster)),
          earlier_violations_(prepared.cluster.violations().size()) {
        example_.bugs = buggy_.options().node.bugs;
        example_.before = prepared.prepare_lines;
    }

    void Follow(const Witness& run) {
        for (std::size_t i = 0; i < run.steps.size(); ++i)
            Add(run.steps[i], PrefaceOf(run.moves[i], buggy_), 1);
    }

    void Add(const ScriptLines& lines, const LocalizedText& preface, int least_rank) {
        Counterexample::Step& step = example_.steps.emplace_back();
        step.lines = lines;
        buggy_.ClearEvents();
        (void)ExecuteLines(buggy_, lines);
        if (!preface.empty()) step.descriptions.push_back(preface);
        int best = 0;
        for (const sim::Event& event : buggy_.events()) {
            const int rank = RankInStep(event);
            if (rank >= least_rank) step.descriptions.push_back(sim::DescribeInAllLanguages(event));
            if (rank > std::exchange(best, std::max(best, rank)))
                step.summary = sim::DescribeInAllLanguages(event);
        }
        if (!preface.empty()) step.summary = preface;
        if (!diverged_) Compare(step);
    }

    Counterexample Finish() {
        for (std::size_t i = earlier_violations_; i < buggy_.violations().size(); ++i) {
            const Violation& violation = buggy_.violations()[i];
            const sim::Event event{
                .server = violation.server,
                .body = sim::ViolationEvent{raft::NameOf(violation.property), violation.detail}};
            example_.outcome.push_back(
                violation.detail.english().ends_with('.')
                    ? sim::DescribeInAllLanguages(event)
                    : FormatText(_("{what}."), {{"what", sim::DescribeInAllLanguages(event)}}));
            example_.expected.push_back("expect violation " +
                                        sim::PrintText(raft::NameOf(violation.property)));
        }
        return std::move(example_);
    }

  private:
    // Returns the first event of `cluster` that `other` did not have, or null.
    [[nodiscard]] const sim::Event* FirstOnlyIn(const sim::Cluster& cluster,
                                                const sim::Cluster& other,
                                                bool include_timers) const {
        for (const sim::Event& event : cluster.events()) {
            if (!include_timers && NodeEventAs<TimerRestarted>(event) != nullptr) continue;
            const bool is_decision = !std::holds_alternative<sim::CommandEvent>(event.body) &&
                                     !std::holds_alternative<sim::ViolationEvent>(event.body) &&
                                     NodeEventAs<LeaderChanged>(event) == nullptr;
            if (!is_decision ||
                (disks_differ_ && std::holds_alternative<sim::PersistEvent>(event.body)))
                continue;
            const auto same = [&](const sim::Event& other_event) {
                return other_event.at == event.at &&
                       sim::Describe(other_event).text == sim::Describe(event).text;
            };
            if (std::ranges::none_of(other.events(), same)) return &event;
        }
        return nullptr;
    }

    void Compare(Counterexample::Step& step) {
        bug_free_.ClearEvents();
        const sim::Status status = ExecuteLines(bug_free_, step.lines);
        const sim::Event* const correct_event = FirstOnlyIn(bug_free_, buggy_, true);
        // Compare a verdict with a verdict, not with the timer reset that accompanied it.
        const auto* const role = correct_event ? NodeEventAs<RoleChanged>(*correct_event) : nullptr;
        const bool verdict =
            (role != nullptr && role->reason == RoleReason::kHigherTerm) ||
            (correct_event != nullptr && NodeEventAs<AppendJudged>(*correct_event) != nullptr);
        const sim::Event* const buggy_event = FirstOnlyIn(buggy_, bug_free_, !verdict);
        if (buggy_event != nullptr &&
            (correct_event == nullptr || buggy_event->at <= correct_event->at))
            step.buggy_event = sim::DescribeInAllLanguages(*buggy_event);
        if (correct_event != nullptr &&
            (buggy_event == nullptr || correct_event->at <= buggy_event->at))
            step.correct_event = sim::DescribeInAllLanguages(*correct_event);
        if (!status.ok()) step.correct_event = FormatText(_("{what}."), {{"what", status.error()}});
        // No event speaks of serial numbers.
        if (!std::ranges::equal(buggy_.clients(), bug_free_.clients(), {}, &sim::Client::serial,
                                &sim::Client::serial)) {
            step.buggy_event = _("The command was appended without a serial number.");
            step.correct_event =
                _("The command had a session and a serial number, which identify a duplicate.");
        }
        // A difference on disk takes effect only later, so keep comparing and mark that step too.
        const bool on_disk =
            buggy_event != nullptr && std::holds_alternative<sim::PersistEvent>(buggy_event->body);
        disks_differ_ = disks_differ_ || on_disk;
        diverged_ = step.diverges() && !on_disk;
    }

    sim::Cluster buggy_;
    sim::Cluster bug_free_;
    std::size_t earlier_violations_;  // Violations from before the run.
    bool disks_differ_ = false;
    bool diverged_ = false;
    Counterexample example_{};
};

std::string SayLine(const LocalizedText& text) {
    return "say " + sim::PrintPhrase(InEveryLanguage(text));
}

std::vector<LocalizedText> ConclusionOf(const Counterexample& example) {
    std::vector<LocalizedText> conclusion = example.outcome;
    if (conclusion.empty() || std::ranges::none_of(example.steps, &Counterexample::Step::diverges))
        return conclusion;
    for (const Bug bug : example.bugs.List()) {
        conclusion.push_back(
            FormatText(_("Bug {name} breaks this rule: {rule}"),
                       {{"name", sim::BugName(bug)}, {"rule", sim::SpecOf(bug).rule}}));
    }
    return conclusion;
}

}  // namespace

ScriptLines Counterexample::Lines(bool with_texts, std::string_view earlier) const {
    ScriptLines lines = before;
    const auto say = [&](const LocalizedText& text) {
        if (with_texts && !text.empty()) lines.push_back(SayLine(text));
    };
    int bookmarks = 0;
    const auto unused_name = [&] {
        for (;;) {
            bookmarks += 1;
            std::string name = sim::PrintText(
                bookmarks == 1 ? "broken rule" : "broken rule " + std::to_string(bookmarks));
            if (earlier.find(name) == std::string_view::npos) return name;
        }
    };
    for (const Step& step : steps) {
        lines.insert(lines.end(), step.lines.begin(), step.lines.end());
        if (step.summary != step.buggy_event) say(step.summary);
        if (!step.diverges()) continue;
        if (with_texts) lines.push_back("bookmark " + unused_name());
        say(DescribeBuggyEvent(step));
        say(DescribeCorrectEvent(step));
    }
    lines.insert(lines.end(), expected.begin(), expected.end());
    for (const LocalizedText& sentence : ConclusionOf(*this)) say(sentence);
    lines.insert(lines.end(), after.begin(), after.end());
    return lines;
}

std::string Counterexample::ScriptText(std::string earlier, bool with_texts) const {
    for (const std::string& line : Lines(with_texts, earlier)) earlier += line + "\n";
    return with_texts ? earlier + "pause-here\n" : earlier;
}

std::string Counterexample::Text(Language language) const {
    constexpr std::size_t kMargin = 5;
    std::string text;
    const auto print = [&](std::string mark, const std::vector<LocalizedText>& sentences) {
        for (const LocalizedText& sentence : sentences) {
            mark.insert(0, kMargin - mark.size(), ' ');
            text += std::exchange(mark, "") + sentence.In(language) + "\n";
        }
    };
    for (std::size_t i = 0; i < steps.size(); ++i) {
        const Step& step = steps[i];
        print(std::to_string(i + 1) + ". ", step.descriptions);
        if (!step.diverges()) continue;
        print(">> ", {DescribeBuggyEvent(step)});
        print(">> ", {DescribeCorrectEvent(step)});
    }
    for (const LocalizedText& sentence : ConclusionOf(*this)) text += "\n" + sentence.In(language);
    return outcome.empty() ? text : text + "\n";
}

Counterexample CounterexampleOf(const PreparedCluster& prepared, const Witness& run) {
    SideBySide replay(prepared);
    replay.Follow(run);
    Counterexample example = replay.Finish();
    example.after = prepared.restore_lines;
    return example;
}

Counterexample CounterexampleOf(const PreparedCluster& prepared, const Lasso& lasso) {
    constexpr int kMajorEventRank = 4;
    SideBySide replay(prepared);
    replay.Follow(lasso.stem);
    ScriptLines fair_schedule = lasso.fair_schedule;
    fair_schedule.push_back("run " + sim::PrintDuration(lasso.lead_in));
    replay.Add(fair_schedule,
               _("The messages in flight are lost. From now on, there are no faults and no message "
                 "is lost."),
               kMajorEventRank);
    const FormatArg period("period", sim::PrintDuration(lasso.period));
    replay.Add({"run " + sim::PrintDuration(lasso.period)},
               FormatText(_("One iteration of the cycle takes {period}."), {period}),
               lasso.terms > 0 ? kMajorEventRank : 3);
    Counterexample example = replay.Finish();
    example.expected = {"run " + sim::PrintDuration(LivenessTimeout(prepared.cluster)),
                        "expect violation " + sim::PrintText(sim::kLivenessName)};
    example.outcome = {FormatText(
        lasso.terms > 0
            ? _("This cycle repeats every {period} with ever higher terms, so no leader lasts.")
            : _("This cycle repeats every {period}, and the entries in the log stay uncommitted."),
        {period})};
    return example;
}

}  // namespace raft::verify
