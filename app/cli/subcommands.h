// The entry point of each subcommand. Each returns the process's exit status.
//
// 0: success. 1: an expectation failed, or a failure was found. 2: a usage, file or environment
// error, described on standard error. `explore` returns 3 if it is undecided.
#pragma once

#include <string>

#include "app/cli/command_line.h"
#include "app/os/terminal.h"
#include "raft/base/i18n.h"
#include "render/views/translator.h"

namespace app {

// Parses the command line, runs the subcommand and flushes standard output.
int RunProgram(int argc, char** argv);

// These may leave output in the buffer; see `FlushStdout`.
int RunWindow(const WindowOptions& options);
int RunScript(const RunOptions& options);
int RunDrive(const DriveOptions& options);
int RunList(const ListOptions& options);
int RunRender(const RenderOptions& options);
int RunExperiment(const ExperimentOptions& options);
int RunExplore(const ExploreOptions& options);
int RunExport(const ExportOptions& options);
int RunFuzzCommand(const FuzzCommandOptions& options);
int RunExplain(const ExplainOptions& options);
int RunTestCommand(const TestCommandOptions& options);
int RunGrade(const GradeOptions& options);

// Returns the UI state for the screenshot, figure or video that `options` describes.
[[nodiscard]] render::UiState UiStateFor(const RenderOptions& options, const LoadedScript& script);

}  // namespace app
