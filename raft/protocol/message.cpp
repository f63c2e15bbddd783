// The names of the message types, and the table of their fields.
#include "raft/protocol/message.h"

#include <array>
#include <string_view>
#include <vector>

#include "raft/base/check.h"

namespace raft {

MessageType TypeOf(const Message& message) {
    static constexpr std::array<MessageType, 9> kByBody = {
        MessageType::kRequestVote,     MessageType::kRequestVoteReply,
        MessageType::kAppendEntries,   MessageType::kAppendEntriesReply,
        MessageType::kInstallSnapshot, MessageType::kInstallSnapshotReply,
        MessageType::kTimeoutNow,      MessageType::kReadIndex,
        MessageType::kReadIndexReply,
    };
    static_assert(kByBody.size() == std::variant_size_v<MessageBody>);

    if (const auto* request = std::get_if<RequestVote>(&message.body)) {
        return request->is_pre_vote ? MessageType::kPreVote : MessageType::kRequestVote;
    }
    if (const auto* reply = std::get_if<RequestVoteReply>(&message.body)) {
        return reply->is_pre_vote ? MessageType::kPreVoteReply : MessageType::kRequestVoteReply;
    }
    return kByBody.at(message.body.index());
}

const char* NameOf(MessageType type) {
    switch (type) {
        case MessageType::kRequestVote:
            return "RequestVote";
        case MessageType::kRequestVoteReply:
            return "RequestVoteReply";
        case MessageType::kPreVote:
            return "PreVote";
        case MessageType::kPreVoteReply:
            return "PreVoteReply";
        case MessageType::kAppendEntries:
            return "AppendEntries";
        case MessageType::kAppendEntriesReply:
            return "AppendEntriesReply";
        case MessageType::kInstallSnapshot:
            return "InstallSnapshot";
        case MessageType::kInstallSnapshotReply:
            return "InstallSnapshotReply";
        case MessageType::kTimeoutNow:
            return "TimeoutNow";
        case MessageType::kReadIndex:
            return "ReadIndex";
        case MessageType::kReadIndexReply:
            return "ReadIndexReply";
    }
    return nullptr;
}

bool IsHeartbeat(const Message& message) {
    const auto* append = std::get_if<AppendEntries>(&message.body);
    return append != nullptr && append->entries.empty();
}

bool IsReply(MessageType type) {
    return std::string_view(NameOf(type)).ends_with("Reply");
}

MessageBody EmptyBody(MessageType type) {
    switch (type) {
        case MessageType::kRequestVote:
            return RequestVote{};
        case MessageType::kRequestVoteReply:
            return RequestVoteReply{};
        case MessageType::kPreVote:
            return RequestVote{.is_pre_vote = true};
        case MessageType::kPreVoteReply:
            return RequestVoteReply{.is_pre_vote = true};
        case MessageType::kAppendEntries:
            return AppendEntries{};
        case MessageType::kAppendEntriesReply:
            return AppendEntriesReply{};
        case MessageType::kInstallSnapshot:
            return InstallSnapshot{.done = true};
        case MessageType::kInstallSnapshotReply:
            return InstallSnapshotReply{.done = true};
        case MessageType::kTimeoutNow:
            return TimeoutNow{};
        case MessageType::kReadIndex:
            return ReadIndex{};
        case MessageType::kReadIndexReply:
            return ReadIndexReply{};
    }
    RAFT_CHECK(false);
}

// ---- Fields ----

namespace {

using Fields = std::vector<MessageField>;

Fields FieldsOf(RequestVote& body) {
    Fields fields = {{"last_index", &body.last_log.index}, {"last_term", &body.last_log.term}};
    if (!body.is_pre_vote) fields.push_back({"transfer", &body.is_transfer});
    return fields;
}

Fields FieldsOf(RequestVoteReply& body) {
    return {{"granted", &body.vote_granted}};
}

Fields FieldsOf(AppendEntries& body) {
    return {{"prev_index", &body.prev_log.index},
            {"prev_term", &body.prev_log.term},
            {"entries", &body.entries},
            {"commit", &body.leader_commit},
            {"round", &body.round},
            {"lease", &body.lease_duration},
            {"lease_since", &body.lease_start}};
}

Fields FieldsOf(AppendEntriesReply& body) {
    return {{"success", &body.success},
            {"match", &body.match_index},
            {"prev_index", &body.prev_log_index},
            {"conflict_term", &body.conflict_term},
            {"conflict_index", &body.conflict_index},
            {"last_index", &body.last_log_index},
            {"round", &body.round},
            {"clock", &body.follower_clock}};
}

Fields FieldsOf(InstallSnapshot& body) {
    return {{"snapshot_index", &body.last_included.index},
            {"snapshot_term", &body.last_included.term},
            {"offset", &body.offset},
            {"data", &body.data},
            {"done", &body.done, true},
            {"config", &body.config},
            {"round", &body.round}};
}

Fields FieldsOf(InstallSnapshotReply& body) {
    return {{"success", &body.success},
            {"snapshot_index", &body.last_included_index},
            {"stored", &body.bytes_stored},
            {"done", &body.done, true},
            {"round", &body.round}};
}

Fields FieldsOf(TimeoutNow&) {
    return {};
}
Fields FieldsOf(ReadIndex& body) {
    return {{"read", &body.read_id}};
}
Fields FieldsOf(ReadIndexReply& body) {
    return {{"read", &body.read_id}, {"index", &body.read_index}};
}

}  // namespace

std::vector<MessageField> FieldsOf(Message& message) {
    Fields fields = {{"term", &message.term}};
    const Fields body_fields = std::visit([](auto& body) { return FieldsOf(body); }, message.body);
    fields.insert(fields.end(), body_fields.begin(), body_fields.end());
    return fields;
}

}  // namespace raft
