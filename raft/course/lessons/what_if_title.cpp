// One clause for each action that the menus of a server, a link and a message commonly give.

#include "raft/course/lessons/what_if_title.h"

#include <algorithm>
#include <vector>

#include "raft/sim/commands/client_commands.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/message_commands.h"
#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/types/print.h"

namespace raft::course {

// Returns an empty text if `action` has no wording.
static LocalizedText WhatIfClause(const sim::Command& action) {
    const auto about = [](const MsgId& text, NodeId server) {
        return FormatText(text, {{"server", PrintServer(server)}});
    };
    if (const auto* crash = action.As<sim::Crash>())
        return about(_("{server} crashes", "what if"), crash->server);
    if (const auto* restart = action.As<sim::Restart>())
        return about(_("{server} restarts", "what if"), restart->server);
    if (const auto* pause = action.As<sim::Pause>())
        return about(_("{server} pauses", "what if"), pause->server);
    if (const auto* timeout = action.As<sim::FireTimeout>())
        return about(_("{server} times out", "what if"), timeout->server);
    if (const auto* isolate = action.As<sim::Isolate>())
        return about(_("{server} is cut off", "what if"), isolate->server);
    if (const auto* write = action.As<sim::ClientCommand>()) {
        return FormatText(write->to ? _("a client sends {entry} to {server}", "what if")
                                    : _("a client sends {entry}", "what if"),
                          {{"entry", sim::PrintEntryContent(write->operation)},
                           {"server", PrintServer(write->to.value_or(NodeId{}))}});
    }
    if (const auto* read = action.As<sim::GetValue>()) {
        return FormatText(
            read->from ? _("a client reads {key} from {server}", "what if")
                       : _("a client reads {key}", "what if"),
            {{"key", read->key}, {"server", PrintServer(read->from.value_or(NodeId{}))}});
    }
    if (const auto* heal = action.As<sim::Heal>()) {
        return heal->link ? _("a link is restored", "what if") : _("the network heals", "what if");
    }
    if (action.Is<sim::Cut>()) return _("a link is cut", "what if");
    if (action.Is<sim::Partition>()) return _("the network is partitioned", "what if");
    const auto* const drop = action.As<sim::Drop>();
    if (drop == nullptr) return {};
    return drop->selector.match_choice == sim::MessageSelector::Which::kAll
               ? _("messages are lost", "what if")
               : _("a message is lost", "what if");
}

LocalizedText WhatIfTitle(std::span<const sim::Command> actions) {
    constexpr std::size_t kNamedMax = 2;
    const bool has_more = actions.size() > kNamedMax;
    std::vector<LocalizedText> clauses;
    for (const sim::Command& action : actions.first(std::min(actions.size(), kNamedMax)))
        clauses.push_back(WhatIfClause(action));
    if (clauses.empty() || std::ranges::any_of(clauses, &LocalizedText::empty))
        return _("What if…?");
    return FormatText(has_more             ? _("What if {first}, {second}, …?")
                      : clauses.size() > 1 ? _("What if {first} and {second}?")
                                           : _("What if {first}?"),
                      {{"first", clauses.front()}, {"second", clauses.back()}});
}

}  // namespace raft::course
