// Arguments, help and execution of each message command.

#include "raft/sim/commands/message_commands.h"

#include <array>
#include <utility>
#include <vector>

#include "raft/sim/cluster/memory.h"
#include "raft/sim/cluster/message_delivery.h"
#include "raft/sim/script/argument_types.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/types/print.h"

namespace raft::sim {

namespace {

constexpr MsgId kMessageDetails = _(
    "MSG is an id like #17, or a filter: TYPE, S1 -> S3, -> S3, S1 ->, TYPE S1 -> S3, or "
    "nothing.\nIf several messages match, the oldest is used, unless \"last\" or \"all\" follows.\n"
    "Clients' messages match only if the filter names a client or their type, ClientRequest or\n"
    "ClientReply: \"drop S1 -> C1\". They have ids of their own, like ClientMessage #3.");

constexpr MsgId kFilterDetails = _(
    "FILTER is TYPE, S1 -> S3, -> S3, S1 ->, TYPE S1 -> S3, or nothing for every message.\n"
    "Clients' messages are held only if it names a client or their type, ClientRequest or\n"
    "ClientReply: \"hold -> C1\". \"release\" alone ends those holds too.\nA held "
    "timer stands still, but is reset as usual; \"timeout\" and \"heartbeat\" still work.\nLeader "
    "timers are the heartbeat timer and a leader's deadlines, such as that of CheckQuorum.\nThe "
    "window releases a script's timers when the user takes over the cluster.");

// Both may be empty, and then match every message.
constexpr ArgumentType<MessageSelector> kSelectorArg{
    "[MSG]",
    [](TokenReader& reader, MessageSelector& selector) { selector = ReadSelector(reader); },
    PrintSelector};
constexpr ArgumentType<MessageFilter> kFilterArg{
    "[FILTER]", [](TokenReader& reader, MessageFilter& filter) { filter = ReadFilter(reader); },
    PrintFilter};

template <class Struct>
Arguments SelectorArgument(Struct& command) {
    return {Required(command.selector, kSelectorArg)};
}

template <class Struct>
Arguments FilterArgument(Struct& command) {
    return {Required(command.filter, kFilterArg)};
}

template <class Struct, TimerFilter::Kind kKind>
Arguments TimerFilterArguments(Struct& command) {
    using Kind = TimerFilter::Kind;
    Arguments arguments{Fixed<kKind>(command.filter.kind)};
    if (kKind != Kind::kAll)
        arguments.push_back(Keyword(kKind == Kind::kElection ? "election" : "leader"));
    arguments.push_back(Keyword("timers"));
    arguments.push_back(Optional(command.filter.server, kServerArg));
    return arguments;
}

template <class ForMessages, class ForTimers>
constexpr std::array<CommandForm, 5> MessageAndTimerForms() {
    using Kind = TimerFilter::Kind;
    return {Form<FilterArgument<ForMessages>>(),
            Form<TimerFilterArguments<ForTimers, Kind::kAll>>(),
            Form<TimerFilterArguments<ForTimers, Kind::kElection>>(),
            Form<TimerFilterArguments<ForTimers, Kind::kLeader>>()};
}

Status NoneInFlight(const MessageSelector& selector) {
    if (selector.id.has_value()) {
        return {Status::Code::kUnknown, FormatText(_("no message {filter} is in flight"),
                                                   {{"filter", PrintSelector(selector)}})};
    }
    // "all" succeeds even if nothing matches.
    if (selector.match_choice == MessageSelector::Which::kAll) return Status::Ok();
    if (selector.filter == MessageFilter{}) return Refused(_("no message is in flight"));
    return Refused(FormatText(_("no message {filter} is in flight"),
                              {{"filter", PrintFilter(selector.filter)}}));
}

bool IsForClients(const MessageSelector& selector) {
    return selector.id ? *selector.id >= kClientMessageBase
                       : selector.filter.client_type.has_value();
}

template <class Action>
Status ForClientMessages(const Simulation& sim, const MessageSelector& selector,
                         const Action& action) {
    const std::vector<Clients::Slot> slots = sim.clients.Select(selector);
    for (const Clients::Slot slot : slots) action(slot);
    return slots.empty() ? NoneInFlight(selector) : Status::Ok();
}

Status SelectMessages(const Simulation& sim, const MessageSelector& selector,
                      std::vector<Network::Slot>& slots, bool include_held) {
    using Which = MessageSelector::Which;
    if (selector.id.has_value()) {
        const auto slot = sim.network.SlotOf(*selector.id);
        if (!slot.has_value()) return NoneInFlight(selector);
        slots.push_back(*slot);
        return Status::Ok();
    }
    // An empty filter skips held messages, unless `include_held` is set.
    const bool empty_filter = selector.filter == MessageFilter{};
    for (const Network::Slot slot : sim.network.Matching(selector.filter)) {
        if (!empty_filter || include_held || !sim.network.at(slot).held) slots.push_back(slot);
    }
    if (slots.empty()) return NoneInFlight(selector);
    if (selector.match_choice == Which::kFirst) slots = {slots.front()};
    if (selector.match_choice == Which::kLast) slots = {slots.back()};
    return Status::Ok();
}

}  // namespace

// ---- deliver ----

static Status DeliverAll(Simulation& sim, const MessageFilter& filter) {
    // Deliveries cause replies, so a network that never goes idle would loop forever.
    constexpr int kDeliveriesMax = 100'000;
    // Each delivery searches all messages for the oldest.
    constexpr std::uint64_t kSearchedMax = 200'000'000;
    std::uint64_t searched_slots = 0;
    const bool include_held = filter != MessageFilter{};
    Simulation saved_state = sim.SaveState();
    EventBudget budget(sim);
    for (int delivered = 0; delivered < kDeliveriesMax; ++delivered) {
        const auto slot = sim.network.Oldest(filter, include_held);
        if (!slot.has_value()) return Status::Ok();
        DeliverNow(sim, *slot);
        sim.servers.Drain(sim);
        searched_slots += sim.network.capacity();
        if (searched_slots > kSearchedMax || !budget.Check(sim).ok()) break;
    }
    sim.RollBackTo(std::move(saved_state));
    return TooManyEventsAtOnce();
}

static Arguments DeliverRequestArguments(DeliverRequest& deliver) {
    return {Keyword("request"),
            Required(deliver.request_id, kNumberArg).Expecting(_("the number of a client request")),
            Required("to", deliver.to, kServerArg)};
}

constexpr CommandSpec kDeliverCommand{
    .keyword = "deliver",
    .category = CommandCategory::kMessages,
    .description =
        _("Delivers a message now, even a held one. With \"set requests manual\", delivers "
          "client request N."),
    .example = "deliver #17",
    .details = kMessageDetails,
    .forms = {Form<SelectorArgument<Deliver>>(), Form<DeliverRequestArguments>()},
};

Status Deliver::Do(Simulation& sim) const {
    if (IsForClients(selector)) {
        return ForClientMessages(sim, selector, [&](Clients::Slot slot) {
            sim.clients.DeliverMessage(sim, slot, Stepping::kByStages);
        });
    }
    const bool selects_all = selector.match_choice == MessageSelector::Which::kAll;
    std::vector<Network::Slot> slots;
    RAFT_RETURN_IF_ERROR(SelectMessages(sim, selector, slots, false));
    if (selects_all && !selector.id.has_value()) {
        RAFT_RETURN_IF_ERROR(DeliverAll(sim, selector.filter));
    } else {
        for (const Network::Slot slot : slots) DeliverNow(sim, slot);
    }
    RescheduleMessages(sim);
    return Status::Ok();
}

Status DeliverRequest::Do(Simulation& sim) const {
    return sim.clients.Deliver(sim, request_id, to);
}

// ---- drop ----

constexpr CommandSpec kDropCommand{
    .keyword = "drop",
    .category = CommandCategory::kMessages,
    .description = _("Drops a message."),
    .example = "drop AppendEntries S1 -> S3 all",
    .details = kMessageDetails,
    .forms = {Form<SelectorArgument<Drop>>()},
};

Status Drop::Do(Simulation& sim) const {
    if (IsForClients(selector)) {
        return ForClientMessages(sim, selector,
                                 [&](Clients::Slot slot) { sim.clients.DropMessage(sim, slot); });
    }
    std::vector<Network::Slot> slots;
    RAFT_RETURN_IF_ERROR(SelectMessages(sim, selector, slots, true));
    for (const Network::Slot slot : slots) {
        RecordLostLeaderMessage(
            sim, sim.network.at(slot).message,
            sim.EmitMessageEvent(MessageFate::kDropped, sim.network.at(slot), sim.command_event));
        sim.network.Remove(slot);
    }
    RescheduleMessages(sim);
    return Status::Ok();
}

// ---- duplicate ----

constexpr CommandSpec kDuplicateCommand{
    .keyword = "duplicate",
    .category = CommandCategory::kMessages,
    .description = _("Duplicates a message."),
    .example = "duplicate #17",
    .details = kMessageDetails,
    .forms = {Form<SelectorArgument<Duplicate>>()},
};

Status Duplicate::Do(Simulation& sim) const {
    if (IsForClients(selector))
        return Refused(
            _("a client's message cannot be duplicated; \"retry\" sends a request again"));
    // Each `duplicate all` doubles the messages in flight.
    constexpr std::size_t kInFlightMax = 10'000;
    std::vector<Network::Slot> slots;
    RAFT_RETURN_IF_ERROR(SelectMessages(sim, selector, slots, true));
    if (sim.network.size() + slots.size() > kInFlightMax) {
        return Refused(FormatText(_("this would put more than {most} messages in flight; deliver "
                                    "or drop some first"),
                                  {{"most", kInFlightMax}}));
    }
    std::size_t bytes = BacklogBytes(sim);
    for (const Network::Slot slot : slots) bytes += BytesOf(sim.network.at(slot).message);
    if (bytes > kBacklogBytesMax) return BacklogTooLarge();
    for (const Network::Slot slot : slots) {
        const MessageId original_id = sim.network.at(slot).id;
        const Network::Slot copy_slot = sim.network.Duplicate(slot, sim.now, sim.options);
        sim.network.at(copy_slot).cause =
            sim.EmitMessageEvent(MessageFate::kDuplicated, sim.network.at(copy_slot),
                                 sim.command_event, LossReason::kNone, original_id);
        ScheduleMessage(sim, copy_slot);
    }
    return Status::Ok();
}

// ---- delay ----

static Arguments DelayArguments(Delay& delay) {
    return {Required(delay.selector, kSelectorArg), Required(delay.duration, kDurationArg),
            OptionalFlag("reorder", delay.reorders)};
}

constexpr CommandSpec kDelayCommand{
    .keyword = "delay",
    .category = CommandCategory::kMessages,
    .description =
        _("Delays a message by the given duration. With reorder off, later messages between "
          "the same servers wait behind it, unless the command ends with \"reorder\"."),
    .example = "delay S1 -> S3 50ms",
    .details = kMessageDetails,
    .forms = {Form<DelayArguments>()},
};

Status Delay::Do(Simulation& sim) const {
    if (IsForClients(selector)) {
        if (reorders) return Refused(_("only a message between servers can be reordered"));
        return ForClientMessages(sim, selector, [&](Clients::Slot slot) {
            sim.clients.DelayMessage(sim, slot, duration);
        });
    }
    std::vector<Network::Slot> slots;
    RAFT_RETURN_IF_ERROR(SelectMessages(sim, selector, slots, true));
    for (const Network::Slot slot : slots) {
        sim.network.Delay(slot, duration, reorders, sim.options);
        sim.EmitMessageEvent(MessageFate::kDelayed, sim.network.at(slot), sim.command_event);
        ScheduleMessage(sim, slot);
    }
    RescheduleMessages(sim);
    return Status::Ok();
}

// ---- hold ----

constexpr CommandSpec kHoldCommand{
    .keyword = "hold",
    .category = CommandCategory::kMessages,
    .description = _("Holds current and future messages that match a filter, or holds timers."),
    .example = "hold AppendEntries S1 -> S3",
    .details = kFilterDetails,
    .forms = MessageAndTimerForms<Hold, HoldTimers>(),
};

Status Hold::Do(Simulation& sim) const {
    for (const Network::Slot slot : sim.network.Hold(filter)) {
        sim.EmitMessageEvent(MessageFate::kHeld, sim.network.at(slot), sim.command_event);
    }
    sim.clients.OnHoldsChanged(sim);
    return Status::Ok();
}

Status HoldTimers::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(filter.server));
    sim.servers.SetTimersHeld(sim, filter, true);
    return Status::Ok();
}

// ---- release ----

constexpr CommandSpec kReleaseCommand{
    .keyword = "release",
    .category = CommandCategory::kMessages,
    .description = _("Releases every hold on messages that the filter covers, or releases timers."),
    .example = "release S1 -> S3",
    .details = kFilterDetails,
    .forms = MessageAndTimerForms<Release, ReleaseTimers>(),
};

Status Release::Do(Simulation& sim) const {
    const auto released_slots = sim.network.Release(filter, sim.now);
    if (!released_slots.has_value()) {
        const bool empty_filter = filter == MessageFilter{};
        if (empty_filter) return Refused(_("no hold is active", "an error"));
        return Refused(
            FormatText(_("{filter} covers no active hold"), {{"filter", PrintFilter(filter)}}));
    }
    for (const Network::Slot slot : *released_slots) {
        sim.EmitMessageEvent(MessageFate::kReleased, sim.network.at(slot), sim.command_event);
        ScheduleMessage(sim, slot);
    }
    sim.clients.OnHoldsChanged(sim);
    return Status::Ok();
}

Status ReleaseTimers::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(filter.server));
    sim.servers.SetTimersHeld(sim, filter, false);
    return Status::Ok();
}

// ---- Command table entries ----

std::vector<CommandSpec> MessageCommandSpecs() {
    return {kDeliverCommand, kDropCommand, kDuplicateCommand,
            kDelayCommand,   kHoldCommand, kReleaseCommand};
}

}  // namespace raft::sim
