// Answers why a client's request has not succeeded.

#include "raft/explain/why_not/why_not_analysis.h"

namespace raft::explain::why_not {

namespace {

constexpr RuleCitation kNeedsRound{
    _("Before it serves a read, a leader confirms that it has not been deposed."), "§8", "§6.4"};
constexpr RuleCitation kNeedsClient{_("A client finds the leader by retrying at other servers."),
                                    "§8", "§6.2"};

void RequireRetry(Analysis& why, const Request& request) {
    why.AddPrecondition(request.waiting()
                            ? _("If no reply comes, the client must retry \"{command}\".")
                            : _("The client must retry \"{command}\"."),
                        {{"command", request.Name()}}, kNeedsClient);
    why.AddObstacle({kNotAsked, request.last_contacted_server},
                    SpecOf(request.status).extras.why_not_text, {A(request.last_contacted_server)});
    if (request.status == RequestStatus::kFailed) CheckStopped(why, request.last_contacted_server);
}

// Whether a server that is not the leader passes `request` on, if it knows the leader.
bool IsForwardable(const Analysis& why, const Request& request) {
    return why.options.forward_to_leader && (!request.read_mode || request.is_leader_only);
}

// Tries the request on a copy of the server.
bool WouldAccept(const Analysis& why, NodeId id, const Request& request) {
    Node copy = why.NodeOf(id);
    if (!request.read_mode) return copy.Propose(request.payload).accepted;
    if (!NeedsConfirmation(*request.read_mode))
        return !request.is_leader_only || copy.leading() != nullptr;
    copy.Read(*request.read_mode, request.id);
    Ready ready;
    copy.TakeReady(ready);
    return std::ranges::none_of(ready.reads, &ReadState::failed);
}

// Reports why `id` would reject a request that it has not handled yet.
void CheckReceiver(Analysis& why, NodeId id, const Request& request, RequestOrigin origin) {
    if (!why.cluster.server(id).up() || WouldAccept(why, id, request)) return;
    const auto leader = why.NodeOf(id).leader();
    if (why.NodeOf(id).leading() != nullptr) {
        why.AddObstacle({kNotAsked, id},
                        _("{a} is transferring leadership, and would reject the request now."),
                        {A(id)});
    } else if (IsForwardable(why, request) && origin.forwarder == NodeId{} && leader &&
               why.cluster.Has(*leader)) {
        CheckLink(why, id, *leader);
    } else {
        why.AddObstacle({kNotAsked, id},
                        _("{a} is not the leader, and would reject the request now."), {A(id)});
    }
}

// For a request that is sent only once, reports whether it will be, or has been, rejected.
void CheckAcceptance(Analysis& why, const Request& request) {
    why.AddPrecondition(_("The request must reach a server that accepts it."), {}, kNeedsClient);
    for (const ClientMessage& message : why.sim.clients.message_slots()) {
        const Reply& content = message.content;
        if (message.id == 0 || content.request_id != request.id) continue;
        if (message.hop.type == ClientMessageType::kRequest) {
            CheckReceiver(why, content.server, request, content.origin);
        } else if (content.status != RequestStatus::kDone) {
            why.AddObstacle({kNotAsked, content.server},
                            _("A rejection or an error from {a} is on its way to the client."),
                            {A(content.server)});
        }
    }
    for (const Server& server : why.cluster.servers()) {
        for (std::size_t i = 0; i < server.queued(); ++i) {
            const Input& input = server.queued(i);
            if (input.kind == Input::Kind::kRequest && input.argument == request.id)
                CheckReceiver(why, server.id(), request, input.origin);
        }
    }
    why.DropIfMet();
}

// Returns the server from which the client can expect its reply; unset if there is none. A
// client that retries finds the leader or, if that link is cut, a follower that forwards.
NodeId ContactOf(const Analysis& why, const Request& request) {
    if (request.is_single_attempt) return request.last_contacted_server;
    const auto is_cut_off = [&](NodeId id) {
        return std::ranges::any_of(HopsBetween(request.client, id), [&](const ClientHop& hop) {
            return why.sim.network.CutEvent(hop).has_value();
        });
    };
    const auto leader = RunningLeader(why.cluster);
    if (!leader || !IsForwardable(why, request) || !is_cut_off(*leader))
        return leader.value_or(NodeId{});
    for (const Server& server : why.cluster.servers()) {
        const NodeId id = server.id();
        if (server.node().leader() == leader && AreConnected(why.sim, id, *leader) &&
            !is_cut_off(id))
            return id;
    }
    return *leader;
}

// Reports the faults that have lost, or would stop, the request or its reply.
void CheckClientLink(Analysis& why, const Request& request) {
    why.AddPrecondition(_("The request and its reply must be delivered."), {}, kNeedsClient);
    const auto report = [&](Obstacle::Kind kind, const ClientHop& hop, const MsgId& text) {
        why.AddObstacle({kind, hop.from, hop.to}, text,
                        {{"a", PrintEnd(hop.from, hop.client)},
                         {"b", PrintEnd(hop.to, hop.client)},
                         {"since", ""}});
    };
    const NodeId server = ContactOf(why, request);
    std::vector<ClientHop> hops;
    for (const ClientHop& hop : HopsBetween(request.client, server)) {
        if (server == NodeId{}) break;
        hops.push_back(hop);
        if (why.sim.network.CutEvent(hop))
            report(kCut, hop, _("The link from {a} to {b} is cut{since}."));
    }
    for (const ClientMessage& message : why.sim.clients.message_slots()) {
        if (message.id == 0 || message.content.request_id != request.id ||
            !request.is_single_attempt)
            continue;
        if (message.hop.is_forwarded()) hops.push_back(message.hop);
        if (message.arrival_time() > why.cluster.now() + why.options.node.election_timeout_max)
            report(kSlow, message.hop, _("A message from {a} to {b} is delayed."));
    }
    for (const MessageFilter& hold : why.sim.network.hold_filters()) {
        const auto held =
            std::ranges::find_if(hops, [&](const ClientHop& hop) { return Matches(hold, hop); });
        if (held != hops.end()) report(kHeld, *held, _("Messages between {a} and {b} are held."));
    }
    if (request.is_single_attempt && request.lost_on) {
        report(kNotAsked, *request.lost_on,
               request.lost_on->type == ClientMessageType::kReply
                   ? _("The reply from {a} to {b} was lost, and the client does not retry.")
                   : _("The request from {a} to {b} was lost, and the client does not retry."));
    }
    why.DropIfMet();
}

// For a request that `id` has appended to its log as `entry`.
void ExplainAppendedWrite(Analysis& why, NodeId id, EntryId entry) {
    const auto leader = RunningLeader(why.cluster);
    if (!leader || why.NodeOf(*leader).current_term() <= entry.term ||
        entry.index <= why.NodeOf(*leader).log().base().index ||
        why.NodeOf(*leader).log().Matches(entry))
        return ExplainApply(why, id, entry.index);
    why.AddPrecondition(_("The leader must have the request's entry."), {}, kNeedsCopies);
    why.AddObstacle({kReplaced, id, *leader, entry.index},
                    _("{a} accepted the request in term {term}, but has been deposed, and the new "
                      "leader {b} does not have its entry."),
                    {A(id), B(*leader), {"term", entry.term}});
    CheckSuperseded(why, id, entry.index);
}

void ExplainPendingWrite(Analysis& why, const Request& request) {
    for (const ForwardedRequest& forwarded : why.sim.clients.forwarded_requests()) {
        if (forwarded.request_id != request.id || !request.is_single_attempt) continue;
        why.AddPrecondition(_("{a} must forward the request to {b} and receive the reply."),
                            {A(forwarded.forwarder), B(forwarded.leader)}, kNeedsClient);
        CheckLink(why, forwarded.forwarder, forwarded.leader);
    }
    // A client that retries finds the leader; one that does not is bound to its server.
    if (const auto target_server = request.is_single_attempt ? request.last_contacted_server
                                                             : RunningLeader(why.cluster)) {
        for (const UnansweredRequest& pending :
             why.cluster.server(*target_server).pending_requests()) {
            if (pending.request_id == request.id)
                return ExplainAppendedWrite(why, *target_server, pending.entry_id);
        }
        RequireRunning(why, *target_server);
    }
    if (const auto leader = RequireLeader(why)) {
        RequireQuorumContact(why, *leader, kNeedsCopies);
        ExplainTakeover(why, *leader);
    }
}

void ExplainPendingRead(Analysis& why, const Request& request) {
    // A client that retries does not depend on a stopped server.
    const bool is_bound =
        request.is_single_attempt || IsRunning(why.sim, request.last_contacted_server);
    for (const WaitingRead& read :
         why.cluster.server(request.last_contacted_server).waiting_reads()) {
        if (is_bound && read.request_id == request.id && read.read_index)
            return ExplainApply(why, request.last_contacted_server, *read.read_index);
    }
    const bool served_locally = *request.read_mode >= ReadMode::kValidated;
    if (request.is_single_attempt) RequireRunning(why, request.last_contacted_server);
    if (served_locally && request.attempt_count <= 1) return;
    const auto leader =
        RequireLeader(why, request.is_single_attempt ? request.last_contacted_server : NodeId{});
    if (!leader) return;
    const Node& node = why.NodeOf(*leader);
    const bool needs_commit = !node.CommittedOwnTerm() &&
                              !node.options().bugs.Has(Bug::kReadOwnState, Bug::kReadBeforeCommit);
    if (needs_commit) {
        why.AddPrecondition(
            _("{a} must commit an entry from its own term before it serves a read."), {A(*leader)},
            SpecOf(ReadReason::kWaitsForOwnTerm).citation);
        why.AddObstacle({kTime, *leader}, _("{a} has committed no entry from term {term} yet."),
                        {A(*leader), {"term", node.current_term()}});
    }
    RequireFirstCommit(why, *leader);
    const bool needs_noop = needs_commit && node.log().last().term != node.current_term();
    RequireQuorumContact(why, *leader, kNeedsRound, /*needs_disk_write=*/needs_noop);
    if (!request.is_single_attempt) return ExplainTakeover(why, *leader);
    if (request.last_contacted_server == *leader) return;
    why.AddPrecondition(_("{a} must get a readIndex from {b}."),
                        {A(request.last_contacted_server), B(*leader)}, kNeedsRound);
    CheckLink(why, request.last_contacted_server, *leader, Need::kReadIndex);
}

}  // namespace

void ExplainClientReply(Analysis& why, ClientId client) {
    const Request* request = CurrentRequestOf(why.cluster, client);
    if (!request->waiting()) {
        RequireRetry(why, *request);
        if (const auto leader = RequireLeader(why))
            RequireQuorumContact(why, *leader, kNeedsCopies);
        return;
    }
    if (request->awaits_leader) return static_cast<void>(RequireLeader(why));
    for (const Request& earlier_request : why.cluster.requests()) {
        if (request->was_sent || earlier_request.client != client || !earlier_request.waiting() ||
            !earlier_request.was_sent || !earlier_request.is_implicit_registration)
            continue;
        why.AddPrecondition(_("A client session has only one command in progress at a time."), {});
        why.AddObstacle({kTime}, _("\"{command}\" must finish first."),
                        {{"command", earlier_request.Name()}});
        request = &earlier_request;
    }
    CheckClientLink(why, *request);
    if (request->is_single_attempt) CheckAcceptance(why, *request);
    if (request->read_mode) {
        ExplainPendingRead(why, *request);
    } else {
        ExplainPendingWrite(why, *request);
    }
    const bool is_overdue =
        why.cluster.now() - request->created_at > why.options.node.election_timeout_max;
    if (request->is_single_attempt && is_overdue && !request->lost_on &&
        RunningLeader(why.cluster) != request->last_contacted_server)
        RequireRetry(why, *request);
    if (why.HasObstacle()) return;
    why.AddPrecondition(_("The request and its reply must be delivered."), {}, kNeedsClient);
    why.AddObstacle(
        {kTime}, _("\"{command}\" has been pending for {time}."),
        {{"command", request->Name()}, Time("time", why.cluster.now() - request->created_at)});
}

}  // namespace raft::explain::why_not
