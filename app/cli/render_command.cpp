// `raftarium render`: exports a screenshot, a figure or a video of a script.

#include "app/cli/render_command.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <iomanip>
#include <sstream>
#include <utility>

#include "app/cli/subcommands.h"
#include "app/core/runs/export_script.h"
#include "app/core/runs/run.h"
#include "app/core/scripts/link.h"
#include "app/core/storage/export_paths.h"
#include "app/core/workspace/workspace.h"
#include "app/export/figures/alt_text.h"
#include "app/export/figures/export_setup.h"
#include "app/export/figures/figure_files.h"
#include "app/export/figures/output_files.h"
#include "app/export/images/offscreen.h"
#include "app/export/video/video.h"
#include "app/os/files.h"
#include "app/os/terminal.h"
#include "raft/base/text.h"
#include "raft/course/lessons/script_pages.h"
#include "raft/explain/events/translator.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/script/server_names.h"
#include "render/state/view_kinds.h"

namespace app::cli {

// ---- Flags ----

namespace {

using views::PanelSwitch;
using views::VideoFormatOf;

constexpr Usage kRenderUsage{
    .help = _(R"(Runs a script and exports a screenshot, a figure or a video. It needs no display.

Usage:
  raftarium render FILE -o OUT [OPTIONS]
  raftarium render FILE [--out-dir DIR]

FILE is a script, a link, the name of a scenario, or - for standard input. The extension of OUT
selects the format:
  .png                    a screenshot, or with --figure a figure; -o - also writes PNG
  .svg .pdf               a figure: only views, with the script's notes and arrows
  .gif .mp4 .webm         a video, and its last frame as .png; MP4 and WebM need ffmpeg, and
                          also get their captions as WebVTT (.vtt)

Without -o, the script's own render commands are executed, such as:
  render "logs.pdf --figure logs --width 88.9mm"

TIME is a simulated time (300ms) or an event (election:2, term:3, crash:1, bookmark:NAME), with an
optional offset (election:2-10ms). An election lasts from its first candidate to its end.

{options}

A video shows a caption, the main view and the dock. It shows the whole window if --panel opens the
Events or Server tab. The captions are the script's texts or, without texts or with a time range
or a pace, the situation. The same arguments always produce the same image.

Exit status: 0 success, 1 the script failed (only a new file is written), 2 usage or I/O error.

Examples:
  $ raftarium render figure-8 -o logs.pdf --figure logs --width 88.9mm
  $ raftarium render leader-crash -o crash.gif --from 100ms --to 600ms
)"),
    .operands_max = 1,
    .missing_operand_error = _("render needs a script: raftarium render FILE -o OUT.png")};

constexpr MsgId kFigureFlagGroup = _("Figure options");
constexpr MsgId kVideoFlagGroup = _("Video options");

// The flags that are interpreted once the kind of output is known.
struct RenderFlags {
    std::optional<render::ThemeKind> theme{};
    std::string at_text{};
    std::optional<core::TimeSpec> from{};
    std::optional<core::TimeSpec> to{};
    std::optional<core::NumberRange> pages{};
    std::optional<SpeedChoice> speed{};
    exports::FigureOptions figure{};
    exports::VideoOptions video{};
};

// Rejects "bookmarks", which stands for several times.
std::optional<core::TimeSpec> ParseSingleTimeSpec(const std::string& text) {
    return text == "bookmarks" ? std::nullopt : core::ParseTimeSpec(text);
}

std::optional<raft::course::Target> ParseSelection(std::string_view text) {
    if (text.size() < 2) return std::nullopt;
    const auto number = raft::sim::ParseExactNumber<std::uint64_t>(text.substr(1));
    if (!number || *number == 0) return std::nullopt;
    if (text[0] == '#') return raft::course::Target{raft::course::TargetKind::kMessage, *number, 0};
    if (text[0] != 'S' && text[0] != 's') return std::nullopt;
    if (*number > raft::sim::kServersMax) return std::nullopt;
    return raft::course::Target{raft::course::TargetKind::kServer, *number - 1, 0};
}

// Accepts an id, or anything that may be a server's name, which only the script can tell.
std::optional<std::string> ParseSelectionOrName(const std::string& text) {
    const bool may_be_name = !text.empty() && !text.starts_with('#');
    return may_be_name || ParseSelection(text) ? std::optional(text) : std::nullopt;
}

// Returns the server of `cluster` that has this name.
std::optional<raft::course::Target> ServerNamed(const std::string& name,
                                                const raft::sim::Cluster& cluster) {
    for (const auto& [text, server] : ParseContextOf(cluster).server_names) {
        if (raft::EqualsIgnoreCase(text, name))
            return raft::course::Target{raft::course::TargetKind::kServer, Number(server) - 1, 0};
    }
    return std::nullopt;
}

// Parses "caption=off".
std::optional<PanelSwitch> ParsePanel(const std::string& text) {
    using views::UiState;
    constexpr std::pair<std::string_view, bool UiState::*> kPanels[] = {
        {"dock", &UiState::side_panels_open},      {"caption", &UiState::caption_open},
        {"values", &UiState::show_state_machines}, {"disks", &UiState::show_disks},
        {"events", &UiState::lists_events},        {"everything", &UiState::shows_minor_events}};
    // Users' `render` lines may have the last two names.
    for (const std::string name : {"events-tab", "server-tab", "story", "inspector"}) {
        if (text != name + "=on" && text != name + "=off") continue;
        const auto tab = views::FindViewById(name.substr(0, name.find('-')));
        return PanelSwitch{nullptr, text.ends_with("=on"), tab};
    }
    if (text == "legend=on" || text == "legend=off")
        return PanelSwitch{.should_open = text.ends_with("=on"), .dialog = views::Dialog::kLegend};
    for (const auto& [name, panel] : kPanels) {
        if (text == std::string(name) + "=on") return PanelSwitch{panel, true};
        if (text == std::string(name) + "=off") return PanelSwitch{panel, false};
    }
    return std::nullopt;
}

// Parses "@300ms S1 crashes". Without the @ part, the caption starts at time 0.
std::optional<exports::VideoCaption> ParseCaption(const std::string& text) {
    if (!text.starts_with('@')) return exports::VideoCaption{.text = text};
    const std::size_t space = std::min(text.find(' '), text.size());
    const auto from = ParseSingleTimeSpec(text.substr(1, space - 1));
    if (!from) return std::nullopt;
    return exports::VideoCaption{*from, text.substr(std::min(space + 1, text.size()))};
}

void AddTimeFlags(CommandLine& args, RenderFlags& flags) {
    constexpr MsgId kExpected =
        _("a time in the first hour, election:2, term:3, crash:1 or bookmark:NAME");
    const auto parse_times = [](const std::string& text) {
        const bool valid =
            core::ParseTimeSpec(text) || ParseCommaList<core::TimeSpec, core::ParseTimeSpec>(text);
        return valid ? std::optional(text) : std::nullopt;
    };
    args.Add("--at", ValueSyntax<std::string>{"TIME", parse_times, kExpected, "300ms"},
             flags.at_text,
             _("Time to draw (default: the end of the script). A figure can show several times, "
               "one per panel: --at 300ms,1s or --at bookmarks"));
    const ValueSyntax<core::TimeSpec> time{"TIME", ParseSingleTimeSpec, kExpected, "300ms"};
    args.Add("--from", time, flags.from,
             _("Start of a video, or of a figure's time range, which is drawn to scale"));
    args.Add("--to", time, flags.to, _("End of a video, or of a figure's time range"));
    args.Add("--page", RangeSyntax("5"), flags.pages,
             _("Show this page of a lesson or scenario; in a video, a range of pages"))
        .placeholder = "N";
}

void AddLayoutFlags(CommandLine& args, RenderOptions& options, RenderFlags& flags) {
    args.Add("--size", SizeSyntax(), options.size, _("Size in pixels (default: 1600x900)"));
    args.Add("--theme", ThemeSyntax(), flags.theme, _("Color theme"));
    const ValueSyntax<views::ViewKind> view{
        "VIEW", views::FindViewById, raft::FormatText(_("one of: {names}"), {ViewNamesArg()}),
        "logs"};
    args.Add("--main-view", view, options.main_view,
             raft::FormatText(_("Main view, one of: {names}"), {ViewNamesArg()}));
    args.Add("--view", view, options.dock_view,
             raft::FormatText(_("View in the side panel, one of: {names}"), {ViewNamesArg()}));
    args.Add("--alone", options.main_view_only, _("Draw only the main view"));
    args.Add("--positions", PositionsSyntax(), options.server_positions,
             _("Positions of the servers, as fractions of the view (default: a ring)"));
    args.AddRepeatable(
        "--panel",
        ValueSyntax<PanelSwitch>{"NAME=on|off", ParsePanel,
                                 _("dock, caption, legend, values, disks, events, everything, "
                                   "events-tab or server-tab, with =on or =off"),
                                 "caption=off"},
        options.panel_switches,
        _("Show or hide a part (repeatable): dock (the side panel), caption, legend, "
          "values (state machines), disks, events (instead of milestones) or everything (also "
          "minor events)"));
    args.AddCallback(
        "--select",
        ValueSyntax<std::string>{"ID", ParseSelectionOrName,
                                 _("a server from S1 to S99, or a message like '#17'"), "S3"},
        _("Server (S3) or message ('#17') to select"), [&options](const std::string& text) {
            const auto target = ParseSelection(text);
            options.selection = target.value_or(raft::course::Target{});
            options.selected_name = target ? "" : text;
        });
}

void AddFigureOnlyFlags(CommandLine& args, RenderOptions& options, exports::FigureOptions& figure) {
    args.BeginGroup(kFigureFlagGroup);
    args.Add("--summary", options.is_summary,
             _("Tell the run in a few panels with captions; -o OUT.raft writes them as a script"));
    AddViewFlags(args, figure.views, figure.hidden_parts);
    args.Add("--with", MarksSyntax("timers,progress"), figure.added_parts,
             _("Marks to add; the names are those of --without"));
    args.Add("--no-messages", figure.hides_messages,
             _("Omit the messages in flight from the cluster view"));
    args.Add("--fields", figure.lists_fields,
             _("Label the messages of a sequence diagram with their fields"));
    args.Add("--focus", figure.shows_focus,
             _("Show the latest event: its message's fields, or its check of a log"));
    AddFigureFlags(args, figure.width_mm, figure.use_serif_font);
    args.Add("--text", ChoiceSyntax<bool>({{"paths", true}, {"text", false}}),
             options.text_as_paths,
             _("With paths, draw SVG text as outlines, which need no fonts"));
}

void AddVideoFlags(CommandLine& args, RenderFlags& flags) {
    args.BeginGroup(kVideoFlagGroup);
    const auto parse_length = [](const std::string& text) {
        const auto length = core::ParseDuration(text);
        return length >= raft::sim::kSecond ? length : std::nullopt;
    };
    args.Add("--length",
             ValueSyntax<raft::sim::Micros>{"DURATION", parse_length,
                                            _("a duration from a second to an hour"), "20s"},
             flags.video.target_duration,
             _("Scale the automatic speed to this playing time, such as 20s"));
    args.Add("--speed", SpeedSyntax(), flags.speed,
             _("auto (the default), which stops for each caption; play, as in the window; or "
               "simulated seconds per second, from 1/1000 to 10"));
    args.Add("--captions", flags.video.narrated,
             _("Stop at each text of the script, long enough for it to be read"));
    args.AddRepeatable(
        "--caption",
        ValueSyntax<exports::VideoCaption>{
            "TEXT", ParseCaption, _("text, optionally preceded by @TIME"), "'@crash:1 S1 crashes'"},
        flags.video.captions,
        _("Caption to show instead of the automatic ones (repeatable); '@crash:1 TEXT' starts at "
          "that time"));
    args.Add("--title", "TEXT", flags.video.title, _("Title above the video"));
    args.Add("--fps", CountSyntax(1, 60, "30"), flags.video.fps,
             _("Frames per second (default: 30, or 20 for GIF)"));
}

bool IsVectorFile(std::string_view path) {
    return path.ends_with(".svg") || path.ends_with(".pdf");
}

bool WritesScript(const RenderOptions& options) {
    return options.is_summary && options.output_path.ends_with(".raft");
}

// Returns an error if a flag does not apply to this kind of output.
std::optional<Error> CheckFlagsApply(const CommandLine& args, bool is_figure, bool is_video) {
    if (is_video && (args.HasFlag("--figure") || args.HasFlag("--at"))) {
        return Error{
            _("--at and --figure do not apply to a video; use --from, --to, --main-view "
              "and --view")};
    }
    for (const Flag& flag : args.flags()) {
        if (flag.values.empty()) continue;
        const raft::FormatArg name("flag", flag.name);
        const bool is_range = flag.name == "--from" || flag.name == "--to";
        if (!is_video && (flag.help_group == kVideoFlagGroup || (is_range && !is_figure))) {
            return Error{raft::FormatText(
                _("{flag} needs a video as output: -o OUT.gif, .mp4 or .webm"), {name})};
        }
        if (!is_figure && flag.help_group == kFigureFlagGroup) {
            return Error{raft::FormatText(
                _("{flag} needs a figure as output: -o OUT.svg or .pdf, or --figure logs"),
                {name})};
        }
    }
    return std::nullopt;
}

// Returns an error if a flag has no effect on this figure.
std::optional<Error> CheckFigureFlags(const CommandLine& args, const RenderOptions& options) {
    const bool chooses_only_events =
        std::ranges::all_of(options.panel_switches, [](const views::PanelSwitch& panel) {
            return panel.visibility_field == &views::UiState::lists_events ||
                   panel.visibility_field == &views::UiState::shows_minor_events;
        });
    for (const char* const flag : {"--size", "--main-view", "--view", "--alone", "--panel"}) {
        if (!args.HasFlag(flag) || (flag == std::string_view("--panel") && chooses_only_events))
            continue;
        return Error{raft::FormatText(
            _("{flag} does not apply to a figure; choose its views with --figure and its size with "
              "--width"),
            {{"flag", flag}})};
    }
    if (args.HasFlag("--text") && !options.output_path.ends_with(".svg"))
        return Error{_("--text applies only to SVG: -o OUT.svg")};
    for (const char* const flag : {"--at", "--page"}) {
        if (auto error = args.Conflict("--summary", flag)) return error;
    }
    // Without --at, --to also selects the time that is drawn.
    const bool has_time_range =
        args.HasFlag("--from") || (args.HasFlag("--to") && args.HasFlag("--at"));
    if (has_time_range && !options.is_summary &&
        std::ranges::none_of(options.figure->views, views::HasTimeAxis))
        return Error{_("a time range applies only to the views diagram, clients and events")};
    return args.Conflict("--page", "--to");
}

// Returns an error if a flag describes an output, although the script's render commands do that.
std::optional<Error> CheckFlagsWithoutOutput(const CommandLine& args) {
    constexpr std::string_view kScriptFlags[] = {"--out-dir", "--lang", "--seed", "--set",
                                                 "--partial"};
    for (const Flag& flag : args.flags()) {
        if (flag.values.empty() || std::ranges::count(kScriptFlags, flag.name) > 0) continue;
        return Error{raft::FormatText(
            _("{flag} needs -o OUT; without it, the script's render commands choose the options"),
            {{"flag", flag.name}})};
    }
    return std::nullopt;
}

std::optional<Error> CompleteVideoOptions(const CommandLine& args, const RenderFlags& flags,
                                          RenderOptions& options) {
    // Each of these pairs would set the pace, or the captions, in two ways.
    const bool has_speed = flags.speed && flags.speed->speed;
    for (const char* const narration_flag : {"--page", "--captions"}) {
        for (const char* const other_flag : {"--length", "--caption"}) {
            if (auto error = args.Conflict(narration_flag, other_flag)) return error;
        }
        if (auto error = args.Conflict(narration_flag, "--speed"); error && has_speed) return error;
    }
    if (auto error = args.Conflict("--speed", "--length"); error && has_speed) return error;
    options.narrated_by_default = !flags.from && !flags.to && !flags.speed &&
                                  !flags.video.target_duration && flags.video.captions.empty();
    exports::VideoOptions& video = options.video.emplace(flags.video);
    video.format = VideoFormatOf(options.output_path).value();
    video.range_start = flags.from;
    video.range_end = flags.to;
    video.page_range = flags.pages;
    video.narrated = video.narrated || video.page_range;
    if (has_speed) video.speed = flags.speed->speed;
    const bool is_gif = video.format == exports::VideoFormat::kGif;
    if (!args.HasFlag("--fps")) video.fps = views::DefaultFps(video.format);
    if (is_gif && video.fps > 50) return Error{_("--fps: a GIF has at most 50 frames per second")};
    return std::nullopt;
}

// Returns an error if a flag has no effect on the layout of this screenshot or video.
std::optional<Error> CheckLayoutFlags(const CommandLine& args, const RenderOptions& options) {
    if (auto error = args.Conflict("--alone", "--view")) return error;
    const bool opens_dock =
        std::ranges::any_of(options.panel_switches, [](const PanelSwitch& panel) {
            return panel.should_open && panel.visibility_field == &views::UiState::side_panels_open;
        });
    if (options.main_view_only && (opens_dock || exports::OpensWindowPanel(options)))
        return Error{_("--alone draws only the main view, so --panel cannot open another part")};
    for (const char* const flag : {"--title", "--caption"}) {
        if (exports::IsSlide(options) || !args.HasFlag(flag)) continue;
        return Error{raft::FormatText(
            _("{flag} does not apply to a video of the whole window; omit it, or omit --panel"),
            {{"flag", flag}})};
    }
    return std::nullopt;
}

// Completes the options of a screenshot or, if `is_figure`, of a figure.
std::optional<Error> CompleteImageOptions(const RenderFlags& flags, bool is_figure,
                                          RenderOptions& options) {
    if (flags.pages) {
        if (flags.pages->first != flags.pages->last || flags.pages->first > UINT32_MAX)
            return Error{_("an image shows one page, such as --page 5")};
        options.page = static_cast<std::uint32_t>(flags.pages->first);
    }
    if (!is_figure) {
        if (flags.at_text.empty()) return std::nullopt;
        options.screenshot_time = ParseSingleTimeSpec(flags.at_text);
        if (options.screenshot_time) return std::nullopt;
        return Error{
            _("several times in --at need a figure; add its views, such as --figure logs")};
    }
    exports::FigureOptions& figure = options.figure.emplace(flags.figure);
    figure.range_start = flags.from;
    figure.range_end = flags.to;
    if (auto times = ParseCommaList<core::TimeSpec, core::ParseTimeSpec>(flags.at_text)) {
        figure.times = *times;
    } else if (const auto time = core::ParseTimeSpec(flags.at_text)) {
        figure.times = {*time};  // A bookmark with a comma in its name.
    }
    // By default, the views and the alt text show the end of the range.
    if (figure.times.empty() && figure.range_end) figure.times = {*figure.range_end};
    return std::nullopt;
}

// A link supplies defaults for the flags that were not given. An invalid link is rejected later.
void ApplyLinkDefaults(const CommandLine& args, const RenderFlags& flags, RenderOptions& options) {
    const auto parsed = core::ParseLink(options.input_path);
    const core::Link link =
        core::IsLink(options.input_path) && parsed.ok() ? parsed.value() : core::Link();
    options.language = args.given_language().value_or(link.language.value_or(Language::kEnglish));
    options.theme = flags.theme.value_or(link.theme.value_or(options.theme));
    if (!options.main_view) options.main_view = link.main_view;
    const bool names_page =
        link.page > 0 && link.page != core::kLinkLastPage && !link.HasTargetPosition();
    if (names_page && !options.page && !options.screenshot_time && !options.video)
        options.page = static_cast<std::uint32_t>(link.page);
}

}  // namespace

EarlyExit ParseRenderOptions(CommandLine& args, RenderOptions& options) {
    RenderFlags flags;
    AddOutputFlag(args, options.output_path, _("File to write"));
    args.Add("--out-dir", "DIR", options.output_dir,
             _("Directory for the files of the script's render commands"));
    AddTimeFlags(args, flags);
    AddLayoutFlags(args, options, flags);
    options.script_flags.AddWithPartialTo(args);
    AddFigureOnlyFlags(args, options, flags.figure);
    AddVideoFlags(args, flags);
    if (auto early_exit = args.Parse(kRenderUsage)) return early_exit;
    if (auto error = args.Conflict("--output", "--out-dir")) return *error;

    options.input_path = InputPath(args.operands().front());
    options.language = args.language();
    const std::string& out = options.output_path;
    if (out.empty()) {
        const auto error = CheckFlagsWithoutOutput(args);
        return error ? EarlyExit(*error) : std::nullopt;
    }
    if (auto error = args.Conflict("--page", "--at")) return *error;
    const bool is_video = VideoFormatOf(out).has_value();
    const bool is_figure =
        IsVectorFile(out) || args.HasFlag("--figure") || (args.HasFlag("--summary") && !is_video);
    if (!is_video && !IsVectorFile(out) && !out.ends_with(".png") && out != kStandardOutput &&
        !WritesScript(options)) {
        return Error{
            raft::FormatText(_("cannot write {out}; the supported formats are {formats}"),
                             {{"out", out}, {"formats", ".png, .svg, .pdf, .gif, .mp4, .webm"}})};
    }
    if (out == kStandardOutput && IsTerminal(Stream::kOutput))
        return Error{_("-o - writes a PNG image; redirect it to a file or a pipe")};
    // Times that are named by events can be compared only after the run.
    if (flags.from && flags.to && flags.from->is_absolute() && flags.to->is_absolute() &&
        flags.to->offset <= flags.from->offset) {
        return Error{_("--to must be later than --from")};
    }
    if (options.is_summary && !args.HasFlag("--figure")) flags.figure.views.clear();
    auto error = CheckFlagsApply(args, is_figure, is_video);
    if (error) return *error;
    error = is_video ? CompleteVideoOptions(args, flags, options)
                     : CompleteImageOptions(flags, is_figure, options);
    if (!error && options.figure) error = CheckFigureFlags(args, options);
    if (!error && !is_figure) error = CheckLayoutFlags(args, options);
    if (error) return *error;
    ApplyLinkDefaults(args, flags, options);
    return std::nullopt;
}

// ---- Rendering ----

namespace {

// Prints the alt text, the size and, unless the file is an SVG, the LaTeX that includes it.
void PrintFigureSnippets(const RenderOptions& options, const exports::Figure& figure) {
    const std::string& file = options.output_path;
    std::string text = figure.alt_text + "\n" + SizeTextOf(figure).In(options.language) + "\n";
    // Silence pdflatex's warning about two page groups on a page. The group is needed: without it,
    // poppler draws dashes darker.
    if (file.ends_with(".pdf")) {
        text +=
            "\\ifdefined\\pdfsuppresswarningpagegroup\\global\\pdfsuppresswarningpagegroup=1\\fi\n";
    }
    if (!file.ends_with(".svg")) text += views::LatexIncluding(file, figure.width_mm) + "\n";
    Print(text);
}

// Files that are written only once all of them have been rendered.
using PendingFiles = std::vector<exports::OutputFile>;

// Returns an error if the script has failed, and its output would replace a file.
std::optional<Error> CheckOutputOf(const core::Run& run, const RenderOptions& options) {
    if (!run.document().script_problem()) return std::nullopt;
    return exports::CheckIncompleteOutput(options.output_path);
}

// Writes the figure or, if `pending` is not null, appends it there.
Result<bool> WriteFigure(const Result<exports::Figure>& figure_result, const core::Run& run,
                         const RenderOptions& options, PendingFiles* pending) {
    if (!figure_result.ok()) return Error{figure_result.error()};
    if (auto refusal = CheckOutputOf(run, options)) return *refusal;
    const exports::Figure& figure = figure_result.value();
    std::string bytes = exports::EncodeFigure(figure, exports::FigureFormatOf(options));
    if (pending != nullptr) {
        pending->push_back({options.output_path, std::move(bytes)});
    } else if (const auto written = WriteFileAtomically(options.output_path, bytes);
               !written.ok()) {
        return Error{written.error()};
    }
    if (options.output_path != kStandardOutput) PrintFigureSnippets(options, figure);
    for (const raft::LocalizedText& warning : figure.warnings)
        ReportError(warning, options.language);
    if (!figure.missing_characters.empty() &&
        exports::FigureFormatOf(options) != exports::FigureFormat::kSvg)
        ReportError(figure.missing_characters, options.language);
    return true;
}

// Like `WriteFigure` for the summary of `run`, or writes the script from which that is drawn.
Result<bool> WriteSummary(core::Run& run, const views::UiState& ui, const RenderOptions& options,
                          PendingFiles* pending) {
    const exports::FigureOptions& chosen = *options.figure;
    const auto range = core::RangeOf(run.script(), chosen.range_start, chosen.range_end);
    if (!range.ok()) return Error{range.error()};
    if (chosen.range_end) {
        if (const auto moved = core::GoToTime(run, *chosen.range_end); !moved.ok())
            return Error{moved.error()};
    }
    const auto preview = [&](const views::ExportRequest& request) {
        return exports::PreviewFigure(run, ui, request);
    };
    const views::SummaryFigure summary =
        core::SummaryFigureOf(run, options.language, preview, chosen,
                              range.value().from.value_or(0), run.history().position());
    if (summary.moments.empty()) return Error{summary.warning};
    if (!summary.warning.empty()) ReportError(summary.warning, options.language);
    views::ExportRequest request{.options = options, .moments = summary.moments};
    request.options.figure = summary.options;
    request.options.selection = ui.picture.selected_target;
    if (!WritesScript(options))
        return WriteFigure(exports::DrawRequestedFigure(run, ui, request), run, options, pending);

    if (auto refusal = CheckOutputOf(run, options)) return *refusal;
    request.options.output_path =
        std::filesystem::path(options.output_path).replace_extension(".svg").string();
    const auto text = core::ExportScriptText(run, ui, request);
    if (!text.ok()) return Error{text.error()};
    const auto written = WriteFileAtomically(options.output_path, text.value());
    return written.ok() ? Result<bool>(true) : Error{written.error()};
}

Result<bool> WriteScreenshot(core::Workspace& workspace, views::UiState& ui,
                             const RenderOptions& options) {
    std::vector<raft::LocalizedText> warnings;
    const exports::Image image = exports::DrawOffscreen(workspace, ui, options.size, &warnings);
    for (const raft::LocalizedText& warning : warnings) ReportError(warning, options.language);
    if (auto refusal = CheckOutputOf(workspace.run(), options)) return *refusal;
    const auto written = exports::WritePng(image, options.output_path);
    return written.ok() ? Result<bool>(true) : Error{written.error()};
}

// Runs `job` with a progress line. Returns false if a signal interrupted it.
bool RunWithProgress(raft::Job& job, const TerminationSignals& signals, Language language) {
    ProgressLine line;
    const auto begin = std::chrono::steady_clock::now();
    while (!signals.received()) {
        if (job.Step()) return true;
        const double fraction_done = job.progress().value_or(0);
        if (fraction_done <= 0) continue;
        line.Update([&] {
            const std::chrono::duration<double> elapsed = std::chrono::steady_clock::now() - begin;
            const double seconds_left = elapsed.count() * (1 - fraction_done) / fraction_done;
            return raft::FormatText(_("recording: {percent}%, {seconds} s left"),
                                    {{"percent", static_cast<std::size_t>(fraction_done * 100)},
                                     {"seconds", static_cast<std::size_t>(seconds_left) + 1}})
                .In(language);
        });
    }
    return false;
}

// Returns false if a signal interrupted the export.
Result<bool> WriteVideo(core::Workspace& workspace, const views::UiState& ui,
                        const RenderOptions& options) {
    const core::LoadedScript& script = workspace.run().script();
    const bool has_texts = std::ranges::any_of(script.script.lines, [](const auto& line) {
        return line.command.template Is<raft::sim::Say>();
    });
    exports::VideoOptions video = *options.video;
    video.narrated = video.narrated || (options.narrated_by_default && has_texts);
    if (video.narrated && HasLessonLayout(script.kind) && !options.main_view_only &&
        (options.dock_view || options.main_view))
        return Error{
            _("a lesson chooses its own views; omit --view and --main-view, or add --alone")};

    // Planning can be slow and writes nothing, so a signal during it exits immediately.
    std::atomic<bool> planning = true;
    const TerminationSignals signals([&planning] {
        if (planning) std::_Exit(kExitInterrupted);
    });
    const auto export_result =
        exports::VideoExport::Start(workspace, ui, video, options.size, options.output_path);
    planning = false;
    if (!export_result.ok()) return Error{export_result.error()};
    exports::VideoExport& job = *export_result.value();
    if (!RunWithProgress(job, signals, options.language)) return false;
    if (job.error()) return *job.error();
    for (const raft::LocalizedText& warning : job.warnings())
        ReportError(warning, options.language);
    return true;
}

// Returns an error message if --page is out of range, else an empty one. A lesson has one extra
// page, its summary, after the last text.
raft::LocalizedText CheckPageNumber(const core::Run& run, std::size_t text_count,
                                    const RenderOptions& options) {
    const bool has_summary = HasClosingPage(run.script().kind);
    const std::size_t last_page = text_count + (has_summary ? 1 : 0);
    if (*options.page > 0 && *options.page <= last_page) return {};
    return raft::FormatText(
        last_page == 0 ? _("there is no page {page}: {file} has no texts")
                       : _("there is no page {page}: the last page of {file} is {last}"),
        {{"page", *options.page}, {"file", options.input_path}, {"last", last_page}});
}

// Returns an error if `path` holds the script, or anything else that must not be replaced.
Result<Done> CheckReplaceable(const std::string& path, const RenderOptions& options) {
    const std::string example = "new" + std::filesystem::path(path).extension().string();
    return core::CheckSafeToOverwrite(path, {options.input_path}, example, "");
}

// `pending` is passed to `WriteFigure`.
Result<int> RenderOne(core::LoadedScript script, const RenderOptions& options,
                      PendingFiles* pending = nullptr) {
    const auto writable = CheckReplaceable(options.output_path, options);
    if (!writable.ok()) return Error{writable.error()};
    core::Workspace workspace = exports::WorkspaceFor(options, std::move(script));
    core::Run& run = workspace.run();
    if (options.video || (options.figure && !options.figure->times.empty())) {
        // These seek by themselves.
    } else if (options.page) {
        const raft::LocalizedText page_error =
            CheckPageNumber(run, run.GoToPage(*options.page), options);
        if (!page_error.empty()) return Error{page_error};
    } else if (options.screenshot_time) {
        const auto seek_result = core::GoToTime(run, *options.screenshot_time);
        if (!seek_result.ok()) return Error{seek_result.error()};
        // The script's latest text describes an earlier instant.
        if (!run.document().script_problem()) run.document().MarkNoticeOutdated();
    } else {
        run.document().FinishScript();
    }
    const auto server_count = run.cluster().servers().size();
    const auto selection = options.selected_name.empty()
                               ? std::optional(options.selection)
                               : ServerNamed(options.selected_name, run.cluster());
    if (!selection ||
        (selection->kind == raft::course::TargetKind::kServer && selection->id >= server_count)) {
        return Error{raft::FormatText(
            _("--select names a server that does not exist; this cluster has S1 to S{n}"),
            {{"n", server_count}})};
    }

    views::UiState ui = exports::UiStateFor(options, run.script());
    ui.picture.selected_target = *selection;
    if (!options.page && !options.screenshot_time)
        ui.why_not_goal =
            raft::course::GoalAt(run.script().script, run.script().script.lines.size());
    const auto written =
        options.video        ? WriteVideo(workspace, ui, options)
        : options.is_summary ? WriteSummary(run, ui, options, pending)
        : options.figure
            ? WriteFigure(exports::DrawFigure(run, ui, *options.figure), run, options, pending)
            : WriteScreenshot(workspace, ui, options);
    if (written.ok() && !written.value()) return kExitInterrupted;
    if (!written.ok() && !CheckOutputOf(run, options)) return Error{written.error()};
    if (written.ok() && options.video)
        Print(raft::explain::WithOwnNames(exports::AltTextOf(run.cluster(), options.language),
                                          run.cluster(), options.language) +
              "\n");
    if (!run.document().script_problem()) return 0;
    ReportError(raft::FormatText(_("{file}: {sentence}"),
                                 {{"file", options.input_path},
                                  {"sentence", run.document().script_problem()->message}}),
                options.language);
    if (!written.ok()) ReportError(written.error(), options.language);
    return 1;
}

// Parses a script's `render` line: a file name, then flags. The script is untrusted, so the name
// must not contain a directory.
Result<RenderOptions> ParseRenderLine(const std::string& line, const RenderOptions& options) {
    std::vector<std::string> words{options.input_path, "-o"};
    std::istringstream text(line);
    for (std::string word; text >> std::quoted(word, '\'');) words.push_back(word);
    const std::string name = words.size() > 2 ? words[2] : "";
    if (name.empty() || name == "-" || name.starts_with('.') ||
        name.find_first_of(kPathSeparators) != std::string::npos)
        return Error{_("render must begin with a file name, without a directory")};
    words[2] = (std::filesystem::path(options.output_dir) / name).string();
    CommandLine args("render", std::move(words));
    RenderOptions parsed;
    const EarlyExit early_exit = ParseRenderOptions(args, parsed);
    if (WritesScript(parsed)) return Error{_("a script cannot write another script")};
    if (!early_exit) return parsed;
    return early_exit->ok() ? Error{_("--help cannot be used in a script")}
                            : Error{early_exit->error()};
}

// Like `RenderOne`, but appends the output files to `pending` instead of writing them.
Result<int> RenderPending(core::LoadedScript script, RenderOptions options, PendingFiles& pending) {
    if (options.figure) return RenderOne(std::move(script), options, &pending);
    // Video encoders need a file, and a video has companion files.
    const exports::TemporaryFolder folder;
    if (const auto checked = folder.Check(); !checked.ok()) return Error{checked.error()};
    const std::filesystem::path out = options.output_path;
    options.output_path = folder.PathOf(out.filename().string());
    auto status = RenderOne(std::move(script), options);
    if (!status.ok() || status.value() != 0) return status;
    for (const std::string& name : folder.Names()) {
        const std::string path = (out.parent_path() / name).string();
        if (const auto safe = CheckReplaceable(path, options); !safe.ok())
            return Error{safe.error()};
        auto bytes = folder.Read(name);
        if (!bytes.ok()) return Error{bytes.error()};
        pending.push_back({path, std::move(bytes.value())});
    }
    return 0;
}

// The user has not chosen these names, so a file that is in the way is kept.
Result<int> WriteScriptsFiles(PendingFiles files, Language language) {
    const TerminationSignals signals;  // An interrupt must not stop the renaming halfway.
    exports::SpareOtherFiles(files);
    if (const auto written = exports::WriteFilesTogether(files); !written.ok())
        return Error{written.error()};
    for (const exports::OutputFile& file : files) {
        if (file.kept_path.empty()) continue;
        ReportError(raft::FormatText(_("{path} was a link, or not an unchanged figure or video of "
                                       "Raftarium; it is kept as {kept}"),
                                     {{"path", file.path}, {"kept", file.kept_path}}),
                    language);
    }
    return 0;
}

// Executes all `render` lines of the script, each with the script up to that line. Writes all their
// files or none.
Result<int> RenderAll(const core::LoadedScript& script, const RenderOptions& options) {
    PendingFiles pending;
    const auto& lines = script.script.lines;
    for (std::size_t i = 0; i < lines.size(); ++i) {
        const auto* const command = lines[i].command.As<raft::sim::RenderCommand>();
        if (command == nullptr) continue;
        const auto parsed = ParseRenderLine(command->arguments, options);
        if (!parsed.ok()) {
            return Error{raft::FormatText(_("{file}: line {line}: {sentence}"),
                                          {{"file", options.input_path},
                                           {"line", lines[i].line_number},
                                           {"sentence", parsed.error()}})};
        }
        Print(parsed.value().output_path + ":\n");
        (void)FlushStdout();  // The names serve as a progress display.
        core::LoadedScript script_prefix = script;
        script_prefix.script.lines.resize(i);
        auto status = RenderPending(std::move(script_prefix), parsed.value(), pending);
        if (!status.ok() || status.value() != 0) return status;
        constexpr std::size_t kPendingBytesMax = std::size_t{512} << 20U;
        std::size_t bytes = 0;
        for (const exports::OutputFile& file : pending) bytes += file.bytes.size();
        if (bytes > kPendingBytesMax) {
            return Error{raft::FormatText(
                _("{file}: its render commands write more than {most} MB; split the script"),
                {{"file", options.input_path}, {"most", kPendingBytesMax >> 20U}})};
        }
    }
    if (pending.empty()) {
        return Error{
            _("nothing to draw: add -o OUT.png, or a line like render \"logs.pdf --figure "
              "logs\" to the script")};
    }
    return WriteScriptsFiles(std::move(pending), options.language);
}

}  // namespace

Result<int> RenderMain(CommandLine& args) {
    RenderOptions options;
    if (auto early_exit = ParseRenderOptions(args, options)) return *early_exit;
    auto loaded = options.script_flags.Load(options.input_path, options.language);
    if (!loaded.ok()) return Error{loaded.error()};
    if (options.output_path.empty()) return RenderAll(loaded.value(), options);
    return RenderOne(std::move(loaded.value()), options);
}

}  // namespace app::cli
