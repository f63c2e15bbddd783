// Log patterns for etcd, text and JSON. Observed in 3.4.23; 3.5 and 3.6 have the same messages.
#include "raft/recording/system.h"

namespace raft::recording {

constexpr Product kEtcdProducts[] = {{"etcd", kSecond}};

constexpr LinePattern kEtcdLines[] = {
    // The Raft library.
    {Says::kTimesOut, "{self} is starting a new election at term"},
    {Says::kToldToStand, "received MsgTimeoutNow from {peer}|{self} [term {}]"},
    {Says::kAsksPreVote, "{self} became pre-candidate at term {term}"},
    {Says::kStands, "{self} became candidate at term {term}"},
    {Says::kWins, "{self} became leader at term {term}"},
    {Says::kFollows, "{self} became follower at term {term}"},
    {Says::kNoQuorum, "{self} stepped down to follower since quorum"},
    {Says::kHandsOver, "starts to transfer leadership to {peer}|{self} [term {term}]"},
    {Says::kHigherTerm, "with higher term from {peer} [term: {term}]|{self} [term: "},
    {Says::kSeesLeader, "{self} elected leader {peer} at term {term}"},
    {Says::kSeesLeader, "{self} changed leader from {} to {peer} at term {term}"},
    {Says::kLostLeader, "{self} changed leader from {peer} to"},
    {Says::kLostLeader, "{self} lost leader {peer} at term"},
    {Says::kVotes, "cast MsgVote for {peer}|{self} [logterm|at term {term}"},
    {Says::kRefusesVote, "rejected MsgVote from {peer}|{self} [logterm|at term {term}"},
    {Says::kKeepsLeader, "lease is not expired|Vote from {peer}|{self} [logterm|at term {term}"},
    {Says::kCountsVote, "{self} received MsgVoteResp from {peer} at term {term}"},
    {Says::kNames, "Vote request to {peer}|{self} [logterm"},
    {Says::kInstallsSnapshot, "restored snapshot [index|{self} [commit: {}]"},
    // The server, as JSON.
    {Says::kStarts, R"(starting local member|"local-member-id":{self})"},
    {Says::kFounds, R"("starting local member|"local-member-id":{self})"},
    {Says::kStops, "received signal; shutting down"},
    {Says::kNames, R"(published local member|Name:{label}|"local-member-id":{self})"},
    {Says::kTimeoutIs, R"(starting an etcd server|"election-timeout":{length})"},
    {Says::kStalled, R"(send out heartbeat on time|"exceeded-duration":{length}|?"to":{peer})"},
    {Says::kSlowDisk, R"(slow fdatasync|"took":{length})"},
    {Says::kReaches, R"(peer became active|"peer-id":{peer})"},
    {Says::kTrouble, R"(peer became inactive|"peer-id":{peer})"},
    {Says::kTrouble, R"(prober detected unhealthy|"remote-peer-id":{peer})"},
    {Says::kTrouble, R"(failed to reach the peer URL|"remote-member-id":{peer})"},
    {Says::kAdds, R"(added member|"added-peer-id":{peer}|"local-member-id":{self})"},
    {Says::kAlias, R"(added remote peer|"remote-peer-id":{peer}|://{alias})"},
    {Says::kRemoves, R"(removed member|"removed-remote-peer-id":{peer})"},
    {Says::kSendsSnapshot, R"(sending database snapshot|"remote-peer-id":{peer})"},
    // The server, as text.
    {Says::kStarts, "starting member {self} in cluster"},
    {Says::kFounds, " starting member {self} in cluster"},
    {Says::kStops, " signal, shutting down..."},
    {Says::kNames, " ClientURLs:[|published |Name:{label}|to cluster"},
    {Says::kTimeoutIs, " election = {length}"},
    {Says::kStalled, "send out heartbeat on time|timeout for {length}|?, to {peer}"},
    {Says::kSlowDisk, "sync duration of {length}"},
    {Says::kReaches, "peer {peer} became active"},
    {Says::kTrouble, "failed to read {peer} on stream"},
    {Says::kTrouble, "failed to dial {peer} on stream"},
    {Says::kTrouble, "health check for peer {peer} could not"},
    {Says::kTrouble, "failed to reach the peerURL|of member {peer}"},
    {Says::kAdds, "added member {peer} [|://{alias}"},
    {Says::kRemoves, "removed member {peer} from cluster"},
    {Says::kSendsSnapshot, "start to send database snapshot|, to {peer}"},
};

// Since 3.5, an election caused by a leadership transfer is also logged like a timeout.
static void ReadBetweenEtcdLines(std::vector<Remark>& remarks, Micros /*election_timeout*/) {
    std::vector<Remark> read;
    for (const Remark& remark : remarks) {
        const bool told = !read.empty() && read.back().Is(Says::kToldToStand);
        if (!told || !remark.Is(Says::kTimesOut)) read.push_back(remark);
    }
    remarks = std::move(read);
}

constexpr System kEtcd{.products = kEtcdProducts,
                       .lines = kEtcdLines,
                       .notices_within = 120,
                       .read_between_lines = ReadBetweenEtcdLines};

}  // namespace raft::recording
