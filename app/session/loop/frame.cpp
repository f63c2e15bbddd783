// Sets up ImGui's fonts and renderer, passes the workspace to the views, and dispatches their
// intents.

#include "app/session/loop/frame.h"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <filesystem>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <variant>
#include <vector>

#ifdef __EMSCRIPTEN__
#include <GLES3/gl3.h>
#else
#include <glad/gl.h>
#endif

#include "app/os/files.h"
#include "app/os/system.h"
#include "app/os/terminal.h"
#include "app/session/runs/analyses.h"
#include "app/session/runs/export_script.h"
#include "app/session/runs/run_text.h"
#include "app/session/runs/time_spec.h"
#include "app/session/scripts/assets.h"
#include "app/session/scripts/json.h"
#include "app/session/scripts/link.h"
#include "app/session/scripts/scenarios.h"
#include "app/session/storage/export_paths.h"
#include "app/session/workspace/address.h"
#include "app/session/workspace/demo_cluster.h"
#include "app/session/workspace/learning.h"
#include "app/session/workspace/open_script.h"
#include "app/session/workspace/run_links.h"
#include "app/session/workspace/saving.h"
#include "imgui.h"
#include "imgui_impl_opengl3.h"
#include "raft/base/text.h"
#include "raft/sim/script/fault_commands.h"
#include "raft/sim/script/profiles.h"
#include "raft/sim/script/setup_commands.h"
#include "render/actions/actions.h"
#include "render/panels/panels.h"
#include "render/picture/annotations.h"
#include "render/picture/cluster_display.h"
#include "render/screen/screen.h"
#include "render/state/view_kinds.h"
#include "render/widgets/theme.h"

namespace app::session {

namespace {

#ifdef __EMSCRIPTEN__
constexpr const char* kGlslVersion = "#version 300 es";
#else
constexpr const char* kGlslVersion = "#version 330 core";
#endif

// The default font size at scale 1.
constexpr float kFontSize = 15;

// Line heights in ems. ImGui sizes fonts by line height (ascender to descender), so these ratios
// are needed to give Chinese and Latin text the same em size.
constexpr float kInterLineHeight = 1.2102F;
constexpr float kSerifLineHeight = 1.1074F;
constexpr float kMonoLineHeight = 1.32F;

constexpr raft::MsgId kFileExists = _("{path} already exists. Replacing it discards its contents.");

MergeGlyphs merge_fallback_glyphs = nullptr;

// Returns null if the font is not embedded. A `merged` font supplies the glyphs that the previously
// added font lacks.
ImFont* AddFont(std::string_view path, float size, bool merged = false) {
    const auto bytes = FindAsset(path);
    if (!bytes || bytes->size() > std::numeric_limits<int>::max()) {
        LogDebug(std::string("built without ") + std::string(path));
        return nullptr;
    }
    ImFontConfig config;
    config.FontDataOwnedByAtlas = false;  // The data is embedded in the executable.
    config.MergeMode = merged;
    // ImGui takes a non-const pointer but does not write through it.
    void* data = const_cast<char*>(bytes->data());
    return ImGui::GetIO().Fonts->AddFontFromMemoryTTF(data, static_cast<int>(bytes->size()), size,
                                                      &config);
}

// Adds fallbacks for Chinese and for mathematical symbols to the last font, which has `size` and
// the line height `line_height` (in ems).
void MergeFallbacks(float size, float line_height, bool bold) {
    if (merge_fallback_glyphs != nullptr) return merge_fallback_glyphs(1 / line_height, bold);
    constexpr float kChineseLineHeight = 1.448F;
    AddFont(bold ? "fonts/NotoSansSC-Bold.otf" : "fonts/NotoSansSC-Regular.otf",
            size * kChineseLineHeight / line_height, true);
    AddFont("fonts/Mono-Regular.ttf", size * kMonoLineHeight / line_height, true);
}

// Says that a lesson was resumed.
void ShowOpeningToast(const Workspace& workspace, views::UiState& ui) {
    const Document& document = workspace.saved_run().document();
    // The start page has its own message for this.
    if (RecordsAnswers(document.script().kind) && document.was_resumed() &&
        !IsCoursePage(ui.page)) {
        const std::string key = views::ShortcutLabel(views::SpecOf(views::Action::kRestart), ui);
        ui.toast_text =
            raft::FormatText(
                ui.is_touch_input || key.empty()
                    ? _("Resumed where you left off.")
                    : _("Resumed where you left off. Press {key} to restart the lesson."),
                {{"key", key}})
                .In(ui.language);
    }
}

struct ShownWork {
    const Work* work = nullptr;  // Only compared. Its id changes after a conflict.
};

// Offers work that has just been replaced.
void ShowWorkToast(Workspace& workspace, views::UiState& ui) {
    const Work& work = workspace.script_work();
    ShownWork& shown = ui.view_state.Of<ShownWork>();
    const bool is_new = std::exchange(shown.work, &work) != &work;
    // Options stays open when it replaces the run, so the offer waits until it closes.
    const WorkId previous_id =
        ui.IsOpen(views::Dialog::kOptions) ? 0 : workspace.TakePreviousWork();
    if (is_new || previous_id != 0) {
        // The button was for the work that has left the screen.
        if (std::exchange(ui.toast_button, {}).toast_text == ui.toast_text) ui.toast_text.clear();
    }
    if (ui.slide || ui.page != views::Page::kSession || !ui.dialogs.empty()) return;
    const Work* const previous = workspace.recent().Find(previous_id);
    // A class should not see it, unless the lecture has been started over.
    const bool is_unrelated =
        previous != nullptr &&
        SourceOf(previous->run().script()) != SourceOf(work.run().script()) &&
        (work.file().path.empty() || previous->file().path != work.file().path);
    if (previous_id == 0 || (ui.in_present_mode && is_unrelated)) return;
    const raft::LocalizedText sentence =
        is_unrelated
            ? raft::FormatText(_("Your previous run, \"{title}\", is kept in Recent work."),
                               {{"title", previous->run().script().title}})
            : _("Your previous run is kept in Recent work.");
    // The message about a reload has already said where it is.
    if (!raft::HasSubstring(ui.toast_text, raft::LocalizedText(_("Recent work")).In(ui.language)))
        ui.toast_text += (ui.toast_text.empty() ? "" : " ") + sentence.In(ui.language);
    ui.toast_button = {ui.toast_text, _("Reopen the previous run"),
                       views::ReopenWork{previous_id, /*is_in_place=*/true}};
}

struct ShownProfileNotices {
    std::vector<raft::LocalizedText> texts{};
};

// Shows a notice once for each situation that the run's profile does not cover. A lesson or a slide
// has its own account of the system.
void ShowProfileNotice(const Run& run, views::UiState& ui) {
    if (ui.page != views::Page::kSession || ui.slide || run.lesson().InLesson()) return;
    const raft::LocalizedText notice = ProfileNotice(run.cluster().simulation());
    auto& shown = ui.session_view_state.Of<ShownProfileNotices>().texts;
    if (notice.empty() || std::count(shown.begin(), shown.end(), notice) > 0) return;
    shown.push_back(notice);
    ui.toast_text = notice.In(ui.language);
}

struct ShownNotice {
    raft::LocalizedText text{};
    views::Page page{};
    raft::sim::Micros age = 0;
};

// Ends the toast about a file when the user leaves its page. In Present mode, where it covers the
// slide, it also ends once it has been read, unless it reports a failure.
void ExpireNotice(Document& document, views::UiState& ui, raft::sim::Micros elapsed) {
    constexpr raft::sim::Micros kShownTime = 8 * raft::sim::kSecond;
    const raft::sim::Notice& notice = document.notice();
    auto& shown = ui.view_state.Of<ShownNotice>();
    if (!notice.may_contain_path || notice.is_outdated) {
        shown = {};
    } else if (shown.text != notice.text) {
        shown = {notice.text, ui.page};
    } else {
        if (ui.in_present_mode && ui.toast_text.empty() && ui.dialogs.empty() &&
            notice.tone != raft::sim::Tone::kBad)
            shown.age += elapsed;
        if (shown.page != ui.page || shown.age > kShownTime) document.MarkNoticeOutdated();
    }
}

// A story with one title for all its steps, such as a reconstructed history, is read with buttons.
bool OpensInPresentMode(const LoadedScript& script) {
    const auto is_title = [](const raft::sim::Script::Line& line) {
        return line.command.Is<raft::sim::SlideTitle>();
    };
    return script.kind == RunKind::kLecture &&
           std::ranges::count_if(script.script.lines, is_title) > 1;
}

// Discards what `ui` knows about the previous script. Applies the new one's pupil names.
void ResetForScript(Workspace& workspace, views::UiState& ui) {
    const Run& run = workspace.saved_run();
    // The first script was opened by default, and the selection is then the caller's.
    if (std::exchange(ui.preferences_session_id, workspace.script_id()) != 0) {
        ui.selected_target = {};
        ui.why_event_id.reset();
        ui.Close(views::Dialog::kBrowse);
    }
    ui.recorded_answer_count = run.lesson().narrator().answers().size();
    ui.session_view_state = {};
    ui.Close(views::Dialog::kDefinition);
    workspace.analyses().ForgetHistory();
    const bool uses_student_names = run.script().use_student_names;
    if (uses_student_names ? !ui.uses_classroom_names : ui.classroom_names_from_scenario)
        ui.uses_classroom_names = ui.classroom_names_from_scenario = uses_student_names;
}

// Shows a script that has just been opened as it asks to be shown, and marks a scenario as done.
void IntroduceScript(const Workspace& workspace, views::UiState& ui, bool opened_by_user) {
    const LoadedScript& script = workspace.saved_run().script();
    const bool is_lesson = RecordsAnswers(script.kind);
    if (opened_by_user && !is_lesson && script.kind != RunKind::kLecture &&
        FindScenario(script.path_or_id) &&
        ui.progress.completed_ids.insert(script.path_or_id).second)
        ui.progress.Tick();
    const bool is_presented = OpensInPresentMode(script);
    ui.shows_title_slide = is_presented && !ui.is_screenshot;
    if (ui.slide) return;
    if (is_presented && ui.page == views::Page::kSession) ui.in_present_mode = true;
    // Below a tool, as after a reload of the web app, the presentation waits for the return.
    for (views::Origin& origin : ui.origins) {
        if (is_presented && origin.run_id == ui.run_id && origin.page == views::Page::kSession)
            origin.in_present_mode = true;
    }
    // A lesson selects the default tab, so that the sandbox looks the same afterwards.
    const std::string& view_id = script.dock_view_id;
    if (const auto view = views::FindViewById(is_lesson && view_id.empty() ? "logs" : view_id);
        view && *view != ui.stage_view) {
        ui.dock_view = *view;
    }
    ShowOpeningToast(workspace, ui);
}

// A presentation resumes with the slide as written, whatever was tried among the panels.
void FollowSideRun(Workspace& workspace, views::UiState& ui) {
    const raft::course::Narration narration = workspace.saved_run().narration();
    ui.shows_all_panels = ui.shows_all_panels && narration.in_side_run;
    if (!narration.has_left_page() || narration.slide.title.empty() || ui.slide) return;
    if (!std::exchange(ui.shows_all_panels, !ui.in_present_mode) || !ui.in_present_mode) return;
    workspace.Apply(views::Return{});
    FollowOpenRuns(workspace, ui);
    ui.in_present_mode = true;
}

// Brings `ui` up to date with the run on screen.
void FollowWorkspace(Workspace& workspace, views::UiState& ui) {
    const bool has_returned = FollowOpenRuns(workspace, ui);
    if (const std::size_t previous_id = ui.preferences_session_id;
        previous_id != workspace.script_id()) {
        ResetForScript(workspace, ui);
        if (!has_returned) IntroduceScript(workspace, ui, /*opened_by_user=*/previous_id != 0);
    }
    ShowWorkToast(workspace, ui);
    NoteRestarts(workspace.saved_run(), ui);
    NoteProgress(workspace, ui);
    FollowSideRun(workspace, ui);
}

Json JsonOf(const Run& run, const raft::course::Target& target) {
    const raft::sim::Cluster& cluster = run.cluster();
    if (const auto* server = views::ServerAt(cluster, target)) return ServerJson(cluster, *server);
    if (const auto* flight = views::FlightAt(cluster, target)) return FlightJson(*flight);
    if (target.kind == raft::course::TargetKind::kEvent) {
        const raft::sim::Event* event = run.document().recent_events().Find(target.id);
        return event == nullptr ? Json() : EventJson(*event);
    }
    if (target.kind != raft::course::TargetKind::kEntry) return {};
    const auto* server =
        views::ServerAt(cluster, {raft::course::TargetKind::kServer, target.id, 0});
    if (server == nullptr) return {};
    const raft::Log& log = server->node().log();
    const bool in_log =
        target.secondary_id >= log.first_index() && target.secondary_id <= log.last_index();
    return in_log ? EntryJson(target.secondary_id, log.At(target.secondary_id)) : Json();
}

std::vector<views::JsonField> FieldsOf(const Json& json) {
    std::vector<views::JsonField> fields;
    for (const auto& [name, value] : json.items()) {
        if (value.is_object()) continue;
        fields.push_back({name, value.is_string() ? value.get<std::string>() : ToJsonLine(value)});
    }
    return fields;
}

raft::LocalizedText SummaryText(const WorkRecord& record) {
    const WorkSummary& summary = record.summary;
    if (summary.page > 0) {
        return raft::FormatText(
            summary.has_slides ? _("Slide {n} of {all}") : _("Page {n} of {all}"),
            {{"n", summary.page}, {"all", summary.page_count}});
    }
    // A side run has the title of its lesson or lecture, but none of its pages.
    const bool is_side_run = record.kind == WorkRecord::Kind::kSideRun ||
                             record.kind == WorkRecord::Kind::kSideRunOfSlide;
    return raft::FormatText(
        summary.last_actions.empty() ? _("A run of {time}")
        : is_side_run ? _("Your own run from one of its pages, ending with: {commands}")
                      : _("A run of {time}, ending with: {commands}"),
        {{"time", raft::sim::TimeText(summary.duration)}, {"commands", summary.last_actions}});
}

// The hashes of users' files. A file is read again only once it has been modified.
class FileHashes {
  public:
    [[nodiscard]] bool HasChanged(const UserFile& file) {
        std::error_code error;
        if (!std::filesystem::is_regular_file(file.path, error)) return false;
        if (std::filesystem::is_empty(file.path, error)) return true;
        const auto modified_at = std::filesystem::last_write_time(file.path, error);
        auto& [hashed_at, hash] = by_path_[file.path];
        if (std::exchange(hashed_at, modified_at) != modified_at) {
            const auto text = ReadScriptFile(file.path);
            hash = text.ok() ? raft::Fnv1a(text.value()) : 0;
        }
        return hash != 0 && hash != file.text_hash;
    }

  private:
    std::map<std::string, std::pair<std::filesystem::file_time_type, std::uint64_t>> by_path_{};
};

// The list of recent work, which is read again each second for the changes of other windows.
struct RecentItems {
    std::optional<double> read_at_seconds{};
    std::vector<views::RecentItem> items{};
};

// If `file` is gone, makes `item` say so and count as work without a file.
void NoteMissingFile(const UserFile& file, views::RecentItem& item) {
    std::error_code error;
    if (file.path.empty() || std::filesystem::exists(file.path, error) || error) return;
    item.summary = raft::FormatText(_("{summary} · {file} is missing"),
                                    {{"summary", item.summary}, {"file", item.file_name}});
    item.file_name.clear();
}

// Returns whether the file of `record` has changed, and one of `all` is a later version from there.
// Work with unsaved changes is never superseded, nor is work over which another title was saved.
bool HasNewerVersion(const WorkRecord& record, const std::vector<WorkRecord>& all,
                     FileHashes& hashes) {
    if (record.has_unsaved_changes || !hashes.HasChanged(record.file)) return false;
    return std::ranges::any_of(all, [&](const WorkRecord& other) {
        const bool is_version = other.file.path == record.file.path && other.kind == record.kind &&
                                other.title.english() == record.title.english();
        return is_version &&
               (!hashes.HasChanged(other.file) || other.used_at_ms > record.used_at_ms);
    });
}

std::vector<views::RecentItem> RecentItemsOf(const Workspace& workspace, views::UiState& ui,
                                             const Platform& platform) {
    RecentItems& cache = ui.view_state.Of<RecentItems>();
    if (cache.read_at_seconds && ImGui::GetTime() < *cache.read_at_seconds + 1) return cache.items;
    cache = {ImGui::GetTime()};
    FileHashes& hashes = ui.view_state.Of<FileHashes>();
    const std::vector<WorkRecord> records = workspace.recent().List();
    for (const WorkRecord& record : records) {
        const std::int64_t used_at =
            ToLocalTime(static_cast<std::int64_t>(record.used_at_ms / 1000));
        cache.items.push_back(
            {.work_id = record.id,
             .title = record.title,
             .summary = SummaryText(record),
             .used_at = FormatUtc(used_at, used_at / 86'400 == Today() ? "%H:%M" : "%Y-%m-%d"),
             .file_name = views::WithoutFolder(record.file.path),
             .differs_from_file =
                 record.kind != WorkRecord::Kind::kLesson && record.has_unsaved_changes,
             .has_file_changed = hashes.HasChanged(record.file),
             .is_lecture = record.kind == WorkRecord::Kind::kOwnLecture,
             .is_superseded = HasNewerVersion(record, records, hashes),
             .is_only_watched = record.effort == Effort::kNone,
             .is_on_screen = record.id == workspace.work().id()});
        // A browser has only temporary copies of the user's files.
        if (!platform.choose_file) NoteMissingFile(record.file, cache.items.back());
    }
    return cache.items;
}

// Builds the views' interface to `run`.
views::AppState AppStateOf(Run& run, const views::UiState& ui, const Platform& platform) {
    Document& document = run.document();
    const bool paced = document.uses_auto_pacing() && !run.lesson().narrator().active();
    PageScrubber& scrubber = run.lesson().UpdatedScrubber();
    const bool is_rewound = scrubber.is_rewound();
    return {
        .history = is_rewound ? scrubber.history() : run.history(),
        .recent_events = is_rewound ? scrubber.recent_events() : document.recent_events(),
        .milestones = is_rewound ? nullptr : &document.feed().milestones(),
        .find_event = [&](raft::sim::EventId id) { return document.Find(id); },
        .choose_file = platform.choose_file,
        .open_documentation = platform.open_documentation,
        .json_fields_of =
            [&run](const raft::course::Target& target) { return FieldsOf(JsonOf(run, target)); },
        .render_figure = [&](const views::ExportRequest& request) -> views::FigurePreview {
            if (!platform.preview_figure) return {};
            return platform.preview_figure(run, ui, request);
        },
        .panel_at = [&](auto at, const auto& name) { return PanelAt(run, at, name, ui.language); },
        .summary_figure = [&] { return SummaryFigureOf(run, ui.language); },
        .can_copy_links = !LinkBaseUrl(ui).empty(),
        .has_web_address = LinkBaseUrl(ui).starts_with("http"),
        .can_write_pdf = platform.can_write_pdf,
        .can_export_clips = platform.start_export != nullptr,
        .can_copy_images = platform.can_copy_images,
        .can_show_folders = platform.show_folder_of != nullptr,
        .title = run.script().title,
        .script_path_or_id = run.script().path_or_id,
        .is_modified = document.modified(),
        .is_restored_session = document.was_resumed(),
        .script_error = document.script_error(),
        .playing = run.playing(),
        .auto_speed = document.auto_speed(),
        .speed = paced ? TypicalAutoSpeed(run.cluster()) : run.speed(),
        .at_end = document.at_end(),
        .notice = document.notice(),
        .narration = run.narration(),
        .scrubber = scrubber.StateAt(run.history().position()),
        .scenarios = Scenarios(),
        .topics = Course(),
    };
}

// Marks the latest moment, as a page, a figure and a video do.
void AddMoment(Run& run, views::AppState& app_state) {
    if (app_state.scrubber.is_rewound) return;
    app_state.focused_event = run.document().FocusedEvent(!run.playing());
}

// Adds the step to tell and the event in focus.
void AddStep(Run& run, const views::UiState& ui, views::AppState& app_state) {
    const Activity activity = run.lesson().activity();
    const bool is_narrated = run.lesson().narrator().active();
    if ((ui.slide && !ui.slide->is_interactive) || activity == Activity::kOnPage ||
        activity == Activity::kInScene || app_state.scrubber.is_rewound ||
        (is_narrated && run.playing()))
        return AddMoment(run, app_state);
    Document& document = run.document();
    const Document::ToldStep step = document.StepToTell();
    app_state.step_size = step.size;
    app_state.step = step.caption;
    app_state.is_animating_step = step.is_past;
    // A page keeps its mark until the user steps. At a fixed speed, the caption lags behind.
    const bool follows_step = is_narrated ? document.has_stepped_here() || document.is_stepping()
                                          : !run.playing() || document.is_paced();
    if (!follows_step) return AddMoment(run, app_state);
    app_state.focused_event = document.EventOfStep();
}

// Returns whether highlighting all changes since `earlier` would bury the subject of a page. An
// election together with new entries changes nearly everything, and a violation has its own marks.
bool HasTooManyChanges(const raft::sim::Cluster& earlier, const raft::sim::Cluster& cluster) {
    if (cluster.violations().size() > earlier.violations().size()) return true;
    const auto last_entry = [](const raft::sim::Server& server) {
        return server.node().log().last();
    };
    return cluster.highest_term() > earlier.highest_term() &&
           !std::ranges::equal(earlier.servers(), cluster.servers(), {}, last_entry, last_entry);
}

// Adds the state before the latest step or, on a page, that of the previous page.
void AddEarlierCluster(Run& run, views::AppState& app_state) {
    if (app_state.scrubber.is_rewound) return;
    Document& document = run.document();
    const Activity activity = run.lesson().activity();
    if (activity == Activity::kOnPage || activity == Activity::kInScene) {
        const auto* const cursor = run.lesson().narrator().PreviousPageCursor();
        const auto* const earlier = cursor != nullptr ? document.ClusterAt(*cursor) : nullptr;
        if (earlier != nullptr && !HasTooManyChanges(*earlier, run.cluster()))
            app_state.earlier_cluster = earlier;
        return;
    }
    // A highlight that does not wait to be read would only flicker.
    const bool is_video = document.ignores_script_pauses();
    const bool shows_round = document.is_paced() && (app_state.step != nullptr || is_video);
    if (run.playing() && !shows_round) return;
    // Dragging the timeline passes many steps, and must stay smooth.
    app_state.earlier_cluster =
        document.ClusterBeforeStep(run.playing() || !ImGui::IsAnyItemActive());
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

// Adds the script's names, hidden servers and notes to `app_state`.
void AddFigureCommands(Run& run, views::UiState& ui, views::AppState& app_state) {
    ScriptFigure& figure = ui.view_state.Of<ScriptFigure>();
    const std::size_t line_count = SettingsLineCount(run);
    if (figure.document_id != run.document().id() || figure.language != ui.language ||
        figure.line_count != line_count || figure.has_left_page != run.lesson().has_left_page()) {
        const raft::sim::Script& script = run.lesson().paged_script();
        figure = {run.document().id(),
                  ui.language,
                  line_count,
                  run.lesson().has_left_page(),
                  FigureSettingsHere(run, ui.language),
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

// Hides the title slide unless a lecture is presented and waits at its first page.
void CheckTitleSlide(Workspace& workspace, views::UiState& ui) {
    if (!ui.shows_title_slide) return;
    const raft::course::Narration narration = workspace.run().narration();
    ui.shows_title_slide = ui.in_present_mode &&
                           workspace.saved_run().script().kind == RunKind::kLecture &&
                           !workspace.saved_run().script().title.empty() && narration.page == 1 &&
                           !narration.can_go_back && !narration.in_side_run;
}

// The version of a file that may be replaced. That permission holds for no later version.
struct FileToReplace {
    std::string path{};
    std::filesystem::file_time_type written_at{};
    std::uintmax_t size = 0;
    bool operator==(const FileToReplace&) const = default;
};

FileToReplace CurrentVersionOf(const std::string& path) {
    std::error_code error;
    return {path, std::filesystem::last_write_time(path, error),
            std::filesystem::file_size(path, error)};
}

// The script that the export dialog has written last.
struct LastExportScript {
    FileToReplace file{};
};

// See `AppState::export_script_path`.
std::string ExportScriptPath(const std::string& stem, views::UiState& ui) {
    std::string path = FullPath(stem + ".raft", "");
    const FileToReplace& last = ui.view_state.Of<LastExportScript>().file;
    std::error_code error;
    for (int number = 2; std::filesystem::exists(path, error) && CurrentVersionOf(path) != last;
         ++number)
        path = FullPath(stem + "-" + std::to_string(number) + ".raft", "");
    return path;
}

// Builds the views' interface to `workspace`. The slides are laid out for `slides_ui`.
views::AppState AppStateOf(Workspace& workspace, views::UiState& ui, views::UiState& slides_ui,
                           const Platform& platform) {
    views::AppState state = AppStateOf(workspace.run(), ui, platform);
    AddStep(workspace.run(), ui, state);
    AddEarlierCluster(workspace.run(), state);
    AddFigureCommands(workspace.run(), ui, state);
    state.save_error = workspace.save_error();
    state.undo_text = workspace.undo_text();
    state.redo_text = workspace.redo_text();
    if (const Run* const origin = workspace.origin()) state.origin_kind = origin->script().kind;
    state.sandbox_work_id =
        workspace.recent().FindBySource([](std::string_view source) { return source.empty(); });
    state.default_save_path = [&](const std::string& extension, const std::string& folder) {
        if (!folder.empty())
            return UnusedPath(workspace.run().script().title.english(), folder, extension);
        return extension == ".raft" ? ProposedSavePath(workspace.work())
                                    : workspace.run().document().SuggestedPath(extension);
    };
    state.export_script_path = [&ui](const std::string& stem) {
        return ExportScriptPath(stem, ui);
    };
    state.edited_panels = &workspace.script_work().panels();
    state.analyses = workspace.analyses().jobs();
    if (const auto& failure = workspace.load_failure()) {
        state.damaged_file_error = &failure->error;
        state.readable_part_description = &failure->valid_prefix_text;
    }
    if (const JobQueue* const jobs = workspace.pending_jobs()) {
        state.job_cluster = &jobs->document().cluster();
        state.job_status = jobs->status();
        state.job_progress = jobs->progress();
    }
    Run& run = workspace.saved_run();
    state.is_own_lecture = IsOwnLecture(run.script());
    state.is_example = run.script().is_example;
    state.recent_work = [&] { return RecentItemsOf(workspace, ui, platform); };
    if (!platform.slide_picture) return state;
    state.slide_picture = [&] { return platform.slide_picture(run, slides_ui); };
    state.slide_at = [&](std::size_t number) { return platform.slide_at(run, slides_ui, number); };
    return state;
}

// Returns the start page's live cluster, which is null while that page is not visible.
std::shared_ptr<DemoCluster>& DemoOf(views::UiState& ui) {
    return ui.view_state.Of<std::shared_ptr<DemoCluster>>();
}

// Creates, plays or discards the live cluster. Returns its state for the views, if there is one.
std::optional<views::AppState> AdvanceDemo(views::UiState& ui, const Platform& platform,
                                           raft::sim::Micros elapsed) {
    std::shared_ptr<DemoCluster>& demo = DemoOf(ui);
    if (ui.page != views::Page::kStart) {
        demo.reset();
        return std::nullopt;
    }
    if (demo == nullptr) demo = std::make_shared<DemoCluster>();
    const ImGuiIO& io = ImGui::GetIO();
    const bool had_input =
        ImGui::IsAnyMouseDown() || std::abs(io.MouseDelta.x) + std::abs(io.MouseDelta.y) > 0;
    demo->Advance(elapsed, had_input, ui.reduced_motion);
    views::AppState state = AppStateOf(demo->workspace().run(), ui, platform);
    // The views then draw it as for a lesson's task: large, and with short menus. Those offer the
    // commands of a solution besides the basic ones.
    state.narration = {.state = raft::course::Narration::State::kTask,
                       .solution = {raft::sim::Isolate{}},
                       .kind = RunKind::kInset};
    // An answered client leaves before the next election, whose votes need its room on a phone.
    state.narration.previous_page_time = state.history.now() - 100 * raft::kMillisecond;
    // The sentences and cards for events use terms that a newcomer has not met yet.
    state.notice = {demo->Caption()};
    return state;
}

// The file that is being exported, while `UiState::export_progress` is set.
struct RunningExport {
    SlowExport advance{};
    FileToReplace file{};  // At the start of the export.
};

void EndExport(views::UiState& ui) {
    ui.view_state.Of<RunningExport>() = {};
    ui.export_progress.reset();
}

void Ask(views::UiState& ui, views::Confirmation confirmation) {
    ui.confirmation = std::move(confirmation);
    ui.is_screen_blank = false;
    ui.Open(views::Dialog::kConfirmation);
}

void ReportExport(Workspace& workspace, views::UiState& ui, const std::string& path,
                  const Result<Done>& result) {
    if (!result.ok()) return workspace.Notify({result.error(), raft::sim::Tone::kBad});
    ui.last_export_path = path;
    workspace.Notify({raft::FormatText(_("Saved as {path}"), {{"path", ShownPath(path)}}),
                      raft::sim::Tone::kGood});
    // The dialog shows the result, which then needs no toast.
    if (ui.IsOpen(views::Dialog::kExport)) workspace.run().document().MarkNoticeOutdated();
}

Result<Done> WriteExportScript(Run& run, views::UiState& ui, const views::ExportRequest& request,
                               const std::string& path) {
    const auto text = ExportScriptText(run, ui, request);
    if (!text.ok()) return Error{text.error()};
    Result<Done> written = WriteFileAtomically(path, text.value());
    if (written.ok()) ui.view_state.Of<LastExportScript>() = {CurrentVersionOf(path)};
    return written;
}

// Writes the script of a figure that has just been saved, and names both files.
void SaveScriptOfFigure(Workspace& workspace, views::UiState& ui,
                        const views::ExportRequest& request, const std::string& path) {
    const Result<Done> written = WriteExportScript(workspace.run(), ui, request, path);
    if (!written.ok()) return workspace.Notify({written.error(), raft::sim::Tone::kBad});
    workspace.Notify({raft::FormatText(_("Saved as {path}, and its script as {script}"),
                                       {{"path", ShownPath(request.options.output_path)},
                                        {"script", views::WithoutFolder(path)}}),
                      raft::sim::Tone::kGood});
    workspace.run().document().MarkNoticeOutdated();  // The dialog shows it.
}

void AdvanceExport(Workspace& workspace, views::UiState& ui) {
    if (!ui.export_progress) return;
    const RunningExport& running = ui.view_state.Of<RunningExport>();
    const std::string& path = running.file.path;
    // Another window may have proposed the same name, and finished first.
    std::error_code error;
    const bool is_taken =
        std::filesystem::is_regular_file(path, error) && CurrentVersionOf(path) != running.file;
    const Result<float> progress =
        !is_taken ? running.advance()
                  : Error{raft::FormatText(_("The export was stopped, because {path} was written "
                                             "elsewhere meanwhile. Choose another name."),
                                           {{"path", ShownPath(path)}})};
    if (progress.ok() && progress.value() < 1) {
        ui.export_progress = progress.value();
        return;
    }
    ReportExport(workspace, ui, path,
                 progress.ok() ? Result<Done>(Done{}) : Error{progress.error()});
    EndExport(ui);
    // That question says that the export is still running.
    if (ui.confirmation.intent.Is<views::Quit>()) ui.Close(views::Dialog::kConfirmation);
}

// Passes each group of intents to its owner, and carries out the app's own.
struct Dispatcher {
    Workspace& workspace;
    views::UiState& ui;
    const Platform& platform;
    bool is_confirmed = false;  // The user has answered a `views::Confirmation` for the intent.

    void operator()(const views::SessionIntent& intent) const {
        if (std::holds_alternative<views::Quit>(intent) && !is_confirmed)
            return RequestQuit(workspace, ui);
        if (PassesTitleSlide(intent)) return;
        if (const auto* const request = std::get_if<views::OpenScenario>(&intent))
            return Open(ForStudent(*request, ui));
        workspace.Apply(intent);
        if (std::holds_alternative<views::Restart>(intent)) {
            // The user's tab stays, instead of the one that the script opens with.
            const views::ViewKind tab = ui.dock_view;
            FollowWorkspace(workspace, ui);
            ui.dock_view = tab;
        }
        // Accepting the offer of the previous run must not lead to another offer.
        if (const auto* const reopen = std::get_if<views::ReopenWork>(&intent);
            reopen != nullptr && reopen->is_in_place)
            (void)workspace.TakePreviousWork();
        // The run itself is wanted, and not a tool that was open above it.
        if (std::holds_alternative<views::ReopenWork>(intent) && FollowOpenRuns(workspace, ui))
            ui.Open(views::Page::kSession);
    }
    void operator()(const views::AnalysisIntent& intent) const {
        workspace.analyses().Apply(intent);
    }
    void operator()(const views::UiIntent& intent) const {
        const auto* const select = std::get_if<views::Select>(&intent);
        if (select != nullptr && workspace.AnswerByClick(select->target)) return;
        views::ApplyToUiState(ui, intent);
    }
    void operator()(const views::AppIntent& intent) const {
        workspace.run().lesson().FinishStep();
        std::visit([this](const auto& alternative) { Handle(alternative); }, intent);
    }

    // Returns whether `open` continues a lesson of the course that was begun, and never finished.
    [[nodiscard]] bool ResumesLesson(const views::OpenScenario& open) const {
        if (!open.script_text.empty() || !FindScenario(open.path) ||
            ui.progress.completed_ids.contains(open.path))
            return false;
        auto lesson = LoadBuiltin(open.path);
        if (!lesson.ok() || lesson.value().kind != RunKind::kCourseLesson) return false;
        const auto attempt = workspace.RestoreAttempt(lesson.value());
        if (!attempt || lesson.value().homework.page <= 1) return false;
        // Returning to an attempt that is still open would close the runs above it.
        const Work* const work = workspace.recent().Find(attempt->id);
        return !open.is_on_top || work == nullptr || !workspace.IsOpen(work->run().document().id());
    }

    void Open(const views::OpenScenario& open) const {
        if (open.resume_page > 1 && FindScenario(open.path)) {
            OpenLink(workspace, ui,
                     FormatLink({.scenario_id = open.path, .page = open.resume_page}),
                     {.is_for_student = true});
        } else if (ResumesLesson(open)) {
            OpenLink(workspace, ui, FormatLink({.scenario_id = open.path}),
                     {.is_for_student = true, .is_on_top = open.is_on_top});
        } else if (IsLink(open.path)) {
            OpenLink(workspace, ui, open.path, {.is_on_top = open.is_on_top});
        } else {
            workspace.Apply(open);
        }
    }

    // Shows or hides the title slide, which is not a page of the script. Returns whether that is
    // all that `intent` does.
    [[nodiscard]] bool PassesTitleSlide(const views::SessionIntent& intent) const {
        using Kind = views::NarratorRequest::Kind;
        if (const auto* const jump = std::get_if<views::GoToSlide>(&intent))
            ui.shows_title_slide = jump->number == 0;
        const auto* const request = std::get_if<views::NarratorRequest>(&intent);
        if (request == nullptr) return false;
        if (request->kind == Kind::kBack && !workspace.saved_run().narration().can_go_back)
            ui.shows_title_slide = true;
        return request->kind == Kind::kNext && std::exchange(ui.shows_title_slide, false);
    }

    // Returns whether `intent` may write `path` now. If not, a notice says why, or a question is
    // asked. Every path that the user has typed passes here; the others are chosen to be unused.
    // `question` is asked if the file exists, unless it is empty.
    [[nodiscard]] bool MayWrite(const std::string& path, const views::Intent& intent,
                                const raft::MsgId& question = kFileExists) const {
        // The messages of the previous save would pass for the result of this one.
        ui.last_export_path.clear();
        ui.toast_text.clear();
        workspace.Notify({});
        if (std::error_code error; !std::filesystem::exists(path, error)) return true;
        const std::string example = "new" + std::filesystem::path(path).extension().string();
        if (const auto check = CheckSafeToOverwrite(path, {}, example, ""); !check.ok()) {
            workspace.Notify({check.error(), raft::sim::Tone::kBad});
            return false;
        }
        if (question.empty()) return true;
        FileToReplace& asked_about = ui.view_state.Of<FileToReplace>();
        const FileToReplace current = CurrentVersionOf(path);
        if (is_confirmed && asked_about == current) return true;
        asked_about = current;
        const raft::MsgId text = is_confirmed
                                     ? _("{path} was changed elsewhere while this question was "
                                         "open. Replacing it discards those changes.")
                                     : question;
        Ask(ui, {.title = _("Replace the file?"),
                 .paragraphs = {raft::FormatText(text, {{"path", raft::LocalizedText(path)}})},
                 .button_label = _("Replace"),
                 .intent = intent});
        return false;
    }

    void Handle(views::Confirm /*intent*/) const {
        ui.Close(views::Dialog::kConfirmation);
        // Another question may replace this one while the intent is in use.
        const views::Confirmation answered = ui.confirmation;
        const views::AnyIntent& intent = answered.intent;
        std::visit(Dispatcher{workspace, ui, platform, true}, intent);
    }
    void Handle(const views::SaveScript& save) const {
        Work& work = workspace.work();
        // The prompt stays until the run is saved, so that the user can try another name.
        ui.Open(views::Dialog::kSave);
        // A scene's script would lack the history before the scene.
        if (work.run().document().starts_from_cluster_copy()) {
            return work.run().document().ReportError(
                _("this replay starts in the middle of a run and cannot be saved; return to the "
                  "run and save that"));
        }
        const std::string path = FullPath(save.path, ".raft");
        const std::string text = ScriptToSave(work.run());
        if (!MayWrite(path, save, WhyAskBeforeSaving(work, path, text))) return;
        // The original of a resumed session may be the file that is about to be replaced.
        const bool omits_steps = OmitsSteps(OriginalOf(work.run().script()).source_text, text);
        if (const Result<Done> saved = work.SaveAs(path, text); !saved.ok())
            return workspace.Notify({saved.error(), raft::sim::Tone::kBad});
        // Another window that watches the file must see whose text it has.
        workspace.recent().Flush();
        const raft::MsgId message =
            omits_steps ? _("Saved as {path}. It has this run, but not all steps of the script.")
                        : _("Saved as {path}. To show it again, choose Open file.");
        workspace.Notify(
            {raft::FormatText(message, {{"path", ShownPath(path)}}), raft::sim::Tone::kGood});
        ui.Close(views::Dialog::kSave);
    }
    void Handle(const views::SaveExport& save) const {
        views::ExportRequest request = save.request;
        std::string& path = request.options.output_path;
        path = FullPath(path, "");
        Run& shown = workspace.run();
        if (!MayWrite(path, save)) return;
        const bool is_pptx = request.is_slide_deck && path.ends_with(".pptx");
        if (!request.options.video && !is_pptx) {
            if (!platform.save_figure) return;
            const Result<Done> saved = platform.save_figure(shown, ui, request);
            ReportExport(workspace, ui, path, saved);
            if (saved.ok() && !save.script_path.empty())
                SaveScriptOfFigure(workspace, ui, request, save.script_path);
        } else if (platform.start_export) {
            auto job = platform.start_export(shown, ui, request);
            if (!job.ok()) return ReportExport(workspace, ui, path, Error{job.error()});
            ui.view_state.Of<RunningExport>() = {std::move(job.value()), CurrentVersionOf(path)};
            ui.export_progress = 0;
        }
    }
    void Handle(const views::CopyFigure& copy) const {
        const Result<Done> copied = platform.save_figure(workspace.run(), ui, copy.request);
        const raft::LocalizedText message =
            copied.ok() ? _("The image was copied.") : copied.error();
        ui.toast_text = message.In(ui.language);
    }
    void Handle(const views::SaveExportScript& save) const {
        const std::string& path = save.path;
        if (!MayWrite(path, save, /*question=*/{})) return;
        ReportExport(workspace, ui, path,
                     WriteExportScript(workspace.run(), ui, save.request, path));
    }
    void Handle(const views::PrintSheet& sheet) const {
        if (platform.print) return platform.print();
        const std::string path = UnusedPath("rules", ExportFolder(), ".html");
        const Result<Done> written =
            WriteFileAtomically(path, "<!doctype html><meta charset=utf-8>" + sheet.html);
        const raft::LocalizedText message =
            raft::FormatText(_("Saved as {path}. Open it in a browser to print it."),
                             {{"path", raft::LocalizedText(path)}});
        ui.toast_text = (written.ok() ? message : written.error()).In(ui.language);
    }
    void Handle(views::CancelExport /*intent*/) const {
        EndExport(ui);
        workspace.Notify({_("The export was cancelled.")});
    }
    void Handle(views::ShowExportFolder /*intent*/) const {
        if (platform.show_folder_of) platform.show_folder_of(ui.last_export_path);
    }
    void Handle(views::RecordVideo request) const {
        if (platform.record) platform.record(workspace.saved_run(), ui, request);
    }
    void Handle(views::CopyLink /*intent*/) const {
        ShareLink(workspace.saved_run(), LinkMedium::kClipboard, ui);
    }
    void Handle(views::ShowQrCode /*intent*/) const {
        ShareLink(workspace.saved_run(), LinkMedium::kQrCode, ui);
    }
    void Handle(const views::OpenState& open) const {
        auto script = ScriptOf(Link{.embedded_script = open.script_text});
        if (!script.ok()) return workspace.run().document().ReportError(script.error());
        workspace.Open(std::move(script.value()), Placement::kOnTop);
        workspace.FinishWork();
        if (open.is_story) return;
        workspace.saved_run().document().FinishScript();
        if (!open.starts_playback) workspace.Apply(views::Pause{});
    }
    void Handle(const views::ActOnDemo& act) const { DemoOf(ui)->Act(act.command); }
};

}  // namespace

std::optional<views::Confirmation> QuestionBeforeQuit(const Workspace& workspace,
                                                      const views::UiState& ui) {
    views::Confirmation question{
        .title = _("Quit Raftarium?"), .button_label = _("Quit"), .intent = views::Quit{}};
    std::vector<raft::LocalizedText>& reasons = question.paragraphs;
    if (ui.export_progress)
        reasons.emplace_back(_("A file is still being exported. Quitting cancels the export."));
    if (!workspace.save_error().empty() && workspace.HasWork()) {
        reasons.push_back(
            raft::FormatText(_("Automatic saving has failed, so your work may be lost: {error}"),
                             {{"error", workspace.save_error()}}));
    }
    if (reasons.empty()) return std::nullopt;
    return question;
}

void RequestQuit(Workspace& workspace, views::UiState& ui) {
    if (auto question = QuestionBeforeQuit(workspace, ui)) return Ask(ui, std::move(*question));
    workspace.Apply(views::Quit{});
}

void SetFallbackGlyphs(MergeGlyphs merge) {
    merge_fallback_glyphs = merge;
}

render::UiFonts LoadFonts(float scale, bool serif) {
    const float size = kFontSize * scale;
    render::UiFonts fonts;
    const float line_height = serif ? kSerifLineHeight : kInterLineHeight;
    // Glyphs that the serif font lacks come from Inter.
    const auto add = [&](const char* name, const char* serif_name) {
        ImFont* const font = serif ? AddFont(serif_name, size) : nullptr;
        if (font == nullptr) return AddFont(name, size);
        AddFont(name, size * kInterLineHeight / line_height, true);
        return font;
    };
    fonts.regular = add("fonts/Inter-Regular.ttf", "fonts/Serif-Regular.ttf");
    if (fonts.regular == nullptr) ImGui::GetIO().Fonts->AddFontDefault();
    MergeFallbacks(size, line_height, false);
    fonts.semibold = add("fonts/Inter-SemiBold.ttf", "fonts/Serif-Bold.ttf");
    if (fonts.semibold != nullptr) MergeFallbacks(size, line_height, true);
    fonts.mono = AddFont("fonts/Mono-Regular.ttf", size);
    if (fonts.mono != nullptr) MergeFallbacks(size, kMonoLineHeight, false);
    return fonts;
}

Gui::Gui(float scale, SoftwareRenderer software_renderer)
    : software_renderer_(std::move(software_renderer)), context_(ImGui::CreateContext()) {
    IMGUI_CHECKVERSION();
    const ImguiContextScope scope(context_);
    ImGuiIO& io = ImGui::GetIO();
    io.IniFilename = nullptr;  // Do not write imgui.ini into the user's directory.
    io.LogFilename = nullptr;
    if (software_renderer_) {
        io.BackendFlags |= ImGuiBackendFlags_RendererHasTextures;
        io.Fonts->TexDesiredFormat = ImTextureFormat_Alpha8;
    }
    fonts_ = LoadFonts(scale);
    ok_ = software_renderer_ || ImGui_ImplOpenGL3_Init(kGlslVersion);
}

Gui::~Gui() {
    if (ok_ && !software_renderer_) {
        const ImguiContextScope scope(context_);
        ImGui_ImplOpenGL3_Shutdown();
    }
    ImGui::DestroyContext(context_);
}

void Gui::NewFrame() {
    if (!software_renderer_) ImGui_ImplOpenGL3_NewFrame();
    ImGui::NewFrame();
}

void Gui::Draw(int width, int height) {
    if (software_renderer_) return software_renderer_(width, height);
    glViewport(0, 0, width, height);
    glClearColor(0, 0, 0, 1);
    glClear(GL_COLOR_BUFFER_BIT);
    ImGui_ImplOpenGL3_RenderDrawData(ImGui::GetDrawData());
}

std::vector<std::uint8_t> ReadFramebuffer(int width, int height) {
    std::vector<std::uint8_t> bytes(4 * static_cast<std::size_t>(width) *
                                    static_cast<std::size_t>(height));
    glReadPixels(0, 0, width, height, GL_RGBA, GL_UNSIGNED_BYTE, bytes.data());
    return bytes;
}

void RunFrame(Workspace& workspace, views::UiState& ui, const render::UiFonts& fonts,
              const Platform& platform, raft::sim::Micros elapsed) {
    // Once time passes, the cluster forgets which fields its `given` commands have omitted.
    const auto& lines = workspace.saved_run().script().script.lines;
    const bool opens_table = ui.preferences_session_id < workspace.script_id() && !lines.empty() &&
                             lines.back().command.Is<raft::sim::AskReconstruct>();
    const bool is_covered = ui.page != views::Page::kSession || ui.is_screen_blank;
    Run& visible = workspace.run();
    visible.document().SetLessonPace(visible.lesson().has_left_page() && !ui.shows_all_panels &&
                                     HasLessonLayout(visible.script().kind));
    // The dialog offers, and exports, the whole branch.
    if (ui.IsOpen(views::Dialog::kExport)) visible.lesson().DiscardUndoneFuture();
    visible.document().SetAnimatesSteps(platform.animates_steps && !ui.reduced_motion);
    if (is_covered) visible.lesson().FinishStep();
    workspace.Advance(is_covered || opens_table ? 0 : elapsed);
    FollowWorkspace(workspace, ui);
    ShowProfileNotice(workspace.run(), ui);
    ExpireNotice(workspace.run().document(), ui, elapsed);
    CheckTitleSlide(workspace, ui);
    if (opens_table &&
        workspace.saved_run().document().runner().finished(workspace.saved_run().history()))
        views::ApplyToUiState(ui, views::ReconstructCluster{});
    workspace.analyses().Advance(ui);
    AdvanceExport(workspace, ui);
    const render::Theme theme = views::ThemeFor(ui, render::FromImgui(ImGui::GetIO().DisplaySize));
    render::ApplyStyle(theme);
    views::AppState app_state = AppStateOf(workspace, ui, ui, platform);
    const std::optional<views::AppState> demo = AdvanceDemo(ui, platform, elapsed);
    if (demo) app_state.start_page_demo = &*demo;
    auto intents = views::DrawScreen({theme, fonts}, app_state, ui);
    if (ui.recording_state == views::Recording::kOn && platform.capture_frame) {
        const auto capture = [](const ImDrawList* /*list*/, const ImDrawCmd* command) {
            static_cast<const Platform*>(command->UserCallbackData)->capture_frame();
        };
        ImGui::GetForegroundDrawList()->AddCallback(capture, const_cast<Platform*>(&platform));
    }
    if (views::DrawRecordingIndicator({theme, fonts}, ui))
        intents.emplace_back(views::RecordVideo{.starts = false});
    // The commands of one frame come from one gesture, such as a drag across several links. A long
    // command defers the rest to later frames.
    UndoStack& undo_stack = workspace.run().document().undo_stack();
    if (workspace.pending_jobs() == nullptr) undo_stack.EndGesture();
    if (std::ranges::count_if(intents, &views::Intent::Is<raft::sim::Command>) > 1)
        undo_stack.BeginGesture();
    if (!intents.empty()) ui.view_state.Of<RecentItems>() = {};
    // Intents are applied after drawing, so that each frame shows a consistent state.
    for (const views::AnyIntent& intent : intents)
        std::visit(Dispatcher{workspace, ui, platform}, intent);
    CheckTitleSlide(workspace, ui);
}

void DrawForAudience(Workspace& workspace, views::UiState& ui, views::UiState& lecturer_ui,
                     const render::UiFonts& fonts, const Platform& platform) {
    const render::Theme theme = views::ThemeFor(ui, render::FromImgui(ImGui::GetIO().DisplaySize));
    render::ApplyStyle(theme);
    views::AppState app_state = AppStateOf(workspace, ui, lecturer_ui, platform);
    if (app_state.notice.is_user_response) app_state.notice = {};
    static_cast<void>(views::DrawScreen({.theme = theme, .fonts = fonts, .shows_controls = false},
                                        app_state, ui));
}

std::string CaptionOf(Run& run, views::UiState& ui, const raft::LocalizedText& step) {
    const Platform empty_platform;
    views::AppState app_state = AppStateOf(run, ui, empty_platform);
    AddStep(run, ui, app_state);
    AddFigureCommands(run, ui, app_state);
    const render::Theme theme = render::MakeTheme(ui.theme);
    const render::UiFonts fonts;
    std::vector<views::Intent> intents;
    return views::VideoCaptionText({{.theme = theme, .fonts = fonts, .shows_controls = !ui.slide},
                                    app_state.history.cluster(),
                                    app_state,
                                    raft::sim::Translator(ui.language, ui.uses_classroom_names,
                                                          &app_state.figure_settings->server_names),
                                    ui,
                                    intents},
                                   step);
}

void RunFigureView(Run& run, views::UiState& ui, const render::UiContext& ui_context,
                   views::FigurePanel& panel, views::DrawView draw, const render::Rect& area) {
    render::ApplyStyle(ui_context.theme);
    const Platform empty_platform;
    views::AppState app_state = AppStateOf(run, ui, empty_platform);
    const Activity activity = run.lesson().activity();
    if (panel.is_slide && activity == Activity::kInSideRun) {
        AddStep(run, ui, app_state);
    } else if (!panel.hides_focus) {
        AddMoment(run, app_state);
    }
    if (panel.is_slide && activity != Activity::kFree) AddEarlierCluster(run, app_state);
    views::DrawViewForFigure(ui_context, app_state, ui, panel, draw, area);
}

}  // namespace app::session
