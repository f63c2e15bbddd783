// Stages each term on a real cluster, and records the commands.
//
// All timers are held, so nothing happens unless the script causes it. Messages that the history
// has no use for are held, and dropped at the end of their term.

#include "raft/verify/reconstruct/story_writer.h"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <utility>
#include <variant>

#include "raft/explain/events/translator.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/history/script_runner.h"
#include "raft/sim/script/script.h"
#include "raft/verify/reconstruct/state_table.h"

namespace raft::verify {

namespace {

using sim::GivenServer;
using Slots = std::vector<std::size_t>;  // Servers, numbered from 0.

std::string SlotName(std::size_t server) {
    return "S" + std::to_string(server + 1);
}

std::string LinkFilter(const char* type, std::size_t from, std::size_t to) {
    return std::string(type) + " " + SlotName(from) + " -> " + SlotName(to);
}

LocalizedText SlotList(const Slots& servers) {
    std::vector<NodeId> ids;
    for (const std::size_t server : servers)
        ids.push_back(NodeId{static_cast<std::uint32_t>(server + 1)});
    return explain::NamesOfServers(ids);
}

// The terms of the first `length` entries, as in "[1 1 2]".
std::string TermList(const Log& log, Index length) {
    std::string terms;
    for (Index index = 1; index <= length; ++index)
        terms += (index == 1 ? "" : " ") + std::to_string(log.TermAt(index).value_or(0));
    return "[" + terms + "]";
}

Index SharedLength(const Log& a, const Log& b) {
    Index length = std::min(a.last_index(), b.last_index());
    while (a.TermAt(length) != b.TermAt(length)) --length;
    return length;
}

bool ShowsGoal(const sim::Cluster& cluster, std::span<const GivenServer> goal) {
    return cluster.violations().empty() && std::ranges::all_of(goal, [&](const GivenServer& given) {
               const Node& node = cluster.server(given.server).node();
               const Entries log = node.log().Slice(1, node.log().last_index());
               const auto is_same = [](const Entry& actual, const Entry& wanted) {
                   return actual.term == wanted.term &&
                          (wanted.command() == nullptr ||
                           actual.command()->operation == wanted.command()->operation);
               };
               return std::ranges::equal(log, given.log, is_same) &&
                      (!given.has_term() || node.current_term() == given.term) &&
                      (!given.has_vote() || node.voted_for() == given.vote) &&
                      (!given.has_commit() || node.commit_index() == given.commit) &&
                      (!given.has_role() || node.role() == given.role);
           });
}

// The reader gets the text of a story, so that is what must end as planned.
bool Replays(const Story& story, const std::function<bool(const sim::Cluster&)>& is_as_planned) {
    auto script = sim::ParseScript(story.commands);
    if (!std::holds_alternative<sim::Script>(script)) return false;
    sim::History replay;
    sim::ScriptRunner runner(std::get<sim::Script>(std::move(script)));
    while (!runner.finished(replay) && !runner.problem()) {
        runner.RunSlice(replay);
        replay.ClearEvents();
    }
    return !runner.problem() && is_as_planned(replay.cluster());
}

// Writes one story. It steers the cluster towards the fields that `goal` states.
class StoryWriter {
  public:
    StoryWriter(std::span<const GivenServer> goal, std::span<const std::string> names)
        : goal_(goal), names_(names), has_ended_(goal.size()) {
        cluster_.SetRecording(false);
        for (std::size_t server = 0; server < goal.size(); ++server) all_.push_back(server);
    }

    // With `resets_commits`, a candidate restarts to forget a commitIndex that the goal may lack.
    std::optional<Story> History(std::span<const TermPlan> history, bool resets_commits) {
        resets_commits_ = resets_commits;
        for (const GivenServer& given : goal_) {
            for (Index index = 1; index <= given.last_index(); ++index) {
                if (const LogCommand* const command = given.At(index)->command())
                    operations_[{given.At(index)->term, index}] = command->operation;
            }
        }
        shows_commands_ = !operations_.empty();
        shows_commits_ = has_commit_goals();
        Begin(_("How this state arose"));
        DrawGoal();
        SetUp();
        Slide(_("The start"));
        Tell(
            _("All logs are empty. In this history, a new leader appends no no-op entry, and a "
              "log changes only as the captions say. Other entries that are sent get lost."));
        Play(history);
        ResetVolatileState();
        if (!ShowsGoal(cluster_, goal_)) return std::nullopt;
        story_.end = verify::StatesOf(cluster_);
        for (const GivenServer& given : goal_) {
            if (!given.is_down) continue;
            Do("crash " + PrintServer(given.server));
            Tell(_("{server} crashes."), {{"server", PrintServer(given.server)}});
        }
        Tell(_("The cluster is now in the given state."));
        return End();
    }

    std::optional<Story> Future(std::span<const GivenServer> table, std::span<const TermPlan> terms,
                                const LocalizedText& outcome) {
        Begin(_("What can happen next"));
        SetUp();
        for (GivenServer given : table) {
            if (given.role == Role::kPreCandidate) given.role = Role::kFollower;
            Do(sim::Print(sim::SetInitialState{given}));
        }
        Slide(_("What can happen next"));
        Tell(_("This run starts from the table, and {outcome}."), {{"outcome", outcome}});
        TellOfCrashed(table, _("{server} has restarted first."));
        Play(terms);
        Tell(_("This run thus {outcome}."), {{"outcome", outcome}});
        return End();
    }

  private:
    // ---- The script ----

    [[nodiscard]] const Node& node(std::size_t server) const {
        return cluster_.servers()[server].node();
    }

    void Do(const std::string& line) {
        if (is_step_over_) Say();
        const auto parsed = sim::ParseLine(line);
        const sim::Command* const command = std::get_if<sim::Command>(&*parsed);
        has_failed_ = has_failed_ || command == nullptr || !cluster_.Do(*command).ok();
        story_.commands += line + "\n";
    }

    void Hold(const std::string& filter) {
        if (holds_.insert(filter).second) Do("hold " + filter);
    }

    void Release(const std::string& filter) {
        if (holds_.erase(filter) > 0) Do("release " + filter);
    }

    // Runs until only held messages are left, and at least for `minimum`.
    void Settle(Micros minimum = 0) {
        const Micros start = cluster_.now();
        cluster_.RunUntil(start + minimum);
        const auto is_busy = [&] {
            return std::ranges::any_of(cluster_.network().InFlight(),
                                       [](const auto* message) { return !message->held; }) ||
                   std::ranges::any_of(all_, [&](std::size_t server) {
                       return cluster_.servers()[server].disk().has_pending_writes() &&
                              server != slow_disk_;
                   });
        };
        while (is_busy()) cluster_.RunUntil(cluster_.now() + kMillisecond);
        if (cluster_.now() > start)
            story_.commands += "run " + sim::PrintDuration(cluster_.now() - start) + "\n";
    }

    // The oldest message of type `Body` on a link, or null.
    template <class Body>
    [[nodiscard]] const Body* InFlight(std::size_t from, std::size_t to) const {
        for (const sim::InFlightMessage* const in_flight : cluster_.network().InFlight()) {
            const Message& message = in_flight->message;
            const Body* const body = std::get_if<Body>(&message.body);
            if (body && message.from == goal_[from].server && message.to == goal_[to].server)
                return body;
        }
        return nullptr;
    }

    // Adds a sentence to the next caption.
    void Tell(const MsgId& sentence, FormatArgs args = {}) {
        const LocalizedText text = FormatText(sentence, args);
        caption_ = caption_.empty()
                       ? text
                       : FormatText(_("{first} {second}"), {{"first", caption_}, {"second", text}});
    }

    void Say() {
        is_step_over_ = false;
        if (caption_.empty()) return;
        story_.commands += "say " + sim::PrintPhrase(InEveryLanguage(caption_)) + "\n";
        story_.steps.push_back(std::exchange(caption_, {}));
    }

    void Slide(const LocalizedText& title) {
        Do("slide " + sim::PrintPhrase(InEveryLanguage(title)));
        Do(shows_commits_ ? "show logs terms commit" : "show logs terms");
    }

    void EndStep() {
        Settle();
        if (!cluster_.network().empty()) Do("drop all");
        if (!std::exchange(holds_, {}).empty()) Do("release");
        is_step_over_ = true;
    }

    // ---- The parts of a story ----

    void Begin(const MsgId& title) {
        std::string& header = story_.header;
        header = std::string("# title: ") + title.english() + "\n";
        for (std::size_t i = 1; i < Languages().size(); ++i) {
            header.append("# title-").append(Languages()[i]).append(": ");
            header.append(title.In(static_cast<Language>(i))).append("\n");
        }
        header += "# view: logs\n# example: yes\n";
        BeginCluster();
    }

    void BeginCluster() {
        Do("cluster " + std::to_string(goal_.size()));
        for (std::size_t server = 0; server < std::min(names_.size(), goal_.size()); ++server) {
            if (!names_[server].empty() && names_[server] != SlotName(server))
                Do("name " + SlotName(server) + " " + sim::Quote(names_[server]));
        }
    }

    // Tells `text` about each server that is down in `table`, which the picture does not show.
    void TellOfCrashed(std::span<const GivenServer> table, const MsgId& text) {
        for (const GivenServer& given : table) {
            if (given.is_down) Tell(text, {{"server", PrintServer(given.server)}});
        }
    }

    void DrawGoal() {
        for (const GivenServer& given : goal_) Do(sim::Print(sim::SetInitialState{given, true}));
        if (!shows_commands_) Do("hide commands");
        Slide(_("The goal"));
        TellOfCrashed(goal_, _("In this state, {server} is down."));
        Tell(_("How can this state arise? Here is one history, term by term."));
        if (!std::ranges::all_of(goal_, &GivenServer::has_term))
            Tell(_("A currentTerm that was not given may turn out differently."));
        Say();
        BeginCluster();
    }

    void SetUp() {
        for (const char* const line :
             {"set error-at-step-down on", "set latency 5ms", "hold timers"})
            Do(line);
        if (!shows_commands_) Do("hide commands");
    }

    void Play(std::span<const TermPlan> terms) {
        Say();
        story_.steps.clear();
        for (const TermPlan& plan : terms) {
            plan_ = &plan;
            if (plan.term > 0 && !has_failed_) PlayTerm();
            for (const std::size_t server : all_) {
                if (plan.parts[server].is_last_term) has_ended_[server] = 1;
            }
        }
    }

    std::optional<Story> End() {
        is_step_over_ = false;
        for (const std::size_t server : all_) {
            const Log& log = node(server).log();
            Do("expect log " + SlotName(server) + " " + TermList(log, log.last_index()));
        }
        Say();
        if (has_failed_) return std::nullopt;
        story_.commands += "pause-here\n";
        return story_;
    }

    // ---- Changes of role ----

    // Whether `server` has its final commitIndex, which a restart would lose.
    [[nodiscard]] bool HasFinalCommit(std::size_t server) const {
        return goal_[server].commit > 0 && node(server).commit_index() == goal_[server].commit;
    }

    [[nodiscard]] bool has_commit_goals() const {
        return std::ranges::any_of(goal_, &GivenServer::has_commit);
    }

    void Restart(std::size_t server) {
        Do("crash " + SlotName(server));
        Do("restart " + SlotName(server));
    }

    // Makes a leader a follower of the same term.
    void StepDown(std::size_t server) {
        const std::string name = SlotName(server);
        if (node(server).role() != Role::kLeader) return;
        if (!HasFinalCommit(server)) {
            Restart(server);
            return Tell(_("{server} crashes and restarts."), {{"server", name}});
        }
        Hold(name + " ->");
        for (const std::string& line :
             {std::string("set checkquorum on"), "release leader timers " + name,
              "run until " + name + " follower", "hold leader timers " + name,
              std::string("set checkquorum off"), "drop AppendEntries " + name + " -> all"})
            Do(line);
        Release(name + " ->");
        Tell(_("{server} hears from no majority and steps down (CheckQuorum)."),
             {{"server", name}});
    }

    // Brings `server` to the term before this one, from which it can campaign.
    void PrepareToCampaign(std::size_t server) {
        const std::string name = SlotName(server);
        StepDown(server);
        const auto is_below = [&](const GivenServer& given) {
            return given.has_commit() && given.commit < node(server).commit_index();
        };
        if (resets_commits_ && std::ranges::any_of(goal_, is_below) && !HasFinalCommit(server)) {
            Restart(server);
            Tell(_("{server} crashes and restarts."), {{"server", name}});
        }
        if (node(server).current_term() + 1 >= plan_->term) return;
        Hold("RequestVote " + name + " ->");
        while (node(server).current_term() + 1 < plan_->term && !has_failed_) {
            Do("timeout " + name);
            Do("run 1ms");
            if (node(server).role() == Role::kLeader) Restart(server);
        }
        Do("drop all");
        Release("RequestVote " + name + " ->");
        Tell(goal_.size() == 1
                 ? _("{server} elects itself and restarts until it has reached term {term}.")
                 : _("{server} times out until it has reached term {term}, but its requests for "
                     "votes are lost."),
             {{"server", name}, {"term", plan_->term - 1}});
        Say();
    }

    // Gives the servers the roles and commit indexes that only a restart or a timeout produces.
    void ResetVolatileState() {
        for (const std::size_t server : all_) {
            const GivenServer& given = goal_[server];
            const Role role = node(server).role();
            const bool must_follow = given.has_role() && given.role != role;
            if (must_follow && role == Role::kLeader) {
                StepDown(server);
            } else if ((must_follow && given.role == Role::kFollower) ||
                       (given.stated.commit && given.commit == 0 &&
                        node(server).commit_index() > 0)) {
                Restart(server);
                Tell(_("{server} crashes and restarts."), {{"server", SlotName(server)}});
            }
            if (given.role != Role::kPreCandidate) continue;
            Do("set prevote on");
            Hold("PreVote");
            Do("timeout " + SlotName(server));
            Tell(_("{server} times out and asks for pre-votes."), {{"server", SlotName(server)}});
        }
        EndStep();
    }

    // ---- Elections ----

    [[nodiscard]] bool Ends(std::size_t server) const { return plan_->parts[server].is_last_term; }

    // Whether the goal prescribes the vote of `server` in this term, and it has not voted yet.
    [[nodiscard]] bool HasOpenVote(std::size_t server) const {
        return Ends(server) && goal_[server].has_vote() &&
               (node(server).current_term() < plan_->term || !node(server).voted_for());
    }

    // The candidates of this term that do not win it.
    [[nodiscard]] Slots Losers() const {
        std::set<std::size_t> losers;
        for (const std::size_t server : all_) {
            if (Ends(server) && goal_[server].role == Role::kCandidate) losers.insert(server);
            if (Ends(server) && goal_[server].vote) losers.insert(Number(*goal_[server].vote) - 1);
        }
        if (plan_->leader) losers.erase(*plan_->leader);
        const bool has_ending = std::ranges::any_of(plan_->parts, &TermPlan::Part::is_last_term);
        for (const std::size_t server : all_) {
            if (has_ending && losers.empty() && !plan_->leader && has_ended_[server] == 0 &&
                !HasOpenVote(server))
                losers.insert(server);
        }
        return {losers.begin(), losers.end()};
    }

    // Delivers each held RequestVote whose outcome is now the one in the goal.
    void DeliverVoteRequests(const Slots& candidates) {
        for (const std::size_t candidate : candidates) {
            Slots voters;
            for (const std::size_t server : all_) {
                const auto* const request = InFlight<RequestVote>(candidate, server);
                if (request == nullptr || !Ends(server)) continue;
                const bool grants = node(server).log().last() <= request->last_log;
                const bool needs_term = node(server).current_term() < plan_->term && !plan_->leader;
                const bool is_wanted = goal_[server].vote == goal_[candidate].server
                                           ? grants
                                           : needs_term && !(grants && goal_[server].has_vote());
                if (!is_wanted) continue;
                Do("deliver " + LinkFilter("RequestVote", candidate, server));
                if (grants) voters.push_back(server);
            }
            if (voters.empty()) continue;
            Tell(_("{server} is granted a vote by {voters}."),
                 {{"server", SlotName(candidate)}, {"voters", SlotList(voters)}});
        }
    }

    // Tells `server` of this term without a vote or a leader, through a rejected pre-vote.
    void AnnounceTerm(std::size_t server, std::size_t candidate) {
        StepDown(server);
        Do("set prevote on");
        Hold("PreVote");
        Do("timeout " + SlotName(server));
        Do("deliver " + LinkFilter("PreVote", server, candidate));
        Settle();
        Do("set prevote off");
        Tell(_("{server} learns of the term when {other} rejects its pre-vote."),
             {{"server", SlotName(server)}, {"other", SlotName(candidate)}});
    }

    // Says which servers have refused their votes because of their logs, and why.
    void TellRefusals(const Slots& later_term, const Slots& longer_log) {
        if (!later_term.empty()) {
            Tell(later_term.size() == 1
                     ? _("It is refused by {servers}, whose last entry has a later term.")
                     : _("It is refused by {servers}, whose last entries have later terms."),
                 {{"servers", SlotList(later_term)}});
        }
        if (!longer_log.empty()) {
            Tell(longer_log.size() == 1 ? _("It is refused by {servers}, whose log ends in the "
                                            "same term but is longer.")
                                        : _("It is refused by {servers}, whose logs end in the "
                                            "same term but are longer."),
                 {{"servers", SlotList(longer_log)}});
        }
    }

    void Elect(std::size_t leader) {
        for (const std::size_t server : all_) {
            if (server == leader || !HasOpenVote(server)) continue;
            const bool grants = node(server).log().last() <= node(leader).log().last();
            if (grants != (goal_[server].vote == goal_[leader].server))
                Hold(LinkFilter("RequestVote", leader, server));
        }
        Slots later_term;
        Slots longer_log;
        for (const std::size_t server : all_) {
            const EntryId last = node(server).log().last();
            if (last > node(leader).log().last() && has_ended_[server] == 0 &&
                !holds_.contains(LinkFilter("RequestVote", leader, server)))
                (last.term > node(leader).log().last().term ? later_term : longer_log)
                    .push_back(server);
        }
        Do("timeout " + SlotName(leader));
        Settle();
        has_failed_ = has_failed_ || node(leader).role() != Role::kLeader;
        Slots voters = all_;
        std::erase_if(voters, [&](std::size_t server) {
            return node(server).current_term() != plan_->term ||
                   node(server).voted_for() != goal_[leader].server;
        });
        if (has_failed_) return;
        Tell(voters == all_ ? _("{server} wins term {term} unanimously.")
                            : _("{server} wins term {term} with the votes of {voters}."),
             {{"server", SlotName(leader)}, {"term", plan_->term}, {"voters", SlotList(voters)}});
        TellRefusals(later_term, longer_log);
    }

    // Whether `server` has been given as the leader of this term.
    [[nodiscard]] bool IsElected(std::size_t server) const {
        return node(server).role() == Role::kLeader && node(server).current_term() == plan_->term;
    }

    void GoOnLeading(std::size_t leader) {
        Do("heartbeat " + SlotName(leader));
        Settle();
        Tell(_("{server} is still the leader of term {term}."),
             {{"server", SlotName(leader)}, {"term", plan_->term}});
    }

    void PlayTerm() {
        Slots candidates = Losers();
        if (candidates.empty() && !plan_->leader) return;
        Slide(FormatText(_("Term {term}"), {{"term", plan_->term}}));
        for (const std::size_t server : candidates) PrepareToCampaign(server);
        if (plan_->leader && !IsElected(*plan_->leader)) PrepareToCampaign(*plan_->leader);
        for (const std::size_t server : all_) {
            if (has_ended_[server] != 0) Hold("-> " + SlotName(server));
        }
        for (const std::size_t server : candidates) {
            Hold("RequestVote " + SlotName(server) + " ->");
            Hold("RequestVoteReply -> " + SlotName(server));
            Do("timeout " + SlotName(server));
            Settle();
            Tell(_("{server} times out and campaigns in term {term}, but does not win."),
                 {{"server", SlotName(server)}, {"term", plan_->term}});
        }
        DeliverVoteRequests(candidates);
        if (plan_->leader) {
            candidates.push_back(*plan_->leader);
            Lead(*plan_->leader, candidates);
        }
        for (const std::size_t server : all_) {
            if (Ends(server) && node(server).current_term() < plan_->term)
                AnnounceTerm(server, candidates.back());
        }
        EndStep();
    }

    // ---- Replication ----

    // Whether an AppendEntries of `leader` would change the role or commitIndex of the goal.
    [[nodiscard]] bool MustNotHear(std::size_t server, std::size_t leader) const {
        return (Ends(server) && goal_[server].role == Role::kCandidate) ||
               (HasFinalCommit(server) && goal_[server].commit < node(leader).commit_index());
    }

    void Lead(std::size_t leader, const Slots& candidates) {
        const Index base = node(leader).log().last_index();
        std::vector<Log> old_logs;
        std::map<std::size_t, Index> followers;  // Those that get all of `base`, and their lengths.
        std::vector<std::pair<std::size_t, Index>> stops;  // Where others stop within `base`.
        for (const std::size_t server : all_) {
            const Log& log = old_logs.emplace_back(node(server).log());
            if (server == leader || has_ended_[server] != 0) continue;
            const std::optional<Index> length = plan_->parts[server].length;
            const bool votes_late = length && HasOpenVote(server) && goal_[server].vote &&
                                    (goal_[server].vote != goal_[leader].server ||
                                     log.last() > node(leader).log().last());
            if (votes_late) stops.emplace_back(server, SharedLength(log, node(leader).log()) + 1);
            if (length && *length < base) stops.emplace_back(server, *length);
            const bool is_current = log.last() == node(leader).log().last() &&
                                    node(server).current_term() <= plan_->term;
            if (length ? *length >= base : is_current && !MustNotHear(server, leader))
                followers[server] = length.value_or(base);
            if (votes_late || !followers.contains(server))
                Hold(LinkFilter("AppendEntries", leader, server));
        }
        if (!stops.empty() && cluster_.options().node.max_entries_per_append != 1)
            Do("set max-entries 1");
        if (IsElected(leader)) {
            GoOnLeading(leader);
        } else {
            Elect(leader);
        }
        for (const auto& [server, length] : stops) {
            Release(LinkFilter("AppendEntries", leader, server));
            Do("run until log " + SlotName(server) + " " + TermList(node(leader).log(), length));
            Hold(LinkFilter("AppendEntries", leader, server));
            DeliverVoteRequests(candidates);
        }
        for (const std::size_t server : all_) {
            const bool must_hear = Ends(server) && !MustNotHear(server, leader) &&
                                   (node(server).current_term() < plan_->term ||
                                    node(server).role() != Role::kFollower);
            if (followers.contains(server)) {
                Release(LinkFilter("AppendEntries", leader, server));
            } else if (must_hear && server != leader) {
                Do("deliver " + LinkFilter("AppendEntries", leader, server));
            }
        }
        Settle();
        if (has_failed_) return;
        Append(leader, followers);
        TellReplication(leader, old_logs);
        Commit(leader);
        if (!std::exchange(slow_disk_, std::nullopt)) return;
        Restart(leader);
        Do("fsync " + SlotName(leader) + " 0ms");
        Tell(_("{server} crashes before it has written entry {index} to its own disk, and "
               "restarts."),
             {{"server", SlotName(leader)}, {"index", node(leader).log().last_index() + 1}});
    }

    // Lets the commands that are on their way reach `leader`, and each follower that is not held.
    void Replicate(std::size_t leader, const std::map<std::size_t, Index>& followers) {
        constexpr Micros kRequestLatency = 5 * kMillisecond;
        Settle(kRequestLatency);
        const auto lags = [&](const auto& follower) {
            return !holds_.contains(LinkFilter("AppendEntries", leader, follower.first)) &&
                   node(follower.first).log().last() != node(leader).log().last();
        };
        if (std::ranges::none_of(followers, lags)) return;
        // While the replies are held, only a heartbeat sends further entries.
        if (cluster_.options().node.max_entries_per_append != 0) Do("set max-entries 0");
        Do("heartbeat " + SlotName(leader));
        Settle();
    }

    // Appends the entries of this term, and lets each of the `followers` get its share.
    void Append(std::size_t leader, const std::map<std::size_t, Index>& followers) {
        const Index base = node(leader).log().last_index();
        Index last = base;
        // Acknowledgements beyond this index wait, so that no server learns of too high a commit.
        Index acknowledged = kNumberMax;
        for (const std::size_t server : all_) {
            const TermPlan::Part& part = plan_->parts[server];
            last = std::max(last, part.length.value_or(0));
            if (part.commit_via > 0) acknowledged = std::min(acknowledged, part.commit_via);
            if (HasFinalCommit(server) && part.length && server != leader) acknowledged = base;
        }
        if (has_commit_goals() && acknowledged == kNumberMax) acknowledged = base;
        for (Index length = base; length < last; ++length) {
            std::vector<std::string> holds;
            for (const auto& [server, wanted] : followers) {
                if (wanted == length) holds.push_back(LinkFilter("AppendEntries", leader, server));
            }
            if (length == acknowledged)
                holds.push_back("AppendEntriesReply -> " + SlotName(leader));
            const bool disk_stalls = plan_->parts[leader].length == length;
            // `Commit` needs replies that acknowledge exactly this index.
            const bool is_committed =
                std::ranges::count(plan_->parts, length, &TermPlan::Part::commit_via) > 0;
            if (length > base && (disk_stalls || is_committed || !holds.empty()))
                Replicate(leader, followers);
            for (const std::string& filter : holds) Hold(filter);
            if (disk_stalls) {
                slow_disk_ = leader;
                Do("fsync " + SlotName(leader) + " 60s");
            }
            const auto known = operations_.find({plan_->term, length + 1});
            const Operation filler{.key = "x", .value = std::to_string(++filler_count_)};
            Do(sim::PrintOperation(known == operations_.end() ? filler : known->second) + " to " +
               SlotName(leader));
        }
        if (last > base) Replicate(leader, followers);
        Tell(last == base       ? _("{server} appends nothing.")
             : last == base + 1 ? _("{server} appends entry {last}.")
                                : _("{server} appends entries {first} to {last}."),
             {{"server", SlotName(leader)}, {"first", base + 1}, {"last", last}});
    }

    void TellReplication(std::size_t leader, const std::vector<Log>& old_logs) {
        std::map<Index, Slots, std::greater<>> by_length;
        Slots overwritten;
        for (const std::size_t server : all_) {
            const Log& log = node(server).log();
            if (server == leader || log.last() == old_logs[server].last()) continue;
            by_length[log.last_index()].push_back(server);
            if (!log.Matches(old_logs[server].last())) overwritten.push_back(server);
        }
        LocalizedText extents;
        for (const auto& [length, servers] : by_length) {
            const bool is_everyone = servers.size() > 1 && servers.size() + 1 == all_.size();
            const LocalizedText extent =
                FormatText(_("{servers} up to index {index}"),
                           {{"servers", is_everyone ? _("all servers") : SlotList(servers)},
                            {"index", length}});
            extents = extents.empty() ? extent
                                      : FormatText(_("{first}; {second}"),
                                                   {{"first", extents}, {"second", extent}});
        }
        if (!extents.empty()) {
            Tell(_("Its log reaches {servers}."), {{"servers", extents}});
        } else if (all_.size() > 1 && node(leader).log().last() != old_logs[leader].last()) {
            Tell(_("No other log changes."));
        }
        if (!overwritten.empty())
            Tell(_("That overwrites entries on {servers}."), {{"servers", SlotList(overwritten)}});
    }

    // Commits the indexes that servers learn in this term, in ascending order.
    void Commit(std::size_t leader) {
        std::map<Index, Slots> learners;
        for (const std::size_t server : all_) {
            const Index via = plan_->parts[server].commit_via;
            if (via > 0) learners[via].push_back(server);
        }
        for (const auto& [via, servers] : learners) {
            for (const std::size_t server : all_) {
                if (server != leader && HasFinalCommit(server))
                    Hold(LinkFilter("AppendEntries", leader, server));
                const AppendEntriesReply* reply = nullptr;
                while (!has_failed_ && (reply = InFlight<AppendEntriesReply>(server, leader)) &&
                       reply->match_index <= via)
                    Do("deliver " + LinkFilter("AppendEntriesReply", server, leader));
            }
            Do("heartbeat " + SlotName(leader));
            Settle();
            for (const std::size_t server : servers) {
                if (server != leader) SendCommitIndex(leader, server);
            }
            Tell(_("Entry {index} is committed, which advances commitIndex on {servers}."),
                 {{"index", via}, {"servers", SlotList(servers)}});
        }
    }

    // Gets a heartbeat to a follower that lags behind, without the entries that it lacks. It
    // rejects heartbeats until the leader has moved nextIndex back.
    void SendCommitIndex(std::size_t leader, std::size_t server) {
        const Index attempts_max = node(leader).log().last_index() + 1;
        const std::string requests = LinkFilter("AppendEntries", leader, server);
        for (Index attempt = 0; attempt < attempts_max && !has_failed_ && !HasFinalCommit(server);
             ++attempt) {
            Hold(requests);
            Hold("AppendEntriesReply -> " + SlotName(leader));
            if (attempt > 0)
                Do("deliver " + LinkFilter("AppendEntriesReply", server, leader) + " last");
            Do("drop " + requests + " all");
            Do("heartbeat " + SlotName(leader) + " empty");
            Do("deliver " + requests);
            Settle();
        }
    }

    std::span<const GivenServer> goal_;
    std::span<const std::string> names_;
    bool resets_commits_ = false;
    bool shows_commands_ = false;
    bool shows_commits_ = false;
    Slots all_{};
    std::map<EntryId, Operation> operations_{};  // The commands that the goal shows.
    int filler_count_ = 0;                       // The commands that were made up.

    sim::Cluster cluster_{};
    Story story_{};
    LocalizedText caption_{};
    // `caption_` is written before the next command. Until then, a closing sentence can join it.
    bool is_step_over_ = false;
    bool has_failed_ = false;
    const TermPlan* plan_ = nullptr;  // Of the term that is being played.
    std::vector<std::uint8_t> has_ended_;
    std::set<std::string> holds_{};
    std::optional<std::size_t> slow_disk_{};
};

}  // namespace

std::optional<Story> WriteHistory(std::span<const GivenServer> goal,
                                  std::span<const std::string> names,
                                  std::span<const TermPlan> history) {
    std::optional<Story> story = StoryWriter(goal, names).History(history, false);
    if (!story && std::ranges::any_of(goal, &GivenServer::has_commit))
        story = StoryWriter(goal, names).History(history, true);
    const auto shows_goal = [&](const sim::Cluster& cluster) { return ShowsGoal(cluster, goal); };
    return story && Replays(*story, shows_goal) ? story : std::nullopt;
}

std::optional<Story> WriteFuture(std::span<const GivenServer> table,
                                 std::span<const std::string> names,
                                 std::span<const TermPlan> terms, const EntryOutcome& outcome) {
    std::vector<GivenServer> no_goal;
    for (const GivenServer& given : table) no_goal.push_back({given.server});
    const std::optional<Story> story =
        StoryWriter(no_goal, names).Future(table, terms, outcome.predicate);
    const auto has_outcome = [&](const sim::Cluster& cluster) {
        const auto is_committed = [&](EntryId entry) {
            return cluster.simulation().safety_monitor.committed_log().Matches(entry);
        };
        const auto is_stored = [&](EntryId entry) {
            return std::ranges::any_of(cluster.servers(), [&](const sim::Server& server) {
                return server.node().log().Matches(entry);
            });
        };
        return cluster.violations().empty() &&
               std::ranges::all_of(outcome.committed, is_committed) &&
               std::ranges::none_of(outcome.lost, is_stored);
    };
    return story && Replays(*story, has_outcome) ? story : std::nullopt;
}

}  // namespace raft::verify
