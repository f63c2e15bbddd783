// Saves runs and settings without blocking the window.
#pragma once

#include <functional>
#include <future>

#include "app/os/result.h"
#include "raft/protocol/types.h"

namespace app::core {

// Runs one save at a time on another thread (in the web build, inside `Finish`).
class BackgroundSave {
  public:
    using Save = std::function<Result<Done>()>;
    // The interval between the starts of two saves. It leaves the disk the rest of a second.
    static constexpr raft::Micros kSaveInterval = 500 * raft::kMillisecond;

    // Returns true when the next save may start: `kSaveInterval` has passed and none is in
    // progress. `elapsed` is the wall-clock time since the last call. On true, it has also
    // collected the previous save's result, as `Finish` does, and restarted the interval.
    [[nodiscard]] bool Due(raft::Micros elapsed);
    // Starts `save`. REQUIRES: `Due` returned true, or `Finish` was called.
    void Begin(Save save);
    // Waits for the save in progress, if any, records its result and logs a new error.
    void Finish();

    // Whether the most recently started save is known to have succeeded.
    [[nodiscard]] bool last_save_succeeded() const {
        return !pending_result_.valid() && last_error_.empty();
    }
    // The error of the last finished save; empty if it succeeded.
    [[nodiscard]] const raft::LocalizedText& last_error() const { return last_error_; }

  private:
    raft::LocalizedText last_error_{};
    raft::Micros time_since_save_ = kSaveInterval;
    std::future<Result<Done>> pending_result_{};  // Declared last, so that it is joined first.
};

}  // namespace app::core
