// Runs the two searches, and words their verdicts.
#include "raft/verify/fuzz/rule_search.h"

#include <algorithm>

#include "raft/explain/events/translator.h"
#include "raft/explain/rules/rules.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/types/print.h"

namespace raft::verify {

namespace {

RuleVerdict VerdictOf(const FailingRun* run) {
    if (run == nullptr) return RuleVerdict::kNoProblemFound;
    return run->failure.violated_property ? RuleVerdict::kUnsafe : RuleVerdict::kCanStall;
}

// Returns a clause on what stops in `run`. Leaders that do not last may still commit writes.
LocalizedText DescribeStall(const FailingRun& run) {
    const sim::Cluster& cluster = run.final_cluster;
    const Micros last_fault_at = run.counterexample.steps.back().started_at;
    const auto is_later_write = [&](const sim::Request& request) {
        return !request.read_mode && request.created_at > last_fault_at &&
               request.status == sim::RequestStatus::kDone;
    };
    if (std::ranges::none_of(cluster.requests(), is_later_write) ||
        std::ranges::count(cluster.stalls(), sim::Stall::kLeaderChurn, &sim::StallEvent::kind) == 0)
        return run.failure.stall_text;
    return FormatText(_("{stall}, although writes still commit"),
                      {{"stall", run.failure.stall_text}});
}

// Returns a clause on how `run` ends.
LocalizedText OutcomeOf(const FailingRun& run) {
    // In the order of `Anomaly`.
    constexpr MsgId kAnomalies[] = {_("different commands are applied at one index"),
                                    _("an acknowledged write is lost"),
                                    _("a command is executed twice"), _("a read is stale")};
    if (run.anomaly) return kAnomalies[static_cast<std::size_t>(*run.anomaly)];
    if (!run.failure.violated_property) return DescribeStall(run);
    return FormatText(_("{property} is violated"),
                      {{"property", NamesOf(*run.failure.violated_property)}});
}

LocalizedText NameOfRaft(const Features& features) {
    const std::vector<LocalizedText> names = features.ExtensionsBeyond({});
    if (names.empty()) return _("Raft as in Figure 2");
    return FormatText(_("Raft as in Figure 2, with {extensions}"),
                      {{"extensions", explain::JoinWithAnd(names)}});
}

// Explains why two changed quorums are safe together; empty if they are not.
LocalizedText DescribeOverlap(const BugSet& bugs) {
    const std::size_t count = bugs.FixedServerCount().value_or(3);
    const std::size_t elect = bugs.ElectionQuorum(count);
    const std::size_t commit = bugs.CommitQuorum(count);
    if (!bugs.ChangesElectionQuorum() || !bugs.ChangesCommitQuorum() ||
        elect <= MajorityOf(count) || elect + commit <= count)
        return {};
    return FormatText(_("Among {n} servers, every election quorum of {elect} overlaps every commit "
                        "quorum of {commit}, because {elect} + {commit} > {n}."),
                      {{"n", count}, {"elect", elect}, {"commit", commit}});
}

// Returns the hand-written reason of `bug` if it explains `run`, or why that is null.
LocalizedText MatchingReason(Bug bug, const FailingRun* run) {
    const RuleVerdict verdict = VerdictOf(run);
    const bool is_only_cause = run != nullptr && run->needed_bugs.List().size() == 1;
    // The reason of a stall describes a run with that change alone.
    if (verdict == RuleVerdict::kCanStall && !is_only_cause) return {};
    // The reason of a change also says what it does with extensions.
    const bool is_extended =
        is_only_cause && !run->features.ExtensionsBeyond(FeaturesOfRules(run->needed_bugs)).empty();
    if (VerdictOfReason(bug) == verdict || (is_extended && verdict < VerdictOfReason(bug)))
        return sim::NotesOf(bug).reason;
    return {};
}

// `run` may be null.
std::vector<RuleAnswer::Change> ChangesOf(const FailingRun* run, const BugSet& bugs) {
    // In the order of `RuleVerdict`.
    constexpr MsgId kOwnVerdicts[] = {
        _("That change alone is unsafe."), _("That change alone can stall."),
        _("That change alone, without further extensions, has no known problem.")};
    constexpr MsgId kUnneededRoles[] = {
        _("That change alone is unsafe, but it is not needed for this failure."),
        _("That change alone can stall, but it is not needed for this failure."),
        _("That change is not needed for this failure.")};
    std::vector<RuleAnswer::Change> changes;
    if (bugs.List().size() == 1) return changes;
    for (const Bug bug : bugs.List()) {
        const auto verdict = static_cast<std::size_t>(VerdictOfReason(bug));
        const bool matters = run == nullptr || run->needed_bugs.Has(bug);
        RuleAnswer::Change change{bug, matters ? kOwnVerdicts[verdict] : kUnneededRoles[verdict]};
        if (run != nullptr && matters)
            change.role = sim::JoinSentences(_("Needed for this failure."), change.role);
        if (const LocalizedText reason = MatchingReason(bug, run); matters && !reason.empty()) {
            change.argument =
                FormatText(_("The argument about that rule alone: {reason}"), {{"reason", reason}});
        }
        changes.push_back(change);
    }
    std::stable_partition(changes.begin(), changes.end(), [&](const RuleAnswer::Change& change) {
        return run != nullptr && run->needed_bugs.Has(change.bug);
    });
    return changes;
}

// `run` may be null.
LocalizedText ReasonOf(const FailingRun* run, const BugSet& bugs) {
    if (bugs.List().size() == 1) return MatchingReason(bugs.List().front(), run);
    return VerdictOf(run) == RuleVerdict::kUnsafe ? LocalizedText() : DescribeOverlap(bugs);
}

LocalizedText DescribeOtherRules(const Features& features) {
    return FormatText(_("The unchanged rules are those of {raft}."),
                      {{"raft", NameOfRaft(features)}});
}

// `run` may be null.
RuleAnswer AnswerOf(const FailingRun* run, const BugSet& bugs) {
    const Features own = FeaturesOfRules(bugs);
    if (run == nullptr) {
        return {.headline = _("No problem found"),
                .scope = DescribeOtherRules(own),
                .reason = ReasonOf(run, bugs),
                .changes = ChangesOf(run, bugs)};
    }
    Features all = own;
    for (const FeatureSpec& spec : FeatureSpecs()) {
        if (run->features.Has(spec.feature)) all.Set(spec.feature, true);
    }
    // Reads, leases and membership changes come with the no-op.
    Features implied = own;
    if (all.Has(Feature::kReads) || all.Has(Feature::kLeases) ||
        all.Has(Feature::kMembershipChanges))
        implied.Set(Feature::kNoop, true);
    const std::vector<LocalizedText> needs = all.ExtensionsBeyond(implied);
    RuleAnswer answer{.verdict = VerdictOf(run),
                      .reason = ReasonOf(run, bugs),
                      .changes = ChangesOf(run, bugs),
                      .run = run};
    const LocalizedText verdict =
        answer.verdict == RuleVerdict::kUnsafe ? _("Unsafe") : _("Can stall");
    answer.headline = FormatText(
        needs.empty() ? _("{verdict}: {outcome}") : _("{verdict} with {extensions}: {outcome}"),
        {{"verdict", verdict},
         {"extensions", needs.empty() ? LocalizedText() : explain::JoinWithAnd(needs)},
         {"outcome", OutcomeOf(*run)}});
    std::vector<LocalizedText> properties;
    for (const Violation& violation : run->final_cluster.violations()) {
        const LocalizedText name = NamesOf(violation.property);
        if (std::ranges::count(properties, name) == 0) properties.push_back(name);
    }
    const FormatArg size{"n", run->final_cluster.servers().size()};
    answer.scope = sim::JoinSentences(
        properties.empty() ? FormatText(_("This run of {n} servers stalls."), {size})
                           : FormatText(_("This run of {n} servers violates {properties}."),
                                        {size, {"properties", explain::JoinWithAnd(properties)}}),
        DescribeOtherRules(all));
    return answer;
}

}  // namespace

LocalizedText RuleAnswer::Text() const {
    return sim::JoinSentences(FormatText(_("{what}."), {{"what", headline}}), scope);
}

std::vector<LocalizedText> RuleAnswer::Reasons() const {
    std::vector<LocalizedText> paragraphs;
    for (const Change& change : changes) {
        paragraphs.push_back(sim::JoinSentences(sim::SpecOf(change.bug).description,
                                                sim::JoinSentences(change.role, change.argument)));
    }
    if (!reason.empty()) paragraphs.push_back(reason);
    return paragraphs;
}

RuleVerdict VerdictOfReason(Bug bug) {
    const sim::BugSpec& spec = sim::SpecOf(bug);
    if (spec.is_harmless) return RuleVerdict::kNoProblemFound;
    return spec.violates_liveness ? RuleVerdict::kCanStall : RuleVerdict::kUnsafe;
}

LocalizedText DescribeAssumptions(const BugSet& bugs) {
    const auto keeps = [&](explain::Rule rule) {
        return std::ranges::none_of(explain::RuleEdits(), [&](const explain::RuleEdit& edit) {
            return edit.rule == rule && bugs.Has(edit.bug);
        });
    };
    const Features own = FeaturesOfRules(bugs);
    std::vector<LocalizedText> facts;
    if (!own.Has(Feature::kMembershipChanges)) facts.emplace_back(_("fixed membership"));
    if (!own.Has(Feature::kNoop)) facts.emplace_back(_("no no-op entries"));
    if (keeps(explain::Rule::kRandomTimeout)) facts.emplace_back(_("random timeouts"));
    facts.emplace_back(own.Has(Feature::kLeases) ? _("bounded clock drift")
                                                 : _("equal clock rates"));
    LocalizedText text =
        FormatText(_("Otherwise assume {raft}: {facts}."),
                   {{"raft", NameOfRaft(own)}, {"facts", explain::JoinWithAnd(facts)}});
    if (keeps(explain::Rule::kIgnoreStaleReply))
        text = sim::JoinSentences(text, _("Replies from earlier terms are ignored."));
    // Otherwise nextIndex could fall into the snapshot, although the follower has those entries.
    if (own.Has(Feature::kSnapshots))
        text = sim::JoinSentences(text, _("A repeated rejection does not lower nextIndex again."));
    text = sim::JoinSentences(text,
                              _("Servers may crash, messages may be late, lost or duplicated, and "
                                "a request may carry only some of the entries."));
    return sim::JoinSentences(
        text, _("A cluster stalls if a connected majority fails to keep a leader (even if commands "
                "still commit), or to commit a command and apply it on each of its servers."));
}

// ---- Searching ----

RuleSearch::RuleSearch(const RuleSearchOptions& options)
    : options_(options), first_(options, WalkSearch::Scope::kOwnSections) {}

bool RuleSearch::has_work() const {
    if (was_cut_short_) return false;
    if (second_) return !second_->done();
    return !first_.done() ||
           (VerdictOf(first_.run()) != RuleVerdict::kUnsafe && options_.extended_steps_max > 0);
}

void RuleSearch::RunSlice(std::int64_t /*events*/) {
    if (!first_.done()) return first_.RunSlice();
    if (!second_) {
        WalkSearchOptions options = options_;
        options.steps_max = options_.extended_steps_max;
        second_.emplace(options, first_.run() != nullptr ? WalkSearch::Scope::kAllExtensionsSafety
                                                         : WalkSearch::Scope::kAllExtensions);
    }
    second_->RunSlice();
}

void RuleSearch::Cancel() {
    was_cut_short_ = was_cut_short_ || has_work();
    (second_ ? *second_ : first_).Cancel();
}

std::uint64_t RuleSearch::step_count() const {
    return first_.step_count() + (second_ ? second_->step_count() : 0);
}

std::uint64_t RuleSearch::walk_count() const {
    return first_.walk_count() + (second_ ? second_->walk_count() : 0);
}

std::optional<float> RuleSearch::progress() const {
    const std::uint64_t budget = options_.steps_max + options_.extended_steps_max;
    return done() ? 1
                  : std::min(1.0F, static_cast<float>(step_count()) / static_cast<float>(budget));
}

// ---- The result ----

const FailingRun* RuleSearch::run() const {
    return second_ && VerdictOf(second_->run()) < VerdictOf(first_.run()) ? second_->run()
                                                                          : first_.run();
}

RuleVerdict RuleSearch::verdict() const {
    return VerdictOf(run());
}

std::vector<RuleAnswer> RuleSearch::Answers() const {
    if (first_.run() == nullptr && !first_.done()) return {};
    const Features own = FeaturesOfRules(options_.bugs);
    // The second search may come upon a run that the first has missed.
    if (run() == first_.run() || run()->features.ExtensionsBeyond(own).empty())
        return {AnswerOf(run(), options_.bugs)};
    return {AnswerOf(first_.run(), options_.bugs), AnswerOf(run(), options_.bugs)};
}

LocalizedText RuleSearch::Coverage() const {
    const std::vector<RuleAnswer> answers = Answers();
    if (answers.empty() || answers.front().verdict == RuleVerdict::kUnsafe) return {};
    const auto describe = [&](const WalkSearch& search, const MsgId& subject) {
        const MsgId text = search.run() != nullptr || search.recovery_count() == 0
                               ? _("{subject} violated no safety property in {runs} random runs.")
                               : _("{subject} violated no safety property in {runs} random runs, "
                                   "and did not stall in the {n} that were checked for a stall.");
        return FormatText(text, {{"subject", subject},
                                 {"runs", explain::GroupDigits(search.walk_count())},
                                 {"n", explain::GroupDigits(search.recovery_count())}});
    };
    LocalizedText text =
        describe(first_, answers.size() > 1 ? _("Without further extensions, these rules")
                                            : _("These rules"));
    if (!second_) {
        text = sim::JoinSentences(text, _("They have not been tried with further extensions."));
    } else if (verdict() != RuleVerdict::kUnsafe) {
        text = sim::JoinSentences(text, describe(*second_, _("With all extensions, they")));
    }
    text = sim::JoinSentences(text, _("That is not a proof."));
    if (was_cut_short_) text = sim::JoinSentences(text, _("The search was stopped early."));
    const std::uint64_t unchecked_count =
        first_.unchecked_walk_count() + (second_ ? second_->unchecked_walk_count() : 0);
    if (unchecked_count == 0) return text;
    return sim::JoinSentences(text, FormatText(_("In {n} runs, a check gave up."),
                                               {{"n", explain::GroupDigits(unchecked_count)}}));
}

}  // namespace raft::verify
