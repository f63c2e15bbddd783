// Reads the profiles of real systems, and applies and describes them.

#include "raft/sim/script/profiles.h"

#include <algorithm>

#include "raft/base/check.h"
#include "raft/base/data_file.h"
#include "raft/base/text.h"
#include "raft/sim/cluster/simulation.h"
#include "raft/sim/script/client_commands.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/script/fault_commands.h"
#include "raft/sim/script/figure_commands.h"
#include "raft/sim/script/lesson_commands.h"
#include "raft/sim/script/message_commands.h"
#include "raft/sim/script/protocol_commands.h"
#include "raft/sim/script/setup_commands.h"
#include "raft/sim/script/time_commands.h"

namespace raft::sim {

namespace {

// The settings that a profile assumes, unless it has a value of its own.
std::vector<std::string> AssumedSettings() {
    return {"latency 200us..1ms", "fsync 5ms",          "noop on",        "backoff fast",
            "inflight 0",         "client-sessions on", "client-retry on"};
}

struct SituationSpec {
    Situation situation{};
    std::string_view name{};  // In profiles.json.
    MsgId description{};      // A noun phrase.
};

// `kOtherAction` has no row, so that no profile can claim it.
constexpr SituationSpec kSituationSpecs[] = {
    {Situation::kThreeServers, "three-servers", _("a cluster of three")},
    {Situation::kFiveServers, "five-servers", _("a cluster of five")},
    {Situation::kOtherSize, "other-size", _("a cluster of this size")},
    {Situation::kServerDown, "server-down", _("a crash or shutdown")},
    {Situation::kAllDown, "all-down", _("a crash of all servers")},
    {Situation::kLeaderPause, "leader-pause", _("a paused leader")},
    {Situation::kOtherPause, "other-pause", _("a paused server other than the leader")},
    {Situation::kPartition, "partition", _("a network partition")},
    {Situation::kPartialPartition, "partial-partition", _("a partial or one-way partition")},
    {Situation::kUnreliableLink, "unreliable-link",
     _("lost, delayed, duplicated or reordered messages between servers")},
    {Situation::kLimitedBandwidth, "limited-bandwidth", _("limited bandwidth")},
    {Situation::kLostReply, "lost-reply", _("a lost reply to a client")},
    {Situation::kClientMessageFault, "client-message-fault",
     _("a lost client request or a delayed client message")},
    {Situation::kClockDrift, "clock-drift", _("clock drift")},
    {Situation::kSlowDisk, "slow-disk", _("a slow disk")},
    {Situation::kFullDisk, "full-disk", _("a full disk")},
    {Situation::kBrokenDisk, "broken-disk", _("a failing or damaged disk")},
    {Situation::kLostData, "lost-data", _("a server that has lost its data")},
    {Situation::kAddition, "addition", _("adding a server")},
    {Situation::kRemoval, "removal", _("removing a server")},
    {Situation::kPromotion, "promotion", _("promoting a learner by hand")},
    {Situation::kOtherChange, "other-change", _("demoting or replacing voters")},
    {Situation::kChangeDuringFault, "change-during-fault",
     _("adding or removing a server while a link is cut or another member is down or paused")},
    {Situation::kPauseDuringFault, "pause-during-fault", _("a pause together with another fault")},
    {Situation::kChangedSetting, "changed-setting", _("a changed option or rule")},
};

MsgId DescribeSituation(Situation situation) {
    const auto* const spec =
        std::ranges::find(kSituationSpecs, situation, &SituationSpec::situation);
    RAFT_CHECK(spec != std::end(kSituationSpecs));
    return spec->description;
}

std::vector<Situation> ReadSituations(const DataValue& list) {
    std::vector<Situation> situations;
    for (const DataValue& name : list.Items()) {
        const auto* const spec =
            std::ranges::find(kSituationSpecs, name.String(), &SituationSpec::name);
        if (spec == std::end(kSituationSpecs)) name.Fail("unknown situation");
        situations.push_back(spec->situation);
    }
    return situations;
}

Profile ReadRelease(const DataValue& system, const DataValue& release) {
    system.CheckKeys({"title", "speed", "release_changes", "releases"});
    // Only tests read "failover", to compare the simulation with it.
    release.CheckKeys({"version", "day", "situations", "documented", "measured", "fitted",
                       "not_simulated", "failover"});
    const DataValue* const changes = system.Find("release_changes");
    return {.name = system.key() + "-" + release.key(),
            .title = system.At("title").String(),
            .version = release.At("version").String(),
            .measurement_date = release.At("day").String(),
            .documented_settings = release.StringsAt("documented"),
            .measured_settings = release.StringsAt("measured"),
            .fitted_settings = release.StringsAt("fitted"),
            .unmodeled_behavior = release.At("not_simulated").Text(),
            .situations = ReadSituations(release.At("situations")),
            .playback_speed = system.At("speed").Integer(),
            .release_differences = changes != nullptr ? changes->Text() : LocalizedText()};
}

std::vector<Profile> ReadProfiles() {
    std::vector<Profile> profiles{{.name = "paper", .title = "Raft", .playback_speed = 50}};
    const DataValue file = ReadDataFile("profiles.json");
    for (const DataValue& system : file.Items()) {
        for (const DataValue& release : system.At("releases").Items())
            profiles.push_back(ReadRelease(system, release));
    }
    return profiles;
}

// Returns everything that a profile sets; nothing for the paper.
std::vector<SetOption> SettingsOf(std::uint8_t profile_index) {
    std::vector<SetOption> options;
    if (profile_index == 0) return options;
    const Profile& release = Profiles()[profile_index];
    for (const auto& settings : {AssumedSettings(), release.documented_settings,
                                 release.measured_settings, release.fitted_settings}) {
        for (const std::string& setting : settings) options.push_back(ParseSetting(setting));
    }
    return options;
}

bool IsSetByProfiles(OptionName name) {
    using enum OptionName;
    return name >= kTrust || name == kElectionTimeout || name == kHeartbeat || name == kLatency ||
           name == kFsync || name == kNoop || name == kPreVote || name == kCheckQuorum ||
           name == kMembership || name == kBackoff || name == kInflight ||
           name == kClientSessions || name == kClientRetry;
}

// Whether `options` differ from their profile, other than in the quality of the network and the
// disks, which has situations of its own.
bool DiffersFromProfile(const ClusterOptions& options) {
    using enum OptionName;
    ClusterOptions expected = OptionsLike(options.profile_index);
    for (const OptionName name : {kLatency, kLoss, kDuplicate, kBandwidth, kReorder, kFsync})
        StoreOptionValue(expected, ValueOf(options, name));
    return options != expected;
}

// Whether `action` is ordinary use of a cluster, or records situations that say all that it does.
// No profile covers a command that is missing here, such as a new one.
bool IsDescribedBySituations(const Simulation& sim, const Command& action) {
    // Before the first election, a timeout only chooses the first leader.
    if (action.Is<FireTimeout>()) return sim.term_change_count == 0;
    if (const auto* const read = action.As<GetValue>())
        return read->mode == ReadMode::kReadIndex && !read->mode_is_explicit;
    const bool is_write = action.Is<ClientCommand, Load>();
    const bool is_setting = action.Is<UseProfile, SetOption, SetBug, SetSeed>();
    const bool is_server_fault = action.Is<Crash, Restart, StopServer, Pause, Resume, SetClockRate,
                                           SetServerFsync, SetDiskFault, Wipe>();
    const bool is_network_fault =
        action.Is<Cut, Heal, Partition, Isolate, SetLinkLatency, SetLinkLoss, SetLinkBandwidth,
                  Drop, Duplicate, Delay, Hold, Release>();
    // A scheduled command is judged when it runs.
    const bool is_neutral = action.Is<At, Cancel, Say, Footnote, ReleaseTimers>();
    return is_write || is_setting || is_server_fault || is_network_fault || is_neutral ||
           action.Is<ChangeMembers>();
}

}  // namespace

std::span<const Profile> Profiles() {
    static const std::vector<Profile> kProfiles = ReadProfiles();
    return kProfiles;
}

std::string Profile::Release() const {
    return version.empty() ? title : title + " " + version;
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
        const Profile& profile = Profiles()[i];
        const std::string release = std::string(profile.system()) + "-" + profile.version;
        if (EqualsIgnoreCase(profile.name, name) || EqualsIgnoreCase(profile.system(), name) ||
            (i != 0 && EqualsIgnoreCase(release, name)))
            return i;
    }
    return std::nullopt;
}

ClusterOptions OptionsLike(std::uint8_t profile_index, ClusterOptions options) {
    RAFT_CHECK(profile_index < Profiles().size());
    for (const OptionSpec& spec : kOptions) {
        if (IsSetByProfiles(spec.id)) StoreOptionValue(options, ValueOf(ClusterOptions{}, spec.id));
    }
    options.profile_index = profile_index;
    for (const SetOption& setting : SettingsOf(profile_index)) StoreOptionValue(options, setting);
    return options;
}

std::vector<LocalizedText> DescribeProfileSources(const Profile& profile) {
    LocalizedText situations;
    for (const Situation situation : profile.situations) {
        const LocalizedText item = DescribeSituation(situation);
        situations = situations.empty() ? item
                                        : FormatText(_("{first}, {last}"),
                                                     {{"first", situations}, {"last", item}});
    }
    std::vector<LocalizedText> paragraphs{
        FormatText(_("Covers these situations, in which the real system was measured: "
                     "{situations}. A run that meets another shows a notice."),
                   {{"situations", situations}})};
    const auto add = [&](const MsgId& pattern, const std::vector<std::string>& settings) {
        const std::string list = Join(settings, ", ");
        if (!list.empty())
            paragraphs.push_back(FormatText(pattern, {{"options", LocalizedText(list)}}));
    };
    add(_("From its source code and documentation: {options}."), profile.documented_settings);
    add(_("Measured: {options}."), profile.measured_settings);
    add(_("Fitted to measured times (not its actual settings): {options}."),
        profile.fitted_settings);
    const ClusterOptions all_options = OptionsLike(*FindProfile(profile.name));
    std::vector<std::string> assumed = AssumedSettings();
    std::erase_if(assumed, [&](const std::string& setting) {
        const SetOption value = ParseSetting(setting);
        return ValueOf(all_options, value.name) != value;
    });
    add(_("Assumed: {options}. Everything else is as in the paper."), assumed);
    const NodeOptions& options = all_options.node;
    if (options.config_when_applied) {
        paragraphs.push_back(FormatText(
            _("Can stall in the simulation: with config-when-applied, a membership change can "
              "leave no server able to win an election, even if only a minority is down."),
            {}));
    }
    if (options.ignore_empty_votes) {
        paragraphs.push_back(
            FormatText(_("Can stall in the simulation: with ignore-empty-votes, no leader is "
                         "elected while one voter is down and a majority needs a server whose log "
                         "is empty, as in a new cluster."),
                       {}));
    }
    if (options.vote_checks_log_length) {
        paragraphs.push_back(
            FormatText(_("Can stall in the simulation: with vote both, servers can reject each "
                         "other's logs forever, even if only a minority is down."),
                       {}));
    }
    paragraphs.push_back(
        FormatText(_("Not simulated: {what}"), {{"what", profile.unmodeled_behavior}}));
    return paragraphs;
}

LocalizedText ProfileHeading(const Profile& profile) {
    return FormatText(
        _("{system} {version}, three servers with default settings, measured on {day}."),
        {{"system", profile.title},
         {"version", profile.version},
         {"day", profile.measurement_date}});
}

void RecordSituationsOfAction(Simulation& sim, const Command& action) {
    if (sim.options.profile_index == 0) return;
    if (action.Is<UseProfile, SetOption, SetBug>() && DiffersFromProfile(sim.options))
        RecordSituation(sim, Situation::kChangedSetting);
    if (IsDescribedBySituations(sim, action) ||
        std::ranges::count(sim.situations, Situation::kOtherAction) > 0)
        return;
    RecordSituation(sim, Situation::kOtherAction);
    sim.first_other_action = action.Owned();
}

LocalizedText ProfileNotice(const Simulation& sim) {
    const Profile& profile = Profiles()[sim.options.profile_index];
    LocalizedText uncovered;
    for (const Situation situation : sim.situations) {
        if (std::ranges::count(profile.situations, situation) > 0) continue;
        const LocalizedText description =
            situation == Situation::kOtherAction
                ? FormatText(_("the command \"{command}\""),
                             {{"command", Print(sim.first_other_action)}})
                : LocalizedText(DescribeSituation(situation));
        uncovered = uncovered.empty() ? description
                                      : FormatText(_("{first}, nor {last}"),
                                                   {{"first", uncovered}, {"last", description}});
    }
    if (uncovered.empty()) return {};
    return FormatText(_("The profile of {system} does not cover {situation}. The real system may "
                        "behave differently."),
                      {{"system", profile.Release()}, {"situation", uncovered}});
}

}  // namespace raft::sim
