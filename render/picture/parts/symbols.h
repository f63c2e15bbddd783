// The symbols of the cluster picture and the logs: messages, cuts, and the two kinds of emphasis.
//
// A message is a drop in the color of its term, which points at its receiver. A request is solid.
// A reply is hollow, with a check or a cross, so that its answer does not depend on color.
// A request with entries or a snapshot widens for a label that names them.
// A yellow highlight marks what has changed, and a blue pointer where to look.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "raft/protocol/configuration.h"
#include "render/picture/parts/cluster_display.h"
#include "render/picture/parts/log_row.h"
#include "render/state/picture_view.h"

namespace render::views {

// The marks that the legend explains while they are on screen.
enum class LegendMark : std::uint8_t {
    kChange,
    kPointer,
    kTally,
    // Messages.
    kVoteRequest,
    kPreVote,
    kEntries,
    kHeartbeat,
    kSnapshot,
    kReadIndex,
    kTimeoutNow,
    kYes,
    kNo,
    kClientMessage,
    kLostMessage,
    kHeldMessage,
    kMessageCount,
    // Servers.
    kTermColor,
    kLeader,
    kStaleLeader,
    kCrown,
    kBallot,
    kCrashed,
    kPaused,
    kTimer,
    kDiskWrite,
    kFadedServer,
    kViolation,
    kCut,
    kLossyLink,
    kClient,
    // Logs.
    kDashedEntry,
    kSolidEntry,
    kCommitIndex,
    kUnsavedEntry,
    kSkippedEntry,
    kReplacingEntry,
    kDamagedEntry,
    kSnapshotBlock,
    kBand,
    kStateColumn,
    kProgress,
    kComparison,
    kConflict,
    kShadedRow,
};

// Record that `mark` has been drawn, and return whether it is on screen. During playback, a mark
// counts for a few seconds longer, so that the legend can be read.
void NoteShown(const PictureView& view, LegendMark mark);
[[nodiscard]] bool IsShown(const PictureView& view, LegendMark mark);

// Draws the result of a check in a circle of diameter `size`. `kNone` is an empty outline.
void DrawAnswer(Canvas& canvas, const Theme& theme, raft::VoteResponse answer, Vec2 center,
                float size);

// The lines of text in a message: "x=5", "term 2" above "x=5", or "3" above "entries". A number
// always has its noun, since it could otherwise be a value, a term or a count.
using MessageLabel = std::vector<std::string>;

// What the symbol of a message shows.
struct MessageSymbol {
    raft::MessageType type = raft::MessageType::kAppendEntries;
    raft::Term term = 0;
    bool is_success = true;   // For a reply.
    bool is_routine = false;  // A heartbeat, or a reply that accepts one.
    // The ways to name the entries or the snapshot that it carries, from the most complete.
    std::vector<MessageLabel> labels{};
    raft::Term older_term = 0;  // If its entries are all of one earlier term; otherwise 0.
    // If set, the message is a client's request or the reply to it, and the rest does not apply.
    std::optional<raft::sim::ClientMessageType> client_type{};
    std::string candidate{};  // Who asks for a vote or a pre-vote: "S1", or an initial.
};

// Returns whether the commands in a message are known, and not hidden by the script.
[[nodiscard]] bool ShowsCommands(const PictureView& view);

// Describes `message`. Without `names_entries`, an AppendEntries gets no labels, which is faster.
[[nodiscard]] MessageSymbol SymbolOf(const PictureView& view, const raft::Message& message,
                                     bool names_entries = true);

[[nodiscard]] LegendMark MarkOf(const MessageSymbol& symbol);

// Where a message's symbol is drawn, and in which state.
struct MessagePlacement {
    Vec2 center{};
    float size = 24;          // The diameter of a symbol without a label.
    Vec2 direction{};         // A unit vector toward the receiver; zero for no tip.
    float fade_fraction = 0;  // From 0, fully visible, to 1, invisible.
    bool held = false;        // Waits on its link.
    bool lost = false;        // Struck through.
    std::size_t count = 1;    // The number of messages that the symbol stands for.
    float count_font_size_min = 0;
    // The label that has room, if any, and the size of the body around it. See `FitLabel`.
    MessageLabel label{};
    float label_font_size = 0;
    Vec2 labeled_size{};
};

// Gives `placement` the first label with which the body of `symbol` is at most `length_max` along
// its direction, and `width_max` from left to right. Without one, the symbol has an icon.
void FitLabel(Canvas& metrics, const MessageSymbol& symbol, float font_size, float length_max,
              float width_max, MessagePlacement& placement);

// Returns the size of the symbol without its tip.
[[nodiscard]] Vec2 SizeOf(const MessageSymbol& symbol, const MessagePlacement& placement);

// Returns where the symbol's tip ends, relative to its center.
[[nodiscard]] Vec2 TipOf(const MessageSymbol& symbol, const MessagePlacement& placement);

// Returns how far the bounds of the symbol without its tip extend along its direction, from its
// center.
[[nodiscard]] float ReachOf(const MessageSymbol& symbol, const MessagePlacement& placement);

// Draws `symbol`, and returns its bounds without the tip.
Rect DrawMessage(Canvas& canvas, const Theme& theme, const MessageSymbol& symbol,
                 const MessagePlacement& placement);

// Marks `box` as changed by the latest step. Call it before drawing the changed content.
void HighlightChange(const PictureView& view, Canvas& canvas, const Rect& box, float corner_radius);
// Draws `text`, on the highlight if it `has_changed`. The highlight's default margin at each end
// fits in the space between two values.
void DrawValue(const PictureView& view, Canvas& canvas, Vec2 at, std::string_view text,
               TextStyle style, bool has_changed, float margin_ems = 0.18F);

// Draws the pointer around `box`: at what a page is about, what it asks the student to click, or
// what the user has selected.
void DrawPointer(Canvas& canvas, const Theme& theme, const Rect& box, float corner_radius);
// Draws the pointer around `box` if `target` is selected or is the subject of the page. A chosen
// answer also gets a dot, and a wrong one a cross.
void PointIfSubject(const PictureView& view, Canvas& canvas, const Target& target, const Rect& box,
                    float corner_radius);

// Draws the zigzag line between two sides of a partition. `segment_length` is the length of one
// segment.
void DrawPartitionLine(Canvas& canvas, const Theme& theme, Vec2 from, Vec2 to,
                       float segment_length);

}  // namespace render::views
