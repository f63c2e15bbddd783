// The table of UI actions, from which the keyboard shortcuts, the command palette and the help
// dialog are generated. The menus and bars in render/panels/bars.cpp name the actions they offer.
//
// A new action is a row in actions.cpp. The field of a toggle belongs in `UiState`, or in
// `Settings` if it is saved.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "raft/sim/script/script.h"
#include "render/state/view.h"

namespace render::views {

// A keyboard shortcut: either a key with exactly these modifiers, or the character `character`,
// however the keyboard layout produces it.
struct KeyChord {
    ImGuiKeyChord keys = ImGuiKey_None;
    char character = 0;
    bool repeats = false;          // Repeats while the key is held.
    bool is_global = false;        // Also works in dialogs and while typing.
    bool is_usual_on_mac = false;  // A Mac shows it instead of the action's first shortcut.

    KeyChord(ImGuiKeyChord key_chord) : keys(key_chord) {}  // NOLINT(google-explicit-constructor)
    KeyChord(char typed_character)
        : character(typed_character) {}  // NOLINT(google-explicit-constructor)
};

// The sections of the action table, in the order shown in the palette and the help dialog.
enum class ActionGroup : std::uint8_t {
    kPlayback,
    kCluster,
    kHistory,
    kTools,
    kViews,
    kAppearance,
    kProgram
};

// Identifies the actions that have a button or a menu item. All others are `kOther`.
enum class Action : std::uint8_t {
    kOther,
    kPlay,
    kStep,
    kBack,
    kSmallStep,
    kSmallBack,
    kCaption,
    kPropose,
    kRead,
    kCrash,
    kRestartServer,
    kPartition,
    kHeal,
    kRandomFaults,
    kSnapshot,
    kMembers,
    kOptions,
    kUndo,
    kRedo,
    kRestart,
    kBranches,
    kOpen,
    kRecentWork,
    kSave,
    kSaveProgress,
    kScreenshot,
    kCopyImage,
    kExport,
    kCopyLink,
    kQrCode,
    kRecord,
    kStopRecording,
    kRules,
    kStateEditor,
    kModelChecker,
    kExperiments,
    kPresent,
    kStartPresenting,
    kAllSlides,
    kPresenterView,
    kFullScreen,
    kSwapScreens,
    kLanguage,
    kSandbox,
    kCourse,
    kScenarios,
    kTools,
    kPalette,
    kShare,
    kMenu,
    kSettings,
    kHelp,
    kLegend,
    kQuit  // The web app does not have it.
};

// Where an action is available. `kTasks`: outside lessons, and in a lesson while the reader
// controls the cluster. `kSandbox`: outside lessons and slides, since those have no panels.
enum class ActionScope : std::uint8_t { kEverywhere, kTasks, kSandbox };

// One UI action: its labels, its shortcuts and its handler.
struct ActionSpec {
    MsgId title{};
    MsgId description{};
    std::vector<KeyChord> chords{};  // The first is displayed. Most actions have none.
    std::function<void(const View&)> handler{};
    // Returns why the action is disabled, or an empty message if it is enabled.
    std::function<MsgId(const View&)> disabled_reason{};
    std::function<bool(const View&)> is_on{};  // For toggles: the current state.
    Action id = Action::kOther;
    ActionGroup group = ActionGroup::kPlayback;
    bool toggles_dialog = false;            // Toggles a dialog or a screen.
    std::optional<ActionScope> scope = {};  // Defaults to the scope of its group.
    // The commands that it can give, as words. A challenge offers it only if it allows one of them.
    std::string_view keywords{};
};

// Returns all actions, sorted by group.
[[nodiscard]] std::span<const ActionSpec> Actions();
// REQUIRES: `action` is not `kOther`.
[[nodiscard]] const ActionSpec& SpecOf(Action action);
[[nodiscard]] MsgId NameOf(ActionGroup group);

// Returns false if the run is a challenge that does not allow the action.
[[nodiscard]] bool IsOffered(const View& view, const ActionSpec& spec);
// Returns why the action is disabled, including by a lesson; empty if it is enabled.
[[nodiscard]] MsgId DisabledReason(const View& view, const ActionSpec& spec);
// Returns why the speed cannot be changed; empty if it can.
[[nodiscard]] MsgId WhyNoSpeed(const View& view);
// Return the state of a toggle; false for an action that is not a toggle.
[[nodiscard]] bool IsOn(const View& view, const ActionSpec& spec);
[[nodiscard]] bool IsOn(const View& view, Action action);
// Runs the action, or sets `UiState::toast_text` to the reason why it is disabled.
void Perform(const View& view, const ActionSpec& spec);
void Perform(const View& view, Action action);

// ---- Typed input ----

// Owns the server count and the names of the servers, branches and bookmarks that a typed line may
// refer to.
struct NamesInScope {
    explicit NamesInScope(const View& view);
    [[nodiscard]] raft::sim::ParseContext parse_context() const {
        return {.server_count = server_count,
                .branches = branches,
                .bookmarks = bookmarks,
                .server_names = server_names,
                .names_hide_ids = true};
    }

    std::uint32_t server_count = 0;
    std::vector<raft::sim::ServerName> server_names{};
    std::vector<std::string> branches{};
    std::vector<std::string> bookmarks{};
};

// A parsed line of input: the intent to post, a syntax error, or both.
struct TypedInput {
    // Set for a command even if it has a syntax error; the app then reports the error.
    std::optional<Intent> intent{};
    std::optional<raft::sim::SyntaxError> error{};
    // The line is well-formed, and `error` says why it cannot run here.
    bool is_unavailable = false;
    std::string canonical_text{};       // The line in canonical form.
    raft::LocalizedText description{};  // Of the command, or else a warning about the line.
    bool has_warning = false;
};
// Parses a command, or a query such as `why` whose intent opens the view that answers it. A write
// may be spelled as on screen: `x = 3`. A blank line gives neither an intent nor an error.
[[nodiscard]] TypedInput ParseTypedInput(const View& view, std::string_view typed_text);
// Runs a line as if it were typed in the palette, or shows its error.
void RunTypedLine(const View& view, std::string_view line);

// Returns the localized label of the action's first shortcut, such as "Ctrl K", "Cmd K" on a Mac,
// or "空格"; "" if it has none.
[[nodiscard]] std::string ShortcutLabel(const ActionSpec& spec, Language language);
[[nodiscard]] std::string ShortcutLabel(Action action, Language language);
// The same for the first shortcut that the user has not switched off.
[[nodiscard]] std::string ShortcutLabel(const ActionSpec& spec, const UiState& ui);

// Returns whether the key of `digit`, 0 to 9, was pressed as a shortcut in this frame.
[[nodiscard]] bool IsDigitPressed(const UiState& ui, int digit);

// Returns whether a job is running, or has finished and its dialog is still open.
[[nodiscard]] bool IsJobActive(const View& view);
// Returns whether a dialog or a screen covers the panels and blocks their shortcuts.
[[nodiscard]] bool IsModalOpen(const View& view);

// Handles this frame's keys: action shortcuts, digits that select a server, and Escape, which
// closes one thing at a time. In a dialog, only `is_global` shortcuts and the dialog's own work. In
// a text field, only `is_global` shortcuts with Ctrl or a function key work.
void HandleKeys(const View& view);

}  // namespace render::views
