// The profiles of the nine real systems that were measured.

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

constexpr Profile kProfiles[] = {
    {.name = "paper", .title = "Raft", .speed = 50},
    {.name = "vault",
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
    {.name = "nomad",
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
    {.name = "consul",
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
    {.name = "seaweedfs",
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
    {.name = "etcd",
     .title = "etcd",
     .version = "3.4.23",
     .documented =
         "election-timeout 1s..1900ms, heartbeat 100ms, checkquorum on, quorum-check periodic",
     .measured = "prevote off, membership single, catch-up off, leader-disk blocks, forward on, "
                 "hand-over on",
     .left_out = _("A pending request fails after 7 s. A write waits for the leader's own disk. "
                   "Each restart adds an entry. A removed server exits by itself."),
     .failover = {1050, 1350, 1920, 8},
     .speed = 500},
    {.name = "ovsdb",
     .title = "OVSDB",
     .version = "3.1.0",
     .documented =
         "election-timeout 1s..2s, heartbeat 333ms, checkquorum on, quorum-check periodic",
     .measured = "prevote off, membership single, forward on, default-read local",
     .fitted = "quorum-timeout 1500ms",
     .left_out = _("A leader that steps down starts an election immediately. Its exit command "
                   "transfers leadership; simulate that with \"transfer\"."),
     .failover = {760, 1225, 3100, 30, "2026-12-25"},
     .speed = 500},
    {.name = "rabbitmq",
     .title = "RabbitMQ",
     .version = "4.2.5",
     .documented = "prevote log-only",
     .measured = "checkquorum off, membership single, forward on",
     .fitted = "election-timeout 350ms..550ms, heartbeat 500ms, suspect-after 7s",
     .left_out = _(
         "Its code waits 100 to 600 ms; the longer times in the simulation represent a busy "
         "machine. A pending read loses its connection after 65 s. A write to a partitioned leader "
         "is acknowledged after the partition heals; in the simulation, the client must retry."),
     .failover = {360, 400, 520, 3},
     .speed = 500},
    {.name = "mongodb",
     .title = "MongoDB",
     .version = "8.3.7",
     .documented = "election-timeout 10s..11500ms, prevote log-only, trust never",
     .measured = "checkquorum on, membership single, default-read leader, dirty-reads on, "
                 "error-at-step-down on, hand-over on",
     .fitted = "heartbeat 1s",
     .left_out = _("Its protocol only resembles Raft: followers pull entries. A leader writes "
                   "no-ops periodically. After an election, writes wait 5 to 9 s for a frozen "
                   "member. A new member votes only after 12 s."),
     .failover = {9400, 9800, 10800, 8},
     .speed = 2000},
    {.name = "nats",
     .title = "NATS",
     .version = "2.9.10",
     .documented = "election-timeout 4s..9s, heartbeat 1s, trust never, quorum-timeout 10s, "
                   "quorum-check periodic, vote both",
     .measured = "prevote off, checkquorum on, membership single, auto-join on, catch-up off, "
                 "forward on, default-read leader, hand-over on",
     .left_out = _("It rarely flushes its disk. Rejecting a vote also resets the election timer "
                   "(break refusal-restarts-timer). After a partition healed, it took 40 s to "
                   "stabilize. A removed server turns JetStream off."),
     .failover = {3190, 4965, 8580, 30, "2026-12-25"},
     .speed = 1000},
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

std::optional<std::uint8_t> FindProfile(std::string_view name) {
    for (std::uint8_t i = 0; i < Profiles().size(); ++i) {
        if (EqualsIgnoreCase(kProfiles[i].name, name)) return i;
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
        {{"system", profile.title}, {"version", profile.version}, {"day", kProfilesMeasuredOn}});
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
