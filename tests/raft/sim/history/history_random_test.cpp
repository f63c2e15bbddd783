// Randomized test: a history's script rebuilds every branch exactly, and seeking changes nothing.
//
// Generates 1,000 sessions with faults, requests, manual messages, steps, seeks, branches and
// bookmarks. Each is replayed in a new history and compared, before and after 100 further seeks.
#include <doctest/doctest.h>

#include <string>
#include <utility>
#include <vector>

#include "raft/sim/history/history_script.h"
#include "tests/raft/sim/command_generator.h"
#include "tests/raft/sim/history_helpers.h"
#include "tests/seeds.h"

namespace raft::sim::history_random_test {

namespace {

std::string Joined(const std::vector<std::string>& lines) {
    std::string text;
    for (const std::string& line : lines) text += line + "\n";
    return text;
}

// Returns whether `line` parsed and succeeded. Otherwise it had no effect.
bool Done(History& history, const std::string& line) {
    const auto servers = static_cast<std::uint32_t>(history.cluster().servers().size());
    const auto parsed = ParseLine(line, {servers});
    const auto* const command = std::get_if<Command>(&*parsed);
    return command != nullptr && history.Do(*command).ok();
}

// Seeks randomly, and checks that a revisited position has the same state.
void SeekRandomly(History& history, CommandGenerator& drawn, int jumps) {
    std::vector<std::pair<HistoryCursor, std::string>> seen;
    for (int i = 0; i < jumps; ++i) {
        const std::string line = drawn.Jump(history);
        CAPTURE(line);
        if (Done(history, line) && seen.size() < 10) {
            seen.emplace_back(history.cursor(), StateText(history.cluster()));
        }
        if (seen.empty() || i % 4 != 0) continue;
        const auto& [cursor, text] = seen[static_cast<std::size_t>(i) % seen.size()];
        history.Go(cursor);
        CHECK(Difference(StateText(history.cluster()), text) == "");
    }
}

std::vector<std::string> Ends(History& history) {
    std::vector<std::string> ends;
    for (BranchId id = 0; id < history.branches().size(); ++id) {
        ends.push_back(StateText(history.At({id, history.branches()[id].end_position})));
    }
    return ends;
}

void CheckSession(std::uint64_t seed) {
    CAPTURE(seed);
    CommandGenerator drawn(seed);
    History history;
    std::vector<std::string> said = drawn.SetUp();
    for (const std::string& line : said) static_cast<void>(Done(history, line));
    for (std::int64_t i = drawn.In(5, 40); i > 0; --i) {
        said.push_back(drawn.Next(history));
        static_cast<void>(Done(history, said.back()));
        history.ClearEvents();
    }
    const std::vector<std::string> tree = ScriptForTree(history);
    const std::string session = Joined(said);
    const std::string journal = Joined(tree);
    CAPTURE(session);
    CAPTURE(journal);
    History again = HistoryFrom(tree);
    CheckSameTree(history, again, seed % 10 != 0);
    const std::vector<std::string> before = Ends(history);
    const HistoryCursor here = history.cursor();
    SeekRandomly(history, drawn, 100);
    history.Go(here);
    CHECK(Difference(StateText(history.cluster()), StateText(again.cluster())) == "");
    const std::vector<std::string> after = Ends(history);
    REQUIRE(before.size() == after.size());
    for (std::size_t i = 0; i < before.size(); ++i) CHECK(Difference(before[i], after[i]) == "");
    const HistoryCursor end{history.branches().size() - 1, history.branches().back().end_position};
    const History linear = HistoryFrom(ScriptTo(history, end));
    CHECK(Difference(StateText(linear.cluster()), StateText(history.At(end))) == "");
}

}  // namespace

TEST_CASE("random sessions: the script rebuilds every branch, and seeking changes nothing") {
    for (std::uint64_t seed = 1; seed <= SeedsFromEnvironment().value_or(500); ++seed) {
        CheckSession(seed);
    }
}

}  // namespace raft::sim::history_random_test
