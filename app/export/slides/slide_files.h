// Encodes a deck of slides as a PowerPoint file.
#pragma once

#include <optional>
#include <string>

#include "app/export/figures/output_files.h"
#include "app/export/slides/deck.h"
#include "app/os/subprocess.h"
#include "raft/base/job.h"

namespace app::exports {

// Returns an error that says what to install, unless a pandoc that `PptxExport` can use is in PATH.
[[nodiscard]] Result<Done> CheckPandoc();

// Returns the text from which pandoc makes the slides. It refers to each figure as slide-NN.png.
[[nodiscard]] std::string PandocMarkdown(const Deck& deck);

// Makes a PowerPoint file, which pandoc writes. Titles, captions and notes are editable text, and
// figures are PNG images. A slice draws one figure, or waits briefly for pandoc. The destructor
// stops pandoc, and no temporary file remains.
class PptxExport final : public raft::Job {
  public:
    explicit PptxExport(Deck deck);

    [[nodiscard]] std::optional<float> progress() const override;
    // The contents of the file. REQUIRES: the job has run to its end.
    [[nodiscard]] const Result<std::string>& result() const { return *result_; }

  private:
    [[nodiscard]] bool has_work() const override { return !result_; }
    void RunSlice(std::int64_t events) override;
    void DrawNextFigure();
    void StartPandoc();
    [[nodiscard]] Result<std::string> ReadOutput();

    Deck deck_;
    TemporaryFolder folder_{};
    std::size_t drawn_count_ = 0;
    // Declared after `folder_`, so that pandoc is stopped before the folder is removed.
    std::optional<Subprocess> pandoc_{};
    std::optional<Result<std::string>> result_{};
};

}  // namespace app::exports
