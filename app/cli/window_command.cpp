// `raftarium [FILE]`: the flags of the window, and the help of the whole program.

#include <utility>

#include "app/cli/common_flags.h"
#include "app/cli/subcommands.h"
#include "app/core/scripts/link.h"
#include "app/core/workspace/start.h"
#include "app/os/terminal.h"

namespace app::cli {

namespace {

// Shell completion and the manual page take the subcommands from the lines "  raftarium NAME ...".
constexpr Usage kWindowUsage{
    .help =
        _(R"(Raftarium is an interactive visualizer and simulator for the Raft consensus algorithm.

Open the window:
  raftarium                        show the start page, which offers to resume your work
  raftarium FILE                   open a script, a JSON trace, or a scenario by name
  raftarium 'LINK'                 open a link, such as '#figure-8&at=80ms'

Subcommands:
  raftarium list [QUERY]           list or search the built-in lessons and scenarios
  raftarium run FILE               run a script without a window, or check a JSON trace
  raftarium drive                  read commands from standard input and answer in JSON
  raftarium render FILE -o A.png   export a screenshot, figure or video
  raftarium slides FILE -o A.pdf   export the steps of scenarios as slides
  raftarium export NAME -o B.raft  copy a built-in script, as a start for your own
  raftarium link FILE              print a link that contains the script
  raftarium experiment figure-16   measure failover time, latency or throughput over many runs
  raftarium explore                model-check a small cluster
  raftarium fuzz                   check safety and liveness in random runs with faults
  raftarium test LAB_FOLDER        test a solution of the MIT Raft lab with injected faults

Each subcommand has its own --help. In place of a file, - means standard input or output.

{options}

In the window, Space plays and pauses, and F1 lists all keys. Right-click a server, message or
link for its actions. Drag a line across links to cut them.

Exit status: 0 success, 1 a failure was found, 2 usage or I/O error.

Examples:
  $ raftarium leader-crash --at 300ms
  $ raftarium run leader-crash
)"),
    .operands_max = 1};

}  // namespace

Result<int> WindowMain(CommandLine& args, const WindowRunner& run_window) {
    WindowOptions options;
    core::StartOptions& start = options.start;
    SpeedChoice speed_choice;
    bool print_version = false;
    args.Add("--new", start.starts_afresh,
             _("Resume neither the last run, the sandbox nor a lesson"));
    args.Add("--at", DurationSyntax("300ms"), start.start_time,
             _("Skip to this time, such as 300ms"));
    args.Add("--speed", SpeedSyntax(), speed_choice,
             _("play (the default), which slows down for messages, or simulated seconds per "
               "second, from 1/1000 to 10"));
    args.Add("--seed", SeedSyntax(), start.seed, _("Random seed (default: the script's own)"));
    args.Add("--size", SizeSyntax(), options.size, _("Size in pixels (default: 1600x900)"));
    args.Add("--theme", ThemeSyntax(), options.theme, _("Color theme"));
    args.Add("--renderer",
             ChoiceSyntax<Renderer>({{"auto", Renderer::kAuto},
                                     {"opengl", Renderer::kOpenGl},
                                     {"software", Renderer::kSoftware}}),
             options.renderer,
             _("What draws the window (default: auto, which is software if there is no GPU)"));
    // app/run relies on subcommands rejecting this flag.
    args.Add("--version", print_version, _("Print the version"));
    if (auto early_exit = args.Parse(kWindowUsage)) return *early_exit;

    if (print_version) {
        Print("Raftarium " RAFTARIUM_VERSION "\n");
        return 0;
    }
    start.speed = speed_choice.speed.value_or(raft::explain::Speed{});
    options.language = args.given_language();
    if (!args.operands().empty()) start.file = InputPath(args.operands().front());
    if (core::IsLink(start.file)) {
        if (const auto link = core::ParseLink(start.file); !link.ok()) return Error{link.error()};
    }
    return run_window(options);
}

}  // namespace app::cli
