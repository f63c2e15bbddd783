// The console and the desktop services on Windows.
//
// The executable is a console program, because shells neither wait for any other kind nor report
// its exit status. Its manifest selects UTF-8 for arguments, environment variables and paths.

#include <fcntl.h>
#include <io.h>
#include <array>
#include <csignal>
#include <cstdlib>
#include <filesystem>

#include "app/os/desktop.h"
#include "app/os/terminal_native.h"
#include "app/os/win32.h"

// Needs the types of <windows.h>.
#include <shellapi.h>

// Makes the C runtime expand wildcards in arguments, such as *.log. Windows shells do not.
extern "C" {
int _dowildcard = -1;  // NOLINT(bugprone-reserved-identifier)
}

namespace app {

namespace {

HANDLE HandleOf(Stream stream) {
    constexpr std::array kIds{STD_INPUT_HANDLE, STD_OUTPUT_HANDLE, STD_ERROR_HANDLE};
    return GetStdHandle(kIds[static_cast<std::size_t>(stream)]);
}

// The console outlives the program, so its code pages are restored at exit.
UINT input_code_page = 0;
UINT output_code_page = 0;

void RestoreCodePages() {
    SetConsoleCP(input_code_page);
    SetConsoleOutputCP(output_code_page);
}

BOOL WINAPI OnConsoleEvent(DWORD /*event*/) {
    RestoreCodePages();
    return FALSE;  // The default handler then ends the process.
}

}  // namespace

void InitStandardStreams() {
    _fmode = _O_BINARY;  // Files that are opened later do not translate line endings either.
    // In text mode, Ctrl+Z ends the input from a console.
    if (!IsTerminal(Stream::kInput)) _setmode(_fileno(stdin), _O_BINARY);
    for (const Stream stream : {Stream::kOutput, Stream::kError}) {
        _setmode(static_cast<int>(stream), _O_BINARY);
        DWORD mode = 0;
        if (GetConsoleMode(HandleOf(stream), &mode) != 0)
            SetConsoleMode(HandleOf(stream), mode | ENABLE_VIRTUAL_TERMINAL_PROCESSING);
    }
    // The C runtime would buffer standard error if it is redirected.
    std::setvbuf(stderr, nullptr, _IONBF, 0);
    input_code_page = GetConsoleCP();
    output_code_page = GetConsoleOutputCP();
    if (output_code_page == 0) return;  // There is no console.
    SetConsoleCP(CP_UTF8);
    SetConsoleOutputCP(CP_UTF8);
    std::atexit(RestoreCodePages);
    SetConsoleCtrlHandler(OnConsoleEvent, TRUE);
}

// `_isatty` is also true of the null device.
bool IsTerminal(Stream stream) {
    DWORD mode = 0;
    return GetConsoleMode(HandleOf(stream), &mode) != 0;
}

std::vector<int> native::SignalsIn(TerminationSignals::Set /*set*/) {
    return {SIGINT};
}

void native::OnWriteError(std::FILE* file) {
    constexpr int kExitBrokenPipe = 141;  // As a shell reports SIGPIPE.
    if (file != stdout || GetFileType(HandleOf(Stream::kOutput)) != FILE_TYPE_PIPE) return;
    RestoreCodePages();
    std::_Exit(kExitBrokenPipe);
}

std::string DesktopLocale() {
    std::array<char, LOCALE_NAME_MAX_LENGTH> name{};
    GetLocaleInfoA(MAKELCID(GetUserDefaultUILanguage(), SORT_DEFAULT), LOCALE_SISO639LANGNAME,
                   name.data(), static_cast<int>(name.size()));
    return name.data();
}

bool CanCopyImages() {
    return false;
}

Result<Done> CopyImage(const std::string& /*png*/) {
    return Error{_("Not available on this system.")};
}

bool CanShowFolders() {
    return true;
}

void ShowFolderOf(const std::string& file) {
    const auto folder = std::filesystem::path(native::Wide(file)).parent_path().make_preferred();
    ShellExecuteW(nullptr, L"explore", folder.c_str(), nullptr, nullptr, SW_SHOWNORMAL);
}

void CloseOwnConsole() {
    DWORD process = 0;
    if (!IsTerminal(Stream::kError) || GetConsoleProcessList(&process, 1) != 1) return;
    // Otherwise the streams would keep handles that Windows may reuse for other files.
    (void)std::freopen("NUL", "rb", stdin);
    (void)std::freopen("NUL", "wb", stdout);
    (void)std::freopen("NUL", "wb", stderr);
    FreeConsole();
}

void AlertIfUnseen(const std::string& message) {
    const DWORD type = GetFileType(HandleOf(Stream::kError));
    if (type == FILE_TYPE_DISK || type == FILE_TYPE_PIPE || GetConsoleCP() != 0) return;
    MessageBoxW(nullptr, native::Wide(message).c_str(), L"Raftarium", MB_OK | MB_ICONERROR);
}

void EndProcessAfter(unsigned /*seconds*/) {}

}  // namespace app
