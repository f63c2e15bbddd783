// The desktop front end: the GLFW window, its input callbacks and its event loop.

#include "app/desktop/window.h"

// Stop GLFW from including its own OpenGL header.
#define GLFW_INCLUDE_NONE
#include <GLFW/glfw3.h>
#include <glad/gl.h>
#include <algorithm>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

#include "app/cli/subcommands.h"
#include "app/core/scripts/scenarios.h"
#include "app/core/storage/settings_file.h"
#include "app/core/storage/stored_progress.h"
#include "app/core/workspace/learning.h"
#include "app/core/workspace/start.h"
#include "app/core/workspace/workspace.h"
#include "app/desktop/monitors.h"
#include "app/desktop/software_renderer.h"
#include "app/export/figures/figure_files.h"
#include "app/export/images/image.h"
#include "app/export/video/window_recorder.h"
#include "app/os/desktop.h"
#include "app/os/files.h"
#include "app/os/locale.h"
#include "app/os/system.h"
#include "app/os/terminal.h"
#include "app/shell/file_intents.h"
#include "app/shell/keyboard_layout.h"
#include "app/shell/main_loop.h"
#include "imgui.h"
#include "imgui_impl_glfw.h"
#include "raft/explain/events/translator.h"
#include "raft/sim/history/script_runner.h"
#include "raft/sim/types/print.h"
#include "render/actions/actions.h"

// Dear ImGui's GLFW backend exports this function, but does not declare it in its header.
// NOLINTNEXTLINE(readability-identifier-naming)
ImGuiKey ImGui_ImplGlfw_KeyToImGuiKey(int keycode, int scancode);

namespace app::desktop {

namespace views = render::views;

namespace {

using raft::sim::Micros;

// Of the projector's window while it fills no monitor.
constexpr views::PixelSize kProjectorSize{960, 540};
// Under Wayland, a new window shows this many frames before any is resized. Mutter can go back to a
// window's old size if the focus moves during a resize, and a new window takes the focus.
constexpr int kFramesBeforeResize = 6;

// GLFW reports error messages only through a callback.
std::string& LastGlfwError() {
    static std::string text;
    return text;
}

void OnGlfwError(int /*code*/, const char* text) {
    LastGlfwError() = text;
    LogDebug(text);
}

Error NoWindow() {
    return Error{raft::FormatText(
        _("cannot open a window: {why} (raftarium render can create images without one)"),
        {{"why", LastGlfwError()}})};
}

Error NoOpenGl() {
    return Error{
        _("cannot open a window, because no graphics driver with OpenGL 3.3 was found. Update the "
          "driver, or use Raftarium's web app, which runs in a browser. The subcommands work "
          "without OpenGL; see raftarium --help.")};
}

struct GlfwWindowDeleter {
    void operator()(GLFWwindow* window) const {
        if (window != nullptr) glfwDestroyWindow(window);
        glfwTerminate();
    }
};
using Window = std::unique_ptr<GLFWwindow, GlfwWindowDeleter>;

// Only X11 takes the icon from the window. The other systems find it by the program.
void SetWindowIcon(GLFWwindow* window) {
    if (glfwGetPlatform() != GLFW_PLATFORM_X11) return;
    auto icon = exports::DecodePng(WindowIcons().front().bytes);
    if (!icon) return;
    const GLFWimage image{icon->size.width, icon->size.height, icon->samples.data()};
    glfwSetWindowIcon(window, 1, &image);
}

// Sets `ui.settings.is_window_maximized` if the window should be. Under Wayland, `WindowPlacer`
// does that.
Result<Window> OpenWindow(const cli::WindowOptions& options, views::UiState& ui) {
    glfwSetErrorCallback(OnGlfwError);
    // GLFW would otherwise try Wayland first, whose library prints an error if there is no session.
    if (glfwPlatformSupported(GLFW_PLATFORM_X11) == GLFW_TRUE &&
        Environment("WAYLAND_DISPLAY").empty()) {
        glfwInitHint(GLFW_PLATFORM, GLFW_PLATFORM_X11);
    }
    // On macOS, GLFW would otherwise change the working directory to the inside of the bundle.
    glfwInitHint(GLFW_COCOA_CHDIR_RESOURCES, GLFW_FALSE);
    if (glfwInit() == GLFW_FALSE) return NoWindow();
    glfwWindowHint(GLFW_CONTEXT_VERSION_MAJOR, 3);
    glfwWindowHint(GLFW_CONTEXT_VERSION_MINOR, 3);
    glfwWindowHint(GLFW_OPENGL_PROFILE, GLFW_OPENGL_CORE_PROFILE);
    glfwWindowHint(GLFW_OPENGL_FORWARD_COMPAT, GLFW_TRUE);
    // The desktop finds raftarium.desktop by these.
    glfwWindowHintString(GLFW_WAYLAND_APP_ID, "raftarium");
    glfwWindowHintString(GLFW_X11_CLASS_NAME, "Raftarium");
    // A full-screen slide would otherwise be minimized when another window gets the focus.
    glfwWindowHint(GLFW_AUTO_ICONIFY, GLFW_FALSE);
    const WindowPlace place = FirstWindowPlace(ui.settings.window_size);
    Area area = place.area;
    if (options.size) area = {area.x, area.y, options.size->width, options.size->height};
    // Windows keeps the window's apparent size when it moves to another monitor. It does not place
    // or size a new window well, so that is done here, before the window is shown.
    glfwWindowHint(GLFW_SCALE_TO_MONITOR, IsWindows() ? GLFW_TRUE : GLFW_FALSE);
    glfwWindowHint(GLFW_VISIBLE, GLFW_FALSE);
    Window window(glfwCreateWindow(area.width, area.height, "Raftarium", nullptr, nullptr));
    if (window == nullptr) return NoOpenGl();
    if (IsWindows()) {
        glfwSetWindowMonitor(window.get(), nullptr, area.x, area.y, area.width, area.height,
                             GLFW_DONT_CARE);
    }
    if (!options.size && place.is_maximized) ui.settings.is_window_maximized = true;
    if (!options.size && ui.settings.is_window_maximized && !IsWayland())
        glfwMaximizeWindow(window.get());
    SetWindowIcon(window.get());
    glfwShowWindow(window.get());
    glfwMakeContextCurrent(window.get());
    const int version = gladLoadGL(glfwGetProcAddress);
    if (version < GLAD_MAKE_VERSION(3, 3)) return NoOpenGl();
    LogDebug("glad loaded OpenGL " + std::to_string(GLAD_VERSION_MAJOR(version)) + "." +
             std::to_string(GLAD_VERSION_MINOR(version)));
    // Under Wayland, the swap of a covered window would wait until it is shown again. The
    // compositor prevents tearing, and `TimeUntilFrame` sets the pace.
    glfwSwapInterval(IsWayland() ? 0 : 1);
    return window;
}

// Returns the renderer for the window whose context is current, as `shell::Gui` takes it.
shell::SoftwareRenderer ChooseRenderer(cli::Renderer choice) {
    const std::string driver = reinterpret_cast<const char*>(glGetString(GL_RENDERER));
    const bool uses_software =
        choice == cli::Renderer::kAuto ? IsEmulatedGpu(driver) : choice == cli::Renderer::kSoftware;
    LogDebug((uses_software ? "drawing in software; OpenGL is " : "drawing with ") + driver);
    return uses_software ? MakeSoftwareRenderer() : nullptr;
}

// On some systems window coordinates are pixels, and the program must apply the content scale.
// Other systems apply it themselves.
shell::Surface SurfaceOf(GLFWwindow* window) {
    float content_scale = 1;
    glfwGetWindowContentScale(window, &content_scale, nullptr);
    int width = 0;
    int height = 0;
    glfwGetWindowSize(window, &width, &height);
    int pixel_width = 0;
    int pixel_height = 0;
    glfwGetFramebufferSize(window, &pixel_width, &pixel_height);
    const float system_scale =
        width > 0 ? static_cast<float>(pixel_width) / static_cast<float>(width) : 1;
    return {.size = {static_cast<float>(width), static_cast<float>(height)},
            .framebuffer_size = {static_cast<float>(pixel_width), static_cast<float>(pixel_height)},
            .density = std::clamp(content_scale / std::max(system_scale, 0.5F), 0.75F, 4.0F)};
}

// The window's user pointer is the `MainLoop`.
void Wake(GLFWwindow* window) {
    if (auto* loop = static_cast<shell::MainLoop*>(glfwGetWindowUserPointer(window))) loop->Wake();
}

// Wakes the loop and reports the input to its `InputSequencer`.
void NotifyInput(GLFWwindow* window, void (shell::InputSequencer::*notify)()) {
    auto* loop = static_cast<shell::MainLoop*>(glfwGetWindowUserPointer(window));
    if (loop == nullptr) return;
    loop->Wake();
    (loop->input_sequencer().*notify)();
}

void TakeDropped(GLFWwindow* window, int count, const char** paths) {
    auto* loop = static_cast<shell::MainLoop*>(glfwGetWindowUserPointer(window));
    for (int i = 0; loop != nullptr && i < count; ++i) loop->QueueDroppedFile(paths[i]);
}

// Takes the place of the key callback of ImGui's backend, which serves only the main window, and
// knows only the punctuation of a US keyboard.
void PassKeyOn(GLFWwindow* window, int key, int scancode, int action, int /*modifiers*/) {
    NotifyInput(window, action == GLFW_PRESS    ? &shell::InputSequencer::BeforePress
                        : action == GLFW_REPEAT ? &shell::InputSequencer::OnKeyRepeat
                                                : &shell::InputSequencer::BeforeRelease);
    if (action == GLFW_REPEAT) return;
    ImGuiIO& io = ImGui::GetIO();
    // Under X11, `modifiers` does not yet count the key of this event.
    const auto is_down = [&](int left, int right) {
        return glfwGetKey(window, left) == GLFW_PRESS || glfwGetKey(window, right) == GLFW_PRESS;
    };
    io.AddKeyEvent(ImGuiMod_Ctrl, is_down(GLFW_KEY_LEFT_CONTROL, GLFW_KEY_RIGHT_CONTROL));
    io.AddKeyEvent(ImGuiMod_Shift, is_down(GLFW_KEY_LEFT_SHIFT, GLFW_KEY_RIGHT_SHIFT));
    io.AddKeyEvent(ImGuiMod_Alt, is_down(GLFW_KEY_LEFT_ALT, GLFW_KEY_RIGHT_ALT));
    io.AddKeyEvent(ImGuiMod_Super, is_down(GLFW_KEY_LEFT_SUPER, GLFW_KEY_RIGHT_SUPER));
    // GLFW names a key by its place on a US keyboard. The keypad is the same everywhere.
    const bool is_keypad = key >= GLFW_KEY_KP_0 && key <= GLFW_KEY_KP_EQUAL;
    const char* const label = is_keypad ? nullptr : glfwGetKeyName(key, scancode);
    const ImGuiKey us_key = ImGui_ImplGlfw_KeyToImGuiKey(key, scancode);
    io.AddKeyEvent(label == nullptr ? us_key : shell::KeyInLayout(label, us_key),
                   action == GLFW_PRESS);
}

// REQUIRES: called before ImGui installs its callbacks, which chain to these.
void ListenForInput(GLFWwindow* window) {
    glfwSetCursorPosCallback(window, [](GLFWwindow* w, double, double) {
        NotifyInput(w, &shell::InputSequencer::OnPointerMoved);
    });
    glfwSetCursorEnterCallback(window, [](GLFWwindow* w, int) { Wake(w); });
    glfwSetMouseButtonCallback(window, [](GLFWwindow* w, int, int, int) {
        NotifyInput(w, &shell::InputSequencer::BeforePress);
    });
    glfwSetScrollCallback(window, [](GLFWwindow* w, double, double) {
        NotifyInput(w, &shell::InputSequencer::OnPointerMoved);
    });
    glfwSetCharCallback(window, [](GLFWwindow* w, unsigned) { Wake(w); });
    glfwSetWindowFocusCallback(window, [](GLFWwindow* w, int) { Wake(w); });
    glfwSetWindowRefreshCallback(window, [](GLFWwindow* w) { Wake(w); });
    glfwSetFramebufferSizeCallback(window, [](GLFWwindow* w, int, int) { Wake(w); });
    glfwSetWindowContentScaleCallback(window, [](GLFWwindow* w, float, float) { Wake(w); });
    glfwSetDropCallback(window, TakeDropped);
}

// Windows gives a minimized window the size 0x0.
bool IsEmpty(GLFWwindow* window) {
    int width = 0;
    int height = 0;
    glfwGetFramebufferSize(window, &width, &height);
    return width == 0 || height == 0;
}

bool IsMinimized(GLFWwindow* window) {
    return glfwGetWindowAttrib(window, GLFW_ICONIFIED) == GLFW_TRUE;
}

// Puts the main window, and the projector's if it is open, on their monitors.
class WindowPlacer {
  public:
    // `has_given_size`: the command line has set a size, which is only for this launch.
    WindowPlacer(GLFWwindow* main_window, const core::Workspace& workspace, views::UiState& ui,
                 bool has_given_size)
        : main_window_(main_window),
          workspace_(workspace),
          ui_(ui),
          has_given_size_(has_given_size) {
        if (IsWayland() && ui.settings.is_window_maximized && !has_given_size)
            frames_until_maximized_ = kFramesBeforeResize;
    }

    void OnFrameShown() {
        if (frames_until_maximized_ > 0 && --frames_until_maximized_ == 0)
            glfwMaximizeWindow(main_window_);
    }

    // Makes the windows match the UI state and the connected monitors. `projector` may be null.
    void Follow(GLFWwindow* projector) {
        if (projector == nullptr && std::exchange(is_full_for_notes_, false))
            ui_.fullscreen = false;
        if (ui_.pending_intents.Take<views::SwapScreens>()) Swap(projector);
        if (projector != nullptr && glfwGetWindowMonitor(projector) == nullptr &&
            HasSeveralMonitors())
            PlaceBoth(projector, SlideMonitor());
        if (!IsMinimized(main_window_)) FollowFullScreen(projector);
        ui_.can_swap_screens = HasSeveralMonitors() && (projector != nullptr || ui_.fullscreen);
    }

    // Makes the main window full screen on `monitor`, until the user ends that.
    void Fill(GLFWmonitor* monitor) {
        if (glfwGetWindowMonitor(main_window_) == nullptr && !windowed_place_) {
            windowed_place_ = {AreaOf(main_window_), is_maximized()};
            RememberSize();
        }
        FillMonitor(main_window_, monitor);
        ui_.fullscreen = true;
        is_full_for_notes_ = false;
    }

    // Keeps the main window's size for the next launch, unless it is full screen or minimized.
    void RememberSize() {
        if (has_given_size_ || glfwGetWindowMonitor(main_window_) != nullptr ||
            IsMinimized(main_window_))
            return;
        ui_.settings.is_window_maximized = is_maximized();
        const shell::Surface surface = SurfaceOf(main_window_);
        if (!ui_.settings.is_window_maximized)
            ui_.settings.window_size = surface.size * (1 / surface.density);
    }

  private:
    [[nodiscard]] bool is_maximized() const {
        return glfwGetWindowAttrib(main_window_, GLFW_MAXIMIZED) == GLFW_TRUE;
    }

    [[nodiscard]] GLFWmonitor* SlideMonitor() const {
        if (GLFWmonitor* const chosen = MonitorNamed(ui_.settings.slide_monitor_name))
            return chosen;
        return IsWayland() ? LikelyProjector() : NextMonitor(MonitorOf(main_window_));
    }

    // The notes fill another monitor, unless they are known to be on one.
    void PlaceBoth(GLFWwindow* projector, GLFWmonitor* slide_monitor) {
        GLFWmonitor* const other_monitor = NextMonitor(slide_monitor);
        if (other_monitor == nullptr) return;
        GLFWmonitor* const notes_monitor = MonitorOf(main_window_);
        if (notes_monitor == nullptr || notes_monitor == slide_monitor) {
            // Sway ends a window's full screen if another one fills its monitor, and GLFW does not
            // notice.
            if (glfwGetWindowMonitor(projector) != nullptr)
                glfwSetWindowMonitor(projector, nullptr, 0, 0, kProjectorSize.width,
                                     kProjectorSize.height, GLFW_DONT_CARE);
            const bool was_windowed = is_full_for_notes_ || !ui_.fullscreen;
            Fill(other_monitor);
            is_full_for_notes_ = was_windowed;
        }
        FillMonitor(projector, slide_monitor);
        if (!IsWayland()) glfwFocusWindow(main_window_);  // See `kFramesBeforeResize`.
    }

    void Swap(GLFWwindow* projector) {
        GLFWmonitor* const next =
            NextMonitor(MonitorOf(projector != nullptr ? projector : main_window_));
        if (next == nullptr) {
            ui_.toast_text = _("The screens are mirrored. Extend the desktop instead.")
                                 .In(ui_.settings.language);
            return;
        }
        // Elsewhere, a single window fills the monitor that it is on.
        if (projector != nullptr || IsWayland())
            ui_.settings.slide_monitor_name = MonitorName(next);
        projector != nullptr ? PlaceBoth(projector, next) : Fill(next);
    }

    void FollowFullScreen(GLFWwindow* projector) {
        if (!ui_.fullscreen) return LeaveFullScreen();
        // GLFW leaves full screen when the monitor is unplugged; the window then fills another one.
        const bool is_full = glfwGetWindowMonitor(main_window_) != nullptr;
        if (!IsWayland()) {
            if (!is_full) Fill(MonitorOf(main_window_));
        } else if (projector != nullptr && MonitorOf(projector) != nullptr) {
            if (!is_full) Fill(NextMonitor(MonitorOf(projector)));
        } else {
            Fill(SlideMonitor());
            // A slide's toolbar has a link for this, and the class should see no message.
            if (is_full || !HasSeveralMonitors() || workspace_.place().in_present_mode) return;
            ui_.toast_text =
                raft::FormatText(
                    _("To use the other screen, press {keys} and choose Swap screens."),
                    {{"keys",
                      views::ShortcutLabel(views::Action::kPalette, ui_.settings.language)}})
                    .In(ui_.settings.language);
        }
    }

    void LeaveFullScreen() {
        const std::optional<WindowPlace> place = std::exchange(windowed_place_, std::nullopt);
        if (!place) return;
        glfwSetWindowMonitor(main_window_, nullptr, place->area.x, place->area.y, place->area.width,
                             place->area.height, GLFW_DONT_CARE);
        if (place->is_maximized) glfwMaximizeWindow(main_window_);
    }

    GLFWwindow* main_window_;
    const core::Workspace& workspace_;
    views::UiState& ui_;
    bool has_given_size_;
    int frames_until_maximized_ = 0;
    std::optional<WindowPlace> windowed_place_{};  // Set while the main window is full screen.
    bool is_full_for_notes_ = false;  // The presenter view has made it so, and not the user.
};

// The second window of the presenter view. It passes its keys on to the main window, whose OpenGL
// context is current between calls.
class ProjectorWindow {
  public:
    ProjectorWindow(GLFWwindow* main_window, shell::MainLoop& loop, views::UiState& ui,
                    cli::Renderer renderer)
        : main_window_(main_window), loop_(loop), ui_(ui), renderer_(renderer) {}
    ~ProjectorWindow() { Close(); }
    ProjectorWindow(const ProjectorWindow&) = delete;
    ProjectorWindow& operator=(const ProjectorWindow&) = delete;

    [[nodiscard]] bool is_open() const { return window_ != nullptr; }

    // Opens or closes the window to match the UI state, and places both windows.
    void Follow(WindowPlacer& placer) {
        OpenOrClose(placer);
        placer.Follow(frames_until_placed_ == 0 ? window_ : nullptr);
        fills_monitor_ = is_open() && glfwGetWindowMonitor(window_) != nullptr;
    }

    void Draw() {
        if (!is_open() || IsEmpty(window_)) return;
        glfwMakeContextCurrent(window_);
        loop_.DrawProjector(*projector_, SurfaceOf(window_).framebuffer_size);
        glfwSwapBuffers(window_);
        frames_until_placed_ = std::max(frames_until_placed_ - 1, 0);
        glfwMakeContextCurrent(main_window_);
    }

  private:
    // If either window has been closed or the projector is gone, the presenter view ends, and the
    // main window shows the slide.
    void OpenOrClose(WindowPlacer& placer) {
        if (!loop_.shows_presenter_view()) return Close();
        if (!is_open() && !Open()) return End(_("Cannot open a second window."));
        GLFWmonitor* const monitor = glfwGetWindowMonitor(window_);
        const bool is_unplugged = fills_monitor_ && (monitor == nullptr || !HasSeveralMonitors());
        if (glfwWindowShouldClose(window_) == GLFW_TRUE || is_unplugged)
            return End(_("The projector's window has closed. Press {key} to open it again."));
        if (glfwWindowShouldClose(main_window_) == GLFW_FALSE) return;
        // The main window has the user's input, so it takes the other one's place.
        glfwSetWindowShouldClose(main_window_, GLFW_FALSE);
        End({});
        if (monitor != nullptr) placer.Fill(monitor);
    }

    bool Open() {
        glfwWindowHint(GLFW_VISIBLE, GLFW_TRUE);
        const char* const title = _("Raftarium: projector").In(ui_.settings.language);
        window_ =
            glfwCreateWindow(kProjectorSize.width, kProjectorSize.height, title, nullptr, nullptr);
        if (window_ == nullptr) return false;
        frames_until_placed_ = IsWayland() ? kFramesBeforeResize : 0;
        SetWindowIcon(window_);
        glfwSetWindowUserPointer(window_, &loop_);
        glfwSetKeyCallback(window_, PassKeyOn);
        glfwSetCharCallback(window_, [](GLFWwindow*, unsigned character) {
            ImGui::GetIO().AddInputCharacter(character);
        });
        // ImGui drops the keys of a frame in which the program has lost the focus.
        glfwSetWindowFocusCallback(window_, [](GLFWwindow*, int has_focus) {
            ImGui::GetIO().AddFocusEvent(has_focus == GLFW_TRUE);
        });
        glfwSetWindowRefreshCallback(window_, Wake);
        glfwSetFramebufferSizeCallback(window_, [](GLFWwindow* w, int, int) { Wake(w); });
        loop_.Wake();
        glfwMakeContextCurrent(window_);
        glfwSwapInterval(0);  // Waiting for both monitors would halve the frame rate.
        const bool ok = projector_.emplace(ChooseRenderer(renderer_)).gui().ok();
        glfwMakeContextCurrent(main_window_);
        return ok;
    }

    void Close() {
        if (!is_open()) return;
        glfwMakeContextCurrent(window_);
        projector_.reset();
        glfwMakeContextCurrent(main_window_);
        glfwDestroyWindow(std::exchange(window_, nullptr));
        glfwFocusWindow(main_window_);
        ImGui::GetIO().ClearInputKeys();  // That window cannot report their release any more.
        loop_.Wake();
    }

    void End(const raft::MsgId& message) {
        Close();
        shell::EndPresenterView(ui_, message);
    }

    GLFWwindow* main_window_;
    shell::MainLoop& loop_;
    views::UiState& ui_;
    cli::Renderer renderer_;
    GLFWwindow* window_ = nullptr;
    std::optional<shell::Projector> projector_{};  // Set while the window is open.
    bool fills_monitor_ = false;
    int frames_until_placed_ = 0;
};

// Returns the time until the next frame is due, which may have passed; nullopt: only after input.
std::optional<Micros> TimeUntilFrame(const shell::MainLoop& loop, bool is_visible) {
    // Frames also advance the simulation and exports, so a minimized window still has some.
    if (loop.is_animating())
        return raft::sim::kSecond / (is_visible ? 60 : 10) - loop.time_since_frame();
    const auto seconds = loop.seconds_until_frame();
    if (!seconds) return std::nullopt;
    return static_cast<Micros>(*seconds * 1e6) - loop.time_since_frame();
}

// Handles the window system's events, after waiting for one for at most `timeout`.
void WaitForEvents(std::optional<Micros> timeout) {
    if (!timeout) return glfwWaitEvents();
    if (*timeout <= 0) return glfwPollEvents();
    glfwWaitEventsTimeout(static_cast<double>(*timeout) / 1e6);
}

// Returns "talk.raft – Raftarium".
std::string WindowTitleOf(const core::Workspace& workspace, const views::UiState& ui) {
    if (workspace.place().screen == views::Screen::kStart) return "Raftarium";
    std::string name = views::WithoutFolder(workspace.watched_path());
    if (name.empty()) name = workspace.open_script().run->script().title.In(ui.settings.language);
    if (name.empty()) name = _("Sandbox").In(ui.settings.language);
    return name + " – Raftarium";
}

// Reloads the open script when its file changes.
class ScriptReloader {
  public:
    ScriptReloader(core::Workspace& workspace, views::UiState& ui)
        : workspace_(workspace), ui_(ui) {}

    // Whether there is a file to poll every `FileWatcher::kPollInterval`.
    [[nodiscard]] bool watches_file() const { return !workspace_.watched_path().empty(); }
    // Polls the file. Returns true if a redraw is needed.
    bool PollFile() {
        if (!CanReloadNow()) return false;
        // The file may have changed while another script was on top. Ids grow with each opening.
        const bool has_returned = workspace_.script_id() < script_id_;
        script_id_ = workspace_.script_id();
        const std::string& path = workspace_.watched_path();
        if (!watcher_.Changed(path, clock_.Lap()) && !has_returned) return false;
        if (std::error_code error; std::filesystem::exists(path, error)) workspace_.ReloadFile();
        return true;
    }

  private:
    // A reload would take the place of whatever is being loaded, and change what a dialog or a tool
    // is about.
    [[nodiscard]] bool CanReloadNow() const {
        return workspace_.pending_jobs() == nullptr &&
               workspace_.place().screen == views::Screen::kRun &&
               (ui_.dialogs.empty() || ui_.top_dialog() == views::Dialog::kAllSlides);
    }

    core::Workspace& workspace_;
    views::UiState& ui_;
    std::size_t script_id_ = 0;
    FileWatcher watcher_{};
    shell::Stopwatch clock_{};
};

// Returns the desktop's services, including screenshots and recordings of `window`.
shell::Platform PlatformOf(GLFWwindow* window, exports::WindowRecorder& recorder) {
    const auto framebuffer_size = [window] {
        exports::PixelSize pixels;
        glfwGetFramebufferSize(window, &pixels.width, &pixels.height);
        return pixels;
    };
    shell::Platform platform = exports::DesktopPlatform();
    platform.record = [framebuffer_size, &recorder](const core::Run& run, views::UiState& ui,
                                                    views::RecordVideo request) {
        if (request.starts) {
            const exports::VideoFormat format = exports::BestRecordingFormat();
            const char* const extension = format == exports::VideoFormat::kGif ? ".gif" : ".mp4";
            recorder.Start(format, framebuffer_size(), run.document().SuggestedPath(extension));
        } else {
            recorder.Stop(shell::Stopwatch::Now());
        }
        recorder.Follow(ui);
    };
    platform.save_screenshot = [](exports::PixelSize size, const std::string& path) {
        const exports::Image image =
            exports::ImageOfFrame(size, shell::ReadFramebuffer(size.width, size.height));
        if (!path.empty()) return exports::WritePng(image, path);
        const Result<std::string> png = exports::EncodePng(image);
        return png.ok() ? CopyImage(png.value()) : Error{png.error()};
    };
    platform.capture_frame = [framebuffer_size, &recorder] {
        const Micros now = shell::Stopwatch::Now();
        if (!recorder.WantsFrame(now)) return;
        const exports::PixelSize pixels = framebuffer_size();
        recorder.AddFrame(now, pixels, shell::ReadFramebuffer(pixels.width, pixels.height));
    };
    return platform;
}

void RunLoop(GLFWwindow* window, shell::MainLoop& loop, core::Workspace& workspace,
             views::UiState& ui, core::SettingsFile& settings, exports::WindowRecorder& recorder,
             const TerminationSignals& signals, WindowPlacer& placer, cli::Renderer renderer) {
    bool has_had_size = false;
    ProjectorWindow projector(window, loop, ui, renderer);
    ScriptReloader reloader(workspace, ui);
    glfwSetWindowUserPointer(window, &loop);
    while (!workspace.quit_requested() && !signals.received()) {
        if (glfwWindowShouldClose(window) == GLFW_TRUE) {
            glfwSetWindowShouldClose(window, GLFW_FALSE);
            shell::RequestQuit(workspace, ui);
            if (workspace.quit_requested()) break;
            if (IsMinimized(window)) glfwRestoreWindow(window);
            loop.Wake();
        }
        const bool is_visible = !IsMinimized(window) || projector.is_open();
        has_had_size |= !IsEmpty(window);
        const auto time_until_frame = [&] {
            return has_had_size ? TimeUntilFrame(loop, is_visible) : std::nullopt;
        };
        std::optional<Micros> timeout = time_until_frame();
        const std::string title = WindowTitleOf(workspace, ui);
        if (title != glfwGetWindowTitle(window)) glfwSetWindowTitle(window, title.c_str());
        if (reloader.watches_file())
            timeout =
                std::min(timeout.value_or(FileWatcher::kPollInterval), FileWatcher::kPollInterval);
        WaitForEvents(timeout);
        const bool could_swap = ui.can_swap_screens;
        projector.Follow(placer);
        if (ui.can_swap_screens != could_swap) loop.Wake();
        if (reloader.PollFile()) loop.Wake();
        if (settings.FollowOtherWindows(ui)) loop.Wake();
        if (recorder.Follow(ui)) loop.Wake();
        // Not every event needs a frame. A Wayland compositor even answers each frame with one.
        if (time_until_frame().value_or(1) <= 0) {
            const bool was_animating = loop.is_animating();
            loop.Draw();
            // Other frames are for the lecturer's clock or text cursor.
            if (was_animating || loop.is_animating()) projector.Draw();
            // Swapping the buffers of a minimized window can block until it is shown again.
            if (!IsMinimized(window)) glfwSwapBuffers(window);
            placer.OnFrameShown();
        }
        loop.Save();
    }
    placer.RememberSize();
    loop.Flush();
    // A signal can overtake input that has arrived during a slow frame. The rest of the work is
    // saved first, because polling ends the process if the display has gone, as at logout.
    if (signals.received()) {
        glfwPollEvents();
        loop.input_sequencer().Drain();
        loop.Flush();
    }
    glfwSetWindowUserPointer(window, nullptr);
}

}  // namespace

// Opens the window, and returns the exit status once it is closed.
static int RunWindow(const cli::WindowOptions& options) {
    CloseOwnConsole();
    // Under Wayland, copied text is written to a pipe, which the pasting program may have closed.
    IgnoreBrokenPipes();
    const TerminationSignals signals(glfwPostEmptyEvent);
    const InstanceLock lock(UserFilePath(UserFolder::kState, "window.lock"));
    views::UiState ui;
    core::SettingsFile settings(core::SettingsPath());
    if (!settings.Load(ui)) ui.settings.language = LanguageOfLocale();
    core::StartOptions start = options.start;
    const bool imports_progress = core::IsProgressFile(start.file);
    if (imports_progress) start.file.clear();
    // A second window does not show what the first one does.
    start.resumes_place = lock.is_first_instance();
    auto workspace = core::StartWorkspace(start, ui, core::AutosaveFolder());
    const raft::Language output_language = options.language.value_or(LanguageOfLocale());
    const auto fail = [&](const raft::LocalizedText& message) {
        AlertIfUnseen(message.In(output_language));
        return ReportError(message, output_language);
    };
    if (!workspace.ok()) return fail(workspace.error());

    if (options.theme) ui.settings.theme = *options.theme;
    ui.settings.language = options.language.value_or(ui.settings.language);
    if (imports_progress) core::ImportProgress(options.start.file, workspace.value(), ui);
    const auto window = OpenWindow(options, ui);
    if (!window.ok()) return fail(window.error());
    GLFWwindow* const glfw_window = window.value().get();
    shell::Gui gui(shell::ScaleOf(SurfaceOf(glfw_window)) * ui.settings.user_ui_scale,
                   ChooseRenderer(options.renderer));
    ListenForInput(glfw_window);
    if (!gui.ok() || !ImGui_ImplGlfw_InitForOpenGL(glfw_window, true)) {
        return fail(NoOpenGl().message);
    }
    glfwSetKeyCallback(glfw_window, PassKeyOn);
    const auto begin_frame = [glfw_window] {
        ImGui_ImplGlfw_NewFrame();
        return SurfaceOf(glfw_window);
    };
    exports::WindowRecorder recorder;
    shell::MainLoop loop(begin_frame, gui, workspace.value(), ui, settings,
                         PlatformOf(glfw_window, recorder));
    WindowPlacer placer(glfw_window, workspace.value(), ui, options.size.has_value());
    RunLoop(glfw_window, loop, workspace.value(), ui, settings, recorder, signals, placer,
            options.renderer);
    ImGui_ImplGlfw_Shutdown();
    return 0;
}

int Main(int argc, char** argv) {
    return cli::RunProgram({argv + 1, argv + argc}, RunWindow);
}

}  // namespace app::desktop
