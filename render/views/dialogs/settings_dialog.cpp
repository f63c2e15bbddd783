// The settings dialog: rows of option buttons, operated by mouse or arrow keys.
#include <algorithm>
#include <cmath>
#include <functional>
#include <string>
#include <vector>

#include "render/views/views.h"

namespace render::views {

namespace {

constexpr float kSettingsRow = 40;

// One option button: its label, its state and its click handler.
struct Choice {
    raft::LocalizedText name;
    bool on = false;
    std::function<void()> choose{};
};

struct Setting {
    MsgId name;
    std::vector<Choice> choices{};
};

// The button selected with the arrow keys.
struct SettingsPlace {
    std::size_t row = 0;
    std::size_t choice = 0;
};

std::vector<Setting> SettingsOf(UiState& ui) {
    const auto pick = [](const MsgId& name, auto& what, auto value) {
        return Choice{name, what == value, [=, &what] { what = value; }};
    };
    const auto turn = [](const MsgId& name, bool& what) {
        return Choice{name, what, [&what] { what = !what; }};
    };
    std::vector<Choice> languages;
    for (std::size_t i = 0; i < raft::Languages().size(); ++i) {
        const auto language = static_cast<Language>(i);
        languages.push_back(
            {raft::LocalizedText(std::string(raft::sim::kLanguageName.In(language))),
             ui.language == language, [=, &ui] { ui.language = language; }});
    }
    std::vector<Choice> sizes;
    for (const int percent : {100, 125, 150, 200, 300}) {
        const float size = static_cast<float>(percent) / 100;
        sizes.push_back({raft::LocalizedText(std::to_string(percent) + "%"),
                         std::abs(ui.size_factor - size) < 0.04F,
                         [=, &ui] { ui.size_factor = size; }});
    }
    return {
        {_("Language"), languages},
        {_("Server names"),
         {pick(_("S1, S2, …"), ui.class_names, false), pick(_("Classroom"), ui.class_names, true)}},
        {_("Theme"),
         {pick(_("Light"), ui.theme, ThemeKind::kLight),
          pick(_("Dark"), ui.theme, ThemeKind::kDark),
          pick(_("Projector"), ui.theme, ThemeKind::kProjector)}},
        {_("Size"), sizes},
        {_("Animation"),
         {pick(_("Full"), ui.reduced_motion, false), pick(_("Reduced"), ui.reduced_motion, true)}},
        {_("Show"), {turn(_("Pointer trail"), ui.trail_open)}},
        {_("On startup"),
         {pick(_("Start page"), ui.show_start_page, true),
          pick(_("Last session"), ui.show_start_page, false)}},
    };
}

// Draws the setting's buttons from `at`, wrapping at `right`. Returns their height.
float DrawChoices(const View& view, const Setting& setting, std::size_t row, Vec2 at, float right) {
    const Theme& theme = view.theme;
    auto& position = view.ViewState<SettingsPlace>();
    ImguiCanvas canvas = WindowCanvas(view);
    const float height = 28 * theme.scale;
    const Vec2 first = at;
    for (std::size_t i = 0; i < setting.choices.size(); ++i) {
        const Choice& choice = setting.choices[i];
        const std::string name = choice.name.In(view.ui.language);
        const float width =
            canvas.MeasureText(name, {theme.ink, theme.type.small, FontKind::kSemiBold}).x +
            2 * theme.space.medium;
        if (at.x > first.x && at.x + width > right) {
            at = {first.x, at.y + height + theme.space.tight};
        }
        const Rect box{at, at + Vec2{width, height}};
        ImGui::PushID(("setting " + std::to_string(row * 16 + i)).c_str());
        if (TextButton(view, "###choice", name, box, {.on = choice.on})) {
            position = {row, i};
            choice.choose();
        }
        ImGui::PopID();
        if (position.row == row && position.choice == i) {
            canvas.StrokeRect(box.Inset(-2 * theme.scale), theme.radius,
                              {theme.accent, theme.line});
        }
        at.x += width + theme.space.small;
    }
    return at.y + height - first.y;
}

}  // namespace

void DrawSettingsDialog(const View& view, Vec2 screen) {
    if (!view.ui.settings_open) return;
    const Theme& theme = view.theme;
    const std::vector<Setting> settings = SettingsOf(view.ui);
    const float height = static_cast<float>(settings.size()) * kSettingsRow * theme.scale +
                         theme.type.title + theme.space.medium + 2 * theme.space.large;
    const Vec2 size{std::min(560 * theme.scale, screen.x - 2 * theme.space.large),
                    std::min(height, screen.y - 2 * theme.space.large)};
    bool open = BeginDialog(view, "###settings", screen * 0.5F, {0.5F, 0.5F}, size);
    const bool appearing = ImGui::IsWindowAppearing();
    const Vec2 corner = DrawDialogTitle(view, view.Say(_("Settings")));
    if (DialogCloseButton(view)) open = false;
    if (!appearing) {
        auto& position = view.ViewState<SettingsPlace>();
        NavigateRows(position.row, settings.size());
        const std::vector<Choice>& choices = settings[position.row].choices;
        position.choice = std::min(position.choice, choices.size() - 1);
        NavigateColumns(position.choice, choices.size());
        if (ImGui::IsKeyPressed(ImGuiKey_Enter, false) ||
            ImGui::IsKeyPressed(ImGuiKey_Space, false)) {
            choices[position.choice].choose();
        }
    }
    const Vec2 end = FromImgui(ImGui::GetWindowPos()) + size;
    const Rect body{corner - Vec2{theme.space.tight, 0},
                    end - Vec2{theme.space.small, theme.space.small}};
    BeginPanel("###settings-rows", body, theme.raised, true);
    ImguiCanvas canvas = WindowCanvas(view);
    const float width = ImGui::GetContentRegionAvail().x;
    const float first = ImGui::GetCursorScreenPos().y;
    const float label = 120 * theme.scale;
    Vec2 at = FromImgui(ImGui::GetCursorScreenPos()) + Vec2{theme.space.tight, 4 * theme.scale};
    const float right = at.x + width - theme.space.small;
    for (std::size_t i = 0; i < settings.size(); ++i) {
        DrawEllipsized(canvas, at + Vec2{0, 14 * theme.scale}, view.Say(settings[i].name),
                       {theme.ink_soft, theme.type.small, FontKind::kSemiBold},
                       label - 8 * theme.scale);
        at.y += DrawChoices(view, settings[i], i, at + Vec2{label, 0}, right) + 12 * theme.scale;
    }
    ImGui::SetCursorScreenPos({body.min.x, first});
    ImGui::Dummy({1, at.y - first});
    EndPanel();
    EndDialog();
    if (!open) view.ui.settings_open = false;
}

}  // namespace render::views
