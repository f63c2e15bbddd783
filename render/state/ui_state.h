// UI state: the settings, the open dialogs, the selection and partly typed text. Where the user is
// is not part of it; see place.h.
// Views change hover, menus and scrolling directly; selection,
// theme and "why" change through intents and `ApplyToUiState`.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/course/catalog/student_progress.h"
#include "raft/course/help/glossary.h"
#include "raft/course/practice/exam.h"
#include "raft/protocol/safety.h"
#include "raft/sim/monitors/goal.h"
#include "render/state/intent.h"
#include "render/state/layout.h"
#include "render/state/picture_view.h"
#include "render/state/place.h"
#include "render/state/settings.h"
#include "render/widgets/keyboard_focus.h"
#include "render/widgets/theme.h"

namespace render::views {

// ---- Dialogs ----

// A window or menu above the screen. The dialogs of a running job and of a damaged file are not
// listed: they follow `AppState`, and cover all others.
enum class Dialog : std::uint8_t {
    kPalette,
    kMainMenu,
    kToolsMenu,
    kShareMenu,
    kSpeedMenu,
    kOptions,
    kSettings,
    kHelp,
    kLegend,
    kEvidence,
    kBranches,
    kRenameBranch,  // The list of branches, with a text field for the current branch's name.
    kBookmark,
    kOpen,
    kRecentWork,
    kSave,
    kBrowse,  // Chooses the path for the dialog below it.
    kExport,
    kQrCode,
    kAllSlides,
    kDefinition,
    kConfirmation  // It covers even the dialogs of a job and of a damaged file.
};

// ---- UI state ----

// The layout for screenshots and videos: the stage and large text, without controls.
struct BareLayout {
    std::string title{};
    // Defaults to the text of the current page, or else to the sandbox's caption.
    std::optional<std::string> caption{};
    bool main_view_only = false;  // Show only the main view, even in a lesson.
    bool is_interactive = false;  // A link's bare view: keys, context menus and dialogs still work.
};

// The state of the window's video recording. `kSaving`: it has stopped, and is still being encoded.
enum class Recording : std::uint8_t { kOff, kOn, kSaving };

// A glossary term on the screen.
struct Definition {
    const raft::course::GlossaryEntry* entry = nullptr;
    Rect anchor{};
};

// A square of `width` by `width` modules, without a margin.
struct QrCode {
    std::size_t width = 0;
    std::vector<bool> is_dark{};  // Row by row.
};

// A question that comes before an intent with which the user could lose something.
struct Confirmation {
    raft::MsgId title{};
    std::vector<raft::LocalizedText> paragraphs{};
    raft::MsgId button_label{};  // Of the button that posts `Confirm`.
    Intent intent{};
    std::uint64_t run_to_save =
        0;  // Unless it is 0, a further button offers to save this autosave.
};

// Why there is no link or QR code, if `Settings::link_base_url` and its default are empty.
inline constexpr raft::MsgId kNoSiteAddress{
    raft::_("Enter the address of a Raftarium site in Settings first.")};

// Seconds for which a tooltip stays after the pointer stops moving.
constexpr float kTooltipSeconds = 8;

// All state of the UI that lasts longer than a frame. The app owns it.
struct UiState {
    // Puts `dialog` on top. If it is already open, it moves there.
    void Open(Dialog dialog);
    // Does nothing if `dialog` is not open.
    void Close(Dialog dialog);
    // Returns false if no dialog is open.
    bool CloseTopDialog();
    [[nodiscard]] bool IsOpen(Dialog dialog) const;
    [[nodiscard]] std::optional<Dialog> top_dialog() const;

    // These two are saved; see app/core/storage/settings.h.
    Settings settings{};
    raft::course::StudentProgress progress{};

    // The open dialogs, oldest first, each at most once. Only the last is drawn and takes input.
    std::vector<Dialog> dialogs{};
    // An action asks for this dialog. `DrawScreen` fills in its fields and opens it.
    std::optional<Dialog> requested_dialog{};

    // What the screens and dialogs show. Each has a meaning only while its screen or dialog is
    // open.
    Slot edited_disk_slot = 0;  // The server at which the disk editor begins.
    raft::Property evidence_property{};
    QrCode qr_code{};
    Definition definition{};
    Confirmation confirmation{};

    ViewStateStore view_state{};         // Backs `View::ViewState`.
    ViewStateStore script_view_state{};  // Backs `View::ScriptViewState`; reset for each script.

    // The script whose UI preferences have been applied, so that they apply only once.
    std::size_t preferences_script_id = 0;
    std::size_t recorded_answer_count = 0;  // How many of this run's answers are processed.

    float scale = 1;  // Overall scale, such as 2 on a HiDPI display. Set by the app.
    bool uses_presenter_view = false;    // In Present mode; see `ShowsPresenterView`.
    bool fullscreen = false;             // The requested state, which the app applies.
    bool can_swap_screens = false;       // A window fills one of several screens. Set by the app.
    bool swaps_screens = false;          // A request, which the app carries out and clears.
    float pointer_zoom = 1;              // Magnification around the pointer, which the app applies.
    raft::course::MockExam mock_exam{};  // It has no questions until it is first opened.
    std::uint32_t today = 0;  // Days since 1970, which seed the mock exam. Set by the app.
    std::string palette_initial_text{};  // The text with which the palette opens.
    std::string toast_text{};  // A brief message, such as why a key did nothing; empty if none.
    bool needs_another_frame = false;              // Set by `DrawScreen` to request another frame.
    float tooltip_seconds_left = kTooltipSeconds;  // Tooltips are hidden at 0.

    bool is_screen_blank = false;                 // The screen is black, and time stands still.
    Recording recording_state = Recording::kOff;  // Set by the app.

    ScreenLayout layout{};  // The layout of the latest frame. Set by `DrawScreen`.

    // Set by `raftarium render`; `bare_layout` also by a link to a bare view.
    std::optional<BareLayout> bare_layout{};  // If set, replaces the normal layout.
    bool allows_partial_positions = false;    // The servers' positions were given for this cluster.
    bool side_panels_open = true;             // Show the logs and the tabbed panel.
    // The user can also clear this, to ask a class. Only an export then gives up the caption's
    // room.
    bool caption_open = true;

    KeyboardFocus keyboard_focus{};
    // The key that a button of the presenter view has queued. It works without
    // `uses_single_key_shortcuts` too.
    ImGuiKey presenter_button_key = ImGuiKey_None;
    // The latest input was a touch, so texts name no key or mouse button.
    bool is_touch_input = false;

    PictureInput picture{};
    std::optional<std::uint64_t> why_event_id{};    // The event that the "why?" card explains.
    std::optional<raft::sim::Goal> why_not_goal{};  // Its card replaces the tabbed panel.
    bool is_screenshot = false;  // Skip animations, and finish incremental work within the frame.

    std::string experiment_arguments =
        "failover";  // The arguments of the `experiment` command shown.

    raft::BugSet changed_rules{};  // On the screen of rules.

    bool show_state_machines = false;    // An export asks for the state machines.
    bool show_disks = false;             // Draw each server's disk and memory beside it.
    bool lists_events = false;           // The Events view lists events instead of milestones.
    bool shows_minor_events = false;     // It lists all events, even minor ones.
    bool scroll_to_why_event = false;    // Requests a scroll to `why_event_id`.
    bool reconstructs_cluster = false;   // Requests that the state editor do so.
    std::string_view rule_handler_id{};  // Requests that the Rules panel show this handler.
    std::string model_checker_query{};   // The query that the model checker should run next.

    std::vector<std::string> command_history{};  // Commands run from the palette, oldest first.

    std::string last_export_path{};  // The file that was exported last, or empty.
    // While a clip or a PowerPoint file is being exported, the fraction that is done. Set by the
    // app.
    std::optional<float> export_progress{};
    // The next frame has no menu, tooltip or toast. The app saves it, and then clears this.
    bool captures_frame = false;
    bool copies_captured_frame = false;  // It goes to the clipboard, and not to a file.
};

// Returns whether the servers are where the user has put them. Positions that were chosen for a
// smaller cluster would put servers on top of each other.
[[nodiscard]] inline bool UsesCustomPositions(const UiState& ui, std::size_t server_count) {
    const std::size_t count = ui.settings.custom_server_positions.size();
    return count > 0 && (ui.allows_partial_positions || count >= server_count);
}

// Returns whether `ui` shows a link's bare view.
[[nodiscard]] inline bool IsEmbedded(const UiState& ui) {
    return ui.bare_layout && ui.bare_layout->is_interactive;
}
// Returns whether the app should show the slide in a second window, and the presenter view in the
// main one. It clears `uses_presenter_view` if that window cannot be opened or is gone.
[[nodiscard]] inline bool ShowsPresenterView(const UiState& ui, const PlaceStack& places) {
    return ui.uses_presenter_view && IsPresenting(places);
}
// Returns the view in `ScreenLayout::logs`: the logs, or the cluster while the logs are enlarged.
// In Present mode, it is the rules if their tab is selected.
[[nodiscard]] ViewKind UpperSideView(const UiState& ui);
// Returns the view in the tabbed panel: `dock_view`, or the first tab if that is shown elsewhere.
[[nodiscard]] ViewKind DockView(const UiState& ui);
// Returns whether `view` is visible in the current layout.
[[nodiscard]] bool Shows(const UiState& ui, ViewKind view);

// `places` are those of the run on screen.
void ApplyToUiState(UiState& ui, PlaceStack& places, const UiIntent& intent);

}  // namespace render::views
