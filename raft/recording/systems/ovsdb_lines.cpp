// Log patterns for OVSDB, the database of Open vSwitch and OVN. Observed in 3.1.0.
#include "raft/recording/system.h"

namespace raft::recording {

constexpr Product kOvsdbProducts[] = {{"OVSDB", kSecond}};

constexpr LinePattern kOvsdbLines[] = {
    {Says::kStarts, "local server ID is {self}"},
    {Says::kStops, "terminating with signal|fatal_signal"},
    {Says::kStalled, "Unreasonably long {length} poll interval"},
    {Says::kAlias, "{peer}: learned server ID {alias}"},
    {Says::kAlias, "{peer}: learned remote address {alias}"},
    {Says::kTimeoutIs, "Election timer changed from {} to {length}"},
    {Says::kTimeoutIs, "minimum election time is {length}"},
    {Says::kTimesOut, "{length} ms timeout expired, starting election"},
    {Says::kToldToStand, "received leadership transfer from {peer}"},
    {Says::kStands, "term {term}: {} ms timeout expired, starting election"},
    {Says::kStands, "term {term}: starting election"},
    {Says::kWins, "term {term}: elected leader by"},
    {Says::kSeesLeader, "server {peer} is leader for term {term}"},
    {Says::kHandsOver, "transferring leadership to {peer} because"},
    {Says::kHandsOverToCompact, "leadership to write a snapshot"},
    {Says::kHigherTerm, "rejected append_reply (not leader)"},
    {Says::kIsAhead, "current term {term} received in append_request message from server {peer}"},
    {Says::kKeepsLeader, "ignoring vote request received"},
    {Says::kUnheard, "{peer}: no response to inactivity probe"},
    {Says::kTrouble, "{peer}: connection attempt |reconnect"},
    {Says::kClosed, "{peer}: connection closed by peer|reconnect"},
    {Says::kAdds, "server {peer} added to configuration"},
    {Says::kRemoves, "server {peer} removed from configuration"},
    {Says::kSendsSnapshot, "sending snapshot to server {peer}, {term}:"},
};

// A leader that loses its majority logs only that it starts an election. A timeout exceeds its
// setting by at most a second, so a much longer one implies a stall.
static void ReadBetweenOvsdbLines(std::vector<Remark>& remarks, Micros election_timeout) {
    using enum Says;
    std::vector<Remark> read;
    bool leads = false;
    for (const Remark& remark : remarks) {
        const auto imply = [&](Says says) {
            read.push_back(remark);
            read.back().says = says;
            read.back().term = 0;
        };
        // A server on its own elects itself before it says who it is, after a "timeout" as long as
        // its machine has been up (findings/ovsdb-timeout-is-uptime.sh).
        if (remark.Is(kStarts) && leads && remark.at - read.back().at <= kSecond &&
            read.back().term == 1)
            continue;
        const bool late = remark.length > 2 * election_timeout + kSecond;
        if (remark.Is(kTimesOut) && late && !read.empty()) imply(kStalled);
        if (leads && remark.Is(kTimesOut, kStands)) imply(kNoQuorum);
        if (remark.Is(kWins, kTimesOut, kStands, kStarts, kSeesLeader, kHigherTerm, kHandsOver,
                      kHandsOverToCompact)) {
            leads = remark.Is(kWins);
        }
        read.push_back(remark);
    }
    remarks = std::move(read);
}

constexpr System kOvsdb{.products = kOvsdbProducts,
                        .lines = kOvsdbLines,
                        .notices_within = 300,
                        .read_between_lines = ReadBetweenOvsdbLines};

}  // namespace raft::recording
