// Arguments, help and execution of each setup command.

#include "raft/sim/commands/setup_commands.h"

#include <array>
#include <optional>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/base/text.h"
#include "raft/sim/cluster/message_delivery.h"
#include "raft/sim/cluster/simulation.h"
#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/given/table_completion.h"
#include "raft/sim/monitors/decision_checks.h"
#include "raft/sim/script/argument_types.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/types/print.h"

namespace raft::sim {

// ---- cluster ----

static LocalizedText WhyClusterIsTooLarge(const ClusterShape& shape) {
    if (shape.server_count() <= kServersMax) return {};
    return FormatText(_("{servers} servers are too many; the maximum is {most}"),
                      {{"servers", shape.server_count()}, {"most", kServersMax}});
}

static Arguments ClusterArguments(MakeCluster& cluster) {
    ClusterShape& shape = cluster.initial_membership;
    return {
        Required(shape.voter_count, kCountArg).Named("VOTERS").Expecting(_("the number of voters")),
        Optional("learners", shape.learner_count, kCountOrZeroArg)
            .Expecting(_("the number of learners")),
        Optional("spare", shape.spare_count, kCountOrZeroArg)
            .Expecting(_("the number of spare servers")),
        OptionalFlag("extended", cluster.is_extended),
        OptionalFlag("checked", cluster.checks_decisions),
        Validated<WhyClusterIsTooLarge>(shape)};
}

constexpr CommandSpec kClusterCommand{
    .keyword = "cluster",
    .category = CommandCategory::kSetUp,
    .description =
        _("Creates a new cluster. Voters are numbered from S1, then learners, then spare servers."),
    .example = "cluster 5",
    .details = _("Resets the time to 0 and all options to their defaults, which are Figure 2 of "
                 "the paper.\nSpare servers are in no "
                 "configuration.\nWith extended, it starts with noop on, backoff fast, inflight 0, "
                 "client-sessions on,\nclient-retry on, fsync 1ms and latency 5ms..15ms.\nWith "
                 "checked, each decision of a server is checked against the rules, as in the "
                 "fuzzer.\nThe command also "
                 "resets show, hide, fields, name and footnote, "
                 "except those at the very top of the script.\nThe seed stays."),
    .forms = {Form<ClusterArguments>()},
};

Status MakeCluster::Do(Simulation& sim) const {
    if (initial_membership.voter_count < 1) {
        return Refused(_("a cluster needs at least one voter"));
    }
    if (initial_membership.voter_count > kServersMax ||
        initial_membership.learner_count > kServersMax ||
        initial_membership.spare_count > kServersMax ||
        initial_membership.server_count() > kServersMax) {
        return Refused(
            FormatText(_("a cluster has at most {most} servers"), {{"most", kServersMax}}));
    }
    // The default cluster, whose events are the first, has nothing to report unless it has run.
    if (!sim.has_begun && !sim.events.empty() && sim.events.front().id == 1) sim.events.clear();
    // Reset everything except the seed and the caller's pending events. Event ids keep increasing.
    Simulation new_sim(initial_membership, sim.seed, options(), sim.last_event, sim.record_events);
    std::move(new_sim.events.begin(), new_sim.events.end(), std::back_inserter(sim.events));
    new_sim.events = std::move(sim.events);
    sim = std::move(new_sim);
    if (checks_decisions) StartDecisionChecks(sim);
    return Status::Ok();
}

// ---- seed ----

static Arguments SeedArguments(SetSeed& command) {
    return {Required(command.seed, kNumberArg).Expecting(_("a seed (a whole number)"))};
}

constexpr CommandSpec kSeedCommand{
    .keyword = "seed",
    .category = CommandCategory::kSetUp,
    .description = _("Sets the random seed."),
    .example = "seed 42",
    .details = _("After the first event, it applies only to the next cluster."),
    .forms = {Form<SeedArguments>()},
};

// Returns the highest number of a server that is a voter at first, or in a given log.
static std::uint32_t LastVoterNumber(const Simulation& sim) {
    std::uint32_t last = sim.initial_membership.voter_count;
    for (const GivenServer& given : sim.given_servers) {
        for (const Entry& entry : given.log) {
            const Configuration* const configuration = entry.configuration();
            if (configuration == nullptr) continue;
            for (std::uint32_t n = last + 1; n <= sim.initial_membership.server_count(); ++n) {
                if (configuration->IsVoter(NodeId{n})) last = n;
            }
        }
    }
    return last;
}

// Completes the table of the given states, in which a voter without `given` has an empty log.
static std::vector<GivenServer> CompletedStates(const Simulation& sim) {
    std::vector<GivenServer> table;
    const std::uint32_t last_voter = LastVoterNumber(sim);
    for (const GivenServer& given : sim.given_servers) {
        while (table.size() < std::max(last_voter, Number(given.server)))
            table.push_back({NodeId{static_cast<std::uint32_t>(table.size() + 1)}});
        table[Number(given.server) - 1] = given;
    }
    return CompleteTable(std::move(table));
}

Status SetSeed::Do(Simulation& sim) const {
    sim.seed = seed;
    // A run that has begun keeps its random streams.
    if (sim.has_begun || sim.imported_trace) return Status::Ok();
    sim.network.Reseed(sim.seed);
    sim.clients.Reseed(sim.seed);
    sim.safety_monitor = {};
    sim.servers.ReseedNodes(sim);
    const std::vector<GivenServer> table = CompletedStates(sim);
    for (const GivenServer& given : sim.given_servers)
        sim.servers.ApplyGivenState(sim, table[Number(given.server) - 1]);
    sim.servers.ApplyTermsAndVotes(table);
    return Status::Ok();
}

// ---- set ----

namespace {

// Returns the value that `command` sets, in the form that `OptionField` uses.
Range FieldValueOf(const SetOption& command, const OptionSpec& spec) {
    switch (spec.syntax.kind) {
        case OptionKind::kRange:
        case OptionKind::kDuration:
            return command.range;
        case OptionKind::kFraction:
        case OptionKind::kRatio:
            return {command.fraction, command.fraction};
        case OptionKind::kCount:
        case OptionKind::kSize:
        case OptionKind::kBandwidth:
        case OptionKind::kChoice:
        case OptionKind::kDriveMode:
            break;
    }
    const std::int64_t number =
        spec.Choices().size() == 2 ? std::uint32_t{command.is_on} : command.count;
    return {number, number};
}

// The inverse of `FieldValueOf`.
SetOption CommandThatSets(const OptionSpec& spec, Range value) {
    switch (spec.syntax.kind) {
        case OptionKind::kRange:
        case OptionKind::kDuration:
            return {.name = spec.id, .range = value};
        case OptionKind::kFraction:
        case OptionKind::kRatio:
            return {.name = spec.id, .fraction = value.low};
        case OptionKind::kCount:
        case OptionKind::kSize:
        case OptionKind::kBandwidth:
        case OptionKind::kChoice:
        case OptionKind::kDriveMode:
            break;
    }
    if (spec.Choices().size() == 2) return {.name = spec.id, .is_on = value.low == 1};
    return {.name = spec.id, .count = static_cast<std::uint32_t>(value.low)};
}

SetOption ReadOptionValue(TokenReader& reader, const OptionSpec& spec) {
    const auto set_to = [&](std::int64_t number) {
        return CommandThatSets(spec, {number, number});
    };
    switch (spec.syntax.kind) {
        case OptionKind::kRange:
            return CommandThatSets(spec, ReadRange(reader, spec.syntax.minimum));
        case OptionKind::kDuration:
            return set_to(ReadDuration(reader, spec.syntax.minimum));
        case OptionKind::kFraction:
            return set_to(ReadPercentage(reader));
        case OptionKind::kRatio:
            return set_to(ReadRatio(reader));
        case OptionKind::kCount:
            return set_to(ReadCount(reader, kANumber, 0));
        case OptionKind::kSize:
            return set_to(ReadSize(reader));
        case OptionKind::kBandwidth:
            return set_to(ReadBandwidth(reader));
        case OptionKind::kChoice:
        case OptionKind::kDriveMode:
            break;
    }
    return SetChoice(spec, reader.TakeOneOf(spec.Choices()));
}

Status ValidateOptionValue(const SetOption& command, const OptionSpec& spec) {
    const OptionSyntax& syntax = spec.syntax;
    const Range value = FieldValueOf(command, spec);
    if (!syntax.out_of_range_error.empty() &&
        (value.low < syntax.minimum || value.high > syntax.maximum))
        return Refused(syntax.out_of_range_error);
    const bool is_single_duration = syntax.kind == OptionKind::kDuration;
    if (!is_single_duration && syntax.kind != OptionKind::kRange) return Status::Ok();
    if (value.low < 0 || value.high < value.low || value.high > kMaxDuration) {
        return Refused(_("a duration must be between 0us and one hour"));
    }
    if (is_single_duration && value.low != value.high) {
        return Refused(_("this option takes a single duration, not a range"));
    }
    if (syntax.minimum > 0 && value.low < 1) {
        return Refused(is_single_duration ? _("this option must be at least 1us")
                                          : _("an election timeout must be at least 1us"));
    }
    return Status::Ok();
}

}  // namespace

const OptionSpec* FindOption(std::string_view name) {
    for (const OptionSpec& spec : kOptions) {
        if (EqualsIgnoreCase(spec.name, name)) return &spec;
    }
    return nullptr;
}

std::string PrintOptionValue(const SetOption& option) {
    const OptionSpec& spec = RowOf(option.name);
    switch (spec.syntax.kind) {
        case OptionKind::kRange:
        case OptionKind::kDuration:
            return PrintRange(option.range);
        case OptionKind::kFraction:
            return PrintPercent(option.fraction);
        case OptionKind::kRatio:
            return PrintRate(option.fraction);
        case OptionKind::kCount:
            return std::to_string(option.count);
        case OptionKind::kSize:
            return option.count < 1000 ? std::to_string(option.count) : PrintSize(option.count);
        case OptionKind::kBandwidth:
            return PrintBandwidth(option.count);
        case OptionKind::kChoice:
        case OptionKind::kDriveMode:
            break;
    }
    const auto choice = static_cast<std::size_t>(FieldValueOf(option, spec).low);
    RAFT_CHECK(choice < spec.Choices().size());
    return spec.Choices()[choice];
}

SetOption SetChoice(const OptionSpec& spec, std::size_t choice) {
    const auto number = static_cast<std::int64_t>(choice);
    return CommandThatSets(spec, {number, number});
}

SetOption ValueOf(const ClusterOptions& options, OptionName name) {
    const OptionSpec& spec = RowOf(name);
    return CommandThatSets(spec, spec.field.get(options));
}

void StoreOptionValue(ClusterOptions& options, SetOption value) {
    const OptionSpec& spec = RowOf(value.name);
    spec.field.set(options, FieldValueOf(value, spec));
}

static SetOption ReadOptionAndValue(TokenReader& reader) {
    const std::size_t at = reader.Offset();
    for (const OptionSpec& known_option : kOptions) reader.AddCompletion(known_option.name);
    const std::string name(reader.PeekWord());
    const OptionSpec* spec = FindOption(name);
    if (spec == nullptr) {
        std::array<const char*, std::size(kOptions)> names{};
        for (std::size_t i = 0; i < names.size(); ++i) names.at(i) = kOptions[i].name;
        const FormatArg names_arg = {"names", JoinWithOr(names)};
        if (name.empty()) {
            reader.FailExpected(FormatText(_("an option ({names})"), {names_arg}));
        }
        const std::optional<std::string> nearest = ClosestMatch(names, name);
        const LocalizedText hint = nearest
                                       ? DidYouMean(nearest)
                                       : FormatText(_("; valid options are {names}"), {names_arg});
        reader.Fail(
            at, FormatText(_("unknown option \"{name}\"{hint}"), {{"name", name}, {"hint", hint}}));
        return SetOption{};
    }
    reader.TakeAnyWord();
    if (spec->Choices().empty())
        reader.AddCompletion(PrintOptionValue(ValueOf(ClusterOptions{}, spec->id)));
    return ReadOptionValue(reader, *spec);
}

SetOption ParseSetting(std::string_view setting) {
    TokenReader reader(setting, {});
    const SetOption option = ReadOptionAndValue(reader);
    RAFT_CHECK(!reader.failed() && reader.AtEnd());
    return option;
}

constexpr ArgumentType<SetOption> kOptionAndValueArg{
    "OPTION VALUE",
    [](TokenReader& reader, SetOption& option) { option = ReadOptionAndValue(reader); },
    [](const SetOption& option) {
        return std::string(RowOf(option.name).name) + " " + PrintOptionValue(option);
    }};

static Arguments SetArguments(SetOption& option) {
    return {Required(option, kOptionAndValueArg)};
}

constexpr CommandSpec kSetCommand{
    .keyword = "set",
    .category = CommandCategory::kSetUp,
    .description = _("Sets an option. Most options can be changed at any time."),
    .example = "set election-timeout 150ms..300ms",
    .details =
        _("A change during a run is safe: all servers switch at the same instant, and leases that "
          "depend on\nthe old value end. Only sessions is refused, once sessions are in "
          "use.\nUnsafe at any time: default-read leader or local. Lease reads are unsafe if "
          "clocks drift beyond\nclock-drift-bound, as manual clocks can, or if \"timeout\" or "
          "\"timer\" makes an election timer\nexpire early."),
    .forms = {Form<SetArguments>()},
};

// Whether a session has been requested, or written into a log or snapshot by hand.
static bool HasSessions(const Simulation& sim) {
    if (sim.clients.used_sessions()) return true;
    for (const Server& server : sim.servers) {
        if (!MachineFromSnapshot(server.node().snapshot().get()).sessions().empty()) return true;
        const Log& log = server.node().log();
        for (Index index = log.first_index(); index <= log.last_index(); ++index) {
            if (log.At(index).open_session() != nullptr) return true;
        }
    }
    return false;
}

// Returns an error if the servers cannot all apply their waiting entries in one step.
static Status CheckUnapplied(const Simulation& sim) {
    constexpr Index kUnappliedMax = 300'000;
    Index unapplied_count = 0;
    for (const Server& server : sim.servers) {
        const Index last_applied = server.state_machine().last_applied();
        if (server.up())
            unapplied_count += std::max(server.apply_limit_index(), last_applied) - last_applied;
    }
    if (unapplied_count <= kUnappliedMax) return Status::Ok();
    return Refused(FormatText(
        _("more than {most} entries would be applied at once; use \"apply\" on some servers first"),
        {{"most", kUnappliedMax}}));
}

Status SetOption::Do(Simulation& sim) const {
    const OptionSpec& spec = RowOf(name);
    RAFT_RETURN_IF_ERROR(ValidateOptionValue(*this, spec));
    // The limit is not in the log, so a server that replayed its log would reach another state.
    if (name == OptionName::kSessions && count != sim.options.max_sessions && HasSessions(sim)) {
        return Refused(
            _("the session limit cannot change once sessions are in use, because all "
              "servers must expire the same ones; set it before the first session"));
    }
    if (name == OptionName::kApply && sim.options.apply_mode == DriveMode::kManual) {
        ClusterOptions new_options = sim.options;
        StoreOptionValue(new_options, *this);
        if (new_options.apply_mode == DriveMode::kAuto) RAFT_RETURN_IF_ERROR(CheckUnapplied(sim));
    }
    StoreOptionValue(sim.options, *this);
    if (name == OptionName::kSnapshotEvery) sim.fault_generator.has_enabled_snapshots = false;
    if (spec.syntax.kind == OptionKind::kDriveMode) sim.servers.OnDriveModeChanged(sim, name);
    if (name == OptionName::kFsync) {
        for (const Server& server : sim.servers)
            sim.servers.ShortenFsync(sim, sim.servers[server.id()]);
    }
    sim.servers.SetNodeOptions(sim);
    if (name == OptionName::kBandwidth || name == OptionName::kReorder) RescheduleMessages(sim);
    // Before the run begins, redraw the initial election timers from the new range.
    const bool must_redraw_timers = name == OptionName::kElectionTimeout && !sim.has_begun;
    return must_redraw_timers ? SetSeed{sim.seed}.Do(sim) : Status::Ok();
}

void EnableNeedsOf(Bug bug, ClusterOptions& options) {
    for (const std::string& setting : SpecOf(bug).needed_settings) {
        const SetOption needed = ParseSetting(setting);
        if (ValueOf(options, needed.name) == ValueOf({}, needed.name))
            StoreOptionValue(options, needed);
    }
}

std::vector<Command> CommandsToReach(const ClusterOptions& wanted, const ClusterShape& shape) {
    ClusterOptions from;
    std::vector<Command> commands;
    for (const Bug bug : wanted.node.bugs.List()) {
        if (Number(wanted.OnlyServerWith(bug).value_or(NodeId{1})) > shape.server_count()) continue;
        commands.emplace_back(SetBug{bug, true, wanted.OnlyServerWith(bug)});
        EnableNeedsOf(bug, from);
    }
    for (const OptionSpec& spec : kOptions) {
        if (ValueOf(wanted, spec.id) != ValueOf(from, spec.id))
            commands.emplace_back(ValueOf(wanted, spec.id));
    }
    return commands;
}

// ---- given ----

constexpr auto kRoleArg = EnumArg<Role>("ROLE");

// An argument of `given` that distinguishes an explicit default value from an omitted one.
template <auto kField, auto kIsStated, const auto& kType>
constexpr ArgumentType<GivenServer> kStatedArg{
    "N",
    [](TokenReader& reader, GivenServer& given) {
        kType.read(reader, given.*kField);
        given.stated.*kIsStated = given.*kField == GivenServer().*kField;
    },
    [](const GivenServer& given) {
        const bool is_omitted =
            given.*kField == GivenServer().*kField && !(given.stated.*kIsStated);
        return is_omitted ? std::string() : kType.print(given.*kField);
    }};

constexpr ArgumentType<std::vector<Entry>> kGivenLogArg{
    "[ENTRY ...]",
    [](TokenReader& reader, std::vector<Entry>& entries) {
        entries = ReadEntries(reader, /*allows_holes=*/true);
    },
    PrintEntries};

constexpr ArgumentType<std::optional<Index>> kNextIndexArg{
    "N",
    [](TokenReader& reader, std::optional<Index>& index) {
        kIndexArg.read(reader, index.emplace());
    },
    [](const std::optional<Index>& index) { return index ? std::to_string(*index) : ""; }};

static Arguments GivenArguments(SetInitialState& command) {
    using Stated = GivenServer::StatedDefaults;
    GivenServer& given = command;
    return {Required(given.server, kServerArg),
            Optional("term", given, kStatedArg<&GivenServer::term, &Stated::term, kTermArg>),
            Optional("vote", given, kStatedArg<&GivenServer::vote, &Stated::vote, kVoteArg>)
                .Named("SERVER|none"),
            Optional("first", given.first_index, kIndexArg).Named("N"),
            Optional("log", given.log, kGivenLogArg).AlwaysPrinted(),
            Optional("commit", given, kStatedArg<&GivenServer::commit, &Stated::commit, kIndexArg>),
            Optional("snapshot", given.snapshot, kIndexArg).Named("N"),
            Optional("role", given, kStatedArg<&GivenServer::role, &Stated::role, kRoleArg>)
                .Named("ROLE"),
            Optional("next", given.next_index, kNextIndexArg),
            OptionalFlag("draw-only", command.draw_only)};
}

constexpr CommandSpec kGivenCommand{
    .keyword = "given",
    .category = CommandCategory::kSetUp,
    .description = _("Sets the initial state of a server, before the first event."),
    .example = "given S1 term 4 vote S1 log [1:x=1 2:x=2] commit 1",
    .details =
        _("Fields, in any order: term N, vote S1|none, log [ENTRY ...], commit N, snapshot N (the "
          "first N\nentries are committed and compacted), role "
          "follower|precandidate|candidate|leader.\nOmitted terms and votes, also those of voters "
          "without given, are filled in "
          "to agree with all logs,\nas in the state editor. Other omitted fields are 0 or empty.\n"
          "next N: a leader's nextIndex for all followers (default: the "
          "first index of its term, beyond commit).\nENTRY: "
          "1:x=1 (term 1, put x 1), 2:n+=5 (increment), 2:-x (delete), 3:noop, 3 (only a "
          "term),\n4:config{S1 S2}, with learners 4:config{S1 S2}+{S3}, joint (old to "
          "new)\n4:config{S1 "
          "S2}->{S2 S3}. 1:session@C1 registers C1's session; 1:x=1@C1/7 has serial number 7.\n"
          "If sessions can expire, a command also needs the index that registered its session: "
          "1:x=1@C1/7@2.\n1:mov and 1:\"any text\" are labels, which the state machine ignores.\n"
          "first N: the log begins at index N; the earlier entries count as committed, with "
          "term 1.\ndraw-only: the cluster is drawn but never run, so its state may be impossible: "
          "a log may have\ndecreasing terms, or _ for a hole."),
    .forms = {Form<GivenArguments>()},
};

Status SetInitialState::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(server));
    if (sim.has_begun) {
        return Refused(
            _("\"given\" must come before the first event; create a new cluster with \"cluster\" "
              "first"));
    }
    LocalizedText why_invalid = WhyUnrepresentable(*this);
    if (why_invalid.empty() && !draw_only && !sim.is_draw_only) {
        const GivenServer alone = CompleteTable({*this}).front();
        if (const auto broken = BrokenRulesOfServer(alone); !broken.empty()) {
            why_invalid =
                FormatText(_("{why} To draw this state or get its answer key, add draw-only"),
                           {{"why", broken.front().explanation}});
        }
    }
    if (!why_invalid.empty()) {
        return Refused(FormatText(_("invalid state for {server}: {why}"),
                                  {{"server", PrintServer(server)}, {"why", why_invalid}}));
    }
    if (draw_only && !sim.is_draw_only) {
        sim.is_draw_only = true;
        sim.safety_monitor = {};
        sim.options.clock_mode = DriveMode::kManual;
        sim.servers.OnDriveModeChanged(sim, OptionName::kClock);
    }
    std::erase_if(sim.given_servers,
                  [&](const GivenServer& earlier) { return earlier.server == server; });
    sim.given_servers.push_back(*this);
    // The log of a server without `given` begins at index 1.
    sim.omitted_entry_count =
        sim.given_servers.size() < sim.servers.size()
            ? 0
            : std::ranges::min_element(sim.given_servers, {}, &GivenServer::first_index)
                      ->first_index -
                  1;
    const std::vector<GivenServer> table = CompletedStates(sim);
    // If this line changes the inferred term of an earlier `given`, set up all servers again.
    for (const GivenServer& earlier :
         std::span(sim.given_servers).first(sim.given_servers.size() - 1)) {
        if (table[Number(earlier.server) - 1].term !=
            sim.servers[earlier.server].node().current_term())
            return SetSeed{sim.seed}.Do(sim);
    }
    sim.servers.ApplyGivenState(sim, table[Number(server) - 1]);
    sim.servers.ApplyTermsAndVotes(table);
    return Status::Ok();
}

// ---- Command table entries ----

std::vector<CommandSpec> SetupCommandSpecs() {
    return {kClusterCommand, kSeedCommand, kSetCommand, kGivenCommand};
}

}  // namespace raft::sim
