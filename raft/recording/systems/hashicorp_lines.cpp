// Log patterns for hashicorp/raft (Vault 2.0.1, Nomad 1.11.3, Consul 1.7.3), text and JSON.
#include <algorithm>
#include <utility>

#include "raft/recording/system.h"

namespace raft::recording {

constexpr Product kHashiCorpProducts[] = {{"Vault", 5 * kSecond, "storage.raft"},
                                          {"Nomad", kSecond, "nomad.raft"},
                                          {"Consul", 5 * kSecond, "agent.server.raft"},
                                          {"hashicorp/raft", kSecond}};

constexpr LinePattern kHashiCorpLines[] = {
    {Says::kStarts, "initial configuration|servers="},
    {Says::kFounds, "initial configuration|index=0"},
    {Says::kFounds, "security barrier initialized"},
    {Says::kStops, "equesting shutdown|agent"},
    {Says::kStops, "core: marked as sealed"},
    {Says::kNames, "Suffrage:Voter ID:{peer} Address:{alias}"},
    {Says::kNames, "Suffrage:Nonvoter ID:{peer} Address:{alias}"},
    {Says::kAlias, "EventMemberJoin: {label} {peer}"},
    {Says::kLostLeader, "reached, starting election|last-leader-addr={peer}|leader-id={alias}"},
    {Says::kLostLeader, "reached, starting election|last-leader={peer}"},
    {Says::kTimesOut, "eartbeat timeout reached, starting election"},
    {Says::kTimesOut, "Election timeout reached, restarting"},
    {Says::kAsksPreVote, "entering candidate state|Node at {self}|term={term}"},
    {Says::kStands, "pre-vote successful|term={term}"},
    {Says::kWins, "election won|tally=|?term={term}"},
    {Says::kNames, "entering leader state|Node at {self}"},
    {Says::kFollows,
     "entering follower state|Node at {self}|?leader-address={peer}|?leader={peer}"},
    {Says::kNoQuorum, "failed to contact quorum of nodes"},
    {Says::kHandsOver, "stepping down from active operation to standby"},
    {Says::kHigherTerm, "peer has newer term|?oter {peer} {alias}"},
    {Says::kKeepsLeader, "request since we have a leader|from={peer}"},
    {Says::kRefusesVote, "request since our last|candidate={peer}"},
    {Says::kRefusesVote, "duplicate requestVote for same term|term={term}"},
    {Says::kReaches, "pipelining replication|oter {peer} {alias}"},
    {Says::kReaches, "appendEntries rejected, sending older|oter {peer} {alias}"},
    {Says::kReaches, "failed to get previous log"},
    {Says::kAlias, "aborting pipeline replication|oter {peer} {alias}"},
    {Says::kUnheard, "failed to contact|server-id={peer}|time={length}"},
    {Says::kTrouble, "failed to heartbeat to|peer={peer}"},
    {Says::kTrouble, "failed to appendEntries to|oter {peer} {alias}"},
    {Says::kTrouble, "failed to make requestVote RPC|oter {peer} {alias}"},
    {Says::kAdds, "updating configuration|Add{} server-id={peer}|server-addr={alias}"},
    {Says::kRemoves, "updating configuration|RemoveServer|server-id={peer}"},
    {Says::kInstallsSnapshot, "nstalled remote snapshot"},
};

// Returns for how long a leader that stepped down at `at` had stalled, or nullopt if it had not. A
// running leader reports a silent follower as soon as its lease expires, and leases are multiples
// of 500 ms, so a much later report implies a stall. Beyond three leases the delay is not logged,
// and the result is 0. `before` holds the server's earlier events.
static std::optional<Micros> LateBy(const std::vector<Remark>& before, Micros at,
                                    Micros election_timeout) {
    constexpr Micros kLeaseStep = kSecond / 2;
    Micros shortest = 0;
    int look = 20;
    for (auto one = before.rbegin(); one != before.rend() && --look > 0; ++one) {
        if (at - one->at > kSecond) break;
        if (!one->Is(Says::kUnheard) || one->length == 0) continue;
        shortest = shortest == 0 ? one->length : std::min(shortest, one->length);
    }
    // A filtered log may lack the warnings, but then it also lacks the `kReaches` lines.
    const auto greets = [](const Remark& one) { return one.Is(Says::kReaches); };
    const auto recent = std::span(before).last(std::min<std::size_t>(before.size(), 200));
    if (shortest == 0 && std::ranges::any_of(recent, greets)) return 0;
    const bool on_time = shortest % kLeaseStep < kLeaseStep / 5 && shortest < 11 * kLeaseStep;
    return on_time || shortest < election_timeout ? std::nullopt : std::optional(shortest);
}

// "entering candidate state" names the term that the server wants to enter. It enters that term
// immediately only without pre-vote, or after a leadership transfer (no timeout precedes it).
static void ReadBetweenHashiCorpLines(std::vector<Remark>& remarks, Micros election_timeout) {
    const bool no_pre_votes = std::ranges::any_of(
        remarks, [](const Remark& one) { return one.Is(Says::kWins) && one.term == 0; });
    std::vector<Remark> read;
    std::optional<std::size_t> lost;  // Index into `read`, while its term is unknown.
    bool timed_out = true;            // Assumed for the time before the file starts.
    Term wished = 0;
    for (Remark remark : remarks) {
        const auto imply = [&](Says says, Micros length) {
            read.push_back(remark);
            read.back().says = says;
            read.back().length = length;
        };
        if (remark.Is(Says::kAsksPreVote) && remark.term > 0) {
            wished = remark.term;
            if (lost) read[*std::exchange(lost, {})].term = wished - 1;
            if (!timed_out) imply(Says::kToldToStand, 0);
            if (!timed_out || no_pre_votes) remark.says = Says::kStands;
            if (remark.Is(Says::kAsksPreVote)) remark.term -= 1;
        }
        if (remark.Is(Says::kWins) && remark.term == 0) remark.term = wished;
        if (remark.Is(Says::kLostLeader)) lost = read.size();
        if (remark.Is(Says::kTimesOut, Says::kFollows)) timed_out = remark.Is(Says::kTimesOut);
        if (remark.Is(Says::kNoQuorum)) {
            const auto late = LateBy(read, remark.at, election_timeout);
            if (late) imply(Says::kStalled, *late);
        }
        read.push_back(remark);
    }
    remarks = std::move(read);
}

constexpr System kHashiCorp{.products = kHashiCorpProducts,
                            .lines = kHashiCorpLines,
                            .notices_within = 10,
                            .read_between_lines = ReadBetweenHashiCorpLines};

}  // namespace raft::recording
