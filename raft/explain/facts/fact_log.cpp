// Follows the servers, entries and requests of a run, and records its facts.
#include "raft/explain/facts/fact_log.h"

#include <algorithm>
#include <variant>

#include "raft/explain/events/translator.h"
#include "raft/sim/commands/client_commands.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/manual_commands.h"
#include "raft/sim/commands/message_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/types/print.h"

namespace raft::explain {

namespace {

// How many requests, entries and terms a log remembers.
constexpr std::size_t kRememberedMax = 64;
// A leader is said to be stuck after this many rounds of heartbeats.
constexpr int kStuckRounds = 3;

template <class T>
void Remember(std::vector<T>& items, T item) {
    if (items.size() == kRememberedMax) items.erase(items.begin());
    items.push_back(std::move(item));
}

// Like `Remember`, but makes room by forgetting an item that `is_settled`, if there is one.
template <class T>
void RememberOpen(std::vector<T>& items, T item, bool T::*is_settled) {
    const auto settled = std::ranges::find(items, true, is_settled);
    if (items.size() == kRememberedMax && settled != items.end()) items.erase(settled);
    Remember(items, std::move(item));
}

// Returns the entries of the ground truth of `event`, up to `last`.
std::vector<NamedEntry> EntriesOfGroundTruth(const Event& event, Index last) {
    std::vector<NamedEntry> entries;
    if (!event.ground_truth) return entries;
    Index index = event.ground_truth->first_index;
    for (const Entry& entry : event.ground_truth->entries) {
        if (index > last) break;
        entries.push_back({{entry.term, index++}, entry});
    }
    return entries;
}

bool GroundTruthHas(const Event& event, const NamedEntry& entry) {
    if (!event.ground_truth || entry.id.index < event.ground_truth->first_index) return false;
    const Index offset = entry.id.index - event.ground_truth->first_index;
    const Entries& entries = event.ground_truth->entries;
    return offset < entries.size() && entries[offset] == entry.content;
}

}  // namespace

// ---- Writing ----

Fact FactLog::PlainFact(const Event& event) const {
    std::optional<Fact> fact = PlainFactOf(event, last_append_);
    RAFT_CHECK(fact.has_value());
    return *std::move(fact);
}

bool FactLog::AwaitsEffect(const Event& event) const {
    return undescribed_command_ != 0 && milestones_.back().at == event.at;
}

void FactLog::MakeRoom(std::vector<Fact>& list) const {
    const auto outcome = std::ranges::max_element(milestones_, {}, [](const Fact& fact) {
        return fact.Is<facts::Violated>()      ? 3
               : fact.is_stale_read()          ? 2
               : fact.Is<facts::Overwritten>() ? 1
                                               : 0;
    });
    auto first = std::ranges::upper_bound(list, outcome == milestones_.end() ? 0 : outcome->event,
                                          {}, &Fact::event);
    // If the outcome is in the last quarter, omitting from the first half cannot remove it.
    if (first - list.begin() > std::ssize(list) * 3 / 4) first = list.begin();
    const auto last = first + (list.end() - first) / 2 - 1;
    *last = {.body = facts::Omitted{},
             .first_event = first->first_event,
             .event = last->event,
             .at = last->at};
    list.erase(first, last);
}

Fact& FactLog::Write(Fact fact) {
    if (milestones_.size() == kMilestonesMax) MakeRoom(milestones_);
    revision_ += 1;
    undescribed_command_ = 0;
    return milestones_.emplace_back(std::move(fact));
}

Fact& FactLog::WriteMinorFact(Fact fact) {
    constexpr std::size_t kMinorFactsMax = 10 * kMilestonesMax;
    if (minor_facts_.size() == kMinorFactsMax) MakeRoom(minor_facts_);
    return minor_facts_.emplace_back(std::move(fact));
}

Fact& FactLog::WriteEffect(const Event& event, Fact fact) {
    if (AwaitsEffect(event)) {
        Fact& action = milestones_.back();
        fact.first_event = action.first_event;
        if (fact.Is<facts::Reported>() && action.Is<facts::Acted>()) {
            action.As<facts::Acted>()->effect = fact.As<facts::Reported>()->event;
            fact.body = std::move(action.body);
        }
        milestones_.pop_back();
    }
    return Write(std::move(fact));
}

void FactLog::Add(const Event& event) {
    const auto report = [&] { WriteEffect(event, FactAt(event, ReportOf(event))); };
    if (const auto* const message = std::get_if<MessageEvent>(&event.body)) {
        AddMessage(event, *message);
    } else if (const auto* const node_event = std::get_if<NodeEvent>(&event.body)) {
        AddNodeEvent(event, *node_event);
    } else if (const auto* const fired = std::get_if<TimerFired>(&event.body)) {
        if (fired->timer == Timer::kElection) AddElectionTimeout(event, fired->why_no_win);
        if (fired->timer == Timer::kHeartbeat) {
            AddStuckEntries(event, fired->why_no_commit);
            AddWaitingRequests(event, *fired);
        }
    } else if (const auto* const request = std::get_if<RequestEvent>(&event.body)) {
        AddRequest(event, *request);
    } else if (const auto* const applied = std::get_if<AppliedEvent>(&event.body)) {
        AddApplied(event, *applied);
    } else if (const auto* const command = std::get_if<CommandEvent>(&event.body)) {
        AddCommand(event, *command);
    } else if (const auto* const lifecycle = std::get_if<LifecycleEvent>(&event.body)) {
        AddLifecycle(event, *lifecycle);
    } else if (const auto* const observed = std::get_if<ObservedEvent>(&event.body)) {
        if (observed->state || observed->has_commit || observed->has_snapshot) report();
    } else if (const auto* const disk = std::get_if<DiskEvent>(&event.body)) {
        // A full disk fails every write.
        if (disk->reason != DiskReason::kNoSpace) report();
    } else if (const auto* const violation = std::get_if<ViolationEvent>(&event.body)) {
        AddViolation(event, *violation);
    } else if (std::holds_alternative<StallEvent>(event.body)) {
        Write(PlainFact(event));
    }
    AddSplitVotes(event);
}

void FactLog::AddLifecycle(const Event& event, const LifecycleEvent& body) {
    Fact& fact = WriteEffect(event, PlainFact(event));
    ServerRecord& record = servers_[*event.server];
    if (fact.Is<facts::Crashed>()) {
        record.crash_event = event.id;
        SetRange(fact, fact.first_index, fact.last_index);
    }
    auto* const restart = fact.As<facts::Restarted>();
    if (restart == nullptr) return;
    fact.needs = record.crash_event;
    const HardState& disk = body.hard_state;
    if (disk.term < record.term) {
        restart->saved_term = disk.term;
        restart->forgotten_term = record.term;
    }
    if (record.votes.empty()) return;
    const Vote& vote = record.votes.back();
    if (disk.term > vote.term || (disk.term == vote.term && disk.voted_for == vote.candidate))
        return;
    restart->forgotten_vote_term = vote.term;
    restart->forgotten_vote = vote.candidate;
}

void FactLog::AddViolation(const Event& event, const ViolationEvent& body) {
    Fact violation = PlainFact(event);
    std::vector<NamedEntry>& entries = violation.entries;
    if (body.property == Property::kLinearizability) entries = last_answer_entries_;
    for (const std::vector<Fact>* const list : {&milestones_, &minor_facts_}) {
        for (const EventId id : {event.cause, body.conflicting_event}) {
            for (auto fact = std::ranges::lower_bound(*list, id, {}, &Fact::event);
                 fact != list->end() && fact->event == id; ++fact) {
                entries.insert(entries.end(), fact->entries.begin(), fact->entries.end());
                violation.term = std::max(violation.term, fact->term);
            }
        }
    }
    Write(std::move(violation));
}

void FactLog::AddNodeEvent(const Event& event, const NodeEvent& body) {
    const NodeId server = *event.server;
    if (const auto* const append = std::get_if<AppendJudged>(&body)) {
        last_append_ = *append;
    } else if (const auto* const change = std::get_if<LogChanged>(&body)) {
        AddLogChange(event, *change);
    } else if (const auto* const commit = std::get_if<CommitAdvanced>(&body)) {
        AddCommit(event, *commit);
    } else if (const auto* const held_back = std::get_if<CommitHeldBack>(&body)) {
        AddHeldBack(event, *held_back);
    } else if (const auto* const role = std::get_if<RoleChanged>(&body)) {
        AddRoleChange(event, *role);
    } else if (const auto* const vote = std::get_if<VoteJudged>(&body)) {
        AddVote(event, *vote);
    } else if (const auto* const own_vote = std::get_if<VotedForSelf>(&body)) {
        AddSecondVote(event, {own_vote->term, server});
    } else if (const auto* const count = std::get_if<VoteCounted>(&body)) {
        if (count->verdict != CountVerdict::kCounted || count->is_pre_vote) return;
        servers_[server].voters_mask = count->granted_by_mask;
        if (count->voter == server) Remember(servers_[server].votes, {count->term, server});
    } else if (const auto* const read = std::get_if<ReadJudged>(&body)) {
        if (read->reason == ReadReason::kLeaderLeaseValid ||
            read->reason == ReadReason::kFollowerLeaseValid)
            last_lease_read_ = read->read_id;
    } else if (const auto* const term = std::get_if<TermChanged>(&body)) {
        servers_[server].term = term->to;
    } else if (const auto* const leader = std::get_if<LeaderChanged>(&body)) {
        if (leader->leader) servers_[server].election_count = 0;
    } else if (std::holds_alternative<SnapshotTaken>(body)) {
        if (AwaitsEffect(event)) WriteEffect(event, PlainFact(event));
    } else if (const auto* const snapshot = std::get_if<SnapshotJudged>(&body)) {
        if (snapshot->verdict == SnapshotVerdict::kInstalled) Write(PlainFact(event));
    } else if (const auto* const transfer = std::get_if<TransferEvent>(&body)) {
        if (transfer->reason == TransferReason::kAborted) Write(PlainFact(event));
    } else {
        const auto* const catch_up = std::get_if<CatchUpEvent>(&body);
        if (std::holds_alternative<ChangeJudged>(body) ||
            (catch_up != nullptr && (catch_up->reason == CatchUpReason::kTooSlow ||
                                     catch_up->reason == CatchUpReason::kAbandoned)))
            WriteEffect(event, PlainFact(event));
    }
}

// ---- Commands and requests ----

void FactLog::AddCommand(const Event& event, const CommandEvent& body) {
    undescribed_command_ = 0;
    const Command& command = body.command;
    const AsMilestone listing = DescribeAction(command).as_milestone;
    if (listing == AsMilestone::kOmitted || IsPreparation(command, event.at))
        return AddSetup(event, command);
    const auto* const cut = command.As<Cut>();
    if (cut != nullptr && !cut->one_way && cut->client == ClientId{})
        return AddCut(event, cut->from, cut->to);
    RememberRequest(command);
    Fact& action = Write(PlainFact(event));
    if (action.Is(facts::Acted::Kind::kCut)) last_cut_event_ = event.id;
    if (action.Is(facts::Acted::Kind::kHeal)) action.needs = std::exchange(last_cut_event_, 0);
    if (listing == AsMilestone::kUntilEffect) undescribed_command_ = event.id;
}

// Records settings and holds as minor facts: they are no milestones, but may explain a failure.
void FactLog::AddSetup(const Event& event, const Command& command) {
    if (!keeps_minor_facts_) return;
    using enum OptionName;
    const auto* const option = command.As<SetOption>();
    is_hand_delivered_ |= option != nullptr && option->name == kDelivery && !option->is_on;
    const auto* const hold = command.As<Hold>();
    const auto* const release = command.As<Release>();
    // A script holds all messages only to deliver them by hand.
    const bool holds_some = (hold != nullptr && hold->filter != MessageFilter{}) ||
                            (release != nullptr && release->filter != MessageFilter{});
    if (command.Is<SetFixedTimeout>() ||
        (option != nullptr &&
         std::ranges::count(std::array{kElectionTimeout, kHeartbeat, kLatency, kFsync},
                            option->name) > 0)) {
        WriteMinorFact(FactAt(event, facts::Acted{facts::Acted::Kind::kTiming, command}));
    } else if (holds_some) {
        WriteMinorFact(FactAt(event, facts::Acted{facts::Acted::Kind::kHold, command}));
    } else if (DescribeAction(command).as_milestone != AsMilestone::kOmitted) {
        WriteMinorFact(PlainFact(event));
    }
}

void FactLog::RememberRequest(const Command& command) {
    std::optional<Request> request;
    if (const auto* const write = command.As<ClientCommand>()) {
        request = {{write->client.value_or(ClientId{1}), PrintEntryContent(write->operation)},
                   PrintOperation(write->operation),
                   write->operation.key};
    } else if (const auto* const read = command.As<GetValue>()) {
        request = {
            {read->client.value_or(ClientId{1}), QuoteKeyOrValue(read->key), /*is_read=*/true},
            "get " + QuoteIfNeeded(read->key),
            read->key};
    }
    if (request) RememberOpen(requests_, *std::move(request), &Request::is_answered);
}

// A drag across several links posts one command for each, and is still one fact.
void FactLog::AddCut(const Event& event, NodeId from, NodeId to) {
    const auto* const last = milestones_.empty() ? nullptr : milestones_.back().As<facts::Acted>();
    if (last == nullptr || last->links.empty() || milestones_.back().at != event.at)
        Write(PlainFact(event));
    milestones_.back().As<facts::Acted>()->links.insert(std::minmax(from, to));
    milestones_.back().event = last_cut_event_ = event.id;
    revision_ += 1;
}

void FactLog::AddRequest(const Event& event, const RequestEvent& body) {
    if (body.is_implicit_registration) return AddRegistration(event, body);
    auto request = std::ranges::find(requests_, body.request_id, &Request::id);
    if (request == requests_.end()) {
        // A retry by hand is a new request.
        request = std::ranges::find_if(requests_, [&](const Request& issued) {
            return (issued.id == 0 || body.step == RequestStep::kRetried) &&
                   issued.operation.client == body.client && issued.command == body.command;
        });
    }
    if (request == requests_.end()) {
        if (body.step == RequestStep::kAnswered && body.is_stale) AddAnswer(event, body, nullptr);
        return;
    }
    request->id = body.request_id;
    request->operation.is_retried |= body.step == RequestStep::kRetried;
    if (body.step == RequestStep::kAnswered) {
        request->is_answered = true;
        AddAnswer(event, body, &*request);
    } else if (body.step == RequestStep::kAppended) {
        Remember(request->entry_ids, body.entry_id);
    } else if (body.step == RequestStep::kExecutedAgain) {
        Fact& execution = Write(FactAt(event, facts::ExecutedTwice{request->operation}));
        execution.first_index = execution.last_index = body.entry_id.index;
    } else if (body.read_mode) {
        request->awaited_server = event.server.value_or(NodeId{});
    } else if (body.step == RequestStep::kReplyInTransit) {
        request->operation.has_lost_reply |=
            body.fate == MessageFate::kLost || body.fate == MessageFate::kDropped;
    }
}

// A client sends its first write only once its session is open.
void FactLog::AddRegistration(const Event& event, const RequestEvent& body) {
    const auto write = std::ranges::find_if(requests_, [&](const Request& request) {
        return request.operation.client == body.client && request.id == 0 &&
               !request.operation.is_read;
    });
    if (write == requests_.end()) return;
    if (body.step == RequestStep::kAppended) write->awaited_server = *event.server;
    if (body.step == RequestStep::kAnswered) write->awaited_server = {};
}

// `request` is null for generated load.
void FactLog::AddAnswer(const Event& event, const RequestEvent& body, const Request* request) {
    if (request != nullptr) last_answer_entries_ = LatestWritesOf(request->key);
    Fact fact = PlainFact(event);
    auto* const answer = fact.As<facts::Answered>();
    // The milestones of a write's entry already say whether it was overwritten or committed.
    if (answer == nullptr) return;
    const bool is_minor =
        !body.read_mode && body.status == RequestStatus::kDone && !body.is_duplicate;
    answer->used_lease = body.request_id == last_lease_read_;
    if (request != nullptr) {
        answer->operation = request->operation;
        if (is_minor || body.is_stale) fact.entries = last_answer_entries_;
    }
    if (!is_minor) {
        Write(std::move(fact));
    } else if (keeps_minor_facts_) {
        WriteMinorFact(std::move(fact));
    }
}

void FactLog::AddWaitingRequests(const Event& event, const TimerFired& heartbeat) {
    using enum StallCause;
    for (Request& request : requests_) {
        if (request.is_answered || request.awaited_server != event.server) continue;
        const Diagnosis& why =
            request.operation.is_read ? heartbeat.why_no_read : heartbeat.why_no_commit;
        // With any other cause, a reply may be on its way.
        const bool lasts = why.cause <= kMinority || why.cause == kHeld ||
                           why.cause == kNoOwnEntry || why.cause == kSlowDisks ||
                           why.cause == kLeaderDisk;
        if (!lasts || ++request.heartbeat_rounds != kStuckRounds) continue;
        // Record at most one fact per heartbeat on why the leader is stuck.
        if (!milestones_.empty() && milestones_.back().event == event.id) {
            // A fact about a stuck no-op does not mention the read, so report it next heartbeat.
            if (request.operation.is_read && milestones_.back().is_about_noops())
                request.heartbeat_rounds -= 1;
            continue;
        }
        Write(FactAt(event, facts::Waiting{request.operation, why}));
    }
}

// ---- Messages ----

void FactLog::AddMessage(const Event& event, const MessageEvent& body) {
    const Message& message = body.message;
    if (body.fate == MessageFate::kSent) {
        for (TrackedEntry& entry : entries_) {
            if (entry.is_pending && body.due_at)
                entry.longest_latency =
                    std::max(entry.longest_latency, *body.due_at - body.sent_at);
        }
        const auto* const reply = std::get_if<RequestVoteReply>(&message.body);
        if (reply != nullptr && reply->vote_granted && !reply->is_pre_vote)
            Remember(servers_[message.from].votes, {message.term, message.to});
    }
    if (body.fate == MessageFate::kLost && TypeOf(message) == MessageType::kAppendEntries &&
        !IsHeartbeat(message))
        servers_[message.to].has_missed_entries = true;
    if (body.fate == MessageFate::kDelayed && !milestones_.empty() &&
        milestones_.back().event == event.cause) {
        if (auto* const delay = milestones_.back().As<facts::Acted>())
            delay->blocks_link |= body.blocks_link;
        revision_ += 1;
    }
    if (keeps_minor_facts_ && !event.hide_reasons) AddDelivery(event, body);
    if (undescribed_command_ != 0 && event.cause == undescribed_command_ &&
        (body.fate == MessageFate::kDropped || body.fate == MessageFate::kDuplicated))
        WriteEffect(event, FactAt(event, ReportOf(event)));
}

void FactLog::AddDelivery(const Event& event, const MessageEvent& body) {
    const auto original_of = [&](MessageId id) {
        const auto copy = originals_.find(id);
        return copy == originals_.end() ? id : copy->second;
    };
    if (body.fate == MessageFate::kDuplicated) {
        originals_[body.id] = original_of(body.original_id);
        if (originals_.size() > kMilestonesMax) originals_.erase(originals_.begin());
    }
    if (body.fate != MessageFate::kDelivered) return;
    const Message& message = body.message;
    ServerRecord& receiver = servers_[message.to];
    const MessageId id = original_of(body.id);
    const MessageId newest = receiver.newest_messages[message.from];
    receiver.newest_messages[message.from] = std::max(id, newest);
    if (id > newest && message.term >= std::max(receiver.term, servers_[message.from].term)) return;
    using How = facts::CameLate::How;
    const How how = message.term < receiver.term ? How::kAfterReceiversTerm
                    : id == newest               ? How::kTwice
                    : id < newest                ? How::kOvertaken
                                                 : How::kAfterSendersTerm;
    WriteMinorFact(
        FactAt(event, facts::CameLate{how, TypeOf(message), message.term, receiver.term}))
        .peer = message.from;
}

// ---- Elections ----

void FactLog::AddRoleChange(const Event& event, const RoleChanged& body) {
    const NodeId server = *event.server;
    servers_[server].term = body.term;
    // In a later term, the server no longer waits to commit the entries that it appended earlier.
    for (TrackedEntry& tracked : entries_) {
        if (tracked.leader == server && tracked.entry.id.term < body.term)
            tracked.is_pending = false;
    }
    if (body.reason == RoleReason::kStarted && event.ground_truth) {
        std::vector<NamedEntry> lost = RemoveHolder(event, event.ground_truth->first_index);
        if (lost.empty() || milestones_.empty() || milestones_.back().event != event.cause) return;
        const auto crash =
            std::ranges::find(milestones_, servers_[server].crash_event, &Fact::event);
        milestones_.back().is_unsaved = crash != milestones_.end() && crash->last_index != 0 &&
                                        crash->first_index <= lost.front().id.index;
        milestones_.back().entries = std::move(lost);
        revision_ += 1;
    }
    if (body.reason == RoleReason::kStarted || body.reason == RoleReason::kGiven) return;
    if (body.to == Role::kLeader) return AddElection(event, body.term);
    if (body.to != Role::kFollower) return AddCandidacy(event, body);
    if (body.from == Role::kLeader) AddStepDown(event, body);
}

void FactLog::AddStepDown(const Event& event, const RoleChanged& body) {
    Fact& step_down = Write(PlainFact(event));
    // A disruptive server (dissertation §4.2.3 and §9.6).
    if (body.reason != RoleReason::kHigherTerm || body.term < elected_term_ + 2) return;
    for (const auto& [id, record] : servers_) {
        if (record.candidacy_term == body.term && record.election_count >= 2) step_down.peer = id;
    }
}

void FactLog::AddElectionTimeout(const Event& event, const Diagnosis& why_no_win) {
    const bool cannot_win = why_no_win.cause <= StallCause::kMinority;
    if (std::exchange(servers_[*event.server].cannot_win, cannot_win) || !cannot_win) return;
    Write(FactAt(event, facts::CannotWin{why_no_win}));
}

void FactLog::AddElection(const Event& event, Term term) {
    const NodeId server = *event.server;
    ServerRecord& record = servers_[server];
    record.election_count = 0;
    elected_term_ = std::max(elected_term_, term);
    facts::Elected& election = *Write(PlainFact(event)).As<facts::Elected>();
    if (record.candidacy_term == term) election.voters = ServersIn(record.voters_mask);
    // A changed rule or a forged reply can make a candidate count a vote that it did not get.
    for (const NodeId voter : election.voters) {
        if (std::ranges::count(servers_[voter].votes, Vote{term, server}) == 0)
            election.miscounted.push_back(voter);
    }
    if (event.ground_truth) election.other_leaders = event.ground_truth->other_leaders;
}

// A server that is cut off starts elections forever, so only the first few are milestones.
void FactLog::AddCandidacy(const Event& event, const RoleChanged& body) {
    ServerRecord& record = servers_[*event.server];
    record.candidacy_term = body.term;
    record.voters_mask = 0;
    int& count = record.election_count;
    // A won pre-vote and its election are one attempt.
    if (body.reason != RoleReason::kPreVoteWon) count += 1;
    const bool is_repetition = count > 3 && body.reason == RoleReason::kElectionTimeout;
    if (is_repetition && count > 4) return;
    Write(PlainFact(event)).As<facts::Campaigned>()->is_repetition = is_repetition;
}

void FactLog::AddVote(const Event& event, const VoteJudged& body) {
    if (body.is_pre_vote) return;
    const auto [candidate, term, candidate_last] = body.candidacy;
    const int election_count = servers_[candidate].election_count;
    if (body.verdict == VoteVerdict::kLogBehind && election_count > 0 && election_count <= 2 &&
        std::exchange(refused_term_, term) != term)
        Write(PlainFact(event));
    if (body.verdict != VoteVerdict::kGranted || AddSecondVote(event, {term, candidate}) ||
        !keeps_minor_facts_)
        return;
    const EntryId own_last = body.voter_state.last_log_id;
    Fact& vote = WriteMinorFact(PlainFact(event));
    vote.entries = NamedIn(*event.server, 1, own_last.index);
    std::erase_if(vote.entries,
                  [&](const NamedEntry& entry) { return !GroundTruthHas(event, entry); });
    if (vote.entries.empty()) return;
    vote.As<facts::Voted>()->candidate_last_term = candidate_last.term;
    vote.As<facts::Voted>()->own_last_term = own_last.term;
}

bool FactLog::AddSecondVote(const Event& event, Vote vote) {
    const std::vector<Vote>& votes = servers_[*event.server].votes;
    const auto first = std::ranges::find_if(votes, [&](const Vote& earlier) {
        return earlier.term == vote.term && earlier.candidate != vote.candidate;
    });
    if (first == votes.end()) return false;
    Write(FactAt(event, facts::Voted{.first_choice = first->candidate}, vote.term)).peer =
        vote.candidate;
    return true;
}

void FactLog::AddSplitVotes(const Event& event) {
    for (const SplitVote& split : split_votes_.Add(event)) {
        // With a changed election quorum, the lack of a majority is not why the candidates lost.
        if (event.bugs.ChangesElectionQuorum()) continue;
        Write(FactAt(event, facts::VoteSplit{}, split.term)).servers = split.candidates;
    }
}

// ---- Entries ----

FactLog::TrackedEntry* FactLog::Find(const NamedEntry& entry) {
    const auto found = std::ranges::find(entries_, entry, &TrackedEntry::entry);
    return found == entries_.end() ? nullptr : &*found;
}

std::vector<NamedEntry> FactLog::NamedIn(NodeId server, Index first, Index last) const {
    std::vector<NamedEntry> found;
    for (const TrackedEntry& tracked : entries_) {
        const Index index = tracked.entry.id.index;
        if (index >= first && index <= last && tracked.holders.contains(server))
            found.push_back(tracked.entry);
    }
    std::ranges::sort(found, {}, [](const NamedEntry& entry) { return entry.id.index; });
    return found;
}

void FactLog::SetRange(Fact& fact, Index first, Index last) const {
    fact.first_index = first;
    fact.last_index = last;
    fact.entries = NamedIn(fact.server(), first, last);
}

const NamedEntry* FactLog::CommittedRetryOf(const std::vector<NamedEntry>& entries) const {
    for (const Request& write : requests_) {
        const auto is_attempt = [&](const NamedEntry& entry) {
            return std::ranges::count(write.entry_ids, entry.id) > 0;
        };
        if (std::ranges::none_of(entries, is_attempt)) continue;
        for (const TrackedEntry& other : entries_) {
            if (other.is_committed && is_attempt(other.entry) &&
                std::ranges::count(entries, other.entry) == 0)
                return &other.entry;
        }
    }
    return nullptr;
}

std::vector<NamedEntry> FactLog::LatestWritesOf(std::string_view key) const {
    std::vector<NamedEntry> writes;
    for (const TrackedEntry& tracked : entries_) {
        const LogCommand* const command = tracked.entry.content.command();
        if (command == nullptr || command->operation.key != key) continue;
        if (writes.size() == kNamedEntriesMax) writes.erase(writes.begin());
        writes.push_back(tracked.entry);
    }
    return writes;
}

std::vector<NamedEntry> FactLog::RemoveHolder(const Event& event, Index first) {
    std::vector<NamedEntry> lost = NamedIn(*event.server, first, kNumberMax);
    std::erase_if(lost, [&](const NamedEntry& entry) { return GroundTruthHas(event, entry); });
    for (const NamedEntry& entry : lost) Find(entry)->holders.erase(*event.server);
    return lost;
}

// Only a changed rule makes a follower store an entry at another index than its leader's.
void FactLog::AddMisplacedEntry(const Event& event, const LogChanged& body) {
    if (event.bugs.empty()) return;
    for (const NamedEntry& stored : EntriesOfGroundTruth(event, body.last_changed_index)) {
        const auto original = std::ranges::find_if(entries_, [&](const TrackedEntry& tracked) {
            return tracked.entry.content == stored.content;
        });
        if (Find(stored) != nullptr || original == entries_.end()) continue;
        WriteMinorFact(FactAt(event, facts::Misplaced{original->entry.id.index})).entries = {
            stored};
        return;
    }
}

void FactLog::AddLogChange(const Event& event, const LogChanged& body) {
    using enum LogReason;
    if (body.reason == kKept) Write(PlainFact(event));
    if (!event.ground_truth || body.reason == kKept) return;
    const NodeId server = *event.server;
    if (body.reason == kConflict || body.reason == kInstalled) AddLostEntries(event, body);
    const std::vector<NamedEntry> lost = RemoveHolder(event, body.first_changed_index);
    if ((body.reason == kDropped || body.reason == kRolledBack) && !lost.empty()) {
        Fact& deletion = Write(FactAt(event, facts::Overwritten{body.reason}));
        // The range includes unnamed entries, but none that was appended again at once.
        const Index end = event.ground_truth->first_index + event.ground_truth->entries.size();
        deletion.first_index = std::min(lost.front().id.index, end);
        deletion.last_index = body.last_changed_index;
        deletion.entries = lost;
    }
    if (body.is_truncation() || body.reason == kInstalled) return;
    if (body.reason != kReplicated) {
        for (const NamedEntry& entry : EntriesOfGroundTruth(event, body.last_changed_index))
            AddNewEntry(event, entry, body.reason);
        return;
    }
    std::vector<NamedEntry> stored;
    for (TrackedEntry& tracked : entries_) {
        if (GroundTruthHas(event, tracked.entry) && tracked.holders.insert(server).second)
            stored.push_back(tracked.entry);
    }
    if (keeps_minor_facts_) AddMisplacedEntry(event, body);
    if (stored.empty()) return;
    Fact fact = PlainFact(event);
    SetRange(fact, body.first_changed_index, body.last_changed_index);
    // A slow follower catches up after every write, so a milestone also requires a lost message.
    if (fact.As<facts::Replicated>()->catches_up &&
        std::exchange(servers_[server].has_missed_entries, false)) {
        Write(std::move(fact));
    } else if (keeps_minor_facts_) {
        WriteMinorFact(std::move(fact));
    }
}

void FactLog::AddNewEntry(const Event& event, const NamedEntry& entry, LogReason reason) {
    const bool is_given = reason == LogReason::kGiven;
    if (!is_given) {
        first_appended_index_.try_emplace(entry.id.term, entry.id.index);
        if (first_appended_index_.size() > kRememberedMax)
            first_appended_index_.erase(first_appended_index_.begin());
    }
    if (entry.content.open_session() != nullptr || entry.content.is_bare()) return;
    if (const LogCommand* const command = entry.content.command();
        command != nullptr && !is_given) {
        const auto has_issued = [&](const Request& request) {
            return request.key == command->operation.key &&
                   request.command == PrintOperation(command->operation);
        };
        // A retry within a session does not take effect again, unless a changed rule lets it.
        const bool is_filtered = command->serial != 0 &&
                                 !event.bugs.Has(Bug::kFilterBeforeLog, Bug::kRememberLastRequest);
        const auto is_original = [&](const TrackedEntry& tracked) {
            const LogCommand* const other = tracked.entry.content.command();
            return other != nullptr && other->client == command->client &&
                   other->serial == command->serial && tracked.holders.contains(*event.server);
        };
        if (std::ranges::none_of(requests_, has_issued) ||
            (is_filtered && std::ranges::any_of(entries_, is_original)))
            return;
    }
    if (Find(entry) == nullptr) {
        // An uncommitted entry is about to be evicted, so later facts about it will be missing.
        if (keeps_minor_facts_ && entries_.size() == kRememberedMax &&
            std::ranges::none_of(entries_, &TrackedEntry::is_committed))
            WriteMinorFact(FactAt(event, facts::Omitted{}));
        RememberOpen(
            entries_,
            {.entry = entry,
             .configuration = reason == LogReason::kConfiguration ? event.ground_truth : nullptr,
             .appended_at = event.at,
             .leader = is_given ? NodeId{} : *event.server,
             .is_pending = !is_given},
            &TrackedEntry::is_committed);
    }
    Find(entry)->holders.insert(*event.server);
    if (is_given || !(keeps_minor_facts_ || IsNoopOnDemand(reason))) return;
    // A no-op in the middle of a term is a milestone, because no command accounts for it.
    Fact& append =
        IsNoopOnDemand(reason) ? Write(PlainFact(event)) : WriteMinorFact(PlainFact(event));
    SetRange(append, entry.id.index, entry.id.index);
}

void FactLog::AddLostEntries(const Event& event, const LogChanged& body) {
    const GroundTruth& found = *event.ground_truth;
    const EntryId lost = found.first_lost_entry;
    const bool by_snapshot = body.reason == LogReason::kInstalled;
    const Index first = by_snapshot ? lost.index : body.first_changed_index;
    if (first == 0 || first > body.last_changed_index) return;
    Fact& fact = Write(FactAt(event, facts::Overwritten{body.reason}));
    SetRange(fact, first, body.last_changed_index);
    if (!by_snapshot) fact.peer = last_append_.leader;
    facts::Overwritten& removal = *fact.As<facts::Overwritten>();
    removal.was_committed = found.was_committed;
    if (const NamedEntry* const retry = CommittedRetryOf(fact.entries))
        removal.committed_retry = *retry;
    if (found.storing_majority.empty() || std::ranges::count(lost_majority_entries_, lost) > 0)
        return;
    Remember(lost_majority_entries_, lost);
    removal.storing_majority = found.storing_majority;
    // In Figure 8 the entry is not committed, unless a leader counts old entries by mistake.
    removal.is_figure_8 = first > committed_index_ || event.bugs.Has(Bug::kCountOldTerms);
}

void FactLog::AddCommit(const Event& event, const CommitAdvanced& body) {
    const NodeId server = *event.server;
    // A new leader commits again what it did not know to be committed.
    Index first = std::max(committed_index_, body.from) + 1;
    committed_index_ = std::max(committed_index_, body.to);
    const bool is_leader = body.is_by_leader();
    std::vector<NamedEntry> uncommitted;
    for (TrackedEntry& tracked : entries_) {
        const Index index = tracked.entry.id.index;
        if (index > body.to) continue;
        if (is_leader && tracked.leader == server) tracked.is_pending = false;
        if (tracked.is_committed || index <= body.from || !tracked.holders.contains(server))
            continue;
        tracked.is_committed = true;
        uncommitted.push_back(tracked.entry);
        first = std::min(first, index);
    }
    if (is_leader && first <= body.to) return AddLeaderCommit(event, body, first);
    if (uncommitted.empty() || body.reason == CommitReason::kGiven || !keeps_minor_facts_) return;
    WriteMinorFact(FactAt(event, facts::CommitLearned{.is_unfounded = true})).entries = uncommitted;
}

void FactLog::AddLeaderCommit(const Event& event, const CommitAdvanced& body, Index first) {
    const NodeId server = *event.server;
    const std::vector<NamedEntry> named = NamedIn(server, first, body.to);
    // A leader's own entries without a name belong to generated load, or open a session.
    const auto first_appended = first_appended_index_.find(body.entry_term);
    if (named.empty() && first_appended != first_appended_index_.end() &&
        first >= first_appended->second)
        return;
    const auto is_configuration = [](const NamedEntry& entry) {
        return entry.content.configuration() != nullptr;
    };
    Fact fact = PlainFact(event);
    SetRange(fact, first, body.to);
    facts::Committed& commit = *fact.As<facts::Committed>();
    const auto twin = std::ranges::find_if(entries_, [&](const TrackedEntry& other) {
        const auto holds = [&](NodeId id) { return other.holders.contains(id); };
        return other.entry.id == EntryId{body.entry_term, body.to} && !holds(server) &&
               std::ranges::all_of(ServersIn(commit.miscounted_mask), holds);
    });
    if (twin != entries_.end()) commit.twin = twin->entry;
    if (!named.empty() && std::ranges::all_of(named, is_configuration))
        commit.configuration = Find(named.back())->configuration;
    Write(std::move(fact));
}

void FactLog::AddApplied(const Event& event, const AppliedEvent& body) {
    if (keeps_minor_facts_ && !body.restored_snapshot && !body.skipped() &&
        !NamedIn(*event.server, body.index, body.index).empty())
        SetRange(WriteMinorFact(PlainFact(event)), body.index, body.index);
}

void FactLog::AddHeldBack(const Event& event, const CommitHeldBack& body) {
    if (body.reason == HoldBackReason::kUnmatched) return;
    // A majority has these entries, so they are not stuck for lack of one.
    for (TrackedEntry& tracked : entries_) {
        if (tracked.leader == event.server && tracked.entry.id.index <= body.index)
            tracked.is_pending = false;
    }
    const EntryId held_back{body.current_term, body.index};
    if (body.reason != HoldBackReason::kOlderTerm ||
        std::exchange(held_back_entry_, held_back) == held_back)
        return;
    const auto is_that_entry = [&](const TrackedEntry& other) {
        return other.entry.id.index == body.index && other.holders.contains(*event.server);
    };
    // The entries of generated load are not tracked. With correct rules, a leader has all that are
    // committed.
    const auto found = std::ranges::find_if(entries_, is_that_entry);
    const bool is_committed = found != entries_.end()
                                  ? found->is_committed
                                  : event.bugs.empty() && body.index <= committed_index_;
    SetRange(Write(FactAt(event, facts::HeldBack{is_committed}, body.current_term)), body.index,
             body.index);
}

// An entry is reported as stuck after `kStuckRounds` heartbeats and, unless the leader lacks a
// majority, the time for two round trips. The cause is the simulator's diagnosis at this heartbeat.
void FactLog::AddStuckEntries(const Event& event, const Diagnosis& why_no_commit) {
    std::vector<NamedEntry> stuck;
    for (TrackedEntry& tracked : entries_) {
        if (!tracked.is_pending || tracked.leader != event.server) continue;
        tracked.heartbeat_rounds += 1;
        // No message that is still under way can make up for a stopped server or a cut link.
        const bool may_arrive = why_no_commit.cause > StallCause::kMinority &&
                                event.at - tracked.appended_at <= 4 * tracked.longest_latency;
        if (tracked.heartbeat_rounds < kStuckRounds || may_arrive) continue;
        tracked.is_pending = false;
        stuck.push_back(tracked.entry);
    }
    if (stuck.empty()) return;
    Fact& fact = Write(FactAt(event, facts::Stuck{why_no_commit}));
    // Older entries have been forgotten, and are just as stuck.
    if (stuck.size() == kRememberedMax) {
        fact.first_index = std::min(committed_index_ + 1, stuck.front().id.index);
        fact.last_index = stuck.back().id.index;
    }
    fact.entries = std::move(stuck);
}

// ---- BranchMilestones ----

void BranchMilestones::Update(History& history, const RecentEvents& recent_events) {
    // A run of up to this many events is covered completely. That is about an hour of Play.
    constexpr EventId kWholeRunEvents = 100'000;
    // In a longer one, a seek replays about this many events on each side of the cursor.
    constexpr EventId kReachEvents = 8000;
    const Branch& branch = history.branches()[history.branch()];
    const EventId start = history.branches().front().fork_event;
    const EventId cursor = history.cluster().last_event();
    const EventId reach =
        branch.end_event - start <= kWholeRunEvents ? kWholeRunEvents : kReachEvents;
    const EventId first_wanted = std::max(start, cursor - std::min(cursor, reach)) + 1;
    const EventId last_wanted = std::min(branch.end_event, cursor + reach);
    const std::array<std::uint64_t, 3> version{history.restart_count(), history.branch(),
                                               branch.overwrite_count};
    if (std::exchange(version_, version) != version || first_event_ == 0 ||
        last_event_ > branch.end_event || cursor + 1 < first_event_ ||
        last_event_ + 2 * reach < cursor) {
        earlier_revisions_ = revision() + 1;
        log_ = FactLog();
        first_event_ = first_wanted;
        last_event_ = first_wanted - 1;
        starts_late_ = first_wanted > start + 1;
    }
    for (; last_event_ < last_wanted && recent_events.last_event_id() == cursor; ++last_event_) {
        const Event* const event = recent_events.Find(last_event_ + 1);
        if (event == nullptr) break;
        log_.Add(*event);
    }
    if (last_event_ < last_wanted) {
        // A replay starts at a checkpoint, so it should not be repeated for a few events.
        const EventId last = std::min(branch.end_event, last_wanted + reach);
        for (const Event& event : history.Events(history.branch(), last_event_ + 1, last))
            log_.Add(event);
        last_event_ = last;
    }
    past_count_ = static_cast<std::size_t>(
        std::ranges::upper_bound(all(), cursor, {}, &Fact::event) - all().begin());
}

}  // namespace raft::explain
