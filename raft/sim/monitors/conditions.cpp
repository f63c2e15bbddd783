// Evaluates conditions, and describes the actual state when one does not hold.

#include "raft/sim/monitors/conditions.h"

#include <algorithm>
#include <string>
#include <utility>
#include <variant>

#include "raft/sim/cluster/simulation.h"
#include "raft/sim/types/print.h"

namespace raft::sim {

// ---- Evaluating predicates ----

Predicate::RoleWord RoleWordOf(const Node& node) {
    switch (node.role()) {
        case Role::kLeader:
            return Predicate::RoleWord::kLeader;
        case Role::kCandidate:
            return Predicate::RoleWord::kCandidate;
        case Role::kPreCandidate:
            return Predicate::RoleWord::kPreCandidate;
        case Role::kFollower:
            break;
    }
    return node.configuration().IsLearner(node.id()) ? Predicate::RoleWord::kLearner
                                                     : Predicate::RoleWord::kFollower;
}

namespace {

Predicate::RoleWord RoleOf(const Server& server) {
    return server.up() ? RoleWordOf(server.node()) : Predicate::RoleWord::kCrashed;
}

// Null unless `leader` is a leader that replicates to `follower`.
const Progress* KnownBy(const Server& leader, NodeId follower) {
    const Leader* const leader_state = leader.up() ? leader.node().leading() : nullptr;
    return leader_state == nullptr ? nullptr : leader_state->ProgressOf(follower);
}

MsgId FoundRole(Predicate::RoleWord word) {
    switch (word) {
        case Predicate::RoleWord::kFollower:
            return _("{server} is a follower");
        case Predicate::RoleWord::kPreCandidate:
            return _("{server} is a pre-candidate");
        case Predicate::RoleWord::kCandidate:
            return _("{server} is a candidate");
        case Predicate::RoleWord::kLeader:
            return _("{server} is the leader");
        case Predicate::RoleWord::kLearner:
            return _("{server} is a learner");
        case Predicate::RoleWord::kCrashed:
            return _("{server} is down");
    }
    RAFT_CHECK(false);
}

bool Concerns(const Predicate& predicate, const Message& message) {
    return TypeOf(message) == predicate.message_type &&
           (!predicate.from.has_value() || *predicate.from == message.from) &&
           (!predicate.to.has_value() || *predicate.to == message.to);
}

std::string TermsOf(const Log& log, bool with_contents) {
    std::string text = "[";
    for (Index index = log.first_index(); index <= log.last_index(); ++index) {
        if (text.size() > 1) text += " ";
        const Entry& entry = log.At(index);
        text += with_contents ? PrintEntry(entry) : std::to_string(entry.term);
    }
    return text + "]";
}

// Whether `server`'s acknowledgment of `command` is one that the `kAnswered` predicate asks for.
bool IsWantedAnswer(const Predicate& predicate, const std::string& command,
                    std::optional<NodeId> server) {
    return (predicate.property_name.empty() || predicate.property_name == command ||
            command.starts_with(predicate.property_name + " size ")) &&
           (predicate.replying_servers.empty() ||
            std::ranges::count(predicate.replying_servers, server) > 0);
}

}  // namespace

// Whether `event` is an occurrence of `predicate`, ignoring negation. REQUIRES:
// `IsEventPredicate(predicate)`.
static bool MatchesEvent(const Predicate& predicate, const Event& event) {
    if (predicate.kind == Predicate::Kind::kAnswered) {
        const auto* request = std::get_if<RequestEvent>(&event.body);
        return request != nullptr && request->step == RequestStep::kAnswered &&
               request->status == RequestStatus::kDone && !request->read_mode &&
               !request->is_implicit_registration &&
               IsWantedAnswer(predicate, request->command, event.server);
    }
    if (predicate.kind == Predicate::Kind::kViolation) {
        if (predicate.property_name == kLivenessName)
            return std::holds_alternative<StallEvent>(event.body);
        const auto* violation = std::get_if<ViolationEvent>(&event.body);
        return violation != nullptr &&
               (predicate.property_name.empty() ||
                predicate.property_name == raft::NameOf(violation->property));
    }
    const auto* message = std::get_if<MessageEvent>(&event.body);
    if (message == nullptr || !Concerns(predicate, message->message)) return false;
    return message->fate == (predicate.kind == Predicate::Kind::kSent ? MessageFate::kSent
                                                                      : MessageFate::kDelivered);
}

namespace {

bool EverHappened(const Simulation& sim, const Predicate& predicate) {
    if (predicate.kind == Predicate::Kind::kAnswered) {
        return std::any_of(sim.clients.requests().begin(), sim.clients.requests().end(),
                           [&](const Request& request) {
                               return request.status == RequestStatus::kDone &&
                                      !request.read_mode && !request.is_implicit_registration &&
                                      IsWantedAnswer(predicate, request.command(),
                                                     request.last_contacted_server);
                           });
    }
    if (predicate.kind != Predicate::Kind::kViolation)
        return sim.message_sightings.Saw(predicate, sim.servers.size());
    if (predicate.property_name == kLivenessName) return !sim.stall_detector.all().empty();
    return std::any_of(sim.safety_monitor.violations().begin(),
                       sim.safety_monitor.violations().end(), [&](const Violation& violation) {
                           return predicate.property_name.empty() ||
                                  predicate.property_name == raft::NameOf(violation.property);
                       });
}

bool Idle(const Simulation& sim) {
    if (!sim.network.empty() || sim.clients.in_transit_count() > 0) return false;
    return std::all_of(sim.servers.begin(), sim.servers.end(), [](const Server& server) {
        return !server.disk().has_pending_writes() && !server.next_stage().has_value();
    });
}

// Whether a majority has voted in the term of `voter`, and yet no candidate can win it. A candidate
// asks only once, so in an idle cluster only a paused server can still vote.
bool AreVotesSplit(const Simulation& sim, const Node& voter) {
    const Term term = voter.current_term();
    const auto vote_of = [&](NodeId id) -> std::optional<NodeId> {
        if (!sim.servers.Has(id) || sim.servers[id].node().current_term() != term) return {};
        return sim.servers[id].node().voted_for();
    };
    const auto has_voted = [&](NodeId id) { return vote_of(id).has_value(); };
    const auto may_win = [&](const Server& candidate) {
        return MajorityAgrees(voter.configuration(), [&](NodeId id) {
            if (has_voted(id) || !sim.servers.Has(id)) return vote_of(id) == candidate.id();
            // A server in a later term has forgotten its vote.
            return sim.servers[id].paused() || sim.servers[id].node().current_term() > term;
        });
    };
    return MajorityAgrees(voter.configuration(), has_voted) &&
           std::none_of(sim.servers.begin(), sim.servers.end(), may_win);
}

bool HasSplitVote(const Simulation& sim) {
    return Idle(sim) && std::any_of(sim.servers.begin(), sim.servers.end(), [&](const Server& one) {
               return AreVotesSplit(sim, one.node());
           });
}

bool CommittedEverywhere(const Simulation& sim, Index index) {
    // The latest configuration is the leader's; without a leader, that of the most up-to-date log.
    const Server* latest_server = nullptr;
    for (const Server& server : sim.servers) {
        const bool is_more_up_to_date =
            latest_server == nullptr ||
            server.node().log().last() > latest_server->node().log().last();
        if (server.up() && is_more_up_to_date) latest_server = &server;
    }
    if (const auto leader_id = sim.servers.leader()) latest_server = &sim.servers[*leader_id];
    if (latest_server == nullptr) return false;
    if (index == Predicate::kWholeLog) index = latest_server->node().log().last_index();
    bool any_member_up = false;
    for (const NodeId id : latest_server->node().configuration().Members()) {
        if (!sim.servers.Has(id) || !sim.servers[id].up()) continue;
        if (sim.servers[id].node().commit_index() < index) return false;
        any_member_up = true;
    }
    return any_member_up;
}

bool HasLog(const Simulation& sim, NodeId id, const std::vector<LogItem>& items) {
    const Log& log = sim.servers[id].node().log();
    if (log.last_index() - log.base().index != items.size()) return false;
    for (std::size_t i = 0; i < items.size(); ++i) {
        const Entry& entry = log.At(log.first_index() + i);
        if (entry.term != items[i].term) return false;
        // Scripts do not specify the client, so only the content is compared.
        if (items[i].entry && PrintEntry(entry) != PrintEntry(*items[i].entry)) return false;
    }
    return true;
}

// Whether `item` is among the entries of `log` up to index `last`.
bool HoldsEntry(const Log& log, const LogItem& item, Index last) {
    for (Index index = log.first_index(); index <= std::min(last, log.last_index()); ++index) {
        const Entry& entry = log.At(index);
        if ((item.term == 0 || entry.term == item.term) &&
            PrintEntryContent(entry) == PrintEntryContent(*item.entry))
            return true;
    }
    return false;
}

// Whether a server has `item` in its `log`, or in the snapshot that has replaced part of it.
bool ServerHolds(const Simulation& sim, const Log& log, const LogItem& item) {
    return HoldsEntry(log, item, log.last_index()) ||
           HoldsEntry(sim.safety_monitor.committed_log(), item, log.base().index);
}

bool IsCommitted(const Simulation& sim, const LogItem& item) {
    const Log& committed_log = sim.safety_monitor.committed_log();
    return HoldsEntry(committed_log, item, committed_log.last_index());
}

bool IsWithinBound(std::uint64_t count, const Predicate& predicate) {
    return predicate.count_bound == Predicate::Bound::kAtMost    ? count <= predicate.operand
           : predicate.count_bound == Predicate::Bound::kAtLeast ? count >= predicate.operand
                                                                 : count == predicate.operand;
}

// Whether the number of leaders or of running servers is within the predicate's bound.
bool HasServerCount(const Simulation& sim, const Predicate& predicate) {
    const auto count = static_cast<std::uint64_t>(
        std::count_if(sim.servers.begin(), sim.servers.end(), [&](const Server& server) {
            return server.up() &&
                   (predicate.kind == Predicate::Kind::kLeaders ? server.node().leading() != nullptr
                                                                : !server.paused());
        }));
    return IsWithinBound(count, predicate);
}

bool HasLedFor(const Simulation& sim, Micros duration) {
    const auto leader = sim.servers.leader();
    return leader && !sim.servers[*leader].paused() &&
           sim.servers[*leader].node().current_term() >= sim.stall_detector.last_won_term() &&
           sim.now - sim.stall_detector.leader_since() >= duration;
}

}  // namespace

bool PredicateHolds(const Simulation& sim, const Predicate& predicate) {
    const Server* const subject =
        sim.servers.Has(predicate.server) ? &sim.servers[predicate.server] : nullptr;
    const auto holds = [&] {
        switch (predicate.kind) {
            case Predicate::Kind::kLeader:
                return sim.servers.RunningLeader() != nullptr;
            case Predicate::Kind::kTerm:
                return sim.servers.highest_term() >= predicate.operand;
            case Predicate::Kind::kCommit:
                return CommittedEverywhere(sim, predicate.operand);
            case Predicate::Kind::kIdle:
                return Idle(sim);
            case Predicate::Kind::kSplitVote:
                return HasSplitVote(sim);
            case Predicate::Kind::kSent:
            case Predicate::Kind::kDelivered:
            case Predicate::Kind::kViolation:
            case Predicate::Kind::kAnswered:
                return EverHappened(sim, predicate);
            case Predicate::Kind::kLog:
                return subject != nullptr && HasLog(sim, predicate.server, predicate.log);
            case Predicate::Kind::kHolds: {
                const auto owner = subject != nullptr ? subject->id() : sim.servers.leader();
                return owner &&
                       ServerHolds(sim, sim.servers[*owner].node().log(), predicate.log.front());
            }
            case Predicate::Kind::kCommitted:
                return IsCommitted(sim, predicate.log.front());
            case Predicate::Kind::kLeaderFor:
                return HasLedFor(sim, static_cast<Micros>(predicate.operand));
            case Predicate::Kind::kLeaders:
            case Predicate::Kind::kRunning:
                return HasServerCount(sim, predicate);
            case Predicate::Kind::kWaiting:
                return std::any_of(sim.clients.requests().begin(), sim.clients.requests().end(),
                                   [&](const Request& request) {
                                       return request.waiting() &&
                                              sim.now - request.created_at >=
                                                  static_cast<Micros>(predicate.operand);
                                   });
            case Predicate::Kind::kLeaderIs:
                return subject != nullptr && RoleOf(*subject) == Predicate::RoleWord::kLeader;
            case Predicate::Kind::kRole:
                return subject != nullptr && RoleOf(*subject) == predicate.role;
            case Predicate::Kind::kServerTerm:
                return subject != nullptr && subject->node().current_term() == predicate.operand;
            case Predicate::Kind::kServerCommit:
                return subject != nullptr && subject->node().commit_index() >= predicate.operand;
            case Predicate::Kind::kServerApplied:
                return subject != nullptr &&
                       subject->state_machine().last_applied() >= predicate.operand;
            case Predicate::Kind::kVoted:
                return subject != nullptr && subject->node().voted_for() == predicate.to;
            case Predicate::Kind::kNext:
            case Predicate::Kind::kMatch: {
                const Progress* const progress =
                    subject != nullptr ? KnownBy(*subject, *predicate.to) : nullptr;
                return progress != nullptr && (predicate.kind == Predicate::Kind::kNext
                                                   ? progress->next_index
                                                   : progress->match_index) == predicate.operand;
            }
            case Predicate::Kind::kTimer:
                return subject != nullptr && subject->TimeUntilTimer(sim.now).value_or(-1) >=
                                                 static_cast<Micros>(predicate.operand);
        }
        return false;
    };
    return holds() != predicate.negated;
}

// ---- Describing the actual state ----

namespace {

LocalizedText FoundLog(const Simulation& sim, const Predicate& predicate) {
    const auto owner =
        sim.servers.Has(predicate.server) ? std::optional(predicate.server) : sim.servers.leader();
    if (!owner) return _("there is no leader");
    const bool with_contents =
        std::any_of(predicate.log.begin(), predicate.log.end(),
                    [](const LogItem& item) { return item.entry.has_value(); });
    return FormatText(
        _("{server}'s log is {log}"),
        {{"server", PrintServer(*owner)},
         VerbatimArg("log", TermsOf(sim.servers[*owner].node().log(), with_contents))});
}

LocalizedText FoundServers(const Simulation& sim, const Predicate& predicate) {
    std::string server_names;
    for (const Server& server : sim.servers) {
        if (!server.up() || server.paused()) continue;
        if (predicate.kind == Predicate::Kind::kLeaders && server.node().leading() == nullptr)
            continue;
        server_names += (server_names.empty() ? "" : " ") + PrintServer(server.id());
    }
    return server_names.empty() ? LocalizedText(_("there are none"))
                                : FormatText(_("found {servers}"), {{"servers", server_names}});
}

// Handles predicates about votes, follower progress and timers.
LocalizedText FoundIn(const Server& server, const Predicate& predicate, Micros now) {
    const FormatArg name = {"server", PrintServer(server.id())};
    if (predicate.kind == Predicate::Kind::kVoted) {
        const auto voted_for = server.node().voted_for();
        if (!voted_for) return FormatText(_("{server} has not voted in its current term"), {name});
        return FormatText(_("{server} has voted for {candidate}"),
                          {name, {"candidate", PrintServer(*voted_for)}});
    }
    if (predicate.kind == Predicate::Kind::kTimer) {
        const auto remaining = server.TimeUntilTimer(now);
        if (!remaining) return FormatText(_("{server} has no timer running"), {name});
        return FormatText(_("{server}'s timer has {time} left"),
                          {name, {"time", PrintDuration(*remaining)}});
    }
    const Progress* const progress = KnownBy(server, *predicate.to);
    if (progress == nullptr) {
        return FormatText(_("{server} has no nextIndex or matchIndex for {follower}"),
                          {name, {"follower", PrintServer(*predicate.to)}});
    }
    return FormatText(_("nextIndex is {next} and matchIndex is {match}"),
                      {{"next", progress->next_index}, {"match", progress->match_index}});
}

LocalizedText FoundCommitIndexes(const Simulation& sim) {
    std::string indices;
    for (const Server& server : sim.servers) {
        if (!server.up()) continue;
        indices += (indices.empty() ? "" : " ") + PrintServer(server.id()) + " " +
                   std::to_string(server.node().commit_index());
    }
    return indices.empty()
               ? LocalizedText(_("no server is running"))
               : FormatText(_("the commitIndex values are {indices}"), {{"indices", indices}});
}

LocalizedText FoundViolation(const Simulation& sim, const Predicate& predicate) {
    if (predicate.property_name == kLivenessName) {
        return sim.stall_detector.all().empty() ? _("no stall was detected")
                                                : _("a stall was detected");
    }
    if (sim.safety_monitor.violations().empty()) return _("no property is violated");
    const Violation& first_violation = sim.safety_monitor.violations().front();
    return FormatText(
        _("{name} is violated: {detail}"),
        {{"name", NamesOf(first_violation.property)}, {"detail", first_violation.detail}});
}

}  // namespace

LocalizedText DescribeActual(const Simulation& sim, const Predicate& predicate) {
    // The cluster may have been replaced by a smaller one since the wait began.
    if (const Status status = CheckServersExist(sim, {{predicate}}); !status.ok())
        return status.error();
    const FormatArg name = {"server", PrintServer(predicate.server)};
    const Server* const subject =
        sim.servers.Has(predicate.server) ? &sim.servers[predicate.server] : nullptr;
    switch (predicate.kind) {
        case Predicate::Kind::kLeader:
        case Predicate::Kind::kLeaderFor:
        case Predicate::Kind::kLeaderIs: {
            const auto leader_id = sim.servers.leader();
            if (!leader_id.has_value()) return _("there is no leader");
            return FormatText(sim.servers[*leader_id].paused()
                                  ? _("{leader}, the leader of term {term}, is paused")
                                  : _("{leader} is the leader of term {term}"),
                              {{"leader", PrintServer(*leader_id)},
                               {"term", sim.servers[*leader_id].node().current_term()}});
        }
        case Predicate::Kind::kRole:
            return FormatText(FoundRole(RoleOf(*subject)), {name});
        case Predicate::Kind::kTerm:
            return FormatText(_("the highest term is {term}"),
                              {{"term", sim.servers.highest_term()}});
        case Predicate::Kind::kServerTerm:
            return FormatText(_("{server} is in term {term}"),
                              {name, {"term", subject->node().current_term()}});
        case Predicate::Kind::kServerCommit:
            return FormatText(_("{server} has committed up to index {index}"),
                              {name, {"index", subject->node().commit_index()}});
        case Predicate::Kind::kServerApplied:
            return FormatText(_("{server} has applied up to index {index}"),
                              {name, {"index", subject->state_machine().last_applied()}});
        case Predicate::Kind::kVoted:
        case Predicate::Kind::kNext:
        case Predicate::Kind::kMatch:
        case Predicate::Kind::kTimer:
            return FoundIn(*subject, predicate, sim.now);
        case Predicate::Kind::kCommit:
        case Predicate::Kind::kCommitted:
            return FoundCommitIndexes(sim);
        case Predicate::Kind::kAnswered:
            return predicate.negated ? _("a client received such a reply")
                                     : _("no client received such a reply");
        case Predicate::Kind::kLog:
        case Predicate::Kind::kHolds:
            return FoundLog(sim, predicate);
        case Predicate::Kind::kLeaders:
        case Predicate::Kind::kRunning:
            return FoundServers(sim, predicate);
        case Predicate::Kind::kWaiting:
            return predicate.negated ? _("a client is waiting")
                                     : _("no client has been waiting that long");
        case Predicate::Kind::kSplitVote:
            return predicate.negated ? _("an election has ended in a split vote")
                                     : _("no current election has ended in a split vote");
        case Predicate::Kind::kIdle:
            return FormatText(sim.network.size() == 1 ? _("1 message is in flight")
                                                      : _("{count} messages are in flight"),
                              {{"count", sim.network.size()}});
        case Predicate::Kind::kSent:
        case Predicate::Kind::kDelivered:
            return predicate.negated ? _("there was such a message")
                                     : _("there was no such message");
        case Predicate::Kind::kViolation:
            return FoundViolation(sim, predicate);
    }
    return {};
}

Status CheckServersExist(const Simulation& sim, const Condition& condition) {
    using Kind = Predicate::Kind;
    for (const Predicate& predicate : condition.predicates) {
        const bool names_server =
            predicate.kind == Kind::kLeaderIs || predicate.kind == Kind::kRole ||
            predicate.kind == Kind::kServerTerm || predicate.kind == Kind::kServerCommit ||
            predicate.kind == Kind::kServerApplied || predicate.kind == Kind::kVoted ||
            predicate.kind == Kind::kNext || predicate.kind == Kind::kMatch ||
            predicate.kind == Kind::kTimer || predicate.kind == Kind::kLog ||
            (predicate.kind == Kind::kHolds && predicate.server != NodeId{});
        if (names_server) {
            RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(predicate.server));
        }
        RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(predicate.to));
    }
    return Status::Ok();
}

// ---- ConditionWatch ----

// Whether `predicate` is about an event (sent, delivered, violation, answered) rather than a state.
static bool IsEventPredicate(const Predicate& predicate) {
    return predicate.kind == Predicate::Kind::kSent ||
           predicate.kind == Predicate::Kind::kDelivered ||
           predicate.kind == Predicate::Kind::kViolation ||
           predicate.kind == Predicate::Kind::kAnswered;
}

// Whether `server` was running at event `when`, judging by its nearest uncleared lifecycle event.
// An earlier event is preferred, because a later crash does not tell whether the server was paused.
static bool WasRunning(const Simulation& sim, const Server& server, EventId when) {
    using enum LifecycleChange;
    std::optional<bool> was_running;
    for (const Event& event : sim.events) {
        const auto* const lifecycle = std::get_if<LifecycleEvent>(&event.body);
        if (lifecycle == nullptr || event.server != server.id() || lifecycle->change == kWiped)
            continue;
        const bool starts = lifecycle->change == kRestarted || lifecycle->change == kResumed;
        if (event.id > when) return was_running.value_or(!starts);
        was_running = starts;
    }
    return server.up() && !server.paused();
}

// In "answered and running 3", the reply must come while three servers are running. Otherwise the
// condition could be met by crashing servers afterwards.
static bool CountsHold(const Simulation& sim, const Condition& condition, EventId when) {
    return std::ranges::all_of(condition.predicates, [&](const Predicate& predicate) {
        if (predicate.kind != Predicate::Kind::kRunning) return true;
        const auto count =
            std::count_if(sim.servers.begin(), sim.servers.end(),
                          [&](const Server& server) { return WasRunning(sim, server, when); });
        return IsWithinBound(static_cast<std::uint64_t>(count), predicate) != predicate.negated;
    });
}

ConditionWatch::ConditionWatch(Condition condition, EventId since)
    : condition_(std::move(condition)),
      last_examined_event_(since),
      event_seen_(condition_.predicates.size(), 0) {}

bool ConditionWatch::Holds(const Simulation& sim) {
    const std::vector<Predicate>& predicates = condition_.predicates;
    for (EventId& matched_event : event_seen_) {
        if (matched_event > sim.last_event) matched_event = 0;
    }
    for (auto event = sim.events.rbegin(); event != sim.events.rend(); ++event) {
        if (event->id <= last_examined_event_) break;
        for (std::size_t i = 0; i < predicates.size(); ++i) {
            const bool is_earliest_match = event_seen_[i] == 0 || event->id < event_seen_[i];
            if (is_earliest_match && IsEventPredicate(predicates[i]) &&
                MatchesEvent(predicates[i], *event) &&
                (predicates[i].negated || CountsHold(sim, condition_, event->id)))
                event_seen_[i] = event->id;
        }
    }
    last_examined_event_ = sim.last_event;
    first_unmet_index_ = 0;
    while (first_unmet_index_ < predicates.size()) {
        const Predicate& predicate = predicates[first_unmet_index_];
        const bool holds = IsEventPredicate(predicate)
                               ? (event_seen_[first_unmet_index_] != 0) != predicate.negated
                               : PredicateHolds(sim, predicate);
        if (!holds) return false;
        first_unmet_index_ += 1;
    }
    return true;
}

Status ConditionTimeoutError(const ConditionWatch& watch, Micros timeout, const Simulation& sim) {
    const bool no_events_left = !sim.NextDue().has_value();
    const MsgId no_events_text =
        _("\"{condition}\" did not become true, and no more events are scheduled: {found}");
    const MsgId timeout_text = _("\"{condition}\" did not become true within {length}: {found}");
    return {Status::Code::kExpect,
            FormatText(no_events_left ? no_events_text : timeout_text,
                       {VerbatimArg("condition", PrintCondition(watch.condition())),
                        {"length", PrintDuration(timeout)},
                        {"found", DescribeActual(sim, *watch.first_unmet_predicate())}})};
}

// ---- MessageSightings ----

namespace {

std::uint32_t BitOf(bool delivered, MessageType type) {
    static_assert(2 * kMessageTypeCount <= 32);
    return 1U << ((delivered ? kMessageTypeCount : 0) + static_cast<std::size_t>(type));
}

}  // namespace

void MessageSightings::Mark(bool delivered, MessageType type, std::size_t link_index) {
    if (link_index >= seen_type_bits_by_link_.size()) [[unlikely]]
        seen_type_bits_by_link_.resize(std::max(link_index + 1, kInitialLinkCapacity));
    seen_type_bits_by_link_[link_index] |= BitOf(delivered, type);
}

bool MessageSightings::Saw(const Predicate& predicate, std::size_t server_count) const {
    const bool delivered = predicate.kind == Predicate::Kind::kDelivered;
    for (std::uint32_t from = 1; from <= server_count; ++from) {
        if (predicate.from.has_value() && Number(*predicate.from) != from) continue;
        for (std::uint32_t to = 1; to <= server_count; ++to) {
            if (predicate.to.has_value() && Number(*predicate.to) != to) continue;
            const std::size_t link = LinkIndex(NodeId{from}, NodeId{to});
            if (link < seen_type_bits_by_link_.size() &&
                (seen_type_bits_by_link_[link] & BitOf(delivered, predicate.message_type)) != 0)
                return true;
        }
    }
    return false;
}

void MessageSightings::MarkVoteRejected(NodeId voter, NodeId candidate, VoteVerdict verdict) {
    for (RejectedVote& rejection : rejections_) {
        if (rejection.voter != voter || rejection.candidate != candidate) continue;
        rejection.verdict = verdict;
        return;
    }
    EnsureCapacity(rejections_).push_back({voter, candidate, verdict});
}

std::optional<VoteVerdict> MessageSightings::VoteRejection(NodeId voter, NodeId candidate) const {
    for (const RejectedVote& rejection : rejections_) {
        if (rejection.voter == voter && rejection.candidate == candidate) return rejection.verdict;
    }
    return std::nullopt;
}

}  // namespace raft::sim
