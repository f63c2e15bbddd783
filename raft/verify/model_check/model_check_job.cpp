// Builds queries, drives the search and words its result.
#include "raft/verify/model_check/model_check_job.h"

#include <algorithm>
#include <utility>

#include "raft/base/text.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/script/token_reader.h"

namespace raft::verify {

static std::string WithThousandsSeparators(std::uint32_t number) {
    std::string digits = std::to_string(number);
    for (std::size_t at = digits.size(); at > 3; at -= 3) digits.insert(at - 3, ",");
    return digits;
}

static LocalizedText ListOfOmissions(const std::vector<Omission>& omissions) {
    LocalizedText list;
    for (const Omission& omission : omissions) {
        list = list.empty()
                   ? LocalizedText(omission.text)
                   : FormatText(_("{list}; {more}"), {{"list", list}, {"more", omission.text}});
    }
    return list;
}

ModelCheckQuery QueryOfCase(const SearchCase& search_case, const BugSet& bugs) {
    return {.set_up = SetUpLines(search_case, bugs),
            .bounds = search_case.bounds,
            .cycles = std::ranges::any_of(bugs.List(),
                                          [](Bug bug) { return sim::SpecOf(bug).liveness; })};
}

ModelCheckQuery QueryOfText(std::string_view text, const sim::Cluster& here) {
    const std::vector<std::string_view> words = SplitWords(text);
    const auto bug = words.size() == 2 ? sim::BugNamed(words[1]) : std::nullopt;
    const sim::CommandSpec* const verb = bug ? sim::FindCommand(words[0]) : nullptr;
    if (verb != nullptr && verb->category == sim::CommandCategory::kBugs) {
        BugSet bugs;
        bugs.Set(*bug, true);
        if (EqualsIgnoreCase(words[0], "break")) return QueryOfCase(CaseFor(bugs), bugs);
        ModelCheckQuery bug_free = QueryOfCase(CaseFor(bugs), {});
        bug_free.retry_with_fewer_messages = bug_free.bounds.in_flight == kNoBound;
        return bug_free;
    }
    ModelCheckQuery query{.cluster = here,
                          .bounds = DefaultBoundsFor(here.options().node),
                          .retry_with_fewer_messages = true};
    if (!words.empty()) query.target = text;
    // Heartbeats multiply the states of larger clusters, but targets that need progress require
    // them.
    const auto target = ParseSearchTarget(query.target, here);
    const bool seeks_violation_or_loss =
        std::holds_alternative<SearchTarget>(target) &&
        std::get<SearchTarget>(target).kind != SearchTarget::Kind::kFacts;
    if (seeks_violation_or_loss && here.servers().size() > 3 && here.options().node.bugs.empty())
        query.bounds.heartbeats = 0;
    return query;
}

ModelCheckJob::ModelCheckJob(ModelCheckQuery query, std::size_t blocks, ForEachTask for_each)
    : query_(std::move(query)), blocks_(blocks), for_each_(std::move(for_each)) {
    if (const sim::Status status = ExecuteLines(query_.cluster, query_.set_up); !status.ok()) {
        Conclude(Answer::kRefused, status.error());
        return;
    }
    const auto target = ParseSearchTarget(query_.target, query_.cluster);
    const auto prepared = PrepareForSearch(query_.cluster, query_.bounds);
    for (const LocalizedText* why :
         {std::get_if<LocalizedText>(&target), std::get_if<LocalizedText>(&prepared)}) {
        if (why != nullptr) Conclude(Answer::kRefused, *why);
    }
    if (answer_ == Answer::kRefused) return;
    search_target_ = std::get<SearchTarget>(target);
    prepared_ = std::get<PreparedCluster>(prepared);
    if (search_target_.HoldsIn(query_.cluster)) {
        Conclude(Answer::kYes, _("Yes: the condition already holds."));
        return;
    }
    explorer_.emplace(prepared_.cluster, query_.bounds, search_target_,
                      query_.memory / (query_.retry_with_fewer_messages ? 4 : 1), Reductions{},
                      query_.shard);
    waiting_requests_ = explorer_->space().workload().waiting().size();
}

void ModelCheckJob::Conclude(Answer answer, LocalizedText headline) {
    answer_ = answer;
    headline_ = std::move(headline);
    explorer_.reset();
}

void ModelCheckJob::Found(Counterexample example, const LocalizedText& headline) {
    example.before.insert(example.before.begin(), query_.set_up.begin(), query_.set_up.end());
    found_ = std::move(example);
    Conclude(Answer::kYes, headline);
}

void ModelCheckJob::Cancel() {
    if (answer_ != Answer::kSearching) return;
    omissions_ = OmissionsOf(query_.cluster, prepared_.cluster, explorer_->space());
    Conclude(Answer::kUndecided,
             FormatText(_("Undecided: the search was stopped. Not reachable within {steps} steps."),
                        {{"steps", depth_}}));
}

void ModelCheckJob::TryCycle() {
    const auto lasso = LassoAt(prepared_.cluster, *explorer_, cycles_tried_++);
    if (!lasso) return;
    const std::size_t steps = lasso->stem.steps.size();
    Found(CounterexampleOf(prepared_, *lasso),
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
    Conclude(Answer::kNo, query_.shard.count > 1 ? _("Not in this shard. It is unreachable within "
                                                     "these bounds only if no shard finds it.")
                          : DependsOnClocks(query_.cluster.options().node)
                              ? _("Not within these bounds, in which clocks advance only by a "
                                  "whole election timeout or lease.")
                              : _("Not within these bounds: all runs were checked."));
}

void ModelCheckJob::OnFound() {
    const auto witness = WitnessOf(prepared_.cluster, *explorer_, search_target_);
    if (!witness)
        return Conclude(Answer::kUndecided,
                        _("Undecided: a replay did not confirm the run that was found."));
    const std::size_t steps = witness->steps.size();
    Found(CounterexampleOf(prepared_, *witness),
          FormatText(steps == 0   ? _("Yes, as soon as the work in progress is finished.")
                     : steps == 1 ? _("Yes, in one step.")
                     : query_.shard.count > 1
                         ? _("Yes, in {steps} steps. Another shard may have a shorter run.")
                     : !omissions_.empty()
                         ? _("Yes, in {steps} steps.")
                         : _("Yes, in {steps} steps. No run within these bounds is shorter."),
                     {{"steps", steps}}));
}

void ModelCheckJob::OnEnd() {
    omissions_ = OmissionsOf(query_.cluster, prepared_.cluster, explorer_->space());
    if (explorer_->status() == Explorer::Status::kNone) return OnExhausted();
    if (explorer_->status() == Explorer::Status::kFound) return OnFound();
    if (!query_.retry_with_fewer_messages || unreduced_depth_) {
        return Conclude(
            Answer::kUndecided,
            FormatText(
                _("Undecided: the memory limit was reached. Not reachable within {steps} steps."),
                {{"steps", depth_}}));
    }
    unreduced_depth_ = std::exchange(depth_, 0);
    query_.bounds.in_flight = ReducedInFlightBound(prepared_.cluster.servers().size());
    explorer_.emplace(prepared_.cluster, query_.bounds, search_target_, query_.memory);
}

void ModelCheckJob::RunSlice(std::int64_t /*events*/) {
    states_ = explorer_->states();
    if (query_.cycles && cycles_tried_ < states_) return TryCycle();
    depth_ = explorer_->depth();
    if (explorer_->status() == Explorer::Status::kSearching) {
        explorer_->Work(blocks_, for_each_);
    } else {
        OnEnd();
    }
}

LocalizedText ModelCheckJob::Headline() const {
    if (answer_ != Answer::kSearching) return headline_;
    return FormatText(_("Searching: {states} states, nothing found up to step {steps}…"),
                      {{"states", WithThousandsSeparators(states_)}, {"steps", depth_}});
}

std::vector<std::string> ModelCheckJob::ScopeNotes(Language language) const {
    if (states_ == 0) return {};
    std::string set_up;
    for (const std::string& line : query_.set_up) set_up += (set_up.empty() ? "" : ", ") + line;
    std::vector<std::string> lines{
        FormatText(set_up.empty() ? _("From the current state, with all links healed and any "
                                      "server able to restart. States: {states}.")
                                  : _("From a new cluster: {lines}. States: {states}."),
                   {{"lines", LocalizedText(set_up)}, {"states", WithThousandsSeparators(states_)}})
            .In(language),
        FormatText(_("Bounds: {bounds}. Any message may be delayed or lost."),
                   {{"bounds", LocalizedText(BoundsText(query_.bounds, language))}})
            .In(language)};
    if (waiting_requests_ > 0)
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
