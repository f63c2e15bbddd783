// Intents: the user's requests as values, which views return and the app carries out.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <variant>
#include <vector>

#include "raft/course/lessons/narration.h"
#include "raft/explain/captions/playback.h"
#include "raft/protocol/bugs.h"
#include "raft/sim/cluster/rounds.h"
#include "raft/sim/commands/figure_commands.h"
#include "raft/sim/given/given_state.h"
#include "raft/sim/monitors/goal.h"
#include "raft/sim/types/command.h"
#include "raft/sim/types/time.h"
#include "render/state/export_options.h"
#include "render/state/place.h"

namespace raft::verify {
class ExperimentRunner;
struct ModelCheckQuery;
enum class TableOrigin : std::uint8_t;
}  // namespace raft::verify

namespace render::views {

// ---- Pointer targets ----

// A zero-based server index: S1 is 0.
using Slot = std::size_t;

// The slot of a sender that is not a server of the cluster: a client or an injected message.
inline constexpr Slot kNonServerSlot = static_cast<Slot>(-1);

using raft::course::Target;
using raft::course::TargetKind;

// ---- Intents ----
//
// Every change to the cluster is a command, so a click, a key and a script line take the same path.
// The other intents control playback, files and what is open.
//
// Each intent belongs to one of four groups, by the part of the app that carries it out. That part
// visits the group's variant, so an intent without a handler does not compile.

// Intents of the same type without fields are equal.
template <class Empty>
requires std::is_empty_v<Empty>
constexpr bool operator==(const Empty& /*one*/, const Empty& /*other*/) {
    return true;
}

// ---- Intents for the workspace (app/core/workspace/workspace_intents.cpp) ----

// Parses and runs one line of the command language.
struct RunCommandText {
    std::string text{};  // "crash S3"

    bool operator==(const RunCommandText&) const = default;
};

struct Play {};
struct Pause {};

// The Step and Back buttons: pause, and go to the end of the next or previous round or input (see
// raft/sim/history/stepping.h). `StepBack` exactly reverses `StepForward`.
struct StepForward {
    raft::sim::StepSize size = raft::sim::StepSize::kRound;

    bool operator==(const StepForward&) const = default;
};
struct StepBack {
    raft::sim::StepSize size = raft::sim::StepSize::kRound;

    bool operator==(const StepBack&) const = default;
};

using raft::sim::StepUnit;

// Runs to the next bookmark or violation. REQUIRES: `unit` is `kBookmark` or `kViolation`.
struct StepToNext {
    StepUnit unit = StepUnit::kBookmark;

    bool operator==(const StepToNext&) const = default;
};

// Seeks to a virtual time, as when the playhead is dragged. Stepping back and going to the end, a
// branch or a bookmark are commands instead.
struct GoToTime {
    std::int64_t at_us = 0;

    bool operator==(const GoToTime&) const = default;
};

// Shows the run at `fraction` of the way to a lesson's page, from 0 to 1. Any other intent for the
// run returns to the page, as 1 does.
struct ScrubPage {
    float fraction = 1;

    bool operator==(const ScrubPage&) const = default;
};

// Seeks to an event of the current branch.
struct GoToEvent {
    std::uint64_t event_id = 0;

    bool operator==(const GoToEvent&) const = default;
};

// Answers the damaged-file dialog: opens the readable part if `open_readable_part` is set, else
// cancels.
struct ResolveDamagedFile {
    bool open_readable_part = true;

    bool operator==(const ResolveDamagedFile&) const = default;
};

struct SetSpeed {
    raft::explain::Speed speed{};

    bool operator==(const SetSpeed&) const = default;
};

struct OpenScenario {
    std::string path{};         // A file path or a scenario id.
    std::string script_text{};  // If not empty, the script itself; `path` is then only its name.
    int script_line = 0;     // If not 0, opens a built-in script at the page that shows this line.
    bool is_on_top = false;  // The run on screen stays open below it, for `Return`.

    bool operator==(const OpenScenario&) const = default;
};

// Restarts the current scenario from the beginning.
struct Restart {};

// Shows the sandbox as it was left.
struct OpenSandbox {};

// Gives the sandbox exactly these changes to Raft's rules, whether or not it is on screen.
struct SetSandboxRules {
    raft::BugSet changed_rules{};
    bool operator==(const SetSandboxRules&) const = default;
};

// Replaces the script on screen with a cluster of this size, which has the same seed and options.
struct ResizeCluster {
    std::uint32_t voter_count = 0;

    bool operator==(const ResizeCluster&) const = default;
};

// Closes the screen that covers the run. If there is none, closes the run, unless it is the only
// one. The place below is shown as it was left.
struct Return {};

// Shows a run from the list of recent work, as it was left.
struct ResumeRun {
    std::uint64_t autosave_id = 0;  // From a `RecentItem`.

    bool operator==(const ResumeRun&) const = default;
};

// Stops the running job and keeps its results so far.
struct CancelJob {};

// Navigates a lesson: next, back, hint, show the solution, retry, play the scene of
// `Narration::offered_wrong_answer`, or begin a side run without an action. In a side run, next and
// back step through that run.
struct PageRequest {
    enum class Kind : std::uint8_t {
        kNext,
        kBack,
        kHint,
        kShowAnswer,
        kRetry,
        kShowWrongAnswer,
        kBeginSideRun
    };
    Kind kind = Kind::kNext;

    bool operator==(const PageRequest&) const = default;
};

// In a challenge that is lost: returns to just before the action that has caused that, on a new
// branch.
struct GoBackToMistake {};

// Shows the slide with this number, as it is written: 0 for the title slide, or a page from 1.
struct GoToSlide {
    std::size_t number = 0;

    bool operator==(const GoToSlide&) const = default;
};

// Answers the current question with an index into `Narration::choices`.
struct GiveAnswer {
    std::size_t choice_index = 0;

    bool operator==(const GiveAnswer&) const = default;
};

// Plays a counterexample as a scene.
struct WatchRun {
    std::vector<raft::sim::Command> commands{};
    bool from_current_state = true;  // If false, `commands` create their own cluster.

    bool operator==(const WatchRun&) const = default;
};

struct Quit {};

// `Command` is a parsed command; `RunCommandText` is one that the user typed.
using WorkspaceIntent =
    std::variant<raft::sim::Command, RunCommandText, Play, Pause, StepForward, StepBack, StepToNext,
                 GoToTime, GoToEvent, ResolveDamagedFile, SetSpeed, OpenScenario, Restart,
                 OpenSandbox, SetSandboxRules, ResizeCluster, Return, ResumeRun, CancelJob,
                 PageRequest, GoToSlide, GiveAnswer, WatchRun, ScrubPage, GoBackToMistake, Quit>;

// ---- Intents for the analyses (app/core/runs/analyses.cpp) ----

// Starts `AnalysisJobs::model_check`, which runs until the model checker is closed.
struct StartModelCheck {
    std::shared_ptr<const raft::verify::ModelCheckQuery> query{};  // Not null.

    bool operator==(const StartModelCheck&) const = default;
};
struct CancelModelCheck {};

// Starts `AnalysisJobs::reconstruction`, which lasts until the state editor is closed. The fields
// are the arguments of its constructor.
struct StartReconstruction {
    std::vector<raft::sim::GivenServer> goal{};
    std::vector<std::string> names{};
    raft::verify::TableOrigin origin{};

    bool operator==(const StartReconstruction&) const = default;
};
struct CancelReconstruction {};

using AnalysisIntent =
    std::variant<StartModelCheck, CancelModelCheck, StartReconstruction, CancelReconstruction>;

// ---- Intents that change only `UiState` and the place (render/state/ui_state.cpp) ----

// See `OpenScreenIn`. Views post it with `View::Open`.
struct OpenScreen {
    Screen screen = Screen::kRun;

    bool operator==(const OpenScreen&) const = default;
};

struct SetPresentMode {
    bool is_on = false;

    bool operator==(const SetPresentMode&) const = default;
};

struct ShowAllPanels {};  // See `Place::shows_all_panels`.

struct Select {
    Target target{};          // `kNone` clears the selection.
    bool keeps_logs = false;  // An entry's fields must not take the place of the logs.

    bool operator==(const Select&) const = default;
};

// Opens the "why?" card, which shows the causal chain of an event.
struct AskWhy {
    std::uint64_t event_id = 0;

    bool operator==(const AskWhy&) const = default;
};

// Opens the "why not?" card, which explains why `goal` has not been reached. Without a goal, closes
// it.
struct ShowWhyNot {
    std::optional<raft::sim::Goal> goal{};

    bool operator==(const ShowWhyNot&) const = default;
};

struct ShowBranches {};  // Opens the list of branches.
struct ShowLegend {};

// Moves the servers to `positions`, by slot and as fractions of the picture, or else onto the ring.
struct PlaceServers {
    std::vector<Vec2> positions{};

    bool operator==(const PlaceServers&) const = default;
};

// Opens the command palette with `palette_text`, such as "help crash".
struct Explain {
    std::string palette_text{};

    bool operator==(const Explain&) const = default;
};

// Opens the model checker; `query_text` holds the arguments of `explore`.
struct OpenModelChecker {
    std::string query_text{};

    bool operator==(const OpenModelChecker&) const = default;
};

// Opens the experiments screen.
struct ShowExperiment {
    std::string arguments{};  // Arguments of `experiment`, such as "failover loss 5%".

    bool operator==(const ShowExperiment&) const = default;
};

// Opens the state editor on the servers' persistent state, at the row of `server_slot`.
struct EditDisk {
    Slot server_slot = 0;

    bool operator==(const EditDisk&) const = default;
};

// Opens the state editor on the state of the cluster, and searches for its history.
struct ReconstructCluster {};

// Opens the screen of rules.
struct ShowRules {
    raft::BugSet changed_rules{};

    [[nodiscard]] static ShowRules With(raft::Bug bug) {
        ShowRules intent;
        intent.changed_rules.Set(bug, true);
        return intent;
    }
    bool operator==(const ShowRules&) const = default;
};

// Shows this handler of raft/explain/rules/rules.h in the Rules panel, once that is visible.
struct ShowRuleHandler {
    std::string_view id{};

    bool operator==(const ShowRuleHandler&) const = default;
};

// Saves the next frame as an image, without menus.
struct TakeScreenshot {
    bool is_copied = false;  // It goes to the clipboard, and not to a file.

    bool operator==(const TakeScreenshot&) const = default;
};

struct SwapScreens {};  // Moves the slide, or the full-screen window, to the other monitor.

struct ReplaceExam {};  // Begins a new mock exam in place of the graded one.

struct ToggleTheme {};  // Cycles through light, dark and projector.

using UiIntent =
    std::variant<OpenScreen, SetPresentMode, ShowAllPanels, Select, AskWhy, ShowWhyNot,
                 ShowBranches, ShowLegend, PlaceServers, Explain, OpenModelChecker, ShowExperiment,
                 ShowRules, EditDisk, ReconstructCluster, ShowRuleHandler, TakeScreenshot,
                 SwapScreens, ReplaceExam, ToggleTheme>;

// ---- Intents for the app itself: exports and two screens (app/shell/dispatch.cpp) ----

// Saves the run with all its branches as a script at `path`. A notice reports the result.
struct SaveScript {
    std::string path{};

    bool operator==(const SaveScript&) const = default;
};

// Saves the student's progress as a new file. A toast reports the result.
struct SaveProgress {};

// Carries out the intent of the open `Confirmation`.
struct Confirm {};

// A point on the current branch that a figure shows as a panel.
struct FigureMoment {
    raft::sim::Position position{};
    std::string title{};  // This and the caption may be empty.
    std::string caption{};
    std::vector<raft::sim::Annotation> annotations{};  // The author's.
    // From the summary. It is drawn as far as the figure shows its targets.
    std::optional<raft::sim::Annotation> mark{};

    bool operator==(const FigureMoment&) const = default;
};

// The summary of a run, as an ordinary figure.
struct SummaryFigure {
    std::vector<FigureMoment> moments{};  // In order.
    FigureOptions options{};
    // What it leaves out, or why it has no moments. Otherwise empty.
    raft::LocalizedText warning{};
};

// Describes a file to export: normally a figure or a clip of the run, which is drawn from a script
// that replays the run (app/core/runs/export_script.h).
struct ExportRequest {
    ExportOptions options{};
    // The bookmarks of that script, in order.
    std::vector<FigureMoment> moments{};
    bool hides_commands = false;                 // The script has `hide commands`,
    std::vector<raft::NodeId> hidden_servers{};  // and hides these.
    // Instead of the run: an experiment's charts, as ".svg", ".pdf" or ".csv".
    std::shared_ptr<const raft::verify::ExperimentRunner> experiment{};
    // Or a deck with one slide per step, as ".pdf" or ".pptx". Needs `AppState::can_write_pdf`.
    bool is_slide_deck = false;

    bool operator==(const ExportRequest&) const = default;
};

// Writes `ExportOptions::output_path`. A notice reports the result. A clip or a PowerPoint
// file takes many frames; see `UiState::export_progress`.
struct SaveExport {
    ExportRequest request{};
    // Unless it is empty, the figure's script is written there, as by `SaveExportScript`.
    std::string script_path{};

    bool operator==(const SaveExport&) const = default;
};
// Puts a figure on the clipboard. A toast reports the result. REQUIRES: it has no output path.
struct CopyFigure {
    ExportRequest request{};

    bool operator==(const CopyFigure&) const = default;
};
// Writes the script from which `request` is drawn.
struct SaveExportScript {
    ExportRequest request{};
    std::string path{};  // From `AppState::export_script_path`.

    bool operator==(const SaveExportScript&) const = default;
};
// Prints the screen of rules. Where the app cannot print, it saves `html` as a file.
struct PrintSheet {
    std::string html{};

    bool operator==(const PrintSheet&) const = default;
};
// Stops the running export. Nothing is written.
struct CancelExport {};

// Opens the folder that contains `UiState::last_export_path`.
struct ShowExportFolder {};

// Starts or stops recording the window. The platform chooses the format.
struct RecordVideo {
    bool starts = false;

    bool operator==(const RecordVideo&) const = default;
};

// Copies a URL that opens the current position to the clipboard.
struct CopyLink {};
// Shows that URL as a QR code.
struct ShowQrCode {};

// Opens a tool's script on top of the run on screen, in such a way that a link to it contains the
// script.
struct OpenState {
    std::string script_text{};
    bool starts_playback = false;
    bool is_story = false;  // It opens at its first caption instead of its end.

    bool operator==(const OpenState&) const = default;
};

// Executes a command on `AppState::start_page_demo`.
struct ActOnDemo {
    raft::sim::Command command{};

    bool operator==(const ActOnDemo&) const = default;
};

using AppIntent = std::variant<SaveScript, SaveProgress, Confirm, SaveExport, CopyFigure,
                               SaveExportScript, PrintSheet, CancelExport, ShowExportFolder,
                               RecordVideo, CopyLink, ShowQrCode, OpenState, ActOnDemo>;

// ---- Any intent ----

using AnyIntent = std::variant<WorkspaceIntent, AnalysisIntent, UiIntent, AppIntent>;

// Every intent converts to this type. A struct, so that the variants' special members are compiled
// only once.
struct Intent : AnyIntent {
    using AnyIntent::AnyIntent;
    Intent();
    Intent(const Intent& other);
    Intent& operator=(const Intent& other);
    Intent(Intent&& other) noexcept;
    Intent& operator=(Intent&& other) noexcept;
    ~Intent();

    bool operator==(const Intent& other) const;

    // Returns the intent if its type is `One`, and otherwise null.
    template <class One>
    [[nodiscard]] const One* As() const {
        if constexpr (std::is_constructible_v<WorkspaceIntent, One>) {
            return std::get_if<One>(std::get_if<WorkspaceIntent>(this));
        } else if constexpr (std::is_constructible_v<AnalysisIntent, One>) {
            return std::get_if<One>(std::get_if<AnalysisIntent>(this));
        } else if constexpr (std::is_constructible_v<UiIntent, One>) {
            return std::get_if<One>(std::get_if<UiIntent>(this));
        } else {
            return std::get_if<One>(std::get_if<AppIntent>(this));
        }
    }
    template <class One>
    [[nodiscard]] bool Is() const {
        return As<One>() != nullptr;
    }
};

}  // namespace render::views
