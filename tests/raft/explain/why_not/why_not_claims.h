// Every kind of claim that `why not` makes, each with its check.
//
// A claim is read from the English sentence, as a user would read it. Predictions are checked by
// experiment, and statements about the present or the past against the cluster and its events. A
// sentence that is not listed here fails the test.
#pragma once

#include <cmath>

#include "raft/explain/events/translator.h"
#include "raft/explain/why_not/why_not.h"
#include "raft/sim/monitors/diagnosis.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/types/enum_names.h"
#include "raft/sim/types/print.h"
#include "tests/raft/explain/why_not_probes.h"

namespace raft::explain::why_not_test {

// One sentence of an answer, with the values of its placeholders.
struct Claim {
    const Run& run;
    const Goal& goal;
    const Precondition* precondition = nullptr;  // The one that it is, or stands under.
    const Obstacle* obstacle = nullptr;
    std::map<std::string, std::string> values{};

    [[nodiscard]] const Cluster& cluster() const { return run.cluster(); }
    [[nodiscard]] const ClusterOptions& options() const { return cluster().options(); }
    [[nodiscard]] bool met() const { return precondition->obstacles.empty(); }
    [[nodiscard]] const Node& NodeOf(NodeId id) const { return cluster().server(id).node(); }
    [[nodiscard]] const std::string& operator[](const char* name) const { return values.at(name); }
    [[nodiscard]] std::uint64_t Number(const char* name) const {
        return std::stoull(values.at(name));
    }
    [[nodiscard]] Ids Set(const char* name) const {
        Ids ids;
        for (const std::string_view word : SplitWords(Trim(values.at(name), "{}")))
            ids.push_back(
                NodeId{static_cast<std::uint32_t>(std::stoul(std::string(word.substr(1))))});
        return ids;
    }
    [[nodiscard]] NodeId a() const { return Set("a").at(0); }
    [[nodiscard]] NodeId b() const { return Set("b").at(0); }
    [[nodiscard]] const Node& A() const { return NodeOf(a()); }
    [[nodiscard]] const Node& B() const { return NodeOf(b()); }
    [[nodiscard]] const Server& ServerA() const { return cluster().server(a()); }
    [[nodiscard]] Index index() const { return Number("index"); }
    [[nodiscard]] Ids everyone() const {
        return Where(cluster(), [](NodeId) { return true; });
    }

    [[nodiscard]] Micros Time(const char* name) const {
        const std::string& text = values.at(name);
        const double unit = text.ends_with("us") ? 1 : text.ends_with("ms") ? 1e3 : 1e6;
        return std::llround(std::stod(text) * unit);
    }
    // Times are printed in whole milliseconds, rounded down.
    [[nodiscard]] bool IsTime(const char* name, Micros actual) const {
        return actual >= Time(name) && actual < Time(name) + kMillisecond;
    }
    [[nodiscard]] bool QuotesTimeout() const {
        return values.at("timeout") == PrintRange({options().node.election_timeout_min,
                                                   options().node.election_timeout_max});
    }
    [[nodiscard]] bool QuotesMajorityOf(NodeId id) const {
        const auto half = [](const Ids& voters) {
            return std::to_string(voters.size() / 2 + 1) + " of " + PrintSet(voters);
        };
        const Configuration& members = NodeOf(id).configuration();
        return values.at("majority") ==
               (members.joint() ? half(members.outgoing_voters) + " and " : "") +
                   half(members.voters);
    }
    [[nodiscard]] bool QuotesEndOfLog(const char* name, NodeId id) const {
        const EntryId last = NodeOf(id).log().last();
        return values.at(name) ==
               "(term " + std::to_string(last.term) + ", index " + std::to_string(last.index) + ")";
    }

    // The client's oldest pending request, or else its latest; null for a goal of another kind.
    [[nodiscard]] const Request* request() const {
        const Request* found = nullptr;
        for (const Request& one : cluster().requests()) {
            if (one.client == goal.client && !one.is_implicit_registration &&
                (found == nullptr || !found->waiting()))
                found = &one;
        }
        return goal.kind == Goal::Kind::kAnswered ? found : nullptr;
    }
    [[nodiscard]] bool Reached(const Trial& trial) const { return trial.Holds(goal, request()); }

    // Whether waiting reaches the goal only after `condition` has held, or not at all.
    [[nodiscard]] bool IsNecessary(const std::function<bool(const Cluster&)>& condition) const {
        if (cluster().imported_trace()) return true;
        Trial trial = run.Copy();
        trial.RunUntil(5 * options().node.election_timeout_max,
                       [&] { return condition(trial.cluster) || Reached(trial); });
        return condition(trial.cluster) || !Reached(trial);
    }
};

struct ClaimKind {
    const char*
        pattern;  // {a}, {b} and {v} match a server; any other placeholder matches any text.
    bool (*holds)(const Claim& c);
};

// ---- Servers, links and settings ----

// For a condition that only restates a rule of Raft, or whose obstacles make the claims.
inline bool IsRule(const Claim&) {
    return true;
}

inline bool StoppedSince(const Claim& c) {
    return c.IsTime("time", c.run.past.stopped_at.at(c.a()));
}

inline bool IsCutSince(const Claim& c) {
    return !LinkDelivers(c.cluster(), c.a(), c.b()) &&
           (!c.values.contains("time") || c.IsTime("time", c.run.cut_at.at({c.a(), c.b()})));
}

inline bool IsCutBothWays(const Claim& c) {
    return IsCutSince(c) && !LinkDelivers(c.cluster(), c.b(), c.a());
}

inline bool MustRun(const Claim& c) {
    return c.IsNecessary([&](const Cluster& later) { return Runs(later, c.a()); });
}

// Whether a filter holds the client's requests or replies from one end, S1 or C1, to the other.
inline bool HoldsClientMessages(const Claim& c, const char* from, const char* to) {
    const auto end = [&](const char* name) {
        return c[name].starts_with('C') ? NodeId{} : c.Set(name).at(0);
    };
    const Network& network = c.cluster().network();
    return network.IsHeld(
               ClientHop{ClientMessageType::kRequest, c.goal.client, end(from), end(to)}) ||
           network.IsHeld(ClientHop{ClientMessageType::kReply, c.goal.client, end(from), end(to)});
}

inline bool IsHeld(const Claim& c) {
    if (HoldsClientMessages(c, "a", "b")) return true;
    Network network = c.cluster().network();
    for (const MessageBody& body : std::initializer_list<MessageBody>{
             RequestVote{}, RequestVoteReply{}, RequestVote{.is_pre_vote = true},
             RequestVoteReply{.is_pre_vote = true}, AppendEntries{}, AppendEntriesReply{},
             InstallSnapshot{}, InstallSnapshotReply{}, ReadIndex{}, ReadIndexReply{}}) {
        for (Message message : {Message{c.a(), c.b(), 0, body}, Message{c.b(), c.a(), 0, body}}) {
            if (network.at(network.Send(std::move(message), c.cluster().now(), c.options())).held)
                return true;
        }
    }
    return false;
}

inline bool LosesShare(const Claim& c) {
    constexpr int kCount = 1000;
    const double share = std::stod(c["share"]) / 100;
    const auto lost = std::ranges::count_if(SampleLink(c.cluster(), c.a(), c.b(), kCount),
                                            &InFlightMessage::will_be_lost);
    return std::abs(static_cast<double>(lost) - share * kCount) <=
           6 * std::sqrt(kCount * share * (1 - share));
}

inline bool RoundTripTakes(const Claim& c) {
    return c.QuotesTimeout() && std::ranges::any_of(c.everyone(), [&](NodeId from) {
               Micros longest = 0;
               for (const InFlightMessage& one : SampleLink(c.cluster(), from, c.a(), 100))
                   longest = std::max(longest, 2 * (one.due_at - one.sent_at));
               return longest < c.Time("way") + kMillisecond && 5 * longest >= 4 * c.Time("way");
           });
}

// Makes the server write a new term, and returns how long that takes.
inline Micros TimeOfWrite(Cluster copy, NodeId id) {
    const char* const stop = copy.server(id).cannot_start() ? "wipe " : "crash ";
    for (const char* verb : {stop, "restart "}) Try(copy, verb + PrintServer(id));
    DoAll(copy, "disk " + PrintServer(id) + " ok");
    DoAll(copy, "set clock auto; set persist auto; inject ReadIndexReply S99 -> " +
                    PrintServer(id) + " term=1000000; deliver S99 ->");
    const Disk& disk = copy.server(id).disk();
    return disk.fsync_in_progress() ? disk.fsync_done_at() - disk.fsync_started_at() : -1;
}

// Whether the server runs, and sets its election timer to at most `limit` of virtual time.
inline bool TimesOutWithin(const Cluster& cluster, NodeId id, Micros limit) {
    Node node = cluster.server(id).node();
    node.Restart(cluster.server(id).disk().durable());
    return Runs(cluster, id) &&
           node.election_timeout() * kRatioOne <= limit * cluster.server(id).clock().rate();
}

// Waits for the goal for twenty election timeouts, but not beyond a scheduled action, which may
// remove any obstacle.
inline Trial Waited(const Claim& c) {
    Trial trial = c.run.Copy();
    int steps_left = 100'000;  // More than `why not` allows itself.
    trial.RunUntil(20 * c.options().node.election_timeout_max - 1, [&] {
        return c.Reached(trial) || steps_left-- == 0 ||
               (trial.cluster.next_scheduled_command_id() &&
                !trial.cluster.simulation().HasWaitingChange());
    });
    return trial;
}

template <bool kHasElection>
bool TakesTime(const Claim& c) {
    Trial trial = c.run.Copy();
    return trial.RunUntil(c.Time("time") + kMillisecond, [&] { return c.Reached(trial); }) &&
           c.IsTime("time", trial.cluster.now() - c.cluster().now()) &&
           kHasElection == (trial.past.wins.size() > c.run.past.wins.size());
}

inline constexpr ClaimKind kServerClaims[] = {
    {"{a} must be running.", MustRun},
    {"{a} is down (since {time}).",
     [](const Claim& c) { return !c.ServerA().up() && StoppedSince(c); }},
    {"{a} is down.", [](const Claim& c) { return !c.ServerA().up(); }},
    {"{a} cannot start, because its disk has lost synced data.",
     [](const Claim& c) {
         Cluster copy = c.cluster();
         return Try(copy, "restart " + PrintServer(c.a())).ok() && !copy.server(c.a()).up();
     }},
    {"No fault may stop {a}.", [](const Claim& c) { return !c.met(); }},
    {"{a} will crash at its next disk write.",
     [](const Claim& c) { return c.ServerA().armed_crash_stage() == Stage::kPersist; }},
    {"{a} will crash when it next reaches the {stage} stage.",
     [](const Claim& c) {
         const auto stage = c.ServerA().armed_crash_stage();
         return stage && c["stage"] == NameOf(*stage);
     }},
    {"{a}'s disk is full, so every write to it fails.",
     [](const Claim& c) { return c.ServerA().disk().condition() == DiskFault::kFull; }},
    {"The next write to {a}'s disk will fail.",
     [](const Claim& c) { return c.ServerA().disk().condition() == DiskFault::kWriteError; }},
    {"{a}'s disk is hung, so no write to it completes.",
     [](const Claim& c) { return c.ServerA().disk().condition() == DiskFault::kHung; }},
    {"{a} is paused (since {time}).",
     [](const Claim& c) { return c.ServerA().paused() && StoppedSince(c); }},
    {"The link {a} – {b} is cut (since {time}).", IsCutBothWays},
    {"The link from {a} to {b} is cut (since {time}).", IsCutSince},
    {"The link from {from} to {to} is cut.",
     [](const Claim& c) {
         Cluster copy = c.cluster();
         return Try(copy, "heal " + c["from"] + " -> " + c["to"]).ok() &&
                copy.network().client_cuts().size() < c.cluster().network().client_cuts().size();
     }},
    {"Messages between {a} and {b} are held.", IsHeld},
    {"Messages between {from} and {to} are held.",
     [](const Claim& c) { return HoldsClientMessages(c, "from", "to"); }},
    {"At {bandwidth}, a message from {a} to {b} needs {time} until it is transmitted.",
     [](const Claim& c) {
         const Network& network = c.cluster().network();
         return c["bandwidth"] == PrintBandwidth(network.BandwidthOf(c.a(), c.b(), c.options())) &&
                std::ranges::any_of(network.Matching({{}, c.a(), c.b()}), [&](Network::Slot slot) {
                    const InFlightMessage& one = network.at(slot);
                    return c.IsTime("time", one.transmission.high - one.sent_at);
                });
     }},
    {"The link {a} – {b} loses {share} of its messages.", LosesShare},
    {"A round trip to {a} takes up to {way} on the network and {disks} for disk writes; the "
     "election timeout is {timeout}.",
     [](const Claim& c) {
         return RoundTripTakes(c) &&
                TimeOfWrite(c.cluster(), c.a()) < c.Time("disks") + kMillisecond;
     }},
    {"A round trip to {a} takes up to {way}; the election timeout is {timeout}.",
     [](const Claim& c) {
         return RoundTripTakes(c) && TimeOfWrite(c.cluster(), c.a()) < kMillisecond;
     }},
    {"A message from {a} to {b} will not arrive for another {time}.",
     [](const Claim& c) {
         return std::ranges::any_of(c.cluster().network().InFlight(), [&](const auto* one) {
             return one->message.from == c.a() && one->message.to == c.b() &&
                    c.IsTime("time", one->due_at - c.cluster().now());
         });
     }},
    {"{a} has waited {waited} for a disk write that takes {time}; the election timeout is "
     "{timeout}.",
     [](const Claim& c) {
         const Disk& disk = c.ServerA().disk();
         return disk.fsync_in_progress() && c.QuotesTimeout() &&
                c.IsTime("waited", c.cluster().now() - disk.fsync_started_at()) &&
                c.IsTime("time", disk.fsync_done_at() - disk.fsync_started_at());
     }},
    {"A disk write on {a} takes up to {time}; the election timeout is {timeout}.",
     [](const Claim& c) {
         const Micros time = TimeOfWrite(c.cluster(), c.a());
         return time > 0 && time < c.Time("time") + kMillisecond && c.QuotesTimeout();
     }},
    {"{a} must finish writing to its own disk.",
     [](const Claim& c) { return c.A().options().leader_disk_mode != LeaderDisk::kParallel; }},
    {"{a}'s clock runs at {rate} times normal speed.",
     [](const Claim& c) {
         const LocalClock& clock = c.ServerA().clock();
         const Micros passed = clock.At(c.cluster().now() + kSecond) - clock.At(c.cluster().now());
         return Runs(c.cluster(), c.a()) &&
                std::abs(static_cast<double>(passed) - std::stod(c["rate"]) * 1e6) < 2;
     }},
    {"{a}'s own election timeout is at most {time}. Heartbeats are sent every {interval}, and a "
     "message takes {way} to arrive.",
     [](const Claim& c) {
         return TimesOutWithin(c.cluster(), c.a(), c.Time("time") + kMillisecond) &&
                c.Time("time") < c.options().node.election_timeout_min &&
                c.IsTime("interval", c.options().node.heartbeat_interval) &&
                c["way"] == PrintRange(c.options().latency);
     }},
    {"The cluster must run by itself, and follow Raft's rules.", IsRule},
    {"The option {name} is set to manual.",
     [](const Claim& c) {
         Cluster copy = c.cluster();
         DoAll(copy, "set " + c["name"] + " manual");
         return copy.options() == c.options();
     }},
    {"Bug {name} is injected into {a}.",
     [](const Claim& c) {
         return Runs(c.cluster(), c.a()) && c.A().options().bugs.Has(*BugNamed(c["name"]));
     }},
    {"Bug {name} is injected into all servers.",
     [](const Claim& c) {
         return std::ranges::all_of(c.everyone(), [&](NodeId id) {
             return c.NodeOf(id).options().bugs.Has(*BugNamed(c["name"]));
         });
     }},
    {"{a} must then advance its commitIndex.", IsRule},
    {"The changed rule: {what}",
     [](const Claim& c) {
         return std::ranges::any_of(
             c.NodeOf(c.obstacle->server).options().bugs.List(),
             [&](Bug bug) { return sim::SpecOf(bug).description.english() == c["what"]; });
     }},
    {"If no action intervenes, it will take another {time}.", TakesTime<false>},
    {"If no action intervenes, it will take an election, and {time} in all.", TakesTime<true>},
    {"If no action intervenes, it will take at least {time}.",
     [](const Claim& c) {
         Trial trial = c.run.Copy();
         return !trial.RunUntil(c.Time("time") - kMillisecond, [&] { return c.Reached(trial); });
     }},
    {"If no action intervenes, this will become the obstacle: {reason}",
     [](const Claim& c) {
         const Trial trial = Waited(c);
         const auto is_told = [&](const LocalizedText& text) {
             return !text.empty() && c["reason"].starts_with(text.english());
         };
         bool is_found = false;
         for (const Precondition& later : ExplainWhyNot(trial.cluster, c.goal).preconditions) {
             is_found |= is_told(later.shortfall) ||
                         std::ranges::any_of(later.obstacles, is_told, &Obstacle::text);
         }
         return is_found;
     }},
};

// ---- Elections ----

inline bool WinsNow(const Claim& c, NodeId id) {
    return Runs(c.cluster(), id) &&
           HoldElection(c.cluster(), id, Neighbors(c.cluster(), id), true).won;
}

// Whether each of `ids` is the leader, or gets heartbeats from it that nothing disturbs. Otherwise
// their leader stickiness expires.
inline bool KeepsFollowers(const Claim& c, const Ids& ids) {
    const auto leader = RunningLeader(c.cluster());
    return leader && c.cluster().network().hold_filters().empty() &&
           !c.cluster().server(*leader).timer_held() && std::ranges::all_of(ids, [&](NodeId id) {
               return c.NodeOf(id).leader() == leader &&
                      !HasShortTimeout(c.cluster().simulation(), id) &&
                      c.NodeOf(id).options().bugs.empty() && LinkDelivers(c.cluster(), *leader, id);
           });
}

// The voters of a shortfall are too few, and are those against which no obstacle is listed.
inline bool FallsShort(const Claim& c) {
    const Ids voters = c.Set("voters");
    for (const Obstacle& obstacle : c.precondition->obstacles) {
        const NodeId blocked = obstacle.server == c.a() ? obstacle.other_server : obstacle.server;
        if (obstacle.kind <= Obstacle::Kind::kRefuses && Contains(voters, blocked)) return false;
    }
    return c.QuotesMajorityOf(c.a()) && !IsQuorum(c.A().configuration(), voters);
}

// Asks a copy of `voter` for its vote: in the candidate's own election if the question is about
// that, and otherwise in a new term. Returns the first rejection, or else the grant.
inline VoteJudged AskForVote(const Claim& c, NodeId voter, NodeId id) {
    const Node& candidate = c.NodeOf(id);
    const bool is_trace = c.cluster().imported_trace().has_value();
    const bool is_own_election = c.goal.kind == Goal::Kind::kVote || is_trace;
    const bool is_asking = is_own_election && candidate.role() >= Role::kCandidate;
    Term term = candidate.current_term() + (is_asking ? 0 : 1);
    if (!is_own_election) term = std::max(term, c.NodeOf(voter).current_term() + 1);
    const bool has_timers = Runs(c.cluster(), voter) && !is_trace;
    Bench bench(c.cluster());
    VoteJudged judged{.verdict = VoteVerdict::kGranted};
    for (const bool is_pre_vote : {true, false}) {
        if (is_pre_vote && (is_asking || !has_timers || c.options().node.prevote == PreVote::kOff))
            continue;
        bench[voter].Step(
            {id, voter, term, RequestVote{candidate.log().last(), is_pre_vote, !has_timers}});
        for (const raft::NodeEvent& event : bench[voter].TakeEvents()) {
            if (const auto* const one = std::get_if<VoteJudged>(&event)) judged = *one;
        }
        if (judged.verdict != VoteVerdict::kGranted) break;
    }
    return judged;
}

template <VoteVerdict kVerdict>
bool Denies(const Claim& c) {
    if (c.obstacle == nullptr) return false;  // A denial that is not listed as an obstacle.
    const NodeId candidate = c.obstacle->other_server;
    const VoteJudged judged = AskForVote(c, c.a(), candidate);
    const auto says = [&](const char* name) { return c.values.contains(name); };
    const Micros since =
        kVerdict == VoteVerdict::kRestarted ? c.A().restarted_at() : c.A().leader_heard_at();
    return judged.verdict == kVerdict && (!says("b") || c.b() == candidate) &&
           (!says("term") || c.Number("term") == c.A().current_term()) &&
           (!says("asked") || c.Number("asked") == judged.candidacy.term) &&
           (!says("v") || c.A().voted_for() == c.Set("v").at(0)) &&
           (!says("own") ||
            (c.QuotesEndOfLog("own", c.a()) && c.QuotesEndOfLog("theirs", candidate))) &&
           (!says("ago") || (c.IsTime("ago", Bench(c.cluster())[c.a()].clock() - since) &&
                             c.IsTime("least", c.options().node.election_timeout_min)));
}

inline bool WouldVote(const Claim& c) {
    return c.a() != c.b() && Runs(c.cluster(), c.a()) &&
           AskForVote(c, c.a(), c.b()).verdict == VoteVerdict::kGranted;
}

inline bool HasStartedIfMet(const Claim& c) {
    return !c.met() || c.A().role() >= Role::kCandidate;
}

inline bool TimerStandsStill(const Claim& c) {
    const Server& server = c.cluster().server(c.a());
    const Micros now = c.cluster().now();
    return server.timer_held() &&
           server.TimeUntilTimer(now + kSecond) == server.TimeUntilTimer(now);
}

inline bool TimerExpires(const Claim& c) {
    Cluster copy = c.cluster();
    if (c.options().clock_mode == DriveMode::kManual)
        DoAll(copy, "set clock auto; clock " + c["a"] + " 1");
    Try(copy, "isolate " + c["a"]);
    copy.RunUntil(copy.now() + c.Time("time") + kMillisecond);
    for (const Event& event : copy.events()) {
        if (event.server == c.a() &&
            std::get_if<TimerRestarted>(std::get_if<raft::NodeEvent>(&event.body)))
            return c.IsTime("time", event.at - c.cluster().now());
    }
    return !copy.server(c.a()).up() || !copy.server(c.a()).node().election_timer_runs();
}

inline bool HeartbeatsPreventTimeout(const Claim& c) {
    Bench bench(c.cluster());
    Node& follower = bench[c.a()];
    for (Micros passed = 0; passed < 2 * c.options().node.election_timeout_max;) {
        follower.Step({c.b(), c.a(), c.B().current_term(), AppendEntries{}});
        const Micros pause =
            std::min(follower.election_timeout(), c.options().node.election_timeout_min) / 2;
        follower.Tick(pause);
        if (follower.role() != Role::kFollower) return false;
        passed += pause;
    }
    return c.A().leader() == c.b() && c.B().leading() != nullptr;
}

inline bool IsOutdated(const Claim& c) {
    return c["old"] == ConfigurationText(c.A().configuration()).english() && c["old"] != c["new"] &&
           std::ranges::any_of(c.everyone(), [&](NodeId id) {
               const Node& other = c.NodeOf(id);
               return other.log().last() >= c.A().log().last() &&
                      other.configuration_index() > c.A().configuration_index() &&
                      c["new"] == ConfigurationText(other.configuration()).english();
           });
}

inline bool Disturbs(const Claim& c) {
    const bool gets_heartbeats = c.B().leading() != nullptr &&
                                 LinkDelivers(c.cluster(), c.b(), c.a()) &&
                                 !Replicate(c.cluster(), c.b(), c.a()).empty();
    const Ids hearers = Where(c.cluster(), [&](NodeId id) {
        return Runs(c.cluster(), id) && LinkDelivers(c.cluster(), c.a(), id);
    });
    return !gets_heartbeats && HoldElection(c.cluster(), c.a(), hearers, false).raised_other_term;
}

inline bool LeadsTerm(const Claim& c) {
    return c.A().leading() != nullptr && c.A().current_term() == c.Number("term");
}

inline constexpr ClaimKind kElectionClaims[] = {
    {"{a} can count only on the votes of {voters}, and needs {majority}.",
     [](const Claim& c) {
         return FallsShort(c) &&
                std::ranges::includes(Neighbors(c.cluster(), c.a()), c.Set("voters"));
     }},
    {"The leader {a} can count only on {voters}, and needs {majority}.",
     [](const Claim& c) { return c.A().leading() != nullptr && FallsShort(c); }},
    {"A candidate must reach a majority that accepts its log.",
     [](const Claim& c) { return !c.met(); }},
    {"No server can reach a majority.",
     [](const Claim& c) {
         return std::ranges::none_of(c.everyone(), [&](NodeId id) {
             return IsQuorum(c.NodeOf(id).configuration(), Neighbors(c.cluster(), id));
         });
     }},
    {"No server can reach a majority that accepts its log.",
     [](const Claim& c) {
         return Where(c.cluster(), [&](NodeId id) { return WinsNow(c, id); }).empty();
     }},
    {"A candidate must reach a majority that accepts its log; these can: {servers}.",
     [](const Claim& c) {
         return Where(c.cluster(), [&](NodeId id) { return WinsNow(c, id); }) == c.Set("servers");
     }},
    {"{a} has not heard from a majority for {time}.",
     [](const Claim& c) {
         const Micros now = c.cluster().now();
         return c.IsTime("time", now - c.ServerA().HeardMajorityAt(now));
     }},
    {"{a} must start an election.", HasStartedIfMet},
    {"For a server such as {a} to win, it must start an election.", HasStartedIfMet},
    {"To act as leader, {a} must be running.",
     [](const Claim& c) { return c.A().leading() != nullptr; }},
    {"{a} is still collecting pre-votes.",
     [](const Claim& c) { return c.A().pre_candidate_votes() != nullptr; }},
    {"{a}'s election timer expires in {time}, unless it is reset.", TimerExpires},
    {"{a}'s election timer is held.", TimerStandsStill},
    {"{a}'s heartbeat timer is held.", TimerStandsStill},
    {"{a} follows {b}, and does not time out while {b}'s heartbeats arrive in time.",
     HeartbeatsPreventTimeout},
    {"{a} needs votes from {majority}.", [](const Claim& c) { return c.QuotesMajorityOf(c.a()); }},
    {"Votes so far: {n}. In a new term, the servers {willing} could elect it.",
     [](const Claim& c) {
         const NodeId id = c.obstacle->server;
         const VoteReplies* const votes = c.NodeOf(id).candidate_votes();
         return c.Number("n") == (votes == nullptr ? 0 : votes->granted_by.size()) &&
                HoldElection(c.cluster(), id, c.Set("willing"),
                             !KeepsFollowers(c, c.Set("willing")))
                    .won &&
                std::ranges::includes(Neighbors(c.cluster(), id), c.Set("willing"));
     }},
    {"At least {n} elections or pre-votes in a row have produced no leader so far; the election "
     "timeout is {timeout}.",
     [](const Claim& c) {
         return c.run.past.campaigns_since_win >= c.Number("n") && c.QuotesTimeout();
     }},
    {"{a} would deny its vote: its currentTerm is {term}, but {b}'s request is for term {asked}.",
     Denies<VoteVerdict::kStaleTerm>},
    {"{a} would deny its vote: it has already voted for {v} in term {term}.",
     Denies<VoteVerdict::kAlreadyVoted>},
    {"{a} would deny its vote: its log ends at {own}, but {b}'s ends at {theirs}.",
     Denies<VoteVerdict::kLogBehind>},
    {"{a} would deny its vote: it heard from a leader {ago} ago, within the minimum election "
     "timeout "
     "of {least}.",
     Denies<VoteVerdict::kLeaderHeard>},
    {"{a} would deny its vote: it is the leader.", Denies<VoteVerdict::kLeads>},
    {"{a} would deny its vote: it restarted {ago} ago, within the minimum election timeout of "
     "{least}.",
     Denies<VoteVerdict::kRestarted>},
    {"Its RequestVote must reach {a}.",
     [](const Claim& c) {
         return !c.met() || c.A().voted_for() == c.goal.candidate ||
                (Runs(c.cluster(), c.a()) && LinkDelivers(c.cluster(), c.goal.candidate, c.a()));
     }},
    {"{a} must grant its vote.", [](const Claim& c) { return !c.met(); }},
    {"{a} would vote for {b}, which first needs a majority of pre-votes.",
     [](const Claim& c) { return WouldVote(c) && c.B().options().prevote != PreVote::kOff; }},
    {"{a} would vote for {b} if the RequestVote arrived now.", WouldVote},
    {"{a} has granted its vote, but has not persisted it yet.",
     [](const Claim& c) {
         return c.A().voted_for() == c.goal.candidate && c.ServerA().disk().has_pending_writes();
     }},
    {"{a} voted for {b} in term {term}, but {b} is no longer a candidate in that term.",
     [](const Claim& c) {
         return c.A().voted_for() == c.b() && c.A().current_term() == c.Number("term") &&
                c.B().role() < Role::kCandidate;
     }},
    {"{a} has already won term {term} and is no longer requesting votes.", LeadsTerm},
    {"{a} is only a learner in {b}'s configuration, {members}.",
     [](const Claim& c) {
         return c.B().configuration().IsLearner(c.a()) &&
                c["members"] == ConfigurationText(c.B().configuration()).english();
     }},
    {"{a} is not in {b}'s configuration, {members}.",
     [](const Claim& c) {
         return !c.B().configuration().IsMember(c.a()) &&
                c["members"] == ConfigurationText(c.B().configuration()).english();
     }},
    {"{a} still uses the outdated configuration {old} instead of {new}. It cannot win a new "
     "election now, and spends its vote on itself in each one that it starts.",
     [](const Claim& c) {
         return IsOutdated(c) && !WinsNow(c, c.a()) && c.A().options().prevote == PreVote::kOff;
     }},
    {"{a} still uses the outdated configuration {old} instead of {new}.", IsOutdated},
    {"There must be a leader.",
     [](const Claim& c) {
         return c.IsNecessary([&](const Cluster& later) {
             return later.leader() && !Where(later, [&](NodeId id) {
                                           return Runs(later, id) &&
                                                  later.server(id).node().leading() != nullptr;
                                       }).empty();
         });
     }},
    {"No running server is a leader.",
     [](const Claim& c) {
         return Where(c.cluster(),
                      [&](NodeId id) { return Runs(c.cluster(), id) && c.NodeOf(id).leading(); })
             .empty();
     }},
    {"There must be a leader: {a}, in term {term}.",
     [](const Claim& c) { return LeadsTerm(c) && c.run.Copy().Leads(c.a()); }},
    {"{a}, the leader of term {term}, must not have been replaced.", LeadsTerm},
    {"A leader was elected in term {term}, which {a} does not know.",
     [](const Claim& c) {
         const Term term = c.Number("term");
         const auto leads_term = [&](NodeId id) {  // An imported trace shows only the outcome.
             return c.NodeOf(id).leading() != nullptr && c.NodeOf(id).current_term() == term;
         };
         return c.A().current_term() < term &&
                (std::ranges::count(c.run.past.wins, term, &std::pair<Term, NodeId>::first) > 0 ||
                 std::ranges::any_of(c.everyone(), leads_term));
     }},
    {"{a} is already in term {term}, and would reject {b}'s requests.",
     [](const Claim& c) {
         Bench bench(c.cluster());
         bench[c.a()].Step({c.b(), c.a(), c.B().current_term(), AppendEntries{}});
         return c.A().current_term() == c.Number("term") &&
                AnyBody<AppendEntriesReply>(bench.Exchange(c.a(), {c.b()}),
                                            [](const auto& reply) { return !reply.success; });
     }},
    {"{a} must remain leader for ten election timeouts, {time}.",
     [](const Claim& c) { return c.IsTime("time", 10 * c.options().node.election_timeout_max); }},
    {"{a} has been leader for {time} without a pause.",
     [](const Claim& c) {
         return c.IsTime("time", c.cluster().now() - c.run.past.leading_since.at(c.a()));
     }},
    {"No server may depose the leader with a higher term.",
     [](const Claim& c) { return !c.met(); }},
    {"{a} gets no heartbeats from {b}, and its elections can raise the term of other servers.",
     Disturbs},
    {"Heartbeats are sent every {time} and take {way} to arrive, but a follower can time out after "
     "only {least}.",
     [](const Claim& c) {
         const NodeOptions& options = c.options().node;
         return c.IsTime("time", options.heartbeat_interval) &&
                c["way"] == PrintRange(c.options().latency) &&
                c.IsTime("least", options.election_timeout_min);
     }},
    {"Alternatively, a server that can reach a majority, such as {a}, must take over.",
     [](const Claim& c) { return IsQuorum(c.A().configuration(), Neighbors(c.cluster(), c.a())); }},
    {"Without CheckQuorum, {a} does not step down on its own.",
     [](const Claim& c) {
         Cluster copy = c.cluster();
         Try(copy, "isolate " + c["a"]);
         copy.RunUntil(copy.now() + 3 * c.options().node.election_timeout_max);
         return copy.server(c.a()).node().leading() != nullptr || !copy.server(c.a()).up();
     }},
};

// ---- Entries ----

// Whether a leader passes `test`. Some sentences do not name the leader that they are about.
inline bool SomeLeader(const Claim& c, const std::function<bool(const Node&)>& test) {
    return std::ranges::any_of(c.everyone(), [&](NodeId id) {
        return c.NodeOf(id).leading() != nullptr && test(c.NodeOf(id));
    });
}

inline Ids Acknowledgers(const Claim& c, const Node& leader, Index index) {
    return Where(c.cluster(), [&](NodeId id) {
        const Progress* const progress = leader.leading()->ProgressOf(id);
        return leader.configuration().IsVoter(id) &&
               (id == leader.id() ? leader.saved_index() : progress->match_index) >= index;
    });
}

inline Index HighestCommitIndex(const Claim& c) {
    Index highest = c.cluster().simulation().safety_monitor.committed_log().last_index();
    for (const NodeId id : c.everyone()) highest = std::max(highest, c.NodeOf(id).commit_index());
    return highest;
}

inline bool SendsSnapshot(const Claim& c) {
    return c.B().log().base().index == c.index() &&
           AnyBody<InstallSnapshot>(Replicate(c.cluster(), c.b(), c.a()), [&](const auto& chunk) {
               return chunk.last_included.index == c.index();
           });
}

// Repairs all faults, and checks that the entry is not committed without a safety violation.
inline bool IsNeverCommitted(const Claim& c) {
    const Index index = c.obstacle->index;
    const auto committed = [](const Cluster& in, Index at) {
        return in.simulation().safety_monitor.committed_log().TermAt(at);
    };
    Cluster copy = c.cluster();
    for (const char* verb : {"restart ", "resume "}) {
        for (const NodeId id : c.everyone()) Try(copy, verb + PrintServer(id));
    }
    Try(copy, "heal");
    Try(copy, "timeout " + c["a"]);
    copy.RunUntil(copy.now() + 5 * c.options().node.election_timeout_max);
    return c.A().log().TermAt(c.Number("at")) == c.Number("own") &&
           committed(c.cluster(), c.Number("at")) == c.Number("term") &&
           (committed(copy, index) != c.A().log().TermAt(index) || !copy.violations().empty());
}

inline constexpr ClaimKind kEntryClaims[] = {
    {"{a} must apply its committed entries.", IsRule},
    {"Its lastApplied is {n}, not yet {index}.",
     [](const Claim& c) {
         return c.Number("n") < c.index() &&
                c.cluster().server(c.obstacle->server).state_machine().last_applied() ==
                    c.Number("n");
     }},
    {"The leader must have an entry at index {index}.", IsRule},
    {"{a}'s log ends at index {n}, without the entry that completes the membership change from "
     "{old} to {new}.",
     [](const Claim& c) {
         const Index last = c.A().log().last_index();
         const Configuration& members = c.A().ConfigurationAsOf(last);
         return last == c.Number("n") && PrintSet(members.outgoing_voters) == c.values.at("old") &&
                PrintSet(members.voters) == c.values.at("new");
     }},
    {"No log has an entry at index {index}.",
     [](const Claim& c) {
         return Where(c.cluster(),
                      [&](NodeId id) { return c.NodeOf(id).log().last_index() >= c.index(); })
             .empty();
     }},
    {"{a}'s log ends at index {n}.",
     [](const Claim& c) { return c.A().log().last_index() == c.Number("n"); }},
    {"That index has been committed before, and safety has been violated: {detail}.",
     [](const Claim& c) {
         return HighestCommitIndex(c) >= c.obstacle->index && !c.cluster().violations().empty();
     }},
    {"{a} must have an entry from its current term, {term}.", LeadsTerm},
    {"{a} must commit an entry from its own term before it serves a read.", IsRule},
    {"{a} has committed no entry from term {term} yet.",
     [](const Claim& c) {
         return LeadsTerm(c) && c.A().log().TermAt(c.A().commit_index()) < c.Number("term");
     }},
    {"{a} has no entry from term {term}.",
     [](const Claim& c) { return c.A().log().last().term < c.Number("term"); }},
    {"{a} must be able to reach {majority}.",
     [](const Claim& c) {
         const bool is_cut_off = std::ranges::all_of(
             c.precondition->obstacles,
             [](const Obstacle& one) { return one.kind <= Obstacle::Kind::kCut; });
         const bool reaches = IsQuorum(c.A().configuration(), Neighbors(c.cluster(), c.a()));
         return c.QuotesMajorityOf(c.a()) && (c.met() ? reaches : !(is_cut_off && reaches));
     }},
    {"{majority} must acknowledge index {index}; so far: {holders}.",
     [](const Claim& c) {
         return SomeLeader(c, [&](const Node& leader) {
             const Ids holders = Acknowledgers(c, leader, c.index());
             return c.QuotesMajorityOf(leader.id()) && holders == c.Set("holders") &&
                    c.met() == IsQuorum(leader.configuration(), holders);
         });
     }},
    {"{a} itself has persisted its log only up to index {n}, not {index}.",
     [](const Claim& c) {
         return c.A().saved_index() == c.Number("n") && c.Number("n") < c.index();
     }},
    {"matchIndex[{a}] is {n}, not yet {index}.",
     [](const Claim& c) {
         const Progress* const progress =
             c.NodeOf(c.obstacle->other_server).leading()->ProgressOf(c.a());
         return progress != nullptr && progress->match_index == c.Number("n") &&
                c.Number("n") < c.index();
     }},
    {"With \"inflight {inflight}\" and \"max-entries {entries}\", the limit on entries per round "
     "trip to {a} is {n}.",
     [](const Claim& c) {
         return c.Number("inflight") == c.options().node.max_inflight &&
                c.Number("entries") == c.options().node.max_entries_per_append &&
                c.Number("n") == c.Number("inflight") * c.Number("entries");
     }},
    {"{a}'s log needs repair: its entries from index {index} on conflict with {b}'s, and must be "
     "replaced.",
     [](const Claim& c) {
         Bench bench(c.cluster());
         Replicate(bench, c.b(), c.a());
         const auto term = c.A().log().TermAt(c.index());
         return term && bench[c.a()].log().TermAt(c.index()) != term &&
                c.A().log().TermAt(c.index() - 1) == c.B().log().TermAt(c.index() - 1);
     }},
    {"To repair {a}'s log, {b} must lower nextIndex[{a}] from {n} to at most {index}. Each attempt "
     "takes a round trip.",
     [](const Claim& c) {
         for (const Message& message : Replicate(c.cluster(), c.b(), c.a())) {
             const auto* const reply = std::get_if<AppendEntriesReply>(&message.body);
             if (reply != nullptr && reply->success && reply->prev_log_index >= c.index())
                 return false;
             if ((reply != nullptr && reply->success) ||
                 TypeOf(message) == MessageType::kInstallSnapshot)
                 break;
         }
         return c.B().leading()->ProgressOf(c.a())->next_index == c.Number("n") &&
                c.Number("n") > c.index();
     }},
    {"{a} has committed an entry at index {index} that differs from {b}'s.",
     [](const Claim& c) {
         const auto term = c.B().log().TermAt(c.index());
         return c.A().commit_index() >= c.index() && term && term != c.A().log().TermAt(c.index());
     }},
    {"{a} needs a snapshot, because {b} has compacted its log up to index {index}.", SendsSnapshot},
    {"{b} has since compacted its log up to index {index}, so {a} will need another snapshot.",
     SendsSnapshot},
    {"{b} is sending {a} a snapshot up to index {index}; {n} of {total} bytes are acknowledged.",
     [](const Claim& c) {
         Bench bench(c.cluster());
         // The second heartbeat without a reply repeats the chunk that is under way.
         for (int i = 0; i < 2; ++i) bench[c.b()].Heartbeat();
         return AnyBody<InstallSnapshot>(bench.Exchange(c.b(), {c.a()}), [&](const auto& chunk) {
             return chunk.last_included.index == c.index() && chunk.offset == c.Number("n") &&
                    chunk.offset <= c.Number("total");
         });
     }},
    {"{a} is in a snapshot loop: it has needed at least {n} snapshots in a row.",
     [](const Claim& c) { return c.run.past.snapshots_sent_to.at(c.a()).size() >= c.Number("n"); }},
    {"To be committed, {a}'s entry {index} must not conflict with a committed entry.", IsRule},
    {"This entry can never be committed without violating safety: {a}'s entry at index {at} is "
     "from term {own}, but another "
     "entry, from term {term}, is committed at that index.",
     IsNeverCommitted},
    {"Every follower that holds a lease must have the entry.", IsRule},
    {"{a} is waiting for follower leases to expire.",
     [](const Claim& c) {
         return c.A().leading()->lease_barrier.retry_at() > c.A().clock() &&
                IsQuorum(c.A().configuration(), Acknowledgers(c, c.A(), c.A().commit_index() + 1));
     }},
    {"{a} must receive the entry and the commitIndex from the latest leader.", IsRule},
    {"{a}'s commitIndex is {n}; {b}'s is {theirs}.",
     [](const Claim& c) {
         return c.A().commit_index() == c.Number("n") && c.B().commit_index() == c.Number("theirs");
     }},
};

// ---- Clients, members and imported traces ----

template <RequestStatus kStatus>
bool EndedAt(const Claim& c) {
    return std::ranges::any_of(c.cluster().requests(), [&](const Request& one) {
        return one.client == c.goal.client && one.status == kStatus &&
               one.last_contacted_server == c.a() &&
               (kStatus != RequestStatus::kWaiting || one.is_single_attempt);
    });
}

inline bool IsConnectedIfMet(const Claim& c) {
    return !c.met() || (Runs(c.cluster(), c.b()) && LinkDelivers(c.cluster(), c.a(), c.b()) &&
                        LinkDelivers(c.cluster(), c.b(), c.a()));
}

inline bool RejectsChange(const Claim& c) {
    Node leader = c.A();
    return leader.ChangeMembership({ChangeKind::kAdd, c.goal.server}) != ChangeVerdict::kAccepted ||
           c.goal.kind == Goal::Kind::kAnswered;  // The server in question is then not the goal's.
}

// Whether the request does not succeed while the server's view of the leadership stays the same.
inline bool IsTurnedDown(const Claim& c) {
    const auto view = [&](const Cluster& in) {
        const Node& node = in.server(c.a()).node();
        return std::tuple(node.current_term(), node.leader(),
                          node.leading() && node.leading()->transfer);
    };
    Trial trial = c.run.Copy();
    const auto status = [&] {
        return trial.cluster.simulation().clients.RequestOf(c.request()->id)->status;
    };
    trial.RunUntil(5 * c.options().node.election_timeout_max, [&] {
        return view(trial.cluster) != view(c.cluster()) || status() != RequestStatus::kWaiting;
    });
    return status() != RequestStatus::kDone;
}

inline constexpr ClaimKind kOtherClaims[] = {
    {"The leader must have the request's entry.", IsRule},
    {"{a} accepted the request in term {term}, but has been deposed, and the new leader {b} does "
     "not have its entry.",
     [](const Claim& c) {
         const EntryId entry{c.Number("term"), c.obstacle->index};
         return std::ranges::count(c.run.past.wins, std::pair(entry.term, c.a())) > 0 &&
                c.B().leading() != nullptr && c.B().current_term() > entry.term &&
                !c.B().log().Matches(entry);
     }},
    {"The request must reach a server that accepts it.", [](const Claim& c) { return !c.met(); }},
    {"{a} is not the leader, and would reject the request now.",
     [](const Claim& c) { return c.A().leading() == nullptr && IsTurnedDown(c); }},
    {"{a} is transferring leadership, and would reject the request now.",
     [](const Claim& c) { return c.A().leading()->transfer && IsTurnedDown(c); }},
    {"A rejection or an error from {a} is on its way to the client.", IsTurnedDown},
    {"The client must retry \"{command}\".",
     [](const Claim& c) {
         return c.request()->Name().english() == c["command"] &&
                c.IsNecessary([](const Cluster&) { return false; });
     }},
    {"The {message} from {from} to {to} was lost, and the client does not retry.",
     [](const Claim& c) { return c.IsNecessary([](const Cluster&) { return false; }); }},
    {"A message from {from} to {to} is delayed.",
     [](const Claim& c) {
         return std::ranges::any_of(
             c.cluster().simulation().clients.message_slots(), [&](const ClientMessage& one) {
                 return one.id != 0 && PrintEnd(one.hop.from, one.hop.client) == c["from"] &&
                        PrintEnd(one.hop.to, one.hop.client) == c["to"] &&
                        one.due_at - one.sent_at > c.options().node.election_timeout_max;
             });
     }},
    {"If no reply comes, the client must retry \"{command}\".", IsRule},
    {"The client sent it only to {a} and does not retry.", EndedAt<RequestStatus::kWaiting>},
    {"{a} rejected it, and the client did not retry.", EndedAt<RequestStatus::kRefused>},
    {"A later leader removed its entry from {a}'s log.", EndedAt<RequestStatus::kLost>},
    {"{a} did not return a result; the request may or may not have been executed.",
     EndedAt<RequestStatus::kFailed>},
    {"{a} found that the client's session had expired.", EndedAt<RequestStatus::kExpired>},
    {"{a} found that the client's session had already executed a later command.",
     EndedAt<RequestStatus::kSuperseded>},
    {"A client session has only one command in progress at a time.", IsRule},
    {"\"{command}\" must finish first.",
     [](const Claim& c) {
         return c.IsNecessary([&](const Cluster& later) {
             return std::ranges::none_of(later.requests(), [&](const Request& one) {
                 return one.client == c.goal.client && one.waiting() &&
                        one.Name().english() == c["command"];
             });
         });
     }},
    {"{a} must forward the request to {b} and receive the reply.", IsConnectedIfMet},
    {"{a} must get a readIndex from {b}.", IsConnectedIfMet},
    {"The request and its reply must be delivered.", IsRule},
    {"\"{command}\" has been pending for {time}.",
     [](const Claim& c) {
         return c.request()->Name().english() == c["command"] &&
                c.IsTime("time", c.cluster().now() - c.request()->created_at);
     }},
    {"A leader must accept a membership change that adds {a}.",
     [](const Claim& c) { return !c.met(); }},
    {"{b} has no pending change that makes {a} a voter.",
     [](const Claim& c) {
         const auto* const leading = c.B().leading();
         return !c.B().configuration().IsVoter(c.a()) &&
                !(leading != nullptr && leading->pending_change &&
                  leading->pending_change->target_configuration().IsVoter(c.a()));
     }},
    {"{a} starts no membership change until it has committed an entry from its own term.",
     [](const Claim& c) {
         return RejectsChange(c) &&
                c.A().log().TermAt(c.A().commit_index()) != c.A().current_term();
     }},
    {"{a} rejects it while another membership change or a leadership transfer is in progress.",
     [](const Claim& c) {
         return RejectsChange(c) &&
                (c.A().leading()->transfer || c.A().leading()->pending_change ||
                 c.A().configuration_pending() || c.A().configuration().joint());
     }},
    {"{a} should catch up before it becomes a voter.", IsRule},
    {"{a} is not a candidate.", [](const Claim& c) { return c.A().role() < Role::kCandidate; }},
    {"The voting rules must allow {a} to vote for {b}.",
     [](const Claim& c) {
         return !c.met() || AskForVote(c, c.a(), c.b()).verdict == VoteVerdict::kGranted;
     }},
    {"{majority} must vote for {a} in term {term}.",
     [](const Claim& c) { return c.QuotesMajorityOf(c.a()); }},
    {"{a} is allowed to vote for it, but has not.",
     [](const Claim& c) {
         return AskForVote(c, c.a(), c.obstacle->other_server).verdict == VoteVerdict::kGranted;
     }},
    {"A majority, and {a} itself, must have the leader's entry at index {index}.", IsRule},
    {"{a} does not have it.",
     [](const Claim& c) {
         return SomeLeader(c, [&](const Node& leader) {
             return leader.log().TermAt(c.obstacle->index) != c.A().log().TermAt(c.obstacle->index);
         });
     }},
    {"The relevant message must arrive and be acted on.", IsRule},
    {"No Raft rule prevents it: either a message has not arrived, or the implementation does not "
     "act on it.",
     [](const Claim& c) {
         if (c.goal.kind == Goal::Kind::kVote)
             return AskForVote(c, c.goal.server, c.goal.candidate).verdict == VoteVerdict::kGranted;
         return c.goal.kind == Goal::Kind::kLeader || SomeLeader(c, [&](const Node& leader) {
                    return leader.log().last_index() >= c.goal.index;
                });
     }},
};

// Whether `text` has the form of `pattern`. If so, sets `values`.
inline bool MatchPattern(std::string_view pattern, std::string_view text,
                         std::map<std::string, std::string>& values) {
    const std::size_t open = pattern.find('{');
    if (open == std::string_view::npos) return pattern == text;
    if (!text.starts_with(pattern.substr(0, open))) return false;
    const std::size_t close = pattern.find('}', open);
    const std::string name(pattern.substr(open + 1, close - open - 1));
    text.remove_prefix(open);
    const bool is_server = name == "a" || name == "b" || name == "v";
    if (is_server && !text.starts_with('S')) return false;
    const std::size_t longest =
        std::min(text.size(), is_server ? text.find_first_not_of("0123456789", 1) : text.size());
    for (std::size_t length = is_server ? longest : 1; length <= longest; ++length) {
        if (!MatchPattern(pattern.substr(close + 1), text.substr(length), values)) continue;
        const std::string value(text.substr(0, length));
        return values.emplace(name, value).first->second == value;
    }
    return false;
}

inline std::vector<ClaimKind> AllClaimKinds() {
    std::vector<ClaimKind> kinds;
    for (const std::span<const ClaimKind> table : std::initializer_list<std::span<const ClaimKind>>{
             kServerClaims, kElectionClaims, kEntryClaims, kOtherClaims})
        kinds.insert(kinds.end(), table.begin(), table.end());
    return kinds;
}

}  // namespace raft::explain::why_not_test
