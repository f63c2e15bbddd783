// Tests that every generated exercise is playable and that its expected answer is correct (§3.5,
// §3.6).
//
// Uses 1,000 seeds per kind, a third at each level. Answers are checked by independent comparisons
// of logs, terms and majorities.
#include "raft/course/practice/practice.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "raft/course/practice/exam.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/commands/expect_commands.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/commands/time_commands.h"
#include "raft/sim/script/script.h"
#include "tests/raft/sim/helpers.h"
#include "tests/seeds.h"
#include "tests/translation_checks.h"

namespace raft::sim::practice_test {

namespace {

const std::uint64_t kSeeds = Scaled(200);

// ---- Playing a script ----

// Runs `lines`, starting at `from`. Every line must succeed.
void Play(Cluster& cluster, const std::vector<Script::Line>& lines, std::size_t from = 0) {
    for (std::size_t i = from; i < lines.size(); ++i) {
        const Status status = cluster.Do(lines[i].command);
        cluster.ClearEvents();
        if (!status.ok())
            FAIL_CHECK(lines[i].line_number, ": ", lines[i].text, ": ", status.error().english());
    }
}

// Consecutive seeds have different levels.
std::string ExerciseText(course::Exercise exercise, std::uint64_t seed) {
    return course::MakeQuestion(exercise, seed, 1 + seed % course::kLevelCount).script;
}

struct Played {
    std::string text{};
    Script script{};
    Cluster asked{};  // The state at the question or task.
    std::size_t question = 0;
    std::vector<Choice> choices{};

    [[nodiscard]] const Choice& right() const {
        return *std::find_if(choices.begin(), choices.end(), [](const Choice& choice) {
            return choice.verdict == Choice::Verdict::kRight;
        });
    }
};

// Returns a scene's commands without its narration.
std::string RunIn(const std::vector<Script::Line>& lines) {
    std::string run;
    for (const Script::Line& line : lines) {
        if (KindOf(line.command) != CommandKind::kSilentAction &&
            KindOf(line.command) != CommandKind::kLesson)
            run += line.text + "\n";
    }
    return run;
}

// A scene must advance time, have narration, and check it with `expect`.
void CheckScene(const Script::NamedScene& scene) {
    const auto count = [&](std::string_view word) {
        return std::count_if(scene.lines.begin(), scene.lines.end(),
                             [&](const auto& line) { return line.text.starts_with(word); });
    };
    CAPTURE(scene.name);
    CHECK(count("say ") >= 1);
    CHECK(count("say ") <= 3);
    CHECK(count("expect ") >= 1);
    CHECK(count("run ") >= 1);
}

// Parses it, and plays its main line and every scene.
Played PlayAll(course::Exercise exercise, std::uint64_t seed) {
    Played played{.text = ExerciseText(exercise, seed)};
    auto parsed = ParseScript(played.text);
    const auto* const error = std::get_if<SyntaxError>(&parsed);
    REQUIRE_MESSAGE(error == nullptr, error->error.english());
    played.script = std::get<Script>(std::move(parsed));

    const std::vector<Script::Line>& lines = played.script.lines;
    const auto asks = [](const Script::Line& line) {
        return line.command.As<Question>() || line.command.As<Task>();
    };
    const auto question = std::find_if(lines.begin(), lines.end(), asks);
    REQUIRE(question != lines.end());
    CHECK(std::count_if(lines.begin(), lines.end(), asks) == 1);
    played.question = static_cast<std::size_t>(question - lines.begin());
    Play(played.asked, {lines.begin(), question});
    CHECK(played.asked.violations().empty());
    Cluster rest = played.asked;
    Play(rest, lines, played.question);
    CHECK(rest.violations().empty());

    for (const Script::Line& line : lines) {
        if (const auto* choice = line.command.As<Choice>()) played.choices.push_back(*choice);
    }
    std::set<std::string> runs;
    for (const Script::NamedScene& scene : played.script.scenes) {
        // Its scene is a whole counterexample or, for a harmless change, only the reason.
        if (exercise != course::Exercise::kWhatGoesWrong) CheckScene(scene);
        runs.insert(RunIn(scene.lines));
        Cluster cluster = played.asked;
        Play(cluster, scene.lines);
        CHECK(std::any_of(played.choices.begin(), played.choices.end(),
                          [&](const Choice& choice) { return choice.scene_name == scene.name; }));
    }
    CHECK(runs.size() == played.script.scenes.size());
    return played;
}

void CheckChoices(const Played& played) {
    std::size_t right = 0;
    for (const Choice& choice : played.choices) {
        right += choice.verdict == Choice::Verdict::kRight ? 1 : 0;
        const bool wrong = choice.verdict == Choice::Verdict::kWrong;
        CHECK(wrong == (!choice.scene_name.empty() || !choice.feedback.empty()));
    }
    CHECK(right == 1);
}

// Returns the last `focus` before the question.
ScreenTargets PointedAt(const Played& played) {
    ScreenTargets targets;
    for (std::size_t i = 0; i < played.question; ++i) {
        if (const auto* focus = played.script.lines[i].command.As<Focus>())
            targets = focus->targets;
    }
    return targets;
}

// Checks the correct set of servers, that no set occurs twice, and that there is a catch-all
// choice.
void CheckSets(const Played& played, const std::vector<NodeId>& right) {
    CheckChoices(played);
    CHECK(played.right().targets.servers == right);
    std::set<std::vector<NodeId>> sets;
    for (const Choice& choice : played.choices) sets.insert(choice.targets.servers);
    CHECK(sets.size() == played.choices.size());
    CHECK(sets.count({}) == 1);
}

// ---- An independent model of the rules ----

// Each entry is a term and its content as text.
using PlainEntry = std::pair<std::uint64_t, std::string>;
using PlainLog = std::vector<PlainEntry>;

PlainLog PlainOf(const Cluster& cluster, NodeId id) {
    PlainLog plain;
    const Log& log = cluster.server(id).node().log();
    for (std::uint64_t i = 1; i <= log.last_index(); ++i) {
        plain.emplace_back(log.At(i).term, PrintEntryContent(log.At(i)));
    }
    return plain;
}

// "[1 1 3]".
std::string PlainTerms(const PlainLog& log) {
    std::string terms = "[";
    for (const PlainEntry& entry : log) {
        terms += (terms.size() > 1 ? " " : "") + std::to_string(entry.first);
    }
    return terms + "]";
}

// Whether a voter with log `b` would vote for log `a`.
bool AsGood(const PlainLog& a, const PlainLog& b) {
    const std::uint64_t last_a = a.empty() ? 0 : a.back().first;
    const std::uint64_t last_b = b.empty() ? 0 : b.back().first;
    return last_a != last_b ? last_a > last_b : a.size() >= b.size();
}

// Whether a majority would vote for it, once its term is high enough.
bool CouldWin(const Cluster& cluster, NodeId candidate, std::optional<NodeId> unheard = {}) {
    if (!cluster.server(candidate).up()) return false;
    const PlainLog own = PlainOf(cluster, candidate);
    std::size_t votes = 0;
    for (const Server& voter : cluster.servers()) {
        if (!voter.up() || voter.id() == unheard) continue;
        if (AsGood(own, PlainOf(cluster, voter.id()))) ++votes;
    }
    return 2 * votes > cluster.servers().size();
}

// Counts how often each answer is the correct one, to check that the exercises vary.
class Tally {
  public:
    void Count(const std::string& answer) { ++counts_[answer]; }
    // Checks that at least `answers` answers occur, each at least `least` times in a thousand.
    void CheckEach(std::size_t answers, std::uint64_t least) const {
        std::string all;
        for (const auto& [answer, count] : counts_) {
            all += answer + ": " + std::to_string(count) + "; ";
        }
        INFO(all);
        // With few seeds, some answers may be missing by chance.
        CHECK(counts_.size() >= (kSeeds < 200 ? 1 : answers));
        const std::uint64_t share = least * kSeeds / 1'000;
        const std::uint64_t enough = share < 20 ? 1 : share;
        for (const auto& [answer, count] : counts_) CHECK(count >= enough);
    }

  private:
    std::map<std::string, std::uint64_t> counts_{};
};

// ---- Each kind of exercise ----

TEST_CASE("who can win: the answer is exactly the servers that a majority would vote for") {
    Tally winners;
    Tally members;
    std::uint64_t astray = 0;  // Exercises in which a server with a longer log cannot win.
    for (std::uint64_t seed = 0; seed < kSeeds; ++seed) {
        CAPTURE(seed);
        const Played played = PlayAll(course::Exercise::kWhoCanWin, seed);
        const auto& servers = played.asked.servers();
        std::vector<NodeId> right;
        for (const Server& server : servers) {
            if (CouldWin(played.asked, server.id())) right.push_back(server.id());
        }
        CheckSets(played, right);

        // The narration names every possible winner.
        std::string said;
        for (const Script::Line& line : played.script.lines) {
            if (const auto* say = line.command.As<Say>()) said += say->text.english();
        }
        for (const NodeId id : right) CHECK(said.find(PrintServer(id)) != std::string::npos);

        const auto length = [&](NodeId id) { return PlainOf(played.asked, id).size(); };
        const std::size_t shortest = length(*std::ranges::min_element(right, {}, length));
        astray += std::ranges::any_of(servers, [&](const Server& server) {
            return server.up() && length(server.id()) > shortest &&
                   !CouldWin(played.asked, server.id());
        });
        winners.Count(std::to_string(right.size()) + " of " + std::to_string(servers.size()));
        for (const NodeId id : right) members.Count(PrintServer(id));
    }
    winners.CheckEach(5, 20);
    members.CheckEach(5, 100);
    CHECK(2 * astray > kSeeds);
}

TEST_CASE("who can win: the explanation ends before the winner's first heartbeat arrives") {
    for (std::uint64_t seed = 0; seed < kSeeds / 4; ++seed) {
        CAPTURE(seed);
        const Played played = PlayAll(course::Exercise::kWhoCanWin, seed);
        Cluster cluster;
        Play(cluster, played.script.lines);
        const NodeId winner = cluster.leader().value();
        for (const Server& server : cluster.servers()) {
            if (server.up() && server.id() != winner) CHECK(server.node().leader() != winner);
        }
    }
}

// Returns the last index that the leader may commit: of its term, and on a majority that it can
// hear.
std::uint64_t MayCommit(const Cluster& cluster, NodeId leader) {
    const PlainLog own = PlainOf(cluster, leader);
    std::uint64_t may = cluster.server(leader).node().commit_index();
    for (std::uint64_t index = may + 1; index <= own.size(); ++index) {
        if (own[index - 1].first != cluster.server(leader).node().current_term()) continue;
        std::size_t copies = 0;
        for (const Server& server : cluster.servers()) {
            const PlainLog log = PlainOf(cluster, server.id());
            const auto end = static_cast<std::ptrdiff_t>(index);
            if (server.id() != leader && cluster.network().IsCut(server.id(), leader)) continue;
            if (log.size() < index) continue;
            if (std::equal(own.begin(), own.begin() + end, log.begin())) ++copies;
        }
        if (2 * copies > cluster.servers().size()) may = index;
    }
    return may;
}

// Returns the times of all message losses, up to the end of the first `run` after the question.
std::vector<Micros> LossesAround(const Played& played) {
    std::vector<Micros> losses;
    Cluster cluster;
    for (std::size_t i = 0; i < played.script.lines.size(); ++i) {
        const Command& command = played.script.lines[i].command;
        REQUIRE(cluster.Do(command).ok());
        for (const Event& event : cluster.events()) {
            const auto* const message = std::get_if<MessageEvent>(&event.body);
            const bool lost = message != nullptr && message->fate == MessageFate::kLost;
            if (lost) losses.push_back(event.at);
        }
        cluster.ClearEvents();
        if (i > played.question && command.Is<RunFor>()) break;
    }
    return losses;
}

TEST_CASE("what may be applied: the answer is the last current-term entry on a majority") {
    Tally outcomes;
    Tally entries;
    Tally ends;
    for (std::uint64_t seed = 0; seed < kSeeds; ++seed) {
        CAPTURE(seed);
        const Played played = PlayAll(course::Exercise::kWhatMayBeApplied, seed);
        CheckChoices(played);
        const NodeId leader = played.right().targets.entries.at(0).server;
        const std::uint64_t right = played.right().targets.entries.at(0).index;
        CHECK(right == MayCommit(played.asked, leader));
        // Every entry of the leader is a choice.
        CHECK(played.choices.size() == PlainOf(played.asked, leader).size() + 1);

        // No loss marker may be visible while the acknowledgements are shown.
        for (const Micros at : LossesAround(played)) {
            CHECK(at + 45 * kMillisecond < played.asked.now());
        }

        const auto& scenes = played.script.scenes;
        const bool trap = std::any_of(scenes.begin(), scenes.end(), [](const auto& scene) {
            return scene.name == "count copies";
        });
        const bool more = right > played.asked.server(leader).node().commit_index();
        outcomes.Count(trap ? "older term" : more ? "goes on" : "stays");
        entries.Count(std::to_string(right));
        const std::size_t last = PlainOf(played.asked, leader).size();
        if (more) ends.Count(right == last ? "at the last entry" : "before it");
    }
    outcomes.CheckEach(3, 100);
    entries.CheckEach(4, 5);
    ends.CheckEach(2, 50);
}

// Returns true if the two logs violate Log Matching.
bool Clash(const PlainLog& a, const PlainLog& b) {
    bool differ = false;
    for (std::size_t i = 0; i < std::min(a.size(), b.size()); ++i) {
        const bool same = a[i].first == b[i].first;
        if (same && differ) return true;
        differ = differ || !same;
    }
    return false;
}

// From "[1 1 3]".
PlainLog FromTerms(const std::string& terms) {
    REQUIRE(terms.starts_with('['));
    REQUIRE(terms.ends_with(']'));
    PlainLog log;
    for (std::size_t at = 0; at != std::string::npos; at = terms.find(' ', at + 1)) {
        log.emplace_back(std::stoull(terms.substr(at + 1)), "");
    }
    return log;
}

TEST_CASE("can this log exist: only the correct choice satisfies Log Matching") {
    Tally places;
    for (std::uint64_t seed = 0; seed < kSeeds; ++seed) {
        CAPTURE(seed);
        const Played played = PlayAll(course::Exercise::kCanThisLogExist, seed);
        CheckChoices(played);
        for (std::size_t i = 0; i < played.choices.size(); ++i) {
            const Choice& choice = played.choices[i];
            const PlainLog log = FromTerms(choice.text.english());
            const auto& servers = played.asked.servers();
            const bool conflicting_event =
                std::any_of(servers.begin(), servers.end(), [&](const auto& other) {
                    return other.up() && Clash(log, PlainOf(played.asked, other.id()));
                });
            const bool right = choice.verdict == Choice::Verdict::kRight;
            CHECK(conflicting_event == !right);
            if (right) places.Count(std::to_string(i));
        }
    }
    places.CheckEach(4, 50);  // Most exercises have only three choices.
}

// Fig. 3.1, AppendEntries, receiver: steps 2 to 4.
std::string Expected(const Cluster& cluster, NodeId leader, NodeId follower) {
    PlainLog log = PlainOf(cluster, follower);
    for (const InFlightMessage* const flight : cluster.network().InFlight()) {
        if (flight->message.from != leader || flight->message.to != follower) continue;
        const auto& append = std::get<AppendEntries>(flight->message.body);
        const std::size_t prev = append.prev_log.index;
        if (log.size() < prev || log[prev - 1].first != append.prev_log.term) {
            return "Failure; log " + PlainTerms(log);
        }
        for (std::size_t i = 0; i < append.entries.size(); ++i) {
            const Entry& entry = append.entries[i];
            if (log.size() > prev + i && log[prev + i].first != entry.term) log.resize(prev + i);
            if (log.size() <= prev + i) log.emplace_back(entry.term, PrintEntryContent(entry));
        }
        return "Success; log " + PlainTerms(log);
    }
    return "nothing arrives";
}

TEST_CASE("what does it answer: the answer follows the AppendEntries receiver rules") {
    Tally places;
    Tally outcomes;
    for (std::uint64_t seed = 0; seed < kSeeds; ++seed) {
        CAPTURE(seed);
        const Played played = PlayAll(course::Exercise::kWhatDoesItAnswer, seed);
        CheckChoices(played);
        CHECK(played.choices.size() >= 3);
        const MessageFilter filter = PointedAt(played).message_filter.value();
        const std::string right = played.right().text.english();
        CHECK(right == Expected(played.asked, filter.from.value(), filter.to.value()));

        const std::string own = PlainTerms(PlainOf(played.asked, filter.to.value()));
        const std::string log = right.substr(right.find('['));
        outcomes.Count(right.starts_with("Failure")                     ? "refuses"
                       : log == own                                     ? "has it"
                       : log.starts_with(own.substr(0, own.size() - 1)) ? "adds"
                                                                        : "replaces");
        const auto at = std::find_if(
            played.choices.begin(), played.choices.end(),
            [](const Choice& choice) { return choice.verdict == Choice::Verdict::kRight; });
        places.Count(std::to_string(at - played.choices.begin()));
    }
    outcomes.CheckEach(4, 100);
    places.CheckEach(4, 50);
}

// Returns the commands of the "# other way:" comment after the task.
std::vector<std::string> OtherWay(const std::string& text) {
    constexpr std::string_view kMark = "# other way: ";
    std::vector<std::string> lines;
    std::size_t at = text.find(kMark);
    REQUIRE(at != std::string::npos);
    at += kMark.size();
    const std::size_t end = text.find('\n', at);
    while (at < end) {
        const std::size_t next = std::min(text.find("; ", at), end);
        lines.push_back(text.substr(at, next - at));
        at = next + 2;
    }
    return lines;
}

TEST_CASE("the old leader's commit: exactly the servers that can win solve the task") {
    Tally leaders;
    Tally ways;
    for (std::uint64_t seed = 0; seed < kSeeds; ++seed) {
        CAPTURE(seed);
        const Played played = PlayAll(course::Exercise::kOldLeaderCommits, seed);
        const Task& task = *played.script.lines[played.question].command.As<Task>();
        Cluster begun = played.asked;
        CHECK(!begun.Do(ExpectCondition{task.goal}).ok());
        const NodeId old = played.asked.leader().value();
        leaders.Count(PrintServer(old));

        std::size_t able = 0;
        for (const Server& server : played.asked.servers()) {
            if (server.id() == old) continue;
            Cluster cluster = played.asked;
            REQUIRE(cluster.Do(FireTimeout{server.id()}).ok());
            const bool reached = cluster.Do(RunUntilHolds{task.goal, kSecond}).ok();
            CHECK(reached == CouldWin(played.asked, server.id(), old));
            able += reached ? 1 : 0;
        }
        ways.Count(std::to_string(able) + " of " + std::to_string(begun.servers().size()));

        Cluster other = played.asked;
        for (const std::string& line : OtherWay(played.text)) CHECK(Try(other, line).ok());
        CHECK(other.Do(ExpectCondition{task.goal}).ok());
    }
    leaders.CheckEach(5, 100);
    ways.CheckEach(3, 100);
}

// Returns whether the recipient grants `request` (§3.4, §3.6.1).
bool Votes(const Cluster& cluster, const Message& request) {
    const Node& voter = cluster.server(request.to).node();
    const bool spent = voter.current_term() == request.term && voter.voted_for().has_value();
    return voter.current_term() <= request.term && !spent &&
           AsGood(PlainOf(cluster, request.from), PlainOf(cluster, request.to));
}

TEST_CASE("whose timer: exactly the servers that grant their vote reset their timers") {
    Tally waiting;
    for (std::uint64_t seed = 0; seed < kSeeds; ++seed) {
        CAPTURE(seed);
        const Played played = PlayAll(course::Exercise::kWhoseTimer, seed);
        const auto requests = played.asked.network().InFlight();
        REQUIRE(requests.size() + 1 == played.asked.servers().size());
        std::vector<NodeId> right;
        for (const InFlightMessage* const flight : requests) {
            if (Votes(played.asked, flight->message)) right.push_back(flight->message.to);
        }
        std::sort(right.begin(), right.end());
        CheckSets(played, right);
        waiting.Count(std::to_string(right.size()) + " of " + std::to_string(requests.size()));
    }
    waiting.CheckEach(4, 50);
}

// Splits "votedFor S1, commitIndex 0, log [1 1 3]" into its three parts.
std::vector<std::string> ThingsIn(const std::string& memory) {
    const std::size_t commit = memory.find("commit");
    const std::size_t log = memory.find('[');
    REQUIRE(log != std::string::npos);
    return {memory.substr(0, commit), memory.substr(commit, log - commit), memory.substr(log)};
}

TEST_CASE("what a crash loses: the vote and the durable log survive, and choices are balanced") {
    Tally places;
    Tally logs;
    Tally second_fields;
    for (std::uint64_t seed = 0; seed < kSeeds; ++seed) {
        CAPTURE(seed);
        const Played played = PlayAll(course::Exercise::kWhatACrashLoses, seed);
        CheckChoices(played);
        const NodeId server = PointedAt(played).servers.at(0);
        const NodeId leader = played.asked.leader().value();
        PlainLog log = PlainOf(played.asked, server);
        const bool writes = played.asked.server(server).disk().has_pending_writes();
        if (writes) log.pop_back();  // The entry is not durable yet.
        logs.Count(writes ? "loses an entry" : "keeps all");
        const std::string right = played.right().text.english();
        CHECK(right ==
              "votedFor " + PrintServer(leader) + ", commitIndex 0, log " + PlainTerms(log));

        std::map<std::string, int> targets;
        for (std::size_t i = 0; i < played.choices.size(); ++i) {
            for (const auto& thing : ThingsIn(played.choices[i].text.english()))
                targets[thing] += 1;
            if (&played.choices[i] == &played.right()) places.Count(std::to_string(i));
        }
        // Two fields take two values each, in all four combinations. The log is one of them.
        std::set<std::string> texts;
        for (const Choice& choice : played.choices) texts.insert(choice.text.english());
        CHECK(texts.size() == 4);
        CHECK(targets.size() == 5);
        CHECK(targets[ThingsIn(right)[2]] == 2);
        for (const auto& [thing, count] : targets) CHECK(count % 2 == 0);
        second_fields.Count(targets.contains("votedFor none, ") ? "votedFor" : "commitIndex");
    }
    second_fields.CheckEach(2, 250);
    places.CheckEach(4, 100);
    logs.CheckEach(2, 250);
}

TEST_CASE("is it done: the answer depends on the logs of the possible winners") {
    Tally fates;
    for (std::uint64_t seed = 0; seed < kSeeds; ++seed) {
        CAPTURE(seed);
        const Played played = PlayAll(course::Exercise::kIsItDone, seed);
        CheckChoices(played);
        const PlainLog crashed = PlainOf(played.asked, PointedAt(played).servers.at(0));
        bool with = false;
        bool without = false;
        for (const Server& server : played.asked.servers()) {
            if (!CouldWin(played.asked, server.id())) continue;
            const PlainLog log = PlainOf(played.asked, server.id());
            const bool has_it = std::find(log.begin(), log.end(), crashed.back()) != log.end();
            (has_it ? with : without) = true;
        }
        const std::string right = !without ? "Yes" : !with ? "No" : "It depends on who is elected";
        CHECK(played.right().text.english() == right);
        fates.Count(right);
    }
    fates.CheckEach(3, 100);
}

TEST_CASE(
    "what survives: the entries that every possible winner has, regardless of replica count") {
    Tally entries;
    Tally traps;
    for (std::uint64_t seed = 0; seed < kSeeds; ++seed) {
        CAPTURE(seed);
        const Played played = PlayAll(course::Exercise::kWhatSurvives, seed);
        CheckChoices(played);
        const NodeId leader = PointedAt(played).servers.at(0);
        const PlainLog own = PlainOf(played.asked, leader);
        std::size_t safe = own.size();
        std::vector<std::size_t> agreed;
        for (const Server& server : played.asked.servers()) {
            const PlainLog log = PlainOf(played.asked, server.id());
            const auto end = std::mismatch(own.begin(), own.end(), log.begin(), log.end()).first;
            agreed.push_back(static_cast<std::size_t>(end - own.begin()));
            if (CouldWin(played.asked, server.id())) safe = std::min(safe, agreed.back());
        }
        CHECK(played.right().targets.entries.at(0) == ScreenTargets::EntryOf{leader, safe});
        std::sort(agreed.begin(), agreed.end());
        traps.Count(agreed[agreed.size() / 2] > safe ? "a majority is not enough" : "it is");
        entries.Count(std::to_string(safe));
    }
    traps.CheckEach(2, 250);
    entries.CheckEach(4, 5);
}

TEST_CASE("who answers old: the servers that have not committed the newest value") {
    Tally counts;
    for (std::uint64_t seed = 0; seed < kSeeds; ++seed) {
        CAPTURE(seed);
        const Played played = PlayAll(course::Exercise::kWhoAnswersOld, seed);
        std::map<NodeId, std::pair<std::uint64_t, PlainEntry>> known;  // The last one committed.
        for (const Server& server : played.asked.servers()) {
            const std::uint64_t commit = server.node().commit_index();
            REQUIRE(commit > 0);
            known[server.id()] = {commit, PlainOf(played.asked, server.id())[commit - 1]};
        }
        const auto newest = std::max_element(
            known.begin(), known.end(),
            [](const auto& a, const auto& b) { return a.second.first < b.second.first; });
        std::vector<NodeId> right;
        for (const auto& [id, last] : known) {
            if (last != newest->second) right.push_back(id);
        }
        CheckSets(played, right);
        counts.Count(std::to_string(right.size()) + " of " + std::to_string(known.size()));
    }
    counts.CheckEach(5, 20);
}

// Returns whether `some` includes a majority of `list`.
bool IsMajority(const std::vector<NodeId>& list, const std::set<NodeId>& some) {
    const auto count =
        std::count_if(list.begin(), list.end(), [&](NodeId id) { return some.count(id) > 0; });
    return 2 * static_cast<std::size_t>(count) > list.size();
}

TEST_CASE("who must agree: a majority of C_old and a majority of C_new") {
    Tally counts;
    for (std::uint64_t seed = 0; seed < kSeeds; ++seed) {
        CAPTURE(seed);
        const Played played = PlayAll(course::Exercise::kWhoMustAgree, seed);
        const NodeId leader = PointedAt(played).servers.at(0);
        const Configuration& lists = played.asked.server(leader).node().configuration();
        REQUIRE(lists.joint());
        const PlainLog log = PlainOf(played.asked, leader);
        std::set<NodeId> holders;
        for (const Server& server : played.asked.servers()) {
            if (PlainOf(played.asked, server.id()) == log) holders.insert(server.id());
        }
        std::vector<NodeId> right;
        for (const Server& server : played.asked.servers()) {
            std::set<NodeId> then = holders;
            const bool news = then.insert(server.id()).second;
            const bool enough =
                IsMajority(lists.voters, then) && IsMajority(lists.outgoing_voters, then);
            if (news && enough) right.push_back(server.id());
        }
        CheckSets(played, right);
        counts.Count(std::to_string(right.size()) + " of " + std::to_string(5 - holders.size()));
    }
    counts.CheckEach(2, 100);
}

// ---- All kinds ----

TEST_CASE("exercises: the same seed gives the same text, ten seeds give ten") {
    for (std::size_t kind = 0; kind < course::kExerciseCount; ++kind) {
        const auto exercise = static_cast<course::Exercise>(kind);
        CAPTURE(RowOf(exercise).id);
        std::set<std::string> texts;
        for (std::uint64_t seed = 1; seed <= 10; ++seed) texts.insert(ExerciseText(exercise, seed));
        // There are only a few dozen changes of Figure 2.
        CHECK(texts.size() >= (exercise == course::Exercise::kWhatGoesWrong ? 7 : 10));
        CHECK(texts.count(ExerciseText(exercise, 7)) == 1);
    }
}

// Returns the texts that the multiple-choice form must have as its correct choices.
std::vector<std::string> AnswerOnPaper(const Choice& right) {
    if (!right.targets.entries.empty()) return {std::to_string(right.targets.entries[0].index)};
    if (right.targets.servers.empty()) return {right.text.english()};
    std::vector<std::string> servers;
    for (const NodeId id : right.targets.servers) servers.push_back(PrintServer(id));
    return servers;
}

TEST_CASE("exercises: the multiple-choice form has the answer of the script") {
    for (const course::Exercise exercise : course::kExamTopics) {
        std::size_t compared = 0;
        for (std::uint64_t seed = 0; compared <= Scaled(20); ++seed) {
            const course::Question question =
                course::MakeQuestion(exercise, seed, 1 + seed % course::kLevelCount);
            CAPTURE(question.scenario_id);
            REQUIRE(seed < 1000);
            if (question.choices.empty()) continue;
            std::vector<std::string> correct;
            for (const course::Question::Choice& choice : question.choices) {
                const std::string text = choice.text.english();
                // Of two moments, the script asks only about the second.
                if (choice.is_correct && exercise == course::Exercise::kWhatMayBeApplied) {
                    correct.push_back(text.substr(text.rfind(' ') + 1));
                } else if (choice.is_correct) {
                    correct.push_back(text.substr(0, text.find(", whoever")));
                }
            }
            CHECK(correct == AnswerOnPaper(PlayAll(exercise, seed).right()));
            ++compared;
        }
    }
}

TEST_CASE("exercises: a question's scenario id finds it, and a malformed id finds nothing") {
    const course::Question question = course::MakeQuestion(course::Exercise::kWhoMustAgree, 7, 3);
    CHECK(course::FindQuestion(question.scenario_id).value().script == question.script);
    CHECK(course::FindQuestion("practice:who-must-agree").value().scenario_id ==
          "practice:who-must-agree:1:2");
    for (const std::string ending : {"s", ":", ":x", ":1x", ":-1", ":1:0", ":1:4", ":1:2:3"}) {
        CAPTURE(ending);
        CHECK_FALSE(course::FindQuestion("practice:who-must-agree" + ending).has_value());
    }
}

TEST_CASE("exercises: every text exists in both languages") {
    for (std::size_t kind = 0; kind < course::kExerciseCount; ++kind) {
        for (std::uint64_t seed = 0; seed < Scaled(40); ++seed) {
            const auto parsed =
                ParseScript(ExerciseText(static_cast<course::Exercise>(kind), seed));
            const auto& script = std::get<Script>(parsed);
            std::vector<Script::Line> lines = script.lines;
            for (const auto& scene : script.scenes) {
                lines.insert(lines.end(), scene.lines.begin(), scene.lines.end());
            }
            for (const Script::Line& line : lines) {
                LocalizedText said;
                if (const auto* say = line.command.As<Say>()) said = say->text;
                if (const auto* ask = line.command.As<Question>()) said = ask->text;
                if (const auto* task = line.command.As<Task>()) said = task->text;
                if (const auto* hint = line.command.As<Hint>()) said = hint->text;
                if (const auto* choice = line.command.As<Choice>()) {
                    // A log alone reads the same in every language.
                    const bool words =
                        !choice->text.empty() && !choice->text.english().starts_with('[');
                    said = words ? choice->text : choice->feedback;
                }
                if (said.empty()) continue;
                CheckChinese(said);
                CHECK_FALSE(LacksCjkSpacing(said.In(kChinese)));
            }
        }
    }
}

}  // namespace

}  // namespace raft::sim::practice_test
