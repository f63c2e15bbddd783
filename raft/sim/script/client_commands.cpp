// Parser, help entry, formatting and execution of each client command.

#include "raft/sim/script/client_commands.h"

#include <algorithm>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/sim/cluster/print.h"
#include "raft/sim/cluster/simulation.h"
#include "raft/sim/script/command_table.h"

namespace raft::sim {

// ---- put, increment, delete ----

constexpr MsgId kClientParts =
    _("\"to S2\" sends the request to that server once, without redirects or retries. "
      "\"no-session\" sends\nit outside a client session, so a retry can execute it twice. The "
      "default client is C1.");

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

// "[to S2] [as C1] [no-session]", in any order.
static ClientCommand ReadRequestOptions(TokenReader& reader, Operation operation) {
    ClientCommand command{.operation = std::move(operation)};
    bool to = false;
    bool as = false;
    while (!reader.AtEnd()) {
        if (reader.TakeOnce("to", to)) {
            command.to = ReadServer(reader);
        } else if (reader.TakeOnce("as", as)) {
            command.as = ReadClient(reader);
        } else if (!reader.TakeOnce("no-session", command.no_session)) {
            reader.FailExpected(_("to S2, as C1, no-session or the end of the line"));
        }
    }
    return command;
}

static Command ParsePut(TokenReader& reader) {
    Operation operation{.kind = Operation::Kind::kPut};
    operation.key = ReadKeyOrValue(reader, kAKey);
    operation.value = ReadKeyOrValue(reader, kAValue);
    return ReadRequestOptions(reader, std::move(operation));
}

static Command ParseIncrement(TokenReader& reader) {
    Operation operation{.kind = Operation::Kind::kIncrement};
    operation.key = ReadKeyOrValue(reader, kAKey);
    operation.amount = ReadSignedInteger(reader);
    return ReadRequestOptions(reader, std::move(operation));
}

static Command ParseDelete(TokenReader& reader) {
    Operation operation{.kind = Operation::Kind::kDelete};
    operation.key = ReadKeyOrValue(reader, kAKey);
    return ReadRequestOptions(reader, std::move(operation));
}

constexpr CommandSpec kPutCommand{
    .word = "put",
    .category = CommandCategory::kClients,
    .usage = "put KEY VALUE [to SERVER] [as CLIENT] [no-session]",
    .sentence = _("Writes a value to a key, as a client."),
    .example = "put x 1",
    .parts = kClientParts,
    .parse = &ParsePut,
};

constexpr CommandSpec kIncrementCommand{
    .word = "increment",
    .category = CommandCategory::kClients,
    .usage = "increment KEY N [to SERVER] [as CLIENT] [no-session]",
    .sentence = _("Adds to a number, as a client. The result reveals duplicate execution."),
    .example = "increment n 5",
    .parts = kClientParts,
    .parse = &ParseIncrement,
};

constexpr CommandSpec kDeleteCommand{
    .word = "delete",
    .category = CommandCategory::kClients,
    .usage = "delete KEY [to SERVER] [as CLIENT] [no-session]",
    .sentence = _("Deletes a key, as a client."),
    .example = "delete x",
    .parts = kClientParts,
    .parse = &ParseDelete,
};

std::string ClientCommand::Text() const {
    std::string line = PrintOperation(operation) + PrintOptionalServer("to", to);
    if (as) line += " as " + PrintClient(*as);
    return no_session ? line + " no-session" : line;
}

Status ClientCommand::Do(Simulation& sim) const {
    return sim.clients.Submit(sim, operation, to, as.value_or(ClientId{1}), no_session);
}

// ---- get ----

// "[from S2] [as C1] [mode lease]", in any order.
static Command ParseGet(TokenReader& reader) {
    GetValue get{.key = ReadKeyOrValue(reader, kAKey)};
    bool from = false;
    bool as = false;
    bool mode = false;
    while (!reader.AtEnd()) {
        if (reader.TakeOnce("from", from)) {
            get.from = ReadServer(reader);
        } else if (reader.TakeOnce("as", as)) {
            get.as = ReadClient(reader);
        } else if (reader.TakeOnce("mode", mode)) {
            get.mode = reader.TakeEnum<ReadMode>(_("a read mode"));
            get.mode_is_explicit = get.mode == ReadMode::kReadIndex;
        } else {
            reader.FailExpected(_("from S2, as C1, mode MODE or the end of the line"));
        }
    }
    return get;
}

constexpr CommandSpec kGetCommand{
    .word = "get",
    .category = CommandCategory::kClients,
    .usage = "get KEY [from SERVER] [as CLIENT] [mode MODE]",
    .sentence = _("Reads a key, as a client."),
    .example = "get x mode lease",
    .parts =
        _("MODE is one of the following; the option default-read sets the default.\n  readindex    "
          "   the leader confirms its leadership with a round of heartbeats\n  lease           the "
          "leader relies on its lease\n  follower-lease  any server that holds a lease answers\n  "
          "validated       any server answers, and the client rejects results older than it has "
          "seen\n  snapshot        a server answers from its latest snapshot\n  local           a "
          "server answers from its state machine\n\"from S2\" sends the request to that server "
          "once, without redirects or retries."),
    .parse = &ParseGet,
};

std::string GetValue::Text() const {
    std::string line = "get " + PrintName(key) + PrintOptionalServer("from", from);
    if (as) line += " as " + PrintClient(*as);
    if (mode == ReadMode::kReadIndex && !mode_is_explicit) return line;
    return line + " mode " + NameOf(mode);
}

Status GetValue::Do(Simulation& sim) const {
    const bool named = mode_is_explicit || mode != ReadMode::kReadIndex;
    return sim.clients.Get(sim, key, named ? std::optional(mode) : std::nullopt, from,
                           as.value_or(ClientId{1}));
}

// ---- register, retry ----

static std::optional<NodeId> ReadTo(TokenReader& reader) {
    if (!reader.TakeWord("to")) return std::nullopt;
    return ReadServer(reader);
}

template <class OfClient>
static Command ParseOfClient(TokenReader& reader) {
    const ClientId client = ReadClient(reader);
    return OfClient{client, ReadTo(reader)};
}

constexpr CommandSpec kRegisterCommand{
    .word = "register",
    .category = CommandCategory::kClients,
    .usage = "register CLIENT [to SERVER]",
    .sentence = _("Registers a client session."),
    .example = "register C1",
    .parts = _("A client does this automatically before its first command that uses a session."),
    .parse = &ParseOfClient<Register>,
};

constexpr CommandSpec kRetryCommand{
    .word = "retry",
    .category = CommandCategory::kClients,
    .usage = "retry CLIENT [to SERVER]",
    .sentence = _("Resends a client's last command."),
    .example = "retry C1 to S2",
    .parse = &ParseOfClient<Retry>,
};

std::string Register::Text() const {
    return "register " + PrintClient(client) + PrintOptionalServer("to", to);
}

Status Register::Do(Simulation& sim) const {
    return sim.clients.Open(sim, client, to);
}

std::string Retry::Text() const {
    return "retry " + PrintClient(client) + PrintOptionalServer("to", to);
}

Status Retry::Do(Simulation& sim) const {
    return sim.clients.Repeat(sim, client, to);
}

// ---- load ----

static Command ParseLoad(TokenReader& reader) {
    constexpr MsgId kForm = _("a rate like 200/s");
    reader.AddCompletion("200/s");
    const std::size_t at = reader.Offset();
    const std::string_view word = reader.PeekWord();
    if (!word.ends_with("/s")) reader.FailExpected(kForm);

    Load load;
    TokenReader digits(word.substr(0, word.size() - std::min(word.size(), std::size_t{2})),
                       reader.names());
    load.per_second = ReadCount(digits, kForm, 0);
    digits.TakeEnd();
    if (digits.failed()) reader.Fail(at, digits.error()->text);
    reader.TakeAnyWord();
    if (reader.TakeWord("for")) load.length = ReadDuration(reader);
    return load;
}

constexpr CommandSpec kLoadCommand{
    .word = "load",
    .category = CommandCategory::kClients,
    .usage = "load RATE [for DURATION]",
    .sentence = _("Starts a workload of client commands at a steady rate."),
    .example = "load 200/s for 2s",
    .parts = _("RATE is in commands per second. \"load 0/s\" stops the workload."),
    .parse = &ParseLoad,
};

std::string Load::Text() const {
    const std::string line = "load " + std::to_string(per_second) + "/s";
    return length ? line + " for " + PrintDuration(*length) : line;
}

Status Load::Do(Simulation& sim) const {
    return sim.clients.SetLoad(sim, per_second, length);
}

// ---- Command table entries ----

std::vector<CommandSpec> ClientCommandSpecs() {
    return {kPutCommand,      kIncrementCommand, kDeleteCommand, kGetCommand,
            kRegisterCommand, kRetryCommand,     kLoadCommand};
}

}  // namespace raft::sim
