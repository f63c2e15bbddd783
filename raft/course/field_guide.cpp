// Parses the guide to real systems and generates the scripts that simulate its rows.

#include "raft/course/field_guide.h"

#include <algorithm>

#include "raft/course/scenario.h"
#include "raft/sim/language/profiles.h"
#include "raft/sim/language/teaching_commands.h"

namespace raft::sim {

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

void ReadFieldSection(std::string_view text, Language language, FieldSection& section) {
    section.title.Write(language, CutOffUpTo(text, "\n"));
    std::size_t rows = 0;
    std::size_t paragraphs = 0;
    bool below_head = false;
    while (!text.empty()) {
        const std::string line = CutOffUpTo(text, "\n");
        if (line.starts_with('`')) {
            section.acts = line.substr(1, line.size() - 2);
        } else if (line.starts_with("|-")) {
            below_head = true;
        } else if (line.starts_with("| ") && below_head) {
            std::string_view cells = std::string_view(line).substr(2);
            FieldRow& row = NextOfGuide(section.rows, rows);
            row.system = CutOffUpTo(cells, " | ");
            row.seen.Write(language, CutOffUpTo(cells, " |"));
            CutOffUpTo(cells, "#");
            row.plays = CutOffUpTo(cells, ")");
        } else if (!line.empty() && !line.starts_with('|')) {
            NextOfGuide(section.paragraphs, paragraphs).Write(language, line);
        }
    }
}

std::string SayLineOfField(const Phrase& text) {
    Phrase written;
    for (const std::string_view code : Languages()) {
        written.Write(*LanguageOf(code), text.In(*LanguageOf(code)));
    }
    return Print(Say{written}) + "\n";
}

}  // namespace

void ReadFieldGuide(std::string_view text, Language language, std::vector<FieldSection>& guide) {
    constexpr std::string_view kHeading = "\n## ";
    CutOffUpTo(text, kHeading);
    for (std::size_t read = 0; !text.empty();) {
        ReadFieldSection(CutOffUpTo(text, kHeading), language, NextOfGuide(guide, read));
    }
}

std::optional<std::string> FieldScript(std::span<const FieldSection> guide, std::string_view id) {
    std::string_view rest = id.substr(kLikeId.size());
    const auto place = FindProfile(CutOffUpTo(rest, ":"));
    if (!place.has_value()) return std::nullopt;
    const Profile& profile = Profiles()[*place];
    const Gap system{"system", profile.title};
    const std::string head = HeadLines("title", Fill(_("Like {system}"), {system}));
    const std::string like = std::string("\nlike ") + profile.name + "\n";
    if (rest.empty()) return head + "cluster 3" + like;
    for (const FieldSection& section : guide) {
        const auto row = std::ranges::find(section.rows, id, &FieldRow::plays);
        if (row == section.rows.end()) continue;
        std::string_view acts = section.acts;
        std::string script =
            head + (acts.starts_with("cluster") ? CutOffUpTo(acts, "; ") : "cluster 3");
        script += like + "timeout S1\nrun 10s\n" + SayLineOfField(section.title);
        while (!acts.empty()) script += CutOffUpTo(acts, "; ") + "\n";
        const Words whose =
            *place == 0 ? _("In the paper: {seen}") : _("The real {system}: {seen}");
        return script + SayLineOfField(Fill(whose, {system, {"seen", row->seen}}));
    }
    return std::nullopt;
}

}  // namespace raft::sim
