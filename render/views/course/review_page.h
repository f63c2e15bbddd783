// The Review page, whose cards are drawn both on screen and in exports.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "render/views/view.h"

namespace render::views {

// A card that shows either a rule with its figure, or a misconception that a lesson refuted.
struct ReviewCard {
    const raft::course::RuleCard* rule_card = nullptr;  // Null for a misconception.
    // Nullopt until the student has studied or practiced the rule.
    std::optional<raft::course::ReviewState::ReviewSchedule> schedule{};
    raft::course::RefutedBelief misconception{};
    std::shared_ptr<const DisplayList> figure{};  // Null until rendered.
};

// Returns the cards for all rules and the student's mistakes, in course order, without figures.
[[nodiscard]] std::vector<ReviewCard> ReviewCards(const raft::course::ReviewState& review_state,
                                                  std::span<const Scenario> scenarios);
// Draws `card` with its top left at `corner` and returns its height. Only measures if `canvas` is
// null.
float DrawReviewCard(const UiContext& ui_context, Canvas* canvas, const ReviewCard& card,
                     Language language, Vec2 corner, float width);
// Returns a progress line such as "7 of 25 rules studied, 2 due for practice".
[[nodiscard]] raft::LocalizedText ReviewSummary(const UiState& ui);

// Draws the review page into the start page's window.
void DrawReviewPage(const View& view, Vec2 screen);

// Returns the scenario id of the next review question: the puzzle of the first due card, in course
// order, after `previous` if that is not null. Returns "" if there is none. Only the cards that the
// student has reached in a lesson can be due.
[[nodiscard]] std::string NextReviewQuestion(const UiState& ui,
                                             const raft::course::RuleCard* previous = nullptr);

}  // namespace render::views
