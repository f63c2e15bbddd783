// The export dialog: what to export, in which format, and where to save it. An `ExportKind` adds
// the options and the preview.
#include <algorithm>
#include <cmath>
#include <cstddef>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "render/dialogs/dialogs.h"
#include "render/dialogs/export/export_kind.h"
#include "render/state/export_options.h"
#include "render/state/form.h"

namespace render::views {

namespace {

// The choices that last from one run to the next. `UiState` has those that outlast the program.
struct ExportDialog {
    ExportContent content = ExportContent::kFigure;
    std::optional<ExportContent> content_before_lecture{};  // Set while it is used for lectures.
    int frames_with_content = 0;  // Since it was chosen, or the dialog was opened.

    std::string stem{};  // The path, without the extension.
    std::string proposed_stem{};
    std::filesystem::path
        folder{};  // For a bare name: the one that was last proposed or browsed to.
    // What was saved last. While it is set, the current notice is about it.
    std::optional<ExportRequest> saved_request{};
};

void ProposeExportPath(const View& view) {
    ExportDialog& dialog = view.ViewState<ExportDialog>();
    // A folder that the user has chosen stays.
    std::filesystem::path folder = std::filesystem::path(dialog.stem).parent_path();
    if (folder.empty()) folder = dialog.folder;
    if (std::error_code error; !std::filesystem::is_directory(folder, error)) folder.clear();
    std::string path = view.app_state.default_save_path(".svg", folder.string());
    if (view.app_state.choose_file) path = WithoutFolder(path);  // A browser chooses the folder.
    const std::filesystem::path stem = path.substr(0, path.rfind('.'));
    dialog.stem = dialog.proposed_stem = stem.string();
    dialog.folder = stem.parent_path();
}

// Proposes the slides of a lecture. Any other run gets the content that was chosen before that.
void ProposeExportContent(const View& view) {
    ExportDialog& dialog = view.ViewState<ExportDialog>();
    const Narration& narration = view.app_state.narration;
    const bool is_lecture = narration.kind == RunKind::kLecture && !narration.has_left_page();
    // Each slide has its own views.
    if (is_lecture || dialog.content_before_lecture) view.ViewState<FigureChoices>().views.clear();
    if (is_lecture && !dialog.content_before_lecture) {
        dialog.content_before_lecture = dialog.content;
        if (view.app_state.can_export_clips) dialog.content = ExportContent::kSlides;
    } else if (!is_lecture && dialog.content_before_lecture) {
        dialog.content = *dialog.content_before_lecture;
        dialog.content_before_lecture.reset();
    }
}

std::unique_ptr<ExportKind> MakeExportKind(Form& form, ExportContent& content) {
    if (content == ExportContent::kClip) return MakeClipExport(form);
    if (content == ExportContent::kSlides) return MakeSlidesExport(form);
    return MakeFigureExport(form, content);
}

// Describes one frame of the dialog.
class ExportSheet {
  public:
    explicit ExportSheet(Form& form) : form_(form) {}

    void Describe() {
        constexpr float kSideWidth = 250;
        const bool is_wide = form_.room().x >= 3 * kSideWidth * theme_.scale;
        const std::optional<MsgId> moments_hint = kind_->moments_hint();
        // In one column, scrolling to a moment would hide the options.
        RevealFirstPanel(/*scrolls=*/is_wide);
        if (is_wide) {
            form_.Split(moments_hint ? std::vector<float>{kSideWidth, 0, kSideWidth}
                                     : std::vector<float>{kSideWidth, 0},
                        /*scrolls=*/true);
            AddOptions();
            form_.NextPart();
            kind_->AddPreview(/*has_texts_below=*/true);
            kind_->AddPanelTexts();
            if (moments_hint) {
                form_.NextPart();
                AddMomentsHint(*moments_hint);
                form_.Split({0}, /*scrolls=*/true);  // The hint stays in sight.
                kind_->AddMoments();
                form_.EndSplit();
            }
        } else {
            form_.Split({0, 0}, /*scrolls=*/true);
            kind_->AddPreview(/*has_texts_below=*/false);
            form_.NextPart();
            AddOptions();
            kind_->AddPanelTexts();
            AddCopyableLines();
            if (moments_hint) {
                AddMomentsHint(*moments_hint);
                kind_->AddMoments();
            }
        }
        form_.EndSplit();
        form_.Footer();
        if (is_wide) AddCopyableLines();
        AddStatus();
        AddSaving();
        if (dialog_.content != content_) dialog_.frames_with_content = 0;
    }

  private:
    [[nodiscard]] std::string extension() const { return ExtensionOf(*kind_); }
    [[nodiscard]] std::string stem() const {
        std::string stem = dialog_.stem;
        // The format may have been changed after the name was typed.
        for (const ExportFormat& format : kind_->formats()) {
            if (stem.ends_with(format.extension))
                stem.resize(stem.size() - format.extension.size());
        }
        if (view_.app_state.choose_file) return DownloadName(stem);
        return stem == WithoutFolder(stem) ? (dialog_.folder / stem).string() : stem;
    }

    void AddOptions() {
        form_.Group(_("Content"));
        form_.OneOf(_("Figure", "an export"), dialog_.content, ExportContent::kFigure);
        form_.OneOf(_("Summary", "an export"), dialog_.content, ExportContent::kSummary);
        if (view_.app_state.can_export_clips) {
            form_.OneOf(_("Clip"), dialog_.content, ExportContent::kClip);
            form_.OneOf(_("Slides"), dialog_.content, ExportContent::kSlides);
        }
        form_.Group(_("Format"));
        for (const ExportFormat& format : kind_->formats()) {
            if (form_.Choice(ChoiceKind::kOneOf, format.name, format.extension == extension()))
                kind_->chosen_extension() = format.extension;
        }
        if (!view_.app_state.can_export_clips)
            form_.Note(_("The desktop app also exports PDF, clips and slides."));
        kind_->AddOptions();
    }

    // Lists the moments around the first panel, when the content is new.
    void RevealFirstPanel(bool scrolls) {
        constexpr int kFrameCount = 3;  // A web page may never show the first frames of a dialog.
        if (form_.is_new()) dialog_.frames_with_content = 0;
        if (dialog_.frames_with_content == kFrameCount) return;
        dialog_.frames_with_content += 1;
        ui_.needs_another_frame = true;
        ExportRange& range = kind_->range();
        const std::size_t index = FirstPanelIndex(range);
        if (range.moments.size() > kListedMomentsMax)
            range.first_listed_index = index - std::min(index, kListedMomentsMax / 2);
        if (scrolls) range.scroll_index = index;
    }

    void AddMomentsHint(const MsgId& hint) {
        form_.Group(_("Moments"));
        form_.Note(hint);
    }

    // ---- Saving ----

    [[nodiscard]] bool is_figure() const {
        return content_ == ExportContent::kFigure || content_ == ExportContent::kSummary;
    }
    // Edited panels are not autosaved, so Save also writes them as a script.
    [[nodiscard]] bool SavesScript() const {
        return is_figure() && HasEditedPanels(kind_->range());
    }
    [[nodiscard]] bool has_name() const { return !WithoutFolder(stem()).empty(); }

    [[nodiscard]] std::string script_path() const {
        return view_.app_state.export_script_path(stem());
    }

    [[nodiscard]] ExportRequest RequestWithPath() const {
        ExportRequest request = kind_->Request();
        request.options.output_path = stem() + extension();
        return request;
    }

    // Adds the line that includes the file in a document, and the command that makes the file.
    void AddCopyableLines() {
        if (content_ == ExportContent::kSlides) return;
        const ExportRequest request = RequestWithPath();
        form_.Copyable(extension() == ".pdf"   ? "LaTeX"
                       : extension() == ".mp4" ? "HTML"
                                               : "Markdown",
                       IncludingText(WithoutFolder(request.options.output_path), request.options));
        if (view_.app_state.choose_file) return;  // The web app has no shell.
        form_.Copyable(_("Command", "of a shell"), RenderCommandOf(request.options, script_path()));
        if (form_.Button(_("Save script"),
                         {.is_link = true,
                          .is_enabled = has_name(),
                          .tooltip = _("Save the script that this command reads.")})) {
            view_.PostIntent(SaveExportScript{request, script_path()});
            dialog_.saved_request = kind_->Request();
        }
    }

    [[nodiscard]] std::string IncludingText(const std::string& file,
                                            const ExportOptions& options) const {
        if (file.ends_with(".pdf")) return LatexIncluding(file, options.figure.value().width_mm);
        if (file.ends_with(".mp4")) return "<video src=\"" + file + "\" controls loop></video>";
        // Pandoc prints this text as the caption, for which the description is too long.
        return MarkdownIncluding(file, view_.translator.Say(view_.app_state.title));
    }

    // Adds the path and its buttons, or an export's progress and Cancel.
    void AddSaving() {
        if (const auto progress = ui_.export_progress) {
            form_.Progress(*progress);
            return form_.Actions(
                {{Form::kCancelId, _("Cancel"), [&] { view_.PostIntent(CancelExport{}); }}});
        }
        form_.NewLine();
        const bool can_copy = view_.app_state.can_copy_images && is_figure();
        // In a narrow form, the buttons wrap.
        float free_width = 130;
        if (!form_.is_narrow() && !view_.app_state.choose_file) free_width += 95;
        if (!form_.is_narrow() && can_copy) free_width += 110;
        form_.Field(_("File"), dialog_.stem, {.width = -free_width, .takes_focus = form_.is_new()});
        form_.Paragraph(extension(), {.width = 40});
        std::string browsed = stem();
        BrowseButton(form_, browsed, extension());
        if (browsed != stem()) {
            dialog_.stem = browsed;
            dialog_.folder = std::filesystem::path(browsed).parent_path();
        }
        if (can_copy && form_.Button(_("Copy image")))
            view_.PostIntent(CopyFigure{kind_->Request()});
        const bool can_save = has_name() && !kind_->obstacle();
        const bool is_pressed =
            form_.Button(_("Save"), {.is_primary = can_save, .is_enabled = can_save});
        if ((is_pressed || form_.Entered()) && can_save) {
            view_.PostIntent(SaveExport{RequestWithPath(), SavesScript() ? script_path() : ""});
            dialog_.saved_request = kind_->Request();
        }
    }

    void AddStatus() {
        if (const auto progress = ui_.export_progress) {
            return form_.Note(
                view_.translator.Say(_("Exporting: {percent}%"),
                                     {{"percent", std::to_string(std::lround(*progress * 100))}}));
        }
        // The next file gets a name of its own, unless the user has typed one.
        if (dialog_.saved_request && dialog_.saved_request != kind_->Request()) {
            dialog_.saved_request.reset();
            if (dialog_.stem == dialog_.proposed_stem) ProposeExportPath(view_);
        }
        if (const auto obstacle = kind_->obstacle()) return form_.Note(*obstacle);
        if (!dialog_.saved_request) return;
        const Notice& notice = view_.app_state.notice;
        const Ink ink = notice.tone == Tone::kBad    ? Ink::kBad
                        : notice.tone == Tone::kGood ? Ink::kGood
                                                     : Ink::kMuted;
        // A browser chooses the folder, and may change the name.
        const bool is_download = view_.app_state.choose_file != nullptr;
        const MsgId sent = SavesScript() ? _("The figure was sent to your browser's downloads, "
                                             "with a script that keeps your edits.")
                                         : _("The file was sent to your browser's downloads.");
        form_.Paragraph(is_download && notice.tone == Tone::kGood
                            ? view_.Say(sent)
                            : view_.translator.Say(notice.text),
                        {.ink = ink, .is_strong = true, .is_small = true, .is_announced = true});
        if (is_download || ui_.last_export_path.empty()) return;
        if (form_.Button(_("Copy path"), {.is_link = true}))
            ImGui::SetClipboardText(ui_.last_export_path.c_str());
        if (view_.app_state.can_show_folders && form_.Button(_("Open folder"), {.is_link = true}))
            view_.PostIntent(ShowExportFolder{});
    }

    Form& form_;
    const View& view_ = form_.view;
    const Theme& theme_ = view_.theme;
    UiState& ui_ = view_.ui;
    ExportDialog& dialog_ = view_.ViewState<ExportDialog>();
    // A copy, because a new choice changes the layout, and so counts from the next frame on.
    const ExportContent content_ = dialog_.content;
    const std::unique_ptr<ExportKind> kind_ = MakeExportKind(form_, dialog_.content);
};

}  // namespace

struct ExportProposal {
    static constexpr Dialog kDialog = Dialog::kExport;
    bool is_made = false;
};

// Fills in the fields, once each time that the dialog opens.
static void ProposeExport(const View& view) {
    if (std::exchange(view.ui.DialogState<ExportProposal>().is_made, true)) return;
    if (!view.ui.export_progress) {
        ProposeExportContent(view);
        ProposeExportPath(view);
        view.ViewState<ExportDialog>().saved_request.reset();
    }
    // The window's settings, such as its server names, may have changed.
    view.ScriptViewState<ExportRange>().previewed_request.reset();
    view.ScriptViewState<SummaryExport>().range.previewed_request.reset();
    // Pause, so that the figure shows the current time.
    if (view.app_state.playing) view.PostIntent(Pause{});
}

void OpenExportDialogForLogs(const View& view, bool is_page_width) {
    view.ui.Open(Dialog::kExport);
    ProposeExport(view);
    view.ViewState<ExportDialog>().content = ExportContent::kFigure;
    view.ViewState<FigureChoices>().views = {ViewById("logs")};
    view.ui.settings.figure_width_mm = is_page_width ? kPageWidth : kColumnWidth;
}

void DrawExportDialog(const View& view, Vec2 /*screen*/) {
    ProposeExport(view);
    ShowDialog(view, {.id = "###export-sheet", .title = _("Export"), .width = 1520, .height = 820},
               [](Form& form) { ExportSheet(form).Describe(); });
}

}  // namespace render::views
