// Describes each turn of a test run as its input and the server's reaction, in text or as a script.
#include "app/desktop/storm/telling.h"

#include <algorithm>
#include <map>
#include <set>
#include <sstream>
#include <vector>

#include "app/json.h"
#include "raft/sim/cluster/print.h"
#include "raft/sim/language/seen_commands.h"
#include "raft/sim/story/describe.h"

namespace app::storm {

using raft::sim::PrintServer;

namespace {

// Prefixes each line of `text` with `lead`.
std::string LinesBehind(const std::string& lead, const std::string& text) {
    std::istringstream lines(text);
    std::string all;
    for (std::string line; std::getline(lines, line);) all += lead + line + "\n";
    return all;
}

// Returns the indices of all turns except ticks and initial starts that had no effect.
std::vector<std::size_t> TurnsToTell(const Trial& trial) {
    std::vector<std::size_t> told;
    for (std::size_t i = 0; i < trial.turns().size(); ++i) {
        const ServerTurn& turn = trial.turns()[i];
        const bool routine = turn.step == 0 || turn.kind == StormStep::Kind::kWait;
        if (!routine || !turn.idle() || !turn.after.log.SameAs(turn.before.log)) told.push_back(i);
    }
    return told;
}

Phrase ArrivalSentence(const Trial& trial, const ServerTurn& turn) {
    const PostedMessage& posted = trial.posted()[*turn.message];
    const bool first =
        &*std::ranges::find(trial.turns(), turn.message, &ServerTurn::message) == &turn;
    const Words words =
        turn.calm_ms ? _("{server} gets {type} from {sender}: {fields}.")
        : first      ? _("{server} gets {type} from {sender}, sent in step {step}: {fields}.")
                : _("{server} gets once more {type} from {sender}, sent in step {step}: {fields}.");
    return Fill(words, {{"server", PrintServer(turn.server)},
                        {"type", posted.message.type},
                        {"sender", PrintServer(posted.message.from)},
                        {"step", posted.step},
                        {"fields", Phrase(FieldsText(posted.message))}});
}

Phrase InputSentence(const Trial& trial, const ServerTurn& turn) {
    const raft::Gap server("server", PrintServer(turn.server));
    switch (turn.kind) {
        case StormStep::Kind::kDeliver:
            return ArrivalSentence(trial, turn);
        case StormStep::Kind::kCommand:
            return Fill(_("A client gives {server} the command {command}."),
                        {server, {"command", turn.command}});
        case StormStep::Kind::kSnapshot:
            return Fill(_("{server} is given a snapshot up to index {index}."),
                        {server, {"index", turn.before.applied}});
        case StormStep::Kind::kCrash:
            if (turn.step == 0) return Fill(_("{server} starts with an empty disk."), {server});
            return Fill(
                _("{server} crashes, and starts from its disk: currentTerm {term}, votedFor "
                  "{vote}, log {log}."),
                {server,
                 {"term", turn.before.kept_term},
                 {"vote",
                  turn.before.kept_vote == NodeId{} ? "null" : PrintServer(turn.before.kept_vote)},
                 {"log", Phrase(LogText(turn.before.log))}});
        case StormStep::Kind::kWait:
        case StormStep::Kind::kCalm:
            break;
    }
    if (turn.calm_ms) return Fill(_("The clock of {server} ticks."), {server});
    return Fill(
        _("{ms} ms pass for {server}."),
        {server,
         {"ms", kTickMs * std::ranges::count(trial.turns(), turn.step, &ServerTurn::step)}});
}

// Shows a reply with its fields. Groups requests by type; their fields are shown on delivery.
void AddSendSentences(const std::vector<SentMessage>& send, std::vector<Phrase>& sentences) {
    std::set<std::string> told;
    for (const SentMessage& sent : send) {
        if (!told.insert(sent.type).second) continue;
        if (sent.type.ends_with("Reply")) {
            sentences.push_back(
                Fill(_("It replies: {fields}."), {{"fields", Phrase(FieldsText(sent))}}));
            continue;
        }
        std::string receivers;
        for (const SentMessage& other : send) {
            if (other.type == sent.type)
                receivers += (receivers.empty() ? "" : ", ") + PrintServer(other.to);
        }
        sentences.push_back(Fill(_("It sends {type} to {servers}."),
                                 {{"type", sent.type}, {"servers", receivers}}));
    }
}

// Returns "" if the server did nothing.
std::string OutputSentences(const ServerTurn& turn, Language language) {
    if (turn.output == nullptr)
        return Fill(_("The input was {line}"), {{"line", Phrase(turn.input)}}).In(language);
    std::vector<Phrase> sentences;
    const ToldState& after = turn.after;
    if (after.role != turn.before.role || after.term != turn.before.term) {
        const Words is = after.role == Role::kLeader      ? _("It is now leader of term {term}.")
                         : after.role == Role::kCandidate ? _("It is now candidate in term {term}.")
                                                          : _("It is now follower in term {term}.");
        sentences.push_back(Fill(is, {{"term", after.term}}));
    }
    if (!after.log.SameAs(turn.before.log))
        sentences.push_back(
            Fill(_("Its log is now {log}."), {{"log", Phrase(LogText(after.log))}}));
    for (const AppliedItem& item : turn.output->apply) {
        const Words does = item.restores ? _("It applies a snapshot up to index {index}.")
                                         : _("It applies {command} at index {index}.");
        sentences.push_back(Fill(
            does, {{"index", item.index}, {"command", item.text.empty() ? "noop" : item.text}}));
    }
    AddSendSentences(turn.output->send, sentences);
    std::string text;
    for (const Phrase& sentence : sentences)
        text += (text.ends_with('.') ? " " : "") + sentence.In(language);
    return text;
}

std::string TurnText(const Trial& trial, const ServerTurn& turn, Language language) {
    const std::string margin(9, ' ');
    const std::string label =
        (turn.calm_ms ? std::to_string(*turn.calm_ms) + " ms" : std::to_string(turn.step)) + "  ";
    std::string text = margin.substr(std::min(label.size(), margin.size())) + label +
                       InputSentence(trial, turn).In(language) + "\n";
    text += LinesBehind(margin + "  ", OutputSentences(turn, language));
    text += LinesBehind(margin + "  | ", turn.answer.said);
    if (&turn == trial.FirstDeparture())
        text += LinesBehind("     >>  ", DepartureText(turn, language));
    return text;
}

Phrase CalmSentence(NodeId absent) {
    return Fill(absent == NodeId{}
                    ? _("It is calm: all clocks run alike, and every new message arrives.")
                    : _("{server} is cut off. For the others it is calm: their clocks run alike, "
                        "and every new message arrives."),
                {{"server", PrintServer(absent)}});
}

// Describes all turns. Of a long recovery phase, shows only the beginning and the end.
std::string TurnsText(const Trial& trial, Language language) {
    constexpr std::size_t kFirstOfCalm = 18;
    constexpr std::size_t kLastOfCalm = 6;
    const std::vector<std::size_t> told = TurnsToTell(trial);
    std::string storm;
    std::string calm;
    for (std::size_t i = 0, in_calm = 0; i < told.size(); ++i) {
        const ServerTurn& turn = trial.turns()[told[i]];
        if (!turn.calm_ms) {
            storm += TurnText(trial, turn, language);
        } else if (++in_calm <= kFirstOfCalm || i + kLastOfCalm >= told.size() ||
                   &turn == trial.FirstDeparture()) {
            calm += TurnText(trial, turn, language);
        } else if (!calm.ends_with("...\n")) {
            calm += "    ...\n";
        }
    }
    if (!trial.turns().back().calm_ms) return storm;
    return storm + (storm.empty() ? "" : "\n") +
           CalmSentence(trial.plan().steps.back().server).In(language) + "\n" + calm;
}

Phrase FailureSentence(const StormFailure& failure) {
    return Fill(_("FAILED. {name}: {detail}."),
                {{"name", failure.name}, {"detail", failure.detail}});
}

// Writes one `seen` line per turn. Turns are evenly spaced, since a run has no global clock.
class TrialRecorder {
  public:
    TrialRecorder(const Trial& trial, Language language)
        : trial_(trial), language_(language), told_(TurnsToTell(trial)) {
        // A stalled recovery phase only repeats itself, so truncate it.
        constexpr std::size_t kTurnsOfStuckCalm = 60;
        if (trial.failure()->kind != StormFailure::Kind::kLiveness) return;
        told_.resize(std::min(told_.size(), trial.plan().steps.size() + kTurnsOfStuckCalm));
    }

    std::string Write() {
        text_ = "cluster " + std::to_string(trial_.ids().size()) + "\nrecorded logs\n";
        for (const NodeId id : trial_.ids()) {
            Add({.server = id,
                 .state = SeenAs::kFollower,
                 .text = Phrase(InputSentence(trial_, {.server = id}).In(language_))});
        }
        Say(_("A storm of your server, with the messages that arrived. Its steps are drawn 10 ms "
              "apart, however long they took.")
                .In(language_));
        for (std::size_t place = 0; place < told_.size(); ++place) WriteTurn(place);
        text_ += "run " + raft::sim::PrintDuration(kApart) + "\n";
        Say(FailureSentence(*trial_.failure()).In(language_));
        return text_ + "pause-here\n";
    }

  private:
    using Seen = raft::sim::Seen;
    using SeenAs = raft::sim::SeenAs;
    static constexpr raft::Micros kApart = 10 * raft::kMillisecond;

    // Sanitizes server output: a script text must be one line of UTF-8 of bounded length.
    static std::string OneLine(std::string text) {
        constexpr std::size_t kLongest = 900;
        std::ranges::replace_if(
            text, [](unsigned char c) { return c < ' '; }, ' ');
        text.resize(std::min(text.find_last_not_of(' ') + 1, kLongest));
        return Json::parse(Line(text)).get<std::string>();
    }

    void Say(const std::string& text) {
        text_ += "say " + raft::sim::PrintText(OneLine(text)) + "\n";
    }

    void Add(const Seen& seen) {
        text_ += seen.Text() + "\n";
        lines_ += 1;
    }

    // Includes the entries compacted into a snapshot, because traces have no snapshots.
    [[nodiscard]] std::vector<raft::Entry> WholeLog(const raft::Log& log) const {
        std::vector<raft::Entry> all;
        for (Index index = 1; index <= log.last_index(); ++index) {
            const raft::Log& holder = index < log.first_index() ? trial_.committed() : log;
            if (index < holder.first_index() || index > holder.last_index()) break;
            all.push_back(holder.At(index));
        }
        return all;
    }

    [[nodiscard]] Seen ChangesOf(const ServerTurn& turn) const {
        const ToldState& before = turn.before;
        const ToldState& after = turn.after;
        const bool starts = turn.kind == StormStep::Kind::kCrash;
        Seen seen{.server = turn.server};
        if (starts || after.role != before.role || after.term != before.term) {
            seen.state = static_cast<SeenAs>(after.role);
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

    void WriteTurn(std::size_t place) {
        const ServerTurn& turn = trial_.turns()[told_[place]];
        const bool crashes = turn.step > 0 && turn.kind == StormStep::Kind::kCrash;
        const std::string pause =
            "run " + raft::sim::PrintDuration(crashes ? kApart / 2 : kApart) + "\n";
        text_ += pause;
        if (crashes) {
            Add({.server = turn.server,
                 .state = SeenAs::kDown,
                 .text = Phrase(Fill(_("The process of {server} is killed."),
                                     {{"server", PrintServer(turn.server)}})
                                    .In(language_))});
            text_ += pause;
        }
        Seen seen = ChangesOf(turn);
        for (std::size_t later = place + 1; later < told_.size(); ++later) {
            const auto message = trial_.turns()[told_[later]].message;
            if (!message || trial_.posted()[*message].turn != told_[place]) continue;
            const auto& known = trial_.posted()[*message].message.known;
            if (known)
                seen.sent.push_back({TypeOf(*known), known->to,
                                     static_cast<raft::Micros>(later - place) * kApart,
                                     raft::sim::Inject{*known}});
        }
        if (turn.message)
            seen.because = lines_ - line_of_turn_[trial_.posted()[*turn.message].turn];
        if (seen.because > Seen::kBecauseMax) seen.because = 0;
        const std::string number = turn.calm_ms ? "" : "(" + std::to_string(turn.step) + ") ";
        seen.text = Phrase(OneLine(number + InputSentence(trial_, turn).In(language_) + " " +
                                   OutputSentences(turn, language_) +
                                   LinesBehind(" | ", turn.answer.said)));
        line_of_turn_[told_[place]] = lines_;
        Add(seen);
        if (&turn != trial_.FirstDeparture()) return;
        Say(PrintServer(turn.server) + ": " + DepartureText(turn, language_));
    }

    const Trial& trial_;
    Language language_;
    std::vector<std::size_t> told_;
    std::string text_{};
    std::uint32_t lines_ = 0;  // The number of `seen` lines so far.
    std::map<std::size_t, std::uint32_t> line_of_turn_{};
};

}  // namespace

std::string FindingText(const StormFinding& finding, Language language) {
    const Trial& trial = finding.trial;
    const StormPlan& plan = trial.plan();
    std::string text;
    const auto say = [&](const Phrase& line) { text += line.In(language) + "\n"; };
    say(Fill(_("{stage}: storm {seed} fails, with {servers} servers."),
             {{"stage", NameOf(plan.stage)}, {"seed", plan.seed}, {"servers", plan.servers}}));
    if (plan.steps.size() > 1) {
        if (plan.steps.size() < finding.steps_at_first) {
            say(Fill(_("Of its {all} steps these {needed} are enough to break it."),
                     {{"all", finding.steps_at_first}, {"needed", plan.steps.size()}}));
        }
        say(_(
            "Messages that are not shown to arrive were lost. [2:x=1] is a log with one entry, of "
            "term 2."));
    }
    text += "\n" + TurnsText(trial, language) + "\n";
    say(FailureSentence(*trial.failure()));
    if (const ServerTurn* const turn = trial.FirstDeparture()) {
        say(Fill(
            _("Look first at >>, where {server} decided otherwise than the rule of {section}."),
            {{"server", PrintServer(turn->server)}, {"section", turn->departure->section}}));
    }
    if (finding.unrepeatable.empty()) {
        say(_("It was run again in new processes, and gave the same answers."));
        return text;
    }
    text += "\n";
    say(finding.unrepeatable);
    say(
        _("So this run is recorded as it happened, and may not happen again. Take time only from "
          "\"tick\" and\nchance only from \"seed\", forget everything at \"start\", and send in a "
          "fixed order. A server that\nneeds threads and a real clock can write a log for "
          "raftarium explain instead."));
    return text;
}

std::string DepartureText(const ServerTurn& turn, Language language) {
    const Departure& departure = *turn.departure;
    std::string text = departure.yours.In(language) + "\n";
    if (departure.ours) {
        const auto ours =
            raft::sim::Describe({.server = turn.server, .body = *departure.ours}, language);
        text += Fill(_("What a right server would have done there: {sentence}"),
                     {{"sentence", Phrase(ours.text)}})
                    .In(language) +
                "\n";
    }
    return text +
           Fill(_("The rule ({section}): {rule}"),
                {{"section", departure.section}, {"rule", departure.rule}})
               .In(language) +
           "\n";
}

std::string TrialScript(const Trial& trial, Language language) {
    const Phrase title = Fill(_("Storm {seed}: {name}"),
                              {{"seed", trial.plan().seed}, {"name", trial.failure()->name}});
    return "# title: " + title.In(language) + "\n# view: diagram\n" +
           TrialRecorder(trial, language).Write() + "\n# For raftarium storm --replay:\n" +
           PlanText(trial.plan());
}

}  // namespace app::storm
