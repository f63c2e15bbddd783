// The flags and value types that several subcommands share. Each is defined once, here, so that it
// means the same everywhere.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/cli/command_line.h"
#include "app/cli/seed_runner.h"
#include "app/core/scripts/parse_values.h"
#include "app/core/scripts/scenarios.h"
#include "app/export/images/image.h"
#include "app/os/json_line.h"
#include "raft/base/text.h"
#include "raft/protocol/bugs.h"
#include "render/screen/screen.h"
#include "render/widgets/theme.h"

namespace app::cli {

// ---- Value types ----

// One of a fixed set of words. The first one is the example in error messages.
template <class T>
ValueSyntax<T> ChoiceSyntax(std::vector<std::pair<std::string, T>> choices) {
    std::string words;
    for (const auto& choice : choices) words += (words.empty() ? "" : "|") + choice.first;
    const auto parse = [choices](const std::string& text) -> std::optional<T> {
        for (const auto& [word, value] : choices) {
            if (word == text) return value;
        }
        return std::nullopt;
    };
    return {words, parse, raft::LocalizedText(words), choices.front().first};
}

// Parses a list like "ring,logs". Returns nullopt unless `parse` accepts every item.
template <class Item, auto parse>
std::optional<std::vector<Item>> ParseCommaList(const std::string& text) {
    std::vector<Item> items;
    for (const std::string_view word : raft::SplitAt(text, ',')) {
        const auto item = parse(std::string(word));
        if (!item) return std::nullopt;
        items.push_back(*item);
    }
    return items;
}

// An integer from `min_value` to `max_value`, inclusive.
[[nodiscard]] ValueSyntax<std::uint32_t> CountSyntax(std::uint32_t min_value,
                                                     std::uint32_t max_value, const char* example);
// "3..7", or one number.
[[nodiscard]] ValueSyntax<core::NumberRange> RangeSyntax(const char* example);
[[nodiscard]] ValueSyntax<raft::sim::Micros> DurationSyntax(const char* example);
struct SpeedChoice {
    std::optional<raft::explain::Speed> speed{};  // Without it, the subcommand chooses.
};
// Simulated seconds per second, as "0.05" or "1/20"; "play" for the pace of Play; or "auto".
[[nodiscard]] ValueSyntax<SpeedChoice> SpeedSyntax();
[[nodiscard]] ValueSyntax<exports::PixelSize> SizeSyntax();  // "WxH", from 320x240 to 7680x4320.
[[nodiscard]] ValueSyntax<std::uint64_t> SeedSyntax();
[[nodiscard]] ValueSyntax<render::ThemeKind> ThemeSyntax();

// ---- Input and output ----

// Returns `kStandardInput` for "-", and any other path unchanged.
[[nodiscard]] std::string InputPath(const std::string& word);

// Adds -o. "-" is stored as `kStandardOutput`.
void AddOutputFlag(CommandLine& args, std::string& path, const MsgId& help);

// Returns an error if `path` is not writable or `CheckSafeToOverwrite` objects. Call it before long
// work in order to fail early. An empty `path` passes.
[[nodiscard]] Result<Done> CheckOutput(const std::string& path,
                                       const std::vector<std::string>& inputs,
                                       const std::string& example, std::string_view head = "");

// Prints `text` if `path` is empty. Otherwise writes it to that file, unless `CheckSafeToOverwrite`
// objects, to which `inputs` and `example` are passed. Returns `status` on success.
[[nodiscard]] Result<int> WriteOutput(const std::string& path, const std::string& text,
                                      const std::vector<std::string>& inputs,
                                      const std::string& example, int status = 0);

// Returns the ids of all views, for the placeholder {names}.
[[nodiscard]] raft::FormatArg ViewNamesArg();
// A list of points, such as "0.5:0.1,0.1:0.9", with coordinates from 0 to 1.
[[nodiscard]] ValueSyntax<std::vector<render::Vec2>> PositionsSyntax();
// A list of marks of `kFigureMarks`, such as "timers,links".
[[nodiscard]] ValueSyntax<std::vector<raft::sim::ScreenPart>> MarksSyntax(const char* example);
// Adds --figure and --without, which select the views of a figure and the marks to leave out.
void AddViewFlags(CommandLine& args, std::vector<render::views::ViewKind>& shown_views,
                  std::vector<raft::sim::ScreenPart>& hidden_parts);
// Adds --width, in millimetres, and --font.
void AddFigureFlags(CommandLine& args, double& width, bool& serif);

// ---- The cluster ----

// The values of --set.
struct ClusterFlags {
    std::vector<std::string> settings{};  // As given: "prevote=on".

    // Adds the flag. It accepts only values that a new cluster accepts.
    void AddTo(CommandLine& args);
    // These return the equivalent script: "set prevote on".
    [[nodiscard]] std::vector<std::string> Lines() const;
    [[nodiscard]] std::vector<raft::sim::Command> Commands() const;
};

// The flags of the subcommands that run a script: --seed and --set.
struct ScriptFlags {
    std::optional<std::uint64_t> seed{};
    ClusterFlags cluster{};
    bool allow_partial = false;         // Use the part of a damaged file that precedes the damage.
    bool accepts_partial_flag = false;  // Whether the subcommand accepts --partial.

    void AddTo(CommandLine& args);
    // Also adds --partial.
    void AddWithPartialTo(CommandLine& args);
    // Loads a file, scenario or link and applies the flags to it. With `allow_partial`, damage is
    // only reported on standard error, in `language`.
    [[nodiscard]] Result<core::LoadedScript> Load(const std::string& source,
                                                  Language language) const;
    // The same for a script that has already been opened.
    [[nodiscard]] Result<core::LoadedScript> Apply(core::OpenedScript opened,
                                                   Language language) const;
};

// Adds --break, which injects a bug and may be repeated.
void AddBreakFlag(CommandLine& args, raft::BugSet& bugs);

// ---- Dividing work ----

void AddJobsFlag(CommandLine& args, SeedOptions& options);
// Adds --seeds, and --seed for a range of one.
void AddSeedRangeFlags(CommandLine& args, SeedOptions& options, const MsgId& help);
// Adds --time, a positive wall-clock limit.
void AddTimeLimitFlag(CommandLine& args, SeedOptions& options);

// The options that `fuzz` and `test` share. Both run many seeds and save failures as scripts.
struct CampaignOptions : SeedOptions {
    std::optional<std::uint32_t> server_count{};  // Default: chosen at random for each seed.
    std::uint32_t failures_max = 1;               // Stop after this many failures; 0: no limit.
    bool json_output = false;
    raft::Language language = raft::Language::kEnglish;
    // Where the scripts of failures go. At most one of the two is set.
    std::string output_path{};
    std::string output_dir{};
    std::vector<std::string> input_paths{};  // Set by `Prepare`.

    void AddTo(CommandLine& args, const MsgId& seeds_help, const MsgId& out_dir_help);
    // Call after parsing. Validates the flags, creates `output_dir`, and checks that `output_path`
    // is writable and is none of `inputs`.
    [[nodiscard]] Result<Done> Prepare(const CommandLine& args,
                                       const std::vector<std::string>& inputs);
    // Returns `output_path` or, if that is empty, the path of `name` in `output_dir`.
    [[nodiscard]] std::string PathFor(const std::string& name) const;
    // Writes a failure's file to `PathFor(name)`, unless `CheckSafeToOverwrite` objects.
    [[nodiscard]] Result<int> Save(const std::string& name, const std::string& text) const;
    // Returns the beginning of a summary, from which a reader of joined outputs can tell what this
    // shard has done. `options` are those of the subcommand that determine a run, besides
    // --servers.
    [[nodiscard]] Json SummaryJson(const std::string& options, std::uint64_t seeds_run) const;
    // The same as a line of text; empty unless the work is divided.
    [[nodiscard]] std::string ShardLine(const std::string& options, std::uint64_t seeds_run) const;
    // Prints part of the report: on standard error if the scripts go to standard output.
    void Report(const std::string& text) const;
};

}  // namespace app::cli
