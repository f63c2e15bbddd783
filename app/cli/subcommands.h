// The subcommands. Each has one source file with its flags, its help and its implementation.
//
// Exit status: 0 for success, 1 if an expectation failed or a failure was found, and 2 for a usage
// or I/O error. `explore` exits with 3 if it is undecided.
//
// A new subcommand needs a row in subcommands.cpp and a line in the help in window_command.cpp. If
// it writes a file, it should call `CheckSafeToOverwrite`, and `CheckIncompleteOutput` after a
// failure, so that a mistaken or failed command destroys no work.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "app/cli/command_line.h"
#include "app/core/workspace/start.h"
#include "app/export/images/image.h"
#include "render/widgets/theme.h"

namespace app::cli {

// What draws the window. The automatic choice is software if OpenGL is only emulated.
enum class Renderer : std::uint8_t { kAuto, kOpenGl, kSoftware };

// Options of `raftarium [FILE]`, which opens the window. Unset ones come from the user's settings
// or have a default.
struct WindowOptions {
    core::StartOptions start{};
    std::optional<render::ThemeKind> theme{};
    std::optional<raft::Language> language{};
    std::optional<exports::PixelSize> size{};
    Renderer renderer = Renderer::kAuto;
};

// Opens the window, and returns the exit status once it is closed. app/desktop provides it.
using WindowRunner = std::function<int(const WindowOptions&)>;

// Runs the program, reports any error and flushes standard output. `words` are the arguments
// without the program's name. Returns the exit status.
int RunProgram(std::vector<std::string> words, const WindowRunner& run_window);

// Separates the subcommand's name from the other words. Flags may precede the name.
[[nodiscard]] CommandLine FindSubcommand(std::vector<std::string> words);

// These parse `args` and run a subcommand. They return the exit status, or an error that the caller
// reports with status 2. After --help they return 0, and the caller prints `args.Help()`.
Result<int> RunSubcommand(CommandLine& args, const WindowRunner& run_window);
Result<int> WindowMain(CommandLine& args, const WindowRunner& run_window);
Result<int> ExperimentMain(CommandLine& args, const WindowRunner& run_window);
Result<int> DriveMain(CommandLine& args);
Result<int> ExploreMain(CommandLine& args);
Result<int> ExportMain(CommandLine& args);
Result<int> FuzzMain(CommandLine& args);
Result<int> LinkMain(CommandLine& args);
Result<int> ListMain(CommandLine& args);
Result<int> RenderMain(CommandLine& args);
Result<int> RunMain(CommandLine& args);
Result<int> SlidesMain(CommandLine& args);
Result<int> TestMain(CommandLine& args);

}  // namespace app::cli
