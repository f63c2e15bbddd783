// Log patterns for hashicorp/raft (Vault 2.0.1, Nomad 1.11.3, Consul 1.7.3), text and JSON.
#include <algorithm>
#include <utility>

#include "raft/logs/log_format.h"

namespace raft::logs {

constexpr Product kHashiCorpProducts[] = {{"Vault", 5 * kSecond, "storage.raft"},
                                          {"Nomad", kSecond, "nomad.raft"},
                                          {"Consul", 5 * kSecond, "agent.server.raft"},
                                          {"hashicorp/raft", kSecond}};

constexpr LinePattern kHashiCorpLines[] = {
    {LogEventKind::kStarts, "initial configuration|servers="},
    {LogEventKind::kBootstraps, "initial configuration|index=0"},
    {LogEventKind::kBootstraps, "security barrier initialized"},
    {LogEventKind::kStops, "equesting shutdown|agent"},
    {LogEventKind::kStops, "core: marked as sealed"},
    {LogEventKind::kNamesServer, "Suffrage:Voter ID:{peer} Address:{alias}"},
    {LogEventKind::kNamesServer, "Suffrage:Nonvoter ID:{peer} Address:{alias}"},
    {LogEventKind::kAlias, "EventMemberJoin: {label} {peer}"},
    {LogEventKind::kLostLeader,
     "reached, starting election|last-leader-addr={peer}|leader-id={alias}"},
    {LogEventKind::kLostLeader, "reached, starting election|last-leader={peer}"},
    {LogEventKind::kTimesOut, "eartbeat timeout reached, starting election"},
    {LogEventKind::kTimesOut, "Election timeout reached, restarting"},
    {LogEventKind::kAsksPreVote, "entering candidate state|Node at {self}|term={term}"},
    {LogEventKind::kCampaigns, "pre-vote successful|term={term}"},
    {LogEventKind::kWins, "election won|tally=|?term={term}"},
    {LogEventKind::kNamesServer, "entering leader state|Node at {self}"},
    {LogEventKind::kFollows,
     "entering follower state|Node at {self}|?leader-address={peer}|?leader={peer}"},
    {LogEventKind::kNoQuorum, "failed to contact quorum of nodes"},
    {LogEventKind::kTransfersLeadership, "stepping down from active operation to standby"},
    {LogEventKind::kHigherTerm, "peer has newer term|?oter {peer} {alias}"},
    {LogEventKind::kKeepsLeader, "request since we have a leader|from={peer}"},
    {LogEventKind::kRejectsVote, "request since our last|candidate={peer}"},
    {LogEventKind::kRejectsVote, "duplicate requestVote for same term|term={term}"},
    {LogEventKind::kReaches, "pipelining replication|oter {peer} {alias}"},
    {LogEventKind::kReaches, "appendEntries rejected, sending older|oter {peer} {alias}"},
    {LogEventKind::kReaches, "failed to get previous log"},
    {LogEventKind::kAlias, "aborting pipeline replication|oter {peer} {alias}"},
    {LogEventKind::kUnresponsive, "failed to contact|server-id={peer}|time={length}"},
    {LogEventKind::kConnectionError, "failed to heartbeat to|peer={peer}"},
    {LogEventKind::kConnectionError, "failed to appendEntries to|oter {peer} {alias}"},
    {LogEventKind::kConnectionError, "failed to make requestVote RPC|oter {peer} {alias}"},
    {LogEventKind::kAdds, "updating configuration|Add{} server-id={peer}|server-addr={alias}"},
    {LogEventKind::kRemoves, "updating configuration|RemoveServer|server-id={peer}"},
    {LogEventKind::kInstallsSnapshot, "nstalled remote snapshot"},
};

// Returns for how long a leader that stepped down at `at` had stalled, or nullopt if it had not. A
// running leader reports a silent follower as soon as its lease expires, and leases are multiples
// of 500 ms, so a much later report implies a stall. Beyond three leases the delay is not logged,
// and the result is 0. `before` holds the server's earlier events.
static std::optional<Micros> LateBy(const std::vector<LogEvent>& before, Micros at,
                                    Micros election_timeout) {
    constexpr Micros kLeaseStep = kSecond / 2;
    Micros shortest = 0;
    int look = 20;
    for (auto one = before.rbegin(); one != before.rend() && --look > 0; ++one) {
        if (at - one->at > kSecond) break;
        if (!one->Is(LogEventKind::kUnresponsive) || one->length == 0) continue;
        shortest = shortest == 0 ? one->length : std::min(shortest, one->length);
    }
    // A filtered log may lack the warnings, but then it also lacks the `kReaches` lines.
    const auto greets = [](const LogEvent& one) { return one.Is(LogEventKind::kReaches); };
    const auto recent = std::span(before).last(std::min<std::size_t>(before.size(), 200));
    if (shortest == 0 && std::ranges::any_of(recent, greets)) return 0;
    const bool on_time = shortest % kLeaseStep < kLeaseStep / 5 && shortest < 11 * kLeaseStep;
    return on_time || shortest < election_timeout ? std::nullopt : std::optional(shortest);
}

// "entering candidate state" names the term that the server wants to enter. It enters that term
// immediately only without pre-vote, or after a leadership transfer (no timeout precedes it).
static void InferHashiCorpEvents(std::vector<LogEvent>& log_events, Micros election_timeout) {
    const bool no_pre_votes = std::ranges::any_of(log_events, [](const LogEvent& one) {
        return one.Is(LogEventKind::kWins) && one.term == 0;
    });
    std::vector<LogEvent> read;
    std::optional<std::size_t> lost;  // Index into `read`, while its term is unknown.
    bool timed_out = true;            // Assumed for the time before the file starts.
    Term wished = 0;
    for (LogEvent log_event : log_events) {
        const auto imply = [&](LogEventKind event_kind, Micros length) {
            read.push_back(log_event);
            read.back().event_kind = event_kind;
            read.back().length = length;
        };
        if (log_event.Is(LogEventKind::kAsksPreVote) && log_event.term > 0) {
            wished = log_event.term;
            if (lost) read[*std::exchange(lost, {})].term = wished - 1;
            if (!timed_out) imply(LogEventKind::kToldToCampaign, 0);
            if (!timed_out || no_pre_votes) log_event.event_kind = LogEventKind::kCampaigns;
            if (log_event.Is(LogEventKind::kAsksPreVote)) log_event.term -= 1;
        }
        if (log_event.Is(LogEventKind::kWins) && log_event.term == 0) log_event.term = wished;
        if (log_event.Is(LogEventKind::kLostLeader)) lost = read.size();
        if (log_event.Is(LogEventKind::kTimesOut, LogEventKind::kFollows))
            timed_out = log_event.Is(LogEventKind::kTimesOut);
        if (log_event.Is(LogEventKind::kNoQuorum)) {
            const auto late = LateBy(read, log_event.at, election_timeout);
            if (late) imply(LogEventKind::kStalled, *late);
        }
        read.push_back(log_event);
    }
    log_events = std::move(read);
}

constexpr LogFormat kHashiCorp{.products = kHashiCorpProducts,
                               .lines = kHashiCorpLines,
                               .notice_delay_percent = 10,
                               .infer_events = InferHashiCorpEvents};

}  // namespace raft::logs
