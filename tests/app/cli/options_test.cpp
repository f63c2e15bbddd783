// Tests command-line parsing: every flag sets its option, and an invalid one is reported by name.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "app/cli/render_command.h"
#include "app/cli/subcommands.h"
#include "app/core/workspace/start.h"
#include "raft/base/text.h"
#include "render/state/view_kinds.h"
#include "tests/translation_checks.h"

namespace app::options_test {

namespace views = render::views;

namespace {

using Words = std::vector<std::string>;

cli::WindowOptions WindowOptionsOf(Words words) {
    cli::CommandLine args = cli::FindSubcommand(std::move(words));
    cli::WindowOptions opened;
    const auto status = cli::RunSubcommand(args, [&](const cli::WindowOptions& options) {
        opened = options;
        return 7;
    });
    REQUIRE((status.ok() && status.value() == 7));
    return opened;
}

cli::RenderOptions RenderOptionsOf(Words words) {
    cli::CommandLine args("render", std::move(words));
    cli::RenderOptions options;
    REQUIRE_FALSE(cli::ParseRenderOptions(args, options).has_value());
    return options;
}

// Returns the error message, or the help if it is requested.
std::string MessageOf(Words words) {
    cli::CommandLine args = cli::FindSubcommand(std::move(words));
    const auto status = cli::RunSubcommand(args, [](const cli::WindowOptions&) { return 0; });
    if (!status.ok()) return status.error().In(args.language());
    return args.HasFlag("--help") ? args.Help() : "";
}

}  // namespace

TEST_CASE("options: without arguments the window opens with its defaults") {
    const core::StartOptions start = WindowOptionsOf({}).start;
    CHECK(start.file.empty());
    CHECK(start.start_time == 0);
    CHECK_FALSE(start.starts_afresh);
    CHECK(start.speed == raft::explain::Speed{});
}

TEST_CASE("options: the window takes a file, a time, a speed, a size, a theme and a seed") {
    const auto options =
        WindowOptionsOf({"leader-crash", "--at", "300ms", "--speed", "1/50", "--size", "1280x720",
                         "--theme=dark", "--seed", "42", "--new"});
    CHECK(options.start.file == "leader-crash");
    CHECK(options.start.start_time == 300 * raft::sim::kMillisecond);
    CHECK(options.start.speed == raft::explain::FixedSpeed(0.02));
    CHECK(options.start.seed == 42);
    CHECK(options.start.starts_afresh);
    CHECK(options.size == views::PixelSize{1280, 720});
    CHECK(options.theme == render::ThemeKind::kDark);
}

TEST_CASE("options: --set applies to every configuration of an experiment") {
    const auto link = [](Words words) {
        words.insert(words.begin(), {"experiment", "--window", "failover"});
        return WindowOptionsOf(words).start.file;
    };
    CHECK(link({"vs", "servers", "3", "--set", "prevote=on", "--set", "loss=1%"}) ==
          link({"prevote", "on", "loss", "1%", "vs", "servers", "3"}));
}

TEST_CASE("options: the subcommand is the first operand, and flags may precede it") {
    CHECK(cli::FindSubcommand({"--lang", "zh", "run", "x"}).subcommand() == "run");
    CHECK(cli::FindSubcommand({"run", "list"}).subcommand() == "run");
    CHECK(cli::FindSubcommand({"x.raft", "run"}).subcommand().empty());
}

TEST_CASE("options: operands are kept as they are, and -- ends the flags") {
    cli::CommandLine args("test", {"a", "-", "[x,y]", "--lang", "en", "--", "--help", "--", "-c"});
    CHECK_FALSE(args.Parse({.help = {}, .operands_max = cli::Usage::kUnlimited}).has_value());
    CHECK(args.operands() == Words{"a", "-", "[x,y]", "--help", "--", "-c"});
}

TEST_CASE("options: a video has a time range, a speed and a frame rate") {
    const auto video =
        RenderOptionsOf({"x", "-o", "x.mp4", "--from", "100ms", "--to", "600ms", "--speed", "0.1"})
            .video.value_or(views::VideoOptions());
    CHECK(video.format == views::VideoFormat::kMp4);
    CHECK(video.range_start == views::TimeSpec{100 * raft::sim::kMillisecond});
    CHECK(video.range_end == views::TimeSpec{600 * raft::sim::kMillisecond});
    CHECK(video.speed == raft::explain::FixedSpeed(0.1));
    CHECK(video.fps == 30);
    CHECK(RenderOptionsOf({"x", "-o", "x.gif"}).video.value_or(views::VideoOptions()).fps == 20);
    CHECK_FALSE(RenderOptionsOf({"x", "-o", "x.png"}).video.has_value());
}

TEST_CASE("options: a screenshot has views, panels and a selection") {
    const auto options =
        RenderOptionsOf({"x", "-o", "x.png", "--view", "members", "--main-view", "terms", "--panel",
                         "story=off", "--panel", "caption=on", "--lang", "zh", "--select", "S3"});
    CHECK(options.size == views::PixelSize{1600, 900});
    CHECK(options.dock_view == views::ViewById("members"));
    CHECK(options.main_view == views::ViewById("terms"));
    CHECK(RenderOptionsOf({"x", "-o", "x.png", "--alone"}).main_view_only);
    CHECK(options.language == kChinese);
    CHECK(options.selection == raft::course::Target{raft::course::TargetKind::kServer, 2, 0});
    REQUIRE(options.panel_switches.size() == 2);
    CHECK(options.panel_switches[0].visibility_field == nullptr);
    CHECK_FALSE(options.panel_switches[0].should_open);
    CHECK(options.panel_switches[1].visibility_field == &views::UiState::caption_open);
    CHECK(options.panel_switches[1].should_open);
    CHECK(RenderOptionsOf({"x", "-o", "x.png", "--select", "#17"}).selection ==
          raft::course::Target{raft::course::TargetKind::kMessage, 17, 0});
}

TEST_CASE("options: --lang applies to help and to errors, wherever it is given") {
    CHECK(MessageOf({"run", "--none", "--help", "--lang", "zh"}).find("脚本") != std::string::npos);
    CHECK(MessageOf({"--at", "soon", "--lang=zh"}).find("无效") != std::string::npos);
    CHECK(MessageOf({"--none", "--lang=zh"}).find("未知") != std::string::npos);
}

TEST_CASE("options: an error is one line that names the mistake and the fix") {
    const struct {
        const char* words;
        const char* says;
    } rows[] = {
        {"--speeed 1", "unknown option --speeed; did you mean \"--speed\"?"},
        {"fuzz --fail=1", "unknown option --fail; did you mean \"--failures\"?"},
        {"run x --version", "unknown option --version (see raftarium run --help)"},
        {"run x --seed", "--seed needs a value"},
        {"run x --json=no", "--json takes no value"},
        {"run x --seed 1 --seed 2", "--seed is given twice"},
        {"drive something", "unexpected argument \"something\""},
        {"run", "run needs a script"},
        {"export", "export needs a name"},
        {"--speed fast", "invalid value \"fast\" for --speed"},
        {"--speed 5000/1", "from 1/1000 to 10, as in --speed 1/20"},
        {"--at 300", "a duration of at most an hour"},
        {"--at 2h", "a duration of at most an hour"},
        {"--size 12x9", "320x240 to 7680x4320"},
        {"--theme pink", "light|dark|projector"},
        {"--lang xx", "en|zh"},
        {"--seed -1", "a non-negative integer below 2^64"},
        {"run x --set prevoet=on", "did you mean \"prevote\""},
        {"render x -o x.bmp", "cannot write x.bmp; the supported formats are .png"},
        {"render x -o x.png --out-dir d", "cannot be used together"},
        {"render x -o x.png --select #x", "S1 to S99"},
        {"render x -o x.png --view none", "ring, logs, rules, internals"},
        {"render x -o x.png --panel story", "=on or =off"},
        {"render x -o x.png --page 2..3", "an image shows one page"},
        {"render x -o x.png --fps 30", "--fps needs a video"},
        {"render x -o x.png --from 1s", "--from needs a video"},
        {"render x -o x.png --width 80mm", "--width needs a figure"},
        {"render x -o x.png --at bookmarks", "several times in --at need a figure"},
        {"render x -o x.svg --at election:0", "election:2, term:3"},
        {"render x -o x.svg --width 1mm", "40mm to 1000mm"},
        {"render x -o x.svg --font Arial", "serif|sans"},
        {"render x -o x.svg --figure logs,", "one or more of: ring, logs"},
        {"render x -o x.gif --at 1s", "do not apply to a video"},
        {"render x -o x.gif --figure logs", "do not apply to a video"},
        {"render x -o x.gif --from 2s --to 1s", "later than --from"},
        {"render x -o x.gif --fps 60", "at most 50 frames"},
        {"render x -o x.mp4 --fps 0", "from 1 to 60"},
        {"render x -o x.gif --captions --speed 1", "--captions and --speed"},
        {"render x -o x.gif --length 9s --speed 1", "--speed and --length"},
        {"render x -o x.png --alone --view logs", "--alone and --view"},
        {"render x -o x.gif --alone --panel events-tab=on", "--panel cannot open another part"},
        {"render x -o x.gif --panel server-tab=on --title T", "--title does not apply"},
        {"render x -o x.gif --panel story=on --caption C", "--caption does not apply"},
        {"render x -o x.gif --length 9ms", "from a second to an hour"},
        {"render x -o x.gif --caption @soon", "invalid value \"@soon\" for --caption"},
        {"fuzz --jobs 1025", "from 0 to 1024"},
        {"fuzz --servers 10", "from 1 to 9"},
        {"fuzz --seeds 9..1", "an ascending range"},
        {"fuzz --seeds 1..9 --seed 3", "cannot be used together"},
        {"fuzz --shard 4/3", "shard I of N"},
        {"fuzz --seeds 5 --shard 1/3", "this shard gets none of the seeds"},
        {"fuzz --break forget-votes", "did you mean \"forget-vote\""},
        {"fuzz --failures 2 -o x.raft", "use --out-dir"},
        {"experiment failover --seeds 0..3", "at least one of the seeds 1..3"},
        {"experiment failover runs 2 --seeds 0..2", "at least one of the seeds 1..2"},
    };
    for (const auto& row : rows) {
        const auto words = raft::SplitWords(row.words);
        const std::string error = MessageOf({words.begin(), words.end()});
        INFO(error);
        CHECK(error.find(row.says) != std::string::npos);
        CHECK(error.find('\n') == std::string::npos);
    }
}

TEST_CASE("options: a duration is written as in a script") {
    CHECK(core::ParseDuration("12.5ms") == 12'500);
    CHECK(core::ParseDuration("2s") == 2 * raft::sim::kSecond);
    CHECK_FALSE(core::ParseDuration("2").has_value());
    CHECK_FALSE(core::ParseDuration("until leader").has_value());
    CHECK_FALSE(core::ParseDuration("").has_value());
}

}  // namespace app::options_test
