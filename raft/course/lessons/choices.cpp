// Finds the choices of a question in a script, and puts them into words.

#include "raft/course/lessons/choices.h"

#include <algorithm>

#include "raft/sim/types/print.h"

namespace raft::course {

std::vector<sim::Choice> ChoicesAfter(const sim::Script& script, std::size_t line) {
    std::vector<sim::Choice> choices;
    while (++line < script.lines.size() && script.lines[line].command.Is<sim::Choice>())
        choices.push_back(*script.lines[line].command.As<sim::Choice>());
    return choices;
}

LocalizedText DescribeChoice(const sim::Choice& choice) {
    if (choice.text.empty() && choice.targets.empty()) return _("something else");
    LocalizedText list = choice.text;
    const auto add = [&](const LocalizedText& part) {
        list =
            list.empty() ? part : FormatText(_("{list}, {more}"), {{"list", list}, {"more", part}});
    };
    for (const NodeId server : choice.targets.servers) add(LocalizedText(PrintServer(server)));
    for (const auto& entry : choice.targets.entries) {
        add(FormatText(_("entry {index} of {server}"),
                       {{"index", entry.index}, {"server", PrintServer(entry.server)}}));
    }
    return list.empty() ? LocalizedText(sim::PrintScreenTargets(choice.targets)) : list;
}

LocalizedText DescribeTargets(std::span<const Target> targets) {
    sim::Choice choice;
    for (const Target& target : targets) {
        const auto server = static_cast<NodeId>(target.id + 1);
        if (target.kind == TargetKind::kServer) choice.targets.servers.push_back(server);
        if (target.kind == TargetKind::kEntry)
            choice.targets.entries.push_back({server, target.secondary_id});
    }
    return choice.targets.empty() ? LocalizedText() : DescribeChoice(choice);
}

LocalizedText DescribeRightChoices(std::span<const sim::Choice> choices) {
    LocalizedText list;
    for (const sim::Choice& choice : choices) {
        if (choice.verdict != sim::Choice::Verdict::kRight) continue;
        list = list.empty() ? DescribeChoice(choice)
                            : FormatText(_("{list}; {more}"),
                                         {{"list", list}, {"more", DescribeChoice(choice)}});
    }
    return list;
}

LocalizedText DescribeMissedPart(std::span<const sim::Choice> choices,
                                 const std::vector<bool>& is_chosen,
                                 std::span<const Target> clicked_targets) {
    std::vector<sim::Choice> missed;
    bool has_right_part = false;
    for (std::size_t i = 0; i < choices.size(); ++i) {
        if (choices[i].verdict != sim::Choice::Verdict::kRight) continue;
        sim::Choice rest = choices[i];
        const auto was_clicked = [&](TargetKind kind, NodeId server, Index index) {
            return std::ranges::count(clicked_targets, Target{kind, Number(server) - 1, index}) > 0;
        };
        std::erase_if(rest.targets.servers,
                      [&](NodeId server) { return was_clicked(TargetKind::kServer, server, 0); });
        std::erase_if(rest.targets.entries, [&](const auto& entry) {
            return was_clicked(TargetKind::kEntry, entry.server, entry.index);
        });
        has_right_part = has_right_part || is_chosen[i] || rest != choices[i];
        if (!is_chosen[i] && !(rest.text.empty() && rest.targets.empty()))
            missed.push_back(std::move(rest));
    }
    return has_right_part ? DescribeRightChoices(missed) : LocalizedText();
}

}  // namespace raft::course
