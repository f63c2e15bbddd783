// Builds summary items from cluster states: commits, stuck entries, catch-ups and the final leader.
#include <algorithm>
#include <bit>
#include <set>

#include "raft/explain/events/translator.h"
#include "raft/explain/summary/summary_item.h"
#include "raft/sim/monitors/diagnosis.h"
#include "raft/sim/types/print.h"

namespace raft::explain {

namespace {

const Log& LogIn(const Cluster& state, NodeId id) {
    return state.server(id).node().log();
}

const Log& CommittedLogOf(const Cluster& state) {
    return state.simulation().safety_monitor.committed_log();
}

// Returns the last index up to which two logs agree. A snapshot agrees with anything.
Index CommonPrefix(const Log& log, const Log& other) {
    Index index = std::min(log.last_index(), other.last_index());
    while (log.TermAt(index) && other.TermAt(index) && log.TermAt(index) != other.TermAt(index))
        index -= 1;
    return index;
}

// The label is drawn at the end of the logs, so it names the index if later entries follow the box.
Annotation BoxAroundApplied(const Cluster& state, const std::vector<NodeId>& servers, Index first,
                            Index last) {
    const bool is_at_end = std::ranges::all_of(
        servers, [&](NodeId id) { return state.server(id).node().log().last_index() == last; });
    return BoxAround(servers, first, last,
                     FormatText(is_at_end ? _("applied", "entries") : _("entry {index} applied"),
                                {{"index", last}}));
}

template <class Test>
std::vector<NodeId> ServersWhere(const Cluster& state, Test test) {
    std::vector<NodeId> found;
    for (const Server& server : state.servers()) {
        if (test(server)) found.push_back(server.id());
    }
    return found;
}

std::vector<NodeId> AllBut(std::vector<NodeId> servers, const std::vector<NodeId>& excluded) {
    std::erase_if(servers, [&](NodeId id) { return Contains(excluded, id); });
    return servers;
}

bool IsLeading(const Server& server) {
    return server.up() && server.node().role() == Role::kLeader;
}

// Whether a majority can still acknowledge the entry of `leader` at `index`, also over a link that
// is cut in the other direction, or with a reply that is already on its way.
bool CanStillCommit(const Cluster& state, NodeId leader, Index index) {
    const Simulation& sim = state.simulation();
    return MajoritySatisfies(sim, leader, [&](NodeId id) {
        if (AreConnected(sim, id, leader) || AcknowledgedIndex(sim, leader, id) >= index)
            return true;
        if (state.network().IsCut(id, leader) || LastAgreement(sim, id, leader) < index)
            return false;
        return (IsRunning(sim, id) && state.server(id).disk().has_pending_writes()) ||
               std::ranges::any_of(state.network().InFlight(), [&](const InFlightMessage* sent) {
                   return sent->message.from == id && sent->message.to == leader;
               });
    });
}

// Whether a RequestVote reply can still arrive from a server that `candidate` no longer reaches.
bool AwaitsVote(const Cluster& state, NodeId candidate) {
    return std::ranges::any_of(state.network().InFlight(), [&](const InFlightMessage* sent) {
        const Message& message = sent->message;
        return message.to == candidate && TypeOf(message) == MessageType::kRequestVoteReply &&
               !state.network().IsCut(message.from, candidate) &&
               !Reaches(state.simulation(), candidate, message.from);
    });
}

// The entries [`first`, `last`] of the log of `leader`.
struct LeaderEntries {
    NodeId leader{};
    Index first = 0;
    Index last = 0;
};

// Entries that each of `followers` has received from their leader.
struct Receipt {
    LeaderEntries entries{};
    std::vector<NodeId> followers{};
};

// Returns the voters that have received the last of `entries` between the two states, and the part
// of `entries` that was new to all of them.
Receipt ReceiptOf(const LeaderEntries& entries, const Cluster& earlier, const Cluster& now) {
    const Node& leader = now.server(entries.leader).node();
    Receipt receipt{entries};
    for (const NodeId id :
         AllBut(VotersWith(now, entries.leader, entries.last), {entries.leader})) {
        const Index known = earlier.Has(id) ? CommonPrefix(LogIn(earlier, id), leader.log()) : 0;
        // A server of a later term may have got the entries from a later leader.
        if (known >= entries.last || now.server(id).node().current_term() != leader.current_term())
            continue;
        receipt.entries.first = std::max(receipt.entries.first, known + 1);
        receipt.followers.push_back(id);
    }
    return receipt;
}

Annotation BoxAroundReceipt(const Receipt& receipt) {
    const auto [leader, first, last] = receipt.entries;
    return BoxAround(receipt.followers, first, last,
                     FormatText(_("from {peer}"), {{"peer", PrintServer(leader)}}));
}

class IntervalReader {
  public:
    explicit IntervalReader(const SummaryContext& context) : context_(context) {}

    [[nodiscard]] std::vector<SummaryItem> Tell(std::span<const RunInterval> intervals) && {
        for (const RunInterval& interval : intervals) {
            interval_ = &interval;
            if (const auto leader = interval.start.leader()) {
                TellBackoff(*leader);
                TellCatchUp(*leader);
            }
            TellCommit(CommittedLogOf(interval.end).last() ==
                       CommittedLogOf(intervals.back().end).last());
            for (const NodeId leader : ServersWhere(interval.start, IsLeading))
                TellUncommitted(leader);
            // Mention candidates that cannot win only if no leader after term 1 is elected in this
            // interval or the next, because that election matters more.
            const auto has_election = [](const RunInterval& one) {
                return std::ranges::any_of(one.facts, [](const Fact& fact) {
                    return fact.Is<facts::Elected>() && fact.term > 1;
                });
            };
            if (!has_election(interval) &&
                (&interval == &intervals.back() || !has_election((&interval)[1])))
                TellHopelessCandidates();
        }
        return std::move(items_);
    }

  private:
    using enum SummaryItem::Weight;

    // Returns the first state of the interval that passes `test`, or else its last state.
    [[nodiscard]] Cluster First(const std::function<bool(const Cluster&)>& test) const {
        if (test(interval_->start)) return interval_->start;
        const EventId to = interval_->end.last_event();
        return context_.states.First(
            context_.states.SkipAhead(interval_->start.last_event(), to, test), to, test);
    }
    // The highest index that any server had committed before the interval.
    [[nodiscard]] Index committed_before() const {
        return CommittedLogOf(interval_->before).last_index();
    }
    // Returns the part of `entries` that their leader has appended during the interval.
    [[nodiscard]] LeaderEntries NewlyAppended(LeaderEntries entries) const {
        entries.first =
            std::max(entries.first, LogIn(interval_->before, entries.leader).last_index() + 1);
        return entries;
    }
    [[nodiscard]] bool IsCommandLike(const Log& log, Index index) const {
        return index < log.first_index() ||
               (!context_.IsBookkeeping(log.At(index)) && log.At(index).configuration() == nullptr);
    }
    // Fills the placeholders of `text`. In a title, {entry} names only a single entry.
    [[nodiscard]] LocalizedText Say(const MsgId& text, const Cluster& state,
                                    const LeaderEntries& entries,
                                    const std::vector<NodeId>& servers = {},
                                    FormatArgs own_args = {}) const {
        const auto [leader, first, last] = entries;
        const Log& own_log = LogIn(state, leader);
        const Log& log = first < own_log.first_index() ? CommittedLogOf(state) : own_log;
        const LocalizedText names = context_.NameEntries(log, first, last);
        constexpr std::size_t kTitledNameMax = 14;
        std::vector<FormatArg> args(own_args);
        args.insert(
            args.end(),
            {{"leader", PrintServer(leader)},
             {"servers", servers.size() <= 5 ? NamesOfServers(servers) : ListOfServers(servers)},
             {"entries", names},
             {"entry", first != last ? FormatText(_("{n} entries"), {{"n", last - first + 1}})
                       : names.english().size() <= kTitledNameMax ? names
                                                                  : EntriesByIndex(first, last)}});
        return {text, std::move(args)};
    }
    // Adds an item that marks the copies of `entries`. The result is valid until the next call.
    SummaryItem& Add(SummaryItem::Weight weight, const Cluster& state, const LeaderEntries& entries,
                     const MsgId& title, const MsgId& brief,
                     const std::vector<NodeId>& servers = {}) {
        return items_.emplace_back(SummaryItem{
            .weight = weight,
            .event = state.last_event(),
            .title = Say(title, state, entries, servers),
            .brief = Say(brief, state, entries, servers),
            .mark = BoxAroundCopies(state, entries.leader, entries.first, entries.last)});
    }

    // ---- Followers that are behind ----

    // Adds an item for the leader's search for the last entry that a follower shares (§5.3).
    void TellBackoff(NodeId leader) {
        const Fact* last = nullptr;
        std::set<NodeId> followers;
        for (const Fact& fact : interval_->facts) {
            if (!fact.Is<facts::BackedOff>() || fact.peer != leader) continue;
            const Index agreed = CommonPrefix(LogIn(interval_->start, fact.server()),
                                              LogIn(interval_->start, leader));
            if (agreed == 0 || fact.As<facts::BackedOff>()->next_index != agreed + 1) continue;
            if (last != nullptr && *last->As<facts::BackedOff>() != *fact.As<facts::BackedOff>())
                break;
            followers.insert(fact.server());
            last = &fact;
        }
        if (last == nullptr) return;
        const Index index = last->As<facts::BackedOff>()->next_index - 1;
        const Cluster state = context_.states.After(last->event);
        // A quicker follower may have been repaired by then.
        std::erase_if(followers, [&](NodeId id) {
            return CommonPrefix(LogIn(state, id), LogIn(state, leader)) != index;
        });
        if (followers.empty()) return;
        SummaryItem& item = Add(context_.last_given_term != 0 ? kRound : kMinor, state,
                                {leader, index, index}, _("{leader} finds the match"), {});
        item.brief = Say(_("{servers} rejected AppendEntries, so {leader} lowered nextIndex to "
                           "{next}, just after the last matching entry."),
                         state, {leader, index, index}, {followers.begin(), followers.end()},
                         {{"next", index + 1}});
        item.is_about_next_index = true;
        followers.insert(leader);
        item.mark = BoxAround({followers.begin(), followers.end()}, index, index, _("last match"));
    }

    // Returns the index of the first entry of `leader` that `id` lacks. What `id` receives with an
    // overwrite or a snapshot does not count, because those facts have their own items.
    [[nodiscard]] Index FirstMissing(NodeId id, NodeId leader) const {
        Log log = LogIn(interval_->start, id);
        // Until `id` is in the leader's term, it can get entries only from an earlier leader.
        const Term term = interval_->start.server(leader).node().current_term();
        if (interval_->start.server(id).node().current_term() < term &&
            log.last() != LogIn(interval_->end, id).last()) {
            static_cast<void>(First([&](const Cluster& now) {
                const bool is_in_term = now.server(id).node().current_term() >= term;
                if (!is_in_term) log = LogIn(now, id);
                return is_in_term;
            }));
        }
        for (const Fact& fact : interval_->facts) {
            if (fact.Is<facts::Overwritten, facts::SnapshotInstalled>() && fact.server() == id)
                log = LogIn(context_.states.After(fact.event), id);
        }
        return CommonPrefix(log, LogIn(interval_->start, leader)) + 1;
    }

    // Whether `id` had `log` up to `index` at a commit in the interval before `state`. Its copy may
    // have enabled that commit, and so must not be told after it.
    [[nodiscard]] bool HadBeforeCommit(NodeId id, const Log& log, Index index,
                                       const Cluster& state) const {
        const auto has_commit = [&](const Cluster& now) {
            return CommittedLogOf(now).last_index() > committed_before();
        };
        return has_commit(state) && CommonPrefix(LogIn(First(has_commit), id), log) >= index;
    }

    // Adds an item for followers that receive old entries: those that, at the start of the
    // interval, are committed or from an earlier term.
    void TellCatchUp(NodeId leader) {
        const Node& node = interval_->start.server(leader).node();
        const Log& log = node.log();
        Index last_old = log.last_index();
        while (last_old > node.commit_index() && log.TermAt(last_old) == node.current_term())
            last_old -= 1;
        while (last_old > 0 && !IsCommandLike(log, last_old)) last_old -= 1;
        std::vector<NodeId> followers;
        std::map<NodeId, std::pair<Index, Index>> ranges;
        for (const Server& server : interval_->start.servers()) {
            const Index first = FirstMissing(server.id(), leader);
            const Index last =
                std::min(last_old, CommonPrefix(LogIn(interval_->end, server.id()), log));
            if (first > last) continue;
            followers.push_back(server.id());
            ranges[server.id()] = {first, last};
        }
        if (followers.empty()) return;
        const Cluster state = First([&](const Cluster& now) {
            return std::ranges::all_of(followers, [&](NodeId id) {
                return CommonPrefix(LogIn(now, id), log) >= ranges[id].second;
            });
        });
        if (CommonPrefix(LogIn(state, leader), log) < last_old) return;
        std::erase_if(followers, [&](NodeId id) {
            return HadBeforeCommit(id, log, ranges[id].second, state);
        });
        std::erase_if(ranges, [&](const auto& range) { return !Contains(followers, range.first); });
        if (followers.empty()) return;
        const bool was_missed =
            ranges.begin()->second.second <= committed_before() || context_.last_given_term != 0;
        const auto [first, last] = ranges.begin()->second;
        Annotation box =
            BoxAround({}, 1, 0, FormatText(_("from {peer}"), {{"peer", PrintServer(leader)}}));
        bool is_complete = true;
        for (const auto& [id, range] : ranges) {
            is_complete &= range.second == last_old;
            // The same requests may have brought newer entries.
            ExtendBox(box, id, range.first, CommonPrefix(LogIn(state, id), LogIn(state, leader)));
        }
        SummaryItem& item = Add(was_missed ? kResult : kContext, state, {leader, first, last},
                                !is_complete || !was_missed ? _("Replication")
                                : followers.size() == 1     ? _("{servers} catches up")
                                                            : _("{servers} catch up"),
                                _("{servers} received missing entries from {leader}."), followers);
        item.mark = std::move(box);
        if (followers.size() == 1 &&
            state.server(leader).node().configuration().IsLearner(followers.front())) {
            item.sentence = Say(_("{servers} received entries as a learner, which has no vote."),
                                state, {leader, first, last}, followers);
        }
    }

    // ---- Commits ----

    void TellCommit(bool is_last) {
        const bool tells_rounds = context_.tells_rounds && is_last;
        const Log& log = CommittedLogOf(interval_->end);
        Index first = committed_before() + 1;
        Index last = log.last_index();
        while (first <= last && !IsCommandLike(log, first)) first += 1;
        while (first <= last && !IsCommandLike(log, last)) last -= 1;
        if (first > last || first < log.first_index()) return;
        if (const auto original = OriginalOfRetry(log, last)) {
            TellRetry(log, last, *original);
            last -= 1;
            while (first <= last && !IsCommandLike(log, last)) last -= 1;
            if (first > last) return;
        }
        const Cluster state =
            First([&](const Cluster& now) { return CommittedLogOf(now).last_index() >= last; });
        const std::vector<NodeId> leaders = ServersWhere(state, [&](const Server& server) {
            return IsLeading(interval_->start.server(server.id())) &&
                   server.node().commit_index() >= last;
        });
        const auto is_miscounted = [&](const Fact& fact) {
            return fact.Is<facts::Committed>() && fact.is_anomaly() && fact.last_index >= last;
        };
        if (leaders.empty() || std::ranges::any_of(interval_->facts, is_miscounted)) return;
        LeaderEntries entries{leaders.front(), first, last};
        TellAppend(entries, tells_rounds);
        if (context_.is_plain && (tells_rounds || !context_.tells_rounds))
            entries.first = TellEarlierCommits(entries, state) + 1;
        // Copies that are already on their way do not count as late.
        const Micros due = state.now() + state.options().latency.high;
        const std::vector<NodeId> holders = VotersWith(interval_->end, entries.leader, last);
        const Cluster complete = First([&](const Cluster& now) {
            return now.last_event() >= state.last_event() &&
                   AllBut(holders, VotersWith(now, entries.leader, last)).empty();
        });
        if (tells_rounds && entries.first == first)
            TellReplication(entries, context_.states.Before(state.last_event()));
        const bool has_catch_up = std::ranges::any_of(items_, [&](const SummaryItem& other) {
            return other.event == complete.last_event() && other.weight == kResult;
        });
        AddCommit(entries, state,
                  complete.now() > due ? VotersWith(state, entries.leader, last) : holders);
        ExplainDeletion(items_.back(), log, entries);
        // The item of a catch-up already covers the entries of earlier terms.
        const bool is_old = log.TermAt(last) != state.server(entries.leader).node().current_term();
        if (complete.now() > due && !(has_catch_up && is_old))
            TellLateCopies(entries, state, complete);
        if (context_.is_plain && is_last) TellLearning(entries);
    }

    // Unlike x=1, the notation -x does not explain itself.
    static void ExplainDeletion(SummaryItem& commit, const Log& log, const LeaderEntries& entries) {
        for (Index index = entries.first; index <= entries.last; ++index) {
            const LogCommand* const command = log.At(index).command();
            if (command == nullptr || command->operation.kind != Operation::Kind::kDelete) continue;
            commit.reason = FormatText(_("The command {command} deletes the key {key}."),
                                       {{"command", PrintEntryContent(command->operation)},
                                        {"key", QuoteKeyOrValue(command->operation.key)}});
        }
    }

    // Adds an item for those of `entries` that were committed before the last input of `state`,
    // because the pictures of a plain run show each commitIndex. Returns the last index covered.
    Index TellEarlierCommits(LeaderEntries entries, const Cluster& state) {
        entries.last = CommittedLogOf(context_.states.Before(state.last_event())).last_index();
        if (entries.last < entries.first) return entries.first - 1;
        const Cluster commit = First(
            [&](const Cluster& now) { return CommittedLogOf(now).last_index() >= entries.last; });
        AddCommit(entries, commit, VotersWith(commit, entries.leader, entries.last));
        return entries.last;
    }

    // Returns the fact of the commit by `leader` in the last input of `state`, if there is one.
    [[nodiscard]] std::optional<Fact> CommitIn(const Cluster& state, NodeId leader) const {
        std::optional<Fact> found;
        for (const Event& event : context_.states.EventsOf(state.last_event())) {
            const auto* const commit = NodeEventAs<CommitAdvanced>(event);
            if (commit != nullptr && commit->is_by_leader() && event.server == leader)
                found = PlainFactOf(event, {});
        }
        return found;
    }

    // `state` is that of the commit. `holders` are the voters that have the entries soon after it.
    void AddCommit(LeaderEntries entries, const Cluster& state,
                   const std::vector<NodeId>& holders) {
        const Node& node = state.server(entries.leader).node();
        const Log& log = CommittedLogOf(state);
        const bool is_on_all = AllBut(node.configuration().voters, holders).empty();
        const bool is_repetition = std::exchange(last_commit_, {entries.leader, holders}) ==
                                   std::pair(entries.leader, holders);
        SummaryItem& item = Add(is_on_all || is_repetition ? kRoutine : kResult, state, entries,
                                _("{leader} commits {entry}"), _("{leader} committed {entries}."));
        item.is_commit = true;
        const std::optional<Fact> fact = CommitIn(state, entries.leader);
        if (!fact || fact->is_anomaly()) return;
        const CommitAdvanced& commit = fact->As<facts::Committed>()->commit;
        const std::vector<NodeId> counted = ServersIn(commit.stored_by_mask);
        Index own = entries.first;
        while (own <= log.last_index() && log.TermAt(own) != node.current_term()) own += 1;
        if (own > log.last_index()) {
            item.weight = kFailure;
            item.sentence = Say(_("{leader} committed {entries} without an entry of its own term."),
                                state, entries);
        } else if (own > entries.first) {
            item.weight = kResult;
            entries.last = std::max(entries.last, own);
            item.brief =
                Say(_("{leader} committed {own} in its own term, and thereby also {entries}."),
                    state, {entries.leader, entries.first, own - 1}, {},
                    {{"own", context_.NameEntries(log, own, entries.last)}});
        } else if (const auto followers = AllBut(counted, {entries.leader}); !followers.empty()) {
            item.sentence = Say(_("{leader} committed {entries}, known to be stored on {servers}."),
                                state, entries, counted);
            item.reason = DescribeFact(*fact).reason;
            if (WereDropped(entries, followers, state)) {
                item.sentence = JoinSentences(
                    Say(_("{leader} sent {entries} again."), state, entries), item.sentence);
            }
        }
        // Entries of earlier terms are not committed by counting their copies (§5.4.2).
        item.mark =
            BoxAroundCounted(commit, own <= entries.last ? own : entries.first, entries.last);
    }

    void TellAppend(const LeaderEntries& committed, bool tells_rounds) {
        const LeaderEntries entries = NewlyAppended(committed);
        if (entries.first > entries.last) return;
        const Cluster state = First([&](const Cluster& now) {
            return LogIn(now, entries.leader).last_index() >= entries.last;
        });
        const Node& node = state.server(entries.leader).node();
        if (node.commit_index() >= entries.first) return;
        const bool tells_each_write = context_.is_plain && !context_.tells_rounds;
        Add(tells_rounds || tells_each_write ? kRound : kMinor, state, entries,
            _("{leader} appends {entry}"), _("The leader {leader} appended {entries} to its log."))
            .reason = node.options().bugs.empty()
                          ? _("An entry is not committed until a majority has it.")
                          : MsgId();
        NameClients(items_.back(), entries, state);
    }

    // Names the clients that sent the entries, if there are several or a request was redirected.
    void NameClients(SummaryItem& append, const LeaderEntries& entries,
                     const Cluster& state) const {
        std::vector<ClientId> clients;
        std::vector<LocalizedText> names;
        for (Index index = entries.first; index <= entries.last; ++index) {
            const LogCommand* const command = LogIn(state, entries.leader).At(index).command();
            if (command == nullptr || clients.size() > kNamedEntriesMax) return;
            if (std::ranges::count(clients, command->client) > 0) continue;
            clients.push_back(command->client);
            names.emplace_back(PrintClient(command->client));
        }
        const bool was_refused = std::ranges::any_of(context_.facts, [&](const Fact& fact) {
            const auto* const answer = fact.As<facts::Answered>();
            return fact.event < append.event &&
                   (answer != nullptr ? answer->reply->status == RequestStatus::kRefused
                                      : ReportedRequest(fact, RequestStep::kRedirected) != nullptr);
        });
        if ((clients.size() == 1 && !was_refused) || state.options().forward_to_leader) return;
        append.sentence =
            Say(entries.first == entries.last
                    ? _("{clients} sent {entries} to the leader {leader}, which appended it.")
                    : _("{clients} sent {entries} to the leader {leader}, which put them in one "
                        "order."),
                state, entries, {}, {{"clients", JoinWithAnd(names)}});
        append.mark = ArrowBetween(
            {.clients = clients}, {.servers = {entries.leader}},
            entries.first == entries.last
                ? context_.NameEntries(LogIn(state, entries.leader), entries.first, entries.last)
                : LocalizedText(_("writes", "an arrow")));
        append.reason = {};
    }

    void TellReplication(const LeaderEntries& entries, const Cluster& state) {
        const Receipt receipt = ReceiptOf(entries, interval_->before, state);
        if (receipt.followers.empty()) return;
        Add(kRound, state, receipt.entries, _("{leader} replicates {entry}"),
            _("{servers} stored {entries} from {leader}'s AppendEntries."), receipt.followers)
            .mark = BoxAroundReceipt(receipt);
    }

    void TellLateCopies(const LeaderEntries& entries, const Cluster& commit, const Cluster& state) {
        const auto [late, followers] = ReceiptOf(entries, commit, state);
        if (followers.empty()) return;
        // The same request may have brought older entries.
        std::erase_if(items_, [&](const SummaryItem& other) {
            return other.event == state.last_event() && other.weight == kContext;
        });
        const bool is_resent = WereDropped(late, followers, state);
        Add(kRoutine, state, late,
            followers.size() == 1 ? _("{servers} catches up") : _("{servers} catch up"),
            is_resent ? _("{leader} sent {entries} to {servers} again.")
                      : _("{servers} received {entries} only after the commit."),
            followers)
            .mark = BoxAround(
            followers, late.first, late.last,
            FormatText(_("{time} later"), {{"time", DurationText(state.now() - commit.now())}}));
        if (is_resent)
            items_.back().reason = _("A leader keeps sending entries until they are acknowledged.");
    }

    // Whether a request with the last of `entries` was dropped before `state`, for each follower.
    [[nodiscard]] bool WereDropped(const LeaderEntries& entries,
                                   const std::vector<NodeId>& followers,
                                   const Cluster& state) const {
        std::vector<NodeId> receivers;
        for (const Fact& fact : context_.facts) {
            if (!fact.Is(facts::Acted::Kind::kMessageFault) || fact.event > state.last_event())
                continue;
            for (const Message& message :
                 context_.states.MessagesOf(fact.event, MessageFate::kDropped)) {
                const auto* const request = std::get_if<AppendEntries>(&message.body);
                if (request != nullptr && message.from == entries.leader &&
                    request->prev_log.index < entries.last &&
                    entries.last <= request->prev_log.index + request->entries.size())
                    receivers.push_back(message.to);
            }
        }
        return AllBut(followers, receivers).empty();
    }

    void TellLearning(const LeaderEntries& entries) {
        const auto has_applied = [&](const Server& server) {
            const auto installs = [&](const Fact& fact) {
                return fact.Is<facts::SnapshotInstalled>() && fact.server() == server.id();
            };
            // With a changed rule, a follower may have applied the entries before the commit.
            return server.id() != entries.leader && server.node().options().bugs.empty() &&
                   server.node().last_applied() >= entries.last &&
                   server.node().commit_index() >= entries.last &&
                   std::ranges::none_of(interval_->facts, installs);
        };
        const std::vector<NodeId> followers = ServersWhere(interval_->end, has_applied);
        if (followers.empty()) return;
        const Cluster state =
            First([&](const Cluster& now) { return ServersWhere(now, has_applied) == followers; });
        Add(kMajor, state, entries, _("Followers apply {entry}"),
            _("{servers} learned of the commit from a later AppendEntries, and applied {entries}."),
            followers)
            .mark = BoxAroundApplied(state, followers, entries.first, entries.last);
        if (entries.last > 1 && followers.size() + 1 == state.servers().size() &&
            state.server(entries.leader).node().last_applied() >= entries.last)
            items_.back().reason = _("All servers applied the same commands in the same order.");
    }

    // Returns the index of an earlier entry of the write at `index`, if its client has retried it.
    [[nodiscard]] std::optional<Index> OriginalOfRetry(const Log& log, Index index) const {
        const LogCommand* const command = log.At(index).command();
        const auto is_duplicate = [&](const Fact& fact) {
            const auto* const answer = fact.As<facts::Answered>();
            return answer != nullptr
                       ? answer->reply->is_duplicate && answer->reply->entry_id.index == index
                       : fact.Is<facts::ExecutedTwice>() && fact.last_index == index;
        };
        if (command == nullptr || std::ranges::none_of(context_.facts, is_duplicate)) return {};
        while (--index >= log.first_index()) {
            const LogCommand* const other = log.At(index).command();
            if (other != nullptr && other->client == command->client &&
                other->operation == command->operation)
                return index;
        }
        return {};
    }

    void TellRetry(const Log& log, Index index, Index original) {
        const auto has_it = [&](const Server& server) {
            return server.node().log().TermAt(index) == log.TermAt(index);
        };
        const Cluster state =
            First([&](const Cluster& now) { return !ServersWhere(now, has_it).empty(); });
        const std::vector<NodeId> holders = ServersWhere(state, has_it);
        if (holders.size() != 1 || !ServersWhere(interval_->before, has_it).empty()) return;
        const FormatArg client{"client", PrintClient(log.At(index).command()->client)};
        items_.push_back(
            {.weight = kResult,
             .event = state.last_event(),
             .title = FormatText(_("{client} retries"), {client}),
             .brief = Say(_("{client} sent {entries} again, and {leader} appended it again."),
                          state, {holders.front(), index, index}, {}, {client}),
             .mark = BoxAround(holders, index, index,
                               FormatText(_("repeats entry {index}"), {{"index", original}}))});
    }

    // ---- Uncommitted entries and failed elections ----

    void TellUncommitted(NodeId leader) {
        // The leader may step down, and then lose the entries, within the interval.
        const Cluster end = IsLeading(interval_->end.server(leader))
                                ? interval_->end
                                : context_.states.Before(First([&](const Cluster& now) {
                                                             return !IsLeading(now.server(leader));
                                                         }).last_event());
        const Node& node = end.server(leader).node();
        const Log& log = node.log();
        LeaderEntries entries{leader, node.commit_index() + 1, log.last_index()};
        while (entries.first <= entries.last &&
               (log.At(entries.first).term != node.current_term() ||
                context_.IsBookkeeping(log.At(entries.first))))
            entries.first += 1;
        if (entries.first > entries.last || !IsLeading(end.server(leader)) ||
            interval_->end.IsCommitted(log, entries.last))
            return;
        const std::vector<NodeId> holders = VotersWith(end, leader, entries.last);
        const bool has_load = end.load().commands_per_second != 0 || end.runs_random_faults();
        const EntryId key{node.current_term(), has_load ? 0 : entries.last};
        const Cluster state = First([&](const Cluster& now) {
            return now.server(leader).node().commit_index() == node.commit_index() &&
                   LogIn(now, leader).last_index() >= entries.last &&
                   AllBut(holders, VotersWith(now, leader, entries.last)).empty();
        });
        // A fault that ends within a round trip has delayed nothing, if the entries are committed.
        const bool is_brief = end.now() - state.now() < 2 * end.options().latency.low &&
                              context_.states.Last().IsCommitted(log, entries.last);
        const Diagnosis why = WhyNoCommit(end.simulation(), leader);
        const bool is_stuck = why.cause <= StallCause::kMinority && !end.server(leader).paused() &&
                              !CanStillCommit(end, leader, entries.first) && !is_brief &&
                              end.now() - interval_->start.now() >= end.options().latency.low;
        if (is_stuck && told_stuck_.insert(key).second) return AddStuck(entries, state, end, why);
        if (has_load) return;
        const SummaryItem::Weight weight = is_stuck                    ? kAside
                                           : interval_->is_interrupted ? kResult
                                                                       : kRound;
        const Receipt receipt = ReceiptOf(entries, interval_->before, state);
        if (!receipt.followers.empty()) {
            Add(weight, state, receipt.entries, _("{leader} replicates {entry}"),
                _("{servers} received {entries} from {leader}."), receipt.followers)
                .sentence =
                Say(_("{servers} received {entries}, which {leader} had not committed yet."), state,
                    receipt.entries, receipt.followers);
        } else if (const auto appended = NewlyAppended(entries); appended.first <= appended.last) {
            Add(weight, state, appended, _("{leader} appends {entry}"),
                _("The leader {leader} appended {entries} to its log."));
        }
    }

    // `state` is the first in which the voters have their copies. The leader is stuck until `end`.
    void AddStuck(const LeaderEntries& entries, Cluster state, const Cluster& end,
                  const Diagnosis& why) {
        const auto learners_in = [&](const Cluster& now) {
            const Node& node = now.server(entries.leader).node();
            return ServersWhere(now, [&](const Server& server) {
                return node.configuration().IsLearner(server.id()) &&
                       CommonPrefix(server.node().log(), node.log()) >= entries.last;
            });
        };
        const std::vector<NodeId> learners = learners_in(end);
        state =
            context_.states.First(state.last_event(), end.last_event(),
                                  [&](const Cluster& now) { return learners_in(now) == learners; });
        SummaryItem& item = Add(kResult, state, entries, _("{leader} cannot commit"),
                                _("{leader} could not commit {entries}."));
        const bool is_stored = IsOnMajority(state, entries.leader, entries.first);
        item.sentence = Say(is_stored || why.counted_voters != CountedVoters::kAll
                                ? _("{leader} could not commit {entries}: {cause}.")
                                : _("Without a majority, {leader} could not commit {entries}."),
                            state, entries, {}, {{"cause", DescribeCause(why)}});
        if (learners.empty()) return;
        item.sentence = JoinSentences(
            item.sentence, Say(_("{servers} had a copy, but a learner does not count."), state,
                               entries, learners));
    }

    void TellHopelessCandidates() {
        const Cluster& end = interval_->end;
        const std::vector<NodeId> candidates = ServersWhere(end, [&](const Server& server) {
            const Node& node = server.node();
            const Node& earlier = interval_->start.server(server.id()).node();
            // A removed server would not win even with a majority in reach.
            const bool is_removed =
                end.leader() &&
                !end.server(*end.leader()).node().configuration().IsVoter(server.id());
            return IsRunning(end.simulation(), server.id()) && !is_removed &&
                   (node.role() == Role::kCandidate || node.role() == Role::kPreCandidate) &&
                   (node.role() != earlier.role() ||
                    node.current_term() != earlier.current_term()) &&
                   !AwaitsVote(end, server.id()) &&
                   WhyNoWin(end.simulation(), server.id()).cause <= StallCause::kMinority;
        });
        if (std::exchange(last_candidates_, candidates) == candidates || candidates.empty()) return;
        const Node& node = end.server(candidates.front()).node();
        const auto say = [&](const MsgId& text) {
            return FormatText(text, {{"servers", ListOfServers(candidates)},
                                     {"server", PrintServer(node.id())},
                                     {"term", node.current_term()}});
        };
        // If there is a leader, the candidates are mentioned only if the summary has room.
        items_.push_back(
            {.weight = end.leader() ? kRound : kResult,
             .event = end.last_event(),
             .title = say(_("{servers} cannot win")),
             .brief = say(_("Without a majority, {servers} could not win an election."))});
        const Term earlier_term = interval_->start.server(node.id()).node().current_term();
        if (node.role() == Role::kPreCandidate) {
            items_.back().sentence =
                say(_("{server} got too few pre-votes, so its term stayed at {term}."));
        } else if (node.options().prevote == PreVote::kOff &&
                   node.current_term() > earlier_term + 1) {
            items_.back().sentence =
                JoinSentences(items_.back().brief, say(_("Each timeout raised {server}'s term.")));
        }
        if (context_.shows_logs) items_.back().mark = NoteOn(candidates, _("no majority"));
    }

    const SummaryContext& context_;
    const RunInterval* interval_ = nullptr;
    std::vector<SummaryItem> items_{};
    // The last entry of each range that was reported as stuck.
    std::set<EntryId> told_stuck_{};
    std::vector<NodeId> last_candidates_{};  // The latest that were found unable to win.
    // Its leader, and the voters with the entry.
    std::pair<NodeId, std::vector<NodeId>> last_commit_{};
};

// Returns an item for the pending writes that no leader has appended, if any.
std::optional<SummaryItem> ItemOfWaitingWrite(const Cluster& end) {
    std::vector<LocalizedText> writes;
    for (const Request& request : end.requests()) {
        if (request.waiting() && !request.read_mode && !request.is_generated_load &&
            request.entry_id.index == 0 && !request.was_resent &&
            !request.repeats_answered_command && !request.operand().empty())
            writes.emplace_back(request.operand());
    }
    if (writes.empty()) return {};
    const LocalizedText names = writes.size() <= kNamedEntriesMax
                                    ? JoinWithAnd(writes)
                                    : FormatText(_("{n} writes"), {{"n", writes.size()}});
    return SummaryItem{
        SummaryItem::Weight::kRoutine, end.last_event(), _("The client waits"),
        FormatText(_("No leader had appended {entries} yet."), {{"entries", names}})};
}

// Returns an item for old entries that followers have beyond the end of the leader's log, if any.
// Only the leader's next entry will remove them.
std::optional<SummaryItem> ItemOfLeftovers(const SummaryContext& context, const Cluster& end,
                                           NodeId leader) {
    const Log& leader_log = LogIn(end, leader);
    const Index first = leader_log.last_index() + 1;
    const std::vector<NodeId> holders = ServersWhere(end, [&](const Server& server) {
        const Log& log = server.node().log();
        return server.up() && server.node().leader() == leader && log.last_index() >= first &&
               log.Matches(leader_log.last()) && !end.IsCommitted(log, first) &&
               log.last().term < end.server(leader).node().current_term();
    });
    if (holders.empty()) return {};
    const Log& log = LogIn(end, holders.front());
    std::vector<NodeId> alike = holders;
    std::erase_if(alike, [&](NodeId id) { return LogIn(end, id).last() != log.last(); });
    return SummaryItem{
        .weight = SummaryItem::Weight::kResult,
        .event = end.last_event(),
        .title = _("Not yet overwritten"),
        .brief = FormatText(
            _("{servers} still had {entries}, because {leader} had no entry at index {index} yet."),
            {{"servers", ListOfServers(alike)},
             {"entries", context.NameEntries(log, first, log.last_index())},
             {"leader", PrintServer(leader)},
             {"index", first}}),
        .mark = BoxAround(alike, first, log.last_index(), _("not committed"))};
}

// Returns an item if all servers were down at once, and some have since reapplied their commands.
std::optional<SummaryItem> ItemOfRebuiltState(const SummaryContext& context, const Cluster& end) {
    const auto crash = std::find_if(context.facts.rbegin(), context.facts.rend(),
                                    std::mem_fn(&Fact::Is<facts::Crashed>));
    const auto has_other_outcome = [](const Fact& fact) {
        return fact.Is<facts::Requested, facts::Acted, facts::SnapshotInstalled>();
    };
    if (crash == context.facts.rend() ||
        std::any_of(context.facts.rbegin(), crash, has_other_outcome))
        return {};
    const Cluster outage = context.states.After(crash->event);
    if (std::ranges::any_of(outage.servers(), &Server::up)) return {};
    const Log& log = CommittedLogOf(outage);
    Index first = log.first_index();
    Index last = log.last_index();
    for (const Server& server : end.servers())
        first = std::max(first, server.node().log().first_index());
    while (first <= last && log.At(first).command() == nullptr) first += 1;
    while (first <= last && log.At(last).command() == nullptr) last -= 1;
    const std::vector<NodeId> servers = ServersWhere(end, [&](const Server& server) {
        return server.up() && server.node().last_applied() >= last;
    });
    if (first > last || servers.empty()) return {};
    return SummaryItem{
        .weight = SummaryItem::Weight::kResult,
        .event = end.last_event(),
        .title = _("The state is rebuilt"),
        .brief = FormatText(_("{servers} rebuilt the state by applying {entries} from the log."),
                            {{"servers", ListOfServers(servers)},
                             {"entries", context.NameEntries(log, first, last)}}),
        .mark = BoxAroundApplied(end, servers, first, last),
        .is_about_values = true};
}

}  // namespace

bool SummaryContext::HasEntriesToShow(const Log& log) const {
    Index index = log.last_index();
    while (index >= log.first_index() && IsBookkeeping(log.At(index))) index -= 1;
    return index > 0;
}

bool SummaryContext::HasEntriesToShow(const Cluster& state) const {
    return state.Knows(Knowledge::kLogs) &&
           std::ranges::any_of(state.servers(), [&](const Server& server) {
               return HasEntriesToShow(server.node().log());
           });
}

LocalizedText SummaryContext::NameEntries(const Log& log, Index first, Index last) const {
    constexpr Index kNamesMax = 4;
    std::vector<LocalizedText> names;
    if (first >= log.first_index() && last <= log.last_index() && last - first < kNamesMax) {
        for (Index index = first; index <= last; ++index) {
            const Entry& entry = log.At(index);
            LocalizedText name =
                entry.is_noop() ? _("a no-op") : NamedEntry{{entry.term, index}, entry}.Name();
            if ((entry.is_noop() && !IsBookkeeping(entry)) || std::ranges::count(names, name) > 0 ||
                (entry.configuration() != nullptr && first != last))
                break;
            names.push_back(std::move(name));
        }
    }
    return names.size() == last - first + 1 ? JoinWithAnd(names) : EntriesByIndex(first, last);
}

Annotation BoxAround(const std::vector<NodeId>& servers, Index first, Index last,
                     LocalizedText label) {
    Annotation box{.kind = Annotation::Kind::kBox, .text = std::move(label)};
    for (const NodeId server : servers) ExtendBox(box, server, first, last);
    return box;
}

void ExtendBox(Annotation& box, NodeId server, Index first, Index last) {
    for (Index index = std::max(first, last - std::min(last, kBoxedMax)); index <= last; ++index)
        box.targets.entries.push_back({server, index});
}

Annotation NoteOn(std::vector<NodeId> servers, LocalizedText label) {
    return {.targets = {.servers = std::move(servers)}, .text = std::move(label)};
}

std::vector<NodeId> VotersWith(const Cluster& state, NodeId leader, Index index) {
    const Node& node = state.server(leader).node();
    const Log& log = index < node.log().first_index() ? CommittedLogOf(state) : node.log();
    if (index > log.last_index()) return {};
    const Configuration& configuration =
        node.ConfigurationAsOf(std::max(index, node.log().base().index));
    return ServersWhere(state, [&](const Server& server) {
        return configuration.IsVoter(server.id()) &&
               CommonPrefix(server.node().log(), log) >= index;
    });
}

bool IsOnMajority(const Cluster& state, NodeId leader, Index index) {
    const std::vector<NodeId> holders = VotersWith(state, leader, index);
    return MajorityAgrees(state.server(leader).node().configuration(),
                          [&](NodeId id) { return Contains(holders, id); });
}

Annotation BoxAroundCopies(const Cluster& state, NodeId leader, Index first, Index last) {
    const Node& node = state.server(leader).node();
    const Configuration& configuration =
        node.ConfigurationAsOf(std::max(last, node.log().base().index));
    const std::vector<NodeId> holders = VotersWith(state, leader, last);
    const auto count_in = [&](const std::vector<NodeId>& voters) {
        return voters.size() - AllBut(voters, holders).size();
    };
    return BoxAround(
        holders, first, last,
        FormatText(configuration.joint()
                       ? _("entry {index} on {old} of {old_all} old, {count} of {all} new voters")
                       : _("on {count} of {all}"),
                   {{"count", count_in(configuration.voters)},
                    {"index", last},
                    {"all", configuration.voters.size()},
                    {"old", count_in(configuration.outgoing_voters)},
                    {"old_all", configuration.outgoing_voters.size()}}));
}

Annotation BoxAroundCounted(const CommitAdvanced& commit, Index first, Index last) {
    const auto count = [](ServerMask mask) {
        return static_cast<std::size_t>(std::popcount(mask));
    };
    return BoxAround(
        ServersIn(commit.stored_by_mask), first, last,
        FormatText(commit.is_joint ? _("counted: {old} of {old_all} old, {count} of {all} new")
                                   : _("counted: {count} of {all}"),
                   {{"count", count(commit.stored_by_mask & commit.voters_mask)},
                    {"all", count(commit.voters_mask)},
                    {"old", count(commit.stored_by_mask & commit.outgoing_voters_mask)},
                    {"old_all", count(commit.outgoing_voters_mask)}}));
}

std::vector<SummaryItem> ItemsOfIntervals(const SummaryContext& context,
                                          std::span<const RunInterval> intervals) {
    return IntervalReader(context).Tell(intervals);
}

std::optional<SummaryItem> ItemOfOutcome(const SummaryContext& context, const Cluster& end,
                                         const SummaryItem* last) {
    const bool is_wait_told = std::ranges::any_of(context.facts, [&](const Fact& fact) {
        return last != nullptr && fact.event == last->event && fact.Is<facts::Waiting>() &&
               !fact.As<facts::Waiting>()->operation.is_read;
    });
    if (auto item = ItemOfWaitingWrite(end); item && !is_wait_told) return item;
    const auto leader = end.leader();
    if (!leader || last == nullptr) return {};
    if (auto item = ItemOfLeftovers(context, end, *leader)) return item;
    if (auto item = ItemOfRebuiltState(context, end)) return item;
    const Term term = end.server(*leader).node().current_term();
    const std::vector<NodeId> followers = ServersWhere(end, [&](const Server& server) {
        return server.id() != leader && AreConnected(end.simulation(), server.id(), *leader) &&
               server.node().role() == Role::kFollower && server.node().leader() == leader &&
               server.node().current_term() == term;
    });
    const Cluster earlier = context.states.After(last->event);
    if (last->weight > SummaryItem::Weight::kContext || earlier.now() == end.now() ||
        earlier.leader() != leader || earlier.server(*leader).node().current_term() != term)
        return {};
    const auto say = [&](const MsgId& text) {
        return FormatText(text, {{"leader", PrintServer(*leader)},
                                 {"term", term},
                                 {"servers", ListOfServers(followers)}});
    };
    if (!ReachesMajority(end.simulation(), *leader)) {
        return SummaryItem{SummaryItem::Weight::kResult, end.last_event(),
                           say(_("{leader} cannot commit")),
                           say(_("{leader} no longer reached a majority."))};
    }
    if (followers.empty()) return {};
    return SummaryItem{
        SummaryItem::Weight::kResult, end.last_event(), say(_("{leader} stays leader")),
        say(_("{leader} remained the leader of term {term}, and {servers} followed it."))};
}

}  // namespace raft::explain
