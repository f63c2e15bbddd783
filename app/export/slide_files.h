// Encodes a deck of slides as PDF, as PowerPoint, or as a folder of SVG and Markdown files.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "app/export/output_files.h"
#include "app/export/slides.h"

namespace app::exports {

// Returns an error that says what to install, unless a pandoc that `EncodePptx` can use is in PATH.
[[nodiscard]] Result<Done> CheckPandoc();

// Returns a PowerPoint file, which pandoc writes. Titles, captions and notes are editable text, and
// figures are PNG images. `cancelled` is called regularly; if it returns true, the result is an
// error. No temporary file remains.
[[nodiscard]] Result<std::string> EncodePptx(const Deck& deck,
                                             const std::function<bool()>& cancelled);

// Returns the files for `folder`: slide-NN.svg for each figure, marp.md, quarto.qmd, and reveal.md
// with the page reveal.html that shows it. The last is their manifest.
[[nodiscard]] std::vector<OutputFile> MarkdownFiles(const Deck& deck, const std::string& folder);

}  // namespace app::exports
