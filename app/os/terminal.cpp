// Desktop implementation of terminal output, logging and signal handling.

#include "app/os/terminal.h"

#include <spdlog/sinks/stdout_sinks.h>
#include <spdlog/spdlog.h>
#include <algorithm>
#include <array>
#include <atomic>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <memory>
#include <string>
#include <utility>

#include "app/os/terminal_native.h"
#include "raft/base/text.h"

namespace app {

namespace {

constexpr const char* kEraseLine = "\r\x1b[K";

// Escapes control characters as \uXXXX, so that untrusted text cannot drive the terminal.
std::string WithoutControls(std::string_view text) {
    std::string safe;
    safe.reserve(text.size());
    std::size_t copied_bytes = 0;
    for (std::size_t at = 0; at < text.size(); ++at) {
        if (text[at] >= ' ' && text[at] <= '~') continue;
        const auto [code_point, bytes] = raft::FirstUtf8Char(text.substr(at));
        if (!raft::IsControlChar(code_point) || code_point == '\n' || code_point == '\t') continue;
        safe.append(text.substr(copied_bytes, at - copied_bytes));
        copied_bytes = at + bytes.size();
        std::array<char, 8> escaped{};
        std::snprintf(escaped.data(), escaped.size(), "\\u%04x",
                      static_cast<unsigned char>(code_point));
        safe += escaped.data();
    }
    return safe.append(text.substr(copied_bytes));
}

void Write(std::string_view text, std::FILE* file) {
    // On a Windows console, fwrite would write one byte at a time and split UTF-8 sequences.
    if (std::fputs(WithoutControls(text).c_str(), file) == EOF) native::OnWriteError(file);
}

spdlog::logger& Logger() {
    static const std::shared_ptr<spdlog::logger> logger = [] {
        auto created = std::make_shared<spdlog::logger>(
            "raftarium", std::make_shared<spdlog::sinks::stderr_sink_st>());
        created->set_pattern("%n: %v");
        created->set_level(spdlog::level::warn);
        return created;
    }();
    return *logger;
}

}  // namespace

void Print(std::string_view text) {
    Write(text, stdout);
}

int ReportError(const raft::LocalizedText& message, raft::Language language) {
    PrintError("raftarium: " + message.In(language) + "\n");
    return 2;
}

bool FlushStdout() {
    if (std::fflush(stdout) != 0) native::OnWriteError(stdout);
    return std::ferror(stdout) == 0;
}

namespace {

// Returns the width in terminal columns; a Chinese character takes two.
std::size_t WidthOf(std::string_view text) {
    std::size_t width = 0;
    for (const raft::Utf8Char& character : raft::Utf8Chars(text))
        width += raft::IsWideChar(character.code_point) ? 2U : 1U;
    return width;
}

}  // namespace

std::string FormatTable(const std::vector<std::vector<std::string>>& rows) {
    std::vector<std::size_t> widths;
    for (const auto& row : rows) {
        widths.resize(std::max(widths.size(), row.size()));
        for (std::size_t i = 0; i < row.size() && row.size() > 1; ++i) {
            widths[i] = std::max(widths[i], WidthOf(row[i]));
        }
    }
    std::string text;
    for (const auto& row : rows) {
        std::string line;
        for (std::size_t i = 0; i < row.size(); ++i) {
            line += row[i] + std::string(2 + widths[i] - std::min(widths[i], WidthOf(row[i])), ' ');
        }
        text += line.substr(0, line.find_last_not_of(' ') + 1) + "\n";
    }
    return text;
}

void PrintError(std::string_view text) {
    // If both streams go to one file, a half-written line of output would be cut in two.
    (void)FlushStdout();
    Write(text, stderr);
}

ProgressLine::ProgressLine(bool enabled)
    : enabled_(enabled && IsTerminal(Stream::kError)),
      next_update_(std::chrono::steady_clock::now() + std::chrono::milliseconds(500)) {}

void ProgressLine::Update(const std::function<std::string()>& text) {
    if (!enabled_ || std::chrono::steady_clock::now() < next_update_) return;
    next_update_ = std::chrono::steady_clock::now() + std::chrono::milliseconds(200);
    shown_ = true;
    std::fputs((kEraseLine + WithoutControls(text())).c_str(), stderr);
}

void ProgressLine::Clear() {
    if (std::exchange(shown_, false)) std::fputs(kEraseLine, stderr);
}

void InitLogging() {
    // NOLINTNEXTLINE(concurrency-mt-unsafe): read once, before anything else runs.
    const char* level = std::getenv("RAFTARIUM_LOG");
    if (level != nullptr) Logger().set_level(spdlog::level::from_str(level));
}

void LogDebug(std::string_view text) {
    Logger().debug("{}", WithoutControls(text));
}
void LogWarning(std::string_view text) {
    Logger().warn("{}", WithoutControls(text));
}

// ---- Signals ----

namespace {

enum SignalState : int { kSignalAwaited, kSignalReceived, kSignalsClosed };

// Lock-free, so that the signal handler may use them.
std::atomic<int> signal_state = kSignalsClosed;
std::atomic<std::int64_t> first_signal_ms = 0;

// Leaves `kSignalAwaited`, and wakes the thread that waits for that.
void SettleSignalState(SignalState state) {
    int expected = kSignalAwaited;
    signal_state.compare_exchange_strong(expected, state);
    signal_state.notify_all();
}

bool IsBrokenPipe([[maybe_unused]] int signal) {
#ifdef SIGPIPE
    return signal == SIGPIPE;
#else
    return false;
#endif
}

void OnTerminationSignal(int signal) {
    const std::int64_t now_ms =
        std::chrono::steady_clock::now().time_since_epoch() / std::chrono::milliseconds(1);
    // timeout(1) signals a process and then its group. That counts as one signal.
    // SIGPIPE repeats with every write, so it never asks for an immediate exit.
    std::int64_t first_ms = 0;
    if (!IsBrokenPipe(signal) && !first_signal_ms.compare_exchange_strong(first_ms, now_ms) &&
        now_ms - first_ms > 100)
        std::_Exit(128 + signal);
    SettleSignalState(kSignalReceived);
}

}  // namespace

void IgnoreBrokenPipes() {
#ifdef SIGPIPE
    std::signal(SIGPIPE, SIG_IGN);
#endif
}

TerminationSignals::TerminationSignals(std::function<void()> wake, Set set) {
    signal_state = kSignalAwaited;
    first_signal_ms = 0;
    for (const int signal : native::SignalsIn(set)) {
        previous_handlers_[signal] = std::signal(signal, OnTerminationSignal);
        if (previous_handlers_[signal] == SIG_IGN) std::signal(signal, SIG_IGN);
    }
    if (!wake) return;
    wake_thread_ = std::thread([this, call = std::move(wake)] {
        signal_state.wait(kSignalAwaited);
        if (received()) call();
    });
}

TerminationSignals::~TerminationSignals() {
    for (const auto& [signal, handler] : previous_handlers_) std::signal(signal, handler);
    SettleSignalState(kSignalsClosed);
    if (wake_thread_.joinable()) wake_thread_.join();
}

bool TerminationSignals::received() const {
    return signal_state == kSignalReceived;
}

}  // namespace app
