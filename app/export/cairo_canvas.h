// Renders drawings with Cairo: PDF with embedded fonts, SVG with outlined text, and PNG.
#pragma once

#include <functional>
#include <string>

#include "render/widgets/canvas.h"

namespace app::exports {

enum class CairoFormat { kPdf, kSvgOfPaths, kPng };

// The format, size and metadata of the file to produce.
struct CairoTarget {
    CairoFormat kind = CairoFormat::kPdf;
    render::Rect area{};  // The region to output, in drawing units.
    double unit = 1;      // Points (1/72 inch) per drawing unit.
    bool serif = false;
    std::string title{};
    std::string description{};
    int pages = 1;  // PDF only. Each further page shows the region below the previous one.
};

// Calls `draw` with a Cairo canvas and returns the file's contents. Text is measured by `metrics`.
// The output is reproducible: a PDF's date is SOURCE_DATE_EPOCH, or else 1970-01-01.
[[nodiscard]] std::string RenderWithCairo(const CairoTarget& paper, render::Canvas& metrics,
                                          const std::function<void(render::Canvas&)>& draw);

}  // namespace app::exports
