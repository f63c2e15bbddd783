// Client behavior (leader discovery, retries, sessions) and server-side request handling.

#include "raft/sim/cluster/clients.h"

#include <algorithm>
#include <cstdlib>
#include <utility>
#include <variant>

#include "raft/sim/cluster/simulation.h"
#include "raft/sim/types/print.h"

namespace raft::sim {

// ---- Client side ----
//
// Dissertation §6.2 (finding the leader), §6.3 (serial numbers make retries idempotent).

// ---- Sessions ----
//
// A command is executed at most once because only one session can execute it: every copy names the
// same session as the first, and a session that is opened later rejects it.

std::shared_ptr<const Payload> InSession(std::shared_ptr<const Payload> command,
                                         Index session_index) {
    if (std::get<raft::LogCommand>(*command).session_index == session_index) return command;
    raft::LogCommand copy = std::get<raft::LogCommand>(*command);
    copy.session_index = session_index;
    return std::make_shared<const Payload>(std::move(copy));
}

ProposeResult ProposeWithOpening(Node& node, std::shared_ptr<const Payload> command,
                                 std::size_t sessions_max) {
    if (node.role() != Role::kLeader) return node.Propose(std::move(command));
    const ClientId client = std::get<raft::LogCommand>(*command).client;
    const ProposeResult opening_result =
        node.Propose(std::make_shared<const Payload>(OpenSession{client}));
    return node.Propose(
        InSession(std::move(command), sessions_max == 0 ? 0 : opening_result.entry_id.index));
}

// Puts a command that has had no effect yet into the client's open session, or lets it open one.
static void ChooseSession(const Client& client, Request& request) {
    request.opens_session = client.session_state != Client::SessionState::kOpen;
    request.payload = InSession(request.payload, request.opens_session ? 0 : client.session_index);
}

// Updates what `client` knows about its session from its finished write or registration.
static void UpdateSession(const Simulation& sim, Client& client, const Request& request) {
    using enum Client::SessionState;
    const auto* const command = std::get_if<raft::LogCommand>(request.payload.get());
    if (request.status == RequestStatus::kDone && (command == nullptr || request.opens_session)) {
        client.session_state = kOpen;
        const Index opening_index = request.entry_id.index - (command == nullptr ? 0 : 1);
        if (sim.options.max_sessions != 0)
            client.session_index = std::max(client.session_index, opening_index);
    } else if (command == nullptr) {
        if (client.session_state == kOpening) client.session_state = kNone;
    } else if (request.status == RequestStatus::kExpired) {
        if (command->session_index == client.session_index) client.session_state = kExpired;
    }
}

// ---- Lookup ----

bool Request::had_no_effect() const {
    const bool rejected = status == RequestStatus::kRefused || status == RequestStatus::kExpired ||
                          status == RequestStatus::kSuperseded;
    return rejected && attempt_count == 1 && !shares_operation;
}

std::string Request::command() const {
    if (read_mode.has_value()) return "get " + QuoteIfNeeded(key);
    const auto* const log_command = std::get_if<raft::LogCommand>(payload.get());
    return log_command != nullptr ? PrintOperation(log_command->operation)
                                  : "register " + PrintClient(client);
}

std::string Request::operand() const {
    if (read_mode.has_value()) return QuoteKeyOrValue(key);
    const auto* const log_command = std::get_if<raft::LogCommand>(payload.get());
    return log_command != nullptr ? PrintEntryContent(log_command->operation) : "";
}

LocalizedText Request::Name() const {
    return NameOfRequest(read_mode.has_value(), operand());
}

std::uint64_t NumberPutIntoX(const Operation& operation) {
    if (operation.kind != Operation::Kind::kPut || operation.key != "x") return 0;
    // Leave room to count on from a huge or a negative number.
    const long long number = std::strtoll(operation.value.c_str(), nullptr, 10);
    return number < 0 || number > std::int64_t{1} << 62U ? 0 : static_cast<std::uint64_t>(number);
}

Client& Clients::ClientOf(ClientId id) {
    // Fast path: clients are usually C1, C2, ... without gaps.
    const std::size_t likely_index = Number(id) - std::size_t{1};
    if (likely_index < clients_.size() && clients_[likely_index].id == id)
        return clients_[likely_index];
    EnsureCapacity(clients_, 5);
    const auto slot =
        std::lower_bound(clients_.begin(), clients_.end(), id,
                         [](const Client& client, ClientId wanted) { return client.id < wanted; });
    if (slot != clients_.end() && slot->id == id) return *slot;
    Client client;
    client.id = id;
    return *clients_.insert(slot, std::move(client));
}

const Request* Clients::RequestOf(RequestId id) const {
    // Fast path: only old requests are discarded, so recent ids are contiguous.
    const RequestId newer_count = last_request_id_ - id;
    if (newer_count < requests_.size()) {
        const Request& likely_request =
            requests_[requests_.size() - 1 - static_cast<std::size_t>(newer_count)];
        if (likely_request.id == id) return &likely_request;
    }
    const auto slot = std::lower_bound(
        requests_.begin(), requests_.end(), id,
        [](const Request& request, RequestId wanted) { return request.id < wanted; });
    return slot != requests_.end() && slot->id == id ? &*slot : nullptr;
}

Request* Clients::RequestOf(RequestId id) {
    return const_cast<Request*>(std::as_const(*this).RequestOf(id));
}

RequestId Clients::NewRequest(Simulation& sim, Request&& request) {
    sim.Begin();
    last_request_id_ += 1;
    request.id = last_request_id_;
    request.created_at = sim.now;
    request.cause = sim.command_event;
    EnsureCapacity(requests_, 32).push_back(std::move(request));
    return last_request_id_;
}

RequestId Clients::NewCommand(Simulation& sim, Client& client, Operation operation,
                              bool in_session) {
    highest_x_ = std::max(highest_x_, NumberPutIntoX(operation));
    raft::LogCommand command{std::move(operation), client.id, 0};
    Request request;
    request.client = client.id;
    if (in_session) {
        used_sessions_ = true;
        client.last_serial += 1;
        command.serial = client.last_serial;
        request.serial = client.last_serial;
    }
    request.payload = std::make_shared<const Payload>(std::move(command));
    const RequestId id = NewRequest(sim, std::move(request));
    RequestOf(id)->command_id = id;
    client.last_request_id = id;
    return id;
}

RequestId Clients::NewGeneratedCommand(Simulation& sim, Operation operation, EventId cause) {
    pending_load_count_ += 1;
    Client& client = ClientOf(ClientId{1});
    const RequestId last_request_id = client.last_request_id;
    const RequestId id = NewCommand(sim, client, std::move(operation), false);
    client.last_request_id = last_request_id;  // `retry` refers to the user's last command.
    RequestOf(id)->is_generated_load = true;
    RequestOf(id)->cause = cause;
    return id;
}

RequestId Clients::NewSessionRequest(Simulation& sim, const Client& client) {
    Request request;
    request.client = client.id;
    request.payload = std::make_shared<const Payload>(OpenSession{client.id});
    used_sessions_ = true;
    return NewRequest(sim, std::move(request));
}

void Clients::ForgetOldRequests() {
    // Every copy of the cluster has the finished requests, so the oldest are discarded in batches.
    // A long run has many copies, and keeps fewer requests of the load, which no script refers to.
    constexpr std::size_t kFinishedKept = 1000;
    const std::size_t load_kept = requests_.back().created_at > 60 * kSecond ? 100 : kFinishedKept;
    if (finished_count_ <= std::max(load_kept, kept_finished_count_) * 5 / 4) return;
    std::erase_if(requests_, [&](const Request& request) {
        const std::size_t kept_count = request.is_generated_load ? load_kept : kFinishedKept;
        if (finished_count_ <= kept_count || request.waiting()) return false;
        // `retry` still needs each client's last request.
        if (ClientOf(request.client).last_request_id == request.id) return false;
        finished_count_ -= 1;
        return true;
    });
    kept_finished_count_ = finished_count_;
}

// ---- Sending requests ----

static NodeId LeaderOrFirstRunning(const Servers& servers) {
    if (const auto leader_id = servers.leader()) return *leader_id;
    const auto running = std::ranges::find_if(servers, &Server::up);
    return running != servers.end() ? running->id() : NodeId{1};
}

NodeId Clients::ChooseServerForUser(const Simulation& sim, Client& client) {
    client.fallback_server = LeaderOrFirstRunning(sim.servers);
    // A client that follows no redirects could never correct an outdated hint.
    return sim.options.clients_retry ? client.presumed_leader() : client.fallback_server;
}

void Clients::AvoidServer(const Simulation& sim, Client& client, NodeId server) const {
    if (client.leader_hint == server) client.leader_hint.reset();
    if (client.fallback_server == server) client.fallback_server = NextRoundRobin(sim, server);
}

std::optional<NodeId> Clients::OnlyServer(const Simulation& sim, Client& client,
                                          std::optional<NodeId> requested_server) {
    return requested_server || sim.options.clients_retry ? requested_server
                                                         : ChooseServerForUser(sim, client);
}

bool Clients::MustAwaitLeader(const Simulation& sim, std::optional<NodeId> requested_server) {
    return !requested_server && !sim.options.clients_retry && !sim.servers.leader();
}

void Clients::SendOnce(Simulation& sim, RequestId id, NodeId server) {
    Request& request = *RequestOf(id);
    request.is_single_attempt = true;
    if (request.serial != 0) ChooseSession(ClientOf(request.client), request);
    SendRequest(sim, id, server, RequestStep::kAsked);
}

void Clients::OnLeaderElected(Simulation& sim, NodeId leader, EventId cause) {
    for (const RequestId id : std::exchange(requests_awaiting_leader_, {})) {
        RequestOf(id)->awaits_leader = false;
        RequestOf(id)->cause = cause;
        SendOnce(sim, id, leader);
    }
}

NodeId Clients::NextRoundRobin(const Simulation& sim, NodeId server) const {
    return NodeId{Number(server) % static_cast<std::uint32_t>(sim.servers.size()) + 1};
}

void Clients::StartNext(Simulation& sim, Client& client, NodeId server, EventId cause) {
    if (client.queued_requests.empty()) return;
    const RequestId first_id = client.queued_requests.front();
    if (RequestOf(first_id)->was_sent) return;
    if (cause != 0) RequestOf(first_id)->cause = cause;
    if (client.session_state == Client::SessionState::kOpen) {
        ChooseSession(client, *RequestOf(first_id));
        return SendRequest(sim, first_id, server, RequestStep::kAsked);
    }
    if (client.session_state == Client::SessionState::kOpening) return;
    client.session_state = Client::SessionState::kOpening;
    const RequestId opening_id = NewSessionRequest(sim, client);
    RequestOf(opening_id)->is_implicit_registration = true;
    RequestOf(opening_id)->cause = RequestOf(first_id)->cause;
    SendRequest(sim, opening_id, server, RequestStep::kAsked);
}

static void StartRetryTimer(Simulation& sim, const Request& request) {
    sim.event_queue.Add(sim.now + sim.options.node.election_timeout_max, QueueItem::Kind::kRetry,
                        request.attempt_count, request.id);
}

void Clients::SendRequest(Simulation& sim, RequestId id, NodeId server, RequestStep step) {
    Request& request = *RequestOf(id);
    request.last_contacted_server = server;
    request.was_sent = true;
    request.attempt_count += 1;
    request.last_sent_at = sim.now;
    request.cause = EmitRequestEvent(sim, server, request, step, request.cause);
    RecordInvocation(sim, request);
    request.was_rejected = false;
    request.lost_on.reset();
    if (!request.is_single_attempt) StartRetryTimer(sim, request);
    TransmitRequest(sim, {id, server, {request.attempt_count}});
}

void Clients::TransmitRequest(Simulation& sim, const RequestInTransit& copy) {
    const Slot slot = NewMessage(sim, {copy.request_id, copy.origin, copy.server}, copy.server);
    if (sim.options.request_mode == DriveMode::kAuto)
        return Launch(sim, slot, sim.options.clock_mode == DriveMode::kManual);
    messages_[slot].awaits_manual_delivery = true;
    manual_requests_.push_back(slot);
}

void Clients::OnRetry(Simulation& sim, RequestId id) {
    Request& request = *RequestOf(id);
    if (request.is_generated_load) {
        SuspendLoadIfStalled(sim, request);
        if (load_probe_id_ != 0 && load_probe_id_ != id) return;
        if (load_probe_id_ == 0 && MayStillBeAnswered(sim, request))
            return StartRetryTimer(sim, request);
    }
    request.redirect_count = 0;
    AvoidServer(sim, ClientOf(request.client), request.last_contacted_server);
    // Try all servers round-robin, ignoring redirects: servers that were removed from the cluster
    // can redirect to each other forever.
    request.round_robin_server = NextRoundRobin(sim, sim.servers.Has(request.round_robin_server)
                                                         ? request.round_robin_server
                                                         : request.last_contacted_server);
    SendRequest(sim, id, request.round_robin_server, RequestStep::kRetried);
}

EventId Clients::EmitRequestEvent(Simulation& sim, NodeId server, const Request& request,
                                  RequestStep step, EventId cause, std::optional<NodeId> leader,
                                  EntryId last_applied_entry) {
    return sim.Emit(server, cause, [&] {
        const auto* const write = std::get_if<raft::LogCommand>(request.payload.get());
        return RequestEvent{.request_id = request.id,
                            .step = step,
                            .client = request.client,
                            .status = request.status,
                            .command = request.command(),
                            .entry_id = request.entry_id,
                            .leader_hint = leader,
                            .value = request.result_value,
                            .read_mode = request.read_mode,
                            .last_applied_entry = last_applied_entry,
                            .is_implicit_registration = request.is_implicit_registration,
                            .is_stale = request.is_stale,
                            .is_duplicate = request.is_duplicate,
                            .operand = request.operand(),
                            .is_increment = write != nullptr &&
                                            write->operation.kind == Operation::Kind::kIncrement};
    });
}

// ---- Requests and replies in flight ----

void Clients::MarkLost(Request& request, const ClientMessage& message) {
    if (!request.is_generated_load && !past_messages_.empty())
        past_messages_.back().was_lost = true;
    // The client may have made another attempt since.
    if (request.waiting() && request.attempt_count == message.content.origin.attempt_number)
        request.lost_on = message.hop;
}

Clients::Slot Clients::NewMessage(Simulation& sim, Reply&& content, NodeId server) {
    const Slot slot = messages_.Claim();
    ClientMessage& message = messages_[slot];
    const Request* const request = RequestOf(content.request_id);
    const ClientId client = request == nullptr ? ClientId{} : request->client;
    const NodeId forwarder = content.origin.forwarder;
    message.id = ++last_message_id_;
    message.hop = content.status == RequestStatus::kWaiting
                      ? ClientHop{ClientMessageType::kRequest, client, forwarder, server}
                      : ClientHop{ClientMessageType::kReply, client, server, forwarder};
    message.content = std::move(content);
    message.sent_at = message.due_at = sim.now;
    message.awaits_manual_delivery = false;
    message.held = sim.network.IsHeld(message.hop);
    if (message.held && request != nullptr) {
        ReportFate(sim, message, MessageFate::kHeld,
                   message.content.cause != 0 ? message.content.cause : request->cause);
    }
    return slot;
}

void Clients::Launch(Simulation& sim, Slot slot, bool is_instant) {
    ClientMessage& message = messages_[slot];
    if (is_instant) {
        if (!message.held) DeliverMessage(sim, slot, Stepping::kByStages);
        return;
    }
    const ClientHop& hop = message.hop;
    const Range latency = hop.is_forwarded() ? sim.network.LatencyOf(hop.from, hop.to, sim.options)
                                             : sim.options.latency;
    message.due_at = sim.now + DrawDuration(client_rng_, latency);
    // A write does not overtake the client's earlier ones, except for attempts that the client has
    // given up on. Generated load stands for many independent writers, so it has no order.
    const auto is_ordered_write = [&](const ClientMessage& client_message) {
        if (client_message.id == 0 || client_message.hop != hop ||
            hop.type != ClientMessageType::kRequest)
            return false;
        const Request* const request = RequestOf(client_message.content.request_id);
        return request != nullptr && request->command_id != 0 && !request->is_generated_load &&
               request->attempt_count == client_message.content.origin.attempt_number;
    };
    if (!sim.options.allow_reordering && is_ordered_write(message)) {
        for (const ClientMessage& other : messages_.slots()) {
            if (is_ordered_write(other)) message.due_at = std::max(message.due_at, other.due_at);
        }
    }
    Schedule(sim, slot);
}

void Clients::Schedule(Simulation& sim, Slot slot) {
    if (const auto due_at = messages_[slot].arrival_time())
        sim.event_queue.Add(*due_at, QueueItem::Kind::kClient, slot, messages_[slot].id);
}

bool Clients::IsDue(const QueueItem& item) const {
    const ClientMessage& message = messages_[item.target];
    return message.id == item.argument && message.arrival_time() == item.at;
}

ClientMessage Clients::TakeMessage(const Simulation& sim, Slot slot) {
    constexpr std::ptrdiff_t kPastKept = 200;
    ClientMessage message = messages_.Take(slot);
    messages_[slot].id = 0;
    if (message.awaits_manual_delivery) std::erase(manual_requests_, slot);
    if (!sim.may_be_shown) return message;
    const Request* const request = RequestOf(message.content.request_id);
    if (request == nullptr || request->is_generated_load) return message;
    if (std::ssize(past_messages_) == 2 * kPastKept) {
        past_complete_from_ = past_messages_[kPastKept - 1].due_at + 1;
        past_messages_.erase(past_messages_.begin(), past_messages_.end() - kPastKept);
    }
    ClientMessage& past = EnsureCapacity(past_messages_, 32).emplace_back(message);
    const ClientHop& hop = message.hop;
    past.due_at = sim.now;
    past.was_lost = (hop.to != NodeId{} && !sim.servers[hop.to].up()) ||
                    (hop.is_forwarded() && sim.network.IsCut(hop.from, hop.to));
    return message;
}

void Clients::DeliverMessage(Simulation& sim, Slot slot, Stepping stepping) {
    const ClientMessage message = TakeMessage(sim, slot);
    const bool is_forwarded = message.hop.is_forwarded();
    if (const auto cut = is_forwarded ? std::nullopt : sim.network.CutEvent(message.hop))
        return ReportFate(sim, message, MessageFate::kLost, *cut);
    if (message.hop.type == ClientMessageType::kRequest)
        return DeliverRequest(sim, message, stepping);
    if (is_forwarded) {
        RelayReply(sim, message);
    } else {
        OnReply(sim, message.content);
    }
}

void Clients::DropMessage(Simulation& sim, Slot slot) {
    ReportFate(sim, TakeMessage(sim, slot), MessageFate::kDropped, sim.command_event);
}

void Clients::DelayMessage(Simulation& sim, Slot slot, Micros delay) {
    messages_[slot].due_at += delay;
    ReportFate(sim, messages_[slot], MessageFate::kDelayed, sim.command_event);
    Schedule(sim, slot);
}

void Clients::OnHoldsChanged(Simulation& sim) {
    // Collect first: a reply that is delivered at once can create messages, which need no update.
    std::vector<std::pair<MessageId, Slot>> changed;
    for (Slot slot = 0; slot < messages_.slots().size(); ++slot) {
        const ClientMessage& message = messages_[slot];
        if (message.id != 0 && message.held != sim.network.IsHeld(message.hop))
            changed.emplace_back(message.id, slot);
    }
    std::ranges::sort(changed);
    for (const auto& [id, slot] : changed) {
        ClientMessage& message = messages_[slot];
        message.held = !message.held;
        message.due_at = std::max(message.due_at, sim.now);
        ReportFate(sim, message, message.held ? MessageFate::kHeld : MessageFate::kReleased,
                   sim.command_event);
        if (message.arrival_time() && sim.options.request_mode == DriveMode::kManual) {
            DeliverMessage(sim, slot, Stepping::kByStages);
        } else {
            Schedule(sim, slot);
        }
    }
}

void Clients::ReportFate(Simulation& sim, const ClientMessage& message, MessageFate fate,
                         EventId cause) {
    Request* const request = RequestOf(message.content.request_id);
    if (request == nullptr) return;
    const bool is_reply = message.hop.type == ClientMessageType::kReply;
    const EventId event = sim.Emit(is_reply ? message.hop.from : message.hop.to, cause, [&] {
        return RequestEvent{
            .request_id = request->id,
            .step = is_reply ? RequestStep::kReplyInTransit : RequestStep::kRequestInTransit,
            .client = request->client,
            .status = request->status,
            .command = request->command(),
            .read_mode = request->read_mode,
            .is_implicit_registration = request->is_implicit_registration,
            .fate = fate,
            .forwarder = message.content.origin.forwarder,
            .operand = request->operand()};
    });
    if (request->waiting()) request->cause = event;
    if (fate == MessageFate::kLost || fate == MessageFate::kDropped) MarkLost(*request, message);
}

std::vector<Clients::Slot> Clients::Select(const MessageSelector& selector) const {
    std::vector<Slot> slots;
    for (Slot slot = 0; slot < messages_.slots().size(); ++slot) {
        const ClientMessage& message = messages_[slot];
        if (message.id != 0 &&
            (selector.id ? message.id == *selector.id : Matches(selector.filter, message.hop)))
            slots.push_back(slot);
    }
    std::ranges::sort(slots, {}, [&](Slot slot) { return messages_[slot].id; });
    if (slots.empty() || selector.match_choice == MessageSelector::Which::kAll) return slots;
    return {selector.match_choice == MessageSelector::Which::kFirst ? slots.front() : slots.back()};
}

std::vector<RequestInTransit> Clients::held_requests() const {
    std::vector<RequestInTransit> requests;
    requests.reserve(manual_requests_.size());
    for (const Slot slot : manual_requests_) {
        const Reply& content = messages_[slot].content;
        requests.push_back({content.request_id, content.server, content.origin});
    }
    return requests;
}

// ---- Replies ----

// Of the requests that are not retried, only a write of random faults follows a redirect, once.
static bool MayFollowRedirect(const Simulation& sim, const Request& request,
                              const Reply& rejection) {
    return request.is_generated_load && request.redirect_count == 0 && rejection.leader_hint &&
           sim.servers.Has(*rejection.leader_hint);
}

void Clients::OnReply(Simulation& sim, const Reply& reply) {
    Request* const request = RequestOf(reply.request_id);
    if (request == nullptr || !request->waiting()) return;  // Another reply came first.
    switch (reply.status) {
        case RequestStatus::kRefused:
            if (request->attempt_count != reply.origin.attempt_number) return;
            if (request->is_single_attempt && !MayFollowRedirect(sim, *request, reply))
                return FinishRequest(sim, *request, reply);
            request->was_rejected = true;
            return OnRejected(sim, *request, reply);
        case RequestStatus::kLost:
        case RequestStatus::kFailed:
            // A request that allows retries stays pending, and the retry timer resends it.
            if (request->is_single_attempt) FinishRequest(sim, *request, reply);
            return;
        default:
            if (request->read_mode == ReadMode::kValidated &&
                reply.last_applied_entry < ClientOf(request->client).newest_seen_entry) {
                if (request->attempt_count == reply.origin.attempt_number)
                    OnStaleRead(sim, *request, reply);
                return;
            }
            return FinishRequest(sim, *request, reply);
    }
}

void Clients::OnRejected(Simulation& sim, Request& request, const Reply& reply) {
    Client& client = ClientOf(request.client);
    // An injected message can name a leader that does not exist.
    const bool leader_exists = reply.leader_hint.has_value() && sim.servers.Has(*reply.leader_hint);
    client.leader_hint = leader_exists ? reply.leader_hint : std::nullopt;
    if (!leader_exists) AvoidServer(sim, client, request.last_contacted_server);
    // Redirects can form a cycle; after one round the client waits for its retry timer.
    if (!leader_exists || request.redirect_count >= sim.servers.size()) return;
    request.redirect_count += 1;
    request.cause = EmitRequestEvent(sim, reply.server, request, RequestStep::kRedirected,
                                     reply.cause, reply.leader_hint);
    SendRequest(sim, request.id, *reply.leader_hint, RequestStep::kAsked);
}

void Clients::FinishWithoutReply(Simulation& sim, Request& request) {
    Reply no_reply{request.id, {}, request.last_contacted_server, RequestStatus::kFailed};
    no_reply.cause = request.cause;
    FinishRequest(sim, request, no_reply);
}

void Clients::FinishRequest(Simulation& sim, Request& request, const Reply& reply) {
    request.status = reply.status;
    request.result_value = reply.value;
    if (reply.entry_id.index != 0) request.entry_id = reply.entry_id;
    request.last_contacted_server = reply.server;
    request.is_stale = reply.status == RequestStatus::kDone &&
                       reply.last_applied_entry.index < request.commit_index_at_creation &&
                       reply.value != request.committed_value_at_creation;
    request.is_duplicate = reply.is_duplicate;
    finished_count_ += 1;
    if (request.is_generated_load) {
        pending_load_count_ -= 1;
        const bool answers_last_attempt = reply.origin.attempt_number == request.attempt_count;
        load_latency_ =
            sim.now - (answers_last_attempt ? request.last_sent_at : request.created_at);
        ResumeLoad(sim);
    }
    request.cause = EmitRequestEvent(sim, reply.server, request, RequestStep::kAnswered,
                                     reply.cause, reply.leader_hint, reply.last_applied_entry);
    if (request.is_stale) last_stale_read_event_ = request.cause;

    RecordResponse(sim, request, reply);

    Client& client = ClientOf(request.client);
    client.last_finished_at = sim.now;
    const bool succeeded = reply.status == RequestStatus::kDone;
    if (succeeded)
        client.newest_seen_entry =
            std::max({client.newest_seen_entry, reply.entry_id, reply.last_applied_entry});
    if (request.read_mode.has_value()) {
        if (succeeded) client.last_read_values[request.key] = reply.value;
        return ForgetOldRequests();
    }
    if (succeeded) client.leader_hint = reply.server;
    if (succeeded && std::holds_alternative<LogCommand>(*request.payload))
        sim.durability_monitor.OnAcknowledged(sim.servers, {reply.entry_id, request.payload},
                                              sim.now);
    UpdateSession(sim, client, request);
    // The request need not be first: `retry` queues a copy ahead of one that is still pending.
    std::erase(client.queued_requests, request.id);
    StartNext(sim, client, client.presumed_leader(), request.cause);
    ForgetOldRequests();
}

// ---- Load generator ----
//
// Without a session, a leader appends every retry, so a thousand requests that keep retrying would
// add thousands of entries per second to a log that cannot commit. During an outage, the generator
// therefore suspends itself and retries only one request, the probe, until it gets an answer.
// Retries would likewise swamp a cluster that commits slowly, so the generator adapts its timeout
// to the latency that it observes.

bool Clients::MayStillBeAnswered(const Simulation& sim, const Request& request) const {
    return !request.was_rejected && sim.now - request.last_sent_at < 2 * load_latency_;
}

void Clients::SuspendLoadIfStalled(const Simulation& sim, const Request& timed_out) {
    constexpr Micros kTimeoutsToWait = 3;  // Enough for most elections.
    const Micros since =
        std::max(timed_out.created_at, ClientOf(timed_out.client).last_finished_at);
    const bool is_stalled =
        sim.now - since >= kTimeoutsToWait * sim.options.node.election_timeout_max;
    if (is_stalled && load_probe_id_ == 0) load_probe_id_ = timed_out.id;
}

void Clients::ResumeLoad(Simulation& sim) {
    if (std::exchange(load_probe_id_, 0) == 0) return;
    // Wait another timeout before retrying: many requests are in the log and about to be answered.
    for (const Request& request : requests_) {
        if (request.is_generated_load && request.waiting() && !request.is_single_attempt)
            StartRetryTimer(sim, request);
    }
}

void Clients::OnLoad(Simulation& sim) {
    constexpr std::uint32_t kWaitingMax = 1000;
    const bool has_ended = load_.ends_at.has_value() && sim.now >= *load_.ends_at;
    if (has_ended) {
        load_.commands_per_second = 0;
        return;
    }
    // Back-pressure: skip ticks while too many requests are unanswered, or while suspended.
    if (pending_load_count_ < kWaitingMax && load_probe_id_ == 0) {
        Operation operation;
        const auto key_index = static_cast<char>(load_.sent_count % kLoadKeyCount);
        operation.key = std::string(1, static_cast<char>(kFirstLoadKey + key_index));
        operation.value = std::to_string(load_.sent_count);
        load_.sent_count += 1;
        const RequestId id = NewGeneratedCommand(sim, std::move(operation), load_.cause);
        SendRequest(sim, id, ClientOf(ClientId{1}).presumed_leader(), RequestStep::kAsked);
    }
    load_.tick_count += 1;
    const auto next_tick_offset = static_cast<Micros>(
        load_.tick_count * static_cast<std::uint64_t>(kSecond) / load_.commands_per_second);
    sim.event_queue.Add(load_.started_at + next_tick_offset, QueueItem::Kind::kLoad, 0,
                        load_.generation);
}

// ---- The client of random faults ----

RequestId Clients::GenerateWrite(Simulation& sim, Operation operation, RequestId previous_id,
                                 EventId cause) {
    Client& client = ClientOf(ClientId{1});
    const Request* const previous = RequestOf(previous_id);
    if (previous_id == 0) {
        client.leader_hint.reset();
        ChooseServerForUser(sim, client);
    } else if (previous != nullptr && previous->status != RequestStatus::kDone) {
        // Always move on, because a server in a minority would redirect to its leader forever.
        client.fallback_server = NextRoundRobin(sim, client.fallback_server);
        AvoidServer(sim, client, previous->last_contacted_server);
        if (previous->status == RequestStatus::kRefused)
            operation = std::get<LogCommand>(*previous->payload).operation;
    }
    const RequestId id = NewGeneratedCommand(sim, std::move(operation), cause);
    SendOnce(sim, id, client.presumed_leader());
    return id;
}

bool Clients::GiveUpGeneratedWrites(Simulation& sim, Micros created_by) {
    const auto is_waiting = [](const Request& request) {
        return request.waiting() && request.is_generated_load && request.is_single_attempt;
    };
    // Finishing a request may discard others, so each search starts over.
    while (pending_load_count_ > 0) {
        const auto oldest = std::ranges::find_if(requests_, is_waiting);
        if (oldest == requests_.end()) break;
        if (oldest->created_at > created_by) return true;
        // The client closes its connection, or else held messages would pile up.
        for (Slot slot = 0; slot < messages_.slots().size(); ++slot) {
            if (messages_[slot].id != 0 && messages_[slot].content.request_id == oldest->id)
                TakeMessage(sim, slot);
        }
        FinishWithoutReply(sim, *oldest);
    }
    return false;
}

// ---- Commands ----

Status Clients::Submit(Simulation& sim, const Operation& operation, std::optional<NodeId> to,
                       ClientId client_id, bool no_session) {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(to));
    Client& client = ClientOf(client_id);
    const bool awaits_leader = MustAwaitLeader(sim, to);
    to = OnlyServer(sim, client, to);
    no_session = no_session || !sim.options.clients_use_sessions;
    ReleaseOperation(client, std::exchange(client.unresolved_operation_id, 0));
    const BugSet bugs = EffectiveNodeOptions(sim.options, NodeId{}).bugs;
    const bool in_session = !no_session && !bugs.Has(Bug::kRetryWithoutSession);
    const RequestId id = NewCommand(sim, client, operation, in_session);
    Request& request = *RequestOf(id);
    request.wants_exactly_once = !no_session;
    request.awaits_leader = awaits_leader;
    if (awaits_leader) {
        requests_awaiting_leader_.push_back(id);
    } else if (to.has_value()) {
        SendOnce(sim, id, *to);
    } else if (!in_session) {
        SendRequest(sim, id, ChooseServerForUser(sim, client), RequestStep::kAsked);
    } else {
        client.queued_requests.push_back(id);
        StartNext(sim, client, ChooseServerForUser(sim, client));
    }
    return Status::Ok();
}

Status Clients::OpenClientSession(Simulation& sim, ClientId client_id, std::optional<NodeId> to) {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(to));
    Client& client = ClientOf(client_id);
    to = OnlyServer(sim, client, to);
    const RequestId id = NewSessionRequest(sim, client);
    if (to.has_value()) {
        RequestOf(id)->is_single_attempt = true;
    } else {
        client.session_state = Client::SessionState::kOpening;
    }
    const NodeId target = to.has_value() ? *to : ChooseServerForUser(sim, client);
    SendRequest(sim, id, target, RequestStep::kAsked);
    return Status::Ok();
}

Status Clients::ResendLastCommand(Simulation& sim, ClientId client_id, std::optional<NodeId> to) {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(to));
    const auto known = std::ranges::find(clients_, client_id, &Client::id);
    const Request* last_request =
        known == clients_.end() ? nullptr : RequestOf(known->last_request_id);
    if (last_request == nullptr) {
        return Refused(FormatText(_("{client} has nothing to retry; retry repeats only a write of "
                                    "yours, not a read or a write of load or random-faults"),
                                  {{"client", PrintClient(client_id)}}));
    }
    if (last_request->awaits_leader) {
        return Refused(
            FormatText(_("{client} has not sent its last command yet: it is waiting for a leader"),
                       {{"client", PrintClient(client_id)}}));
    }
    if (last_request->waiting() && !last_request->was_sent) {
        return Refused(FormatText(
            _("{client} has not sent its last command yet: it is waiting for its session to open"),
            {{"client", PrintClient(client_id)}}));
    }
    Client& client = *known;
    // The user has given up on the reply to the only attempt, which would otherwise wait forever.
    if (last_request->waiting() && last_request->is_single_attempt && last_request->lost_on)
        FinishWithoutReply(sim, *RequestOf(client.last_request_id));
    to = OnlyServer(sim, client, to);
    last_request = RequestOf(client.last_request_id);  // Finishing one may have moved the requests.
    // The request is still pending and retries automatically: just retry it now.
    if (last_request->waiting() && !last_request->is_single_attempt && last_request->was_sent &&
        !to.has_value()) {
        RequestOf(client.last_request_id)->cause = sim.command_event;
        OnRetry(sim, client.last_request_id);
        return Status::Ok();
    }
    Request retry_request;
    retry_request.client = last_request->client;
    retry_request.payload = last_request->payload;
    retry_request.serial = last_request->serial;
    retry_request.is_single_attempt = to.has_value();
    RecordRetry(client, retry_request);
    // If sessions expire, a command that may have been executed must stay in its session, and only
    // a request that arrives at most once may open one (§6.3).
    const bool sessions_expire = sim.options.max_sessions != 0;
    if (retry_request.serial != 0 && !(sessions_expire && retry_request.shares_operation))
        ChooseSession(client, retry_request);
    const bool must_open_session =
        retry_request.opens_session && sessions_expire && !retry_request.is_single_attempt;
    if (must_open_session) retry_request.opens_session = false;
    const bool must_queue = !retry_request.is_single_attempt && retry_request.serial != 0;
    const RequestId id = NewRequest(sim, std::move(retry_request));
    client.last_request_id = id;
    // Later commands wait for this one: a session has one outstanding command at a time.
    if (must_queue) client.queued_requests.insert(client.queued_requests.begin(), id);
    if (must_open_session) {
        StartNext(sim, client, ChooseServerForUser(sim, client));
        return Status::Ok();
    }
    SendRequest(sim, id, to.has_value() ? *to : ChooseServerForUser(sim, client),
                RequestStep::kRetried);
    return Status::Ok();
}

Status Clients::SetLoad(Simulation& sim, std::uint32_t per_second, std::optional<Micros> duration) {
    constexpr std::uint32_t kPerSecondMax = 100'000;
    if (per_second > kPerSecondMax) {
        return Refused(FormatText(_("the load is limited to {most} commands per second"),
                                  {{"most", kPerSecondMax}}));
    }
    load_.commands_per_second = per_second;
    load_.started_at = sim.now;
    load_.ends_at.reset();
    if (duration.has_value()) load_.ends_at = sim.now + *duration;
    load_.generation += 1;
    load_.tick_count = 0;
    load_.cause = sim.command_event;
    if (load_.commands_per_second == 0) return Status::Ok();
    ResumeLoad(sim);
    // Point the client at the current leader. From then on it must find the leader itself.
    ChooseServerForUser(sim, ClientOf(ClientId{1}));
    sim.event_queue.Add(sim.now, QueueItem::Kind::kLoad, 0, load_.generation);
    return Status::Ok();
}

// ---- Manual delivery of requests ----

Status Clients::Deliver(Simulation& sim, RequestId id, NodeId to) {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(to));
    if (sim.options.request_mode != DriveMode::kManual)
        return Refused(
            _("requests are delivered automatically; use \"set requests manual\" first"));
    Request* const request = RequestOf(id);
    const auto find_held = [&] {
        return std::ranges::find_if(manual_requests_, [&](Slot slot) {
            return messages_[slot].content.request_id == id && messages_[slot].hop.to == to;
        });
    };
    if (request == nullptr || !request->was_sent ||
        (request->is_single_attempt && find_held() == manual_requests_.end())) {
        return {Status::Code::kUnknown,
                FormatText(_("request {number} is not in flight to {server}"),
                           {{"number", id}, {"server", PrintServer(to)}})};
    }
    if (find_held() == manual_requests_.end() && request->waiting()) {
        request->cause = sim.command_event;
        SendRequest(sim, id, to, RequestStep::kRetried);
    }
    if (find_held() == manual_requests_.end()) {
        // Outside of a session the late retry executes again, which the monitor must allow for.
        const auto* const command = std::get_if<raft::LogCommand>(request->payload.get());
        if (command != nullptr && !request->wants_exactly_once)
            RecordInjectedCommand(sim, *command);
        TransmitRequest(sim, {id, to, {request->attempt_count}});
    }
    DeliverMessage(sim, *find_held(), Stepping::kByStages);
    return Status::Ok();
}

void Clients::OnDriveModeChanged(Simulation& sim) {
    if (sim.options.request_mode == DriveMode::kAuto) {
        for (const Slot slot : std::exchange(manual_requests_, {})) {
            messages_[slot].awaits_manual_delivery = false;
            Launch(sim, slot, false);
        }
        return;
    }
    std::vector<QueueItem> queue_items;
    for (; !sim.event_queue.empty(); sim.event_queue.Pop())
        queue_items.push_back(sim.event_queue.next());
    const auto is_moving_reply = [](const ClientMessage& message) {
        return message.id != 0 && message.hop.type == ClientMessageType::kReply && !message.held;
    };
    const auto await_delivery = [&](Slot slot) {
        if (!std::exchange(messages_[slot].awaits_manual_delivery, true))
            manual_requests_.push_back(slot);
    };
    for (const QueueItem& item : queue_items) {
        if (item.kind == QueueItem::Kind::kClient) {
            if (!IsDue(item)) continue;
            if (is_moving_reply(messages_[item.target])) {
                DeliverMessage(sim, item.target, Stepping::kByStages);
            } else {
                await_delivery(item.target);
            }
        } else if (item.kind == QueueItem::Kind::kRetry &&
                   std::ranges::any_of(messages_.slots(), is_moving_reply)) {
            // The retry is due before an answer in flight, so that answer must not cancel it.
            const Request* const request = RequestOf(item.argument);
            if (request != nullptr && request->waiting() && request->attempt_count == item.target)
                OnRetry(sim, item.argument);
        } else {
            sim.event_queue.Add(item.at, item.kind, item.target, item.argument);
        }
    }
    // The requests that a filter holds are not in the queue.
    for (const Slot slot : Select({.filter = {.client_type = ClientMessageType::kRequest},
                           .match_choice = MessageSelector::Which::kAll}))
        await_delivery(slot);
}

// ---- Server side ----
//
// Dissertation §6.4 (reply once applied), §6.3 (a duplicate gets the original result).

void Clients::DeliverRequest(Simulation& sim, const ClientMessage& message, Stepping stepping) {
    const Reply& copy = message.content;
    Request* const request = RequestOf(copy.request_id);
    if (request == nullptr) return;
    Server& server = sim.servers[copy.server];
    const NodeId forwarder = copy.origin.forwarder;
    if (forwarder != NodeId{} && (!server.up() || IsLostOnLink(sim, forwarder, server.id()))) {
        request->cause = EmitRequestEvent(sim, forwarder, *request, RequestStep::kForwardLost,
                                          request->cause, server.id());
        return MarkLost(*request, message);
    }
    if (server.up()) {
        return sim.servers.EnqueueOrRun(sim, server, Input::Kind::kRequest, request->cause,
                                        copy.request_id, stepping, copy.origin);
    }
    // The server's host refuses the client's connection.
    FailUnanswered(sim, server.id(), {{copy.request_id, {}, copy.origin}}, request->cause);
}

void Clients::SendReply(Simulation& sim, const Reply& reply, std::optional<NodeId> relayed_by) {
    Launch(sim, NewMessage(sim, Reply(reply), relayed_by.value_or(reply.server)),
           sim.options.clock_mode == DriveMode::kManual ||
               sim.options.request_mode == DriveMode::kManual);
}

// A leader appends retries like new requests, and the session discards them when they are applied
// (§6.3). To bound a log that cannot commit, the leader appends a limited number of copies of a
// request. It cannot recognize copies of a command without a session.
static bool HasEnoughCopies(const Server& server, const Request& request) {
    constexpr std::uint32_t kCopiesMax = 10;
    if (request.attempt_count <= kCopiesMax || server.node().leading() == nullptr) return false;
    if (std::holds_alternative<LogCommand>(*request.payload) && request.serial == 0) return false;
    const auto is_copy = [&](const UnansweredRequest& pending) {
        return pending.request_id == request.id &&
               pending.entry_id.term == server.node().current_term();
    };
    return std::cmp_greater_equal(std::ranges::count_if(server.pending_requests(), is_copy),
                                  kCopiesMax);
}

// With the bug filter-before-log, returns the session of `request` if the leader `server` has
// applied that command or a later one. Otherwise returns null.
static const StateMachine::ClientSession* SessionThatFilters(const Server& server,
                                                             const Request& request) {
    const Node& node = server.node();
    if (!node.options().bugs.Has(Bug::kFilterBeforeLog) || node.leading() == nullptr)
        return nullptr;
    const auto& sessions = server.state_machine().sessions();
    const auto found = sessions.find(request.client);
    const bool is_duplicate = request.serial != 0 && found != sessions.end() &&
                              request.serial <= found->second.last_serial;
    return is_duplicate ? &found->second : nullptr;
}

ProposeResult Clients::Propose(const Simulation& sim, Server& server, RequestId id) {
    const Request* const request = RequestOf(id);
    if (request == nullptr || HasEnoughCopies(server, *request) ||
        SessionThatFilters(server, *request) != nullptr)
        return {};
    if (request->opens_session)
        return ProposeWithOpening(server.node_, request->payload, sim.options.max_sessions);
    return server.node_.Propose(request->payload);
}

void Clients::AfterRequest(Simulation& sim, Server& server, const InputHead& input,
                           const ProposeResult& result) {
    Request* const request = RequestOf(input.argument);
    if (request == nullptr) return;
    if (request->read_mode.has_value()) return AfterRead(sim, server, *request, input);
    if (result.accepted) {
        EnsureCapacity(server.pending_requests_)
            .push_back({request->id, result.entry_id, input.origin});
        request->entry_id = result.entry_id;
        RecordAppended(*request);
        request->cause =
            EmitRequestEvent(sim, server.id(), *request, RequestStep::kAppended, input.cause);
        return;
    }
    if (const auto* const session = SessionThatFilters(server, *request)) {
        const bool is_latest = request->serial == session->last_serial;
        Reply reply{request->id, input.origin, server.id(),
                    is_latest ? RequestStatus::kDone : RequestStatus::kSuperseded};
        if (is_latest) reply.value = session->last_value;
        reply.is_duplicate = is_latest;
        reply.cause = input.cause;
        return SendReply(sim, reply);
    }
    if (HasEnoughCopies(server, *request)) {
        // Send the newest copy's reply to this attempt, which may have a different forwarder.
        std::vector<UnansweredRequest>& pending = server.pending_requests_;
        const auto newest = std::ranges::find(pending.rbegin(), pending.rend(), request->id,
                                              &UnansweredRequest::request_id);
        newest->origin = input.origin;
        return;
    }
    ForwardOrReject(sim, *request, input.origin, server.id(), result.leader_hint,
                    server.cause_events.proposal);
}

void Clients::AnswerApplied(Simulation& sim, Server& server, EntryId entry,
                            const ApplyResult& result, EventId cause) {
    std::vector<UnansweredRequest>& pending = server.pending_requests_;
    for (std::size_t i = 0; i < pending.size();) {
        if (pending[i].entry_id.index != entry.index) {
            ++i;
            continue;
        }
        const UnansweredRequest answered_request = pending[i];
        pending.erase(pending.begin() + static_cast<std::ptrdiff_t>(i));
        Reply reply{answered_request.request_id, answered_request.origin, server.id(),
                    RequestStatus::kDone};
        reply.entry_id = answered_request.entry_id;
        reply.cause = cause;
        if (answered_request.entry_id.term != entry.term &&
            !server.node().options().bugs.Has(Bug::kAnswerByIndex)) {
            reply.status = RequestStatus::kLost;  // Another leader's entry replaced it.
        } else if (result.verdict == ApplyVerdict::kExpired) {
            reply.status = RequestStatus::kExpired;
        } else if (result.verdict == ApplyVerdict::kSuperseded) {
            reply.status = RequestStatus::kSuperseded;
        } else {
            reply.value = result.value;
            reply.is_duplicate = result.verdict == ApplyVerdict::kRepeated;
        }
        SendReply(sim, reply);
    }
}

void Clients::LosePending(Simulation& sim, Server& server, Index from, Index to, EventId cause) {
    if (server.node().options().bugs.Has(Bug::kAnswerByIndex)) return;
    std::vector<UnansweredRequest> lost;
    std::erase_if(server.pending_requests_, [&](const UnansweredRequest& pending) {
        const bool removed = pending.entry_id.index >= from && pending.entry_id.index <= to;
        if (removed) lost.push_back(pending);
        return removed;
    });
    for (const UnansweredRequest& pending : lost) {
        Reply reply{pending.request_id, pending.origin, server.id(), RequestStatus::kLost};
        reply.entry_id = pending.entry_id;
        reply.cause = cause;
        SendReply(sim, reply);
    }
}

void Clients::FailPending(Simulation& sim, Server& server, EventId cause) {
    for (const UnansweredRequest& pending : std::exchange(server.pending_requests_, {})) {
        Reply reply{pending.request_id, pending.origin, server.id(), RequestStatus::kFailed,
                    server.id()};
        reply.entry_id = pending.entry_id;
        reply.cause = cause;
        SendReply(sim, reply);
    }
}

void Clients::FailUnanswered(Simulation& sim, NodeId server,
                             const std::vector<UnansweredRequest>& unanswered, EventId cause) {
    for (const UnansweredRequest& pending : unanswered) {
        Reply reply{pending.request_id, pending.origin, server, RequestStatus::kFailed};
        reply.entry_id = pending.entry_id;
        reply.cause = cause;
        SendReply(sim, reply);
    }
}

// ---- Forwarding ----
//
// Dissertation §6.2. The request and its reply both cross the link between the two servers, and
// neither server learns that one was lost. The client talks only to the forwarder. A request is
// forwarded at most once.

void Clients::ForwardOrReject(Simulation& sim, Request& request, RequestOrigin origin,
                              NodeId server, std::optional<NodeId> leader, EventId cause) {
    // An injected message can name a leader that does not exist.
    const bool can_forward = sim.options.forward_to_leader && origin.forwarder == NodeId{} &&
                             leader.has_value() && leader != server && sim.servers.Has(*leader);
    if (!can_forward) {
        Reply reply{request.id, origin, server, RequestStatus::kRefused, leader};
        reply.cause = cause;
        return SendReply(sim, reply);
    }
    // Dropping ended requests only saves memory: their clients would ignore a reply.
    std::erase_if(forwarded_requests_, [&](const ForwardedRequest& forwarded) {
        const Request* const other = RequestOf(forwarded.request_id);
        const bool is_replaced =
            other == &request && forwarded.forwarder == server && !forwarded.reply;
        return other == nullptr || !other->waiting() || is_replaced;
    });
    forwarded_requests_.push_back({request.id, server, *leader, origin.attempt_number});
    request.cause = EmitRequestEvent(sim, server, request, RequestStep::kForwarded, cause, leader);
    TransmitRequest(sim, {request.id, *leader, {origin.attempt_number, server}});
}

bool Clients::IsLostOnLink(const Simulation& sim, NodeId from, NodeId to) {
    if (sim.network.IsCut(from, to)) return true;
    // As with Raft messages, there is no random loss under manual delivery.
    return sim.options.request_mode == DriveMode::kAuto &&
           DrawChance(client_rng_, sim.network.LossOf(from, to, sim.options));
}

void Clients::RelayReply(Simulation& sim, const ClientMessage& message) {
    Reply reply = message.content;
    const NodeId forwarder = std::exchange(reply.origin.forwarder, NodeId{});
    // The record is gone if the forwarder has crashed since, or has already relayed a reply.
    const auto forwarded = std::ranges::find_if(forwarded_requests_, [&](const auto& candidate) {
        return candidate.request_id == reply.request_id && candidate.forwarder == forwarder &&
               !candidate.reply;
    });
    if (forwarded == forwarded_requests_.end()) return;
    if (IsLostOnLink(sim, reply.server, forwarder)) {
        if (Request* const request = RequestOf(reply.request_id)) {
            request->cause = EmitRequestEvent(sim, forwarder, *request, RequestStep::kRelayLost,
                                              reply.cause, reply.server);
            MarkLost(*request, message);
        }
    } else if (sim.servers[forwarder].paused()) {
        forwarded->reply = std::move(reply);
    } else {
        forwarded_requests_.erase(forwarded);
        SendReply(sim, reply, forwarder);
    }
}

void Clients::RelayWaitingReplies(Simulation& sim, NodeId server) {
    std::vector<Reply> replies;
    std::erase_if(forwarded_requests_, [&](const ForwardedRequest& forwarded) {
        const bool is_answered = forwarded.forwarder == server && forwarded.reply.has_value();
        if (is_answered) replies.push_back(*forwarded.reply);
        return is_answered;
    });
    for (const Reply& reply : replies) SendReply(sim, reply, server);
}

void Clients::FailForwarded(Simulation& sim, NodeId server, EventId cause) {
    std::vector<UnansweredRequest> unanswered;
    std::erase_if(forwarded_requests_, [&](const ForwardedRequest& forwarded) {
        if (forwarded.forwarder == server)
            unanswered.push_back({forwarded.request_id, {}, {forwarded.attempt_number}});
        return forwarded.forwarder == server;
    });
    FailUnanswered(sim, server, unanswered, cause);
}

// ---- Reads ----
//
// Dissertation §6.4 (ReadIndex: reply once the read index is applied), §6.4.1 (leases). Reads in
// other modes are answered immediately from local state; a validated read also reports how recent
// that state is.

bool NeedsConfirmation(ReadMode mode) {
    return mode == ReadMode::kReadIndex || mode == ReadMode::kLease ||
           mode == ReadMode::kFollowerLease;
}

namespace {

std::optional<std::string> ValueIn(const StateMachine& machine, const std::string& key) {
    const auto found = machine.values().find(key);
    if (found == machine.values().end()) return std::nullopt;
    return found->second;
}

// The last entry applied to the server's state machine.
EntryId StateOf(const Server& server) {
    const Index index = server.state_machine().last_applied();
    return {server.node().log().TermAt(index).value_or(0), index};
}

// Records what an up-to-date read would return now: the value in the most advanced state machine,
// after the committed entries that no running server has applied.
void RecordCommittedValue(const Simulation& sim, Request& read) {
    const Log& committed_log = sim.safety_monitor.committed_log();
    const StateMachine empty_machine;
    const StateMachine* newest_machine = &empty_machine;
    for (const Server& server : sim.servers) {
        const Index applied_index = server.state_machine().last_applied();
        if (applied_index > newest_machine->last_applied() &&
            applied_index <= committed_log.last_index())
            newest_machine = &server.state_machine();
    }
    read.commit_index_at_creation = newest_machine->last_applied();
    read.committed_value_at_creation = ValueIn(*newest_machine, read.key);
    if (read.commit_index_at_creation < committed_log.base().index) return;
    Index last_write_index = 0;
    while (read.commit_index_at_creation < committed_log.last_index()) {
        read.commit_index_at_creation += 1;
        const LogCommand* const command = committed_log.At(read.commit_index_at_creation).command();
        if (command != nullptr && command->operation.key == read.key)
            last_write_index = read.commit_index_at_creation;
    }
    if (last_write_index == 0) return;
    // Only the state machine knows which commands are duplicates or belong to an expired session.
    StateMachine machine = *newest_machine;
    for (Index index = machine.last_applied() + 1; index <= last_write_index; ++index)
        machine.Apply(index, committed_log.At(index), sim.options.max_sessions,
                      sim.options.node.bugs);
    read.committed_value_at_creation = ValueIn(machine, read.key);
}

}  // namespace

// ---- Reads: server side ----

bool Clients::IsRead(RequestId id) const {
    const Request* const request = RequestOf(id);
    return request != nullptr && request->read_mode.has_value();
}

void Clients::StartRead(Server& server, RequestId id, RequestOrigin origin) {
    const Request& request = *RequestOf(id);
    if (!NeedsConfirmation(*request.read_mode)) return;
    // A retry replaces the earlier attempt.
    std::erase_if(server.waiting_reads_,
                  [&](const WaitingRead& read) { return read.request_id == id; });
    server.waiting_reads_.push_back({id, origin, std::nullopt, request.cause, *request.read_mode});
    server.node_.Read(*request.read_mode, id);
}

void Clients::AfterRead(Simulation& sim, Server& server, Request& request, const InputHead& input) {
    if (NeedsConfirmation(*request.read_mode)) return;
    const Node& node = server.node();
    if (request.is_leader_only && node.leading() == nullptr) {
        return ForwardOrReject(sim, request, input.origin, server.id(), node.leader(), input.cause);
    }
    Reply reply{request.id, input.origin, server.id(), RequestStatus::kDone};
    const Snapshot* const snapshot = server.node().snapshot().get();
    if (request.read_mode == ReadMode::kSnapshot && snapshot != nullptr) {
        reply.value = ValueIn(MachineFromSnapshot(snapshot), request.key);
        reply.last_applied_entry = snapshot->last_included;
    } else {
        reply.value = ValueIn(server.state_machine(), request.key);
        reply.last_applied_entry = StateOf(server);
    }
    reply.cause = EmitRequestEvent(sim, server.id(), request, RequestStep::kReadServed, input.cause,
                                   std::nullopt, reply.last_applied_entry);
    SendReply(sim, reply);
}

void Clients::OnReadStates(Simulation& sim, Server& server, const std::vector<ReadState>& states) {
    std::vector<Reply> failure_replies;
    for (const ReadState& state : states) {
        const auto waiting_read =
            std::find_if(server.waiting_reads_.begin(), server.waiting_reads_.end(),
                         [&](const WaitingRead& read) { return read.request_id == state.read_id; });
        if (waiting_read == server.waiting_reads_.end()) continue;
        if (!state.failed) {
            waiting_read->read_index = state.read_index;
            continue;
        }
        Reply reply{waiting_read->request_id, waiting_read->origin, server.id(),
                    RequestStatus::kRefused, state.leader_hint};
        reply.cause = waiting_read->cause;
        failure_replies.push_back(std::move(reply));
        server.waiting_reads_.erase(waiting_read);
    }
    for (const Reply& reply : failure_replies) SendReply(sim, reply);
}

void Clients::AnswerReads(Simulation& sim, Server& server, EventId cause) {
    const Index applied_index = server.state_machine().last_applied();
    for (WaitingRead& read : server.waiting_reads_) {
        if (read.read_index.has_value())
            read.read_index =
                IndexToAwait(read.mode, *read.read_index, server.node().log().last_index());
    }
    std::vector<WaitingRead> ready_reads;
    std::erase_if(server.waiting_reads_, [&](const WaitingRead& read) {
        const bool is_ready = read.read_index.has_value() && *read.read_index <= applied_index;
        if (is_ready) ready_reads.push_back(read);
        return is_ready;
    });
    for (const WaitingRead& read : ready_reads) {
        const Request* const request = RequestOf(read.request_id);
        if (request == nullptr) continue;
        Reply reply{read.request_id, read.origin, server.id(), RequestStatus::kDone};
        reply.value = ValueIn(server.state_machine(), request->key);
        reply.last_applied_entry = StateOf(server);
        // The cause is whichever came last: confirmation or application.
        reply.cause = std::max(cause, read.cause);
        SendReply(sim, reply);
    }
}

// ---- Reads: client side ----

void Clients::OnStaleRead(Simulation& sim, Request& request, const Reply& reply) {
    request.last_contacted_server = reply.server;
    request.cause = EmitRequestEvent(sim, reply.server, request, RequestStep::kRejectedStale,
                                     reply.cause, std::nullopt, reply.last_applied_entry);
    if (request.is_single_attempt) {
        Reply rejection = reply;
        rejection.status = RequestStatus::kRefused;
        rejection.value.reset();
        rejection.cause = request.cause;
        return FinishRequest(sim, request, rejection);
    }
    // Try each server in turn, then the presumed leader; after that, wait for the retry timer.
    if (request.redirect_count >= sim.servers.size()) return;
    request.redirect_count += 1;
    const bool is_last_redirect = request.redirect_count == sim.servers.size();
    const NodeId next_server = is_last_redirect
                                   ? ClientOf(request.client).presumed_leader()
                                   : NextRoundRobin(sim, request.last_contacted_server);
    SendRequest(sim, request.id, next_server, RequestStep::kAsked);
}

static ReadMode ModeOf(DefaultRead default_read) {
    if (default_read == DefaultRead::kReadIndex) return ReadMode::kReadIndex;
    return default_read == DefaultRead::kLease ? ReadMode::kLease : ReadMode::kLocal;
}

Status Clients::Get(Simulation& sim, const std::string& key, std::optional<ReadMode> mode,
                    std::optional<NodeId> from, ClientId client_id) {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(from));
    Client& client = ClientOf(client_id);
    Request request;
    request.client = client.id;
    const DefaultRead default_read = sim.options.default_read_mode;
    request.read_mode = mode.value_or(ModeOf(default_read));
    request.is_leader_only = !mode.has_value() && default_read == DefaultRead::kLeader;
    request.key = key;
    const bool needs_leader = request.is_leader_only || request.read_mode == ReadMode::kReadIndex ||
                              request.read_mode == ReadMode::kLease;
    request.awaits_leader = needs_leader && MustAwaitLeader(sim, from);
    RecordCommittedValue(sim, request);
    const RequestId id = NewRequest(sim, std::move(request));
    if (RequestOf(id)->awaits_leader) {
        requests_awaiting_leader_.push_back(id);
    } else if (const auto only_server = OnlyServer(sim, client, from)) {
        SendOnce(sim, id, *only_server);
    } else {
        SendRequest(sim, id, ChooseServerForUser(sim, client), RequestStep::kAsked);
    }
    return Status::Ok();
}

// ---- The operation history for the linearizability checker ----
//
// A command in a session is one operation, however often it is retried (§6.3). Outside a session,
// every attempt that is not rejected may take effect. Reads in modes that do not guarantee
// linearizability are excluded, as are session openings. The proposed order is that of the log:
// a write takes effect when the first server applies it.
//
// Dissertation §6.3, §6.4.

namespace {

// Injected commands get operation ids beyond the range of request ids.
constexpr OperationId kInjectedIdBase = OperationId{1} << 63U;

bool IsExemptFromLinearizability(const Request& request) {
    if (!request.read_mode.has_value())
        return std::holds_alternative<OpenSession>(*request.payload);
    return *request.read_mode == ReadMode::kValidated ||
           *request.read_mode == ReadMode::kSnapshot || *request.read_mode == ReadMode::kLocal;
}

// REQUIRES: `read` is exempt from linearizability.
std::string_view OptionThatExempts(const Request& read, const ClusterOptions& options) {
    if (read.is_leader_only) return "default-read leader";
    if (read.read_mode == ReadMode::kValidated) return "mode validated";
    if (read.read_mode == ReadMode::kSnapshot) return "mode snapshot";
    return options.default_read_mode == DefaultRead::kLocal ? "default-read local" : "mode local";
}

std::string_view OptionThatRepeats(const ClusterOptions& options) {
    return options.clients_use_sessions ? "no-session" : "client-sessions off";
}

bool IsExemptRead(const Request& request) {
    return request.read_mode.has_value() && IsExemptFromLinearizability(request);
}

const std::string& KeyOf(const Request& request) {
    if (request.read_mode.has_value()) return request.key;
    return std::get<raft::LogCommand>(*request.payload).operation.key;
}

Invocation InvocationOf(const Request& request, OperationId id, Micros at) {
    Invocation invocation;
    invocation.id = id;
    invocation.client = request.client;
    invocation.key = KeyOf(request);
    if (!request.read_mode.has_value()) {
        invocation.operation = std::get<raft::LogCommand>(*request.payload).operation;
    }
    invocation.invoked_at = at;
    return invocation;
}

void ReportIfViolated(Simulation& sim, Request& request, NodeId server,
                      const std::optional<LinearizabilityViolation>& violation) {
    if (!violation.has_value()) return;
    request.violates_linearizability = true;
    const std::size_t old_violation_count = sim.safety_monitor.violations().size();
    sim.safety_monitor.ReportNotLinearizable(server, violation->detail,
                                             violation->conflicting_event);
    sim.EmitViolations(old_violation_count, request.cause);
}

}  // namespace

void Clients::StartStrictCheck(std::string_view option) {
    if (!checks_linearizability_ || strict_monitor_ || !nonlinearizable_option_.empty()) return;
    strict_monitor_ = linearizability_monitor_;
    suspected_option_ = option;
}

void Clients::RecordStrictResponse(const Simulation& sim, const Request& request,
                                   const Reply& reply) {
    if (!checks_linearizability_ || !strict_monitor_) return;
    const OperationId id = IsExemptRead(request) ? request.id : request.operation_id;
    if (request.is_stale && IsExemptRead(request))
        suspected_option_ = OptionThatExempts(request, sim.options);
    const Response response{reply.value, sim.now, request.cause, reply.server};
    bool is_refuted = false;
    if (reply.status == RequestStatus::kDone) {
        is_refuted = strict_monitor_->Return(id, response).has_value();
    } else if (request.had_no_effect() && request.repeated_request_id != 0) {
        strict_monitor_->Abandon(id);  // The earlier request may still take effect.
    } else if (request.had_no_effect() || request.read_mode.has_value()) {
        is_refuted = strict_monitor_->Fail(id, response).has_value();
    }
    if (!is_refuted) return;
    nonlinearizable_option_ = suspected_option_;
    strict_monitor_.reset();
}

void Clients::RecordInvocation(const Simulation& sim, Request& request) {
    if (IsExemptRead(request) && request.attempt_count == 1) {
        StartStrictCheck(OptionThatExempts(request, sim.options));
        if (strict_monitor_) strict_monitor_->Invoke(InvocationOf(request, request.id, sim.now));
    }
    if (!checks_linearizability_ || IsExemptFromLinearizability(request) ||
        request.repeats_answered_command)
        return;
    if (request.attempt_count == 1 && request.operation_id == 0) {
        request.operation_id = request.id;
        if (request.repeated_request_id != 0) {
            StartStrictCheck(OptionThatRepeats(sim.options));
            if (strict_monitor_)
                strict_monitor_->Reopen(KeyOf(request), request.repeated_request_id, request.id);
        } else if (strict_monitor_) {
            strict_monitor_->Invoke(InvocationOf(request, request.id, sim.now));
        }
        linearizability_monitor_.Invoke(InvocationOf(request, request.id, sim.now));
    } else if (!request.wants_exactly_once && !request.was_rejected) {
        if (!request.read_mode) StartStrictCheck(OptionThatRepeats(sim.options));
        linearizability_monitor_.AllowDuplicate(request.operation_id);
    }
}

void Clients::RecordAppended(const Request& request) {
    const auto [term, index] = request.entry_id;
    if (request.command_id == 0 || index <= highest_applied_index_) return;
    appended_entries_.emplace_hint(appended_entries_.end(), index,
                                   AppendedEntry{term, request.id, request.command_id,
                                                 request.operation_id, request.wants_exactly_once});
    AppendedCommand& command = appended_commands_[request.command_id];
    command.entry_count += 1;
    command.executed_index = std::max(command.executed_index, request.executed_index);
}

Index Clients::RecordExecution(const AppendedEntry& entry, Index index) {
    Index& executed_index = appended_commands_[entry.command_id].executed_index;
    if (executed_index != 0) return executed_index;
    executed_index = index;
    Request* const request = RequestOf(entry.request_id);
    if (request != nullptr && !request->was_resent) {
        request->executed_index = index;
        return 0;
    }
    for (Request& other : requests_) {
        if (other.command_id == entry.command_id) other.executed_index = index;
    }
    return 0;
}

void Clients::RecordApplied(Simulation& sim, NodeId server, Index index, const Entry& entry,
                            ApplyVerdict verdict, EventId cause) {
    if (index <= highest_applied_index_) return;
    highest_applied_index_ = index;
    const bool was_executed = verdict == ApplyVerdict::kDone;
    AppendedEntry source;  // Stays empty for an entry that was written by hand.
    Index earlier_index = 0;
    while (!appended_entries_.empty() && appended_entries_.begin()->first <= index) {
        const auto [appended_index, appended] = *appended_entries_.begin();
        appended_entries_.erase(appended_entries_.begin());
        if (was_executed && appended_index == index && appended.term == entry.term) {
            source = appended;
            earlier_index = RecordExecution(appended, index);
        }
        const auto command = appended_commands_.find(appended.command_id);
        if (--command->second.entry_count == 0) appended_commands_.erase(command);
    }
    if (!was_executed) return;
    const LogCommand& command = *entry.command();
    if (earlier_index != 0 && !source.wants_exactly_once)
        suspected_option_ = OptionThatRepeats(sim.options);
    if (strict_monitor_) strict_monitor_->Propose(source.operation_id, command.operation);
    if (checks_linearizability_)
        linearizability_monitor_.Propose(source.operation_id, command.operation);
    if (earlier_index == 0) return;
    sim.Emit(server, cause, [&] {
        return RequestEvent{.request_id = source.request_id,
                            .step = RequestStep::kExecutedAgain,
                            .client = command.client,
                            .command = PrintOperation(command.operation),
                            .entry_id = {entry.term, index},
                            .last_applied_entry = {.index = earlier_index},
                            .operand = PrintEntryContent(command.operation)};
    });
}

void Clients::RecordResponse(Simulation& sim, Request& request, const Reply& reply) {
    RecordStrictResponse(sim, request, reply);
    const OperationId operation = request.operation_id;
    if (!checks_linearizability_ || operation == 0) return;
    Response response{reply.value, sim.now, request.cause, reply.server};
    if (reply.status != RequestStatus::kDone) return RecordFailure(sim, request, response);
    request.operation_id = 0;
    Client& client = ClientOf(request.client);
    if (client.unresolved_operation_id == operation) client.unresolved_operation_id = 0;
    if (request.shares_operation) {
        for (Request& other : requests_) {
            if (other.operation_id != operation) continue;
            other.operation_id = 0;
            other.repeats_answered_command = true;
        }
    }
    ReportIfViolated(sim, request, reply.server,
                     linearizability_monitor_.Return(operation, std::move(response)));
}

void Clients::RecordFailure(Simulation& sim, Request& request, const Response& response) {
    const OperationId operation = std::exchange(request.operation_id, 0);
    if (request.had_no_effect() || request.read_mode.has_value()) {
        return ReportIfViolated(sim, request, response.server,
                                linearizability_monitor_.Fail(operation, response));
    }
    Client& client = ClientOf(request.client);
    if (request.wants_exactly_once && client.last_request_id == request.id)
        client.unresolved_operation_id = operation;
    ReleaseOperation(client, operation);
}

void Clients::RecordRetry(Client& client, Request& retry_request) {
    Request& last_request = *RequestOf(client.last_request_id);
    retry_request.wants_exactly_once = last_request.wants_exactly_once;
    retry_request.command_id = last_request.command_id;
    retry_request.executed_index = last_request.executed_index;
    retry_request.was_resent = true;
    last_request.was_resent = true;
    if (!last_request.wants_exactly_once && !last_request.had_no_effect())
        retry_request.repeated_request_id = last_request.id;
    // Retrying a command that had no effect is a new operation.
    if (!last_request.wants_exactly_once || last_request.had_no_effect()) return;
    retry_request.shares_operation = true;
    last_request.shares_operation = true;
    retry_request.operation_id = last_request.operation_id != 0
                                     ? last_request.operation_id
                                     : std::exchange(client.unresolved_operation_id, 0);
    retry_request.repeats_answered_command = retry_request.operation_id == 0;
}

void Clients::ReleaseOperation(const Client& client, OperationId operation) {
    if (operation == 0 || operation == client.unresolved_operation_id || !checks_linearizability_)
        return;
    const bool is_awaited = std::ranges::any_of(requests_, [&](const Request& request) {
        return request.waiting() && request.operation_id == operation;
    });
    if (is_awaited) return;
    linearizability_monitor_.Abandon(operation);
    if (strict_monitor_) strict_monitor_->Abandon(operation);
}

void Clients::RecordInjectedCommand(const Simulation& sim, const raft::LogCommand& command) {
    injected_count_ += 1;
    const OperationId id = kInjectedIdBase + injected_count_;
    const Invocation invocation{id, command.client, command.operation.key, command.operation,
                                sim.now};
    linearizability_monitor_.Invoke(invocation);
    linearizability_monitor_.Abandon(id);
    if (!strict_monitor_) return;
    strict_monitor_->Invoke(invocation);
    strict_monitor_->Abandon(id);
}

void Clients::RecordGivenCommands(const Simulation& sim) {
    std::vector<EntryId> recorded_entries;
    for (const GivenServer& given : sim.given_servers) {
        for (std::size_t i = 0; i < given.log.size(); ++i) {
            const EntryId entry{given.log[i].term, given.first_index + i};
            const raft::LogCommand* const command = given.log[i].command();
            if (command == nullptr) continue;
            if (std::find(recorded_entries.begin(), recorded_entries.end(), entry) !=
                recorded_entries.end())
                continue;
            recorded_entries.push_back(entry);
            RecordInjectedCommand(sim, *command);
        }
    }
    // The given servers have already applied their committed entries.
    for (const GivenServer& given : sim.given_servers) {
        while (highest_applied_index_ < std::max(given.commit, given.snapshot)) {
            highest_applied_index_ += 1;
            const Entry* const entry = given.At(highest_applied_index_);
            if (entry != nullptr && entry->command() != nullptr)
                linearizability_monitor_.Propose(0, entry->command()->operation);
        }
    }
}

}  // namespace raft::sim
