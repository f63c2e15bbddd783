// Log patterns for hashicorp/raft in any program, as text or JSON. Observed in Vault 2.0.1, Nomad
// 1.11.3 and Consul 1.7.3; the capitalized wordings of releases before 2020 are from public logs.
#include <algorithm>
#include <utility>

#include "raft/log_analysis/log_format.h"

namespace raft::log_analysis {

constexpr Product kHashiCorpProducts[] = {
    {"Vault", 5 * kSecond, "storage.raft| vault["},
    {"Nomad", kSecond, "nomad.raft| nomad["},
    {"Consul", 5 * kSecond, "agent.server| consul[|] consul: "},
    {"Weaviate", kSecond, R"("action":"raft"|action=raft)"},
    {"hashicorp/raft"}};

constexpr LinePattern kHashiCorpLines[] = {
    {LogEventKind::kStarts, "initial configuration|servers=", EventDetail::kLaunch},
    {LogEventKind::kStarts, "Initial configuration (index", EventDetail::kLaunch},
    {LogEventKind::kBootstraps, "nitial configuration|index=0"},
    {LogEventKind::kBootstraps, "ttempting bootstrap"},
    {LogEventKind::kBootstraps, "security barrier initialized"},
    {LogEventKind::kReportsVoters, "nitial configuration|Suffrage"},
    {LogEventKind::kReportsVoters, "votesNeeded={quorum}"},
    {LogEventKind::kReportsVoters, "raft: votes: needed={quorum}"},
    {LogEventKind::kReportsVoters, "raft: Votes needed: {quorum}"},
    {LogEventKind::kReportsVoters, "calculated votes needed|needed={quorum}"},
    {LogEventKind::kStops, "equesting shutdown|agent"},
    {LogEventKind::kStops, "core: marked as sealed"},
    {LogEventKind::kNamesServer, "Suffrage:Voter ID:{peer} Address:{alias}"},
    {LogEventKind::kNamesServer, "Suffrage:Nonvoter ID:{peer} Address:{alias}"},
    {LogEventKind::kAlias, "EventMemberJoin: {label} {peer}"},
    {LogEventKind::kAlias, "{label} (Addr: tcp/{peer}|LAN server"},
    {LogEventKind::kLostLeader,
     "reached, starting election|last-leader-addr={peer}|?leader-id={alias}"},
    {LogEventKind::kLostLeader, "reached, starting election|last-leader={peer}"},
    {LogEventKind::kLostLeader, "Heartbeat timeout from {peer}"},
    {LogEventKind::kTimesOut, "reached, starting election|eartbeat timeout"},
    {LogEventKind::kTimesOut, "Election timeout reached, restarting"},
    {LogEventKind::kHasNoLeader, "stable configuration, aborting election", EventDetail::kNotVoter},
    {LogEventKind::kHasNoLeader, "not triggering a leader election", EventDetail::kNotVoter},
    {LogEventKind::kHasNoLeader, "no known peers|borting election", EventDetail::kNotVoter},
    {LogEventKind::kAsksPreVote, "entering candidate state|?Node at {self}|term={term}"},
    {LogEventKind::kCampaigns, "entering Candidate state|Node at {self}|?in term {term}"},
    {LogEventKind::kCampaigns, "pre-vote successful|term={term}"},
    {LogEventKind::kWins, "election won|tally=|?term={term}"},
    {LogEventKind::kWins, "Election won. Tally"},
    {LogEventKind::kNamesServer, "entering leader state|Node at {self}"},
    {LogEventKind::kNamesServer, "entering Leader state|Node at {self}"},
    {LogEventKind::kFollows,
     "entering follower state|!Re-entering|?Node at {self}|?leader-address={peer}|?leader={peer}"},
    {LogEventKind::kFollows, "entering Follower state|Node at {self}|?(Leader: {peer}"},
    {LogEventKind::kSeesLeader, "New leader elected|payload={peer}"},
    {LogEventKind::kSeesLeader, "consul: New leader elected: {peer}"},
    {LogEventKind::kNoQuorum, "ailed to contact quorum of nodes"},
    {LogEventKind::kTransfersLeadership, "stepping down from active operation to standby"},
    {LogEventKind::kTransfersLeadership, "successfully transferred leadership"},
    {LogEventKind::kHigherTerm, "has newer term, stopping|oter {peer} {alias}"},
    {LogEventKind::kHigherTerm, "has newer term, stopping|?peer {peer} has newer"},
    {LogEventKind::kKeepsLeader, "pre-vote request since we have a leader|from={peer}",
     EventDetail::kPreVote},
    {LogEventKind::kKeepsLeader, "since we have a leader|from={peer}"},
    {LogEventKind::kKeepsLeader, "since we have a leader|from {peer} since"},
    {LogEventKind::kRejectsVote, " since our last |candidate={peer}", EventDetail::kLogBehind},
    {LogEventKind::kRejectsVote, " since our last |from {peer} since", EventDetail::kLogBehind},
    {LogEventKind::kRejectsVote, "request since node is not|from={peer}", EventDetail::kNotVoter},
    {LogEventKind::kRejectsVote, "duplicate requestVote for same term|term={term}",
     EventDetail::kAlreadyVoted},
    {LogEventKind::kReaches, "pipelining replication|oter {peer} {alias}"},
    {LogEventKind::kReaches, "appendEntries rejected, sending older|oter {peer} {alias}"},
    {LogEventKind::kReaches, "failed to get previous log"},
    {LogEventKind::kAlias, "aborting pipeline replication|oter {peer} {alias}"},
    {LogEventKind::kUnresponsive, "failed to contact|server-id={peer}|time={length}",
     EventDetail::kByLeader},
    {LogEventKind::kUnresponsive, "Failed to contact {peer} in {length}", EventDetail::kByLeader},
    {LogEventKind::kConnectionError, "failed to heartbeat to|peer={peer}"},
    {LogEventKind::kConnectionError, "Failed to heartbeat to {peer}"},
    {LogEventKind::kConnectionError, "ppendEntries to|ailed to |oter {peer} {alias}"},
    {LogEventKind::kConnectionError, "equestVote RPC|ailed to make |oter {peer} {alias}"},
    {LogEventKind::kConnectionError, "ppendEntries to|ailed to |Address={peer}"},
    {LogEventKind::kConnectionError, "equestVote RPC|ailed to make |Address={peer}"},
    {LogEventKind::kConnectionError, "Failed to AppendEntries to {peer}"},
    {LogEventKind::kConnectionError, "Failed to make RequestVote RPC to {peer}"},
    {LogEventKind::kAdds, "updating configuration|AddNonvoter|server-id={peer}|server-addr={alias}",
     EventDetail::kNotVoter},
    {LogEventKind::kAdds,
     "updating configuration|command=Add|server-id={peer}|server-addr={alias}"},
    {LogEventKind::kRemoves, "updating configuration|RemoveServer|server-id={peer}",
     EventDetail::kByLeader},
    {LogEventKind::kRemoves, "emoved ourself, "},
    {LogEventKind::kInstallsSnapshot, "nstalled remote snapshot"},
};

static void RefineHashiCorpEvent(std::string_view line, LogEvent& log_event) {
    if (!log_event.Is(LogEventKind::kReportsVoters) || log_event.voters != 0) return;
    constexpr std::string_view kVoter = "Suffrage:Voter";
    for (auto at = line.find(kVoter); at != line.npos; at = line.find(kVoter, at + 1))
        log_event.voters += 1;
}

// Returns for how long a leader that stepped down at `at` had stalled, or nullopt if it had not. A
// running leader reports a silent follower as soon as its lease expires, and leases are multiples
// of 500 ms, so a much later report implies a stall. Beyond three leases the delay is not logged,
// and the result is 0. `before` holds the server's earlier events.
static std::optional<Micros> LateBy(const std::vector<LogEvent>& before, const LogEvent& step_down,
                                    Micros election_timeout) {
    constexpr Micros kLeaseStep = kSecond / 2;
    Micros shortest = 0;
    int look = 20;
    for (auto one = before.rbegin(); one != before.rend() && --look > 0; ++one) {
        if (step_down.at - one->at > kSecond) break;
        if (!one->Is(LogEventKind::kUnresponsive) || one->length == 0) continue;
        shortest = shortest == 0 ? one->length : std::min(shortest, one->length);
    }
    // A filtered log may lack the warnings, but then it also lacks the `kReaches` lines.
    const auto greets = [&](const LogEvent& one) {
        return one.Is(LogEventKind::kReaches) && one.file == step_down.file;
    };
    const auto recent = std::span(before).last(std::min<std::size_t>(before.size(), 200));
    if (shortest == 0 && std::ranges::any_of(recent, greets)) return 0;
    const bool on_time = shortest % kLeaseStep < kLeaseStep / 5 && shortest < 11 * kLeaseStep;
    return on_time || shortest < election_timeout ? std::nullopt : std::optional(shortest);
}

// "peer has newer term" can come from the replication of an earlier term, or race with the loss of
// the quorum. It deposed the leader only if that then became a follower for no other reason.
static void DropHarmlessHigherTerms(std::vector<LogEvent>& log_events) {
    using enum LogEventKind;
    std::vector<LogEvent> read;
    bool led_before = false;
    for (auto one = log_events.begin(); one != log_events.end(); ++one) {
        led_before |= one->Is(kNoQuorum);
        if (one->Is(kHigherTerm)) {
            const auto end = one + std::min<std::ptrdiff_t>(log_events.end() - one, 20);
            const auto next = std::find_if(one, end, [&](const LogEvent& later) {
                return later.Is(kFollows, kNoQuorum) || later.at - one->at > kSecond;
            });
            if (next == end ? led_before : !next->Is(kFollows) || next->at - one->at > 2 * kSecond)
                continue;
        }
        read.push_back(*one);
    }
    log_events = std::move(read);
}

// Consul announces leaders by gossip. A server that was partitioned gets the announcements that it
// missed later, in any order. It may have followed and lost such a leader in the meantime.
static void DropMissedAnnouncements(std::vector<LogEvent>& log_events) {
    using enum LogEventKind;
    constexpr Micros kGossipCatchesUp = 30 * kSecond;
    std::vector<LogEvent> read;
    std::optional<LogEvent> announced;
    NodeId unannounced{};
    int timeouts = 0;  // Since the last announcement.
    Micros catching_up_until = kDistantPast;
    for (const LogEvent& one : log_events) {
        if (one.Is(kLostLeader) && (!announced || announced->peer != one.peer))
            unannounced = one.peer;
        timeouts += one.Is(kTimesOut) ? 1 : 0;
        if (one.Is(kSeesLeader)) {
            // Of announcements that arrive together, the last is taken for the current one.
            if (announced && one.at < catching_up_until && one.at - announced->at < kSecond / 10 &&
                read.back().Is(kSeesLeader)) {
                read.back() = *(announced = one);
                continue;
            }
            if (announced && timeouts == 0 && one.at < catching_up_until &&
                one.peer != one.server) {
                // It may also be news, so it still leaves the leader in doubt.
                read.push_back(one);
                if (one.peer != announced->peer) read.back().peer = kNobody;
                continue;
            }
            if (std::exchange(timeouts, 0) > 1) catching_up_until = one.at + kGossipCatchesUp / 3;
            const bool owed = one.peer == unannounced;
            if (owed) unannounced = kNobody;
            if (owed && announced && one.at - announced->at <= kGossipCatchesUp) continue;
            announced = one;
        }
        read.push_back(one);
    }
    log_events = std::move(read);
}

// A candidate can enter a term while it still hears the leader of the previous one. If it then
// loses that leader again, the line does not show who led the term.
static void ForgetTermsOfOwnCampaigns(std::vector<LogEvent>& log_events) {
    NodeId lost{};
    Term entered = 0;
    for (LogEvent& one : log_events) {
        if (one.Is(LogEventKind::kCampaigns)) entered = one.term;
        if (!one.Is(LogEventKind::kLostLeader)) continue;
        if (std::exchange(lost, one.peer) == one.peer && one.term == entered) one.term = 0;
    }
}

// "entering candidate state" names the term that the server wants to enter. It enters that term
// immediately only without pre-vote, or after a leadership transfer (no timeout precedes it).
static void InferHashiCorpEvents(std::vector<LogEvent>& log_events, const ClusterTrace& trace) {
    DropHarmlessHigherTerms(log_events);
    DropMissedAnnouncements(log_events);
    const bool no_pre_votes = std::ranges::any_of(log_events, [](const LogEvent& one) {
        return one.Is(LogEventKind::kWins) && one.term == 0;
    });
    std::vector<LogEvent> read;
    std::optional<std::size_t> lost;  // Index into `read`, while its term is unknown.
    bool timed_out = true;            // Assumed for the time before the file starts.
    Term wished = 0;
    Micros started_at = kDistantPast;
    for (LogEvent log_event : log_events) {
        const auto imply = [&](LogEventKind event_kind, Micros length) {
            read.push_back(log_event);
            read.back().event_kind = event_kind;
            read.back().length = length;
        };
        if (log_event.Is(LogEventKind::kAsksPreVote, LogEventKind::kCampaigns)) {
            wished = log_event.term;
            if (lost && wished > 0) read[*std::exchange(lost, {})].term = wished - 1;
        }
        // The only voter of a Vault cluster campaigns as soon as it has started.
        if (log_event.Is(LogEventKind::kReportsVoters) && log_event.voters == 1)
            started_at = log_event.at;
        if (log_event.Is(LogEventKind::kAsksPreVote) && log_event.term > 0) {
            timed_out |= log_event.at - started_at <= kSecond;
            if (!timed_out) imply(LogEventKind::kToldToCampaign, 0);
            if (!timed_out || no_pre_votes) log_event.event_kind = LogEventKind::kCampaigns;
            if (log_event.Is(LogEventKind::kAsksPreVote)) log_event.term -= 1;
        }
        if (log_event.Is(LogEventKind::kWins) && log_event.term == 0) log_event.term = wished;
        // A follower does not log the configuration changes that it receives.
        if (log_event.Is(LogEventKind::kLostLeader)) imply(LogEventKind::kReportsVoters, 0);
        if (log_event.Is(LogEventKind::kLostLeader)) lost = read.size();
        if (log_event.Is(LogEventKind::kTimesOut, LogEventKind::kFollows))
            timed_out = log_event.Is(LogEventKind::kTimesOut);
        if (log_event.Is(LogEventKind::kNoQuorum)) {
            const auto late = LateBy(read, log_event, trace.election_timeout);
            if (late && trace.known_program && trace.has_timestamps)
                imply(LogEventKind::kStalled, *late);
            const bool warned =
                std::ranges::any_of(std::span(read).last(std::min<std::size_t>(read.size(), 20)),
                                    [&](const LogEvent& one) {
                                        return one.Is(LogEventKind::kUnresponsive) &&
                                               one.length > 0 && log_event.at - one.at <= kSecond;
                                    });
            if (!warned) log_event.detail = EventDetail::kMayBeLate;
        }
        read.push_back(log_event);
    }
    log_events = std::move(read);
    ForgetTermsOfOwnCampaigns(log_events);
}

constexpr LogFormat kHashiCorp{.products = kHashiCorpProducts,
                               .lines = kHashiCorpLines,
                               .notice_delay_percent = 10,
                               .refine_event = RefineHashiCorpEvent,
                               .infer_events = InferHashiCorpEvents};

}  // namespace raft::log_analysis
