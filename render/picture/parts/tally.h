// A tally is a row of boxes, one for each voter, with a line at the quorum. It shows a candidate's
// votes or the replicas of a leader's entry, below the logs or in the ring.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "render/state/picture_view.h"

namespace render::views {

// The count in one set of voters. A joint configuration has two.
struct QuorumTally {
    struct Voter {
        raft::NodeId id{};
        raft::VoteResponse answer = raft::VoteResponse::kNone;
        bool is_new = false;  // The answer arrived in the latest step.
    };

    raft::NodeId counter{};  // The candidate or leader.
    std::string title{};     // "Votes for S1"
    std::string set_name{};  // "C_old" or "C_new" in a joint configuration; otherwise empty.
    // First those that said yes, the latest last, and at the end those that said no.
    std::vector<Voter> voters{};
    std::size_t quorum_size = 0;    // 0 if no count decides, as for an entry of an earlier term.
    std::size_t box_count_max = 9;  // More voters are a bar of this length, without names.
};

// Returns the tallies of the visible servers, in the order of the servers. A tally is still
// returned for the step in which it reaches its quorum.
[[nodiscard]] std::vector<QuorumTally> TalliesOf(const PictureView& view);

// Returns "2 of 5".
[[nodiscard]] std::string CountText(const PictureView& view, const QuorumTally& tally);
// Returns "Votes for S1: 2 of 5 (S1 S2); denied: S4".
[[nodiscard]] std::string TallyText(const PictureView& view, const QuorumTally& tally);

// The height of a line with a tally, divided by the font size of its names.
inline constexpr float kTallyLineHeight = 1.7F;

// Returns the width of the boxes and of the name of their set.
[[nodiscard]] float TallyWidth(const QuorumTally& tally, float font_size);
// Draws the boxes and the name of their set. `start` is the middle of the left edge.
void DrawTally(const PictureView& view, Canvas& canvas, const QuorumTally& tally, Vec2 start,
               float font_size);
// Draws one of `tallies` on each of `line_count` lines of `box`, with its title and its count. The
// last line says how many are left out.
void DrawTallies(const PictureView& view, Canvas& canvas, const std::vector<QuorumTally>& tallies,
                 const Rect& box, std::size_t line_count);
// Returns the width that `DrawTallies` needs for this font size.
[[nodiscard]] float TalliesWidth(const PictureView& view, Canvas& canvas,
                                 const std::vector<QuorumTally>& tallies, float font_size);

}  // namespace render::views
