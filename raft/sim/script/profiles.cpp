// The profiles of real systems.

#include "raft/sim/script/profiles.h"

#include <algorithm>

#include "raft/base/check.h"
#include "raft/base/random.h"
#include "raft/base/text.h"
#include "raft/sim/cluster/simulation.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/script/fault_commands.h"
#include "raft/sim/script/setup_commands.h"

namespace raft::sim {

namespace {

constexpr const char* kCommonAssumedOptions = "latency 200us..1ms, fsync 5ms";

constexpr const char* kNewerReleasesMeasuredOn = "2026-12-25";

// What the releases of one system have in common.
constexpr MsgId kEtcdChanges = _("Pre-vote is off by default in etcd 3.4, and on since 3.5.");
constexpr MsgId kOvsdbChanges =
    _("According to its source code, OVSDB has had pre-vote since 3.3.0. Since 3.7.0, it also "
      "protects the leader when only one "
      "link is cut.");
constexpr const char* kOvsdbTiming =
    "election-timeout 1s..2s, heartbeat 333ms, checkquorum on, quorum-check periodic";
constexpr MsgId kRabbitMqChanges = _("No difference was found between RabbitMQ 4.2.5 and 4.3.6.");
constexpr const char* kRabbitMqFitted =
    "election-timeout 350ms..550ms, heartbeat 500ms, suspect-after 7s";
constexpr MsgId kRabbitMqLeftOut =
    _("Its code waits 100 to 600 ms; the longer times in the simulation represent a busy "
      "machine. A pending read loses its connection after 65 s. A write to a partitioned leader "
      "is acknowledged after the partition heals; in the simulation, the client must retry.");
constexpr MsgId kNatsChanges =
    _("According to its source code, NATS has used the paper's vote rule since 2.9.15. Since "
      "2.12.0, it does not count the vote "
      "of a server whose log is empty.");

constexpr Profile kProfiles[] = {
    {.name = "paper", .title = "Raft", .speed = 50},
    {.name = "vault-2.0",
     .title = "Vault",
     .version = "2.0.1",
     .documented = "election-timeout 5s..10s, trust own-timer, election-timer runs-on",
     .measured = "prevote on, checkquorum on, quorum-timeout 2500ms, start-entries 5, default-read "
                 "leader, hand-over on, membership single, forward on, error-at-step-down on",
     .fitted = "heartbeat 250ms, admit-after 14s, leader-disk first",
     .left_out = _("Failover is slower for half a minute after a restart. A leadership transfer "
                   "takes a second, and failed in one of six tests. A removed server shuts itself "
                   "down. Writes queue up when the disk takes 1 s. A new cluster starts with only "
                   "one voter; use \"cluster 1 learners 2\"."),
     .failover = {8100, 11500, 14300, 6},
     .speed = 2000},
    {.name = "nomad-1.11",
     .title = "Nomad",
     .version = "1.11.3",
     .documented = "election-timeout 1s..2s, heartbeat 150ms, trust own-timer, election-timer "
                   "runs-on, default-read leader",
     .measured = "prevote on, checkquorum on, quorum-timeout 500ms, start-entries 2, evict-after "
                 "45s, rejoin-after 32s, admit-after 12500ms, membership single, leader-disk "
                 "first, forward on, error-at-step-down on",
     .left_out = _("Its API reports a new leader a second late. Without a leader, a request fails "
                   "after 5 s. Writes queue up when the disk takes 1 s."),
     .failover = {1100, 2020, 2870, 16},
     .speed = 500},
    {.name = "consul-1.7",
     .title = "Consul",
     .version = "1.7.3",
     .documented =
         "election-timeout 5s..10s, trust own-timer, election-timer runs-on, default-read leader",
     .measured = "prevote off, checkquorum on, quorum-timeout 2500ms, start-entries 3, evict-after "
                 "7s, rejoin-after 30s, admit-after 13500ms, membership single, leader-disk first, "
                 "forward on, error-at-step-down on",
     .fitted = "heartbeat 250ms",
     .left_out = _("A removed server that restarts rejoins after 0.7 s; in the simulation it waits "
                   "30 s, as after a partition, and then deposes the leader. Writes queue up when "
                   "the disk takes 1 s."),
     .failover = {12000, 14600, 20800, 7},
     .speed = 2000},
    {.name = "seaweedfs-4.18",
     .title = "SeaweedFS",
     .version = "4.18",
     .documented = "election-timeout 10s..20s, heartbeat 340ms, trust never, quorum-check "
                   "periodic, vote both, restart-fresh on",
     .measured = "prevote off, checkquorum on, start-entries 2, leader-disk first, forward on",
     .fitted = "quorum-timeout 15s",
     .left_out = _(
         "A leader that was paused for 10 s steps down by itself. A fourth master is rejected. The "
         "first term is 0. File ids are not in the log. Writes queue up when the disk takes 1 s."),
     .failover = {10400, 14000, 17200, 6},
     .speed = 2000},
    {.name = "etcd-3.5",
     .title = "etcd",
     .version = "3.5.30",
     .day = kNewerReleasesMeasuredOn,
     .documented = "election-timeout 1s..1900ms, heartbeat 100ms, checkquorum on, quorum-check "
                   "periodic, term-resets-timer on",
     .measured = "prevote on, membership single, catch-up off, config-when-applied on, leader-disk "
                 "blocks, forward on, hand-over on",
     .left_out = _("A pending write fails after 7 s, and a read after 11 to 14 s. A removed server "
                   "exits by itself. A server that has lost its data refuses to start, unless "
                   "--initial-cluster-state is existing. The etcd server also rejects some "
                   "membership changes that its Raft library allows."),
     .failover = {960, 1080, 1530, 12, kNewerReleasesMeasuredOn},
     .speed = 500,
     .changed = kEtcdChanges},
    {.name = "ovsdb-4.0",
     .title = "OVSDB",
     .version = "4.0.0",
     .day = kNewerReleasesMeasuredOn,
     .documented = kOvsdbTiming,
     .measured = "prevote on, membership single, forward on, default-read local",
     .fitted = "quorum-timeout 1500ms",
     .left_out = _("Removing the leader transfers leadership; simulate that with \"transfer\". A "
                   "server repeats a waiting transaction by itself, which can execute it twice "
                   "(lesson 31). Adding a server takes one log entry, not two. A server that "
                   "rejoins after losing its data becomes a second member."),
     .failover = {850, 1080, 1510, 12, kNewerReleasesMeasuredOn},
     .speed = 500,
     .changed = kOvsdbChanges},
    {.name = "rabbitmq-4.3",
     .title = "RabbitMQ",
     .version = "4.3.6",
     .day = kNewerReleasesMeasuredOn,
     .documented = "prevote log-only",
     .measured = "checkquorum off, membership single, forward on",
     .fitted = kRabbitMqFitted,
     .left_out = kRabbitMqLeftOut,
     .failover = {340, 460, 540, 3, kNewerReleasesMeasuredOn},
     .speed = 500,
     .changed = kRabbitMqChanges},
    {.name = "nats-2.15",
     .title = "NATS",
     .version = "2.15.1",
     .day = kNewerReleasesMeasuredOn,
     .documented = "election-timeout 4s..9s, heartbeat 1s, trust never, quorum-timeout 10s, "
                   "quorum-check periodic",
     .measured = "prevote off, checkquorum on, ignore-empty-votes on, membership single, auto-join "
                 "on, catch-up off, forward on, default-read leader, hand-over on",
     .left_out = _("It acknowledges writes without flushing its disk. A server that rejects a "
                   "candidate's log starts its own election early. A returning server deposes the "
                   "leader only 16 to 28 s after a partition heals. Removing the leader transfers "
                   "leadership. The profile describes the metadata group; in a stream created "
                   "since the last metadata snapshot, the vote of an emptied server does count."),
     .failover = {3500, 5300, 11300, 12, kNewerReleasesMeasuredOn},
     .speed = 1000,
     .changed = kNatsChanges},

    // Older releases. Each must follow the newest release of its system.
    {.name = "etcd-3.4",
     .title = "etcd",
     .version = "3.4.23",
     .documented = "election-timeout 1s..1900ms, heartbeat 100ms, checkquorum on, quorum-check "
                   "periodic, config-when-applied on",
     .measured = "prevote off, term-resets-timer on, membership single, catch-up off, leader-disk "
                 "blocks, forward on, hand-over on",
     .left_out = _("A pending request fails after 7 s. A write waits for the leader's own disk. "
                   "Each restart adds an entry. A removed server exits by itself."),
     .failover = {1050, 1350, 1920, 8},
     .speed = 500,
     .changed = kEtcdChanges},
    {.name = "nats-2.9",
     .title = "NATS",
     .version = "2.9.10",
     .documented = "election-timeout 4s..9s, heartbeat 1s, trust never, quorum-timeout 10s, "
                   "quorum-check periodic, vote both",
     .measured = "prevote off, checkquorum on, membership single, auto-join on, catch-up off, "
                 "forward on, default-read leader, hand-over on",
     .left_out = _("It rarely flushes its disk. Rejecting a vote also resets the election timer "
                   "(break refusal-restarts-timer). After a partition healed, it took 40 s to "
                   "stabilize. A removed server turns JetStream off."),
     .failover = {3190, 4965, 8580, 30, kNewerReleasesMeasuredOn},
     .speed = 1000,
     .changed = kNatsChanges},
};

void PutSettings(ClusterOptions& options, std::string_view settings) {
    while (!settings.empty()) {
        TokenReader reader(TakeUpTo(settings, ','), {});
        const Command set = ParseSet(reader);
        RAFT_CHECK(!reader.failed() && reader.AtEnd());
        StoreOptionValue(options, *set.As<SetOption>());
    }
}

bool IsSetByProfiles(OptionName name) {
    using enum OptionName;
    return name >= kTrust || name == kElectionTimeout || name == kHeartbeat || name == kLatency ||
           name == kFsync || name == kNoop || name == kPreVote || name == kCheckQuorum ||
           name == kMembership;
}

}  // namespace

std::span<const Profile> Profiles() {
    return kProfiles;
}

std::string Profile::Release() const {
    return *version == '\0' ? title : std::string(title) + " " + version;
}

std::vector<std::string> ProfileNames() {
    std::vector<std::string> names;
    for (const Profile& profile : Profiles()) {
        if (std::ranges::count(names, profile.system()) == 0) names.emplace_back(profile.system());
    }
    for (const Profile& profile : Profiles().subspan(1)) names.emplace_back(profile.name);
    std::sort(names.end() - std::ssize(Profiles()) + 1, names.end());
    return names;
}

std::optional<std::uint8_t> FindProfile(std::string_view name) {
    for (std::uint8_t i = 0; i < Profiles().size(); ++i) {
        const Profile& profile = kProfiles[i];
        const std::string release = std::string(profile.system()) + "-" + profile.version;
        if (EqualsIgnoreCase(profile.name, name) || EqualsIgnoreCase(profile.system(), name) ||
            (i != 0 && EqualsIgnoreCase(release, name)))
            return i;
    }
    return std::nullopt;
}

ClusterOptions OptionsLike(std::uint8_t profile, ClusterOptions options) {
    RAFT_CHECK(profile < Profiles().size());
    for (const OptionSpec& row : kOptions) {
        if (IsSetByProfiles(row.which))
            StoreOptionValue(options, ValueOf(ClusterOptions{}, row.which));
    }
    options.like = profile;
    if (profile == 0) return options;
    const Profile& real = kProfiles[profile];
    for (const char* settings :
         {kCommonAssumedOptions, real.documented, real.measured, real.fitted}) {
        PutSettings(options, settings);
    }
    return options;
}

std::vector<LocalizedText> DescribeProfileSources(const Profile& profile) {
    std::vector<LocalizedText> grounds;
    const auto add = [&](const MsgId& words, const std::string& settings) {
        if (!settings.empty())
            grounds.push_back(FormatText(words, {{"options", LocalizedText(settings)}}));
    };
    add(_("From its source code and documentation: {options}."), profile.documented);
    add(_("Measured: {options}."), profile.measured);
    add(_("Fitted to measured times (not its actual settings): {options}."), profile.fitted);
    add(_("Assumed: {options}. Everything else is as in the paper."), kCommonAssumedOptions);
    grounds.push_back(FormatText(_("Not simulated: {what}"), {{"what", profile.left_out}}));
    return grounds;
}

LocalizedText ProfileHeading(const Profile& profile) {
    return FormatText(
        _("{system} {version}, three servers with default settings, measured on {day}."),
        {{"system", profile.title}, {"version", profile.version}, {"day", profile.day}});
}

Micros SimulatedFailover(std::uint8_t profile, std::uint64_t seed) {
    Simulation sim({.voters = 3}, seed, OptionsLike(profile), 0, false);
    const auto until_led = [&sim] {
        const Micros began = sim.now;
        while (!sim.servers.leader() && sim.now < began + 60 * kSecond) sim.StepEvent();
        return sim.now - began;
    };
    until_led();
    // Crash at a random point between two heartbeats, after the timers have drifted apart.
    const Micros timeout = sim.options.node.election_timeout_max;
    sim.RunUntil(sim.now + Rng(seed).In(2 * timeout, 4 * timeout));
    if (const auto leader = sim.servers.leader()) (void)sim.Do(Crash{*leader});
    return until_led();
}

}  // namespace raft::sim
