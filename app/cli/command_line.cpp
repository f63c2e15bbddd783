// The command-line parser. Parsing and --help are driven by a table of flags and one of
// subcommands.

#include <getopt.h>
#include <unistd.h>
#include <algorithm>
#include <array>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "app/cli/command_line.h"
#include "app/cli/usage.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/profiles.h"
#include "raft/sim/script/script.h"
#include "raft/verify/experiment/experiment_plan.h"
#include "render/views/screen.h"

namespace app {

// ---- Flag values ----

namespace {

// A type of flag value: its parser, and the description and example used in error messages.
template <class Parse>
struct FlagValue {
    Parse parse;    // Returns nullopt for invalid text.
    MsgId allowed;  // May use the placeholders {themes}, {languages} and {views}.
    const char* example;
};

template <class Parse>
FlagValue(Parse, MsgId, const char*) -> FlagValue<Parse>;

constexpr FlagValue kSeedValue{ParseExactNumber<std::uint64_t>, _("a whole number below 2^64"),
                               "42"};

constexpr FlagValue kTimeValue{ParseDuration, _("a length of time, an hour at most"), "300ms"};

constexpr FlagValue kThemeValue{render::ThemeNamed, _("one of {themes}"), "dark"};

constexpr FlagValue kViewValue{render::FindViewById, _("one of {views}"), "logs"};

std::vector<std::string> SplitAtCommas(const std::string& text) {
    std::vector<std::string> parts;
    std::size_t from = 0;
    for (std::size_t at = 0; at != std::string::npos; from = at + 1) {
        at = text.find(',', from);
        parts.push_back(text.substr(from, at - from));
    }
    return parts;
}

// "1/50", "0.02", "10".
std::optional<double> ParseSpeed(const std::string& text) {
    const std::size_t slash = text.find('/');
    auto number = ParseExactNumber<double>(std::string_view(text).substr(0, slash));
    if (number && slash != std::string::npos) {
        const auto under =
            ParseExactNumber<std::uint32_t>(std::string_view(text).substr(slash + 1));
        number = under ? std::optional(*number / *under) : std::nullopt;
    }
    if (!number || !(*number >= 0.001 && *number <= 10)) return std::nullopt;
    return number;
}

constexpr FlagValue kSpeedValue{ParseSpeed, _("virtual seconds per second, from 1/1000 to 10"),
                                "1/20"};

std::optional<PixelSize> ParseSize(std::string_view text) {
    const std::size_t cross = text.find('x');
    if (cross == std::string_view::npos) return std::nullopt;
    const auto width = ParseExactNumber<int>(text.substr(0, cross));
    const auto height = ParseExactNumber<int>(text.substr(cross + 1));
    if (!width || !height || *width < 320 || *height < 240 || *width > 7680 || *height > 4320) {
        return std::nullopt;
    }
    return PixelSize{*width, *height};
}

constexpr FlagValue kSizeValue{ParseSize, _("pixels, from 320x240 to 7680x4320"), "1600x900"};

std::optional<render::Target> ParseTarget(std::string_view text) {
    if (text.size() < 2) return std::nullopt;
    const auto number = ParseExactNumber<std::uint64_t>(text.substr(1));
    if (!number || *number == 0) return std::nullopt;
    if (text[0] == '#') return render::Target{render::TargetKind::kMessage, *number, 0};
    if (text[0] != 'S' && text[0] != 's') return std::nullopt;
    if (*number > raft::sim::kServersMax) return std::nullopt;
    return render::Target{render::TargetKind::kServer, *number - 1, 0};
}

constexpr FlagValue kTargetValue{
    ParseTarget, _("a server, S1 to S99, or a message by its number, like '#17'"), "S3"};

std::optional<raft::Language> ParseLanguage(const std::string& text) {
    return raft::LanguageOf(text);
}

constexpr FlagValue kLanguageValue{ParseLanguage, _("one of {languages}"), "zh"};

// Returns true for "class", which names the servers like pupils.
std::optional<bool> ParseNames(const std::string& text) {
    if (text == "class") return true;
    if (text == "servers") return false;
    return std::nullopt;
}

constexpr FlagValue kNamesValue{ParseNames, _("class or servers"), "class"};

// "story=off".
std::optional<PanelSwitch> ParsePanel(const std::string& text) {
    using render::UiState;
    constexpr std::array<std::pair<const char*, bool UiState::*>, 8> kPanels = {
        {{"story", &UiState::story_open},
         {"dock", &UiState::dock_open},
         {"inspector", &UiState::inspector_open},
         {"timeline", &UiState::timeline_open},
         {"lost", &UiState::risk_open},
         {"legend", &UiState::legend_open},
         {"caption", &UiState::caption_open},
         {"everything", &UiState::story_shows_all}}};
    const std::size_t equals = text.find('=');
    if (equals == std::string::npos) return std::nullopt;
    const std::string state = text.substr(equals + 1);
    if (state != "on" && state != "off") return std::nullopt;
    for (const auto& [name, panel] : kPanels) {
        if (text.compare(0, equals, name) == 0) return PanelSwitch{panel, state == "on"};
    }
    return std::nullopt;
}

constexpr FlagValue kPanelValue{
    ParsePanel,
    _("story, dock, inspector, timeline, lost, legend, caption or everything, with =on or =off"),
    "story=off"};

// Joins the names of `rows`, as in "en, zh".
template <class Rows, class Name>
std::string NamesOf(const Rows& rows, const char* between, Name name) {
    std::string names;
    for (const auto& row : rows) names.append(names.empty() ? "" : between).append(name(row));
    return names;
}

std::string LanguageNames(const char* between) {
    return NamesOf(raft::Languages(), between, [](std::string_view code) { return code; });
}

std::string ViewNames() {
    return NamesOf(render::kViewSpecs, ", ", [](const render::ViewSpec& view) { return view.id; });
}

constexpr std::uint32_t kAnyCount = std::numeric_limits<std::uint32_t>::max();

template <std::uint32_t least, std::uint32_t most = kAnyCount>
std::optional<std::uint32_t> ParseCount(std::string_view text) {
    const auto number = ParseExactNumber<std::uint64_t>(text);
    if (!number || *number < least || *number > most) return std::nullopt;
    return static_cast<std::uint32_t>(*number);
}

// The upper bound is checked once the script has been loaded.
constexpr FlagValue kPageValue{ParseCount<0>, _("the number of a text"), "5"};

// Parses a list like "ring,logs". Returns nullopt unless `parse` accepts every item.
template <class One, auto parse>
std::optional<std::vector<One>> ParseList(const std::string& text) {
    std::vector<One> all;
    for (const std::string& part : SplitAtCommas(text)) {
        const auto one = parse(part);
        if (!one) return std::nullopt;
        all.push_back(*one);
    }
    return all;
}

constexpr FlagValue kFigureValue{&ParseList<render::ViewKind, render::FindViewById>,
                                 _("some of {views}"), "ring,logs"};

// Rejects "bookmarks", which stands for several times.
std::optional<TimeSpec> ParseSingleTimeSpec(const std::string& text) {
    return text == "bookmarks" ? std::nullopt : ParseTimeSpec(text);
}

constexpr MsgId kMoments =
    _("a time in the first hour, election:2, term:3, crash:1 or bookmark:NAME");

constexpr FlagValue kMomentValue{ParseSingleTimeSpec, kMoments, "300ms"};

constexpr FlagValue kMomentsValue{&ParseList<TimeSpec, ParseTimeSpec>, kMoments, "300ms,1s"};

// Accepts only those screen parts that are marks inside a view.
std::optional<raft::sim::ScreenPart> ParseMark(const std::string& text) {
    using Part = raft::sim::ScreenPart;
    for (const Part part : {Part::kTimers, Part::kLinks, Part::kVotes, Part::kCommit,
                            Part::kProgress, Part::kValues}) {
        if (text == raft::sim::NameOf(part)) return part;
    }
    return std::nullopt;
}

constexpr FlagValue kWithoutValue{&ParseList<raft::sim::ScreenPart, ParseMark>,
                                  _("some of timers, links, votes, commit, progress, values"),
                                  "commit,progress"};

// "88.9mm", "88.9".
std::optional<double> ParseMillimetres(std::string text) {
    if (text.ends_with("mm")) text.resize(text.size() - 2);
    const auto width = ParseExactNumber<double>(text);
    if (!width || !(*width >= 40 && *width <= 1000)) return std::nullopt;
    return width;
}

constexpr FlagValue kWidthValue{ParseMillimetres, _("millimetres, from 40mm to 1000mm"), "88.9mm"};

std::optional<bool> ParseLetters(const std::string& text) {
    if (text != "paths" && text != "text") return std::nullopt;
    return text == "paths";
}

constexpr FlagValue kLettersValue{ParseLetters, _("paths or text"), "paths"};

// Returns true for "serif".
std::optional<bool> ParseFont(const std::string& text) {
    if (text != "serif" && text != "sans") return std::nullopt;
    return text == "serif";
}

constexpr FlagValue kFontValue{ParseFont, _("serif or sans"), "serif"};

constexpr FlagValue kFpsValue{ParseCount<0>, _("pictures a second, from 1 to 60, or 50 in a .gif"),
                              "30"};

std::optional<raft::sim::Micros> ParseLength(const std::string& text) {
    const auto length = ParseDuration(text);
    return length >= raft::sim::kSecond ? length : std::nullopt;
}

constexpr FlagValue kLengthValue{ParseLength, _("how long the film lasts, a second at least"),
                                 "20s"};

constexpr FlagValue kPagesValue{ParseNumberRange, _("the numbers of the first and the last text"),
                                "3..7"};

// Parses "@300ms S1 crashes". Without the @ part, the caption starts at time 0.
std::optional<VideoCaption> ParseCaption(const std::string& text) {
    if (!text.starts_with('@')) return VideoCaption{.text = text};
    const std::size_t blank = std::min(text.find(' '), text.size());
    const auto from = ParseSingleTimeSpec(text.substr(1, blank - 1));
    if (!from) return std::nullopt;
    return VideoCaption{*from, text.substr(std::min(blank + 1, text.size()))};
}

constexpr FlagValue kCaptionValue{ParseCaption, _("a text, and before it @ with its moment"),
                                  "'@crash:1 S1 is gone'"};

// Parses "3/16" into (shard % shards, shards), so 0/16 and 16/16 are the same.
std::optional<std::pair<std::uint64_t, std::uint64_t>> ParseShard(std::string_view text) {
    const std::size_t slash = text.find('/');
    if (slash == std::string_view::npos) return std::nullopt;
    const auto shard = ParseExactNumber<std::uint64_t>(text.substr(0, slash));
    const auto shards = ParseExactNumber<std::uint64_t>(text.substr(slash + 1));
    if (!shard.has_value() || !shards.has_value() || *shards == 0 || *shard > *shards)
        return std::nullopt;
    return std::pair(*shard % *shards, *shards);
}

constexpr FlagValue kSeedsValue{ParseNumberRange, _("a seed, or the first and the last one"),
                                "1..10000"};

constexpr FlagValue kShardValue{ParseShard, _("a part and how many there are"), "3/16"};

constexpr FlagValue kJobsValue{ParseCount<0, kJobsMax>, _("processes, 1024 at most"), "4"};

constexpr FlagValue kFailuresValue{ParseCount<0>, _("a whole number, 0 for no limit"), "1"};

constexpr FlagValue kServersValue{ParseCount<1, 9>, _("1 to 9 servers"), "5"};

constexpr FlagValue kTermsValue{kSeedsValue.parse, _("a term, or the first and the last"), "5..9"};

constexpr FlagValue kFewServersValue{ParseCount<1, raft::sim::kExploredServersMax>,
                                     _("1 to 7 servers"), "3"};

constexpr FlagValue kMemoryValue{ParseCount<32, 1'000'000>, _("megabytes, 32 at least"), "8000"};

constexpr FlagValue kTestLevelValue{blackbox::ParseTestLevel,
                                    _("elections, log, disk or snapshots"), "log"};

// ---- Parsed arguments ----

// The values of all flags, before they are turned into one subcommand's options.
struct ParsedArgs {
    unsigned use = 0;  // A `FlagScope`.
    std::vector<std::string> files{};
    std::string out{};
    std::optional<raft::Language> language{};
    std::optional<render::ThemeKind> theme{};
    std::optional<std::uint64_t> seed{};
    std::optional<double> speed{};
    std::optional<TimeSpec> from{};
    std::optional<TimeSpec> to{};
    std::optional<std::uint32_t> fps{};
    std::optional<NumberRange> seeds{};
    std::pair<std::uint64_t, std::uint64_t> shard{0, 1};
    std::vector<std::string> broken{};
    std::string base{};
    std::string branch{};
    bool json = false;
    bool csv = false;
    bool all = false;
    bool whole = false;
    bool in_window = false;
    bool good_part = false;
    bool version = false;
    // Flags specific to one subcommand are stored directly in its options.
    WindowOptions window{};
    RenderOptions render{};
    FigureOptions figure{};
    ExploreOptions explore{};
    VideoOptions video{};
    ExplainOptions explain{};
    FuzzCommandOptions fuzz{};
    std::string like = "paper";
    TestCommandOptions blackbox{};

    [[nodiscard]] std::string file() const { return files.empty() ? "" : files.front(); }
    // "-" is standard output, as in other programs.
    [[nodiscard]] std::string out_file() const { return out == "-" ? "/dev/stdout" : out; }
    // JSON output is in English unless --lang is given.
    [[nodiscard]] raft::Language output_language() const {
        return language.value_or(json ? raft::Language::kEnglish : render::LanguageOfLocale());
    }
};

// One flag on the command line. `Read` and `Store` return an error message, empty on success.
struct GivenFlag {
    std::string flag{};
    std::string text{};

    template <class Parse, class To>
    raft::LocalizedText Read(const FlagValue<Parse>& value, To& to) const {
        auto parsed = value.parse(text);
        if (!parsed) return InvalidValueError(value.allowed, value.example);
        to = std::move(*parsed);
        return {};
    }
    raft::LocalizedText Store(std::string& to) const {
        to = text;
        return {};
    }
    static raft::LocalizedText Store(bool& to) {
        to = true;
        return {};
    }

    [[nodiscard]] raft::LocalizedText InvalidValueError(const MsgId& words,
                                                        const char* example) const {
        const std::string themes = NamesOf(render::kThemeKinds, ", ",
                                           [](render::ThemeKind theme) { return NameOf(theme); });
        const raft::LocalizedText allowed =
            raft::FormatText(words, {{"themes", raft::LocalizedText(themes)},
                                     {"languages", LanguageNames(", ")},
                                     {"views", raft::LocalizedText(ViewNames())}});
        return raft::FormatText(
            _("{flag} does not understand \"{text}\"; it takes {allowed}, as in {flag} {example}"),
            {{"flag", flag}, {"text", text}, {"allowed", allowed}, {"example", example}});
    }
};

// ---- The flag table ----

// Where a flag is valid. Each scope has its own list in --help.
enum FlagScope : unsigned {
    kForWindow = 1U << 0U,
    kForRun = 1U << 1U,
    kForDrive = 1U << 2U,
    kForList = 1U << 3U,
    kForScreenshot = 1U << 4U,
    kForFigure = 1U << 5U,
    kForVideo = 1U << 6U,
    kForFuzz = 1U << 7U,
    kForGrade = 1U << 8U,
    kForExport = 1U << 9U,
    kForLink = 1U << 10U,
    kForExperiment = 1U << 14U,
    kForExplain = 1U << 20U,
    kForExplore = 1U << 21U,
    kForTest = 1U << 15U,
    kRepeatable = 1U << 31U,  // It may be given more than once.
};

struct FlagSpec {
    const char* name;
    const char* example;  // An example value; empty: the flag takes no value.
    unsigned uses;
    MsgId sentence;  // Help text; empty: the usage line covers the flag.
    raft::LocalizedText (*read)(ParsedArgs& args, const GivenFlag& given);
};

// Reads a model checker bound. The flag has the same name as its entry in `BoundSpecs()`.
raft::LocalizedText ReadBound(ParsedArgs& args, const GivenFlag& flag) {
    using raft::sim::kNoBound;
    const auto& row =
        *std::ranges::find(raft::sim::BoundSpecs(), std::string_view(flag.flag).substr(2),
                           [](const auto& one) { return std::string_view(one.name); });
    const bool any = flag.text == "any" && raft::sim::Bounds{}.*row.bound == kNoBound;
    const std::uint32_t most = ParseCount<0>(flag.text).value_or(kNoBound);
    args.explore.bounds.emplace_back(row.bound, most);
    if (any || most <= row.most) return {};
    return raft::FormatText(
        _("{flag} does not understand \"{text}\"; it takes a number from 0 to {most}"),
        {{"flag", flag.flag}, {"text", flag.text}, {"most", row.most}});
}

constexpr FlagSpec kFlags[] = {
    // The window.
    {"--at", "300ms", kForWindow, _("go on to this moment at once"),
     [](ParsedArgs& args, const GivenFlag& flag) {
         return flag.Read(kTimeValue, args.window.start.at);
     }},
    {"--speed", "1/20", kForWindow, _("virtual seconds per second, from 1/1000 to 10"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Read(kSpeedValue, args.speed); }},
    {"--size", "1600x900", kForWindow, _("of the window"),
     [](ParsedArgs& args, const GivenFlag& flag) {
         return flag.Read(kSizeValue, args.window.size);
     }},
    {"--seed", "42", kForWindow, _("of all that is random: another seed, another run"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Read(kSeedValue, args.seed); }},
    {"--new", "", kForWindow, _("without what you did before, which is kept"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Store(args.window.start.fresh); }},
    {"--version", "", kForWindow, _("which Raftarium this is"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Store(args.version); }},

    // run
    {"--json", "", kForRun,
     _("every event as one line of JSON, and nothing else, on standard output"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Store(args.json); }},
    {"--all", "", kForRun,
     _("the story with every detail: timers, heartbeats, each message on its way"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Store(args.all); }},

    // experiment
    {"--window", "", kForExperiment,
     _("its page: curves follow sliders, and a click on a point opens that run"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Store(args.in_window); }},
    {"--out", "FILE", kForExperiment,
     _("a figure (.svg, .pdf, .png), all runs (.csv), or the first curve's worst (.raft)"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Store(args.out); }},
    {"--csv", "", kForExperiment, _("print a line for each run, in place of the table"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Store(args.csv); }},

    // render. Figures and videos accept the screenshot flags too, unless they have their own entry.
    {"--out",
     "FILE",
     kForScreenshot | kForExport,
     {},
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Store(args.out); }},
    {"--into",
     "FOLDER",
     kForScreenshot,
     {},
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Store(args.render.into); }},
    {"--at", "300ms", kForScreenshot, _("the moment; without it, where the script ends"),
     [](ParsedArgs& args, const GivenFlag& flag) {
         return flag.Read(kMomentValue, args.render.at);
     }},
    {"--size", "1600x900", kForScreenshot, _("of the picture, in pixels"),
     [](ParsedArgs& args, const GivenFlag& flag) {
         return flag.Read(kSizeValue, args.render.size);
     }},
    {"--lang", "{languages}", kForScreenshot, _("what the picture speaks; without it, English"),
     [](ParsedArgs& args, const GivenFlag& flag) {
         return flag.Read(kLanguageValue, args.language);
     }},
    {"--page", "5", kForScreenshot,
     _("the fifth text, with its question or task, as a reader meets it"),
     [](ParsedArgs& args, const GivenFlag& flag) {
         return flag.Read(kPageValue, args.render.page);
     }},
    {"--select", "S3", kForScreenshot,
     _("what the inspector shows: a server, or a message such as '#17'"),
     [](ParsedArgs& args, const GivenFlag& flag) {
         return flag.Read(kTargetValue, args.render.select);
     }},
    {"--view", "logs", kForScreenshot, _("in the dock, one of: {views}"),
     [](ParsedArgs& args, const GivenFlag& flag) {
         return flag.Read(kViewValue, args.render.view);
     }},
    {"--stage", "terms", kForScreenshot, _("on the stage, in place of the ring"),
     [](ParsedArgs& args, const GivenFlag& flag) {
         return flag.Read(kViewValue, args.render.stage);
     }},
    {"--names", "class", kForScreenshot, _("servers are pupils of a class"),
     [](ParsedArgs& args, const GivenFlag& flag) {
         return flag.Read(kNamesValue, args.render.class_names);
     }},
    {"--panel", "story=off", kForScreenshot | kRepeatable,
     _("also dock, inspector, timeline, legend, caption=on, lost=on, everything=on"),
     [](ParsedArgs& args, const GivenFlag& flag) {
         return flag.Read(kPanelValue, args.render.panels.emplace_back());
     }},
    {"--alone", "", kForScreenshot, _("the stage without anything around it"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Store(args.render.alone); }},
    {"--figure", "diagram", kForFigure, _("views as above, side by side"),
     [](ParsedArgs& args, const GivenFlag& flag) {
         return flag.Read(kFigureValue, args.figure.views);
     }},
    {"--at", "300ms,1s", kForFigure,
     _("a panel with a letter for each moment; --at bookmarks: for each bookmark"),
     [](ParsedArgs& args, const GivenFlag& flag) {
         return flag.Read(kMomentsValue, args.figure.moments);
     }},
    {"--from", "0s", kForFigure,
     _("where the range of the diagram, the clients and the story begins"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Read(kMomentValue, args.from); }},
    {"--to", "1s", kForFigure, _("where that range ends"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Read(kMomentValue, args.to); }},
    {"--width", "88.9mm", kForFigure | kForExperiment,
     _("on paper; letters are eight to ten points high, whatever it is"),
     [](ParsedArgs& args, const GivenFlag& flag) {
         return flag.Read(kWidthValue, args.figure.width);
     }},
    {"--without", "commit", kForFigure,
     _("fewer marks; also progress, timers, links, votes, values"),
     [](ParsedArgs& args, const GivenFlag& flag) {
         return flag.Read(kWithoutValue, args.figure.without);
     }},
    {"--font", "serif", kForFigure | kForExperiment,
     _("letters like those of Times; without it, sans"),
     [](ParsedArgs& args, const GivenFlag& flag) {
         return flag.Read(kFontValue, args.figure.serif);
     }},
    {"--text", "paths", kForFigure, _("letters as shapes, which look the same everywhere"),
     [](ParsedArgs& args, const GivenFlag& flag) {
         return flag.Read(kLettersValue, args.render.text_as_paths);
     }},
    {"--from", "100ms", kForVideo, _("where it begins; without it, with the script"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Read(kMomentValue, args.from); }},
    {"--to", "600ms", kForVideo, _("where it ends; without it, with the script"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Read(kMomentValue, args.to); }},
    {"--length", "20s", kForVideo, _("how long it lasts; or"),
     [](ParsedArgs& args, const GivenFlag& flag) {
         return flag.Read(kLengthValue, args.video.length);
     }},
    {"--speed", "1/20", kForVideo, _("virtual seconds per second, from 1/1000 to 10; or"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Read(kSpeedValue, args.speed); }},
    {"--captions", "", kForVideo,
     _("each text stays until it has been read, as for a whole lesson or scenario"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Store(args.video.narrated); }},
    {"--page", "3..7", kForVideo, _("the same, with these texts alone"),
     [](ParsedArgs& args, const GivenFlag& flag) {
         return flag.Read(kPagesValue, args.video.pages);
     }},
    {"--title", "TEXT", kForVideo, _("above it"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Store(args.video.title); }},
    {"--caption", "TEXT", kForVideo | kRepeatable,
     _("below it, in place of the script's texts; '@crash:1 TEXT': from then on"),
     [](ParsedArgs& args, const GivenFlag& flag) {
         return flag.Read(kCaptionValue, args.video.captions.emplace_back());
     }},
    {"--fps", "30", kForVideo, _("pictures a second; without it, 20 for GIF and WebP"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Read(kFpsValue, args.fps); }},

    // export
    {"--branch", "NAME", kForExport,
     _("the way to the end of that branch; without it, to where the session stands"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Store(args.branch); }},
    {"--whole", "", kForExport, _("all branches and bookmarks"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Store(args.whole); }},

    // link
    {"--base", "ADDRESS", kForLink, _("where the program stands as a web page"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Store(args.base); }},

    // explore
    {"--for", "'S3 leads'", kForExplore,
     _("in place of harm: two leaders, entry 2 lost, S1 commit 2 and S2 leader, ..."),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Store(args.explore.sought); }},
    {"--break", "G2", kForExplore | kRepeatable,
     _("with a rule broken (again for more); the lowest chooses the usual bounds"),
     [](ParsedArgs& args, const GivenFlag& flag) {
         return flag.Store(args.broken.emplace_back());
     }},
    {"--servers", "3", kForExplore, _("of the new cluster"),
     [](ParsedArgs& args, const GivenFlag& flag) {
         return flag.Read(kFewServersValue, args.explore.servers);
     }},
    {"--set", "prevote=on", kForExplore | kRepeatable, _("one of its options (again for more)"),
     [](ParsedArgs& args, const GivenFlag& flag) {
         return flag.Store(args.explore.settings.emplace_back());
     }},
    {"--terms", "2", kForExplore, _("at most this many new terms in a run"), &ReadBound},
    {"--timeouts", "4", kForExplore, _("election timeouts, or any"), &ReadBound},
    {"--commands", "1", kForExplore, _("entries that clients ask for"), &ReadBound},
    {"--crashes", "1", kForExplore, _("each with its restart; also between sending and writing"),
     &ReadBound},
    {"--duplicates", "1", kForExplore, _("messages that arrive twice"), &ReadBound},
    {"--heartbeats", "1", kForExplore,
     _("rounds of them; they also lead to sending again what was lost"), &ReadBound},
    {"--reads", "1", kForExplore, _("by readIndex, or by a lease where the options give one"),
     &ReadBound},
    {"--retries", "1", kForExplore, _("of the first command, while it has no answer"), &ReadBound},
    {"--changes", "1", kForExplore, _("of the voters, to any set of the servers"), &ReadBound},
    {"--waits", "1", kForExplore,
     _("an election timeout or a lease passes, each clock as fast or slow as allowed"), &ReadBound},
    {"--in-flight", "2", kForExplore, _("messages at a time, or any; all others are lost"),
     &ReadBound},
    {"--steps", "12", kForExplore, _("of a run, or any"), &ReadBound},
    {"--memory", "2000", kForExplore, _("megabytes for states; it stops when they are used up"),
     [](ParsedArgs& args, const GivenFlag& flag) {
         return flag.Read(kMemoryValue, args.explore.megabytes);
     }},
    {"--time", "60s", kForExplore, _("stop after that long, as Ctrl+C does"),
     [](ParsedArgs& args, const GivenFlag& flag) {
         return flag.Read(kTimeValue, args.explore.time);
     }},
    {"--jobs", "4", kForExplore, _("threads; without it, as many as there are cores"),
     [](ParsedArgs& args, const GivenFlag& flag) {
         return flag.Read(kJobsValue, args.explore.jobs);
     }},
    {"--shard", "3/16", kForExplore, _("only the third of 16 parts of the runs"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Read(kShardValue, args.shard); }},
    {"--json", "", kForExplore, _("the answer as one JSON object"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Store(args.json); }},
    {"--out", "found.raft", kForExplore, _("write the run there, with its sentences"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Store(args.out); }},

    // test
    {"--stage", "log", kForTest, _("this stage alone"),
     [](ParsedArgs& args, const GivenFlag& flag) {
         return flag.Read(kTestLevelValue, args.blackbox.stage);
     }},
    {"--replay", "FILE", kForTest, _("the steps of a storm that has failed, once more"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Store(args.blackbox.replay); }},
    {"--servers", "5", kForTest, _("clusters of this many; without it, of 3 or 5"),
     [](ParsedArgs& args, const GivenFlag& flag) {
         return flag.Read(kServersValue, args.fuzz.servers);
     }},
    {"--out", "FOLDER", kForTest, _("where the file of a failure goes; without it, here"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Store(args.out); }},

    // fuzz
    {"--seeds", "1..10000", kForFuzz | kForTest, _("which seeds; one number is one seed"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Read(kSeedsValue, args.seeds); }},
    {"--time", "60s", kForFuzz | kForTest,
     _("stop after that long; without --seeds there is no last seed then"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Read(kTimeValue, args.fuzz.time); }},
    {"--jobs", "4", kForFuzz | kForTest,
     _("processes at once; without it, as many as there are cores"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Read(kJobsValue, args.fuzz.jobs); }},
    {"--shard", "3/16", kForFuzz | kForTest | kForExperiment,
     _("only the third of 16 parts: seeds that leave rest 3 modulo 16"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Read(kShardValue, args.shard); }},
    {"--servers", "5", kForFuzz,
     _("clusters of this many; without it, of 1 to 7, with learners and spare servers"),
     [](ParsedArgs& args, const GivenFlag& flag) {
         return flag.Read(kServersValue, args.fuzz.servers);
     }},
    {"--break", "G1", kForFuzz | kRepeatable,
     _("with a rule broken (again for more); also by name: --break count-old-terms"),
     [](ParsedArgs& args, const GivenFlag& flag) {
         return flag.Store(args.broken.emplace_back());
     }},
    {"--like", "nomad", kForFuzz, _("clusters like this real system, at its pace"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Store(args.like); }},
    {"--failures", "1", kForFuzz | kForTest,
     _("stop after this many failures; 0 goes on to the end"),
     [](ParsedArgs& args, const GivenFlag& flag) {
         return flag.Read(kFailuresValue, args.fuzz.failures_max);
     }},
    {"--json", "", kForFuzz | kForTest, _("one JSON object a line: each failure, then a summary"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Store(args.json); }},
    {"--out", "FOLDER", kForFuzz, _("write each failure's script there, instead of printing it"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Store(args.out); }},

    // grade
    {"--out", "class.csv", kForGrade,
     _("for a spreadsheet, with a column for each question and each task; or class.json"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Store(args.out); }},
    {"--csv", "", kForGrade, _("the same, printed"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Store(args.csv); }},

    // explain
    {"--terms", "5..9", kForExplain,
     _("only the elections of these terms, and what happened around them"),
     [](ParsedArgs& args, const GivenFlag& flag) {
         return flag.Read(kTermsValue, args.explain.terms);
     }},
    {"--out", "night.raft", kForExplain, _("write the recording, for the window and for render"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Store(args.out); }},
    {"--as-script", "", kForExplain,
     _("instead, the same faults done to a simulated cluster like that one"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Store(args.explain.as_script); }},
    {"--json", "", kForExplain, _("as one object, for programs"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Store(args.json); }},

    // Shared by several subcommands.
    {"--json", "", kForGrade | kForList, _("as an array, for programs"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Store(args.json); }},
    {"--seed", "42", kForRun | kForScreenshot, _("instead of the script's own seed"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Read(kSeedValue, args.seed); }},
    {"--good-part", "", kForRun | kForScreenshot,
     _("of a file that is damaged, what stands before the damage"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Store(args.good_part); }},
    {"--theme", "light|dark|projector", kForWindow | kForScreenshot, _("its colours"),
     [](ParsedArgs& args, const GivenFlag& flag) { return flag.Read(kThemeValue, args.theme); }},
    {"--lang", "{languages}",
     kForWindow | kForRun | kForList | kForFuzz | kForTest | kForExplore | kForGrade | kForExport |
         kForLink | kForExplain | kForExperiment,
     _("what it speaks; without it, as the system does"),
     [](ParsedArgs& args, const GivenFlag& flag) {
         return flag.Read(kLanguageValue, args.language);
     }},
};

const FlagSpec* FindFlag(std::string_view name, unsigned uses) {
    for (const FlagSpec& row : kFlags) {
        if (row.name == name && (row.uses & uses) != 0) return &row;
    }
    return nullptr;
}

// ---- Validating the flags of each subcommand ----

Result<Options> WindowOptionsOf(const ParsedArgs& args) {
    if (args.version) return Options(PrintOptions{"Raftarium " RAFTARIUM_VERSION "\n"});
    WindowOptions options = args.window;
    options.start.file = args.file();
    options.theme = args.theme;
    options.language = args.language;
    options.start.speed = args.speed;
    options.start.seed = args.seed;
    if (IsLink(options.start.file)) {
        auto link = ParseLink(options.start.file);
        if (!link.ok()) return Error{link.error()};
        options.start.link = std::move(link.value());
    }
    return Options(options);
}

Result<Options> RunOptionsOf(const ParsedArgs& args) {
    if (args.file().empty()) return Error{_("run needs a script: raftarium run FILE")};
    return Options(RunOptions{args.file(), args.json, args.all, args.good_part,
                              args.output_language(), args.seed});
}

Result<Options> DriveOptionsOf(const ParsedArgs& /*call*/) {
    return Options(DriveOptions{});
}

Result<Options> ListOptionsOf(const ParsedArgs& args) {
    return Options(ListOptions{args.json, args.output_language()});
}

// Returns the video format for the file extension; nullopt if it is not a video.
std::optional<VideoFormat> FormatOf(std::string_view path) {
    if (path.ends_with(".gif")) return VideoFormat::kGif;
    if (path.ends_with(".webp")) return VideoFormat::kWebp;
    if (path.ends_with(".mp4")) return VideoFormat::kMp4;
    if (path.ends_with(".webm")) return VideoFormat::kWebm;
    return std::nullopt;
}

bool IsVector(std::string_view path) {
    return path.ends_with(".svg") || path.ends_with(".pdf");
}

Result<VideoOptions> VideoOptionsOf(const ParsedArgs& args, VideoFormat format) {
    const bool animation = format == VideoFormat::kGif || format == VideoFormat::kWebp;
    const std::uint32_t fps_max = format == VideoFormat::kGif ? 50 : 60;
    VideoOptions video = args.video;
    video.format = format;
    video.from = args.from;
    video.to = args.to;
    video.fps = args.fps.value_or(animation ? 20 : 30);
    if (args.speed) video.speed = render::SpeedFrom(*args.speed);
    video.narrated = video.narrated || video.pages;
    if (video.fps < 1 || video.fps > fps_max) {
        return Error{
            raft::FormatText(_("--fps {fps}: such a film has 1 to {most} pictures a second"),
                             {{"fps", video.fps}, {"most", fps_max}})};
    }
    const char* const one = video.pages      ? "--page"
                            : video.narrated ? "--captions"
                            : args.speed     ? "--speed"
                                             : nullptr;
    const char* const other = video.length              ? "--length"
                              : !video.narrated         ? nullptr
                              : args.speed              ? "--speed"
                              : !video.captions.empty() ? "--caption"
                                                        : nullptr;
    if (one != nullptr && other != nullptr) {
        return Error{raft::FormatText(
            _("{one} and {other} each say how the film goes on; give one of the two"),
            {{"one", one}, {"other", other}})};
    }
    return video;
}

Result<Options> RenderOptionsOf(const ParsedArgs& args) {
    if (args.file().empty()) {
        return Error{_("render needs a script: raftarium render FILE -o OUT.png")};
    }
    RenderOptions options = args.render;
    options.file = args.file();
    options.out = args.out;
    options.good_part = args.good_part;
    options.language = args.output_language();
    if (args.out.empty()) return Options(options);
    // A link supplies defaults for flags that were not given. An invalid link is rejected later.
    const auto read = ParseLink(options.file);
    const Link link = IsLink(options.file) && read.ok() ? read.value() : Link();
    options.language = args.language.value_or(link.language.value_or(raft::Language::kEnglish));
    options.theme = args.theme.value_or(link.theme.value_or(options.theme));
    if (!options.stage) options.stage = link.stage;
    const bool to_text = link.page > 0 && link.page != kLinkLastPage && !link.NamesMoment();
    if (to_text && !options.page && !options.at && !FormatOf(args.out)) {
        options.page = static_cast<std::uint32_t>(link.page);
    }
    options.seed = args.seed;
    // Times named by events can be compared only after the run.
    const bool is_absolute =
        args.from && args.to && args.from->is_absolute() && args.to->is_absolute();
    if (is_absolute && args.to->offset <= args.from->offset) {
        return Error{_("--to has to be later than --from")};
    }
    if (const auto format = FormatOf(args.out)) {
        const auto video = VideoOptionsOf(args, *format);
        if (!video.ok()) return Error{video.error()};
        options.video = video.value();
    } else if (args.use == kForFigure) {
        FigureOptions& figure = options.figure.emplace(args.figure);
        figure.from = args.from;
        figure.to = args.to;
        // By default, the views and the alt text show the end of the range.
        if (figure.moments.empty() && figure.to) figure.moments = {*figure.to};
    }
    return Options(options);
}

Result<Options> ExportOptionsOf(const ParsedArgs& args) {
    if (args.file().empty()) {
        return Error{_("export needs a session: raftarium export FILE -o OUT.raft")};
    }
    if (args.out.empty()) {
        return Error{_("export needs a file to write: -o OUT.raft")};
    }
    if (args.whole && !args.branch.empty()) {
        return Error{_("--whole writes all branches, --branch one; give one of the two")};
    }
    return Options(ExportOptions{args.file(), args.out_file(), args.branch, args.whole,
                                 args.output_language()});
}

Result<Options> ExperimentOptionsOf(const ParsedArgs& args) {
    if (args.files.empty() && !args.in_window)
        return Options(PrintOptions{SubcommandHelp("experiment", args.output_language())});
    std::string words;
    for (const std::string& word : args.files) words += word + " ";
    raft::sim::TokenReader reader(words, {});
    const raft::sim::ExperimentPlan plan = raft::sim::ReadPlan(reader);
    const std::string line = plan.Text();
    if (reader.failed()) return Error{reader.error()->text};
    const std::string& out = args.out;
    const auto [rest, shards] = args.shard;
    if (shards > 1 && (args.in_window || !out.empty()))
        return Error{_("a shard prints rows of CSV; leave out --window and --out")};
    if (shards > plan.FewestRuns())
        return Error{raft::FormatText(_("{runs} runs are too few for {shards} shards"),
                                      {{"runs", plan.FewestRuns()}, {"shards", shards}})};
    if (args.in_window) {
        if (args.csv || !out.empty())
            return Error{
                _("the window saves by its buttons; leave out --window, or --out and --csv")};
        const Link link{.experiment = line};
        return Options(WindowOptions{.start = {.file = FormatLink(link), .link = link},
                                     .language = args.language});
    }
    if (!out.empty() && !IsVector(out) && !out.ends_with(".png") && !out.ends_with(".csv") &&
        !out.ends_with(".raft")) {
        return Error{raft::FormatText(
            _("experiment writes .svg, .pdf, .png, .csv and .raft, so it cannot make {out}"),
            {{"out", out}})};
    }
    return Options(ExperimentOptions{line, out, args.csv || shards > 1, args.figure.width,
                                     args.figure.serif, args.output_language(),
                                     static_cast<std::uint32_t>(rest == 0 ? shards : rest),
                                     static_cast<std::uint32_t>(shards)});
}

Result<Options> LinkOptionsOf(const ParsedArgs& args) {
    if (args.file().empty()) return Error{_("link needs a script: raftarium link FILE")};
    return Options(LinkOptions{args.file(), args.base, args.output_language()});
}

Result<Options> ExplainOptionsOf(const ParsedArgs& args) {
    if (args.files.empty() && isatty(STDIN_FILENO) != 0) {
        return Error{
            _("explain needs the logs of the servers: raftarium explain s1.log s2.log s3.log")};
    }
    if (!args.out.empty() && args.out != "-" && !args.out.ends_with(".raft")) {
        return Error{
            _("explain writes a script, like -o night.raft; raftarium render makes pictures of "
              "that")};
    }
    ExplainOptions options = args.explain;
    options.files = args.files.empty() ? std::vector<std::string>{"-"} : args.files;
    options.out = args.out_file();
    options.json = args.json;
    options.language = args.output_language();
    return Options(std::move(options));
}

Result<Options> GradeOptionsOf(const ParsedArgs& args) {
    if (args.files.empty()) {
        return Error{_("grade needs what was handed in: raftarium grade FILE...")};
    }
    if (args.csv && args.json)
        return Error{_("--csv and --json are two tables; give one of the two")};
    return Options(
        GradeOptions{args.files, args.out_file(), args.csv, args.json, args.output_language()});
}

Result<raft::BugSet> BugsOf(const ParsedArgs& args) {
    raft::BugSet broken;
    for (const std::string& word : args.broken) {
        const auto bug = raft::sim::BugNamed(word);
        if (!bug.has_value()) {
            return Error{
                raft::FormatText(_("--break knows no rule \"{word}\"; the rules are G1 to G24 "
                                   "(raftarium drive: help break)"),
                                 {{"word", word}})};
        }
        broken.Set(*bug, true);
    }
    return broken;
}

Result<Options> ExploreOptionsOf(const ParsedArgs& args) {
    ExploreOptions options = args.explore;
    std::tie(options.shard, options.shards) = args.shard;
    options.file = args.file();
    options.json = args.json;
    options.language = args.output_language();
    options.out = args.out_file();
    const auto broken = BugsOf(args);
    if (!broken.ok()) return Error{broken.error()};
    options.bugs = broken.value();
    if (!options.file.empty() &&
        (!args.broken.empty() || options.servers || !options.settings.empty())) {
        return Error{
            _("--break, --servers and --set make a new cluster; with a file, write them there")};
    }
    return Options(std::move(options));
}

// The options that `fuzz` and `test` share. Without --seeds or --time they run `default_seeds`.
Result<FuzzCommandOptions> SeedOptionsOf(const ParsedArgs& args, std::uint64_t default_seeds) {
    FuzzCommandOptions options = args.fuzz;
    options.last_seed = default_seeds;
    options.json = args.json;
    options.language = args.output_language();
    options.out = args.out;
    if (options.time) options.last_seed = std::numeric_limits<std::uint64_t>::max() - 1;
    if (args.seeds) {
        options.first_seed = args.seeds->first;
        options.last_seed = args.seeds->last;
    }
    std::tie(options.shard, options.shards) = args.shard;
    if (options.time == 0)
        return Error{_("--time must be longer than 0, or no run is made; for example --time 10s")};
    if (std::uint64_t seed = 0; !NthSeed(options, 0, seed)) {
        return Error{
            raft::FormatText(_("this shard gets none of the seeds {first}..{last}; use more "
                               "--seeds or fewer than {shards} shards"),
                             {{"first", options.first_seed},
                              {"last", options.last_seed},
                              {"shards", options.shards}})};
    }
    const auto like = raft::sim::FindProfile(args.like);
    if (!like.has_value()) {
        return Error{
            raft::FormatText(_("--like knows no system \"{word}\" (raftarium drive: help like)"),
                             {{"word", args.like}})};
    }
    options.like = *like;
    const auto broken = BugsOf(args);
    if (!broken.ok()) return Error{broken.error()};
    options.bugs = broken.value();
    return options;
}

Result<Options> FuzzCommandOptionsOf(const ParsedArgs& args) {
    const auto options = SeedOptionsOf(args, FuzzCommandOptions{}.last_seed);
    if (!options.ok()) return Error{options.error()};
    return Options(options.value());
}

Result<Options> TestCommandOptionsOf(const ParsedArgs& args) {
    constexpr std::uint64_t kRunsPerLevel = 500;
    if (args.files.empty()) return Error{_("test needs your server: raftarium test ./my-raft")};
    TestCommandOptions options = args.blackbox;
    options.program = args.files;
    const auto runs = SeedOptionsOf(args, kRunsPerLevel);
    if (!runs.ok()) return Error{runs.error()};
    options.runs = runs.value();
    return Options(std::move(options));
}

// ---- The subcommand table ----

struct SubcommandSpec {
    std::string_view word;  // Empty: the window.
    FlagScope use;
    std::size_t files_max;
    MsgId help;
    Result<Options> (*options)(const ParsedArgs& args);
};

constexpr SubcommandSpec kSubcommands[] = {
    {"", kForWindow, 1, kWindowHelp, &WindowOptionsOf},
    {"run", kForRun, 1, kRunHelp, &RunOptionsOf},
    {"drive", kForDrive, 0, kDriveHelp, &DriveOptionsOf},
    {"list", kForList, 0, kListHelp, &ListOptionsOf},
    {"render", kForScreenshot, 1, kRenderHelp, &RenderOptionsOf},
    {"export", kForExport, 1, kExportHelp, &ExportOptionsOf},
    {"experiment", kForExperiment, kAnyCount, kExperimentHelp, &ExperimentOptionsOf},
    {"link", kForLink, 1, kLinkHelp, &LinkOptionsOf},
    {"explain", kForExplain, kAnyCount, kExplainHelp, &ExplainOptionsOf},
    {"explore", kForExplore, 1, kExploreHelp, &ExploreOptionsOf},
    {"fuzz", kForFuzz, 0, kFuzzHelp, &FuzzCommandOptionsOf},
    {"test", kForTest, kAnyCount, kTestHelp, &TestCommandOptionsOf},
    {"grade", kForGrade, kAnyCount, kGradeHelp, &GradeOptionsOf},
};

// Returns the window's entry if `word` is not a subcommand.
const SubcommandSpec& FindSubcommand(std::string_view word) {
    // Former names, which existing scripts use. They are not listed in --help.
    if (word == "check") word = "fuzz";
    if (word == "storm") word = "test";
    for (const SubcommandSpec& row : kSubcommands) {
        if (row.word == word) return row;
    }
    return kSubcommands[0];
}

// ---- Tokenizing ----

struct Arguments {
    std::vector<std::string> words{};  // The subcommand, if there is one, and files.
    std::vector<GivenFlag> flags{};
    bool help = false;
    raft::LocalizedText wrong{};

    [[nodiscard]] std::string ValueOf(std::string_view name) const {
        const auto found = std::ranges::find(flags, name, &GivenFlag::flag);
        return found == flags.end() ? "" : found->text;
    }
};

// Separates flags and their values from positional arguments, using `getopt_long`.
Arguments TokenizeArgs(int argc, const char* const* argv) {
    constexpr int kFirstRow = 256;  // Above all short option characters.
    std::vector<option> known{{"help", no_argument, nullptr, 'h'}};
    for (const FlagSpec& row : kFlags) {
        const int value = *row.example == '\0' ? no_argument : required_argument;
        known.push_back(
            {row.name + 2, value, nullptr, kFirstRow + static_cast<int>(&row - kFlags)});
    }
    known.emplace_back();
    Arguments all;
    optind = 0;  // Reset getopt; it is also used for the `render` lines of scripts.
    for (int at = 1;; at = optind) {
        // The leading "-" stops getopt from permuting `argv`, so the cast is safe.
        const int found =
            getopt_long(argc, const_cast<char**>(argv), "-:ho:", known.data(), nullptr);
        if (found < 0) break;
        const std::string text = optarg == nullptr ? "" : optarg;
        if (found == 1) {
            all.words.push_back(text);
        } else if (found == 'h') {
            all.help = true;
        } else if (found == 'o' || found >= kFirstRow) {
            all.flags.push_back({found == 'o' ? "--out" : kFlags[found - kFirstRow].name, text});
        } else if (all.wrong.empty()) {
            all.wrong = raft::FormatText(
                found == ':' ? _("{flag} needs a value") : _("there is no flag {flag}"),
                {{"flag", argv[at]}});
        }
    }
    all.words.insert(all.words.end(), argv + std::min(optind, argc), argv + argc);
    return all;
}

// Decides whether `render` makes a screenshot, a figure or a video, and rejects the others' flags.
Result<unsigned> RenderScopeOf(const Arguments& all) {
    const std::string out = all.ValueOf("--out");
    if (out.empty()) return kForScreenshot | kForFigure | kForVideo;
    const bool video = FormatOf(out).has_value();
    if (!video && !IsVector(out) && !out.ends_with(".png")) {
        return Error{
            raft::FormatText(_("render makes pictures (.png), figures (.svg, .pdf) and films "
                               "(.gif, .webp, .mp4, .webm), so it cannot make {out}"),
                             {{"out", out}})};
    }
    const bool figure = IsVector(out) || !all.ValueOf("--figure").empty();
    const std::string at = all.ValueOf("--at");
    if (video && (figure || !at.empty())) {
        return Error{
            _("--at and --figure are for one picture; a film goes --from one moment --to "
              "another, and shows what --stage and --view name")};
    }
    if (!figure && !ParseSingleTimeSpec(at) && kMomentsValue.parse(at)) {
        return Error{_("several moments make a figure: name its views, like --figure logs")};
    }
    const unsigned use = video ? kForVideo : figure ? kForFigure : kForScreenshot;
    for (const GivenFlag& given : all.flags) {
        if (FindFlag(given.flag, use | kForScreenshot) ||
            !FindFlag(given.flag, kForFigure | kForVideo))
            continue;
        return Error{
            raft::FormatText(FindFlag(given.flag, kForVideo)
                                 ? _("{flag} is for films: -o OUT.gif, .webp, .mp4 or .webm")
                                 : _("{flag} is for figures: -o OUT.svg or .pdf, or --figure logs"),
                             {{"flag", given.flag}})};
    }
    return use;
}

// Returns the help lines for the flags of one scope.
raft::LocalizedText FlagLines(unsigned use, Language language) {
    constexpr std::size_t kColumn = 21;
    constexpr std::size_t kViewsInFirstLine = 40;
    std::string views = ViewNames();
    views.replace(views.rfind(' ', kViewsInFirstLine), 1, "\n" + std::string(kColumn, ' '));
    std::string lines;
    for (const FlagSpec& row : kFlags) {
        if ((row.uses & use) == 0 || row.sentence.empty()) continue;
        std::string line = std::string("  ") + row.name + " " +
                           raft::FormatPattern(row.example, Language::kEnglish,
                                               [](std::string_view) { return LanguageNames("|"); });
        line.resize(std::max(line.size() + 2, kColumn), ' ');
        const raft::LocalizedText sentence(row.sentence, {{"views", raft::LocalizedText(views)}});
        lines += (lines.empty() ? "" : "\n") + line + sentence.In(language);
    }
    return raft::LocalizedText(lines);
}

}  // namespace

raft::Language LanguageFromArgs(int argc, const char* const* argv) {
    return ParseLanguage(TokenizeArgs(argc, argv).ValueOf("--lang"))
        .value_or(render::LanguageOfLocale());
}

Result<Options> ParseOptions(int argc, const char* const* argv) {
    const Arguments all = TokenizeArgs(argc, argv);
    const SubcommandSpec& command = FindSubcommand(all.words.empty() ? "" : all.words.front());
    // --help wins even if another flag is invalid.
    if (all.help)
        return Options(PrintOptions{SubcommandHelp(command.word, LanguageFromArgs(argc, argv))});
    const std::string name = command.word.empty() ? "raftarium" : "raftarium " + all.words.front();
    const auto wrong = [&](const raft::LocalizedText& what) {
        return Error{raft::FormatText(_("{text} ({command} --help says what there is)"),
                                      {{"text", what}, {"command", name}})};
    };
    if (!all.wrong.empty()) return wrong(all.wrong);
    const auto use =
        command.use == kForScreenshot ? RenderScopeOf(all) : Result<unsigned>(command.use);
    if (!use.ok()) return Error{use.error()};

    ParsedArgs args{.use = use.value(),
                    .files = {all.words.begin() + (command.word.empty() ? 0 : 1), all.words.end()}};
    if (args.files.size() > command.files_max) {
        return wrong(raft::FormatText(_("\"{word}\" is one word too many"),
                                      {{"word", args.files[command.files_max]}}));
    }
    for (const GivenFlag& given : all.flags) {
        const FlagSpec* row = FindFlag(given.flag, args.use);
        if (row == nullptr) row = FindFlag(given.flag, command.use);
        const raft::FormatArg flag("flag", given.flag);
        if (row == nullptr) return wrong(raft::FormatText(_("{flag} has no meaning here"), {flag}));
        if ((row->uses & kRepeatable) == 0 && given.text != all.ValueOf(given.flag)) {
            return wrong(raft::FormatText(_("{flag} is given twice"), {flag}));
        }
        if (raft::LocalizedText why = row->read(args, given); !why.empty())
            return Error{std::move(why)};
    }
    return command.options(args);
}

std::string SubcommandHelp(std::string_view subcommand, Language language) {
    const SubcommandSpec& row = FindSubcommand(subcommand);
    const raft::LocalizedText help(row.help, {{"flags", FlagLines(row.use, language)},
                                              {"figure", FlagLines(kForFigure, language)},
                                              {"film", FlagLines(kForVideo, language)}});
    if (row.use == kForExperiment) return help.In(language) + *raft::sim::Help(row.word, language);
    return help.In(language) + (row.use == kForRun ? raft::sim::Help(language) : "");
}

}  // namespace app
