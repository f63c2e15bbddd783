// C_old and C_new, which the cluster picture draws as areas during a membership change.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "render/state/view.h"

namespace render::views {

// The voters of C_old or of C_new.
struct VoterSet {
    enum class State : std::uint8_t {
        kNotInEffect,  // Its majority is not needed yet, or no longer.
        kUncommitted,  // Its majority is needed, because of an entry that is not committed.
        kCommitted,
    };

    bool is_new = false;
    State state = State::kCommitted;
    std::vector<raft::NodeId> voters{};
};

// Returns C_old and C_new as the leader has them, or else the most up-to-date server. Once C_new is
// committed, returns it alone until `FinishedDuration` has passed or a later entry is committed.
[[nodiscard]] std::vector<VoterSet> VoterSetsOf(const View& view);
// Returns how long the picture keeps what is finished, in simulated time: a few seconds of
// playback. Returns nullopt on a page or in a figure, which may be about it.
[[nodiscard]] std::optional<Micros> FinishedDuration(const View& view);
// Returns "C_old" or "C_new".
[[nodiscard]] std::string VoterSetName(const View& view, const VoterSet& set);
// Returns the name and the voters of `set`, and a sentence that explains its state.
[[nodiscard]] std::vector<std::string> VoterSetDescription(const View& view, const VoterSet& set);
[[nodiscard]] Color VoterSetColor(const Theme& theme, const VoterSet& set);

// Whether the picture may have areas. An area would give away a hidden server.
[[nodiscard]] bool ShowsAreas(const View& view);

}  // namespace render::views
