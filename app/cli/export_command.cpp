// `raftarium export`: writes a script as it is written.

#include <filesystem>
#include <string>
#include <system_error>

#include "app/cli/common_flags.h"
#include "app/cli/subcommands.h"
#include "app/core/scripts/link.h"
#include "app/core/scripts/one_language.h"
#include "app/core/workspace/open_script.h"
#include "app/os/files.h"

namespace app::cli {

namespace {

constexpr Usage kExportUsage{
    .help = _(R"(Copies a built-in script, as a start for your own.

Usage:
  raftarium export NAME [OPTIONS]

NAME is a lesson, a lecture or a scenario, or else a link or a file. Its script is copied as it is
written or, with --lang, in that language alone. An existing file is never replaced.

{options}

Exit status: 0 success, 2 usage or I/O error.

Examples:
  $ raftarium export lecture-1 -o my-lecture.raft
  $ raftarium export figure-8 --lang en
)"),
    .operands_max = 1,
    .missing_operand_error = _("export needs a name: raftarium export NAME -o OUT.raft")};

}  // namespace

Result<int> ExportMain(CommandLine& args) {
    std::string output_path;
    AddOutputFlag(args, output_path, _("Write to FILE instead of standard output"));
    if (auto early_exit = args.Parse(kExportUsage)) return *early_exit;

    const std::string source = InputPath(args.operands().front());
    if (const auto link = core::ParseLink(source);
        core::IsLink(source) && link.ok() && link.value().HasTargetPosition())
        return Error{
            _("this link leads to a moment of a run; open it in the window, and save the run")};
    const auto loaded = core::LoadScript(source);
    if (!loaded.ok()) return Error{loaded.error()};
    // It may be an earlier copy, which its author has edited since.
    if (std::error_code error;
        std::filesystem::is_regular_file(output_path, error) && !IsStandardOutput(output_path)) {
        return Error{raft::FormatText(_("{path} already exists; remove it, or choose another name"),
                                      {{"path", output_path}})};
    }
    const std::string& text = loaded.value().source_text;
    return WriteOutput(output_path.empty() ? kStandardOutput : output_path,
                       args.HasFlag("--lang") ? core::InOneLanguage(text, args.language()) : text,
                       {}, "my-script.raft");
}

}  // namespace app::cli
