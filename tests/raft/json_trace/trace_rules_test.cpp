// Tests the rules that a JSON trace is checked against: on small traces, and on traces of the
// simulator, which is correct unless a bug is injected.
#include "raft/json_trace/trace_rules.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "raft/base/random.h"
#include "raft/json_trace/trace_reader.h"
#include "raft/json_trace/trace_report.h"
#include "tests/raft/sim/helpers.h"
#include "tests/seeds.h"

namespace raft::json_trace::trace_rules_test {

namespace {

// Single quotes in `text` stand for double ones.
Trace Read(std::string text) {
    std::ranges::replace(text, '\'', '"');
    TraceReader reader;
    reader.BeginFile("t");
    reader.Feed(text);
    return reader.Finish();
}

// Each line is a server's number and its keys. Line n has the time n.
Trace ReadLines(const std::vector<std::string>& lines) {
    std::string text;
    int at = 0;
    for (const std::string& line : lines)
        text += "{'at':" + std::to_string(++at) + ",'server':" + line.substr(0, 1) + "," +
                line.substr(2) + "}\n";
    return Read(text);
}

std::string OutputOf(const Trace& trace) {
    std::string output;
    for (const LocalizedText& warning : trace.warnings) output += warning.english() + "\n";
    return output + RunReport(trace.runs.at(0), Language::kEnglish);
}

// Checks that `lines` fail or not, and that the output has `part`, or no rule at all if it is
// empty.
void CheckOutput(const std::vector<std::string>& lines, bool fails, const std::string& part) {
    const Trace trace = ReadLines(lines);
    const std::string output = OutputOf(trace);
    INFO(output);
    CHECK(trace.HasFailure() == fails);
    CHECK_FALSE(trace.has_unchecked_input);
    CHECK((output.find(part.empty() ? " broken" : part) == std::string::npos) == part.empty());
    for (const LocalizedText& warning : trace.warnings) CheckChinese(warning);
    for (const TraceFailure& failure : trace.runs[0].failures) CheckChinese(failure.text);
}

std::vector<std::string> operator+(std::vector<std::string> lines,
                                   const std::vector<std::string>& more) {
    lines.insert(lines.end(), more.begin(), more.end());
    return lines;
}
using Lines = std::vector<std::string>;

// ---- Traces of the simulator ----

// Runs a cluster with random faults, records its trace, and notes from its true state which rules
// it breaks.
class Recording {
  public:
    Recording(std::uint64_t seed, const std::string& bug) : rng_(seed) {
        const std::string size = seed % 3 == 0 ? "5" : "3";
        sim::DoAll(cluster_, "cluster " + size + (seed % 4 == 0 ? "" : " extended") + "; seed " +
                                 std::to_string(seed) +
                                 "; set latency 2ms..12ms; set client-sessions off; set "
                                 "client-retry off; hold election timers");
        for (const char* const option :
             {"set noop off", "set max-entries 1", "set fsync 15ms", "set loss 10%"}) {
            if (rng_.Below(2) == 0) sim::DoAll(cluster_, option);
        }
        if (bug.empty() && seed % 4 == 0) sim::DoAll(cluster_, "set prevote on");
        if (!bug.empty()) sim::DoAll(cluster_, "break " + bug);
        members_ = size == "5" ? "[1,2,3,4,5]" : "[1,2,3]";
        for (int step = 0; step < 45; ++step) TakeStep();
    }

    [[nodiscard]] bool Breaks(TraceRule rule) const { return broken_rules_.contains(rule); }

    // Drops `dropped_percent` of the lines other than faults. Each server's lines are up to
    // `lag_max` late, but printed before its next crash.
    [[nodiscard]] std::string Text(std::uint64_t dropped_percent, Micros lag_max,
                                   bool has_messages) {
        std::map<NodeId, Micros> next_times;
        std::string text;
        for (auto line = lines_.rbegin(); line != lines_.rend(); ++line) {
            const bool is_fault = line->keys.starts_with("'fault'");
            if (!is_fault && (rng_.Below(100) < dropped_percent ||
                              (!has_messages && line->keys.starts_with("'send'"))))
                continue;
            Micros& next = next_times.try_emplace(line->server, kSecond * 100).first->second;
            next = std::min(next,
                            line->at + (is_fault ? 0
                                                 : static_cast<Micros>(rng_.Below(
                                                       static_cast<std::uint64_t>(lag_max) + 1))));
            text.insert(0, "{'at':" + std::to_string(next) + "e-6,'server':" +
                               std::to_string(Number(line->server)) + "," + line->keys + "}\n");
        }
        return "{'at':0,'members':" + members_ + "}\n{'at':0,'server':1,'term':0}\n" + text;
    }

  private:
    struct Line {
        Micros at = 0;
        NodeId server{};
        std::string keys{};
    };
    struct Seen {
        bool is_up = true;
        std::string keys{};
        Term term = 0;
        std::optional<NodeId> vote{};
        bool leads = false;
        Index commit = 0;
    };

    void TakeStep() {
        const std::string server = PrintServer(rng_.Pick(cluster_.servers()).id());
        const std::string leader = cluster_.leader() ? PrintServer(*cluster_.leader()) : server;
        const std::string put = "put x " + std::to_string(lines_.size()) + " to " + leader;
        const std::vector<Lines> steps{
            {"timeout " + server},
            {"timeout " + server},
            {put},
            {put},
            {"timeout " + server, "timeout " + PrintServer(rng_.Pick(cluster_.servers()).id())},
            {"heal", "isolate " + leader, put, "timeout " + server},
            {"heal", "isolate " + server},
            {"heal"},
            {"crash " + server, "restart " + server},
            {"snapshot " + server}};
        for (const std::string& line : rng_.Pick(steps)) {
            (void)sim::Try(cluster_, line);
            Observe();
        }
        const Micros end = cluster_.now() + static_cast<Micros>(rng_.Below(60)) * kMillisecond;
        while (cluster_.NextDue().value_or(end) < end && cluster_.StepStage()) Observe();
    }

    static std::string KeysOf(const Node& node) {
        constexpr const char* kRoles[] = {"follower", "precandidate", "candidate", "leader"};
        std::string log;
        for (Index index = node.log().first_index(); index <= node.log().last_index(); ++index) {
            const Entry& entry = node.log().At(index);
            log += (log.empty() ? "[" : ",[") + std::to_string(entry.term) + ",'" +
                   sim::PrintEntryContent(entry) + "']";
        }
        return "'term':" + std::to_string(node.current_term()) + ",'role':'" +
               kRoles[static_cast<std::size_t>(node.role())] +
               "','vote':" + std::to_string(Number(node.voted_for().value_or(kNobody))) +
               ",'commit':" + std::to_string(node.commit_index()) +
               ",'snapshot':" + std::to_string(node.log().base().index) + ",'log':[" + log + "]";
    }

    void Observe() {
        for (const sim::Server& server : cluster_.servers()) {
            const Node& node = server.node();
            Seen& seen = seen_[server.id()];
            const bool was_up = std::exchange(seen.is_up, server.up());
            if (was_up != server.up())
                lines_.push_back({cluster_.now(), server.id(),
                                  was_up ? "'fault':'crash'" : "'fault':'restart'"});
            if (!server.up() || (was_up && KeysOf(node) == seen.keys)) continue;
            Judge(node, seen, !was_up);
            seen = {true,
                    KeysOf(node),
                    node.current_term(),
                    node.voted_for(),
                    node.role() == Role::kLeader,
                    node.commit_index()};
            lines_.push_back({cluster_.now(), server.id(), seen.keys});
        }
        for (const sim::MessageEvent& event : sim::All<sim::MessageEvent>(cluster_)) {
            const Message& message = event.message;
            const auto* const reply = std::get_if<RequestVoteReply>(&message.body);
            if (event.fate != sim::MessageFate::kSent) continue;
            if (const auto* const request = std::get_if<RequestVote>(&message.body))
                requests_[{message.from, message.term}] = request->last_log;
            const std::string keys = "'send':{'id':0,'to':" + std::to_string(Number(message.to)) +
                                     ",'type':'" + NameOf(TypeOf(message)) +
                                     "','term':" + std::to_string(message.term) +
                                     (reply && !reply->vote_granted ? ",'ok':false}" : "}");
            // Repetitions would only slow the test down.
            if (sent_.emplace(message.from, keys).second)
                lines_.push_back({cluster_.now(), message.from, keys});
        }
        cluster_.ClearEvents();
    }

    void Judge(const Node& node, const Seen& old, bool has_restarted) {
        const Term term = node.current_term();
        const bool changes_vote = term == old.term && old.vote && node.voted_for() != old.vote;
        if (has_restarted && (term < old.term || changes_vote))
            broken_rules_.insert(TraceRule::kPersistence);
        if (!has_restarted && changes_vote) broken_rules_.insert(TraceRule::kOneVote);
        const auto request = requests_.find({node.voted_for().value_or(kNobody), term});
        if (!has_restarted && request != requests_.end() &&
            (term != old.term || node.voted_for() != old.vote) &&
            node.log().last() > request->second)
            broken_rules_.insert(TraceRule::kUpToDate);
        if (node.commit_index() <= highest_commit_) return;
        highest_commit_ = node.commit_index();
        const EntryId entry{node.log().TermAt(highest_commit_).value_or(0), highest_commit_};
        const auto copies = std::ranges::count_if(
            cluster_.servers(),
            [&](const sim::Server& server) { return server.node().log().Matches(entry); });
        if (!old.leads || has_restarted) return;
        if (entry.term < term && copies < std::ssize(cluster_.servers()))
            broken_rules_.insert(TraceRule::kOwnTerm);
        if (entry.term == term && 2 * copies <= std::ssize(cluster_.servers()))
            broken_rules_.insert(TraceRule::kMajority);
    }

    Rng rng_;
    sim::Cluster cluster_{};
    std::string members_{};
    std::vector<Line> lines_{};
    std::map<NodeId, Seen> seen_{};
    std::set<std::pair<NodeId, std::string>> sent_{};
    std::map<std::pair<NodeId, Term>, EntryId> requests_{};
    Index highest_commit_ = 0;
    std::set<TraceRule> broken_rules_{};
};

}  // namespace

TEST_CASE("trace rules: two votes in a term are a fault, unless one may be a pre-vote") {
    const Lines votes{"1 'term':1,'role':'candidate','vote':1", "3 'term':1,'vote':1",
                      "3 'vote':2"};
    CheckOutput(votes + Lines{"2 'term':1,'role':'candidate'"}, true,
                "S3 voted for S1 and then for S2 in term 1 (t:3). To see why it matters, run: "
                "raftarium lesson-01");
    CheckOutput(votes, false, "line 3: the rule “one vote per term” may be broken");
    CheckOutput(votes + Lines{"2 'term':1,'role':'precandidate'"}, false, "");
}

TEST_CASE("trace rules: a vote for a less up-to-date log is proven only if the candidate has won") {
    const Lines vote{"1 'term':2,'log':[1,2]", "2 'term':3,'role':'candidate','log':[1,1,1]",
                     "1 'term':3,'vote':2"};
    CheckOutput(vote + Lines{"2 'role':'leader'"}, true,
                "voted in term 3 for S2, which had a log that ended in term 1 at index 3 (t:3)");
    CheckOutput(vote, false, "may be broken");
    CheckOutput({"1 'term':2,'log':[1]", "2 'term':3,'role':'candidate','log':[1]",
                 "1 'term':3,'vote':2,'log':[1,2]"},
                false, "");
}

TEST_CASE("trace rules: a lost term or vote is a fault only if it was sent") {
    const Lines voted{"2 'term':3,'role':'candidate','vote':2", "1 'term':3,'vote':2"};
    const Lines sent{"1 'send':{'id':1,'to':2,'type':'RequestVoteReply'}"};
    const Lines restart{"1 'fault':'crash'", "1 'fault':'restart'"};
    for (const char* const state : {"1 'term':0", "1 'term':3,'vote':null"}) {
        CheckOutput(voted + restart + Lines{state}, false, "no line shows that it had sent");
        CheckOutput(voted + sent + restart + Lines{state}, true, "survive a restart” is broken");
    }
    CheckOutput(voted + sent + restart + Lines{"1 'term':3,'vote':2"}, false, "");
    CheckOutput(voted + Lines{"2 'role':'leader'", "2 'fault':'restart','term':2"}, true,
                "S2 restarted in term 2");
}

TEST_CASE(
    "trace rules: an earlier term's entry may be committed if that is known, or all store it") {
    const Lines elected{"1 'term':3,'role':'leader','log':[1],'commit':0", "2 'term':3,'log':[1]",
                        "3 'term':2,'log':[2]"};
    const Lines commit{"1 'commit':1"};
    CheckOutput(elected + commit, true,
                "committed entry 1 of the earlier term 1, which no line showed on S3 (t:4)");
    CheckOutput(elected + commit + Lines{"3 'term':3,'log':[1]"}, false, "may be broken");
    CheckOutput(elected + Lines{"3 'term':3,'log':[1]"} + commit, false, "");
    CheckOutput(elected + Lines{"2 'commit':1"} + commit, false, "");
    CheckOutput({"3 'term':1,'log':[]", "1 'term':3,'role':'leader','log':[1],'commit':1"}, false,
                "");
}

TEST_CASE("trace rules: a majority is counted only among certain members") {
    const Lines commit{"1 'term':1,'role':'leader','log':[1],'vote':1", "1 'commit':1"};
    const Lines members{"1 'members':[1,2,3]"};
    const Lines later{"2 'term':2,'log':[]", "3 'term':2,'log':[]"};
    CheckOutput(members + commit + later, true,
                "committed entry 1, which no line showed on S2 and S3 (t:3)");
    CheckOutput(members + commit + Lines{"2 'term':1", "3 'term':1"}, false, "may be broken");
    CheckOutput(commit + later, false,
                "Not checked without \"members\": “commit only with a majority”.");
    CheckOutput(members + Lines{"1 'members':[1]"} + commit + later, false, "are not certain");
}

TEST_CASE("trace rules: what correct libraries do is accepted, and faults beside it are found") {
    const Lines leader{"1 'term':1,'role':'leader','log':[[1,'a'],[1,'b']],'commit':2"};
    CheckOutput(leader + Lines{"1 'snapshot':2,'from':2,'log':[[1,'b']]"}, false, "All five");
    CheckOutput(leader + Lines{"2 'term':1,'snapshot':2,'from':2,'log':[[1,'c']]"}, true,
                "holds entry 2 (term 1, \"c\")");
    CheckOutput(leader + Lines{"2 'term':1,'log':[[1,'a']],'commit':2"}, false, "beyond the end");
    CheckOutput(leader + Lines{"2 'term':1,'log':[[0,null],[1,'a']],'from':0,'commit':1"}, false,
                "All five");
    CheckOutput({"1 'term':1,'role':'leader','log':[[0,'no-op'],[1,'a']],'commit':2"}, false,
                "All five");
    const Lines restored{"1 'term':2,'role':'leader','snapshot':2,'log':[[2,'a']],'commit':3"};
    CheckOutput(restored + Lines{"2 'term':3,'role':'leader','log':[1,1,[2,'a']],'commit':3"},
                false, "All five");
    CheckOutput(restored + Lines{"2 'term':2,'snapshot':2,'log':[[2,'b']]"}, true, "Log Matching");
    CHECK(ReadLines({"1 'term':1,'vote':0"}).runs.at(0).server_names.size() == 1);
    CHECK(ReadLines({"1 'term':1,'vote':0", "0 'term':1"}).runs.at(0).events.at(1).peer ==
          NodeId{2});
    const Trace diverged = ReadLines(
        leader + Lines{"2 'term':2,'role':'leader','log':[2,2]", "2 'snapshot':1,'log':[2]"});
    CHECK(OutputOf(diverged).find("Append-Only") == std::string::npos);
}

TEST_CASE("trace rules: nothing is dropped in silence, or said to hold without its keys") {
    CheckOutput({"1 'term':1,'state':'leader'"}, false, "the key \"state\" is unknown");
    CheckOutput({"1 'term':1"}, false, "No property was checked.\nNot checked without");
    CheckOutput({"1 'term':1,'log':[1]"}, false,
                "Not checked without \"role\": Election Safety and Leader Append-Only.");
    CheckOutput({"1 'term':1", "1 'receive':7"}, false, "line 2: no line sends");
    CHECK(Read("{'at':1,'server':1,'term':1,'role':'leader'}{'at':1,'server':2,'term':1,'role':'"
               "leader'}")
              .HasFailure());
    CHECK(Read("{'server':1,'term':1}").warnings.at(0).english().ends_with("check these keys"));
    const Trace split = Read("{'at':9,'server':1,'term':1}\n{'at':0,'server':1,'term':0}");
    CHECK(split.has_unchecked_input);
    CHECK(OutputOf(split).starts_with("t: line 2: the clock starts again"));
}

TEST_CASE("trace rules: correct Raft is never accused, however late and thin its trace is") {
    const std::uint64_t count = std::max<std::uint64_t>(Scaled(1000), 20);
    for (std::uint64_t seed = 1; seed <= count; ++seed) {
        Recording recording(seed, "");
        const std::string texts[] = {
            recording.Text(0, 0, true),
            recording.Text(20 + seed % 7 * 10, seed % 2 == 0 ? 0 : 100 * kMillisecond,
                           seed % 5 < 3)};
        for (const std::string& text : texts) {
            const Trace trace = Read(text);
            const std::string output = OutputOf(trace);
            INFO("seed ", seed, "\n", output);
            CHECK_FALSE(trace.HasFailure());
            CHECK_FALSE(trace.has_unchecked_input);
            // Only a term or vote that was never written can raise doubts about a complete trace.
            if (&text == texts && !recording.Breaks(TraceRule::kPersistence))
                CHECK(output.find("may be broken") == std::string::npos);
        }
    }
}

TEST_CASE("trace rules: a complete trace names the rule whenever an injected bug has broken it") {
    const std::pair<const char*, TraceRule> bugs[] = {
        {"vote-for-all", TraceRule::kOneVote},     {"vote-without-log-check", TraceRule::kUpToDate},
        {"longer-log-wins", TraceRule::kUpToDate}, {"last-term-only", TraceRule::kUpToDate},
        {"forget-vote", TraceRule::kPersistence},  {"forget-term", TraceRule::kPersistence},
        {"count-old-terms", TraceRule::kOwnTerm},  {"small-quorum", TraceRule::kMajority}};
    for (const auto& [name, rule] : bugs) {
        const std::string bug = name;
        std::uint64_t acted = 0;
        std::uint64_t accused = 0;
        for (std::uint64_t seed = 1; seed <= Scaled(100) || accused == 0; ++seed) {
            REQUIRE(seed < Scaled(100) + 500);
            Recording recording(seed, bug);
            if (!recording.Breaks(rule)) continue;
            const std::vector<RuleFinding> findings =
                CheckRules(Read(recording.Text(0, 0, true)).runs.at(0));
            const auto finding = std::ranges::find(findings, rule, &RuleFinding::rule);
            INFO(bug, ", seed ", seed);
            CHECK(finding != findings.end());
            acted += 1;
            accused += finding != findings.end() && finding->is_proven ? 1 : 0;
        }
        MESSAGE(bug, ": acted in ", acted, " runs, proven in ", accused);
    }
}

}  // namespace raft::json_trace::trace_rules_test
