// POSIX implementation of the file utilities. Handles symbolic links, modes, devices and full
// disks.

#include "app/os/files.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>
#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <system_error>
#include <utility>

namespace app {

// ---- Whole files ----

namespace {

namespace files = std::filesystem;

// Reads to the end of the file, or until `text` exceeds the limit. On failure returns false with
// errno set.
bool ReadToEnd(int file, std::string& text) {
    constexpr int kMomentMs = 1000;
    std::array<char, 65536> buffer;  // NOLINT(cppcoreguidelines-pro-type-member-init)
    bool waited = false;
    while (text.size() <= kInputBytesMax) {
        const ssize_t count = read(file, buffer.data(), buffer.size());
        if (count > 0) {
            text.append(buffer.data(), static_cast<std::size_t>(count));
            continue;
        }
        if (count == 0 && (waited || !text.empty())) return true;
        if (count < 0 && errno != EAGAIN && errno != EINTR) return false;
        // A FIFO that no writer has opened yet reports end of file at once. Give a writer that was
        // started together with this program one second to open it.
        waited = count == 0;
        pollfd more{file, POLLIN, 0};
        (void)poll(&more, 1, waited ? kMomentMs : -1);
    }
    return true;
}

// Retries after partial writes and EINTR. On failure returns false with errno set.
bool WriteAll(int file, std::string_view bytes) {
    while (!bytes.empty()) {
        const ssize_t count = write(file, bytes.data(), bytes.size());
        if (count < 0 && errno != EINTR) return false;
        if (count > 0) bytes.remove_prefix(static_cast<std::size_t>(count));
    }
    return true;
}

// Also succeeds on file systems that do not support fsync.
bool SyncToDisk(int file) {
    return fsync(file) == 0 || errno == EINVAL;
}

// Writes in place, without truncating: for devices, pipes, and any path to standard output.
bool WriteThrough(const std::string& path, bool is_output, std::string_view bytes) {
    UniqueFd file(is_output ? dup(STDOUT_FILENO) : open(path.c_str(), O_WRONLY | O_CLOEXEC));
    return file.ok() && WriteAll(file.number(), bytes) && file.Close();
}

// Follows a chain of symbolic links; the target need not exist. REQUIRES: there is no cycle.
files::path ResolveSymlinks(files::path path) {
    std::error_code problem;
    while (files::is_symlink(path, problem)) {
        path = path.parent_path() / files::read_symlink(path, problem);
    }
    return path;
}

// Creates a new file in `folder`, stores its name in `path`, and returns its descriptor or -1.
int CreateTempFile(const files::path& folder, std::string& path) {
    int file = -1;
    for (int number = 1; file < 0 && (number == 1 || errno == EEXIST); ++number) {
        path = folder / (".raftarium-" + std::to_string(getpid()) + "-" + std::to_string(number));
        file = open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0666);
    }
    return file;
}

// Copies the mode of `other` and, if permitted, its owner.
bool CopyOwnerAndMode(int file, const struct stat& other) {
    [[maybe_unused]] const bool given = fchown(file, other.st_uid, other.st_gid) == 0;
    return fchmod(file, other.st_mode & 07777U) == 0;
}

#ifndef __EMSCRIPTEN__  // The web build has no signals.
// Blocks termination signals while it exists, so that no temporary file is left behind.
class ScopedSignalBlock {
  public:
    ScopedSignalBlock() {
        sigset_t ends;
        sigemptyset(&ends);
        for (const int number : {SIGINT, SIGTERM, SIGHUP}) sigaddset(&ends, number);
        pthread_sigmask(SIG_BLOCK, &ends, &before_);
    }
    ~ScopedSignalBlock() { pthread_sigmask(SIG_SETMASK, &before_, nullptr); }
    ScopedSignalBlock(const ScopedSignalBlock&) = delete;
    ScopedSignalBlock& operator=(const ScopedSignalBlock&) = delete;

  private:
    sigset_t before_{};
};
#endif

// Writes a temporary file and renames it to `path`. `old` is null if `path` does not exist.
bool ReplaceFile(const files::path& path, const struct stat* old, std::string_view bytes) {
#ifndef __EMSCRIPTEN__
    const ScopedSignalBlock signals;
#endif
    if (old != nullptr && access(path.c_str(), W_OK) != 0) return false;
    const files::path folder = path.has_parent_path() ? path.parent_path() : files::path(".");
    std::string fresh;
    UniqueFd file(CreateTempFile(folder, fresh));
    if (!file.ok()) return false;
    const bool placed = (old == nullptr || CopyOwnerAndMode(file.number(), *old)) &&
                        WriteAll(file.number(), bytes) && SyncToDisk(file.number()) &&
                        file.Close() && std::rename(fresh.c_str(), path.c_str()) == 0;
    if (!placed) {
        const int why = errno;
        unlink(fresh.c_str());
        errno = why;
        return false;
    }
    // Sync the directory; otherwise a power failure could undo the rename.
    const UniqueFd listed(open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    if (listed.ok()) (void)SyncToDisk(listed.number());
    return true;
}

Error CannotWrite(const std::string& path) {
    return Error{raft::FormatText(_("cannot write {path}: {why}"),
                                  {{"path", path}, {"why", std::strerror(errno)}})};
}

std::string Numbered(const std::string& path, int number) {
    if (number == 1) return path;
    const files::path whole(path);
    const std::string name = whole.stem().string() + "-" + std::to_string(number);
    return (whole.parent_path() / (name + whole.extension().string())).string();
}

}  // namespace

Result<std::string> ReadWholeFile(const std::string& path) {
    const auto error = [&](const raft::MsgId& words) {
        return Error{raft::FormatText(
            words,
            {{"path", path}, {"why", std::strerror(errno)}, {"most", kInputBytesMax >> 20U}})};
    };
    // Standard input cannot be reopened by its path if it is a socket or belongs to another user.
    const UniqueFd file(path == kStandardInput
                            ? dup(STDIN_FILENO)
                            : open(path.c_str(), O_RDONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC));
    std::string text;
    if (!file.ok() || !ReadToEnd(file.number(), text)) {
        if (errno == EISDIR) {
            return error(_("{path} is a folder, not a script; specify a file"));
        }
        return error(_("cannot read {path}: {why}"));
    }
    if (text.size() > kInputBytesMax) {
        return error(_("{path} is too large for a script; the limit is {most} MB"));
    }
    std::error_code problem;
    if (text.empty() && files::is_fifo(path, problem)) {
        return error(
            _("no data arrived from the pipe {path}; start the program that writes to it first"));
    }
    return text;
}

std::string ReadFileHead(const std::string& path) {
    struct stat found {};
    if (stat(path.c_str(), &found) != 0 || !S_ISREG(found.st_mode)) return "";
    const UniqueFd file(open(path.c_str(), O_RDONLY | O_CLOEXEC));
    std::array<char, 1000> bytes{};
    const ssize_t count = file.ok() ? read(file.number(), bytes.data(), bytes.size()) : 0;
    return {bytes.data(), static_cast<std::size_t>(std::max<ssize_t>(count, 0))};
}

std::vector<std::string> ScriptsIn(const std::string& folder) {
    std::vector<std::string> scripts;
    std::error_code problem;
    files::directory_iterator entries(folder, problem);
    for (const files::directory_iterator end; !problem && entries != end;
         entries.increment(problem)) {
        if (entries->path().extension() == ".raft") scripts.push_back(entries->path().string());
    }
    std::sort(scripts.begin(), scripts.end());
    return scripts;
}

bool IsStandardOutput(const std::string& path) {
    struct stat found {};
    struct stat output {};
    return stat(path.c_str(), &found) == 0 && fstat(STDOUT_FILENO, &output) == 0 &&
           output.st_dev == found.st_dev && output.st_ino == found.st_ino;
}

Result<Done> WriteFileAtomically(const std::string& path, std::string_view bytes) {
    const bool is_output = IsStandardOutput(path);
    struct stat old {};
    const bool there = stat(path.c_str(), &old) == 0;
    bool written = false;
    if (is_output || (there && !S_ISREG(old.st_mode))) {
        written = WriteThrough(path, is_output, bytes);
    } else if (there || errno == ENOENT) {
        written = ReplaceFile(ResolveSymlinks(path), there ? &old : nullptr, bytes);
    }
    return written ? Result<Done>(Done{}) : CannotWrite(path);
}

Result<Done> CheckWritable(const std::string& path) {
    const bool there = access(path.c_str(), F_OK) == 0;
    if (!there && errno != ENOENT) return CannotWrite(path);
    const files::path target = ResolveSymlinks(path);
    const files::path folder = target.has_parent_path() ? target.parent_path() : files::path(".");
    const bool writable = access(there ? target.c_str() : folder.c_str(), W_OK) == 0;
    return writable ? Result<Done>(Done{}) : CannotWrite(path);
}

// ---- Watching a file ----

FileWatcher::FileVersion FileWatcher::FileVersionOf(const std::string& path) {
    struct stat found {};
    if (stat(path.c_str(), &found) != 0 || !S_ISREG(found.st_mode)) return {};
#ifdef __APPLE__
    const timespec changed = found.st_mtimespec;
#else
    const timespec changed = found.st_mtim;
#endif
    return {.file = found.st_ino,
            .size = found.st_size,
            .seconds = changed.tv_sec,
            .nanoseconds = changed.tv_nsec};
}

bool FileWatcher::Changed(const std::string& path, raft::Micros real) {
    if (path != path_) {
        path_ = path;
        known_ = last_ = FileVersionOf(path);
    }
    since_ += real;
    if (since_ < kEvery) return false;
    since_ = 0;
    const FileVersion now = FileVersionOf(path);
    const bool still = now == std::exchange(last_, now);
    if (!still || now == known_ || now.file == 0) return false;
    known_ = now;
    return true;
}

// ---- Locking a file ----

LockedFile::LockedFile(const std::string& path) : path_(path) {
    if (path.empty()) return;
    std::error_code problem;
    files::create_directories(files::path(path).parent_path(), problem);
    for (int number = 1;; ++number) {
        const std::string candidate = Numbered(path, number);
        lock_ = UniqueFd(open((candidate + ".lock").c_str(), O_CREAT | O_RDWR | O_CLOEXEC, 0600));
        if (!lock_.ok()) return;
        if (flock(lock_.number(), LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK) continue;
        path_ = candidate;
        first_ = number == 1;
        return;
    }
}

}  // namespace app
