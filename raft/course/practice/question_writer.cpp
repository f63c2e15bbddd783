// Writes a question's choices into its script, and builds its figure.

#include "raft/course/practice/question_writer.h"

#include <algorithm>
#include <utility>

#include "raft/base/check.h"
#include "raft/protocol/configuration.h"

namespace raft::course::practice {

// ---- Choices ----

namespace {

// Returns the end of a `choice` line.
std::string VerdictOfScene(const std::string& scene) {
    return scene.empty() ? "right" : "wrong shows \"" + scene + "\"";
}

std::string SceneAbout(const ServerChoice& choice) {
    return "what about " + PrintServer(choice.server);
}

// Returns the index of the first wrongly selected server, or else of the first missing one, or
// nullopt if the selection is correct. Bit i of `selection` stands for `choices[i]`.
std::optional<std::size_t> FirstMistake(const std::vector<ServerChoice>& choices,
                                        std::size_t selection) {
    std::optional<std::size_t> missing;
    for (std::size_t i = 0; i < choices.size(); ++i) {
        const bool selected = (selection >> i & 1U) != 0;
        if (selected && !choices[i].is_correct) return i;
        if (!selected && choices[i].is_correct && !missing) missing = i;
    }
    return missing;
}

}  // namespace

std::vector<NodeId> CorrectServers(const std::vector<ServerChoice>& choices) {
    std::vector<NodeId> servers;
    for (const ServerChoice& choice : choices) {
        if (choice.is_correct) servers.push_back(choice.server);
    }
    return servers;
}

void QuestionWriter::OfferServers(Rng& rng, const std::vector<ServerChoice>& choices) {
    question_.allows_multiple_selection = true;
    for (const ServerChoice& choice : choices) {
        if (!choice.in_multiple_choice) continue;
        question_.choices.push_back(
            {.text = LocalizedText(PrintServer(choice.server)), .is_correct = choice.is_correct});
    }

    // A script has one right choice, so each non-empty set of servers gets a line.
    const std::size_t count = choices.size();
    std::vector<std::string> lines;
    std::vector<std::vector<std::string>> wrong_lines(count);  // Indexed by `FirstMistake`.
    for (std::size_t selection = 1; selection < (std::size_t{1} << count); ++selection) {
        std::string line = "choice ";
        for (std::size_t i = 0; i < count; ++i) {
            if ((selection >> i & 1U) != 0) line += PrintServer(choices[i].server) + " ";
        }
        const auto mistake = FirstMistake(choices, selection);
        line += VerdictOfScene(mistake ? SceneAbout(choices[*mistake]) : "");
        (mistake ? wrong_lines[*mistake] : lines).push_back(line);
    }
    // One `choice other` replaces the lines of the most common scene.
    const auto most_common = static_cast<std::size_t>(
        std::ranges::max_element(wrong_lines, {}, [](const auto& each) { return each.size(); }) -
        wrong_lines.begin());
    for (std::size_t i = 0; i < count; ++i) {
        if (!wrong_lines[i].empty())
            draft_.AddScene(SceneAbout(choices[i]), choices[i].refutation_scene);
        if (i == most_common) continue;
        lines.insert(lines.end(), wrong_lines[i].begin(), wrong_lines[i].end());
    }
    rng.Shuffle(lines);
    for (const std::string& line : lines) draft_.Do(line);
    draft_.Do("choice other " + VerdictOfScene(SceneAbout(choices[most_common])));
}

void QuestionWriter::OfferIndexes(NodeId server, Index correct_index,
                                  const std::function<const char*(Index)>& scene_of) {
    for (Index index = 0; index <= draft_.LogOf(server).last_index(); ++index) {
        question_.choices.push_back(
            {.text = LocalizedText(std::to_string(index)), .is_correct = index == correct_index});
        if (index == 0) continue;  // There is no entry to click.
        const std::string verdict = VerdictOfScene(index == correct_index ? "" : scene_of(index));
        draft_.Do("choice log {S} {i} " + verdict, {{"S", server}, {"i", index}});
    }
    draft_.Do("choice other wrong says " +
              LocalizeForScript(_("Click an entry in the log of {L}."), {{"L", server}}));
}

void QuestionWriter::OfferTexts(const std::vector<TextChoice>& choices) {
    for (const TextChoice& choice : choices) {
        question_.choices.push_back(
            {.text = choice.text, .is_correct = choice.refutation_scene_name.empty()});
        const std::string phrase = sim::PrintPhrase(InEveryLanguage(choice.text));
        draft_.Do("choice " + phrase + " " + VerdictOfScene(choice.refutation_scene_name));
    }
}

void QuestionWriter::ReplaceChoices(std::vector<Question::Choice> choices) {
    question_.choices = std::move(choices);
}

// ---- The text and the figure ----

void AppendSentence(LocalizedText& text, const LocalizedText& sentence) {
    text = text.empty() ? sentence
                        : Localize(_("{first} {second}", "two sentences of an exam"),
                                   {{"first", text}, {"second", sentence}});
}

namespace {

LocalizedText HeadingOf(Column column) {
    if (column == Column::kRole) return _("state", "heading above Leader or Crashed");
    if (column == Column::kCurrentTerm) return LocalizedText("currentTerm");
    return LocalizedText(column == Column::kVotedFor ? "votedFor" : "commitIndex");
}

LocalizedText CellOf(const sim::Server& server, Column column) {
    const Node& node = server.node();
    switch (column) {
        case Column::kRole:
            if (!server.up()) return _("Crashed");
            if (node.role() == Role::kLeader) return _("Leader");
            return node.role() == Role::kFollower ? _("Follower") : _("Candidate");
        case Column::kCurrentTerm:
            return LocalizedText(std::to_string(node.current_term()));
        case Column::kVotedFor:
            if (!node.voted_for()) return _("none");
            return LocalizedText(PrintServer(*node.voted_for()));
        case Column::kCommitIndex:
            return LocalizedText(std::to_string(node.commit_index()));
    }
    RAFT_CHECK(false);
}

std::string CommandInFigure(const Entry& entry) {
    const Configuration* const configuration = entry.configuration();
    if (configuration == nullptr) return sim::PrintEntryContent(entry);
    return configuration->joint() ? "C_old,new" : "C_old";
}

}  // namespace

void QuestionWriter::Ask(const MsgId& sentence, DraftArgs args) {
    AppendSentence(question_.text, Localize(sentence, args));
}

void QuestionWriter::Explain(const MsgId& sentence, DraftArgs args) {
    AppendSentence(question_.explanation, Localize(sentence, args));
}

ServerTable& QuestionWriter::Show(const std::vector<NodeId>& servers,
                                  std::initializer_list<Column> columns, bool with_commands) {
    ServerTable& table = question_.figure;
    for (const Column column : columns) table.columns.push_back(HeadingOf(column));
    for (const NodeId id : servers) {
        ServerTable::Row& row = table.rows.emplace_back();
        row.server = PrintServer(id);
        for (const Column column : columns)
            row.values.push_back(CellOf(draft_.cluster().server(id), column));
        for (const Entry& entry : EntriesOf(draft_.LogOf(id))) {
            row.log.push_back({entry.term, with_commands ? CommandInFigure(entry) : ""});
        }
    }
    return table;
}

std::optional<Question> QuestionWriter::Finish() {
    if (!draft_.valid()) return std::nullopt;
    if (question_.choices.empty()) return Question{.script = draft_.text()};
    question_.script = draft_.text();
    if (question_.allows_multiple_selection) Ask(_("Select all that apply."));
    const auto correct_count = static_cast<std::size_t>(
        std::ranges::count(question_.choices, true, &Question::Choice::is_correct));
    RAFT_CHECK(correct_count == 1 || (question_.allows_multiple_selection && correct_count > 1));
    RAFT_CHECK(correct_count < question_.choices.size());
    return std::move(question_);
}

}  // namespace raft::course::practice
