// Prints runs event by event. The output must not depend on the compiler.
//
// Usage: dump_runs SCRIPT...
//
// Runs each script under three seeds, then random runs with faults: some in full, and a thousand
// summarized in a line.
#include <cinttypes>
#include <cstdio>
#include <fstream>
#include <iterator>
#include <string>
#include <variant>

#include "raft/explain/events/describe.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/script/script.h"
#include "raft/verify/fuzz/fuzzer.h"

namespace {

using raft::sim::Cluster;
using raft::sim::Command;

constexpr std::uint64_t kSeeds[] = {1, 42, 4711};
constexpr std::uint64_t kRandomRuns = 20;
constexpr std::uint64_t kSummarizedRuns = 1000;

// Prints and clears the recorded events.
void PrintEvents(Cluster& cluster) {
    for (const raft::sim::Event& event : cluster.events()) {
        const raft::explain::EventDescription sentence = raft::explain::Describe(event);
        std::printf("%" PRIu64 " %" PRIu64 " %" PRId64 " S%u %s: %s %s\n", event.id, event.cause,
                    event.at, event.server.has_value() ? Number(*event.server) : 0U,
                    raft::explain::KindName(event), sentence.text.c_str(),
                    sentence.rule_text.c_str());
    }
    cluster.ClearEvents();
}

void RunAndPrint(Cluster& cluster, const Command& command) {
    const raft::sim::Status status = cluster.Do(command);
    PrintEvents(cluster);
    // With another seed an `expect` may fail, but it must do so in every build.
    if (!status.ok()) std::printf("refused: %s\n", status.error().english().c_str());
}

// Returns false if the script cannot be read.
bool PrintScriptRuns(const char* path) {
    std::ifstream file(path);
    const std::string text{std::istreambuf_iterator<char>(file), {}};
    const auto parsed = raft::sim::ParseScript(text);
    const auto* const script = std::get_if<raft::sim::Script>(&parsed);
    if (text.empty() || script == nullptr) {
        std::fprintf(stderr, "%s is no script\n", path);
        return false;
    }
    for (const std::uint64_t seed : kSeeds) {
        std::printf("== %s, seed %" PRIu64 "\n", path, seed);
        Cluster cluster({}, seed);
        for (const auto& line : script->lines) RunAndPrint(cluster, line.command);
    }
    return true;
}

void PrintRandomRun(std::uint64_t seed) {
    std::printf("== random run %" PRIu64 "\n", seed);
    const raft::verify::FuzzResult result = raft::verify::RunFuzzer(seed);
    Cluster cluster;
    for (const Command& command : ToScriptCommands(result.script, result.failure)) {
        std::printf("> %s\n", Print(command).c_str());
        RunAndPrint(cluster, command);
    }
    std::printf("%" PRIu64 " events, %" PRIu64 " messages arrived\n", result.event_count,
                result.delivered_count);
}

void PrintRunSummary(std::uint64_t seed) {
    const raft::verify::FuzzResult result = raft::verify::RunFuzzer(seed);
    std::printf("%" PRIu64 ": %" PRIu64 " events, %" PRIu64 " messages, term %" PRIu64 ", %" PRIu64
                " committed\n",
                seed, result.event_count, result.delivered_count, result.highest_term,
                result.highest_commit_index);
}

}  // namespace

int main(int argc, char** argv) {
    bool read = true;
    for (int i = 1; i < argc; ++i) read = PrintScriptRuns(argv[i]) && read;
    for (std::uint64_t seed = 1; seed <= kRandomRuns; ++seed) PrintRandomRun(seed);
    for (std::uint64_t seed = 1; seed <= kSummarizedRuns; ++seed) PrintRunSummary(seed);
    return read ? 0 : 1;
}
