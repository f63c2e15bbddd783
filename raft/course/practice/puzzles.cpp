// Generates the puzzle of each rule card. The seed varies the servers' roles, the terms, values and
// logs, and the order of the buttons.

#include <algorithm>
#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "raft/course/practice/script_draft.h"
#include "raft/course/review_state.h"
#include "raft/course/scenario.h"
#include "raft/sim/script/bug_table.h"

namespace raft::course {

namespace practice {

// Builds the script of a puzzle. In its lines, {A} to {E} are servers, {t} is the initial term, {s}
// and {u} are the terms before and after it, and {v} is a value. "; " separates commands.
class Puzzle {
  public:
    explicit Puzzle(std::uint64_t seed) : rng(seed) {}

    // Creates a cluster with fixed latency and held election timers.
    void Begin(std::uint32_t voter_count, std::uint32_t spare_count = 0) {
        term = 3 + rng.Below(4);
        value_ = 2 + rng.Below(8);
        for (std::uint32_t i = 1; i <= voter_count; ++i) servers_by_role.push_back(NodeId{i});
        rng.Shuffle(servers_by_role);
        while (servers_by_role.size() < std::max(voter_count + spare_count, 5U))
            servers_by_role.push_back(
                NodeId{static_cast<std::uint32_t>(servers_by_role.size()) + 1});
        Do("cluster {n} spare {m}; set noop off; hold election timers; set latency 5ms; "
           "set heartbeat 30ms",
           {{"n", voter_count}, {"m", spare_count}});
    }
    // Likewise, with one committed entry on all voters. {A} leads if `has_leader`.
    void BeginWithEqualLogs(std::uint32_t voter_count, bool has_leader,
                            std::uint32_t spare_count = 0) {
        Begin(voter_count, spare_count);
        for (std::uint32_t i = 0; i < voter_count; ++i) {
            Do("given {S} term {t} vote {A} log [{t}:x=1] commit 1 role {role}",
               {{"S", servers_by_role[i]}, {"role", has_leader && i == 0 ? "leader" : "follower"}});
        }
        Do("show ring logs links terms votes commit clients");
    }
    void Do(std::string_view commands, DraftArgs args = {}) {
        for (const std::string& line : Lines(commands, args)) text_ += line + "\n";
    }
    void Say(const MsgId& text, DraftArgs args = {}) {
        text_ += "say " + FillIn(LocalizeForScript(text, args)) + "\n";
    }
    void Ask(const MsgId& text) { text_ += "ask " + FillIn(LocalizeForScript(text)) + "\n"; }
    void Break(Bug bug, const MsgId& supposition) {
        Do("break {bug}", {{"bug", sim::BugName(bug)}});
        Say(supposition);
    }

    // Adds a piece: a step that the student can choose, which runs `commands`.
    void Offer(const MsgId& text, std::string_view commands, DraftArgs args = {}) {
        std::string line = "piece " + FillIn(LocalizeForScript(text, args)) + " does";
        for (const std::string& command : Lines(commands, args))
            line += " " + sim::PrintText(command);
        pieces_.push_back(line);
    }
    // The pieces below connect only the named servers and then let the cluster settle.
    void OfferLink(const char* one, const char* other) {
        Offer(_("{one} can reach {other}"), "partition {{one} {other}}; run 120ms",
              {{"one", one}, {"other", other}});
    }
    void OfferElection(const char* one, const char* other) {
        Offer(_("{one} requests the vote of {other}"),
              "partition {{one} {other}}; run 120ms; timeout {one}; run 120ms",
              {{"one", one}, {"other", other}});
    }
    void OfferWrite(const char* one, std::string_view other, const char* key) {
        Offer(other.empty() ? _("{one} appends {key} = {v} while isolated")
                            : _("{one} replicates {key} = {v} to {other}"),
              "partition {{one} {other}}; run 120ms; expect {one} leader; put {key} {v} to {one} "
              "no-session; run 120ms",
              {{"one", one}, {"other", std::string(other)}, {"key", key}});
    }
    void OfferRestart(const char* one) {
        Offer(_("{one} crashes and restarts"), "crash {one}; restart {one}", {{"one", one}});
    }

    // Writes the question. The first `solution_length` pieces, in order, are the solution. If there
    // are no others, the student orders them; otherwise the student looks for the shortest
    // sequence.
    void AskForSteps(const MsgId& goal, std::size_t solution_length,
                     std::string_view goal_condition) {
        std::vector<std::size_t> order(pieces_.size());
        for (std::size_t i = 0; i < order.size(); ++i) order[i] = i;
        while (std::ranges::is_sorted(order)) rng.Shuffle(order);
        std::string line =
            solution_length == order.size() ? "build order like" : "build steps like";
        for (std::size_t i = 0; i < solution_length; ++i)
            line += " " + std::to_string(std::ranges::find(order, i) - order.begin() + 1);
        Ask(goal);
        Do(line + " until " + std::string(goal_condition));
        for (const std::size_t i : order) text_ += pieces_[i] + "\n";
    }

    [[nodiscard]] const std::string& text() const { return text_; }

    Rng rng;
    std::vector<NodeId> servers_by_role{};  // {A} first.
    Term term = 0;

  private:
    [[nodiscard]] std::string FillIn(std::string_view line) const {
        return FormatLine(line, {{"A", servers_by_role[0]},
                                 {"B", servers_by_role[1]},
                                 {"C", servers_by_role[2]},
                                 {"D", servers_by_role[3]},
                                 {"E", servers_by_role[4]},
                                 {"s", term - 1},
                                 {"t", term},
                                 {"u", term + 1},
                                 {"v", value_}});
    }
    [[nodiscard]] std::vector<std::string> Lines(std::string_view commands, DraftArgs args) const {
        const std::string expanded = FillIn(FormatLine(commands, args)) + "; ";
        std::vector<std::string> lines;
        for (std::size_t from = 0, to = 0; (to = expanded.find("; ", from)) != expanded.npos;
             from = to + 2)
            lines.push_back(expanded.substr(from, to - from));
        return lines;
    }

    std::size_t value_ = 0;
    std::string text_{};
    std::vector<std::string> pieces_{};
};

namespace {

constexpr MsgId kLoseEntry = _("Elect a leader that lacks a committed entry.");
constexpr std::string_view kEntryLost = "violation \"Leader Completeness\"";
constexpr MsgId kGetTwoLeaders = _("Elect two leaders in one term.");
constexpr std::string_view kTwoLeaders = "violation \"Election Safety\"";
constexpr MsgId kCauseStaleRead = _("Cause a stale read.");
constexpr std::string_view kNotLinearizable = "violation \"Linearizability\"";
constexpr MsgId kClientWrites = _("A client asks {A} to write x = {v}");
constexpr std::string_view kWriteAtA = "expect {A} leader; put x {v} to {A} no-session; run 120ms";
constexpr MsgId kClientReads = _("A client reads x from {A}");
constexpr MsgId kTimesOut = _("{S} times out");
constexpr MsgId kCrashes = _("{S} crashes");

using LogTerms = std::vector<Term>;

// Entries of the same index and term are the same.
std::string LogOfTerms(const LogTerms& terms) {
    std::string text;
    for (std::size_t i = 0; i < terms.size(); ++i) {
        text += FormatLine(" {t}:{key}={t}",
                           {{"t", terms[i]}, {"key", std::string(1, static_cast<char>('a' + i))}});
    }
    return "[" + text + "]";
}

// Returns the first `kept_count` terms of a log, followed by `appended_count` entries of `term`.
LogTerms Continued(LogTerms terms, std::size_t kept_count, std::size_t appended_count = 0,
                   Term term = 0) {
    terms.resize(kept_count);
    terms.resize(kept_count + appended_count, term);
    return terms;
}

// Asks for the commit index of a leader of five with `old_entry_count` entries from earlier terms.
// Each follower has a prefix of its log and, unless `match_lags`, has acknowledged all of it.
void AskLeaderCommitIndex(Puzzle& puzzle, std::size_t old_entry_count, bool match_lags) {
    puzzle.Begin(5);
    const LogTerms log = Continued(
        LogTerms(old_entry_count, puzzle.term - 2), old_entry_count,
        old_entry_count > 0 ? 1 + puzzle.rng.Below(2) : 5 + puzzle.rng.Below(3), puzzle.term);
    puzzle.Do("given {A} term {t} role leader log {log}", {{"log", LogOfTerms(log)}});
    std::string replies = "isolate {A}";
    for (std::size_t i = 1; i < 5; ++i) {
        // The last one has led in between, as in Figure 8.
        const bool was_leader = old_entry_count > 0 && i == 4;
        const std::size_t length =
            was_leader ? 1 : log.size() - puzzle.rng.Below(old_entry_count > 0 ? 3 : log.size());
        const DraftArgs args = {
            {"S", puzzle.servers_by_role[i]},
            {"log", LogOfTerms(Continued(log, length, was_leader ? 1 : 0, puzzle.term - 1))},
            {"match",
             match_lags ? length - puzzle.rng.Below(std::min<std::size_t>(length, 4)) : length}};
        puzzle.Do("given {S} term {t} log {log}", args);
        replies += FormatLine(
            "; heal {S} -> {A}; inject AppendEntriesReply {S} -> {A} term={t} success=true "
            "match={match}; deliver {S} -> {A}",
            args);
    }
    puzzle.Do(replies + "; drop all; show logs terms progress");
    puzzle.Say(
        _("{A} is the leader of term {t}. The marks show which entries its followers have "
          "acknowledged."));
    puzzle.Ask(_("How far may {A} commit? Drag its commitIndex."));
    puzzle.Do("build commit {A}");
}

// ---- Elections ----

// Restore a majority, elect a leader and commit a write.
void ElectionPuzzle(Puzzle& puzzle) {
    constexpr MsgId kRestarts = _("{S} restarts");
    puzzle.BeginWithEqualLogs(5, false);
    puzzle.Do("crash {C}; crash {D}; crash {E}");
    puzzle.Offer(kRestarts, "restart {S}", {{"S", "{C}"}});
    puzzle.Offer(kTimesOut, "timeout {S}; run 120ms", {{"S", "{A}"}});
    puzzle.Offer(kClientWrites, kWriteAtA);
    puzzle.Offer(kRestarts, "restart {S}", {{"S", "{D}"}});
    puzzle.Offer(kTimesOut, "timeout {S}; run 120ms", {{"S", "{B}"}});
    puzzle.AskForSteps(
        _("Three of five servers are down, and there is no leader. Get a client's write "
          "acknowledged."),
        3, "answered");
}

void OneVotePuzzle(Puzzle& puzzle) {
    puzzle.BeginWithEqualLogs(3, false);
    puzzle.Break(Bug::kVoteForAll,
                 _("Suppose that, unlike in Raft, a server may vote twice in a term."));
    puzzle.OfferElection("{A}", "{C}");
    puzzle.OfferElection("{B}", "{C}");
    puzzle.OfferElection("{C}", "{A}");
    puzzle.OfferLink("{A}", "{B}");
    puzzle.OfferWrite("{A}", "{C}", "y");
    puzzle.AskForSteps(kGetTwoLeaders, 2, kTwoLeaders);
}

// Choose an election timeout that suits the latency.
void TimingPuzzle(Puzzle& puzzle) {
    const std::size_t round_trip_ms = 100 * (1 + puzzle.rng.Below(4));
    const auto offer_timeout = [&](std::size_t least) {
        puzzle.Offer(_("Election timeout {least} to {most} ms"),
                     "set election-timeout {least}ms..{most}ms",
                     {{"least", least}, {"most", 2 * least}});
    };
    puzzle.BeginWithEqualLogs(3, false);
    puzzle.Do(
        "set latency {n}ms; set heartbeat {n}ms; crash S1; crash S2; crash S3; release timers",
        {{"n", round_trip_ms / 2}});
    // Too short, so that starting the servers is not enough.
    puzzle.Do("set election-timeout {n}ms..{m}ms",
              {{"n", round_trip_ms / 10}, {"m", round_trip_ms / 5}});
    puzzle.Say(_("A round trip takes {n} ms."), {{"n", round_trip_ms}});
    offer_timeout(10 * round_trip_ms);
    puzzle.Offer(_("All servers start, and {n} s pass"),
                 "restart S1; restart S2; restart S3; run {n}s", {{"n", round_trip_ms / 20}});
    for (const std::size_t timeout_min :
         {round_trip_ms / 5, 2 * round_trip_ms / 5, 100 * round_trip_ms})
        offer_timeout(timeout_min);
    puzzle.AskForSteps(_("Choose an election timeout with which a leader is elected in time."), 2,
                       "leader");
}

// Have a leader's entry replaced by one of a later term.
void TermsPuzzle(Puzzle& puzzle) {
    puzzle.BeginWithEqualLogs(3, true);
    puzzle.OfferWrite("{A}", "", "y");
    puzzle.OfferElection("{B}", "{C}");
    puzzle.OfferWrite("{B}", "{C}", "z");
    puzzle.OfferLink("{A}", "{B}");
    puzzle.AskForSteps(_("Let {A} append y = {v}, and have it overwritten with z = {v}."), 4,
                       "{A} holds {u}:z={v}");
}

// Crash enough servers to block a write.
void QuorumPuzzle(Puzzle& puzzle) {
    const auto server_count = static_cast<std::uint32_t>(4 + puzzle.rng.Below(3));
    const std::uint32_t crashes_needed = (server_count + 1) / 2;
    puzzle.BeginWithEqualLogs(server_count, true);
    for (std::uint32_t i = 1; i < server_count; ++i) {
        puzzle.Offer(kCrashes, "crash {S}", {{"S", puzzle.servers_by_role[i]}});
        if (i == crashes_needed) puzzle.Offer(kClientWrites, kWriteAtA);
    }
    puzzle.AskForSteps(_("Make a client's write hang."), crashes_needed + 1, "waiting 100ms");
}

void UpToDatePuzzle(Puzzle& puzzle) {
    puzzle.BeginWithEqualLogs(3, true);
    puzzle.Break(Bug::kLongerLogWins,
                 _("Suppose that, unlike in Raft, voters compare only the lengths of logs."));
    puzzle.OfferWrite("{A}", "", "y");
    puzzle.OfferElection("{B}", "{C}");
    puzzle.OfferWrite("{B}", "{C}", "z");
    puzzle.OfferElection("{A}", "{C}");
    puzzle.OfferLink("{A}", "{B}");
    puzzle.AskForSteps(kLoseEntry, 4, kEntryLost);
}

void CompletenessPuzzle(Puzzle& puzzle) {
    puzzle.BeginWithEqualLogs(3, true);
    puzzle.Break(Bug::kVoteWithoutLogCheck,
                 _("Suppose that, unlike in Raft, voters do not compare logs."));
    puzzle.OfferWrite("{A}", "{B}", "y");
    puzzle.OfferElection("{C}", "{B}");
    puzzle.OfferElection("{B}", "{C}");
    puzzle.OfferWrite("{A}", "", "z");
    puzzle.OfferRestart("{A}");
    puzzle.AskForSteps(kLoseEntry, 2, kEntryLost);
}

// ---- Logs and commits ----

// Give the leader's commit index.
void MajorityPuzzle(Puzzle& puzzle) {
    AskLeaderCommitIndex(puzzle, 0, false);
}

// As MajorityPuzzle, but matchIndex may lag behind the logs.
void ProgressPuzzle(Puzzle& puzzle) {
    AskLeaderCommitIndex(puzzle, 0, true);
}

// As MajorityPuzzle, with entries of an earlier term.
void NoOpPuzzle(Puzzle& puzzle) {
    AskLeaderCommitIndex(puzzle, 3 + puzzle.rng.Below(3), false);
}

// Build a log that violates Log Matching.
void MatchingPuzzle(Puzzle& puzzle) {
    puzzle.Begin(3);
    const std::size_t common_length = 1 + puzzle.rng.Below(3);
    const Term later_term = 3 + puzzle.rng.Below(2);
    const LogTerms common_prefix(common_length, 1);
    const std::array logs{
        Continued(common_prefix, common_length, 1 + puzzle.rng.Below(3), later_term),
        Continued(common_prefix, common_length, 1 + puzzle.rng.Below(3), 2)};
    const std::size_t s1_log_index = puzzle.rng.Below(2);
    puzzle.Do(
        "given S1 term 4 log {one}; given S2 term 4 log {other}; crash S3; show logs terms",
        {{"one", LogOfTerms(logs[s1_log_index])}, {"other", LogOfTerms(logs[1 - s1_log_index])}});
    puzzle.Ask(
        _("Give S3 a log whose terms never decrease, but which violates Log Matching "
          "with one of these two."));
    std::string line = "build log S3 like";
    for (const Term term : Continued(common_prefix, common_length - 1, 2, later_term))
        line += " " + std::to_string(term);
    puzzle.Do(line);
}

void ConflictPuzzle(Puzzle& puzzle) {
    puzzle.Begin(3);
    puzzle.Do(
        "given {A} term {t} log [{s}:x=1] role leader; given {B} term {t} log [{s}:x=1]; given {C} "
        "term {t} log [{s}:x=1]; show ring logs links terms commit clients");
    puzzle.Break(Bug::kAlwaysTruncate,
                 _("Suppose that, unlike in Raft, a follower truncates its log "
                   "after the entries of every AppendEntries."));
    puzzle.Offer(
        _("{A} commits y = {v} with {B}, and is isolated"),
        "partition {{A} {B}}; run 45ms; put y {v} to {A} no-session; run until {A} commit 2 "
        "within 100ms; drop all; cut {A} -> {B}; run 20ms");
    puzzle.Offer(
        _("A delayed AppendEntries with only x = 1 reaches {B}"),
        "heal {A} -> {B}; inject AppendEntries {A} -> {B} term={t} entries=[{s}:x=1]; deliver "
        "{A} -> {B} last; isolate {A}; run 20ms");
    puzzle.OfferElection("{C}", "{B}");
    puzzle.AskForSteps(kLoseEntry, 3, kEntryLost);
}

void OwnTermPuzzle(Puzzle& puzzle) {
    puzzle.BeginWithEqualLogs(3, true);
    puzzle.Break(Bug::kCountOldTerms,
                 _("Suppose that, unlike in Raft, a leader also counts replicas "
                   "for entries of earlier terms."));
    puzzle.OfferWrite("{A}", "", "y");
    puzzle.OfferElection("{C}", "{B}");
    puzzle.OfferWrite("{C}", "", "z");
    puzzle.OfferElection("{A}", "{B}");
    puzzle.OfferElection("{C}", "{B}");
    puzzle.AskForSteps(kLoseEntry, 5, kEntryLost);
}

// Give a follower's commit index after a heartbeat.
void FollowPuzzle(Puzzle& puzzle) {
    puzzle.Begin(3);
    const std::size_t common_length = 2 + puzzle.rng.Below(4);
    const LogTerms log =
        Continued(LogTerms(common_length, puzzle.term - 2), common_length, 2, puzzle.term);
    const std::size_t prev_index = common_length - puzzle.rng.Below(2);
    const DraftArgs args = {{"log", LogOfTerms(log)},
                            {"own", LogOfTerms(Continued(log, common_length, 2, puzzle.term - 1))},
                            {"prev", prev_index},
                            {"r", puzzle.term - 2},
                            {"commit", 1 + puzzle.rng.Below(log.size())}};
    puzzle.Do(
        "given {A} term {t} role leader log {log} commit {commit}; given {C} term {t} log {log}; "
        "given {B} term {t} log {own}; inject AppendEntries {A} -> {B} term={t} prev_index={prev} "
        "prev_term={r} commit={commit}; deliver; show logs terms",
        args);
    puzzle.Say(_("{B} receives a heartbeat with prevLogIndex {prev}, prevLogTerm {r} and "
                 "leaderCommit {commit}."),
               args);
    puzzle.Ask(_("How far may {B} commit? Drag its commitIndex."));
    puzzle.Do("build commit {B}");
}

// Make a deposed leader acknowledge a write.
void OldLeaderPuzzle(Puzzle& puzzle) {
    puzzle.BeginWithEqualLogs(3, true);
    puzzle.Offer(
        _("{A} replicates y = {v} to {B}, whose reply is delayed"),
        "partition {{A} {B}}; run 45ms; expect {A} leader; hold {B} -> {A}; put y {v} to {A} "
        "no-session; run 14ms");
    puzzle.OfferElection("{B}", "{C}");
    puzzle.Offer(
        _("The reply reaches {A} after a new leader is elected"),
        "expect leaders 2; heal {B} -> {A}; deliver AppendEntriesReply {B} -> {A}; run 10ms");
    puzzle.OfferElection("{C}", "{B}");
    puzzle.OfferWrite("{A}", "", "z");
    puzzle.AskForSteps(_("Make {A} acknowledge a write after it has been replaced."), 3,
                       "leaders 2 and answered");
}

// ---- Disks, clients, reads ----

void VoteOnDiskPuzzle(Puzzle& puzzle) {
    puzzle.BeginWithEqualLogs(3, false);
    puzzle.Break(Bug::kForgetVote, _("Suppose that, unlike in Raft, votedFor is not persisted."));
    puzzle.OfferElection("{A}", "{C}");
    puzzle.OfferRestart("{C}");
    puzzle.OfferElection("{B}", "{C}");
    puzzle.OfferRestart("{A}");
    puzzle.OfferRestart("{B}");
    puzzle.AskForSteps(kGetTwoLeaders, 3, kTwoLeaders);
}

void LogOnDiskPuzzle(Puzzle& puzzle) {
    puzzle.BeginWithEqualLogs(3, true);
    puzzle.Do("fsync {B} 100s");
    puzzle.Break(Bug::kAnswerBeforeDisk, _("Suppose that, unlike in Raft, {B} acknowledges entries "
                                           "before they reach its slow disk."));
    puzzle.OfferWrite("{A}", "{B}", "y");
    puzzle.Offer(_("{one} crashes and restarts"), "crash {one}; fsync {one} 1ms; restart {one}",
                 {{"one", "{B}"}});
    puzzle.OfferElection("{C}", "{B}");
    puzzle.OfferRestart("{A}");
    puzzle.OfferWrite("{A}", "{C}", "z");
    puzzle.AskForSteps(kLoseEntry, 3, kEntryLost);
}

// Exactly-once semantics, with sessions disabled.
void OncePuzzle(Puzzle& puzzle) {
    puzzle.BeginWithEqualLogs(3, true);
    puzzle.Break(Bug::kRetryWithoutSession,
                 _("Suppose that clients use no sessions or serial numbers."));
    puzzle.Offer(_("C1 asks {A} to add {v}; {A} replicates it and crashes"),
                 "run 45ms; increment n {v} to {A}; run 7ms; crash {A}; run 20ms");
    puzzle.OfferElection("{B}", "{C}");
    puzzle.Offer(_("C1 retries with {B}"), "retry C1 to {B}; run 60ms");
    puzzle.Offer(_("C1 asks {A} to add {v}; {A} crashes at once"),
                 "increment n {v} to {A}; crash {A}; run 20ms");
    puzzle.AskForSteps(_("Make one command execute twice."), 3, kNotLinearizable);
}

void SnapshotPuzzle(Puzzle& puzzle) {
    constexpr MsgId kCompacts = _("{S} takes a snapshot and compacts its log");
    puzzle.BeginWithEqualLogs(3, true);
    puzzle.OfferWrite("{A}", "{B}", "y");
    puzzle.Offer(kCompacts, "snapshot {S}; run 2ms", {{"S", "{A}"}});
    puzzle.OfferLink("{A}", "{C}");
    puzzle.Offer(kCompacts, "snapshot {S}; run 2ms", {{"S", "{C}"}});
    puzzle.OfferRestart("{C}");
    puzzle.AskForSteps(_("Make {A} send a snapshot to {C}."), 3,
                       "delivered InstallSnapshot {A} {C}");
}

// A client must write the old value, since a value set by `given` has no place in the linearization
// order.
constexpr std::string_view kWriteOldValue = "put x 0 to {A} no-session; run 120ms";

void ReadPuzzle(Puzzle& puzzle) {
    puzzle.BeginWithEqualLogs(3, true);
    puzzle.Do(kWriteOldValue);
    puzzle.Break(Bug::kReadOwnState,
                 _("Suppose that, unlike in Raft, a leader serves reads without "
                   "confirming its leadership."));
    puzzle.OfferElection("{B}", "{C}");
    puzzle.OfferWrite("{B}", "{C}", "x");
    puzzle.Offer(kClientReads, "get x from {A} as C2; run 60ms");
    puzzle.OfferLink("{A}", "{C}");
    puzzle.OfferWrite("{A}", "", "x");
    puzzle.AskForSteps(kCauseStaleRead, 3, kNotLinearizable);
}

// Cause a stale lease read by slowing the leader's clock.
void LeasePuzzle(Puzzle& puzzle) {
    puzzle.BeginWithEqualLogs(3, true);
    puzzle.Do(kWriteOldValue);
    puzzle.Do(
        "set checkquorum on; set election-timeout 200ms..400ms; timer {B} 250ms; timer {C} 400ms; "
        "release timers; run 105ms");
    puzzle.Say(_("{A} serves reads locally while its lease is valid."));
    puzzle.Offer(_("The clock of {A} nearly stops"), "clock {A} 0.01");
    puzzle.Offer(_("{A} is isolated for half a second"), "isolate {A}; run 500ms");
    puzzle.OfferWrite("{B}", "{C}", "x");
    puzzle.Offer(kClientReads, "get x from {A} as C2 mode lease; run 60ms");
    puzzle.AskForSteps(kCauseStaleRead, 4, kNotLinearizable);
}

// ---- Members ----

void JointPuzzle(Puzzle& puzzle) {
    puzzle.BeginWithEqualLogs(3, true, 2);
    puzzle.Do(
        "put x 0 to {A} no-session; run 120ms; add S4 learner; run 120ms; add S5 learner; run "
        "120ms");
    puzzle.Break(Bug::kSwitchAtOnce,
                 _("Suppose that, unlike in Raft, the configuration changes in one "
                   "step, from {1, 2, 3} to all five."));
    constexpr MsgId kChanges = _("{A} replicates the new configuration to {near}");
    constexpr std::string_view kChange =
        "partition {{A} {one} S5}; change {S1 S2 S3 S4 S5} via {A}; run 120ms";
    puzzle.Offer(kChanges, kChange,
                 {{"one", "S4"},
                  {"near", std::vector{puzzle.servers_by_role[3], puzzle.servers_by_role[4]}}});
    puzzle.OfferElection("{B}", "{C}");
    puzzle.Offer(kChanges, kChange,
                 {{"one", "{C}"},
                  {"near", std::vector{puzzle.servers_by_role[2], puzzle.servers_by_role[4]}}});
    puzzle.OfferLink("{A}", "{B}");
    puzzle.AskForSteps(kLoseEntry, 2, kEntryLost);
}

void OneChangePuzzle(Puzzle& puzzle) {
    constexpr MsgId kAsksTwo = _("{one} requests the votes of {other} and {D}");
    constexpr std::string_view kAskTwo =
        "partition {{one} {other} {D}}; run 120ms; timeout {one}; run 120ms";
    puzzle.BeginWithEqualLogs(4, true, 1);
    puzzle.Do("set membership single");
    puzzle.Break(Bug::kChangeBeforeCommit, _("Suppose that a new leader may change the membership "
                                             "before it commits an entry of its term."));
    puzzle.Offer(_("{A} adds S5, and can reach only S5"),
                 "partition {{A} S5}; add S5 now via {A}; run 120ms");
    puzzle.Offer(kAsksTwo, kAskTwo, {{"one", "{B}"}, {"other", "{C}"}});
    puzzle.Offer(_("{B} removes {A}, and can reach only {C}"),
                 "partition {{B} {C}}; remove {A} via {B}; run 120ms");
    puzzle.Offer(kAsksTwo, kAskTwo, {{"one", "{A}"}, {"other", "S5"}});
    puzzle.AskForSteps(kLoseEntry, 4, kEntryLost);
}

// Remove the leader of a two-server cluster.
void LeavingPuzzle(Puzzle& puzzle) {
    puzzle.BeginWithEqualLogs(2, true);
    puzzle.Do("set membership single; isolate {A}");
    puzzle.Offer(_("{A} appends its own removal while isolated"),
                 "isolate {A}; remove {A} via {A}; run 20ms");
    puzzle.OfferLink("{A}", "{B}");
    puzzle.Offer(kCrashes, "crash {S}", {{"S", "{A}"}});
    puzzle.Offer(kTimesOut, "timeout {S}; run 120ms", {{"S", "{B}"}});
    puzzle.AskForSteps(_("Retire {A}: it must end up shut down, with {B} as leader."), 4,
                       "{A} crashed and leader {B}");
}

// Depose the leader with a removed server's election.
void DisruptionPuzzle(Puzzle& puzzle) {
    constexpr MsgId kHealsAndTimesOut = _("The network heals, and {S} times out");
    puzzle.BeginWithEqualLogs(3, true);
    puzzle.Offer(_("{A} removes the isolated {C}"), "isolate {C}; remove {C} via {A}; run 120ms");
    puzzle.Offer(kHealsAndTimesOut, "heal; timeout {S}; run 120ms", {{"S", "{C}"}});
    puzzle.Offer(kHealsAndTimesOut, "heal; timeout {S}; run 120ms", {{"S", "{B}"}});
    puzzle.Offer(_("Pre-vote is turned on"), "set prevote on");
    puzzle.AskForSteps(_("Leave the cluster without a leader, although all servers are running."),
                       2, "no leader");
}

struct PuzzleGenerator {
    std::string_view card_id;  // `RuleCard::id`.
    void (*generate)(Puzzle& puzzle);
};

constexpr PuzzleGenerator kPuzzleGenerators[] = {
    {"election", &ElectionPuzzle},
    {"one-vote", &OneVotePuzzle},
    {"timing", &TimingPuzzle},
    {"terms", &TermsPuzzle},
    {"majority", &MajorityPuzzle},
    {"quorum", &QuorumPuzzle},
    {"matching", &MatchingPuzzle},
    {"conflict", &ConflictPuzzle},
    {"progress", &ProgressPuzzle},
    {"up-to-date", &UpToDatePuzzle},
    {"completeness", &CompletenessPuzzle},
    {"own-term", &OwnTermPuzzle},
    {"no-op", &NoOpPuzzle},
    {"follow", &FollowPuzzle},
    {"old-leader", &OldLeaderPuzzle},
    {"vote-on-disk", &VoteOnDiskPuzzle},
    {"log-on-disk", &LogOnDiskPuzzle},
    {"once", &OncePuzzle},
    {"snapshot", &SnapshotPuzzle},
    {"read", &ReadPuzzle},
    {"lease", &LeasePuzzle},
    {"joint", &JointPuzzle},
    {"one-change", &OneChangePuzzle},
    {"leaving", &LeavingPuzzle},
    {"disruption", &DisruptionPuzzle},
};

}  // namespace

}  // namespace practice

Question MakePuzzle(const RuleCard& card, std::uint64_t seed) {
    practice::Puzzle puzzle(seed);
    const auto* const generator =
        std::ranges::find(practice::kPuzzleGenerators, std::string_view(card.id),
                          &practice::PuzzleGenerator::card_id);
    RAFT_CHECK(generator != std::end(practice::kPuzzleGenerators));
    generator->generate(puzzle);
    const std::string id = std::string(kRulePuzzlePrefix).append(card.id);
    return {.topic = id.substr(kPracticePrefix.size()),
            .title = card.name,
            .scenario_id = id + ":" + std::to_string(seed),
            .script = "# lesson: practice\n" + HeaderComments("title", card.name) +
                      HeaderComments("learned", card.rule) + puzzle.text()};
}

}  // namespace raft::course
