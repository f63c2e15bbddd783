// Runs the simulation fuzzer inside the UI, in slices between frames.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>

#include "raft/verify/fuzz/fuzzer.h"
#include "render/views/app_state.h"

namespace app {

// A wall-clock budget that starts at construction. Calling it returns whether it is used up.
class TimeSlice {
  public:
    explicit TimeSlice(std::chrono::milliseconds length)
        : ends_at_(std::chrono::steady_clock::now() + length) {}
    [[nodiscard]] bool operator()() const { return std::chrono::steady_clock::now() >= ends_at_; }

  private:
    std::chrono::steady_clock::time_point ends_at_;
};

// Fuzzes clusters of one size with one set of injected bugs (raft/verify/fuzz/fuzzer.h). Tries the
// seeds 1 to `runs`, stops at the first failure and shrinks it.
class FuzzJob {
  public:
    // `yours`: the bugs stem from the student's own answers. `like`: an index into `Profiles()`.
    FuzzJob(std::uint32_t servers, const raft::BugSet& bugs, std::uint32_t runs, bool yours = false,
            std::uint8_t like = 0);

    // Runs seeds until `slice` expires, at least one if any is left. Returns false when finished.
    bool GoOn(const TimeSlice& slice);
    // Stops the job and keeps the results so far.
    void Cancel() { runs_.cancelled = true; }

    [[nodiscard]] const render::FuzzProgress& runs() const { return runs_; }
    // The script that reproduces the failure; empty until one is found.
    [[nodiscard]] const std::string& script() const { return script_; }

  private:
    void Keep(std::uint64_t seed, const raft::sim::FuzzResult& result);

    raft::sim::FuzzOptions options_{};
    render::FuzzProgress runs_{};
    std::string script_{};
};

}  // namespace app
