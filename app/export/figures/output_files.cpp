// Writes each file under a temporary name next to its target, and renames them only when all exist.

#include "app/export/figures/output_files.h"

#include <filesystem>
#include <fstream>
#include <random>
#include <set>
#include <system_error>

#include "app/export/images/maker_mark.h"
#include "app/os/files.h"
#include "raft/base/text.h"

namespace app::exports {

namespace {

namespace fs = std::filesystem;

std::string RandomFileName() {
    std::random_device random;
    return "raftarium-" + std::to_string(random()) + "-" + std::to_string(random());
}

Error CannotWriteOutput(const std::string& path, const std::error_code& error) {
    return Error{raft::FormatText(_("cannot write {path}: {why}"),
                                  {{"path", path}, {"why", error.message()}})};
}

// Replaces several files. The destructor undoes everything unless `Commit` has succeeded.
class FileTransaction {
  public:
    FileTransaction() = default;
    FileTransaction(const FileTransaction&) = delete;
    FileTransaction& operator=(const FileTransaction&) = delete;
    ~FileTransaction() {
        std::error_code ignored;
        for (auto file = files_.rbegin(); file != files_.rend(); ++file) {
            fs::remove(file->is_installed ? file->target_path : file->temp_path, ignored);
            if (file->has_backup) fs::rename(file->backup_path, file->target_path, ignored);
        }
        for (auto folder = created_folders_.rbegin(); folder != created_folders_.rend(); ++folder)
            fs::remove(*folder, ignored);
    }

    Result<Done> Stage(const OutputFile& file) {
        const fs::path path = file.path;
        const bool keeps_old = !file.kept_path.empty();
        const fs::path target =
            keeps_old ? ResolvePath((path.parent_path() / ".").string()) / path.filename()
                      : fs::path(ResolvePath(file.path));
        std::error_code error = CreateFolder(target.parent_path());
        if (error) return CannotWriteOutput(file.path, error);
        const fs::file_status old_status =
            keeps_old ? fs::file_status() : fs::status(target, error);
        if (fs::exists(old_status) && !fs::is_regular_file(old_status)) {
            const auto reason =
                fs::is_directory(old_status) ? std::errc::is_a_directory : std::errc::file_exists;
            return CannotWriteOutput(file.path, std::make_error_code(reason));
        }
        if (auto writable = CheckWritable(keeps_old ? file.kept_path : file.path); !writable.ok())
            return writable;
        const auto sibling = [&] { return target.parent_path() / ("." + RandomFileName()); };
        const Staged& staged = files_.emplace_back(
            Staged{target, sibling(), keeps_old ? fs::path(file.kept_path) : sibling(), keeps_old});
        auto written = WriteFileAtomically(staged.temp_path.string(), file.bytes);
        if (fs::exists(old_status))
            fs::permissions(staged.temp_path, old_status.permissions(), error);
        return written;
    }

    Result<Done> Commit() {
        std::error_code error;
        for (Staged& file : files_) {
            if (file.keeps_backup || fs::exists(file.target_path, error)) {
                fs::rename(file.target_path, file.backup_path, error);
                file.has_backup = !error;
            }
            if (!error) fs::rename(file.temp_path, file.target_path, error);
            if (error) return CannotWriteOutput(file.target_path.string(), error);
            file.is_installed = true;
        }
        for (const Staged& file : files_) {
            if (!file.keeps_backup) fs::remove(file.backup_path, error);
        }
        files_.clear();
        created_folders_.clear();
        return Done{};
    }

  private:
    struct Staged {
        fs::path target_path{};
        fs::path temp_path{};    // Holds the new contents until they are `is_installed`.
        fs::path backup_path{};  // Holds the previous file once that is `has_backup`.
        bool keeps_backup = false;
        bool has_backup = false;
        bool is_installed = false;
    };

    // REQUIRES: `folder` is absolute.
    std::error_code CreateFolder(const fs::path& folder) {
        std::error_code error;
        if (fs::exists(folder, error) || !folder.has_relative_path()) return error;
        error = CreateFolder(folder.parent_path());
        if (!error && fs::create_directory(folder, error)) created_folders_.push_back(folder);
        return error;
    }

    std::vector<Staged> files_{};
    std::vector<fs::path> created_folders_{};  // Those created, outermost first.
};

bool HoldsUnchangedExport(const std::string& path) {
    const auto contents = ReadWholeFile(path);
    return contents.ok() && IsUnchangedExport(contents.value());
}

}  // namespace

void SpareOtherFiles(std::vector<OutputFile>& files) {
    std::set<std::string> paths;
    for (std::size_t i = files.size(); i-- > 0;) {
        if (!paths.insert(files[i].path).second)
            files.erase(files.begin() + static_cast<std::ptrdiff_t>(i));
    }
    std::set<std::string> taken_paths;  // In lower case, which many file systems do not tell apart.
    for (const std::string& path : paths) taken_paths.insert(raft::ToLower(path));
    std::error_code error;
    for (OutputFile& file : files) {
        const fs::file_status status = fs::symlink_status(file.path, error);
        if (!fs::is_symlink(status) &&
            (!fs::is_regular_file(status) || HoldsUnchangedExport(file.path)))
            continue;
        const std::string extension = fs::path(file.path).extension().string();
        const std::string stem = file.path.substr(0, file.path.size() - extension.size());
        for (int number = 1; file.kept_path.empty(); ++number) {
            const std::string path = stem + "-kept-" + std::to_string(number) + extension;
            if (!fs::exists(fs::symlink_status(path, error)) &&
                taken_paths.insert(raft::ToLower(path)).second)
                file.kept_path = path;
        }
    }
}

Result<Done> WriteFilesTogether(std::span<const OutputFile> files) {
    FileTransaction transaction;
    for (const OutputFile& file : files) {
        if (auto staged = transaction.Stage(file); !staged.ok()) return staged;
    }
    return transaction.Commit();
}

std::optional<Error> CheckIncompleteOutput(const std::string& path) {
    if (IsStandardOutput(path) || ReadFileHead(path).empty()) return std::nullopt;
    return Error{raft::FormatText(
        _("{path} was not overwritten; to save the incomplete output, choose a new name"),
        {{"path", path}})};
}

TemporaryFolder::TemporaryFolder() {
    std::error_code error;
    const fs::path folder = fs::temp_directory_path(error) / RandomFileName();
    if (!error && !fs::create_directory(folder, error) && !error)
        error = std::make_error_code(std::errc::file_exists);
    if (error) {
        error_message_ = error.message();
        return;
    }
    path_ = folder.string();
    fs::permissions(folder, fs::perms::owner_all, error);
}

TemporaryFolder::~TemporaryFolder() {
    std::error_code ignored;
    if (!path_.empty()) fs::remove_all(path_, ignored);
}

Result<Done> TemporaryFolder::Check() const {
    if (!path_.empty()) return Done{};
    return Error{raft::FormatText(
        _("cannot create a temporary folder: {why}; set TMPDIR to a writable folder"),
        {{"why", error_message_}})};
}

std::string TemporaryFolder::PathOf(const std::string& name) const {
    return (fs::path(path_) / name).string();
}

Result<std::string> TemporaryFolder::Read(const std::string& name) const {
    std::error_code error;
    const auto size = fs::file_size(PathOf(name), error);
    std::string bytes(error ? 0 : size, '\0');
    std::ifstream file(PathOf(name), std::ios::binary);
    if (!error && file.read(bytes.data(), static_cast<std::streamsize>(size))) return bytes;
    if (!error) error = std::make_error_code(std::errc::io_error);
    return Error{raft::FormatText(_("cannot read {path}: {why}"),
                                  {{"path", PathOf(name)}, {"why", error.message()}})};
}

std::vector<std::string> TemporaryFolder::Names() const {
    std::vector<std::string> names;
    std::error_code error;
    for (fs::directory_iterator entry(path_, error), end; !error && entry != end;
         entry.increment(error)) {
        names.push_back(entry->path().filename().string());
    }
    return names;
}

}  // namespace app::exports
