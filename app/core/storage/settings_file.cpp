// Converts the settings and the progress to and from JSON, validating each value.
// Unknown keys are ignored.
#include "app/core/storage/settings_file.h"

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <optional>
#include <string_view>
#include <system_error>
#include <utility>

#include "app/core/scripts/json.h"
#include "app/core/storage/export_paths.h"
#include "app/os/files.h"
#include "app/os/system.h"
#include "app/os/terminal.h"
#include "render/state/view_kinds.h"

namespace app::core {

namespace {

using views::Settings;
using views::UiState;

// Each of these parses one kind of value, and returns nullopt if it is invalid.

// A string that `parse` accepts.
template <class Parse>
auto ParsedBy(Parse parse) {
    return [parse](const Json& value) {
        return value.is_string() ? parse(value.get_ref<const std::string&>()) : std::nullopt;
    };
}

std::optional<bool> Flag(const Json& value) {
    return value.is_boolean() ? std::optional(value.get<bool>()) : std::nullopt;
}

auto NumberWithin(float minimum, float maximum) {
    return [minimum, maximum](const Json& value) -> std::optional<float> {
        const double number = value.is_number() ? value.get<double>() : std::nan("");
        if (!(number >= minimum && number <= maximum)) return std::nullopt;
        return static_cast<float>(number);
    };
}

std::optional<std::vector<std::string>> WordList(const Json& value) {
    constexpr std::size_t kWordsMax = 1000;
    const auto is_word = [](const Json& word) { return word.is_string(); };
    if (!value.is_array() || value.size() > kWordsMax) return std::nullopt;
    if (!std::all_of(value.begin(), value.end(), is_word)) return std::nullopt;
    return value.get<std::vector<std::string>>();
}

std::optional<std::vector<render::Vec2>> Places(const Json& value) {
    constexpr std::size_t kPositionsMax = 64;
    if (!value.is_array() || value.size() > kPositionsMax) return std::nullopt;
    std::vector<render::Vec2> positions;
    for (const Json& position : value) {
        const bool is_pair = position.is_array() && position.size() == 2 &&
                             position[0].is_number() && position[1].is_number();
        if (!is_pair) return std::nullopt;
        const render::Vec2 point{position[0].get<float>(), position[1].get<float>()};
        if (!(point.x >= 0 && point.x <= 1 && point.y >= 0 && point.y <= 1)) return std::nullopt;
        positions.push_back(point);
    }
    return positions;
}

// Visits the Boolean settings by key, for both loading and saving.
template <class AnySettings, class Visit>
void ForFlags(AnySettings& settings, Visit visit) {
    visit("class-names", settings.uses_classroom_names);
    visit("reduced-motion", settings.reduced_motion);
    visit("single-key-shortcuts", settings.uses_single_key_shortcuts);
    visit("suggestions", settings.shows_suggestions);
    visit("start-page", settings.show_start_page_at_launch);
    visit("figure-serif", settings.figure_uses_serif);
    visit("window-maximized", settings.is_window_maximized);
}

// Visits the lengths, in logical pixels; 0 means automatic.
template <class AnySettings, class Visit>
void ForLengths(AnySettings& settings, Visit visit) {
    visit("side-width", settings.side_panel_width);
    visit("logs-height", settings.logs_height);
    visit("window-width", settings.window_size.x);
    visit("window-height", settings.window_size.y);
}

// ---- The progress ----

using raft::course::StudentProgress;

Json JsonOfProgress(const StudentProgress& progress) {
    Json results = Json::array();
    for (const auto& [time, day, scenario_id, is_correct] : progress.results)
        results.push_back(Json::array({time, day, scenario_id, is_correct}));
    Json places = Json::array();
    for (const auto& [text_hash, place] : progress.places) {
        Json answers = Json::array();
        for (const auto& [line_index, choice_index, commands] : place.answers)
            answers.push_back(Json::array({line_index, choice_index, commands}));
        places.push_back(
            Json::array({text_hash, place.time, place.lesson_id, place.page, answers}));
    }
    const auto& [review_time, review_day, question_ids] = progress.review;
    const auto& [exam_time, seed, selections, score, lesson_numbers] = progress.exam;
    Json selection_rows = Json::array();
    for (const auto& [question_hash, selection] : selections)
        selection_rows.push_back(
            Json::array({question_hash, selection.time, selection.choice_mask}));
    return Json::array({progress.clock, results, progress.completed_ids, places,
                        Json::array({exam_time, seed, selection_rows, score ? Json(*score) : Json(),
                                     lesson_numbers}),
                        Json::array({review_time, review_day, question_ids})});
}

// Reads the elements of an array that `JsonOfProgress` has written. One that is missing or has
// another type is 0 or empty.
struct ProgressRow {
    const Json& row;

    [[nodiscard]] const Json& At(std::size_t i) const {
        static const Json missing;
        return row.is_array() && i < row.size() ? row[i] : missing;
    }
    [[nodiscard]] std::uint64_t Number(std::size_t i) const {
        return At(i).is_number_unsigned() ? At(i).get<std::uint64_t>() : 0;
    }
    [[nodiscard]] raft::course::Day Day(std::size_t i) const {
        return static_cast<raft::course::Day>(Number(i));
    }
    [[nodiscard]] std::optional<std::size_t> Count(std::size_t i) const {
        return At(i).is_number_unsigned() ? std::optional(At(i).get<std::size_t>()) : std::nullopt;
    }
    [[nodiscard]] std::string Text(std::size_t i) const {
        return At(i).is_string() ? At(i).get<std::string>() : "";
    }
    [[nodiscard]] std::vector<std::string> Words(std::size_t i) const {
        return WordList(At(i)).value_or(std::vector<std::string>());
    }
};

StudentProgress ProgressFrom(const Json& json) {
    const ProgressRow all{json};
    const ProgressRow exam{all.At(4)};
    const ProgressRow review{all.At(5)};
    StudentProgress progress{.review = {review.Number(0), review.Day(1), review.Words(2)},
                             .exam = {.time = exam.Number(0),
                                      .seed = exam.Number(1),
                                      .score = exam.Count(3),
                                      .lesson_numbers = exam.Words(4)},
                             .clock = all.Number(0)};
    for (const Json& result : all.At(1)) {
        const ProgressRow row{result};
        progress.results.insert({row.Number(0), row.Day(1), row.Text(2), row.At(3) == true});
    }
    for (std::string& id : all.Words(2)) progress.completed_ids.insert(std::move(id));
    for (const Json& place : all.At(3)) {
        const ProgressRow row{place};
        StudentProgress::Place left_at{row.Number(1), row.Text(2), row.Count(3).value_or(0)};
        for (const Json& saved : row.At(4)) {
            const ProgressRow answer{saved};
            left_at.answers.push_back(
                {answer.Count(0).value_or(0), answer.Count(1).value_or(0), answer.Words(2)});
        }
        progress.MergePlace(row.Number(0), left_at);
    }
    for (const Json& selection : exam.At(2)) {
        const ProgressRow row{selection};
        progress.exam.selections[row.Number(0)] = {row.Number(1), row.Number(2)};
    }
    return progress;
}

// ---- The file ----

Json JsonOfSettings(const Settings& settings) {
    Json json = Json::object();
    json["format"] = 1;  // Lets a later release recognize and convert this layout.
    json["theme"] = render::NameOf(settings.theme);
    json["language"] = raft::CodeOf(settings.language);
    json["size"] = settings.user_ui_scale;
    json["main-view"] = views::RowOf(settings.stage_view).id;
    json["tab"] = views::RowOf(settings.dock_view).id;
    Json places = Json::array();
    for (const render::Vec2 at : settings.custom_server_positions) places.push_back({at.x, at.y});
    json["places"] = std::move(places);
    ForFlags(settings, [&](const char* key, bool value) { json[key] = value; });
    // Do not persist pupil names that a scenario has switched on temporarily.
    json["class-names"] = settings.uses_classroom_names && !settings.classroom_names_from_scenario;
    ForLengths(settings, [&](const char* key, float value) { json[key] = value; });
    json["last-shown"] = settings.last_shown;
    json["state-editor"] = settings.state_editor_cells;
    json["links"] = settings.link_base_url;
    json["figure-width"] = settings.figure_width_mm;
    json["figure-format"] = settings.figure_extension;
    json["clip-format"] = settings.clip_extension;
    json["slide-monitor"] = settings.slide_monitor_name;
    return json;
}

std::string TextOfSettings(Json settings, const StudentProgress& progress) {
    settings["progress"] = JsonOfProgress(progress);
    return settings.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

// Returns the settings `saved` with the changes that lead from `base` to `own`.
Json WithChanges(Json saved, const Json& base, const Json& own) {
    for (const auto& [key, value] : own.items()) {
        if (!base.contains(key) || base[key] != value) saved[key] = value;
    }
    return saved;
}

// Returns the text of the file, if it can be read and is a JSON object.
std::optional<std::string> ReadSettings(const std::string& path) {
    const auto text = ReadWholeFile(path);
    if (!text.ok() || !Json::parse(text.value(), nullptr, false).is_object()) return std::nullopt;
    return text.value();
}

// Gives the file at `path` an unused name. Logs and returns a message, if there is such a file.
// Fails if the file is still in place.
Result<raft::LocalizedText> SetAsideDamagedSettings(const std::string& path) {
    std::error_code error;
    if (!std::filesystem::is_regular_file(path, error)) return raft::LocalizedText();
    const std::string kept_path =
        UnusedPath("damaged settings", std::filesystem::path(path).parent_path().string(), ".json");
    std::filesystem::rename(path, kept_path, error);
    if (error) {
        return Error{raft::FormatText(_("{path} cannot be read or renamed. Move it away, so that "
                                        "your settings and course progress can be saved."),
                                      {{"path", raft::LocalizedText(path)}})};
    }
    raft::LocalizedText message = raft::FormatText(
        _("The file with your settings and course progress cannot be read. It is kept as {path}."),
        {{"path", raft::LocalizedText(kept_path)}});
    LogWarning(message.english());
    return message;
}

}  // namespace

std::string SettingsPath() {
    return UserFilePath(UserFolder::kSettings, "settings.json");
}

std::string SettingsText(const UiState& ui) {
    return TextOfSettings(JsonOfSettings(ui.settings), ui.progress);
}

std::string MergeProgress(StudentProgress& progress, const std::string& text) {
    progress.Merge(ProgressFrom(Json::parse(text, nullptr, false)));
    return ToJsonLine(JsonOfProgress(progress));
}

std::vector<std::string> ApplySettings(const std::string& text, UiState& ui) {
    const Json settings = Json::parse(text, nullptr, false);
    if (!settings.is_object()) return {"the settings are not a JSON object; using the defaults"};
    constexpr float kLengthMax = 10'000;
    std::vector<std::string> warnings;
    const auto load_setting = [&](const char* key, const auto& parse, auto& destination) {
        const auto found = settings.find(key);
        if (found == settings.end()) return;
        if (auto value = parse(*found)) {
            destination = *std::move(value);
        } else {
            warnings.push_back(std::string("the setting \"") + key +
                               "\" is invalid and was ignored");
        }
    };
    load_setting("theme", ParsedBy(render::ThemeNamed), ui.settings.theme);
    load_setting("language", ParsedBy(&raft::LanguageOf), ui.settings.language);
    load_setting("size", NumberWithin(0.5F, 3), ui.settings.user_ui_scale);
    load_setting("main-view", ParsedBy(&views::FindViewById), ui.settings.stage_view);
    load_setting("tab", ParsedBy(&views::FindViewById), ui.settings.dock_view);
    load_setting("places", Places, ui.settings.custom_server_positions);
    ForFlags(ui.settings, [&](const char* key, bool& value) { load_setting(key, Flag, value); });
    ForLengths(ui.settings, [&](const char* key, float& value) {
        load_setting(key, NumberWithin(0, kLengthMax), value);
    });
    load_setting("state-editor", WordList, ui.settings.state_editor_cells);
    const auto text_of =
        ParsedBy([](std::string_view id) { return std::optional(std::string(id)); });
    load_setting("last-shown", text_of, ui.settings.last_shown);
    load_setting("links", text_of, ui.settings.link_base_url);
    load_setting("figure-width", NumberWithin(40, 1000), ui.settings.figure_width_mm);
    load_setting("figure-format", text_of, ui.settings.figure_extension);
    load_setting("clip-format", text_of, ui.settings.clip_extension);
    load_setting("slide-monitor", text_of, ui.settings.slide_monitor_name);
    if (settings.contains("progress")) ui.progress.Merge(ProgressFrom(settings["progress"]));
    return warnings;
}

SettingsFile::SettingsFile(std::string path) : path_(std::move(path)) {}

void SettingsFile::MarkSaved(const UiState& ui) {
    saved_settings_ = ToJsonLine(JsonOfSettings(ui.settings));
    saved_progress_clock_ = ui.progress.clock;
}

bool SettingsFile::Load(UiState& ui) {
    const std::optional<std::string> text = ReadSettings(path_);
    if (text) {
        for (const std::string& warning : ApplySettings(*text, ui)) LogWarning(warning);
    } else {
        const auto notice = SetAsideDamagedSettings(path_);
        notice_ = notice.ok() ? notice.value() : notice.error();
    }
    MarkSaved(ui);
    return text.has_value();
}

bool SettingsFile::FollowOtherWindows(UiState& ui) {
    std::error_code error;
    const auto write_time = std::filesystem::last_write_time(path_, error);
    if (error || std::exchange(followed_write_time_, write_time) == write_time) return false;
    UiState saved{.progress = ui.progress};
    (void)ApplySettings(ReadSettings(path_).value_or(""), saved);
    if (JsonOfProgress(saved.progress) == JsonOfProgress(ui.progress)) return false;
    ui.progress = std::move(saved.progress);
    return true;
}

bool SettingsFile::has_unsaved_changes(const UiState& ui) const {
    return !path_.empty() &&
           (!background_save_.last_save_succeeded() || ui.progress.clock != saved_progress_clock_ ||
            ToJsonLine(JsonOfSettings(ui.settings)) != saved_settings_);
}

void SettingsFile::SaveIfDue(const UiState& ui, raft::sim::Micros elapsed) {
    if (background_save_.Due(elapsed) && has_unsaved_changes(ui)) Begin(ui);
}

void SettingsFile::Flush(const UiState& ui) {
    background_save_.Finish();
    if (has_unsaved_changes(ui)) Begin(ui);
    background_save_.Finish();
}

raft::LocalizedText SettingsFile::TakeNotice() {
    return background_save_.last_save_succeeded() ? std::exchange(notice_, {})
                                                  : raft::LocalizedText();
}

void SettingsFile::Begin(const UiState& ui) {
    if (background_save_.last_save_succeeded()) base_settings_ = saved_settings_;
    MarkSaved(ui);
    background_save_.Begin([this, base = base_settings_, own = saved_settings_,
                            progress = ui.progress]() -> Result<Done> {
        std::error_code error;
        const std::filesystem::path folder = std::filesystem::path(path_).parent_path();
        std::filesystem::create_directories(folder, error);
        // Another window may have saved its settings and its progress meanwhile.
        const UniqueFd lock = LockFolder(folder.string());
        const std::optional<std::string> text = ReadSettings(path_);
        if (!text) {
            const auto notice = SetAsideDamagedSettings(path_);
            if (!notice.ok()) return Error{notice.error()};
            notice_ = notice.value();
        }
        UiState saved{.progress = progress};
        (void)ApplySettings(text.value_or(own), saved);
        Json merged = WithChanges(JsonOfSettings(saved.settings), Json::parse(base, nullptr, false),
                                  Json::parse(own, nullptr, false));
        return WriteFileAtomically(path_, TextOfSettings(std::move(merged), saved.progress));
    });
}

}  // namespace app::core
