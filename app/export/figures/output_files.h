// Helpers for exports: all-or-nothing writes, a check for incomplete output, temporary folders.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "app/os/result.h"

namespace app::exports {

struct OutputFile {
    std::string path{};
    std::string bytes{};
    // If set, what is at `path` is renamed to this, and not replaced. A link is not followed.
    std::string kept_path{};
};

// Sets `kept_path` wherever a file would follow a symbolic link, or replace a file that is not an
// unchanged export; see maker_mark.h. Of several files with one path, only the last remains.
void SpareOtherFiles(std::vector<OutputFile>& files);

// Writes all files or none, and creates their folders. After an error, every existing file is
// unchanged and no new file or folder remains. If a path occurs twice, the later file wins. The
// caller should hold a `TerminationSignals`, so that an interrupt does not stop it halfway.
[[nodiscard]] Result<Done> WriteFilesTogether(std::span<const OutputFile> files);

// Call before saving the output of a command that has failed. Returns an error if that would
// replace a file, which may hold an earlier, complete result. Standard output, devices and pipes
// are always allowed.
[[nodiscard]] std::optional<Error> CheckIncompleteOutput(const std::string& path);

// A new folder in the system's temporary directory. The destructor removes it with its contents.
class TemporaryFolder {
  public:
    TemporaryFolder();
    ~TemporaryFolder();
    TemporaryFolder(const TemporaryFolder&) = delete;
    TemporaryFolder& operator=(const TemporaryFolder&) = delete;

    // Returns an error if the folder could not be created. Call it before any other method.
    [[nodiscard]] Result<Done> Check() const;
    [[nodiscard]] const std::string& path() const { return path_; }
    [[nodiscard]] std::string PathOf(const std::string& name) const;
    // Returns the contents of the file `name` in the folder, however large.
    [[nodiscard]] Result<std::string> Read(const std::string& name) const;
    // Returns the names of the folder's entries.
    [[nodiscard]] std::vector<std::string> Names() const;

  private:
    std::string path_{};
    std::string error_message_{};  // Empty if the folder was created.
};

}  // namespace app::exports
