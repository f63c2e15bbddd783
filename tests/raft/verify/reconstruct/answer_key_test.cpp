// Tests the answers on elections and on the fates of entries: on published tables, against an
// exhaustive search that shares no code or argument with them, and against random runs of the
// simulator.
#include "raft/verify/reconstruct/answer_key.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <bitset>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "raft/base/random.h"
#include "raft/base/text.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/verify/reconstruct/reconstruction.h"
#include "raft/verify/reconstruct/state_table.h"
#include "tests/raft/sim/helpers.h"
#include "tests/seeds.h"

namespace raft::sim::answer_key_test {

namespace {

using verify::EntryFate;
using verify::Reconstruction;
using Table = std::vector<GivenServer>;
using EntrySet = std::set<EntryId>;

// Each element holds the fields of one `given` command, for S1, S2 and so on.
Table Given(const std::vector<std::string>& servers) {
    Table table;
    for (const std::string& fields : servers) {
        const std::string line = "given S" + std::to_string(table.size() + 1) + " " + fields;
        table.push_back(*std::get<Command>(*ParseLine(line)).As<SetInitialState>());
    }
    return table;
}

std::string TextOf(const Table& table) {
    std::string text;
    for (const GivenServer& given : table) text += Print(SetInitialState{given}) + "\n";
    return text;
}

std::string ReportOf(Reconstruction&& job) {
    job.Finish();
    return job.Report(Language::kEnglish);
}

bool Contains(const std::string& text, const char* part) {
    return text.find(part) != std::string::npos;
}

EntrySet With(const verify::EntryKey& key, EntryFate fate) {
    EntrySet entries;
    for (const auto& [entry, its_fate] : key.fates) {
        if (its_fate == fate) entries.insert(entry);
    }
    return entries;
}

bool Holds(const GivenServer& given, EntryId entry) {
    return given.At(entry.index) != nullptr && given.At(entry.index)->term == entry.term;
}

bool CanWin(const Table& table, const GivenServer& candidate) {
    const auto grants = [&](const GivenServer& voter) { return voter.last() <= candidate.last(); };
    return 2 * std::ranges::count_if(table, grants) > std::ssize(table);
}

bool IsInSomeLog(const Cluster& cluster, EntryId entry) {
    return std::ranges::any_of(cluster.servers(), [&](const Server& server) {
        return server.node().log().Matches(entry);
    });
}

// The `given` lines of a run.
Table StartOf(const verify::Story& run) {
    Table start;
    const Script script = std::get<Script>(ParseScript(run.script()));
    for (const Script::Line& line : script.lines) {
        if (const auto* const given = line.command.As<SetInitialState>()) start.push_back(*given);
    }
    return start;
}

// Plays each run from its text: it starts from `table`, breaks no rule, and has its outcome.
void CheckRuns(const Table& table, const verify::EntryKey& key) {
    EntrySet committed;
    EntrySet lost;
    for (const verify::EntryRun& run : key.runs) {
        Cluster cluster;
        cluster.SetRecording(false);
        const Script script = std::get<Script>(ParseScript(run.story.script()));
        for (const Script::Line& line : script.lines) {
            for (const char* const forbidden : {"edit", "inject", "wipe", "break"})
                CHECK_FALSE(line.text.starts_with(forbidden));
            REQUIRE(cluster.Do(line.command).ok());
        }
        Table start = StartOf(run.story);
        REQUIRE(start.size() == table.size());
        for (std::size_t i = 0; i < table.size(); ++i) {
            CHECK((start[i].has_term() && start[i].has_vote()));
            if (!table[i].has_term()) start[i].term = 0;
            if (!table[i].has_vote()) start[i].vote.reset();
            if (!table[i].has_commit() && table[i].role != Role::kFollower) start[i].commit = 0;
            start[i].stated = table[i].stated;
        }
        CHECK(TextOf(start) == TextOf(table));
        CHECK(cluster.violations().empty());
        for (const EntryId entry : run.outcome.lost) CHECK_FALSE(IsInSomeLog(cluster, entry));
        const Node& leader = cluster.server(cluster.leader().value()).node();
        for (const EntryId entry : run.outcome.committed)
            CHECK((leader.log().Matches(entry) && leader.commit_index() >= entry.index));
        committed.insert(run.outcome.committed.begin(), run.outcome.committed.end());
        lost.insert(run.outcome.lost.begin(), run.outcome.lost.end());
    }
    std::erase_if(committed, [&](EntryId entry) { return !lost.contains(entry); });
    CHECK(committed == With(key, EntryFate::kOpen));
}

// ---- An exhaustive search ----

// Visits every state that can follow a table, one AppendEntries at a time. First the table's own
// leaders act, and then any number of new ones. Each of the former may append an entry, and so may
// one of the latter.
class Futures {
  public:
    // Unless `is_complete`, it stops once every entry has been lost.
    explicit Futures(const Table& table, bool is_complete = false) : table_(table) {
        State start{};
        for (std::size_t server = 0; server < table.size(); ++server) {
            for (const Entry& entry : table[server].log)
                start[server] = Child(start[server], entry.term);
            if (table[server].role == Role::kLeader)
                leaders_.emplace_back(table[server].term, start[server]);
        }
        std::ranges::sort(leaders_);
        kept_.set();
        Visit(WithLeader(start, 0));
        while (!unexpanded_.empty() && (is_complete || kept_.count() > 1)) {
            const State state = unexpanded_.back();
            unexpanded_.pop_back();
            Expand(state);
        }
    }

    // Whether a new leader can lack `entry`. It can then overwrite every copy.
    [[nodiscard]] bool Loses(EntryId entry) const { return !kept_[LogEndingIn(entry)]; }
    // Whether a new leader can have `entry`. Any commit implies that. REQUIRES: `is_complete`.
    [[nodiscard]] bool Commits(EntryId entry) const { return led_[LogEndingIn(entry)]; }

  private:
    using LogId = std::uint8_t;
    struct LogNode {
        LogId parent = 0;
        EntryId last{};
        std::bitset<256> prefixes = 1;
    };
    // The log of each server, and then three more values.
    using State = std::array<std::uint8_t, 10>;
    static constexpr std::size_t kSent = 7;   // The log that the present leader sends.
    static constexpr std::size_t kPhase = 8;  // Which of `leaders_` that is, if any.
    static constexpr std::size_t kHasAppended = 9;
    static constexpr Term kNewTerm = 1000;

    [[nodiscard]] std::size_t LogEndingIn(EntryId entry) const {
        return static_cast<std::size_t>(std::ranges::find(tree_, entry, &LogNode::last) -
                                        tree_.begin());
    }

    LogId Child(LogId parent, Term term) {
        const auto [child, is_new] =
            children_.try_emplace({parent, term}, static_cast<LogId>(tree_.size()));
        if (!is_new) return child->second;
        REQUIRE(tree_.size() < 256);
        tree_.push_back({parent, {term, tree_[parent].last.index + 1}, tree_[parent].prefixes});
        tree_.back().prefixes.set(child->second);
        return child->second;
    }

    [[nodiscard]] State WithLeader(State state, std::size_t phase) const {
        state[kSent] = phase < leaders_.size() ? leaders_[phase].second : 0;
        state[kPhase] = static_cast<std::uint8_t>(phase);
        state[kHasAppended] = 0;
        return state;
    }

    void Visit(State state) {
        // In new terms, servers differ only in their logs.
        if (state[kPhase] == leaders_.size())
            std::sort(state.begin(), state.begin() + std::ssize(table_));
        if (visited_.insert(state).second) unexpanded_.push_back(state);
    }

    void Expand(const State& state) {
        const auto change = [&](std::size_t field, LogId value) {
            State next = state;
            next[field] = value;
            return next;
        };
        const bool is_new_term = state[kPhase] == leaders_.size();
        const Term term = is_new_term ? kNewTerm : leaders_[state[kPhase]].first;
        if (!is_new_term) Visit(WithLeader(state, state[kPhase] + 1U));
        // The leader gets its own entry as others do, because it may crash before it is written.
        if (state[kHasAppended] == 0 && (state[kSent] != 0 || !is_new_term)) {
            State next = change(kSent, Child(state[kSent], term));
            next[kHasAppended] = 1;
            Visit(next);
        }
        for (std::size_t server = 0; server < table_.size(); ++server) {
            const LogNode own = tree_[state[server]];
            for (LogId sent = state[kSent]; !own.prefixes[sent] && table_[server].term <= term;
                 sent = tree_[sent].parent)
                Visit(change(server, sent));
            const auto votes =
                std::count_if(state.begin(), state.begin() + std::ssize(table_),
                              [&](LogId log) { return tree_[log].last <= own.last; });
            if (!is_new_term || 2 * votes <= std::ssize(table_)) continue;
            kept_ &= own.prefixes;
            led_ |= own.prefixes;
            Visit(change(kSent, state[server]));
        }
    }

    const Table& table_;
    std::vector<LogNode> tree_{{}};
    std::map<std::pair<LogId, Term>, LogId> children_{};
    std::vector<std::pair<Term, LogId>> leaders_{};
    std::set<State> visited_{};
    std::vector<State> unexpanded_{};
    std::bitset<256> kept_{};  // The logs that every new leader's log begins with.
    std::bitset<256> led_{};   // Those that some new leader's log begins with.
};

// ---- Random tables and runs ----

// Lets `leader` append and replicate at random, among the servers that accept its term.
void ActAsLeader(Table& table, GivenServer& leader, Rng& rng) {
    leader.log.resize(leader.log.size() + std::array{0U, 1U, 1U, 1U, 2U}.at(rng.Below(5)),
                      {leader.term});
    for (GivenServer& follower : table) {
        const Index length = rng.Below(leader.log.size() + 1);
        if (&follower == &leader || follower.term > leader.term || rng.Below(2) == 0) continue;
        if (follower.term < leader.term)
            follower = {follower.server, leader.term, {}, follower.log};
        if (length > 0 && !Holds(follower, {leader.At(length)->term, length}))
            follower.log.assign(leader.At(1), leader.At(length) + 1);
    }
}

// Returns the end of a history in which leaders change often and replicate little. The winner with
// the least up-to-date log is preferred, which makes many branches.
Table RandomHistory(std::size_t server_count, Rng& rng) {
    Table table;
    for (std::uint32_t number = 1; number <= server_count; ++number)
        table.push_back({NodeId{number}});
    for (Term term = 1, last_term = 4 + rng.Below(5); term <= last_term; ++term) {
        GivenServer* leader = nullptr;
        for (int tries = 0; leader == nullptr || tries < 4; ++tries) {
            GivenServer& other = table[rng.Below(server_count)];
            if (CanWin(table, other) && (leader == nullptr || other.last() < leader->last()))
                leader = &other;
        }
        *leader = {leader->server, term, leader->server, leader->log};
        for (std::size_t votes = 1; votes <= server_count / 2;) {
            GivenServer& voter = table[rng.Below(server_count)];
            if (voter.term == term || voter.last() > leader->last()) continue;
            voter = {voter.server, term, leader->server, voter.log};
            votes += 1;
        }
        leader->role = Role::kLeader;
        ActAsLeader(table, *leader, rng);
    }
    for (GivenServer& given : table) given.stated = {.term = true, .vote = true, .role = true};
    return table;
}

Table OnlyLogs(Table table) {
    for (GivenServer& given : table) given = {.server = given.server, .log = given.log};
    return table;
}

// Whether some log that cannot win has left the branch of the winners' last common entry, and is
// more up-to-date than that entry. One election then does not settle whether the entry is safe.
bool HasRivalBranch(const Table& table) {
    const GivenServer& newest = *std::ranges::max_element(table, {}, &GivenServer::last);
    for (Index index = newest.last_index(); index > 0; --index) {
        const EntryId entry{newest.At(index)->term, index};
        const auto lacks = [&](const GivenServer& given) { return !Holds(given, entry); };
        if (std::ranges::any_of(table, [&](const GivenServer& given) {
                return lacks(given) && CanWin(table, given);
            }))
            continue;
        return std::ranges::any_of(
            table, [&](const GivenServer& given) { return lacks(given) && given.last() > entry; });
    }
    return false;
}

// Half of the tables have only logs, and half have a rival branch, which is otherwise rare.
Table RandomTable(std::uint64_t seed) {
    Rng rng(seed);
    const bool needs_rival = seed / 2 % 2 == 0;
    const std::size_t server_count = needs_rival ? 5 + rng.Below(5) / 4 * 2 : 2 + rng.Below(5);
    Table table = RandomHistory(server_count, rng);
    while (needs_rival && !HasRivalBranch(table)) table = RandomHistory(server_count, rng);
    return seed % 2 == 0 ? OnlyLogs(table) : table;
}

Cluster ManualCluster(std::size_t server_count) {
    Cluster cluster;
    cluster.SetRecording(false);
    DoAll(cluster, "cluster " + std::to_string(server_count) +
                       "; set inflight 0; set backoff fast; set max-entries 1; "
                       "set fsync 1ms; set latency 2ms..6ms; hold election timers");
    return cluster;
}

// Causes a fault, a timeout or a write, and lets a few messages arrive. Commands may be refused.
void TakeRandomStep(Cluster& cluster, Rng& rng) {
    const auto pick = [&] { return PrintServer(rng.Pick(cluster.servers()).id()); };
    const std::string server = pick();
    std::string leader = cluster.leader() ? PrintServer(*cluster.leader()) : pick();
    while (leader == server) leader = pick();
    const std::vector<std::vector<std::string>> steps{
        {"timeout " + server},
        {"timeout " + server},
        {"put x 1 to " + server},
        {"put x 1 to " + leader},
        {"put x 1 to " + leader, "cut " + leader + " " + server},
        {"isolate " + leader, "put x 1 to " + leader, "timeout " + server},
        {"heal", "isolate " + server},
        {"heal"},
        {"crash " + server, "restart " + server}};
    for (const std::string& line : rng.Pick(steps)) cluster.Do(std::get<Command>(*ParseLine(line)));
    cluster.RunUntil(cluster.now() + static_cast<Micros>(rng.Below(30)) * kMillisecond);
}

// Returns a state of the simulator with 5 to 7 servers, whose longest log has 4 to 10 entries.
Table TableOfRandomRun(std::uint64_t seed) {
    Rng rng(seed);
    const Index length = 4 + rng.Below(6);
    Cluster cluster = ManualCluster(5 + rng.Below(3));
    const auto is_long = [&](const Server& server) {
        return server.node().log().last_index() >= length;
    };
    while (std::ranges::none_of(cluster.servers(), is_long)) TakeRandomStep(cluster, rng);
    return verify::StatesOf(cluster);
}

void CheckRandomRunKeeps(const Table& table, const EntrySet& safe, std::uint64_t seed) {
    Rng rng(seed);
    Cluster cluster = ManualCluster(table.size());
    for (const GivenServer& given : table) REQUIRE(cluster.Do(SetInitialState{given}).ok());
    const Term old_term = cluster.highest_term();
    for (int step = 0; step < 25; ++step) {
        TakeRandomStep(cluster, rng);
        for (const Server& server : cluster.servers()) {
            const Node& node = server.node();
            if (node.role() == Role::kLeader && node.current_term() > old_term)
                CHECK(node.log().Matches(*safe.rbegin()));
        }
    }
    for (const EntryId entry : safe) CHECK(IsInSomeLog(cluster, entry));
}

void CheckRandomRunNeverCommits(const Table& table, const EntrySet& doomed, std::uint64_t seed) {
    Rng rng(seed);
    Cluster cluster = ManualCluster(table.size());
    for (const GivenServer& given : table) REQUIRE(cluster.Do(SetInitialState{given}).ok());
    for (int step = 0; step < 25; ++step) TakeRandomStep(cluster, rng);
    for (const EntryId entry : doomed)
        CHECK_FALSE(cluster.simulation().safety_monitor.committed_log().Matches(entry));
}

// REQUIRES: Raft can reach `table`, which has either all terms and votes, or none.
verify::EntryKey KeyOf(const Table& table) {
    if (table.front().has_term()) return verify::AnswerEntries(table, table, {}, 1);
    Reconstruction job(table);
    job.Finish();
    return job.entries();
}

// Checks that the losses go on from where the script of the history ends, and that a new search
// finds a history of their start. Returns false if that search is undecided.
bool CheckStartIsReachable(const Reconstruction& job) {
    Cluster cluster;
    cluster.SetRecording(false);
    const std::string& commands = job.history().commands;
    const Script history =
        std::get<Script>(ParseScript(commands.substr(commands.rfind("\ncluster "))));
    for (const Script::Line& line : history.lines) REQUIRE(cluster.Do(line.command).ok());
    Table start;
    for (const verify::EntryRun& run : job.entries().runs) {
        start = StartOf(run.story);
        for (GivenServer& given : start) {
            CHECK(given.term == cluster.server(given.server).node().current_term());
            CHECK(given.vote == cluster.server(given.server).node().voted_for());
            given.stated.role = true;
        }
    }
    Reconstruction again(start);
    again.Finish();
    INFO(TextOf(start));
    CHECK(again.answer() != Reconstruction::Answer::kUnreachable);
    return again.answer() == Reconstruction::Answer::kReachable;
}

const std::vector<std::string> kQuizTable{
    "term 4 vote S1 role leader log [1 1 2 2 2 2 4]", "term 4 log [1 1 1 3]",
    "term 4 vote S1 log [1 1 2 2 2]", "term 4 vote S1 log [1]", "term 4 vote S1 log [1 1 2 2 2 2]"};

}  // namespace

TEST_CASE("answer key: question 2 of Ongaro's quiz gets the published answer") {
    Reconstruction job(Given(kQuizTable));
    job.Finish();
    CHECK(With(job.entries(), EntryFate::kSafe) == EntrySet{{1, 1}, {1, 2}});
    CHECK(With(job.entries(), EntryFate::kUnknown).empty());
    CheckRuns(Given(kQuizTable), job.entries());
    std::vector<std::pair<NodeId, bool>> order;
    for (const verify::Candidacy& candidacy : job.elections().candidacies)
        order.emplace_back(candidacy.candidate, candidacy.wins);
    CHECK(order ==
          decltype(order){{kS1, true}, {kS2, true}, {kS5, true}, {kS3, false}, {kS4, false}});
    CHECK(job.elections().candidacies[2].voters == std::vector{kS3, kS4, kS5});
    CHECK(job.elections().candidacies[2].refusers == std::vector{kS1, kS2});
    const std::string report = job.Report(Language::kEnglish);
    CHECK(Contains(report,
                   "S2 can win the next election. If it replicates a new entry to all servers, it "
                   "commits entry "
                   "3 (term 1) and entry 4 (term 3), and overwrites every copy of entries 3 to 6 "
                   "(term 2) and entry 7 (term 4)."));
    CHECK(Contains(report, "not the same as known to be committed"));
    for (const LocalizedText& paragraph : job.entries().paragraphs) CheckChinese(paragraph);
}

TEST_CASE("answer key: a server can win exactly if it does when it campaigns, whichever are down") {
    const std::vector<std::string> logs{"1 1", "1 1", "1", "1", "1"};
    for (unsigned long down = 0; down < 32; ++down) {
        verify::StateTable table;
        for (std::size_t row = 0; row < logs.size(); ++row) {
            table.rows[row][verify::TableColumn::kLog] = logs[row];
            table.rows[row].is_down = std::bitset<5>(down)[row];
        }
        const verify::ParsedTable parsed = verify::ParseTable(table);
        const std::string script = verify::ScriptOfTable(parsed);
        CAPTURE(script);
        Cluster cluster;
        DoAll(cluster, ReplaceAll(script.substr(script.find("cluster ")), "\n", "; "));
        const auto typed = verify::AnswerElections(parsed.entered).candidacies;
        const auto loaded = Reconstruction(cluster).elections().candidacies;
        REQUIRE(typed.size() == logs.size());
        for (std::size_t i = 0; i < typed.size(); ++i) {
            Cluster trial = cluster;
            const NodeId candidate = typed[i].candidate;
            if (trial.server(candidate).up())
                Do(trial, {"hold timers", "timeout " + PrintServer(candidate), "run 100ms"});
            CHECK(typed[i].wins == (trial.server(candidate).node().role() == Role::kLeader));
            CHECK(loaded.at(i).wins == typed[i].wins);
        }
    }
}

TEST_CASE("answer key: it names the servers that are down, and its history crashes them") {
    Cluster cluster;
    Do(cluster, {"given S1 log [1 1]", "given S2 log [1 1]", "given S3 log [1]", "given S4 log [1]",
                 "given S5 log [1]", "crash S1", "crash S5"});
    const std::string report = ReportOf(Reconstruction(cluster));
    CHECK(Contains(report, "Reachable"));
    CHECK(Contains(report, "S3 and S4 (term 1, index 1) cannot win"));
    CHECK(Contains(report, "S1 and S5 (down) can neither vote nor win."));
    CHECK(Contains(report, "what follows assumes a restart of S1 and S5."));
    CHECK(Contains(report, "\ncrash S1\ncrash S5\n"));
    CHECK(Contains(report, "In this state, S5 is down."));
    CHECK(Contains(report, "Once restarted, S1 can win"));
    CHECK(Contains(report, "S1 has restarted first."));
    Cluster wiped = cluster;
    Do(wiped, {"wipe S1"});
    CHECK(verify::StatesOf(wiped).front().log.empty());
    Do(cluster, {"run 1ms"});
    CHECK(verify::OriginOf(cluster) == verify::TableOrigin::kRunningCluster);
}

TEST_CASE(
    "answer key: an entry that all winners have can be lost, and one that none committed "
    "can be safe") {
    const std::pair<std::vector<std::string>, EntrySet> cases[] = {
        {{"log [1 1 4]", "log [1 5]", "log [1 5]", "log [3]", "log []"}, {}},
        // No leader can cut a log back to below term 3.
        {{"log [1 5]", "log [1 5]", "log [1 6]", "log [3]", "log []"}, {{1, 1}}},
        // Figure 8 (c) and (e).
        {{"log [1 2 4] role leader", "log [1 2]", "log [1 2]", "log [1]", "log [1 3]"}, {{1, 1}}},
        {{"log [1 2 4] role leader", "log [1 2 4]", "log [1 2 4]", "log [1]", "log [1 3]"},
         {{1, 1}, {2, 2}, {4, 3}}},
        // A deposed leader can append an entry of term 2, and then win.
        {{"term 3 vote S1 log [1]", "term 3 vote S1 log [1]", "term 2 vote S3 log []"}, {{1, 1}}},
        {{"term 3 vote S1 log [1]", "term 3 vote S1 log [1]", "term 2 log [] role leader"}, {}},
        // Half of an even number of servers are in every majority.
        {{"log [1]", "log [1]", "log []", "log []"}, {{1, 1}}},
        {{"first 10 log [3]", "first 10 log [3 3 4]", "first 10 log [3 3 5]"}, {{3, 10}, {3, 11}}}};
    for (const auto& [servers, safe] : cases) {
        Reconstruction job(Given(servers));
        job.Finish();
        INFO(job.Report(Language::kEnglish));
        REQUIRE(job.answer() == Reconstruction::Answer::kReachable);
        CHECK(With(job.entries(), EntryFate::kSafe) == safe);
        CHECK(With(job.entries(), EntryFate::kUnknown).empty());
    }
}

TEST_CASE("answer key: an entry is doomed if its log can never lead, even if it cannot win now") {
    const std::pair<std::vector<std::string>, EntrySet> cases[] = {
        {{"log [1 2]", "log [1 1]", "log [1 3]", "log [1 3 3]", "log [1]"}, {{1, 2}}},
        // S4 can win once S1 has cut S2 back.
        {{"log [1 1 4]", "log [1 5]", "log [1 5]", "log [3]", "log []"}, {}},
        {{"log [1 5]", "log [1 5]", "log [1 6]", "log [3]", "log []"}, {{3, 1}}},
        // Figure 8 (e).
        {{"log [1 2 4]", "log [1 2 4]", "log [1 2 4]", "log [1]", "log [1 3]"}, {{3, 2}}}};
    for (const auto& [servers, doomed] : cases) {
        Reconstruction job(Given(servers));
        job.Finish();
        INFO(job.Report(Language::kEnglish));
        CHECK(With(job.entries(), EntryFate::kDoomed) == doomed);
        CHECK(job.entries().why_doomed.empty() == doomed.empty());
        CHECK(With(job.entries(), EntryFate::kUnknown).empty());
        CheckRuns(Given(servers), job.entries());
    }
}

TEST_CASE("answer key: a table that needs more servers says so, and leads with that for two rows") {
    struct Case {
        std::vector<std::string> servers;
        const char* summary;
        std::size_t added_count;
    };
    const Case cases[] = {
        {{"log [2 3 3]", "log [2 5 5]"}, "Possible with a third server", 1},
        {{"first 10 log [3 3]", "first 10 log [4]"}, "Possible with a third server", 1},
        {{"log [1 1] commit 2", "log [1]"}, "Possible with a third server", 1},
        {{"log [1 3]", "log [2 3]"}, "Unreachable", 0},
        {{"log [1]", "log [2]", "log [3]"}, "Unreachable: no run of Raft with only these", 2}};
    for (const auto& [servers, summary, added_count] : cases) {
        Reconstruction job(Given(servers));
        job.Finish();
        INFO(job.Report(Language::kEnglish));
        CHECK(job.answer() == Reconstruction::Answer::kUnreachable);
        CHECK(job.answer_text().english().starts_with(summary));
        CHECK(job.added_servers().size() == added_count);
    }
}

TEST_CASE("answer key: a log that ends in its snapshot has the term of the snapshot") {
    Cluster cluster;
    DoAll(cluster,
          "cluster 3 extended; timeout S1; run 100ms; isolate S3; timeout S2; run 100ms; snapshot "
          "S1");
    REQUIRE(cluster.server(kS1).node().log().base() == EntryId{2, 2});
    CHECK(Contains(ReportOf(Reconstruction(cluster)), "S1 and S2 (term 2, index 2) can win"));
}

TEST_CASE("answer key: a loss starts from the end of the history") {
    for (const Table& table :
         {Given({"log [2]", "log [2]", "log [3] role leader"}),
          Given({"log [2]", "log [2]", "log [3]"}),
          Given({"log [1 2 4]", "log [1 3]", "log [1 3]", "log [1 3]", "log [1 3]"}),
          Given({"log [1 1] role leader", "log [1] commit 1", "log [1]"})}) {
        Reconstruction job(table);
        job.Finish();
        INFO(job.Report(Language::kEnglish));
        CHECK(With(job.entries(), EntryFate::kUnknown).empty());
        CHECK(CheckStartIsReachable(job));
        CheckRuns(table, job.entries());
    }
}

TEST_CASE("answer key: without terms and votes, losses are reachable and safe entries stay safe") {
    const std::uint64_t count = std::max<std::uint64_t>(Scaled(60), 60);
    std::uint64_t with_losses = 0;
    std::uint64_t confirmed = 0;
    for (std::uint64_t seed = 1; seed <= count; ++seed) {
        Rng rng(seed);
        const Table whole = RandomHistory(3 + rng.Below(3), rng);
        Table table = OnlyLogs(whole);
        Table hidden = whole;  // One state that `table` stands for.
        for (std::size_t i = 0; i < table.size(); ++i) {
            if (seed % 2 == 0) table[i].role = whole[i].role;
            hidden[i].role = table[i].role;
        }
        INFO("seed ", seed, "\n", TextOf(table));
        Reconstruction job(table);
        job.Finish();
        const EntrySet doomed = With(job.entries(), EntryFate::kDoomed);
        const Futures futures(hidden, !doomed.empty());
        for (const EntryId entry : doomed) CHECK_FALSE(futures.Commits(entry));
        for (const EntryId entry : With(job.entries(), EntryFate::kSafe))
            CHECK_FALSE(futures.Loses(entry));
        if (job.entries().runs.empty()) continue;
        CheckRuns(table, job.entries());
        with_losses += 1;
        confirmed += CheckStartIsReachable(job) ? 1 : 0;
    }
    MESSAGE(count, " tables: ", with_losses, " with losses, ", confirmed, " starts confirmed");
    CHECK(with_losses * 2 >= count);
    CHECK(confirmed * 100 >= with_losses * 95);
}

TEST_CASE("answer key: the reasons cite what the table shows") {
    const std::pair<std::vector<std::string>, const char*> cases[] = {
        {kQuizTable, "S1, S2, S3 and S5 have entry 2 (term 1) and all entries before it."},
        {{"log [1 2]", "log [1 2 3]", "log [1]"}, "more up-to-date than those without it (S3)."},
        {{"log [1 5]", "log [1 5]", "log [1 6]", "log [3]", "log []"},
         "S1, S2 and S3 agree up to index 1, and each has an entry of term 5 or later at index 2."},
        {{"log [2]", "log [2]", "term 1 log [] role leader"},
         "S3 still leads term 1, but is rejected"},
        // S3 may lead term 1, or term 3.
        {{"log [2]", "log [2]", "log [] role leader"}, "Enter the term of each leader."},
        {{"term 4 log [1 2 4]", "term 4 log [1 3]", "term 4 log [1 3]", "term 4 log [1 3]",
          "term 4 log [1 3]"},
         "cannot have voted for it: S2, S3, S4 and S5 (more up-to-date log)."},
        {{"term 2 role leader log [1]", "term 2 vote S2 log [1]", "term 2 vote S2 log [1]"},
         "These servers cannot have voted for S1 in term 2: S2, S3 (voted for another server)."},
        {{"log [1 1]", "log [1]", "log [1]", "log [1 1]", "log [1 2]"},
         "S1 and S4, whose logs end in"},
        {{"log [1 1 2 2 4]", "log [1 1 2 2]", "log [1 1 2]", "log [1 1 3 3 3]", "log [1 1]"},
         "A majority stores entry 3 (term 2), but that is not enough (§5.4.2, Figure 8). Voters "
         "compare last terms first, and S4 can"},
        {{"log [1 1 2 2 4]", "log [1 1 2 2]", "log [1 1 2]", "log [1 1 3 3 3]", "log [1 1]"},
         "S4 wins term 3"},
        {{"log [2 2 4]", "log [2]", "log [2]", "log [2 2]", "log []"},
         "no other server is still a leader"},
        {{"log [1 1 2] snapshot 2", "log [1 1]", "log [1]"}, "S2 (term 1, index 2) can win"},
        {kQuizTable, "This run thus commits entries 3 to 6 (term 2) and entry 7 (term 4)"}};
    for (const auto& [servers, text] : cases) {
        Reconstruction job(Given(servers));
        job.Finish();
        const std::string report = job.Report(Language::kEnglish);
        INFO(report.substr(0, report.find("# title")));
        CHECK(Contains(report, text));
        for (const LocalizedText& paragraph : job.entries().paragraphs) CheckChinese(paragraph);
        for (const BrokenRule& reason : job.reasons()) CheckChinese(reason.explanation);
    }
}

TEST_CASE("answer key: the error for an impossible log says how to get an answer") {
    Cluster cluster;
    DoAll(cluster, "cluster 3");
    CHECK(ErrorFrom(cluster, "given S1 log [1 3 2]").ends_with("answer key, add draw-only"));
    DoAll(cluster, "given S1 log [1 3 2] draw-only");
    CHECK(ReportOf(Reconstruction(cluster)).starts_with("# Unreachable"));
}

TEST_CASE("answer key: a table that may be impossible gets no marks") {
    for (const Table& table :
         {Given({"log [1]", "log [2]", "log [3]"}), Given({"log [1 3]", "log [1 3]", "log [2 3]"}),
          Given({"log [3 3]", "log [3 4]", "log [1]", "log [1]"})}) {
        Reconstruction job(table);
        job.Finish();
        CHECK(job.entries().fates.empty());
        CHECK(job.elections().candidacies.size() == table.size());
    }
}

TEST_CASE("answer key: it says what it leaves out about a running cluster") {
    const std::pair<const char*, const char*> cases[] = {
        {"run 1ms", "for the table alone"},
        {"break count-old-terms", "because it has an injected bug"},
        {"wipe S2; restart S2; run 1s", "have been wiped or edited"},
        {"crash S2; edit S2 term 9", "have been wiped or edited"},
        {"remove S2; run 1ms", "a membership change is under way"}};
    for (const auto& [commands, caveat] : cases) {
        Cluster cluster;
        DoAll(cluster, "cluster 3; timeout S1; run 100ms; put x 1; run 100ms");
        DoAll(cluster, commands);
        const std::string report = ReportOf(Reconstruction(cluster));
        INFO(report);
        CHECK(Contains(report, caveat));
        const bool applies = commands == cases[0].first;
        CHECK(Contains(report, "Safe: ") == applies);
        CHECK(Contains(report, "can win") == applies);
    }
    CHECK_FALSE(Contains(ReportOf(Reconstruction(Given(kQuizTable))), "table alone"));
    Cluster unsupported;
    DoAll(unsupported, "cluster 3; timeout S1; run 100ms; remove S3; run 100ms");
    CHECK_FALSE(Contains(ReportOf(Reconstruction(unsupported)), "These answers"));
}

// RAFTARIUM_SEEDS=50000 checks 10,000 tables.
TEST_CASE(
    "answer key: neither an exhaustive search nor a random run loses a safe entry or commits a "
    "doomed one") {
    const std::uint64_t count = std::max<std::uint64_t>(Scaled(200), 100);
    std::uint64_t with_safe_entries = 0;
    std::uint64_t with_doomed_entries = 0;
    std::uint64_t with_late_losses = 0;  // Of an entry that every server that can win now has.
    std::uint64_t undecided = 0;
    for (std::uint64_t seed = 1; seed <= count; ++seed) {
        const Table table = RandomTable(seed);
        INFO("seed ", seed, "\n", TextOf(table));
        const verify::EntryKey key = KeyOf(table);
        const EntrySet doomed = With(key, EntryFate::kDoomed);
        const Futures futures(table, !doomed.empty());
        for (const EntryId entry : doomed) CHECK_FALSE(futures.Commits(entry));
        if (!doomed.empty()) CheckRandomRunNeverCommits(table, doomed, seed);
        with_doomed_entries += doomed.empty() ? 0 : 1;
        bool has_late_loss = false;
        for (const auto& [id, fate] : key.fates) {
            const EntryId entry = id;
            CHECK_FALSE((fate == EntryFate::kSafe && futures.Loses(entry)));
            const auto can_win_without = [&](const GivenServer& given) {
                return CanWin(table, given) && !Holds(given, entry);
            };
            has_late_loss |= futures.Loses(entry) && std::ranges::none_of(table, can_win_without);
        }
        const EntrySet safe = With(key, EntryFate::kSafe);
        if (!safe.empty()) CheckRandomRunKeeps(table, safe, seed);
        if (has_late_loss || seed % 5 == 0) CheckRuns(table, key);
        with_safe_entries += safe.empty() ? 0 : 1;
        with_late_losses += has_late_loss ? 1 : 0;
        undecided += key.assumptions.empty() || !With(key, EntryFate::kUnknown).empty() ? 1 : 0;
    }
    MESSAGE(count, " tables: ", with_safe_entries, " with safe entries, ", with_doomed_entries,
            " with doomed ones, ", with_late_losses, " with late losses, ", undecided,
            " undecided");
    CHECK(with_safe_entries * 5 >= count);
    CHECK(with_doomed_entries * 10 >= count);
    CHECK(with_late_losses * 20 >= count);
    CHECK(undecided * 50 <= count);
}

TEST_CASE("answer key: 99% of the tables of random runs get an answer for every entry") {
    const std::uint64_t count = std::max<std::uint64_t>(Scaled(20), 10);
    std::array<std::uint64_t, 2> undecided{};  // With all fields, and with only the logs.
    for (std::uint64_t seed = 1; seed <= count; ++seed) {
        const Table whole = TableOfRandomRun(seed);
        for (const bool has_only_logs : {false, true}) {
            Reconstruction job(has_only_logs ? OnlyLogs(whole) : whole);
            job.Finish();
            const verify::EntryKey& key = job.entries();
            INFO("seed ", seed, "\n", TextOf(whole));
            if (key.fates.empty() || !With(key, EntryFate::kUnknown).empty())
                undecided.at(has_only_logs ? 1 : 0) += 1;
            // A committed entry is safe.
            for (const GivenServer& given : whole) {
                if (given.commit > 0 && !key.fates.empty())
                    CHECK(key.fates.at({given.At(given.commit)->term, given.commit}) ==
                          EntryFate::kSafe);
            }
        }
    }
    MESSAGE(count, " tables: ", undecided[0], " undecided, ", undecided[1], " with only logs");
    CHECK(std::ranges::max(undecided) * 100 <= count);
}

}  // namespace raft::sim::answer_key_test
