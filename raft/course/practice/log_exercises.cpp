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

#include "raft/course/practice/kinds.h"
#include "raft/course/quiz.h"
#include "raft/sim/language/hand_commands.h"

namespace raft::sim::practice {

// ---- Which log can it have held? ----

namespace {

// Returns the entry with this index and term from any log, or a new one that writes `value`.
Entry EntryThere(const Draft& past, Index index, Term term, std::uint64_t value) {
    for (const NodeId id : past.Ids()) {
        if (past.LogOf(id).Matches({term, index})) return past.LogOf(id).At(index);
    }
    const Operation put{.key = "x", .value = std::to_string(value)};
    return {term, std::make_shared<const Payload>(raft::Command{.operation = put})};
}

// Returns a prefix of a real log in which one entry may have a different term.
std::vector<Entry> Forged(Draft& past, Luck& luck) {
    std::vector<Entry> log = EntriesOf(past.LogOf(luck.Pick(past.Ids())));
    if (log.size() < 2) return log;
    log.resize(2 + luck.Below(log.size() - 1));
    const std::size_t place = luck.Below(log.size() - 1);
    const Term least = place == 0 ? 1 : log[place - 1].term;
    const Term term = least + luck.Below(log[place + 1].term - least + 1);
    if (term != log[place].term) log[place] = EntryThere(past, place + 1, term, past.NewValue());
    return log;
}

// A Log Matching violation: two logs agree at index `same` but not at `different`, just before it.
struct Clashing {
    NodeId other{};
    Index same = 0;
    Index different = 0;
};

std::optional<Clashing> ClashIn(const Draft& draft, NodeId lost) {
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
void BeginWithLog(Draft& draft, const Draft& past, NodeId lost, const std::vector<Entry>& log,
                  std::optional<NodeId> leader = {}) {
    BeginWith(draft, past.servers().size());
    for (const NodeId id : past.Ids()) {
        WriteGiven(draft, past, id, id == lost ? log : EntriesOf(past.LogOf(id)), id == leader);
    }
}

// An impossible log, offered as a wrong answer.
struct Forgery {
    std::vector<Entry> log{};
    Clashing clash{};
    Draft scene{};
};

// Scene: with this log, the cluster never repairs the difference. Returns nullopt if no State
// Machine Safety violation results.
std::optional<Forgery> PlayForged(const Draft& past, NodeId lost, const std::vector<Entry>& log) {
    Draft beginning;
    BeginWithLog(beginning, past, lost, log);
    const auto clash = ClashIn(beginning, lost);
    if (!beginning.Obeys("expect violation \"Log Matching\"") || !clash) return std::nullopt;
    for (const NodeId leader : past.Ids()) {
        if (Draft trial = beginning; !StandsAndWins(trial, leader)) continue;
        const Blanks blanks = {{"S", lost},
                               {"T", clash->other},
                               {"L", leader},
                               {"i", clash->same},
                               {"j", clash->different}};
        Draft scene;
        scene.TakeValuesOf(past);
        BeginWithLog(scene, past, lost, log, leader);
        scene.Do("show logs terms")
            .Do("expect violation \"Log Matching\"")
            .Do("focus log {S} {i} log {T} {i}", blanks)
            .Do(Says(_("Suppose so. {S} and {T} share entry {i}, but not entry {j}.")), blanks);
        LetWrite(scene, leader, 1);
        scene.Run(100);
        if (!scene.Obeys("expect violation \"State Machine Safety\"")) continue;
        if (scene.LogOf(lost).TermAt(clash->different) ==
            scene.LogOf(clash->other).TermAt(clash->different)) {
            continue;
        }
        scene.Do("expect violation \"State Machine Safety\"")
            .Do("focus log {S} {j} log {T} {j}", blanks)
            .Do(Says(_("{L} leads, and looks no further back. Entry {j} stays different.")),
                blanks);
        return Forgery{log, *clash, scene};
    }
    return std::nullopt;
}

// Shows the real log and refutes the longest, and so most plausible, wrong answer.
void SayWhyItExists(Draft& draft, const Draft& past, NodeId lost,
                    const std::vector<Forgery>& forgeries) {
    const std::vector<Entry> real = EntriesOf(past.LogOf(lost));
    const Forgery& tempting = *std::max_element(
        forgeries.begin(), forgeries.end(),
        [](const Forgery& a, const Forgery& b) { return a.log.size() < b.log.size(); });
    const Blanks blanks = {{"S", lost},
                           {"T", tempting.clash.other},
                           {"i", tempting.clash.same},
                           {"j", tempting.clash.different},
                           {"real", TermsOf(real)},
                           {"wrong", TermsOf(tempting.log)}};
    BeginWithLog(draft, past, lost, real);
    draft.Do("show logs terms")
        .Do("expect log {S} {real}", blanks)
        .Do("focus {S}", blanks)
        .Do(Says(_("After their first difference, two logs share no entry.")))
        .Do("focus log {T} {j} log {T} {i}", blanks)
        .Do(Says(_("{wrong} would share entry {i} with {T}, but not entry {j}.")), blanks);
}

}  // namespace

std::optional<Draft> AskWhichLogCanExist(Luck& luck, Wish wish) {
    Draft past = LiveThrough(luck, 3, 2 + wish.level);
    const NodeId lost = luck.Pick(past.Ids());
    const std::vector<Entry> real = EntriesOf(past.LogOf(lost));
    if (AnyLogEmpty(past) || real.size() < 2) return std::nullopt;
    for (const NodeId id : past.Ids()) {
        // A prefix of another log would be too easy.
        const bool like = AgreementOf(past.LogOf(id), past.LogOf(lost)) == real.size();
        if (id != lost && like) return std::nullopt;
    }
    Calm(past);

    std::vector<std::string> texts = {TermsOf(real)};
    std::vector<Forgery> forgeries;
    for (int tries = 0; tries < 8 && forgeries.size() < 3; ++tries) {
        const std::vector<Entry> log = Forged(past, luck);
        const bool known = std::find(texts.begin(), texts.end(), TermsOf(log)) != texts.end();
        if (log.size() < 2 || known) continue;
        auto forgery = PlayForged(past, lost, log);
        if (!forgery) continue;
        texts.push_back(TermsOf(log));
        forgeries.push_back(*std::move(forgery));
    }
    if (forgeries.size() < 2) return std::nullopt;

    Draft draft;
    BeginWith(draft, past.servers().size());
    for (const NodeId id : past.Ids()) {
        if (id != lost) WriteGiven(draft, past, id, EntriesOf(past.LogOf(id)));
    }
    const Blank name = {"S", lost};
    draft.Do("crash {S}", {name})
        .Do("show logs terms")
        .Do("focus {S}", {name})
        .Do(Says(_("{S} is off, and its disk is lost.")), {name})
        .Do(Asks(_("Which of these can its log have been?")));
    luck.Shuffle(texts);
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
struct Post {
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
std::optional<Post> PostBetween(const Draft& draft, NodeId leader, NodeId follower) {
    std::optional<Post> post;
    for (const Flight* const flight : draft.cluster().network().InFlight()) {
        const Message& message = flight->message;
        const bool there = message.from == leader && message.to == follower;
        if (!there && (message.from != follower || message.to != leader)) continue;
        const auto* const append = std::get_if<AppendEntries>(&message.body);
        if (!there || post || append == nullptr) return std::nullopt;
        post = Post{leader, follower, message.term, *append};
    }
    // With prevLogIndex 0 there is no consistency check to ask about.
    return post && post->append.prev.index > 0 ? post : std::nullopt;
}

void LetArrive(Draft& draft, const Post& post) {
    draft.Do("run until delivered AppendEntries {L} {F}", {{"L", post.from}, {"F", post.to}})
        .Run(3);  // Its disk write takes 1 ms.
}

std::optional<Response> ResponseTo(const Draft& draft, const Post& post) {
    Draft later = draft.GoOn();
    LetArrive(later, post);
    for (const Flight* const flight : later.cluster().network().InFlight()) {
        const auto* const reply = std::get_if<AppendEntriesReply>(&flight->message.body);
        if (reply == nullptr || flight->message.from != post.to) continue;
        return Response{reply->success, EntriesOf(later.LogOf(post.to))};
    }
    return std::nullopt;
}

// Returns the responses that common misconceptions predict.
std::vector<Response> BeliefsAbout(const Draft& draft, const Post& post, bool refused) {
    const std::vector<Entry> own = EntriesOf(draft.LogOf(post.to));
    const std::size_t prev = std::min<std::size_t>(post.append.prev.index, own.size());
    const auto [cut, replaced, added] = BelieveAppend(own, prev, post.append.entries);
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
std::optional<Draft> PlayYes(const Draft& asked, const Post& post, const Response& belief) {
    const Blanks blanks = {{"L", post.from},
                           {"F", post.to},
                           {"log", Written(belief.log)},
                           {"terms", TermsOf(belief.log)}};
    Draft scene = asked.GoOn();
    scene.Do("drop AppendEntries {L} -> {F} all", blanks);
    if (TermsOf(belief.log) != TermsOf(EntriesOf(asked.LogOf(post.to)))) {
        scene.Do("pause {F}", blanks).Do("edit {F} log {log}", blanks).Do("resume {F}", blanks);
    }
    AppendEntriesReply reply;
    reply.success = true;
    reply.prev_index = post.append.prev.index;
    reply.match = reply.prev_index + post.append.entries.size();
    reply.last_index = belief.log.size();
    reply.round = post.append.round;
    scene.Do(Print(Inject{Message{post.to, post.from, post.term, reply}}))
        .Do("focus {F}", blanks)
        .Do(Says(_("Suppose {F} says yes, and its log is {terms}.")), blanks)
        .Do("deliver AppendEntriesReply {F} -> {L}", blanks);
    LetWrite(scene, post.from, 1);
    scene.Run(50).Do("heartbeat {L}", blanks).Run(20);
    if (!scene.sound()) return std::nullopt;
    if (scene.Obeys("expect violation \"State Machine Safety\"")) {
        scene.Do("expect violation \"State Machine Safety\"")
            .Do("focus {L} {F}", blanks)
            .Do(Says(_("{L} believes that they agree. Now they apply different entries.")), blanks);
        return scene;
    }
    const std::string terms = TermsOf(EntriesOf(scene.LogOf(post.to)));
    Draft later = scene.GoOn();
    later.Run(200);
    if (TermsOf(EntriesOf(later.LogOf(post.to))) != terms) return std::nullopt;
    if (TermsOf(EntriesOf(later.LogOf(post.from))) == terms) return std::nullopt;
    scene.Do("expect log {F} {terms}", {{"F", post.to}, {"terms", terms}})
        .Do("focus {L} {F}", blanks)
        .Do(Says(_("{L} believes that they agree. {F} never gets what it lacks.")), blanks);
    return scene;
}

// Scene: the message arrives, and the follower does not reject it in the way that was claimed.
Draft PlayNo(const Draft& asked, const Post& post, const Response& right) {
    Draft scene = asked.GoOn();
    const Blanks blanks = {
        {"F", post.to}, {"p", post.append.prev.index}, {"terms", TermsOf(right.log)}};
    LetArrive(scene, post);
    scene.Do("expect log {F} {terms}", blanks).Do("focus {F}", blanks);
    if (right.yes) {
        scene.Do(Says(_("Up to entry {p} both logs agree. There is nothing to refuse.")), blanks);
    } else {
        scene.Do(Says(_("{F} removes nothing yet. It does not know what is wrong.")), blanks);
    }
    return scene;
}

// What the message says, and the question.
void AskForResponse(Draft& draft, const Post& post) {
    const Blanks blanks = {
        {"L", post.from},
        {"F", post.to},
        {"p", post.append.prev.index},
        {"t", post.append.prev.term},
        {"sent", TermsOf({post.append.entries.begin(), post.append.entries.end()})}};
    draft.Do("show ring logs links terms").Do("focus AppendEntries {L} -> {F}", blanks);
    if (post.append.entries.empty()) {
        draft.Do(Says(_("{L} asks {F}: “Is your entry {p} of term {t}?”")), blanks);
    } else {
        draft.Do(Says(_("{L} tells {F}: “After entry {p} (term {t}) comes {sent}.”")), blanks);
    }
    draft.Do(Asks(_("How does {F} react?")), blanks);
}

void SayResponse(Draft& draft, const Post& post, const Response& right) {
    const Log own = draft.LogOf(post.to);
    const EntryId prev = post.append.prev;
    LetArrive(draft, post);
    const Index agreed = AgreementOf(own, draft.LogOf(post.to));
    const Blanks blanks = {{"F", post.to},
                           {"p", prev.index},
                           {"t", own.TermAt(prev.index).value_or(0)},
                           {"a", agreed},
                           {"more", draft.LogOf(post.to).last_index() - agreed},
                           {"log", TermsOf(right.log)}};
    draft.Do("expect log {F} {log}", blanks).Do("focus {F}", blanks);
    if (!right.yes && own.last_index() < prev.index) {
        draft.Do(Says(_("{F} says no: it has no entry {p}. Its log stays.")), blanks);
    } else if (!right.yes) {
        draft.Do(Says(_("{F} says no: its entry {p} is of term {t}. Its log stays.")), blanks);
    } else if (agreed < own.last_index()) {
        draft.Do(Says(_("{F} says yes: up to entry {a} both agree. The rest is replaced.")),
                 blanks);
    } else if (agreed < draft.LogOf(post.to).last_index()) {
        draft.Do(Says(_("{F} says yes: entry {p} matches. Its log grows by {more}.")), blanks);
    } else {
        draft.Do(Says(_("{F} says yes: it has all of that already. Its log stays.")), blanks);
    }
}

std::optional<Draft> WriteResponses(Draft draft, Luck& luck, const Post& post) {
    const auto right = ResponseTo(draft, post);
    if (!right || right->log.empty() || post.append.entries.size() > 2) return std::nullopt;
    AskForResponse(draft, post);
    const Draft asked = draft;
    const auto said = [](const Response& each) {
        return Filled(each.yes ? Worded("{text}", _("Yes. Log: {log}"))
                               : Worded("{text}", _("No. Log: {log}")),
                      {{"log", TermsOf(each.log)}});
    };
    std::vector<Response> beliefs = BeliefsAbout(draft, post, !right->yes);
    luck.Shuffle(beliefs);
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
        lines.push_back(text + " wrong shows " + PrintText(name));
        draft.Scene(name, *scene);
    }
    if (lines.size() < 3) return std::nullopt;
    luck.Shuffle(lines);
    for (const std::string& line : lines) draft.Do("choice " + line);
    SayResponse(draft, post, *right);
    return draft;
}

// Delays a duplicate AppendEntries until the follower has later entries.
void LetOneComeLate(Draft& draft, Luck& luck, NodeId leader, NodeId follower) {
    const Blanks blanks = {{"L", leader}, {"F", follower}};
    draft.Run(150);
    LetWrite(draft, leader, 1);
    draft.Do("run until sent AppendEntries {L} {F}", blanks)
        .Do("duplicate AppendEntries {L} -> {F}", blanks)
        .Do("delay AppendEntries {L} -> {F} last 100ms", blanks);
    LetWrite(draft, leader, 1 + luck.Below(2));
    draft.Run(70);
}

}  // namespace

std::optional<Draft> AskWhatItAnswers(Luck& luck, Wish wish) {
    enum class Wanted : std::uint8_t { kTooShort, kConflict, kAdded, kReplaced, kLate };
    const auto wanted = static_cast<Wanted>(wish.outcome % 5);
    Draft draft = BeginAfter(LiveThrough(luck, 3, 1 + wish.level));
    draft.Do("set heartbeat 10s").Do("set reorder on");
    const NodeId leader = luck.Pick(draft.Ids());
    if (!StandsAndWins(draft, leader)) return std::nullopt;
    std::vector<NodeId> followers = draft.Ids();
    std::erase(followers, leader);
    luck.Shuffle(followers);
    if (wanted == Wanted::kLate) {
        LetOneComeLate(draft, luck, leader, followers.front());
        const auto post = PostBetween(draft, leader, followers.front());
        return post ? WriteResponses(std::move(draft), luck, *post) : std::nullopt;
    }
    LetWrite(draft, leader, luck.Below(3));
    Draft ahead = draft.GoOn();
    for (Micros length = 0; length <= 60; length += 6) {
        for (const NodeId follower : followers) {
            const auto post = PostBetween(ahead, leader, follower);
            const auto response = post ? ResponseTo(ahead, *post) : std::nullopt;
            if (!response) continue;
            const Log& own = ahead.LogOf(follower);
            Draft then = ahead.GoOn();
            LetArrive(then, *post);
            const Log& log = then.LogOf(follower);
            const bool keeps = AgreementOf(own, log) == own.last_index();
            if (response->yes && log.last_index() == own.last_index() && keeps) continue;  // Easy.
            Wanted found = keeps ? Wanted::kAdded : Wanted::kReplaced;
            if (!response->yes) {
                const bool missing = own.last_index() < post->append.prev.index;
                found = missing ? Wanted::kTooShort : Wanted::kConflict;
            }
            if (found != wanted) continue;
            if (length > 0) draft.Run(length);
            return WriteResponses(std::move(draft), luck, *post);
        }
        ahead.Run(6);
    }
    return std::nullopt;
}

}  // namespace raft::sim::practice
