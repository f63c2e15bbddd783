// Sample events shared by the tests of describe.h.
#pragma once

#include <algorithm>
#include <optional>
#include <string_view>
#include <utility>

#include "raft/explain/events/describe.h"
#include "raft/sim/types/print.h"

namespace raft::explain {

constexpr NodeId S1{1};
constexpr NodeId S3{3};
constexpr NodeId S5{5};

// Returns true if `kind` is one of the event kinds that `drive` lists.
inline bool IsListed(std::string_view kind) {
    const auto kinds = std::span(kEventKinds);
    return std::find(kinds.begin(), kinds.end(), kind) != kinds.end();
}

inline Event MakeNodeEvent(NodeId server, const raft::NodeEvent& event) {
    return {.id = 7, .cause = 3, .at = 1000, .server = server, .body = event};
}

inline Event MakeSimEvent(std::optional<NodeId> server, EventBody body) {
    return {.id = 7, .cause = 3, .at = 1000, .server = server, .body = std::move(body)};
}

inline VoteJudged Vote(VoteVerdict verdict, EntryId theirs, EntryId own) {
    return {.candidacy = {.candidate_id = S5, .term = 3, .last_log_id = theirs},
            .verdict = verdict,
            .voter_state = {.current_term = 3, .voted_for = {}, .last_log_id = own}};
}

inline MessageEvent MakeMessageEvent(MessageFate fate, MessageBody body,
                                     LossReason loss = LossReason::kNone) {
    return {.fate = fate,
            .id = 17,
            .message = {.from = S1, .to = S3, .term = 2, .body = std::move(body)},
            .sent_at = 500,
            .due_at = 412'600,
            .loss_reason = loss,
            .original_id = 12};
}

inline AppendEntries TwoEntries() {
    return {.prev_log = {1, 3}, .entries = Entries({Entry{2, nullptr}, Entry{2, nullptr}})};
}

inline RequestEvent MakePutEvent(RequestStep step, RequestStatus status = RequestStatus::kWaiting) {
    return {.request_id = 1,
            .step = step,
            .client = ClientId{1},
            .status = status,
            .command = "put x 1",
            .entry_id = {2, 4},
            .leader_hint = S1,
            .value = "1",
            .operand = "x=1"};
}

inline RequestEvent MakeGetEvent(ReadMode mode, RequestStep step,
                                 RequestStatus status = RequestStatus::kWaiting) {
    RequestEvent reading = MakePutEvent(step, status);
    reading.command = "get x";
    reading.operand = "x";
    reading.read_mode = mode;
    reading.last_applied_entry = {2, 4};
    return reading;
}

}  // namespace raft::explain
