// `ExportKind`: the parts of the export dialog that differ between figures, clips and slides.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "render/dialogs/export/export_moments.h"
#include "render/state/form.h"
#include "render/state/view_kinds.h"

namespace render::views {

// The width of one column and of the page in a two-column paper, in millimeters.
inline constexpr float kColumnWidth = 88.9F;
inline constexpr float kPageWidth = 180;

enum class ExportContent : std::uint8_t { kFigure, kSummary, kClip, kSlides };

struct ExportFormat {
    std::string_view extension{};
    const char* name = "";
};

// Describes its parts of one frame of the dialog. What the user chooses is kept in the view state.
class ExportKind {
  public:
    virtual ~ExportKind() = default;

    [[nodiscard]] virtual std::span<const ExportFormat> formats() const = 0;
    [[nodiscard]] virtual std::string& chosen_extension() const = 0;
    [[nodiscard]] virtual ExportRange& range() const = 0;
    // Returns what Save would export, except for its path.
    [[nodiscard]] virtual ExportRequest Request() const = 0;
    // Says why there is nothing to export, if that is so.
    [[nodiscard]] virtual std::optional<MsgId> obstacle() const { return std::nullopt; }
    // Explains the list of moments. Nullopt if this kind has none.
    [[nodiscard]] virtual std::optional<MsgId> moments_hint() const { return std::nullopt; }

    // Adds the options below the format, and ends the last group.
    virtual void AddOptions() = 0;
    // With `has_texts_below`, it leaves room for `AddPanelTexts`.
    virtual void AddPreview(bool has_texts_below) = 0;
    virtual void AddPanelTexts() {}
    virtual void AddMoments() {}
};

// `content` is `kFigure` or `kSummary`. A figure offers to change it.
[[nodiscard]] std::unique_ptr<ExportKind> MakeFigureExport(Form& form, ExportContent& content);
[[nodiscard]] std::unique_ptr<ExportKind> MakeClipExport(Form& form);
[[nodiscard]] std::unique_ptr<ExportKind> MakeSlidesExport(Form& form);

// Returns the chosen extension if it is on offer, or else the first one.
[[nodiscard]] std::string ExtensionOf(const ExportKind& kind);

// ---- Views ----

[[nodiscard]] std::vector<ViewKind> ViewsOnScreen(const View& view);
// Returns whether the run has anything for a figure about `topic` to show.
[[nodiscard]] bool HasContentFor(const View& view, ViewTopic topic);
// Adds the check box of the view `kind`. The last of `views` cannot be removed.
void OfferView(Form& form, ViewKind kind, std::vector<ViewKind>& views);
// Copies the window's selection and server positions into `options`, if `views` show them.
void FollowWindow(const View& view, const std::vector<ViewKind>& views, ExportOptions& options);

// ---- Moments and ranges ----

// A run can have thousands of moments.
inline constexpr std::size_t kListedMomentsMax = 100;

// Calls `add_moment` with the index and the id of each listed moment, and ends the group.
void AddMomentList(Form& form, ExportRange& range,
                   const std::function<void(std::size_t index, const std::string& id)>& add_moment);
// Lets the user choose a range that ends at `limit` at the latest. `text` describes the range.
void AddTimeRange(Form& form, ExportRange& range, Micros& start, Micros& end, Micros limit,
                  const MsgId& text);

// ---- The preview ----

// Returns whether `range` needs a preview of `request` now, and if so notes that it gets one.
[[nodiscard]] bool StartsPreview(const View& view, ExportRange& range,
                                 const ExportRequest& request);
// Adds the printed size and the warnings.
void AddPreviewNotes(Form& form, const FigurePreview& preview);
// Adds the picture, on the paper of `theme`, or else the error. Leaves `free_height` pixels below.
void AddPreviewPicture(Form& form, const FigurePreview& preview, ThemeKind theme,
                       float free_height = 0);

}  // namespace render::views
