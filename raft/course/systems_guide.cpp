// Parses the guide to real systems and generates the scripts that simulate its rows.

#include "raft/course/systems_guide.h"

#include <algorithm>

#include "raft/base/text.h"
#include "raft/course/scenario.h"
#include "raft/sim/script/lesson_commands.h"
#include "raft/sim/script/profiles.h"

namespace raft::course {

namespace {

// Consumes `text` up to and including `mark` (or all of it) and returns the part before `mark`.
std::string CutOffUpTo(std::string_view& text, std::string_view mark) {
    const std::string_view head = text.substr(0, text.find(mark));
    text.remove_prefix(std::min(text.size(), head.size() + mark.size()));
    return std::string(head);
}

template <class Part>
Part& NextOfGuide(std::vector<Part>& parts, std::size_t& read) {
    if (read == parts.size()) parts.emplace_back();
    return parts[read++];
}

void ReadSystemsGuideSection(std::string_view text, Language language,
                             SystemsGuideSection& section) {
    section.title.Write(language, CutOffUpTo(text, "\n"));
    std::size_t rows = 0;
    std::size_t paragraphs = 0;
    bool below_head = false;
    while (!text.empty()) {
        const std::string line = CutOffUpTo(text, "\n");
        if (line.starts_with('`')) {
            section.actions = line.substr(1, line.size() - 2);
        } else if (line.starts_with("|-")) {
            below_head = true;
        } else if (line.starts_with("| ") && below_head) {
            std::string_view cells = std::string_view(line).substr(2);
            SystemsGuideRow& row = NextOfGuide(section.rows, rows);
            row.system = CutOffUpTo(cells, " | ");
            row.seen.Write(language, CutOffUpTo(cells, " |"));
            CutOffUpTo(cells, "#");
            row.plays = CutOffUpTo(cells, ")");
        } else if (!line.empty() && !line.starts_with('|')) {
            NextOfGuide(section.paragraphs, paragraphs).Write(language, line);
        }
    }
}

std::string SayLineInAllLanguages(const LocalizedText& text) {
    return sim::Print(sim::Say{InEveryLanguage(text)}) + "\n";
}

// `cluster` is the command that creates the cluster.
SystemsGuideScenario SetUpLike(const sim::Profile& profile, const std::string& cluster) {
    const LocalizedText title =
        FormatText(_("Simulating {system}"), {{"system", profile.Release()}});
    return {std::string(kProfileScenarioPrefix) + profile.name,
            HeaderComments("title", title) + cluster + "\nlike " + profile.name + "\n"};
}

SystemsGuideScenario ScenarioOfRow(const sim::Profile& profile, const SystemsGuideSection& section,
                                   const SystemsGuideRow& row) {
    std::string_view actions = section.actions;
    SystemsGuideScenario scenario = SetUpLike(
        profile, actions.starts_with("cluster") ? CutOffUpTo(actions, "; ") : "cluster 3");
    scenario.script += "timeout S1\nrun 10s\n" + SayLineInAllLanguages(section.title);
    while (!actions.empty()) scenario.script += CutOffUpTo(actions, "; ") + "\n";
    const MsgId whose =
        *profile.version == '\0' ? _("In the paper: {seen}") : _("The real {system}: {seen}");
    scenario.script +=
        SayLineInAllLanguages(FormatText(whose, {{"system", row.system}, {"seen", row.seen}}));
    return scenario;
}

}  // namespace

void ReadSystemsGuide(std::string_view text, Language language,
                      std::vector<SystemsGuideSection>& guide) {
    constexpr std::string_view kHeading = "\n## ";
    CutOffUpTo(text, kHeading);
    for (std::size_t read = 0; !text.empty();) {
        ReadSystemsGuideSection(CutOffUpTo(text, kHeading), language, NextOfGuide(guide, read));
    }
}

std::optional<SystemsGuideScenario> SystemsGuideScript(std::span<const SystemsGuideSection> guide,
                                                       std::string_view id) {
    std::string_view key = id.substr(kProfileScenarioPrefix.size());
    const std::string name = CutOffUpTo(key, ":");
    const auto position = sim::FindProfile(name);
    if (!position.has_value()) return std::nullopt;
    const sim::Profile& named = sim::Profiles()[*position];
    if (key.empty()) return SetUpLike(named, "cluster 3");
    const std::string ending = ":" + std::string(key);
    for (const sim::Profile& profile : sim::Profiles()) {
        if (&profile != &named && !EqualsIgnoreCase(profile.system(), name)) continue;
        for (const SystemsGuideSection& section : guide) {
            const auto row = std::ranges::find_if(section.rows, [&](const SystemsGuideRow& one) {
                return one.plays.ends_with(ending) && one.system == profile.Release();
            });
            if (row == section.rows.end()) continue;
            SystemsGuideScenario scenario = ScenarioOfRow(profile, section, *row);
            scenario.id += ending;
            return scenario;
        }
    }
    return std::nullopt;
}

}  // namespace raft::course
