// Tests option parsing for `raftarium fuzz` and `test`, and that shards partition the seed range.
// Also tests how a crash and a replay end.
#include <doctest/doctest.h>
#ifndef _WIN32
#include <sys/wait.h>
#include <unistd.h>
#endif

#include <csignal>
#include <cstdint>
#include <cstdio>
#include <functional>
#include <limits>
#include <string>
#include <vector>

#include "app/cli/common_flags.h"
#include "app/cli/subcommands.h"
#include "app/export/figures/output_files.h"
#include "app/os/files.h"

namespace app::check_options_test {

namespace {

cli::CampaignOptions ParseResult(std::vector<std::string> words) {
    cli::CommandLine args("fuzz", std::move(words));
    cli::CampaignOptions options;
    options.AddTo(args, {}, {});
    REQUIRE_FALSE(args.Parse({.help = {}}).has_value());
    REQUIRE(options.Prepare(args, {}).ok());
    return options;
}

std::vector<std::uint64_t> SeedsOf(const cli::CampaignOptions& options) {
    std::vector<std::uint64_t> seeds;
    std::uint64_t seed = 0;
    for (std::uint64_t n = 0; cli::NthSeed(options, n, seed); ++n) seeds.push_back(seed);
    return seeds;
}

}  // namespace

#ifndef _WIN32  // Needs fork.
// Whether a child process that runs `body` exits with status 0.
static bool SucceedsInChild(const std::function<int()>& body) {
    std::fflush(nullptr);
    const pid_t child = fork();
    if (child == 0) _exit(body());
    int status = 0;
    return child > 0 && waitpid(child, &status, 0) == child && status == 0;
}

TEST_CASE("fuzz: an alarm is set before a crash is reported") {
    const cli::CampaignOptions options = ParseResult({"--jobs", "1"});
    const bool has_alarm = SucceedsInChild([&] {
        const TerminationSignals signals;
        cli::SeedRunner runner(options, signals);
        runner.Run(
            [&] {
                if (runner.Next()) std::raise(SIGABRT);
            },
            [](std::uint64_t) { _exit(alarm(0) > 0 ? 0 : 1); });
        return 1;
    });
    CHECK(has_alarm);
}

TEST_CASE("fuzz: a replay answers its last question even if no fault is to blame") {
    const exports::TemporaryFolder folder;
    REQUIRE(WriteFileAtomically(folder.PathOf("run.raft"), "cluster 3\nwhy not leader\n").ok());
    const bool has_run = SucceedsInChild([&] {
        if (std::freopen(folder.PathOf("out").c_str(), "w", stdout) == nullptr) return 1;
        return cli::RunProgram({"run", folder.PathOf("run.raft")}, {});
    });
    REQUIRE(has_run);
    CHECK(folder.Read("out").value().ends_with("ms in all.\n"));
}
#endif

TEST_CASE("check options: every flag reaches its option") {
    const cli::CampaignOptions options =
        ParseResult({"--seeds", "3..9", "--jobs", "4", "--shard", "2/3", "--time", "60s",
                     "--servers", "5", "--json", "--failures", "0"});
    CHECK(options.first_seed == 3);
    CHECK(options.last_seed == 9);
    CHECK(options.thread_count == 4);
    CHECK(options.shard_index == 2);
    CHECK(options.shard_count == 3);
    CHECK(options.time_limit == 60 * raft::sim::kSecond);
    CHECK(options.server_count == 5);
    CHECK(options.json_output);
    CHECK(options.failures_max == 0);
}

TEST_CASE("check options: without flags it runs 10,000 seeds, and with a time alone for ever") {
    CHECK(ParseResult({}).last_seed == 10'000);
    CHECK(ParseResult({"--time", "1s"}).last_seed > 1'000'000'000'000);
    CHECK(ParseResult({"--time", "1s", "--seeds", "5"}).last_seed == 5);
}

TEST_CASE("check options: shards part the seeds, and the last is also called 0") {
    CHECK(SeedsOf(ParseResult({"--seeds", "5..14", "--shard", "1/3"})) ==
          std::vector<std::uint64_t>{7, 10, 13});
    CHECK(SeedsOf(ParseResult({"--seeds", "5..14", "--shard", "2/3"})) ==
          std::vector<std::uint64_t>{5, 8, 11, 14});
    CHECK(SeedsOf(ParseResult({"--seeds", "5..14", "--shard", "3/3"})) ==
          std::vector<std::uint64_t>{6, 9, 12});
    CHECK(SeedsOf(ParseResult({"--seeds", "5..14", "--shard", "0/3"})) ==
          std::vector<std::uint64_t>{6, 9, 12});
}

TEST_CASE("check options: the highest seeds there are do not wrap around") {
    cli::CampaignOptions options;
    options.last_seed = std::numeric_limits<std::uint64_t>::max();
    options.first_seed = options.last_seed - 4;
    options.shard_count = 2;
    options.shard_index = 1;
    CHECK(SeedsOf(options).size() == 3);
    CHECK(SeedsOf(options).back() == options.last_seed);
}

}  // namespace app::check_options_test
