// Log patterns for OVSDB, the database of Open vSwitch and OVN. Observed in 3.1.0.
#include "raft/logs/log_format.h"

namespace raft::logs {

constexpr Product kOvsdbProducts[] = {{"OVSDB", kSecond}};

constexpr LinePattern kOvsdbLines[] = {
    {LogEventKind::kStarts, "local server ID is {self}"},
    {LogEventKind::kStops, "terminating with signal|fatal_signal"},
    {LogEventKind::kStalled, "Unreasonably long {length} poll interval"},
    {LogEventKind::kAlias, "{peer}: learned server ID {alias}"},
    {LogEventKind::kAlias, "{peer}: learned remote address {alias}"},
    {LogEventKind::kReportsTimeout, "Election timer changed from {} to {length}"},
    {LogEventKind::kReportsTimeout, "minimum election time is {length}"},
    {LogEventKind::kTimesOut, "{length} ms timeout expired, starting election"},
    {LogEventKind::kToldToCampaign, "received leadership transfer from {peer}"},
    {LogEventKind::kCampaigns, "term {term}: {} ms timeout expired, starting election"},
    {LogEventKind::kCampaigns, "term {term}: starting election"},
    {LogEventKind::kWins, "term {term}: elected leader by"},
    {LogEventKind::kSeesLeader, "server {peer} is leader for term {term}"},
    {LogEventKind::kTransfersLeadership, "transferring leadership to {peer} because"},
    {LogEventKind::kTransfersToCompact, "leadership to write a snapshot"},
    {LogEventKind::kHigherTerm, "rejected append_reply (not leader)"},
    {LogEventKind::kRejectsStaleTerm,
     "current term {term} received in append_request message from server {peer}"},
    {LogEventKind::kKeepsLeader, "ignoring vote request received"},
    {LogEventKind::kUnresponsive, "{peer}: no response to inactivity probe"},
    {LogEventKind::kConnectionError, "{peer}: connection attempt |reconnect"},
    {LogEventKind::kConnectionClosed, "{peer}: connection closed by peer|reconnect"},
    {LogEventKind::kAdds, "server {peer} added to configuration"},
    {LogEventKind::kRemoves, "server {peer} removed from configuration"},
    {LogEventKind::kSendsSnapshot, "sending snapshot to server {peer}, {term}:"},
};

// A leader that loses its majority logs only that it starts an election. A timeout exceeds its
// setting by at most a second, so a much longer one implies a stall.
static void InferOvsdbEvents(std::vector<LogEvent>& log_events, Micros election_timeout) {
    using enum LogEventKind;
    std::vector<LogEvent> read;
    bool leads = false;
    for (const LogEvent& log_event : log_events) {
        const auto imply = [&](LogEventKind event_kind) {
            read.push_back(log_event);
            read.back().event_kind = event_kind;
            read.back().term = 0;
        };
        // A server on its own elects itself before it says who it is, after a "timeout" as long as
        // its machine has been up (findings/ovsdb-timeout-is-uptime.sh).
        if (log_event.Is(kStarts) && leads && log_event.at - read.back().at <= kSecond &&
            read.back().term == 1)
            continue;
        const bool late = log_event.length > 2 * election_timeout + kSecond;
        if (log_event.Is(kTimesOut) && late && !read.empty()) imply(kStalled);
        if (leads && log_event.Is(kTimesOut, kCampaigns)) imply(kNoQuorum);
        if (log_event.Is(kWins, kTimesOut, kCampaigns, kStarts, kSeesLeader, kHigherTerm,
                         kTransfersLeadership, kTransfersToCompact)) {
            leads = log_event.Is(kWins);
        }
        read.push_back(log_event);
    }
    log_events = std::move(read);
}

constexpr LogFormat kOvsdb{.products = kOvsdbProducts,
                           .lines = kOvsdbLines,
                           .notice_delay_percent = 300,
                           .infer_events = InferOvsdbEvents};

}  // namespace raft::logs
