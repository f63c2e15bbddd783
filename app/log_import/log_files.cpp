// Expands paths to a list of log files and reads them chunk by chunk.
#include "app/log_import/log_files.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <ctime>
#include <filesystem>
#include <memory>
#include <utility>

#ifndef __EMSCRIPTEN__
#include <zlib.h>
#endif

#include "app/os/files.h"
#include "raft/base/text.h"
#include "raft/log_analysis/timestamps.h"

namespace app::log_import {

constexpr std::size_t kLogFilesMax = 1000;

static ReadBytes MakeByteReader(UniqueFd file) {
#ifdef __EMSCRIPTEN__
    // The browser has already decompressed gzipped files.
    return [open = std::make_shared<UniqueFd>(std::move(file))](std::span<char> buffer) {
        return open->Read(buffer);
    };
#else
    const std::shared_ptr<gzFile_s> open(gzdopen(file.Release(), "rb"), gzclose);
    return [open](std::span<char> buffer) {
        const int size = gzread(open.get(), buffer.data(), static_cast<unsigned>(buffer.size()));
        int problem = Z_OK;
        gzerror(open.get(), &problem);
        return size == 0 && problem != Z_OK ? -1 : size;
    };
#endif
}

LogFiles::LogFiles(const std::vector<std::string>& paths)
    : reader_(raft::Micros{std::time(nullptr)} * raft::kSecond), buffer_(std::size_t{1} << 17U) {
    for (const std::string& path : paths) {
        std::error_code problem;  // Reported when the file is opened.
        if (std::filesystem::is_directory(path, problem)) {
            AddFolder(path);
        } else if (std::ranges::count(paths_, path) == 0) {
            paths_.push_back(path);
        }
    }
    if (paths_.empty()) error_ = _("this folder contains no files; specify the servers' log files");
    if (paths_.size() > kLogFilesMax)
        error_ = _("there are more than 1,000 files; specify the servers' log files");
    std::string_view folder = paths_.empty() ? std::string_view() : paths_[0];
    for (const std::string& path : paths_)
        folder = {folder.begin(), std::ranges::mismatch(folder, path).in1};
    common_prefix_ = folder.find_last_of(kPathSeparators) + 1;
}

void LogFiles::AddFolder(const std::string& folder) {
    namespace fs = std::filesystem;
    const auto before = static_cast<std::ptrdiff_t>(paths_.size());
    std::error_code problem;
    for (fs::recursive_directory_iterator entry(
             folder, fs::directory_options::skip_permission_denied, problem);
         !problem && entry != end(entry) && paths_.size() <= kLogFilesMax;
         entry.increment(problem)) {
        std::error_code dangling;
        const bool wanted =
            entry->is_regular_file(dangling) && entry->path().extension() != ".raft";
        if (wanted) paths_.push_back(entry->path().string());
    }
    std::sort(paths_.begin() + before, paths_.end());
}

void LogFiles::OpenNext() {
    const std::string& path = paths_[next_++];
    UniqueFd file = OpenForReading(path == "-" ? kStandardInput : path);
    if (!file.ok()) {
        error_ = raft::FormatText(_("cannot read the log {file}: {why}"),
                                  {{"file", path}, {"why", std::strerror(errno)}});
        return;
    }
    may_be_endless_ = !file.IsRegularFile();
    bytes_ = 0;
    read_ = MakeByteReader(std::move(file));
    std::string name = path == "-" ? "stdin" : path.substr(common_prefix_);
    // Sanitize the name, since it appears in messages and script lines.
    const bool text = !raft::FindInvalidUtf8(name);
    std::ranges::replace_if(
        name, [&](unsigned char c) { return c < ' ' || (c > '~' && !text); }, '?');
    reader_.BeginFile(name);
}

void LogFiles::RunSlice(std::int64_t /*events*/) {
    constexpr std::uint64_t kForeignMax = std::uint64_t{1} << 30U;
    if (!read_) OpenNext();
    if (!read_) return;
    const int size = read_(buffer_);
    const std::string_view bytes(buffer_.data(), static_cast<std::size_t>(std::max(size, 0)));
    bytes_ += bytes.size();
    const bool foreign = may_be_endless_ && bytes_ > kForeignMax && !reader_.file_is_recognized();
    if (size > 0 && !foreign && reader_.Feed(bytes)) return;
    read_ = nullptr;
    if (size == 0 || reader_.file_is_archive()) return;
    caveats_.push_back(raft::FormatText(
        _("{file}: only the first {n} bytes were read; the rest is damaged or is not a log"),
        {{"file", paths_[next_ - 1]}, {"n", bytes_}}));
}

raft::LocalizedText LogFiles::ProgressText() const {
    return raft::FormatText(_("Reading file {i} of {n} ({size} MB). No data leaves this computer."),
                            {{"i", next_}, {"n", paths_.size()}, {"size", bytes_ / 1'000'000}});
}

Result<raft::log_analysis::LogImport> LogFiles::TakeResult() {
    if (!error_.empty()) return Error{error_};
    raft::log_analysis::LogImport imported = reader_.Finish();
    imported.caveats.insert(imported.caveats.begin(), caveats_.begin(), caveats_.end());
    if (!imported.traces.empty()) return imported;
    if (!imported.failures.empty()) {
        return Error{raft::FormatText(_("this input has no trace and no Raft log. {sentence}"),
                                      {{"sentence", imported.failures[0]}})};
    }
    if (!imported.refusal.empty()) return Error{imported.refusal};
    if (imported.caveats.size() < paths_.size()) {
        return Error{
            _("these logs show no election, and no fault that Raftarium recognizes; for earlier "
              "events, use older logs")};
    }
    return Error{raft::FormatText(
        _("{sentence}; provide info-level logs of etcd, Vault, Nomad, Consul, OVSDB, MongoDB, "
          "RabbitMQ or NATS, or JSON lines as described in raftarium explain --help"),
        {{"sentence", imported.caveats[0]}})};
}

bool LooksLikeLog(const std::string& path) {
    if (path.ends_with(".raft")) return false;
    for (const char* const ending : {".log", ".gz", ".jsonl"}) {
        if (path.find(ending, path.find_last_of(kPathSeparators) + 1) != std::string::npos)
            return true;
    }
    const std::string beginning = ReadFileHead(path);
    return beginning.starts_with('{') ||
           (!beginning.starts_with('#') &&
            raft::log_analysis::ParseLinePrefix(beginning, 0).timestamp);
}

}  // namespace app::log_import
