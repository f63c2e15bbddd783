// Terminal I/O: standard output and error, diagnostic logging, and termination signals.
#pragma once

#include <atomic>
#include <csignal>
#include <functional>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include "raft/base/i18n.h"

namespace app {

// Writes to standard output, buffered. Control characters other than tab and newline are escaped.
void Print(std::string_view text);
// Flushes standard output. Returns false if any write has failed.
[[nodiscard]] bool FlushStdout();
// Formats rows as lines with aligned columns. A row with a single cell does not affect the widths.
[[nodiscard]] std::string FormatTable(const std::vector<std::vector<std::string>>& rows);
// Like `Print`, but to standard error and unbuffered.
void PrintError(std::string_view text);
// Prints "raftarium: " and the message on standard error. Returns 2, the exit status of a usage or
// I/O error.
int ReportError(const raft::LocalizedText& message, raft::Language language);

// The exit status after an interrupt, by shell convention (128 + SIGINT).
constexpr int kExitInterrupted = 130;

// ---- Diagnostic logging to standard error ----
//
// RAFTARIUM_LOG sets the level: debug, info, warn (the default), error or off.

// Reads RAFTARIUM_LOG. Until then the level is warn.
void InitLogging();

void LogDebug(std::string_view text);
void LogWarning(std::string_view text);

// ---- Termination signals ----

// Catches SIGINT, SIGTERM and SIGHUP while it exists. The first signal only sets a flag, so that
// the program can save and exit. A second one exits immediately.
class TerminationSignals {
  public:
    // `wake` is called on another thread when the first signal arrives. REQUIRES: no other thread
    // is running yet. Threads started later inherit the blocked signal mask.
    explicit TerminationSignals(std::function<void()> wake);
    ~TerminationSignals();
    TerminationSignals(const TerminationSignals&) = delete;
    TerminationSignals& operator=(const TerminationSignals&) = delete;

    [[nodiscard]] bool received() const { return received_; }

  private:
    void Listen(const std::function<void()>& wake);

    sigset_t signals_{};
    sigset_t before_{};  // The previous signal mask.
    std::atomic<bool> received_ = false;
    std::atomic<bool> over_ = false;
    std::thread thread_{};
};

}  // namespace app
