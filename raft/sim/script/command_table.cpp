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
         _("Lists all branches and their bookmarks."), "branches"},
        {"compare", CommandCategory::kQuery, "compare NAME [NAME]",
         _("Shows where two branches diverge and how they differ."), "compare main what-if",
         _("With one name, compares that branch with the current one.")},
        {"explore", CommandCategory::kQuery, "explore [CONDITION] | explore break|fix BUG",
         _("Runs the model checker: searches all runs from this state, within bounds, for a "
           "condition."),
         "explore two leaders",
         _("CONDITION: two leaders, two leaders in one term, entry 2 lost, S5 leads, violation, or "
           "any\ncondition on a server that expect accepts. \"break BUG\" searches a new, small "
           "cluster with that bug\nfor a violation, and \"fix BUG\" searches the same cluster "
           "without it.")},
        {"why", CommandCategory::kQuery, "why EVENT | why not GOAL",
         _("Explains what caused an event, or what prevents one."), "why 1234",
         _("EVENT is an event number. GOAL: leader, S1 leader, stable (a lasting leader), S1 "
           "commit 3,\nS3 applied 2, S2 vote S4, answered C1, S6 member. A script may contain "
           "\"why not\": raftarium run\nprints the answer, and the window shows it beside the "
           "texts that directly follow it.")},
        {"experiment", CommandCategory::kQuery,
         "experiment MEASURE [NAME VALUE[,VALUE ...]] ... [vs NAME VALUE ...]",
         _("Measures times and rates over many runs of new clusters."),
         "experiment failover loss 0%,20% runs 100",
         _("MEASURE: failover, split-votes, commit-latency, read-latency, throughput, messages "
           "(per commit),\ntraffic (messages per second), advice (a recommended timeout), "
           "figure-16 (of the paper).\nNAME is an option of set, or one of the following. Each "
           "value of a NAME gives one curve.\n  like etcd, break equal-timeouts, load 100/s: as "
           "the commands of the same name\n  servers 5; down 1 (followers); logs equal|unequal; "
           "read lease; leader-latency 4ms\n  heartbeat 1/2 (of the minimum election timeout); "
           "crashes 2 (per month, for advice)\n  stall 200ms (each disk), pause 200ms (each "
           "process): once every 10s\n  clock-drift 0.01% (how much each clock may run fast or "
           "slow)\n\"vs\" starts another variant, which differs from the first only in the options "
           "that follow it.\nThe value \"default\" resets an option.\nAlso: runs 1000; medians "
           "(with their spread); linear (no logarithmic axis); paper (its curves).")},
        {"help", CommandCategory::kQuery, "help [WORD]",
         _("Lists the commands, or describes one command or option."), "help crash"},
        {"state", CommandCategory::kDriveQuery, "state [SERVER ...] [log FIRST..LAST|none]",
         _("Prints the state of the cluster, or of selected servers and entries."),
         "state S3 log 100..200",
         _("If servers are named, omits the other servers, messages, requests and branches.")},
        {"events", CommandCategory::kDriveQuery,
         "events all|none | events [KIND ...] [SERVER ...] [last N]",
         _("Selects the events that drive includes in its replies."), "events role commit last 100",
         _("An event must match any of the kinds and any of the servers. \"last N\" keeps only the "
           "last N\nmatches. The field left_out counts the omitted events. KIND is one of:")},
    };
}

}  // namespace

std::span<const CommandSpec> CommandSpecs() {
    static const std::vector<CommandSpec> kRows = [] {
        std::vector<CommandSpec> rows;
        for (const auto category :
             {SetupCommandSpecs, TraceCommandSpecs, TimeCommandSpecs, HistoryCommandSpecs,
              FaultCommandSpecs, ManualCommandSpecs, MessageCommandSpecs, ClientCommandSpecs,
              ProtocolCommandSpecs, ExpectCommandSpecs, LessonCommandSpecs, FigureCommandSpecs,
              QuerySpecs}) {
            for (const CommandSpec& row : category()) rows.push_back(row);
        }
        return rows;
    }();
    return kRows;
}

const CommandSpec* FindCommand(std::string_view word) {
    if (EqualsIgnoreCase(word, "mend")) word = "fix";  // The former name, in existing scripts.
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
        return _("\"{word}\" is available only in raftarium drive");
    }
    if (row.category != CommandCategory::kTeaching || EqualsIgnoreCase(row.word, "say")) return {};
    return _("\"{word}\" is available only in scripts");
}

MsgId WhyNotSchedulable(const CommandSpec& row) {
    if (row.category == CommandCategory::kHistory) {
        return _("\"{word}\" cannot be scheduled with \"at\", because it operates on the history");
    }
    const bool moves =
        row.category == CommandCategory::kTime && !EqualsIgnoreCase(row.word, "cancel");
    if (!moves && !EqualsIgnoreCase(row.word, "cluster")) return {};
    return _("\"{word}\" cannot be scheduled with \"at\", because it changes the time");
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
        const MsgId help = _("; \"help\" lists the commands");
        reader.Fail(at,
                    FormatText(_("unknown command \"{word}\"{hint}"),
                               {{"word", word}, {"hint", nearest ? DidYouMean(nearest) : help}}));
    } else if (!later && EqualsIgnoreCase(word, "why") && reader.TakeWord("not")) {
        return AskWhyNot{ReadGoal(reader)};
    } else if (row->parse == nullptr) {
        reader.Fail(at, FormatText(_("\"{word}\" is a query and cannot be used in a script"),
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
                    FormatText(_("unknown bug {word}{hint}"),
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
