// Renders drawings with Cairo: PDF with embedded fonts, SVG with outlined text, and PNG.
#pragma once

#include <span>
#include <string>

#include "render/widgets/display_list.h"

namespace app::exports {

enum class CairoFormat { kPdf, kSvgOfPaths, kPng };

// The format, size and metadata of the file to produce.
struct CairoTarget {
    CairoFormat format = CairoFormat::kPdf;
    render::Rect area{};         // The region to output, in drawing units.
    double points_per_unit = 1;  // Points (1/72 inch) per drawing unit.
    bool use_serif_font = false;
    std::string title{};
    std::string description{};
    bool is_figure = true;  // Otherwise it is a deck.
};

// Returns the contents of a file with the `CairoTarget::area` of each of `pages`. The output is
// reproducible: a PDF's date is SOURCE_DATE_EPOCH, or else 1970-01-01. REQUIRES: there is one page,
// or for a PDF at least one.
[[nodiscard]] std::string RenderWithCairo(const CairoTarget& target,
                                          std::span<render::DisplayList* const> pages);

}  // namespace app::exports
