// The sentence of each action and of each option, and its place among the milestones.

#include <algorithm>
#include <array>
#include <string>
#include <vector>

#include "raft/explain/events/describe.h"
#include "raft/explain/events/translator.h"
#include "raft/sim/commands/client_commands.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/manual_commands.h"
#include "raft/sim/commands/message_commands.h"
#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/commands/time_commands.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/types/print.h"

namespace raft::explain {

namespace {

// Fills the placeholders {server} and {value}.
LocalizedText SentenceAbout(NodeId server, const MsgId& text, FormatArg value) {
    return FormatText(text, {{"server", PrintServer(server)}, std::move(value)});
}

// Fills the placeholders {from}, {to} and {value}.
LocalizedText SentenceAbout(const Cut& link, const MsgId& text, FormatArg value = {"value", ""}) {
    return FormatText(text, {{"from", PrintEnd(link.from, link.client)},
                             {"to", PrintEnd(link.to, link.client)},
                             std::move(value)});
}

LocalizedText RangeInWords(const Range& range) {
    if (range.low == range.high) return LocalizedText(PrintDuration(range.low));
    return FormatText(_("between {low} and {high}"),
                      {{"low", PrintDuration(range.low)}, {"high", PrintDuration(range.high)}});
}

// Returns a singular noun without an article: "message from S1 to S3".
LocalizedText MessageInWords(const MessageFilter& filter) {
    LocalizedText kind = _("message", "between servers");
    std::string from = filter.from ? PrintServer(*filter.from) : "";
    std::string to = filter.to ? PrintServer(*filter.to) : "";
    if (filter.type) kind = LocalizedText(NameOf(*filter.type));
    if (filter.client_type) {
        const bool is_reply = filter.client_type == ClientMessageType::kReply;
        kind = is_reply ? _("client reply") : _("client request");
        if (filter.client) (is_reply ? to : from) = PrintClient(*filter.client);
    }
    if (from.empty() && to.empty()) return kind;
    return FormatText(from.empty() ? _("{message} to {to}")
                      : to.empty() ? _("{message} from {from}")
                                   : _("{message} from {from} to {to}"),
                      {{"message", kind}, {"from", from}, {"to", to}});
}

// If one message is selected, its event replaces this sentence, and names the sender and receiver.
ActionDescription DescribeSelection(const MessageSelector& selector, const LocalizedText& fate) {
    const bool is_all = !selector.id && selector.match_choice == MessageSelector::Which::kAll;
    return {FormatText(is_all ? _("Every {message} was {fate}.") : _("One {message} was {fate}."),
                       {{"message", MessageInWords(selector.filter)}, {"fate", fate}}),
            is_all ? AsMilestone::kFault : AsMilestone::kUntilEffect};
}

ActionDescription DescribeTimers(const TimerFilter& filter, const MsgId& text) {
    const MsgId timers = filter.kind == TimerFilter::Kind::kElection ? _("election timers")
                         : filter.kind == TimerFilter::Kind::kLeader ? _("leader timers")
                                                                     : _("timers", "of all kinds");
    const LocalizedText owner =
        filter.server ? LocalizedText(PrintServer(*filter.server)) : _("all servers");
    return {FormatText(text, {{"timers", timers}, {"owner", owner}}), AsMilestone::kOmitted};
}

// ---- Faults ----

ActionDescription DescriptionOf(const Crash& action) {
    const MsgId text = action.torn ? _("{server} was set to crash in the middle of a disk write.")
                       : action.stage ? _("{server} was set to crash at the {value} stage.")
                                      : _("{server} was made to crash.");
    return {
        SentenceAbout(action.server, text, {"value", action.stage ? NameOf(*action.stage) : ""}),
        AsMilestone::kUntilEffect};
}

ActionDescription DescriptionOf(const Restart& action) {
    return {About(action.server, _("{server} was told to restart.")), AsMilestone::kUntilEffect};
}

ActionDescription DescriptionOf(const StopServer& action) {
    return {About(action.server, _("{server} was told to shut down.")), AsMilestone::kUntilEffect};
}

ActionDescription DescriptionOf(const Pause& action) {
    return {About(action.server, _("{server} was told to pause.")), AsMilestone::kUntilEffect};
}

ActionDescription DescriptionOf(const Resume& action) {
    return {About(action.server, _("{server} was told to resume.")), AsMilestone::kUntilEffect};
}

ActionDescription DescriptionOf(const Cut& action) {
    return {SentenceAbout(action, action.one_way ? _("The link from {from} to {to} was cut.")
                                                 : _("The link between {from} and {to} was cut.")),
            AsMilestone::kFault};
}

ActionDescription DescriptionOf(const Heal& action) {
    if (!action.link) return {_("The network was healed."), AsMilestone::kPlain};
    return {SentenceAbout(*action.link, action.link->one_way
                                            ? _("The link from {from} to {to} was restored.")
                                            : _("The link between {from} and {to} was restored.")),
            AsMilestone::kPlain};
}

ActionDescription DescriptionOf(const Partition& action) {
    if (action.sides.size() == 2) {
        return {FormatText(
                    _("The network was partitioned: {first} on one side, {second} on the other."),
                    {{"first", ListOfServers(action.sides[0])},
                     {"second", ListOfServers(action.sides[1])}}),
                AsMilestone::kFault};
    }
    LocalizedText groups;
    for (const std::vector<NodeId>& side : action.sides) {
        const LocalizedText group = ListOfServers(side);
        groups = groups.empty()
                     ? group
                     : FormatText(_("{groups}; {group}"), {{"groups", groups}, {"group", group}});
    }
    return {FormatText(action.sides.size() == 1
                           ? _("The network was partitioned, with links only among {groups}.")
                           : _("The network was partitioned into groups: {groups}."),
                       {{"groups", groups}}),
            AsMilestone::kFault};
}

ActionDescription DescriptionOf(const Isolate& action) {
    return {About(action.server, _("{server} was cut off from all other servers.")),
            AsMilestone::kFault};
}

ActionDescription DescriptionOf(const SetLinkLatency& action) {
    return {SentenceAbout(Cut{action.from, action.to},
                          _("The latency of the link between {from} and {to} was set to {value}."),
                          {"value", RangeInWords(action.latency)}),
            AsMilestone::kPlain};
}

ActionDescription DescriptionOf(const SetLinkLoss& action) {
    return {SentenceAbout(
                Cut{action.from, action.to},
                _("The link between {from} and {to} was set to lose {value} of its messages."),
                {"value", PrintPercent(action.loss_rate)}),
            AsMilestone::kPlain};
}

ActionDescription DescriptionOf(const SetLinkBandwidth& action) {
    const MsgId text = action.bandwidth == 0
                           ? _("The bandwidth between {from} and {to} was made unlimited.")
                           : _("The bandwidth between {from} and {to} was limited to {value}.");
    return {SentenceAbout(Cut{action.from, action.to}, text,
                          {"value", PrintBandwidth(action.bandwidth)}),
            AsMilestone::kPlain};
}

ActionDescription DescriptionOf(const SetClockRate& action) {
    return {SentenceAbout(action.server,
                          _("{server}'s clock was set to run at {value} of normal speed."),
                          {"value", PrintPercent(action.clock_rate)}),
            AsMilestone::kPlain};
}

ActionDescription DescriptionOf(const SetServerFsync& action) {
    return {
        SentenceAbout(action.server, _("{server}'s disk was set to take {value} for each write."),
                      {"value", RangeInWords(action.duration)}),
        AsMilestone::kPlain};
}

ActionDescription DescriptionOf(const SetDiskFault& action) {
    return {About(action.server, action.fault == DiskFault::kOk
                                     ? _("{server}'s disk was told to work normally.")
                                     : _("A fault was injected into {server}'s disk.")),
            AsMilestone::kUntilEffect};
}

ActionDescription DescriptionOf(const Wipe& action) {
    return {About(action.server, _("{server} was made to lose all data on its disk.")),
            AsMilestone::kUntilEffect};
}

ActionDescription DescriptionOf(const RandomFaults& action) {
    return {action.is_off ? _("Random faults were stopped.")
                          : _("Random faults began, while C1 keeps writing."),
            AsMilestone::kPlain};
}

// ---- Clients ----

ActionDescription DescriptionOf(const ClientCommand& action) {
    MsgId text = action.to ? _("{client} asked {server} to write {entry}.")
                           : _("{client} asked to write {entry}.");
    if (action.operation.kind == Operation::Kind::kDelete) {
        text = action.to ? _("{client} asked {server} to delete the key {key}.")
                         : _("{client} asked to delete the key {key}.");
    }
    return {FormatText(text, {{"client", PrintClient(action.client.value_or(ClientId{1}))},
                              {"key", QuoteKeyOrValue(action.operation.key)},
                              {"entry", PrintEntryContent(action.operation)},
                              {"server", PrintServer(action.to.value_or(NodeId{}))}}),
            AsMilestone::kPlain};
}

ActionDescription DescriptionOf(const GetValue& action) {
    return {FormatText(action.from ? _("{client} asked {server} for the value of {key}.")
                                   : _("{client} asked for the value of {key}."),
                       {{"client", PrintClient(action.client.value_or(ClientId{1}))},
                        {"key", QuoteKeyOrValue(action.key)},
                        {"server", PrintServer(action.from.value_or(NodeId{}))}}),
            AsMilestone::kPlain};
}

ActionDescription DescriptionOf(const Register& action) {
    return {FormatText(_("{client} asked to open a session."),
                       {{"client", PrintClient(action.client)}}),
            AsMilestone::kPlain};
}

ActionDescription DescriptionOf(const Retry& action) {
    return {
        FormatText(_("{client} retried its last write."), {{"client", PrintClient(action.client)}}),
        AsMilestone::kPlain};
}

ActionDescription DescriptionOf(const Load& action) {
    const MsgId text = action.commands_per_second == 0 ? _("The steady load of writes was stopped.")
                       : action.duration
                           ? _("Clients began to write at a rate of {n} per second, for {length}.")
                           : _("Clients began to write at a rate of {n} per second.");
    return {FormatText(text, {{"n", GroupDigits(action.commands_per_second)},
                              {"length", PrintDuration(action.duration.value_or(0))}}),
            AsMilestone::kPlain};
}

// ---- Messages and timers ----

ActionDescription DescriptionOf(const Deliver& action) {
    return {DescribeSelection(action.selector, _("delivered by hand")).text, AsMilestone::kOmitted};
}

ActionDescription DescriptionOf(const DeliverRequest& action) {
    return {About(action.to, _("A client's request was delivered to {server} by hand.")),
            AsMilestone::kOmitted};
}

ActionDescription DescriptionOf(const Drop& action) {
    return DescribeSelection(action.selector, _("dropped", "a message was ..."));
}

ActionDescription DescriptionOf(const Duplicate& action) {
    return DescribeSelection(action.selector, _("duplicated", "a message was ..."));
}

ActionDescription DescriptionOf(const Delay& action) {
    // The event of the message does not say for how long.
    const LocalizedText fate =
        FormatText(action.reorders ? _("delayed by {length}, and later ones could pass")
                                   : _("delayed by {length}"),
                   {{"length", PrintDuration(action.duration)}});
    return {DescribeSelection(action.selector, fate).text, AsMilestone::kFault};
}

ActionDescription DescriptionOf(const Hold& action) {
    return {FormatText(_("A hold was placed on every {message}."),
                       {{"message", MessageInWords(action.filter)}}),
            AsMilestone::kOmitted};
}

ActionDescription DescriptionOf(const Release& action) {
    return {FormatText(_("The hold on every {message} was lifted."),
                       {{"message", MessageInWords(action.filter)}}),
            AsMilestone::kOmitted};
}

ActionDescription DescriptionOf(const HoldTimers& action) {
    return DescribeTimers(action.filter, _("The {timers} of {owner} were held."));
}

ActionDescription DescriptionOf(const ReleaseTimers& action) {
    return DescribeTimers(action.filter, _("The {timers} of {owner} were released."));
}

// ---- Manual control ----

ActionDescription DescriptionOf(const TickServer& action) {
    const MsgId text = action.count == 1 ? _("{server}'s clock was advanced by {value} tick.")
                                         : _("{server}'s clock was advanced by {value} ticks.");
    return {SentenceAbout(action.server, text, {"value", action.count}), AsMilestone::kOmitted};
}

ActionDescription DescriptionOf(const SetFixedTimeout& action) {
    const MsgId text = action.timeout ? _("{server}'s election timeout was fixed at {value}.")
                                      : _("{server}'s election timeout was made random.");
    return {
        SentenceAbout(action.server, text, {"value", PrintDuration(action.timeout.value_or(0))}),
        AsMilestone::kOmitted};
}

ActionDescription DescriptionOf(const PersistNow& action) {
    return {About(action.server, _("{server}'s disk was told to complete its writes.")),
            AsMilestone::kOmitted};
}

ActionDescription DescriptionOf(const ApplyNow& action) {
    const MsgId text = action.count == 1
                           ? _("{server} was told to apply its next committed entry.")
                           : _("{server} was told to apply up to {value} committed entries.");
    return {SentenceAbout(action.server, text, {"value", action.count}), AsMilestone::kOmitted};
}

ActionDescription DescriptionOf(const Edit& action) {
    return {About(action.server, _("{server}'s persistent state was edited by hand.")),
            AsMilestone::kFault};
}

ActionDescription DescriptionOf(const Inject& action) {
    return {FormatText(_("A forged {message} was injected."),
                       {{"message", MessageInWords({TypeOf(action.message), action.message.from,
                                                    action.message.to})}}),
            AsMilestone::kFault};
}

ActionDescription DescriptionOf(const At& action) {
    return {FormatText(_("An action was scheduled for {time}."), {{"time", TimeText(action.time)}}),
            AsMilestone::kOmitted};
}

// ---- The protocol ----

ActionDescription DescriptionOf(const FireTimeout& action) {
    return {About(action.server, _("{server}'s election timeout was made to expire.")),
            AsMilestone::kOmitted};
}

ActionDescription DescriptionOf(const SendHeartbeats& action) {
    return {About(action.server, _("{server} was told to send heartbeats.")),
            AsMilestone::kOmitted};
}

ActionDescription DescriptionOf(const TransferLeadershipCommand& action) {
    return {About(action.target, _("A transfer of leadership to {server} was requested.")),
            AsMilestone::kPlain};
}

ActionDescription DescriptionOf(const TakeSnapshot& action) {
    return {About(action.server, _("{server} was told to take a snapshot.")),
            AsMilestone::kUntilEffect};
}

ActionDescription DescriptionOf(const ChangeMembers& action) {
    return {FormatText(action.has_waited
                           ? _("The leader was now ready for the membership change {change}.")
                           : _("A membership change {change} was requested."),
                       {{"change", PurposeOfChange(action.change)}}),
            AsMilestone::kUntilEffect};
}

ActionDescription DescriptionOf(const SetBug& action) {
    const MsgId text = !action.enabled ? _("A rule of Raft was restored: {rule}")
                       : action.server ? _("A rule of Raft was changed on {server}: {description}")
                                       : _("A rule of Raft was changed: {description}");
    return {FormatText(text, {{"rule", sim::SpecOf(action.bug).correct_rule_text},
                              {"server", PrintServer(action.server.value_or(NodeId{}))},
                              {"description", sim::SpecOf(action.bug).description}}),
            action.enabled ? AsMilestone::kFault : AsMilestone::kPlain};
}

// ---- Options ----

struct OptionSentences {
    OptionName value{};
    // For a number: a sentence with {value}, and optionally one for 0. For a choice: one sentence
    // per choice, or a single one in which {value} is "on" or "off", "manual" or "automatic".
    std::array<MsgId, 4> texts{};
};

// clang-format off
constexpr OptionSentences kOptionSentences[] = {
    {OptionName::kElectionTimeout, {_("The election timeout was set to {value}.")}},
    {OptionName::kHeartbeat, {_("The heartbeat interval was set to {value}.")}},
    {OptionName::kLatency, {_("The network latency was set to {value}.")}},
    {OptionName::kLoss, {_("The network was set to lose {value} of the messages.")}},
    {OptionName::kDuplicate, {_("The network was set to duplicate {value} of the messages.")}},
    {OptionName::kBandwidth,
     {_("The network's bandwidth was limited to {value} per link."),
      _("The network's bandwidth was made unlimited.")}},
    {OptionName::kReorder, {_("Reordering of messages was turned {value}.")}},
    {OptionName::kFsync, {_("The duration of a disk write was set to {value}.")}},
    {OptionName::kNoop, {_("A new leader's no-op entry was turned {value}.")}},
    {OptionName::kBackoff,
     {_("Leaders were set to back off by one entry at a time."),
      _("Leaders were set to back off by one term at a time.")}},
    {OptionName::kMaxEntries,
     {_("The number of entries per AppendEntries was limited to {value}."),
      _("The number of entries per AppendEntries was made unlimited.")}},
    {OptionName::kInflight,
     {_("The number of unacknowledged AppendEntries per follower was limited to {value}."),
      _("The number of unacknowledged AppendEntries was made unlimited.")}},
    {OptionName::kSessions,
     {_("The number of client sessions was limited to {value}."),
      _("The number of client sessions was made unlimited.")}},
    {OptionName::kTick, {_("The length of a manual clock tick was set to {value}.")}},
    {OptionName::kClock, {_("The servers' clocks were made {value}.")}},
    {OptionName::kDelivery, {_("The delivery of messages was made {value}.")}},
    {OptionName::kPersist, {_("The completion of disk writes was made {value}.")}},
    {OptionName::kApply, {_("Applying committed entries was made {value}.")}},
    {OptionName::kPreVote,
     {_("Pre-vote was turned off."),
      _("Pre-vote was turned on."),
      _("Pre-vote was turned on, with checks of only the term and the log.")}},
    {OptionName::kCheckQuorum, {_("CheckQuorum was turned {value}.")}},
    {OptionName::kMembership,
     {_("Membership changes were set to go one server at a time."),
      _("Membership changes were set to use joint consensus.")}},
    {OptionName::kSnapshotEvery,
     {_("The number of entries between automatic snapshots was set to {value}."),
      _("Automatic snapshots were turned off.")}},
    {OptionName::kChunk,
     {_("The size of a snapshot chunk was limited to {value}."),
      _("The size of a snapshot chunk was made unlimited.")}},
    {OptionName::kLease,
     {_("The duration of a follower lease was set to {value}."),
      _("Follower leases were turned off.")}},
    {OptionName::kClockDriftBound,
     {_("The assumed bound on clock drift was set to a factor of {value}.")}},
    {OptionName::kRequests, {_("The delivery of client requests was made {value}.")}},
    {OptionName::kClientSessions, {_("Client sessions were turned {value}.")}},
    {OptionName::kClientRetry, {_("Retries by clients were turned {value}.")}},
    {OptionName::kLeaderDisk,
     {_("Leaders were set to send entries while they write them to disk."),
      _("Leaders were set to write entries to disk before they send them."),
      _("Leaders were set to send no further AppendEntries during a disk write.")}},
    {OptionName::kCatchUp, {_("The catch-up phase for new servers was turned {value}.")}},
    {OptionName::kForward, {_("Forwarding of requests to the leader was turned {value}.")}},
    {OptionName::kDefaultRead,
     {_("Reads were set to use ReadIndex by default."),
      _("Reads were set to use a leader's local state by default."),
      _("Reads were set to use any server's local state by default."),
      _("Reads were set to use the leader's lease by default.")}},
    {OptionName::kErrorAtStepDown,
     {_("Failing pending requests when a leader steps down was turned {value}.")}},
};
// clang-format on

LocalizedText OptionValueInWords(const SetOption& option) {
    const OptionKind kind = RowOf(option.name).syntax.kind;
    if (kind == OptionKind::kRange) return RangeInWords(option.range);
    if (kind == OptionKind::kSize) return LocalizedText(PrintSize(option.count));
    if (kind == OptionKind::kDriveMode)
        return option.is_on ? _("automatic", "was made ...") : _("manual", "was made ...");
    if (kind == OptionKind::kChoice)
        return option.is_on ? _("on", "was turned ...") : _("off", "was turned ...");
    return LocalizedText(PrintOptionValue(option));
}

ActionDescription DescriptionOf(const SetOption& action) {
    const OptionSpec& spec = RowOf(action.name);
    const auto& texts =
        CompleteTable<kOptionSentences>()[static_cast<std::size_t>(action.name)].texts;
    ClusterOptions options;
    StoreOptionValue(options, action);
    const auto number = static_cast<std::size_t>(spec.field.get(options).high);
    using enum OptionName;
    const bool only_stages =
        std::ranges::count(std::array{kTick, kClock, kDelivery, kPersist, kApply, kRequests},
                           action.name) > 0;
    const std::size_t index = !spec.Choices().empty() ? number : number == 0 ? 1 : 0;
    return {FormatText(texts.at(index).empty() ? texts[0] : texts.at(index),
                       {{"value", OptionValueInWords(action)}}),
            only_stages ? AsMilestone::kOmitted : AsMilestone::kPlain};
}

// Calls the `DescriptionOf` for the struct that `command` holds, which must be one of `Actions`.
template <class Action, class... Actions>
ActionDescription DescribeOneOf(const Command& command) {
    if constexpr (sizeof...(Actions) > 0) {
        if (!command.Is<Action>()) return DescribeOneOf<Actions...>(command);
    }
    RAFT_CHECK(command.Is<Action>());
    return DescriptionOf(*command.As<Action>());
}

}  // namespace

ActionDescription DescribeAction(const Command& command) {
    return DescribeOneOf<Crash, Restart, StopServer, Pause, Resume, Cut, Heal, Partition, Isolate,
                         SetLinkLatency, SetLinkLoss, SetLinkBandwidth, SetClockRate,
                         SetServerFsync, SetDiskFault, Wipe, RandomFaults, ClientCommand, GetValue,
                         Register, Retry, Load, Deliver, DeliverRequest, Drop, Duplicate, Delay,
                         Hold, Release, HoldTimers, ReleaseTimers, TickServer, SetFixedTimeout,
                         PersistNow, ApplyNow, Edit, Inject, At, FireTimeout, SendHeartbeats,
                         TransferLeadershipCommand, TakeSnapshot, ChangeMembers, SetBug, SetOption>(
        command);
}

LocalizedText PurposeOfChange(const MembershipChange& change) {
    if (change.kind != ChangeKind::kReplace)
        return FormatText(SpecOf(change.kind).text, {{"whom", PrintServer(change.server)}});
    return FormatText(_("to change the voters to {voters}"),
                      {{"voters", ListOfServers(change.voters)}});
}

LocalizedText SentenceOf(const Command& command) {
    if (KindOf(command) == CommandKind::kAction) return DescribeAction(command).text;
    if (KindOf(command) == CommandKind::kNewCluster) return _("A new cluster was started.");
    if (KindOf(command) == CommandKind::kLesson) return _("The presentation was changed.");
    return command.Is<Cancel>() ? _("A scheduled action was canceled.")
                                : _("The cluster was set up.");
}

}  // namespace raft::explain
