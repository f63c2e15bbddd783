// The search of the start page, the command palette and `raftarium list`. It covers the frequently
// asked questions, every page of the lessons and scenarios, the glossary, commands and actions,
// and for a "what if" question also the changes of Raft's rules.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/course/catalog/scenario.h"
#include "raft/course/help/faq.h"
#include "raft/course/help/search_index.h"
#include "raft/protocol/bugs.h"

namespace render::views {

struct ActionSpec;
struct View;

struct SearchResult {
    enum class Kind : std::uint8_t {
        kQuestion,
        kLesson,
        kScenario,
        kGlossary,
        kRuleChange,
        kCommand,
        kAction
    };

    Kind kind = Kind::kQuestion;
    raft::LocalizedText title{};  // For a command, its first words: "crash" or "set heartbeat".
    raft::LocalizedText text{};   // The answer, description, page or definition.
    // The lesson or scenario to open, or null. For a question or a term, the one that shows it.
    const raft::course::Scenario* scenario = nullptr;
    // The line of its script (from 1) whose page matches, or 0 if the scenario matches as a whole.
    int script_line = 0;
    const ActionSpec* action = nullptr;  // Only for `kAction`.
    // If set, the result opens the screen of rules with exactly these changes, in place of
    // `action`.
    std::optional<raft::BugSet> changed_rules{};

    // A whole lecture is no detour, so its slides should not all offer a way back.
    [[nodiscard]] bool is_whole_lecture() const {
        return scenario != nullptr && scenario->IsBuiltInLecture() && script_line == 0;
    }
    [[nodiscard]] bool is_script() const {
        return kind == Kind::kLesson || kind == Kind::kScenario;
    }
};

// Returns the label that says what `result` is, such as "lesson".
[[nodiscard]] raft::MsgId LabelOf(const SearchResult& result);
// Returns a question as a result. Its `scenario` points into `scenarios`; null if it is not there.
[[nodiscard]] SearchResult ResultFor(const raft::course::FaqEntry& entry,
                                     std::span<const raft::course::Scenario> scenarios);

class CourseSearch {
  public:
    // Parses and indexes all of `scenarios`, which must outlive this object and its results.
    explicit CourseSearch(std::span<const raft::course::Scenario> scenarios);

    // Returns the best results first, with one page at most of each lesson or scenario. The query
    // and the results may be in different languages. "glossary" lists all terms.
    [[nodiscard]] std::vector<SearchResult> Find(std::string_view query) const;

  private:
    struct Item {
        SearchResult result{};
        float weight = 1;  // Multiplies the score.
    };

    // These append to `items_` and `documents` in step.
    void AddScenario(const raft::course::Scenario& scenario,
                     std::vector<raft::course::SearchDocument>& documents);
    void AddCommandsAndActions(std::vector<raft::course::SearchDocument>& documents);

    std::vector<Item> items_{};  // One for each document of `index_`.
    raft::course::SearchIndex index_{};
    raft::course::SearchIndex rule_change_index_{};  // One document for each bug.
};

// Returns the results of `query` in `AppState::scenarios`, valid until the next call. The first
// query that is not blank builds the index, and repeating the last query costs nothing.
[[nodiscard]] const std::vector<SearchResult>& SearchResults(const View& view,
                                                             std::string_view query);

}  // namespace render::views
