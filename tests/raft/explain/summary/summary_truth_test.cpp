// On generated runs, each sentence, title and mark of a summary is true; see summary_claims.h. A
// sentence may also be the unchanged sentence of a fact, which outline_truth_test.cpp,
// step_truth_test.cpp and stated_causes_test.cpp check.
#include <doctest/doctest.h>

#include <filesystem>
#include <fstream>

#include "raft/explain/facts/fact_log.h"
#include "raft/explain/summary/summary.h"
#include "raft/sim/script/bug_table.h"
#include "tests/harness.h"
#include "tests/raft/explain/random_runs.h"
#include "tests/raft/explain/summary/summary_claims.h"
#include "tests/raft/explain/why_not/why_not_claims.h"
#include "tests/seeds.h"

namespace raft::explain::summary_truth_test {

namespace {

using why_not_test::Run;

// Returns `scene` with the values of `text`, if that has the form of `pattern`.
std::optional<Scene> Read(Scene scene, std::string_view pattern, std::string_view text) {
    std::map<std::string, std::string> values;
    if (!why_not_test::MatchPattern(pattern, text, values)) return {};
    static const std::set<std::string> numbers{"term", "index", "n", "count", "all", "old"};
    for (const auto& [name, value] : values) {
        if (((name == "servers" || name == "others") && ServersNamed(value).empty()) ||
            (name == "client" && HasSubstring(value, " ")) ||
            (numbers.contains(name) && value.find_first_not_of("0123456789") != value.npos))
            return {};
        scene.values[name] = value;
    }
    return scene;
}

class Auditor {
  public:
    // Adds the patterns that it has found true to `said`.
    Auditor(History history, std::set<std::string>& said) : said_(said) {
        const Cluster last = history.cluster();
        const EventId end = last.last_event();
        FactLog log(/*keeps_minor_facts=*/true);
        for (const Event& event :
             history.Events(history.branch(), history.branches().front().fork_event + 1, end)) {
            log.Add(event);
            if (NodeEventAs<VoteJudged>(event) == nullptr &&
                NodeEventAs<LeaderChanged>(event) == nullptr)
                continue;
            if (const auto fact = PlainFactOf(event, {})) Remember(*fact);
        }
        for (const Fact& fact : log.milestones()) Remember(fact);
        for (const Fact& fact : log.minor_facts()) Remember(fact);
        history.Go({history.branch(), history.StartOf(history.branch())});
        do {
            if (states_.empty() || !history.cluster().events().empty())
                states_.push_back(history.cluster());
            history.ClearEvents();
        } while (history.cluster().last_event() < end && history.StepEvent());
        // The passing of time after the last step can emit an event too: the report of a stall.
        if (!history.cluster().events().empty()) states_.push_back(history.cluster());
        if (states_.back().last_event() > end) states_.back() = last;
    }

    [[nodiscard]] EventId AnyPosition(Rng& random) const {
        return states_[random.Below(states_.size())].last_event();
    }

    void Check(const Summary& summary, EventId after_event, EventId last_event) {
        CHECK(summary.steps.size() <= 8);
        std::string story;
        EventId previous = after_event;
        for (const SummaryStep& step : summary.steps) {
            story += "\n" + step.text.english();
            INFO(story);
            CHECK(step.first_event == previous + 1);
            CHECK(step.last_event > previous);
            CHECK(step.last_event <= last_event);
            // A picture of values waits until the followers have applied the entries.
            CheckStep(step, summary.shows_values && !summary.shows_commit_indexes);
            CheckOmissions(step);
            previous = step.last_event;
            previous_text_ = step.text.english();
        }
        if (after_event == 0 && !states_.at(StateAfter(last_event)).violations().empty())
            CHECK_MESSAGE(HasSubstring(story, "violated"), "NO VIOLATION: " << story);
    }

  private:
    void Remember(const Fact& fact) {
        const FactText text = DescribeFact(fact);
        const std::string all = JoinSentences(text.WithExplanation(), text.reason).english() + " ";
        for (std::size_t start = 0, end = 0; (end = all.find(". ", start)) != all.npos;
             start = end + 2)
            fact_sentences_.emplace(all.substr(start, end - start), fact.event);
    }
    [[nodiscard]] std::size_t StateAfter(EventId event) const {
        return static_cast<std::size_t>(
            std::ranges::lower_bound(states_, event, {}, &Cluster::last_event) - states_.begin());
    }

    // Whether a fact says `sentence`, or one says it of each server in its subject, by now.
    [[nodiscard]] bool IsFact(const std::string& sentence) const {
        const auto was_said = [&](const std::string& text, EventId from) {
            const auto found = fact_sentences_.lower_bound({text, from});
            return found != fact_sentences_.end() && found->first == text &&
                   found->second <= step_->last_event;
        };
        for (const std::string verb :
             {" refused", " timed", " asked", " won", " installed", " followed", " voted"}) {
            const auto scene = Read({}, "{servers}" + verb + "{rest}", sentence);
            if (scene && scene->Each([&](NodeId id) {
                    return was_said(PrintServer(id) + verb + scene->values.at("rest"), 0);
                }))
                return true;
        }
        return was_said(sentence, step_->first_event);
    }

    // Returns the first scene from `scene` on in which `text` is true by one of `table`.
    std::optional<Scene> Prove(const Scene& scene, std::span<const claims::Claim> table,
                               const std::string& text) {
        for (const claims::Claim& claim : table) {
            for (auto read = Read(scene, claim.pattern, text); read && read->at <= picture_;
                 ++read->at) {
                if (!claim.holds(*read)) continue;
                // By the time of the picture, a name can also mean a later entry of the same write.
                Scene pictured = *read;
                pictured.at = picture_;
                if (HasSubstring(claim.pattern, "{entries}")) claim.holds(pictured);
                said_.insert(claim.pattern);
                return read;
            }
        }
        return {};
    }

    // Returns the scene of the last sentence of `text`, if all its sentences are true in order.
    std::optional<Scene> ProveSentences(Scene scene, const std::string& text) {
        const std::size_t end = (text + " ").find(". ");
        if (end == text.npos) return {};
        const bool is_last = end + 1 == text.size();
        if (is_last && !is_picture_later_) scene.at = picture_;
        // Only an outline adds this clause, and outline_truth_test.cpp checks it.
        const std::string sentence =
            ReplaceAll(text.substr(0, end), ", but it reached no other log", "");
        std::optional<Scene> proof;
        for (const auto table : claims::kSentenceClaims) {
            if (!proof) proof = Prove(scene, table, sentence);
        }
        // Under a changed rule, a fact can take a leader's word for a majority. And a fact reports
        // a `heal` even if no link was cut.
        if (!proof && !HasSubstring(sentence, "did not commit") &&
            sentence != "The network was healed" && IsFact(sentence))
            proof = scene;
        return proof && !is_last ? ProveSentences(*proof, text.substr(end + 2)) : proof;
    }

    [[nodiscard]] bool ProveHeading(const Scene& scene, const std::string& heading) {
        for (const auto& [pattern, echoes] : claims::kEchoes) {
            const auto read = Read({}, pattern, heading);
            if (!read) continue;
            std::string filled = echoes;
            for (const auto& [name, value] : read->values)
                filled = ReplaceAll(filled, "{" + name + "}", value);
            // The run's outcome has the title of its last fault, which the step before may tell.
            const std::string own = step_->text.english();
            const bool is_outcome = HasSubstring(own, "remained the leader") ||
                                    HasSubstring(own, "no longer reached a majority");
            const std::string text = is_outcome ? previous_text_ + own : own;
            return filled.empty() ||
                   std::ranges::any_of(SplitAt(filled, '|'), [&](std::string_view echo) {
                       return HasSubstring(text, echo);
                   });
        }
        return Prove(scene, claims::kHeadingClaims, heading).has_value();
    }

    [[nodiscard]] bool ProveBox(Scene scene, const Annotation& box) {
        std::set<NodeId> servers;
        Index last = 0;
        for (const auto [server, index] : box.targets.entries) {
            servers.insert(server);
            last = std::max(last, index);
        }
        scene.at = picture_;
        scene.values["servers"] = NamesOfServers(Ids(servers.begin(), servers.end())).english();
        scene.values["last"] = std::to_string(last);
        for (const claims::BoxClaim& claim : claims::kBoxClaims) {
            const auto read = Read(scene, claim.pattern, box.text.english());
            if (!read) continue;
            said_.insert(claim.pattern);
            return std::ranges::all_of(box.targets.entries, [&](const auto& target) {
                const Entry* const entry = EntryAt(scene.now(), target.server, target.index);
                return entry != nullptr &&
                       claim.holds(*read, target.server, {target.index, target.index, entry->term});
            });
        }
        return false;
    }

    // Whether the text names the boxed entries, unless its last sentence is about unnamed ones.
    [[nodiscard]] bool IsNamed(const Annotation& box, const std::vector<Stretch>& named) const {
        for (const char* const words :
             {"missing entries", "entries as a learner", "conflicting entries", "InstallSnapshot",
              "'s snapshot", "'s write", "configuration that"}) {
            if (HasSubstring(step_->text.english(), words)) return true;
        }
        return std::ranges::all_of(box.targets.entries, [&](const auto& target) {
            return std::ranges::any_of(named, [&](const Stretch& one) {
                return one.first <= target.index && target.index <= one.last;
            });
        });
    }

    // If the text does not name the entries that followers have received, the box holds them all.
    void CheckWholeReceipt(const Annotation& box) const {
        const std::string label = box.text.english();
        const std::string text = step_->text.english();
        const std::string last_sentence = text.substr(text.rfind(". ") + 1);
        if (!label.starts_with("from ") || !(HasSubstring(last_sentence, "missing entries") ||
                                             HasSubstring(last_sentence, "entries as a learner")))
            return;
        const Cluster& state = states_.at(picture_);
        const NodeId leader = ServersNamed(label.substr(5)).at(0);
        std::map<NodeId, Index> ends;
        for (const auto [server, index] : box.targets.entries)
            ends[server] = std::max(ends[server], index);
        for (const auto& [server, end] : ends) {
            const Entry* const next = EntryAt(state, server, end + 1);
            CHECK_MESSAGE(
                (next == nullptr || !Holds(state, leader, {end + 1, end + 1, next->term})),
                "SHORT BOX: " << text);
        }
    }

    static std::string NamesIn(const ScreenTargets& end) {
        std::vector<LocalizedText> clients;
        for (const ClientId client : end.clients) clients.emplace_back(PrintClient(client));
        return (clients.empty() ? NamesOfServers(end.servers) : JoinWithAnd(clients)).english();
    }

    void CheckStep(const SummaryStep& step, bool is_picture_later) {
        step_ = &step;
        picture_ = StateAfter(step.last_event);
        is_picture_later_ = is_picture_later;
        CHECK(states_.at(picture_).last_event() == step.last_event);
        CHECK(states_.at(picture_).now() == step.at);
        CheckChinese(step.text);
        CheckChinese(step.title);
        const std::string text = step.text.english();
        CHECK_MESSAGE(SplitWords(text).size() <= 90, "LONG: " << text);
        std::vector<Stretch> named;
        const std::size_t start = StateAfter(step.first_event - 1);
        const auto scene = ProveSentences({states_, start, start, {}, &named}, text);
        CHECK_MESSAGE(scene.has_value(), "FALSE: " << text);
        if (!scene) return;
        const bool has_box = step.mark && !step.mark->targets.entries.empty();
        if (has_box) CHECK_MESSAGE(IsNamed(*step.mark, named), "OTHER ENTRIES: " << text);
        if (has_box) CheckWholeReceipt(*step.mark);
        CHECK_MESSAGE(ProveHeading(*scene, step.title.english()),
                      "TITLE: " << step.title.english() << " / " << text);
        if (!step.mark) return;
        const std::string label = step.mark->text.english();
        const Annotation& mark = *step.mark;
        std::string subject = NamesOfServers(mark.targets.servers).english();
        if (mark.has_clients() || mark.is_lost)
            subject = NamesIn(mark.targets) + (mark.is_lost ? " loses to " : " to ") +
                      NamesIn(mark.arrow_targets);
        const bool reaches_crashed =
            !mark.targets.clients.empty() &&
            !states_.at(picture_).server(mark.arrow_targets.servers.at(0)).up();
        CHECK_FALSE_MESSAGE(reaches_crashed, "ARROW: " << text);
        const bool is_true =
            has_box ? ProveBox(*scene, mark) : ProveHeading(*scene, subject + ": " + label);
        CHECK_MESSAGE(is_true, "MARK: " << subject << ": " << label << " / " << text);
    }

    // A step tells each crash and each change of leader among its events, or says that it does not.
    void CheckOmissions(const SummaryStep& step) const {
        const std::string text = step.text.english();
        if (HasSubstring(text, "omitted")) return;
        const bool counts_leaders = HasSubstring(text, "leaders were elected");
        for (std::size_t i = StateAfter(step.first_event); i < picture_; ++i) {
            for (const RoleChanged& change : AllNodeEvents<RoleChanged>(states_[i])) {
                if (change.to != Role::kLeader || change.term == 1 || counts_leaders) continue;
                CHECK_MESSAGE(HasSubstring(text, "term " + std::to_string(change.term)),
                              "NO ELECTION: " << text);
            }
            // Before the first election, a fault may pass without any effect.
            if (std::ranges::all_of(states_[i].servers(), [](const Server& server) {
                    return server.node().current_term() == 0;
                }))
                continue;
            for (const LifecycleEvent& event : All<LifecycleEvent>(states_[i])) {
                if (event.change != LifecycleChange::kCrashed || event.graceful ||
                    event.after_failed_write)
                    continue;
                CHECK_MESSAGE(HasSubstring(text, "crashed"), "NO CRASH: " << text);
            }
        }
    }

    std::set<std::string>& said_;
    std::vector<Cluster> states_{};
    std::set<std::pair<std::string, EventId>> fact_sentences_{};
    // The step that is being checked, and the index of its state.
    const SummaryStep* step_ = nullptr;
    std::size_t picture_ = 0;
    std::string previous_text_{};
    bool is_picture_later_ = false;
};

constexpr const char* kOrdinarySetups[] = {
    "set noop on",
    "set client-retry on",
    "set client-retry on; set client-sessions on",
    "set client-retry on; set forward on",
    "set prevote on",
    "set checkquorum on; set lease 100ms",
    "set snapshot-every 3",
    "set max-entries 1",
    "set fsync 5ms..30ms",
    "set duplicate 20%; set reorder on; set latency 2ms..25ms",
    ("given S1 term 3 log [1:a=1 1:b=2 3:c=3]; given S2 term 3 log [1:a=1]; given S3 term 2 log "
     "[1:a=1 2:p=7 2:q=8]"),
    "given S1 term 1 role leader log [1:a=1 1:b=2]; given S2 log [1:a=1 1:b=2]",
    "given S1 term 3 log [1 1 3 3]; given S2 term 3 log [1 2]; given S3 term 3 log [1 2 2 2 2]",
};

constexpr const char* kOrdinaryActions[] = {
    "put x $",
    "put x $",
    "put x $; run 40ms; put y $",
    "put x $ to S#",
    "get x",
    "get x mode lease",
    "get x from S# as C2 mode local",
    "increment n $; run 60ms; retry C1",
    "cut S1 -> C1; increment n $; run 90ms; crash S1",
    "put x $; run 20ms; crash leader",
    "put x $; run 15ms; crash S2; crash S3",
    "put x $; run 15ms; cut S1 -> S2; cut S1 -> S3",
    "crash S3; put x $; run 80ms; snapshot S1; restart S3",
    "isolate leader; put x $; run 500ms; put y $ as C2; run 80ms; heal",
    "isolate S1; put x $ to S1; run 500ms; heal",
    "partition {S1 S2} {S3 S4 S5}; put x $",
    "partition {S1 S2} {S3 S4 S5}; put x $ to S1; run 500ms; put y $ to S3 as C2; run 50ms; heal",
    "cut S1 S2; run 1500ms",
    "crash S#",
    "restart S1; restart S2; restart S3",
    "isolate S#",
    "heal",
    "heal S1 S#",
    "timeout S#",
    "timeout S#; timeout S#",
    "pause S1; run 400ms; resume S1",
    "snapshot S#",
    "crash S2; wipe S2; restart S2",
    "fsync S# 80ms",
    "latency S1 S# 60ms",
    "load 50/s for 200ms",
    "add S4",
    "remove S#",
    "transfer S#",
};

// A short run such as a teacher writes, in one case of three with a changed rule.
void MakeOrdinaryRun(Run& run, Rng& random) {
    run.Type("seed " + std::to_string(random.In(1, 1'000'000)));
    run.Type(random.OneIn(3) ? "cluster 5" : "cluster 3 spare 1");
    for (auto count = random.In(0, 2); count > 0; --count) run.Type(random.Pick(kOrdinarySetups));
    const std::string rule(BugSpecs()[random.Below(BugSpecs().size())].name);
    const bool is_changed = random.OneIn(3) && run.Type("break " + rule);
    if (!random.OneIn(6)) run.Type("timeout S1; run 100ms");
    for (auto count = random.In(1, random.OneIn(8) ? 14 : 4); count > 0; --count) {
        run.Type(FillIn(random.Pick(kOrdinaryActions), run, random));
        run.Do(RunFor{random.In(0, random.OneIn(3) ? 30 : 500) * kMillisecond});
    }
    if (is_changed && random.OneIn(8)) run.Type("fix " + rule);
}

// What generated runs rarely have. By default, there are three servers whose timers do not expire.
constexpr const char* kRareRuns[] = {
    "cluster 5; timeout S1; run 50ms; put x 1; run 100ms; crash S3; crash S4; crash S5; run 100ms",
    "timeout S1; timeout S2; timeout S3; run 50ms; timeout S1; timeout S2; timeout S3; run 50ms; "
    "timeout S1; run 50ms",
    "break count-old-terms; timeout S1; run 100ms; put x 1; run 25ms; crash S1; timeout S2; run "
    "200ms",
    "timeout S1; run 100ms; put x 1; run 100ms; delete x; run 100ms",
    "set noop on; timeout S1; run 100ms; put x 1; run 100ms; crash S1; crash S2; crash S3; restart "
    "S1; restart S2; restart S3; timeout S2; run 200ms",
    // An acknowledgement is on its way when its sender is lost.
    "timeout S1; run 100ms; latency S1 S2 80ms; crash S3; put x 1; run 110ms; cut S1 -> S2; run "
    "20ms; get x; run 200ms",
    "timeout S1; run 100ms; put x 1; run until log S1 [1]; drop AppendEntries S1 -> S2; run 200ms",
    "timeout S1; run 100ms; put x 1; run until log S1 [1]; duplicate AppendEntries S1 -> S2; run "
    "200ms",
    "timeout S1; run 100ms; put x 1; run 15ms; get x from S1 as C2 mode local; run 100ms",
    "timeout S1; run 100ms; put x 1; put x 2 as C2; run 200ms",
    // The leader is no longer a voter.
    "set membership single; timeout S1; run 100ms; put x 1; run 100ms; remove S1; run 15ms; "
    "isolate S1; run 200ms",
    // An overwritten entry is committed after all.
    "cluster 5; given S1 term 3 log [1 2]; given S2 term 3 log [1 2]; given S5 term 3 log [1 3]; "
    "crash S1; timeout S5; run until leader; cut S5 S3; cut S5 S4; run 100ms; crash S5; crash S2; "
    "restart S1; timeout S1; timeout S1; run 100ms; put x 1; run 200ms",
    // So is the retry of one.
    "cluster 5 extended; run 500ms; put x 1; run 200ms; isolate leader; put x 2; run 1500ms; heal; "
    "run 500ms",
    "cluster 3 learners 1; timeout S1; run 100ms; crash S2; crash S3; put x 1; run 120ms",
    "set noop on; timeout S1; run 100ms; put x 1; run 200ms; crash S1; crash S2; crash S3; restart "
    "S1; restart S2; timeout S2; run 200ms",
    "break read-own-state; timeout S1; run 100ms; put x 1; run 100ms; isolate S1; timeout S2; run "
    "100ms; put x 2 to S2; run 100ms; get x from S1 as C2; run 50ms",
    "given S1 term 1 log [1]; given S2 term 1 log [1]; timeout S1; run 100ms",
    "timeout S1; run 100ms; put x 1; run until log S1 [1]; drop AppendEntries all; run 200ms",
    "break filter-before-log; timeout S1; run 100ms; increment n 1; run 100ms; retry C1; run 200ms",
    "break apply-when-appended; timeout S1; run 100ms; put x 1; run 200ms",
    // The stall is reported after the last input.
    "crash S2; crash S3; timeout S1; run 1000s",
    // Figure 8 (d).
    "cluster 3; given S1 term 3 log [1 2]; given S2 term 3 log [1 2]; given S3 term 3 log [1 3]; "
    "timeout S3; run 200ms",
    "cluster 3 extended; set checkquorum on; set lease 100ms; run 1s; put x 1; run 200ms; get x "
    "mode lease; run 50ms",
};

// Checks the summaries of all of `run` and of a random part.
void CheckRun(Run& run, Rng& random, std::set<std::string>& said) {
    // That is the mark of a counterexample, which is told by its outline.
    if (HasSubstring(run.script, "delivery manual") && !run.cluster().violations().empty()) return;
    const EventId end = run.cluster().last_event();
    // A rare run is so long that its states would not fit in memory.
    if (end > 20'000) return;
    Auditor auditor(run.history, said);
    auditor.Check(Summarize(run.history, 0, end), 0, end);
    const auto range = std::minmax({auditor.AnyPosition(random), auditor.AnyPosition(random)});
    INFO("events ", range.first, " to ", range.second);
    auditor.Check(Summarize(run.history, range.first, range.second), range.first, range.second);
}

}  // namespace

TEST_CASE("summary: each sentence, title and mark of a demonstration is true, in 30 seeds") {
    std::set<std::string> said;
    std::set<std::filesystem::path> paths;
    for (const auto& entry : std::filesystem::directory_iterator("tests/paper/demos"))
        paths.insert(entry.path());
    for (const std::filesystem::path& path : NonEmpty(paths)) {
        for (std::uint64_t seed = 1; seed <= 30; ++seed) {
            INFO(path.string(), ", seed ", seed);
            Run run;
            run.Type("seed " + std::to_string(seed));
            std::ifstream file(path);
            for (std::string line; std::getline(file, line);) {
                if (!line.starts_with('#')) CHECK_MESSAGE(run.Type(line), line);
            }
            Rng random(seed);
            CheckRun(run, random, said);
        }
    }
}

TEST_CASE("summary: each sentence, title and mark of a generated run is true") {
    constexpr std::uint64_t kRunCount = 1000;
    std::set<std::string> said;
    for (std::uint64_t seed = 1; seed <= Scaled(kRunCount); ++seed) {
        Rng random(seed);
        Run run;
        seed % 4 == 0 ? MakeRandomRun(run, random) : MakeOrdinaryRun(run, random);
        INFO("run ", seed, ":\n", run.script);
        CheckRun(run, random, said);
    }
    for (const std::string commands : kRareRuns) {
        INFO(commands);
        Rng random(1);
        Run run;
        CHECK(
            run.Type("cluster 3; set election-timeout 100s..200s; set latency 10ms; " + commands));
        CheckRun(run, random, said);
    }
    if (Scaled(kRunCount) < kRunCount) return;
    // May not run: fewer runs do not say everything. raft/explain/oracles makes them all.
    // A violation nearly always ends the summary before these.
    said.insert({"{a} overwrote {entries} on {servers}, although entry {index} was committed",
                 "{servers} deleted log entries"});
    for (const auto table : claims::kSentenceClaims) {
        for (const claims::Claim& claim : table)
            CHECK_MESSAGE(said.contains(claim.pattern),
                          "NEVER SAID: " << std::string(claim.pattern));
    }
    for (const claims::BoxClaim& claim : claims::kBoxClaims)
        CHECK_MESSAGE(said.contains(claim.pattern), "NEVER SAID: " << std::string(claim.pattern));
}

}  // namespace raft::explain::summary_truth_test
