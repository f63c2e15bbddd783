// Copies what the views show out of a run and its workspace.

#include "app/shell/view_input.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "app/core/runs/export_script.h"
#include "app/core/runs/time_spec.h"
#include "app/core/storage/export_paths.h"
#include "app/core/workspace/learning.h"
#include "app/os/system.h"
#include "app/shell/file_intents.h"
#include "app/shell/share_link.h"
#include "imgui.h"
#include "raft/base/text.h"
#include "render/picture/parts/annotations.h"
#include "render/picture/parts/cluster_display.h"
#include "render/state/view.h"

namespace app::shell {

namespace {

// The list of recent work, which is read again each second for the changes of other windows.
struct RecentItems {
    std::optional<double> read_at_seconds{};
    std::vector<views::RecentItem> items{};
};

views::RecentItem ItemOf(const core::AutosaveRecord& record) {
    if (record.saved_at_ms == 0) return {.autosave_id = record.id, .title = _("A damaged run")};
    const std::int64_t saved_at = ToLocalTime(static_cast<std::int64_t>(record.saved_at_ms / 1000));
    views::RecentItem item{
        .autosave_id = record.id,
        .title = record.last_actions,
        .details = {record.origin_title,
                    raft::FormatText(_("A run of {time}"),
                                     {{"time", raft::explain::TimeText(record.duration)}})},
        .saved_at = FormatUtc(saved_at, saved_at / 86'400 == core::Today() ? "%H:%M" : "%Y-%m-%d"),
        .is_from_course = record.is_from_course};
    if (!record.file.path.empty()) {
        item.title = raft::LocalizedText(views::WithoutFolder(record.file.path));
        item.details.front() = record.last_actions;
    }
    if (item.title.empty()) item.title = std::exchange(item.details.back(), {});
    if (record.duration == 0) item.details.pop_back();
    std::erase_if(item.details, std::mem_fn(&raft::LocalizedText::empty));
    return item;
}

std::vector<views::RecentItem> RecentItemsOf(const Workspace& workspace, views::UiState& ui) {
    RecentItems& cache = ui.view_state.Of<RecentItems>();
    if (cache.read_at_seconds && ImGui::GetTime() < *cache.read_at_seconds + 1) return cache.items;
    cache = {ImGui::GetTime()};
    for (const core::AutosaveRecord& record : workspace.autosaves().List()) {
        cache.items.push_back(ItemOf(record));
        cache.items.back().is_on_screen =
            record.id == workspace.top().autosave.id && HasAutosave(workspace.top());
    }
    return cache.items;
}

// What the views take from the figure commands of the script that was shown last.
struct ScriptFigure {
    std::size_t document_id = 0;
    raft::Language language{};
    std::size_t line_count = 0;  // See `SettingsLineCount`.
    bool has_left_page = false;
    views::FigureSettings settings{};
    bool has_annotations = false;
};

// A paused picture shows the text of an event only at that event's time, however it was reached.
raft::explain::Notice NoticeOf(Run& run) {
    raft::explain::Notice notice = run.document().notice();
    notice.is_outdated |= !run.playing() && notice.at && *notice.at < run.history().now();
    return notice;
}

}  // namespace

views::AppState AppStateOf(Run& run, const views::UiState& ui, const Platform& platform) {
    Document& document = run.document();
    core::PageScrubber& scrubber = run.lesson().UpdatedScrubber();
    const bool is_rewound = scrubber.is_rewound();
    const auto preview = [&](const views::ExportRequest& request) {
        return platform.preview_figure ? platform.preview_figure(run, ui, request)
                                       : views::FigurePreview();
    };
    return {
        .history = is_rewound ? scrubber.history() : run.history(),
        .recent_events = is_rewound ? scrubber.recent_events() : document.recent_events(),
        .milestones = is_rewound ? nullptr : &document.feed().milestones(),
        .find_event = [&](raft::sim::EventId id) { return document.Find(id); },
        .choose_file = platform.choose_file,
        .request_paste = platform.request_paste,
        .open_documentation = platform.open_documentation,
        .render_figure = preview,
        .panel_at = [&](auto at,
                        const auto& name) { return PanelAt(run, at, name, ui.settings.language); },
        .summary_figure = [&,
                           preview] { return SummaryFigureOf(run, ui.settings.language, preview); },
        .can_copy_links = !LinkBaseUrl(ui).empty(),
        .has_web_address = LinkBaseUrl(ui).starts_with("http"),
        .can_write_pdf = platform.can_write_pdf,
        .can_export_clips = platform.start_export != nullptr,
        .can_copy_images = platform.can_copy_images,
        .can_show_folders = platform.show_folder_of != nullptr,
        .title = run.script().title,
        .script_path_or_id = run.script().path_or_id,
        .is_modified = document.modified(),
        .was_resumed = document.was_resumed(),
        .script_error =
            document.script_problem() ? document.script_problem()->message : raft::LocalizedText(),
        .playing = run.playing(),
        .speed = document.playback().speed(),
        .at_end = document.at_end(),
        .notice = NoticeOf(run),
        .narration = run.narration(),
        .challenge = run.script().challenge.get(),
        .standing = document.Standing(),
        .scrubber = scrubber.StateAt(run.history().position()),
        .scenarios = core::Scenarios(),
        .topics = core::Course(),
    };
}

void AddFocusedEvent(Run& run, views::AppState& app_state) {
    if (app_state.scrubber.is_rewound) return;
    app_state.focused_event = run.document().FocusedEvent(!run.playing());
}

void AddStep(Run& run, const views::UiState& ui, views::AppState& app_state) {
    const core::Activity activity = run.lesson().activity();
    const bool is_narrated = run.lesson().lesson_runner().active();
    Document& document = run.document();
    // No event is in focus during Play: the picture would have left it behind at once.
    if (run.playing() && !is_narrated && !document.ignores_script_pauses()) {
        app_state.latest_milestone = &document.latest_milestone();
        return;
    }
    if ((ui.bare_layout && !ui.bare_layout->is_interactive) ||
        activity == core::Activity::kOnPage || activity == core::Activity::kInScene ||
        app_state.scrubber.is_rewound || run.playing())
        return AddFocusedEvent(run, app_state);
    const Document::ToldStep step = document.StepToTell();
    app_state.step_size = step.size;
    app_state.step = step.caption;
    app_state.is_animating_step = document.is_stepping();
    // A page keeps its mark until the user steps.
    if (is_narrated && !document.has_stepped_here() && !document.is_stepping())
        return AddFocusedEvent(run, app_state);
    app_state.focused_event = document.EventOfStep();
}

void AddEarlierCluster(Run& run, views::AppState& app_state) {
    if (app_state.scrubber.is_rewound) return;
    Document& document = run.document();
    // The author of a page chooses what it highlights.
    if (run.lesson().ProtectsPages()) return;
    // Of all playback, only a video at its automatic pace lingers on a round. A highlight would
    // otherwise flicker, and so it would under load.
    const bool lingers = document.ignores_script_pauses() &&
                         !document.playback().speed().is_fixed &&
                         !raft::explain::IsUnderLoad(run.cluster());
    if (run.playing() && !lingers) return;
    // Dragging the timeline passes many steps, and must stay smooth.
    app_state.earlier_cluster =
        document.ClusterBeforeStep(run.playing() || !ImGui::IsAnyItemActive());
}

void AddFigureCommands(Run& run, views::UiState& ui, views::AppState& app_state) {
    ScriptFigure& figure = ui.view_state.Of<ScriptFigure>();
    const std::size_t line_count = SettingsLineCount(run);
    if (figure.document_id != run.document().id() || figure.language != ui.settings.language ||
        figure.line_count != line_count || figure.has_left_page != run.lesson().has_left_page()) {
        const raft::sim::Script& script = run.script().script;
        figure = {run.document().id(),
                  ui.settings.language,
                  line_count,
                  run.lesson().has_left_page(),
                  FigureSettingsHere(run, ui.settings.language),
                  std::ranges::any_of(script.lines, [](const raft::sim::Script::Line& line) {
                      return line.command.Is<raft::sim::Annotation>();
                  })};
    }
    app_state.figure_settings = &figure.settings;
    // The notes are about the page, and may be false earlier.
    if (!figure.has_annotations || app_state.scrubber.is_rewound) return;
    for (const raft::sim::Script::Line* line : AnnotationsHere(run))
        app_state.annotations.push_back(line->command.As<raft::sim::Annotation>());
}

views::AppState AppStateOf(Workspace& workspace, views::UiState& ui, views::UiState& slides_ui,
                           const Platform& platform) {
    views::AppState state = AppStateOf(workspace.run(), ui, platform);
    AddStep(workspace.run(), ui, state);
    AddEarlierCluster(workspace.run(), state);
    AddFigureCommands(workspace.run(), ui, state);
    state.places = workspace.AllPlaces();
    const views::PlaceStack& run_places = workspace.top().places;
    state.covers_tool = run_places.size() > 1 && run_places.end()[-2].screen != views::Screen::kRun;
    state.failure = workspace.failure();
    state.save_error = workspace.save_error();
    state.file_mistake = workspace.open_script().file_mistake;
    state.undo_text = workspace.undo_text();
    state.redo_text = workspace.redo_text();
    if (const Run* const origin = workspace.origin()) state.origin_kind = origin->script().kind;
    state.default_save_path = [&](const std::string& extension, const std::string& folder) {
        if (!folder.empty())
            return core::UnusedPath(workspace.run().script().title.english(), folder, extension);
        return extension == ".raft" ? ProposedSavePath(workspace.top())
                                    : workspace.run().document().SuggestedPath(extension);
    };
    state.expand_home = core::WithHomeExpanded;
    state.export_script_path = [&ui](const std::string& stem) {
        return ExportScriptPath(stem, ui);
    };
    state.edited_panels = &workspace.panels();
    state.analyses = workspace.analyses().jobs();
    if (const auto& failure = workspace.load_failure()) {
        state.damaged_file_error = &failure->error;
        state.readable_part_description = &failure->valid_prefix_text;
    }
    if (const core::JobQueue* const jobs = workspace.pending_jobs()) {
        state.job_cluster = &jobs->document().cluster();
        state.job_status = jobs->status();
        state.job_progress = jobs->progress();
    }
    Run& run = workspace.saved_run();
    state.is_example = run.script().is_example;
    state.recent_work = [&] { return RecentItemsOf(workspace, ui); };
    if (!platform.slide_picture) return state;
    state.slide_picture = [&] { return platform.slide_picture(run, slides_ui); };
    state.slide_at = [&](std::size_t number) { return platform.slide_at(run, slides_ui, number); };
    return state;
}

void ForgetRecentItems(views::UiState& ui) {
    ui.view_state.Of<RecentItems>() = {};
}

std::shared_ptr<core::DemoCluster>& DemoOf(views::UiState& ui) {
    return ui.view_state.Of<std::shared_ptr<core::DemoCluster>>();
}

std::optional<views::AppState> AdvanceDemo(views::Screen screen, views::UiState& ui,
                                           const Platform& platform, raft::sim::Micros elapsed) {
    std::shared_ptr<core::DemoCluster>& demo = DemoOf(ui);
    if (screen != views::Screen::kStart) {
        demo.reset();
        return std::nullopt;
    }
    if (demo == nullptr) demo = std::make_shared<core::DemoCluster>();
    const ImGuiIO& io = ImGui::GetIO();
    const bool had_input =
        ImGui::IsAnyMouseDown() || std::abs(io.MouseDelta.x) + std::abs(io.MouseDelta.y) > 0;
    // The tour must not crash the server whose menu the user is reading.
    const bool has_menu = ImGui::IsPopupOpen(nullptr, ImGuiPopupFlags_AnyPopup);
    demo->Advance(has_menu ? 0 : elapsed, had_input, ui.settings.reduced_motion);
    views::AppState state = AppStateOf(demo->workspace().run(), ui, platform);
    state.narration.kind = core::RunKind::kInset;
    // The sentences and cards for events use terms that a newcomer has not met yet.
    state.notice = {demo->Caption()};
    return state;
}

}  // namespace app::shell
