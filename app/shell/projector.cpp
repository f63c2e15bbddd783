// Draws the projector's picture, and gathers the next slide and the notes for the presenter view.

#include "app/shell/projector.h"

#include <algorithm>
#include <ctime>
#include <vector>

#include "app/core/scripts/link.h"
#include "app/core/scripts/packed_text.h"
#include "app/core/scripts/scenarios.h"
#include "app/os/system.h"
#include "imgui.h"
#include "raft/explain/events/translator.h"
#include "raft/sim/commands/lesson_commands.h"
#include "render/actions/actions.h"
#include "render/tools/tools.h"

namespace app::shell {

namespace {

// Returns the scale with which a display of this size is laid out like one of 1920x1080, so that
// the lecturer and the class see the same picture.
float SlideScale(const views::UiState& ui, render::Vec2 size) {
    return ui.settings.user_ui_scale * views::SuggestedScale({1920, 1080}) *
           std::min(size.x / 1920, size.y / 1080);
}

// The views' private state may be large, so it is set aside while `ui` is copied.
views::UiState CopyWithoutViewState(views::UiState& ui) {
    views::ViewStateStore view_state = std::exchange(ui.view_state, {});
    views::ViewStateStore script_view_state = std::exchange(ui.script_view_state, {});
    views::UiState copy = ui;
    ui.view_state = std::move(view_state);
    ui.script_view_state = std::move(script_view_state);
    return copy;
}

// Returns the screen that the class sees. While the lecturer uses a tool, that is the run behind
// it, unless the tool shows an answer for the class.
views::Screen ProjectedScreen(const Workspace& workspace, views::UiState& ui) {
    const bool shows_answer =
        workspace.place().screen == views::Screen::kRules && views::ShowsLargeAnswer(ui);
    return shows_answer ? views::Screen::kRules : views::Screen::kRun;
}

// Returns the speaker notes of the current page, and the right answers if it is a question. If
// `is_moving`, they are those of the page that the animation leads to.
std::vector<std::string> PresenterNotes(const Run& run, bool is_moving, raft::Language language) {
    using raft::sim::Choice;
    const raft::course::LessonRunner& lesson_runner = run.lesson().lesson_runner();
    const auto& lines = run.script().script.lines;
    std::size_t first_line = lesson_runner.page_start_line();
    std::size_t end_line = lesson_runner.page_end_line();
    if (is_moving) {
        first_line = end_line;
        while (end_line < lines.size() && !lines[end_line].command.Is<raft::sim::Say>() &&
               !lines[end_line].command.Is<raft::sim::Question>())
            end_line += 1;
    }
    std::vector<std::string> notes;
    for (std::size_t i = first_line; i < std::min(end_line, lines.size()); ++i) {
        if (const auto* const note = lines[i].command.As<raft::sim::SpeakerNote>())
            notes.push_back(note->text.In(language));
        const auto* const choice = lines[i].command.As<Choice>();
        if (choice != nullptr && choice->verdict == Choice::Verdict::kRight &&
            !choice->text.empty() && !choice->injected_bug) {
            notes.push_back(
                raft::FormatText(_("Answer: {answer}"), {{"answer", choice->text}}).In(language));
        }
    }
    for (std::string& note : notes)
        note = raft::explain::WithOwnNames(note, run.cluster(), language);
    return notes;
}

}  // namespace

void Projector::RunFrame(Workspace& workspace, views::UiState& lecturer_ui,
                         const Platform& platform) {
    // The views' private state depends on the size of the display, so it is not shared.
    views::UiState own = std::exchange(ui_, CopyWithoutViewState(lecturer_ui));
    ui_.view_state = std::move(own.view_state);
    const bool is_same_document =
        std::exchange(document_id_, workspace.script_id()) == workspace.script_id();
    ui_.script_view_state =
        is_same_document ? std::move(own.script_view_state) : views::ViewStateStore();
    ui_.scale = SlideScale(ui_, render::FromImgui(ImGui::GetIO().DisplaySize));
    views::CopyRulesScreenState(lecturer_ui, ui_);
    std::erase_if(ui_.dialogs, [](views::Dialog open) { return open != views::Dialog::kQrCode; });
    ui_.picture.menu_target = ui_.picture.hovered_target = {};
    ui_.picture.menu_popup_opened = false;
    ui_.picture.cut_drag.reset();
    ui_.keyboard_focus = {};
    ui_.toast_text.clear();
    DrawForAudience(workspace, ProjectedScreen(workspace, lecturer_ui), ui_, lecturer_ui,
                    gui_.fonts(), platform);
    lecturer_ui.needs_another_frame = lecturer_ui.needs_another_frame || ui_.needs_another_frame;
}

bool RunPresenterFrame(Workspace& workspace, views::UiState& ui, const render::UiFonts& fonts,
                       const Platform& platform, raft::sim::Micros elapsed,
                       const views::PresenterLayout& layout, raft::sim::Micros lecture_time) {
    views::PresenterContent content{
        .elapsed_seconds = lecture_time / raft::sim::kSecond,
        .time_of_day = FormatUtc(ToLocalTime(std::time(nullptr)), "%H:%M"),
        .was_blank = ui.is_screen_blank};
    ImVec2& display_size = ImGui::GetIO().DisplaySize;
    const ImVec2 window_size = std::exchange(display_size, render::ToImgui(layout.slide.max));
    ui.scale = SlideScale(ui, layout.slide.max);
    RunFrame(workspace, ui, fonts, platform, elapsed);
    display_size = window_size;

    const raft::course::Narration narration = workspace.saved_run().narration();
    content.is_projected = ProjectedScreen(workspace, ui) == workspace.place().screen;
    content.slide_count = narration.page_count;
    if (narration.page_count > 0 && !workspace.place().shows_title_slide) {
        content.slide_number = views::SlideContentOf(narration, {}).number;
        content.notes = PresenterNotes(workspace.saved_run(), content.slide_number > narration.page,
                                       ui.settings.language);
    }
    if (content.slide_number < content.slide_count && platform.slide_at)
        content.next_slide = platform.slide_at(workspace.saved_run(), ui, content.slide_number + 1);
    return views::DrawPresenterView(fonts, ui, layout, content);
}

void EndPresenterView(views::UiState& ui, const raft::MsgId& message) {
    ui.uses_presenter_view = false;
    if (message.empty()) return;
    const views::ActionSpec& action = views::SpecOf(views::Action::kPresenterView);
    std::string key = views::ShortcutLabel(action, ui);
    if (key.empty()) {
        key = views::ShortcutLabel(views::Action::kPalette, ui.settings.language) + " > " +
              action.title.In(ui.settings.language);
    }
    ui.toast_text = raft::FormatText(message, {{"key", key}}).In(ui.settings.language);
}

std::string LinkToSlide(const Run& run, const views::UiState& ui) {
    const core::LoadedScript& script = run.script();
    core::Link link{.page = views::SlideContentOf(run.narration(), {}).number,
                    .language = ui.settings.language,
                    .theme = ui.settings.theme};
    if (core::FindScenario(script.path_or_id)) {
        link.scenario_id = script.path_or_id;
    } else if (!script.source_text.empty() && script.source_text.size() <= core::kPackedTextMax) {
        link.embedded_script = script.source_text;
    } else if (script.path_or_id.starts_with("http")) {
        link.script_url = script.path_or_id;
    } else {
        return "";
    }
    return core::FormatLink(link);
}

}  // namespace app::shell
