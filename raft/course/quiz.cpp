// Builds questions about a message. Each wrong choice reflects a common misconception.
#include "raft/course/quiz.h"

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
    Node before;
    Node after;
    Ready ready{};  // The output of handling it, including the events.

    template <typename EventType>
    [[nodiscard]] const EventType* Find() const {
        for (const raft::NodeEvent& event : ready.events) {
            if (const auto* const found = std::get_if<EventType>(&event)) return found;
        }
        return nullptr;
    }
    [[nodiscard]] std::string server() const { return PrintServer(before.id()); }
    [[nodiscard]] std::string sender() const { return PrintServer(message.from); }
};

// Runs the message through a copy of its receiver. Returns nullopt if it will not be handled.
std::optional<Handled> HandledBy(const sim::Cluster& cluster, const sim::InFlightMessage& flight) {
    const Message& message = flight.message;
    const bool lost = flight.will_be_lost && flight.due().has_value();
    if (lost || !cluster.Has(message.to)) return std::nullopt;
    if (cluster.network().IsCut(message.from, message.to)) return std::nullopt;
    const sim::Server& server = cluster.server(message.to);
    if (!server.up() || server.paused()) return std::nullopt;

    // The node's clock is only updated on input, so advance it to the time of arrival. Otherwise a
    // leader last heard long ago would still be a reason to reject a vote.
    Node node = server.node();
    const Micros arrives = std::max(cluster.now(), flight.due().value_or(0));
    const auto remaining = server.UntilTimer(arrives);
    if (remaining.has_value()) node.Tick(std::max<Micros>(0, *node.UntilTimer() - *remaining));
    Ready discarded;
    node.TakeReady(discarded);

    Handled handled{message, node, std::move(node)};
    handled.after.Step(message);
    handled.after.TakeReady(handled.ready);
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
        const bool known = std::ranges::find(choices, choice) != choices.end();
        if (!known && choices.size() <= kWrongChoicesMax) choices.push_back(choice);
    }
    choices.front().correct = true;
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
          theirs_(judged.candidacy.last_log),
          own_(judged.ballot.last_log),
          higher_(judged.candidacy.term > handled.before.current_term()) {}

    [[nodiscard]] Question::Choice Right() const;
    [[nodiscard]] std::vector<Question::Choice> Wrong() const {
        return judged_.verdict == VoteVerdict::kGranted ? WrongWhenGranted() : WrongWhenRefused();
    }

  private:
    [[nodiscard]] Question::Choice Vote(const LocalizedText& why) const {
        return {FormatText(_("I vote for {candidate}"), {{"candidate", handled_.sender()}}), why};
    }
    // A rejection. If the candidate's term is higher, says whether the voter adopts it.
    [[nodiscard]] Question::Choice Refuse(const LocalizedText& why, bool adopts = true) const {
        if (!higher_) return {_("I reject"), why};
        if (adopts) {
            return {FormatText(_("I reject, but move to term {term}"),
                               {{"term", handled_.message.term}}),
                    why};
        }
        return {FormatText(_("I reject, and stay in term {term}"),
                           {{"term", handled_.before.current_term()}}),
                why};
    }
    [[nodiscard]] LocalizedText WhyGranted() const;
    [[nodiscard]] LocalizedText WhyRefused() const;
    // REQUIRES: the voter had voted in the term that it was in.
    [[nodiscard]] LocalizedText VotedBefore() const;
    [[nodiscard]] std::vector<Question::Choice> WrongWhenGranted() const;
    [[nodiscard]] std::vector<Question::Choice> WrongWhenRefused() const;

    const Handled& handled_;
    const VoteJudged& judged_;
    EntryId theirs_;
    EntryId own_;
    bool higher_;  // The candidate's term is higher than the voter's was.
};

LocalizedText VoteChoices::VotedBefore() const {
    const NodeId voted = *handled_.before.voted_for();
    const Term term = handled_.before.current_term();
    if (voted == handled_.before.id()) {
        return FormatText(_("I voted for myself in term {term}"), {{"term", term}});
    }
    return FormatText(_("I voted for {voted} in term {term}"),
                      {{"voted", PrintServer(voted)}, {"term", term}});
}

LocalizedText VoteChoices::WhyGranted() const {
    if (judged_.ballot.voted_for.has_value()) return _("I have already voted for it in this term");
    if (own_.index == 0) return _("my log is empty");
    if (theirs_ == own_) return _("our logs end with the same entry");
    if (theirs_.term == own_.term) return _("the last terms are equal, and its log is longer");
    return FormatText(_("its last log term, {theirs}, is higher than my {own}"),
                      {{"theirs", theirs_.term}, {"own", own_.term}});
}

LocalizedText VoteChoices::WhyRefused() const {
    switch (judged_.verdict) {
        case VoteVerdict::kStaleTerm:
            return FormatText(
                _("term {old} is stale, and I am in term {term}"),
                {{"old", handled_.message.term}, {"term", judged_.ballot.current_term}});
        case VoteVerdict::kAlreadyVoted:
            return VotedBefore();
        case VoteVerdict::kLeaderHeard:
            return _("I have just heard from the leader");
        case VoteVerdict::kLeaderNamed:
            return _("I still have a leader");
        case VoteVerdict::kLogShorter:
            return _("my log is longer, which this variant also checks");
        case VoteVerdict::kLeads:
            return _("I am the leader and in contact with a majority");
        case VoteVerdict::kRestarted:
            return _("I have just restarted, and a leader's lease may depend on me");
        case VoteVerdict::kGranted:
        case VoteVerdict::kLogBehind:
            break;
    }
    if (theirs_.index == 0) return _("its log is empty");
    if (theirs_.term == own_.term) return _("the last terms are equal, and my log is longer");
    return FormatText(_("my last log term, {own}, is higher than its {theirs}"),
                      {{"own", own_.term}, {"theirs", theirs_.term}});
}

Question::Choice VoteChoices::Right() const {
    if (judged_.verdict == VoteVerdict::kGranted) return Vote(WhyGranted());
    return Refuse(WhyRefused(), handled_.after.current_term() == handled_.message.term);
}

std::vector<Question::Choice> VoteChoices::WrongWhenGranted() const {
    std::vector<Question::Choice> wrong;
    const bool voted = handled_.before.voted_for().has_value();
    if (!higher_) {
        wrong.push_back(Vote(_("its term is higher than mine")));
        wrong.push_back(voted ? Refuse(_("I have already voted in this term"))
                              : Refuse(_("its term is not higher than mine")));
        if (theirs_.index < own_.index) wrong.push_back(Refuse(_("my log is longer")));
        return wrong;
    }
    // A second granting choice, so that the correct one does not stand out.
    wrong.push_back(
        {FormatText(_("I vote for {candidate}, but stay in term {term}"),
                    {{"candidate", handled_.sender()}, {"term", handled_.before.current_term()}}),
         _("only a leader can change my term")});
    if (theirs_.index < own_.index) wrong.push_back(Refuse(_("my log is longer")));
    if (voted) wrong.push_back(Refuse(VotedBefore()));
    const auto leader = handled_.before.leader();
    LocalizedText why = _("its term differs from mine");
    if (leader.has_value()) why = SayWhoLeads(*leader, handled_.before.id());
    wrong.push_back(Refuse(why, false));
    return wrong;
}

std::vector<Question::Choice> VoteChoices::WrongWhenRefused() const {
    const bool behind = theirs_ < own_;
    const bool for_log = judged_.verdict == VoteVerdict::kLogBehind;
    std::vector<Question::Choice> wrong;
    if (theirs_.index > own_.index) {
        wrong.push_back(Vote(_("its log is longer")));
    } else if (!behind) {
        wrong.push_back(Vote(_("its log is as up-to-date as mine")));
    }
    if (higher_) wrong.push_back(Vote(_("its term is higher")));
    if (judged_.verdict == VoteVerdict::kAlreadyVoted) {
        wrong.push_back(Vote(_("I may vote for several candidates")));
    }
    if (for_log && !judged_.ballot.voted_for.has_value()) {
        wrong.push_back(Vote(
            FormatText(_("I have not voted in term {term}"), {{"term", handled_.message.term}})));
    }
    if (wrong.empty()) wrong.push_back(Vote(_("there is no other candidate")));
    if (wrong.size() == kWrongChoicesMax) wrong.pop_back();

    // The right decision with a wrong reason or a wrong term.
    if (for_log && higher_) {
        wrong.push_back(Refuse(_("my log is more up-to-date"), false));
    } else if (judged_.verdict >= VoteVerdict::kLeaderHeard && higher_) {
        wrong.push_back(Refuse(_("a higher term must always be adopted")));
    } else if (for_log && !judged_.ballot.voted_for.has_value()) {
        wrong.push_back(Refuse(_("I have already voted in this term")));
    } else if (!for_log && !behind) {
        wrong.push_back(Refuse(_("my log is more up-to-date")));
    }
    return wrong;
}

LocalizedText ReasonOfVote(const Handled& handled, const VoteJudged& judged) {
    const bool again = judged.ballot.voted_for.has_value();
    const bool adopted = handled.Find<TermChanged>() != nullptr;
    const FormatArgs args = {{"server", handled.server()},
                             {"candidate", handled.sender()},
                             {"term", judged.ballot.current_term}};
    switch (judged.verdict) {
        case VoteVerdict::kGranted:
            if (again) {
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
            if (!adopted) break;
            return FormatText(
                _("{server} adopts term {term}, but rejects the request because its own log is "
                  "more up-to-date. Last terms are compared first, then lengths."),
                args);
        case VoteVerdict::kLogShorter:
            return FormatText(_("{server} rejects the request: in this variant, the candidate's "
                                "log must also be at least as long as the voter's."),
                              args);
        case VoteVerdict::kLeaderNamed:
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
    if (!handled.before.election_timer_runs()) return;
    Question::Choice correct{_("It is reset"), {}};
    Question::Choice wrong{_("It keeps running"), {}};
    const bool restarted = handled.Find<TimerRestarted>() != nullptr;
    if (!restarted) std::swap(correct, wrong);
    const MsgId reason =
        restarted
            ? _("Granting a vote resets the election timer, which gives the candidate time to win.")
            : _("A follower resets its election timer when it grants a vote or hears from the "
                "current leader, but not when it rejects a vote.");
    questions.push_back(
        MakeQuiz(_("What happens to your election timer?"), correct, {wrong}, reason));
    questions.back().generic = true;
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
    const bool stale = judged.verdict == AppendVerdict::kStaleTerm;
    const Term term = handled.after.current_term();
    const MsgId accept = _("I accept");
    const MsgId refuse = _("I reject");
    const LocalizedText stale_term = FormatText(_("term {old} is stale, and I am in term {term}"),
                                                {{"old", judged.term}, {"term", term}});
    const LocalizedText too_short =
        FormatText(_("my log ends before entry {index}"), {{"index", judged.prev_log.index}});

    std::vector<Question::Choice> wrong;
    if (judged.entries == 0) wrong.push_back({accept, _("the request has no entries")});
    if (stale && handled.before.log().Matches(judged.prev_log)) {
        wrong.push_back({accept, _("our logs match")});
    }
    if (judged.verdict == AppendVerdict::kConflict) {
        wrong.push_back({accept, _("my log is long enough")});
    }
    wrong.push_back({accept, SayWhoLeads(handled.message.from, handled.before.id())});
    if (wrong.size() == kWrongChoicesMax) wrong.pop_back();
    // A rejection for a reason that does not apply.
    if (judged.verdict == AppendVerdict::kTooShort) {
        wrong.push_back({refuse, _("its term is stale")});
    } else if (judged.prev_log.index <= judged.own_last) {
        wrong.push_back({refuse, too_short});
    }

    LocalizedText why = stale ? stale_term : too_short;
    if (judged.verdict == AppendVerdict::kConflict) {
        why = FormatText(_("my entry {index} has term {own}, not {theirs}"),
                         {{"index", judged.prev_log.index},
                          {"own", judged.own_term_at_prev},
                          {"theirs", judged.prev_log.term}});
    }
    const LocalizedText reason =
        stale
            ? FormatText(_("{server} is in term {term}, and rejects requests from earlier terms."),
                         {{"server", handled.server()}, {"term", term}})
            : FormatText(_("The consistency check requires an entry with term {term} at index "
                           "{index}, and {server} has no such entry."),
                         {{"index", judged.prev_log.index},
                          {"term", judged.prev_log.term},
                          {"server", handled.server()}});
    questions.push_back(MakeQuiz(_("How do you reply, and why?"), {refuse, why}, wrong, reason));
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
    const Log& log = handled.before.log();
    const Index prev = judged.prev_log.index;
    // If no entry follows prevLogIndex, all misconceptions give the same log.
    if (prev < log.base().index || prev == log.last_index()) return;
    const bool whole = log.last_index() - log.base().index + judged.entries <= kEntriesShown;
    const Index first = whole ? log.first_index() : std::max(log.first_index(), prev);
    if (log.last_index() + 1 - first + judged.entries > kEntriesShown) return;

    const std::vector<Entry> own = EntriesFrom(log, first);
    const auto [truncated, overwritten, appended] = MisconceivedAppends(
        own, prev + 1 - first, std::get<AppendEntries>(handled.message.body).entries);
    std::vector<Question::Choice> wrong;
    for (const std::vector<Entry>& entries : {truncated, overwritten, appended, own}) {
        wrong.push_back(ChoiceOfLog(entries, first > 1));
    }
    LocalizedText reason =
        _("A follower deletes entries only if one conflicts with a new entry, and here none does.");
    const auto* const changed = handled.Find<LogChanged>();
    if (changed != nullptr && changed->reason == LogReason::kConflict) {
        reason = FormatText(_("Entry {index} is the first that conflicts with the leader's, so it "
                              "is deleted with all entries after it."),
                            {{"index", changed->first_changed}});
    }
    questions.push_back(MakeQuiz(_("What is in your log afterwards?"),
                                 ChoiceOfLog(EntriesFrom(handled.after.log(), first), first > 1),
                                 wrong, reason));
}

void AskAboutCommit(const Handled& handled, const AppendJudged& judged,
                    std::vector<Question>& questions) {
    const Index leader_commit = std::get<AppendEntries>(handled.message.body).leader_commit;
    const Index commit_before = handled.before.commit_index();
    const Index commit_after = handled.after.commit_index();
    // Even if leaderCommit is not new, newly appended entries make a plausible wrong answer.
    if (leader_commit <= commit_before && (leader_commit == 0 || judged.appended == 0)) return;

    const auto up_to = [&](Index index) -> Question::Choice {
        if (index <= commit_before) return {_("No further than before"), {}};
        return {FormatText(_("Up to entry {index}"), {{"index", index}}), {}};
    };
    const Index last_index = handled.after.log().last_index();
    // A heartbeat that commits the whole log is too easy.
    if (leader_commit == commit_after && last_index == commit_after && judged.entries == 0) return;
    const bool refused = judged.verdict != AppendVerdict::kAccepted;
    const MsgId reason = refused ? _("The request is rejected, so commitIndex does not change.")
                                 : _("A follower advances commitIndex to leaderCommit, but not "
                                     "beyond the last entry that this request has verified.");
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
        case AppendVerdict::kBelowCommit: {
            // This implementation defers new entries to the next message, unlike the paper's. That
            // is also correct, but not a fair question.
            const auto& entries = std::get<AppendEntries>(handled.message.body).entries;
            const Log& log = handled.before.log();
            const bool all_known =
                entries.empty() || log.Matches({entries[entries.size() - 1].term,
                                                judged.prev_log.index + entries.size()});
            if (all_known) AskAboutLog(handled, judged, questions);
            return;
        }
        case AppendVerdict::kUnchecked:
        case AppendVerdict::kCommitted:
        case AppendVerdict::kInvalidRequest:
        case AppendVerdict::kFromOwnTerm:
            return;  // Arises only from injected messages or with a rule broken.
    }
}

}  // namespace

MisconceivedLogs MisconceivedAppends(const std::vector<Entry>& own, std::size_t prev_index,
                                     const Entries& sent) {
    const auto after_prev = own.begin() + static_cast<std::ptrdiff_t>(prev_index);
    MisconceivedLogs logs{{own.begin(), after_prev}, {}, own};
    for (const Entry& entry : sent) {
        logs.truncated.push_back(entry);
        logs.appended.push_back(entry);
    }
    logs.overwritten = logs.truncated;
    for (std::size_t i = logs.truncated.size(); i < own.size(); ++i)
        logs.overwritten.push_back(own[i]);
    return logs;
}

std::vector<Question> QuizAbout(const sim::Cluster& before, sim::MessageId message) {
    const sim::InFlightMessage* const flight = before.network().Find(message);
    if (flight == nullptr) return {};
    const auto handled = HandledBy(before, *flight);
    // Do not teach the behavior of a broken rule.
    if (!handled.has_value() || !handled->before.options().bugs.empty()) return {};

    std::vector<Question> questions;
    const auto* const vote = handled->Find<VoteJudged>();
    // A server without a timer is not a voter.
    const bool votes = handled->before.UntilTimer().has_value();
    if (vote != nullptr && !vote->pre && votes) AskAboutVote(*handled, *vote, questions);
    const auto* const append = handled->Find<AppendJudged>();
    if (append != nullptr) AskAboutAppend(*handled, *append, questions);
    for (std::size_t i = 0; i < questions.size(); ++i)
        Rng(2 * message + i).Shuffle(questions[i].choices);
    return questions;
}

}  // namespace raft::course
