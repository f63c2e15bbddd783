// Describes each step, finds where each changed rule makes the difference, and narrates the trace.
#include "raft/verify/model_check/counterexample.h"

#include <algorithm>
#include <concepts>
#include <tuple>
#include <utility>

#include "raft/base/text.h"
#include "raft/explain/events/describe.h"
#include "raft/explain/summary/outline.h"
#include "raft/sim/commands/expect_commands.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/history_commands.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/commands/time_commands.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/script.h"
#include "raft/sim/types/print.h"

namespace raft::verify {

namespace {

LocalizedText DescribeBuggyEvent(const Counterexample::Step& step) {
    if (step.buggy_event_text.empty()) return _("Here the bug skips a step.");
    return FormatText(_("Here the bug takes effect: {what}"), {{"what", step.buggy_event_text}});
}

LocalizedText DescribeCorrectEvent(const Counterexample::Step& step) {
    if (step.correct_event_text.empty()) return _("In correct Raft, this would not have happened.");
    return FormatText(_("In correct Raft: {what}"), {{"what", step.correct_event_text}});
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
    if (const auto* role = sim::NodeEventAs<RoleChanged>(event))
        return role->reason == RoleReason::kStarted ? 0 : role->to == Role::kFollower ? 3 : 6;
    if (sim::NodeEventAs<CommitAdvanced>(event) != nullptr) return 6;
    if (sim::NodeEventAs<SnapshotTaken>(event) != nullptr ||
        sim::NodeEventAs<SnapshotJudged>(event) != nullptr ||
        sim::NodeEventAs<TransferEvent>(event) != nullptr)
        return 5;
    if (sim::NodeEventAs<VoteJudged>(event) != nullptr ||
        sim::NodeEventAs<LogChanged>(event) != nullptr ||
        sim::NodeEventAs<ChangeJudged>(event) != nullptr)
        return 4;
    if (sim::NodeEventAs<AppendJudged>(event) != nullptr ||
        sim::NodeEventAs<ProgressJudged>(event) != nullptr)
        return 3;
    if (const auto* vote = sim::NodeEventAs<VoteCounted>(event);
        vote != nullptr && vote->voter == event.server)
        return 0;
    if (const auto* term = sim::NodeEventAs<TermChanged>(event); term != nullptr && !term->sender)
        return 0;
    if (sim::NodeEventAs<LeaderChanged>(event) != nullptr) return 0;
    return explain::ImportanceOf(event) == explain::EventImportance::kDetail ? 0 : 2;
}

// Describes the part of a move that no event reports; empty if there is none.
LocalizedText PrefaceOf(const Move& move, const sim::Cluster& cluster) {
    const NodeId server{move.server_index + 1U};
    if (move.crashes_before_write)
        return sim::About(server, _("{server} crashed at the end of this step, after it had sent "
                                    "its messages but before its writes reached the disk."));
    if (move.kind == Move::Kind::kHeartbeat)
        return sim::About(server, _("{server} sent a round of heartbeats."));
    if (move.kind == Move::Kind::kRequest)
        return sim::About(server, _("A pending client request reached {server}."));
    if (move.kind != Move::Kind::kWait) return {};
    std::string jumps_text;
    for (std::uint32_t i = 0; i < cluster.servers().size(); ++i) {
        jumps_text +=
            (i == 0 ? "" : ", ") + PrintServer(NodeId{i + 1}) + " " +
            sim::PrintDuration(ClockJumpOf(cluster.options().node, move.argument >> (2 * i)));
    }
    return FormatText(_("The clocks advanced, within the drift bound: {leaps}."),
                      {{"leaps", LocalizedText(jumps_text)}});
}

// The ids and delays of messages depend on how many have been sent before.
bool IsSameBody(const sim::MessageEvent& a, const sim::MessageEvent& b) {
    const auto* const ours = std::get_if<AppendEntries>(&a.message.body);
    const auto* const theirs = std::get_if<AppendEntries>(&b.message.body);
    const auto key_of = [](const sim::MessageEvent& event) {
        const Message& message = event.message;
        return std::tuple(event.fate, message.from, message.to, message.term, TypeOf(message));
    };
    // What another message says follows from an event of its sender.
    return key_of(a) == key_of(b) &&
           (ours == nullptr ||
            (ours->prev_log == theirs->prev_log && ours->entries.size() == theirs->entries.size()));
}

// A changed rule alters the inputs of a vote, also where the verdict stays the same.
bool IsSameBody(const VoteJudged& a, const VoteJudged& b) {
    return a.candidacy.candidate_id == b.candidacy.candidate_id && a.verdict == b.verdict;
}

// Another quorum makes a difference only to a tally that reaches just one of the two.
bool IsSameBody(const VoteCounted& a, const VoteCounted& b) {
    const auto key_of = [](const VoteCounted& tally) {
        const bool wins = tally.vote_count >= tally.votes_needed &&
                          tally.outgoing_vote_count >= tally.outgoing_votes_needed;
        return std::tuple(tally.voter, tally.term, tally.is_pre_vote, tally.verdict,
                          tally.vote_count, tally.outgoing_vote_count, wins);
    };
    return key_of(a) == key_of(b);
}

// What the request does to the log has its own events.
bool IsSameBody(const AppendJudged& a, const AppendJudged& b) {
    return a.leader == b.leader && a.verdict == b.verdict && a.appended_count == b.appended_count;
}

// The events that have no `operator==` hold no decision of a rule.
template <class Body>
bool IsSameBody(const Body& a, const Body& b) {
    if constexpr (std::equality_comparable<Body>) return a == b;
    return true;
}

// Whether two copies of a cluster have done the same.
bool IsSameEvent(const sim::Event& a, const sim::Event& b) {
    return a.at == b.at && a.server == b.server &&
           sim::VisitBody(a, [&]<class Body>(const Body& ours) {
               const Body* theirs = nullptr;
               if constexpr (std::is_constructible_v<NodeEvent, Body>) {
                   theirs = sim::NodeEventAs<Body>(b);
               } else {
                   theirs = std::get_if<Body>(&b.body);
               }
               return theirs != nullptr && IsSameBody(ours, *theirs);
           });
}

// Returns the first event of `cluster` that `other` did not have, or null.
const sim::Event* FirstOnlyIn(const sim::Cluster& cluster, const sim::Cluster& other,
                              bool include_timers, bool include_disks) {
    for (const sim::Event& event : cluster.events()) {
        if (!include_timers && sim::NodeEventAs<TimerRestarted>(event) != nullptr) continue;
        const bool is_decision = !std::holds_alternative<sim::CommandEvent>(event.body) &&
                                 !std::holds_alternative<sim::ViolationEvent>(event.body) &&
                                 sim::NodeEventAs<LeaderChanged>(event) == nullptr;
        if (!is_decision ||
            (!include_disks && std::holds_alternative<sim::PersistEvent>(event.body)))
            continue;
        const auto is_same_event = [&](const sim::Event& other_event) {
            return IsSameEvent(event, other_event);
        };
        if (std::ranges::none_of(other.events(), is_same_event)) return &event;
    }
    return nullptr;
}

// The first events in which two clusters differ. Either or both may be null.
struct Difference {
    const sim::Event* buggy = nullptr;
    const sim::Event* correct = nullptr;
};

Difference DifferenceOf(const sim::Cluster& buggy, const sim::Cluster& correct,
                        bool include_disks) {
    Difference found{.correct = FirstOnlyIn(correct, buggy, true, include_disks)};
    // Compare a verdict with a verdict, not with the timer reset that accompanied it.
    const auto* const role =
        found.correct ? sim::NodeEventAs<RoleChanged>(*found.correct) : nullptr;
    const bool is_verdict = (role != nullptr && role->reason == RoleReason::kHigherTerm) ||
                            (found.correct && sim::NodeEventAs<AppendJudged>(*found.correct));
    found.buggy = FirstOnlyIn(buggy, correct, !is_verdict, include_disks);
    if (found.buggy && found.correct && found.buggy->at != found.correct->at)
        (found.buggy->at < found.correct->at ? found.correct : found.buggy) = nullptr;
    if (found.buggy || found.correct) return found;
    // The same events can still come in another order.
    const auto index_of = [](const sim::Event& event) {
        const auto* const applied = std::get_if<sim::AppliedEvent>(&event.body);
        return applied != nullptr ? applied->index : 0;
    };
    const auto [ours, theirs] =
        std::ranges::mismatch(buggy.events(), correct.events(), {}, index_of, index_of);
    if (ours == buggy.events().end() || theirs == correct.events().end() || index_of(*ours) == 0 ||
        index_of(*theirs) == 0)
        return {};
    return {&*ours, &*theirs};
}

sim::Command ExpectViolation(const char* property_name) {
    sim::Predicate predicate;
    predicate.kind = sim::Predicate::Kind::kViolation;
    predicate.property_name = property_name;
    return sim::ExpectCondition{{{predicate}}};
}

// Replays a trace, and then again on copies of the cluster in which one changed rule is restored.
class SideBySide {
  public:
    explicit SideBySide(const PreparedCluster& prepared, KnownFailure failure = {})
        : states_{prepared.cluster}, failure_(std::move(failure)) {
        counterexample_.bugs = prepared.cluster.options().node.bugs;
        counterexample_.setup_commands = prepared.prepare_commands;
        counterexample_.restore_commands = prepared.restore_commands;
        // A reader assumes three, and cannot count a majority otherwise.
        if (const std::size_t count = prepared.cluster.servers().size(); count != 3)
            AddNote(FormatText(_("The cluster had {n} servers."), {{"n", count}}));
        for (const sim::Command& command : prepared.prepare_commands) {
            if (command.type().is_setting &&
                explain::DescribeAction(command).as_milestone != explain::AsMilestone::kOmitted)
                AddNote(explain::DescribeAction(command).text);
        }
    }

    void Follow(const Witness& witness) {
        for (std::size_t i = 0; i < witness.step_lines.size(); ++i) {
            Add({CommandsOf(witness.step_lines[i]), PrefaceOf(witness.moves[i], states_.back()),
                 /*is_preface_key=*/witness.moves[i].kind == Move::Kind::kWait},
                1);
        }
    }

    void Add(const StagedStep& staged, int min_rank) {
        if (staged.is_preface_key) AddNote(staged.preface);
        sim::Cluster cluster = states_.back().SaveState();
        (void)Execute(cluster, staged.commands);
        Counterexample::Step step{.commands = staged.commands,
                                  .preface = staged.preface,
                                  .started_at = states_.back().now(),
                                  .last_event = cluster.last_event()};
        int best_rank = 0;
        for (const sim::Event& event : cluster.events()) {
            if (const auto* const done = std::get_if<sim::CommandEvent>(&event.body);
                done != nullptr && done->command.Is<sim::Crash>() && step.crash_event == 0)
                step.crash_event = event.id;
            const int rank = staged.is_long ? 0 : RankInStep(event);
            if (rank >= min_rank)
                step.descriptions.push_back(explain::DescribeInAllLanguages(event));
            if (rank > std::exchange(best_rank, std::max(best_rank, rank)))
                step.main_description = explain::DescribeInAllLanguages(event);
        }
        if (!staged.preface.empty()) step.main_description = staged.preface;
        counterexample_.steps.push_back(std::move(step));
        is_long_.push_back(staged.is_long);
        states_.push_back(std::move(cluster));
    }

    Counterexample Finish() {
        const std::vector<Violation>& violations = states_.back().violations();
        for (std::size_t i = states_.front().violations().size(); i < violations.size(); ++i) {
            const Violation& violation = violations[i];
            counterexample_.violates_safety = true;
            counterexample_.violation_descriptions.push_back(
                explain::DescribeViolation(violation.property, violation.detail));
            Commands& expects = counterexample_.expect_commands;
            const sim::Command expect = ExpectViolation(raft::NameOf(violation.property));
            if (std::ranges::count(expects, expect) == 0) expects.push_back(expect);
        }
        const BugSet& needed =
            failure_.needed_bugs.empty() ? counterexample_.bugs : failure_.needed_bugs;
        for (const Bug bug : needed.List()) {
            BugSet kept = counterexample_.bugs;
            kept.Set(bug, false);
            if (Mark(bug, kept) || needed == counterexample_.bugs ||
                !counterexample_.violates_safety)
                continue;
            // A change that is not needed has the same effect, and hides this one.
            kept = needed;
            kept.Set(bug, false);
            Mark(bug, kept);
        }
        counterexample_.outline = Outline();
        return std::move(counterexample_);
    }

  private:
    [[nodiscard]] std::vector<explain::SummaryStep> Outline() {
        explain::FactLog log(/*keeps_minor_facts=*/true);
        bool has_told_anomaly = failure_.anomaly.empty();
        for (const sim::Cluster& state : std::span(states_).subspan(1)) {
            for (sim::Event event : state.events()) {
                // The monitor names the first index that differs, which may hold no command.
                auto* const violation = std::get_if<sim::ViolationEvent>(&event.body);
                if (!has_told_anomaly && &state == &states_.back() && violation != nullptr &&
                    violation->property == Property::kStateMachineSafety) {
                    violation->detail = failure_.anomaly;
                    has_told_anomaly = true;
                }
                log.Add(event);
            }
        }
        explain::OutlineOptions options = outline_options_;
        if (!has_told_anomaly) {
            options.notes.push_back(
                {.body =
                     explain::facts::Noted{explain::facts::Noted::Kind::kAnomaly,
                                           FormatText(_("{what}."), {{"what", failure_.anomaly}})},
                 .event = states_.back().last_event(),
                 .at = states_.back().now()});
        }
        return explain::OutlineOf(log, options);
    }

    // The note precedes the events of the next step.
    void AddNote(const LocalizedText& text) {
        outline_options_.notes.push_back({.body = explain::facts::Noted{.text = text},
                                          .event = states_.back().last_event() + 1,
                                          .at = states_.back().now()});
    }

    // Returns the cluster before step `i`, with all rules restored but those of `kept`.
    [[nodiscard]] sim::Cluster Restored(const BugSet& kept, std::size_t i) {
        sim::Cluster cluster = states_[i].SaveState();
        for (const Bug bug : counterexample_.bugs.List()) {
            if (!kept.Has(bug)) (void)cluster.Do(sim::SetBug{bug, false});
        }
        return cluster;
    }

    // Whether `cluster` has a new violation or, if the trace has none, a new stall.
    [[nodiscard]] bool HasFailed(const sim::Cluster& cluster) const {
        return counterexample_.violates_safety
                   ? cluster.violations().size() > states_.front().violations().size()
                   : cluster.stalls().size() > states_.front().stalls().size();
    }

    // Returns the last step before which restoring the rule still prevents the failure. A rule
    // often acts earlier too, but harmlessly.
    [[nodiscard]] std::optional<std::size_t> LastChanceFor(const BugSet& kept) {
        const std::vector<Counterexample::Step>& steps = counterexample_.steps;
        for (std::size_t first = steps.size(); first-- > 0;) {
            sim::Cluster cluster = Restored(kept, first);
            cluster.SetRecording(false);
            std::size_t i = first;
            while (i < steps.size() && Execute(cluster, steps[i].commands).ok()) ++i;
            if (!HasFailed(cluster)) return first;
        }
        return std::nullopt;
    }

    // Marks the step at which `bug` makes the difference to a cluster with only the changes `kept`.
    // Returns whether there is one.
    bool Mark(Bug bug, const BugSet& kept) {
        std::optional<std::size_t> first;
        if (HasFailed(states_.back())) first = LastChanceFor(kept);
        // With several changes, one may be needed only for the anomaly.
        if (!first && counterexample_.violates_safety && failure_.needed_bugs.empty()) return false;
        sim::Cluster correct = Restored(kept, first.value_or(0));
        bool disks_differ = false;
        for (std::size_t i = first.value_or(0); i < counterexample_.steps.size(); ++i) {
            const std::optional<Difference> found = Compare(i, correct, !disks_differ);
            if (!found) continue;
            if (!disks_differ) outline_options_.marks.push_back(MarkOf(bug, i, *found));
            // A difference on disk takes effect only later, so keep comparing and show that too.
            if (!found->buggy || !std::holds_alternative<sim::PersistEvent>(found->buggy->body))
                return true;
            disks_differ = true;
        }
        return disks_differ;
    }

    // Takes step `i` on `correct`. If that differs from the trace, says so in the step.
    std::optional<Difference> Compare(std::size_t i, sim::Cluster& correct, bool include_disks) {
        Counterexample::Step& step = counterexample_.steps[i];
        const sim::Cluster& buggy = states_[i + 1];
        correct.ClearEvents();
        const sim::Status status = Execute(correct, step.commands);
        const Difference found = DifferenceOf(buggy, correct, include_disks);
        LocalizedText buggy_text;
        LocalizedText correct_text;
        if (found.buggy) buggy_text = explain::DescribeInAllLanguages(*found.buggy);
        if (found.correct) correct_text = explain::DescribeInAllLanguages(*found.correct);
        // A long step may wait for a violation, which says nothing about where the clusters
        // diverge.
        if (!status.ok() && !is_long_[i])
            correct_text = FormatText(_("{what}."), {{"what", status.error()}});
        // No event speaks of serial numbers.
        if (!std::ranges::equal(buggy.clients(), correct.clients(), {}, &sim::Client::last_serial,
                                &sim::Client::last_serial)) {
            buggy_text = _("The command was appended without a serial number.");
            correct_text =
                _("The command had a session and a serial number, which identify a duplicate.");
        }
        if (buggy_text.empty() && correct_text.empty()) return std::nullopt;
        step.buggy_event_text = sim::JoinSentences(step.buggy_event_text, buggy_text);
        step.correct_event_text = sim::JoinSentences(step.correct_event_text, correct_text);
        return found;
    }

    [[nodiscard]] explain::RuleMark MarkOf(Bug bug, std::size_t i, const Difference& found) const {
        const sim::Event* const event = found.buggy ? found.buggy : found.correct;
        explain::RuleMark mark{bug, states_[i].last_event() + 1, states_[i + 1].last_event(),
                               event ? event->at : states_[i + 1].now()};
        // A long step has many inputs.
        const std::vector<sim::Event>& events = states_[i + 1].events();
        const auto first = std::ranges::lower_bound(events, mark.at, {}, &sim::Event::at);
        if (is_long_[i] && first != events.end()) mark.first_event = first->id;
        const auto delivery = std::find_if(first, events.end(), [&](const sim::Event& each) {
            const auto* const message = std::get_if<sim::MessageEvent>(&each.body);
            return each.at == mark.at && message != nullptr &&
                   message->fate == sim::MessageFate::kDelivered;
        });
        if (delivery != events.end())
            mark.message = std::get<sim::MessageEvent>(delivery->body).message;
        if (!found.buggy) return mark;
        if (!std::holds_alternative<sim::PersistEvent>(found.buggy->body))
            mark.event = found.buggy->id;
        // The sentence of a message has its number, and that of a request its script line.
        if (!std::holds_alternative<sim::MessageEvent>(found.buggy->body) &&
            !std::holds_alternative<sim::RequestEvent>(found.buggy->body))
            mark.text = explain::DescribeInAllLanguages(*found.buggy);
        return mark;
    }

    std::vector<sim::Cluster> states_;  // At the start, and after each step with its events.
    std::vector<bool> is_long_{};       // By step.
    KnownFailure failure_;
    explain::OutlineOptions outline_options_{};
    Counterexample counterexample_{};
};

}  // namespace

Commands Counterexample::AllCommands(Captions captions, std::string_view preceding_script) const {
    Commands commands = setup_commands;
    const auto say = [&](const LocalizedText& text) {
        if (!text.empty()) commands.emplace_back(sim::Say{InEveryLanguage(text)});
    };
    int bookmark_count = 0;
    const auto unused_name = [&] {
        for (;;) {
            bookmark_count += 1;
            std::string name = bookmark_count == 1
                                   ? "broken rule"
                                   : "broken rule " + std::to_string(bookmark_count);
            if (!HasSubstring(preceding_script, sim::Quote(name))) return name;
        }
    };
    const bool is_for_playback = captions == Captions::kForPlayback;
    const bool tells_outline = !violation_descriptions.empty();
    auto told = outline.begin();
    const auto tell_next = [&] {
        const explain::SummaryStep& step = *told++;
        if (captions == Captions::kPerOutlineStep)
            say(sim::JoinSentences(step.text, step.correct_text));
        if (!is_for_playback) return;
        if (!step.correct_text.empty()) commands.emplace_back(sim::SetBookmark{unused_name()});
        if (tells_outline) say(step.text);
        say(step.correct_text);
    };
    for (const Step& step : steps) {
        const auto is_due = [&] {
            return told != outline.end() && told->last_event <= step.last_event;
        };
        sim::Micros now = step.started_at;
        for (const sim::Command& command : step.commands) {
            // A crash erases what the text before it describes.
            while (command.Is<sim::Crash>() && is_due() && told->last_event < step.crash_event)
                tell_next();
            const auto* const run =
                captions != Captions::kNone ? command.As<sim::RunFor>() : nullptr;
            if (run == nullptr) {
                commands.push_back(command);
                continue;
            }
            // A stall takes seconds, so the run stops wherever the outline has something to say.
            const sim::Micros end = now + run->duration;
            for (; is_due() && told->at < end; tell_next()) {
                if (told->at > now)
                    commands.emplace_back(sim::RunFor{told->at - std::exchange(now, told->at)});
            }
            commands.emplace_back(sim::RunFor{end - std::exchange(now, end)});
        }
        if (is_for_playback && !tells_outline) say(step.main_description);
        while (is_due()) tell_next();
    }
    commands.insert(commands.end(), expect_commands.begin(), expect_commands.end());
    if (is_for_playback && tells_outline && !violates_safety) say(violation_descriptions.front());
    commands.insert(commands.end(), restore_commands.begin(), restore_commands.end());
    return commands;
}

ScriptLines Counterexample::Lines(Captions captions, std::string_view preceding_script) const {
    ScriptLines lines;
    for (const sim::Command& command : AllCommands(captions, preceding_script))
        lines.push_back(sim::Print(command));
    return lines;
}

std::string Counterexample::ScriptText(std::string preceding_script, Captions captions) const {
    for (const std::string& line : Lines(captions, preceding_script))
        preceding_script += line + "\n";
    return captions != Captions::kNone ? preceding_script + "pause-here\n" : preceding_script;
}

std::string Counterexample::Text(Language language) const {
    constexpr std::size_t kMargin = 5;
    std::string text;
    const auto print = [&](std::string prefix, const std::vector<LocalizedText>& sentences) {
        for (const LocalizedText& sentence : sentences) {
            prefix.insert(0, kMargin - prefix.size(), ' ');
            text += std::exchange(prefix, "") + sentence.In(language) + "\n";
        }
    };
    for (std::size_t i = 0; i < steps.size(); ++i) {
        const Step& step = steps[i];
        std::vector<LocalizedText> sentences = step.descriptions;
        if (!step.preface.empty()) sentences.insert(sentences.begin(), step.preface);
        print(std::to_string(i + 1) + ". ", sentences);
        if (!step.diverges()) continue;
        print(">> ", {DescribeBuggyEvent(step)});
        print(">> ", {DescribeCorrectEvent(step)});
    }
    if (violation_descriptions.empty()) return text;
    for (const LocalizedText& sentence : violation_descriptions)
        text += "\n" + sentence.In(language);
    for (const explain::SummaryStep& step : outline) {
        if (!step.correct_text.empty()) text += "\n" + step.correct_text.In(language);
    }
    return text + "\n";
}

Counterexample CounterexampleOf(const PreparedCluster& prepared,
                                const std::vector<StagedStep>& steps, KnownFailure failure) {
    SideBySide replay(prepared, std::move(failure));
    for (const StagedStep& step : steps) replay.Add(step, 1);
    return replay.Finish();
}

Counterexample CounterexampleOf(const PreparedCluster& prepared, const Witness& witness) {
    SideBySide replay(prepared);
    replay.Follow(witness);
    return replay.Finish();
}

Counterexample CounterexampleOf(const PreparedCluster& prepared, const Lasso& lasso) {
    constexpr int kMajorEventRank = 4;
    SideBySide replay(prepared);
    replay.Follow(lasso.stem);
    Commands fair_schedule = CommandsOf(lasso.fair_schedule);
    fair_schedule.emplace_back(sim::RunFor{lasso.lead_in_duration});
    replay.Add(
        {fair_schedule,
         _("The messages in flight are lost. From now on, there are no faults and no message "
           "is lost."),
         /*is_preface_key=*/true},
        kMajorEventRank);
    const FormatArg period("period", sim::PrintDuration(lasso.period));
    replay.Add({{sim::RunFor{lasso.period}},
                FormatText(_("One iteration of the cycle takes {period}."), {period})},
               lasso.terms_per_period > 0 ? kMajorEventRank : 3);
    Counterexample counterexample = replay.Finish();
    counterexample.restore_commands.clear();
    counterexample.expect_commands = {sim::RunFor{LivenessTimeout(prepared.cluster)},
                                      ExpectViolation(sim::kLivenessName)};
    counterexample.violation_descriptions = {FormatText(
        lasso.terms_per_period > 0
            ? _("This cycle repeats every {period} with ever higher terms, so no leader lasts.")
            : _("This cycle repeats every {period}, and the entries in the log stay uncommitted."),
        {period})};
    return counterexample;
}

}  // namespace raft::verify
