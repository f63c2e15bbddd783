// The sentence of each kind of fact, with its explanation and its reason.
#include <algorithm>
#include <bit>

#include "raft/base/text.h"
#include "raft/explain/events/translator.h"
#include "raft/explain/facts/fact.h"
#include "raft/sim/commands/client_commands.h"
#include "raft/sim/types/print.h"

namespace raft::explain {

namespace {

// With more servers than this, a sentence uses a count where it can.
constexpr std::size_t kNamedServersMax = 5;

LocalizedText ServersInSentence(const std::vector<NodeId>& servers) {
    if (servers.size() <= kNamedServersMax) return NamesOfServers(servers);
    return FormatText(_("{n} servers"), {{"n", servers.size()}});
}

// Returns "x=1 and x=2", or nothing for many entries or for equal ones.
LocalizedText NamesOfEntries(const Fact& fact) {
    // A configuration's members are listed when it is appended, not each time that it is passed on.
    const bool is_on_its_way =
        fact.Is<facts::Replicated, facts::Messaged, facts::CommitLearned, facts::Applied>();
    std::vector<LocalizedText> names;
    for (const NamedEntry& entry : fact.entries) {
        LocalizedText name = entry.Name();
        if (const Configuration* const configuration = entry.content.configuration();
            configuration != nullptr && is_on_its_way) {
            name = FormatText(configuration->joint() ? _("the joint configuration")
                                                     : _("configuration entry {index}"),
                              {{"index", entry.id.index}});
        }
        if (names.size() == kNamedEntriesMax || std::ranges::count(names, name) > 0) return {};
        names.push_back(std::move(name));
    }
    return JoinWithAnd(names);
}

// Names all the entries of `fact`, never only some of them.
LocalizedText EntriesOfFact(const Fact& fact) {
    LocalizedText names = NamesOfEntries(fact);
    if (fact.last_index == 0) {
        if (!names.empty() || fact.entries.empty()) return names;
        const Index first = fact.entries.front().id.index;
        const Index last = fact.entries.back().id.index;
        if (last - first + 1 == fact.entries.size()) return EntriesByIndex(first, last);
        return FormatText(_("{n} entries"), {{"n", fact.entries.size()}});
    }
    if (names.empty()) return EntriesByIndex(fact.first_index, fact.last_index);
    if (fact.last_index - fact.first_index + 1 == fact.entries.size()) return names;
    return FormatText(
        _("{entries} (including {names})"),
        {{"entries", EntriesByIndex(fact.first_index, fact.last_index)}, {"names", names}});
}

LocalizedText EntryOfFact(const Fact& fact, Index index) {
    for (const NamedEntry& entry : fact.entries) {
        if (entry.id.index == index) return entry.Name();
    }
    return EntriesByIndex(index, index);
}

// "C1's write x=1"
LocalizedText NameOfOperation(const ClientOperation& operation) {
    const FormatArg client{"client", PrintClient(operation.client)};
    return operation.is_read
               ? FormatText(_("{client}'s read of {key}"), {client, {"key", operation.operand}})
               : FormatText(_("{client}'s write {entry}"), {client, {"entry", operation.operand}});
}

// Says why a write is in the log twice, as far as that is known.
LocalizedText DescribeRetry(const ClientOperation& write) {
    if (!write.is_retried) return {};
    return FormatText(write.has_lost_reply ? _("{client} had retried it after a reply was lost.")
                                           : _("{client} had retried it."),
                      {{"client", PrintClient(write.client)}});
}

// The size of a write explains why it holds up a link or a disk.
LocalizedText DescribeSize(const std::vector<NamedEntry>& entries) {
    const LogCommand* const command = entries.size() == 1 ? entries[0].content.command() : nullptr;
    if (command == nullptr || command->operation.size == 0) return {};
    return FormatText(_("Its size was {size}."), {{"size", PrintSize(command->operation.size)}});
}

// Says why the count of `diagnosis` omits a server that its messages reach.
MsgId ExplainCount(const Diagnosis& diagnosis) {
    if (diagnosis.reaches_learner) return _("Learners do not count toward a majority.");
    return diagnosis.is_heard ? _("Its own messages still reached a majority.") : MsgId();
}

LocalizedText DescribeCutLinks(const std::set<std::pair<NodeId, NodeId>>& links) {
    // If the links are all those between two groups, one group is the neighbors of any server.
    const auto neighbors_of = [&](NodeId server) {
        std::vector<NodeId> neighbors;
        for (const auto& [low, high] : links) {
            if (low == server || high == server) neighbors.push_back(low == server ? high : low);
        }
        return neighbors;
    };
    const std::vector<NodeId> right = neighbors_of(links.begin()->first);
    const std::vector<NodeId> left = neighbors_of(right.front());
    const bool has_two_groups =
        left.size() * right.size() == links.size() &&
        std::ranges::all_of(left, [&](NodeId id) { return neighbors_of(id) == right; });
    // A range would read "from S1 to S2 to S5", so servers are named singly or not at all.
    return has_two_groups && left.size() + right.size() <= 2 * kNamedServersMax
               ? FormatText(_("The links from {left} to {right} were cut in both directions."),
                            {{"left", NamesOfServers(left)}, {"right", NamesOfServers(right)}})
               : FormatText(_("{n} links were cut."), {{"n", links.size()}});
}

// The overloads of `DescribeFact`.
class FactWording {
  public:
    explicit FactWording(const Fact& fact) : fact_(fact) {}

    // ---- Actions ----

    FactText operator()(const facts::Acted& action) const {
        if (action.effect) return (*this)(facts::Reported{action.effect});
        if (action.links.size() > 1) return {DescribeCutLinks(action.links)};
        if (action.blocks_link) {
            return {JoinSentences(
                DescribeAction(action.command).text,
                _("Without reordering, later messages on the same link wait behind it."))};
        }
        return {.sentence = DescribeAction(action.command).text,
                .reason = action.command.Is<Register>()
                              ? _("In a session, each command has a serial number, so that a retry "
                                  "is not executed twice.")
                              : MsgId()};
    }
    FactText operator()(const facts::Requested& request) const {
        constexpr std::size_t kNamedWritesMax = 4;
        const std::vector<NamedEntry>& writes = fact_.entries;
        if (writes.size() <= 1)
            return {DescribeAction(request.command).text, DescribeSize(writes),
                    writes.empty() ? MsgId() : _("Only a leader can add a command to the log.")};
        LocalizedText names = FormatText(_("{n} writes"), {{"n", writes.size()}});
        if (writes.size() <= kNamedWritesMax) {
            std::vector<LocalizedText> each(writes.size());
            std::ranges::transform(writes, each.begin(), &NamedEntry::Name);
            names = JoinWithAnd(each);
        }
        return {Say(fact_.servers.empty() ? _("{client} sent {entry}.")
                                          : _("{client} sent {entry} to {server}."),
                    {{"client", PrintClient(request.client)}, {"entry", names}})};
    }
    FactText operator()(const facts::Crashed& crash) const {
        if (!is_singular()) return {Say(_("{servers} crashed."))};
        const LifecycleEvent::Unsaved& unsaved = crash.how.unsaved;
        std::vector<LocalizedText> lost;
        if (unsaved.term != 0)
            lost.push_back(FormatText(_("its term {term}"), {{"term", unsaved.term}}));
        if (unsaved.vote != NodeId{})
            lost.push_back(Say(_("its vote for {candidate}"), {{"candidate", Whom(unsaved.vote)}}));
        if (fact_.last_index != 0) lost.push_back(EntriesOfFact(fact_));
        FactText text{DescribeInAllLanguages(EventWith(crash.how))};
        if (lost.empty()) {
            text.reason = Rule(_("Its term, its vote and its log were safe on disk."));
        } else {
            text.explanation = Say(_("It lost {what}, which it had not saved to disk."),
                                   {{"what", JoinWithAnd(lost)}});
        }
        return text;
    }
    FactText operator()(const facts::Restarted& restart) const {
        LocalizedText explanation;
        if (restart.forgotten_term != 0) {
            explanation = Say(_("Its term had gone back from {old} to {term}."),
                              {{"old", restart.forgotten_term}, {"term", restart.saved_term}});
        }
        if (restart.forgotten_vote != NodeId{}) {
            explanation = JoinSentences(
                explanation, Say(_("It had forgotten its vote for {candidate} in term {term}."),
                                 {{"candidate", Whom(restart.forgotten_vote)},
                                  {"term", restart.forgotten_vote_term}}));
        }
        if (!fact_.entries.empty()) {
            explanation = JoinSentences(
                explanation,
                Say(fact_.is_unsaved
                        ? _("It no longer had {entries}, which had not reached its disk.")
                        : _("It no longer had {entries}.")));
        }
        return {Say(restart.includes_crash ? _("{server} crashed and restarted.")
                                           : _("{servers} restarted.")),
                explanation,
                Rule(_("A server restarts as a follower, with the term, the vote and the log on "
                       "its disk."))};
    }

    // ---- Elections ----

    FactText operator()(const facts::Campaigned& campaign) const {
        if (campaign.is_repetition)
            return {Say(_("{server} kept timing out, and found no leader."))};
        const bool timed_out = campaign.reason == RoleReason::kElectionTimeout;
        if (campaign.is_pre_vote) {
            return {
                .sentence = Say(timed_out ? _("{servers} timed out and asked for pre-votes.")
                                          : _("{servers} asked for pre-votes.")),
                .reason = Rule(
                    _("A server first finds out whether it could win, without raising its term."))};
        }
        const MsgId text =
            timed_out ? _("{servers} timed out and started an election for term {term}.")
            : campaign.reason == RoleReason::kPreVoteWon
                ? _("{servers} won the pre-vote and started an election for term {term}.")
                : _("{servers} started an election for term {term}.");
        return {Say(text),
                fact_.is_unsaved ? _("The new term and vote were not saved to disk yet.") : MsgId(),
                campaign.reason == RoleReason::kTransfer
                    ? _("The leader had told it to, with TimeoutNow.")
                    : Rule(_("A candidate raises its term, votes for itself and asks the others "
                             "for their votes."))};
    }
    FactText operator()(const facts::Voted& vote) const {
        const auto say = [&](const MsgId& text) {
            return Say(text, {{"candidate", Whom(fact_.peer)},
                              {"first", Whom(vote.first_choice)},
                              {"theirs", vote.candidate_last_term},
                              {"own", vote.own_last_term},
                              {"others", ServersInSentence(vote.rival_voters)},
                              {"rival", PrintServer(vote.rival)}});
        };
        if (vote.is_pre_vote) {
            return {.sentence = say(_("{servers} granted {candidate} a pre-vote.")),
                    .reason = Rule(
                        _("A pre-vote only says that a server would vote, and is not binding."))};
        }
        return {.sentence = say(TextOfVote(vote)),
                .reason =
                    Rule(fact_.is_unsaved ? kSaveFirst
                                          : _("A server votes once per term, for a candidate whose "
                                              "log is at least as up-to-date as its own."))};
    }
    FactText operator()(const facts::VoteDenied& denial) const {
        FactText text{Say(denial.is_pre_vote
                              ? _("{servers} refused a pre-vote to {candidate}, {why}.")
                              : _("{servers} refused to vote for {candidate}, {why}."),
                          {{"why", Say(WhyDenied(denial))}})};
        const EntryId theirs = denial.candidate_last;
        const EntryId own = denial.own_last;
        if (denial.verdict == VoteVerdict::kAlreadyVoted) {
            text.reason = Rule(_("A server votes for at most one candidate in each term."));
        } else if (theirs.index == 0 && theirs.term < own.term) {
            text.reason = Say(_("{candidate}'s empty log counted as term 0, and the voter's last "
                                "entry was from term {own}."),
                              {{"own", own.term}});
        } else if (theirs.term < own.term) {
            text.reason = Say(_("{candidate}'s last entry was from term {theirs}, and the voter's "
                                "from term {own}."),
                              {{"theirs", theirs.term}, {"own", own.term}});
        } else if (theirs < own) {
            text.reason =
                Say(_("{candidate}'s log ended at index {theirs}, and the voter's at index {own}."),
                    {{"theirs", theirs.index}, {"own", own.index}});
        }
        return text;
    }
    FactText operator()(const facts::VotesArrived& votes) const {
        const VoteCounted& tally = votes.tally;
        const LocalizedText count = FormatText(
            tally.outgoing_votes_needed != 0 ? _("{old} of the old voters ({old_needed} needed) "
                                                 "and {count} of the new ({needed} needed)")
            : tally.is_pre_vote              ? _("{count} of the {needed} pre-votes that it needed")
                                             : _("{count} of the {needed} votes that it needed"),
            {{"count", tally.vote_count},
             {"needed", tally.votes_needed},
             {"old", tally.outgoing_vote_count},
             {"old_needed", tally.outgoing_votes_needed}});
        const auto say = [&](const MsgId& text) {
            return Say(text, {{"count", count}, {"others", ServersInSentence(votes.denied_by)}});
        };
        if (fact_.servers.empty())
            return {say(_("{candidate} was refused by {others}, and still had {count}."))};
        return {say(TextOfReceivedVotes(tally)),
                votes.denied_by.empty() ? LocalizedText() : say(_("{others} had refused."))};
    }
    FactText operator()(const facts::VotesCameLate& /*votes*/) const {
        return {
            Say(is_singular()
                    ? _("The RequestVote reply of {server} reached {candidate} too late to count.")
                    : _("The RequestVote replies of {servers} reached {candidate} too late to "
                        "count."))};
    }
    FactText operator()(const facts::VoteSplit& split) const {
        return {
            .sentence = Say(split.vote_count == 0 ? _("Term {term} had a split vote: {candidates} "
                                                      "divided the votes, and none had a majority.")
                                                  : _("The vote was split: {candidates} each had "
                                                      "{count} of the {needed} votes needed."),
                            {{"candidates", ListOfServers(fact_.servers)},
                             {"count", split.vote_count},
                             {"needed", split.votes_needed}}),
            .reason = Rule(_("The next timeout starts an election for a new term."))};
    }
    FactText operator()(const facts::CannotWin& failure) const {
        return {Say(_("{server} could not win an election: {cause}."),
                    {{"cause", DescribeCause(failure.why)}}),
                ExplainCount(failure.why)};
    }
    FactText operator()(const facts::Elected& election) const {
        const RoleChanged& change = election.change;
        const auto say = [&](const MsgId& text) {
            return Say(text, {{"voters", ServersInSentence(election.voters)},
                              {"miscounted", ListOfServers(election.miscounted)},
                              {"others", ListOfServers(election.other_leaders)}});
        };
        FactText text{say(!election.miscounted.empty()
                              ? _("{server} became leader of term {term} by counting {miscounted}, "
                                  "which had not sent it a vote in that term.")
                          : election.voters.empty() || election.voters.size() > kNamedServersMax
                              ? _("{server} was elected leader of term {term}.")
                              : _("{server} was elected leader of term {term} by {voters}."))};
        if (!election.other_leaders.empty()) {
            text.explanation =
                say(election.other_leaders.size() == 1
                        ? _("It was a second leader: {others} had not stepped down.")
                        : _("It was not the only leader: {others} had not stepped down."));
        }
        // With a changed rule or a miscount, the tally may include votes that were never granted.
        if (fact_.has_changed_rules || !election.miscounted.empty()) return text;
        text.reason = DescribeMajority(_("It had {count} of {all} votes, which is a majority."),
                                       {change.vote_count, change.voter_count},
                                       {change.outgoing_vote_count, change.outgoing_voter_count});
        return text;
    }
    FactText operator()(const facts::SteppedDown& step_down) const {
        if (step_down.change.reason != RoleReason::kHigherTerm)
            return DescribeEvent(EventWith(NodeEvent(step_down.change)));
        return {Say(_("{server} learned of term {term} and stepped down.")),
                Say(fact_.peer == NodeId{} ? MsgId()
                                           : _("{candidate} had reached that term by starting one "
                                               "election after another.")),
                Rule(kAdoptTerm)};
    }
    FactText operator()(const facts::Withdrew& /*withdrawal*/) const {
        return {Say(is_singular() ? _("{server} became a follower again.")
                                  : _("{servers} became followers again."))};
    }
    FactText operator()(const facts::TermAdopted& /*adoption*/) const {
        return {.sentence = Say(_("{servers} moved to term {term}.")), .reason = Rule(kAdoptTerm)};
    }
    FactText operator()(const facts::LeaderLearned& /*news*/) const {
        // A changed rule can make a server follow the leader of an earlier term.
        if (fact_.has_changed_rules) return {Say(_("{servers} followed {leader} in term {term}."))};
        return {.sentence = Say(_("{servers} recognized {leader} as the leader of term {term}.")),
                .reason = Rule(
                    _("The leader's heartbeats keep its followers from starting an election."))};
    }

    // ---- Logs ----

    FactText operator()(const facts::Appended& append) const {
        // No command accounts for such an entry, so its reason is never left out.
        if (IsNoopOnDemand(append.reason) && fact_.first_index == fact_.last_index)
            return {Say(NoopOnDemandSentence(append.reason),
                        {{"leader", PrintServer(fact_.server())}})};
        if (fact_.entries.size() != 1 || fact_.first_index != fact_.last_index) {
            return {Say(append.stays_alone
                            ? _("{server} appended {entries}, but they reached no other log.")
                        : fact_.is_unsaved
                            ? _("{server} appended {entries}, but had not saved them yet.")
                            : _("{server} appended {entries}."))};
        }
        const MsgId text =
            append.stays_alone
                ? _("{server} appended {entry} at index {index}, but it reached no other log.")
            : fact_.is_unsaved
                ? _("{server} appended {entry} at index {index}, but had not saved it yet.")
                : _("{server} appended {entry} at index {index}.");
        return {Say(text, {{"entry", fact_.entries.front().Name()}}), DescribeSize(fact_.entries),
                Rule(WhyAppended(append))};
    }
    FactText operator()(const facts::Replicated& copy) const {
        if (fact_.is_unsaved) {
            return {.sentence = Say(
                        _("{servers} appended {entries} from {leader}, not yet saved to disk.")),
                    .reason = Rule(kSaveFirst)};
        }
        return {
            .sentence =
                Say(copy.catches_up ? _("{servers} caught up by appending {entries} from {leader}.")
                                    : _("{servers} appended {entries} from {leader}.")),
            .reason = Say(
                Rule(copy.prev_index == 0
                         ? _("A follower stores the leader's entries, and then acknowledges them.")
                         : _("The consistency check passed: the logs matched at index {index}.")),
                {{"index", copy.prev_index}})};
    }
    FactText operator()(const facts::Misplaced& copy) const {
        return {Say(_("{server} stored {entry} at index {index}, although its leader had put it at "
                      "index {own}."),
                    {{"entry", fact_.entries.front().Name()},
                     {"index", fact_.entries.front().id.index},
                     {"own", copy.leader_index}})};
    }
    FactText operator()(const facts::AppendRejected& rejection) const {
        const auto say = [&](const MsgId& text) {
            return Say(text, {{"index", rejection.prev_log.index},
                              {"theirs", rejection.prev_log.term},
                              {"own", rejection.own_term}});
        };
        if (rejection.verdict == AppendVerdict::kStaleTerm) {
            return {.sentence = say(_("{servers} rejected {leader}'s AppendEntries: term {term} is "
                                      "older than term {own}.")),
                    .reason = Rule(_("The reply tells the old leader of the newer term."))};
        }
        return {.sentence = say(rejection.verdict == AppendVerdict::kTooShort
                                    ? _("{servers} rejected {leader}'s AppendEntries, having no "
                                        "entry at index {index}.")
                                    : _("{servers} rejected {leader}'s AppendEntries: entry "
                                        "{index} had term {own} instead of term {theirs}.")),
                .reason = Rule(_("A follower accepts a request only if its log matches the "
                                 "leader's at prevLogIndex."))};
    }
    FactText operator()(const facts::BackedOff& backoff) const {
        return {.sentence = Say(_("{leader} lowered nextIndex for {servers} to {index}."),
                                {{"index", backoff.next_index}}),
                .reason = Rule(_(
                    "After a rejection, the leader goes back and retries until the logs match."))};
    }
    FactText operator()(const facts::Acknowledged& acknowledgement) const {
        return {
            .sentence = Say(
                fact_.has_changed_rules
                    ? _("{leader} set matchIndex for {servers} to {index}.")
                    : _("{leader} learned that {servers} had stored the log up to index {index}."),
                {{"index", acknowledgement.match_index}}),
            .reason = Rule(_("The leader records this in matchIndex, from which it counts the "
                             "copies of each entry."))};
    }
    FactText operator()(const facts::Committed& committed) const {
        const CommitAdvanced& commit = committed.commit;
        const ServerMask stored = commit.stored_by_mask & ~committed.miscounted_mask;
        const std::vector<NodeId> holders = ServersIn(commit.stored_by_mask);
        MsgId text =
            committed.miscounted_mask == 0
                ? _("{server} committed {entries}, known to be stored on {holders}.")
                : _("{server} committed {entries}, which it believed to be stored on {holders}.");
        if (holders.empty() || holders.size() > kNamedServersMax)
            text = _("{server} committed {entries}.");
        const auto share = [&](ServerMask voters) {
            return Share{static_cast<std::uint32_t>(std::popcount(stored & voters)),
                         static_cast<std::uint32_t>(std::popcount(voters))};
        };
        return {committed.configuration ? DescribeCommittedConfiguration(committed.configuration)
                                        : Say(text, {{"holders", ListOfServers(holders)}}),
                DescribeMiscount(committed),
                DescribeMajority(_("Copies on {count} of {all} voters are a majority."),
                                 share(commit.voters_mask), share(commit.outgoing_voters_mask))};
    }
    FactText operator()(const facts::CommitLearned& learned) const {
        if (learned.is_unfounded)
            return {
                Say(_("{server} marked {entries} as committed, which no leader had committed."))};
        return {.sentence = Say(learned.is_applied && !fact_.has_changed_rules
                                    ? _("{servers} learned of the commit, and applied {entries}.")
                                    : _("{servers} marked {entries} as committed.")),
                .reason = Say(_("{leader}'s AppendEntries carried leaderCommit = {index}."),
                              {{"index", learned.leader_commit}})};
    }
    FactText operator()(const facts::Applied& applied) const {
        return {Say(applied.is_early
                        ? _("{servers} applied {entries} without knowing it to be committed.")
                        : _("{servers} applied {entries}."))};
    }
    FactText operator()(const facts::HeldBack& held_back) const {
        return {.sentence = Say(held_back.is_committed
                                    ? _("{server} could not tell that {entry} was committed: a "
                                        "majority had it, but it was from an earlier term.")
                                    : _("{server} did not commit {entry} yet: a majority had it, "
                                        "but it was from an earlier term."),
                                {{"entry", EntriesOfFact(fact_)}}),
                .reason = Rule(
                    _("A leader commits by counting copies only for an entry of its own term."))};
    }
    FactText operator()(const facts::Stuck& stuck) const {
        return {Say(stuck.why.cause == StallCause::kNotKnown
                        ? _("{server} had not committed {entries} yet.")
                        : _("{server} could not commit {entries}: {cause}."),
                    {{"cause", DescribeCause(stuck.why)}}),
                ExplainCount(stuck.why)};
    }
    FactText operator()(const facts::Overwritten& removal) const {
        if (removal.reason == LogReason::kInstalled) {
            return {Say(_("The leader's snapshot erased {entries} from the log of {servers}.")),
                    DescribeLoss(removal)};
        }
        if (removal.reason != LogReason::kConflict)
            return {Say(is_singular() ? _("{server} deleted {entries} from its log.")
                                      : _("{servers} deleted {entries} from their logs."))};
        return {
            Say(is_singular() ? _("{leader} overwrote {entries} in {servers}'s log.")
                              : _("{leader} overwrote {entries} in the logs of {servers}.")),
            DescribeLoss(removal),
            Say(Rule(WhyOverwritten(removal)), {{"entry", EntryOfFact(fact_, fact_.first_index)}})};
    }
    FactText operator()(const facts::SnapshotInstalled& /*installation*/) const {
        return {.sentence = Say(fact_.is_unsaved
                                    ? _("{servers} installed {leader}'s snapshot of {entries}, not "
                                        "yet saved to disk.")
                                    : _("{servers} installed {leader}'s snapshot of {entries}.")),
                .reason = Rule(kSnapshotHoldsState)};
    }
    FactText operator()(const facts::Saved& /*write*/) const {
        return {.sentence = Say(_("{servers} finished writing to disk.")),
                .reason = Rule(_("Only what is on disk survives a crash."))};
    }

    // ---- Clients ----

    FactText operator()(const facts::Answered& answer) const {
        const RequestEvent& reply = *answer.reply;
        FactText text{Say(TextOfAnswer(reply),
                          {{"client", PrintClient(reply.client)},
                           {"request", NameOfOperation(answer.operation)},
                           {"operation", reply.Name()},
                           {"entry", answer.operation.operand},
                           {"value", QuoteIfLikeServer(reply.value.value_or(""))},
                           {"leader", PrintServer(reply.leader_hint.value_or(NodeId{}))}})};
        if (reply.is_stale && reply.read_mode >= ReadMode::kValidated) {
            text.explanation =
                Say(_("{server} answered from its own state, without asking another server."));
        } else if (reply.is_stale && answer.used_lease) {
            text.explanation =
                Say(_("{server} relied on its lease, which had not expired on its own clock."));
        } else if (reply.status == RequestStatus::kDone && reply.is_duplicate) {
            text.explanation = DescribeRetry(answer.operation);
        }
        if (reply.status != RequestStatus::kDone || reply.is_duplicate || !text.explanation.empty())
            return text;
        // The rule is that of the requested mode, but a server without a lease reads in another
        // way.
        if ((reply.read_mode == ReadMode::kLease || reply.read_mode == ReadMode::kFollowerLease) &&
            !answer.used_lease)
            return text;
        text.reason = reply.read_mode
                          ? DescribeEvent(EventWith(reply)).reason
                          : Rule(_("A write is answered once its entry is committed and applied."));
        return text;
    }
    FactText operator()(const facts::ExecutedTwice& execution) const {
        return {Say(_("{server} executed {request} a second time, at index {index}."),
                    {{"request", NameOfOperation(execution.operation)}}),
                DescribeRetry(execution.operation)};
    }
    FactText operator()(const facts::Waiting& waiting) const {
        return {
            Say(waiting.operation.is_read ? _("{server} could not answer {request}: {cause}.")
                                          : _("{request} had to wait, because {server} could not "
                                              "commit the entry that opens its session: {cause}."),
                {{"request", NameOfOperation(waiting.operation)},
                 {"cause", DescribeCause(waiting.why)}}),
            ExplainCount(waiting.why)};
    }

    // ---- Messages ----

    FactText operator()(const facts::Messaged& message) const {
        const bool is_snapshot = message.type == MessageType::kInstallSnapshot;
        LocalizedText content(NameOf(message.type));
        if (message.type == MessageType::kAppendEntries)
            content = fact_.last_index == 0 ? _("a heartbeat") : EntriesOfFact(fact_);
        FactText text{Say(TextOfMessage(message),
                          {{"content", content}, {"why", WhyLost(message.loss_reason)}})};
        if (message.fate != MessageFate::kSent) return text;
        if (is_snapshot) {
            text.reason =
                Rule(_("The leader has discarded the entries that it would send next, so it sends "
                       "its snapshot instead."));
        } else if (fact_.last_index != 0) {
            text.reason = Rule(_("A leader keeps sending entries until they are acknowledged."));
        }
        return text;
    }
    FactText operator()(const facts::CameLate& message) const {
        using enum facts::CameLate::How;
        const MsgId text =
            message.how == kAfterReceiversTerm ? _("{from}'s {message} of term {term} reached "
                                                   "{to}, which was already in term {now}.")
            : message.how == kTwice ? _("A duplicate of {from}'s {message} reached {to}.")
            : message.how == kOvertaken
                ? _("An older {message} from {from} reached {to} late, after a newer message.")
                : _("{from}'s {message} of term {term} reached {to} late.");
        return {FormatText(text, {{"from", PrintServer(fact_.peer)},
                                  {"to", PrintServer(fact_.server())},
                                  {"message", NameOf(message.type)},
                                  {"term", message.message_term},
                                  {"now", message.receiver_term}})};
    }

    // ---- Others ----

    FactText operator()(const facts::Violated& violated) const {
        return {DescribeViolation(violated.violation.property, violated.violation.detail)};
    }
    FactText operator()(const facts::Stalled& stalled) const {
        return DescribeEvent(EventWith(stalled.stall));
    }
    FactText operator()(const facts::Reported& report) const {
        const Event& event = *report.event;
        if (const auto* const taken = NodeEventAs<SnapshotTaken>(event)) {
            return {.sentence = Say(_("{server} replaced {entries} with a snapshot."),
                                    {{"entries", EntriesByIndex(1, taken->last_included.index)}}),
                    .reason = Rule(kSnapshotHoldsState)};
        }
        const auto* const transfer = NodeEventAs<TransferEvent>(event);
        if (transfer != nullptr && transfer->reason == TransferReason::kAborted) {
            return {Say(_("{server} gave up transferring leadership to {target}."),
                        {{"target", PrintServer(transfer->target)}})};
        }
        if (const auto* const read = NodeEventAs<ReadJudged>(event))
            return DescribeRead(event, *read);
        const auto* const catch_up = NodeEventAs<CatchUpEvent>(event);
        if (catch_up != nullptr && (catch_up->reason == CatchUpReason::kCaughtUp ||
                                    catch_up->reason == CatchUpReason::kHasWholeLog))
            return {Say(_("{learner} had caught up, and could become a voter."),
                        {{"learner", PrintServer(catch_up->server)}})};
        const auto* const transit = std::get_if<MessageEvent>(&event.body);
        if (transit == nullptr || event.hide_reasons) return DescribeEvent(event);
        return {FormatText(transit->fate == MessageFate::kDropped
                               ? _("A message from {from} to {to} was dropped.")
                               : _("A message from {from} to {to} was duplicated."),
                           {{"from", PrintServer(transit->message.from)},
                            {"to", PrintServer(transit->message.to)}})};
    }
    FactText operator()(const facts::Noted& note) const { return {note.text}; }
    FactText operator()(const facts::Omitted& /*gap*/) const {
        return {_("A part of this long run is omitted here.")};
    }

  private:
    static constexpr MsgId kSaveFirst = _("A server replies only after it has saved the change.");
    static constexpr MsgId kAdoptTerm =
        _("A server that sees a higher term adopts it, as a follower.");
    static constexpr MsgId kSnapshotHoldsState =
        _("A snapshot holds the state that results from applying these entries.");

    struct Share {
        std::uint32_t count = 0;
        std::uint32_t all = 0;
    };

    [[nodiscard]] bool is_singular() const { return fact_.servers.size() == 1; }

    // Fills the placeholders of `text` from `own_args`, or else from the fields of the fact.
    [[nodiscard]] LocalizedText Say(const MsgId& text, FormatArgs own_args = {}) const {
        std::vector<FormatArg> args(own_args);
        args.insert(args.end(), {{"server", PrintServer(fact_.server())},
                                 {"servers", ServersOfFact(text)},
                                 {"leader", PrintServer(fact_.peer)},
                                 {"candidate", PrintServer(fact_.peer)},
                                 {"peer", PrintServer(fact_.peer)},
                                 {"term", fact_.term},
                                 {"index", fact_.last_index},
                                 {"entries", EntriesOfFact(fact_)}});
        return {text, std::move(args)};
    }
    // Returns the value of {servers} in `text`.
    [[nodiscard]] LocalizedText ServersOfFact(const MsgId& text) const {
        if (fact_.servers.size() <= kNamedServersMax || !fact_.has_all_followers)
            return ServersInSentence(fact_.servers);
        const bool is_first = std::string_view(text.english()).starts_with("{servers}");
        return FormatText(is_first ? _("All {n} followers") : _("all {n} followers"),
                          {{"n", fact_.servers.size()}});
    }
    [[nodiscard]] MsgId Rule(const MsgId& text) const {
        return fact_.has_changed_rules ? MsgId() : text;
    }
    [[nodiscard]] LocalizedText Whom(NodeId id) const {
        return id == fact_.server() ? LocalizedText(_("itself")) : LocalizedText(PrintServer(id));
    }
    [[nodiscard]] Event EventWith(EventBody body) const {
        Event event{.body = std::move(body)};
        if (!fact_.servers.empty()) event.server = fact_.server();
        return event;
    }
    [[nodiscard]] FactText DescribeEvent(const Event& event) const {
        FactText text{DescribeInAllLanguages(event)};
        for (std::size_t i = 0; i < Languages().size() && !fact_.has_changed_rules; ++i) {
            const std::string rule = Describe(event, static_cast<Language>(i)).rule_text;
            if (rule.empty()) break;
            text.reason.Write(static_cast<Language>(i), rule.substr(0, SentenceEnds(rule).front()));
        }
        return text;
    }

    // Unlike the event's description, this omits the number of the heartbeat round.
    [[nodiscard]] FactText DescribeRead(const Event& event, const ReadJudged& read) const {
        if (read.reason == ReadReason::kWaitsForOwnTerm)
            return {
                Say(_("{server} deferred a read until it had committed an entry of its term."))};
        if (read.reason != ReadReason::kRoundBegun && read.reason != ReadReason::kConfirmed)
            return DescribeEvent(event);
        if (read.reason == ReadReason::kRoundBegun) {
            return {.sentence = Say(_(
                        "To serve a read, {server} began to check that it was still the leader.")),
                    .reason = Rule(_("A newer leader could have committed other writes."))};
        }
        return {.sentence =
                    Say(_("A majority confirmed {server} as leader, so the read could be served.")),
                .reason = Say(Rule(_("The read sees the log up to at least index {index}, its "
                                     "readIndex.")),
                              {{"index", read.read_index}})};
    }

    // Returns nothing unless the shares are majorities. `old` is empty outside joint consensus.
    static LocalizedText DescribeMajority(const MsgId& text, Share share, Share old) {
        if (2 * share.count <= share.all || (old.all != 0 && 2 * old.count <= old.all)) return {};
        return FormatText(
            old.all == 0 ? text
                         : _("It had a majority of old ({old} of {old_all}) and of new voters "
                             "({count} of {all})."),
            {{"count", share.count}, {"all", share.all}, {"old", old.count}, {"old_all", old.all}});
    }

    [[nodiscard]] MsgId TextOfVote(const facts::Voted& vote) const {
        if (vote.first_choice != NodeId{}) {
            return _(
                "{servers} voted for {candidate} in term {term}, despite an earlier vote for "
                "{first} in that term.");
        }
        if (vote.is_log_behind) {
            return fact_.entries.empty()
                       ? _("{servers} voted for {candidate}, although {candidate}'s log was "
                           "behind.")
                       : _("{server} voted for {candidate}, although {candidate}'s log was behind "
                           "its own and lacked {entries}.");
        }
        if (vote.candidate_last_term > vote.own_last_term) {
            return _(
                "{server} voted for {candidate}, whose log lacked {entries} but ended in a later "
                "term: {theirs} against {own}.");
        }
        if (vote.rival != NodeId{})
            return _("{servers} voted for {candidate}, and {others} for {rival}.");
        return fact_.is_unsaved
                   ? _("{servers} voted for {candidate}, but had not saved the vote yet.")
                   : _("{servers} voted for {candidate} in term {term}.");
    }
    [[nodiscard]] MsgId TextOfReceivedVotes(const VoteCounted& tally) const {
        if (tally.is_pre_vote) {
            return is_singular()
                       ? _("{candidate} received {server}'s pre-vote, and had {count}.")
                       : _("{candidate} received pre-votes from {servers}, and had {count}.");
        }
        return is_singular() ? _("{candidate} received {server}'s vote, and had {count}.")
                             : _("{candidate} received votes from {servers}, and had {count}.");
    }
    static MsgId WhyDenied(const facts::VoteDenied& denial) {
        switch (denial.verdict) {
            case VoteVerdict::kStaleTerm:
                return _("whose term was out of date");
            case VoteVerdict::kAlreadyVoted:
                return _("having already voted");
            case VoteVerdict::kLogBehind:
                if (denial.candidate_last < denial.own_last) return _("whose log was behind");
                // A changed rule can also refuse a log that is not behind.
                return denial.candidate_last.index < denial.own_last.index
                           ? _("whose log was shorter")
                           : _("whose log was not behind");
            case VoteVerdict::kLeaderHeard:
                return _("having recently heard from a leader");
            case VoteVerdict::kLeads:
                return _("because it was itself the leader");
            case VoteVerdict::kRestarted:
                return _("having just restarted");
            case VoteVerdict::kGranted:
                break;
        }
        RAFT_CHECK(false);
    }

    [[nodiscard]] MsgId WhyAppended(const facts::Appended& append) const {
        if (append.reason == LogReason::kNoop)
            return _("Committing this no-op also commits the entries of earlier terms.");
        const Configuration* const configuration = fact_.entries.front().content.configuration();
        if (configuration == nullptr)
            return _("The entry is not committed until a majority has stored it.");
        if (configuration->joint())
            return _("Decisions now need a majority of the old voters and of the new.");
        return configuration->learners.empty() ? MsgId()
                                               : _("A learner receives entries, but has no vote.");
    }
    [[nodiscard]] LocalizedText DescribeCommittedConfiguration(
        const std::shared_ptr<const GroundTruth>& appended) const {
        const Configuration& configuration = appended->configuration;
        const Configuration& previous = appended->previous_configuration;
        // If the voters are unchanged, {name} says which learners have changed.
        const bool has_same_voters =
            !previous.joint() && !configuration.joint() && previous.voters == configuration.voters;
        return Say(has_same_voters ? _("{server} committed {name}.")
                   : configuration.joint()
                       ? _("{server} committed {name} (old: {old}; new: {voters}).")
                   : configuration.learners.empty()
                       ? _("{server} committed {name} (voters: {voters}).")
                       : _("{server} committed {name} (voters: {voters}; learners: {learners})."),
                   {{"name", NameOfConfiguration({.ground_truth = appended})},
                    {"old", ListOfServers(configuration.outgoing_voters)},
                    {"voters", ListOfServers(configuration.voters)},
                    {"learners", ListOfServers(configuration.learners)}});
    }
    [[nodiscard]] LocalizedText DescribeMiscount(const facts::Committed& committed) const {
        if (committed.miscounted_mask == 0) return {};
        const FormatArg servers{"servers", ListOfServers(ServersIn(committed.miscounted_mask))};
        if (committed.twin) {
            return FormatText(_("It counted {servers}, which had kept {other}: that entry had the "
                                "same index and term."),
                              {servers, {"other", committed.twin->Name()}});
        }
        const CommitAdvanced& commit = committed.commit;
        if (commit.to == commit.from + 1) {
            return FormatText(_("It counted {servers}, which did not have {entry} on disk."),
                              {servers, {"entry", EntryOfFact(fact_, commit.to)}});
        }
        return FormatText(_("It counted {servers}, which did not have all of {entry} on disk."),
                          {servers, {"entry", EntriesByIndex(commit.from + 1, commit.to)}});
    }
    [[nodiscard]] MsgId WhyOverwritten(const facts::Overwritten& removal) const {
        if (removal.was_committed.value_or(true)) return {};
        if (!removal.storing_majority.empty())
            return _("A majority had stored {entry}, but no server had committed that entry.");
        return fact_.first_index == fact_.last_index
                   ? _("That entry conflicted with the leader's, and was not committed.")
                   : _("Those entries conflicted with the leader's log, and were not committed.");
    }
    [[nodiscard]] LocalizedText DescribeLoss(const facts::Overwritten& removal) const {
        const FormatArg entry{"entry", EntryOfFact(fact_, fact_.first_index)};
        LocalizedText text;
        if (!removal.storing_majority.empty()) {
            text = FormatText(_("Yet a majority had stored {entry}: {servers}."),
                              {entry, {"servers", ListOfServers(removal.storing_majority)}});
        }
        if (!removal.was_committed) return text;
        // Speak of entries, not commands: the same command may be committed in another entry.
        text = JoinSentences(
            text, FormatText(*removal.was_committed ? _("A server had already committed {entry}.")
                             : fact_.first_index == fact_.last_index
                                 ? _("No server had committed the removed entry.")
                                 : _("No server had committed the removed entries."),
                             {entry}));
        if (!removal.committed_retry) return text;
        return JoinSentences(
            text, FormatText(_("Another attempt to write {entry} was committed at index {index}."),
                             {{"entry", removal.committed_retry->Name()},
                              {"index", removal.committed_retry->id.index}}));
    }

    [[nodiscard]] MsgId TextOfAnswer(const RequestEvent& reply) const {
        if (reply.is_stale) {
            return reply.value ? _("{client} got a stale read from {server}: the value {value}, "
                                   "although a newer write was already committed.")
                               : _("{client} got a stale read from {server}: no value, although a "
                                   "write was already committed.");
        }
        if (reply.status == RequestStatus::kRefused) {
            // A candidate, which names no leader, may have won by the time that its reply arrives.
            return reply.leader_hint
                       ? _("{server} rejected {request}, and named {leader} as the leader.")
                       : _("{client} learned that {server} had rejected its request to "
                           "{operation}.");
        }
        if (reply.status == RequestStatus::kExpired)
            return _("{request} was rejected: its session had expired.");
        if (reply.status == RequestStatus::kSuperseded)
            return _("{request} was rejected: its session had already executed a later command.");
        if (reply.status != RequestStatus::kDone) {
            return reply.read_mode ? _("{request} got no result from {server}.")
                                   : _("{request} got no result from {server}, so the client could "
                                       "not tell whether it was executed.");
        }
        if (reply.read_mode) {
            return reply.value ? _("{client} read the value {value} for {entry} from {server}.")
                               : _("{client} read from {server} that {entry} had no value.");
        }
        // A changed rule can keep the duplicate out of the log.
        if (reply.is_duplicate && fact_.has_changed_rules)
            return _("{request} was a duplicate, so {server} replied with the saved result.");
        if (reply.is_duplicate) {
            return _(
                "{request} was in the log twice, but its session let {server} skip the "
                "duplicate.");
        }
        return reply.value && reply.is_increment
                   ? _("{client} heard from {server} that {entry} had succeeded, with the result "
                       "{value}.")
                   : _("{client} heard from {server} that {entry} had succeeded.");
    }

    [[nodiscard]] MsgId TextOfMessage(const facts::Messaged& message) const {
        const bool is_reply = IsReply(message.type);
        if (message.fate == MessageFate::kSent)
            return is_reply ? _("{servers} replied to {peer}.")
                            : _("{peer} sent {content} to {servers}.");
        if (message.is_waiting && is_reply) {
            return is_singular() ? _("{peer} was paused, so the reply of {server} had to wait.")
                                 : _("{peer} was paused, so the replies of {servers} had to wait.");
        }
        if (message.is_waiting) {
            return is_singular()
                       ? _("{server} was paused, so {content} from {peer} had to wait.")
                       : _("{servers} were paused, so {content} from {peer} had to wait.");
        }
        if (message.fate == MessageFate::kDelivered) {
            return !is_reply       ? _("{servers} received {content} from {peer}.")
                   : is_singular() ? _("The reply of {server} reached {peer}.")
                                   : _("The replies of {servers} reached {peer}.");
        }
        if (is_reply) {
            return is_singular() ? _("The reply of {server} did not reach {peer} ({why}).")
                                 : _("The replies of {servers} did not reach {peer} ({why}).");
        }
        // The receivers may have the entries from an earlier message.
        if (message.type == MessageType::kAppendEntries && fact_.last_index != 0)
            return _("{peer}'s message with {content} did not reach {servers} ({why}).");
        return _("{servers} did not receive {content} from {peer} ({why}).");
    }
    static MsgId WhyLost(LossReason reason) {
        if (reason == LossReason::kCut) return _("link cut");
        if (reason == LossReason::kReceiverDown) return _("receiver down");
        return reason == LossReason::kSenderDown ? _("sender down") : _("message lost");
    }

    const Fact& fact_;
};

}  // namespace

LocalizedText EntriesByIndex(Index first, Index last) {
    return first == last
               ? FormatText(_("entry {index}"), {{"index", first}})
               : FormatText(_("entries {first} to {last}"), {{"first", first}, {"last", last}});
}

MsgId NoopOnDemandSentence(LogReason reason) {
    if (reason == LogReason::kNoopForRead)
        return _("{leader} appended a no-op, because a read needs a committed entry of its term.");
    if (reason == LogReason::kNoopForLeases)
        return _("{leader} appended a no-op, because leases need a committed entry of its term.");
    return _(
        "{leader} appended a no-op, because a membership change needs a committed entry of its "
        "term.");
}

LocalizedText NamedEntry::Name() const {
    if (content.is_bare()) return EntriesByIndex(id.index, id.index);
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
    if (const OpenSession* const session = content.open_session())
        return FormatText(_("{client}'s registration"), {{"client", PrintClient(session->client)}});
    return LocalizedText(PrintEntryContent(content));
}

LocalizedText FactText::WithExplanation() const {
    return JoinSentences(sentence, explanation);
}

FactText DescribeFact(const Fact& fact) {
    return std::visit(FactWording(fact), fact.body);
}

Tone ToneOf(const Fact& fact) {
    using namespace facts;
    if (const auto* const report = fact.As<Reported>()) return Describe(*report->event).tone;
    if (const auto* const action = fact.As<Acted>()) {
        if (action->effect) return Describe(*action->effect).tone;
        return DescribeAction(action->command).as_milestone == AsMilestone::kFault ? Tone::kBad
                                                                                   : Tone::kPlain;
    }
    if (const auto* const answer = fact.As<Answered>()) {
        if (answer->reply->is_stale || answer->reply->status != RequestStatus::kDone)
            return Tone::kBad;
        return answer->reply->is_duplicate ? Tone::kNotable : Tone::kGood;
    }
    if (const auto* const crash = fact.As<Crashed>())
        return crash->how.graceful ? Tone::kNotable : Tone::kBad;
    if (fact.is_anomaly() ||
        fact.Is<Stuck, Waiting, Overwritten, ExecutedTwice, Violated, Stalled>())
        return Tone::kBad;
    if (fact.Is<Committed>()) return Tone::kGood;
    return fact.Is<Restarted, Campaigned, VoteDenied, VoteSplit, CannotWin, Elected, SteppedDown,
                   HeldBack, SnapshotInstalled>()
               ? Tone::kNotable
               : Tone::kPlain;
}

std::string_view LessonAbout(const Fact& fact) {
    if (fact.Is<facts::VoteSplit>()) return "lesson-02-split-votes";
    if (const auto* const election = fact.As<facts::Elected>())
        return election->other_leaders.empty() ? "" : "lesson-03-terms";
    if (const auto* const removal = fact.As<facts::Overwritten>()) {
        if (!removal->storing_majority.empty())
            return removal->is_figure_8 ? "lesson-10-figure-8" : "lesson-09-leader-completeness";
        return removal->reason == LogReason::kInstalled ? "lesson-16-snapshots" : "";
    }
    if (!fact.is_stale_read()) return {};
    const ReadMode mode = *fact.As<facts::Answered>()->reply->read_mode;
    if (mode == ReadMode::kLease || mode == ReadMode::kFollowerLease) return "lesson-18-leases";
    return "lesson-17-read-index";
}

}  // namespace raft::explain
