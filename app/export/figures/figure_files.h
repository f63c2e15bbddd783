// Encodes figures and saves them as files on the desktop.
#pragma once

#include <span>
#include <string>

#include "app/export/figures/figure.h"
#include "app/shell/platform.h"

namespace app::exports {

// `kSvgOfPaths` draws text as outlines, which look the same everywhere but cannot be searched.
enum class FigureFormat { kSvg, kSvgOfPaths, kPdf, kPng, kCsv };

// Returns the format that the extension of `options.output_path` selects; PNG for any other.
[[nodiscard]] FigureFormat FigureFormatOf(const views::ExportOptions& options);
// Returns the contents of a file in `format`.
[[nodiscard]] std::string EncodeFigure(const Figure& figure, FigureFormat format);
// Returns a PDF with one page per figure. The first figure supplies the page's area and width, the
// font and the metadata. REQUIRES: `pages` is not empty.
[[nodiscard]] std::string EncodePdf(std::span<const Figure> pages);

// Returns the desktop services that need no window: figures, clips, slides and the file manager.
[[nodiscard]] shell::Platform DesktopPlatform();

}  // namespace app::exports
