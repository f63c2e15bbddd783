// Builds summary items from facts: actions, elections, lost entries, snapshots and answers.
#include <algorithm>
#include <set>

#include "raft/explain/events/translator.h"
#include "raft/explain/summary/summary_item.h"
#include "raft/sim/commands/client_commands.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/manual_commands.h"
#include "raft/sim/commands/message_commands.h"
#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/monitors/diagnosis.h"
#include "raft/sim/types/print.h"

namespace raft::explain {

namespace {

template <class Body>
const Body* ReportedBody(const Fact& fact) {
    const Event* const event = ReportedEvent(fact);
    return event != nullptr ? std::get_if<Body>(&event->body) : nullptr;
}

bool Violates(const Fact& fact, Property property) {
    return fact.Is<facts::Violated>() && fact.As<facts::Violated>()->violation.property == property;
}

// Fills the placeholders of `text` from `own_args`, or else from the fields of `fact`.
LocalizedText SayOf(const Fact& fact, const MsgId& text, FormatArgs own_args = {}) {
    std::vector<FormatArg> args(own_args);
    args.insert(args.end(), {{"server", PrintServer(fact.server())},
                             {"servers", ListOfServers(fact.servers)},
                             {"peer", PrintServer(fact.peer)},
                             {"term", fact.term}});
    return {text, std::move(args)};
}

// ---- Titles ----

MsgId TitleOfEvent(const Fact& fact) {
    if (const auto* const lifecycle = ReportedBody<LifecycleEvent>(fact)) {
        return lifecycle->change == LifecycleChange::kPaused    ? _("{server} pauses")
               : lifecycle->change == LifecycleChange::kResumed ? _("{server} resumes")
                                                                : _("{server} loses its disk");
    }
    if (const auto* const observed = ReportedBody<ObservedEvent>(fact)) {
        if (observed->state == ObservedServerState::kLeader) return _("{server} becomes leader");
        if (observed->state == ObservedServerState::kDown) return _("{server} stops");
        if (observed->state == ObservedServerState::kCut) return _("{server} is cut off");
        if (observed->state == ObservedServerState::kHealed) return _("{server} reconnects");
        if (observed->state >= ObservedServerState::kAdded) return _("A membership change");
        if (observed->was_down) return _("{server} restarts");
        return observed->has_commit ? _("{server} commits") : MsgId();
    }
    if (ReportedNodeEvent<SnapshotTaken>(fact) != nullptr)
        return fact.servers.size() == 1 ? _("{server} takes a snapshot") : _("Logs are compacted");
    if (ReportedNodeEvent<TransferEvent>(fact) != nullptr) return _("The transfer fails");
    if (ReportedNodeEvent<CatchUpEvent>(fact) != nullptr) return _("The change fails");
    if (ReportedNodeEvent<ChangeJudged>(fact) != nullptr) return _("A membership change");
    return ReportedBody<DiskEvent>(fact) != nullptr ? _("{server}'s disk") : MsgId();
}

LocalizedText TitleOfAction(const facts::Acted& action) {
    const Command& command = action.command;
    if (const auto* const isolation = command.As<Isolate>())
        return About(isolation->server, _("{server} is cut off"));
    if (command.Is<Partition>()) return _("The network splits");
    if (command.Is<Cut>()) return action.links.size() > 1 ? _("Links are cut") : _("A link is cut");
    if (const auto* const heal = command.As<Heal>())
        return heal->link ? _("A link heals") : _("The network heals");
    if (command.Is<Drop>()) return _("Message loss", "an event");
    if (command.Is<Duplicate, Delay, Inject>()) return _("A network fault");
    if (command.Is<TransferLeadershipCommand>()) return _("A transfer begins");
    if (command.Is<ChangeMembers>()) return _("A membership change");
    return command.Is<SetBug>() ? _("A rule changes") : _("Conditions change");
}

MsgId TitleAboutRoles(const Fact& fact) {
    using namespace facts;
    const bool is_one = fact.servers.size() == 1;
    if (const auto* const crash = fact.As<Crashed>()) {
        if (crash->how.graceful) return _("{server} stops");
        return is_one ? _("{server} crashes") : _("{servers} crash");
    }
    if (fact.Is<Restarted>()) return is_one ? _("{server} restarts") : _("{servers} restart");
    if (const auto* const campaign = fact.As<Campaigned>()) {
        if (campaign->is_pre_vote) return _("Pre-vote");
        return is_one ? _("{server} asks for votes") : _("{servers} compete");
    }
    if (fact.Is<Voted>()) return is_one ? _("{server} votes for {peer}") : _("Servers vote");
    if (fact.Is<VoteDenied>()) return _("{peer} is refused");
    if (fact.Is<VoteSplit>()) return _("The vote is split");
    if (fact.Is<CannotWin>()) return _("{servers} cannot win");
    if (fact.Is<Elected>()) return _("{server} wins term {term}");
    if (fact.Is<LeaderLearned>()) return _("{peer} sends heartbeats");
    return fact.Is<SteppedDown>() ? _("{server} steps down") : MsgId();
}

MsgId TitleAboutEntries(const Fact& fact) {
    using namespace facts;
    if (fact.Is<Appended>()) return _("{server} appends");
    if (fact.Is<Replicated, Misplaced>()) return _("Replication");
    if (fact.Is<Committed, CommitLearned>()) return _("{server} commits");
    if (fact.Is<Applied>()) return _("{server} applies");
    if (fact.Is<Stuck>()) return _("{server} cannot commit");
    if (fact.Is<HeldBack>()) return _("Stored, not committed");
    if (fact.Is<Overwritten>()) return _("Entries are removed");
    if (fact.Is<SnapshotInstalled>()) return _("{peer} sends a snapshot");
    if (fact.Is<ExecutedTwice>()) return _("Executed twice");
    if (fact.Is<Requested>()) return _("A client's request");
    if (fact.Is<Waiting>()) return _("The client waits");
    if (fact.Is<Answered>())
        return fact.is_stale_read() ? _("A stale read") : _("{server} answers");
    if (!fact.Is<Stalled>()) return {};
    return fact.As<Stalled>()->stall.kind == Stall::kLeaderChurn ? _("No stable leader")
                                                                 : _("No progress");
}

LocalizedText TitleOfChange(const std::vector<NodeId>& old_voters,
                            const std::vector<NodeId>& voters) {
    std::vector<NodeId> changed;
    std::ranges::set_symmetric_difference(old_voters, voters, std::back_inserter(changed));
    if (changed.size() != 1) return _("The new configuration");
    return About(changed.front(), Contains(voters, changed.front())
                                      ? _("{server} is a voter")
                                      : _("{server} is no longer a voter"));
}

// ---- Groups ----

// Facts that become a single item, in order of time.
using FactGroup = std::vector<Fact>;

bool IsPlainFault(const Fact& fact) {
    const auto* const crash = fact.As<facts::Crashed>();
    return (crash == nullptr || !crash->how.graceful) && DescribeFact(fact).explanation.empty();
}

bool MayFollowFromHold(const Fact& fact) {
    const auto* const campaign = fact.As<facts::Campaigned>();
    return fact.Is<facts::Stuck, facts::Waiting, facts::CannotWin, facts::Stalled>() ||
           (campaign != nullptr && campaign->reason == RoleReason::kElectionTimeout &&
            fact.term > 1);
}

// Whether `cut` stops only the replies to a client. A lost reply has an item of its own.
bool CutsOnlyReplies(const Cut& cut) {
    return cut.client != ClientId{} && cut.one_way && cut.from != NodeId{};
}

// REQUIRES: no interval begins between the two.
bool BelongTogether(const Fact& fact, const Fact& later) {
    using namespace facts;
    const auto* const snapshot = ReportedNodeEvent<SnapshotTaken>(fact);
    if (const auto* const other = ReportedNodeEvent<SnapshotTaken>(later))
        return snapshot != nullptr && snapshot->last_included == other->last_included;
    if (fact.body.index() != later.body.index() || fact.is_anomaly() || later.is_anomaly())
        return false;
    if (fact.Is<Crashed, Restarted>())
        return fact.at == later.at && IsPlainFault(fact) && IsPlainFault(later);
    if (const auto* const action = fact.As<Acted>()) {
        const auto* const cut = action->command.As<Cut>();
        const auto* const next = later.As<Acted>()->command.As<Cut>();
        if (cut != nullptr && next != nullptr) {
            return cut->one_way && next->one_way && fact.at == later.at &&
                   cut->client == ClientId{} && next->client == ClientId{} &&
                   (cut->from == next->from || cut->to == next->to);
        }
        return false;
    }
    if (const auto* const denial = fact.As<VoteDenied>()) {
        const VoteDenied& other = *later.As<VoteDenied>();
        return fact.peer == later.peer && fact.term == later.term &&
               denial->is_pre_vote == other.is_pre_vote;
    }
    if (const auto* const removal = fact.As<Overwritten>())
        return fact.peer == later.peer && removal->reason == later.As<Overwritten>()->reason;
    if (fact.Is<Campaigned>())
        return fact.term == later.term && *fact.As<Campaigned>() == *later.As<Campaigned>();
    if (fact.Is<SnapshotInstalled>()) return fact.last_index == later.last_index;
    return fact.Is<VoteSplit>() ||
           (fact.Is<Voted, LeaderLearned, HeldBack>() && fact.term == later.term);
}

// A group is told at its last fact, so none reaches across one of `other_items`.
std::vector<FactGroup> GroupsOf(std::span<const Fact> facts,
                                std::span<const SummaryItem> other_items) {
    std::vector<FactGroup> groups;
    std::ptrdiff_t interval_start = 0;
    for (const Fact& fact : facts) {
        const auto joins = [&](const FactGroup& earlier) {
            const auto is_between = [&](const SummaryItem& item) {
                return !item.is_optional() && earlier.front().event < item.event &&
                       item.event < fact.event;
            };
            return BelongTogether(earlier.front(), fact) &&
                   std::ranges::none_of(other_items, is_between);
        };
        auto group = std::find_if(groups.begin() + interval_start, groups.end(), joins);
        // Do not merge two crashes across another action, whose picture may show the first.
        if (fact.Is<facts::Crashed>() && group != groups.end() && group + 1 != groups.end() &&
            groups.back().front().Is<facts::Reported, facts::Acted>())
            group = groups.end();
        if (group != groups.end()) {
            group->push_back(fact);
            continue;
        }
        if (BeginsInterval(fact)) interval_start = std::ssize(groups);
        groups.push_back({fact});
    }
    return groups;
}

// Builds the item of one group. The item starts with the generic text of `DescribeFact`; the
// `Refine` overload for the kind of fact adjusts it, and returns false if the group needs no item.
class GroupTeller {
  public:
    GroupTeller(const SummaryContext& context, const FactGroup& group)
        : context_(context), group_(group), fact_(group.back()) {
        for (const Fact& part : group) {
            if (!part.Is<facts::VoteSplit>()) AddServers(fact_, part);
        }
    }

    [[nodiscard]] std::optional<SummaryItem> Tell() {
        const FactText text = DescribeFact(fact_);
        item_ = {.weight = kResult,
                 .event = fact_.event,
                 .title = TitleOfFact(fact_),
                 .brief = text.sentence,
                 .reason = text.explanation};
        if (fact_.is_anomaly() || fact_.Is<facts::Violated>()) {
            item_.weight = kFailure;
            Explain();
            // The item of a stale read has the details.
            const auto is_its_read = [&](const Fact& other) {
                return other.is_stale_read() && other.at == fact_.at;
            };
            if (Violates(fact_, Property::kLinearizability) && Earlier(is_its_read) != nullptr)
                item_.brief = _("Linearizability was violated.");
            return item_;
        }
        if (IsOverBeforeOpening()) return {};
        if (!std::visit([&](const auto& body) { return this->Refine(body); }, fact_.body))
            return {};
        return item_;
    }

  private:
    using enum SummaryItem::Weight;

    [[nodiscard]] LocalizedText Say(const MsgId& text, FormatArgs args = {}) const {
        return SayOf(fact_, text, args);
    }
    // Appends the reason to the sentence, so that it is never left out.
    void Explain() { item_.brief = JoinSentences(item_.brief, std::exchange(item_.reason, {})); }
    // Marks `servers` only if the picture shows logs; the ring already shows roles and votes.
    void NoteInLogs(std::vector<NodeId> servers, LocalizedText label) {
        if (context_.shows_logs) item_.mark = NoteOn(std::move(servers), std::move(label));
    }
    void Arrows(std::vector<NodeId> from, std::vector<NodeId> to, LocalizedText label) {
        if (from.empty() || to.empty()) return;
        item_.mark = ArrowBetween({.servers = std::move(from)}, {.servers = std::move(to)},
                                  std::move(label));
    }
    // Marks an arrow from `client` to the fact's server, except on the ring, which draws clients.
    void ArrowFrom(ClientId client, LocalizedText label) {
        if (!context_.shows_logs || fact_.servers.size() != 1) return;
        item_.mark =
            ArrowBetween({.clients = {client}}, {.servers = fact_.servers}, std::move(label));
    }
    void ArrowTo(ClientId client, LocalizedText label) {
        ArrowFrom(client, std::move(label));
        if (item_.mark) std::swap(item_.mark->targets, item_.mark->arrow_targets);
    }
    // Returns the last fact before the group that passes `test`, or null.
    [[nodiscard]] const Fact* Earlier(const std::function<bool(const Fact&)>& test) const {
        const Fact* found = nullptr;
        for (const Fact& other : context_.facts) {
            if (other.event < group_.front().event && test(other)) found = &other;
        }
        return found;
    }
    [[nodiscard]] const Fact* ElectionOf(Term term) const {
        for (const Fact& other : context_.facts) {
            if (other.Is<facts::Elected>() && other.term == term) return &other;
        }
        return nullptr;
    }
    [[nodiscard]] EventId OwnElection() const {
        const Fact* const election = Earlier([&](const Fact& other) {
            return other.Is<facts::Elected>() && Contains(fact_.servers, other.server());
        });
        return election != nullptr ? election->event : 0;
    }
    // Whether the fact belongs to the initial election, that of term 1.
    [[nodiscard]] bool IsOfOpening() const {
        return fact_.term <= 1 && ElectionOf(1) != nullptr &&
               Earlier(&Fact::Is<facts::Elected>) == nullptr;
    }

    // Whether the fact belongs to a fault that has ended before any server has done anything.
    [[nodiscard]] bool IsOverBeforeOpening() const {
        using namespace facts;
        const auto* const action = fact_.As<Acted>();
        if (!fact_.Is<Crashed, Restarted>() &&
            (action == nullptr || !action->command.Is<Cut, Isolate, Partition, Heal>()))
            return false;
        const auto first = std::ranges::find_if(context_.facts, &Fact::Is<Campaigned, Requested>);
        if (!context_.shows_logs || first == context_.facts.end() || first->term != 1 ||
            first->event < fact_.event)
            return false;
        const Cluster state = context_.states.Before(first->event);
        return !state.network().has_cuts() &&
               std::ranges::all_of(state.servers(), [](const Server& server) {
                   return server.up() && server.node().current_term() == 0;
               });
    }

    template <class Other>
    bool Refine(const Other& /*body*/) {
        return false;
    }

    // ---- Actions ----

    // Whether `command` only sets up something that another item describes.
    [[nodiscard]] bool IsStaging(const Command& command) const {
        if (const auto* const drop = command.As<Drop>()) {
            return std::ranges::any_of(context_.facts, [&](const Fact& other) {
                return other.Is<facts::Crashed>() && other.at == fact_.at &&
                       other.server() == drop->selector.filter.from;
            });
        }
        if (command.Is<Hold, Release>()) {
            return std::ranges::none_of(context_.facts, MayFollowFromHold);
        }
        return command.Is<Register, Retry, Load, RandomFaults>();
    }
    // A fault gets no step of its own if the picture would show only empty logs.
    [[nodiscard]] SummaryItem::Weight WeightOfFault() const {
        return context_.shows_logs && !context_.HasEntriesToShow(context_.states.After(fact_.event))
                   ? kAside
                   : kContext;
    }
    bool Refine(const facts::Acted& action) {
        const Command& command = action.command;
        if (ReportedNodeEvent<SnapshotTaken>(fact_) != nullptr) return RefineSnapshot();

        if (IsStaging(command)) return false;
        item_.weight = command.Is<Partition, Isolate, Pause, Wipe>() ? WeightOfFault() : kAside;
        if (const auto* const request = command.As<ChangeMembers>()) {
            const auto* const change = ReportedNodeEvent<ChangeJudged>(fact_);
            if (change != nullptr && change->verdict != ChangeVerdict::kAccepted) {
                item_.weight = kResult;
                return true;
            }
            item_.brief = DescribeAction(command).text;
            return !request->has_waited;
        }
        if (const auto* const cut = command.As<Cut>()) {
            if (group_.size() > 1) DescribeOneWayCuts();
            if (!context_.shows_logs) item_.weight = kContext;
            return !CutsOnlyReplies(*cut);
        }
        if (const auto* const heal = command.As<Heal>()) {
            item_.undoes = fact_.needs;
            return context_.states.Before(fact_.event).network().has_cuts() &&
                   !(heal->link && CutsOnlyReplies(*heal->link));
        }
        if (const auto* const split = command.As<Partition>(); split && split->sides.size() == 2) {
            const bool is_first = split->sides[0].size() <= split->sides[1].size();
            item_.brief = Say(_("A partition separated {first} from {second}."),
                              {{"first", NamesOfServers(split->sides[is_first ? 0 : 1])},
                               {"second", NamesOfServers(split->sides[is_first ? 1 : 0])}});
        } else if (command.Is<Drop, Duplicate>()) {
            return RefineMessageFault(/*is_lost=*/command.Is<Drop>());
        } else if (command.Is<Pause, Resume>() && action.effect) {
            item_.brief = Say(command.Is<Pause>() ? _("{server} paused.") : _("{server} resumed."));
        }
        return true;
    }
    bool RefineMessageFault(bool is_lost) {
        const std::vector<Message> messages = context_.states.MessagesOf(
            fact_.event, is_lost ? MessageFate::kDropped : MessageFate::kDuplicated);
        // The loss of a client's reply has an item of its own.
        if (messages.empty())
            return !is_lost ||
                   fact_.As<facts::Acted>()->command.As<Drop>()->selector.filter.client_type !=
                       ClientMessageType::kReply;
        const Message& first = messages.front();
        std::set<NodeId> receivers;
        for (const Message& message : messages) {
            if (message.from != first.from || TypeOf(message) != TypeOf(first)) return true;
            receivers.insert(message.to);
        }
        const std::vector<NodeId> to(receivers.begin(), receivers.end());
        item_.brief = Say(is_lost ? _("{from}'s {message} to {to} was dropped.")
                                  : _("{from}'s {message} to {to} was duplicated."),
                          {{"from", PrintServer(first.from)},
                           {"to", NamesOfServers(to)},
                           {"message", NameOf(TypeOf(first))}});
        // The fault gets a mark and more weight only if the run has no other fault.
        const auto is_other_fault = [&](const Fact& other) {
            return other.is_action() && !other.Is<facts::Requested>() &&
                   !other.Is(facts::Acted::Kind::kHold) && other.event != fact_.event;
        };
        if (!context_.shows_logs || std::ranges::any_of(context_.facts, is_other_fault))
            return true;
        item_.weight = kRoutine;
        Arrows({first.from}, to,
               Say(is_lost ? _("{message} lost") : _("duplicated", "an arrow"),
                   {{"message", NameOf(TypeOf(first))}}));
        item_.mark->is_lost = is_lost;
        return true;
    }
    void DescribeOneWayCuts() {
        std::vector<LocalizedText> links;
        for (const Fact& part : group_) {
            const Cut& cut = *part.As<facts::Acted>()->command.As<Cut>();
            links.emplace_back(PrintServer(cut.from) + " → " + PrintServer(cut.to));
        }
        item_.title = _("Links are cut");
        item_.brief = Say(_("The links {links} were cut."), {{"links", JoinWithAnd(links)}});
    }
    bool Refine(const facts::Crashed& crash) {
        const auto tells_loss = [&](const Fact& restart) {
            return restart.needs == fact_.event && !IsPlainFault(restart);
        };
        if (std::ranges::any_of(context_.facts, tells_loss)) item_.reason = {};
        item_.weight = item_.reason.empty() ? WeightOfFault() : kResult;
        item_.undoes = OwnElection();
        if (!crash.how.graceful && !crash.how.after_failed_write)
            item_.brief = Say(_("{servers} crashed."));
        Explain();
        if (item_.weight == kContext && context_.shows_logs && !fact_.has_changed_rules &&
            IsPlainFault(fact_) &&
            context_.states.After(fact_.event).server(fact_.server()).node().log().last_index() > 0)
            item_.reason = _("A crash does not erase the log, which is on disk.");
        return true;
    }
    bool Refine(const facts::Restarted& restart) {
        if (restart.forgotten_vote != NodeId{})
            item_.mark = NoteOn(fact_.servers, _("votedFor lost"));
        item_.weight = item_.reason.empty() ? kAside : kResult;
        // If the server has lost state, that matters more than a picture of it being down.
        if (item_.reason.empty()) item_.undoes = fact_.needs;
        Explain();
        const Cluster state = context_.states.After(fact_.event);
        const Index last = state.server(fact_.server()).node().log().last_index();
        const Index committed = state.simulation().safety_monitor.committed_log().last_index();
        if (item_.weight != kAside || group_.size() > 1 || last >= committed) return true;
        item_.weight = kContext;
        const FormatArg missing{"entries", EntriesByIndex(last + 1, committed)};
        item_.sentence = Say(_("{server} restarted as a follower, without {entries}."), {missing});
        NoteInLogs(fact_.servers, _("behind", "a log"));
        return true;
    }
    bool Refine(const facts::Requested& request) {
        item_.weight = kMinor;
        item_.title = Say(_("{client} asks to read"), {{"client", PrintClient(request.client)}});
        return fact_.entries.empty();
    }

    // ---- Elections ----

    bool Refine(const facts::Campaigned& campaign) {
        if (campaign.is_repetition || (IsOfOpening() && !is_only_election())) return false;
        // Of several failed elections in a row, mention only the first.
        const Fact* const previous = Earlier([](const Fact& other) {
            return other.Is<facts::Campaigned>() || BeginsInterval(other);
        });
        const Fact* const election = ElectionOf(fact_.term);
        if (previous != nullptr && previous->Is<facts::Campaigned>() && election == nullptr)
            return false;
        const Cluster state = context_.states.After(fact_.event);
        // `TellHopelessCandidates` covers a candidate that cannot reach a majority.
        if ((election == nullptr || campaign.is_pre_vote) &&
            WhyNoWin(state.simulation(), fact_.server()).cause == StallCause::kMinority)
            return false;
        const bool is_undecided = std::ranges::none_of(context_.facts, [&](const Fact& other) {
            return other.Is<facts::Elected, facts::VoteSplit>() && other.event > fact_.event;
        });
        item_.weight = context_.shows_logs || is_undecided ? kMinor : kRound;
        const auto leader =
            context_.states.Before(fact_.event).server(fact_.server()).node().leader();
        if (campaign.reason == RoleReason::kTransfer) {
            item_.weight = kMajor;
            item_.title = Say(_("{server} gets TimeoutNow"));
            item_.brief =
                Say(_("The leader's TimeoutNow made {server} start an election at once."));
            if (leader && context_.shows_logs)
                Arrows({*leader}, fact_.servers, LocalizedText("TimeoutNow"));
        } else if (campaign.is_pre_vote) {
            item_.reason = DescribeFact(fact_).reason;
        } else if (campaign.reason != RoleReason::kPreVoteWon) {
            item_.brief = Say(_("{servers} timed out and started an election for term {term}."));
            if (fact_.term == 1) item_.reason = _("A candidate votes for itself.");
            if (leader) ExplainTimeout(campaign, *leader, state);
        }
        return true;
    }
    // The candidate had followed `leader`.
    void ExplainTimeout(const facts::Campaigned& campaign, NodeId leader, const Cluster& state) {
        const bool is_reached = IsRunning(state.simulation(), leader) &&
                                Reaches(state.simulation(), leader, fact_.server());
        if (group_.size() == 1 && !is_reached && campaign.reason == RoleReason::kElectionTimeout) {
            item_.brief = Say(_("Without heartbeats from {leader}, {server} timed out and started "
                                "an election for term {term}."),
                              {{"leader", PrintServer(leader)}});
        }
        // If the leader has not failed, nothing else explains why it is about to be deposed.
        const bool is_healthy = state.server(leader).up() &&
                                state.server(leader).node().role() == Role::kLeader &&
                                ReachesMajority(state.simulation(), leader);
        if (!is_healthy) return;
        item_.weight = context_.shows_logs ? kAside : kContext;
        if (campaign.reason == RoleReason::kManualCampaign)
            item_.brief =
                Say(_("A forced timeout made {servers} start an election for term {term}."));
    }
    [[nodiscard]] bool is_only_election() const {
        return context_.tells_rounds && !context_.shows_logs;
    }
    // Describes the group with one sentence for each distinct `key`.
    template <class Key>
    [[nodiscard]] LocalizedText SentencesBy(Key key) const {
        std::vector<Fact> merged;
        for (const Fact& part : group_) {
            const auto same = std::ranges::find(merged, key(part), key);
            same == merged.end() ? merged.push_back(part) : AddServers(*same, part);
        }
        LocalizedText text;
        for (const Fact& part : merged) text = JoinSentences(text, DescribeFact(part).sentence);
        return text;
    }
    bool Refine(const facts::Voted& /*vote*/) {
        const Fact* const election = ElectionOf(fact_.term);
        const bool is_asked_again = std::ranges::any_of(context_.facts, [&](const Fact& other) {
            return other.term == fact_.term && IsRememberedVote(other) &&
                   Contains(fact_.servers, other.server());
        });
        item_.weight = is_asked_again ? kResult : kRound;
        item_.brief = SentencesBy([](const Fact& vote) { return vote.peer; });
        if (!fact_.has_changed_rules) item_.reason = _("A server votes only once in a term.");
        const auto is_pre_vote = [](const Fact& other) {
            return other.Is<facts::Campaigned>() && other.As<facts::Campaigned>()->is_pre_vote;
        };
        return is_asked_again || (is_only_election() && Earlier(is_pre_vote) == nullptr &&
                                  (election == nullptr ? Earlier(&Fact::Is<facts::Voted>) == nullptr
                                                       : election->event > fact_.event));
    }
    // Whether `denial` rests on a vote that its server had cast before a restart.
    [[nodiscard]] bool IsRememberedVote(const Fact& denial) const {
        const auto* const body = denial.As<facts::VoteDenied>();
        if (body == nullptr || body->verdict != VoteVerdict::kAlreadyVoted) return false;
        bool has_voted = false;
        for (const Fact& other : context_.facts) {
            if (other.event > denial.event || other.servers != denial.servers) continue;
            has_voted |= other.Is<facts::Voted>() && other.term == denial.term;
            if (has_voted && other.Is<facts::Restarted>()) return true;
        }
        return false;
    }
    bool Refine(const facts::VoteDenied& denial) {
        const auto verdict_of = [](const Fact& part) {
            return part.As<facts::VoteDenied>()->verdict;
        };
        const auto is_notable = [&](const Fact& part) {
            return IsRememberedVote(part) || (verdict_of(part) != VoteVerdict::kAlreadyVoted &&
                                              verdict_of(part) != VoteVerdict::kStaleTerm);
        };
        const Fact* const election = ElectionOf(fact_.term);
        const Fact* const previous = Earlier([&](const Fact& other) {
            return BeginsInterval(other) ||
                   (other.Is<facts::VoteDenied>() && other.peer == fact_.peer && is_notable(other));
        });
        if ((election != nullptr && election->server() == fact_.peer) ||
            (previous != nullptr && !BeginsInterval(*previous)) ||
            std::ranges::none_of(group_, is_notable))
            return false;
        if (denial.is_pre_vote) item_.weight = kRound;
        // After the first refused candidate of an interval, further ones add little.
        const Fact* const refusal = Earlier([&](const Fact& other) {
            return BeginsInterval(other) || (other.Is<facts::VoteDenied>() && is_notable(other));
        });
        if (refusal != nullptr && !BeginsInterval(*refusal)) item_.weight = kMinor;
        item_.brief = SentencesBy([](const Fact& part) {
            const facts::VoteDenied& one = *part.As<facts::VoteDenied>();
            return std::pair(one.verdict, one.candidate_last < one.own_last);
        });
        NoteInLogs(fact_.servers, Say(_("no vote for {peer}")));
        const auto is_alike = [&](const Fact& part) {
            return *part.As<facts::VoteDenied>() == denial;
        };
        if (denial.is_pre_vote || denial.verdict != VoteVerdict::kLogBehind ||
            !std::ranges::all_of(group_, is_alike) || denial.candidate_last >= denial.own_last)
            return true;
        item_.sentence =
            Say(denial.candidate_last.index == 0
                    ? _("{servers} refused to vote for {peer}, whose log was empty: last term 0 "
                        "against {own}.")
                : denial.candidate_last.term < denial.own_last.term
                    ? _("{servers} refused to vote for {peer}, whose log ended in an earlier term: "
                        "{theirs} against {own}.")
                    : _("{servers} refused to vote for {peer}, whose log lacked entry {index}."),
                {{"theirs", denial.candidate_last.term},
                 {"own", denial.own_last.term},
                 {"index", denial.own_last.index}});
        return true;
    }
    bool Refine(const facts::VoteSplit& /*split*/) {
        if (context_.shows_logs) item_.weight = kRound;
        item_.brief = Say(group_.size() == 1
                              ? _("{servers} split the votes, so term {term} had no leader.")
                              : _("The vote was split in {n} terms, of which the last was {term}."),
                          {{"n", group_.size()}});
        AwaitCounts();
        return std::ranges::none_of(
            group_, [&](const Fact& part) { return ElectionOf(part.term) != nullptr; });
    }
    // Moves the item of a split vote to when the candidates have counted the last replies, unless
    // something else happens first.
    void AwaitCounts() {
        const auto next = std::ranges::find_if(context_.facts, [&](const Fact& other) {
            return other.event > fact_.event &&
                   (BeginsInterval(other) || other.Is<facts::Campaigned>());
        });
        const EventId limit = next == context_.facts.end()
                                  ? context_.last_event
                                  : context_.states.Before(next->first_event).last_event();
        const auto is_of_election = [&](const InFlightMessage* sent) {
            const MessageType type = TypeOf(sent->message);
            return sent->message.term == fact_.term &&
                   (type == MessageType::kRequestVote || type == MessageType::kRequestVoteReply);
        };
        const Cluster state = context_.states.First(fact_.event, limit, [&](const Cluster& now) {
            return std::ranges::none_of(now.network().InFlight(), is_of_election);
        });
        item_.event = state.last_event();
        if (!fact_.has_changed_rules) item_.reason = _("A server votes only once in a term.");
    }
    bool Refine(const facts::Elected& election) {
        const RoleChanged& change = election.change;
        if (!election.miscounted.empty() || change.won_without_majority()) {
            item_.weight = kFailure;
            return true;
        }
        const bool has_violation = context_.facts.back().Is<facts::Violated>();
        if (context_.shows_logs && IsOfOpening() &&
            !Violates(context_.facts.back(), Property::kElectionSafety))
            return false;
        item_.weight = has_violation && !context_.shows_logs ? kResult : kMajor;
        item_.sentence = item_.brief;
        item_.brief = Say(_("{server} won term {term}."));
        item_.reason = DescribeFact(fact_).reason;
        if (change.outgoing_voter_count == 0) {
            // A ring shows all voters, and has little room beside a server. After a log, a bare
            // count would seem to be about its last entry.
            item_.mark = NoteOn(fact_.servers,
                                Say(context_.shows_logs ? _("{server} got {count} of {all} votes")
                                    : change.vote_count == 1 ? _("{count} of {all} votes")
                                                             : _("{count} votes"),
                                    {{"count", change.vote_count}, {"all", change.voter_count}}));
        }
        const Cluster state = context_.states.After(fact_.event);
        const Log& log = state.server(fact_.server()).node().log();
        const Log& committed = state.simulation().safety_monitor.committed_log();
        std::vector<NodeId> different;
        for (const NodeId id : state.server(fact_.server()).node().configuration().voters) {
            if (state.Has(id) && state.server(id).node().log().last() != log.last())
                different.push_back(id);
        }
        if (!different.empty() && log.last().term < fact_.term) {
            // Omit the list of voters, or the reason would seem to explain the missing votes.
            item_.sentence = {};
            item_.reason = Say(different.size() == 1
                                   ? _("{others}'s log differed from the new leader's.")
                                   : _("The logs of {others} differed from the new leader's."),
                               {{"others", ListOfServers(different)}});
        }
        if (!election.other_leaders.empty()) {
            item_.reason = {};
            item_.sentence =
                Say(_("{server} was elected leader of term {term}, while {others} had not stepped "
                      "down."),
                    {{"others", ListOfServers(election.other_leaders)}});
        } else if (context_.HasEntriesToShow(committed) && log.Matches(committed.last())) {
            item_.sentence = Say(
                _("{server} was elected leader of term {term}, and had every committed entry."));
        }
        return true;
    }
    bool Refine(const facts::LeaderLearned& /*news*/) {
        item_.weight = kRound;
        item_.reason = _("Each heartbeat resets a follower's election timer.");
        const ClusterOptions options = context_.states.After(fact_.event).options();
        if (fact_.has_changed_rules || options.node != NodeOptions{}) item_.reason = {};
        return is_only_election();
    }
    bool Refine(const facts::SteppedDown& step_down) {
        item_.undoes = OwnElection();
        item_.mark = NoteOn(fact_.servers, _("steps down"));
        if (step_down.change.reason != RoleReason::kHigherTerm) return true;
        item_.reason = {};
        const Fact* const election = ElectionOf(fact_.term);
        if (election != nullptr && fact_.peer == NodeId{}) {
            item_.weight = election->event > fact_.event ? kAside
                           : context_.shows_logs         ? kContext
                                                         : kMajor;
            item_.sentence = item_.brief;
            item_.brief = Say(_("{server} stepped down."));
        } else if (fact_.peer != NodeId{}) {
            item_.sentence =
                Say(_("{server} learned of term {term}, which {peer} had reached by timing out "
                      "repeatedly, and had to step down."));
        } else {
            item_.weight = context_.shows_logs ? kContext : kMajor;
        }

        for (const Message& message :
             context_.states.MessagesOf(fact_.event, MessageFate::kDelivered)) {
            if (message.term != fact_.term) continue;
            Arrows({message.from}, fact_.servers,
                   Say(IsReply(TypeOf(message)) ? _("reply of term {term}")
                                                : _("request of term {term}")));
            if (election == nullptr && fact_.peer == NodeId{} &&
                TypeOf(message) == MessageType::kRequestVote) {
                item_.brief = Say(_("{server} stepped down on seeing term {term}, which "
                                    "{candidate} had started."),
                                  {{"candidate", PrintServer(message.from)}});
            }
        }
        return true;
    }

    // ---- Logs ----

    bool Refine(const facts::Committed& committed) {
        const auto entry = std::find_if(
            fact_.entries.rbegin(), fact_.entries.rend(),
            [](const NamedEntry& one) { return one.content.configuration() != nullptr; });
        if (entry == fact_.entries.rend()) return false;
        const Index index = entry->id.index;
        const Configuration& now = *entry->content.configuration();
        const Cluster before = context_.states.Before(fact_.event);
        const Configuration& old = before.server(fact_.server()).node().committed_configuration();
        const auto say = [&](const MsgId& text) {
            return Say(text, {{"old", NamesOfServers(now.outgoing_voters)},
                              {"voters", NamesOfServers(now.voters)},
                              {"learners", NamesOfServers(now.learners)}});
        };
        // A leader counts only the copies of an entry of its own term (§5.4.2).
        if (entry->id.term == before.server(fact_.server()).node().current_term())
            item_.mark = BoxAroundCounted(committed.commit, index, index);
        if (now.joint()) {
            item_.title = _("Joint consensus");
            item_.brief = Say(_("{server} committed the joint configuration."));
            if (fact_.has_changed_rules || !IsOnMajority(before, fact_.server(), index))
                return true;
            item_.sentence =
                say(_("{server} committed the joint configuration with a majority of "
                      "the old voters ({old}) and of the new ({voters})."));
        } else if (old.joint() || old.voters != now.voters) {
            item_.title = TitleOfChange(old.joint() ? old.outgoing_voters : old.voters, now.voters);
            item_.brief = say(_("{server} committed the new configuration (voters: {voters})."));
        } else {
            item_.weight = kMinor;
            item_.title = _("The learners change");
        }
        return true;
    }
    bool Refine(const facts::HeldBack& held_back) {
        // An entry that an earlier leader has committed is not at risk, so it needs no item.
        if (held_back.is_committed || fact_.last_index == 0) return false;
        const Cluster state = context_.states.After(fact_.event);
        const Log& log = state.server(fact_.server()).node().log();
        if (state.IsCommitted(log, fact_.last_index)) return false;
        // The fact relies on matchIndex, which a changed rule or a lost disk can make wrong.
        if (!IsOnMajority(state, fact_.server(), fact_.last_index)) return false;
        if (log.TermAt(fact_.last_index) <= context_.last_given_term &&
            std::ranges::none_of(context_.facts, [&](const Fact& other) {
                return other.is_action() && other.event > fact_.event;
            }))
            return false;
        item_.mark = BoxAroundCopies(state, fact_.server(), fact_.last_index, fact_.last_index);
        return true;
    }
    bool Refine(const facts::Overwritten& removal) {
        item_.reason = {};
        if (fact_.is_about_noops()) item_.weight = kRoutine;
        const bool is_alike = std::ranges::all_of(group_, [&](const Fact& part) {
            return part.first_index == fact_.first_index && part.last_index == fact_.last_index &&
                   part.entries == fact_.entries;
        });
        if (!is_alike) item_.brief = Say(_("{servers} deleted log entries."));
        if (removal.reason != LogReason::kConflict) return true;
        const Log old_log =
            context_.states.Before(fact_.event).server(group_.back().server()).node().log();
        // A server that resumes can append entries and lose them before any picture shows them.
        if (old_log.last_index() < fact_.last_index) return true;
        const Cluster state = context_.states.After(fact_.event);
        const bool is_named = is_alike && fact_.first_index == fact_.last_index &&
                              fact_.entries.size() == 1 &&
                              fact_.entries[0].content.command() != nullptr;
        const FormatArg lost{"entry", is_named ? fact_.entries[0].Name() : LocalizedText()};
        item_.title =
            Say(is_named ? _("{peer} overwrites {entry}") : _("{peer} repairs {servers}"), {lost});
        item_.mark = BoxAround({}, 1, 0, Say(is_named ? _("was {entry}") : _("replaced"), {lost}));
        for (const Fact& part : group_) {
            const Index last = state.server(part.server()).node().log().last_index();
            for (const NodeId id : part.servers)
                ExtendBox(*item_.mark, id, part.first_index, std::min(part.last_index, last));
        }
        if (is_alike) {
            DescribeLoss(*group_.front().As<facts::Overwritten>(), old_log);
        } else {
            item_.brief =
                Say(_("{peer} replaced the conflicting entries of {servers} with its own."));
        }
        return true;
    }
    // `log` is the follower's log before the entries were removed.
    void DescribeLoss(const facts::Overwritten& removal, const Log& log) {
        const auto say = [&](const MsgId& text) {
            return Say(text,
                       {{"entries", context_.NameEntries(log, fact_.first_index, fact_.last_index)},
                        {"index", fact_.first_index}});
        };
        item_.brief = say(_("{peer} overwrote {entries} on {servers}."));
        if (!removal.was_committed) return;
        if (*removal.was_committed) {
            item_.weight = kFailure;
            item_.sentence = say(_(
                "{peer} overwrote {entries} on {servers}, although entry {index} was committed."));
            return;
        }
        if (const auto& retry = removal.committed_retry) {
            item_.sentence = JoinSentences(
                item_.brief,
                Say(_("A retry of {entry} was committed instead."), {{"entry", retry->Name()}}));
            return;
        }
        // A copy on another server can still be committed.
        if (context_.states.Last().IsCommitted(log, fact_.first_index)) return;
        item_.sentence = say(
            fact_.first_index != fact_.last_index
                ? _("{peer} overwrote {entries} on {servers}; those entries were never committed.")
            : removal.storing_majority.empty()
                ? _("{peer} overwrote {entries} on {servers}; that entry was never committed.")
                : _("{peer} overwrote {entries} on {servers}: a majority had stored that entry, "
                    "but it was never committed."));
    }
    bool RefineSnapshot() {
        const Index last = ReportedNodeEvent<SnapshotTaken>(fact_)->last_included.index;
        item_.brief = Say(_("{servers} replaced {entries} with a snapshot."),
                          {{"entries", EntriesByIndex(1, last)}});
        item_.reason = _("A snapshot keeps the resulting state instead of the commands.");
        item_.mark = BoxAround(fact_.servers, last, last, {});
        return true;
    }
    bool Refine(const facts::SnapshotInstalled& /*installation*/) {
        // A leader also sends its snapshot if it has not heard that the follower has the entries.
        const bool was_needed = std::ranges::none_of(group_, [&](const Fact& part) {
            const EntryId base =
                context_.states.After(part.event).server(part.server()).node().log().base();
            return context_.states.Before(part.event)
                .server(part.server())
                .node()
                .log()
                .Matches(base);
        });
        if (was_needed) {
            item_.sentence =
                Say(_("{peer} had discarded entries that {servers} needed, so it sent an "
                      "InstallSnapshot instead."));
        }
        item_.mark =
            BoxAround(fact_.servers, fact_.last_index, fact_.last_index, Say(_("from {peer}")));
        return true;
    }

    // ---- Clients ----

    bool Refine(const facts::Answered& answer) {
        const RequestEvent& reply = *answer.reply;
        const auto say = [&](const MsgId& text) {
            return Say(text, {{"client", PrintClient(reply.client)},
                              {"key", reply.operand},
                              {"value", QuoteKeyOrValue(reply.value.value_or(""))}});
        };
        if (fact_.servers.empty()) return true;
        if (reply.status != RequestStatus::kDone) {
            // The logs show what becomes of a write whose leader has failed.
            const bool has_failed = reply.status == RequestStatus::kFailed;
            if (has_failed && !reply.read_mode && reply.entry_id.index != 0) item_.weight = kMinor;
            if (has_failed) {
                item_.title = say(_("{client} gets no result"));
                // An arrow would claim that the request or a reply has arrived.
                NoteInLogs(fact_.servers, say(_("no result for {client}")));
            } else if (reply.status == RequestStatus::kRefused && reply.leader_hint) {
                item_.title = say(_("{server} redirects {client}"));
                MarkRedirect(reply);
            } else {
                item_.title = say(_("{server} rejects {client}"));
                ArrowTo(reply.client, _("rejected", "an arrow"));
            }
            return true;
        }
        if (!reply.read_mode) {
            item_.title = _("The duplicate is skipped");
            item_.reason = {};
            if (!fact_.has_changed_rules)
                item_.mark = BoxAround(fact_.servers, reply.entry_id.index, reply.entry_id.index,
                                       _("skipped", "a duplicate"));
            return reply.is_duplicate;
        }
        ArrowTo(reply.client, say(reply.value ? _("{key}={value}") : _("{key} not found")));
        if (reply.is_stale) {
            item_.weight = kFailure;
            Explain();
            return true;
        }
        item_.title =
            say(reply.value ? _("{client} reads {key}={value}") : _("{client} finds no {key}"));
        item_.reason =
            Say(answer.used_lease ? _("{server} relied on its lease, and asked no other server.")
                : reply.read_mode >= ReadMode::kValidated
                    ? _("{server} answered from its own state, without asking another server.")
                    : MsgId());
        // If a write of the key was committed during the read, the picture makes the result look
        // stale, so explain it.
        const Cluster state = context_.states.After(fact_.event);
        const Log& committed = state.simulation().safety_monitor.committed_log();
        for (Index index = std::max(reply.last_applied_entry.index + 1, committed.first_index());
             index <= committed.last_index(); ++index) {
            const LogCommand* const write = committed.At(index).command();
            const auto request =
                std::ranges::find(state.requests(), reply.request_id, &Request::id);
            if (write == nullptr || request == state.requests().end() ||
                write->operation.key != request->key || request->commit_index_at_creation >= index)
                continue;
            item_.reason = Say(_("The read had begun before {entries} was committed."),
                               {{"entries", context_.NameEntries(committed, index, index)}});
            Explain();
            break;
        }
        return true;
    }
    bool Refine(const facts::ExecutedTwice& /*execution*/) {
        item_.weight = kFailure;
        item_.mark =
            BoxAround(fact_.servers, fact_.last_index, fact_.last_index, _("executed again"));
        const Cluster state = context_.states.After(fact_.event);
        const Log& log = state.server(fact_.server()).node().log();
        if (fact_.last_index >= log.first_index() && fact_.last_index <= log.last_index() &&
            log.At(fact_.last_index).command() != nullptr &&
            log.At(fact_.last_index).command()->serial == 0)
            item_.reason = _("Without a session, a server cannot recognize a duplicate.");
        return true;
    }
    bool Refine(const facts::Waiting& waiting) {
        item_.title =
            Say(_("{client} must wait"), {{"client", PrintClient(waiting.operation.client)}});
        ArrowFrom(waiting.operation.client, _("no answer", "an arrow"));
        return true;
    }
    void MarkRedirect(const RequestEvent& reply) {
        ArrowTo(reply.client, About(*reply.leader_hint, _("try {server}")));
    }
    bool RefineRead(const ReadJudged& read) {
        const Cluster state = context_.states.After(fact_.event);
        const Node& node = state.server(fact_.server()).node();
        if (node.leading() == nullptr ||
            MajorityAgrees(node.configuration(), [&](NodeId id) { return id == node.id(); }))
            return false;
        const bool is_confirmed = read.reason == ReadReason::kConfirmed;
        std::vector<NodeId> followers;
        for (const Progress& progress : node.leading()->progress) {
            if (is_confirmed ? progress.acked_round >= read.round
                             : Reaches(state.simulation(), node.id(), progress.id))
                followers.push_back(progress.id);
        }
        item_.weight = is_confirmed ? kReplyRound : kRound;
        if (is_confirmed) {
            item_.title = _("A majority confirms");
            item_.brief = Say(_("Once {others} had replied, a majority had confirmed {server} "
                                "as leader, so it could serve a read."),
                              {{"others", NamesOfServers(followers)}});
            Arrows(followers, fact_.servers, _("heartbeat reply", "an arrow"));
            return !followers.empty();
        }
        item_.title = Say(_("{server} checks that it leads"));
        item_.brief =
            Say(_("To serve a read, {server} noted its commitIndex, and asked for a majority's "
                  "confirmation with a round of heartbeats."));
        Arrows(fact_.servers, followers, _("heartbeat", "an arrow"));
        return read.read_index == node.commit_index();
    }
    bool RefineRequest(const RequestEvent& request) {
        const auto say = [&](const MsgId& text) {
            return Say(text, {{"client", PrintClient(request.client)},
                              {"leader", PrintServer(request.leader_hint.value_or(NodeId{}))}});
        };
        const auto is_same = [&](const Fact& other) {
            return ReportedRequest(other, request.step) != nullptr;
        };
        if (Earlier(is_same) != nullptr) return false;
        if (request.step == RequestStep::kReplyInTransit) {
            item_.title = _("The reply is lost");
            item_.brief = say(_("{server}'s reply did not reach {client}."));
            ArrowTo(request.client, _("reply", "an arrow"));
            if (item_.mark) item_.mark->is_lost = true;
            return true;
        }
        const bool forwards = request.step == RequestStep::kForwarded;
        item_.title = say(forwards ? _("{server} forwards") : _("{server} redirects {client}"));
        item_.brief = say(
            forwards
                ? _("{server} was not the leader, and forwarded {client}'s request to {leader}.")
                : _("{server} was not the leader, and redirected {client} to {leader}."));
        forwards ? Arrows(fact_.servers, {*request.leader_hint}, say(_("{client}'s request")))
                 : MarkRedirect(request);
        // After a change of leader, a redirect is expected and needs no item.
        return Earlier([](const Fact& other) {
                   return other.Is<facts::Elected>() && other.term > 1;
               }) == nullptr;
    }

    // ---- Others ----

    bool Refine(const facts::Stalled& stalled) {
        const Fact* const previous = Earlier([](const Fact& other) {
            return other.Is<facts::Stalled>() ||
                   (other.is_action() && !other.Is<facts::Requested>());
        });
        // `IntervalReader` already reports a missing majority.
        return stalled.stall.cause > StallCause::kMinority &&
               stalled.stall.cause != StallCause::kCutOff &&
               (previous == nullptr || !previous->Is<facts::Stalled>());
    }
    bool Refine(const facts::Reported& /*report*/) {
        if (ReportedNodeEvent<SnapshotTaken>(fact_) != nullptr) return RefineSnapshot();
        if (const auto* const request = ReportedBody<RequestEvent>(fact_))
            return RefineRequest(*request);
        if (const auto* const change = ReportedNodeEvent<ChangeJudged>(fact_))
            return change->verdict != ChangeVerdict::kAccepted;
        if (const auto* const read = ReportedNodeEvent<ReadJudged>(fact_)) return RefineRead(*read);
        const auto* const observed = ReportedBody<ObservedEvent>(fact_);
        if (observed == nullptr || observed->state == ObservedServerState::kLeader) return true;
        const bool is_fault = observed->state >= ObservedServerState::kDown || observed->was_down;
        item_.weight = is_fault ? kContext : kMinor;
        return is_fault || observed->has_commit;
    }

    const SummaryContext& context_;
    const FactGroup& group_;
    Fact fact_;  // The last fact of the group, with the servers of all its facts.
    SummaryItem item_{};
};

}  // namespace

const Event* ReportedEvent(const Fact& fact) {
    if (const auto* const action = fact.As<facts::Acted>()) return action->effect.get();
    return fact.Is<facts::Reported>() ? fact.As<facts::Reported>()->event.get() : nullptr;
}

const RequestEvent* ReportedRequest(const Fact& fact, RequestStep step) {
    const auto* const request = ReportedBody<RequestEvent>(fact);
    return request != nullptr && request->step == step ? request : nullptr;
}

Annotation ArrowBetween(ScreenTargets from, ScreenTargets to, LocalizedText label) {
    return {.kind = Annotation::Kind::kArrow,
            .targets = std::move(from),
            .arrow_targets = std::move(to),
            .text = std::move(label)};
}

bool BeginsInterval(const Fact& fact) {
    if (fact.Is<facts::Requested>()) return fact.entries.empty();  // A read.
    return fact.is_action() || fact.Is<facts::Elected>() ||
           ReportedNodeEvent<SnapshotTaken>(fact) != nullptr;
}

LocalizedText TitleOfFact(const Fact& fact) {
    if (const auto* const violated = fact.As<facts::Violated>()) {
        return FormatText(_("{property} fails"),
                          {{"property", NamesOf(violated->violation.property)}});
    }
    for (const auto title_of : {TitleOfEvent, TitleAboutRoles, TitleAboutEntries}) {
        if (const MsgId title = title_of(fact); !title.empty()) return SayOf(fact, title);
    }
    if (const auto* const action = fact.As<facts::Acted>()) return TitleOfAction(*action);
    return LocalizedText(TimeText(fact.at));
}

std::vector<SummaryItem> ItemsOfFacts(const SummaryContext& context,
                                      std::span<const SummaryItem> other_items) {
    std::vector<SummaryItem> items;
    for (const FactGroup& group : GroupsOf(context.facts, other_items)) {
        if (auto item = GroupTeller(context, group).Tell()) items.push_back(*std::move(item));
    }
    return items;
}

}  // namespace raft::explain
