// Tests `raftarium render --summary`: it is an ordinary script's figure, and yields to the author.
#include <doctest/doctest.h>

#include <algorithm>
#include <filesystem>
#include <regex>
#include <string>

#include "app/cli/subcommands.h"
#include "app/core/runs/export_script.h"
#include "app/core/runs/time_spec.h"
#include "app/export/figures/output_files.h"
#include "app/os/files.h"
#include "raft/base/random.h"
#include "raft/base/text.h"
#include "tests/app/helpers.h"

namespace app::render_summary_test {

namespace {

using raft::HasSubstring;

const std::string kStuck =
    "cluster 3\ntimeout S1\nrun 100ms\nisolate S1\nput x 1 to S1\nrun 20ms\n";
const std::string kCommit = "timeout S2\nrun until leader S2\nput y 2 to S2 as C2\nrun 100ms\n";
const std::string kHeal = "heal\nrun 200ms\n";

// Returns the summary of `script` as a script, after checking that this draws the same figure.
std::string SummaryScriptOf(const std::string& script, const Lines& flags = {}) {
    INFO(script);
    const exports::TemporaryFolder folder;
    REQUIRE(WriteFileAtomically(folder.PathOf("run.raft"), script).ok());
    for (const char* const file : {"direct.svg", "it's saved.raft"}) {
        Lines words{"render", folder.PathOf("run.raft"), "--summary", "-o", folder.PathOf(file)};
        words.insert(words.end(), flags.begin(), flags.end());
        REQUIRE(cli::RunProgram(words, {}) == 0);
    }
    REQUIRE(cli::RunProgram(
                {"render", folder.PathOf("it's saved.raft"), "--out-dir", folder.PathOf("")}, {}) ==
            0);
    CHECK((folder.Read("it's saved.svg").value() == folder.Read("direct.svg").value()));
    return folder.Read("it's saved.raft").value();
}

// Returns the SVG of the summary of `script`.
std::string FigureOf(const std::string& script, const std::string& width = "180mm") {
    const exports::TemporaryFolder folder;
    REQUIRE(WriteFileAtomically(folder.PathOf("run.raft"), script).ok());
    REQUIRE(cli::RunProgram({"render", folder.PathOf("run.raft"), "--summary", "--width", width,
                             "-o", folder.PathOf("run.svg")},
                            {}) == 0);
    return folder.Read("run.svg").value();
}

std::size_t CountOf(const std::string& svg, const std::string& label) {
    std::size_t count = 0;
    for (auto at = svg.find(">" + label + "<"); at != svg.npos;
         at = svg.find(">" + label + "<", at + 1))
        count += 1;
    return count;
}

render::views::SummaryFigure SummaryOf(const std::string& script) {
    core::Workspace workspace = PlayedToEnd(script);
    return core::SummaryFigureOf(
        workspace.run(), raft::Language::kEnglish,
        [](const auto& /*request*/) { return render::views::FigurePreview(); });
}

// Returns a run with long logs, in which the write of "x=N" has the index N.
std::string RunWithLongLogs(std::uint64_t seed) {
    raft::Rng random(seed);
    std::string script = "cluster " + std::to_string(3 + seed % 7) + "\ntimeout S1\nrun 60ms\n";
    int value = 0;
    const auto write = [&](const std::string& leader) {
        constexpr int kCounts[] = {1, 2, 5, 10, 14, 40, 90};
        for (int count = kCounts[random.In(0, 6)]; count > 0; --count)
            script += "put x " + std::to_string(++value) + " to " + leader + "\nrun 2ms\n";
        script += "run 100ms\n";
    };
    constexpr const char* kFaults[] = {"crash S3\n", "isolate S3\n", "isolate S1\n",
                                       "crash S1\ntimeout S2\nrun 60ms\n"};
    constexpr const char* kRepairs[] = {"restart S3\n", "heal\n", "", "restart S1\n"};
    write("S1");
    script += std::string("hold election timers\n") + kFaults[seed % 4];
    write(seed % 4 == 3 ? "S2" : "S1");
    return script + kRepairs[seed % 4] + "run 400ms\n";
}

}  // namespace

TEST_CASE("render --summary: both ends of the first range that a caption names are cells") {
    const std::regex name(R"((?:entries |entry |x=)(\d+)(?: to (\d+))?)");
    int checked_count = 0;
    for (std::uint64_t seed = 0; seed < 16; ++seed) {
        const std::string script = RunWithLongLogs(seed);
        const auto moments = SummaryOf(script).moments;
        for (const char* const width : {"88.9mm", "130mm", "180mm"}) {
            const std::string svg = FigureOf(script, width);
            // The row of S1 is the first one of each panel.
            std::size_t start = svg.find(">S1<");
            for (const auto& moment : moments) {
                const std::size_t end = svg.find(">S1<", start + 1);
                const std::string panel = svg.substr(start, end - start);
                start = end;
                std::smatch match;
                if (!std::regex_search(moment.caption, match, name)) continue;
                INFO("seed ", seed, ", ", std::string(width), ": ", moment.caption);
                CHECK(CountOf(panel, "x=" + match[1].str()) > 0);
                CHECK(CountOf(panel, "x=" + match[match[2].matched ? 2 : 1].str()) > 0);
                checked_count += 1;
            }
        }
    }
    CHECK(checked_count > 80);
}

TEST_CASE("render --summary: its script draws the same figure") {
    for (const auto& demo : std::filesystem::directory_iterator("tests/paper/demos"))
        CHECK(HasSubstring(SummaryScriptOf(ReadWholeFile(demo.path().string()).value()),
                           " caption "));
    const Lines actions{
        "put x \"a \\\"b\\\"\"",         "put y 2 as C2", "isolate S1", "isolate S2", "heal",
        "crash S3\nrun 80ms\nrestart S3"};
    for (std::uint64_t seed = 1; seed <= 8; ++seed) {
        raft::Rng random(seed);
        std::string script = "seed " + std::to_string(seed) + "\ncluster 3\nrun until leader\n";
        for (int i = 0; i < 5; ++i) {
            script += actions[static_cast<std::size_t>(random.In(0, 5))] + "\n";
            script += "run " + std::to_string(random.In(1, 400)) + "ms\n";
        }
        (void)SummaryScriptOf(script, {"--lang", seed % 2 == 0 ? "zh" : "en", "--width", "120mm"});
    }
}

TEST_CASE("render --summary: flags, names and hidden servers take precedence") {
    const std::string run = kStuck + kCommit + kHeal;
    const std::string ring = SummaryScriptOf(run, {"--figure", "ring"});
    CHECK((HasSubstring(ring, "--figure ring ") && !HasSubstring(ring, "box log")));
    CHECK(HasSubstring(SummaryScriptOf(run, {"--with", "commit,legend", "--without", "links"}),
                       "--with commit,legend --without links,votes "));
    const std::string named = SummaryScriptOf(run + "name S2 \"Bob\"\nhide S3\n");
    CHECK((HasSubstring(named, "Bob ") && HasSubstring(named, "hide S3")));
    CHECK((HasSubstring(named, "log S2") && !HasSubstring(named, "log S3")));
    CHECK_FALSE(HasSubstring(SummaryScriptOf(run, {"--to", "119ms"}), "y=2"));
    const std::string end = SummaryScriptOf(run, {"--from", "121ms"});
    CHECK(end.find("bookmark") > end.find("timeout S2"));
    CHECK(HasSubstring(
        SummaryScriptOf("cluster 3\ngiven S1 term 2 log [1 2]\ntimeout S1\nrun 200ms\n"),
        "log [1 2]"));
}

TEST_CASE("render --summary: bookmarks and annotations take precedence, and the outcome stays") {
    const auto steps = SummaryOf(kStuck + kCommit + kHeal).moments;
    const auto own = SummaryOf(kStuck + "box log S1 1\nbookmark \"stuck\"\n" + kCommit +
                               "bookmark \"b\" title \"Mine\" caption \"My text.\"\n" + kHeal)
                         .moments;
    REQUIRE(own.size() > 2);
    CHECK((own[0].title == "stuck" && own[0].annotations.size() == 1 && !own[0].mark));
    CHECK((own[1].title == "Mine" && own[1].caption == "My text."));
    CHECK(own.back().position.at == steps.back().position.at);
    CHECK((own.back().caption == steps.back().caption && own.back().mark == steps.back().mark));
    const auto noted = SummaryOf(kStuck + kCommit + kHeal + "note S1 \"here\"\n").moments;
    CHECK(noted.front() == steps.front());
    CHECK(noted.back().annotations.size() == 1);
    const auto named = SummaryOf(kStuck + "bookmark \"end\"\nnote S1 \"here\"\n").moments;
    CHECK((named.back().title == "end" && named.back().annotations.size() == 1));
}

TEST_CASE("render --summary: it says what it leaves out") {
    CHECK(SummaryOf(kStuck + kCommit).warning.empty());
    const auto forked =
        SummaryOf(kStuck + "bookmark \"fork\"\n" + kCommit + "goto \"fork\"\n" + kHeal);
    CHECK(HasSubstring(forked.warning.english(), "only on \"main\""));
    for (const auto& panel : forked.moments) CHECK(panel.title != "fork");
    CHECK(HasSubstring(SummaryOf("run 1ms\n").warning.english(), "nothing notable"));
}

TEST_CASE("render --summary: a script's render line cannot write a script") {
    const exports::TemporaryFolder folder;
    REQUIRE(WriteFileAtomically(folder.PathOf("a.raft"), kStuck + "render \"b.raft --summary\"\n")
                .ok());
    CHECK(cli::RunProgram({"render", folder.PathOf("a.raft"), "--out-dir", folder.PathOf("")},
                          {}) == 2);
    CHECK(folder.Names() == Lines{"a.raft"});
}

TEST_CASE("render --summary: a bookmark takes a step's caption only if it has that step's state") {
    const auto caption_after = [](const std::string& script) {
        const auto panels = SummaryOf(script + "bookmark \"mine\"\nrun 500ms\n").moments;
        const auto own = std::ranges::find(panels, "mine", &render::views::FigureMoment::title);
        REQUIRE(own != panels.end());
        return own->caption;
    };
    const std::string start = "cluster 3\ntimeout S1\nrun 100ms\nput x 1\n";
    CHECK(caption_after(start + "run until commit 1\n") != "");
    CHECK(caption_after(start + "run 100ms\nisolate S1\nput x 2\nrun 60ms\nheal\n") == "");
    CHECK(caption_after(start + "run until S3 commit 1\n") == "");
}

TEST_CASE("render --summary: it adds no mark that the flags omit, and names an empty range") {
    const std::string saved =
        SummaryScriptOf(kStuck + kCommit + kHeal, {"--without", "committed,votes"});
    CHECK(HasSubstring(saved, "bookmarks --without committed,votes,commit,legend "));
    core::Workspace workspace = PlayedToEnd("cluster 3\ntimeout S1\nrun 300ms\n");
    const auto warning_from = [&](const std::string& time) {
        const auto start = core::ParseTimeSpec(time);
        return core::SummaryFigureOf(
                   workspace.run(), raft::Language::kEnglish,
                   [](const auto& /*request*/) { return render::views::FigurePreview(); },
                   {.range_start = start}, start.value().offset)
            .warning.english();
    };
    CHECK(HasSubstring(warning_from("5s"), "the run ends at 300.0 ms"));
    CHECK(HasSubstring(warning_from("290ms"), "from 290.0 ms to 300.0 ms"));
}

TEST_CASE("render --summary: the figures of a first lecture show their reason") {
    const auto demo = [](const std::string& name) {
        return FigureOf(ReadWholeFile("tests/paper/demos/" + name + ".raft").value());
    };
    CHECK(HasSubstring(demo("one-write"), ">counted:"));
    CHECK(CountOf(demo("split-vote"), "2 votes") >= 2);
    // Both followers before and after the search, and then the one that is not repaired yet.
    CHECK(CountOf(demo("log-repair"), "nextIndex") == 5);
}

TEST_CASE("render --summary: a panel without a partition has its rows in order") {
    const std::string svg = FigureOf(
        "cluster 3\ntimeout S2\nrun 100ms\nisolate S2\nput x 1 to S2\nrun 20ms\ntimeout S1\nrun "
        "50ms\nput y 2 to S1 as C2\nrun 100ms\n" +
        kHeal);
    CHECK(svg.rfind(">S1<") < svg.rfind(">S2<"));
    CHECK(svg.rfind(">S2<") < svg.rfind(">S3<"));
}

TEST_CASE("render --summary: the alt text folds a long log") {
    const std::string svg =
        FigureOf("cluster 3\ntimeout S1\nrun 100ms\nload 100/s for 5s\nrun 6s\n");
    CHECK(HasSubstring(svg, "S1: 1×500;"));
}

}  // namespace app::render_summary_test
