// The simulation's main loop, event emission, and the steps common to all commands.

#include "raft/sim/cluster/simulation.h"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include "raft/check.h"
#include "raft/sim/cluster/links.h"

namespace raft::sim {

Simulation::Simulation(ClusterShape first_shape, std::uint64_t first_seed,
                       ClusterOptions first_options, EventId events_before, bool records)
    : shape(first_shape),
      seed(first_seed),
      options(first_options),
      network(shape.servers(), seed),
      last_event(events_before),
      recording(records) {
    RAFT_CHECK(shape.voters >= 1 && shape.servers() <= kServersMax);
    clients.Reseed(seed);
    servers.Make(*this);
}

Simulation::Simulation(const Simulation& other) = default;
Simulation::Simulation(Simulation&& other) noexcept = default;
Simulation& Simulation::operator=(const Simulation& other) = default;
Simulation& Simulation::operator=(Simulation&& other) noexcept = default;
Simulation::~Simulation() = default;

// ---- Main loop ----
//
// One queue holds all future work. After every step, stale items are removed from its head, so the
// time of the next real event is always known.

void Simulation::RunUntil(Micros t) {
    if (t < now) return;
    if (staging) {
        servers.Drain(*this);
        staging = false;
        Settle();
    }
    RunSteps(t, ~std::uint64_t{0});
    if (t > now) {
        if (t >= stalls.look_at()) stalls.LookForStalls(*this, t);
        SetNow(t);
        Begin();
    }
}

bool Simulation::StepEvent() {
    if (staging) {
        const bool unfinished = servers.NextToStage() != nullptr;
        servers.Drain(*this);
        staging = false;
        Settle();
        if (unfinished) return true;
    }
    if (agenda.empty()) return false;
    RunSteps(agenda.next().at, 1);
    return true;
}

void Simulation::RunSteps(Micros until, std::uint64_t most) {
    for (; most > 0 && !agenda.empty() && agenda.next().at <= until; --most) {
        TakeNext(Stepping::kByEvents);
        servers.Drain(*this);
        Settle();
    }
}

bool Simulation::StepStage() {
    if (Server* const server = servers.NextToStage()) {
        staging = true;
        servers.RunStage(*this, *server);
        staging = servers.NextToStage() != nullptr;
    } else {
        if (agenda.empty()) return false;
        TakeNext(Stepping::kByStages);
        staging = servers.NextToStage() != nullptr;
    }
    // Clear the list of awake servers, leaving the same state as stepping by events would.
    if (!staging) servers.Drain(*this);
    Settle();
    return true;
}

void Simulation::SetNow(Micros t) {
    if (t != now) place.here = 0;
    now = t;
}

std::optional<Micros> Simulation::NextDue() const {
    if (staging) return now;
    if (agenda.empty()) return std::nullopt;
    return agenda.next().at;
}

Outcome Simulation::TakeFailure() {
    return std::exchange(failure, std::nullopt);
}

void Simulation::Begin() {
    if (begun) return;
    begun = true;
    clients.KeepGivens(*this);
    givens.clear();
}

void Simulation::TakeNext(Stepping stepping) {
    const Due& next = agenda.next();
    const Micros at = next.at;
    const std::uint64_t number = next.number;
    const std::uint32_t target = next.target;
    const Due::Kind kind = next.kind;
    agenda.Pop();
    RAFT_CHECK(at >= now);
    if (at >= stalls.look_at()) stalls.LookForStalls(*this, at);
    SetNow(at);
    place.steps += 1;
    place.here += 1;
    place.part = 0;
    switch (kind) {
        case Due::Kind::kMessage:
            return OnMessageDue(*this, target, stepping);
        case Due::Kind::kTimer:
            return servers.OnTimerDue(*this, servers[NodeId{target}], stepping);
        case Due::Kind::kWritten:
            return servers.OnFsyncDone(*this, servers[NodeId{target}], stepping);
        case Due::Kind::kAsk:
            return clients.OnAskDue(*this, NodeId{target}, number, stepping);
        case Due::Kind::kReply:
            return clients.OnReplyDue(*this, target);
        case Due::Kind::kRetry:
            return clients.OnRetry(*this, number);
        case Due::Kind::kLoad:
            return clients.OnLoad(*this);
        case Due::Kind::kCommand:
            return DoScheduled(number);
    }
}

bool Simulation::IsVoid(const Due& due) const {
    switch (due.kind) {
        case Due::Kind::kMessage: {
            const Flight& flight = network.at(due.target);
            return flight.id != due.number || flight.next() != due.at;
        }
        case Due::Kind::kWritten: {
            const Disk& disk = servers[NodeId{due.target}].disk();
            return !disk.under_way() || disk.generation() != due.number;
        }
        case Due::Kind::kRetry: {
            const Request* const request = clients.RequestOf(due.number);
            return request == nullptr || !request->waiting() || request->attempt != due.target;
        }
        case Due::Kind::kLoad:
            return clients.load().per_second == 0 || clients.load().generation != due.number;
        case Due::Kind::kCommand:
            return std::none_of(scheduled.begin(), scheduled.end(),
                                [&](const Scheduled& s) { return s.number == due.number; });
        default:
            return false;
    }
}

void Simulation::Settle() {
    while (!agenda.empty()) {
        const Due& due = agenda.next();
        if (due.kind == Due::Kind::kTimer) {
            if (servers.TimerStands(*this, due)) return;
        } else {
            if (!IsVoid(due)) return;
            agenda.Pop();
        }
    }
}

// ---- Emitting events ----

void Simulation::Record(std::optional<NodeId> server, EventId cause, EventBody body) {
    events.push_back({last_event, cause, now, server, std::move(body)});
}

EventId Simulation::NoteInside(NodeId server, EventId cause, const raft::Event& event) {
    last_event += 1;
    if (recording) RecordInside(server, cause, event);
    return last_event;
}

void Simulation::RecordInside(NodeId server, EventId cause, const raft::Event& event) {
    events.push_back({last_event, cause, now, server, event, options.hidden_rule != 0});
}

EventId Simulation::NoteMessage(MessageFate fate, const Flight& flight, EventId cause,
                                LossReason loss, MessageId original) {
    last_event += 1;
    if (recording) RecordMessage(fate, flight, cause, loss, original);
    return last_event;
}

void Simulation::RecordMessage(MessageFate fate, const Flight& flight, EventId cause,
                                          LossReason loss, MessageId original) {
    // A message event belongs to the sender, except for the delivery.
    const bool arrived = fate == MessageFate::kDelivered;
    const NodeId where = arrived ? flight.message.to : flight.message.from;
    const std::optional<NodeId> server = servers.Has(where) ? std::optional(where) : std::nullopt;
    events.push_back({last_event, cause, now, server,
                      MessageEvent{fate, flight.id, flight.message, flight.sent_at, flight.due(),
                                   loss, original},
                      recorded.has_value()});
}

void Simulation::CheckSafety(Server& server, const raft::Event& event, EventId id) {
    std::array<const Node*, kServersMax> nodes;  // NOLINT(cppcoreguidelines-pro-type-member-init)
    for (std::size_t i = 0; i < servers.size(); ++i) nodes[i] = &servers.all()[i].node();
    const std::size_t before = safety.violations().size();
    safety.Check(server.id(), event, id, {nodes.data(), servers.size()});
    if (safety.violations().size() > before) NoteViolations(before, id);
}

void Simulation::NoteViolations(std::size_t before, EventId cause) {
    for (std::size_t i = before; i < safety.violations().size(); ++i) {
        const Violation& violation = safety.violations()[i];
        Note(violation.server, cause,
             ViolationEvent{NameOf(violation.property), violation.detail, violation.clash});
    }
}

// ---- Executing commands ----

Outcome Simulation::Do(const Command& command) {
    if (recorded && KindOf(command) <= CommandKind::kQuiet && !command.type().of_recording) {
        return Refused(
            _("this is a recording, and stays as it was; raftarium explain --as-script makes a "
              "cluster to play with"));
    }
    const EventId outer = root;
    const bool acts = KindOf(command) == CommandKind::kAct;
    root = 0;
    if (acts) {
        root = Note(std::nullopt, 0, [&] { return CommandEvent{Print(command)}; });
    }
    Outcome outcome = command.DoOn(*this);
    if (acts && outcome.has_value()) {
        // A refused command has done nothing, so retract its `CommandEvent` too.
        RAFT_CHECK(last_event == root);
        last_event -= 1;
        if (recording) events.pop_back();
    }
    if (acts && !outcome && command.type().disturbs) stalls.LeaveAloneFrom(now);
    root = outer;
    // Run all stages that the command triggered, unless the user is stepping by stages. A command
    // such as a crash can also end an input that was in progress.
    staging = staging && servers.NextToStage() != nullptr;
    if (!staging) servers.Drain(*this);
    Settle();
    return outcome;
}

void Simulation::DoScheduled(std::uint64_t number) {
    const auto found = std::find_if(scheduled.begin(), scheduled.end(),
                                    [&](const Scheduled& s) { return s.number == number; });
    const Scheduled due = *found;
    scheduled.erase(found);
    Outcome outcome = Do(due.command);
    if (!outcome.has_value() || failure.has_value()) return;
    failure = Refusal{outcome->code, Fill(_("\"{command}\": {why}"), {{"command", Print(due.given)},
                                                                      {"why", outcome->error}})};
    failed = number;
}

Simulation Simulation::Remember() {
    std::vector<Event> kept = std::move(events);
    events.clear();
    Simulation copy = *this;
    events = std::move(kept);
    return copy;
}

void Simulation::ShareLogsWith(const Simulation& other) {
    const Log& log = other.safety.committed();
    safety.ShareLogWith(log);
    servers.ShareLogs(log);
}

void Simulation::GoBackTo(Simulation before) {
    std::vector<Event> kept = std::move(events);
    while (!kept.empty() && kept.back().id > before.last_event) kept.pop_back();
    *this = std::move(before);
    events = std::move(kept);
}

}  // namespace raft::sim
