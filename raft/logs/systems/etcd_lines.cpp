// Log patterns for etcd, text and JSON. Observed in 3.4.23; 3.5 and 3.6 have the same messages.
#include "raft/logs/log_format.h"

namespace raft::logs {

constexpr Product kEtcdProducts[] = {{"etcd", kSecond}};

constexpr LinePattern kEtcdLines[] = {
    // The Raft library.
    {LogEventKind::kTimesOut, "{self} is starting a new election at term"},
    {LogEventKind::kToldToCampaign, "received MsgTimeoutNow from {peer}|{self} [term {}]"},
    {LogEventKind::kAsksPreVote, "{self} became pre-candidate at term {term}"},
    {LogEventKind::kCampaigns, "{self} became candidate at term {term}"},
    {LogEventKind::kWins, "{self} became leader at term {term}"},
    {LogEventKind::kFollows, "{self} became follower at term {term}"},
    {LogEventKind::kNoQuorum, "{self} stepped down to follower since quorum"},
    {LogEventKind::kTransfersLeadership,
     "starts to transfer leadership to {peer}|{self} [term {term}]"},
    {LogEventKind::kHigherTerm, "with higher term from {peer} [term: {term}]|{self} [term: "},
    {LogEventKind::kSeesLeader, "{self} elected leader {peer} at term {term}"},
    {LogEventKind::kSeesLeader, "{self} changed leader from {} to {peer} at term {term}"},
    {LogEventKind::kLostLeader, "{self} changed leader from {peer} to"},
    {LogEventKind::kLostLeader, "{self} lost leader {peer} at term"},
    {LogEventKind::kVotes, "cast MsgVote for {peer}|{self} [logterm|at term {term}"},
    {LogEventKind::kRejectsVote, "rejected MsgVote from {peer}|{self} [logterm|at term {term}"},
    {LogEventKind::kKeepsLeader,
     "lease is not expired|Vote from {peer}|{self} [logterm|at term {term}"},
    {LogEventKind::kCountsVote, "{self} received MsgVoteResp from {peer} at term {term}"},
    {LogEventKind::kNamesServer, "Vote request to {peer}|{self} [logterm"},
    {LogEventKind::kInstallsSnapshot, "restored snapshot [index|{self} [commit: {}]"},
    // The server, as JSON.
    {LogEventKind::kStarts, R"(starting local member|"local-member-id":{self})"},
    {LogEventKind::kBootstraps, R"("starting local member|"local-member-id":{self})"},
    {LogEventKind::kStops, "received signal; shutting down"},
    {LogEventKind::kNamesServer, R"(published local member|Name:{label}|"local-member-id":{self})"},
    {LogEventKind::kReportsTimeout, R"(starting an etcd server|"election-timeout":{length})"},
    {LogEventKind::kStalled,
     R"(send out heartbeat on time|"exceeded-duration":{length}|?"to":{peer})"},
    {LogEventKind::kSlowDisk, R"(slow fdatasync|"took":{length})"},
    {LogEventKind::kReaches, R"(peer became active|"peer-id":{peer})"},
    {LogEventKind::kConnectionError, R"(peer became inactive|"peer-id":{peer})"},
    {LogEventKind::kConnectionError, R"(prober detected unhealthy|"remote-peer-id":{peer})"},
    {LogEventKind::kConnectionError, R"(failed to reach the peer URL|"remote-member-id":{peer})"},
    {LogEventKind::kAdds, R"(added member|"added-peer-id":{peer}|"local-member-id":{self})"},
    {LogEventKind::kAlias, R"(added remote peer|"remote-peer-id":{peer}|://{alias})"},
    {LogEventKind::kRemoves, R"(removed member|"removed-remote-peer-id":{peer})"},
    {LogEventKind::kSendsSnapshot, R"(sending database snapshot|"remote-peer-id":{peer})"},
    // The server, as text.
    {LogEventKind::kStarts, "starting member {self} in cluster"},
    {LogEventKind::kBootstraps, " starting member {self} in cluster"},
    {LogEventKind::kStops, " signal, shutting down..."},
    {LogEventKind::kNamesServer, " ClientURLs:[|published |Name:{label}|to cluster"},
    {LogEventKind::kReportsTimeout, " election = {length}"},
    {LogEventKind::kStalled, "send out heartbeat on time|timeout for {length}|?, to {peer}"},
    {LogEventKind::kSlowDisk, "sync duration of {length}"},
    {LogEventKind::kReaches, "peer {peer} became active"},
    {LogEventKind::kConnectionError, "failed to read {peer} on stream"},
    {LogEventKind::kConnectionError, "failed to dial {peer} on stream"},
    {LogEventKind::kConnectionError, "health check for peer {peer} could not"},
    {LogEventKind::kConnectionError, "failed to reach the peerURL|of member {peer}"},
    {LogEventKind::kAdds, "added member {peer} [|://{alias}"},
    {LogEventKind::kRemoves, "removed member {peer} from cluster"},
    {LogEventKind::kSendsSnapshot, "start to send database snapshot|, to {peer}"},
};

// Since 3.5, an election caused by a leadership transfer is also logged like a timeout.
static void InferEtcdEvents(std::vector<LogEvent>& log_events, Micros /*election_timeout*/) {
    std::vector<LogEvent> read;
    for (const LogEvent& log_event : log_events) {
        const bool told = !read.empty() && read.back().Is(LogEventKind::kToldToCampaign);
        if (!told || !log_event.Is(LogEventKind::kTimesOut)) read.push_back(log_event);
    }
    log_events = std::move(read);
}

constexpr LogFormat kEtcd{.products = kEtcdProducts,
                          .lines = kEtcdLines,
                          .notice_delay_percent = 120,
                          .infer_events = InferEtcdEvents};

}  // namespace raft::logs
