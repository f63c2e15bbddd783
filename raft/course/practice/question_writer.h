// Writes both forms of a `Question` about the cluster of a `ScriptDraft`.
#pragma once

#include <cstdint>
#include <functional>
#include <initializer_list>
#include <optional>
#include <string>
#include <vector>

#include "raft/course/practice/question.h"
#include "raft/course/practice/script_draft.h"

namespace raft::course::practice {

// One selectable server, and the scene shown if the student is wrong about it.
struct ServerChoice {
    NodeId server{};
    bool is_correct = false;
    // False if the multiple-choice form leaves it out as obviously wrong.
    bool in_multiple_choice = true;
    ScriptDraft refutation_scene{};
};
[[nodiscard]] std::vector<NodeId> CorrectServers(const std::vector<ServerChoice>& choices);

// One answer button.
struct TextChoice {
    LocalizedText text{};
    // The name of the scene that refutes it; empty if it is correct.
    std::string refutation_scene_name{};
};

// A column of a question's figure.
enum class Column : std::uint8_t { kRole, kCurrentTerm, kVotedFor, kCommitIndex };
// Appends `sentence` to `text`, with a space in the languages that need one.
void AppendSentence(LocalizedText& text, const LocalizedText& sentence);

class QuestionWriter {
  public:
    // `draft` becomes the question's script. It must outlive the writer.
    explicit QuestionWriter(ScriptDraft& draft) : draft_(draft) {}

    // ---- The choices of both forms ----
    //
    // Call one of these, right after the draft's `ask` line.

    // The answer is a set of servers. A wrong set shows the scene of an extra or a missing server.
    // REQUIRES: `choices` has one element per server, and at least one is correct.
    void OfferServers(Rng& rng, const std::vector<ServerChoice>& choices);
    // The answer is an index in the log of `server`. `scene_of` names the scene for a wrong one.
    void OfferIndexes(NodeId server, Index correct_index,
                      const std::function<const char*(Index)>& scene_of);
    // REQUIRES: exactly one choice is correct.
    void OfferTexts(const std::vector<TextChoice>& choices);

    // ---- The rest of the multiple-choice form ----

    // These append a sentence to the text or to the explanation.
    void Ask(const MsgId& sentence, DraftArgs args = {});
    void Explain(const MsgId& sentence, DraftArgs args = {});
    // Starts the figure, with a row for the current state of each of `servers`.
    ServerTable& Show(const std::vector<NodeId>& servers, std::initializer_list<Column> columns,
                      bool with_commands = false);
    // Replaces the offered choices, if they would give the answer away or be unclear without the
    // cluster.
    void ReplaceChoices(std::vector<Question::Choice> choices);
    // Leaves only the interactive form, if the other would be ambiguous or too easy.
    void OmitMultipleChoice() { question_.choices.clear(); }

    // Returns the question, or nullopt if the draft is invalid. Call only once.
    [[nodiscard]] std::optional<Question> Finish();

  private:
    ScriptDraft& draft_;
    Question question_{};
};

}  // namespace raft::course::practice
