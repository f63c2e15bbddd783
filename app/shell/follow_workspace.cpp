// Introduces a script that has just been opened, and times the notices about it.

#include "app/shell/follow_workspace.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "app/core/workspace/learning.h"
#include "raft/base/text.h"
#include "render/actions/actions.h"
#include "render/state/view_kinds.h"

namespace app::shell {

namespace {

// Says that a lesson was resumed.
void ShowOpeningToast(const Workspace& workspace, views::UiState& ui) {
    const Document& document = workspace.saved_run().document();
    // The start page has its own message for this.
    if (RecordsAnswers(document.script().kind) && document.was_resumed() &&
        !IsCourseScreen(workspace.place().screen)) {
        const std::string key = views::ShortcutLabel(views::SpecOf(views::Action::kRestart), ui);
        ui.toast_text =
            raft::FormatText(
                ui.is_touch_input || key.empty()
                    ? _("Resumed where you left off.")
                    : _("Resumed where you left off. Press {key} to restart the lesson."),
                {{"key", key}})
                .In(ui.settings.language);
    }
}

struct ShownNotice {
    raft::LocalizedText text{};
    views::Screen screen{};
    raft::sim::Micros age = 0;
};

// A story with one title for all its steps, such as a reconstructed history, is read with buttons.
bool OpensInPresentMode(const core::LoadedScript& script) {
    const auto is_title = [](const raft::sim::Script::Line& line) {
        return line.command.Is<raft::sim::SlideTitle>();
    };
    return script.kind == core::RunKind::kLecture &&
           std::ranges::count_if(script.script.lines, is_title) > 1;
}

// Discards what `ui` knows about the previous script. Applies the new one's pupil names.
void ResetForScript(Workspace& workspace, views::UiState& ui) {
    const Run& run = workspace.saved_run();
    // The first script was opened by default, and the selection is then the caller's.
    if (std::exchange(ui.preferences_script_id, workspace.script_id()) != 0) {
        ui.picture.selected_target = {};
        ui.why_event_id.reset();
        ui.Close(views::Dialog::kBrowse);
    }
    ui.script_view_state = {};
    ui.shows_goal = run.script().challenge != nullptr;
    ui.dialog_states.erase(views::Dialog::kAllSlides);  // It stays open during a reload.
    ui.Close(views::Dialog::kDefinition);
    workspace.analyses().ForgetHistory();
    const bool uses_student_names = run.script().use_student_names;
    if (uses_student_names ? !ui.settings.uses_classroom_names
                           : ui.settings.classroom_names_from_scenario)
        ui.settings.uses_classroom_names = ui.settings.classroom_names_from_scenario =
            uses_student_names;
}

// Shows a script that has just been opened as it asks to be shown, and marks a scenario as done.
void IntroduceScript(Workspace& workspace, views::UiState& ui, bool opened_by_user) {
    const core::LoadedScript& script = workspace.saved_run().script();
    const bool is_lesson = RecordsAnswers(script.kind);
    if (opened_by_user && !is_lesson && script.kind != core::RunKind::kLecture &&
        script.kind != core::RunKind::kChallenge && core::FindScenario(script.path_or_id) &&
        ui.progress.completed_ids.insert(script.path_or_id).second)
        ui.progress.Tick();
    const bool is_presented = OpensInPresentMode(script);
    workspace.place().shows_title_slide = is_presented && !ui.is_screenshot;
    if (ui.bare_layout) return;
    if (is_presented) workspace.PresentScript();
    // A lesson selects the default tab, so that the sandbox looks the same afterwards.
    const std::string& view_id = script.dock_view_id;
    if (const auto view = views::FindViewById(is_lesson && view_id.empty() ? "logs" : view_id);
        view && *view != ui.settings.stage_view) {
        ui.settings.dock_view = *view;
    }
    ShowOpeningToast(workspace, ui);
}

// A presentation resumes with the slide as written, whatever was tried among the panels.
void FollowSideRun(Workspace& workspace, views::UiState& ui) {
    const raft::course::Narration narration = workspace.saved_run().narration();
    views::Place& place = workspace.place();
    place.shows_all_panels = place.shows_all_panels && narration.in_side_run;
    if (!narration.has_left_page() || narration.slide.title.empty() || ui.bare_layout) return;
    const bool had_all_panels = std::exchange(place.shows_all_panels, !place.in_present_mode);
    if (!had_all_panels || !place.in_present_mode) return;
    workspace.Apply(views::Return{});
    workspace.FollowLook(ui.settings);
    workspace.place().in_present_mode = true;
}

void ShowWarnings(const std::vector<raft::LocalizedText>& warnings, views::UiState& ui) {
    if (warnings.empty()) return;
    ui.toast_text =
        raft::FormatText(warnings.size() == 1 ? _("{what}.") : _("{what} (other warnings: {n})."),
                         {{"what", warnings.front()}, {"n", warnings.size() - 1}})
            .In(ui.settings.language);
}

}  // namespace

void FollowWorkspace(Workspace& workspace, views::UiState& ui) {
    workspace.FollowLook(ui.settings);
    ForgetChangedLinkLook(ui.settings);
    if (const std::size_t previous_id = ui.preferences_script_id;
        previous_id != workspace.script_id()) {
        ResetForScript(workspace, ui);
        if (!workspace.MarkIntroduced())
            IntroduceScript(workspace, ui, /*opened_by_user=*/previous_id != 0);
    }
    // A run that is restored may be behind another screen.
    if (workspace.place().screen == views::Screen::kRun) ShowWarnings(workspace.TakeWarnings(), ui);
    NoteProgress(workspace, ui);
    FollowSideRun(workspace, ui);
    EndUnfitModes(workspace);
}

void ExpireNotice(Workspace& workspace, views::UiState& ui, raft::sim::Micros elapsed) {
    constexpr raft::sim::Micros kShownTime = 8 * raft::sim::kSecond;
    Document& document = workspace.run().document();
    const views::Place& place = workspace.place();
    const raft::explain::Notice& notice = document.notice();
    auto& shown = ui.view_state.Of<ShownNotice>();
    if (!notice.may_contain_path || notice.is_outdated) {
        shown = {};
    } else if (shown.text != notice.text) {
        shown = {notice.text, place.screen};
    } else {
        if (place.in_present_mode && ui.toast_text.empty() && ui.dialogs.empty() &&
            notice.tone != raft::explain::Tone::kBad)
            shown.age += elapsed;
        if (shown.screen != place.screen || shown.age > kShownTime) document.MarkNoticeOutdated();
    }
}

void EndUnfitModes(Workspace& workspace) {
    views::Place& place = workspace.place();
    if (!place.in_present_mode && !place.shows_title_slide) return;
    const raft::course::Narration narration = workspace.run().narration();
    if (IsCourseScreen(place.screen) ||
        RunLayoutOf(place, narration, /*is_bare=*/false) == views::RunLayout::kLesson)
        place.in_present_mode = false;
    const core::LoadedScript& script = workspace.saved_run().script();
    const bool has_title_slide = script.kind == core::RunKind::kLecture && !script.title.empty();
    const bool is_at_start =
        narration.page == 1 && !narration.can_go_back && !narration.in_side_run;
    if (!place.in_present_mode || !has_title_slide || !is_at_start) place.shows_title_slide = false;
}

}  // namespace app::shell
