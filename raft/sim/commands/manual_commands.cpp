// Arguments, help and execution of each manual-control command.

#include "raft/sim/commands/manual_commands.h"

#include <algorithm>
#include <array>
#include <memory>
#include <utility>
#include <variant>

#include "raft/sim/cluster/memory.h"
#include "raft/sim/cluster/simulation.h"
#include "raft/sim/monitors/decision_checks.h"
#include "raft/sim/script/argument_types.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/types/print.h"

namespace raft::sim {

template <class Struct>
static Arguments ServerAndCountArguments(Struct& command) {
    return {Required(command.server, kServerArg), Optional(command.count, kCountArg)};
}

// ---- tick ----

constexpr CommandSpec kTickCommand{
    .keyword = "tick",
    .category = CommandCategory::kManualControl,
    .description = _("Advances a server's clock by N ticks; requires \"set clock manual\"."),
    .example = "tick S1 12",
    .details = _("\"set tick 1ms\" sets the duration of a tick."),
    .forms = {Form<ServerAndCountArguments<TickServer>>()},
};

Status TickServer::Do(Simulation& sim) const {
    constexpr std::uint32_t kTicksMax = 100'000;
    RAFT_RETURN_IF_ERROR(sim.servers.CheckRunning(server));
    if (sim.options.clock_mode != DriveMode::kManual) {
        return Refused(_("the clocks run automatically; use \"set clock manual\" first"));
    }
    if (count > kTicksMax) {
        return Refused(
            FormatText(_("at most {most} ticks are allowed at once"), {{"most", kTicksMax}}));
    }
    // Ticks that cannot be processed now are queued, and then take effect in a single step.
    constexpr std::size_t kQueuedMax = 1000;
    if (sim.stepping_by_stages || sim.servers[server].paused()) {
        std::size_t queued_count = count;
        for (const Server& other : sim.servers.all()) queued_count += other.queued();
        if (queued_count > kQueuedMax) {
            return Refused(FormatText(_("more than {most} inputs would be waiting; let the servers "
                                        "process theirs first"),
                                      {{"most", kQueuedMax}}));
        }
    }
    // Each tick can send a message to every server. Save a state for rollback only for many ticks.
    constexpr std::uint32_t kTicksPerCheck = 10;
    std::optional<Simulation> saved_state;
    if (count > kTicksPerCheck) saved_state = sim.SaveState();
    EventBudget budget(sim);
    for (std::uint32_t ticks_done = 0; ticks_done < count && sim.servers[server].up();
         ticks_done += kTicksPerCheck) {
        sim.servers.TickManually(sim, sim.servers[server],
                                 std::min(count - ticks_done, kTicksPerCheck));
        if (Status status = budget.Check(sim); saved_state && !status.ok()) {
            sim.RollBackTo(std::move(*saved_state));
            return status;
        }
    }
    return Status::Ok();
}

// ---- timer ----

constexpr ArgumentType<std::optional<Micros>> kFixedTimeoutArg{
    "DURATION|random",
    [](TokenReader& reader, std::optional<Micros>& length) {
        if (!reader.TakeWord("random")) length = ReadDuration(reader, kMinTimerDuration);
    },
    [](const std::optional<Micros>& length) { return length ? PrintDuration(*length) : "random"; }};

static Arguments TimerArguments(SetFixedTimeout& timer) {
    return {
        Required(timer.server, kServerArg),
        Required(timer.timeout, kFixedTimeoutArg).Expecting(_("a duration like 12ms, or random"))};
}

constexpr CommandSpec kTimerCommand{
    .keyword = "timer",
    .category = CommandCategory::kManualControl,
    .description = _(
        "Fixes a server's election timeout without resetting its timer; \"random\" reverts this."),
    .example = "timer S1 12ms",
    .forms = {Form<TimerArguments>()},
};

Status SetFixedTimeout::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(server));
    if (timeout.has_value() && (*timeout < 1 || *timeout > kMaxDuration)) {
        return Refused(_("an election timeout must be between 1us and one hour"));
    }
    Server& target = sim.servers[server];
    sim.servers.FixTimeout(sim, target, timeout);
    return Status::Ok();
}

// ---- persist ----

constexpr CommandSpec kPersistCommand{
    .keyword = "persist",
    .category = CommandCategory::kManualControl,
    .description =
        _("Completes a server's pending disk writes; for use with \"set persist manual\"."),
    .example = "persist S1",
    .forms = {Form<ServerArgument<PersistNow>>()},
};

Status PersistNow::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckRunning(server));
    Server& target = sim.servers[server];
    if (target.disk().condition() == DiskFault::kHung)
        return Refused(About(server, _("{server}'s disk is hung; use \"disk {server} ok\" first")));
    if (!target.disk().has_pending_writes() || target.disk().is_blocked()) {
        return Refused(About(server, _("{server} has no pending disk write")));
    }
    sim.servers.FinishWrites(sim, target);
    return Status::Ok();
}

// ---- apply ----

constexpr CommandSpec kApplyCommand{
    .keyword = "apply",
    .category = CommandCategory::kManualControl,
    .description = _("Applies N committed entries; for use with \"set apply manual\"."),
    .example = "apply S1 2",
    .forms = {Form<ServerAndCountArguments<ApplyNow>>()},
};

Status ApplyNow::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckRunning(server));
    Server& target = sim.servers[server];
    if (target.paused()) {
        return Refused(About(server, _("{server} is paused")));
    }
    const Index last_applied = target.state_machine().last_applied();
    if (target.apply_limit_index() <= last_applied) {
        return Refused(About(server, _("{server} has nothing to apply")));
    }
    sim.servers.ApplyUpTo(sim, target,
                          std::min<Index>(target.apply_limit_index(), last_applied + count));
    return Status::Ok();
}

// ---- edit ----
//
// Editing a disk voids Raft's guarantees. That is its purpose: the safety monitor keeps checking
// and reports which property breaks.
//
// Dissertation §3.8 (persistent state) and Figure 3.6 (possible logs).

// The fields `has_log` and `log`.
constexpr ArgumentType<Edit> kEditedLogArg{
    "[ENTRY ...]",
    [](TokenReader& reader, Edit& edit) {
        edit.has_log = true;
        edit.log = ReadEntries(reader);
    },
    [](const Edit& edit) { return edit.has_log ? PrintEntries(edit.log) : ""; }};

static LocalizedText WhyEditIsEmpty(const Edit& edit) {
    if (edit.term.has_value() || edit.vote.has_value() || edit.has_log) return {};
    return _("specify at least one of term, vote and log");
}

static Arguments EditArguments(Edit& edit) {
    return {Required(edit.server, kServerArg), Optional("term", edit.term, kTermArg),
            Optional("vote", edit.vote, kVoteArg), Optional("log", edit, kEditedLogArg),
            Validated<WhyEditIsEmpty>(edit).ReportedAtEnd()};
}

static DiskState Edited(const DiskState& disk, const Edit& command) {
    DiskState edited_disk = disk;
    if (command.term.has_value()) edited_disk.hard_state.term = *command.term;
    if (command.vote.has_value()) edited_disk.hard_state.voted_for = *command.vote;
    if (command.has_log) {
        edited_disk.log.TruncateAfter(edited_disk.log.base().index);
        for (const Entry& entry : command.log) edited_disk.log.Append(entry);
    }
    return edited_disk;
}

// Returns why `disk` is not a valid state, or an empty text if it is.
static LocalizedText ValidateEditedDisk(const DiskState& disk) {
    const Log& log = disk.log;
    Term previous_term = log.base().term;
    for (Index index = log.first_index(); index <= log.last_index(); ++index) {
        const Term term = log.At(index).term;
        if (term == 0) return _("the term of an entry must be at least 1");
        if (term < previous_term) {
            return FormatText(_("terms cannot decrease along a log, but term {term} at index "
                                "{index} follows term {before}"),
                              {{"index", index}, {"term", term}, {"before", previous_term}});
        }
        previous_term = term;
    }
    if (previous_term > disk.hard_state.term) {
        return FormatText(_("the log contains term {last}, so currentTerm must be at least that"),
                          {{"last", previous_term}});
    }
    if (disk.hard_state.term > kNumberMax) {
        return FormatText(_("the term is too large; the maximum is {most}"),
                          {{"most", kNumberMax}});
    }
    return {};
}

static bool IsIn(const Log& log, Index index, const Entry& entry) {
    if (index < log.first_index() || index > log.last_index()) return false;
    return log.At(index) == entry;
}

// Tells the linearizability checker about commands in `log` that no server holds yet.
static void RecordForgedCommands(Simulation& sim, const Log& log) {
    for (Index index = log.first_index(); index <= log.last_index(); ++index) {
        const Entry& entry = log.At(index);
        const bool in_some_log =
            entry.command() == nullptr ||
            std::any_of(sim.servers.begin(), sim.servers.end(), [&](const Server& server) {
                return IsIn(server.node().log(), index, entry);
            });
        if (!in_some_log) sim.clients.RecordInjectedCommand(sim, *entry.command());
    }
}

constexpr CommandSpec kEditCommand{
    .keyword = "edit",
    .category = CommandCategory::kManualControl,
    .description = _("Edits the persistent state of a paused or crashed server, and discards its "
                     "volatile state."),
    .example = "edit S3 term 4 vote S1 log [1:x=1 2:x=2]",
    .details =
        _("Give at least one field; the others are unchanged. The server stays paused or "
          "crashed, with the\nstate that a restart would load. \"log\" is the whole log from "
          "index 1, or from the entry after the\nsnapshot, which is kept. See \"help given\" "
          "for the syntax of entries."),
    .forms = {Form<EditArguments>()},
};

Status Edit::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(server));
    Server& target = sim.servers[server];
    const std::string name = PrintServer(server);
    if (target.up() && !target.paused()) {
        return Refused(
            FormatText(_("{server} is running; pause or crash it first"), {{"server", name}}));
    }
    if (LocalizedText error = WhyEditIsEmpty(*this); !error.empty())
        return Refused(std::move(error));
    const std::optional<NodeId> voted_for = vote.value_or(std::nullopt);
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(voted_for));
    DiskState disk = Edited(target.disk().durable(), *this);
    if (const LocalizedText error = ValidateEditedDisk(disk); !error.empty()) {
        return Refused(FormatText(_("invalid persistent state for {server}: {why}"),
                                  {{"server", name}, {"why", error}}));
    }
    sim.Begin();
    sim.has_lost_disk_data = true;
    EndDecisionChecks(sim, _("a server's state was set by hand"));
    EditEvent event{.hard_state = disk.hard_state, .last_log_id = disk.log.last()};
    event.term_edited = term.has_value();
    event.vote_edited = vote.has_value();
    event.log_edited = has_log;
    const EventId edit_event = sim.Emit(target.id(), sim.command_event, event);
    RecordForgedCommands(sim, disk.log);
    sim.servers.ReplaceDisk(sim, target, std::move(disk), has_log, edit_event);
    if (!has_log || log.empty()) return Status::Ok();
    // Check the edited entries as if they had just been replicated: other logs may conflict.
    const Log& edited_log = target.node().log();
    sim.CheckSafety(
        target,
        LogChanged{LogReason::kGiven, edited_log.first_index(), edited_log.last_index(),
                   edited_log.first_index(), edited_log.last_index(), edited_log.last().term},
        edit_event);
    return Status::Ok();
}

// ---- inject ----

static void ReadInto(TokenReader& reader, const MessageField& field) {
    constexpr std::array<const char*, 2> kBoolWords = {"false", "true"};
    if (auto* const* number = std::get_if<std::uint64_t*>(&field.value)) {
        **number = ReadNumber(reader, kANumber);
    } else if (auto* const* time = std::get_if<Micros*>(&field.value)) {
        **time = static_cast<Micros>(ReadNumber(reader, _("a time in microseconds")));
    } else if (auto* const* flag = std::get_if<bool*>(&field.value)) {
        **flag = reader.TakeOneOf(kBoolWords) == 1;
    } else if (auto* const* entries = std::get_if<Entries*>(&field.value)) {
        **entries = Entries(ReadEntries(reader));
    } else if (auto* const* data = std::get_if<std::shared_ptr<const std::string>*>(&field.value)) {
        **data = std::make_shared<const std::string>(reader.TakeName(_("the snapshot's bytes")));
    } else {
        auto* config = std::get<std::shared_ptr<const Configuration>*>(field.value);
        *config = std::make_shared<const Configuration>(ReadConfiguration(reader, true));
    }
}

static void ReadField(TokenReader& reader, const std::vector<MessageField>& fields,
                      std::vector<bool>& is_given) {
    const std::size_t at = reader.Offset();
    std::vector<const char*> names;
    for (const MessageField& field : fields) names.push_back(field.name);
    const std::size_t field_index =
        reader.TakeOneOf(names, _("a field of this message, like term=4"));
    if (reader.failed()) return;
    if (is_given.at(field_index)) reader.FailDuplicate(at, names.at(field_index));
    is_given.at(field_index) = true;
    if (!reader.TakeAdjacent('=')) {
        reader.FailExpected(_("= and a value directly after the name"));
    }
    ReadInto(reader, fields.at(field_index));
}

void ReadFields(TokenReader& reader, Message& message, bool in_braces) {
    const std::vector<MessageField> fields = FieldsOf(message);
    std::vector<bool> is_given(fields.size());
    while (!reader.failed() && !(in_braces ? reader.TakeSymbol("}") : reader.AtEnd()))
        ReadField(reader, fields, is_given);
}

constexpr ArgumentType<Message> kMessageArg{
    "TYPE FROM -> TO [FIELD=VALUE ...]",
    [](TokenReader& reader, Message& message) {
        message.body = EmptyBody(ReadMessageType(reader));
        message.from = ReadAnyServer(reader);
        if (!reader.TakeSymbol("->")) reader.FailExpected(kAnArrow);
        message.to = ReadServer(reader);
        ReadFields(reader, message, /*in_braces=*/false);
    },
    [](const Message& message) {
        return std::string(NameOf(TypeOf(message))) + " " +
               PrintLink(message.from, message.to, /*one_way=*/true) + PrintFields(message);
    }};

static Arguments InjectArguments(Inject& inject) {
    return {Required(inject.message, kMessageArg)};
}

// Formats a field's value, or returns nullopt if it has its default value.
static std::optional<std::string> PrintFieldValue(const MessageField& field) {
    if (auto* const* number = std::get_if<std::uint64_t*>(&field.value)) {
        if (**number != 0) return std::to_string(**number);
    } else if (auto* const* time = std::get_if<Micros*>(&field.value)) {
        if (**time != 0) return std::to_string(**time);
    } else if (auto* const* flag = std::get_if<bool*>(&field.value)) {
        if (**flag != field.default_bool_value) return **flag ? "true" : "false";
    } else if (auto* const* entries = std::get_if<Entries*>(&field.value)) {
        if ((*entries)->empty()) return std::nullopt;
        return PrintEntries({(*entries)->begin(), (*entries)->end()});
    } else if (auto* const* data = std::get_if<std::shared_ptr<const std::string>*>(&field.value)) {
        if (**data != nullptr) return QuoteIfNeeded(***data);
    } else {
        auto* config = std::get<std::shared_ptr<const Configuration>*>(field.value);
        if (*config != nullptr) return PrintConfiguration(**config);
    }
    return std::nullopt;
}

std::string PrintFields(const Message& message) {
    Message copy = message;  // `FieldsOf` needs a mutable message.
    std::string text;
    for (const MessageField& field : raft::FieldsOf(copy)) {
        const std::optional<std::string> value = PrintFieldValue(field);
        if (value) text += std::string(" ") + field.name + "=" + *value;
    }
    return text;
}

template <typename Value>
static bool SamePointee(const std::shared_ptr<const Value>& a,
                        const std::shared_ptr<const Value>& b) {
    return a == b || (a != nullptr && b != nullptr && *a == *b);
}

static bool SameBody(const AppendEntries& a, const AppendEntries& b) {
    return a.prev_log == b.prev_log && a.leader_commit == b.leader_commit && a.round == b.round &&
           a.lease_duration == b.lease_duration && a.lease_start == b.lease_start &&
           std::equal(a.entries.begin(), a.entries.end(), b.entries.begin(), b.entries.end());
}

static bool SameBody(const InstallSnapshot& a, const InstallSnapshot& b) {
    return a.last_included == b.last_included && a.offset == b.offset && a.done == b.done &&
           a.round == b.round && SamePointee(a.data, b.data) && SamePointee(a.config, b.config);
}

template <typename Body>
static bool SameBody(const Body& a, const Body& b) {
    return a == b;
}

bool Inject::operator==(const Inject& other) const {
    const Message& a = message;
    const Message& b = other.message;
    if (a.from != b.from || a.to != b.to || a.term != b.term) return false;
    const auto same = [&](const auto& body) {
        using Body = std::decay_t<decltype(body)>;
        const Body* second = std::get_if<Body>(&b.body);
        return second != nullptr && SameBody(body, *second);
    };
    return std::visit(same, a.body);
}

constexpr CommandSpec kInjectCommand{
    .keyword = "inject",
    .category = CommandCategory::kManualControl,
    .description = _("Injects a handwritten message into a link."),
    .example = "inject AppendEntries S3 -> S1 term=2 prev_index=1 prev_term=1 entries=[2:x=1]",
    .details =
        _("The sender need not be a server. The message is held until \"deliver\". Times are "
          "in microseconds.\nOmitted fields are 0, false or empty, except done=true. The "
          "fields besides term are:"),
    .forms = {Form<InjectArguments>()},
};

Status Inject::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(message.to));
    if (message.from == message.to) {
        return Refused(_("a server cannot send a message to itself"));
    }
    sim.Begin();
    if (const auto* append = std::get_if<AppendEntries>(&message.body)) {
        for (const Entry& entry : append->entries) {
            if (entry.command() != nullptr)
                sim.clients.RecordInjectedCommand(sim, *entry.command());
        }
    }
    // A forged snapshot replaces the whole state machine, so replies can no longer be checked.
    if (std::holds_alternative<InstallSnapshot>(message.body))
        sim.clients.DisableLinearizabilityCheck();
    EndDecisionChecks(sim, _("a message was injected"));
    const Network::Slot slot = sim.network.Inject(message, sim.now);
    sim.network.at(slot).cause =
        sim.EmitMessageEvent(MessageFate::kInjected, sim.network.at(slot), sim.command_event);
    return Status::Ok();
}

// ---- Command table entries ----

std::vector<CommandSpec> ManualCommandSpecs() {
    return {kTickCommand,  kTimerCommand, kPersistCommand,
            kApplyCommand, kEditCommand,  kInjectCommand};
}

}  // namespace raft::sim
