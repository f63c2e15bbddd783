// Tests that "Be the server" asks non-trivial questions and grades them as the paper does.
//
// Each message in random runs with faults is checked independently against Fig. 2 of the paper. The
// lessons' quiz positions are checked too.
#include "raft/course/practice/quiz.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <vector>

#include "raft/base/random.h"
#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"
#include "tests/seeds.h"

namespace raft::sim::quiz_test {

namespace {

constexpr const char* kWhy = "How do you reply, and why?";
constexpr const char* kTimer = "What happens to your election timer?";
constexpr const char* kLog = "What is in your log afterwards?";
constexpr const char* kCommit = "How far may you commit?";

std::string ChoiceText(const course::Question::Choice& choice) {
    const std::string detail = choice.detail.english();
    return choice.text.english() + (detail.empty() ? "" : " / " + detail);
}

std::size_t RightIndex(const course::Question& quiz) {
    const auto right = std::ranges::find(quiz.choices, true, &course::Question::Choice::is_correct);
    return static_cast<std::size_t>(right - quiz.choices.begin());
}

std::string RightOf(const course::Question& quiz) {
    return ChoiceText(quiz.choices.at(RightIndex(quiz)));
}

// Returns the correct answer to `question`, or nullopt if it is not asked.
std::optional<std::string> Answer(const std::vector<course::Question>& asked,
                                  std::string_view question) {
    for (const course::Question& quiz : asked) {
        if (quiz.text.english() == question) return RightOf(quiz);
    }
    return std::nullopt;
}

std::string Text(std::uint64_t number) {
    return std::to_string(number);
}

// Returns the message that was delivered in `next`, if any.
std::optional<MessageEvent> Arriving(const Cluster& next) {
    for (const MessageEvent& event : All<MessageEvent>(next)) {
        if (event.fate == MessageFate::kDelivered) return event;
    }
    return std::nullopt;
}

// ---- An independent implementation of Fig. 2 ----

// Returns the reason text for a rejection due to leader stickiness (§6), or "" for other verdicts.
std::string WhyForLeader(VoteVerdict verdict) {
    if (verdict == VoteVerdict::kLeaderHeard) return "I have just heard from the leader";
    if (verdict == VoteVerdict::kLeads) return "I am the leader and in contact with a majority";
    if (verdict != VoteVerdict::kRestarted) return "";
    return "I have just restarted, and a leader's lease may depend on me";
}

// "RequestVote RPC".
void JudgeVote(const Node& voter, const Message& message, const std::string& for_leader,
               const std::vector<course::Question>& asked) {
    const EntryId theirs = std::get<RequestVote>(message.body).last_log;
    const EntryId own = voter.log().last();
    const Term term = voter.current_term();
    const std::string name = PrintServer(message.from);
    const bool longer = theirs.index > own.index;
    const bool good = theirs.term == own.term ? theirs.index >= own.index : theirs.term > own.term;
    const bool higher = message.term > term;
    const bool spent = !higher && voter.voted_for().has_value();
    const bool other = spent && voter.voted_for() != message.from;
    const bool heard = !for_leader.empty();
    const bool vote = !heard && message.term >= term && !other && good;

    std::string right = higher ? "I reject, but move to term " + Text(message.term) : "I reject";
    if (heard && higher) right = "I reject, and stay in term " + Text(term);
    if (vote) right = "I vote for " + name;
    const std::string text = right;
    right += " / ";
    if (heard) {
        right += for_leader;
    } else if (message.term < term) {
        right += "term " + Text(message.term) + " is stale, and I am in term " + Text(term);
    } else if (other) {
        const bool self = voter.voted_for() == voter.id();
        right += "I voted for " + (self ? "myself" : PrintServer(*voter.voted_for())) +
                 " in term " + Text(term);
    } else if (vote && spent) {
        right += "I have already voted for it in this term";
    } else if (own.index == 0) {
        right += "my log is empty";
    } else if (theirs == own) {
        right += "our logs end with the same entry";
    } else if (theirs.index == 0) {
        right += "its log is empty";
    } else if (theirs.term == own.term) {
        right += "the last terms are equal, and " + std::string(longer ? "its" : "my") +
                 " log is longer";
    } else {
        right += (vote ? "its last log term, " + Text(theirs.term) + ", is higher than my " +
                             Text(own.term)
                       : "my last log term, " + Text(own.term) + ", is higher than its " +
                             Text(theirs.term));
    }
    CHECK(Answer(asked, kWhy).value_or("") == right);

    // No wrong choice may give a reason that is true.
    for (const course::Question::Choice& choice : asked.front().choices) {
        if (choice.text.english() != text) continue;
        const std::string why = choice.detail.english();
        if (why == "my log is more up-to-date") CHECK(good);
        if (why == "I have already voted in this term") CHECK_FALSE(spent);
        if (why == "its term is higher than mine") CHECK_FALSE(higher);
    }
    const auto timer = Answer(asked, kTimer);
    CHECK(timer.has_value() == (voter.role() != Role::kLeader));
    if (timer.has_value()) CHECK(*timer == (vote ? "It is reset" : "It keeps running"));
}

// `shown` must be the whole log, or "…" followed by at least its last `least` entries.
void CheckLog(const std::vector<std::string>& entries, std::size_t least, std::string shown) {
    const std::string_view more = "[…";
    const bool whole = !shown.starts_with(more);
    shown = whole ? " " + shown.substr(1) : shown.substr(more.size());
    std::string all;
    for (const std::string& entry : entries) all += " " + entry;
    all += "]";
    CHECK(all.ends_with(shown));
    const auto count = static_cast<std::size_t>(std::count(shown.begin(), shown.end(), ' '));
    CHECK(count >= (whole ? entries.size() : least));
}

// "AppendEntries RPC", steps 1 and 2. Returns the reason for a rejection, or "".
std::string WhyRefused(const Node& follower, const Message& message) {
    const EntryId prev = std::get<AppendEntries>(message.body).prev_log;
    const Log& log = follower.log();
    if (message.term < follower.current_term()) {
        return "term " + Text(message.term) + " is stale, and I am in term " +
               Text(follower.current_term());
    }
    if (prev.index > log.last_index()) return "my log ends before entry " + Text(prev.index);
    const auto own_term = log.TermAt(prev.index);
    if (!own_term.has_value() || *own_term == prev.term) return "";
    return "my entry " + Text(prev.index) + " has term " + Text(*own_term) + ", not " +
           Text(prev.term);
}

void JudgeRefused(const Node& follower, const Message& message,
                  const std::vector<course::Question>& asked) {
    const bool stale = message.term < follower.current_term();
    const Index leaders = std::get<AppendEntries>(message.body).leader_commit;
    const bool tempts = !stale && leaders > follower.commit_index();
    CHECK(Answer(asked, kWhy).value_or("") == "I reject / " + WhyRefused(follower, message));
    CHECK_FALSE(Answer(asked, kLog).has_value());
    CHECK(Answer(asked, kCommit).value_or("") == (tempts ? "No further than before" : ""));
    // No wrong choice may give a reason that is true.
    const EntryId prev = std::get<AppendEntries>(message.body).prev_log;
    for (const course::Question::Choice& choice : asked.front().choices) {
        const std::string why = choice.detail.english();
        if (why == "our logs match") CHECK(follower.log().TermAt(prev.index) == prev.term);
        if (!why.starts_with("my log ends before") || why == WhyRefused(follower, message))
            continue;
        CHECK(prev.index <= follower.log().last_index());
    }
    const bool timer = stale && follower.role() != Role::kLeader;
    CHECK(Answer(asked, kTimer).value_or("") == (timer ? "It keeps running" : ""));
}

void JudgeAccepted(const Node& follower, const Message& message,
                   const std::vector<course::Question>& asked) {
    const auto& request = std::get<AppendEntries>(message.body);
    const Log& log = follower.log();
    const Index prev = request.prev_log.index;
    const auto afterwards = Answer(asked, kLog);
    const auto commit = Answer(asked, kCommit);
    CHECK_FALSE(Answer(asked, kWhy).has_value());
    if (prev < log.base().index) {
        // May not run: few runs have compacted that entry.
        CHECK(asked.empty());
        return;
    }

    // 3. and 4.
    std::vector<std::string> entries;
    for (Index i = log.first_index(); i <= log.last_index(); ++i) {
        entries.push_back(PrintEntry(log.At(i)));
    }
    Index at = prev;
    for (const Entry& entry : request.entries) {
        at += 1;
        if (log.TermAt(at) == entry.term) continue;
        if (entries.size() >= at - log.base().index) entries.resize(at - log.first_index());
        entries.push_back(PrintEntry(entry));
    }
    const std::size_t behind = log.base().index + entries.size() - prev;
    if (afterwards.has_value()) CheckLog(entries, behind, *afterwards);
    const bool settled = prev < follower.commit_index();
    const bool shown = entries.size() + request.entries.size() < 5;
    if (prev == log.last_index()) CHECK_FALSE(afterwards.has_value());
    if (prev < log.last_index() && shown && !settled) CHECK(afterwards.has_value());

    // 5.
    const Index known = std::min(request.leader_commit, at);
    const bool moves = known > follower.commit_index();
    if (commit.has_value()) {
        CHECK(*commit == (moves ? "Up to entry " + Text(known) : "No further than before"));
    }
    const bool tempts =
        request.leader_commit > follower.commit_index() && request.leader_commit > at;
    if (!settled && tempts) CHECK(commit.has_value());
}

// ---- Checks for every question ----

void CheckForm(const std::vector<course::Question>& asked) {
    CHECK(asked.size() <= 2);
    for (const course::Question& quiz : asked) {
        const std::string question = quiz.text.english();
        CAPTURE(question);
        REQUIRE(std::ranges::count(quiz.choices, true, &course::Question::Choice::is_correct) == 1);
        CHECK(quiz.choices.size() >= 2);
        CHECK(quiz.choices.size() <= 4);
        std::vector<std::string> texts = {question, quiz.explanation.english()};
        for (const course::Question::Choice& choice : quiz.choices)
            texts.push_back(ChoiceText(choice));
        for (const std::string& text : texts) {
            CHECK_FALSE(text.empty());
            CHECK_FALSE(HasPlaceholder(text));
        }
        std::sort(texts.begin(), texts.end());
        CHECK(std::adjacent_find(texts.begin(), texts.end()) == texts.end());
    }
}

// ---- Random runs ----

struct Seen {
    std::array<std::size_t, 4> places{};  // How often the correct choice is at each position.
    std::size_t votes = 0;
    std::size_t refused = 0;
    std::size_t logs = 0;
    std::size_t commits = 0;
    std::size_t heard = 0;  // Rejections due to leader stickiness (§6).
};

class Run {
  public:
    explicit Run(std::uint64_t seed) : random_(seed) {
        Do(cluster_,
           {"seed " + Text(seed), "cluster " + Text(In(3, 5)) + (seed % 4 == 0 ? "" : " extended"),
            "set reorder on", "set latency 1ms..20ms", "set duplicate 10%", "set loss 3%",
            "set heartbeat 30ms", "set max-entries " + Text(In(1, 3))});
        if (In(0, 3) == 0) Do(cluster_, {"set snapshot-every 4"});
        if (In(0, 3) == 0) Do(cluster_, {"set prevote on"});
        if (In(0, 3) == 0) Do(cluster_, {"set checkquorum on"});
        if (In(0, 1) == 0) Do(cluster_, {"set noop off"});
    }

    void Go(int events, Seen& seen) {
        for (int i = 0; i < events; ++i) {
            if (In(0, 19) == 0) static_cast<void>(Try(cluster_, Fault()));
            cluster_.ClearEvents();
            Cluster next = cluster_;
            next.StepEvent();
            const auto arriving = Arriving(next);
            if (arriving.has_value()) Judge(next, *arriving, seen);
            // Generating the quiz must not have changed the run.
            cluster_.StepEvent();
            REQUIRE(Trace(cluster_) == Trace(next));
        }
    }

  private:
    static void Do(Cluster& cluster, const std::vector<std::string>& lines) {
        for (const std::string& line : lines) CHECK(Try(cluster, line).ok());
    }
    std::uint64_t In(std::int64_t low, std::int64_t high) {
        return static_cast<std::uint64_t>(random_.In(low, high));
    }
    std::string Fault() {
        const std::string server = "S" + Text(In(1, 3));
        constexpr std::array<const char*, 6> kFaults = {"crash ",   "restart ", "restart ",
                                                        "isolate ", "timeout ", "timeout "};
        const std::uint64_t kind = In(0, 13);
        if (kind < kFaults.size()) return kFaults.at(kind) + server;
        return kind < 9 ? "heal" : "put x " + Text(In(1, 9)) + " to " + server + " no-session";
    }

    void Judge(const Cluster& next, const MessageEvent& arriving, Seen& seen) {
        const Message& message = arriving.message;
        const Node& node = cluster_.server(message.to).node();
        const std::vector<course::Question> asked = course::QuizAbout(cluster_, arriving.id);
        const std::string type = NameOf(TypeOf(message));
        CAPTURE(type);
        CAPTURE(arriving.id);
        CheckForm(asked);
        for (const course::Question& quiz : asked) {
            if (quiz.choices.size() == 4) seen.places.at(RightIndex(quiz)) += 1;
        }
        if (TypeOf(message) == MessageType::kRequestVote) {
            const auto judged = AllNodeEvents<VoteJudged>(next);
            REQUIRE(judged.size() == 1);
            const std::string for_leader = WhyForLeader(judged.front().verdict);
            seen.votes += 1;
            seen.heard += for_leader.empty() ? 0 : 1;
            return JudgeVote(node, message, for_leader, asked);
        }
        if (TypeOf(message) != MessageType::kAppendEntries) {
            CHECK(asked.empty());
            return;
        }
        seen.refused += Answer(asked, kWhy).has_value() ? 1 : 0;
        seen.logs += Answer(asked, kLog).has_value() ? 1 : 0;
        seen.commits += Answer(asked, kCommit).has_value() ? 1 : 0;
        const bool refused = !WhyRefused(node, message).empty();
        refused ? JudgeRefused(node, message, asked) : JudgeAccepted(node, message, asked);
    }

    Rng random_;
    Cluster cluster_ = ExtendedCluster();
};

// ---- The lessons ----

// Collects the correct answers of one server's quizzes, message by message.
class Played {
  public:
    Played(NodeId self, const std::vector<std::string_view>& lines) : self_(self) {
        Do(cluster_, lines);
    }

    void Then(std::string_view line) { Do(cluster_, {line}); }
    std::vector<std::vector<std::string>> Run(Micros length) {
        const Micros end = cluster_.now() + length;
        std::vector<std::vector<std::string>> answers;
        while (cluster_.NextDue().value_or(end + 1) <= end) {
            cluster_.ClearEvents();
            Cluster next = cluster_;
            next.StepEvent();
            const auto arriving = Arriving(next);
            if (arriving.has_value() && arriving->message.to == self_) {
                const std::vector<course::Question> asked =
                    course::QuizAbout(cluster_, arriving->id);
                CheckForm(asked);
                last_ = asked;
                answers.emplace_back();
                for (const course::Question& quiz : asked) answers.back().push_back(RightOf(quiz));
            }
            cluster_ = std::move(next);
        }
        cluster_.RunUntil(end);
        return answers;
    }
    // Returns the wrong choices of a question about the last message, sorted.
    [[nodiscard]] std::vector<std::string> Wrong(std::size_t question) const {
        std::vector<std::string> wrong;
        const course::Question& quiz = last_.at(question);
        for (std::size_t i = 0; i < quiz.choices.size(); ++i) {
            if (!quiz.choices[i].is_correct) wrong.push_back(ChoiceText(quiz.choices[i]));
        }
        std::sort(wrong.begin(), wrong.end());
        return wrong;
    }

    [[nodiscard]] std::string Reason(std::size_t question) const {
        return last_.at(question).explanation.english();
    }

  private:
    NodeId self_;
    Cluster cluster_ = ExtendedCluster();
    std::vector<course::Question> last_{};
};

using Answers = std::vector<std::vector<std::string>>;
using Texts = std::vector<std::string>;

}  // namespace

TEST_CASE("quiz: the correct answers agree with the paper in random runs") {
    Seen seen;
    const std::uint64_t runs = std::max<std::uint64_t>(40, Scaled(300));
    for (std::uint64_t seed = 1; seed <= runs; ++seed) {
        CAPTURE(seed);
        Run(seed).Go(500, seen);
    }
    // All of these are common, so a kind of question that is never asked is detected.
    CHECK(seen.votes > runs);
    CHECK(seen.refused > runs);
    CHECK(seen.logs > runs);
    CHECK(seen.commits > runs);
    CHECK(seen.heard > 0);
    const std::size_t four = seen.places[0] + seen.places[1] + seen.places[2] + seen.places[3];
    for (const std::size_t position : seen.places) {
        CHECK(position * 5 > four);
        CHECK(position * 3 < four);
    }
}

TEST_CASE("lesson 9: six requests for a vote, and what each does to the timer") {
    Played lesson(
        kS2,
        {"cluster 5", "set election-timeout 700ms..900ms", "set latency 10ms",
         "given S1 term 8 log [1:a=1 1:b=1 2:c=1 2:d=1 2:e=1]",
         "given S2 term 4 log [1:a=1 1:b=1 3:c=2]", "given S3 term 4 log [1:a=1 1:b=1 3:c=2 3:d=2]",
         "given S4 term 4 log [1:a=1 1:b=1 3:c=2 3:d=2]", "given S5 term 7 log [1:a=1 1:b=1 3:c=2]",
         "isolate S1", "isolate S3", "isolate S4", "isolate S5", "heal S1 S2", "heal S3 S2",
         "heal S4 S2", "heal S5 S2"});
    const auto asks = [&](std::string_view candidate) {
        lesson.Then("timeout " + std::string(candidate));
        return lesson.Run(30 * kMillisecond);
    };
    CHECK(asks("S3") == Answers{{"I vote for S3 / the last terms are equal, and its log is longer",
                                 "It is reset"}});
    CHECK(asks("S4") == Answers{{"I reject / I voted for S3 in term 5", "It keeps running"}});
    CHECK(asks("S5") ==
          Answers{{"I vote for S5 / our logs end with the same entry", "It is reset"}});
    CHECK(lesson.Wrong(0) ==
          Texts{"I reject, and stay in term 5 / its term differs from mine",
                "I reject, but move to term 8 / I voted for S3 in term 5",
                "I vote for S5, but stay in term 5 / only a leader can change my term"});
    CHECK(asks("S4") ==
          Answers{{"I reject / term 6 is stale, and I am in term 8", "It keeps running"}});
    CHECK(asks("S1") ==
          Answers{{"I reject, but move to term 9 / my last log term, 3, is higher than its 2",
                   "It keeps running"}});
    CHECK(lesson.Wrong(0) == Texts{"I reject, and stay in term 8 / my log is more up-to-date",
                                   "I vote for S1 / its log is longer",
                                   "I vote for S1 / its term is higher"});
    CHECK(lesson.Reason(0) ==
          "S2 adopts term 9, but rejects the request because its own log is more up-to-date. Last "
          "terms are compared first, then lengths.");
    CHECK(lesson.Reason(1) ==
          "A follower resets its election timer when it grants a vote or hears from the current "
          "leader, but not when it rejects a vote.");
    CHECK(asks("S4") == Answers{{"I vote for S4 / the last terms are equal, and its log is longer",
                                 "It is reset"}});
}

TEST_CASE("quiz: a rejected heartbeat, conflicting entries and a delayed duplicate") {
    Played lesson(kS2, {"seed 8", "cluster 3", "set backoff fast", "set election-timeout 20s..30s",
                        "set heartbeat 10s", "set latency 10ms", "set reorder on",
                        "given S1 term 5 vote S1 role leader log [1:a=1 1:b=1 3:c=3 3:d=3]",
                        "given S2 term 5 vote S1 log [1:a=1 1:b=1 2:c=2 2:d=2 2:e=2]",
                        "given S3 term 5 vote S1 log [1:a=1 1:b=1 3:c=3 3:d=3]", "heartbeat S1"});
    CHECK(lesson.Run(27 * kMillisecond) == Answers{{"I reject / my entry 4 has term 2, not 3"}});
    CHECK(lesson.Wrong(0) == Texts{"I accept / my log is long enough",
                                   "I accept / the request has no entries",
                                   "I reject / my log ends before entry 4"});
    CHECK(lesson.Reason(0) ==
          "The consistency check requires an entry with term 3 at index 4, and S2 has no such "
          "entry.");
    lesson.Then("duplicate AppendEntries S1 -> S2");
    lesson.Then("delay AppendEntries S1 -> S2 last 60ms");
    CHECK(lesson.Run(30 * kMillisecond) == Answers{{"[1:a=1 1:b=1 3:c=3 3:d=3]"}});
    CHECK(lesson.Wrong(0) == Texts{"[1:a=1 1:b=1 2:c=2 2:d=2 2:e=2 3:c=3 3:d=3]",
                                   "[1:a=1 1:b=1 2:c=2 2:d=2 2:e=2]",
                                   "[1:a=1 1:b=1 3:c=3 3:d=3 2:e=2]"});
    CHECK(lesson.Reason(0) ==
          "Entry 3 is the first that conflicts with the leader's, so it is deleted with all "
          "entries after it.");
    // Between a plain append and a plain heartbeat, about which there is nothing to ask.
    lesson.Then("put e 5 to S1");
    CHECK(lesson.Run(80 * kMillisecond) == Answers{{}, {"[1:a=1 1:b=1 3:c=3 3:d=3 5:e=5]"}});
    CHECK(lesson.Wrong(0) ==
          Texts{"[1:a=1 1:b=1 3:c=3 3:d=3 5:e=5 3:c=3 3:d=3]", "[1:a=1 1:b=1 3:c=3 3:d=3]"});
    CHECK(lesson.Reason(0) ==
          "A follower deletes entries only if one conflicts with a new entry, and here none does.");
    lesson.Then("heartbeat S1");
    CHECK(lesson.Run(30 * kMillisecond) == Answers{{}});
}

TEST_CASE("quiz: five messages and the commitIndex after each") {
    Played lesson(
        kS3, {"cluster 3", "set backoff fast", "set inflight 0", "set election-timeout 20s..30s",
              "set latency 10ms", "set heartbeat 200ms", "set max-entries 1",
              // NOLINTNEXTLINE(bugprone-suspicious-missing-comma)
              "given S1 term 4 vote S1 role leader log [1:a=1 1:b=2 3:c=3 3:d=4 3:e=5] "
              "commit 4",
              "given S2 term 4 vote S1 log [1:a=1 1:b=2 3:c=3 3:d=4] commit 4",
              "given S3 term 4 log [1:a=1 1:b=2 2:x=7 2:y=8 2:z=9]", "crash S2", "heartbeat S1"});
    CHECK(lesson.Run(25 * kMillisecond) ==
          Answers{{"I reject / my entry 5 has term 2, not 3", "No further than before"}});
    CHECK(lesson.Wrong(1) == Texts{"Up to entry 4", "Up to entry 5"});
    lesson.Then("drop AppendEntries S1 -> S3");
    lesson.Then("heartbeat S1");
    CHECK(lesson.Run(15 * kMillisecond) ==
          Answers{{"[1:a=1 1:b=2 2:x=7 2:y=8 2:z=9]", "Up to entry 2"}});
    CHECK(lesson.Wrong(0) == Texts{"[1:a=1 1:b=2]"});
    CHECK(lesson.Wrong(1) == Texts{"No further than before", "Up to entry 4", "Up to entry 5"});
    CHECK(lesson.Run(35 * kMillisecond) == Answers{{"[1:a=1 1:b=2 3:c=3]", "Up to entry 3"},
                                                   {"Up to entry 4"},
                                                   {"No further than before"}});
    CHECK(lesson.Wrong(0) == Texts{"Up to entry 5"});
}

TEST_CASE("quiz: a long log is abbreviated, and an append from below commitIndex is asked about") {
    Cluster cluster = ManualCluster(3);
    const std::string given = "given S2 term 2 log [1:a=1 1:b=1 1:c=1 1:d=1 1:e=1 1:f=1 1:g=1]";
    Do(cluster, {given + " commit 4", "given S3 term 2 log [1:a=1 1:b=1] commit 2",
                 "inject AppendEntries S1 -> S2 term=2 prev_index=5 prev_term=1 entries=[2:x=1]",
                 "inject AppendEntries S1 -> S2 term=2 prev_index=3 prev_term=1 entries=[1:d=1]",
                 "inject AppendEntries S1 -> S2 term=2 prev_index=1 prev_term=1 entries=[1:b=1]",
                 // NOLINTNEXTLINE(bugprone-suspicious-missing-comma)
                 "inject AppendEntries S1 -> S3 term=2 prev_index=1 prev_term=1 commit=3 "
                 "entries=[1:b=1 1:c=1]"});
    const std::vector<const InFlightMessage*> flights = cluster.network().InFlight();
    REQUIRE(flights.size() == 4);
    const auto answer = [&](std::size_t i) {
        return Answer(course::QuizAbout(cluster, flights[i]->id), kLog).value_or("");
    };
    CHECK(answer(0) == "[… 1:e=1 2:x=1]");
    CHECK(answer(1) == "[… 1:c=1 1:d=1 1:e=1 1:f=1 1:g=1]");
    CHECK(answer(2) == "");  // Too long to be compared.
    CHECK(answer(3) == "[1:a=1 1:b=1 1:c=1]");
}

TEST_CASE("quiz: there is none if the message does not arrive or a bug is injected") {
    Cluster cluster = ManualCluster(3);
    Do(cluster, {"timeout S1"});
    const MessageId id = cluster.network().InFlight().front()->id;
    const NodeId to = cluster.network().InFlight().front()->message.to;
    CHECK(course::QuizAbout(cluster, id).size() == 2);
    CHECK(course::QuizAbout(cluster, id + 100).empty());
    for (const std::string line : {"pause ", "isolate "}) {
        Cluster stopped = cluster;
        CHECK(Try(stopped, line + PrintServer(to)).ok());
        CHECK(course::QuizAbout(stopped, id).empty());
    }
    Do(cluster, {"break vote-without-log-check"});
    CHECK(course::QuizAbout(cluster, id).empty());

    // The message is in flight, but will be lost.
    Cluster lossy = ExtendedCluster();
    Do(lossy, {"set loss 100%", "timeout S1", "run 2ms"});
    REQUIRE_FALSE(lossy.network().empty());
    CHECK(course::QuizAbout(lossy, lossy.network().InFlight().front()->id).empty());

    // A learner has no vote to give.
    Cluster learners = ExtendedCluster();
    Do(learners, {"cluster 3 learners 1", "inject RequestVote S1 -> S4 term=5"});
    CHECK(course::QuizAbout(learners, learners.network().InFlight().front()->id).empty());
}

}  // namespace raft::sim::quiz_test
