// Encodes servers, messages, events and histories as JSON, field by field.

#include "app/core/scripts/json.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "raft/explain/events/describe.h"
#include "raft/explain/events/translator.h"
#include "raft/sim/history/history_queries.h"
#include "raft/sim/monitors/property_verdict.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/server_names.h"
#include "raft/verify/model_check/model_check_job.h"
#include "raft/verify/reconstruct/reconstruction.h"

namespace app::core {

namespace {

using raft::sim::BranchId;
using raft::sim::Cluster;
using raft::sim::EventId;
using raft::sim::History;
using raft::sim::Micros;
using raft::sim::Request;
using raft::sim::Server;

// ---- Names ----

// A follower that is a learner in its own configuration is reported as "learner".
const char* RoleName(const raft::Node& node) {
    const bool is_learner = node.role() == raft::Role::kFollower &&
                            node.configuration().IsLearner(node.id()) &&
                            !node.configuration().IsVoter(node.id());
    return is_learner ? "learner" : NameOf(node.role());
}

// "S3", or null for nullopt.
Json NameJson(std::optional<raft::NodeId> id) {
    return id ? Json(raft::PrintServer(*id)) : Json(nullptr);
}

// Null for id 0, which means no server.
Json OptionalNameJson(raft::NodeId id) {
    return raft::Number(id) == 0 ? Json(nullptr) : NameJson(id);
}

Json NamesJson(const std::vector<raft::NodeId>& ids) {
    Json names = Json::array();
    for (const raft::NodeId id : ids) names.push_back(raft::PrintServer(id));
    return names;
}

Json SortedNames(std::vector<raft::NodeId> ids) {
    std::sort(ids.begin(), ids.end());
    return NamesJson(ids);
}

Json ConfigurationJson(const raft::Configuration& configuration) {
    return {{"voters", NamesJson(configuration.voters)},
            {"outgoing", NamesJson(configuration.outgoing_voters)},
            {"learners", NamesJson(configuration.learners)}};
}

// ---- Messages ----

Json EntriesJson(const raft::Message& message, const raft::Entries& entries) {
    const auto* const append = std::get_if<raft::AppendEntries>(&message.body);
    raft::Index index = append == nullptr ? 0 : append->prev_log.index;
    Json array = Json::array();
    for (const raft::Entry& entry : entries) array.push_back(EntryJson(++index, entry));
    return array;
}

Json ValueJson(const raft::Message& message, const raft::MessageField& field) {
    using Bytes = std::shared_ptr<const std::string>;
    using Members = std::shared_ptr<const raft::Configuration>;
    if (auto* const* entries = std::get_if<raft::Entries*>(&field.value)) {
        return EntriesJson(message, **entries);
    }
    if (auto* const* data = std::get_if<Bytes*>(&field.value)) {
        return **data == nullptr ? std::string() : ***data;
    }
    if (auto* const* config = std::get_if<Members*>(&field.value)) {
        return **config == nullptr ? Json(nullptr) : ConfigurationJson(***config);
    }
    if (auto* const* flag = std::get_if<bool*>(&field.value)) return **flag;
    if (auto* const* time = std::get_if<raft::Micros*>(&field.value)) return **time;
    return *std::get<std::uint64_t*>(field.value);
}

// `due_at` is nullopt while the message is held for manual delivery or release.
Json MessageJson(raft::sim::MessageId id, const raft::Message& message, raft::sim::Micros sent_at,
                 std::optional<raft::sim::Micros> due_at) {
    Json json = {{"id", id},
                 {"type", raft::NameOf(raft::TypeOf(message))},
                 {"from", raft::PrintServer(message.from)},
                 {"to", raft::PrintServer(message.to)},
                 {"term", message.term},
                 {"sent_us", sent_at},
                 {"due_us", due_at ? Json(*due_at) : Json(nullptr)}};
    raft::Message copy = message;  // `FieldsOf` has no const overload.
    for (const auto& field : raft::FieldsOf(copy)) {
        if (!json.contains(field.name)) json[field.name] = ValueJson(message, field);
    }
    if (raft::sim::HasStatedSize(message)) json["size"] = raft::sim::PayloadSize(message);
    return json;
}

// ---- Protocol events ----

// A visitor that adds the fields of a protocol event.
struct AddDecision {
    Json& json;

    void operator()(const raft::RoleChanged& changed) const {
        json["role"] = NameOf(changed.to);
        json["term"] = changed.term;
        json["from"] = NameOf(changed.from);
        json["reason"] = NameOf(changed.reason);
    }
    void operator()(const raft::TermChanged& changed) const {
        json["term"] = changed.to;
        json["from"] = changed.from;
        json["source"] = NameJson(changed.sender);
    }
    void operator()(const raft::VoteJudged& judged) const {
        json["vote"] = NameJson(judged.candidacy.candidate_id);
        json["term"] = judged.candidacy.term;
        json["granted"] = judged.verdict == raft::VoteVerdict::kGranted;
        json["because"] = NameOf(judged.verdict);
        json["candidate_last_index"] = judged.candidacy.last_log_id.index;
        json["candidate_last_term"] = judged.candidacy.last_log_id.term;
        json["own_last_index"] = judged.voter_state.last_log_id.index;
        json["own_last_term"] = judged.voter_state.last_log_id.term;
        json["own_term"] = judged.voter_state.current_term;
        json["own_vote"] = NameJson(judged.voter_state.voted_for);
        json["pre"] = judged.is_pre_vote;
        const bool heard_from_leader = judged.verdict == raft::VoteVerdict::kLeaderHeard;
        const bool restarted = judged.verdict == raft::VoteVerdict::kRestarted;
        json["heard_ago_us"] =
            heard_from_leader ? Json(judged.time_since_leader_contact) : Json(nullptr);
        json["restarted_ago_us"] =
            restarted ? Json(judged.time_since_leader_contact) : Json(nullptr);
        json["overridden"] = judged.overrode_stickiness;
    }
    void operator()(const raft::VotedForSelf& voted) const {
        json["vote"] = json["server"];
        json["term"] = voted.term;
        json["granted"] = true;
    }
    void operator()(const raft::VoteCounted& counted) const {
        json["voter"] = NameJson(counted.voter);
        json["term"] = counted.term;
        json["granted"] = counted.granted;
        json["because"] = NameOf(counted.verdict);
        json["votes"] = counted.vote_count;
        json["needed"] = counted.votes_needed;
        json["votes_outgoing"] = counted.outgoing_vote_count;
        json["needed_outgoing"] = counted.outgoing_votes_needed;
        json["pre"] = counted.is_pre_vote;
    }
    void operator()(const raft::LeaderChanged& changed) const {
        json["leader"] = NameJson(changed.leader);
        json["term"] = changed.term;
    }
    void operator()(const raft::TimerRestarted& timer) const {
        json["timeout_us"] = timer.timeout;
        json["reason"] = NameOf(timer.reason);
    }
    void operator()(const raft::AppendJudged& judged) const {
        json["leader"] = NameJson(judged.leader);
        json["term"] = judged.term;
        json["because"] = NameOf(judged.verdict);
        json["prev_index"] = judged.prev_log.index;
        json["prev_term"] = judged.prev_log.term;
        json["entries"] = judged.entry_count;
        json["appended"] = judged.appended_count;
        json["own_term_at_prev"] = judged.own_term_at_prev;
        json["last_index"] = judged.own_last_index;
    }
    void operator()(const raft::LogChanged& changed) const {
        json["first_index"] = changed.first_index;
        json["last_index"] = changed.last_index;
        json["last_term"] = changed.last_term;
        json["reason"] = NameOf(changed.reason);
        json["first_changed"] = changed.first_changed_index;
        json["last_changed"] = changed.last_changed_index;
    }
    void operator()(const raft::ProgressJudged& judged) const {
        json["follower"] = NameJson(judged.follower);
        json["reason"] = NameOf(judged.reason);
        json["state"] = NameOf(judged.state);
        json["next"] = judged.next_index;
        json["match"] = judged.match_index;
        json["fast"] = judged.used_fast_backoff;
        json["conflict_term"] = judged.conflict_term;
        json["conflict_index"] = judged.conflict_index;
        json["snapshot_index"] = judged.last_included_index;
        json["stored"] = judged.bytes_stored;
        json["total"] = judged.total_bytes;
        json["rejected_index"] = judged.rejected_index;
    }
    void operator()(const raft::CommitAdvanced& advanced) const {
        json["index"] = advanced.to;
        json["from"] = advanced.from;
        json["term"] = advanced.entry_term;
        json["reason"] = NameOf(advanced.reason);
        json["joint"] = advanced.is_joint;
    }
    void operator()(const raft::CommitHeldBack& held_back) const {
        json["index"] = held_back.index;
        json["entry_term"] = held_back.entry_term;
        json["term"] = held_back.current_term;
        json["reason"] = NameOf(held_back.reason);
        json["holder"] = OptionalNameJson(held_back.lease_holder);
        json["lease_remaining_us"] = held_back.lease_remaining;
        json["matched_index"] = held_back.match_index;
    }
    void operator()(const raft::ConfigurationChanged& changed) const {
        json["index"] = changed.index;
        json["reason"] = NameOf(changed.reason);
        json["voters"] = changed.voter_count;
        json["outgoing"] = changed.outgoing_voter_count;
        json["learners"] = changed.learner_count;
    }
    void operator()(const raft::MessageIgnored& ignored) const {
        json["from"] = NameJson(ignored.from);
        json["type"] = raft::NameOf(ignored.type);
        json["term"] = ignored.term;
        json["reason"] = NameOf(ignored.reason);
    }
    void operator()(const raft::ProposalJudged& judged) const {
        json["accepted"] = judged.accepted;
        json["leader"] = NameJson(judged.leader_hint);
        json["index"] = judged.accepted ? Json(judged.entry_id.index) : Json(nullptr);
        json["term"] = judged.accepted ? Json(judged.entry_id.term) : Json(nullptr);
        json["transferring"] = judged.transfer_in_progress;
    }
    void operator()(const raft::SnapshotTaken& taken) const {
        json["snapshot_index"] = taken.last_included.index;
        json["snapshot_term"] = taken.last_included.term;
        json["size"] = taken.size_bytes;
    }
    void operator()(const raft::SnapshotJudged& judged) const {
        json["leader"] = NameJson(judged.leader);
        json["term"] = judged.term;
        json["because"] = NameOf(judged.verdict);
        json["snapshot_index"] = judged.last_included.index;
        json["snapshot_term"] = judged.last_included.term;
        json["offset"] = judged.offset;
        json["size"] = judged.chunk_size;
        json["stored"] = judged.bytes_stored;
        json["kept_log"] = judged.kept_log;
    }
    void operator()(const raft::ChangeJudged& judged) const {
        json["change"] = NameOf(judged.kind);
        json["target"] = OptionalNameJson(judged.server);
        json["accepted"] = judged.verdict == raft::ChangeVerdict::kAccepted;
        json["because"] = NameOf(judged.verdict);
        json["catch_up"] = judged.needs_catch_up;
        json["early"] = judged.is_before_first_commit;
        if (judged.overlaps_pending_change) json["overlapping"] = true;
    }
    void operator()(const raft::CatchUpEvent& event) const {
        json["target"] = NameJson(event.server);
        json["reason"] = NameOf(event.reason);
        json["round"] = event.round;
        json["index"] = event.target_index;
        json["duration_us"] = event.duration;
    }
    void operator()(const raft::TransferEvent& event) const {
        json["target"] = NameJson(event.target);
        json["reason"] = NameOf(event.reason);
        json["match"] = event.match_index;
        json["last_index"] = event.last_log_index;
    }
    void operator()(const raft::ReadJudged& judged) const {
        json["read"] = judged.read_id;
        json["reason"] = NameOf(judged.reason);
        json["index"] = judged.read_index;
        json["round"] = judged.round;
        json["other"] = OptionalNameJson(judged.peer);
        json["lease_remaining_us"] = judged.lease_remaining;
    }
    void operator()(const raft::LeaseTaken& taken) const {
        json["reason"] = NameOf(taken.reason);
        json["lease_remaining_us"] = taken.lease_remaining;
        json["term"] = taken.term;
    }
};

// ---- Cluster events ----

void AddStall(Json& json, const raft::sim::StallEvent& stall) {
    json["stall"] = NameOf(stall.kind);
    json["because"] = stall.obstacles.empty() ? NameOf(stall.cause) : "obstacles";
    json["duration_us"] = stall.duration;
    json["count"] = stall.count;
    json["needed"] = stall.majority_size;
    // In the order of `StallObstacle::Kind`.
    constexpr const char* kKinds[] = {
        "down",       "no-timer",    "no-vote",      "too-few-votes",    "unasked",
        "next-index", "match-index", "commit-index", "too-few-replicas", "earlier-term"};
    for (const raft::sim::StallObstacle& obstacle : stall.obstacles) {
        Json& item = json["obstacles"].emplace_back(Json::object());
        item["kind"] = kKinds[static_cast<std::size_t>(obstacle.kind)];
        for (const raft::NodeId id : obstacle.servers) item["servers"].push_back(NameJson(id));
        if (obstacle.server == raft::NodeId{}) continue;
        item["server"] = NameJson(obstacle.server);
        item["index"] = obstacle.index;
        item["value"] = obstacle.value;
        item["needed"] = obstacle.needed;
    }
}

// A visitor that adds the fields of a cluster event.
struct AddBody {
    Json& json;

    void operator()(const raft::NodeEvent& inner) const { std::visit(AddDecision{json}, inner); }
    void operator()(const raft::sim::MessageEvent& event) const {
        using Fate = raft::sim::MessageFate;
        if (event.fate == Fate::kLost) json["reason"] = NameOf(event.loss_reason);
        if (event.fate == Fate::kDuplicated) json["original"] = event.original_id;
        json["message"] = MessageJson(event.id, event.message, event.sent_at, event.due_at);
    }
    void operator()(const raft::sim::PersistEvent& event) const {
        json["write"] = event.write_number;
        json["term"] = event.hard_state.term;
        json["vote"] = NameJson(event.hard_state.voted_for);
        json["last_index"] = event.last_index;
        json["snapshot_index"] = event.snapshot_index;
        json["durable"] = event.is_durable;
    }
    void operator()(const raft::sim::AppliedEvent& event) const {
        json["index"] = event.index;
        json["term"] = event.term;
        json["restored"] = event.restored_snapshot;
        if (!event.skipped()) return;
        json["skipped"] = event.verdict == raft::ApplyVerdict::kRepeated  ? "duplicate"
                          : event.verdict == raft::ApplyVerdict::kExpired ? "expired"
                                                                          : "superseded";
    }
    void operator()(const raft::sim::LifecycleEvent& event) const {
        if (event.crash_stage) json["stage"] = NameOf(*event.crash_stage);
        if (event.after_failed_write) json["failed_write"] = true;
    }
    void operator()(const raft::sim::DiskEvent& event) const {
        json["reason"] = NameOf(event.reason);
        if (event.index != 0) json["index"] = event.index;
        json["last_index"] = event.last_index;
    }
    void operator()(const raft::sim::ObservedEvent& event) const {
        if (event.state) json["state"] = NameOf(*event.state);
        if (event.term != 0) json["term"] = event.term;
    }
    void operator()(const raft::sim::EditEvent& event) const {
        json["term"] = event.hard_state.term;
        json["vote"] = NameJson(event.hard_state.voted_for);
        json["last_term"] = event.last_log_id.term;
        json["last_index"] = event.last_log_id.index;
        Json edited = Json::array();
        if (event.term_edited) edited.push_back("term");
        if (event.vote_edited) edited.push_back("vote");
        if (event.log_edited) edited.push_back("log");
        json["edited"] = std::move(edited);
    }
    void operator()(const raft::sim::RequestEvent& event) const {
        json["request"] = event.request_id;
        json["step"] = NameOf(event.step);
        json["client"] = raft::PrintClient(event.client);
        json["command"] = event.command;
        json["status"] = NameOf(event.status);
        const bool appended = event.entry_id.index != 0;
        json["index"] = appended ? Json(event.entry_id.index) : Json(nullptr);
        json["term"] = appended ? Json(event.entry_id.term) : Json(nullptr);
        json["leader"] = NameJson(event.leader_hint);
        json["value"] = event.value ? Json(*event.value) : Json(nullptr);
        if (event.fate != raft::sim::MessageFate::kSent) {
            json["fate"] = NameOf(event.fate);
            json["forwarder"] =
                event.forwarder == raft::NodeId{} ? Json(nullptr) : NameJson(event.forwarder);
        }
        if (!event.read_mode) return;
        json["mode"] = raft::NameOf(*event.read_mode);
        const bool state = event.last_applied_entry.index != 0;
        json["state_index"] = state ? Json(event.last_applied_entry.index) : Json(nullptr);
        json["state_term"] = state ? Json(event.last_applied_entry.term) : Json(nullptr);
    }
    void operator()(const raft::sim::LinkEvent& event) const {
        json["from"] = raft::sim::PrintEnd(event.from, event.client);
        json["to"] = raft::sim::PrintEnd(event.to, event.client);
    }
    void operator()(const raft::sim::CommandEvent& event) const {
        json["text"] = Print(event.command);
    }
    void operator()(const raft::sim::TimerFired& event) const {
        json["timer"] = NameOf(event.timer);
    }
    void operator()(const raft::sim::ViolationEvent& event) const {
        json["name"] = raft::NameOf(event.property);
        json["detail"] = event.detail.english();
        json["conflicting_event"] =
            event.conflicting_event == 0 ? Json(nullptr) : Json(event.conflicting_event);
    }
    void operator()(const raft::sim::StallEvent& event) const { AddStall(json, event); }
    void operator()(const raft::sim::SayEvent& event) const {
        json["text"] = event.text.english();
        for (std::size_t i = 1; i < raft::Languages().size(); ++i) {
            const std::string* const literal = event.text.LiteralIn(static_cast<raft::Language>(i));
            if (literal != nullptr) json["text_" + std::string(raft::Languages()[i])] = *literal;
        }
    }
};

// ---- Servers and requests ----

Json LogJson(const raft::Log& log, const LogIndexRange& log_range) {
    Json entries = Json::array();
    const raft::Index last = std::min(log.last_index(), log_range.last);
    for (raft::Index index = std::max(log.first_index(), log_range.first); index <= last; ++index) {
        entries.push_back(EntryJson(index, log.At(index)));
    }
    return entries;
}

// The members for faults are present only while the disk has them.
Json DiskJson(const raft::sim::Disk& disk) {
    const raft::DiskState& durable = disk.durable();
    Json json = {{"term", durable.hard_state.term},
                 {"vote", NameJson(durable.hard_state.voted_for)},
                 {"last_index", durable.log.last_index()},
                 {"snapshot_index", durable.log.base().index}};
    if (disk.condition() != raft::sim::DiskFault::kOk) json["fault"] = NameOf(disk.condition());
    if (disk.has_torn_write()) json["torn"] = true;
    if (!disk.damaged_indexes().empty()) json["damaged"] = disk.damaged_indexes();
    if (disk.lacks_snapshot()) json["snapshot_missing"] = true;
    return json;
}

// The time left on the election timer, by the server's own clock; null if it is not running.
Json ElectionTimerJson(const Cluster& cluster, const Server& server) {
    if (!server.up() || !server.node().election_timer_runs()) return nullptr;
    const raft::Micros time_left =
        server.node().election_timeout() - server.ElectionElapsed(cluster.now());
    return std::max<raft::Micros>(time_left, 0);
}

// The time left on the read lease, by the server's own clock; null if there is no lease.
Json LeaseJson(const Cluster& cluster, const Server& server) {
    const auto lease_left = server.up() ? server.node().LeaseLeft() : std::nullopt;
    if (!lease_left) return nullptr;
    // The node's clock advances only on input, so subtract the time since its last input.
    const raft::Micros time_since_input = server.TimeSinceLastTick(cluster.now());
    return *lease_left > time_since_input ? Json(*lease_left - time_since_input) : Json(nullptr);
}

Json TransferJson(const raft::Node& node) {
    const auto* leader = node.leading();
    if (leader == nullptr || !leader->transfer) return nullptr;
    return NameJson(leader->transfer->target);
}

Json BugsJson(const raft::sim::ClusterOptions& options) {
    Json bug_names = Json::array();
    for (const raft::Bug bug : options.node.bugs.List()) {
        const auto server = options.OnlyServerWith(bug);
        bug_names.push_back(std::string(raft::sim::BugName(bug)) +
                            (server ? " on " + raft::PrintServer(*server) : ""));
    }
    return bug_names;
}

Json VotesJson(const raft::Node& node) {
    if (const auto* precandidate = node.pre_candidate_votes())
        return SortedNames(precandidate->granted_by);
    if (const auto* candidate = node.candidate_votes()) return SortedNames(candidate->granted_by);
    if (const auto* leader = node.leading()) return SortedNames(leader->elected_by);
    return Json::array();
}

Json RequestJson(const Request& request) {
    const bool appended = request.entry_id.index != 0;
    const bool has_server = raft::Number(request.last_contacted_server) != 0;
    Json json = {{"id", request.id},
                 {"client", raft::PrintClient(request.client)},
                 {"server", has_server ? NameJson(request.last_contacted_server) : Json(nullptr)},
                 {"command", request.command()}};
    if (request.read_mode) {
        json["mode"] = raft::NameOf(*request.read_mode);
        json["key"] = request.key;
    }
    json["index"] = appended ? Json(request.entry_id.index) : Json(nullptr);
    json["term"] = appended ? Json(request.entry_id.term) : Json(nullptr);
    json["status"] = NameOf(request.status);
    json["value"] = request.result_value ? Json(*request.result_value) : Json(nullptr);
    return json;
}

Json ClientMessagesJson(const raft::sim::Clients& clients) {
    std::map<raft::sim::MessageId, Json> by_id;
    for (const raft::sim::ClientMessage& message : clients.message_slots()) {
        if (message.id == 0) continue;
        const auto [type, client, from, to] = message.hop;
        by_id[message.id] = {
            {"id", message.id - raft::sim::kClientMessageBase},
            {"type", raft::sim::kClientMessageNames[static_cast<std::size_t>(type)]},
            {"from", raft::sim::PrintEnd(from, client)},
            {"to", raft::sim::PrintEnd(to, client)},
            {"request", message.content.request_id},
            {"sent_us", message.sent_at},
            {"due_us", message.arrival_time() ? Json(message.due_at) : Json(nullptr)}};
    }
    Json messages = Json::array();
    for (auto& [id, message] : by_id) messages.push_back(std::move(message));
    return messages;
}

// ---- Causal chains and branch comparisons ----

// The event with its "text"; null if it is not on the current branch.
Json DescribedEventJson(History& history, EventId id) {
    const auto events = history.Events(history.branch(), id, id);
    if (events.empty()) return nullptr;
    Json json = EventJson(events.front());
    json["text"] = raft::explain::WithOwnNames(raft::explain::Describe(events.front()).text,
                                               history.cluster());
    return json;
}

Json SideJson(const Server* server) {
    if (server == nullptr) return nullptr;
    const raft::Node& node = server->node();
    return {{"role", RoleName(node)},        {"up", server->up()},
            {"paused", server->paused()},    {"term", node.current_term()},
            {"commit", node.commit_index()}, {"last_index", node.log().last_index()}};
}

// The first of `actions` as a command, or null if there is none.
Json FirstActionJson(const std::vector<raft::sim::HistoryAction>& actions) {
    return actions.empty() ? Json(nullptr) : Json(raft::sim::Print(actions[0].command));
}

struct Side {
    Micros at = 0;
    Cluster cluster{};
};

Side SideOf(History& history, BranchId branch) {
    const Micros at = std::min(history.now(), history.branches()[branch].end_position.at);
    if (branch == history.branch()) return {history.now(), history.At(history.cursor())};
    return {at, history.At(history.CursorAt(branch, at))};
}

Json BranchJson(const History& history, BranchId branch, Micros at) {
    const raft::sim::Branch& record = history.branches()[branch];
    return {{"branch", record.name}, {"at_us", at}, {"end_us", record.end_position.at}};
}

}  // namespace

Json EntryJson(raft::Index index, const raft::Entry& entry) {
    Json json = {{"index", index}, {"term", entry.term}};
    if (const auto* command = entry.command()) {
        json["kind"] = "command";
        json["command"] = raft::sim::PrintOperation(command->operation);
        const bool has_no_client = raft::Number(command->client) == 0;
        json["client"] = has_no_client ? Json(nullptr) : Json(raft::PrintClient(command->client));
        json["serial"] = command->serial;
        if (command->session_index != 0) json["session"] = command->session_index;
    } else if (const auto* configuration = entry.configuration()) {
        json["kind"] = "config";
        json["config"] = ConfigurationJson(*configuration);
    } else if (const auto* session = entry.open_session()) {
        json["kind"] = "session";
        json["client"] = raft::PrintClient(session->client);
    } else if (const auto* label = entry.label()) {
        json["kind"] = "label";
        json["label"] = label->text;
    } else {
        json["kind"] = raft::sim::IsHole(entry) ? "hole" : entry.is_bare() ? "unknown" : "noop";
    }
    return json;
}

Json FlightJson(const raft::sim::InFlightMessage& in_flight) {
    return MessageJson(in_flight.id, in_flight.message, in_flight.sent_at,
                       in_flight.arrival_time());
}

Json ServerJson(const Cluster& cluster, const Server& server, const LogIndexRange& log_range) {
    const raft::Node& node = server.node();
    const std::vector<std::string> names = OwnNamesOf(cluster, raft::Language::kEnglish);
    const std::string own_name =
        raft::explain::Translator(raft::Language::kEnglish, false, &names).Server(server.id());
    if (!cluster.Knows(raft::sim::Knowledge::kInternals)) {
        // What is unknown is null or omitted.
        const bool knows_log = cluster.Knows(raft::sim::Knowledge::kLogs);
        return {{"id", raft::PrintServer(server.id())},
                {"name", own_name},
                {"up", server.is_state_known() ? Json(server.up()) : Json()},
                {"role", server.is_state_known() ? Json(RoleName(node)) : Json()},
                {"term", node.current_term() > 0 ? Json(node.current_term()) : Json()},
                {"vote", NameJson(node.voted_for())},
                {"commit", knows_log ? Json(node.commit_index()) : Json()},
                {"log", knows_log ? LogJson(node.log(), log_range) : Json()}};
    }
    Json next = Json::object();
    Json match = Json::object();
    Json progress = Json::object();
    if (const auto* leader = node.leading()) {
        for (const raft::Progress& follower : leader->progress) {
            const std::string name = raft::PrintServer(follower.id);
            next[name] = follower.next_index;
            match[name] = follower.match_index;
            progress[name] = NameOf(follower.state);
        }
    }
    Json values = Json::object();
    for (const auto& [key, value] : server.state_machine().values()) values[key] = value;
    return {{"id", raft::PrintServer(server.id())},
            {"name", own_name},
            {"up", server.up()},
            {"role", RoleName(node)},
            {"term", node.current_term()},
            {"vote", NameJson(node.voted_for())},
            {"leader", NameJson(node.leader())},
            {"commit", node.commit_index()},
            {"applied", node.last_applied()},
            {"first_index", node.log().first_index()},
            {"last_index", node.log().last_index()},
            {"last_term", node.log().last().term},
            {"snapshot", {{"index", node.log().base().index}, {"term", node.log().base().term}}},
            {"log", LogJson(node.log(), log_range)},
            {"config", ConfigurationJson(node.configuration())},
            {"next", std::move(next)},
            {"match", std::move(match)},
            {"progress", std::move(progress)},
            {"votes", VotesJson(node)},
            {"disk", DiskJson(server.disk())},
            {"election_timer_us", ElectionTimerJson(cluster, server)},
            {"lease_us", LeaseJson(cluster, server)},
            {"transfer", TransferJson(node)},
            {"kv", std::move(values)}};
}

Json EventJson(const raft::sim::Event& event) {
    Json json = {{"id", event.id},
                 {"cause", event.cause == 0 ? Json(nullptr) : Json(event.cause)},
                 {"at_us", event.at},
                 {"kind", raft::explain::KindName(event)},
                 {"server", NameJson(event.server)}};
    std::visit(AddBody{json}, event.body);
    if (event.hide_reasons) json.erase("reason");
    return json;
}

static Json VerdictsJson(const Cluster& cluster) {
    constexpr const char* kKindNames[] = {"holds", "not-checked", "not-linearizable", "violated"};
    Json verdicts = Json::array();
    for (std::size_t i = 0; i < raft::sim::PropertyCountOf(cluster); ++i) {
        const auto [property, kind, detail] =
            raft::sim::VerdictOf(cluster, static_cast<raft::Property>(i));
        verdicts.push_back({{"name", raft::NameOf(property)},
                            {"verdict", kKindNames[static_cast<std::size_t>(kind)]},
                            {"detail", detail.empty() ? Json(nullptr)
                                                      : Json(raft::explain::WithOwnNames(
                                                            detail.english(), cluster))}});
    }
    return verdicts;
}

Json StateJson(const Cluster& cluster, const LogIndexRange& log_range) {
    Json servers = Json::array();
    for (const Server& server : cluster.servers()) {
        servers.push_back(ServerJson(cluster, server, log_range));
    }
    Json messages = Json::array();
    for (const auto* flight : cluster.network().InFlight()) messages.push_back(FlightJson(*flight));
    Json requests = Json::array();
    for (const Request& request : cluster.requests()) requests.push_back(RequestJson(request));
    Json cuts = Json::array();
    for (const auto& cut : cluster.network().cut_links()) {
        cuts.push_back({NameJson(cut.from), NameJson(cut.to)});
    }
    for (const auto& [hop, event] : cluster.network().client_cuts()) {
        cuts.push_back(Json::array(
            {raft::sim::PrintEnd(hop.from, hop.client), raft::sim::PrintEnd(hop.to, hop.client)}));
    }
    Json violations = Json::array();
    for (const raft::Violation& violation : cluster.violations()) {
        violations.push_back(
            {{"name", raft::NameOf(violation.property)},
             {"server", NameJson(violation.server)},
             {"detail", raft::explain::WithOwnNames(violation.detail.english(), cluster)}});
    }
    Json stalls = Json::array();
    for (const raft::sim::StallEvent& stall : cluster.stalls()) {
        AddStall(stalls.emplace_back(Json::object()), stall);
    }
    return {{"ok", true},
            {"now_us", cluster.now()},
            {"servers", std::move(servers)},
            {"messages", std::move(messages)},
            {"requests", std::move(requests)},
            {"client_messages", ClientMessagesJson(cluster.simulation().clients)},
            {"cuts", std::move(cuts)},
            {"violations", std::move(violations)},
            {"violation_count", cluster.simulation().safety_monitor.violation_count()},
            {"verdicts", VerdictsJson(cluster)},
            {"bugs", BugsJson(cluster.options())},
            {"stalls", std::move(stalls)},
            {"stall_count", cluster.simulation().stall_detector.count()}};
}

Json BranchesJson(const raft::sim::History& history) {
    Json branches = Json::array();
    Json bookmarks = Json::array();
    for (const raft::sim::Branch& branch : history.branches()) {
        if (branch.is_pruned) continue;
        const auto& parent = branch.parent;
        branches.push_back(
            {{"name", branch.name},
             {"parent", parent ? Json(history.branches()[*parent].name) : Json(nullptr)},
             {"fork_us", branch.fork_position.at},
             {"end_us", branch.end_position.at}});
        for (const raft::sim::Bookmark& bookmark : branch.bookmarks) {
            bookmarks.push_back({{"text", bookmark.name},
                                 {"branch", branch.name},
                                 {"at_us", bookmark.position.at}});
        }
    }
    return {{"ok", true},
            {"now_us", history.now()},
            {"branch", history.branches()[history.branch()].name},
            {"branches", std::move(branches)},
            {"bookmarks", std::move(bookmarks)}};
}

Json StateJson(const raft::sim::History& history, const LogIndexRange& log_range) {
    Json json = StateJson(history.cluster(), log_range);
    const auto& violations = history.cluster().violations();
    for (std::size_t i = 0; i < violations.size(); ++i) {
        const EventId conflicting_event = violations[i].conflicting_event;
        json["violations"][i]["conflicting_event"] =
            conflicting_event == 0 ? Json(nullptr) : Json(conflicting_event);
    }
    const Json tree = BranchesJson(history);
    for (const char* field : {"branch", "branches", "bookmarks"}) json[field] = tree.at(field);
    return json;
}

Json WhyJson(History& history, EventId event) {
    auto chain =
        raft::sim::CondenseChain(raft::sim::CauseChainOf(history, history.branch(), event));
    if (!chain.steps.empty()) chain.steps.erase(chain.steps.begin());
    Json links = Json::array();
    for (const raft::sim::WhyStep& step : chain.steps) {
        Json link = DescribedEventJson(history, step.event.id);
        if (step.send_event != 0) link["sent_us"] = step.sent_at;
        links.push_back(std::move(link));
    }
    return {{"ok", true},
            {"now_us", history.now()},
            {"branch", history.branches()[history.branch()].name},
            {"event", DescribedEventJson(history, event)},
            {"chain", std::move(links)},
            {"omitted", chain.omitted_count}};
}

Json CompareJson(History& history, BranchId left, BranchId right) {
    const Side left_side = SideOf(history, left);
    const Side right_side = SideOf(history, right);
    Json servers = Json::array();
    for (const auto& diff : raft::sim::Differences(left_side.cluster, right_side.cluster)) {
        servers.push_back(
            {{"server", NameJson(diff.id)},
             {"differs", diff.differs()},
             {"left", SideJson(diff.left)},
             {"right", SideJson(diff.right)},
             {"logs_differ_from",
              diff.first_differing_index == 0 ? Json(nullptr) : Json(diff.first_differing_index)}});
    }
    const raft::sim::Divergence fork = raft::sim::DivergenceOf(history, left, right);
    Json divergence = {{"branch", history.branches()[fork.branch].name},
                       {"at_us", fork.position.at},
                       {"left", FirstActionJson(fork.left_actions)},
                       {"right", FirstActionJson(fork.right_actions)}};
    return {{"ok", true},
            {"now_us", history.now()},
            {"left", BranchJson(history, left, left_side.at)},
            {"right", BranchJson(history, right, right_side.at)},
            {"divergence", std::move(divergence)},
            {"servers", std::move(servers)}};
}

Json ModelCheckJson(const raft::verify::ModelCheckJob& check_job) {
    Json bounds = Json::object();
    for (const raft::verify::BoundSpec& spec : raft::verify::BoundSpecs()) {
        const std::uint32_t maximum = check_job.query().bounds.*spec.field;
        bounds[spec.name] = maximum == raft::verify::kNoBound ? Json() : Json(maximum);
    }
    Json json = {{"ok", true},
                 {"answer", ModelCheckAnswerName(check_job.answer())},
                 {"text", check_job.Headline().english()},
                 {"states", check_job.state_count()},
                 {"depth", check_job.depth()},
                 {"bounds", bounds},
                 {"scope", check_job.ScopeNotes(raft::Language::kEnglish)},
                 {"omissions", Json::array()}};
    for (const raft::verify::Omission& omission : check_job.omissions())
        json["omissions"].push_back({{"name", omission.name}, {"text", omission.text.english()}});
    if (!check_job.counterexample()) return json;
    json["commands"] = Json::array();
    for (const std::string& line : check_job.counterexample()->Lines(raft::verify::Captions::kNone))
        json["commands"].push_back(line);
    return json;
}

Json AnswerKeyJson(const raft::verify::Reconstruction& job) {
    constexpr const char* kAnswerNames[] = {"unknown", "reachable", "unreachable"};
    constexpr const char* kFateNames[] = {"unknown", "safe", "open", "doomed"};
    Json elections = Json::array();
    for (const raft::verify::Candidacy& candidacy : job.elections().candidacies) {
        elections.push_back({{"server", NameJson(candidacy.candidate)},
                             {"can_win", candidacy.wins},
                             {"voters", NamesJson(candidacy.voters)},
                             {"refusers", NamesJson(candidacy.refusers)}});
    }
    Json runs = Json::array();
    std::map<raft::EntryId, Json> committing_runs;
    std::map<raft::EntryId, Json> losing_runs;
    for (const raft::verify::EntryRun& run : job.entries().runs) {
        for (const raft::EntryId entry : run.outcome.committed)
            committing_runs.emplace(entry, runs.size());
        for (const raft::EntryId entry : run.outcome.lost) losing_runs.emplace(entry, runs.size());
        runs.push_back(run.story.script());
    }
    Json entries = Json::array();
    for (const auto& [entry, fate] : job.entries().fates) {
        entries.push_back({{"index", entry.index},
                           {"term", entry.term},
                           {"answer", kFateNames[static_cast<std::size_t>(fate)]},
                           {"committed_in", committing_runs[entry]},
                           {"lost_in", losing_runs[entry]}});
    }
    return {{"ok", true},
            {"answer", kAnswerNames[static_cast<std::size_t>(job.answer())]},
            {"caveat", job.caveat().empty() ? Json(nullptr) : Json(job.caveat().english())},
            {"added_servers", job.added_servers().size()},
            {"elections", elections},
            {"entries", entries},
            {"runs", runs},
            {"script", job.Report(raft::Language::kEnglish)}};
}

}  // namespace app::core
