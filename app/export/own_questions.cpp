// Turns each `ask` and `reconstruct` of a script, with the state of the cluster at that line, into
// exam questions.

#include "app/export/own_questions.h"

#include <algorithm>
#include <map>
#include <span>
#include <string>
#include <utility>

#include "raft/base/text.h"
#include "raft/course/exam.h"
#include "raft/course/practice/question_writer.h"
#include "raft/course/script_pages.h"
#include "raft/sim/cluster/given_state.h"
#include "raft/sim/cluster/print.h"
#include "raft/sim/events/translator.h"
#include "raft/sim/history/script_runner.h"
#include "raft/sim/script/lesson_commands.h"
#include "raft/sim/script/setup_commands.h"
#include "raft/sim/table/state_table.h"
#include "raft/verify/reconstruct/reconstruction.h"
#include "render/picture/annotations.h"

namespace app::exports {

namespace own_questions {
namespace {

using raft::LocalizedText;
using raft::course::Question;
using raft::course::ServerTable;
using raft::course::practice::Column;
using raft::sim::GivenServer;
using raft::sim::Script;
using raft::sim::Translator;

// A question is never split, so it must fit on a page.
constexpr std::size_t kCharactersMax = 1000;
constexpr raft::Index kLogLengthMax = 20;
// Moodle accepts a share of 1/n of the points only for n up to 10.
constexpr std::size_t kChoicesMax = 10;

LocalizedText OnOneLine(const LocalizedText& text, const Translator& translator) {
    return LocalizedText(raft::Join(raft::SplitWords(translator.Say(text)), " "));
}

// Returns the scene called `name` from its `cluster` line on. One without that line is left out,
// because it continues the question's run.
std::vector<raft::sim::Command> RunOfScene(const Script& script, const std::string& name) {
    std::vector<raft::sim::Command> run;
    const auto scene = std::ranges::find(script.scenes, name, &Script::NamedScene::name);
    if (scene == script.scenes.end()) return run;
    for (const Script::Line& line : scene->lines) {
        if (!run.empty() || line.command.Is<raft::sim::MakeCluster>()) run.push_back(line.command);
    }
    return run;
}

// `lines` belongs to `script`, and starts with the `ask`.
Result<Question> ReadTexts(const Script& script, std::span<const Script::Line> lines,
                           const Translator& translator) {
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
        if (choice->verdict == Choice::Verdict::kRight && question.key_run.empty())
            question.key_run = RunOfScene(script, choice->scene_name);
        all_text += text.english();
        question.choices.push_back(
            {.text = text, .is_correct = choice->verdict == Choice::Verdict::kRight});
    }
    question.explanation = OnOneLine(LocalizedText(explanation), translator);
    if (question.choices.size() < 2 || question.choices.size() > kChoicesMax) {
        return Error{raft::FormatText(_("an exam question needs 2 to {most} choice lines"),
                                      {{"most", kChoicesMax}})};
    }
    if (raft::Utf8Chars(all_text).size() > kCharactersMax ||
        raft::Utf8Chars(explanation).size() > 3 * kCharactersMax) {
        return Error{raft::FormatText(
            _("shorten this question: its text and choices may have "
              "{most} characters together, and its says texts three times as many"),
            {{"most", kCharactersMax}})};
    }
    return question;
}

// Returns whether commitIndex would give away the answer to the question at `line_index`. The rule
// is that of the question's page.
bool HidesCommit(const Script& script, std::size_t line_index) {
    constexpr auto kCommit = raft::sim::ScreenPart::kCommit;
    const auto* const ask = script.lines[line_index].command.As<raft::sim::Question>();
    if (ask == nullptr || std::ranges::count(ask->subjects, kCommit) == 0) return false;
    const auto parts = raft::course::PartsAt(script, line_index);
    return !parts || std::ranges::count(*parts, kCommit) == 0;
}

// Leaves out what says nothing: votedFor if nobody has voted, and commitIndex if it is 0
// everywhere.
std::vector<Column> ColumnsFor(const raft::sim::Cluster& cluster, bool hides_commit) {
    bool has_vote = false;
    bool has_commit = false;
    for (const raft::sim::Server& server : cluster.servers()) {
        has_vote = has_vote || server.node().voted_for().has_value();
        has_commit = has_commit || server.node().commit_index() > cluster.omitted_entry_count();
    }
    std::vector<Column> columns = {Column::kRole, Column::kCurrentTerm};
    if (has_vote) columns.push_back(Column::kVotedFor);
    if (has_commit && !hides_commit) columns.push_back(Column::kCommitIndex);
    return columns;
}

bool IsStated(const GivenServer& given, Column column) {
    if (column == Column::kRole) return given.has_role();
    if (column == Column::kCurrentTerm) return given.has_term();
    return column == Column::kVotedFor ? given.has_vote() : given.has_commit();
}

// Returns "" for an entry that was given as a bare term.
std::string CommandOf(const raft::Entry& entry) {
    if (raft::sim::IsHole(entry)) return "";
    if (const raft::EntryLabel* const label = entry.label()) return label->text;
    const std::string content = raft::sim::PrintEntryContent(entry);
    return content == "noop" ? "" : content;
}

// Adds a column for the snapshots, if there are any. `bases` has the last compacted entry of each
// row.
void AddSnapshotColumn(std::span<const raft::EntryId> bases, ServerTable& table) {
    const auto is_snapshot = [&](raft::EntryId base) { return base.index >= table.first_index; };
    if (std::ranges::none_of(bases, is_snapshot)) return;
    table.columns.emplace_back(_("snapshot"));
    for (std::size_t i = 0; i < bases.size(); ++i) {
        const LocalizedText extent =
            raft::FormatText(_("up to index {index} (term {term})"),
                             {{"index", bases[i].index}, {"term", bases[i].term}});
        table.rows[i].values.push_back(is_snapshot(bases[i]) ? extent : LocalizedText(_("none")));
    }
}

// Returns why a table cannot show the log of `server`, or nothing. {last} is the table's last
// index.
raft::MsgId WhyLogDoesNotFit(const raft::sim::Cluster& cluster, const raft::sim::Server& server,
                             bool is_for_key) {
    const raft::Index first_index = cluster.omitted_entry_count() + 1;
    // What `given ... first N` leaves out is stored as a snapshot, but its term is made up.
    for (const GivenServer& given : cluster.simulation().given_servers) {
        if (given.server == server.id() && given.first_index > first_index)
            return _("it must have the same first index as the others");
    }
    const raft::Log& log = server.node().log();
    if (is_for_key && log.first_index() > first_index)
        return _("for the questions of an answer key, it must have no snapshot");
    if (log.last_index() >= first_index + kLogLengthMax) return _("it must end by index {last}");
    return {};
}

// Unless `stated` is empty, the table has only the values that it states, and all servers.
Result<ServerTable> TableOf(const raft::sim::Cluster& cluster, std::span<const GivenServer> stated,
                            const render::views::FigureSettings& settings, bool hides_commit,
                            const Translator& translator) {
    std::vector<Column> columns = ColumnsFor(cluster, hides_commit);
    if (!stated.empty()) {
        columns = {Column::kRole, Column::kCurrentTerm, Column::kVotedFor, Column::kCommitIndex};
        std::erase_if(columns, [&](Column column) {
            return std::ranges::none_of(
                stated, [&](const GivenServer& given) { return IsStated(given, column); });
        });
    }
    ServerTable table{.starts_with_role = !columns.empty() && columns.front() == Column::kRole,
                      .first_index = cluster.omitted_entry_count() + 1};
    for (const Column column : columns) table.columns.push_back(HeadingOf(column));
    bool has_state = false;
    std::vector<raft::EntryId> bases;
    for (const raft::sim::Server& server : cluster.servers()) {
        if (stated.empty() && std::ranges::binary_search(settings.hidden_servers, server.id()))
            continue;
        const raft::Node& node = server.node();
        const raft::Log& log = node.log();
        if (const raft::MsgId reason = WhyLogDoesNotFit(cluster, server, !stated.empty());
            !reason.empty()) {
            return Error{raft::FormatText(
                _("an exam's figure cannot show the log of {server}: {reason}"),
                {{"server", translator.Server(server.id())},
                 {"reason",
                  raft::FormatText(reason, {{"last", table.first_index + kLogLengthMax - 1}})}})};
        }
        bases.push_back(log.base());
        has_state = has_state || node.current_term() > 0 || log.last_index() > 0;
        ServerTable::Row& row = table.rows.emplace_back();
        row.server = translator.Server(server.id());
        for (const Column column : columns) {
            const bool is_omitted =
                !stated.empty() && !IsStated(stated[raft::Number(server.id()) - 1], column);
            row.values.push_back(is_omitted ? LocalizedText(std::string("?"))
                                 : column == Column::kVotedFor && node.voted_for()
                                     ? LocalizedText(translator.Server(*node.voted_for()))
                                     : CellOf(server, column));
        }
        for (raft::Index index = table.first_index; index <= log.last_index(); ++index) {
            if (index < log.first_index()) {
                row.log.emplace_back();  // The snapshot has replaced it.
                continue;
            }
            const raft::Entry& entry = log.At(index);
            row.log.push_back({raft::sim::IsHole(entry) ? 0 : entry.term,
                               settings.hides_commands ? "" : CommandOf(entry)});
        }
    }
    if (!has_state) return ServerTable();
    AddSnapshotColumn(bases, table);
    table.description = raft::course::practice::DescribeTable(table);
    return table;
}

// ---- The questions of an answer key ----

// Returns a choice for each group of decided entries that have one term and the same holders. Such
// entries share their fate, and the groups reveal nothing that the figure does not.
std::vector<Question::Choice> EntryChoices(const raft::verify::EntryKey& key,
                                           std::span<const GivenServer> table,
                                           raft::verify::EntryFate right_fate) {
    std::map<std::pair<raft::Term, std::ptrdiff_t>, std::vector<raft::EntryId>> groups;
    for (const auto& [id, fate] : key.fates) {
        const auto lacks = [entry = id](const GivenServer& given) {
            return given.At(entry.index) == nullptr || given.At(entry.index)->term != entry.term;
        };
        if (fate != raft::verify::EntryFate::kUnknown)
            groups[{id.term, std::ranges::count_if(table, lacks)}].push_back(id);
    }
    std::vector<Question::Choice> choices;
    for (const auto& [group, entries] : groups)
        choices.push_back({.text = raft::verify::ListOfEntries(entries),
                           .is_correct = key.fates.at(entries.front()) == right_fate});
    return choices;
}

std::vector<Question> QuestionsOfKey(const raft::sim::Cluster& cluster,
                                     const Translator& translator) {
    using raft::sim::JoinSentences;
    using raft::verify::EntryFate;
    raft::verify::Reconstruction key(cluster);
    key.Finish();
    std::vector<Question> questions;
    const auto ask = [&](const LocalizedText& text, const std::vector<LocalizedText>& answer,
                         std::vector<Question::Choice> choices, bool is_multiple) {
        LocalizedText explanation;
        for (const LocalizedText& paragraph : answer)
            explanation = JoinSentences(explanation, paragraph);
        for (Question::Choice& choice : choices) choice.text = OnOneLine(choice.text, translator);
        questions.push_back({.topic = "own",
                             .title = _("Own question"),
                             .text = JoinSentences(kWholeClusterSentence, text),
                             .choices = std::move(choices),
                             .allows_multiple_selection = is_multiple,
                             .explanation = OnOneLine(explanation, translator)});
    };
    // Too many choices are spread evenly over several questions.
    const auto ask_which = [&](const LocalizedText& text, const std::vector<LocalizedText>& answer,
                               const std::vector<Question::Choice>& all) {
        const auto count =
            static_cast<std::ptrdiff_t>((all.size() + kChoicesMax - 2) / (kChoicesMax - 1));
        for (std::ptrdiff_t i = 0; i < count; ++i) {
            std::vector<Question::Choice> choices(all.begin() + std::ssize(all) * i / count,
                                                  all.begin() + std::ssize(all) * (i + 1) / count);
            choices.push_back(
                {.text = _("None of these"),
                 .is_correct = std::ranges::none_of(choices, &Question::Choice::is_correct)});
            ask(JoinSentences(text, _("Select all that apply.")), answer, std::move(choices), true);
        }
    };
    constexpr std::size_t kStepsMax = 12;  // A longer history would not fit on a page.
    const std::vector<raft::verify::KeySection> sections = key.Sections();
    std::vector<LocalizedText> answer;
    for (const auto& paragraph : sections.front().paragraphs) answer.push_back(paragraph.text);
    if (const auto& steps = key.history().steps; steps.size() <= kStepsMax)
        answer.insert(answer.begin() + 1, steps.begin(), steps.end());
    if (key.answer() != raft::verify::Reconstruction::Answer::kUnknown) {
        ask(raft::verify::kHistoryQuestion, answer,
            {{.text = _("Yes"), .is_correct = key.reasons().empty()},
             {.text = _("No"), .is_correct = !key.reasons().empty()}},
            false);
    }
    std::vector<Question::Choice> servers(key.elections().candidacies.size());
    for (const raft::verify::Candidacy& candidacy : key.elections().candidacies)
        servers[raft::Number(candidacy.candidate) - 1] = {
            .text = LocalizedText(raft::PrintServer(candidacy.candidate)),
            .is_correct = candidacy.wins()};
    ask_which(raft::verify::kElectionQuestion, key.elections().paragraphs, servers);
    const raft::verify::EntryKey& entries = key.entries();
    const std::vector<GivenServer> table = raft::sim::StatesOf(cluster);
    const auto ask_for = [&](EntryFate fate, const LocalizedText& text,
                             std::vector<LocalizedText> reasons) {
        for (const raft::verify::EntryRun& run : entries.runs) reasons.push_back(run.text);
        ask_which(JoinSentences(_("No message is in flight, and only a server that is marked as a "
                                  "leader still leads."),
                                text),
                  reasons, EntryChoices(entries, table, fate));
    };
    answer = entries.paragraphs;
    answer.push_back(entries.why_doomed);
    ask_for(EntryFate::kSafe,
            _("Which entries are safe, in that no run removes them from every log?"), answer);
    ask_for(EntryFate::kDoomed, _("Which entries can never be committed?"), {entries.why_doomed});
    return questions;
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
        const bool is_key = lines.front().command.Is<raft::sim::AskReconstruct>();
        if (!is_key && !lines.front().command.Is<raft::sim::Question>()) continue;
        const raft::sim::Cluster& cluster = history.cluster();
        const auto settings = render::views::FigureSettingsOf(script, language, line_index);
        const raft::sim::Translator translator(language, false, &settings.server_names);
        const auto at_line = [&](const raft::LocalizedText& error) {
            return Error{
                raft::FormatText(_("line {line}: {sentence}"),
                                 {{"line", lines.front().line_number}, {"sentence", error}})};
        };
        std::vector<raft::course::Question> added;
        if (is_key) {
            added = own_questions::QuestionsOfKey(cluster, translator);
            if (added.empty())
                return at_line(_("the answer key decides no question about this state"));
        } else {
            const auto texts = own_questions::ReadTexts(script, lines, translator);
            if (!texts.ok()) return at_line(texts.error());
            added = {texts.value()};
        }
        const auto stated =
            is_key ? raft::sim::StatesOf(cluster) : std::vector<raft::sim::GivenServer>();
        const bool hides_commit = own_questions::HidesCommit(script, line_index);
        const auto table =
            own_questions::TableOf(cluster, stated, settings, hides_commit, translator);
        if (!table.ok()) return at_line(table.error());
        for (raft::course::Question& question : added) question.figure = table.value();
        questions.insert(questions.end(), added.begin(), added.end());
    }
    if (questions.empty()) return Error{_("it has no question; add an ask line and its choices")};
    return questions;
}

}  // namespace app::exports
