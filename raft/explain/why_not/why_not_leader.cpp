// Answers why a server has no vote, why there is no leader, and why no leader lasts.

#include <span>
#include <tuple>

#include "raft/explain/events/translator.h"
#include "raft/explain/why_not/why_not_analysis.h"

namespace raft::explain::why_not {

namespace {

constexpr RuleCitation kNeedsVotes{
    _("A majority is counted over all voters, including those that are down."), "§5.2", "§3.4"};
constexpr RuleCitation kNeedsTimeout{
    _("A voter starts an election only when its election timeout elapses."), "§5.2", "§3.4"};
constexpr RuleCitation kNeedsSilence{_("With pre-vote or CheckQuorum, a server that has recently "
                                       "heard from a leader does not help elect another."),
                                     "§6", "§4.2.3, §9.6"};
constexpr RuleCitation kNeedsDiskIdle{
    _("With \"leader-disk blocks\", a leader sends no further AppendEntries "
      "until its disk write has finished."),
    "", "§10.2.1"};
constexpr RuleCitation kNeedsTerm{_("A leader that sees a higher term steps down."), "§5.1",
                                  "§3.3"};

bool IsLeaderStickiness(VoteVerdict verdict) {
    return SpecOf(verdict).decision.rule == Rule::kStickiness;
}

FormatArg LogEnd(std::string_view name, EntryId id) {
    return {name, FormatText(_("(term {term}, index {index})"),
                             {{"term", id.term}, {"index", id.index}})};
}

// Whether a disk fault or a scheduled crash keeps this server from saving and sending a vote.
bool LosesVote(const Analysis& why, NodeId id) {
    const Server& server = why.cluster.server(id);
    return server.disk().condition() != DiskFault::kOk ||
           server.armed_crash_stage().value_or(Stage::kApply) != Stage::kApply;
}

// Sends the RequestVote to a copy of the voter and returns its decision.
VoteJudged SimulateVote(const Analysis& why, NodeId voter, NodeId candidate, Term term,
                        bool is_pre_vote) {
    if (!IsRunning(why.sim, voter)) return ByBallot(why, voter, candidate, term);
    Node copy = why.cluster.server(voter).NodeAt(why.cluster.now());
    copy.Step({candidate, voter, std::min(term, kNumberMax),
               RequestVote{why.NodeOf(candidate).log().last(), is_pre_vote}});
    Ready ready;
    copy.TakeReady(ready);
    for (const raft::NodeEvent& event : ready.events) {
        if (const auto* const judgement = std::get_if<VoteJudged>(&event)) return *judgement;
    }
    return {};  // It is the candidate itself.
}

// Asks for the pre-vote, if there is one, and then for the vote.
VoteJudged SimulateCampaign(const Analysis& why, NodeId voter, NodeId candidate, Term term) {
    if (why.options.node.prevote != PreVote::kOff) {
        const VoteJudged pre_vote = SimulateVote(why, voter, candidate, term, /*is_pre_vote=*/true);
        if (pre_vote.verdict != VoteVerdict::kGranted) return pre_vote;
    }
    return SimulateVote(why, voter, candidate, term, /*is_pre_vote=*/false);
}

// Asks for the vote in a future term, in which nobody has voted yet.
VoteJudged SimulateFutureVote(const Analysis& why, NodeId voter, NodeId candidate) {
    const Term term =
        std::max(why.NodeOf(voter).current_term(), why.NodeOf(candidate).current_term());
    return SimulateCampaign(why, voter, candidate, term + 1);
}

// Whether ask-a-majority keeps `id` from sending its RequestVote to this voter.
bool IsUnasked(const Analysis& why, NodeId voter, NodeId id) {
    const Configuration& configuration = why.NodeOf(id).configuration();
    if (!why.NodeOf(id).options().bugs.Has(Bug::kAskAMajority) || voter == id ||
        configuration.joint() || !configuration.IsVoter(id))
        return false;
    const auto preferred_count = std::ranges::count_if(
        configuration.voters, [&](NodeId other) { return other == id || other < voter; });
    return static_cast<std::size_t>(preferred_count) >= MajorityOf(configuration.voters.size());
}

// Returns the voters that `id` asks and whose votes it counts.
std::vector<NodeId> CountedVoters(const Analysis& why, NodeId id) {
    std::vector<NodeId> voters = VotersFor(why, id);
    std::erase_if(voters, [&](NodeId voter) { return IsUnasked(why, voter, id); });
    if (why.NodeOf(id).options().bugs.Has(Bug::kNoSelfVote)) std::erase(voters, id);
    return voters;
}

// Whether the voter's current vote is for this server, in this server's current term.
bool Granted(const Analysis& why, NodeId voter, NodeId id) {
    return why.NodeOf(voter).voted_for() == id &&
           why.NodeOf(voter).current_term() == why.NodeOf(id).current_term();
}

// Whether a changed rule leaves this candidate no election after its current one.
bool IsInLastElection(const Analysis& why, NodeId id) {
    const Node& node = why.NodeOf(id);
    return node.role() == Role::kCandidate && !node.election_timer_runs() &&
           node.options().bugs.Has(Bug::kFirstServerCampaigns, Bug::kCandidateWaits);
}

// Whether the candidate `id` has this vote, or the reply that grants it is on its way.
bool IsVoteSent(const Analysis& why, NodeId voter, NodeId id) {
    const Node& node = why.NodeOf(id);
    if (node.candidate_votes()->ResponseOf(voter) == VoteResponse::kYes) return true;
    return std::ranges::any_of(why.sim.network.InFlight(), [&](const InFlightMessage* one) {
        const Message& message = one->message;
        const auto* const reply = std::get_if<RequestVoteReply>(&message.body);
        return reply != nullptr && reply->vote_granted && !reply->is_pre_vote &&
               message.from == voter && message.to == id && message.term == node.current_term();
    });
}

// Whether the candidate `id` has this vote, or may get it without asking again.
bool IsVotePossible(const Analysis& why, NodeId voter, NodeId id) {
    if (IsVoteSent(why, voter, id)) return true;
    const Term term = why.NodeOf(id).current_term();
    if (!Granted(why, voter, id) && ByBallot(why, voter, id, term).verdict != VoteVerdict::kGranted)
        return false;
    const auto may_hold_message = [&](NodeId holder) {
        const Server& server = why.cluster.server(holder);
        return server.up() && (server.disk().has_pending_writes() || server.next_stage());
    };
    if (may_hold_message(id) || may_hold_message(voter)) return true;
    return std::ranges::any_of(why.sim.network.InFlight(), [&](const InFlightMessage* one) {
        const Message& message = one->message;
        return std::holds_alternative<RequestVote>(message.body) && message.from == id &&
               message.to == voter && message.term == term;
    });
}

bool MayWinLastElection(const Analysis& why, NodeId id) {
    return IsInLastElection(why, id) && HasQuorum(why, id, Need::kVote, [&](NodeId voter) {
               return IsVotePossible(why, voter, id);
           });
}

bool MayCampaign(const Analysis& why, NodeId id) {
    return why.NodeOf(id).election_timer_runs() || why.NodeOf(id).leading() != nullptr ||
           MayWinLastElection(why, id);
}

// Whether a changed rule keeps this server from starting the election that it needs to win.
bool IsPassiveVoter(const Analysis& why, NodeId id) {
    const Node& node = why.NodeOf(id);
    if (node.election_timer_runs() || node.leading() != nullptr || MayWinLastElection(why, id))
        return false;
    const BugSet& bugs = node.options().bugs;
    if (!node.configuration().IsVoter(id))
        return bugs.Has(Bug::kRemovedNeverCampaigns) && node.committed_configuration().IsVoter(id);
    return bugs.Has(Bug::kFirstServerCampaigns, Bug::kCandidateWaits);
}

bool CanWinNow(const Analysis& why, NodeId id) {
    return MayCampaign(why, id) && HasQuorum(why, id, Need::kVote, [&](NodeId voter) {
               return AreConnected(why.sim, id, voter) && LogSuffices(why.sim, voter, id);
           });
}

// Returns the leader whose heartbeats can reach `id` and reset its election timer, if any.
std::optional<NodeId> HeardLeader(const Analysis& why, NodeId id) {
    const auto leader = why.NodeOf(id).leader();
    const bool sends_heartbeats =
        leader && IsRunning(why.sim, *leader) && why.NodeOf(*leader).leading() != nullptr &&
        why.NodeOf(*leader).leading()->ProgressOf(id) != nullptr && Reaches(why.sim, *leader, id);
    if (!sends_heartbeats || HasShortTimeout(why.sim, id) ||
        why.options.BugsOn(id).Has(Bug::kIgnoreHeartbeats))
        return std::nullopt;
    const bool is_held =
        std::ranges::any_of(why.sim.network.hold_filters(), [&](const MessageFilter& hold) {
            return IsSubsetOf({MessageType::kAppendEntries, *leader, id}, hold);
        });
    const bool is_lost = why.sim.network.LossOf(*leader, id, why.options) == kRatioOne;
    const bool is_blocked =
        why.options.node.leader_disk_mode == LeaderDisk::kBlocks && WaitsForDisk(why.sim, *leader);
    return is_held || is_lost || is_blocked || why.cluster.server(*leader).timer_held()
               ? std::nullopt
               : leader;
}

// Reports why `voter` would refuse `candidate` in a new term. Leader stickiness is no obstacle
// once the leader's heartbeats have stopped.
void CheckFutureVote(Analysis& why, NodeId voter, NodeId candidate) {
    const VoteJudged vote = SimulateFutureVote(why, voter, candidate);
    const bool is_passing = IsLeaderStickiness(vote.verdict) &&
                            vote.verdict != VoteVerdict::kLeads && !HeardLeader(why, voter);
    if (is_passing && LogSuffices(why.sim, voter, candidate)) return;
    ReportVoteRejection(why, voter, vote);
}

void ReportFollowing(Analysis& why, NodeId id, NodeId leader) {
    why.AddObstacle(
        {kFollows, id, leader},
        _("{a} follows {b}, and does not time out while {b}'s heartbeats arrive in time."),
        {A(id), B(leader)});
}

// Returns the latest configuration in the logs that are at least as up-to-date as that of `id`,
// or null if `id` already uses its voters.
const Configuration* NewerConfiguration(const Analysis& why, NodeId id) {
    const Node& node = why.NodeOf(id);
    const Configuration* newest_configuration = &node.configuration();
    Index newest_index = node.configuration_index();
    for (const Server& server : why.cluster.servers()) {
        const Node& other = server.node();
        const Index index = other.configuration_index();
        if (other.log().last() < node.log().last() || index <= newest_index) continue;
        newest_index = index;
        newest_configuration = &other.configuration();
    }
    const Configuration& own_configuration = node.configuration();
    return newest_configuration->voters == own_configuration.voters &&
                   newest_configuration->outgoing_voters == own_configuration.outgoing_voters
               ? nullptr
               : newest_configuration;
}

// Whether `id` keeps raising its term for elections that it cannot win.
bool CampaignsInVain(const Analysis& why, NodeId id) {
    return IsRunning(why.sim, id) && why.NodeOf(id).election_timer_runs() &&
           !HeardLeader(why, id) && !why.cluster.server(id).timer_held() &&
           why.options.node.prevote == PreVote::kOff && !CanWinNow(why, id);
}

void CheckConfiguration(Analysis& why, NodeId id) {
    const Configuration* const newer_configuration = NewerConfiguration(why, id);
    if (newer_configuration == nullptr) return;
    const bool campaigns_in_vain = CampaignsInVain(why, id) && newer_configuration->IsVoter(id);
    why.AddObstacle({kOutdatedConfiguration, id},
                    campaigns_in_vain
                        ? _("{a} still uses the outdated configuration {old} instead of "
                            "{new}. It cannot win a new election now, and spends its vote on "
                            "itself in each one that it starts.")
                        : _("{a} still uses the outdated configuration {old} instead of "
                            "{new}."),
                    {A(id),
                     {"old", ConfigurationText(why.NodeOf(id).configuration())},
                     {"new", ConfigurationText(*newer_configuration)}});
}

// Names the servers whose outdated configurations make them compete with `id`, which the voters
// in `willing_voters` could elect.
void CheckRivals(Analysis& why, NodeId id, const std::vector<NodeId>& willing_voters) {
    const auto competes = [&](NodeId other) {
        return other != id && CampaignsInVain(why, other) &&
               NewerConfiguration(why, other) != nullptr;
    };
    const bool has_spare_votes = HasQuorum(why, id, Need::kVote, [&](NodeId voter) {
        return Contains(willing_voters, voter) && !competes(voter);
    });
    const bool elections_failing = why.sim.stall_detector.failed_election_count() >= 2;
    for (const Server& server : why.cluster.servers()) {
        const NodeId other = server.id();
        const bool vote_is_needed = !has_spare_votes && Contains(willing_voters, other);
        if ((vote_is_needed || (elections_failing && Reaches(why.sim, other, id))) &&
            competes(other))
            CheckConfiguration(why, other);
    }
}

// Lists the servers that could win an election, by their logs and links.
void RequireElectableServer(Analysis& why) {
    std::vector<NodeId> electable;
    bool is_majority_connected = false;
    for (const Server& server : why.cluster.servers()) {
        // The sentences below assume that any voter can win with a majority.
        if (HasChangedQuorum(why, server.id(), Need::kVote) || IsPassiveVoter(why, server.id()))
            return;
        if (CanWinNow(why, server.id())) electable.push_back(server.id());
        is_majority_connected |= ReachesMajority(why.sim, server.id());
    }
    why.AddPrecondition(
        electable.empty()
            ? _("A candidate must reach a majority that accepts its log.")
            : _("A candidate must reach a majority that accepts its log; these can: {servers}."),
        {{"servers", PrintSet(electable)}});
    if (!electable.empty()) return;
    why.AddObstacle({kNoCandidate},
                    is_majority_connected
                        ? _("No server can reach a majority that accepts its log.")
                        : _("No server can reach a majority."),
                    {});
}

void ExplainCandidacy(Analysis& why, NodeId id, bool must_be_this_server) {
    const Node& node = why.NodeOf(id);
    RequireCandidacy(why, id, must_be_this_server);
    CheckStopped(why, id);
    // Its requests wait until its own vote is on disk.
    if (node.leading() == nullptr) CheckDisk(why, id);
    if (IsInLastElection(why, id)) return;
    if (IsPassiveVoter(why, id))
        return CheckChangedRules(why, id,
                                 {Bug::kFirstServerCampaigns, Bug::kRemovedNeverCampaigns});
    // With this bug, no other server can campaign in place of this one.
    if (!must_be_this_server && !why.Met())
        CheckChangedRules(why, id, {Bug::kFirstServerCampaigns});
    if (node.role() == Role::kPreCandidate)
        why.AddObstacle({kTime, id}, _("{a} is still collecting pre-votes."), {A(id)});
    if (node.role() != Role::kFollower) return;
    if (!node.election_timer_runs()) {
        CheckConfiguration(why, id);
        return ReportNonVoter(why, id, id);
    }
    if (const auto leader = HeardLeader(why, id)) return ReportFollowing(why, id, *leader);
    if (!IsRunning(why.sim, id)) return;
    const Server& server = why.cluster.server(id);
    if (server.timer_held()) return CheckHeldTimer(why, id);
    const Micros now = why.cluster.now();
    const Micros due_at =  // A manual clock has only its local time.
        server.TimerDue(now).value_or(now + server.TimeUntilTimer(now).value_or(0));
    why.AddObstacle({kTime, id}, _("{a}'s election timer expires in {time}, unless it is reset."),
                    {A(id), Time("time", due_at - now)});
}

// Lists the votes of a candidate that will start no other election, and what blocks the rest.
void ExplainLastElection(Analysis& why, NodeId id) {
    const Term term = why.NodeOf(id).current_term();
    why.AddPrecondition(_("{a} needs votes from {majority}."),
                        {A(id), Quorum(why, id, Need::kVote)});
    std::vector<NodeId> unblocked_voters;
    std::vector<NodeId> voters_after_resume;  // A pause loses no message.
    for (const NodeId voter : CountedVoters(why, id)) {
        const std::size_t old_obstacle_count = why.obstacles().size();
        if (voter != id &&
            why.NodeOf(id).candidate_votes()->ResponseOf(voter) != VoteResponse::kYes) {
            CheckLink(why, id, voter, Need::kVote);
            CheckDisk(why, voter);
            ReportVoteRejection(why, voter,
                                SimulateVote(why, voter, id, term, /*is_pre_vote=*/false));
        }
        if (!IsVotePossible(why, voter, id)) continue;
        const auto added = std::span(why.obstacles()).subspan(old_obstacle_count);
        if (added.empty()) unblocked_voters.push_back(voter);
        if (std::ranges::all_of(added, [](const Obstacle& one) { return one.kind == kPaused; }))
            voters_after_resume.push_back(voter);
    }
    const bool needs_only_time = IsQuorum(why, id, Need::kVote, unblocked_voters);
    if (needs_only_time) why.obstacles().clear();
    why.preconditions.back().citation = {};
    std::vector<NodeId> votes;
    for (const NodeId voter : CountedVoters(why, id)) {
        if (why.NodeOf(id).candidate_votes()->ResponseOf(voter) == VoteResponse::kYes ||
            (Granted(why, voter, id) && IsVotePossible(why, voter, id))) {
            votes.push_back(voter);
        } else if (why.cluster.server(voter).up() && !Granted(why, voter, id) &&
                   ByBallot(why, voter, id, term).verdict == VoteVerdict::kGranted) {
            why.AddObstacle({kTime, voter, id}, _("{a} is allowed to vote for it, but has not."),
                            {A(voter)});
        }
    }
    if (!votes.empty()) {
        why.AddObstacle(
            {kTime, id}, _("{servers} voted for {candidate} in term {term}."),
            {{"servers", PrintSet(votes)}, {"candidate", PrintServer(id)}, {"term", term}});
    }
    if (needs_only_time) return;
    if (!IsQuorum(why, id, Need::kVote, voters_after_resume))
        CheckChangedRules(why, id, {Bug::kFirstServerCampaigns, Bug::kCandidateWaits});
    CheckChangedRules(why, id, {Bug::kNoSelfVote, Bug::kAskAMajority});
}

// Whether a term can travel from `from` to `to`, directly or through one other server.
bool Passes(const Analysis& why, NodeId from, NodeId to) {
    return std::ranges::any_of(why.cluster.servers(), [&](const Server& via) {
        return Reaches(why.sim, from, via.id()) && Reaches(why.sim, via.id(), to);
    });
}

// Whether an election of this server would bring a higher term to the leader.
bool Deposes(const Analysis& why, NodeId id, NodeId leader) {
    if (!MayCampaign(why, id)) return false;
    if (why.options.node.prevote != PreVote::kOff) {
        return VotersFor(why, id) != std::vector{id} &&
               HasQuorum(why, id, Need::kVote, [&](NodeId voter) {
                   return AreConnected(why.sim, id, voter) &&
                          SimulateFutureVote(why, voter, id).verdict == VoteVerdict::kGranted;
               });
    }
    return std::ranges::any_of(VotersFor(why, id), [&](NodeId voter) {
        return voter != id && Reaches(why.sim, id, voter) && Passes(why, voter, leader) &&
               !IsLeaderStickiness(SimulateFutureVote(why, voter, id).verdict);
    });
}

// Whether so many voters hear a leader that every pre-vote of this server fails.
bool IsStoppedByPreVote(const Analysis& why, NodeId id) {
    return why.options.node.prevote == PreVote::kOn &&
           !HasQuorum(why, id, Need::kVote, [&](NodeId voter) {
               return why.NodeOf(voter).leading() == nullptr && !HeardLeader(why, voter);
           });
}

}  // namespace

VoteJudged ByBallot(const Analysis& why, NodeId voter, NodeId candidate, Term term) {
    const Node& node = why.NodeOf(voter);
    Ballot ballot{node.current_term(), node.voted_for(), node.log().last()};
    if (term > ballot.current_term) ballot = {term, std::nullopt, ballot.last_log_id};
    const Candidacy candidacy{candidate, term, why.NodeOf(candidate).log().last()};
    return {candidacy, JudgeVote(ballot, candidacy, why.options.BugsOn(voter)), ballot};
}

void ReportVoteRejection(Analysis& why, NodeId voter, const VoteJudged& judgement) {
    using enum Bug;
    const bool has_changed_ballot = why.NodeOf(voter).options().bugs.Has(
        kStrictlyLongerLog, kLongerLogWins, kLastTermOnly, kLastTermAndLength, kVoteWithoutLogCheck,
        kVoteForAll, kUnrecordedVote);
    RuleCitation& citation = why.preconditions.back().citation;
    if (has_changed_ballot) citation = {};
    if (judgement.verdict == VoteVerdict::kGranted) return;
    const Candidacy& candidacy = judgement.candidacy;
    why.AddObstacle({kRefuses, voter, candidacy.candidate_id},
                    SpecOf(judgement.verdict).extras.why_not_text,
                    {A(voter),
                     B(candidacy.candidate_id),
                     {"term", judgement.voter_state.current_term},
                     {"asked", candidacy.term},
                     {"vote", PrintServer(judgement.voter_state.voted_for.value_or(voter))},
                     LogEnd("own", judgement.voter_state.last_log_id),
                     LogEnd("theirs", candidacy.last_log_id),
                     Time("ago", judgement.time_since_leader_contact),
                     Time("least", why.options.node.election_timeout_min)});
    if (IsLeaderStickiness(judgement.verdict)) {
        citation = kNeedsSilence;
    } else if (!has_changed_ballot) {
        citation = kNeedsBallot;
    }
    // Correct Raft would grant the vote in these two cases.
    const Ballot& ballot = judgement.voter_state;
    if (judgement.verdict == VoteVerdict::kLogBehind && candidacy.last_log_id >= ballot.last_log_id)
        CheckChangedRules(why, voter, {kStrictlyLongerLog, kLongerLogWins, kLastTermAndLength});
    if (judgement.verdict == VoteVerdict::kAlreadyVoted &&
        ballot.voted_for == candidacy.candidate_id)
        CheckChangedRules(why, voter, {kVoteOnce});
}

NodeId ExampleCandidate(const Analysis& why) {
    NodeId best{1};
    std::tuple<bool, bool, bool, bool, bool, bool, std::ptrdiff_t, Micros> best_rank{};
    for (const Server& server : why.cluster.servers()) {
        const NodeId id = server.id();
        const auto log_suffices = [&](NodeId voter) { return LogSuffices(why.sim, voter, id); };
        const auto can_vote = [&](NodeId voter) {
            return AreConnected(why.sim, id, voter) && log_suffices(voter) &&
                   !HasSlowDisk(why.sim, id) && !HasSlowDisk(why.sim, voter) &&
                   !LosesVote(why, id) && !LosesVote(why, voter);
        };
        const bool can_campaign = server.node().election_timer_runs() ||
                                  MayWinLastElection(why, id) ||
                                  (server.paused() && server.node().leading() != nullptr &&
                                   !SupersedingTerm(why.cluster, id));
        const std::tuple rank{can_campaign,
                              HasQuorum(why, id, Need::kVote, can_vote),
                              HasQuorum(why, id, Need::kVote, log_suffices),
                              IsRunning(why.sim, id),
                              !HeardLeader(why, id),
                              server.node().role() == Role::kCandidate,
                              std::ranges::count_if(VotersFor(why, id), can_vote),
                              -server.TimeUntilTimer(why.cluster.now()).value_or(0)};
        if (rank > best_rank) std::tie(best, best_rank) = std::pair(id, rank);
    }
    return best;
}

void ReportNonVoter(Analysis& why, NodeId id, NodeId observer) {
    const Configuration& configuration = why.NodeOf(observer).configuration();
    why.AddObstacle({kOutside, id, observer},
                    configuration.IsLearner(id)
                        ? _("{a} is only a learner in {b}'s configuration, {members}.")
                        : _("{a} is not in {b}'s configuration, {members}."),
                    {A(id), B(observer), {"members", ConfigurationText(configuration)}});
}

void RequireCandidacy(Analysis& why, NodeId id, bool must_be_this_server) {
    why.AddPrecondition(must_be_this_server
                            ? _("{a} must start an election.")
                            : _("For a server such as {a} to win, it must start an election."),
                        {A(id)}, kNeedsTimeout);
}

void CheckHeldTimer(Analysis& why, NodeId id) {
    if (!IsRunning(why.sim, id) || !why.cluster.server(id).timer_held()) return;
    why.AddObstacle({kHeld, id},
                    why.NodeOf(id).leading() != nullptr ? _("{a}'s heartbeat timer is held.")
                                                        : _("{a}'s election timer is held."),
                    {A(id)});
}

bool CheckReplaced(Analysis& why, NodeId id, Obstacle::Kind kind) {
    const auto term =
        why.NodeOf(id).leading() != nullptr ? SupersedingTerm(why.cluster, id) : std::nullopt;
    if (!term) return false;
    why.AddPrecondition(_("{a}, the leader of term {term}, must not have been replaced."),
                        {A(id), {"term", why.NodeOf(id).current_term()}}, kNeedsTerm);
    why.AddObstacle({kind, id}, _("A leader was elected in term {term}, which {a} does not know."),
                    {A(id), {"term", *term}});
    return true;
}

void ExplainElection(Analysis& why, NodeId id, bool must_be_this_server) {
    if (must_be_this_server) {
        why.needed_servers.insert(id);
    } else {
        RequireElectableServer(why);
    }
    if (must_be_this_server && CheckReplaced(why, id)) {
        CheckStopped(why, id);
        for (const NodeId voter : VotersFor(why, id)) {
            if (why.NodeOf(voter).current_term() > why.NodeOf(id).current_term())
                CheckLink(why, id, voter);
        }
        return;
    }
    const Node& node = why.NodeOf(id);
    if (node.leading() != nullptr) {
        why.AddPrecondition(_("To act as leader, {a} must be running."), {A(id)});
        CheckStopped(why, id);
        if (!why.Met()) return;
        why.DropIfMet();
        return RequireFollowers(why, id);
    }
    ExplainCandidacy(why, id, must_be_this_server);
    if (IsInLastElection(why, id)) return ExplainLastElection(why, id);
    if (!MayCampaign(why, id)) return;
    const RuleCitation rule = HasChangedQuorum(why, id, Need::kVote) ? RuleCitation{} : kNeedsVotes;
    why.AddPrecondition(_("{a} needs votes from {majority}."),
                        {A(id), Quorum(why, id, Need::kVote)}, rule);
    std::vector<NodeId> willing_voters;
    for (const NodeId voter : CountedVoters(why, id)) {
        const std::size_t old_obstacle_count = why.obstacles().size();
        CheckLink(why, id, voter, Need::kVote);
        if (voter != id) CheckDisk(why, voter);
        if (AreConnected(why.sim, id, voter) || !LogSuffices(why.sim, voter, id))
            CheckFutureVote(why, voter, id);
        if (why.obstacles().size() == old_obstacle_count) willing_voters.push_back(voter);
    }
    if (!IsQuorum(why, id, Need::kVote, willing_voters)) {
        why.preconditions.back().shortfall =
            FormatText(_("{a} can count only on the votes of {voters}, and needs {majority}."),
                       {A(id), {"voters", PrintSet(willing_voters)}, Quorum(why, id, Need::kVote)});
        CheckChangedRules(why, id, {Bug::kNoSelfVote, Bug::kAskAMajority});
        return CheckConfiguration(why, id);
    }
    // Faults are not obstacles if a majority is available despite them.
    why.obstacles().clear();
    why.preconditions.back().citation = rule;
    if (!IsRunning(why.sim, id) || HasSlowDisk(why.sim, id) || LosesVote(why, id))
        return why.DropIfMet();
    const auto* const votes = node.candidate_votes();
    why.AddObstacle({kTime, id},
                    _("Votes so far: {n}. In a new term, the servers {willing} could elect it."),
                    {{"n", votes == nullptr ? 0 : votes->granted_by.size()},
                     {"willing", PrintSet(willing_voters)}});
    if (node.role() != Role::kFollower) CheckHeldTimer(why, id);
    CheckRivals(why, id, willing_voters);
    const std::uint32_t failed_elections = why.sim.stall_detector.failed_election_count();
    if (failed_elections < 2 || RunningLeader(why.cluster)) return;
    CheckClock(why, id, /*check_too_slow=*/false);  // Its timer may expire before the votes arrive.
    CheckOwnTimeout(why, id);
    if (node.options().bugs.Has(Bug::kEqualTimeouts))  // The range below does not apply.
        return CheckChangedRules(why, id, {Bug::kEqualTimeouts});
    const Range timeout = why.ElectionTimeouts();
    const bool timeout_too_narrow = timeout.high - timeout.low < why.options.latency.high;
    why.AddObstacle(
        {timeout_too_narrow ? kSetting : kTime, id},
        _("At least {n} elections or pre-votes in a row have produced no leader so far; the "
          "election timeout is {timeout}."),
        {{"n", failed_elections}, {"timeout", PrintRange(timeout)}});
}

void ExplainVote(Analysis& why, NodeId voter, NodeId id) {
    const Node& node = why.NodeOf(id);
    why.needed_servers.insert(voter);
    ExplainCandidacy(why, id, true);
    if (node.leading() != nullptr && !Granted(why, voter, id)) {
        why.AddObstacle({kNotAsked, id},
                        _("{a} has already won term {term} and is no longer requesting votes."),
                        {A(id), {"term", node.current_term()}});
        CheckReplaced(why, id);
        return;
    }
    if (voter == id && node.role() != Role::kCandidate) return;  // It then votes for itself.
    why.AddPrecondition(_("Its RequestVote must reach {a}."), {A(voter)});
    if (!node.configuration().IsVoter(voter)) {
        CheckConfiguration(why, id);
        ReportNonVoter(why, voter, id);
    } else if (IsUnasked(why, voter, id) && !Granted(why, voter, id)) {
        return CheckChangedRules(why, id, {Bug::kAskAMajority});
    } else if (IsInLastElection(why, id) && !IsVotePossible(why, voter, id)) {
        CheckChangedRules(why, id, {Bug::kFirstServerCampaigns, Bug::kCandidateWaits});
    }
    const bool is_campaigning = node.role() >= Role::kCandidate;
    const bool vote_is_unsaved = is_campaigning && Granted(why, voter, id);
    if (!vote_is_unsaved) CheckLink(why, id, voter, Need::kVote);
    why.AddPrecondition(_("{a} must grant its vote."), {A(voter)}, kNeedsBallot);
    const bool is_pre_vote = !is_campaigning && why.options.node.prevote != PreVote::kOff;
    if (vote_is_unsaved) {
        why.AddObstacle({kTime, voter, id},
                        _("{a} has granted its vote, but has not persisted it yet."), {A(voter)});
    } else {
        const Term term = node.current_term();
        ReportVoteRejection(why, voter,
                            is_campaigning
                                ? SimulateVote(why, voter, id, term, /*is_pre_vote=*/false)
                                : SimulateCampaign(why, voter, id, term + 1));
    }
    if (voter != id) CheckDisk(why, voter);
    if (why.Met() && (!IsRunning(why.sim, voter) || LosesVote(why, voter))) {
        CheckStopped(why, voter);
    } else if (why.Met()) {
        why.AddObstacle(
            {kTime, voter, id},
            is_pre_vote ? _("{a} would vote for {b}, which first needs a majority of pre-votes.")
                        : _("{a} would vote for {b} if the RequestVote arrived now."),
            {A(voter), B(id)});
    }
    if (voter != id && CampaignsInVain(why, voter)) CheckConfiguration(why, voter);
    if (!is_campaigning && Granted(why, voter, id)) {
        why.AddObstacle({kTime, voter, id},
                        _("{a} voted for {b} in term {term}, but {b} is no longer a candidate in "
                          "that term."),
                        {A(voter), B(id), {"term", node.current_term()}});
    }
}

void RequireFollowers(Analysis& why, NodeId leader) {
    RequireQuorumContact(why, leader, kNeedsCopies, /*needs_disk_write=*/false);
    const Micros silence = why.sim.now - why.cluster.server(leader).HeardMajorityAt(why.sim.now);
    if (why.Met() && silence > why.options.node.election_timeout_max) {
        CheckHeldTimer(why, leader);
        why.AddObstacle({kTime, leader}, _("{a} has not heard from a majority for {time}."),
                        {A(leader), Time("time", silence)});
    }
    const bool followers_suffice = MajoritySatisfies(why.sim, leader, [&](NodeId id) {
        return id != leader && AreConnected(why.sim, leader, id);
    });
    if (why.options.node.check_quorum && !followers_suffice)
        CheckChangedRules(why, leader, {Bug::kCheckQuorumWithoutSelf});
    why.DropIfMet();
}

void ExplainLeaderTenure(Analysis& why, NodeId leader) {
    if (SupersedingTerm(why.cluster, leader)) return;
    RequireFollowers(why, leader);
    const Micros tenure = why.cluster.now() - why.sim.stall_detector.leader_since();
    if (tenure >= StableLeaderDuration(why.cluster)) return;
    why.AddPrecondition(_("{a} must remain leader for ten election timeouts, {time}."),
                        {A(leader), Time("time", StableLeaderDuration(why.cluster))});
    why.AddObstacle({kTime, leader}, _("{a} has been leader for {time} without a pause."),
                    {A(leader), Time("time", tenure)});
}

void ReportNoLeader(Analysis& why) {
    why.AddPrecondition(_("There must be a leader."), {});
    why.AddObstacle({kNoLeader}, _("No running server is a leader."), {});
}

std::optional<NodeId> RequireLeader(Analysis& why, NodeId preferred) {
    const auto leader = IsRunning(why.sim, preferred) && why.NodeOf(preferred).leading() != nullptr
                            ? preferred
                            : RunningLeader(why.cluster);
    if (leader) {
        const NodeId newest_leader = *RunningLeader(why.cluster);
        if (newest_leader == leader && CheckReplaced(why, newest_leader, kNoLeader)) {
            ExplainElection(why, ExampleCandidate(why), false);
            return leader;
        }
        why.needed_servers.insert(*leader);
        // A successor can reject only the requests that reach it.
        if (AreConnected(why.sim, *leader, newest_leader) || !CheckReplaced(why, *leader)) {
            why.AddPrecondition(
                newest_leader == leader
                    ? _("There must be a leader: {a}, in term {term}.")
                    : _("{a}, the leader of term {term}, must not have been replaced."),
                {A(*leader), {"term", why.NodeOf(*leader).current_term()}}, kNeedsTerm);
            CheckNewerTerm(why, newest_leader, *leader);
        }
        if (!why.Met()) CheckLink(why, *leader, newest_leader);
        if (why.options.node.leader_disk_mode == LeaderDisk::kBlocks &&
            WaitsForDisk(why.sim, *leader))
            RequireOwnDisk(why, *leader, kNeedsDiskIdle);
    } else {
        ReportNoLeader(why);
        ExplainElection(why, ExampleCandidate(why), false);
    }
    return leader;
}

bool CheckNewerTerm(Analysis& why, NodeId id, NodeId leader) {
    const Term term = why.NodeOf(id).current_term();
    if (term <= why.NodeOf(leader).current_term() ||
        why.options.BugsOn(id).Has(Bug::kObeyOldLeader))
        return false;
    why.AddObstacle({kNewerTerm, id, leader},
                    _("{a} is already in term {term}, and would reject {b}'s requests."),
                    {A(id), B(leader), {"term", term}});
    return true;
}

void ExplainTakeover(Analysis& why, NodeId leader) {
    if (why.options.node.check_quorum || ReachesMajority(why.sim, leader) ||
        RunningLeader(why.cluster) != leader)
        return;
    const NodeId successor = ExampleCandidate(why);
    if (!ReachesMajority(why.sim, successor) || !MayCampaign(why, successor)) return;
    why.AddPrecondition(
        _("Alternatively, a server that can reach a majority, such as {a}, must take over."),
        {A(successor)}, kNeedsTimeout);
    if (HeardLeader(why, successor) == leader) ReportFollowing(why, successor, leader);
    for (const NodeId voter : VotersFor(why, successor)) {
        if (voter != leader && AreConnected(why.sim, successor, voter))
            CheckFutureVote(why, voter, successor);
    }
    if (why.Met()) return why.DropIfMet();
    why.AddObstacle({kSetting}, _("Without CheckQuorum, {a} does not step down on its own."),
                    {A(leader)});
}

void ExplainDisruption(Analysis& why) {
    why.asks_for_stability = true;
    const auto current_leader = RunningLeader(why.cluster);
    const NodeId leader = current_leader ? *current_leader : ExampleCandidate(why);
    why.AddPrecondition(_("No server may depose the leader with a higher term."), {}, kNeedsTerm);
    const Micros min_timeout = why.options.node.election_timeout_min;
    if (why.options.node.heartbeat_interval + why.options.latency.high - why.options.latency.low >=
        min_timeout) {
        why.AddObstacle(
            {kSetting},
            _("Heartbeats are sent every {time} and take {way} to arrive, but a follower can "
              "time out after only {least}."),
            {Time("time", why.options.node.heartbeat_interval),
             {"way", PrintRange(why.options.latency)},
             Time("least", min_timeout)});
    }
    for (const Server& server : why.cluster.servers()) {
        const NodeId id = server.id();
        CheckClock(why, id, /*check_too_slow=*/id == leader);
        if (!current_leader || !IsStoppedByPreVote(why, id)) CheckOwnTimeout(why, id);
        if (id == leader || !IsRunning(why.sim, id) || !server.node().election_timer_runs())
            continue;
        const bool is_member = why.NodeOf(leader).configuration().IsMember(id);
        if (is_member && Reaches(why.sim, leader, id)) {
            if (current_leader && Reaches(why.sim, id, leader)) CheckNewerTerm(why, id, leader);
            if (Deposes(why, id, leader)) CheckDiverged(why, id, leader);
            if (Reaches(why.sim, id, leader) || Deposes(why, id, leader))
                CheckLink(why, leader, id);
        } else if (Deposes(why, id, leader)) {
            why.AddObstacle({kDisturbs, id, leader},
                            _("{a} gets no heartbeats from {b}, and its elections can raise the "
                              "term of other servers."),
                            {A(id), B(leader)});
            if (is_member) {
                CheckLink(why, leader, id);
            } else {
                ReportNonVoter(why, id, leader);
            }
            if (!is_member) CheckConfiguration(why, id);
        }
    }
    why.DropIfMet();  // The causes above are not all that can depose a leader.
}

}  // namespace raft::explain::why_not
