// Draws the menu of a server, link, message, event or the cluster, and its variant in lessons.
#include "render/actions/context_menu.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "imgui_internal.h"
#include "raft/course/lessons/requested_action.h"
#include "raft/sim/commands/client_commands.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/message_commands.h"
#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/script/command_table.h"
#include "render/actions/actions.h"
#include "render/actions/cluster_actions.h"
#include "render/picture/parts/cluster_display.h"
#include "render/picture/picture.h"
#include "render/picture/ring/ring_scene.h"
#include "render/state/view_kinds.h"

namespace render::views {

namespace {

namespace sim = raft::sim;
using raft::NodeId;

constexpr const char* kMenuId = "###menu";
// Sizes in unscaled pixels.
constexpr float kMenuRowHeight = 30;
constexpr float kMenuCheckColumnWidth = 24;  // The column of check marks.
constexpr Vec2 kMenuChipSize{60, 40};

struct MenuState {
    Submenu initial_submenu = Submenu::kMain;
    MenuPlace place{};
    std::size_t selected_row = kNoRow;   // Selected with the arrow keys.
    std::optional<Slot> focused_chip{};  // The server that Tab has reached, instead of a row.
    std::vector<MenuRow> first_rows{};   // Those that the submenu had when it opened.
    std::size_t lesson_page = 0;         // `Narration::page` when the menu opened.
};

// ---- Layout ----

TextStyle MenuLabelStyle(const Theme& theme, const MenuRow& row) {
    if (!row.disabled_reason.empty()) return {theme.text_muted, theme.font_size.body};
    return {row.is_requested ? theme.accent : theme.text, theme.font_size.body,
            FontKind::kSemiBold};
}

// The distance from the row's left edge to its text.
float MenuIndent(const Theme& theme, const MenuRow& row) {
    return theme.spacing.small + (row.checked ? kMenuCheckColumnWidth * theme.scale : 0);
}

// The space above and below a one-line row, so that a finger can hit it.
float MenuRowPadding(const View& view) {
    return view.ui.is_touch_input && view.HasSimplePicture() ? 5 * view.theme.scale : 0;
}

std::size_t ChipsPerRow(const Theme& theme, float width) {
    return static_cast<std::size_t>(std::max(width / (kMenuChipSize.x * theme.scale), 1.0F));
}

float PickerHeight(const Theme& theme, const Menu& menu, float width) {
    if (menu.picker_server_count == 0) return 0;
    const std::size_t rows = (menu.picker_server_count - 1) / ChipsPerRow(theme, width) + 1;
    return (kMenuRowHeight + kMenuChipSize.y * static_cast<float>(rows)) * theme.scale;
}

float MenuTitleHeight(const Theme& theme) {
    return theme.font_size.small + theme.spacing.small;
}

float MenuHintHeight(const View& view, const Menu& menu, float width) {
    if (menu.hint.empty()) return 0;
    const Theme& theme = view.theme;
    return theme.spacing.small + WrappedHeight(view, view.Say(menu.hint), FontKind::kRegular,
                                               theme.font_size.small,
                                               width - 2 * theme.spacing.small);
}

// Returns the size of the content. The width is what the rows need, within the screen.
Vec2 MenuSize(const View& view, const Menu& menu) {
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    const bool is_wide =
        menu.picker_server_count > 0 ||
        std::ranges::any_of(menu.rows, [](auto& row) { return !row.note.empty(); });
    float width = (is_wide ? 430 : 180) * theme.scale;
    for (const MenuRow& row : menu.rows) {
        // The rows around a picker change with the choice and the cluster, but the menu must not.
        if (menu.picker_server_count > 0) break;
        const float label_width = canvas.MeasureText(row.label, MenuLabelStyle(theme, row)).x;
        const float reason_width =
            canvas.MeasureText(view.Say(row.disabled_reason), {{}, theme.font_size.tiny}).x;
        width = std::max(width,
                         MenuIndent(theme, row) + label_width + theme.spacing.huge + reason_width);
    }
    width = std::min(width, ImGui::GetIO().DisplaySize.x - 3 * theme.spacing.large);
    if (menu.picker_server_count > 0)
        width = std::min(width, AreaBesideCluster(view).width() - 2 * theme.spacing.large);
    float height = MenuTitleHeight(theme) + PickerHeight(theme, menu, width) +
                   MenuHintHeight(view, menu, width);
    for (const MenuRow& row : menu.rows) {
        height += MenuRowHeight(view, row, width) + (row.has_separator ? theme.spacing.small : 0);
    }
    return {width, height};
}

// Returns the window for content of `size`, as close to `at` as the screen allows. In a lesson it
// stays on the illustration, so that the task remains visible.
Rect MenuBox(const View& view, Vec2 size, Vec2 at) {
    const float margin = view.theme.spacing.tight;
    const Vec2 screen = FromImgui(ImGui::GetIO().DisplaySize) - Vec2{margin, margin};
    const Vec2 limit =
        view.HasSimplePicture() ? view.ViewState<LessonLayout>().illustration_area.max : screen;
    size = size + FromImgui(ImGui::GetStyle().WindowPadding) * 2 + Vec2{1, 2};
    if (size.y > screen.y - margin)
        size = {size.x + ImGui::GetStyle().ScrollbarSize, screen.y - margin};
    at = {std::max(std::min(at.x, limit.x - size.x), margin),
          std::max(std::min(at.y, limit.y - size.y), margin)};
    return {at, at + size};
}

// Returns the next `height` pixels of the menu, and moves ImGui's cursor below them.
Rect TakeMenuSpace(float width, float height) {
    const Vec2 corner = FromImgui(ImGui::GetCursorScreenPos());
    ImGui::Dummy({width, height});
    return {corner, corner + Vec2{width, height}};
}

// ---- Drawing and input ----

void DrawMenuHeading(const View& view, const std::string& text, const Rect& box) {
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    DrawEllipsized(canvas, {box.min.x + theme.spacing.small, box.center().y}, text,
                   {theme.text_muted, theme.font_size.small, FontKind::kSemiBold},
                   box.width() - theme.spacing.small);
}

// Marks the button that Enter would press.
void OutlineFocus(const View& view, const Rect& button) {
    const Theme& theme = view.theme;
    WindowCanvas(view).StrokeRect(button, theme.corner_radius, {theme.text, theme.normal_stroke});
}

// Marks the picked servers in the picture, and returns the one that has just been clicked there.
std::optional<Slot> PickInPicture(const View& view, const std::vector<NodeId>& picked_servers) {
    if (view.screen() != Screen::kRun || !Shows(view.ui, ViewById("ring"))) return std::nullopt;
    const Theme& theme = view.theme;
    const RingLayout& ring = LastRingLayout(view.ui.script_view_state);
    const ImRect menu = ImGui::GetCurrentWindow()->Rect();
    const Vec2 pointer = FromImgui(ImGui::GetMousePos());
    ImguiCanvas canvas(*ImGui::GetForegroundDrawList(), view.fonts);
    std::optional<Slot> clicked_slot;
    for (Slot slot = 0; slot < ring.node_centers.size(); ++slot) {
        const Vec2 center = ring.node_centers[slot];
        const Vec2 box_center = center + Vec2{-0.8F, -0.8F} * ring.node_radius;
        if (!menu.Contains(ToImgui(box_center))) {
            canvas.Disc(box_center, 13 * theme.scale, theme.panel_fill);
            DrawCheckBox(canvas, theme, box_center,
                         std::ranges::binary_search(picked_servers, NodeAt(slot)));
        }
        if (menu.Contains(ToImgui(pointer)) || Distance(pointer, center) > 1.3F * ring.node_radius)
            continue;
        // While an item is hovered, a click neither closes the menu nor reaches the picture.
        ImGui::SetHoveredID(ImGui::GetID("###pick-in-picture"));
        ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
        if (ImGui::IsMouseClicked(ImGuiMouseButton_Left)) clicked_slot = slot;
    }
    return clicked_slot;
}

// Draws one toggle for each server, which its digit also operates, or Enter and Space after Tab.
void DrawServerPicker(const View& view, const Menu& menu, MenuState& state, float width) {
    const Theme& theme = view.theme;
    const Rect picker_area = TakeMenuSpace(width, PickerHeight(theme, menu, width));
    const Vec2 first_corner =
        picker_area.min + Vec2{theme.spacing.small, kMenuRowHeight * theme.scale};
    DrawMenuHeading(view, view.Say(menu.picker_prompt),
                    {picker_area.min, {picker_area.max.x, first_corner.y}});
    const std::size_t columns = ChipsPerRow(theme, width);
    const Vec2 pitch = kMenuChipSize * theme.scale;
    std::vector<NodeId>& picked_servers = state.place.picked_servers;
    const std::optional<Slot> clicked_slot = PickInPicture(view, picked_servers);
    ImguiCanvas canvas = WindowCanvas(view);
    for (Slot slot = 0; slot < menu.picker_server_count; ++slot) {
        const NodeId id = NodeAt(slot);
        const std::size_t row_index = slot / columns;
        const Vec2 corner = first_corner + Vec2{pitch.x * static_cast<float>(slot % columns),
                                                pitch.y * static_cast<float>(row_index)};
        const Rect chip{corner, corner + pitch - Vec2{theme.spacing.small, theme.spacing.tight}};
        const bool is_picked = std::ranges::binary_search(picked_servers, id);
        const bool clicked = TextButton(view, ("###pick-" + raft::PrintServer(id)).c_str(),
                                        view.translator.Server(id), chip, {.is_on = is_picked});
        if (is_picked) {
            DrawIcon(canvas, Icon::kCheck, chip.min + Vec2{8, 8} * theme.scale, 8 * theme.scale,
                     theme.accent);
        }
        const auto digit = static_cast<ImGuiKey>(ImGuiKey_1 + static_cast<int>(slot));
        const bool is_focused = state.focused_chip == slot;
        if (is_focused) OutlineFocus(view, chip);
        const bool is_toggled =
            is_focused && (EnterPressed() || ImGui::IsKeyPressed(ImGuiKey_Space, false));
        if (!is_toggled && !clicked && clicked_slot != slot &&
            !(slot < 9 && ImGui::IsKeyPressed(digit, false)))
            continue;
        if (std::erase(picked_servers, id) == 0)
            picked_servers.insert(std::ranges::lower_bound(picked_servers, id), id);
        if (!is_toggled) state.selected_row = menu.picker_row_index;
    }
    ImGui::SetCursorScreenPos({picker_area.min.x, picker_area.max.y});
}

void GoToSubmenu(const View& view, MenuState& state, Submenu submenu) {
    state.place = {submenu, InitialPicks(view.cluster, submenu)};
    state.first_rows.clear();
    state.focused_chip.reset();
    // The shortcut followed by Enter isolates the selected server, or else the leader.
    const std::size_t preset_row =
        ServerAt(view.cluster, view.ui.picture.selected_target) != nullptr ? 1 : 0;
    state.selected_row = submenu == Submenu::kPartition ? preset_row : kNoRow;
    if (state.selected_row == kNoRow && view.ui.keyboard_focus.current() != 0)
        state.selected_row = 0;
}

void ActivateMenuRow(const View& view, MenuState& state, const MenuRow& row) {
    // A narrow menu cuts the reason off, so repeat it in full.
    view.ui.toast_text = view.Say(row.disabled_reason);
    if (!row.disabled_reason.empty()) return;
    // Choosing another method keeps the servers that were picked.
    if (row.submenu && row.is_radio_button) {
        state.place.submenu = *row.submenu;
        return;
    }
    if (row.submenu) return GoToSubmenu(view, state, *row.submenu);
    PerformMenuRow(view, row);
    ImGui::CloseCurrentPopup();
}

// Gives `menu` the rows that it had when it opened, so that none moves while the cluster runs.
// Those that it has lost since are disabled.
void KeepFirstRows(MenuState& state, Menu& menu) {
    if (state.first_rows.empty()) state.first_rows = menu.rows;
    const std::vector<MenuRow> current_rows = std::exchange(menu.rows, state.first_rows);
    for (MenuRow& row : menu.rows) {
        const auto current = std::ranges::find(current_rows, row.label, &MenuRow::label);
        if (current != current_rows.end()) row.intent = current->intent;
        row.disabled_reason =
            current != current_rows.end() ? current->disabled_reason : _("No longer possible.");
    }
}

// Returns whether the user has turned to something outside the menu. The click or key then still
// takes effect, so that selecting a server does not cost the next action an extra step.
bool LeavesMenu(const Menu& menu, const MenuState& state, const Rect& box) {
    if (ImGui::IsMouseClicked(ImGuiMouseButton_Left)) {
        return !box.Contains(FromImgui(ImGui::GetMousePos())) &&
               ImGui::GetHoveredID() != ImGui::GetID("###pick-in-picture");
    }
    if (state.focused_chip && ImGui::IsKeyPressed(ImGuiKey_Space, false)) return false;
    const auto pressed = [](int first, int last) {
        while (first <= last && !ImGui::IsKeyPressed(static_cast<ImGuiKey>(first), false)) ++first;
        return first <= last;
    };
    return pressed(ImGuiKey_A, ImGuiKey_F12) ||
           pressed(ImGuiKey_Apostrophe, ImGuiKey_RightBracket) ||
           pressed(ImGuiKey_LeftArrow, ImGuiKey_RightArrow) ||
           pressed(ImGuiKey_PageUp, ImGuiKey_Space) ||
           (menu.picker_server_count == 0 && pressed(ImGuiKey_0, ImGuiKey_9));
}

// Moves to the next or the previous of the rows and the picker's servers, in the order drawn.
void TabThroughMenu(const Menu& menu, MenuState& state, bool backward) {
    using Stop = std::pair<std::size_t, std::optional<Slot>>;
    std::vector<Stop> stops;
    for (std::size_t row = 0; row < menu.rows.size(); ++row) {
        for (Slot slot = 0; row == menu.picker_row_index && slot < menu.picker_server_count; ++slot)
            stops.emplace_back(kNoRow, slot);
        stops.emplace_back(row, std::nullopt);
    }
    if (backward) std::ranges::reverse(stops);
    auto stop = std::ranges::find(stops, Stop{state.selected_row, state.focused_chip});
    if (stop == stops.end() || ++stop == stops.end()) stop = stops.begin();
    state.selected_row = stop->first;
    state.focused_chip = stop->second;
}

void DrawMenuContent(const View& view, const Menu& menu, MenuState& state, float width) {
    DrawMenuHeading(view, menu.title, TakeMenuSpace(width, MenuTitleHeight(view.theme)));
    // The Enter that opened the menu from the palette must not also activate a row.
    const bool enter_pressed =
        !ImGui::IsWindowAppearing() && ImGui::IsKeyPressed(ImGuiKey_Enter, false);
    NavigateRows(state.selected_row, menu.rows.size());
    if (state.selected_row != kNoRow) state.focused_chip.reset();
    if (ImGui::IsKeyPressed(ImGuiKey_Tab)) TabThroughMenu(menu, state, ImGui::GetIO().KeyShift);
    const MenuRow* activated_row = nullptr;
    for (std::size_t i = 0; i < menu.rows.size(); ++i) {
        if (menu.picker_server_count > 0 && i == menu.picker_row_index)
            DrawServerPicker(view, menu, state, width);
        const bool is_selected = state.selected_row == i;
        if (DrawMenuRow(view, menu.rows[i], is_selected, width) || (is_selected && enter_pressed))
            activated_row = &menu.rows[i];
    }
    if (!menu.hint.empty()) {
        const Theme& theme = view.theme;
        const Rect box = TakeMenuSpace(width, MenuHintHeight(view, menu, width));
        DrawWrappedText(view, box.min + Vec2{theme.spacing.small, theme.spacing.small},
                        view.Say(menu.hint), FontKind::kRegular, theme.font_size.small,
                        theme.text_muted, width - 2 * theme.spacing.small);
    }
    if (activated_row != nullptr) ActivateMenuRow(view, state, *activated_row);
}

// ---- In a lesson ----

// Returns whether a lesson offers `row`: in a task, what that allows, and elsewhere the basics.
bool IsForLesson(const MenuRow& row, const Narration& narration) {
    const auto* const command = row.intent.As<sim::Command>();
    if (row.submenu || command == nullptr) return false;
    // A task may depend on why a membership change is refused, so that row stays, with its reason.
    if (!row.disabled_reason.empty() && !command->Is<sim::ChangeMembers>()) return false;
    // Only the plainest form of each command is offered.
    const auto* const crash = command->As<sim::Crash>();
    const auto* const cut = command->As<sim::Cut>();
    const auto* const read = command->As<sim::GetValue>();
    if ((crash != nullptr && (crash->stage || crash->torn)) ||
        (cut != nullptr && (cut->one_way || cut->client != raft::ClientId{})) ||
        (read != nullptr && read->mode != raft::ReadMode::kReadIndex))
        return std::ranges::count(narration.solution, *command) > 0;
    if (narration.state == Narration::State::kTask)
        return narration.TaskAllows(CommandSpecOf(*command).keyword);
    // `PutRequestedRowFirst` takes its label from this row.
    if (narration.requested_action &&
        &narration.requested_action->command.type() == &command->type())
        return true;
    return command->Is<sim::Crash, sim::Restart, sim::Resume, sim::FireTimeout, sim::Cut, sim::Heal,
                       sim::Isolate, sim::Drop, sim::Deliver>() ||
           (narration.kind != RunKind::kInset &&
            command->Is<sim::ClientCommand, sim::GetValue, sim::Release>());
}

// Adds rows for single links of server `id`, if the solution needs them. A link across a partition
// is not drawn, and the others are hard to hit with a finger.
void AddSingleLinkRows(const View& view, NodeId id, Menu& menu) {
    const auto& solution = view.app_state.narration.solution;
    const bool solution_cuts_link = std::ranges::any_of(solution, &sim::Command::Is<sim::Cut>);
    const bool solution_heals_link = std::ranges::any_of(solution, [](const sim::Command& command) {
        return command.Is<sim::Heal>() && command.As<sim::Heal>()->link;
    });
    const sim::Network& network = view.cluster.network();
    for (const sim::Server& other : view.cluster.servers()) {
        const bool is_cut = network.IsCut(id, other.id()) || network.IsCut(other.id(), id);
        if (other.id() == id || !(is_cut ? solution_heals_link : solution_cuts_link)) continue;
        const sim::Cut link{id, other.id()};
        menu.rows.push_back(
            {.label = view.translator.Say(
                 is_cut ? _("Heal the link to {server}") : _("Cut the link to {server}"),
                 {{"server", view.translator.Server(other.id())}}),
             .intent = is_cut ? sim::Command(sim::Heal{link}) : sim::Command(link)});
    }
}

// Returns whether the label of a row for `command` describes `requested`, which it would perform.
bool HasSameValues(const sim::Command& command, const sim::Command& requested) {
    if (const auto* const read = requested.As<sim::GetValue>()) {
        const sim::GetValue& own = *command.As<sim::GetValue>();
        return own.key == read->key && own.mode == read->mode;
    }
    return command == requested || raft::course::IsDeterminedByTargets(requested);
}

// Replaces the rows that would perform the page's action by one, at the top, with its own values.
void PutRequestedRowFirst(const View& view, const Target& target, Menu& menu) {
    const Narration::RequestedAction* const action = view.subject.requested_action;
    if (action == nullptr) return;
    const sim::Command& requested = action->command;
    // The prompt has the values that no row has.
    MenuRow first{
        .label = view.translator.Say(action->prompt), .intent = requested, .is_requested = true};
    const std::size_t match_count = std::erase_if(menu.rows, [&](const MenuRow& row) {
        const auto* const command = row.intent.As<sim::Command>();
        if (command == nullptr || !raft::course::IsSameAction(*command, requested, view.cluster))
            return false;
        if (HasSameValues(*command, requested)) first.label = row.label;
        return true;
    });
    const auto* const write = requested.As<sim::ClientCommand>();
    if (write != nullptr && write->operation.kind == raft::Operation::Kind::kPut)
        first.label = ProposeLabel(view, *write);
    if (match_count > 0 || IsActionTarget(view, target))
        menu.rows.insert(menu.rows.begin(), std::move(first));
}

// Delivers the message whose menu is about to open, if the page asks for that or offers nothing
// else. Returns whether it did.
bool DeliversAtOnce(const View& view) {
    Target& target = view.ui.picture.menu_target;
    if (target.kind != TargetKind::kMessage || !view.InLessonOrSlide()) return false;
    const std::vector<MenuRow> rows = LessonMenuOf(view, target).rows;
    if (rows.empty() || !(rows.front().is_requested || rows.size() == 1) ||
        !rows.front().intent.As<sim::Command>()->Is<sim::Deliver>())
        return false;
    PerformMenuRow(view, rows.front());
    target = {};
    return true;
}

}  // namespace

float MenuRowHeight(const View& view, const MenuRow& row, float width) {
    const Theme& theme = view.theme;
    const float height = kMenuRowHeight * theme.scale;
    if (row.is_main_button) return DialogButtonsHeight(theme);
    if (row.note.empty()) return height + MenuRowPadding(view) * 2;
    return height + WrappedHeight(view, view.translator.Say(row.note), FontKind::kRegular,
                                  theme.font_size.small,
                                  width - MenuIndent(theme, row) - theme.spacing.small);
}

bool DrawDialogRow(const View& view, const MenuRow& row, bool is_selected) {
    const bool clicked = DrawMenuRow(view, row, is_selected, ImGui::GetContentRegionAvail().x);
    const Rect box{FromImgui(ImGui::GetItemRectMin()), FromImgui(ImGui::GetItemRectMax())};
    return AddTabStop(row.label.c_str(), box).activated || clicked;
}

void DrawMenuSeparator(const View& view, float width) {
    const Rect gap = TakeMenuSpace(width, view.theme.spacing.small);
    WindowCanvas(view).FillRect({{gap.min.x, gap.center().y}, {gap.max.x, gap.center().y + 1}}, 0,
                                view.theme.border);
}

bool DrawMenuRow(const View& view, const MenuRow& row, bool is_selected, float width) {
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    if (row.has_separator) DrawMenuSeparator(view, width);
    const Vec2 corner = FromImgui(ImGui::GetCursorScreenPos());
    const Rect box{corner, corner + Vec2{width, MenuRowHeight(view, row, width)}};
    if (row.is_main_button) {
        // A disabled button says why instead of what it does.
        const bool enabled = row.disabled_reason.empty();
        const std::string text =
            Ellipsize(canvas, enabled ? row.label : view.Say(row.disabled_reason),
                      {{}, theme.font_size.small, FontKind::kSemiBold}, width);
        const Rect button{corner + Vec2{0, theme.spacing.small}, box.max};
        const bool is_pressed =
            TextButton(view, row.label.c_str(), text, button, {.primary = enabled});
        if (is_selected) OutlineFocus(view, button);
        return is_pressed;
    }
    const bool clicked = ImGui::InvisibleButton(row.label.c_str(), {width, box.height()});
    if (is_selected && !ImGui::IsItemVisible()) ImGui::SetScrollHereY();
    if ((ImGui::IsItemHovered() && row.disabled_reason.empty()) || is_selected) {
        DrawRowHighlight(canvas, theme, box, theme.corner_radius_small, is_selected);
    }
    if (row.is_requested) {
        canvas.StrokeRect(box.Inset(theme.thin_stroke), theme.corner_radius_small,
                          {theme.accent, theme.normal_stroke});
    }
    const Vec2 at =
        corner + Vec2{MenuIndent(theme, row),
                      row.note.empty() ? box.height() / 2 : kMenuRowHeight * theme.scale / 2};
    const float right = box.max.x - theme.spacing.small;
    if (row.checked) {
        (row.is_radio_button ? DrawRadioButton : DrawCheckBox)(
            canvas, theme, at - Vec2{16 * theme.scale, 0}, *row.checked);
    }
    const TextStyle label_style = MenuLabelStyle(theme, row);
    DrawEllipsized(canvas, at, row.label, label_style, right - at.x);
    const float available_width =
        right - at.x - canvas.MeasureText(row.label, label_style).x - theme.spacing.small;
    // The reason why it is disabled takes the place of its key, unless the note states that.
    const std::string remark =
        row.disabled_reason.empty() || row.note == raft::LocalizedText(row.disabled_reason)
            ? row.shortcut
            : view.Say(row.disabled_reason);
    if (available_width > theme.spacing.huge) {
        DrawEllipsized(canvas, {right, at.y}, remark,
                       {theme.text_muted, theme.font_size.tiny, FontKind::kRegular, Align::kRight},
                       available_width);
    }
    DrawWrappedText(view, at + Vec2{0, theme.font_size.body * 0.6F}, view.translator.Say(row.note),
                    FontKind::kRegular, theme.font_size.small, theme.text_muted, right - at.x);
    return clicked;
}

Menu LessonMenuOf(const View& view, const Target& target) {
    Menu menu = MenuOf(view, target, {.submenu = Submenu::kAll});
    std::erase_if(menu.rows,
                  [&](const MenuRow& row) { return !IsForLesson(row, view.app_state.narration); });
    for (MenuRow& row : menu.rows) row.has_separator = false;
    if (const sim::Server* const server = ServerAt(view.cluster, target))
        AddSingleLinkRows(view, server->id(), menu);
    PutRequestedRowFirst(view, target, menu);
    return menu;
}

void PerformMenuRow(const View& view, const MenuRow& row) {
    for (const sim::Command& prerequisite : row.prerequisite_commands) view.Do(prerequisite);
    const auto* const command = row.intent.As<sim::Command>();
    if (command != nullptr) {
        DoClusterCommand(view, *command);
    } else {
        view.PostIntent(row.intent);
    }
}

void DrawMenu(const View& view) {
    UiState& ui = view.ui;
    auto& state = view.ViewState<MenuState>();
    if (ui.picture.menu_target.kind == TargetKind::kNone) {
        ui.picture.menu_popup_opened = false;
        return;
    }
    if (!ui.picture.menu_popup_opened && DeliversAtOnce(view)) return;
    auto& request = view.ViewState<ClusterMenuRequest>();
    if (!ui.picture.menu_popup_opened) {
        state.initial_submenu = std::exchange(request.submenu, Submenu::kMain);
        GoToSubmenu(view, state, state.initial_submenu);
        state.lesson_page = view.app_state.narration.page;
        ImGui::OpenPopup(kMenuId);
        ui.picture.menu_popup_opened = true;
        // Otherwise the message would arrive before the user has chosen.
        const bool message_is_moving =
            ui.picture.menu_target.kind == TargetKind::kMessage && view.app_state.playing;
        if (message_is_moving &&
            (!view.HasSimplePicture() || view.app_state.narration.has_left_page()))
            view.PostIntent(Pause{});
    }
    const bool is_lesson_menu = view.HasSimplePicture() && state.place.submenu == Submenu::kMain;
    Menu menu = is_lesson_menu ? LessonMenuOf(view, ui.picture.menu_target)
                               : MenuOf(view, ui.picture.menu_target, state.place);
    if (!view.HasSimplePicture() && !menu.rows.empty() &&
        ui.picture.menu_target.kind != TargetKind::kRing)
        KeepFirstRows(state, menu);
    const Vec2 size = MenuSize(view, menu);
    if (menu.picker_server_count > 0)
        ui.picture.menu_position = AreaBesideCluster(view).Inset(view.theme.spacing.tight).min;
    const Rect box = MenuBox(view, size, ui.picture.menu_position);
    ImGui::SetNextWindowPos(ToImgui(box.min));
    ImGui::SetNextWindowSize({box.width(), box.height()});
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {0, 0});
    if (ImGui::BeginPopup(kMenuId, ImGuiWindowFlags_NoMove | ImGuiWindowFlags_NoNav)) {
        if (!menu.rows.empty()) DrawMenuContent(view, menu, state, size.x);
        const bool user_left_menu =
            !view.HasSimplePicture() && !ImGui::IsWindowAppearing() && LeavesMenu(menu, state, box);
        if (user_left_menu && ui.picture.menu_target.kind == TargetKind::kRing)
            request.closed_by_current_click = state.initial_submenu;
        // The target can vanish, and a lesson's task or page can end, while the menu is open.
        const bool is_on_page =
            view.AcceptsActions() && view.app_state.narration.page == state.lesson_page;
        const bool is_obsolete = menu.rows.empty() || (view.HasSimplePicture() && !is_on_page);
        // A clicker has no other way to close it.
        const bool is_clicker_key =
            ImGui::IsKeyPressed(ImGuiKey_PageDown) || ImGui::IsKeyPressed(ImGuiKey_PageUp);
        if (user_left_menu || is_obsolete || is_clicker_key || EscapePressed())
            ImGui::CloseCurrentPopup();
        ImGui::EndPopup();
    }
    ImGui::PopStyleVar();
    // Keep the menu marked as shown in the frame of its Escape or Enter, so that the key does
    // nothing else.
    if (!ImGui::IsPopupOpen(kMenuId) && !EscapePressed() &&
        !ImGui::IsKeyPressed(ImGuiKey_Enter, false)) {
        ui.picture.menu_target = {};
        ui.picture.menu_popup_opened = false;
    }
}

void DrawPointerArrow(Canvas& canvas, const Theme& theme, Vec2 tip, Color color) {
    const std::array corners{tip, tip + Vec2{21, 19} * theme.scale, tip + Vec2{0, 28} * theme.scale,
                             tip};
    canvas.Polygon(std::span(corners).first(3), color);
    canvas.Polyline(corners, {theme.panel_fill, theme.normal_stroke});
}

}  // namespace render::views
