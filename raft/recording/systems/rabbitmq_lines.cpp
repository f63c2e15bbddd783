// Log patterns for RabbitMQ 4.2.5. Each quorum queue and the metadata store is a Raft group.
#include "raft/recording/system.h"

namespace raft::recording {

constexpr Product kRabbitMqProducts[] = {{"RabbitMQ", 5 * kSecond}};

constexpr LinePattern kRabbitMqLines[] = {
    {Says::kStarts, "starting Ra system: coordination"},
    {Says::kNames, "node           : {self}"},
    {Says::kStops, "SIGTERM received - shutting down"},
    {Says::kStops, "RabbitMQ is asked to stop"},
    {Says::kTimesOut, "setting election timeout|Leader monitor down"},
    {Says::kTimesOut, "may be down, setting pre-vote timeout"},
    {Says::kWins, "candidate -> leader in term: {term}"},
    {Says::kHandsOver, "leader -> await_condition in term: {term}"},
    {Says::kHigherTerm, "leader -> follower in term: {term}"},
    {Says::kSeesLeader, "detected a new leader |,{peer}|in term {term}"},
    {Says::kVotes, "granting vote for |,{peer}|for term {term}"},
    {Says::kClosed, " down: connection_closed|node {peer}"},
    {Says::kUnheard, " down: net_tick_timeout|node {peer}"},
    {Says::kReaches, "rabbit on node {peer}| up"},
};

static std::string_view RabbitMqGroupOf(std::string_view line) {
    for (const char* const name : {"queue '", "RabbitMQ metadata store", "rabbit_stream_coord"}) {
        const std::size_t at = line.find(name);
        if (at != std::string_view::npos) return line.substr(at, line.find(": ", at) - at);
    }
    return {};
}

// Before joining the cluster, each server leads a metadata store of its own and then discards it.
static void ReadBetweenRabbitMqLines(std::vector<Remark>& remarks, Micros /*election_timeout*/) {
    Term later = kNumberMax;
    for (auto remark = remarks.rbegin(); remark != remarks.rend(); ++remark) {
        if (remark->Is(Says::kWins) && remark->term >= later) remark->says = Says::kFounds;
        if (remark->Is(Says::kWins, Says::kSeesLeader)) later = remark->term;
    }
}

constexpr System kRabbitMq{.products = kRabbitMqProducts,
                           .lines = kRabbitMqLines,
                           .keeps_leader = false,
                           .read_between_lines = ReadBetweenRabbitMqLines,
                           .group_of = RabbitMqGroupOf};

}  // namespace raft::recording
