// Converts the persistent part of `UiState` to and from JSON, validating each value.
// Unknown keys are ignored. These include the panel settings of earlier layouts, so do not reuse
// "stage", "view", "story", "dock", "inspector", "timeline", "legend" or "caption".
#include "app/session/settings.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <filesystem>
#include <optional>
#include <string_view>
#include <system_error>
#include <utility>

#include "app/os/files.h"
#include "app/os/system.h"
#include "app/os/terminal.h"
#include "app/session/json.h"
#include "app/session/session_file.h"
#include "raft/course/scenario.h"
#include "render/views/screen.h"

namespace app::session {

namespace {

using raft::Language;
using views::Arrangement;
using views::UiState;
using views::ViewKind;

template <class Value>
struct Named {
    const char* name;
    Value value;
};

constexpr std::array<Named<Arrangement>, 4> kArrangements{{{"ring", Arrangement::kRing},
                                                           {"line", Arrangement::kLine},
                                                           {"sites", Arrangement::kSites},
                                                           {"by-hand", Arrangement::kCustom}}};

template <class Table, class Value>
const char* NameIn(const Table& table, Value value) {
    for (const auto& row : table) {
        if (row.value == value) return row.name;
    }
    return table.front().name;
}

// This and the following are parsers for one kind of value. They return nullopt if it is invalid.
template <class Table>
auto NamedIn(const Table& table) {
    return [&table](const Json& value) {
        using Value = decltype(table.front().value);
        for (const auto& row : table) {
            if (value == row.name) return std::optional<Value>(row.value);
        }
        return std::optional<Value>();
    };
}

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
    constexpr std::size_t kMost = 1000;
    const auto is_word = [](const Json& word) { return word.is_string(); };
    if (!value.is_array() || value.size() > kMost) return std::nullopt;
    if (!std::all_of(value.begin(), value.end(), is_word)) return std::nullopt;
    return value.get<std::vector<std::string>>();
}

std::optional<std::vector<render::Vec2>> Places(const Json& value) {
    constexpr std::size_t kMost = 64;
    if (!value.is_array() || value.size() > kMost) return std::nullopt;
    std::vector<render::Vec2> places;
    for (const Json& position : value) {
        const bool pair = position.is_array() && position.size() == 2 && position[0].is_number() &&
                          position[1].is_number();
        if (!pair) return std::nullopt;
        const render::Vec2 at{position[0].get<float>(), position[1].get<float>()};
        if (!(at.x >= 0 && at.x <= 1 && at.y >= 0 && at.y <= 1)) return std::nullopt;
        places.push_back(at);
    }
    return places;
}

// Visits the Boolean settings by key, for both loading and saving.
template <class Ui, class Visit>
void ForFlags(Ui& ui, Visit visit) {
    visit("class-names", ui.class_names);
    visit("reduced-motion", ui.reduced_motion);
    visit("timeline-details", ui.timeline_open);
    visit("pointer-trail", ui.trail_open);
    visit("start-page", ui.show_start_page);
    visit("auto-advance", ui.auto_advance);
}

// Visits the lengths, in logical pixels; 0 means automatic.
template <class Ui, class Visit>
void ForLengths(Ui& ui, Visit visit) {
    visit("side-width", ui.side_width);
    visit("logs-height", ui.logs_height);
    visit("details-height", ui.timeline_height);
}

}  // namespace

std::string SettingsPath() {
    return UserFilePath(UserFolder::kSettings, "settings.json");
}

std::string SettingsText(const UiState& ui) {
    Json settings = Json::object();
    settings["format"] = 1;  // Lets a later release recognize and convert this layout.
    settings["theme"] = render::NameOf(ui.theme);
    settings["language"] = raft::CodeOf(ui.language);
    settings["size"] = ui.size_factor;
    settings["main-view"] = views::RowOf(ui.stage_view).id;
    settings["tab"] = views::RowOf(ui.dock_view).id;
    settings["arrangement"] = NameIn(kArrangements, ui.arrangement);
    Json places = Json::array();
    for (const render::Vec2 at : ui.places) places.push_back({at.x, at.y});
    settings["places"] = std::move(places);
    ForFlags(ui, [&](const char* key, bool value) { settings[key] = value; });
    // Do not persist pupil names that a scenario has switched on temporarily.
    settings["class-names"] = ui.class_names && !ui.class_names_from_scenario;
    ForLengths(ui, [&](const char* key, float value) { settings[key] = value; });
    settings["opened"] = ui.opened;
    settings["answers"] = ui.answers;
    settings["rules"] = ui.knowledge.rules;
    settings["mistakes"] = ui.knowledge.mistakes;
    settings["reading"] = ui.reading;
    settings["reading-page"] = ui.reading_page;
    settings["links"] = ui.link_base;
    return settings.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

std::vector<std::string> ApplySettings(const std::string& text, UiState& ui) {
    const Json settings = Json::parse(text, nullptr, false);
    if (!settings.is_object()) return {"the settings are not a JSON object; using the defaults"};
    constexpr float kLongest = 10'000;
    std::vector<std::string> complaints;
    const auto take = [&](const char* key, const auto& parse, auto& to) {
        const auto found = settings.find(key);
        if (found == settings.end()) return;
        if (auto value = parse(*found)) {
            to = *std::move(value);
        } else {
            complaints.push_back(std::string("the setting \"") + key +
                                 "\" is invalid and was ignored");
        }
    };
    take("theme", ParsedBy(render::ThemeNamed), ui.theme);
    take("language", ParsedBy(&raft::LanguageOf), ui.language);
    take("size", NumberWithin(0.5F, 3), ui.size_factor);
    take("main-view", ParsedBy(&views::FindViewById), ui.stage_view);
    take("tab", ParsedBy(&views::FindViewById), ui.dock_view);
    take("arrangement", NamedIn(kArrangements), ui.arrangement);
    take("places", Places, ui.places);
    ForFlags(ui, [&](const char* key, bool& value) { take(key, Flag, value); });
    ForLengths(ui,
               [&](const char* key, float& value) { take(key, NumberWithin(0, kLongest), value); });
    take("opened", WordList, ui.opened);
    take("answers", WordList, ui.answers);
    take("rules", WordList, ui.knowledge.rules);
    take("mistakes", WordList, ui.knowledge.mistakes);
    const auto text_of =
        ParsedBy([](std::string_view id) { return std::optional(std::string(id)); });
    take("reading", text_of, ui.reading);
    take("links", text_of, ui.link_base);
    const auto page = [](const Json& value) {
        return value.is_number_unsigned() ? std::optional(value.get<std::size_t>()) : std::nullopt;
    };
    take("reading-page", page, ui.reading_page);
    return complaints;
}

SettingsFile::SettingsFile(std::string path) : path_(std::move(path)) {}

bool SettingsFile::Load(UiState& ui) {
    std::error_code error;
    if (path_.empty() || !std::filesystem::exists(path_, error)) {
        saved_ = SettingsText(ui);
        return false;
    }
    const auto read = ReadWholeFile(path_);
    const std::string text = read.ok() ? read.value() : "";
    if (Json::accept(text)) {
        for (const std::string& complaint : ApplySettings(text, ui)) LogWarning(complaint);
        saved_ = SettingsText(ui);
        return true;
    }
    saved_ = SettingsText(ui);
    const std::string aside =
        (std::filesystem::path(path_).parent_path() / "settings-damaged.json").string();
    std::filesystem::rename(path_, aside, error);
    LogWarning(path_ + " is not valid JSON; using the default settings" +
               (error ? "" : "; the file was renamed to " + aside));
    return false;
}

bool SettingsFile::has_unsaved_changes(const UiState& ui) const {
    return !path_.empty() && (!saving_.done() || SettingsText(ui) != saved_);
}

void SettingsFile::Follow(const UiState& ui, raft::sim::Micros elapsed) {
    if (saving_.Due(elapsed) && has_unsaved_changes(ui)) Begin(ui);
}

void SettingsFile::Flush(const UiState& ui) {
    saving_.Finish();
    if (has_unsaved_changes(ui)) Begin(ui);
    saving_.Finish();
}

void SettingsFile::Begin(const UiState& ui) {
    saved_ = SettingsText(ui);
    saving_.Begin([path = path_, text = saved_] {
        std::error_code error;
        std::filesystem::create_directories(std::filesystem::path(path).parent_path(), error);
        return WriteFileAtomically(path, text);
    });
}

}  // namespace app::session
