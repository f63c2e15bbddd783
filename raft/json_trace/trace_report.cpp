// Words the violations, test failures and conclusions of a JSON trace.
#include "raft/json_trace/trace_report.h"

#include <algorithm>
#include <map>
#include <string_view>

#include "raft/base/text.h"
#include "raft/explain/events/translator.h"
#include "raft/json_trace/trace_rules.h"
#include "raft/sim/types/print.h"

namespace raft::json_trace {

namespace {

// The keys without which each of the five properties is not checked, indexed by `Property`.
constexpr std::array<std::string_view, 5> kPropertyKeys{"role", "role log", "log",
                                                        "role log commit", "log commit"};

// Returns those of the space-separated `keys` that no line has, in quotes; empty if there are none.
LocalizedText MissingKeys(const TraceRun& run, std::string_view keys) {
    std::vector<LocalizedText> missing;
    for (const std::string_view key : SplitWords(keys)) {
        if (!run.keys.contains(key)) missing.emplace_back('"' + std::string(key) + '"');
    }
    return explain::JoinWithAnd(missing);
}

LocalizedText MissingKeys(const TraceRun& run, Property property) {
    if (property == Property::kStateMachineSafety && run.keys.contains("command")) return {};
    std::string_view keys = kPropertyKeys.at(static_cast<std::size_t>(property));
    // The applied index stands in for commitIndex.
    if (run.keys.contains("apply")) keys = keys.substr(0, keys.find(" commit"));
    return MissingKeys(run, keys);
}

// Returns one sentence for each set of missing keys, with the properties and rules that need it.
std::vector<LocalizedText> NotChecked(const TraceRun& run) {
    std::map<std::string, std::pair<LocalizedText, std::vector<LocalizedText>>> checks_by_keys;
    const auto add = [&](const LocalizedText& keys, const MsgId& check) {
        if (keys.empty()) return;
        checks_by_keys[keys.english()].first = keys;
        checks_by_keys[keys.english()].second.emplace_back(check);
    };
    for (std::size_t i = 0; i < kPropertyKeys.size(); ++i)
        add(MissingKeys(run, static_cast<Property>(i)), NamesOf(static_cast<Property>(i)));
    for (const TraceRuleRow& rule : kTraceRules) add(MissingKeys(run, rule.keys), rule.name);
    std::vector<LocalizedText> sentences;
    for (const auto& [unused, group] : checks_by_keys) {
        sentences.push_back(
            FormatText(_("Not checked without {keys}: {checks}."),
                       {{"keys", group.first}, {"checks", explain::JoinWithAnd(group.second)}}));
    }
    if (run.keys.contains("members") && run.members.empty()) {
        sentences.push_back(FormatText(
            _("Not checked, because the members or the indexes are not certain: {checks}."),
            {{"checks", kTraceRules.back().name}}));
    }
    return sentences;
}

// Returns a sentence for each rule that may be broken.
LocalizedText Doubts(const TraceRun& run) {
    LocalizedText text;
    for (const LocalizedText& rule : run.doubted_rules) {
        text = sim::JoinSentences(
            text,
            FormatText(_("The rule {rule} may be broken; see the warning."), {{"rule", rule}}));
    }
    return text;
}

bool IsFault(const TraceFailure& failure) {
    return failure.violated_property || failure.source == TraceFailure::Source::kRule;
}

}  // namespace

LocalizedText Headline(const TraceFailure& failure) {
    if (!failure.violated_property) return _("A rule of Raft is broken.");
    return FormatText(_("{property} is violated."),
                      {{"property", NamesOf(*failure.violated_property)}});
}

LocalizedText DescribeFault(const TraceRun& run, const TraceFailure& failure) {
    const LocalizedText detail = failure.source < TraceFailure::Source::kVerdict
                                     ? run.WithNames(failure.text)
                                     : failure.text;
    if (!failure.violated_property) {
        return sim::JoinSentences(run.Cite(detail, failure.trace_event),
                                  FormatText(_("To see why it matters, run: raftarium {lesson}"),
                                             {{"lesson", failure.lesson}}));
    }
    return run.Cite(
        FormatText(_("{property} is violated: {detail}"),
                   {{"property", NamesOf(*failure.violated_property)}, {"detail", detail}}),
        failure.trace_event);
}

static LocalizedText ConclusionWithoutDoubts(const TraceRun& run) {
    if (!run.failures.empty()) {
        if (IsFault(run.failures[0])) return Headline(run.failures[0]);
        if (run.has_verdict) return _("The test failed.");
        return _("The test failed, although no safety violation was found in its trace.");
    }
    if (run.has_verdict && (!run.is_complete || run.ignored_line_count > 0))
        return _("The trace's own verdict is a pass, but a part of the trace was ignored.");
    if (run.has_verdict) return _("The test passed, according to the trace's own verdict.");
    if (run.ignored_line_count > 0)
        return _("No violation was found, but some lines of the trace were ignored.");
    if (!run.is_complete)
        return _("No violation was found, but a part of the trace could not be checked.");
    if (run.test_unfinished)
        return _("No violation was found, but the output ends before the result of the test.");
    if (!run.doubted_rules.empty()) return _("No violation was proven.");
    std::vector<LocalizedText> held;
    for (std::size_t i = 0; i < kPropertyKeys.size(); ++i) {
        if (MissingKeys(run, static_cast<Property>(i)).empty())
            held.emplace_back(NamesOf(static_cast<Property>(i)));
    }
    return FormatText(held.size() == kPropertyKeys.size()
                          ? _("All five properties hold in this run.")
                      : held.size() > 1  ? _("{properties} hold in this run.")
                      : held.size() == 1 ? _("{properties} holds in this run.")
                                         : _("No property was checked."),
                      {{"properties", explain::JoinWithAnd(held)}});
}

LocalizedText Conclusion(const TraceRun& run) {
    return sim::JoinSentences(ConclusionWithoutDoubts(run), Doubts(run));
}

LocalizedText DescribeTestFailure(const TraceFailure& failure, const std::string& file) {
    const std::string text = ReplaceAll("\n" + failure.text.english(), "\n", "\n  ");
    return FormatText(
        _("A failure is reported at {file}:{line}:{text}"),
        {{"file", file}, {"line", failure.trace_event.line_number}, {"text", LocalizedText(text)}});
}

std::string RunReport(const TraceRun& run, Language language) {
    std::string text;
    const auto add = [&](const LocalizedText& line) { text += line.In(language) + "\n"; };
    for (const TraceFailure& failure : run.failures) {
        if (IsFault(failure)) add(DescribeFault(run, failure));
    }
    const bool has_violation = !text.empty();
    if (has_violation && !run.has_verdict && (run.first_term_decrease || !run.is_complete))
        add(_("The trace itself may be at fault; see the warnings at the top."));
    for (const TraceFailure& failure : run.failures) {
        if (!IsFault(failure))
            add(DescribeTestFailure(failure, run.file_names[failure.trace_event.file_index]));
    }
    if (!has_violation) add(Conclusion(run));
    if (has_violation && !run.doubted_rules.empty()) add(Doubts(run));
    if (!run.failures.empty() || run.has_verdict) return text;
    std::ranges::for_each(NotChecked(run), add);
    add(_(
        "This only replays what your test did. A bug that the test did not provoke is not found."));
    return text;
}

std::string TraceReport(const Trace& trace, const TraceRun& run, Language language) {
    std::string rest;
    const auto add = [&](const LocalizedText& line) { rest += line.In(language) + "\n"; };
    for (const TraceRun& other : trace.runs) {
        for (const TraceFailure& failure : other.failures) {
            if (&other != &run && failure.source >= TraceFailure::Source::kVerdict)
                add(DescribeTestFailure(failure, other.file_names[failure.trace_event.file_index]));
        }
    }
    for (const LocalizedText& failure : trace.test_failures) add(failure);
    if (trace.runs.size() > 1) {
        add(FormatText(_("This input holds {n} runs. To see another, use --test NAME."),
                       {{"n", trace.runs.size()}}));
        // The failed runs are listed last, so that they stay on the screen.
        for (const bool failed : {false, true}) {
            for (const TraceRun& listed : trace.runs) {
                if (listed.failures.empty() != failed)
                    rest += "  " + listed.name + ": " + Conclusion(listed).In(language) + "\n";
            }
        }
    }
    const std::string heading = trace.runs.size() > 1 ? run.name + ":\n" : "";
    return heading + RunReport(run, language) + (rest.empty() ? "" : "\n" + rest);
}

}  // namespace raft::json_trace
