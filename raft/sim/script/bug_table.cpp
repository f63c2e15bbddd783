// Reads assets/data/bugs.json, and formats the names and descriptions of bugs.
#include "raft/sim/script/bug_table.h"

#include <algorithm>

#include "raft/base/check.h"
#include "raft/base/text.h"
#include "raft/protocol/configuration.h"
#include "raft/sim/types/print.h"

namespace raft::sim {

namespace {

BugViolations ReadBugViolations(const DataValue& names) {
    BugViolations violations;
    bool* const flags[] = {&violations.election_safety, &violations.log_properties,
                           &violations.linearizability};
    for (const DataValue& name : names.Items())
        *flags[name.OneOf({"election-safety", "logs", "linearizability"})] = true;
    return violations;
}

// `text` is null if the key is absent.
LocalizedText ReadBugText(const DataValue* text) {
    return text == nullptr ? LocalizedText() : text->Text();
}

BugSpec ReadBugSpec(Bug bug, const DataValue& data) {
    data.CheckKeys({"description", "rule", "liveness", "harmless", "violates", "edits", "acts_in",
                    "caption", "needs", "search", "measured_in", "read_in_source"});
    BugSpec spec{
        .bug = bug,
        .name = data.key(),
        .description = data.At("description").Text(),
        .correct_rule_text = data.At("rule").Text(),
        .violates_liveness = data.Find("liveness") != nullptr && data.At("liveness").Bool(),
        .is_harmless = data.Find("harmless") != nullptr && data.At("harmless").Bool(),
        .affected_event_kinds = data.StringsAt("acts_in"),
        .caption = ReadBugText(data.Find("caption")),
        .needed_settings = data.StringsAt("needs"),
        .measured_releases = data.StringsAt("measured_in"),
        .source_inspected_releases = data.StringsAt("read_in_source")};
    if (const DataValue* const model = data.Find("search")) spec.model_check_case = *model;
    if (data.Find("violates") != nullptr || (!spec.violates_liveness && !spec.is_harmless))
        spec.violated_properties = ReadBugViolations(data.At("violates"));
    for (const DataValue& edit : data.At("edits").Items()) {
        edit.CheckKeys({"rule", "replacement"});
        spec.rule_edits.push_back(
            {edit.At("rule").String(), ReadBugText(edit.Find("replacement"))});
    }
    if (spec.rule_edits.empty()) data.At("edits").Fail("expected at least one rule");
    return spec;
}

// Returns `sentence` with `releases` filled in, or an empty text if there are none.
LocalizedText SightingsSentence(const MsgId& sentence, const std::vector<std::string>& releases) {
    if (releases.empty()) return {};
    return FormatText(sentence, {{"releases", LocalizedText(Join(releases, ", "))}});
}

bool AreAlternatives(Bug one, Bug other) {
    const std::vector<BugEdit>& edits = SpecOf(one).rule_edits;
    return one != other &&
           std::ranges::find_first_of(edits, SpecOf(other).rule_edits, {}, &BugEdit::rule_id,
                                      &BugEdit::rule_id) != edits.end();
}

}  // namespace

std::span<const BugSpec> BugSpecs() {
    static const std::vector<BugSpec> kSpecs = [] {
        const DataValue file = ReadDataFile("bugs.json");
        if (file.Items().size() != kBugCount) file.Fail("expected one member per Bug enumerator");
        std::vector<BugSpec> specs;
        for (const DataValue& data : file.Items())
            specs.push_back(ReadBugSpec(static_cast<Bug>(specs.size()), data));
        return specs;
    }();
    return kSpecs;
}

const BugSpec& SpecOf(Bug bug) {
    RAFT_CHECK(static_cast<std::size_t>(bug) < kBugCount);
    return BugSpecs()[static_cast<std::size_t>(bug)];
}

BugNotes NotesOf(Bug bug) {
    static const DataValue kFile = ReadDataFile("rule_changes.json");
    const DataValue& data = kFile.At(BugName(bug));
    data.CheckKeys({"lesson", "reason", "known_runs"});
    const DataValue* const runs = data.Find("known_runs");
    return {data.At("reason").Text(), data.At("lesson").String(),
            runs != nullptr ? runs->Items() : std::span<const DataValue>()};
}

std::vector<const char*> AllBugNames() {
    std::vector<const char*> names;
    for (const BugSpec& spec : BugSpecs()) names.push_back(spec.name.c_str());
    return names;
}

std::string BugNames(std::span<const Bug> bugs, std::string_view separator) {
    return Join(bugs, separator, BugName);
}

std::string BugNames(const ClusterOptions& options, std::string_view separator,
                     std::size_t max_count) {
    std::vector<Bug> bugs = options.node.bugs.List();
    bugs.resize(std::min(bugs.size(), max_count));
    std::string names;
    for (const Bug bug : bugs) {
        names.append(names.empty() ? "" : separator).append(BugName(bug));
        if (const auto server = options.OnlyServerWith(bug))
            names += " (" + PrintServer(*server) + ")";
    }
    return names;
}

LocalizedText DescribeSightings(Bug bug) {
    const BugSpec& spec = SpecOf(bug);
    return JoinSentences(
        SightingsSentence(_("This bug was observed in {releases}."), spec.measured_releases),
        SightingsSentence(_("This bug was found in the source code of {releases}."),
                          spec.source_inspected_releases));
}

LocalizedText DescribeBug(Bug bug) {
    return JoinSentences(SpecOf(bug).description, DescribeSightings(bug));
}

LocalizedText AddBug(BugSet& bugs, Bug bug) {
    for (const Bug other : bugs.List()) {
        if (!AreAlternatives(bug, other)) continue;
        return FormatText(_("{name} and {other} change the same rule, and cannot be combined"),
                          {{"name", BugName(bug)}, {"other", BugName(other)}});
    }
    bugs.Set(bug, true);
    return {};
}

void ChooseBug(BugSet& bugs, Bug bug) {
    for (const Bug other : bugs.List()) bugs.Set(other, !AreAlternatives(bug, other));
    bugs.Set(bug, true);
}

std::optional<Bug> BugNamed(std::string_view word) {
    for (const BugSpec& spec : BugSpecs()) {
        if (EqualsIgnoreCase(word, spec.name)) return spec.bug;
    }
    return std::nullopt;
}

}  // namespace raft::sim
