// The terminal and the desktop services on Linux and macOS.

#include <unistd.h>
#include <csignal>
#include <filesystem>
#include <sstream>

#include "app/os/desktop.h"
#include "app/os/subprocess.h"
#include "app/os/system.h"
#include "app/os/terminal_native.h"

namespace app {

namespace {

#ifdef __APPLE__
constexpr const char* kOpener = "open";
constexpr bool kCanCopyImages = false;
#else
constexpr const char* kOpener = "xdg-open";
constexpr bool kCanCopyImages = true;
#endif

bool IsInstalled(const char* program) {
    std::istringstream folders(Environment("PATH"));
    for (std::string folder; std::getline(folders, folder, ':');) {
        if (access((folder + "/" + program).c_str(), X_OK) == 0) return true;
    }
    return false;
}

// The shell starts the program in the background and exits at once, so waiting is brief.
void StartInBackground(std::vector<std::string> arguments) {
    arguments.insert(arguments.begin(), {"sh", "-c", "\"$@\" &", "sh"});
    Subprocess shell({.arguments = arguments});
    if (!shell.start_error()) shell.Wait();
}

}  // namespace

void InitStandardStreams() {
    std::signal(SIGPIPE, SIG_DFL);  // The parent process may have ignored it.
}

bool IsTerminal(Stream stream) {
    return isatty(static_cast<int>(stream)) == 1;
}

std::vector<int> native::SignalsIn(TerminationSignals::Set set) {
    if (set == TerminationSignals::Set::kTermination) return {SIGINT, SIGTERM, SIGHUP};
    return {SIGINT, SIGTERM, SIGHUP, SIGPIPE};
}

void native::OnWriteError(std::FILE* /*file*/) {}

bool CanShowFolders() {
    return IsInstalled(kOpener);
}

void ShowFolderOf(const std::string& file) {
    StartInBackground({kOpener, std::filesystem::path(file).parent_path().string()});
}

bool CanCopyImages() {
    return kCanCopyImages;
}

Result<Done> CopyImage(const std::string& png) {
    const bool is_wayland = !Environment("WAYLAND_DISPLAY").empty();
    const char* const program = is_wayland ? "wl-copy" : "xclip";
    const auto failure = [&](const MsgId& message, const std::string& detail) {
        return Error{
            raft::FormatText(message, {{"program", std::string(program)}, {"detail", detail}})};
    };
    if (!IsInstalled(program)) {
        return failure(_("Copying an image needs {program}. Install the package {detail}."),
                       is_wayland ? "wl-clipboard" : "xclip");
    }
    // Both programs leave a child behind that serves the clipboard. Unlike `new_process_group`,
    // timeout(1) lets that child live.
    std::vector<std::string> arguments{"timeout", "-s", "KILL", "2", program, "-t", "image/png"};
    if (!is_wayland) arguments.insert(arguments.end(), {"-selection", "clipboard"});
    Subprocess child(
        {.arguments = arguments, .stdin_fd = Subprocess::kPipe, .stderr_fd = Subprocess::kPipe});
    const MsgId failed = _("{program} could not copy the image: {detail}");
    if (child.start_error()) return failure(failed, "timeout: " + child.start_error().message());
    child.Send(png);
    while (child.has_pending_input() && !child.exit_status()) child.Poll();
    child.CloseInput();
    const Subprocess::ExitStatus status = child.Wait();
    if (status.ok()) return Done{};
    if (status.signal == SIGKILL || status.code == 128 + SIGKILL)
        return failure(_("{program} did not respond, so the image was not copied."), "");
    const std::string line = child.stderr_buffer().substr(0, child.stderr_buffer().find('\n'));
    return failure(failed, line.empty() ? "status " + status.Text() : line);
}

void CloseOwnConsole() {}

#ifndef __APPLE__  // See app/os/desktop_macos.cpp.
std::string DesktopLocale() {
    return "";
}

void AlertIfUnseen(const std::string& message) {
    if (IsTerminal(Stream::kError) || Environment("XDG_CURRENT_DESKTOP").empty()) return;
    StartInBackground({"notify-send", "--icon=raftarium", "--", "Raftarium", message});
}
#endif

void EndProcessAfter(unsigned seconds) {
    std::signal(SIGALRM, SIG_DFL);
    alarm(seconds);
}

}  // namespace app
