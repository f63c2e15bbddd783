// Runs saves through std::async, and logs each new error once.

#include "app/session/background_save.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "app/os/terminal.h"

namespace app::session {

bool BackgroundSave::Due(raft::Micros elapsed) {
    since_ = std::min(since_ + elapsed, kEvery);
    if (since_ < kEvery) return false;
    if (pending_.valid() &&
        pending_.wait_for(std::chrono::seconds(0)) == std::future_status::timeout) {
        return false;
    }
    Finish();
    since_ = 0;
    return true;
}

void BackgroundSave::Begin(Save save) {
    save_ = std::move(save);
    Repeat();
}

void BackgroundSave::Repeat() {
    // Without a thread, the save runs inside `Finish`.
#ifdef __EMSCRIPTEN__
    constexpr auto kHow = std::launch::deferred;
#else
    constexpr auto kHow = std::launch::async | std::launch::deferred;
#endif
    pending_ = std::async(kHow, [this] { return save_(); });
}

void BackgroundSave::Finish() {
    if (!pending_.valid()) return;
    const Result<Done> result = pending_.get();
    const raft::LocalizedText why_not = result.ok() ? raft::LocalizedText() : result.error();
    if (why_not != last_error_ && !result.ok()) LogWarning(why_not.english());
    last_error_ = why_not;
    if (result.ok()) save_ = nullptr;
}

}  // namespace app::session
