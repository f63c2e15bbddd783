// `raftarium link`: prints a link that contains a script.

#include "app/cli/common_flags.h"
#include "app/cli/subcommands.h"
#include "app/core/scripts/json.h"
#include "app/core/scripts/link.h"
#include "app/core/workspace/run_links.h"

namespace app::cli {

namespace {

constexpr Usage kLinkUsage{
    .help = _(R"(Prints a link that contains a whole script, compressed, with its title and texts.

Usage:
  raftarium link FILE [OPTIONS]

FILE is a script, the name of a scenario, or - for standard input. The window, run and render
accept a link in place of a file.

{options}

Exit status: 0 success, 2 usage or I/O error, or the script is too long for a link.

Example:
  $ raftarium link my-lesson.raft --base https://example.org/raft/
)"),
    .operands_max = 1,
    .missing_operand_error = _("link needs a script: raftarium link FILE")};

}  // namespace

Result<int> LinkMain(CommandLine& args) {
    std::string base_url = core::SiteUrl();
    std::string output_path;
    bool json = false;
    args.Add("--base", "URL", base_url, _("Address of the web app that the link opens"));
    args.Add("--json", json, _("Print the result as one JSON object"));
    AddOutputFlag(args, output_path, _("Write to FILE instead of standard output"));
    if (auto early_exit = args.Parse(kLinkUsage)) return *early_exit;

    const std::string file = InputPath(args.operands().front());
    const auto link = core::EmbeddedScriptLink(file, base_url);
    if (!link.ok()) return Error{link.error()};
    const std::string text = json ? ToJsonLine({{"link", link.value()}}) : link.value();
    return WriteOutput(output_path, text + "\n", {file}, json ? "link.json" : "link.txt");
}

}  // namespace app::cli
