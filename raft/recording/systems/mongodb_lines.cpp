// Log patterns for MongoDB replica sets (JSON since 4.4). Observed in 8.3.7.
#include "raft/recording/system.h"

namespace raft::recording {

constexpr Product kMongoDbProducts[] = {{"MongoDB", 10 * kSecond}};

constexpr LinePattern kMongoDbLines[] = {
    {Says::kStarts, R"(MongoDB starting"|?"host":{label})"},
    {Says::kStops, "the ReplicationCoordinator for shutdown"},
    {Says::kNames, R"(Found self in config|"hostAndPort":{self})"},
    {Says::kNames, R"("host":{peer}","arbiterOnly"|config in use)"},
    {Says::kTimeoutIs, R"(electionTimeoutPeriodMillis":{length})"},
    {Says::kTimesOut, "seen no PRIMARY in election timeout period"},
    {Says::kTimesOut, "Not standing for election because I cannot see a majority"},
    {Says::kToldToStand, "Starting an election due to step up request"},
    {Says::kToldToStand, "Starting an election for a priority takeover"},
    {Says::kAsksPreVote, R"(Conducting a dry run election|"currentTerm":{term})"},
    {Says::kStands, R"(running for election"|"newTerm":{term})"},
    {Says::kWins, R"(Election succeeded, assuming primary role|"term":{term})"},
    {Says::kFollows, R"(Replica set state transition|"newState":"SECONDARY")"},
    {Says::kFollows, R"("msg":"Lost election")"},
    {Says::kNoQuorum, "majority of the set, relinquishing primary"},
    {Says::kHandsOver, R"(Handing off election|?"target":{peer})"},
    {Says::kHandsOver, "in response to replSetStepDown command"},
    {Says::kHigherTerm, R"(because a new term has begun|"term":{term})"},
    {Says::kSeesLeader, R"(Member is in new state|"hostAndPort":{peer}|"newState":"PRIMARY")"},
    {Says::kReaches, R"(Member is in new state|"hostAndPort":{peer})"},
    {Says::kVotes, "Responding to vote request|dryRun: false, term: {term}|voteGranted: true"},
    {Says::kRefusesVote, "Responding to vote request|false, term: {term}|voteGranted: false"},
    {Says::kCountsVote,
     R"(VoteRequester processResponse|"term":{term},"dryRun":false,"vote":"yes","from":{peer})"},
    {Says::kTrouble, R"(Member is now in state|"hostAndPort":{peer})"},
    {Says::kTrouble, R"(Heartbeat failed after max retries|"target":{peer})"},
    {Says::kInstallsSnapshot, "Starting initial sync attempt"},
};

// A "PRIMARY" line has no term and can be stale. Right after a vote, it gets that vote's term.
static void ReadBetweenMongoDbLines(std::vector<Remark>& remarks, Micros /*election_timeout*/) {
    const Remark* vote = nullptr;
    for (Remark& remark : remarks) {
        if (remark.Is(Says::kVotes)) vote = &remark;
        if (!remark.Is(Says::kSeesLeader) || vote == nullptr) continue;
        if (remark.at - vote->at <= 3 * kSecond) remark.term = vote->term;
        vote = nullptr;
    }
}

constexpr System kMongoDb{.products = kMongoDbProducts,
                          .lines = kMongoDbLines,
                          .notices_within = 30,
                          .keeps_leader = false,
                          .read_between_lines = ReadBetweenMongoDbLines};

}  // namespace raft::recording
