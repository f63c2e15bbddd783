// Reads facts from single events, and merges facts that differ only in their servers.
#include "raft/explain/facts/fact.h"

#include <algorithm>
#include <concepts>

#include "raft/explain/events/event_rank.h"
#include "raft/sim/commands/client_commands.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/message_commands.h"
#include "raft/sim/commands/setup_commands.h"

namespace raft::explain {

namespace {

facts::Acted::Kind KindOfAction(const Command& command) {
    using Kind = facts::Acted::Kind;
    if (command.Is<SetOption>()) return Kind::kSetting;
    if (command.Is<Drop, Duplicate>()) return Kind::kMessageFault;
    if (command.Is<Cut, Partition, Isolate>()) return Kind::kCut;
    const auto* const heal = command.As<Heal>();
    return heal != nullptr && !heal->link ? Kind::kHeal : Kind::kOther;
}

// Names the entries of `fact` if they are few. `entries` begin at the index `first`.
void NameEntries(Fact& fact, const Entries& entries, Index first) {
    if (fact.last_index - fact.first_index >= kNamedEntriesMax) return;
    for (Index index = std::max(first, fact.first_index);
         index <= fact.last_index && index - first < entries.size(); ++index) {
        const Entry& entry = entries[index - first];
        if (!entry.is_bare()) fact.entries.push_back({{entry.term, index}, entry});
    }
}

// The overloads of `PlainFactOf`.
struct FactReader {
    using Result = std::optional<Fact>;

    const Event& event;
    const AppendJudged& append;

    [[nodiscard]] Fact With(NodeId peer, facts::Body body, Term term = 0) const {
        Fact fact = FactAt(event, std::move(body), term);
        fact.peer = peer;
        return fact;
    }
    // For what the event's server has learned about `other`.
    [[nodiscard]] Fact Concerning(NodeId other, facts::Body body, Term term = 0) const {
        Fact fact = With(*event.server, std::move(body), term);
        fact.servers = {other};
        return fact;
    }
    static Fact InRange(Index first, Index last, Fact fact) {
        fact.first_index = first;
        fact.last_index = last;
        return fact;
    }
    [[nodiscard]] Result Report() const { return FactAt(event, ReportOf(event)); }
    [[nodiscard]] Result ReportIf(bool matters) const { return matters ? Report() : std::nullopt; }

    Result operator()(const RoleChanged& change) const {
        if (change.reason == RoleReason::kStarted || change.reason == RoleReason::kGiven) return {};
        if (change.to == Role::kLeader) return FactAt(event, facts::Elected{change}, change.term);
        if (change.to != Role::kFollower) {
            return FactAt(event, facts::Campaigned{change.reason, change.to == Role::kPreCandidate},
                          change.term);
        }
        if (change.from == Role::kLeader)
            return FactAt(event, facts::SteppedDown{change}, change.term);
        if (change.reason == RoleReason::kPreVoteLost) return Report();
        return change.from == Role::kFollower ? Result() : FactAt(event, facts::Withdrew{});
    }
    Result operator()(const TermChanged& change) const {
        if (!change.sender) return {};
        return FactAt(event, facts::TermAdopted{}, change.to);
    }
    Result operator()(const LeaderChanged& change) const {
        if (!change.leader || change.leader == event.server) return {};
        return With(*change.leader, facts::LeaderLearned{}, change.term);
    }
    Result operator()(const VoteJudged& vote) const {
        const auto [candidate, term, candidate_last] = vote.candidacy;
        const EntryId own_last = vote.voter_state.last_log_id;
        if (vote.verdict == VoteVerdict::kGranted)
            return With(candidate, facts::Voted{vote.is_pre_vote, candidate_last < own_last}, term);
        facts::VoteDenied denial{vote.verdict, vote.is_pre_vote};
        if (vote.verdict == VoteVerdict::kLogBehind) {
            denial.candidate_last = candidate_last;
            denial.own_last = own_last;
        }
        return With(candidate, denial, term);
    }
    Result operator()(const VoteCounted& count) const {
        if (count.voter == event.server) return {};
        if (count.verdict == CountVerdict::kNotCandidate)
            return Concerning(count.voter, facts::VotesCameLate{});
        if (count.verdict != CountVerdict::kCounted) return Report();
        Fact fact = Concerning(count.voter, facts::VotesArrived{count}, count.term);
        if (!count.granted) fact.servers.swap(fact.As<facts::VotesArrived>()->denied_by);
        return fact;
    }
    Result operator()(const AppendJudged& judged) const {
        using enum AppendVerdict;
        const AppendVerdict verdict = judged.verdict;
        if (verdict == kStaleTerm) {
            return With(judged.leader, facts::AppendRejected{verdict, {}, judged.current_term},
                        judged.term);
        }
        if (verdict != kTooShort && verdict != kConflict)
            return ReportIf(judged.appended_count == 0 && EventRank(event) > 0);
        return With(judged.leader,
                    facts::AppendRejected{verdict, judged.prev_log, judged.own_term_at_prev},
                    judged.term);
    }
    Result operator()(const LogChanged& change) const {
        using enum LogReason;
        const LogReason reason = change.reason;
        if (reason == kGiven || reason == kCompacted || reason == kInstalled) return {};
        if (change.is_truncation() || reason == kKept || !event.ground_truth) return Report();
        Fact fact = InRange(change.first_changed_index, change.last_changed_index,
                            FactAt(event, facts::Appended{reason}, change.last_term));
        if (reason == kReplicated) {
            fact.body = facts::Replicated{append.prev_log.index,
                                          fact.first_index <= append.leader_commit &&
                                              append.leader_commit <= fact.last_index};
            fact.peer = append.leader;
            fact.term = append.term;
        }
        NameEntries(fact, event.ground_truth->entries, event.ground_truth->first_index);
        return fact;
    }
    Result operator()(const ProgressJudged& progress) const {
        using enum ProgressReason;
        if (progress.reason == kBackedOff)
            return Concerning(progress.follower, facts::BackedOff{progress.next_index});
        // An acknowledgement of an empty log gives the leader no new information.
        if ((progress.reason == kAccepted || progress.reason == kInstalled) &&
            progress.match_index > 0)
            return Concerning(progress.follower, facts::Acknowledged{progress.match_index});
        return ReportIf(progress.reason == kLost || progress.reason == kChunkStored);
    }
    Result operator()(const CommitAdvanced& commit) const {
        if (commit.reason == CommitReason::kGiven || commit.reason == CommitReason::kSnapshot)
            return {};
        if (commit.reason == CommitReason::kOwnLog) return Report();
        const ServerMask miscounted = event.ground_truth ? event.ground_truth->miscounted_mask : 0;
        return InRange(commit.from + 1, commit.to,
                       commit.is_by_leader()
                           ? FactAt(event, facts::Committed{commit, miscounted}, commit.entry_term)
                           : With(append.leader, facts::CommitLearned{append.leader_commit}));
    }
    Result operator()(const ConfigurationChanged& change) const {
        return ReportIf(change.reason == ConfigurationReason::kReturned);
    }
    Result operator()(const SnapshotJudged& snapshot) const {
        if (snapshot.verdict != SnapshotVerdict::kInstalled) return Report();
        return InRange(1, snapshot.last_included.index,
                       With(snapshot.leader, facts::SnapshotInstalled{}, snapshot.term));
    }
    Result operator()(const ProposalJudged& proposal) const { return ReportIf(!proposal.accepted); }
    Result operator()(const AppliedEvent& applied) const {
        if (applied.restored_snapshot) return {};
        if (applied.skipped()) return Report();
        return InRange(applied.index, applied.index,
                       FactAt(event, facts::Applied{applied.index > applied.commit_index}));
    }
    Result operator()(const PersistEvent& write) const {
        return write.is_durable ? FactAt(event, facts::Saved{}) : Result();
    }
    Result operator()(const MessageEvent& transit) const {
        using enum MessageFate;
        const Message& message = transit.message;
        if (transit.fate != kSent && transit.fate != kDelivered && transit.fate != kLost) return {};
        const MessageType type = TypeOf(message);
        Fact fact = With(message.from, facts::Messaged{type, transit.fate, transit.loss_reason},
                         IsReply(type) ? 0 : message.term);
        fact.servers = {message.to};
        if (IsReply(type)) std::swap(fact.servers.front(), fact.peer);
        const auto* const request = std::get_if<AppendEntries>(&message.body);
        if (request == nullptr || request->entries.empty()) return fact;
        // A trace need not say which entries a message had.
        if (event.hide_reasons) return Report();
        fact.first_index = request->prev_log.index + 1;
        fact.last_index = request->prev_log.index + request->entries.size();
        NameEntries(fact, request->entries, fact.first_index);
        return fact;
    }
    Result operator()(const RequestEvent& request) const {
        if (request.step != RequestStep::kAnswered || request.operand.empty() ||
            request.status == RequestStatus::kLost)
            return ReportIf(request.step != RequestStep::kAppended);
        return FactAt(
            event, facts::Answered{{request.client, request.operand, request.read_mode.has_value()},
                                   std::make_shared<const RequestEvent>(request)});
    }
    Result operator()(const CommandEvent& action) const {
        const Command& command = action.command;
        if (const auto* const read = command.As<GetValue>())
            return FactAt(event, facts::Requested{command, read->client.value_or(ClientId{1})});
        const auto* const write = command.As<ClientCommand>();
        if (write == nullptr) return FactAt(event, facts::Acted{KindOfAction(command), command});
        const LogCommand content{write->operation, write->client.value_or(ClientId{1})};
        Fact fact = FactAt(event, facts::Requested{command, content.client});
        fact.entries = {{.content = {.payload = std::make_shared<const Payload>(content)}}};
        if (write->to) fact.servers = {*write->to};
        return fact;
    }
    Result operator()(const LifecycleEvent& lifecycle) const {
        if (lifecycle.change == LifecycleChange::kRestarted)
            return FactAt(event, facts::Restarted{});
        if (lifecycle.change != LifecycleChange::kCrashed) return Report();
        return InRange(lifecycle.unsaved.first_index, lifecycle.unsaved.last_index,
                       FactAt(event, facts::Crashed{lifecycle}));
    }
    Result operator()(const ViolationEvent& violation) const {
        return FactAt(event, facts::Violated{violation});
    }
    Result operator()(const StallEvent& stall) const {
        return FactAt(event, facts::Stalled{stall});
    }
    template <class Other>
    Result operator()(const Other& /*body*/) const {
        return ReportIf(EventRank(event) > 0);
    }
};

}  // namespace

bool Fact::Is(facts::Acted::Kind kind) const {
    return Is<facts::Acted>() && As<facts::Acted>()->kind == kind;
}

bool Fact::is_action() const {
    if (const auto* const note = As<facts::Noted>())
        return note->kind == facts::Noted::Kind::kSetup;
    return Is<facts::Acted, facts::Requested, facts::Crashed, facts::Restarted>();
}

bool Fact::is_anomaly() const {
    if (const auto* const vote = As<facts::Voted>())
        return vote->is_log_behind || vote->first_choice != NodeId{};
    if (const auto* const commit = As<facts::Committed>()) return commit->miscounted_mask != 0;
    if (const auto* const learned = As<facts::CommitLearned>()) return learned->is_unfounded;
    if (const auto* const applied = As<facts::Applied>()) return applied->is_early;
    return Is<facts::Misplaced>();
}

bool Fact::is_stale_read() const {
    return Is<facts::Answered>() && As<facts::Answered>()->reply->is_stale;
}

bool Fact::commits_configuration() const {
    return Is<facts::Committed>() && std::ranges::any_of(entries, [](const NamedEntry& entry) {
               return entry.content.configuration() != nullptr;
           });
}

bool Fact::is_about_noops() const {
    const auto is_noop = [](const NamedEntry& entry) { return entry.content.is_noop(); };
    return !entries.empty() && std::ranges::all_of(entries, is_noop);
}

Fact FactAt(const Event& event, facts::Body body, Term term) {
    Fact fact{.body = std::move(body),
              .first_event = event.id,
              .event = event.id,
              .cause = event.cause,
              .at = event.at,
              .term = term,
              .has_changed_rules = !event.bugs.empty() || event.hide_reasons};
    if (event.server) fact.servers = {*event.server};
    return fact;
}

facts::Reported ReportOf(const Event& event) {
    return {std::make_shared<const Event>(event)};
}

std::optional<Fact> PlainFactOf(const Event& event, const AppendJudged& append) {
    return VisitBody(event, FactReader{event, append});
}

void AddServers(Fact& fact, const Fact& later) {
    for (const NodeId server : later.servers) {
        const auto place = std::ranges::lower_bound(fact.servers, server);
        if (place == fact.servers.end() || *place != server) fact.servers.insert(place, server);
    }
    fact.event = later.event;
    fact.at = later.at;
    fact.has_changed_rules |= later.has_changed_rules;
}

bool MergeServers(Fact& fact, const Fact& later) {
    const auto has_same_body = [&]<class Kind>(const Kind& body) {
        if constexpr (std::equality_comparable<Kind>) return body == *later.As<Kind>();
        return false;
    };
    if (fact.body.index() != later.body.index() || fact.peer != later.peer ||
        fact.term != later.term || fact.first_index != later.first_index ||
        fact.last_index != later.last_index || fact.is_unsaved != later.is_unsaved ||
        fact.entries != later.entries || !std::visit(has_same_body, fact.body))
        return false;
    AddServers(fact, later);
    return true;
}

}  // namespace raft::explain
