// The symbols of the cluster picture and the logs: messages, log cells, majorities and focus.
//
// The shape gives the RPC: a square belongs to an election, and a circle to replication. A solid
// mark with a check means yes, and a hollow one with a cross means no, so that neither depends on
// color.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "raft/protocol/configuration.h"
#include "render/picture/cluster_display.h"
#include "render/picture/log_row.h"
#include "render/state/view.h"

namespace render::views {

enum class MarkShape : std::uint8_t {
    kSquare,        // A vote.
    kDashedSquare,  // A pre-vote.
    kCircle,        // An acknowledgement, or the result of a consistency check.
    kHexagon,       // The reply to a snapshot.
    kDiamond,       // A read.
};

// The marks that the legend explains once they have been shown.
enum class LegendMark : std::uint8_t {
    kVoteRequest,
    kVoteReply,
    kVoteTally,
    kEntries,
    kEntriesReply,
    kAcknowledgementTally,
    kHeartbeat,
    kFocusedMessage,
    kPreVote,
    kSnapshot,
    kReadIndex,
    kTimeoutNow,
    kClientMessage,
    kLostMessage,
    kHeldMessage,
    kMessageCount,
    kFocusedServer,
    kFadedServer,
    kDashedEntry,
    kCommittedBand,
    kCut,
    kClient,
    kVoterSet,
};

// Record and return whether the window has shown `mark` in this run.
void NoteShown(const View& view, LegendMark mark);
[[nodiscard]] bool WasShown(const View& view, LegendMark mark);

// Draws a reply in a square of side `size` around `center`. `kNone` is an empty outline.
void DrawAnswer(Canvas& canvas, const Theme& theme, MarkShape shape, raft::VoteResponse answer,
                Vec2 center, float size);

// What the symbol of a message shows.
struct MessageSymbol {
    raft::MessageType type = raft::MessageType::kAppendEntries;
    raft::Term term = 0;
    bool is_success = true;                   // For a reply.
    bool is_routine = false;                  // A heartbeat, or a reply that accepts one.
    std::vector<EntryCell> cells{};           // The first entries of an AppendEntries,
    bool has_more_entries = false;            // and whether there are others.
    std::optional<SnapshotBlock> snapshot{};  // What an InstallSnapshot carries.
    // If set, the message is a client's request or the reply to it, and the rest does not apply.
    std::optional<raft::sim::ClientMessageType> client_type{};
    std::string candidate{};  // Who asks for a vote or a pre-vote: "S1", or an initial.
};

// Describes `message`, with at most `max_cells` of its entries.
[[nodiscard]] MessageSymbol SymbolOf(const View& view, const raft::Message& message,
                                     std::size_t max_cells = 3);

[[nodiscard]] LegendMark MarkOf(const MessageSymbol& symbol);

// Where a message's symbol is drawn, and in which state.
struct MessagePlacement {
    Vec2 center{};
    float size = 24;              // The side of a square symbol.
    Vec2 trail_offset{};          // From `center` to the end of its trail.
    float fade_fraction = 0;      // From 0, fully visible, to 1, invisible.
    bool held = false;            // Waits on its link, and so has no trail.
    bool lost = false;            // Struck through.
    float command_font_size = 0;  // In the entries that it carries; 0 omits their commands.
    std::size_t count = 1;        // The number of messages that the symbol stands for.
    float count_font_size_min = 0;
};

// Returns the size of the symbol without its trail. A heartbeat fills only a part of it.
[[nodiscard]] Vec2 SizeOf(const MessageSymbol& symbol, const MessagePlacement& placement);

// Draws `symbol`, and returns its bounds without the trail.
Rect DrawMessage(Canvas& canvas, const Theme& theme, const MessageSymbol& symbol,
                 const MessagePlacement& placement);

// The replies that a candidate or a leader has counted toward a majority.
struct QuorumTally {
    struct Row {
        raft::Votes votes{};
        std::size_t voter_count = 0;
    };

    MarkShape shape = MarkShape::kSquare;
    std::vector<Row> rows{};          // One; in a joint configuration C_old, then C_new.
    bool shows_majority_line = true;  // If false, there is no majority line.
    float name_font_size = 0;  // The font size of "old" and "new"; 0 to derive it from the marks.
};

// Counts `answer_of` over the voters of `configuration`.
[[nodiscard]] QuorumTally CountAnswers(
    MarkShape shape, const raft::Configuration& configuration,
    const std::function<raft::VoteResponse(raft::NodeId)>& answer_of);
// Returns "2 of 5" or, for a joint configuration, "old 2 of 3, new 1 of 5".
[[nodiscard]] std::string TallyText(const View& view, const QuorumTally& tally);
// Returns the size of `tally` if each of its marks has the side `mark_size`.
[[nodiscard]] Vec2 TallySize(const View& view, Canvas& canvas, const QuorumTally& tally,
                             float mark_size);
// Draws a row of marks per set of voters, from the top left `corner`: yes from the left, no from
// the right, and a line after the mark that completes a majority. Two rows are named "old" and
// "new". A row of more than nine voters is a bar.
void DrawTally(const View& view, Canvas& canvas, const QuorumTally& tally, Vec2 corner,
               float mark_size);

// Outlines what the event in focus or the lesson is about. The user's own selection looks
// different; see `DrawSelection`. It is not for entries, whose outline says what is committed.
void DrawHighlight(Canvas& canvas, const Theme& theme, const Rect& rect, float corner_radius);

// Draws the zigzag line between two sides of a partition. `segment_length` is the length of one
// segment.
void DrawPartitionLine(Canvas& canvas, const Theme& theme, Vec2 from, Vec2 to,
                       float segment_length);

}  // namespace render::views
