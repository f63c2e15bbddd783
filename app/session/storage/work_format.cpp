// Lists the fields of a record once, for both reading and writing.

#include "app/session/storage/work_format.h"

#include <cstdint>
#include <type_traits>

#include "app/os/json_line.h"
#include "raft/base/text.h"

namespace app::session {

namespace {

// Copies a value from `json` if `reads` is set, and otherwise to it.
struct JsonCodec {
    Json& json;
    bool reads = false;

    // ---- Values ----

    void Visit(std::string& text) const {
        if (!reads) json = text;
        if (reads && json.is_string()) text = json.get<std::string>();
    }
    template <class Number, class = std::enable_if_t<std::is_scalar_v<Number>>>
    void Visit(Number& number) const {
        if (!reads) json = static_cast<std::uint64_t>(number);
        if (json.is_number_unsigned()) number = static_cast<Number>(json.get<std::uint64_t>());
    }

    // ---- Objects ----

    [[nodiscard]] JsonCodec Member(const char* name) const {
        if (!json.is_object()) json = Json::object();
        return {json[name], reads};
    }
    template <class Value>
    void Field(const char* name, Value& value) const {
        Member(name).Visit(value);
    }
    // A text has a field for each language. Those that equal the English one are no translations.
    void Field(const char* name, raft::LocalizedText& text) const {
        for (std::size_t i = 0; i < raft::Languages().size(); ++i) {
            const auto language = static_cast<raft::Language>(i);
            std::string translation = text.In(language);
            Field((name + ("_" + std::string(raft::Languages()[i]))).c_str(), translation);
            if (translation != text.In(language)) text.Write(language, translation);
        }
    }

    // app/web/storage.js also reads "version" and "base".
    void Visit(WorkRecord& record) const {
        Field("id", record.id);
        Field("version", record.version);
        Field("base", record.base_version);
        Field("used_at_ms", record.used_at_ms);
        Field("origin", record.origin_id);
        Field("kind", record.kind);
        Field("effort", record.effort);
        Field("title", record.title);
        Field("page", record.summary.page);
        Field("page_count", record.summary.page_count);
        Field("has_slides", record.summary.has_slides);
        Field("duration", record.summary.duration);
        Field("last_actions", record.summary.last_actions);
        Field("source", record.source);
        Field("text_hash", record.text_hash);
        Field("attempt", record.attempt_id);
        Field("answers", record.answer_count);
        Field("file", record.file.path);
        Field("file_hash", record.file.text_hash);
        Field("file_may_have_more", record.file.may_have_more);
        Field("unsaved", record.has_unsaved_changes);
        Field("written", record.has_written_file);
        Field("on_page", record.is_on_page);
    }
};

// Copying a deeply nested value would overflow the stack.
bool IsNestedTooDeeply(std::string_view json) {
    constexpr int kDepthMax = 32;
    int depth = 0;
    bool is_in_string = false;
    for (std::size_t i = 0; i < json.size() && depth <= kDepthMax; ++i) {
        const char letter = json[i];
        if (letter == '\\') i += 1;
        if (letter == '"') is_in_string = !is_in_string;
        if (is_in_string) continue;
        if (letter == '[' || letter == '{') depth += 1;
        if (letter == ']' || letter == '}') depth -= 1;
    }
    return depth > kDepthMax;
}

}  // namespace

std::string FormatRecord(WorkRecord record) {
    Json json;
    JsonCodec{json}.Visit(record);
    // JSON allows this control character, but a script does not.
    return raft::ReplaceAll(ToJsonLine(json), "\x7F", "\\u007f");
}

std::optional<WorkRecord> ParseRecord(std::string_view line) {
    if (IsNestedTooDeeply(line)) return std::nullopt;
    Json json = Json::parse(line, nullptr, false);
    if (!json.is_object()) return std::nullopt;
    WorkRecord record;
    JsonCodec{json, /*reads=*/true}.Visit(record);
    return record;
}

}  // namespace app::session
