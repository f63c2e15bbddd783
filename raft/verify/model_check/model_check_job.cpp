// Builds queries, drives the search and words its result.
#include "raft/verify/model_check/model_check_job.h"

#include <algorithm>
#include <utility>

#include "raft/base/text.h"
#include "raft/explain/events/translator.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/types/print.h"

namespace raft::verify {

static LocalizedText ListOfOmissions(const std::vector<Omission>& omissions) {
    LocalizedText list;
    for (const Omission& omission : omissions) {
        list = list.empty()
                   ? LocalizedText(omission.text)
                   : FormatText(_("{list}; {more}"), {{"list", list}, {"more", omission.text}});
    }
    return list;
}

static bool AffectsLiveness(const BugSet& bugs) {
    return std::ranges::any_of(bugs.List(),
                               [](Bug bug) { return sim::SpecOf(bug).violates_liveness; });
}

// Returns `why` a search ended early, and what it has shown up to `depth` steps.
static LocalizedText PartialAnswer(const MsgId& why, const ModelCheckQuery& query,
                                   std::uint32_t depth) {
    const MsgId shown = query.checks_liveness ? _("Not found within {steps} steps.")
                                              : _("Not reachable within {steps} steps.");
    return sim::JoinSentences(why, FormatText(shown, {{"steps", depth}}));
}

ModelCheckQuery QueryOfCase(const SearchCase& search_case, const BugSet& bugs) {
    return {.setup_lines = SetUpLines(search_case, bugs),
            .bounds = search_case.bounds,
            .checks_liveness = AffectsLiveness(bugs)};
}

std::optional<Bug> BugOfQuery(std::string_view text) {
    const std::vector<std::string_view> words = SplitWords(text);
    const sim::CommandSpec* const command =
        words.size() == 2 ? sim::FindCommand(words[0]) : nullptr;
    if (command == nullptr || command->category != sim::CommandCategory::kBugs) return std::nullopt;
    return sim::BugNamed(words[1]);
}

ModelCheckQuery QueryOfText(std::string_view text, const sim::Cluster& current_cluster) {
    const std::vector<std::string_view> words = SplitWords(text);
    if (const std::optional<Bug> bug = BugOfQuery(text)) {
        BugSet bugs;
        bugs.Set(*bug, true);
        if (EqualsIgnoreCase(words[0], "break")) return QueryOfCase(CaseFor(bugs), bugs);
        ModelCheckQuery bug_free_query = QueryOfCase(CaseFor(bugs), {});
        bug_free_query.retry_with_fewer_messages =
            bug_free_query.bounds.max_messages_in_flight == kNoBound;
        return bug_free_query;
    }
    ModelCheckQuery query{.cluster = current_cluster,
                          .bounds = DefaultBoundsFor(current_cluster.options().node),
                          .retry_with_fewer_messages = true};
    if (!words.empty()) query.target_text = text;
    // Heartbeats multiply the states of larger clusters, but targets that need progress require
    // them.
    const auto target = ParseSearchTarget(query.target_text, current_cluster);
    const bool seeks_violation_or_loss =
        std::holds_alternative<SearchTarget>(target) &&
        std::get<SearchTarget>(target).kind != SearchTarget::Kind::kPredicates;
    if (seeks_violation_or_loss && current_cluster.servers().size() > 3 &&
        current_cluster.options().node.bugs.empty())
        query.bounds.max_heartbeats = 0;
    return query;
}

ModelCheckJob::ModelCheckJob(ModelCheckQuery query, std::size_t blocks_per_slice,
                             ForEachTask for_each)
    : query_(std::move(query)),
      blocks_per_slice_(blocks_per_slice),
      for_each_(std::move(for_each)) {
    if (const sim::Status status = ExecuteLines(query_.cluster, query_.setup_lines); !status.ok()) {
        Conclude(Answer::kRefused, status.error());
        return;
    }
    const auto target = ParseSearchTarget(query_.target_text, query_.cluster);
    const auto prepared = PrepareForSearch(query_.cluster, query_.bounds);
    for (const LocalizedText* error :
         {std::get_if<LocalizedText>(&target), std::get_if<LocalizedText>(&prepared)}) {
        if (error != nullptr) Conclude(Answer::kRefused, *error);
    }
    if (answer_ == Answer::kRefused) return;
    search_target_ = std::get<SearchTarget>(target);
    prepared_cluster_ = std::get<PreparedCluster>(prepared);
    if (search_target_.HoldsIn(query_.cluster)) {
        Conclude(Answer::kYes, _("Yes: the condition already holds."));
        return;
    }
    explorer_.emplace(prepared_cluster_.cluster, query_.bounds, search_target_,
                      query_.memory_limit_bytes / (query_.retry_with_fewer_messages ? 4 : 1));
    waiting_request_count_ = explorer_->state_space().workload().waiting_requests().size();
}

void ModelCheckJob::Conclude(Answer answer, LocalizedText headline) {
    answer_ = answer;
    headline_ = std::move(headline);
    explorer_.reset();
}

void ModelCheckJob::Found(Counterexample example, const LocalizedText& headline) {
    const Commands setup = CommandsOf(query_.setup_lines);
    example.setup_commands.insert(example.setup_commands.begin(), setup.begin(), setup.end());
    counterexample_ = std::move(example);
    Conclude(Answer::kYes, headline);
}

void ModelCheckJob::Cancel() {
    if (answer_ != Answer::kSearching) return;
    omissions_ = OmissionsOf(query_.cluster, prepared_cluster_.cluster, explorer_->state_space());
    Conclude(Answer::kUndecided,
             PartialAnswer(_("Undecided: the search was stopped."), query_, depth_));
}

void ModelCheckJob::TryCycle() {
    const auto lasso = LassoAt(prepared_cluster_.cluster, *explorer_, states_checked_for_cycle_++);
    if (!lasso) return;
    const std::size_t steps = lasso->stem.step_lines.size();
    Found(CounterexampleOf(prepared_cluster_, *lasso),
          FormatText(steps == 0 ? _("Yes: a cycle without progress starts in the initial state.")
                                : _("Yes: a cycle without progress starts after step {steps}."),
                     {{"steps", steps}}));
}

void ModelCheckJob::OnExhausted() {
    if (!omissions_.empty()) {
        headline_names_omissions_ = true;
        return Conclude(
            Answer::kUndecided,
            FormatText(_("Undecided: not found within these bounds, but the search omits {what}."),
                       {{"what", ListOfOmissions(omissions_)}}));
    }
    if (query_.checks_liveness) {
        return Conclude(Answer::kUndecided,
                        _("Undecided: no safety violation within these bounds, and no cycle "
                          "without progress under the few schedules that were tried."));
    }
    const NodeOptions& options = query_.cluster.options().node;
    LocalizedText headline = DependsOnClocks(options)
                                 ? _("Not within these bounds, in which clocks advance only by a "
                                     "whole election timeout or lease.")
                                 : _("Not within these bounds: all runs were checked.");
    if (unreduced_depth_) {
        headline = sim::JoinSentences(
            headline, FormatText(_("The memory limit was reached, so the bounds were narrowed "
                                   "to {count} messages in flight."),
                                 {{"count", query_.bounds.max_messages_in_flight}}));
    }
    if (search_target_.kind == SearchTarget::Kind::kViolation &&
        search_target_.property_mask == kAnyViolation && AffectsLiveness(options.bugs)) {
        headline = sim::JoinSentences(headline,
                                      _("Not checked: liveness, which an injected bug affects."));
    }
    Conclude(Answer::kNo, std::move(headline));
}

void ModelCheckJob::OnFound() {
    const auto witness = WitnessOf(prepared_cluster_.cluster, *explorer_, search_target_);
    if (!witness)
        return Conclude(Answer::kUndecided,
                        _("Undecided: a replay did not confirm the run that was found."));
    const std::size_t steps = witness->step_lines.size();
    Found(CounterexampleOf(prepared_cluster_, *witness),
          FormatText(steps == 0   ? _("Yes, as soon as the work in progress is finished.")
                     : steps == 1 ? _("Yes, in one step.")
                     : !omissions_.empty()
                         ? _("Yes, in {steps} steps.")
                         : _("Yes, in {steps} steps. No run within these bounds is shorter."),
                     {{"steps", steps}}));
}

void ModelCheckJob::OnEnd() {
    omissions_ = OmissionsOf(query_.cluster, prepared_cluster_.cluster, explorer_->state_space());
    if (explorer_->status() == Explorer::Status::kNone) return OnExhausted();
    if (explorer_->status() == Explorer::Status::kFound) return OnFound();
    if (!query_.retry_with_fewer_messages || unreduced_depth_) {
        return Conclude(
            Answer::kUndecided,
            PartialAnswer(_("Undecided: the memory limit was reached."), query_, depth_));
    }
    unreduced_depth_ = std::exchange(depth_, 0);
    query_.bounds.max_messages_in_flight =
        ReducedInFlightBound(prepared_cluster_.cluster.servers().size());
    explorer_.emplace(prepared_cluster_.cluster, query_.bounds, search_target_,
                      query_.memory_limit_bytes);
}

void ModelCheckJob::RunSlice(std::int64_t /*events*/) {
    state_count_ = explorer_->state_count();
    if (query_.checks_liveness && states_checked_for_cycle_ < state_count_) return TryCycle();
    depth_ = explorer_->depth();
    if (explorer_->status() == Explorer::Status::kSearching) {
        explorer_->Work(blocks_per_slice_, for_each_);
    } else {
        OnEnd();
    }
}

LocalizedText ModelCheckJob::Headline() const {
    if (answer_ != Answer::kSearching) return headline_;
    return FormatText(_("Searching: {states} states, nothing found up to step {steps}…"),
                      {{"states", explain::GroupDigits(state_count_)}, {"steps", depth_}});
}

std::vector<std::string> ModelCheckJob::ScopeNotes(Language language) const {
    if (state_count_ == 0) return {};
    const std::string setup_text = Join(query_.setup_lines, ", ");
    std::vector<std::string> lines{
        FormatText(
            setup_text.empty() ? _("From the current state, with all links healed and any "
                                   "server able to restart. States: {states}.")
                               : _("From a new cluster: {lines}. States: {states}."),
            {{"lines", LocalizedText(setup_text)}, {"states", explain::GroupDigits(state_count_)}})
            .In(language),
        FormatText(_("Bounds: {bounds}. Any message may be delayed or lost."),
                   {{"bounds", LocalizedText(BoundsText(query_.bounds, language))}})
            .In(language)};
    if (waiting_request_count_ > 0)
        lines.emplace_back(
            _("Pending client requests are included. Each may be accepted once more, or once for "
              "each copy in flight; any further time counts as a client retry.")
                .In(language));
    if (!omissions_.empty() && !headline_names_omissions_)
        lines.push_back(
            FormatText(_("The search omits {what}."), {{"what", ListOfOmissions(omissions_)}})
                .In(language));
    if (unreduced_depth_)
        lines.push_back(
            FormatText(
                _("With any number of messages in flight: not reachable within {steps} steps."),
                {{"steps", *unreduced_depth_}})
                .In(language));
    return lines;
}

const char* ModelCheckAnswerName(ModelCheckJob::Answer answer) {
    return answer == ModelCheckJob::Answer::kYes  ? "yes"
           : answer == ModelCheckJob::Answer::kNo ? "no"
                                                  : "undecided";
}

}  // namespace raft::verify
