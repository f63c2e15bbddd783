// Reads and writes the records of work, and decides between the versions of two windows.

#include "app/session/storage/work_store.h"

#include <algorithm>
#include <filesystem>
#include <functional>
#include <random>
#include <string_view>
#include <system_error>

#include "app/os/files.h"
#include "app/os/system.h"
#include "app/session/scripts/parse_values.h"
#include "app/session/storage/work_format.h"
#include "raft/base/text.h"

namespace app::session {

namespace {

namespace files = std::filesystem;

constexpr std::string_view kRecordPrefix = "# work: ";

std::string WithRecord(std::string session_text, const WorkRecord& record) {
    session_text.insert(session_text.find('\n') + 1,
                        std::string(kRecordPrefix) + FormatRecord(record) + "\n");
    return session_text;
}

}  // namespace

std::uint64_t RandomId() {
    std::random_device device;
    const std::uint64_t high = device();
    return std::max<std::uint64_t>(high << 32U | device(), 1);
}

std::optional<WorkRecord> ReadWorkRecord(const std::string& path) {
    constexpr std::size_t kHeadBytesMax = std::size_t{16} << 20U;
    std::string head;
    (void)ReadInChunks(path, [&](std::string_view bytes) {
        head += bytes;
        return head.find('\n') == head.rfind('\n') && head.size() < kHeadBytesMax;
    });
    std::string_view rest = head;
    (void)raft::TakeUpTo(rest, '\n');
    const std::string_view line = raft::TakeUpTo(rest, '\n');
    if (!line.starts_with(kRecordPrefix)) return std::nullopt;
    return ParseRecord(line.substr(kRecordPrefix.size()));
}

std::string WorkStore::folder() const {
    return files::path(last_path_).replace_filename("work").string();
}

std::string WorkStore::PathOf(WorkId id) const {
    return (files::path(folder()) / (std::to_string(id) + ".raft")).string();
}

bool WorkStore::Contains(const std::string& path) const {
    std::error_code error;
    return files::equivalent(path, last_path_, error) ||
           (files::exists(path, error) &&
            files::equivalent(files::absolute(path, error).parent_path(), folder(), error));
}

std::optional<WorkRecord> WorkStore::Find(WorkId id) const {
    auto record = ReadWorkRecord(PathOf(id));
    if (record) record->id = id;  // The web app separates two versions by renaming one.
    return record;
}

std::vector<WorkRecord> WorkStore::List() const {
    std::vector<WorkRecord> records;
    for (const std::string& path : ScriptsIn(folder())) {
        const auto id = ParseExactNumber<WorkId>(files::path(path).stem().string());
        if (auto record = id ? Find(*id) : std::nullopt) records.push_back(std::move(*record));
    }
    std::ranges::sort(records, std::greater(), &WorkRecord::used_at_ms);
    return records;
}

Result<WorkId> WorkStore::Write(WorkWrite write) const {
    std::error_code error;
    files::create_directories(folder(), error);
    const UniqueFd lock = LockFolder(folder());
    WorkRecord& record = write.record;
    const std::optional<WorkRecord> stored = Find(record.id);
    const bool conflicts =
        stored && stored->version != record.base_version && stored->version != record.version;
    if (conflicts && write.has_own_changes) record.id = RandomId();
    const std::string text = WithRecord(std::move(write.session_text), record);
    if (!conflicts || write.has_own_changes) {
        const Result<Done> written = WriteFileAtomically(PathOf(record.id), text);
        if (!written.ok()) return Error{written.error()};
        if (!stored || conflicts || stored->effort != record.effort) Trim(record);
    }
    // The work is safe by now. An outdated last.raft only makes the next start show other work.
    if (write.is_last) (void)WriteFileAtomically(last_path_, text);
    return record.id;
}

void WorkStore::Trim(const WorkRecord& written) const {
    std::size_t count = 1;
    for (const WorkRecord& other : List()) {
        if (other.effort != written.effort || other.id == written.id) continue;
        count += 1;
        std::error_code error;
        if (count > StoredWorkMax(other.effort) && other.id != written.origin_id)
            files::remove(PathOf(other.id), error);
    }
}

std::string LastSessionPath() {
    return UserFilePath(UserFolder::kState, "last.raft");
}

}  // namespace app::session
