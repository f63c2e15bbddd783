// Turns each `ask` of a script, with the state of the cluster at that line, into an exam question.

#include "app/export/own_questions.h"

#include <algorithm>
#include <span>
#include <string>
#include <utility>

#include "raft/base/text.h"
#include "raft/course/exam.h"
#include "raft/course/practice/question_writer.h"
#include "raft/sim/cluster/given_state.h"
#include "raft/sim/events/translator.h"
#include "raft/sim/history/script_runner.h"
#include "raft/sim/script/lesson_commands.h"
#include "render/picture/annotations.h"

namespace app::exports {

namespace own_questions {
namespace {

using raft::LocalizedText;
using raft::course::Question;
using raft::course::ServerTable;
using raft::course::practice::Column;
using raft::sim::Script;
using raft::sim::Translator;

// A question is never split, so it must fit on a page.
constexpr std::size_t kCharactersMax = 1000;
constexpr raft::Index kLogLengthMax = 20;
// Moodle accepts a share of 1/n of the points only for n up to 10.
constexpr std::size_t kChoicesMax = 10;

LocalizedText OnOneLine(const LocalizedText& text, const Translator& translator) {
    const std::string original = translator.Say(text);
    std::string line;
    for (const std::string_view word : raft::SplitWords(original))
        line.append(line.empty() ? "" : " ").append(word);
    return LocalizedText(line);
}

// `lines` starts with the `ask`.
Result<Question> ReadTexts(std::span<const Script::Line> lines, const Translator& translator) {
    using raft::sim::Choice;
    const raft::sim::Question& ask = *lines.front().command.As<raft::sim::Question>();
    Question question{.topic = "own",
                      .title = _("Own question"),
                      .text = OnOneLine(ask.text, translator),
                      .allows_multiple_selection = ask.is_multi_select};
    std::string all_text = question.text.english();
    std::string explanation;
    for (const Script::Line& line : lines.subspan(1)) {
        const auto* const choice = line.command.As<Choice>();
        if (choice == nullptr) break;
        const LocalizedText text = OnOneLine(choice->text, translator);
        if (text.english().empty() || choice->verdict == Choice::Verdict::kHalf ||
            choice->injected_bug) {
            return Error{
                _("in an exam, each choice must be a text in double quotes that is right "
                  "or wrong, as in: choice \"S1\" right")};
        }
        if (question.choices.size() < kChoicesMax && !choice->feedback.empty()) {
            explanation += raft::course::LetterAt(question.choices.size()) + ") " +
                           choice->feedback.In(translator.language()) + " ";
        }
        all_text += text.english();
        question.choices.push_back(
            {.text = text, .is_correct = choice->verdict == Choice::Verdict::kRight});
    }
    question.explanation = OnOneLine(LocalizedText(explanation), translator);
    if (question.choices.size() < 2 || question.choices.size() > kChoicesMax) {
        return Error{raft::FormatText(_("an exam question needs 2 to {most} choice lines"),
                                      {{"most", kChoicesMax}})};
    }
    if (std::max(raft::Utf8Chars(all_text).size(), raft::Utf8Chars(explanation).size()) >
        kCharactersMax) {
        return Error{raft::FormatText(_("shorten this question: its text and choices may have "
                                        "{most} characters together, and so may its says texts"),
                                      {{"most", kCharactersMax}})};
    }
    return question;
}

// Leaves out what says nothing: votedFor if nobody has voted, and commitIndex if it is 0
// everywhere.
std::vector<Column> ColumnsFor(const raft::sim::Cluster& cluster) {
    bool has_vote = false;
    bool has_commit = false;
    for (const raft::sim::Server& server : cluster.servers()) {
        has_vote = has_vote || server.node().voted_for().has_value();
        has_commit = has_commit || server.node().commit_index() > cluster.omitted_entry_count();
    }
    std::vector<Column> columns = {Column::kRole, Column::kCurrentTerm};
    if (has_vote) columns.push_back(Column::kVotedFor);
    if (has_commit) columns.push_back(Column::kCommitIndex);
    return columns;
}

// Returns "" for an entry that was given as a bare term.
std::string CommandOf(const raft::Entry& entry) {
    if (raft::sim::IsHole(entry)) return "";
    if (const raft::EntryLabel* const label = entry.label()) return label->text;
    const std::string content = raft::sim::PrintEntryContent(entry);
    return content == "noop" ? "" : content;
}

Result<ServerTable> TableOf(const raft::sim::Cluster& cluster,
                            const render::views::FigureSettings& settings,
                            const Translator& translator) {
    const std::vector<Column> columns = ColumnsFor(cluster);
    ServerTable table{.starts_with_role = columns.front() == Column::kRole,
                      .first_index = cluster.omitted_entry_count() + 1};
    for (const Column column : columns) table.columns.push_back(HeadingOf(column));
    bool has_state = false;
    for (const raft::sim::Server& server : cluster.servers()) {
        if (std::ranges::binary_search(settings.hidden_servers, server.id())) continue;
        const raft::Node& node = server.node();
        const raft::Log& log = node.log();
        if (log.first_index() > table.first_index ||
            log.last_index() >= table.first_index + kLogLengthMax) {
            return Error{raft::FormatText(
                _("an exam's figure cannot show the log of {server}: it must have at most {most} "
                  "entries, no snapshot, and the same first index as the others"),
                {{"server", translator.Server(server.id())}, {"most", kLogLengthMax}})};
        }
        has_state = has_state || node.current_term() > 0 || log.last_index() > 0;
        ServerTable::Row& row = table.rows.emplace_back();
        row.server = translator.Server(server.id());
        for (const Column column : columns) {
            row.values.push_back(column == Column::kVotedFor && node.voted_for()
                                     ? LocalizedText(translator.Server(*node.voted_for()))
                                     : CellOf(server, column));
        }
        for (raft::Index index = table.first_index; index <= log.last_index(); ++index) {
            const raft::Entry& entry = log.At(index);
            row.log.push_back({raft::sim::IsHole(entry) ? 0 : entry.term,
                               settings.hides_commands ? "" : CommandOf(entry)});
        }
    }
    if (!has_state) return ServerTable();
    table.description = raft::course::practice::DescribeTable(table);
    return table;
}

}  // namespace
}  // namespace own_questions

Result<std::vector<raft::course::Question>> ReadOwnQuestions(const raft::sim::Script& script,
                                                             raft::Language language) {
    using Stop = raft::sim::ScriptRunner::Stop;
    std::vector<raft::course::Question> questions;
    raft::sim::History history;
    raft::sim::ScriptRunner runner(script);
    for (Stop stop = Stop::kReachedLimit; stop != Stop::kFinished; history.ClearEvents()) {
        stop = runner.RunSlice(history, /*stop_at_narration=*/true);
        if (stop == Stop::kProblem) return Error{runner.problem()->message};
        if (stop != Stop::kNarrated) continue;
        const std::size_t line_index = runner.next_line_index(history) - 1;
        const auto lines = std::span(script.lines).subspan(line_index);
        if (!lines.front().command.Is<raft::sim::Question>()) continue;
        const auto settings = render::views::FigureSettingsOf(script, language, line_index);
        const raft::sim::Translator translator(language, false, &settings.server_names);
        const auto texts = own_questions::ReadTexts(lines, translator);
        const auto table = own_questions::TableOf(history.cluster(), settings, translator);
        if (!texts.ok() || !table.ok()) {
            return Error{
                raft::FormatText(_("line {line}: {sentence}"),
                                 {{"line", lines.front().line_number},
                                  {"sentence", texts.ok() ? table.error() : texts.error()}})};
        }
        questions.push_back(texts.value());
        questions.back().figure = table.value();
    }
    if (questions.empty()) return Error{_("it has no question; add an ask line and its choices")};
    return questions;
}

}  // namespace app::exports
