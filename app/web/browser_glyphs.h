// Has the browser rasterize glyphs that the embedded fonts lack, mainly Chinese, so that no large
// font needs to be downloaded.
#pragma once

namespace app::web {

// A `MergeGlyphs` function (app/shell/gui.h) that supplies the browser's glyphs.
void MergeBrowserGlyphs(float em_ratio, bool bold);

}  // namespace app::web
