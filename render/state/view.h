// The context passed to every view.
// A view is a function that draws into a rectangle. It changes only UI state, and reports all other
// user requests as intents.
#pragma once

#include <algorithm>
#include <cstddef>
#include <functional>
#include <optional>
#include <string_view>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/sim/cluster/cluster.h"
#include "render/state/app_state.h"
#include "render/state/figure_panel.h"
#include "render/state/intent.h"
#include "render/state/picture_view.h"
#include "render/state/ui_state.h"
#include "render/widgets/widgets.h"

namespace render::views {

// References to everything that a view needs for one frame.
struct View : PictureView {
    View(const UiContext& context, const raft::sim::Cluster& shown_cluster, const AppState& state,
         Translator text_translator, UiState& ui_state, std::vector<Intent>& posted_intents,
         const PanelRequest* panel = nullptr, PanelReport* panel_report = nullptr);

    const AppState& app_state;
    UiState& ui;
    const PanelRequest* figure_panel;  // Set exactly when `export_canvas` is: for a figure.

    // Sets `style` and `subject`. Call it after changing what they follow from.
    void UpdatePicture();

    [[nodiscard]] const Place& place() const { return app_state.places.back(); }
    // Returns the place that `Return` leads to, or null.
    [[nodiscard]] const Place* origin() const {
        return app_state.places.size() > 1 ? &app_state.places.end()[-2] : nullptr;
    }
    [[nodiscard]] Screen screen() const { return place().screen; }
    // Closes all dialogs, and asks for `next_screen`. Post the intents for that screen afterwards.
    void Open(Screen next_screen) const;
    [[nodiscard]] bool ShowsPresenterView() const {
        return views::ShowsPresenterView(ui, app_state.places);
    }

    // Returns the layout of the run, even while another screen hides that.
    [[nodiscard]] RunLayout run_layout() const {
        return RunLayoutOf(place(), app_state.narration, ui.bare_layout || figure_panel != nullptr);
    }
    [[nodiscard]] bool OnSlide() const { return run_layout() == RunLayout::kSlide; }
    [[nodiscard]] bool InLesson() const { return run_layout() == RunLayout::kLesson; }
    // Returns whether a page, with its own picture and few controls, takes the place of the panels.
    [[nodiscard]] bool InLessonOrSlide() const { return InLesson() || OnSlide(); }
    // Returns whether the picture is large and alone, and its menus have only the basic actions.
    [[nodiscard]] bool HasSimplePicture() const {
        return InLessonOrSlide() || run_layout() == RunLayout::kInset;
    }

    // Returns whether the student controls the cluster and its clock: in a task or a side run.
    [[nodiscard]] bool StudentHasControl() const {
        return app_state.narration.state == Narration::State::kTask ||
               app_state.narration.in_side_run;
    }
    // Returns whether the run is playing for someone who could pause it. The event in focus is then
    // not marked.
    [[nodiscard]] bool HidesDetails() const {
        return app_state.playing && (!ui.bare_layout || ui.bare_layout->is_interactive);
    }
    // Returns whether Play is running, as opposed to a step, the way to a page or a paced video.
    [[nodiscard]] bool InPlay() const { return app_state.latest_milestone != nullptr; }
    // Returns whether the text of a page takes the place of the step's caption.
    [[nodiscard]] bool ShowsPageText() const {
        const Narration& narration = app_state.narration;
        return narration.in_side_run ? InLesson() : narration.is_shown();
    }
    // Returns whether a simple picture accepts an action on the cluster now.
    [[nodiscard]] bool AcceptsActions() const {
        return StudentHasControl() || app_state.narration.allows_side_run ||
               run_layout() == RunLayout::kInset;
    }
    // Returns whether the page asks a question, whose answer no view may give away.
    [[nodiscard]] bool IsQuestionOpen() const {
        const Narration& narration = app_state.narration;
        return narration.state == Narration::State::kQuestion || narration.is_open_question;
    }
};

// Draws wrapped paragraphs from `cursor` downwards, `paragraph_gap` pixels apart.
struct TextColumn {
    const View& view;
    Vec2 cursor{};
    float width = 0;
    float paragraph_gap = 0;

    void AddParagraph(std::string_view text, FontKind font, float size, Color color) {
        DrawWrappedText(view, cursor, text, font, size, color, width);
        cursor.y += WrappedHeight(view, text, font, size, width) + paragraph_gap;
    }
    void AddMutedParagraph(std::string_view text) {
        AddParagraph(text, FontKind::kRegular, view.theme.font_size.small, view.theme.text_muted);
    }
};

// ---- Dialogs and screens ----

struct DialogStyle {
    enum class Kind : std::uint8_t {
        kModal,     // Dims the window. Its close button and a click outside close it.
        kQuestion,  // Dims the window, and only its own buttons close it.
        kPanel,     // Has a close button, and the pointer can still use the rest of the window.
    };
    Kind kind = Kind::kModal;
    Vec2 alignment{0.5F, 0.5F};  // Within `area`: 0 is left or top, and 1 is right or bottom.
    std::optional<Rect> area{};  // Defaults to the window.
};

// Begins the top dialog, in the frame that all dialogs share. Returns the area for its content,
// which is smaller than `content_size` if that does not fit. Call `EndDialog` afterwards.
Rect BeginTitledDialog(const View& view, const char* id, std::string_view title, Vec2 content_size,
                       const DialogStyle& style = {});
// Returns the width that such a dialog has for content that would like `width` unscaled pixels.
[[nodiscard]] float DialogContentWidth(const View& view, float width);

struct DialogButton {
    const char* id = "";
    MsgId label{};
    std::function<void()> on_click{};
    bool enabled = true;
};

// Draws `buttons` at the bottom right of `content`, and takes `DialogButtonsHeight` from it. The
// last one is the dialog's main button.
void DrawDialogButtons(const View& view, Rect& content, const std::vector<DialogButton>& buttons);
[[nodiscard]] float DialogButtonsHeight(const Theme& theme);

// Draws a progress bar, which is indeterminate if `fraction` is nullopt.
void DrawProgress(const View& view, const Rect& bar, std::optional<float> fraction);

// Returns the part of the window in which a menu or a dialog leaves the cluster visible: beside it,
// or below it on a phone.
[[nodiscard]] Rect AreaBesideCluster(const View& view);

// Returns the name of the button that leaves the screen or its run, such as "Back to the
// slide".
[[nodiscard]] MsgId ReturnLabel(const View& view);
// Returns whether a tool or the exam is on screen, or a run that was opened from another one. Side
// runs and scenes have that button among the controls of their page instead.
[[nodiscard]] bool NeedsReturnButton(const View& view);
void PressReturnButton(const View& view);

// Returns "4. Log replication" for a numbered lesson, and otherwise just `title`.
[[nodiscard]] std::string NumberedTitle(std::string_view lesson_id, std::string title);

// ---- Sizes ----

// Returns the size of the window in pixels, or zero if only text is being composed, without ImGui.
[[nodiscard]] Vec2 WindowSize();
// Returns whether the user has zoomed in. Always false for videos and presentations, which nobody
// can scroll.
[[nodiscard]] bool UsesLargeText(const View& view);
// Returns whether that zoom, or a very low window, leaves too little room for the usual layout of a
// lesson.
[[nodiscard]] bool NeedsLargeTextLayout(const View& view);
// Returns the factor, 1 or more, by which a lesson enlarges its text in a large window. The picture
// grows with the window, and the rest of the interface only half as fast.
[[nodiscard]] float LessonMagnification(const View& view);

}  // namespace render::views
