// Runs the simulation fuzzer inside the UI, in slices between frames.
#pragma once

#include <cstdint>
#include <string>

#include "raft/base/job.h"
#include "raft/verify/fuzz/fuzzer.h"
#include "render/state/app_state.h"

namespace app::session {

namespace views = render::views;

// Fuzzes clusters with one set of injected bugs (raft/verify/fuzz/fuzzer.h). Tries the seeds 1 to
// `runs`, stops at the first failure and shrinks it. A slice is one seed.
class FuzzJob : public raft::Job {
  public:
    // `profile_index` is an index into `Profiles()`.
    FuzzJob(const raft::BugSet& bugs, std::uint32_t runs, std::uint8_t profile_index = 0);

    void Cancel() override { fuzz_progress_.cancelled = true; }
    [[nodiscard]] std::optional<float> progress() const override {
        return static_cast<float>(fuzz_progress_.completed_runs) /
               static_cast<float>(fuzz_progress_.total_runs);
    }

    [[nodiscard]] const views::FuzzProgress& fuzz_progress() const { return fuzz_progress_; }
    // The script that reproduces the failure; empty until one is found.
    [[nodiscard]] const std::string& failure_script() const { return failure_script_; }

  private:
    [[nodiscard]] bool has_work() const override { return !fuzz_progress_.is_finished(); }
    void RunSlice(std::int64_t events) override;
    // Records the failure, shrinks its run into `failure_script_`, and blames each bug without
    // which that run does not fail so.
    void RecordFailure(std::uint64_t seed, const raft::verify::FuzzResult& result);

    raft::verify::FuzzOptions options_{};
    views::FuzzProgress fuzz_progress_{};
    std::string failure_script_{};
};

}  // namespace app::session
