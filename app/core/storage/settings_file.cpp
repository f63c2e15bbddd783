// Converts the settings to and from JSON, validating each value.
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
#include "app/core/scripts/parse_values.h"
#include "app/core/storage/export_paths.h"
#include "app/core/storage/stored_progress.h"
#include "app/core/storage/stored_value.h"
#include "app/os/files.h"
#include "app/os/system.h"
#include "app/os/terminal.h"
#include "raft/base/text.h"
#include "render/state/view_kinds.h"

namespace app::core {

namespace {

using raft::course::StudentProgress;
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

// ---- The file ----

Json JsonOfSettings(const Settings& shown_settings) {
    const Settings settings = WithoutLinkLook(shown_settings);
    Json json = Json::object();
    json["format"] = kStorageFormat;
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
    json["resume-point"] = settings.resume_point;
    json["sandbox"] = settings.sandbox_point;
    json["state-editor"] = settings.state_editor_cells;
    json["links"] = settings.link_base_url;
    json["figure-width"] = settings.figure_width_mm;
    json["figure-format"] = settings.figure_extension;
    json["clip-format"] = settings.clip_extension;
    json["slide-monitor"] = settings.slide_monitor_name;
    return json;
}

// Format 1 has "AUTOSAVE PAGE SOURCE" in place of the points of app/core/workspace/resume_point.h.
void MigrateLastShown(std::string_view last_shown, Settings& settings) {
    const auto take_number = [&] {
        return ParseExactNumber<std::uint64_t>(raft::TakeUpTo(last_shown, ' ')).value_or(0);
    };
    const std::uint64_t autosave_id = take_number();
    const std::uint64_t page = take_number();
    const std::string source(last_shown);
    Json run{{"autosave", autosave_id}};
    if (source == "#open=sandbox") {
        run["kind"] = "sandbox";
        settings.sandbox_point = ToJsonLine(run);
    } else if (autosave_id == 0) {
        if (source.empty()) return;
        run = {{"page", page},
               {"source", source},
               {"file", std::filesystem::path(source).is_absolute()}};
    }
    settings.resume_point = ToJsonLine({{"runs", Json::array({run})}});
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

constexpr raft::MsgId kNewerFormat =
    _("A newer version of Raftarium has saved your progress. Use that version, since this one "
      "can neither read nor save it.");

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
    MigrateLastShown(StoredValue(&settings).Member("last-shown").Text(), ui.settings);
    load_setting("resume-point", text_of, ui.settings.resume_point);
    load_setting("sandbox", text_of, ui.settings.sandbox_point);
    load_setting("links", text_of, ui.settings.link_base_url);
    load_setting("figure-width", NumberWithin(40, 1000), ui.settings.figure_width_mm);
    load_setting("figure-format", text_of, ui.settings.figure_extension);
    load_setting("clip-format", text_of, ui.settings.clip_extension);
    load_setting("slide-monitor", text_of, ui.settings.slide_monitor_name);
    ui.progress.Merge(ProgressIn(settings));
    return warnings;
}

SettingsFile::SettingsFile(std::string path) : path_(std::move(path)) {}

void SettingsFile::MarkSaved(const UiState& ui) {
    saved_settings_ = ui.settings;
    saved_progress_clock_ = ui.progress.clock;
}

bool SettingsFile::Load(UiState& ui) {
    const std::optional<std::string> text = ReadSettings(path_);
    if (text) {
        for (const std::string& warning : ApplySettings(*text, ui)) LogWarning(warning);
        if (HasNewerFormat(Json::parse(*text, nullptr, false))) notice_ = kNewerFormat;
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
            ui.settings != saved_settings_);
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
    background_save_.Begin([this, base = JsonOfSettings(base_settings_),
                            own = JsonOfSettings(saved_settings_),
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
        if (text && HasNewerFormat(Json::parse(*text, nullptr, false))) return Error{kNewerFormat};
        UiState saved{.progress = progress};
        (void)ApplySettings(text.value_or(ToJsonLine(own)), saved);
        Json merged = WithChanges(JsonOfSettings(saved.settings), base, own);
        return WriteFileAtomically(path_, TextOfSettings(std::move(merged), saved.progress));
    });
}

}  // namespace app::core
