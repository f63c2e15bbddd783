// Parsers and definitions of the shared flags.

#include "app/cli/common_flags.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>

#include "app/core/storage/export_paths.h"
#include "app/core/workspace/open_script.h"
#include "app/os/files.h"
#include "app/os/terminal.h"
#include "raft/sim/commands/message_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/token_reader.h"
#include "raft/verify/model_check/witness.h"
#include "render/state/view_kinds.h"

namespace app::cli {

// ---- Value types ----

namespace {

// Like `ParseExactNumber`. The standard library of macOS has no std::from_chars for double.
std::optional<double> ParseDecimal(const std::string& text) {
    if (text.empty() || text.find_first_not_of("0123456789.eE-") != std::string::npos)
        return std::nullopt;
    char* end = nullptr;
    const double number = std::strtod(text.c_str(), &end);
    return *end == '\0' ? std::optional(number) : std::nullopt;
}

// Parses two integers with `separator` between them.
template <class Number>
std::optional<std::pair<Number, Number>> ParseNumberPair(std::string_view text, char separator) {
    const std::size_t at = text.find(separator);
    if (at == std::string_view::npos) return std::nullopt;
    const auto first = raft::sim::ParseExactNumber<Number>(text.substr(0, at));
    const auto second = raft::sim::ParseExactNumber<Number>(text.substr(at + 1));
    if (!first || !second) return std::nullopt;
    return std::pair(*first, *second);
}

}  // namespace

ValueSyntax<std::uint32_t> CountSyntax(std::uint32_t min_value, std::uint32_t max_value,
                                       const char* example) {
    const auto parse = [=](const std::string& text) {
        const auto count = raft::sim::ParseExactNumber<std::uint32_t>(text);
        return count >= min_value && count <= max_value ? count : std::nullopt;
    };
    return {"N", parse,
            raft::FormatText(_("an integer from {least} to {most}"),
                             {{"least", min_value}, {"most", max_value}}),
            example};
}

ValueSyntax<core::NumberRange> RangeSyntax(const char* example) {
    return {"FIRST..LAST", core::ParseNumberRange, _("a number or an ascending range"), example};
}

ValueSyntax<raft::sim::Micros> DurationSyntax(const char* example) {
    return {"DURATION", core::ParseDuration, _("a duration of at most an hour"), example};
}

ValueSyntax<SpeedChoice> SpeedSyntax() {
    const auto parse = [](const std::string& text) -> std::optional<SpeedChoice> {
        if (text == "auto") return SpeedChoice{};
        if (text == "play") return SpeedChoice{raft::explain::Speed{}};
        const std::size_t slash = text.find('/');
        const auto numerator = ParseDecimal(text.substr(0, slash));
        const auto denominator =
            slash == std::string::npos ? 1.0 : ParseDecimal(text.substr(slash + 1));
        const auto speed =
            numerator && denominator > 0 ? std::optional(*numerator / *denominator) : std::nullopt;
        if (!(speed >= raft::explain::kFixedSpeedMin && speed <= raft::explain::kFixedSpeedMax))
            return std::nullopt;
        return SpeedChoice{raft::explain::FixedSpeed(*speed)};
    };
    return {"SPEED", parse, _("auto, play, or simulated seconds per second, from 1/1000 to 10"),
            "1/20"};
}

ValueSyntax<exports::PixelSize> SizeSyntax() {
    const auto parse = [](const std::string& text) -> std::optional<exports::PixelSize> {
        const auto [width, height] = ParseNumberPair<int>(text, 'x').value_or(std::pair(0, 0));
        if (width < 320 || height < 240 || width > 7680 || height > 4320) return std::nullopt;
        return exports::PixelSize{width, height};
    };
    return {"WxH", parse, _("a size in pixels from 320x240 to 7680x4320"), "1600x900"};
}

ValueSyntax<std::uint64_t> SeedSyntax() {
    return {"N", raft::sim::ParseExactNumber<std::uint64_t>, _("a non-negative integer below 2^64"),
            "42"};
}

static std::optional<render::Vec2> ParseServerPosition(const std::string& text) {
    const std::size_t colon = text.find(':');
    if (colon == std::string::npos) return std::nullopt;
    const double x = ParseDecimal(text.substr(0, colon)).value_or(-1);
    const double y = ParseDecimal(text.substr(colon + 1)).value_or(-1);
    if (!(x >= 0 && x <= 1 && y >= 0 && y <= 1)) return std::nullopt;
    return render::Vec2{static_cast<float>(x), static_cast<float>(y)};
}

ValueSyntax<std::vector<render::Vec2>> PositionsSyntax() {
    return {"X:Y,...", ParseCommaList<render::Vec2, ParseServerPosition>,
            _("one X:Y from 0:0 to 1:1 for each server"), "0.5:0.1,0.1:0.9,0.9:0.9"};
}

ValueSyntax<render::ThemeKind> ThemeSyntax() {
    std::vector<std::pair<std::string, render::ThemeKind>> themes;
    for (const render::ThemeKind theme : render::kThemeKinds)
        themes.emplace_back(NameOf(theme), theme);
    return ChoiceSyntax(std::move(themes));
}

// ---- Input and output ----

std::string InputPath(const std::string& word) {
    return word == "-" ? kStandardInput : word;
}

void AddOutputFlag(CommandLine& args, std::string& path, const MsgId& help) {
    const auto parse = [](const std::string& word) { return word == "-" ? kStandardOutput : word; };
    args.Add("--output", ValueSyntax<std::string>{"FILE", parse, {}, ""}, path, help).short_name =
        "-o";
}

Result<Done> CheckOutput(const std::string& path, const std::vector<std::string>& inputs,
                         const std::string& example, std::string_view head) {
    if (path.empty() || path == kStandardOutput) return Done{};
    const auto safe = core::CheckSafeToOverwrite(path, inputs, example, head);
    return safe.ok() ? CheckWritable(path) : safe;
}

Result<int> WriteOutput(const std::string& path, const std::string& text,
                        const std::vector<std::string>& inputs, const std::string& example,
                        int status) {
    if (path.empty()) {
        Print(text);
        return status;
    }
    auto written = core::CheckSafeToOverwrite(path, inputs, example, text);
    if (written.ok()) written = WriteFileAtomically(path, text);
    return written.ok() ? Result<int>(status) : Error{written.error()};
}

// Accepts only those screen parts that are marks inside a view.
static std::optional<raft::sim::ScreenPart> ParseMark(const std::string& text) {
    for (const render::views::FigureMark& mark : render::views::kFigureMarks) {
        if (text == NameOf(mark.part)) return mark.part;
    }
    return std::nullopt;
}

static raft::FormatArg MarkNamesArg() {
    const auto name_of = [](const render::views::FigureMark& mark) { return NameOf(mark.part); };
    return {"names", raft::Join(render::views::kFigureMarks, ", ", name_of)};
}

ValueSyntax<std::vector<raft::sim::ScreenPart>> MarksSyntax(const char* example) {
    return {"MARK,...", ParseCommaList<raft::sim::ScreenPart, ParseMark>,
            raft::FormatText(_("one or more of: {names}"), {MarkNamesArg()}), example};
}

raft::FormatArg ViewNamesArg() {
    return {"names", raft::Join(render::views::kViewSpecs, ", ", &render::views::ViewSpec::id)};
}

void AddViewFlags(CommandLine& args, std::vector<render::views::ViewKind>& shown_views,
                  std::vector<raft::sim::ScreenPart>& hidden_parts) {
    using render::views::ViewKind;
    args.Add("--figure",
             ValueSyntax<std::vector<ViewKind>>{
                 "VIEW,...", ParseCommaList<ViewKind, render::views::FindViewById>,
                 raft::FormatText(_("one or more of: {names}"), {ViewNamesArg()}), "ring,logs"},
             shown_views, _("Views to draw side by side, such as ring,logs"));
    args.Add("--without", MarksSyntax("commit,votes"), hidden_parts,
             raft::FormatText(_("Marks to omit: {names}"), {MarkNamesArg()}));
}

void AddFigureFlags(CommandLine& args, double& width, bool& serif) {
    const auto parse = [](std::string text) {
        if (text.ends_with("mm")) text.resize(text.size() - 2);
        const auto millimetres = ParseDecimal(text);
        return millimetres >= 40 && millimetres <= 1000 ? millimetres : std::nullopt;
    };
    args.Add("--width",
             ValueSyntax<double>{"WIDTH", parse, _("a width from 40mm to 1000mm"), "88.9mm"}, width,
             _("Printed width of the figure; text stays 8 to 10 pt (default: 180mm)"));
    args.Add("--font", ChoiceSyntax<bool>({{"serif", true}, {"sans", false}}), serif,
             _("Font of the figure (default: sans)"));
}

// ---- The cluster ----

void ClusterFlags::AddTo(CommandLine& args) {
    const auto store = [this](const std::string& text) {
        settings.push_back(text);
        raft::sim::Cluster scratch;
        const auto status = raft::verify::ExecuteLines(scratch, Lines());
        if (status.ok()) return raft::LocalizedText();
        return raft::FormatText(_("{file}: {sentence}"), {{"file", Lines().back().insert(0, "--")},
                                                          {"sentence", status.error()}});
    };
    args.Add({.name = "--set",
              .placeholder = "NAME=VALUE",
              .help = _("Set a cluster option, such as prevote=on (repeatable)"),
              .repeatable = true,
              .store_value = store});
}

std::vector<std::string> ClusterFlags::Lines() const {
    std::vector<std::string> lines;
    for (std::string setting : settings) {
        std::ranges::replace(setting, '=', ' ');
        lines.push_back("set " + setting);
    }
    return lines;
}

std::vector<raft::sim::Command> ClusterFlags::Commands() const {
    std::vector<raft::sim::Command> commands;
    for (const std::string& line : Lines())
        commands.push_back(std::get<raft::sim::Command>(raft::sim::ParseLine(line).value()));
    return commands;
}

namespace {

// Inserts `commands` after the setup of each cluster in `script`, so that they override that setup.
void InsertAfterSetup(raft::sim::Script& script, const std::vector<raft::sim::Command>& commands) {
    namespace sim = raft::sim;
    std::vector<sim::Script::Line> lines;
    bool in_setup = true;
    const auto end_setup = [&] {
        if (!std::exchange(in_setup, false)) return;
        for (const sim::Command& command : commands)
            lines.push_back({.text = sim::Print(command), .command = command});
    };
    for (sim::Script::Line& line : script.lines) {
        const sim::Command& command = line.command;
        if (command.Is<sim::MakeCluster>()) {
            in_setup = true;
        } else if (!command.Is<sim::SetSeed, sim::SetOption, sim::HoldTimers>()) {
            end_setup();
        }
        lines.push_back(std::move(line));
    }
    end_setup();
    script.lines = std::move(lines);
}

}  // namespace

void ScriptFlags::AddTo(CommandLine& args) {
    args.Add("--seed", SeedSyntax(), seed, _("Random seed (default: the script's own)"));
    cluster.AddTo(args);
}

void ScriptFlags::AddWithPartialTo(CommandLine& args) {
    AddTo(args);
    accepts_partial_flag = true;
    args.Add("--partial", allow_partial, _("If FILE is damaged, use the part before the damage"));
}

Result<core::LoadedScript> ScriptFlags::Load(const std::string& source, Language language) const {
    return Apply(core::OpenScript(source), language);
}

Result<core::LoadedScript> ScriptFlags::Apply(core::OpenedScript opened, Language language) const {
    if (const auto* error = std::get_if<Error>(&opened)) return *error;
    if (const auto* damaged = std::get_if<core::DamagedScript>(&opened)) {
        if (!accepts_partial_flag) return Error{damaged->error};
        if (!allow_partial) {
            return Error{raft::FormatText(_("{sentence} (--partial runs the lines before it)"),
                                          {{"sentence", damaged->error}})};
        }
        ReportError(damaged->error, language);
        opened = core::LoadedScript(damaged->valid_prefix);
    }
    auto& loaded = std::get<core::LoadedScript>(opened);
    for (const raft::LocalizedText& warning : loaded.warnings) ReportError(warning, language);
    if (seed) core::OverrideSeed(loaded, *seed);
    InsertAfterSetup(loaded.script, cluster.Commands());
    return std::move(loaded);
}

void AddBreakFlag(CommandLine& args, raft::BugSet& bugs) {
    const std::vector<const char*> names = raft::sim::AllBugNames();
    const std::string list = raft::Join(names, ", ");
    const auto store = [&bugs, names](const std::string& word) {
        if (const auto bug = raft::sim::BugNamed(word)) return raft::sim::AddBug(bugs, *bug);
        return raft::FormatText(
            _("unknown bug \"{word}\" for --break{hint} (--help lists the bugs)"),
            {{"word", word},
             {"hint", raft::sim::DidYouMean(raft::sim::ClosestMatch(names, word))}});
    };
    args.Add({.name = "--break",
              .placeholder = "BUG",
              .help = raft::FormatText(_("Inject a bug (repeatable), one of: {names}"),
                                       {{"names", raft::LocalizedText(list)}}),
              .repeatable = true,
              .store_value = store});
}

// ---- Dividing work ----

void AddJobsFlag(CommandLine& args, SeedOptions& options) {
    args.Add("--jobs", CountSyntax(0, kJobsMax, "4"), options.thread_count,
             _("Number of parallel jobs (default: one per core)"));
}

static void AddShardFlag(CommandLine& args, SeedOptions& options) {
    using Shard = std::pair<std::uint64_t, std::uint64_t>;
    const auto parse = [](const std::string& text) {
        const auto shard = ParseNumberPair<std::uint64_t>(text, '/');
        return shard && shard->second > 0 && shard->first <= shard->second ? shard : std::nullopt;
    };
    args.AddCallback("--shard",
                     ValueSyntax<Shard>{"I/N", parse, _("shard I of N, with I <= N"), "3/16"},
                     _("Divide the work into N shards and run only shard I"), [&](Shard shard) {
                         options.shard_index = shard.first;
                         options.shard_count = shard.second;
                     });
}

void AddSeedRangeFlags(CommandLine& args, SeedOptions& options, const MsgId& help) {
    args.AddCallback("--seeds", RangeSyntax("1..1000"), help, [&](core::NumberRange seeds) {
        options.first_seed = seeds.first;
        options.last_seed = seeds.last;
    });
    args.AddCallback("--seed", SeedSyntax(), _("Run only this seed"),
                     [&](std::uint64_t seed) { options.first_seed = options.last_seed = seed; });
}

void AddTimeLimitFlag(CommandLine& args, SeedOptions& options) {
    const auto parse = [](const std::string& text) {
        const auto duration = core::ParseDuration(text);
        return duration > 0 ? duration : std::nullopt;
    };
    args.Add("--time",
             ValueSyntax<raft::sim::Micros>{
                 "DURATION", parse, _("a duration longer than 0, and at most an hour"), "60s"},
             options.time_limit, _("Stop after this much real time, such as 60s"));
}

// The last seed of a run that only --time ends.
constexpr std::uint64_t kUnlimitedSeeds = UINT64_MAX - 1;

void CampaignOptions::AddTo(CommandLine& args, const MsgId& seeds_help, const MsgId& out_dir_help) {
    AddSeedRangeFlags(args, *this, seeds_help);
    AddTimeLimitFlag(args, *this);
    AddJobsFlag(args, *this);
    AddShardFlag(args, *this);
    args.Add("--servers", CountSyntax(1, 9, "5"), server_count,
             _("Number of servers (default: depends on the seed)"));
    args.Add("--failures", CountSyntax(0, UINT32_MAX, "1"), failures_max,
             _("Stop after this many failures; 0 for no limit (default: 1)"));
    args.Add("--json", json_output, _("Print one line of JSON for each failure, and a summary"));
    AddOutputFlag(args, output_path, _("Write the script of the failure to FILE"));
    args.Add("--out-dir", "DIR", output_dir, out_dir_help);
}

Result<Done> CampaignOptions::Prepare(const CommandLine& args,
                                      const std::vector<std::string>& inputs) {
    language = args.language();
    input_paths = inputs;
    if (time_limit && !args.HasFlag("--seeds") && !args.HasFlag("--seed"))
        last_seed = kUnlimitedSeeds;
    if (auto error = args.Conflict("--seed", "--seeds")) return *error;
    if (std::uint64_t seed = 0; !NthSeed(*this, 0, seed)) {
        return Error{raft::FormatText(
            _("this shard gets none of the seeds {first}..{last}; use more --seeds or fewer than "
              "{shards} shards"),
            {{"first", first_seed}, {"last", last_seed}, {"shards", shard_count}})};
    }
    if (auto error = args.Conflict("--output", "--out-dir")) return *error;
    std::error_code fs_error;
    if ((!output_path.empty() && !std::filesystem::path(output_path).has_filename()) ||
        std::filesystem::is_directory(output_path, fs_error)) {
        return Error{raft::FormatText(_("{path} is a directory; use --out-dir instead of --output"),
                                      {{"path", output_path}})};
    }
    if (json_output && output_path == kStandardOutput)
        output_path.clear();  // The JSON contains the scripts.
    if (!output_path.empty() && output_path != kStandardOutput && failures_max != 1)
        return Error{_("-o FILE holds only one failure; use --out-dir DIR with --failures")};
    if (output_dir.empty()) return CheckOutput(output_path, inputs, "failure.raft", "");
    std::filesystem::create_directories(output_dir, fs_error);
    if (!fs_error) return Done{};
    return Error{raft::FormatText(_("cannot create the folder {out}"), {{"out", output_dir}})};
}

std::string CampaignOptions::PathFor(const std::string& name) const {
    return output_path.empty() ? (std::filesystem::path(output_dir) / name).string() : output_path;
}

Result<int> CampaignOptions::Save(const std::string& name, const std::string& text) const {
    const std::string extension = std::filesystem::path(name).extension().string();
    return WriteOutput(PathFor(name), text, input_paths, "failure" + extension);
}

Json CampaignOptions::SummaryJson(const std::string& options, std::uint64_t seeds_run) const {
    const bool is_unlimited = last_seed == kUnlimitedSeeds;
    std::uint64_t first_own = 0;
    (void)NthSeed(*this, 0, first_own);  // `Prepare` has checked that there is one.
    const std::uint64_t own_count = (last_seed - first_own) / shard_count + 1;
    const std::string servers = server_count ? " --servers " + std::to_string(*server_count) : "";
    return {{"kind", "summary"},
            {"shard", std::to_string(shard_index) + "/" + std::to_string(shard_count)},
            {"seeds",
             std::to_string(first_seed) + ".." + (is_unlimited ? "" : std::to_string(last_seed))},
            {"options", raft::Trim(servers + options)},
            {"seeds_run", seeds_run},
            {"seeds_left", is_unlimited ? Json() : Json(own_count - seeds_run)}};
}

std::string CampaignOptions::ShardLine(const std::string& options, std::uint64_t seeds_run) const {
    if (shard_count == 1) return "";
    const Json summary = SummaryJson(options, seeds_run);
    const std::string given = summary.value("options", "");
    const raft::LocalizedText line = raft::FormatText(
        summary["seeds_left"].is_null()
            ? _("Shard {shard} of the seeds {seeds}: {run} run.")
            : _("Shard {shard} of the seeds {seeds}: {run} run, {left} left."),
        {{"shard", summary.value("shard", "")},
         {"seeds", summary.value("seeds", "") + (given.empty() ? "" : " (" + given + ")")},
         {"run", seeds_run},
         {"left", ToJsonLine(summary["seeds_left"])}});
    return line.In(language) + "\n";
}

void CampaignOptions::Report(const std::string& text) const {
    (output_path == kStandardOutput ? PrintError : Print)(text);
}

}  // namespace app::cli
