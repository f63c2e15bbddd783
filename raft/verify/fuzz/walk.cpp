// Executes the steps of a walk, writes them as a script, and chooses them at random.
#include "raft/verify/fuzz/walk.h"

#include <algorithm>
#include <array>

#include "raft/sim/script/client_commands.h"
#include "raft/sim/script/fault_commands.h"
#include "raft/sim/script/manual_commands.h"
#include "raft/sim/script/message_commands.h"
#include "raft/sim/script/protocol_commands.h"
#include "raft/sim/script/setup_commands.h"
#include "raft/sim/script/time_commands.h"
#include "raft/verify/model_check/replica.h"

namespace raft::verify {

namespace {

using StepKind = WalkStep::Kind;
using StepFault = WalkStep::Fault;

constexpr ClientId kSessionClient{1};

bool InMask(std::uint32_t mask, NodeId id) {
    return (mask >> (Number(id) - 1) & 1U) != 0;
}

// Calls `visit` for each message in flight, in no particular order.
template <class Visit>
void ForEachInFlight(const sim::Network& network, const Visit& visit) {
    for (sim::Network::Slot slot = 0; slot < network.capacity(); ++slot) {
        if (network.at(slot).id != 0) visit(network.at(slot));
    }
}

sim::MessageSelector RequestsOfSession(sim::MessageSelector::Which which) {
    return {{}, {.client_type = sim::ClientMessageType::kRequest}, which};
}

// Selects a message by its type and link if that does, and otherwise by its id.
sim::MessageSelector ReadableSelector(const sim::Network& network, sim::MessageId id) {
    const Message& message = network.Find(id)->message;
    const sim::MessageFilter filter{TypeOf(message), message.from, message.to};
    if (network.at(*network.Oldest(filter, true)).id == id) return {{}, filter};
    return {id};
}

// Describes the part of a step that no event reports; empty if there is none.
LocalizedText PrefaceOfStep(const WalkStep& step) {
    if (step.kind == StepKind::kHeartbeat)
        return sim::About(step.server, _("{server} sent a round of heartbeats."));
    if (step.kind != StepKind::kWait) return {};
    return _("An election timeout passed. Some clocks ran slow, within the drift bound.");
}

}  // namespace

PreparedCluster WalkSetup::Prepare() const {
    const Commands setup = CommandsOf(SetUpLines({server_count, settings}, bugs));
    sim::Cluster cluster;
    RAFT_CHECK(Execute(cluster, setup).ok());
    const Bounds bounds{.max_clock_jumps = cluster.options().node.check_quorum ? 1U : 0U};
    auto prepared = std::get<PreparedCluster>(PrepareForSearch(cluster, bounds));
    prepared.prepare_commands.insert(prepared.prepare_commands.begin(), setup.begin(), setup.end());
    if (cluster.options().request_mode == sim::DriveMode::kManual)
        prepared.restore_commands.emplace_back(
            sim::SetOption{.name = sim::OptionName::kRequests, .is_on = true});
    prepared.cluster.SetRecording(false);
    return prepared;
}

// ---- Executing steps ----

template <class CommandStruct>
bool Walk::Do(const CommandStruct& command) {
    if (!cluster_.Do(sim::Command::Borrowed(command)).ok()) return false;
    if (keeps_commands_) commands_.back().emplace_back(command);
    return true;
}

WalkStep Walk::DeliveryOf(const sim::InFlightMessage& message) const {
    return {.server = message.message.to,
            .sender = message.message.from,
            .type = TypeOf(message.message),
            .sent_by = step_by_message_[message.id]};
}

const sim::InFlightMessage* Walk::MessageOf(const WalkStep& step) const {
    const sim::InFlightMessage* same = nullptr;
    const sim::InFlightMessage* newest = nullptr;
    ForEachInFlight(cluster_.network(), [&](const sim::InFlightMessage& in_flight) {
        const Message& message = in_flight.message;
        if (message.to != step.server || message.from != step.sender ||
            TypeOf(message) != step.type)
            return;
        if (newest == nullptr || in_flight.id > newest->id) newest = &in_flight;
        if (step_by_message_[in_flight.id] != step.sent_by) return;
        if (same == nullptr || in_flight.id < same->id) same = &in_flight;
    });
    return same != nullptr ? same : newest;
}

bool Walk::IsPossible(const WalkStep& step) const {
    if (step.kind == StepKind::kWait) return cluster_.options().node.check_quorum;
    const sim::Server& server = cluster_.server(step.server);
    const Node& node = server.node();
    if (!server.up()) return false;
    const bool leads = node.leading() != nullptr;
    const bool has_sessions = cluster_.options().request_mode == sim::DriveMode::kManual;
    const sim::Clients& clients = cluster_.simulation().clients;
    switch (step.kind) {
        case StepKind::kDeliver:
            return MessageOf(step) != nullptr;
        case StepKind::kTimeout:
            // A lease relies on timers that do not expire early.
            return node.election_timer_runs() &&
                   (!node.options().HasLeases() || !node.LeaderStickiness());
        case StepKind::kHeartbeat:
            return leads && node.options().heartbeat_interval < node.options().election_timeout_min;
        case StepKind::kPut:
        case StepKind::kRead:
            return leads;
        case StepKind::kIncrement:
            return leads && has_sessions;
        case StepKind::kRetry:
            return leads && has_sessions && !clients.all().empty() &&
                   clients.all().front().id == kSessionClient;
        case StepKind::kLateRetry:
            return !clients.held_requests().empty();
        case StepKind::kChange: {
            const auto change = leads ? ChangeTo(node, step.server_mask) : std::nullopt;
            return change && node.JudgeChange(*change) == ChangeVerdict::kAccepted;
        }
        case StepKind::kSnapshot:
            return node.CanCompact(std::min(node.last_applied(), node.commit_index()));
        case StepKind::kDamage:
            return !server.disk().durable().log.empty();
        case StepKind::kWait:
        case StepKind::kRestart:
        case StepKind::kStop:
        case StepKind::kFastClock:
            break;
    }
    return true;
}

// Each put and each read has a client of its own, so that none waits for another.
void Walk::Request(const WalkStep& step) {
    const ClientId client{2 + static_cast<std::uint32_t>(cluster_.clients().size())};
    if (step.kind == StepKind::kPut) {
        Do(sim::ClientCommand{{Operation::Kind::kPut, "x", std::to_string(++put_count_)},
                              step.server,
                              client,
                              /*no_session=*/true});
    } else if (step.kind == StepKind::kRead) {
        Do(sim::GetValue{"x", step.server, client, ReadModeUnder(cluster_.options().node)});
    } else if (step.kind == StepKind::kIncrement) {
        Do(sim::ClientCommand{
            {Operation::Kind::kIncrement, "x", "", 1}, step.server, kSessionClient});
    } else if (!Do(sim::Retry{kSessionClient, step.server})) {
        return;
    }
    if (cluster_.options().request_mode == sim::DriveMode::kManual &&
        step.fault != StepFault::kDelay)
        Do(sim::Deliver{RequestsOfSession(sim::MessageSelector::Which::kLast)});
}

void Walk::Wait(std::uint32_t fast_mask) {
    for (const sim::Server& server : cluster_.servers()) {
        if (!server.up()) continue;
        const Micros jump = ClockJumpOf(cluster_.options().node, InMask(fast_mask, server.id()));
        if (jump != cluster_.options().tick_duration)
            Do(sim::SetOption{.name = sim::OptionName::kTick, .range = {jump, jump}});
        Do(sim::TickServer{server.id()});
    }
}

void Walk::Restart(NodeId server) {
    if (cluster_.server(server).up()) Do(sim::Crash{server});
    Do(sim::Restart{server});
}

void Walk::Input(const WalkStep& step) {
    const NodeId server = step.server;
    switch (step.kind) {
        case StepKind::kDeliver: {
            const sim::MessageSelector message{MessageOf(step)->id};
            if (step.fault == StepFault::kDuplicate) Do(sim::Duplicate{message});
            return void(Do(sim::Deliver{message}));
        }
        case StepKind::kTimeout:
            return void(Do(sim::FireTimeout{server}));
        case StepKind::kHeartbeat:
            return void(Do(sim::SendHeartbeats{server}));
        case StepKind::kPut:
        case StepKind::kIncrement:
        case StepKind::kRetry:
        case StepKind::kRead:
            return Request(step);
        case StepKind::kLateRetry:
            return void(Do(sim::Deliver{RequestsOfSession(sim::MessageSelector::Which::kFirst)}));
        case StepKind::kChange:
            return void(Do(sim::ChangeMembers{
                *ChangeTo(cluster_.server(server).node(), step.server_mask), server}));
        case StepKind::kSnapshot:
            return void(Do(sim::TakeSnapshot{server}));
        case StepKind::kWait:
            return Wait(step.server_mask);
        case StepKind::kDamage:
            Do(sim::SetDiskFault{server, sim::DiskFault::kDamaged});
            return Restart(server);
        case StepKind::kRestart:
            return Restart(server);
        case StepKind::kStop:
            return void(Do(sim::Crash{server}));
        case StepKind::kFastClock:
            return void(Do(sim::SetClockRate{server, 2 * kRatioOne}));
    }
}

bool Walk::Take(WalkStep step) {
    if (!cluster_.violations().empty() || !IsPossible(step)) return false;
    if (step.id == 0) step.id = steps_.empty() ? 1 : steps_.back().id + 1;
    if (keeps_commands_) commands_.emplace_back();
    const NodeId server = step.server;
    const bool crashes =
        step.fault == StepFault::kCrashBeforeWrite || step.fault == StepFault::kCrashAfterWrite;
    if (crashes) Do(sim::SetOption{.name = sim::OptionName::kPersist, .is_on = false});
    if (step.fault == StepFault::kFailedWrite)
        Do(sim::SetDiskFault{server, sim::DiskFault::kWriteError});
    Input(step);
    if (step.fault == StepFault::kFailedWrite) {
        Do(sim::SetDiskFault{server});
        if (!cluster_.server(server).up()) Restart(server);
    }
    if (step.fault == StepFault::kCrashAfterWrite &&
        cluster_.server(server).disk().has_pending_writes())
        Do(sim::PersistNow{server});
    if (crashes) {
        Restart(server);
        Do(sim::SetOption{.name = sim::OptionName::kPersist, .is_on = true});
    }
    step_by_message_.resize(cluster_.network().last_id() + 1, step.id);
    EnsureCapacity(steps_, 64).push_back(step);
    return true;
}

std::vector<StagedStep> Walk::Stage(sim::Cluster start) const {
    std::vector<sim::MessageId> delivered_ids;
    for (const std::vector<sim::Command>& commands : commands_) {
        for (const sim::Command& command : commands) {
            const auto* const deliver = command.As<sim::Deliver>();
            if (deliver != nullptr) delivered_ids.push_back(deliver->selector.id.value_or(0));
        }
    }
    std::vector<StagedStep> staged;
    for (std::size_t i = 0; i < steps_.size(); ++i) {
        staged.push_back({.preface = PrefaceOfStep(steps_[i]),
                          .is_preface_key = steps_[i].kind == StepKind::kWait});
        const auto add = [&](const sim::Command& command) {
            RAFT_CHECK(start.Do(command).ok());
            staged.back().commands.push_back(command);
        };
        for (const sim::InFlightMessage* const in_flight : start.network().InFlight()) {
            if (std::ranges::count(delivered_ids, in_flight->id) == 0)
                add(sim::Drop{ReadableSelector(start.network(), in_flight->id)});
        }
        add(sim::RunFor{10 * kMillisecond});
        for (const sim::Command& command : commands_[i]) {
            const auto* const deliver = command.As<sim::Deliver>();
            add(deliver == nullptr || !deliver->selector.id
                    ? command
                    : sim::Deliver{ReadableSelector(start.network(), *deliver->selector.id)});
        }
    }
    return staged;
}

// ---- Choosing steps ----

std::vector<std::string> RandomSettings(const WalkFeatures& features, Rng& rng) {
    std::vector<std::string> settings;
    const auto add_if = [&](bool condition, const char* setting) {
        if (condition) settings.emplace_back(setting);
    };
    add_if(rng.OneIn(3), "noop off");
    add_if(rng.OneIn(2), "max-entries 1");
    add_if(rng.OneIn(4), "inflight 1");
    add_if(rng.OneIn(8), "backoff naive");
    add_if(rng.OneIn(16), "prevote log-only");
    add_if(features.has_snapshots && rng.OneIn(3), "chunk 2");
    add_if(features.has_membership_changes && !rng.OneIn(3), "membership single");
    add_if(features.has_sessions, "requests manual");
    add_if(features.has_leases, "checkquorum on");
    return settings;
}

namespace {

// Uniformly random steps hardly ever elect a leader. So the servers take turns: one gets itself
// elected if it can, and then exchanges messages with a few others, up to a random point. Whatever
// is not delivered stays in flight, and may arrive in any later turn. As in the fuzzer, each walk
// draws its own probabilities (swarm testing).
class RandomWalker {
  public:
    RandomWalker(Walk& walk, const WalkFeatures& features, Rng& rng)
        : walk_(walk), cluster_(walk.cluster()), features_(features), rng_(rng) {
        for (const sim::Server& server : cluster_.servers()) peers_.push_back(server.id());
    }

    void TakeTurn() {
        const NodeId previous_actor = actor_;
        actor_ = AnyServer();
        if (actor_ == previous_actor) actor_ = AnyServer();
        first_new_message_ = cluster_.network().last_id() + 1;
        // A lease is most at risk if its holder's clock is the only slow one.
        if (!Leads() && features_.has_leases) {
            const bool spares_holder = previous_actor != NodeId{} && rng_.OneIn(2);
            walk_.Take(
                {.kind = StepKind::kWait,
                 .server_mask = spares_holder ? ~(1U << (Number(previous_actor) - 1)) : AnyMask()});
        }
        if (!Leads() && !Campaign()) return;
        for (int round = 0; round < kRoundsMax && Leads(); ++round) {
            if (round > 0 || rng_.Percent(request_percent_)) SendRequest();
            if (rng_.Percent(stop_percent_)) return;
            rng_.Shuffle(peers_);
            const std::size_t peer_count = rng_.OneIn(2) ? 1 : 1 + rng_.Below(peers_.size() - 1);
            std::size_t count = 0;
            for (const NodeId peer : peers_) {
                if (peer == actor_ || count++ >= peer_count) continue;
                const std::size_t limit =
                    rng_.OneIn(2) ? kDeliveriesMax : rng_.Pick(std::array{1U, 1U, 1U, 2U, 3U, 4U});
                for (std::size_t n = 0; n < limit && DeliverNext(peer);) ++n;
            }
            if (!held_ids_.empty() && rng_.OneIn(2)) DeliverHeld();
            if (rng_.Percent(stop_percent_ + 10)) return;
        }
    }

  private:
    static constexpr int kRoundsMax = 6;
    static constexpr std::size_t kDeliveriesMax = 12;  // With one peer in one round.
    // Checking linearizability takes exponential time in the writes whose outcome is unknown.
    static constexpr std::size_t kRequestsMax = 10;

    [[nodiscard]] const Node& NodeOf(NodeId id) const { return cluster_.server(id).node(); }
    [[nodiscard]] bool Leads() const { return NodeOf(actor_).leading() != nullptr; }
    NodeId AnyServer() { return rng_.Pick(peers_); }
    std::uint32_t AnyMask() {
        return static_cast<std::uint32_t>(rng_.Below(std::size_t{1} << peers_.size()));
    }
    int RateIf(bool has_feature) { return has_feature ? rng_.Pick(std::array{3, 10, 25}) : 0; }
    std::optional<MessageType> AnyTypeOrNone() {
        using enum MessageType;
        if (features_.has_snapshots && rng_.OneIn(2)) return kInstallSnapshot;
        if (rng_.OneIn(2)) return std::nullopt;
        return rng_.Pick(std::array{kRequestVote, kRequestVoteReply, kAppendEntries, kAppendEntries,
                                    kAppendEntriesReply});
    }

    // Takes `step`, possibly with a fault, and then possibly disturbs its server.
    bool Take(WalkStep step) {
        if (step.kind == StepKind::kDeliver && step.type == duplicated_type_ && rng_.OneIn(3)) {
            step.fault = StepFault::kDuplicate;
            held_ids_.push_back(cluster_.network().last_id() + 1);
        } else if (rng_.Percent(interrupt_percent_)) {
            step.fault = rng_.OneIn(2) ? StepFault::kCrashBeforeWrite : StepFault::kCrashAfterWrite;
        } else if (rng_.Percent(disk_fault_percent_)) {
            step.fault = StepFault::kFailedWrite;
        }
        if (!walk_.Take(step)) return false;
        if (rng_.Percent(snapshot_percent_)) walk_.Take({StepKind::kSnapshot, step.server});
        if (rng_.Percent(restart_percent_)) walk_.Take({StepKind::kRestart, step.server});
        // A server that has lost data may never run again, so this happens only once.
        if (!has_damage_ && rng_.Percent(disk_fault_percent_))
            has_damage_ = walk_.Take({StepKind::kDamage, step.server});
        if (features_.has_sessions && rng_.OneIn(8)) walk_.Take({StepKind::kLateRetry, actor_});
        if (rng_.Percent(late_percent_)) DeliverAny();
        return true;
    }

    void DeliverAny() {
        const sim::InFlightMessage* chosen = nullptr;
        std::size_t count = 0;
        ForEachInFlight(cluster_.network(), [&](const sim::InFlightMessage& in_flight) {
            if (rng_.OneIn(++count)) chosen = &in_flight;
        });
        if (chosen != nullptr) Take(walk_.DeliveryOf(*chosen));
    }

    void DeliverHeld() {
        std::swap(held_ids_.back(), held_ids_[rng_.Below(held_ids_.size())]);
        const sim::InFlightMessage* const held = cluster_.network().Find(held_ids_.back());
        held_ids_.pop_back();
        if (held != nullptr) Take(walk_.DeliveryOf(*held));
    }

    // Delivers or holds back the oldest message of this turn between the actor and `peer`. Returns
    // false if there is none.
    bool DeliverNext(NodeId peer) {
        const sim::InFlightMessage* oldest = nullptr;
        const auto link = std::minmax(actor_, peer);
        ForEachInFlight(cluster_.network(), [&](const sim::InFlightMessage& in_flight) {
            if (in_flight.id >= first_new_message_ &&
                std::minmax(in_flight.message.from, in_flight.message.to) == link &&
                (oldest == nullptr || in_flight.id < oldest->id) &&
                std::ranges::count(held_ids_, in_flight.id) == 0)
                oldest = &in_flight;
        });
        if (oldest == nullptr) return false;
        if (TypeOf(oldest->message) != held_type_ || rng_.OneIn(2))
            return Take(walk_.DeliveryOf(*oldest));
        held_ids_.push_back(oldest->id);
        return true;
    }

    // Returns whether the actor has won.
    bool Campaign() {
        if (NodeOf(actor_).role() == Role::kCandidate && rng_.OneIn(2)) {
            first_new_message_ = 0;  // It goes on with its old campaign.
        } else {
            // It usually times out until its term is new, and otherwise contests a term.
            const Term term = cluster_.highest_term() + (rng_.Percent(contest_percent_) ? 0 : 1);
            for (Term n = 0; n == 0 || (n < term && NodeOf(actor_).current_term() < term); ++n) {
                first_new_message_ = cluster_.network().last_id() + 1;
                if (!Take({StepKind::kTimeout, actor_})) return false;
            }
        }
        rng_.Shuffle(peers_);
        for (const NodeId peer : peers_) {
            if (peer == actor_ || rng_.Percent(contest_percent_)) continue;
            while (!Leads() && DeliverNext(peer)) {
            }
        }
        return Leads();
    }

    void SendRequest() {
        if (features_.has_membership_changes && !rng_.OneIn(4)) {
            std::uint32_t voter_mask = 0;
            for (const NodeId id : NodeOf(actor_).configuration().voters)
                voter_mask |= 1U << (Number(id) - 1);
            voter_mask ^= rng_.OneIn(4) ? AnyMask() : 1U << rng_.Below(peers_.size());
            if (Take({.kind = StepKind::kChange, .server = actor_, .server_mask = voter_mask}))
                return;
        }
        WalkStep step{StepKind::kPut, actor_};
        if (rng_.OneIn(4) || cluster_.requests().size() >= kRequestsMax) {
            step.kind = StepKind::kHeartbeat;
        } else if ((features_.has_reads || features_.has_leases) && rng_.OneIn(2)) {
            step.kind = StepKind::kRead;
        } else if (features_.has_sessions) {
            step.kind = rng_.OneIn(2) ? StepKind::kIncrement : StepKind::kRetry;
            if (step.kind == StepKind::kRetry && rng_.OneIn(2)) step.fault = StepFault::kDelay;
        }
        Take(step);
    }

    Walk& walk_;
    const sim::Cluster& cluster_;
    const WalkFeatures& features_;
    Rng& rng_;
    // Percentages of steps.
    const int restart_percent_ = RateIf(features_.has_crashes && !rng_.OneIn(3));
    const int interrupt_percent_ = RateIf(features_.has_crashes && rng_.OneIn(2));
    const int disk_fault_percent_ = RateIf(features_.has_disk_faults);
    const int snapshot_percent_ = 2 * RateIf(features_.has_snapshots);
    const int late_percent_ = RateIf(rng_.OneIn(2));
    // Many messages of these types are duplicated, or held back.
    const std::optional<MessageType> duplicated_type_ = AnyTypeOrNone();
    const std::optional<MessageType> held_type_ = AnyTypeOrNone();
    // Percentages of turns or rounds.
    const int contest_percent_ = 2 * RateIf(rng_.OneIn(2));
    const int request_percent_ = rng_.Pick(std::array{25, 50, 100});
    const int stop_percent_ = rng_.Pick(std::array{10, 30, 50});

    std::vector<NodeId> peers_{};             // All servers, in an order that changes.
    std::vector<sim::MessageId> held_ids_{};  // Messages that later ones overtake.
    NodeId actor_{};
    sim::MessageId first_new_message_ = 0;  // Of the current turn.
    bool has_damage_ = false;
};

}  // namespace

void WalkAtRandom(Walk& walk, const WalkFeatures& features, int turn_count, Rng& rng) {
    RandomWalker walker(walk, features, rng);
    for (int turn = 0; turn < turn_count && walk.cluster().violations().empty(); ++turn)
        walker.TakeTurn();
}

}  // namespace raft::verify
