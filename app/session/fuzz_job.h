// Runs the simulation fuzzer inside the UI, in slices between frames.
#pragma once

#include <cstdint>
#include <string>

#include "raft/base/job.h"
#include "raft/verify/fuzz/fuzzer.h"
#include "render/views/app_state.h"

namespace app::session {

namespace views = render::views;

// Fuzzes clusters of one size with one set of injected bugs (raft/verify/fuzz/fuzzer.h). Tries the
// seeds 1 to `runs`, stops at the first failure and shrinks it. A slice is one seed.
class FuzzJob : public raft::Job {
  public:
    // `yours`: the bugs stem from the student's own answers. `like`: an index into `Profiles()`.
    FuzzJob(std::uint32_t servers, const raft::BugSet& bugs, std::uint32_t runs, bool yours = false,
            std::uint8_t like = 0);

    void Cancel() override { runs_.cancelled = true; }
    [[nodiscard]] std::optional<float> progress() const override {
        return static_cast<float>(runs_.done) / static_cast<float>(runs_.all);
    }

    [[nodiscard]] const views::FuzzProgress& runs() const { return runs_; }
    // The script that reproduces the failure; empty until one is found.
    [[nodiscard]] const std::string& script() const { return script_; }

  private:
    [[nodiscard]] bool has_work() const override { return !runs_.over(); }
    void RunSlice(std::int64_t events) override;
    // Records the failure, shrinks its run into `script_`, and blames the bugs that remain in it.
    void Keep(std::uint64_t seed, const raft::verify::FuzzResult& result);

    raft::verify::FuzzOptions options_{};
    views::FuzzProgress runs_{};
    std::string script_{};
};

}  // namespace app::session
