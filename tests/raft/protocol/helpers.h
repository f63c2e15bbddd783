// Test fixtures for the protocol: one `Node` with its environment, and a network of them.
//
// There is no real clock and no randomness: the test decides what is persisted, delivered, dropped
// or duplicated, and when.
#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/protocol/node.h"
#include "raft/protocol/safety.h"
#include "raft/protocol/state_machine.h"
#include "tests/raft/protocol/builders.h"

namespace raft {

// ---- One server ----

// The initial state of a `Server`. The term is raised to at least that of the last log entry.
struct ServerSetup {
    NodeId id = S1;
    std::uint32_t servers = 5;
    NodeOptions options = Extended();
    Terms log{};
    Term term = 0;
    std::optional<NodeId> vote{};
    Index commit = 0;
    Role role = Role::kFollower;
    std::shared_ptr<const Configuration> configuration{};  // Null: S1 to S<servers> vote.
};

// A `Node` with a disk, a state machine and an outbox. Each input first clears `out` and `events`.
class Server {
  public:
    explicit Server(const ServerSetup& setting)
        : node(setting.id, ConfigurationOf(setting), setting.options, Number(setting.id),
               StateMachine::CanRestore) {
        GivenState given;
        given.disk.log = LogOf(setting.log);
        given.disk.hard_state = {std::max(setting.term, given.disk.log.last().term), setting.vote};
        given.commit_index = setting.commit;
        given.role = setting.role;
        Become(given);
    }
    Server(NodeId id, std::shared_ptr<const Configuration> initial, const NodeOptions& options)
        : node(id, std::move(initial), options, Number(id), StateMachine::CanRestore) {
        Take();
    }

    // Forces the server into the given state.
    void Become(const GivenState& given) {
        disk = given.disk;
        node.ForceState(given);
        machine = {};
        for (Index i = 1; i <= node.commit_index(); ++i) machine.Apply(i, node.log().At(i), 0);
        Take();
        Clear();
    }

    void Step(const Message& message) {
        Clear();
        node.Step(message);
        Take();
    }
    void Tick(Micros elapsed) {
        Clear();
        node.Tick(elapsed);
        Take();
    }
    ProposeResult Propose(std::shared_ptr<const Payload> payload) {
        Clear();
        const ProposeResult result = node.Propose(std::move(payload));
        Take();
        return result;
    }
    void Campaign() {
        Clear();
        node.Campaign(RoleReason::kManualCampaign);
        Take();
    }
    void Heartbeat() {
        Clear();
        node.Heartbeat();
        Take();
    }

    // Makes the oldest pending write durable and sends the messages that waited for it. Does
    // nothing if no write is pending.
    void SaveOne() {
        if (writes_.empty()) return;
        const Write write = std::move(writes_.front());
        writes_.pop_front();
        if (write.hard_state.has_value()) disk.hard_state = *write.hard_state;
        if (write.snapshot != nullptr) Store(write.snapshot);
        if (write.first_changed.has_value()) {
            disk.log.TruncateAfter(*write.first_changed - 1);
            for (const Entry& entry : write.entries) disk.log.Append(entry);
        }
        saved_ = write.number;
        node.Saved(write.number);
        Take();
    }
    void SaveAll() {
        while (!writes_.empty()) SaveOne();
    }
    [[nodiscard]] std::size_t pending_writes() const { return writes_.size(); }

    // Replaces the applied prefix of the log with a snapshot of the state machine.
    void Compact() {
        Clear();
        node.Compact(node.last_applied(), std::make_shared<const std::string>(machine.Save()));
        Take();
    }
    void Read(ReadMode mode, std::uint64_t read) {
        Clear();
        node.Read(mode, read);
        Take();
    }
    ChangeVerdict Change(const MembershipChange& change) {
        Clear();
        const ChangeVerdict verdict = node.ChangeMembership(change);
        Take();
        return verdict;
    }
    TransferReason Transfer(NodeId target) {
        Clear();
        const TransferReason reason = node.TransferLeadership(target);
        Take();
        return reason;
    }

    // Discards everything that is not durable and restarts from the disk.
    void Restart() {
        Clear();
        writes_.clear();
        held_messages_.clear();
        machine = {};
        if (disk.snapshot != nullptr) machine = Restored(*disk.snapshot);
        node.Restart(disk);
        Take();
    }

    // Returns the events of one type since the last input.
    template <typename OneEvent>
    [[nodiscard]] std::vector<OneEvent> Events() const {
        std::vector<OneEvent> found;
        for (const NodeEvent& event : events) {
            if (const auto* one = std::get_if<OneEvent>(&event)) found.push_back(*one);
        }
        return found;
    }
    [[nodiscard]] const Progress& ProgressOf(NodeId id) const {
        const auto& all = node.leading()->progress;
        return *std::find_if(all.begin(), all.end(), [id](const auto& p) { return p.id == id; });
    }

    Node node;
    DiskState disk{};
    StateMachine machine{};
    bool auto_persist = true;
    std::vector<Message> out{};  // Sent messages, in order.
    std::vector<NodeEvent> events{};
    std::vector<ReadState> reads{};  // Read results since the last input.
    Ready ready{};                   // The most recent `Ready`.

  private:
    struct Write {
        std::uint64_t number = 0;
        std::optional<HardState> hard_state{};
        std::optional<Index> first_changed{};
        Entries entries{};
        std::shared_ptr<const Snapshot> snapshot{};
    };

    void Clear() {
        out.clear();
        events.clear();
        reads.clear();
    }

    static std::shared_ptr<const Configuration> ConfigurationOf(const ServerSetup& setting) {
        return setting.configuration != nullptr ? setting.configuration
                                                : VotersUpTo(setting.servers);
    }

    static StateMachine Restored(const Snapshot& snapshot) {
        return *StateMachine::Restored(*snapshot.data, snapshot.last_included.index);
    }

    void Store(const std::shared_ptr<const Snapshot>& snapshot) {
        const EntryId last = snapshot->last_included;
        if (disk.log.Matches(last)) {
            disk.log.CompactTo(last.index);
        } else {
            disk.log.ResetTo(last);
        }
        disk.snapshot = snapshot;
    }

    void Take() {
        node.TakeReady(ready);
        events.insert(events.end(), ready.events.begin(), ready.events.end());
        out.insert(out.end(), ready.messages.begin(), ready.messages.end());
        if (ready.must_save()) {
            requested_ = ready.write_number;
            writes_.push_back({ready.write_number, ready.hard_state, ready.first_changed_index,
                               ready.entries, ready.snapshot});
        }
        reads.insert(reads.end(), ready.reads.begin(), ready.reads.end());
        if (ready.must_restore_snapshot) machine = Restored(*ready.snapshot);
        for (const Message& message : ready.messages_after_persist)
            held_messages_.emplace_back(requested_, message);
        if (ready.last_apply_index != 0) {
            for (Index i = ready.first_apply_index; i <= ready.last_apply_index; ++i) {
                machine.Apply(i, node.log().At(i), 0);
            }
            node.Applied(ready.last_apply_index);
        }
        while (!held_messages_.empty() &&
               (writes_.empty() || held_messages_.front().first <= saved_)) {
            out.push_back(std::move(held_messages_.front().second));
            held_messages_.pop_front();
        }
        if (auto_persist) SaveAll();
    }

    std::deque<Write> writes_{};
    std::deque<std::pair<std::uint64_t, Message>> held_messages_{};
    std::uint64_t requested_ = 0;  // The last write that was requested.
    std::uint64_t saved_ = 0;      // The last write that is durable.
};

// ---- Several servers ----

// Servers S1 to S<n> and the messages in flight between them. The test controls delivery, and the
// safety monitor checks every step.
class Network {
  public:
    // The first `servers` are voters. They are followed by `spare` servers without a configuration.
    explicit Network(std::uint32_t servers, const NodeOptions& options = Extended(),
                     std::uint32_t spare = 0) {
        const auto nobody = std::make_shared<const Configuration>();
        for (std::uint32_t n = 1; n <= servers + spare; ++n) {
            servers_.emplace_back(NodeId{n}, n <= servers ? VotersUpTo(servers) : nobody, options);
        }
    }

    Server& operator[](NodeId id) { return servers_[Number(id) - 1]; }
    [[nodiscard]] std::vector<Server>& servers() { return servers_; }

    // Collects the servers' outgoing messages and passes their events to the monitor. Call it after
    // giving an input directly to a server.
    void Collect() {
        std::vector<const Node*> nodes;
        for (const Server& server : servers_) nodes.push_back(&server.node);
        for (Server& server : servers_) {
            for (const NodeEvent& event : server.events) {
                if (SafetyMonitor::IsRelevantEvent(event))
                    monitor.Check(server.node.id(), event, ++checked_, nodes);
            }
            server.events.clear();
            for (Message& message : server.out) in_flight.push_back(std::move(message));
            server.out.clear();
        }
    }

    // Delivers one message and collects the output.
    void Deliver(const Message& message) {
        (*this)[message.to].Step(message);
        Collect();
    }
    // Delivers messages in send order until none is left. Messages to or from a server in `cut_off`
    // are dropped.
    void DeliverAll() {
        Collect();
        while (!in_flight.empty()) {
            const Message message = in_flight.front();
            in_flight.erase(in_flight.begin());
            if (!IsCutOff(message.from) && !IsCutOff(message.to)) Deliver(message);
        }
    }
    void Drop() {
        Collect();
        in_flight.clear();
    }

    // Starts an election on `id` and delivers all messages.
    void Elect(NodeId id) {
        (*this)[id].Campaign();
        DeliverAll();
    }
    void Propose(NodeId id, const std::string& key, const std::string& value) {
        (*this)[id].Propose(Put(key, value));
        DeliverAll();
    }
    void Heartbeat(NodeId id) {
        (*this)[id].Heartbeat();
        DeliverAll();
    }

    std::vector<Message> in_flight{};  // Sent and not delivered yet.
    std::vector<NodeId> cut_off{};
    SafetyMonitor monitor{};

  private:
    [[nodiscard]] bool IsCutOff(NodeId id) const {
        return std::find(cut_off.begin(), cut_off.end(), id) != cut_off.end();
    }

    std::vector<Server> servers_{};
    std::uint64_t checked_ = 0;
};

}  // namespace raft
