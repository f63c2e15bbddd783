// The file utilities that are the same on all systems.

#include "app/os/files.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <system_error>

#include "app/os/files_native.h"

namespace app {

namespace {

namespace files = std::filesystem;

Error CannotWrite(const std::string& path) {
    return Error{raft::FormatText(_("cannot write {path}: {why}"),
                                  {{"path", ShownPath(path)}, {"why", std::strerror(errno)}})};
}

}  // namespace

// ---- Whole files ----

Result<Done> ReadInChunks(const std::string& path, const ChunkConsumer& consume) {
    const auto error = [&](const raft::MsgId& wording) {
        return Error{
            raft::FormatText(wording, {{"path", ShownPath(path)}, {"why", std::strerror(errno)}})};
    };
    bool has_data = false;
    const bool was_read = native::ReadAll(path, [&](std::string_view bytes) {
        has_data = true;
        return consume(bytes);
    });
    if (!was_read) {
        if (errno == EISDIR) {
            return error(_("{path} is a folder, not a script; specify a file"));
        }
        return error(_("cannot read {path}: {why}"));
    }
    std::error_code error_code;
    if (!has_data && files::is_fifo(path, error_code)) {
        return error(
            _("no data arrived from the pipe {path}; start the program that writes to it first"));
    }
    return Done{};
}

Error TooLargeError(const std::string& path) {
    return Error{raft::FormatText(_("{path} is too large for a script; the limit is {most} MB"),
                                  {{"path", ShownPath(path)}, {"most", kInputBytesMax >> 20U}})};
}

Result<std::string> ReadWholeFile(const std::string& path) {
    std::string text;
    const auto read = ReadInChunks(
        path, [&](std::string_view bytes) { return text.append(bytes).size() <= kInputBytesMax; });
    if (!read.ok()) return Error{read.error()};
    if (text.size() > kInputBytesMax) return TooLargeError(path);
    return text;
}

std::string ReadFileHead(const std::string& path) {
    std::error_code error;
    if (!files::is_regular_file(path, error)) return "";
    std::array<char, 1000> bytes{};
    const int count = OpenForReading(path).Read(bytes);
    return {bytes.data(), static_cast<std::size_t>(std::max(count, 0))};
}

std::vector<std::string> ScriptsIn(const std::string& folder) {
    std::vector<std::string> scripts;
    std::error_code error;
    files::directory_iterator entries(folder, error);
    for (const files::directory_iterator end; !error && entries != end; entries.increment(error)) {
        if (entries->path().extension() == ".raft") scripts.push_back(entries->path().string());
    }
    std::sort(scripts.begin(), scripts.end());
    return scripts;
}

Result<Done> WriteFileAtomically(const std::string& path, std::string_view bytes) {
    return native::WriteAtomically(path, bytes) ? Result<Done>(Done{}) : CannotWrite(path);
}

Result<Done> CheckWritable(const std::string& path) {
    return IsWritable(path) ? Result<Done>(Done{}) : CannotWrite(path);
}

// ---- Watching a file ----

bool FileWatcher::Changed(const std::string& path, raft::Micros elapsed) {
    if (path != path_) {
        path_ = path;
        reported_version_ = last_polled_version_ = FileVersionOf(path);
    }
    time_since_poll_ += elapsed;
    if (time_since_poll_ < kPollInterval) return false;
    time_since_poll_ = 0;
    const FileVersion current_version = FileVersionOf(path);
    const bool unchanged = current_version == std::exchange(last_polled_version_, current_version);
    if (!unchanged || current_version == reported_version_ || current_version.inode == 0)
        return false;
    reported_version_ = current_version;
    return true;
}

// ---- Locking a file ----

InstanceLock::InstanceLock(const std::string& path) {
    if (path.empty()) return;
    std::error_code error;
    files::create_directories(files::path(path).parent_path(), error);
    lock_ = native::TryLock(path);
    is_first_instance_ = lock_.ok() || errno != EWOULDBLOCK;
}

raft::LocalizedText ShownPath(const std::string& path) {
#ifdef __EMSCRIPTEN__
    return raft::LocalizedText(files::path(path).filename().string());
#else
    return raft::LocalizedText(path);
#endif
}

}  // namespace app
