// Terminal I/O: standard output and error, progress, diagnostic logging and termination signals.
#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include "raft/base/i18n.h"

namespace app {

// Call once, at the start of the program. Afterwards the standard streams carry bytes unchanged, a
// terminal shows them as UTF-8, and the program exits silently if a reader such as `head` closes
// the pipe.
void InitStandardStreams();

// The values are the file descriptors.
enum class Stream { kInput, kOutput, kError };
[[nodiscard]] bool IsTerminal(Stream stream);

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

// A status line on standard error that is rewritten in place, and erased at the end. It appears
// only on a terminal, and only for work that takes more than half a second. Not thread-safe.
class ProgressLine {
  public:
    explicit ProgressLine(bool enabled = true);
    ~ProgressLine() { Clear(); }
    ProgressLine(const ProgressLine&) = delete;
    ProgressLine& operator=(const ProgressLine&) = delete;

    // Shows the result of `text`, which is called at most five times per second.
    void Update(const std::function<std::string()>& text);
    // Erases the line until the next update. Call it before printing anything else.
    void Clear();

  private:
    bool enabled_;
    bool shown_ = false;
    std::chrono::steady_clock::time_point next_update_;
};

// ---- Diagnostic logging to standard error ----
//
// RAFTARIUM_LOG sets the level: debug, info, warn (the default), error or off.

// Reads RAFTARIUM_LOG. Until then the level is warn.
void InitLogging();

void LogDebug(std::string_view text);
void LogWarning(std::string_view text);

// ---- Termination signals ----

// Makes a write to a closed pipe fail, instead of ending the program.
void IgnoreBrokenPipes();

// The interrupt flag. While this object exists, the first termination signal only sets the flag, so
// that the program can finish in an orderly way. A later signal exits immediately. Signals that the
// parent process set to be ignored, as nohup does, stay ignored. At most one object may exist.
class TerminationSignals {
  public:
    // The signals to catch. Each set includes the previous one. Windows has only Ctrl+C.
    enum class Set {
        kTermination,  // SIGINT, SIGTERM and SIGHUP
        kBrokenPipe,   // SIGPIPE
    };

    // If `wake` is not null, it is called on another thread when the first signal arrives.
    explicit TerminationSignals(std::function<void()> wake = nullptr, Set set = Set::kTermination);
    ~TerminationSignals();
    TerminationSignals(const TerminationSignals&) = delete;
    TerminationSignals& operator=(const TerminationSignals&) = delete;

    // Thread-safe.
    [[nodiscard]] bool received() const;

  private:
    std::map<int, void (*)(int)> previous_handlers_{};
    std::thread wake_thread_{};
};

// Ends this process after that time, except on Windows. A signal handler may call it.
void EndProcessAfter(unsigned seconds);

}  // namespace app
