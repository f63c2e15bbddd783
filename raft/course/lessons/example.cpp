// Compares consecutive pictures of a script, and labels the change.

#include "raft/course/lessons/example.h"

#include <algorithm>
#include <span>

#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/script/command_table.h"

namespace raft::course {

Example Example::Next(std::uint64_t next_cluster_id, const sim::History& history,
                      const sim::HistoryCursor& next_cursor) const {
    Example next{number, is_numbered, Change::kNone, next_cluster_id, next_cursor};
    if (number == 0 || next_cluster_id != cluster_id) {
        next.number += 1;
        if (number > 0) next.change = Change::kNewCluster;
    } else if (!GoesThrough(history, next_cursor, cursor)) {
        next.change = Change::kBackInTime;
    }
    return next;
}

LocalizedText Example::Label() const {
    LocalizedText change_text = change == Change::kNewCluster
                                    ? _("New cluster", "replaces the one shown before")
                                : change == Change::kBackInTime ? _("Same cluster, rewound")
                                                                : MsgId();
    if (!is_numbered || number == 0) return change_text;
    return FormatText(change_text.empty() ? _("Example {n}") : _("{change} · Example {n}"),
                      {{"change", change_text}, {"n", number}});
}

Example Example::ForTitledSlide() const {
    Example example = *this;
    example.is_numbered = false;
    return example;
}

std::size_t ClusterCountAt(const sim::Script& script, std::size_t end) {
    return static_cast<std::size_t>(std::ranges::count_if(
        std::span(script.lines).first(end),
        [](const sim::Script::Line& line) { return line.command.Is<sim::MakeCluster>(); }));
}

bool HasSeveralExamples(const sim::Script& script) {
    return ClusterCountAt(script, script.lines.size()) > 1 ||
           std::ranges::any_of(script.lines, [](const sim::Script::Line& line) {
               return KindOf(line.command) == sim::CommandKind::kHistory &&
                      EffectOf(line.command) == sim::CommandEffect::kJump;
           });
}

bool GoesThrough(const sim::History& history, const sim::HistoryCursor& to,
                 const sim::HistoryCursor& cursor) {
    if (cursor.branch >= history.branches().size()) return false;
    const auto path = history.PathTo(to.branch);
    const auto owner = history.OwnerOf(cursor);
    return std::find(path.begin(), path.end(), owner) != path.end() &&
           cursor.position <= std::min(history.EndPositionOn(owner, to.branch), to.position);
}

}  // namespace raft::course
