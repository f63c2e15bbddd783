// The table of UI actions, and the keyboard handling that triggers them.
#include "render/actions/actions.h"

#include <algorithm>
#include <array>
#include <initializer_list>
#include <utility>

#include "raft/base/text.h"
#include "raft/course/challenges/challenge.h"
#include "raft/explain/rules/rules.h"
#include "raft/sim/commands/history_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "render/actions/cluster_actions.h"
#include "render/actions/narration_actions.h"
#include "render/picture/parts/cluster_display.h"
#include "render/state/view_kinds.h"

namespace render::views {

namespace {

namespace explain = raft::explain;
namespace sim = raft::sim;

constexpr int kCtrl = ImGuiMod_Ctrl;
constexpr int kShift = ImGuiMod_Shift;
constexpr int kAlt = ImGuiMod_Alt;

// ---- Helpers for building the table ----

KeyChord Repeating(KeyChord chord) {
    chord.repeats = true;
    return chord;
}

KeyChord Global(KeyChord chord) {
    chord.is_global = true;
    return chord;
}

KeyChord ForMac(KeyChord chord) {
    chord.is_usual_on_mac = true;
    return chord;
}

// Browsers reserve some shortcuts, so the web app uses `web_key` instead.
ImGuiKeyChord DesktopOrWebKey([[maybe_unused]] ImGuiKeyChord desktop_key,
                              [[maybe_unused]] ImGuiKeyChord web_key) {
#ifdef __EMSCRIPTEN__
    return web_key;
#else
    return desktop_key;
#endif
}

auto PostsIntent(const Intent& intent) {
    return [=](const View& view) { view.PostIntent(intent); };
}

auto PostsCommand(const sim::Command& command) {
    return PostsIntent(command);
}

ActionSpec MakeAction(MsgId title, MsgId description, std::vector<KeyChord> chords,
                      std::function<void(const View&)> handler,
                      std::function<MsgId(const View&)> disabled_reason = {},
                      std::function<bool(const View&)> is_on = {}) {
    return {title,
            description,
            std::move(chords),
            std::move(handler),
            std::move(disabled_reason),
            std::move(is_on)};
}

ActionSpec Switch(MsgId title, MsgId description, bool UiState::*field,
                  std::vector<KeyChord> chords = {}) {
    const auto toggle = [=](const View& view) { view.ui.*field = !(view.ui.*field); };
    return MakeAction(title, description, std::move(chords), toggle, {},
                      [=](const View& view) { return view.ui.*field; });
}

ActionSpec Switch(MsgId title, MsgId description, bool Settings::*field) {
    const auto toggle = [=](const View& view) {
        view.ui.settings.*field = !(view.ui.settings.*field);
    };
    return MakeAction(title, description, {}, toggle, {},
                      [=](const View& view) { return view.ui.settings.*field; });
}

// Toggles a dialog.
ActionSpec DialogAction(MsgId title, MsgId description, std::vector<KeyChord> chords, Dialog dialog,
                        Action id = Action::kOther) {
    const auto is_on = [=](const View& view) { return view.ui.top_dialog() == dialog; };
    const auto toggle = [=](const View& view) {
        if (is_on(view)) return view.ui.Close(dialog);
        if (dialog == Dialog::kOpen && view.app_state.choose_file)
            return view.app_state.choose_file();
        view.ui.Open(dialog);
    };
    ActionSpec spec = MakeAction(title, description, std::move(chords), toggle, {}, is_on);
    spec.id = id;
    spec.toggles_dialog = true;
    return spec;
}

// Opens or closes a screen.
ActionSpec ScreenAction(MsgId title, MsgId description, std::vector<KeyChord> chords, Screen screen,
                        Action id) {
    const auto is_on = [=](const View& view) {
        return view.screen() == screen && view.ui.dialogs.empty();
    };
    const auto toggle = [=](const View& view) {
        if (!is_on(view)) return view.Open(screen);
        view.PostIntent(Return{});
    };
    ActionSpec spec = MakeAction(title, description, std::move(chords), toggle, {}, is_on);
    spec.id = id;
    spec.toggles_dialog = true;
    return spec;
}

ActionSpec WithId(Action id, ActionSpec spec) {
    spec.id = id;
    return spec;
}

ActionSpec WithScope(ActionScope scope, ActionSpec spec) {
    spec.scope = scope;
    return spec;
}

// ---- Playback ----

void AppendSpeedActions(std::vector<ActionSpec>& specs) {
    const auto change_by = [](explain::Speed (*change)(explain::Speed)) {
        return [=](const View& view) { view.PostIntent(SetSpeed{change(view.app_state.speed)}); };
    };
    specs.push_back(
        WithScope(ActionScope::kTasks, MakeAction(_("Faster"), _("Increase the playback speed."),
                                                  {'+'}, change_by(explain::Faster), WhyNoSpeed)));
    specs.push_back(
        WithScope(ActionScope::kTasks, MakeAction(_("Slower"), _("Decrease the playback speed."),
                                                  {'-'}, change_by(explain::Slower), WhyNoSpeed)));
}

std::vector<ActionSpec> PlaybackActions() {
    using sim::StepUnit;
    const auto play = [](const View& view) {
        view.PostIntent(view.app_state.playing ? Intent{Pause{}} : Play{});
    };
    // Presentation clickers send either the page keys or the arrow keys.
    std::vector<ActionSpec> specs{
        WithId(Action::kPlay, MakeAction(_("Play or pause"), _("Start or pause the simulation."),
                                         {ImGuiKey_Space}, play)),
        WithId(Action::kStep,
               MakeAction(_("Step forward"),
                          _("Show the next round, such as the votes of an election."),
                          {Repeating(ImGuiKey_RightArrow), Repeating(ImGuiKey_PageDown)},
                          PostsIntent(StepForward{}))),
        WithId(Action::kBack,
               MakeAction(_("Step back"), _("Go back by one round."),
                          {Repeating(ImGuiKey_LeftArrow), Repeating(ImGuiKey_PageUp)},
                          PostsIntent(StepBack{}))),
        WithId(Action::kSmallStep,
               MakeAction(_("Small step"), _("Handle only the next message, timer or action."),
                          {Repeating(kShift | ImGuiKey_RightArrow)},
                          PostsIntent(StepForward{sim::StepSize::kInput}))),
        WithId(Action::kSmallBack,
               MakeAction(_("Small step back"), _("Go back by one message, timer or action."),
                          {Repeating(kShift | ImGuiKey_LeftArrow)},
                          PostsIntent(StepBack{sim::StepSize::kInput}))),
    };
    const auto add_jumps = [&](StepUnit unit, MsgId next_title, MsgId description,
                               MsgId previous_title) {
        specs.push_back(MakeAction(next_title, description, {}, PostsIntent(StepToNext{unit})));
        specs.push_back(MakeAction(previous_title, _("Go back to just before the latest one."), {},
                                   PostsCommand(sim::GoBack{unit})));
    };
    add_jumps(StepUnit::kViolation, _("Next violation"),
              _("Run until a safety property is violated."), _("Previous violation"));
    // The remaining actions are disabled in lessons, which have their own pace and bookmarks.
    const std::size_t first_sandbox_action = specs.size();
    add_jumps(StepUnit::kBookmark, _("Next bookmark"), _("Run until the next bookmark."),
              _("Previous bookmark"));
    specs.push_back(MakeAction(_("Go to the start"), _("Go to the start of this run."),
                               {ImGuiKey_Home},
                               PostsCommand(sim::GoTo{.kind = sim::GoTo::Kind::kStart})));
    specs.push_back(MakeAction(_("Go to the end"), _("Go to the latest point of this branch."),
                               {ImGuiKey_End},
                               PostsCommand(sim::GoTo{.kind = sim::GoTo::Kind::kEnd})));
    for (std::size_t i = first_sandbox_action; i < specs.size(); ++i)
        specs[i].scope = ActionScope::kSandbox;
    AppendSpeedActions(specs);
    return specs;
}

// ---- History and export ----

// A counterexample has the layout of a lesson, but the user has not opened one.
MsgId NotAvailableInLesson(const View& view) {
    return view.app_state.narration.kind == RunKind::kCounterexample
               ? _("Not available in a counterexample.")
               : _("Not available during a lesson.");
}

std::vector<ActionSpec> HistoryActions() {
    ActionSpec undo =
        MakeAction(_("Undo"), _("Undo the last action."), {Repeating(kCtrl | ImGuiKey_Z)},
                   PostsCommand(sim::Undo{}), [](const View& view) {
                       if (view.app_state.narration.task_has_actions) return MsgId();
                       return view.app_state.undo_text.empty() ? _("Nothing to undo.") : MsgId();
                   });
    ActionSpec redo =
        MakeAction(_("Redo"), _("Repeat the action that was undone."),
                   {Repeating(kCtrl | ImGuiKey_Y), ForMac(Repeating(kCtrl | kShift | ImGuiKey_Z))},
                   PostsCommand(sim::Redo{}), [](const View& view) {
                       if (view.app_state.narration.task_is_rewound) return MsgId();
                       return view.app_state.redo_text.empty() ? _("Nothing to redo.") : MsgId();
                   });
    return {
        WithId(Action::kUndo, std::move(undo)),
        WithId(Action::kRedo, std::move(redo)),
        WithId(Action::kRestart,
               MakeAction(_("Start over"),
                          _("Begin again without your actions. The sandbox keeps its options."),
                          {DesktopOrWebKey(kCtrl, kShift) | ImGuiKey_R}, PostsIntent(Restart{}))),
        WithScope(
            ActionScope::kSandbox,
            DialogAction(_("Add a bookmark"), _("Name the current moment to return to it later."),
                         {}, Dialog::kBookmark)),
        WithScope(
            ActionScope::kSandbox,
            DialogAction(
                _("History"),
                _("Return to a bookmark, or to a run that you left by acting at an earlier time."),
                {}, Dialog::kBranches, Action::kBranches)),
        WithScope(ActionScope::kSandbox,
                  DialogAction(_("Save as a script"),
                               _("Save the run with all its branches as a script file."),
                               {kCtrl | ImGuiKey_S}, Dialog::kSave, Action::kSave)),
        WithId(Action::kCopyLink,
               MakeAction(_("Copy link"), _("Copy a URL that opens this moment."), {},
                          PostsIntent(CopyLink{}),
                          [](const View& view) {
                              return Unless(view.app_state.can_copy_links, kNoSiteAddress);
                          })),
#ifdef __EMSCRIPTEN__
        DialogAction(_("Export a figure"), _("Save moments of the run as one SVG or PNG figure."),
                     {}, Dialog::kExport, Action::kExport),
#else
        DialogAction(_("Export a figure, clip or slides"),
                     _("Save moments of the run as a figure, a part of it as a GIF or MP4 video, "
                       "or its steps as slides."),
                     {}, Dialog::kExport, Action::kExport),
#endif
    };
}

std::vector<ActionSpec> QrCodeActions() {
    const auto show = [](const View& view) {
        view.PostIntent(Pause{});
        view.PostIntent(ShowQrCode{});
    };
    const auto disabled_reason = [](const View& view) {
        if (!view.app_state.can_copy_links) return kNoSiteAddress;
        return view.app_state.has_web_address
                   ? MsgId()
                   : _("A QR code needs the address of a published web app.");
    };
    return {WithId(Action::kQrCode, MakeAction(_("Show a QR code"),
                                               _("Let the class open this moment on their phones."),
                                               {}, show, disabled_reason))};
}

std::vector<ActionSpec> ScreenshotActions() {
    const auto why_no_copy = [](const View& view) {
        return Unless(view.app_state.can_copy_images, _("Not available on this system."));
    };
    return {
        WithId(Action::kScreenshot,
               MakeAction(_("Take a screenshot"), _("Save the window as a PNG image."),
                          {Global(ImGuiKey_F8)}, PostsIntent(TakeScreenshot{}))),
        WithId(Action::kCopyImage,
               MakeAction(_("Copy image"), _("Copy a screenshot of the window to the clipboard."),
                          {}, PostsIntent(TakeScreenshot{.is_copied = true}), why_no_copy))};
}

std::vector<ActionSpec> RecordingActions() {
    return {
        WithId(Action::kRecord,
               MakeAction(_("Record the window"),
                          _("Record a video of everything that the window shows."), {},
                          PostsIntent(RecordVideo{.starts = true}),
                          [](const View& view) {
                              return view.ui.recording_state == Recording::kOff
                                         ? MsgId()
                                         : _("A recording is already in progress.");
                          })),
        WithId(Action::kStopRecording,
               MakeAction(_("Stop recording"), _("End the recording and save the video."),
                          {Global(ImGuiKey_F9)}, PostsIntent(RecordVideo{}),
                          [](const View& view) {
                              return view.ui.recording_state == Recording::kOn
                                         ? MsgId()
                                         : _("Nothing is being recorded.");
                          })),
    };
}

// ---- Tools ----

std::vector<ActionSpec> ToolActions() {
    ActionSpec rules = ScreenAction(
        _("Change a rule"),
        _("All of Figure 2 on one page. Print it, or change a rule and find out what goes wrong."),
        {}, Screen::kRules, Action::kRules);
    rules.handler = [toggle = rules.handler](const View& view) {
        // The screen keeps its changes, unless the cluster has its own.
        const raft::BugSet& bugs = view.cluster.options().node.bugs;
        if (!bugs.empty()) view.ui.changed_rules = bugs;
        toggle(view);
    };
    return {
        rules,
        ScreenAction(_("State editor"),
                     _("Type or paste a table of logs, to run it, draw it or get its answer key."),
                     {}, Screen::kStateEditor, Action::kStateEditor),
        WithScope(ActionScope::kSandbox,
                  ScreenAction(_("Model checker"),
                               _("Search all runs within given bounds for a state or a violation."),
                               {}, Screen::kModelChecker, Action::kModelChecker)),
        ScreenAction(_("Experiments"),
                     _("Measure many runs, for example to reproduce Figure 16 of the paper."), {},
                     Screen::kExperiments, Action::kExperiments),
    };
}

// ---- Panels and views ----

void IntoDock(const View& view, ViewKind kind) {
    UiState& ui = view.ui;
    if (view.place().in_present_mode && kind != ViewById("logs") && kind != ViewById("rules"))
        view.PostIntent(SetPresentMode{false});
    ui.why_not_goal.reset();
    ui.shows_goal = false;
    if (ui.settings.stage_view == kind || kind == ViewById("ring"))
        PutOnStage(ui, ViewById("ring"));
    if (kind != ViewById("ring")) ui.settings.dock_view = kind;
}

// Does nothing while presenting, because a clicker's start button sends its keys again and again.
void StartPresenting(const View& view) {
    view.PostIntent(SetPresentMode{true});
    // After its last page, a lecture has become an ordinary run.
    if (view.app_state.narration.kind == RunKind::kLecture &&
        view.app_state.narration.page_count == 0)
        view.PostIntent(Restart{});
}

ActionSpec PresentAction() {
    const auto is_on = [](const View& view) { return view.place().in_present_mode; };
    const auto toggle = [=](const View& view) { view.PostIntent(SetPresentMode{!is_on(view)}); };
    return WithId(
        Action::kPresent,
        MakeAction(_("Present"), _("Show only the cluster, the logs and a large caption."),
                   {ImGuiKey_F}, toggle, {}, is_on));
}

ActionSpec PresenterViewAction() {
    const auto toggle = [](const View& view) {
        view.ui.uses_presenter_view = !view.ShowsPresenterView();
        if (!HasLessonLayout(view.app_state.narration.kind)) StartPresenting(view);
    };
    const auto disabled_reason = [](const View& view) {
        if (IsPresenting(view.app_state.places)) return MsgId();
        return HasLessonLayout(view.app_state.narration.kind) ? NotAvailableInLesson(view)
                                                              : MsgId();
    };
    return WithScope(
        ActionScope::kEverywhere,
        WithId(Action::kPresenterView,
               MakeAction(_("Presenter view"),
                          _("Show the slide in a second window, and your notes in this one."),
                          {ImGuiKey_V}, toggle, disabled_reason, &View::ShowsPresenterView)));
}

ActionSpec SwapScreensAction() {
    const auto disabled_reason = [](const View& view) {
        return Unless(view.ui.can_swap_screens,
                      _("Available in the desktop program with two screens, in full screen or in "
                        "the presenter view."));
    };
    return WithId(Action::kSwapScreens,
                  MakeAction(_("Swap screens"),
                             _("Move the slide, or the full-screen window, to the other screen."),
                             {}, PostsIntent(SwapScreens{}), disabled_reason));
}

ActionSpec CaptionAction() {
    ActionSpec spec =
        Switch(_("Show or hide the caption"),
               _("Hide the caption to ask the class what has happened."), &UiState::caption_open);
    spec.disabled_reason = [](const View& view) {
        return Unless(!view.ShowsPageText(), _("Not available on this page."));
    };
    return WithScope(ActionScope::kEverywhere, WithId(Action::kCaption, std::move(spec)));
}

std::vector<ActionSpec> ViewActions() {
    ActionSpec all_slides =
        DialogAction(_("All slides"), _("Show an overview of the slides, and go to one of them."),
                     {ImGuiKey_G}, Dialog::kAllSlides, Action::kAllSlides);
    all_slides.disabled_reason = [](const View& view) {
        return view.OnSlide() ? MsgId() : _("Available only while slides are presented.");
    };
    std::vector<ActionSpec> specs{
        PresentAction(),
        WithId(Action::kStartPresenting,
               MakeAction(_("Start or resume presenting"),
                          _("Enter Present mode, at the current slide of a lecture."),
                          {ImGuiKey_F5, kShift | ImGuiKey_F5}, StartPresenting)),
        all_slides,
        PresenterViewAction(),
        CaptionAction(),
        MakeAction(
            _("Show nextIndex"), _("Mark the leader's nextIndex and matchIndex in each log."), {},
            [](const View& view) {
                view.input.logs_show_progress = !view.input.logs_show_progress;
            },
            {}, [](const View& view) { return view.ui.picture.logs_show_progress; }),
        Switch(_("Show disk and memory"),
               _("Show what each server has persisted, and what a crash would lose."),
               &UiState::show_disks),
    };
    for (std::size_t i = 0; i < std::size(kViewSpecs); ++i) {
        const auto kind = static_cast<ViewKind>(i);
        const ViewSpec& spec = kViewSpecs[i];
        specs.push_back(MakeAction(
            spec.dock_action_title, spec.description, {},
            [=](const View& view) { IntoDock(view, kind); }, {},
            [=](const View& view) { return Shows(view.ui, kind); }));
        specs.push_back(MakeAction(
            spec.stage_action_title, spec.description, {},
            [=](const View& view) { PutOnStage(view.ui, kind); }, {},
            [=](const View& view) { return view.ui.settings.stage_view == kind; }));
    }
    for (const raft::explain::RuleHandler& handler : raft::explain::RuleHandlers()) {
        specs.push_back(MakeAction(handler.name, _("Show these rules in the Rules panel."), {},
                                   [&handler](const View& view) {
                                       if (!Shows(view.ui, ViewById("rules")))
                                           IntoDock(view, ViewById("rules"));
                                       view.PostIntent(ShowRuleHandler{handler.id});
                                       view.ui.needs_another_frame = true;
                                   }));
    }
    specs.push_back(WithScope(
        ActionScope::kEverywhere,
        MakeAction(_("Arrange servers in a ring"), _("Change where the servers are drawn."), {},
                   PostsIntent(PlaceServers{}), {}, [](const View& view) {
                       return view.ui.settings.custom_server_positions.empty();
                   })));
    return specs;
}

// ---- Appearance ----

constexpr std::array<float, 8> kSizeFactors{1, 1.1F, 1.25F, 1.5F, 1.75F, 2, 2.5F, 3};

void MakeLarger(const View& view) {
    float& size = view.ui.settings.user_ui_scale;
    const auto next = std::upper_bound(kSizeFactors.begin(), kSizeFactors.end(), size + 0.01F);
    size = next == kSizeFactors.end() ? kSizeFactors.back() : *next;
}

void MakeSmaller(const View& view) {
    float& size = view.ui.settings.user_ui_scale;
    const auto next = std::lower_bound(kSizeFactors.begin(), kSizeFactors.end(), size - 0.01F);
    size = next == kSizeFactors.begin() ? kSizeFactors.front() : *(next - 1);
}

std::vector<ActionSpec> AppearanceActions() {
    const MsgId resize_description = _("Change the size of all text and controls.");
    const auto theme = [](MsgId title, MsgId description, ThemeKind kind) {
        const auto choose = [=](const View& view) { view.ui.settings.theme = kind; };
        return MakeAction(title, description, {}, choose, {},
                          [=](const View& view) { return view.ui.settings.theme == kind; });
    };
    return {
        MakeAction(_("Switch theme"), _("Cycle through the light, dark and projector themes."), {},
                   PostsIntent(ToggleTheme{})),
        theme(_("Light theme"), _("Dark text on a light background."), ThemeKind::kLight),
        theme(_("Dark theme"), _("Light text on a dark background."), ThemeKind::kDark),
        theme(_("Projector theme"), _("High contrast, and 50% larger."), ThemeKind::kProjector),
        WithId(Action::kLanguage,
               MakeAction(_("Language: English / Chinese"), _("Switch the interface language."), {},
                          [](const View& view) {
                              view.ui.settings.language =
                                  raft::explain::NextLanguage(view.ui.settings.language);
                          })),
        Switch(_("Classroom names"),
               _("Name the servers after students, and call the leader the class monitor."),
               &Settings::uses_classroom_names),
        Switch(_("Reduced motion"), _("Turn off decorative animations."),
               &Settings::reduced_motion),
        Switch(_("Suggestions"), _("Suggest what to try next in the sandbox."),
               &Settings::shows_suggestions),
        Switch(_("Single-key shortcuts"),
               _("Use single letters, digits and punctuation as shortcuts."),
               &Settings::uses_single_key_shortcuts),
        MakeAction(_("Zoom in"), resize_description,
                   {Global(Repeating(kCtrl | ImGuiKey_Equal)),
                    Global(Repeating(kCtrl | kShift | ImGuiKey_Equal)),
                    Global(Repeating(kCtrl | ImGuiKey_KeypadAdd))},
                   MakeLarger),
        MakeAction(_("Zoom out"), resize_description,
                   {Global(Repeating(kCtrl | ImGuiKey_Minus)),
                    Global(Repeating(kCtrl | ImGuiKey_KeypadSubtract))},
                   MakeSmaller),
        MakeAction(_("Reset zoom"), resize_description, {},
                   [](const View& view) { view.ui.settings.user_ui_scale = 1; }),
        MakeAction(_("Magnifier"), _("Magnify the area around the pointer. Press Esc to stop."), {},
                   [](const View& view) {
                       view.ui.pointer_zoom =
                           view.ui.pointer_zoom >= 3 ? 1 : view.ui.pointer_zoom + 1;
                   }),
        // Presentation remotes send one of these two keys.
        Switch(_("Blank the screen"), _("Show a black screen until the next key or click."),
               &UiState::is_screen_blank, {ImGuiKey_B, ImGuiKey_Period}),
        // On a Mac, F11 shows the desktop.
        WithId(Action::kFullScreen,
               Switch(_("Full screen"), _("Fill the whole screen."), &UiState::fullscreen,
                      {Global(ImGuiKey_F11), ForMac(Global(kCtrl | kShift | ImGuiKey_F))})),
        SwapScreensAction(),
    };
}

// ---- Application ----

void GoToSandbox(const View& view) {
    view.ui.dialogs.clear();
    view.PostIntent(OpenSandbox{});
}

void GoToCourse(const View& view) {
    view.Open(Screen::kStart);
}

std::vector<ActionSpec> ProgramActions() {
    ActionSpec legend = DialogAction(_("Legend"), _("Explain the symbols of the cluster picture."),
                                     {}, Dialog::kLegend, Action::kLegend);
    legend.disabled_reason = [](const View& view) {
        return Unless(view.screen() == Screen::kRun, _("Not available on this page."));
    };
    return {
        WithId(Action::kSandbox,
               MakeAction(_("Sandbox"), _("Experiment freely with a cluster."), {}, GoToSandbox)),
        WithId(Action::kCourse,
               MakeAction(_("Course"), _("Open the start page with all lessons."), {}, GoToCourse)),
        WithId(Action::kScenarios,
               MakeAction(_("Scenarios"), _("Open a prepared scenario."), {},
                          [](const View& view) { view.Open(Screen::kScenarios); })),
        MakeAction(_("Mock exam"), _("Answer one question on each topic, and get a score."), {},
                   [](const View& view) { view.Open(Screen::kMockExam); }),
        DialogAction(_("Tools"), _("Analyze this run or many runs."), {}, Dialog::kToolsMenu,
                     Action::kTools),
        DialogAction(_("Command palette"),
                     _("Search the course and all actions, or type a command."),
                     {Global(kCtrl | ImGuiKey_K), '/'}, Dialog::kPalette, Action::kPalette),
        DialogAction(_("Open file…"),
                     _("Open a script, a saved run, a JSON trace or your saved progress."),
                     {Global(kCtrl | ImGuiKey_O)}, Dialog::kOpen, Action::kOpen),
        WithId(Action::kSaveProgress, MakeAction(_("Save course progress"),
                                                 _("Save your finished lessons and results as a "
                                                   "file, for a backup or another device."),
                                                 {}, PostsIntent(SaveProgress{}))),
        DialogAction(_("Recent work"), _("Resume a run in which you have acted."), {},
                     Dialog::kRecentWork, Action::kRecentWork),
        DialogAction(_("Share"), _("Links, screenshots, figures and videos."), {},
                     Dialog::kShareMenu, Action::kShare),
        DialogAction(_("Menu"), _("Help, files and settings."), {}, Dialog::kMainMenu,
                     Action::kMenu),
        DialogAction(_("Settings"), _("Language, theme, size and the address for links."), {},
                     Dialog::kSettings, Action::kSettings),
        DialogAction(_("Keyboard and mouse"), _("List the shortcuts and gestures."),
                     {'?', Global(ImGuiKey_F1)}, Dialog::kHelp, Action::kHelp),
        legend,
#ifndef __EMSCRIPTEN__
        WithId(Action::kQuit,
               MakeAction(_("Quit"), _("Your runs and your progress are saved automatically."),
                          {Global(kCtrl | ImGuiKey_Q)}, PostsIntent(Quit{}))),
#endif
    };
}

std::vector<ActionSpec> AllActions() {
    std::vector<ActionSpec> all_specs;
    const auto add = [&](ActionGroup group, ActionScope scope,
                         const std::vector<ActionSpec>& specs) {
        for (const ActionSpec& spec : specs) {
            ActionSpec& added_spec = all_specs.emplace_back(spec);
            added_spec.group = group;
            added_spec.scope = spec.scope.value_or(scope);
        }
    };
    add(ActionGroup::kPlayback, ActionScope::kTasks, PlaybackActions());
    add(ActionGroup::kCluster, ActionScope::kTasks, ClusterActions());
    add(ActionGroup::kHistory, ActionScope::kEverywhere, HistoryActions());
    add(ActionGroup::kHistory, ActionScope::kEverywhere, QrCodeActions());
    add(ActionGroup::kHistory, ActionScope::kEverywhere, RecordingActions());
    add(ActionGroup::kTools, ActionScope::kEverywhere, ToolActions());
    add(ActionGroup::kViews, ActionScope::kSandbox, ViewActions());
    add(ActionGroup::kAppearance, ActionScope::kEverywhere, AppearanceActions());
    add(ActionGroup::kProgram, ActionScope::kEverywhere, ScreenshotActions());
    add(ActionGroup::kProgram, ActionScope::kEverywhere, ProgramActions());
    return all_specs;
}

}  // namespace

std::span<const ActionSpec> Actions() {
    static const std::vector<ActionSpec> specs = AllActions();
    return specs;
}

const ActionSpec& SpecOf(Action action) {
    const auto specs = Actions();
    return *std::find_if(specs.begin(), specs.end(),
                         [&](const ActionSpec& spec) { return spec.id == action; });
}

MsgId NameOf(ActionGroup group) {
    switch (group) {
        case ActionGroup::kPlayback:
            return _("Playback");
        case ActionGroup::kCluster:
            return _("Cluster");
        case ActionGroup::kHistory:
            return _("History");
        case ActionGroup::kTools:
            return _("Tools");
        case ActionGroup::kViews:
            return _("View");
        case ActionGroup::kAppearance:
            return _("Appearance");
        case ActionGroup::kProgram:
            return _("Application");
    }
    RAFT_CHECK(false);
}

bool IsOffered(const View& view, const ActionSpec& spec) {
    const raft::course::Challenge* const challenge = view.app_state.challenge;
    return challenge == nullptr || spec.keywords.empty() ||
           std::ranges::any_of(raft::SplitWords(spec.keywords),
                               [&](std::string_view word) { return challenge->Allows(word); });
}

MsgId DisabledReason(const View& view, const ActionSpec& spec) {
    if (!IsOffered(view, spec)) return _("This challenge does not allow that.");
    // The class would see whichever run was open last.
    const bool presents = spec.id == Action::kPresent || spec.id == Action::kStartPresenting ||
                          spec.id == Action::kPresenterView;
    if (presents && IsCourseScreen(view.screen())) return _("Open a lecture or the sandbox first.");
    if (view.InLessonOrSlide() && spec.scope == ActionScope::kSandbox) {
        if (IsCourseScreen(view.screen())) return _("Open the sandbox first.");
        if (!view.OnSlide()) return NotAvailableInLesson(view);
        if (spec.id != Action::kPresent && spec.id != Action::kSave &&
            spec.id != Action::kStartPresenting && spec.id != Action::kAllSlides)
            return _("Not available in Present mode.");
    }
    if (view.InLessonOrSlide() && spec.scope == ActionScope::kTasks && !view.StudentHasControl()) {
        if (!view.AcceptsActions()) return view.app_state.narration.WhyNoSideRun();
        if (spec.group != ActionGroup::kCluster)
            return _("Act on the cluster first, to start a run of your own.");
    }
    const bool runs_cluster = spec.id == Action::kPlay || spec.id == Action::kModelChecker;
    if ((spec.group == ActionGroup::kCluster && view.cluster.is_read_only()) ||
        (runs_cluster && view.cluster.is_draw_only()))
        return view.cluster.WhyReadOnly();
    return spec.disabled_reason ? spec.disabled_reason(view) : MsgId();
}

MsgId WhyNoSpeed(const View& view) {
    const Narration& narration = view.app_state.narration;
    return narration.state != Narration::State::kInactive && !narration.in_side_run
               ? _("A narrated scenario plays at its own speed.")
               : MsgId();
}

bool IsOn(const View& view, const ActionSpec& spec) {
    return spec.is_on && spec.is_on(view);
}

bool IsOn(const View& view, Action action) {
    return IsOn(view, SpecOf(action));
}

void Perform(const View& view, const ActionSpec& spec) {
    const MsgId reason = DisabledReason(view, spec);
    view.ui.toast_text = reason.empty() ? "" : view.Say(reason);
    if (!reason.empty()) return;
    // These groups act on the cluster or its panels, which a screen would hide.
    if (spec.group < ActionGroup::kAppearance && spec.group != ActionGroup::kTools &&
        view.screen() != Screen::kRun)
        view.Open(Screen::kRun);
    spec.handler(view);
}

void Perform(const View& view, Action action) {
    Perform(view, SpecOf(action));
}

// ---- The keyboard ----

static bool IsFunctionKey(int key) {
    return key >= ImGuiKey_F1 && key <= ImGuiKey_F12;
}

std::string ShortcutLabel(const ActionSpec& spec, Language language) {
    if (spec.chords.empty()) return {};
    // On a Mac, Dear ImGui reports the Command key as Ctrl.
    const bool is_mac =
        ImGui::GetCurrentContext() != nullptr && ImGui::GetIO().ConfigMacOSXBehaviors;
    const auto for_mac = std::ranges::find_if(spec.chords, &KeyChord::is_usual_on_mac);
    const KeyChord& chord = is_mac && for_mac != spec.chords.end() ? *for_mac : spec.chords.front();
    if (chord.character != 0) return {chord.character};
    const auto key = static_cast<ImGuiKey>(chord.keys & ~ImGuiMod_Mask_);
    const auto key_name = [&]() -> std::string {
        switch (key) {
            case ImGuiKey_Space:
                return _("Space").In(language);
            case ImGuiKey_LeftArrow:
                return "←";
            case ImGuiKey_RightArrow:
                return "→";
            case ImGuiKey_Period:
                return ".";
            case ImGuiKey_Minus:
                return "-";
            case ImGuiKey_Equal:
                return "+";
            // A MacBook has these keys only with Fn.
            case ImGuiKey_Home:
                return is_mac ? "Fn ←" : "Home";
            case ImGuiKey_End:
                return is_mac ? "Fn →" : "End";
            default:
                return (is_mac && IsFunctionKey(key) ? "Fn " : "") +
                       std::string(ImGui::GetKeyName(key));
        }
    };
    const auto modifier_prefix = [&](int modifier, const char* text) {
        return (chord.keys & modifier) != 0 ? text : "";
    };
    return std::string(modifier_prefix(kCtrl, is_mac ? "Cmd " : "Ctrl ")) +
           modifier_prefix(kShift, "Shift ") + key_name();
}

std::string ShortcutLabel(Action action, Language language) {
    return ShortcutLabel(SpecOf(action), language);
}

namespace {

// Returns whether `chord` works with the user's settings. A single-key shortcut is one that types a
// character other than a space, which speech input and a slip of the hand can do by accident.
bool IsEnabled(const UiState& ui, const KeyChord& chord) {
    if (ui.settings.uses_single_key_shortcuts || (chord.keys & kCtrl) != 0) return true;
    if (chord.character != 0) return false;
    const int key = chord.keys & ~ImGuiMod_Mask_;
    const bool types_character = (key >= ImGuiKey_0 && key <= ImGuiKey_Z) ||
                                 (key >= ImGuiKey_Apostrophe && key <= ImGuiKey_GraveAccent) ||
                                 (key >= ImGuiKey_Keypad0 && key <= ImGuiKey_KeypadAdd);
    return !types_character || key == ui.presenter_button_key;
}

bool IsPressed(const KeyChord& chord) {
    const ImGuiIO& io = ImGui::GetIO();
    if (chord.character != 0)
        return io.InputQueueCharacters.contains(static_cast<ImWchar>(chord.character));
    constexpr int kModifiers = kCtrl | kShift | kAlt;
    return (io.KeyMods & kModifiers) == (chord.keys & kModifiers) &&
           ImGui::IsKeyPressed(static_cast<ImGuiKey>(chord.keys & ~kModifiers), chord.repeats);
}

// Returns whether a text field ignores this shortcut: function keys and Ctrl combinations.
bool LeavesTextAlone(const KeyChord& chord) {
    return (chord.keys & kCtrl) != 0 || IsFunctionKey(chord.keys & ~ImGuiMod_Mask_);
}

// Returns whether the shortcut of `spec` works although a dialog covers the run.
bool WorksWhileCovered(const View& view, const ActionSpec& spec) {
    const UiState& ui = view.ui;
    if (spec.toggles_dialog && IsOn(view, spec)) return true;
    if (IsJobActive(view)) return false;
    return spec.id == Action::kSave && ui.top_dialog() == Dialog::kAllSlides;
}

void HandleActions(const View& view) {
    const bool is_typing = ImGui::GetIO().WantTextInput;
    const bool is_modal_open = IsModalOpen(view);
    for (const ActionSpec& spec : Actions()) {
        for (const KeyChord& chord : spec.chords) {
            if (!IsPressed(chord) || !IsEnabled(view.ui, chord)) continue;
            if (is_typing && !(chord.is_global && LeavesTextAlone(chord))) continue;
            if (is_modal_open && !chord.is_global && !WorksWhileCovered(view, spec)) continue;
            return Perform(view, spec);
        }
    }
}

// Returns whether Escape leaves a run that was opened from another one. What the user has begun in
// this run ends first, so that a clicker's Escape never closes a lecture.
bool EscapeReturns(const View& view) {
    const UiState& ui = view.ui;
    const Narration& narration = view.app_state.narration;
    if (view.InLessonOrSlide() && (narration.has_left_page() || narration.is_scene)) return true;
    if (view.place().in_present_mode) return view.origin()->in_present_mode;
    return ui.picture.selected_target.kind == TargetKind::kNone && !ui.why_event_id;
}

struct RunVisibility {
    bool was_shown = false;  // Some run has been on screen since the program started.
};

void HandleEscape(const View& view) {
    UiState& ui = view.ui;
    if (IsJobActive(view)) return view.PostIntent(CancelJob{});
    // The run behind a new user's start page is nothing that they have chosen.
    const bool has_own_run =
        view.ViewState<RunVisibility>().was_shown || view.app_state.was_resumed;
    if (view.screen() == Screen::kStart && ui.dialogs.empty() && !has_own_run) return;
    // A text field has used Escape, or `DrawScreen` has closed its screen.
    if ((ImGui::GetIO().WantTextInput && ui.dialogs.empty()) || ui.CloseTopDialog()) return;
    if (view.screen() != Screen::kRun) return view.PostIntent(Return{});
    const Narration& narration = view.app_state.narration;
    const bool can_return = view.origin() != nullptr;
    if (ui.picture.cut_drag) {
        ui.picture.cut_drag.reset();
    } else if (ui.why_not_goal && (!can_return || ui.why_not_goal != narration.why_not_goal)) {
        ui.why_not_goal.reset();
    } else if (ui.pointer_zoom > 1) {
        ui.pointer_zoom = 1;
    } else if (can_return && EscapeReturns(view)) {
        ReturnToOrigin(view);
    } else if (view.place().in_present_mode) {
        // A clicker's start button sends Escape and F5 in turn, but never Escape twice.
        const char* const request = view.Say(_("Press Esc again to leave Present mode."));
        const bool is_second_press = ui.toast_text == request;
        if (is_second_press) LeavePresentMode(view);
        ui.toast_text = is_second_press ? "" : request;
    } else if (IsEmbedded(ui)) {
        ui.bare_layout.reset();
    } else if (!ui.toast_text.empty()) {
        ui.toast_text.clear();
    } else if (ui.picture.selected_target.kind != TargetKind::kNone) {
        view.PostIntent(Select{});
    } else if (ui.why_event_id) {
        ui.why_event_id.reset();
    } else if (ui.fullscreen) {
        // An extra Escape must not reveal the teacher's desktop to the class.
        ui.toast_text = view.translator.Say(
            _("Press {key} to leave full screen."),
            {{"key", ShortcutLabel(Action::kFullScreen, ui.settings.language)}});
    }
}

}  // namespace

std::string ShortcutLabel(const ActionSpec& spec, const UiState& ui) {
    ActionSpec enabled{.chords = spec.chords};
    std::erase_if(enabled.chords, [&](const KeyChord& chord) { return !IsEnabled(ui, chord); });
    return ShortcutLabel(enabled, ui.settings.language);
}

bool IsDigitPressed(const UiState& ui, int digit) {
    // A French keyboard types the digits with Shift, and has - on the key of 6.
    const bool is_shifted =
        IsPressed(static_cast<char>('0' + digit)) &&
        (IsPressed(kShift | (ImGuiKey_0 + digit)) || IsPressed(kShift | ImGuiKey_Minus));
    return ui.settings.uses_single_key_shortcuts &&
           (IsPressed(ImGuiKey_0 + digit) || IsPressed(ImGuiKey_Keypad0 + digit) || is_shifted);
}

bool IsJobActive(const View& view) {
    return view.app_state.job_cluster != nullptr;
}

bool IsModalOpen(const View& view) {
    // The legend stays beside the picture, and follows the run.
    const auto is_modal = [](Dialog dialog) { return dialog != Dialog::kLegend; };
    return view.app_state.damaged_file_error != nullptr || IsJobActive(view) ||
           view.screen() != Screen::kRun || std::ranges::any_of(view.ui.dialogs, is_modal);
}

// The slide number that is being typed. It counts while the toast still shows `prompt`.
struct TypedSlideNumber {
    std::size_t number = 0;
    std::string prompt{};
};

// Handles Home, End, and a slide's number followed by Enter. Returns whether a key was consumed;
// digits are not, since they may also select a server.
static bool HandleSlideKeys(const View& view) {
    constexpr std::size_t kNumberLimit = 10'000;
    if (!view.OnSlide() || ImGui::GetIO().WantTextInput) return false;
    const Narration& narration = view.app_state.narration;
    std::string& toast = view.ui.toast_text;
    TypedSlideNumber& typed = view.ViewState<TypedSlideNumber>();
    if (toast != typed.prompt) typed = {};
    for (int digit = 0; digit <= 9 && !view.subject.asks_for_target; ++digit) {
        if (!IsDigitPressed(view.ui, digit)) continue;
        typed.number = (10 * typed.number + static_cast<std::size_t>(digit)) % kNumberLimit;
        toast = typed.prompt = view.translator.Say(_("Press Enter to go to slide {n}."),
                                                   {{"n", std::to_string(typed.number)}});
    }
    const bool is_typing = !typed.prompt.empty();
    if (is_typing && (EscapePressed() || IsPressed(ImGuiKey_Backspace))) {
        toast.clear();
        return true;
    }
    std::optional<std::size_t> number;
    if (IsPressed(ImGuiKey_Home)) number = 0;
    if (IsPressed(ImGuiKey_End)) number = narration.page_count;
    if (is_typing && (IsPressed(ImGuiKey_Enter) || IsPressed(ImGuiKey_KeypadEnter)))
        number = typed.number;
    if (!number) return false;
    toast.clear();
    view.ui.picture.selected_target = {};
    if (*number <= narration.page_count) {
        view.PostIntent(GoToSlide{*number});
    } else {
        toast = view.translator.Say(
            _("There is no slide {n}. The last is slide {last}."),
            {{"n", std::to_string(*number)}, {"last", std::to_string(narration.page_count)}});
    }
    return true;
}

// During narration, the keys of presentation remotes step through it and digits answer questions.
// Returns whether a key was consumed.
static bool HandleNarrationKeys(const View& view) {
    using State = Narration::State;
    const Narration& narration = view.app_state.narration;
    const bool is_side_run = narration.has_left_page() && view.InLessonOrSlide();
    if ((narration.state == State::kInactive && !is_side_run) || ImGui::GetIO().WantTextInput)
        return false;
    if (is_side_run && IsPressed(ImGuiKey_Space)) return false;  // It plays and pauses.
    const auto any_pressed = [](std::initializer_list<ImGuiKey> keys) {
        return std::any_of(keys.begin(), keys.end(), [](ImGuiKey key) { return IsPressed(key); });
    };
    const bool is_task = narration.state == State::kTask;  // The keys control playback instead.
    const bool page_down_pressed = any_pressed({ImGuiKey_PageDown});
    if (page_down_pressed ||
        (!is_task && any_pressed({ImGuiKey_Space, ImGuiKey_RightArrow, ImGuiKey_DownArrow,
                                  ImGuiKey_Enter, ImGuiKey_KeypadEnter}))) {
        // Only a clicker's key skips the choice of a step, as it skips a task.
        if (narration.asks_for_step && narration.state == State::kQuestion &&
            narration.selected_targets.empty() && !page_down_pressed &&
            !view.place().in_present_mode && !view.ui.bare_layout) {
            view.ui.toast_text = view.Say(_("Answer the question, or choose Skip."));
            return true;
        }
        AdvanceNarration(view);
        return true;
    }
    if (any_pressed({ImGuiKey_PageUp}) ||
        (!is_task && any_pressed({ImGuiKey_LeftArrow, ImGuiKey_UpArrow}))) {
        view.ui.toast_text.clear();
        view.PostIntent(PageRequest{PageRequest::Kind::kBack});
        return true;
    }
    // A question that is answered by clicking a server also accepts the server's digit.
    for (Slot slot = 0; narration.state == State::kQuestion && narration.choices.empty() &&
                        slot < 9 && slot < view.cluster.servers().size();
         ++slot) {
        if (!IsDigitPressed(view.ui, static_cast<int>(slot) + 1)) continue;
        view.PostIntent(Select{{TargetKind::kServer, slot, 0}});
        return true;
    }
    const bool can_choose = is_task || (narration.state == State::kQuestion && !view.OnSlide());
    const std::vector<int> digits = DigitsFor(narration.choices);
    for (std::size_t i = 0; i < digits.size() && can_choose; ++i) {
        if (digits[i] == kNoDigit || !IsDigitPressed(view.ui, digits[i])) continue;
        PickChoice(view, i);
        return true;
    }
    return false;
}

void HandleKeys(const View& view) {
    if (view.screen() == Screen::kRun) view.ViewState<RunVisibility>().was_shown = true;
    if (view.ui.top_dialog() == Dialog::kConfirmation) {
        if (EscapePressed()) view.ui.CloseTopDialog();
        return;
    }
    if (view.app_state.damaged_file_error != nullptr) {
        // The damaged-file dialog is modal.
#ifndef __EMSCRIPTEN__
        const ActionSpec& quit = SpecOf(Action::kQuit);
        if (IsPressed(quit.chords.front())) Perform(view, quit);
#endif
        if (EscapePressed()) view.PostIntent(ResolveDamagedFile{false});
        return;
    }
    if (view.ui.picture.menu_popup_opened) return;
    if (!IsModalOpen(view) && (HandleSlideKeys(view) || HandleNarrationKeys(view))) return;
    HandleActions(view);
    if (EscapePressed()) return HandleEscape(view);
    if (ImGui::GetIO().WantTextInput) return;
    // Some clickers send up and down, which outside present mode belong to lists and menus.
    if (view.place().in_present_mode && !IsModalOpen(view)) {
        if (IsPressed(Repeating(ImGuiKey_DownArrow))) Perform(view, Action::kStep);
        if (IsPressed(Repeating(ImGuiKey_UpArrow))) Perform(view, Action::kBack);
    }
    const bool selects_servers = view.OnSlide() ? view.StudentHasControl() : view.AcceptsActions();
    if (IsModalOpen(view) || (view.InLessonOrSlide() && !selects_servers)) return;
    // Digits select servers.
    for (Slot slot = 0; slot < 9 && slot < view.cluster.servers().size(); ++slot) {
        if (!IsDigitPressed(view.ui, static_cast<int>(slot) + 1)) continue;
        // On a slide, the toast holds the number that is being typed.
        if (!view.OnSlide()) view.ui.toast_text.clear();
        view.PostIntent(Select{{TargetKind::kServer, slot, 0}});
    }
}

}  // namespace render::views
