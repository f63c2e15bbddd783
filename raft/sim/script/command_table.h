// The command table: each command's keyword, help text and forms, and helpers that parsers share.
//
// To add a command, follow `Crash` in raft/sim/commands/fault_commands.h and its source file:
//
// 1. Write a struct (raft/sim/types/command.h). Its `Do` must make all checks before it changes
//    anything, because a rejected command has to leave the cluster unchanged.
// 2. Write its argument list (arguments.h) and its `CommandSpec`, and add that to the file's list,
//    such as `FaultCommandSpecs`. The parser, printer, completions and help follow from these.
// 3. For an action, add a `DescriptionOf` to raft/explain/events/command_sentences.cpp, and list
//    the struct in `DescribeAction`. Otherwise the program aborts when it describes the action.
// 4. Check whether the `without` clauses of the tasks in assets/scenarios should forbid it. The
//    fuzzer and the menus use a command only if you add it to them.
//
// A query is answered separately in app/core/runs/drive.cpp and render/actions/typed_input.cpp.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "raft/sim/script/arguments.h"
#include "raft/sim/types/command.h"

namespace raft::sim {

// The heading under which help lists a command.
enum class CommandCategory : std::uint8_t {
    kSetUp,
    kTraces,
    kTime,
    kHistory,
    kFaults,
    kManualControl,
    kMessages,
    kClients,
    kProtocol,
    kBugs,
    kChecks,
    kTeaching,
    // Queries, which cannot appear in a script (except `why not` and `reconstruct`).
    kQuery,       // Answered by `drive` and by the GUI.
    kDriveQuery,  // Answered only by `drive`.
};

// What a command does, for the lessons and exports that treat a group of commands alike.
// The order matters: effects from `kPageDetail` on change only what is displayed.
enum class CommandEffect : std::uint8_t {
    kOther,
    kRequest,      // A request of a client or an operator, which takes time to complete.
    kJump,         // Moves to another position in the history.
    kNarration,    // A narrated script stops after it.
    kPageDetail,   // Adds to one page or figure, and is neither its title nor its text.
    kFigureStyle,  // Sets how servers and messages are drawn from here on.
    kDisplay,      // Changes the display in another way.
};

// One entry of the command table.
struct CommandSpec {
    const char* keyword;  // The first word of the line.
    CommandCategory category;
    CommandEffect effect = CommandEffect::kOther;
    bool is_unrestricted = false;  // May be typed and scheduled, whatever its category and kind.
    MsgId description;             // One sentence.
    const char* example;           // In the form in which `Print` writes it.
    MsgId details{};               // Further help on the arguments; may be empty.
    // Its argument lists; usually one. A query has them only for what may appear in a script.
    std::array<CommandForm, 5> forms{};
    const char* query_usage = "";  // For a query, whose arguments the caller parses.

    [[nodiscard]] bool is_query() const { return category >= CommandCategory::kQuery; }
};

// Returns the syntax of all forms, joined by `separator`: "run DURATION | run until CONDITION ...".
[[nodiscard]] std::string UsageOf(const CommandSpec& spec, std::string_view separator = " | ");

// The table entries that each source file defines, in help order.
[[nodiscard]] std::vector<CommandSpec> SetupCommandSpecs();
[[nodiscard]] std::vector<CommandSpec> TraceCommandSpecs();  // For imported traces.
[[nodiscard]] std::vector<CommandSpec> TimeCommandSpecs();
[[nodiscard]] std::vector<CommandSpec> HistoryCommandSpecs();
[[nodiscard]] std::vector<CommandSpec> FaultCommandSpecs();
[[nodiscard]] CommandSpec RandomFaultsSpec();  // The last of these.
[[nodiscard]] std::vector<CommandSpec> ManualCommandSpecs();
[[nodiscard]] std::vector<CommandSpec> MessageCommandSpecs();
[[nodiscard]] std::vector<CommandSpec> ClientCommandSpecs();
[[nodiscard]] std::vector<CommandSpec> ProtocolCommandSpecs();
[[nodiscard]] std::vector<CommandSpec> ExpectCommandSpecs();
[[nodiscard]] std::vector<CommandSpec> LessonCommandSpecs();
[[nodiscard]] std::vector<CommandSpec> FigureCommandSpecs();

// Returns the whole table, including queries.
[[nodiscard]] std::span<const CommandSpec> CommandSpecs();
// Returns the entry for `word`, ignoring case, or null.
[[nodiscard]] const CommandSpec* FindCommand(std::string_view word);
// Returns the entry whose keyword `Print` writes. That of the no-op `Command()` is empty.
[[nodiscard]] const CommandSpec& CommandSpecOf(const Command& command);
[[nodiscard]] CommandEffect EffectOf(const Command& command);
// Returns the keyword that `word` is most likely a typo of, or nullopt.
[[nodiscard]] std::optional<std::string> NearestCommand(std::string_view word);
// Returns why the command cannot be typed in the GUI, or an empty message if it can. The message
// has a {word} placeholder.
[[nodiscard]] MsgId WhyNotInteractive(const CommandSpec& spec);
// Returns why the command cannot be scheduled with `at`; empty if it can.
[[nodiscard]] MsgId WhyNotSchedulable(const CommandSpec& spec);

// ---- Options ----

// Returns the option called `name`, ignoring case, or null.
[[nodiscard]] const OptionSpec* FindOption(std::string_view name);

struct SetOption;
extern const ArgumentType<SetOption> kOptionAndValueArg;  // heartbeat 50ms

// Reads the argument of `help`; for "break BUG" that is the bug's name. Empty if there is none.
std::string_view ReadHelpTopic(TokenReader& reader);

// Parses a keyword and its arguments, without checking for the end of the line. `is_scheduled` is
// true for the command after `at`.
Command ParseCommand(TokenReader& reader, bool is_scheduled = false);

// ---- Shared helpers ----

Bug ReadBug(TokenReader& reader);
// Returns "S1 S2" or "S1 -> S2".
[[nodiscard]] std::string PrintLink(NodeId from, NodeId to, bool one_way);

inline constexpr MsgId kConditionDetails = _(
    "CONDITION: leader, leader S1, leader for TIME, no leader, S1 "
    "follower|precandidate|candidate|\n"
    "leader|learner|crashed, term N, S1 term N, S1 commit N, S1 applied N, commit N|all (on every\n"
    "running member), S2 voted S1, S2 timer TIME (at least TIME is left), S1 next S2 4,\n"
    "S1 match S2 3 (a leader's nextIndex and matchIndex), log S3 [1 3], S3 holds 2:x=2,\n"
    "leader holds 2:x=2, committed 2:x=2 (*:x=2 for any term), leaders [at-least|at-most] N,\n"
    "running [at-least|at-most] N, idle (no message in flight), answered [\"put x 1\"] [by {S1 "
    "S2}]\n"
    "(a client's command was acknowledged; automatic session registration does not count),\n"
    "split vote (the cluster is idle, and a majority has voted in a term that nobody can win),\n"
    "waiting TIME (a client has waited that long), sent TYPE [S1 [S2]], delivered TYPE "
    "[S1 [S2]],\nviolation [\"NAME\"]; not CONDITION; CONDITION and CONDITION. NAME is Election "
    "Safety, Leader\nAppend-Only, Log Matching, Leader Completeness, State Machine Safety, "
    "Linearizability, or\nLiveness (a stall). Without NAME, any property except Liveness matches.");

inline constexpr MsgId kStepDetails =
    _("stage: one processing stage of one server. message: a message arrives. role, commit, "
      "term:\na server's role, commitIndex or term changes. violation: a property is violated, or "
      "a stall occurs.");

}  // namespace raft::sim
