// What the sequence diagram shows: which messages, and which intervals of time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "render/picture/timelines/time_axis.h"
#include "render/state/picture_view.h"

namespace render::views {

struct MessageArrow {
    // As of the end of the diagram. A held message has no time of arrival.
    enum class Fate : std::uint8_t { kDelivered, kLost, kInFlight, kHeld };

    raft::sim::EventId send_event_id = 0;  // 0 for a client's request or answer.
    std::size_t from_lane = 0;             // See `LaneNames`.
    std::size_t to_lane = 0;
    raft::sim::Micros sent_at = 0;
    raft::sim::Micros ends_at = 0;  // When it arrives or is lost; if it is held, the end.
    // Exactly one of these two is set. The pointer is into `DiagramScene::clients`.
    std::optional<raft::MessageType> type{};
    const raft::sim::ClientMessage* client_message = nullptr;
    Fate fate = Fate::kDelivered;
    bool is_reply = false;
    bool is_heartbeat = false;  // Or the acknowledgement of one. A rejected probe is not.
    bool is_rejection = false;
    // An acknowledgement whose request is unknown, as in an imported trace.
    bool is_unpaired = false;

    // Routine messages do not count as activity when idle time is cut out.
    [[nodiscard]] bool is_routine() const { return is_heartbeat || is_unpaired; }
};

// A leader has advanced its commitIndex.
struct CommitMark {
    raft::sim::EventId event_id = 0;
    std::size_t lane = 0;
    raft::sim::Micros at = 0;
};

struct DiagramScene {
    BrokenAxis axis{};
    raft::sim::Micros end_time = 0;      // Nothing later is drawn, although the axis may go on.
    std::vector<MessageArrow> arrows{};  // In the order sent.
    std::vector<CommitMark> commits{};   // In order of time.
    // The cluster at the end of the range, if the view's has forgotten client messages of the
    // range.
    std::shared_ptr<const raft::sim::Cluster> earlier_cluster{};

    // Returns the owner of the client messages and of their requests.
    [[nodiscard]] const raft::sim::Clients& clients(const PictureView& view) const;
};

// Returns whether there are so many clients that they share one lane.
[[nodiscard]] bool ClientsShareLane(const PictureView& view);
// Returns the name of each lane: first those of the servers (S1 is 0), then those of the clients.
// The name of a hidden lane is empty.
[[nodiscard]] std::vector<std::string> LaneNames(const PictureView& view);

// Lays out the time from x = `left` to `right`. A range with an explicit start is drawn to scale.
// Otherwise it shows as many of the latest steps as fit, where a step is a run of messages without
// a pause, and cuts out the idle time between them, along with its heartbeats. No arrow crosses a
// break. If there are too many messages, keeps the latest and sets the error in `view.report`.
[[nodiscard]] DiagramScene DiagramSceneOf(const PictureView& view, float left, float right);

}  // namespace render::views
