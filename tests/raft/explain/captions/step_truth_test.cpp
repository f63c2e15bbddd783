// On random runs, with extensions, slow disks, faults and changed rules, a step has a fact for all
// that has changed, and its caption omits no step-down, lost entry or violation and says nothing
// false. All of this is found by comparing the states of the cluster.
#include <doctest/doctest.h>

#include <map>
#include <set>
#include <string>

#include "raft/sim/script/bug_table.h"
#include "tests/raft/explain/captions/recorded_run.h"
#include "tests/raft/explain/captions/step_claims.h"
#include "tests/raft/explain/random_runs.h"
#include "tests/raft/explain/why_not/why_not_claims.h"
#include "tests/seeds.h"

namespace raft::explain::step_truth_test {

namespace {

// ---- Generating ----

// These make logs diverge and votes split, and end the faults that would leave a run idle.
constexpr const char* kFurtherActions[] = {"timeout S#; timeout S#; timeout S#",
                                           "put x $ to leader",
                                           "put x $ to leader; step 1; isolate leader",
                                           "put x $ to leader; step 3; crash S#",
                                           "timeout S#; step 2; crash S#",
                                           "snapshot leader",
                                           "heal; release; restart S#; restart S#; restart S#",
                                           "heal; put y $ to leader as C3",
                                           "get x from S# mode follower-lease",
                                           "set duplicate 20%",
                                           "persist S#; apply S#"};

// Makes a run by stages, and the same run by whole inputs and without recording its events.
class TwinRuns {
  public:
    explicit TwinRuns(std::uint64_t seed)
        : rng_(seed),
          twin_({.voter_count =
                     static_cast<std::uint32_t>(rng_.OneIn(8) ? rng_.In(1, 2) : rng_.In(3, 5)),
                 .spare_count = 1},
                seed, rng_.OneIn(2) ? ExtendedOptions() : ClusterOptions()),
          run_(twin_) {
        twin_.SetRecording(false);
        if (rng_.OneIn(4)) Type(rng_.Pick(Deployments()));
        for (auto count = rng_.In(0, 3); count > 0; --count)
            Type(rng_.Pick(why_not_test::kSettings));
        if (rng_.OneIn(2)) Type("set fsync 1ms..20ms");
        if (seed % 2 == 0)
            Type("break " + std::string(BugSpecs()[seed / 2 % BugSpecs().size()].name));
        Type("timeout S1");
        for (int i = 0; i < 25; ++i) {
            for (auto count = rng_.In(0, 25); count > 0; --count) {
                run_.StepInput();
                twin_.StepEvent();
                Compare();
            }
            Type(rng_.OneIn(2)   ? rng_.Pick(kFurtherActions)
                 : rng_.OneIn(4) ? rng_.Pick(why_not_test::kRareActions)
                                 : rng_.Pick(why_not_test::kCommonActions));
        }
    }

    [[nodiscard]] const RecordedRun& run() const { return run_; }

  private:
    // Replaces each # with a server's number and each $ with a new value. A command may be refused.
    void Type(std::string_view lines) {
        std::string filled;
        for (const char c : lines) {
            filled += c == '#'   ? std::to_string(rng_.In(1, std::ssize(twin_.servers())))
                      : c == '$' ? std::to_string(twin_.last_event())
                                 : std::string(1, c);
        }
        for (const std::string_view line : SplitAt(filled, ';')) {
            const auto parsed = ParseLine(Trim(line));
            const auto* const command = std::get_if<Command>(&*parsed);
            if (command != nullptr && run_.Do(*command)) REQUIRE(twin_.Do(*command).ok());
            Compare();
        }
    }
    void Compare() const {
        const auto values = [](const RoundTracker& rounds) {
            return std::tuple(rounds.start(StepSize::kRound), rounds.start(StepSize::kInput),
                              rounds.end(), rounds.has_ended(), rounds.effect());
        };
        REQUIRE((values(run_.cluster().rounds()) == values(twin_.rounds())));
    }

    Rng rng_;
    Cluster twin_;
    RecordedRun run_;
};

// ---- Each change has a fact ----

std::vector<NodeId> SubjectsOf(const Fact& fact) {
    std::vector<NodeId> subjects;
    if (const auto* const vote = fact.As<Voted>()) subjects = vote->rival_voters;
    if (const auto* const votes = fact.As<VotesArrived>()) subjects = votes->denied_by;
    subjects.insert(subjects.end(), fact.servers.begin(), fact.servers.end());
    std::ranges::sort(subjects);
    return subjects;
}

template <class Happening>
bool Reports(const Fact& fact) {
    const Event* const event = fact.Is<Reported>() ? fact.As<Reported>()->event.get()
                               : fact.Is<Acted>()  ? fact.As<Acted>()->effect.get()
                                                   : nullptr;
    return event != nullptr && NodeEventAs<Happening>(*event) != nullptr;
}

bool Covers(const Fact& fact, Index index) {
    return fact.first_index <= index && index <= fact.last_index;
}

bool TellsRole(const Fact& fact, Role from, Role to) {
    if (to == Role::kLeader) return fact.Is<Elected>();
    if (to != Role::kFollower) return fact.Is<Campaigned>();
    return from == Role::kLeader ? fact.Is<SteppedDown>()
                                 : fact.Is<Withdrew>() || Reports<RoleChanged>(fact);
}

bool Tells(const RecordedStep& step, Fact fact) {
    // As the main fact, an election may leave its voters to the reason.
    if (auto* const election = fact.As<Elected>();
        election && step.caption.event == fact.event && !fact.has_changed_rules)
        election->voters.clear();
    const FactText text = DescribeFact(fact);
    // The explanation of a crash names the entries that it has lost.
    return HasSubstring(JoinSentences(step.caption.sentence, step.caption.details).english(),
                        (fact.Is<Crashed>() ? text.WithExplanation() : text.sentence).english());
}

void CheckViolationsAreTold(const RecordedStep& step) {
    const auto& violations = step.after().violations();
    const std::string text = JoinSentences(step.caption.sentence, step.caption.details).english();
    for (std::size_t i = step.before().violations().size(); i < violations.size(); ++i)
        CHECK_MESSAGE(HasSubstring(text, violations[i].detail.english()), "VIOLATION LEFT OUT");
}

void CheckChangesOf(const Server& before, const Server& after, const RecordedStep& step) {
    const Node& was = before.node();
    const Node& is = after.node();
    const auto expect = [&](bool has_changed, const char* what, const auto& tells,
                            bool is_never_omitted = false) {
        if (!has_changed) return;
        const auto fact = std::ranges::find_if(step.facts, [&](const Fact& one) {
            return Contains(SubjectsOf(one), is.id()) && tells(one);
        });
        INFO(PrintServer(is.id()), "'s ", std::string(what));
        CHECK_MESSAGE((fact != step.facts.end()), "NO FACT");
        if (fact == step.facts.end()) return;
        CHECK_FALSE(step.caption.is_idle);
        if (is_never_omitted) CHECK_MESSAGE(Tells(step, *fact), "LEFT OUT");
    };
    expect(
        before.up() && !after.up(), "crash", [](const Fact& fact) { return fact.Is<Crashed>(); },
        /*is_never_omitted=*/true);
    expect(!before.up() && after.up(), "restart",
           [](const Fact& fact) { return fact.Is<Restarted>(); });
    // The state of a server that is down is that of its disk.
    if (!before.up() || !after.up()) return;
    const bool has_new_term = was.current_term() != is.current_term();
    expect(
        was.role() != is.role(), "role",
        [&](const Fact& fact) { return TellsRole(fact, was.role(), is.role()); },
        /*is_never_omitted=*/was.role() == Role::kLeader || is.role() != Role::kFollower);
    expect(has_new_term, "term", [&](const Fact& fact) {
        return fact.term == is.current_term() &&
               fact.Is<Campaigned, Elected, Voted, SteppedDown, TermAdopted, LeaderLearned>();
    });
    expect(is.voted_for() && (has_new_term || was.voted_for() != is.voted_for()), "vote",
           [&](const Fact& fact) {
               if (is.voted_for() == is.id()) return fact.Is<Campaigned, Elected>();
               return fact.Is<Voted>() &&
                      (fact.peer == is.voted_for() || fact.As<Voted>()->rival == is.voted_for());
           });
    expect(was.commit_index() != is.commit_index(), "commitIndex", [&](const Fact& fact) {
        return Reports<CommitAdvanced>(fact) ||
               (fact.Is<Committed, CommitLearned, SnapshotInstalled>() &&
                Covers(fact, is.commit_index()));
    });
    expect(was.log().base() != is.log().base(), "snapshot", [](const Fact& fact) {
        return fact.Is<SnapshotInstalled>() || Reports<SnapshotTaken>(fact);
    });
    for (Index index = 1; index <= std::max(was.log().last_index(), is.log().last_index());
         ++index) {
        expect(IsOnlyIn(is.log(), was.log(), index), "new entry", [&](const Fact& fact) {
            return fact.Is<Appended, Replicated>() && Covers(fact, index);
        });
        expect(
            IsOnlyIn(was.log(), is.log(), index), "lost entry",
            [&](const Fact& fact) {
                return (fact.Is<Overwritten>() && Covers(fact, index)) || Reports<LogChanged>(fact);
            },
            /*is_never_omitted=*/true);
    }
}

// ---- Each fact is true ----

// An action runs all its stages at once. Their states are missed if it lets a server work off its
// queue, or run into a crash, or if it wipes the disk of a running server.
bool HidesStates(const RecordedStep& step) {
    for (const Fact& fact : step.facts) {
        const auto* const report = fact.As<Reported>();
        const auto* const lifecycle =
            report ? std::get_if<LifecycleEvent>(&report->event->body) : nullptr;
        if (lifecycle != nullptr && lifecycle->change == LifecycleChange::kWiped) return true;
    }
    return step.after().rounds().effect() == RoundTracker::Effect::kAction &&
           std::ranges::any_of(step.before().servers(), [&](const Server& before) {
               const Server& after = step.after().server(before.id());
               if (after.up()) return after.queued() < before.queued();
               return before.up() &&
                      (before.armed_crash_stage() || before.disk().fails_next_write());
           });
}

template <class Kind>
void CheckClaims(const Fact& fact, const Kind& body, const RecordedStep& step) {
    for (const NodeId id : SubjectsOf(fact)) {
        bool holds = true;
        for (Index index = fact.first_index; index <= fact.last_index && holds; ++index) {
            const auto shows = [&](const Cluster* before, const Cluster* after) {
                return StageClaim{fact, id, index, *before, *after}.Holds(body);
            };
            holds = std::ranges::adjacent_find(step.states, shows) != step.states.end();
        }
        CHECK_MESSAGE(holds, "FALSE of " << PrintServer(id));
    }
}

// A vote or an entry is unsaved if a crash at the end of the step would lose it.
void CheckUnsaved(const Fact& fact, NodeId id, const Cluster& end) {
    const bool is_vote = (fact.Is<Voted>() && !fact.As<Voted>()->is_pre_vote) ||
                         (fact.Is<Campaigned>() && !fact.As<Campaigned>()->is_pre_vote);
    const Node& node = end.server(id).node();
    const bool has_it = is_vote ? node.current_term() == fact.term
                                : fact.Is<Appended, Replicated>() &&
                                      EntryAt(node.log(), fact.last_index) != nullptr;
    // A changed rule may never save it.
    if (!has_it || !end.server(id).up() || (fact.has_changed_rules && !fact.is_unsaved)) return;
    Cluster crashed = end;
    DoAll(crashed, "crash " + PrintServer(id));
    const Node& saved = crashed.server(id).node();
    CHECK(fact.is_unsaved == (is_vote ? saved.current_term() < fact.term || !saved.voted_for()
                                      : IsOnlyIn(node.log(), saved.log(), fact.last_index)));
}

void CheckTally(const VoteCounted& tally, NodeId candidate, const RecordedStep& step) {
    CHECK(std::ranges::any_of(step.states, [&](const Cluster* state) {
        const Node& node = state->server(candidate).node();
        const VoteReplies* const votes =
            tally.is_pre_vote ? node.pre_candidate_votes() : node.candidate_votes();
        const Configuration& configuration = node.configuration();
        return votes != nullptr &&
               tally.vote_count == CountAmong(configuration.voters, votes->granted_by) &&
               tally.outgoing_vote_count ==
                   CountAmong(configuration.outgoing_voters, votes->granted_by) &&
               tally.votes_needed == configuration.voters.size() / 2 + 1;
    }));
}

void CheckAtEnd(const Fact& fact, const RecordedStep& step) {
    // A tally that wins is in no state, and gives way to the win.
    if (fact.Is<VotesArrived>() && !fact.has_changed_rules && &fact == &step.facts.front())
        CheckTally(fact.As<VotesArrived>()->tally, fact.peer, step);
    for (const NodeId id : SubjectsOf(fact)) {
        CheckUnsaved(fact, id, step.after());
        if (fact.Is<Replicated>() && fact.As<Replicated>()->catches_up) {
            CHECK(step.after().server(id).node().log().last_index() >=
                  step.after().server(fact.peer).node().commit_index());
        }
    }
    if (fact.Is<CommitLearned>() && fact.As<CommitLearned>()->is_applied)
        CheckClaims(fact, Applied{}, step);
}

// `told` has the numbers of the sentence about the copies of entry `index`.
void CheckMissingCopies(const Node& leader, Index index,
                        const std::map<std::string, std::string>& told) {
    const auto has_copy = [&](NodeId id) {
        return index <= (id == leader.id() ? leader.saved_index()
                                           : leader.leading()->ProgressOf(id)->match_index);
    };
    const std::vector<NodeId>& voters = leader.configuration().voters;
    CHECK_FALSE(leader.configuration().joint());
    CHECK(std::stol(told.at("count")) == std::ranges::count_if(voters, has_copy));
    CHECK(std::stoul(told.at("needed")) == voters.size() / 2 + 1);
    CHECK(leader.commit_index() < index);
}

// `told` has the numbers of the sentence.
void CheckLostMajority(const Cluster& cluster, const std::map<std::string, std::string>& told) {
    const auto is_up = [&](NodeId id) {
        return cluster.simulation().servers.Has(id) && cluster.server(id).up();
    };
    for (const Server& server : cluster.servers()) {
        const Configuration& own = server.node().configuration();
        if (server.up() && own.IsVoter(server.id())) CHECK_FALSE(MajorityAgrees(own, is_up));
    }
    const auto is_told = [&](const std::vector<NodeId>& voters, const char* count,
                             const char* all) {
        return std::stoul(told.at(all)) == voters.size() &&
               std::stol(told.at(count)) == std::ranges::count_if(voters, is_up);
    };
    CHECK(std::ranges::any_of(cluster.servers(), [&](const Server& server) {
        const Configuration& own = server.node().configuration();
        return told.contains("old") == own.joint() && is_told(own.voters, "count", "all") &&
               (!own.joint() || is_told(own.outgoing_voters, "old", "old_all"));
    }));
}

// The reasons that a caption takes from the state, and not from a fact.
void CheckReason(const RecordedStep& step) {
    const std::string text = " " + step.caption.details.english() + " ";
    std::map<std::string, std::string> values;
    const auto says = [&](const std::string& pattern) {
        values.clear();
        return why_not_test::MatchPattern("{before}" + pattern + "{after}", text, values);
    };
    const Fact& main = step.facts.front();
    if (main.Is<Acknowledged>() && says("knew of {count} of the {needed} copies")) {
        CheckMissingCopies(step.after().server(main.peer).node(),
                           main.As<Acknowledged>()->match_index, values);
    } else if (main.Is<Appended>() && says("a retry of entry {index},")) {
        const Log& log = step.after().server(main.server()).node().log();
        const Index index = std::stoul(values["index"]);
        const LogCommand& original = *log.At(index).command();
        const LogCommand& retry = *log.At(main.last_index).command();
        CHECK(index < main.last_index);
        CHECK((original.client == retry.client && original.serial == retry.serial &&
               original.operation == retry.operation));
    } else if (says("That left {old} of {old_all} old voters and {count} of {all} new voters up") ||
               says("That left {count} of {all} voters up")) {
        CheckLostMajority(step.after(), values);
    } else if (main.Is<Appended, Replicated>() && says("takes effect at once")) {
        for (const NodeId id : main.servers)
            CHECK(step.after().server(id).node().configuration_index() >= main.first_index);
    } else if (says("the result of these entries: {state}.")) {
        const StateMachine held =
            MachineFromSnapshot(step.after().server(main.server()).node().snapshot().get());
        CHECK(values["state"] == Join(held.values(), ", ", [](const auto& pair) {
                  return pair.first + "=" + pair.second;
              }));
    }
}

// A step that tells of a server's commit does not say that the server held those entries back.
void CheckCommitIsNotDenied(const RecordedStep& step) {
    for (const Fact& commit : step.facts) {
        if (!commit.Is<Committed, CommitLearned>()) continue;
        const Fact& main = step.facts.front();
        Index index = 0;
        if (main.Is<HeldBack>()) index = main.first_index;
        if (main.Is<Stuck>()) index = main.entries.front().id.index;
        if (main.Is<Reported>() && Reports<CommitHeldBack>(main))
            index = NodeEventAs<CommitHeldBack>(*main.As<Reported>()->event)->index;
        CHECK_FALSE((Contains(commit.servers, main.server()) && Covers(commit, index)));
    }
}

struct Auditor {
    std::set<std::size_t> checked_kinds{};
    std::set<std::string> checked_texts{};
    int unsaved_count = 0;
    int lossy_crash_count = 0;

    void CheckText(const LocalizedText& text) {
        if (text.empty() || !checked_texts.insert(text.english()).second) return;
        // The description of an event need not repeat a name as often in Chinese.
        const auto names_in = [](const std::string& version) {
            const std::vector<std::string> names =
                NamesAndNumbersIn(ReplaceAll(version, "-byte", " byte"));
            return std::set(names.begin(), names.end());
        };
        const std::string chinese = text.In(kChinese);
        CHECK_MESSAGE((HasChinese(chinese) && names_in(chinese) == names_in(text.english())),
                      chinese);
        for (const std::string& version : {text.english(), chinese}) {
            CHECK_MESSAGE(!HasPlaceholder(ReplaceAll(version, "_", "")), version);
            // These are what a placeholder leaves if its value is missing.
            for (const char* const gap : {"S0", "C0", "  ", " .", " ,", "()"})
                CHECK_MESSAGE(!HasSubstring(version, gap), version);
        }
    }
    void CheckFact(const Fact& fact, const RecordedStep& step) {
        const FactText text = DescribeFact(fact);
        INFO("fact: ", text.WithExplanation().english());
        for (const LocalizedText* const part : {&text.sentence, &text.explanation, &text.reason})
            CheckText(*part);
        if (HidesStates(step)) return;
        const auto check = [&]<class Kind>(const Kind& body) {
            if constexpr (IsClaimed<Kind>) CheckClaims(fact, body, step);
        };
        std::visit(check, fact.body);
        CheckAtEnd(fact, step);
        checked_kinds.insert(fact.body.index());
        unsaved_count += fact.is_unsaved ? 1 : 0;
        lossy_crash_count += fact.Is<Crashed>() && fact.last_index != 0 ? 1 : 0;
    }
    void CheckStep(const RecordedStep& step, StepSize size) {
        INFO("event ", step.after().last_event(), ": ", step.caption.sentence.english(), " | ",
             step.caption.details.english());
        // The steps have no gap and no overlap, so a change is in exactly one.
        StepBoundary start = step.before().rounds().end();
        // A round that an action cuts short lasts until that action.
        if (size == StepSize::kRound && !step.before().rounds().has_ended() &&
            step.after().position().step_count == start.step_count)
            start.at = step.after().now();
        CHECK((step.after().rounds().start(size) == start));
        CHECK(step.caption.elapsed == step.after().now() - start.at);
        for (std::size_t i = 1; i < step.states.size(); ++i) {
            for (const Server& before : step.states[i - 1]->servers())
                CheckChangesOf(before, step.states[i]->server(before.id()), step);
        }
        for (const Fact& fact : step.facts) CheckFact(fact, step);
        if (!step.facts.empty()) CheckReason(step);
        CheckCommitIsNotDenied(step);
        CheckViolationsAreTold(step);
        CheckText(step.caption.sentence);
        CheckText(step.caption.details);
    }
};

void CheckEndOfRound(const RecordedStep& input) {
    const RoundTracker& rounds = input.after().rounds();
    CHECK(
        (rounds.start(StepSize::kRound).event == rounds.start(StepSize::kInput).event) ==
        (input.before().rounds().has_ended() || rounds.effect() == RoundTracker::Effect::kAction));
    for (const Server& server : input.before().servers()) {
        const Node& was = server.node();
        const Node& is = input.after().server(server.id()).node();
        const bool leads = is.role() == Role::kLeader;
        if (leads != (was.role() == Role::kLeader) ||
            (leads && is.commit_index() > was.commit_index()))
            CHECK(rounds.has_ended());
    }
}

// Checks each step of `script`, which begins with S1 leading five servers. Returns the captions.
std::string AuditedCaptions(const std::string& script) {
    RecordedRun run(Cluster({.spare_count = 1}, 3));
    run.DoAll("set latency 7ms; timeout S1; run 30ms; " + script);
    run.StepRound();
    Auditor auditor;
    std::string captions;
    for (const StepSize size : {StepSize::kRound, StepSize::kInput}) {
        for (const RecordedStep& step : run.Steps(size)) {
            auditor.CheckStep(step, size);
            captions += JoinSentences(step.caption.sentence, step.caption.details).english() + "\n";
        }
    }
    return captions;
}

template <class... Kinds>
std::vector<bool> WhichAreClaimed(const std::variant<Kinds...>& /*body*/) {
    return {IsClaimed<Kinds>...};
}

}  // namespace

TEST_CASE("steps: in random runs, each change has a true fact, and no grave one is left out") {
    Auditor auditor;
    for (std::uint64_t seed = 1; seed <= std::max<std::uint64_t>(Scaled(400), 40); ++seed) {
        INFO("seed ", seed);
        const TwinRuns twins(seed);
        INFO("changed rules: ", BugNames(twins.run().cluster().options(), " "));
        for (const RecordedStep& round : twins.run().Steps(StepSize::kRound))
            auditor.CheckStep(round, StepSize::kRound);
        for (const RecordedStep& input : twins.run().Steps(StepSize::kInput)) {
            auditor.CheckStep(input, StepSize::kInput);
            CheckEndOfRound(input);
        }
    }
    const std::vector<bool> is_claimed = WhichAreClaimed(Body());
    for (std::size_t kind = 0; kind < is_claimed.size(); ++kind)
        CHECK_MESSAGE((!is_claimed[kind] || auditor.checked_kinds.contains(kind)),
                      "NEVER TOLD: kind " << kind);
    CHECK(auditor.unsaved_count > 0);
    CHECK(auditor.lossy_crash_count > 0);
}

TEST_CASE("steps: reasons that random runs seldom have are true") {
    CHECK(HasSubstring(AuditedCaptions("crash S5; crash S4; crash S3"), "2 of 5 voters up"));
    CHECK(HasSubstring(AuditedCaptions("add S6; run 200ms"), "and of new voters (4 of 6)"));
    CHECK(
        HasSubstring(AuditedCaptions("set client-sessions on; set client-retry on; register C1; "
                                     "run 50ms; cut S1 -> C1; put x 1; run 22ms; crash S1; run 2s"),
                     "a retry of entry 2"));
}

TEST_CASE("steps: a violation is told") {
    CHECK(HasSubstring(AuditedCaptions("break election-quorum-2; partition {S1} {S2 S3} {S4 S5}; "
                                       "timeout S2; timeout S4; run 50ms"),
                       "Election Safety"));
}

TEST_CASE("steps: more uncommitted writes than a fact log remembers are told in full") {
    std::string writes = "isolate S1; ";
    for (int i = 0; i < 70; ++i) writes += "put x " + std::to_string(i) + " to S1; ";
    const std::string overwritten =
        AuditedCaptions(writes + "run 500ms; put y 1 to leader as C2; run 50ms; heal; run 100ms");
    CHECK(HasSubstring(overwritten, "S1 could not commit entries 1 to 70"));
    CHECK(HasSubstring(overwritten, "overwrote entries 1 to 70"));
    CHECK(
        HasSubstring(AuditedCaptions(writes + "run 20ms; heal; run 150ms"), "to 70, known to be"));
}

}  // namespace raft::explain::step_truth_test
