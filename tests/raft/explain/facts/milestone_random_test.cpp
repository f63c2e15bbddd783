// On random runs, each milestone about a lesson appears in exactly the step in which the true state
// of the servers shows its situation. The checks here share no code with the milestones.
#include <doctest/doctest.h>

#include <map>
#include <set>
#include <string>
#include <vector>

#include "raft/base/random.h"
#include "raft/base/text.h"
#include "raft/explain/facts/fact_log.h"
#include "raft/sim/commands/client_commands.h"
#include "raft/verify/fuzz/fuzzer.h"
#include "tests/raft/sim/helpers.h"
#include "tests/raft/sim/script_syntax.h"
#include "tests/seeds.h"

namespace raft::explain::milestone_random_test {

namespace {

// A situation is named by the words that only its milestone has.
using Situations = std::multiset<std::string>;
constexpr const char* kSplit = "had a split vote";
constexpr const char* kSecondLeader = "had not stepped down";
constexpr const char* kStale = "got a stale read";
constexpr const char* kMajority = "a majority had stored";
constexpr const char* kErased = "snapshot erased";
constexpr const char* kSituations[] = {kSplit, kSecondLeader, kStale, kMajority, kErased};

using ServerSet = std::set<NodeId>;

bool FormsMajority(const Configuration& configuration, const ServerSet& servers) {
    const auto in = [&](const std::vector<NodeId>& voters) {
        const auto count =
            std::ranges::count_if(voters, [&](NodeId id) { return servers.contains(id); });
        return 2 * static_cast<std::size_t>(count) > voters.size();
    };
    return in(configuration.voters) &&
           (configuration.outgoing_voters.empty() || in(configuration.outgoing_voters));
}

// Compares the servers' state after each step with their state before it.
class Observer {
  public:
    Situations Observe(const Cluster& cluster) {
        Situations found;
        states_.resize(cluster.servers().size());
        NoteCommits(cluster);
        NoteRefusals(cluster);
        NoteRequests(cluster);
        for (const Server& server : cluster.servers()) {
            NoteVote(server);
            FindSecondLeader(cluster, server, found);
            FindLostEntry(cluster, server, found);
        }
        FindSplitVotes(cluster, found);
        FindStaleReads(cluster, found);
        for (const Server& server : cluster.servers()) {
            const Node& node = server.node();
            StateOf(server.id()) = {server.up(),      node.role(),         node.current_term(),
                                    node.voted_for(), node.commit_index(), WholeLog(node.log())};
        }
        return found;
    }

    int failed_election_count() const {
        return static_cast<int>(
            std::ranges::count_if(terms_, [](const auto& term) { return !term.second.is_over; }));
    }

  private:
    struct State {
        bool is_up = false;
        Role role = Role::kFollower;
        Term term = 0;
        std::optional<NodeId> vote{};
        Index commit_index = 0;
        std::vector<Term> log{};  // Including the entries that a snapshot has replaced.
    };
    struct TermVotes {
        std::map<NodeId, NodeId> votes{};
        std::map<NodeId, Configuration> candidates{};
        std::map<NodeId, ServerSet> refusals{};
        std::map<NodeId, ServerSet> reached{};  // The voters that got a candidate's request.
        std::map<NodeId, ServerSet> missed{};   // Those for which a copy of it was lost.
        bool is_over = false;
    };

    State& StateOf(NodeId id) { return states_[Number(id) - 1]; }

    std::vector<Term> WholeLog(const Log& log) const {
        std::vector<Term> terms;
        for (Index index = 1; index <= log.last_index(); ++index)
            terms.push_back(index < log.first_index() ? committed_.at(index - 1)
                                                      : log.At(index).term);
        return terms;
    }

    void NoteCommits(const Cluster& cluster) {
        for (const Server& server : cluster.servers()) {
            while (committed_.size() < server.node().commit_index()) {
                const Entry& entry = server.node().log().At(committed_.size() + 1);
                committed_.push_back(entry.term);
                if (entry.command() != nullptr) values_.push_back(entry.command()->operation.value);
            }
        }
    }

    // Notes the requests that reached a server whose vote was all that the candidate lacked.
    void NoteRefusals(const Cluster& cluster) {
        for (const MessageEvent& event : All<MessageEvent>(cluster)) {
            const Message& message = event.message;
            const auto* const request = std::get_if<RequestVote>(&message.body);
            if (event.fate != MessageFate::kDelivered || request == nullptr || request->is_pre_vote)
                continue;
            const State& voter = StateOf(message.to);
            const std::pair own_end{voter.log.empty() ? 0 : voter.log.back(),
                                    Index{voter.log.size()}};
            if (voter.term == message.term && voter.vote && voter.vote != message.from &&
                std::pair(request->last_log.term, request->last_log.index) >= own_end)
                terms_[message.term].refusals[message.from].insert(message.to);
        }
    }

    void NoteRequests(const Cluster& cluster) {
        for (const MessageEvent& event : All<MessageEvent>(cluster)) {
            const Message& message = event.message;
            if (TypeOf(message) != MessageType::kRequestVote) continue;
            if (event.fate == MessageFate::kDelivered)
                terms_[message.term].reached[message.from].insert(message.to);
            if (event.fate == MessageFate::kLost)
                terms_[message.term].missed[message.from].insert(message.to);
        }
    }

    // Whether every copy of the request of `candidate` to `voter` has been lost.
    bool IsRequestLost(const Cluster& cluster, Term term, NodeId candidate, NodeId voter) {
        const auto is_copy = [&](const InFlightMessage* one) {
            const Message& message = one->message;
            return TypeOf(message) == MessageType::kRequestVote && message.term == term &&
                   message.from == candidate && message.to == voter;
        };
        return terms_[term].missed[candidate].contains(voter) &&
               !terms_[term].reached[candidate].contains(voter) &&
               std::ranges::none_of(cluster.network().InFlight(), is_copy);
    }

    void NoteVote(const Server& server) {
        const Node& node = server.node();
        if (!server.up()) {
            const HardState& stored = server.disk().durable().hard_state;
            for (auto term = terms_.lower_bound(stored.term + (stored.voted_for ? 1 : 0));
                 term != terms_.end(); ++term) {
                term->second.votes.erase(server.id());
                term->second.candidates.erase(server.id());
            }
        } else if (node.voted_for()) {
            TermVotes& term = terms_[node.current_term()];
            term.votes[server.id()] = *node.voted_for();
            if (node.role() == Role::kCandidate)
                term.candidates.try_emplace(server.id(), node.configuration());
            if (node.role() == Role::kLeader) term.is_over = true;
        }
    }

    void FindSplitVotes(const Cluster& cluster, Situations& found) {
        for (auto& [number, term] : terms_) {
            if (term.is_over || term.candidates.size() < 2) continue;
            bool can_be_won = false;
            bool was_in_reach = false;
            for (const auto& [id, configuration] : term.candidates) {
                const Server& candidate = cluster.server(id);
                const bool still_runs = candidate.up() &&
                                        candidate.node().current_term() == number &&
                                        candidate.node().role() == Role::kCandidate;
                ServerSet possible;
                ServerSet willing = term.refusals[id];
                for (const Server& voter : cluster.servers()) {
                    const auto vote = term.votes.find(voter.id());
                    if (vote == term.votes.end()) {
                        if (still_runs && voter.up() && voter.node().current_term() <= number &&
                            !IsRequestLost(cluster, number, id, voter.id()))
                            possible.insert(voter.id());
                    } else if (vote->second == id) {
                        possible.insert(voter.id());
                        willing.insert(voter.id());
                    }
                }
                can_be_won = can_be_won || FormsMajority(configuration, possible);
                was_in_reach = was_in_reach || FormsMajority(configuration, willing);
            }
            term.is_over = was_in_reach && !can_be_won;
            if (term.is_over) found.insert(kSplit);
        }
    }

    void FindSecondLeader(const Cluster& cluster, const Server& server, Situations& found) {
        const auto leads = [](const Server& one) {
            return one.up() && one.node().role() == Role::kLeader;
        };
        if (leads(server) && StateOf(server.id()).role != Role::kLeader &&
            std::ranges::count_if(cluster.servers(), leads) > 1)
            found.insert(kSecondLeader);
    }

    void FindLostEntry(const Cluster& cluster, const Server& server, Situations& found) {
        const State& before = StateOf(server.id());
        if (!before.is_up || !server.up()) return;
        const std::vector<Term> log = WholeLog(server.node().log());
        const auto lost = std::ranges::mismatch(before.log, log).in1;
        if (lost == before.log.end()) return;
        if (server.node().log().base().index > before.commit_index) found.insert(kErased);
        const Index index = static_cast<Index>(lost - before.log.begin()) + 1;
        ServerSet holders;
        for (const Server& other : cluster.servers()) {
            if (other.disk().durable().log.TermAt(index) == *lost) holders.insert(other.id());
        }
        const Node& leader = cluster.server(*server.node().leader()).node();
        if (FormsMajority(leader.configuration(), holders) &&
            lost_from_majority_.insert({*lost, index}).second)
            found.insert(kMajority);
    }

    // All writes are to one key, and each has its own value.
    void FindStaleReads(const Cluster& cluster, Situations& found) {
        for (const Request& request : cluster.requests()) {
            if (!request.read_mode) continue;
            const std::size_t known_count =
                write_counts_.try_emplace(request.id, values_.size()).first->second;
            if (request.status != RequestStatus::kDone || !answered_.insert(request.id).second)
                continue;
            const auto write = std::ranges::find(values_, request.result_value.value_or(""));
            const auto seen_count = write == values_.end() ? 0 : write - values_.begin() + 1;
            if (static_cast<std::size_t>(seen_count) < known_count) found.insert(kStale);
        }
    }

    std::vector<State> states_{};
    std::map<Term, TermVotes> terms_{};
    std::vector<Term> committed_{};
    std::vector<std::string> values_{};                // Of the committed writes, in order.
    std::map<RequestId, std::size_t> write_counts_{};  // The size of `values_` when a read began.
    std::set<RequestId> answered_{};
    std::set<std::pair<Term, Index>> lost_from_majority_{};
};

// Returns one or more commands. Leaders are often cut off with a new entry, so that logs diverge.
std::string AnyLines(Rng& rng, const Cluster& cluster, int number, bool is_new_leader) {
    const auto any_server = [&] {
        return "S" + std::to_string(rng.In(1, std::ssize(cluster.servers())));
    };
    const std::string server = any_server();
    const std::string leader = cluster.leader() ? PrintServer(*cluster.leader()) : server;
    const std::string client = " as C" + std::to_string(rng.In(1, 5));
    const std::string write = "put x " + std::to_string(number) + " to ";
    const std::string strand = "isolate " + leader + ";" + write + leader + client;
    if (is_new_leader && rng.In(0, 2) != 0) return "heal;" + strand;
    const std::string lines[] = {"timeout " + server,
                                 "timeout " + server + ";timeout " + any_server(),
                                 "heal;timeout " + server,
                                 "crash " + leader,
                                 "crash " + server,
                                 "restart " + server + ";restart " + any_server(),
                                 "restart " + server + ";restart " + any_server(),
                                 strand,
                                 "cut " + server + " " + any_server(),
                                 "heal",
                                 write + leader + client,
                                 write + server + client,
                                 "get x from " + server + client + " mode local",
                                 "get x from " + leader + client,
                                 "snapshot " + leader,
                                 "snapshot " + leader + ";heal",
                                 (number % 2 == 0 ? "remove " : "add ") + server};
    return lines[rng.In(0, std::ssize(lines) - 1)];
}

Situations ToldSince(const FactLog& fact_log, EventId first_event) {
    Situations told;
    const std::vector<Fact>& all = fact_log.milestones();
    for (auto one = all.rbegin(); one != all.rend() && one->event >= first_event; ++one) {
        const std::string text = DescribeFact(*one).WithExplanation().english();
        const std::size_t old_size = told.size();
        for (const char* const words : kSituations) {
            for (auto at = text.find(words); at != text.npos; at = text.find(words, at + 1))
                told.insert(words);
        }
        CHECK_MESSAGE(LessonAbout(*one).empty() == (told.size() == old_size), text);
    }
    return told;
}

std::string Listed(const Situations& situations) {
    std::string text;
    for (const std::string& words : situations) text += words + "; ";
    return text;
}

}  // namespace

TEST_CASE("milestones: each situation of a lesson is told if and only if it happens") {
    Situations total;
    int failed_election_count = 0;
    // Fewer runs would not reach the situation of Figure 8.
    const std::uint64_t run_count = std::max<std::uint64_t>(Scaled(300), 60);
    for (std::uint64_t seed = 1; seed <= run_count; ++seed) {
        Rng rng(seed);
        Cluster cluster({.voter_count = static_cast<std::uint32_t>(3 + seed % 3)}, seed);
        DoAll(cluster, "set election-timeout 60ms..150ms; set heartbeat 30ms; set fsync 1ms..4ms");
        DoAll(cluster, seed % 4 != 0 ? "set max-entries 1" : "set noop on; set backoff fast");
        if (seed % 8 < 4) DoAll(cluster, "set latency 5ms..15ms");
        if (seed % 5 == 0) DoAll(cluster, "set prevote log-only");
        if (seed % 7 == 0) DoAll(cluster, "set loss 10%; set duplicate 10%; set reorder on");
        Observer observer;
        FactLog fact_log;
        const auto compare = [&] {
            if (cluster.events().empty()) return;
            for (const Event& event : cluster.events()) fact_log.Add(event);
            const Situations happened = observer.Observe(cluster);
            const Situations told = ToldSince(fact_log, cluster.events().front().id);
            INFO("seed ", seed, ", event ", cluster.last_event());
            CHECK(Listed(told) == Listed(happened));
            total.insert(happened.begin(), happened.end());
            cluster.ClearEvents();
        };
        compare();
        bool is_new_leader = false;
        for (int number = 1; number <= 120; ++number) {
            const std::string lines = AnyLines(rng, cluster, number, is_new_leader);
            for (const std::string_view line : SplitAt(lines, ';')) {
                const auto parsed = ParseLine(line);
                if (const auto* const command = std::get_if<Command>(&*parsed))
                    static_cast<void>(cluster.Do(*command));
                compare();
            }
            const std::optional<NodeId> leader = cluster.leader();
            is_new_leader = false;
            for (auto steps = rng.In(0, 40); steps > 0 && !is_new_leader; --steps) {
                cluster.StepEvent();
                compare();
                is_new_leader = cluster.leader() && cluster.leader() != leader;
            }
        }
        failed_election_count += observer.failed_election_count();
    }
    for (const char* const words : kSituations) {
        CHECK_MESSAGE(total.count(words) > 0, std::string(words));
    }
    CHECK(failed_election_count > 0);  // Those that were not split votes.
}

TEST_CASE("milestones: no fault of the fuzzer leads to script syntax or a missing translation") {
    std::size_t count = 0;
    for (std::uint64_t seed = 1; seed <= Scaled(200); ++seed) {
        verify::FuzzOptions options;
        // A stale read makes a violation, whose sentence is a milestone too.
        if (seed % 4 == 0) options.bugs.Set(Bug::kReadOwnState, true);
        const verify::FuzzResult result = verify::RunFuzzer(seed, options);
        Cluster cluster;
        FactLog fact_log;
        bool has_awkward_values = false;  // A sentence must quote them as they are.
        for (const Command& command : verify::ToScriptCommands(result.script, std::nullopt)) {
            if (command.Is<ClientCommand, GetValue>())
                has_awkward_values |= Print(command).find('"') != std::string::npos;
            static_cast<void>(cluster.Do(command));
            for (const Event& event : cluster.events()) fact_log.Add(event);
            cluster.ClearEvents();
        }
        EventId previous_event = 0;
        for (const Fact& milestone : fact_log.milestones()) {
            INFO("seed ", seed, ": ", DescribeFact(milestone).WithExplanation().english());
            if (!has_awkward_values) {
                const LocalizedText text = DescribeFact(milestone).WithExplanation();
                CHECK(ScriptSyntaxIn(text.english()) == "");
                CHECK(text.english().find('"') == std::string::npos);
                CheckChinese(text);
            }
            // An event that has a milestone of its own can also settle split votes.
            CHECK(std::exchange(previous_event, milestone.event) <
                  milestone.event + (milestone.Is<facts::VoteSplit>() ? 1 : 0));
        }
        count += fact_log.milestones().size();
    }
    CHECK(count > 10 * Scaled(200));
}

}  // namespace raft::explain::milestone_random_test
