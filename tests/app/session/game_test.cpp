// Tests the sandbox games.
//
// In the challenge, a rule is credited once its absence would have caused a violation, and no
// allowed move violates a property. A secretly disabled rule must be discoverable and never named.
// Uses the bug scenarios, hand-written attacks and random ones.
#include "raft/course/referee.h"

#include <doctest/doctest.h>

#include <regex>
#include <set>
#include <string>
#include <vector>

#include "app/session/link.h"
#include "app/session/session_file.h"
#include "raft/sim/events/describe.h"
#include "raft/sim/history/history_script.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/lesson_commands.h"
#include "raft/sim/script/protocol_commands.h"
#include "raft/sim/script/script.h"
#include "raft/sim/script/setup_commands.h"
#include "render/views/views.h"
#include "tests/app/helpers.h"

namespace app::game_test {

namespace views = render::views;

namespace {

using raft::Bug;
using raft::sim::Command;
using raft::sim::History;
using raft::sim::SetBug;

// A rule, and the scenario that shows the violation caused by its absence.
struct Demonstration {
    Bug bug{};
    std::string id{};
};

std::vector<Demonstration> Demonstrations() {
    std::vector<Demonstration> all;
    for (const raft::course::Scenario& one : session::Scenarios()) {
        const auto bug = raft::sim::BugNamed(one.topic_and_misconception_codes.front());
        if (bug && one.lesson_number.empty()) all.push_back({*bug, one.id});
    }
    REQUIRE(all.size() >= 16);
    return all;
}

session::Session Opened(const std::string& id) {
    auto loaded = session::LoadBuiltin(id);
    REQUIRE_MESSAGE(loaded.ok(), id);
    return session::Session(std::move(loaded.value()));
}

// Advances until the session has analyzed every action.
void Think(session::Session& session) {
    do {
        session.Advance(0);
    } while (session.lesson().referee().game().is_replaying_actions);
}

void Type(session::Session& session, const std::string& commands) {
    const auto script = std::get<raft::sim::Script>(raft::sim::ParseScript(commands));
    for (const auto& line : script.lines) {
        const auto status = session.Do(line.command);
        CHECK_MESSAGE(status.ok(), line.text << ": " << status.error().english());
    }
}

}  // namespace

// ---- The challenge ----

TEST_CASE("games: the daily game is named after the date, and is reproducible") {
    const session::Session today = Opened("missing:today");
    CHECK(std::regex_match(today.script().path_or_id, std::regex("missing:\\d{4}-\\d\\d-\\d\\d")));
    CHECK(StateOf(today.cluster()) == StateOf(Opened(today.script().path_or_id).cluster()));
}

TEST_CASE("challenge: each bug's demonstration is stopped by the corresponding rule") {
    for (const auto& [bug, id] : Demonstrations()) {
        if (!raft::sim::SpecOf(bug).is_in_challenge) continue;
        const std::string name = raft::sim::BugName(bug);
        CAPTURE(name);
        session::Session shown = Opened(id);
        shown.document().FinishScript();
        // Replay the same actions with the rule in force.
        const History& there = shown.history();
        History here(*there.branches().front().checkpoints.front().cluster);
        for (const raft::sim::HistoryAction* act : ActionsTo(there, there.cursor())) {
            if (act->command.Is<SetBug>()) continue;
            here.RunUntil(act->position.at);
            (void)here.Do(act->command);
        }
        here.RunUntil(there.now());
        REQUIRE(here.cluster().violations().empty());

        raft::course::PreventedViolationFinder what_if;
        CHECK_FALSE(what_if.CatchUp(here, [] { return false; }));
        std::string found;
        for (const raft::course::PreventedViolationFinder::Finding& one : what_if.findings()) {
            found += std::string(" ") + raft::sim::BugName(one.bug);
        }
        CHECK_MESSAGE((found + " ").find(" " + std::string(raft::sim::BugName(bug)) + " ") !=
                          std::string::npos,
                      "found:" << found);
    }
}

TEST_CASE("challenge: typical attacks show which rule stopped them, and how") {
    struct Attack {
        std::string row;
        std::string commands;
    };
    const std::vector<Attack> attacks = {
        // A server with an outdated log starts an election.
        {"vote-without-log-check",
         "run until leader\nisolate S5\nrun 500ms\nheal\ntimeout S5\nrun 300ms\n"},
        // A voter restarts, and gets a second RequestVote in the same term.
        {"forget-vote",
         "run until leader\nrun 100ms\npartition {S1 S3 S4} {S2 S5}\ntimeout S1\n"
         "run until leader S1\ncrash S3\nheal\npartition {S2 S3 S5} {S1 S4}\nrestart S3\n"
         "timeout S2\nrun 100ms\n"},
        // An isolated leader accepts a write, then rejoins.
        {"commit-own-log",
         "run until leader S4\nrun 50ms\nisolate S4\nput x 1 to S4\nrun 600ms\nheal\n"
         "run 500ms\n"},
    };
    for (const Attack& attack : attacks) {
        CAPTURE(attack.row);
        session::Session session = Opened("dare");
        Type(session, attack.commands);
        Think(session);
        const raft::course::Game& game = session.lesson().referee().game();
        const auto stopped = std::find_if(
            game.prevented_violations.begin(), game.prevented_violations.end(),
            [&](const auto& one) { return raft::sim::BugName(one.bug) == attack.row; });
        std::string all;
        for (const auto& one : game.prevented_violations)
            all += std::string(" ") + raft::sim::BugName(one.bug);
        CHECK_MESSAGE(stopped != game.prevented_violations.end(), "stopped by" << all);
        CHECK(session.cluster().violations().empty());
        if (stopped == game.prevented_violations.end()) continue;

        const std::string before = StateOf(session.cluster());
        session.Apply(views::ReplayWithoutRule{
            static_cast<std::size_t>(stopped - game.prevented_violations.begin())});
        REQUIRE(&session.visible_session() != &session);
        std::string last;
        for (int presses = 0; &session.visible_session() != &session; ++presses) {
            REQUIRE(presses < 20);
            const std::string text = session.visible_session().narration().text.english();
            if (!text.empty()) last = text;
            session.Apply(views::NarratorRequest{views::NarratorRequest::Kind::kNext});
        }
        CHECK(last == stopped->violation_detail.english() + ".");
        CHECK(StateOf(session.cluster()) == before);
    }
}

TEST_CASE("challenge: no allowed action causes a violation") {
    constexpr std::uint64_t kSessions = 60;
    std::size_t done = 0;
    for (std::uint64_t seed = 1; seed <= kSessions; ++seed) {
        CAPTURE(seed);
        session::Session session = Opened("dare");
        raft::verify::FuzzOptions options;
        options.server_count = 5;
        const auto drawn = raft::verify::RunFuzzer(seed, options).script.commands;
        for (const auto& [at, command] : drawn) {
            if (KindOf(command) == raft::sim::CommandKind::kNewCluster) continue;
            session.document().SkipTo(at);
            done += session.Do(command).ok() ? 1 : 0;
            // The player may fire any timer at any time.
            const raft::NodeId anybody{static_cast<std::uint32_t>((done + seed) % 5 + 1)};
            if (done % 7 == 0) (void)session.Do(raft::sim::FireTimeout{anybody});
        }
        CHECK(session.cluster().violations().empty());
    }
    CHECK(done > kSessions * 20);
}

TEST_CASE("challenge: faults outside Raft's model are refused, even if scheduled") {
    for (const char* const line :
         {"wipe S1", "edit S1 term 9", "break count-old-terms", "set hidden-rule 7",
          "get x mode lease", "at 3s wipe S2", "given S1 term 9", "fix count-old-terms",
          "inject TimeoutNow S1 -> S2 term=1"}) {
        CAPTURE(std::string(line));
        session::Session session = Opened("dare");
        session.Apply(views::RunCommandText{line});
        CHECK(session.document().notice().text.english().starts_with(
            "not allowed in this challenge: "));
        CHECK_FALSE(session.document().modified());
    }
}

// ---- One rule is missing ----

namespace {

// Returns the first game number that hides `bug`.
std::uint32_t NumberHiding(Bug bug) {
    std::uint32_t number = 1;
    while (raft::sim::HiddenBug(number) != bug) number += 1;
    return number;
}

// Returns every text that the program can output about a session.
std::string AllOutputOf(session::Session& session) {
    std::string all =
        session::SessionText(session) + StateOf(session.cluster()) + Joined(EventsOf(session));
    History& history = session.history();
    for (const auto& event : history.Events(history.branch(), 1, session.cluster().last_event())) {
        for (std::size_t i = 0; i < raft::Languages().size(); ++i) {
            const auto said = Describe(event, static_cast<raft::Language>(i));
            all += said.text + " " + said.rule_text + "\n";
        }
        all += ToJsonLine(session::EventJson(event)) + "\n";
    }
    return all;
}

}  // namespace

TEST_CASE("missing rule: each hidden bug has a visible effect, and no output names it") {
    const std::regex row("\\bG[0-9]");
    for (const auto& [bug, id] : Demonstrations()) {
        if (!raft::sim::CanBeHidden(bug)) continue;
        const std::string name = raft::sim::BugName(bug);
        CAPTURE(name);
        auto loaded = session::LoadBuiltin(id);
        REQUIRE(loaded.ok());
        session::LoadedScript& script = loaded.value();
        script.path_or_id = "test.raft";
        script.title = raft::LocalizedText("A test");
        auto& lines = script.script.lines;
        std::erase_if(lines, [](const raft::sim::Script::Line& line) {
            return line.command.Is<raft::sim::Say>();
        });
        for (auto& line : lines) {
            if (!line.command.Is<SetBug>()) continue;
            line.command = raft::sim::SetOption{.name = raft::sim::OptionName::kHiddenRule,
                                                .count = NumberHiding(bug)};
            line.text = raft::sim::Print(line.command);
        }
        session::Session session(script);
        session.document().FinishScript();
        const std::string problem = session.document().script_problem()
                                        ? session.document().script_problem()->message.english()
                                        : "";
        CHECK_MESSAGE(problem.empty(), problem);
        CHECK(session.cluster().violations().size() + session.cluster().stalls().size() > 0);

        const std::string all = AllOutputOf(session);
        std::smatch named;
        std::string where;
        if (std::regex_search(all, named, row)) {
            where = all.substr(static_cast<std::size_t>(named.position(0)), 120);
        }
        CHECK_MESSAGE(where.empty(), where);
        CHECK(all.find(raft::sim::BugName(bug)) == std::string::npos);
        CHECK(session.cluster().options().node.bugs.empty());
    }
}

TEST_CASE("missing rule: the date determines the game") {
    std::set<Bug> bugs;
    for (int day = 10; day < 29; ++day) {
        const std::string id = "missing:2026-12-" + std::to_string(day);
        const session::Session one = Opened(id);
        CHECK(StateOf(one.cluster()) == StateOf(Opened(id).cluster()));
        bugs.insert(raft::sim::HiddenBug(one.cluster().options().hidden_bug_seed));
    }
    CHECK(bugs.size() > 5);
    for (const char* const wrong : {"missing:", "missing:x", "missing:0", "missing:123456789012"}) {
        CHECK_FALSE(session::LoadBuiltin(wrong).ok());
    }
    CHECK(session::LoadBuiltin(session::ResolveGameId("missing:today")).ok());
    CHECK(session::LoadBuiltin(session::ResolveGameId("missing:new")).ok());
}

TEST_CASE("missing rule: faults and wrong guesses are counted, and the result reproduces the run") {
    session::Session session = Opened("missing:7");
    const Bug hidden = raft::sim::HiddenBug(session.cluster().options().hidden_bug_seed);
    const Bug other = hidden == Bug::kForgetVote ? Bug::kRetryWithoutSession : Bug::kForgetVote;
    Type(session, "run until leader\ncrash S2\nrun 100ms\nrestart S2\ncut S1 S3\nput x 1\n");
    Think(session);
    CHECK(session.lesson().referee().game().fault_count == 2);
    session.Apply(views::GuessMissingRule{other});
    session.Apply(views::GuessMissingRule{other});
    Think(session);
    CHECK(session.lesson().referee().game().fault_count == 3);
    CHECK(session.lesson().referee().game().wrong_guesses == std::vector<Bug>{other});
    CHECK(views::ResultOf(session.lesson().referee().game(), {}).empty());

    session.Apply(views::GuessMissingRule{hidden});
    CHECK(session.lesson().referee().game().found_bug == hidden);
    CHECK(views::ResultOf(session.lesson().referee().game(), {}) ==
          "Raftarium 7: bug found with a score of 3.");
    const auto link = session::LinkNavigator::LinkToCurrentState(session);
    REQUIRE(link.ok());
    CHECK(link.value().scenario_id == "missing:7");
    auto script = ScriptOf(link.value());
    REQUIRE(script.ok());
    auto there = session::LinkNavigator::At(link.value(), std::move(script.value()));
    REQUIRE(there.ok());
    CHECK(StateOf(there.value().cluster()) == StateOf(session.cluster()));
    Think(there.value());
    CHECK(there.value().lesson().referee().game().fault_count == 2);

    session.Apply(views::RunCommandText{"fix count-old-terms"});
    CHECK(
        session.document().notice().text.english().starts_with("not allowed in this challenge: "));
}

TEST_CASE("missing rule: every fault and changed setting counts, even if scheduled") {
    for (const std::string line : {"stop S2", "like etcd", "at 5s crash S2", "at 5s set loss 9%"}) {
        CAPTURE(line);
        session::Session session = Opened("missing:7");
        Type(session, "run until leader\nat 4s put x 1\n" + line + "\n");
        Think(session);
        CHECK(session.lesson().referee().game().fault_count == 1);
    }
}

}  // namespace app::game_test
