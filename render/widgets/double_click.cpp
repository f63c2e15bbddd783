// Compares what is under the pointer at each click of a double click.
#include "render/widgets/double_click.h"

#include <utility>

#include "imgui_internal.h"

namespace render {

namespace {

// app/web/double_click.js has the same limits. GTK's default time is between those of Dear ImGui
// and Windows. A finger is less precise than a mouse.
constexpr float kDoubleClickSeconds = 0.4F;
constexpr float kMouseSlop = 6;
constexpr float kFingerSlop = 24;

// Returns a value that lasts as long as the ImGui context.
int& StoredAction(const char* name) {
    ImGuiStorage& storage = ImGui::GetCurrentContext()->CurrentWindowStack[0].Window->StateStorage;
    return *storage.GetIntRef(ImHashStr(name));
}

// Returns the action that was under the pointer in the previous frame, or 0 if it has no name.
int TakeHoveredAction() {
    if (const int named = std::exchange(StoredAction("hovered"), 0)) return named;
    // A second click selects a word in a text field, and turns another page in a scroll bar.
    const ImGuiContext& context = *ImGui::GetCurrentContext();
    const ImGuiID id = context.HoveredIdPreviousFrame;
    const bool is_scroll_bar =
        context.HoveredWindow != nullptr &&
        id == ImGui::GetWindowScrollbarID(context.HoveredWindow, ImGuiAxis_Y);
    return is_scroll_bar || id == context.InputTextState.ID ? static_cast<int>(id) : 0;
}

}  // namespace

void FilterDoubleClick(int place) {
    ImGuiIO& io = ImGui::GetIO();
    io.MouseDoubleClickTime = kDoubleClickSeconds;
    io.MouseDoubleClickMaxDist =
        io.MouseSource == ImGuiMouseSource_TouchScreen ? kFingerSlop : kMouseSlop;
    const int hovered = TakeHoveredAction();
    // The controls of the frame of the press have said what was pressed.
    if (std::exchange(StoredAction("was pressed"), 0) != 0) StoredAction("pressed") = hovered;
    if (!io.MouseClicked[ImGuiMouseButton_Left]) return;
    if (io.MouseClickedCount[ImGuiMouseButton_Left] == 1) {
        StoredAction("was pressed") = 1;
        StoredAction("place") = place;
    } else if (hovered == 0 || hovered != StoredAction("pressed") ||
               place != StoredAction("place")) {
        // A button that is not down has no release either.
        io.MouseDown[ImGuiMouseButton_Left] = io.MouseClicked[ImGuiMouseButton_Left] = false;
        io.MouseDownDuration[ImGuiMouseButton_Left] = -1;
        io.MouseClickedCount[ImGuiMouseButton_Left] = 0;
    }
}

void NameAction(std::string_view label) {
    if (!ImGui::IsItemHovered()) return;
    int& action = StoredAction("hovered");
    const ImGuiID seed = ImGui::GetItemID() + static_cast<ImGuiID>(action);
    action = static_cast<int>(ImHashData(label.data(), label.size(), seed));
}

}  // namespace render
