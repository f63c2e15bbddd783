// Describes each turn of a test run as its input and the server's reaction, in text or as a script.
#include "app/blackbox/test_report.h"

#include <algorithm>
#include <map>
#include <set>
#include <sstream>
#include <utility>
#include <vector>

#include "app/os/json_line.h"
#include "raft/sim/cluster/print.h"
#include "raft/sim/events/describe.h"
#include "raft/sim/script/lesson_commands.h"
#include "raft/sim/script/recorded_trace.h"

namespace app::blackbox {

using raft::PrintServer;
using raft::sim::RecordedTrace;

namespace {

// Prefixes each line of `text` with `prefix`.
std::string PrefixLines(const std::string& prefix, const std::string& text) {
    std::istringstream lines(text);
    std::string prefixed;
    for (std::string line; std::getline(lines, line);) prefixed += prefix + line + "\n";
    return prefixed;
}

// Returns the indices of all turns except ticks and initial starts that had no effect.
std::vector<std::size_t> TurnsToReport(const TestRun& test_run) {
    std::vector<std::size_t> reported;
    for (std::size_t i = 0; i < test_run.turns().size(); ++i) {
        const ServerTurn& turn = test_run.turns()[i];
        const bool routine = turn.step == 0 || turn.kind == TestStep::Kind::kWait;
        if (!routine || !turn.idle() || !turn.after.log.SameAs(turn.before.log))
            reported.push_back(i);
    }
    return reported;
}

LocalizedText ArrivalSentence(const TestRun& test_run, const ServerTurn& turn) {
    const PostedMessage& posted = test_run.posted()[*turn.message];
    const bool first =
        &*std::ranges::find(test_run.turns(), turn.message, &ServerTurn::message) == &turn;
    const MsgId pattern =
        turn.recovery_ms ? _("{server} receives {type} from {sender}: {fields}.")
        : first ? _("{server} receives {type} from {sender}, sent in step {step}: {fields}.")
                : _("{server} receives a duplicate {type} from {sender}, sent in step {step}: "
                    "{fields}.");
    return FormatText(pattern, {{"server", PrintServer(turn.server)},
                                {"type", posted.message.type},
                                {"sender", PrintServer(posted.message.from)},
                                {"step", posted.step},
                                {"fields", LocalizedText(FieldsText(posted.message))}});
}

LocalizedText InputSentence(const TestRun& test_run, const ServerTurn& turn) {
    const raft::FormatArg server("server", PrintServer(turn.server));
    switch (turn.kind) {
        case TestStep::Kind::kDeliver:
            return ArrivalSentence(test_run, turn);
        case TestStep::Kind::kCommand:
            return FormatText(_("A client sends {server} the command {command}."),
                              {server, {"command", turn.command}});
        case TestStep::Kind::kSnapshot:
            return FormatText(_("{server} is given a snapshot up to index {index}."),
                              {server, {"index", turn.before.applied}});
        case TestStep::Kind::kCrash:
            if (turn.step == 0)
                return FormatText(_("{server} starts with an empty disk."), {server});
            return FormatText(_("{server} crashes and restarts from its disk: currentTerm {term}, "
                                "votedFor {vote}, log {log}."),
                              {server,
                               {"term", turn.before.persisted_term},
                               {"vote", turn.before.persisted_vote == NodeId{}
                                            ? "null"
                                            : PrintServer(turn.before.persisted_vote)},
                               {"log", LocalizedText(LogText(turn.before.log))}});
        case TestStep::Kind::kWait:
        case TestStep::Kind::kRecovery:
            break;
    }
    if (turn.recovery_ms) return FormatText(_("The clock of {server} ticks."), {server});
    return FormatText(
        _("{ms} ms pass for {server}."),
        {server,
         {"ms", kTickMs * std::ranges::count(test_run.turns(), turn.step, &ServerTurn::step)}});
}

// Shows a reply with its fields. Groups requests by type; their fields are shown on delivery.
void AddSendSentences(const std::vector<SentMessage>& send, std::vector<LocalizedText>& sentences) {
    std::set<std::string> reported;
    for (const SentMessage& sent : send) {
        if (!reported.insert(sent.type).second) continue;
        if (sent.type.ends_with("Reply")) {
            sentences.push_back(FormatText(_("It replies: {fields}."),
                                           {{"fields", LocalizedText(FieldsText(sent))}}));
            continue;
        }
        std::string receivers;
        for (const SentMessage& other : send) {
            if (other.type == sent.type)
                receivers += (receivers.empty() ? "" : ", ") + PrintServer(other.to);
        }
        sentences.push_back(FormatText(_("It sends {type} to {servers}."),
                                       {{"type", sent.type}, {"servers", receivers}}));
    }
}

// Returns "" if the server did nothing.
std::string OutputSentences(const ServerTurn& turn, Language language) {
    if (turn.output == nullptr)
        return FormatText(_("The input was {line}"), {{"line", LocalizedText(turn.input)}})
            .In(language);
    std::vector<LocalizedText> sentences;
    const InferredState& after = turn.after;
    if (after.role != turn.before.role || after.term != turn.before.term) {
        const MsgId new_role =
            after.role == Role::kLeader      ? _("It is now the leader of term {term}.")
            : after.role == Role::kCandidate ? _("It is now a candidate in term {term}.")
                                             : _("It is now a follower in term {term}.");
        sentences.push_back(FormatText(new_role, {{"term", after.term}}));
    }
    if (!after.log.SameAs(turn.before.log))
        sentences.push_back(
            FormatText(_("Its log is now {log}."), {{"log", LocalizedText(LogText(after.log))}}));
    for (const AppliedItem& item : turn.output->apply) {
        const MsgId pattern = item.restores ? _("It applies a snapshot up to index {index}.")
                                            : _("It applies {command} at index {index}.");
        sentences.push_back(FormatText(
            pattern, {{"index", item.index}, {"command", item.text.empty() ? "noop" : item.text}}));
    }
    AddSendSentences(turn.output->send, sentences);
    std::string text;
    for (const LocalizedText& sentence : sentences)
        text += (text.ends_with('.') ? " " : "") + sentence.In(language);
    return text;
}

std::string TurnText(const TestRun& test_run, const ServerTurn& turn, Language language) {
    const std::string margin(9, ' ');
    const std::string label =
        (turn.recovery_ms ? std::to_string(*turn.recovery_ms) + " ms" : std::to_string(turn.step)) +
        "  ";
    std::string text = margin.substr(std::min(label.size(), margin.size())) + label +
                       InputSentence(test_run, turn).In(language) + "\n";
    text += PrefixLines(margin + "  ", OutputSentences(turn, language));
    text += PrefixLines(margin + "  | ", turn.answer.stderr_text);
    if (&turn == test_run.FirstDeviation())
        text += PrefixLines("     >>  ", DeviationText(turn, language));
    return text;
}

LocalizedText RecoverySentence(const std::vector<NodeId>& isolated) {
    if (isolated.empty())
        return _(
            "The recovery phase begins: all clocks run at the same rate, and no new message is "
            "lost.");
    std::string servers;
    for (const NodeId id : isolated) servers += (servers.empty() ? "" : ", ") + PrintServer(id);
    return FormatText(_("The recovery phase begins without {servers}. The clocks of the other "
                        "servers run at the same rate, and no new message between them is lost."),
                      {{"servers", servers}});
}

// Describes all turns. Of a long recovery phase, shows only the beginning and the end.
std::string TurnsText(const TestRun& test_run, Language language) {
    constexpr std::size_t kFirstRecoveryTurns = 18;
    constexpr std::size_t kLastRecoveryTurns = 6;
    const std::vector<std::size_t> reported = TurnsToReport(test_run);
    std::string faults;
    std::string recovery;
    for (std::size_t i = 0, in_recovery = 0; i < reported.size(); ++i) {
        const ServerTurn& turn = test_run.turns()[reported[i]];
        if (!turn.recovery_ms) {
            faults += TurnText(test_run, turn, language);
        } else if (++in_recovery <= kFirstRecoveryTurns ||
                   i + kLastRecoveryTurns >= reported.size() ||
                   &turn == test_run.FirstDeviation()) {
            recovery += TurnText(test_run, turn, language);
        } else if (!recovery.ends_with("...\n")) {
            recovery += "    ...\n";
        }
    }
    if (!test_run.turns().back().recovery_ms) return faults;
    return faults + (faults.empty() ? "" : "\n") +
           RecoverySentence(test_run.plan().steps.back().isolated).In(language) + "\n" + recovery;
}

LocalizedText FailureSentence(const TestFailure& failure) {
    return FormatText(_("FAILED. {name}: {detail}."),
                      {{"name", failure.name}, {"detail", failure.detail}});
}

// Records one observation per turn. Turns are evenly spaced, since a run has no global clock.
class TestReplayBuilder {
  public:
    TestReplayBuilder(const TestRun& test_run, Language language)
        : test_run_(test_run), language_(language), reported_(TurnsToReport(test_run)) {
        // A stalled recovery phase only repeats itself, so truncate it.
        constexpr std::size_t kStalledRecoveryTurnsMax = 60;
        if (test_run.failure()->kind != TestFailure::Kind::kLiveness) return;
        reported_.resize(
            std::min(reported_.size(), test_run.plan().steps.size() + kStalledRecoveryTurnsMax));
    }

    RecordedTrace Build() {
        const LocalizedText title =
            FormatText(_("Seed {seed}: {name}"),
                       {{"seed", test_run_.plan().seed}, {"name", test_run_.failure()->name}});
        replay_ = {.title = title.In(language_),
                   .view = "diagram",
                   .servers = test_run_.plan().servers,
                   .begin = {.logs = true}};
        for (const NodeId id : test_run_.ids()) {
            replay_.Add(now_,
                        Observation{.server = id,
                                    .state = ObservedServerState::kFollower,
                                    .text = LocalizedText(
                                        InputSentence(test_run_, {.server = id}).In(language_))});
        }
        Say(_("A test run of your server, with the messages that were delivered. Steps are drawn "
              "10 ms apart, however long they took.")
                .In(language_));
        for (std::size_t position = 0; position < reported_.size(); ++position)
            RecordTurn(position);
        now_ += kTurnSpacing;
        Say(FailureSentence(*test_run_.failure()).In(language_));
        return std::move(replay_);
    }

  private:
    using Observation = raft::sim::Observation;
    using ObservedServerState = raft::sim::ObservedServerState;
    static constexpr raft::Micros kTurnSpacing = 10 * raft::kMillisecond;

    // Sanitizes server output: a script text must be one line of UTF-8 of bounded length.
    static std::string OneLine(std::string text) {
        constexpr std::size_t kLongest = 900;
        std::ranges::replace_if(
            text, [](unsigned char c) { return c < ' '; }, ' ');
        text.resize(std::min(text.find_last_not_of(' ') + 1, kLongest));
        return Json::parse(Line(text)).get<std::string>();
    }

    void Say(const std::string& text) {
        replay_.Add(now_, raft::sim::Say{LocalizedText(OneLine(text))});
    }

    // Includes the entries compacted into a snapshot, because traces have no snapshots.
    [[nodiscard]] std::vector<raft::Entry> WholeLog(const raft::Log& log) const {
        std::vector<raft::Entry> entries;
        for (Index index = 1; index <= log.last_index(); ++index) {
            const raft::Log& holder = index < log.first_index() ? test_run_.committed() : log;
            if (index < holder.first_index() || index > holder.last_index()) break;
            entries.push_back(holder.At(index));
        }
        return entries;
    }

    [[nodiscard]] Observation ChangesOf(const ServerTurn& turn) const {
        const InferredState& before = turn.before;
        const InferredState& after = turn.after;
        const bool starts = turn.kind == TestStep::Kind::kCrash;
        Observation seen{.server = turn.server};
        if (starts || after.role != before.role || after.term != before.term) {
            seen.state = static_cast<ObservedServerState>(after.role);
            seen.term = after.term;
        }
        if (after.vote != before.vote || after.term != before.term) seen.vote = after.vote;
        if (after.applied != (starts ? 0 : before.applied)) seen.commit = after.applied;
        const auto old_log = WholeLog(before.log);
        const auto new_log = WholeLog(after.log);
        if (old_log == new_log) return seen;
        seen.entries.assign(std::ranges::mismatch(old_log, new_log).in2, new_log.end());
        seen.first = new_log.size() - seen.entries.size() + 1;
        return seen;
    }

    void RecordTurn(std::size_t position) {
        const ServerTurn& turn = test_run_.turns()[reported_[position]];
        const bool crashes = turn.step > 0 && turn.kind == TestStep::Kind::kCrash;
        now_ += kTurnSpacing;
        if (crashes) {
            replay_.Add(now_ - kTurnSpacing / 2,
                        Observation{.server = turn.server,
                                    .state = ObservedServerState::kDown,
                                    .text = LocalizedText(
                                        FormatText(_("The process of {server} is killed."),
                                                   {{"server", PrintServer(turn.server)}})
                                            .In(language_))});
        }
        Observation seen = ChangesOf(turn);
        for (std::size_t later = position + 1; later < reported_.size(); ++later) {
            const auto message = test_run_.turns()[reported_[later]].message;
            if (!message || test_run_.posted()[*message].turn != reported_[position]) continue;
            const auto& known = test_run_.posted()[*message].message.known;
            if (known)
                seen.sent.push_back({TypeOf(*known), known->to,
                                     static_cast<raft::Micros>(later - position) * kTurnSpacing,
                                     raft::sim::Inject{*known}});
        }
        const std::string number = turn.recovery_ms ? "" : "(" + std::to_string(turn.step) + ") ";
        seen.text = LocalizedText(OneLine(number + InputSentence(test_run_, turn).In(language_) +
                                          " " + OutputSentences(turn, language_) +
                                          PrefixLines(" | ", turn.answer.stderr_text)));
        const RecordedTrace::StepNumber cause =
            turn.message ? step_of_turn_[test_run_.posted()[*turn.message].turn] : 0;
        step_of_turn_[reported_[position]] = replay_.Add(now_, seen, cause);
        if (&turn != test_run_.FirstDeviation()) return;
        Say(PrintServer(turn.server) + ": " + DeviationText(turn, language_));
    }

    const TestRun& test_run_;
    Language language_;
    std::vector<std::size_t> reported_;
    RecordedTrace replay_{};
    raft::Micros now_ = 0;
    std::map<std::size_t, RecordedTrace::StepNumber> step_of_turn_{};
};

}  // namespace

std::string FindingText(const TestFinding& finding, Language language) {
    const TestRun& test_run = finding.test_run;
    const TestPlan& plan = test_run.plan();
    std::string text;
    const auto say = [&](const LocalizedText& line) { text += line.In(language) + "\n"; };
    say(FormatText(
        _("{stage}: seed {seed} fails, with {servers} servers."),
        {{"stage", NameOf(plan.stage)}, {"seed", plan.seed}, {"servers", plan.servers}}));
    if (plan.steps.size() > 1) {
        if (plan.steps.size() < finding.original_steps) {
            say(FormatText(_("These {needed} of its {all} steps reproduce the failure."),
                           {{"all", finding.original_steps}, {"needed", plan.steps.size()}}));
        }
        say(
            _("Messages that are not shown as received were lost. [2:x=1] is a log with one entry, "
              "of term 2."));
    }
    if (plan.network == TestNetwork::kTcp) {
        say(
            _("The network is TCP-like: messages arrive in order and at most once, and a crash "
              "closes a server's connections."));
    }
    text += "\n" + TurnsText(test_run, language) + "\n";
    say(FailureSentence(*test_run.failure()));
    if (const ServerTurn* const turn = test_run.FirstDeviation()) {
        say(FormatText(
            _("Look first at >>, where {server} deviated from the rule in {section}."),
            {{"server", PrintServer(turn->server)}, {"section", turn->deviation->section}}));
    }
    if (!test_run.possible_over_tcp()) {
        say(
            _("Here a message is duplicated, reordered or delivered across a crash. If your "
              "transport rules that out, use --network tcp."));
    }
    if (finding.unrepeatable.empty()) {
        say(_("A second run in new processes gave the same replies."));
        return text;
    }
    text += "\n";
    say(finding.unrepeatable);
    say(
        _("This run is therefore recorded as it happened, and may not be reproducible. Take time "
          "only from\n\"tick\" and randomness only from \"seed\", reset all state at \"start\", "
          "and send in a fixed order.\nA server that needs threads and a real clock can write a "
          "log for raftarium explain instead."));
    return text;
}

std::string DeviationText(const ServerTurn& turn, Language language) {
    const Deviation& deviation = *turn.deviation;
    std::string text = deviation.observed.In(language) + "\n";
    if (deviation.reference) {
        const auto reference =
            raft::sim::Describe({.server = turn.server, .body = *deviation.reference}, language);
        text += FormatText(_("The reference implementation at that step: {sentence}"),
                           {{"sentence", LocalizedText(reference.text)}})
                    .In(language) +
                "\n";
    }
    return text +
           FormatText(_("The rule ({section}): {rule}"),
                      {{"section", deviation.section}, {"rule", deviation.rule}})
               .In(language) +
           "\n";
}

std::string TestRunScript(const TestRun& test_run, Language language) {
    return raft::sim::TraceScript(TestReplayBuilder(test_run, language).Build()) +
           "\n# For raftarium test --replay:\n" + PlanText(test_run.plan());
}

}  // namespace app::blackbox
