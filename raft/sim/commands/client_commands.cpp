// Arguments, help and execution of each client command.

#include "raft/sim/commands/client_commands.h"

#include <algorithm>
#include <string_view>
#include <vector>

#include "raft/sim/cluster/cluster.h"
#include "raft/sim/cluster/simulation.h"
#include "raft/sim/script/argument_types.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/types/print.h"

namespace raft::sim {

// ---- put, increment, delete ----

constexpr MsgId kClientDetails =
    _("\"to S2\" sends the request to that server once, without redirects or retries. "
      "\"no-session\" sends\nit outside a client session, so a retry can execute it twice. The "
      "default client is C1.\nWith \"to S2\", \"at-once\" makes the request arrive without "
      "delay. A leader stores the entry\nimmediately, unless its disk is slow or faulty, and "
      "sends it only when time passes.");

// Reads a key or a value. Every event about a request holds a copy of it, so its size is limited.
static std::string ReadKeyOrValue(TokenReader& reader, const MsgId& what) {
    constexpr std::size_t kBytesMax = 1000;
    const std::size_t at = reader.Offset();
    std::string text = reader.TakeName(what);
    if (text.size() > kBytesMax) {
        reader.Fail(at, FormatText(_("a key or value must not exceed {most} bytes"),
                                   {{"most", kBytesMax}}));
    }
    return text;
}

constexpr ArgumentType<std::string> kKeyArg{
    "KEY", [](TokenReader& reader, std::string& key) { key = ReadKeyOrValue(reader, kAKey); },
    [](const std::string& key) { return QuoteIfNeeded(key); }};

constexpr ArgumentType<std::string> kValueArg{
    "VALUE",
    [](TokenReader& reader, std::string& value) { value = ReadKeyOrValue(reader, kAValue); },
    [](const std::string& value) { return QuoteIfNeeded(value); }};

constexpr ArgumentType<std::int64_t> kAmountArg{
    "N", [](TokenReader& reader, std::int64_t& amount) { amount = ReadSignedInteger(reader); },
    [](const std::int64_t& amount) { return std::to_string(amount); }};

constexpr ArgumentType<std::uint32_t> kSizeArg{
    "SIZE", [](TokenReader& reader, std::uint32_t& size) { size = ReadSize(reader); },
    [](const std::uint32_t& size) { return PrintSize(size); }};

static Arguments PutArguments(ClientCommand& command) {
    return {Fixed<Operation::Kind::kPut>(command.operation.kind),
            Required(command.operation.key, kKeyArg),
            Required(command.operation.value, kValueArg),
            Optional("size", command.operation.size, kSizeArg),
            Optional("to", command.to, kServerArg),
            Optional("as", command.client, kClientArg),
            OptionalFlag("no-session", command.no_session),
            OptionalFlag("at-once", command.at_once)};
}

static Arguments IncrementArguments(ClientCommand& command) {
    return {Fixed<Operation::Kind::kIncrement>(command.operation.kind),
            Required(command.operation.key, kKeyArg),
            Required(command.operation.amount, kAmountArg),
            Optional("to", command.to, kServerArg),
            Optional("as", command.client, kClientArg),
            OptionalFlag("no-session", command.no_session),
            OptionalFlag("at-once", command.at_once)};
}

static Arguments DeleteArguments(ClientCommand& command) {
    return {Fixed<Operation::Kind::kDelete>(command.operation.kind),
            Required(command.operation.key, kKeyArg),
            Optional("to", command.to, kServerArg),
            Optional("as", command.client, kClientArg),
            OptionalFlag("no-session", command.no_session),
            OptionalFlag("at-once", command.at_once)};
}

constexpr CommandSpec kPutCommand{
    .keyword = "put",
    .category = CommandCategory::kClients,
    .effect = CommandEffect::kRequest,
    .description =
        _("Writes a value to a key, as a client. With \"size 5MB\", the value takes up that "
          "much of its entry and of snapshots."),
    .example = "put x 1",
    .details = kClientDetails,
    .forms = {Form<PutArguments>()},
};

constexpr CommandSpec kIncrementCommand{
    .keyword = "increment",
    .category = CommandCategory::kClients,
    .effect = CommandEffect::kRequest,
    .description = _("Adds to a number, as a client. The result reveals duplicate execution."),
    .example = "increment n 5",
    .details = kClientDetails,
    .forms = {Form<IncrementArguments>()},
};

constexpr CommandSpec kDeleteCommand{
    .keyword = "delete",
    .category = CommandCategory::kClients,
    .effect = CommandEffect::kRequest,
    .description = _("Deletes a key, as a client."),
    .example = "delete x",
    .details = kClientDetails,
    .forms = {Form<DeleteArguments>()},
};

// Delivers the requests of `client` that are on their way to `server`, oldest first, and lets a
// leader store them without sending anything at this instant.
static void DeliverAtOnce(Simulation& sim, ClientId client, Server& server) {
    const bool is_leader = server.up() && !server.paused() && server.node().leading() != nullptr;
    if (is_leader) sim.servers.PostponeSending(sim, server);
    for (const auto slot :
         sim.clients.Select({.filter = FilterFor(HopsBetween(client, server.id()).front()),
         .match_choice = MessageSelector::Which::kAll})) {
        if (sim.clients.message(slot).arrival_time())
            sim.clients.DeliverMessage(sim, slot, Stepping::kByStages);
    }
    // While the user steps by stages, the request waits for its turn.
    if (!is_leader || sim.stepping_by_stages) return;
    sim.servers.Drain(sim);
    const bool has_normal_disk =
        sim.options.persist_mode == DriveMode::kAuto && !server.disk().is_blocked() &&
        server.fsync_duration_override().value_or(sim.options.fsync_duration) ==
            sim.options.fsync_duration;
    if (has_normal_disk && server.disk().has_pending_writes())
        sim.servers.FinishWrites(sim, server);
}

Status ClientCommand::Do(Simulation& sim) const {
    if (at_once && !to) return Refused(_("\"at-once\" needs a server, as in \"to S1\""));
    const ClientId sender = client.value_or(ClientId{1});
    RAFT_RETURN_IF_ERROR(sim.clients.Submit(sim, operation, to, sender, no_session));
    if (at_once) DeliverAtOnce(sim, sender, sim.servers[*to]);
    return Status::Ok();
}

// ---- get ----

constexpr ArgumentType<GetValue> kReadModeArg{
    "MODE",
    [](TokenReader& reader, GetValue& get) {
        get.mode = reader.TakeEnum<ReadMode>(_("a read mode"));
        get.mode_is_explicit = get.mode == ReadMode::kReadIndex;
    },
    [](const GetValue& get) {
        const bool has_mode = get.mode_is_explicit || get.mode != ReadMode::kReadIndex;
        return std::string(has_mode ? NameOf(get.mode) : "");
    }};

static Arguments GetArguments(GetValue& get) {
    return {Required(get.key, kKeyArg), Optional("from", get.from, kServerArg),
            Optional("as", get.client, kClientArg), Optional("mode", get, kReadModeArg)};
}

constexpr CommandSpec kGetCommand{
    .keyword = "get",
    .category = CommandCategory::kClients,
    .effect = CommandEffect::kRequest,
    .description = _("Reads a key, as a client."),
    .example = "get x mode lease",
    .details =
        _("MODE is one of the following; the option default-read sets the default.\n  readindex    "
          "   the leader confirms its leadership with a round of heartbeats\n  lease           the "
          "leader relies on its lease\n  follower-lease  any server that holds a lease answers\n  "
          "validated       any server answers, and the client rejects results older than it has "
          "seen\n  snapshot        a server answers from its latest snapshot\n  local           a "
          "server answers from its state machine\n\"from S2\" sends the request to that server "
          "once, without redirects or retries."),
    .forms = {Form<GetArguments>()},
};

Status GetValue::Do(Simulation& sim) const {
    const bool has_mode = mode_is_explicit || mode != ReadMode::kReadIndex;
    return sim.clients.Get(sim, key, has_mode ? std::optional(mode) : std::nullopt, from,
                           client.value_or(ClientId{1}));
}

// ---- register, retry ----

template <class Struct>
static Arguments ClientAndServerArguments(Struct& command) {
    return {Required(command.client, kClientArg), Optional("to", command.to, kServerArg)};
}

constexpr CommandSpec kRegisterCommand{
    .keyword = "register",
    .category = CommandCategory::kClients,
    .effect = CommandEffect::kRequest,
    .description = _("Registers a client session."),
    .example = "register C1",
    .details = _("A client does this automatically before its first command that uses a session. "
                 "This command also turns client-sessions on."),
    .forms = {Form<ClientAndServerArguments<Register>>()},
};

constexpr CommandSpec kRetryCommand{
    .keyword = "retry",
    .category = CommandCategory::kClients,
    .effect = CommandEffect::kRequest,
    .description = _("Resends a client's last command."),
    .example = "retry C1 to S2",
    .forms = {Form<ClientAndServerArguments<Retry>>()},
};

Status Register::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.clients.OpenClientSession(sim, client, to));
    sim.options.clients_use_sessions = true;  // Otherwise no write would use the session.
    return Status::Ok();
}

Status Retry::Do(Simulation& sim) const {
    return sim.clients.ResendLastCommand(sim, client, to);
}

// ---- load ----

static void ReadLoadRate(TokenReader& reader, std::uint32_t& per_second) {
    constexpr MsgId kForm = _("a rate like 200/s");
    reader.AddCompletion("200/s");
    const std::size_t at = reader.Offset();
    const std::string_view word = reader.PeekWord();
    if (!word.ends_with("/s")) reader.FailExpected(kForm);

    TokenReader digits(word.substr(0, word.size() - std::min(word.size(), std::size_t{2})),
                       reader.context());
    per_second = ReadCount(digits, kForm, 0);
    digits.TakeEnd();
    if (digits.failed()) reader.Fail(at, digits.error()->text);
    reader.TakeAnyWord();
}

constexpr ArgumentType<std::uint32_t> kLoadRateArg{
    "RATE", ReadLoadRate,
    [](const std::uint32_t& per_second) { return std::to_string(per_second) + "/s"; }};

static Arguments LoadArguments(Load& load) {
    return {Required(load.commands_per_second, kLoadRateArg),
            Optional("for", load.duration, kDurationArg)};
}

constexpr CommandSpec kLoadCommand{
    .keyword = "load",
    .category = CommandCategory::kClients,
    .effect = CommandEffect::kRequest,
    .description = _("Starts a workload of client commands at a steady rate."),
    .example = "load 200/s for 2s",
    .details = _("RATE is in commands per second. \"load 0/s\" stops the workload. It retries even "
                 "with client-retry off. "
                 "After three election timeouts without an answer, it retries only one command, "
                 "and sends no others until it gets an answer."),
    .forms = {Form<LoadArguments>()},
};

Status Load::Do(Simulation& sim) const {
    return sim.clients.SetLoad(sim, commands_per_second, duration);
}

// ---- Command table entries ----

std::vector<CommandSpec> ClientCommandSpecs() {
    return {kPutCommand,      kIncrementCommand, kDeleteCommand, kGetCommand,
            kRegisterCommand, kRetryCommand,     kLoadCommand};
}

// ---- The requests that a button sends ----

// Returns the first client that is not waiting, as the `as` of a command: nullopt stands for C1.
static std::optional<ClientId> IdleClient(const Cluster& cluster) {
    constexpr std::uint32_t kShownClientsMax = 3;  // More would crowd the screen.
    std::uint32_t number = 1;
    const auto is_waiting = [&](const Request& request) {
        return request.waiting() && !request.is_generated_load &&
               request.client == ClientId{number};
    };
    while (number < kShownClientsMax && std::ranges::any_of(cluster.requests(), is_waiting))
        ++number;
    return number == 1 ? std::nullopt : std::optional(ClientId{number});
}

Operation NextWriteOfX(const Simulation& sim) {
    std::uint64_t highest = sim.clients.highest_x();
    // Entries set by `given` have no request, so scan the logs too. They are at the start, and
    // views call this every frame, so scan only a prefix.
    constexpr Index kEntriesMax = 64;
    for (const Server& server : sim.servers) {
        const Log& log = server.node().log();
        const Index last = std::min(log.last_index(), log.base().index + kEntriesMax);
        for (Index index = log.first_index(); index <= last; ++index) {
            if (const LogCommand* const command = log.At(index).command())
                highest = std::max(highest, NumberPutIntoX(command->operation));
        }
    }
    return {.key = "x", .value = std::to_string(highest + 1)};
}

ClientCommand NextPut(const Cluster& cluster, std::optional<NodeId> to) {
    return {
        .operation = NextWriteOfX(cluster.simulation()), .to = to, .client = IdleClient(cluster)};
}

GetValue NextGet(const Cluster& cluster, std::optional<NodeId> from) {
    return {.key = "x", .from = from, .client = IdleClient(cluster)};
}

}  // namespace raft::sim
