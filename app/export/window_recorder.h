// Records the window as a video on the desktop. Only the time range is noted; a child process then
// renders it in simulated time.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "raft/sim/cluster/time.h"
#include "render/views/intent.h"

namespace app::session {
class Session;
}

namespace app {
class Subprocess;
}

namespace app::exports {

namespace views = render::views;

class WindowRecorder {
  public:
    // Starts recording, or stops it and has the video written. The session's notice says which.
    void Press(session::Session& session, const views::ToggleVideoRecording& appearance);
    // Call once per frame. When the child process exits, reports its result as the notice. Returns
    // whether it is still running.
    bool Follow(session::Session& session);

  private:
    [[nodiscard]] bool writes() const { return renderer_ != nullptr; }

    // The start time; nullopt: not recording.
    std::optional<raft::sim::Micros> from_{};
    std::size_t page_ = 0;  // The first lesson page; 0: not a lesson.
    std::size_t session_id_ = 0;
    std::string path_{};
    // The child process, which may outlive the window. Shared, so that the type can stay incomplete
    // in the web build.
    std::shared_ptr<Subprocess> renderer_{};
};

}  // namespace app::exports
