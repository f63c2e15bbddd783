// Builds questions about a message. Each wrong choice reflects a common misconception.
#include "raft/course/practice/quiz.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <variant>

#include "raft/base/random.h"
#include "raft/sim/script/script.h"

namespace raft::course {

// ---- What the server does ----

namespace {

constexpr std::size_t kWrongChoicesMax = 3;

// A message, and its receiver before and after handling it.
struct Handled {
    const Message& message;
    Node node_before;
    Node node_after;
    Ready ready{};  // The output of handling it, including the events.

    template <typename EventType>
    [[nodiscard]] const EventType* Find() const {
        for (const raft::NodeEvent& event : ready.events) {
            if (const auto* const found = std::get_if<EventType>(&event)) return found;
        }
        return nullptr;
    }
    [[nodiscard]] std::string server() const { return PrintServer(node_before.id()); }
    [[nodiscard]] std::string sender() const { return PrintServer(message.from); }
};

// Runs the message through a copy of its receiver. Returns nullopt if it will not be handled.
std::optional<Handled> HandledBy(const sim::Cluster& cluster, const sim::InFlightMessage& flight) {
    const Message& message = flight.message;
    const bool will_be_lost = flight.will_be_lost && flight.arrival_time().has_value();
    if (will_be_lost || !cluster.Has(message.to)) return std::nullopt;
    if (cluster.network().IsCut(message.from, message.to)) return std::nullopt;
    const sim::Server& server = cluster.server(message.to);
    if (!server.up() || server.paused()) return std::nullopt;

    // The node's clock is only updated on input, so advance it to the time of arrival. Otherwise a
    // leader last heard long ago would still be a reason to reject a vote.
    Node node = server.NodeAt(std::max(cluster.now(), flight.arrival_time().value_or(0)));
    Ready discarded;
    node.TakeReady(discarded);

    Handled handled{message, node, std::move(node)};
    handled.node_after.Step(message);
    handled.node_after.TakeReady(handled.ready);
    return handled;
}

LocalizedText SayWhoLeads(NodeId leader, NodeId self) {
    if (leader == self) return _("I am the leader");
    return FormatText(_("{leader} is the leader"), {{"leader", PrintServer(leader)}});
}

// The correct choice comes first, until `QuizAbout` shuffles the choices.
Question MakeQuiz(const MsgId& text, Question::Choice correct,
                  const std::vector<Question::Choice>& wrong, LocalizedText explanation) {
    std::vector<Question::Choice> choices = {std::move(correct)};
    for (const Question::Choice& choice : wrong) {
        const bool is_duplicate = std::ranges::find(choices, choice) != choices.end();
        if (!is_duplicate && choices.size() <= kWrongChoicesMax) choices.push_back(choice);
    }
    choices.front().is_correct = true;
    return {.text = text, .choices = std::move(choices), .explanation = std::move(explanation)};
}

}  // namespace

// ---- RequestVote ----

namespace {

// Builds the choices for a question about one RequestVote.
class VoteChoices {
  public:
    VoteChoices(const Handled& handled, const VoteJudged& judged)
        : handled_(handled),
          judged_(judged),
          candidate_last_(judged.candidacy.last_log_id),
          voter_last_(judged.voter_state.last_log_id),
          has_higher_term_(judged.candidacy.term > handled.node_before.current_term()) {}

    [[nodiscard]] Question::Choice Right() const;
    [[nodiscard]] std::vector<Question::Choice> Wrong() const {
        return judged_.verdict == VoteVerdict::kGranted ? WrongWhenGranted() : WrongWhenRefused();
    }

  private:
    [[nodiscard]] Question::Choice Vote(const LocalizedText& reason) const {
        return {FormatText(_("I vote for {candidate}"), {{"candidate", handled_.sender()}}),
                reason};
    }
    // A rejection. If the candidate's term is higher, says whether the voter adopts it.
    [[nodiscard]] Question::Choice Refuse(const LocalizedText& reason,
                                          bool adopts_term = true) const {
        if (!has_higher_term_) return {_("I reject"), reason};
        if (adopts_term) {
            return {FormatText(_("I reject, but move to term {term}"),
                               {{"term", handled_.message.term}}),
                    reason};
        }
        return {FormatText(_("I reject, and stay in term {term}"),
                           {{"term", handled_.node_before.current_term()}}),
                reason};
    }
    [[nodiscard]] LocalizedText WhyGranted() const;
    [[nodiscard]] LocalizedText WhyRefused() const;
    // REQUIRES: the voter had voted in the term that it was in.
    [[nodiscard]] LocalizedText VotedBefore() const;
    [[nodiscard]] std::vector<Question::Choice> WrongWhenGranted() const;
    [[nodiscard]] std::vector<Question::Choice> WrongWhenRefused() const;

    const Handled& handled_;
    const VoteJudged& judged_;
    EntryId candidate_last_;
    EntryId voter_last_;
    bool has_higher_term_;  // The candidate's term is higher than the voter's was.
};

LocalizedText VoteChoices::VotedBefore() const {
    const NodeId voted_for = *handled_.node_before.voted_for();
    const Term term = handled_.node_before.current_term();
    if (voted_for == handled_.node_before.id()) {
        return FormatText(_("I voted for myself in term {term}"), {{"term", term}});
    }
    return FormatText(_("I voted for {voted} in term {term}"),
                      {{"voted", PrintServer(voted_for)}, {"term", term}});
}

LocalizedText VoteChoices::WhyGranted() const {
    if (judged_.voter_state.voted_for.has_value())
        return _("I have already voted for it in this term");
    if (voter_last_.index == 0) return _("my log is empty");
    if (candidate_last_ == voter_last_) return _("our logs end with the same entry");
    if (candidate_last_.term == voter_last_.term)
        return _("the last terms are equal, and its log is longer");
    return FormatText(_("its last log term, {theirs}, is higher than my {own}"),
                      {{"theirs", candidate_last_.term}, {"own", voter_last_.term}});
}

LocalizedText VoteChoices::WhyRefused() const {
    switch (judged_.verdict) {
        case VoteVerdict::kStaleTerm:
            return FormatText(
                _("term {old} is stale, and I am in term {term}"),
                {{"old", handled_.message.term}, {"term", judged_.voter_state.current_term}});
        case VoteVerdict::kAlreadyVoted:
            return VotedBefore();
        case VoteVerdict::kLeaderHeard:
            return _("I have just heard from the leader");
        case VoteVerdict::kLeads:
            return _("I am the leader and in contact with a majority");
        case VoteVerdict::kRestarted:
            return _("I have just restarted, and a leader's lease may depend on me");
        case VoteVerdict::kGranted:
        case VoteVerdict::kLogBehind:
            break;
    }
    if (candidate_last_.index == 0) return _("its log is empty");
    if (candidate_last_.term == voter_last_.term)
        return _("the last terms are equal, and my log is longer");
    return FormatText(_("my last log term, {own}, is higher than its {theirs}"),
                      {{"own", voter_last_.term}, {"theirs", candidate_last_.term}});
}

Question::Choice VoteChoices::Right() const {
    if (judged_.verdict == VoteVerdict::kGranted) return Vote(WhyGranted());
    return Refuse(WhyRefused(), handled_.node_after.current_term() == handled_.message.term);
}

std::vector<Question::Choice> VoteChoices::WrongWhenGranted() const {
    std::vector<Question::Choice> wrong;
    const bool has_voted = handled_.node_before.voted_for().has_value();
    if (!has_higher_term_) {
        wrong.push_back(Vote(_("its term is higher than mine")));
        wrong.push_back(has_voted ? Refuse(_("I have already voted in this term"))
                                  : Refuse(_("its term is not higher than mine")));
        if (candidate_last_.index < voter_last_.index)
            wrong.push_back(Refuse(_("my log is longer")));
        return wrong;
    }
    // A second choice that grants the vote, so that the correct one does not stand out.
    wrong.push_back({FormatText(_("I vote for {candidate}, but stay in term {term}"),
                                {{"candidate", handled_.sender()},
                                 {"term", handled_.node_before.current_term()}}),
                     _("only a leader can change my term")});
    if (candidate_last_.index < voter_last_.index) wrong.push_back(Refuse(_("my log is longer")));
    if (has_voted) wrong.push_back(Refuse(VotedBefore()));
    const auto leader = handled_.node_before.leader();
    LocalizedText reason = _("its term differs from mine");
    if (leader.has_value()) reason = SayWhoLeads(*leader, handled_.node_before.id());
    wrong.push_back(Refuse(reason, false));
    return wrong;
}

std::vector<Question::Choice> VoteChoices::WrongWhenRefused() const {
    const bool candidate_is_behind = candidate_last_ < voter_last_;
    const bool rejected_for_log = judged_.verdict == VoteVerdict::kLogBehind;
    std::vector<Question::Choice> wrong;
    if (candidate_last_.index > voter_last_.index) {
        wrong.push_back(Vote(_("its log is longer")));
    } else if (!candidate_is_behind) {
        wrong.push_back(Vote(_("its log is as up-to-date as mine")));
    }
    if (has_higher_term_) wrong.push_back(Vote(_("its term is higher")));
    if (judged_.verdict == VoteVerdict::kAlreadyVoted) {
        wrong.push_back(Vote(_("I may vote for several candidates")));
    }
    if (rejected_for_log && !judged_.voter_state.voted_for.has_value()) {
        wrong.push_back(Vote(
            FormatText(_("I have not voted in term {term}"), {{"term", handled_.message.term}})));
    }
    if (wrong.empty()) wrong.push_back(Vote(_("there is no other candidate")));
    if (wrong.size() == kWrongChoicesMax) wrong.pop_back();

    // The right decision with a wrong reason or a wrong term.
    if (rejected_for_log && has_higher_term_) {
        wrong.push_back(Refuse(_("my log is more up-to-date"), false));
    } else if (judged_.verdict >= VoteVerdict::kLeaderHeard && has_higher_term_) {
        wrong.push_back(Refuse(_("a higher term must always be adopted")));
    } else if (rejected_for_log && !judged_.voter_state.voted_for.has_value()) {
        wrong.push_back(Refuse(_("I have already voted in this term")));
    } else if (!rejected_for_log && !candidate_is_behind) {
        wrong.push_back(Refuse(_("my log is more up-to-date")));
    }
    return wrong;
}

LocalizedText ReasonOfVote(const Handled& handled, const VoteJudged& judged) {
    const bool is_repeated_vote = judged.voter_state.voted_for.has_value();
    const bool adopted_term = handled.Find<TermChanged>() != nullptr;
    const FormatArgs args = {{"server", handled.server()},
                             {"candidate", handled.sender()},
                             {"term", judged.voter_state.current_term}};
    switch (judged.verdict) {
        case VoteVerdict::kGranted:
            if (is_repeated_vote) {
                return FormatText(_("This is still a single vote: {server} grants it to "
                                    "{candidate} again, and to no other candidate in term {term}."),
                                  args);
            }
            return FormatText(_("{server} has not voted in term {term}, and {candidate}'s log is "
                                "at least as up-to-date as its own."),
                              args);
        case VoteVerdict::kStaleTerm:
            return FormatText(
                _("{server} is in term {term}, and rejects requests from earlier terms."), args);
        case VoteVerdict::kAlreadyVoted:
            return FormatText(_("A server votes for one candidate per term, and {server} has "
                                "already voted in term {term}."),
                              args);
        case VoteVerdict::kLogBehind:
            if (!adopted_term) break;
            return FormatText(
                _("{server} adopts term {term}, but rejects the request because its own log is "
                  "more up-to-date. Last terms are compared first, then lengths."),
                args);
        case VoteVerdict::kLeaderHeard:
            return FormatText(_("While {server} has a current leader, it rejects vote requests and "
                                "stays in term {term}."),
                              args);
        case VoteVerdict::kLeads:
            return FormatText(_("While a majority replies to it, {server} remains leader and stays "
                                "in term {term}."),
                              args);
        case VoteVerdict::kRestarted:
            return FormatText(_("A leader's lease may depend on a reply that {server} sent before "
                                "it restarted. It therefore grants no vote for one election "
                                "timeout, and stays in term {term}."),
                              args);
    }
    return FormatText(_("{server} rejects the request because its own log is more up-to-date. Last "
                        "terms are compared first, then lengths."),
                      args);
}

// Leaders and non-voters have no election timer.
void AskAboutTimer(const Handled& handled, std::vector<Question>& questions) {
    if (!handled.node_before.election_timer_runs()) return;
    Question::Choice correct{_("It is reset"), {}};
    Question::Choice wrong{_("It keeps running"), {}};
    const bool timer_was_reset = handled.Find<TimerRestarted>() != nullptr;
    if (!timer_was_reset) std::swap(correct, wrong);
    const MsgId reason =
        timer_was_reset
            ? _("Granting a vote resets the election timer, which gives the candidate time to win.")
            : _("A follower resets its election timer when it grants a vote or hears from the "
                "current leader, but not when it rejects a vote.");
    questions.push_back(
        MakeQuiz(_("What happens to your election timer?"), correct, {wrong}, reason));
    questions.back().is_situation_independent = true;
}

void AskAboutVote(const Handled& handled, const VoteJudged& judged,
                  std::vector<Question>& questions) {
    const VoteChoices choices(handled, judged);
    questions.push_back(MakeQuiz(_("How do you reply, and why?"), choices.Right(), choices.Wrong(),
                                 ReasonOfVote(handled, judged)));
    AskAboutTimer(handled, questions);
}

}  // namespace

// ---- AppendEntries ----

namespace {

void AskAboutRefusal(const Handled& handled, const AppendJudged& judged,
                     std::vector<Question>& questions) {
    const bool is_stale_term = judged.verdict == AppendVerdict::kStaleTerm;
    const Term term = handled.node_after.current_term();
    const MsgId accept = _("I accept");
    const MsgId refuse = _("I reject");
    const LocalizedText stale_term_text = FormatText(
        _("term {old} is stale, and I am in term {term}"), {{"old", judged.term}, {"term", term}});
    const LocalizedText too_short_text =
        FormatText(_("my log ends before entry {index}"), {{"index", judged.prev_log.index}});

    std::vector<Question::Choice> wrong;
    if (judged.entry_count == 0) wrong.push_back({accept, _("the request has no entries")});
    if (is_stale_term && handled.node_before.log().Matches(judged.prev_log)) {
        wrong.push_back({accept, _("our logs match")});
    }
    if (judged.verdict == AppendVerdict::kConflict) {
        wrong.push_back({accept, _("my log is long enough")});
    }
    wrong.push_back({accept, SayWhoLeads(handled.message.from, handled.node_before.id())});
    if (wrong.size() == kWrongChoicesMax) wrong.pop_back();
    // A rejection for a reason that does not apply.
    if (judged.verdict == AppendVerdict::kTooShort) {
        wrong.push_back({refuse, _("its term is stale")});
    } else if (judged.prev_log.index <= judged.own_last_index) {
        wrong.push_back({refuse, too_short_text});
    }

    LocalizedText rejection_reason = is_stale_term ? stale_term_text : too_short_text;
    if (judged.verdict == AppendVerdict::kConflict) {
        rejection_reason = FormatText(_("my entry {index} has term {own}, not {theirs}"),
                                      {{"index", judged.prev_log.index},
                                       {"own", judged.own_term_at_prev},
                                       {"theirs", judged.prev_log.term}});
    }
    const LocalizedText reason =
        is_stale_term
            ? FormatText(_("{server} is in term {term}, and rejects requests from earlier terms."),
                         {{"server", handled.server()}, {"term", term}})
            : FormatText(_("The consistency check requires an entry with term {term} at index "
                           "{index}, and {server} has no such entry."),
                         {{"index", judged.prev_log.index},
                          {"term", judged.prev_log.term},
                          {"server", handled.server()}});
    questions.push_back(
        MakeQuiz(_("How do you reply, and why?"), {refuse, rejection_reason}, wrong, reason));
}

std::vector<Entry> EntriesFrom(const Log& log, Index first) {
    std::vector<Entry> entries;
    for (Index i = first; i <= log.last_index(); ++i) entries.push_back(log.At(i));
    return entries;
}

// "[1:x=1 2:y=2]"; "[… 2:y=2]" when there are entries before.
Question::Choice ChoiceOfLog(const std::vector<Entry>& log, bool abbreviated) {
    std::string text = abbreviated ? "[…" : "[";
    for (const Entry& entry : log) text += (text == "[" ? "" : " ") + sim::PrintEntry(entry);
    return {LocalizedText(text + "]"), {}};
}

void AskAboutLog(const Handled& handled, const AppendJudged& judged,
                 std::vector<Question>& questions) {
    // A longer log is shown from prevLogIndex on. If that is still too long, do not ask.
    constexpr std::size_t kEntriesShown = 7;
    const Log& log = handled.node_before.log();
    const Index prev_index = judged.prev_log.index;
    // If no entry follows prevLogIndex, all misconceptions give the same log.
    if (prev_index < log.base().index || prev_index == log.last_index()) return;
    const bool shows_whole_log =
        log.last_index() - log.base().index + judged.entry_count <= kEntriesShown;
    const Index first_shown_index =
        shows_whole_log ? log.first_index() : std::max(log.first_index(), prev_index);
    if (log.last_index() + 1 - first_shown_index + judged.entry_count > kEntriesShown) return;

    const std::vector<Entry> own_entries = EntriesFrom(log, first_shown_index);
    const auto [truncated, overwritten, appended] =
        MisconceivedAppends(own_entries, prev_index + 1 - first_shown_index,
                            std::get<AppendEntries>(handled.message.body).entries);
    std::vector<Question::Choice> wrong;
    for (const std::vector<Entry>& entries : {truncated, overwritten, appended, own_entries}) {
        wrong.push_back(ChoiceOfLog(entries, first_shown_index > 1));
    }
    LocalizedText reason =
        _("A follower deletes entries only if one conflicts with a new entry, and here none does.");
    const auto* const log_change = handled.Find<LogChanged>();
    if (log_change != nullptr && log_change->reason == LogReason::kConflict) {
        reason = FormatText(_("Entry {index} is the first that conflicts with the leader's, so it "
                              "is deleted with all entries after it."),
                            {{"index", log_change->first_changed_index}});
    }
    questions.push_back(
        MakeQuiz(_("What is in your log afterwards?"),
                 ChoiceOfLog(EntriesFrom(handled.node_after.log(), first_shown_index),
                             first_shown_index > 1),
                 wrong, reason));
}

void AskAboutCommit(const Handled& handled, const AppendJudged& judged,
                    std::vector<Question>& questions) {
    const Index leader_commit = std::get<AppendEntries>(handled.message.body).leader_commit;
    const Index commit_before = handled.node_before.commit_index();
    const Index commit_after = handled.node_after.commit_index();
    // Even if leaderCommit is not new, newly appended entries make a plausible wrong answer.
    if (leader_commit <= commit_before && (leader_commit == 0 || judged.appended_count == 0))
        return;

    const auto up_to = [&](Index index) -> Question::Choice {
        if (index <= commit_before) return {_("No further than before"), {}};
        return {FormatText(_("Up to entry {index}"), {{"index", index}}), {}};
    };
    const Index last_index = handled.node_after.log().last_index();
    // A heartbeat that commits the whole log is too easy.
    if (leader_commit == commit_after && last_index == commit_after && judged.entry_count == 0)
        return;
    const bool was_rejected = judged.verdict != AppendVerdict::kAccepted;
    const LocalizedText reason = FormatText(
        was_rejected ? _("The request is rejected, so commitIndex does not change.")
                     : _("This request verifies the log up to entry {verified}, and its "
                         "leaderCommit is {commit}. A follower commits up to the smaller of the "
                         "two, and never lowers its commitIndex."),
        {{"verified", judged.prev_log.index + judged.entry_count}, {"commit", leader_commit}});
    questions.push_back(MakeQuiz(_("How far may you commit?"), up_to(commit_after),
                                 {up_to(leader_commit), up_to(last_index), up_to(commit_before)},
                                 reason));
}

void AskAboutAppend(const Handled& handled, const AppendJudged& judged,
                    std::vector<Question>& questions) {
    switch (judged.verdict) {
        case AppendVerdict::kAccepted:
            AskAboutLog(handled, judged, questions);
            return AskAboutCommit(handled, judged, questions);
        case AppendVerdict::kTooShort:
        case AppendVerdict::kConflict:
            AskAboutRefusal(handled, judged, questions);
            return AskAboutCommit(handled, judged, questions);
        case AppendVerdict::kStaleTerm:
            AskAboutRefusal(handled, judged, questions);
            return AskAboutTimer(handled, questions);
        case AppendVerdict::kBelowSnapshot:  // The paper has no rule for it.
        case AppendVerdict::kUnchecked:
        case AppendVerdict::kCommitted:
        case AppendVerdict::kReplacesCommitted:
        case AppendVerdict::kInvalidPrevLog:
        case AppendVerdict::kLaterPrevTerm:
        case AppendVerdict::kLaterEntryTerm:
        case AppendVerdict::kZeroEntryTerm:
        case AppendVerdict::kDecreasingTerms:
        case AppendVerdict::kFromOwnTerm:
            return;  // The others arise only from injected messages or with a rule broken.
    }
}

}  // namespace

MisconceivedLogs MisconceivedAppends(const std::vector<Entry>& own_log, std::size_t prev_index,
                                     const Entries& sent_entries) {
    const auto after_prev = own_log.begin() + static_cast<std::ptrdiff_t>(prev_index);
    MisconceivedLogs logs{{own_log.begin(), after_prev}, {}, own_log};
    for (const Entry& entry : sent_entries) {
        logs.truncated.push_back(entry);
        logs.appended.push_back(entry);
    }
    logs.overwritten = logs.truncated;
    for (std::size_t i = logs.truncated.size(); i < own_log.size(); ++i)
        logs.overwritten.push_back(own_log[i]);
    return logs;
}

std::vector<Question> QuizAbout(const sim::Cluster& cluster, sim::MessageId message_id) {
    const sim::InFlightMessage* const flight = cluster.network().Find(message_id);
    if (flight == nullptr) return {};
    const auto handled = HandledBy(cluster, *flight);
    // Do not teach the behavior of a broken rule.
    if (!handled.has_value() || !handled->node_before.options().bugs.empty()) return {};

    std::vector<Question> questions;
    const auto* const vote = handled->Find<VoteJudged>();
    // A server without a timer is not a voter.
    const bool is_voter = handled->node_before.TimeUntilNextTimer().has_value();
    if (vote != nullptr && !vote->is_pre_vote && is_voter) AskAboutVote(*handled, *vote, questions);
    const auto* const append = handled->Find<AppendJudged>();
    if (append != nullptr) AskAboutAppend(*handled, *append, questions);
    for (std::size_t i = 0; i < questions.size(); ++i)
        Rng(2 * message_id + i).Shuffle(questions[i].choices);
    return questions;
}

}  // namespace raft::course
