// Lists the fields of each type once, for both reading and writing.

#include "app/session/storage/work_format.h"

#include <cstdint>
#include <type_traits>
#include <utility>
#include <variant>

#include "app/os/json_line.h"
#include "raft/base/text.h"

namespace app::session {

namespace views = render::views;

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
    void Visit(raft::Language& language) const {
        auto index = static_cast<std::size_t>(language);
        Visit(index);
        if (index < raft::Languages().size()) language = static_cast<raft::Language>(index);
    }
    template <class Value>
    void Visit(std::vector<Value>& list) const {
        if (!json.is_array()) json = Json::array();
        if (reads) list = std::vector<Value>(json.size());
        for (std::size_t i = 0; i < list.size(); ++i) JsonCodec{json[i], reads}.Visit(list[i]);
    }
    template <class Value>
    void Visit(std::optional<Value>& value) const {
        if (!json.is_null()) value.emplace();
        if (value) Visit(*value);
    }
    void Visit(raft::sim::Command& command) const {
        if (!reads) json = raft::sim::Print(command);
        if (!reads || !json.is_string()) return;
        const auto parsed = raft::sim::ParseLine(json.get<std::string>());
        if (parsed && std::holds_alternative<raft::sim::Command>(*parsed))
            command = std::get<raft::sim::Command>(*parsed);
    }
    template <class Struct>
    void VisitAsCommand(Struct& value) const {
        raft::sim::Command command = value;
        Visit(command);
        if (command.Is<Struct>()) value = *command.As<Struct>();
    }
    void Visit(raft::sim::Annotation& annotation) const { VisitAsCommand(annotation); }
    void Visit(raft::sim::Choice& choice) const { VisitAsCommand(choice); }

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
        Field("page_text", record.summary.page_text);
        Field("duration", record.summary.duration);
        Field("last_actions", record.summary.last_actions);
        Field("source", record.source);
        Field("text_hash", record.text_hash);
        Field("attempt", record.attempt_id);
        Field("answers", record.answer_count);
        Field("file", record.file.path);
        Field("file_hash", record.file.text_hash);
        Field("script_hash", record.file.script_hash);
        Field("file_may_have_more", record.file.may_have_more);
        Field("unsaved", record.has_unsaved_changes);
        Field("written", record.has_written_file);
        Field("on_page", record.is_on_page);
        Field("drafts", record.drafts);
        Field("panels", record.panel_lines);
        Field("saved_panels", record.saved_panel_lines);
    }

    void Visit(views::AuthoredText& text) const {
        Field("typed", text.typed);
        Field("original", text.original);
    }
    void Visit(views::AuthoredChoice& choice) const {
        Field("text", choice.text);
        Field("correct", choice.is_correct);
        Field("original", choice.original);
    }
    void Visit(raft::sim::ScreenTargets::EntryOf& entry) const {
        Field("server", entry.server);
        Field("index", entry.index);
    }
    void Visit(views::StepDraft& draft) const {
        Field("slide_title", draft.slide_title);
        Field("points", draft.points);
        Field("speaker_notes", draft.speaker_notes);
        Field("caption", draft.caption);
        Field("note", draft.note);
        Field("servers", draft.note_targets.servers);
        Field("entries", draft.note_targets.entries);
        Field("question", draft.question);
        Field("choices", draft.choices);
        Field("multi_select", draft.is_multi_select);
    }
    // `new_commands` may be too incomplete to parse. Without them it counts as changed, and the
    // dialog derives them again.
    void Visit(views::Rewording& rewording) const {
        Field("old_commands", rewording.old_commands);
        Field("language", rewording.language);
        Field("draft", rewording.draft);
        Field("script_commands", rewording.script_commands);
    }
    void Visit(views::StepDrafts& drafts) const {
        Field("new_step", drafts.new_step);
        Field("rewordings", drafts.rewordings);
    }

    void Visit(raft::sim::Position& position) const {
        Field("at", position.at);
        Field("actions", position.action_count);
        Field("steps", position.step_count);
        Field("stages", position.stage_count);
    }
    void Visit(views::PanelWording& wording) const {
        Field("title", wording.title);
        Field("caption", wording.caption);
    }
    void Visit(views::EditedPanel& edited) const {
        Field("title", edited.panel.title);
        Field("caption", edited.panel.caption);
        Field("summary", edited.is_in_summary);
        Field("chosen", edited.is_chosen);
        Field("typed_title", edited.has_typed_title);
        Field("typed_caption", edited.has_typed_caption);
        Field("wording", edited.wording);
        Field("annotations", edited.panel.annotations);
        Field("mark", edited.panel.mark);
        const raft::sim::Annotation unreadable;
        std::erase(edited.panel.annotations, unreadable);
        if (edited.panel.mark == unreadable) edited.panel.mark.reset();
        Field("position", edited.panel.position);
        Field("hash", edited.moment_hash);
    }
};

template <class Value>
std::string EncodeObject(Value& value) {
    Json json;
    JsonCodec{json}.Visit(value);
    // JSON allows this control character, but a script does not.
    return raft::ReplaceAll(ToJsonLine(json), "\x7F", "\\u007f");
}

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

template <class Value>
std::optional<Value> DecodeObject(std::string_view line) {
    if (IsNestedTooDeeply(line)) return std::nullopt;
    Json json = Json::parse(line, nullptr, false);
    if (!json.is_object()) return std::nullopt;
    Value value;
    JsonCodec{json, /*reads=*/true}.Visit(value);
    return value;
}

}  // namespace

std::string FormatRecord(WorkRecord record) {
    return EncodeObject(record);
}

std::optional<WorkRecord> ParseRecord(std::string_view line) {
    return DecodeObject<WorkRecord>(line);
}

std::string FormatDrafts(const views::StepDrafts& drafts) {
    if (!drafts.has_text()) return {};
    views::StepDrafts typed = drafts;
    std::erase_if(typed.rewordings, [](const views::Rewording& one) { return !one.is_changed(); });
    return EncodeObject(typed);
}

views::StepDrafts ParseDrafts(std::string_view line) {
    return DecodeObject<views::StepDrafts>(line).value_or(views::StepDrafts());
}

std::string FormatPanels(std::vector<views::EditedPanel> panels) {
    std::string text;
    for (views::EditedPanel& panel : panels)
        text.append(kPanelPrefix).append(EncodeObject(panel)).append("\n");
    return text;
}

std::vector<views::EditedPanel> ParsePanels(std::string_view lines) {
    constexpr std::size_t kPanelsMax = 200;  // The dialog replays a part of the run for each.
    std::vector<views::EditedPanel> panels;
    while (!lines.empty() && panels.size() < kPanelsMax) {
        const std::string_view line = raft::TakeUpTo(lines, '\n');
        if (!line.starts_with(kPanelPrefix)) continue;
        if (auto panel = DecodeObject<views::EditedPanel>(line.substr(kPanelPrefix.size())))
            panels.push_back(std::move(*panel));
    }
    return panels;
}

}  // namespace app::session
