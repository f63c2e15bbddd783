// Assembles the command table, defines the entries for queries, and parses and prints commands.

#include "raft/sim/script/command_table.h"

#include <algorithm>
#include <string>

#include "raft/base/text.h"
#include "raft/sim/cluster/simulation.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/commands/why_not_command.h"
#include "raft/sim/script/bug_table.h"

namespace raft::sim {

namespace {

constexpr CommandSpec kBranchesQuery{
    .keyword = "branches",
    .category = CommandCategory::kQuery,
    .description = _("Lists all branches and their bookmarks."),
    .example = "branches",
    .query_usage = "branches",
};

constexpr CommandSpec kExploreQuery{
    .keyword = "explore",
    .category = CommandCategory::kQuery,
    .description =
        _("Runs the model checker: searches all runs from this state, within bounds, for a "
          "condition."),
    .example = "explore two leaders",
    .details =
        _("CONDITION: two leaders, two leaders in one term, entry 2 lost, S5 leads, violation, or "
          "any\ncondition on a server that expect accepts. \"break BUG\" searches a new, small "
          "cluster with that bug\nfor a violation, and \"fix BUG\" searches the same cluster "
          "without it. In the window, both open Change a rule instead."),
    .query_usage = "explore [CONDITION] | explore break|fix BUG",
};

constexpr CommandSpec kWhyQuery{
    .keyword = "why",
    .category = CommandCategory::kQuery,
    .effect = CommandEffect::kNarration,
    .description = _("Explains what caused an event, or what prevents one."),
    .example = "why 1234",
    .details =
        _("EVENT is an event number. GOAL: leader, S1 leader, stable (a lasting leader), S1 "
          "commit 3,\nS3 applied 2, S2 vote S4, answered C1, S6 member. A script may contain "
          "\"why not\": raftarium run\n(desktop only) prints the answer, and the window shows it "
          "beside the texts that directly follow it."),
    .forms = {Form<WhyNotArguments>()},
    .query_usage = "why EVENT",
};

constexpr CommandSpec kReconstructQuery{
    .keyword = "reconstruct",
    .category = CommandCategory::kQuery,
    .effect = CommandEffect::kNarration,
    .description =
        _("Tells whether these logs can occur, who can be elected, and which entries are safe."),
    .example = "reconstruct",
    .details =
        _("The state is reachable, unreachable or unknown. Directly after \"given\" commands, the "
          "fields that\nthey omit may be anything. Each entry of a reachable state is safe, open, "
          "doomed or unknown.\nraftarium run (desktop only) prints this answer key, and then a "
          "script with the runs that lead to\nthe state and decide its entries. The window shows "
          "it in the state editor, also for a script that\nends with this command and takes no "
          "time."),
    .forms = {Form<NoArguments<AskReconstruct>>()},
};

constexpr CommandSpec kExperimentQuery{
    .keyword = "experiment",
    .category = CommandCategory::kQuery,
    .description = _("Measures times and rates over many runs of new clusters."),
    .example = "experiment failover loss 0%,20% runs 100",
    .details =
        _("MEASURE: failover, split-votes, commit-latency, read-latency, throughput, messages "
          "(per commit),\ntraffic (messages per second), advice (a recommended timeout), "
          "figure-16 (of the paper).\nNAME is an option of set, or one of the following. Each "
          "value of a NAME gives one curve.\n  break equal-timeouts, load 100/s: as "
          "the commands of the same name\n  servers 5; down 1 (followers); logs equal|unequal; "
          "read lease; leader-latency 4ms\n  heartbeat 1/2 (of the minimum election timeout); "
          "crashes 2 (per month, for advice)\n  stall 200ms (each disk), pause 200ms (each "
          "process): once every 10s\n  clock-drift 0.01% (how much each clock may run fast or "
          "slow)\n\"vs\" starts another variant, which differs from the first only in the options "
          "that follow it.\nThe value \"default\" resets an option.\nAlso: runs 1000; medians "
          "(with their spread); linear (no logarithmic axis); paper (its curves)."),
    .query_usage = "experiment MEASURE [NAME VALUE[,VALUE ...]] ... [vs NAME VALUE ...]",
};

constexpr CommandSpec kHelpQuery{
    .keyword = "help",
    .category = CommandCategory::kQuery,
    .description = _("Lists the commands, or describes one command or option."),
    .example = "help crash",
    .query_usage = "help [WORD]",
};

constexpr CommandSpec kCompareQuery{
    .keyword = "compare",
    .category = CommandCategory::kDriveQuery,
    .description = _("Shows where two branches diverge and how they differ."),
    .example = "compare main what-if",
    .details = _("With one name, compares that branch with the current one."),
    .query_usage = "compare NAME [NAME]",
};

constexpr CommandSpec kStateQuery{
    .keyword = "state",
    .category = CommandCategory::kDriveQuery,
    .description = _("Prints the state of the cluster, or of selected servers and entries."),
    .example = "state S3 log 100..200",
    .details = _("If servers are named, omits the other servers, messages, requests and branches."),
    .query_usage = "state [SERVER ...] [log FIRST..LAST|none]",
};

constexpr CommandSpec kEventsQuery{
    .keyword = "events",
    .category = CommandCategory::kDriveQuery,
    .description = _("Selects the events that drive includes in its replies."),
    .example = "events role commit last 100",
    .details =
        _("An event must match any of the kinds and any of the servers. \"last N\" keeps only the "
          "last N\nmatches. The field \"omitted\" counts the other events. KIND is one of:"),
    .query_usage = "events all|none | events [KIND ...] [SERVER ...] [last N]",
};

std::vector<CommandSpec> QuerySpecs() {
    return {kBranchesQuery, kExploreQuery, kWhyQuery,   kReconstructQuery, kExperimentQuery,
            kHelpQuery,     kCompareQuery, kStateQuery, kEventsQuery};
}

// Returns the elements of `spec.forms` that are in use.
std::span<const CommandForm> FormsOf(const CommandSpec& spec) {
    return {spec.forms.begin(), std::ranges::find(spec.forms, nullptr, &CommandForm::type)};
}

}  // namespace

std::span<const CommandSpec> CommandSpecs() {
    static const std::vector<CommandSpec> kSpecs = [] {
        std::vector<CommandSpec> specs;
        for (const auto category :
             {SetupCommandSpecs, TraceCommandSpecs, TimeCommandSpecs, HistoryCommandSpecs,
              FaultCommandSpecs, ManualCommandSpecs, MessageCommandSpecs, ClientCommandSpecs,
              ProtocolCommandSpecs, ExpectCommandSpecs, LessonCommandSpecs, FigureCommandSpecs,
              QuerySpecs}) {
            for (const CommandSpec& spec : category()) specs.push_back(spec);
        }
        return specs;
    }();
    return kSpecs;
}

std::string UsageOf(const CommandSpec& spec, std::string_view separator) {
    std::string usage = spec.query_usage;
    for (const CommandForm& form : FormsOf(spec)) {
        if (!usage.empty()) usage += separator;
        usage += spec.keyword;
        AppendUsage(usage, form);
    }
    return usage;
}

const CommandSpec* FindCommand(std::string_view word) {
    for (const CommandSpec& spec : CommandSpecs()) {
        if (EqualsIgnoreCase(spec.keyword, word)) return &spec;
    }
    return nullptr;
}

std::optional<std::string> NearestCommand(std::string_view word) {
    // The buttons and the captions use these words.
    if (EqualsIgnoreCase(word, "write")) return "put";
    if (EqualsIgnoreCase(word, "read")) return "get";
    std::vector<const char*> words;
    for (const CommandSpec& spec : CommandSpecs()) words.push_back(spec.keyword);
    return ClosestMatch(words, word);
}

MsgId WhyNotInteractive(const CommandSpec& spec) {
    if (spec.category == CommandCategory::kDriveQuery) {
        return _("\"{word}\" is available only in raftarium drive");
    }
    const bool is_for_scripts =
        spec.category == CommandCategory::kTeaching || spec.category == CommandCategory::kTraces;
    if (!is_for_scripts || spec.is_unrestricted) return {};
    return _("\"{word}\" is available only in scripts");
}

MsgId WhyNotSchedulable(const CommandSpec& spec) {
    if (spec.is_unrestricted || spec.forms[0].type == nullptr) return {};
    const CommandKind kind = spec.forms[0].type->kind;
    if (kind == CommandKind::kHistory)
        return _("\"{word}\" cannot be scheduled with \"at\", because it operates on the history");
    if (spec.category == CommandCategory::kTime || kind == CommandKind::kNewCluster)
        return _("\"{word}\" cannot be scheduled with \"at\", because it changes the time");
    if (kind == CommandKind::kAction || kind == CommandKind::kQuestion) return {};
    return _(
        "\"{word}\" cannot be scheduled with \"at\", because it sets up the run or its "
        "presentation");
}

static void OfferCommands(TokenReader& reader, bool scheduled) {
    for (const CommandSpec& spec : CommandSpecs()) {
        const bool schedulable = !spec.is_query() && WhyNotSchedulable(spec).empty();
        if (WhyNotInteractive(spec).empty() && (schedulable || !scheduled))
            reader.AddCompletion(spec.keyword);
    }
}

// Whether the next word selects a form of the query `spec` that may appear in a script.
static bool NextSelectsForm(TokenReader& reader, const CommandSpec& spec) {
    return std::ranges::any_of(FormsOf(spec), [&](const CommandForm& form) {
        return *LeadingKeyword(form) == '\0' || reader.NextIsWord(LeadingKeyword(form));
    });
}

static Status ParseWithLeader(const std::string& text, const Simulation& sim, Command& command) {
    const Server* const leader = sim.servers.RunningLeader();
    TokenReader reader(text, {.server_count = static_cast<std::uint32_t>(sim.servers.size()),
                              .leader = leader == nullptr ? NodeId{} : leader->id()});
    const Command named = ParseCommand(reader);
    if (!reader.failed()) {
        command = named;
        return Status::Ok();
    }
    if (leader == nullptr) return Refused(reader.error()->text);
    return Refused(
        FormatText(_("the leader is {server}, and {error}"),
                   {{"server", PrintServer(leader->id())}, {"error", reader.error()->text}}));
}

// Parses the arguments of `spec`, whose keyword is at byte offset `start`. Who leads is known only
// when a command is executed, so one that says "leader" keeps its text for `NameLeader`.
static Command ParseArguments(TokenReader& reader, const CommandSpec& spec, std::size_t start) {
    const CommandKind kind = spec.forms[0].type->kind;
    const bool uses_cluster = kind == CommandKind::kAction || kind == CommandKind::kTime ||
                              kind == CommandKind::kQuestion;
    if (!reader.context().leader && uses_cluster && !spec.is_query() &&
        spec.category != CommandCategory::kTeaching)
        reader.SetLeader(kLeaderPlaceholder);
    if (spec.category == CommandCategory::kTeaching) reader.ExpectTexts();
    Command command = ParseForm(reader, FormsOf(spec));
    if (reader.TakePlaceholderUse())
        command.SetUnresolved({reader.TextWithIds(start, reader.Offset()), &ParseWithLeader});
    return command;
}

Command ParseCommand(TokenReader& reader, bool is_scheduled) {
    if (reader.NextIs(TokenReader::kCursor)) OfferCommands(reader, is_scheduled);
    const std::size_t at = reader.Offset();
    const std::string word(reader.TakeAnyWord());
    const CommandSpec* spec = FindCommand(word);
    if (word.empty()) {
        reader.FailExpected(_("a command"));
    } else if (spec == nullptr) {
        const std::optional<std::string> nearest = NearestCommand(word);
        const MsgId help_hint = _("; \"help\" lists the commands");
        reader.Fail(
            at, FormatText(_("unknown command \"{word}\"{hint}"),
                           {{"word", word}, {"hint", nearest ? DidYouMean(nearest) : help_hint}}));
    } else if (spec->is_query() && (is_scheduled || !NextSelectsForm(reader, *spec))) {
        reader.Fail(at, FormatText(_("\"{word}\" is a query and cannot be used in a script"),
                                   {{"word", word}}));
    } else {
        return ParseArguments(reader, *spec, at);
    }
    return {};
}

// Returns the entry and the form that suit `command` best. The no-op command has no form.
static std::pair<const CommandSpec*, const CommandForm*> BestForm(const Command& command) {
    static constexpr CommandSpec kNoOp{
        .keyword = "", .category = {}, .description = {}, .example = ""};
    std::pair<const CommandSpec*, const CommandForm*> best{&kNoOp, nullptr};
    FormMatch best_match = FormMatch::kNone;
    for (const CommandSpec& spec : CommandSpecs()) {
        for (const CommandForm& form : FormsOf(spec)) {
            const FormMatch match = MatchForm(form, command);
            if (match <= best_match) continue;
            best = {&spec, &form};
            best_match = match;
        }
    }
    RAFT_CHECK(best.second != nullptr || command == Command());  // Every struct needs a form.
    return best;
}

const CommandSpec& CommandSpecOf(const Command& command) {
    return *BestForm(command).first;
}

CommandEffect EffectOf(const Command& command) {
    return CommandSpecOf(command).effect;
}

std::string Print(const Command& command) {
    if (const auto* const unresolved = command.unresolved()) return unresolved->text;
    const auto [spec, form] = BestForm(command);
    std::string line = spec->keyword;
    if (form != nullptr) AppendArguments(line, *form, command);
    return line;
}

// ---- Shared helpers ----

Bug ReadBug(TokenReader& reader) {
    const std::vector<const char*> all_names = AllBugNames();
    for (const char* const name : all_names) reader.AddCompletion(name);

    const std::size_t at = reader.Offset();
    const std::string word(reader.PeekWord());
    const std::optional<Bug> bug = BugNamed(word);
    if (!bug) {
        const FormatArg names = {"names", JoinWithOr(all_names)};
        if (word.empty()) reader.FailExpected(FormatText(_("a bug: {names}"), {names}));
        const std::optional<std::string> nearest = ClosestMatch(all_names, word);
        const LocalizedText all_bugs_hint = FormatText(_("; the bugs are {names}"), {names});
        reader.Fail(at, FormatText(_("unknown bug {word}{hint}"),
                                   {{"word", word},
                                    {"hint", nearest ? DidYouMean(nearest) : all_bugs_hint}}));
        return {};
    }
    reader.TakeAnyWord();
    return *bug;
}

std::string PrintLink(NodeId from, NodeId to, bool one_way) {
    return PrintServer(from) + (one_way ? " -> " : " ") + PrintServer(to);
}

}  // namespace raft::sim
