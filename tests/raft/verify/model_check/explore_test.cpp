// Tests that the model checker is sound and complete, and that its counterexamples are short and
// well described.
//
// Its states are compared with a brute-force search of whole clusters and with TLC. Each bug's
// counterexample is replayed as is, with each step removed, and with the bug fixed.
#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "raft/sim/history/script_runner.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/script.h"
#include "raft/verify/model_check/model_check_job.h"
#include "tests/raft/sim/extended_cluster.h"
#include "tests/seeds.h"

namespace raft::sim::explore_test {

namespace {

using Answer = verify::ModelCheckJob::Answer;
constexpr verify::Reductions kNoReductions{false, false, false};

Cluster After(const verify::ScriptLines& lines) {
    Cluster cluster = ExtendedCluster();
    const Status status = verify::ExecuteLines(cluster, lines);
    REQUIRE_MESSAGE(status.ok(), status.error().english());
    return cluster;
}

Cluster Held(const verify::ScriptLines& lines, const verify::Bounds& bounds) {
    return std::get<verify::PreparedCluster>(verify::PrepareForSearch(After(lines), bounds))
        .cluster;
}

verify::Explorer Explored(const Cluster& start, const verify::Bounds& bounds,
                          verify::Reductions reductions = {}) {
    verify::Explorer explorer(start, bounds, {}, 1U << 30U, reductions);
    while (explorer.Work(8) == verify::Explorer::Status::kSearching) continue;
    return explorer;
}

verify::ModelCheckJob Asked(const verify::ModelCheckQuery& query) {
    verify::ModelCheckJob check_job(query, 8);
    check_job.Finish();
    return check_job;
}

std::string TextOf(const verify::ScriptLines& lines) {
    std::string text;
    for (const std::string& line : lines) text += line + "\n";
    return text;
}

// Runs both forms of the script of `found` as `raftarium run` does, with their bookmarks, captions
// and expectations. The script `earlier` leads to the state from which the search began.
void CheckScriptsOf(const verify::Counterexample& found, const std::string& earlier = "") {
    for (const auto captions : {verify::Captions::kNone, verify::Captions::kForPlayback}) {
        const std::string text = found.ScriptText(earlier, captions);
        INFO(text);
        const auto script = ParseScript(text);
        REQUIRE(std::holds_alternative<Script>(script));
        const auto problem = CheckScript(std::get<Script>(script));
        CHECK((problem ? problem->message.english() : "") == "");
    }
}

// S1 leads, and S3 lacks all of its entries.
const verify::ScriptLines kLaggingFollower{
    "cluster 3 extended",       "isolate S3", "timeout S1", "run 60ms",
    "put x 1 to S1 no-session", "run 60ms",   "drop all"};

// Returns the abstract state of tests/bench/Grouped.tla, with S1 to S3 renamed to `names`. It also
// shows snapshots and leadership transfers, which that specification lacks.
std::string AbstractStateOf(const Cluster& cluster, const std::string& names) {
    std::string look;
    for (const char name : {'a', 'b', 'c'}) {
        const Node& node = cluster.servers()[names.find(name)].node();
        look += std::to_string(node.current_term()) + NameOf(node.role());
        look += node.voted_for() ? names[Number(*node.voted_for()) - 1] : '-';
        if (node.snapshot() != nullptr) look += "[" + std::to_string(node.log().base().index) + "]";
        if (const Leader* leader = node.leading(); leader != nullptr && leader->transfer)
            look += {'>', names[Number(leader->transfer->target) - 1]};
        if (node.leading() != nullptr && node.leading()->lease.forfeited()) look += "!";
        for (Index i = node.log().first_index(); i <= node.log().last_index(); ++i)
            look += std::to_string(node.log().At(i).term);
        look += "/" + std::to_string(node.leading() != nullptr ? node.commit_index() : 0) + " ";
    }
    return look;
}

// Returns each abstract state that was reached, with the fewest steps that lead to it.
using AbstractStates = std::map<std::string, std::size_t>;

// Records that `steps` steps lead to `cluster`, under every renaming of its servers.
void Reach(const Cluster& cluster, std::size_t steps, AbstractStates& looks) {
    std::string names = "abc";
    const auto known = looks.find(AbstractStateOf(cluster, names));
    if (known != looks.end() && known->second <= steps) return;
    do {
        looks[AbstractStateOf(cluster, names)] = steps;
    } while (std::ranges::next_permutation(names).found);
}

AbstractStates AbstractStatesOf(const Cluster& start, const verify::Explorer& explorer) {
    AbstractStates looks;
    for (std::uint32_t state = 0; state < explorer.state_count(); ++state) {
        const auto run =
            verify::ReplayMoves(start, explorer.state_space(), explorer.TraceTo(state), false);
        REQUIRE(run);
        Reach(run->final_cluster, run->step_lines.size(), looks);
    }
    return looks;
}

// Tries every order of commands on copies of the whole cluster, without any reduction.
// `left.max_new_terms` is the highest term allowed.
void BruteForce(const Cluster& cluster, const verify::Bounds& left, std::size_t steps,
                AbstractStates& looks) {
    Reach(cluster, steps, looks);
    if (steps == left.max_steps) return;
    const auto attempt = [&](const verify::ScriptLines& lines,
                             std::uint32_t verify::Bounds::*spent = nullptr) {
        verify::Bounds rest = left;
        if (spent != nullptr && (rest.*spent)-- == 0) return;
        Cluster next = cluster;
        next.SetRecording(false);
        if (verify::ExecuteLines(next, lines).ok() && next.highest_term() <= left.max_new_terms)
            BruteForce(next, rest, steps + 1, looks);
    };
    for (const InFlightMessage* flight : cluster.network().InFlight())
        attempt({"deliver #" + std::to_string(flight->id)});
    for (const Server& server : cluster.servers()) {
        const std::string name = PrintServer(server.id());
        attempt({"timeout " + name}, &verify::Bounds::max_timeouts);
        for (Index index = 1; index <= server.node().last_applied(); ++index)
            attempt({"snapshot " + name + " " + std::to_string(index)},
                    &verify::Bounds::max_snapshots);
        if (server.node().leading() == nullptr) continue;
        for (const Server& target : cluster.servers())
            attempt({"transfer " + PrintServer(target.id()) + " via " + name},
                    &verify::Bounds::max_transfers);
        if (server.node().leading()->transfer) attempt({"set tick 150ms", "tick " + name});
        attempt({"heartbeat " + name}, &verify::Bounds::max_heartbeats);
        attempt({"put x 1 to " + name + " no-session"}, &verify::Bounds::max_commands);
    }
}

bool IsQuickRun() {
    return Scaled(1000) < 1000;
}

}  // namespace

TEST_CASE("explore: it reaches what brute force reaches, and in as few steps") {
    const verify::Bounds bounds{
        .max_commands = 1, .max_heartbeats = 1, .max_steps = IsQuickRun() ? 5U : 6U};
    const Cluster start = Held({"cluster 3 extended"}, bounds);
    AbstractStates tried;
    BruteForce(start, bounds, 0, tried);
    CHECK(tried.size() > 250);
    CHECK(AbstractStatesOf(start, Explored(start, bounds)) == tried);
}

TEST_CASE("explore: with snapshots and transfers, it reaches what brute force reaches") {
    verify::Bounds bounds{.max_new_terms = 1,
                          .max_timeouts = 0,
                          .max_commands = 1,
                          .max_heartbeats = 1,
                          .max_snapshots = 1,
                          .max_transfers = 1,
                          .max_steps = IsQuickRun() ? 5U : 6U};
    const Cluster start = Held(kLaggingFollower, bounds);
    const AbstractStates found = AbstractStatesOf(start, Explored(start, bounds));
    bounds.max_new_terms += static_cast<std::uint32_t>(start.highest_term());
    AbstractStates tried;
    BruteForce(start, bounds, 0, tried);
    CHECK(tried.size() > 250);
    CHECK(found == tried);
}

TEST_CASE("explore: three servers in two terms reach as many states as in TLC") {
    // May not run: too slow for the quick tests.
    if (IsQuickRun()) return;
    const Cluster start = Held({"cluster 3 extended", "set max-entries 1"}, {});
    const AbstractStates looks = AbstractStatesOf(start, Explored(start, {}));
    CHECK(looks.size() == 1203);
}

TEST_CASE("explore: symmetry and dead-message reduction lose no abstract state") {
    const verify::Bounds bounds{
        .max_crashes = 1, .max_duplicates = 1, .max_steps = IsQuickRun() ? 4U : 5U};
    const Cluster start = Held({"cluster 3 extended"}, bounds);
    const verify::Explorer all = Explored(start, bounds, kNoReductions);
    const verify::Explorer few = Explored(start, bounds);
    CHECK(all.state_count() > 6 * few.state_count());
    CHECK(AbstractStatesOf(start, all) == AbstractStatesOf(start, few));
}

TEST_CASE("explore: the reductions lose no abstract state with snapshots and transfers") {
    const verify::Bounds bounds{.max_new_terms = 1,
                                .max_timeouts = 1,
                                .max_heartbeats = 1,
                                .max_snapshots = 1,
                                .max_transfers = 1,
                                .max_steps = IsQuickRun() ? 5U : 6U};
    // S2 and S3 are alike.
    const Cluster start =
        Held({"cluster 3 extended", "set clock manual", "timeout S1", "deliver all"}, bounds);
    const Cluster lagging = Held(kLaggingFollower, bounds);
    for (const Cluster* one : {&start, &lagging}) {
        const verify::Explorer all = Explored(*one, bounds, kNoReductions);
        const verify::Explorer few = Explored(*one, bounds);
        CHECK(all.state_count() > few.state_count());
        CHECK(AbstractStatesOf(*one, all) == AbstractStatesOf(*one, few));
    }
}

TEST_CASE("explore: partial-order reduction loses no state, and traces replay in the simulator") {
    const verify::Bounds all{.max_commands = 1,
                             .max_crashes = 1,
                             .max_duplicates = 1,
                             .max_heartbeats = 1,
                             .max_reads = 1,
                             .max_retries = 1,
                             .max_membership_changes = 1,
                             .max_steps = IsQuickRun() ? 5U : 6U};
    const verify::Bounds timed{
        .max_commands = 1, .max_reads = 1, .max_clock_jumps = 2, .max_steps = all.max_steps};
    const std::pair<verify::ScriptLines, verify::Bounds> cases[] = {
        {{"cluster 3 extended"}, all},
        {{"cluster 3 extended"}, {.max_crashes = 1}},
        {{"cluster 3 extended", "set prevote on"}, timed},
        {{"cluster 2 extended", "break forget-term on S2"},
         {.max_crashes = 1, .max_steps = all.max_steps + 2}},
        {{"cluster 2 extended", "set membership single"},
         {.max_crashes = 1, .max_membership_changes = 2, .max_steps = all.max_steps + 4}},
        {{"cluster 3 extended", "timeout S1", "run 100ms", "put x 1", "put y 2 to S2 as C2",
          "get x"},
         {.max_new_terms = 1,
          .max_commands = 1,
          .max_crashes = 1,
          .max_reads = 1,
          .max_retries = 1,
          .max_steps = all.max_steps - 1}},
        {{"cluster 2 extended", "set checkquorum on", "set lease 100ms", "run 1s"}, timed},
        {{"cluster 3 extended", "set chunk 4", "crash S3", "put x 1", "run 1s", "snapshot S1",
          "snapshot S2"},
         {.max_new_terms = 1, .max_heartbeats = 2, .max_steps = all.max_steps + 3}},
        {kLaggingFollower,
         {.max_new_terms = 1,
          .max_crashes = 1,
          .max_snapshots = 2,
          .max_transfers = 1,
          .max_steps = all.max_steps}},
        {{"cluster 2 spare 1 extended", "set membership single", "timeout S1", "run 90ms"},
         {.max_new_terms = 1,
          .max_timeouts = 0,
          .max_membership_changes = 1,
          .max_snapshots = 2,
          .max_transfers = 1,
          .max_steps = all.max_steps + 2}},
        {{"cluster 2 extended", "set checkquorum on", "timeout S1", "run 90ms"},
         {.max_new_terms = 1,
          .max_commands = 1,
          .max_reads = 1,
          .max_transfers = 1,
          .max_clock_jumps = 1,
          .max_steps = all.max_steps}}};
    for (const auto& [lines, bounds] : cases) {
        const Cluster start = Held(lines, bounds);
        const verify::Explorer explorer = Explored(start, bounds);
        CHECK(explorer.status() == verify::Explorer::Status::kNone);
        CHECK(explorer.state_count() ==
              Explored(start, bounds, {.prune_commuting = false}).state_count());
        for (std::uint32_t state = 0; state < explorer.state_count();
             state += explorer.state_count() / 200 + 1) {
            REQUIRE(
                verify::ReplayMoves(start, explorer.state_space(), explorer.TraceTo(state), false));
        }
    }
}

TEST_CASE("explore: each safety bug has a shortest counterexample, with no redundant step") {
    for (const BugSpec& spec : BugSpecs()) {
        if (!spec.model_check_case || spec.model_check_case->Find("shortest") == nullptr) continue;
        const auto shortest =
            static_cast<std::size_t>(spec.model_check_case->At("shortest").Integer());
        // change-before-commit alone takes as long as all others: RAFTARIUM_SEEDS=2000 has it, too.
        if (shortest > std::max<std::uint64_t>(9, Scaled(20))) continue;
        CAPTURE(spec.name);
        const verify::ModelCheckQuery query = verify::QueryOfText("break " + spec.name, Cluster());
        const verify::PreparedCluster hand = std::get<verify::PreparedCluster>(
            verify::PrepareForSearch(After(query.setup_lines), query.bounds));
        const verify::Explorer explorer = Explored(hand.cluster, query.bounds);
        REQUIRE(explorer.status() == verify::Explorer::Status::kFound);
        const verify::Witness run = verify::WitnessOf(hand.cluster, explorer, {}).value();
        CHECK(run.moves.size() == shortest);

        const auto violated = [&](const Cluster& start, const std::vector<verify::Move>& moves) {
            const auto other = verify::ReplayMoves(start, explorer.state_space(), moves, false);
            return other && !other->final_cluster.violations().empty();
        };
        CHECK(violated(hand.cluster, run.moves));
        CHECK_FALSE(violated(verify::WithoutBugs(hand.cluster), run.moves));
        for (std::ptrdiff_t i = 0; i < std::ssize(run.moves); ++i) {
            std::vector<verify::Move> fewer = run.moves;
            fewer.erase(fewer.begin() + i);
            CHECK_FALSE(violated(hand.cluster, fewer));
        }
        const verify::Counterexample told = verify::CounterexampleOf(hand, run);
        CHECK(std::ranges::count_if(told.steps, &verify::Counterexample::Step::diverges) ==
              (spec.name.starts_with("forget-") ? 2 : 1));
        const auto marked =
            std::ranges::find_if(told.steps, &verify::Counterexample::Step::diverges);
        CHECK(marked->buggy_event_text.english().find("timer") == std::string::npos);
        Cluster again = After(query.setup_lines);
        CHECK(verify::ExecuteLines(again, told.Lines(verify::Captions::kNone)).ok());
        CHECK(again.violations().size() == told.violation_descriptions.size());
        CheckScriptsOf(told, TextOf(query.setup_lines));
    }
}

TEST_CASE("explore: a script's bookmarks differ from those of the script that it continues") {
    const verify::ModelCheckQuery query = verify::QueryOfText("break forget-vote", Cluster());
    const verify::ModelCheckJob check_job =
        Asked({.cluster = After(query.setup_lines), .bounds = query.bounds});
    CheckScriptsOf(
        check_job.counterexample().value(),
        TextOf(query.setup_lines) + "bookmark \"broken rule\"\nbookmark \"broken rule 3\"\n");
}

TEST_CASE("explore: snapshots and transfers happen within their bounds, and their scripts run") {
    struct Case {
        verify::ScriptLines lines;
        std::string goal;
        verify::Bounds bounds;
        std::uint32_t verify::Bounds::*needed;  // With one less of this, the goal is unreachable.
        std::string line;                       // A line of the script.
    };
    constexpr auto kSnapshots = &verify::Bounds::max_snapshots;
    constexpr auto kTransfers = &verify::Bounds::max_transfers;
    const verify::ScriptLines pair{"cluster 2 extended", "timeout S1", "run 90ms"};
    const Case cases[] = {
        {kLaggingFollower,
         "log S1 [1:x=1]",
         {.max_new_terms = 0, .max_snapshots = 1},
         kSnapshots,
         "snapshot S1 1"},
        // S3 installs a snapshot.
        {kLaggingFollower,
         "log S3 [] and S3 applied 2 and S1 commit 2",
         {.max_new_terms = 0, .max_heartbeats = 1, .max_snapshots = 1},
         kSnapshots,
         "snapshot S1 2"},
        // A server that joins later installs a snapshot, and then becomes the leader.
        {{"cluster 1 spare 1 extended", "set membership single", "timeout S1", "run 90ms"},
         "S2 leader and log S2 [2]",
         {.max_new_terms = 1,
          .max_timeouts = 0,
          .max_heartbeats = 1,
          .max_membership_changes = 1,
          .max_snapshots = 2,
          .max_transfers = 1},
         kTransfers,
         "transfer S2 via S1"},
        {pair,
         "S1 leader and S1 term 4",
         {.max_new_terms = 3, .max_timeouts = 1, .max_transfers = 2},
         kTransfers,
         "transfer S1 via S2"}};
    for (const Case& one : cases) {
        CAPTURE(one.goal);
        verify::ModelCheckQuery query{
            .cluster = After(one.lines), .target_text = one.goal, .bounds = one.bounds};
        const verify::ModelCheckJob check_job = Asked(query);
        REQUIRE_MESSAGE(check_job.counterexample(), check_job.Headline().english());
        CHECK(std::ranges::count(check_job.counterexample()->Lines(verify::Captions::kNone),
                                 one.line) == 1);
        verify::Counterexample found = *check_job.counterexample();
        found.expect_commands.push_back(verify::CommandsOf({"expect " + one.goal}).front());
        CheckScriptsOf(found, TextOf(one.lines));
        query.bounds.*one.needed -= 1;
        CHECK(Asked(query).answer() == Answer::kNo);
    }
}

TEST_CASE("explore: a transfer times out, but only in a clock jump if the rules read clocks") {
    verify::ScriptLines lines{"cluster 2 extended", "timeout S1", "run 90ms",
                              "transfer S2",        "drop all",   "run 1ms"};
    verify::ModelCheckQuery query{.cluster = After(lines),
                                  .target_text = "S1 holds 1:key1=1",
                                  .bounds = {.max_new_terms = 0, .max_commands = 1}};
    const verify::Counterexample found = Asked(query).counterexample().value();
    CHECK(found.steps.size() == 2);
    CHECK(found.steps.front().main_description.english().find("transfer") != std::string::npos);
    CheckScriptsOf(found, TextOf(lines));
    Cluster later = query.cluster;
    CHECK(verify::ExecuteLines(later, found.Lines(verify::Captions::kNone)).ok());
    CHECK(later.options() == query.cluster.options());

    lines.insert(lines.begin() + 1, "set prevote on");
    query.cluster = After(lines);
    CHECK(Asked(query).answer() == Answer::kUndecided);
    query.bounds.max_clock_jumps = 1;
    CHECK(Asked(query).answer() == Answer::kYes);
}

TEST_CASE("explore: a read may see a put through a snapshot, after a restart or an installation") {
    const verify::Bounds restart{
        .max_commands = 1, .max_crashes = 1, .max_reads = 1, .max_snapshots = 1};
    CHECK(Explored(Held({"cluster 1 extended"}, restart), restart).status() ==
          verify::Explorer::Status::kNone);
    const verify::Bounds install{.max_new_terms = 0,
                                 .max_commands = 1,
                                 .max_heartbeats = 1,
                                 .max_reads = 1,
                                 .max_snapshots = 1};
    const Cluster start =
        Held({"cluster 1 learners 1 extended", "isolate S2", "timeout S1", "run 10ms"}, install);
    CHECK(Explored(start, install).status() == verify::Explorer::Status::kNone);
}

TEST_CASE("explore: the fingerprint tells snapshots apart by their data and configuration") {
    const auto voters = [](std::uint32_t count) {
        return InitialConfiguration({.voter_count = count}, NodeId{1});
    };
    std::set<std::uint64_t> prints;
    for (const auto& [count, data] : {std::pair(2U, "x=1\n"), {2U, "x=2\n"}, {3U, "x=1\n"}}) {
        DiskState disk{.hard_state = {.term = 1}};
        disk.log.ResetTo({1, 1});
        disk.snapshot = std::make_shared<const Snapshot>(
            Snapshot{{1, 1}, voters(count), 0, std::make_shared<const std::string>(data)});
        Node node(NodeId{1}, voters(2), {}, 1);
        node.Restart(disk);
        CHECK(prints.insert(Fingerprint().Add(node).value()).second);
    }
}

TEST_CASE(
    "explore: single-server changes are safe, but not without waiting for the previous change") {
    const verify::Bounds bounds{.max_new_terms = 1,
                                .max_timeouts = 1,
                                .max_membership_changes = 3,
                                .max_messages_in_flight = 2};
    verify::ScriptLines lines{"cluster 3 extended", "set membership single", "timeout S1",
                              "run 100ms"};
    CHECK(Explored(Held(lines, bounds), bounds).status() == verify::Explorer::Status::kNone);
    lines.emplace_back("break overlapping-changes");
    CHECK(Explored(Held(lines, bounds), bounds).status() == verify::Explorer::Status::kFound);
}

TEST_CASE("explore: a bug in one server is found, whichever server has it") {
    const verify::Bounds bounds{.max_new_terms = 1};
    for (const std::string server : {"S1", "S2", "S3"}) {
        const Cluster start =
            Held({"cluster 3 extended", "break vote-for-all on " + server}, bounds);
        const verify::Explorer explorer = Explored(start, bounds);
        REQUIRE(explorer.status() == verify::Explorer::Status::kFound);
        CHECK(verify::WitnessOf(start, explorer, {}).has_value());
    }
}

TEST_CASE("explore: the result does not depend on the slice size or the task order") {
    const verify::ModelCheckQuery query = verify::QueryOfText("break always-truncate", Cluster());
    const Cluster start = Held(query.setup_lines, query.bounds);
    const auto found = [&](std::size_t blocks, const ForEachTask& for_each) {
        verify::Explorer explorer(start, query.bounds, {}, 1U << 30U);
        while (explorer.Work(blocks, for_each) == verify::Explorer::Status::kSearching) continue;
        const verify::Witness run = verify::WitnessOf(start, explorer, {}).value();
        return std::pair(explorer.state_count(), run.final_cluster.last_event());
    };
    const auto backwards = [](std::size_t count, const auto& task) {
        while (count > 0) task(--count);
    };
    CHECK(found(1, nullptr) == found(32, nullptr));
    CHECK(found(1, nullptr) == found(32, backwards));
}

TEST_CASE("explore: the step where the bug matters is described with and without it") {
    const verify::Counterexample told =
        Asked(verify::QueryOfText("break vote-for-all", Cluster())).counterexample().value();
    const auto step = std::ranges::find_if(told.steps, &verify::Counterexample::Step::diverges);
    REQUIRE(step != told.steps.end());
    CHECK(step->buggy_event_text.english().find("rejected") == std::string::npos);
    CHECK(step->correct_event_text.english().find("rejected") != std::string::npos);
}

TEST_CASE("explore: each liveness bug has a lasso, and the correct protocol has none") {
    for (const BugSpec& spec : BugSpecs()) {
        const std::string& rule = spec.name;
        if (!spec.violates_liveness || !spec.model_check_case ||
            (IsQuickRun() && rule != "equal-timeouts"))
            continue;
        CAPTURE(rule);
        const verify::Counterexample told =
            Asked(verify::QueryOfText("break " + rule, Cluster())).counterexample().value();
        CHECK_FALSE(After(told.Lines(verify::Captions::kNone)).stalls().empty());
        CheckScriptsOf(told);
        CHECK(std::ranges::count_if(told.steps, &verify::Counterexample::Step::diverges) == 1);
    }
    CHECK(Asked({.setup_lines = {"cluster 3 extended"},
                 .bounds = {.max_steps = 2},
                 .checks_liveness = true})
              .answer() == Answer::kUndecided);
}

TEST_CASE("explore: the headline names each limit that the answer depends on") {
    const auto says = [](const verify::ModelCheckJob& job, const char* words) {
        return job.Headline().english().find(words) != std::string::npos;
    };
    const Cluster stalling = After({"cluster 3 extended", "break equal-timeouts"});
    CHECK(says(Asked({.cluster = stalling, .bounds = {.max_steps = 2}}), "Not checked: liveness"));
    CHECK_FALSE(says(Asked({.setup_lines = {"cluster 3 extended"}, .bounds = {.max_steps = 2}}),
                     "Not checked"));

    // The first attempt gets a quarter of the memory, which is less than one block needs.
    const verify::ModelCheckJob narrowed = Asked({.setup_lines = {"cluster 3 extended"},
                                                  .bounds = {.max_steps = 3},
                                                  .memory_limit_bytes = 2'000'000,
                                                  .retry_with_fewer_messages = true});
    CHECK(narrowed.answer() == Answer::kNo);
    CHECK(says(narrowed, "narrowed to 2 messages in flight"));
}

TEST_CASE("explore: a correct lease survives the clock drift that breaks an overlong one") {
    for (const bool broken : {false, true}) {
        const Cluster led = After({"cluster 3 extended", "set checkquorum on",
                                   broken ? "break lease-without-drift-bound" : "",
                                   "set clock manual", "timeout S1", "deliver all"});
        const verify::ModelCheckJob check_job = Asked({.cluster = led,
                                                       .bounds = {.max_new_terms = 1,
                                                                  .max_commands = 1,
                                                                  .max_reads = 1,
                                                                  .max_clock_jumps = 1,
                                                                  .max_messages_in_flight = 1}});
        CHECK(check_job.answer() == (broken ? Answer::kYes : Answer::kNo));
    }
}

TEST_CASE("explore: searches from the middle of a run, with a cut, a pause and a crash") {
    const Cluster here = After({"cluster 3 extended", "timeout S1", "run 90ms", "isolate S1",
                                "put x 1 to S1 no-session", "run 40ms", "pause S2", "crash S3"});
    const std::map<std::string, Answer> answers{
        {"two leaders", Answer::kYes},  {"S3 leads", Answer::kYes},
        {"entry 2 lost", Answer::kYes}, {"S2 commit 2 and S2 leader", Answer::kYes},
        {"entry 1 lost", Answer::kNo},  {"two leaders in one term", Answer::kNo},
        {"term 3", Answer::kNo},        {"entry 3 lost", Answer::kRefused},
        {"S4 leads", Answer::kRefused}, {"idle", Answer::kRefused},
        {"pigs fly", Answer::kRefused}};
    for (const auto& row : answers) {
        CAPTURE(row.first);
        const verify::ModelCheckJob check_job =
            Asked({.cluster = here, .target_text = row.first, .bounds = {.max_new_terms = 1}});
        REQUIRE(check_job.answer() == row.second);
        if (row.second != Answer::kYes) continue;
        Cluster later = here;
        CHECK(
            verify::ExecuteLines(later, check_job.counterexample()->Lines(verify::Captions::kNone))
                .ok());
        CHECK(std::get<verify::SearchTarget>(verify::ParseSearchTarget(row.first, here))
                  .HoldsIn(later));
        CHECK(later.options() == here.options());
    }
    CHECK(Asked(verify::QueryOfText("", After({"cluster 8 extended"}))).answer() ==
          Answer::kRefused);
}

TEST_CASE(
    "explore: a waiting request is a step, and the run replays without other client actions") {
    struct Case {
        verify::ScriptLines lines;
        std::string goal;
        Answer answer;
        verify::Bounds bounds{.max_new_terms = 1};
    };
    const std::string twice = "log S1 [1 1:x=1@C1 1:x=1@C1]";
    const Case cases[] = {
        {{"put x 1 no-session"}, "S1 holds 1:x=1", Answer::kYes},
        {{"put x 1 no-session"}, "S1 holds 1:x=2", Answer::kNo},
        {{"put x 1", "put y 2"}, "S2 holds 1:y=2", Answer::kYes, {.max_new_terms = 0}},
        // A client sends its command only after its session is open.
        {{"put x 1"}, "S1 holds 1:x=1 and not S1 commit 2", Answer::kNo, {.max_new_terms = 0}},
        {{"put x 1 no-session", "crash S1", "run 50ms"}, "S3 holds 2:x=1", Answer::kYes},
        // A request that is not retried reaches only its own server, although S2 and S3 are alike.
        {{"put x 1 to S3 no-session"}, "S1 holds 2:x=1", Answer::kYes},
        {{"put x 1 to S3 no-session"}, "S1 holds 1:x=1", Answer::kNo},
        {{"put x 1 no-session"}, twice, Answer::kNo, {.max_new_terms = 0}},
        {{"put x 1 no-session"}, twice, Answer::kYes, {.max_new_terms = 0, .max_retries = 1}},
        {{"put x 1", "run 100ms", "get x"}, "violation", Answer::kNo},
        {{"break read-own-state", "isolate S1", "timeout S2", "run 60ms", "put x 1 to S2",
          "run 60ms", "get x from S1 as C2"},
         "violation \"Linearizability\"",
         Answer::kYes,
         {.max_new_terms = 0}}};
    for (const Case& one : cases) {
        CAPTURE(one.goal);
        Cluster here = After({"cluster 3 extended", "timeout S1", "run 100ms"});
        REQUIRE(verify::ExecuteLines(here, one.lines).ok());
        const verify::ModelCheckJob check_job =
            Asked({.cluster = here, .target_text = one.goal, .bounds = one.bounds});
        CHECK_MESSAGE(check_job.answer() == one.answer, check_job.Headline().english());
        if (!check_job.counterexample()) continue;
        Cluster later = here;
        CHECK(
            verify::ExecuteLines(later, check_job.counterexample()->Lines(verify::Captions::kNone))
                .ok());
        CHECK(std::get<verify::SearchTarget>(verify::ParseSearchTarget(one.goal, here))
                  .HoldsIn(later));
        CHECK(later.options() == here.options());
        later.RunUntil(later.now() + 5 * kSecond);
        const bool crashed = !later.servers().front().up();
        CHECK((crashed || std::ranges::none_of(later.requests(), &Request::waiting)));
    }
}

TEST_CASE("explore: it says that it omits the no-op for a membership change") {
    const verify::ModelCheckJob job = Asked(
        {.setup_lines = {"cluster 2"}, .bounds = {.max_membership_changes = 1, .max_steps = 4}});
    CHECK(job.answer() == Answer::kUndecided);
    CHECK(job.Headline().english().find("the no-op") != std::string::npos);
}

TEST_CASE("explore: what the search does not model is named, and the answer is then undecided") {
    const std::pair<std::string, verify::ScriptLines> cases[] = {
        {"scheduled", {"at 1s crash S2"}},
        {"load", {"load 10/s"}},
        {"requests", {"set latency 1s", "load 1000/s for 9ms", "run 10ms"}},
        {"forwarding", {"set forward on", "put x 1 to S2"}},
        {"sessions", {"set sessions 1", "put x 1", "register C2", "put x 2"}},
        {"duplicates", {"heartbeat S1", "duplicate"}},
        {"apply", {"set apply manual"}},
        {"compaction", {"set snapshot-every 1"}},
        {"unsent", {"set client-retry off", "crash S1", "put x 1"}},
        {"timers", {"set checkquorum on"}},
        {"timers", {"add S3"}}};
    const auto ask = [](const verify::ScriptLines& lines) {
        Cluster here = After({"cluster 2 extended", "timeout S1", "run 100ms"});
        REQUIRE(verify::ExecuteLines(here, lines).ok());
        const std::uint32_t steps = lines.front() == "set sessions 1" ? 9 : 2;
        return Asked({.cluster = here,
                      .target_text = "term 9",
                      .bounds = {.max_new_terms = 0, .max_steps = steps}});
    };
    for (const auto& row : cases) {
        CAPTURE(row.first);
        const verify::ModelCheckJob check_job = ask(row.second);
        CHECK(check_job.answer() == Answer::kUndecided);
        REQUIRE_FALSE(check_job.omissions().empty());
        const verify::Omission& first = check_job.omissions().front();
        CHECK(first.name == row.first);
        CHECK(check_job.Headline().english().find(first.text.english()) != std::string::npos);
    }
    // These cannot matter within the bounds.
    for (const std::string line :
         {"at 1s expect leader", "set snapshot-every 50", "set forward on", "transfer S2"})
        CHECK_MESSAGE(ask({line}).answer() == Answer::kNo, line);
}

TEST_CASE("explore: a pre-candidate can be found in the last term that the bounds allow") {
    const Cluster here =
        After({"cluster 3 extended", "set prevote log-only", "timeout S1", "run 100ms"});
    CHECK(Asked({.cluster = here, .target_text = "S2 precandidate", .bounds = {.max_new_terms = 0}})
              .answer() == Answer::kYes);
}

TEST_CASE(
    "explore: as in the simulator, a restart applies nothing even with bug apply-when-appended") {
    const Cluster here = After(
        {"cluster 3 extended", "break apply-when-appended", "timeout S1", "run 100ms", "drop all"});
    const verify::Bounds bounds{.max_new_terms = 0, .max_crashes = 1};
    CHECK(Asked({.cluster = here, .target_text = "not S1 applied 1", .bounds = bounds}).answer() ==
          Answer::kYes);
}

TEST_CASE("explore: symmetry reduction does not merge a server that the goal names") {
    for (const std::string server : {"S1", "S3", "S5"}) {
        CHECK(Asked(verify::QueryOfText(server + " leads", Cluster()))
                  .counterexample()
                  .value()
                  .steps.size() == 5);
    }
}

TEST_CASE("explore: the answer is undecided if memory runs out") {
    CHECK(Asked({.setup_lines = {"cluster 3 extended"},
                 .bounds = {.max_new_terms = 7},
                 .memory_limit_bytes = 1U << 20U})
              .answer() == Answer::kUndecided);
}

}  // namespace raft::sim::explore_test
