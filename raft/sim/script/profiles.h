// Profiles of real systems: the options that `like` sets, and the source of each value.
//
// The profiles are in assets/data/profiles.json. It maps each system to its releases, newest first;
// `ReadRelease` in profiles.cpp reads each into a `Profile`. The measurements behind them are in
// docs/real-systems.md.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/sim/cluster/options.h"
#include "raft/sim/cluster/situation.h"

namespace raft::sim {

// Simulator options that approximate one release of a real system.
struct Profile {
    std::string name{};              // The argument of `like`: "etcd-3.5".
    std::string title{};             // The product name.
    std::string version{};           // The release that was measured: "3.5.30".
    std::string measurement_date{};  // When it was measured.
    // Arguments of `set`, such as "prevote on", grouped by the source of their values.
    std::vector<std::string> documented_settings{};
    std::vector<std::string> measured_settings{};
    std::vector<std::string> fitted_settings{};  // Tuned to reproduce the measured times.
    LocalizedText unmodeled_behavior{};  // Observed behavior that the profile does not model.
    // The situations that the profile covers: those of the experiments in docs/real-systems.md
    // that were run on this release and have a simulation.
    std::vector<Situation> situations{};
    // Playback speed, in virtual microseconds per real millisecond.
    std::int64_t playback_speed = 0;
    // How the system's measured releases differ; may be empty.
    LocalizedText release_differences{};

    // "etcd"
    [[nodiscard]] std::string_view system() const {
        return std::string_view(name).substr(0, name.find('-'));
    }
    // "etcd 3.5.30", or "Raft" for the paper.
    [[nodiscard]] std::string Release() const;
};

// Returns all profiles. Index 0 is "paper", which sets nothing and was not measured.
[[nodiscard]] std::span<const Profile> Profiles();
// Returns the names to offer: those of the systems, then those of their versions.
[[nodiscard]] std::vector<std::string> ProfileNames();
// Returns the index in `Profiles()` of `name`, ignoring case, or nullopt. "etcd-3.4" and
// "etcd-3.4.23" name a version, and "etcd" names the newest.
[[nodiscard]] std::optional<std::uint8_t> FindProfile(std::string_view name);

// Returns `options` with the profile applied. Options that only other profiles set return to their
// defaults. Faults, injected bugs and manual-control options are kept. REQUIRES: profile <
// Profiles().size().
[[nodiscard]] ClusterOptions OptionsLike(std::uint8_t profile_index, ClusterOptions options = {});

// Returns one paragraph each on the situations covered, and on what was documented, measured,
// fitted, assumed and not modeled. Those without content are omitted.
[[nodiscard]] std::vector<LocalizedText> DescribeProfileSources(const Profile& profile);
// Returns a line that names the system, its version and the date of measurement.
[[nodiscard]] LocalizedText ProfileHeading(const Profile& profile);

// Returns a notice that names the situations since the last `like` that its profile does not cover.
// It is empty if there are none.
[[nodiscard]] LocalizedText ProfileNotice(const Simulation& sim);

}  // namespace raft::sim
