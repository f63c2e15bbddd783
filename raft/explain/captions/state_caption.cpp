// Chooses the sentence for a cluster with no leader, one leader or several.
#include "raft/explain/captions/state_caption.h"

#include <algorithm>
#include <vector>

#include "raft/explain/events/translator.h"
#include "raft/explain/facts/fact.h"
#include "raft/sim/monitors/diagnosis.h"
#include "raft/sim/types/print.h"

namespace raft::explain {

namespace {

// Returns the name of an entry after the snapshot of `log`: "x=2", or else "entry 7".
LocalizedText ShortNameOfEntry(const Log& log, Index index, bool hides_commands) {
    constexpr std::size_t kBytesMax = 18;
    const std::string content = PrintEntryContent(log.At(index));
    if (!hides_commands && log.At(index).command() != nullptr && content.size() <= kBytesMax)
        return LocalizedText(content);
    return FormatText(_("entry {index}"), {{"index", index}});
}

// Names the entry at `StrandedIndex`; empty if there is none.
LocalizedText StrandedEntry(const Simulation& sim, const Node& leader, bool hides_commands) {
    const Index index = StrandedIndex(sim, leader);
    return index > 0 ? ShortNameOfEntry(leader.log(), index, hides_commands) : LocalizedText();
}

// Returns the sentence for a fault that delays a leader with a majority; empty for other causes.
MsgId DelayedCommitSentence(StallCause cause) {
    switch (cause) {
        case StallCause::kLeaderDisk:
        case StallCause::kSlowDisks:
            return _("{leader} leads, but its next commit waits for a slow disk.");
        case StallCause::kLeaderDiskFull:
            return _("{leader} leads, but its disk is full.");
        case StallCause::kHeld:
            return _("{leader} leads, but messages that it needs to commit are held.");
        case StallCause::kCongested:
        case StallCause::kSlowRoundTrip:
            return _("{leader} leads, but its next commit depends on a slow link.");
        case StallCause::kLossyLink:
            return _("{leader} leads, but its next commit depends on a link that loses messages.");
        default:
            return {};
    }
}

MsgId NoopSentence(LogReason reason, const Node& leader) {
    if (reason == LogReason::kNoopForChange && leader.configuration_pending())
        return _("{leader} appended a no-op, to make sure that its configuration is committed.");
    return NoopOnDemandSentence(reason);
}

// Names an entry that a follower has beyond the end of the leader's log; empty if there is none. No
// heartbeat deletes it, because step 3 of AppendEntries needs a conflict.
LocalizedText LeftoverSentence(const Simulation& sim, const Node& leader, bool hides_commands) {
    const EntryId last = leader.log().last();
    for (const Progress& progress : leader.leading()->progress) {
        if (!sim.options.node.bugs.empty() || !sim.servers.Has(progress.id) ||
            !AreConnected(sim, leader.id(), progress.id))
            continue;
        const Node& follower = sim.servers[progress.id].node();
        const Log& log = follower.log();
        if (follower.current_term() != leader.current_term() ||
            follower.commit_index() > last.index || log.last_index() <= last.index ||
            !log.Matches(last))
            continue;
        return FormatText(_("{leader} leads. {server} still has {entry} from an earlier term; a "
                            "write to {leader} would replace it."),
                          {{"leader", PrintServer(leader.id())},
                           {"server", PrintServer(progress.id)},
                           {"entry", ShortNameOfEntry(log, last.index + 1, hides_commands)}});
    }
    return {};
}

// Returns a follower that would reject the next AppendEntries of `leader`, which probes its log.
std::optional<NodeId> ProbedFollower(const Simulation& sim, const Node& leader) {
    for (const Progress& progress : leader.leading()->progress) {
        if (progress.state != ProgressState::kProbe || !sim.servers.Has(progress.id) ||
            !AreConnected(sim, leader.id(), progress.id))
            continue;
        const Node& follower = sim.servers[progress.id].node();
        const Index previous = progress.next_index - 1;
        const std::optional<Term> term = leader.log().TermAt(previous);
        if (term && follower.current_term() <= leader.current_term() &&
            previous >= follower.log().base().index && !follower.log().Matches({*term, previous}))
            return progress.id;
    }
    return std::nullopt;
}

// Of the running candidates that reach a majority, returns those with the highest term.
std::vector<NodeId> LatestCandidates(const Cluster& cluster) {
    const Simulation& sim = cluster.simulation();
    std::vector<NodeId> candidates;
    Term term = 0;
    for (const Server& server : cluster.servers()) {
        const Node& node = server.node();
        if (!IsRunning(sim, server.id()) || node.role() != Role::kCandidate ||
            !ReachesMajority(sim, server.id()))
            continue;
        if (node.current_term() > term) candidates.clear();
        term = std::max(term, node.current_term());
        if (node.current_term() == term) candidates.push_back(server.id());
    }
    return candidates;
}

// Returns a function that formats a sentence about `leader`, with an optional further argument.
auto SentenceAbout(const Node& leader) {
    return [&leader](const MsgId& text, FormatArg detail = {"", ""}) {
        return FormatText(text, {{"leader", PrintServer(leader.id())},
                                 {"term", leader.current_term()},
                                 std::move(detail)});
    };
}

LocalizedText StateWithoutMajority(const Cluster& cluster, const Node& leader,
                                   StateWording wording) {
    const Simulation& sim = cluster.simulation();
    const auto say = SentenceAbout(leader);
    const Diagnosis unheard = WhyUnheard(sim, leader.id());
    const bool too_few_run = unheard.cause == StallCause::kTooFewRunning;
    const LocalizedText entry = StrandedEntry(sim, leader, wording.hides_commands);
    if (!entry.empty()) {
        return say(too_few_run
                       ? _("Too few voters are running, so {leader} cannot commit {entry}.")
                       : _("{leader} cannot reach a majority, so it cannot commit {entry}."),
                   {"entry", entry});
    }
    if (unheard.is_heard)
        return say(_("A majority hears {leader}, the leader, but too few replies reach it."));
    const std::vector<NodeId> rivals = LatestCandidates(cluster);
    if (rivals.size() == 1 && wording.names_candidates) {
        return say(_("{leader} cannot reach a majority. {candidate} can, and is a candidate."),
                   {"candidate", PrintServer(rivals.front())});
    }
    return say(too_few_run
                   ? _("{leader} is the leader of term {term}, but too few voters are running.")
                   : _("{leader} is the leader of term {term}, but cannot reach a majority."));
}

LocalizedText StateOfOneLeader(const Cluster& cluster, const Node& leader, StateWording wording) {
    const bool hides_commands = wording.hides_commands;
    const Simulation& sim = cluster.simulation();
    const NodeId id = leader.id();
    const auto say = SentenceAbout(leader);
    constexpr MsgId kPlainSentence = _("{leader} is the leader of term {term}.");
    if (!IsRunning(sim, id)) return say(_("{leader}, the leader of term {term}, is paused."));
    if (!cluster.Knows(Knowledge::kInternals)) return say(kPlainSentence);
    if (!ReachesMajority(sim, id)) return StateWithoutMajority(cluster, leader, wording);
    if (leader.options().bugs.ChangesCommitQuorum()) return say(kPlainSentence);
    const auto would_follow = [&](NodeId voter) {
        return AreConnected(sim, id, voter) &&
               sim.servers[voter].node().current_term() <= leader.current_term();
    };
    if (!MajoritySatisfies(sim, id, would_follow))
        return say(
            _("{leader} still leads term {term}, but is outdated: voters that it needs are in a "
              "later term."));
    const StallCause cause = WhyNoCommit(sim, id).cause;
    if (cause == StallCause::kNoOwnEntry) {
        const Index index = leader.log().last_index();
        return say(cluster.IsCommitted(leader.log(), index)
                       ? _("{leader} leads, but does not know that {entry} is committed. It will "
                           "know after the next write.")
                       : _("{leader} leads. It will commit {entry}, from an earlier term, along "
                           "with the next write."),
                   {"entry", ShortNameOfEntry(leader.log(), index, hides_commands)});
    }
    if (const MsgId text = DelayedCommitSentence(cause); !text.empty()) return say(text);
    if (const auto reason = leader.leading()->noop_reason; reason && !leader.CommittedOwnTerm())
        return say(NoopSentence(*reason, leader));
    if (LocalizedText text = LeftoverSentence(sim, leader, hides_commands); !text.empty())
        return text;
    const Configuration& configuration = leader.configuration();
    if (configuration.joint())
        return say(_("{leader} leads, and needs a majority of both the old and the new voters."));
    for (const NodeId learner : configuration.learners) {
        if (AreConnected(sim, id, learner) && MustCatchUp(sim, learner, id)) {
            return say(_("{leader} leads, and brings the learner {server} up to date."),
                       {"server", PrintServer(learner)});
        }
    }
    if (const std::optional<NodeId> follower = ProbedFollower(sim, leader)) {
        return say(
            _("{leader} leads, and searches for the point where {server}'s log matches its own."),
            {"server", PrintServer(*follower)});
    }
    std::vector<NodeId> missing = configuration.voters;
    std::erase_if(missing, [&](NodeId voter) { return AreConnected(sim, id, voter); });
    if (missing.empty()) return say(kPlainSentence);
    return say(
        _("{leader} is the leader of term {term}, and reaches a majority without {servers}."),
        {"servers", ListOfServers(missing)});
}

// `leaders` are at least two, with the highest term first.
LocalizedText StateOfLeaders(const Cluster& cluster, const std::vector<const Node*>& leaders,
                             bool hides_commands) {
    const Simulation& sim = cluster.simulation();
    const Node& latest = *leaders[0];
    const Node& other = *leaders[1];
    const auto say = [&](const MsgId& text, const LocalizedText& entry = {}) {
        return FormatText(text, {{"leader", PrintServer(latest.id())},
                                 {"term", latest.current_term()},
                                 {"other", PrintServer(other.id())},
                                 {"old", other.current_term()},
                                 {"n", leaders.size()},
                                 {"entry", entry}});
    };
    if (latest.current_term() == other.current_term())
        return say(_("{leader} and {other} are both leaders of term {term}."));
    const bool are_two = leaders.size() == 2;
    if (are_two && !IsRunning(sim, other.id()))
        return say(_("Two leaders. {leader} leads term {term}, and {other} is paused."));
    const auto reaches = [&](const Node* leader) { return ReachesMajority(sim, leader->id()); };
    if (!cluster.Knows(Knowledge::kInternals) ||
        std::any_of(leaders.begin() + 1, leaders.end(), reaches)) {
        return say(are_two ? _("{leader} is the leader of term {term}. {other} still considers "
                               "itself the leader of term {old}.")
                           : _("{n} leaders. {leader} has the highest term of them."));
    }
    if (!reaches(&latest)) {
        return say(are_two ? _("Two leaders, and neither can reach a majority.")
                           : _("{n} leaders, and none can reach a majority."));
    }
    if (!are_two) return say(_("{n} leaders. Only {leader} can reach a majority."));
    const LocalizedText entry = StrandedEntry(sim, other, hides_commands);
    if (entry.empty()) return say(_("Two leaders. Only {leader} can reach a majority."));
    return say(
        _("Two leaders. Only {leader} can reach a majority, so {other} cannot commit {entry}."),
        entry);
}

LocalizedText StateWithoutLeader(const Cluster& cluster, StateWording wording) {
    const Simulation& sim = cluster.simulation();
    if (!cluster.Knows(Knowledge::kInternals)) return _("No leader is known.");
    if (std::ranges::none_of(cluster.servers(), &Server::up)) return _("All servers are down.");
    const StallCause cause = WhyNoLeader(sim).cause;
    if (cause == StallCause::kTooFewRunning)
        return _("There is no leader, and too few voters are running to elect one.");
    if (cause == StallCause::kCutOff)
        return _("There is no leader, and no voter can reach a majority.");
    if (cause == StallCause::kLogBehind)
        return _("There is no leader. No voter reaches a majority that would accept its log.");
    if (const std::vector<NodeId> candidates = LatestCandidates(cluster); !candidates.empty()) {
        if (!wording.names_candidates) return _("There is no leader. An election is in progress.");
        const Term term = cluster.server(candidates.front()).node().current_term();
        return FormatText(candidates.size() == 1
                              ? _("There is no leader. {servers} is a candidate in term {term}.")
                              : _("There is no leader. {servers} are candidates in term {term}."),
                          {{"servers", ListOfServers(candidates)}, {"term", term}});
    }
    if (!cluster.requests().empty() && cluster.requests().back().awaits_leader)
        return DescribeWaitForLeader(cluster.requests().back());
    const bool runs_timer = std::ranges::any_of(cluster.servers(), [&](const Server& server) {
        return IsRunning(sim, server.id()) && !server.timer_held() &&
               server.node().election_timer_runs();
    });
    return runs_timer && cluster.options().clock_mode != DriveMode::kManual
               ? _("There is no leader. Election timers are running.")
               : _("There is no leader.");
}

}  // namespace

LocalizedText DescribeState(const Cluster& cluster, StateWording wording) {
    if (cluster.is_draw_only()) return _("This state is only a drawing. It cannot be run.");
    std::vector<const Node*> leaders;
    for (const Server& server : cluster.servers()) {
        if (server.up() && server.node().role() == Role::kLeader) leaders.push_back(&server.node());
    }
    if (leaders.empty()) return StateWithoutLeader(cluster, wording);
    // An imported trace need not give terms, and nothing can be compared without them.
    if (std::ranges::count(leaders, Term{0}, &Node::current_term) > 0) {
        std::vector<NodeId> ids(leaders.size());
        std::ranges::transform(leaders, ids.begin(), &Node::id);
        return FormatText(ids.size() == 1 ? _("{servers} is the leader.", "situation")
                                          : _("{servers} each consider themselves the leader."),
                          {{"servers", ListOfServers(ids)}});
    }
    if (leaders.size() == 1) return StateOfOneLeader(cluster, *leaders.front(), wording);
    std::ranges::stable_sort(leaders, std::greater(), &Node::current_term);
    return StateOfLeaders(cluster, leaders, wording.hides_commands);
}

Index StrandedIndex(const Simulation& sim, const Node& leader) {
    const BugSet& bugs = leader.options().bugs;
    if (bugs.ChangesCommitQuorum() || bugs.Has(Bug::kMatchOwnLog, Bug::kMatchWhenSent)) return 0;
    const Index last_index = leader.log().last_index();
    // An unreachable voter counts for the entries that it has, because its reply may be in flight.
    const Index reachable_index = QuorumValue(leader.configuration(), [&](NodeId id) -> Index {
        if (!sim.servers.Has(id)) return 0;
        if (AreConnected(sim, leader.id(), id)) return last_index;
        return std::max(LastAgreement(sim, id, leader.id()),
                        AcknowledgedIndex(sim, leader.id(), id));
    });
    const Index index = std::max(reachable_index, leader.commit_index()) + 1;
    return index <= last_index ? index : 0;
}

LocalizedText DescribeWaitForLeader(const Request& request) {
    return FormatText(
        _("There is no leader. {client} will send its request as soon as one is elected."),
        {{"client", PrintClient(request.client)}});
}

LocalizedText DescribeWriteCount(const Cluster& cluster) {
    const sim::DurabilityMonitor& monitor = cluster.simulation().durability_monitor;
    const LocalizedText lost =
        FormatText(monitor.may_miss_more()       ? _("at least {n} missing from a leader")
                   : monitor.missing_count() > 0 ? _("{n} missing from a leader")
                                                 : _("none lost"),
                   {{"n", GroupDigits(monitor.missing_count())}});
    return FormatText(monitor.acknowledged_count() == 1
                          ? _("{n} write acknowledged, {lost}. Longest wait: {time}.")
                          : _("{n} writes acknowledged, {lost}. Longest wait: {time}."),
                      {{"n", GroupDigits(monitor.acknowledged_count())},
                       {"lost", lost},
                       {"time", DurationText(monitor.LongestWait(cluster.now()))}});
}

LocalizedText DescribeMissingWrites(const Cluster& cluster) {
    constexpr std::size_t kNamedMax = 4;
    const sim::DurabilityMonitor& monitor = cluster.simulation().durability_monitor;
    std::vector<LocalizedText> names;
    for (const sim::DurabilityMonitor::Write& write : monitor.recent_writes()) {
        if (write.is_missing)
            names.emplace_back(PrintEntryContent(std::get<LogCommand>(*write.payload).operation));
    }
    if (names.empty()) return {};
    const std::string leader = PrintServer(monitor.latest_leader());
    if (names.size() > kNamedMax) {
        return FormatText(_("The latest leader, {leader}, lacks acknowledged writes, such as "
                            "{first} and {last}."),
                          {{"leader", leader}, {"first", names.front()}, {"last", names.back()}});
    }
    return FormatText(
        names.size() == 1
            ? _("The latest leader, {leader}, lacks the acknowledged write {writes}.")
            : _("The latest leader, {leader}, lacks the acknowledged writes {writes}."),
        {{"leader", leader}, {"writes", JoinWithAnd(names)}});
}

}  // namespace raft::explain
