// Finds monitors and places windows, with what each window system tells GLFW.
#include "app/desktop/monitors.h"

// Stop GLFW from including its own OpenGL header.
#define GLFW_INCLUDE_NONE
#include <GLFW/glfw3.h>
#include <algorithm>
#include <span>
#include <string_view>

#include "app/os/system.h"

namespace app::desktop {

namespace {

std::span<GLFWmonitor*> Monitors() {
    int count = 0;
    GLFWmonitor** monitors = glfwGetMonitors(&count);
    return {monitors, static_cast<std::size_t>(count)};
}

// Returns an empty area if the monitor has no video mode.
Area MonitorArea(GLFWmonitor* monitor) {
    const GLFWvidmode* mode = glfwGetVideoMode(monitor);
    if (mode == nullptr) return {};
    Area area{0, 0, mode->width, mode->height};
    glfwGetMonitorPos(monitor, &area.x, &area.y);
    return area;
}

bool AreMirrored(const Area& a, const Area& b) {
    if (!IsWayland()) return Overlap(a, b) > 0;
    const bool has_positions =
        Environment("XDG_CURRENT_DESKTOP").find("GNOME") != std::string::npos;
    return has_positions && a.x == b.x && a.y == b.y;
}

float MonitorScale(GLFWmonitor* monitor) {
    float scale = 1;
    glfwGetMonitorContentScale(monitor, &scale, nullptr);
    return scale > 0 ? scale : 1;
}

// Returns the size of the largest window that leaves room for its frame and title bar.
render::Vec2 RoomOn(const Area& screen) {
    return {0.95F * static_cast<float>(screen.width), 0.9F * static_cast<float>(screen.height)};
}

Area AreaWithin(render::Vec2 size, render::Vec2 room) {
    return {0, 0, static_cast<int>(std::min(size.x, room.x)),
            static_cast<int>(std::min(size.y, room.y))};
}

// The window may open on any monitor, and a monitor's scale is rounded up: 2 stands for anything
// from 125% to 200%. So a window that may not fit is maximized, which the compositor gets right.
WindowPlace PlaceUnderWayland(render::Vec2 size, bool is_users_size) {
    render::Vec2 safe_size = size;
    bool may_fit = false;
    for (GLFWmonitor* const monitor : Monitors()) {
        const Area screen = MonitorArea(monitor);
        if (screen.width <= 0 || screen.height <= 0) continue;
        const render::Vec2 room = RoomOn(screen) * (1 / MonitorScale(monitor));
        safe_size = {std::min(safe_size.x, room.x), std::min(safe_size.y, room.y)};
        const render::Vec2 fewest_pixels = size * std::max(MonitorScale(monitor) - 0.75F, 1.0F);
        may_fit |= fewest_pixels.x <= static_cast<float>(screen.width) &&
                   fewest_pixels.y <= static_cast<float>(screen.height);
    }
    if (is_users_size && may_fit) safe_size = size;
    return {AreaWithin(size, safe_size), safe_size.x < size.x || safe_size.y < size.y};
}

}  // namespace

long Overlap(const Area& a, const Area& b) {
    const long width = std::min(a.x + a.width, b.x + b.width) - std::max(a.x, b.x);
    const long height = std::min(a.y + a.height, b.y + b.height) - std::max(a.y, b.y);
    return std::max(width, 0L) * std::max(height, 0L);
}

bool IsWayland() {
    return glfwGetPlatform() == GLFW_PLATFORM_WAYLAND;
}

bool IsWindows() {
    return glfwGetPlatform() == GLFW_PLATFORM_WIN32;
}

WindowPlace FirstWindowPlace(render::Vec2 last_size) {
    constexpr float kLengthMin = 200;
    const bool is_users_size = std::min(last_size.x, last_size.y) >= kLengthMin;
    const render::Vec2 size = is_users_size ? last_size : render::Vec2{1600, 900};
    if (IsWayland()) return PlaceUnderWayland(size, is_users_size);
    GLFWmonitor* const monitor = glfwGetPrimaryMonitor();
    Area screen;
    if (monitor != nullptr)
        glfwGetMonitorWorkarea(monitor, &screen.x, &screen.y, &screen.width, &screen.height);
    if (screen.width <= 0 || screen.height <= 0) return {AreaWithin(size, size)};
    // Screen coordinates are logical pixels on macOS, and physical ones under X11 and Windows.
    const float scale = glfwGetPlatform() == GLFW_PLATFORM_COCOA ? 1 : MonitorScale(monitor);
    Area area = AreaWithin(size * scale, RoomOn(screen));
    area.x = screen.x + (screen.width - area.width) / 2;
    area.y = screen.y + (screen.height - area.height) / 2;
    return {area};
}

Area AreaOf(GLFWwindow* window) {
    Area area;
    if (!IsWayland()) glfwGetWindowPos(window, &area.x, &area.y);
    glfwGetWindowSize(window, &area.width, &area.height);
    return area;
}

bool HasSeveralMonitors() {
    return Monitors().size() > 1;
}

std::string MonitorName(GLFWmonitor* monitor) {
    // Some systems give the model's name, which several monitors can have.
    const std::string name = glfwGetMonitorName(monitor);
    int number = 1;
    for (GLFWmonitor* const other : Monitors()) {
        if (other == monitor) break;
        if (glfwGetMonitorName(other) == name) number += 1;
    }
    return number == 1 && !name.empty() ? name : name + " #" + std::to_string(number);
}

GLFWmonitor* MonitorNamed(const std::string& name) {
    for (GLFWmonitor* const monitor : Monitors()) {
        if (MonitorName(monitor) == name) return monitor;
    }
    return nullptr;
}

GLFWmonitor* MonitorOf(GLFWwindow* window) {
    GLFWmonitor* const filled = glfwGetWindowMonitor(window);
    if (filled != nullptr || IsWayland()) return filled;
    const Area area = AreaOf(window);
    GLFWmonitor* best = glfwGetPrimaryMonitor();
    long largest_overlap = 0;
    for (GLFWmonitor* const monitor : Monitors()) {
        const long overlap = Overlap(area, MonitorArea(monitor));
        if (overlap <= largest_overlap) continue;
        largest_overlap = overlap;
        best = monitor;
    }
    return best;
}

GLFWmonitor* NextMonitor(GLFWmonitor* monitor) {
    if (monitor == nullptr) return nullptr;
    const std::span<GLFWmonitor*> monitors = Monitors();
    const auto index =
        static_cast<std::size_t>(std::ranges::find(monitors, monitor) - monitors.begin());
    for (std::size_t step = 1; step < monitors.size(); ++step) {
        GLFWmonitor* const next = monitors[(index + step) % monitors.size()];
        const Area area = MonitorArea(next);
        if (area.width > 0 && !AreMirrored(area, MonitorArea(monitor))) return next;
    }
    return nullptr;
}

GLFWmonitor* LikelyProjector() {
    GLFWmonitor* found = glfwGetPrimaryMonitor();
    for (GLFWmonitor* const monitor : Monitors()) {
        const std::string_view name = glfwGetMonitorName(monitor);
        // Linux's names for the connectors of built-in panels.
        if (!name.starts_with("eDP") && !name.starts_with("LVDS") && !name.starts_with("DSI"))
            found = monitor;
    }
    return found;
}

void FillMonitor(GLFWwindow* window, GLFWmonitor* monitor) {
    if (monitor == nullptr || glfwGetWindowMonitor(window) == monitor) return;
    const GLFWvidmode* const current_mode = glfwGetVideoMode(monitor);
    if (current_mode == nullptr) return;
    const GLFWvidmode mode = *current_mode;
    // Openbox ignores the requested monitor, and fills the one that the window is on.
    if (glfwGetPlatform() == GLFW_PLATFORM_X11 && MonitorOf(window) != monitor) {
        const Area area = MonitorArea(monitor);
        glfwRestoreWindow(window);  // A maximized window cannot be moved.
        glfwSetWindowMonitor(window, nullptr, area.x + area.width / 4, area.y + area.height / 4,
                             area.width / 2, area.height / 2, GLFW_DONT_CARE);
    }
    glfwSetWindowMonitor(window, monitor, 0, 0, mode.width, mode.height, mode.refreshRate);
}

}  // namespace app::desktop
