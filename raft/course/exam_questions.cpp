// Restates each kind of practice exercise as a written question, with a figure and an explanation.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "raft/base/check.h"
#include "raft/base/random.h"
#include "raft/course/exam.h"
#include "raft/course/practice/script_draft.h"
#include "raft/course/quiz.h"
#include "raft/course/scenario.h"
#include "raft/protocol/configuration.h"
#include "raft/protocol/vote.h"
#include "raft/sim/script/lesson_commands.h"
#include "raft/sim/script/protocol_commands.h"

namespace raft::course {

namespace written {
namespace {

using practice::CommonPrefixLength;
using practice::DraftArgs;
using practice::EntriesOf;
using practice::ScriptDraft;
using practice::TermsOf;

// ---- Reading an exercise ----

struct PlayedExercise {
    ScriptDraft asked{};         // The cluster at the question.
    ScriptDraft after{};         // The cluster after the exercise has shown its answer.
    sim::ScreenTargets focus{};  // What the question is about.
    std::vector<sim::Choice> choices{};
    sim::Choice right{};
};

PlayedExercise PlayExercise(const std::string& text) {
    const auto parsed = sim::ParseScript(text);
    RAFT_CHECK(std::holds_alternative<sim::Script>(parsed));
    PlayedExercise played;
    sim::ScreenTargets focus;
    for (const sim::Script::Line& line : std::get<sim::Script>(parsed).lines) {
        if (const auto* const command = line.command.As<sim::Focus>()) focus = command->things;
        if (line.command.Is<sim::Question>()) {
            played.asked = played.after;
            played.focus = focus;
        }
        if (const auto* const choice = line.command.As<sim::Choice>()) {
            played.choices.push_back(*choice);
            if (choice->verdict == sim::Choice::Verdict::kRight) played.right = *choice;
        }
        played.after.Do(line.command);
    }
    RAFT_CHECK(played.after.valid());
    return played;
}

// Returns the running servers whose logs allow them to vote for `candidate`, including itself.
std::vector<NodeId> PossibleVoters(const ScriptDraft& state, NodeId candidate) {
    std::vector<NodeId> voters = state.Ids();
    std::erase_if(voters, [&](NodeId id) {
        return !state.Up(id) || state.LogOf(id).last() > state.LogOf(candidate).last();
    });
    return voters;
}

std::vector<NodeId> PossibleLeaders(const ScriptDraft& state) {
    std::vector<NodeId> leaders = state.Ids();
    const std::size_t majority = MajorityOf(leaders.size());
    std::erase_if(leaders, [&](NodeId id) {
        return !state.Up(id) || PossibleVoters(state, id).size() < majority;
    });
    return leaders;
}

// ---- Writing a question ----

enum class Column : std::uint8_t { kRole, kCurrentTerm, kVotedFor, kCommitIndex };

// Builds a question in one language.
class QuestionWriter {
  public:
    explicit QuestionWriter(Language language) : language_(language) {}

    [[nodiscard]] std::string Say(const MsgId& words, DraftArgs args = {}) const {
        return practice::FormatLine(words.In(language_), args, language_);
    }
    // These append a sentence to the question's text or to its explanation.
    void Ask(const MsgId& words, DraftArgs args = {}) { Append(question_.text, Say(words, args)); }
    void Explain(const MsgId& words, DraftArgs args = {}) {
        Append(question_.explanation, Say(words, args));
    }

    void SetCase(std::size_t rule_case, std::size_t rule_cases) {
        question_.rule_case = rule_case;
        question_.rule_cases = rule_cases;
    }

    // Starts the figure with a row for each of `servers`.
    ServerTable& Show(const ScriptDraft& state, const std::vector<NodeId>& servers,
                      std::initializer_list<Column> columns, bool commands = false) {
        ServerTable& table = question_.figure;
        for (const Column column : columns) table.columns.push_back(Heading(column));
        for (const NodeId id : servers) {
            ServerTable::Row& row = table.rows.emplace_back();
            row.server = PrintServer(id);
            for (const Column column : columns) row.values.push_back(Value(state, id, column));
            for (const Entry& entry : EntriesOf(state.LogOf(id))) {
                row.log.push_back({entry.term, commands ? CommandOf(entry) : ""});
            }
        }
        return table;
    }

    void Offer(std::string text, bool correct) {
        question_.choices.push_back({std::move(text), correct});
    }
    void OfferServers(const std::vector<NodeId>& offered, const std::vector<NodeId>& correct) {
        question_.multiple = true;
        Ask(_("Select all that apply."));
        for (const NodeId id : offered) Offer(PrintServer(id), Contains(correct, id));
    }
    void OfferIndexes(Index last, Index correct) {
        for (Index index = 0; index <= last; ++index)
            Offer(std::to_string(index), index == correct);
    }
    void OfferTextsOf(const PlayedExercise& played) {
        for (const sim::Choice& choice : played.choices) {
            Offer(choice.text.In(language_), choice == played.right);
        }
    }

    void ShuffleChoices(Rng& rng) { rng.Shuffle(question_.choices); }

    [[nodiscard]] ExamQuestion Finish() {
        for (const ServerTable::Row& row : question_.figure.rows) {
            Append(question_.figure.description, Describe(row));
        }
        const auto correct = static_cast<std::size_t>(
            std::ranges::count(question_.choices, true, &ExamChoice::correct));
        RAFT_CHECK(correct == 1 || (question_.multiple && correct > 1));
        RAFT_CHECK(correct < question_.choices.size());
        return std::move(question_);
    }

  private:
    void Append(std::string& text, const std::string& sentence) const {
        text = text.empty() ? sentence
                            : Say(_("{first} {second}", "two sentences of an exam"),
                                  {{"first", text}, {"second", sentence}});
    }
    [[nodiscard]] std::string Heading(Column column) const {
        if (column == Column::kRole) return Say(_("state", "heading above Leader or Crashed"));
        if (column == Column::kCurrentTerm) return "currentTerm";
        return column == Column::kVotedFor ? "votedFor" : "commitIndex";
    }
    [[nodiscard]] std::string Value(const ScriptDraft& state, NodeId id, Column column) const {
        const Node& node = state.Of(id);
        switch (column) {
            case Column::kRole:
                if (!state.Up(id)) return Say(_("Crashed"));
                if (node.role() == Role::kLeader) return Say(_("Leader"));
                return Say(node.role() == Role::kFollower ? _("Follower") : _("Candidate"));
            case Column::kCurrentTerm:
                return std::to_string(node.current_term());
            case Column::kVotedFor:
                return node.voted_for() ? PrintServer(*node.voted_for()) : Say(_("none"));
            case Column::kCommitIndex:
                return std::to_string(node.commit_index());
        }
        RAFT_CHECK(false);
    }
    static std::string CommandOf(const Entry& entry) {
        const Configuration* const configuration = entry.configuration();
        if (configuration == nullptr) return sim::PrintEntryContent(entry);
        return configuration->joint() ? "C_old,new" : "C_old";
    }
    // "S1: currentTerm 3, log [1 1 3]."
    [[nodiscard]] std::string Describe(const ServerTable::Row& row) const {
        std::string values;
        for (std::size_t i = 0; i < row.values.size(); ++i) {
            values += Say(_("{name} {value}, ", "a variable of a server"),
                          {{"name", question_.figure.columns[i]}, {"value", row.values[i]}});
        }
        std::string log;
        for (const ServerTable::LogCell& cell : row.log) {
            log += (log.empty() ? "" : " ") + std::to_string(cell.term);
            if (!cell.command.empty()) log += " (" + cell.command + ")";
        }
        return Say(_("{S}: {values}log [{log}]."),
                   {{"S", row.server}, {"values", values}, {"log", log}});
    }

    Language language_;
    ExamQuestion question_{};
};

// ---- Elections ----
//
// Each Write function returns false if the exercise is unsuitable.

bool WriteWhoCanWin(const PlayedExercise& played, QuestionWriter& out) {
    const ScriptDraft& state = played.asked;
    const std::vector<NodeId> ids = state.Ids();
    RAFT_CHECK(PossibleLeaders(state) == played.right.things.servers);
    out.Ask(
        _("The figure shows all {n} servers of a cluster without a leader. No server crashes or "
          "restarts from now on. Which servers could become the next leader, possibly after "
          "several election timeouts?"),
        {{"n", ids.size()}});
    out.Show(state, ids, {Column::kRole, Column::kCurrentTerm});
    const std::vector<NodeId>& winners = played.right.things.servers;
    out.OfferServers(ids, winners);
    const auto length = [&](NodeId id) { return state.LogOf(id).last_index(); };
    const Index shortest = length(std::ranges::min(winners, {}, length));
    const auto longer_loser = [&](NodeId id) {
        return state.Up(id) && !Contains(winners, id) && length(id) > shortest;
    };
    out.SetCase(std::ranges::any_of(ids, longer_loser) ? 1U : 0U, 2);
    out.Explain(_("A server votes only for a candidate whose log is at least as up-to-date as its "
                  "own: the later last term wins, and with equal last terms the longer log wins "
                  "(§5.4.1). A candidate needs {m} votes, including its own."),
                {{"m", MajorityOf(ids.size())}});
    for (const NodeId id : ids) {
        const std::vector<NodeId> voters = PossibleVoters(state, id);
        out.Explain(state.Up(id) ? _("{S} can get {k} ({voters}).") : _("{S} is down."),
                    {{"S", id}, {"k", voters.size()}, {"voters", voters}});
    }
    return true;
}

MsgId ReasonForVote(VoteVerdict verdict, bool same_last_term) {
    if (verdict == VoteVerdict::kGranted) return _("{V} grants its vote.");
    if (verdict == VoteVerdict::kStaleTerm) return _("{V} refuses: it is in a later term.");
    if (verdict == VoteVerdict::kAlreadyVoted) {
        return _("{V} refuses: it has already voted in term {t}.");
    }
    return same_last_term ? _("{V} refuses: the last terms are equal, and its log is longer.")
                          : _("{V} refuses: its log ends in a later term.");
}

bool WriteWhoseTimer(const PlayedExercise& played, QuestionWriter& out) {
    const ScriptDraft& state = played.asked;
    const NodeId candidate = played.focus.servers.at(0);
    const Candidacy request{candidate, state.Of(candidate).current_term(),
                            state.LogOf(candidate).last()};
    std::vector<NodeId> others = state.Ids();
    std::erase(others, candidate);
    out.Ask(_("{C} has just started an election for term {t}. Its RequestVote is the next message "
              "that each other server receives. Which servers reset their election timers because "
              "of it?"),
            {{"C", candidate}, {"t", request.term}});
    out.Show(state, state.Ids(), {Column::kRole, Column::kCurrentTerm, Column::kVotedFor});
    out.OfferServers(others, played.right.things.servers);
    out.Explain(
        _("A RequestVote resets the timer only if the vote is granted (Figure 2). A higher term "
          "clears votedFor, but does not itself reset the timer."));
    for (const NodeId id : others) {
        const Node& voter = state.Of(id);
        const bool newer = request.term > voter.current_term();
        const Ballot ballot{std::max(request.term, voter.current_term()),
                            newer ? std::nullopt : voter.voted_for(), voter.log().last()};
        const VoteVerdict verdict = JudgeVote(ballot, request);
        const bool granted = verdict == VoteVerdict::kGranted;
        // The paper does not say what happens to the timer of a candidate that only steps down.
        if (newer && !granted && voter.role() != Role::kFollower) return false;
        RAFT_CHECK(granted == Contains(played.right.things.servers, id));
        out.Explain(ReasonForVote(verdict, ballot.last_log.term == request.last_log.term),
                    {{"V", id}, {"t", request.term}});
    }
    return true;
}

// ---- Logs ----

using Terms = std::vector<Term>;

std::string PrintTerms(const Terms& terms) {
    std::vector<Entry> entries;
    for (const Term term : terms) entries.push_back({term});
    return TermsOf(entries);
}

// A violation of Log Matching: a log agrees with `server` at `index`, but not just before it.
struct Mismatch {
    NodeId server{};
    Index index = 0;
};

std::optional<Mismatch> FindMismatch(const ScriptDraft& state, const std::vector<NodeId>& servers,
                                     const Terms& terms) {
    for (const NodeId id : servers) {
        const auto same = [&](Index i) { return state.LogOf(id).Matches({terms[i - 1], i}); };
        for (Index index = 2; index <= terms.size(); ++index) {
            if (same(index) && !same(index - 1)) return Mismatch{id, index};
        }
    }
    return std::nullopt;
}

// Returns all logs of this length that end in `last`, and whose terms never decrease.
std::vector<Terms> LogsEndingIn(Term last, std::size_t length) {
    if (length == 1) return {Terms{last}};
    std::vector<Terms> logs;
    for (Term before = 1; before <= last; ++before) {
        for (Terms& log : LogsEndingIn(before, length - 1)) {
            log.push_back(last);
            logs.push_back(std::move(log));
        }
    }
    return logs;
}

bool WriteWhichLogCanExist(const PlayedExercise& played, Rng& rng, QuestionWriter& out) {
    const NodeId hidden = played.focus.servers.at(0);
    std::vector<NodeId> others = played.asked.Ids();
    std::erase(others, hidden);
    Terms real;
    for (const Entry& entry : EntriesOf(played.after.LogOf(hidden))) real.push_back(entry.term);
    RAFT_CHECK(PrintTerms(real) == played.right.text.english());
    // Unlike the exercise's wrong choices, these have the length and the last term of the right
    // one, which would otherwise stand out.
    std::vector<Terms> logs = LogsEndingIn(real.back(), real.size());
    std::erase_if(logs, [&](const Terms& log) { return !FindMismatch(played.asked, others, log); });
    rng.Shuffle(logs);
    // Nor may it be the only one with its first term.
    const auto starts_alike = [&](const Terms& log) { return log.front() == real.front(); };
    std::stable_partition(logs.begin(), logs.end(), starts_alike);
    if (logs.size() < 3 || !starts_alike(logs.front())) return false;
    logs.resize(3);
    logs.push_back(real);
    rng.Shuffle(logs);
    out.Ask(_("The figure shows two of the three servers of a cluster. Which of these could be the "
              "log of {S} at the same time?"),
            {{"S", hidden}});
    out.Show(played.asked, others, {});
    out.Explain(
        _("If two logs have an entry with the same index and term, they are identical up to that "
          "entry (Log Matching, §5.3)."));
    for (const Terms& log : logs) {
        const auto mismatch = FindMismatch(played.asked, others, log);
        out.Offer(PrintTerms(log), !mismatch);
        if (!mismatch) continue;
        out.Explain(_("{log} matches {S} at index {i}, but not at index {j}."),
                    {{"log", PrintTerms(log)},
                     {"S", mismatch->server},
                     {"i", mismatch->index},
                     {"j", mismatch->index - 1}});
    }
    return true;
}

void ExplainAppend(const Log& before, const Log& after, EntryId prev, QuestionWriter& out) {
    const Index kept = CommonPrefixLength(before, after);
    const DraftArgs args = {{"p", prev.index},
                            {"q", prev.term},
                            {"t", before.TermAt(prev.index).value_or(0)},
                            {"i", kept + 1}};
    if (!before.Matches(prev)) {
        out.SetCase(before.last_index() < prev.index ? 0U : 1U, 5);
        out.Explain(before.last_index() < prev.index
                        ? _("The follower has no entry at index {p}.")
                        : _("The follower's entry at index {p} has term {t}, not {q}."),
                    args);
        out.Explain(
            _("It rejects the request and deletes nothing (Figure 2, AppendEntries, "
              "step 2)."));
        return;
    }
    out.Explain(_("The follower's entry at index {p} has term {q}, so it accepts the request."),
                args);
    out.SetCase(kept < before.last_index() ? 2U : kept < after.last_index() ? 3U : 4U, 5);
    if (kept < before.last_index()) {
        out.Explain(_("Its entry at index {i} conflicts with a new one, so it deletes its entries "
                      "from there on and appends the new ones (Figure 2, AppendEntries, steps 3 "
                      "and 4)."),
                    args);
    } else if (kept < after.last_index()) {
        out.Explain(
            _("No entry conflicts, and it appends those that it lacks (Figure 2, "
              "AppendEntries, step 4)."));
    } else {
        out.Explain(
            _("The request is a delayed duplicate. No entry conflicts, so nothing may be "
              "deleted (Figure 2, AppendEntries, step 3)."));
    }
}

bool WriteWhatItAnswers(const PlayedExercise& played, Rng& rng, QuestionWriter& out) {
    const ScriptDraft& state = played.asked;
    const NodeId leader = played.focus.messages.value().from.value();
    const NodeId follower = played.focus.messages.value().to.value();
    const auto flights = state.cluster().network().InFlight();
    const auto flight = std::ranges::find_if(flights, [&](const sim::InFlightMessage* each) {
        return each->message.from == leader && each->message.to == follower;
    });
    RAFT_CHECK(flight != flights.end());
    const Message& message = (*flight)->message;
    const auto& append = std::get<AppendEntries>(message.body);
    const std::vector<Entry> own = EntriesOf(state.LogOf(follower));
    if (own.empty()) return false;
    out.Ask(append.entries.empty()
                ? _("{F} receives an AppendEntries from {L} with term {t}, prevLogIndex {p}, "
                    "prevLogTerm {q} and no entries.")
                : _("{F} receives an AppendEntries from {L} with term {t}, prevLogIndex {p}, "
                    "prevLogTerm {q} and the entries {sent}."),
            {{"L", leader},
             {"F", follower},
             {"t", message.term},
             {"p", append.prev_log.index},
             {"q", append.prev_log.term},
             {"sent", TermsOf({append.entries.begin(), append.entries.end()})}});
    out.Ask(_("How does {F} reply, and what is its log afterwards?"), {{"F", follower}});
    // The leader's log would give the answer away.
    out.Show(state, {follower}, {Column::kRole, Column::kCurrentTerm});
    ExplainAppend(state.LogOf(follower), played.after.LogOf(follower), append.prev_log, out);

    // Each reply occurs in two choices, so that counting them does not reveal the right one.
    const std::size_t prev = std::min<std::size_t>(append.prev_log.index, own.size());
    const MisconceivedLogs wrong = MisconceivedAppends(own, prev, append.entries);
    const std::vector<Entry> truncated(own.begin(),
                                       own.begin() + static_cast<std::ptrdiff_t>(prev - 1));
    std::vector<std::pair<bool, std::string>> replies = {
        {false, TermsOf(own)}, {false, TermsOf(truncated)}, {true, TermsOf(wrong.cut)}};
    const std::string log = TermsOf(EntriesOf(played.after.LogOf(follower)));
    const bool success = state.LogOf(follower).Matches(append.prev_log);
    for (const std::string& other : {success ? log : TermsOf(wrong.cut), TermsOf(wrong.replaced),
                                     TermsOf(wrong.added), TermsOf(own)}) {
        if (replies.size() == 3 && other != replies.back().second)
            replies.emplace_back(true, other);
    }
    if (replies.size() < 4) return false;
    rng.Shuffle(replies);
    for (const auto& [yes, terms] : replies) {
        const MsgId words = yes ? _("Success; log {log}") : _("Failure; log {log}");
        const std::string english = practice::FormatLine(words.english(), {{"log", terms}});
        out.Offer(out.Say(words, {{"log", terms}}), english == played.right.text.english());
    }
    return true;
}

// ---- Commitment ----

bool WriteWhatMayBeApplied(const PlayedExercise& played, QuestionWriter& out) {
    const ScriptDraft& state = played.after;  // The replies have arrived.
    const auto [leader, answer] = played.right.things.entries.at(0);
    const std::vector<NodeId> ids = state.Ids();
    const Log& log = state.LogOf(leader);
    const auto match_index = [&, self = leader](NodeId id) {
        const std::vector<Progress>& progress = state.Of(self).leading()->progress;
        return id == self ? log.last_index()
                          : std::ranges::find(progress, id, &Progress::id)->match_index;
    };
    const Index before = played.asked.Of(leader).commit_index();
    const auto unlike_answer = [&, self = leader, index = answer](NodeId id) {
        return id != self && match_index(id) != index;
    };
    const Index replicated = QuorumOf(ids, match_index);
    // There must be something to count, and something to decide.
    if (std::ranges::none_of(ids, unlike_answer) || replicated <= before) return false;
    const DraftArgs args = {{"L", leader},
                            {"t", state.Of(leader).current_term()},
                            {"c", before},
                            {"n", ids.size()},
                            {"i", replicated},
                            {"u", log.TermAt(replicated).value_or(0)},
                            {"m", MajorityOf(ids.size())}};
    out.Ask(_("{L} is the leader of term {t}, and its commitIndex was {c}. It has now processed "
              "some AppendEntries replies and has the matchIndex values shown. What is its "
              "commitIndex now?"),
            args);
    ServerTable& table = out.Show(state, ids, {Column::kRole});
    table.columns.emplace_back("matchIndex");
    for (std::size_t i = 0; i < ids.size(); ++i) {
        table.rows[i].values.push_back(ids[i] == leader ? "–"
                                                        : std::to_string(match_index(ids[i])));
    }
    out.OfferIndexes(log.last_index(), answer);
    out.Explain(_("Counting itself, {L} knows that a majority ({m} of {n}) stores its log up to "
                  "index {i}."),
                args);
    RAFT_CHECK(answer == before || answer == replicated);
    out.SetCase(answer == before ? 0U : 1U, 2);
    if (answer == before) {
        out.Explain(_("That entry is from term {u}. A leader commits by counting replicas only for "
                      "entries of its own term, so its commitIndex stays {c} (§5.4.2)."),
                    args);
    } else {
        out.Explain(
            _("That entry is from the leader's own term, so it is committed, together with "
              "all earlier entries (§5.3, §5.4.2)."));
    }
    return true;
}

bool WriteWhatSurvives(const PlayedExercise& played, QuestionWriter& out) {
    const ScriptDraft& state = played.asked;
    const auto [leader, answer] = played.right.things.entries.at(0);
    const Log& log = state.LogOf(leader);
    out.Ask(_("{L}, the leader of term {t}, has crashed and stays down. Up to which index is the "
              "next leader certain to have the same entries as {L}, whoever is elected? Select the "
              "highest such index."),
            {{"L", leader}, {"t", state.Of(leader).current_term()}});
    out.Show(state, state.Ids(), {Column::kRole});
    out.OfferIndexes(log.last_index(), answer);
    const std::vector<NodeId> heirs = PossibleLeaders(state);
    const auto shared = [&](NodeId id) { return CommonPrefixLength(log, state.LogOf(id)); };
    const NodeId worst = *std::ranges::min_element(heirs, {}, shared);
    RAFT_CHECK(shared(worst) == answer);
    const std::vector<NodeId> ids = state.Ids();
    const auto differs = [&](NodeId id) { return state.Up(id) && shared(id) != shared(worst); };
    if (std::ranges::none_of(ids, differs)) return false;  // It would not matter who is elected.
    out.SetCase(QuorumOf(ids, shared) > answer ? 1U : 0U,
                2);  // Figure 8: a majority is not enough.
    out.Explain(_("The election restriction (§5.4.1) allows only {heirs} to win."),
                {{"heirs", heirs}});
    out.Explain(_("Every possible winner has {L}'s entries up to index {i}, but {H} can get the "
                  "votes of {voters} without having {L}'s entry {next}."),
                {{"L", leader},
                 {"i", answer},
                 {"H", worst},
                 {"voters", PossibleVoters(state, worst)},
                 {"next", answer + 1}});
    return true;
}

bool WriteWhoMustAgree(const PlayedExercise& played, QuestionWriter& out) {
    const ScriptDraft& state = played.asked;
    const NodeId leader = played.focus.servers.at(0);
    const Index last = state.LogOf(leader).last_index();
    const Configuration* const joint = state.LogOf(leader).At(last - 1).configuration();
    RAFT_CHECK(joint != nullptr);
    std::vector<NodeId> lacking = state.Ids();
    std::erase_if(lacking, [&](NodeId id) { return state.LogOf(id).last_index() == last; });
    if (lacking.size() < 3) return false;  // Too easy to guess.
    out.Ask(_("The leader {L} is changing the configuration from C_old = {old} to C_new = {new}. "
              "Every server that stores entry {k} has acknowledged it. Exactly one more server now "
              "catches up and acknowledges it too. With which servers would {L} then commit entry "
              "{k}?"),
            {{"L", leader},
             {"old", PrintSet(joint->outgoing)},
             {"new", PrintSet(joint->voters)},
             {"k", last}});
    out.Show(state, state.Ids(), {Column::kRole}, true);
    out.OfferServers(lacking, played.right.things.servers);
    out.Explain(
        _("Joint consensus requires separate majorities: {a} of C_old and {b} of C_new "
          "(§6)."),
        {{"a", MajorityOf(joint->outgoing.size())}, {"b", MajorityOf(joint->voters.size())}});
    if (!Contains(joint->voters, leader)) {
        out.Explain(
            _("{L} is not in the new configuration, so it does not count toward that majority."),
            {{"L", leader}});
    }
    for (const NodeId added : lacking) {
        const auto stores = [&](NodeId id) { return id == added || !Contains(lacking, id); };
        out.Explain(_("With {S}, the entry is on {a} of C_old and {b} of C_new."),
                    {{"S", added},
                     {"a", std::ranges::count_if(joint->outgoing, stores)},
                     {"b", std::ranges::count_if(joint->voters, stores)}});
    }
    return true;
}

// ---- Crashes and clients ----

bool WriteWhatACrashLoses(const PlayedExercise& played, QuestionWriter& out) {
    const NodeId server = played.focus.servers.at(0);
    const Index last = played.asked.LogOf(server).last_index();
    const bool lost = played.after.LogOf(server).last_index() < last;
    const DraftArgs args = {{"F", server}, {"k", last}};
    out.Ask(lost ? _("{F} has just received entry {k}, and has neither written it to disk nor "
                     "acknowledged it. It has replied to all earlier requests.")
                 : _("{F} has replied to every request that it has received."),
            args);
    out.Ask(_("It now crashes and restarts. What is its state before it receives any message?"));
    out.Show(played.asked, {server},
             {Column::kRole, Column::kCurrentTerm, Column::kVotedFor, Column::kCommitIndex});
    out.OfferTextsOf(played);
    out.Explain(
        _("currentTerm, votedFor and the log are written to disk before a server replies, "
          "whether or not the entries are committed. commitIndex is volatile and restarts "
          "at 0 (Figure 2, State)."));
    out.SetCase(lost ? 1U : 0U, 2);
    if (lost) out.Explain(_("Entry {k} never reached the disk and is lost."), args);
    return true;
}

bool WriteWhetherItIsDone(const PlayedExercise& played, Rng& rng, QuestionWriter& out) {
    const ScriptDraft& state = played.asked;
    const NodeId leader = played.focus.servers.at(0);
    const EntryId write = state.LogOf(leader).last();
    out.Ask(_("{L}, the leader of term {t}, appended a client's write at index {k} and crashed "
              "before it could reply. No server crashes or restarts from now on. The next leader "
              "commits an entry of its own term. Is the write then committed?"),
            {{"L", leader}, {"t", write.term}, {"k", write.index}});
    out.Show(state, state.Ids(), {Column::kRole});
    const std::vector<NodeId> heirs = PossibleLeaders(state);
    std::vector<NodeId> with = heirs;
    std::erase_if(with, [&](NodeId id) { return !state.LogOf(id).Matches(write); });
    const std::size_t answer = with == heirs ? 0 : with.empty() ? 1 : 2;
    RAFT_CHECK(played.choices.at(answer) == played.right);
    out.Offer(out.Say(_("Yes, whoever is elected")), answer == 0);
    out.Offer(out.Say(_("No, whoever is elected")), answer == 1);
    out.Offer(out.Say(_("It depends on who is elected")), answer == 2);
    out.SetCase(answer, 3);
    out.ShuffleChoices(rng);  // Otherwise all variants would have the same letter.
    out.Explain(
        _("The write is committed with the new leader's entry if that leader has it "
          "(§5.4.2), and is lost otherwise."));
    out.Explain(_("The election restriction (§5.4.1) allows only {heirs} to win."),
                {{"heirs", heirs}});
    out.Explain(answer == 0   ? _("Every possible winner has the write.")
                : answer == 1 ? _("No possible winner has the write.")
                              : _("Among them, the write is only on {with}."),
                {{"with", with}});
    return true;
}

bool WriteWhoAnswersOld(const PlayedExercise& played, QuestionWriter& out) {
    const ScriptDraft& state = played.asked;
    const auto applied = [&](NodeId id) {
        return practice::EntryAsProse(state.LogOf(id).At(state.Of(id).commit_index()));
    };
    out.Ask(
        _("Each server has applied its log up to its commitIndex. Suppose that it answers a "
          "read of x from its own state machine, without contacting other servers. Which "
          "servers return a stale value, that is, not the latest committed one?"));
    out.Show(state, state.Ids(), {Column::kRole, Column::kCurrentTerm, Column::kCommitIndex}, true);
    out.OfferServers(state.Ids(), played.right.things.servers);
    const NodeId writer = played.focus.servers.at(0);
    out.Explain(_("The latest committed write is {e}, at index {k}."),
                {{"e", applied(writer)}, {"k", state.Of(writer).commit_index()}});
    for (const NodeId id : played.right.things.servers) {
        out.Explain(_("{S} still has {e}."), {{"S", id}, {"e", applied(id)}});
    }
    out.Explain(
        _("Neither storing an entry nor being in the leader state guarantees an up-to-date "
          "state machine (§8)."));
    return true;
}

bool WriteQuestion(Exercise topic, const PlayedExercise& played, Rng& rng, QuestionWriter& out) {
    switch (topic) {
        case Exercise::kWhoCanWin:
            return WriteWhoCanWin(played, out);
        case Exercise::kWhoseTimer:
            return WriteWhoseTimer(played, out);
        case Exercise::kWhatMayBeApplied:
            return WriteWhatMayBeApplied(played, out);
        case Exercise::kCanThisLogExist:
            return WriteWhichLogCanExist(played, rng, out);
        case Exercise::kWhatDoesItAnswer:
            return WriteWhatItAnswers(played, rng, out);
        case Exercise::kWhatACrashLoses:
            return WriteWhatACrashLoses(played, out);
        case Exercise::kIsItDone:
            return WriteWhetherItIsDone(played, rng, out);
        case Exercise::kWhatSurvives:
            return WriteWhatSurvives(played, out);
        case Exercise::kWhoAnswersOld:
            return WriteWhoAnswersOld(played, out);
        case Exercise::kWhoMustAgree:
            return WriteWhoMustAgree(played, out);
        case Exercise::kOldLeaderCommits:  // A task to carry out, not a question.
            break;
    }
    RAFT_CHECK(false);
}

}  // namespace
}  // namespace written

std::optional<ExamQuestion> MakeExamQuestion(Exercise topic, std::uint64_t seed, std::size_t level,
                                             Language language) {
    // With three servers, the answer would always be one of two.
    if (topic == Exercise::kWhoseTimer) level = std::max<std::size_t>(level, 2);
    const auto played = written::PlayExercise(MakeExercise(topic, seed, level));
    written::QuestionWriter writer(language);
    Rng rng(seed);
    if (!written::WriteQuestion(topic, played, rng, writer)) return std::nullopt;
    ExamQuestion question = writer.Finish();
    question.topic = topic;
    question.exercise = std::string(kPracticePrefix) + RowOf(topic).id + ":" +
                        std::to_string(seed) + ":" + std::to_string(level);
    return question;
}

}  // namespace raft::course
