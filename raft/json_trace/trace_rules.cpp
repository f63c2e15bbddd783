// Follows each server through its lines, and accuses it only where the lines are a proof.
//
// The proofs assume that each line was once true of its server, with the values of the keys that it
// omits, that a server's lines are in order, and that restarts and changes of the members are
// shown. Any other line may be missing, and the lines of one server may lag behind another's.
#include "raft/json_trace/trace_rules.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "raft/explain/events/translator.h"
#include "raft/sim/given/given_state.h"

namespace raft::json_trace {

namespace {

using Campaign = std::pair<NodeId, Term>;

class RuleChecker {
  public:
    explicit RuleChecker(const TraceRun& run) : run_(run) {
        using enum TraceEventKind;
        for (const TraceEvent& event : run.events) {
            if (event.Is(kCampaigns, kWins)) campaigns_.emplace(event.server, event.term);
            if (event.Is(kAsksPreVote)) pre_votes_.emplace(event.server, event.term);
            if (event.Is(kWins)) wins_.emplace(event.server, event.term);
            if (event.Is(kCommits, kApplies, kRestores))
                committed_by_term_[event.term] =
                    std::max(committed_by_term_[event.term], event.index);
        }
        Index highest = 0;
        for (auto& [term, index] : committed_by_term_) index = highest = std::max(highest, index);
    }

    std::vector<RuleFinding> Check() && {
        auto message = run_.messages.begin();
        for (auto event = run_.events.begin(); event != run_.events.end(); ++event) {
            for (; message != run_.messages.end() && OrderOf(message->send_event) < OrderOf(*event);
                 ++message)
                AddMessage(*message);
            AddEvent(*event);
            const bool ends_line =
                event + 1 == run_.events.end() || OrderOf(event[1]) != OrderOf(*event);
            if (ends_line && event->reports_state) ReviewCommits(event->server);
        }
        for (; message != run_.messages.end(); ++message) AddMessage(*message);
        for (const Ballot& ballot : ballots_) CheckUpToDate(ballot);
        // These servers have no later line, so the trace's last word is that they lack the entry.
        for (const DoubtfulCommit& commit : doubtful_commits_) {
            if (commit.rule == TraceRule::kOwnTerm) ReportCommit(commit, commit.lacking, true);
        }
        std::vector<RuleFinding> findings;
        for (auto& [rule, finding] : findings_) findings.push_back(std::move(finding));
        return findings;
    }

  private:
    struct Vote {
        NodeId candidate{};
        int life = 0;
        bool is_certain = false;  // It is not a pre-vote.
        bool is_sent = false;
    };
    struct Server {
        int life = 0;  // The number of its restarts.
        Term term = 0;
        TraceEvent role{};        // Its last change of role or term.
        std::vector<Term> log{};  // The term of each entry; 0 if that is unknown.
        TraceEvent log_change{};  // The last one.
        EntryId last_before_change{};
        std::map<Term, Vote> votes{};
        Term sent_term = 0;   // The highest that a message is known to have carried.
        Term voted_term = 0;  // The highest in which another server has voted for it.
    };
    // A candidate's last entry is at most `last`.
    struct Request {
        EntryId last{};
        bool is_sent = false;
    };
    // A vote, with the voter's last entry on that line and on the line before.
    struct Ballot {
        TraceEvent event{};
        EntryId last{};
        EntryId previous_last{};
    };
    // A commit for which the lines so far show too few copies.
    struct DoubtfulCommit {
        TraceRule rule{};
        TraceEvent event{};
        EntryId entry{};
        std::size_t needed_count = 0;  // The rule is broken if so many servers did lack the entry.
        std::vector<NodeId> lacking{};
        std::set<NodeId> certainly_lacking{};
    };

    // If a term decreases without a restart, the lines may be from several tests, and prove
    // nothing.
    void Report(TraceRule rule, const TraceEvent& event, bool is_proven, LocalizedText text) {
        const RuleFinding finding{rule, event, std::move(text),
                                  is_proven && !run_.first_term_decrease};
        RuleFinding& first = findings_.try_emplace(rule, finding).first->second;
        if (std::pair(!finding.is_proven, OrderOf(event)) <
            std::pair(!first.is_proven, OrderOf(first.trace_event)))
            first = finding;
    }

    // Returns the last entry of a term before `newer_term`, or `unknown` if no line has shown it.
    static EntryId LastBefore(const Server& server, Term newer_term, EntryId unknown = {}) {
        Index index = server.log.size();
        while (index > 0 && server.log[index - 1] >= newer_term) --index;
        if (index == 0) return {};
        return server.log[index - 1] == 0 ? unknown : EntryId{server.log[index - 1], index};
    }

    static bool Lacks(const Server& server, EntryId entry) {
        if (entry.index > server.log.size()) return true;
        return server.log[entry.index - 1] != entry.term && server.log[entry.index - 1] != 0;
    }

    void AddEvent(const TraceEvent& event) {
        using enum TraceEventKind;
        Server& server = servers_[event.server];
        if (event.Is(kStarts, kStops)) {
            server.voted_term = 0;
            server.life += 1;
            // An election that nobody has heard of may be repeated, with another log.
            if (!requests_[{event.server, server.term}].is_sent)
                requests_.erase({event.server, server.term});
        } else if (server.voted_term > 0 && !event.follows_restart) {
            // A vote for it proves that it has sent a request. This line proves, unlike that of its
            // crash, which another process prints, that it did so before its next restart.
            AddRequest(event.server, std::exchange(server.voted_term, 0));
        }
        if (event.Is(kStarts, kStops, kFollows, kAsksPreVote, kCampaigns, kWins)) {
            if (event.follows_restart) CheckTermKept(event);
            server.term = event.term;
            server.role = event;
        }
        if (event.Is(kChangesLog)) {
            server.log_change = event;
            server.last_before_change = LastBefore(server, kNumberMax);
            server.log.resize(event.index - 1);
            for (const Entry& entry : event.entries) server.log.push_back(entry.term);
        }
        // The entries of earlier terms do not change while a server campaigns or leads. The maximum
        // covers a log that is reported after the role.
        if (server.role.Is(kCampaigns, kWins) && server.role.reports_state &&
            event.Is(kCampaigns, kWins, kChangesLog)) {
            Request& request = requests_[{event.server, server.term}];
            request.last = std::max(request.last, LastBefore(server, server.term, {kNumberMax, 0}));
            request.is_sent = request.is_sent || event.Is(kWins);
        }
        if (event.Is(kVotes)) AddVote(event);
        if (event.Is(kCommits)) CheckCommit(event);
    }

    void AddRequest(NodeId id, Term term) {
        Server& server = servers_[id];
        server.sent_term = std::max(server.sent_term, term);
        if (const auto request = requests_.find({id, term}); request != requests_.end())
            request->second.is_sent = true;
        if (const auto vote = server.votes.find(term);
            vote != server.votes.end() && vote->second.candidate == id)
            vote->second.is_sent = true;
    }

    void AddMessage(const TraceMessage& message) {
        const TraceEvent& sent = message.send_event;
        Server& server = servers_[sent.server];
        // These carry a term that their sender need not have.
        if (message.type == MessageType::kPreVote || message.type == MessageType::kPreVoteReply)
            return;
        server.sent_term = std::max(server.sent_term, sent.term);
        if (message.type == MessageType::kRequestVote) AddRequest(sent.server, sent.term);
        if (message.type != MessageType::kRequestVoteReply || message.success == false) return;
        // A default term may be outdated, so such a reply only confirms a vote that is known.
        if (message.has_term) CheckVote(sent, true);
        const auto vote = server.votes.find(sent.term);
        if (vote != server.votes.end() && vote->second.candidate == sent.peer)
            vote->second.is_sent = true;
    }

    // ---- Terms and votes ----

    // A term never decreases, and must be durable before a message carries it. So a lower term
    // after the restart is a breach, whatever is missing between the two lines. A term that was
    // only in memory may be lost.
    void CheckTermKept(const TraceEvent& event) {
        Server& server = servers_[event.server];
        const bool was_sent = event.term < server.sent_term;
        if (!was_sent && event.term >= server.term) return;
        Report(TraceRule::kPersistence, event, was_sent,
               FormatText(was_sent ? _("{server} restarted in term {term}, after it had sent a "
                                       "message of term {old}")
                                   : _("{server} restarted in term {term}, after it had been in "
                                       "term {old}; no line shows that it had sent that term"),
                          {{"server", PrintServer(event.server)},
                           {"term", event.term},
                           {"old", was_sent ? server.sent_term : server.term}}));
        std::erase_if(server.votes, [&](const auto& vote) {
            return vote.first > event.term && !vote.second.is_sent;
        });
    }

    // Some libraries keep pre-votes in votedFor, so a vote is certain only if its candidate has
    // campaigned in that term, and has not asked for pre-votes in it.
    void AddVote(const TraceEvent& event) {
        const bool has_campaigned = campaigns_.contains({event.peer, event.term});
        const bool has_asked_pre_vote = pre_votes_.contains({event.peer, event.term});
        if (has_asked_pre_vote && !has_campaigned) return;
        CheckVote(event, event.peer == kNobody || (has_campaigned && !has_asked_pre_vote));
        if (!has_campaigned || event.peer == event.server || event.follows_restart) return;
        if (run_.has_one_clock && !has_asked_pre_vote)
            servers_[event.peer].voted_term = std::max(servers_[event.peer].voted_term, event.term);
        const Server& voter = servers_[event.server];
        const EntryId last = LastBefore(voter, kNumberMax);
        ballots_.push_back(
            {event, last,
             OrderOf(voter.log_change) == OrderOf(event) ? voter.last_before_change : last});
    }

    // Both votes are the server's own statements about one term, so no other line can excuse them.
    // Only a restart can, and only if the first vote was never sent.
    void CheckVote(const TraceEvent& event, bool is_certain) {
        Server& server = servers_[event.server];
        const Vote vote{event.peer, server.life, is_certain};
        if (event.peer == kNobody && (!event.follows_restart || !server.votes.contains(event.term)))
            return;
        Vote& old = server.votes.try_emplace(event.term, vote).first->second;
        if (old.candidate == event.peer) {
            old.is_certain = old.is_certain || is_certain;
            return;
        }
        const bool is_binding = old.is_sent || (old.is_certain && old.life == server.life);
        Report(event.follows_restart ? TraceRule::kPersistence : TraceRule::kOneVote, event,
               is_certain && is_binding,
               FormatText(!event.follows_restart
                              ? _("{server} voted for {old} and then for {peer} in term {term}")
                          : old.is_sent ? _("{server} restarted without its vote for {old} in term "
                                            "{term}, which it had sent")
                                        : _("{server} restarted without its vote for {old} in term "
                                            "{term}; no line shows that it had sent that vote"),
                          {{"server", PrintServer(event.server)},
                           {"old", PrintServer(old.candidate)},
                           {"peer", PrintServer(event.peer)},
                           {"term", event.term}}));
        old = vote;
        if (event.peer == kNobody) server.votes.erase(event.term);
    }

    // The voter's line may be later than its vote, but in between, only the leader of that term can
    // have changed its log. If that is the candidate, a changed log is a prefix of the candidate's,
    // so a more up-to-date one that ends in an earlier term was there at the vote. If another
    // server may have led, the log on the line before makes the breach likely, but does not prove
    // it.
    void CheckUpToDate(const Ballot& ballot) {
        const TraceEvent& event = ballot.event;
        const Campaign campaign{event.peer, event.term};
        const auto request = requests_.find(campaign);
        if (request == requests_.end() || ballot.last.term >= event.term) return;
        const EntryId theirs = request->second.last;
        const bool has_won = wins_.contains(campaign);
        if (ballot.last <= theirs || (!has_won && ballot.previous_last <= theirs)) return;
        Report(TraceRule::kUpToDate, event, has_won && !pre_votes_.contains(campaign),
               FormatText(
                   _("{server}, with {log}, voted in term {term} for {peer}, which had {theirs}"),
                   {{"server", PrintServer(event.server)},
                    {"log", sim::DescribeLogEnd(ballot.last)},
                    {"term", event.term},
                    {"peer", PrintServer(event.peer)},
                    {"theirs", sim::DescribeLogEnd(theirs)}}));
    }

    // ---- Commits ----

    // A server that was already leader on an earlier line has raised its commitIndex by counting,
    // as it hears from no other leader. Every value that it sets is then subject to both rules,
    // whichever values in between are missing. An index that is known to be committed is exempt; a
    // report from an earlier term counts even if it comes later in the trace.
    void CheckCommit(const TraceEvent& event) {
        const Server& leader = servers_[event.server];
        const auto this_term = committed_by_term_.find(event.term);
        const Index known =
            std::max(highest_commit_,
                     this_term == committed_by_term_.begin() ? 0 : std::prev(this_term)->second);
        highest_commit_ = std::max(highest_commit_, event.index);
        if (!leader.role.Is(TraceEventKind::kWins) || OrderOf(leader.role) == OrderOf(event) ||
            event.index <= known || event.index > leader.log.size() ||
            leader.log[event.index - 1] == 0)
            return;
        const EntryId entry{leader.log[event.index - 1], event.index};
        const std::size_t member_count = run_.members.size();
        DoubtfulCommit commit{TraceRule::kOwnTerm, event, entry, 1};
        if (entry.term >= event.term)
            commit = {TraceRule::kMajority, event, entry, member_count - member_count / 2};
        for (const NodeId id : run_.members) servers_.try_emplace(id);
        for (const auto& [id, server] : servers_) {
            if (Lacks(server, entry)) commit.lacking.push_back(id);
        }
        if (commit.needed_count == 0 || commit.lacking.size() < commit.needed_count) return;
        ReportCommit(commit, commit.lacking, false);
        constexpr std::size_t kDoubtfulCommitsMax = 100;
        if (!run_.may_miscount && doubtful_commits_.size() < kDoubtfulCommitsMax)
            doubtful_commits_.push_back(std::move(commit));
    }

    // A server may have stored the entry before a line shows it. For a majority, only a line of a
    // later term that lacks it is a proof: the server no longer acknowledges that leader, and would
    // have kept a committed entry. For "all servers store it", the server's next line is enough.
    void ReviewCommits(NodeId id) {
        const Server& server = servers_[id];
        std::erase_if(doubtful_commits_, [&](DoubtfulCommit& commit) {
            if (std::ranges::count(commit.lacking, id) == 0 ||
                commit.certainly_lacking.contains(id))
                return false;
            if (!Lacks(server, commit.entry)) {
                std::erase(commit.lacking, id);
            } else if (commit.rule == TraceRule::kOwnTerm || server.term > commit.event.term) {
                commit.certainly_lacking.insert(id);
            }
            const std::set<NodeId>& certain = commit.certainly_lacking;
            if (certain.size() == commit.needed_count)
                ReportCommit(commit, {certain.begin(), certain.end()}, true);
            return certain.size() == commit.needed_count ||
                   commit.lacking.size() < commit.needed_count;
        });
    }

    void ReportCommit(const DoubtfulCommit& commit, const std::vector<NodeId>& lacking,
                      bool is_proven) {
        std::vector<LocalizedText>
            names;  // A range such as "S1 to S3" would not fit the trace's names.
        for (const NodeId id : lacking) names.emplace_back(PrintServer(id));
        Report(commit.rule, commit.event, is_proven,
               FormatText(commit.rule == TraceRule::kOwnTerm
                              ? _("{server}, the leader of term {term}, committed entry {index} of "
                                  "the earlier term {old}, which no line showed on {lacking}")
                              : _("{server}, the leader of term {term}, committed entry {index}, "
                                  "which no line showed on {lacking}"),
                          {{"server", PrintServer(commit.event.server)},
                           {"term", commit.event.term},
                           {"index", commit.entry.index},
                           {"old", commit.entry.term},
                           {"lacking", explain::JoinWithAnd(names)}}));
    }

    const TraceRun& run_;
    // These four are about the whole run.
    std::set<Campaign> campaigns_{};
    std::set<Campaign> pre_votes_{};  // With the currentTerm of the server that asks.
    std::set<Campaign> wins_{};
    std::map<Term, Index> committed_by_term_{};  // The highest reported in that term or before.

    std::map<NodeId, Server> servers_{};
    std::map<Campaign, Request> requests_{};
    std::vector<Ballot> ballots_{};
    Index highest_commit_ = 0;
    std::vector<DoubtfulCommit> doubtful_commits_{};
    std::map<TraceRule, RuleFinding> findings_{};
};

}  // namespace

std::vector<RuleFinding> CheckRules(const TraceRun& run) {
    return RuleChecker(run).Check();
}

}  // namespace raft::json_trace
