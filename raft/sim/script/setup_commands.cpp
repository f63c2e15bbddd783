// Parser, help entry, formatting and execution of each setup command.

#include "raft/sim/script/setup_commands.h"

#include <array>
#include <optional>
#include <span>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "raft/base/text.h"
#include "raft/sim/cluster/print.h"
#include "raft/sim/cluster/simulation.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/script/lesson_commands.h"
#include "raft/sim/script/profiles.h"

namespace raft::sim {

// ---- cluster ----

static Command ParseCluster(TokenReader& reader) {
    ClusterShape shape;
    const std::size_t at = reader.Offset();
    shape.voters = ReadCount(reader, _("the number of voters"));
    bool learners = false;
    bool spare = false;
    bool simple = false;
    while (!reader.AtEnd()) {
        if (reader.TakeOnce("learners", learners)) {
            shape.learners = ReadCount(reader, _("the number of learners"), 0);
        } else if (reader.TakeOnce("spare", spare)) {
            shape.spare = ReadCount(reader, _("the number of spare servers"), 0);
        } else if (!reader.TakeOnce("simple", simple)) {
            reader.FailExpected(_("learners N, spare N, simple or the end of the line"));
        }
    }
    if (shape.servers() > kServersMax) {
        reader.Fail(at, FormatText(_("{servers} servers are too many; the maximum is {most}"),
                                   {{"servers", shape.servers()}, {"most", kServersMax}}));
    }
    return MakeCluster{shape, simple};
}

constexpr CommandSpec kClusterCommand{
    .word = "cluster",
    .category = CommandCategory::kSetUp,
    .usage = "cluster VOTERS [learners N] [spare N] [simple]",
    .sentence =
        _("Creates a new cluster. Voters are numbered from S1, then learners, then spare servers."),
    .example = "cluster 5",
    .parts = _("Resets the time to 0 and all options to their defaults. Spare servers are in no "
               "configuration.\nWith simple, it starts like the sandbox: client-sessions off, "
               "client-retry off, inflight 1."),
    .parse = &ParseCluster,
};

std::string MakeCluster::Text() const {
    std::string line = "cluster " + std::to_string(shape.voters);
    if (shape.learners > 0) line += " learners " + std::to_string(shape.learners);
    if (shape.spare > 0) line += " spare " + std::to_string(shape.spare);
    return simple ? line + " simple" : line;
}

Status MakeCluster::Do(Simulation& sim) const {
    if (shape.voters < 1) {
        return Refused(_("a cluster needs at least one voter"));
    }
    if (shape.voters > kServersMax || shape.learners > kServersMax || shape.spare > kServersMax ||
        shape.servers() > kServersMax) {
        return Refused(
            FormatText(_("a cluster has at most {most} servers"), {{"most", kServersMax}}));
    }
    // Reset everything except the caller's pending events. Event ids keep increasing.
    Simulation fresh(shape, sim.seed, simple ? SimpleOptions() : ClusterOptions(), sim.last_event,
                     sim.record_events);
    std::move(fresh.events.begin(), fresh.events.end(), std::back_inserter(sim.events));
    fresh.events = std::move(sim.events);
    sim = std::move(fresh);
    return Status::Ok();
}

// ---- seed ----

static Command ParseSeed(TokenReader& reader) {
    return SetSeed{ReadNumber(reader, _("a seed (a whole number)"))};
}

constexpr CommandSpec kSeedCommand{
    .word = "seed",
    .category = CommandCategory::kSetUp,
    .usage = "seed N",
    .sentence = _("Sets the random seed."),
    .example = "seed 42",
    .parts = _("After the first event, it applies only to the next cluster."),
    .parse = &ParseSeed,
};

std::string SetSeed::Text() const {
    return "seed " + std::to_string(seed);
}

Status SetSeed::Do(Simulation& sim) const {
    sim.seed = seed;
    // A run that has begun keeps its random streams.
    if (sim.begun) return Status::Ok();
    sim.network.Reseed(sim.seed);
    sim.clients.Reseed(sim.seed);
    sim.safety = {};
    sim.servers.ReseedNodes(sim);
    for (const GivenServer& given : sim.givens) sim.servers.ApplyGivenState(sim, given);
    return Status::Ok();
}

// ---- set ----

namespace {

// Returns the index of the option's value in `ValueWords(kind)`.
std::size_t ChoiceOf(const SetOption& option, OptionKind kind) {
    return ValueWords(kind).size() > 2 ? option.count : std::size_t{option.on};
}

void ReadOptionValue(TokenReader& reader, const OptionSpec& row, SetOption& option) {
    if (const auto words = ValueWords(row.kind); !words.empty()) {
        const std::size_t which = reader.TakeOneOf(words);
        if (words.size() > 2) {
            option.count = static_cast<std::uint32_t>(which);
        } else {
            option.on = which == 1;
        }
    } else if (row.kind == OptionKind::kRange) {
        option.range = ReadRange(reader, row.least);
    } else if (row.kind == OptionKind::kDuration) {
        const Micros length = ReadDuration(reader, row.least);
        option.range = {length, length};
    } else if (row.kind == OptionKind::kFraction) {
        option.share = ReadPercentage(reader);
    } else if (row.kind == OptionKind::kRatio) {
        option.share = ReadRatio(reader);
    } else {
        option.count = ReadCount(reader, kANumber, 0);
    }
}

// Visitor that copies an option's value from `ClusterOptions` to a `SetOption` or, if `kWrite`, the
// other way. Two-valued enums map to `on`.
template <bool kWrite>
struct Copy {
    SetOption& command;
    OptionKind kind;

    void operator()(Range* field) const { Put(*field, command.range); }
    void operator()(RangeBounds field) const {
        Put(*field.low, command.range.low);
        Put(*field.high, command.range.high);
    }
    void operator()(std::int64_t* field) const {
        if (kind != OptionKind::kDuration) return Put(*field, command.share);
        Put(*field, command.range.low);
        command.range.high = command.range.low;
    }
    void operator()(std::uint32_t* field) const { Put(*field, command.count); }
    void operator()(bool* field) const { Put(*field, command.on); }
    void operator()(DriveMode* field) const {
        Choose(*field, DriveMode::kAuto, DriveMode::kManual);
    }
    void operator()(Backoff* field) const { Choose(*field, Backoff::kFast, Backoff::kNaive); }
    void operator()(Membership* field) const {
        Choose(*field, Membership::kJoint, Membership::kSingle);
    }
    template <class OneOfThree>
    void operator()(OneOfThree* field) const {
        auto choice = static_cast<OneOfThree>(command.count);
        Put(*field, choice);
        command.count = static_cast<std::uint32_t>(choice);
    }

  private:
    template <class Value>
    static void Put(Value& field, Value& value) {
        kWrite ? void(field = value) : void(value = field);
    }
    template <class Choice>
    void Choose(Choice& field, Choice on, Choice off) const {
        kWrite ? void(field = command.on ? on : off) : void(command.on = field == on);
    }
};

// Returns an error if the value is invalid for the option.
Status ValidateOptionValue(const SetOption& command, const OptionSpec& row) {
    constexpr PartsPerMillion kBoundMax = 1000 * kRatioOne;
    if (row.kind == OptionKind::kFraction && (command.share < 0 || command.share > kRatioOne)) {
        return Refused(_("a percentage must be between 0% and 100%"));
    }
    if (row.kind == OptionKind::kRatio &&
        (command.share < kRatioOne || command.share > kBoundMax)) {
        return Refused(_("the clock drift bound must be between 1 and 1000"));
    }
    constexpr std::uint32_t kStartEntriesMax = 100;
    if (row.which == OptionName::kStartEntries &&
        (command.count < 1 || command.count > kStartEntriesMax)) {
        return Refused(_("a new leader appends 1 to 100 entries; for none, use \"set noop off\""));
    }
    const bool one = row.kind == OptionKind::kDuration;
    if (!one && row.kind != OptionKind::kRange) return Status::Ok();
    const Range range = command.range;
    if (range.low < 0 || range.high < range.low || range.high > kMaxDuration) {
        return Refused(_("a duration must be between 0us and one hour"));
    }
    if (!one && row.least > 0 && range.low < 1) {
        return Refused(_("an election timeout must be at least 1us"));
    }
    if (one && range.low != range.high) {
        return Refused(_("this option takes a single duration, not a range"));
    }
    if (one && row.least > 0 && range.low < 1) {
        return Refused(_("this option must be at least 1us"));
    }
    return Status::Ok();
}

}  // namespace

const OptionSpec* FindOption(std::string_view name) {
    for (const OptionSpec& row : kOptions) {
        if (EqualsIgnoreCase(row.name, name)) return &row;
    }
    return nullptr;
}

std::span<const char* const> ValueWords(OptionKind kind) {
    static constexpr std::array<const char*, 2> kSwitch = {"off", "on"};
    static constexpr std::array<const char*, 2> kBackoffs = {"naive", "fast"};
    static constexpr std::array<const char*, 2> kDrives = {"manual", "auto"};
    static constexpr std::array<const char*, 2> kMemberships = {"single", "joint"};
    static constexpr std::array<const char*, 3> kPreVoteWords = {"off", "on", "log-only"};
    static constexpr std::array kTrusts = {"minimum", "own-timer", "never"};
    static constexpr std::array kElectionTimers = {"restarts", "runs-on"};
    static constexpr std::array kQuorumChecks = {"always", "periodic"};
    static constexpr std::array kVotes = {"last-term", "both"};
    static constexpr std::array kLeaderDisks = {"with", "first", "blocks"};
    static constexpr std::array kDefaultReads = {"readindex", "leader", "local", "lease"};
    using enum OptionKind;
    if (kind == kOnOff) return kSwitch;
    if (kind == kBackoff) return kBackoffs;
    if (kind == kAutoManual) return kDrives;
    if (kind == kMembership) return kMemberships;
    if (kind == kPreVote) return kPreVoteWords;
    if (kind == kTrust) return kTrusts;
    if (kind == kElectionTimer) return kElectionTimers;
    if (kind == kQuorumCheck) return kQuorumChecks;
    if (kind == kVote) return kVotes;
    if (kind == kLeaderDisk) return kLeaderDisks;
    if (kind == kDefaultRead) return kDefaultReads;
    return {};
}

std::string PrintOptionValue(const SetOption& option) {
    const OptionKind kind = RowOf(option.name).kind;
    using enum OptionKind;
    if (const auto words = ValueWords(kind); !words.empty()) {
        const std::size_t choice = ChoiceOf(option, kind);
        RAFT_CHECK(choice < words.size());
        return words[choice];
    }
    if (kind == kFraction) return PrintPercent(option.share);
    if (kind == kRatio) return PrintRate(option.share);
    if (kind == kCount) return std::to_string(option.count);
    return PrintRange(option.range);
}

SetOption ValueOf(const ClusterOptions& options, OptionName name) {
    ClusterOptions copy = options;  // The option table's accessors need mutable options.
    SetOption value{.name = name};
    const OptionSpec& row = RowOf(name);
    std::visit(Copy<false>{value, row.kind}, row.field(copy));
    return value;
}

void StoreOptionValue(ClusterOptions& options, SetOption value) {
    const OptionSpec& row = RowOf(value.name);
    std::visit(Copy<true>{value, row.kind}, row.field(options));
}

Command ParseSet(TokenReader& reader) {
    const std::size_t at = reader.Offset();
    for (const OptionSpec& each : kOptions) reader.AddCompletion(each.name);
    const std::string name(reader.PeekWord());
    const OptionSpec* row = FindOption(name);
    if (row == nullptr) {
        std::array<const char*, std::size(kOptions)> names{};
        for (std::size_t i = 0; i < names.size(); ++i) names.at(i) = kOptions[i].name;
        const FormatArg all = {"names", JoinWithOr(names)};
        if (name.empty()) {
            reader.FailExpected(FormatText(_("an option ({names})"), {all}));
        }
        const std::optional<std::string> nearest = ClosestMatch(names, name);
        const LocalizedText hint =
            nearest ? DidYouMean(nearest) : FormatText(_("; valid options are {names}"), {all});
        reader.Fail(
            at, FormatText(_("unknown option \"{name}\"{hint}"), {{"name", name}, {"hint", hint}}));
        return SetOption{};
    }
    reader.TakeAnyWord();
    SetOption option = ValueOf(ClusterOptions{}, row->which);
    if (ValueWords(row->kind).empty()) reader.AddCompletion(PrintOptionValue(option));
    ReadOptionValue(reader, *row, option);
    return option;
}

constexpr CommandSpec kSetCommand{
    .word = "set",
    .category = CommandCategory::kSetUp,
    .usage = "set OPTION VALUE",
    .sentence = _("Sets an option. Most options can be changed at any time."),
    .example = "set election-timeout 150ms..300ms",
    .parse = &ParseSet,
};

std::string SetOption::Text() const {
    return std::string("set ") + RowOf(name).name + " " + PrintOptionValue(*this);
}

// Whether a session has been requested, or written into a log or snapshot by hand.
static bool HasSessions(const Simulation& sim) {
    if (sim.clients.used_sessions()) return true;
    for (const Server& server : sim.servers) {
        if (!MachineFromSnapshot(server.node().snapshot().get()).sessions().empty()) return true;
        const Log& log = server.node().log();
        for (Index index = log.first_index(); index <= log.last_index(); ++index) {
            if (log.At(index).session() != nullptr) return true;
        }
    }
    return false;
}

// Returns an error if the servers cannot all apply their waiting entries in one step.
static Status CheckUnapplied(const Simulation& sim) {
    constexpr Index kUnappliedMax = 300'000;
    Index unapplied = 0;
    for (const Server& server : sim.servers) {
        const Index applied = server.machine().last_applied();
        if (server.up()) unapplied += std::max(server.apply_until(), applied) - applied;
    }
    if (unapplied <= kUnappliedMax) return Status::Ok();
    return Refused(FormatText(
        _("more than {most} entries would be applied at once; use \"apply\" on some servers first"),
        {{"most", kUnappliedMax}}));
}

Status SetOption::Do(Simulation& sim) const {
    const OptionSpec& row = RowOf(name);
    RAFT_RETURN_IF_ERROR(ValidateOptionValue(*this, row));
    // The limit is not in the log, so a server that replayed its log would reach another state.
    if (name == OptionName::kSessions && count != sim.options.sessions && HasSessions(sim)) {
        return Refused(
            _("the session limit cannot change once sessions are in use, because all "
              "servers must expire the same ones; set it before the first session"));
    }
    if (name == OptionName::kApply && sim.options.apply == DriveMode::kManual) {
        ClusterOptions after = sim.options;
        StoreOptionValue(after, *this);
        if (after.apply == DriveMode::kAuto) RAFT_RETURN_IF_ERROR(CheckUnapplied(sim));
    }
    StoreOptionValue(sim.options, *this);
    if (row.kind == OptionKind::kAutoManual) sim.servers.OnDriveModeChanged(sim, name);
    sim.servers.SetNodeOptions(sim);
    // Before the run begins, redraw the initial election timers from the new range.
    const bool redraw = name == OptionName::kElectionTimeout && !sim.begun;
    return redraw ? SetSeed{sim.seed}.Do(sim) : Status::Ok();
}

// ---- like ----

static Command ParseLike(TokenReader& reader) {
    if (const auto profile = FindProfile(reader.PeekWord())) {
        reader.TakeAnyWord();
        return UseProfile{*profile};
    }
    // No name matches: this only collects the completions and reports the error.
    const std::vector<std::string> names = ProfileNames();
    std::vector<const char*> words;
    for (const std::string& name : names) words.push_back(name.c_str());
    reader.TakeOneOf(words, _("a system"));
    return UseProfile{};
}

constexpr CommandSpec kLikeCommand{
    .word = "like",
    .category = CommandCategory::kSetUp,
    .usage = "like SYSTEM[-VERSION]",
    .sentence = _("Sets the options to match the measured behavior of a real system."),
    .example = "like nomad-1.11",
    .parts = _("Use it after cluster. Without a version, SYSTEM is the newest release measured.\n"
               "\"like paper\" restores the defaults. \"help like etcd\" lists what a profile sets "
               "and omits."),
    .parse = &ParseLike,
};

std::string UseProfile::Text() const {
    return std::string("like ") + Profiles()[profile].name;
}

Status UseProfile::Do(Simulation& sim) const {
    sim.options = OptionsLike(profile, sim.options);
    sim.servers.SetNodeOptions(sim);
    if (!sim.begun) return SetSeed{sim.seed}.Do(sim);
    sim.servers.ResetTimersForNewTimeouts(sim);
    return Status::Ok();
}

// ---- given ----

static Command ParseGiven(TokenReader& reader) {
    SetInitialState given;
    bool term = false, vote = false, log = false, commit = false, role = false, snapshot = false;
    given.server = ReadServer(reader);
    while (!reader.AtEnd()) {
        if (reader.TakeOnce("term", term)) {
            given.term = ReadNumber(reader, kATerm);
        } else if (reader.TakeOnce("vote", vote)) {
            if (!reader.TakeWord("none")) given.vote = ReadServer(reader);
        } else if (reader.TakeOnce("log", log)) {
            given.log = ReadEntries(reader);
        } else if (reader.TakeOnce("commit", commit)) {
            given.commit = ReadNumber(reader, kAnIndex);
        } else if (reader.TakeOnce("role", role)) {
            given.role = reader.TakeEnum<Role>();
        } else if (reader.TakeOnce("snapshot", snapshot)) {
            given.snapshot = ReadNumber(reader, kAnIndex);
        } else {
            reader.FailExpected(
                _("term N, vote S1, vote none, log [...], commit N, snapshot N, role ROLE or the "
                  "end of the line"));
        }
    }
    return given;
}

// Returns why `given` is not a valid state, or an empty text if it is.
static LocalizedText ValidateInitialState(const GivenServer& given) {
    Term last = 1;
    for (const Entry& entry : given.log) {
        if (entry.term < last) {
            return FormatText(_("terms must be at least 1 and cannot decrease along a log, but "
                                "found term {term}"),
                              {{"term", entry.term}});
        }
        last = entry.term;
    }
    if (!given.log.empty() && last > given.term) {
        return FormatText(_("the log contains term {term}, so currentTerm must be at least that"),
                          {{"term", last}});
    }
    if (given.commit > given.log.size()) {
        return FormatText(_("commit {commit} is beyond the last log index, {last}"),
                          {{"commit", given.commit}, {"last", given.log.size()}});
    }
    if (given.snapshot > given.log.size()) {
        return FormatText(_("snapshot {snapshot} is beyond the last log index, {last}"),
                          {{"snapshot", given.snapshot}, {"last", given.log.size()}});
    }
    if (given.term == 0 && given.role != Role::kFollower) {
        return _("term 0 cannot have a leader or a candidate");
    }
    if (given.term > kNumberMax) {
        return _("the term is too large");
    }
    return {};
}

constexpr CommandSpec kGivenCommand{
    .word = "given",
    .category = CommandCategory::kSetUp,
    .usage =
        "given SERVER [term N] [vote S1|none] [log [ENTRY ...]] [commit N] [snapshot N] [role "
        "ROLE]",
    .sentence = _("Sets the initial state of a server, before the first event."),
    .example = "given S1 term 4 vote S1 log [1:x=1 2:x=2] commit 1",
    .parts = _(
        "Fields, in any order: term N, vote S1|none, log [ENTRY ...] from index 1, commit N, "
        "snapshot N\n(the first N entries are committed and compacted), role "
        "follower|precandidate|candidate|leader.\nOmitted fields are 0, none or empty.\nENTRY: "
        "1:x=1 (term 1, put x 1), 2:n+=5 (increment), 2:-x (delete), 3:noop or just "
        "3,\n4:config{S1 S2}, with learners 4:config{S1 S2}+{S3}, joint (old to new)\n4:config{S1 "
        "S2}->{S2 S3}. 1:session@C1 registers C1's session; 1:x=1@C1/7 has serial number 7.\n"
        "If sessions can expire, a command also needs the index that registered its session: "
        "1:x=1@C1/7@2."),
    .parse = &ParseGiven,
};

std::string SetInitialState::Text() const {
    std::string line = "given " + PrintServer(server) + " term " + std::to_string(term);
    line += " vote " + (vote ? PrintServer(*vote) : "none");
    line += " log " + PrintEntries(log);
    line += " commit " + std::to_string(commit);
    if (snapshot > 0) line += " snapshot " + std::to_string(snapshot);
    if (role == Role::kFollower) return line;
    return line + " role " + NameOf(role);
}

Status SetInitialState::Do(Simulation& sim) const {
    RAFT_RETURN_IF_ERROR(sim.servers.CheckExists(server));
    if (sim.begun) {
        return Refused(
            _("\"given\" must come before the first event; create a new cluster with \"cluster\" "
              "first"));
    }
    const LocalizedText impossible = ValidateInitialState(*this);
    if (!impossible.empty()) {
        return Refused(FormatText(_("invalid state for {server}: {why}"),
                                  {{"server", PrintServer(server)}, {"why", impossible}}));
    }
    std::erase_if(sim.givens, [&](const GivenServer& g) { return g.server == server; });
    sim.givens.push_back(*this);
    sim.servers.ApplyGivenState(sim, *this);
    return Status::Ok();
}

// ---- Command table entries ----

std::vector<CommandSpec> SetupCommandSpecs() {
    return {kClusterCommand, kSeedCommand, kSetCommand, kLikeCommand, kGivenCommand};
}

}  // namespace raft::sim
