// Tests command-line parsing: every flag sets its option, and an invalid one is reported by name.
#include "app/cli/command_line.h"
#include "tests/translation_checks.h"

#include <doctest/doctest.h>

#include <string>
#include <variant>
#include <vector>

namespace app::options_test {

namespace {

Result<Options> Parse(std::vector<const char*> words) {
    words.insert(words.begin(), "raftarium");
    return ParseOptions(static_cast<int>(words.size()), words.data());
}

template <class Kind>
Kind ParseResult(std::vector<const char*> words) {
    const auto options = Parse(std::move(words));
    REQUIRE_MESSAGE(options.ok(), (options.ok() ? std::string() : options.error().english()));
    REQUIRE(std::holds_alternative<Kind>(options.value()));
    return std::get<Kind>(options.value());
}

std::string ToSyntaxError(std::vector<const char*> words) {
    const auto options = Parse(std::move(words));
    return options.ok() ? "" : options.error().english();
}

}  // namespace

TEST_CASE("options: without a word the window opens with the default scenario") {
    const auto options = ParseResult<WindowOptions>({});
    CHECK(options.start.file.empty());
    CHECK(options.start.at == 0);
    CHECK_FALSE(options.start.speed.has_value());
}

TEST_CASE("options: the window takes a file, a moment, a speed, a size, a theme and a seed") {
    const auto options =
        ParseResult<WindowOptions>({"leader-crash", "--at", "300ms", "--speed", "1/50", "--size",
                                    "1280x720", "--theme", "dark", "--seed", "42"});
    CHECK(options.start.file == "leader-crash");
    CHECK(options.start.at == 300 * raft::sim::kMillisecond);
    CHECK(options.start.speed.value_or(0) == doctest::Approx(0.02));
    CHECK(options.size == PixelSize{1280, 720});
    CHECK(options.theme == render::ThemeKind::kDark);
    CHECK(options.start.seed == 42);
}

TEST_CASE("options: run, drive, list and render each have their own") {
    const auto run = ParseResult<RunOptions>({"run", "x.raft", "--json", "--seed", "7"});
    CHECK(run.file == "x.raft");
    CHECK(run.json);
    CHECK_FALSE(run.all);
    CHECK(run.seed == 7);
    CHECK(ParseResult<ListOptions>({"list", "--json"}).json);
    ParseResult<DriveOptions>({"drive"});
    const auto picture =
        ParseResult<RenderOptions>({"render", "x.raft", "-o", "x.png", "--select", "S3"});
    CHECK(picture.out == "x.png");
    CHECK(picture.size == PixelSize{1600, 900});
    CHECK_FALSE(picture.at.has_value());
    CHECK(picture.select == render::Target{render::TargetKind::kServer, 2, 0});
    const auto message =
        ParseResult<RenderOptions>({"render", "x", "-o", "x.png", "--select", "#17"});
    CHECK(message.select == render::Target{render::TargetKind::kMessage, 17, 0});
}

TEST_CASE("options: a video has a time range, a speed and a frame rate") {
    const auto video = ParseResult<RenderOptions>({"render", "x", "-o", "x.mp4", "--from", "100ms",
                                                   "--to", "600ms", "--speed", "0.1"})
                           .video.value_or(VideoOptions());
    CHECK(video.format == VideoFormat::kMp4);
    CHECK(video.from == TimeSpec{100 * raft::sim::kMillisecond});
    CHECK(video.to == TimeSpec{600 * raft::sim::kMillisecond});
    CHECK(video.speed == 100);
    CHECK(video.fps == 30);
    const auto gif = ParseResult<RenderOptions>({"render", "x", "-o", "x.gif"}).video;
    CHECK(gif.value_or(VideoOptions()).fps == 20);
    CHECK_FALSE(ParseResult<RenderOptions>({"render", "x", "-o", "x.png"}).video.has_value());
}

TEST_CASE("options: a picture says which views stand where, and whose names servers bear") {
    const auto picture = ParseResult<RenderOptions>(
        {"render", "x", "-o", "x.png", "--view", "members", "--stage", "terms", "--names", "class",
         "--panel", "story=off", "--panel", "caption=on", "--alone", "--lang", "zh"});
    CHECK(picture.view == render::ViewById("members"));
    CHECK(picture.stage == render::ViewById("terms"));
    CHECK(picture.class_names);
    CHECK(picture.alone);
    CHECK(picture.language == kChinese);
    REQUIRE(picture.panels.size() == 2);
    CHECK(picture.panels[0].panel == &render::UiState::story_open);
    CHECK_FALSE(picture.panels[0].open);
    CHECK(picture.panels[1].panel == &render::UiState::caption_open);
    CHECK(picture.panels[1].open);
    CHECK(ToSyntaxError({"render", "x", "-o", "x.png", "--view", "none"}).find("--view") !=
          std::string::npos);
    CHECK(ToSyntaxError({"render", "x", "-o", "x.png", "--panel", "story"}).find("--panel") !=
          std::string::npos);
}

TEST_CASE("options: each call speaks the language that it asks for, and complains in it") {
    CHECK(ParseResult<RunOptions>({"run", "x", "--lang", "zh"}).language == kChinese);
    CHECK(ParseResult<ListOptions>({"list", "--lang", "zh"}).language == kChinese);
    CHECK(ParseResult<FuzzCommandOptions>({"fuzz", "--lang", "zh"}).language == kChinese);
    CHECK(ParseResult<RunOptions>({"run", "x"}).language == render::Language::kEnglish);
    CHECK(ToSyntaxError({"run", "x", "--lang", "fr"}).find("--lang") != std::string::npos);
    const auto help = ParseResult<PrintOptions>({"run", "--lang", "zh", "--help"});
    CHECK(help.text.find("脚本") != std::string::npos);
    // What is wrong is said in the language of the call, even before the call is understood.
    const auto wrong = Parse({"--lang=zh", "--at", "soon"});
    REQUIRE_FALSE(wrong.ok());
    CHECK(wrong.error().In(kChinese).find("无法理解") != std::string::npos);
    const std::vector<const char*> words = {"raftarium", "--lang=zh", "--none"};
    CHECK(LanguageFromArgs(3, words.data()) == kChinese);
    CHECK(LanguageFromArgs(1, words.data()) == render::Language::kEnglish);
}

TEST_CASE("options: the good part, a fresh beginning and exports are asked for") {
    CHECK(ParseResult<RunOptions>({"run", "x.raft", "--good-part"}).good_part);
    CHECK(ParseResult<RenderOptions>({"render", "x", "-o", "x.png", "--good-part"}).good_part);
    CHECK(ParseResult<WindowOptions>({"--new"}).start.fresh);
    CHECK_FALSE(ParseResult<WindowOptions>({}).start.fresh);
    const auto way =
        ParseResult<ExportOptions>({"export", "last.raft", "-o", "x.raft", "--branch", "what-if"});
    CHECK(way.file == "last.raft");
    CHECK(way.out == "x.raft");
    CHECK(way.branch == "what-if");
    CHECK(ParseResult<ExportOptions>({"export", "a", "-o", "b", "--whole"}).whole);
}

TEST_CASE("options: help names every command and every flag") {
    const std::string help = ParseResult<PrintOptions>({"--help"}).text;
    for (const char* word : {"list", "run FILE", "drive", "render FILE", "--at", "--speed",
                             "--theme", "--size", "--seed", "--version", "--new", "export FILE"}) {
        INFO(word);
        CHECK(help.find(word) != std::string::npos);
    }
    for (const char* word : {"--json", "--all", "--seed"}) {
        CHECK(ParseResult<PrintOptions>({"run", "--help"}).text.find(word) != std::string::npos);
    }
    for (const char* word : {"--at", "--size", "--theme", "--select", "--seed", "-o"}) {
        CHECK(ParseResult<PrintOptions>({"render", "-h"}).text.find(word) != std::string::npos);
    }
    CHECK(ParseResult<PrintOptions>({"drive", "--help"}).text.find("state") != std::string::npos);
    CHECK(ParseResult<PrintOptions>({"list", "--help"}).text.find("--json") != std::string::npos);
}

TEST_CASE("options: what is wrong is said in one sentence that names it") {
    const struct {
        std::vector<const char*> words;
        const char* says;
    } rows[] = {
        {{"--speeed", "1"}, "--speeed"},
        {{"--speed", "fast"}, "--speed does not understand \"fast\""},
        {{"--speed", "11"}, "--speed does not understand \"11\""},
        {{"--at", "300"}, "--at does not understand \"300\""},
        {{"--size", "12x9"}, "--size does not understand \"12x9\""},
        {{"--theme", "pink"}, "--theme does not understand \"pink\""},
        {{"--seed", "-1"}, "--seed does not understand \"-1\""},
        {{"run"}, "run needs a script"},
        {{"render", "x.raft", "-o", "x.bmp"}, "so it cannot make x.bmp"},
        {{"render", "x", "-o", "x.png", "--select", "X3"}, "--select does not understand \"X3\""},
        {{"render", "x", "-o", "x.png", "--fps", "30"}, "--fps is for films"},
        {{"render", "x", "-o", "x.png", "--width", "80mm"}, "--width is for figures"},
        {{"render", "x", "-o", "x.svg", "--font", "Arial"}, "--font does not understand"},
        {{"render", "x", "-o", "x.gif", "--at", "1s"}, "a film goes --from one moment"},
        {{"render", "x", "-o", "x.gif", "--from", "2s", "--to", "1s"}, "later than --from"},
        {{"render", "x", "-o", "x.gif", "--fps", "60"}, "1 to 50 pictures a second"},
        {{"render", "x", "-o", "x.mp4", "--fps", "0"}, "1 to 60 pictures a second"},
        {{"render", "x", "-o", "x.gif", "--captions", "--speed", "1"}, "give one of the two"},
        {{"render", "x", "-o", "x.gif", "--length", "9s", "--speed", "1"}, "--speed and --length"},
        {{"render", "x", "-o", "x.gif", "--length", "9ms"}, "a second at least"},
        {{"render", "x", "-o", "x.gif", "--caption", "@soon now"}, "--caption does not understand"},
        {{"render", "x", "-o", "x.gif", "--figure", "logs"}, "are for one picture"},
        {{"render", "x", "-o", "x.svg", "--at", "election:0"}, "--at does not understand"},
        {{"render", "x", "-o", "x.png", "--at", "bookmarks"}, "several moments make a figure"},
        {{"drive", "something"}, "something"},
        {{"export"}, "export needs a session"},
        {{"export", "x.raft"}, "-o OUT.raft"},
        {{"export", "x", "-o", "y", "--whole", "--branch", "main"}, "give one of the two"},
    };
    for (const auto& row : rows) {
        const std::string error = ToSyntaxError(row.words);
        INFO(error);
        CHECK(error.find(row.says) != std::string::npos);
        CHECK(error.find('\n') == std::string::npos);
    }
}

TEST_CASE("options: whoever is refused learns what is allowed") {
    const struct {
        std::vector<const char*> words;
        const char* allowed;
    } rows[] = {
        {{"--size", "1x1"}, "320x240 to 7680x4320"},
        {{"--speed", "5000/1"}, "1/1000 to 10"},
        {{"--at", "2h"}, "an hour at most"},
        {{"--theme", "pink"}, "light, dark, projector"},
        {{"--lang", "xx"}, "en, zh"},
        {{"--seed", "-1"}, "a whole number below 2^64"},
        {{"render", "x", "-o", "x.png", "--page", "two"}, "the number of a text"},
        {{"render", "x", "-o", "x.png", "--view", "none"}, "ring, logs, inside"},
        {{"render", "x", "-o", "x.png", "--select", "X3"}, "S1 to S99"},
        {{"render", "x", "-o", "x.png", "--names", "x"}, "class or servers"},
        {{"render", "x", "-o", "x.png", "--panel", "story"}, "=on or =off"},
        {{"render", "x", "-o", "x.svg", "--width", "1mm"}, "40mm to 1000mm"},
        {{"render", "x", "-o", "x.svg", "--font", "x"}, "serif or sans"},
        {{"render", "x", "-o", "x.svg", "--text", "x"}, "paths or text"},
        {{"render", "x", "-o", "x.svg", "--figure", "x"}, "ring, logs, inside"},
        {{"render", "x", "-o", "x.mp4", "--fps", "x"}, "1 to 60"},
        {{"fuzz", "--jobs", "1025"}, "1024 at most"},
        {{"fuzz", "--servers", "10"}, "1 to 9"},
        {{"fuzz", "--seeds", "9..1"}, "the first and the last"},
        {{"fuzz", "--shard", "4/3"}, "a part and how many"},
        {{"fuzz", "--failures", "-1"}, "0 for no limit"},
    };
    for (const auto& row : rows) {
        const std::string error = ToSyntaxError(row.words);
        INFO(error);
        CHECK(error.find(row.allowed) != std::string::npos);
        CHECK(error.find('\n') == std::string::npos);
    }
}

TEST_CASE("options: - is standard output, as elsewhere") {
    CHECK(ParseResult<ExportOptions>({"export", "x", "-o", "-"}).out == "/dev/stdout");
    CHECK(ParseResult<GradeOptions>({"grade", "x", "-o", "-"}).out == "/dev/stdout");
}

TEST_CASE("options: a length of time is written as in a script") {
    CHECK(ParseDuration("12.5ms") == 12'500);
    CHECK(ParseDuration("2s") == 2 * raft::sim::kSecond);
    CHECK_FALSE(ParseDuration("2").has_value());
    CHECK_FALSE(ParseDuration("until leader").has_value());
    CHECK_FALSE(ParseDuration("").has_value());
}

}  // namespace app::options_test
