// The monitors, and the places of windows on them. All but `Overlap` need GLFW to be initialized.
//
// Under Wayland, GLFW knows neither where a window is nor which monitor shows it, and the monitors'
// own positions cannot be compared: Sway reports 0,0 for all, and Mutter reports logical positions
// with sizes in pixels. The only way to put a window on a monitor is to make it full screen there.
#pragma once

#include <string>

#include "render/widgets/geometry.h"

struct GLFWmonitor;
struct GLFWwindow;

namespace app::desktop {

// The rectangle of a window or monitor, in screen coordinates.
struct Area {
    int x = 0;
    int y = 0;
    int width = 0;
    int height = 0;
};

// Returns the area of the intersection of `a` and `b`; 0 if they are disjoint.
[[nodiscard]] long Overlap(const Area& a, const Area& b);

[[nodiscard]] bool IsWayland();
[[nodiscard]] bool IsWindows();

struct WindowPlace {
    Area area{};
    bool is_maximized = false;
};

// Returns a place for the first window that fits the screen. `last_size` is the size that it last
// had, in logical pixels, or 0x0.
[[nodiscard]] WindowPlace FirstWindowPlace(render::Vec2 last_size);
// Under Wayland, the position is 0,0.
[[nodiscard]] Area AreaOf(GLFWwindow* window);

[[nodiscard]] bool HasSeveralMonitors();
// Returns a name by which `MonitorNamed` finds it again after a later launch, such as "HDMI-1".
[[nodiscard]] std::string MonitorName(GLFWmonitor* monitor);

// The following return null if there is no such monitor.

[[nodiscard]] GLFWmonitor* MonitorNamed(const std::string& name);
// The monitor that shows most of `window`. Under Wayland, only one that it fills.
[[nodiscard]] GLFWmonitor* MonitorOf(GLFWwindow* window);
// The next one after `monitor`, in a cycle, that is not known to mirror it.
[[nodiscard]] GLFWmonitor* NextMonitor(GLFWmonitor* monitor);
// A guess at the projector: the last monitor that is not named like a laptop's panel, or else any.
[[nodiscard]] GLFWmonitor* LikelyProjector();

// Makes `window` full screen on `monitor`, in its current video mode. Does nothing for null.
void FillMonitor(GLFWwindow* window, GLFWmonitor* monitor);

}  // namespace app::desktop
