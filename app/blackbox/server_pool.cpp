// Talks over pipes to server processes that may hang, die or flood their output at any time.
#include "app/blackbox/server_pool.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <memory>
#include <optional>
#include <utility>

#include "app/os/subprocess.h"

namespace app::blackbox {

namespace {

constexpr std::chrono::seconds kAnswerTimeout{10};
// A dying process closes its pipes before its exit can be observed.
constexpr std::chrono::seconds kExitTimeout{2};
constexpr std::size_t kAnswerBytesMax = 100'000;
constexpr std::size_t kStderrBytesMax = 4000;

LocalizedText ExitText(const Subprocess::Exit& exit) {
    if (exit.signal != 0) {
        return FormatText(_("its process was terminated by signal {signal}"),
                          {{"signal", exit.Text()}});
    }
    constexpr int kShellSignalBase = 128;
    if (exit.code <= kShellSignalBase || exit.code >= kShellSignalBase + 32)
        return FormatText(_("its process exited with status {code}"), {{"code", exit.Text()}});
    const Subprocess::Exit inner{.signal = static_cast<int>(exit.code) - kShellSignalBase};
    return FormatText(
        _("its process exited with status {code}, which is how a shell reports signal {signal}"),
        {{"code", exit.Text()}, {"signal", inner.Text()}});
}

// Moves what the server has written into `answer`. Returns whether there was anything.
bool TakeServerOutput(Subprocess& server, RawAnswer& answer) {
    const bool any = !server.output().empty() || !server.errors().empty();
    answer.line += std::exchange(server.output(), {});
    answer.stderr_text += std::exchange(server.errors(), {});
    answer.stderr_text.erase(
        0, answer.stderr_text.size() - std::min(answer.stderr_text.size(), kStderrBytesMax));
    return any;
}

class ServerProcesses {
  public:
    ServerProcesses(std::vector<std::string> program, std::function<bool()> canceled,
                    StartFailed start_failed)
        : program_(std::move(program)),
          canceled_(std::move(canceled)),
          start_failed_(std::move(start_failed)) {}

    // Starts the server unless it is running. Returns an error message, empty on success.
    LocalizedText Start(std::uint32_t id) {
        if (servers_[id]) return {};
        // With a process group for each server, a wrapper's children are killed with it.
        const Subprocess& server =
            servers_[id].emplace(Subprocess::Options{.arguments = program_,
                                                     .input = Subprocess::kPipe,
                                                     .output = Subprocess::kPipe,
                                                     .errors = Subprocess::kPipe,
                                                     .own_group = true});
        const std::error_code error = server.start_error();
        if (!error) return {};
        End(id);
        const bool exhausted = error == std::errc::too_many_files_open ||
                               error == std::errc::too_many_files_open_in_system ||
                               error == std::errc::resource_unavailable_try_again ||
                               error == std::errc::not_enough_memory;
        LocalizedText problem =
            FormatText(exhausted ? _("cannot start {program}: {why}; try fewer --jobs")
                                 : _("cannot start {program}: {why}; give a shell command, like "
                                     "./my-raft or python3 server.py"),
                       {{"program", program_[0]}, {"why", error.message()}});
        if (start_failed_) start_failed_(problem);
        return problem;
    }

    void End(std::uint32_t id) { servers_[id].reset(); }

    RawAnswer Ask(std::uint32_t id, const std::string& input) {
        if (canceled_()) return {.problem = kNoAnswer, .hung = true};
        RawAnswer answer{.problem = Start(id)};
        if (answer.problem.empty()) answer.problem = Exchange(*servers_[id], input, answer);
        if (!answer.problem.empty()) End(id);
        return answer;
    }

  private:
    static constexpr MsgId kNoAnswer =
        _("it did not reply within 10 seconds; reply to every input with one line, and flush it");

    // Reads until `answer` has a whole line. Returns why that failed, or an empty text. Watches the
    // process as well as its pipes: a descendant may keep them open, or the server may close them.
    LocalizedText AwaitLine(Subprocess& server, RawAnswer& answer) {
        using Clock = std::chrono::steady_clock;
        auto deadline = Clock::now() + kAnswerTimeout;
        while (true) {
            const bool exited = server.exit().has_value();
            if (exited) server.Kill();  // Stops its descendants, so that the pipes run dry.
            server.Poll(/*wait=*/!exited);
            const bool received = TakeServerOutput(server, answer);
            if (answer.line.find('\n') != std::string::npos) return {};
            if (answer.line.size() > kAnswerBytesMax) return _("its reply is longer than 100 kB");
            const auto now = Clock::now();
            if (exited && (!received || now > deadline)) return ExitText(*server.exit());
            if (server.exit()) continue;
            if (!server.receiving_output()) deadline = std::min(deadline, now + kExitTimeout);
            answer.hung = now > deadline || canceled_();
            if (!answer.hung) continue;
            if (!server.receiving_output())
                return _("it closed its standard output, but its process kept running");
            if (answer.line.empty()) return kNoAnswer;
            return _("it did not end its reply with a newline within 10 seconds");
        }
    }

    LocalizedText Exchange(Subprocess& server, const std::string& input, RawAnswer& answer) {
        server.Send(input + "\n");
        if (LocalizedText problem = AwaitLine(server, answer); !problem.empty()) return problem;
        const std::size_t end = answer.line.find('\n');
        const bool more = end + 1 < answer.line.size();
        answer.line.resize(end);
        if (more && answer.line.starts_with('{'))
            return _("it replied to one input with several lines");
        return {};
    }

    std::vector<std::string> program_;
    std::function<bool()> canceled_;
    StartFailed start_failed_;
    std::array<std::optional<Subprocess>, kTestServersMax + 1> servers_{};  // Indexed by server id.
};

}  // namespace

Result<ServerPool> ProcessPool(const std::vector<std::string>& program,
                               std::function<bool()> canceled, StartFailed start_failed) {
    const auto processes =
        std::make_shared<ServerProcesses>(program, std::move(canceled), std::move(start_failed));
    if (LocalizedText problem = processes->Start(1); !problem.empty())
        return Error{std::move(problem)};
    return ServerPool{[processes](NodeId id, const std::string& input) {
                          return processes->Ask(Number(id), input);
                      },
                      [processes](NodeId id) { processes->End(Number(id)); }};
}

}  // namespace app::blackbox
