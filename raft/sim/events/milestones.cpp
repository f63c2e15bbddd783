// Selects the milestones among the events, and words them.
#include "raft/sim/events/milestones.h"

#include <algorithm>
#include <variant>

#include "raft/sim/cluster/print.h"
#include "raft/sim/events/describe.h"
#include "raft/sim/events/translator.h"
#include "raft/sim/script/client_commands.h"
#include "raft/sim/script/fault_commands.h"
#include "raft/sim/script/manual_commands.h"
#include "raft/sim/script/message_commands.h"
#include "raft/sim/script/setup_commands.h"

namespace raft::sim {

namespace {

using MilestoneKind = Milestone::Kind;

// How many requests, entries and terms a writer remembers.
constexpr std::size_t kRememberedMax = 64;
// A sentence names at most this many servers, and this many entries.
constexpr std::size_t kNamedServersMax = 5;
constexpr std::size_t kNamedEntriesMax = 3;
// A leader is said to be stuck after this many rounds of heartbeats.
constexpr int kStuckRounds = 3;

constexpr std::string_view kSplitVoteLesson = "lesson-02-split-votes";
constexpr std::string_view kTwoLeadersLesson = "lesson-03-terms";
constexpr std::string_view kCompletenessLesson = "lesson-09-leader-completeness";
constexpr std::string_view kFigure8Lesson = "lesson-10-figure-8";
constexpr std::string_view kSnapshotLesson = "lesson-16-snapshots";
constexpr std::string_view kReadIndexLesson = "lesson-17-read-index";
constexpr std::string_view kLeaseLesson = "lesson-18-leases";
constexpr std::string_view kWeakReadLesson = "lesson-19-stale-reads";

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

// Returns the servers of `mask`, or none if there are too many to name.
std::vector<NodeId> NameableServers(ServerMask mask) {
    const std::vector<NodeId> servers = ServersIn(mask);
    return servers.size() <= kNamedServersMax ? servers : std::vector<NodeId>();
}

LocalizedText EntriesByIndex(Index first, Index last) {
    return first == last
               ? FormatText(_("entry {index}"), {{"index", first}})
               : FormatText(_("entries {first} to {last}"), {{"first", first}, {"last", last}});
}

// `request` is its name, such as "C1's write x=1".
LocalizedText DescribeFailure(NodeId server, const LocalizedText& request,
                              const RequestEvent& body) {
    MsgId text = body.read_mode ? _("{request} got no result from {server}.")
                                : _("{request} got no result from {server}, so the client could "
                                    "not tell whether it was executed.");
    if (body.status == RequestStatus::kRefused) {
        text = body.leader_hint
                   ? _("{server} rejected {request}, and named {leader} as the leader.")
                   : _("{server} rejected {request}.");
    }
    if (body.status == RequestStatus::kExpired)
        text = _("{request} was rejected: its session had expired.");
    if (body.status == RequestStatus::kSuperseded)
        text = _("{request} was rejected: its session had already executed a later command.");
    return FormatText(text, {{"request", request},
                             {"server", PrintServer(server)},
                             {"leader", PrintServer(body.leader_hint.value_or(NodeId{}))}});
}

// The size of a write explains why it holds up a link or a disk.
LocalizedText DescribeSize(const Entry& entry) {
    const LogCommand* const command = entry.command();
    if (command == nullptr || command->operation.size == 0) return {};
    return FormatText(_("Its size was {size}."), {{"size", PrintSize(command->operation.size)}});
}

LocalizedText DescribeCommittedConfiguration(NodeId leader, const LocalizedText& name,
                                             const Configuration& configuration) {
    return FormatText(configuration.joint()
                          ? _("{server} committed {name}. Old voters: {old}. New voters: {voters}.")
                      : configuration.learners.empty()
                          ? _("{server} committed {name}. Voters: {voters}.")
                          : _("{server} committed {name}. Voters: {voters}. Learners: {learners}."),
                      {{"server", PrintServer(leader)},
                       {"name", name},
                       {"old", ListOfServers(configuration.outgoing_voters)},
                       {"voters", ListOfServers(configuration.voters)},
                       {"learners", ListOfServers(configuration.learners)}});
}

MilestoneKind KindOfAction(const Command& command) {
    if (command.Is<ClientCommand, GetValue>()) return MilestoneKind::kRequested;
    if (command.type().is_setting) return MilestoneKind::kSetting;
    if (command.Is<Drop, Duplicate>()) return MilestoneKind::kMessageFault;
    if (command.Is<Cut, Partition, Isolate>()) return MilestoneKind::kCut;
    const auto* const heal = command.As<Heal>();
    return heal != nullptr && !heal->link ? MilestoneKind::kHealed : MilestoneKind::kAction;
}

// Says why the count of `diagnosis` omits a server that its messages reach.
void ExplainCount(Milestone& milestone, const Diagnosis& diagnosis) {
    if (diagnosis.is_heard) milestone.explanation = _("Its own messages still reached a majority.");
    if (diagnosis.reaches_learner)
        milestone.explanation = _("Learners do not count toward a majority.");
}

Milestone MilestoneAt(const Event& event, MilestoneKind kind, LocalizedText headline) {
    Milestone milestone{kind, event.id, event.cause, event.at};
    milestone.headline = std::move(headline);
    if (event.server) milestone.servers = {*event.server};
    return milestone;
}

// Fills the placeholders {server}, for the server of `event`, and {entries}.
LocalizedText AboutEntries(const Event& event, const MsgId& text, const LocalizedText& entries) {
    return FormatText(text, {{"server", PrintServer(*event.server)}, {"entries", entries}});
}

// Returns the entries of the circumstances of `event`, up to `last`.
std::vector<NamedEntry> EntriesOfCircumstances(const Event& event, Index last) {
    std::vector<NamedEntry> entries;
    if (!event.circumstances) return entries;
    Index index = event.circumstances->first_index;
    for (const Entry& entry : event.circumstances->entries) {
        if (index > last) break;
        entries.push_back({{entry.term, index++}, entry});
    }
    return entries;
}

bool CircumstancesHave(const Event& event, const NamedEntry& entry) {
    if (!event.circumstances || entry.id.index < event.circumstances->first_index) return false;
    const Index offset = entry.id.index - event.circumstances->first_index;
    const Entries& entries = event.circumstances->entries;
    return offset < entries.size() && entries[offset] == entry.content;
}

}  // namespace

LocalizedText NamedEntry::Name() const {
    if (content.is_noop()) return FormatText(_("the no-op of term {term}"), {{"term", id.term}});
    if (const Configuration* const configuration = content.configuration()) {
        return FormatText(configuration->joint()
                              ? _("the joint configuration (old: {old}; new: {voters})")
                          : configuration->learners.empty()
                              ? _("the configuration (voters: {voters})")
                              : _("the configuration (voters: {voters}; learners: {learners})"),
                          {{"old", ListOfServers(configuration->outgoing_voters)},
                           {"voters", ListOfServers(configuration->voters)},
                           {"learners", ListOfServers(configuration->learners)}});
    }
    return LocalizedText(PrintEntryContent(content));
}

LocalizedText NamesOf(const std::vector<NamedEntry>& entries) {
    std::vector<LocalizedText> names;
    for (const NamedEntry& entry : entries) {
        if (names.size() == kNamedEntriesMax || std::ranges::count(names, entry.Name()) > 0)
            return EntriesByIndex(entries.front().id.index, entries.back().id.index);
        names.push_back(entry.Name());
    }
    return JoinWithAnd(names);
}

LocalizedText DescribeReplication(NodeId leader, const std::vector<NamedEntry>& entries,
                                  const std::vector<NodeId>& followers) {
    return FormatText(_("{leader} replicated {entries} to {servers}."),
                      {{"leader", PrintServer(leader)},
                       {"entries", NamesOf(entries)},
                       {"servers", ListOfServers(followers)}});
}

LocalizedText DescribeOverwrite(NodeId leader, const LocalizedText& entries,
                                const std::vector<NodeId>& followers) {
    return FormatText(followers.size() == 1
                          ? _("{leader} overwrote {entries} in {servers}'s log.")
                          : _("{leader} overwrote {entries} in the logs of {servers}."),
                      {{"leader", PrintServer(leader)},
                       {"entries", entries},
                       {"servers", ListOfServers(followers)}});
}

LocalizedText Milestone::Text() const {
    return JoinSentences(headline, explanation);
}

bool Milestone::is_about_noops() const {
    const auto is_noop = [](const NamedEntry& entry) { return entry.content.is_noop(); };
    return !entries.empty() && std::ranges::all_of(entries, is_noop);
}

// ---- Writing ----

bool MilestoneWriter::AwaitsEffect(const Event& event) const {
    return undescribed_command_ != 0 && milestones_.back().at == event.at;
}

Milestone& MilestoneWriter::Write(const Event& event, MilestoneKind kind, Tone tone,
                                  LocalizedText headline, Term term) {
    if (!milestones_.empty() && milestones_.back().event == event.id) {
        headline = JoinSentences(milestones_.back().Text(), headline);
        milestones_.pop_back();
    }
    if (milestones_.size() == kMilestonesMax) {
        milestones_.erase(milestones_.begin(), milestones_.begin() + kMilestonesMax / 2);
        has_dropped_milestones_ = true;
    }
    Milestone& milestone = milestones_.emplace_back(MilestoneAt(event, kind, std::move(headline)));
    milestone.term = term;
    milestone.tone = tone;
    revision_ += 1;
    undescribed_command_ = 0;
    cut_links_.clear();
    return milestone;
}

Milestone& MilestoneWriter::WriteDetail(const Event& event, MilestoneKind kind,
                                        LocalizedText headline, std::vector<NamedEntry> entries) {
    constexpr std::size_t kDetailsMax = 10 * kMilestonesMax;
    if (details_.size() == kDetailsMax)
        details_.erase(details_.begin(), details_.begin() + kDetailsMax / 2);
    Milestone& detail = details_.emplace_back(MilestoneAt(event, kind, std::move(headline)));
    detail.entries = std::move(entries);
    return detail;
}

void MilestoneWriter::Reword(const Event& event, LocalizedText headline) {
    Milestone& milestone = milestones_.back();
    milestone.event = event.id;
    milestone.headline = std::move(headline);
    if (event.server) milestone.servers = {*event.server};
    revision_ += 1;
    undescribed_command_ = 0;
}

Milestone& MilestoneWriter::WriteEffect(const Event& event, Tone tone, LocalizedText headline) {
    if (!AwaitsEffect(event)) return Write(event, MilestoneKind::kOther, tone, std::move(headline));
    Reword(event, std::move(headline));
    milestones_.back().tone = tone;
    return milestones_.back();
}

void MilestoneWriter::Add(const Event& event) {
    const auto described = [&] {
        WriteEffect(event, Describe(event).tone, DescribeInAllLanguages(event));
    };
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
        if (observed->state || observed->has_commit) described();
    } else if (const auto* const disk = std::get_if<DiskEvent>(&event.body)) {
        // A full disk fails every write.
        if (disk->reason != DiskReason::kNoSpace) described();
    } else if (const auto* const violation = std::get_if<ViolationEvent>(&event.body)) {
        AddViolation(event, *violation);
    } else if (std::holds_alternative<StallEvent>(event.body)) {
        Write(event, MilestoneKind::kStall, Describe(event).tone, DescribeInAllLanguages(event));
    }
    AddSplitVotes(event);
}

void MilestoneWriter::AddLifecycle(const Event& event, const LifecycleEvent& body) {
    Milestone& milestone = WriteEffect(event, Describe(event).tone, DescribeInAllLanguages(event));
    milestone.is_mergeable = !body.graceful && !body.after_failed_write && !body.crash_stage;
    if (body.change == LifecycleChange::kCrashed) milestone.kind = MilestoneKind::kCrashed;
    if (body.change != LifecycleChange::kRestarted) return;
    milestone.kind = MilestoneKind::kRestarted;
    const ServerRecord& record = servers_[*event.server];
    const HardState& disk = body.hard_state;
    if (disk.term < record.term) {
        milestone.explanation = FormatText(_("Its term had gone back from {old} to {term}."),
                                           {{"old", record.term}, {"term", disk.term}});
    }
    if (record.votes.empty()) return;
    const Vote& vote = record.votes.back();
    if (disk.term > vote.term || (disk.term == vote.term && disk.voted_for == vote.candidate))
        return;
    milestone.explanation = JoinSentences(
        milestone.explanation,
        FormatText(vote.candidate == event.server
                       ? _("It had forgotten its vote for itself in term {term}.")
                       : _("It had forgotten its vote for {candidate} in term {term}."),
                   {{"candidate", PrintServer(vote.candidate)}, {"term", vote.term}}));
}

// A violation concerns the entries and the term of the two steps that conflict.
void MilestoneWriter::AddViolation(const Event& event, const ViolationEvent& body) {
    std::vector<NamedEntry> entries;
    if (body.property == Property::kLinearizability) entries = last_answer_entries_;
    Term term = 0;
    for (const std::vector<Milestone>* const steps : {&milestones_, &details_}) {
        for (const EventId id : {event.cause, body.conflicting_event}) {
            const auto step = std::ranges::lower_bound(*steps, id, {}, &Milestone::event);
            if (step == steps->end() || step->event != id) continue;
            entries.insert(entries.end(), step->entries.begin(), step->entries.end());
            term = std::max(term, step->term);
        }
    }
    Milestone& violation = Write(event, MilestoneKind::kViolation, Tone::kBad,
                                 DescribeViolation(body.property, body.detail), term);
    violation.entries = std::move(entries);
    violation.property = body.property;
}

void MilestoneWriter::AddNodeEvent(const Event& event, const NodeEvent& body) {
    const NodeId server = *event.server;
    if (const auto* const append = std::get_if<AppendJudged>(&body)) {
        servers_[server].append_sender = append->leader;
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
    } else if (const auto* const taken = std::get_if<SnapshotTaken>(&body)) {
        if (!AwaitsEffect(event)) return;
        Reword(event, FormatText(_("{server} replaced {entries} with a snapshot."),
                                 {{"server", PrintServer(server)},
                                  {"entries", EntriesByIndex(1, taken->last_included.index)}}));
    } else if (const auto* const snapshot = std::get_if<SnapshotJudged>(&body)) {
        if (snapshot->verdict != SnapshotVerdict::kInstalled) return;
        Write(event, MilestoneKind::kSnapshotInstalled, Tone::kNotable,
              FormatText(_("{server} installed {leader}'s snapshot of {entries}."),
                         {{"server", PrintServer(server)},
                          {"leader", PrintServer(snapshot->leader)},
                          {"entries", EntriesByIndex(1, snapshot->last_included.index)}}),
              snapshot->term);
    } else if (const auto* const transfer = std::get_if<TransferEvent>(&body)) {
        if (transfer->reason != TransferReason::kAborted) return;
        Write(event, MilestoneKind::kOther, Tone::kBad,
              FormatText(
                  _("{server} gave up transferring leadership to {target}."),
                  {{"server", PrintServer(server)}, {"target", PrintServer(transfer->target)}}));
    } else {
        const auto* const catch_up = std::get_if<CatchUpEvent>(&body);
        if (std::holds_alternative<ChangeJudged>(body) ||
            (catch_up != nullptr && (catch_up->reason == CatchUpReason::kTooSlow ||
                                     catch_up->reason == CatchUpReason::kAbandoned)))
            WriteEffect(event, Describe(event).tone, DescribeInAllLanguages(event));
    }
}

// ---- Commands and requests ----

void MilestoneWriter::AddCommand(const Event& event, const CommandEvent& body) {
    undescribed_command_ = 0;
    const Command& command = body.command;
    ActionDescription description = command.Describe();
    if (description.as_milestone == AsMilestone::kOmitted ||
        (command.type().is_setting && event.at == 0))
        return AddSetup(event, command);
    const auto* const cut = command.As<Cut>();
    if (cut != nullptr && !cut->one_way && cut->client == ClientId{})
        return AddCut(event, cut->from, cut->to);
    RememberRequest(command);
    const bool is_fault = description.as_milestone == AsMilestone::kFault;
    Milestone& action = Write(event, KindOfAction(command), is_fault ? Tone::kBad : Tone::kPlain,
                              std::move(description.text));
    if (description.as_milestone == AsMilestone::kUntilEffect) undescribed_command_ = event.id;
    if (const auto* const write = command.As<ClientCommand>()) {
        const LogCommand content{write->operation, write->client.value_or(ClientId{1})};
        action.entries = {{.content = {.payload = std::make_shared<const Payload>(content)}}};
        if (write->to) action.servers = {*write->to};
        action.explanation = DescribeSize(action.entries.front().content);
        action.is_mergeable = true;
    }
}

// These commands are not steps of the run, but may explain why it goes wrong.
void MilestoneWriter::AddSetup(const Event& event, const Command& command) {
    if (!keeps_details_) return;
    using enum OptionName;
    const ActionDescription description = command.Describe();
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
        WriteDetail(event, MilestoneKind::kTiming, description.text);
    } else if (holds_some) {
        WriteDetail(event, MilestoneKind::kHold, description.text);
    } else if (description.as_milestone != AsMilestone::kOmitted) {
        WriteDetail(event, MilestoneKind::kSetting, description.text);
    }
}

LocalizedText MilestoneWriter::Request::DescribeRetry() const {
    if (!is_retried) return {};
    return FormatText(has_lost_reply ? _("{client} had retried it after a reply was lost.")
                                     : _("{client} had retried it."),
                      {{"client", PrintClient(client)}});
}

void MilestoneWriter::RememberRequest(const Command& command) {
    std::optional<Request> request;
    if (const auto* const write = command.As<ClientCommand>()) {
        const ClientId client = write->client.value_or(ClientId{1});
        request = {PrintOperation(write->operation), client, write->operation.key,
                   FormatText(_("{client}'s write {entry}"),
                              {{"client", PrintClient(client)},
                               {"entry", PrintEntryContent(write->operation)}})};
        request->is_increment = write->operation.kind == Operation::Kind::kIncrement;
    } else if (const auto* const read = command.As<GetValue>()) {
        const ClientId client = read->client.value_or(ClientId{1});
        request = {
            "get " + QuoteIfNeeded(read->key), client, read->key,
            FormatText(_("{client}'s read of {key}"),
                       {{"client", PrintClient(client)}, {"key", QuoteKeyOrValue(read->key)}})};
        request->is_read = true;
    }
    if (request) RememberOpen(requests_, *std::move(request), &Request::is_answered);
}

// A drag across several links posts one command for each, and is still one milestone.
void MilestoneWriter::AddCut(const Event& event, NodeId from, NodeId to) {
    if (cut_links_.empty() || milestones_.back().at != event.at)
        Write(event, MilestoneKind::kCut, Tone::kBad, Cut{from, to}.Describe().text);
    cut_links_.insert(std::minmax(from, to));
    if (cut_links_.size() == 1) return;
    // If the links are all those between two groups, one group is the neighbors of any server.
    const auto neighbors_of = [&](NodeId server) {
        std::vector<NodeId> neighbors;
        for (const auto& [low, high] : cut_links_) {
            if (low == server || high == server) neighbors.push_back(low == server ? high : low);
        }
        return neighbors;
    };
    const std::vector<NodeId> right = neighbors_of(cut_links_.begin()->first);
    const std::vector<NodeId> left = neighbors_of(right.front());
    const bool has_two_groups =
        left.size() * right.size() == cut_links_.size() &&
        std::ranges::all_of(left, [&](NodeId id) { return neighbors_of(id) == right; });
    Reword(event,
           has_two_groups
               ? FormatText(_("The links from {left} to {right} were cut in both directions."),
                            {{"left", ListOfServers(left)}, {"right", ListOfServers(right)}})
               : FormatText(_("{n} links were cut."), {{"n", cut_links_.size()}}));
}

void MilestoneWriter::AddRequest(const Event& event, const RequestEvent& body) {
    if (body.is_implicit_registration) return AddRegistration(event, body);
    auto request = std::ranges::find(requests_, body.request_id, &Request::id);
    if (request == requests_.end()) {
        // A retry by hand is a new request.
        request = std::ranges::find_if(requests_, [&](const Request& issued) {
            return (issued.id == 0 || body.step == RequestStep::kRetried) &&
                   issued.client == body.client && issued.command == body.command;
        });
    }
    if (request == requests_.end()) {
        if (body.step == RequestStep::kAnswered && body.is_stale) AddStaleRead(event, body);
        return;
    }
    request->id = body.request_id;
    request->is_retried |= body.step == RequestStep::kRetried;
    if (body.step == RequestStep::kAnswered) {
        request->is_answered = true;
        AddAnswer(event, body, *request);
    } else if (body.step == RequestStep::kExecutedAgain) {
        Write(event, MilestoneKind::kOther, Tone::kBad,
              FormatText(_("{server} executed {request} a second time, at index {index}."),
                         {{"server", PrintServer(*event.server)},
                          {"request", request->name},
                          {"index", body.entry_id.index}}))
            .explanation = request->DescribeRetry();
    } else if (body.read_mode) {
        request->awaited_server = event.server.value_or(NodeId{});
    } else if (body.step == RequestStep::kReplyInTransit) {
        request->has_lost_reply |=
            body.fate == MessageFate::kLost || body.fate == MessageFate::kDropped;
    }
}

// A client sends its first write only once its session is open.
void MilestoneWriter::AddRegistration(const Event& event, const RequestEvent& body) {
    const auto write = std::ranges::find_if(requests_, [&](const Request& request) {
        return request.client == body.client && request.id == 0 && !request.is_read;
    });
    if (write == requests_.end()) return;
    if (body.step == RequestStep::kAppended) write->awaited_server = *event.server;
    if (body.step == RequestStep::kAnswered) write->awaited_server = {};
}

void MilestoneWriter::AddAnswer(const Event& event, const RequestEvent& body,
                                const Request& request) {
    const FormatArg server{"server", PrintServer(event.server.value_or(NodeId{}))};
    const bool is_done = body.status == RequestStatus::kDone;
    last_answer_entries_ = LatestWritesOf(request.key);
    if (body.is_stale) {
        AddStaleRead(event, body).entries = last_answer_entries_;
    } else if (body.read_mode && is_done) {
        Write(event, MilestoneKind::kAnswered, Tone::kGood,
              FormatText(body.value ? _("{client} read the value {value} from {server}.")
                                    : _("{client} read from {server} that the key had no value."),
                         {{"client", PrintClient(body.client)},
                          {"value", QuoteIfLikeServer(body.value.value_or(""))},
                          server}));
    } else if (body.read_mode || (!is_done && body.status != RequestStatus::kLost)) {
        Write(event, MilestoneKind::kAnswered, Tone::kBad,
              DescribeFailure(*event.server, request.name, body));
    } else if (is_done && body.is_duplicate) {
        Write(event, MilestoneKind::kAnswered, Tone::kNotable,
              FormatText(_("{request} was in the log twice, but its session let {server} skip "
                           "the duplicate and reply with the saved result."),
                         {server, {"request", request.name}}))
            .explanation = request.DescribeRetry();
    } else if (is_done && keeps_details_) {
        // The milestones of a write's entry already say whether it was committed or overwritten.
        WriteDetail(event, MilestoneKind::kAnswered,
                    FormatText(request.is_increment
                                   ? _("{server} acknowledged {request}, with the result {value}.")
                                   : _("{server} acknowledged {request}."),
                               {server,
                                {"request", request.name},
                                {"value", QuoteIfLikeServer(body.value.value_or(""))}}),
                    last_answer_entries_);
    }
}

void MilestoneWriter::AddWaitingRequests(const Event& event, const TimerFired& heartbeat) {
    using enum StallCause;
    for (Request& request : requests_) {
        if (request.is_answered || request.awaited_server != event.server) continue;
        const Diagnosis& why = request.is_read ? heartbeat.why_no_read : heartbeat.why_no_commit;
        // With any other cause, a reply may be on its way.
        const bool lasts = why.cause <= kMinority || why.cause == kHeld ||
                           why.cause == kNoOwnEntry || why.cause == kSlowDisks ||
                           why.cause == kLeaderDisk;
        if (!lasts || ++request.heartbeat_rounds != kStuckRounds) continue;
        // One sentence about this heartbeat says why the leader is stuck.
        if (!milestones_.empty() && milestones_.back().event == event.id) {
            // A no-op does not name the read that waits for it, so the next heartbeat does.
            if (request.is_read && milestones_.back().is_about_noops())
                request.heartbeat_rounds -= 1;
            continue;
        }
        const MsgId text =
            request.is_read
                ? _("{server} could not answer {request}: {cause}.")
                : _("{request} had to wait, because {server} could not commit the entry that opens "
                    "its session: {cause}.");
        ExplainCount(Write(event, MilestoneKind::kWaiting, Tone::kBad,
                           FormatText(text, {{"server", PrintServer(*event.server)},
                                             {"request", request.name},
                                             {"cause", DescribeCause(why)}})),
                     why);
    }
}

Milestone& MilestoneWriter::AddStaleRead(const Event& event, const RequestEvent& body) {
    const MsgId text = body.value ? _("{client} got a stale read from {server}: the value {value}, "
                                      "although a newer write was already committed.")
                                  : _("{client} got a stale read from {server}: no value, although "
                                      "a write was already committed.");
    Write(event, MilestoneKind::kStaleRead, Tone::kBad,
          FormatText(text, {{"client", PrintClient(body.client)},
                            {"value", QuoteIfLikeServer(body.value.value_or(""))},
                            {"server", PrintServer(*event.server)}}));
    const ReadMode mode = *body.read_mode;
    const bool uses_lease = mode == ReadMode::kLease || mode == ReadMode::kFollowerLease;
    const bool may_be_stale = mode == ReadMode::kValidated || mode == ReadMode::kSnapshot;
    milestones_.back().lesson_id = uses_lease     ? kLeaseLesson
                                   : may_be_stale ? kWeakReadLesson
                                                  : kReadIndexLesson;
    if (mode >= ReadMode::kValidated) {
        milestones_.back().explanation =
            About(*event.server,
                  _("{server} answered from its own state, without asking another server."));
    } else if (body.request_id == last_lease_read_) {
        milestones_.back().explanation =
            About(*event.server,
                  _("{server} relied on its lease, which had not expired on its own clock."));
    }
    return milestones_.back();
}

// ---- Messages ----

void MilestoneWriter::AddMessage(const Event& event, const MessageEvent& body) {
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
    if (keeps_details_ && !event.hide_reasons) AddDelivery(event, body);
    const bool is_dropped = body.fate == MessageFate::kDropped;
    if (undescribed_command_ == 0 || event.cause != undescribed_command_ ||
        (!is_dropped && body.fate != MessageFate::kDuplicated))
        return;
    WriteEffect(event, Tone::kBad,
                FormatText(is_dropped ? _("A message from {from} to {to} was dropped.")
                                      : _("A message from {from} to {to} was duplicated."),
                           {{"from", PrintServer(message.from)}, {"to", PrintServer(message.to)}}));
}

void MilestoneWriter::AddDelivery(const Event& event, const MessageEvent& body) {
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
    const MsgId text =
        message.term < receiver.term
            ? _("{from}'s {message} of term {term} reached {to}, which was already in term {now}.")
        : id == newest ? _("A duplicate of {from}'s {message} reached {to}.")
        : id < newest
            ? _("An older {message} from {from} reached {to} late, after a newer message.")
        : message.term < servers_[message.from].term
            ? _("{from}'s {message} of term {term} reached {to} late.")
            : MsgId();
    if (text.empty()) return;
    WriteDetail(event, MilestoneKind::kLateMessage,
                FormatText(text, {{"from", PrintServer(message.from)},
                                  {"to", PrintServer(message.to)},
                                  {"message", NameOf(TypeOf(message))},
                                  {"term", message.term},
                                  {"now", receiver.term}}))
        .servers = {message.from, message.to};
}

// ---- Elections ----

void MilestoneWriter::AddRoleChange(const Event& event, const RoleChanged& body) {
    const NodeId server = *event.server;
    servers_[server].term = body.term;
    // Whatever it does next, it no longer waits for the entries of its earlier term.
    for (TrackedEntry& tracked : entries_) {
        if (tracked.leader == server && tracked.entry.id.term < body.term)
            tracked.is_pending = false;
    }
    if (body.reason == RoleReason::kStarted && event.circumstances) {
        std::vector<NamedEntry> lost = RemoveHolder(event, event.circumstances->first_index);
        if (lost.empty() || milestones_.empty() || milestones_.back().event != event.cause) return;
        Milestone& restart = milestones_.back();
        restart.explanation =
            JoinSentences(restart.explanation,
                          AboutEntries(event, _("It no longer had {entries}."), NamesOf(lost)));
        restart.entries = std::move(lost);
        revision_ += 1;
    }
    if (body.reason == RoleReason::kStarted || body.reason == RoleReason::kGiven) return;
    if (body.to == Role::kLeader) return AddElection(event, body.term);
    if (body.to != Role::kFollower) return AddCandidacy(event, body);
    if (body.from == Role::kLeader) AddStepDown(event, body);
}

void MilestoneWriter::AddStepDown(const Event& event, const RoleChanged& body) {
    Milestone& milestone =
        Write(event, MilestoneKind::kSteppedDown, Tone::kNotable,
              body.reason == RoleReason::kHigherTerm
                  ? FormatText(_("{server} learned of term {term} and stepped down."),
                               {{"server", PrintServer(*event.server)}, {"term", body.term}})
                  : DescribeInAllLanguages(event),
              body.term);
    // A disruptive server (dissertation §4.2.3 and §9.6).
    if (body.reason != RoleReason::kHigherTerm || body.term < elected_term_ + 2) return;
    for (const auto& [id, record] : servers_) {
        if (record.candidacy_term != body.term || record.election_count < 2) continue;
        milestone.explanation =
            About(id, _("That term had no leader: {server} had reached it by starting one election "
                        "after another."));
    }
}

void MilestoneWriter::AddElectionTimeout(const Event& event, const Diagnosis& why_no_win) {
    const bool cannot_win = why_no_win.cause <= StallCause::kMinority;
    if (std::exchange(servers_[*event.server].cannot_win, cannot_win) || !cannot_win) return;
    ExplainCount(Write(event, MilestoneKind::kCannotWin, Tone::kNotable,
                       FormatText(_("{server} could not win an election: {cause}."),
                                  {{"server", PrintServer(*event.server)},
                                   {"cause", DescribeCause(why_no_win)}})),
                 why_no_win);
}

void MilestoneWriter::AddElection(const Event& event, Term term) {
    const NodeId server = *event.server;
    ServerRecord& record = servers_[server];
    record.election_count = 0;
    elected_term_ = std::max(elected_term_, term);
    std::vector<NodeId> voters;
    if (record.candidacy_term == term) voters = NameableServers(record.voters_mask);
    // A changed rule or a forged reply can make a candidate count a vote that it did not get.
    std::vector<NodeId> miscounted = voters;
    std::erase_if(miscounted, [&](NodeId voter) {
        return std::ranges::count(servers_[voter].votes, Vote{term, server}) > 0;
    });
    const MsgId text =
        !miscounted.empty() ? _("{server} became leader of term {term} by counting {miscounted}, "
                                "which had not sent it a vote in that term.")
        : voters.empty()    ? _("{server} was elected leader of term {term}.")
                            : _("{server} was elected leader of term {term} by {voters}.");
    Milestone& election = Write(event, MilestoneKind::kElected, Tone::kNotable,
                                FormatText(text, {{"server", PrintServer(server)},
                                                  {"term", term},
                                                  {"voters", ListOfServers(voters)},
                                                  {"miscounted", ListOfServers(miscounted)}}),
                                term);
    if (!event.circumstances || event.circumstances->other_leaders.empty()) return;
    const std::vector<NodeId>& others = event.circumstances->other_leaders;
    election.explanation = FormatText(
        others.size() == 1 ? _("It was a second leader: {others} had not stepped down.")
                           : _("It was not the only leader: {others} had not stepped down."),
        {{"others", ListOfServers(others)}});
    election.lesson_id = kTwoLeadersLesson;
}

// A server that is cut off starts elections forever, so only the first few are milestones.
void MilestoneWriter::AddCandidacy(const Event& event, const RoleChanged& body) {
    ServerRecord& record = servers_[*event.server];
    record.candidacy_term = body.term;
    record.voters_mask = 0;
    int& count = record.election_count;
    // A won pre-vote and its election are one attempt.
    if (body.reason != RoleReason::kPreVoteWon) count += 1;
    const bool is_repetition = count > 3 && body.reason == RoleReason::kElectionTimeout;
    if (is_repetition && count > 4) return;
    const MsgId text = is_repetition ? _("{server} kept timing out, and found no leader.")
                       : body.to == Role::kPreCandidate
                           ? _("{server} asked the others whether they would vote for it.")
                       : body.reason == RoleReason::kElectionTimeout
                           ? _("{server} timed out and started an election for term {term}.")
                           : _("{server} started an election for term {term}.");
    Write(event, MilestoneKind::kCandidacy, Tone::kNotable,
          FormatText(text, {{"server", PrintServer(*event.server)}, {"term", body.term}}),
          body.term);
}

void MilestoneWriter::AddVote(const Event& event, const VoteJudged& body) {
    if (body.is_pre_vote) return;
    const auto [candidate, term, candidate_last] = body.candidacy;
    const EntryId own_last = body.voter_state.last_log_id;
    std::vector<NamedEntry> lacking;
    const auto say = [&](const MsgId& text) {
        return FormatText(text, {{"server", PrintServer(*event.server)},
                                 {"candidate", PrintServer(body.candidacy.candidate_id)},
                                 {"term", body.candidacy.term},
                                 {"entries", NamesOf(lacking)},
                                 {"theirs", body.candidacy.last_log_id.term},
                                 {"own", own_last.term}});
    };
    const int election_count = servers_[candidate].election_count;
    // A changed rule can also refuse a log that is not behind.
    if (body.verdict == VoteVerdict::kLogBehind && election_count > 0 && election_count <= 2 &&
        std::exchange(refused_term_, term) != term) {
        Write(event, MilestoneKind::kVoteRefused, Tone::kNotable,
              say(candidate_last < own_last
                      ? _("{server} refused to vote for {candidate}, whose log was behind.")
                      : _("{server} refused to vote for {candidate}, whose log was not behind.")),
              term)
            .servers.push_back(candidate);
    }
    if (body.verdict != VoteVerdict::kGranted || AddSecondVote(event, {term, candidate}) ||
        !keeps_details_)
        return;
    lacking = NamedIn(*event.server, 1, own_last.index);
    std::erase_if(lacking,
                  [&](const NamedEntry& entry) { return !CircumstancesHave(event, entry); });
    const bool is_behind = candidate_last < own_last;
    MsgId text =
        is_behind
            ? _("{server} voted for {candidate}, although {candidate}'s log was behind its own.")
            : _("{server} voted for {candidate} in term {term}.");
    if (!lacking.empty() && is_behind) {
        text =
            _("{server} voted for {candidate}, although {candidate}'s log was behind its own and "
              "lacked {entries}.");
    } else if (!lacking.empty() && candidate_last.term > own_last.term) {
        text =
            _("{server} voted for {candidate}, whose log lacked {entries} but ended in a later "
              "term: {theirs} against {own}.");
    }
    Milestone& vote = WriteDetail(event, MilestoneKind::kVoted, say(text), lacking);
    vote.term = term;
    vote.tone = is_behind ? Tone::kBad : Tone::kPlain;
    vote.servers.push_back(candidate);
}

bool MilestoneWriter::AddSecondVote(const Event& event, Vote vote) {
    const std::vector<Vote>& votes = servers_[*event.server].votes;
    const auto first = std::ranges::find_if(votes, [&](const Vote& earlier) {
        return earlier.term == vote.term && earlier.candidate != vote.candidate;
    });
    if (first == votes.end()) return false;
    const auto name = [&](NodeId id) {
        return id == event.server ? LocalizedText(_("itself")) : LocalizedText(PrintServer(id));
    };
    Write(event, MilestoneKind::kVoted, Tone::kBad,
          FormatText(_("{server} voted for {candidate} in term {term}, although it had already "
                       "voted for {first} in that term."),
                     {{"server", PrintServer(*event.server)},
                      {"candidate", name(vote.candidate)},
                      {"term", vote.term},
                      {"first", name(first->candidate)}}),
          vote.term)
        .servers.push_back(vote.candidate);
    return true;
}

void MilestoneWriter::AddSplitVotes(const Event& event) {
    for (const SplitVote& split : split_votes_.Add(event)) {
        // Then a majority is not what the candidates lack.
        if (event.bugs.ChangesElectionQuorum()) continue;
        Write(event, MilestoneKind::kSplitVote, Tone::kNotable,
              FormatText(_("Term {term} had a split vote: {candidates} divided the votes, and none "
                           "had a majority."),
                         {{"term", split.term}, {"candidates", ListOfServers(split.candidates)}}),
              split.term);
        milestones_.back().lesson_id = kSplitVoteLesson;
    }
}

// ---- Entries ----

MilestoneWriter::TrackedEntry* MilestoneWriter::Find(const NamedEntry& entry) {
    const auto found = std::ranges::find(entries_, entry, &TrackedEntry::entry);
    return found == entries_.end() ? nullptr : &*found;
}

std::vector<NamedEntry> MilestoneWriter::NamedIn(NodeId server, Index first, Index last) const {
    std::vector<NamedEntry> found;
    for (const TrackedEntry& tracked : entries_) {
        const Index index = tracked.entry.id.index;
        if (index >= first && index <= last && tracked.holders.contains(server))
            found.push_back(tracked.entry);
    }
    std::ranges::sort(found, {}, [](const NamedEntry& entry) { return entry.id.index; });
    return found;
}

LocalizedText MilestoneWriter::NameOfEntries(NodeId server, Index first, Index last) const {
    const std::vector<NamedEntry> named = NamedIn(server, first, last);
    if (named.empty() || named.size() > kNamedEntriesMax) return EntriesByIndex(first, last);
    // A few unnamed entries, such as those that open sessions, are not worth mentioning.
    if (last - first < 3 * named.size()) return NamesOf(named);
    return FormatText(_("{entries} (including {names})"),
                      {{"entries", EntriesByIndex(first, last)}, {"names", NamesOf(named)}});
}

std::vector<NamedEntry> MilestoneWriter::LatestWritesOf(std::string_view key) const {
    std::vector<NamedEntry> writes;
    for (const TrackedEntry& tracked : entries_) {
        const LogCommand* const command = tracked.entry.content.command();
        if (command == nullptr || command->operation.key != key) continue;
        if (writes.size() == kNamedEntriesMax) writes.erase(writes.begin());
        writes.push_back(tracked.entry);
    }
    return writes;
}

std::vector<NamedEntry> MilestoneWriter::RemoveHolder(const Event& event, Index first) {
    std::vector<NamedEntry> lost = NamedIn(*event.server, first, kNumberMax);
    std::erase_if(lost, [&](const NamedEntry& entry) { return CircumstancesHave(event, entry); });
    for (const NamedEntry& entry : lost) Find(entry)->holders.erase(*event.server);
    return lost;
}

// Only a changed rule makes a follower store an entry at another index than its leader's.
void MilestoneWriter::AddMisplacedEntry(const Event& event, const LogChanged& body) {
    if (event.bugs.empty()) return;
    for (const NamedEntry& stored : EntriesOfCircumstances(event, body.last_changed_index)) {
        const auto original = std::ranges::find_if(entries_, [&](const TrackedEntry& tracked) {
            return tracked.entry.content == stored.content;
        });
        if (Find(stored) != nullptr || original == entries_.end()) continue;
        WriteDetail(event, MilestoneKind::kApplied,
                    FormatText(_("{server} stored {entry} at index {index}, although its leader "
                                 "had put it at index {own}."),
                               {{"server", PrintServer(*event.server)},
                                {"entry", stored.Name()},
                                {"index", stored.id.index},
                                {"own", original->entry.id.index}}),
                    {stored})
            .tone = Tone::kBad;
        return;
    }
}

void MilestoneWriter::AddLogChange(const Event& event, const LogChanged& body) {
    using enum LogReason;
    if (!event.circumstances || body.reason == kKept) return;
    const NodeId server = *event.server;
    if (body.reason == kConflict || body.reason == kInstalled) AddLostEntries(event, body);
    const std::vector<NamedEntry> lost = RemoveHolder(event, body.first_changed_index);
    if ((body.reason == kDropped || body.reason == kRolledBack) && !lost.empty()) {
        Write(event, MilestoneKind::kOverwritten, Tone::kBad,
              AboutEntries(event, _("{server} deleted {entries} from its log."), NamesOf(lost)))
            .entries = lost;
    }
    if (body.is_truncation() || body.reason == kInstalled) return;
    if (body.reason != kReplicated) {
        for (const NamedEntry& entry : EntriesOfCircumstances(event, body.last_changed_index))
            AddNewEntry(event, entry, body.reason);
        return;
    }
    std::vector<NamedEntry> stored;
    for (TrackedEntry& tracked : entries_) {
        if (CircumstancesHave(event, tracked.entry) && tracked.holders.insert(server).second)
            stored.push_back(tracked.entry);
    }
    if (!keeps_details_) return;
    AddMisplacedEntry(event, body);
    if (stored.empty()) return;
    std::ranges::sort(stored, {}, [](const NamedEntry& entry) { return entry.id.index; });
    const NodeId leader = servers_[server].append_sender;
    WriteDetail(event, MilestoneKind::kReplicated, DescribeReplication(leader, stored, {server}),
                stored)
        .servers = {leader, server};
}

void MilestoneWriter::AddNewEntry(const Event& event, const NamedEntry& entry, LogReason reason) {
    const bool is_given = reason == LogReason::kGiven;
    if (!is_given) {
        first_appended_index_.try_emplace(entry.id.term, entry.id.index);
        if (first_appended_index_.size() > kRememberedMax)
            first_appended_index_.erase(first_appended_index_.begin());
    }
    // A given entry that has only a term is a no-op, but not that of a new leader.
    if (entry.content.open_session() != nullptr || (is_given && entry.content.is_noop())) return;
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
        RememberOpen(
            entries_,
            {.entry = entry,
             .configuration_title =
                 reason == LogReason::kConfiguration ? NameOfConfiguration(event) : entry.Name(),
             .appended_at = event.at,
             .leader = is_given ? NodeId{} : *event.server,
             .is_pending = !is_given},
            &TrackedEntry::is_committed);
    }
    Find(entry)->holders.insert(*event.server);
    if (is_given || !keeps_details_) return;
    Milestone& append = WriteDetail(event, MilestoneKind::kAppended,
                                    FormatText(_("{server} appended {entry} at index {index}."),
                                               {{"server", PrintServer(*event.server)},
                                                {"entry", entry.Name()},
                                                {"index", entry.id.index}}),
                                    {entry});
    append.term = entry.id.term;
    append.explanation = DescribeSize(entry.content);
}

void MilestoneWriter::AddLostEntries(const Event& event, const LogChanged& body) {
    const NodeId server = *event.server;
    const Circumstances& found = *event.circumstances;
    const EntryId lost = found.first_lost_entry;
    const bool by_snapshot = body.reason == LogReason::kInstalled;
    const Index first = by_snapshot ? lost.index : body.first_changed_index;
    const Index last = body.last_changed_index;
    if (first == 0 || first > last) return;
    const NodeId leader = servers_[server].append_sender;
    const LocalizedText names = NameOfEntries(server, first, last);
    Milestone& removal = Write(
        event, MilestoneKind::kOverwritten, Tone::kBad,
        by_snapshot
            ? AboutEntries(event, _("The leader's snapshot erased {entries} from {server}'s log."),
                           names)
            : DescribeOverwrite(leader, names, {server}));
    removal.entries = NamedIn(server, first, last);
    if (!by_snapshot) removal.servers = {leader, server};
    if (by_snapshot) removal.lesson_id = kSnapshotLesson;
    const FormatArg entry{"entry", NameOfEntries(server, first, first)};
    if (!found.storing_majority.empty() && std::ranges::count(lost_majority_entries_, lost) == 0) {
        Remember(lost_majority_entries_, lost);
        removal.explanation =
            FormatText(_("Yet a majority had stored {entry}: {servers}."),
                       {entry, {"servers", ListOfServers(found.storing_majority)}});
        // In Figure 8 the entry is not committed, unless a leader counts old entries by mistake.
        const bool is_figure_8 = first > committed_index_ || event.bugs.Has(Bug::kCountOldTerms);
        removal.lesson_id = is_figure_8 ? kFigure8Lesson : kCompletenessLesson;
    }
    if (!found.was_committed) return;
    // The leader may have committed its own entries at these indexes.
    const MsgId uncommitted = names != EntriesByIndex(first, last)
                                  ? _("No server had committed {entries}.")
                              : first == last ? _("No server had committed the removed entry.")
                                              : _("No server had committed the removed entries.");
    removal.explanation = JoinSentences(
        removal.explanation, *found.was_committed
                                 ? FormatText(_("A server had already committed {entry}."), {entry})
                                 : AboutEntries(event, uncommitted, names));
}

void MilestoneWriter::AddCommit(const Event& event, const CommitAdvanced& body) {
    const NodeId server = *event.server;
    // A new leader commits again what it did not know to be committed.
    Index first = std::max(committed_index_, body.from) + 1;
    committed_index_ = std::max(committed_index_, body.to);
    const bool is_leader =
        body.reason == CommitReason::kMajority || body.reason == CommitReason::kAnyTerm;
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
    if (uncommitted.empty() || body.reason == CommitReason::kGiven || !keeps_details_) return;
    WriteDetail(
        event, MilestoneKind::kApplied,
        AboutEntries(event,
                     _("{server} marked {entries} as committed, which no leader had committed."),
                     NamesOf(uncommitted)),
        uncommitted)
        .tone = Tone::kBad;
}

void MilestoneWriter::AddLeaderCommit(const Event& event, const CommitAdvanced& body, Index first) {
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
    const ServerMask miscounted = event.circumstances ? event.circumstances->miscounted_mask : 0;
    if (named.empty() || !std::ranges::all_of(named, is_configuration)) {
        const std::vector<NodeId> holders = NameableServers(body.stored_by_mask & ~miscounted);
        Write(event, MilestoneKind::kCommitted, Tone::kGood,
              FormatText(holders.empty()
                             ? _("{server} committed {entries}.")
                             : _("{server} committed {entries}, which {holders} had stored."),
                         {{"server", PrintServer(server)},
                          {"entries", NameOfEntries(server, first, body.to)},
                          {"holders", ListOfServers(holders)}}),
              body.entry_term);
    }
    const auto latest = std::find_if(named.rbegin(), named.rend(), is_configuration);
    if (latest != named.rend()) {
        Write(event, MilestoneKind::kConfiguration, Tone::kGood,
              DescribeCommittedConfiguration(server, Find(*latest)->configuration_title,
                                             *latest->content.configuration()),
              body.entry_term);
    }
    Milestone& commit = milestones_.back();
    commit.entries = named;
    commit.is_mergeable = !named.empty();
    if (miscounted == 0) return;
    commit.tone = Tone::kBad;
    const auto twin = std::ranges::find_if(entries_, [&](const TrackedEntry& other) {
        const auto holds = [&](NodeId id) { return other.holders.contains(id); };
        return other.entry.id == EntryId{body.entry_term, body.to} && !holds(server) &&
               std::ranges::all_of(ServersIn(miscounted), holds);
    });
    if (twin != entries_.end()) {
        commit.explanation = FormatText(
            _("It counted {servers}, which had kept {other}: that entry had the same "
              "index and term."),
            {{"servers", ListOfServers(ServersIn(miscounted))}, {"other", twin->entry.Name()}});
        return;
    }
    commit.explanation =
        FormatText(body.to == body.from + 1
                       ? _("It counted {servers}, which did not have {entry} on disk.")
                       : _("It counted {servers}, which did not have all of {entry} on disk."),
                   {{"servers", ListOfServers(ServersIn(miscounted))},
                    {"entry", body.to == body.from + 1 ? NameOfEntries(server, body.to, body.to)
                                                       : EntriesByIndex(body.from + 1, body.to)}});
}

void MilestoneWriter::AddApplied(const Event& event, const AppliedEvent& body) {
    if (!keeps_details_ || body.restored_snapshot || body.skipped()) return;
    const std::vector<NamedEntry> named = NamedIn(*event.server, body.index, body.index);
    if (named.empty()) return;
    const bool is_early = body.index > body.commit_index;
    WriteDetail(
        event, MilestoneKind::kApplied,
        AboutEntries(event,
                     is_early ? _("{server} applied {entries} without knowing it to be committed.")
                              : _("{server} applied {entries}."),
                     NamesOf(named)),
        named)
        .tone = is_early ? Tone::kBad : Tone::kPlain;
}

void MilestoneWriter::AddHeldBack(const Event& event, const CommitHeldBack& body) {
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
    const bool is_committed = std::ranges::any_of(entries_, [&](const TrackedEntry& tracked) {
        return tracked.is_committed && tracked.entry.id.index == body.index &&
               tracked.holders.contains(*event.server);
    });
    Write(event, MilestoneKind::kStuck, Tone::kNotable,
          FormatText(
              is_committed
                  ? _("{server} could not tell that {entry} was committed: a majority had it, but "
                      "it was from an earlier term.")
                  : _("{server} did not commit {entry} yet: a majority had it, but it was from an "
                      "earlier term."),
              {{"server", PrintServer(*event.server)},
               {"entry", NameOfEntries(*event.server, body.index, body.index)}}),
          body.current_term)
        .entries = NamedIn(*event.server, body.index, body.index);
}

// An entry is stuck once its leader has had the time for two round trips, and has repeated itself.
// That decides only when to say so; the cause is what the simulator found at this heartbeat.
void MilestoneWriter::AddStuckEntries(const Event& event, const Diagnosis& why_no_commit) {
    std::vector<NamedEntry> stuck;
    for (TrackedEntry& tracked : entries_) {
        if (!tracked.is_pending || tracked.leader != event.server) continue;
        tracked.heartbeat_rounds += 1;
        // No message that is still under way can make up for a stopped server or a cut link.
        const bool may_arrive = why_no_commit.cause > StallCause::kMinority &&
                                event.at - tracked.appended_at <= 4 * tracked.longest_latency;
        if (tracked.heartbeat_rounds < kStuckRounds || may_arrive) continue;
        tracked.is_pending = false;
        if (stuck.size() < kNamedEntriesMax) stuck.push_back(tracked.entry);
    }
    if (stuck.empty()) return;
    Milestone& milestone =
        Write(event, MilestoneKind::kStuck, Tone::kBad,
              FormatText(why_no_commit.cause == StallCause::kNotKnown
                             ? _("{server} had not committed {entries} yet.")
                             : _("{server} could not commit {entries}: {cause}."),
                         {{"server", PrintServer(*event.server)},
                          {"entries", NamesOf(stuck)},
                          {"cause", DescribeCause(why_no_commit)}}));
    milestone.entries = std::move(stuck);
    ExplainCount(milestone, why_no_commit);
}

// ---- BranchMilestones ----

void BranchMilestones::Update(History& history, const RecentEvents& recent_events) {
    // A run of up to this many events is covered completely. That is an hour at automatic speed.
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
    const std::array<std::uint64_t, 4> version{history.restart_count(), history.change_count(),
                                               history.branch(), branch.overwrite_count};
    if (std::exchange(version_, version) != version || first_event_ == 0 ||
        last_event_ > branch.end_event || cursor + 1 < first_event_ ||
        last_event_ + 2 * reach < cursor) {
        earlier_revisions_ = revision() + 1;
        writer_ = MilestoneWriter();
        first_event_ = first_wanted;
        last_event_ = first_wanted - 1;
        starts_late_ = first_wanted > start + 1;
    }
    for (; last_event_ < last_wanted && recent_events.last_event_id() == cursor; ++last_event_) {
        const Event* const event = recent_events.Find(last_event_ + 1);
        if (event == nullptr) break;
        writer_.Add(*event);
    }
    if (last_event_ < last_wanted) {
        // A replay starts at a checkpoint, so it should not be repeated for a few events.
        const EventId last = std::min(branch.end_event, last_wanted + reach);
        for (const Event& event : history.Events(history.branch(), last_event_ + 1, last))
            writer_.Add(event);
        last_event_ = last;
    }
    past_count_ = static_cast<std::size_t>(
        std::ranges::upper_bound(all(), cursor, {}, &Milestone::event) - all().begin());
}

}  // namespace raft::sim
