// Arguments, help and execution of each command that advances or schedules time.

#include "raft/sim/commands/time_commands.h"

#include <optional>
#include <utility>
#include <vector>

#include "raft/sim/cluster/simulation.h"
#include "raft/sim/commands/wait.h"
#include "raft/sim/script/argument_types.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/types/print.h"

namespace raft::sim {

namespace {

// If a scheduled command failed, rolls back to `saved_state` and returns the failure.
Status RollBackOnFailure(Simulation& sim, Simulation saved_state) {
    Status status = sim.TakeFailure();
    if (status.ok()) return status;
    // Discard the failed command; otherwise time could never advance past it.
    std::vector<ScheduledCommand> remaining = std::move(saved_state.scheduled_commands);
    std::erase_if(remaining, [&](const ScheduledCommand& pending) {
        return pending.id == sim.failed_command_id;
    });
    saved_state.scheduled_commands = std::move(remaining);
    sim.RollBackTo(std::move(saved_state));
    sim.Settle();
    return status;
}

// Carries out `step` or `run until`, or else leaves `sim` as it was.
Status WaitOrRollBack(Simulation& sim, const Command& command) {
    RAFT_RETURN_IF_ERROR(Wait::Check(command, sim));
    Simulation saved_state = sim.SaveState();
    const bool was_recording = std::exchange(sim.record_events, true);
    const std::size_t event_count = sim.events.size();
    Wait wait(command, sim);
    Status status;
    while (status.ok() && sim.scheduled_error.ok() && !wait.IsOver(sim)) {
        if (!was_recording) sim.events.resize(event_count);
        status = wait.Advance(sim, sim);
    }
    if (!was_recording) sim.events.resize(event_count);
    sim.record_events = was_recording;
    if (!sim.scheduled_error.ok()) return RollBackOnFailure(sim, std::move(saved_state));
    if (!status.ok()) sim.RollBackTo(std::move(saved_state));
    return status;
}

}  // namespace

// ---- run ----

static Arguments RunForArguments(RunFor& run) {
    return {Required(run.duration, kDurationArg)
                .Expecting(_("a duration like 300ms, or until CONDITION"))};
}

static Arguments RunUntilArguments(RunUntilHolds& run) {
    return {Required("until", run.condition, kConditionArg),
            Optional("within", run.timeout, kDurationArg)};
}

constexpr CommandSpec kRunCommand{
    .keyword = "run",
    .category = CommandCategory::kTime,
    .description = _("Advances virtual time by a duration, or until a condition holds."),
    .example = "run until leader within 5s",
    .details = kConditionDetails,
    .forms = {Form<RunForArguments>(), Form<RunUntilArguments>()},
};

Status RunFor::Do(Simulation& sim) const {
    if (duration > kMaxDuration) return DurationTooLong();
    if (sim.scheduled_commands.empty()) {
        sim.RunUntil(sim.now + duration);
        return sim.TakeFailure();
    }
    Simulation saved_state = sim.SaveState();
    sim.RunUntil(sim.now + duration);
    return RollBackOnFailure(sim, std::move(saved_state));
}

Status RunUntilHolds::Do(Simulation& sim) const {
    return WaitOrRollBack(sim, Command::Borrowed(*this));
}

// ---- step ----

static Arguments StepArguments(StepOnce& step) {
    return {Required(step.unit, kStepUnitArg), Optional(step.count, kCountArg)};
}

constexpr CommandSpec kStepCommand{
    .keyword = "step",
    .category = CommandCategory::kTime,
    .description = _(
        "Advances by one event, by N events, by one server stage, or to the next event of a kind."),
    .example = "step message",
    .details = kStepDetails,
    .forms = {Form<StepArguments>()},
};

Status StepOnce::Do(Simulation& sim) const {
    if (unit == StepUnit::kBookmark)
        return Refused(_("this cluster has no history, so it has no bookmarks"));
    return WaitOrRollBack(sim, Command::Borrowed(*this));
}

// ---- at ----

constexpr ArgumentType<Command> kScheduledCommandArg{
    "COMMAND",
    [](TokenReader& reader, Command& command) {
        const std::size_t at = reader.Offset();
        const CommandSpec* const spec = FindCommand(reader.PeekWord());
        const MsgId why_not = spec == nullptr ? MsgId() : WhyNotSchedulable(*spec);
        if (!why_not.empty()) reader.Fail(at, FormatText(why_not, {{"word", spec->keyword}}));
        reader.SetLeader(std::nullopt);  // The scheduled command decides if it accepts "leader".
        command = ParseCommand(reader, /*is_scheduled=*/true);
    },
    [](const Command& command) { return Print(command); }};

static Arguments AtArguments(At& at) {
    return {Required(at.time, kTimeArg), Required(at.command, kScheduledCommandArg)};
}

constexpr CommandSpec kAtCommand{
    .keyword = "at",
    .category = CommandCategory::kTime,
    .description = _("Schedules a command for a virtual time."),
    .example = "at 250ms crash S3",
    .details = _("It schedules say, cancel, pause-here, expect and the commands that act on a "
                 "running cluster.\n"
                 "The \"at\" command itself does not advance time."),
    .forms = {Form<AtArguments>()},
};

Status At::Do(Simulation& sim) const {
    if (time < sim.now) {
        return Refused(
            FormatText(_("{time} is in the past; the current time is {now}"),
                       {{"time", PrintDuration(time)}, {"now", PrintDuration(sim.now)}}));
    }
    const CommandSpec& spec = CommandSpecOf(command);
    if (const MsgId why_not = WhyNotSchedulable(spec); !why_not.empty())
        return Refused(FormatText(why_not, {{"word", spec.keyword}}));
    constexpr std::size_t kScheduledMax = 10'000;
    if (sim.scheduled_commands.size() >= kScheduledMax) {
        return Refused(FormatText(_("{most} commands are already scheduled; let some run first"),
                                  {{"most", kScheduledMax}}));
    }
    sim.last_scheduled_id += 1;
    sim.scheduled_commands.push_back(
        {sim.last_scheduled_id, std::make_shared<const std::string>(Print(*this)), command});
    sim.event_queue.Add(time, QueueItem::Kind::kCommand, 0, sim.last_scheduled_id);
    return Status::Ok();
}

// ---- cancel ----

static Arguments CancelArguments(Cancel& cancel) {
    return {
        Required(cancel.command_id, kNumberArg).Expecting(_("the number of a scheduled command"))};
}

constexpr CommandSpec kCancelCommand{
    .keyword = "cancel",
    .category = CommandCategory::kTime,
    .is_unrestricted = true,
    .description = _("Cancels the Nth command that was scheduled with \"at\" or \"when-ready\"."),
    .example = "cancel 1",
    .forms = {Form<CancelArguments>()},
};

Status Cancel::Do(Simulation& sim) const {
    const auto has_number = [&](const ScheduledCommand& pending) {
        return pending.id == command_id;
    };
    if (std::erase_if(sim.scheduled_commands, has_number) > 0) return Status::Ok();
    return Status{Status::Code::kUnknown, FormatText(_("scheduled command {number} is not pending"),
                                                     {{"number", command_id}})};
}

// ---- Command table entries ----

std::vector<CommandSpec> TimeCommandSpecs() {
    return {kRunCommand, kStepCommand, kAtCommand, kCancelCommand};
}

}  // namespace raft::sim
