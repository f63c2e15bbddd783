// Talks over pipes to server processes that may hang, die or flood their output at any time.
#include "app/blackbox/server_pool.h"

#include <fcntl.h>
#include <poll.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>
#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstring>
#include <memory>
#include <utility>

#include "app/os/files.h"

namespace app::blackbox {

namespace {

constexpr std::chrono::seconds kAnswerTimeout{10};
constexpr std::size_t kAnswerBytesMax = 100'000;
constexpr std::size_t kStderrBytesMax = 4000;

// Indexed by server id; 0: not running. Each server leads a process group, so that a wrapper's
// children are killed with it. Read by the signal handler.
std::array<volatile pid_t, kTestServersMax + 1> server_pids{};

void EndWithServers(int signal) {
    for (const pid_t pid : server_pids) {
        if (pid > 0) kill(-pid, SIGKILL);
    }
    std::signal(signal, SIG_DFL);
    std::raise(signal);
}

// Appends the available bytes to `text`, and closes the pipe at end of file.
void ReadSome(UniqueFd& pipe, std::string& text) {
    std::array<char, 65536> buffer;  // NOLINT(cppcoreguidelines-pro-type-member-init)
    const ssize_t count = read(pipe.number(), buffer.data(), buffer.size());
    if (count > 0) text.append(buffer.data(), static_cast<std::size_t>(count));
    if (count == 0) (void)pipe.Close();
}

class ServerProcesses {
  public:
    explicit ServerProcesses(std::vector<std::string> program) : program_(std::move(program)) {}
    ServerProcesses(const ServerProcesses&) = delete;
    ServerProcesses& operator=(const ServerProcesses&) = delete;
    ~ServerProcesses() {
        for (std::uint32_t id = 1; id <= kTestServersMax; ++id) End(id);
    }

    // Starts the server unless it is running. Returns an error message, empty on success.
    LocalizedText Start(std::uint32_t id) {
        if (server_pids[id] != 0) return {};
        std::vector<UniqueFd> theirs;
        pipes_[id].clear();
        for (const int stream : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) {
            std::array<int, 2> ends{};
            if (pipe(ends.data()) != 0) return CannotStart(errno);
            if (stream == STDIN_FILENO) std::swap(ends[0], ends[1]);
            for (const int end : ends) fcntl(end, F_SETFD, FD_CLOEXEC);
            fcntl(ends[0], F_SETFL, O_NONBLOCK);
            pipes_[id].emplace_back(ends[0]);
            theirs.emplace_back(ends[1]);
        }
        posix_spawn_file_actions_t actions;
        posix_spawn_file_actions_init(&actions);
        for (int stream = 0; const UniqueFd& end : theirs)
            posix_spawn_file_actions_adddup2(&actions, end.number(), stream++);
        posix_spawnattr_t attributes;
        posix_spawnattr_init(&attributes);
        posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETPGROUP);
        std::vector<char*> words;
        for (std::string& word : program_) words.push_back(word.data());
        words.push_back(nullptr);
        pid_t pid = 0;
        const int error =
            posix_spawnp(&pid, words[0], &actions, &attributes, words.data(), environ);
        posix_spawnattr_destroy(&attributes);
        posix_spawn_file_actions_destroy(&actions);
        if (error != 0) return CannotStart(error);
        server_pids[id] = pid;
        return {};
    }

    // Kills the server and returns its wait status.
    int End(std::uint32_t id) {
        const pid_t pid = server_pids[id];
        if (pid == 0) return 0;
        kill(-pid, SIGKILL);
        server_pids[id] = 0;
        int status = 0;
        waitpid(pid, &status, 0);
        pipes_[id].clear();
        return status;
    }

    RawAnswer Ask(std::uint32_t id, const std::string& input) {
        RawAnswer answer{.problem = Start(id)};
        if (answer.problem.empty()) answer.problem = Exchange(id, input + "\n", answer);
        if (!answer.problem.empty()) End(id);
        return answer;
    }

  private:
    [[nodiscard]] LocalizedText CannotStart(int error) const {
        return FormatText(_("cannot start {program}: {why}; name it as a shell would take it, like "
                            "./my-raft or python3 server.py"),
                          {{"program", program_[0]}, {"why", std::strerror(error)}});
    }

    LocalizedText Exchange(std::uint32_t id, std::string_view unsent, RawAnswer& answer) {
        const auto deadline = std::chrono::steady_clock::now() + kAnswerTimeout;
        UniqueFd& in = pipes_[id][STDIN_FILENO];
        UniqueFd& out = pipes_[id][STDOUT_FILENO];
        UniqueFd& err = pipes_[id][STDERR_FILENO];
        while (answer.line.find('\n') == std::string::npos) {
            if (!out.ok() && !err.ok()) {
                const int status = End(id);
                if (WIFEXITED(status))
                    return FormatText(_("its process ended with exit code {code}"),
                                      {{"code", WEXITSTATUS(status)}});
                return FormatText(_("its process ended by signal {signal}"),
                                  {{"signal", WTERMSIG(status)}});
            }
            answer.hung = std::chrono::steady_clock::now() > deadline;
            if (answer.hung)
                return _(
                    "no answer came in 10 seconds; answer every input with one line, and flush it");
            if (answer.line.size() > kAnswerBytesMax) return _("its answer is longer than 100 kB");
            const ssize_t sent =
                unsent.empty() ? 0 : write(in.number(), unsent.data(), unsent.size());
            if (sent > 0) unsent.remove_prefix(static_cast<std::size_t>(sent));
            if (sent < 0 && errno == EPIPE) unsent = {};
            std::array<pollfd, 3> waits{{{out.number(), POLLIN, 0},
                                         {err.number(), POLLIN, 0},
                                         {unsent.empty() ? -1 : in.number(), POLLOUT, 0}}};
            poll(waits.data(), waits.size(), 1000);
            if (waits[0].revents != 0) ReadSome(out, answer.line);
            if (waits[1].revents != 0) ReadSome(err, answer.stderr_text);
            answer.stderr_text.erase(0, answer.stderr_text.size() -
                                            std::min(answer.stderr_text.size(), kStderrBytesMax));
        }
        const std::size_t end = answer.line.find('\n');
        const bool more = end + 1 < answer.line.size();
        answer.line.resize(end);
        if (more && answer.line.starts_with('{'))
            return _("it answered one input with several lines");
        return {};
    }

    std::vector<std::string> program_;
    std::array<std::vector<UniqueFd>, kTestServersMax + 1> pipes_{};  // Indexed by stream.
};

}  // namespace

Result<ServerPool> ProcessPool(const std::vector<std::string>& program) {
    std::signal(SIGPIPE, SIG_IGN);
    std::signal(SIGTERM, EndWithServers);
    std::signal(SIGHUP, EndWithServers);
    const auto all = std::make_shared<ServerProcesses>(program);
    if (LocalizedText problem = all->Start(1); !problem.empty()) return Error{std::move(problem)};
    return ServerPool{
        [all](NodeId id, const std::string& input) { return all->Ask(Number(id), input); },
        [all](NodeId id) { all->End(Number(id)); }};
}

}  // namespace app::blackbox
