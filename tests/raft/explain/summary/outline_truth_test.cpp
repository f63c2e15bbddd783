// On random runs, also with membership changes and changed rules, each sentence of the milestones,
// their details and the outline is true. A sentence is read from its English text, and checked
// against copies of the cluster by code that shares nothing with the outline.
#include <doctest/doctest.h>

#include <map>
#include <set>
#include <string>
#include <vector>

#include "raft/base/random.h"
#include "raft/base/text.h"
#include "raft/explain/summary/outline.h"
#include "raft/sim/script/bug_table.h"
#include "tests/raft/explain/why_not/why_not_claims.h"
#include "tests/raft/sim/helpers.h"
#include "tests/seeds.h"

namespace raft::explain::outline_truth_test {

namespace {

// A sentence, and a step of the simulation that it may be about.
struct Reading {
    std::span<const Cluster> past;  // After each step up to that one, with the step's events.
    std::map<std::string, std::string> values;

    [[nodiscard]] const Cluster& now() const { return past.back(); }
    [[nodiscard]] const Cluster& before() const { return past[past.size() - 2]; }
    [[nodiscard]] std::uint64_t Number(const char* name) const {
        return std::stoull(values.at(name));
    }
    // Reads "S1", "S1, S2 and S4" or "S1 to S4".
    [[nodiscard]] std::vector<NodeId> Servers(const char* name) const {
        std::vector<NodeId> ids;
        bool is_range = false;
        for (const std::string_view word : SplitWords(values.at(name))) {
            if (word == "itself") return Servers("a");
            is_range = is_range || (word == "to" && !ids.empty());
            if (!word.starts_with('S')) continue;
            const auto number = static_cast<std::uint32_t>(std::stoul(std::string(word.substr(1))));
            for (auto n = is_range ? raft::Number(ids.back()) + 1 : number; n <= number; ++n)
                ids.push_back(NodeId{n});
        }
        return ids;
    }
    [[nodiscard]] NodeId a() const { return Servers("a").at(0); }
    [[nodiscard]] NodeId b() const { return Servers("b").at(0); }
    [[nodiscard]] const Node& A() const { return now().server(a()).node(); }
    template <class Test>
    [[nodiscard]] bool Each(const char* name, Test test) const {
        return std::ranges::all_of(Servers(name), test);
    }

    // The names in {entries}. Each write has its own value. Entries that are given only by their
    // index have none.
    [[nodiscard]] std::vector<std::string> Names() const {
        const std::string& text = values.at("entries");
        std::vector<std::string> names;
        for (const std::string start : {"x=", "no-op of term ", "configuration"}) {
            for (auto at = text.find(start); at != text.npos; at = text.find(start, at + 1)) {
                names.push_back(
                    text.substr(at, text.find_first_not_of("0123456789", at + start.size()) - at));
            }
        }
        return names;
    }
    // How many of them `log` has up to index `last`.
    [[nodiscard]] std::size_t CountIn(const Log& log, Index last = kNumberMax) const {
        std::vector<std::string> held;
        for (Index index = 1; index <= std::min(last, log.last_index()); ++index)
            held.push_back(NameOf(log.At(index)));
        return static_cast<std::size_t>(std::ranges::count_if(
            Names(), [&](const std::string& name) { return std::ranges::count(held, name) > 0; }));
    }
    [[nodiscard]] bool Has(const Cluster& cluster, NodeId id) const {
        return CountIn(cluster.server(id).node().log()) == Names().size();
    }
    // All configurations have one name here, so only other entries are known to be absent.
    [[nodiscard]] bool Lacks(const Log& log, Index last = kNumberMax) const {
        return CountIn(log, last) == 0 || HasSubstring(values.at("entries"), "configuration");
    }
    [[nodiscard]] bool Lost(NodeId id) const {
        const Log& old_log = before().server(id).node().log();
        const Log& log = now().server(id).node().log();
        std::vector<std::string> lost;
        for (Index index = 1; index <= old_log.last_index(); ++index) {
            if (index > log.last_index() || log.At(index) != old_log.At(index))
                lost.push_back(NameOf(old_log.At(index)));
        }
        return std::ranges::all_of(
            Names(), [&](const std::string& name) { return std::ranges::count(lost, name) > 0; });
    }
    // Whether any server has had them all committed, at the end of any of `states`.
    [[nodiscard]] bool WasCommitted(std::span<const Cluster> states) const {
        return std::ranges::any_of(states, [&](const Cluster& state) {
            return std::ranges::any_of(state.servers(), [&](const Server& server) {
                return !Lacks(server.node().log(), server.node().commit_index());
            });
        });
    }
    [[nodiscard]] bool Voted(NodeId voter, NodeId candidate) const {
        return std::ranges::any_of(past, [&](const Cluster& state) {
            const Node& node = state.server(voter).node();
            return node.current_term() == Number("term") && node.voted_for() == candidate;
        });
    }
    [[nodiscard]] bool SentVote(NodeId voter) const {
        return std::ranges::any_of(past, [&](const Cluster& state) {
            return std::ranges::any_of(All<MessageEvent>(state), [&](const MessageEvent& event) {
                const auto* const reply = std::get_if<RequestVoteReply>(&event.message.body);
                return reply != nullptr && reply->vote_granted && event.message.from == voter &&
                       event.message.to == a() && event.message.term == Number("term");
            });
        });
    }
    [[nodiscard]] bool WasElected() const {
        return A().role() == Role::kLeader && A().current_term() == Number("term");
    }
    // The message that {b} has just received from {a}.
    [[nodiscard]] std::optional<MessageEvent> Delivered() const {
        for (const MessageEvent& event : All<MessageEvent>(now())) {
            if (event.fate == MessageFate::kDelivered && event.message.from == a() &&
                event.message.to == b() &&
                raft::NameOf(TypeOf(event.message)) == values.at("message"))
                return event;
        }
        return std::nullopt;
    }
    // Whether {b} had already received a message from {a} that passes `test`.
    template <class Test>
    [[nodiscard]] bool Received(Test test) const {
        return std::ranges::any_of(past.first(past.size() - 1), [&](const Cluster& state) {
            return std::ranges::any_of(All<MessageEvent>(state), [&](const MessageEvent& event) {
                return event.fate == MessageFate::kDelivered && event.message.from == a() &&
                       event.message.to == b() && test(event);
            });
        });
    }

    static std::string NameOf(const Entry& entry) {
        if (entry.is_noop()) return "no-op of term " + std::to_string(entry.term);
        if (entry.command() != nullptr) return "x=" + entry.command()->operation.value;
        return entry.configuration() != nullptr ? "configuration" : "";
    }
};

bool Commits(const Reading& r) {
    return r.CountIn(r.A().log(), r.A().commit_index()) == r.Names().size() &&
           r.A().commit_index() > r.before().server(r.a()).node().commit_index();
}

bool Appends(const Reading& r) {
    return r.A().role() == Role::kLeader && r.A().log().last_index() >= r.Number("index") &&
           r.Names() == std::vector{Reading::NameOf(r.A().log().At(r.Number("index")))};
}

// A merged sentence is about several steps, each of which concerns one of the servers.
bool OverwritesEach(const Reading& r) {
    return r.Each("servers", [&](NodeId id) {
        for (std::size_t n = r.past.size(); n >= 2; --n) {
            if (Reading{r.past.first(n), r.values}.Lost(id)) return true;
        }
        return false;
    });
}

bool IsOnlyHolder(const Reading& r) {
    return r.Has(r.now(), r.a()) &&
           std::ranges::all_of(r.now().servers(), [&](const Server& other) {
               return other.id() == r.a() || r.Lacks(other.node().log());
           });
}

// The leader had committed the first entry while each server lacked it.
bool CatchesUp(const Reading& r) {
    return r.Each("servers", [&](NodeId id) {
        const auto was_behind = [&](const Cluster& state) {
            const Node& leader = state.server(r.b()).node();
            const Index index = std::min(leader.commit_index(), leader.log().last_index());
            return state.server(id).node().log().TermAt(index) != leader.log().TermAt(index);
        };
        return r.Has(r.now(), id) && std::ranges::any_of(r.past, was_behind);
    });
}

// No server has ever committed an entry that a running server has just lost.
bool RemovesUncommitted(const Reading& r) {
    bool has_removal = false;
    for (const Server& server : r.before().servers()) {
        const Log& old_log = server.node().log();
        const Server& now = r.now().server(server.id());
        for (Index index = 1; index <= old_log.last_index() && now.up(); ++index) {
            if (now.node().log().TermAt(index) == old_log.TermAt(index)) continue;
            has_removal = true;
            const auto has_committed = [&](const Server& other) {
                return other.node().commit_index() >= index &&
                       other.node().log().TermAt(index) == old_log.TermAt(index);
            };
            for (const Cluster& state : r.past) {
                if (std::ranges::any_of(state.servers(), has_committed)) return false;
            }
        }
    }
    return has_removal;
}

bool CandidateLacks(const Reading& r) {
    return r.Has(r.now(), r.a()) && r.Lacks(r.now().server(r.b()).node().log());
}

// Whether a RequestVote that {a} has just received from {b} passes `test` against {a}'s log.
template <class Test>
bool RequestIs(const Reading& r, Test test) {
    return std::ranges::any_of(All<MessageEvent>(r.now()), [&](const MessageEvent& event) {
        const auto* const request = std::get_if<RequestVote>(&event.message.body);
        return request != nullptr && event.fate == MessageFate::kDelivered &&
               event.message.from == r.b() && test(request->last_log, r.A().log().last());
    });
}

bool IsBehind(const Reading& r) {
    return RequestIs(r, [](EntryId theirs, EntryId own) {
        return std::pair(theirs.term, theirs.index) < std::pair(own.term, own.index);
    });
}

struct SentenceKind {
    const char* pattern;
    bool (*holds)(const Reading& r);
};

// The first that matches applies. "It" stands for the {a} of the sentence before.
constexpr SentenceKind kSentenceKinds[] = {
    {"{a} was elected leader of term {term} by {servers}.",
     [](const Reading& r) {
         return r.WasElected() && r.Each("servers", [&](NodeId id) { return r.Voted(id, r.a()); });
     }},
    {"{a} became leader of term {term} by counting {servers}, which had not sent it a vote in that "
     "term.",
     [](const Reading& r) {
         return r.WasElected() && r.Each("servers", [&](NodeId id) { return !r.SentVote(id); });
     }},
    {"It was a second leader: {b} had not stepped down.",
     [](const Reading& r) { return r.now().server(r.b()).node().role() == Role::kLeader; }},
    {"{a} learned of term {term} and stepped down.",
     [](const Reading& r) {
         return r.before().server(r.a()).node().role() == Role::kLeader &&
                r.A().current_term() == r.Number("term");
     }},
    {"{b} had reached that term by starting one election after another.",
     [](const Reading& r) {
         std::set<Term> candidacies;
         for (const Cluster& state : r.past) {
             const Node& node = state.server(r.b()).node();
             if (node.role() == Role::kCandidate) candidacies.insert(node.current_term());
         }
         return candidacies.size() > 1 && candidacies.contains(r.A().current_term());
     }},
    {"{a} stepped down as leader of term {term}: {why}",
     [](const Reading& r) {
         return r.before().server(r.a()).node().role() == Role::kLeader &&
                r.A().role() != Role::kLeader;
     }},
    {"{a} refused to vote for {b}, whose log was behind.", IsBehind},
    {"{a} voted for {second} in term {term}, despite an earlier vote for {first} in that term.",
     [](const Reading& r) {
         return r.Voted(r.a(), r.Servers("first").at(0)) &&
                r.Voted(r.a(), r.Servers("second").at(0));
     }},
    {"{a} voted for {b} in term {term}.", [](const Reading& r) { return r.Voted(r.a(), r.b()); }},
    {"{a} voted for {b}, although {v}'s log was behind{entries}",
     [](const Reading& r) { return IsBehind(r) && CandidateLacks(r); }},
    {"{a} voted for {b}, whose log lacked {entries} but ended in a later term: {theirs} against "
     "{own}.",
     [](const Reading& r) {
         return CandidateLacks(r) && RequestIs(r, [&](EntryId theirs, EntryId own) {
                    return theirs.term == r.Number("theirs") && own.term == r.Number("own") &&
                           theirs.term > own.term;
                });
     }},
    {"{a} appended {entries} at index {index}, but it reached no other log.", IsOnlyHolder},
    {"{a} appended {entries}, but they reached no other log.", IsOnlyHolder},
    {"{a} appended {entries} at index {index}.", Appends},
    {"{a} appended a no-op, because {demand} a committed entry of its term.",
     [](const Reading& r) {
         const Log& log = r.A().log();
         for (Index index = log.first_index(); index <= log.last_index(); ++index) {
             if (log.At(index).is_noop() &&
                 !r.before().server(r.a()).node().log().Matches({log.At(index).term, index}))
                 return true;
         }
         return false;
     }},
    {"{servers} caught up by appending {entries} from {b}.", CatchesUp},
    {"{servers} appended {entries} from {b}.",
     [](const Reading& r) {
         return r.Each("servers", [&](NodeId id) { return r.Has(r.now(), id); });
     }},
    {"{a} committed {entries}, known to be stored on {servers}.",
     [](const Reading& r) {
         return Commits(r) && r.Each("servers", [&](NodeId id) {
             return r.CountIn(r.now().server(id).disk().durable().log) == r.Names().size();
         });
     }},
    {"{a} committed {entries}, which it believed to be stored on {servers}.",
     [](const Reading& r) {
         // A leader that commits its own removal has no matchIndex afterwards.
         const Leader* const leader = r.A().leading();
         return Commits(r) && r.Each("servers", [&](NodeId id) {
             const Progress* const progress = leader ? leader->ProgressOf(id) : nullptr;
             return progress == nullptr || progress->match_index >= r.A().commit_index();
         });
     }},
    {"It counted {servers}, which did not have all of {entries} on disk.",
     [](const Reading& r) {
         return r.Each("servers", [&](NodeId id) {
             const Log& replica = r.now().server(id).disk().durable().log;
             Index index = r.before().server(r.a()).node().commit_index() + 1;
             while (index <= std::min(replica.last_index(), r.A().commit_index()) &&
                    replica.At(index) == r.A().log().At(index))
                 ++index;
             return index <= r.A().commit_index();
         });
     }},
    {"It counted {servers}, which did not have {entries} on disk.",
     [](const Reading& r) {
         return r.Each("servers",
                       [&](NodeId id) { return r.Lacks(r.now().server(id).disk().durable().log); });
     }},
    {"{a} committed {entries}.", Commits},
    {"{a} marked {entries} as committed, which no leader had committed.",
     [](const Reading& r) {
         return Commits(r) && !r.WasCommitted(r.past.first(r.past.size() - 1));
     }},
    {"{a} overwrote {entries} in {b}'s log.", [](const Reading& r) { return r.Lost(r.b()); }},
    {"{a} overwrote {entries} in the logs of {servers}.", OverwritesEach},
    {"{a} deleted {entries} from its log.", [](const Reading& r) { return r.Lost(r.a()); }},
    {"No server had committed the removed {entries}.", RemovesUncommitted},
    {"It lost {entries}, which it had not saved to disk.",
     [](const Reading& r) { return !r.now().server(r.a()).up() && r.Lost(r.a()); }},
    {"A server had already committed {entries}.",
     [](const Reading& r) {
         return r.WasCommitted(r.past) ||
                r.Lacks(r.now().simulation().safety_monitor.committed_log());
     }},
    // No disk of these runs loses what it has saved.
    {"It no longer had {entries}, which had not reached its disk.",
     [](const Reading& r) {
         const auto last = std::find_if(r.past.rbegin(), r.past.rend(),
                                        [&](const Cluster& state) { return r.Has(state, r.a()); });
         return r.Lacks(r.A().log()) && last != r.past.rend() &&
                r.Lacks(last->server(r.a()).disk().durable().log);
     }},
    {"Its term had gone back from {old} to {term}.",
     [](const Reading& r) {
         return r.A().current_term() == r.Number("term") &&
                std::ranges::any_of(r.past, [&](const Cluster& state) {
                    return state.server(r.a()).node().current_term() == r.Number("old");
                });
     }},
    {"It had forgotten its vote for {candidate} in term {term}.",
     [](const Reading& r) {
         const NodeId candidate = r.Servers("candidate").at(0);
         return r.Voted(r.a(), candidate) &&
                (r.A().current_term() < r.Number("term") || r.A().voted_for() != candidate);
     }},
    {"{a} crashed and restarted.",
     [](const Reading& r) { return !r.before().server(r.a()).up() && r.now().server(r.a()).up(); }},
    {"{a}'s {message} of term {term} reached {b}, which was already in term {now}.",
     [](const Reading& r) {
         return r.Delivered() && r.Delivered()->message.term == r.Number("term") &&
                r.before().server(r.b()).node().current_term() == r.Number("now");
     }},
    {"{a}'s {message} of term {term} reached {b} late.",
     [](const Reading& r) {
         return r.Delivered() && r.Delivered()->message.term == r.Number("term");
     }},
    {"A duplicate of {a}'s {message} reached {b}.",
     [](const Reading& r) {
         return r.Delivered() && r.Received([&](const MessageEvent& earlier) {
             return TypeOf(earlier.message) == TypeOf(r.Delivered()->message) &&
                    earlier.sent_at == r.Delivered()->sent_at;
         });
     }},
    {"An older {message} from {a} reached {b} late, after a newer message.",
     [](const Reading& r) {
         return r.Delivered() && r.Received([&](const MessageEvent& earlier) {
             return earlier.sent_at >= r.Delivered()->sent_at;
         });
     }},
};

// Other tests check these: the causes in stated_causes_test.cpp, the situations of the lessons in
// milestone_random_test.cpp, and the rest are the descriptions of single events and commands.
bool IsCheckedElsewhere(const Fact& milestone) {
    using namespace facts;
    return (milestone.is_action() && DescribeFact(milestone).explanation.empty()) ||
           milestone.Is<Campaigned, VoteSplit, CannotWin, Stuck, HeldBack, Waiting, Answered,
                        ExecutedTwice, Violated, Stalled, Reported, Applied, Misplaced>();
}

// ---- The story as a whole ----

struct Story {
    std::span<const Cluster> states;
    std::vector<std::string> sentences{};

    // Returns the readings, at the end of the run, of those of `sentences` that match `pattern`.
    [[nodiscard]] std::map<std::size_t, Reading> Find(const char* pattern) const {
        std::map<std::size_t, Reading> found;
        for (std::size_t i = 0; i < sentences.size(); ++i) {
            Reading reading{states, {}};
            if (why_not_test::MatchPattern(pattern, sentences[i], reading.values))
                found.emplace(i, reading);
        }
        return found;
    }
    // Whether `test` holds for a server at some time.
    template <class Test>
    [[nodiscard]] bool Ever(Test test) const {
        return std::ranges::any_of(states, [&](const Cluster& state) {
            return std::ranges::any_of(state.servers(), test);
        });
    }
};

std::vector<std::string> SentencesOf(const LocalizedText& text) {
    std::vector<std::string> sentences;
    const std::string english = text.english() + " ";
    for (std::size_t start = 0, end = 0; (end = english.find(". ", start)) != english.npos;
         start = end + 2) {
        std::string& sentence = sentences.emplace_back(english.substr(start, end + 1 - start));
        // The servers in the name of a configuration are not those that the sentence is about.
        for (std::size_t at = 0; (at = sentence.find(" (old: ")) != sentence.npos ||
                                 (at = sentence.find(" (voters: ")) != sentence.npos;)
            sentence.erase(at, sentence.find(')', at) + 1 - at);
    }
    return sentences;
}

void CheckNothingIsRefuted(const Story& story) {
    for (const auto& found : story.Find("{a} appended {entries}, but {it} reached no other log.")) {
        const Reading& r = found.second;
        const auto has_received = [&](const Server& other) {
            return other.id() != r.a() && !r.Lacks(other.node().log());
        };
        CHECK_MESSAGE(!story.Ever(has_received), "REFUTED: " << story.sentences[found.first]);
    }
    for (const auto& found : story.Find("Term {term} had a split vote{rest}")) {
        // With a changed rule, a leader can move to the term without being elected in it.
        const auto leads = [&](const Server& server) {
            return server.node().voted_for() == server.id() &&
                   server.node().role() == Role::kLeader &&
                   server.node().current_term() == found.second.Number("term");
        };
        CHECK_MESSAGE(!story.Ever(leads), "REFUTED: " << story.sentences[found.first]);
    }
}

// For each server, crashes and restarts alternate.
void CheckRestartsHaveCrashes(const Story& story) {
    const auto crashes = story.Find("{servers} crashed{rest}");
    const auto restarts = story.Find("{servers} restarted.");
    std::set<NodeId> down;
    for (std::size_t i = 0; i < story.sentences.size(); ++i) {
        if (crashes.contains(i)) {
            for (const NodeId id : crashes.at(i).Servers("servers")) CHECK(down.insert(id).second);
        }
        if (restarts.contains(i)) {
            for (const NodeId id : restarts.at(i).Servers("servers")) CHECK(down.erase(id) == 1);
        }
    }
}

// Between its first election and its last, a story has all of them, or says that it does not.
void CheckOmissionsAreTold(const Story& story) {
    std::vector<std::string> leaders;
    for (std::size_t i = 1; i < story.states.size(); ++i) {
        for (const Server& server : story.states[i - 1].servers()) {
            const Node& node = story.states[i].server(server.id()).node();
            if (server.node().role() != Role::kLeader && node.role() == Role::kLeader)
                leaders.push_back(PrintServer(server.id()) + "/" +
                                  std::to_string(node.current_term()));
        }
    }
    auto elections = story.Find("{a} was elected leader of term {term} by {rest}");
    elections.merge(story.Find("{a} became leader of term {term} by {rest}"));
    std::vector<std::string> told;
    for (const auto& [i, r] : elections)
        told.push_back(r.values.at("a") + "/" + r.values.at("term"));
    if (!HasSubstring(Join(leaders, " "), Join(told, " ")))
        CHECK_FALSE(story.Find("{some} omitted.").empty());
}

struct Auditor {
    std::vector<Cluster> states{};
    std::map<std::string, int> counts{};

    // Checks that each sentence of `text` holds at one of the steps that have the events [`first`,
    // `last`]. Returns how many of them have a check.
    int Check(const LocalizedText& text, EventId first, EventId last) {
        CheckChinese(text);
        const auto count_up_to = [&](EventId id) {
            const auto state = std::ranges::lower_bound(states, id, {}, &Cluster::last_event);
            return std::max<std::size_t>(static_cast<std::size_t>(state - states.begin()) + 1, 2);
        };
        int checked_count = 0;
        std::string subject;
        for (const std::string& sentence : SentencesOf(text)) {
            if (sentence.starts_with('S') && !HasSubstring(sentence, "that term by"))
                subject = sentence.substr(0, 2);
            std::map<std::string, std::string> values;
            const auto* const kind =
                std::ranges::find_if(kSentenceKinds, [&](const SentenceKind& one) {
                    values.clear();
                    return why_not_test::MatchPattern(one.pattern, sentence, values);
                });
            if (kind == std::end(kSentenceKinds)) continue;
            values.emplace("a", subject);
            bool holds = false;
            for (std::size_t n = count_up_to(last); n >= count_up_to(first) && !holds; --n)
                holds = kind->holds({std::span(states).first(n), values});
            CHECK_MESSAGE(holds, "FALSE at event " << last << ": " << sentence);
            counts[kind->pattern] += 1;
            checked_count += 1;
        }
        return checked_count;
    }
};

constexpr const char* kChangedRules[] = {
    "count-old-terms", "vote-without-log-check", "forget-vote",   "answer-before-disk",
    "always-truncate", "count-old-answers",      "match-own-log", "match-when-sent",
    "term-from-log",   "commit-own-log",         "vote-for-all",  "obey-old-leader",
    "small-quorum",    "keep-after-conflict",    "keep-leading",  "persist-only-committed"};

std::string AnyLines(Rng& rng, const Cluster& cluster, int number) {
    const auto any_server = [&] {
        return "S" + std::to_string(rng.In(1, std::ssize(cluster.servers())));
    };
    const std::string server = any_server();
    const std::string leader = cluster.leader() ? PrintServer(*cluster.leader()) : server;
    const std::string write = "put x " + std::to_string(number) + " to " + leader;
    const std::string lines[] = {
        "timeout " + server,
        "timeout " + server + ";timeout " + any_server(),
        "timeout " + server + ";timeout " + server,
        "heal;timeout " + server,
        "crash " + server + ";restart " + server,
        "crash " + leader + ";restart " + leader,
        "isolate " + leader + ";" + write,
        "isolate " + leader + ";isolate " + server + ";heal " + leader + " " + server + ";" + write,
        "cut " + server + " " + any_server(),
        "heal",
        write,
        write,
        "delay " + leader + " -> " + server + " 80ms",
        "delay " + server + " -> " + any_server() + " 80ms",
        (number % 2 == 0 ? "remove " : "add ") + server};
    return lines[rng.In(0, std::ssize(lines) - 1)];
}

std::vector<Cluster> StatesOfRandomRun(std::uint64_t seed) {
    Rng rng(seed);
    Cluster cluster({.voter_count = static_cast<std::uint32_t>(3 + seed % 3)}, seed);
    DoAll(cluster, "set election-timeout 60ms..150ms; set heartbeat 30ms; set fsync 1ms..6ms");
    DoAll(cluster, rng.OneIn(2) ? "set max-entries 1" : "set noop on; set backoff fast");
    if (rng.OneIn(2)) DoAll(cluster, "set duplicate 20%; set reorder on; set latency 2ms..25ms");
    if (seed % 4 != 0) DoAll(cluster, std::string("break ") + rng.Pick(kChangedRules));
    std::vector<Cluster> states;
    const auto record = [&] {
        if (!cluster.events().empty()) states.push_back(cluster);
        cluster.ClearEvents();
    };
    record();
    for (int number = 1; number <= 30; ++number) {
        std::string lines = AnyLines(rng, cluster, number);
        // In some runs a server stays down for a while, so that its crash is a step of its own.
        if (seed % 5 == 0 && number % 3 == 0)
            lines += number % 2 == 0 ? ";restart S2" : ";crash S2";
        // Others begin with more elections than an outline tells.
        if (seed % 12 == 4 && number <= 20) lines = "timeout S" + std::to_string(1 + number % 3);
        for (const std::string_view line : SplitAt(lines, ';')) {
            const auto parsed = ParseLine(line);
            if (const auto* const command = std::get_if<Command>(&*parsed))
                static_cast<void>(cluster.Do(*command));
            record();
        }
        for (auto steps = rng.In(0, 30); steps > 0; --steps) {
            cluster.StepEvent();
            record();
        }
    }
    return states;
}

}  // namespace

TEST_CASE("outline: each sentence about a random run is true") {
    Auditor auditor;
    const std::uint64_t run_count = std::max<std::uint64_t>(Scaled(600), 150);
    for (std::uint64_t seed = 1; seed <= run_count; ++seed) {
        INFO("seed ", seed);
        auditor.states = StatesOfRandomRun(seed);
        INFO("changed rules: ", BugNames(auditor.states.back().options(), " "));
        FactLog fact_log(/*keeps_minor_facts=*/true);
        for (const Cluster& state : auditor.states) {
            for (const Event& event : state.events()) fact_log.Add(event);
        }
        for (const auto* const steps : {&fact_log.milestones(), &fact_log.minor_facts()}) {
            for (const Fact& step : *steps) {
                const int checked_count =
                    auditor.Check(DescribeFact(step).WithExplanation(), step.event, step.event);
                CHECK_MESSAGE((checked_count > 0 || IsCheckedElsewhere(step)),
                              "NO CHECK FOR: " << DescribeFact(step).WithExplanation().english());
            }
        }
        EventId previous_event = 0;
        Story story{auditor.states};
        for (const SummaryStep& step : OutlineOf(fact_log, {})) {
            CHECK(std::exchange(previous_event, step.last_event) < step.first_event);
            auditor.Check(step.text, std::min(step.first_event, step.last_event), step.last_event);
            std::ranges::copy(SentencesOf(step.text), std::back_inserter(story.sentences));
        }
        INFO(Join(story.sentences, " "));
        CheckNothingIsRefuted(story);
        CheckRestartsHaveCrashes(story);
        CheckOmissionsAreTold(story);
    }
    for (const SentenceKind& kind : kSentenceKinds)
        CHECK_MESSAGE(auditor.counts[kind.pattern] > 0,
                      "NEVER SAID: " << std::string(kind.pattern));
}

}  // namespace raft::explain::outline_truth_test
