// The export dialog's part for slides.

#include "render/dialogs/export/export_kind.h"

#include <memory>
#include <span>
#include <string>

namespace render::views {

namespace {

constexpr ExportFormat kSlideFormats[] = {{".pdf", "PDF"}, {".pptx", "PPTX"}};

struct SlidesChoices {
    std::string extension = ".pdf";
};

class SlidesExport final : public ExportKind {
  public:
    explicit SlidesExport(Form& form) : form_(form) {}

    [[nodiscard]] std::span<const ExportFormat> formats() const override { return kSlideFormats; }
    [[nodiscard]] std::string& chosen_extension() const override {
        return view_.ViewState<SlidesChoices>().extension;
    }
    [[nodiscard]] ExportRange& range() const override { return range_; }

    [[nodiscard]] ExportRequest Request() const override {
        return {.options = {.language = view_.ui.settings.language},
                .moments = EditedSummaryPanels(view_),
                .is_slide_deck = true};
    }

    void AddOptions() override {
        form_.EndGroup();
        if (!Request().moments.empty())
            form_.Note(_("The steps are the panels of the summary, as you have edited them."));
        form_.Note(
            _("Each step or bookmark becomes a slide; the preview shows up to four. PPTX "
              "needs pandoc."));
    }

    void AddPreview(bool /*has_texts_below*/) override {
        const ExportRequest request = Request();
        if (StartsPreview(view_, range_, request))
            range_.preview = view_.app_state.render_figure(request);
        AddPreviewNotes(form_, range_.preview);
        AddPreviewPicture(form_, range_.preview, request.options.theme);
    }

  private:
    Form& form_;
    const View& view_ = form_.view;
    ExportRange& range_ = CurrentExportRange(view_);
};

}  // namespace

std::unique_ptr<ExportKind> MakeSlidesExport(Form& form) {
    return std::make_unique<SlidesExport>(form);
}

}  // namespace render::views
