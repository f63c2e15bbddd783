// Saves scripts and exports, and asks the questions about files and about quitting.

#include "app/shell/file_intents.h"

#include <filesystem>
#include <system_error>
#include <utility>
#include <vector>

#include "app/core/runs/export_script.h"
#include "app/core/storage/export_paths.h"
#include "app/core/storage/stored_progress.h"
#include "app/os/files.h"
#include "raft/base/text.h"
#include "render/state/view.h"

namespace app::shell {

namespace {

constexpr raft::MsgId kFileExists = _("{path} already exists. Replacing it discards its contents.");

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
    ui.is_screen_blank = false;
    ui.Open(std::move(confirmation));
}

void ReportExport(Workspace& workspace, views::UiState& ui, const std::string& path,
                  const Result<Done>& result) {
    if (!result.ok()) return workspace.Notify({result.error(), raft::explain::Tone::kBad});
    ui.last_export_path = path;
    workspace.Notify({raft::FormatText(_("Saved as {path}"), {{"path", ShownPath(path)}}),
                      raft::explain::Tone::kGood});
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
    if (!written.ok()) return workspace.Notify({written.error(), raft::explain::Tone::kBad});
    workspace.Notify({raft::FormatText(_("Saved as {path}, and its script as {script}"),
                                       {{"path", ShownPath(request.options.output_path)},
                                        {"script", views::WithoutFolder(path)}}),
                      raft::explain::Tone::kGood});
    workspace.run().document().MarkNoticeOutdated();  // The dialog shows it.
}

}  // namespace

bool FileWriter::MayWrite(const std::string& path, const views::Intent& intent,
                          const raft::MsgId& question) const {
    // The messages of the previous save would pass for the result of this one.
    ui.last_export_path.clear();
    ui.toast_text.clear();
    workspace.Notify({});
    if (std::error_code error; !std::filesystem::exists(path, error)) return true;
    const std::string example = "new" + std::filesystem::path(path).extension().string();
    if (const auto check = core::CheckSafeToOverwrite(path, {}, example, ""); !check.ok()) {
        workspace.Notify({check.error(), raft::explain::Tone::kBad});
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

void FileWriter::Handle(const views::SaveScript& save) const {
    // The prompt stays until the run is saved, so that the user can try another name.
    ui.Open(views::Dialog::kSave);
    const std::string path = core::FullPath(save.path, ".raft");
    const core::FileOwner owner = OwnerOf(path, workspace.top());
    if (owner == core::FileOwner::kPerson) {
        return workspace.Notify(
            {raft::FormatText(_("Save does not replace {path}, which was written or edited "
                                "elsewhere. Choose another name."),
                              {{"path", ShownPath(path)}}),
             raft::explain::Tone::kBad});
    }
    if (!MayWrite(path, save, owner == core::FileOwner::kThisRun ? raft::MsgId() : kFileExists))
        return;
    if (const Result<Done> saved = workspace.SaveAs(path); !saved.ok())
        return workspace.Notify({saved.error(), raft::explain::Tone::kBad});
    workspace.Notify({raft::FormatText(_("Saved as {path}"), {{"path", ShownPath(path)}}),
                      raft::explain::Tone::kGood});
    ui.Close(views::Dialog::kSave);
}

void FileWriter::Handle(views::SaveProgress /*intent*/) const {
    const std::string path = core::UnusedPath("progress", core::ExportFolder(), ".json");
    const Result<Done> written = WriteFileAtomically(path, core::ProgressText(ui.progress));
    const raft::LocalizedText message =
        raft::FormatText(_("Saved as {path}. On another device, add it with Menu > Open file…"),
                         {{"path", ShownPath(path)}});
    ui.toast_text = (written.ok() ? message : written.error()).In(ui.settings.language);
}

void FileWriter::Handle(const views::SaveExport& save) const {
    views::ExportRequest request = save.request;
    std::string& path = request.options.output_path;
    path = core::FullPath(path, "");
    Run& shown = workspace.run();
    if (!MayWrite(path, save, kFileExists)) return;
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

void FileWriter::Handle(const views::SaveExportScript& save) const {
    const std::string& path = save.path;
    if (!MayWrite(path, save, /*question=*/{})) return;
    ReportExport(workspace, ui, path, WriteExportScript(workspace.run(), ui, save.request, path));
}

void FileWriter::Handle(const views::PrintSheet& sheet) const {
    if (platform.print) return platform.print();
    const std::string path = core::UnusedPath("rules", core::ExportFolder(), ".html");
    const Result<Done> written =
        WriteFileAtomically(path, "<!doctype html><meta charset=utf-8>" + sheet.html);
    const raft::LocalizedText message =
        raft::FormatText(_("Saved as {path}. Open it in a browser to print it."),
                         {{"path", raft::LocalizedText(path)}});
    ui.toast_text = (written.ok() ? message : written.error()).In(ui.settings.language);
}

void FileWriter::Handle(views::CancelExport /*intent*/) const {
    EndExport(ui);
    workspace.Notify({_("The export was cancelled.")});
}

void AdvanceExport(Workspace& workspace, views::UiState& ui) {
    if (!ui.export_progress) return;
    const RunningExport& running = ui.view_state.Of<RunningExport>();
    const std::string& path = running.file.path;
    // Another window may have proposed the same name, and finished first.
    std::error_code error;
    const bool is_taken =
        std::filesystem::is_regular_file(path, error) && CurrentVersionOf(path) != running.file;
    raft::LocalizedText warning;
    const Result<float> progress =
        !is_taken ? running.advance(warning)
                  : Error{raft::FormatText(_("The export was stopped, because {path} was written "
                                             "elsewhere meanwhile. Choose another name."),
                                           {{"path", ShownPath(path)}})};
    if (progress.ok() && progress.value() < 1) {
        ui.export_progress = progress.value();
        return;
    }
    ReportExport(workspace, ui, path,
                 progress.ok() ? Result<Done>(Done{}) : Error{progress.error()});
    if (!warning.empty())
        ui.toast_text =
            raft::FormatText(_("Warning: {text}"), {{"text", warning}}).In(ui.settings.language);
    EndExport(ui);
    // That question says that the export is still running.
    if (ui.DialogState<views::Confirmation>().intent.Is<views::Quit>())
        ui.Close(views::Dialog::kConfirmation);
}

std::string ExportScriptPath(const std::string& stem, views::UiState& ui) {
    std::string path = core::FullPath(stem + ".raft", "");
    const FileToReplace& last = ui.view_state.Of<LastExportScript>().file;
    std::error_code error;
    for (int number = 2; std::filesystem::exists(path, error) && CurrentVersionOf(path) != last;
         ++number)
        path = core::FullPath(stem + "-" + std::to_string(number) + ".raft", "");
    return path;
}

std::optional<views::Confirmation> QuestionBeforeQuit(const Workspace& workspace,
                                                      const views::UiState& ui) {
    views::Confirmation question{
        .title = _("Quit Raftarium?"), .button_label = _("Quit"), .intent = views::Quit{}};
    std::vector<raft::LocalizedText>& reasons = question.paragraphs;
    if (ui.export_progress)
        reasons.emplace_back(_("A file is still being exported. Quitting cancels the export."));
    const core::AutosaveId at_risk = workspace.autosaves().NewestRunAtRisk();
    if (!workspace.save_error().empty() &&
        (at_risk != 0 || !ui.progress.results.empty() || !ui.progress.places.empty())) {
        question.run_to_save = at_risk;
        reasons.push_back(
            raft::FormatText(_("Automatic saving has failed, so your work may be lost: {error}"),
                             {{"error", workspace.save_error()}}));
    }
    if (reasons.empty()) return std::nullopt;
    return question;
}

void RequestQuit(Workspace& workspace, views::UiState& ui) {
    // The latest action may be the first that cannot be written.
    workspace.Flush();
    if (workspace.autosaves().has_unwritten_runs())
        workspace.SetSaveError(workspace.autosaves().error());
    if (auto question = QuestionBeforeQuit(workspace, ui)) return Ask(ui, std::move(*question));
    workspace.Apply(views::Quit{});
}

}  // namespace app::shell
