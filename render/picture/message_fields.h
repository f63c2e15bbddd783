// Puts a message between servers into words: its name, its ends and its fields.
#pragma once

#include <string>
#include <vector>

#include "render/state/view.h"

namespace render::views {

struct MessageDescription {
    std::string title{};  // "Heartbeat: S1 to S2, lost"
    // "term=2" and so on: those that the script has selected, or else all that the receiver acts
    // on.
    std::vector<std::string> fields{};
};

// `raw_fields`, if not null, is the fields as an imported trace prints them.
[[nodiscard]] MessageDescription DescribeMessage(const View& view, const raft::Message& message,
                                                 const std::string* raw_fields,
                                                 raft::sim::MessageFate fate);

// Describes the message that the user or else the page points at, or else that of the event in
// focus. The result is empty if there is none, or if the script hides it.
[[nodiscard]] MessageDescription DescribeFocusedMessage(const View& view);

}  // namespace render::views
