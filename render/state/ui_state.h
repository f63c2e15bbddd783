// UI state: the settings, the open dialogs, the selection and partly typed text. Where the user is
// is not part of it; see place.h.
// Views change hover, menus and scrolling directly; selection,
// theme and "why" change through intents and `ApplyToUiState`.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/course/catalog/student_progress.h"
#include "raft/course/help/glossary.h"
#include "raft/protocol/safety.h"
#include "raft/sim/monitors/goal.h"
#include "raft/verify/model_check/bounds.h"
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

// These are the states of dialogs that other code fills in; see `UiState::DialogState`.

// A glossary term on the screen.
struct Definition {
    static constexpr Dialog kDialog = Dialog::kDefinition;
    const raft::course::GlossaryEntry* entry = nullptr;
    Rect anchor{};
};

struct Evidence {
    static constexpr Dialog kDialog = Dialog::kEvidence;
    raft::Property property{};
};

// A square of `width` by `width` modules, without a margin.
struct QrCode {
    static constexpr Dialog kDialog = Dialog::kQrCode;
    std::size_t width = 0;
    std::vector<bool> is_dark{};  // Row by row.
};

// A question that comes before an intent with which the user could lose something.
struct Confirmation {
    static constexpr Dialog kDialog = Dialog::kConfirmation;
    raft::MsgId title{};
    std::vector<raft::LocalizedText> paragraphs{};
    raft::MsgId button_label{};  // Of the button that posts `Confirm`.
    Intent intent{};
    std::uint64_t run_to_save = 0;  // Unless 0, a further button offers to save this autosave.
};

// ---- UI state ----

// The intents that wait for the view or the window that carries them out; one of each type.
class PendingIntents {
  public:
    template <class One>
    void Put(const One& intent) {
        store_.Of<std::optional<One>>() = intent;
    }
    template <class One>
    [[nodiscard]] std::optional<One> Take() {
        return std::exchange(store_.Of<std::optional<One>>(), std::nullopt);
    }

  private:
    ViewStateStore store_{};
};

// The layout for screenshots and videos: the stage and large text, without controls.
struct BareLayout {
    std::string title{};
    // Defaults to the text of the current page, or else to the sandbox's caption.
    std::optional<std::string> caption{};
    bool main_view_only = false;  // Show only the main view, even in a lesson.
    bool is_interactive = false;  // A link's bare view: keys, context menus and dialogs still work.
};

struct ModelCheckerInput {
    std::string question{};                        // Empty: an example.
    std::optional<raft::verify::Bounds> bounds{};  // Unless they are those of the question.

    bool operator==(const ModelCheckerInput&) const = default;
};

// The state of the window's video recording. `kSaving`: it has stopped, and is still being encoded.
enum class Recording : std::uint8_t { kOff, kOn, kSaving };

// Why there is no link or QR code, if `Settings::link_base_url` and its default are empty.
inline constexpr raft::MsgId kNoSiteAddress{
    raft::_("Enter the address of a Raftarium site in Settings first.")};

// Seconds for which a tooltip stays after the pointer stops moving.
constexpr float kTooltipSeconds = 8;

// The state of the UI that lasts longer than a frame, and that several views share. The app owns
// it. What only one screen or panel needs is in `view_state`.
struct UiState {
    // Puts `dialog` on top. If it is already open, it moves there, and keeps its state.
    void Open(Dialog dialog);
    // Opens the dialog `State::kDialog` with this state.
    template <class State>
    void Open(State state) {
        Open(State::kDialog);
        DialogState<State>() = std::move(state);
    }
    // Does nothing if `dialog` is not open.
    void Close(Dialog dialog);
    // Returns false if no dialog is open.
    bool CloseTopDialog();
    [[nodiscard]] bool IsOpen(Dialog dialog) const;
    [[nodiscard]] std::optional<Dialog> top_dialog() const;
    // Returns a state of the dialog `State::kDialog`, which is value-initialized each time that the
    // dialog opens. The reference is valid until then, even if the dialog closes.
    template <class State>
    [[nodiscard]] State& DialogState() {
        return dialog_states[State::kDialog].template Of<State>();
    }

    // ---- Saved; see app/core/storage/settings_file.h ----

    Settings settings{};
    raft::course::StudentProgress progress{};

    // ---- Dialogs, and the private state of views ----

    // The open dialogs, oldest first, each at most once. Only the last is drawn and takes input.
    std::vector<Dialog> dialogs{};
    std::map<Dialog, ViewStateStore> dialog_states{};
    ViewStateStore view_state{};         // Backs `View::ViewState`.
    ViewStateStore script_view_state{};  // Backs `View::ScriptViewState`; reset for each script.
    PendingIntents pending_intents{};
    bool shows_upright_slide = false;  // The window is much higher than wide, as on a phone.

    // ---- The run ----

    // The script whose UI preferences have been applied, so that they apply only once.
    std::size_t preferences_script_id = 0;
    PictureInput picture{};
    std::optional<std::uint64_t> why_event_id{};    // The event that the "why?" card explains.
    std::optional<raft::sim::Goal> why_not_goal{};  // Its card replaces the tabbed panel.
    // A challenge's goal has the tabbed panel. It is not a `ViewKind`, since other runs lack it.
    bool shows_goal = false;
    // The user can clear this, to ask a class. Only an export then gives up the caption's room.
    bool caption_open = true;
    bool show_disks = false;          // Draw each server's disk and memory beside it.
    bool lists_events = false;        // The Events view lists events instead of milestones.
    bool shows_minor_events = false;  // It lists all events, even minor ones.

    // ---- The input of tools, which links, the analyses and a reload need too ----

    std::string experiment_arguments = "failover";  // As for the `experiment` command.
    raft::BugSet changed_rules{};                   // On the screen of rules.
    ModelCheckerInput model_checker{};
    std::optional<std::size_t> exam_page{};  // The index of the mock exam's page, once it is shown.
    std::string scenario_query{};            // The search in the list of scenarios.

    // ---- The window, which the app keeps in step with these ----

    float scale = 1;         // Overall scale, such as 2 on a HiDPI display.
    float pointer_zoom = 1;  // Magnification around the pointer.
    bool fullscreen = false;
    bool uses_presenter_view = false;  // In Present mode; see `ShowsPresenterView`.
    bool can_swap_screens = false;     // A window fills one of several screens.
    bool is_screen_blank = false;      // The screen is black, and time stands still.
    raft::course::Day today = 0;
    Recording recording_state = Recording::kOff;
    // While a clip or a PowerPoint file is being exported, the fraction that is done.
    std::optional<float> export_progress{};
    std::string last_export_path{};  // The file that was exported last, or empty.

    // ---- The latest frame and its input ----

    ScreenLayout layout{};
    bool needs_another_frame = false;
    // While it waits for the app, frames have no menu, tooltip or toast.
    std::optional<TakeScreenshot> screenshot{};
    std::string toast_text{};  // A brief message, such as why a key did nothing; empty if none.
    float tooltip_seconds_left = kTooltipSeconds;  // Tooltips are hidden at 0.
    KeyboardFocus keyboard_focus{};
    // The key that a button of the presenter view has queued. It works without
    // `uses_single_key_shortcuts` too.
    ImGuiKey presenter_button_key = ImGuiKey_None;
    // The latest input was a touch, so texts name no key or mouse button.
    bool is_touch_input = false;

    // ---- Set by an export; `bare_layout` also by a link to a bare view ----

    std::optional<BareLayout> bare_layout{};  // If set, replaces the normal layout.
    bool is_screenshot = false;    // Skip animations, and finish incremental work within the frame.
    bool side_panels_open = true;  // Show the logs and the tabbed panel.
    bool show_state_machines = false;
    bool allows_partial_positions = false;  // The servers' positions were given for this cluster.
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
