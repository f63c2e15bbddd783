// Executes the steps of a walk, writes them as a script, and chooses them at random.
#include "raft/verify/fuzz/walk.h"

#include <algorithm>
#include <array>

#include "raft/base/text.h"
#include "raft/sim/commands/client_commands.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/manual_commands.h"
#include "raft/sim/commands/message_commands.h"
#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/commands/time_commands.h"
#include "raft/sim/types/print.h"
#include "raft/verify/model_check/replica.h"

namespace raft::verify {

namespace {

using StepKind = WalkStep::Kind;
using StepFault = WalkStep::Fault;

constexpr ClientId kSessionClient{1};

constexpr FeatureSpec kFeatureSpecs[] = {
    {Feature::kMembershipChanges, "membership", _("membership changes", "an extension"), "", 40},
    {Feature::kLeases, "leases", _("leases", "an extension"), "checkquorum on", 20},
    {Feature::kReads, "reads", _("ReadIndex reads", "an extension"), "", 20},
    {Feature::kCheckQuorum, "check-quorum", _("CheckQuorum", "an extension"), "checkquorum on", 5},
    {Feature::kSnapshots, "snapshots", _("snapshots", "an extension"), "", 20},
    {Feature::kSessions, "sessions", _("client sessions", "an extension"),
     "client-sessions on;client-retry on;requests manual", 8},
    {Feature::kDiskFaults, "disk-faults", _("disk faults", "an extension"), "fsync 1ms", 5},
    {Feature::kFastClocks, "fast-clocks", _("unequal clock rates"), "", 50},
    {Feature::kPreVote, "pre-vote", _("pre-vote", "an extension"), "prevote log-only", 6},
    {Feature::kPipelining, "pipelining", _("pipelining", "an extension"), "inflight 0", 75},
    {Feature::kFastBackoff, "fast-backoff", _("fast backoff", "an extension"), "backoff fast", 85},
    {Feature::kNoop, "no-op", _("a new leader's no-op"), "noop on", 67},
    {Feature::kCrashes, "crashes", {}, "", 35},
    {Feature::kPartialRequests, "partial-requests", {}, "max-entries 1", 40},
    {Feature::kSingleServerChanges, "single-server", {}, "membership single", 67},
    {Feature::kSnapshotChunks, "chunks", {}, "chunk 2", 33},
};

// Returns the commands that turn on what `features` has. All are off by default. With
// `at_creation`, returns those that `cluster N extended` has too, and otherwise the rest, which the
// outline of a run mentions.
Commands SettingsOf(const Features& features, bool at_creation) {
    Commands commands;
    for (const FeatureSpec& spec : kFeatureSpecs) {
        if (!features.Has(spec.feature) || *spec.settings == '\0') continue;
        for (const std::string_view setting : SplitAt(spec.settings, ';')) {
            const sim::SetOption option = sim::ParseSetting(setting);
            if ((sim::ValueOf(sim::ExtendedOptions(), option.name) == option) != at_creation)
                continue;
            const sim::Command command = option;
            if (std::ranges::count(commands, command) == 0) commands.push_back(command);
        }
    }
    return commands;
}

bool InMask(std::uint32_t mask, NodeId id) {
    return (mask >> (Number(id) - 1) & 1U) != 0;
}

// Whether a lease may rely on this server's election timer, which then must not be fired early.
bool BacksLease(const Node& node) {
    return node.options().HasLeases() && node.LeaderStickiness().has_value();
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
LocalizedText PrefaceOfStep(const WalkStep& step, const Features& features) {
    if (step.kind == StepKind::kHeartbeat || step.kind == StepKind::kEmptyHeartbeat)
        return sim::About(step.server, _("{server} sent a round of heartbeats."));
    if (step.kind != StepKind::kWait) return {};
    if (!features.Has(Feature::kLeases)) return _("An election timeout passed.");
    return _("An election timeout passed. Some clocks ran slow, within the drift bound.");
}

}  // namespace

std::span<const FeatureSpec> FeatureSpecs() {
    return kFeatureSpecs;
}

std::vector<LocalizedText> Features::ExtensionsBeyond(const Features& other) const {
    std::vector<LocalizedText> names;
    for (const FeatureSpec& spec : kFeatureSpecs) {
        if (Has(spec.feature) && !other.Has(spec.feature) && !spec.name.empty())
            names.emplace_back(spec.name);
    }
    return names;
}

std::vector<WalkStep> ReadKnownWalk(const DataValue& run, WalkSetup& setup) {
    using enum WalkStep::Kind;
    run.CheckKeys({"servers", "features", "steps"});
    setup.server_count = static_cast<std::uint32_t>(run.At("servers").Integer());
    const std::vector<std::string> feature_ids = run.StringsAt("features");
    for (const FeatureSpec& spec : kFeatureSpecs)
        setup.features.Set(spec.feature, std::ranges::count(feature_ids, spec.id) > 0);
    std::vector<WalkStep> steps;
    for (const DataValue& line : run.At("steps").Items()) {
        const std::vector<std::string_view> words = SplitWords(line.String());
        const auto server_at = [&](std::size_t i) {
            return NodeId{static_cast<std::uint32_t>(words.at(i).back() - '0')};
        };
        constexpr std::array kKinds{
            std::pair{"timeout", kTimeout},  std::pair{"put", kPut},
            std::pair{"read", kRead},        std::pair{"restart", kRestart},
            std::pair{"stop", kStop},        std::pair{"change", kChange},
            std::pair{"wait", kWait},        std::pair{"heartbeat", kHeartbeat},
            std::pair{"snapshot", kSnapshot}};
        WalkStep& step = steps.emplace_back(WalkStep{.server = server_at(1)});
        for (const auto& [name, kind] : kKinds) step.kind = words[0] == name ? kind : step.kind;
        if (step.kind != kDeliver) {
            for (std::size_t i = step.kind == kWait ? 1 : 2; i < words.size(); ++i)
                step.server_mask |= 1U << (Number(server_at(i)) - 1);
            continue;
        }
        step.sender = std::exchange(step.server, server_at(2));
        if (words.back() == "copy") step.fault = StepFault::kDuplicate;
        for (; words[0] != NameOf(step.type);
             step.type = static_cast<MessageType>(static_cast<int>(step.type) + 1)) {
            if (step.type == MessageType::kInstallSnapshotReply) line.Fail("unknown step");
        }
    }
    return steps;
}

Commands WalkSetup::CreationCommands() const {
    Commands commands =
        CommandsOf(SetUpLines({.server_count = server_count, .is_extended = false}, bugs));
    for (const sim::Command& setting : SettingsOf(features, /*at_creation=*/true))
        commands.push_back(setting);
    return commands;
}

PreparedCluster WalkSetup::Prepare() const {
    const Commands setup = SettingsOf(features, /*at_creation=*/false);
    sim::Cluster cluster;
    RAFT_CHECK(Execute(cluster, CreationCommands()).ok() && Execute(cluster, setup).ok());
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
            .sent_by = step_by_message_[message.id],
            .message_id = message.id};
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

// Unlike Figure 2's, our follower refuses to overwrite what it has committed. After a
// violation that would look like a second bug, so the anomaly must come about in another way.
bool Walk::ContradictsCommit(const Message& message) const {
    const auto* const request = std::get_if<AppendEntries>(&message.body);
    const Node& follower = cluster_.server(message.to).node();
    const Index index = follower.commit_index();
    return request != nullptr && request->prev_log.index < index &&
           follower.log().TermAt(index) != cluster_.server(message.from).node().log().TermAt(index);
}

bool Walk::IsPossible(const WalkStep& step) const {
    if (step.kind == StepKind::kWait) return cluster_.options().node.check_quorum;
    const sim::Server& server = cluster_.server(step.server);
    const Node& node = server.node();
    if (!server.up()) return false;
    const bool leads = node.leading() != nullptr;
    const bool has_sessions = features_.Has(Feature::kSessions);
    const sim::Clients& clients = cluster_.simulation().clients;
    switch (step.kind) {
        case StepKind::kDeliver:
            return step.message_id != 0 &&
                   (cluster_.violations().empty() ||
                    !ContradictsCommit(cluster_.network().Find(step.message_id)->message));
        case StepKind::kTimeout:
            return node.election_timer_runs() &&
                   (!BacksLease(node) ||
                    node.election_elapsed() >= node.options().election_timeout_min);
        case StepKind::kHeartbeat:
        case StepKind::kEmptyHeartbeat:
            return leads && node.options().heartbeat_interval < node.options().election_timeout_min;
        case StepKind::kPut:
            return leads;
        case StepKind::kRead:
            return leads && (features_.Has(Feature::kReads) || features_.Has(Feature::kLeases));
        case StepKind::kIncrement:
            return leads && has_sessions;
        case StepKind::kRetry:
            return leads && has_sessions && !clients.all().empty() &&
                   clients.all().front().id == kSessionClient;
        case StepKind::kLateRetry:
            return !clients.held_requests().empty();
        case StepKind::kChange: {
            if (!features_.Has(Feature::kMembershipChanges)) return false;
            const auto change = leads ? ChangeTo(node, step.server_mask) : std::nullopt;
            return change && node.JudgeChange(*change) == ChangeVerdict::kAccepted;
        }
        case StepKind::kSnapshot:
            return features_.Has(Feature::kSnapshots) &&
                   node.CanCompact(std::min(node.last_applied(), node.commit_index()));
        case StepKind::kDamage:
            return features_.Has(Feature::kDiskFaults) && !server.disk().durable().log.empty();
        case StepKind::kFastClock:
            return features_.Has(Feature::kFastClocks);
        case StepKind::kWait:
        case StepKind::kRestart:
        case StepKind::kStop:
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
                              /*no_session=*/cluster_.options().clients_use_sessions});
    } else if (step.kind == StepKind::kRead) {
        Do(sim::GetValue{
            "x", step.server, client,
            features_.Has(Feature::kLeases) ? ReadMode::kLease : ReadMode::kReadIndex});
    } else if (step.kind == StepKind::kIncrement) {
        increment_count_ += 1;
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
        const bool is_fast = !features_.Has(Feature::kLeases) || InMask(fast_mask, server.id());
        const Micros jump = ClockJumpOf(cluster_.options().node, is_fast);
        if (jump != cluster_.options().tick_duration)
            Do(sim::SetOption{.name = sim::OptionName::kTick, .range = {jump, jump}});
        Do(sim::TickServer{server.id()});
    }
}

// Where a lease is at stake, the timer expires by itself, so that it would not with Raft's rules.
void Walk::TimeOut(NodeId server) {
    const Node& node = cluster_.server(server).node();
    if (!BacksLease(node)) return void(Do(sim::FireTimeout{server}));
    const Micros fixed_timeout = node.election_timeout();
    Do(sim::SetFixedTimeout{server, node.options().election_timeout_min});
    Do(sim::SetOption{.name = sim::OptionName::kTick, .range = {kMillisecond, kMillisecond}});
    Do(sim::TickServer{server});
    Do(sim::SetFixedTimeout{server, fixed_timeout});
}

void Walk::Restart(NodeId server) {
    if (cluster_.server(server).up()) Do(sim::Crash{server});
    Do(sim::Restart{server});
}

void Walk::Input(const WalkStep& step) {
    const NodeId server = step.server;
    switch (step.kind) {
        case StepKind::kDeliver: {
            const sim::MessageSelector message{step.message_id};
            if (step.fault == StepFault::kDuplicate) Do(sim::Duplicate{message});
            return void(Do(sim::Deliver{message}));
        }
        case StepKind::kTimeout:
            return TimeOut(server);
        case StepKind::kHeartbeat:
        case StepKind::kEmptyHeartbeat:
            return void(Do(sim::SendHeartbeats{server, step.kind == StepKind::kEmptyHeartbeat}));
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
    if (step.kind == StepKind::kDeliver && step.message_id == 0) {
        const sim::InFlightMessage* const message = MessageOf(step);
        if (message != nullptr) step.message_id = message->id;
    }
    if (has_ended() || !IsPossible(step)) return false;
    if (step.fault == StepFault::kFailedWrite && !features_.Has(Feature::kDiskFaults)) return false;
    if (step.id == 0) step.id = last_step_id_ + 1;
    last_step_id_ = std::max(last_step_id_, step.id);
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
    if (step.kind == StepKind::kDeliver)
        step.sent_by = step_by_message_[std::exchange(step.message_id, 0)];
    EnsureCapacity(steps_, 128).push_back(step);
    if (end_ == End::kAtAnomaly) anomaly_ = FindAnomaly();
    return true;
}

std::optional<Anomaly> Walk::FindAnomalyAt(NodeId server, const explain::NamedEntry& applied) {
    const Index index = applied.id.index;
    const auto& [first_server, first_entry] =
        applied_entries_.try_emplace(index, server, applied.content).first->second;
    const auto describe = [&, other_server = first_server](const MsgId& text,
                                                           const Operation& other) {
        anomaly_text_ = FormatText(text, {{"server", PrintServer(server)},
                                          {"entry", applied.Name()},
                                          {"index", index},
                                          {"first", PrintServer(other_server)},
                                          {"other", sim::PrintEntryContent(other)}});
    };
    const LogCommand* const command = applied.content.command();
    const LogCommand* const first = first_entry.command();
    if (command != nullptr && first != nullptr && command->operation != first->operation) {
        describe(_("{server} applied {entry} at index {index}, where {first} had applied {other}"),
                 first->operation);
        return Anomaly::kDifferentCommands;
    }
    for (const sim::Request& request : cluster_.requests()) {
        const LogCommand* const write = std::get_if<LogCommand>(request.payload.get());
        if (write == nullptr || request.status != sim::RequestStatus::kDone ||
            request.entry_id.index != index ||
            (command != nullptr && command->client == write->client))
            continue;
        describe(_("{server} applied {entry} at index {index}, in place of {other}"),
                 write->operation);
        anomaly_text_ = FormatText(
            _("{loss}, yet {server} told {client} that the replaced write had succeeded"),
            {{"loss", anomaly_text_},
             {"server", PrintServer(request.last_contacted_server)},
             {"client", PrintClient(request.client)}});
        return Anomaly::kLostWrite;
    }
    return std::nullopt;
}

std::optional<Anomaly> Walk::FindAnomaly() {
    std::optional<Anomaly> anomaly;
    bool values_differ = false;
    for (const sim::Server& server : cluster_.servers()) {
        const Log& log = server.node().log();
        const StateMachine& machine = server.state_machine();
        const Index last = std::min(machine.last_applied(), log.last_index());
        for (Index index = log.first_index();
             index <= last && anomaly != Anomaly::kDifferentCommands; ++index) {
            const Entry& entry = log.At(index);
            if (const auto found = FindAnomalyAt(server.id(), {{entry.term, index}, entry}))
                anomaly = found;
        }
        // Equal logs can still be applied in different orders.
        if (machine.values().empty() || increment_count_ > 0 ||
            machine.last_applied() <= log.base().index ||
            machine.last_applied() > log.last_index() ||
            log.At(machine.last_applied()).command() == nullptr)
            continue;
        const std::string& value = machine.values().begin()->second;
        values_differ |= values_.try_emplace(machine.last_applied(), value).first->second != value;
    }
    if (cluster_.violations().empty()) return std::nullopt;
    if (anomaly == Anomaly::kDifferentCommands || (anomaly && !values_differ)) return anomaly;
    anomaly_text_ = {};
    if (values_differ) return Anomaly::kDifferentCommands;
    for (const sim::Request& request : cluster_.requests()) {
        if (!request.violates_linearizability) continue;
        if (request.is_stale) return Anomaly::kStaleRead;
        if (put_count_ == 0 && sim::NumberIn(request.result_value) > increment_count_)
            return Anomaly::kExecutedTwice;
    }
    return std::nullopt;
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
        staged.push_back({.preface = PrefaceOfStep(steps_[i], features_),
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

namespace {

// Uniformly random steps hardly ever elect a leader. So the servers take turns: one gets itself
// elected if it can, and then exchanges messages with a few others, up to a random point. Whatever
// is not delivered stays in flight, and may arrive in any later turn. As in the fuzzer, each walk
// draws its own probabilities (swarm testing).
class RandomWalker {
  public:
    RandomWalker(Walk& walk, Rng& rng)
        : walk_(walk), cluster_(walk.cluster()), features_(walk.features()), rng_(rng) {
        for (const sim::Server& server : cluster_.servers()) peers_.push_back(server.id());
    }

    void TakeTurn() {
        const NodeId previous_actor = actor_;
        actor_ = AnyServer();
        if (actor_ == previous_actor) actor_ = AnyServer();
        first_new_message_ = cluster_.network().last_id() + 1;
        // A lease is most at risk if its holder's clock is the only slow one.
        if (!Leads() && cluster_.options().node.check_quorum && !rng_.OneIn(4)) {
            const bool spares_holder = previous_actor != NodeId{} && rng_.OneIn(2);
            walk_.Take(
                {.kind = StepKind::kWait,
                 .server_mask = spares_holder ? ~(1U << (Number(previous_actor) - 1)) : AnyMask()});
        }
        if (!Leads() && !Campaign()) return;
        for (int round = 0; round < kRoundsMax && Leads(); ++round) {
            if (round > 0 || rng_.Percent(request_percent_)) {
                // The heartbeat of a new leader without a no-op seldom matters.
                if (round == 0 && !features_.Has(Feature::kNoop) && !rng_.OneIn(4))
                    first_new_message_ = cluster_.network().last_id() + 1;
                SendRequest();
            }
            if (rng_.Percent(stop_percent_)) return;
            rng_.Shuffle(peers_);
            const std::size_t peer_count = rng_.OneIn(2) ? 1 : 1 + rng_.Below(peers_.size() - 1);
            std::size_t count = 0;
            for (const NodeId peer : peers_) {
                if (peer == actor_ || count++ >= peer_count) continue;
                const std::size_t limit =
                    rng_.OneIn(2) ? kDeliveriesMax : rng_.Pick(std::array{1U, 1U, 1U, 2U, 3U, 4U});
                // Without pipelining, only a heartbeat repeats a request that had no reply.
                if (!DeliverNext(peer) &&
                    !(Take({StepKind::kHeartbeat, actor_}) && DeliverNext(peer)))
                    continue;
                for (std::size_t n = 1; n < limit && DeliverNext(peer);) ++n;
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
        if (features_.Has(Feature::kSnapshots) && rng_.OneIn(2)) return kInstallSnapshot;
        if (rng_.OneIn(2)) return std::nullopt;
        return rng_.Pick(std::array{kRequestVote, kRequestVoteReply, kAppendEntries, kAppendEntries,
                                    kAppendEntriesReply});
    }

    // Takes `step`, possibly with a fault, and then possibly disturbs its server.
    bool Take(WalkStep step) {
        if (step.kind == StepKind::kDeliver && (step.type == duplicated_type_ || duplicates_all_) &&
            rng_.OneIn(3)) {
            step.fault = StepFault::kDuplicate;
            if (!duplicates_all_) held_ids_.push_back(cluster_.network().last_id() + 1);
        } else if (rng_.Percent(interrupt_percent_ * (step.kind == StepKind::kTimeout ? 2 : 1))) {
            has_crashed_ = true;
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
        if (features_.Has(Feature::kSessions) && rng_.OneIn(8))
            walk_.Take({StepKind::kLateRetry, actor_});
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
            // That matters most after a crash, which may have cost a server its term or its vote.
            const bool contests =
                rng_.Percent(std::exchange(has_crashed_, false) ? 50 : contest_percent_);
            const Term term = cluster_.highest_term() + (contests ? 0 : 1);
            for (Term n = 0; n == 0 || (n < term && NodeOf(actor_).current_term() < term); ++n) {
                first_new_message_ = cluster_.network().last_id() + 1;
                // A follower after its timeout has crashed, which ends its turn.
                if (!Take({StepKind::kTimeout, actor_}) || NodeOf(actor_).role() == Role::kFollower)
                    return false;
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
        if (features_.Has(Feature::kMembershipChanges) && !rng_.OneIn(4)) {
            std::uint32_t voter_mask = 0;
            for (const NodeId id : NodeOf(actor_).configuration().voters)
                voter_mask |= 1U << (Number(id) - 1);
            voter_mask ^= rng_.OneIn(4) ? AnyMask() : 1U << rng_.Below(peers_.size());
            if (Take({.kind = StepKind::kChange, .server = actor_, .server_mask = voter_mask}))
                return;
        }
        WalkStep step{StepKind::kPut, actor_};
        if (rng_.OneIn(4) || cluster_.requests().size() >= kRequestsMax) {
            step.kind = rng_.OneIn(2) ? StepKind::kHeartbeat : StepKind::kEmptyHeartbeat;
        } else if ((features_.Has(Feature::kReads) || features_.Has(Feature::kLeases)) &&
                   rng_.OneIn(2)) {
            step.kind = StepKind::kRead;
        } else if (features_.Has(Feature::kSessions)) {
            step.kind = rng_.OneIn(2) ? StepKind::kIncrement : StepKind::kRetry;
            if (step.kind == StepKind::kRetry && rng_.OneIn(2)) step.fault = StepFault::kDelay;
        }
        Take(step);
    }

    Walk& walk_;
    const sim::Cluster& cluster_;
    const Features& features_;
    Rng& rng_;
    // Percentages of steps.
    const int restart_percent_ = RateIf(features_.Has(Feature::kCrashes) && !rng_.OneIn(3));
    const int interrupt_percent_ = RateIf(features_.Has(Feature::kCrashes) && rng_.OneIn(2));
    const int disk_fault_percent_ = RateIf(features_.Has(Feature::kDiskFaults));
    const int snapshot_percent_ = 2 * RateIf(features_.Has(Feature::kSnapshots));
    const int late_percent_ = RateIf(rng_.OneIn(2));
    // Many messages of these types are duplicated, or held back.
    const std::optional<MessageType> duplicated_type_ = AnyTypeOrNone();
    const std::optional<MessageType> held_type_ = AnyTypeOrNone();
    const bool duplicates_all_ = rng_.OneIn(6);  // These copies arrive at once.
    // Percentages of turns or rounds.
    const int contest_percent_ = 2 * RateIf(rng_.OneIn(2));
    const int request_percent_ = features_.Has(Feature::kNoop) ? rng_.Pick(std::array{25, 50, 100})
                                                               : rng_.Pick(std::array{60, 80, 100});
    const int stop_percent_ = rng_.Pick(std::array{10, 30, 50});

    std::vector<NodeId> peers_{};             // All servers, in an order that changes.
    std::vector<sim::MessageId> held_ids_{};  // Messages that later ones overtake.
    NodeId actor_{};
    sim::MessageId first_new_message_ = 0;  // Of the current turn.
    bool has_damage_ = false;
    bool has_crashed_ = false;  // In the middle of a step, since the last campaign began.
};

}  // namespace

void WalkAtRandom(Walk& walk, int turn_count, Rng& rng) {
    RandomWalker walker(walk, rng);
    for (int turn = 0; turn < turn_count && !walk.has_ended(); ++turn) walker.TakeTurn();
}

}  // namespace raft::verify
