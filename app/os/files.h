// File utilities: atomic writes, size-limited reads, change detection and locks.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/os/result.h"
#include "raft/protocol/types.h"

namespace app {

// Owns a file descriptor and closes it on destruction. -1 means none.
class UniqueFd {
  public:
    explicit UniqueFd(int number) : fd_(number) {}
    ~UniqueFd() { (void)Close(); }
    UniqueFd(UniqueFd&& other) noexcept : fd_(std::exchange(other.fd_, -1)) {}
    UniqueFd& operator=(UniqueFd&& other) noexcept {
        std::swap(fd_, other.fd_);
        return *this;
    }

    [[nodiscard]] int fd() const { return fd_; }
    [[nodiscard]] bool ok() const { return fd_ >= 0; }
    // Returns false if close(2) fails, for example because the disk turns out to be full.
    bool Close();
    // Returns the descriptor, which the caller then owns.
    [[nodiscard]] int Release() { return std::exchange(fd_, -1); }
    // Returns the number of bytes read, 0 at the end of the file, or -1 on an error.
    [[nodiscard]] int Read(std::span<char> buffer) const;

  private:
    int fd_;
};

// ---- Whole files ----

// The input size limit (64 MiB): larger than any run, small enough to hold in memory. Anything
// larger is another kind of file or an endless device.
constexpr std::size_t kInputBytesMax = std::size_t{64} << 20U;

// The characters that separate the components of a path.
#ifdef _WIN32
inline constexpr std::string_view kPathSeparators = "/\\";
#else
inline constexpr std::string_view kPathSeparators = "/";
#endif

// The paths that "-" stands for on the command line. The functions here accept them on all systems.
inline constexpr const char* kStandardInput = "/dev/stdin";
inline constexpr const char* kStandardOutput = "/dev/stdout";

// Opens a file for reading bytes. Does not wait for a FIFO's writer. On failure, the result is not
// `ok` and errno is set.
[[nodiscard]] UniqueFd OpenForReading(const std::string& path);

// Receives the next bytes of a file. Returns false to stop reading.
using ChunkConsumer = std::function<bool(std::string_view bytes)>;

// Reads a file, or a pipe until all writers have closed it. Returns an error if it is unreadable, a
// directory or an empty pipe.
[[nodiscard]] Result<Done> ReadInChunks(const std::string& path, const ChunkConsumer& consume);

// Returns the error for a file that is larger than `kInputBytesMax`.
[[nodiscard]] Error TooLargeError(const std::string& path);

// Like `ReadInChunks`, but returns the contents, or else `TooLargeError`.
[[nodiscard]] Result<std::string> ReadWholeFile(const std::string& path);

// Returns the first 1,000 bytes of a regular file, or "" if it is not one or is unreadable.
[[nodiscard]] std::string ReadFileHead(const std::string& path);

// Returns the sorted paths of the .raft files in `folder`; empty if it is unreadable.
[[nodiscard]] std::vector<std::string> ScriptsIn(const std::string& folder);

// Returns an absolute path without "." and "..", whether or not the file exists. Symbolic links are
// resolved, except on Windows. If that fails, the result still names the same file.
[[nodiscard]] std::string ResolvePath(const std::string& path);

// Whether the path leads to the same file as standard output, as /dev/stdout does.
[[nodiscard]] bool IsStandardOutput(const std::string& path);
// Replaces the file atomically: on failure it is unchanged and no temporary file remains. The mode
// is preserved and symbolic links are followed. Devices, pipes and standard output are written
// directly.
[[nodiscard]] Result<Done> WriteFileAtomically(const std::string& path, std::string_view bytes);
// Checks, without writing, that permissions allow `WriteFileAtomically` to write `path`. Call it
// before long work in order to fail early.
[[nodiscard]] Result<Done> CheckWritable(const std::string& path);
// The same check, with errno set on failure. For a folder: whether files can be created in it.
[[nodiscard]] bool IsWritable(const std::string& path);

// ---- Watching a file ----

// Detects changes to a file by polling its size and modification time.
class FileWatcher {
  public:
    // Returns true once per change, after the file has been stable for `kPollInterval`. `elapsed`
    // is the wall-clock time since the last call. A different `path` restarts the watch; "" watches
    // nothing.
    bool Changed(const std::string& path, raft::Micros elapsed);
    static constexpr raft::Micros kPollInterval = 120 * raft::kMillisecond;

  private:
    // Identifies one version of a file. Includes the inode, because editors often replace files.
    struct FileVersion {
        std::uint64_t inode = 0;  // The inode; 0: no regular file exists.
        std::int64_t size = 0;
        std::int64_t mtime_seconds = 0;
        std::int64_t mtime_nanoseconds = 0;

        bool operator==(const FileVersion&) const = default;
    };
    [[nodiscard]] static FileVersion FileVersionOf(const std::string& path);

    std::string path_{};
    raft::Micros time_since_poll_ = 0;   // Time since the last poll.
    FileVersion reported_version_{};     // Last reported, or found when the watch began.
    FileVersion last_polled_version_{};  // Seen by the last poll.
};

// ---- Locking a file ----

// Waits until no other process has locked `folder`, and locks it until the result is closed. If
// locking is impossible, the result is not `ok`.
[[nodiscard]] UniqueFd LockFolder(const std::string& folder);

// Locks the file at `path` for this process. The operating system releases the lock however the
// process ends.
class InstanceLock {
  public:
    explicit InstanceLock(const std::string& path);

    // False only if another process holds the lock.
    [[nodiscard]] bool is_first_instance() const { return is_first_instance_; }

  private:
    bool is_first_instance_ = true;
    UniqueFd lock_{-1};
};

// Returns what a message calls the file at `path`. In the web app that is only its name, since the
// folders there are not the user's.
[[nodiscard]] raft::LocalizedText ShownPath(const std::string& path);

}  // namespace app
