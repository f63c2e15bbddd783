// Applies a script's figure commands (raft/sim/commands/figure_commands.h) to the panels of a
// figure, and to the window. Lengths are in the drawing units of the panel.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "raft/sim/commands/figure_commands.h"
#include "raft/sim/script/script.h"
#include "render/state/picture_view.h"

namespace render::views {

// The settings that all panels of a figure share.
struct FigureSettings {
    std::vector<std::string> server_names{};     // S1 first; empty or missing for the usual name.
    std::vector<raft::NodeId> hidden_servers{};  // Sorted.
    std::vector<raft::sim::MessageFilter> hidden_messages{};
    bool hides_commands = false;
    std::vector<raft::sim::RpcField> message_fields{};  // The fields that label messages.
    bool has_explicit_fields = false;                   // Whether the script has chosen them.
    std::vector<raft::sim::Footnote> footnotes{};       // Sorted by time.
    // The length of the longest log that the latest cluster starts with. A layout that depends on
    // this, and not on the current logs, stays the same throughout an example.
    std::size_t given_log_length = 0;
};

// Collects the settings that are in force after the first `line_count` lines of `script`. Where
// lines disagree, the last one wins.
[[nodiscard]] FigureSettings FigureSettingsOf(const raft::sim::Script& script,
                                              raft::Language language,
                                              std::size_t line_count = SIZE_MAX);

// Returns the settings of the script that `view` shows.
[[nodiscard]] const FigureSettings& SettingsOf(const PictureView& view);

// Return whether the script hides a server or a message.
[[nodiscard]] bool IsHidden(const PictureView& view, raft::NodeId server);
[[nodiscard]] bool IsHidden(const PictureView& view, raft::MessageType type, raft::NodeId from,
                            raft::NodeId to);
[[nodiscard]] bool IsHidden(const PictureView& view, const raft::Message& message);
// Returns the slots of the servers that the script does not hide, in order.
[[nodiscard]] std::vector<Slot> ShownSlots(const PictureView& view);

// Returns whether `field`, and the marks that refer to it, are left out because the script has
// selected other fields.
[[nodiscard]] bool OmitsField(const PictureView& view, raft::sim::RpcField field);

// Returns "prevLogIndex=4" and so on, for each of `settings.message_fields` that `message` has.
[[nodiscard]] std::vector<std::string> RpcFieldTexts(const raft::Message& message,
                                                     const FigureSettings& settings);

// Returns what `annotation` marks: "entries 2 to 3 on S1", or "S1 → C2".
[[nodiscard]] raft::LocalizedText SubjectOf(const raft::sim::Annotation& annotation);

// Returns the areas that the braces below entries or time ranges will cover, with their texts.
// Considers only targets that the view has anchored so far. REQUIRES: `view.report` is set.
[[nodiscard]] std::vector<Rect> AreasOfBracesBelow(const PictureView& view, Canvas& canvas,
                                                   float width);
// Returns the width that braces and labels of groups need on the right of servers.
// REQUIRES: `view.report` is set.
[[nodiscard]] float WidthOfSideBraces(const PictureView& view, Canvas& canvas);
// Returns the least width for the label after the log of `server`, if it is labeled in place.
// REQUIRES: `view.report` is set.
[[nodiscard]] float WidthOfRowLabel(const PictureView& view, Canvas& canvas, raft::NodeId server);
// Returns the lines of the notes on `server`, for a ring that is labeled in place.
// REQUIRES: `view.report` is set.
[[nodiscard]] std::vector<std::string> NoteLinesOf(const PictureView& view, raft::NodeId server);

// Adds `request.annotations`, in `color`, to `display_list`, which holds one panel of `cluster`
// that is `width` wide. Texts go where they cover nothing. Returns the annotations that were left
// out because the panel does not show one of their targets.
[[nodiscard]] std::vector<const raft::sim::Annotation*> Annotate(
    const UiContext& ui_context, DisplayList& display_list, float width,
    const PanelRequest& request, const PanelReport& report, const raft::sim::Cluster& cluster,
    raft::Language language, Color color);

// Calls `draw`, and draws the annotations over what it has drawn with `view` into the current
// window. `theme` is that of the picture, which large text may have made smaller than `view.theme`.
void DrawAnnotated(PictureView& view, Theme theme, const std::function<void()>& draw);

}  // namespace render::views
