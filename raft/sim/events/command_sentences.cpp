// The sentence of each action and of each option, and its place among the milestones.

#include <algorithm>
#include <array>
#include <string>
#include <vector>

#include "raft/sim/cluster/print.h"
#include "raft/sim/events/describe.h"
#include "raft/sim/events/translator.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/client_commands.h"
#include "raft/sim/script/fault_commands.h"
#include "raft/sim/script/manual_commands.h"
#include "raft/sim/script/message_commands.h"
#include "raft/sim/script/protocol_commands.h"
#include "raft/sim/script/setup_commands.h"
#include "raft/sim/script/time_commands.h"

namespace raft::sim {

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

// The event of a single message then names its sender and receiver.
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

}  // namespace

// ---- Faults ----

ActionDescription Crash::Describe() const {
    const MsgId text = torn    ? _("{server} was set to crash in the middle of a disk write.")
                       : stage ? _("{server} was set to crash at the {value} stage.")
                               : _("{server} was made to crash.");
    return {SentenceAbout(server, text, {"value", stage ? NameOf(*stage) : ""}),
            AsMilestone::kUntilEffect};
}

ActionDescription Restart::Describe() const {
    return {About(server, _("{server} was told to restart.")), AsMilestone::kUntilEffect};
}

ActionDescription StopServer::Describe() const {
    return {About(server, _("{server} was told to shut down.")), AsMilestone::kUntilEffect};
}

ActionDescription Pause::Describe() const {
    return {About(server, _("{server} was told to pause.")), AsMilestone::kUntilEffect};
}

ActionDescription Resume::Describe() const {
    return {About(server, _("{server} was told to resume.")), AsMilestone::kUntilEffect};
}

ActionDescription Cut::Describe() const {
    return {SentenceAbout(*this, one_way ? _("The link from {from} to {to} was cut.")
                                         : _("The link between {from} and {to} was cut.")),
            AsMilestone::kFault};
}

ActionDescription Heal::Describe() const {
    if (!link) return {_("The network was healed."), AsMilestone::kPlain};
    return {
        SentenceAbout(*link, link->one_way ? _("The link from {from} to {to} was restored.")
                                           : _("The link between {from} and {to} was restored.")),
        AsMilestone::kPlain};
}

ActionDescription Partition::Describe() const {
    if (sides.size() == 2) {
        return {FormatText(
                    _("The network was partitioned: {first} on one side, {second} on the other."),
                    {{"first", ListOfServers(sides[0])}, {"second", ListOfServers(sides[1])}}),
                AsMilestone::kFault};
    }
    LocalizedText groups;
    for (const std::vector<NodeId>& side : sides) {
        const LocalizedText group = ListOfServers(side);
        groups = groups.empty()
                     ? group
                     : FormatText(_("{groups}; {group}"), {{"groups", groups}, {"group", group}});
    }
    return {FormatText(sides.size() == 1
                           ? _("The network was partitioned, with links only among {groups}.")
                           : _("The network was partitioned into groups: {groups}."),
                       {{"groups", groups}}),
            AsMilestone::kFault};
}

ActionDescription Isolate::Describe() const {
    return {About(server, _("{server} was cut off from all other servers.")), AsMilestone::kFault};
}

ActionDescription SetLinkLatency::Describe() const {
    return {SentenceAbout(Cut{from, to},
                          _("The latency of the link between {from} and {to} was set to {value}."),
                          {"value", RangeInWords(latency)}),
            AsMilestone::kPlain};
}

ActionDescription SetLinkLoss::Describe() const {
    return {SentenceAbout(
                Cut{from, to},
                _("The link between {from} and {to} was set to lose {value} of its messages."),
                {"value", PrintPercent(loss_rate)}),
            AsMilestone::kPlain};
}

ActionDescription SetLinkBandwidth::Describe() const {
    const MsgId text = bandwidth == 0
                           ? _("The bandwidth between {from} and {to} was made unlimited.")
                           : _("The bandwidth between {from} and {to} was limited to {value}.");
    return {SentenceAbout(Cut{from, to}, text, {"value", PrintBandwidth(bandwidth)}),
            AsMilestone::kPlain};
}

ActionDescription SetClockRate::Describe() const {
    return {SentenceAbout(server, _("{server}'s clock was set to run at {value} of normal speed."),
                          {"value", PrintPercent(clock_rate)}),
            AsMilestone::kPlain};
}

ActionDescription SetServerFsync::Describe() const {
    return {SentenceAbout(server, _("{server}'s disk was set to take {value} for each write."),
                          {"value", RangeInWords(duration)}),
            AsMilestone::kPlain};
}

ActionDescription SetDiskFault::Describe() const {
    return {
        About(server, fault == DiskFault::kOk ? _("{server}'s disk was told to work normally.")
                                              : _("A fault was injected into {server}'s disk.")),
        AsMilestone::kUntilEffect};
}

ActionDescription Wipe::Describe() const {
    return {About(server, _("{server} was made to lose all data on its disk.")),
            AsMilestone::kUntilEffect};
}

// ---- Clients ----

ActionDescription ClientCommand::Describe() const {
    MsgId text =
        to ? _("{client} asked {server} to write {entry}.") : _("{client} asked to write {entry}.");
    if (operation.kind == Operation::Kind::kDelete) {
        text = to ? _("{client} asked {server} to delete the key {key}.")
                  : _("{client} asked to delete the key {key}.");
    }
    return {FormatText(text, {{"client", PrintClient(client.value_or(ClientId{1}))},
                              {"key", QuoteKeyOrValue(operation.key)},
                              {"entry", PrintEntryContent(operation)},
                              {"server", PrintServer(to.value_or(NodeId{}))}}),
            AsMilestone::kPlain};
}

ActionDescription GetValue::Describe() const {
    return {FormatText(from ? _("{client} asked {server} for the value of {key}.")
                            : _("{client} asked for the value of {key}."),
                       {{"client", PrintClient(client.value_or(ClientId{1}))},
                        {"key", QuoteKeyOrValue(key)},
                        {"server", PrintServer(from.value_or(NodeId{}))}}),
            AsMilestone::kPlain};
}

ActionDescription Register::Describe() const {
    return {FormatText(_("{client} asked to open a session."), {{"client", PrintClient(client)}}),
            AsMilestone::kPlain};
}

ActionDescription Retry::Describe() const {
    return {FormatText(_("{client} retried its last write."), {{"client", PrintClient(client)}}),
            AsMilestone::kPlain};
}

ActionDescription Load::Describe() const {
    const MsgId text = commands_per_second == 0 ? _("The steady load of writes was stopped.")
                       : duration
                           ? _("Clients began to write at a rate of {n} per second, for {length}.")
                           : _("Clients began to write at a rate of {n} per second.");
    return {FormatText(text, {{"n", GroupDigits(commands_per_second)},
                              {"length", PrintDuration(duration.value_or(0))}}),
            AsMilestone::kPlain};
}

// ---- Messages and timers ----

ActionDescription Deliver::Describe() const {
    return {DescribeSelection(selector, _("delivered by hand")).text, AsMilestone::kOmitted};
}

ActionDescription DeliverRequest::Describe() const {
    return {About(to, _("A client's request was delivered to {server} by hand.")),
            AsMilestone::kOmitted};
}

ActionDescription Drop::Describe() const {
    return DescribeSelection(selector, _("dropped", "a message was ..."));
}

ActionDescription Duplicate::Describe() const {
    return DescribeSelection(selector, _("duplicated", "a message was ..."));
}

ActionDescription Delay::Describe() const {
    // The event of the message does not say for how long.
    const LocalizedText fate =
        FormatText(_("delayed by {length}"), {{"length", PrintDuration(duration)}});
    return {DescribeSelection(selector, fate).text, AsMilestone::kFault};
}

ActionDescription Hold::Describe() const {
    return {FormatText(_("A hold was placed on every {message}."),
                       {{"message", MessageInWords(filter)}}),
            AsMilestone::kOmitted};
}

ActionDescription Release::Describe() const {
    return {FormatText(_("The hold on every {message} was lifted."),
                       {{"message", MessageInWords(filter)}}),
            AsMilestone::kOmitted};
}

ActionDescription HoldTimers::Describe() const {
    return DescribeTimers(filter, _("The {timers} of {owner} were held."));
}

ActionDescription ReleaseTimers::Describe() const {
    return DescribeTimers(filter, _("The {timers} of {owner} were released."));
}

// ---- Manual control ----

ActionDescription TickServer::Describe() const {
    const MsgId text = count == 1 ? _("{server}'s clock was advanced by {value} tick.")
                                  : _("{server}'s clock was advanced by {value} ticks.");
    return {SentenceAbout(server, text, {"value", count}), AsMilestone::kOmitted};
}

ActionDescription SetFixedTimeout::Describe() const {
    const MsgId text = timeout ? _("{server}'s election timeout was fixed at {value}.")
                               : _("{server}'s election timeout was made random.");
    return {SentenceAbout(server, text, {"value", PrintDuration(timeout.value_or(0))}),
            AsMilestone::kOmitted};
}

ActionDescription PersistNow::Describe() const {
    return {About(server, _("{server}'s disk was told to complete its writes.")),
            AsMilestone::kOmitted};
}

ActionDescription ApplyNow::Describe() const {
    const MsgId text = count == 1
                           ? _("{server} was told to apply its next committed entry.")
                           : _("{server} was told to apply up to {value} committed entries.");
    return {SentenceAbout(server, text, {"value", count}), AsMilestone::kOmitted};
}

ActionDescription Edit::Describe() const {
    return {About(server, _("{server}'s persistent state was edited by hand.")),
            AsMilestone::kFault};
}

ActionDescription Inject::Describe() const {
    return {FormatText(_("A forged {message} was injected."),
                       {{"message", MessageInWords({TypeOf(message), message.from, message.to})}}),
            AsMilestone::kFault};
}

ActionDescription At::Describe() const {
    return {FormatText(_("An action was scheduled for {time}."), {{"time", TimeText(time)}}),
            AsMilestone::kOmitted};
}

// ---- The protocol ----

ActionDescription FireTimeout::Describe() const {
    return {About(server, _("{server}'s election timeout was made to expire.")),
            AsMilestone::kOmitted};
}

ActionDescription SendHeartbeats::Describe() const {
    return {About(server, _("{server} was told to send heartbeats.")), AsMilestone::kOmitted};
}

ActionDescription TransferLeadershipCommand::Describe() const {
    return {About(target, _("A transfer of leadership to {server} was requested.")),
            AsMilestone::kPlain};
}

ActionDescription TakeSnapshot::Describe() const {
    return {About(server, _("{server} was told to take a snapshot.")), AsMilestone::kUntilEffect};
}

LocalizedText PurposeOfChange(const MembershipChange& change) {
    if (change.kind != ChangeKind::kReplace)
        return FormatText(SpecOf(change.kind).text, {{"whom", PrintServer(change.server)}});
    return FormatText(_("to change the voters to {voters}"),
                      {{"voters", ListOfServers(change.voters)}});
}

ActionDescription ChangeMembers::Describe() const {
    return {
        FormatText(has_waited ? _("The leader was now ready for the membership change {change}.")
                              : _("A membership change {change} was requested."),
                   {{"change", PurposeOfChange(change)}}),
        AsMilestone::kUntilEffect};
}

ActionDescription SetBug::Describe() const {
    const MsgId text = !enabled ? _("A rule of Raft was restored: {rule}")
                       : server ? _("A rule of Raft was changed on {server}: {description}")
                                : _("A rule of Raft was changed: {description}");
    return {FormatText(text, {{"rule", SpecOf(bug).correct_rule_text},
                              {"server", PrintServer(server.value_or(NodeId{}))},
                              {"description", SpecOf(bug).description}}),
            enabled ? AsMilestone::kFault : AsMilestone::kPlain};
}

// ---- Options ----

namespace {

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

}  // namespace

ActionDescription SetOption::Describe() const {
    const OptionSpec& spec = RowOf(name);
    const auto& texts = CompleteTable<kOptionSentences>()[static_cast<std::size_t>(name)].texts;
    ClusterOptions options;
    StoreOptionValue(options, *this);
    const auto number = static_cast<std::size_t>(spec.field.get(options).high);
    using enum OptionName;
    const bool only_stages =
        std::ranges::count(std::array{kTick, kClock, kDelivery, kPersist, kApply, kRequests},
                           name) > 0;
    const std::size_t index = !spec.Choices().empty() ? number : number == 0 ? 1 : 0;
    return {FormatText(texts.at(index).empty() ? texts[0] : texts.at(index),
                       {{"value", OptionValueInWords(*this)}}),
            only_stages ? AsMilestone::kOmitted : AsMilestone::kPlain};
}

LocalizedText SentenceOf(const Command& command) {
    if (KindOf(command) == CommandKind::kAction) return command.Describe().text;
    if (KindOf(command) == CommandKind::kNewCluster) return _("A new cluster was started.");
    if (KindOf(command) == CommandKind::kLesson) return _("The presentation was changed.");
    return command.Is<Cancel>() ? _("A scheduled action was canceled.")
                                : _("The cluster was set up.");
}

}  // namespace raft::sim
