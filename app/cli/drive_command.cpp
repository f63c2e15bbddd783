// `raftarium drive`: executes commands from standard input and answers in JSON.

#include <cstdio>
#include <string>

#include "app/cli/common_flags.h"
#include "app/cli/subcommands.h"
#include "app/core/runs/drive.h"
#include "app/os/files.h"
#include "app/os/terminal.h"

namespace app::cli {

namespace {

constexpr Usage kDriveUsage{
    .help =
        _(R"(Reads one command per line from standard input, and answers each with one line of JSON.

Usage:
  raftarium drive [OPTIONS]

The initial cluster has five servers, S1 to S5. These commands are accepted in addition to the
script commands (see raftarium run --help):
  state           print the servers, logs, messages in flight and client requests;
                  "state S3 log 100..200" prints one server and that range of its log
  events          choose the events to report: "events role commit last 100", "events none"
  help            list the commands; "help crash" describes one

Each answer contains the events that its command caused. Commands that jump to another time (goto,
back, switch, undo, redo) report none. After a jump, run and step replay the recorded future.

{options}

Exit status: 0 at the end of the input, even if a command was rejected; 2 usage or I/O error.

Example:
  $ printf 'run until leader\nput x 1\nrun 100ms\nstate\n' | raftarium drive
)")};

// Reads one line, stopping just past the size limit. Returns false at the end of input.
bool ReadLine(std::string& line) {
    line.clear();
    int c = std::getchar();
    if (c == EOF) return false;
    for (; c != EOF && c != '\n' && line.size() <= kInputBytesMax; c = std::getchar()) {
        line += static_cast<char>(c);
    }
    return true;
}

}  // namespace

Result<int> DriveMain(CommandLine& args) {
    std::optional<std::uint64_t> seed;
    ClusterFlags cluster;
    args.Add("--seed", SeedSyntax(), seed, _("Random seed of the initial cluster (default: 1)"));
    cluster.AddTo(args);
    if (auto early_exit = args.Parse(kDriveUsage)) return *early_exit;

    core::JsonDriver driver;
    const auto discard = [](std::string_view) {};
    if (seed) driver.PrintAnswer("seed " + std::to_string(*seed), discard);
    for (const std::string& line : cluster.Lines()) driver.PrintAnswer(line, discard);
    for (std::string line; FlushStdout() && ReadLine(line);) {
        if (line.size() > kInputBytesMax)
            return Error{raft::FormatText(_("the input line is too long, more than {most} MB; "
                                            "drive reads one command per line"),
                                          {{"most", kInputBytesMax >> 20U}})};
        if (const auto warning = raft::sim::WarningAbout(line); !warning.empty())
            ReportError(warning, args.language());
        driver.PrintAnswer(line, Print);
    }
    return 0;
}

}  // namespace app::cli
