// Finds the lines whose display settings apply at a point of a script.

#include "raft/sim/script/display_settings.h"

#include <algorithm>

#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/script/command_table.h"

namespace raft::sim {

std::span<const Script::Line> SharedSettings(std::span<const Script::Line> lines) {
    const auto end = std::ranges::find_if(lines, [](const Script::Line& line) {
        return EffectOf(line.command) < CommandEffect::kFigureStyle && !line.command.Is<SetSeed>();
    });
    if (end == lines.end() || !end->command.Is<MakeCluster>()) return {};
    return {lines.begin(), end};
}

std::vector<const Script::Line*> LinesInForce(const Script& script, std::size_t line_count) {
    const auto lines = std::span(script.lines).first(std::min(line_count, script.lines.size()));
    const std::size_t shared_count = SharedSettings(lines).size();
    std::vector<const Script::Line*> in_force;
    for (const Script::Line& line : lines) {
        if (line.command.Is<MakeCluster>()) in_force.resize(shared_count);
        in_force.push_back(&line);
    }
    return in_force;
}

}  // namespace raft::sim
