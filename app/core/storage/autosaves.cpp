// Reads, writes and limits the files of autosaves.

#include "app/core/storage/autosaves.h"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <functional>
#include <random>
#include <string_view>
#include <system_error>
#include <utility>
#include <variant>

#include "app/os/files.h"
#include "app/os/json_line.h"
#include "app/os/system.h"
#include "raft/base/text.h"

namespace app::core {

namespace {

// ---- The record ----

constexpr std::string_view kRecordPrefix = "# autosave: ";

// A translated field has one key for each language, such as "origin-zh".
std::string KeyIn(const char* field, std::size_t language) {
    return field + ("-" + std::string(raft::Languages()[language]));
}

std::string RecordLine(const AutosaveRecord& record) {
    Json json{{"saved-at-ms", record.saved_at_ms},
              {"from-course", record.is_from_course},
              {"duration-us", record.duration},
              {"file", record.file.path},
              {"file-hash", record.file.text_hash}};
    for (std::size_t i = 0; i < raft::Languages().size(); ++i) {
        json[KeyIn("origin", i)] = record.origin_title.In(static_cast<raft::Language>(i));
        json[KeyIn("actions", i)] = record.last_actions.In(static_cast<raft::Language>(i));
    }
    // JSON allows this control character, but a script does not.
    return std::string(kRecordPrefix) + raft::ReplaceAll(ToJsonLine(json), "\x7F", "\\u007f") +
           "\n";
}

// Parses the first line of `text`. A field that is missing or has another type keeps its default.
AutosaveRecord ParseRecord(AutosaveId id, std::string_view text) {
    const std::string_view line = raft::TakeUpTo(text, '\n');
    if (!line.starts_with(kRecordPrefix)) return {id};
    // A record is flat, and copying a deeply nested value would overflow the stack.
    const auto is_flat = [](int depth, Json::parse_event_t, Json&) { return depth <= 1; };
    Json json = Json::parse(line.substr(kRecordPrefix.size()), is_flat, false);
    if (!json.is_object()) return {id};
    const auto number = [&](const char* key) {
        return json[key].is_number_unsigned() ? json[key].get<std::uint64_t>() : 0;
    };
    const auto string = [&](const std::string& key) {
        return json[key].is_string() ? json[key].get<std::string>() : "";
    };
    const auto translated = [&](const char* field) {
        raft::LocalizedText value;
        for (std::size_t i = 0; i < raft::Languages().size(); ++i) {
            if (const std::string translation = string(KeyIn(field, i)); !translation.empty())
                value.Write(static_cast<raft::Language>(i), translation);
        }
        return value;
    };
    return {.id = id,
            .saved_at_ms = number("saved-at-ms"),
            .is_from_course = json["from-course"] == true,
            .origin_title = translated("origin"),
            .last_actions = translated("actions"),
            .duration = static_cast<raft::Micros>(number("duration-us")),
            .file = {string("file"), number("file-hash")}};
}

// ---- The folder ----

std::string PathIn(const std::string& folder, AutosaveId id) {
    return (std::filesystem::path(folder) / (std::to_string(id) + ".raft")).string();
}

// Reads no more of the file than its first line needs.
AutosaveRecord ReadRecord(const std::string& folder, AutosaveId id) {
    constexpr std::size_t kHeadBytesMax = std::size_t{1} << 20U;
    std::string head;
    (void)ReadInChunks(PathIn(folder, id), [&](std::string_view bytes) {
        head += bytes;
        return head.find('\n') == std::string::npos && head.size() < kHeadBytesMax;
    });
    return ParseRecord(id, head);
}

std::vector<AutosaveRecord> RecordsIn(const std::string& folder) {
    std::vector<AutosaveRecord> records;
    for (const std::string& path : ScriptsIn(folder)) {
        const std::string name = std::filesystem::path(path).stem().string();
        if (const auto id = raft::sim::ParseExactNumber<AutosaveId>(name))
            records.push_back(ReadRecord(folder, *id));
    }
    return records;
}

// Sorts `records`, the newest first. Removes those beyond the limits, and returns their ids.
std::vector<AutosaveId> TakeOldest(std::vector<AutosaveRecord>& records) {
    std::ranges::stable_sort(records, std::greater(), &AutosaveRecord::saved_at_ms);
    std::size_t sandbox_count = 0;
    std::size_t course_count = 0;
    std::vector<AutosaveRecord> newest;
    std::vector<AutosaveId> oldest;
    for (AutosaveRecord& record : records) {
        const bool fits = record.is_from_course ? ++course_count <= Autosaves::kCourseRunsMax
                                                : ++sandbox_count <= Autosaves::kSandboxRunsMax;
        if (fits) {
            newest.push_back(std::move(record));
        } else {
            oldest.push_back(record.id);
        }
    }
    records = std::move(newest);
    return oldest;
}

bool IsSameVersion(const AutosaveRecord& a, const AutosaveRecord& b) {
    return a.id == b.id && a.saved_at_ms == b.saved_at_ms;
}

// Returns a positive number with 62 random bits, which leaves room to count up.
AutosaveId RandomId() {
    std::random_device device;
    const std::uint64_t high = device();
    return ((high << 32U | device()) >> 2U) + 1;
}

}  // namespace

Autosaves::Autosaves() : first_id_(RandomId()) {}

std::string Autosaves::PathOf(AutosaveId id) const {
    return PathIn(folder_, id);
}

AutosaveRecord Autosaves::Keep(AutosaveRecord record, const std::string& script, bool is_in_file) {
    AutosaveRecord replaced;
    if (record.id < first_id_ || record.id >= next_id_) {
        replaced = record;
        record.id = next_id_++;
    } else if (const auto earlier = queue_.find(record.id); earlier != queue_.end()) {
        replaced = earlier->second->replaced;
    }
    const auto now = std::chrono::system_clock::now().time_since_epoch();
    clock_ms_ =
        std::max(clock_ms_ + 1, static_cast<std::uint64_t>(now / std::chrono::milliseconds(1)));
    record.saved_at_ms = clock_ms_;
    queue_[record.id] = std::make_shared<QueuedRun>(
        QueuedRun{{record, RecordLine(record) + script}, std::move(replaced), is_in_file});

    // The limits also hold in memory, while nothing can be written.
    std::vector<AutosaveRecord> queued;
    queued.reserve(queue_.size());
    for (const auto& [id, run] : queue_) queued.push_back(run->autosave.record);
    for (const AutosaveId id : TakeOldest(queued)) queue_.erase(id);
    return record;
}

std::vector<AutosaveRecord> Autosaves::List() const {
    std::vector<AutosaveRecord> records;
    if (!folder_.empty()) records = RecordsIn(folder_);
    for (const auto& entry : queue_) {
        const QueuedRun& run = *entry.second;
        std::erase_if(records, [&](const AutosaveRecord& stored) {
            return stored.id == run.autosave.record.id || IsSameVersion(stored, run.replaced);
        });
        records.push_back(run.autosave.record);
    }
    TakeOldest(records);
    return records;
}

Result<Autosave> Autosaves::Read(AutosaveId id) const {
    if (const auto queued = queue_.find(id); queued != queue_.end())
        return queued->second->autosave;
    if (std::error_code error; folder_.empty() || !std::filesystem::exists(PathOf(id), error))
        return Error{_("This run is no longer in Recent work.")};
    const auto text = ReadWholeFile(PathOf(id));
    if (!text.ok()) return Error{text.error()};
    return Autosave{ParseRecord(id, text.value()), text.value()};
}

Result<Done> Autosaves::Write(const std::string& folder, const QueuedRun& run) {
    std::error_code error;
    std::filesystem::create_directories(folder, error);
    // No file may change between the reading of its record and its removal.
    const UniqueFd lock = LockFolder(folder);
    const AutosaveId id = run.autosave.record.id;
    const bool is_new = !std::filesystem::exists(PathIn(folder, id), error);
    Result<Done> written = WriteFileAtomically(PathIn(folder, id), run.autosave.text);
    if (!written.ok() || !is_new) return written;
    if (run.replaced.id != 0 && IsSameVersion(ReadRecord(folder, run.replaced.id), run.replaced))
        std::filesystem::remove(PathIn(folder, run.replaced.id), error);
    std::vector<AutosaveRecord> records = RecordsIn(folder);
    for (const AutosaveId old_id : TakeOldest(records)) {
        if (old_id != id) std::filesystem::remove(PathIn(folder, old_id), error);
    }
    return written;
}

void Autosaves::BeginWrite() {
    FinishWrite();
    if (!has_unwritten_runs()) return;
    background_save_.Begin([folder = folder_, runs = queue_] {
        Result<Done> result = Done{};
        for (const auto& [id, run] : runs) {
            const Result<Done> written = Write(folder, *run);
            run->is_written = written.ok();
            if (!written.ok()) result = written;
        }
        return result;
    });
}

void Autosaves::FinishWrite() {
    background_save_.Finish();
    std::erase_if(queue_, [](const auto& entry) { return entry.second->is_written; });
}

void Autosaves::Flush() {
    BeginWrite();
    FinishWrite();
}

AutosaveId Autosaves::NewestRunAtRisk() const {
    AutosaveRecord newest;
    for (const auto& [id, run] : queue_) {
        if (!run->is_in_file && run->autosave.record.saved_at_ms > newest.saved_at_ms)
            newest = run->autosave.record;
    }
    return newest.id;
}

raft::LocalizedText Autosaves::error() const {
    if (!folder_.empty()) return background_save_.last_error();
    return _("cannot save: neither HOME nor XDG_STATE_HOME is set to a folder");
}

std::string AutosaveFolder() {
    return UserFilePath(UserFolder::kState, "runs");
}

OpenedScript OpenAutosave(const Autosave& autosave, const std::string& path) {
    const std::string_view text = autosave.text;
    OpenedScript opened = OpenScriptText(path, WholeLines(text));
    if (auto* const whole = std::get_if<LoadedScript>(&opened);
        whole != nullptr && !IsSavedRun(text.substr(text.find('\n') + 1))) {
        const raft::LocalizedText error =
            raft::FormatText(_("{path} is incomplete, or was changed by another program"),
                             {{"path", ShownPath(path)}});
        if (whole->script.lines.empty()) return Error{error};
        opened = AllOfDamagedScript(std::move(*whole), error);
    }
    if (LoadedScript* const script = ReadablePartOf(opened)) {
        const raft::LocalizedText& title = autosave.record.origin_title;
        LoadedScript resumed =
            title.empty() ? SandboxScript() : OtherFreeRun(SandboxScript(), title);
        resumed.script = std::move(script->script);
        resumed.use_student_names = script->use_student_names;
        resumed.challenge = script->challenge;
        resumed.is_resumed = true;
        *script = std::move(resumed);
    }
    return opened;
}

}  // namespace app::core
