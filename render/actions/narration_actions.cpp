// Turns the pages of a narration, answers its questions and returns from a run.
#include "render/actions/narration_actions.h"

#include <algorithm>
#include <functional>
#include <numeric>

#include "raft/base/text.h"

namespace render::views {

// Returns 3 for "3" or "S3", and so on up to 9; otherwise `kNoDigit`.
static int DigitNamedBy(std::string_view text) {
    if (text.starts_with('S')) text.remove_prefix(1);
    const bool is_digit = text.size() == 1 && raft::IsDigit(text[0]);
    return is_digit ? text[0] - '0' : kNoDigit;
}

std::vector<int> DigitsFor(const std::vector<Narration::Choice>& choices) {
    constexpr int kLastDigit = 9;
    std::vector<int> digits;
    bool has_other_number = false;  // The key 6 on "10" or "Still S1" would look like a mistake.
    for (const Narration::Choice& choice : choices) {
        const int named = DigitNamedBy(choice.text.english());
        if (named == kNoDigit &&
            choice.text.english().find_first_of("0123456789") != std::string::npos)
            has_other_number = true;
        digits.push_back(named != kNoDigit ? named : digits.empty() ? 1 : digits.back() + 1);
    }
    const bool is_increasing =
        std::ranges::adjacent_find(digits, std::greater_equal()) == digits.end();
    const bool wastes_keys =
        !digits.empty() && digits.back() > kLastDigit && digits.back() > std::ssize(digits);
    if (!is_increasing || wastes_keys || has_other_number)
        std::iota(digits.begin(), digits.end(), 1);
    std::ranges::replace_if(
        digits, [](int digit) { return digit > kLastDigit; }, kNoDigit);
    return digits;
}

void PickChoice(const View& view, std::size_t choice_index) {
    const Narration::Choice& choice = view.app_state.narration.choices[choice_index];
    if (!choice.option_command) return view.PostIntent(GiveAnswer{choice_index});
    // Restart the task, so that each setting is tried from the same state.
    view.PostIntent(PageRequest{PageRequest::Kind::kRetry});
    view.Do(*choice.option_command);
}

raft::course::ReviewPosition PositionInReview(const View& view) {
    return raft::course::PositionInReview(view.ui.progress, view.app_state.script_path_or_id);
}

// Returns the lesson or exercise that follows the open one, or "" if there is none.
static std::string NextScriptId(const View& view) {
    const raft::course::ReviewPosition review = PositionInReview(view);
    return review.number > 0 ? review.next_id : view.app_state.narration.next_lesson_id;
}

void AdvanceNarration(const View& view) {
    view.ui.toast_text.clear();
    if (view.InLessonOrSlide())
        view.ui.picture.selected_target = {};  // The selection belonged to the task.
    const Narration& narration = view.app_state.narration;
    if (view.OnSlide() && !view.place().shows_title_slide &&
        narration.page == narration.page_count &&
        (narration.state == Narration::State::kWaiting ||
         std::ranges::any_of(narration.choices, &Narration::Choice::is_correct))) {
        // One press too many must not end the presentation.
        view.ui.toast_text = view.Say(_("This is the last slide."));
    } else if (narration.state != Narration::State::kEnded || narration.is_scene) {
        view.PostIntent(PageRequest{PageRequest::Kind::kNext});
    } else if (IsEmbedded(view.ui)) {
        // A bare view shows one lesson only.
    } else if (narration.chosen_bugs) {
        view.PostIntent(ShowRules{*narration.chosen_bugs});
    } else if (const std::string next_id = NextScriptId(view); !next_id.empty()) {
        view.PostIntent(OpenScenario{next_id});
    } else {
        view.Open(Screen::kStart);
    }
}

OpenScenario LessonOfExercise(const View& view, std::string_view exercise_id,
                              const std::string& lesson_number) {
    const auto& scenarios = view.app_state.scenarios;
    const auto [lesson, page] = raft::course::PageOfExercise(scenarios, exercise_id);
    if (page == nullptr) return {.path = lesson_number, .is_on_top = true};
    return {.path = lesson->id, .script_line = page->line_number, .is_on_top = true};
}

void ReturnToOrigin(const View& view) {
    view.ui.toast_text.clear();
    view.ui.picture.selected_target = {};
    view.PostIntent(Return{});
}

void LeavePresentMode(const View& view, Screen usual_screen) {
    view.PostIntent(SetPresentMode{false});
    const LectureOrigin& origin = view.ViewState<LectureOrigin>();
    const bool has_origin = view.app_state.narration.kind == RunKind::kLecture &&
                            origin.path_or_id == view.app_state.script_path_or_id &&
                            origin.screen != Screen::kRun;
    view.Open(has_origin ? origin.screen : usual_screen);
}

}  // namespace render::views
