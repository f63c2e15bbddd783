// Child processes, on top of libuv. Not available in the web app.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>
#include <vector>

namespace app {

// A child process and the pipes to it. All I/O happens inside the methods, on the calling thread.
// Different threads may use different subprocesses at the same time.
class Subprocess {
  public:
    // Values for a standard stream, besides a file descriptor of this process.
    static constexpr int kPipe = -1;
    static constexpr int kNullDevice = -2;

    struct Options {
        // The program, which is looked up in PATH, and its arguments. Must not be empty.
        std::vector<std::string> arguments{};
        // Variables as "NAME=VALUE", which add to or replace those of this process.
        std::vector<std::string> environment{};
        std::string working_directory{};  // The working directory. Default: that of this process.
        int stdin_fd = kNullDevice;
        int stdout_fd = kNullDevice;
        int stderr_fd = kNullDevice;
        // If true, the child leads a new process group: Ctrl+C does not reach it, and the
        // destructor kills the group. The group is also killed if this process dies, even of
        // SIGKILL. A descendant that leaves the group, as setsid(1) does, is killed when this
        // process ends, but only on Linux; on Windows it cannot leave. If false, the child may
        // outlive this object.
        bool new_process_group = false;
    };

    struct ExitStatus {
        std::int64_t code = 0;
        int signal = 0;  // The signal that killed the child; 0 if it exited.

        [[nodiscard]] bool ok() const { return code == 0 && signal == 0; }
        // Returns the signal with its name, "11 (SIGSEGV)", or else the exit status. A Windows
        // exception code is in hexadecimal: "0xC0000005".
        [[nodiscard]] std::string Text() const;
    };

    // Starts the child. Check `start_error` before calling any other method.
    explicit Subprocess(const Options& options);
    ~Subprocess();
    Subprocess(const Subprocess&) = delete;
    Subprocess& operator=(const Subprocess&) = delete;

    // Why the child could not be started; false on success.
    [[nodiscard]] std::error_code start_error() const;

    // Queues `bytes` for the child's standard input, without blocking. A child that has exited is
    // not an error: the bytes are never read. REQUIRES: the input is an open `kPipe`.
    void Send(std::string_view bytes);
    // Whether some queued bytes have not yet fit into the pipe.
    [[nodiscard]] bool has_pending_input() const;
    // Closes the child's standard input and discards what is still queued.
    void CloseInput();

    // Transfers pending input and output, and notices the child's exit. If there is nothing to do,
    // blocks for at most 50 ms.
    void Poll();
    // The bytes received so far from the streams that are `kPipe`. The caller may consume them.
    [[nodiscard]] std::string& stdout_buffer();
    [[nodiscard]] std::string& stderr_buffer();
    // Whether either of these streams has not yet reached end of file.
    [[nodiscard]] bool has_open_output_pipe() const;

    // How the child ended; nullopt until `Poll` has noticed it.
    [[nodiscard]] std::optional<ExitStatus> exit_status() const;
    // Polls until the child has ended.
    ExitStatus Wait();
    // Kills the child's process group and waits for the child. REQUIRES: `new_process_group`.
    ExitStatus Kill();

  private:
    struct Handles;
    std::unique_ptr<Handles> handles_;
};

}  // namespace app
