// Assembles the command table, defines the entries for queries, and dispatches parsing by keyword.

#include "raft/sim/script/command_table.h"

#include <array>
#include <string>

#include "raft/base/text.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/why_not_command.h"

namespace raft::sim {

namespace {

std::vector<CommandSpec> QuerySpecs() {
    return {
        {"branches", CommandCategory::kQuery, "branches",
         _("Answers with all branches, and their bookmarks."), "branches"},
        {"compare", CommandCategory::kQuery, "compare NAME [NAME]",
         _("Answers with where two branches part, and how they differ now."),
         "compare main what-if", _("With one name that branch is compared with this one.")},
        {"explore", CommandCategory::kQuery, "explore [CONDITION] | explore break|mend BUG",
         _("Tries every run from here, within bounds, to see whether this can happen."),
         "explore two leaders",
         _("CONDITION: two leaders, two leaders in one term, entry 2 lost, S5 leads, violation, or "
           "what\nexpect says of a server. With a BUG: can a new, small cluster come to harm "
           "without it, or with it?")},
        {"why", CommandCategory::kQuery, "why EVENT | why not GOAL",
         _("Answers with the causes of an event, or with what keeps one from happening."),
         "why 1234",
         _("EVENT is its number. GOAL: leader, S1 leader, stable (a leader that stays), S1 commit "
           "3,\nS3 applied 2, S2 vote S4, answered C1, S6 member. why not can stand in a script: "
           "run prints\nits answer, and a demonstration shows it beside the texts that follow it "
           "directly.")},
        {"experiment", CommandCategory::kQuery,
         "experiment MEASURE [NAME VALUE[,VALUE ...]] ... [vs NAME VALUE ...]",
         _("Answers with how long and how often, over many runs of fresh clusters."),
         "experiment failover loss 0%,20% runs 100",
         _("MEASURE: failover, split-votes, commit-latency, read-latency, throughput, messages (a "
           "commit),\ntraffic (messages a second), advice (which timeout to set), figure-16 (of "
           "the paper).\nNAME: an option of set, or one of these. Several values of one NAME give "
           "a curve each.\n  like etcd, break equal-timeouts, load 100/s: as those commands\n  "
           "servers 5; down "
           "1 (followers); logs equal|unequal; read lease; leader-latency 4ms\n  heartbeat 1/2 (of "
           "the shortest election timeout); crashes 2 (a month, for advice)\n  stall 200ms (each "
           "disk), pause 200ms (each process): once in every 10s\n  clock-drift 0.01% (by how much "
           "each clock may be fast or slow)\nvs begins another setting, like "
           "the first but for what follows; the value default takes one back.\nAlso: runs 1000; "
           "medians (with their spread); linear (no logarithmic axis); paper (its curves).")},
        {"help", CommandCategory::kQuery, "help [WORD]",
         _("Explains the commands, one command, or one option."), "help crash"},
        {"state", CommandCategory::kDriveQuery, "state [SERVER ...] [log FIRST..LAST|none]",
         _("Answers with the whole cluster, or with some servers, or entries, of it."),
         "state S3 log 100..200",
         _("With servers named it answers with these alone, without messages, requests and "
           "branches.")},
        {"events", CommandCategory::kDriveQuery,
         "events all|none | events [KIND ...] [SERVER ...] [last N]",
         _("Chooses which events come with the answers of drive from now on."),
         "events role commit last 100",
         _("Several kinds mean any of them, and so do several servers; last N leaves only the last "
           "N of\n"
           "those. left_out in the answers counts the others. KIND is one of these:")},
    };
}

}  // namespace

std::span<const CommandSpec> CommandSpecs() {
    static const std::vector<CommandSpec> kRows = [] {
        std::vector<CommandSpec> rows;
        for (const auto category :
             {SetupCommandSpecs, TraceCommandSpecs, TimeCommandSpecs, HistoryCommandSpecs,
              FaultCommandSpecs, ManualCommandSpecs, MessageCommandSpecs, ClientCommandSpecs,
              ProtocolCommandSpecs, ExpectCommandSpecs, LessonCommandSpecs, QuerySpecs}) {
            for (const CommandSpec& row : category()) rows.push_back(row);
        }
        return rows;
    }();
    return kRows;
}

const CommandSpec* FindCommand(std::string_view word) {
    for (const CommandSpec& row : CommandSpecs()) {
        if (EqualsIgnoreCase(row.word, word)) return &row;
    }
    return nullptr;
}

std::optional<std::string> NearestCommand(std::string_view word) {
    std::vector<const char*> words;
    for (const CommandSpec& row : CommandSpecs()) words.push_back(row.word);
    return ClosestMatch(words, word);
}

MsgId WhyNotInteractive(const CommandSpec& row) {
    if (row.category == CommandCategory::kDriveQuery) {
        return _("\"{word}\" is a question for raftarium drive alone");
    }
    if (row.category != CommandCategory::kTeaching || EqualsIgnoreCase(row.word, "say")) return {};
    return _("\"{word}\" is for scripts; typed here it would do nothing");
}

MsgId WhyNotSchedulable(const CommandSpec& row) {
    if (row.category == CommandCategory::kHistory) {
        return _(
            "\"{word}\" cannot wait for a moment; it is about the history, and what waits is part "
            "of it");
    }
    const bool moves =
        row.category == CommandCategory::kTime && !EqualsIgnoreCase(row.word, "cancel");
    if (!moves && !EqualsIgnoreCase(row.word, "cluster")) return {};
    return _("\"{word}\" cannot wait for a moment; after at stands a command that moves no time");
}

Command ParseCommand(TokenReader& reader, bool later) {
    for (const CommandSpec& row : CommandSpecs()) {
        const bool waits = row.parse != nullptr && WhyNotSchedulable(row).empty();
        if (WhyNotInteractive(row).empty() && (waits || !later)) reader.AddCompletion(row.word);
    }
    const std::size_t at = reader.Offset();
    const std::string word(reader.TakeAnyWord());
    const CommandSpec* row = FindCommand(word);
    if (word.empty()) {
        reader.FailExpected(_("a command"));
    } else if (row == nullptr) {
        const std::optional<std::string> nearest = NearestCommand(word);
        const MsgId help = _("; help lists the commands");
        reader.Fail(at,
                    FormatText(_("\"{word}\" is no command{hint}"),
                               {{"word", word}, {"hint", nearest ? DidYouMean(nearest) : help}}));
    } else if (!later && EqualsIgnoreCase(word, "why") && reader.TakeWord("not")) {
        return AskWhyNot{ReadGoal(reader)};
    } else if (row->parse == nullptr) {
        reader.Fail(at, FormatText(_("\"{word}\" is a question; it cannot be part of a script"),
                                   {{"word", word}}));
    } else {
        return row->parse(reader);
    }
    return {};
}

// ---- Shared helpers ----

Bug ReadBug(TokenReader& reader) {
    std::array<const char*, kBugCount> all_names{};
    for (std::size_t i = 0; i < kBugCount; ++i) all_names.at(i) = BugName(static_cast<Bug>(i));
    for (const char* const name : all_names) reader.AddCompletion(name);

    const std::size_t at = reader.Offset();
    const std::string word(reader.PeekWord());
    const FormatArg names = {"names", JoinWithOr(all_names)};
    if (word.empty()) {
        reader.FailExpected(FormatText(_("a bug: {names}"), {names}));
    }
    const std::optional<Bug> bug = BugNamed(word);
    if (!bug) {
        const std::optional<std::string> nearest = ClosestMatch(all_names, word);
        const LocalizedText all = FormatText(_("; the bugs are {names}"), {names});
        reader.Fail(at,
                    FormatText(_("no bug {word}{hint}"),
                               {{"word", word}, {"hint", nearest ? DidYouMean(nearest) : all}}));
        return {};
    }
    reader.TakeAnyWord();
    return *bug;
}

bool BeginsWithDigit(std::string_view word) {
    return !word.empty() && word.front() >= '0' && word.front() <= '9';
}

std::string PrintLink(NodeId from, NodeId to, bool one_way) {
    return PrintServer(from) + (one_way ? " -> " : " ") + PrintServer(to);
}

std::string PrintOptionalServer(const char* word, const std::optional<NodeId>& server) {
    return server ? std::string(" ") + word + " " + PrintServer(*server) : "";
}

std::string PrintSteps(const char* word, StepUnit unit, std::uint32_t count) {
    std::string text = word;
    if (unit != StepUnit::kEvent) {
        text += std::string(" ") + NameOf(unit);
    }
    if (count != 1) text += " " + std::to_string(count);
    return text;
}

}  // namespace raft::sim
