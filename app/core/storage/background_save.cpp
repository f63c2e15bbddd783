// Runs saves through std::async, and logs each new error once.

#include "app/core/storage/background_save.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "app/os/terminal.h"

namespace app::core {

bool BackgroundSave::Due(raft::Micros elapsed) {
    time_since_save_ = std::min(time_since_save_ + elapsed, kSaveInterval);
    if (time_since_save_ < kSaveInterval) return false;
    if (pending_result_.valid() &&
        pending_result_.wait_for(std::chrono::seconds(0)) == std::future_status::timeout) {
        return false;
    }
    Finish();
    time_since_save_ = 0;
    return true;
}

void BackgroundSave::Begin(Save save) {
    // Without a thread, the save runs inside `Finish`.
#ifdef __EMSCRIPTEN__
    constexpr auto kLaunchPolicy = std::launch::deferred;
#else
    constexpr auto kLaunchPolicy = std::launch::async | std::launch::deferred;
#endif
    pending_result_ = std::async(kLaunchPolicy, std::move(save));
}

void BackgroundSave::Finish() {
    if (!pending_result_.valid()) return;
    const Result<Done> result = pending_result_.get();
    const raft::LocalizedText error = result.ok() ? raft::LocalizedText() : result.error();
    if (error != last_error_ && !result.ok()) LogWarning(error.english());
    last_error_ = error;
}

}  // namespace app::core
