// Reads and writes the records of work, and decides between the versions of two windows.

#include "app/session/storage/work_store.h"

#include <algorithm>
#include <filesystem>
#include <functional>
#include <random>
#include <string_view>
#include <system_error>

#include "app/os/files.h"
#include "app/os/json_line.h"
#include "app/os/system.h"
#include "app/session/scripts/parse_values.h"
#include "raft/base/text.h"

namespace app::session {

namespace {

namespace files = std::filesystem;

constexpr std::string_view kRecordPrefix = "# work: ";

// Calls `visit(name, field)` for each field. app/web/storage.js also reads "version" and "base".
template <class Record, class Visit>
void VisitRecord(Record& record, const Visit& visit) {
    visit("id", record.id);
    visit("version", record.version);
    visit("base", record.base_version);
    visit("used_at_ms", record.used_at_ms);
    visit("origin", record.origin_id);
    visit("kind", record.kind);
    visit("effort", record.effort);
    visit("title", record.title);
    visit("page", record.summary.page);
    visit("page_count", record.summary.page_count);
    visit("has_slides", record.summary.has_slides);
    visit("page_text", record.summary.page_text);
    visit("duration", record.summary.duration);
    visit("last_actions", record.summary.last_actions);
    visit("source", record.source);
    visit("text_hash", record.text_hash);
    visit("attempt", record.attempt_id);
    visit("answers", record.answer_count);
    visit("file", record.file.path);
    visit("file_hash", record.file.text_hash);
    visit("file_may_have_more", record.file.may_have_more);
    visit("unsaved", record.has_unsaved_changes);
    visit("written", record.has_written_file);
    visit("on_page", record.is_on_page);
}

std::string TranslatedName(const std::string& name, std::size_t language) {
    return name + "_" + std::string(raft::Languages()[language]);
}

struct RecordWriter {
    Json& json;

    void operator()(const std::string& name, const std::string& text) const { json[name] = text; }
    void operator()(const std::string& name, const raft::LocalizedText& text) const {
        for (std::size_t i = 0; i < raft::Languages().size(); ++i)
            json[TranslatedName(name, i)] = text.In(static_cast<raft::Language>(i));
    }
    template <class Number>
    void operator()(const std::string& name, Number number) const {
        json[name] = static_cast<std::uint64_t>(number);
    }
};

// A field that is missing, or has another type, keeps its default.
struct RecordReader {
    Json& json;

    void operator()(const std::string& name, std::string& text) const {
        if (json[name].is_string()) text = json[name].get<std::string>();
    }
    void operator()(const std::string& name, raft::LocalizedText& text) const {
        for (std::size_t i = 0; i < raft::Languages().size(); ++i) {
            std::string translation;
            (*this)(TranslatedName(name, i), translation);
            text.Write(static_cast<raft::Language>(i), translation);
        }
    }
    template <class Number>
    void operator()(const std::string& name, Number& number) const {
        if (json[name].is_number_unsigned())
            number = static_cast<Number>(json[name].get<std::uint64_t>());
    }
};

std::string WithRecord(std::string session_text, const WorkRecord& record) {
    Json json;
    VisitRecord(record, RecordWriter{json});
    session_text.insert(session_text.find('\n') + 1,
                        std::string(kRecordPrefix) + ToJsonLine(json) + "\n");
    return session_text;
}

}  // namespace

std::uint64_t RandomId() {
    std::random_device device;
    const std::uint64_t high = device();
    return std::max<std::uint64_t>(high << 32U | device(), 1);
}

std::optional<WorkRecord> ReadWorkRecord(const std::string& path) {
    constexpr std::size_t kHeadBytesMax = std::size_t{1} << 20U;
    std::string head;
    (void)ReadInChunks(path, [&](std::string_view bytes) {
        head += bytes;
        return head.find('\n') == head.rfind('\n') && head.size() < kHeadBytesMax;
    });
    std::string_view rest = head;
    (void)raft::TakeUpTo(rest, '\n');
    const std::string_view line = raft::TakeUpTo(rest, '\n');
    if (!line.starts_with(kRecordPrefix)) return std::nullopt;
    Json json = Json::parse(line.substr(kRecordPrefix.size()), nullptr, false);
    if (!json.is_object()) return std::nullopt;
    WorkRecord record;
    VisitRecord(record, RecordReader{json});
    return record;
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
