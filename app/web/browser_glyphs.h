// Has the browser rasterize glyphs that the embedded fonts lack, mainly Chinese, so that no large
// font needs to be downloaded.
#pragma once

namespace app {

// Merges the browser's glyphs into the most recently added ImGui font. `share` is the em size
// divided by that font's line height; `strong` selects bold.
void MergeBrowserGlyphs(float share, bool strong);

}  // namespace app
