// Question generators about Log Matching and a follower's handling of AppendEntries.

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "raft/course/practice/exercise_generators.h"
#include "raft/course/practice/quiz.h"
#include "raft/sim/commands/manual_commands.h"
#include "raft/sim/given/given_state.h"

namespace raft::course::practice {

// ---- Which log is possible? ----

namespace {

// Returns the entry with this index and term from any log, or a new one that writes `value`.
Entry FindOrMakeEntry(const ScriptDraft& past, Index index, Term term, std::uint64_t value) {
    for (const NodeId id : past.Ids()) {
        if (past.LogOf(id).Matches({term, index})) return past.LogOf(id).At(index);
    }
    const Operation put{.key = "x", .value = std::to_string(value)};
    return {term, std::make_shared<const Payload>(raft::LogCommand{.operation = put})};
}

// Returns a prefix of a real log in which one entry may have a different term.
std::vector<Entry> ForgeLog(ScriptDraft& past, Rng& rng) {
    std::vector<Entry> log = EntriesOf(past.LogOf(rng.Pick(past.Ids())));
    if (log.size() < 2) return log;
    log.resize(2 + rng.Below(log.size() - 1));
    const std::size_t position = rng.Below(log.size() - 1);
    const Term term_min = position == 0 ? 1 : log[position - 1].term;
    const Term term = term_min + rng.Below(log[position + 1].term - term_min + 1);
    if (term != log[position].term)
        log[position] = FindOrMakeEntry(past, position + 1, term, past.NewValue());
    return log;
}

// A violation of Log Matching: a log agrees with `server` at `index`, but not just before it.
struct Mismatch {
    NodeId server{};
    Index index = 0;
};

// Compares `log`, as the log of `hidden_server`, with those of the other servers.
std::optional<Mismatch> FindMismatch(const ScriptDraft& past, NodeId hidden_server,
                                     const std::vector<Entry>& log) {
    // The figure shows only terms.
    const auto with_terms = [](NodeId id, std::vector<Entry> entries) {
        for (Entry& entry : entries) entry.payload = nullptr;
        return sim::GivenServer{.server = id, .log = std::move(entries)};
    };
    const sim::GivenServer hidden = with_terms(hidden_server, log);
    for (const NodeId id : past.IdsExcept(hidden_server)) {
        const auto rule = sim::FindLogMismatch(hidden, with_terms(id, EntriesOf(past.LogOf(id))));
        if (rule) return Mismatch{id, rule->places.front().index};
    }
    return std::nullopt;
}

// Recreates the servers of `past`, giving `log` to `hidden_server`. With `elected`, their terms,
// votes and roles are those after its election.
void BeginWithLog(ScriptDraft& draft, const ScriptDraft& past, NodeId hidden_server,
                  const std::vector<Entry>& log, const ScriptDraft* elected = nullptr) {
    CreateQuietCluster(draft, past.servers().size());
    for (const NodeId id : past.Ids()) {
        WriteGiven(draft, past, id, id == hidden_server ? log : EntriesOf(past.LogOf(id)), elected);
    }
}

// An impossible log, offered as a wrong answer.
struct Forgery {
    std::vector<Entry> log{};
    Mismatch mismatch{};
    ScriptDraft scene{};
};

// Scene: with this log, the cluster never repairs the difference. Returns nullopt if no State
// Machine Safety violation results.
std::optional<Forgery> PlayForged(const ScriptDraft& past, NodeId hidden_server,
                                  const std::vector<Entry>& log) {
    ScriptDraft initial;
    BeginWithLog(initial, past, hidden_server, log);
    const auto mismatch = FindMismatch(past, hidden_server, log);
    if (!initial.Succeeds("expect violation \"Log Matching\"") || !mismatch) return std::nullopt;
    for (const NodeId leader : past.Ids()) {
        ScriptDraft elected = initial;
        if (!CampaignAndWin(elected, leader)) continue;
        const DraftArgs args = {{"S", hidden_server},
                                {"T", mismatch->server},
                                {"L", leader},
                                {"i", mismatch->index},
                                {"j", mismatch->index - 1}};
        ScriptDraft scene;
        scene.TakeValuesOf(past);
        BeginWithLog(scene, past, hidden_server, log, &elected);
        scene.Do("show logs terms")
            .Do("expect violation \"Log Matching\"")
            .Do("focus log {S} {i} log {T} {i}", args)
            .Say(_("In that case, {S} and {T} would share entry {i} but not entry "
                   "{j}, which violates Log Matching."),
                 args);
        ProposeWrites(scene, leader, 1);
        scene.Run(100);
        if (!scene.Succeeds("expect violation \"State Machine Safety\"")) continue;
        if (scene.LogOf(hidden_server).TermAt(mismatch->index - 1) ==
            scene.LogOf(mismatch->server).TermAt(mismatch->index - 1)) {
            continue;
        }
        scene.Do("expect violation \"State Machine Safety\"")
            .Do("focus log {S} {j} log {T} {j}", args)
            .Say(_("The leader {L} would never check the earlier entries, so entry "
                   "{j} would stay different."),
                 args);
        return Forgery{log, *mismatch, scene};
    }
    return std::nullopt;
}

// Shows the real log and refutes the longest, and so most plausible, wrong answer.
void SayWhyItExists(ScriptDraft& draft, const ScriptDraft& past, NodeId hidden_server,
                    const std::vector<Forgery>& forgeries) {
    const std::vector<Entry> real_log = EntriesOf(past.LogOf(hidden_server));
    const Forgery& longest = *std::max_element(
        forgeries.begin(), forgeries.end(),
        [](const Forgery& a, const Forgery& b) { return a.log.size() < b.log.size(); });
    const DraftArgs args = {{"S", hidden_server},          {"T", longest.mismatch.server},
                            {"i", longest.mismatch.index}, {"j", longest.mismatch.index - 1},
                            {"real", TermsOf(real_log)},   {"wrong", TermsOf(longest.log)}};
    draft.Say(_("By Log Matching, two logs share no entry after their first difference."));
    BeginWithLog(draft, past, hidden_server, real_log);
    draft.Do("show logs terms")
        .Do("expect log {S} {real}", args)
        .Do("focus log {T} {j} log {T} {i}", args)
        .Say(_("The log {wrong} would share entry {i} with {T}, but not entry {j}."), args);
}

// Returns a log with terms that never decrease, in which many entries are those of the servers.
std::vector<Entry> ImitateLog(const ScriptDraft& past, std::size_t length, Rng& rng) {
    const std::vector<NodeId> ids = past.Ids();
    const Term term_max = past.cluster().highest_term();
    NodeId model = rng.Pick(ids);
    std::vector<Entry> log;
    Term term = 1;
    for (Index index = 1; index <= length; ++index) {
        if (rng.OneIn(2)) model = rng.Pick(ids);
        const Term model_term = past.LogOf(model).TermAt(index).value_or(0);
        const bool copies = model_term >= term && (index == 1 || !rng.OneIn(4));
        term = copies ? model_term : std::min<Term>(term + rng.Below(3), term_max);
        log.push_back({term});
    }
    return log;
}

// What a student can see in a log without applying Log Matching. The real log tends to lead in the
// first two: the longest prefix shared with a log in the figure, and the number of new terms.
using LogFeatures = std::array<std::uint64_t, 8>;

LogFeatures FeaturesOf(const std::vector<Entry>& log, const ScriptDraft& past,
                       NodeId hidden_server) {
    std::uint64_t longest_prefix = 0;
    std::uint64_t shared_entries = 0;
    std::uint64_t shares_last_entry = 0;
    std::set<Term> unseen_terms;
    for (const Entry& entry : log) unseen_terms.insert(entry.term);
    for (const NodeId id : past.IdsExcept(hidden_server)) {
        for (const Entry& entry : EntriesOf(past.LogOf(id))) unseen_terms.erase(entry.term);
        std::uint64_t prefix = 0;
        for (Index index = 1; index <= log.size(); ++index) {
            if (!past.LogOf(id).Matches({log[index - 1].term, index})) continue;
            shared_entries += 1;
            if (index == log.size()) shares_last_entry = 1;
            if (prefix + 1 == index) prefix = index;
        }
        longest_prefix = std::max(longest_prefix, prefix);
    }
    std::uint64_t term_sum = 0;
    std::uint64_t term_changes = 0;
    for (std::size_t i = 0; i < log.size(); ++i) {
        term_sum += log[i].term;
        term_changes += i > 0 && log[i].term != log[i - 1].term ? 1U : 0U;
    }
    return {longest_prefix, unseen_terms.size(), shared_entries, shares_last_entry,
            log.size(),     log.back().term,     term_sum,       term_changes};
}

// Returns three logs that violate Log Matching, or none if the real log would stand out. In each
// feature, it should have a random rank among them; hill climbing comes close to those ranks.
std::vector<std::vector<Entry>> ImpossibleLogs(const ScriptDraft& past, NodeId hidden_server,
                                               Rng& rng, bool allows_shortcuts) {
    const std::vector<Entry> real_log = EntriesOf(past.LogOf(hidden_server));
    const LogFeatures real = FeaturesOf(real_log, past, hidden_server);
    std::vector<std::pair<std::vector<Entry>, LogFeatures>> pool;
    std::set<std::string> texts;
    for (int i = 0; i < 300; ++i) {
        const auto log = ImitateLog(past, real_log.size() - 1 + rng.Below(3), rng);
        if (FindMismatch(past, hidden_server, log) && texts.insert(TermsOf(log)).second)
            pool.emplace_back(log, FeaturesOf(log, past, hidden_server));
    }
    if (pool.size() < 6) return {};
    for (std::size_t feature = 0; feature < real.size() && !allows_shortcuts; ++feature) {
        const auto value_of = [&](const auto& log) { return log.second[feature]; };
        const auto [lowest, highest] = std::ranges::minmax(pool, {}, value_of);
        if (real[feature] < value_of(lowest) || real[feature] > value_of(highest) ||
            (feature < 2 && real[feature] == value_of(highest)))
            return {};
    }
    std::array<int, real.size()> wanted_ranks{};  // In halves, because a tie counts half.
    for (int& rank : wanted_ranks) rank = 2 * static_cast<int>(rng.Below(4));
    const auto distance = [&] {  // Of the first three logs in the pool.
        int sum = 0;
        for (std::size_t feature = 0; feature < real.size(); ++feature) {
            int miss = -wanted_ranks[feature];
            for (std::size_t i = 0; i < 3; ++i) {
                const std::uint64_t value = pool[i].second[feature];
                miss += (value < real[feature] ? 1 : 0) + (value <= real[feature] ? 1 : 0);
            }
            sum += miss * miss;
        }
        return sum;
    };
    rng.Shuffle(pool);
    for (std::size_t step = 0; step < 200; ++step) {
        const int distance_before = distance();
        const std::size_t other = 3 + rng.Below(pool.size() - 3);
        std::swap(pool[step % 3], pool[other]);
        if (distance() > distance_before) std::swap(pool[step % 3], pool[other]);
    }
    return {pool[0].first, pool[1].first, pool[2].first};
}

// `logs` are the wrong choices. The interactive form's are not reused: they are limited to logs
// with a refuting scene, which would make the right choice stand out.
void WriteWhichLogCanExist(QuestionWriter& writer, const ScriptDraft& past, NodeId hidden_server,
                           std::vector<std::vector<Entry>> logs, Rng& rng) {
    logs.push_back(EntriesOf(past.LogOf(hidden_server)));
    rng.Shuffle(logs);
    writer.Ask(
        _("The figure shows two of the three servers of a cluster. Which of these could be the "
          "log of {S} at the same time?"),
        {{"S", hidden_server}});
    writer.Show(past.IdsExcept(hidden_server), {});
    writer.Explain(
        _("If two logs have an entry with the same index and term, they are identical up to that "
          "entry (Log Matching, §5.3)."));
    std::vector<Question::Choice> choices;
    for (const std::vector<Entry>& log : logs) {
        const auto mismatch = FindMismatch(past, hidden_server, log);
        choices.push_back({.text = LocalizedText(TermsOf(log)), .is_correct = !mismatch});
        if (!mismatch) continue;
        writer.Explain(_("{log} matches {S} at index {i}, but not at index {j}."),
                       {{"log", TermsOf(log)},
                        {"S", mismatch->server},
                        {"i", mismatch->index},
                        {"j", mismatch->index - 1}});
    }
    writer.ReplaceChoices(std::move(choices));
}

// `hidden_server` and a rival are elected in turn by the third server, and append entries that
// nobody else gets. A wrong log can then agree with the rival's for longer than the real one does.
void DivergeFrom(ScriptDraft& past, Rng& rng, NodeId hidden_server) {
    std::vector<NodeId> others = past.IdsExcept(hidden_server);
    rng.Shuffle(others);
    std::vector<NodeId> leaders = {hidden_server, others[0], others[0]};
    if (rng.OneIn(2)) leaders.push_back(rng.Pick(leaders));
    rng.Shuffle(leaders);
    for (const NodeId leader : leaders) {
        RestartNonFollowers(past);
        PartitionOff(past, {leader, others[1]});
        if (!CampaignAndWin(past, leader)) continue;
        PartitionOff(past, {leader});
        ProposeWrites(past, leader, 1 + rng.Below(leader == hidden_server ? 3 : 2));
        past.Run(30);
    }
    if (rng.OneIn(3)) SimulateUnevenTerm(past, rng, others);
}

}  // namespace

std::optional<Question> AskWhichLogCanExist(Rng& rng, ExerciseParams params) {
    ScriptDraft past = SimulatePast(rng, 3, 1 + params.level);
    const NodeId hidden_server = rng.Pick(past.Ids());
    DivergeFrom(past, rng, hidden_server);
    const std::vector<Entry> real_log = EntriesOf(past.LogOf(hidden_server));
    if (AnyLogEmpty(past) || real_log.size() < 3 || real_log.size() > 6) return std::nullopt;
    for (const NodeId id : past.IdsExcept(hidden_server)) {
        if (past.LogOf(id).last_index() > 7) return std::nullopt;  // Too wide for the screen.
        // A prefix of another log would be too easy.
        if (CommonPrefixLength(past.LogOf(id), past.LogOf(hidden_server)) == real_log.size())
            return std::nullopt;
    }
    const auto impossible_logs = ImpossibleLogs(past, hidden_server, rng, params.allows_shortcuts);
    if (impossible_logs.empty()) return std::nullopt;
    RestartNonFollowers(past);

    std::vector<std::string> texts = {TermsOf(real_log)};
    std::vector<Forgery> forgeries;
    for (int tries = 0; tries < 32 && forgeries.size() < 3; ++tries) {
        const std::vector<Entry> log = ForgeLog(past, rng);
        const bool is_duplicate =
            std::find(texts.begin(), texts.end(), TermsOf(log)) != texts.end();
        if (log.size() < 2 || is_duplicate) continue;
        auto forgery = PlayForged(past, hidden_server, log);
        if (!forgery) continue;
        texts.push_back(TermsOf(log));
        forgeries.push_back(*std::move(forgery));
    }
    if (forgeries.size() < 2) return std::nullopt;

    ScriptDraft draft;
    CreateQuietCluster(draft, past.servers().size());
    for (const NodeId id : past.IdsExcept(hidden_server))
        WriteGiven(draft, past, id, EntriesOf(past.LogOf(id)));
    const DraftArg server_arg = {"S", hidden_server};
    draft.Do("crash {S}", {server_arg})
        .Do("show logs terms")
        .Do("focus {S}", {server_arg})
        .Say(_("{S} is down, and its log is hidden."), {server_arg})
        .Ask(_("Which of these could be its log?"));
    std::vector<TextChoice> choices = {{LocalizedText(TermsOf(real_log))}};
    for (const Forgery& forgery : forgeries) {
        choices.push_back({LocalizedText(TermsOf(forgery.log)), "suppose " + TermsOf(forgery.log)});
        draft.AddScene(choices.back().refutation_scene_name, forgery.scene);
    }
    rng.Shuffle(choices);
    QuestionWriter writer(draft);
    writer.OfferTexts(choices);
    WriteWhichLogCanExist(writer, past, hidden_server, impossible_logs, rng);
    SayWhyItExists(draft, past, hidden_server, forgeries);
    return writer.Finish();
}

// ---- How does the follower reply? ----

namespace {

struct InFlightAppend {
    NodeId from{};
    NodeId to{};
    Term term = 0;
    AppendEntries append{};
};

// The follower's reply and its resulting log.
struct Response {
    bool success = false;
    std::vector<Entry> log{};

    [[nodiscard]] LocalizedText Text() const {
        return Localize(success ? _("Success; log {log}") : _("Failure; log {log}"),
                        {{"log", TermsOf(log)}});
    }
};

// The cases of the receiver's rules. The last three are accepted.
enum class AppendCase : std::uint8_t { kTooShort, kConflict, kAppended, kReplaced, kDuplicate };
constexpr std::size_t kAppendCases = 5;

// The follower's actual response.
struct AppendOutcome {
    Response response{};
    AppendCase rule_case{};
    Index kept_count = 0;  // How many of its entries it keeps.
};

// Returns the AppendEntries in flight, or nullopt unless it is the only message between the two.
std::optional<InFlightAppend> AppendBetween(const ScriptDraft& draft, NodeId leader,
                                            NodeId follower) {
    std::optional<InFlightAppend> request;
    for (const sim::InFlightMessage* const flight : draft.cluster().network().InFlight()) {
        const Message& message = flight->message;
        const bool to_follower = message.from == leader && message.to == follower;
        if (!to_follower && (message.from != follower || message.to != leader)) continue;
        const auto* const append = std::get_if<AppendEntries>(&message.body);
        if (!to_follower || request || append == nullptr) return std::nullopt;
        request = InFlightAppend{leader, follower, message.term, *append};
    }
    // With prevLogIndex 0 there is no consistency check to ask about.
    return request && request->append.prev_log.index > 0 ? request : std::nullopt;
}

void DeliverAppend(ScriptDraft& draft, const InFlightAppend& request) {
    draft.Do("run until delivered AppendEntries {L} {F}", {{"L", request.from}, {"F", request.to}})
        .Run(3);  // Its reply is then on the way.
}

std::optional<AppendOutcome> OutcomeOf(const ScriptDraft& draft, const InFlightAppend& request) {
    ScriptDraft after_delivery = draft.Fork();
    DeliverAppend(after_delivery, request);
    for (const sim::InFlightMessage* const flight : after_delivery.cluster().network().InFlight()) {
        const auto* const reply = std::get_if<AppendEntriesReply>(&flight->message.body);
        if (reply == nullptr || flight->message.from != request.to) continue;
        const Log& log_before = draft.LogOf(request.to);
        const Log& log_after = after_delivery.LogOf(request.to);
        const Index kept_count = CommonPrefixLength(log_before, log_after);
        using enum AppendCase;
        AppendCase rule_case = kept_count < log_after.last_index() ? kAppended : kDuplicate;
        if (kept_count < log_before.last_index()) rule_case = kReplaced;
        if (!reply->success)
            rule_case =
                log_before.last_index() < request.append.prev_log.index ? kTooShort : kConflict;
        return AppendOutcome{{reply->success, EntriesOf(log_after)}, rule_case, kept_count};
    }
    return std::nullopt;
}

// Returns the responses that common misconceptions predict.
std::vector<Response> MisconceivedResponses(const ScriptDraft& draft, const InFlightAppend& request,
                                            bool was_rejected) {
    const std::vector<Entry> follower_log = EntriesOf(draft.LogOf(request.to));
    const std::size_t prev_index =
        std::min<std::size_t>(request.append.prev_log.index, follower_log.size());
    const auto [truncated, overwritten, appended] =
        MisconceivedAppends(follower_log, prev_index, request.append.entries);
    std::vector<Response> misconceptions = {
        {false, follower_log},  // It rejects anything unexpected.
        {true, follower_log},   // It accepts but keeps its log unchanged.
        {true, truncated},     {true, appended}, {true, overwritten},
    };
    // It rejects and truncates its log.
    if (was_rejected) {
        const auto kept_count =
            static_cast<std::ptrdiff_t>(std::max<std::size_t>(prev_index, 1) - 1);
        misconceptions.push_back(
            {false, {follower_log.begin(), follower_log.begin() + kept_count}});
    }
    return misconceptions;
}

// Scene: the follower accepts and has the log of `misconception`. Returns nullopt if nothing goes
// wrong.
std::optional<ScriptDraft> PlayWrongSuccess(const ScriptDraft& question_draft,
                                            const InFlightAppend& request,
                                            const Response& misconception) {
    const DraftArgs args = {{"L", request.from},
                            {"F", request.to},
                            {"log", LogAsScript(misconception.log)},
                            {"terms", TermsOf(misconception.log)}};
    ScriptDraft scene = question_draft.Fork();
    scene.Do("drop AppendEntries {L} -> {F} all", args);
    if (TermsOf(misconception.log) != TermsOf(EntriesOf(question_draft.LogOf(request.to)))) {
        scene.Do("pause {F}", args).Do("edit {F} log {log}", args).Do("resume {F}", args);
    }
    AppendEntriesReply reply;
    reply.success = true;
    reply.prev_log_index = request.append.prev_log.index;
    reply.match_index = reply.prev_log_index + request.append.entries.size();
    reply.last_log_index = misconception.log.size();
    reply.round = request.append.round;
    scene.Do(sim::Print(sim::Inject{Message{request.to, request.from, request.term, reply}}))
        .Do("focus {F}", args)
        .Say(_("Suppose that, unlike in Raft, {F} replies with success and its log is {terms}."),
             args)
        .Do("deliver AppendEntriesReply {F} -> {L}", args);
    ProposeWrites(scene, request.from, 1);
    scene.Run(50).Do("heartbeat {L}", args).Run(20);
    if (!scene.valid()) return std::nullopt;
    if (scene.Succeeds("expect violation \"State Machine Safety\"")) {
        scene.Do("expect violation \"State Machine Safety\"")
            .Do("focus {L} {F}", args)
            .Say(_("{L} concludes that the logs match, and the two servers apply "
                   "different entries."),
                 args);
        return scene;
    }
    const std::string terms = TermsOf(EntriesOf(scene.LogOf(request.to)));
    ScriptDraft later = scene.Fork();
    later.Run(200);
    if (TermsOf(EntriesOf(later.LogOf(request.to))) != terms) return std::nullopt;
    if (TermsOf(EntriesOf(later.LogOf(request.from))) == terms) return std::nullopt;
    scene.Do("expect log {F} {terms}", {{"F", request.to}, {"terms", terms}})
        .Do("focus {L} {F}", args)
        .Say(_("{L} concludes that the logs match, so {F} never receives the missing entries."),
             args);
    return scene;
}

// Scene: the message arrives, and the follower does not reject it in the way that was claimed.
ScriptDraft PlayWrongFailure(const ScriptDraft& question_draft, const InFlightAppend& request,
                             const Response& correct_response) {
    ScriptDraft scene = question_draft.Fork();
    const DraftArgs args = {{"F", request.to},
                            {"p", request.append.prev_log.index},
                            {"terms", TermsOf(correct_response.log)}};
    DeliverAppend(scene, request);
    scene.Do("expect log {F} {terms}", args).Do("focus {F}", args);
    scene.Say(
        correct_response.success
            ? _("The logs match up to entry {p}, so there is no reason to reject the request.")
            : _("{F} rejects the request and deletes nothing. It does not know yet where "
                "the logs diverge."),
        args);
    return scene;
}

// Describes the request, and asks the question.
void AskForResponse(ScriptDraft& draft, const InFlightAppend& request) {
    const DraftArgs args = {
        {"L", request.from},
        {"F", request.to},
        {"p", request.append.prev_log.index},
        {"t", request.append.prev_log.term},
        {"sent", TermsOf({request.append.entries.begin(), request.append.entries.end()})}};
    draft.Do("show ring logs links terms").Do("focus AppendEntries {L} -> {F}", args);
    draft.Say(request.append.entries.empty()
                  ? _("{L} sends {F} a heartbeat with prevLogIndex {p} and prevLogTerm {t}.")
                  : _("{L} sends {F} AppendEntries with prevLogIndex {p}, prevLogTerm {t} and the "
                      "entries {sent}."),
              args);
    draft.Ask(_("How does {F} reply, and what is its log afterwards?"), args);
}

struct AppendCaseTexts {
    MsgId narration;    // In the exercise.
    MsgId explanation;  // In the multiple-choice form.
};
constexpr AppendCaseTexts kAppendCaseTexts[kAppendCases] = {
    {_("{F} rejects the request, because it has no entry {p}. Its log is unchanged."),
     _("The follower has no entry at index {p}.")},
    {_("{F} rejects the request, because its entry {p} has term {t}. Its log is unchanged."),
     _("The follower's entry at index {p} has term {t}, not {q}.")},
    {_("{F} accepts the request, because entry {p} matches. Its log grows by {more}."),
     _("No entry conflicts, and it appends those that it lacks (Figure 2, AppendEntries, step "
       "4).")},
    {_("{F} accepts the request. The logs match up to entry {a}, and it replaces the rest."),
     _("Its entry at index {i} conflicts with a new one, so it deletes its entries from there on "
       "and appends the new ones (Figure 2, AppendEntries, steps 3 and 4).")},
    {_("{F} accepts the request. It contains nothing new, so the log is unchanged."),
     _("The request is a delayed duplicate. No entry conflicts, so nothing may be deleted "
       "(Figure 2, AppendEntries, step 3).")},
};

// Explains the outcome in both forms of the question. Also delivers the request in `draft`.
void ExplainOutcome(QuestionWriter& writer, ScriptDraft& draft, const InFlightAppend& request,
                    const AppendOutcome& outcome) {
    const EntryId prev = request.append.prev_log;
    const DraftArgs args = {{"F", request.to},
                            {"p", prev.index},
                            {"q", prev.term},
                            {"t", draft.LogOf(request.to).TermAt(prev.index).value_or(0)},
                            {"a", outcome.kept_count},
                            {"i", outcome.kept_count + 1},
                            {"more", outcome.response.log.size() - outcome.kept_count},
                            {"log", TermsOf(outcome.response.log)}};
    const auto rule_case = static_cast<std::size_t>(outcome.rule_case);
    if (outcome.response.success) {
        writer.Explain(
            _("The follower's entry at index {p} has term {q}, so it accepts the request."), args);
    }
    writer.Explain(kAppendCaseTexts[rule_case].explanation, args);
    if (!outcome.response.success) {
        writer.Explain(
            _("It rejects the request and deletes nothing (Figure 2, AppendEntries, step 2)."));
    }
    DeliverAppend(draft, request);
    draft.Do("expect log {F} {log}", args)
        .Do("focus {F}", args)
        .Say(kAppendCaseTexts[rule_case].narration, args);
}

void WriteWhatItAnswers(QuestionWriter& writer, const ScriptDraft& question_draft,
                        const InFlightAppend& request, const Response& correct_response,
                        std::uint64_t seed) {
    const AppendEntries& append = request.append;
    const std::vector<Entry> follower_log = EntriesOf(question_draft.LogOf(request.to));
    if (follower_log.empty()) return writer.OmitMultipleChoice();
    writer.Ask(append.entries.empty()
                   ? _("{F} receives an AppendEntries from {L} with term {t}, prevLogIndex {p}, "
                       "prevLogTerm {q} and no entries.")
                   : _("{F} receives an AppendEntries from {L} with term {t}, prevLogIndex {p}, "
                       "prevLogTerm {q} and the entries {sent}."),
               {{"L", request.from},
                {"F", request.to},
                {"t", request.term},
                {"p", append.prev_log.index},
                {"q", append.prev_log.term},
                {"sent", TermsOf({append.entries.begin(), append.entries.end()})}});
    writer.Ask(_("How does {F} reply, and what is its log afterwards?"), {{"F", request.to}});
    // The leader's log would give the answer away.
    writer.Show({request.to}, {Column::kRole, Column::kCurrentTerm});

    // Each reply occurs in two choices, so that counting them does not reveal the right one.
    const std::size_t prev_index =
        std::min<std::size_t>(append.prev_log.index, follower_log.size());
    const MisconceivedLogs wrong_logs =
        MisconceivedAppends(follower_log, prev_index, append.entries);
    const auto before_prev = follower_log.begin() + static_cast<std::ptrdiff_t>(prev_index - 1);
    std::vector<Response> responses = {{false, follower_log},
                                       {false, {follower_log.begin(), before_prev}},
                                       {true, wrong_logs.truncated}};
    for (const auto& log : {correct_response.success ? correct_response.log : wrong_logs.truncated,
                            wrong_logs.overwritten, wrong_logs.appended, follower_log}) {
        if (responses.size() == 3 && TermsOf(log) != TermsOf(wrong_logs.truncated))
            responses.push_back({true, log});
    }
    if (responses.size() < 4) return writer.OmitMultipleChoice();
    Rng(seed).Shuffle(responses);
    std::vector<Question::Choice> choices;
    for (const Response& response : responses) {
        choices.push_back(
            {.text = response.Text(), .is_correct = response.Text() == correct_response.Text()});
    }
    writer.ReplaceChoices(std::move(choices));
}

std::optional<Question> AskAboutResponse(ScriptDraft& draft, Rng& rng,
                                         const InFlightAppend& request, std::uint64_t seed) {
    const auto outcome = OutcomeOf(draft, request);
    if (!outcome || outcome->response.log.empty() || request.append.entries.size() > 2)
        return std::nullopt;
    const Response& correct_response = outcome->response;
    AskForResponse(draft, request);
    std::vector<Response> misconceptions =
        MisconceivedResponses(draft, request, !correct_response.success);
    rng.Shuffle(misconceptions);
    std::vector<TextChoice> choices = {{correct_response.Text()}};
    for (const Response& misconception : misconceptions) {
        const bool is_duplicate =
            std::ranges::count(choices, misconception.Text(), &TextChoice::text) > 0;
        if (is_duplicate || misconception.log.empty() || choices.size() == 4) continue;
        const auto scene = misconception.success
                               ? PlayWrongSuccess(draft, request, misconception)
                               : PlayWrongFailure(draft, request, correct_response);
        if (!scene) continue;
        choices.push_back(
            {misconception.Text(), (misconception.success ? "suppose yes: " : "suppose no: ") +
                                       TermsOf(misconception.log)});
        draft.AddScene(choices.back().refutation_scene_name, *scene);
    }
    if (choices.size() < 3) return std::nullopt;
    rng.Shuffle(choices);
    QuestionWriter writer(draft);
    writer.OfferTexts(choices);
    WriteWhatItAnswers(writer, draft, request, correct_response, seed);
    ExplainOutcome(writer, draft, request, *outcome);
    return writer.Finish();
}

// Delays a duplicate AppendEntries until the follower has later entries.
void DelayDuplicate(ScriptDraft& draft, Rng& rng, NodeId leader, NodeId follower,
                    bool is_heartbeat) {
    const DraftArgs args = {{"L", leader}, {"F", follower}};
    draft.Run(150);
    if (is_heartbeat) {
        draft.Do("heartbeat {L}", args).Run(1);
    } else {
        ProposeWrites(draft, leader, 1);
        draft.Do("run until sent AppendEntries {L} {F}", args);
    }
    draft.Do("duplicate AppendEntries {L} -> {F}", args)
        .Do("delay AppendEntries {L} -> {F} last 100ms", args);
    ProposeWrites(draft, leader, 1 + rng.Below(2));
    draft.Run(70);
}

}  // namespace

std::optional<Question> AskWhatItAnswers(Rng& rng, ExerciseParams params) {
    const auto wanted_case = static_cast<AppendCase>(params.outcome_selector % kAppendCases);
    ScriptDraft draft = DraftFromFinalState(SimulatePast(rng, 3, 1 + params.level));
    draft.Do("hold leader timers").Do("set reorder on");
    const NodeId leader = rng.Pick(draft.Ids());
    if (!CampaignAndWin(draft, leader)) return std::nullopt;
    std::vector<NodeId> followers = draft.IdsExcept(leader);
    rng.Shuffle(followers);
    // Whether a request has entries must not tell whether it is rejected.
    const bool is_heartbeat = params.outcome_selector / kAppendCases % 2 == 0;
    if (wanted_case == AppendCase::kDuplicate) {
        DelayDuplicate(draft, rng, leader, followers.front(), is_heartbeat);
        const auto request = AppendBetween(draft, leader, followers.front());
        return request ? AskAboutResponse(draft, rng, *request, params.seed) : std::nullopt;
    }
    if (wanted_case == AppendCase::kTooShort ||
        (wanted_case == AppendCase::kConflict && !is_heartbeat)) {
        // The leader's first request has no entries, so let the next one probe the log.
        for (const NodeId id : followers)
            draft.Do("drop AppendEntries {L} -> {F} all", {{"L", leader}, {"F", id}});
        ProposeWrites(draft, leader, 1);
    } else {
        ProposeWrites(draft, leader, rng.Below(3));
    }
    ScriptDraft preview = draft.Fork();
    for (Micros elapsed = 0; elapsed <= 60; elapsed += 6) {
        for (const NodeId follower : followers) {
            const auto request = AppendBetween(preview, leader, follower);
            const auto outcome = request ? OutcomeOf(preview, *request) : std::nullopt;
            if (!outcome || outcome->rule_case != wanted_case) continue;
            if (elapsed > 0) draft.Run(elapsed);
            return AskAboutResponse(draft, rng, *request, params.seed);
        }
        preview.Run(6);
    }
    return std::nullopt;
}

}  // namespace raft::course::practice
