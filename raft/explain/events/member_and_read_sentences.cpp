// Descriptions of membership changes, leadership transfers, read-only queries and leases.

#include <string>
#include <vector>

#include "raft/explain/events/describe.h"
#include "raft/explain/events/translator.h"
#include "raft/sim/types/print.h"

namespace raft::explain {

// ---- Membership changes, catch-up and leadership transfer ----

namespace {

// ---- Changes ----

constexpr DescriptionTemplate kChangeBeforeCommit = {
    _("{server} started a membership change {change} before committing an entry from its own "
      "term{first}."),
    {_("Bug change-before-commit is injected. An earlier leader's uncommitted change can still "
       "take effect, and its majority may not overlap with this one's."),
     "", "§4.1"},
    Tone::kBad};

constexpr MsgId kOverlapping =
    _("{server} started a membership change {change} while the previous one was still "
      "pending{first}.");

constexpr MsgId kCatchesUpFirst = _("; new servers first catch up as learners");

LocalizedText JudgedPurpose(const ChangeJudged& event) {
    if (event.joining_mask == 0 && event.leaving_mask == 0)
        return FormatText(SpecOf(event.kind).text, {{"whom", PrintServer(event.server)}});
    return FormatText(event.leaving_mask == 0   ? _("to add {joining}")
                      : event.joining_mask == 0 ? _("to remove {leaving}")
                                                : _("to add {joining} and remove {leaving}"),
                      {{"joining", ListOfServers(ServersIn(event.joining_mask))},
                       {"leaving", ListOfServers(ServersIn(event.leaving_mask))}});
}

// ---- Catching up ----

constexpr MsgId kPreviousRoundDuration = _("; the previous round took {length}");

// ---- Configurations ----

constexpr RuleCitation kJoint = {
    _("During joint consensus, elections and commits need a majority of the old voters and a "
      "separate majority of the new voters. Once the joint configuration is committed, the leader "
      "appends the new configuration."),
    "§6", "§4.3"};

constexpr MsgId kRevertedToInitial =
    _("{server} reverted to the initial configuration because a later one was deleted from its "
      "log: {members}.");
constexpr MsgId kInitialConfiguration = _("{server} used the initial configuration: {members}.");

constexpr MsgId kOneVoter = _("1 voter");
constexpr MsgId kVoters = _("{count} voters");
constexpr MsgId kOneLearner = _(", 1 learner");
constexpr MsgId kLearners = _(", {count} learners");
constexpr MsgId kOutgoing = _(", in joint consensus with the previous {count}");

std::string Members(const EventFormatter& formatter, const ConfigurationChanged& event) {
    std::string text = formatter.FormatText(event.voter_count == 1 ? kOneVoter : kVoters,
                                            {{"count", event.voter_count}});
    if (event.outgoing_voter_count != 0) {
        text += formatter.FormatText(kOutgoing, {{"count", event.outgoing_voter_count}});
    }
    if (event.learner_count != 0) {
        text += formatter.FormatText(event.learner_count == 1 ? kOneLearner : kLearners,
                                     {{"count", event.learner_count}});
    }
    return text;
}

}  // namespace

LocalizedText NameOfConfiguration(const Event& event) {
    if (event.ground_truth == nullptr) return _("a configuration");
    const Configuration& now = event.ground_truth->configuration;
    const Configuration& before = event.ground_truth->previous_configuration;
    if (now.joint()) return _("the joint configuration");
    if (before.joint() || now.voters != before.voters || now.learners == before.learners)
        return _("the new configuration");
    const bool adds = now.learners.size() > before.learners.size();
    std::vector<NodeId> learners = adds ? now.learners : before.learners;
    std::erase_if(learners, [&](NodeId id) { return now.IsLearner(id) && before.IsLearner(id); });
    return FormatText(!adds ? _("the configuration that removes the learner {learners}")
                      : learners.size() == 1
                          ? _("the configuration that adds {learners} as a learner")
                          : _("the configuration that adds {learners} as learners"),
                      {{"learners", ListOfServers(learners)}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const ChangeJudged& event) {
    const std::string server = PrintServer(event.server);
    DescriptionTemplate description = SpecOf(event.verdict).Description();
    if (event.overlaps_pending_change)
        description = {kOverlapping, SpecOf(ChangeVerdict::kInProgress).citation, Tone::kBad};
    if (event.is_before_first_commit) description = kChangeBeforeCommit;
    return formatter.Say(description,
                         {{"change", formatter.In(JudgedPurpose(event))},
                          {"whom", server},
                          {"first", event.needs_catch_up ? formatter.In(kCatchesUpFirst) : ""}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const CatchUpEvent& event) {
    const std::string duration = PrintDuration(event.duration);
    const bool is_later_round = event.reason == CatchUpReason::kRoundBegun && event.round > 1;
    return formatter.Say(SpecOf(event.reason).Description(),
                         {{"whom", PrintServer(event.server)},
                          {"round", event.round},
                          {"target", event.target_index},
                          {"length", duration},
                          {"lasted", is_later_round ? formatter.FormatText(kPreviousRoundDuration,
                                                                           {{"length", duration}})
                                                    : ""}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const ConfigurationChanged& event) {
    DescriptionTemplate description = SpecOf(event.reason).Description();
    if (event.index == 0 && event.reason == ConfigurationReason::kReturned) {
        description.text = kRevertedToInitial;
    } else if (event.index == 0) {
        description.text = kInitialConfiguration;
    }
    if (event.outgoing_voter_count != 0) description.citation = kJoint;
    return formatter.Say(description,
                         {{"index", event.index}, {"members", Members(formatter, event)}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const TransferEvent& event) {
    return formatter.Say(SpecOf(event.reason).Description(), {{"target", PrintServer(event.target)},
                                                              {"match", event.match_index},
                                                              {"last", event.last_log_index}});
}

// ---- Reads and leases ----

namespace {

constexpr MsgId kFromRequester = _(" from {other}");
constexpr MsgId kLeaseExpiredAgo = _(": its lease had expired {length} earlier");

// A lease that appears to have expired longer ago than this was never held.
constexpr Micros kNeverHeldThreshold = 3600 * kSecond;

}  // namespace

EventDescription DescribeBody(const EventFormatter& formatter, const ReadJudged& event) {
    const bool has_peer = event.peer != NodeId{};
    const std::string peer = PrintServer(event.peer);
    const bool lease_expired =
        event.lease_remaining < 0 && event.lease_remaining > -kNeverHeldThreshold;
    return formatter.Say(
        SpecOf(event.reason).Description(),
        {{"index", event.read_index},
         {"round", event.round},
         {"other", peer},
         {"asker", has_peer ? formatter.FormatText(kFromRequester, {{"other", peer}}) : ""},
         {"left", PrintDuration(event.lease_remaining)},
         {"since", lease_expired
                       ? formatter.FormatText(kLeaseExpiredAgo,
                                              {{"length", PrintDuration(-event.lease_remaining)}})
                       : ""}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const LeaseTaken& event) {
    return formatter.Say(SpecOf(event.reason).Description(),
                         {{"left", PrintDuration(event.lease_remaining)}, {"term", event.term}});
}

}  // namespace raft::explain
