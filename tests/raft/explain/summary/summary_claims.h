// What each sentence, title and label of a summary claims. This shares no code with the summary.
#pragma once

#include "raft/explain/events/translator.h"
#include "raft/explain/facts/fact.h"
#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/script/bug_table.h"
#include "tests/raft/explain/summary/summary_reading.h"

namespace raft::explain::summary_truth_test::claims {

struct Claim {
    const char* pattern;
    bool (*holds)(const Scene& s);
};

// ---- Actions ----

inline bool WasCommanded(const Scene& s, std::string_view words) {
    return std::ranges::any_of(All<CommandEvent>(s.now()), [&](const CommandEvent& event) {
        return HasSubstring(Print(event.command), words);
    });
}

inline bool HasRaftsRules(const Scene& s) {
    return s.Each([&](NodeId id) { return s.Of(id).options().bugs.empty(); });
}

template <MessageFate kFate>
bool Befalls(const Scene& s) {
    return s.Each([&](NodeId id) {
        return std::ranges::any_of(All<MessageEvent>(s.now()), [&](const MessageEvent& one) {
            return one.fate == kFate && one.message.from == s.a() && one.message.to == id &&
                   raft::NameOf(TypeOf(one.message)) == s.values.at("message");
        });
    });
}

inline constexpr Claim kActionClaims[] = {
    {"{a}'s {message} to {servers} was dropped", Befalls<MessageFate::kDropped>},
    {"{a}'s {message} to {servers} was duplicated", Befalls<MessageFate::kDuplicated>},
    {"{servers} crashed",
     [](const Scene& s) {
         return s.EachDid([](const Scene& t, NodeId id) {
             return t.before().server(id).up() && !t.now().server(id).up();
         });
     }},
    {"{servers} restarted",
     [](const Scene& s) {
         return s.EachDid([](const Scene& t, NodeId id) {
             return !t.before().server(id).up() && t.now().server(id).up();
         });
     }},
    {"A crash does not erase the log, which is on disk",
     [](const Scene& s) {
         return s.Each([&](NodeId id) {
             return s.now().server(id).disk().durable().log.last() == s.Old(id).log().last();
         });
     }},
    {"{a} restarted as a follower, without {entries}",
     [](const Scene& s) {
         const Index first = s.A().log().last_index() + 1;
         return !s.before().server(s.a()).up() && s.now().server(s.a()).up() &&
                s.A().role() == Role::kFollower &&
                s.values.at("entries") ==
                    EntriesByIndex(first, CommittedIn(s.now()).last_index()).english();
     }},
    {"{a} paused",
     [](const Scene& s) {
         return !s.before().server(s.a()).paused() && s.now().server(s.a()).paused();
     }},
    {"The network was healed",
     [](const Scene& s) {
         return s.before().network().has_cuts() && !s.now().network().has_cuts();
     }},
    {"{a} resumed",
     [](const Scene& s) {
         return s.before().server(s.a()).paused() && !s.now().server(s.a()).paused();
     }},
    {"A partition separated {servers} from {others}",
     [](const Scene& s) {
         return s.Each([&](NodeId id) {
             return std::ranges::all_of(s.Servers("others"), [&](NodeId other) {
                 return s.now().network().IsCut(id, other) && s.now().network().IsCut(other, id);
             });
         });
     }},
    {"The links {links} were cut",
     [](const Scene& s) {
         const Ids ends = ServersNamed(ReplaceAll(s.values.at("links"), " →", ""));
         for (std::size_t i = 0; i + 1 < ends.size(); i += 2) {
             if (!s.now().network().IsCut(ends[i], ends[i + 1])) return false;
         }
         return !ends.empty();
     }},
    {"A membership change {change} was requested",
     [](const Scene& s) {
         return std::ranges::any_of(All<CommandEvent>(s.now()), [&](const CommandEvent& event) {
             const auto* const request = event.command.As<ChangeMembers>();
             return request != nullptr &&
                    PurposeOfChange(request->change).english() == s.values.at("change");
         });
     }},
    {"A rule of Raft was changed{rest}",
     [](const Scene& s) {
         return std::ranges::any_of(BugSpecs(), [&](const BugSpec& bug) {
             return (s.values.at("rest") + ".").ends_with(": " + bug.description.english()) &&
                    WasCommanded(s, "break " + bug.name);
         });
     }},
    {"A rule of Raft was restored: {rule}",
     [](const Scene& s) {
         return std::ranges::any_of(BugSpecs(), [&](const BugSpec& bug) {
             return s.values.at("rule") + "." == bug.correct_rule_text.english() &&
                    WasCommanded(s, "fix " + bug.name);
         });
     }},
};

// ---- Elections ----

inline bool Wins(const Scene& s) {
    return s.Noted<RoleChanged>(s.a(), [&](const RoleChanged& change) {
        return change.to == Role::kLeader && change.term == s.Number("term");
    });
}

inline bool StepsDown(const Scene& s) {
    return s.Old(s.a()).role() == Role::kLeader && s.A().role() != Role::kLeader;
}

template <Role kRole, RoleReason... kReasons>
bool Becomes(const Scene& s, NodeId id) {
    return s.Noted<RoleChanged>(id, [](const RoleChanged& change) {
        return change.to == kRole &&
               (sizeof...(kReasons) == 0 || ((change.reason == kReasons) || ...));
    });
}

// The command `timeout` counts as a timeout.
inline bool TimesOut(const Scene& s, NodeId id) {
    return Becomes<Role::kCandidate, RoleReason::kElectionTimeout, RoleReason::kManualCampaign>(s,
                                                                                                id);
}

inline bool Started(const Scene& s, NodeId id, Term term) {
    return s.Once([&](const Scene& t) {
        return Becomes<Role::kCandidate>(t, id) && t.Of(id).current_term() == term;
    });
}

inline bool StartedTerm(const Scene& s) {
    return s.Each([&](NodeId id) { return Started(s, id, s.Number("term")); });
}

inline bool HasNoLeader(const Scene& s) {
    return std::ranges::none_of(s.run, [&](const Cluster& state) {
        return std::ranges::any_of(AllNodeEvents<RoleChanged>(state), [&](const RoleChanged& one) {
            return one.to == Role::kLeader && one.term == s.Number("term");
        });
    });
}

// Whether each of {servers} has refused a request of {a} whose log passes `test` against its own.
inline bool Refuse(const Scene& s, const std::function<bool(EntryId, EntryId)>& test) {
    return s.EachDid([&](const Scene& t, NodeId id) {
        return t.Noted<VoteJudged>(id, [](const VoteJudged& vote) {
            return vote.verdict != VoteVerdict::kGranted;
        }) && t.Got<RequestVote>(s.a(), id, [&](const RequestVote& request) {
            return test(request.last_log, t.Of(id).log().last());
        });
    });
}

inline bool LogsDiffer(const Scene& s) {
    return s.Each([&](NodeId id) { return s.Of(id).log().last() != s.A().log().last(); });
}

inline bool LacksMajority(const Scene& s, NodeId id) {
    const Network& network = s.now().network();
    return !IsQuorum(s.Of(id).configuration(), Where(s.now(), [&](NodeId other) {
                         return why_not_test::Runs(s.now(), other) && !network.IsCut(id, other) &&
                                !network.IsCut(other, id);
                     }));
}

// Whether `test` keeps holding until somebody intervenes, other than by reading or writing.
inline bool Lasts(Scene s, const std::function<bool(const Scene&)>& test) {
    while (test(s)) {
        if (++s.at == s.run.size()) return true;
        if (WasCommanded(s, "") && !WasCommanded(s, "get ") && !WasCommanded(s, "put "))
            return true;
    }
    return false;
}

inline bool CannotWin(const Scene& s) {
    return s.Each([&](NodeId id) {
        return LacksMajority(s, id) && Lasts(s, [&](const Scene& t) { return !t.Leads(id); });
    });
}

inline bool HasVotes(const Scene& s) {
    const Ids voters = s.Old(s.a()).configuration().voters;
    const auto count = std::ranges::count_if(voters, [&](NodeId id) {
        return id == s.a() ||
               s.Got<RequestVoteReply>(id, s.a(), std::mem_fn(&RequestVoteReply::vote_granted));
    });
    return Wins(s) && voters.size() == s.Number("all") &&
           std::cmp_greater_equal(count, s.Number("count")) &&
           2 * s.Number("count") > voters.size();
}

inline constexpr Claim kElectionClaims[] = {
    {"Without heartbeats from {a}, {servers} timed out and started an election for term {term}",
     [](const Scene& s) {
         return s.EachDid(Becomes<Role::kCandidate, RoleReason::kElectionTimeout>) &&
                StartedTerm(s) &&
                (!why_not_test::Runs(s.now(), s.a()) ||
                 s.now().network().IsCut(s.a(), s.Servers().at(0)));
     }},
    {"{servers} timed out and started an election for term {term}",
     [](const Scene& s) { return s.EachDid(TimesOut) && StartedTerm(s); }},
    {"A forced timeout made {servers} start an election for term {term}",
     [](const Scene& s) {
         return s.EachDid(Becomes<Role::kCandidate, RoleReason::kManualCampaign>) && StartedTerm(s);
     }},
    {"The leader's TimeoutNow made {a} start an election at once",
     [](const Scene& s) { return Becomes<Role::kCandidate, RoleReason::kTransfer>(s, s.a()); }},
    {"A candidate votes for itself",
     [](const Scene& s) {
         return s.EachDid([](const Scene& t, NodeId id) { return t.Of(id).voted_for() == id; });
     }},
    {"{servers} voted for {a} in term {term}",
     [](const Scene& s) {
         return s.Each([&](NodeId id) {
             return s.Once([&](const Scene& t) {
                 return t.Of(id).voted_for() == s.a() &&
                        t.Of(id).current_term() == s.Number("term");
             });
         });
     }},
    {"A server votes only once in a term",
     [](const Scene& s) {
         return std::ranges::all_of(
                    s.now().servers(),
                    [](const Server& server) { return server.node().options().bugs.empty(); }) ||
                (s.values.contains("servers") && HasRaftsRules(s));
     }},
    {"{servers} refused to vote for {a}, whose log lacked entry {index}",
     [](const Scene& s) {
         return Refuse(s, [&](EntryId theirs, EntryId own) {
             return theirs.term == own.term && theirs.index < own.index &&
                    own.index == s.Number("index");
         });
     }},
    {"{servers} refused to vote for {a}, whose log was empty: last term 0 against {term}",
     [](const Scene& s) {
         return Refuse(s, [&](EntryId theirs, EntryId own) {
             return theirs.index == 0 && own.term == s.Number("term");
         });
     }},
    {"{servers} refused to vote for {a}, whose log ended in an earlier term: {n} against {term}",
     [](const Scene& s) {
         return Refuse(s, [&](EntryId theirs, EntryId own) {
             return theirs.term == s.Number("n") && own.term == s.Number("term") &&
                    theirs.term < own.term;
         });
     }},
    {"{servers} split the votes, so term {term} had no leader",
     [](const Scene& s) { return s.Servers().size() > 1 && StartedTerm(s) && HasNoLeader(s); }},
    {"The vote was split in {n} terms, of which the last was {term}",
     [](const Scene& s) {
         std::size_t count = 0;
         for (Term term = 1; term <= s.Number("term"); ++term) {
             if (Where(s.now(), [&](NodeId id) { return Started(s, id, term); }).size() > 1)
                 count += 1;
         }
         return count >= s.Number("n") && HasNoLeader(s);
     }},
    {"{a} won term {term}", Wins},
    {"{a} was elected leader of term {term} by {servers}", Wins},
    {"{a} was elected leader of term {term}, while {servers} had not stepped down",
     [](const Scene& s) { return Wins(s) && s.Each([&](NodeId id) { return s.Leads(id); }); }},
    {"{a} was elected leader of term {term}, and had every committed entry",
     [](const Scene& s) {
         const Log& committed = CommittedIn(s.now());
         for (Index index = committed.first_index(); index <= committed.last_index(); ++index) {
             const Entry* const entry = EntryAt(s.now(), s.a(), index);
             if (entry == nullptr || *entry != committed.At(index)) return false;
         }
         return Wins(s);
     }},
    {"It had {count} of {all} votes, which is a majority", HasVotes},
    {"{servers}'s log differed from the new leader's", LogsDiffer},
    {"The logs of {servers} differed from the new leader's", LogsDiffer},
    {"{servers} recognized {a} as the leader of term {term}",
     [](const Scene& s) {
         return s.EachDid([&](const Scene& t, NodeId id) {
             return t.Of(id).leader() == s.a() && t.Of(id).current_term() == s.Number("term");
         });
     }},
    {"Each heartbeat resets a follower's election timer", HasRaftsRules},
    {"{a} stepped down", StepsDown},
    {"{a} stepped down on seeing term {term}, which {servers} had started",
     [](const Scene& s) {
         return StepsDown(s) && StartedTerm(s) &&
                s.Got<RequestVote>(s.Servers().at(0), s.a(),
                                   [](const RequestVote&) { return true; });
     }},
    {"{a} learned of term {term}, which {servers} had reached by timing out repeatedly, and had to "
     "step down",
     [](const Scene& s) {
         return StepsDown(s) && s.A().current_term() == s.Number("term") && StartedTerm(s) &&
                s.Once([](const Scene& t) {
                    const NodeId id = t.Servers().at(0);
                    return Becomes<Role::kCandidate>(t, id) &&
                           t.Of(id).current_term() < t.Number("term");
                });
     }},
    {"Without a majority, {servers} could not win an election", CannotWin},
    {"{a} got too few pre-votes, so its term stayed at {term}",
     [](const Scene& s) {
         return s.A().role() == Role::kPreCandidate && LacksMajority(s, s.a()) &&
                s.A().current_term() == s.Number("term");
     }},
    {"Each timeout raised {a}'s term",
     [](const Scene& s) {
         return s.Once([&](const Scene& t) {
             return TimesOut(t, s.a()) && t.A().current_term() == s.A().current_term() &&
                    t.Old(s.a()).current_term() < s.A().current_term();
         });
     }},
    {"Another {n} leaders were elected, the last being {a} in term {term}",
     [](const Scene& s) {
         std::size_t count = 0;
         for (const Cluster& state : s.run.subspan(s.start + 1, s.at - s.start))
             count += std::ranges::count(AllNodeEvents<RoleChanged>(state), Role::kLeader,
                                         &RoleChanged::to) > 0;
         return Wins(s) && count >= s.Number("n");
     }},
    {"{a} no longer reached a majority",
     [](const Scene& s) {
         const auto is_linked = [&](NodeId id) {
             return why_not_test::Runs(s.now(), id) && !s.now().network().IsCut(s.a(), id) &&
                    !s.now().network().IsCut(id, s.a());
         };
         return s.Leads(s.a()) && !IsQuorum(s.A().configuration(), Where(s.now(), is_linked));
     }},
    {"{a} remained the leader of term {term}, and {servers} followed it",
     [](const Scene& s) {
         return s.Leads(s.a()) && s.A().current_term() == s.Number("term") &&
                s.Each([&](NodeId id) {
                    const Node& node = s.Of(id);
                    return why_not_test::Runs(s.now(), id) && node.role() == Role::kFollower &&
                           node.leader() == s.a() && node.current_term() == s.Number("term");
                });
     }},
};

// ---- Entries ----

// Whether {a} has committed `entries` as a leader during the step, and was the first to do so.
inline bool HasCommitted(const Scene& s, const Stretch& entries) {
    return s.InStep([&](const Scene& t) {
        return CommittedIn(t.before()).last_index() < entries.last &&
               t.A().commit_index() >= entries.last && (t.Leads(s.a()) || StepsDown(t));
    });
}

inline bool Commits(const Scene& s) {
    return s.Entries([&](const Stretch& e) { return HasCommitted(s, e); });
}

inline bool IsMajority(const Scene& s, const Ids& ids) {
    return IsQuorum(s.A().configuration(), ids) || IsQuorum(s.A().committed_configuration(), ids);
}

// Whether {servers} are those that {a} has counted for a commit up to `index` or beyond.
inline bool HasCounted(const Scene& s, Index index) {
    return s.InStep([&](const Scene& t) {
        return t.Noted<CommitAdvanced>(s.a(), [&](const CommitAdvanced& commit) {
            return commit.to >= index && ServersIn(commit.stored_by_mask) == s.Servers();
        });
    });
}

inline bool CommitsConfiguration(
    const Scene& s, const std::function<bool(const Configuration&, const Ids&)>& test) {
    // A crash in the same input erases commitIndex.
    const bool has_crashed = s.before().server(s.a()).up() && !s.now().server(s.a()).up();
    const Index last = has_crashed
                           ? std::min(CommittedIn(s.now()).last_index(), s.A().log().last_index())
                           : s.A().commit_index();
    for (Index index = s.Old(s.a()).commit_index() + 1; index <= last; ++index) {
        const Entry& entry = *EntryAt(s.now(), s.a(), index);
        const Stretch stretch{index, index, entry.term};
        if (entry.configuration() == nullptr || !test(*entry.configuration(), s.Holders(stretch)))
            continue;
        s.named->push_back(stretch);
        return true;
    }
    return false;
}

// Whether `id` has gained the last of `entries` in the latest input.
inline bool Gains(const Scene& s, NodeId id, const Stretch& entries) {
    return (!s.before().Has(id) || !Holds(s.before(), id, entries)) && Holds(s.now(), id, entries);
}

inline bool Appends(const Scene& s) {
    return s.Leads(s.a()) && s.Entries([&](const Stretch& e) {
        return EntryAt(s.now(), s.a(), e.first)->term == s.A().current_term() &&
               s.InStep([&](const Scene& t) { return Gains(t, s.a(), e); });
    });
}

// Whether {servers} have `entries` of `leader`, and lacked all of them earlier. One must have
// received the last during the step.
inline bool HaveReceived(const Scene& s, NodeId leader, const Stretch& entries) {
    if (!s.EachDid([&](const Scene& t, NodeId id) { return Gains(t, id, entries); })) return false;
    return s.Each([&](NodeId id) {
        const auto brings_last = [&](const AppendEntries& request) {
            return request.prev_log.index < entries.last &&
                   request.prev_log.index + request.entries.size() >= entries.last;
        };
        if (!Holds(s.now(), id, entries)) return false;
        const Stretch first{entries.first, entries.first,
                            EntryAt(s.now(), id, entries.first)->term};
        return s.Once([&](const Scene& t) { return !Holds(t.before(), id, first); }) &&
               (s.Got<AppendEntries>(leader, id, brings_last) ||
                s.Got<InstallSnapshot>(leader, id, [&](const InstallSnapshot& chunk) {
                    return chunk.last_included.index >= entries.last;
                }));
    });
}

inline bool Receive(const Scene& s) {
    return s.Entries([&](const Stretch& e) { return HaveReceived(s, s.a(), e); });
}

inline bool CannotCommit(const Scene& s) {
    return s.Leads(s.a()) && LacksMajority(s, s.a()) && s.Entries([&](const Stretch& e) {
        return Lasts(
            s, [&](const Scene& t) { return !t.Leads(s.a()) || t.A().commit_index() < e.first; });
    });
}

// Whether {cause} counts the voters that run, or those that {a} is connected to.
inline bool IsCauseTrue(const Scene& s) {
    const std::string& cause = s.values.at("cause");
    const Configuration& configuration = s.A().configuration();
    const Ids& voters =
        HasSubstring(cause, "old voters") ? configuration.outgoing_voters : configuration.voters;
    const auto count = std::ranges::count_if(voters, [&](NodeId id) {
        return why_not_test::Runs(s.now(), id) &&
               (HasSubstring(cause, "running") ||
                !(s.now().network().IsCut(id, s.a()) || s.now().network().IsCut(s.a(), id)));
    });
    if (cause.starts_with("none of")) return count == 0 && cause.ends_with("running");
    return HasSubstring(cause, "only " + std::to_string(count) + " of") &&
           cause.ends_with("a majority is " + std::to_string(voters.size() / 2 + 1)) &&
           (!HasSubstring(cause, "itself") || Contains(voters, s.a()));
}

inline bool LosesEntries(const Scene& s, NodeId id) {
    const EntryId last = s.Old(id).log().last();
    return last.index > 0 && !Holds(s.now(), id, {last.index, last.index, last.term});
}

// Whether {servers} have lost {entries}, of which the first passes `test`.
inline bool Lose(const Scene& s, const std::function<bool(const Stretch&)>& test) {
    return s.EachDid([&](const Scene& t, NodeId id) {
        return LosesEntries(t, id) && t.Of(id).leader() == s.a() &&
               t.EntriesIn(t.before(), id, [&](const Stretch& e) {
                   const Stretch first{e.first, e.first, EntryAt(t.before(), id, e.first)->term};
                   return !Holds(t.now(), id, first) && test(first);
               });
    });
}

inline bool IsEverCommitted(const Scene& s, const Stretch& entry) {
    return CommittedIn(s.run.back()).TermAt(entry.last) == entry.term;
}

inline bool LoseUncommitted(const Scene& s) {
    return Lose(s, [&](const Stretch& e) { return !IsEverCommitted(s, e); });
}

inline constexpr Claim kCommitClaims[] = {
    {"{a} committed the joint configuration",
     [](const Scene& s) {
         return CommitsConfiguration(
             s, [](const Configuration& one, const Ids&) { return one.joint(); });
     }},
    {"{a} committed the joint configuration with a majority of the old voters ({others}) and of "
     "the new ({servers})",
     [](const Scene& s) {
         return CommitsConfiguration(s, [&](const Configuration& one, const Ids& holders) {
             return one.voters == s.Servers() && one.outgoing_voters == s.Servers("others") &&
                    IsQuorum(one, holders);
         });
     }},
    {"{a} committed the new configuration (voters: {servers})",
     [](const Scene& s) {
         return CommitsConfiguration(s, [&](const Configuration& one, const Ids&) {
             return !one.joint() && one.voters == s.Servers();
         });
     }},
    {"{a} committed {entries} without an entry of its own term",
     [](const Scene& s) {
         return Commits(s) && s.A().log().TermAt(s.A().commit_index()) < s.A().current_term();
     }},
    {"{a} committed {own} in its own term, and thereby also {entries}",
     [](const Scene& s) {
         Scene own = s;
         own.values["entries"] = s.values.at("own");
         return Commits(own) &&
                own.Entries([&](const Stretch& e) { return e.term == s.A().current_term(); }) &&
                s.Entries([&](const Stretch& e) {
                    return e.term < s.A().current_term() && s.Once([&](const Scene& t) {
                        return t.Leads(s.a()) && CommittedIn(t.before()).last_index() < e.last &&
                               t.A().commit_index() >= e.last;
                    });
                });
     }},
    {"{a} committed {entries}, known to be stored on {servers}",
     [](const Scene& s) {
         return s.Entries([&](const Stretch& e) {
             return HasCommitted(s, e) && HasCounted(s, e.last) &&
                    (!s.A().options().bugs.empty() ||
                     std::ranges::includes(s.Holders(e), s.Servers()));
         });
     }},
    {"Copies on {count} of {all} voters are a majority",
     [](const Scene& s) {
         return s.Servers().size() == s.Number("count") && 2 * s.Number("count") > s.Number("all");
     }},
    {"{a} committed {entries}", Commits},
    {"The command {command} deletes the key {key}",
     [](const Scene& s) { return s.values.at("command") == "-" + s.values.at("key"); }},
    {"{servers} learned of the commit from a later AppendEntries, and applied {entries}",
     [](const Scene& s) {
         return s.EachDid([](const Scene& t, NodeId id) {
             return t.Of(id).last_applied() > t.Old(id).last_applied() &&
                    t.EntriesIn(t.now(), id, [&](const Stretch& e) {
                        const auto tells = [&](const AppendEntries& one) {
                            return one.leader_commit >= e.last;
                        };
                        return t.Of(id).last_applied() >= e.last &&
                               t.Got<AppendEntries>(t.Of(id).leader().value_or(id), id, tells);
                    });
         });
     }},
    {"An entry is not committed until a majority has it",
     [](const Scene& s) { return s.A().options().bugs.empty(); }},
    {"{a} did not commit {entries} yet: a majority had it, but it was from an earlier term",
     [](const Scene& s) {
         return s.Entries([&](const Stretch& e) {
             return IsMajority(s, s.Holders(e)) && e.term < s.A().current_term() &&
                    CommittedIn(s.now()).last_index() < e.last;
         });
     }},
    {"{a} could not commit {entries}", CannotCommit},
    {"{a} could not commit {entries}: {cause}",
     [](const Scene& s) {
         // The name of a configuration has colons too.
         const std::string both = s.values.at("entries") + ": " + s.values.at("cause");
         Scene split = s;
         split.values["entries"] = both.substr(0, both.rfind(": "));
         split.values["cause"] = both.substr(both.rfind(": ") + 2);
         return CannotCommit(split) && IsCauseTrue(split);
     }},
    {"Without a majority, {a} could not commit {entries}",
     [](const Scene& s) {
         return CannotCommit(s) && s.Entries([&](const Stretch& e) {
             return !IsQuorum(s.A().configuration(), s.Holders(e));
         });
     }},
};

inline constexpr Claim kLogClaims[] = {
    {"{clients} sent {entries} to the leader {a}, which {rest}",
     [](const Scene& s) {
         return Appends(s) && s.Entries([&](const Stretch& e) {
             return HasSubstring(s.values.at("clients"),
                                 PrintClient(EntryAt(s.now(), s.a(), e.last)->command()->client));
         });
     }},
    {"{a} sent {entries} to {servers} again",
     [](const Scene& s) {
         return Receive(s) && s.Once([](const Scene& t) { return WasCommanded(t, "drop"); });
     }},
    {"{a} sent {entries} again",
     [](const Scene& s) {
         return s.Once([](const Scene& t) { return WasCommanded(t, "drop"); }) &&
                s.Entries([&](const Stretch& e) { return s.Holders(e).size() > 1; });
     }},
    {"A leader keeps sending entries until they are acknowledged", Receive},
    {"All servers applied the same commands in the same order",
     [](const Scene& s) {
         return s.now().violations().empty() &&
                s.EntriesIn(s.now(), s.Servers().at(0), [&](const Stretch& e) {
                    return Where(s.now(),
                                 [&](NodeId id) { return s.Of(id).last_applied() < e.last; })
                        .empty();
                });
     }},
    {"The leader {a} appended {entries} to its log", Appends},
    {"{servers} received missing entries from {a}",
     [](const Scene& s) {
         return s.EachDid([](const Scene& t, NodeId id) {
             return t.Of(id).log().last() != t.Old(id).log().last() && t.Of(id).leader() == t.a();
         });
     }},
    {"{servers} received {entries} from {a}", Receive},
    {"{servers} stored {entries} from {a}'s AppendEntries", Receive},
    {"{servers} received {entries}, which {a} had not committed yet",
     [](const Scene& s) {
         return s.Entries([&](const Stretch& e) {
             return HaveReceived(s, s.a(), e) && s.A().commit_index() < e.first;
         });
     }},
    {"{servers} received entries as a learner, which has no vote",
     [](const Scene& s) {
         const NodeId learner = s.Servers().at(0);
         const NodeId leader = s.Of(learner).leader().value_or(learner);
         return !s.Of(leader).configuration().IsVoter(learner) &&
                s.Of(learner).log().last() != s.Old(learner).log().last();
     }},
    {"{servers} had a copy, but a learner does not count",
     [](const Scene& s) {
         return s.Entries([&](const Stretch& e) {
             return s.Each([&](NodeId id) {
                 return Holds(s.now(), id, e) && !s.A().configuration().IsVoter(id);
             });
         });
     }},
    {"{servers} rebuilt the state by applying {entries} from the log",
     [](const Scene& s) {
         return s.Each([&](NodeId id) {
             return s.EntriesIn(s.now(), id, [&](const Stretch& e) {
                 return s.Of(id).last_applied() >= e.last && s.Once([&](const Scene& t) {
                     return !t.before().server(id).up() && t.now().server(id).up() &&
                            t.Of(id).log().base().index < e.first &&
                            CommittedIn(t.now()).last_index() >= e.last;
                 });
             });
         });
     }},
    {"{servers} received {entries} only after the commit",
     [](const Scene& s) {
         return s.Each([&](NodeId id) {
             return s.EntriesIn(s.now(), id, [&](const Stretch& e) {
                 const Stretch first{e.first, e.first, EntryAt(s.now(), id, e.first)->term};
                 return s.Once([&](const Scene& t) {
                     return CommittedIn(t.now()).last_index() >= e.last &&
                            !Holds(t.now(), id, first);
                 });
             });
         });
     }},
    {"{servers} rejected AppendEntries, so {a} lowered nextIndex to {index}, just after the last "
     "matching entry",
     [](const Scene& s) {
         const Index next = s.Number("index");
         const Stretch match{next - 1, next - 1, EntryAt(s.now(), s.a(), next - 1)->term};
         s.named->push_back(match);
         return s.EachDid([&](const Scene& t, NodeId id) {
             return Holds(t.now(), id, match) &&
                    t.Noted<ProgressJudged>(s.a(), [&](const ProgressJudged& progress) {
                        return progress.follower == id && progress.next_index == next &&
                               progress.reason == ProgressReason::kBackedOff;
                    });
         });
     }},
    {"{a} overwrote {entries} on {servers}; that entry was never committed", LoseUncommitted},
    {"{a} overwrote {entries} on {servers}; those entries were never committed", LoseUncommitted},
    {"{a} overwrote {entries} on {servers}: a majority had stored that entry, but it was never "
     "committed",
     [](const Scene& s) {
         return LoseUncommitted(s) && Lose(s, [&](const Stretch& e) {
                    return s.Once([&](const Scene& t) { return IsMajority(t, t.Holders(e)); });
                });
     }},
    {"{a} overwrote {entries} on {servers}, although entry {index} was committed",
     [](const Scene& s) {
         return Lose(s, [&](const Stretch& e) {
             return e.last == s.Number("index") && IsEverCommitted(s, e);
         });
     }},
    {"{a} overwrote {entries} on {servers}",
     [](const Scene& s) { return Lose(s, [](const Stretch&) { return true; }); }},
    {"A retry of {write} was committed instead",
     [](const Scene& s) {
         const Log& log = CommittedIn(s.now());
         Index index = log.last_index();
         while (index >= log.first_index() && !IsNameOf(s.values.at("write"), log.At(index)))
             index -= 1;
         return index >= log.first_index();
     }},
    {"{a} replaced the conflicting entries of {servers} with its own",
     [](const Scene& s) {
         return s.EachDid([](const Scene& t, NodeId id) {
             return LosesEntries(t, id) && t.Of(id).leader() == t.a();
         });
     }},
    {"{servers} deleted log entries", [](const Scene& s) { return s.EachDid(LosesEntries); }},
    {"{servers} still had {entries}, because {a} had no entry at index {index} yet",
     [](const Scene& s) {
         return s.Leads(s.a()) && s.A().log().last_index() < s.Number("index") &&
                s.Each([&](NodeId id) {
                    return s.EntriesIn(s.now(), id, [&](const Stretch& e) {
                        return e.first == s.Number("index") && e.term < s.A().current_term();
                    });
                });
     }},
    {"{servers} replaced {entries} with a snapshot",
     [](const Scene& s) {
         return s.EachDid([](const Scene& t, NodeId id) {
             return t.Of(id).log().base() != t.Old(id).log().base() &&
                    t.EntriesIn(t.now(), id, [&](const Stretch& e) {
                        return e.last == t.Of(id).log().base().index;
                    });
         });
     }},
    {"A snapshot keeps the resulting state instead of the commands",
     [](const Scene&) { return true; }},
    {"{a} had discarded entries that {servers} needed, so it sent an InstallSnapshot instead",
     [](const Scene& s) {
         return s.EachDid([](const Scene& t, NodeId id) {
             const EntryId base = t.Of(id).log().base();
             return !t.Old(id).log().Matches(base) && t.A().log().base().index > 0 &&
                    t.Got<InstallSnapshot>(t.a(), id, [&](const InstallSnapshot& chunk) {
                        return chunk.last_included == base;
                    });
         });
     }},
};

// ---- Clients ----

template <RequestStep kStep>
bool PassesOn(const Scene& s) {
    return s.Handled(kStep, [&](const RequestEvent& request) {
        return request.leader_hint == s.Servers().at(0);
    });
}

template <ReadMode kFirst, ReadMode kLast>
bool AnswersRead(const Scene& s) {
    return std::ranges::any_of(All<RequestEvent>(s.now()), [](const RequestEvent& reply) {
        return reply.read_mode >= kFirst && reply.read_mode <= kLast;
    });
}

inline constexpr Claim kClientClaims[] = {
    {"The read had begun before {entries} was committed",
     [](const Scene& s) {
         return s.Once([&](const Scene& t) {
             return WasCommanded(t, "get ") &&
                    CommittedIn(t.now()).last_index() < CommittedIn(s.now()).last_index();
         });
     }},
    {"Once {servers} had replied, a majority had confirmed {a} as leader, so it could serve a "
     "read",
     [](const Scene& s) {
         const Ids all =
             Where(s.now(), [&](NodeId id) { return id == s.a() || Contains(s.Servers(), id); });
         return IsMajority(s, all) && s.Noted<ReadJudged>(s.a(), [](const ReadJudged& read) {
             return read.reason == ReadReason::kConfirmed;
         });
     }},
    {"{a} was not the leader, and redirected {client} to {servers}",
     PassesOn<RequestStep::kRedirected>},
    {"{a} was not the leader, and forwarded {client}'s request to {servers}",
     PassesOn<RequestStep::kForwarded>},

    {"{a}'s reply did not reach {client}",
     [](const Scene& s) {
         return s.Handled(RequestStep::kReplyInTransit, [](const RequestEvent& reply) {
             return reply.fate == MessageFate::kLost || reply.fate == MessageFate::kDropped;
         });
     }},
    {"{client} sent {entries} again, and {a} appended it again",
     [](const Scene& s) {
         return Appends(s) && StretchesNamed(s.values.at("entries"), s.now(), s.a()).size() > 1 &&
                s.Once([](const Scene& t) {
                    return t.Handled(RequestStep::kAppended, [&](const RequestEvent& one) {
                        return one.operand == t.values.at("entries");
                    });
                });
     }},
    {"Without a session, a server cannot recognize a duplicate",
     [](const Scene& s) {
         return std::ranges::any_of(All<RequestEvent>(s.now()), [&](const RequestEvent& one) {
             return one.step == RequestStep::kExecutedAgain &&
                    CommittedIn(s.now()).At(one.entry_id.index).command()->serial == 0;
         });
     }},
    {"To serve a read, {a} noted its commitIndex, and asked for a majority's confirmation with a "
     "round of heartbeats",
     [](const Scene& s) {
         return !IsQuorum(s.A().configuration(), {s.a()}) &&
                s.Noted<ReadJudged>(s.a(), [&](const ReadJudged& read) {
                    return read.reason == ReadReason::kRoundBegun &&
                           read.read_index == s.A().commit_index();
                });
     }},
    {"{a} answered from its own state, without asking another server",
     AnswersRead<ReadMode::kValidated, ReadMode::kLocal>},
    {"{a} relied on its lease, and asked no other server",
     AnswersRead<ReadMode::kLease, ReadMode::kFollowerLease>},
    {"No leader had appended {writes} yet",
     [](const Scene& s) {
         std::vector<std::string> writes;
         for (const Request& request : s.now().requests()) {
             const auto has_it = [&](const Scene& t) {
                 return std::ranges::any_of(All<RequestEvent>(t.now()),
                                            [&](const RequestEvent& one) {
                                                return one.step == RequestStep::kAppended &&
                                                       one.operand == request.operand();
                                            });
             };
             if (request.waiting() && !request.read_mode && !request.is_generated_load &&
                 !request.operand().empty() && !s.Once(has_it))
                 writes.emplace_back(request.operand());
         }
         const std::string& text = s.values.at("writes");
         if (text.ends_with(" writes")) return s.Number("writes") <= writes.size();
         return std::ranges::all_of(
             SplitWords(ReplaceAll(text, ",", "")), [&](std::string_view word) {
                 return word == "and" || std::ranges::count(writes, word) > 0;
             });
     }},
    {"Linearizability was violated",
     [](const Scene& s) {
         return std::ranges::any_of(All<ViolationEvent>(s.now()), [](const ViolationEvent& one) {
             return one.property == Property::kLinearizability;
         });
     }},
    {"Some earlier steps are omitted", [](const Scene&) { return true; }},
};

inline constexpr std::span<const Claim> kSentenceClaims[] = {
    kActionClaims, kElectionClaims, kCommitClaims, kLogClaims, kClientClaims};

// ---- Titles and labels ----

// A note is read as "S1 and S2: label".
inline constexpr Claim kHeadingClaims[] = {
    {"{a} wins term {term}", Wins},
    {"No stable leader",
     [](const Scene& s) {
         return s.now().simulation().stall_detector.LeaderChurnContinues(s.now().simulation());
     }},
    {"{a} steps down", StepsDown},
    {"{a}: steps down", StepsDown},
    {"{others}: {kind} of term {term}",
     [](const Scene& s) {
         return std::ranges::any_of(All<MessageEvent>(s.now()), [&](const MessageEvent& one) {
             return one.fate == MessageFate::kDelivered &&
                    Ids{one.message.from} == s.Servers("others") &&
                    one.message.term == s.Number("term") &&
                    IsReply(TypeOf(one.message)) == (s.values.at("kind") == "reply");
         });
     }},
    {"{a}: {b} got {count} of {all} votes",
     [](const Scene& s) { return s.values.at("a") == s.values.at("b") && HasVotes(s); }},
    {"{a}: {count} of {all} votes", HasVotes},
    {"{a}: {count} votes",
     [](const Scene& s) {
         Scene counted = s;
         counted.values["all"] = std::to_string(s.Old(s.a()).configuration().voters.size());
         return HasVotes(counted);
     }},
    {"{servers} cannot win", CannotWin},
    {"{servers}: no majority", CannotWin},
    {"{a} commits {entries}", Commits},
    {"{a} appends {entries}", Appends},
    {"{a} replicates {entries}",
     [](const Scene& s) {
         return s.Entries([&](const Stretch& e) { return s.Holders(e).size() > 1; });
     }},
    {"Followers apply {entries}",
     [](const Scene& s) {
         return s.Each([&](NodeId id) {
             return !s.Leads(id) && s.EntriesIn(s.now(), id, [&](const Stretch& e) {
                 return s.Of(id).last_applied() >= e.last;
             });
         });
     }},
    {"{a}: TimeoutNow", [](const Scene& s) { return s.Leads(s.a()); }},
    {"{others} is a voter",
     [](const Scene& s) {
         return Contains(s.A().committed_configuration().voters, s.Servers("others").at(0));
     }},
    {"{others} is no longer a voter",
     [](const Scene& s) {
         return !s.A().committed_configuration().IsVoter(s.Servers("others").at(0));
     }},
    {"{servers}: no vote for {a}",
     [](const Scene& s) {
         return s.EachDid([](const Scene& t, NodeId id) {
             return t.Noted<VoteJudged>(
                 id, [](const VoteJudged& vote) { return vote.verdict != VoteVerdict::kGranted; });
         });
     }},
};

// These only repeat the step's text, which must contain one of the alternatives.
inline constexpr std::pair<const char*, const char*> kEchoes[] = {
    {"{a} appends", "{a} appended"},
    {"{a} pauses", "{a} paused"},
    {"{a} resumes", "{a} resumed"},
    {"{a} loses its disk", "erased|wiped"},
    {"{a}'s disk", "{a}"},
    {"{a} stops", "{a} was shut down"},
    {"{a} crashes", "{a} crashed|{a} stopped"},
    {"{servers} crash", "{servers} crashed"},
    {"{a} restarts", "{a} restarted|{a} crashed and restarted"},
    {"{servers} restart", "{servers} restarted"},
    {"{a}: behind", "{a} restarted as a follower, without"},
    {"{a} is cut off", "{a} was cut off"},
    {"The network splits", "partition"},
    {"The network heals", "network was healed"},
    {"A link heals", "healed|restored"},
    {"A link is cut", "was cut"},
    {"Links are cut", "were cut"},
    {"Message loss", "dropped"},
    {"{a} to {client}: try {b}", "named {b}|redirected {client} to {b}"},
    {"{a}: {client}'s request", "forwarded {client}'s request"},
    {"{a}: votedFor lost", "forgotten its vote"},

    {"{a}: duplicated", "was duplicated"},
    {"{a}: heartbeat", "{a} noted its commitIndex"},
    {"{servers}: heartbeat reply", "{servers} had replied"},
    {"A majority confirms", "a majority had confirmed"},
    {"A network fault", "delayed|duplicated"},
    {"A rule changes", "rule of Raft was"},
    {"Conditions change", ""},
    {"A transfer begins", "transfer"},
    {"The transfer fails", "gave up|refused|rejected"},
    {"A membership change", "asked|change|request"},
    {"The change fails", "gave up|abandoned"},
    {"Pre-vote", "pre-votes"},
    {"{a} asks for votes", "{a} timed out|{a} won the pre-vote|made {a} start"},
    {"{servers} compete", "{servers} timed out|{servers} won the pre-vote|made {servers} start"},
    {"{a} gets TimeoutNow", "TimeoutNow made {a}"},
    {"{a} votes for {b}", "{a} voted for"},
    {"Servers vote", "voted for"},
    {"{a} is refused", "refused to vote for {a}|refused a pre-vote to {a}"},
    {"The vote is split", "split"},
    {"{a} sends heartbeats", "{a} as the leader|followed {a}"},
    {"{a} stays leader", "{a} remained the leader"},
    {"{a} finds the match", "{a} lowered nextIndex"},
    {"{a} catches up", "to {a} again|{a} caught up|{a} received"},
    {"{servers} catch up", "to {servers} again|{servers} caught up|{servers} received"},
    {"Replication", "received|stored"},
    {"{a} commits", "{a} committed|{a} marked"},
    {"{a} applies", "{a} applied"},
    {"{a} cannot commit", "{a} could not commit|{a} no longer reached"},
    {"Stored, not committed", "did not commit"},
    {"{a} overwrites {entry}", "{a} overwrote {entry}"},
    {"{a} repairs {servers}", "on {servers}|conflicting entries of {servers}"},
    {"Entries are removed", "deleted|erased|overwrote"},
    {"Not yet overwritten", "still had"},
    {"Joint consensus", "committed the joint"},
    {"The new configuration", "committed the new"},
    {"The learners change", "learner"},
    {"{a} takes a snapshot", "{a} replaced"},
    {"Logs are compacted", "with a snapshot"},
    {"{a} sends a snapshot", "{a} had discarded|{a}'s snapshot"},
    {"{client} asks to read", "{client} asked"},
    {"{a} checks that it leads", "{a} noted its commitIndex"},
    {"{client} reads {key}={value}", "{client} read the value {value}"},
    {"{a} to {client}: {key}={value}",
     "{client} read the value {value} for {key} from {a}|{client} got a stale read from {a}: the "
     "value "
     "{value}"},
    {"{client} finds no {key}", "had no value"},
    {"{a} to {client}: {key} not found", "{a} that {key} had no value|{a}: no value"},
    {"A stale read", "got a stale read"},
    {"{client} must wait", "could not answer {client}|had to wait"},
    {"{client} to {a}: no answer", "{a} could not"},
    {"The client waits", "No leader had appended"},
    {"{client} gets no result", "got no result"},
    {"{a}: no result for {client}", "got no result from {a}"},
    {"{a} rejects {client}",
     "{a} rejected {client}|{client} learned that {a} had rejected|was rejected"},
    {"{a} redirects {client}", "redirected {client}|, and named"},
    {"{a} forwards", "{a} was not the leader, and forwarded"},
    {"{a} to {client}: rejected",
     "{a} rejected {client}|{client} learned that {a} had rejected|was rejected|{a} was not the "
     "leader"},
    {"The reply is lost", "did not reach"},
    {"{a} loses to {client}: reply", "{a}'s reply did not reach {client}"},
    {"{a} loses to {servers}: {message} lost", "{a}'s {message} to {servers} was dropped"},
    {"{clients} to {a}: writes", "{clients} sent"},
    {"{client} to {a}: {entries}", "{client} sent {entries} to the leader {a}"},
    {"The state is rebuilt", "rebuilt"},
    {"{client} retries", "{client} sent"},
    {"The duplicate is skipped", "skip the duplicate|was a duplicate"},
    {"Executed twice", "a second time"},
    {"No progress", " for |the leader could neither commit|the leader could not complete"},
    {"{property} fails", "{property} was violated"},
};

// What the label of a box claims of each entry in it. {servers} are those that have a boxed entry.
struct BoxClaim {
    const char* pattern;
    bool (*holds)(const Scene& s, NodeId id, const Stretch& entry);
};

// Whether {servers} are the voters that have `entry`, as counted for a configuration of its leader.
inline bool CountsCopies(const Scene& s, NodeId /*id*/, const Stretch& entry) {
    const auto counts = [&](const Ids& voters, const char* count, const char* all) {
        const Ids holders = Where(
            s.now(), [&](NodeId id) { return Contains(voters, id) && Holds(s.now(), id, entry); });
        return voters.size() == s.Number(all) && holders.size() == s.Number(count) &&
               std::ranges::includes(s.Servers(), holders);
    };
    const auto fits = [&](const Configuration& one) {
        return one.joint() == s.values.contains("old") && counts(one.voters, "count", "all") &&
               (!one.joint() || counts(one.outgoing_voters, "old", "n"));
    };
    // Earlier entries of the box may have further copies.
    if (entry.last < s.Number("last")) return std::ranges::includes(s.Holders(entry), s.Servers());
    return std::ranges::any_of(s.Holders(entry), [&](NodeId id) {
        return fits(s.Of(id).ConfigurationAsOf(std::max(entry.last, s.Of(id).log().base().index)));
    });
}

// Whether {servers} are the voters that {a} has counted for `entry`, in the stated numbers.
inline bool WasCounted(const Scene& s, NodeId /*id*/, const Stretch& entry) {
    const auto counts = [&](ServerMask mask, const char* count, const char* all) {
        const Ids voters = ServersIn(mask);
        const auto is_boxed = [&](NodeId id) { return Contains(s.Servers(), id); };
        return voters.size() == s.Number(all) &&
               std::cmp_equal(std::ranges::count_if(voters, is_boxed), s.Number(count));
    };
    return s.InStep([&](const Scene& t) {
        return std::ranges::any_of(
            AllNodeEvents<CommitAdvanced>(t.now()), [&](const CommitAdvanced& commit) {
                return commit.to >= entry.last && ServersIn(commit.stored_by_mask) == s.Servers() &&
                       counts(commit.voters_mask, "count", "all") &&
                       (commit.outgoing_voters_mask == 0 ||
                        counts(commit.outgoing_voters_mask, "old", "n"));
            });
    });
}

inline bool IsReplacement(const Scene& s, NodeId id, const Stretch& entry) {
    return s.Once([&](const Scene& t) {
        const Entry* const old = EntryAt(t.before(), id, entry.last);
        return old != nullptr && old->term != entry.term &&
               (!s.values.contains("was") || IsNameOf(s.values.at("was"), *old));
    });
}

inline bool IsRepetition(const Scene& s, NodeId id, const Stretch& entry) {
    const std::string name = PrintEntryContent(*EntryAt(s.now(), id, entry.last));
    return std::ranges::any_of(StretchesNamed(name, s.now(), id), [&](const Stretch& e) {
        return e.last < entry.last &&
               (!s.values.contains("original") || e.last == s.Number("original"));
    });
}

inline constexpr BoxClaim kBoxClaims[] = {
    {"on {count} of {all}", CountsCopies},
    {"counted: {old} of {n} old, {count} of {all} new", WasCounted},
    {"counted: {count} of {all}", WasCounted},
    {"entry {index} on {old} of {n} old, {count} of {all} new voters", CountsCopies},
    {"from {a}",
     [](const Scene& s, NodeId id, const Stretch& e) {
         return s.Once([&](const Scene& t) {
             return t.Of(id).leader() == s.a() && Holds(t.now(), id, e) &&
                    (!Holds(t.before(), id, e) || t.Of(id).log().base() != t.Old(id).log().base());
         });
     }},
    {"last match",
     [](const Scene& s, NodeId id, const Stretch& e) {
         const Entry* const next = EntryAt(s.now(), id, e.last + 1);
         return e.last + 1 == s.Number("index") && Holds(s.now(), s.a(), e) &&
                (id == s.a() || next == nullptr ||
                 !Holds(s.now(), s.a(), {e.last, e.last + 1, next->term}));
     }},
    {"{time} later",
     [](const Scene& s, NodeId, const Stretch&) {
         const auto commit = std::ranges::find_if(s.run, [&](const Cluster& state) {
             return CommittedIn(state).last_index() >= s.Number("last");
         });
         return s.Once([&](const Scene& t) {
             return !t.Each([&](NodeId id) {
                 return t.Of(id).log().last() == t.Old(id).log().last();
             }) && t.now().now() > commit->now() &&
                    LocalizedText(DurationText(t.now().now() - commit->now())).english() ==
                        s.values.at("time");
         });
     }},
    {"applied",
     [](const Scene& s, NodeId id, const Stretch& e) { return s.Of(id).last_applied() >= e.last; }},
    {"entry {index} applied",
     [](const Scene& s, NodeId id, const Stretch& e) {
         return s.Of(id).last_applied() >= e.last && s.values.at("index") == s.values.at("last");
     }},
    {"not committed",
     [](const Scene& s, NodeId, const Stretch& e) {
         return CommittedIn(s.now()).TermAt(e.last) != e.term;
     }},
    {"was {was}", IsReplacement},
    {"replaced", IsReplacement},
    {"repeats entry {original}", IsRepetition},
    {"skipped", IsRepetition},
    {"executed again", IsRepetition},
    {"", [](const Scene& s, NodeId id,
            const Stretch& e) { return s.Of(id).log().base().index >= e.last; }},
};

}  // namespace raft::explain::summary_truth_test::claims
