// The table of UI actions, the keyboard handling that triggers them, and the main menu.
#include "render/views/actions.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <utility>

#include "raft/sim/script/client_commands.h"
#include "raft/sim/script/fault_commands.h"
#include "raft/sim/script/history_commands.h"
#include "raft/sim/script/message_commands.h"
#include "raft/sim/script/protocol_commands.h"
#include "render/views/cluster_display.h"
#include "render/views/screen.h"
#include "render/views/views.h"

namespace render::views {

namespace {

namespace sim = raft::sim;

constexpr int kCtrl = ImGuiMod_Ctrl;
constexpr int kShift = ImGuiMod_Shift;
constexpr int kAlt = ImGuiMod_Alt;

// ---- Helpers for building the table ----

KeyChord Held(KeyChord chord) {
    chord.repeats = true;
    return chord;
}

KeyChord Anywhere(KeyChord chord) {
    chord.anywhere = true;
    return chord;
}

// Browsers reserve some shortcuts, so the web app uses `other` instead.
ImGuiKeyChord DesktopOrWebKey([[maybe_unused]] ImGuiKeyChord usual,
                              [[maybe_unused]] ImGuiKeyChord other) {
#ifdef __EMSCRIPTEN__
    return other;
#else
    return usual;
#endif
}

auto PostsIntent(const Intent& intent) {
    return [=](const View& view) { view.PostIntent(intent); };
}

auto Does(const sim::Command& command) {
    return PostsIntent(command);
}

auto BackTo(sim::StepUnit unit) {
    return Does(sim::GoBack{unit});
}

const sim::Server* SelectedServer(const View& view) {
    return ServerAt(view.cluster, view.ui.selected);
}

bool SelectedIs(const View& view, DisplayRole mark) {
    const sim::Server* server = SelectedServer(view);
    return server != nullptr && DisplayRoleOf(*server) == mark;
}

// Issues `Command` for the selected server.
template <class Command>
void ToServer(const View& view) {
    view.Do(Command{SelectedServer(view)->id()});
}

ActionSpec Row(MsgId title, MsgId about, std::vector<KeyChord> chords,
               std::function<void(const View&)> does,
               std::function<MsgId(const View&)> why_not = {},
               std::function<bool(const UiState&)> on = {}) {
    return {title, about, std::move(chords), std::move(does), std::move(why_not), std::move(on)};
}

template <class Value>
ActionSpec Choose(MsgId title, MsgId about, KeyChord chord, Value UiState::*what, Value value) {
    const auto choose = [=](const View& view) { view.ui.*what = value; };
    return Row(title, about, {chord}, choose, {},
               [=](const UiState& ui) { return ui.*what == value; });
}

ActionSpec Switch(MsgId title, MsgId about, KeyChord chord, bool UiState::*what) {
    ActionSpec row = Choose(title, about, chord, what, true);
    row.does = [=](const View& view) { view.ui.*what = !(view.ui.*what); };
    return row;
}

// Toggles a panel. If only the stage is shown, opens the panel and restores the others.
ActionSpec Panel(MsgId title, MsgId about, KeyChord chord, bool UiState::*what) {
    const auto turn = [=](const View& view) {
        view.ui.*what = view.ui.alone || !(view.ui.*what);
        view.ui.alone = false;
    };
    return Row(title, about, {chord}, turn, {},
               [=](const UiState& ui) { return ui.*what && !ui.alone; });
}

// Toggles a dialog, closing any other.
ActionSpec DialogAction(MsgId title, MsgId about, std::vector<KeyChord> chords, bool UiState::*what,
                        Action name = Action::kOther) {
    const auto turn = [=](const View& view) {
        const bool open = !(view.ui.*what);
        CloseDialogs(view.ui);
        view.ui.*what = open;
    };
    ActionSpec row =
        Row(title, about, std::move(chords), turn, {}, [=](const UiState& ui) { return ui.*what; });
    row.name = name;
    row.dialog = true;
    return row;
}

ActionSpec Named(Action name, ActionSpec row) {
    row.name = name;
    return row;
}

ActionSpec Within(ActionScope reach, ActionSpec row) {
    row.reach = reach;
    return row;
}

// ---- Playback ----

// Adds the actions that step to the next event of a kind, and back to just before the last one.
void AddSteps(std::vector<ActionSpec>& rows, sim::StepUnit unit, MsgId next, MsgId about,
              KeyChord on, MsgId last, KeyChord back) {
    rows.push_back(Row(next, about, {Held(on)}, PostsIntent(StepToNext{unit})));
    rows.push_back(Row(last, _("To just before the last one."), {Held(back)}, BackTo(unit)));
}

std::vector<ActionSpec> ClockActions() {
    using sim::StepUnit;
    const auto go_to = [](sim::GoTo::Kind kind) { return Does(sim::GoTo{.kind = kind}); };
    std::vector<ActionSpec> rows{
        Row(_("Play or pause"), _("Lets time run, or holds the clock."), {ImGuiKey_Space},
            [](const View& view) {
                view.PostIntent(view.app_state.playing ? Intent{Pause{}} : Play{});
            }),
        Row(_("One event on"), _("The next thing that happens, and nothing more."),
            {Held(ImGuiKey_Period), Held(ImGuiKey_RightArrow)}, PostsIntent(StepEvents{1})),
        Row(_("One event back"), _("To just before the last thing that happened."),
            {Held(ImGuiKey_Comma), Held(ImGuiKey_LeftArrow)}, BackTo(StepUnit::kEvent)),
    };
    AddSteps(rows, StepUnit::kMessage, _("To the next message"), _("Runs until a message arrives."),
             kShift | ImGuiKey_RightArrow, _("Back to the last message"),
             kShift | ImGuiKey_LeftArrow);
    AddSteps(rows, StepUnit::kRole, _("To the next change of role"),
             _("Runs until a server changes its role."), ']', _("Back to the last change of role"),
             '[');
    AddSteps(rows, StepUnit::kCommit, _("To the next commit"),
             _("Runs until an entry is committed."), kCtrl | ImGuiKey_RightArrow,
             _("Back to the last commit"), kCtrl | ImGuiKey_LeftArrow);
    AddSteps(rows, StepUnit::kTerm, _("To the next new term"), _("Runs until a new term begins."),
             DesktopOrWebKey(kAlt, kCtrl | kShift) | ImGuiKey_RightArrow,
             _("Back to the last new term"),
             DesktopOrWebKey(kAlt, kCtrl | kShift) | ImGuiKey_LeftArrow);
    AddSteps(rows, StepUnit::kViolation, _("To the next violation"),
             _("Runs until a property is violated."), '}', _("Back to the last violation"), '{');
    // The remaining actions are disabled in lessons, which have their own pace and bookmarks.
    const std::size_t first = rows.size();
    AddSteps(rows, StepUnit::kBookmark, _("To the next bookmark"),
             _("Runs until a moment with a name is reached."), '>', _("Back to the last bookmark"),
             '<');
    rows.push_back(Row(_("To the beginning"), _("Where this run began."), {ImGuiKey_Home},
                       go_to(sim::GoTo::Kind::kStart)));
    rows.push_back(Row(_("To the end of this branch"), _("As far as this branch has been lived."),
                       {ImGuiKey_End}, go_to(sim::GoTo::Kind::kEnd)));
    rows.push_back(Row(_("Faster"), _("Time runs faster."), {'+'}, [](const View& view) {
        view.PostIntent(SetSpeed{raft::sim::Faster(raft::sim::ToDouble(view.app_state.speed))});
    }));
    rows.push_back(Row(_("Slower"), _("Time runs slower."), {'-'}, [](const View& view) {
        view.PostIntent(SetSpeed{raft::sim::Slower(raft::sim::ToDouble(view.app_state.speed))});
    }));
    for (std::size_t i = first; i < rows.size(); ++i) rows[i].reach = ActionScope::kSandbox;
    return rows;
}

// ---- The cluster ----

MsgId NoServer(const View& view) {
    return SelectedServer(view) != nullptr
               ? MsgId()
               : _("Select a server first: click it, or press its digit.");
}

MsgId NoLiveServer(const View& view) {
    return SelectedIs(view, DisplayRole::kDown) ? _("It is down: restart it first.")
                                                : NoServer(view);
}

MsgId NoFollower(const View& view) {
    return SelectedIs(view, DisplayRole::kLeader) ? _("It leads already.") : NoLiveServer(view);
}

MsgId NoMessage(const View& view) {
    return FlightAt(view.cluster, view.ui.selected) != nullptr
               ? MsgId()
               : _("Select a message on its way first.");
}

// Sends the request to the selected server only if it is a leader, since each side of a partition
// can have one. Any other server would reject it.
void Propose(const View& view) {
    sim::ClientCommand command = NextPut(view.cluster);
    const sim::Server* server = SelectedServer(view);
    if (server != nullptr && server->up() && server->node().role() == raft::Role::kLeader) {
        command.to = server->id();
    }
    view.Do(command);
}

void CrashOrRestart(const View& view) {
    const bool down = SelectedIs(view, DisplayRole::kDown);
    down ? ToServer<sim::Restart>(view) : ToServer<sim::Crash>(view);
}

void PauseOrResume(const View& view) {
    const bool paused = SelectedIs(view, DisplayRole::kPaused);
    paused ? ToServer<sim::Resume>(view) : ToServer<sim::Pause>(view);
}

void EditServer(const View& view) {
    // The what-if page rejects this with a message.
    if (view.ui.what_if_open) return view.PostIntent(EditDisk{});
    CloseDialogs(view.ui);
    view.ui.editing = static_cast<Slot>(view.ui.selected.first);
}

void DropSelected(const View& view) {
    view.Do(sim::Drop{{.id = view.ui.selected.first}});
}

std::vector<ActionSpec> ClusterActions() {
    return {
        Row(_("Crash or restart the server"),
            _("The selected one loses what is not on its disk, or comes back with what is."),
            {ImGuiKey_C}, CrashOrRestart, NoServer),
        Row(_("Pause or resume the server"),
            _("The selected one stands still, and keeps its memory."), {ImGuiKey_W}, PauseOrResume,
            NoLiveServer),
        Row(_("Its election timer fires"), _("The selected server stands for election now."),
            {ImGuiKey_T}, ToServer<sim::FireTimeout>, NoFollower),
        Row(_("Edit what the server keeps"),
            _("Term, vote and log of the selected server, by hand."), {ImGuiKey_E}, EditServer,
            NoServer),
        Row(_("Propose a command"),
            _("A client asks for a write; a selected leader is asked itself."), {ImGuiKey_P},
            Propose),
        Row(_("Take a snapshot"), _("The selected server replaces applied entries by a snapshot."),
            {ImGuiKey_K}, ToServer<sim::TakeSnapshot>, NoLiveServer),
        Row(_("Hand leadership over to the server"),
            _("The leader lets the selected server take over."), {ImGuiKey_Y},
            ToServer<sim::TransferLeadershipCommand>, NoFollower),
        Row(_("Isolate the server"), _("All links of the selected server are cut."), {ImGuiKey_X},
            ToServer<sim::Isolate>, NoServer),
        Row(_("Mend all links", "an action"), _("Whatever was cut is whole again."),
            {kShift | ImGuiKey_X}, Does(sim::Heal{}),
            [](const View& view) {
                return view.cluster.network().cuts().empty() ? _("No link is cut.") : MsgId();
            }),
        Row(_("Drop the selected message"), _("It never arrives."), {ImGuiKey_Delete}, DropSelected,
            NoMessage),
    };
}

// ---- History and export ----

ActionSpec WhatIfRow() {
    ActionSpec row =
        DialogAction(_("What if…?"), _("Go back, act, and see both futures side by side."),
                     {ImGuiKey_Q}, &UiState::what_if_open);
    row.why_not = [](const View& view) {
        const bool counts =
            view.app_state.game.kind == Game::Kind::kMissing && !view.ui.what_if_open;
        return counts ? _("Not in this game: every fault counts.") : MsgId();
    };
    return row;
}

std::vector<ActionSpec> HistoryActions() {
    ActionSpec bookmark = DialogAction(_("Name this moment"), _("A bookmark leads back to it."),
                                       {ImGuiKey_B}, &UiState::bookmark_open);
    bookmark.does = [](const View& view) {
        const bool open = view.ui.bookmark_open;
        CloseDialogs(view.ui);
        if (!open) OpenBookmarkDialog(view);
    };
    ActionSpec save =
        DialogAction(_("Save as a script"), _("The way to here as a file that anyone can run."),
                     {kCtrl | ImGuiKey_S}, &UiState::save_open);
    save.does = [](const View& view) {
        const bool open = view.ui.save_open;
        CloseDialogs(view.ui);
        if (!open) OpenSaveDialog(view);
    };
    ActionSpec hand_in = DialogAction(_("Hand in this lesson"),
                                      _("What you answered and did, as a file for your teacher."),
                                      {kShift | ImGuiKey_H}, &UiState::hand_in_open);
    hand_in.why_not = [](const View& view) {
        return view.app_state.narration.lesson.empty() ? _("Only a lesson can be handed in.")
                                                       : MsgId();
    };
    ActionSpec figure =
        DialogAction(_("Save a figure"), _("What is on the stage, as SVG, PDF and PNG."),
                     {ImGuiKey_F9}, &UiState::figure_open);
    figure.does = [](const View& view) {
        const bool open = view.ui.figure_open;
        CloseDialogs(view.ui);
        if (!open) OpenFigureDialog(view);
    };
    ActionSpec undo =
        Row(_("Undo"), _("Takes back what was done last."), {Held(kCtrl | ImGuiKey_Z)},
            Does(sim::Undo{}), [](const View& view) {
                return !view.app_state.undo.empty() ? MsgId() : _("nothing to take back");
            });
    ActionSpec redo =
        Row(_("Redo"), _("Does again what was taken back."),
            {Held(kCtrl | ImGuiKey_Y), Held(kCtrl | kShift | ImGuiKey_Z)}, Does(sim::Redo{}),
            [](const View& view) {
                return !view.app_state.redo.empty() ? MsgId() : _("nothing to do again");
            });
    return {
        WhatIfRow(),
        DialogAction(
            _("Experiments: how often?"),
            _("Thousands of runs as curves: Figure 16 of the paper, and which timeout to set."),
            {kShift | ImGuiKey_E}, &UiState::experiment_open),
        Within(ActionScope::kTasks, std::move(undo)),
        Within(ActionScope::kTasks, std::move(redo)),
        Within(ActionScope::kSandbox, std::move(bookmark)),
        Within(ActionScope::kSandbox,
               DialogAction(_("Branches and bookmarks"),
                            _("Go to another future, compare, rename, delete."), {ImGuiKey_M},
                            &UiState::branches_open)),
        Within(ActionScope::kSandbox, std::move(save)),
        hand_in,
        Row(_("Copy link"), _("An address that opens this moment, paused, as it looks now."),
            {kShift | ImGuiKey_L}, PostsIntent(CopyLink{})),
        figure,
        Row(_("Record a film"),
            _("Begins, and ends: what happened on the stage is saved as a GIF."), {ImGuiKey_F12},
            [](const View& view) {
                const UiState& ui = view.ui;
                view.PostIntent(ToggleVideoRecording{ui.stage_view, ui.theme, ui.language});
            }),
        Named(Action::kRestart,
              Row(_("The scenario anew"), _("From its beginning, without what was done."),
                  {DesktopOrWebKey(kCtrl, kShift) | ImGuiKey_R}, PostsIntent(Restart{}))),
    };
}

// ---- Panels and views ----

void IntoDock(UiState& ui, ViewKind kind) {
    ui.alone = false;
    const bool story = kind == ViewById("story");
    if (!ui.compact && (story || kind == ViewById("inspector"))) {
        // These two have their own panels.
        if (ui.stage_view == kind) PutOnStage(ui, ViewById("ring"));
        (story ? ui.story_open : ui.inspector_open) = true;
        return;
    }
    ui.dock_open = true;
    // Another view must replace it on the stage.
    if (ui.stage_view == kind) {
        PutOnStage(ui, ui.dock_view == kind ? ViewById("ring") : ui.dock_view);
    }
    ui.dock_view = kind;
}

void AddViews(std::vector<ActionSpec>& rows) {
    for (const bool dock : {true, false}) {
        for (std::size_t i = 0; i < std::size(kViewSpecs); ++i) {
            const auto kind = static_cast<ViewKind>(i);
            const ViewSpec& words = kViewSpecs[i];
            const int digit = ImGuiKey_1 + static_cast<int>(i);
            ActionSpec row{.about = words.about, .name = dock ? Action::kDock : Action::kStage};
            row.title = dock ? words.dock : words.stage;
            // The tenth view, Diagram, uses the D key.
            const int key = digit <= ImGuiKey_9 ? digit : static_cast<int>(ImGuiKey_D);
            row.chords = {(dock ? kCtrl : kAlt) | key};
            row.does = [=](const View& view) {
                if (dock) return IntoDock(view.ui, kind);
                // Pressing the key again restores the ring.
                PutOnStage(view.ui, view.ui.stage_view == kind ? ViewById("ring") : kind);
            };
            row.on = [=](const UiState& ui) {
                const bool stage = ui.stage_view == kind;
                return dock ? !stage && Shows(ui, kind) : stage;
            };
            rows.push_back(std::move(row));
        }
    }
}

std::vector<ActionSpec> ViewActions() {
    std::vector<ActionSpec> rows{
        Switch(_("The stage alone"), _("Hides every panel and bar, or brings them back."),
               ImGuiKey_F, &UiState::alone),
        Panel(_("Story panel"), _("What happened, sentence by sentence."), ImGuiKey_S,
              &UiState::story_open),
        Panel(_("Dock"), _("The panel with tabs for all views."), ImGuiKey_V, &UiState::dock_open),
        Panel(_("Inspector panel"), _("What is inside the selected thing."), ImGuiKey_I,
              &UiState::inspector_open),
        Panel(_("Timeline"), _("The run as lanes over time."), ImGuiKey_G, &UiState::timeline_open),
        Panel(_("When was it lost?"), _("How many random futures of each moment go wrong."),
              kShift | ImGuiKey_G, &UiState::risk_open),
        DialogAction(_("Can this happen?"), _("Every run from here is tried, within bounds."),
                     {kShift | ImGuiKey_Q}, &UiState::search_open),
        Named(Action::kLegend,
              Panel(_("Legend"), _("What the shapes mean."), ImGuiKey_H, &UiState::legend_open)),
    };
    AddViews(rows);
    const std::size_t first = rows.size();
    const MsgId stand = _("Where servers stand on the stage.");
    rows.push_back(Row(_("Servers: arrange differently"), _("In a ring, in a line, at two sites."),
                       {ImGuiKey_A}, [](const View& view) {
                           Arrangement& now = view.ui.arrangement;
                           now = now == Arrangement::kRing   ? Arrangement::kLine
                                 : now == Arrangement::kLine ? Arrangement::kSites
                                                             : Arrangement::kRing;
                       }));
    rows.push_back(Choose(_("Servers in a ring"), stand, ImGuiKey_F2, &UiState::arrangement,
                          Arrangement::kRing));
    rows.push_back(Choose(_("Servers in a line"), stand, ImGuiKey_F3, &UiState::arrangement,
                          Arrangement::kLine));
    rows.push_back(Choose(_("Servers at two sites"), stand, ImGuiKey_F4, &UiState::arrangement,
                          Arrangement::kSites));
    rows.push_back(Row(_("Servers: back from where they were dragged"),
                       _("Forgets the places that were chosen by hand."),
                       {DesktopOrWebKey(ImGuiKey_F5, kShift | ImGuiKey_F2)}, [](const View& view) {
                           view.ui.places.clear();
                           Arrangement& now = view.ui.arrangement;
                           if (now == Arrangement::kCustom) now = Arrangement::kRing;
                       }));
    for (std::size_t i = first; i < rows.size(); ++i) rows[i].reach = ActionScope::kEverywhere;
    return rows;
}

// ---- Appearance ----

constexpr std::array<float, 8> kActionSizes{1, 1.1F, 1.25F, 1.5F, 1.75F, 2, 2.5F, 3};

void MakeLarger(const View& view) {
    float& size = view.ui.size_factor;
    const auto next = std::upper_bound(kActionSizes.begin(), kActionSizes.end(), size + 0.01F);
    size = next == kActionSizes.end() ? kActionSizes.back() : *next;
}

void MakeSmaller(const View& view) {
    float& size = view.ui.size_factor;
    const auto next = std::lower_bound(kActionSizes.begin(), kActionSizes.end(), size - 0.01F);
    size = next == kActionSizes.begin() ? kActionSizes.front() : *(next - 1);
}

std::vector<ActionSpec> LooksActions() {
    const MsgId all = _("All of the screen.");
    const auto theme = [](MsgId title, MsgId about, KeyChord chord, ThemeKind kind) {
        return Choose(title, about, chord, &UiState::theme, kind);
    };
    return {
        Named(Action::kNextTheme, {_("Next theme"),
                                   _("Light, dark, projector."),
                                   {ImGuiKey_D},
                                   PostsIntent(ToggleTheme{})}),
        theme(_("Light theme"), _("Dark on white, for bright rooms."), ImGuiKey_F6,
              ThemeKind::kLight),
        theme(_("Dark theme"), _("Light on black, for dark rooms."), ImGuiKey_F7, ThemeKind::kDark),
        theme(_("Projector theme"), _("Strong lines, and all of it half as large again."),
              ImGuiKey_F8, ThemeKind::kProjector),
        Named(Action::kLanguage, {_("Another language"),
                                  _("Every word of the screen at once."),
                                  {ImGuiKey_L},
                                  [](const View& view) {
                                      view.ui.language = raft::sim::NextLanguage(view.ui.language);
                                  }}),
        Switch(_("Class names"), _("Servers are the pupils of a class, the leader is its monitor."),
               ImGuiKey_N, &UiState::class_names),
        Switch(_("As a film"), _("Texts go on by themselves, once there was time to read them."),
               kShift | ImGuiKey_Space, &UiState::auto_advance),
        Switch(_("Reduced motion"), _("Nothing moves but what time moves."), ImGuiKey_R,
               &UiState::reduced_motion),
        Row(_("Larger"), all,
            {Anywhere(Held(kCtrl | ImGuiKey_Equal)),
             Anywhere(Held(kCtrl | kShift | ImGuiKey_Equal)),
             Anywhere(Held(kCtrl | ImGuiKey_KeypadAdd))},
            MakeLarger),
        Row(_("Smaller"), all,
            {Anywhere(Held(kCtrl | ImGuiKey_Minus)),
             Anywhere(Held(kCtrl | ImGuiKey_KeypadSubtract))},
            MakeSmaller),
        Row(_("Usual size"), all, {Anywhere(kCtrl | ImGuiKey_0)},
            [](const View& view) { view.ui.size_factor = 1; }),
        Row(_("Enlarge what is under the pointer"), _("Twice, three times, and back."),
            {ImGuiKey_Z},
            [](const View& view) { view.ui.zoom = view.ui.zoom >= 3 ? 1 : view.ui.zoom + 1; }),
        Within(ActionScope::kSandbox,
               Switch(_("Large caption"), _("The present event in large letters."), ImGuiKey_U,
                      &UiState::caption_open)),
        Switch(_("Pointer trail"), _("The pointer leaves a trail."), ImGuiKey_J,
               &UiState::trail_open),
        Switch(_("Full screen"), _("Without a frame, on all of the screen."),
               Anywhere(ImGuiKey_F11), &UiState::fullscreen),
    };
}

// ---- Application ----

std::vector<ActionSpec> ProgramActions() {
    ActionSpec start =
        DialogAction(_("Start page"), _("Continue, lessons, free play, open a file."),
                     {kCtrl | ImGuiKey_O}, &UiState::start_open);
    start.dialog = false;  // Its shortcut does not close it; Escape does.
    return {
        start,
        Row(_("In the field"), _("What Vault, etcd and others do, beside the paper."),
            {kShift | ImGuiKey_O},
            [](const View& view) {
                CloseDialogs(view.ui);
                view.ui.start_open = true;
                view.ui.real_systems_page = view.cluster.options().like;
            }),
        DialogAction(_("Scenarios"), _("Open another one."), {ImGuiKey_O}, &UiState::scenarios_open,
                     Action::kScenarios),
        DialogAction(_("Command palette"), _("Everything, found by typing."),
                     {Anywhere(kCtrl | ImGuiKey_K)}, &UiState::palette_open, Action::kPalette),
        Row(_("Command line"), _("Type a command at the foot of the screen."), {'/'},
            [](const View& view) {
                // Lessons have no command line, but the palette accepts commands too.
                if (view.InLesson()) return Perform(view, Action::kPalette);
                view.ui.alone = false;
                view.ui.command_text.fill('\0');
                view.ui.command_wants_focus = true;
            }),
        DialogAction(_("Menu of all that can be done"), _("Everything, by chapter."),
                     {ImGuiKey_F10}, &UiState::actions_open, Action::kMenu),
        DialogAction(_("Settings"), _("Language, theme, size, panels, hints."),
                     {kCtrl | ImGuiKey_Comma}, &UiState::settings_open),
        DialogAction(_("Keys and mouse"), _("Every key, and what the pointer does."),
                     {'?', ImGuiKey_F1}, &UiState::help_open, Action::kHelp),
        Row(_("Hints once more"), _("Hints come again where they are needed."), {kAlt | ImGuiKey_H},
            [](const View& view) {
                view.ui.hints_off = false;
                view.ui.hints_seen.clear();
            }),
        Within(ActionScope::kSandbox,
               Row(_("Check random runs"),
                   _("Thousands of runs with faults, with this size and these rules."),
                   {kShift | ImGuiKey_T, kCtrl | ImGuiKey_T}, PostsIntent(StartFuzzing{}))),
        Named(Action::kQuit, Row(_("Quit"), _("What was done is kept."),
                                 {Anywhere(kCtrl | ImGuiKey_Q)}, PostsIntent(Quit{}))),
    };
}

std::vector<ActionSpec> AllActions() {
    std::vector<ActionSpec> all;
    const auto add = [&](ActionGroup chapter, ActionScope reach,
                         const std::vector<ActionSpec>& rows) {
        for (const ActionSpec& row : rows) {
            ActionSpec& added = all.emplace_back(row);
            added.chapter = chapter;
            added.reach = row.reach.value_or(reach);
        }
    };
    add(ActionGroup::kClock, ActionScope::kTasks, ClockActions());
    add(ActionGroup::kCluster, ActionScope::kTasks, ClusterActions());
    add(ActionGroup::kHistory, ActionScope::kEverywhere, HistoryActions());
    add(ActionGroup::kViews, ActionScope::kSandbox, ViewActions());
    add(ActionGroup::kAppearance, ActionScope::kEverywhere, LooksActions());
    add(ActionGroup::kProgram, ActionScope::kEverywhere, ProgramActions());
    return all;
}

const ActionSpec& RowOf(Action action) {
    const auto rows = Actions();
    return *std::find_if(rows.begin(), rows.end(),
                         [&](const ActionSpec& row) { return row.name == action; });
}

}  // namespace

std::span<const ActionSpec> Actions() {
    static const std::vector<ActionSpec> rows = AllActions();
    return rows;
}

MsgId NameOf(ActionGroup chapter) {
    switch (chapter) {
        case ActionGroup::kClock:
            return _("Clock");
        case ActionGroup::kCluster:
            return _("Cluster");
        case ActionGroup::kHistory:
            return _("What was done");
        case ActionGroup::kViews:
            return _("Panels and views");
        case ActionGroup::kAppearance:
            return _("Looks");
        case ActionGroup::kProgram:
            return _("Program");
    }
    RAFT_CHECK(false);
}

MsgId DisabledReason(const View& view, const ActionSpec& row) {
    if (view.InLesson() && row.reach == ActionScope::kSandbox) {
        return _("Not in a lesson: that belongs to the laboratory.");
    }
    const bool task = view.ReaderActs();
    if (view.InLesson() && row.reach == ActionScope::kTasks && !task) {
        return _("The lesson holds the cluster until it gives you something to do.");
    }
    return row.why_not ? row.why_not(view) : MsgId();
}

bool IsOn(const UiState& ui, const ActionSpec& row) {
    return row.on && row.on(ui);
}

bool IsOn(const UiState& ui, Action action) {
    return IsOn(ui, RowOf(action));
}

void Perform(const View& view, const ActionSpec& row) {
    const MsgId reason = DisabledReason(view, row);
    view.ui.told = reason.empty() ? "" : view.Say(reason);
    if (reason.empty()) row.does(view);
}

void Perform(const View& view, Action action) {
    Perform(view, RowOf(action));
}

sim::ClientCommand NextPut(const sim::Cluster& cluster) {
    constexpr std::string_view kPut = "put x ";
    std::uint64_t number = 1;
    for (const sim::Request& request : cluster.requests()) {
        const std::string command = request.command();
        if (!command.starts_with(kPut)) continue;
        const char* const value = command.c_str() + kPut.size();
        number = std::max<std::uint64_t>(number, std::strtoull(value, nullptr, 10) + 1);
    }
    return {.operation = {.key = "x", .value = std::to_string(number)}};
}

// ---- The keyboard ----

std::string ShortcutLabel(const ActionSpec& row, Language language) {
    const KeyChord& chord = row.chords.front();
    if (chord.sign != 0) return {chord.sign};
    const auto key = static_cast<ImGuiKey>(chord.keys & ~ImGuiMod_Mask_);
    const auto name = [&]() -> std::string {
        switch (key) {
            case ImGuiKey_Space:
                return _("Space").In(language);
            case ImGuiKey_Delete:
                return _("Del").In(language);
            case ImGuiKey_LeftArrow:
                return "←";
            case ImGuiKey_RightArrow:
                return "→";
            case ImGuiKey_Comma:
                return ",";
            case ImGuiKey_Period:
                return ".";
            case ImGuiKey_Minus:
                return "-";
            case ImGuiKey_Equal:
                return "+";
            default:
                return ImGui::GetKeyName(key);
        }
    };
    const auto with = [&](int modifier, const char* text) {
        return (chord.keys & modifier) != 0 ? text : "";
    };
    return std::string(with(kCtrl, "Ctrl ")) + with(kAlt, "Alt ") + with(kShift, "Shift ") + name();
}

std::string ShortcutLabel(Action action, Language language) {
    return ShortcutLabel(RowOf(action), language);
}

namespace {

bool IsPressed(const KeyChord& chord) {
    const ImGuiIO& io = ImGui::GetIO();
    if (chord.sign != 0) return io.InputQueueCharacters.contains(static_cast<ImWchar>(chord.sign));
    constexpr int kModifiers = kCtrl | kShift | kAlt;
    return (io.KeyMods & kModifiers) == (chord.keys & kModifiers) &&
           ImGui::IsKeyPressed(static_cast<ImGuiKey>(chord.keys & ~kModifiers), chord.repeats);
}

// Returns whether a text field ignores this shortcut: function keys and Ctrl combinations.
bool LeavesTextAlone(const KeyChord& chord) {
    const int key = chord.keys & ~ImGuiMod_Mask_;
    return (chord.keys & kCtrl) != 0 || (key >= ImGuiKey_F1 && key <= ImGuiKey_F12);
}

void HandleActions(const View& view) {
    const bool typing = ImGui::GetIO().WantTextInput;
    const bool dialog = IsModalOpen(view);
    for (const ActionSpec& row : Actions()) {
        const bool closes = row.dialog && IsOn(view.ui, row);
        for (const KeyChord& chord : row.chords) {
            if (!IsPressed(chord)) continue;
            if (typing && !(chord.anywhere && LeavesTextAlone(chord))) continue;
            if (dialog && !chord.anywhere && !closes) continue;
            return Perform(view, row);
        }
    }
}

// Closes the topmost open element. Returns false if nothing is open.
bool CloseTopmost(const View& view) {
    UiState& ui = view.ui;
    const auto close = [](bool& open) { return std::exchange(open, false); };
    const auto forget = [](auto& one) { return std::exchange(one, std::nullopt).has_value(); };
    if (IsJobActive(view)) {
        view.PostIntent(CancelJob{});
        return true;
    }
    return close(ui.palette_open) || CloseHistoryDialog(view) || close(ui.help_open) ||
           close(ui.scenarios_open) || close(ui.search_open) || forget(ui.editing) ||
           !std::exchange(ui.evidence_of, {}).empty() || close(ui.settings_open) ||
           close(ui.game_open) || close(ui.actions_open) || close(ui.review_open) ||
           forget(ui.real_systems_page) || close(ui.start_open) || close(ui.what_if_open) ||
           close(ui.experiment_open) || forget(ui.cut) || close(ui.alone) || forget(ui.why_not);
}

void HandleEscape(const View& view) {
    if (CloseTopmost(view)) return;
    UiState& ui = view.ui;
    if (ui.zoom > 1) {
        ui.zoom = 1;
    } else if (ui.caption_open) {
        ui.caption_open = false;
    } else if (!ui.told.empty()) {
        ui.told.clear();
    } else if (ui.selected.kind != TargetKind::kNone) {
        view.PostIntent(Select{});
    } else if (ui.asked_event) {
        ui.asked_event.reset();
    } else if (ui.fullscreen) {
        // An extra Escape must not reveal the teacher's desktop to the class.
        ui.told = view.Say(_("F11 leaves the full screen."));
    }
}

}  // namespace

bool IsModalOpen(const View& view) {
    return view.app_state.damage != nullptr || IsJobActive(view) || view.ui.start_open ||
           HasOpenDialog(view.ui);
}

bool HasOpenDialog(const UiState& ui) {
    return ui.palette_open || ui.actions_open || ui.settings_open || ui.game_open ||
           !ui.evidence_of.empty() || ui.editing || ui.compare_with || ui.search_open ||
           ui.help_open || ui.scenarios_open || ui.branches_open || ui.bookmark_open ||
           ui.save_open || ui.hand_in_open || ui.figure_open || ui.what_if_open ||
           ui.experiment_open;
}

void CloseDialogs(UiState& ui) {
    ui.palette_open = ui.actions_open = ui.settings_open = ui.game_open = false;
    ui.help_open = ui.scenarios_open = ui.search_open = false;
    ui.branches_open = ui.bookmark_open = ui.save_open = ui.figure_open = false;
    ui.hand_in_open = ui.what_if_open = ui.experiment_open = false;
    ui.evidence_of.clear();
    ui.editing.reset();
    ui.compare_with.reset();
}

// During narration, the keys of presentation remotes step through it and digits answer questions.
// Returns whether a key was consumed.
static bool HandleNarrationKeys(const View& view) {
    using State = Narration::State;
    const Narration& narration = view.app_state.narration;
    if (narration.state == State::kNothing || ImGui::GetIO().WantTextInput) return false;
    const auto any = [](std::initializer_list<ImGuiKey> keys) {
        return std::any_of(keys.begin(), keys.end(), [](ImGuiKey key) { return IsPressed(key); });
    };
    const bool actions = narration.state == State::kTask;  // The keys control playback instead.
    const bool page = any({ImGuiKey_PageDown});
    if (page || (!actions && any({ImGuiKey_Space, ImGuiKey_RightArrow, ImGuiKey_DownArrow,
                                  ImGuiKey_Enter, ImGuiKey_KeypadEnter}))) {
        AdvanceNarration(view);
        return true;
    }
    const bool erases = !narration.built.empty() && any({ImGuiKey_Backspace});
    if (erases || any({ImGuiKey_PageUp}) ||
        (!actions && any({ImGuiKey_LeftArrow, ImGuiKey_UpArrow}))) {
        view.PostIntent(NarratorRequest{NarratorRequest::Wish::kBack});
        return true;
    }
    // A question that is answered by clicking a server also accepts the server's digit.
    for (Slot slot = 0; narration.state == State::kAsks && narration.choices.empty() && slot < 9 &&
                        slot < view.cluster.servers().size();
         ++slot) {
        if (!IsPressed(ImGuiKey_1 + static_cast<int>(slot))) continue;
        view.PostIntent(Select{{TargetKind::kServer, slot, 0}});
        return true;
    }
    const bool can_choose = actions || narration.state == State::kAsks;
    const std::vector<int> digits = DigitsFor(narration.choices);
    for (std::size_t i = 0; i < digits.size() && can_choose; ++i) {
        if (digits[i] == 0 || !IsPressed(ImGuiKey_0 + digits[i])) continue;
        Choose(view, i);
        return true;
    }
    return false;
}

void HandleKeys(const View& view) {
    if (view.app_state.damage != nullptr) {
        // The damaged-file dialog is modal.
        const ActionSpec& quit = RowOf(Action::kQuit);
        if (IsPressed(quit.chords.front())) Perform(view, quit);
        if (EscapePressed()) CloseTopmost(view);
        return;
    }
    if (view.ui.menu_shown) return;
    if (!IsModalOpen(view) && !view.ui.start_open && HandleNarrationKeys(view)) return;
    HandleActions(view);
    if (ImGui::GetIO().WantTextInput) return;
    if (EscapePressed()) HandleEscape(view);
    const bool task = view.ReaderActs();
    if (IsModalOpen(view) || (view.InLesson() && !task)) return;
    // Digits select servers.
    for (Slot slot = 0; slot < 9 && slot < view.cluster.servers().size(); ++slot) {
        if (!IsPressed(ImGuiKey_1 + static_cast<int>(slot))) continue;
        view.ui.told.clear();
        view.PostIntent(Select{{TargetKind::kServer, slot, 0}});
    }
}

void HandleWhatIfKeys(const View& view) {
    if (view.ui.menu_shown) return;
    for (Slot slot = 0; slot < 9 && slot < view.cluster.servers().size(); ++slot) {
        if (!IsPressed(ImGuiKey_1 + static_cast<int>(slot))) continue;
        view.ui.told.clear();
        view.ui.selected = {TargetKind::kServer, slot, 0};
    }
    for (const ActionSpec& row : Actions()) {
        const bool fits =
            row.chapter == ActionGroup::kCluster || row.chapter == ActionGroup::kAppearance;
        const KeyChord& chord = row.chords.front();
        if (fits && !chord.anywhere && IsPressed(chord)) return Perform(view, row);
    }
}

// ---- The main menu: groups on the left, the selected group's actions on the right ----

namespace {

constexpr float kActionsRow = 28;

std::span<const ActionSpec> RowsOf(std::size_t chapter) {
    const std::span<const ActionSpec> all = Actions();
    const auto is_before = [](const ActionSpec& row, std::size_t other) {
        return static_cast<std::size_t>(row.chapter) < other;
    };
    const auto first = std::lower_bound(all.begin(), all.end(), chapter, is_before);
    return {first, std::lower_bound(first, all.end(), chapter + 1, is_before)};
}

struct ActionsMenu {
    std::size_t chapter = 0;
    std::size_t row = 0;  // The row selected with the arrow keys.
};

void DrawActionChapters(const View& view, ActionsMenu& menu, Vec2 corner, float width) {
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    for (std::size_t i = 0; i < kActionGroupCount; ++i) {
        const Rect box{corner, corner + Vec2{width, kActionsRow * theme.scale}};
        ImGui::PushID(static_cast<int>(i));
        if (InvisibleButtonAt("###chapter", box)) menu = {i, 0};
        ImGui::PopID();
        const bool chosen = menu.chapter == i;
        if (chosen || ImGui::IsItemHovered()) {
            canvas.FillRect(box, theme.radius_small, chosen ? theme.accent_soft : theme.hovered);
        }
        DrawEllipsized(canvas, {box.min.x + theme.space.small, box.center().y},
                       view.Say(NameOf(static_cast<ActionGroup>(i))),
                       {chosen ? theme.accent : theme.ink, theme.type.small, FontKind::kSemiBold},
                       box.width() - 2 * theme.space.small);
        corner.y = box.max.y;
    }
}

// True when clicked.
bool DrawActionRow(const View& view, const ActionSpec& row, bool chosen, float width) {
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    const Vec2 corner = FromImgui(ImGui::GetCursorScreenPos());
    const Rect box{corner, corner + Vec2{width, kActionsRow * theme.scale}};
    ImGui::PushID(row.title.english());
    const bool clicked = ImGui::InvisibleButton("###action", {width, box.height()});
    ImGui::PopID();
    const MsgId why_not = DisabledReason(view, row);
    TooltipForLastItem(view, view.Say(why_not.empty() ? row.about : why_not));
    if (chosen || ImGui::IsItemHovered()) {
        canvas.FillRect(box, theme.radius_small, chosen ? theme.accent_soft : theme.hovered);
    }
    const float y = box.center().y;
    const float sign = 12 * theme.scale;
    if (IsOn(view.ui, row)) {
        DrawIcon(canvas, Icon::kCheck, {box.min.x + theme.space.small + sign / 2, y}, sign,
                 theme.accent);
    }
    const std::string key = ShortcutLabel(row, view.ui.language);
    const TextStyle keys{theme.ink_soft, theme.type.tiny, FontKind::kRegular, Align::kRight};
    canvas.Text({box.max.x - theme.space.small, y}, key, keys);
    const float left = box.min.x + 2 * theme.space.small + sign;
    DrawEllipsized(canvas, {left, y}, view.Say(row.title),
                   {why_not.empty() ? theme.ink : theme.ink_soft, theme.type.small},
                   box.max.x - 2 * theme.space.small - canvas.MeasureText(key, keys).x - left);
    return clicked && why_not.empty();
}

}  // namespace

void DrawActionsMenu(const View& view, float top, Vec2 screen) {
    UiState& ui = view.ui;
    if (!ui.actions_open) return;
    const Theme& theme = view.theme;
    top += theme.space.tight;
    const Vec2 size{std::min(660 * theme.scale, screen.x - 2 * theme.space.small),
                    std::min(540 * theme.scale, screen.y - top - theme.space.small)};
    bool open = BeginDialog(view, "###actions", {screen.x - theme.space.small, top}, {1, 0}, size);
    const bool appearing = ImGui::IsWindowAppearing();
    const Vec2 corner = DrawDialogTitle(view, view.Say(_("All that can be done")));
    if (DialogCloseButton(view)) open = false;
    auto& menu = view.ViewState<ActionsMenu>();
    if (appearing) menu.row = 0;
    const float chapters = 150 * theme.scale;
    DrawActionChapters(view, menu, corner, chapters);

    const std::span<const ActionSpec> rows = RowsOf(menu.chapter);
    bool moved = false;
    const ActionSpec* wanted = nullptr;
    if (!appearing) {
        moved = NavigateRows(menu.row, rows.size());
        const bool entered = ImGui::IsKeyPressed(ImGuiKey_Enter, false);
        if (NavigateColumns(menu.chapter, kActionGroupCount)) {
            menu.row = 0;
        } else if (entered) {
            wanted = &rows[menu.row];
        }
    }
    const Rect body{
        {corner.x + chapters + theme.space.medium, corner.y},
        FromImgui(ImGui::GetWindowPos()) + size - Vec2{theme.space.small, theme.space.small}};
    BeginPanel("###actions-list", body, theme.raised, true);
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {0, 0});
    const float width = ImGui::GetContentRegionAvail().x;
    for (const ActionSpec& row : rows) {
        const bool chosen = &row == &rows[menu.row];
        if (DrawActionRow(view, row, chosen, width)) wanted = &row;
        if (moved && chosen) ImGui::SetScrollHereY();
    }
    ImGui::PopStyleVar();
    EndPanel();
    EndDialog();
    if (!open || wanted != nullptr) ui.actions_open = false;
    // The menu's own action would reopen it.
    if (wanted != nullptr && wanted->name != Action::kMenu) Perform(view, *wanted);
}

}  // namespace render::views
