// Selects and runs the subcommand.

#include "app/cli/subcommands.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "app/os/terminal.h"

namespace app::cli {

namespace {

struct SubcommandSpec {
    std::string_view name;
    Result<int> (*main)(CommandLine& args);  // Null if it needs the `WindowRunner`.
};

constexpr SubcommandSpec kSubcommands[] = {
    {"drive", DriveMain}, {"experiment", nullptr}, {"explore", ExploreMain}, {"export", ExportMain},
    {"fuzz", FuzzMain},   {"link", LinkMain},      {"list", ListMain},       {"render", RenderMain},
    {"run", RunMain},     {"slides", SlidesMain},  {"test", TestMain},
};

}  // namespace

CommandLine FindSubcommand(std::vector<std::string> words) {
    for (auto word = words.begin(); word != words.end() && !word->empty(); ++word) {
        for (const SubcommandSpec& spec : kSubcommands) {
            if (*word != spec.name) continue;
            words.erase(word);
            return {std::string(spec.name), std::move(words)};
        }
        // A word that is neither a flag nor follows one is the window's FILE.
        const bool follows_flag = word != words.begin() && (word - 1)->starts_with('-');
        if (!word->starts_with('-') && !follows_flag) break;
    }
    return {"", std::move(words)};
}

Result<int> RunSubcommand(CommandLine& args, const WindowRunner& run_window) {
    if (args.subcommand().empty()) return WindowMain(args, run_window);
    if (args.subcommand() == "experiment") return ExperimentMain(args, run_window);
    return std::ranges::find(kSubcommands, args.subcommand(), &SubcommandSpec::name)->main(args);
}

int RunProgram(std::vector<std::string> words, const WindowRunner& run_window) {
    InitStandardStreams();
    InitLogging();
    CommandLine args = FindSubcommand(std::move(words));
    const Result<int> status = RunSubcommand(args, run_window);
    if (!status.ok()) return ReportError(status.error(), args.language());
    if (args.HasFlag("--help")) Print(args.Help());
    if (FlushStdout()) return status.value();
    return ReportError(_("cannot write to standard output; is the disk full?"), args.language());
}

}  // namespace app::cli
