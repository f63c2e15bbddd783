// The options of `raftarium render`.
#pragma once

#include <string>

#include "app/cli/common_flags.h"
#include "render/state/export_options.h"

namespace app::cli {

namespace views = render::views;

// An empty `output_path` stands for the files that the script's `render` lines ask for.
struct RenderOptions : views::ExportOptions {
    std::string input_path{};
    ScriptFlags script_flags{};
    std::string output_dir{};          // The directory for the files of those lines.
    bool narrated_by_default = false;  // No flag chooses the range, pace or captions of `video`.
    // The panels of `figure` are the summary of its time range. Its views may then be empty.
    bool is_summary = false;
};

// Parses and validates the arguments of `render`.
[[nodiscard]] EarlyExit ParseRenderOptions(CommandLine& args, RenderOptions& options);

}  // namespace app::cli
