// Records the window as a video on the desktop. Only the time range is noted; it is then rendered
// in simulated time, as a job of the session.
#pragma once

#include <cstddef>
#include <optional>

#include "raft/sim/cluster/time.h"
#include "render/views/intent.h"

namespace app::session {
class Session;
}

namespace app::exports {

namespace views = render::views;

class WindowRecorder {
  public:
    // Starts recording, or stops it and queues the export. The session's notice reports the result.
    void Press(session::Session& session, const views::ToggleVideoRecording& appearance);

  private:
    // The start time; nullopt: not recording.
    std::optional<raft::sim::Micros> from_{};
    std::size_t page_ = 0;  // The first lesson page; 0: not a lesson.
    std::size_t session_id_ = 0;
};

}  // namespace app::exports
