// A pool of forked worker processes that divide a range of seeds among themselves.
//
// Each worker runs every n-th seed and reports lines through a pipe. Workers share no simulation
// state, so a seed gives the same result in any of them, and a crash affects only one worker.
#pragma once

#include <fcntl.h>
#include <poll.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>
#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "app/os/files.h"

namespace app {

// The largest number of worker processes.
inline constexpr std::uint32_t kJobsMax = 1024;
constexpr std::size_t kSeedsBytes = kJobsMax * sizeof(std::uint64_t);

// A worker's connection to the parent process.
class WorkerChannel {
  public:
    WorkerChannel(int pipe, volatile std::uint64_t* seed) : pipe_(pipe), seed_(seed) {}

    // Publishes the seed about to be run, so that the parent can name it if the worker crashes.
    void Begin(std::uint64_t seed) const { *seed_ = seed; }
    // Sends `line` and a newline. Errors are ignored, since the parent may have stopped reading.
    void Say(const std::string& line) const { (void)WriteAll(pipe_, line + "\n"); }

  private:
    int pipe_;
    volatile std::uint64_t* seed_;
};

// The parent's side of the pool. The destructor stops and reaps all workers.
class WorkerPool {
  public:
    WorkerPool() = default;
    WorkerPool(const WorkerPool&) = delete;
    WorkerPool& operator=(const WorkerPool&) = delete;
    ~WorkerPool() {
        Stop();
        for (const Worker& worker : workers_) {
            if (worker.pipe >= 0) close(worker.pipe);
            if (worker.pid > 0) waitpid(worker.pid, nullptr, 0);
        }
        if (seeds_ != nullptr) munmap(const_cast<std::uint64_t*>(seeds_), kSeedsBytes);
    }

    // Forks `jobs` workers, each of which calls `work(number, reporter)` and exits. Returns false
    // if the system is out of resources. REQUIRES: jobs <= kJobsMax.
    bool Start(std::uint32_t jobs,
               const std::function<void(std::uint32_t, const WorkerChannel&)>& work) {
        void* const shared =
            mmap(nullptr, kSeedsBytes, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
        if (shared == MAP_FAILED) return false;
        seeds_ = static_cast<std::uint64_t*>(shared);
        for (std::uint32_t number = 0; number < jobs; ++number) {
            std::array<int, 2> ends{};
            if (pipe(ends.data()) != 0) return false;
            const pid_t pid = fork();
            if (pid < 0) {
                close(ends[0]);
                close(ends[1]);
                return false;
            }
            if (pid == 0) {
                // The parent handles Ctrl+C and stops the workers.
                std::signal(SIGINT, SIG_IGN);
                std::signal(SIGTERM, SIG_DFL);
                close(ends[0]);
                for (const Worker& other : workers_) close(other.pipe);
                fcntl(ends[1], F_SETFD, FD_CLOEXEC);  // Not inherited by the worker's children.
                work(number, WorkerChannel(ends[1], seeds_ + number));
                _exit(0);
            }
            close(ends[1]);
            workers_.push_back({pid, ends[0], {}});
        }
        return true;
    }

    // Waits up to 200 ms for output and passes each complete line to `take`. Returns false once all
    // workers have closed their pipes.
    bool Listen(const std::function<void(const std::string&)>& take) {
        constexpr int kWaitMs = 200;
        std::vector<pollfd> pipes;
        for (const Worker& worker : workers_) {
            if (worker.pipe >= 0) pipes.push_back({worker.pipe, POLLIN, 0});
        }
        if (pipes.empty()) return false;
        if (poll(pipes.data(), pipes.size(), kWaitMs) <= 0) return true;
        for (const pollfd& ready : pipes) {
            if (ready.revents == 0) continue;
            const auto worker = std::find_if(workers_.begin(), workers_.end(),
                                             [&](const Worker& w) { return w.pipe == ready.fd; });
            TakeLines(*worker, take);
        }
        return true;
    }

    // Sends SIGTERM to all workers.
    void Stop() {
        if (stopped_) return;
        stopped_ = true;
        for (const Worker& worker : workers_) {
            if (worker.pid > 0) kill(worker.pid, SIGTERM);
        }
    }

    // Reaps the workers and returns the seeds at which any crashed. REQUIRES: `Listen` returned
    // false.
    std::vector<std::uint64_t> CrashedSeeds() {
        std::vector<std::uint64_t> seeds;
        for (std::size_t i = 0; i < workers_.size(); ++i) {
            int status = 0;
            if (workers_[i].pid <= 0 || waitpid(workers_[i].pid, &status, 0) < 0) continue;
            workers_[i].pid = 0;
            const bool asked = stopped_ && WIFSIGNALED(status) && WTERMSIG(status) == SIGTERM;
            const bool well = WIFEXITED(status) && WEXITSTATUS(status) == 0;
            if (asked || well) continue;
            const std::uint64_t seed = seeds_[i];
            seeds.push_back(seed);
        }
        return seeds;
    }

  private:
    struct Worker {
        pid_t pid = 0;
        int pipe = -1;
        std::string unfinished{};  // A partial line.
    };

    static void TakeLines(Worker& worker, const std::function<void(const std::string&)>& take) {
        std::array<char, 65536> buffer;  // NOLINT(cppcoreguidelines-pro-type-member-init)
        const ssize_t count = read(worker.pipe, buffer.data(), buffer.size());
        if (count < 0 && errno == EINTR) return;
        if (count <= 0) {
            close(worker.pipe);
            worker.pipe = -1;
            return;
        }
        worker.unfinished.append(buffer.data(), static_cast<std::size_t>(count));
        std::size_t from = 0;
        for (;;) {
            const std::size_t end = worker.unfinished.find('\n', from);
            if (end == std::string::npos) break;
            take(worker.unfinished.substr(from, end - from));
            from = end + 1;
        }
        worker.unfinished.erase(0, from);
    }

    std::vector<Worker> workers_{};
    volatile std::uint64_t* seeds_ = nullptr;  // Shared memory: each worker's current seed.
    bool stopped_ = false;
};

}  // namespace app
