// Desktop implementation of terminal output, logging and signal handling.

#include "app/os/terminal.h"

#include <pthread.h>
#include <spdlog/sinks/stdout_sinks.h>
#include <spdlog/spdlog.h>
#include <algorithm>
#include <array>
#include <cstdio>
#include <cstdlib>
#include <memory>
#include <string>
#include <utility>

#include "raft/base/text.h"

namespace app {

namespace {

// Escapes control characters as \uXXXX, so that untrusted text cannot drive the terminal.
std::string WithoutControls(std::string_view text) {
    std::string safe;
    safe.reserve(text.size());
    std::size_t copied = 0;
    for (std::size_t at = 0; at < text.size(); ++at) {
        if (text[at] >= ' ' && text[at] <= '~') continue;
        const auto [code, bytes] = raft::FirstUtf8Char(text.substr(at));
        if (!raft::IsControlChar(code) || code == '\n' || code == '\t') continue;
        safe.append(text.substr(copied, at - copied));
        copied = at + bytes.size();
        std::array<char, 8> escaped{};
        std::snprintf(escaped.data(), escaped.size(), "\\u%04x", static_cast<unsigned char>(code));
        safe += escaped.data();
    }
    return safe.append(text.substr(copied));
}

void Write(std::string_view text, std::FILE* file) {
    const std::string safe = WithoutControls(text);
    std::fwrite(safe.data(), 1, safe.size(), file);
}

spdlog::logger& Logger() {
    static const std::shared_ptr<spdlog::logger> logger = [] {
        auto made = std::make_shared<spdlog::logger>(
            "raftarium", std::make_shared<spdlog::sinks::stderr_sink_st>());
        made->set_pattern("%n: %v");
        made->set_level(spdlog::level::warn);
        return made;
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
    return std::fflush(stdout) == 0 && std::ferror(stdout) == 0;
}

namespace {

// Returns the width in terminal columns; a Chinese character takes two.
std::size_t WidthOf(std::string_view text) {
    std::size_t width = 0;
    for (const raft::Utf8Char& character : raft::Utf8Chars(text))
        width += raft::IsWideChar(character.code) ? 2U : 1U;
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
    Write(text, stderr);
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

TerminationSignals::TerminationSignals(std::function<void()> wake) {
    sigemptyset(&signals_);
    for (const int number : {SIGTERM, SIGHUP, SIGINT}) sigaddset(&signals_, number);
    pthread_sigmask(SIG_BLOCK, &signals_, &before_);
    thread_ = std::thread([this, call = std::move(wake)] { Listen(call); });
}

TerminationSignals::~TerminationSignals() {
    over_ = true;
    // NOLINTNEXTLINE(bugprone-bad-signal-to-kill-thread): the thread takes it in sigwait.
    pthread_kill(thread_.native_handle(), SIGTERM);
    thread_.join();
    pthread_sigmask(SIG_SETMASK, &before_, nullptr);
}

void TerminationSignals::Listen(const std::function<void()>& wake) {
    for (;;) {
        int number = 0;
        sigwait(&signals_, &number);
        if (over_) return;
        // Respect signals that the parent set to be ignored, as nohup does.
        struct sigaction action {};
        sigaction(number, nullptr, &action);
        if (action.sa_handler == SIG_IGN) continue;
        if (received_.exchange(true)) std::_Exit(128 + number);
        wake();
    }
}

}  // namespace app
