// Describes a message between servers in text: its name, sender, receiver and fields.
#pragma once

#include <string>
#include <vector>

#include "render/state/picture_view.h"

namespace render::views {

struct MessageDescription {
    std::string title{};  // "Heartbeat: S1 to S2, lost"
    // Such as "term=2": the fields that the script selects, or else all that the receiver acts on.
    std::vector<std::string> fields{};
};

// `raw_fields`, if not null, is the fields as an imported trace prints them.
[[nodiscard]] MessageDescription DescribeMessage(const PictureView& view,
                                                 const raft::Message& message,
                                                 const std::string* raw_fields,
                                                 raft::sim::MessageFate fate);

// Returns `PictureSubject::focused_event` if it is a message event, else the one that caused it, or
// null.
[[nodiscard]] const raft::sim::Event* FocusedMessageEvent(const PictureView& view);

// Describes the message that the user points at, else the one that the lesson highlights, else the
// focused event's. The result is empty if there is none, or if the script hides it.
[[nodiscard]] MessageDescription DescribeFocusedMessage(const PictureView& view);

}  // namespace render::views
