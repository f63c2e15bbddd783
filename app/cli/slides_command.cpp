// `raftarium slides`: exports the steps of one or more scripts as a deck of slides.

#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/cli/common_flags.h"
#include "app/cli/subcommands.h"
#include "app/core/workspace/open_script.h"
#include "app/export/figures/figure_files.h"
#include "app/export/slides/slide_files.h"
#include "app/os/files.h"
#include "app/os/terminal.h"
#include "render/state/view_kinds.h"

namespace app::cli {

namespace views = render::views;

namespace {

constexpr Usage kSlidesUsage{
    .help =
        _(R"(Exports scenarios, lessons or scripts as one deck of 16:9 slides. Each step becomes a
slide with a figure, a short caption and speaker notes. It needs no display.

Usage:
  raftarium slides FILE[:STEPS][:VIEWS]... -o OUT.pdf [OPTIONS]
  raftarium slides FILE[:STEPS][:VIEWS]... -o OUT.pptx [OPTIONS]

FILE is a script, a link, the name of a scenario, or - for standard input. Its steps are its texts,
questions and tasks, or else its bookmarks. STEPS selects some of them, such as 2..5 or 1,4..6.
VIEWS is like --figure, for this FILE only.

A PowerPoint file needs pandoc. After an error or Ctrl+C, no file has been written or replaced.

{options}

Exit status: 0 success, 2 a script failed, or a usage or I/O error.

Examples:
  $ raftarium slides lecture-1 -o lecture-1.pdf
  $ raftarium slides figure-8 -o figure-8.pdf
  $ raftarium slides split-vote replication:2..4 figure-8:logs --title Raft -o lecture.pdf
)"),
    .operands_max = Usage::kUnlimited,
    .missing_operand_error = _("slides needs a script: raftarium slides FILE -o OUT.pdf")};

struct SlidesOptions {
    std::string output_path{};
    std::vector<views::ViewKind> views{};
    exports::DeckOptions deck{};

    [[nodiscard]] bool pptx() const { return output_path.ends_with(".pptx"); }
};

EarlyExit ParseSlidesOptions(CommandLine& args, SlidesOptions& options) {
    AddOutputFlag(args, options.output_path, _("File to write: .pdf or .pptx; -o - writes PDF"));
    args.Add("--title", "TEXT", options.deck.title, _("Begin with a slide that has this title"));
    args.Add("--notes", options.deck.shows_notes,
             _("In a PDF, put the speaker notes beside each slide, for pdfpc or Pympress"));
    AddViewFlags(args, options.views, options.deck.hidden_parts);
    if (auto early_exit = args.Parse(kSlidesUsage)) return early_exit;
    options.deck.language = args.language();
    const bool is_pdf =
        options.output_path.ends_with(".pdf") || options.output_path == kStandardOutput;
    if (!is_pdf && !options.pptx()) return Error{_("choose the output: -o OUT.pdf or -o OUT.pptx")};
    if (options.deck.shows_notes && !is_pdf)
        return Error{_("--notes applies only to a PDF; a PowerPoint file always has notes")};
    return std::nullopt;
}

// Loads FILE[:STEPS][:VIEWS]. Paths, links and ids can contain colons too, so a suffix is removed
// only if the name cannot be loaded with it.
Result<exports::DeckPart> LoadDeckPart(std::string word) {
    exports::DeckPart part;
    for (;;) {
        const std::size_t colon = word.rfind(':');
        const std::string suffix = colon == std::string::npos ? "" : word.substr(colon + 1);
        const auto steps = ParseCommaList<core::NumberRange, core::ParseNumberRange>(suffix);
        const auto views = ParseCommaList<views::ViewKind, views::FindViewById>(suffix);
        auto script = core::LoadScript(InputPath(word));
        if (script.ok()) {
            part.script = std::move(script.value());
            return part;
        }
        if (!suffix.empty() && steps && part.step_ranges.empty()) {
            part.step_ranges = *steps;
        } else if (!suffix.empty() && views && part.views.empty()) {
            part.views = *views;
        } else if (colon != std::string::npos && core::LoadScript(word.substr(0, colon)).ok()) {
            return Error{raft::FormatText(
                _("{word}: expected steps such as 2..5 or views such as ring,logs after the colon"),
                {{"word", word}})};
        } else {
            return Error{script.error()};
        }
        word.resize(colon);
    }
}

// Fails before the slides are drawn if they could not be saved.
Result<Done> CheckSlidesOutput(const SlidesOptions& options,
                               const std::vector<std::string>& inputs) {
    const auto writable =
        CheckOutput(options.output_path, inputs, options.pptx() ? "new.pptx" : "new.pdf");
    return writable.ok() && options.pptx() ? exports::CheckPandoc() : writable;
}

// Returns the exit status. Until this point there is no file, so Ctrl+C can simply end the program.
Result<int> WriteDeck(const exports::Deck& deck, const SlidesOptions& options,
                      const std::function<void()>& update_progress) {
    const TerminationSignals signals;
    Result<Done> written = Done{};
    if (options.pptx()) {
        exports::PptxExport job(deck);
        while (!signals.received() && !job.Step()) update_progress();
        if (signals.received()) return kExitInterrupted;
        if (!job.result().ok()) return Error{job.result().error()};
        written = WriteFileAtomically(options.output_path, job.result().value());
    } else {
        const std::string bytes =
            exports::EncodePdf(exports::DrawDeckPages(deck, options.deck.shows_notes));
        if (signals.received()) return kExitInterrupted;
        written = WriteFileAtomically(options.output_path, bytes);
    }
    if (!written.ok()) return Error{written.error()};
    return 0;
}

}  // namespace

Result<int> SlidesMain(CommandLine& args) {
    SlidesOptions options;
    if (auto early_exit = ParseSlidesOptions(args, options)) return *early_exit;
    std::vector<exports::DeckPart> parts;
    std::vector<std::string> inputs;
    for (const std::string& word : args.operands()) {
        auto part = LoadDeckPart(word);
        if (!part.ok()) return Error{part.error()};
        for (const raft::LocalizedText& warning : part.value().script.warnings)
            ReportError(warning, args.language());
        if (part.value().views.empty()) part.value().views = options.views;
        inputs.push_back(part.value().script.path_or_id);
        parts.push_back(std::move(part.value()));
    }
    if (const auto usable = CheckSlidesOutput(options, inputs); !usable.ok())
        return Error{usable.error()};

    ProgressLine progress;
    const auto show = [&](const raft::LocalizedText& text) {
        progress.Update([&] { return text.In(args.language()); });
    };
    options.deck.on_progress = [&](std::size_t slide, std::size_t slides) {
        show(
            raft::FormatText(_("Drawing slide {n} of {total}"), {{"n", slide}, {"total", slides}}));
    };
    const auto deck = exports::DrawDeck(parts, options.deck);
    if (!deck.ok()) return Error{deck.error()};
    const raft::FormatArg path("path", options.output_path);
    auto status = WriteDeck(deck.value(), options,
                            [&] { show(raft::FormatText(_("Writing {path}…"), {path})); });
    progress.Clear();
    if (!status.ok() || status.value() != 0) return status;
    for (const raft::LocalizedText& warning : deck.value().warnings)
        ReportError(warning, args.language());
    const std::size_t slide_count =
        deck.value().slides.size() + (deck.value().title.empty() ? 0 : 1);
    if (options.output_path != kStandardOutput) {
        Print(raft::FormatText(slide_count == 1 ? _("{path}: 1 slide") : _("{path}: {n} slides"),
                               {path, {"n", slide_count}})
                  .In(args.language()) +
              "\n");
    }
    return 0;
}

}  // namespace app::cli
