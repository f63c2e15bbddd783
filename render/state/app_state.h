// The application state that views receive each frame in addition to the cluster.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "raft/course/lessons/narration.h"
#include "raft/explain/captions/playback.h"
#include "raft/explain/captions/step_caption.h"
#include "raft/explain/events/recent_events.h"
#include "raft/explain/events/translator.h"
#include "raft/sim/history/history.h"
#include "render/state/intent.h"
#include "render/state/picture_view.h"
#include "render/widgets/display_list.h"

namespace raft::course {
class PageTrack;
struct Challenge;
struct Standing;
}  // namespace raft::course

namespace raft::sim {
struct Annotation;
}  // namespace raft::sim

namespace raft::verify {
class ModelCheckJob;
class Reconstruction;
class RuleSearch;
}  // namespace raft::verify

namespace render::views {

using raft::course::kPracticePrefix;
using raft::course::Narration;
using raft::course::RunKind;
using raft::course::Scenario;
using raft::course::Topic;
using raft::explain::Notice;

struct FigureSettings;  // See annotations.h.
struct SlideContent;    // See course/slide.h.
struct SlidePicture;

// Describes a job that the user waits for. An empty `description` means replaying an autosave.
struct JobStatus {
    raft::LocalizedText description{};
    raft::sim::Micros target_time = 0;  // The virtual time to simulate up to; 0 if unknown.
};

// The jobs whose results views display. Each is null until the frame after a view requests it.
struct AnalysisJobs {
    const raft::verify::ModelCheckJob* model_check = nullptr;
    // Of `UiState::experiment_arguments`.
    std::shared_ptr<const raft::verify::ExperimentRunner> experiment{};
    const raft::verify::Reconstruction* reconstruction = nullptr;
    // Of `UiState::changed_rules` as of the frame's start; null if there are none.
    const raft::verify::RuleSearch* rule_search = nullptr;
};

// A rendered figure, or null and the reason why it cannot be rendered.
struct FigurePreview {
    std::shared_ptr<const DisplayList> display_list{};
    raft::LocalizedText error{};
    std::string alt_text{};
    raft::LocalizedText size{};  // A sentence; empty for slides.
    std::vector<raft::LocalizedText> warnings{};
    double page_count = 0;  // Its height, divided by the height that a page has room for.
};

// The scrubber of a lesson's page.
struct ScrubberState {
    const raft::course::PageTrack* track = nullptr;  // Null if the page has none.
    float fraction = 1;                              // Of the track, in [0, 1].
    // The user has moved it back. `AppState::history` then is a copy, at that position.
    bool is_rewound = false;
    bool hides_milestones = false;  // They could answer the page's question.
};

// A row of the list of recent work.
struct RecentItem {
    std::uint64_t autosave_id = 0;
    raft::LocalizedText title{};  // The name of its file, or else what has happened.
    std::vector<raft::LocalizedText> details{};
    std::string saved_at{};       // The time if it was today, or else the date.
    bool is_from_course = false;  // It began in a lesson or on a slide.
    bool is_on_screen = false;
};

struct EditedPanel;

// What `Screen::kFailure` says.
struct Failure {
    raft::LocalizedText cause{};
    bool asks_for_file = false;  // The user must open a file again.
};

// The input of all views for one frame. Built in app/shell/view_input.cpp.
struct AppState {
    // Not const because queries about the past may re-simulate it. Views never change what
    // happened.
    raft::sim::History& history;
    RecentEvents& recent_events;
    // Those of `history`, if the run keeps them; otherwise null. Views use `MilestonesOf`.
    raft::explain::BranchMilestones* milestones = nullptr;
    // Returns any past or future event of the current branch, or null. The pointer stays valid for
    // about twenty further lookups.
    std::function<const raft::sim::Event*(raft::sim::EventId)> find_event{};
    // Opens a file picker on platforms without file paths; empty elsewhere.
    std::function<void()> choose_file{};
    // Set in the web app, where the text of the clipboard arrives later; see `kPastedTableKey`.
    std::function<void()> request_paste{};
    // Opens the documentation in the browser; empty if its address is unknown.
    std::function<void()> open_documentation{};
    // Returns the default path for saving this run with this file extension. Unless `folder` is
    // empty, that is an unused path in it.
    std::function<std::string(const std::string& extension, const std::string& folder)>
        default_save_path = [](const std::string&, const std::string&) { return std::string(); };
    // Replaces a leading "~" by the home directory.
    std::string (*expand_home)(const std::string& path) = [](const std::string& path) {
        return path;
    };
    // Returns the path for the script of an export, given the export's path without its extension.
    // It is unused, or has the script of the previous export, unchanged.
    std::function<std::string(const std::string& stem)> export_script_path =
        [](const std::string& stem) { return stem + ".raft"; };
    // Renders a figure, or the first slides of a deck. REQUIRES: the request is not for a clip.
    std::function<FigurePreview(const ExportRequest&)> render_figure = [](const ExportRequest&) {
        return FigurePreview();
    };
    // These two are `PanelAt` and `SummaryFigureOf` in app/core/runs/export_script.h.
    std::function<FigureMoment(raft::sim::Position, const std::string&)> panel_at =
        [](raft::sim::Position position, const std::string&) { return FigureMoment{position}; };
    std::function<SummaryFigure()> summary_figure = [] { return SummaryFigure(); };
    // Returns the picture of the slide on screen, with the cluster as it is now; null if that does
    // not fit the slide.
    std::function<std::shared_ptr<const SlidePicture>()> slide_picture = [] { return nullptr; };
    // Returns the slide with this number (from 1) as it is exported; null if it cannot be drawn.
    std::function<std::shared_ptr<const SlideContent>(std::size_t)> slide_at = [](std::size_t) {
        return nullptr;
    };
    std::vector<EditedPanel>* edited_panels =
        nullptr;  // Those of the script. Null without a workspace.
    // Returns the autosaved runs of all windows, the newest first.
    std::function<std::vector<RecentItem>()> recent_work = [] { return std::vector<RecentItem>(); };
    bool can_copy_links = true;    // The address of the web app is known, even if that is a file.
    bool has_web_address = false;  // Links begin with the address of a web server.
    bool is_example = false;       // As in `Scenario`.
    bool can_write_pdf = true;
    bool can_export_clips = true;
    bool can_copy_images = true;
    bool can_show_folders = false;    // Whether `ShowExportFolder` is supported.
    raft::LocalizedText title{};      // The title of the open script.
    std::string script_path_or_id{};  // Its file path or scenario id.
    // Its figure settings; may be null.
    const FigureSettings* figure_settings = nullptr;
    std::vector<const raft::sim::Annotation*> annotations{};  // Its notes for this position.
    bool is_modified = false;          // The user has issued a command since it was opened.
    bool was_resumed = false;          // It was opened where the user had left it.
    raft::LocalizedText save_error{};  // Why saving currently fails; empty if it works.
    // The mistake for which the latest version of the script's file is not on screen, if any.
    raft::LocalizedText file_mistake{};
    // The error at which the script stopped before its end; empty if there was none.
    raft::LocalizedText script_error{};

    // Playback.
    bool playing = false;
    raft::explain::Speed speed{};
    bool at_end = false;  // No further event will happen without a command.
    // The second line of the caption, which may be empty. It is set exactly during Play, which the
    // way between two pages and a video with its own pace are not. Valid for the whole frame.
    const raft::explain::MilestoneLine* latest_milestone = nullptr;
    // `kInput` only while the cursor is where a small step has left it.
    raft::sim::StepSize step_size = raft::sim::StepSize::kRound;
    // The caption of the latest step, or null if there is none to tell: at the start, on a lesson's
    // page, in a figure, and during Play. Valid for the whole frame.
    const raft::explain::StepCaption* step = nullptr;
    // The cluster is on its way to the next stop, so `step` describes an earlier state.
    bool is_animating_step = false;
    // The state before the latest step, or on the previous page; null if no change is to be
    // highlighted. Valid for the whole frame.
    const raft::sim::Cluster* earlier_cluster = nullptr;
    // The event that the Rules panel and the check between two logs describe, or null. It is the
    // main event of `step` wherever the user steps; for pages and figures, see `FocusOf` in
    // raft/explain/events/event_rank.h. Valid for the whole frame.
    const raft::sim::Event* focused_event = nullptr;
    Notice notice{};
    Narration narration{};
    // Both are set in a challenge, and null otherwise. Valid for the whole frame.
    const raft::course::Challenge* challenge = nullptr;
    const raft::course::Standing* standing = nullptr;
    ScrubberState scrubber{};
    // What undo and redo would affect, as a sentence; empty if nothing.
    raft::LocalizedText undo_text{};
    raft::LocalizedText redo_text{};
    Failure failure{};           // For `Screen::kFailure`.
    PlaceStack places{Place{}};  // Of all open runs.
    bool covers_tool = false;    // The place below is a screen other than the run, of the same run.
    std::optional<RunKind> origin_kind{};  // Of the run below the one on screen, if there is one.
    // The error in a damaged file and a description of its readable part. Null unless the user has
    // yet to decide whether to open it.
    const raft::LocalizedText* damaged_file_error = nullptr;
    const raft::LocalizedText* readable_part_description = nullptr;
    // The cluster that a running job simulates, or null.
    const raft::sim::Cluster* job_cluster = nullptr;
    JobStatus job_status{};
    std::optional<float> job_progress{};  // `Job::progress` of that job.
    AnalysisJobs analyses{};
    // All scenarios by name, and their topics in teaching order.
    std::span<const Scenario> scenarios{};
    std::span<const Topic> topics{};
    // The start page's live cluster, which is independent of the run. Null if there is none.
    const AppState* start_page_demo = nullptr;
};

}  // namespace render::views
