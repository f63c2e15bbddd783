// Selects the milestones among the events, and words them.
#include "raft/sim/events/milestones.h"

#include <algorithm>
#include <memory>
#include <variant>

#include "raft/sim/cluster/print.h"
#include "raft/sim/events/describe.h"
#include "raft/sim/events/translator.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/client_commands.h"
#include "raft/sim/script/fault_commands.h"
#include "raft/sim/script/manual_commands.h"
#include "raft/sim/script/message_commands.h"
#include "raft/sim/script/protocol_commands.h"
#include "raft/sim/script/script.h"
#include "raft/sim/script/time_commands.h"

namespace raft::sim {

namespace {

using MilestoneKind = Milestone::Kind;

// How many requests, entries and terms a writer remembers.
constexpr std::size_t kRememberedMax = 64;
// A sentence names at most this many servers, and this many entries.
constexpr std::size_t kNamedServersMax = 5;
constexpr std::size_t kNamedEntriesMax = 3;

template <class T>
void Remember(std::vector<T>& items, T item) {
    if (items.size() == kRememberedMax) items.erase(items.begin());
    items.push_back(std::move(item));
}

// Returns the servers of `mask`, or none if there are too many to name.
std::vector<NodeId> NameableServers(ServerMask mask) {
    std::vector<NodeId> servers;
    for (std::uint32_t number = 1; mask != 0; ++number, mask >>= 1U) {
        if ((mask & 1U) != 0) servers.push_back(NodeId{number});
    }
    return servers.size() <= kNamedServersMax ? servers : std::vector<NodeId>();
}

LocalizedText EntriesByIndex(Index first, Index last) {
    return first == last
               ? FormatText(_("entry {index}"), {{"index", first}})
               : FormatText(_("entries {first} to {last}"), {{"first", first}, {"last", last}});
}

LocalizedText DescribeLink(const MsgId& text, const Cut& cut) {
    return FormatText(
        text, {{"from", PrintEnd(cut.from, cut.client)}, {"to", PrintEnd(cut.to, cut.client)}});
}

LocalizedText DescribeRequest(const Command& command) {
    if (const auto* const write = command.As<ClientCommand>()) {
        return FormatText(write->to ? _("{client} proposed {entry} to {server}.")
                                    : _("{client} proposed {entry}."),
                          {{"client", PrintClient(write->client.value_or(ClientId{1}))},
                           {"entry", PrintEntryContent(write->operation)},
                           {"server", PrintServer(write->to.value_or(NodeId{}))}});
    }
    const GetValue& read = *command.As<GetValue>();
    return FormatText(read.from ? _("{client} asked {server} for the value of {key}.")
                                : _("{client} asked for the value of {key}."),
                      {{"client", PrintClient(read.client.value_or(ClientId{1}))},
                       {"key", PrintValue(read.key)},
                       {"server", PrintServer(read.from.value_or(NodeId{}))}});
}

LocalizedText DescribeCommittedConfiguration(NodeId leader, const Configuration& configuration) {
    const FormatArg server{"server", PrintServer(leader)};
    const FormatArg voters{"voters", ListOfServers(configuration.voters)};
    if (configuration.joint()) {
        return FormatText(
            _("{server} committed a joint configuration. Old voters: {old}. New voters: {voters}."),
            {server, voters, {"old", ListOfServers(configuration.outgoing_voters)}});
    }
    return FormatText(
        configuration.learners.empty()
            ? _("{server} committed a new configuration. Voters: {voters}.")
            : _("{server} committed a new configuration. Voters: {voters}. Learners: {learners}."),
        {server, voters, {"learners", ListOfServers(configuration.learners)}});
}

}  // namespace

LocalizedText DescribeCommand(const Command& command) {
    if (command.Is<ClientCommand, GetValue>()) return DescribeRequest(command);
    if (const auto* const set_bug = command.As<SetBug>()) {
        return FormatText(
            set_bug->enabled ? _("The bug {name} was injected. {description}")
                             : _("The bug {name} was fixed."),
            {{"name", BugName(set_bug->bug)}, {"description", SpecOf(set_bug->bug).description}});
    }
    if (const auto* const partition = command.As<Partition>()) {
        std::string groups;
        for (const auto& side : partition->sides)
            groups += (groups.empty() ? "" : " ") + PrintSet(side);
        return FormatText(_("The network was partitioned: {groups}."),
                          {{"groups", LocalizedText(groups)}});
    }
    if (const auto* const isolate = command.As<Isolate>()) {
        return FormatText(_("{server} was cut off from all other servers."),
                          {{"server", PrintServer(isolate->server)}});
    }
    if (const auto* const cut = command.As<Cut>()) {
        return DescribeLink(cut->one_way ? _("The link from {from} to {to} was cut.")
                                         : _("The link between {from} and {to} was cut."),
                            *cut);
    }
    if (command.type().is_setting)
        return FormatText(_("An option was changed: {text}."), {{"text", Print(command)}});
    if (command.Is<ChangeMembers>()) return _("A membership change was requested.");
    if (const auto* const transfer = command.As<TransferLeadershipCommand>()) {
        return FormatText(_("A transfer of leadership to {server} was requested."),
                          {{"server", PrintServer(transfer->target)}});
    }
    const auto* const heal = command.As<Heal>();
    if (heal == nullptr)
        return FormatText(_("The command \"{text}\" was executed."), {{"text", Print(command)}});
    if (!heal->link) return _("The network was healed.");
    return DescribeLink(heal->link->one_way ? _("The link from {from} to {to} was restored.")
                                            : _("The link between {from} and {to} was restored."),
                        *heal->link);
}

// ---- Writing ----

bool MilestoneWriter::Continues(const Event& event, MilestoneKind kind) const {
    return !milestones_.empty() && milestones_.back().kind == kind &&
           milestones_.back().at == event.at;
}

void MilestoneWriter::Write(const Event& event, MilestoneKind kind, Tone tone, LocalizedText text,
                            Term term) {
    if (milestones_.size() == kMilestonesMax) {
        milestones_.erase(milestones_.begin(), milestones_.begin() + kMilestonesMax / 2);
        has_dropped_milestones_ = true;
    }
    milestones_.push_back({kind, event.id, event.at, term, tone, std::move(text)});
    revision_ += 1;
    undescribed_command_ = 0;
    cut_links_.clear();
}

void MilestoneWriter::Reword(const Event& event, LocalizedText text) {
    milestones_.back().event = event.id;
    milestones_.back().text = std::move(text);
    revision_ += 1;
    undescribed_command_ = 0;
}

void MilestoneWriter::WriteEffect(const Event& event, Tone tone, LocalizedText text) {
    if (undescribed_command_ == 0 || !Continues(event, MilestoneKind::kAction))
        return Write(event, MilestoneKind::kOther, tone, std::move(text));
    Reword(event, std::move(text));
    milestones_.back().tone = tone;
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
        if (fired->timer == Timer::kHeartbeat) AddHeartbeatRound(event, fired->why_no_commit);
    } else if (const auto* const request = std::get_if<RequestEvent>(&event.body)) {
        AddRequest(event, *request);
    } else if (const auto* const command = std::get_if<CommandEvent>(&event.body)) {
        AddCommand(event, *command);
    } else if (const auto* const lifecycle = std::get_if<LifecycleEvent>(&event.body)) {
        using enum LifecycleChange;
        if (lifecycle->change == kCrashed || lifecycle->change == kWiped)
            leaders_.erase(*event.server);
        described();
    } else if (const auto* const observed = std::get_if<ObservedEvent>(&event.body)) {
        if (observed->state || observed->has_commit) described();
    } else if (const auto* const disk = std::get_if<DiskEvent>(&event.body)) {
        // A full disk fails every write.
        if (disk->reason != DiskReason::kNoSpace) described();
    } else if (std::holds_alternative<ViolationEvent>(event.body) ||
               std::holds_alternative<StallEvent>(event.body)) {
        undescribed_command_ = 0;
        described();
    }
}

void MilestoneWriter::AddNodeEvent(const Event& event, const NodeEvent& body) {
    const NodeId server = *event.server;
    const bool follows_command =
        undescribed_command_ != 0 && Continues(event, MilestoneKind::kAction);
    if (const auto* const change = std::get_if<LogChanged>(&body)) {
        AddLogChange(event, *change);
    } else if (const auto* const commit = std::get_if<CommitAdvanced>(&body)) {
        AddCommit(event, *commit);
    } else if (const auto* const held_back = std::get_if<CommitHeldBack>(&body)) {
        AddHeldBack(event, *held_back);
    } else if (const auto* const role = std::get_if<RoleChanged>(&body)) {
        AddRoleChange(event, *role);
    } else if (const auto* const vote = std::get_if<VoteJudged>(&body)) {
        AddVote(event, *vote);
    } else if (const auto* const count = std::get_if<VoteCounted>(&body)) {
        if (count->verdict == CountVerdict::kCounted && !count->is_pre_vote)
            voters_by_candidate_[server] = count->granted_by_mask;
    } else if (const auto* const leader = std::get_if<LeaderChanged>(&body)) {
        if (leader->leader) election_counts_.erase(server);
    } else if (const auto* const taken = std::get_if<SnapshotTaken>(&body)) {
        if (!follows_command) return;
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
    const auto parsed = ParseLine(body.text);
    const auto* const command = parsed ? std::get_if<Command>(&*parsed) : nullptr;
    if (command == nullptr || body.stages_timers || (body.is_setting && event.at == 0)) return;
    // These make happen by hand what otherwise happens by itself.
    if (command->Is<TickServer, SetFixedTimeout, PersistNow, ApplyNow, Deliver, DeliverRequest,
                    Hold, Release, HoldTimers, ReleaseTimers, FireTimeout, SendHeartbeats, At>())
        return;
    const auto* const cut = command->As<Cut>();
    if (cut != nullptr && !cut->one_way && cut->client == ClientId{})
        return AddCut(event, cut->from, cut->to);
    if (const auto* const write = command->As<ClientCommand>())
        Remember(requests_,
                 {PrintOperation(write->operation), PrintEntryContent(write->operation)});
    if (const auto* const read = command->As<GetValue>())
        Remember(requests_, {"get " + PrintName(read->key)});
    const bool is_fault = command->Is<Cut, Partition, Isolate, SetBug>();
    Write(event, MilestoneKind::kAction, is_fault ? Tone::kBad : Tone::kPlain,
          DescribeCommand(*command));
    if (!is_fault && !command->Is<ClientCommand, GetValue, Heal>()) undescribed_command_ = event.id;
}

// A drag across several links posts one command for each, and is still one milestone.
void MilestoneWriter::AddCut(const Event& event, NodeId from, NodeId to) {
    if (cut_links_.empty() || !Continues(event, MilestoneKind::kAction))
        Write(event, MilestoneKind::kAction, Tone::kBad, DescribeCommand(Cut{from, to}));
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
    auto request = std::ranges::find(requests_, body.request_id, &Request::id);
    if (request == requests_.end()) {
        request = std::ranges::find_if(requests_, [&](const Request& issued) {
            return issued.id == 0 && issued.command == body.command;
        });
    }
    if (request == requests_.end()) return;
    request->id = body.request_id;
    if (body.step == RequestStep::kAppended)
        Name(event, body.entry_id, LocalizedText(request->label));
    if (body.step != RequestStep::kAnswered) return;
    // The milestones of a write's entry already say whether it was committed or overwritten.
    const bool is_known = !body.read_mode && (body.status == RequestStatus::kDone ||
                                              body.status == RequestStatus::kLost);
    if (body.read_mode && body.status == RequestStatus::kDone && !body.is_stale) {
        Write(event, MilestoneKind::kOther, Tone::kGood,
              FormatText(body.value ? _("{client} read the value {value} from {server}.")
                                    : _("{client} read from {server} that the key had no value."),
                         {{"client", PrintClient(body.client)},
                          {"value", PrintData(body.value.value_or(""))},
                          {"server", PrintServer(*event.server)}}));
    } else if (!is_known) {
        Write(event, MilestoneKind::kOther, Tone::kBad, DescribeInAllLanguages(event));
    }
    requests_.erase(request);
}

// ---- Elections ----

void MilestoneWriter::AddRoleChange(const Event& event, const RoleChanged& body) {
    const NodeId server = *event.server;
    const FormatArg name{"server", PrintServer(server)};
    const FormatArg term{"term", body.term};
    // Whatever it does next, it no longer waits for the entries of its earlier term.
    for (NamedEntry& entry : entries_) {
        if (entry.leader == server && entry.id.term < body.term) entry.is_pending = false;
    }
    leaders_.erase(server);
    const std::vector<NodeId> others(leaders_.begin(), leaders_.end());
    if (body.to == Role::kLeader) leaders_.insert(server);
    if (body.reason == RoleReason::kStarted || body.reason == RoleReason::kGiven) return;
    if (body.to == Role::kFollower) {
        if (body.from != Role::kLeader) return;
        return Write(
            event, MilestoneKind::kSteppedDown, Tone::kNotable,
            body.reason == RoleReason::kHigherTerm
                ? FormatText(_("{server} learned of term {term} and stepped down."), {name, term})
                : DescribeInAllLanguages(event),
            body.term);
    }
    if (body.to != Role::kLeader) return AddCandidacy(event, body);
    election_counts_.erase(server);
    const std::vector<NodeId> voters = NameableServers(voters_by_candidate_[server]);
    LocalizedText text =
        voters.empty() ? FormatText(_("{server} was elected leader of term {term}."), {name, term})
                       : FormatText(_("{server} was elected leader of term {term} by {voters}."),
                                    {name, term, {"voters", ListOfServers(voters)}});
    if (!others.empty()) {
        text = FormatText(_("{election} {others} had not stepped down."),
                          {{"election", text}, {"others", ListOfServers(others)}});
    }
    Write(event, MilestoneKind::kElected, Tone::kNotable, std::move(text), body.term);
}

// A server that is cut off starts elections forever, so only the first few are milestones.
void MilestoneWriter::AddCandidacy(const Event& event, const RoleChanged& body) {
    voters_by_candidate_.erase(*event.server);
    int& count = election_counts_[*event.server];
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
    const auto count = election_counts_.find(body.candidacy.candidate_id);
    if (body.verdict != VoteVerdict::kLogBehind || body.is_pre_vote ||
        count == election_counts_.end() || count->second > 2 ||
        std::exchange(refused_term_, body.candidacy.term) == body.candidacy.term)
        return;
    Write(event, MilestoneKind::kVoteRefused, Tone::kNotable,
          FormatText(_("{server} refused to vote for {candidate}, whose log was behind."),
                     {{"server", PrintServer(*event.server)},
                      {"candidate", PrintServer(body.candidacy.candidate_id)}}),
          body.candidacy.term);
}

// ---- Entries ----

void MilestoneWriter::Name(const Event& event, EntryId id, LocalizedText name) {
    Remember(entries_, {.id = id,
                        .name = std::move(name),
                        .appended_at = event.at,
                        .leader = *event.server,
                        .holders = {*event.server}});
}

std::vector<const MilestoneWriter::NamedEntry*> MilestoneWriter::NamedIn(NodeId server, Index first,
                                                                         Index last) const {
    std::vector<const NamedEntry*> found;
    for (const NamedEntry& entry : entries_) {
        if (entry.id.index >= first && entry.id.index <= last && entry.holders.contains(server))
            found.push_back(&entry);
    }
    return found;
}

LocalizedText MilestoneWriter::NameOfEntries(NodeId server, Index first, Index last) const {
    std::vector<LocalizedText> names;
    for (const NamedEntry* const entry : NamedIn(server, first, last)) {
        if (std::ranges::count(names, entry->name) == 0) names.push_back(entry->name);
    }
    if (names.empty() || names.size() > kNamedEntriesMax) return EntriesByIndex(first, last);
    if (names.size() == last - first + 1) return JoinWithAnd(names);
    return FormatText(_("{entries} (including {names})"),
                      {{"entries", EntriesByIndex(first, last)}, {"names", JoinWithAnd(names)}});
}

void MilestoneWriter::AddMessage(const Event& event, const MessageEvent& body) {
    const Message& message = body.message;
    if (body.fate == MessageFate::kSent && body.due_at)
        longest_latency_ = std::max(longest_latency_, *body.due_at - body.sent_at);
    if (body.fate == MessageFate::kDropped && undescribed_command_ != 0) {
        WriteEffect(
            event, Tone::kBad,
            FormatText(_("A message from {from} to {to} was dropped."),
                       {{"from", PrintServer(message.from)}, {"to", PrintServer(message.to)}}));
    }
    const auto* const append = std::get_if<AppendEntries>(&message.body);
    if (append == nullptr || append->entries.empty()) return;
    for (NamedEntry& entry : entries_) {
        if (!entry.is_configuration || entry.id.index <= append->prev_log.index) continue;
        const Index offset = entry.id.index - append->prev_log.index - 1;
        if (offset >= append->entries.size() || append->entries[offset].term != entry.id.term)
            continue;
        if (const Configuration* const configuration = append->entries[offset].configuration())
            entry.configuration = *configuration;
    }
}

void MilestoneWriter::AddLogChange(const Event& event, const LogChanged& body) {
    using enum LogReason;
    const NodeId server = *event.server;
    if (body.reason == kProposed || body.reason == kNoop || body.reason == kConfiguration) {
        first_appended_index_.try_emplace(body.last_term, body.first_changed_index);
        if (first_appended_index_.size() > kRememberedMax)
            first_appended_index_.erase(first_appended_index_.begin());
        if (body.reason == kProposed) return;
        Name(event, {body.last_term, body.last_changed_index},
             body.reason == kNoop ? _("the no-op entry") : _("the new configuration"));
        entries_.back().is_configuration = body.reason == kConfiguration;
        return;
    }
    if (body.reason == kReplicated) {
        // A log with an entry of some term has all earlier entries of that term (§5.3).
        for (NamedEntry& entry : entries_) {
            if (entry.id.term == body.last_term && entry.id.index <= body.last_index)
                entry.holders.insert(server);
        }
        return;
    }
    const bool is_empty = body.last_changed_index < body.first_changed_index;
    if (is_empty || (!body.is_truncation() && body.reason != kInstalled)) return;
    if (body.reason == kConflict) {
        Write(event, MilestoneKind::kOverwritten, Tone::kBad,
              FormatText(_("The leader overwrote {entries} in {server}'s log."),
                         {{"server", PrintServer(server)},
                          {"entries", NameOfEntries(server, body.first_changed_index,
                                                    body.last_changed_index)}}));
    }
    for (NamedEntry& entry : entries_) {
        if (entry.id.index >= body.first_changed_index) entry.holders.erase(server);
    }
}

void MilestoneWriter::AddCommit(const Event& event, const CommitAdvanced& body) {
    const NodeId server = *event.server;
    // A new leader commits again what it did not know to be committed.
    const Index first = std::max(committed_index_, body.from) + 1;
    committed_index_ = std::max(committed_index_, body.to);
    if (body.reason != CommitReason::kMajority && body.reason != CommitReason::kAnyTerm) return;
    for (NamedEntry& entry : entries_) {
        if (entry.leader == server && entry.id.index <= body.to) entry.is_pending = false;
    }
    if (first > body.to) return;
    const std::vector<const NamedEntry*> named = NamedIn(server, first, body.to);
    // A leader's own entries without a name belong to generated load, or open a session.
    const auto first_appended = first_appended_index_.find(body.entry_term);
    if (named.empty() && first_appended != first_appended_index_.end() &&
        first >= first_appended->second)
        return;
    const auto has_configuration = [](const NamedEntry* entry) {
        return entry->configuration.has_value();
    };
    if (named.empty() || !std::ranges::all_of(named, has_configuration)) {
        const std::vector<NodeId> holders = NameableServers(body.stored_by_mask);
        Write(event, MilestoneKind::kCommitted, Tone::kGood,
              FormatText(holders.empty()
                             ? _("{server} committed {entries}.")
                             : _("{server} committed {entries}, which {holders} had stored."),
                         {{"server", PrintServer(server)},
                          {"entries", NameOfEntries(server, first, body.to)},
                          {"holders", ListOfServers(holders)}}),
              body.entry_term);
    }
    const auto latest = std::find_if(named.rbegin(), named.rend(), has_configuration);
    if (latest == named.rend()) return;
    LocalizedText text = DescribeCommittedConfiguration(server, *(*latest)->configuration);
    // An event has at most one milestone.
    if (!milestones_.empty() && milestones_.back().event == event.id) {
        text = FormatText(_("{sentence} {next}"),
                          {{"sentence", milestones_.back().text}, {"next", text}});
        milestones_.pop_back();
    }
    Write(event, MilestoneKind::kConfiguration, Tone::kGood, std::move(text), body.entry_term);
}

void MilestoneWriter::AddHeldBack(const Event& event, const CommitHeldBack& body) {
    if (body.reason == HoldBackReason::kUnmatched) return;
    // A majority has these entries, so they are not stuck for lack of one.
    for (NamedEntry& entry : entries_) {
        if (entry.leader == event.server && entry.id.index <= body.index) entry.is_pending = false;
    }
    const EntryId held_back{body.current_term, body.index};
    if (body.reason != HoldBackReason::kOlderTerm ||
        std::exchange(held_back_entry_, held_back) == held_back)
        return;
    Write(event, MilestoneKind::kStuck, Tone::kNotable,
          FormatText(_("{server} did not commit {entry} yet: a majority had it, but it was from an "
                       "earlier term."),
                     {{"server", PrintServer(*event.server)},
                      {"entry", NameOfEntries(*event.server, body.index, body.index)}}),
          body.current_term);
}

// An entry is stuck once its leader has had the time for two round trips, and has repeated itself.
// That decides only when to say so; the cause is what the simulator found at this heartbeat.
void MilestoneWriter::AddHeartbeatRound(const Event& event, const Diagnosis& why_no_commit) {
    constexpr int kStuckRounds = 3;
    std::vector<LocalizedText> names;
    for (NamedEntry& entry : entries_) {
        if (!entry.is_pending || entry.leader != event.server) continue;
        entry.heartbeat_rounds += 1;
        if (entry.heartbeat_rounds < kStuckRounds ||
            event.at - entry.appended_at <= 4 * longest_latency_)
            continue;
        entry.is_pending = false;
        if (names.size() < kNamedEntriesMax) names.push_back(entry.name);
    }
    if (names.empty()) return;
    Write(event, MilestoneKind::kStuck, Tone::kBad,
          FormatText(why_no_commit.cause == StallCause::kNotKnown
                         ? _("{server} had not committed {entries} yet.")
                         : _("{server} could not commit {entries}: {cause}."),
                     {{"server", PrintServer(*event.server)},
                      {"entries", JoinWithAnd(names)},
                      {"cause", DescribeCause(why_no_commit)}}));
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
        writer_ = {};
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
