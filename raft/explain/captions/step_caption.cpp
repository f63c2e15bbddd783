// Collects the facts of a step, merges them, and chooses the main one and its reason.
#include "raft/explain/captions/step_caption.h"

#include <algorithm>
#include <functional>
#include <set>

#include "raft/base/text.h"
#include "raft/explain/events/translator.h"
#include "raft/explain/facts/fact.h"
#include "raft/sim/monitors/diagnosis.h"
#include "raft/sim/types/print.h"

namespace raft::explain {

namespace {

using StepFacts = std::vector<Fact>;

// The events (`after`, `last`].
struct StepEvents {
    EventId after = 0;
    EventId last = 0;

    // One action, such as `tick`, can have any number of events. Of the earlier ones, only the
    // milestones are examined.
    [[nodiscard]] EventId first_examined() const {
        return last - std::min(last - after, 2 * RoundTracker::kEventsMax) + 1;
    }
};

StepEvents EventsOfStep(const Cluster& cluster, StepSize size) {
    const RoundTracker& rounds = cluster.rounds();
    if (!cluster.position().is_quiescent) return {rounds.end().event, cluster.last_event()};
    return {rounds.start(size).event, rounds.end().event};
}

// ---- Collecting ----

// Adds what the state at the end of the step shows: the names of committed entries, which no longer
// change, and what is not on disk yet.
void CompleteFromState(Fact& fact, const Cluster& cluster) {
    if (!cluster.Has(fact.server())) return;
    const Server& server = cluster.server(fact.server());
    const Log& log = server.node().log();
    // A milestone omits entries that an earlier leader had committed. The caption includes them,
    // because this leader's commitIndex has only now passed them.
    if (auto* const committed = fact.As<facts::Committed>();
        committed != nullptr && committed->commit.from + 1 < fact.first_index) {
        fact.first_index = committed->commit.from + 1;
        fact.entries.clear();
        committed->configuration.reset();
    }
    if (fact.Is<facts::Committed, facts::CommitLearned, facts::Applied>() && !fact.is_anomaly() &&
        fact.entries.empty() && fact.last_index - fact.first_index < kNamedEntriesMax &&
        fact.first_index >= log.first_index() && fact.last_index <= server.node().commit_index() &&
        fact.last_index <= log.last_index() && cluster.violations().empty()) {
        for (Index index = fact.first_index; index <= fact.last_index; ++index) {
            const Entry& entry = log.At(index);
            if (!entry.is_bare()) fact.entries.push_back({{entry.term, index}, entry});
        }
    }
    // The leader may have committed more since it sent the entries.
    if (auto* const copy = fact.As<facts::Replicated>(); copy != nullptr && cluster.Has(fact.peer))
        copy->catches_up &= cluster.server(fact.peer).node().commit_index() <= log.last_index();
    if (auto* const message = fact.As<facts::Messaged>()) {
        const NodeId receiver = IsReply(message->type) ? fact.peer : fact.server();
        message->is_waiting =
            message->fate == MessageFate::kDelivered && cluster.server(receiver).paused();
    }
    if (!server.disk().has_pending_writes()) return;
    const DiskState& disk = server.disk().durable();
    const auto* const vote = fact.As<facts::Voted>();
    const auto* const campaign = fact.As<facts::Campaigned>();
    if ((vote != nullptr && !vote->is_pre_vote) ||
        (campaign != nullptr && !campaign->is_pre_vote)) {
        fact.is_unsaved = disk.hard_state.term < fact.term ||
                          (disk.hard_state.term == fact.term && !disk.hard_state.voted_for);
    } else if (fact.Is<facts::Appended, facts::Replicated, facts::SnapshotInstalled>()) {
        fact.is_unsaved = fact.last_index > disk.log.base().index &&
                          log.TermAt(fact.last_index).has_value() &&
                          disk.log.TermAt(fact.last_index) != log.TermAt(fact.last_index);
    }
}

// Returns the facts of `events`. A milestone has more detail than a plain fact, and replaces it.
StepFacts CollectFacts(const StepEvents& events, const FindEvent& find_event,
                       std::span<const Fact> milestones) {
    StepFacts found;
    std::set<EventId> told;
    for (auto one = std::ranges::upper_bound(milestones, events.after, {}, &Fact::event);
         one != milestones.end() && one->event <= events.last; ++one) {
        // Skip milestones that do not fit a step: a candidacy may represent later ones too, and a
        // catch-up would not merge with the plain facts of other followers.
        if (one->Is<facts::VoteSplit, facts::Campaigned, facts::Replicated, facts::Omitted>())
            continue;
        found.push_back(*one);
        told.insert({one->first_event, one->event});
    }
    AppendJudged append;
    std::set<EventId> inputs;  // The causes of what the servers did in this step.
    for (EventId id = events.first_examined(); id <= events.last; ++id) {
        const Event* const event = find_event(id);
        if (event == nullptr) continue;
        if (const auto* const judged = NodeEventAs<AppendJudged>(*event)) append = *judged;
        if (std::holds_alternative<NodeEvent>(event->body)) inputs.insert(event->cause);
        const bool is_setup =
            std::holds_alternative<CommandEvent>(event->body) && EventRank(*event) == 0;
        if (is_setup || told.contains(id)) continue;
        std::optional<Fact> fact = PlainFactOf(*event, append);
        // Omit a disk write that begins and ends within the step, since no picture showed it
        // pending. An instant write has the cause of its input, which may precede the step.
        const bool began_here = event->cause > events.after || inputs.contains(event->cause);
        if (fact && !(fact->Is<facts::Saved>() && began_here)) found.push_back(*std::move(fact));
    }
    std::ranges::stable_sort(found, {}, &Fact::event);
    return found;
}

// Adds a split vote to the step in which the candidates have counted all votes. Its milestone is
// earlier, when the last vote is cast, but the picture does not show the tie until now.
void AddSplitVote(StepFacts& step, const StepEvents& events, const Cluster& cluster,
                  std::span<const Fact> milestones) {
    const std::span past(milestones.begin(),
                         std::ranges::upper_bound(milestones, events.last, {}, &Fact::event));
    const auto latest = std::find_if(past.rbegin(), past.rend(), [](const Fact& fact) {
        return fact.Is<facts::VoteSplit, facts::Elected>();
    });
    if (latest == past.rend() || !latest->Is<facts::VoteSplit>()) return;
    Fact split = *latest;
    for (const Fact& fact : step) {
        if (fact.Is<facts::VotesArrived>() && fact.term == split.term)
            split.event = std::max(split.event, fact.event);
    }
    const auto is_awaited = [&](const InFlightMessage* in_flight) {
        const Message& message = in_flight->message;
        return TypeOf(message) == MessageType::kRequestVoteReply && message.term == split.term &&
               in_flight->arrival_time() && !in_flight->will_be_lost &&
               Reaches(cluster.simulation(), message.from, message.to);
    };
    const auto has_moved_on = [&](NodeId id) {
        return cluster.server(id).node().current_term() > split.term;
    };
    if (split.event <= events.after || std::ranges::any_of(split.servers, has_moved_on) ||
        std::ranges::any_of(cluster.network().InFlight(), is_awaited))
        return;
    std::set<std::pair<std::uint32_t, std::uint32_t>> tallies;
    for (const NodeId id : split.servers) {
        const Node& node = cluster.server(id).node();
        const std::vector<NodeId>& voters = node.configuration().voters;
        const bool has_tally = node.role() == Role::kCandidate &&
                               node.current_term() == split.term && !node.configuration().joint();
        const auto has_voted = [&](NodeId voter) {
            return has_tally && node.candidate_votes()->ResponseOf(voter) == VoteResponse::kYes;
        };
        tallies.emplace(std::ranges::count_if(voters, has_voted), voters.size() / 2 + 1);
    }
    if (tallies.size() == 1)
        split.body = facts::VoteSplit{tallies.begin()->first, tallies.begin()->second};
    step.push_back(std::move(split));
}

// ---- Merging ----

bool IsMessage(const Fact& fact, MessageFate fate) {
    return fact.Is<facts::Messaged>() && fact.As<facts::Messaged>()->fate == fate;
}

// REQUIRES: both are `Messaged`.
bool AreAboutSameMessages(const Fact& fact, const Fact& other) {
    return fact.peer == other.peer && fact.servers == other.servers &&
           fact.As<facts::Messaged>()->type == other.As<facts::Messaged>()->type &&
           fact.last_index == other.last_index;
}

bool AppendsNoopOnDemand(const Fact& fact) {
    return fact.Is<facts::Appended>() && IsNoopOnDemand(fact.As<facts::Appended>()->reason);
}

// Merges `later` into `fact` if it continues the same server's activity. Returns whether it did.
bool MergeSequel(Fact& fact, const Fact& later) {
    if (fact.body.index() != later.body.index() || fact.peer != later.peer ||
        fact.term != later.term)
        return false;
    if (auto* const votes = fact.As<facts::VotesArrived>()) {
        const facts::VotesArrived& more = *later.As<facts::VotesArrived>();
        if (votes->tally.is_pre_vote != more.tally.is_pre_vote) return false;
        votes->tally = more.tally;
        votes->denied_by.insert(votes->denied_by.end(), more.denied_by.begin(),
                                more.denied_by.end());
        std::ranges::sort(votes->denied_by);
        AddServers(fact, later);
        return true;
    }
    if (fact.servers != later.servers || fact.is_anomaly() || later.is_anomaly()) return false;
    if (fact.Is<facts::Acknowledged, facts::BackedOff>()) {
        fact = later;
        return true;
    }
    if (!fact.Is<facts::Appended, facts::Replicated, facts::CommitLearned, facts::Applied>() ||
        fact.last_index + 1 != later.first_index || fact.is_unsaved != later.is_unsaved ||
        AppendsNoopOnDemand(fact) || AppendsNoopOnDemand(later))
        return false;
    if (fact.Is<facts::CommitLearned>()) fact.body = later.body;
    fact.last_index = later.last_index;
    fact.entries.insert(fact.entries.end(), later.entries.begin(), later.entries.end());
    if (fact.last_index - fact.first_index >= kNamedEntriesMax) fact.entries.clear();
    AddServers(fact, later);
    return true;
}

// Merges a follower's learning of a commit with its applying of the same entries.
bool MergeApply(Fact& fact, const Fact& later) {
    auto* const learned = fact.As<facts::CommitLearned>();
    if (learned == nullptr || !later.Is<facts::Applied>() || fact.has_changed_rules ||
        fact.servers != later.servers || fact.first_index != later.first_index ||
        fact.last_index != later.last_index)
        return false;
    // Applying a configuration or a no-op leaves the state machine as it is.
    learned->is_applied = fact.entries.size() != 1 || fact.entries[0].content.command() != nullptr;
    return true;
}

bool MergeRivalVotes(Fact& fact, const Fact& later) {
    const auto is_plain_vote = [](const Fact& one) {
        return one.Is<facts::Voted>() && *one.As<facts::Voted>() == facts::Voted{} &&
               !one.is_unsaved;
    };
    if (!is_plain_vote(fact) || !is_plain_vote(later) || fact.term != later.term) return false;
    fact.body = facts::Voted{.rival_voters = later.servers, .rival = later.peer};
    return true;
}

// Requests that were all lost are told as lost. Otherwise their sending names every addressee,
// whether or not its link is cut, because the sender cannot tell.
bool MergeLoss(Fact& fact, const Fact& later) {
    if (!IsMessage(fact, MessageFate::kSent) || !IsMessage(later, MessageFate::kLost) ||
        !AreAboutSameMessages(fact, later) || IsReply(later.As<facts::Messaged>()->type) ||
        later.event < fact.event)
        return false;
    fact = later;
    return true;
}

// Tries to `merge` each fact into an earlier one, and removes it if that succeeds.
void MergeEach(StepFacts& step, bool (*merge)(Fact& fact, const Fact& later)) {
    StepFacts merged;
    for (Fact& later : step) {
        if (std::ranges::none_of(merged, [&](Fact& fact) { return merge(fact, later); }))
            merged.push_back(std::move(later));
    }
    step = std::move(merged);
}

// ---- Selecting ----

// Whether `other` is told in place of `fact`. Neither has been merged, so each is about one server.
bool GivesWayTo(const Fact& fact, const Fact& other) {
    // A manual action, such as delivering a message, is described by its effect alone.
    if (const auto* const action = fact.As<facts::Acted>()) {
        return !action->effect && &fact != &other &&
               DescribeAction(action->command).as_milestone == AsMilestone::kOmitted;
    }
    if (!other.Is<facts::Messaged>() || !AreAboutSameMessages(fact, other)) return false;
    // Tell the sending of a request, and the arrival or the loss of a reply.
    return IsReply(fact.As<facts::Messaged>()->type)
               ? IsMessage(fact, MessageFate::kSent) && other.event > fact.event
               : IsMessage(fact, MessageFate::kDelivered) && IsMessage(other, MessageFate::kSent);
}

void RemoveRedundant(StepFacts& step) {
    StepFacts kept;
    for (const Fact& fact : step) {
        if (!fact.Is<facts::Messaged, facts::Acted>() ||
            std::ranges::none_of(step, [&](const Fact& other) { return GivesWayTo(fact, other); }))
            kept.push_back(fact);
    }
    step = std::move(kept);
}

// How much a fact says about its step, in ascending order.
enum class Weight : std::uint8_t {
    kTraffic,      // Heartbeats and replies, which change nothing.
    kLostTraffic,  // This and the next include messages that wait for a paused server.
    kLostRequest,
    kAside,
    kSending,  // Entries were sent to a reachable server.
    kCount,
    kAnswer,
    kLearnedCommit,
    kLearnedLeader,
    kDenial,
    kVote,
    kRejection,
    kSendingSnapshot,
    kFollowerLog,
    kLeaderLog,
    kCandidacy,
    kLoss,
    kDecision,
    kStepDown,
    kOverwrite,
    kAction,
    kFailure,
};

Weight WeightOfReport(const Event& event) {
    const auto* const read = NodeEventAs<ReadJudged>(event);
    if (read != nullptr && read->reason == ReadReason::kConfirmed) return Weight::kDecision;
    // A wipe must outweigh its crash, whose text would say that the disk keeps its contents.
    const auto* const lifecycle = std::get_if<LifecycleEvent>(&event.body);
    if (lifecycle != nullptr && lifecycle->change == LifecycleChange::kWiped)
        return Weight::kFailure;
    // The picture now marks the client's write as overwritten, which no other fact explains.
    const auto* const request = std::get_if<RequestEvent>(&event.body);
    if (request != nullptr && request->step == RequestStep::kAnswered &&
        request->status == RequestStatus::kLost)
        return Weight::kLoss;
    const auto* const catch_up = NodeEventAs<CatchUpEvent>(event);
    if (catch_up != nullptr && catch_up->reason != CatchUpReason::kRoundBegun)
        return Weight::kAnswer;
    const int rank = EventRank(event);
    return rank >= 8 ? Weight::kDecision : rank >= 5 ? Weight::kAnswer : Weight::kAside;
}

Weight WeightOf(const Fact& fact, const Simulation& sim) {
    using namespace facts;
    if (const auto* const message = fact.As<Messaged>()) {
        const auto is_reached = [&](NodeId id) {
            return Reaches(sim, fact.peer, id) &&
                   !AreMessagesHeld(sim, fact.peer, id, Need::kAcknowledgement);
        };
        const bool is_routine =
            IsReply(message->type) ||
            (message->type == MessageType::kAppendEntries && fact.last_index == 0);
        if (message->fate == MessageFate::kLost || message->is_waiting)
            return is_routine ? Weight::kLostTraffic : Weight::kLostRequest;
        if (message->fate != MessageFate::kSent || std::ranges::none_of(fact.servers, is_reached))
            return Weight::kTraffic;
        if (message->type == MessageType::kInstallSnapshot) return Weight::kSendingSnapshot;
        return fact.last_index != 0 ? Weight::kSending : Weight::kTraffic;
    }
    if (const auto* const report = fact.As<Reported>()) return WeightOfReport(*report->event);
    if (fact.Is<Violated>() || fact.is_stale_read()) return Weight::kFailure;
    if (fact.is_action()) return Weight::kAction;
    if (fact.Is<Overwritten>()) return Weight::kOverwrite;
    if (fact.Is<SteppedDown>()) return Weight::kStepDown;
    if (fact.Is<Elected, Committed, VoteSplit>()) return Weight::kDecision;
    if (fact.Is<ExecutedTwice>() || fact.is_anomaly()) return Weight::kLoss;
    if (fact.Is<Campaigned>()) return Weight::kCandidacy;
    if (fact.Is<Appended>()) return Weight::kLeaderLog;
    if (fact.Is<Replicated, SnapshotInstalled>()) return Weight::kFollowerLog;
    if (fact.Is<AppendRejected, BackedOff>()) return Weight::kRejection;
    if (fact.Is<Voted>()) return Weight::kVote;
    // The election restriction says more about an election than the votes that are granted.
    if (const auto* const denial = fact.As<VoteDenied>())
        return denial->verdict == VoteVerdict::kLogBehind ? Weight::kRejection : Weight::kDenial;
    if (fact.Is<LeaderLearned>()) return Weight::kLearnedLeader;
    if (fact.Is<CommitLearned>()) return Weight::kLearnedCommit;
    if (fact.Is<Answered, HeldBack, Stuck, Waiting, CannotWin, Stalled, TermAdopted, Withdrew>())
        return Weight::kAnswer;
    return fact.Is<VotesCameLate>() ? Weight::kAside : Weight::kCount;
}

// Whether a caption tells `fact` even if it is not the main one.
bool IsNeverOmitted(const Fact& fact) {
    using namespace facts;
    if (const auto* const report = fact.As<Reported>()) {
        const auto* const change = NodeEventAs<LogChanged>(*report->event);
        return change != nullptr && change->is_truncation();
    }
    return fact.Is<Violated, SteppedDown, Overwritten, Crashed, Campaigned, Elected>() ||
           fact.is_stale_read() || AppendsNoopOnDemand(fact);
}

// ---- Wording ----

// Returns the client's event if `fact` is about a request, or else null.
const RequestEvent* RequestOf(const Fact& fact) {
    if (const auto* const answer = fact.As<facts::Answered>()) return answer->reply.get();
    const auto* const report = fact.As<facts::Reported>();
    return report != nullptr ? std::get_if<RequestEvent>(&report->event->body) : nullptr;
}

// Returns the sentence for several answers like that of `fact`. Empty unless `fact` ends a read or
// a write, and for a stale read, which is always told by itself.
MsgId SentenceForMany(const Fact& fact) {
    const RequestEvent* const reply = RequestOf(fact);
    if (reply == nullptr || reply->step != RequestStep::kAnswered || reply->operand.empty() ||
        reply->is_stale)
        return {};
    if (reply->status == RequestStatus::kDone) {
        return reply->read_mode ? _("{clients} got the results of {n} reads from {servers}.")
                                : _("{clients} heard from {servers} that {writes} had succeeded.");
    }
    if (reply->status == RequestStatus::kLost && !reply->read_mode) {
        return _(
            "{clients} got no acknowledgement for {writes}, which a later leader had "
            "overwritten on {servers}.");
    }
    return reply->status == RequestStatus::kFailed || reply->status == RequestStatus::kLost
               ? _("{clients} got no result for {n} requests.")
               : _("{clients} learned that {n} requests had been rejected.");
}

// REQUIRES: `answers` is not empty, and they have the same `SentenceForMany`.
FactText DescribeLikeAnswers(const StepFacts& answers) {
    FactText text = DescribeFact(answers.front());
    if (answers.size() == 1) return text;
    // Two reads are usually made to compare their values.
    if (const RequestEvent& reply = *RequestOf(answers.front());
        answers.size() == 2 && reply.read_mode && reply.status == RequestStatus::kDone)
        return {JoinSentences(text.sentence, DescribeFact(answers.back()).sentence)};
    Fact all;
    std::set<ClientId> clients;
    std::vector<LocalizedText> writes;
    for (const Fact& answer : answers) {
        AddServers(all, answer);
        clients.insert(RequestOf(answer)->client);
        writes.emplace_back(RequestOf(answer)->operand);
    }
    std::vector<LocalizedText> names;
    for (const ClientId client : clients) names.emplace_back(PrintClient(client));
    const auto list_or_count = [](const std::vector<LocalizedText>& items, const MsgId& count) {
        return items.size() <= kNamedEntriesMax ? JoinWithAnd(items)
                                                : FormatText(count, {{"n", items.size()}});
    };
    return {FormatText(SentenceForMany(answers.front()),
                       {{"clients", list_or_count(names, _("{n} clients"))},
                        {"servers", NamesOfServers(all.servers)},
                        {"writes", list_or_count(writes, _("{n} writes"))},
                        {"n", answers.size()}})};
}

// Describes the first fact of `step`. If that is an answer to a client, the text covers all answers
// of the step, with one sentence for each outcome.
FactText DescribeMainFact(const StepFacts& step) {
    if (SentenceForMany(step.front()).empty()) return DescribeFact(step.front());
    std::vector<StepFacts> outcomes;
    for (const Fact& fact : step) {
        if (SentenceForMany(fact).empty()) continue;
        auto same = std::ranges::find_if(outcomes, [&](const StepFacts& answers) {
            return SentenceForMany(answers.front()) == SentenceForMany(fact);
        });
        (same != outcomes.end() ? *same : outcomes.emplace_back()).push_back(fact);
    }
    FactText text = DescribeLikeAnswers(outcomes.front());
    for (const StepFacts& answers : std::span(outcomes).subspan(1))
        text.explanation = JoinSentences(text.explanation, DescribeLikeAnswers(answers).sentence);
    return text;
}

// "It knew of 2 of the 3 copies that it needed to commit entry 1." Empty unless `leader` waits for
// more copies of its own entry `index`, outside joint consensus.
LocalizedText DescribeMissingCopies(const Simulation& sim, NodeId leader, Index index) {
    const Node& node = sim.servers[leader].node();
    if (node.leading() == nullptr || index <= node.commit_index() ||
        node.log().TermAt(index) != node.current_term())
        return {};
    const auto has_copy = [&](NodeId id) { return AcknowledgedIndex(sim, leader, id) >= index; };
    const Configuration& configuration = node.configuration();
    if (configuration.joint() || MajorityAgrees(configuration, has_copy)) return {};
    return FormatText(
        _("It knew of {count} of the {needed} copies that it needed to commit entry {index}."),
        {{"index", index},
         {"count", std::ranges::count_if(configuration.voters, has_copy)},
         {"needed", configuration.voters.size() / 2 + 1}});
}

// Empty unless `server` has applied exactly its snapshot, and that has a few short values.
LocalizedText DescribeSnapshotState(const Server& server) {
    constexpr std::size_t kBytesMax = 40;
    const StateMachine& machine = server.state_machine();
    if (machine.last_applied() != server.node().log().base().index || machine.values().empty())
        return {};
    std::string state;
    for (const auto& [key, value] : machine.values()) {
        if (state.size() + key.size() + value.size() > kBytesMax) return {};
        state += (state.empty() ? "" : ", ") + QuoteKeyOrValue(key) + "=" + QuoteKeyOrValue(value);
    }
    return FormatText(_("The snapshot holds the result of these entries: {state}."),
                      {{"state", state}});
}

// Empty unless the latest entry of `leader` repeats an earlier one.
LocalizedText DescribeRetriedEntry(const Node& leader) {
    // A retry follows its original closely.
    constexpr Index kSearchedMax = 100;
    const Log& log = leader.log();
    const Index last = log.last_index();
    if (leader.leading() == nullptr || last < log.first_index()) return {};
    const LogCommand* const command = log.At(last).command();
    if (command == nullptr) return {};
    for (Index index = std::max(log.first_index(), last - std::min(last, kSearchedMax));
         index < last; ++index) {
        const LogCommand* const earlier = log.At(index).command();
        if (command->serial == 0 || earlier == nullptr || earlier->client != command->client ||
            earlier->serial != command->serial)
            continue;
        return FormatText(_("It is a retry of entry {index}, with the same serial number."),
                          {{"index", index}});
    }
    return {};
}

// Empty unless too few voters are up for a majority.
LocalizedText DescribeLostMajority(const Simulation& sim) {
    // The crashed server may not know the latest configuration.
    const auto log_end = [](const Server& server) { return server.node().log().last(); };
    const auto& servers = sim.servers.all();
    const Configuration& configuration =
        std::ranges::max_element(servers, {}, log_end)->node().configuration();
    const auto is_up = [&](NodeId id) { return sim.servers.Has(id) && sim.servers[id].up(); };
    if (configuration.voters.empty() || MajorityAgrees(configuration, is_up)) return {};
    // A server that lacks that configuration may still be elected under its own.
    const auto has_majority = [&](const Server& server) {
        const Configuration& own = server.node().configuration();
        return server.up() && !own.voters.empty() && MajorityAgrees(own, is_up);
    };
    if (std::ranges::any_of(servers, has_majority)) return {};
    const std::vector<NodeId>& old_voters = configuration.outgoing_voters;
    return FormatText(
        configuration.joint()
            ? _("That left {old} of {old_all} old voters and {count} of {all} new voters up, but "
                "a decision needs a majority of each.")
            : _("That left {count} of {all} voters up, but elections and commits need {needed}."),
        {{"count", std::ranges::count_if(configuration.voters, is_up)},
         {"all", configuration.voters.size()},
         {"old", std::ranges::count_if(old_voters, is_up)},
         {"old_all", old_voters.size()},
         {"needed", configuration.voters.size() / 2 + 1}});
}

// Returns a better reason than the general `reason` of `main`, if the state after the step has one.
LocalizedText ReasonInState(const Fact& main, const LocalizedText& reason, const Simulation& sim) {
    if (main.has_changed_rules || !sim.servers.Has(main.server())) return reason;
    const Node& node = sim.servers[main.server()].node();
    LocalizedText better;
    const auto* const action = main.As<facts::Acted>();
    if (const auto* const acknowledged = main.As<facts::Acknowledged>()) {
        better = DescribeMissingCopies(sim, main.peer, acknowledged->match_index);
    } else if (main.Is<facts::SnapshotInstalled>() ||
               (action != nullptr && action->effect &&
                NodeEventAs<SnapshotTaken>(*action->effect))) {
        better = DescribeSnapshotState(sim.servers[main.server()]);
    } else if (main.Is<facts::Committed>()) {
        if (node.log().TermAt(main.first_index).value_or(main.term) < main.term)
            better = _("An entry of the leader's own term commits all earlier entries with it.");
    } else if (main.Is<facts::Appended>() && main.last_index == node.log().last_index()) {
        better = DescribeRetriedEntry(node);
    } else if (main.Is<facts::Replicated>()) {
        const Index index = node.configuration_index();
        if (index >= main.first_index && index <= main.last_index && index > node.commit_index())
            better = _("A configuration takes effect at once, before it is committed.");
    } else if (main.Is<facts::Crashed>()) {
        better = DescribeLostMajority(sim);
    }
    return better.empty() ? reason : better;
}

// Whether `fact` is a result of the action `main` that is worth a sentence of its own.
bool IsConsequence(const Fact& fact, const Fact& main, const Simulation& sim) {
    const auto* const action = main.As<facts::Acted>();
    // The first report after an action only says that it was carried out.
    return action != nullptr && (action->effect || !fact.Is<facts::Reported>()) &&
           WeightOf(fact, sim) >= Weight::kAnswer;
}

// Describes the requests that ended without a result in `step`, unless its other text does. Such a
// write may still take effect, which the student cannot tell from the picture.
LocalizedText DescribeOtherErrors(const StepFacts& step, const Simulation& sim) {
    if (!SentenceForMany(step.front()).empty()) return {};
    StepFacts errors;
    for (const Fact& fact : std::span(step).subspan(1)) {
        const bool is_told = &fact == &step[1] && IsConsequence(fact, step.front(), sim);
        if (!is_told && !SentenceForMany(fact).empty() &&
            RequestOf(fact)->status == RequestStatus::kFailed)
            errors.push_back(fact);
    }
    return errors.empty() ? LocalizedText() : DescribeLikeAnswers(errors).sentence;
}

// Returns `StepCaption::details`. `text` is that of the first fact of `step`.
LocalizedText DetailsOf(const FactText& text, const StepFacts& step, const Simulation& sim) {
    LocalizedText others;
    for (const Fact& fact : std::span(step).subspan(1)) {
        // An action outweighs its consequences, of which the main one must not go untold.
        const bool is_consequence = &fact == &step[1] && IsConsequence(fact, step.front(), sim);
        if (!IsNeverOmitted(fact) && !is_consequence) continue;
        const FactText other = DescribeFact(fact);
        // The explanation of a crash names the entries that it has lost.
        others = JoinSentences(
            others, fact.Is<facts::Crashed>() ? other.WithExplanation() : other.sentence);
    }
    const Fact& main = step.front();
    others = JoinSentences(others, DescribeOtherErrors(step, sim));
    // The reason of an overwrite includes its explanation.
    if (main.Is<facts::Overwritten>() && !text.reason.empty())
        return JoinSentences(text.reason, others);
    if (!text.explanation.empty() || !others.empty())
        return JoinSentences(text.explanation, others);
    const LocalizedText reason = ReasonInState(main, text.reason, sim);
    // Counted in English, so that every language says the same.
    const std::string whole = JoinSentences(text.sentence, reason).english();
    return SplitWords(whole).size() <= StepCaption::kWordsMax ? reason : LocalizedText();
}

// Lets the sentence of `main` omit the names that its reason or a count can replace.
void ShortenLists(Fact& main, const Cluster& cluster) {
    if (auto* const election = main.As<facts::Elected>(); election && !main.has_changed_rules)
        election->voters.clear();
    // "Did not reach all followers" would be ambiguous.
    if (!cluster.Has(main.peer) || !cluster.Knows(Knowledge::kInternals) ||
        IsMessage(main, MessageFate::kLost))
        return;
    std::vector<NodeId> others = cluster.server(main.peer).node().configuration().Members();
    std::erase(others, main.peer);
    const auto is_follower = [&](NodeId id) {
        return cluster.Has(id) && cluster.server(id).node().role() == Role::kFollower;
    };
    main.has_all_followers = main.servers == others && std::ranges::all_of(others, is_follower);
}

// Counts the heartbeat timers that sent a message. A leader that has just sent entries to every
// follower skips its heartbeat.
int CountHeartbeats(const StepEvents& events, const FindEvent& find_event) {
    int count = 0;
    EventId timer_event = 0;
    for (EventId id = events.first_examined(); id <= events.last; ++id) {
        const Event* const event = find_event(id);
        if (event == nullptr) continue;
        const auto* const fired = std::get_if<TimerFired>(&event->body);
        if (fired != nullptr && fired->timer == Timer::kHeartbeat) timer_event = id;
        if (timer_event != 0 && event->cause == timer_event &&
            std::holds_alternative<MessageEvent>(event->body)) {
            count += 1;
            timer_event = 0;
        }
    }
    return count;
}

// Empty unless a message that others could pass has arrived in the step.
LocalizedText DescribeLateArrival(const StepEvents& events, const FindEvent& find_event) {
    for (EventId id = events.first_examined(); id <= events.last; ++id) {
        const Event* const event = find_event(id);
        const auto* const transit = event ? std::get_if<MessageEvent>(&event->body) : nullptr;
        if (transit != nullptr && transit->is_reordered &&
            transit->fate == MessageFate::kDelivered) {
            return FormatText(
                _("This was the delayed message, which {server} had sent {time} earlier."),
                {{"server", PrintServer(transit->message.from)},
                 {"time", DurationText(event->at - transit->sent_at)}});
        }
    }
    return {};
}

// Describes a step that has no facts, if it ends with a timer.
LocalizedText DescribeSilentTimer(const Simulation& sim, const StepEvents& events,
                                  const FindEvent& find_event) {
    const Event* const event = events.last > events.after ? find_event(events.last) : nullptr;
    const auto* const fired = event ? std::get_if<TimerFired>(&event->body) : nullptr;
    if (fired == nullptr) return {};
    if (fired->timer != Timer::kHeartbeat) return DescribeInAllLanguages(*event);
    // See `Node::RequestReplacesHeartbeat`.
    const bool has_followers =
        sim.servers[*event->server].node().configuration().Members().size() > 1;
    return About(*event->server,
                 has_followers ? _("{server} skipped a heartbeat, which would only have repeated "
                                   "the request that it had just sent.")
                               : _("{server}'s heartbeat timer expired, and no message was due."));
}

}  // namespace

IndexRange EntriesNamedBy(const Fact& fact) {
    const auto only = [](Index index) { return IndexRange{index, index}; };
    if (const auto* const rejection = fact.As<facts::AppendRejected>())
        return only(rejection->prev_log.index);
    if (const auto* const retry = fact.As<facts::BackedOff>()) return only(retry->next_index);
    if (const auto* const reply = fact.As<facts::Acknowledged>()) return only(reply->match_index);
    if (fact.last_index > 0 || fact.entries.empty()) return {fact.first_index, fact.last_index};
    return {fact.entries.front().id.index, fact.entries.back().id.index};
}

LocalizedText StepCaption::ElapsedText() const {
    if (elapsed == 0 && heartbeat_count == 0) return {};
    // `DurationText` truncates to this resolution, and a nonzero time must not be shown as 0.
    constexpr Micros kResolution = 100;
    const std::string time = DurationText(elapsed == 0 ? 0 : std::max(elapsed, kResolution));
    return FormatText(heartbeat_count == 0   ? _("+{time}")
                      : heartbeat_count == 1 ? _("+{time} · 1 heartbeat")
                                             : _("+{time} · {n} heartbeats"),
                      {{"time", time}, {"n", heartbeat_count}});
}

bool HiddenCommands::Covers(const Fact& fact) const {
    const RequestEvent* const request = RequestOf(fact);
    return request != nullptr && request->request_id <= last_setup_request;
}

void NameEntriesByIndex(Fact& fact) {
    using namespace facts;
    if (!fact.Is<Messaged, Replicated, Committed, CommitLearned, Applied, HeldBack, Stuck,
                 Overwritten, Crashed>() ||
        fact.entries.empty())
        return;
    if (fact.last_index == 0) {
        fact.first_index = fact.entries.front().id.index;
        fact.last_index = fact.entries.back().id.index;
    }
    fact.entries.clear();
}

std::vector<Fact> FactsOfStep(const Cluster& cluster, StepSize size, const FindEvent& find_event,
                              std::span<const Fact> milestones) {
    const StepEvents events = EventsOfStep(cluster, size);
    StepFacts step = CollectFacts(events, find_event, milestones);
    for (Fact& fact : step) CompleteFromState(fact, cluster);
    RemoveRedundant(step);
    AddSplitVote(step, events, cluster, milestones);
    for (const auto merge : {MergeSequel, MergeApply, MergeServers, MergeRivalVotes, MergeLoss})
        MergeEach(step, merge);
    std::ranges::stable_sort(step, std::greater(), [&](const Fact& fact) {
        return WeightOf(fact, cluster.simulation());
    });
    // Of several violations, the badge and the frame in the logs show the latest.
    const auto latest =
        std::find_if(step.rbegin(), step.rend(), std::mem_fn(&Fact::Is<facts::Violated>));
    if (latest != step.rend() && step.front().Is<facts::Violated>())
        std::rotate(step.begin(), std::prev(latest.base()), latest.base());
    return step;
}

StepCaption DescribeStep(const Cluster& cluster, StepSize size, const FindEvent& find_event,
                         std::span<const Fact> milestones, std::optional<HiddenCommands> hidden) {
    const Simulation& sim = cluster.simulation();
    const StepEvents events = EventsOfStep(cluster, size);
    const RoundTracker& rounds = cluster.rounds();
    const StepBoundary& start = cluster.position().is_quiescent ? rounds.start(size) : rounds.end();
    const bool is_over =
        cluster.position().is_quiescent && (size == StepSize::kInput || rounds.has_ended());
    const Micros end_time = is_over ? rounds.end().at : cluster.now();
    StepCaption caption{.elapsed = end_time - start.at,
                        .heartbeat_count = CountHeartbeats(events, find_event)};
    StepFacts step = FactsOfStep(cluster, size, find_event, milestones);
    if (hidden) {
        std::erase_if(step, [&](const Fact& fact) { return hidden->Covers(fact); });
        std::ranges::for_each(step, NameEntriesByIndex);
    }
    if (step.empty()) {
        caption.details = DescribeSilentTimer(sim, events, find_event);
        return caption;
    }
    Fact& main = step.front();
    ShortenLists(main, cluster);
    const FactText text = DescribeMainFact(step);
    caption.event = main.event;
    caption.entries = EntriesNamedBy(main);
    caption.is_idle = WeightOf(main, sim) <= Weight::kLostRequest;
    if (caption.is_idle && size == StepSize::kRound && caption.heartbeat_count > 0) {
        caption.details = text.sentence;
        return caption;
    }
    caption.sentence = text.sentence;
    if (!caption.is_idle) {
        caption.details = DetailsOf(text, step, sim);
    } else if (sim.network.empty() && sim.clients.in_transit_count() == 0) {
        caption.details = _("No message is in flight.");
    }
    caption.details = JoinSentences(DescribeLateArrival(events, find_event), caption.details);
    return caption;
}

LocalizedText ScriptTextOfStep(const Cluster& cluster, const FindEvent& find_event) {
    if (cluster.rounds().effect() != RoundTracker::Effect::kAction) return {};
    const Event* const event = find_event(cluster.rounds().end().event);
    const auto* const say = event != nullptr ? std::get_if<SayEvent>(&event->body) : nullptr;
    return say != nullptr ? say->text : LocalizedText();
}

}  // namespace raft::explain
