// The rules of Raft as a table of handlers, and the rules that a server applied for a given event.
//
// This is the model of the Rules panel. It makes no protocol decision: every outcome and value is
// copied from the verdicts that the protocol recorded in its events.
#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/explain/verdicts/rule.h"
#include "raft/protocol/bugs.h"
#include "raft/protocol/types.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/types/cluster_event.h"

namespace raft::explain {

// ---- The table ----

// Where a rule is stated. Any part may be absent.
struct RuleSource {
    int figure_number = 0;  // A figure of the paper.
    const char* paper_section = "";
    const char* dissertation_section = "";
};

struct RuleSpec {
    Rule rule{};
    const char* id = "";  // In assets/data/bugs.json: "consistency-check".
    const char* step_number =
        "";  // Its step number in the source, such as "2a"; empty if it has none.
    MsgId text{};
    RuleSource citation{};
    bool is_extension = false;  // It replaces a rule of Figure 2.
};

// A group of rules, such as one box of Figure 2.
struct RuleHandler {
    const char* id = "";  // Such as "append-entries".
    MsgId name{};
    Rule first_rule{};
    Rule last_rule{};
    RuleSource citation{};
    bool is_extension = false;
};

// A variable, or an argument or result of an RPC.
struct RuleField {
    const char* name = "";
    MsgId text{};
};

// One box of the page of rules. Unlike a handler, a box of Figure 2 contains only the rules that
// are in the paper's figure.
struct RuleBox {
    const char* id = "";
    MsgId name{};
    RuleSource citation{};  // Empty if its rules have different sources.
    std::span<const RuleField> fields{};
    std::vector<RuleSpec> rules{};
};

// How an injected bug alters a rule. A bug may alter several.
struct RuleEdit {
    Bug bug{};
    Rule rule{};
    LocalizedText replacement_text{};  // Empty if the bug removes the rule.
};

[[nodiscard]] std::span<const RuleHandler> RuleHandlers();
// Returns null if there is no handler with this id.
[[nodiscard]] const RuleHandler* FindRuleHandler(std::string_view id);
[[nodiscard]] const RuleHandler& HandlerOf(Rule rule);
// With `pipelining`, its rules for nextIndex take the place of those in Figure 2.
[[nodiscard]] std::vector<RuleSpec> RulesOf(const RuleHandler& handler, bool pipelining);
// Returns the boxes of Figure 2, then one with the further rules that an implementation needs, and
// then those of the other sections. Each rule is in one of them.
[[nodiscard]] std::vector<RuleBox> RuleBoxes();
[[nodiscard]] std::span<const RuleEdit> RuleEdits();
// Formats `source`: "Figure 2, §5.3" or "Dissertation §9.6". Empty if it has no parts.
[[nodiscard]] std::string Cite(const RuleSource& source, Language language);

// ---- Tracing an event ----

// A rule that a server reached.
struct RuleStep {
    Rule rule{};
    RuleOutcome outcome = RuleOutcome::kPassed;
    std::string values_text{};  // Such as "term = 3, currentTerm = 4"; may be empty.
};

// What to show for one event. If no rule ran, `steps` is empty, `note` says why, and `handler` is a
// related one.
struct RuleTrace {
    const RuleHandler* handler = nullptr;  // Never null in a result of `TraceRules`.
    std::string title{};                   // "S3 handles AppendEntries from S1"
    std::optional<NodeId> server{};        // The server that applied the rules.
    std::vector<RuleStep> steps{};         // Rules of `handler`; the others were not reached.
    std::optional<Rule> deciding_rule{};   // The step that explains the event.
    std::string note{};
    BugSet bugs{};                 // The bugs to display.
    bool uses_pipelining = false;  // The argument for `RulesOf`.

    // Returns null if `rule` was not reached.
    [[nodiscard]] const RuleStep* Find(Rule rule) const;
};

// Returns the rules of `handler` as `cluster` now follows them, with no step highlighted.
[[nodiscard]] RuleTrace RulesInEffect(const RuleHandler& handler, const Cluster& cluster,
                                      Language language);

// Returns the event with this id, or null. The pointer need only be valid until the next call.
using EventLookup = std::function<const Event*(EventId)>;

// A trace depends on no event that follows the traced one by more than this many ids.
constexpr EventId kRuleTraceLookaheadEvents = 128;

// Returns the rules behind `event`, which may be null and may lie in the past of `cluster`.
// `find_event` supplies the other events of the same input.
[[nodiscard]] RuleTrace TraceRules(const Event* event, const EventLookup& find_event,
                                   const Cluster& cluster, Language language);

}  // namespace raft::explain
