// Exercise generators about Log Matching and a follower's handling of AppendEntries.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "raft/course/practice/exercise_generators.h"
#include "raft/course/quiz.h"
#include "raft/sim/script/manual_commands.h"

namespace raft::course::practice {

// ---- Which log can it have held? ----

namespace {

// Returns the entry with this index and term from any log, or a new one that writes `value`.
Entry EntryThere(const ScriptDraft& past, Index index, Term term, std::uint64_t value) {
    for (const NodeId id : past.Ids()) {
        if (past.LogOf(id).Matches({term, index})) return past.LogOf(id).At(index);
    }
    const Operation put{.key = "x", .value = std::to_string(value)};
    return {term, std::make_shared<const Payload>(raft::LogCommand{.operation = put})};
}

// Returns a prefix of a real log in which one entry may have a different term.
std::vector<Entry> Forged(ScriptDraft& past, Rng& rng) {
    std::vector<Entry> log = EntriesOf(past.LogOf(rng.Pick(past.Ids())));
    if (log.size() < 2) return log;
    log.resize(2 + rng.Below(log.size() - 1));
    const std::size_t position = rng.Below(log.size() - 1);
    const Term least = position == 0 ? 1 : log[position - 1].term;
    const Term term = least + rng.Below(log[position + 1].term - least + 1);
    if (term != log[position].term)
        log[position] = EntryThere(past, position + 1, term, past.NewValue());
    return log;
}

// A Log Matching violation: two logs agree at index `same` but not at `different`, just before it.
struct Clashing {
    NodeId other{};
    Index same = 0;
    Index different = 0;
};

std::optional<Clashing> ClashIn(const ScriptDraft& draft, NodeId lost) {
    const Log& log = draft.LogOf(lost);
    for (const NodeId other : draft.Ids()) {
        const Log& theirs = draft.LogOf(other);
        for (Index index = 2; index <= std::min(log.last_index(), theirs.last_index()); ++index) {
            const bool same = log.TermAt(index) == theirs.TermAt(index);
            if (!same || log.TermAt(index - 1) == theirs.TermAt(index - 1)) continue;
            return Clashing{other, index, index - 1};
        }
    }
    return std::nullopt;
}

// Recreates the servers of `past`, giving `log` to `lost`. `leader`, if any, becomes leader.
void BeginWithLog(ScriptDraft& draft, const ScriptDraft& past, NodeId lost,
                  const std::vector<Entry>& log, std::optional<NodeId> leader = {}) {
    BeginWith(draft, past.servers().size());
    for (const NodeId id : past.Ids()) {
        WriteGiven(draft, past, id, id == lost ? log : EntriesOf(past.LogOf(id)), id == leader);
    }
}

// An impossible log, offered as a wrong answer.
struct Forgery {
    std::vector<Entry> log{};
    Clashing mismatch{};
    ScriptDraft scene{};
};

// Scene: with this log, the cluster never repairs the difference. Returns nullopt if no State
// Machine Safety violation results.
std::optional<Forgery> PlayForged(const ScriptDraft& past, NodeId lost,
                                  const std::vector<Entry>& log) {
    ScriptDraft beginning;
    BeginWithLog(beginning, past, lost, log);
    const auto mismatch = ClashIn(beginning, lost);
    if (!beginning.Succeeds("expect violation \"Log Matching\"") || !mismatch) return std::nullopt;
    for (const NodeId leader : past.Ids()) {
        if (ScriptDraft trial = beginning; !CampaignAndWin(trial, leader)) continue;
        const DraftArgs args = {{"S", lost},
                                {"T", mismatch->other},
                                {"L", leader},
                                {"i", mismatch->same},
                                {"j", mismatch->different}};
        ScriptDraft scene;
        scene.TakeValuesOf(past);
        BeginWithLog(scene, past, lost, log, leader);
        scene.Do("show logs terms")
            .Do("expect violation \"Log Matching\"")
            .Do("focus log {S} {i} log {T} {i}", args)
            .Do(SayScriptLine(_("In that case, {S} and {T} would share entry {i} but not entry "
                                "{j}, which violates Log Matching.")),
                args);
        ProposeWrites(scene, leader, 1);
        scene.Run(100);
        if (!scene.Succeeds("expect violation \"State Machine Safety\"")) continue;
        if (scene.LogOf(lost).TermAt(mismatch->different) ==
            scene.LogOf(mismatch->other).TermAt(mismatch->different)) {
            continue;
        }
        scene.Do("expect violation \"State Machine Safety\"")
            .Do("focus log {S} {j} log {T} {j}", args)
            .Do(SayScriptLine(_("The leader {L} would never check the earlier entries, so entry "
                                "{j} would stay different.")),
                args);
        return Forgery{log, *mismatch, scene};
    }
    return std::nullopt;
}

// Shows the real log and refutes the longest, and so most plausible, wrong answer.
void SayWhyItExists(ScriptDraft& draft, const ScriptDraft& past, NodeId lost,
                    const std::vector<Forgery>& forgeries) {
    const std::vector<Entry> real = EntriesOf(past.LogOf(lost));
    const Forgery& tempting = *std::max_element(
        forgeries.begin(), forgeries.end(),
        [](const Forgery& a, const Forgery& b) { return a.log.size() < b.log.size(); });
    const DraftArgs args = {{"S", lost},
                            {"T", tempting.mismatch.other},
                            {"i", tempting.mismatch.same},
                            {"j", tempting.mismatch.different},
                            {"real", TermsOf(real)},
                            {"wrong", TermsOf(tempting.log)}};
    BeginWithLog(draft, past, lost, real);
    draft.Do("show logs terms")
        .Do("expect log {S} {real}", args)
        .Do("focus {S}", args)
        .Do(SayScriptLine(
            _("By Log Matching, two logs share no entry after their first difference.")))
        .Do("focus log {T} {j} log {T} {i}", args)
        .Do(SayScriptLine(_("The log {wrong} would share entry {i} with {T}, but not entry {j}.")),
            args);
}

}  // namespace

std::optional<ScriptDraft> AskWhichLogCanExist(Rng& rng, ExerciseParams params) {
    ScriptDraft past = SimulatePast(rng, 3, 2 + params.level);
    const NodeId lost = rng.Pick(past.Ids());
    const std::vector<Entry> real = EntriesOf(past.LogOf(lost));
    if (AnyLogEmpty(past) || real.size() < 2) return std::nullopt;
    for (const NodeId id : past.Ids()) {
        // A prefix of another log would be too easy.
        const bool like = CommonPrefixLength(past.LogOf(id), past.LogOf(lost)) == real.size();
        if (id != lost && like) return std::nullopt;
    }
    RestartNonFollowers(past);

    std::vector<std::string> texts = {TermsOf(real)};
    std::vector<Forgery> forgeries;
    for (int tries = 0; tries < 8 && forgeries.size() < 3; ++tries) {
        const std::vector<Entry> log = Forged(past, rng);
        const bool known = std::find(texts.begin(), texts.end(), TermsOf(log)) != texts.end();
        if (log.size() < 2 || known) continue;
        auto forgery = PlayForged(past, lost, log);
        if (!forgery) continue;
        texts.push_back(TermsOf(log));
        forgeries.push_back(*std::move(forgery));
    }
    if (forgeries.size() < 2) return std::nullopt;

    ScriptDraft draft;
    BeginWith(draft, past.servers().size());
    for (const NodeId id : past.Ids()) {
        if (id != lost) WriteGiven(draft, past, id, EntriesOf(past.LogOf(id)));
    }
    const DraftArg name = {"S", lost};
    draft.Do("crash {S}", {name})
        .Do("show logs terms")
        .Do("focus {S}", {name})
        .Do(SayScriptLine(_("{S} is down, and its log is hidden.")), {name})
        .Do(AskScriptLine(_("Which of these could be its log?")));
    rng.Shuffle(texts);
    for (const std::string& text : texts) {
        const bool right = text == TermsOf(real);
        draft.Do(
            right ? "choice \"{log}\" right" : "choice \"{log}\" wrong shows \"suppose {log}\"",
            {{"log", text}});
    }
    for (const Forgery& forgery : forgeries) {
        draft.Scene("suppose " + TermsOf(forgery.log), forgery.scene);
    }
    SayWhyItExists(draft, past, lost, forgeries);
    return draft;
}

// ---- What does it answer? ----

namespace {

// An AppendEntries in flight.
struct InFlightAppend {
    NodeId from{};
    NodeId to{};
    Term term = 0;
    AppendEntries append{};
};

// The follower's reply and its resulting log.
struct Response {
    bool yes = false;
    std::vector<Entry> log{};
};

// Returns the AppendEntries in flight, or nullopt unless it is the only message between the two.
std::optional<InFlightAppend> PostBetween(const ScriptDraft& draft, NodeId leader,
                                          NodeId follower) {
    std::optional<InFlightAppend> post;
    for (const sim::InFlightMessage* const flight : draft.cluster().network().InFlight()) {
        const Message& message = flight->message;
        const bool there = message.from == leader && message.to == follower;
        if (!there && (message.from != follower || message.to != leader)) continue;
        const auto* const append = std::get_if<AppendEntries>(&message.body);
        if (!there || post || append == nullptr) return std::nullopt;
        post = InFlightAppend{leader, follower, message.term, *append};
    }
    // With prevLogIndex 0 there is no consistency check to ask about.
    return post && post->append.prev_log.index > 0 ? post : std::nullopt;
}

void LetArrive(ScriptDraft& draft, const InFlightAppend& post) {
    draft.Do("run until delivered AppendEntries {L} {F}", {{"L", post.from}, {"F", post.to}})
        .Run(3);  // Its disk write takes 1 ms.
}

std::optional<Response> ResponseTo(const ScriptDraft& draft, const InFlightAppend& post) {
    ScriptDraft later = draft.Fork();
    LetArrive(later, post);
    for (const sim::InFlightMessage* const flight : later.cluster().network().InFlight()) {
        const auto* const reply = std::get_if<AppendEntriesReply>(&flight->message.body);
        if (reply == nullptr || flight->message.from != post.to) continue;
        return Response{reply->success, EntriesOf(later.LogOf(post.to))};
    }
    return std::nullopt;
}

// Returns the responses that common misconceptions predict.
std::vector<Response> BeliefsAbout(const ScriptDraft& draft, const InFlightAppend& post,
                                   bool refused) {
    const std::vector<Entry> own = EntriesOf(draft.LogOf(post.to));
    const std::size_t prev = std::min<std::size_t>(post.append.prev_log.index, own.size());
    const auto [cut, replaced, added] = MisconceivedAppends(own, prev, post.append.entries);
    std::vector<Response> beliefs = {
        {false, own},  // It rejects anything unexpected.
        {true, own},   // It accepts but keeps its log unchanged.
        {true, cut},  {true, added}, {true, replaced},
    };
    // It rejects and truncates its log.
    if (refused) {
        const auto kept = static_cast<std::ptrdiff_t>(std::max<std::size_t>(prev, 1) - 1);
        beliefs.push_back({false, {own.begin(), own.begin() + kept}});
    }
    return beliefs;
}

// Scene: the follower accepts and has the log of `belief`. Returns nullopt if nothing goes wrong.
std::optional<ScriptDraft> PlayYes(const ScriptDraft& asked, const InFlightAppend& post,
                                   const Response& belief) {
    const DraftArgs args = {{"L", post.from},
                            {"F", post.to},
                            {"log", LogAsScript(belief.log)},
                            {"terms", TermsOf(belief.log)}};
    ScriptDraft scene = asked.Fork();
    scene.Do("drop AppendEntries {L} -> {F} all", args);
    if (TermsOf(belief.log) != TermsOf(EntriesOf(asked.LogOf(post.to)))) {
        scene.Do("pause {F}", args).Do("edit {F} log {log}", args).Do("resume {F}", args);
    }
    AppendEntriesReply reply;
    reply.success = true;
    reply.prev_log_index = post.append.prev_log.index;
    reply.match_index = reply.prev_log_index + post.append.entries.size();
    reply.last_log_index = belief.log.size();
    reply.round = post.append.round;
    scene.Do(sim::Print(sim::Inject{Message{post.to, post.from, post.term, reply}}))
        .Do("focus {F}", args)
        .Do(SayScriptLine(_(
                "Suppose that, unlike in Raft, {F} replies with success and its log is {terms}.")),
            args)
        .Do("deliver AppendEntriesReply {F} -> {L}", args);
    ProposeWrites(scene, post.from, 1);
    scene.Run(50).Do("heartbeat {L}", args).Run(20);
    if (!scene.valid()) return std::nullopt;
    if (scene.Succeeds("expect violation \"State Machine Safety\"")) {
        scene.Do("expect violation \"State Machine Safety\"")
            .Do("focus {L} {F}", args)
            .Do(SayScriptLine(_("{L} concludes that the logs match, and the two servers apply "
                                "different entries.")),
                args);
        return scene;
    }
    const std::string terms = TermsOf(EntriesOf(scene.LogOf(post.to)));
    ScriptDraft later = scene.Fork();
    later.Run(200);
    if (TermsOf(EntriesOf(later.LogOf(post.to))) != terms) return std::nullopt;
    if (TermsOf(EntriesOf(later.LogOf(post.from))) == terms) return std::nullopt;
    scene.Do("expect log {F} {terms}", {{"F", post.to}, {"terms", terms}})
        .Do("focus {L} {F}", args)
        .Do(SayScriptLine(
                _("{L} concludes that the logs match, so {F} never receives the missing entries.")),
            args);
    return scene;
}

// Scene: the message arrives, and the follower does not reject it in the way that was claimed.
ScriptDraft PlayNo(const ScriptDraft& asked, const InFlightAppend& post, const Response& right) {
    ScriptDraft scene = asked.Fork();
    const DraftArgs args = {
        {"F", post.to}, {"p", post.append.prev_log.index}, {"terms", TermsOf(right.log)}};
    LetArrive(scene, post);
    scene.Do("expect log {F} {terms}", args).Do("focus {F}", args);
    if (right.yes) {
        scene.Do(
            SayScriptLine(
                _("The logs match up to entry {p}, so there is no reason to reject the request.")),
            args);
    } else {
        scene.Do(SayScriptLine(_("{F} rejects the request and deletes nothing. It does not know "
                                 "yet where the logs diverge.")),
                 args);
    }
    return scene;
}

// What the message says, and the question.
void AskForResponse(ScriptDraft& draft, const InFlightAppend& post) {
    const DraftArgs args = {
        {"L", post.from},
        {"F", post.to},
        {"p", post.append.prev_log.index},
        {"t", post.append.prev_log.term},
        {"sent", TermsOf({post.append.entries.begin(), post.append.entries.end()})}};
    draft.Do("show ring logs links terms").Do("focus AppendEntries {L} -> {F}", args);
    if (post.append.entries.empty()) {
        draft.Do(SayScriptLine(
                     _("{L} sends {F} a heartbeat with prevLogIndex {p} and prevLogTerm {t}.")),
                 args);
    } else {
        draft.Do(SayScriptLine(_("{L} sends {F} AppendEntries with prevLogIndex {p}, prevLogTerm "
                                 "{t} and the entries {sent}.")),
                 args);
    }
    draft.Do(AskScriptLine(_("How does {F} reply, and what is its log afterwards?")), args);
}

void SayResponse(ScriptDraft& draft, const InFlightAppend& post, const Response& right) {
    const Log own = draft.LogOf(post.to);
    const EntryId prev = post.append.prev_log;
    LetArrive(draft, post);
    const Index agreed = CommonPrefixLength(own, draft.LogOf(post.to));
    const DraftArgs args = {{"F", post.to},
                            {"p", prev.index},
                            {"t", own.TermAt(prev.index).value_or(0)},
                            {"a", agreed},
                            {"more", draft.LogOf(post.to).last_index() - agreed},
                            {"log", TermsOf(right.log)}};
    draft.Do("expect log {F} {log}", args).Do("focus {F}", args);
    if (!right.yes && own.last_index() < prev.index) {
        draft.Do(
            SayScriptLine(
                _("{F} rejects the request, because it has no entry {p}. Its log is unchanged.")),
            args);
    } else if (!right.yes) {
        draft.Do(SayScriptLine(_("{F} rejects the request, because its entry {p} has term {t}. Its "
                                 "log is unchanged.")),
                 args);
    } else if (agreed < own.last_index()) {
        draft.Do(SayScriptLine(_("{F} accepts the request. The logs match up to entry {a}, and it "
                                 "replaces the rest.")),
                 args);
    } else if (agreed < draft.LogOf(post.to).last_index()) {
        draft.Do(
            SayScriptLine(
                _("{F} accepts the request, because entry {p} matches. Its log grows by {more}.")),
            args);
    } else {
        draft.Do(SayScriptLine(_(
                     "{F} accepts the request. It contains nothing new, so the log is unchanged.")),
                 args);
    }
}

std::optional<ScriptDraft> WriteResponses(ScriptDraft draft, Rng& rng, const InFlightAppend& post) {
    const auto right = ResponseTo(draft, post);
    if (!right || right->log.empty() || post.append.entries.size() > 2) return std::nullopt;
    AskForResponse(draft, post);
    const ScriptDraft asked = draft;
    const auto said = [](const Response& each) {
        return FormatLine(each.yes ? LocalizedLine("{text}", _("Success; log {log}"))
                                   : LocalizedLine("{text}", _("Failure; log {log}")),
                          {{"log", TermsOf(each.log)}});
    };
    std::vector<Response> beliefs = BeliefsAbout(draft, post, !right->yes);
    rng.Shuffle(beliefs);
    std::vector<std::string> texts = {said(*right)};
    std::vector<std::string> lines = {texts.front() + " right"};
    for (const Response& belief : beliefs) {
        const std::string text = said(belief);
        const bool known = std::find(texts.begin(), texts.end(), text) != texts.end();
        if (known || belief.log.empty() || texts.size() == 4) continue;
        const auto scene = belief.yes ? PlayYes(asked, post, belief) : PlayNo(asked, post, *right);
        if (!scene) continue;
        const std::string name =
            (belief.yes ? "suppose yes: " : "suppose no: ") + TermsOf(belief.log);
        texts.push_back(text);
        lines.push_back(text + " wrong shows " + sim::PrintText(name));
        draft.Scene(name, *scene);
    }
    if (lines.size() < 3) return std::nullopt;
    rng.Shuffle(lines);
    for (const std::string& line : lines) draft.Do("choice " + line);
    SayResponse(draft, post, *right);
    return draft;
}

// Delays a duplicate AppendEntries until the follower has later entries.
void LetOneComeLate(ScriptDraft& draft, Rng& rng, NodeId leader, NodeId follower) {
    const DraftArgs args = {{"L", leader}, {"F", follower}};
    draft.Run(150);
    ProposeWrites(draft, leader, 1);
    draft.Do("run until sent AppendEntries {L} {F}", args)
        .Do("duplicate AppendEntries {L} -> {F}", args)
        .Do("delay AppendEntries {L} -> {F} last 100ms", args);
    ProposeWrites(draft, leader, 1 + rng.Below(2));
    draft.Run(70);
}

}  // namespace

std::optional<ScriptDraft> AskWhatItAnswers(Rng& rng, ExerciseParams params) {
    enum class Wanted : std::uint8_t { kTooShort, kConflict, kAdded, kReplaced, kLate };
    const auto wanted = static_cast<Wanted>(params.outcome % 5);
    ScriptDraft draft = BeginAfter(SimulatePast(rng, 3, 1 + params.level));
    draft.Do("set heartbeat 10s").Do("set reorder on");
    const NodeId leader = rng.Pick(draft.Ids());
    if (!CampaignAndWin(draft, leader)) return std::nullopt;
    std::vector<NodeId> followers = draft.Ids();
    std::erase(followers, leader);
    rng.Shuffle(followers);
    if (wanted == Wanted::kLate) {
        LetOneComeLate(draft, rng, leader, followers.front());
        const auto post = PostBetween(draft, leader, followers.front());
        return post ? WriteResponses(std::move(draft), rng, *post) : std::nullopt;
    }
    ProposeWrites(draft, leader, rng.Below(3));
    ScriptDraft ahead = draft.Fork();
    for (Micros length = 0; length <= 60; length += 6) {
        for (const NodeId follower : followers) {
            const auto post = PostBetween(ahead, leader, follower);
            const auto response = post ? ResponseTo(ahead, *post) : std::nullopt;
            if (!response) continue;
            const Log& own = ahead.LogOf(follower);
            ScriptDraft then = ahead.Fork();
            LetArrive(then, *post);
            const Log& log = then.LogOf(follower);
            const bool keeps = CommonPrefixLength(own, log) == own.last_index();
            if (response->yes && log.last_index() == own.last_index() && keeps) continue;  // Easy.
            Wanted found = keeps ? Wanted::kAdded : Wanted::kReplaced;
            if (!response->yes) {
                const bool missing = own.last_index() < post->append.prev_log.index;
                found = missing ? Wanted::kTooShort : Wanted::kConflict;
            }
            if (found != wanted) continue;
            if (length > 0) draft.Run(length);
            return WriteResponses(std::move(draft), rng, *post);
        }
        ahead.Run(6);
    }
    return std::nullopt;
}

}  // namespace raft::course::practice
