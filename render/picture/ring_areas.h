// The areas behind the servers: C_old and C_new during a membership change, or else the sides of a
// partition.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "render/picture/ring_layout.h"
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
// committed, returns it alone until a later entry is committed, and from then on nothing.
[[nodiscard]] std::vector<VoterSet> VoterSetsOf(const View& view);
// Returns "C_old" or "C_new".
[[nodiscard]] std::string VoterSetName(const View& view, const VoterSet& set);
// Returns the name and the voters of `set`, and a sentence that explains its state.
[[nodiscard]] std::vector<std::string> VoterSetDescription(const View& view, const VoterSet& set);
[[nodiscard]] Color VoterSetColor(const Theme& theme, const VoterSet& set);

// Whether the picture may have areas. An area would give away a hidden server.
[[nodiscard]] bool ShowsAreas(const View& view);

// Draws the areas of `ring`, which was laid out for `spec`. `sets` is the result of `VoterSetsOf`.
void DrawAreas(const View& view, Canvas& canvas, const RingLayout& ring, const RingSpec& spec,
               const std::vector<VoterSet>& sets);

}  // namespace render::views
