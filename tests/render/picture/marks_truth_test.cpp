// On generated runs, the automatic brace, tally, frame and pale leader agree with the ground truth.
// summary_truth_test.cpp checks the boxes.
#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <regex>
#include <set>
#include <string>

#include "render/picture/logs/log_scene.h"
#include "render/picture/parts/cluster_display.h"
#include "tests/render/picture/random_commands.h"
#include "tests/render/recording_canvas.h"
#include "tests/seeds.h"

namespace render::views::marks_truth_test {

namespace {

using raft::Index;
using raft::sim::Cluster;
using raft::sim::Server;

// How many marks of each kind were checked.
struct Counts {
    int braces = 0;
    int tallies = 0;
    int frames = 0;
    int pale_leaders = 0;
};

// The brace holds all committed entries, and no others.
void CheckBrace(const Cluster& cluster, const LogScene& scene, Counts& counts) {
    if (scene.committed_index == 0) return;
    counts.braces += 1;
    for (const Server& server : cluster.servers()) {
        const raft::Log& log = server.node().log();
        for (Index index = log.first_index(); index <= log.last_index(); ++index)
            CHECK(cluster.IsCommitted(log, index) == (index <= scene.committed_index));
    }
}

// In Play, a tally counts the copies that exist of the oldest entry that counting can commit.
void CheckTallies(const View& view, Counts& counts) {
    static const std::regex kTitle(R"(knows entry (\d+) is on)");
    for (const QuorumTally& tally : TalliesOf(view)) {
        std::smatch match;
        if (!std::regex_search(tally.title, match, kTitle)) continue;
        const Index index = std::stoul(match[1]);
        const raft::Node& leader = view.cluster.server(tally.counter).node();
        if (index <= leader.commit_index()) continue;
        counts.tallies += 1;
        INFO(TallyText(view, tally));
        CHECK(leader.log().TermAt(index) == leader.current_term());
        CHECK((index == leader.commit_index() + 1 ||
               leader.log().TermAt(index - 1) < leader.current_term()));
        for (const QuorumTally::Voter& voter : tally.voters) {
            const raft::Node& node = view.cluster.server(voter.id).node();
            if (voter.answer == raft::VoteResponse::kYes &&
                node.current_term() == leader.current_term())
                CHECK(node.log().last_index() >= index);
        }
    }
}

// The frame is on a cell, whose entry the latest violation names and the framed logs disagree on.
void CheckFrame(const Cluster& cluster, const LogScene& scene, Counts& counts) {
    static const std::regex kEntry(R"(entry (\d+))");
    if (!scene.conflict) return;
    const Index index = scene.conflict->index;
    const raft::Violation& latest = cluster.violations().back();
    const std::string detail = latest.detail.english();
    INFO(detail);
    CHECK_FALSE(IsInBand(scene.row, index));
    if (std::smatch match; latest.property != raft::Property::kConfigurationInvariant &&
                           std::regex_search(detail, match, kEntry)) {
        counts.frames += 1;
        CHECK(index + (detail.find("the entry before it") != detail.npos) == std::stoul(match[1]));
    }
    for (const raft::NodeId violator : scene.conflict->violators) {
        const raft::Log& log = cluster.server(violator).node().log();
        for (const raft::NodeId witness : scene.conflict->witnesses) {
            CHECK((index > log.last_index() ||
                   AreDifferent(log.At(index), cluster.server(witness).node().log().At(index))));
        }
    }
}

// While a leader lacks the entry that its violation names, and another log has it, there is a
// frame.
void CheckMissingFrame(const Cluster& cluster, const LogScene& scene) {
    if (scene.conflict || cluster.violations().empty()) return;
    const raft::Violation& latest = cluster.violations().back();
    const Server& violator = cluster.server(latest.server);
    if (latest.property != raft::Property::kLeaderCompleteness || !violator.up() ||
        violator.node().leading() == nullptr || violator.node().log().last_index() >= latest.index)
        return;
    for (const Server& server : cluster.servers()) {
        const raft::Log& log = server.node().log();
        CHECK((latest.index < log.first_index() || latest.index > log.last_index()));
    }
}

// A leader is pale exactly if another leader, or a majority of its voters, has a later term.
void CheckLeaders(const View& view, Counts& counts) {
    for (const Server& server : view.cluster.servers()) {
        const raft::Node& node = server.node();
        if (!server.up() || node.leading() == nullptr) continue;
        std::size_t later_count = 0;
        bool has_successor = false;
        for (const Server& other : view.cluster.servers()) {
            if (other.node().current_term() <= node.current_term()) continue;
            later_count += raft::Contains(node.configuration().voters, other.id()) ? 1U : 0U;
            has_successor |= other.up() && other.node().leading() != nullptr;
        }
        const bool is_stale = has_successor || 2 * later_count > node.configuration().voters.size();
        counts.pale_leaders += is_stale ? 1 : 0;
        CHECK(IsStaleLeader(view, server) == is_stale);
    }
}

}  // namespace

TEST_CASE("marks: in generated runs, each brace, tally, frame and pale leader is true") {
    constexpr std::array kBugs{"vote-without-log-check", "longer-log-wins", "commit-quorum-2",
                               "keep-after-conflict", "commit-own-log"};
    constexpr std::uint64_t kRunCount = 1000;
    Counts counts;
    HeadlessScreen screen;
    for (std::uint64_t seed = 0; seed < std::max(Scaled(kRunCount), kRunCount); ++seed) {
        std::mt19937_64 random(seed);
        const std::uint64_t server_count = 3 + seed % 3;
        std::string script = "cluster " + std::to_string(server_count) + "\nseed " +
                             std::to_string(seed) + "\ntimeout S1\nrun 50ms\n";
        if (seed % 2 == 0)
            script += std::string("break ") + kBugs.at(seed / 2 % kBugs.size()) + "\n";
        screen.Play(script);
        for (int turn = 0; turn < 8; ++turn) {
            const std::string commands = (random() % 3 == 0 ? "load 200/s for 50ms\n" : "") +
                                         RandomStep(random, server_count);
            script += commands;
            INFO(script);
            TryToPlay(screen, commands);
            screen.Draw([&](View view) {
                view.style.parts |= 1U << static_cast<unsigned>(raft::sim::ScreenPart::kCommitted);
                RecordingCanvas metrics;
                LogMotion still;
                const LogScene scene = LogSceneOf(view, metrics, {{}, {560, 340}}, still).value();
                CheckFrame(view.cluster, scene, counts);
                CheckMissingFrame(view.cluster, scene);
                CheckLeaders(view, counts);
                // A changed rule can make a leader's count, and the committed log, meaningless.
                if (seed % 2 == 0) return;
                CheckBrace(view.cluster, scene, counts);
                CheckTallies(view, counts);
            });
        }
    }
    CHECK(std::min({counts.braces, counts.tallies, counts.frames, counts.pale_leaders}) > 50);
}

TEST_CASE("marks: a clip of random faults counts the lost writes") {
    HeadlessScreen screen;
    screen.ui.bare_layout.emplace();
    screen.Play("seed 10\ncluster 5\nrandom-faults\nrun 2s\n");
    for (int frame = 0; frame < 2; ++frame) screen.Frame();
    CHECK(screen.ShowsText("none lost"));
}

}  // namespace render::views::marks_truth_test
